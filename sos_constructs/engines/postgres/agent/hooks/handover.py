"""The ``preStop`` hook of a primary's pod stops the server and releases the leader lock in half a second. Patroni alone needs one and a half.

Patroni checks its server once a second. If it finds the last checkpoint written and the server still running, it waits one second more
(patroni/postgresql/__init__.py, ``_do_stop``; patroni/ha.py, ``shutdown``). Its REST API may need half a second before that. So the hook does
the work, while Patroni's process is paused (SIGSTOP). The steps and their reasons are in docs/explanation/failover.md, "Planned moves".

* PostgreSQL's fast shutdown ends only when the connected standbys have everything, the last checkpoint included.
* Patroni continues when the successor is a Service endpoint. The pod's network exists until then, so the old address refuses clients at once.
  Patroni then tries to release the lock, and finds that it no longer holds it.
* After anything unexpected Patroni continues at once, and stops as it always does.
* kube-proxy changes a Service at most once a second. So the old primary leaves the Service a third of a second before its sessions end. Clients
  still write during that time. When kube-proxy may change the Service again, the successor should be ready.
"""

from __future__ import annotations

import subprocess
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from sos_constructs.runtime.deadline import TooLong, limit, within
from sos_constructs.runtime.kube_api import Conflict, Kube, KubeError
from sos_constructs.runtime.log import log
from sos_constructs.runtime.process import Kill, send

from ..dcs import Dcs, delete_leader
from ..executor.api_server import write
from ..executor.processes import Processes
from ..members import is_ending, remove_member
from ..psql import SqlError, of_patroni
from ..timing import Timing

CHECKPOINT_SECONDS = 20
"""Time limit for the first of two checkpoints. Clients still write during it. It leaves little for the last one, the shutdown's."""
SUCCESSOR_SECONDS = 3.0
"""Time limit for a successor to get the label ``primary``. It takes half a second."""
SERVICE_SECONDS = 1.5
"""Time from the label until every kube-proxy knows it: it changes a Service at most once a second."""
SERVICE_AHEAD_SECONDS = 0.3
"""Time from leaving the Service until the client sessions end. The successor gets its label 0.3 to 0.9 s after that (15 deletions, load 6).
A label that comes within kube-proxy's second costs nothing. A later one can cost the same time once more, because kube-proxy learns of each
Service separately."""
HELD_ANSWER_SECONDS = 1.0
"""Time limit for each answer of the API server while Patroni is paused. Its server still takes writes then, so all calls together must end
before the lock expires."""
CONTROL_SECONDS = 2.0
"""Time limit, in seconds, for pg_controldata. It reads one small file, but perhaps from a disk that hangs, while Patroni is paused."""
TRIES = 3
ASK_SECONDS = 0.1


def hand_over(
    kube: Kube, config: dict[str, Any], patroni_file: Path, close: Callable[[], None], not_before: float, proc: Path = Path("/proc"), kill: Kill = send
) -> None:
    """Tell Patroni to stop, pause it, stop PostgreSQL, and release the lock.

    :param config: the content of Patroni's configuration file.
    :param close: closes the server to clients and ends their sessions.
    :param not_before: monotonic time from which kube-proxy may change the Service again. It has just changed it, because the pod is ending.
    """
    processes = Processes.find(config, patroni_file, proc, kill)
    if processes is None:
        return
    dcs, seconds = Dcs(kube.within(HELD_ANSWER_SECONDS), config["scope"]), Timing.read(config).longest_hold

    def leave() -> None:
        # This also removes the REST address, so that the others do not wait two seconds for its answer. They learn of the address and of the lock
        # by two separate watches. So the address has to go well before the lock.
        pod = dcs.kube.metadata(f"pods/{config['name']}")
        if is_ending(pod):  # after a deletion by force, a new pod has the same name
            write(dcs.kube, remove_member(pod, config["kubernetes"]["role_label"]))

    checkpoint(config)
    time.sleep(max(0.0, not_before - time.monotonic()))
    processes.terminate_patroni()
    with processes.hold_patroni(seconds):
        try:
            with limit(seconds):
                if stop_server(leave, close, processes, config):
                    free_lock(dcs, config)
        except (KubeError, TooLong) as error:
            log("warning", "handover", str(error))


def stop_server(leave: Callable[[], None], close: Callable[[], None], processes: Processes, config: dict[str, Any]) -> dict[str, str]:
    """Leave the Service, turn the clients out, and shut PostgreSQL down (fast mode).

    Returns what pg_controldata reports then; empty when the server has not shut down cleanly in time. After a clean shutdown every connected standby
    has everything.

    :param leave: removes this pod from its Service.
    """
    ahead(leave)
    close()
    data = control_data(config) if processes.stop_server() else {}
    if data.get("Database cluster state") == "shut down":
        return data
    log("warning", "handover", "the server has not shut down cleanly in time: leaving the rest to Patroni")
    return {}


def ahead(leave: Callable[[], None]) -> None:
    """Leave the Service, then wait for kube-proxy while clients still write. When the API server does not answer, do neither."""
    for _ in range(TRIES):
        try:
            leave()
        except Conflict:  # the kubelet changes the pod, too
            continue
        except KubeError:
            return
        time.sleep(SERVICE_AHEAD_SECONDS)
        return


def free_lock(dcs: Dcs, config: dict[str, Any]) -> None:
    """Release the lock, then wait until the successor is a Service endpoint.

    :raises KubeError: when the API server does not answer, or the lock has changed meanwhile.
    """
    kubernetes, own = config["kubernetes"], config["name"]
    lock = dcs.lock()
    if lock.holder != own:
        return
    write(dcs.kube, delete_leader(lock))
    log("info", "handover", "the server has ended, and the lock is free")

    def staying(labels: dict[str, str]) -> list[str]:
        return [pod["name"] for pod in dcs.kube.pods(kubernetes["labels"] | labels) if pod["name"] != own and not is_ending(pod)]

    primary = {kubernetes["role_label"]: kubernetes["leader_label_value"]}
    if staying({}) and within(SUCCESSOR_SECONDS, ASK_SECONDS, lambda: bool(staying(primary))):
        time.sleep(SERVICE_SECONDS)


def checkpoint(config: dict[str, Any]) -> None:
    """Write a checkpoint while clients still write. Patroni does this before a switchover, but not when it ends itself."""
    try:
        of_patroni(config).query(f"SET statement_timeout = '{CHECKPOINT_SECONDS}s'; CHECKPOINT")
    except SqlError as error:
        log("warning", "handover", str(error))


def control_data(config: dict[str, Any]) -> dict[str, str]:
    """What pg_controldata reports of the data directory, by pg_controldata's own names; empty when it does not end in time."""
    command = [f"{config['postgresql']['bin_dir']}/pg_controldata", config["postgresql"]["data_dir"]]
    try:
        done = subprocess.run(command, capture_output=True, text=True, env={"LC_ALL": "C"}, timeout=CONTROL_SECONDS, check=False)
    except (OSError, subprocess.TimeoutExpired) as error:
        log("warning", "handover", f"pg_controldata: {type(error).__name__}")
        return {}
    return {name: value.strip() for name, colon, value in (line.partition(":") for line in done.stdout.splitlines()) if colon}
