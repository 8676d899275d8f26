"""A server that has died: Patroni is woken once."""

from __future__ import annotations

from sos_constructs.engines.postgres.agent.dcs import Lock
from sos_constructs.engines.postgres.agent.patroni_api import Status
from sos_constructs.engines.postgres.agent.rules.dead_server import QUIET, Memory, decide
from sos_constructs.engines.postgres.agent.view import Server, View

import pytest

RUNS, LOST, STOPS = Status("primary", True, False), Status("primary", False, False, lost=True), Status("primary", False, False)
CASES: dict[str, tuple[list[Status | None], int]] = {
    "it dies": ([RUNS, LOST, LOST, LOST], 1),
    "it dies, and Patroni is late with one answer": ([RUNS, None, LOST], 1),
    "it never ran": ([LOST, LOST], 0),
    "Patroni stops it": ([RUNS, STOPS, STOPS, LOST], 0),
    "it runs": ([RUNS, RUNS], 0),
    "it dies again at once": ([RUNS, LOST, RUNS, LOST], 1),
    "it dies again later": ([RUNS, LOST, *[RUNS] * int(2 * QUIET), LOST], 2),
}
"""What Patroni says twice a second, and how often it is woken."""


@pytest.mark.parametrize("case", CASES)
def test_how_often_patroni_is_woken(case: str):
    seen, wanted = CASES[case]
    memory, woken = Memory(), 0
    for look, status in enumerate(seen):
        memory, actions = decide(memory, View("a", Lock(), server=Server(status), now=look / 2))
        woken += len(actions)
    assert woken == wanted
