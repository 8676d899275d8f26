"""Updates for the conditional branches of Kubernetes' ``Validate…Update`` functions. The generated cases change one field of a sample, and miss these."""

from __future__ import annotations

from tests.review.examples import DEPLOYMENT, JOB, POD, SERVICE, VOLUME, Object, of
from tests.review.server.samples import NAMESPACE
from tests.review.server.states import Fields, changed

TAKEN, REFUSED = False, True
_LOCAL = {"spec.type": "LoadBalancer", "spec.externalTrafficPolicy": "Local"}
_BOTH = {"spec.clusterIP": "None", "spec.selector": ..., "spec.ipFamilies": ["IPv4", "IPv6"]}
"""Such a Service may have both families in any cluster."""
_GATED = {"spec.schedulingGates": [{"name": "example.com/a"}, {"name": "example.com/b"}]}
_TERMS = "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms"
_A, _B = ({"key": key, "operator": "Exists"} for key in "ab")
_APART = {"requiredDuringSchedulingIgnoredDuringExecution": [{"topologyKey": "a", "labelSelector": {"matchLabels": {"a": "b"}}}]}
_APPARMOR = "container.apparmor.security.beta.kubernetes.io/pause"
_CSI = {"spec.hostPath": ..., "spec.csi": {"driver": "csi.example.com", "volumeHandle": "a"}}
_SECRET = {"spec.csi.controllerExpandSecretRef": {"name": "a", "namespace": "b"}}
_NODE = of("v1", "Node", namespaced=False, spec={"unschedulable": True})
_RANGE = of("networking.k8s.io/v1", "ServiceCIDR", namespaced=False)
_EVENT = of("events.k8s.io/v1", "Event", eventTime="2026-01-01T00:00:00.000000Z", reportingController="a.b/c", reportingInstance="a", action="A", reason="B")
_ABOUT = {"type": "Normal", "regarding": {"kind": "Pod", "name": "a", "namespace": NAMESPACE}}


def _terms(*terms: list[dict[str, str]], at: str = _TERMS) -> Fields:
    return {at: [{"matchExpressions": term} for term in terms]}


def _zone(prefix: str) -> Fields:
    return _terms([_A | {"key": f"{prefix}.kubernetes.io/zone"}], at="spec.nodeAffinity.required.nodeSelectorTerms")


_ROWS: list[tuple[Object, Fields, Fields, bool]] = [
    (SERVICE, _LOCAL, {"spec.healthCheckNodePort": 30011}, REFUSED),
    (SERVICE, {**_LOCAL, "spec.healthCheckNodePort": 30012}, {"spec.healthCheckNodePort": 30013}, REFUSED),
    (SERVICE, {**_LOCAL, "spec.healthCheckNodePort": 30014}, {"spec.healthCheckNodePort": ..., "spec.externalTrafficPolicy": "Cluster"}, TAKEN),
    (SERVICE, {"spec.type": "LoadBalancer"}, {**_LOCAL, "spec.healthCheckNodePort": 30015}, TAKEN),
    (SERVICE, _LOCAL, {"spec.type": ..., "spec.externalTrafficPolicy": ...}, TAKEN),
    (SERVICE, {"spec.ipFamilies": ["IPv4"]}, {"spec.ipFamilies": ["IPv6"]}, REFUSED),
    (SERVICE, {}, {"spec.ipFamilies": ["IPv4"]}, TAKEN),
    (SERVICE, {"spec.ipFamilyPolicy": "PreferDualStack", "spec.ipFamilies": ["IPv4"]}, {"spec.ipFamilyPolicy": ...}, TAKEN),
    (SERVICE, _BOTH, {"spec.ipFamilies": ["IPv6", "IPv4"]}, TAKEN),
    (SERVICE, _BOTH, {"spec.ipFamilies": ["IPv4"]}, REFUSED),
    (SERVICE, _BOTH, {"spec.ipFamilies": ["IPv6"], "spec.ipFamilyPolicy": "SingleStack"}, TAKEN),
    (SERVICE, {"spec.clusterIP": "None"}, {"spec.clusterIPs": ["None"]}, TAKEN),
    (SERVICE, {"spec.clusterIP": "None"}, {"spec.clusterIP": ..., "spec.type": "NodePort"}, REFUSED),
    (SERVICE, {"spec.clusterIP": "None"}, {"spec.clusterIP": ..., "spec.type": "LoadBalancer"}, REFUSED),
    (SERVICE, {"spec.ipFamilies": ["IPv4"]}, {"spec.ipFamilies": ..., "spec.type": "ExternalName", "spec.externalName": "example.com"}, TAKEN),
    (DEPLOYMENT, {}, {"spec.strategy.type": "Recreate"}, TAKEN),
    (JOB, {"spec.suspend": True}, {"spec.template.spec.affinity.podAntiAffinity": _APART}, REFUSED),
    (JOB, {"spec.suspend": True}, _terms([_A], at=f"spec.template.{_TERMS}"), TAKEN),
    (JOB, {"spec.suspend": True}, {"spec.parallelism": 2}, TAKEN),
    (POD, _GATED, {"spec.nodeSelector.zone": "a"}, TAKEN),
    (POD, {**_GATED, "spec.nodeSelector.zone": "a"}, {"spec.nodeSelector.zone": "b"}, REFUSED),
    (POD, _GATED, _terms([_A]), TAKEN),
    (POD, {**_GATED, **_terms([_A])}, _terms([_A, _B]), TAKEN),
    (POD, {**_GATED, **_terms([_A])}, _terms([_B, _A]), REFUSED),
    (POD, {**_GATED, **_terms([_A])}, _terms([_A], [_B]), REFUSED),
    (POD, _GATED, {"spec.affinity.podAntiAffinity": _APART}, REFUSED),
    (POD, _GATED, {"spec.schedulingGates": _GATED["spec.schedulingGates"][::-1]}, TAKEN),
    (POD, {}, _terms([_A]), REFUSED),
    (POD, {"spec.tolerations": [{"operator": "Exists"}, _A, _B]}, {"spec.tolerations": [_B, _A, {"operator": "Exists"}]}, TAKEN),
    (POD, {}, {"spec.serviceAccountName": "default"}, TAKEN),
    (POD, {}, {"spec.nodeName": "a"}, REFUSED),
    (POD, {"spec.terminationGracePeriodSeconds": -1}, {"spec.terminationGracePeriodSeconds": 1}, TAKEN),
    (POD, {}, {"metadata.annotations": {_APPARMOR: "unconfined"}}, REFUSED),
    (POD, {"metadata.annotations": {_APPARMOR: "unconfined"}}, {"metadata.annotations": ...}, REFUSED),
    (VOLUME, _CSI, _SECRET, TAKEN),
    (VOLUME, {**_CSI, **_SECRET}, {"spec.csi.controllerExpandSecretRef.name": "b"}, REFUSED),
    (VOLUME, {**_CSI, "spec.volumeAttributesClassName": "a"}, {"spec.volumeAttributesClassName": ...}, REFUSED),
    (VOLUME, {**_CSI, "spec.volumeAttributesClassName": "a"}, {"spec.volumeAttributesClassName": "b"}, TAKEN),
    (VOLUME, _zone("failure-domain.beta"), _zone("topology"), TAKEN),
    (VOLUME, _zone("topology"), _zone("failure-domain.beta"), REFUSED),
    (_NODE, {}, {"spec.providerID": "a://b"}, TAKEN),
    (_NODE, {}, {"spec.externalID": "a"}, REFUSED),
    (_RANGE, {"spec.cidrs": ["10.242.0.0/24"]}, {"spec.cidrs.1": "fd00:1::/112"}, TAKEN),
    (_RANGE, {"spec.cidrs": ["10.243.0.0/24"]}, {"spec.cidrs": ["fd00:2::/112", "10.243.0.0/24"]}, REFUSED),
    (_EVENT, _ABOUT, {"note": "b"}, REFUSED),
    (_EVENT, _ABOUT, {"series": {"count": 2, "lastObservedTime": "2026-01-02T00:00:00.000000Z"}}, TAKEN),
]
"""An object, what makes it the old manifest, what then makes it the new one, and the API server's verdict."""


def updates() -> dict[str, tuple[Object, Object, bool]]:
    """By the object's name: the old manifest, the new one, and whether that is refused."""
    found = {}
    for number, (given, before, after, verdict) in enumerate(_ROWS):
        name = f"transition-{number}"
        place = {"metadata.name": name} | ({"metadata.namespace": NAMESPACE} if "namespace" in given["metadata"] else {})
        old = changed(given, {**place, **before})
        found[name] = old, changed(old, after), verdict
    return found
