"""Base backups: which member makes the next one, when, and when it counts."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timezone
from itertools import takewhile
from typing import Any

from sos_constructs.runtime.log import KnownError, log, words

from . import cron
from .backup_info import Backup
from .chain import Chain
from .database import Database
from .store import Store

ASKED = "asked.json"
"""When a backup was last asked for, and why: by ``sosctl backup now``, or by a primary that misses WAL."""
PROVEN = "proven.json"
"""The last drill that succeeded: which backup, when, how long each step took, and the last commit that it reached."""
RUNNING = "running.json"
"""Who makes a backup now, and which segment it waits for. The members know each other's work by it."""
BEAT, STALE = 20.0, 120.0
"""Seconds between two signs of life of a running backup, and after which it counts as dead."""
AGAIN = 600.0
"""Seconds after a failed backup until the next attempt. A new request, another store and other keys end the pause."""
LONGEST_WAIT = 900.0
"""Seconds that a backup waits for its last segment."""
OVERTAKEN = 30.0
"""Seconds that it waits for a segment after a later one has arrived."""


class Failed(KnownError):
    """A backup could not be made, or WAL that it needs did not arrive."""


@dataclass(frozen=True)
class Plan:
    """What is declared."""

    schedule: str
    days: int
    least: int


def chosen(cluster: Mapping[str, Any], *, after_gap: bool = False) -> str:
    """The member that makes the next backup: a streaming standby, so that the primary has no work with it; else the leader.

    Empty where there is no primary, as in a standby cluster.

    :param cluster: Patroni's members with ``name``, ``role`` and ``state``.
    :param after_gap: the archive is new, or lacks WAL. Then it is the leader: a standby's backup begins at the primary's last checkpoint, whose WAL
        may not be there.
    """
    members = cluster.get("members", [])
    standbys = [each["name"] for each in members if each.get("role") in ("replica", "sync_standby", "quorum_standby") and each.get("state") == "streaming"]
    leaders = [each["name"] for each in members if each.get("role") == "leader"]
    return max(leaders if after_gap else standbys or leaders) if leaders else ""  # a standby cluster has none: its leader is a standby_leader


def is_due(plan: Plan, good: list[Backup], asked: Mapping[str, Any], now: float) -> str:
    """Why a backup is to be made now; empty when none is.

    A missed night is made up, because only the last good backup counts.
    """
    if not good:
        return "there is none yet"
    if good[-1].begin > now:
        return "the clock was wrong when the last one was made"
    if asked.get("seconds", 0.0) > good[-1].begin:
        return str(asked["why"])
    moment = datetime.fromtimestamp(now, timezone.utc)  # as in the rest of the agents
    return "the schedule says so" if cron.last_due(plan.schedule, moment).timestamp() > good[-1].begin else ""


def kept(plan: Plan, good: list[Backup], now: float) -> list[Backup]:
    """The backups from the one with which a recovery to the first promised moment begins; more where these would be too few."""
    before = sum(1 for _ in takewhile(lambda each: each.end < now - plan.days * 86400, good))
    return good[max(0, min(before - 1, len(good) - plan.least)) :]


def expire(store: Store, plan: Plan, now: float) -> None:
    """After a backup: delete what the promised time does not need. The store's clock must agree: one that is far ahead would delete nearly all."""
    if good := Chain.read(store).good(store.backups()):
        store.expire(kept(plan, good, min(now, store.stat(RUNNING).written)))


def _has_gap(last: Backup, asked: Mapping[str, Any]) -> bool:
    return asked.get("gap_after") == last.id


class Backups:
    """Makes this cluster's backups, when it is this member's turn.

    :param member: this pod's name.
    :param alive: called every few seconds while a backup runs, however long it takes.
    """

    def __init__(self, store: Callable[[], Store], database: Database, socket_dir: str, member: str, alive: Callable[[], None]) -> None:
        self._store, self._database, self._socket_dir, self._member, self._alive = store, database, socket_dir, member, alive
        self._not_before = 0.0
        self._failure = ""
        self._tried: object = None
        self._switched = ""
        self.good: list[Backup] = []

    def look(self) -> list[Backup]:
        """Read which good backups there are."""
        store = self._store()
        self.good = Chain.read(store).good(store.backups())
        return self.good

    def report_gap(self, last: Backup) -> None:
        """Ask for a backup because WAL is missing after this one, unless that was done already."""
        if not _has_gap(last, self._store().read(ASKED) or {}):
            self._store().write(ASKED, {"gap_after": last.id, "seconds": time.time(), "why": "WAL after the last one is missing"})

    def round(self, plan: Plan, cluster: Mapping[str, Any]) -> None:
        """Make a backup, if one is due and it is this member's turn.

        :raises Failed: also while the next attempt waits, so that the failure stays visible.
        """
        if self._member not in (chosen(cluster), chosen(cluster, after_gap=True)):
            return
        store = self._store()
        asked = store.read(ASKED) or {}

        def reason(good: list[Backup]) -> str:
            mine = chosen(cluster, after_gap=not good or _has_gap(good[-1], asked)) == self._member
            return is_due(plan, good, asked, time.time()) if mine else ""

        if self.good and not reason(self.good):
            return
        if time.monotonic() < self._not_before and self._tried == (store, asked):
            raise Failed(self._failure)
        why = reason(self.look())
        if not why or not self._mine():
            return
        log("info", "backup", "begins", reason=why)
        try:
            self.make(plan)
        except Exception as error:
            self._failure, self._not_before, self._tried = words(error), time.monotonic() + AGAIN, (store, asked)
            raise

    def make(self, plan: Plan) -> None:
        """Make a backup, wait for the WAL that it needs, and delete what is no longer needed."""
        store, began = self._store, time.monotonic()  # keys may be rotated meanwhile
        try:
            with _Signs(store, self._member, self._alive):
                store().backup(self._socket_dir, "postgres")
            newest = store().backups()[-1]
            self._wait(newest)
        finally:
            store().write(RUNNING, {})
        log("info", "backup", "is good", backup=newest.id, bytes=newest.size, seconds=round(time.monotonic() - began, 1))
        expire(store(), plan, time.time())
        self.look()

    def finish_segment(self) -> None:
        """On the primary: end the segment that a backup waits for. On an idle database it would never be archived."""
        wanted = (self._store().read(RUNNING) or {}).get("waits_for", "")
        if wanted and wanted != self._switched and self._database.state().segment[8:] == wanted[8:]:
            self._database.next_segment()
            self._switched = wanted

    def _wait(self, backup: Backup) -> None:
        """Until all WAL is there that was written during the backup. Without it the backup cannot be restored."""
        until, fault, since = time.monotonic() + LONGEST_WAIT, "", 0.0
        pause = 0.25
        while not (chain := Chain.read(self._store())).good([backup]):
            if (found := chain.fault(backup)) != fault:
                fault, since = found, time.monotonic()
            if time.monotonic() > until or (fault and time.monotonic() > since + OVERTAKEN):
                raise Failed(f"backup {backup.id}: {fault or f'{backup.end_wal} is not in the store'}")
            self._alive()
            self._store().write(RUNNING, {"member": self._member, "beat": time.time(), "waits_for": backup.end_wal})
            if self._database.state().primary:
                self.finish_segment()
            time.sleep(pause)
            pause = min(2 * pause, 2)

    def _mine(self) -> bool:
        """Announce a backup. Two members that do so at once see each other's name a moment later, and only the last one goes on."""
        store = self._store()
        running = store.read(RUNNING) or {}
        if running.get("member", self._member) != self._member and time.time() - running["beat"] < STALE:
            return False
        store.write(RUNNING, {"member": self._member, "beat": time.time()})
        time.sleep(2)
        return (store.read(RUNNING) or {}).get("member") == self._member


class _Signs:
    """Renews the announcement while a backup runs."""

    def __init__(self, store: Callable[[], Store], member: str, alive: Callable[[], None]) -> None:
        self._store, self._member, self._alive = store, member, alive
        self._end = threading.Event()

    def __enter__(self) -> None:
        threading.Thread(target=self._renew, daemon=True).start()

    def __exit__(self, *_: object) -> None:
        self._end.set()

    def _renew(self) -> None:
        while not self._end.wait(BEAT):
            self._alive()
            with suppress(KnownError):  # the backup itself fails when the store is away
                self._store().write(RUNNING, {"member": self._member, "beat": time.time()})
