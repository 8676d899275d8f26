"""Patroni runs this program before it stops PostgreSQL (``before_stop`` of its configuration). The program does one of four things.

* Before a restart in place: nothing. Commits that wait become visible when the server is back, whatever is done here.
* For a requested switchover: it stops the server itself and passes the lock on (hooks/switchover.py).
* For a needless stop of a primary that still holds the lock: it kills Patroni instead. A new Patroni takes the running server over
  (entry/patroni_process.py). Such a stop follows an API server that hung, and would cost two to six seconds without a primary (Patroni 4.0.4
  and 4.1.5; patroni/ha.py, ``process_unhealthy_cluster``). Why: docs/explanation/failover.md, "An API server that hung answers late".
* In every other case: it closes the server to clients (hooks/closing.py). When the whole cluster is handed over, it then writes a checkpoint: Patroni
  before 4.1 does not let the server shut down by itself, and the last commits of ``synchronous_commit=off`` would be lost.
"""

from __future__ import annotations

import json
import sys
from functools import partial
from pathlib import Path
from typing import Any

from sos_constructs.runtime.deadline import TooLong, limit
from sos_constructs.runtime.kube_api import Kube, KubeError, in_pod
from sos_constructs.runtime.log import log, say_as_first_process
from sos_constructs.runtime.process import Kill, send

from .dcs import Dcs, update_leader
from .entry.takeover import cannot_go_on, is_held
from .executor.api_server import write
from .executor.processes import kill_patroni, patroni_pid
from .hooks.closing import SECONDS, close, close_in_time
from .hooks.handover import checkpoint
from .hooks.switchover import requested, switch_over
from .marks import RESTARTABLE
from .patroni_api import PatroniError, of_member
from .psql import SqlError
from .timing import Timing

SWITCHOVER_SECONDS = 8
"""Time limit, in seconds, of the switchover; then Patroni continues. Less than half of the smallest ``ttl`` (20 s)."""


def main(arguments: list[str], kube: Kube) -> None:
    """Run the hook in the container ``postgres``. Patroni waits until it ends.

    :param arguments: the path of Patroni's configuration file comes first.
    """
    patroni_file = Path(arguments[0])
    config = json.loads(patroni_file.read_text())
    state = state_of(config)
    if state == "restarting":
        return
    request, leaves = None, False
    try:
        with limit(Timing.read(config).longest_hold / 2):
            request = requested(kube, config)
            if request is None and state == "stopping":
                leaves = "standby_cluster" in Dcs(kube, config["scope"]).config()
                if not leaves and is_needless(kube, config, patroni_file):
                    end_patroni(patroni_file)
                    return
    except (KubeError, SqlError, TooLong) as error:
        log("warning", "before_stop", str(error))
    except Exception as error:  # noqa: BLE001  # somebody may have written anything into the store by hand
        log("warning", "before_stop", f"cannot find out why the server is to stop: {type(error).__name__}")
    if request is None:
        close_in_time(patroni_file.parent, config)
        if leaves:
            checkpoint_in_time(config)
        return
    try:
        with limit(min(SWITCHOVER_SECONDS, Timing.read(config).longest_hold)):
            switch_over(kube, config, patroni_file, request, partial(close, patroni_file.parent, config))
    except TooLong as error:
        log("warning", "before_stop", str(error))


def checkpoint_in_time(config: dict[str, Any]) -> None:
    """Write a checkpoint, for as long as Patroni may wait. All commits are on the disk after it."""
    try:
        with limit(Timing.read(config).longest_hold / 2):
            checkpoint(config)
    except TooLong as error:
        log("warning", "before_stop", str(error))


def state_of(config: dict[str, Any]) -> str:
    """Patroni's state of the server, such as ``stopping``; empty when Patroni does not answer, as while it ends itself."""
    try:
        return of_member(config, "127.0.0.1", own=True).state()
    except PatroniError as error:
        log("warning", "before_stop", str(error))
        return ""


def is_needless(kube: Kube, config: dict[str, Any], patroni_file: Path, proc: Path = Path("/proc")) -> bool:
    """Whether the stop is needless: this server can continue as the primary under a new Patroni. If so, the lock has been renewed.

    False for a Patroni that started less than 30 seconds ago or is paused, and after a request for a switchover.

    :param proc: where the process table is mounted.
    :raises KubeError: when the API server does not answer, or refuses.
    :raises SqlError: when PostgreSQL does not answer.
    :raises TooLong: when PostgreSQL does not answer in time.
    """
    if not (patroni_file.parent / RESTARTABLE).exists():
        return False
    dcs = Dcs(kube, config["scope"])
    lock, asked = dcs.lock(), dcs.failover()
    if not is_held(lock, config["name"]) or asked.get("leader") or asked.get("member") or dcs.is_paused():
        return False
    with limit(SECONDS):
        if cannot_go_on(config, proc):
            return False
    write(kube, update_leader(lock))
    return True


def end_patroni(patroni_file: Path, proc: Path = Path("/proc"), kill: Kill = send) -> None:
    """Kill Patroni before it stops its server."""
    log("warning", "before_stop", "this member still holds the lock, and its server answers: Patroni is restarted instead of stopping the server")
    patroni = patroni_pid(proc, patroni_file)
    if patroni is not None:
        kill_patroni(patroni, kill)


if __name__ == "__main__":
    say_as_first_process()
    main(sys.argv[1:], in_pod(timeout=1.0))
