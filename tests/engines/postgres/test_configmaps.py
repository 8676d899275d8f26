"""What is mounted: settings, Patroni's configuration, declared databases, the passwd file, and the agent's code."""

from __future__ import annotations

import json
from pathlib import Path

from sos_constructs.engines.postgres import FastFailover, Locale, configmaps, patroni
from sos_constructs.engines.postgres.agent.steps import logins
from sos_constructs.engines.postgres.databases import Database
from sos_constructs.engines.postgres.images import OFFICIAL
from sos_constructs.engines.postgres.pooler import Pooler
from sos_constructs.engines.postgres.tuning import postgresql_conf

from tests.engines.postgres.example import spec
from tests.engines.postgres.mounted import mount
from tools.agent_code import unpacked


def test_the_config_holds_four_files():
    made = configmaps.config(spec())
    assert made["metadata"]["name"] == "postgres-config"
    assert list(made["data"]) == ["databases.json", "passwd", "patroni.json", "postgresql.conf"]
    assert json.loads(made["data"]["patroni.json"]) == patroni.local(spec())
    assert json.loads(made["data"]["databases.json"]) == configmaps.declared(spec())
    assert made["data"]["postgresql.conf"] == postgresql_conf(spec())


def test_declared_roles_and_databases():
    declared = configmaps.declared(spec(databases=(Database(name="auth", owner="app", extensions=("pgcrypto",), sql="SELECT 1"),)))
    assert declared["databases"] == [{"extensions": ["pgcrypto"], "name": "auth", "owner": "app", "sql": "SELECT 1", "sql_seconds": 600}]
    keys = {role["name"]: (role["username_key"], role["password_key"], role.get("member_of")) for role in declared["roles"]}
    assert keys == {
        "postgres": ("postgres-username", "postgres-password", None),
        "standby": ("replication-username", "replication-password", None),
        "rewind": ("rewind-username", "rewind-password", None),
        "monitoring": ("monitoring-username", "monitoring-password", "pg_monitor"),
        "app": ("auth-db-username", "auth-db-password", None),
    }


def test_the_five_databases_of_the_requirement():
    assert [d["name"] for d in configmaps.declared(spec())["databases"]] == ["auth", "users", "emergency", "medical", "devices"]


def test_passwd_knows_the_images_user_and_the_exporters():
    entries = [line.split(":") for line in configmaps.passwd(spec(image=OFFICIAL)).splitlines()]
    assert all(len(entry) == 7 for entry in entries)
    assert {entry[0]: entry[6] for entry in entries} == {"root": "/sbin/nologin", "postgres": "/bin/sh", "nobody": "/sbin/nologin"}, "one user has a shell"
    assert {entry[0]: (entry[2], entry[3]) for entry in entries} == {"root": ("0", "0"), "postgres": ("999", "999"), "nobody": ("65534", "65534")}


def test_owners_and_the_monitoring_role_get_a_second_login_while_their_password_changes(tmp_path: Path):
    """Patroni and PostgreSQL know the three others by name."""
    member = mount(tmp_path, spec(databases=(Database(name="auth", owner="app"),)))
    roles = configmaps.declared(spec(databases=(Database(name="auth", owner="app"),)))["roles"]
    for role in roles:
        (member.credentials_dir / f"{role['username_key']}-next").write_text(f"{role['name']}_202601010000")
        (member.credentials_dir / f"{role['password_key']}-next").write_text("the-next-password-0123456789")
    assert {role["name"] for role in roles if len(logins.wanted(member.declared(), role)) == 2} == {"app", "monitoring"}


def test_the_agent_learns_of_the_poolers_role_where_there_is_a_pooler(tmp_path: Path):
    assert mount(tmp_path, spec()).declared().pooler is None
    member = mount(tmp_path, spec(pooler=Pooler()))
    declared = member.declared()
    assert declared.pooler is not None
    (member.credentials_dir / declared.pooler["username_key"]).write_text(declared.pooler["name"])
    declared.check_username(declared.pooler)
    assert declared.pooler["password_key"] == declared.pooler["username_key"].replace("username", "password")


def test_a_database_with_a_locale_of_its_own_says_so():
    made = configmaps.declared(spec(databases=(Database(name="auth", locale=Locale(name="C")), Database(name="users"))))["databases"]
    assert [each.get("locale") for each in made] == [Locale(name="C").declared(), None]


def test_only_members_with_the_fast_failover_get_its_code():
    plain, fast = (unpacked(configmaps.code(spec(failover=failover)).data).keys() for failover in (None, FastFailover()))
    assert plain < fast
