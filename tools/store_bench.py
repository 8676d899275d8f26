"""What `tools/bench.py --store` runs: the same failovers without the option ``backup``, and with it while the store works, refuses or hangs."""

from __future__ import annotations

import statistics
from contextlib import contextmanager

from tests.cluster import breakable, faults
from tests.cluster.archived import apply, pods_store, prepared, wait_saved
from tests.cluster.breakable import Breakable
from tests.cluster.installation import Installation

NAMESPACE = "store-bench"
WAYS = {"there": "store works", "refusing": "store refuses", "hanging": "store hangs"}
HEADER = "| archiving | rounds | primary deleted | more than without | its node crashed | ratio to without |", "|---|---|---|---|---|---|"
NOTE = "Write gaps of one installation: the median, and the shortest and longest. No acknowledged row was lost."

Gaps = tuple[list[float], list[float]]
"""Of planned moves, and of crashes."""


def measure(rounds: int) -> str:
    """The table, and what it shows."""
    tool = breakable.find()
    if isinstance(tool, str):
        raise SystemExit(f"a node must crash: {tool}")
    with contextmanager(pods_store)(tool) as store, prepared(NAMESPACE, tool):
        database = apply(NAMESPACE, store, saves=False)
        found = {"off": gaps(database, tool, rounds)}
        faults.wait_rollout(apply(NAMESPACE, store))
        for way, name in WAYS.items():
            wait_saved(database)
            with store.misbehaving(way):
                found[name] = gaps(database, tool, rounds)
    return "\n".join([*HEADER, *(row(name, each, found["off"]) for name, each in found.items()), "", NOTE])


def gaps(database: Installation, tool: Breakable, rounds: int) -> Gaps:
    """Both faults by turns."""
    found: Gaps = [], []
    for _ in range(rounds):
        for fault, seconds in zip((faults.DELETE, faults.CRASH), found, strict=True):
            outcome = faults.drill(database, fault, tool)
            print(outcome.line(fault.name), flush=True)
            faults.assert_kept(outcome)
            seconds.append(outcome.summary["write_gap"])
    return found


def row(name: str, measured: Gaps, without: Gaps) -> str:
    """One line of the table."""
    move, crash, plain_move, plain_crash = map(statistics.median, (*measured, *without))
    shown = [f"{statistics.median(each):.1f} s ({min(each):.1f} to {max(each):.1f})" for each in measured]
    return f"| {name} | {len(measured[0])} | {shown[0]} | {move - plain_move:+.1f} s | {shown[1]} | {crash / plain_crash:.2f} |"
