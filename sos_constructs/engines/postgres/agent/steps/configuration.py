"""Steps of the agent. Each compares what is declared with what exists, and acts on the difference. It may run again at any time."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from typing import Any

from sos_constructs.runtime.certificates import first_certificate
from sos_constructs.runtime.files import write_whole
from sos_constructs.runtime.log import log
from sos_constructs.runtime.loop import NotYet

from .. import scram
from ..declared import Declared
from ..executor import pg_hba as fence
from ..executor.patroni import patch_config, reload
from ..member import Member
from ..patroni_api import Patroni, Status, difference
from ..psql import Psql, SqlError
from ..tls import PREFER, VERIFY, sslmode_between
from . import databases, logins, standby
from .owner_sql import Sql, run_now
from .patroni_file import Passwords, as_text, declared_passwords, patroni_config, rendered_passwords, rendered_sslmode


def render(member: Member) -> None:
    """Before Patroni starts: write its configuration, with the Secret's passwords."""
    declared = member.declared()
    for role in declared.roles:
        logins.wanted(declared, role)
    if member.tls:
        first_certificate(member.tls)
    fence.prepare(member.runtime_dir)
    sslmode = VERIFY if member.tls_note.exists() else PREFER
    write_whole(member.patroni_file, as_text(patroni_config(declared, member.pod, declared_passwords(declared), member.runtime_dir, sslmode)))
    write_whole(member.loaded_file, declared.settings_digest())
    log("info", "render", "wrote Patroni's configuration", member=member.pod.name)


def reconcile_databases(member: Member, status: Status, run_sql: Callable[[Sql, Psql], Iterator[str]] = run_now) -> None:
    """On the primary: make roles, passwords, databases and extensions as declared, and run the databases' SQL."""
    if status.role == "primary" and status.running:
        declared = member.declared()
        wait_until_made(member.patroni(declared))
        for description in databases.reconcile(declared, member.psql(declared), run_sql):
            log("info", "databases", description)


def wait_until_made(patroni: Patroni, sleep: Callable[[float], None] = time.sleep) -> None:
    """Wait until Patroni has finished a new cluster. It makes roles there, and where two make the same role, one fails.

    Its dynamic configuration is there only after that (Patroni 4.0.4 and 4.1.5; patroni/ha.py, ``post_bootstrap``).

    :raises NotYet: when it takes longer than ten seconds.
    """
    for _ in range(20):
        if patroni.dynamic_config():
            return
        sleep(0.5)
    raise NotYet("Patroni has not finished the new cluster yet")


def reconcile_member(member: Member, status: Status) -> None:
    """On every member: write Patroni's configuration, and load it and PostgreSQL's settings without a restart."""
    declared = member.declared()
    current = member.patroni_file.read_text()
    passwords = usable_passwords(declared, rendered_passwords(current), member.psql(declared), status)
    sslmode = sslmode_now(member, declared, rendered_sslmode(current))
    wanted, digest = as_text(patroni_config(declared, member.pod, passwords, member.runtime_dir, sslmode)), declared.settings_digest()
    changed = {"patroni": wanted != current, "settings": member.loaded_file.read_text() != digest}
    if any(changed.values()):
        patroni = member.patroni(declared)
        patroni.status()  # one that does not answer may be starting, and must find what entry/takeover.py has added
        write_whole(member.loaded_file, "")  # empty until Patroni has loaded it, so that a failure is tried again
        write_whole(member.patroni_file, wanted)
        reload(patroni)
        write_whole(member.loaded_file, digest)
        log("info", "member", "reloaded", changed=[what for what, is_so in changed.items() if is_so])
    if status.running:
        report_broken_settings(member.psql(declared))
    if passwords != declared_passwords(declared):
        raise NotYet("a new password is in the Secret but not yet in the catalogue of this member")


def sslmode_now(member: Member, declared: Declared, before: str) -> str:
    """The sslmode with which this member connects to others. It is noted for the next pod: once all members serve TLS, it starts with ``verify-ca``."""
    if member.tls is None:
        return before
    now = sslmode_between(member.members(declared), before)
    if now == VERIFY:
        member.tls_note.touch()
    else:
        member.tls_note.unlink(missing_ok=True)
    return now


def usable_passwords(declared: Declared, current: Passwords, psql: Psql, status: Status) -> Passwords:
    """The passwords that this member can use now: the Secret's new one of each role as soon as it works, and the current one before that.

    If a standby used a new replication password before the primary knows it, it would lose its stream, and the cluster its quorum. The replicated
    catalogue shows when the primary has changed the password. A member that does not stream would not see the change, so it uses the Secret's
    password at once. The REST API's password is in no catalogue, so each member follows the Secret.
    """
    wanted = declared_passwords(declared)
    if wanted == current or not status.running or (status.role != "primary" and not status.streaming):
        return wanted
    stored = databases.stored_verifiers(psql)
    names = {role["password_key"]: role["name"] for role in declared.roles}

    def pick(key: str, new: str, old: str) -> str:
        return new if new != old and scram.matches(new, stored.get(names[key], "")) else old

    return Passwords(
        superuser=pick("postgres-password", wanted.superuser, current.superuser),
        replication=pick("replication-password", wanted.replication, current.replication),
        rewind=pick("rewind-password", wanted.rewind, current.rewind),
        restapi=wanted.restapi,
    )


def reconcile_store(member: Member, status: Status, settled: Callable[[list[dict[str, Any]]], bool] = lambda _members: True) -> None:
    """On the primary: bring the declared keys into Patroni's dynamic configuration. Shared settings wait until the members have settled.

    A standby cluster follows, or takes over, by the same configuration.
    """
    if status.role == "primary":
        declared = member.declared()
        patroni = member.patroni(declared)
        change = difference(declared.patroni["bootstrap"]["dcs"], patroni.dynamic_config())
        if "parameters" in change.get("postgresql", {}) and not settled(member.members(declared)):
            del change["postgresql"]["parameters"]
            change = {key: value for key, value in change.items() if value}
        if change:
            patch_config(patroni, change)
            log("info", "store", "changed Patroni's dynamic configuration", change=change)
    standby.reconcile(member, status)


def report_broken_settings(psql: Psql) -> None:
    """Report a postgresql.conf that PostgreSQL cannot read. Otherwise nobody would notice until the next start, which would fail.

    :raises SqlError: with the first setting that is wrong.
    """
    broken = psql.query(
        # This view also calls a setting that waits for a restart an error, with the same text as for an impossible value. A setting that was removed
        # from the file has its name only in the error's text. It happens when a new Patroni takes over a running primary (entry/takeover.py): it no
        # longer writes the settings of recovery.
        "SELECT f.name, f.error FROM pg_catalog.pg_file_settings AS f"
        """ LEFT JOIN pg_catalog.pg_settings AS s ON s.name = coalesce(f.name, pg_catalog.substring(f.error, 'parameter "([^"]+)"'))"""
        " WHERE f.error IS NOT NULL AND s.pending_restart IS NOT TRUE LIMIT 1"
    )
    if broken:
        raise SqlError(f"postgresql.conf: {broken[0][0]}: {broken[0][1]}")
