"""HaRedis on a cluster: what its tests ask of it, and what they do to it while clients write."""

from __future__ import annotations

import base64
import ctypes
import os
import signal
import ssl
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, contextmanager
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any

from sos_constructs import SecretHandle
from sos_constructs.engines.redis import PYTHON, VALKEY, HaRedis
from sos_constructs.engines.redis.names import DATA_DIR

import attrs
import cdk8s
import pytest

from tests.authorities import Made, key_pem, pem
from tests.cluster import deploy, kube
from tests.cluster.breakable import Breakable
from tests.engines.redis.ledger import Client, Ledger, Stream

PASSWORD, INNER = "clients-word", "members-word"
AUTHORITIES = "ca", "next-ca"
"""Whose certificates clients take."""
HEALTHY_SECONDS = 300
SETTLED_SECONDS = 4
"""A Sentinel that has forgotten a member asks the primary which replicas it has. Before that, within a second or two, it cannot hand over."""
RELOAD_SECONDS = 12
"""Valkey and Sentinel look for new certificates every ten seconds."""
PAUSE_SECONDS = 0.005
"""Between two writes of a client: the members need the processor more than the clients do."""
QUIET_SECONDS = 8
"""After a fault nobody asks the cluster for so long: on two cores each kubectl delays what is measured."""
FOUND_SECONDS = 10
"""Until every client has found a new primary: nodes learn of it, and the former one sends away whom they have still led to it."""

Heal = Callable[[], object]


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

    def primary(self) -> str:
        """The one with the label, which also says that it leads."""
        found = [name for name, pod in self.pods().items() if pod["metadata"]["labels"].get("role") == "primary"]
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
        address = (self.pods()[beside]["status"]["podIP"], 6379) if beside else self.connect()
        return Ledger(lambda: address, self.password, tls=self.tls(), enter=self._node(tool, beside=bool(beside)), **options)

    def stream(self, tool: Breakable, listen: str = "service") -> Stream:
        """A publisher through the Service, and a subscriber through this one."""
        address, heard_at = self.connect(), self.connect(listen)
        return Stream(lambda: address, self.password, tls=self.tls(), enter=self._node(tool, beside=False), listen=lambda: heard_at, patience=30)

    def _node(self, tool: Breakable, *, beside: bool) -> Callable[[], object]:
        """Takes a thread into the network of a node, where the addresses of Services work."""

        def leading() -> list[str]:
            return [pod["spec"]["nodeName"] for pod in self.pods().values() if pod["metadata"]["labels"].get("role") == "primary"]

        (own,) = kube.poll("a primary", leading, 60)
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


def _nothing() -> None:
    """It heals by itself."""


def _delete(redis: Redis, primary: str, _tool: Any) -> Heal:
    kube.kubectl("delete", "pod", primary, "-n", redis.namespace, "--wait=false")
    return _nothing


def _kill(redis: Redis, primary: str, tool: Breakable) -> Heal:
    uid = redis.pods()[primary]["metadata"]["uid"]
    assert tool.signal(uid, ["valkey-server *:6379"], signal.SIGKILL), "no server to kill"
    return _nothing


def _empty(redis: Redis, primary: str, tool: Breakable) -> Heal:
    """Its container starts again with nothing on its volume."""
    kube.kubectl("exec", primary, "-n", redis.namespace, "-c", "redis", "--", "sh", "-ec", f"rm -r {DATA_DIR}/*")
    return _kill(redis, primary, tool)


def _move(redis: Redis, primary: str, _tool: Any, how: Sequence[str] = ("COORDINATED",)) -> Heal:
    """As a person does it, at any Sentinel. No pod stops."""
    address = next(pod["status"]["podIP"] for name, pod in sorted(redis.pods().items()) if name != primary)

    def begins() -> bool:
        with closing(Client((address, 26379), redis.inner, redis.tls(), 5)) as sentinel:
            return sentinel.call("SENTINEL", "FAILOVER", redis.name, *how) == "OK"

    kube.poll("Sentinel begins", begins, 60)
    time.sleep(QUIET_SECONDS)
    kube.poll("another member leads", lambda: redis.primary() != primary, 60)
    return _nothing


def _on_node(verb: str, back: str) -> Callable[[Redis, str, Breakable], Heal]:
    def strike(redis: Redis, primary: str, tool: Breakable) -> Heal:
        node = redis.pods()[primary]["spec"]["nodeName"]
        tool.do(verb, node)
        return lambda: tool.do(back, node)

    return strike


def _freeze(redis: Redis, primary: str, tool: Breakable) -> Heal:
    tool.do("freeze", f"{redis.namespace}/{primary}")
    return lambda: tool.do("thaw", f"{redis.namespace}/{primary}")


def _rollout(redis: Redis, _primary: str, _tool: Any) -> Heal:
    kube.kubectl("rollout", "restart", f"statefulset/{redis.name}", "-n", redis.namespace)
    wait_replaced(redis)
    return _nothing


def wait_replaced(redis: Redis) -> None:
    """Until a rolling update has ended."""

    def replaced() -> bool:
        status = kube.get("statefulset", redis.name, "-n", redis.namespace)["status"]
        return bool(status.get("updatedReplicas") == status["replicas"] == status.get("readyReplicas"))

    kube.poll("every pod has the newest template", replaced, 600)


def _drain(redis: Redis, primary: str, _tool: Any) -> Heal:
    node = redis.pods()[primary]["spec"]["nodeName"]
    selector = f"--pod-selector=app.kubernetes.io/instance={redis.name}"
    kube.kubectl("drain", node, "--ignore-daemonsets", "--delete-emptydir-data", selector, "--timeout=120s", seconds=150)
    return lambda: kube.kubectl("uncordon", node)


def _freeze_api(_redis: Redis, _primary: str, tool: Breakable) -> Heal:
    frozen = tool.begin("api-freeze", "20")
    return lambda: frozen.wait(60)


@attrs.frozen
class Fault:
    """One thing that happens to the primary."""

    name: str
    strike: Callable[[Redis, str, Any], Heal]
    lasts: float = 0
    """Seconds until it is undone."""
    planned: bool = False
    """Then not one acknowledged write may be lost."""
    breaks: bool = True
    """It needs a cluster whose nodes may be broken."""


DELETE = Fault("pod deleted", _delete, planned=True, breaks=False)
DRAIN = Fault("node drained", _drain, lasts=5, planned=True, breaks=False)
ROLLOUT = Fault("rolling update", _rollout, planned=True, breaks=False)
MOVE = Fault("primary moved by hand", _move, planned=True, breaks=False)
PLAIN_MOVE = Fault("primary moved by hand, without `COORDINATED`", partial(_move, how=()), planned=True, breaks=False)
KILL = Fault("server killed", _kill)
EMPTY = Fault("server back without data", _empty)
FREEZE = Fault("pod frozen", _freeze, lasts=8)
CUT = Fault("node cut off", _on_node("cut", "heal"), lasts=12)
CRASH = Fault("node crashed", _on_node("crash", "heal"), lasts=12)
FREEZE_API = Fault("API server frozen", _freeze_api, lasts=1)


@contextmanager
def installed(namespace: str, tool: Breakable | None, **options: Any) -> Iterator[Redis]:
    """An installation of its own namespace, healthy."""
    deploy.remove(namespace, tool)
    deploy.create_namespace(namespace)
    kube.kubectl("label", "namespace", namespace, "pod-security.kubernetes.io/enforce=restricted")
    made = Redis(namespace=namespace, options=options)
    made.install()
    made.wait_healthy()
    yield made
    deploy.begin_removal(namespace)


@attrs.frozen
class Outcome:
    """What clients were told while something happened to the primary."""

    plain: Ledger
    waited: Ledger
    """Of clients that counted a write only when ``WAIT 1`` had confirmed it. One of them stays with the former primary."""
    stream: Stream
    lost: list[str]
    """Acknowledged by the plain kind, and not there."""
    waited_lost: list[str]
    late: float
    """For how many seconds a former primary acknowledged writes after it had come back: a client on its node goes on asking its pod."""


def drill(redis: Redis, fault: Fault, tool: Breakable) -> Outcome:
    """Writers, a publisher and a subscriber go on while it happens, and until all is well again."""
    primary = redis.wait_healthy()
    redis.ask(primary, "flushall")  # so that nothing is evicted, and counts as lost
    plain = redis.ledger(tool, writers=2, pause=PAUSE_SECONDS)
    waited = replace(plain, wait=True, writers=1, acknowledged={}, refused={})
    beside = redis.ledger(tool, writers=1, pause=PAUSE_SECONDS, beside=primary)
    waited_beside = replace(beside, wait=True, acknowledged=waited.acknowledged, refused={})
    stream = Stream(plain.connect, plain.password, plain.tls, plain.enter)
    with plain.running(), waited.running(), beside.running(), waited_beside.running(), stream.running():
        time.sleep(SETTLED_SECONDS)
        heal = fault.strike(redis, primary, tool)
        try:
            time.sleep(fault.lasts)
            back = time.monotonic()
        finally:
            heal()
        time.sleep(QUIET_SECONDS)
        leads, healthy = redis.wait_healthy(), time.monotonic()
        kube.poll("clients write again", lambda: max(plain.acknowledged.copy().values()) > healthy, 60, 0.1)
    late = max([back, *beside.acknowledged.values()]) - back if leads != primary else 0.0
    return Outcome(plain, waited, stream, plain.lost(), waited.lost(), late)


def line(what: str, ledger: Ledger, lost: list[str]) -> str:
    """For the list of figures."""
    how = "WAIT 1" if ledger.wait else "plain"
    return f"Redis, {what}, {how}: {len(ledger.acknowledged):,} acknowledged, {len(lost)} lost, longest gap {ledger.gap:.1f} s"
