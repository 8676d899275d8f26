"""Signals for Patroni and its server, from inside their container. A hook finds both processes here, and may hold Patroni still until a deadline."""

from __future__ import annotations

import os
import signal
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from sos_constructs.runtime.deadline import within
from sos_constructs.runtime.files import write_whole
from sos_constructs.runtime.process import PARENT, Kill, is_dead, send, stat_of

from ..marks import HELD

STOP_SECONDS = 2.0
"""Time limit for the server to end. It needs a tenth of that. A standby that does not answer delays it for up to ``wal_sender_timeout``."""
LOOK_SECONDS = 0.01


@dataclass(frozen=True)
class Processes:
    """Patroni and its running server, by their process ids."""

    patroni: int
    server: int
    folder: Path
    """Where Patroni's configuration file is."""
    proc: Path
    kill: Kill

    @classmethod
    def find(cls, config: dict[str, Any], patroni_file: Path, proc: Path, kill: Kill) -> Processes | None:
        """None unless both run.

        :param proc: where the process table is mounted.
        """
        patroni, server = patroni_pid(proc, patroni_file), running_server(Path(config["postgresql"]["data_dir"]), proc)
        return None if patroni is None or server is None else cls(patroni, server, patroni_file.parent, proc, kill)

    def terminate_patroni(self) -> None:
        """After this, Patroni's loop runs no further round, and cannot start the server again."""
        self.kill(self.patroni, signal.SIGTERM)

    @contextmanager
    def hold_patroni(self, seconds: float) -> Iterator[None]:
        """Pause Patroni for the block. It continues afterwards, also after an error.

        If this process dies, or the block takes longer than ``seconds``, the container's first process lets Patroni continue (:func:`end_late_hold`).
        """
        with suppress(OSError):
            write_whole(self.folder / HELD, f"{os.getpid()} {time.monotonic() + seconds + 1}")
        self.kill(self.patroni, signal.SIGSTOP)
        try:
            yield
        finally:
            self.kill(self.patroni, signal.SIGCONT)
            with suppress(OSError):
                (self.folder / HELD).unlink(missing_ok=True)

    def stop_server(self) -> bool:
        """Shut PostgreSQL down in its fast mode. Returns whether it has ended in time."""
        self.kill(self.server, signal.SIGINT)
        return within(STOP_SECONDS, LOOK_SECONDS, lambda: not (self.proc / str(self.server)).exists())


def end_late_hold(patroni: int, folder: Path) -> None:
    """Let a paused Patroni continue if the hook that paused it is dead or late. Otherwise the lock would expire while the server takes writes."""
    with suppress(OSError, ValueError):
        holder, until = (folder / HELD).read_text().split()
        if time.monotonic() >= float(until) or is_dead(int(holder)):
            send(patroni, signal.SIGCONT)
            (folder / HELD).unlink(missing_ok=True)


def hand_on(patroni: int, number: int) -> None:
    """Forward a signal to Patroni. A hook that was killed may have left it paused, and then it would not receive the signal."""
    send(patroni, number)
    send(patroni, signal.SIGCONT)


def kill_patroni(patroni: int, kill: Kill = send) -> None:
    """End Patroni so that it cannot stop its server."""
    kill(patroni, signal.SIGKILL)


def patroni_pid(proc: Path, patroni_file: Path) -> int | None:
    """Patroni's process: the child of the container's first process whose last argument is this file.

    A hook has the same last argument, but it is not the first process's child.
    """
    for folder in proc.iterdir():
        if not folder.name.isdigit():
            continue
        with suppress(OSError):
            parent = stat_of(folder)[PARENT]
            arguments = (folder / "cmdline").read_bytes().rstrip(b"\0").split(b"\0")
            if parent == "1" and arguments[-1] == os.fsencode(patroni_file):
                return int(folder.name)
    return None


def server_pid(data_dir: Path) -> int | None:
    """The PostgreSQL server's process, from ``postmaster.pid``, which exists while it runs."""
    try:
        return int((data_dir / "postmaster.pid").read_text().split("\n", 1)[0])
    except (OSError, ValueError):
        return None


def running_server(data_dir: Path, proc: Path) -> int | None:
    """The same, only if that process is a PostgreSQL server that runs on this data directory: a file that was left may name another process by now."""
    pid = server_pid(data_dir)
    try:
        folder = proc / str(pid)
        name = (folder / "stat").read_text().partition("(")[2].rpartition(")")[0]
        return pid if name == "postgres" and (folder / "cwd").resolve() == data_dir.resolve() else None
    except OSError:
        return None
