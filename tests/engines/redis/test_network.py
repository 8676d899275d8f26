"""Who reaches the members, and whom they reach."""

from __future__ import annotations

from typing import Any

from sos_constructs import Clients, PrometheusOperator
from sos_constructs.engines.redis.agent.declared import PORT, SENTINEL_PORT
from sos_constructs.engines.redis.names import AGENT_PORT, Names

import pytest

from tests.engines.redis.example import manifests, one
from tests.kube.policies import admits

MEMBER = Names("redis").selector
SERVED = {PORT, SENTINEL_PORT, AGENT_PORT}
NAMED = {"allow_from": [Clients(pods={"app": "auth"})]}


def open_ports(direction: str, pod: dict[str, str], namespace: str, **options: Any) -> set[int]:
    policy = one(manifests(**options), "NetworkPolicy")
    return {port for port in (22, *SERVED) if admits(policy, direction, pod, namespace, port)}


@pytest.mark.parametrize("options", [{}, NAMED, {"allow_from": []}])
@pytest.mark.parametrize("direction", ["ingress", "egress"])
def test_members_reach_each_others_server_sentinel_and_agent_whoever_else_may(direction: str, options: dict[str, Any]):
    assert open_ports(direction, MEMBER, "sos-app", **options) == SERVED


def test_clients_reach_the_server_alone():
    """Who reaches Sentinel could try passwords that move the primary."""
    assert open_ports("ingress", {"app": "any"}, "sos-app") == open_ports("ingress", {"app": "auth"}, "sos-app", **NAMED) == {PORT}
    assert open_ports("ingress", {"app": "any"}, "sos-app", **NAMED) == open_ports("ingress", MEMBER, "elsewhere") == set()


def test_prometheus_reaches_the_agent_alone():
    assert open_ports("ingress", {}, "monitoring") == set()
    assert open_ports("ingress", {}, "monitoring", monitoring=PrometheusOperator()) == {AGENT_PORT}
    assert open_ports("ingress", {}, "elsewhere", monitoring=PrometheusOperator()) == set()


def test_no_member_can_be_made_to_copy_from_a_stranger():
    assert open_ports("egress", {"app": "any"}, "sos-app") == set()
