"""A NetworkPolicy, decided as a network plugin would decide it."""

from __future__ import annotations

from typing import Any


def admits(policy: dict[str, Any], direction: str, pod: dict[str, str], namespace: str, port: int, protocol: str = "TCP") -> bool:
    """Whether the pods of a policy may talk with a pod that has these labels. What a rule leaves out, it does not restrict."""
    side, wanted = {"ingress": "from", "egress": "to"}[direction], {"port": port, "protocol": protocol}
    return any(
        (not rule.get("ports") or wanted in rule["ports"])
        and (not rule.get(side) or any(_matches(peer, pod, namespace, policy["metadata"]["namespace"]) for peer in rule[side]))
        for rule in policy["spec"][direction]
    )


def _matches(peer: dict[str, Any], pod: dict[str, str], namespace: str, own: str) -> bool:
    if "ipBlock" in peer:
        return False
    place = peer.get("namespaceSelector")
    if not (namespace == own if place is None else place.get("matchLabels", {}).items() <= {"kubernetes.io/metadata.name": namespace}.items()):
        return False
    labels: dict[str, str] = peer.get("podSelector", {}).get("matchLabels", {})
    return labels.items() <= pod.items()
