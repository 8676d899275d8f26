"""What `tools/bench.py --redis` runs: an HaRedis of its own on the current cluster, and what its clients notice of each fault, many times.

The same members then hand over as common charts do. Those rows are the control: the same checker finds what is lost there.
"""

from __future__ import annotations

import re
import statistics

from tests.cluster import breakable, ha_redis, redis_charts
from tests.cluster.ha_redis import CRASH, CUT, DELETE, DRAIN, EMPTY, FREEZE, FREEZE_API, KILL, MOVE, PLAIN_MOVE, ROLLOUT, Outcome
from tools.bench import percentile

NAMESPACE = "redis-bench"
FAULTS = DELETE, MOVE, DRAIN, ROLLOUT, KILL, EMPTY, FREEZE, CUT, CRASH, FREEZE_API, PLAIN_MOVE
WITH_HOOK = DELETE, DRAIN, ROLLOUT
"""In the other faults no preStop hook runs."""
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
    with ha_redis.installed(NAMESPACE, tool) as redis:
        for name, (fault, first) in events().items():
            if not re.search(only, name):
                continue
            if first is not None:
                redis_charts.use(redis, first)
            rows.append(row(name, fault, [ha_redis.drill(redis, fault, tool) for _ in range(rounds)]))
            print(rows[-1], flush=True)
    return rows, NOTE


def events() -> dict[str, tuple[ha_redis.Fault, str | None]]:
    """Each fault, and the charts' handovers last: the members keep that hook."""
    plain: dict[str, tuple[ha_redis.Fault, str | None]] = {fault.name: (fault, None) for fault in FAULTS}
    return plain | {f"{fault.name}, {way}": (fault, first) for way, first in redis_charts.WAYS.items() for fault in WITH_HOOK}


def row(name: str, fault: ha_redis.Fault, found: list[Outcome]) -> str:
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
