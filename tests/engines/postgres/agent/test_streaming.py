"""The repair of a standby that does not stream, against a made-up API server and clock."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from sos_constructs.engines.postgres.agent.__main__ import ACTIONS
from sos_constructs.engines.postgres.agent.steps.reinit import NotStreaming
from sos_constructs.engines.postgres.agent.steps.streaming import NOT_STREAMING, RESTART_EVERY, Restart
from sos_constructs.runtime.actions import Actions
from sos_constructs.runtime.kube_api import Conflict

import pytest


class FakeKube:
    """Evicts pods, or refuses."""

    def __init__(self) -> None:
        self.evicted: list[str] = []
        self.refuse: type[Exception] | None = None

    def evict(self, pod: str, _uid: str) -> None:
        if self.refuse:
            raise self.refuse
        self.evicted.append(pod)


class Clock:
    def __init__(self) -> None:
        self.now = 1_000_000.0

    def __call__(self) -> float:
        return self.now


@pytest.fixture
def clock() -> Clock:
    return Clock()


@pytest.fixture
def make(tmp_path: Path, clock: Clock):
    def make(pod: str = "pg-0", *, reachable: bool = True) -> Restart:
        return Restart(
            pod=pod,
            actions=Actions(tmp_path / "actions.json", ACTIONS),
            clock=clock,
            wall=clock,
            reachable=lambda host, port: reachable,
        )

    return make


def cluster(**states: str) -> dict[str, Any]:
    """`pg_0="leader:running"` and so on."""
    members = []
    for name, text in states.items():
        role, _, state = text.partition(":")
        members.append({"name": name.replace("_", "-"), "role": role, "state": state, "host": "10.0.0.1", "port": 5432})
    return {"members": members}


LEADING = cluster(pg_0="leader:running", pg_1="replica:streaming")
FOLLOWING = cluster(pg_0="quorum_standby:running", pg_1="leader:running")
STREAMING = cluster(pg_0="quorum_standby:streaming", pg_1="leader:running")


def watch(restart: Restart, kube: FakeKube, seen: dict[str, Any], clock: Clock, seconds: float) -> int:
    """How many of the rounds said that only a human can help."""
    complaints = 0
    for _ in range(int(seconds)):
        try:
            restart.look(kube, seen)  # type: ignore[arg-type]  # a fake
        except NotStreaming:
            complaints += 1
        except Conflict:
            pass  # the disruption budget
        clock.now += 1
    return complaints


def test_a_standby_without_a_stream_restarts_itself_once_and_then_asks_for_help(make, clock: Clock):
    kube, restart = FakeKube(), make()
    assert watch(restart, kube, FOLLOWING, clock, NOT_STREAMING) == 0
    assert kube.evicted == []
    assert watch(restart, kube, FOLLOWING, clock, 2) == 0
    assert kube.evicted == ["pg-0"]
    again = make()  # the pod was restarted: only the note is left
    assert watch(again, kube, FOLLOWING, clock, NOT_STREAMING) == 0
    assert watch(again, kube, FOLLOWING, clock, 60) == 60
    assert kube.evicted == ["pg-0"]
    assert watch(again, kube, STREAMING, clock, 5) == 0
    assert watch(again, kube, FOLLOWING, clock, 5) == 0


def test_restarts_are_limited(make, clock: Clock):
    kube, restart = FakeKube(), make()
    watch(restart, kube, FOLLOWING, clock, 10 * RESTART_EVERY)
    assert 1 < len(kube.evicted) <= 10


@pytest.mark.parametrize(
    "seen",
    [
        STREAMING,
        LEADING,
        cluster(pg_0="replica:running", pg_1="replica:running"),  # nobody to follow
        cluster(pg_0="replica:creating replica", pg_1="leader:running"),
        cluster(pg_0="replica:in archive recovery", pg_1="leader:running"),
        FOLLOWING | {"pause": True},  # a human is at work
        {"members": []},
    ],
)
def test_nothing_is_done_to_a_member_that_streams_leads_or_cannot_follow(make, clock: Clock, seen: dict[str, Any]):
    kube = FakeKube()
    assert watch(make(), kube, seen, clock, 300) == 0
    assert kube.evicted == []


def test_a_member_that_cannot_reach_the_leader_waits(make, clock: Clock):
    kube = FakeKube()
    assert watch(make(reachable=False), kube, FOLLOWING, clock, 3 * RESTART_EVERY) == 0
    assert kube.evicted == []


def test_an_interruption_starts_the_count_anew(make, clock: Clock):
    kube, restart = FakeKube(), make()
    for _ in range(5):
        watch(restart, kube, FOLLOWING, clock, NOT_STREAMING - 1)
        watch(restart, kube, STREAMING, clock, 1)
    assert kube.evicted == []


def test_while_another_member_is_down_the_budget_refuses_and_nothing_is_noted(make, clock: Clock):
    kube, restart = FakeKube(), make()
    kube.refuse = Conflict
    watch(restart, kube, FOLLOWING, clock, 2 * NOT_STREAMING)
    assert kube.evicted == []
    kube.refuse = None
    watch(restart, kube, FOLLOWING, clock, 2)
    assert kube.evicted == ["pg-0"]


def test_a_member_that_cannot_start_is_restarted_too(make, clock: Clock):
    kube = FakeKube()
    watch(make(), kube, cluster(pg_0="replica:start failed", pg_1="leader:running"), clock, NOT_STREAMING + 2)
    assert kube.evicted == ["pg-0"]


def test_a_member_that_still_replays_is_busy_and_not_broken(make, clock: Clock):
    kube, restart = FakeKube(), make()
    restart.replayed = lambda: int(clock.now) // 10  # in steps: a long record
    assert watch(restart, kube, FOLLOWING, clock, 300) == 0
    assert kube.evicted == []
    restart.replayed = lambda: 7
    watch(restart, kube, FOLLOWING, clock, NOT_STREAMING + 2)
    assert kube.evicted == ["pg-0"]


def test_after_a_cut_a_standby_has_its_time_to_find_the_stream(make, clock: Clock):
    kube, restart = FakeKube(), make(reachable=False)
    watch(restart, kube, FOLLOWING, clock, 300)
    restart.reachable = lambda _host, _port: True
    watch(restart, kube, FOLLOWING, clock, NOT_STREAMING)
    assert kube.evicted == []
    watch(restart, kube, FOLLOWING, clock, 2)
    assert kube.evicted == ["pg-0"]
