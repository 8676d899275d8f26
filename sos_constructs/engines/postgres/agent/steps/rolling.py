"""Replaces pods that have an old template: standbys first, one at a time, then the primary, once.

The StatefulSet's update strategy is OnDelete. Kubernetes' own rolling update follows ordinals, not roles, so it may move the primary twice. It also
waits for ever behind a pod that does not become ready, even after the template is corrected (Kubernetes issue 67250). Here the primary's agent
evicts the pods. Evictions respect the disruption budget.

The primary hands over by its own shutdown (hooks/handover.py). The lock is released only when the connected standbys have the last record. Only a
standby with every acknowledged commit may take it.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from sos_constructs.runtime.kube_api import Conflict, Kube
from sos_constructs.runtime.log import log
from sos_constructs.runtime.progress import Progress
from sos_constructs.runtime.works import has_reported

from ..dcs import Dcs
from ..executor.api_server import evict
from ..member import Member
from ..members import STANDBY_LEADER, is_ending
from ..patroni_api import Status
from .standbys import Standby, lacking, standbys

REVISION = "controller-revision-hash"


@dataclass(frozen=True)
class Pod:
    """What the order of replacement depends on, of one pod."""

    name: str
    revision: str
    ready: bool
    going: bool
    """It is being terminated."""
    works: bool = True
    """Its agent has reported that its code works (works.py)."""
    uid: str = ""
    database_ready: bool = False
    """Its container ``postgres`` is ready, whatever the others do."""

    @classmethod
    def read(cls, item: dict[str, Any]) -> Pod:
        """Read it from the API server's object."""
        metadata, status = item["metadata"], item.get("status", {})
        ready = any(condition["type"] == "Ready" and condition["status"] == "True" for condition in status.get("conditions", []))
        database_ready = any(each["name"] == "postgres" and each["ready"] for each in status.get("containerStatuses", []))
        works = has_reported(metadata.get("annotations", {}))
        return cls(metadata["name"], metadata.get("labels", {}).get(REVISION, ""), ready, is_ending(metadata), works, metadata.get("uid", ""), database_ready)


@dataclass(frozen=True)
class Act:
    """The next action: the pod to evict, or an empty string for waiting, and the reason."""

    pod: str
    reason: str


def next_act(own: str, wanted: list[str], revision: str, pods: list[Pod], found: Mapping[str, Standby], mode: object) -> Act | None:
    """The next action of a rolling update; None when every pod has the new revision.

    :param own: this pod, which is the primary's.
    :param wanted: the names of all pods that should exist, by ordinal.
    :param revision: the StatefulSet's newest revision.
    :param found: the standbys that PostgreSQL knows, by name.
    :param mode: Patroni's ``synchronous_mode``.
    """
    there = {pod.name: pod for pod in pods if pod.name in wanted}
    outdated = [there[name] for name in reversed(wanted) if name in there and there[name].revision != revision]
    if not outdated:
        return None
    # Another container of the old template, such as an exporter with a wrong image, may keep every pod from being ready. Only this update can mend that.
    serving = {pod.name for pod in there.values() if not pod.going and (pod.ready or (pod in outdated and pod.database_ready))}
    for pod in outdated:
        if pod.name != own and not pod.ready and not pod.going:
            # Since Patroni 4.1 a standby that has much to replay is not ready, but it may stream and acknowledge commits. It is replaced only
            # while every other standby is ready and streams.
            rest = set(wanted) - {own, pod.name}
            if pod.name not in found or not found[pod.name].streaming:
                return Act(pod.name, "has an old template and is not ready")
            if rest <= serving and not lacking(found, rest, mode):
                return Act(pod.name, "has an old template and is not ready; all others stream")
    for name in wanted:
        if name not in there:
            return Act("", f"{name} has no pod")
        if name not in serving:
            return Act("", f"{name} is {'being terminated' if there[name].going else 'not ready'}, with the {_which(there[name], revision)} template")
        if there[name].revision == revision and not there[name].works:
            return Act("", f"the agent of {name} has not reported yet that its code works")
    if why := lacking(found, set(wanted) - {own}, mode):
        return Act("", why)
    for pod in sorted(outdated, key=lambda pod: pod.works):  # first the pod on which other new code does not work
        if pod.name != own:
            return Act(pod.name, "a standby with an old template; all others stream")
    others = "every standby has the new template and has caught up, so one of them takes over" if len(wanted) > 1 else "there is no other member"
    return Act(own, f"the primary has an old template; {others}")


def _which(pod: Pod, revision: str) -> str:
    return "new" if pod.revision == revision else "old"


class Rolling:
    """The step ``rolling``."""

    def __init__(self, connect: Callable[[Member], Kube] = Member.kube, progress: Progress | None = None) -> None:
        self._connect, self._progress = connect, progress or Progress()
        self._under_way = False

    def __call__(self, member: Member, status: Status) -> None:
        """On the primary: do the next action of a rolling update, if there is one and it is allowed now.

        :raises NotYet: when the update has made no progress for too long.
        """
        if status.role not in ("primary", STANDBY_LEADER) or not status.running:
            self._end()
            return
        kube, own = self._connect(member), member.pod.name
        name = own.rpartition("-")[0]
        stateful_set = kube.stateful_set(name)
        spec, state = stateful_set["spec"], stateful_set.get("status", {})
        if spec.get("updateStrategy", {}).get("type") != "OnDelete" or state.get("observedGeneration") != stateful_set["metadata"]["generation"]:
            return
        if state.get("updatedReplicas") == spec["replicas"] and state.get("replicas") == spec["replicas"]:
            if self._under_way:
                log("info", "rolling", "every member has the newest template")
            self._end()
            return
        declared = member.declared()
        wanted = [f"{name}-{ordinal}" for ordinal in range(spec["replicas"])]
        # no commit waits in a standby cluster
        mode = declared.patroni["bootstrap"]["dcs"]["synchronous_mode"] if status.role == "primary" else False
        pods = [Pod.read(item) for item in kube.pod_objects(declared.patroni["kubernetes"]["labels"])]
        act = Act("", "Patroni is paused") if status.paused else next_act(own, wanted, state["updateRevision"], pods, standbys(member.psql(declared)), mode)
        if act is None:
            return
        self._under_way = True
        if act.pod and Dcs(kube, declared.patroni["scope"]).lock().holder != own:
            act = Act("", "this member no longer holds the lock")
        if not act.pod:
            self._progress.waits(act.reason)
            return
        try:
            evict(kube, act.pod, next(pod.uid for pod in pods if pod.name == act.pod))
        except Conflict:
            self._progress.waits("the disruption budget allows no eviction now")
            return
        log("info", "rolling", "replacing a pod", pod=act.pod, reason=act.reason)
        self._progress.made()

    def _end(self) -> None:
        self._progress.made()
        self._under_way = False
