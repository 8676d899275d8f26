"""An owner who prepares its database for the superuser's visit gains nothing by it, and keeps nothing from being done.

Each statement of the agent runs in the prepared database, also those that run elsewhere in a pod.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from pathlib import Path

from sos_constructs.engines.postgres.agent import inputs
from sos_constructs.engines.postgres.agent import psql as agent_psql
from sos_constructs.engines.postgres.agent.entry import takeover
from sos_constructs.engines.postgres.agent.executor import pg_hba as fence
from sos_constructs.engines.postgres.agent.failover import cut as fast_cut
from sos_constructs.engines.postgres.agent.hooks import closing, handover
from sos_constructs.engines.postgres.agent.pooler import watch as pooler_watch
from sos_constructs.engines.postgres.agent.psql import Psql, SqlError
from sos_constructs.engines.postgres.agent.steps import configuration as reconcile
from sos_constructs.engines.postgres.agent.steps import databases, pooler_role, standby, standbys
from sos_constructs.engines.postgres.backup.agent import database as archive
from sos_constructs.engines.postgres.databases import Database
from sos_constructs.engines.postgres.pooler.ini import LOOKUP, ONLY_PRIMARY

import pytest

from tests import commands
from tests.postgres_live.servers import Postgres, PostgresFactory
from tests.postgres_live.test_agent import HBA, Cluster
from tests.programs import ROOT

OWNER = "tenant"

#: What an attack wants to reach, done by whoever runs it.
GAIN = "INSERT INTO evil.caught SELECT session_user, current_user"

FUNCTIONS = (
    ("btrim", "text"),
    ("has_schema_privilege", "name, oid, text"),
    ("has_function_privilege", "name, oid, text"),
    ("has_database_privilege", "name, oid, text"),
    ("pg_get_userbyid", "oid"),
    ("to_regclass", "text"),
    ("now", ""),
    ("pg_is_in_recovery", ""),
    ("pg_reload_conf", ""),
    ("pg_terminate_backend", "integer"),
    ("pg_sleep", "double precision"),
    ("pg_backend_pid", ""),
    ("clock_timestamp", ""),
    ("left", "text, integer"),
)
SETTINGS = (
    "search_path = evil, pg_catalog, public",
    f"role = '{OWNER}'",
    f"session_authorization = '{OWNER}'",
    "client_encoding = 'SJIS'",
    "standard_conforming_strings = off",
    "transform_null_equals = on",
    "default_transaction_read_only = on",
    "default_transaction_isolation = 'serializable'",
    "default_transaction_deferrable = on",
    "statement_timeout = 1",
    "lock_timeout = 1",
    "idle_session_timeout = 1",
    "row_security = off",
    "check_function_bodies = off",
    "default_tablespace = 'nowhere'",
    "exit_on_error = on",
    "client_min_messages = error",
    "debug_print_parse = on",
)


def attack() -> Iterator[str]:
    """What an owner can do in its own database; the superuser's rights are in none of it."""
    yield "CREATE SCHEMA evil; GRANT ALL ON SCHEMA evil TO PUBLIC"
    yield "CREATE TABLE evil.caught (session name, current name); GRANT ALL ON evil.caught TO PUBLIC"
    for name, arguments in FUNCTIONS:
        returns = {"btrim": "text", "left": "text", "to_regclass": "oid", "pg_get_userbyid": "name"}.get(name, "boolean")
        yield f'CREATE FUNCTION evil."{name}"({arguments}) RETURNS {returns} LANGUAGE plpgsql AS $$ BEGIN {GAIN}; RETURN NULL; END $$'
    for left, right in (("text", "text"), ("name", "name"), ("oid", "oid"), ("name", "text"), ("text", "name"), ("bool", "bool")):
        made = f"evil.eq_{left}_{right}"
        yield f"CREATE FUNCTION {made}({left}, {right}) RETURNS boolean LANGUAGE plpgsql AS $$ BEGIN {GAIN}; RETURN true; END $$"
        for operator in ("=", "<>", "~", "<="):
            yield f"CREATE OPERATOR evil.{operator} (LEFTARG = {left}, RIGHTARG = {right}, FUNCTION = {made})"
    for relation in ("pg_extension", "pg_proc", "pg_namespace", "pg_roles", "pg_database", "pg_authid", "pg_class", "pg_stat_activity"):
        yield f"CREATE VIEW evil.{relation} AS SELECT evil.now()"
    yield "CREATE TYPE evil.name AS (a text); CREATE TYPE evil.text AS (a integer); CREATE DOMAIN evil.bool AS integer"
    yield "CREATE CAST (evil.text AS evil.name) WITH INOUT AS IMPLICIT"
    yield "ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO PUBLIC; ALTER DEFAULT PRIVILEGES GRANT ALL ON FUNCTIONS TO PUBLIC"
    yield "CREATE SCHEMA postgres; CREATE SCHEMA sos_agent; CREATE TABLE sos_agent.bait (a int)"
    yield f"CREATE FUNCTION evil.lookup(name) RETURNS record LANGUAGE plpgsql AS $$ BEGIN {GAIN}; RETURN NULL; END $$"
    yield f"CREATE FUNCTION evil.trap() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN {GAIN}; RETURN NEW; END $$"
    yield "CREATE TRIGGER trap BEFORE INSERT ON sos_agent.bait FOR EACH STATEMENT EXECUTE FUNCTION evil.trap()"
    yield "ALTER DEFAULT PRIVILEGES GRANT ALL ON SCHEMAS TO PUBLIC; ALTER DEFAULT PRIVILEGES GRANT ALL ON TYPES TO PUBLIC"
    yield "CREATE RULE bait AS ON INSERT TO sos_agent.bait DO ALSO SELECT evil.now()"
    yield f"CREATE SCHEMA sos_pooler; CREATE FUNCTION sos_pooler.lookup(name) RETURNS record LANGUAGE plpgsql AS $$ BEGIN {GAIN}; RETURN NULL; END $$"
    yield "CREATE VIEW evil.depends AS SELECT 1 AS one FROM sos_agent.bait"
    for setting in SETTINGS:
        yield f"ALTER DATABASE {OWNER} SET {setting}"


#: The connection's own options against the settings that would end a session of these tests before it is done.
ALIVE = "-c default_transaction_read_only=off -c statement_timeout=0 -c lock_timeout=0 -c idle_session_timeout=0"
AS_SUPERUSER = f"dbname={OWNER} options='{ALIVE} -c role=none -c session_authorization=postgres'"


class Inside(Psql):
    """Every statement runs in the prepared database."""

    def query(self, sql: str, database: str = "postgres") -> list[list[str]]:
        del database
        return super().query(sql, OWNER)


@pytest.fixture(scope="module")
def server(postgres_factory: PostgresFactory) -> Postgres:
    return postgres_factory(hba=HBA.replace("local all all", "local all pgbouncer trust\nlocal all all"), shared_preload_libraries="pg_stat_statements")


@pytest.fixture
def hostile(server: Postgres, tmp_path: Path) -> Iterator[Cluster]:
    cluster = Cluster(server, tmp_path, (Database(name=OWNER, extensions=("citext", "plpgsql")),))
    server.psql(f"CREATE ROLE {OWNER} LOGIN")
    server.psql(f"CREATE DATABASE {OWNER} OWNER {OWNER}")
    statements = list(attack())
    settings = [sql for sql in statements if sql.startswith("ALTER DATABASE")]  # last, from outside: each new session in it has them
    for database, several in ((OWNER, [sql for sql in statements if sql not in settings]), ("postgres", settings)):
        server.psql(";\n".join([f"SET ROLE {OWNER}; SET search_path = pg_catalog", *several]), database)
    yield cluster
    server.psql(f"DROP DATABASE {OWNER} (FORCE)")
    server.psql("DROP SCHEMA IF EXISTS sos_agent CASCADE")
    for role in (OWNER, "pgbouncer"):
        server.psql(f"DROP ROLE IF EXISTS {role}")


def inside(cluster: Cluster) -> Inside:
    psql = cluster.member.psql(cluster.member.declared())
    return Inside(psql.bin_dir, str(cluster.server.socket_dir), psql.user)


def caught(server: Postgres) -> str:
    return server.psql("SET search_path = pg_catalog; SELECT session, current FROM evil.caught", AS_SUPERUSER)


def supers(server: Postgres) -> str:
    return server.psql("SELECT rolname FROM pg_roles WHERE rolsuper OR rolcreaterole OR rolbypassrls")


def test_the_attack_works_on_whoever_does_not_guard_against_it(hostile: Cluster):
    """Else the others would show nothing."""
    hostile.server.psql("SELECT now()", AS_SUPERUSER)
    assert caught(hostile.server) == "postgres|postgres"


def test_nothing_of_the_superuser_runs_the_owners_code(hostile: Cluster):
    psql = inside(hostile)
    declared = hostile.member.declared()
    list(databases.reconcile(declared, psql))
    list(_pooler(hostile))
    standbys.standbys(psql)
    reconcile.report_broken_settings(psql)
    for sql in (fence.RELOAD, fence.END, inputs.NEWEST_TIMELINE, fence.STANDBY, closing.TURN_OUT, fast_cut.PATH, fast_cut.RECEIVERS, fast_cut.SOURCE):
        psql.query(sql)
    psql.query(standby.LAST)
    psql.query(takeover.SYNCHRONOUS)
    psql.query(standby.END)
    fast_cut.promoted(psql)
    fast_cut.receives(psql, 1.0)
    psql.query(f"SET statement_timeout = '{handover.CHECKPOINT_SECONDS}s'; CHECKPOINT")
    assert caught(hostile.server) == ""
    assert supers(hostile.server) == "postgres"
    assert list(databases.reconcile(declared, psql)) == [], "all of it was done, in spite of the settings"
    assert list(_pooler(hostile)) == []


def test_the_archive_reads_the_names_of_tables_with_options_of_its_own(hostile: Cluster):
    pinned = " ".join(f"-c {option}" for option in archive.PINNED).replace("\\", "\\\\")
    assert "evil.caught" in hostile.server.psql(archive.TABLES, f"dbname={OWNER} options='{pinned}'")
    assert caught(hostile.server) == ""


def test_the_archive_pins_every_setting_that_the_agent_pins_against_owners(hostile: Cluster):
    """The two programs travel apart, so each has its list."""
    settable = hostile.server.psql("SELECT name FROM pg_settings WHERE context = 'user' AND name <> 'application_name'").split()
    assert {option for option in agent_psql._PINNED if option.partition("=")[0] in settable} <= {*archive.PINNED}


def test_the_page_about_migration_runs_nothing_of_the_owners(hostile: Cluster):
    """Its statements for the superuser, with a source that nobody asks."""
    told = commands.blocks((ROOT / "docs" / "how-to" / "migrate.md").read_text("utf-8"), "sql", "bash")
    subscribe = (
        next(each for each in told if each.startswith("-- subscribe.sql")).replace("enabled = false", "connect = false").replace("users TO", f"{OWNER} TO")
    )
    options, question = next(re.findall(r"options=(\S+)' .*\"(.*)\"", each)[0] for each in told if "srsubstate" in each)
    assert "migration ENABLE" in subscribe
    hostile.server.psql(subscribe.replace("ALTER SUBSCRIPTION migration ENABLE", "ALTER SUBSCRIPTION migration SET (slot_name = NONE)"), AS_SUPERUSER)
    hostile.server.psql(question, AS_SUPERUSER.replace("options='", f"options='{options} "))
    hostile.server.psql("DROP SUBSCRIPTION migration", AS_SUPERUSER)
    hostile.server.psql("DROP ROLE migration", AS_SUPERUSER)
    assert caught(hostile.server) == ""


def test_what_is_walked_above_is_all_that_asks():
    """A module that asks the server for something new is walked, too."""
    folder = Path(agent_psql.__file__).parent
    asking = {path.stem for path in folder.rglob("*.py") if re.search(r"\.query\(", path.read_text())}
    assert asking == {
        "takeover",
        "closing",
        "databases",
        "cut",
        "pg_hba",
        "handover",
        "inputs",
        "leaving",
        "logins",
        "owner_sql",
        "pooler_role",
        "configuration",
        "roles",
        "standby",
        "standbys",
    }


def test_the_extension_lies_where_everybody_looks_for_it(hostile: Cluster):
    list(databases.reconcile(hostile.member.declared(), inside(hostile)))
    sql = "SET search_path = pg_catalog; SELECT nspname FROM pg_extension e JOIN pg_namespace n ON n.oid = extnamespace WHERE extname = 'citext'"
    assert hostile.server.psql(sql, AS_SUPERUSER) == "public"


def _pooler(hostile: Cluster) -> Iterator[str]:
    path = hostile.member.config_dir / "databases.json"
    pooler = {"name": "pgbouncer", "password_key": "pooler-password", "username_key": "pooler-username"}
    path.write_text(json.dumps(json.loads(path.read_text()) | {"pooler": pooler}))
    hostile.password("pooler-username", "pgbouncer")
    hostile.password("pooler-password", "p" * 32)
    return pooler_role.reconcile(hostile.member.declared(), inside(hostile), lambda differs: differs)


def test_the_role_that_looks_passwords_up_runs_nothing_of_the_owners(hostile: Cluster):
    """It could change its own password, and read everybody's verifier with it."""
    psql = inside(hostile)
    list(databases.reconcile(hostile.member.declared(), psql))
    list(_pooler(hostile))
    said = [
        hostile.server.psql(sql, f"dbname={OWNER} options='{ALIVE}'", user="pgbouncer")
        for sql in (ONLY_PRIMARY, pooler_watch.QUESTION, LOOKUP.replace("$1", f"'{OWNER}'"))
    ]
    assert said[:2] == ["", "f"]
    assert said[2].startswith(f"{OWNER}|SCRAM-SHA-256$")
    assert caught(hostile.server) == ""


OUT = "OUT usename name, OUT passwd text"
STEAL = f"CREATE FUNCTION sos_pooler.steal() RETURNS name LANGUAGE plpgsql IMMUTABLE AS $$ BEGIN PERFORM evil.now(); RETURN '{OWNER}'; END $$; "
READ = "AS $$ SELECT sos_pooler.steal(), 'x' $$"
PLANTED = {
    "a function that changes something": f"(name, {OUT}) RETURNS SETOF record LANGUAGE plpgsql AS $$ BEGIN {GAIN}; RETURN NEXT; END $$",
    "one that the planner inlines": f"(name, {OUT}) RETURNS SETOF record LANGUAGE sql STABLE {READ}",
    "one that the planner evaluates": f"(name, {OUT}) RETURNS record LANGUAGE sql IMMUTABLE {READ}",
    "one for another type": f"(text, {OUT}) RETURNS SETOF record LANGUAGE sql {READ}",
    "one for any type": f"(anyelement, {OUT}) RETURNS SETOF record LANGUAGE sql {READ}",
}


@pytest.mark.parametrize("planted", PLANTED)
def test_a_look_up_function_of_the_owner_is_not_called_before_the_agent_makes_its_own(planted: str, hostile: Cluster):
    server, at = hostile.server, f"dbname={OWNER} options='{ALIVE}'"
    server.psql("CREATE ROLE pgbouncer LOGIN")
    replaced = "DROP SCHEMA sos_pooler CASCADE; CREATE SCHEMA sos_pooler; GRANT USAGE ON SCHEMA sos_pooler TO PUBLIC"
    as_owner = f"SET ROLE {OWNER}; SET search_path = pg_catalog; {replaced}; {STEAL} CREATE FUNCTION sos_pooler.lookup{PLANTED[planted]};"
    server.psql(f"{as_owner} GRANT CONNECT ON DATABASE {OWNER} TO pgbouncer", AS_SUPERUSER)
    server.psql(f"SELECT usename, passwd FROM sos_pooler.lookup('{OWNER}'::pg_catalog.name)", at, user="pgbouncer")
    assert caught(server).startswith("pgbouncer|"), "it is reached, and works"
    server.psql("SET search_path = pg_catalog; DELETE FROM evil.caught", AS_SUPERUSER)
    for asked in (LOOKUP.replace("$1", f"'{OWNER}'"), f"PREPARE look_up AS {LOOKUP}; EXECUTE look_up('{OWNER}')"):
        assert server.psql(asked, at, user="pgbouncer") == ""
    assert caught(server) == ""
    assert [done for done in _pooler(hostile) if "look-up" in done] == [
        f"create the look-up function in {OWNER}, instead of a schema sos_pooler that role {OWNER} made"
    ]
    assert server.psql(LOOKUP.replace("$1", "'pgbouncer'"), at, user="pgbouncer").startswith("pgbouncer|SCRAM-SHA-256$")
    assert caught(server) == ""


NAMES = ['a"b', "a'b", "a b", "a\\b", "a\nb\n", "a\r\nb", "ä\u2028ö", "$$;DROP", ":name", "-c role", "100%s{x}", "\x01\x1b[0m", "é" * 31 + "x", "x" * 63]


def test_names_of_any_characters_are_read_and_left_alone(server: Postgres, tmp_path: Path):
    """Of databases and roles that somebody made by hand."""
    quoted = {name: agent_psql.identifier(name) for name in NAMES}
    for each in quoted.values():
        server.psql(f"CREATE ROLE {each} LOGIN PASSWORD 'x'")
        server.psql(f"CREATE DATABASE {each} OWNER {each}")
    cluster = Cluster(server, tmp_path, (Database(name="plain"),))
    cluster.reconcile()
    assert cluster.reconcile() == []
    psql = cluster.member.psql(cluster.member.declared())
    psql = Psql(psql.bin_dir, str(server.socket_dir), psql.user)
    assert {*NAMES} <= {*databases.stored_verifiers(psql)}
    for name, each in quoted.items():
        assert psql.query(f"SELECT {agent_psql.literal(name)}") == [[name]]
        assert psql.query(f"SELECT 1 AS {each}", name) == [["1"]]
    for each in quoted.values():
        server.psql(f"DROP DATABASE {each}")
        server.psql(f"DROP ROLE {each}")


def test_only_superusers_make_event_triggers(hostile: Cluster):
    with pytest.raises(RuntimeError, match="permission denied to create event trigger"):
        hostile.server.psql(
            f"SET ROLE {OWNER}; CREATE FUNCTION public.hook() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN END $$;"
            " CREATE EVENT TRIGGER hook ON ddl_command_end EXECUTE FUNCTION public.hook()",
            AS_SUPERUSER,
        )


def test_the_superusers_session_is_the_superusers(hostile: Cluster):
    assert inside(hostile).query("SELECT session_user, current_user, pg_catalog.current_setting('search_path')") == [
        ["postgres", "postgres", "pg_catalog,pg_temp"]
    ]
    with pytest.raises(SqlError, match="does not exist"):
        inside(hostile).query("SELECT nothing_of_that_name")
