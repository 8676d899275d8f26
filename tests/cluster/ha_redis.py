"""HaRedis on a cluster: what its tests ask of it."""

from __future__ import annotations

import base64
import ctypes
import os
import ssl
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

from sos_constructs import SecretHandle
from sos_constructs.engines.redis import PYTHON, VALKEY, HaRedis

import attrs
import cdk8s
import pytest

from tests.authorities import Made, key_pem, pem
from tests.cluster import deploy, kube
from tests.cluster.breakable import Breakable
from tests.engines.redis.ledger import Client, Connect, Ledger, Stream

PASSWORD, INNER = "clients-word", "members-word"
AUTHORITIES = "ca", "next-ca"
"""Whose certificates clients take."""
HEALTHY_SECONDS = 300
SETTLED_SECONDS = 4
"""A Sentinel that has forgotten a member asks the primary which replicas it has. Before that, within a second or two, it cannot hand over."""
RELOAD_SECONDS = 12
"""Valkey and Sentinel look for new certificates every ten seconds."""
FOUND_SECONDS = 10
"""Until every client has found a new primary: nodes learn of it, and the former one sends away whom they have still led to it."""


def secret(name: str, namespace: str, data: dict[str, str]) -> dict[str, Any]:
    encoded = {key: base64.b64encode(value.encode()).decode() for key, value in data.items()}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name, "namespace": namespace}, "data": encoded}


@attrs.define(kw_only=True)
class Redis:
    """One installation."""

    namespace: str
    name: str = "redis"
    password: str = PASSWORD
    """The clients'."""
    inner: str = INNER
    """The password of the members among themselves."""
    options: dict[str, Any] = attrs.field(factory=dict[str, Any])
    clients: Sequence[Ledger | Stream] = ()
    """Those of the current drill. A rotation gives them the new password."""

    def manifests(self, **options: Any) -> list[dict[str, Any]]:
        """As a user's chart has it."""
        chart = cdk8s.Chart(cdk8s.Testing.app(), "redis", namespace=self.namespace, disable_resource_name_hashes=True)
        keys = {f"{self.name}{what}": f"{self.name}{what}".upper().replace("-", "_") for what in ("-password", "-replication-password")}
        chosen = {"size": "laptop", "priority_class_name": None, **self.options, **options}
        HaRedis(chart, "redis", name=self.name, credentials=SecretHandle("redis-credentials", keys), **chosen)
        return list(cdk8s.Testing.synth(chart))

    def install(self) -> None:
        """Secrets and members."""
        self.certify("first")
        self.give_passwords(self.password, self.inner)
        kube.apply(self.manifests())

    def certify(self, name: str, signer: str = "ca", authorities: Sequence[str] = ("ca",)) -> None:
        """Put a certificate into the Secret, and the CAs that members and clients shall know."""
        leaf, known = Made(name, signer, 90, ca=False), [Made(ca, ca, 900) for ca in authorities]
        kube.apply([secret(f"{self.name}-tls", self.namespace, {"ca.crt": pem(known), "tls.crt": pem([leaf]), "tls.key": key_pem(name)})])

    def give_passwords(self, clients: str, inner: str, *, previous: tuple[str, str] | None = None) -> None:
        """Put both into the Secret, and the previous ones while they are being rotated."""
        keys = f"{self.name}-password", f"{self.name}-replication-password"
        data = dict(zip(keys, (clients, inner), strict=True))
        if previous:
            data |= dict(zip([f"{key}-previous" for key in keys], previous, strict=True))
        kube.apply([secret("redis-credentials", self.namespace, data)])

    def pods(self) -> dict[str, dict[str, Any]]:
        selector = f"app.kubernetes.io/instance={self.name}"
        return {pod["metadata"]["name"]: pod for pod in kube.items("pods", "-n", self.namespace, "-l", selector)}

    def lives(self) -> dict[str, tuple[str, list[int]]]:
        """Identity of every pod and how often its containers were started: equal before and after means that nothing has restarted."""
        return {name: (pod["metadata"]["uid"], [status["restartCount"] for status in pod["status"]["containerStatuses"]]) for name, pod in self.pods().items()}

    def ask(self, pod: str, *words: str, program: str = "server") -> str:
        """A command at a member's server, as its agent, or at its Sentinel."""
        user = "agent" if program == "server" else "default"
        login = ["valkey-cli", "-s", f"/run/sos/{program}/socket", "--no-auth-warning", "--user", user, "-a", self.inner]
        command = ["exec", "-n", self.namespace, pod, "-c", "redis", "--", *login, *words]
        done = kube.run(*command, seconds=15)
        if done.returncode:  # on a busy machine an exec may come to nothing
            done = kube.run(*command, seconds=15)
        return done.stdout.strip()

    def can_elect(self, pod: dict[str, Any]) -> str:
        """What the member's Sentinel says of the others: ``OK`` and how many are usable, or why no primary could be replaced."""
        try:
            with closing(Client((pod["status"]["podIP"], 26379), self.inner, self.tls(), 5)) as client:
                return str(client.call("SENTINEL", "CKQUORUM", self.name))
        except OSError as error:
            return str(error)

    def named(self) -> list[str]:
        """The pods that clients are sent to as the primary."""
        return [name for name, pod in self.pods().items() if pod["metadata"]["labels"].get("role") == "primary"]

    def restart(self) -> None:
        """A whole rolling update."""
        kube.kubectl("rollout", "restart", f"statefulset/{self.name}", "-n", self.namespace)
        wait_replaced(self)

    def primary(self) -> str:
        """The one that is named, which also says that it leads."""
        found = self.named()
        assert len(found) == 1, found
        assert self.ask(found[0], "role").startswith("master")
        return found[0]

    def wait_healthy(self, seconds: float = HEALTHY_SECONDS) -> str:
        """Until every member is ready and has the primary's data; returns the primary."""

        def whole() -> str:
            wanted = kube.get("statefulset", self.name, "-n", self.namespace)["spec"]["replicas"]
            pods = self.pods()
            ready = [
                name
                for name, pod in pods.items()
                if "deletionTimestamp" not in pod["metadata"]
                and any(each["type"] == "Ready" and each["status"] == "True" for each in pod["status"].get("conditions", []))
            ]
            assert len(pods) == len(ready) == wanted, {name: pod["status"].get("phase") for name, pod in pods.items()}
            primary = self.primary()
            assert self.ask(primary, "info", "replication").count("state=online") == wanted - 1
            return primary

        return kube.poll("every member is ready and replicates", whole, seconds)

    def everywhere(self, what: str, question: Callable[[str], bool]) -> None:
        """Until it is so at every member. Mounted files reach one pod after the other, so members differ for a while, as they do without us."""
        kube.arrives(self.namespace, what, lambda: all(question(pod) for pod in sorted(self.pods())))

    def connect(self, service: str = "service") -> tuple[str, int]:
        """The address of a Service, as a client resolves it."""
        return str(kube.get("service", f"{self.name}-{service}", "-n", self.namespace)["spec"]["clusterIP"]), 6379

    def way(self) -> Connect:
        """How a client finds the primary."""
        address = self.connect()
        return lambda: address

    def tls(self) -> ssl.SSLContext | None:
        """For clients of this machine, which call by address."""
        if self.options.get("tls", "default") is None:
            return None
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.load_verify_locations(cadata=pem([Made(ca, ca, 900) for ca in AUTHORITIES]))
        return context

    def ledger(self, tool: Breakable, *, beside: str = "", **options: Any) -> Ledger:
        """Writers through the Service, on a node without the primary, or on the node of this pod and to its own address."""
        address = self.pods()[beside]["status"]["podIP"] if beside else ""
        return Ledger(
            (lambda: (address, 6379)) if beside else self.way(), self.password, tls=self.tls(), enter=self._node(tool, beside=bool(beside)), **options
        )

    def stream(self, tool: Breakable, listen: str = "service") -> Stream:
        """A publisher through the Service, and a subscriber through this one."""
        address, heard_at = self.connect(), self.connect(listen)
        return Stream(lambda: address, self.password, tls=self.tls(), enter=self._node(tool, beside=False), listen=lambda: heard_at, patience=30)

    def _node(self, tool: Breakable, *, beside: bool) -> Callable[[], object]:
        """Takes a thread into the network of a node, where the addresses of Services work."""
        (primary,) = kube.poll("a primary", self.named, 60)
        own = self.pods()[primary]["spec"]["nodeName"]
        nodes = [own] if beside else [node["metadata"]["name"] for node in kube.items("nodes")]
        process = tool.on(next(node for node in nodes if beside or node != own))[1].partition("=")[2]

        def enter() -> None:
            with Path(f"/proc/{process}/ns/net").open() as network:
                assert ctypes.CDLL(None, use_errno=True).setns(network.fileno(), 0) == 0, os.strerror(ctypes.get_errno())

        return enter


def skip_without(tool: Breakable | None) -> None:
    """Skips where these tests are not possible."""
    if tool is None:
        pytest.skip("its clients run on this machine, which must reach the addresses of Services")
    there = [{name for image in node["status"].get("images", []) for name in image.get("names", [])} for node in kube.items("nodes")]
    if missing := [image for image in (VALKEY.image, PYTHON) if not all(image in names for names in there)]:
        pytest.skip(f"the nodes have no {' and no '.join(missing)}, and test clusters may reach no registry")


def wait_replaced(redis: Redis) -> None:
    """Until a rolling update has ended."""

    def replaced() -> bool:
        members = kube.get("statefulset", redis.name, "-n", redis.namespace)
        status = members["status"]
        assert status["observedGeneration"] == members["metadata"]["generation"]
        return bool(status.get("updatedReplicas") == status["replicas"] == status.get("readyReplicas"))

    kube.poll("every pod has the newest template", replaced, 600)


@contextmanager
def installed(namespace: str, tool: Breakable | None, kind: Callable[..., Redis] = Redis, **options: Any) -> Iterator[Redis]:
    """An installation of its own namespace, healthy."""
    deploy.remove(namespace, tool)
    deploy.create_namespace(namespace)
    kube.kubectl("label", "namespace", namespace, "pod-security.kubernetes.io/enforce=restricted")
    made = kind(namespace=namespace, options=options)
    made.install()
    made.wait_healthy()
    yield made
    deploy.begin_removal(namespace)


def line(what: str, ledger: Ledger, lost: list[str]) -> str:
    """For the list of figures."""
    how = "WAIT 1" if ledger.wait else "plain"
    return f"Redis, {what}, {how}: {len(ledger.acknowledged):,} acknowledged, {len(lost)} lost, longest gap {ledger.gap:.1f} s"
