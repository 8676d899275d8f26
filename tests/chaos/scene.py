"""What a fault finds: who leads, who follows, the tool that breaks things, and ways to wait. Everything random comes from the round's seed."""

from __future__ import annotations

import subprocess
import sys
import time
from contextlib import ExitStack
from random import Random
from signal import SIGCONT, SIGSTOP
from typing import Any

import attrs

from tests.chaos import clocks
from tests.chaos.workload import Workload
from tests.cluster import faults as drills
from tests.cluster import kube, small_volumes
from tests.cluster.breakable import Breakable
from tests.cluster.installation import Installation

FAILOVER_AT_MOST = 45.0
"""A fault that should move the primary is not held longer than this, whether or not it did."""
UNDO_SECONDS = 60.0
AT_STEP = """import os, re, sys, time, urllib.request
def count():
    text = urllib.request.urlopen("http://localhost:8009/metrics", timeout=5).read().decode()
    found = re.search(r'sos_agent_failover_steps_total.step="%s". ([0-9]+)' % sys.argv[1], text)
    return int(found.group(1)) if found else 0
before = count()
print("listening", flush=True)
while count() <= before:
    time.sleep(0.02)
if sys.argv[2] == "kill":
    os.kill(1, 15)
"""
"""Waits for a step of the agent in whose container it runs; then ends, or ends that agent, whose threads stop wherever they are."""


KILL_HOOK = """import os, random, sys, time
word, delay = sys.argv[1], float(sys.argv[2])
print("listening", flush=True)
while True:
    for pid in filter(str.isdigit, os.listdir("/proc")):
        try:
            words = open(f"/proc/{pid}/cmdline", "rb").read().decode().split("\\0")
        except OSError:
            continue
        if word in words and "python3" in words[0] and int(pid) != os.getpid():
            time.sleep(delay)
            try:
                os.kill(int(pid), 9)
            except OSError:
                pass
            raise SystemExit
    time.sleep(0.01)
"""
"""Waits for a hook of the agent in the container where it runs, and kills it a moment after it began."""


def flow_control(namespace: str) -> list[dict[str, Any]]:
    """Objects by which the API server answers every call of a namespace's service accounts with 429, and no other call."""
    name, api = f"chaos-{namespace}", "flowcontrol.apiserver.k8s.io/v1"
    subject = {"kind": "ServiceAccount", "serviceAccount": {"name": "*", "namespace": namespace}}
    everything = {"apiGroups": ["*"], "namespaces": ["*"], "resources": ["*"], "verbs": ["*"]}
    limits = {"limitResponse": {"type": "Reject"}, "nominalConcurrencyShares": 0, "borrowingLimitPercent": 0}
    level = {"type": "Limited", "limited": limits}
    schema = {
        "matchingPrecedence": 2,  # 1 is the API server's own
        "priorityLevelConfiguration": {"name": name},
        "rules": [{"resourceRules": [everything], "subjects": [subject]}],
    }
    return [
        {"apiVersion": api, "kind": "PriorityLevelConfiguration", "metadata": {"name": name}, "spec": level},
        {"apiVersion": api, "kind": "FlowSchema", "metadata": {"name": name}, "spec": schema},
    ]


@attrs.define(kw_only=True)
class Scene:
    """One round's cast."""

    installation: Installation
    tool: Breakable
    workload: Workload
    random: Random
    primary: str
    target: str = ""
    """Who was hit, for the report."""
    undo: ExitStack = attrs.field(factory=ExitStack)
    term: int = attrs.field(init=False)

    def __attrs_post_init__(self) -> None:
        self.term = self.workload.term()

    @property
    def standbys(self) -> list[str]:
        return [pod for pod in self.installation.pod_names if pod != self.primary]

    def hit(self, role: str) -> str:
        """The primary or one of the standbys."""
        self.target = self.primary if role == "primary" else self.random.choice(self.standbys)
        return self.target

    def node(self, pod: str) -> str:
        return self.installation.node_of(pod)

    def finally_do(self, *verb: str) -> None:
        """Undo at the end of the fault, tried again for a while: a node that is just being cut down may refuse for a moment."""
        self.undo.callback(lambda: kube.poll(f"tool: {' '.join(verb)}", lambda: self._try(*verb), UNDO_SECONDS))

    def break_then_heal(self, verb: str, node: str) -> None:
        """`crash` or `cut`, and `heal` at the end."""
        self.finally_do("heal", node)
        self.tool.do(verb, node)

    def part(self, node: str, *others: str) -> None:
        """The node and these no longer hear each other until the end."""
        self.finally_do("mend")
        for other in others:
            self.tool.do("part", node, other)

    def freeze(self, target: str) -> None:
        """A node or a pod, until the end."""
        self.finally_do("thaw", target)
        self.tool.do("freeze", target)

    def stop_patroni(self, pod: str) -> None:
        """Patroni alone, until the end, or until the agent has it killed."""
        pid = drills.signal_patroni(self.installation, pod, SIGSTOP)
        wake = f"import os; os.kill({pid}, {int(SIGCONT)})"
        self.undo.callback(lambda: self.installation.try_exec(pod, "python3", "-c", wake, container="postgres"))

    def set_clock(self, pod: str, seconds: int) -> None:
        """A pod's wall clock jumps by so many seconds, and back at the end."""
        self.undo.callback(lambda: kube.poll("the true time", lambda: clocks.set_clock(self.installation, pod, 0), UNDO_SECONDS))
        clocks.set_clock(self.installation, pod, seconds)

    def fill_disk(self, pod: str) -> None:
        """A pod's volume has no free block, until the end."""
        folder = small_volumes.folder_of(self.installation.namespace, pod)
        self.undo.callback(small_volumes.make_room, folder)
        small_volumes.fill(folder)

    def kill_hook(self, pod: str, word: str, delay: float) -> None:
        """The next process in the pod's database container that has this word among its arguments, so many seconds after its start."""
        space = ("-n", self.installation.namespace)
        process = subprocess.Popen(
            ("kubectl", "exec", *space, pod, "-c", "postgres", "--", "python3", "-c", KILL_HOOK, word, str(delay)),
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
        )
        self.undo.callback(process.wait)
        self.undo.callback(process.kill)
        assert process.stdout
        assert process.stdout.readline(), f"nobody listens in {pod}"

    def in_background(self, pod: str, *command: str) -> None:
        """A program in a pod's database container. It is ended with the fault, whether or not it has succeeded."""
        space = ("-n", self.installation.namespace)
        process = subprocess.Popen(("kubectl", "exec", *space, pod, "-c", "postgres", "--", *command), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.undo.callback(process.wait)
        self.undo.callback(process.kill)

    def throttle(self) -> None:
        """The API server answers the members' calls with 429, until :meth:`relieve`."""
        self.undo.callback(lambda: kube.poll("no throttle", self.relieve, UNDO_SECONDS))
        kube.apply(flow_control(self.installation.namespace))

    def relieve(self) -> bool:
        """Take the throttle away; nothing happens where there is none."""
        for made in reversed(flow_control(self.installation.namespace)):
            kube.kubectl("delete", made["kind"], made["metadata"]["name"], "--ignore-not-found", "--wait=false")
        return True

    def beside(self, program: str) -> None:
        """A Python program on this machine, which is every node's, until the end."""
        process = subprocess.Popen([sys.executable, "-c", program])
        self.undo.callback(process.wait)
        self.undo.callback(process.kill)

    def at_step(self, step: str, then: str) -> list[subprocess.Popen[bytes]]:
        """A program beside the agent of each standby, which acts when that agent takes a step of the fast failover; they listen when this returns."""
        watching = []
        for pod in self.standbys:
            command = ("kubectl", "exec", "-n", self.installation.namespace, pod, "-c", "agent", "--", "python3", "-c", AT_STEP, step, then)
            process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
            self.undo.callback(process.wait)
            self.undo.callback(process.kill)
            assert process.stdout
            assert process.stdout.readline(), f"nobody listens in {pod}"
            watching.append(process)
        return watching

    def await_any(self, processes: list[subprocess.Popen[bytes]]) -> None:
        """Until the first of them has ended."""
        until = time.monotonic() + FAILOVER_AT_MOST
        while all(process.poll() is None for process in processes):
            assert time.monotonic() < until, "no agent took the step"
            time.sleep(0.02)

    def seconds(self, least: float, most: float) -> float:
        """A length of time of this round."""
        return round(self.random.uniform(least, most), 1)

    def hold(self, seconds: float) -> None:
        """The fault lasts."""
        time.sleep(seconds)

    def outlast(self) -> None:
        """The fault lasts until a successor has acknowledged a row, and a little longer. From here on no fresh connection should fail, unless the kernel of
        this machine takes it for one to the server that is gone (docs/explanation/chaos.md).
        """
        extra, until = self.seconds(0, 4), self.workload.now() + FAILOVER_AT_MOST
        while self.workload.term() <= self.term and self.workload.now() < until:
            time.sleep(0.1)
        self.workload.forget_dead()
        time.sleep(extra)

    def _try(self, *verb: str) -> bool:
        try:
            self.tool.do(*verb)
        except (OSError, subprocess.SubprocessError) as error:
            raise AssertionError(str(error)) from None
        return True
