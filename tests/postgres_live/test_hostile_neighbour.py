"""What an owner does in its own database holds up nobody in another one, and not the agent either."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

from sos_constructs.engines.postgres.agent.psql import Psql, SqlError
from sos_constructs.engines.postgres.agent.steps import databases, pooler_role
from sos_constructs.engines.postgres.agent.steps.owner_sql import Sql, as_owner
from sos_constructs.engines.postgres.databases import Database
from sos_constructs.engines.postgres.roles import Role

import psycopg
import pytest

from tests.engines.postgres.example import queries
from tests.postgres_live.servers import Postgres, PostgresFactory
from tests.postgres_live.test_agent import HBA, Cluster
from tests.waiting import until

HOSTILE, NEXT = "hostile", "next"
"""The agent visits them in this order."""
REPORT = Role("report", login=True, read_only=[HOSTILE, NEXT], connection_limit=3)


@pytest.fixture(scope="module")
def server(postgres_factory: PostgresFactory) -> Postgres:
    return postgres_factory(hba=HBA)


@pytest.fixture
def cluster(server: Postgres, tmp_path: Path) -> Iterator[Cluster]:
    made = Cluster(server, tmp_path, (Database(name=HOSTILE, extensions=("citext",)), Database(name=NEXT)), (REPORT,))
    path = made.member.config_dir / "databases.json"
    pooler = {"name": "pgbouncer", "password_key": "pooler-password", "username_key": "pooler-username"}
    path.write_text(json.dumps(json.loads(path.read_text()) | {"pooler": pooler}))
    made.password("pooler-username", "pgbouncer")
    made.password("pooler-password", "p" * 32)
    yield made
    for database in (HOSTILE, NEXT):
        server.psql(f"DROP DATABASE IF EXISTS {database} (FORCE)")
    server.psql("DROP SCHEMA IF EXISTS sos_agent CASCADE")
    for role in server.psql("SELECT rolname FROM pg_roles WHERE rolname !~ '^pg_' AND rolname <> 'postgres' ORDER BY length(rolname) DESC").split():
        server.psql(f'DROP OWNED BY "{role}"; DROP ROLE "{role}"')


def owner(cluster: Cluster) -> psycopg.Connection[Any]:
    """A session of the hostile owner."""
    return cluster.login(HOSTILE, cluster.password(f"{HOSTILE}-db-password"), HOSTILE)


def pooler(cluster: Cluster) -> list[str]:
    psql = cluster.member.psql(cluster.member.declared())
    return list(pooler_role.reconcile(cluster.member.declared(), Psql(psql.bin_dir, str(cluster.server.socket_dir), psql.user), lambda differs: differs))


def test_no_setting_of_a_database_keeps_the_agent_out(cluster: Cluster):
    """Each setting that an owner may choose, at both of its ends; a name is one that does not exist."""
    server = cluster.server
    server.psql(f"CREATE ROLE {HOSTILE}; CREATE DATABASE {HOSTILE} OWNER {HOSTILE}")
    ends = "unnest(coalesce(enumvals, ARRAY[min_val, max_val])) WITH ORDINALITY AS e (value, place)"
    settings = server.psql(f"SELECT name, coalesce(value, 'nowhere') FROM pg_settings, {ends} WHERE context = 'user' ORDER BY place, name").splitlines()
    assert "local_preload_libraries|nowhere" in settings
    for one_end in (settings, settings[::-1]):
        chosen = [f"ALTER DATABASE {HOSTILE} SET {name} = '{value}';" for name, _, value in (each.partition("|") for each in one_end)]
        server.psql("\n".join(["\\set ON_ERROR_STOP off", f"SET ROLE {HOSTILE}; ALTER DATABASE {HOSTILE} RESET ALL;", *chosen]))
        assert "local_preload_libraries=nowhere" in server.psql("SELECT setconfig FROM pg_db_role_setting")
        cluster.reconcile()
        pooler(cluster)
        assert cluster.reconcile() == []
        assert pooler(cluster) == []


def test_a_lock_in_one_database_keeps_the_pooler_from_no_other(cluster: Cluster):
    cluster.reconcile()
    with closing(owner(cluster)) as session:
        session.execute("CREATE SCHEMA sos_pooler; CREATE TABLE sos_pooler.held (a int)")
        session.execute("BEGIN; LOCK TABLE sos_pooler.held")
        with pytest.raises(SqlError, match=f"^database {HOSTILE}: .*canceling statement due to lock timeout$"):
            pooler(cluster)
    assert pooler(cluster) == [
        f"create the look-up function in {HOSTILE}, instead of a schema sos_pooler that role {HOSTILE} made",
        f"let pgbouncer connect to database {HOSTILE}",
    ]


def test_a_lock_in_one_database_keeps_a_reader_from_no_other(cluster: Cluster):
    cluster.reconcile()
    cluster.server.psql(f"SET ROLE {NEXT}; CREATE TABLE public.theirs (a int); REVOKE ALL ON public.theirs FROM report", NEXT)
    with closing(owner(cluster)) as session:
        session.execute("CREATE TABLE held (a int); REVOKE ALL ON held FROM report")
        session.execute("BEGIN; ALTER TABLE held ADD b int")
        with pytest.raises(SqlError, match=f"^role report in database {HOSTILE}: .*canceling statement due to lock timeout$"):
            cluster.reconcile()
    assert cluster.server.psql("SELECT has_table_privilege('report', 'theirs', 'SELECT')", NEXT) == "t"
    assert cluster.reconcile() == [f"let report read database {HOSTILE}: 1 grants"]


@pytest.mark.parametrize("command", ["VACUUM FULL pg_class", f"REINDEX SYSTEM {HOSTILE}"])
def test_nobody_waits_for_long_behind_a_lock_on_the_catalogue(command: str, cluster: Cluster):
    cluster.reconcile()
    waiting = "SELECT count(*) FROM pg_locks WHERE NOT granted"
    with closing(owner(cluster)) as holder, closing(owner(cluster)) as waiter:
        holder.execute("BEGIN; SELECT FROM pg_class")
        waiter.pgconn.send_query(command.encode())
        until(lambda: cluster.server.psql(waiting) == "1")
        for init_file in cluster.server.data_dir.glob("base/*/pg_internal.init"):
            init_file.unlink()  # as after any change of the catalogue's own tables: then a new session reads pg_class before it has a time limit
        with pytest.raises(SqlError):
            cluster.reconcile()
        until(lambda: not cluster.server.psql(databases.FREE_CATALOGUES) and cluster.server.psql(waiting) == "0")
        assert cluster.reconcile() == []


def test_a_login_that_owns_something_does_not_keep_the_next_from_its_limits(cluster: Cluster):
    cluster.reconcile()
    old = [f"report_20261101000{number}" for number in range(3)]
    for login in old:
        cluster.server.psql(f"CREATE ROLE {login} LOGIN; GRANT CREATE ON DATABASE {HOSTILE} TO {login}")
    cluster.password(REPORT.username_key, "report_202612010000")
    cluster.reconcile()
    assert cluster.server.psql("SELECT rolconnlimit FROM pg_roles WHERE rolname = 'report_202612010000'") == "3"
    cluster.server.psql(f"DROP OWNED BY {old[0]}")
    assert cluster.reconcile() == [f"drop login {old[0]}"]


def test_many_tables_cost_the_exporter_one_look_at_the_catalogue(cluster: Cluster):
    cluster.reconcile()
    with closing(owner(cluster)) as session:
        session.execute("DO $$ BEGIN FOR i IN 1..500 LOOP EXECUTE 'CREATE TABLE t' || i || ' (a int PRIMARY KEY, b text)'; END LOOP; END $$")
    plan = cluster.server.psql(f"EXPLAIN (ANALYZE, TIMING off) {queries()['sos_pg_table']['query']}", HOSTILE)
    assert set(re.findall(r"Seq Scan on .*loops=(\d+)", plan)) == {"1"}


@pytest.mark.parametrize(
    ("sql", "reason"),
    [
        ("DO $$ BEGIN FOR i IN 1..10000 LOOP RAISE NOTICE '%', repeat('x', 10000); END LOOP; END $$", "prints more than 8 MiB"),
        ("SELECT repeat('x', 100000000)", "memory"),
    ],
    ids=["messages", "a result"],
)
def test_what_an_owners_sql_prints_does_not_fill_the_agents_memory(cluster: Cluster, sql: str, reason: str):
    cluster.reconcile()
    psql = cluster.member.psql(cluster.member.declared())
    with pytest.raises(SqlError, match=reason):
        as_owner(Sql(HOSTILE, sql, 30, HOSTILE, cluster.password(f"{HOSTILE}-db-password")), Psql(psql.bin_dir, str(cluster.server.socket_dir), psql.user))
    assert cluster.reconcile() == []
