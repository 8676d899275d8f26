"""What this member knows: the leader lock, the pods of all members, and its own server. Each fact has an age.

The inputs bring it (inputs.py). A rule reads one :class:`View`, which does not change. docs/explanation/agent.md draws the loop.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any, Generic, TypeVar

from .dcs import Lock
from .lock_record import LockRecord
from .members import is_out
from .patroni_api import Status
from .timing import Timing

FRESH = 5.0
"""Age, in seconds, up to which an answer of this pod's Patroni counts. It is asked twice a second."""

Answer = TypeVar("Answer", covariant=True)  # noqa: PLC0105  # the name says more


@dataclass(frozen=True)
class Question(Generic[Answer]):
    """A fact that costs a request. It is asked only when a rule needs it, and once for each view."""

    text: str


LOCK: Question[Lock] = Question("what does the API server say of the lock now?")
PAUSED: Question[bool | None] = Question("is Patroni paused? None where the API server does not answer")
WRITABLE: Question[bool] = Question("does this server take writes?")
ON_NEWEST_TIMELINE: Question[bool] = Question("does this standby stream on the newest timeline that it knows?")
LEADER_IS_SILENT: Question[bool] = Question("does neither Patroni nor PostgreSQL answer in the holder's pod?")


class Unanswered(Exception):
    """A rule needs an answer that its view does not have. The loop asks, and calls the rule again with a view that has it."""

    def __init__(self, question: Question[object]) -> None:
        super().__init__(question.text)
        self.question = question


@dataclass(frozen=True)
class PodView:
    """The pod of one member."""

    metadata: Mapping[str, Any]
    out_for: float
    """Seconds since it was first seen out of its Services; 0 for a pod that is in them."""


@dataclass(frozen=True)
class Server:
    """This pod's Patroni and its server, at the last look."""

    status: Status | None = None
    """None where Patroni does not answer."""
    closed: bool = False
    """Whether the fence rejects clients."""
    held: bool = False
    """Whether a hook has paused Patroni, or its container is about to end."""
    restartable: bool = False
    """Whether a Patroni that is killed now is started again beside its server."""
    silent_for: float = 0.0
    """Seconds for which Patroni has given no answer at all."""
    leads_for: float = 0.0
    """Seconds for which it has reported a running primary."""
    age: float = 0.0
    """Seconds since that look."""

    @property
    def leads(self) -> bool:
        """Whether Patroni has just reported a running primary."""
        return self.status is not None and self.status.leads and self.age < FRESH

    @property
    def lets_in(self) -> bool:
        """Whether the server has just streamed and accepted clients."""
        return self.status is not None and self.status.streaming and not self.closed and self.age < FRESH


@dataclass(frozen=True)
class View:
    """Everything at one moment."""

    own: str
    """Name of this pod."""
    lock: Lock
    pods: tuple[PodView, ...] = ()
    server: Server = field(default_factory=Server)
    timing: Timing = field(default_factory=Timing)
    role_label: str = "role"
    now: float = 0.0
    """Monotonic time."""
    answers: Mapping[Question[Any], Any] = field(default_factory=dict)

    def answer(self, question: Question[Answer]) -> Answer:
        """What was found out.

        :raises Unanswered: when nobody has asked yet.
        """
        if question not in self.answers:
            raise Unanswered(question)
        found: Answer = self.answers[question]
        return found

    @property
    def leaders_pod(self) -> Mapping[str, Any]:
        """The metadata of the pod that holds the lock; empty when none is known."""
        return next((pod.metadata for pod in self.pods if pod.metadata["name"] == self.lock.holder), {})


class Known:
    """Takes note of what the inputs bring. Several threads use it."""

    def __init__(self, own: str, clock: Callable[[], float] = time.monotonic) -> None:
        self.own, self.clock, self.lock = own, clock, LockRecord(clock)
        self._pods: dict[str, tuple[Mapping[str, Any], float | None]] = {}
        """The metadata of each pod, and since when it is out of its Services."""
        self._server = Server(), float("-inf")
        self._mutex, self._news = threading.Lock(), threading.Event()

    def saw_lock(self, metadata: Mapping[str, Any]) -> None:
        """The lock's object, after a change."""
        self.lock.saw(metadata)
        self._news.set()

    def saw_pod(self, metadata: Mapping[str, Any]) -> None:
        """A pod that is new or has changed."""
        with self._mutex:
            self._pods[metadata["name"]] = self._with_age(metadata)
        self._news.set()

    def saw_pods(self, pods: Iterable[Mapping[str, Any]]) -> None:
        """All pods that there are now, after a change by this agent. That is no news: a change without effect must not be repeated at once."""
        with self._mutex:
            self._pods = {metadata["name"]: self._with_age(metadata) for metadata in pods}

    def saw_server(self, server: Server) -> None:
        """This pod's Patroni and server, after a look."""
        before, self._server = self._server[0], (server, self.clock())
        if (server.leads, server.lets_in) != (before.leads, before.lets_in):
            self._news.set()

    def wait(self, seconds: float) -> None:
        """Return when an input has brought something since the last call, or after so many seconds."""
        self._news.wait(seconds)
        self._news.clear()

    def view(self, config: Mapping[str, Any]) -> View:
        """Everything that is known now.

        :param config: the content of Patroni's configuration file.
        """
        now, (server, looked) = self.clock(), self._server
        with self._mutex:
            pods = tuple(PodView(metadata, 0.0 if since is None else now - since) for metadata, since in self._pods.values())
        return View(self.own, self.lock.seen(), pods, replace(server, age=now - looked), Timing.read(config), config["kubernetes"]["role_label"], now)

    def _with_age(self, metadata: Mapping[str, Any]) -> tuple[Mapping[str, Any], float | None]:
        _, since = self._pods.get(metadata["name"], (None, None))
        return metadata, (self.clock() if since is None else since) if is_out(metadata) else None
