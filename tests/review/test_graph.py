"""The picture: what is in it, that it is the same every time, and that nothing in it overlaps."""

from __future__ import annotations

import itertools
import json
import xml.etree.ElementTree as ET
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

from sos_constructs.kube.reading import selects
from sos_constructs.review import load, render, review
from sos_constructs.review.graph import Graph, build, mermaid, svg
from sos_constructs.review.graph.layout import Box, Frame, place
from sos_constructs.review.graph.model import Kind

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.review.examples import BY_FILE, EXAMPLES, Object, manifests, of

ROOT = Path(__file__).resolve().parent.parent.parent


def pods(kind: str, name: str, labels: dict[str, str], **spec: Any) -> Object:
    container = {"name": "main", "image": "registry.example.com:5000/shop/main:1.2@sha256:abc", **spec.pop("container", {})}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [container], **spec.pop("pod", {})}}
    made = of("apps/v1", kind, spec={"template": template, **spec})
    made["metadata"] = {"name": name, "namespace": "shop"}
    return made


def named(made: Object, name: str) -> Object:
    return {**made, "metadata": {"name": name, "namespace": "shop"}}


API = pods(
    "Deployment",
    "api",
    {"app": "api"},
    replicas=2,
    pod={
        "priorityClassName": "high",
        "serviceAccountName": "api",
        "initContainers": [{"name": "wait"}],
        "volumes": [
            {"name": "tls", "secret": {"secretName": "api-tls"}},
            {"name": "files", "persistentVolumeClaim": {"claimName": "files"}},
            {"name": "tmp", "emptyDir": {"medium": "Memory", "sizeLimit": "1Mi"}},
            {"name": "all", "projected": {"sources": [{"configMap": {"name": "common"}}, {"configMap": {"name": "kube-root-ca.crt"}}]}},
        ],
    },
    container={
        "envFrom": [{"configMapRef": {"name": "common"}}],
        "env": [{"name": "A", "valueFrom": {"secretKeyRef": {"name": "db", "key": "a"}}}],
        "volumeMounts": [{"name": "tls", "mountPath": "/tls"}, {"name": "files", "mountPath": "/srv"}, {"name": "all", "mountPath": "/all"}],
    },
)
DB = pods("StatefulSet", "db", {"app": "db"}, volumeClaimTemplates=[{"metadata": {"name": "data"}, "spec": {"resources": {"requests": {"storage": "1Gi"}}}}])
SERVICE = named(
    of("v1", "Service", spec={"selector": {"app": "db", "role": "primary"}, "ports": [{"port": 5432, "targetPort": "db"}, {"port": 53, "protocol": "UDP"}]}),
    "db",
)
CLAIM = named(of("v1", "PersistentVolumeClaim", spec={"resources": {"requests": {"storage": "2Gi"}}}), "files")
COMMON = named(of("v1", "ConfigMap", data=dict.fromkeys("ABCDE", "x")), "common")
UNREAD = named(of("v1", "ConfigMap", data={}), "other")
BUDGET = named(of("policy/v1", "PodDisruptionBudget", spec={"maxUnavailable": 1, "selector": {"matchLabels": {"app": "api"}}}), "api")
POLICY = named(
    of(
        "networking.k8s.io/v1",
        "NetworkPolicy",
        spec={
            "podSelector": {"matchLabels": {"app": "db"}},
            "ingress": [
                {"from": [{"podSelector": {"matchLabels": {"app": "api"}}}], "ports": [{"port": 5432}]},
                {"from": [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "monitoring"}}}, {"namespaceSelector": {}}]},
                {"from": [{"podSelector": {"matchLabels": {"app.kubernetes.io/name": "x"}}}, {"podSelector": {}}]},
            ],
            "egress": [
                {"ports": [{"port": 53}, {"port": 53, "protocol": "UDP"}, {"port": 443, "endPort": 445}]},
                {"to": [{"ipBlock": {"cidr": "10.0.0.0/8", "except": ["10.1.0.0/16"]}}]},
            ],
        },
    ),
    "db",
)
IDLE = named(of("networking.k8s.io/v1", "NetworkPolicy", spec={"podSelector": {"matchLabels": {"app": "none"}}}), "idle")
DENY = named(of("networking.k8s.io/v1", "NetworkPolicy", spec={"podSelector": {}}), "deny")
ROLE = named(of("rbac.authorization.k8s.io/v1", "Role", rules=[{"verbs": ["get", "list"], "resources": ["pods"], "resourceNames": ["a"]}]), "api")
BINDING = named(
    of("rbac.authorization.k8s.io/v1", "RoleBinding", roleRef={"kind": "Role", "name": "api"}, subjects=[{"kind": "ServiceAccount", "name": "api"}]), "api"
)
RAW = [API, DB, SERVICE, CLAIM, COMMON, UNREAD, BUDGET, POLICY, IDLE, DENY, ROLE, BINDING]
ALL = manifests(*RAW)


def lines(graph: Graph) -> set[tuple[str, str, str]]:
    titles = {node.id: node.title for node in graph.nodes}
    return {(titles[edge.source], titles[edge.target], edge.label) for edge in graph.edges}


def details(graph: Graph, title: str, word: str) -> tuple[str, ...]:
    (found,) = [node.details for node in graph.nodes if (node.title, node.word) == (title, word)]
    return found


def test_what_pods_read_and_store_is_drawn_on_request():
    assert {node.kind for node in build(ALL).nodes} == {Kind.WORKLOAD, Kind.ENGINE, Kind.ROLE, Kind.PEER}
    graph = build(ALL, details=True)
    assert {line for line in lines(graph) if (line[0] == "api" and line[1] != "db") or line[2] == "environment"} == {
        ("api", "api-tls", "/tls"),
        ("api", "files", "/srv"),
        ("api", "scratch", ""),
        ("api", "common", "/all, environment"),
        ("api", "db", "environment"),
    }
    assert ("db", "data", "") in lines(graph)
    assert details(graph, "api", "Deployment") == ("2 pods, at most 1 down", "priority high", "init: wait", "main: main:1.2")
    assert details(build(ALL), "api", "Deployment") == ("2 pods, at most 1 down",)
    assert details(graph, "common", "ConfigMap") == ("A", "B", "C", "and 2 more")
    assert details(graph, "files", "PersistentVolumeClaim") == ("2Gi",)
    assert details(graph, "data", "Volume") == ("1Gi, one for each pod",)
    assert details(graph, "scratch", "gone with the pod") == ("tmp 1Mi in memory",)
    assert {node.title for node in graph.nodes if not node.known} == {"api-tls", "db"}


def test_a_role_that_only_running_pods_have_makes_an_engine():
    graph = build(ALL)
    assert details(graph, "primary", "reads and writes") == ("db:5432, 53/UDP",)
    assert not any(node.word == "reads only" for node in graph.nodes)
    standbys = build(manifests(*RAW, {**named(SERVICE, "db-ro"), "spec": {"selector": {"app": "db", "role": "replica"}, "ports": [{"port": 5432}]}}))
    assert details(standbys, "no standby", "reads only") == ("db-ro:5432",)
    other = {**named(SERVICE, "db-canary"), "spec": {"selector": {"app": "db", "track": "canary"}, "ports": [{"port": 1}]}}
    assert "db-canary:1 (track=canary)" in details(build(manifests(*RAW, other)), "db", "StatefulSet")


def test_traffic_that_policies_allow():
    graph = build(ALL, details=True)
    assert {line for line in lines(graph) if line[1] == "db" and line[2] != "environment"} == {
        ("api", "db", "5432"),
        ("every pod in monitoring", "db", "every port"),
        ("every pod in every namespace", "db", "every port"),
        ("pods name=x in shop", "db", "every port"),
    }
    assert {detail for detail in details(graph, "db", "StatefulSet") if "may" in detail} == {
        "every pod of shop may connect: every port",
        "may connect to any address: 53, 443–445",
        "may connect to 10.0.0.0/8 with exceptions: every port",
    }
    assert [detail for detail in details(build(ALL), "db", "StatefulSet") if "may" in detail] == ["every pod of shop may connect: every port"]


@pytest.mark.parametrize(
    ("policy", "drawn"),
    [
        ({"podSelector": {"matchLabels": {"app": "db"}}, "ingress": [{"from": [{"podSelector": {"matchLabels": {"app": "api"}}}]}]}, True),
        ({"podSelector": {"matchLabels": {"app": "api"}}, "egress": [{"to": [{"podSelector": {"matchLabels": {"app": "db"}}}]}]}, True),
        ({"podSelector": {"matchLabels": {"app": "db"}}, "ingress": [{"from": [{"podSelector": {"matchLabels": {"app": "b"}}}]}]}, False),
        (
            {
                "podSelector": {"matchLabels": {"app": "db"}},
                "policyTypes": ["Egress"],
                "ingress": [{"from": [{"podSelector": {"matchLabels": {"app": "api"}}}]}],
            },
            False,
        ),
    ],
)
def test_a_line_needs_a_policy_that_names_the_client(policy: Object, drawn: bool):
    made = build(manifests(API, DB, named(of("networking.k8s.io/v1", "NetworkPolicy", spec=policy), "one")))
    assert (("api", "db", "every port") in lines(made)) is drawn


def test_a_policy_on_the_other_side_that_shuts_it_out_takes_the_line_away():
    egress = {"podSelector": {"matchLabels": {"app": "api"}}, "egress": [{"to": [{"podSelector": {"matchLabels": {"app": "db"}}}]}]}
    both = [API, DB, *(named(of("networking.k8s.io/v1", "NetworkPolicy", spec=spec), f"p{i}") for i, spec in enumerate((egress, {"podSelector": {}})))]
    assert lines(build(manifests(*both))) == set()


@pytest.mark.parametrize(
    ("out", "into", "label"),
    [
        ([], [{"port": 5432}], "5432"),
        ([{"port": 5432}], [], "5432"),
        ([{"port": 5000, "endPort": 6000}], [{"port": 5432, "endPort": 7000}, {"port": 80}], "5432–6000"),
        ([{"protocol": "TCP"}], [{"port": "sql"}, {"port": 53, "protocol": "UDP"}], "sql"),
        ([{"port": 5432}], [{"port": "sql"}], "5432"),
        ([{"port": 5432}], [{"port": 5433}], ""),
    ],
)
def test_of_two_policies_the_line_has_what_both_allow(out: list[Object], into: list[Object], label: str):
    api, db = ({"podSelector": {"matchLabels": {"app": name}}} for name in ("api", "db"))
    specs = ({**api, "egress": [{"to": [db], "ports": out}]}, {**db, "ingress": [{"from": [api], "ports": into}]})
    policies = (named(of("networking.k8s.io/v1", "NetworkPolicy", spec=spec), f"p{i}") for i, spec in enumerate(specs))
    assert lines(build(manifests(API, DB, *policies))) == ({("api", "db", label)} if label else set())


def test_a_client_of_another_namespace_is_found_by_the_labels_of_that_namespace():
    client = {**API, "metadata": {"name": "api", "namespace": "front"}}
    space = of("v1", "Namespace", namespaced=False)
    space["metadata"] = {"name": "front", "labels": {"team": "a"}}
    for selector, drawn in (({"team": "a"}, True), ({"kubernetes.io/metadata.name": "front"}, True), ({"team": "b"}, False)):
        peer = {"namespaceSelector": {"matchLabels": selector}, "podSelector": {"matchLabels": {"app": "api"}}}
        spec = {"podSelector": {"matchLabels": {"app": "db"}}, "ingress": [{"from": [peer], "ports": [{"port": 5432}]}]}
        graph = build(manifests(client, DB, space, named(of("networking.k8s.io/v1", "NetworkPolicy", spec=spec), "one")))
        assert (("api", "db", "5432") in lines(graph)) is drawn


def test_what_no_pod_of_the_manifests_reads():
    assert build(ALL).groups == {"shop": "1 ConfigMap that these pods do not read"}
    graph = build(ALL, details=True)
    assert graph.groups == {"shop": ""}
    assert details(graph, "1 ConfigMap", "not read by these pods") == ("other",)
    assert details(graph, "1 NetworkPolicy", "for other pods") == ("idle",)


def test_rights_are_drawn_on_request():
    assert not any(node.word == "ServiceAccount" for node in build(ALL, details=True).nodes)
    graph = build(ALL, rights=True)
    assert details(graph, "api", "ServiceAccount") == ("get, list pods by name",)
    assert details(graph, "default", "ServiceAccount") == ("no rights in these manifests",)


@pytest.mark.parametrize(
    ("expression", "found"),
    [("In", True), ("NotIn", False), ("Exists", True), ("DoesNotExist", False), ("Unknown", False)],
)
def test_selectors(expression: str, found: bool):
    assert selects({"matchExpressions": [{"key": "app", "operator": expression, "values": ["api"]}]}, {"app": "api"}) is found


def test_the_same_manifests_give_the_same_picture_in_any_order():
    backwards = dict(reversed(list(ALL.items())))
    assert svg(build(ALL, details=True, rights=True)) == svg(build(backwards, details=True, rights=True))
    assert mermaid(build(ALL)) == mermaid(build(backwards))


EVIL = st.text(st.characters(codec="utf-8"), max_size=8)


@given(EVIL, EVIL, EVIL)
def test_names_cannot_break_the_picture(name: str, key: str, image: str):
    workload = pods("Deployment", name or "x", {"app": "x"}, container={"image": image, "name": key, "envFrom": [{"configMapRef": {"name": name}}]})
    graph = build(manifests(workload, named(of("v1", "ConfigMap", data={key: "x"}), name)), details=True)
    ET.fromstring(svg(graph))
    text = mermaid(graph)
    assert text.count('"') == 2 * (len(graph.groups) + len(graph.nodes) + sum(bool(edge.label) for edge in graph.edges))
    assert all(len(line.splitlines()) == 1 for line in text.split("\n") if line)


@given(st.lists(st.sampled_from([side for example in EXAMPLES for side in (example.old, example.new) if side]), max_size=20))
def test_any_manifests_can_be_drawn_and_boxes_do_not_overlap(objects: list[Object]):
    graph = build(manifests(*objects), details=True, rights=True)
    drawing = place(graph)
    outer = [box for box in drawing.boxes if box.node and not box.node.parent]
    assert_apart(outer)
    for box in outer:
        assert_apart(box.inner)
        assert all(other.x > box.x and other.y > box.y and other.x + other.width < box.x + box.width for other in box.inner)
        assert all(other.y + other.height < box.y + box.height for other in box.inner)
    ET.fromstring(svg(graph))


def assert_apart(boxes: Sequence[Box | Frame]) -> None:
    for one, other in itertools.combinations(boxes, 2):
        apart = one.x + one.width <= other.x or other.x + other.width <= one.x or one.y + one.height <= other.y or other.y + other.height <= one.y
        assert apart, (one, other)


def paths(value: Any) -> Iterator[tuple[Any, ...]]:
    yield ()
    for step in value if isinstance(value, dict) else range(len(value)) if isinstance(value, list) else ():
        yield from ((step, *rest) for rest in paths(value[step]))


@pytest.mark.parametrize("wrong", [None, 5, "x", ["x"], {"x": ["y"]}, [{"name": 5}]], ids=repr)
def test_manifests_of_the_wrong_shape_do_not_break_it(wrong: Any):
    objects = [API, DB, SERVICE, POLICY, ROLE, BINDING, BUDGET, COMMON, BY_FILE]
    for made in objects:
        for path in paths(made):
            if path and path[0] not in ("apiVersion", "kind", "metadata"):
                changed = json.loads(json.dumps(made))
                target = changed
                for step in path[:-1]:
                    target = target[step]
                target[path[-1]] = wrong
                sides = manifests(API, DB, made), manifests(API, DB, changed)
                graph = build(sides[1], details=True, rights=True)
                assert all(isinstance(text, str) for node in graph.nodes for text in (node.title, *node.details))
                result = review(*sides)
                kept = path[-1] == "serviceAccountName" and wrong is None  # the API server takes it from the field serviceAccount
                assert bool(result.objects) is (changed != made and not kept)
                list(render.text(result))
                list(render.text(review(*sides[::-1])))


def test_secret_values_are_in_no_picture(tmp_path: Path):
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db", "namespace": "shop"}, "stringData": {"password": "hunter2"}}
    (tmp_path / "a.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": [API, secret]}))
    graph = build(load("a.json", tmp_path), details=True)
    assert "hunter2" not in svg(graph) + mermaid(graph)
    assert details(graph, "db", "Secret") == ("password",)


def test_nothing_is_a_picture_too():
    ET.fromstring(svg(build({})))
    assert mermaid(build({})) == "flowchart LR\n"
