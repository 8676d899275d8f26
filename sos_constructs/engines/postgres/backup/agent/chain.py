"""The WAL of an archive as one chain over all timelines: which backups it makes restorable, and where it has gaps."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from itertools import takewhile

from . import wal
from .backup_info import Backup
from .store import Store


@dataclass(frozen=True)
class Chain:
    """What the store had at one moment.

    :param whole: names of the whole segments.
    :param unfinished: names of those of which it has the beginning.
    :param newest: name of the last segment, which may be unfinished; empty where there is none.
    :param left: :func:`wal.switches` of its timeline.
    """

    whole: Collection[str]
    unfinished: Collection[str]
    newest: str
    left: Mapping[int, int]

    @classmethod
    def read(cls, store: Store) -> Chain:
        """Ask the store."""
        unfinished = store.unfinished()  # first: it is sent after all segments before it, so they are in the next answer
        whole = {name for name in store.wal_files() if wal.parse(name)}
        newest = max([*whole, *unfinished], default="")
        return cls(whole, unfinished, newest, wal.switches(store.history(_timeline(newest))))

    @property
    def timeline(self) -> int:
        """The newest one."""
        return _timeline(self.newest)

    def after(self, backup: Backup) -> list[str]:
        """The segments that a restore of everything replays, if it begins with this backup."""
        return list(wal.needed(backup.begin_wal, self.newest, self.left))

    def missing(self, backup: Backup) -> list[str]:
        """Those of them that are not there. No restore gets past the first one."""
        if not self.left and _timeline(backup.begin_wal) < self.timeline:
            return [f"{self.timeline:08X}.history"]
        return [name for name in self.after(backup) if not self.has(name)]

    def has(self, segment: str) -> bool:
        """Whether it is whole, or the last one."""
        return segment in self.whole or segment == self.newest

    def fault(self, backup: Backup) -> str:
        """Why the backup cannot be restored. Empty when it can, and while its last segments may still arrive."""
        if not backup.done:
            return backup.error
        if self.has_abandoned(backup):
            return "another member became the primary before it ended"
        gone = [name for name in self._lacks(backup) if name < self.newest]
        return f"WAL is missing, the first segment is {gone[0]}" if gone else ""

    def has_abandoned(self, backup: Backup) -> bool:
        """Whether the newest timeline does not lead through the backup's end."""
        timeline = _timeline(backup.end_wal)
        return bool(self.left) and timeline < self.timeline and self.left.get(timeline, 0) < wal.position(backup.end_lsn)

    def good(self, backups: Iterable[Backup]) -> list[Backup]:
        """Those that can be restored."""
        return [each for each in backups if not self.fault(each) and not self._lacks(each)]

    def _lacks(self, backup: Backup) -> list[str]:
        """Of the segments from its beginning to its end. After a failover the last of them may exist on the new timeline only."""
        last = backup.end_wal[8:]
        end = self.newest[:8] + last if _timeline(backup.end_wal) in self.left else backup.end_wal
        return [name for name in takewhile(lambda name: name[8:] <= last, wal.needed(backup.begin_wal, end, self.left)) if name not in self.whole]


def _timeline(segment: str) -> int:
    return int(segment[:8] or "1", 16)
