"""The end of a lock that nobody renews, against a made-up API server."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path
from typing import Any

from sos_constructs.engines.postgres.agent import inputs
from sos_constructs.engines.postgres.agent.clients import Clients
from sos_constructs.engines.postgres.agent.dcs import Lock
from sos_constructs.engines.postgres.agent.loop import ClusterLoop
from sos_constructs.engines.postgres.agent.members import OUT
from sos_constructs.engines.postgres.agent.rules.expiry import AGAIN, EARLY, LATE, TOUCHES, is_near
from sos_constructs.engines.postgres.agent.view import Known

import pytest

from tests.engines.postgres.fast.world import HOSTS, World

TTL, INTERVAL = 20, ClusterLoop.INTERVAL
CONFIG = {"scope": "pg", "kubernetes": {"labels": {}, "role_label": "role", "scope_label": "cluster"}}


class Scene:
    """pg-0 holds the lock; the agents beside the others watch it."""

    def __init__(self, folder: Path) -> None:
        self.world = World(folder)
        self.known = [Known(pod, self.world.clock) for pod in ("pg-1", "pg-2")]
        self.loops = [ClusterLoop(known) for known in self.known]
        self.tell()

    def tell(self) -> None:
        for known in self.known:
            known.saw_lock(self.world.api.metadata("configmaps/pg-leader"))
            known.saw_pods(self.world.api.pods({}))

    def run(self, seconds: float, *, deaf: bool = False) -> None:
        """Rounds of both, a change being told by the watches, unless those are deaf."""
        until = self.world.now + seconds
        api: Any = self.world.api
        while self.world.now < until:
            for loop in self.loops:
                loop.look(Clients(api, CONFIG, self.world.folder))
            if not deaf:
                self.tell()
            self.world.now += INTERVAL

    @property
    def touches(self) -> int:
        return sum("sos-constructs/touched" in notes for _, notes in self.world.api.changes)

    @property
    def address(self) -> str | None:
        status: dict[str, str] = json.loads(self.world.api.notes["pods/pg-0"]["status"])
        return status.get("api_url")

    @property
    def labels(self) -> dict[str, dict[str, str]]:
        return {path.removeprefix("pods/"): labels for path, labels in self.world.api.labels.items()}


@pytest.fixture
def scene(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Scene:
    made = Scene(tmp_path)
    monkeypatch.setattr(inputs, "is_silent", lambda _config, host: made.world.silent and host == HOSTS["pg-0"])
    return made


def test_a_lock_that_has_ended_is_touched_by_one_of_them(scene: Scene):
    scene.run(TTL + LATE)
    assert scene.touches == 0
    before = dict(scene.world.lock)
    scene.run(2 * INTERVAL)
    assert scene.touches == 1
    assert {key: value for key, value in scene.world.lock.items() if key in before} == before, "nothing that Patroni reads"


def test_the_loop_rests_until_the_end_of_the_lock_is_near(scene: Scene):
    api: Any = scene.world.api
    end, looks = scene.world.now + TTL, list[float]()
    while scene.world.now < end:
        looks.append(end - scene.world.now)
        scene.world.now += scene.loops[0].look(Clients(api, CONFIG, scene.world.folder))
    assert sum(left <= EARLY for left in looks) == EARLY / INTERVAL
    assert sum(left > EARLY for left in looks) < TTL


def test_a_lock_that_nobody_takes_is_touched_a_few_times(scene: Scene):
    scene.run(TTL + 60)
    assert scene.touches == TOUCHES
    assert not any(is_near(known.own, known.lock.seen()) for known in scene.known)


def test_a_lock_that_was_taken_is_left_alone(scene: Scene):
    scene.run(TTL + LATE + 2 * INTERVAL)
    scene.world.renew("pg-1")
    scene.run(AGAIN * TOUCHES)
    assert scene.touches == 1


def test_a_renewal_that_the_watch_missed_stops_it(scene: Scene):
    scene.run(TTL - EARLY, deaf=True)
    scene.world.renew()
    scene.run(EARLY + LATE + AGAIN * TOUCHES, deaf=True)
    assert scene.touches == 0


def test_an_api_server_that_was_away_gives_the_leader_time_to_renew(scene: Scene):
    scene.run(TTL - EARLY)
    scene.world.api.away = True
    scene.run(4.5, deaf=True)
    scene.world.api.away = False
    scene.run(2)
    assert scene.touches == 0
    scene.world.renew()
    scene.run(10)
    assert scene.touches == 0


def test_a_silent_leader_is_struck_off_before_the_end(scene: Scene):
    """Its address, for which the others would wait, and its role, by which it is in the Service."""
    scene.world.silent = True
    scene.run(TTL - EARLY - INTERVAL)
    assert (bool(scene.address), scene.labels["pg-0"]) == (True, {"app": "pg", "role": "primary"})
    scene.run(2)
    assert (scene.address, scene.labels["pg-0"]) == (None, {"app": "pg", **OUT})
    assert scene.labels["pg-1"] == {"app": "pg", "role": "replica"}


def test_a_leader_that_answers_is_not(scene: Scene):
    scene.run(TTL + 10)
    assert (bool(scene.address), scene.labels["pg-0"]) == (True, {"app": "pg", "role": "primary"})


@pytest.mark.parametrize("notes", [{}, {"leader": "pg-1", "renewTime": "r", "ttl": "20"}, {"leader": "pg-0", "renewTime": "r", "ttl": "-1"}])
def test_nothing_is_near_without_a_lock_of_somebody_else_that_ends(notes: dict[str, str]):
    assert not any(is_near("pg-1", replace(Lock.read({"annotations": notes}), age=look * INTERVAL)) for look in range(100))
