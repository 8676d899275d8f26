"""When clients are turned away from a former primary, and when they may come back."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path
from typing import Any

from sos_constructs.engines.postgres.agent.actions import SetFence
from sos_constructs.engines.postgres.agent.clients import Clients
from sos_constructs.engines.postgres.agent.dcs import Lock
from sos_constructs.engines.postgres.agent.executor.pg_hba import END, is_closed, prepare
from sos_constructs.engines.postgres.agent.inputs import NEWEST_TIMELINE
from sos_constructs.engines.postgres.agent.loop import Loop, Rule
from sos_constructs.engines.postgres.agent.patroni_api import LEADS, Status
from sos_constructs.engines.postgres.agent.psql import SqlError
from sos_constructs.engines.postgres.agent.rules import fence
from sos_constructs.engines.postgres.agent.rules.fence import FORMER_PRIMARY, MARGIN, Memory, decide
from sos_constructs.engines.postgres.agent.view import LOCK, ON_NEWEST_TIMELINE, PAUSED, WRITABLE, Known, View
from sos_constructs.engines.postgres.agent.view import Server as Seen

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.engines.postgres.agent.fakes import FakePsql

PRIMARY, STREAMING, ALONE = Status("primary", True, False), Status("replica", True, True), Status("replica", True, False)
STOPPING, DOWN = Status("primary", False, False), Status("replica", False, False)
OWN, OTHERS = "postgres-0", "postgres-1"
RELOAD = "SELECT pg_catalog.pg_reload_conf()"


class Server:
    """A fence on a fake server."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.psql, self.lock_is_ours = folder, FakePsql(folder), True
        self.on_newest_timeline(answer="t")
        prepare(folder)
        self.begin()

    def on_newest_timeline(self, answer: str) -> None:
        self.psql.answer("received_tli", (answer,))

    def begin(self) -> None:
        """As a new process of the agent."""
        self.known, self.rule = Known(OWN), Rule("fence", decide, Memory())
        self.loop = Loop(self.known, self.rule)

    def metadata(self, _path: str) -> dict[str, Any]:
        """In the API server's place."""
        return {"annotations": {"leader": OWN if self.lock_is_ours else OTHERS, "renewTime": "1"}}

    def see(self, *statuses: Status | None) -> bool:
        """Whether it is closed after these looks. The watch has last brought a lock that is this member's."""
        api: Any = self
        for status in statuses:
            role = ""
            while role != self.rule.memory.role:
                role = self.rule.memory.role
                self.known.saw_lock({"annotations": {"leader": OWN, "renewTime": "1"}})
                self.known.saw_server(Seen(status, closed=is_closed(self.folder)))
                self.loop.run(Clients(api, self.psql.config(self.folder), self.folder))
        return is_closed(self.folder)

    def reloads(self) -> int:
        return self.psql.asked().count(RELOAD)


@pytest.fixture
def server(tmp_path: Path) -> Server:
    return Server(tmp_path)


def test_a_former_primary_is_closed_until_it_streams(server: Server, capsys: pytest.CaptureFixture[str]):
    assert not server.see(PRIMARY)
    server.lock_is_ours = False
    assert not server.see(PRIMARY), "Patroni decides for how long"
    assert server.see(ALONE)
    assert server.see(DOWN, ALONE, ALONE)
    assert not server.see(STREAMING)
    assert server.psql.asked()[-1] == RELOAD
    assert not server.see(ALONE, ALONE, ALONE), "it is a standby like any other now"
    assert [json.loads(line)["level"] for line in capsys.readouterr().out.splitlines()] == ["warning", "info"]


@pytest.mark.parametrize("new_process", [False, True])
def test_a_stream_of_the_time_before_does_not_open_it(server: Server, new_process: bool):
    server.see(PRIMARY)
    server.lock_is_ours = False
    server.on_newest_timeline(answer="f")
    assert server.see(STREAMING), "it was open until then"
    assert server.see(ALONE, STREAMING, ALONE, STREAMING)
    if new_process:
        server.begin()
        assert server.see(STREAMING)
    server.on_newest_timeline(answer="t")
    assert not server.see(STREAMING)
    before = server.psql.asked().count(NEWEST_TIMELINE)
    assert not server.see(STREAMING, ALONE, STREAMING)
    assert server.psql.asked().count(NEWEST_TIMELINE) == before, "of a former primary only"


def test_clients_that_got_in_are_disconnected_in_every_round(server: Server):
    server.see(PRIMARY)
    server.lock_is_ours = False
    assert END not in server.psql.asked()
    server.see(ALONE, ALONE)
    assert server.psql.asked().count(END) == 2


def test_it_is_closed_before_it_comes_back_as_a_standby(server: Server):
    server.see(PRIMARY)
    server.lock_is_ours = False
    before = server.reloads()
    assert server.see(STOPPING), "Patroni calls it primary as long as it has not stopped it"
    assert server.see(DOWN)
    assert server.reloads() == before, "it reads the file when it starts"
    assert server.see(ALONE)
    assert server.psql.asked()[-2:] == [RELOAD, END]


def test_one_that_leads_again_is_open_at_once(server: Server):
    server.see(PRIMARY)
    server.lock_is_ours = False
    assert server.see(ALONE)
    server.lock_is_ours = True
    assert not server.see(ALONE), "nobody else leads"
    assert not server.see(PRIMARY)


@pytest.mark.parametrize("status", [ALONE, DOWN])
def test_a_standby_that_never_led_stays_open(server: Server, status: Status):
    server.lock_is_ours = False
    assert not server.see(STREAMING, *[status] * 20)


def test_a_primary_that_restarts_in_place_is_open_when_it_is_back(server: Server):
    assert not server.see(PRIMARY, STOPPING, STOPPING)
    server.lock_is_ours = False
    assert server.see(STOPPING)
    assert not server.see(PRIMARY)
    assert server.psql.asked()[-1] == RELOAD


def test_a_patroni_that_does_not_know_changes_nothing(server: Server):
    server.see(PRIMARY)
    server.lock_is_ours = False
    assert not server.see(Status("unknown", False, False))
    assert server.see(Status("demoted", False, False))
    assert server.see(Status("unknown", False, False))
    assert not server.see(Status("promoted", True, False)), "it leads, and will say so in a moment"


def test_a_new_process_of_the_agent_goes_on(server: Server):
    server.see(PRIMARY)
    server.lock_is_ours = False
    server.see(ALONE)
    before = server.reloads()
    server.begin()
    assert server.see(ALONE)
    assert server.reloads() == before + 1, "whether the last one came to tell the server, it cannot know"
    assert not server.see(STREAMING)


def test_a_server_that_was_not_told_is_told_again(server: Server):
    server.see(PRIMARY)
    server.lock_is_ours = False
    server.psql.answer("pg_reload_conf", error="psql: error: no")
    with pytest.raises(SqlError):
        server.see(ALONE)
    server.psql.answer("pg_reload_conf", ("t",))
    assert server.see(ALONE)
    assert server.psql.asked()[-2:] == [RELOAD, END]


def test_one_that_was_closed_by_somebody_else_and_goes_on_is_opened(server: Server):
    """Patroni runs before_stop.py, and then the stop fails."""
    server.see(PRIMARY)
    before = server.reloads()
    (server.folder / "fenced").write_text("all\n")
    assert not server.see(PRIMARY)
    assert server.reloads() == before + 1


# --- without Patroni's word --------------------------------------------------------------------------------------------------


def test_a_primary_whose_patroni_hangs_is_closed_when_its_lock_is_lost(server: Server, capsys: pytest.CaptureFixture[str]):
    server.psql.answer("pg_is_in_recovery", ("f",))
    assert not server.see(PRIMARY, None)
    assert END not in server.psql.asked()
    server.lock_is_ours = False
    assert server.see(None, None)
    assert server.psql.asked().count(END) == 2, "whoever got in meanwhile is turned out, too"
    assert server.reloads() == 2, "once to open it, once to close it"
    (said,) = [json.loads(line) for line in capsys.readouterr().out.splitlines()]
    assert said["message"].startswith("Patroni does not answer")


def test_a_standby_whose_patroni_hangs_stays_open(server: Server):
    server.psql.answer("pg_is_in_recovery", ("t",))
    server.lock_is_ours = False
    assert not server.see(STREAMING, None, None, None)


def test_a_server_that_does_not_answer_is_not_taken_for_a_primary(server: Server):
    server.psql.answer("pg_is_in_recovery", error="psql: error: no such server")
    server.lock_is_ours = False
    with pytest.raises(SqlError):
        server.see(None)
    assert not is_closed(server.folder)


# --- the rule alone ----------------------------------------------------------------------------------------------------------

OURS = Lock(OWN, "1", 20.0, age=1.0, answered=True)
THEIRS, RENEWED, AWAY = replace(OURS, holder=OTHERS, renewed="2"), replace(OURS, renewed="3"), replace(OURS, answered=False)
UNKNOWN = Status("unknown", False, False)
LOST = Memory(fence.PRIMARY, lost_at="1")


def view(status: Status | None, lock: Lock, *, leads_for: float = 0.0, writable: bool = True, paused: bool | None = False, follows: bool = True) -> View:
    return View(OWN, lock, server=Seen(status, leads_for=leads_for), answers={LOCK: lock, WRITABLE: writable, PAUSED: paused, ON_NEWEST_TIMELINE: follows})


def closes(actions: list[SetFence]) -> bool | None:
    """None where the fence stays as it is."""
    return actions[-1].closed if actions else None


CASES: dict[str, tuple[Memory, View, bool | None]] = {
    "lost, and renewed since": (LOST, view(PRIMARY, RENEWED), False),
    "lost, and not renewed": (LOST, view(PRIMARY, OURS), True),
    "lost, and the renewal is not confirmed": (LOST, view(PRIMARY, replace(RENEWED, answered=False)), True),
    "lost, and the renewal is old": (LOST, view(PRIMARY, replace(RENEWED, age=18.0)), True),
    "lost, and the lock is nobody's": (LOST, view(PRIMARY, replace(RENEWED, holder="")), True),
    "lost, renewed, and Patroni is silent": (LOST, view(None, RENEWED), None),
    "lost, renewed, and Patroni knows nothing": (LOST, view(UNKNOWN, RENEWED), None),
    "lost, and it restarts in place with the lock": (replace(LOST, role=FORMER_PRIMARY), view(STOPPING, RENEWED), False),
    "lost, and it has given up": (LOST, view(ALONE, THEIRS), True),
    "lost, and it streams the log of before": (LOST, view(STREAMING, THEIRS, follows=False), True),
    "lost, and it streams from its successor": (LOST, view(STREAMING, THEIRS), False),
    "lost, no API server, and Patroni has not led for a ttl": (LOST, view(PRIMARY, AWAY, leads_for=19.9), True),
    "lost, no API server, and Patroni has led for a ttl": (LOST, view(PRIMARY, AWAY, leads_for=20.0), False),
    "it says that it leads, and the lock is another's": (Memory(fence.PRIMARY), view(PRIMARY, THEIRS), True),
    "silent, the lock ends, and Patroni is paused": (Memory(fence.PRIMARY), view(None, replace(OURS, age=60.0), paused=True), None),
    "silent, the lock ends, and nobody knows of a pause": (Memory(fence.PRIMARY), view(None, replace(AWAY, age=60.0), paused=None), True),
}


@pytest.mark.parametrize("case", CASES)
def test_what_is_decided(case: str):
    memory, seen, closed = CASES[case]
    assert closes(decide(memory, seen)[1]) is closed


@pytest.mark.parametrize(("memory", "status", "lock"), [(Memory(fence.PRIMARY), PRIMARY, AWAY), (Memory(), STREAMING, THEIRS), (Memory(), ALONE, THEIRS)])
def test_while_all_is_well_nobody_is_asked(memory: Memory, status: Status, lock: Lock):
    assert not closes(decide(memory, View(OWN, lock, server=Seen(status)))[1])


def test_the_file_is_closed_before_the_api_server_is_asked():
    assert decide(Memory(fence.PRIMARY), View(OWN, OURS, server=Seen(STOPPING))) == (Memory(FORMER_PRIMARY), [SetFence(closed=True, running=False)])


MEMORIES = st.builds(Memory, st.sampled_from([fence.STANDBY, fence.PRIMARY, FORMER_PRIMARY]), st.sampled_from([None, "1", "2"]))
LOCKS = st.builds(
    Lock, st.sampled_from([OWN, OTHERS, ""]), st.sampled_from(["1", "2"]), st.sampled_from([0.0, 20.0]), age=st.floats(0, 40), answered=st.booleans()
)


@given(MEMORIES, LOCKS, st.sampled_from([False, None]))
def test_a_silent_patroni_never_leaves_a_writable_server_open_without_its_lock(memory: Memory, lock: Lock, paused: bool | None):
    is_lost = lock.holder != OWN or lock.age >= lock.ttl - MARGIN
    assert closes(decide(memory, view(None, lock, paused=paused))[1]) is (True if is_lost else None)


@given(MEMORIES, LOCKS, st.sampled_from([PRIMARY, STOPPING, ALONE, DOWN, STREAMING, UNKNOWN]), st.floats(0, 40), st.booleans())
def test_what_is_opened_while_another_holds_the_lock_is_a_standby(memory: Memory, lock: Lock, status: Status, leads_for: float, follows: bool):
    if closes(decide(memory, view(status, replace(lock, holder=OTHERS, answered=True), leads_for=leads_for, follows=follows))[1]) is False:
        assert status.streaming
        assert status.role not in LEADS
        assert follows or memory == Memory(), "a former primary must stream from its successor"
