"""The ``preStop`` hook of the container ``postgres``: wait for the quorum to shrink, then hand over (hooks/handover.py).

It matters when a primary and another voter are removed at once, for example when five members become three. A commit needs one acknowledgement
from the four voters. So a successor needs the votes of all four, because any one of them may be the only one with the last commit. One of them does
not come back. No row would be lost, but no member could become primary until there are five again (seen on a cluster).
So the hook waits, before the container's SIGTERM, until Patroni has removed the others that end from the quorum. Patroni does so in one of its next
rounds. When no other member ends, the hook does not wait.
"""

from __future__ import annotations

import json
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

from sos_constructs.runtime.deadline import TooLong, limit
from sos_constructs.runtime.kube_api import Kube, KubeError, NotFound
from sos_constructs.runtime.log import log

from ..dcs import Dcs
from ..marks import ENDING, HURRY, RESTARTABLE
from ..members import is_ending
from .closing import close_in_time
from .handover import hand_over

LONGEST = 30.0
"""Longest wait for the quorum, in seconds: ten rounds of Patroni's loop, at its default of 3 s."""
HANDOVER_SECONDS = 45.0
"""Seconds of the grace period that are kept for the handover: 20 for a checkpoint, 11 while Patroni is paused, and some for Patroni's own end."""
OWN_PART = 2 / 3
"""Part of the grace period after which this hook ends, whatever it waits for. The rest is for Patroni, which then stops the server by itself. What
is not done when the grace period ends is killed, and then the lock must expire."""
LEAST_SECONDS = 10.0
"""Grace period, in seconds, below which nothing is handed over: Patroni stops the server at once, as after a deletion by force."""
SERVICE_AGAIN_SECONDS = 0.8
"""Seconds from the start of this program until the pod may leave the Service. kube-proxy has just changed the Service because of the pod's
deletion, and does so at most once a second. The program starts at least a quarter of a second after the deletion."""


def leave(
    kube: Kube,
    patroni_file: Path,
    clock: Callable[[], float] = time.monotonic,
    sleep: Callable[[float], None] = time.sleep,
    stop: Callable[[Kube, dict[str, Any], Path, Callable[[], None], float], None] = hand_over,
) -> None:
    """Return when this member may stop. On the holder of the lock, the server has been stopped then.

    :param patroni_file: Patroni's configuration file.
    :param stop: the handover.
    """
    config, not_before = json.loads(patroni_file.read_text()), clock() + SERVICE_AGAIN_SECONDS
    (patroni_file.parent / ENDING).touch()  # from here on the server ends, whatever happens to Patroni
    (patroni_file.parent / RESTARTABLE).unlink(missing_ok=True)
    try:
        left = seconds_left(kube, config["name"])
        if left < LEAST_SECONDS:
            (patroni_file.parent / HURRY).touch()
            return
        with limit(left * OWN_PART):
            if left > HANDOVER_SECONDS:
                wait_for_voters(kube, config, clock, sleep, min(LONGEST, left - HANDOVER_SECONDS))
            dcs = Dcs(kube, config["scope"])
            if dcs.lock().holder == config["name"] and not dcs.is_paused():
                stop(kube, config, patroni_file, partial(close_in_time, patroni_file.parent, config), not_before)
    except (KubeError, TooLong) as error:
        log("warning", "pre_stop", str(error))


def wait_for_voters(kube: Kube, config: dict[str, Any], clock: Callable[[], float], sleep: Callable[[float], None], longest: float) -> None:
    """Wait until the other members that end have left the quorum, at most ``longest`` seconds.

    :raises KubeError: when the API server does not answer.
    """
    until, told = clock() + longest, False
    while clock() < until:
        waits_for = leaving_voters(kube, config["name"], config["scope"], config["kubernetes"]["labels"])
        if not waits_for:
            return
        if not told:
            log("info", "pre_stop", "waiting until the other members that end have left the quorum", members=waits_for)
            told = True
        sleep(0.5)
    log("warning", "pre_stop", "not waiting any longer")


def leaving_voters(kube: Kube, own: str, scope: str, labels: dict[str, str]) -> list[str]:
    """The voters that are ending or gone while other members stay. Empty when this member does not hold the lock."""
    dcs = Dcs(kube, scope)
    if dcs.lock().holder != own:
        return []
    voters = dcs.voters().names
    staying = {pod["name"] for pod in kube.pods(labels) if not is_ending(pod)} - {own}
    return sorted(voters - staying) if staying else []


def seconds_left(kube: Kube, own: str) -> float:
    """The grace period, in seconds, with which the pod is being terminated; 0 where it is not.

    After a deletion by force the pod's object is gone, or already another pod's, and the container gets two seconds.
    """
    try:
        pod = kube.metadata(f"pods/{own}")
    except NotFound:
        return 0.0
    return float(pod.get("deletionGracePeriodSeconds", LONGEST + HANDOVER_SECONDS)) if is_ending(pod) else 0.0
