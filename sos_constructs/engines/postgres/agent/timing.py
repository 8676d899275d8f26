"""Patroni's timing, and the limits that follow from it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from .dcs import LEAST_TTL

LONGEST_HOLD = 11.0
"""Longest time, in seconds, for which a hook pauses Patroni. Three seconds are usually enough."""


@dataclass(frozen=True)
class Timing:
    """Patroni's settings of these names, in seconds."""

    loop_wait: float = 3.0
    retry_timeout: float = 5.0
    ttl: float = LEAST_TTL

    @classmethod
    def read(cls, config: Mapping[str, Any]) -> Timing:
        """What Patroni was started with.

        :param config: the content of its configuration file.
        """
        chosen = config.get("bootstrap", {}).get("dcs", {})
        return cls(**{key: float(chosen[key]) for key in ("loop_wait", "retry_timeout", "ttl") if key in chosen})

    @property
    def suspicious(self) -> float:
        """A renewal is late at this age: the longest round that goes well ends before."""
        return self.loop_wait + self.retry_timeout

    @property
    def patience(self) -> float:
        """For so long a Patroni that answers may be busy with an API server that answers again."""
        return self.loop_wait + 2 * self.retry_timeout

    @property
    def longest_hold(self) -> float:
        """For so long Patroni may be paused without losing its lock, which it has renewed in its last round."""
        return min(LONGEST_HOLD, self.ttl - self.suspicious - 1.0)
