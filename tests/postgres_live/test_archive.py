"""Backups against a real PostgreSQL, the real Barman Cloud and a real S3 server."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from sos_constructs.cli import backup
from sos_constructs.engines.postgres.alerts.backup import BACKUP
from sos_constructs.engines.postgres.panels import ROWS

import pytest
from typer.testing import CliRunner

from tests import promql
from tests.object_store import BUCKET, LIMITED_KEY, ObjectStore
from tests.postgres_live.archives import ALONE, LEADER, NEVER, Archive, archives, archiving, has_backups, reaches_now, restored, saving, wait
from tests.postgres_live.servers import Postgres, PostgresFactory

Target = tuple[str, dict[str, str], str]
"""What a restore is asked for, how the server is told, and how many rows there are then."""


@pytest.fixture(scope="module")
def moments(postgres_factory: PostgresFactory, store: ObjectStore) -> Iterator[dict[str, Target]]:
    """An archive of a table with 1000 rows, of which all were deleted by mistake, and one was written afterwards."""
    with archives() as make:
        server = postgres_factory()
        archive = saving(make, server, store, "round-trip")
        server.psql("CREATE TABLE t AS SELECT generate_series(1, 1000) AS n")
        lsn, moment = server.psql("SELECT pg_current_wal_insert_lsn(), now()").split("|")
        server.psql("SELECT pg_create_restore_point('before the mistake')")
        xid = server.psql("BEGIN; DELETE FROM t; SELECT pg_current_xact_id(); COMMIT")
        server.psql("INSERT INTO t VALUES (1)")
        wait(reaches_now(archive, server), archive)  # no segment is full: what is confirmed is sent all the same
        assert archive.say("verify")["whole"]
        archive.stop()
        yield {
            "latest": ("", {}, "1"),
            "lsn": (lsn, {"recovery_target_lsn": lsn}, "1000"),
            "name": ("before the mistake", {"recovery_target_name": "before the mistake"}, "1000"),
            "xid": (xid, {"recovery_target_xid": xid, "recovery_target_inclusive": "off"}, "1000"),
            "time": (moment.replace(" ", "T") + ":00", {"recovery_target_time": moment}, "1000"),
        }


@pytest.mark.parametrize("kind", ["latest", "xid", *(pytest.param(kind, marks=pytest.mark.deep) for kind in ("lsn", "name", "time"))])
def test_back_to_a_moment_and_all_there_is(postgres_factory: PostgresFactory, store: ObjectStore, archive_of, moments: dict[str, Target], kind: str) -> None:
    value, settings, rows = moments[kind]
    server = postgres_factory()
    back = archive_of(server)
    back.declare(store, cluster={}, identity="new", restore={"server": "round-trip", "target": {"kind": kind, "value": value, "backup": ""}})
    restored(back, server, settings=settings)
    assert server.psql("SELECT count(*) FROM t") == rows, back.log()


@pytest.mark.deep
def test_a_standby_cluster_follows_and_is_promoted_without_the_store(postgres_factory: PostgresFactory, store: ObjectStore, archive_of) -> None:
    server = postgres_factory()
    archive = saving(archive_of, server, store, "followed")
    follower = postgres_factory()
    back = archive_of(follower)
    back.declare(store, cluster={}, identity="new", restore={"server": "followed", "target": {"kind": "follow", "value": "", "backup": ""}})
    restored(back, follower, follows=True)
    for number in range(3):  # the last one is in no whole segment
        server.psql(f"CREATE TABLE t{number} AS SELECT generate_series(1, 1000) AS n" + ("; SELECT pg_switch_wal()" if number < 2 else ""))
    wait(lambda: follower.psql("SELECT count(*) FROM pg_class WHERE relname ~ '^t[0-9]$'") == "3", back)
    archive.stop()
    server.stop("immediate")
    with store.misbehaving("refusing"):
        follower.psql("SELECT pg_promote(wait => false)")
        wait(lambda: follower.psql("SELECT pg_is_in_recovery()") == "f", back)
        assert follower.psql("CREATE TABLE after_it (n int); SELECT count(*) FROM t2") == "1000"


def test_a_stopping_server_does_not_wait_for_the_store(postgres_factory: PostgresFactory, store: ObjectStore, archive_of) -> None:
    server = postgres_factory()
    archive = saving(archive_of, server, store, "stops")
    archive.stop()  # nobody answers
    server.psql("SELECT pg_switch_wal(); CREATE TABLE t (n int); SELECT pg_switch_wal()")
    server.stop()
    left = [path.name for path in (server.data_dir / "pg_wal" / "archive_status").glob("*.ready")]
    assert left, "what was not sent is still known"
    archive.start()
    server.start()
    wait(lambda: not [*(server.data_dir / "pg_wal" / "archive_status").glob("*.ready")], archive)
    assert archive.say("verify")["whole"]


def test_a_new_primary_sends_what_the_former_one_has_not_sent(postgres_factory: PostgresFactory, store: ObjectStore, archive_of) -> None:
    server = postgres_factory(wal_keep_size="512MB")
    archive = saving(archive_of, server, store, "gap")
    standby = postgres_factory(standby_of=server, name="standby1")
    archive.stop()  # the store is away for this primary, and it never comes back
    for number in range(4):
        server.psql(f"CREATE TABLE t{number} AS SELECT generate_series(1, 1000) AS n; SELECT pg_switch_wal()")
    wait(lambda: standby.psql("SELECT count(*) FROM pg_class WHERE relname ~ '^t[0-9]$'") == "4", archive)
    server.stop("immediate")

    successor = archive_of(standby, "postgres-1")
    successor.declare(store, cluster={"members": [LEADER | {"name": "postgres-1"}]}, identity="gap", schedule=NEVER)
    standby.append_conf(f"archive_command = '{successor.command} push %p'\nprimary_conninfo = ''")
    standby.reload()
    standby.psql("SELECT pg_promote()")
    standby.psql("CREATE TABLE after_it (n int); SELECT pg_switch_wal()")
    successor.start()
    wait(lambda: "sent WAL that the former primary had not sent" in successor.log(), successor)
    wait(lambda: successor.say("verify")["whole"], successor)
    assert successor.say("verify")["timeline"] == 2


def test_what_no_standby_has_stays_out_of_the_store(postgres_factory: PostgresFactory, store: ObjectStore, archive_of) -> None:
    server = postgres_factory()
    archive = saving(archive_of, server, store, "promise")
    standby = postgres_factory(standby_of=server, name="standby1")
    server.append_conf("synchronous_standby_names = 'ANY 1 (*)'")
    server.reload()
    wait(lambda: server.psql("SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'") == "1", archive)
    standby.stop("immediate")
    segment = server.psql("SET synchronous_commit = local; CREATE TABLE t (n int); SELECT pg_walfile_name(pg_switch_wal())")
    wait(lambda: archive.metrics().get("sos_archive_lag_seconds", 0) > 5, archive)
    assert server.psql(f"SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name = '{segment}.ready'") == "1"
    standby.start()
    wait(lambda: server.psql(f"SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name = '{segment}.done'") == "1", archive)


def test_another_database_never_writes_into_an_archive(postgres_factory: PostgresFactory, store: ObjectStore, archive_of) -> None:
    first, second = postgres_factory(), postgres_factory()
    second.stop()
    shutil.rmtree(second.data_dir)
    second.run(["initdb", "-D", second.data_dir, "-U", "postgres", "-A", "trust", "--no-sync"])
    second.append_conf(f"listen_addresses = ''\nunix_socket_directories = '{second.socket_dir}'")
    for server, name in ((first, "postgres-0"), (second, "postgres-1")):
        archive = archive_of(server, name)
        archive.declare(store, cluster=ALONE, identity="claimed", schedule=NEVER)
        archive.start()
        archiving(archive, server) if server is first else second.start()
        if server is first:
            wait(has_backups(archive), archive)
    wait(lambda: "belongs to the database" in archive.log(), archive)


@pytest.mark.deep
def test_barmans_own_commands_read_the_archive(postgres_factory: PostgresFactory, store: ObjectStore, archive_of) -> None:
    server = postgres_factory()
    saving(archive_of, server, store, "standard")
    assert "DONE" in store.run("barman-cloud-backup-list", "--format", "json", f"s3://{BUCKET}/tests/postgres", "standard")


def drill(archive: Archive, server: Postgres, store: ObjectStore, database: str = "postgres") -> tuple[int, str]:
    """What the CronJob's pod does, with its two containers; the exit code of the database's, and the archive's log."""
    home = archive.home
    shutil.rmtree(home / "volume", ignore_errors=True)
    (home / "volume").mkdir()
    programs = home / "bin"
    programs.mkdir(exist_ok=True)
    for name in ("pg_ctl", "pg_amcheck", "pg_checksums", "psql"):
        # in the pod both containers have one user; here a run as root restores what another one owns
        other = f"setpriv --reuid={server.user} --regid={server.user} --clear-groups" if not os.getuid() else ""
        (programs / name).write_text(f'#!/bin/sh\ncd /\nchown -R {server.user}: {home}/volume {home}/work\nexec {other} {server.bin_dir / name} "$@"\n')
        (programs / name).chmod(0o755)
    with archive.drilling(home / "volume" / "data"):
        folders = {"SOS_DATA_DIR": f"{home}/volume/data", "SOS_WORK_DIR": f"{home}/work", "SOS_BIN_DIR": str(programs)}
        checks = {"SOS_CHECKS": json.dumps({database: "SELECT count(*) = 1000 FROM t"})}
        command = [sys.executable, "-m", "agent.drill", f"{home}/shared/socket", archive.command]
        done = subprocess.run(command, env={**os.environ, **folders, **checks, "PYTHONPATH": str(home / "code")}, capture_output=True, text=True, timeout=200)
    return done.returncode, archive.log() + done.stdout + done.stderr


@pytest.fixture(scope="module")
def saved(postgres_factory: PostgresFactory, store: ObjectStore) -> Iterator[tuple[Archive, str]]:
    """An archive that nobody writes to any more, with a backup and changes after it; and the last whole segment."""
    with archives() as make:
        server = postgres_factory()
        archive = saving(make, server, store, "drill")
        server.psql("CREATE TABLE t AS SELECT generate_series(1, 1000) AS n; SELECT pg_switch_wal()")
        segment = server.psql("CREATE TABLE second (n int); SELECT pg_walfile_name(pg_switch_wal())")
        server.psql("CREATE TABLE later AS SELECT generate_series(1, 1000) AS n")
        wait(reaches_now(archive, server), archive)
        archive.stop()
        yield archive, segment


def test_a_drill_proves_a_backup(saved: tuple[Archive, str], store: ObjectStore, archive_of) -> None:
    archive, _ = saved
    trial = archive_of(archive.server)
    trial.declare(store, cluster={}, identity="drill")
    code, said = drill(trial, archive.server, store)
    assert code == 0, said
    assert "the backup is proven" in said

    archive.start()  # what alerts and panels look at is sent
    exprs = [alert.expr for alert in BACKUP] + [expr for panel in ROWS["Backups"] for expr, _ in panel.queries]
    wanted = {name for expr in exprs for name in promql.series(expr) if name.startswith("sos_archive")}
    assert len(wanted) > 8
    wait(lambda: wanted <= {name.partition("{")[0] for name in archive.metrics()}, archive)
    archive.stop()


@pytest.mark.parametrize(
    ("how", "what", "verify_sees_it", "reason"),
    [
        pytest.param("deleted", "wals", True, "WAL is missing", marks=pytest.mark.deep),
        pytest.param("damaged", "wals", False, "the recovery failed", marks=pytest.mark.deep),
        pytest.param("deleted", "base", True, "the backup could not be fetched", marks=pytest.mark.deep),
        ("damaged", "base", False, "the backup could not be fetched"),
    ],
)
def test_a_drill_finds_what_is_broken(
    saved: tuple[Archive, str], store: ObjectStore, archive_of, how: str, what: str, verify_sees_it: bool, reason: str
) -> None:
    """As docs/how-to/backup.md says it: the drill finds more than ``verify``."""
    archive, segment = saved
    with store.spoilt(how, "tests/postgres/drill/" + ("base/" if what == "base" else f"wals/{segment[:16]}/{segment}")):
        assert archive.say("verify")["whole"] is not verify_sees_it
        trial = archive_of(archive.server)
        trial.declare(store, cluster={}, identity="drill")
        code, said = drill(trial, archive.server, store)
    assert code, said
    assert reason in said.splitlines()[-1], said


@pytest.mark.parametrize(
    "settings",
    [pytest.param([], marks=pytest.mark.deep), ["default_transaction_read_only = on", "statement_timeout = 1", "role = shop", "local_preload_libraries = no"]],
)
def test_a_drill_overrides_an_owners_settings_and_runs_no_check_as_superuser(
    postgres_factory: PostgresFactory, store: ObjectStore, archive_of, settings: list[str]
) -> None:
    """What a check reads may be a view with the owner's code. The drill has a copy of every database."""
    server, identity = postgres_factory(), f"owner-{len(settings)}"
    server.psql("CREATE ROLE shop NOLOGIN")
    server.psql("CREATE DATABASE shop OWNER shop")
    unprivileged = "NOT (SELECT rolsuper FROM pg_roles WHERE rolname = session_user)"
    changes = "".join(f"ALTER DATABASE shop SET {setting};" for setting in settings)
    server.psql(f"SET ROLE shop; CREATE VIEW t AS SELECT generate_series(1, 1000) WHERE {unprivileged}; {changes}", "shop")
    server.psql("SET ROLE shop; ALTER DATABASE shop ALLOW_CONNECTIONS false CONNECTION LIMIT 0")
    saving(archive_of, server, store, identity).stop()
    trial = archive_of(server)
    trial.declare(store, cluster={}, identity=identity)
    code, said = drill(trial, server, store, "shop")
    assert code == 0, said.splitlines()[-3:]


@pytest.mark.deep
def test_a_damaged_page_is_found_in_its_backup(postgres_factory: PostgresFactory, store: ObjectStore, archive_of) -> None:
    """A volume that loses bits gives backups that can be restored, and are of no use."""
    server = postgres_factory()
    server.psql("CREATE TABLE t AS SELECT generate_series(1, 1000) AS n; CHECKPOINT")
    path = server.data_dir / server.psql("SELECT pg_relation_filepath('t')")
    server.stop()
    with path.open("r+b") as pages:
        pages.seek(8192 + 4000)
        pages.write(b"\xff\xff")
    server.start()
    archive = saving(archive_of, server, store, "damaged")
    archive.stop()
    trial = archive_of(server)
    trial.declare(store, cluster={}, identity="damaged")
    code, said = drill(trial, server, store)
    assert code, said
    assert "page verification failed" in said


@pytest.mark.deep
def test_a_recovery_waits_for_a_store_that_is_away(postgres_factory: PostgresFactory, store: ObjectStore, archive_of) -> None:
    """PostgreSQL would take it for the end of the log, and start without what comes after."""
    server = postgres_factory()
    archive = saving(archive_of, server, store, "away")
    server.psql("CREATE TABLE t AS SELECT generate_series(1, 1000) AS n; SELECT pg_switch_wal()")
    wait(lambda: server.psql("SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name ~ 'ready'") == "0", archive)

    other = postgres_factory()
    back = archive_of(other)
    back.declare(store, cluster={}, identity="new", restore={"target": {"kind": "latest", "value": "", "backup": ""}})
    fetched = "PostgreSQL replays the WAL"
    with ThreadPoolExecutor(1) as beside:

        def interrupt() -> None:
            wait(lambda: fetched in back.log(), back)
            with store.misbehaving("refusing"):
                wait(lambda: "waits: " in back.log(), back)

        interruption = beside.submit(interrupt)
        restored(back, other)
        interruption.result()
    assert other.psql("SELECT count(*) FROM t") == "1000"


@pytest.mark.deep
def test_the_rights_of_the_printed_policy_are_enough(postgres_factory: PostgresFactory, store: ObjectStore, archive_of) -> None:
    def policy(*options: str) -> dict[str, Any]:
        found: dict[str, Any] = json.loads(CliRunner().invoke(backup.app, ["bucket-policy", BUCKET, "--folder=tests/postgres", *options]).stdout)
        return found

    def limited(archive: Archive) -> Archive:
        (archive.home / "credentials" / "s3-access-key-id").write_text(LIMITED_KEY)
        return archive

    store.allow(policy())
    server = postgres_factory()
    archive = archive_of(server)
    archive.declare(store, cluster=ALONE, identity="rights", schedule=NEVER)
    limited(archive).start()
    archiving(archive, server)
    wait(has_backups(archive), archive)
    archive.say("now")
    server.psql("CREATE TABLE t AS SELECT generate_series(1, 1000) AS n; SELECT pg_switch_wal()")
    wait(has_backups(archive, 2), archive)
    wait(reaches_now(archive, server), archive)
    assert "AccessDenied" not in archive.log()

    store.allow(policy("--read-only"))
    wait(lambda: "AccessDenied" in archive.log(), archive)  # the policy counts
    archive.stop()
    other = postgres_factory()
    back = archive_of(other)
    back.declare(store, cluster={}, identity="new", restore={"server": "rights", "target": {"kind": "latest", "value": "", "backup": ""}})
    restored(limited(back), other)
    assert other.psql("SELECT count(*) FROM t") == "1000"


@pytest.mark.deep
@pytest.mark.parametrize("folder", ["prod", ""], ids=["in a folder", "at the root of its bucket"])
def test_an_archive_of_cloudnativepg_is_restored(postgres_factory: PostgresFactory, store: ObjectStore, archive_of, folder: str) -> None:
    """It calls the same commands, compresses with gzip, and writes none of our own documents."""
    server = postgres_factory()
    place, kept = (f"s3://{BUCKET}/{folder}", "cluster-example"), Path(tempfile.mkdtemp(prefix="sos-wal-"))
    kept.chmod(0o777)
    server.append_conf(f"archive_mode = on\narchive_command = 'cp %p {kept}/%f'")
    server.restart()
    store.run("barman-cloud-backup", "--name", "backup-20260501010002", "--gzip", "-h", str(server.socket_dir), "-U", "postgres", *place)
    segment = server.psql("CREATE TABLE t AS SELECT generate_series(1, 1000) AS n; SELECT pg_walfile_name(pg_switch_wal())")
    wait(lambda: (kept / segment).exists() and not server.psql("SELECT name FROM pg_ls_archive_statusdir() WHERE name ~ 'ready'"), archive_of(server))
    for path in sorted(kept.iterdir()):
        store.run("barman-cloud-wal-archive", "--gzip", *place, str(path))
    shutil.rmtree(kept)

    other = postgres_factory()
    back = archive_of(other)
    back.declare(
        store, cluster={}, identity="new", folder=folder, restore={"server": "cluster-example", "target": {"kind": "latest", "value": "", "backup": ""}}
    )
    restored(back, other)
    assert other.psql("SELECT count(*) FROM t") == "1000"
