"""Writers that remember what was acknowledged, subscribers that count what is missing, and a small client for both."""

from __future__ import annotations

import socket
import ssl
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass, field
from itertools import pairwise

Connect = Callable[[], tuple[str, int]]
"""Where a client would connect now: the Service."""


def _here() -> None:
    """Clients run in this process's own network."""


PATIENCE = 1.0
"""Seconds that a client waits for an answer."""


class Client:
    """One connection."""

    def __init__(self, address: tuple[str, int], password: str, tls: ssl.SSLContext | None = None, patience: float = PATIENCE) -> None:
        plain = socket.create_connection(address, timeout=patience)
        try:
            self._socket = tls.wrap_socket(plain) if tls else plain
        except OSError:
            plain.close()
            raise
        self._answers = self._socket.makefile("rb")
        try:
            self.call("AUTH", password)
        except BaseException:
            self.close()
            raise

    def call(self, *words: str) -> object:
        self._socket.sendall(b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(word.encode()), word.encode()) for word in words))
        return self.read()

    def read(self) -> object:
        line = self._answers.readline()
        if not line.endswith(b"\r\n"):
            raise ConnectionError("closed")
        kind, rest = line[:1], line[1:-2].decode()
        if kind == b"-":
            raise ConnectionError(rest)
        if kind == b"+":
            return rest
        if kind == b":":
            return int(rest)
        if int(rest) < 0:
            return None
        if kind == b"*":
            return [self.read() for _ in range(int(rest))]
        return self._answers.read(int(rest) + 2)[:-2].decode()

    def close(self) -> None:
        self._answers.close()
        self._socket.close()


@dataclass
class Ledger:
    """What writers were told.

    :param wait: also ask whether a replica has the write (``WAIT 1``), and count only those.
    """

    connect: Connect
    password: str
    wait: bool = False
    tls: ssl.SSLContext | None = None
    enter: Callable[[], object] = _here
    """Called by each client's thread first: it may take the thread into another network."""
    writers: int = 4
    patience: float = PATIENCE
    fresh: bool = False
    """Log in anew for each write, up to twenty times a second."""
    pause: float = 0.0
    """Seconds between two writes of one client: several cores are not needed to measure how long nothing is acknowledged."""
    acknowledged: dict[str, float] = field(default_factory=dict)
    refused: dict[str, int] = field(default_factory=dict)

    @contextmanager
    def running(self) -> Iterator[Ledger]:
        """Write until the block ends."""
        self._stop = threading.Event()
        threads = [threading.Thread(target=self._write, args=(number,), daemon=True) for number in range(self.writers)]
        for thread in threads:
            thread.start()
        try:
            yield self
        finally:
            self._stop.set()
            for thread in threads:
                thread.join(self.patience + 10)

    def _write(self, writer: int) -> None:
        self.enter()
        client, number = None, 0
        while not self._stop.is_set():
            number += 1
            key = f"ledger:{id(self)}:{writer}:{number}"
            try:
                client = client or Client(self.connect(), self.password, self.tls, self.patience)
                client.call("SET", key, "1")
                if not self.wait or client.call("WAIT", "1", "500") != 0:
                    self.acknowledged[key] = time.monotonic()
                if self.fresh:
                    client.close()
                    client = None
                    time.sleep(0.05)
                time.sleep(self.pause)
            except (OSError, ValueError) as error:
                why = str(error).partition(" ")[0] or type(error).__name__
                self.refused[why] = self.refused.get(why, 0) + 1
                with suppress(Exception):
                    client and client.close()  # type: ignore[func-returns-value]
                client = None
                time.sleep(0.02)
        if client:
            client.close()

    @property
    def gap(self) -> float:
        """Longest time, in seconds, without an acknowledgement."""
        times = sorted(self.acknowledged.values())
        return max((after - before for before, after in pairwise(times)), default=0.0)

    def lost(self) -> list[str]:
        """What was acknowledged, and is not there."""
        with ThreadPoolExecutor(1) as other:
            return other.submit(self._lost).result()

    def _lost(self) -> list[str]:
        self.enter()
        client = Client(self.connect(), self.password, self.tls, 10)
        keys = list(self.acknowledged)
        found: list[object] = []
        for start in range(0, len(keys), 500):
            found += client.call("MGET", *keys[start : start + 500])  # type: ignore[arg-type]
        client.close()
        return [key for key, value in zip(keys, found, strict=True) if value is None]


@dataclass
class Stream:
    """A publisher of numbers, and a subscriber that says which it has missed."""

    connect: Connect
    password: str
    tls: ssl.SSLContext | None = None
    enter: Callable[[], object] = _here
    listen: Connect | None = None
    """Where the subscriber connects; by default where the publisher does."""
    patience: float = PATIENCE
    """Of the subscriber: after so many seconds without a message it connects anew."""
    sent: int = 0
    heard: set[int] = field(default_factory=set)

    @contextmanager
    def running(self) -> Iterator[Stream]:
        """Publish until the block ends, and listen a moment longer."""
        self._stop, self._deaf = threading.Event(), threading.Event()
        publisher = threading.Thread(target=self._publish, daemon=True)
        threading.Thread(target=self._listen, daemon=True).start()
        time.sleep(0.3)
        publisher.start()
        try:
            yield self
        finally:
            self._stop.set()
            publisher.join(10)
            time.sleep(1)
            self._deaf.set()

    def _publish(self) -> None:
        """One number every five milliseconds. One that a server has taken is not sent again."""
        self.enter()
        while not self._stop.is_set():
            with suppress(OSError, ValueError), closing(Client(self.connect(), self.password, self.tls)) as client:
                while not self._stop.is_set():
                    client.call("PUBLISH", f"stream:{id(self)}", str(self.sent + 1))
                    self.sent += 1
                    time.sleep(0.005)
            time.sleep(0.02)

    def _listen(self) -> None:
        self.enter()
        while not self._deaf.is_set():
            where = self.listen or self.connect
            with suppress(OSError, ValueError, TypeError), closing(Client(where(), self.password, self.tls, self.patience)) as client:
                client.call("SUBSCRIBE", f"stream:{id(self)}")
                while not self._deaf.is_set():
                    self.heard.add(int(client.read()[2]))  # type: ignore[index]
            time.sleep(0.02)

    @property
    def missed(self) -> int:
        """How many numbers a server took that the subscriber never heard."""
        return sum(number not in self.heard for number in range(1, self.sent + 1))
