"""What an agent asks servers and Sentinels for its view. The answer of one that is silent, or refuses, is ``None``."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any

from .declared import Declared
from .resp import Refused, Unreachable
from .view import Member, Server, Word

ANSWER_SECONDS = 0.5
"""How long a server or a Sentinel may take to answer."""

Ask = Callable[..., list[Any]]


@dataclass(frozen=True)
class Questions:
    """Each goes to a member's address, or to a socket of the own pod.

    :param ask: calls a server (``resp.ask``).
    :param installation: Sentinel's name for the primary.
    """

    ask: Ask
    declared: Declared
    installation: str

    def server(self, where: str, last: tuple[object, ...] = ()) -> Server | None:
        """What a server says of itself.

        :param last: a command that is left for a server that does not answer.
        """
        with suppress(Unreachable, Refused):
            (info,) = self.ask(self.declared.server(where), ("INFO", "server", "replication", "persistence", "keyspace"), seconds=ANSWER_SECONDS, last=last)
            return Server.of(info)
        return None

    def word(self, where: str, known: Word | None = None) -> Word | None:
        """Who leads, as a Sentinel says.

        :param known: what it said a moment ago, which holds while it names the same primary.
        """
        door = self.declared.watcher(where)
        state, address = (("SENTINEL", question, self.installation) for question in ("PRIMARY", "GET-PRIMARY-ADDR-BY-NAME"))
        with suppress(Unreachable, Refused):
            if known and self.ask(door, address, seconds=ANSWER_SECONDS)[0][0] == known.primary:
                return known
            return Word.of(*self.ask(door, state, address, state, seconds=ANSWER_SECONDS))
        return None

    def members(self, members: Sequence[Member]) -> tuple[Member, ...]:
        """The same members with their answers. All are asked at once, so that a silent one does not delay the others."""
        if not members:
            return ()
        addresses = [member.address for member in members]
        with ThreadPoolExecutor(2 * len(members)) as together:
            answers = list(zip(members, together.map(self.server, addresses), together.map(self.word, addresses), strict=True))
        return tuple(replace(member, server=server, word=word, waits="" if server else member.waits) for member, server, word in answers)
