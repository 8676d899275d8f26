"""Backups on a cluster: made by a standby, proven, and never in the way, whatever the store does."""

from __future__ import annotations

import base64
import os
import subprocess
import time
from collections.abc import Callable, Iterator
from typing import Any

import pytest

from tests.cluster import faults, kube
from tests.cluster.archived import apply, ask, good_backups, prepared, prove, wait_saved
from tests.cluster.breakable import Breakable
from tests.cluster.client import Ledger
from tests.cluster.faults import assert_kept, drill
from tests.cluster.installation import Installation
from tests.object_store import ObjectStore
from tests.pages import ROOT, blocks

NAMESPACE = "backup-test"
MISBEHAVIOURS = "refusing", "hanging", "slow", "403", "503"

pytestmark = pytest.mark.release


@pytest.fixture(scope="module")
def database(store: ObjectStore, tool: Breakable | None) -> Iterator[Installation]:
    with prepared(NAMESPACE, tool):
        made = apply(NAMESPACE, store)
        made.wait_healthy()
        wait_saved(made)
        yield made


def backup_after(database: Installation, moment: float) -> dict[str, Any]:
    return kube.poll("a backup", lambda: [each for each in good_backups(database) if each["begin"] > moment], 400, 4)[0]


@pytest.mark.parametrize("store_is", MISBEHAVIOURS)
def test_a_bootstrap_does_not_wait_for_the_store(store: ObjectStore, tool: Breakable | None, figure: list[str], store_is: str) -> None:
    """A new database takes commits, and saves itself when its store is back."""
    with prepared(f"backup-{store_is}", tool) as namespace:
        with store.misbehaving(store_is):
            began = time.monotonic()
            made = apply(namespace, store, folder=namespace)
            made.sql(made.wait_healthy(), "CREATE TABLE first AS SELECT 1")
            took = time.monotonic() - began
        figure.append(f"store {store_is}: a new database took a commit after {took:.0f} s; all was saved {wait_saved(made):.0f} s after the store's return")
        kube.poll("the archive is whole", lambda: ask(made, "verify")["whole"], 300, 5)


def test_a_standby_makes_the_backup_under_load(database: Installation, figure: list[str]) -> None:
    primary = database.wait_healthy()
    ledger = Ledger(database, "backup")
    made = backup_after(database, ask(database, "now")["asked"])
    outcome = ledger.stop()
    figure.append(outcome.line(f"backup: made in {made['end'] - made['begin']:.0f} s"))
    assert_kept(outcome)

    def makers() -> list[str]:
        logs = {pod: kube.kubectl("logs", "-n", NAMESPACE, pod, "-c", "archive") for pod in database.pod_names}
        return [pod for pod, text in logs.items() for line in text.splitlines() if "is good" in line and made["id"] in line]

    assert kube.poll("somebody has made it", makers) == [max(pod for pod in database.pod_names if pod != primary)]


def test_a_drill_proves_the_backup(database: Installation, figure: list[str]) -> None:
    proven = prove(database)
    figure.append(f"backup: a drill fetched it in {proven['fetch']} s, recovered in {proven['recover']} s and read it in {proven['check']} s")


@pytest.mark.parametrize("promoted", [max, min], ids=["its maker", "the other standby"])
def test_a_failover_in_the_middle_of_a_backup(database: Installation, store: ObjectStore, figure: list[str], promoted: Callable[[list[str]], str]) -> None:
    primary = database.wait_healthy()
    standbys = [pod for pod in database.pod_names if pod != primary]
    # So much that Barman must wait for the store before it has read everything.
    database.sql(primary, "CREATE TABLE IF NOT EXISTS ballast AS SELECT sha512(n::text::bytea) FROM generate_series(1, 500000) AS n")
    database.sql(primary, "CHECKPOINT")
    asked = ask(database, "now")["asked"]
    runs = "SELECT 1 FROM pg_stat_activity WHERE application_name ~ 'barman'"
    kube.poll("the backup runs", lambda: database.sql(max(standbys), runs), 120, 0.1)
    with store.misbehaving("hanging"):
        assert database.sql(max(standbys), runs), "it is over already"
        database.exec(primary, "patronictl", "switchover", "--leader", primary, "--candidate", promoted(standbys), "--force", seconds=60)
    began = time.monotonic()
    backup_after(database, asked)
    figure.append(f"backup: a good one {time.monotonic() - began:.0f} s after a failover in its middle")
    wait_saved(database)
    prove(database)


def test_a_dump_of_another_server_is_loaded(database: Installation) -> None:
    """As docs/how-to/dump.md says it. The database `auth` plays the other server."""
    primary = database.wait_healthy()
    database.sql(
        primary,
        "SET ROLE auth; CREATE TABLE moved (n serial PRIMARY KEY); INSERT INTO moved SELECT generate_series(1, 1000); COMMENT ON TABLE moved IS 'so'",
        "auth",
    )
    command = next(block for block in blocks(ROOT / "docs" / "how-to" / "dump.md", "bash") if "$OLD" in block)
    command = command.replace("-n sos-app", f"-n {NAMESPACE}").replace("exec -i postgres-0", f"exec -i {primary}")
    secret = kube.get("secret", "postgres-credentials", "-n", NAMESPACE)["data"]
    password = base64.b64decode(secret["auth-db-password"]).decode()
    address = kube.get("pod", primary, "-n", NAMESPACE)["status"]["podIP"]
    env = {**os.environ, "OLD": f"postgresql://auth@{address}/auth?sslmode=require", "PGPASSWORD": password}
    done = subprocess.run(["bash", "-o", "pipefail", "-ec", command], env=env, capture_output=True, text=True, timeout=120)
    assert not done.returncode, done.stderr
    assert database.sql(primary, "SELECT count(*), (SELECT tableowner FROM pg_tables WHERE tablename = 'moved') FROM moved", "users") == [["1000", "users"]]


@pytest.mark.parametrize("store_is", MISBEHAVIOURS)
def test_a_failover_does_not_know_the_store(database: Installation, store: ObjectStore, nodes_may_break: Breakable, figure: list[str], store_is: str) -> None:
    """And afterwards nothing is missing in the archive: the new primary sends what the old one has not sent."""
    with store.misbehaving(store_is):
        for fault in (faults.DELETE, faults.CRASH, faults.ROLLOUT):
            outcome = drill(database, fault, nodes_may_break)
            figure.append(f"store {store_is}: {outcome.line(fault.name)}")
            assert_kept(outcome)
    figure.append(f"store {store_is}: all was saved {wait_saved(database):.0f} s after its return")
    kube.poll("the archive is whole", lambda: ask(database, "verify")["whole"], 300, 5)
