"""When a server is closed to clients. There are two reasons (docs/explanation/failover.md).

**It takes writes without its lock.** This is decided by what the API server says of the lock, and by the lock's age. Patroni's word is not needed, so it
holds for a Patroni that stands still, too.

**It is a former primary that follows nobody.** A primary that is cut off demotes itself. Its pod keeps the label ``primary`` while the API server
cannot be reached. When the cut ends, Patroni may set that label once more from an outdated view (seen on a cluster). Clients would read old data.
So the server is closed while it neither leads, nor streams, nor holds the lock.
"""

from __future__ import annotations

from dataclasses import dataclass, replace

from ..actions import SetFence
from ..dcs import LEAST_TTL, Lock
from ..patroni_api import FOLLOWS, LEADS, Status
from ..timing import Timing
from ..view import LOCK, ON_NEWEST_TIMELINE, PAUSED, WRITABLE, View

MARGIN = 3.0
"""Seconds before the end of its lock at which a primary counts as without it. A look takes up to two, and closing a tenth."""
STANDBY, PRIMARY, FORMER_PRIMARY = "standby", "primary", "former primary"
NO_LEADER = "a former primary without a leader: clients are rejected until it streams or leads again"


@dataclass(frozen=True)
class Memory:
    """What the fence knows of this server's past."""

    role: str = STANDBY
    """``FORMER_PRIMARY`` from the moment at which it stops leading until it leads or streams from a successor."""
    lost_at: str | None = None
    """The lock's renewal at which this server, taking writes, was found without its lock."""


def decide(memory: Memory, view: View) -> tuple[Memory, list[SetFence]]:
    """Whether clients may connect; no action where nothing can be said."""
    status, has_lost = view.server.status, memory.lost_at is not None
    if has_lost and status is not None and status.role in FOLLOWS:
        memory = Memory(FORMER_PRIMARY)  # like any other, whose lock is rightly another's
    elif has_lost or status is None or status.leads:
        lock = own_lock(view, doubtful=has_lost)
        why = lost(view.own, lock, view.timing, silent=status is None)
        if why and (has_lost or (not _is_left_alone(view, lock) and view.answer(WRITABLE))):
            reason = f"{why}: clients are turned away until Patroni renews the lock, or this server streams"
            return replace(memory, lost_at=lock.renewed), [SetFence(closed=True, running=True, reason=reason)]
        if has_lost and _has_regained(memory, view, lock):
            memory = replace(memory, lost_at=None)
    return (memory, []) if status is None else _by_role(memory, view, status)


def own_lock(view: View, *, doubtful: bool = False) -> Lock:
    """The lock of a member that may be the primary. As long as all is well nobody is asked: the watch brings a renewal every few seconds."""
    is_well = view.server.status is not None and view.lock.holder == view.own and view.lock.age < view.timing.suspicious
    return view.lock if is_well and not doubtful else view.answer(LOCK)


def lost(own: str, lock: Lock, timing: Timing, *, silent: bool) -> str:
    """Why a server that takes writes must not take any more; an empty string where it may.

    Patroni by itself has stopped its server by then. Where it answers, the API server must contradict it: while the API server is away, a primary goes on
    as long as its Patroni reaches every other member (``failsafe_mode``). Nobody asks the others for a Patroni that is silent, so there the age decides
    alone, as for a Patroni without that mode.

    :param silent: Patroni does not answer.
    """
    if silent and lock.is_others(own):
        return "Patroni does not answer, and the leader lock is not this member's"
    if silent and lock.age >= lock.ttl - MARGIN:
        return f"Patroni does not answer, and nobody has renewed the leader lock for {lock.age:.0f} s"
    if lock.answered and lock.holder not in ("", own):
        return f"the leader lock is {lock.holder}'s"
    if lock.age >= max(lock.ttl, LEAST_TTL) and lock.watched >= timing.patience:
        return f"nobody has renewed the leader lock for {lock.age:.0f} s, and the API server answers"
    return ""


def is_fresh(own: str, lock: Lock) -> bool:
    """Whether the API server has just said that the lock is this member's, and it is not about to end."""
    return lock.answered and lock.holder == own and lock.age < lock.ttl - MARGIN


def _is_left_alone(view: View, lock: Lock) -> bool:
    """Whether a human has paused Patroni: then no other member takes a lock that nobody renews, and a primary goes on without it."""
    if view.server.status is not None:
        return view.server.status.paused
    return not lock.is_others(view.own) and bool(view.answer(PAUSED))


def _has_regained(memory: Memory, view: View, lock: Lock) -> bool:
    """Whether Patroni leads, and has renewed the lock since it was lost.

    Without the API server nobody can know that. Then a Patroni that has said for a whole ttl that it leads is believed: it has asked the other
    members (``failsafe_mode``).
    """
    if not lock.answered:
        return view.server.leads_for >= max(lock.ttl, LEAST_TTL)
    return view.server.leads and is_fresh(view.own, lock) and lock.renewed != memory.lost_at


def _by_role(memory: Memory, view: View, status: Status) -> tuple[Memory, list[SetFence]]:
    """For a server of which Patroni says something."""

    def fence(*, closed: bool) -> list[SetFence]:
        return [SetFence(closed=closed, running=status.running, reason=NO_LEADER if closed else "clients may connect again")]

    has_led = status.role in LEADS or memory.role != STANDBY
    if status.leads:
        return (memory, fence(closed=True)) if memory.lost_at is not None else (Memory(PRIMARY), fence(closed=False))
    if status.streaming and (not (has_led or view.server.closed) or view.answer(ON_NEWEST_TIMELINE)):
        return replace(memory, role=STANDBY), fence(closed=False)
    if status.role not in (*LEADS, *FOLLOWS):
        return memory, []
    if not has_led:
        return memory, fence(closed=True) if view.server.closed else []  # by an earlier process of the agent
    if memory.role != FORMER_PRIMARY:
        # Close the file first, and ask for the lock at the next look: a server that starts while the API server hangs must find it closed.
        return replace(memory, role=FORMER_PRIMARY), [SetFence(closed=True, running=False)]
    lock = view.answer(LOCK)
    return memory, fence(closed=not (lock.answered and lock.holder == view.own))
