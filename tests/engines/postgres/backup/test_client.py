"""What PostgreSQL hears of a store that is away: its volume must not fill up, and a recovery must not end too early."""

from __future__ import annotations

import os
import socket
import threading
from collections.abc import Callable
from importlib import import_module
from pathlib import Path
from types import SimpleNamespace

from sos_constructs.engines.postgres.backup.agent import client
from sos_constructs.engines.postgres.backup.agent.place import StoreError
from sos_constructs.engines.postgres.backup.agent.requests import Requests
from sos_constructs.engines.postgres.backup.agent.store import Missing

import pytest


@pytest.fixture
def segment(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """One of a hundred that wait, as PostgreSQL names it."""
    monkeypatch.chdir(tmp_path)
    status = tmp_path / "pg_wal" / "archive_status"
    status.mkdir(parents=True)
    for number in range(100):
        (status / f"{number:024X}.ready").touch()
    return Path("pg_wal", f"{0:024X}")


def volume(monkeypatch: pytest.MonkeyPatch, *, used: float, segments: int) -> None:
    free = round(segments * (1 - used))
    monkeypatch.setattr(os, "statvfs", lambda _: SimpleNamespace(f_blocks=segments, f_bavail=free, f_frsize=client.SEGMENT))


@pytest.mark.parametrize(
    ("used", "segments", "given_up"),
    [(0.5, 1000, False), (0.95, 1000, True), (0.95, 4000, False)],
    ids=["there is room", "the log fills it", "something else fills it"],
)
def test_wal_is_given_up_before_it_fills_the_volume(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], segment: Path, used: float, segments: int, given_up: bool
) -> None:
    volume(monkeypatch, used=used, segments=segments)
    (segment.parent.parent / "postmaster.pid").write_text("\n" * 7 + "ready   \n")
    assert client.main(["/nobody/answers", "push", str(segment)]) == (0 if given_up else client.TROUBLE)
    assert ("is given up" in capsys.readouterr().err) is given_up


def test_a_nearly_full_volume_gives_the_store_less_and_less_time(monkeypatch: pytest.MonkeyPatch, segment: Path) -> None:
    found = []
    for used in (0.5, 0.82, 0.86, 0.95):
        volume(monkeypatch, used=used, segments=1000)
        found.append(client.patience_left(str(segment)))
    assert found == sorted(found, reverse=True)
    assert found[0] == client.LIMITS["push"]
    assert found[-1] == 0


def test_a_volume_that_fills_meanwhile_ends_the_wait(monkeypatch: pytest.MonkeyPatch, segment: Path) -> None:
    """The store hangs, and there was room when PostgreSQL asked."""
    volume(monkeypatch, used=0.5, segments=1000)
    Path("postmaster.pid").write_text("\n" * 7 + "ready   \n")
    over = threading.Event()

    def hang(_arguments: list[str]) -> None:
        volume(monkeypatch, used=0.95, segments=1000)
        over.wait(2 * client.LIMITS["push"])

    with Requests(Path("socket"), {"push": hang}) as server:
        threading.Thread(target=server.handle_request, daemon=True).start()
        assert client.main(["socket", "push", str(segment)]) == 0
        over.set()


def test_patroni_does_not_wait_for_the_store_before_a_crash_recovery(monkeypatch: pytest.MonkeyPatch, segment: Path) -> None:
    """The dead server's file still says that it is ready."""
    Path("postmaster.pid").write_text("\n" * 7 + "ready   \n")
    monkeypatch.setattr(client, "ask", lambda *_: pytest.fail("the store is asked"))
    patroni = import_module("patroni.postgresql.rewind").Rewind(SimpleNamespace(wal_dir=segment.parent.absolute()))
    assert client.main(patroni._build_archiver_command("socket push %p", segment.name).split()) == client.ENDING


def answers(error: Exception | None) -> Callable[[list[str]], None]:
    def verb(_arguments: list[str]) -> None:
        if error:
            raise error

    return verb


@pytest.mark.parametrize(
    ("error", "code"),
    [(None, 0), (Missing("no such file"), 1), (StoreError("access denied"), client.ABORT), (ValueError("damaged"), client.ABORT)],
    ids=["there", "the log ends here", "refused", "damaged"],
)
def test_only_a_missing_file_ends_the_log(tmp_path: Path, error: Exception | None, code: int) -> None:
    """PostgreSQL starts with what it has after any exit code up to 125: https://www.postgresql.org/docs/15/continuous-archiving.html."""
    with Requests(tmp_path / "socket", {"fetch": answers(error)}) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        assert client.main([str(tmp_path / "socket"), "fetch", "000000010000000000000001", "to"]) == code
        server.shutdown()


def test_a_recovery_ends_when_nobody_answers(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(client.LIMITS, "fetch", 0.3)
    assert client.main([str(tmp_path / "socket"), "fetch", "000000010000000000000001", "to"]) == client.ABORT


@pytest.mark.parametrize("waits", [True, False])
def test_a_restore_ends_with_its_client(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, waits: bool) -> None:
    """It would go on writing where the next PostgreSQL has begun."""
    ended, over = threading.Event(), threading.Event()
    monkeypatch.setattr(os, "_exit", lambda _code: ended.set())

    def restore(_arguments: list[str]) -> None:
        over.wait(10)

    with Requests(tmp_path / "socket", {"restore": restore}) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        if waits:
            over.set()
            assert client.main([str(tmp_path / "socket"), "restore"]) == 0
        else:
            with socket.socket(socket.AF_UNIX) as connection:
                connection.connect(str(tmp_path / "socket"))
                connection.sendall(b'["restore"]\n')
        assert ended.wait(0.5 if waits else 10) is not waits
        over.set()
        server.shutdown()
