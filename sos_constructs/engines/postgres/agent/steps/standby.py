"""A standby cluster (option ``standby_of``) follows the archive of another one until its promotion is declared.

Both are Patroni's own: it follows as long as its dynamic configuration has the key ``standby_cluster``, and promotes its leader when the key is gone. Only
this module and ``leaving.py`` remove the key. A cluster that takes writes gets it by a hand-over alone, because Patroni then demotes the primary.
"""

from __future__ import annotations

from sos_constructs.runtime.files import DeclaredError
from sos_constructs.runtime.log import KnownError, log
from sos_constructs.runtime.loop import NotYet

from .. import scram
from ..declared import Declared
from ..executor.patroni import patch_config
from ..member import Member
from ..members import STANDBY_LEADER
from ..patroni_api import Status, difference
from ..psql import Psql
from . import leaving
from .databases import stored_verifiers

END = "SELECT (SELECT system_identifier FROM pg_catalog.pg_control_system()), pg_catalog.pg_last_wal_replay_lsn()"
LAST = """SELECT pg_catalog.pg_last_xact_replay_timestamp(), pg_catalog.pg_last_wal_replay_lsn(),
EXTRACT(epoch FROM pg_catalog.now() - pg_catalog.pg_last_xact_replay_timestamp())::int"""


class NotPromoted(KnownError):
    """What is declared does not fit what the cluster is, and nothing is done."""


def reconcile(member: Member, status: Status) -> None:
    """On the leader of a standby cluster: keep it following, or promote it.

    :raises NotPromoted: when the option is gone, or was given to a database that takes writes.
    """
    if status.role not in ("primary", STANDBY_LEADER) or not status.running:
        return
    declared = member.declared()
    if status.role == "primary":
        if "cluster" in declared.standby:
            raise NotPromoted("option standby_of makes new databases, and this one takes writes: it stays as it is; remove the option")
        return
    patroni, psql = member.patroni(declared), member.psql(declared)
    config = patroni.dynamic_config()
    if "cluster" not in declared.standby and leaving.is_left(member, config):
        return  # whatever promotion is still declared from the last time: its successor may take writes already
    if not declared.standby:
        raise NotPromoted("option standby_of is gone, and this cluster still follows; to let it take writes, give the option with promote=Promotion(losing=…)")
    if "after" in declared.standby:
        wait_for_end(declared.standby["after"], psql)
        log("warning", "standby", "promoting: everything that the source has written is here", after=declared.standby["after"])
        leaving.take_writes(member)
        return
    if "losing" in declared.standby:
        last, lsn, seconds = psql.query(LAST)[0]
        why = declared.standby["losing"]
        log("warning", "standby", "promoting: what is not in the store is lost", last_commit=last, seconds_ago=seconds, lsn=lsn, reason=why)
        leaving.take_writes(member)
        return
    change = difference({"standby_cluster": declared.standby["cluster"]}, config)
    if leaving.NOTE in config:  # it was handed over, and follows from now on
        change[leaving.NOTE] = None
    if change:
        patch_config(patroni, change)
    check_password(declared, psql)


def wait_for_end(token: str, psql: Psql) -> None:
    """Return when this server has all that its source wrote before it was handed over, and nothing else.

    :param token: the source's system identifier, and where its log ends.
    :raises NotYet: while something is missing.
    :raises NotPromoted: when the source goes on, or is another database.
    """
    wanted, _, end = token.partition(":")
    system, here = psql.query(END)[0]
    if system != wanted:
        raise NotPromoted(f"promote=Promotion(after={token!r}) is of another database than this one, {system}")
    if _position(here) > _position(end):
        raise NotPromoted(f"the source has taken writes after {end}, so this hand-over was cancelled, or is an old one; hand over again")
    if here != end:
        raise NotYet(f"waits for the end of the source's log, {end}; this cluster has it up to {here}")


def _position(lsn: str) -> tuple[int, int]:
    high, _, low = lsn.partition("/")
    return int(high, 16), int(low, 16)


def check_password(declared: Declared, psql: Psql) -> None:
    """The roles are the source's, and so are their passwords.

    :raises DeclaredError: when the members cannot log in to each other with the Secret's.
    """
    role = next(role for role in declared.roles if role["password_key"] == "replication-password")
    if not scram.matches(declared.credential(role["password_key"]), stored_verifiers(psql).get(role["name"], "")):
        raise DeclaredError(f"Secret key {role['password_key']}: is not the source's, so no member can stream from this one; copy the source's Secret")
