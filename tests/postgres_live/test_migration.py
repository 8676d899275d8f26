"""docs/how-to/migrate.md on two real servers: its own commands, word for word, while somebody writes."""

from __future__ import annotations

import os
import re
import subprocess
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

from sos_constructs.engines.postgres.databases import Database

import psycopg
import pytest

from tests.commands import blocks
from tests.postgres_live.servers import Postgres, PostgresFactory
from tests.postgres_live.test_agent import HBA, Cluster
from tests.programs import ROOT
from tests.waiting import until

PAGE = ROOT / "docs" / "how-to" / "migrate.md"
PLACEHOLDER = "host=old.example port=5432 dbname=users user=postgres password=..."
SCHEMA = """
CREATE TABLE profiles (id serial PRIMARY KEY, name text, changes int DEFAULT 0);
INSERT INTO profiles (name) SELECT 'before ' || n FROM generate_series(1, 5000) AS n;
CREATE TABLE "No key" (n int); INSERT INTO "No key" VALUES (1);
CREATE TABLE seen (by name, super bool);
CREATE FUNCTION look() RETURNS trigger LANGUAGE plpgsql AS
  $$ BEGIN INSERT INTO public.seen SELECT current_user, rolsuper FROM pg_roles WHERE rolname = current_user; RETURN NEW; END $$;
"""
TRIGGER = "CREATE TRIGGER look AFTER INSERT ON profiles FOR EACH ROW EXECUTE FUNCTION look(); ALTER TABLE profiles ENABLE ALWAYS TRIGGER look"


def steps() -> Iterator[tuple[str, str]]:
    """The page's blocks that do something: a file's name and its text, or ``bash`` and the commands."""
    for body in blocks(PAGE.read_text("utf-8"), "sql", "bash"):
        yield (body.split(maxsplit=2)[1] if body.startswith("-- ") else "bash"), body


def write(server: Postgres, acknowledged: list[int]) -> None:
    """A service that adds and changes rows, and comes back whenever its connection ends. It gives up when it may not write any more."""
    while True:
        with suppress(psycopg.OperationalError), psycopg.connect(host=str(server.socket_dir), user="postgres", dbname="users", autocommit=True) as connection:
            while True:
                try:
                    row = connection.execute("INSERT INTO profiles (name) VALUES ('while it runs') RETURNING id").fetchone()
                    assert row is not None
                    connection.execute("UPDATE profiles SET changes = changes + 1 WHERE id = %s", [row[0] % 5000 + 1])
                    connection.execute('UPDATE "No key" SET n = n + 1')
                except psycopg.errors.ReadOnlySqlTransaction:
                    return
                acknowledged.append(row[0])


@pytest.mark.parametrize("failover", [False, pytest.param(True, marks=pytest.mark.deep)])
def test_nothing_is_lost(failover: bool, postgres_factory: PostgresFactory, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Nor when the new database loses its primary meanwhile."""
    old, new = postgres_factory(wal_level="logical"), postgres_factory(hba=HBA, log_min_duration_statement="0")
    old.psql("CREATE DATABASE users")
    old.psql(SCHEMA, "users")
    cluster = Cluster(new, tmp_path, (Database("users"),))
    cluster.reconcile()

    _kubectl(tmp_path, new)
    monkeypatch.setenv("PATH", f"{tmp_path}:{new.bin_dir}:{os.environ['PATH']}")
    monkeypatch.setenv("OLD", f"postgresql://postgres@/users?host={old.socket_dir}")
    monkeypatch.chdir(tmp_path)

    acknowledged: list[int] = []

    def more() -> None:
        number = len(acknowledged)
        until(lambda: len(acknowledged) > number + 100)

    with ThreadPoolExecutor(2) as beside:
        writer = beside.submit(write, old, acknowledged)
        until(lambda: acknowledged)
        for name, text in steps():
            if name != "bash":
                Path(name).write_text(text.replace(PLACEHOLDER, f"host={old.socket_dir} dbname=users user=postgres password=made-up"))
                continue
            if "stop.sql" in text:
                if failover:
                    new = _successor(new, postgres_factory, more)
                    _kubectl(tmp_path, new)
                more()
                beside.submit(new.psql, "BEGIN; LOCK TABLE profiles; SELECT pg_sleep(3); COMMIT", "users")  # much is under way at the end
                more()
            said = _run(text)
            if "srsubstate" in text:
                until(lambda: _run(text) == "")  # noqa: B023 (it is called at once)
            if "subscribe.sql" in text:  # a trigger that fires for copied changes too, as the database's owner could make one
                new.psql(TRIGGER, "users")
                assert cluster.reconcile() == [], "the agent leaves the migration alone"
            assert "ERROR" not in said
        writer.result(60)

    everything = "SELECT md5(string_agg(p::text, ',' ORDER BY id)), max(id), count(*), (SELECT n FROM \"No key\") FROM profiles p"
    assert new.psql(everything, "users") == old.psql(everything, "users")
    there = {int(line) for line in new.psql("SELECT id FROM profiles", "users").splitlines()}
    assert {*acknowledged} <= there
    assert int(new.psql("SET ROLE users; INSERT INTO profiles (name) VALUES ('after it') RETURNING id", "users")) > max(there)
    assert new.psql("SELECT DISTINCT by, super FROM seen WHERE by <> 'users'", "users") == "migration|f"
    assert new.psql("SELECT count(*) FROM pg_roles WHERE rolname = 'migration'") == "0"
    assert old.psql("SELECT count(*) FROM pg_replication_slots") == "0"
    assert "made-up" not in (new.data_dir.parent / "log").read_text()


def _kubectl(folder: Path, server: Postgres) -> None:
    """Runs in this server's place what the page runs in a pod."""
    shim = folder / "kubectl"
    shim.write_text(f'#!/bin/sh\nwhile [ "$1" != -- ]; do shift; done; shift\nPGHOST={server.socket_dir} PGUSER=postgres exec "$@"\n')
    shim.chmod(0o755)


def _successor(server: Postgres, postgres_factory: PostgresFactory, more: Callable[[], None]) -> Postgres:
    """Add a synchronous standby, as the database has, and lose the primary while the standby is a little behind.

    :param more: waits until more was written to the old database.
    """
    standby = postgres_factory(standby_of=server, hot_standby_feedback="on")
    server.append_conf("synchronous_standby_names = 'ANY 1 (*)'")
    server.reload()
    until(lambda: server.psql("SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'") == "1")
    standby.stop()
    more()
    server.stop("immediate")
    standby.start()
    standby.psql("SELECT pg_promote()")
    return standby


def _run(script: str) -> str:
    done = subprocess.run(["bash", "-euo", "pipefail", "-c", script], capture_output=True, text=True, timeout=200)
    assert done.returncode == 0, f"{script}\n{done.stdout}{done.stderr}"
    return done.stdout + re.sub(r"^(NOTICE|DETAIL).*\n", "", done.stderr, flags=re.MULTILINE)
