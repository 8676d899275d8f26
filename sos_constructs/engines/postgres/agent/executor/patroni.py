"""The calls of Patroni's REST API that change something. Each raises :class:`PatroniError` when Patroni does not answer, or refuses."""

from __future__ import annotations

from typing import Any

from ..patroni_api import Patroni

RESTART_SECONDS = 120


def patch_config(patroni: Patroni, change: dict[str, Any]) -> None:
    """Merge the change into the dynamic configuration. Other keys stay."""
    patroni.call("PATCH", "/config", change)


def wake(patroni: Patroni) -> None:
    """Make Patroni begin its next round now. It does so after every patch of its configuration, also after this one, which changes nothing."""
    patch_config(patroni, {"sos_constructs_nothing": None})


def reload(patroni: Patroni) -> None:
    """Make Patroni read its configuration file again and reload PostgreSQL."""
    patroni.call("POST", "/reload")


def restart_pending(patroni: Patroni) -> None:
    """Restart PostgreSQL in place, if a setting waits for it. A primary stays the primary. Returns when PostgreSQL runs again."""
    patroni.call("POST", "/restart", {"restart_pending": True}, seconds=RESTART_SECONDS)


def reinitialize(patroni: Patroni) -> None:
    """Delete this member's data and copy them again from the leader. Patroni refuses this on the leader itself."""
    patroni.call("POST", "/reinitialize", {})
