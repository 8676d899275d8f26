"""Patroni alone stands still, and its server does not: nothing acknowledged is lost, and all is well again without a human."""

from __future__ import annotations

import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from signal import SIGCONT, SIGSTOP

from sos_constructs.engines.postgres.agent.marks import RESTARTABLE
from sos_constructs.engines.postgres.names import RUNTIME_DIR

import pytest

from tests.cluster import kube
from tests.cluster.breakable import Breakable
from tests.cluster.client import Ledger
from tests.cluster.faults import assert_kept, signal_patroni
from tests.cluster.installation import Installation

HEALED_SECONDS = 240.0
"""Until the test gives up; the goal is 60 (docs/explanation/failover.md)."""


@contextmanager
def stopped(installation: Installation, pod: str) -> Iterator[str]:
    """Patroni's process gets SIGSTOP, and at the end SIGCONT, where it is still that one."""
    pid = signal_patroni(installation, pod, SIGSTOP)
    try:
        yield pid
    finally:
        installation.try_exec(pod, "python3", "-c", f"import os; os.kill({pid}, {int(SIGCONT)})", container="postgres")


def gone(installation: Installation, pod: str, pid: str) -> bool:
    """Whether that Patroni is gone, or goes on; not while its container cannot be asked."""
    found = installation.try_exec(pod, "cat", f"/proc/{pid}/stat", container="postgres")
    return "container" not in found.stderr and (found.returncode != 0 or found.stdout.rpartition(")")[2].split()[0] != "T")


@pytest.mark.parametrize("role", ["primary", pytest.param("standby", marks=pytest.mark.release)])
def test_it_comes_back_by_itself(installation: Installation, figure: list[str], role: str):
    primary = installation.wait_healthy()
    pod = primary if role == "primary" else next(name for name in installation.pod_names if name != primary)
    wait_marked(installation, pod)
    ledger = Ledger(installation, f"frozen-{role}")
    with stopped(installation, pod) as pid:
        began = time.monotonic()
        kube.poll("another Patroni", lambda: gone(installation, pod, pid), HEALED_SECONDS)
        installation.wait_healthy(HEALED_SECONDS)
        took = time.monotonic() - began
        ledger.wait_writing()
    outcome = ledger.stop()
    figure.append(f"{outcome.line(f'Patroni stopped on the {role}')}; healthy {took:.0f} s after the stop")
    assert_kept(outcome)


@pytest.mark.release
def test_during_a_switchover(installation: Installation, figure: list[str]):
    primary = installation.wait_healthy()
    wait_marked(installation, primary)
    candidate = next(name for name in installation.pod_names if name != primary)
    ledger = Ledger(installation, "frozen-switchover")
    command = ("kubectl", "exec", "-n", installation.namespace, candidate, "-c", "postgres", "--", "patronictl", "switchover")
    with subprocess.Popen([*command, "--leader", primary, "--candidate", candidate, "--force"], stdout=subprocess.DEVNULL) as asking:
        try:
            time.sleep(1.0)  # about when the lock is handed over; any moment will do
            with stopped(installation, primary) as pid:
                began = time.monotonic()
                kube.poll("another Patroni, or one that goes on", lambda: gone(installation, primary, pid), HEALED_SECONDS)
                installation.wait_healthy(HEALED_SECONDS)
                took = time.monotonic() - began
                ledger.wait_writing()
        finally:
            asking.kill()
    outcome = ledger.stop()
    figure.append(f"{outcome.line('Patroni stopped during a switchover')}; healthy {took:.0f} s after the stop")
    assert_kept(outcome)


def wait_marked(installation: Installation, pod: str) -> None:
    """Until a Patroni that is killed would be started again."""
    marked = lambda: installation.try_exec(pod, "test", "-e", f"{RUNTIME_DIR}/{RESTARTABLE}", container="postgres").returncode == 0  # noqa: E731
    kube.poll("it may be killed", marked, 90)


def ask(ledger: Ledger, host: str) -> subprocess.CompletedProcess[str]:
    """A client that comes to one server and not to whom the Service names."""
    psql = f"{ledger.installation.image.bin_dir}/psql"
    where = f"host={host} sslmode=require target_session_attrs=any connect_timeout=5"
    return ledger.installation.try_exec(ledger.name, psql, "-XAt", "-d", where, "-c", "SHOW transaction_read_only", container="ledger")


@pytest.mark.release
@pytest.mark.parametrize("agent_lives", [True, False], ids=["fence", "control: the agent stands still, too"])
def test_a_primary_that_lost_its_lock_is_closed(installation: Installation, nodes_may_break: Breakable, figure: list[str], agent_lives: bool):
    """The old primary still takes writes, as its own socket shows; only the fence keeps clients from it. Without the agent it lets them in."""
    primary = installation.wait_healthy()
    wait_marked(installation, primary)
    pod = kube.get("pod", primary, "-n", installation.namespace)
    uid, address = pod["metadata"]["uid"], pod["status"]["podIP"]
    ledger = Ledger(installation, "fence")
    agent = ["-m", "agent", "run"]
    try:
        # a Patroni that may not be started again is killed later: the lock moves first
        installation.exec(primary, "rm", f"{RUNTIME_DIR}/{RESTARTABLE}")
        assert agent_lives or nodes_may_break.signal(uid, agent, SIGSTOP) == 1
        with stopped(installation, primary):
            assert ask(ledger, address).stdout.strip() == "off"
            kube.poll("another holder of the lock", lambda: installation.holder() != primary, 60, pause=0.1)
            found = ask(ledger, address)
            writable = installation.sql(primary, "SELECT NOT pg_is_in_recovery()") == [["t"]]
    finally:
        nodes_may_break.signal(uid, agent, SIGCONT)
    assert writable, "the fault was none"
    if agent_lives:
        assert "pg_hba.conf rejects connection" in found.stderr
    else:
        assert found.stdout.strip() == "off"
    installation.wait_healthy(HEALED_SECONDS)
    ledger.wait_writing()
    outcome = ledger.stop()
    figure.append(outcome.line(f"Patroni stopped, lock lost, agent {'there' if agent_lives else 'stopped'}"))
    if agent_lives:
        assert_kept(outcome)
