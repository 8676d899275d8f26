"""Restarts PostgreSQL in place, one member at a time, for the settings that all members share through Patroni's store.

They are max_connections, max_worker_processes, max_wal_senders, max_prepared_transactions and max_locks_per_transaction. A standby cannot run with a
smaller value than its primary's. New pods cannot bring such a value:

* A lowered value never arrives. Patroni starts a standby with its primary's value, and each new primary was such a standby before.
* A raised value does damage. The first member that starts with it and becomes primary stops every standby that has the old value ("recovery
  aborted because of insufficient parameter settings"). Then there is no quorum: gaps of 6 to 8 s, seen on a cluster.

Restarts in place cause one gap only, that of the primary's restart. Standbys restart first for a raised value, the primary first for a lowered one
(Patroni documentation, dynamic configuration).
"""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Any

from sos_constructs.runtime.log import log

from ..executor.patroni import restart_pending
from ..member import Member
from ..patroni_api import Status

SETTLED = 20.0
"""Seconds for which the members must not have changed. So no member restarts during a rolling update, and the store keeps its old values:
a new pod that started with a raised value would stop the others."""


class Settled:
    """Whether all members run and have not changed for ``SETTLED`` seconds."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self.forget()

    def forget(self) -> None:
        """Start the time again."""
        self._seen: object = None
        self._since = 0.0

    def __call__(self, members: list[dict[str, Any]]) -> bool:
        """Compare the members with those of the last call. Returns whether they have settled."""
        seen = [{key: each.get(key) for key in ("name", "role", "state", "pending_restart_reason")} for each in members]
        if seen != self._seen:
            self._seen, self._since = seen, self._clock()
        return _all_run(members) and self._clock() - self._since >= SETTLED


class Restarts:
    """The step ``restarts``. It remembers since when the members have not changed."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._settled = Settled(clock)

    def __call__(self, member: Member, status: Status) -> None:
        """Restart this member's PostgreSQL, if a declared setting needs a restart and it is this member's turn."""
        if not status.pending:
            self._settled.forget()
            return
        declared = member.declared()
        members = member.members(declared)
        ours = set(declared.patroni["bootstrap"]["dcs"]["postgresql"]["parameters"])
        if self._settled(members) and turn(members, ours) == member.pod.name:
            self._settled.forget()
            log("info", "restarts", "restarting PostgreSQL in place", settings=sorted(ours & set(status.pending)))
            restart_pending(member.patroni(declared))


def turn(members: list[dict[str, Any]], ours: set[str]) -> str:
    """Return the name of the member that restarts next; empty when none does, also while another member is away.

    :param members: Patroni's list of members.
    :param ours: names of the settings that the installation declares. A restart for another setting is left to the person who made it.
    """
    leaders = [each for each in members if each.get("role") == "leader"]
    standbys = [each for each in members if each.get("role") != "leader"]
    if not _all_run(members):
        return ""
    waiting = sorted(str(each["name"]) for each in standbys if _reasons(each, ours))
    of_leader = _reasons(leaders[0], ours)
    if of_leader and (not waiting or any(map(_lowered, of_leader))):
        return str(leaders[0]["name"])
    return waiting[0] if waiting else ""


def _all_run(members: list[dict[str, Any]]) -> bool:
    states = [each.get("state") for each in members if each.get("role") == "leader"]
    return states == ["running"] and all(each.get("state") == "streaming" for each in members if each.get("role") != "leader")


def _reasons(member: dict[str, Any], ours: set[str]) -> list[dict[str, Any]]:
    reasons = member.get("pending_restart_reason") or {}
    return [reason for name, reason in reasons.items() if name in ours]


def _lowered(reason: dict[str, Any]) -> bool:
    try:
        return int(reason["new_value"]) < int(reason["old_value"])
    except (KeyError, TypeError, ValueError):
        return False
