"""The primary's disk fills while a client writes: nothing acknowledged is lost, and all is well when there is room again."""

from __future__ import annotations

import time
from collections.abc import Iterator
from pathlib import Path

from sos_constructs import SPILO

import pytest

from tests.cluster import chart, kube
from tests.cluster.breakable import Breakable
from tests.cluster.client import Ledger
from tests.cluster.faults import assert_kept
from tests.cluster.installation import Installation
from tests.cluster.small_volumes import small_volumes

NAMESPACE = "sos-small-disk"
MIB = 700
"""Of each volume: enough for an empty cluster, and filled in a second."""
FILL = "/pgdata/filler"
UNTIL_FULL = f"""import os
with open({FILL!r}, "ab", buffering=0) as file:
    size = 1 << 20
    while size:
        try:
            file.write(b"x" * size)
        except OSError:
            size //= 2
"""


@pytest.fixture
def small(nodes_may_break: Breakable) -> Iterator[Installation]:
    with small_volumes(NAMESPACE, nodes_may_break, MIB):
        kube.apply(chart.beside(NAMESPACE, image=SPILO, priority_class_name=None))
        yield Installation(namespace=NAMESPACE, image=SPILO)


def make_room(tool: Breakable) -> None:
    """From outside: a server that cannot write may be anywhere between two starts."""
    for volume in kube.items("persistentvolumes"):
        if volume["spec"].get("claimRef", {}).get("namespace") == NAMESPACE:
            path = Path(volume["spec"]["local"]["path"])
            assert path.is_relative_to(tool.home / "data")
            (path / Path(FILL).name).unlink(missing_ok=True)


@pytest.mark.release
def test_a_disk_that_fills(small: Installation, nodes_may_break: Breakable, figure: list[str]):
    primary = small.wait_healthy(600)
    ledger = Ledger(small, "full")
    try:
        full = small.try_exec(primary, "python3", "-c", UNTIL_FULL, container="postgres")
        assert full.returncode == 0, full.stderr
        left = small.exec(primary, "df", "--output=avail", "/pgdata").split()[-1]
        assert int(left) < 64, "the disk is not full"
        # what PostgreSQL has reserved is used up sooner or later; whoever leads then, this member or another, nothing may be lost
        time.sleep(30)
        rows = ledger.status()["rows"]
    finally:
        make_room(nodes_may_break)
    began = time.monotonic()
    ledger.wait("writes", lambda status: status["rows"] > rows and status["silent"] < 1, 300)
    small.wait_healthy(600)
    took = time.monotonic() - began
    ledger.wait_writing()
    outcome = ledger.stop()
    figure.append(f"{outcome.line('the primary disk full for 30 s')}; healthy {took:.0f} s after there was room")
    assert_kept(outcome)
