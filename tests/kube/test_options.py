"""Options of pods, Services and certificates: what the API server would refuse is refused at synth, and nothing that users need."""

from __future__ import annotations

import re
from datetime import timedelta
from typing import Any

from sos_constructs import CertificateSecret, CertManager, Clients, ClusterDns, PodOptions, Resources, ServiceOptions
from sos_constructs.kube import parts
from sos_constructs.kube.containers import check_image

import pytest

from tests.kube.placements import REFUSED, TAKEN, ZONE, Spec, apart


def check_pods(spec: Spec) -> None:
    PodOptions(**{key.replace("SpreadConstraints", "_spread_constraints"): value for key, value in spec.items()}).check("pods", {})


def check_service(**options: Any) -> None:
    ServiceOptions(**options).check("service", {"ours": "a"}, addresses=True, tls=True)


@pytest.mark.parametrize("spec", TAKEN)
def test_a_placement_is_taken(spec: Spec):
    check_pods(spec)


@pytest.mark.parametrize("spec", REFUSED)
def test_a_placement_is_refused(spec: Spec):
    with pytest.raises(ValueError, match=r"^pods\.(tolerations|affinity|topology_spread_constraints)\b"):
        check_pods(spec)


def test_members_may_avoid_those_of_their_own_revision():
    check_pods(apart(podAffinityTerm={**ZONE, "matchLabelKeys": ["controller-revision-hash"]}, weight=1))


@pytest.mark.parametrize("host", ["db.example.org", "*.example.org", "203.0.113.7", "2001:db8::7"])
def test_a_service_is_called_by_a_name_or_an_address(host: str):
    check_service(hosts=[host])


@pytest.mark.parametrize(
    ("field", "value"),
    [
        ("hosts", ["db.*.org"]),
        ("hosts", [5]),
        ("labels", {"a": "b c"}),
        ("labels", {"ours": "b"}),
        ("annotations", {"": "b"}),
        ("load_balancer_class", "a b"),
        ("load_balancer_source_ranges", ["203.0.113.7"]),
        ("node_port", 0),
        ("node_port", 65536),
        ("external_traffic_policy", "local"),
        ("type", "Headless"),
    ],
)
def test_a_wrong_field_of_a_service_is_named(field: str, value: object):
    with pytest.raises(ValueError, match=rf"^service\.{field}\b"):
        check_service(**{"type": "LoadBalancer", field: value})


@pytest.mark.parametrize("port", [1, 65535])
def test_every_port_is_taken(port: int):
    check_service(type="NodePort", node_port=port)
    assert ClusterDns(port=port).port == port
    parts.port("port", port)


@pytest.mark.parametrize(("field", "value"), [("port", 65536), ("pods", {})])
def test_a_wrong_field_of_the_dns_is_named(field: str, value: Any):
    with pytest.raises(ValueError, match=rf"^dns\.{field}="):
        ClusterDns(**{field: value})


@pytest.mark.parametrize(
    ("field", "value"),
    [
        ("image_pull_secrets", [{}]),
        ("node_selector", {"a": "b c"}),
        ("annotations", {"a b": "c"}),
        ("service_account_annotations", {"a b": "c"}),
        # Kubernetes gives these to the pods of a StatefulSet or a Deployment, and would overwrite them
        *(("labels", {key: "a"}) for key in ("apps.kubernetes.io/pod-index", "statefulset.kubernetes.io/pod-name")),
        *(("labels", {key: "a"}) for key in ("controller-revision-hash", "pod-template-hash")),
    ],
)
def test_a_wrong_field_of_pods_is_named(field: str, value: Any):
    with pytest.raises(ValueError, match=rf"^pods\.{field}[\[=]"):
        PodOptions(**{field: value}).check("pods", {})


def test_annotations_have_the_room_that_kubernetes_gives_them():
    PodOptions(annotations={"a": "x" * (262144 - 1)}).check("pods", {})
    with pytest.raises(ValueError, match="at most 262144 bytes"):
        PodOptions(annotations={"a": "x" * 262144}).check("pods", {})


@pytest.mark.parametrize(("field", "value"), [("pods", {"a": "b c"}), ("namespace", "A"), ("addresses", ["a"])])
def test_a_wrong_field_of_clients_is_named(field: str, value: Any):
    with pytest.raises(ValueError, match=rf"^clients\.{field}[\[=]"):
        Clients(**{field: value}).check("clients")


@pytest.mark.parametrize("other", [{"pods": {"app": "a"}}, {"namespace": "shop"}])
def test_addresses_would_hide_pods_and_namespaces(other: dict[str, Any]):
    with pytest.raises(ValueError, match="must be alone"):
        Clients(addresses=["10.0.0.0/8"], **other).check("clients")


@pytest.mark.parametrize("field", ["cpu_request", "cpu_limit", "memory_request", "memory_limit", "hugepages_2mi"])
def test_a_wrong_quantity_is_named(field: str):
    with pytest.raises(ValueError, match=rf"^resources\.{field}='much' "):
        Resources(**{field: "much"}).check("resources")


def test_huge_pages_are_whole_and_reserved_as_they_are_limited():
    """Kubernetes overcommits none."""
    made = Resources(hugepages_2mi="2Mi")
    made.check("resources")
    assert [amounts["hugepages-2Mi"] for amounts in made.manifest().values()] == ["2Mi", "2Mi"]
    with pytest.raises(ValueError, match="multiple of 2Mi"):
        Resources(hugepages_2mi="3Mi").check("resources")


@pytest.mark.parametrize("field", ["uid", "gid"])
def test_ids_are_those_that_the_kubelet_takes_but_roots(field: str):
    def check(value: object) -> None:
        check_image("image", "a:1", example="b:1", **{"uid": 5, "gid": 5, field: value})

    check(1)
    check(2147483647)
    for value in (0, 2147483648, "5", True):
        with pytest.raises(ValueError, match=rf"^image\.{field}={re.escape(repr(value))} must be a numeric id .* 'restricted'$"):
            check(value)


def test_cert_managers_shortest_times_are_taken():
    CertManager(issuer="ca", duration=timedelta(hours=1), renew_before=timedelta(minutes=5)).check()


@pytest.mark.parametrize(
    ("field", "value"),
    [("issuer_group", "A"), ("duration", timedelta(minutes=59)), ("duration", timedelta(days=60, seconds=1)), ("renew_before", timedelta(minutes=4))],
)
def test_a_wrong_field_of_cert_manager_is_named(field: str, value: Any):
    with pytest.raises(ValueError, match=rf"^tls\.{field}="):
        CertManager(issuer="ca", **{field: value}).check()


def test_clients_without_tls_get_in_only_where_somebody_says_so():
    assert (CertificateSecret().plain_clients, CertManager(issuer="ca").plain_clients) == (False, False)
