"""The events of the own Sentinel. They only make the agent look at once: it decides by what it then sees, so a lost event costs one interval."""

from __future__ import annotations

import math
import threading
import time
from collections.abc import Callable
from contextlib import suppress

from .resp import Door, Unreachable, subscribe

VOTE = "+vote-for-leader"
"""Every failover begins with it, also one that a person has asked for."""
CHANNELS = VOTE, "+promoted-slave", "+switch-master"
"""valkey.io/topics/sentinel, Pub/Sub messages."""
FAILOVER_SECONDS = 3.0
"""How long after a vote the roles are about to change. A server has no event for that, and Sentinel's own comes up to a second late."""
LISTEN_SECONDS = 30.0
"""How long one subscription lasts. Its end is the thread's sign of life."""


class Events:
    """What the agent has heard.

    :param due: is set for each event.
    """

    def __init__(self, due: threading.Event, clock: Callable[[], float] = time.monotonic) -> None:
        self._due, self._clock = due, clock
        self._voted = -math.inf

    @property
    def failover(self) -> bool:
        """Whether one has just begun."""
        return self._clock() - self._voted < FAILOVER_SECONDS

    def listen(self, sentinel: Door) -> None:
        """For ``LISTEN_SECONDS``, or until this Sentinel ends. It may not have started yet."""
        with suppress(Unreachable):
            for channel in subscribe(sentinel, CHANNELS, LISTEN_SECONDS):
                if channel == VOTE:
                    self._voted = self._clock()
                self._due.set()
