"""Valkey and Sentinel as common Helm charts run them: no agent, and a preStop hook that asks Sentinel for a failover. Clients ask Sentinel who leads.

It is a model of those charts. Image, resources, settings and timeouts are those of HaRedis, so the drills compare the mechanisms only.
"""

from __future__ import annotations

import json
from collections.abc import Callable
from contextlib import closing
from pathlib import Path
from typing import Any

import attrs

from tests.cluster.ha_redis import Redis
from tests.engines.redis.ledger import Client, Connect

SENTINEL_SECONDS = 0.3
"""After so long a client asks another Sentinel: "a few hundreds of milliseconds" (valkey.io/topics/sentinel-clients)."""
MOUNTS = {"config": "/opt/scripts", "data": "/data", "runtime": "/run/sos", "tmp": "/tmp", "certificates": "/certificates", "credentials": "/credentials"}
SCRIPT = ("sh", "/opt/scripts/member.sh")


@attrs.define(kw_only=True)
class Charts(Redis):
    """Stands in for an HaRedis in every drill."""

    pauses: bool = False
    """Whether the hook first pauses writes. Bitnami's redis does; DandyDeveloper's redis-ha does not."""

    def manifests(self, **options: Any) -> list[dict[str, Any]]:
        ours = {(each["kind"], each["metadata"]["name"]): each for each in super().manifests(**options)}
        config, service, members = ours["ConfigMap", "redis-config"], ours["Service", "redis-service"], ours["StatefulSet", "redis"]
        declared = json.loads(config["data"]["redis.json"])
        config["data"] = {
            "member.sh": Path(__file__).with_name("member.sh").read_text("utf-8"),
            "server.conf": "".join(f"{name} {value or json.dumps('')}\n" for name, value in declared["settings"].items()),
            "sentinel.conf": "".join(f"sentinel {name} redis {value}\n" for name, value in declared["sentinel"].items()),
        }
        service["spec"] = {"selector": declared["labels"], "ports": [{"port": 26379}]}
        members["spec"] |= {"updateStrategy": {"type": "RollingUpdate"}, "minReadySeconds": 10}  # Sentinel looks for new replicas every ten seconds
        pod = members["spec"]["template"]["spec"]
        server, sentinel, _agent = pod["containers"]
        server["readinessProbe"] = {"exec": {"command": [*SCRIPT, "ready"]}, "periodSeconds": 5, "timeoutSeconds": 5}
        pod["initContainers"], pod["containers"] = [], [self._container(server, "server", "stop"), self._container(sentinel, "sentinel", "stay")]
        pod["volumes"] = [volume for volume in pod["volumes"] if volume["name"] in MOUNTS]
        return [config, service, ours["Service", "redis-headless"], ours["ServiceAccount", "redis"], members]

    def _container(self, ours: dict[str, Any], start: str, stop: str) -> dict[str, Any]:
        return {name: value for name, value in ours.items() if name != "livenessProbe"} | {
            "command": [*SCRIPT, start],
            "lifecycle": {"preStop": {"exec": {"command": [*SCRIPT, stop]}}},
            "env": [{"name": "POD_IP", "valueFrom": {"fieldRef": {"fieldPath": "status.podIP"}}}, {"name": "PAUSES", "value": "yes" if self.pauses else ""}],
            "volumeMounts": [{"name": name, "mountPath": path} for name, path in MOUNTS.items()],
        }

    def named(self) -> list[str]:
        """By the Sentinels."""
        pods = {pod["status"].get("podIP"): name for name, pod in self.pods().items()}
        try:
            return sorted({pods[self._ask_sentinel(address)[0]] for address in pods})
        except (OSError, KeyError):  # a member is starting
            return []

    def way(self) -> Connect:
        service, _ = self.connect()
        return lambda: self._ask_sentinel(service)

    def _ask_sentinel(self, address: str) -> tuple[str, int]:
        with closing(Client((address, 26379), self.inner, self.tls(), SENTINEL_SECONDS)) as sentinel:
            said = sentinel.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", self.name)
        assert isinstance(said, list)
        return said[0], 6379

    def everywhere(self, what: str, question: Callable[[str], bool]) -> None:
        """Members read their Secrets only when they start."""
        self.restart()
        super().everywhere(what, question)
