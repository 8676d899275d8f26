"""What an agent knows at one moment: its own member, the others, and the record of who led last."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field


@dataclass(frozen=True)
class Server:
    """What a Valkey says of itself."""

    run: str
    """Changes with each start."""
    leads: bool
    follows: str = ""
    """Address of the primary that it replicates."""
    in_sync: bool = False
    """It leads, or its connection to the primary is up and the first copy done."""
    offset: int = 0
    """How much of the stream of changes it has."""
    loaded: bool = True
    """It has read its own file."""
    has_data: bool = False
    """It has taken part in that stream, or has keys."""
    electable: bool = True
    """Sentinel may make it the primary."""
    pauses: bool = False
    """It leads, and takes no writes until the replica that is to succeed it has confirmed all of them."""
    silent: int = 0
    """Seconds since a replica has heard from its primary. Its connection counts as up for a minute after the primary's node has crashed."""
    replicas_silent: bool = False
    """Replicas count as connected, but none has answered within ``min-replicas-max-lag``."""

    @classmethod
    def of(cls, info: str) -> Server:
        """Read the sections ``server``, ``replication``, ``persistence`` and ``keyspace`` of INFO."""
        said = dict(line.split(":", 1) for line in info.splitlines() if ":" in line)
        leads = said["role"] == "master"
        linked = leads or said.get("master_link_status") == "up"
        offset = int(said["master_repl_offset" if leads else "slave_repl_offset"])
        loaded = said.get("loading", "0") == "0"
        has_data = offset > 0 or any(name.startswith("db") for name in said)
        silent = max(0, int(said.get("master_last_io_seconds_ago", "0")))
        pauses = said.get("master_failover_state") == "waiting-for-sync"
        electable = said.get("slave_priority") != "0"
        replicas_silent = said.get("min_slaves_good_slaves") == "0" and said.get("connected_slaves") != "0"
        return cls(said["run_id"], leads, said.get("master_host", ""), linked and loaded, offset, loaded, has_data, electable, pauses, silent, replicas_silent)


@dataclass(frozen=True)
class Word:
    """Who leads, as one Sentinel or the record says. The higher epoch is the newer word.

    :param primary: address of the primary; of the record, where its pod has none, empty.
    :param doubts: this Sentinel does not reach the primary, or is replacing it.
    :param peers: how many other Sentinels it counts for a majority.
    :param quorum: how many Sentinels it needs to agree.
    """

    primary: str
    epoch: int
    doubts: bool = False
    peers: int = 0
    quorum: int = 0

    @classmethod
    def of(cls, before: Sequence[str], address: Sequence[str], after: Sequence[str]) -> Word | None:
        """Read the answers to ``SENTINEL PRIMARY``, ``GET-PRIMARY-ADDR-BY-NAME`` and ``PRIMARY`` again, which has names and values by turns.

        ``PRIMARY`` has an address too. But the Sentinel that has just replaced a primary goes on naming the old one there for a second.

        :returns: ``None`` when the epoch has changed in between. Then it is not known to which the address belongs, and the old primary with the new epoch
            would take the lead from its successor.
        """
        first, last = (dict(zip(answer[::2], answer[1::2], strict=True)) for answer in (before, after))
        doubts = not {"s_down", "o_down", "failover_in_progress"}.isdisjoint(last.get("flags", "").split(","))
        peers, quorum = int(last.get("num-other-sentinels", 0)), int(last.get("quorum", 0))
        return cls(address[0], int(last["config-epoch"]), doubts, peers, quorum) if first["config-epoch"] == last["config-epoch"] else None


@dataclass(frozen=True)
class Member:
    """One member.

    :param name: of its pod.
    :param server: ``None`` when it does not answer.
    :param word: of its Sentinel; ``None`` when that does not answer.
    :param waits: what its agent says while its server may not start yet: ``labels.WAITS``. Empty text: it does not wait.
    """

    name: str
    address: str
    server: Server | None = None
    word: Word | None = None
    waits: str = ""

    @property
    def number(self) -> int:
        """The pod's ordinal."""
        return int(self.name.rpartition("-")[2])


@dataclass(frozen=True)
class Record:
    """The ConfigMap ``NAME-members``: who led last. Every change is a compare-and-set.

    :param start: which start or run of that member's server was appointed to lead without an election; see ``decide.appoints``.
    """

    primary: str = ""
    epoch: int = 0
    start: str = ""


@dataclass(frozen=True)
class Known:
    """What the API server said last: the addresses of the other pods by name, what their agents said, and the record.

    :param there: whether it has answered yet.
    """

    others: tuple[Member, ...] = ()
    record: Record = field(default_factory=Record)
    there: bool = False


@dataclass(frozen=True)
class View:
    """Everything that a decision depends on."""

    own: Member
    others: tuple[Member, ...] = ()
    record: Record = field(default_factory=Record)
    asks: str = ""
    """The start for which the own server asks; empty when it does not."""
    sentinel_asks: bool = False
    led_from: int = 0
    """The newest epoch when the own server was first seen to lead. Only a word that is newer than this can have replaced it."""
    leaving: float | None = None
    """Seconds since the pod has been asked to stop."""
    held: float | None = None
    """Seconds since the own server answers again, which led and stood still. It takes no writes yet."""
    witnesses: frozenset[str] = frozenset()
    """Members whose Sentinels answered before that."""

    @property
    def members(self) -> tuple[Member, ...]:
        return (self.own, *self.others)

    @property
    def newest(self) -> Word:
        """The newest word on who leads."""
        addresses: Mapping[str, str] = {member.name: member.address for member in self.members}
        words = [member.word for member in self.members if member.word is not None]
        return max([Word(addresses.get(self.record.primary, ""), self.record.epoch), *words], key=lambda word: word.epoch)

    @property
    def primary(self) -> Member | None:
        """The member that leads. Of several that say so, it is the one that the newest word names; ``None`` when there is none."""
        leaders = [member for member in self.members if member.server and member.server.leads]
        named = [member for member in leaders if member.address == self.newest.primary]
        return (named or leaders)[0] if named or len(leaders) == 1 else None
