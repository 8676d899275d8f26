"""Changes of the API server's objects. Each names what it was decided for, so one that comes late is refused."""

from __future__ import annotations

from sos_constructs.runtime.kube_api import Kube

from ..actions import Patch


def write(kube: Kube, patch: Patch) -> None:
    """Change annotations and labels of an object.

    :raises Conflict: when the object has changed since it was read.
    """
    kube.annotate(patch.path, patch.version, patch.annotations, patch.labels)


def evict(kube: Kube, pod: str, uid: str = "") -> None:
    """Evict a pod, so that the StatefulSet creates it again.

    :param uid: of the pod that was judged. Its successor has the same name. A pod that evicts itself needs none: its token ends with it.
    :raises Conflict: when the disruption budget does not allow it now, or the pod is another one by now.
    """
    kube.evict(pod, uid)
