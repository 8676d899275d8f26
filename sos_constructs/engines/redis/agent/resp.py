"""A small client of Valkey and Sentinel: a few commands, with one time limit for all of them."""

from __future__ import annotations

import socket
import ssl
import time
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass, replace
from typing import Any, BinaryIO

from sos_constructs.runtime.log import KnownError

WRONG_PASSWORD = "WRONGPASS"
SILENT = frozenset({"REPLCONF"})
"""Commands without an answer."""
MOST_LINES = 32
"""More than there are servers and Sentinels. Above it the oldest is closed: its member is gone."""


class Unreachable(KnownError):
    """The server did not answer in time, or not in its protocol."""


class Refused(KnownError):
    """The server answered with an error.

    :param code: the first word of its answer, such as ``NOGOODSLAVE``. The rest is left out: it may quote a password.
    """

    def __init__(self, what: str, code: str) -> None:
        super().__init__(f"{what}: {code}")
        self.code = code


@dataclass(frozen=True)
class Door:
    """Where a server listens, and how this agent logs in.

    :param address: an IP address, or the path of a Unix socket.
    :param port: 0 for a Unix socket.
    :param passwords: while a password is being rotated there are two, and a server that has not read the new one takes the other.
    """

    address: str
    port: int = 0
    user: str = "default"
    passwords: tuple[str, ...] = ()
    tls: ssl.SSLContext | None = None

    def with_password(self, password: str) -> Door:
        """The same with this password alone."""
        return replace(self, passwords=(password,))


class Line:
    """An open connection, logged in."""

    def __init__(self, door: Door, until: float) -> None:
        self.door = door
        self._connection = _connected(door, until)
        self._answers = self._connection.makefile("rb")
        try:
            self._log_in(until)
        except BaseException:
            self.close()
            raise

    def call(self, words: Sequence[object], until: float) -> Any:
        """The answer to one command."""
        self._connection.settimeout(_left(until))
        self._connection.sendall(_request(words))
        if words[0] in SILENT:
            return None
        answer = _answer(self._answers)
        if isinstance(answer, _Error):
            raise Refused(f"{self.door.address}: {words[0]}", answer.code)
        return answer

    def receive(self, until: float) -> Any:
        """What the server sends next, without a question."""
        self._connection.settimeout(_left(until))
        return _answer(self._answers)

    def leave(self, words: Sequence[object]) -> None:
        """Send a command whose answer nobody reads, and wait for nothing."""
        with suppress(OSError):
            self._connection.settimeout(0)
            self._connection.sendall(_request(words))

    def close(self) -> None:
        """Hang up."""
        self._answers.close()
        self._connection.close()

    def _log_in(self, until: float) -> None:
        for password in self.door.passwords:
            try:
                self.call(("AUTH", self.door.user, password), until)
                return
            except Refused as refused:
                if refused.code != WRONG_PASSWORD or password == self.door.passwords[-1]:
                    raise


def ask(door: Door, *commands: Sequence[object], seconds: float = 1.0, last: Sequence[object] = ()) -> list[Any]:
    """Log in, run the commands one after the other, and return their answers.

    :param last: a command for a server that does not answer in time: it reads this one as soon as it goes on, if it had taken the login.
    :raises Unreachable: when there is no answer in time.
    :raises Refused: for the first answer that is an error. Later commands are not run.
    """
    until = time.monotonic() + seconds
    with _in_time(door):
        line = Line(door, until)
        try:
            return _answers(line, commands, until, last)
        finally:
            line.close()


def subscribe(door: Door, channels: Sequence[str], seconds: float) -> Iterator[str]:
    """The channel of each message.

    :raises Unreachable: after so many seconds, or when the connection ends.
    """
    until = time.monotonic() + seconds
    with _in_time(door), closing(Line(door, until)) as line:
        line.call(("SUBSCRIBE", *channels), until)
        while True:
            kind, channel, _ = line.receive(until)
            if kind == "message":
                yield channel


class Lines:
    """``ask`` through connections that stay open: with TLS a new one costs many times what the questions do.

    Commands may be sent twice: when the server has closed a connection, they are sent again through a new one.
    """

    def __init__(self) -> None:
        self._open: dict[tuple[str, int], Line] = {}

    def __call__(self, door: Door, *commands: Sequence[object], seconds: float = 1.0, last: Sequence[object] = ()) -> list[Any]:
        """See ``ask``."""
        until = time.monotonic() + seconds
        with _in_time(door):
            line = self._open.pop((door.address, door.port), None)
            if line is not None and line.door.passwords != door.passwords:
                line.close()
            elif line is not None:
                with suppress(ConnectionError, ssl.SSLError):
                    return self._run(line, commands, until, last)
            return self._run(Line(door, until), commands, until, last)

    def _run(self, line: Line, commands: Sequence[Sequence[object]], until: float, last: Sequence[object]) -> list[Any]:
        try:
            answers = _answers(line, commands, until, last)
        except BaseException:
            line.close()
            raise
        self._open[line.door.address, line.door.port] = line
        for gone in list(self._open)[:-MOST_LINES]:
            self._open.pop(gone).close()
        return answers


def _answers(line: Line, commands: Sequence[Sequence[object]], until: float, last: Sequence[object]) -> list[Any]:
    try:
        return [line.call(words, until) for words in commands]
    except BaseException:
        if last:
            line.leave(last)
        raise


@contextmanager
def _in_time(door: Door) -> Iterator[None]:
    try:
        yield
    except (OSError, ValueError, IndexError) as error:
        raise Unreachable(f"{door.address}: {type(error).__name__}") from None


def accepts(door: Door, seconds: float = 1.0) -> bool:
    """Whether the server takes this login.

    :raises Unreachable: when it does not answer.
    """
    try:
        ask(door, seconds=seconds)
    except Refused as refused:
        if refused.code != WRONG_PASSWORD:
            raise
        return False
    return True


def _connected(door: Door, until: float) -> socket.socket:
    if not door.port:
        connection = socket.socket(socket.AF_UNIX)
        connection.settimeout(_left(until))
        try:
            connection.connect(door.address)
        except OSError:
            connection.close()
            raise
        return connection
    plain = socket.create_connection((door.address, door.port), timeout=_left(until))
    try:
        plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return plain if door.tls is None else door.tls.wrap_socket(plain)
    except OSError:
        plain.close()
        raise


def _left(until: float) -> float:
    seconds = until - time.monotonic()
    if seconds <= 0:
        raise TimeoutError
    return seconds


@dataclass(frozen=True)
class _Error:
    code: str


def _request(words: Sequence[object]) -> bytes:
    parts = [str(word).encode() for word in words]
    return b"*%d\r\n" % len(parts) + b"".join(b"$%d\r\n%s\r\n" % (len(part), part) for part in parts)


def _answer(source: BinaryIO) -> Any:
    """One answer in the protocol's version 2 (valkey.io/topics/protocol)."""
    line = source.readline()
    if not line.endswith(b"\r\n"):
        raise ConnectionError("cut off")
    kind, rest = line[:1], line[1:-2].decode("utf-8", "replace")
    if kind == b"+":
        return rest
    if kind == b"-":
        return _Error(rest.partition(" ")[0])
    if kind == b":":
        return int(rest)
    length = int(rest)
    if length < 0:
        return None
    if kind == b"*":
        return [_answer(source) for _ in range(length)]
    if kind != b"$":
        raise ValueError(f"no answer begins with {kind!r}")
    text = source.read(length + 2)
    if len(text) != length + 2:
        raise ConnectionError("cut off")
    return text[:-2].decode("utf-8", "replace")
