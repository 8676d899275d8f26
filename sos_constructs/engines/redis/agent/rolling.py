"""Replaces pods that have an old template: replicas first, one at a time, the primary last. It hands over before it stops.

The StatefulSet's update strategy is OnDelete: Kubernetes' own rolling update knows no roles, so it may move the primary twice.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from sos_constructs.runtime.kube_api import Conflict, Kube
from sos_constructs.runtime.log import log
from sos_constructs.runtime.progress import Progress
from sos_constructs.runtime.works import has_reported

from .configuration import quorum
from .decide import holds
from .member import Own
from .view import Word


@dataclass(frozen=True)
class Pod:
    """What the order of replacement depends on, of one pod."""

    name: str
    is_old: bool
    ready: bool
    works: bool = True
    """Its agent has reported that its code works."""

    @classmethod
    def read(cls, item: dict[str, Any], revision: str) -> Pod:
        """Read it from the API server's object."""
        metadata, conditions = item["metadata"], item.get("status", {}).get("conditions", [])
        ready = any(each["type"] == "Ready" and each["status"] == "True" for each in conditions)
        return cls(metadata["name"], metadata["labels"].get("controller-revision-hash") != revision, ready, has_reported(metadata.get("annotations", {})))


def next_pod(own: str, wanted: Sequence[str], pods: Sequence[Pod], in_sync: Collection[str], words: Mapping[str, Word]) -> tuple[str, str]:
    """Which pod to replace now, and why; an empty name for waiting, two empty texts when every pod has the new template.

    An old replica that is not ready goes first. While it has the primary's data it waits for the others all the same: on a busy node one late probe
    makes a healthy pod not ready.

    :param own: this pod, which is the primary's.
    :param pods: without those that are being terminated.
    :param in_sync: the members that have the primary's data.
    :param words: of the Sentinels that answer, by member.
    """
    there = {pod.name: pod for pod in pods}
    old = [there[name] for name in reversed(wanted) if name in there and there[name].is_old]
    if not old:
        return "", ""
    pod = min(old, key=lambda pod: (pod.name == own, pod.ready, pod.name in in_sync))
    is_unready = pod.name != own and not pod.ready
    others = [name for name in wanted if name != pod.name or not is_unready]
    if reason := _counts_removed([words[name] for name in others if name in words], len(wanted)):
        return "", reason
    if is_unready and pod.name not in in_sync:
        return pod.name, "has an old template, and does not replicate"
    for name in others:
        if name not in there or not (there[name].ready or (is_unready and there[name].is_old)):  # the old template may be why
            return "", f"{name} is not ready"
        if not there[name].is_old and not there[name].works:
            return "", f"the agent of {name} has not reported yet that its code works"
        if name not in in_sync:
            return "", f"{name} has not copied the primary's data yet"
    return pod.name, "the primary has an old template, and all others have the new one" if pod.name == own else "a replica with an old template"


def _counts_removed(words: Collection[Word], members: int) -> str:
    """Why no member may go after others were removed; empty when one may. While a Sentinel counts those, all that stay are its only majority."""
    if any(word.peers >= members for word in words):
        return "a Sentinel has not forgotten the members that were removed yet"
    if any(word.quorum > quorum(members) for word in words):  # as the primary it would need all replicas for each write, too
        return "the kubelet has not brought every member the new number of members yet"
    return ""


class Rolling:
    """The step ``rolling``."""

    def __init__(self, own: Own, connect: Callable[[], Kube], progress: Progress | None = None) -> None:
        self._own, self._connect, self._progress = own, connect, progress or Progress()

    def __call__(self) -> None:
        """On the primary: replace the next pod, if there is one and it is allowed now.

        :raises NotYet: when the update has made no progress for too long.
        """
        own = self._own
        if not holds(own.view):
            self._progress.made()
            return
        kube, name = self._connect(), own.pod.installation
        stateful_set = kube.stateful_set(name)
        revision = stateful_set.get("status", {}).get("updateRevision", "")
        if stateful_set.get("status", {}).get("observedGeneration") != stateful_set["metadata"]["generation"]:
            return
        items = {item["metadata"]["name"]: item for item in kube.pod_objects(dict(own.declared.labels))}
        pods = [Pod.read(item, revision) for item in items.values() if "deletionTimestamp" not in item["metadata"]]
        in_sync = {member.name for member in own.view.members if member.server and member.server.in_sync}
        wanted = [f"{name}-{number}" for number in range(stateful_set["spec"]["replicas"])]
        words = {member.name: member.word for member in own.view.members if member.word}
        pod, reason = next_pod(own.pod.name, wanted, pods, in_sync, words)
        if pod:
            try:
                kube.evict(pod, items[pod]["metadata"]["uid"])
                log("info", "rolling", "replacing a pod", pod=pod, reason=reason)
                self._progress.made()
                return
            except Conflict:
                reason = "the disruption budget allows no eviction now"
        if reason:
            self._progress.waits(reason)
        else:
            self._progress.made()
