"""The leader lock as this member knows it: who holds it, and for how long nobody has renewed it.

Ages are counted by this machine's monotonic clock, from the moment at which a renewal was first seen here. The times in the lock are another machine's, and
are only compared for being different.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any

from sos_constructs.runtime.kube_api import KubeError, NotFound

from .dcs import Lock

GAP = 4.0
"""Longest pause, in seconds, between two answers of the API server over which the lock still counts as watched."""


class LockRecord:
    """Takes note of the lock as the watch brings it, and reads it when a rule asks. Several threads use it."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock, self._mutex, self._lock = clock, threading.Lock(), Lock()
        self._since = self._watched_since = clock()
        self._answered = float("-inf")

    def saw(self, metadata: Mapping[str, Any]) -> None:
        """Take note of the lock's object. One that is older than what is known changes nothing, as in Patroni's own cache.

        A new watch may begin with such a one. Then the next renewal would look new, although it is an old one of a dead holder.
        """
        lock = Lock.read(metadata)
        with self._mutex:
            if 0 < int(lock.version or 0) < int(self._lock.version or 0):
                return
            if (lock.holder, lock.renewed) != (self._lock.holder, self._lock.renewed):
                self._since = self._watched_since = self._clock()
            self._lock = lock

    def seen(self) -> Lock:
        """The lock as it was last brought, with its age. Nothing is asked."""
        with self._mutex:
            return replace(self._lock, age=self._clock() - self._since)

    def read(self, metadata: Callable[[], Mapping[str, Any]]) -> Lock:
        """The lock as the API server has it now; as it was last seen where that does not answer.

        :param metadata: asks for the lock's object.
        """
        try:
            self.saw(metadata())
        except NotFound:
            self.saw({})
        except KubeError:
            return self.seen()
        with self._mutex:
            now = self._clock()
            if now - self._answered > GAP:
                self._watched_since = now
            self._answered = now
            return replace(self._lock, age=now - self._since, answered=True, watched=now - self._watched_since)
