"""A planned hand-over between two clusters: the last of the source's log goes into the store, and the source later finds the log of its successor.

The agent has ended the writes (``steps/leaving.py`` there).
"""

from __future__ import annotations

import time
from pathlib import Path

from sos_constructs.runtime.log import KnownError

from . import wal
from .database import Database, DatabaseError, End
from .place import Place, StoreError
from .store import CLAIM, Store

PATIENCE = 100.0
"""Seconds for the server to stop, and to start as a standby."""


class StillWriting(KnownError):
    """The server is still a primary, or does not answer."""


def wait_for_end(database: Database) -> End:
    """Where the log ends, as soon as the server has become a standby.

    :raises StillWriting: when that takes too long.
    """
    until, why = time.monotonic() + PATIENCE, "it is still a primary"
    while time.monotonic() < until:
        try:
            if end := database.end():
                return end
        except DatabaseError as error:
            why = str(error)
        time.sleep(1)
    raise StillWriting(f"the server has not become a standby within {PATIENCE:.0f} seconds: {why}")


def send_rest(store: Store, wal_dir: Path, end: End) -> None:
    """Send all of the log that is not in the store. PostgreSQL does not do that any more: a standby archives nothing."""
    last, length = divmod(wal.position(end.lsn), wal.SEGMENT)
    present = store.wal_files()
    for name in sorted({path.name for path in wal_dir.iterdir()} - present):
        found = wal.parse(name)
        if name.endswith(".history") or (found is not None and found[0] == end.timeline and found[1] < last):
            store.push(wal_dir / name)
    if length:
        store.push_unfinished(wal_dir / wal.name(end.timeline, last), length)


def successor(place: Place, own: str, end: End, wal_dir: Path) -> str:
    """The archive that goes on where this server's log ends. A database that was made again has several.

    :param own: this cluster's own archive.
    :raises StoreError: while there is none.
    """
    history = wal_dir / f"{end.timeline:08X}.history"
    before = wal.switches(history.read_text()) if history.exists() else {}
    for name in Store(place, "").servers():
        store = Store(place, name)
        if name == own or (store.read(CLAIM) or {}).get("system") != end.system:
            continue
        newest = max((int(each[:8], 16) for each in store.wal_files() if each.endswith(".history")), default=1)
        if wal.goes_on(end.timeline, wal.position(end.lsn), before, newest, wal.switches(store.history(newest))):
            return name
    raise StoreError(f"no archive in {place.url} goes on where this database ends, {end.lsn}; has the other cluster taken over, and is its option backup on?")
