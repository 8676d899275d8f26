"""A planned hand-over between two clusters, and back: nothing is lost, and nobody copies anything.

Here without Patroni, which only stops and starts the servers.
"""

from __future__ import annotations

import json
import subprocess
from collections.abc import Callable, Iterator
from typing import Any

from sos_constructs.engines.postgres.agent.steps.standby import END

import pytest

from tests.object_store import ObjectStore, running_store
from tests.postgres_live.archives import ALONE, NEVER, Archive, restored, saving, wait
from tests.postgres_live.servers import Postgres, PostgresFactory

STANDBY: dict[str, Any] = {"members": [{"name": "postgres-0", "role": "standby_leader", "state": "running"}]}
FOLLOW = {"target": {"kind": "follow", "value": "", "backup": ""}}


pytestmark = pytest.mark.deep


@pytest.fixture
def store() -> Iterator[ObjectStore]:
    """One for each test: all servers are copies of one, and an archive of another test would fit."""
    yield from running_store()


def demote(server: Postgres, archive: Archive, mode: str) -> str:
    """As Patroni does with a source that has nothing to follow. Returns the token."""
    server.stop(mode)
    server.append_conf("restore_command = 'false'")
    (server.data_dir / "standby.signal").touch()
    subprocess.run(["chown", f"{server.user}:", server.data_dir / "standby.signal"], check=True)
    server.start()
    said(archive, STANDBY)
    return str(archive.say("handover")["token"])


def said(archive: Archive, cluster: dict[str, Any]) -> None:
    """What the agent says of the cluster."""
    path = archive.home / "shared" / "cluster.json"
    path.write_text(json.dumps(json.loads(path.read_text()) | cluster))


def take_over(server: Postgres, archive: Archive, token: str) -> None:
    """Promote, as soon as everything is there."""
    wait(lambda: server.psql(END).replace("|", ":") == token, archive)
    server.psql("SELECT pg_promote()")
    said(archive, ALONE)


def follow(server: Postgres, archive: Archive) -> None:
    server.append_conf(f"restore_command = '{archive.command} fetch %f %p'")
    server.reload()


@pytest.mark.parametrize("mode", ["fast", "immediate"])
def test_there_and_back(postgres_factory: PostgresFactory, store: ObjectStore, archive_of: Callable[..., Archive], mode: str) -> None:
    first, second = postgres_factory(), postgres_factory()
    here = saving(archive_of, first, store, f"first-{mode}")
    there = archive_of(second)
    there.declare(store, cluster=STANDBY, identity=f"second-{mode}", schedule=NEVER, restore=FOLLOW | {"server": f"first-{mode}"})
    restored(there, second, follows=True, settings={"archive_mode": "on", "archive_command": f"{there.command} push %p"})

    first.psql("CREATE TABLE t AS SELECT generate_series(1, 1000) AS n; SELECT pg_switch_wal(); INSERT INTO t VALUES (0)")
    take_over(second, there, demote(first, here, mode))
    assert second.psql("SELECT count(*) FROM t") == "1001"
    second.psql("INSERT INTO t VALUES (-1)")

    here.stop()
    here.declare(store, cluster=STANDBY, identity=f"first-{mode}", schedule=NEVER, restore=FOLLOW)
    here.start()
    follow(first, here)
    wait(lambda: first.psql("SELECT count(*) FROM t") == "1002", here)

    take_over(first, here, demote(second, there, mode))
    first.psql("INSERT INTO t VALUES (-2)")
    there.stop()
    there.declare(store, cluster=STANDBY, identity=f"second-{mode}", schedule=NEVER, restore=FOLLOW)
    there.start()
    follow(second, there)
    wait(lambda: second.psql("SELECT count(*) FROM t") == "1003", there)


def test_a_loss_fences_the_source_off(postgres_factory: PostgresFactory, store: ObjectStore, archive_of: Callable[..., Archive]) -> None:
    """The source was only out of reach, and comes back."""
    first, second = postgres_factory(), postgres_factory()
    here = saving(archive_of, first, store, "lost")
    there = archive_of(second)
    there.declare(store, cluster=STANDBY, identity="survivor", schedule=NEVER, restore=FOLLOW | {"server": "lost"})
    restored(there, second, follows=True, settings={"archive_mode": "on", "archive_command": f"{there.command} push %p"})
    options = there.home / "config" / "backup.json"
    options.write_text(json.dumps(json.loads(options.read_text()) | {"fence": {"by": "sos-dr/postgres", "kind": "read-only"}}))
    second.psql("SELECT pg_promote()")
    said(there, ALONE)

    wait(lambda: here.metrics().get("sos_archive_fenced") == 1, here)
    assert (here.home / "shared" / "fenced").read_text() == "sos-dr/postgres"
    segment = first.psql("CREATE TABLE late (n int); SELECT pg_walfile_name(pg_switch_wal())")
    wait(lambda: "sos-dr/postgres has taken over from this cluster" in here.log(), here)
    assert first.psql(f"SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name = '{segment}.ready'") == "1"
    assert here.say("unfence") == {"fenced": True}
    wait(lambda: first.psql(f"SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name = '{segment}.done'") == "1", here)
