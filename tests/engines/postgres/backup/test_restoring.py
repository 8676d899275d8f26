"""A restore that is broken off, and begins again."""

from __future__ import annotations

import shutil
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast

from sos_constructs.engines.postgres.backup.agent.backup_info import Backup
from sos_constructs.engines.postgres.backup.agent.restoring import TRIES, Impossible, Source, Target, begun, restore
from sos_constructs.engines.postgres.backup.agent.store import Store

import pytest

BACKUP = Backup("20260503T010000", True, 1000, 1010, "", "", "0/1000100", 1, 600, 15)


class Download:
    """A store whose backup has two files of 300 bytes. Between them it may break off."""

    server = "one"
    place = SimpleNamespace(url="s3://backups/tests")

    def __init__(self, *troubles: BaseException) -> None:
        self.troubles = list(troubles)

    def restore(self, _backup: str, to: Path) -> None:
        (to / "base").write_bytes(bytes(300))
        if self.troubles:
            raise self.troubles.pop(0)
        (to / "global").write_bytes(bytes(300))


def attempt(folder: Path, store: Download) -> None:
    note = folder / "agent" / "restore.json"
    with begun(folder / "data", note.with_suffix(".part")):
        restore(Source(cast("Store", cast("Any", store)), BACKUP), Target(), folder / "data", note)


@pytest.fixture
def volume(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Of 1000 bytes."""

    def usage(folder: Path) -> object:
        return SimpleNamespace(free=1000 - sum(each.stat().st_size for each in folder.rglob("*") if each.suffix != ".json" and each.is_file()))

    monkeypatch.setattr(shutil, "disk_usage", usage)
    return tmp_path


def test_what_earlier_attempts_have_left_takes_no_room(volume: Path) -> None:
    """The container was killed in one, and Patroni has put the other aside."""
    (volume / "agent").mkdir()
    (volume / "agent" / "restore.part").touch()
    for name in ("data", "data.failed"):
        (volume / name).mkdir()
        (volume / name / "base").write_bytes(bytes(300))
    attempt(volume, Download())
    assert sorted(path.name for path in volume.iterdir()) == ["agent", "data"]
    assert len([*(volume / "data").iterdir()]) == 2


def test_only_a_restore_that_was_whole_counts_as_hopeless(volume: Path) -> None:
    store = Download(*[OSError("503")] * (TRIES + 1))
    for _ in range(TRIES + 1):
        with pytest.raises(OSError, match="503"):
            attempt(volume, store)
    for _ in range(TRIES):  # PostgreSQL does not reach the target each time
        attempt(volume, store)
        shutil.rmtree(volume / "data")
    with pytest.raises(Impossible, match="was tried 2 times"):
        attempt(volume, store)


def test_a_database_is_never_overwritten(volume: Path) -> None:
    (volume / "data").mkdir()
    (volume / "data" / "base").touch()
    with pytest.raises(Impossible, match="not empty"):
        attempt(volume, Download())
    assert (volume / "data" / "base").exists()
