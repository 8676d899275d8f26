"""Fields of a pod's spec that the API server takes, and that it refuses. tests/cluster/test_1_placements.py asks it."""

from __future__ import annotations

from typing import Any

Spec = dict[str, Any]
REQUIRED, PREFERRED = (f"{how}DuringSchedulingIgnoredDuringExecution" for how in ("required", "preferred"))
APP = {"matchLabels": {"app": "a"}}
ZONE = {"topologyKey": "zone"}
SPREAD = {**ZONE, "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}
NAME = {"key": "metadata.name", "operator": "In", "values": ["a"]}


def incomplete(whole: Spec) -> list[Spec]:
    """Without one field each."""
    return [{key: value for key, value in whole.items() if key != missing} for missing in whole]


def tolerates(**fields: object) -> Spec:
    return {"tolerations": [fields]}


def nodes(terms: Spec) -> Spec:
    return {"affinity": {"nodeAffinity": terms}}


def node(operator: str, *values: str, field: str = "matchExpressions", key: str = "disk") -> Spec:
    return nodes({REQUIRED: {"nodeSelectorTerms": [{field: [{"key": key, "operator": operator, "values": list(values)}]}]}})


def named(operator: str, *values: str, key: str = "metadata.name") -> Spec:
    return node(operator, *values, field="matchFields", key=key)


def beside(**term: object) -> Spec:
    return {"affinity": {"podAffinity": {REQUIRED: [{**ZONE, **term}]}}}


def apart(**preference: object) -> Spec:
    return {"affinity": {"podAntiAffinity": {PREFERRED: [preference]}}}


def selects(operator: str, *values: str) -> Spec:
    return beside(labelSelector={"matchExpressions": [{"key": "app", "operator": operator, "values": list(values)}]})


def spread(*changes: Spec) -> Spec:
    return {"topologySpreadConstraints": [{key: value for key, value in (SPREAD | each).items() if value is not None} for each in changes]}


TAKEN = [
    tolerates(operator="Exists"),
    tolerates(key="a", value="b"),
    tolerates(operator="Exists", value=""),
    *(tolerates(key="a", operator="Equal", value="", effect=effect) for effect in ("NoSchedule", "PreferNoSchedule")),
    *(tolerates(key="a", effect="NoExecute", tolerationSeconds=seconds) for seconds in (-1, 30)),
    *(make(operator, "a") for make in (node, named, selects) for operator in ("In", "NotIn")),
    *(make(operator) for make in (node, selects) for operator in ("Exists", "DoesNotExist")),
    *(node(operator, "4") for operator in ("Gt", "Lt")),
    *(nodes({PREFERRED: [{"preference": {}, "weight": weight}]}) for weight in (1, 100)),
    apart(podAffinityTerm=ZONE, weight=1),
    beside(labelSelector=APP, matchLabelKeys=["a"], mismatchLabelKeys=["b"], namespaceSelector={}, namespaces=["shop"]),
    spread({"minDomains": 1, "labelSelector": APP, "matchLabelKeys": ["a"]}, {"whenUnsatisfiable": "ScheduleAnyway"}),
    *(spread({"nodeAffinityPolicy": policy, "nodeTaintsPolicy": policy}) for policy in ("Honor", "Ignore")),
]
REFUSED = [
    tolerates(value="b"),
    tolerates(key=""),
    tolerates(key=5),
    tolerates(key="a", value="b c"),
    tolerates(key="a", operator="Exists", value="b"),
    tolerates(key="a", effect="NoSchedule", tolerationSeconds=30),
    *(make("In", *values) for make in (node, named, selects) for values in ((), ("a b",))),
    *(make("Exists", "a") for make in (node, named, selects)),
    *(node("Gt", *values) for values in ((), ("1", "2"), ("-1",))),
    selects("Gt", "4"),
    named("In", "a", "b"),
    *(nodes({REQUIRED: {"nodeSelectorTerms": [{field: [part]}]}}) for field in ("matchExpressions", "matchFields") for part in incomplete(NAME)),
    nodes({PREFERRED: [{"preference": {}}]}),
    apart(weight=1),
    named("In", "a", key="spec.name"),
    nodes({REQUIRED: {}}),
    nodes({REQUIRED: {"nodeSelectorTerms": []}}),
    *(apart(podAffinityTerm=ZONE, weight=weight) for weight in (0, 101)),
    apart(podAffinityTerm=ZONE),
    apart(podAffinityTerm={}, weight=1),
    beside(namespaces=["Shop"]),
    *(beside(**{keys: ["a"]}) for keys in ("matchLabelKeys", "mismatchLabelKeys")),
    beside(labelSelector=APP, matchLabelKeys=["a"], mismatchLabelKeys=["a"]),
    spread({}, {}),
    *(spread({key: None}) for key in SPREAD),
    *(spread({key: 0}) for key in ("maxSkew", "minDomains")),
    spread({"minDomains": 2, "whenUnsatisfiable": "ScheduleAnyway"}),
]
