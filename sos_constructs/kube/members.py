"""Refuses, at synth, a workload whose pods a server would take for its own: its agents, disruption budget and NetworkPolicies find members by label."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from sos_constructs.core.placement import kind_of, namespace_of
from sos_constructs.core.synth_checks import at_synth, reference, written
from sos_constructs.kube.workloads import TEMPLATES, mapping_at

import cdk8s
from constructs import Construct, IConstruct


def check_members(server: Construct, selector: Mapping[str, str], namespace: str) -> None:
    """Have the app checked at synth: no other workload in ``namespace`` has pods with all labels of ``selector``."""
    _SERVERS[reference(server)] = (selector, namespace)
    at_synth(server, "members", _problems)


def _problems(nodes: Sequence[IConstruct]) -> Iterator[str]:
    servers: dict[str, list[tuple[str, Mapping[str, str]]]] = {}
    for node in nodes:
        if reference(node) in _SERVERS:
            selector, namespace = _SERVERS[reference(node)]
            servers.setdefault(namespace, []).append((node.node.path, selector))
    for node in nodes:
        if not isinstance(node, cdk8s.ApiObject) or (kind := kind_of(node)) not in TEMPLATES:
            continue
        manifest = written(node)
        labels = mapping_at(manifest, (*TEMPLATES[kind][:-1], "metadata", "labels"))
        for server, selector in servers.get(namespace_of(manifest), ()):
            if selector.items() <= labels.items() and not node.node.path.startswith(f"{server}/"):
                same = " and ".join(f"{name}={value}" for name, value in selector.items())
                yield f"{node.node.path}: its pods have the labels {same}, by which {server} finds its own members; give them another app.kubernetes.io/name"


_SERVERS: dict[str, tuple[Mapping[str, str], str]] = {}
"""By :func:`reference`: what finds the members, and their namespace."""
