"""``python3 -m agent render`` before Patroni starts, ``python3 -m agent run`` beside it, ``python3 -m agent leave FILE`` before it stops.

``python3 -m agent handover begin``, ``finish TOKEN`` and ``cancel`` are for people (steps/leaving.py).
"""

from __future__ import annotations

import os
import signal
import sys
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path
from types import FrameType, ModuleType

from sos_constructs.runtime.actions import Actions
from sos_constructs.runtime.files import DeclaredError
from sos_constructs.runtime.kube_api import in_pod
from sos_constructs.runtime.log import KnownError, log, say_as_first_process, words
from sos_constructs.runtime.loop import INTERVAL, Runner, keep
from sos_constructs.runtime.metrics import Metrics, serve
from sos_constructs.runtime.volume import enlarge
from sos_constructs.runtime.works import Works

from .clients import Clients
from .executor import pg_hba
from .hooks.pre_stop import leave
from .inputs import watch_lock, watch_pods
from .loop import ClusterLoop, ServerLoop
from .member import Member, Pod
from .patroni_api import Status
from .steps import leaving
from .steps.archive import Archive
from .steps.certificates import Renewal
from .steps.configuration import reconcile_databases, reconcile_member, reconcile_store, render
from .steps.owner_sql import Beside
from .steps.pooler_role import PoolerRole
from .steps.restarts import Restarts, Settled
from .steps.rolling import Rolling
from .steps.streaming import Streaming
from .view import Known

STANDSTILL = 300.0
"""Seconds without a round after which the liveness probe fails and the agent restarts. A few psql time-outs of 90 s fit into them."""

HOOKS = ("before_stop", "entry.__main__", "entry.takeover")
"""Modules that start later than this one, as processes of their own."""

DUTIES = frozenset({"watch", "lock", "pods", "fence", "labels"})
"""Steps that every member needs, whatever is declared (runtime/works.py)."""
ACTIONS = ("reinitialize", "restart")
"""What is counted: the agent does it to its member after a failure."""

STEPS: dict[str, Callable[..., None]] = {"databases": partial(reconcile_databases, run_sql=Beside()), "member": reconcile_member}


def main(arguments: list[str]) -> int:
    """Run one verb of the command line; returns the exit code."""
    if arguments[:1] == ["leave"] and len(arguments) == 2:
        say_as_first_process()
        leave(in_pod(), Path(arguments[1]))
        return 0
    member = Member(
        pod=Pod(os.environ["POD_NAME"], os.environ["POD_NAMESPACE"], os.environ["POD_IP"]),
        config_dir=Path(os.environ["SOS_CONFIG_DIR"]),
        credentials_dir=Path(os.environ["SOS_CREDENTIALS_DIR"]),
        runtime_dir=Path(os.environ["SOS_RUNTIME_DIR"]),
        socket_dir=os.environ["SOS_SOCKET_DIR"],
        # until its pod is replaced, new code runs with an older pod template: a variable that was added later needs a default
        state_dir=Path(os.environ.get("SOS_STATE_DIR", os.environ["SOS_RUNTIME_DIR"])),
        certificates_dir=Path(os.environ["SOS_CERTIFICATES_DIR"]) if "SOS_CERTIFICATES_DIR" in os.environ else None,
    )
    if arguments == ["render"]:
        try:
            render(member)
        except DeclaredError as error:
            log("error", "render", str(error))
            return 1
        for hook in HOOKS:
            import_module(f".{hook}", __package__)  # code that cannot be loaded must not reach a running server
        if failing_over := fast_failover():
            failing_over.keep_promise(member)
        return 0
    if arguments == ["run"]:
        run(member, int(os.environ["SOS_AGENT_PORT"]))
        return 0
    if arguments[:1] == ["handover"] and arguments[1:2] and arguments[1] in leaving.VERBS:
        say_as_first_process()
        try:
            leaving.VERBS[arguments[1]](member, *arguments[2:])
        except KnownError as error:
            print(error, file=sys.stderr)
            return 1
        return 0
    print("usage: python3 -m agent render|run|leave FILE|handover begin|finish TOKEN|cancel", file=sys.stderr)
    return 2


def run(member: Member, port: int) -> None:
    """Reconcile until SIGTERM. A step that fails is logged, counted and tried again after growing pauses; the other steps continue.

    :param port: where the metrics and the health check are served.
    """

    def stop(_number: int, _frame: FrameType | None) -> None:
        os._exit(0)  # an orderly exit aborts while a thread prints a line; files are always replaced as a whole, so none is left half-written

    signal.signal(signal.SIGTERM, stop)
    pg_hba.prepare(member.runtime_dir)  # an older version's render did not create the file
    actions = Actions(member.state_dir / "actions.json", ACTIONS)
    failing_over = fast_failover()
    failover = failing_over.Failover(member) if failing_over else None
    metrics = Metrics(actions.show, *([failover.show] if failover else []))
    serve(metrics, port, stale_after=STANDSTILL)
    known = Known(member.pod.name)
    for thread in (
        ("lock", partial(watch_lock, known)),
        ("pods", partial(watch_pods, known)),
        ("fence", ServerLoop(known).look),
        ("labels", ClusterLoop(known).look, known.wait),
    ):
        threading.Thread(target=repeat, args=(member, metrics, *thread), daemon=True).start()
    if failover:
        threading.Thread(target=keep, args=("failover", metrics, failover), daemon=True).start()
    runners = [Runner(name, step) for name, step in STEPS.items()]
    runners.append(Runner("store", partial(reconcile_store, settled=Settled()), resync=INTERVAL))
    runners.append(Runner("restarts", Restarts(), resync=INTERVAL))
    runners.append(Runner("streaming", Streaming(actions), resync=INTERVAL, longest_pause=INTERVAL))
    runners.append(Runner("pooler", PoolerRole()))
    if member.tls:
        runners.insert(0, Runner("certificate", Renewal(metrics.certificate), resync=INTERVAL))
    runners.append(Runner("rolling", Rolling(), resync=INTERVAL))
    runners.append(Runner("archive", Archive(), resync=INTERVAL))
    runners.append(Runner("volume", enlarge_volume))
    watch = Runner("watch", lambda _member, _status: None)
    log("info", "agent", "started", code=os.environ.get("SOS_AGENT_DIGEST", ""))
    works = Works(member.pod.name, os.environ.get("SOS_AGENT_DIGEST", ""), DUTIES)
    while True:
        try:
            situation = observe(member)
        except Exception as error:  # noqa: BLE001  # a mistake must not end the loop
            watch.note(words(error), metrics)
        else:
            watch.note("", metrics)
            for runner in runners:
                runner.round(metrics, situation, member, situation.status)
        metrics.round()
        works.round(metrics, member.kube())
        time.sleep(INTERVAL)


def fast_failover() -> ModuleType | None:
    """The module of the option ``failover``: only pods with that option have its code."""
    return import_module(".failover.rounds", __package__) if find_spec(".failover.rounds", __package__) else None


def repeat(member: Member, metrics: Metrics, name: str, look: Callable[[Clients], float | None], wait: Callable[[float], object] | None = None) -> None:
    """One thread of the loop (loop.py), for as long as the process lives. ``look`` and ``wait`` are those of :func:`keep`."""
    keep(name, metrics, lambda: look(Clients.read(member.kube(), member.patroni_file)), pause=0, wait=wait)


def enlarge_volume(member: Member, _status: Status) -> None:
    """The step ``volume``: every member enlarges its own claim."""
    enlarge(member.kube(), f"data-{member.pod.name}", member.declared().storage)


@dataclass(frozen=True)
class Situation:
    """What the steps depend on: a digest of the mounted files, and Patroni's state. When it changes, every step runs at once."""

    files: str
    status: Status


def observe(member: Member) -> Situation:
    """Read the mounted files and ask this pod's Patroni for its state. Both are cheap."""
    declared = member.declared()
    return Situation(declared.digest(), member.patroni(declared).status())


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
