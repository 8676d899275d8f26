"""A requested switchover: pass the lock on as soon as the server has ended. Patroni runs this as part of ``before_stop``.

Patroni alone is slower. It checks once a second whether its server has written the last checkpoint, waits for another second, and frees the lock. Every
member but the candidate then sleeps for two seconds (patroni/ha.py, ``process_unhealthy_cluster``), while commits wait for it.

Here the hook stops the server while Patroni is paused. When the candidate reports that it has the last checkpoint, it has everything. Then the holder
gives it the lock: the candidate finds that it is the leader, and the others follow it at once. If no candidate was named, or the candidate lacks
something, the lock is freed and Patroni elects. After anything unexpected Patroni continues as always.
"""

from __future__ import annotations

import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

from sos_constructs.runtime.kube_api import Conflict, Kube, KubeError
from sos_constructs.runtime.log import log
from sos_constructs.runtime.process import Kill, send

from ..dcs import Dcs, cancel_failover, delete_leader, take_leader
from ..executor.api_server import write
from ..executor.processes import Processes
from ..members import remove_member
from ..patroni_api import PatroniError, of_member
from ..timing import Timing
from .handover import TRIES, stop_server

SOON = 5.0
"""A switchover that is scheduled for more than this many seconds later is not the reason why Patroni stops its server now."""
LOOK_SECONDS = 0.05
CANDIDATE_SECONDS = 0.5
"""Time limit, in seconds, for the candidate to report the last checkpoint. It confirmed it before the server ended; the answer takes some
hundredths of a second."""


@dataclass(frozen=True)
class Request:
    """The switchover that was requested."""

    candidate: str
    """The member that should become primary; empty when Patroni chooses."""


def requested(kube: Kube, config: dict[str, Any], now: Callable[[], datetime] = lambda: datetime.now(timezone.utc)) -> Request | None:
    """The switchover because of which Patroni is about to stop its server; None when the reason is another.

    :raises KubeError: when the API server does not answer.
    """
    own, dcs = config["name"], Dcs(kube, config["scope"])
    asked = dcs.failover()
    leader, candidate, scheduled = (asked.get(key) or "" for key in ("leader", "member", "scheduled_at"))
    if leader not in ("", own) or candidate == own or not (leader or candidate):
        return None
    if scheduled and (datetime.fromisoformat(scheduled) - now()).total_seconds() > SOON:
        return None
    if dcs.lock().holder != own or dcs.is_paused():
        return None
    return Request(candidate)


def switch_over(
    kube: Kube, config: dict[str, Any], patroni_file: Path, request: Request, close: Callable[[], None], proc: Path = Path("/proc"), kill: Kill = send
) -> None:
    """Stop PostgreSQL and give the lock to the candidate, or free it.

    :param close: closes the server to clients and ends their sessions.
    """
    processes = Processes.find(config, patroni_file, proc, kill)
    if processes is None:
        close()
        return
    dcs, own = Dcs(kube, config["scope"]), config["name"]

    def leave() -> None:
        write(kube, remove_member(kube.metadata(f"pods/{own}"), config["kubernetes"]["role_label"], second_label=False))

    with processes.hold_patroni(Timing.read(config).longest_hold):
        data = stop_server(leave, close, processes, config)
        if not data:
            return
        try:
            lock = dcs.lock()
            if lock.holder != own:
                return
            if request.candidate and is_voter(request.candidate, own, dcs) and has_everything(dcs.address(request.candidate), config, data):
                write(kube, take_leader(lock, request.candidate))
                log("info", "switchover", "the server has ended, and the lock is the candidate's", candidate=request.candidate)
                return
            if request.candidate:  # by Patroni's rules only the candidate would take the free lock, whatever data it has
                log("warning", "switchover", "the candidate does not have everything: Patroni elects", candidate=request.candidate)
                cancel_request(dcs)
            write(kube, delete_leader(lock))
            log("info", "switchover", "the server has ended, and the lock is free")
        except KubeError as error:
            log("warning", "switchover", str(error))


def cancel_request(dcs: Dcs) -> None:
    """Withdraw the request, also when another change of it comes first. As long as it stands, the lock must not be free.

    :raises KubeError: when the API server refuses or does not answer.
    """
    for _ in range(TRIES - 1):
        with suppress(Conflict):
            write(dcs.kube, cancel_failover(dcs.metadata("failover")))
            return
    write(dcs.kube, cancel_failover(dcs.metadata("failover")))


def is_voter(candidate: str, own: str, dcs: Dcs) -> bool:
    """Whether the candidate is one of the voters that acknowledge this primary's commits. Another member could have a different log."""
    voters = dcs.voters()
    return voters.leader == own and candidate in voters.names


def last_checkpoint(data: dict[str, str]) -> tuple[int, int]:
    """Timeline and position of the last checkpoint.

    :param data: what pg_controldata reports.
    """
    high, _, low = data["Latest checkpoint location"].partition("/")
    return int(data["Latest checkpoint's TimeLineID"]), (int(high, 16) << 32) + int(low, 16)


def has_everything(host: str, config: dict[str, Any], data: dict[str, str]) -> bool:
    """Whether the member at this address has the record of the last checkpoint. Everything that was ever committed comes before it in the log."""
    until, (timeline, place) = time.monotonic() + CANDIDATE_SECONDS, last_checkpoint(data)
    while host:
        try:
            found = of_member(config, host).received()
        except PatroniError as error:
            log("warning", "switchover", str(error))
            return False
        if found[0] == timeline and found[1] > place:
            return True
        if time.monotonic() > until:
            return False
        time.sleep(LOOK_SECONDS)
    return False
