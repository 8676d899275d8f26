"""Where the view comes from: two watches of the API server, a look at this pod's Patroni, and the answers to the rules' questions. They decide nothing."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from sos_constructs.runtime.kube_api import KubeError

from . import marks
from .clients import Clients
from .executor import pg_hba
from .failover.evidence import is_silent
from .members import address_of, selector
from .patroni_api import Patroni, PatroniError, PatroniSilent, Status
from .view import LEADER_IS_SILENT, LOCK, ON_NEWEST_TIMELINE, PAUSED, WRITABLE, Known, Question, Server, View

WATCH_SECONDS = 20.0
"""Length of one watch of the API server, in seconds. A connection that is broken unnoticed is noticed a few seconds after that."""
ANSWER_SECONDS = 1.0
"""For Patroni's status. A slower answer counts as none only where the lock is late as well."""
QUICK_SECONDS = 0.5
"""For Patroni to say anything at all."""
GAP = 5.0
"""Longest pause, in seconds, between two looks: one that comes later has stood still itself, and starts counting again."""

# True when the stream is on the newest timeline that this server knows. Take a former primary with writes that its successor does not have. Until
# Patroni rewinds it, it streams again and again for some hundredths of a second: the log from before the two timelines parted. This is not the
# successor's stream. The check can tell, because the file of the successor's timeline is the first thing that a standby receives.
NEWEST_TIMELINE = """SELECT coalesce(max(('x' || pg_catalog.left(name, 8))::bit(32)::int), 0) <= (SELECT received_tli FROM pg_catalog.pg_stat_wal_receiver)
FROM pg_catalog.pg_ls_waldir() WHERE name ~ '^[0-9A-F]{8}[.]history$'"""


def watch_lock(known: Known, clients: Clients) -> None:
    """First input: the leader lock, after every change."""
    for lock in clients.kube.watch_config_map(f"{clients.config['scope']}-leader", WATCH_SECONDS):
        known.saw_lock(lock)


def watch_pods(known: Known, clients: Clients) -> None:
    """Second input: the pods of all members, after every change."""
    for pod in clients.kube.watch_pods(selector(clients.config), WATCH_SECONDS):
        known.saw_pod(pod)


class Duration:
    """For how long something has been true at every look, without a gap between the looks."""

    def __init__(self, clock: Callable[[], float]) -> None:
        self._clock, self._since, self._last = clock, 0.0, float("-inf")
        self.lasts = False

    def look(self, *, true: bool) -> float:
        """Seconds; 0 where it is not true."""
        now = self._clock()
        if not (true and self.lasts) or now - self._last > GAP:
            self._since = now
        self._last, self.lasts = now, true
        return now - self._since


class ServerWatch:
    """Third input: this pod's Patroni, and the files that say what may be done with it."""

    def __init__(self, known: Known) -> None:
        self._known, self._silent, self._leads = known, Duration(known.clock), Duration(known.clock)

    def look(self, clients: Clients) -> PatroniError | None:
        """Take note of the server. Returns why Patroni did not answer, if it did not."""
        patroni, folder = clients.patroni, clients.folder
        status, problem = self._ask(patroni)
        server = Server(
            status=status,
            # Patroni asks its server before it reports a status. So a server that hangs must not count as a Patroni that does.
            silent_for=self._silent.look(true=isinstance(problem, PatroniSilent) and patroni.is_silent(QUICK_SECONDS)),
            leads_for=self._leads.look(true=status is not None and status.leads),
            closed=pg_hba.is_closed(folder),
            held=marks.is_held(folder),
            restartable=(folder / marks.RESTARTABLE).exists(),
        )
        self._known.saw_server(server)
        return problem

    def _ask(self, patroni: Patroni) -> tuple[Status | None, PatroniError | None]:
        """What Patroni says, or why it says nothing. One that was silent last time is asked briefly first."""
        if self._silent.lasts and patroni.is_silent(QUICK_SECONDS):
            return None, PatroniSilent("GET /liveness: no answer")
        try:
            return patroni.health(ANSWER_SECONDS), None
        except PatroniError as error:
            return None, error


def ask(question: Question[object], view: View, known: Known, clients: Clients) -> object:
    """The answer to a rule's question.

    :raises SqlError: when PostgreSQL is asked and does not answer.
    """
    ways: dict[Question[Any], Callable[[], object]] = {
        LOCK: lambda: known.lock.read(lambda: clients.dcs.metadata("leader")),
        PAUSED: lambda: _is_paused(clients),
        WRITABLE: lambda: clients.psql.query(pg_hba.STANDBY) == [["f"]],
        ON_NEWEST_TIMELINE: lambda: clients.psql.query(NEWEST_TIMELINE) == [["t"]],
        LEADER_IS_SILENT: lambda: is_silent(clients.config, address_of(view.leaders_pod)),
    }
    return ways[question]()


def _is_paused(clients: Clients) -> bool | None:
    try:
        return clients.dcs.is_paused()
    except KubeError:
        return None
