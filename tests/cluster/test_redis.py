"""HaRedis on a real cluster: what it acknowledged stays, and the Service follows the primary."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from tests.cluster import ha_redis
from tests.cluster.breakable import Breakable
from tests.cluster.ha_redis import Redis, line
from tests.cluster.redis_charts import Charts
from tests.cluster.redis_drills import CRASH, CUT, DELETE, DRAIN, EMPTY, FREEZE, FREEZE_API, KILL, ROLLOUT, Fault, drill


@pytest.fixture(scope="module")
def redis(version: str, tool: Breakable | None) -> Iterator[Redis]:
    ha_redis.skip_without(tool)
    with ha_redis.installed("sos-redis-test", tool) as made:
        yield made


RARER = (DRAIN, ROLLOUT, KILL, EMPTY, FREEZE, CUT, CRASH, FREEZE_API)


@pytest.mark.parametrize("fault", [DELETE, *(pytest.param(fault, marks=pytest.mark.release) for fault in RARER)], ids=lambda fault: fault.name)
def test_writes_survive(redis: Redis, tool: Breakable, figure: list[str], fault: Fault):
    """Planned moves lose nothing, and nothing loses what a replica has confirmed."""
    outcome = drill(redis, fault, tool)
    figure += [line(fault.name, outcome.plain, outcome.lost), line(fault.name, outcome.waited, outcome.waited_lost)]
    figure.append(f"Redis, {fault.name}: {outcome.stream.missed} of {outcome.stream.sent:,} messages missed")
    assert outcome.stream.heard
    assert outcome.plain.acknowledged
    assert outcome.waited.acknowledged
    assert outcome.waited_lost == []
    if fault.planned:
        assert outcome.lost == []


@pytest.mark.release
def test_the_checker_finds_what_the_handover_of_charts_loses(version: str, tool: Breakable, figure: list[str]):
    """The control."""
    ha_redis.skip_without(tool)
    with ha_redis.installed("sos-redis-charts", tool, Charts) as charts:
        outcomes = [drill(charts, DELETE, tool) for _ in range(3)]
    figure += [line(f"{DELETE.name}, as charts do", each.plain, each.lost) for each in outcomes]
    assert any(each.lost for each in outcomes)
