"""The objects of one file fit together: what one names, another has."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from tests.policy.objects import DIST, REVIEWED, ROOT, Manifest, containers, distinct, objects, pod_of, pods

GIVEN_LATER = {"role", "app.kubernetes.io/component"}
"""Labels that agents change while a pod runs: who is the primary, and who has been struck off."""
INSTANCE = "app.kubernetes.io/instance"
FILES = [path for path in (*DIST, *REVIEWED) if any(each["kind"] == "StatefulSet" for each in objects(path))]
"""Whole installations."""


def ports(pod: Manifest) -> dict[str, int]:
    return {port["name"]: port["containerPort"] for container in containers(pod) for port in container.get("ports", ())}


def http_gets(value: Any) -> Iterator[dict[str, Any]]:
    """What probes and hooks call."""
    if isinstance(value, dict):
        for key, inside in value.items():
            yield from [inside] if key in ("httpGet", "tcpSocket") else http_gets(inside)


def test_what_is_mounted_is_there_and_what_is_there_is_mounted():
    for name, manifest in distinct():
        if pod := pod_of(manifest):
            claims = {claim["metadata"]["name"] for claim in manifest["spec"].get("volumeClaimTemplates", ())}
            mounted = {mount["name"] for container in containers(pod) for mount in container.get("volumeMounts", ())}
            assert mounted == {volume["name"] for volume in pod["spec"].get("volumes", ())} | claims, name


def test_no_two_mounts_of_a_container_are_at_one_place():
    for name, pod in pods():
        for container in containers(pod):
            places = [mount["mountPath"] for mount in container.get("volumeMounts", ())]
            assert len(places) == len({*places}), (name, container["name"])


def test_probes_call_ports_that_have_the_name():
    for name, pod in pods():
        for container in containers(pod):
            for call in http_gets(container):
                assert isinstance(call["port"], int) or call["port"] in ports(pod), (name, container["name"], call)


@pytest.mark.parametrize("path", FILES, ids=lambda path: path.relative_to(ROOT).as_posix())
def test_selectors_find_pods_and_services_their_ports(path: Path):
    templates = [(pod["metadata"]["labels"], ports(pod)) for each in objects(path) if (pod := pod_of(each))]
    for manifest in objects(path):
        spec, what = manifest.get("spec", {}), f"{manifest['kind']}/{manifest['metadata']['name']}"
        selector = {"Service": spec.get("selector"), "NetworkPolicy": spec.get("podSelector", {}).get("matchLabels")}.get(manifest["kind"])
        if manifest["kind"] in ("PodDisruptionBudget", "PodMonitor", "StatefulSet", "Deployment"):
            selector = spec["selector"]["matchLabels"]
        if not selector or (manifest["kind"] == "NetworkPolicy" and INSTANCE not in selector):  # that one is for pods of other files
            continue
        wanted = {key: value for key, value in selector.items() if key not in GIVEN_LATER}
        found = [known for labels, known in templates if wanted.items() <= labels.items()]
        assert found, f"{what} selects nothing"
        named = [port["targetPort"] for port in spec.get("ports", ())] if manifest["kind"] == "Service" else []
        named += [endpoint["port"] for endpoint in spec.get("podMetricsEndpoints", ())]
        assert [port for port in named if not any(port in known or port in known.values() for known in found)] == [], what


def test_rights_are_for_named_objects():
    """Whoever may change or read any object of a kind may do so with those of others. Kubernetes cannot restrict ``list``, ``watch`` and ``create`` by name."""
    for name, manifest in distinct():
        for rule in manifest.get("rules", ()) if manifest["kind"] == "Role" else ():
            assert rule.keys() >= {"apiGroups", "resources"}, (name, rule)
            assert rule.get("resourceNames") or {*rule["verbs"]} <= {"list", "watch", "create"}, (name, rule)


def test_rights_are_given_to_accounts_that_pods_use():
    for path in FILES:
        there = objects(path)
        accounts = {pod["spec"].get("serviceAccountName") for each in there if (pod := pod_of(each))}
        roles = {each["metadata"]["name"] for each in there if each["kind"] == "Role"}
        for binding in (each for each in there if each["kind"] == "RoleBinding"):
            assert {subject["name"] for subject in binding["subjects"]} <= accounts, path
            assert binding["roleRef"]["name"] in roles, path


@pytest.mark.parametrize("path", FILES, ids=lambda path: path.relative_to(ROOT).as_posix())
def test_members_keep_their_names_and_the_primary_its_clients_while_they_are_not_ready(path: Path):
    """A restarting sidecar makes a pod not ready. A replica that is not ready may lack data."""
    services = {each["metadata"]["name"]: each["spec"] for each in objects(path) if each["kind"] == "Service"}
    for members in (each for each in objects(path) if each["kind"] == "StatefulSet"):
        headless = services[members["spec"]["serviceName"]]
        assert (headless["clusterIP"], headless["publishNotReadyAddresses"]) == ("None", True)
    for name, service in services.items():
        if role := service["selector"].get("role"):
            assert service.get("publishNotReadyAddresses", False) is (role == "primary"), name


@pytest.mark.parametrize("path", FILES, ids=lambda path: path.relative_to(ROOT).as_posix())
def test_a_drain_takes_one_of_several_members_and_is_not_blocked_by_a_single_one(path: Path):
    budgets = [each["spec"]["selector"] for each in objects(path) if each["kind"] == "PodDisruptionBudget"]
    for members in (each["spec"] for each in objects(path) if each["kind"] == "StatefulSet"):
        assert (members["selector"] in budgets) is (members["replicas"] > 1)


def test_a_port_of_a_service_is_called_like_the_port_that_it_leads_to():
    """SRV records and service meshes go by that name."""
    for name, manifest in distinct():
        if manifest["kind"] == "Service" and manifest["spec"]["selector"].get("app.kubernetes.io/name") in ("postgres", "redis"):
            assert all(port["name"] == port["targetPort"] for port in manifest["spec"]["ports"]), name


def test_pods_keep_away_from_their_own_kind_and_no_other():
    """To Kubernetes a term without a selector is about no pod, and one with an empty selector about all."""
    for name, manifest in distinct():
        if manifest["kind"] in ("StatefulSet", "Deployment") and "affinity" in (pod := manifest["spec"]["template"]["spec"]):
            terms = [each.get("podAffinityTerm", each) for kind in pod["affinity"]["podAntiAffinity"].values() for each in kind]
            assert all(term["labelSelector"] == manifest["spec"]["selector"] for term in (*terms, *pod["topologySpreadConstraints"])), name
