"""``python3 -m agent check`` before a member starts, ``run`` beside it, and ``info SECTION`` for a person who looks at it."""

from __future__ import annotations

import os
import signal
import sys
import threading
import time
from functools import partial
from pathlib import Path

from sos_constructs.runtime.certificates import first_certificate
from sos_constructs.runtime.kube_api import in_pod
from sos_constructs.runtime.log import KnownError, log
from sos_constructs.runtime.loop import INTERVAL, Runner, keep
from sos_constructs.runtime.metrics import Metrics, Page, serve
from sos_constructs.runtime.volume import enlarge
from sos_constructs.runtime.works import Works

from .certificate import Renewal
from .declared import Declared, Folders, Pod
from .labels import Labels
from .member import Own
from .page import add
from .resp import Lines, ask
from .rolling import Rolling
from .settings import ANSWERS_INTERVAL, Settings, Watcher, forget_answers

STANDSTILL = 120.0
"""Seconds without a round after which the liveness probe fails, and the agent restarts."""
FAREWELL_SECONDS = 3.0
"""How long an agent that must stop waits for the server's container to say that the whole pod stops."""

DUTIES = frozenset({"member", "labels"})
"""Steps that every member needs, whatever is declared."""


def main(arguments: list[str]) -> int:
    """Run one verb of the command line; returns the exit code."""
    if arguments not in (["check"], ["run"]) and arguments[:1] != ["info"]:
        print("usage: python3 -m agent check|run|info [SECTION]", file=sys.stderr)
        return 2
    pod = Pod(os.environ["POD_NAME"], os.environ["POD_NAMESPACE"], os.environ["POD_IP"])
    folders = Folders(
        config=Path(os.environ["SOS_CONFIG_DIR"]),
        credentials=Path(os.environ["SOS_CREDENTIALS_DIR"]),
        runtime=Path(os.environ["SOS_RUNTIME_DIR"]),
        data=Path(os.environ["SOS_DATA_DIR"]),
        certificates=Path(os.environ["SOS_CERTIFICATES_DIR"]) if "SOS_CERTIFICATES_DIR" in os.environ else None,
    )
    if arguments == ["check"]:
        return check(folders)
    if arguments == ["run"]:
        run(pod, folders, int(os.environ["SOS_AGENT_PORT"]))
        return 0
    own = Own(pod, folders)
    print(*ask(own.declared.server(own.server.socket), ("INFO", *arguments[1:])))
    return 0


def check(folders: Folders) -> int:
    """Before the other containers start: say in one line what of the Secrets cannot be used."""
    try:
        if folders.tls:
            first_certificate(folders.tls)
        Declared(folders)
    except KnownError as error:
        log("error", "check", str(error))
        return 1
    return 0


def run(pod: Pod, folders: Folders, port: int) -> None:
    """Keep the member as it should be, until the pod has stopped."""
    own = Own(pod, folders, Lines())
    kube = in_pod(pod.namespace, timeout=3.0)

    def server_page(page: Page) -> None:
        own_page = Page("")
        add(own, own_page)
        page.take(own_page)

    metrics = Metrics(server_page)
    stop = threading.Event()
    signal.signal(signal.SIGTERM, lambda _number, _frame: stop.set())
    serve(metrics, port, stale_after=STANDSTILL)
    threading.Thread(target=keep, args=("member", metrics, own.look), kwargs={"wait": own.hold.rest}, daemon=True).start()
    threading.Thread(target=keep, args=("events", metrics, lambda: own.events.listen(own.declared.watcher(own.sentinel.socket)), 0), daemon=True).start()
    threading.Thread(target=keep, args=("answers", metrics, partial(forget_answers, own, Lines()), ANSWERS_INTERVAL), daemon=True).start()
    threading.Thread(target=own.hold.watch, daemon=True).start()
    threading.Thread(target=keep, args=("labels", metrics, Labels(own, lambda: kube, port).look), daemon=True).start()
    steps = [
        Runner("settings", Settings(own, Lines()), resync=INTERVAL),
        Runner("sentinel", Watcher(own), resync=INTERVAL),
        Runner("rolling", Rolling(own, lambda: kube), resync=INTERVAL),
        Runner("volume", lambda: enlarge(kube, f"data-{pod.name}", own.declared.storage)),
    ]
    if folders.tls:
        steps.insert(0, Runner("certificate", Renewal(own, folders.tls, metrics.certificate), resync=INTERVAL))
    works = Works(pod.name, os.environ.get("SOS_AGENT_DIGEST", ""), DUTIES)
    log("info", "agent", "started", code=os.environ.get("SOS_AGENT_DIGEST", ""))
    while not stop.wait(INTERVAL):
        mounted = folders.digest()
        for step in steps:
            step.round(metrics, mounted)
        metrics.round()
        works.round(metrics, kube)
    _see_off(own.server.folder)


def _see_off(folder: Path) -> None:
    """When the whole pod stops, this container gets its signal at once, but the server must still hand over."""
    until = time.monotonic() + FAREWELL_SECONDS
    while time.monotonic() < until or ((folder / "leaving").exists() and not (folder / "left").exists()):
        time.sleep(0.1)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
