"""Where backups lie: what a store of any kind can say, and what it may answer. One module for each kind follows it."""

from __future__ import annotations

import os
import threading
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any, NamedTuple, Protocol

from sos_constructs.runtime.log import KnownError

CONNECT, READ = 5, 30
"""Seconds. A store that hangs is noticed soon, and a slow one can still take a whole segment."""
_connecting = threading.Lock()


class StoreError(KnownError):
    """The store did not answer, refused, or lacks something."""


class Away(StoreError):
    """Nobody answers, or not in time. Later it may be different."""


class Stat(NamedTuple):
    """What a store says of an object."""

    etag: str
    """Another text for each content."""
    written: float
    """When, in seconds since 1970, by the store's clock."""


class Place(Protocol):
    """Where backups lie, and how to get there. Equal places have equal credentials."""

    @property
    def folder(self) -> str:
        """What the names of all objects begin with."""
        ...

    @property
    def url(self) -> str:
        """As Barman takes it."""
        ...

    def environment(self) -> dict[str, str]:
        """What the provider's library reads. Without keys the pod's own identity counts, which stands in other variables."""
        ...

    def options(self, *, writes: bool = False) -> list[str]:
        """Of Barman's commands."""
        ...

    def connect(self) -> Any:
        """Barman's client, within our limits: its own leave a minute and more for each attempt."""

    def stat(self, cloud: Any, key: str) -> Stat | None:
        """None where there is no such object."""

    def is_away(self, error: Exception) -> bool:
        """Whether the connection failed, or the server did, and not the request or the content."""
        ...


def needed(option: str, declared: str, credentials: Path, key: str) -> str:
    """An option, or what the mounted Secret says in its place.

    :raises StoreError: when nobody says it.
    """
    value = declared or secret(credentials, key)
    if not value:
        raise StoreError(f"Secret key {key}: is missing, and the option {option} is not given")
    return value


def secret(credentials: Path, key: str) -> str:
    """A key of the mounted Secret, whose files follow a rotation; empty where there is none."""
    path = credentials / key
    return path.read_text("utf-8").strip() if path.exists() else ""


@contextmanager
def surroundings(values: Mapping[str, str]) -> Iterator[None]:
    """These environment variables, for libraries that read them while they connect. A pod may use two stores, each with credentials of its own."""
    with _connecting:
        before = {name: os.environ.get(name) for name in values}
        os.environ.update(values)
        try:
            yield
        finally:
            for name, value in before.items():
                if value is None:
                    os.environ.pop(name, None)
                else:
                    os.environ[name] = value
