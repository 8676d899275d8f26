"""What ``sosctl backup`` prints with ``--format json``."""

from __future__ import annotations

from typing import Literal, TypedDict

from sos_constructs.cli.tables import Moment


class Backup(TypedDict):
    """A backup in the store.

    :param state: ``good``: it can be restored. ``waiting``: for the last segment of its log.
    :param error: why it failed; else empty.
    :param gap: the first segment of the log that is missing after it; else empty.
    :param size: of the database, in bytes.
    """

    id: str
    state: Literal["good", "waiting", "failed"]
    error: str
    gap: str
    began: Moment
    ended: Moment
    size: int


class Span(TypedDict):
    """From when to when each moment can be restored.

    :param to: null where it is not known.
    """

    since: Moment
    to: Moment | None


class Backups(TypedDict):
    """The backups, the oldest first.

    :param archive: where they are.
    :param restorable: the time since the last gap in the log; null where no good backup has followed.
    """

    archive: str
    backups: list[Backup]
    restorable: Span | None


class Log(TypedDict):
    """One backup, and the log after it.

    :param files: whether the store has the backup's files.
    :param missing: names of the segments that the store lacks; nothing after the first can be restored.
    """

    id: str
    files: bool
    missing: list[str]


class Verified(TypedDict):
    """Whether the store has every change since the oldest backup.

    :param whole: false also where there is no backup.
    :param segments: of the log, in the store.
    :param timeline: the newest one of PostgreSQL.
    """

    whole: bool
    backups: list[Log]
    segments: int
    timeline: int


class Change(TypedDict):
    """What a transaction did to a table.

    :param table: with its schema; empty for an index, or a table that lived for less than five minutes.
    :param how: ``emptied``: by TRUNCATE, or rewritten by VACUUM FULL or ALTER TABLE.
    :param rows: null where the log does not say it.
    """

    database: str
    table: str
    how: Literal["dropped", "emptied", "deleted", "updated"]
    rows: int | None


class Transaction(TypedDict):
    """A transaction that was committed.

    :param lsn: of the last record before its commit; ``Restore(to_lsn=...)`` takes it.
    :param backup: with which a restore to just before it begins; empty where there is none.
    """

    xid: int
    time: Moment
    lsn: str
    backup: str
    changes: list[Change]


class Found(TypedDict):
    """The transactions, the oldest first.

    :param since: the first commit that was read; null where there was none.
    :param until: the last one.
    :param missing: segments of the log that the store lacks.
    """

    found: list[Transaction]
    since: Moment | None
    until: Moment | None
    missing: list[str]
