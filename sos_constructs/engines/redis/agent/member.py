"""The own member: looks at it and at the others, and does what ``decide.py`` says."""

from __future__ import annotations

import threading
import time
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import replace

from sos_constructs.runtime.files import write_whole
from sos_constructs.runtime.log import log
from sos_constructs.runtime.loop import NotYet

from . import configuration, decide
from .declared import PORT, Declared, Folders, Pod
from .events import Events
from .gate import Gate
from .hold import PAUSE, UNPAUSE, Hold
from .questions import ANSWER_SECONDS, Ask, Questions
from .resp import Door, Refused, Unreachable, accepts, ask
from .view import Known, Member, Server, View, Word

INTERVAL = 0.2
"""Seconds between two looks at the own server and its Sentinel."""
HANDOVER_INTERVAL = 0.02
"""The same while this member hands over, or Sentinel replaces the primary: clients wait."""
WHOLE_INTERVAL = 1.0
"""Seconds between two looks at the mounted files, and at all that the own Sentinel says. In between it is only asked whom it names."""
LEADER_INTERVAL = 1.0
"""Seconds between two looks of a primary at the others: after a network cut it learns in this time that it was replaced."""
SILENT_SECONDS = 5
"""After so long without a word from its primary a replica's agent looks for it. Each Sentinel says something through the primary every two seconds."""
OUT_OF_SERVICE_SECONDS = 3.0
"""How long after a member has lost the primary's label new clients may still come to it: each node's kube-proxy needs a second or two."""
GIVES_WAY_SECONDS = 3.0
"""How long a primary goes without its label after Sentinel has begun a handover. It takes one to two; after that it has failed, and clients come back."""

NOT_ELECTABLE = ("CONFIG", "SET", "replica-priority", 0)


class Own:
    """This pod's server and Sentinel.

    :param ask: calls a server (``resp.ask``).
    """

    def __init__(self, pod: Pod, folders: Folders, ask: Ask = ask) -> None:
        self.pod, self.folders, self._ask = pod, folders, ask
        self.server, self.sentinel = Gate(folders.runtime / "server"), Gate(folders.runtime / "sentinel")
        self.known = Known()
        self.view = View(Member(pod.name, pod.address))
        self.changed = threading.Event()
        """Set when the labels may be wrong."""
        self.lost_label: float | None = None
        """When this member was seen to have lost the primary's label, until its clients have been sent away."""
        self.gives_way_until = 0.0
        self.declared = Declared(folders)
        self._led_from = ("", 0)
        self._accepted: dict[str, tuple[str, ...]] = {}
        """Address → the members' one password, where its server was seen to accept that: it is not asked again."""
        self._read = self._looked = self._handing_over = 0.0
        self.hold = Hold()
        self.events = Events(self.hold.due)

    def look(self) -> float:
        """One round: look, decide, act. Returns the seconds until the next one."""
        whole = time.monotonic() - self._read > WHOLE_INTERVAL
        try:
            before, self.view = self.view, self._see(None if whole else self.view.own.word)
            self._say_ready(self.view.own.server is not None and self.view.own.server.in_sync)
            if self.view.own.server and self.view.own.server.loaded:
                (self.server.folder / "loaded").touch()
            if _for_labels(before) != _for_labels(self.view):
                self.changed.set()
            for act in decide.acts(self.view):
                self._do(act)
            self._send_away()
        finally:
            if whole:  # last of all: while a file cannot be used, what was read before holds, and the primary may fail meanwhile
                self._read = time.monotonic()
                self.declared = Declared(self.folders)
        hands_over = self.gives_way and self.view.own.server is not None and self.view.own.server.leads
        return HANDOVER_INTERVAL if hands_over or self.events.failover else INTERVAL

    @property
    def gives_way(self) -> bool:
        """Whether this member, if it still leads, leaves the label to its successor: also in a handover that a person has asked for."""
        server = self.view.own.server
        return time.monotonic() < self.gives_way_until or (server is not None and server.pauses)

    def _see(self, known: Word | None) -> View:
        questions = Questions(self._ask, self.declared, self.pod.installation)
        server = self._own_server(questions)
        own = Member(self.pod.name, self.pod.address, server, questions.word(self.sentinel.socket, known if self.hold.seconds is None else None))
        leaving, left = self.server.folder / "leaving", self.server.folder / "left"
        view = View(
            own,
            self.view.others,
            self.known.record,
            asks=self.server.asks if self.known.there and not own.server else "",
            sentinel_asks=bool(not own.word and self.sentinel.asks),
            leaving=time.time() - leaving.stat().st_mtime if leaving.exists() and not left.exists() else None,
            held=self.hold.seconds,
            witnesses=self.hold.witnesses,
        )
        if not self._is_settled(view) or (own.server and own.server.leads and time.monotonic() - self._looked > LEADER_INTERVAL):
            self._looked = time.monotonic()
            view = replace(view, others=questions.members(self.known.others))
        if own.server and own.server.leads:
            # One that did not answer for a while may have been replaced meanwhile: it goes on with what it knew.
            if self._led_from[0] != own.server.run:
                self._led_from = own.server.run, view.newest.epoch
        elif own.server:
            self._led_from = "", 0
        return replace(view, led_from=self._led_from[1])

    def _is_settled(self, view: View) -> bool:
        """Whether the own member says all that is needed: it replicates the primary that its Sentinel names, or is that.

        The primary must have answered when it was last asked. Otherwise one late answer would be taken for its absence for as long as all is well.
        """
        server, word = view.own.server, view.own.word
        if view.asks or view.sentinel_asks or view.leaving is not None or view.held is not None or server is None or word is None or view.primary is None:
            return False
        return server.in_sync and server.silent < SILENT_SECONDS and word.primary == (self.pod.address if server.leads else server.follows)

    def _own_server(self, questions: Questions) -> Server | None:
        """As it is now. If it leads and stood still, it is held."""
        before = self.view.own.server
        leads, woke = before is not None and before.leads, self.hold.woke.is_set()
        self.hold.woke.clear()
        if leads and woke:
            with suppress(Unreachable, Refused):
                self._own(PAUSE)
        server = questions.server(self.server.socket, last=PAUSE if leads else ())
        if leads and (woke or server is None):
            self.hold.begin(self.view)
        elif server is None:
            self.hold.go_on()
        return server

    def _do(self, act: decide.Act) -> None:
        if isinstance(act, decide.StartServer):
            log("info", "server", f"starts as a replica of {act.follows}" if act.follows else "starts as the primary")
            password = self.password([act.follows] if act.follows else [])
            reads = not (act.follows and self.server.failed)
            text = configuration.server(self.pod, self.declared, self.folders, self.server.folder, follows=act.follows, password=password, reads=reads)
            self.server.start(text)
        elif isinstance(act, decide.StartSentinel):
            log("info", "sentinel", "starts", primary=act.primary.name)
            running = [member.address for member in self.view.members if member.server]
            self.sentinel.start(
                configuration.sentinel(
                    self.pod,
                    self.declared,
                    self.folders,
                    self.sentinel.folder,
                    primary=act.primary,
                    replicas=[address for address in running if address != act.primary.address],
                    epoch=self.view.newest.epoch,
                    password=self.password(running),
                )
            )
        elif isinstance(act, decide.StopSentinel):
            log("info", "sentinel", "ends: it names a primary that was replaced without it")
            with suppress(Unreachable):  # it closes the connection without an answer
                self._ask(self.declared.watcher(self.sentinel.socket), ("SHUTDOWN",))
        elif isinstance(act, decide.Follow):
            led = self.view.own.server is not None and self.view.own.server.leads
            log("info", "server", f"was replaced as the primary, and follows {act.primary}" if led else f"follows {act.primary}")
            # its clients find the new primary only when they connect again
            kill = [("CLIENT", "KILL", "TYPE", kind) for kind in ("normal", "pubsub")] if led else []
            self._own(*([NOT_ELECTABLE] if led else []), ("REPLICAOF", act.primary, PORT), *kill)
        elif isinstance(act, decide.BecomeElectable):
            self._own(("CONFIG", "SET", "replica-priority", configuration.PRIORITY))
        elif isinstance(act, decide.Lead):
            log("info", "server", "becomes the primary")
            self._own(("REPLICAOF", "NO", "ONE"))
        elif isinstance(act, decide.HandOver):
            self._hand_over(act.through)
        elif isinstance(act, decide.AskReplicas):
            for member in self.view.others or self.known.others:
                with suppress(Unreachable, Refused):
                    # replication.c: a replica then writes to its primary at once, whoever asks
                    self._ask(self.declared.server(member.address), ("REPLCONF", "GETACK", "*"), seconds=ANSWER_SECONDS)
        elif isinstance(act, decide.DropReplicas):
            self._own(("CLIENT", "KILL", "TYPE", "replica"))
        elif isinstance(act, decide.TakeWrites):
            if self.view.own.server and self.view.own.server.leads:
                log("info", "server", "takes writes again after it stood still")
            self._own(UNPAUSE)
            self.hold.end()
        elif isinstance(act, decide.Leave):
            log("info", "server", "may stop" if act.handed_over else "stops without a handover: Sentinel will replace it")
            write_whole(self.server.folder / "left", "")

    def _hand_over(self, through: Member) -> None:
        """Sentinel's command without COORDINATED loses what the primary acknowledges meanwhile, so it is never used."""
        if time.monotonic() - self._handing_over < 1:
            return
        self._handing_over = time.monotonic()
        try:
            self._ask(self.declared.watcher(through.address), ("SENTINEL", "FAILOVER", self.pod.installation, "COORDINATED"))
        except (Refused, Unreachable) as error:
            log("info", "server", "cannot hand over yet", reason=str(error))
        else:
            log("info", "server", "hands over")
            self.gives_way_until = time.monotonic() + GIVES_WAY_SECONDS
            self.changed.set()

    def _send_away(self) -> None:
        """Disconnect clients that came while the Service still led here. What they publish would reach nobody, and many go on in spite of READONLY.

        Subscribers stay: a replica has everything that is published.
        """
        if self.lost_label is None or time.monotonic() - self.lost_label < OUT_OF_SERVICE_SECONDS:
            return
        if self.view.own.server and not self.view.own.server.leads:
            log("info", "server", "disconnects clients that came while the Service still led here")
            self._own(("CLIENT", "KILL", "TYPE", "normal", "USER", "default"))
        self.lost_label = None

    def _own(self, *commands: tuple[object, ...]) -> None:
        self._ask(self.declared.server(self.server.socket), *commands)

    def password(self, addresses: Iterable[str]) -> str:
        """The members' newest password that all these servers accept.

        :raises NotYet: when they accept none.
        """
        known = self.declared.inner
        doors = [self.declared.server(address) for address in addresses if self._accepted.get(address) != known]
        for password in known:
            if all(_accepts(door.with_password(password)) for door in doors):
                if len(known) == 1:
                    self._accepted.update({door.address: known for door in doors})
                return password
        raise NotYet("the other members accept no password of this member's Secret")

    def _say_ready(self, ready: bool) -> None:
        """For the readiness probe, which must not depend on this program: the file stays while it restarts."""
        file = self.server.folder / "ready"
        if ready:
            file.touch()
        else:
            file.unlink(missing_ok=True)


def _for_labels(view: View) -> tuple[object, ...]:
    """What the labels depend on. It stays the same while clients write."""
    server = view.own.server and replace(view.own.server, offset=0, silent=0)
    return replace(view.own, server=server), view.primary and view.primary.name, decide.holds(view)


def _accepts(door: Door) -> bool:
    with suppress(Unreachable, Refused):  # it may have no connection left
        return accepts(door)
    return True
