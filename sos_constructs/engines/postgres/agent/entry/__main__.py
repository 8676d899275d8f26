"""First process of the postgres container: ``python3 -m agent.entry patroni /run/sos/patroni.yml``.

It runs Patroni as its child (entry/patroni_process.py) and prints every event of the container as one JSON line. PostgreSQL's log collector writes its
JSON log into a named pipe, which this process reads. So no log is stored on a disk, and none has to be rotated.
"""

from __future__ import annotations

import json
import os
import select
import signal
import sys
from pathlib import Path

from sos_constructs.runtime.events import as_line
from sos_constructs.runtime.kube_api import in_pod
from sos_constructs.runtime.output import PAUSE, Lines, Text, drain, say

from .broken_off import forget, renew_target
from .events import continues, from_jsonlog, from_text
from .patroni_process import HELPER, LIFE, LIMIT, PatroniProcess

PIPES = Path("/tmp/log")
"""``log_directory`` of PostgreSQL's settings."""
JSON_PIPE, TEXT_PIPE = "postgres.json", "postgres.log"
"""The two files that the collector opens for ``log_filename = 'postgres.log'``: for events, and for what PostgreSQL's child processes print."""

HANDED_ON = (signal.SIGTERM, signal.SIGINT, signal.SIGHUP, signal.SIGQUIT, signal.SIGUSR1, signal.SIGUSR2, signal.SIGABRT)


def made_pipes(folder: Path) -> list[int]:
    """Create and open the two named pipes.

    They are open for reading and writing. So opening does not wait for a writer, and a restart of the collector does not end the reading.
    """
    folder.mkdir(mode=0o700, exist_ok=True)
    opened = []
    for path in (folder / JSON_PIPE, folder / TEXT_PIPE):
        path.unlink(missing_ok=True)
        os.mkfifo(path, 0o600)
        opened.append(os.open(path, os.O_RDWR | os.O_NONBLOCK | os.O_CLOEXEC))
    return opened


def said_by_postgres(line: str) -> None:
    """Print one line of PostgreSQL's JSON log as an event."""
    if line:
        say(as_line(from_jsonlog(line)))


def said_as_text(text: str) -> None:
    """Print what a program said as an event."""
    say(as_line(from_text(text)))


def run(command: list[str], pipes: Path = PIPES, helper: tuple[str, ...] = HELPER, life: float = LIFE, limit: float = LIMIT) -> int:
    """Run Patroni until it ends and is not started again. Returns its exit code, as a shell would (128 + signal).

    :param command: how Patroni is started.
    :param pipes: folder of the two named pipes.
    :param helper, life, limit: see entry/patroni_process.py.
    """
    said, other = Text(said_as_text, continues), Text(said_as_text, continues)
    log, text = made_pipes(pipes)
    read, write = os.pipe()
    os.set_blocking(read, False)
    patroni = PatroniProcess(command, write, helper, life, limit)
    sources = {log: Lines(said_by_postgres), text: Lines(other.take), read: Lines(said.take)}

    for number in HANDED_ON:
        signal.signal(number, lambda number, _frame: patroni.hand_on(number))
    patroni.start()
    wake_read, wake_write = os.pipe()  # the end of a child process ends the wait below
    os.set_blocking(wake_read, False)
    os.set_blocking(wake_write, False)
    signal.set_wakeup_fd(wake_write, warn_on_full_buffer=False)
    signal.signal(signal.SIGCHLD, lambda _number, _frame: None)
    code = None
    while code is None:
        ready, _, _ = select.select([*sources, wake_read], [], [], PAUSE)
        drain({fd: sources[fd] for fd in ready if fd in sources})
        if wake_read in ready:
            os.read(wake_read, 512)
        if not ready:
            said.flush()
            other.flush()
        code = patroni.look()
    drain(sources)
    for source in sources.values():
        source.end()
    said.flush()
    other.flush()
    return code


if __name__ == "__main__":
    forget(json.loads(Path(sys.argv[-1]).read_text()), in_pod())
    renew_target(Path(sys.argv[-1]))
    sys.exit(run(sys.argv[1:]))
