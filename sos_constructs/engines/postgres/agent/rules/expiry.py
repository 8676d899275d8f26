"""On a standby: when nobody renews the lock, wake Patroni the moment the lock expires. Patroni alone notices one to three seconds later.

Patroni checks the lock once a round, and a standby's rounds are counted from the last renewal. With a ``ttl`` of 20 s and rounds of 3.5 s it notices
after 21 s. Before the election it asks every member for its state, and waits two seconds for the dead one. So the agent does two things:

* Shortly before the end it removes a silent leader's REST address and its label (:func:`members.remove_member` says why).
* At the end it touches the lock's object, which wakes every Patroni. Patroni alone decides whether the lock has expired and who takes it. A touch
  too early, or one too many, changes nothing.
"""

from __future__ import annotations

from dataclasses import dataclass, replace

from ..actions import Patch
from ..dcs import Lock, touch_leader
from ..failover.evidence import GAP
from ..members import address_of, entry_of, remove_member
from ..view import LEADER_IS_SILENT, LOCK, View

EARLY = 4.0
"""Seconds before the end from which this rule asks for the lock."""
WATCHED = 2.5
"""Seconds for which the lock must have been read without a gap before it is touched. After an outage of the API server a living leader renews as soon
as it can. A Patroni that is woken before that could take the lock for expired."""
LATE = 0.3
"""Seconds from the end to the first touch. Patroni counts from the round in which it saw the renewal, which is later than the renewal itself."""
AGAIN = 1.5
"""Seconds between two touches, while nobody has taken the lock."""
TOUCHES = 3
"""Largest number of touches. If nobody has taken the lock after them, Patroni has a reason."""
REMOVE_BEFORE = 1.5
"""A silent leader is removed only while the lock has this many seconds left. Asking the leader takes one second."""


@dataclass(frozen=True)
class Memory:
    """A renewal, and its age at the first and the last of the readings without a gap."""

    renewed: str = ""
    first: float = 0.0
    last: float = 0.0


def decide(memory: Memory, view: View) -> tuple[Memory, list[Patch]]:
    """For a lock that is about to expire: remove a silent leader, or touch the expired lock."""
    if not is_near(view.own, view.lock):
        return memory, []
    lock, pod = view.answer(LOCK), view.leaders_pod
    if not lock.answered or (lock.holder, lock.renewed, lock.released) != (view.lock.holder, view.lock.renewed, False):
        return memory, []
    is_unbroken = memory.renewed == lock.renewed and lock.age - memory.last <= GAP
    memory, left = Memory(lock.renewed, memory.first if is_unbroken else lock.age, lock.age), lock.ttl - lock.age
    if left > REMOVE_BEFORE and "api_url" in entry_of(pod) and address_of(pod) and view.answer(LEADER_IS_SILENT):
        return memory, [replace(remove_member(pod, view.role_label), reason="the lock ends, and its holder is silent: removed it from the Services")]
    if lock.touches < TOUCHES and memory.last - memory.first >= WATCHED and left < -LATE - AGAIN * lock.touches:
        return memory, [replace(touch_leader(lock), reason="the lock has ended: waking every Patroni")]
    return memory, []


def is_near(own: str, lock: Lock) -> bool:
    """Whether another member's lock is about to expire, or has just expired."""
    return lock.holder not in ("", own) and not lock.released and -LATE - AGAIN * TOUCHES < lock.ttl - lock.age < EARLY
