"""The two labels by which the Services select pods: which pod must lose them, and which gets them back.

**The role** (``role: primary``) is Patroni's, and Patroni changes only its own pod's. So a dead primary's pod would stay a Service endpoint until
Kubernetes notices the dead node. Therefore the holder of the lock removes the role from every other pod, some tenths of a second before its own
pod gets it.

**The second label** belongs to the agents alone. Patroni labels its pod from its own view, and the view of a primary that was cut off is outdated.
When the cut ends, it tries once more to renew its former lock, fails, and sets the label ``primary`` again. Seen on a cluster: the new primary's
agent removed that label within 0.1 s. But kube-proxy followed a second later, and new connections went to a server that rejected them.
So an agent that removes the role from a former primary also changes this second label, until that server may answer clients again.

Every pod is created with the second label. So a Service that selects it finds the pods of an older template as well.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from ..actions import Patch
from ..members import OUT, SERVING, is_ending, is_out
from ..view import LOCK, PodView, View

ACQUIRED = 2.0
"""Seconds after the acquisition of the lock in which it proves by itself that its holder works. A frozen server holds its lock as well, until it
expires."""


def decide(_memory: None, view: View) -> tuple[None, list[Patch]]:
    """The changes, if the API server confirms who holds the lock.

    The pods were read before the lock is read here. If a pod becomes the primary after that, it has changed, and the API server refuses the
    patch. The other order once removed the label from the new primary.
    """
    wanted = list(changes(view))
    if not wanted:
        return None, []
    lock = view.answer(LOCK)
    return None, wanted if lock.answered and lock.holder == view.lock.holder else []


def changes(view: View) -> Iterator[Patch]:
    """Which labels must change. The holder's own pod comes last, so that a dead primary has left the Services before it."""
    for pod in sorted(view.pods, key=lambda pod: pod.metadata["name"] == view.own):
        labels, ends = pod.metadata.get("labels") or {}, is_ending(pod.metadata)
        is_own, is_holder = (pod.metadata["name"] == name for name in (view.own, view.lock.holder))
        if view.lock.holder == view.own and not is_own and labels.get(view.role_label) == "primary":
            # One that ends and has removed itself may keep the role: its Patroni has labelled it again (hooks/handover.py).
            if not (ends and is_out(pod.metadata)):
                yield _label(pod, {view.role_label: None, **OUT}, "warning", "took the label primary from a pod that does not hold the lock")
        elif is_out(pod.metadata) and not ends and _may_return(view, pod, labels.get(view.role_label), is_own=is_own, is_holder=is_holder):
            yield _label(pod, SERVING, "info", "the pod may be a Service endpoint again")


def _may_return(view: View, pod: PodView, role: str | None, *, is_own: bool, is_holder: bool) -> bool:
    """Whether a pod that is out of its Services may be in them.

    Each agent decides for its own pod. For another one it decides only if that pod holds the lock, and has renewed it since it was out: its own
    agent may be down.
    """
    if not is_own:
        return is_holder and view.lock.age < pod.out_for
    if is_holder:
        return view.server.leads or (view.lock.is_acquisition and view.lock.age < ACQUIRED)
    return view.server.lets_in and role != "primary"  # with the role it must wait until its Patroni has learned of the new holder


def _label(pod: PodView, labels: Mapping[str, str | None], level: str, reason: str) -> Patch:
    return Patch(f"pods/{pod.metadata['name']}", pod.metadata["resourceVersion"], labels=labels, reason=reason, level=level)
