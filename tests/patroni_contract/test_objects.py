"""What the agent relies on in Patroni's objects: Patroni's own client against the agent's, on one API server."""

from __future__ import annotations

import json

from sos_constructs.engines.postgres.agent import dcs
from sos_constructs.engines.postgres.agent.executor.api_server import write
from sos_constructs.engines.postgres.agent.members import members as published
from sos_constructs.engines.postgres.agent.members import remove_member
from sos_constructs.runtime.kube_api import Conflict

import pytest

from tests.patroni_contract.conftest import ROLE, TTL, Members, Patroni
from tests.waiting import until

LEADER, SYNC, FAILOVER, CONFIG = (f"postgres-{what}" for what in ("leader", "sync", "failover", "config"))
RUNNING = {"state": "running", "role": "replica", "conn_url": "postgres://10.0.0.1:5432/postgres", "api_url": "https://10.0.0.1:8008/patroni"}


def acquire(patroni: Patroni) -> None:
    patroni.writes("dcs.attempt_to_acquire_leader()")


def renew(patroni: Patroni) -> bool:
    renewed: bool = patroni.do("dcs.update_leader(dcs.cluster, 1000)")
    return renewed


def test_the_lock_is_what_the_agent_reads(members: Members):
    one = members.join("postgres-0")
    acquire(one)
    lock = members.dcs.lock()
    assert (lock.holder, lock.released, lock.flagged) == ("postgres-0", False, frozenset())
    assert members.api.notes(LEADER)["ttl"] == str(TTL)
    one.sees("cluster.leader and cluster.leader.name", "postgres-0")
    assert renew(one)
    renewed = members.dcs.lock()
    assert (renewed.holder, renewed.renewed > lock.renewed) == ("postgres-0", True)


def test_a_released_lock_is_free_at_once_and_its_living_holder_gets_it_back(members: Members):
    one, two = members.join("postgres-0"), members.join("postgres-1")
    acquire(one)
    two.sees("cluster.leader and cluster.leader.name", "postgres-0")
    write(members.dcs.kube, dcs.expire_leader(members.dcs.lock()))
    two.sees("bool(cluster.leader and cluster.leader.name)", wanted=False)
    one.sees("bool(cluster.leader and cluster.leader.name)", wanted=False)
    assert renew(one)
    assert (members.api.notes(LEADER)["ttl"], members.dcs.lock().released) == (str(TTL), False)
    two.sees("cluster.leader and cluster.leader.name", "postgres-0")


def test_a_ttl_of_nothing_is_patronis_own(members: Members):
    one, two = members.join("postgres-0"), members.join("postgres-1")
    acquire(one)
    members.dcs.kube.annotate(f"configmaps/{LEADER}", members.dcs.lock().version, {"ttl": "0"})
    two.sees("cluster.leader and cluster.leader.name", "postgres-0")


def test_only_one_gets_a_released_lock(members: Members):
    one, two = members.join("postgres-0"), members.join("postgres-1")
    acquire(one)
    one.sees("cluster.leader and cluster.leader.name", "postgres-0")
    two.sees("cluster.leader and cluster.leader.name", "postgres-0")
    write(members.dcs.kube, dcs.expire_leader(members.dcs.lock()))
    two.sees("bool(cluster.leader and cluster.leader.name)", wanted=False)
    acquire(two)
    assert renew(one) is False
    assert members.dcs.lock().holder == "postgres-1"


def test_the_agents_notes_on_the_lock_are_kept(members: Members):
    one, two = members.join("postgres-0"), members.join("postgres-1")
    acquire(one)
    write(members.dcs.kube, dcs.flag(members.dcs.lock(), "postgres-1"))
    write(members.dcs.kube, dcs.touch_leader(members.dcs.lock()))
    assert renew(one), "after a conflict it reads the lock and writes once more"
    kept = {key: value for key, value in members.api.notes(LEADER).items() if key.startswith("sos-constructs/")}
    assert len(kept) == 2
    write(members.dcs.kube, dcs.expire_leader(members.dcs.lock()))
    two.sees("bool(cluster.leader and cluster.leader.name)", wanted=False)
    acquire(two)
    assert kept.items() <= members.api.notes(LEADER).items()
    assert members.dcs.lock().flagged == frozenset(), "a new holder's renewal is another one"


def test_the_agents_change_of_an_old_version_is_refused(members: Members):
    one = members.join("postgres-0")
    acquire(one)
    one.sees("cluster.leader and cluster.leader.name", "postgres-0")
    lock = members.dcs.lock()
    assert renew(one)
    with pytest.raises(Conflict):
        write(members.dcs.kube, dcs.expire_leader(lock))


def test_a_touch_wakes_the_others_and_not_the_holder(members: Members):
    one, two = members.join("postgres-0"), members.join("postgres-1")
    acquire(one)
    one.sees("cluster.leader and cluster.leader.name", "postgres-0")
    two.sees("cluster.leader and cluster.leader.name", "postgres-0")
    for patroni in (one, two):
        patroni.do("dcs.event.clear()")
    write(members.dcs.kube, dcs.touch_leader(members.dcs.lock()))
    until(lambda: two.do("dcs.event.is_set()"))
    one.sees("any(key.startswith('sos-') for key in dcs._kinds.get(dcs.leader_path).metadata.annotations)", wanted=True)
    assert one.do("dcs.event.is_set()") is False


@pytest.mark.parametrize("how", ["delete_leader", "take_leader"])
def test_a_holder_that_was_held_still_does_not_take_back_what_was_given_away(members: Members, how: str):
    one, two = members.join("postgres-0"), members.join("postgres-1")
    acquire(one)
    one.sees("cluster.leader and cluster.leader.name", "postgres-0")
    two.sees("cluster.leader and cluster.leader.name", "postgres-0")
    if how == "delete_leader":
        write(members.dcs.kube, dcs.delete_leader(members.dcs.lock()))
        two.sees("bool(cluster.leader and cluster.leader.name)", wanted=False)
        acquire(two)
    else:
        write(members.dcs.kube, dcs.take_leader(members.dcs.lock(), "postgres-1"))
        two.sees("cluster.leader and cluster.leader.name", "postgres-1")
        assert renew(two)
    assert not one.do("dcs.delete_leader(dcs.cluster.leader)")
    assert renew(one) is False
    assert members.dcs.lock().holder == "postgres-1"


def test_patroni_releases_the_lock_as_the_agent_does(members: Members):
    one = members.join("postgres-0")
    acquire(one)
    one.sees("cluster.leader and cluster.leader.name", "postgres-0")
    assert one.do("bool(dcs.delete_leader(dcs.cluster.leader))")
    assert members.dcs.lock().holder == ""


def test_voters_are_what_patroni_wrote_and_a_seal_makes_it_read_them_again(members: Members):
    one = members.join("postgres-0")
    acquire(one)
    one.writes("dcs.write_sync_state('postgres-0', ['postgres-1', 'postgres-2'], 1)")
    one.sees("sorted(cluster.sync.voters)", ["postgres-1", "postgres-2"])
    voters = members.dcs.voters()
    assert (voters.leader, voters.names) == ("postgres-0", frozenset({"postgres-1", "postgres-2"}))
    write(members.dcs.kube, dcs.seal(voters, members.dcs.lock().renewed))
    writes = "bool(dcs.write_sync_state('postgres-0', ['postgres-2'], 0, version={version!r}))"
    assert one.do(writes.format(version=voters.version)) is False
    assert members.dcs.voters().names == {"postgres-1", "postgres-2"}
    assert one.do(writes.format(version=members.dcs.voters().version)) is True
    assert members.dcs.voters().names == {"postgres-2"}


def test_a_request_for_a_switchover_and_its_end(members: Members):
    one = members.join("postgres-0")
    acquire(one)
    one.writes("dcs.manual_failover('postgres-0', 'postgres-1')")
    notes = members.api.notes(FAILOVER)
    assert (notes["leader"], notes["member"], notes.get("scheduled_at")) == ("postgres-0", "postgres-1", None)
    one.sees("[cluster.failover.leader, cluster.failover.candidate]", ["postgres-0", "postgres-1"])
    write(members.dcs.kube, dcs.cancel_failover(members.dcs.metadata("failover")))
    one.sees("bool(cluster.failover and (cluster.failover.leader or cluster.failover.candidate))", wanted=False)


def test_the_pause_and_the_systems_identifier_stand_where_the_agent_reads_them(members: Members):
    one = members.join("postgres-0")
    one.writes("dcs.initialize(sysid='7000000000000000001')")
    one.writes("dcs.set_config_value(json.dumps({'pause': True}))")
    notes = members.api.notes(CONFIG)
    assert notes["initialize"] == "7000000000000000001"
    assert json.loads(notes["config"]) == {"pause": True}


@pytest.mark.parametrize("left_out", ["", "api_url"])
def test_a_members_entry_and_what_may_be_missing_from_it(members: Members, left_out: str):
    one = members.join("postgres-0")
    entry = {key: value for key, value in RUNNING.items() if key != left_out}
    one.writes(f"dcs.touch_member(json.loads({json.dumps(entry)!r}))")
    assert json.loads(members.api.metadata("pods", "postgres-0")["annotations"]["status"]) == entry
    assert members.dcs.address("postgres-0") == "10.0.0.1"
    one.sees("[[m.name, m.conn_url, m.api_url] for m in cluster.members]", [["postgres-0", RUNNING["conn_url"], entry.get("api_url")]])


def test_the_members_are_those_of_patronis_own_answer(members: Members):
    """The agent reads the pods, and never asks ``/cluster``."""
    one, two = members.join("postgres-0"), members.join("postgres-1")
    acquire(one)
    reasons = {"max_connections": {"old_value": "200", "new_value": "100"}}
    entries = {one: {**RUNNING, "role": "primary", "pending_restart_reason": reasons}, two: {**RUNNING, "replication_state": "streaming"}}
    for patroni, entry in entries.items():
        patroni.writes(f"dcs.touch_member(json.loads({json.dumps(entry)!r}))")
    one.sees("len([m for m in cluster.members if m.data.get('state')])", 2)
    kubernetes = {"labels": {}, "role_label": ROLE, "scope_label": "cluster-name"}
    found = published(members.dcs.kube, {"scope": members.dcs.scope, "kubernetes": kubernetes})
    told = one.do("__import__('patroni.utils').utils.cluster_as_json(dcs.get_cluster())['members']")
    assert [{key: member[key] for key in ours} for member, ours in zip(told, found, strict=True)] == found
    assert [member["state"] for member in found] == ["running", "streaming"]


def test_labels_are_patronis_view_and_come_back_when_it_looks(members: Members):
    one = members.join("postgres-0")
    acquire(one)
    one.sees("cluster.leader and cluster.leader.name", "postgres-0")
    touch = f"dcs.touch_member(json.loads({json.dumps({**RUNNING, 'role': 'primary'})!r}))"
    one.do(touch)

    def label() -> str | None:
        found: str | None = members.api.metadata("pods", "postgres-0")["labels"].get(ROLE)
        return found

    assert label() == "primary"
    one.sees("dcs._pods.get('postgres-0').metadata.labels.get('role')", "primary")
    write(members.dcs.kube, remove_member(members.api.metadata("pods", "postgres-0"), ROLE))
    assert label() is None
    assert "api_url" not in members.api.metadata("pods", "postgres-0")["annotations"]["status"]
    one.sees("dcs._pods.get('postgres-0').metadata.labels.get('role')", None)
    one.do(touch)
    assert label() == "primary", "it holds the lock as far as it knows, and puts the label back"
    write(members.dcs.kube, dcs.take_leader(members.dcs.lock(), "postgres-1"))
    one.sees("cluster.leader and cluster.leader.name", "postgres-1")
    one.do(touch)
    assert label() is None, "it has learnt of another holder"


def test_the_standbys_in_its_file_count_only_until_patroni_knows_the_mode(members: Members):
    """A takeover writes them there (entry/takeover.py)."""
    story = """
from unittest.mock import Mock
from patroni import global_config
from patroni.postgresql.config import ConfigHandler
handler = Mock(_server_parameters={"synchronous_standby_names": "running"}, CMDLINE_OPTIONS=ConfigHandler.CMDLINE_OPTIONS)
handler._postgresql.major_version = 150000
def names(**parameters):
    return ConfigHandler.get_server_parameters(handler, {"listen": "*:5432", "parameters": parameters}).get("synchronous_standby_names")
"""
    patroni = members.join("postgres-0")
    patroni.do(f"exec({story!r}, globals())")
    assert patroni.do("[names(), names(synchronous_standby_names='file')]") == [None, "file"]
    patroni.do("global_config.update(None, {'synchronous_mode': 'quorum'})")
    assert patroni.do("[names(), names(synchronous_standby_names='file')]") == ["running", "running"]
