"""Keeps what runs equal to what is declared: passwords and settings of the server and of its Sentinel, without a restart."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress

from sos_constructs.runtime.log import log
from sos_constructs.runtime.loop import NotYet

from .configuration import quorum
from .defaults import DEFAULTS
from .member import Own
from .questions import Ask
from .resp import Door, Refused, Unreachable, ask

GONE_SECONDS = 10.0
"""How long Sentinel names a member that has no pod until it is gone. A new member's Sentinel is heard before the API server tells of its pod."""
PERIODS = ("INFO-PERIOD", 1000, "PING-PERIOD", 250, "ASK-PERIOD", 250)
"""How often, in milliseconds, Sentinel asks a server for its role and replicas, whether it lives, and the other Sentinels whether they miss the primary, too.

Its defaults are 10 s, 1 s and 1 s. For the first, it can replace no primary after it has forgotten a member. The second is also its pause before it connects
again: a new primary would be taken for lost because nobody has asked it yet, and be replaced although it takes writes.
"""
TILT = ("TILT-PERIOD", 3000)
"""For how many milliseconds a Sentinel that stood still only listens. Of three members, the last one alone cannot replace a primary meanwhile.

Three times ``INFO-PERIOD``, as in Sentinel's defaults. It has also heard the other Sentinels by then, which speak every two seconds.
"""
ANSWERS_INTERVAL = 0.5
"""Seconds between two runs of ``forget_answers``: half of the time after which Sentinel misses a primary."""
TURN_SECONDS, PAUSE_SECONDS = 10, 3
"""How long a member's turn to forget lasts. In its last seconds nobody begins: a Sentinel that has forgotten needs one or two to know all replicas again."""


class Settings:
    """The step ``settings``.

    :param ask: calls a server (``resp.ask``).
    """

    def __init__(self, own: Own, ask: Ask = ask) -> None:
        self._own, self._ask = own, ask
        self._done: object = None
        self._let_in: object = None
        self._names: set[str] = set()

    def __call__(self) -> None:
        """Load users and settings, if they have changed or the server is a new one.

        A user has the new and the previous password for as long as the Secret has both, so clients can change one after the other.

        :raises NotYet: when the server refuses a setting. It has all others.
        """
        own, declared = self._own, self._own.declared
        server = own.view.own.server
        if server is None:
            return
        door, users, primary = declared.server(own.server.socket), declared.users(), own.view.primary
        if (server.run, users) != self._let_in:  # first of all: the other members wait for it
            self._ask(door, *(("ACL", "SETUSER", name, "reset", *rules.split()) for name, rules in users.items()))
            self._let_in = server.run, users
        password = own.password([primary.address] if primary else [])
        # One that has not copied anything yet may have started without its file, and would replace it by an empty one.
        settings = {name: value for name, value in declared.settings.items() if name != "appendonly" or server.leads or server.electable}
        wanted = server.run, password, users, settings
        if wanted == self._done:
            return
        self._ask(door, ("CONFIG", "SET", "primaryauth", password))
        self._names |= settings.keys() & DEFAULTS.keys()
        values = {name: DEFAULTS[name] for name in sorted(self._names)} | settings
        if refused := [name for name, value in values.items() if not self._set(door, name, value)]:
            raise NotYet(f"the server refuses the settings {', '.join(refused)}")
        if self._done:
            log("info", "settings", "reloaded")
        self._done = wanted

    def _set(self, door: Door, name: str, value: str) -> bool:
        try:
            self._ask(door, ("CONFIG", "SET", name, value))
        except Refused:
            return False
        return True


class Watcher:
    """The step ``sentinel``: its passwords and settings, and that it forgets members that are gone.

    :param ask: calls a server (``resp.ask``).
    """

    def __init__(self, own: Own, ask: Ask = ask, clock: Callable[[], float] = time.time) -> None:
        self._own, self._ask, self._clock = own, ask, clock
        self._done: object = None
        self._gone: dict[str, float] = {}

    def __call__(self) -> None:
        """Set everything, if something has changed: a Sentinel that gets a password makes all its connections again."""
        own, declared, name = self._own, self._own.declared, self._own.pod.installation
        if own.view.own.word is None or not own.known.there:
            return
        door = declared.watcher(own.sentinel.socket)
        password = own.password([own.pod.address, *(member.address for member in own.known.others)])
        users, options = declared.watcher_users(), {"quorum": quorum(declared.instances), "auth-pass": password, **declared.sentinel}
        if (users, options) != self._done:
            rules = [("ACL", "SETUSER", user, "reset", *rules.split()) for user, rules in users.items()]
            self._ask(door, *rules, ("SENTINEL", "CONFIG", "SET", "sentinel-pass", password))
            # it writes its file after each
            self._ask(door, *(("SENTINEL", "SET", name, option, value) for option, value in options.items()), seconds=5)
            self._done = users, options
        self._forget(door)

    def _forget(self, door: Door) -> None:
        """Sentinel counts members that are gone among those whose majority decides, until it forgets all and finds those that are there.

        The primary names the replicas. While it is lost, a Sentinel that forgets could not replace it any more.
        """
        own, name, now = self._own, self._own.pod.installation, self._clock()
        questions = [("SENTINEL", question, name) for question in ("REPLICAS", "SENTINELS", "PRIMARY")]
        _, replicas, sentinels, primary = self._ask(door, ("SENTINEL", "DEBUG", *PERIODS, *TILT), *questions)
        gone = {_read(each)["ip"] for each in (*replicas, *sentinels)} - {own.pod.address, *(member.address for member in own.known.others)}
        self._gone = {address: self._gone.get(address, now) for address in gone}
        forgotten = sorted(address for address, since in self._gone.items() if now - since >= GONE_SECONDS)
        if _answers(_read(primary)) and forgotten and is_turn(int(own.pod.name.rpartition("-")[2]), own.declared.instances, now):
            self._ask(door, ("SENTINEL", "RESET", name))
            log("info", "sentinel", "forgets members that are gone", addresses=forgotten)


def forget_answers(own: Own, ask: Ask = ask) -> None:
    """The step ``answers``. Valkey 9.1 keeps another Sentinel's answer that the primary is down, even after a failover.

    With it one Sentinel alone has a quorum, and replaces a primary that takes writes. That loses confirmed writes, so this waits for no turn.
    """
    door, name = own.declared.watcher(own.sentinel.socket), own.pod.installation
    with suppress(Unreachable):  # it may not have started yet
        sentinels, primary = ask(door, ("SENTINEL", "SENTINELS", name), ("SENTINEL", "PRIMARY", name))
        if _answers(_read(primary)) and any("master_down" in _read(each)["flags"] for each in sentinels):
            ask(door, ("SENTINEL", "RESET", name))
            log("info", "answers", "Sentinel forgets old answers that the primary is down")


def is_turn(number: int, instances: int, now: float) -> bool:
    """Whether this member's Sentinel may forget now."""
    return int(now // TURN_SECONDS) % max(1, instances) == number and now % TURN_SECONDS < TURN_SECONDS - PAUSE_SECONDS


def _answers(primary: Mapping[str, str]) -> bool:
    """Whether Sentinel reaches the primary. In TILT mode it sets no flag for one that it misses."""
    return primary["flags"] == "master" and int(primary["last-ok-ping-reply"]) < int(primary["down-after-milliseconds"])


def _read(said: Sequence[str]) -> dict[str, str]:
    """Names and values by turns."""
    return dict(zip(said[::2], said[1::2], strict=True))
