"""Which backups the WAL of an archive makes restorable."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from unittest.mock import Mock

from sos_constructs.engines.postgres.backup.agent import wal
from sos_constructs.engines.postgres.backup.agent.backup_info import Backup
from sos_constructs.engines.postgres.backup.agent.chain import Chain
from sos_constructs.engines.postgres.backup.agent.finding import Segments
from sos_constructs.engines.postgres.backup.agent.restoring import loss
from sos_constructs.engines.postgres.backup.agent.store import Store

import pytest

BACKUP = Backup("20260503T010000", True, 1000, 1010, wal.name(1, 3), wal.name(1, 5), "0/5000100", 1, 600, 15)


def chain(segments: str, left: Mapping[int, int] | None = None) -> Chain:
    """Of segments as ``timeline.number``. The last one is unfinished."""
    *whole, newest = (wal.name(*map(int, each.split("."))) for each in segments.split())
    return Chain(whole, [newest], newest, left or {})


@pytest.mark.parametrize(
    ("found", "state"),
    [
        pytest.param(chain("1.3 1.4 1.5 1.6"), "good", id="all is there"),
        pytest.param(chain("1.3 1.4 1.5 1.9"), "good", id="a gap after its end"),
        pytest.param(chain("1.3 1.4 1.5"), "waiting", id="its last segment is unfinished"),
        pytest.param(Chain((), (), "", {}), "waiting", id="nothing has arrived"),
        pytest.param(chain("1.5 1.6"), wal.name(1, 3), id="the archive begins later"),
        pytest.param(chain("1.3 1.5 1.6"), wal.name(1, 4), id="a gap in its middle"),
        pytest.param(chain("1.3 1.4 2.5 2.6", {1: 0x5000200}), "good", id="a failover just after its end"),
        pytest.param(chain("1.3 1.4 2.5", {1: 0x5000200}), "waiting", id="the same, a moment earlier"),
        pytest.param(chain("1.3 1.4 2.5 3.7", {1: 0x5000200, 2: 0x7000200}), "good", id="and another one"),
        pytest.param(chain("1.3 1.4 1.5 2.9", {1: 0x9000200}), "good", id="a gap before a later failover"),
        pytest.param(chain("1.3 1.4 1.5 2.5 2.6", {1: 0x5000080}), "another member", id="a failover threw its end away"),
    ],
)
def test_a_backup_needs_all_wal_from_its_beginning_to_its_end(found: Chain, state: str) -> None:
    assert state in ("good" if found.good([BACKUP]) else found.fault(BACKUP) or "waiting")


def test_a_backup_of_an_abandoned_timeline_is_not_good() -> None:
    sibling = replace(BACKUP, begin_wal=wal.name(2, 3), end_wal=wal.name(2, 5))
    assert not chain("2.3 2.4 2.5 3.3 3.4 3.5 3.6", {1: 0x2000100}).good([sibling])


def test_a_missing_history_is_named() -> None:
    assert "00000002.history" in loss([BACKUP], chain("1.3 1.4 1.5 2.6"), 0x6000001)


@pytest.mark.parametrize(
    ("whole", "unfinished", "saved", "lost"),
    [
        pytest.param([], [6], 0x6000001, False, id="all is there"),
        pytest.param([7], [], 0x6000000, False, id="it was on its way beside a later one"),
        pytest.param([7], [6], 0x6000100, False, id="and what was saved of it is there"),
        pytest.param([7], [], 0x6000100, True, id="and what was saved of it is gone"),
        pytest.param([7], [6], 0x7000000, True, id="it was saved whole"),
        pytest.param([7], [], None, True, id="an archive of CloudNativePG does not say what was saved"),
        pytest.param([90], [], 0x6000000, True, id="WAL was given up"),
        pytest.param([], [7], 0x6000000, True, id="one segment was given up"),
        pytest.param([], [], 0x60000000, True, id="the end is gone"),
    ],
)
def test_when_a_restore_of_everything_would_end_early(whole: list[int], unfinished: list[int], saved: int | None, lost: bool) -> None:
    """The backup ends in segment 5."""
    names, begun = ([wal.name(1, number) for number in numbers] for numbers in ([3, 4, 5, *whole], unfinished))
    assert bool(loss([BACKUP], Chain(names, begun, max(names + begun), {}), saved)) is lost


def test_without_a_history_file_only_segments_that_are_there_are_searched():
    store = Mock(content=Mock(return_value=b""))
    segments = Segments(store, chain("1.3 1.4 1.5 2.6 2.7"), [BACKUP])
    assert not list(segments.commits(0))
    assert {call.args[0] for call in store.content.call_args_list} == {wal.name(2, 6), wal.name(2, 7)}
    assert segments.missing == ["00000002.history"]


@pytest.mark.parametrize("questions", [0, 1, 2])
def test_a_segment_is_found_whenever_it_becomes_whole(questions: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    """The unfinished one is deleted then. PostgreSQL would take "not there" for the end of the log."""
    forms = iter(["unfinished"] * questions)
    for form in ("whole", "unfinished"):
        monkeypatch.setattr(Store, f"_fetch_{form}", lambda _store, _name, to, form=form: next(forms, "whole") == form and to.write_text(form))
    Store(Mock(), "server").fetch(wal.name(1, 3), tmp_path / "segment")
    assert (tmp_path / "segment").read_text() == ("unfinished" if questions == 2 else "whole")
