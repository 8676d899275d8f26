"""The table of consequences: every row says what it should of a change made for it, and every row has one."""

from __future__ import annotations

import json
import re

from sos_constructs.core.apply_limit import LAST_APPLIED
from sos_constructs.kube.consequences import Consequence
from sos_constructs.registry import engines
from sos_constructs.review import review
from sos_constructs.review.amounts import amount
from sos_constructs.review.catalogue import rows
from sos_constructs.review.conditions import CONDITIONS
from sos_constructs.review.judge import _HASHED

import pytest

from tests.review import examples
from tests.review.examples import DEPLOYMENT, EXAMPLES, POD, REPLICA_SET, SERVICE, STATEFUL_SET, Example, Object, key, manifests, of, put, with_volume

BY_ID = {row.id: row for row in rows()}


@pytest.mark.parametrize("example", EXAMPLES, ids=lambda example: example.id)
def test_the_row_speaks_of_its_example(example: Example):
    result = review(*example.sides())
    given = example.new or example.old
    assert given
    (changed,) = [changed for changed in result.objects if changed.key == key(given)]
    row = BY_ID[example.row]
    assert changed.consequence is row.consequence
    assert row.id in {change.row for change in changed.changes if change.consequence is row.consequence}
    assert all(change.why and "{" not in change.why and change.source for change in changed.changes)


CPU = {"path": "cpu", "resourceFieldRef": {"containerName": "pause", "resource": "limits.cpu"}}
MEASURED = with_volume(DEPLOYMENT, {"downwardAPI": {"items": [CPU]}})
TOLERATED = {"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}
NOTES = {"deployment.kubernetes.io/revision": "1", LAST_APPLIED: json.dumps({**DEPLOYMENT, "metadata": {**DEPLOYMENT["metadata"], "annotations": {}}})}


@pytest.mark.parametrize(
    ("given", "path", "value"),
    [
        (STATEFUL_SET, "spec.volumeClaimTemplates.0.kind", "PersistentVolumeClaim"),
        (STATEFUL_SET, "spec.volumeClaimTemplates.0.status", {"phase": "Pending"}),
        (MEASURED, "spec.template.spec.volumes.0.downwardAPI.items.0.resourceFieldRef.divisor", "0"),
        (DEPLOYMENT, "metadata.annotations", NOTES),
        (POD, "spec.tolerations", [TOLERATED]),
    ],
)
def test_what_the_api_server_adds_to_an_object_is_no_change(given: Object, path: str, value: object):
    assert review(manifests(put(given, path, value)), manifests(given)).objects == ()


def test_requests_are_rounded_up_to_thousandths():
    little = put(DEPLOYMENT, "spec.template.spec.containers.0.resources", {"requests": {"cpu": "0.2m"}})
    assert review(manifests(little), manifests(put(little, "spec.template.spec.containers.0.resources.requests.cpu", "1m"))).objects == ()


def test_a_scaler_is_the_same_in_both_versions():
    target = {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "a"}, "maxReplicas": 3}
    first = of("autoscaling/v1", "HorizontalPodAutoscaler", spec={**target, "targetCPUUtilizationPercentage": 60})
    cpu = {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 60}}
    second = of("autoscaling/v2", "HorizontalPodAutoscaler", spec={**target, "metrics": [{"type": "Resource", "resource": cpu}]})
    assert review(manifests(second), manifests(first)).objects == ()
    (changed,) = review(manifests(second), manifests(put(first, "spec.targetCPUUtilizationPercentage", 70))).objects
    assert [change.difference.after for change in changed.changes] == [70]


def test_what_is_in_every_namespace_is_not_gone():
    account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default", "namespace": "a", "uid": "a"}}
    bundle = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "kube-root-ca.crt", "namespace": "a"}, "data": {"ca.crt": "a"}}
    assert review(manifests(DEPLOYMENT, account, bundle), manifests(DEPLOYMENT)).objects == ()
    assert review(manifests(DEPLOYMENT, account | {"automountServiceAccountToken": False}), manifests(DEPLOYMENT)).worst is Consequence.REMOVAL


def test_a_field_that_is_like_no_other_may_be_newer_than_the_table():
    assert review(manifests(SERVICE), manifests(put(SERVICE, "spec.weather", "fair"))).worst is Consequence.RELOAD
    assert review(manifests(put(SERVICE, "spec.prots", [])), manifests(SERVICE)).worst is not Consequence.FORBIDDEN


def test_what_a_controller_made_is_not_gone_when_no_manifest_has_it():
    made = put(REPLICA_SET, "metadata.ownerReferences", [{"apiVersion": "apps/v1", "kind": "Deployment", "name": "review-deployment", "uid": "a"}])
    assert review(manifests(DEPLOYMENT, made), manifests(DEPLOYMENT)).objects == ()
    assert review(manifests(DEPLOYMENT, REPLICA_SET), manifests(DEPLOYMENT)).worst is Consequence.REMOVAL


def test_a_config_map_that_changes_with_its_pods_is_read_by_the_new_ones():
    old, new, row, consequence = examples.TOGETHER
    (workload, config) = sorted(review(manifests(*old), manifests(*new)).objects, key=lambda changed: changed.key.kind, reverse=True)
    assert (workload.key.kind, workload.changes[0].row) == ("Deployment", "restart-checksum")
    assert [(change.row, change.consequence) for change in config.changes] == [(row, consequence)]
    assert config.changes[0].why.startswith("Deployment review-deployment (review-test) read")


def test_a_map_named_by_its_content_is_compared_with_the_one_before():
    old, new = examples.HASHED, put(put(examples.HASHED, "metadata.name", "review-0000000002"), "data.LOG_LEVEL", "debug")
    pods = [put(examples.BY_ENV, "spec.template.spec.containers.0.envFrom.0.configMapRef.name", made["metadata"]["name"]) for made in (old, new)]
    result = review(manifests(old, pods[0]), manifests(new, pods[1]))
    assert [(changed.key.name, changed.event, [change.row for change in changed.changes]) for changed in result.objects] == [
        ("review-0000000002", "replaced", ["read-by-new-pods", "content-name"]),
        ("review-deployment", "changed", ["deployment-template"]),
    ]


def test_the_hash_is_as_long_as_that_of_sosconfig():
    from sos_constructs.config.configmaps import _HASH_DIGITS

    assert _HASHED.fullmatch(f"sos-app-config-{'a' * _HASH_DIGITS}")


@pytest.mark.parametrize("suffix", ["monitoring", "background", "production", "0123456789x", "20240101ab", "5f4g6kt2dm"])
def test_a_map_that_is_gone_and_still_read_is_a_removal(suffix: str):
    old = put(examples.CONFIG_MAP, "metadata.name", f"app-{suffix}")
    new = put(examples.CONFIG_MAP, "metadata.name", "app-5f4g6kt2db")
    pod = put(examples.BY_ENV, "spec.template.spec.containers.0.envFrom.0.configMapRef.name", f"app-{suffix}")
    result = review(manifests(old, pod), manifests(new, pod))
    assert {changed.key.name: changed.consequence.word for changed in result.objects} == {f"app-{suffix}": "removal", "app-5f4g6kt2db": "none"}


@pytest.mark.parametrize(
    ("name", "hashed"), [("a-5f4g6kt2dm", True), ("a-0123abcdef", True), ("a-monitoring", False), ("a-background", False), ("5f4g6kt2dm", False)]
)
def test_names_with_a_hash(name: str, hashed: bool):
    assert bool(_HASHED.fullmatch(name)) is hashed


def test_names_that_only_look_like_it_are_two_objects():
    old = [put(examples.CONFIG_MAP, "metadata.name", f"review-000000000{i}") for i in (1, 2)]
    new = put(examples.CONFIG_MAP, "metadata.name", "review-0000000003")
    assert sorted(changed.event for changed in review(manifests(*old), manifests(new)).objects) == ["added", "removed", "removed"]


def test_pods_of_new_objects_need_no_restart():
    result = review(manifests(examples.CONFIG_MAP), manifests(examples.DEBUG, examples.BY_ENV))
    assert {changed.key.kind: [change.row for change in changed.changes] for changed in result.objects} == {"ConfigMap": ["read-next"], "Deployment": ["added"]}


def test_only_the_key_that_is_read_counts():
    pod = examples.reading(
        lambda pod: pod["containers"][0].update(env=[{"name": "A", "valueFrom": {"configMapKeyRef": {"name": "review-configmap", "key": "OTHER"}}}])
    )
    result = review(manifests(examples.CONFIG_MAP, pod), manifests(examples.DEBUG, pod))
    assert [change.row for changed in result.objects for change in changed.changes] == ["read-elsewhere"]


def test_the_table_is_well_formed():
    assert len(BY_ID) == len(rows())
    for row in rows():
        assert row.why.endswith("."), row.id
        assert row.source, row.id
        assert all(re.fullmatch(r"[\w.*-]*/[\w*]+|\*", kind) for kind in row.kinds), row.id
        assert row.consequence is not Consequence.FORBIDDEN or not row.refused, f"{row.id}: forbidden is refused anyway"
    assert {name for row in rows() for name in (row.when, row.uncertain) if name} == set(CONDITIONS) | {
        name for engine in engines() for name in engine.conditions
    }


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("1Gi", 2**30),
        ("100m", "0.1"),
        ("0.1", "0.1"),
        (2, 2),
        ("1e3", 1000),
        ("1E", 10**18),
        ("-2k", -2000),
        ("1024Mi", 2**30),
        ("500u", "0.0005"),
        (".5", "0.5"),
    ],
)
def test_amounts(text: object, value: object):
    from decimal import Decimal

    assert amount(text) == Decimal(str(value))


@pytest.mark.parametrize("text", ["", "Gi", "1 Gi", "x", True, None, [], "1ee3", "1e999"])
def test_no_amounts(text: object):
    assert amount(text) is None
