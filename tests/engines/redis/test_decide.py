"""What follows from a view: no member with an empty volume leads, and only one is appointed."""

from __future__ import annotations

from dataclasses import replace
from itertools import product

from sos_constructs.engines.redis.agent import decide
from sos_constructs.engines.redis.agent.view import Member, Record, Server, View, Word

import pytest

A, B, C = "10.0.0.1", "10.0.0.2", "10.0.0.3"


def leading(run: str = "r") -> Server:
    return Server(run, leads=True, in_sync=True, offset=9)


def following(address: str, offset: int = 9, run: str = "r", *, linked: bool = True) -> Server:
    return Server(run, leads=False, follows=address, in_sync=linked, offset=offset, has_data=offset > 0)


def acts(view: View) -> list[decide.Act]:
    return list(decide.acts(view))


def test_a_server_that_starts_follows_the_member_that_leads():
    view = View(Member("redis-0", A), (Member("redis-1", B, leading(), Word(B, 2)),), asks="start")
    assert acts(view) == [decide.StartServer(B)]


def test_a_server_that_starts_waits_while_nobody_leads_even_if_it_led_last():
    """Its replicas may have writes that its own file lacks, or its volume may be empty. Sentinel replaces it."""
    others = (Member("redis-1", B, following(A), Word(A, 2)), Member("redis-2", C, following(A), Word(A, 2)))
    assert acts(View(Member("redis-0", A), others, Record("redis-0", 2), asks="start")) == []


def test_only_the_start_that_was_appointed_leads():
    record = Record("redis-0", 1000, "this")
    assert acts(View(Member("redis-0", A), (), record, asks="this")) == [decide.StartServer()]
    assert acts(View(Member("redis-0", A), (), record, asks="the next")) == []


def test_an_appointed_start_follows_when_somebody_leads_meanwhile_or_an_election_came_after_it():
    record = Record("redis-0", 1000, "this")
    assert acts(View(Member("redis-0", A), (Member("redis-1", B, leading()),), record, asks="this")) == [decide.StartServer(B)]
    assert acts(View(Member("redis-0", A), (Member("redis-1", B, None, Word(B, 1001)),), record, asks="this")) == []


def test_an_old_appointment_makes_nobody_lead_after_a_later_election():
    record, mine = Record("redis-0", 1000, "r"), following(B)
    assert acts(View(Member("redis-0", A, mine, Word(A, 1000)), (), record)) == [decide.Lead()]
    assert acts(View(Member("redis-0", A, mine, Word(B, 1002)), (), record)) == []


def test_a_replica_can_be_chosen_only_when_it_has_the_primarys_data():
    primary = Member("redis-1", B, leading(), Word(B, 2))
    copying, copied = (Server("r", leads=False, follows=B, in_sync=in_sync, electable=False) for in_sync in (False, True))
    assert acts(View(Member("redis-0", A, copying, Word(B, 2)), (primary,))) == []
    assert acts(View(Member("redis-0", A, copied, Word(B, 2)), (primary,))) == [decide.BecomeElectable()]


def test_of_two_that_lead_the_older_follows_the_newer():
    mine, other = Member("redis-0", A, leading(), Word(A, 1)), Member("redis-1", B, leading(), Word(B, 2))
    assert acts(View(mine, (other,), led_from=1)) == [decide.Follow(B)]
    assert acts(View(other, (mine,), led_from=2)) == []


def test_a_primary_does_not_yield_to_a_record_of_its_own_epoch():
    mine, former = Member("redis-1", B, leading(), Word(B, 3)), Member("redis-0", A, leading(), Word(A, 2))
    assert acts(View(mine, (former,), Record("redis-0", 3), led_from=2)) == []


def test_a_promoted_replica_does_not_go_back_to_a_primary_that_returns_before_sentinel_has_told():
    mine, former = Member("redis-1", B, leading(), Word(A, 1)), Member("redis-0", A, leading(), Word(A, 1))
    assert acts(View(mine, (former,), led_from=1)) == []


def test_a_replica_follows_the_newest_word_by_itself():
    mine, new = Member("redis-2", C, following(A), Word(A, 1)), Member("redis-1", B, leading(), Word(B, 2))
    assert acts(View(mine, (new,))) == [decide.Follow(B)]


def test_the_label_moves_when_the_former_primary_follows_though_sentinel_names_it_still():
    former = Member("redis-0", A, following(B), Word(A, 1))
    mine = Member("redis-1", B, leading(), Word(A, 1))
    assert decide.holds(View(mine, (former,), led_from=1))
    assert not decide.holds(View(former, (mine,)))


def test_a_frozen_primary_that_goes_on_leaves_the_label_to_its_successor():
    """The record is new. What it knows of the successor is not: that it was a replica."""
    mine, successor = Member("redis-0", A, leading(), Word(A, 1)), Member("redis-1", B, following(A), Word(A, 1))
    assert decide.holds(View(mine, (successor,), Record("redis-0", 1), led_from=1))
    assert not decide.holds(View(mine, (successor,), Record("redis-1", 2), led_from=1))


@pytest.mark.parametrize("former", [Member("redis-0", A, leading(), Word(A, 1)), Member("redis-0", A, None, Word(A, 1))])
def test_the_label_does_not_move_on_the_word_of_the_promoted_alone(former):
    assert not decide.holds(View(Member("redis-1", B, leading(), Word(A, 1)), (former,)))


def test_a_primary_that_must_stop_hands_over_through_another_member_and_not_for_ever():
    other = Member("redis-1", B, following(A), Word(A, 1))
    mine = Member("redis-0", A, leading(), Word(A, 1))
    assert acts(View(mine, (other,), led_from=1, leaving=0.1)) == [decide.HandOver(other)]
    assert acts(View(mine, (other,), led_from=1, leaving=decide.HAND_OVER_SECONDS + 1)) == [decide.Leave(handed_over=False)]
    assert acts(View(mine, (), led_from=1, leaving=0.1)) == [decide.Leave(handed_over=False)]
    assert acts(View(other, (mine,), leaving=0.1)) == [decide.Leave(handed_over=True)]


def test_a_primary_that_is_removed_with_a_replica_does_not_hand_over_to_it():
    """Of five members the last two go together. After two seconds the replica has gone."""
    mine, other = Member("redis-4", A, leading(), Word(A, 1)), Member("redis-3", B, following(A), Word(A, 1))
    assert acts(View(mine, (other,), led_from=1, leaving=0.1)) == []
    assert acts(View(mine, (other,), led_from=1, leaving=decide.STAYS_SECONDS + 0.1)) == [decide.HandOver(other)]


def test_a_primary_that_waits_for_its_successor_asks_it():
    mine = Member("redis-0", A, replace(leading(), pauses=True), Word(A, 1))
    assert acts(View(mine, (Member("redis-1", B, following(A), Word(A, 1)),), led_from=1)) == [decide.AskReplicas()]


@pytest.mark.parametrize(
    ("of_b", "of_c", "seconds", "takes"),
    [
        (Word(A, 1), Word(A, 1), 0, True),
        (Word(A, 1, doubts=True), Word(A, 1), 0, False),  # only this one knows that it replaces the primary
        (Word(B, 2), Word(A, 1), 0, False),
        (None, Word(A, 1), 0, False),  # it may be that one, and late
        (Word(A, 1), None, 0, True),  # it did not answer before either
        (None, Word(A, 1), decide.HOLD_SECONDS + 1, True),
    ],
)
def test_a_primary_that_stood_still_takes_writes_when_nobody_replaces_it_and_never_waits_for_ever(of_b, of_c, seconds, takes):
    """Its other replica still confirms them, and the next primary would not have them."""
    others = Member("redis-1", B, following(A), of_b), Member("redis-2", C, following(A), of_c)
    view = View(Member("redis-0", A, leading(), Word(A, 1)), others, led_from=2, held=seconds, witnesses=frozenset({"redis-0", "redis-1"}))
    assert acts(view) == ([decide.TakeWrites()] if takes else [])


def test_a_primary_that_stood_still_and_was_replaced_reads_its_successors_stream():
    """A pause stops that, too."""
    mine, primary = Member("redis-0", A, following(B), Word(B, 2)), Member("redis-1", B, leading(), Word(B, 2, doubts=True))
    assert acts(View(mine, (primary,), held=0)) == [decide.TakeWrites()]


def test_a_former_primary_stays_until_the_next_one_has_another_replica():
    """A primary without replicas refuses writes."""
    mine, primary = Member("redis-0", A, following(B), Word(B, 2)), Member("redis-1", B, leading(), Word(B, 2))
    third = [Member("redis-2", C, following(address, linked=linked), Word(B, 2)) for address, linked in ((A, True), (B, False), (B, True))]
    assert [acts(View(mine, (primary, member), leaving=0.1)) for member in third] == [[], [], [decide.Leave(handed_over=True)]]
    assert acts(View(mine, (primary, third[0]), leaving=decide.HAND_OVER_SECONDS + 1)) == [decide.Leave(handed_over=True)]


def test_a_sentinel_starts_with_the_primary_and_starts_again_when_one_was_appointed_without_it():
    primary = Member("redis-1", B, leading(), Word(B, 1000))
    record = Record("redis-1", 1000, "start")
    assert acts(View(Member("redis-0", A, following(B)), (primary,), record, sentinel_asks=True)) == [decide.StartSentinel(primary)]
    assert acts(View(Member("redis-0", A, following(B), Word("10.0.0.9", 3)), (primary,), record)) == [decide.StopSentinel()]


STATES = [None, "data", "empty", "unread", "runs", "runs empty"]
EMPTY = {"empty", "runs empty"}


def world(states: tuple[str | None, ...]) -> list[Member]:
    """Members of which none leads; ``None``: not there."""
    made = []
    for number, (address, state) in enumerate(zip((A, B, C), states, strict=True)):
        server = following("10.0.0.9", offset=5 + number, linked=False) if state == "runs" else Server("r", leads=False) if state == "runs empty" else None
        made.append(Member(f"redis-{number}", address, server, waits=state if state in ("data", "empty", "unread") else ""))
    return made


def appointed(members: list[Member], recorded: str, *, persistent: bool, seconds: float) -> list[str]:
    """Those that would lead if each decides for itself."""
    return [
        own.name
        for own in members
        if decide.appoints(View(own, tuple(m for m in members if m != own), Record(recorded, 3)), wanted=3, persistent=persistent, seconds=seconds)
    ]


@pytest.mark.parametrize("recorded", ["", "redis-0", "redis-1", "redis-2"])
@pytest.mark.parametrize("seconds", [0, decide.ELECTION_SECONDS + 1, decide.ABSENT_SECONDS + 1])
@pytest.mark.parametrize("persistent", [True, False])
def test_in_every_world_at_most_one_is_appointed_and_it_has_data_if_there_can_be_any(recorded, seconds, persistent):
    for states in product(STATES, repeat=3):
        members = world(states)
        found = appointed(members, recorded, persistent=persistent, seconds=seconds)
        assert len(found) <= 1, states
        if not found:
            continue
        state = states[int(found[0][-1])]
        assert sum(each is not None for each in states) >= 2, f"{states}: a minority must not appoint"
        if persistent and state in EMPTY:
            assert set(states) <= EMPTY, f"{states}: an empty member leads"
        if persistent and state == "unread":
            assert not {"data", "runs"} & set(states), f"{states}: another can read its file"


def test_somebody_is_appointed_wherever_it_is_safe():
    for states in product(STATES, repeat=3):
        there = [state for state in states if state is not None]
        safe = len(there) >= 2 and (not {"data", "runs"}.isdisjoint(there) or len(there) == 3)
        assert bool(appointed(world(states), "", persistent=True, seconds=60)) == safe, states


def test_nobody_is_appointed_while_a_replica_is_connected_to_a_primary():
    """It lives, and goes on acknowledging, though it does not answer the agents. A crashed node's connections seem to be up, too, but nothing comes."""

    def replicas(silent: int) -> list[Member]:
        servers = [replace(following("10.0.0.9", linked=address == B), silent=silent) for address in (A, B, C)]
        return [Member(f"redis-{number}", address, server) for number, (address, server) in enumerate(zip((A, B, C), servers, strict=True))]

    assert appointed(replicas(9), "", persistent=True, seconds=3600) == []
    assert len(appointed(replicas(30), "", persistent=True, seconds=3600)) == 1


def test_after_an_outage_of_all_the_one_that_led_last_leads():
    members = world(("data", "data", "data"))
    assert appointed(members, "redis-2", persistent=True, seconds=0) == ["redis-2"]
    assert appointed(world(("data", "data", "empty")), "redis-2", persistent=True, seconds=0) == ["redis-0"]


def test_when_that_one_is_missing_the_one_that_wrote_last_leads():
    """Another may have been gone for days before the outage."""
    members = [Member("redis-0", A, waits="data 1700000000"), Member("redis-2", C, waits="data 1700090000")]
    assert appointed(members, "redis-1", persistent=True, seconds=decide.ABSENT_SECONDS) == ["redis-2"]


def test_a_single_member_appoints_itself_at_once():
    own = Member("redis-0", A, waits="empty")
    assert decide.appoints(View(own), wanted=1, persistent=True, seconds=0)


@pytest.mark.parametrize(("silent", "word", "drops"), [(True, None, True), (False, None, False), (True, Word(A, 1), False)])
def test_a_primary_drops_silent_replicas_only_when_nobody_answers(silent: bool, word: Word | None, drops: bool):
    view = View(Member("redis-0", A, Server("run", leads=True, replicas_silent=silent)), (Member("redis-1", B, word=word),))
    assert (decide.DropReplicas() in decide.acts(view)) is drops
