"""Repairs a standby that does not stream.

A former primary may come back running but never stream. After a while its agent evicts its own pod; the restart runs pg_rewind. The disruption
budget lets only one member at a time do this. If it still does not stream, reinit.py copies it again.
"""

from __future__ import annotations

import json
import socket
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from sos_constructs.runtime.actions import Actions
from sos_constructs.runtime.kube_api import Kube
from sos_constructs.runtime.log import log

from ..dcs import Dcs
from ..declared import Declared
from ..executor.api_server import evict
from ..executor.patroni import reinitialize
from ..member import Member
from ..patroni_api import Status
from .reinit import BROKEN, NotStreaming, Reinit, leader_of, replication_identity

NOT_STREAMING = 20.0
"""Seconds that a standby may be without a stream while it can reach a leader. After that its agent evicts the pod."""
RESTART_EVERY = 600.0
"""Seconds between two such restarts. A standby that needs one sooner needs a human: the step fails, and the alert ``SosPostgresAgentFailing`` fires."""


def reachable(host: str, port: int) -> bool:
    """Whether a TCP connection succeeds within two seconds. Without one, neither a restart nor a new copy can help."""
    try:
        socket.create_connection((host, port), timeout=2).close()
    except OSError:
        return False
    return True


@dataclass
class Restart:
    """Restarts the pod of a standby that does not stream. ``clock`` is monotonic; ``wall`` is for the notes, which survive the pod."""

    pod: str
    actions: Actions
    replayed: Callable[[], int] = lambda: 0
    """This server's replay position. A server whose position moves is busy, not broken."""
    clock: Callable[[], float] = time.monotonic
    wall: Callable[[], float] = time.time
    reachable: Callable[[str, int], bool] = field(default_factory=lambda: reachable)
    _alone_since: float | None = None
    _replayed: int = 0

    def streams(self) -> None:
        """This member leads or streams: the time starts again."""
        self._alone_since = None

    def look(self, kube: Kube, cluster: dict[str, Any]) -> None:
        """Evict this pod, if it has not streamed for a while but can reach a leader.

        :param cluster: the members, and whether Patroni is paused, in the words of Patroni's REST API.
        :raises NotStreaming: when the last such restart is less than ``RESTART_EVERY`` seconds ago.
        """
        mine: dict[str, Any] = next((m for m in cluster["members"] if m["name"] == self.pod), {})
        leader = leader_of(cluster)
        if mine.get("role") == "leader" or mine.get("state") not in BROKEN or not leader or cluster.get("pause"):
            self._alone_since = None
            return
        now = self.clock()
        before, self._replayed = self._replayed, self.replayed()
        if self._alone_since is None or self._replayed != before:
            self._alone_since = now
        if not self.reachable(str(leader["host"]), int(leader["port"])):
            self._alone_since = None  # the time starts again when the network is back, so that the standby can connect by itself
            return
        alone = now - self._alone_since
        if alone < NOT_STREAMING:
            return
        if self.actions.is_recent("restart", self.wall(), RESTART_EVERY):
            raise NotStreaming("this standby does not stream, and a restart of its pod did not help")
        evict(kube, self.pod)
        self.actions.note("restart", self.wall())
        log("warning", "streaming", "not streaming: restarting this pod", seconds=round(alone))
        self._alone_since = now


class Streaming:
    """The step ``streaming``."""

    def __init__(self, actions: Actions) -> None:
        self._actions = actions
        self._restart: Restart | None = None

    def __call__(self, member: Member, status: Status) -> None:
        """On a standby without a stream: restart its pod, or copy it again.

        :raises NotStreaming: neither helped, or nothing may be done. A human must look.
        """
        restart = self._restart = self._restart or Restart(member.pod.name, self._actions, lambda: member.patroni(member.declared()).replayed())
        if status.leads or status.streaming:
            restart.streams()
            return
        declared, kube = member.declared(), member.kube()
        cluster = {"members": member.members(declared), "pause": status.paused}
        try:
            restart.look(kube, cluster)
        except NotStreaming:
            if member.cut_file.exists():
                raise  # the fast failover has cut it off on purpose, and will reconnect it
            self._reinit(member, declared, kube).last_resort(cluster)

    def _reinit(self, member: Member, declared: Declared, kube: Kube) -> Reinit:
        # the password that Patroni has loaded, not the Secret's next one
        login = json.loads(member.patroni_file.read_text())["postgresql"]["authentication"]["replication"]
        dcs = Dcs(kube, declared.patroni["scope"])
        return Reinit(
            pod=member.pod.name,
            actions=self._actions,
            leader_now=lambda: dcs.lock().holder,
            system_id=lambda: dcs.notes("config").get("initialize", ""),
            leader_id=partial(replication_identity, declared.patroni["postgresql"]["bin_dir"], login=login),
            act=partial(reinitialize, member.patroni(declared)),
        )
