"""What happens to a Redis on the cluster while clients write, and what they notice of it."""

from __future__ import annotations

import signal
import ssl
import time
import uuid
from collections.abc import Callable, Sequence
from contextlib import closing
from dataclasses import replace
from functools import partial
from typing import Any

from sos_constructs.engines.redis.names import DATA_DIR

import attrs

from tests.cluster import kube
from tests.cluster.breakable import Breakable
from tests.cluster.ha_redis import SETTLED_SECONDS, Redis
from tests.engines.redis.ledger import Client, Ledger, Stream

PAUSE_SECONDS = 0.005
"""Between two writes of a client: the members need the processor more than the clients do."""
QUIET_SECONDS = 8
"""After a fault nobody asks the cluster for so long: on two cores each kubectl delays what is measured."""

Heal = Callable[[], object]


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
    redis.restart()
    return _nothing


def _drain(redis: Redis, primary: str, _tool: Any) -> Heal:
    node = redis.pods()[primary]["spec"]["nodeName"]
    selector = f"--pod-selector=app.kubernetes.io/instance={redis.name}"
    kube.kubectl("drain", node, "--ignore-daemonsets", "--delete-emptydir-data", selector, "--timeout=120s", seconds=150)
    return lambda: kube.kubectl("uncordon", node)


def _freeze_api(_redis: Redis, _primary: str, tool: Breakable) -> Heal:
    frozen = tool.begin("api-freeze", "20")
    return lambda: frozen.wait(60)


def _scale(redis: Redis, _primary: str, _tool: Any) -> Heal:
    kube.apply(redis.manifests(instances=5))
    redis.wait_healthy()
    kube.apply(redis.manifests())
    return _nothing


def _rotate(redis: Redis, _primary: str, _tool: Any) -> Heal:
    old, redis.password = redis.password, uuid.uuid4().hex
    redis.give_passwords(redis.password, redis.inner, previous=(old, redis.inner))
    redis.everywhere("the new password works", lambda pod: redis.ask(pod, "auth", "default", redis.password) == "OK")
    for client in redis.clients:
        client.password = redis.password
    redis.give_passwords(redis.password, redis.inner)
    redis.everywhere("the old one is refused", lambda pod: "WRONGPASS" in redis.ask(pod, "auth", "default", old))
    return _nothing


def _renew(redis: Redis, primary: str, _tool: Any) -> Heal:
    def served(pod: str) -> str:
        return ssl.get_server_certificate((redis.pods()[pod]["status"]["podIP"], 6379), timeout=10)

    old = served(primary)
    redis.certify(uuid.uuid4().hex)
    redis.everywhere("the new certificate is served", lambda pod: served(pod) != old)
    return _nothing


def _fill(redis: Redis, primary: str, _tool: Any) -> Heal:
    """With twice as much as fits. Only these keys may be evicted, so that the writers' keys can be counted."""
    with closing(Client((redis.pods()[primary]["status"]["podIP"], 6379), redis.password, redis.tls(), 10)) as client:
        policy = redis.ask(primary, "config", "get", "maxmemory-policy").split()
        redis.ask(primary, "config", "set", "maxmemory-policy", "volatile-lru")
        for number in range(8192):
            client.call("SET", f"filler:{number}", "x" * 16384, "EX", "600")
        assert client.call("EXISTS", *(f"filler:{number}" for number in range(100))) != 100, "nothing was evicted"
        client.call("DEL", *(f"filler:{number}" for number in range(8192)))
    return lambda: redis.ask(primary, "config", "set", *policy)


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
PLAIN_MOVE = Fault("primary moved by hand", partial(_move, how=()), planned=True, breaks=False)
SCALE = Fault("three members, five, three", _scale, planned=True, breaks=False)
ROTATE = Fault("clients' password rotated", _rotate, planned=True, breaks=False)
RENEW = Fault("certificate replaced", _renew, planned=True, breaks=False)
FILL = Fault("memory full", _fill, planned=True, breaks=False)
KILL = Fault("server killed", _kill)
EMPTY = Fault("server back without data", _empty)
FREEZE = Fault("pod frozen", _freeze, lasts=8)
CUT = Fault("node cut off", _on_node("cut", "heal"), lasts=12)
CRASH = Fault("node crashed", _on_node("crash", "heal"), lasts=12)
FREEZE_API = Fault("API server frozen", _freeze_api, lasts=1)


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
    redis.clients = plain, waited, beside, waited_beside, stream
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
