"""What the schemas let through, but the API server refuses, or takes and does nothing with. Source: its validation of core/v1, apps/v1 and networking/v1."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from tests.policy.objects import containers, distinct, handlers, pods
from tests.policy.test_schemas import is_custom

WORDS = {
    "accessModes": {"ReadWriteOnce", "ReadWriteOncePod", "ReadOnlyMany", "ReadWriteMany"},
    "externalTrafficPolicy": {"Cluster", "Local"},
    "fieldPath": {"metadata.name", "metadata.namespace", "metadata.uid", "spec.nodeName", "status.podIP"},
    "fsGroupChangePolicy": {"Always", "OnRootMismatch"},
    "medium": {"Memory"},
    "policyTypes": {"Egress", "Ingress"},
    "protocol": {"SCTP", "TCP", "UDP"},
    "scheme": {"HTTP", "HTTPS"},
    "terminationMessagePolicy": {"FallbackToLogsOnError", "File"},
    "verbs": {"create", "delete", "deletecollection", "get", "list", "patch", "update", "watch"},
    "whenUnsatisfiable": {"DoNotSchedule", "ScheduleAnyway"},
}
"""By field that is any text to a schema."""


def values(field: str) -> list[tuple[str, Any]]:
    """Of every field of this name in Kubernetes' own kinds, with the object's name; of a list its items."""

    def below(value: Any) -> Iterator[Any]:
        for key, inside in value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ():
            yield from below(inside) if key != field else inside if isinstance(inside, list) else [inside]

    found = [(name, value) for name, manifest in distinct() if not is_custom(manifest) for value in below(manifest)]
    assert found, f"nothing has {field}"
    return found


def test_words_are_those_of_kubernetes():
    assert [(name, field, value) for field, words in WORDS.items() for name, value in values(field) if value not in words] == []
    assert {value.get("apiVersion", "v1") for _, value in values("fieldRef")} == {"v1"}


def test_quantities_are_numbers_with_a_unit():
    amounts = [(name, amount) for field in ("limits", "requests") for name, value in values(field) for amount in value.values()]
    assert [(name, amount) for name, amount in (*amounts, *values("sizeLimit")) if not re.fullmatch(r"[\d.]+(m|[kMGT]|[KMGT]i)?", amount)] == []


def test_a_probe_or_a_hook_does_one_thing():
    for name, pod in pods():
        for handler in (each for container in containers(pod) for each in handlers(container)):
            (action,) = handler.keys() & {"exec", "grpc", "httpGet", "sleep", "tcpSocket"}
            assert action != "exec" or handler["exec"].get("command"), name


def test_a_volume_has_one_source():
    """One without any becomes an empty folder."""
    for name, volume in values("volumes"):
        assert len(volume.keys() - {"name"}) == 1, (name, volume)
    for name, source in values("sources"):
        assert len(source) == 1, name
    assert all("name" in value for _, value in values("configMap"))
    assert all("secretName" in value for _, value in values("secret"))


def test_a_rule_of_a_policy_names_ports_and_its_peers_name_somebody():
    """A rule without ports opens all of them, and a peer without a selector is refused."""
    for direction, side in (("ingress", "from"), ("egress", "to")):
        for name, rule in values(direction):
            assert rule.get("ports"), name
            assert all(port.get("port") for port in rule["ports"]), name
            assert rule.get(side, [True]), f"{name}: an empty list is everybody"
            assert all(rule.get(side, ())), name
    assert all("from" in rule for _, rule in values("ingress")), "nothing is open to everybody"
    for name, selector in values("namespaceSelector"):
        assert selector.get("matchLabels", {}).keys() == {"kubernetes.io/metadata.name"}, f"{name}: the one label that every namespace has"


def test_weights_and_skews_are_in_their_range():
    assert all(1 <= weight <= 100 for _, weight in values("weight"))
    assert {skew for _, skew in values("maxSkew")} == {1}, "with more, two of three members may share a zone while one is empty"
