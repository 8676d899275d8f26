"""Which pod a rolling update replaces next."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

from sos_constructs.engines.redis.agent.rolling import Pod, Rolling, next_pod
from sos_constructs.engines.redis.agent.view import Member, Server, View, Word

import pytest


def chosen(old: str = "abc", unready: str = "", broken: str = "", in_sync: str = "abc", peers: int = 2, quorum: int = 2) -> str:
    """Of the members a, b and c. The last one leads."""
    pods = [Pod(name, is_old=name in old, ready=name not in unready, works=name not in broken) for name in "abc"]
    return next_pod("c", "abc", pods, in_sync, {"c": Word("c", 1, peers=2, quorum=2), "b": Word("c", 1, peers=peers, quorum=quorum)})[0]


def test_replicas_go_first():
    assert [chosen(old) for old in ("abc", "ac", "c", "")] == ["b", "a", "c", ""]


def test_an_old_pod_that_does_not_replicate_goes_first_whatever_the_others_do():
    assert chosen(unready="a", in_sync="bc") == chosen("ac", unready="ab", in_sync="c") == chosen(unready="ab", in_sync="bc") == "a"
    assert chosen(unready="b", in_sync="ac", peers=4, quorum=3) == "b", "its own Sentinel may never learn"


def test_one_that_misses_a_probe_and_replicates_waits_for_the_other_replica():
    """Without both, the primary refuses writes."""
    assert chosen("ac", unready="ab", in_sync="ac") == chosen("ac", unready="a", broken="b") == ""
    assert chosen("ac", unready="a") == "a"


def test_a_template_with_which_nobody_is_ready_can_be_replaced():
    assert (chosen(unready="abc"), chosen("ac", unready="ac"), chosen("c")) == ("b", "a", "c")


@pytest.mark.parametrize("in_sync", ["abc", "bc"])
def test_one_that_is_not_ready_waits_as_well_after_members_were_removed(in_sync: str):
    assert chosen(unready="a", in_sync=in_sync, peers=4) == chosen(unready="a", in_sync=in_sync, quorum=3) == ""


def test_a_new_pod_must_work_before_the_next_one_goes():
    assert chosen("ac", unready="b") == chosen("ac", broken="b") == chosen("ac", in_sync="ac") == ""


def test_nobody_goes_while_a_member_has_the_quorum_of_five():
    assert chosen(quorum=3) == chosen("c", quorum=3) == ""


@pytest.mark.parametrize("peers", [3, 4])
def test_nobody_goes_while_a_sentinel_counts_removed_members(peers: int):
    assert chosen(peers=peers) == chosen("c", peers=peers) == ""


@pytest.mark.parametrize(("ending", "evicted"), [("", [("r-2", "uid of r-2")]), ("r-1", [])])
def test_the_step_evicts_the_pod_that_it_has_judged_and_counts_none_that_ends(ending: str, evicted: list[tuple[str, str]]):
    """Nobody is ready, and everybody replicates."""
    names, done = ["r-0", "r-1", "r-2"], list[tuple[str, str]]()
    own, *others = (Member(name, name, Server(name, leads=name == "r-0", in_sync=True), Word("r-0", 1, peers=2, quorum=2)) for name in names)
    member: Any = SimpleNamespace(view=View(own, tuple(others)), pod=SimpleNamespace(name="r-0", installation="r"), declared=SimpleNamespace(labels={}))
    pods = [{"metadata": {"name": name, "uid": f"uid of {name}", "labels": {}, **({"deletionTimestamp": "now"} if name == ending else {})}} for name in names]
    members = {"metadata": {"generation": 1}, "spec": {"replicas": 3}, "status": {"observedGeneration": 1, "updateRevision": "new"}}
    kube: Any = SimpleNamespace(stateful_set=lambda _name: members, pod_objects=lambda _labels: pods, evict=lambda pod, uid: done.append((pod, uid)))
    Rolling(member, lambda: kube)()
    assert done == evicted
