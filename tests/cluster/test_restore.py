"""Restores on a cluster, as docs/how-to/backup.md has them: to each kind of target, one table, and in place."""

from __future__ import annotations

import time
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta, timezone
from typing import Any

from sos_constructs import Volume

import pytest

from tests.cluster import deploy, kube
from tests.cluster.archived import apply, ask, prepared, prove, wait_saved
from tests.cluster.breakable import Breakable
from tests.cluster.installation import Installation
from tests.object_store import ObjectStore

NAMESPACE, RESCUE = "restore-test", "restore-test-rescue"
SOURCE = {"of": f"{NAMESPACE}/postgres"}
COUNT = "SELECT count(*) FROM precious"

pytestmark = pytest.mark.release


@pytest.fixture(scope="module")
def database(store: ObjectStore, tool: Breakable | None) -> Iterator[Installation]:
    """Its backup has more connections than the restored databases, and its WAL has more again. A recovery needs as many."""
    with prepared(NAMESPACE, tool):
        made = apply(NAMESPACE, store, parameters={"max_connections": "60"})
        made.wait_healthy()
        wait_saved(made)
        apply(NAMESPACE, store, parameters={"max_connections": "70"})
        kube.arrives(NAMESPACE, "more connections", lambda: all(made.sql(pod, "SHOW max_connections") == [["70"]] for pod in made.pod_names))
        yield made


@pytest.fixture(scope="module")
def targets(database: Installation) -> dict[str, Any]:
    """A table of 1000 rows is dropped. Each way to say "just before that"."""
    primary = database.wait_healthy()
    database.sql(primary, "CREATE TABLE precious AS SELECT generate_series(1, 1000) AS n")
    ((lsn, moment),) = database.sql(primary, "SELECT pg_current_wal_insert_lsn(), clock_timestamp()")
    database.sql(primary, "SELECT pg_create_restore_point('before Ann''s mistake')")
    ((xid,),) = database.sql(primary, "DROP TABLE precious; SELECT pg_current_xact_id()")
    wait_saved(database)
    local = datetime.fromisoformat(moment).astimezone(timezone(timedelta(hours=-3.5)))
    return {"to_time": local, "to_lsn": lsn, "to_name": "before Ann's mistake", "before_xid": int(xid)}


@pytest.fixture
def rescue(tool: Breakable | None) -> Iterator[str]:
    with prepared(RESCUE, tool) as namespace:
        yield namespace


@pytest.mark.parametrize("target", ["to_time", "to_lsn", "to_name", "before_xid"])
def test_a_lost_table_comes_back(database: Installation, targets: dict[str, Any], store: ObjectStore, rescue: str, figure: list[str], target: str) -> None:
    """Through a database with fewer members and smaller settings."""
    began = time.monotonic()
    restored = apply(rescue, store, restore=SOURCE | {target: targets[target]}, instances=1, parameters={"max_connections": "50"})
    restored.wait_healthy()
    dump = restored.exec("postgres-0", "pg_dump", "-d", "postgres", "--table=precious", "--clean", "--if-exists")
    database.exec(primary := database.primary(), "psql", "-d", "postgres", "--single-transaction", "-v", "ON_ERROR_STOP=1", stdin=dump)
    figure.append(f"restore, {target}: the table was back after {time.monotonic() - began:.0f} s")
    assert database.sql(primary, COUNT) == [["1000"]]
    database.sql(primary, "DROP TABLE precious")


@pytest.mark.parametrize(("seconds", "said"), [(-86400, "before the end of the first backup"), (90, "waits: ")], ids=["refused", "awaited"])
def test_a_wrong_target_is_corrected(targets: dict[str, Any], store: ObjectStore, rescue: str, seconds: int, said: str) -> None:
    """Patroni has begun with the first one."""
    apply(rescue, store, restore=SOURCE | {"to_time": datetime.now(UTC) + timedelta(seconds=seconds)}, instances=1)
    kube.poll("it says why it does not begin", lambda: said in kube.kubectl("logs", "-n", rescue, "postgres-0", "-c", "archive"))
    restored = apply(rescue, store, restore=SOURCE | {"to_time": targets["to_time"]}, instances=1)
    kube.hurry(rescue)
    assert restored.sql(restored.wait_healthy(), COUNT) == [["1000"]]


def test_a_restore_whose_pod_ends_begins_again(database: Installation, store: ObjectStore, rescue: str) -> None:
    """Patroni notes that somebody makes the first member, and the note outlives the pod."""

    def pod(field: str) -> str:
        return kube.run("get", "pod", "-n", rescue, "postgres-0", "-o", f"jsonpath={{{field}}}").stdout

    with store.misbehaving("hanging"):
        restored = apply(rescue, store, restore=SOURCE, instances=1)
        kube.poll("it has begun", lambda: "bootstrap in progress" in kube.kubectl("logs", "-n", rescue, "postgres-0", "-c", "postgres"), 200)
        first = pod(".metadata.uid")
        kube.kubectl("delete", "pod", "-n", rescue, "postgres-0", "--grace-period=1", "--wait=false")
        kube.poll("another pod", lambda: pod(".metadata.uid") not in ("", first), 200)
    restored.wait_healthy()


def test_a_volume_in_place_of_a_bucket(rescue: str) -> None:
    """Saved, proven, and restored in place."""
    size = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "2Gi"}}}
    kube.apply([{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "backups", "namespace": rescue}, "spec": size}])
    database = apply(rescue, Volume(claim="backups"), instances=2)
    database.wait_healthy()
    wait_saved(database)
    database.sql(database.primary(), "CREATE TABLE precious AS SELECT generate_series(1, 1000) AS n")
    wait_saved(database)
    prove(database)
    kube.kubectl("delete", "statefulset", "postgres", "-n", rescue, "--cascade=foreground", seconds=300)
    kube.kubectl("delete", "pvc,configmap", "-n", rescue, "-l", "app.kubernetes.io/name=postgres")
    assert not [each for each in kube.items("pvc", "-n", rescue) if each["metadata"]["name"].startswith("data-")]
    restored = apply(rescue, Volume(claim="backups"), restore={"of": f"{rescue}/postgres"}, saves=True, instances=1)
    assert restored.sql(restored.wait_healthy(), COUNT) == [["1000"]]


def test_the_whole_database_is_replaced(database: Installation, targets: dict[str, Any], store: ObjectStore, tool: Breakable, figure: list[str]) -> None:
    """The last test here. The new database saves into an archive of its own, so a second attempt must say which one it means."""
    first = ask(database, "list")
    deploy.prepare(NAMESPACE, tool)
    began = time.monotonic()
    primary = apply(NAMESPACE, store, restore=SOURCE | {"before_xid": targets["before_xid"]}, saves=True).wait_healthy()
    figure.append(f"restore in place: three members ran after {time.monotonic() - began:.0f} s")
    assert database.sql(primary, COUNT) == [["1000"]]
    wait_saved(database)
    assert ask(database, "list")["archive"] != first["archive"]

    deploy.prepare(NAMESPACE, tool)
    backup = first["backups"][0]["id"]
    apply(NAMESPACE, store, restore=SOURCE | {"to_name": "a wrong name"}, saves=True)
    logs = "logs", "-n", NAMESPACE, "-l", "app.kubernetes.io/name=postgres", "-c", "archive", "--tail=-1"
    kube.poll("it asks which archive is meant", lambda: f"begin_with={backup!r}" in kube.kubectl(*logs))
    apply(NAMESPACE, store, restore=SOURCE | {"to_name": targets["to_name"], "begin_with": backup}, saves=True)
    kube.hurry(NAMESPACE)
    assert database.sql(database.wait_healthy(), COUNT) == [["1000"]]
