"""HaRedis changes while clients write: nobody is refused, nothing is lost, and each option does what its documentation says."""

from __future__ import annotations

import ssl
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import closing, suppress
from typing import Self

from sos_constructs.engines.redis import Cache

import pytest

from tests.authorities import Made
from tests.cluster import ha_redis, kube
from tests.cluster.breakable import Breakable
from tests.cluster.ha_redis import SETTLED_SECONDS, Redis
from tests.cluster.redis_drills import DELETE, FREEZE, MOVE, Fault, drill
from tests.engines.redis.ledger import Client, Ledger


@pytest.fixture(scope="module")
def redis(version: str, tool: Breakable | None) -> Iterator[Redis]:
    ha_redis.skip_without(tool)
    with ha_redis.installed("redis-changes", tool) as made:
        yield made


def writers(redis: Redis, tool: Breakable, *, fresh: bool = False) -> Ledger:
    """They wait long for an answer. So what they count as refused was refused, and not late on a busy machine."""
    return redis.ledger(tool, writers=2, patience=30, fresh=fresh)


def accepts(redis: Redis, pod: str, password: str) -> bool:
    try:
        Client((redis.pods()[pod]["status"]["podIP"], 6379), password, redis.tls()).close()
    except ConnectionError as error:
        if "WRONGPASS" not in str(error):
            raise
        return False
    return True


def setting(redis: Redis, pod: str, name: str) -> str:
    return redis.ask(pod, "config", "get", name).partition("\n")[2]


def has(redis: Redis, name: str, value: str) -> Callable[[str], bool]:
    return lambda pod: setting(redis, pod, name) == value


def assert_members_talk(redis: Redis) -> None:
    """Connections that were open before a change say nothing of it. So each replica makes a new one, one after the other: writes need one of them."""
    primary = redis.wait_healthy()
    for pod in sorted(redis.pods().keys() - {primary}):
        redis.ask(pod, "client", "kill", "type", "primary")
        redis.wait_healthy()

    def agree() -> bool:
        answers = {name: redis.can_elect(pod) for name, pod in redis.pods().items()}
        assert all(answer.startswith(f"OK {len(answers)} usable") for answer in answers.values()), answers
        return True

    kube.poll("all Sentinels are usable", agree, 60)


@pytest.mark.release
def test_passwords_are_rotated_and_nobody_is_refused(redis: Redis, tool: Breakable, figure: list[str]):
    redis.wait_healthy()
    lives, previous, new = redis.lives(), (redis.password, redis.inner), ("clients-next", "members-next")
    with writers(redis, tool).running() as open_before:
        with writers(redis, tool, fresh=True).running() as with_old:
            redis.give_passwords(*new, previous=previous)
            redis.everywhere("the new password", lambda pod: accepts(redis, pod, new[0]))
            redis.password, redis.inner = new
            with writers(redis, tool, fresh=True).running() as with_new:
                assert_members_talk(redis)
        redis.give_passwords(*new)
        redis.everywhere("the old password is refused", lambda pod: not accepts(redis, pod, previous[0]))
        assert_members_talk(redis)
    for name, ledger in {"open connections": open_before, "new ones, old password": with_old, "new ones, new password": with_new}.items():
        figure.append(f"Redis, passwords rotated, {name}: {len(ledger.acknowledged):,} writes, {sum(ledger.refused.values())} refused")
        assert ledger.acknowledged
        assert ledger.refused == {}, name
        ledger.password = redis.password
        assert ledger.lost() == []
    assert redis.lives() == lives, "nothing has restarted"


@pytest.mark.release
def test_certificate_and_ca_change_and_nobody_notices(redis: Redis, tool: Breakable, figure: list[str]):
    """First both CAs, then the new certificate, then the new CA alone: docs say so."""
    redis.wait_healthy()
    lives, both = redis.lives(), ("ca", "next-ca")

    def known(count: int) -> Callable[[str], bool]:
        return lambda pod: kube.kubectl("exec", pod, "-n", redis.namespace, "-c", "agent", "--", "cat", "/run/sos/tls/ca.crt").count("BEGIN") == count

    def shows(pod: str) -> bool:
        address, wanted = redis.pods()[pod]["status"]["podIP"], Made("second", "next-ca", 90, ca=False).pem()
        return all(ssl.get_server_certificate((address, port), timeout=5).strip() == wanted.strip() for port in (6379, 26379))

    with writers(redis, tool).running() as before, writers(redis, tool, fresh=True).running() as fresh:
        redis.certify("first", "ca", both)
        redis.everywhere("both CAs", known(2))
        time.sleep(ha_redis.RELOAD_SECONDS)
        redis.certify("second", "next-ca", both)
        redis.everywhere("the new certificate", shows)
        redis.certify("second", "next-ca", ["next-ca"])
        redis.everywhere("the new CA alone", known(1))
        time.sleep(ha_redis.RELOAD_SECONDS)
        assert_members_talk(redis)
    for name, ledger in {"open connections": before, "new ones": fresh}.items():
        figure.append(f"Redis, certificate and CA changed, {name}: {len(ledger.acknowledged):,} writes, {sum(ledger.refused.values())} refused")
        assert ledger.acknowledged
        assert ledger.refused == {}, name
        assert ledger.lost() == []
    assert redis.lives() == lives, "nothing has restarted"


def test_a_setting_arrives_and_goes_without_a_restart(redis: Redis, tool: Breakable, figure: list[str]):
    redis.wait_healthy()
    lives, before = redis.lives(), setting(redis, redis.primary(), "maxmemory-samples")
    with writers(redis, tool).running() as ledger:
        for options, wanted in (({"parameters": {"maxmemory-samples": 9}}, "9"), ({}, before)):
            kube.apply(redis.manifests(**options))
            redis.everywhere(f"maxmemory-samples {wanted}", has(redis, "maxmemory-samples", wanted))
    figure.append(f"Redis, a setting changed twice: {len(ledger.acknowledged):,} writes, {sum(ledger.refused.values())} refused")
    assert ledger.refused == {}
    assert ledger.lost() == []
    assert redis.lives() == lives, "nothing has restarted"


@pytest.mark.release
def test_a_setting_that_valkey_reads_at_its_start_replaces_the_members(redis: Redis, tool: Breakable, figure: list[str]):
    redis.wait_healthy()
    time.sleep(SETTLED_SECONDS)
    before = redis.lives()
    with writers(redis, tool).running() as ledger:
        kube.apply(redis.manifests(parameters={"databases": 20}))
        kube.poll("every member has it", lambda: all(setting(redis, pod, "databases") == "20" for pod in redis.pods()), 300)
        redis.wait_healthy()
    after = redis.lives()
    figure.append(ha_redis.line("a setting that needs a restart", ledger, lost := ledger.lost()))
    assert lost == []
    assert all(after[pod][0] != uid for pod, (uid, _) in before.items())


@pytest.mark.release
@pytest.mark.parametrize("fault", [MOVE, DELETE], ids=lambda fault: fault.name)
def test_a_stream_of_messages_goes_on(redis: Redis, tool: Breakable, figure: list[str], fault: Fault):
    """Subscribers get each message at most once. How many they miss is told; afterwards they miss none, wherever they listen."""
    primary = redis.wait_healthy()
    time.sleep(SETTLED_SECONDS)
    with redis.stream(tool).running() as at_primary, redis.stream(tool, "readonly-service").running() as at_replica:
        streams = {"the primary": at_primary, "a replica": at_replica}
        time.sleep(2)
        fault.strike(redis, primary, tool)
        redis.wait_healthy()
        time.sleep(ha_redis.FOUND_SECONDS)
        again = {where: stream.sent + 1 for where, stream in streams.items()}
        time.sleep(2)
    for where, stream in streams.items():
        figure.append(f"Redis, {fault.name}, subscriber of {where}: {stream.missed} of {stream.sent:,} messages missed")
        assert stream.sent > again[where]
        assert set(range(again[where], stream.sent + 1)) <= stream.heard, where


class Watch:
    """Looks at every member again and again: who leads, and whether its Sentinel could have it replaced."""

    def __init__(self, redis: Redis) -> None:
        self.redis, self.looks = redis, list[tuple[int, int]]()
        self._stop = threading.Event()

    def __enter__(self) -> Self:
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._stop.set()
        self._thread.join(30)

    def _run(self) -> None:
        while not self._stop.wait(0.5):
            with suppress(Exception):
                pods = self.redis.pods()
                labelled = sum(pod["metadata"]["labels"].get("role") == "primary" for pod in pods.values())
                able = sum(self.redis.can_elect(pod).startswith("OK") for pod in pods.values() if "podIP" in pod["status"])
                self.looks.append((labelled, able))


@pytest.mark.release
def test_members_come_and_go(redis: Redis, tool: Breakable, figure: list[str]):
    """From three to five, and back with a new template. Those that stay forget the others, and at every moment a Sentinel could replace the primary."""
    redis.wait_healthy()

    def forgotten(*kinds: str) -> bool:
        told = {pod: [redis.ask(pod, "sentinel", kind, redis.name, program="sentinel").count("runid") for kind in kinds] for pod in redis.pods()}
        assert all(set(counts) == {2} for counts in told.values()), told
        return True

    with writers(redis, tool).running() as ledger, Watch(redis) as watch:
        kube.apply(redis.manifests(instances=5))
        redis.wait_healthy()
        redis.everywhere("two replicas are needed", has(redis, "min-replicas-to-write", "2"))
        kube.apply(redis.manifests())
        kube.kubectl("rollout", "restart", f"statefulset/{redis.name}", "-n", redis.namespace)
        began = time.monotonic()
        kube.poll("the others are forgotten", lambda: forgotten("sentinels"), 600)
        took = time.monotonic() - began
        ha_redis.wait_replaced(redis)
        kube.poll("the addresses of the replaced pods are forgotten", lambda: forgotten("replicas", "sentinels"), 600)
    lost = ledger.lost()
    figure.append(f"{ha_redis.line('three members, five, three', ledger, lost)}; forgotten after {took:.0f} s")
    assert lost == []
    assert {labelled for labelled, _ in watch.looks} <= {0, 1}
    assert all(able for _, able in watch.looks), watch.looks


def remove_members_and_freeze(redis: Redis, _primary: str, tool: Breakable) -> Callable[[], object]:
    """The two that went are still among those whose majority must elect a primary, and one of the other three is lost as well."""
    kube.apply(redis.manifests())
    kube.poll("three are left", lambda: len(redis.pods()) == 3, 120)
    primary = kube.poll("a primary", redis.primary, 120)
    heal = FREEZE.strike(redis, primary, tool)
    kube.poll("another member leads", lambda: redis.primary() != primary, 120)
    return heal


@pytest.mark.release
def test_a_primary_that_is_lost_right_after_members_were_removed_is_replaced(redis: Redis, tool: Breakable, figure: list[str]):
    redis.wait_healthy()
    kube.apply(redis.manifests(instances=5))
    outcome = drill(redis, Fault("primary lost after members were removed", remove_members_and_freeze), tool)
    figure.append(ha_redis.line("primary lost after members were removed", outcome.plain, outcome.lost))
    assert outcome.waited.acknowledged
    assert outcome.waited_lost == []


VALUE = "x" * 50_000


def fill(redis: Redis, prefix: str) -> str:
    """Write twice as much as the server may hold, while it copies its data for its file and for a replica. Returns the first refusal."""
    primary, pods = redis.wait_healthy(), redis.pods()
    limit, replica = int(setting(redis, primary, "maxmemory")), min(pods.keys() - {primary})
    address = pods[primary]["status"]["podIP"], 6379
    with closing(Client(address, redis.password, redis.tls(), 10)) as client:
        for number in range(2 * limit // len(VALUE)):
            if number in (500, 1500):
                redis.ask(replica, "client", "kill", "type", "primary")
                redis.ask(primary, "bgrewriteaof")
            try:
                client.call("SET", f"{prefix}:{number}", VALUE)
            except ConnectionError as error:
                return str(error)
    return ""


def needed(redis: Redis) -> int:
    """The most memory that the primary's container has had, in MiB, by either version of control groups."""
    files = "/sys/fs/cgroup/memory.peak /sys/fs/cgroup/memory/memory.max_usage_in_bytes"
    told = kube.run("exec", redis.primary(), "-n", redis.namespace, "-c", "redis", "--", "sh", "-c", f"cat {files} 2>/dev/null")
    return int(told.stdout.split()[0]) // 2**20


@pytest.mark.release
def test_a_full_cache_drops_old_keys_and_one_without_eviction_refuses(redis: Redis, figure: list[str]):
    """The kernel ends neither."""
    redis.wait_healthy()
    lives = redis.lives()
    assert fill(redis, "cache") == ""
    evicted = redis.ask(redis.primary(), "info", "stats").partition("evicted_keys:")[2].split()[0]
    assert int(evicted) > 0
    kube.apply(redis.manifests(purpose=Cache(eviction="noeviction")))
    redis.everywhere("noeviction", has(redis, "maxmemory-policy", "noeviction"))
    refusal = fill(redis, "kept")
    figure.append(f"Redis, memory full: {evicted} keys evicted; without eviction: {refusal} The container needed {needed(redis)} MiB")
    assert refusal.startswith("OOM")
    redis.ask(redis.primary(), "flushall")
    assert redis.lives() == lives, "nothing was killed"
