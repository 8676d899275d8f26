"""Who reaches the members, decided as a network plugin would decide it."""

from __future__ import annotations

from typing import Any

from sos_constructs import Clients, Pooler
from sos_constructs.engines.postgres.checks import check
from sos_constructs.engines.postgres.network import network_policy
from sos_constructs.engines.postgres.pooler import manifests as pooler
from sos_constructs.engines.postgres.pooler.names import PoolerNames
from sos_constructs.observe.prometheus import PrometheusOperator

import pytest

from tests.engines.postgres.example import spec
from tests.kube.policies import admits

MEMBER = {"app.kubernetes.io/instance": "postgres", "app.kubernetes.io/name": "postgres"}


def allowed(direction: str, pod: dict[str, str], namespace: str, port: int, protocol: str = "TCP", **options: Any) -> bool:
    """Whether the policy of ``sos-app`` lets a member talk with a pod."""
    return admits(network_policy(spec(**options)), direction, pod, namespace, port, protocol)


@pytest.mark.parametrize(
    ("pod", "namespace", "ports"),
    [
        ({"app": "any"}, "sos-app", {5432}),
        (MEMBER, "sos-app", {5432, 8008}),
        ({"app": "prometheus"}, "monitoring", {8008, 8009, 9187}),
        ({"app": "any"}, "elsewhere", set()),
        (MEMBER, "elsewhere", set()),
    ],
)
def test_ingress(pod: dict[str, str], namespace: str, ports: set[int]):
    assert {port for port in (22, 5432, 8008, 8009, 9187) if allowed("ingress", pod, namespace, port)} == ports


SERVICE = Clients(pods={"app": "orders"})
BATCH = Clients(pods={"app": "reports"}, namespace="batch")


@pytest.mark.parametrize(
    ("pod", "namespace", "connects"),
    [
        ({"app": "orders", "tier": "x"}, "sos-app", True),
        ({"app": "other"}, "sos-app", False),
        ({"app": "orders"}, "batch", False),
        ({"app": "reports"}, "batch", True),
        (MEMBER, "sos-app", True),
        (PoolerNames("postgres").selector, "sos-app", False),
    ],
)
def test_only_those_who_are_named_connect(pod: dict[str, str], namespace: str, connects: bool):
    assert allowed("ingress", pod, namespace, 5432, allow_from=(SERVICE, BATCH)) is connects


def test_the_pooler_is_always_let_in_and_lets_in_whom_the_database_would():
    options: dict[str, Any] = {"allow_from": (SERVICE,), "pooler": Pooler()}
    assert allowed("ingress", PoolerNames("postgres").selector, "sos-app", 5432, **options)
    (rule, _) = pooler.network_policy(spec(**options), Pooler())["spec"]["ingress"]
    assert rule["from"] == [{"podSelector": {"matchLabels": {"app": "orders"}}}]


def test_nobody_is_nobody():
    """A rule without peers would be everybody."""
    options: dict[str, Any] = {"allow_from": (), "pooler": Pooler(), "monitoring": None}
    assert not allowed("ingress", {"app": "any"}, "sos-app", 5432, **options)
    assert pooler.network_policy(spec(**options), Pooler())["spec"]["ingress"] == []


@pytest.mark.parametrize(
    ("clients", "message"),
    [
        ("auth", r"allow_from\[0\]='auth' must be made with Clients"),
        (Clients(pods={"app": "a b"}), r"allow_from\[0\].pods='app=a b' is no label"),
        (Clients(pods="auth"), r"allow_from\[0\].pods='auth' must be labels"),  # type: ignore[arg-type]
        (Clients(namespace="A"), r"allow_from\[0\].namespace='A' must be a DNS-1123 label"),
    ],
)
def test_bad_clients(clients: Any, message: str):
    with pytest.raises(ValueError, match=message):
        check(spec(allow_from=(clients,)))


def test_without_monitoring_nobody_scrapes():
    assert not any(allowed("ingress", {}, "monitoring", port, monitoring=None) for port in (5432, 8008, 8009, 9187))


def test_prometheus_may_be_elsewhere():
    operator = PrometheusOperator(namespace="observability")
    assert allowed("ingress", {}, "observability", 9187, monitoring=operator)
    assert not allowed("ingress", {}, "monitoring", 9187, monitoring=operator)


def test_egress():
    """Members, DNS and the API server, which stands behind 443 in the cluster and 6443 on its host: no selector names it."""
    assert all(allowed("egress", MEMBER, "sos-app", port) for port in (5432, 8008))
    assert all(allowed("egress", {}, "kube-system", 53, protocol) for protocol in ("TCP", "UDP"))
    assert all(allowed("egress", {}, "default", port) for port in (443, 6443))
    assert not any(allowed("egress", {"app": "any"}, "sos-app", port) for port in (22, 80, 5432, 8008, 9187))


@pytest.mark.parametrize("port", [443, 6443, 6444, 8443, 16443], ids=["clouds", "kubeadm", "k3s", "minikube", "MicroK8s"])
def test_members_reach_the_api_server_of_every_distribution(port: int):
    assert allowed("egress", {}, "default", port)


@pytest.mark.parametrize(("namespace", "port"), [("kube-system", 53), ("openshift-dns", 5353)])
def test_members_resolve_names_where_nobody_said_where(namespace: str, port: int):
    assert all(allowed("egress", {}, namespace, port, protocol) for protocol in ("TCP", "UDP"))


def test_it_holds_for_the_members_in_both_directions():
    policy = network_policy(spec())["spec"]
    assert policy["podSelector"] == {"matchLabels": MEMBER}
    assert policy["policyTypes"] == ["Ingress", "Egress"]
