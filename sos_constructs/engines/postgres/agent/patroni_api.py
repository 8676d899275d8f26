"""A client of Patroni's REST API."""

from __future__ import annotations

import base64
import json
import socket
import ssl
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from sos_constructs.runtime.http_call import FAILURES, answered, whole
from sos_constructs.runtime.log import KnownError

from .tls import rest_api

LEADS, FOLLOWS = ("primary", "promoted"), ("replica", "demoted")
"""Patroni's names of roles. A member with another role, for example one that is being copied, neither leads nor follows."""


@dataclass(frozen=True)
class Status:
    """What Patroni reports about its own member."""

    role: str
    """``primary``, ``replica``, or another role that Patroni reports while it starts."""
    running: bool
    """Whether PostgreSQL answers."""
    streaming: bool
    """Whether it is a standby that receives the primary's log."""
    pending: tuple[str, ...] = ()
    """Settings that wait for a restart of PostgreSQL."""
    lost: bool = False
    """Whether Patroni believes that PostgreSQL runs, but PostgreSQL does not answer."""
    paused: bool = False
    """Whether Patroni is paused (``patronictl pause``)."""

    @property
    def leads(self) -> bool:
        """Whether it is a running primary."""
        return self.role in LEADS and self.running


class PatroniError(KnownError):
    """Patroni did not answer, or answered with an error."""


class PatroniSilent(PatroniError):
    """Patroni did not answer in time."""


@dataclass(frozen=True)
class Patroni:
    """The REST API of one member.

    :param url: where it listens.
    :param username, password: for calls that change something.
    """

    url: str
    username: str
    password: str
    context: ssl.SSLContext | None = None
    """For https; None for http."""

    def status(self) -> Status:
        """The member's role and state. While PostgreSQL starts, Patroni answers late."""
        return self._status("/patroni")

    def health(self, seconds: float = 10) -> Status:
        """The member's role and state, answered at once."""
        return self._status("/health", seconds)

    def _status(self, path: str, seconds: float = 10) -> Status:
        answer = self.call("GET", path, seconds=seconds)
        return Status(
            role=str(answer.get("role", "unknown")),
            running=answer.get("state") == "running",
            streaming=answer.get("replication_state") == "streaming",
            pending=tuple(sorted(answer.get("pending_restart_reason") or {})),
            lost=answer.get("state") == "unknown",
            paused=bool(answer.get("pause")),
        )

    def is_silent(self, seconds: float = 1) -> bool:
        """Whether there is no answer at all in this time, not even one that needs no query to the server."""
        try:
            self.call("GET", "/liveness", seconds=seconds)
        except PatroniSilent:
            return True
        except PatroniError:
            return False
        return False

    def replayed(self) -> int:
        """The position up to which a standby has replayed the log; 0 when Patroni reports none."""
        location = (self.call("GET", "/patroni").get("xlog") or {}).get("replayed_location")
        return location if isinstance(location, int) else 0

    def state(self) -> str:
        """Patroni's own name for the server's state: ``stopping`` before a demotion, ``restarting`` before a restart.

        :raises PatroniError: when Patroni does not answer within a second.
        """
        return str(self.call("GET", "/health", seconds=1).get("state"))

    def received(self) -> tuple[int, int]:
        """Timeline and position up to which a running standby has received the log. Zeros for a member that is not a running standby.

        :raises PatroniError: when Patroni does not answer within a second.
        """
        answer = self.call("GET", "/patroni", seconds=1)
        if (answer.get("role"), answer.get("state")) != ("replica", "running"):
            return 0, 0
        timeline, location = answer.get("timeline"), (answer.get("xlog") or {}).get("received_location")
        return (timeline, location) if isinstance(timeline, int) and isinstance(location, int) else (0, 0)

    def dynamic_config(self) -> dict[str, Any]:
        """The dynamic configuration, as Patroni's store has it."""
        return self.call("GET", "/config")

    def call(self, method: str, path: str, body: dict[str, Any] | None = None, seconds: float = 10) -> dict[str, Any]:
        """One request. Those that change something are in executor/patroni.py.

        :raises PatroniError: when Patroni does not answer in so many seconds, or refuses a change.
        """
        login = base64.b64encode(f"{self.username}:{self.password}".encode()).decode()
        headers = {"Authorization": f"Basic {login}", "Content-Type": "application/json"}
        data = None if body is None else json.dumps(body).encode()
        try:
            with answered(method, self.url + path, headers, data, seconds, self.context) as answer:
                if answer.status >= 300 and method != "GET":  # /patroni answers 503 with a body while PostgreSQL is not running
                    raise PatroniError(f"{method} {path}: HTTP {answer.status}") from None
                text = whole(answer).decode()
        except FAILURES as error:
            kind = PatroniSilent if isinstance(error, (TimeoutError, socket.timeout)) else PatroniError  # two classes until Python 3.10
            raise kind(f"{method} {path}: {type(error).__name__}") from None
        try:
            value = json.loads(text)
        except ValueError:
            return {}
        return value if isinstance(value, dict) else {}


def of_member(config: Mapping[str, Any], host: str, *, own: bool = False) -> Patroni:
    """The REST API of the member at this address.

    :param config: the content of Patroni's configuration file.
    :param own: whether it is this pod's own member.
    """
    api, login = rest_api(config), config["restapi"]["authentication"]
    return Patroni(api.url(host), login["username"], login["password"], api.own_context() if own else api.context())


def difference(wanted: dict[str, Any], actual: dict[str, Any]) -> dict[str, Any]:
    """The part of ``wanted`` in which ``actual`` differs, as a merge patch. Keys that are not declared (pause, slots, …) never appear.

    Patroni stores parameters as it received them. So 200 and "200" count as equal.
    """
    patch: dict[str, Any] = {}
    for key, value in wanted.items():
        if isinstance(value, dict):
            below = actual.get(key)
            inner = difference(value, below if isinstance(below, dict) else {})
            if inner:
                patch[key] = inner
        elif str(actual.get(key)) != str(value):
            patch[key] = value
    return patch
