"""WAL on its way to the store: what may go, what has gone, and what nobody has sent.

Only what a synchronous standby has as well is sent. Otherwise the archive could hold WAL that a failover throws away, and anyone who follows the archive
could never follow the new primary.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from datetime import datetime, timezone
from pathlib import Path

from sos_constructs.runtime.log import KnownError, log

from . import wal
from .backup_info import Backup
from .database import Database, State
from .store import Store

AT_ONCE = 4
"""Segments that are sent at the same time. PostgreSQL asks for one after the other; those behind it are ready before it asks."""
PATIENCE = 60.0
"""Seconds that a request waits for a standby's confirmation. Then PostgreSQL asks again."""
BEAT, OWN = 60.0, 1024
"""Seconds between two commits of our own: every moment can be reached a minute later. They come as often as the unfinished segment is sent, while
others write: more than these bytes, which PostgreSQL writes of its own accord."""
LATEST = "latest.json"
MOST_SEEN = 5000
"""Moments that are remembered while the store is away. More than that, and every second one is forgotten."""


class NotConfirmed(KnownError):
    """No synchronous standby has this segment yet."""


class Shipping:
    """Sends WAL of this pod's server.

    :param store: the archive of this cluster, made again when its options or credentials change.
    :param wal_dir: ``pg_wal``.
    """

    def __init__(self, store: Callable[[], Store], database: Database, wal_dir: Path) -> None:
        self._store, self._database, self._wal_dir = store, database, wal_dir
        self._pool = ThreadPoolExecutor(AT_ONCE)
        self._lock = threading.Lock()
        self._under_way: dict[str, Future[None]] = {}
        self._beat, self._beaten = 0.0, 0
        self._beats: list[tuple[int, float]] = []
        self._confirmed: list[tuple[int, float]] = []
        self._unfinished: tuple[str, int] = "", 0
        self._unfinished_at = 0.0
        self._filled = 0
        self._waiting: set[str] = set()
        self._arrived: set[str] = set()
        self._lost: set[str] = set()
        self._lost_at = 0.0
        self.took_over = False
        """Whether this member leads since a moment ago, and has not looked yet for WAL that the former primary has not sent."""
        self.sent = self.failed = 0
        self.lag: float | None = None
        """Age, in seconds, of the oldest confirmed WAL that is not in the store; None on a standby."""
        self.latest: float | None = None
        """The last moment, in seconds since 1970, that a restore can reach."""

    @property
    def gave_up(self) -> bool:
        """Whether PostgreSQL has deleted WAL that was not sent, and no backup has followed yet."""
        return bool(self._lost)

    def push(self, path: Path) -> None:
        """Send the file for which PostgreSQL asks; returns when it is in the store. Those that wait behind it are sent meanwhile.

        :raises NotConfirmed: when no standby has it.
        """
        future = self._sent(path.name)
        for status in sorted(self._ready())[: AT_ONCE + 1]:
            self._sent(status)
        try:
            future.result()
        finally:
            with self._lock:
                self._under_way.pop(path.name, None)

    def round(self, rpo: float) -> None:
        """On a primary, once a second: measure, write a commit, and send the unfinished segment when it is due."""
        state = self._database.state()
        if not state.primary:
            self.lag = self.latest = None
            self._filled, self.took_over = 0, False
            self._waiting, self._lost = set(), set()
            return
        found = wal.parse(state.segment)
        self.took_over = found is not None and found[0] != self._filled
        now = time.time()
        self._note_lost(now)
        if now - self._beat >= (min(rpo, BEAT) if state.flushed - self._beaten > OWN else BEAT):
            self._beat, self._beaten = now, self._database.beat()
            self._beats.append((self._beaten, now))
        self._measure(state, now)
        if now - self._unfinished_at >= rpo and self._saved(state) < state.confirmed:
            self._unfinished_at = now
            self._send_unfinished(state)
        self._note_latest(self._saved(state))
        self._measure(state, time.time())

    def fill_gap(self, last: Backup | None) -> list[str]:
        """After a failover: send what the former primary has not sent, from this member's own copy. Returns what is still missing.

        Nobody else does: PostgreSQL marks WAL that it has received as archived.

        :param last: the last good backup. WAL before it is not missed.
        """
        state = self._database.state()
        found = wal.parse(state.segment)
        if found is None:
            return []
        timeline = found[0]
        history = self._wal_dir / f"{timeline:08X}.history"
        left = wal.switches(history.read_text()) if timeline > 1 and history.exists() else {}
        store = self._store()
        present = store.wal_files()
        own = {path.name for path in self._wal_dir.iterdir()} - present
        for name in sorted(name for name in own if name.endswith(".history")):
            store.push(self._wal_dir / name)  # it may have been given up while the volume was full
        if self._filled != timeline:
            if unsent := sorted(name for name in own if _ended(name, left)):
                for name in unsent:
                    store.push(self._wal_dir / name)
                present.update(unsent)
                log("info", "archive", "sent WAL that the former primary had not sent", segments=len(unsent), first=unsent[0], last=unsent[-1])
            self._filled, self.took_over = timeline, False
        if last and last.begin > self._lost_at:
            self._lost.clear()
        absent = self._lost | set(wal.holes(last.begin_wal, present | {state.segment}, left) if last else [])
        # Several are sent at once, so one that is on its way may be missing before one that has arrived.
        missing = sorted(name for name in absent.difference(self._ready()) if not store.has(name))
        self._lost.intersection_update(missing)  # PostgreSQL had given some up, and they arrived all the same
        return missing

    def _sent(self, name: str) -> Future[None]:
        with self._lock:
            known = self._under_way.get(name)
            if known is None or (known.done() and known.exception() is not None):
                self._under_way[name] = self._pool.submit(self._send, name)
            return self._under_way[name]

    def _send(self, name: str) -> None:
        try:
            self._wait_for_standby(name)
            self._store().push(self._wal_dir / name)
            self.sent += 1
            self._arrived.add(name)
        except Exception:
            self.failed += 1
            raise

    def _wait_for_standby(self, name: str) -> None:
        found = wal.parse(name)
        until = time.monotonic() + PATIENCE
        while found is not None:
            state = self._database.state()
            current = wal.parse(state.segment)
            if state.confirmed >= (found[1] + 1) * wal.SEGMENT or (current is not None and found[0] < current[0]):
                return
            if time.monotonic() > until:
                raise NotConfirmed(f"{name} waits for a synchronous standby")
            time.sleep(0.2)

    def _note_lost(self, now: float) -> None:
        """Find WAL that PostgreSQL no longer keeps for the archive, though nobody has sent it: the volume was full (``client.py``)."""
        ready = {name for name in self._ready() if wal.parse(name)}
        if lost := self._waiting - ready - self._arrived:
            self._lost, self._lost_at = self._lost | lost, now
        self._waiting = ready
        self._arrived &= ready

    def _ready(self) -> list[str]:
        """Files that PostgreSQL has not seen archived yet."""
        return [path.stem for path in (self._wal_dir / "archive_status").glob("*.ready")]

    def _saved(self, state: State) -> int:
        """The position up to which everything is in the store."""
        numbers = [found[1] for name in self._ready() if (found := wal.parse(name))]
        if numbers:
            return min(numbers) * wal.SEGMENT
        name, upto = self._unfinished
        begin = state.flushed // wal.SEGMENT * wal.SEGMENT
        return max(begin, upto) if name == state.segment else begin

    def _measure(self, state: State, now: float) -> None:
        saved = self._saved(state)
        if state.confirmed > (self._confirmed[-1][0] if self._confirmed else saved):
            self._confirmed.append((state.confirmed, now))
        self._confirmed = [each for each in self._confirmed if each[0] > saved]
        if len(self._confirmed) > MOST_SEEN:
            self._confirmed = self._confirmed[::2]
        # what waited before this process began
        waiting = [path.stat().st_mtime for name in self._ready() if wal.parse(name) and (path := self._wal_dir / name).exists()]
        lost = [self._lost_at] if self._lost else []
        self.lag = max(0.0, now - min([now, *waiting, *lost, *(moment for _, moment in self._confirmed[:1])]))

    def _send_unfinished(self, state: State) -> None:
        if self._ready() or self.took_over:
            return  # whole segments first: without them this one is of no use
        begin = state.flushed // wal.SEGMENT * wal.SEGMENT
        if state.confirmed <= begin:
            return
        store = self._store()
        store.push_unfinished(self._wal_dir / state.segment, state.confirmed - begin)
        self._unfinished = state.segment, state.confirmed
        if old := [name for name in store.unfinished() if name < state.segment]:
            store.drop_unfinished(old)

    def _note_latest(self, saved: int) -> None:
        reached = [moment for position, moment in self._beats if position <= saved]
        if reached and reached[-1] != self.latest and not self._lost:
            self.latest = reached[-1]
            self._beats = [each for each in self._beats if each[0] > saved]
            moment = datetime.fromtimestamp(self.latest, timezone.utc)  # as in the rest of the agents
            self._store().write(LATEST, {"position": saved, "seconds": self.latest, "time": moment.isoformat(timespec="seconds")})


def _ended(name: str, left: dict[int, int]) -> bool:
    """Whether it is a whole segment of a timeline that was left."""
    found = wal.parse(name)
    return found is not None and found[0] in left and (found[1] + 1) * wal.SEGMENT <= left[found[0]]
