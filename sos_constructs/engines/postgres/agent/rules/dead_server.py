"""Wakes Patroni when its server has died. Otherwise Patroni would notice in its next round, which is up to ``loop_wait`` away.

Patroni is not its server's parent, so it learns of the server's end only by checking. Its REST API knows earlier: a query fails while Patroni
believes that the server runs, and the reported state becomes ``unknown``. Any patch of the configuration wakes Patroni's loop, also one without effect.
"""

from __future__ import annotations

from dataclasses import dataclass

from ..actions import WakePatroni
from ..view import View

QUIET = 3.0
"""Seconds between two alarms. So a server that dies again and again is checked no more often than by Patroni itself."""


@dataclass(frozen=True)
class Memory:
    """Of the last look at which Patroni answered."""

    ran: bool = False
    woken: float = float("-inf")
    """When Patroni was last woken."""


def decide(memory: Memory, view: View) -> tuple[Memory, list[WakePatroni]]:
    """Wake Patroni if the server answered last time and no longer does."""
    status = view.server.status
    if status is None:
        return memory, []
    if memory.ran and status.lost and view.now - memory.woken >= QUIET:
        return Memory(ran=False, woken=view.now), [WakePatroni("the server does not answer: waking Patroni")]
    return Memory(status.running, memory.woken), []
