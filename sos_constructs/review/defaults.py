"""Defaults of the API server that depend on other fields of the same object. Source: defaults.go of each group in pkg/apis of Kubernetes 1.34."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

Fields = dict[str, Any]
_NEVER = 2**31 - 1
_RBAC = "rbac.authorization.k8s.io"


def _pull_policy(image: Any) -> str:
    """``Always`` for the tag latest, also where no tag is given."""
    name = str(image).rpartition("/")[2]
    digest, tag = "@" in name, name.partition("@")[0].partition(":")[2]
    return "Always" if tag == "latest" or (not tag and not digest) else "IfNotPresent"


def _container(fields: Fields) -> None:
    fields.setdefault("imagePullPolicy", _pull_policy(fields.get("image", "")))


def _image_volume(fields: Fields) -> None:
    fields.setdefault("pullPolicy", _pull_policy(fields.get("reference", "")))


def _volume(fields: Fields) -> None:
    if not fields.keys() - {"name"}:
        fields["emptyDir"] = {}


_TOLERATED = [
    {"effect": "NoExecute", "key": f"node.kubernetes.io/{key}", "operator": "Exists", "tolerationSeconds": 300} for key in ("not-ready", "unreachable")
]
"""What every pod gets (plugin/pkg/admission/defaulttolerationseconds)."""


def _pod(fields: Fields) -> None:
    """Of pods themselves, not of those in templates."""
    spec = fields.setdefault("spec", {})
    spec.setdefault("enableServiceLinks", True)
    if spec.get("terminationGracePeriodSeconds", 0) < 0:
        spec["terminationGracePeriodSeconds"] = 1
    if "priorityClassName" not in spec:
        spec.setdefault("priority", 0)
    spec.setdefault("preemptionPolicy", "PreemptLowerPriority")  # as every class has it that does not say otherwise
    spec["tolerations"] = [each for each in spec.get("tolerations", ()) if each not in _TOLERATED] + _TOLERATED
    for container in (*spec.get("initContainers", ()), *spec.get("containers", ())):
        if limits := container.get("resources", {}).get("limits"):
            container["resources"]["requests"] = limits | container["resources"].get("requests", {})
        for port in container.get("ports", ()) if spec.get("hostNetwork") else ():
            port.setdefault("hostPort", port.get("containerPort"))


def _service(fields: Fields) -> None:
    kind = fields.get("type", "ClusterIP")
    if kind != "ExternalName":
        only_a_name = fields.get("clusterIP") == "None" and not fields.get("selector")
        fields.setdefault("ipFamilyPolicy", "RequireDualStack" if only_a_name else "SingleStack")
    if fields.get("sessionAffinity") == "ClientIP":
        fields.setdefault("sessionAffinityConfig", {"clientIP": {"timeoutSeconds": 10800}})
    else:
        fields.pop("sessionAffinityConfig", None)
    for port in fields.get("ports", ()):
        port.setdefault("targetPort", port.get("port"))
    if kind in ("NodePort", "LoadBalancer") or (kind == "ClusterIP" and fields.get("externalIPs")):
        fields.setdefault("externalTrafficPolicy", "Cluster")
    if kind != "ExternalName":
        fields.setdefault("internalTrafficPolicy", "Cluster")
    if kind == "LoadBalancer":
        fields.setdefault("allocateLoadBalancerNodePorts", True)


def _limits(fields: Fields) -> None:
    if fields.get("type") == "Container":
        default = fields.get("max", {}) | fields.get("default", {})
        request = fields.get("min", {}) | default | fields.get("defaultRequest", {})
        fields.update({name: value for name, value in (("default", default), ("defaultRequest", request)) if value})


def _rolling(rolling: Mapping[str, Any], *, only_where_new: bool = False) -> Callable[[Fields], None]:
    def fill(fields: Fields) -> None:
        if "type" not in fields or (fields["type"] == "RollingUpdate" and not only_where_new):
            fields.setdefault("rollingUpdate", dict(rolling))

    return fill


def _job(fields: Fields) -> None:
    """Of jobs themselves, not of those that a CronJob makes."""
    spec = fields.setdefault("spec", {})
    if spec.get("selector") == {}:
        del spec["selector"]  # the server makes one
    if not spec.keys() & {"completions", "parallelism"}:
        spec["completions"] = 1
    spec.setdefault("parallelism", 1)
    spec.setdefault("backoffLimit", _NEVER if "backoffLimitPerIndex" in spec else 6)
    spec.setdefault("podReplacementPolicy", "Failed" if "podFailurePolicy" in spec else "TerminatingOrFailed")
    for name, value in (("completionMode", "NonIndexed"), ("suspend", False), ("manualSelector", False)):
        spec.setdefault(name, value)


_CLAIM_SOURCES = (("", "PersistentVolumeClaim"), ("snapshot.storage.k8s.io", "VolumeSnapshot"))


def _claim(fields: Fields) -> None:
    """A source that the API server does not take is dropped without a word (pkg/api/persistentvolumeclaim/util.go)."""
    if fields.get("dataSourceRef") == {} or fields.get("dataSourceRef", {}).get("namespace"):
        del fields["dataSourceRef"]
    source = fields.get("dataSource")
    if source is not None and "dataSourceRef" not in fields and (source.get("apiGroup", ""), source.get("kind")) not in _CLAIM_SOURCES:
        del fields["dataSource"]


def _claim_templates(fields: Fields) -> None:
    """The API server writes into each what it is."""
    for claim in fields.get("volumeClaimTemplates", ()):
        for name in ("apiVersion", "kind", "status"):
            claim.pop(name, None)


def _persistent_volume(fields: Fields) -> None:
    spec = fields.setdefault("spec", {})
    if spec.get("claimRef") == {}:
        del spec["claimRef"]  # it names no claim, and a bound volume keeps its own
    spec.setdefault("persistentVolumeReclaimPolicy", "Retain")
    spec.setdefault("volumeMode", "Filesystem")


def _device_request(fields: Fields) -> None:
    if fields.get("allocationMode", "ExactCount") == "ExactCount":
        fields.setdefault("count", 1)


def _network_policy(fields: Fields) -> None:
    fields.setdefault("policyTypes", ["Ingress", "Egress"] if fields.get("egress") else ["Ingress"])


def _subject(fields: Fields) -> None:
    if fields.get("kind") in ("User", "Group"):
        fields.setdefault("apiGroup", _RBAC)


def _behavior(fields: Fields) -> None:
    percent = {"type": "Percent", "value": 100, "periodSeconds": 15}
    for name, more in (("scaleUp", [{"type": "Pods", "value": 4, "periodSeconds": 15}]), ("scaleDown", [])):
        rules = fields.setdefault(name, {})
        rules.setdefault("selectPolicy", "Max")
        rules.setdefault("policies", [*more, percent])
    fields["scaleUp"].setdefault("stabilizationWindowSeconds", 0)


def _names(fields: Fields) -> None:
    kind = str(fields.get("kind", ""))
    fields.setdefault("singular", kind.lower())
    fields.setdefault("listKind", f"{kind}List")


def _account(fields: Fields) -> None:
    """Of the Secrets only their names are kept."""
    for secret in fields.get("secrets", ()):
        for name in secret.keys() - {"name"}:
            del secret[name]


def _controller(fields: Fields) -> None:
    labels = fields.get("spec", {}).get("template", {}).get("metadata", {}).get("labels")
    if labels:
        fields["spec"].setdefault("selector", labels)


DEPENDENT: Mapping[str, Callable[[Fields], None]] = {
    "apiextensions.v1.CustomResourceDefinitionNames": _names,
    "apps.v1.DaemonSetUpdateStrategy": _rolling({"maxSurge": 0, "maxUnavailable": 1}),
    "apps.v1.DeploymentStrategy": _rolling({"maxSurge": "25%", "maxUnavailable": "25%"}),
    "apps.v1.StatefulSetSpec": _claim_templates,
    "apps.v1.StatefulSetUpdateStrategy": _rolling({"partition": 0}, only_where_new=True),
    "autoscaling.v2.HorizontalPodAutoscalerBehavior": _behavior,
    "batch.v1.Job": _job,
    "core.v1.Container": _container,
    "core.v1.EphemeralContainer": _container,
    "core.v1.ImageVolumeSource": _image_volume,
    "core.v1.LimitRangeItem": _limits,
    "core.v1.PersistentVolume": _persistent_volume,
    "core.v1.PersistentVolumeClaimSpec": _claim,
    "core.v1.Pod": _pod,
    "core.v1.ReplicationController": _controller,
    "core.v1.ServiceAccount": _account,
    "core.v1.ServiceSpec": _service,
    "core.v1.Volume": _volume,
    "networking.v1.NetworkPolicySpec": _network_policy,
    "rbac.v1.Subject": _subject,
    "resource.v1.DeviceSubRequest": _device_request,
    "resource.v1.ExactDeviceRequest": _device_request,
}
"""By type: fills in what is missing, after the fields have been settled and before the defaults that are always the same."""
