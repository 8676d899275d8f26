"""What ``kubectl apply`` makes of an object that is there: what the new manifest leaves out goes only if the old one had it.

Source: Kubernetes documentation, "How apply calculates differences and merges changes".
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from sos_constructs.core.apply_limit import LAST_APPLIED
from sos_constructs.kube.reading import get, mapping, words
from sos_constructs.review.filled import FILLED, with_cleared
from sos_constructs.review.model import Hidden, Manifest
from sos_constructs.review.state import State
from sos_constructs.review.stored import facts, stored, type_of
from sos_constructs.review.transitions import may_omit_family

#: What stays as it is when it is cleared, also if the last apply set it. Addresses and ports are the server's to give
#: (pkg/registry/core/service/storage/storage.go, patchAllocatedValues).
_KEPT = {
    "core.v1.Namespace": ("spec",),
    "core.v1.ServicePort": ("nodePort",),
    "core.v1.ServiceSpec": ("clusterIP", "clusterIPs", "healthCheckNodePort", "ipFamilies", "ipFamilyPolicy"),
}
#: Two fields with one value. The server fills each in from the other, so they stay unless both are cleared.
_TWINS = {
    "core.v1.NodeSpec": ("podCIDR", "podCIDRs"),
    "core.v1.PersistentVolumeClaimSpec": ("dataSource", "dataSourceRef"),
    "core.v1.PodSpec": ("serviceAccount", "serviceAccountName"),
}
_EMPTY: tuple[object, ...] = (None, "", [], 0)


def applied(old: Manifest, new: Manifest, state: State) -> tuple[Manifest, Manifest]:
    """The object as the API server has it, and as it will have it.

    :param old: the manifest that was applied, or the object as ``kubectl get`` prints it.
    :param new: the manifest that will be.
    :param state: has the object as it is now.
    """
    now = state.given
    if not type_of(old) == type_of(now) == type_of(new):
        old, now, new = _second(old), _second(now), _second(new)
    live, kind = stored(now), type_of(new)
    if kind is None or type_of(now) != kind:
        return live, stored(new)
    metadata = {**new["metadata"], "annotations": mapping(get(new, "metadata", "annotations"))}  # kubectl adds one, so those of others stay
    owned = _owned(now) or _owned(old)
    if isinstance(metadata.get("finalizers"), list):  # merged as a set
        declared = {*words(get(owned, "metadata", "finalizers"))} | {*words(metadata["finalizers"])}
        metadata["finalizers"] = [*metadata["finalizers"], *(name for name in words(get(live, "metadata", "finalizers")) if name not in declared)]
    after = stored(_merge({**new, "metadata": metadata}, owned, live, kind))
    if kind == "core.v1.Pod" and (priority := get(live, "spec", "priority")) is not None:  # plugin/pkg/admission/priority, admitPod
        after = {**after, "spec": {"priority": priority, **mapping(after.get("spec"))}}
    if live.get("immutable") is True:  # where even an empty map beside none is another content (ValidateConfigMapUpdate, ValidateSecretUpdate)
        after = {**after, **{name: {} for name in ("data", "binaryData") if isinstance(new.get(name), Mapping) and name not in {*live, *after}}}
    if kind == "core.v1.Service" and not state.known and may_omit_family(live.get("spec"), after.get("spec")):
        live = {**live, "spec": {**live["spec"], "ipFamilies": [*live["spec"]["ipFamilies"], FILLED]}}
    return with_cleared(live, new, state), after


def _second(manifest: Manifest) -> Manifest:
    """A HorizontalPodAutoscaler of version 1 as one of version 2, in which a cluster prints it (pkg/apis/autoscaling/v1/conversion.go)."""
    if (manifest["apiVersion"], manifest["kind"]) != ("autoscaling/v1", "HorizontalPodAutoscaler"):
        return manifest
    spec = dict(mapping(manifest.get("spec")))
    percent = spec.pop("targetCPUUtilizationPercentage", None)
    if percent is not None:
        target = {"type": "Utilization", "averageUtilization": percent}
        spec["metrics"] = [{"type": "Resource", "resource": {"name": "cpu", "target": target}}]
    return {**manifest, "apiVersion": "autoscaling/v2", "spec": spec}


def _owned(old: Manifest) -> Manifest:
    """What the last ``kubectl apply`` set: of an object from a cluster, its annotation says it."""
    note = get(old, "metadata", "annotations", LAST_APPLIED)
    found = note.fields if isinstance(note, Hidden) else None
    if isinstance(note, str):
        with suppress(ValueError, RecursionError):
            found = json.loads(note)
    return found if isinstance(found, Mapping) else {} if get(old, "metadata", "uid") else old


def _merge(new: Any, owned: Any, live: Any, of: str) -> Any:
    """``new`` with what ``live`` has besides and ``owned`` had not."""
    of = of.lstrip("*")
    if isinstance(new, Mapping) and isinstance(live, Mapping):
        return _maps(new, owned if isinstance(owned, Mapping) else {}, live, of)
    if isinstance(new, list) and isinstance(live, list) and of.lstrip("!")[0] == "[" and of.lstrip("!")[1] != "]":
        return _lists(new, owned if isinstance(owned, list) else [], live, of)
    return new


def _maps(new: Mapping[str, Any], owned: Mapping[str, Any], live: Mapping[str, Any], of: str) -> dict[str, Any]:
    fields, lasting = facts()["types"].get(of.lstrip("!"), {}), _KEPT.get(of, ())
    if not all(new[name] in _EMPTY if name in new else name in owned for name in _TWINS.get(of, ())):
        lasting = _TWINS[of]
    given = {name: value for name, value in new.items() if value not in _EMPTY or name not in lasting}
    merged = {name: _merge(value, owned.get(name), live.get(name), fields.get(name, of[2:] if of[0] == "{" else "any")) for name, value in given.items()}
    if of[0] == "!":
        return merged
    return merged | {name: value for name, value in live.items() if name not in given and (owned.get(name) is None or name in lasting)}


def _lists(new: list[Any], owned: list[Any], live: list[Any], of: str) -> list[Any]:
    """By the key that kubectl matches elements with.

    Of several with the same key, such as port 53 for TCP and UDP, one more than there are is lost (kubernetes/kubernetes#39188).
    """
    key, _, inner = of.lstrip("!")[1:].partition("]")
    inner = ("!" if of[0] == "!" else "") + inner
    there, had, wanted = _by_key(live, key), _by_key(owned, key), _by_key(new, key)
    merged = []
    for item in new:
        name = str(get(item, key))
        number = next(i for i, other in enumerate(wanted[name]) if other is item)
        if number < len(there.get(name, ())):
            merged.append(_merge(item, dict(enumerate(had.get(name, ()))).get(number), there[name][number], inner))
        elif name not in there:
            merged.append(item)
    return [*merged, *(item for name, items in there.items() if name not in wanted and name not in had for item in items)]


def _by_key(items: list[Any], key: str) -> dict[str, list[Any]]:
    found: dict[str, list[Any]] = {}
    for item in items:
        found.setdefault(str(get(item, key)), []).append(item)
    return found
