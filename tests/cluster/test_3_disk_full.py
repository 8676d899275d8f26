"""The primary's disk fills while a client writes: nothing acknowledged is lost, and all is well when there is room again."""

from __future__ import annotations

import time
from collections.abc import Iterator

from sos_constructs import SPILO

import pytest

from tests.cluster import chart, kube
from tests.cluster.breakable import Breakable
from tests.cluster.client import Ledger
from tests.cluster.faults import assert_kept
from tests.cluster.installation import Installation
from tests.cluster.small_volumes import fill, folder_of, make_room, small_volumes

NAMESPACE = "sos-small-disk"
MIB = 700
"""Of each volume: enough for an empty cluster."""


@pytest.fixture
def small(nodes_may_break: Breakable) -> Iterator[Installation]:
    with small_volumes(NAMESPACE, nodes_may_break, MIB):
        kube.apply(chart.beside(NAMESPACE, image=SPILO, priority_class_name=None))
        yield Installation(namespace=NAMESPACE, image=SPILO)


@pytest.mark.release
def test_a_disk_that_fills(small: Installation, figure: list[str]):
    folder = folder_of(NAMESPACE, small.wait_healthy(600))
    ledger = Ledger(small, "full")
    try:
        fill(folder)
        # what PostgreSQL has reserved is used up sooner or later; whoever leads then, this member or another, nothing may be lost
        time.sleep(30)
        rows = ledger.status()["rows"]
    finally:
        make_room(folder)
    began = time.monotonic()
    ledger.wait("writes", lambda status: status["rows"] > rows and status["silent"] < 1, 300)
    small.wait_healthy(600)
    took = time.monotonic() - began
    ledger.wait_writing()
    outcome = ledger.stop()
    figure.append(f"{outcome.line('the primary disk full for 30 s')}; healthy {took:.0f} s after there was room")
    assert_kept(outcome)
