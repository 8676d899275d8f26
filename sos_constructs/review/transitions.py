"""Fields that may change in some ways only. Each function gets the old and the new ``spec``.

The names in brackets are functions of Kubernetes' pkg/apis/core/validation/validation.go.
"""

from __future__ import annotations

from typing import Any

from sos_constructs.kube.reading import get, mapping, words

_STABLE_LABELS = {
    "beta.kubernetes.io/arch": "kubernetes.io/arch",
    "beta.kubernetes.io/instance-type": "node.kubernetes.io/instance-type",
    "beta.kubernetes.io/os": "kubernetes.io/os",
    "failure-domain.beta.kubernetes.io/region": "topology.kubernetes.io/region",
    "failure-domain.beta.kubernetes.io/zone": "topology.kubernetes.io/zone",
}


def same_pod_affinity(old: Any, new: Any) -> bool:
    """Whether at most the affinity to nodes differs."""
    return all(get(old, "affinity", name) == get(new, "affinity", name) for name in ("podAffinity", "podAntiAffinity"))


def narrows_gated_pod(old: Any, new: Any) -> bool:
    """Whether a pod with a scheduling gate only asks more of its node (validateNodeSelectorMutation, validateNodeAffinityMutation)."""
    path = "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms"
    before, after = _list(old, *path), _list(new, *path)
    terms = not before or (len(before) == len(after) and all(map(_extends_term, before, after)))
    labels = mapping(get(old, "nodeSelector")).items() <= mapping(get(new, "nodeSelector")).items()
    return bool(get(old, "schedulingGates")) and terms and labels and same_pod_affinity(old, new)


def _extends_term(old: Any, new: Any) -> bool:
    return bool(old) == bool(new) and all(_begins_with(_list(new, name), _list(old, name)) for name in ("matchExpressions", "matchFields"))


def keeps_tolerations(old: Any, new: Any) -> bool:
    """Whether each old one is still there, in any order and for any time (validateOnlyAddedTolerations)."""
    before, after = ([{**mapping(each), "tolerationSeconds": None} for each in _list(side, "tolerations")] for side in (old, new))
    return all(each in after for each in before)


def adds_no_gate(old: Any, new: Any) -> bool:
    """Their order does not count (validateOnlyDeletedSchedulingGates)."""
    return all(each in _list(old, "schedulingGates") for each in _list(new, "schedulingGates"))


def keeps_primary(old: Any, new: Any, field: str) -> bool:
    """Whether a Service at most gets or loses its second address or IP family (validateUpgradeDowngradeClusterIPs, …IPFamilies)."""
    before, after = ([*words(get(side, field))] for side in (old, new))
    if field == "clusterIPs":
        before = before or [get(old, "clusterIP")]
    if len(after) < len(before) and get(new, "ipFamilyPolicy") != "SingleStack":
        return False
    return get(old, "clusterIP") == get(new, "clusterIP") == "None" or _begins_with(after, before) or after == before[:1]


def may_omit_family(old: Any, new: Any) -> bool:
    """Whether a dual-stack Service names one IP family. The cluster may have added the other, which kubectl would remove."""
    return len(_list(old, "ipFamilies")) == len(_list(new, "ipFamilies")) == 1 and "SingleStack" not in (get(old, "ipFamilyPolicy"), get(new, "ipFamilyPolicy"))


def needs_health_check(spec: Any) -> bool:
    """Whether a Service has a ``healthCheckNodePort`` (validateServiceExternalTrafficFieldsUpdate)."""
    return (get(spec, "type"), get(spec, "externalTrafficPolicy")) == ("LoadBalancer", "Local")


def becomes_stable(old: object, new: object) -> bool:
    """Whether a node's label gets the name that has replaced it (validatePvNodeAffinity). This one gets the two names."""
    return (old, new) in [*_STABLE_LABELS.items()]


def _list(value: Any, *path: str) -> list[Any]:
    found = get(value, *path)
    return found if isinstance(found, list) else []


def _begins_with(whole: list[Any], beginning: list[Any]) -> bool:
    return whole[: len(beginning)] == beginning
