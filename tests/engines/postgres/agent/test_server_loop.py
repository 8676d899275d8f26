"""A Patroni that answers, hangs, or is not there, beside an API server and a server: what becomes of clients, and of Patroni."""

from __future__ import annotations

import json
import socket
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, cast

from sos_constructs.engines.postgres.agent import inputs
from sos_constructs.engines.postgres.agent.clients import Clients
from sos_constructs.engines.postgres.agent.executor.pg_hba import prepare
from sos_constructs.engines.postgres.agent.loop import AT_ONCE, ServerLoop
from sos_constructs.engines.postgres.agent.marks import ENDING, HELD, HUNG, RESTARTABLE
from sos_constructs.engines.postgres.agent.patroni_api import Patroni, PatroniError, PatroniSilent
from sos_constructs.engines.postgres.agent.psql import SqlError
from sos_constructs.engines.postgres.agent.timing import Timing
from sos_constructs.engines.postgres.agent.view import Known
from sos_constructs.runtime.kube_api import Kube, KubeError

import pytest

from tests.engines.postgres.agent.fakes import FakePatroni, FakePsql

OWN = "postgres-0"


class Api:
    """In the API server's place."""

    def __init__(self) -> None:
        self.away, self.paused = False, False
        self.lock = {"leader": OWN, "renewTime": "1", "ttl": "20"}

    def within(self, _seconds: float) -> Api:
        return self

    def metadata(self, path: str) -> dict[str, Any]:
        return {"annotations": self.annotations(path)}

    def annotations(self, name: str) -> dict[str, str]:
        if self.away:
            raise KubeError("no")
        return self.lock if name.endswith("-leader") else {"config": json.dumps({"pause": self.paused})}


class Member:
    """A primary with its agent; the agent's looks are half a second apart by a clock that only this moves."""

    def __init__(self, folder: Path, patroni: FakePatroni) -> None:
        self.folder, self.api, self.now = folder, Api(), 1000.0
        self.fake, self.url = patroni, patroni.url
        self.psql = FakePsql(folder)
        self.psql.answer("pg_is_in_recovery", ("f",))
        prepare(folder)
        (folder / RESTARTABLE).touch()
        self.loop = ServerLoop(Known(OWN, lambda: self.now))

    def renew(self, holder: str = OWN) -> None:
        self.api.lock = {"leader": holder, "renewTime": str(self.now), "ttl": "20"}

    def look(self, seconds: float = 0.5) -> None:
        """For so long; what Patroni does not answer is no error here."""
        for _ in range(int(seconds * 2)):
            self.now += 0.5
            with suppress(PatroniError):
                self.loop.look(self.clients)

    @property
    def clients(self) -> Clients:
        config = self.psql.config(self.folder) | {
            "restapi": {"listen": f"*:{self.url.rpartition(':')[2]}", "authentication": {"username": "patroni", "password": "x"}}
        }
        return Clients(cast("Kube", cast("Any", self.api)), config, self.folder)

    @property
    def closed(self) -> bool:
        return (self.folder / "fenced").read_text() != ""

    @property
    def is_to_be_killed(self) -> bool:
        return (self.folder / HUNG).exists()


def wait_for_answers(monkeypatch: pytest.MonkeyPatch, seconds: float) -> None:
    """Short where nobody will answer. Long where somebody does, however busy the machine is."""
    monkeypatch.setattr(inputs, "QUICK_SECONDS", seconds)
    monkeypatch.setattr(inputs, "ANSWER_SECONDS", seconds)


@pytest.fixture
def member(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Member]:
    with FakePatroni().listening() as patroni:
        made = Member(tmp_path, patroni)
        wait_for_answers(monkeypatch, 5)
        made.look()
        assert not made.closed
        wait_for_answers(monkeypatch, 0.02)
        yield made


@contextmanager
def stopped(member: Member) -> Iterator[None]:
    """SIGSTOP: the kernel accepts connections for it, and nobody answers."""
    with socket.create_server(("127.0.0.1", 0)) as listening:
        before, member.url = member.url, f"http://127.0.0.1:{listening.getsockname()[1]}"
        yield
    member.url = before


def test_stopped_alone_it_is_killed_first_and_its_clients_are_turned_out_before_the_lock_ends(member: Member):
    with stopped(member):
        member.look(12)
        assert (member.is_to_be_killed, member.closed) == (False, False)
        member.look(3)
        assert (member.is_to_be_killed, member.closed) == (True, False)
        member.look(4)
        assert member.closed


def test_one_that_was_killed_in_time_costs_nobody_a_connection(member: Member, monkeypatch: pytest.MonkeyPatch):
    with stopped(member):
        member.look(15)
        member.renew()  # takeover.py
        member.look(5)
    wait_for_answers(monkeypatch, 5)
    member.renew()
    member.look(2)
    assert not member.closed


@pytest.mark.parametrize("holder", ["postgres-1", ""])
def test_it_is_closed_at_once_where_the_lock_is_anothers(member: Member, holder: str):
    with stopped(member):
        member.look()
        assert not member.closed
        member.renew(holder)
        member.look()
        assert member.closed


def test_a_former_primary_that_streams_stays_open(member: Member, monkeypatch: pytest.MonkeyPatch):
    """It was closed and opened again with every look, and each of its readers lost its session twice a second."""
    with stopped(member):
        member.renew("postgres-1")
        member.look()
    assert member.closed
    wait_for_answers(monkeypatch, 5)
    member.psql.answer("pg_is_in_recovery", ("t",))
    member.psql.answer("pg_ls_waldir", ("t",))
    member.fake.role("replica", replication_state="streaming")
    for _ in range(5):
        member.look()
        assert not member.closed
    assert sum("pg_reload_conf" in asked for asked in member.psql.asked()) == 3, "open at first, closed, open"


@pytest.mark.slow
def test_without_the_api_server_a_stopped_one_is_closed_and_not_killed(member: Member):
    member.api.away = True
    with stopped(member):
        member.look(16)
        assert not member.closed
        member.look(35)
        assert (member.is_to_be_killed, member.closed) == (False, True)


def test_without_the_api_server_one_that_answers_goes_on(member: Member, monkeypatch: pytest.MonkeyPatch):
    wait_for_answers(monkeypatch, 5)
    member.api.away = True
    member.look(35)
    member.api.away = False
    member.look(5)
    member.renew()
    member.look(2)
    assert (member.is_to_be_killed, member.closed) == (False, False)


def test_one_that_answers_and_never_renews_is_closed_and_killed(member: Member, monkeypatch: pytest.MonkeyPatch):
    wait_for_answers(monkeypatch, 5)
    member.look(30)
    assert (member.is_to_be_killed, member.closed) == (True, True)
    member.renew()
    member.look()
    assert not member.closed


@pytest.mark.slow
def test_where_a_human_has_paused_patroni_a_lock_that_ends_is_nothing(member: Member):
    member.api.paused = True
    with stopped(member):
        member.look(35)
        assert (member.is_to_be_killed, member.closed) == (False, False)
        member.renew("postgres-1")
        member.look()
        assert member.closed


def test_a_server_that_hangs_is_not_taken_for_a_patroni_that_hangs(member: Member, monkeypatch: pytest.MonkeyPatch):
    """Patroni asks its server before it answers /health, and no server before it answers /liveness."""

    def late(*_: object) -> None:
        raise PatroniSilent("GET /health: TimeoutError")

    monkeypatch.setattr(Patroni, "health", late)
    monkeypatch.setattr(Patroni, "is_silent", lambda *_: False)
    for _ in range(100):
        member.now += 0.5
        with pytest.raises(PatroniSilent):
            member.loop.look(member.clients)
    assert not member.is_to_be_killed


@pytest.mark.parametrize("mark", [HELD, ENDING])
def test_one_that_a_hook_holds_is_not_killed(member: Member, mark: str):
    (member.folder / mark).touch()
    with stopped(member):
        member.look(15)
    assert not member.is_to_be_killed


def test_a_server_that_does_not_answer_keeps_no_patroni_from_being_killed(member: Member):
    member.psql.answer("pg_is_in_recovery", error="psql: error: no such server")
    member.renew("postgres-1")
    with stopped(member):
        for _ in range(45):
            with pytest.raises(SqlError):
                member.look()
    assert (member.is_to_be_killed, member.closed) == (True, False)


@pytest.mark.parametrize("answer", [200, 503])
def test_a_server_that_dies_wakes_patroni_with_a_patch_that_changes_nothing(member: Member, monkeypatch: pytest.MonkeyPatch, answer: int):
    wait_for_answers(monkeypatch, 5)
    member.fake.answers["PATCH /config"] = (answer, "")
    member.fake.role("primary", "unknown")
    member.look(2)
    assert [(what, list(body.values())) for what, body in member.fake.changes()] == [("PATCH /config", [None])]


def test_a_primary_that_restarts_in_place_is_looked_at_again_at_once(member: Member, monkeypatch: pytest.MonkeyPatch):
    """Its file is closed until the API server has said that the lock is still its own."""
    wait_for_answers(monkeypatch, 5)
    member.fake.role("primary", "restarting")
    assert (member.loop.look(member.clients), member.closed) == (AT_ONCE, True)
    assert (member.loop.look(member.clients), member.closed) == (ServerLoop.INTERVAL, False)


def test_patronis_timing_is_that_of_its_file():
    assert Timing.read({}) == Timing(3.0, 5.0, 20.0)
    assert Timing.read({"bootstrap": {"dcs": {"loop_wait": 10, "retry_timeout": 10, "ttl": 30}}}) == Timing(10.0, 10.0, 30.0)
