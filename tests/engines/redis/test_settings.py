"""What the agent sets while servers and Sentinels run, and whom it has Sentinel forget."""

from __future__ import annotations

import json
from contextlib import nullcontext
from dataclasses import replace
from pathlib import Path
from typing import Any

from sos_constructs.core.quantities import MiB
from sos_constructs.engines.redis import Cache
from sos_constructs.engines.redis.agent import member
from sos_constructs.engines.redis.agent.declared import Declared, Folders, Pod
from sos_constructs.engines.redis.agent.defaults import DEFAULTS
from sos_constructs.engines.redis.agent.member import Own
from sos_constructs.engines.redis.agent.resp import Door, Refused, ask
from sos_constructs.engines.redis.agent.settings import GONE_SECONDS, TURN_SECONDS, Settings, Watcher, forget_answers
from sos_constructs.engines.redis.agent.view import Known, Member, Server, View, Word
from sos_constructs.engines.redis.settings import AT_START, OWNED, WORDS, check_parameters, computed
from sos_constructs.runtime.loop import NotYet

import pytest

from tests.engines.redis.single import server

A, B, C = "10.0.0.1", "10.0.0.2", "10.0.0.3"


class Asked:
    """Answers like a server that takes everything but the settings in ``refuses``."""

    def __init__(self) -> None:
        self.commands: list[tuple[Any, ...]] = []
        self.refuses: set[str] = set()
        self.sentinel_knows: list[str] = []
        self.flags, self.silent = "master", "100"
        self.peer = "sentinel"

    def __call__(self, door: Door, *commands: Any, seconds: float = 1) -> list[Any]:
        self.commands += commands
        if commands[0][:2] == ("CONFIG", "SET") and commands[0][2] in self.refuses:
            raise Refused("CONFIG", "ERR")
        primary = ["flags", self.flags, "last-ok-ping-reply", self.silent, "down-after-milliseconds", "1000"]
        replicas = [["name", "x", "ip", address] for address in self.sentinel_knows]
        answers = {"REPLICAS": replicas, "SENTINELS": [["ip", B, "flags", self.peer]], "PRIMARY": primary}
        return [answers.get(words[1], []) for words in commands]

    def take(self) -> list[tuple[Any, ...]]:
        """What was asked since the last time."""
        taken, self.commands = self.commands, []
        return taken


@pytest.fixture
def own(folders: Folders) -> Own:
    made = Own(Pod("redis-0", "test", A), folders)
    made.view = View(Member("redis-0", A, Server("run", leads=True), Word(A, 1)))
    made.known = Known((Member("redis-1", B),), there=True)
    return made


def declare(own: Own, **settings: str) -> None:
    file = own.folders.config / "redis.json"
    file.write_text(json.dumps({**json.loads(file.read_text()), "settings": settings}))
    own.declared = Declared(own.folders)


def test_a_setting_that_is_declared_no_more_goes_back_to_the_default(own: Own):
    asked = Asked()
    step = Settings(own, asked)
    declare(own, hz="50")
    step()
    assert ("CONFIG", "SET", "hz", "50") in asked.take()
    declare(own)
    step()
    assert ("CONFIG", "SET", "hz", "10") in asked.take()
    step()
    assert asked.take() == []


def test_a_member_that_was_one_of_three_is_told_that_it_needs_no_replica_now():
    """An agent that was restarted meanwhile does not know that the setting was ever declared."""
    assert computed(Cache(), 64 * MiB, members=1)["min-replicas-to-write"] == "0"


def test_a_file_that_changes_while_the_step_runs_is_not_missed(own: Own):
    """The agent reads the files in one thread, and sets them in another."""
    asked = Asked()
    step, before = Settings(own, asked), own.declared
    declare(own, hz="50")
    new, own.declared = own.declared, before
    step()
    own.declared = new
    step()
    assert ("CONFIG", "SET", "hz", "50") in asked.commands


def test_a_setting_that_the_server_refuses_does_not_hold_up_the_others(own: Own):
    asked = Asked()
    asked.refuses = {"hz"}
    declare(own, hz="many", timeout="5")
    with pytest.raises(NotYet, match="refuses the settings hz"):
        Settings(own, asked)()
    assert ("CONFIG", "SET", "timeout", "5") in asked.commands


def test_a_server_lets_the_others_in_before_it_asks_whether_they_let_it_in(own: Own, monkeypatch: pytest.MonkeyPatch):
    """Each would wait for the other, when a password was replaced without keeping the previous one."""
    asked = Asked()
    monkeypatch.setattr(member, "accepts", lambda _door: False)
    with pytest.raises(NotYet, match="accept no password"):
        Settings(own, asked)()
    assert [words[:3] for words in asked.commands if words[2] == "replication"] == [("ACL", "SETUSER", "replication")]


def test_sentinel_gets_a_password_when_all_members_accept_it(own: Own, monkeypatch: pytest.MonkeyPatch):
    """That the primary accepts it is enough for a replica, but Sentinel must reach every member."""
    accept = {A}
    monkeypatch.setattr(member, "accepts", lambda door: door.address in accept)
    Settings(own, Asked())()
    asked = Asked()
    step = Watcher(own, asked)
    with pytest.raises(NotYet, match="accept no password"):
        step()
    accept.add(B)
    step()
    assert ("SENTINEL", "SET", "redis", "auth-pass", "password") in asked.commands


def test_a_replica_writes_no_file_before_it_has_copied_anything(own: Own):
    """It may have started without its old one, which is better than an empty one."""
    asked, appendonly = Asked(), ("CONFIG", "SET", "appendonly", "yes")
    step = Settings(own, asked)
    declare(own, appendonly="yes")
    for electable in (False, True):
        own.view = View(Member("redis-0", A, Server("run", leads=False, electable=electable)))
        step()
        assert (appendonly in asked.take()) is electable


def test_sentinel_is_told_its_password_only_when_something_has_changed(own: Own):
    """It makes all its connections anew each time."""
    asked = Asked()
    step = Watcher(own, asked)
    step()
    assert ("SENTINEL", "SET", "redis", "auth-pass", "password") in asked.take()
    step()
    assert not any("auth-pass" in words or "sentinel-pass" in words for words in asked.take())


def test_sentinel_forgets_a_member_that_is_gone_and_not_one_that_is_new(own: Own):
    asked, clock = Asked(), [0.0]
    step = Watcher(own, asked, lambda: clock[0])
    reset = ("SENTINEL", "RESET", "redis")
    asked.sentinel_knows = [B, C]  # the API server has not told of C yet
    step()
    own.known = Known((Member("redis-1", B), Member("redis-2", C)), there=True)
    clock[0] = GONE_SECONDS
    step()
    assert reset not in asked.take()
    own.known = Known((Member("redis-1", B),), there=True)
    for now, forgets in ((GONE_SECONDS, False), (TURN_SECONDS * 2, False), (TURN_SECONDS * 3.9, False), (TURN_SECONDS * 3, True)):
        clock[0] = now
        step()
        assert (reset in asked.take()) is forgets, now


@pytest.mark.parametrize(("flags", "forgets"), [("master", True), ("master,s_down", False), ("master,failover_in_progress", False)])
def test_sentinel_forgets_out_of_turn_that_another_one_missed_a_primary_that_answers(own: Own, flags: str, forgets: bool):
    asked = Asked()
    asked.flags, asked.peer = flags, "sentinel,master_down"
    forget_answers(own, asked)
    assert (("SENTINEL", "RESET", "redis") in asked.take()) is forgets


@pytest.mark.parametrize(("flags", "silent"), [("master,s_down", "100"), pytest.param("master", "1500", id="in TILT mode")])
def test_sentinel_forgets_nobody_while_the_primary_is_lost(own: Own, flags: str, silent: str):
    """It would forget the replicas, too. Then it could replace nobody until the primary is back."""
    asked, clock = Asked(), [0.0]
    step, reset = Watcher(own, asked, lambda: clock[0]), ("SENTINEL", "RESET", "redis")
    asked.sentinel_knows, asked.flags, asked.silent = [C], flags, silent
    step()
    clock[0] = TURN_SECONDS * 3
    step()
    assert reset not in asked.take()
    asked.flags, asked.silent = "master", "100"
    step()
    assert reset in asked.take()


@pytest.mark.slow
def test_a_client_cannot_say_who_leads(tmp_path: Path, own: Own):
    """Sentinels would take a stranger for the primary, and have the replicas copy its data."""
    with server(tmp_path, *(f"user {name} {rules}" for name, rules in own.declared.users().items())) as socket:
        agent = own.declared.server(str(socket))
        client = Door(str(socket), passwords=("password",))
        for _ in range(2):
            for channel, answers in {"news": True, "__session:1": True, "__sentinel__:hello": False}.items():
                for words in (("PUBLISH", channel, "x"), ("EVAL", f"return redis.call('PUBLISH', '{channel}', 'x')", 0)):
                    with nullcontext() if answers else pytest.raises(Refused):
                        ask(client, words)
            own.view = replace(own.view, own=Member("redis-0", A, Server("run", leads=True)))
            Settings(own, lambda _door, *commands, seconds=1: ask(agent, *commands))()  # sets the same rules while it runs


def takes(socket: Path, name: str, value: str) -> bool:
    """Whether a running server takes the value. It has the default again afterwards."""
    try:
        ask(Door(str(socket)), ("CONFIG", "SET", name, value))
        ask(Door(str(socket)), ("CONFIG", "SET", name, DEFAULTS[name]))
    except Refused:
        return False
    return True


@pytest.mark.slow
def test_the_defaults_are_those_of_valkey(tmp_path: Path):
    with server(tmp_path) as socket:
        (told,) = ask(Door(str(socket)), ("CONFIG", "GET", "*"))
        values = {"yes", "7", "-1", "2mb", "10%", "x", *(word for words in WORDS.values() for word in words)}
        taken = [(name, value) for name in DEFAULTS.keys() - OWNED.keys() for value in values if takes(socket, name, value)]
    found = dict(zip(told[::2], told[1::2], strict=True))
    known = DEFAULTS | AT_START
    assert {name: found.get(name) for name in known} == known
    assert found.keys() >= OWNED.keys()
    assert len(taken) > len(DEFAULTS) / 2
    assert {(name, word) for name, words in WORDS.items() if name in DEFAULTS for word in words} <= {*taken}
    for name, value in taken:  # nothing is refused that the server takes
        check_parameters("parameters", {name: value})
