"""Which pod a rolling update replaces next."""

from __future__ import annotations

from sos_constructs.engines.redis.agent.rolling import Pod, next_pod
from sos_constructs.engines.redis.agent.view import Word

import pytest


def chosen(old: str = "abc", unready: str = "", broken: str = "", in_sync: str = "abc", peers: int = 2, quorum: int = 2) -> str:
    """Of the members a, b and c. The last one leads."""
    pods = [Pod(name, is_old=name in old, ready=name not in unready, works=name not in broken) for name in "abc"]
    return next_pod("c", "abc", pods, in_sync, [Word("c", 1, peers=2, quorum=2), Word("c", 1, peers=peers, quorum=quorum)])[0]


def test_replicas_go_first():
    assert [chosen(old) for old in ("abc", "ac", "c", "")] == ["b", "a", "c", ""]


def test_an_old_pod_that_is_not_ready_goes_at_once():
    assert chosen(unready="a", peers=4) == "a"


def test_a_new_pod_must_work_before_the_next_one_goes():
    assert chosen("ac", unready="b") == chosen("ac", broken="b") == chosen("ac", in_sync="ac") == ""


def test_nobody_goes_while_a_member_has_the_quorum_of_five():
    assert chosen(quorum=3) == chosen("c", quorum=3) == ""


@pytest.mark.parametrize("peers", [3, 4])
def test_nobody_goes_while_a_sentinel_counts_removed_members(peers: int):
    assert chosen(peers=peers) == chosen("c", peers=peers) == ""
