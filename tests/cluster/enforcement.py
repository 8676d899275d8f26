"""NetworkPolicies enforced by kube-router, as in k3s, on a cluster whose own network plugin ignores them."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from tests.cluster import kube
from tests.cluster.breakable import Breakable
from tests.programs import program

ONLY_POLICIES = "--run-firewall=true", "--run-router=false", "--run-service-proxy=false", "--enable-cni=false", "--health-port=0"


@contextmanager
def enforced(tool: Breakable, logs: Path) -> Iterator[None]:
    """On every node, until the block ends."""
    router = program("kube-router")
    program("ipset")
    with ExitStack() as undo:
        for node in (each["metadata"]["name"] for each in kube.items("nodes")):
            undo.callback(_remove_rules, tool.on(node))
            command = [*tool.on(node), router, *ONLY_POLICIES, f"--kubeconfig={os.environ['KUBECONFIG']}", f"--hostname-override={node}"]
            running = undo.enter_context(subprocess.Popen(command, stderr=undo.enter_context((logs / node).open("w"))))
            undo.callback(running.kill)
        yield


def _remove_rules(on_node: list[str]) -> None:
    """Not by kube-router's own option for that, which also undoes what it never did here."""
    script = "iptables-save -t filter | grep -vE 'KUBE-(ROUTER|POD-FW|NWPLCY)|0x20000' | iptables-restore"
    subprocess.run([*on_node, "bash", "-o", "pipefail", "-c", script], check=True, timeout=60)
