"""Backups of a database that runs: switched on and off, moved, with other keys, and with a volume that fills. A drill proves each outcome."""

from __future__ import annotations

import json
import time
from collections.abc import Iterator
from contextlib import contextmanager

from sos_constructs import Resources

import pytest

from tests.cluster import kube
from tests.cluster.archived import apply, ask, good_backups, prove, wait_saved
from tests.cluster.breakable import Breakable
from tests.cluster.client import Ledger
from tests.cluster.faults import assert_kept, wait_rollout
from tests.cluster.installation import Installation
from tests.cluster.small_volumes import small_volumes
from tests.object_store import BUCKET, NEXT_KEY, SECRET, ObjectStore
from tests.programs import ROOT

NAMESPACE = "backup-changes"
MIB = 2048
"""Of a volume, as the size ``laptop`` has it."""
ROOMY = Resources(cpu_request="100m", memory_request="256Mi", memory_limit="3Gi")
"""These volumes are memory, and count for the container that fills them."""
NEXT_SEGMENT = "SELECT pg_logical_emit_message(true, 'tests', ''), pg_switch_wal()"

pytestmark = pytest.mark.release


@pytest.fixture(scope="module")
def database(store: ObjectStore, tool: Breakable) -> Iterator[Installation]:
    """It begins without backups."""
    with small_volumes(NAMESPACE, tool, MIB):
        made = apply(NAMESPACE, store, saves=False, resources=ROOMY)
        made.wait_healthy()
        yield made


@contextmanager
def writing(database: Installation, what: str, figure: list[str]) -> Iterator[None]:
    """A client writes meanwhile. Afterwards everything can be restored."""
    ledger = Ledger(database, "change", writers=1)
    yield
    seconds = wait_saved(database)
    outcome = ledger.stop()
    figure.append(outcome.line(f"backup, {what}, all saved {seconds:.0f} s later"))
    assert_kept(outcome)
    prove(database)


def switch(database: Installation, store: ObjectStore, *, on: bool) -> str:
    """Returns the primary."""
    apply(NAMESPACE, store, saves=on, resources=ROOMY)
    wait_rollout(database)
    primary = database.wait_healthy()
    assert database.sql(primary, "SHOW archive_mode") == [["on" if on else "off"]]
    return primary


def test_switched_on_and_off_and_on(database: Installation, store: ObjectStore, figure: list[str]) -> None:
    with writing(database, "switched on", figure):
        switch(database, store, on=True)
    with writing(database, "switched off and on again", figure):
        primary = switch(database, store, on=False)
        assert all("archive" not in containers for _, containers in database.lives().values())
        database.sql(primary, NEXT_SEGMENT)
        switch(database, store, on=True)


def test_a_wrong_key_is_told_and_the_next_one_is_taken(database: Installation, store: ObjectStore, figure: list[str]) -> None:
    def give(key: str) -> None:
        kube.kubectl("patch", "secret", "object-storage-credentials", "-n", NAMESPACE, "-p", json.dumps({"stringData": {"s3-access-key-id": key}}))

    def said() -> str:
        return kube.kubectl("logs", "-n", NAMESPACE, primary, "--all-containers")

    primary, lives = switch(database, store, on=True), database.lives()
    with writing(database, "a wrong key, then a new one", figure):
        give("wrong")
        kube.arrives(NAMESPACE, "the store refuses", lambda: "InvalidAccessKeyId" in said())
        database.sql(primary, NEXT_SEGMENT)
        give(NEXT_KEY)
        kube.hurry(NAMESPACE)
    assert database.lives() == lives
    assert SECRET not in said()


def test_wal_never_fills_the_volume(database: Installation, store: ObjectStore, figure: list[str]) -> None:
    """More is written than the volume holds, while the store hangs."""
    primary = switch(database, store, on=True)
    wait_saved(database)
    started = database.server_started(primary)
    with writing(database, "more WAL than the volume holds", figure), store.misbehaving("hanging"):
        for _ in range(MIB // 16 + 10):
            database.sql(primary, NEXT_SEGMENT)
            time.sleep(0.5)
    assert database.server_started(primary) == started
    assert good_backups(database)[0]["gap"], "WAL was given up"


def test_nothing_is_written_into_the_archive_of_another_database(database: Installation, store: ObjectStore, figure: list[str]) -> None:
    """Each cluster has a folder of its own. Two claim one only after its identity was copied, as with a restored etcd."""
    primary = switch(database, store, on=True)
    taken = ask(database, "list")["archive"].replace(f"s3://{BUCKET}/postgres/", "taken/")
    store.put(f"{taken}/claim.json", json.dumps({"system": "1", "seconds": 0}))
    with writing(database, "a folder that another database has claimed", figure):
        apply(NAMESPACE, store, folder="taken", resources=ROOMY)
        kube.arrives(NAMESPACE, "it is told", lambda: "belongs to the database 1," in kube.kubectl("logs", "-n", NAMESPACE, primary, "-c", "archive"))
        database.sql(primary, NEXT_SEGMENT)
        kube.poll("the segment is refused", lambda: database.sql(primary, "SELECT last_failed_time > last_archived_time FROM pg_stat_archiver") == [["t"]])
        kube.arrives(NAMESPACE, "that folder is listed", lambda: taken in ask(database, "list")["archive"])
        there = ask(database, "list")
        assert not there["backups"]
        assert not there["latest"]
        apply(NAMESPACE, store, resources=ROOMY)
        kube.hurry(NAMESPACE)


def test_retention_over_nine_days(database: Installation, store: ObjectStore) -> None:
    """With the image's Barman. Three days are promised, and the backup at their beginning cannot be restored."""
    primary, place = switch(database, store, on=True), json.dumps({**store.place, "folder": "tests/old"})
    program = (ROOT / "tests/postgres_live/old_backups.py").read_text()
    keys = database.exec(primary, "python3", "-c", "import os; print(os.environ['SOS_CREDENTIALS_DIR'])", container="archive").strip()
    said = database.exec(primary, "python3", "-c", program, keys, place, "3", "dfkDDNDDD", "0", container="archive", seconds=200)
    days_of_backups, days_of_wal = json.loads(said)
    assert days_of_backups == days_of_wal == [4, 5, 6, 7, 8]


def test_another_store(database: Installation, store: ObjectStore, figure: list[str]) -> None:
    primary, lives = switch(database, store, on=True), database.lives()
    with writing(database, "moved to another folder", figure):
        database.sql(primary, NEXT_SEGMENT)
        apply(NAMESPACE, store, folder="elsewhere", resources=ROOMY)
        kube.arrives(NAMESPACE, "the other folder", lambda: "/elsewhere/" in ask(database, "list")["archive"])
    assert ask(database, "verify")["whole"]
    assert database.lives() == lives
