"""The loop: the inputs make a view, the rules decide from it, and the executor acts. docs/explanation/agent.md draws it.

It runs in two threads. The rules about this pod's server wait for nobody else, because a primary without its lock must be closed in time.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from typing import Any, Generic, TypeVar

from .actions import Action
from .clients import Clients
from .executor import Executor
from .inputs import ServerWatch, ask
from .members import selector
from .rules import dead_server, expiry, fence, hung_patroni, labels
from .view import Known, Question, Unanswered, View

AT_ONCE = 0.01
"""Seconds until the next look, after one in which the fence has learned something."""

Memory = TypeVar("Memory")


@dataclass
class Rule(Generic[Memory]):
    """A pure function, and what it wants to remember until the next look.

    :param name: in the logs.
    """

    name: str
    decide: Callable[[Memory, View], tuple[Memory, Sequence[Action]]]
    memory: Memory


class Loop:
    """Some rules that decide from the same view."""

    def __init__(self, known: Known, *rules: Rule[Any]) -> None:
        self._known, self._rules, self._executor = known, rules, Executor()

    def run(self, clients: Clients) -> bool:
        """Let each rule decide, and act on it. Returns whether there was something to do.

        A rule that fails holds up no other. Its error is raised after them.
        """
        view, acted, problems = self._known.view(clients.config), False, list[Exception]()
        answers: dict[Question[Any], object] = {}
        for rule in self._rules:
            with _noted(problems):
                for action in self._decide(rule, view, answers, clients):
                    acted = True
                    self._executor.do(rule.name, action, clients)
        if problems:
            raise problems[0]
        return acted

    def _decide(self, rule: Rule[Any], view: View, answers: dict[Question[Any], object], clients: Clients) -> Sequence[Action]:
        try:
            rule.memory, actions = rule.decide(rule.memory, replace(view, answers=dict(answers)))
        except Unanswered as needed:
            answers[needed.question] = ask(needed.question, view, self._known, clients)
            return self._decide(rule, view, answers, clients)
        return actions


@contextmanager
def _noted(problems: list[Exception]) -> Iterator[None]:
    try:
        yield
    except Exception as error:  # noqa: BLE001  # it is raised after the other rules
        problems.append(error)


class ServerLoop:
    """The thread ``fence``: looks at this pod's Patroni, closes or opens its server, and wakes or kills Patroni."""

    INTERVAL = 0.5
    """Seconds between two looks. A primary that demotes itself is a standby about two seconds later, so it is closed before that."""
    API_SECONDS = 1.0

    def __init__(self, known: Known) -> None:
        self._watch, self._fence = ServerWatch(known), Rule("fence", fence.decide, fence.Memory())
        self._loop = Loop(known, self._fence, Rule("hung", hung_patroni.decide, hung_patroni.NEVER), Rule("fence", dead_server.decide, dead_server.Memory()))

    def look(self, clients: Clients) -> float:
        """Returns the seconds until the next look.

        :raises PatroniError: when Patroni did not answer; whatever could be done without it has been done.
        """
        problem, before = self._watch.look(clients), self._fence.memory
        self._loop.run(replace(clients, kube=clients.kube.within(self.API_SECONDS)))
        if problem:
            raise problem
        return self.INTERVAL if self._fence.memory.role == before.role else AT_ONCE


class ClusterLoop:
    """The thread ``labels``: acts on the labels of pods, and on the lock of a leader that no longer renews it, as soon as an input brings something.

    This costs no request until something is wrong or a lock is about to expire.
    """

    INTERVAL, RESTING = 0.25, 1.0
    """Seconds between two looks while nothing is brought: near the end of the lock, which comes without any event, and otherwise."""
    API_SECONDS = 2.0

    def __init__(self, known: Known) -> None:
        self._known, self._loop = known, Loop(known, Rule("labels", labels.decide, None), Rule("expiry", expiry.decide, expiry.Memory()))

    def look(self, clients: Clients) -> float:
        """Returns the seconds until the next look."""
        kube = clients.kube.within(self.API_SECONDS)
        if self._loop.run(replace(clients, kube=kube)):
            self._known.saw_pods(kube.pods(selector(clients.config)))  # the watch brings no deletion, and may be late
            return self.INTERVAL
        lock = self._known.lock.seen()
        return self.RESTING if lock.ttl - lock.age > expiry.EARLY + self.RESTING else self.INTERVAL
