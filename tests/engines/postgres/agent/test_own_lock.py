"""What a member knows of its own lock, and when a primary must not go on without it."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path
from typing import Any

from sos_constructs.engines.postgres.agent.dcs import LEAST_TTL, Lock
from sos_constructs.engines.postgres.agent.inputs import Duration
from sos_constructs.engines.postgres.agent.lock_record import GAP, LockRecord
from sos_constructs.engines.postgres.agent.patroni_api import Status
from sos_constructs.engines.postgres.agent.rules import hung_patroni
from sos_constructs.engines.postgres.agent.rules.fence import MARGIN, is_fresh, lost, own_lock
from sos_constructs.engines.postgres.agent.rules.hung_patroni import AGAIN, NEVER, is_hung
from sos_constructs.engines.postgres.agent.timing import Timing
from sos_constructs.engines.postgres.agent.view import LOCK, PAUSED, Unanswered, View
from sos_constructs.engines.postgres.agent.view import Server as OwnServer
from sos_constructs.runtime import works
from sos_constructs.runtime.kube_api import KubeError, NotFound

import pytest

from tests.engines.postgres.mounted import AGENT

OWN, OTHER, TTL, TIMING = "postgres-0", "postgres-1", 20.0, Timing()
HELD_BY_US = Lock(OWN, "10:00", TTL, age=2.0, watched=0.0, answered=False)


class Clock:
    def __init__(self) -> None:
        self.now = 1000.0

    def __call__(self) -> float:
        return self.now


class Server:
    """An API server with one lock; the wall clocks of its renewals are anything."""

    def __init__(self) -> None:
        self.notes = {"leader": OWN, "renewTime": "2026-01-01T00:00:00", "ttl": "20"}
        self.reads = 0
        self.error: KubeError | None = None
        self.clock = Clock()
        self.lock = LockRecord(self.clock)

    def read(self) -> dict[str, Any]:
        self.reads += 1
        if self.error:
            raise self.error
        return {"annotations": self.notes}

    def view(self, *, doubtful: bool = False) -> Lock:
        """What the rules about a primary go by."""
        try:
            return own_lock(View(OWN, self.lock.seen(), server=OwnServer(Status("primary", True, False))), doubtful=doubtful)
        except Unanswered:
            return self.lock.read(self.read)

    def look_for(self, seconds: float) -> Lock:
        """A look twice a second."""
        views = []
        for _ in range(int(seconds * 2)):
            self.clock.now += 0.5
            views.append(self.view(doubtful=True))
        return views[-1]


@pytest.fixture
def server() -> Server:
    return Server()


def test_as_long_as_renewals_are_seen_nobody_is_asked(server: Server):
    server.lock.saw({"annotations": server.notes})
    view = server.view()
    for second in range(100):
        server.clock.now += 1
        if second % 3 == 0:
            server.lock.saw({"annotations": server.notes | {"renewTime": str(second)}})
        view = server.view()
    assert (server.reads, view.holder, view.answered) == (0, OWN, False)
    assert view.age <= 3


def test_the_age_is_counted_from_the_moment_at_which_a_renewal_was_seen(server: Server):
    """Both clocks may jump: the leader's, whose text only has to be another one, and this machine's."""
    server.lock.saw({"annotations": server.notes})
    server.clock.now += 7
    server.lock.saw({"annotations": server.notes})
    assert server.view().age == 7
    for text in ("1970-01-01T00:00:00", "2126-01-01T00:00:00", "2026-01-01T00:00:00"):
        server.lock.saw({"annotations": server.notes | {"renewTime": text}})
        assert server.view().age == 0
        server.clock.now += 1


@pytest.mark.parametrize("error", [None, KubeError("no"), NotFound("no")])
def test_before_the_first_one_it_counts_from_the_start(server: Server, error: KubeError | None):
    server.error = error
    server.clock.now += 5
    view = server.view()
    assert (view.age, view.ttl) == ((0, TTL) if error is None else (5, LEAST_TTL))
    assert view.answered is not isinstance(error, KubeError) or isinstance(error, NotFound)
    assert not Lock().is_others(OWN), "nobody has ever been seen to hold it"


def test_it_is_watched_as_long_as_the_api_server_answers_without_a_gap(server: Server):
    server.lock.saw({"annotations": server.notes})
    assert server.look_for(10).watched == pytest.approx(9.5)
    server.error = KubeError("no")
    assert server.look_for(GAP + 1).watched == 0
    server.error = None
    view = server.look_for(3)
    assert (view.watched, view.age) == (2.5, 18)
    server.notes = server.notes | {"renewTime": "new"}
    assert server.look_for(1).watched == 0.5


@pytest.mark.parametrize("ttl", ["-1", "", "0", "garbage", "²"])
def test_a_lock_that_was_released_has_no_life_left_and_garbage_has_the_least(server: Server, ttl: str):
    server.lock.saw({"annotations": server.notes | {"ttl": ttl}})
    assert server.view().ttl == (0.0 if ttl == "-1" else LEAST_TTL)


# --- whether a primary must be closed --------------------------------------------------------------------------------------

OLD, OVER, ANSWERED = TTL - MARGIN, TTL, TIMING.patience
CASES = {
    # (view, Patroni is silent, closed)
    "all is well": (HELD_BY_US, False, False),
    "silent, and the lock is renewed: another thread of Patroni lives": (replace(HELD_BY_US, answered=True), True, False),
    "silent, the lock is about to end": (replace(HELD_BY_US, age=OLD, answered=True), True, True),
    "silent, about to end, no API server": (replace(HELD_BY_US, age=OLD), True, True),
    "silent, not yet about to end": (replace(HELD_BY_US, age=OLD - 0.1, answered=True, watched=9), True, False),
    "silent, another's, as it was last seen": (replace(HELD_BY_US, holder=OTHER), True, True),
    "silent, nobody's": (replace(HELD_BY_US, holder="", answered=True), True, True),
    "silent, released by the standbys": (replace(HELD_BY_US, ttl=0.0), True, True),
    "silent, the lock was never seen, agent just started": (Lock(age=OLD - 1), True, False),
    "silent, the lock was never seen for a ttl": (Lock(age=OLD), True, True),
    "answers, another's, says the API server": (replace(HELD_BY_US, holder=OTHER, answered=True), False, True),
    "answers, another's, as it was last seen: just promoted": (replace(HELD_BY_US, holder=OTHER), False, False),
    "answers, nobody's: Patroni decides": (replace(HELD_BY_US, holder="", answered=True), False, False),
    "answers, old, no API server: failsafe_mode": (replace(HELD_BY_US, age=3600), False, False),
    "answers, old, API server just back: failsafe_mode": (replace(HELD_BY_US, age=3600, answered=True, watched=ANSWERED - 0.1), False, False),
    "answers, old, and had its time with the API server": (replace(HELD_BY_US, age=OVER, answered=True, watched=ANSWERED), False, True),
    "answers, late, and not old": (replace(HELD_BY_US, age=OVER - 0.1, answered=True, watched=ANSWERED), False, False),
    "answers, released: it takes the lock back": (replace(HELD_BY_US, ttl=0.0, answered=True), False, False),
}


@pytest.mark.parametrize("case", CASES)
def test_a_primary_without_its_lock(case: str):
    view, silent, closed = CASES[case]
    assert bool(lost(OWN, view, TIMING, silent=silent)) is closed


@pytest.mark.parametrize(
    ("view", "fresh"),
    [
        (replace(HELD_BY_US, answered=True), True),
        (HELD_BY_US, False),
        (replace(HELD_BY_US, answered=True, holder=OTHER), False),
        (replace(HELD_BY_US, answered=True, age=OLD), False),
        (replace(HELD_BY_US, answered=True, ttl=0.0), False),
    ],
)
def test_what_lets_it_go_on(view: Lock, fresh: bool):
    assert is_fresh(OWN, view) is fresh


# --- whether Patroni must be killed ------------------------------------------------------------------------------------------

LATE = replace(HELD_BY_US, age=13.0, watched=4.0, answered=True)
THEIRS = replace(HELD_BY_US, holder=OTHER, answered=True)
KILLS = {
    # (view, silent for, says that it leads, may be started again, killed)
    "stopped on the primary": (LATE, 6.0, False, True, True),
    "not long enough": (LATE, 5.9, False, True, False),
    "renews, and does not answer": (replace(LATE, age=12.9), 300.0, False, True, False),
    "the API server was away until now": (replace(LATE, watched=3.9), 60.0, False, True, False),
    "the API server is away": (replace(LATE, answered=False), 300.0, False, True, False),
    "answers, and does not renew": (replace(LATE, watched=TIMING.patience), 0.0, True, True, True),
    "answers, and has not had its time": (replace(LATE, age=60.0, watched=TIMING.patience - 0.1), 0.0, True, True, False),
    "young, on the primary": (replace(LATE, age=30.0, watched=25.0), 29.9, False, False, False),
    "young, on the primary, for long": (replace(LATE, age=30.0, watched=25.0), 30.0, False, False, True),
    "on a standby": (THEIRS, TTL, False, True, True),
    "on a standby, not long enough": (THEIRS, TTL - 0.1, False, True, False),
    "young, on a standby": (THEIRS, TTL, False, False, False),
    "young, on a standby, for long": (THEIRS, 1.5 * TTL, False, False, True),
    "nobody's lock": (replace(THEIRS, holder=""), TTL, False, True, True),
    "all is well": (HELD_BY_US, 0.0, True, True, False),
}


@pytest.mark.parametrize("case", KILLS)
def test_a_patroni_that_stands_still(case: str):
    view, silent_for, leads, marked, killed = KILLS[case]
    assert bool(is_hung(OWN, view, TIMING, silent_for, leads=leads, marked=marked)) is killed


def test_it_is_killed_before_the_fence_closes_and_before_the_lock_ends():
    """Otherwise nothing is won by being fast: clients would be turned out, or another member elected."""
    closes = next(age / 10 for age in range(1000) if lost(OWN, replace(LATE, age=age / 10), TIMING, silent=True))
    killed = next(age / 10 for age in range(1000) if is_hung(OWN, replace(LATE, age=age / 10), TIMING, 30.0, leads=False, marked=True))
    assert killed + 3.0 < closes < TTL


@pytest.mark.parametrize("timing", [Timing(), Timing(10.0, 10.0), Timing(14.0, 3.0)])
def test_a_round_that_takes_its_time_is_no_reason(timing: Timing):
    view = replace(LATE, age=timing.loop_wait + timing.retry_timeout - 0.1, watched=60.0, ttl=max(TTL, timing.loop_wait + 2 * timing.retry_timeout))
    assert not is_hung(OWN, view, timing, 60.0, leads=False, marked=True)
    assert not is_hung(OWN, view, timing, 0.0, leads=True, marked=True)


def test_silence_begins_anew_after_a_gap_in_looking():
    """The agent, too, stood still: of the time in between it knows nothing."""
    clock = Clock()
    silence = Duration(clock)
    found = []
    for _ in range(5):
        clock.now += 2
        found.append(silence.look(true=True))
    assert found[-1] == 8
    clock.now += 60
    assert silence.look(true=True) == 0
    clock.now += 2
    assert silence.look(true=True) == 2
    assert silence.look(true=False) == 0


STANDS_STILL = View(OWN, LATE, server=OwnServer(silent_for=12.0, restartable=True), now=1000.0, answers={LOCK: LATE, PAUSED: False})


def test_it_is_killed_once_in_a_while():
    asked, actions = hung_patroni.decide(NEVER, STANDS_STILL)
    assert len(actions) == 1
    assert hung_patroni.decide(asked, replace(STANDS_STILL, now=1000.0 + AGAIN - 1)) == (asked, [])
    assert hung_patroni.decide(asked, replace(STANDS_STILL, now=1000.0 + AGAIN))[1] == actions


SPARED = {
    "a hook holds it": replace(STANDS_STILL, server=replace(STANDS_STILL.server, held=True)),
    "a human has paused it": replace(STANDS_STILL, answers={LOCK: LATE, PAUSED: True}),
    "nobody knows whether it is paused": replace(STANDS_STILL, answers={LOCK: LATE, PAUSED: None}),
}


@pytest.mark.parametrize("case", SPARED)
def test_it_is_not_killed_where(case: str):
    assert hung_patroni.decide(NEVER, SPARED[case]) == (NEVER, [])


def test_a_watch_that_begins_with_an_old_renewal_makes_no_dead_holder_look_alive(server: Server):
    """Seen with a frozen primary: its pod came back into the Service."""
    old, last = ({"annotations": server.notes | {"renewTime": text}, "resourceVersion": text} for text in ("8", "11"))
    server.lock.saw(last)
    server.clock.now += 15
    for lock in (old, last):
        server.lock.saw(lock)
    assert server.lock.seen().age == 15


# --- clocks that jump --------------------------------------------------------------------------------------------------------

WALL_CLOCKS = {
    "archive": "the age of a file, which the same pod has written",
    "certificate_path": "a certificate's validity is told in wall time",
    "certificates": "a certificate's validity is told in wall time",
    "events": "time stamps of the log",
    "streaming": "a limit on this member's own restarts, kept on its own volume",
    "dcs": "writes the times that Patroni writes, and reads none",
    "leaving": "when an unfinished hand-over is taken back; a wrong clock ends it early, and no token is given out after that",
    "log": "time stamps of the log",
    "metrics": "time stamps for Prometheus",
    "reinit": "a limit on this member's own copies, kept on its own volume",
    "switchover": "the moment that a human chose for a switchover",
}
"""Modules that ask for the wall clock, and why. A failover, a lock's age or a hold must never depend on it: two machines disagree, and one may jump."""


def test_no_decision_about_the_lock_asks_the_wall_clock():
    asks = re.compile(r"time\.time\b|datetime\.now|fromisoformat|utcnow|CLOCK_REALTIME|gmtime|localtime")
    found = {path.stem for path in [*AGENT.rglob("*.py"), *Path(works.__file__).parent.glob("*.py")] if asks.search(path.read_text("utf-8"))}
    assert found == WALL_CLOCKS.keys()
