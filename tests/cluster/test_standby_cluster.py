"""A standby cluster follows another one by what that has in the store, and takes over when it is lost."""

from __future__ import annotations

import time
from collections.abc import Iterator
from functools import partial
from typing import Any

from sos_constructs import Promotion
from sos_constructs.engines.postgres.backup.manifests import PORT

import pytest

from tests.cluster import deploy, kube, scrape
from tests.cluster.archived import apply, ask, good_backups
from tests.cluster.breakable import Breakable
from tests.cluster.installation import Installation
from tests.object_store import ObjectStore

SOURCE, STANDBY = "standby-source", "standby-test"
FOLLOW: dict[str, Any] = {"of": f"{SOURCE}/postgres"}
ROUNDS = 5


@pytest.fixture
def source(store: ObjectStore, tool: Breakable | None) -> Iterator[Installation]:
    """A database with a backup, and beside it an empty namespace with the same passwords."""
    for namespace in (SOURCE, STANDBY):
        deploy.prepare(namespace, tool)
    secret = kube.get("secret", "postgres-credentials", "-n", SOURCE)
    kube.apply([{**secret, "metadata": {"name": "postgres-credentials", "namespace": STANDBY}}])
    made = apply(SOURCE, store, instances=1)
    made.wait_healthy()
    kube.poll("a good backup", lambda: good_backups(made), 300, 2)
    yield made
    for namespace in (SOURCE, STANDBY):
        deploy.begin_removal(namespace)


def leader_of(standby: Installation, role: str) -> str:
    """The member that has the lock, when Patroni calls it so and the other one streams from it."""
    members = {member["role"]: member for member in standby.cluster()}
    assert set(members) - {role} <= {"replica", "quorum_standby"}, members
    others = [member["state"] for name, member in members.items() if name != role]
    assert others == ["streaming"], members
    return str(members[role]["name"])


def count(database: Installation, pod: str, where: str = "true") -> int:
    return int(database.sql(pod, f"SELECT count(*) FROM t WHERE {where}")[0][0])


@pytest.mark.release
def test_a_standby_cluster_takes_over(source: Installation, store: ObjectStore, tool: Breakable | None, figure: list[str]) -> None:
    source.sql("postgres-0", "CREATE TABLE t AS SELECT n, clock_timestamp() AS at FROM generate_series(1, 1000) AS n")
    began = time.monotonic()
    standby = apply(STANDBY, store, instances=2, standby_of=FOLLOW)
    leader = kube.poll("both members follow", lambda: leader_of(standby, "standby_leader"), 400, 2)
    reader = next(pod for pod in standby.pod_names if pod != leader)
    kube.poll("the rows are there", lambda: count(standby, reader) == 1000, 120)
    kube.poll("what its alert looks at", lambda: "sos_archive_replayed_timestamp_seconds " in scrape.fetch(standby, leader, PORT), 60)
    figure.append(f"standby cluster: both members follow {time.monotonic() - began:.0f} s after it was applied")
    assert standby.endpoints("postgres-readonly-service") == [reader]
    assert standby.endpoints("postgres-service") == []
    with pytest.raises(AssertionError, match="read-only transaction"):
        standby.sql(leader, "INSERT INTO t VALUES (0)")

    lags = []
    for number in range(1, ROUNDS + 1):
        source.sql("postgres-0", f"INSERT INTO t VALUES ({1000 + number}, clock_timestamp())")
        wrote = time.monotonic()
        kube.poll("the row is there", partial(count, standby, reader, f"n = {1000 + number}"), 120, 0.2)
        lags.append(time.monotonic() - wrote)
    figure.append(f"standby cluster: a row is readable {min(lags):.0f} to {max(lags):.0f} s after its commit, {ROUNDS} rows, rpo 5 s")

    # Rows come in until the end. Those up to the last moment that the archive promises must not be lost.
    for _ in range(10):
        source.sql("postgres-0", "INSERT INTO t SELECT 0, clock_timestamp() FROM generate_series(1, 100)")
    promised = kube.poll("a moment after the first row of these", lambda: archived(source), 180, 1)
    kept = count(source, "postgres-0", f"at <= '{promised}'")
    wrote_at_all = count(source, "postgres-0")
    deploy.remove(SOURCE, tool)

    began = time.monotonic()
    apply(STANDBY, store, instances=2, standby_of={**FOLLOW, "promote": Promotion(losing="the test deletes the source")})
    kube.poll("the standby cluster takes writes", lambda: standby.sql(leader, "INSERT INTO t VALUES (-1, clock_timestamp()) RETURNING n"), 300, 1)
    seconds = time.monotonic() - began
    assert kube.poll("the other member follows", lambda: leader_of(standby, "leader"), 120) == leader
    found = count(standby, leader, "n >= 0")
    assert count(standby, leader, f"n >= 0 AND at <= '{promised}'") == kept
    figure.append(
        f"standby cluster: takes writes {seconds:.0f} s after its promotion was applied, with {found} of {wrote_at_all} rows, {kept} of them promised"
    )
    kube.poll("its Service leads there", lambda: standby.endpoints("postgres-service") == [leader], 60)
    kube.poll("it saves itself", lambda: good_backups(standby), 300, 3)
    assert ask(standby, "verify")["whole"]


def archived(source: Installation) -> str:
    """The last moment in the archive, once that is after the first of the rows with ``n = 0``."""
    latest = str(ask(source, "list")["latest"])
    return latest if count(source, "postgres-0", f"n = 0 AND at <= '{latest}'") else ""
