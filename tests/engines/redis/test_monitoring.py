"""What Prometheus and Grafana get is about this installation, and finds what its PodMonitor and its claims bring."""

from __future__ import annotations

import json
import re
from typing import Any

from sos_constructs import CertManager, PrometheusOperator

import pytest

from tests.engines.redis.example import manifests, one


@pytest.fixture(scope="module")
def made() -> list[dict[str, Any]]:
    return manifests(monitoring=PrometheusOperator(dashboard=True), tls=CertManager(issuer="ca", name="redis-of-ours"))


def rules(made: list[dict[str, Any]]) -> list[dict[str, Any]]:
    return [rule for group in one(made, "PrometheusRule")["spec"]["groups"] for rule in group["rules"]]


def test_every_query_is_narrowed_to_series_that_this_installation_has(made: list[dict[str, Any]]):
    (endpoint,) = one(made, "PodMonitor")["spec"]["podMetricsEndpoints"]
    (claim,) = one(made, "StatefulSet")["spec"]["volumeClaimTemplates"]
    (text,) = one(made, "ConfigMap", "redis-dashboard")["data"].values()
    of_pods = {each["targetLabel"]: each["replacement"] for each in endpoint["relabelings"]}
    of_volumes = {"persistentvolumeclaim": f"{claim['metadata']['name']}-redis-2"}
    queries = [rule["expr"] for rule in rules(made)] + [target["expr"] for panel in json.loads(text)["panels"] for target in panel.get("targets", ())]
    selectors = [found for query in queries for found in re.findall(r"(\w+)\{([^}]*)\}", query)]
    assert {name.startswith("kubelet_") for name, _ in selectors} == {True, False}
    for name, matchers in selectors:
        matcher = r'(\w+)(?:=~?|!=|!~)"([^"]*)"'
        assert re.fullmatch(rf"{matcher}(,{matcher})*", matchers), name
        asked = dict(re.findall(matcher, matchers))
        for label, value in ({"namespace": "sos-app"} | (of_volumes if name.startswith("kubelet_") else of_pods)).items():
            assert re.fullmatch(asked[label], value), (name, label)


def test_prometheus_asks_the_agent(made: list[dict[str, Any]]):
    """No other container speaks HTTP."""
    (endpoint,) = one(made, "PodMonitor")["spec"]["podMetricsEndpoints"]
    containers = one(made, "StatefulSet")["spec"]["template"]["spec"]["containers"]
    assert [each["name"] for each in containers for port in each["ports"] if port["name"] == endpoint["port"]] == ["agent"]


def test_what_alerts_tell_people_to_type_names_this_installation(made: list[dict[str, Any]]):
    text = " ".join(words for rule in rules(made) for words in rule["annotations"].values())
    assert not re.findall(r"\$(?!labels|value)\w+", text)
    assert f"Secret `{one(made, 'Certificate', 'redis-of-ours')['spec']['secretName']}`" in text


def test_grafanas_sidecar_writes_a_file_of_its_own_for_each_installation(made: list[dict[str, Any]]):
    """It takes keys that end in .json, and puts those of all namespaces into one folder."""
    (file,) = one(made, "ConfigMap", "redis-dashboard")["data"]
    assert re.split(r"[-.]", file) == ["sos", "app", "redis", "json"]
