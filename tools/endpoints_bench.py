"""What `tools/bench.py --endpoints` runs: a Service moves between two pods, by their labels and by an EndpointSlice without a selector."""

from __future__ import annotations

import socket
import statistics
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Any

from sos_constructs.engines.redis import PYTHON
from sos_constructs.kube.objects import metadata

from tests.cluster import deploy, kube
from tools.bench import percentile

NAMESPACE, PORT, PODS = "endpoints-bench", 5432, ("a", "b")
SERVER = f"import socket\ns = socket.create_server(('', {PORT}))\nwhile True: s.accept()[0].send(socket.gethostname().encode())"
REST_SECONDS = 3
"""Between two moves: kube-proxy delays a change that follows another one."""


def measure(rounds: int) -> str:
    """The table, and what it shows."""
    deploy.create_namespace(NAMESPACE)
    try:
        addresses = installed()
        ways: dict[str, tuple[str, Callable[[str, str], list[dict[str, Any]]]]] = {
            "labels: one pod loses it, the other gets it": ("labels", lambda old, new: [pod(old), pod(new, role="primary")]),
            "EndpointSlice: emptied, then filled": ("slice", lambda _, new: [endpoints(), endpoints(addresses[new])]),
            "EndpointSlice: one write": ("slice", lambda _, new: [endpoints(addresses[new])]),
        }
        rows = ["| how the Service moves | moves | median | p95 |", "|---|---|---|---|"]
        for name, (service, writes) in ways.items():
            seconds = [move(service, writes(old, new), new) for old, new in (PODS, PODS[::-1]) * rounds]
            rows.append(f"| {name} | {len(seconds)} | {statistics.median(seconds):.2f} s | {percentile(seconds, 0.95):.2f} s |")
        kube.kubectl("create", "rolebinding", "owner", "--clusterrole=admin", "--user=owner", "-n", NAMESPACE)
        may = kube.run("auth", "can-i", "patch", "endpointslices", "--as=owner", "-n", NAMESPACE).stdout.strip()
    finally:
        deploy.begin_removal(NAMESPACE)
    note = f"From the last write until a new connection reaches the other pod. Whether the role `admin` of a namespace may write an EndpointSlice: {may}."
    return "\n".join([*rows, "", note])


def installed() -> Mapping[str, str]:
    """Both Services lead to the first pod. Returns the pods' addresses."""
    ports = [{"port": PORT}]
    services = [_object("Service", "labels", spec={"ports": ports, "selector": {"role": "primary"}}), _object("Service", "slice", spec={"ports": ports})]
    kube.apply([*services, pod(PODS[0], role="primary"), pod(PODS[1])])
    kube.kubectl("wait", "--for=condition=Ready", "pods", "--all", "-n", NAMESPACE)
    addresses = {each["metadata"]["name"]: each["status"]["podIP"] for each in kube.items("pods", "-n", NAMESPACE)}
    kube.apply([endpoints(addresses[PODS[0]])])
    return addresses


def move(service: str, writes: list[dict[str, Any]], new: str) -> float:
    """Seconds until clients notice."""
    address = kube.get("service", service, "-n", NAMESPACE)["spec"]["clusterIP"]

    def arrives() -> bool:
        with suppress(OSError), socket.create_connection((address, PORT), timeout=0.05) as connection:
            return connection.recv(64).decode() == new
        return False

    time.sleep(REST_SECONDS)
    for write in writes:
        kube.apply([write])
    began = time.monotonic()
    kube.poll(f"the Service leads to {new}", arrives, 30, 0.01)
    return time.monotonic() - began


def pod(name: str, role: str = "replica") -> dict[str, Any]:
    """It tells each client its name."""
    containers = [{"name": "server", "image": PYTHON, "command": ["python3", "-c", SERVER]}]
    return _object("Pod", name, {"role": role}, spec={"containers": containers, "terminationGracePeriodSeconds": 0})


def endpoints(*addresses: str) -> dict[str, Any]:
    """Of the Service without a selector."""
    fields = {"addressType": "IPv4", "ports": [{"port": PORT}], "endpoints": [{"addresses": [each]} for each in addresses]}
    return _object("EndpointSlice", "slice", {"kubernetes.io/service-name": "slice"}, apiVersion="discovery.k8s.io/v1", **fields)


def _object(kind: str, name: str, labels: Mapping[str, str] | None = None, **fields: object) -> dict[str, Any]:
    return {"apiVersion": "v1", "kind": kind, "metadata": metadata(name, NAMESPACE, labels or {}), **fields}
