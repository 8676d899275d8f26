"""What the agent can decide to do, as data. Rules and hooks make these, and the executor carries them out."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Union


@dataclass(frozen=True)
class Patch:
    """Change annotations and labels of an object by compare-and-set. ``None`` removes one."""

    path: str
    """Such as ``pods/postgres-0``."""
    version: str
    """The ``resourceVersion`` for which the change was decided. The API server refuses it for any other."""
    annotations: Mapping[str, str | None] = field(default_factory=dict)
    labels: Mapping[str, str | None] = field(default_factory=dict)
    reason: str = ""
    level: str = "warning"
    """Of the reason's line in the log."""


@dataclass(frozen=True)
class SetFence:
    """Reject this server's clients and end their sessions, or let them connect."""

    closed: bool
    running: bool
    """Whether the server can reload. One that does not run reads the fence's file when it starts."""
    reason: str = ""


@dataclass(frozen=True)
class WakePatroni:
    """Make this member's Patroni begin its next round now."""

    reason: str


@dataclass(frozen=True)
class KillPatroni:
    """Have the container's first process kill this member's Patroni."""

    reason: str


Action = Union[Patch, SetFence, WakePatroni, KillPatroni]  # Python 3.9 evaluates it
