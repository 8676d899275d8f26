"""A primary that stood still takes no writes until it is known whether another member replaces it.

Sentinel goes on with an election when the primary answers again. Until it has ended, the other replica still follows the old primary and confirms its writes,
and the next primary does not have them.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Callable

from .decide import HOLD_SECONDS
from .view import View

PAUSE = ("CLIENT", "PAUSE", int(HOLD_SECONDS * 1000), "WRITE")
"""A server that does not answer finds this when it goes on, with what its clients have sent meanwhile. It ends by itself, also without an agent."""
UNPAUSE = ("CLIENT", "UNPAUSE")

PULSE = 0.2
"""Seconds that the watching thread sleeps."""
OVERSLEPT_SECONDS = 0.5
"""Longer than a busy machine lets the agent wait. Sentinel gives up a primary after a second, and the agent may have slept for a part of it."""


class Hold:
    """What the agent remembers of it."""

    def __init__(self) -> None:
        self.witnesses: frozenset[str] = frozenset()
        """Members whose Sentinels answered before."""
        self.woke = threading.Event()
        """Set when the agent itself stood still, and so the whole pod."""
        self.due = threading.Event()
        """Set when the next look must not wait."""
        self._since: float | None = None

    @property
    def seconds(self) -> float | None:
        """Since when the server answers again; ``None`` when it is not held."""
        return None if self._since is None else time.monotonic() - self._since

    def rest(self, seconds: float) -> None:
        """Wait until the next look."""
        self._sleep(self.due.wait, seconds)
        self.due.clear()

    def watch(self) -> None:
        """Sleep again and again, in a thread of its own: a look may be under way when the pod stands still."""
        while True:
            self._sleep(time.sleep, PULSE)

    def _sleep(self, wait: Callable[[float], object], seconds: float) -> None:
        began = time.monotonic()
        wait(seconds)
        if time.monotonic() - began - seconds > OVERSLEPT_SECONDS:
            self.woke.set()
            self.due.set()

    def begin(self, view: View) -> None:
        """The primary did not answer, or the whole pod stood still.

        :param view: of the moment before.
        """
        self._since = time.monotonic()
        self.witnesses = frozenset(member.name for member in view.members if member.word)

    def go_on(self) -> None:
        """The server does not answer yet."""
        if self._since is not None:
            self._since = time.monotonic()

    def end(self) -> None:
        """The server takes writes again."""
        self._since = None
