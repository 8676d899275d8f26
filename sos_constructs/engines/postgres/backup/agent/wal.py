"""Names of WAL segments, timelines, and which segments a restore needs. No input or output."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping

SEGMENT = 16 * 1024**2
"""Bytes of a segment: initdb's default, which HaPostgres does not change."""
_NAME = re.compile(r"[0-9A-F]{24}")


def name(timeline: int, number: int) -> str:
    """The file name of a segment."""
    return f"{timeline:08X}{number // 256:08X}{number % 256:08X}"


def parse(file: str) -> tuple[int, int] | None:
    """Timeline and number of a segment; None for any other file."""
    return (int(file[:8], 16), int(file[8:16], 16) * 256 + int(file[16:], 16)) if _NAME.fullmatch(file) else None


def begin_of(segment: str) -> int:
    """The position at which a segment begins."""
    return (int(segment[8:16], 16) << 32) + int(segment[16:], 16) * SEGMENT


def whole(file: str) -> bool:
    """Whether an object of this name is a whole segment, compressed or not: neither a part of one, nor the note on a backup that began in it."""
    segment, _, form = file.partition(".")
    return parse(segment) is not None and "." not in form and form != "partial"


def position(lsn: str) -> int:
    """``0/3000060`` as a number of bytes."""
    high, low = lsn.split("/")
    return (int(high, 16) << 32) + int(low, 16)


def lsn(position: int) -> str:
    """A number of bytes as PostgreSQL writes it."""
    return f"{position >> 32:X}/{position & 0xFFFFFFFF:X}"


def switches(history: str) -> dict[int, int]:
    """Of a timeline's history file: the timelines before it, each with the position at which it was left."""
    rows = [line.split() for line in history.splitlines() if line.strip() and not line.startswith("#")]
    return {int(row[0]): position(row[1]) for row in rows}


def goes_on(timeline: int, end: int, before: Mapping[int, int], newest: int, left: Mapping[int, int]) -> bool:
    """Whether another server's log goes on where this one ends.

    :param timeline: this server's, with its :func:`switches` as ``before``.
    :param newest: the other's, with its ``left``.
    """
    same = all(left.get(each) == position for each, position in before.items())
    return same and (newest == timeline or left.get(timeline, -1) >= end)


def needed(begin: str, newest: str, left: Mapping[int, int]) -> Iterator[str]:
    """The segments from ``begin`` to ``newest``, over all timelines between them.

    The segment in which a timeline was left exists on the new one too, whole. So the old one ends before it.

    :param left: :func:`switches` of the newest segment's timeline.
    """
    first, last = parse(begin), parse(newest)
    if first is None or last is None:
        return
    (timeline, number), (target, end) = first, last
    for old in sorted(each for each in left if timeline <= each < target):
        upto = left[old] // SEGMENT
        yield from (name(old, each) for each in range(number, upto))
        number = max(number, upto)
    yield from (name(target, each) for each in range(number, end + 1))


def holes(begin: str, present: Collection[str], left: Mapping[int, int]) -> list[str]:
    """The segments that are missing between ``begin`` and the newest one that is present.

    :param left: :func:`switches` of the newest timeline that has segments.
    """
    found = set(present)
    newest = max((each for each in found if parse(each)), default="")
    return [each for each in needed(begin, newest, left) if each not in found]
