"""The agent hears a real Sentinel."""

from __future__ import annotations

import subprocess
import threading
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from sos_constructs.engines.redis.agent import events
from sos_constructs.engines.redis.agent.hold import Hold
from sos_constructs.engines.redis.agent.resp import Door, Unreachable, ask

import pytest

from tests.programs import program
from tests.waiting import until

PRIMARY = "127.0.0.1", 1


def clients(door: Door) -> str:
    with suppress(Unreachable):
        return str(ask(door, ("CLIENT", "LIST"))[0])
    return ""


@pytest.fixture
def sentinel(tmp_path: Path) -> Iterator[Door]:
    door = Door(str(tmp_path / "socket"))
    (tmp_path / "conf").write_text(f"port 0\nunixsocket {door.address}\nsentinel monitor redis {PRIMARY[0]} {PRIMARY[1]} 2\n")
    with subprocess.Popen([program("valkey-sentinel"), str(tmp_path / "conf")], stdout=subprocess.DEVNULL) as running:
        try:
            until(lambda: bool(clients(door)))
            yield door
        finally:
            running.kill()


@pytest.mark.parametrize(
    ("said", "failover"),
    [
        (("SENTINEL", "IS-MASTER-DOWN-BY-ADDR", *PRIMARY, 1, "a" * 40), True),
        (("PUBLISH", "__sentinel__:hello", f"127.0.0.1,3,{'a' * 40},1,redis,127.0.0.1,2,1"), False),
    ],
    ids=["another Sentinel asks for its vote", "another Sentinel names a new primary"],
)
def test_an_event_ends_the_rest_between_two_looks(sentinel: Door, said: tuple[object, ...], failover: bool):
    hold, now = Hold(), [0.0]
    heard = events.Events(hold.due, lambda: now[0])
    resting = threading.Thread(target=hold.rest, args=(3600,), daemon=True)
    resting.start()
    threading.Thread(target=heard.listen, args=(sentinel,), daemon=True).start()
    until(lambda: f" sub={len(events.CHANNELS)} " in clients(sentinel))
    assert resting.is_alive()
    ask(sentinel, said, seconds=30)
    until(lambda: not resting.is_alive())
    assert not hold.due.is_set(), "the next rest is whole again"
    assert not hold.woke.is_set(), "nothing stood still, so writes go on"
    assert heard.failover is failover
    now[0] += events.FAILOVER_SECONDS
    assert not heard.failover


def test_listening_ends_without_an_event_and_without_a_sentinel(sentinel: Door, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(events, "LISTEN_SECONDS", 0.2)
    due = threading.Event()
    for door in (sentinel, Door(f"{sentinel.address}-none")):
        events.Events(due).listen(door)
    assert not due.is_set()
