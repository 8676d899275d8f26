"""The manifests and the agent mean the same."""

from __future__ import annotations

import json

from sos_constructs import PrometheusOperator
from sos_constructs.engines.redis.agent.labels import PRIMARY, REPLICA, ROLE

from tests.engines.redis.example import manifests, one


def test_services_select_the_labels_that_agents_give():
    made = manifests()
    assert [one(made, "Service", name)["spec"]["selector"][ROLE] for name in ("redis-service", "redis-readonly-service")] == [PRIMARY, REPLICA]


def test_agents_have_the_rights_for_labels_the_record_and_rolling_updates():
    rules = one(manifests(), "Role")["rules"]
    rights = {f"{verb} {group}/{resource}" for rule in rules for group in rule["apiGroups"] for resource in rule["resources"] for verb in rule["verbs"]}
    assert rights >= {"list /pods", "patch /pods", "get /configmaps", "patch /configmaps", "get apps/statefulsets", "create /pods/eviction"}


def test_a_setting_that_needs_a_restart_is_given_at_the_start_only():
    declared = json.loads(one(manifests(parameters={"databases": 20}), "ConfigMap", "redis-config")["data"]["redis.json"])
    assert declared["start_settings"]["databases"] == "20"
    assert "databases" not in declared["settings"]


def test_alerts_ask_for_this_installation():
    (rules,) = (each for each in manifests(monitoring=PrometheusOperator()) if each["kind"] == "PrometheusRule")
    for expression in (rule["expr"] for group in rules["spec"]["groups"] for rule in group["rules"]):
        assert 'namespace="sos-app"' in expression
        assert "$" not in expression
