"""PostgreSQL's ``archive_command`` and ``restore_command``, and Patroni's command that fills an empty cluster: each asks the container ``archive``.

It starts once for every segment. So it imports little, and runs with ``python3 -I -S -B`` in the database's image.
"""

from __future__ import annotations

import json
import os
import socket
import sys
import time

TYPE_CHECKING = False
if TYPE_CHECKING:  # as typing has it, without its import
    from collections.abc import Callable

MISSING, TROUBLE = 1, 2
"""Exit codes that the container ``archive`` answers. The second is for all that went wrong."""
ABORT = 255
"""PostgreSQL takes a lower code of ``restore_command`` for the end of the log, and starts with what it has. This one ends the recovery."""
ENDING = 143
"""As if ended by SIGTERM. PostgreSQL's archiver then ends, and does not try three times more while the server waits for it."""
STEP = 0.1
LIMITS = {"push": 90, "fetch": 1200, "restore": 7 * 86400, "outcome": 90}
"""Seconds for one request. A push that takes longer is repeated by PostgreSQL. A fetch is repeated by the container, while the store is away."""
FULL, WAITING = 0.8, 0.05
"""Parts of the volume: how much is in use, and how much of that waits for the store, when WAL is given up. A full volume ends the database."""
SEGMENT = 16 * 1024**2


def patience_left(path: str) -> float:
    """Seconds that the store still gets for this WAL file: many while there is room, fewer and fewer, none at last."""
    folder = os.path.dirname(path)
    volume = os.statvfs(folder)
    size = volume.f_blocks * volume.f_frsize
    used = 1 - volume.f_bavail * volume.f_frsize / size
    if used < FULL:
        return LIMITS["push"]
    waiting = sum(name.endswith(".ready") for name in os.listdir(os.path.join(folder, "archive_status")))
    return LIMITS["push"] if waiting * SEGMENT < WAITING * size else max(0.0, (0.9 - used) * 50)


def is_ending(path: str) -> bool:
    """Whether the server of this WAL file stops, or does not run.

    Its successor sends what it leaves behind. A shutdown never waits for the store.
    """
    try:
        with open(os.path.join(os.path.dirname(os.path.dirname(path)), "postmaster.pid")) as lines:
            return lines.read().split("\n")[7].strip() == "stopping"
    except (OSError, IndexError):
        return True


def push(address: str, path: str, last: float) -> int:
    """Have one WAL file sent. When the volume fills up meanwhile, say that it was, so that PostgreSQL deletes it.

    The container ``archive`` sees that it is missing, and has a new backup made as soon as the store is back.
    """
    began = time.monotonic()
    # A single member has no successor: its last segments are sent while it stops, for at most this time.
    code = ask(address, "push", [path], lambda: time.monotonic() > began + last and is_ending(path), lambda: patience_left(path))
    if code not in (0, ENDING) and patience_left(path) < LIMITS["push"]:
        print(f"the volume is nearly full: {os.path.basename(path)} is given up, and missing in the archive", file=sys.stderr)
        return 0
    return code


def ask(address: str, verb: str, arguments: list[str], gives_up: Callable[[], bool], limit: Callable[[], float] | None = None) -> int:
    """The exit code that the container answers.

    :param limit: seconds for the request, where they may become fewer meanwhile. Default: ``LIMITS``.
    """
    began = time.monotonic()
    connection, answer = None, b""
    while time.monotonic() < began + (limit() if limit else LIMITS[verb]):
        if gives_up():
            return ENDING
        try:
            if connection is None:
                connection = socket.socket(socket.AF_UNIX)
                connection.settimeout(STEP)
                connection.connect(address)
                connection.sendall(json.dumps([verb, *arguments]).encode() + b"\n")
            more = connection.recv(4096)
            answer += more
            if answer.endswith(b"\n"):
                connection.close()
                code, text = json.loads(answer)
                if text:
                    print(text, file=sys.stderr)
                return int(code)
            if not more:
                raise OSError("the container archive has ended")
        except socket.timeout:  # Python 3.9 has two names for two classes
            continue
        except OSError:
            if connection is not None:
                connection.close()
            if verb == "push":
                break  # PostgreSQL asks again
            connection, answer = None, b""
            time.sleep(STEP)
    if connection is not None:
        connection.close()
    print("the container archive does not answer", file=sys.stderr)
    return TROUBLE


def main(arguments: list[str]) -> int:
    """``SOCKET push PATH [SECONDS]``, ``SOCKET fetch NAME PATH`` or ``SOCKET restore [KIND VALUE]``; returns the exit code."""
    address, verb, *rest = arguments
    if verb == "push" and os.path.isabs(rest[0]):
        # Not PostgreSQL, whose path is relative: Patroni asks before it recovers a crashed server (rewind.py), and would wait for the store.
        return ENDING
    if verb == "push":
        return push(address, os.path.abspath(rest[0]), float(rest[1]) if len(rest) > 1 else 0.0)
    if verb == "restore":
        return ask(address, verb, rest, lambda: False)
    code = ask(address, verb, [rest[0], os.path.abspath(rest[1])], lambda: False)
    return code if code in (0, MISSING) else ABORT


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
