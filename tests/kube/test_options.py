"""Options of pods and Services: what the API server would refuse is refused at synth, and nothing that users need."""

from __future__ import annotations

from typing import Any

from sos_constructs import PodOptions, ServiceOptions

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
