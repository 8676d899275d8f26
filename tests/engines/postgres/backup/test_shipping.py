"""What is known of WAL on its way."""

from __future__ import annotations

from pathlib import Path
from typing import Any, cast

from sos_constructs.engines.postgres.backup.agent import wal
from sos_constructs.engines.postgres.backup.agent.backup_info import Backup
from sos_constructs.engines.postgres.backup.agent.database import Database, State
from sos_constructs.engines.postgres.backup.agent.shipping import Shipping
from sos_constructs.engines.postgres.backup.agent.store import Store

FIRST, GIVEN_UP, CURRENT = (wal.name(1, number) for number in (1, 2, 3))
BACKUP = Backup("20260503T010000", True, 1000, 1010, FIRST, FIRST, "0/1000100", 1, 600, 15)


class Archive:
    """A store with one backup, and a primary."""

    def __init__(self) -> None:
        self.present = {FIRST}
        self.written: dict[str, Any] = {}

    def state(self) -> State:
        return State(True, "1", CURRENT, 3 * wal.SEGMENT + 100, 3 * wal.SEGMENT + 100)

    def beat(self) -> int:
        return 3 * wal.SEGMENT

    def wal_files(self) -> set[str]:
        return set(self.present)

    def has(self, name: str) -> bool:
        return name in self.present

    def push(self, path: Path) -> None:
        self.present.add(path.name)

    def push_unfinished(self, _path: Path, _length: int) -> None:
        """It is not looked at."""

    def unfinished(self) -> list[str]:
        return []

    def write(self, name: str, document: dict[str, Any]) -> None:
        self.written[name] = document


def test_wal_that_was_given_up_and_arrived_all_the_same_is_not_lost(tmp_path: Path) -> None:
    """The volume was full, so PostgreSQL was told to delete it, while it was on its way. Otherwise the lag would grow until the next backup."""
    archive = Archive()
    shipping = Shipping(lambda: cast("Store", cast("Any", archive)), cast("Database", cast("Any", archive)), tmp_path)
    ready = tmp_path / "archive_status" / f"{GIVEN_UP}.ready"
    ready.parent.mkdir()
    ready.touch()
    shipping.round(1)
    ready.unlink()
    shipping.round(1)
    assert shipping.fill_gap(BACKUP) == [GIVEN_UP]
    assert not archive.written, "no restore gets past it"
    shipping.push(tmp_path / GIVEN_UP)
    assert shipping.fill_gap(BACKUP) == []
    shipping.round(1)
    assert "latest.json" in archive.written
