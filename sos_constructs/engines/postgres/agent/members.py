"""The members' pods, as the API server has them: what Patroni published on them, and the label with which an agent removes one from its Services."""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import suppress
from typing import Any
from urllib.parse import urlsplit

from sos_constructs.runtime.kube_api import Kube, NotFound

from .actions import Patch

COMPONENT = "app.kubernetes.io/component"
SERVING, OUT = {COMPONENT: "database"}, {COMPONENT: "former-primary"}
"""The second label by which the Services select pods (rules/labels.py): of a pod that may be in them, and of one that was removed."""

STANDBY_LEADER = "standby_leader"
"""Patroni's name for the member that holds the lock in a standby cluster. It takes no writes."""


def is_out(pod: Mapping[str, Any]) -> bool:
    """Whether an agent has removed the pod from its Services.

    :param pod: its metadata.
    """
    return bool((pod.get("labels") or {}).items() >= OUT.items())


def is_ending(pod: Mapping[str, Any]) -> bool:
    """Whether the pod is being terminated. Its successor is another pod."""
    return "deletionTimestamp" in pod


def entry_of(pod: Mapping[str, Any]) -> dict[str, Any]:
    """What Patroni has published of its member on the pod."""
    found: dict[str, Any] = json.loads((pod.get("annotations") or {}).get("status") or "{}")
    return found


def address_of(pod: Mapping[str, Any]) -> str:
    """The address of the member's server; empty when it has published none."""
    return urlsplit(entry_of(pod).get("conn_url", "")).hostname or ""


def remove_member(pod: Mapping[str, Any], role_label: str, *, second_label: bool = True) -> Patch:
    """Remove a leader that is dead or about to end from its Services, and remove its REST address.

    Its own agent restores the label later (rules/labels.py). There are two reasons:

    * kube-proxy changes a Service at most once a second. If the old primary left only when the new one has the lock, the new one would arrive a
      second later.
    * The other members would wait two seconds for an answer of its REST API. A living member publishes its address again in its next round.

    :param second_label: False for a switchover: that Patroni learns of its successor, and then sets the right role itself.
    """
    entry = json.dumps({key: value for key, value in entry_of(pod).items() if key != "api_url"}, separators=(",", ":"))
    return Patch(f"pods/{pod['name']}", pod["resourceVersion"], {"status": entry}, {role_label: None, **(OUT if second_label else {})})


def members(kube: Kube, patroni: Mapping[str, Any]) -> list[dict[str, Any]]:
    """All members, as their Patronis published them on their pods, in the words of Patroni's REST API (``/cluster``).

    The REST API is not asked, because a standby's Patroni reads its view again for the answer. When it has just lost the race for the lock, it wakes
    only *one* of the threads that wait for that view (``dcs/kubernetes.py``, ``ObjectCache._build_cache``: ``notify``). Seen on a cluster: it woke the
    thread of the agent's request. Patroni's own loop slept on for ``retry_timeout`` (5 s), on the only standby that could acknowledge commits.

    :param patroni: Patroni's configuration.
    """
    holder, found = "", []
    with suppress(NotFound):  # nobody has ever led
        holder = kube.annotations(f"{patroni['scope']}-leader").get("leader") or ""
    for pod in kube.pods(selector(patroni)):
        entry = entry_of(pod)
        leads, address = pod["name"] == holder, urlsplit(entry.get("conn_url") or "")
        state = entry.get("state", "") if leads else entry.get("replication_state") or entry.get("state", "")
        role = (STANDBY_LEADER if entry.get("role") == STANDBY_LEADER else "leader") if leads else "replica"
        member = {"name": pod["name"], "role": role, "state": state, "host": address.hostname, "port": address.port}
        found.append(member | {key: entry[key] for key in ("api_url", "pending_restart_reason") if key in entry})
    return sorted(found, key=lambda member: str(member["name"]))


def selector(patroni: Mapping[str, Any]) -> dict[str, str]:
    """The labels that all members' pods have."""
    kubernetes = patroni["kubernetes"]
    return {**kubernetes["labels"], kubernetes["scope_label"]: patroni["scope"]}
