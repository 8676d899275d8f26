"""Runs the rounds of the fast failover in their own thread. Also cuts a new pod off when its predecessor's flag still counts."""

from __future__ import annotations

import json
from collections import Counter

from sos_constructs.runtime.files import DeclaredError
from sos_constructs.runtime.kube_api import KubeError, NotFound
from sos_constructs.runtime.log import log
from sos_constructs.runtime.metrics import Page

from ..declared import Declared
from ..member import Member
from .cut import UNKNOWN, About, Cut
from .evidence import Renewals
from .fast import STEPS, Agent
from .surroundings import dcs_of, surroundings

IDLE = 5.0
"""Seconds between two checks whether the option was added."""


class Failover:
    """The loop ``failover``: the rounds of the fast failover. Without the option it only checks whether the option was added."""

    def __init__(self, member: Member) -> None:
        self._member = member
        self._agent: Agent | None = None
        self._steps: Counter[str] = Counter()

    def show(self, page: Page) -> None:
        """Add to the agent's metrics what only an agent with this option has."""
        for step, number in sorted(self._steps.items()):  # from 0 on: Prometheus needs an earlier value to see the first step
            page.add("failover_steps_total", "counter", "Steps of the fast failover that this agent took.", {"step": step}, number)
        if self._agent is not None:
            cut_off = self._agent.cut.about() is not None
            page.add("cut_off", "gauge", "Whether the fast failover keeps this standby from its primary.", {}, cut_off)

    def __call__(self) -> float:
        """One round. Returns the seconds until the next one."""
        declared, detect = self._member.declared(), declared_detect(self._member)
        if self._agent is None and (detect is not None or cut_of(self._member).about() is not None):
            self._steps.update(dict.fromkeys(STEPS, 0))
            self._agent = new_agent(self._member, declared, self._steps)
        if self._agent is None:
            return IDLE
        around = surroundings(self._member, declared, self._agent.dcs)
        if detect is None:
            self._agent.stop(around)
            self._agent = None
            return IDLE
        self._agent.detect = detect
        return self._agent.round(around)


def keep_promise(member: Member) -> None:
    """Before a new pod's server starts: cut it off, if a flag of its predecessor still counts.

    Such a flag says that this standby is cut off. If the API server does not answer, the standby starts cut off as well. Then the agent finds out
    whether the flag counts, and reconnects it.
    """
    if declared_detect(member) is None:
        return
    about: About | None = None
    try:
        lock = dcs_of(member, member.declared()).lock()
        if member.pod.name in lock.flagged:
            about = About(lock.holder, lock.renewed)
    except NotFound:
        pass  # a new cluster
    except (KubeError, KeyError):
        about = UNKNOWN
    if about is not None:
        cut_of(member).begin(about)
        log("warning", "failover", "begins cut off", leader=about.leader or "unknown")


def declared_detect(member: Member) -> float | None:
    """The option ``detect``, in seconds; None without fast failover.

    :raises DeclaredError: when the mounted file cannot be read.
    """
    try:
        return float(json.loads((member.config_dir / "failover.json").read_text())["detect"])
    except FileNotFoundError:
        return None
    except (ValueError, KeyError, TypeError) as error:
        raise DeclaredError(f"ConfigMap file failover.json: {type(error).__name__}") from None


def cut_of(member: Member) -> Cut:
    """The cut of this pod's standby."""
    return Cut(member.cut_file.parent)


def new_agent(member: Member, declared: Declared, steps: Counter[str]) -> Agent:
    """A new agent, which has seen no renewal yet.

    :param steps: where it counts its steps.
    """
    return Agent(
        pod=member.pod.name,
        detect=0.0,
        dcs=dcs_of(member, declared),
        cut=cut_of(member),
        renewals=Renewals(),
        count=lambda step: steps.update([step]),
    )
