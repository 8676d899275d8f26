"""Changes of the samples: every field is changed, left out, spelled in another way, or given as it would be filled in."""

from __future__ import annotations

import copy
import json
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from sos_constructs.kube.reading import get
from sos_constructs.review.stored import facts, stored, type_of

from tests.review.server.samples import Object, samples

GONE = "gone"


class Case(NamedTuple):
    """One change of a sample.

    :param sample: its name.
    :param path: the field, its steps apart by slashes; those of a list by number.
    :param value: what to put there, as JSON; :data:`GONE` for nothing at all.
    """

    sample: str
    path: str
    value: str

    def changed(self) -> Object:
        """The sample as it will be."""
        return put(samples()[self.sample], self.path.split("/"), self.value if self.value == GONE else json.loads(self.value))


def put(given: Object, steps: Sequence[str], value: Any) -> Object:
    """A copy of an object with another value at a path."""
    result = copy.deepcopy(given)
    target: Any = result
    for step in steps[:-1]:
        target = target[int(step) if isinstance(target, list) else step.replace("~1", "/")]
    last: Any = int(steps[-1]) if isinstance(target, list) else steps[-1].replace("~1", "/")
    if isinstance(value, str) and value == GONE:
        del target[last]
    elif isinstance(target, list) and last == len(target):
        target.append(value)
    else:
        target[last] = value
    return result


#: Values to try for texts that the API server judges; the first one that it takes in a new object counts.
_WORDS: dict[str, list[Any]] = {
    "accessModes": ["ReadWriteMany"], "addresses": ["10.1.2.4"], "addressType": ["IPv6", "FQDN"], "apiGroup": ["other.example.com"], "cidr": ["10.0.0.0/9"],
    "cidrs": ["10.239.0.0/24"], "clusterIP": ["None", ""], "clusterIPs": ["None"], "concurrencyPolicy": ["Replace"], "except": ["10.2.0.0/16"],
    "externalIPs": ["10.1.2.4"], "fieldPath": ["metadata.namespace", "metadata.annotations"], "ip": ["10.1.2.4"], "ipFamilies": ["IPv6"],
    "loadBalancerSourceRanges": ["11.0.0.0/8"], "maxSurge": [2], "maxUnavailable": [3], "nameservers": ["10.0.0.11"], "nodeID": ["b"], "operations": ["DELETE"],
    "operator": ["NotIn", "In", "DoesNotExist", "Exists", "Equal"], "policyTypes": ["Egress"], "resource": ["requests.cpu", "limits.memory", "deployments"],
    "schedule": ["0 0 2 1 *"], "scopeName": ["NotBestEffort"], "targetPortal": ["10.0.0.2:3260"], "timeZone": ["Europe/Berlin"], "usages": ["server auth"],
    "verbs": ["list"], "podCIDR": ["10.201.0.0/24"], "podCIDRs": ["10.201.0.0/24"], "subdomain": ["other"], "iqn": ["iqn.2001-04.com.example:b"],
    "acquireTime": ["2021-01-01T00:00:00.000000Z"], "renewTime": ["2021-01-01T00:00:00.000000Z"], "reason": ["Invalid", "B"], "mountPropagation": ["None"],
    "targetWWNs": ["500a0982991b8dc6"], "monitors": ["10.0.0.2:6789"], "value": ["2048 60999"], "expression": ["1 == 1", "2"], "valueExpression": ["'b'"],
    "jsonPath": [".spec.other"], "groups": ["b"], "kind": ["Group", "User", "Other", "Role", "Secret"], "action": ["Ignore"], "type": ["integer", "string"],
    "driver": ["other.example.com"], "scopes": ["BestEffort", "Terminating"], "fsType": ["xfs"], "name": ["other", "OTHER", "example.com/other", "ndots2"],
}  # fmt: skip


#: Fields that the server drops unless a feature is switched on, which is off by default in 1.34.
_OFF = {
    "allNodes", "allowMultipleAllocations", "bindsToNode", "capacity", "extendedResourceName", "hostnameOverride", "nodeAllocatableUpdatePeriodSeconds",
    "perDeviceNodeSelection", "preferredHolder", "requestPolicy", "strategy", "tolerance",
}  # fmt: skip


def _asked(case: Case) -> bool:
    """Not what a feature gate decides; not what kubectl refuses by itself, an element without its merge key."""
    steps, nothing = case.path.split("/"), case.value in ("0", "false", '"0"', '""', "{}", "[]", "null")
    off = nothing and (steps[-1] in _OFF or steps[-2:] == ["rollingUpdate", "maxUnavailable"] or (case.sample == "ResourceSlice.1" and "devices" in steps))
    nameless = case.value == GONE and steps[-3:-2] + steps[-1:] in (["imagePullSecrets", "name"], ["secrets", "name"])
    of_node = case.sample == "Node.1" and ("podCIDRs" in steps or "configSource" in steps)  # they follow other fields
    return not (off or nameless or of_node)


def clearing(sample: str, printed: Object) -> Iterator[Case]:
    """Null and the empty value for each field that the cluster has filled in. Not for annotations: a change of these has no consequence.

    :param printed: the sample as ``kubectl get`` prints it.
    """
    for path, value in _filled(stored(printed), samples()[sample], stored(samples()[sample]), ()):
        if path[:2] != ("metadata", "annotations"):
            yield from (Case(sample, _pointer(path), json.dumps(empty)) for empty in (None, type(value)()))


def _filled(live: Any, given: Any, defaulted: Any, path: tuple[str, ...]) -> Iterator[tuple[tuple[str, ...], Any]]:
    if isinstance(live, dict) and isinstance(given, dict):
        for name, value in live.items():
            if name in given:
                yield from _filled(value, given[name], get(defaulted, name), (*path, name))
            elif get(defaulted, name) != value:
                yield (*path, name), value
    elif isinstance(live, list) and isinstance(given, list):
        for i, (there, own, expected) in enumerate(zip(live, given, defaulted, strict=False)):
            yield from _filled(there, own, expected, (*path, str(i)))


def values(name: str, value: Any, words: Sequence[Any]) -> Iterator[Any]:
    """Other values of a field that might do."""
    if isinstance(value, bool):
        yield not value
    elif isinstance(value, int):
        yield from (value + 1, value - 1, value * 2)
    elif isinstance(value, str):
        yield from (word for word in (*words, *_WORDS.get(name, ())) if word != value)
        if (amount := value.rstrip("kmMGTi%")) != value and amount.isdigit():
            yield from (f"{int(amount) * 2}{value[len(amount) :]}", f"{int(amount) // 2 or 1}{value[len(amount) :]}")
        if value.isdigit():
            yield str(int(value) + 1)
        yield from (f"{value}x", f"x{value}", "example.com/other", "YQ==")


#: What random changes of public manifests found, and single fields do not: words that the server drops, and several fields at once.
_FOUND: list[tuple[str, str, Any]] = [
    ("ConfigMap.2", "binaryData", {}),
    ("ServiceAccount.1", "secrets/0/apiVersion", "v1"),
    ("ServiceAccount.1", "secrets/0/namespace", "review-server"),
    ("Service.1", "spec/ipFamilyPolicy", "SingleStack"),
    ("Service.3", "spec/ipFamilyPolicy", "PreferDualStack"),
    ("Pod.2", "spec/preemptionPolicy", "PreemptLowerPriority"),
    ("Pod.2", "spec/containers/0/image", "registry.k8s.io/pause:3.9"),
    ("PersistentVolumeClaim.1", "spec/dataSource", {"kind": "Other", "apiGroup": "example.com", "name": "a"}),
    ("PersistentVolumeClaim.1", "spec/dataSource", {"kind": "PersistentVolumeClaim", "name": "a"}),
    ("PersistentVolumeClaim.1", "spec/dataSourceRef", {"kind": "PersistentVolumeClaim", "name": "a", "namespace": "b"}),
    ("PersistentVolumeClaim.1", "metadata/annotations", {"volume.beta.kubernetes.io/storage-class": "other"}),
    ("ReplicationController.1", "spec/template/metadata/labels", {"app": "other"}),
    ("ReplicationController.1", "spec/replicas", 1),
    ("ResourceQuota.2", "spec/scopes", ["NotBestEffort", "NotBestEffort"]),
    ("Deployment.1", "spec/selector", {"matchExpressions": [{"key": "app", "operator": "Exists"}]}),
    ("PersistentVolume.3", "spec/nfs/path", "/b"),
    ("PersistentVolume.3", "spec/glusterfs", {"endpoints": "a", "path": "b"}),
]
FOUND = [Case(name, path, json.dumps(value)) for name, path, value in _FOUND]


def wanted(enums: Mapping[str, Sequence[str]]) -> Iterator[list[Case]]:
    """Groups of cases; of each the first one counts that the API server takes in a new object.

    :param enums: the words that a field may have, by type and field.
    """
    return ([case for case in group if _asked(case)] for group in _groups(enums))


def _groups(enums: Mapping[str, Sequence[str]]) -> Iterator[list[Case]]:
    seen: set[tuple[str, str]] = set()
    for name, given in samples().items():
        kind = type_of(given)
        assert kind, name
        for path, value, above in _nodes(given, kind, []):
            where = _pointer(path)
            if (path[-1] in ("apiVersion", "kind") and len(path) == 1) or path == ["metadata", "name"] or path == ["metadata", "namespace"]:
                continue
            if path != ["metadata"]:
                yield [Case(name, where, GONE)]
            if isinstance(value, dict):
                struct = facts()["types"].get(above.lstrip("*"))
                if above.startswith("{}"):
                    yield [Case(name, f"{where}/added", json.dumps(word)) for word in ("YQ==", "10", "x") if value]
                for field, of in (struct or {}).items():
                    if field in value or (above, field) in seen or field == "status" or (field == "metadata" and not path) or above.endswith("ObjectMeta"):
                        continue
                    seen.add((above, field))
                    yield [Case(name, f"{where}/{field}", json.dumps(nothing)) for nothing in _nothing(of)]
                if struct and not above.endswith("ObjectMeta") and (absent := [field for field in struct if field not in value]):
                    yield [Case(name, where, json.dumps({**value, **dict.fromkeys(absent)}))]
            elif isinstance(value, list):
                if len(value) > 1:
                    yield [Case(name, where, json.dumps(value[::-1]))]
                if value and isinstance(value[0], dict):
                    yield [Case(name, f"{where}/{len(value)}", json.dumps(more)) for more in _others(value[-1])]
            else:
                words = enums.get(f"{above}", ())
                yield [Case(name, where, json.dumps(other)) for other in values(_named(path), value, words)]
                if isinstance(value, str) and (same := _respelled(value, above)):
                    yield [Case(name, where, json.dumps(text)) for text in same]


def _pointer(path: Sequence[str]) -> str:
    return "/".join(step.replace("/", "~1") for step in path)


def _named(path: Sequence[str]) -> str:
    return next(step for step in reversed(path) if not step.isdigit())


def _nodes(value: Any, of: str, path: list[str]) -> Iterator[tuple[list[str], Any, str]]:
    """Every field below an object with its path and its type; of a scalar also the field that it stands in."""
    if path:
        yield path, value, of
    if isinstance(value, dict):
        struct = facts()["types"].get(of.lstrip("*"), {})
        for name, child in value.items():
            inner = of.lstrip("*").removeprefix("{}") if of.lstrip("*").startswith("{}") else struct.get(name, "any")
            yield from _nodes(child, inner if isinstance(child, dict | list) or inner == "quantity" else f"{of.lstrip('*')}.{name}", [*path, name])
    elif isinstance(value, list):
        for i, child in enumerate(value):
            yield from _nodes(child, of.lstrip("*").removeprefix("[]"), [*path, str(i)])


def _nothing(of: str) -> list[Any]:
    """What might be the same as leaving the field out."""
    bare = of.lstrip("*")
    if bare.startswith("[]"):
        return [[]]
    if bare.startswith("{}") or bare in facts()["types"]:
        return [{}]
    empty: dict[str, Any] = {"string": "", "boolean": False, "number": 0, "quantity": "0", "number-or-string": 0}
    return [empty.get(bare)]


def _others(item: Mapping[str, Any]) -> Iterator[Any]:
    """Elements like the one that is there, under another key."""
    for key in ("name", "containerPort", "port", "mountPath", "devicePath", "key", "ip", "topologyKey", "path", "conditionType", "host", "expression"):
        if isinstance(item.get(key), str | int):
            other = item[key] + 1 if isinstance(item[key], int) else f"{item[key]}2" if key != "ip" else "10.7.7.7"
            yield {**item, key: other}
            if "port" in item and key == "name":
                yield {**item, key: other, "port": item["port"] + 1}


def _respelled(value: str, of: str) -> list[str]:
    """The same amount in another way."""
    table = {
        "1Gi": "1024Mi",
        "2Gi": "2048Mi",
        "512Mi": "0.5Gi",
        "64Mi": "65536Ki",
        "100m": "0.1",
        "200m": "0.2",
        "10m": "0.01",
        "500m": ".5",
        "1Ti": "1024Gi",
        "1k": "1000",
    }
    return [table[value]] if value in table else [f"{value}.0"] if of == "quantity" and value.isdigit() else []
