"""Which backup a restore begins with, whether its target can be reached, and the restore itself."""

from __future__ import annotations

import hashlib
import json
import shutil
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

from sos_constructs.runtime.files import write_whole
from sos_constructs.runtime.log import KnownError, log

from . import wal
from .backup_info import Backup
from .chain import Chain
from .place import Place
from .shipping import AT_ONCE, LATEST
from .store import Store

TRIES = 2
"""Restores to one target. PostgreSQL ends when it cannot reach it, and Patroni would begin again for ever, with a whole download each time."""
FOLLOW = "follow"
"""The target of a standby cluster: all there is, and all that comes."""
PAUSE = 2.0
"""Seconds between two attempts."""
MAJOR = 15


class Impossible(KnownError):
    """This restore cannot succeed. The text says why, and what to do."""


class NotYet(Impossible):
    """The archive may have the target soon."""


@dataclass(frozen=True)
class Target:
    """Where a recovery stops.

    :param kind: ``latest``, ``follow``, ``time``, ``lsn``, ``xid`` or ``name``.
    :param value: PostgreSQL's setting; for ``time`` in ISO 8601 with a zone.
    :param backup: begin with this one.
    """

    kind: str = "latest"
    value: str = ""
    backup: str = ""


def choose(backups: Sequence[Backup], target: Target, latest: float | None) -> Backup:
    """The backup to begin with: the last one that ended before the target, so that little WAL is replayed.

    A transaction's number and a name say nothing of the time. For them it is the oldest, unless the target names one.

    :param backups: the good ones, the oldest first.
    :param latest: the last moment that can be reached, where it is known.
    :raises Impossible: when there is none.
    """
    if not backups:
        raise Impossible("there is no finished backup in this archive")
    if target.backup:
        named = [each for each in backups if each.id == target.backup]
        if not named:
            raise Impossible(f"there is no backup {target.backup}; there are {', '.join(each.id for each in backups)}")
        return named[0]
    if target.kind in ("latest", FOLLOW):
        return backups[-1]
    if target.kind in ("xid", "name"):
        return backups[0]
    if target.kind == "lsn":
        before = [each for each in backups if wal.position(each.end_lsn) <= wal.position(target.value)]
        first = backups[0].end_lsn
    else:
        moment = datetime.fromisoformat(target.value).timestamp()
        if latest is not None and moment > latest:
            raise NotYet(f"{target.value} is after the last moment in the archive, {_iso(latest)}; leave the target out to restore all there is")
        before = [each for each in backups if each.end <= moment]
        first = _iso(backups[0].end)
    if not before:
        raise Impossible(f"{target.value} is before the end of the first backup, {first}; choose a later one")
    return before[-1]


@dataclass(frozen=True)
class Source:
    """An archive with the backup to begin with."""

    store: Store
    backup: Backup


def find(place: Place, server: str, target: Target, own: str = "") -> Source:
    """The archive that reaches the target. A database that was made again has several, and the newest one counts.

    :param server: take this one. Empty: choose.
    :param own: the new cluster's own archive, which is never its source.
    :raises Impossible: naming the reason for each archive.
    """
    refused: list[str] = []
    reason = Impossible
    found: list[Source] = []
    losses: list[tuple[float, str]] = []
    for name in [server] if server else Store(place, "").servers():
        if name == own:
            continue
        store = Store(place, name)
        latest, backups, chain = store.read(LATEST) or {}, store.backups(), Chain.read(store)  # in this order: each needs what was sent before it
        if any(each.segment_size != wal.SEGMENT for each in backups):
            raise Impossible(f"{name}: its WAL segments do not have 16 MiB; restore it where it was made, then use pg_dump")
        if why := loss(backups, chain, latest.get("position")):
            losses.append((max(each.begin for each in backups), f"{name}: {why}"))
        try:
            found.append(Source(store, choose(chain.good(backups), target, latest.get("seconds"))))
        except Impossible as error:
            refused.append(f"{name}: {why if why and not chain.good(backups) else error}")
            reason = NotYet if isinstance(error, NotYet) else reason
    if not found:
        raise reason("; ".join(refused) or f"there is no archive in {place.url}; is the option of= right?")
    if len(found) > 1 and target.kind in ("xid", "name"):
        firsts = " or ".join(sorted(f"begin_with={each.backup.id!r}" for each in found))
        raise Impossible(f"this database has {len(found)} archives, and each may have the {target.kind} {target.value}; choose one with {firsts}")
    source = max(found, key=lambda each: each.backup.begin)
    when, why = max(losses, default=(0.0, ""))
    if why and when >= source.backup.begin and target.kind in ("latest", FOLLOW) and not target.backup:
        accept = f"accept the loss of all later changes with Restore(begin_with={source.backup.id!r})"
        raise Impossible(f"{why}. Put it back, or make a new backup at the source, or {accept}")
    return source


def loss(backups: Sequence[Backup], chain: Chain, saved: int | None) -> str:
    """Why a restore of everything would end early; empty when it would not. PostgreSQL takes a missing segment for the end, and starts.

    :param saved: the position up to which the primary has seen all WAL in the store, where it is known.
    """
    usable = chain.good(backups) or [each for each in backups if each.done]
    if not usable:
        return ""
    missing = chain.missing(usable[-1])
    if missing and not (saved and _was_under_way(missing[0], chain, saved)):
        return f"WAL is missing for backup {usable[-1].id}, the first file is {missing[0]}"
    if saved and chain.newest and saved > wal.begin_of(chain.newest) + wal.SEGMENT:
        return f"WAL is missing after {chain.newest}: the archive had the log up to {wal.lsn(saved)}"
    return ""


def _was_under_way(name: str, chain: Chain, saved: int) -> bool:
    """Whether the segment was being sent together with the newest one, and nothing is missing that counted as saved."""
    if not wal.parse(name) or chain.newest not in chain.whole:
        return False
    begin = wal.begin_of(name)
    has_all_saved = saved < begin + wal.SEGMENT if name in chain.unfinished else saved <= begin
    return has_all_saved and wal.begin_of(chain.newest) <= begin + AT_ONCE * wal.SEGMENT


@contextmanager
def begun(data_dir: Path, part: Path) -> Iterator[None]:
    """One attempt to fill an empty data directory. It leaves all files or none.

    :param part: file that marks the attempt while it lasts. When the pod ends, it stays. What starts Patroni then removes both (entry/broken_off.py there).
    :raises Impossible: when there is a database.
    """
    if any(data_dir.glob("*")) and not part.exists():
        raise Impossible("the data directory is not empty; a restore only fills a new database")
    part.parent.mkdir(parents=True, exist_ok=True)
    part.touch()
    try:
        yield
    except Exception:
        shutil.rmtree(data_dir, ignore_errors=True)
        raise
    finally:
        part.unlink(missing_ok=True)


def restore(source: Source, target: Target, data_dir: Path, note: Path) -> None:
    """Write the backup's files into the data directory, which is :func:`begun`. PostgreSQL then recovers up to the target.

    :param note: file that survives the attempt, and ends a series of hopeless ones.
    :raises Impossible: when it does not fit, or was tried before.
    """
    backup = source.backup
    if backup.version not in (0, MAJOR):
        raise Impossible(f"the backup is of PostgreSQL {backup.version}, and this server is {MAJOR}; restore it there, then use pg_dump")
    wanted = [source.store.place.url, source.store.server, target.kind, target.value, target.backup]
    tries = _tries(note, wanted)
    if tries >= TRIES and target.kind != FOLLOW:
        raise Impossible(
            f"a restore to {target.kind} {target.value} was tried {TRIES} times; PostgreSQL's log says why it did not get there. Change the target to try again"
        )
    for left in (data_dir, data_dir.with_name(f"{data_dir.name}.failed")):  # of earlier attempts; Patroni renames what did not recover
        shutil.rmtree(left, ignore_errors=True)
    free = shutil.disk_usage(data_dir.parent).free
    if backup.size > free:
        raise Impossible(f"the backup needs {backup.size} bytes and the volume has {free} free; raise storage=")
    log("info", "restore", "begins", backup=backup.id, archive=source.store.server, target=f"{target.kind} {target.value}".strip(), bytes=backup.size)
    data_dir.mkdir(mode=0o700)
    source.store.restore(backup.id, data_dir)
    write_whole(note, json.dumps({"digest": _digest(wanted), "tries": tries + 1}))  # only now: a download that was broken off says nothing of the target
    log("info", "restore", "has the backup's files; PostgreSQL replays the WAL")


def _tries(note: Path, wanted: Sequence[str]) -> int:
    known: Mapping[str, Any] = json.loads(note.read_text()) if note.exists() else {}
    return int(known.get("tries", 0)) if known.get("digest") == _digest(wanted) else 0


def _digest(wanted: Sequence[str]) -> str:
    return hashlib.sha256(json.dumps(wanted).encode()).hexdigest()


def _iso(seconds: float) -> str:
    return datetime.fromtimestamp(seconds, timezone.utc).isoformat(timespec="seconds")  # as in the rest of the agents


def patiently(reason: type[KnownError], what: Callable[[], object], until: float) -> None:
    """Do it, and again while it fails for this reason and the time has not come."""
    try:
        what()
        return
    except reason as error:
        if time.time() > until:
            raise
        log("info", "restore", f"waits: {error}")
    while time.time() < until:
        time.sleep(PAUSE)
        with suppress(reason):
            what()
            return
    what()
