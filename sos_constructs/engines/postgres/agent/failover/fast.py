"""Fast failover: releases the leader lock of a dead primary before it expires. This is one agent's part, with the steps of the model that the tests walk.

No acknowledged row is lost, for four reasons (docs/explanation/fast-failover.md):

* A commit needs a standby's confirmation (strict mode). So a primary whose voters are all cut off acknowledges nothing new.
* A flag counts for one renewal only. Every change of the lock is a compare-and-set on the object that the primary renews.
* The voters cannot change between reading them and the release, because their object is sealed before.
* A standby that was cut off connects again only to a primary that has renewed, or to a new one to which Patroni has pointed it.
"""

from __future__ import annotations

import time
from collections.abc import Callable
from dataclasses import dataclass, field

from sos_constructs.runtime.kube_api import Conflict, KubeError
from sos_constructs.runtime.log import log

from ..actions import Patch
from ..dcs import Dcs, Lock, expire_leader, flag, seal, unflag
from ..executor.api_server import write
from ..members import remove_member
from . import cut as fast_cut
from .cut import About, Cut
from .evidence import ANSWER, Renewals
from .surroundings import Surroundings

WATCHING, ACTING = 0.5, 0.1
"""Seconds between two checks of the lock: normally, and while this standby is cut off."""
STEPS = ("cuts", "flags", "reconnects", "releases", "seals", "withdraws")
"""The steps that are counted and logged."""
TURN = 0.5
"""Seconds that each voter waits for the one before it to release the lock. Voters take turns by name."""
HEARD_WITHIN = 2.0
"""Seconds. A message on the stream that is younger proves that the primary lives."""
FRESH, GLANCE = 1.0, 0.6
"""For a primary that renews but that nobody hears: the largest age of its renewal, and the time limit for its answer, in seconds. All further steps
must fit between two renewals."""


@dataclass
class Agent:
    """What one agent remembers between two rounds. Everything that must survive it is stored in the cut's file and on the lock."""

    pod: str
    detect: float
    dcs: Dcs
    cut: Cut
    renewals: Renewals
    count: Callable[[str], None]
    clock: Callable[[], float] = time.monotonic
    sleep: Callable[[float], None] = time.sleep
    _probe_due: float = field(default=0.0)
    _complete_since: float | None = field(default=None)
    _asked_about: str = field(default="")

    def round(self, around: Surroundings) -> float:
        """Check the lock once, and act. Returns the seconds until the next round."""
        lock = self.dcs.lock()
        age, about = self.renewals.age(lock), self.cut.about()
        try:
            if about is None:
                self._watch(lock, age, around)
            elif about != About(lock.holder, lock.renewed):
                self._sees_renewal(lock, about, around)
            elif not lock.released:
                self._proceed(lock, around)
        except Conflict:
            return ACTING  # somebody has changed the object meanwhile: check again
        return WATCHING if self.cut.about() is None else ACTING

    def _watch(self, lock: Lock, age: float, around: Surroundings) -> None:
        if not lock.holder or lock.holder == self.pod or lock.released:
            return
        if age < FRESH and lock.renewed != self._asked_about and self._is_lonely(lock, around):
            self._cuts(lock, "it renews, but neither this standby nor any other voter hears it")
            self._proceed(lock, around)
        if age < self.detect - ANSWER or not self._evidence(lock.holder, around):
            return
        self.sleep(max(0.0, self.detect - self.renewals.age(lock)))
        now = self.dcs.lock()
        if (now.holder, now.renewed, now.released) == (lock.holder, lock.renewed, False) and self.renewals.age(now) >= self.detect:
            self._cuts(now, f"no renewal for {self.detect:.0f} s, and neither Patroni nor PostgreSQL answers")
            self._proceed(now, around)

    def _is_lonely(self, lock: Lock, around: Surroundings) -> bool:
        """Whether the primary has just renewed, but none of its voters hears it. There must be several voters, and all must be healthy.

        Such a primary can acknowledge nothing, while a voter could. This is asked once for each renewal, because flags become void with the next.
        """
        self._asked_about = lock.renewed
        if not around.unfed(around.own_host):
            return False
        voters, host = self.dcs.voters(), around.host(lock.holder)
        if voters.leader != lock.holder or self.pod not in voters.names or len(voters.names) == 1 or around.paused() or not host:
            return False
        return around.silent(host, GLANCE) and all(around.unfed(around.host(name)) for name in voters.names - {self.pod})

    def _evidence(self, leader: str, around: Surroundings) -> bool:
        host = around.host(leader)
        return bool(host) and not around.paused() and not fast_cut.receives(around.psql, HEARD_WITHIN) and around.silent(host, ANSWER)

    def _cuts(self, lock: Lock, why: str) -> None:
        self._complete_since = None
        self._probe_due = self.clock() + ANSWER
        self.cut.begin(About(lock.holder, lock.renewed))
        self._tell("cuts", why, lock)

    def _proceed(self, lock: Lock, around: Surroundings) -> None:
        """The next step while this standby is cut off and the lock has not changed: withdraw, flag or release."""
        if self.clock() >= self._probe_due:
            self._probe_due = self.clock() + ANSWER
            host = around.host(lock.holder)
            if around.paused() or (host and not around.silent(host, ANSWER)):
                self._withdraws(lock, around)
                return
        if self.pod not in lock.flagged:
            self._flags(lock, around)
        else:
            self._releases(lock)

    def _flags(self, lock: Lock, around: Surroundings) -> None:
        self.cut.complete(around.psql)
        self._write(flag(lock, self.pod))
        self._tell("flags", "its WAL receiver is gone and cannot come back", lock)
        try:
            self._write(remove_member(self.dcs.kube.metadata(f"pods/{lock.holder}"), around.role_label))
        except KubeError:
            return  # this step only saves seconds

    def _releases(self, lock: Lock) -> None:
        voters = self.dcs.voters()
        if voters.leader != lock.holder or self.pod not in voters.names or not voters.names <= lock.flagged:
            self._complete_since = None
            return
        if self._complete_since is None:
            self._complete_since = self.clock()
        if self.clock() - self._complete_since < TURN * sorted(voters.names).index(self.pod):
            return
        self._write(seal(voters, lock.renewed))
        self._tell("seals", "every voter has flagged", lock, voters=sorted(voters.names))
        self._write(expire_leader(lock))
        self._tell("releases", "no standby is left that could confirm a write to it", lock)

    def _sees_renewal(self, lock: Lock, about: About, around: Surroundings) -> None:
        """The lock has changed since this standby was cut off: reconnect, if it is safe."""
        if self.pod in lock.flagged:  # the pod was replaced, but its flag still counts: so it must stay cut off
            self.cut.begin(About(lock.holder, lock.renewed))
        elif not lock.holder:
            return
        elif lock.holder == about.leader:
            self._reconnects("the leader has renewed", lock, around)
        elif lock.holder == self.pod:
            if fast_cut.promoted(around.psql):
                self._reconnects("promoted", lock, around)
        elif (host := around.host(lock.holder)) and self.cut.points_at(around.psql, host):
            self._reconnects("a new leader is in place", lock, around)

    def _withdraws(self, lock: Lock, around: Surroundings) -> None:
        if self.pod in lock.flags:
            self._write(unflag(lock, self.pod))
        self._tell("withdraws", "the leader answers after all, or Patroni is paused", lock)
        self._reconnects("withdrawn", lock, around)

    def _reconnects(self, why: str, lock: Lock, around: Surroundings) -> None:
        self.cut.end(around.psql)
        self._tell("reconnects", why, lock)

    def stop(self, around: Surroundings) -> None:
        """The option was removed: withdraw and reconnect, if this standby is cut off."""
        if self.cut.about() is not None:
            lock = self.dcs.lock()
            if not lock.released or lock.holder == self.pod:
                self._withdraws(lock, around)

    def _write(self, patch: Patch) -> None:
        write(self.dcs.kube, patch)

    def _tell(self, step: str, reason: str, lock: Lock, **fields: object) -> None:
        self.count(step)
        log("warning", "failover", step, reason=reason, leader=lock.holder, renewed=lock.renewed, **fields)
