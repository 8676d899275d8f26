"""What follows from a view. Pure functions: they ask nobody and do nothing."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Union

from .view import Member, Server, View

FEWEST = 3
"""How many members a highly available installation has. Those beyond are removed two at a time."""
STAYS_SECONDS = 2.0
"""How long a primary beyond ``FEWEST`` goes on before it hands over. The replica that is removed with it has gone by then. As the successor it would leave in
the middle of the handover, and clients could not write until Sentinel gives up (``failover-timeout``)."""
HAND_OVER_SECONDS = 15.0
"""How long a primary that must stop tries to hand over. After that it stops, and Sentinel replaces it as after a crash."""
ELECTION_SECONDS = 20.0
"""How long Sentinel has the sole right to replace a lost primary. It needs 2 to 4 s; a second attempt comes 10 s after the first."""
ABSENT_SECONDS = 30.0
"""How long a start of the whole cluster waits for members that are not there: one of them may have the newest data."""
HOLD_SECONDS = 5.0
"""How long a primary that stood still takes no writes, if nobody says more. An election that began meanwhile ends 2 to 4 s after it did."""
APPOINTED = 1000
"""What an appointment adds to the epoch: more than the elections that Sentinels may have begun meanwhile."""


@dataclass(frozen=True)
class StartServer:
    """Let the own server start: as a replica of this address, or as the primary."""

    follows: str = ""


@dataclass(frozen=True)
class StartSentinel:
    """Let the own Sentinel start, with this member as the primary."""

    primary: Member


@dataclass(frozen=True)
class StopSentinel:
    """End the own Sentinel: it still names a primary that an appointment has replaced. It starts again with the new one."""


@dataclass(frozen=True)
class Follow:
    """Make the own server a replica of this address."""

    primary: str


@dataclass(frozen=True)
class BecomeElectable:
    """Let Sentinel choose the own server, which now has the primary's data."""


@dataclass(frozen=True)
class Lead:
    """Make the own server, which is a replica, the primary."""


@dataclass(frozen=True)
class HandOver:
    """Ask this member's Sentinel for a coordinated failover."""

    through: Member


@dataclass(frozen=True)
class AskReplicas:
    """Have the replicas confirm what they have. By themselves they do so once a second, and a handover waits for it with writes paused."""


@dataclass(frozen=True)
class DropReplicas:
    """Close the connections of the replicas of a primary that is cut off. What they sent last may arrive after the cut, and it would take writes again."""


@dataclass(frozen=True)
class TakeWrites:
    """Let the own server, which stood still, take writes again."""


@dataclass(frozen=True)
class Leave:
    """Let the own server stop."""

    handed_over: bool


Act = Union[StartServer, StartSentinel, StopSentinel, Follow, BecomeElectable, Lead, HandOver, AskReplicas, DropReplicas, TakeWrites, Leave]  # noqa: UP007 (the agent keeps to Python 3.9)


def acts(view: View) -> Iterator[Act]:
    """What the agent does to its own member now."""
    own, primary, server = view.own, view.primary, view.own.server
    if view.leaving is not None:  # first of all: another act may fail each time
        yield from _leave(view, view.leaving)
    if view.asks and primary is not None:
        yield StartServer(primary.address)
    elif view.asks and _is_appointed(view, view.asks):
        yield StartServer()
    if server and not server.leads and primary is None and _is_appointed(view, server.run):
        yield Lead()
    if server and not server.leads and server.in_sync and not server.electable:
        yield BecomeElectable()
    if server and primary and primary != own and _is_replaced(view, server, primary):
        yield Follow(primary.address)
    if server and server.pauses:
        yield AskReplicas()
    if server and server.leads and server.replicas_silent and _is_cut_off(view):
        yield DropReplicas()
    if server and view.held is not None and (not server.leads or view.held > HOLD_SECONDS or _is_undisputed(view)):
        yield TakeWrites()
    yield from _sentinel(view)


def _is_appointed(view: View, start: str) -> bool:
    """Whether the record says that this start leads, and no election has come after it."""
    return start == view.record.start and view.newest.epoch == view.record.epoch


def _is_cut_off(view: View) -> bool:
    """A replica that loads a copy is silent too, but its pod answers."""
    return bool(view.others) and not any(member.server or member.word for member in view.others)


def _is_replaced(view: View, server: Server, primary: Member) -> bool:
    """Whether the own server leads, or follows somebody, in spite of a newer word.

    Sentinel would tell it, but late: a former primary after ten seconds, and a replica after it has waited for addresses of pods that are gone.
    A primary yields only to a word that is newer than every one that names itself.
    """
    if server.leads:
        mine = [member.word.epoch for member in view.members if member.word and member.word.primary == view.own.address]
        return view.newest.epoch > max([view.led_from, *mine])
    return server.follows != primary.address and view.newest.primary == primary.address


def _is_undisputed(view: View) -> bool:
    """Whether all Sentinels that answered before answer now, reach the own server, name it, and replace nobody.

    An election goes on when the primary answers again. Until it has ended, the other replica still confirms writes that the next primary will not have.
    Only the Sentinel that holds the election knows of it, so none of them may be left out because it is late.
    """
    words = {member.name: member.word for member in view.members if member.word}
    return view.witnesses <= words.keys() and all(word.primary == view.own.address and not word.doubts for word in words.values())


def _sentinel(view: View) -> Iterator[Act]:
    primary, word = view.primary, view.own.word
    if primary is None:
        return
    if view.sentinel_asks:
        yield StartSentinel(primary)
    elif word and word.epoch < view.record.epoch and view.record.start and primary.name == view.record.primary and word.primary != primary.address:
        yield StopSentinel()


def _leave(view: View, seconds: float) -> Iterator[Act]:
    late = seconds > HAND_OVER_SECONDS
    if view.own.server and view.primary == view.own:
        through = [member for member in view.others if member.word is not None and member.server is not None]
        if late or not through:
            yield Leave(handed_over=False)
        elif view.own.number < FEWEST or seconds > STAYS_SECONDS:
            yield HandOver(through[0])
    elif late or view.own.server is None or _others_follow(view):
        yield Leave(handed_over=True)


def _others_follow(view: View) -> bool:
    """Whether the primary has the other members as replicas. It takes writes only while it has some, so the own one stays until then."""
    primary = view.primary.address if view.primary else ""
    return all(member.server.in_sync and member.server.follows == primary for member in view.others if member.server and member != view.primary)


def holds(view: View) -> bool:
    """Whether the own member is the primary: then it takes the label.

    It leads, and the newest word names it, or names a member that already follows it: Sentinel sees the end of a handover up to a second later. But a word that
    is newer than the own lead is that of a successor, and the view of that one may be from before: after a frozen pod goes on, for example.
    """
    if view.primary != view.own:
        return False
    named = next((member for member in view.members if member.address == view.newest.primary), None)
    if named == view.own:
        return True
    return bool(named and named.server and named.server.follows == view.own.address and view.newest.epoch <= view.led_from)


def appoints(view: View, *, wanted: int, persistent: bool, seconds: float) -> str:
    """Whether the own member shall lead although no Sentinel can choose it: at the first start, and when all members were gone together.

    Returns why; empty for no. Every agent comes to the same result. Only one can write the record, by compare-and-set.

    A member without data must never lead: the others would copy its emptiness. So it leads only when all members are there, and none has any.
    Nor does anybody while a replica hears from a primary: that one lives, though it may be too busy to answer the agents.

    :param wanted: how many members there should be.
    :param persistent: whether members keep their data on a volume.
    :param seconds: since when nobody leads.
    """
    there = [member for member in view.members if member.server or member.waits]
    if view.own not in there or any(member.server and _knows_a_primary(member.server) for member in there) or len(there) <= wanted // 2:
        return ""
    runs = any(member.server for member in there)
    if seconds < (ELECTION_SECONDS if runs else ABSENT_SECONDS if len(there) < wanted else 0):
        return ""

    def rank(member: Member) -> tuple[int, bool, str, int]:
        copied, has_data = (member.server.offset, member.server.has_data) if member.server else (0, member.waits.startswith("data"))
        return copied, has_data or not persistent, member.waits, -member.number

    recorded = [member for member in there if member.name == view.record.primary and rank(member)[1]]
    best = max(there, key=rank) if runs or not recorded else recorded[0]
    if best != view.own:
        return ""
    if not rank(best)[1] and len(there) < wanted:
        return ""  # nobody who is there has data, and a member is missing
    return "it has the most data of the members that run" if runs else "no member runs, and it led last" if recorded else "no member runs"


def _knows_a_primary(server: Server) -> bool:
    return server.leads or (server.in_sync and server.silent < ELECTION_SECONDS)
