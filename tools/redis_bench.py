"""What `tools/bench.py --redis` runs: an HaRedis of its own on the current cluster, and what its clients notice of each fault, many times.

Members without an agent, as common charts run them, get the same faults. Those rows are the control: the same checker finds what is lost there.
"""

from __future__ import annotations

import re
import statistics
from collections.abc import Callable
from functools import partial

from tests.cluster import breakable, ha_redis
from tests.cluster import redis_drills as drills
from tests.cluster.redis_charts import Charts
from tools.bench import percentile

NAMESPACE = "redis-bench"
STOPS = drills.DELETE, drills.DRAIN, drills.ROLLOUT
FAILURES = drills.FREEZE, drills.CUT, drills.CRASH, drills.FREEZE_API, drills.KILL, drills.EMPTY
CHANGES = drills.FILL, drills.RENEW, drills.ROTATE, drills.SCALE
WAYS: dict[str, tuple[Callable[..., ha_redis.Redis], tuple[drills.Fault, ...]]] = {
    "": (ha_redis.Redis, (drills.MOVE, *STOPS, *FAILURES, *CHANGES)),
    ", as charts do": (Charts, (drills.PLAIN_MOVE, *STOPS, *FAILURES, *CHANGES)),
    ", as charts do that pause writes": (partial(Charts, pauses=True), STOPS),
}
"""By the end of their rows' names: the installation, and its faults."""
HEADER = (
    "| event | rounds | gap median | p95 | acknowledged, then lost | confirmed by `WAIT 1`, then lost | messages missed | acknowledged after its return |",
    "|---|---|---|---|---|---|---|---|",
)
NOTE = (
    "Three members of the size `laptop`. Three writers, a publisher and a subscriber use `redis-service` from another node. Two more writers stay with the "
    "former primary's pod. One writer of each group uses `WAIT 1`. Plain writes count through the Service only. A gap is the longest time without an "
    "acknowledged write. The last column says for how long a replaced primary acknowledged writes after its return, at worst. Rows may be of several runs."
)


def measure(rounds: int, only: str) -> tuple[list[str], str]:
    """The table's rows, and what they are."""
    tool = breakable.find()
    if isinstance(tool, str):
        raise SystemExit(f"the clients run on this machine, which must reach the cluster's Services: {tool}")
    rows: list[str] = [*HEADER]
    for way, (kind, faults) in WAYS.items():
        if wanted := [fault for fault in faults if re.search(only, fault.name + way)]:
            with ha_redis.installed(NAMESPACE, tool, kind) as redis:
                for fault in wanted:
                    rows.append(row(fault.name + way, fault, [drills.drill(redis, fault, tool) for _ in range(rounds)]))
                    print(rows[-1], flush=True)
    return rows, NOTE


def row(name: str, fault: drills.Fault, found: list[drills.Outcome]) -> str:
    """One line of the table."""
    gaps = [each.plain.gap for each in found]
    seconds = [f"{value:.2f} s" for value in (statistics.median(gaps), percentile(gaps, 0.95))]
    counts = (
        [(len(each.lost), len(each.plain.acknowledged)) for each in found],
        [(len(each.waited_lost), len(each.waited.acknowledged)) for each in found],
        [(each.stream.missed, each.stream.sent) for each in found],
    )
    shares = [f"{sum(part for part, _ in pairs):,} of {sum(total for _, total in pairs):,}" for pairs in counts]
    late = "" if fault.planned else f"{max(each.late for each in found):.2f} s"
    return f"| {' | '.join([name, str(len(found)), *seconds, *shares, late])} |"
