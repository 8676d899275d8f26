"""What `tools/bench.py --idle` runs: what the agents of the reference app cost while nothing happens. It needs the breakable cluster, whose processes
and audit log are on this machine.
"""

from __future__ import annotations

import re
import time
from collections import Counter
from contextlib import suppress
from pathlib import Path

from tests.cluster import breakable, deploy
from tools.backup_bench import processor_seconds

SECONDS = 60
AGENT = b"-m\0agent\0run\0"


def measure() -> str:
    """The table, for the installation that runs already."""
    tool = breakable.find()
    if isinstance(tool, str):
        raise SystemExit(f"the agents' processes must be on this machine: {tool}")
    installation = deploy.installed()
    primary = installation.wait_healthy()
    agents = {pod["metadata"]["name"]: agent_of(pod["metadata"]["uid"]) for pod in installation.pods()}
    offset, before = tool.audit_log.stat().st_size, {pod: processor_seconds(pid) for pod, pid in agents.items()}
    time.sleep(SECONDS)
    events = tool.audited(offset, f"system:serviceaccount:{installation.namespace}:{installation.name}")
    requests = Counter(
        (event["user"]["extra"]["authentication.kubernetes.io/pod-name"][0], "Patroni" in event.get("userAgent", ""))
        for event in events
        if event["stage"] == "ResponseComplete"
    )
    rows = ["| member | memory | share of a core | requests a second: agent | Patroni |", "|---|---|---|---|---|"]
    for pod, pid in agents.items():
        memory = int(re.findall(r"VmRSS:\s+(\d+) kB", Path(f"/proc/{pid}/status").read_text())[0]) / 1024
        share = 100 * (processor_seconds(pid) - before[pod]) / SECONDS
        rates = " | ".join(f"{requests[pod, by_patroni] / SECONDS:.2f}" for by_patroni in (False, True))
        rows.append(f"| {'primary' if pod == primary else 'standby'} | {memory:.0f} MiB | {share:.1f} % | {rates} |")
    return "\n".join([*rows, "", f"Over {SECONDS} s, with the agent's calls of psql. Goals: 30 MiB, 1 % of a core, 2 requests a second."])


def agent_of(uid: str) -> int:
    """The process of a pod's agent."""
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):
            if (process / "cmdline").read_bytes().endswith(AGENT) and uid in (process / "cgroup").read_text():
                return int(process.name)
    raise SystemExit(f"no agent runs in the pod {uid}")
