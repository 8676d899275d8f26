"""What Barman's file ``backup.info`` says of a base backup."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timezone
from typing import Any

from . import wal


@dataclass(frozen=True)
class Backup:
    """One base backup, as Barman describes it."""

    id: str
    done: bool
    begin: float
    end: float
    begin_wal: str
    end_wal: str
    end_lsn: str
    timeline: int
    size: int
    version: int
    error: str = ""
    segment_size: int = wal.SEGMENT


def described(id: str, info: Any) -> Backup:
    """From Barman's ``BackupInfo``."""
    done = info.status == "DONE"
    return Backup(
        id=id,
        done=done,
        begin=_seconds(info.begin_time),
        end=_seconds(info.end_time),
        begin_wal=info.begin_wal or "",
        end_wal=info.end_wal or "",
        end_lsn=info.end_xlog or "0/0",
        timeline=int(info.timeline or 0),
        size=int(info.cluster_size or info.size or 0),
        version=int(info.version or 0) // 10000,
        error="" if done else str(info.error or info.status),
        segment_size=int(info.xlog_segment_size or wal.SEGMENT),
    )


def _seconds(moment: datetime | None) -> float:
    if moment is None:
        return 0.0
    return (moment if moment.tzinfo else moment.replace(tzinfo=timezone.utc)).timestamp()  # as in the rest of the agents
