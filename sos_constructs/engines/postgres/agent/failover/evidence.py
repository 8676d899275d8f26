"""The evidence that a leader is dead: it does not renew its lock, and neither Patroni nor PostgreSQL answers."""

from __future__ import annotations

import http.client
import socket
import ssl
import time
from collections.abc import Callable, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import Any

from ..dcs import Lock
from ..tls import SSL_REQUEST, rest_api

ANSWER = 1.0
"""Time limit, in seconds, for an answer of a living leader."""
GAP = 2.0
"""Longest pause, in seconds, between two readings of the lock without a gap in watching. While the API server was away, or the agent had no
processor, a renewal may have been missed. So the time starts again."""


@dataclass
class Renewals:
    """Measures for how long the lock has been watched without a renewal. It uses this machine's clock only, so clocks need not agree."""

    clock: Callable[[], float] = time.monotonic
    _seen: tuple[str, str] = ("", "")
    _since: float = 0.0
    _last: float = float("-inf")

    def age(self, lock: Lock) -> float:
        """Note a reading of the lock. Returns the seconds since its present renewal was first seen, without a gap in watching."""
        now, seen = self.clock(), (lock.holder, lock.renewed)
        if seen != self._seen or now - self._last > GAP:
            self._seen, self._since = seen, now
        self._last = now
        return now - self._since


def is_silent(config: Mapping[str, Any], host: str, within: float = ANSWER) -> bool:
    """:func:`silent`, at the ports of Patroni's configuration."""
    api = rest_api(config)
    return silent(host, api.port, int(config["postgresql"]["listen"].rpartition(":")[2]), tls=api.scheme == "https", within=within)


def silent(host: str, rest_port: int, postgres_port: int, *, tls: bool, within: float = ANSWER) -> bool:
    """Whether neither Patroni nor PostgreSQL answers there within so many seconds."""
    asks = (lambda: patroni_answers(host, rest_port, tls=tls, within=within), lambda: postgres_answers(host, postgres_port, within))
    with ThreadPoolExecutor(len(asks)) as pool:
        return not any([*pool.map(lambda ask: ask(), asks)])


def patroni_answers(host: str, port: int, *, tls: bool, within: float = ANSWER) -> bool:
    """Whether Patroni gives any answer, also an error. A connection alone is not enough: a frozen process still accepts connections."""
    kind = http.client.HTTPSConnection if tls else http.client.HTTPConnection
    connection = kind(host, port, timeout=within)
    try:
        connection.request("GET", "/liveness")
        connection.getresponse()
    except ssl.SSLError:
        return True  # a server answers with TLS; its certificate does not matter here
    except (OSError, http.client.HTTPException):
        return False
    finally:
        connection.close()
    return True


def postgres_answers(host: str, port: int, within: float = ANSWER) -> bool:
    """Whether a server answers the first message of the protocol."""
    try:
        with socket.create_connection((host, port), timeout=within) as connection:
            connection.sendall(SSL_REQUEST)
            return connection.recv(1) != b""
    except OSError:
        return False
