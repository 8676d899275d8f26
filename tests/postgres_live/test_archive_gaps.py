"""An archive that begins late, or lacks WAL. What is called good can be restored, and no restore ends early without a word."""

from __future__ import annotations

import subprocess

import pytest

from tests.object_store import ObjectStore
from tests.postgres_live.archives import LEADER, NEVER, archiving, reaches_now, restored, saving, wait
from tests.postgres_live.servers import Postgres, PostgresFactory

BOTH = {"members": [LEADER, {"name": "postgres-1", "role": "replica", "state": "streaming"}]}
LATEST = {"kind": "latest", "value": "", "backup": ""}


def segment_with(server: Postgres, table: str) -> str:
    """Make a table in a segment of its own."""
    server.psql(f"CREATE TABLE {table} (n int)")
    return server.psql("SELECT pg_walfile_name(pg_switch_wal())")


def tables(server: Postgres) -> list[str]:
    return server.psql("SELECT tablename FROM pg_tables WHERE schemaname = 'public' ORDER BY 1").split()


def is_sent(server: Postgres) -> bool:
    return not server.psql("SELECT name FROM pg_ls_archive_statusdir() WHERE name ~ 'ready'")


def test_the_first_backup_of_a_running_database_can_be_restored(postgres_factory: PostgresFactory, store: ObjectStore, archive_of) -> None:
    """A standby's backup begins at the primary's last checkpoint. That is older than the archive."""
    server = postgres_factory(archive_mode="on", archive_command="true", checkpoint_timeout="1h")
    standby = postgres_factory(standby_of=server, name="standby1")
    segment_with(server, "early")
    wait(lambda: is_sent(server), archive := archive_of(server))
    server.append_conf(f"archive_command = '{archive.command} push %p'")
    server.reload()
    server.psql("CREATE TABLE late (n int)")
    for each in (archive, archive_of(standby, "postgres-1")):
        each.declare(store, cluster=BOTH, identity="late", schedule=NEVER)
        each.start()
    wait(lambda: any(each["good"] for each in archive.say("list")["backups"]), archive)

    back = archive_of(other := postgres_factory())
    back.declare(store, cluster={}, identity="new", restore={"server": "late", "target": LATEST})
    restored(back, other, settings={"primary_conninfo": ""})
    assert tables(other) == ["early", "late"]


def test_a_restore_ends_at_missing_wal_only_when_it_is_told_to(postgres_factory: PostgresFactory, store: ObjectStore, archive_of) -> None:
    """PostgreSQL takes a missing segment for the end of the log, and starts."""
    server = postgres_factory()
    archive = saving(archive_of, server, store, "deleted")
    _, deleted, _ = (segment_with(server, table) for table in ("before", "lost", "later"))
    wait(reaches_now(archive, server), archive)
    archive.stop()

    back = archive_of(other := postgres_factory())
    with store.spoilt("deleted", f"tests/postgres/deleted/wals/{deleted[:16]}/{deleted}"):
        (backup,) = archive.say("list")["backups"]
        back.declare(store, cluster={}, identity="new", restore={"server": "deleted", "target": LATEST})
        with pytest.raises(AssertionError, match=f"WAL is missing .*{deleted}.*begin_with='{backup['id']}'"):
            restored(back, other)
        back.stop()
        assert backup["gap"] == deleted

        back = archive_of(other := postgres_factory())
        back.declare(store, cluster={}, identity="new", restore={"server": "deleted", "target": LATEST | {"backup": backup["id"]}})
        restored(back, other)
    assert tables(other) == ["before"]


def test_nothing_is_restored_for_a_patroni_with_another_target(postgres_factory: PostgresFactory, store: ObjectStore, archive_of) -> None:
    """The option was corrected meanwhile. PostgreSQL would still recover to the former target."""
    back = archive_of(server := postgres_factory())
    back.declare(store, cluster={}, identity="new", restore={"target": LATEST})
    back.start(SOS_DATA_DIR=str(server.data_dir.with_name("empty")))
    done = subprocess.run([*back.command.split(), "restore", "xid", "742"], capture_output=True, text=True, timeout=200)
    assert done.returncode
    assert "the target has changed" in done.stderr


@pytest.mark.deep
def test_a_pause_of_archiving_is_followed_by_a_backup(postgres_factory: PostgresFactory, store: ObjectStore, archive_of) -> None:
    """No later segment is in the store yet, so only the primary knows of the gap."""
    server = postgres_factory()
    archive = saving(archive_of, server, store, "pause")
    archive.stop()
    server.append_conf("archive_mode = off")
    server.restart()
    missed = segment_with(server, "meanwhile")
    server.psql("CHECKPOINT")
    archiving(archive, server)
    archive.start()
    wait(lambda: archive.metrics().get("sos_archive_backups") == 2, archive)
    first, second = archive.say("list")["backups"]
    assert first["end_wal"] < first["gap"] <= missed
    assert second["gap"] == ""


@pytest.mark.deep
def test_a_backup_whose_store_fails_ends_and_can_be_asked_for_again(postgres_factory: PostgresFactory, store: ObjectStore, archive_of) -> None:
    """As the runbook says it. Without a request the next attempt would come after ten minutes."""
    server = postgres_factory()
    archive = saving(archive_of, server, store, "broken-off")
    server.psql("CREATE UNLOGGED TABLE ballast AS SELECT sha512(n::text::bytea) FROM generate_series(1, 2000000) AS n")
    archive.stop()
    (parts := archive.home / "tmp").mkdir()
    archive.start(TMPDIR=str(parts))
    archive.say("now")
    wait(lambda: len([*parts.glob("*/*.part")]) > 1, archive)
    with store.misbehaving("403"):
        wait(lambda: archive.metrics().get('sos_archive_step_success{step="backup"}') == 0, archive)
    assert not [*parts.glob("*/*.part")], "they would fill the pod's /tmp"
    archive.say("now")
    wait(lambda: archive.metrics().get("sos_archive_backups") == 2, archive)
