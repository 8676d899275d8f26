"""A Patroni that stands still: the container's first process kills it, long before the liveness probe would.

Where the lock is still this member's, the first process then renews it and starts a new Patroni beside the running server (entry/takeover.py): no
write waits. Where it is not, the container starts again, as a standby. The agent decides, because it alone sees both Patroni and the lock.
"""

from __future__ import annotations

from ..actions import KillPatroni
from ..dcs import LEAST_TTL, Lock
from ..timing import Timing
from ..view import PAUSED, View
from .fence import own_lock

SILENT = 6.0
"""Seconds without any answer, on a member that holds the lock; less says nothing on a busy machine."""
WATCHED = 4.0
"""Seconds for which the API server must have answered meanwhile: without it the lock cannot be renewed for a new Patroni."""
BEFORE_END = 7.0
"""Seconds before the end of the lock at which its holder's Patroni is killed. Renewing the lock takes one or two (``takeover.CLAIM_SECONDS`` at most)."""
UNMARKED = 1.5
"""Times the ttl for which a Patroni must be silent that is not started again by itself: too young, or its container is about to end."""
AGAIN = 30.0
"""Seconds between two requests."""
NEVER = float("-inf")


def decide(asked: float, view: View) -> tuple[float, list[KillPatroni]]:
    """Have Patroni killed, where it stands still and nobody keeps it so.

    :param asked: when this was last done.
    """
    server = view.server
    if server.held or view.now - asked < AGAIN or not (server.status is None or server.leads):
        return asked, []
    why = is_hung(view.own, own_lock(view), view.timing, server.silent_for, leads=server.leads, marked=server.restartable)
    if not why or view.answer(PAUSED) is not False:
        return asked, []
    return view.now, [KillPatroni(f"{why}: asking the first process to kill it")]


def is_hung(own: str, lock: Lock, timing: Timing, silent_for: float, *, leads: bool, marked: bool) -> str:
    """Why Patroni must be killed; an empty string where it must not.

    Silence alone is no proof on a member that holds the lock: a Patroni that renews it is alive.

    :param silent_for: seconds for which Patroni has not answered.
    :param leads: it answers, and says that its server is a running primary.
    :param marked: a Patroni that is killed now is started again.
    """
    if not lock.answered:
        return ""  # nothing can be said of the lock, and no new Patroni could renew it
    ttl, holds = max(lock.ttl, LEAST_TTL), lock.holder == own
    late = lock.age >= max(ttl - BEFORE_END, timing.suspicious)
    if leads:
        hung = holds and late and lock.watched >= timing.patience
        return f"Patroni answers, and has not renewed its lock for {lock.age:.0f} s" if hung else ""
    if holds:
        hung = late and lock.watched >= WATCHED and silent_for >= (SILENT if marked else UNMARKED * ttl)
    else:
        hung = silent_for >= (ttl if marked else UNMARKED * ttl)
    return f"Patroni has not answered for {silent_for:.0f} s" if hung else ""
