"""Fields that controllers and admission fill in. A manifest does not show them, but ``kubectl apply`` removes them when the next manifest sets them to null.

tests/cluster/test_1_review.py finds them in the objects of a real cluster.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from sos_constructs.kube.reading import get, mapping
from sos_constructs.review.model import Manifest
from sos_constructs.review.state import State

FILLED = "(set by the cluster)"
"""Stands for the value, which only the cluster knows. It may have none."""
ALWAYS_FILLED = "(always set by the cluster)"

JOB_LABELS = tuple(f"spec template metadata labels {prefix}{name}" for prefix in ("batch.kubernetes.io/", "") for name in ("controller-uid", "job-name"))
_TOKEN = "spec volumes", "spec containers [] volumeMounts", "spec initContainers [] volumeMounts"
_ACCOUNT = "serviceAccount", "serviceAccountName"
_FIELDS: Mapping[str, tuple[str, ...]] = {
    "ClusterRole": ("rules",),
    "Ingress": ("spec ingressClassName",),
    "Job": ("spec selector", *JOB_LABELS),
    "Node": ("spec taints",),
    "PersistentVolume": ("metadata finalizers", "spec claimRef"),
    "PersistentVolumeClaim": ("metadata finalizers", "spec storageClassName", "spec volumeName"),
    "Pod": ("spec imagePullSecrets", "spec nodeName", "spec priorityClassName", "spec containers [] resources", "spec initContainers [] resources"),
    "ServiceCIDR": ("metadata finalizers",),
    "VolumeAttributesClass": ("metadata finalizers",),
}
_REPLACED = ("rules", "taints")
"""Lists that kubectl replaces as a whole, so that an empty one clears them too."""


def with_cleared(live: Manifest, new: Manifest, state: State) -> Manifest:
    """``live`` with :data:`FILLED` in each such field that ``new`` clears.

    :param live: the old object as the API server would store it. It is of a built-in kind.
    """
    old = state.given
    if state.known or get(old, "spec", "manualSelector") or (old["kind"] == "ClusterRole" and not old.get("aggregationRule")):
        return live
    marks = dict.fromkeys(_FIELDS.get(old["kind"], ()), ALWAYS_FILLED if old["kind"] == "Job" else FILLED)
    if old["kind"] == "Pod":
        if state.mounts_token is not False:
            marks |= dict.fromkeys(_TOKEN, ALWAYS_FILLED if state.mounts_token else FILLED)
        if all(_clears(mapping(new.get("spec")), name) for name in _ACCOUNT):  # the server fills each in from the other
            marks["spec serviceAccountName"] = ALWAYS_FILLED
    for field, mark in marks.items():
        live = _marked(live, old, new, field.split(), mark)
    return live


def _marked(live: Any, old: Any, new: Any, path: Sequence[str], mark: str) -> Any:
    """For one field. It is cleared when it, or a field above it, becomes null or leaves the manifest."""
    name, *below = path
    if name == "[]":
        return [_marked(item, _same(item, old), _same(item, new), below, mark) for item in live] if isinstance(live, list) else live
    if not isinstance(new, Mapping):
        return live
    if (_clears(new, name) and not _clears(mapping(old), name)) or (name not in new and get(old, name)):
        return _put(live, path, mark)
    inner = _marked(get(live, name), get(old, name), new.get(name), below, mark) if below else None
    return {**mapping(live), name: inner} if inner else live


def _clears(given: Mapping[str, Any], name: str) -> bool:
    return name in given and (given[name] in (None, "") or (given[name] == [] and name in _REPLACED))


def _same(item: Any, items: Any) -> Any:
    return next((each for each in items if get(each, "name") == get(item, "name")), None) if isinstance(items, list) else None


def _put(live: Any, path: Sequence[str], mark: str) -> Any:
    if not path:
        return mark if live is None else live
    return live if "[]" in path else {**mapping(live), path[0]: _put(get(live, path[0]), path[1:], mark)}
