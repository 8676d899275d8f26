"""Patroni's objects in the API server, which it calls its DCS: how they are read, and which patch makes which change.

Nothing here writes. A change that Patroni makes too has the name of Patroni's method (patroni/dcs/kubernetes.py).
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timezone
from typing import Any

from sos_constructs.runtime.kube_api import Kube, NotFound

from .actions import Patch
from .members import address_of

FLAG = "sos-constructs/cut-"
SEAL = "sos-constructs/sealed"
TOUCHED = "sos-constructs/touched"
EXPIRED = "-1"
"""A ``ttl`` that has always expired. Patroni replaces 0 by its own ``ttl``, and with 1 every member would wait for one second more."""
LEAST_TTL = 20.0
"""Seconds: the least that Patroni accepts. It counts until the lock was seen."""


@dataclass(frozen=True)
class Lock:
    """The leader lock at one moment. Its ages come from lock_record.py."""

    holder: str = ""
    renewed: str = ""
    """Patroni's ``renewTime``: another text after every renewal. Empty: never seen."""
    ttl: float = LEAST_TTL
    """Seconds; 0 where the lock was released before its time."""
    is_acquisition: bool = False
    """Whether this renewal is the one with which the holder acquired the lock."""
    flags: Mapping[str, str] = field(default_factory=dict)
    """For each pod: the renewal after which its standby was cut off."""
    touches: int = 0
    """How often the lock was touched since its last renewal, to wake every Patroni."""
    name: str = ""
    version: str = ""
    age: float = 0.0
    """Seconds since this renewal was first seen here; before the first one, since this process began to look."""
    answered: bool = False
    """Whether the API server has just said so."""
    watched: float = 0.0
    """Seconds for which the API server has answered without a gap, and had no newer renewal. 0 where it does not answer now."""

    @classmethod
    def read(cls, metadata: Mapping[str, Any]) -> Lock:
        """From the metadata of its ConfigMap."""
        notes = metadata.get("annotations") or {}
        holder, renewed, ttl = (notes.get(key) or "" for key in ("leader", "renewTime", "ttl"))
        touches, _, touched_after = notes.get(TOUCHED, "").partition(" ")
        return cls(
            holder=holder,
            renewed=renewed,
            ttl=0.0 if ttl == EXPIRED else (ttl.isdecimal() and float(ttl)) or LEAST_TTL,
            is_acquisition=renewed != "" and notes.get("acquireTime") == renewed,
            flags={key[len(FLAG) :]: value for key, value in notes.items() if key.startswith(FLAG)},
            touches=int(touches) if touches.isdecimal() and touched_after == renewed else 0,
            name=metadata.get("name", ""),
            version=metadata.get("resourceVersion", ""),
        )

    @property
    def released(self) -> bool:
        """Whether the standbys have made it expire before its time."""
        return self.ttl == 0

    @property
    def flagged(self) -> frozenset[str]:
        """Pods whose flag is about the present renewal."""
        return frozenset(pod for pod, renewed in self.flags.items() if renewed == self.renewed)

    def is_others(self, own: str) -> bool:
        """Whether another member holds it, or nobody."""
        return self.renewed != "" and self.holder != own


@dataclass(frozen=True)
class Voters:
    """The sync object at one moment: which standbys may confirm a commit of which leader."""

    leader: str
    names: frozenset[str]
    name: str
    version: str


@dataclass(frozen=True)
class Dcs:
    """Reads the objects of one cluster as they are now. Every method raises :class:`KubeError` when the API server does not answer."""

    kube: Kube
    scope: str

    def lock(self) -> Lock:
        """The leader lock."""
        return Lock.read(self.metadata("leader"))

    def voters(self) -> Voters:
        """The voters."""
        metadata = self.metadata("sync")
        notes = metadata.get("annotations") or {}
        names = frozenset(name for name in (notes.get("sync_standby") or "").split(",") if name)
        return Voters(notes.get("leader") or "", names, metadata["name"], metadata["resourceVersion"])

    def config(self) -> dict[str, Any]:
        """Patroni's dynamic configuration."""
        found: dict[str, Any] = json.loads(self.notes("config").get("config") or "{}")
        return found

    def is_paused(self) -> bool:
        """Whether Patroni is paused (``patronictl pause``). Then nobody takes a lock that has expired, and a Patroni that stops keeps its own."""
        return bool(self.config().get("pause"))

    def failover(self) -> dict[str, str]:
        """The failover or switchover that was requested; empty when there is none."""
        try:
            return self.notes("failover")
        except NotFound:
            return {}  # none was ever requested

    def address(self, pod: str) -> str:
        """The address that the member published for its server; empty when it published none or its pod is gone."""
        try:
            return address_of(self.kube.metadata(f"pods/{pod}"))
        except NotFound:
            return ""

    def metadata(self, key: str) -> dict[str, Any]:
        """Of one object: ``leader``, ``sync``, ``config`` or ``failover``."""
        return self.kube.metadata(f"configmaps/{self.scope}-{key}")

    def notes(self, key: str) -> dict[str, str]:
        """Its annotations, in which Patroni keeps everything."""
        return self.metadata(key).get("annotations") or {}


def update_leader(lock: Lock) -> Patch:
    """As the holder, in Patroni's place: hold the lock for another ``ttl``."""
    return _patch(lock, {"renewTime": _now()})


def delete_leader(lock: Lock) -> Patch:
    """As the holder, whose server has ended: free the lock."""
    return _patch(lock, {"leader": None})


def take_leader(lock: Lock, pod: str) -> Patch:
    """As the holder, whose server has ended: give the lock to the pod, as if it had just acquired it."""
    now = _now()
    return _patch(lock, {"acquireTime": now, "leader": pod, "renewTime": now})


def touch_leader(lock: Lock) -> Patch:
    """Wake every Patroni, so that it checks the lock now. This changes nothing that Patroni reads."""
    return _patch(lock, {TOUCHED: f"{lock.touches + 1} {lock.renewed}"})


def expire_leader(lock: Lock) -> Patch:
    """Make the lock expire now. A living holder gets it back with its next renewal, if no other member was faster."""
    return _patch(lock, {"ttl": EXPIRED})


def flag(lock: Lock, pod: str) -> Patch:
    """Note on the lock that this pod's standby is cut off from the lock's holder."""
    return _patch(lock, {FLAG + pod: lock.renewed})


def unflag(lock: Lock, pod: str) -> Patch:
    """Remove the flag. After that nobody can make the lock expire because of it."""
    return _patch(lock, {FLAG + pod: None})


def seal(voters: Voters, renewed: str) -> Patch:
    """Change the sync object, so that a leader that has read it before can no longer write other voters."""
    return _patch(voters, {SEAL: renewed})


def cancel_failover(metadata: Mapping[str, Any]) -> Patch:
    """Delete the request for a switchover. Then Patroni elects the member with the most data, not the requested one."""
    return Patch(f"configmaps/{metadata['name']}", metadata["resourceVersion"], {"leader": None, "member": None, "scheduled_at": None})


def cancel_initialization(metadata: Mapping[str, Any]) -> Patch:
    """Delete the note that somebody makes the first member. Then any member may begin."""
    return Patch(f"configmaps/{metadata['name']}", metadata["resourceVersion"], {"initialize": None})


def _patch(read: Lock | Voters, annotations: Mapping[str, str | None]) -> Patch:
    return Patch(f"configmaps/{read.name}", read.version, annotations)


def _now() -> str:
    return datetime.now(timezone.utc).isoformat()
