"""Which backups and which log a real store still has, after Barman Cloud has deleted the old ones."""

from __future__ import annotations

import json
import os
import subprocess
from pathlib import Path
from zipfile import ZipFile

import pytest

from tests.object_store import PROGRAMS, ObjectStore
from tests.postgres_live.archives import CODE

DAYS = 3


@pytest.mark.parametrize(
    ("story", "ahead", "left"),
    [
        pytest.param("dfkDDNDDD", 0, [4, 5, 6, 7, 8], id="the backup at the beginning cannot be restored, so the one before it stays"),
        pytest.param("dddddd", 365, [2, 3, 4, 5], id="the clock is far ahead"),
        pytest.param("ydd", 0, [0, 1, 2], id="the clock was far ahead at the first backup"),
    ],
)
def test_every_promised_moment_stays_and_nothing_else(store: ObjectStore, tmp_path: Path, story: str, ahead: int, left: list[int]) -> None:
    """Three days are promised."""
    with ZipFile(CODE) as code:
        code.extractall(tmp_path / "code")
    for key, value in store.keys.items():
        (tmp_path / key).write_text(value)
    program, place = Path(__file__).with_name("old_backups.py"), json.dumps({**store.place, "folder": "tests/old"})
    env = {**os.environ, "PATH": f"{PROGRAMS}:{os.environ['PATH']}", "PYTHONPATH": str(tmp_path / "code")}
    done = subprocess.run([PROGRAMS / "python", program, tmp_path, place, str(DAYS), story, str(ahead)], env=env, capture_output=True, text=True, timeout=200)
    assert not done.returncode, done.stderr
    assert json.loads(done.stdout) == [left, left]
