"""Finds the transactions that dropped, emptied or changed tables, in the WAL of the archive. Nobody saves the text of a statement there."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timezone
from fnmatch import fnmatchcase
from typing import Any

from . import wal
from .backup_info import Backup
from .chain import Chain
from .records import Commit, File, Reader
from .store import Store
from .tables import Table, Tables


@dataclass(frozen=True)
class Wanted:
    """What is looked for.

    :param since, until: in seconds since 1970.
    :param table: name or pattern, with or without a schema; empty: any.
    :param rows: a transaction that deleted or changed fewer rows of a table is left out.
    """

    since: float
    until: float
    table: str
    rows: int

    def has(self, table: Table) -> bool:
        """Whether this table is meant."""
        return not self.table or any(fnmatchcase(name, self.table) for name in (table.name, table.name.partition(".")[2]))


def find(store: Store, tables: Tables, wanted: Wanted) -> dict[str, Any]:
    """The transactions, the oldest first, and from when to when the archive was read."""
    chain = Chain.read(store)
    backups = chain.good(store.backups())
    segments = Segments(store, chain, backups)
    found: list[dict[str, Any]] = []
    first = last = 0.0
    for commit in segments.commits(wanted.since):
        if commit.seconds > wanted.until:
            break
        if commit.seconds < wanted.since:
            continue
        first, last = first or commit.seconds, commit.seconds
        if what := changes(commit, tables, wanted):
            before = [each.id for each in backups if wal.position(each.end_lsn) <= commit.before]
            place = {"lsn": wal.lsn(commit.before), "backup": before[-1] if before else ""}
            found.append({"xid": commit.xid, "time": _iso(commit.seconds), "changes": what, **place})
    return {"found": found, "since": _iso(first) if first else None, "until": _iso(last) if last else None, "missing": segments.missing}


def changes(commit: Commit, tables: Tables, wanted: Wanted) -> list[dict[str, Any]]:
    """What a transaction did to the tables that are meant."""
    present = {(file.partition("/")[0], table.oid) for file, table in tables.items() if not table.gone}
    found: list[dict[str, Any]] = []
    unknown = 0
    for file in commit.dropped:
        table = tables.get(_key(file))
        if table is None:
            unknown += 1
        elif wanted.has(table):
            # It has another file now: TRUNCATE does that, but also VACUUM FULL and some forms of ALTER TABLE.
            how = "emptied" if (str(file.database), table.oid) in present else "dropped"
            found.append({"database": table.database, "table": table.name, "how": how, "rows": None})
    for how, counts in (("deleted", commit.deleted), ("updated", commit.updated)):
        for file, rows in counts.items():
            table = tables.get(_key(file))
            if table is not None and rows >= wanted.rows and wanted.has(table):
                found.append({"database": table.database, "table": table.name, "how": how, "rows": rows})
    if unknown and not found and not wanted.table:
        found.append({"database": "", "table": "", "how": "dropped", "rows": None})
    return found


class Segments:
    """The WAL of an archive, in its order, over all timelines."""

    def __init__(self, store: Store, chain: Chain, backups: Sequence[Backup]) -> None:
        self._store, self._has = store, chain.has
        self._names = chain.after(backups[0]) if backups else []
        self.missing = chain.missing(backups[0]) if backups else []

    def commits(self, since: float) -> Iterator[Commit]:
        """All from some time before a moment on."""
        low, high = 0, len(self._names)
        while low < high:  # each look costs a segment, so not one after the other
            middle = (low + high) // 2
            if self._begins(middle) < since:
                low = middle + 1
            else:
                high = middle
        reader = Reader()
        for name in self._names[max(0, low - 1) :]:
            if not self._has(name):
                reader = Reader()
            else:
                yield from reader.read(self._store.content(name))

    def _begins(self, number: int) -> float:
        """When the first transaction of a segment was committed, or of the next one that has any."""
        for name in self._names[number:]:
            if self._has(name):
                for commit in Reader().read(self._store.content(name)):
                    return commit.seconds
        return float("inf")


def _key(file: File) -> str:
    return f"{file.database}/{file.number}"


def _iso(seconds: float) -> str:
    return datetime.fromtimestamp(seconds, timezone.utc).isoformat(timespec="milliseconds")  # as in the rest of the agents
