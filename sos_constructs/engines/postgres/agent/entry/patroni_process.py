"""Patroni as a child of the container's first process, which forwards signals to it, reaps it, and may start it again.

Patroni is not PostgreSQL's parent: a new Patroni takes over a server that it finds running. So the death of Patroni need not stop the primary. While
this member holds the lock, no other may write. A Patroni that is back before the lock expires finds everything unchanged. Two helper programs
(entry/takeover.py) make sure of that. ``claim`` renews the lock, if this member holds it and nothing but the server is left of the old Patroni. ``confirm``
checks that the new Patroni has taken over lock and server in time. In every other case the container ends with Patroni, and the server with it.
More: docs/explanation/failover.md, "Patroni dies, PostgreSQL does not".
"""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path

from sos_constructs.runtime.process import buried

from ..executor.processes import end_late_hold, hand_on, kill_patroni
from ..marks import ENDING, HELD, HUNG, HURRY, RESTARTABLE, is_held

LIFE = 30.0
"""Seconds that a Patroni must have lived to be started again. One that ends sooner would probably end again."""
LIMIT = 18.0
"""Seconds from the end of the old Patroni until the new one must have taken over. Less than the smallest ``ttl``: 20 s, counted from the renewal
that comes later."""
ENDS = frozenset({signal.SIGTERM, signal.SIGINT, signal.SIGQUIT, signal.SIGABRT})

HELPER = (sys.executable, "-B", "-m", "agent.entry.takeover")


class PatroniProcess:
    """Patroni's processes, from :meth:`start` to the end of the last. Uses SIGALRM.

    :param command: how Patroni is started; its configuration file is the last argument.
    :param output: file descriptor for what it prints.
    :param helper: how the helper programs are started, without file and verb.
    :param life: see ``LIFE``.
    :param limit: see ``LIMIT``.
    """

    def __init__(self, command: list[str], output: int, helper: tuple[str, ...] = HELPER, life: float = LIFE, limit: float = LIMIT) -> None:
        self._command, self._output, self._helper_command, self._life, self._limit = command, output, helper, life, limit
        self._folder = Path(command[-1]).parent
        self._helper: subprocess.Popen[bytes] | None = None
        self._may_be_killed = self._confirming = self._told_to_end = False
        self._code = 0
        self._end: int | None = None
        self._waiting: list[int] | None = []
        """Signals for a Patroni that is just being started; None when there is one that can take them."""
        for left in (ENDING, HELD, HUNG, HURRY, RESTARTABLE):  # left by the previous container
            (self._folder / left).unlink(missing_ok=True)
        # the alarm works also while this process waits for a reader of its output
        signal.signal(signal.SIGALRM, lambda _number, _frame: os._exit(self._code))

    def start(self) -> None:
        """Start a Patroni. Signals that arrive before it can take them reach it afterwards."""
        self._since, self._may_be_killed = time.monotonic(), False
        if self._waiting is None:
            self._waiting = []
        environment = {name: value for name, value in os.environ.items() if name != "PYTHONPATH"}  # it is for the agent's modules only
        self._patroni = subprocess.Popen(self._command, stdin=subprocess.DEVNULL, stdout=self._output, stderr=self._output, env=environment)
        waiting, self._waiting = self._waiting, None
        for number in waiting:
            self.hand_on(number)

    def hand_on(self, number: int) -> None:
        """Forward a signal that the container received to Patroni. After a signal that ends it, nothing is started again."""
        if number in ENDS:
            self._told_to_end = True
            self._unmark()
        if self._waiting is not None:
            self._waiting.append(number)
            return
        if self._patroni.returncode is not None:
            return  # its number may be another process's by now
        hand_on(self._patroni.pid, number)  # not through Popen, which would reap the process itself

    def look(self) -> int | None:
        """Reap processes that have ended, and act on it. Returns the container's exit code when it must end, and None before."""
        for pid, code in buried():
            if pid == self._patroni.pid:
                self._patroni.returncode = code
                self._has_ended(code)
            elif self._helper is not None and pid == self._helper.pid:
                self._helper.returncode = code
                self._has_answered(code)
        end_late_hold(self._patroni.pid, self._folder)
        self._end_hung()
        if self._told_to_end and self._helper is not None:
            if self._confirming:
                self._settled()  # the new Patroni has received the signal, and stops its server cleanly
            else:
                self._end = self._code
        if not self._may_be_killed and self._helper is None and time.monotonic() - self._since > self._life:
            self._mark()
        return self._end

    def _end_hung(self) -> None:
        """Kill a Patroni that stands still. What follows is as for every Patroni that was killed. A request counts once."""
        try:
            (self._folder / HUNG).unlink()
        except OSError:
            return
        if not (self._told_to_end or self._helper is not None or is_held(self._folder)):
            kill_patroni(self._patroni.pid)

    def _has_ended(self, code: int) -> None:
        self._code = code if code >= 0 else 128 - code
        again = code < 0 and (self._folder / RESTARTABLE).exists() and not (self._folder / ENDING).exists() and not self._told_to_end and self._helper is None
        self._unmark()
        if not again:
            self._end = self._code
            return
        signal.setitimer(signal.ITIMER_REAL, self._limit)
        self._confirming = False
        self._ask("claim")

    def _has_answered(self, code: int) -> None:
        self._helper = None
        if code != 0:
            self._end = self._code
        elif self._confirming:
            self._settled()
        else:
            self._confirming = True
            self.start()
            self._ask("confirm")

    def _settled(self) -> None:
        signal.setitimer(signal.ITIMER_REAL, 0)
        self._helper = None

    def _ask(self, verb: str) -> None:
        command = [*self._helper_command, self._command[-1], verb]
        self._helper = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=self._output, stderr=self._output)

    def _mark(self) -> None:
        """If this Patroni is killed from now on, a new one is started. Each new one must live for ``LIFE`` seconds first."""
        self._may_be_killed = True
        with suppress(OSError):
            (self._folder / RESTARTABLE).touch()
        if self._told_to_end or (self._folder / ENDING).exists():  # the end may have begun meanwhile
            self._unmark()

    def _unmark(self) -> None:
        with suppress(OSError):
            (self._folder / RESTARTABLE).unlink(missing_ok=True)
