"""How an agent asks its own server, its Patroni, a silent primary and the other standbys."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING

from ..dcs import Dcs
from ..declared import Declared
from ..patroni_api import Patroni, PatroniError
from ..psql import Psql
from ..tls import rest_api
from .evidence import ANSWER, is_silent

if TYPE_CHECKING:
    from ..member import Member

API_SECONDS = 2.0
"""Time limit, in seconds, for an answer of the API server. A slower answer delays the release; then Patroni's ``ttl`` decides."""


@dataclass(frozen=True)
class Surroundings:
    """How a round asks its own server, its Patroni and the primary."""

    own_host: str
    role_label: str
    psql: Psql
    paused: Callable[[], bool]
    host: Callable[[str], str]
    """The address of a member; empty when it is unknown."""
    silent: Callable[[str, float], bool]
    """Whether neither Patroni nor PostgreSQL answers at this host within so many seconds."""
    unfed: Callable[[str], bool]
    """Whether the Patroni at this host reports a running standby without a stream."""


def dcs_of(member: Member, declared: Declared) -> Dcs:
    """Patroni's objects, read with this pod's rights."""
    return Dcs(member.kube().within(API_SECONDS), declared.patroni["scope"])


def surroundings(member: Member, declared: Declared, dcs: Dcs) -> Surroundings:
    """How a round asks this server, its Patroni, the leader and the other standbys."""
    api = rest_api(declared.patroni)

    def unfed(host: str) -> bool:
        try:
            status = Patroni(api.url(host), "", "", api.context()).health(ANSWER)
        except PatroniError:
            return False
        return status.role == "replica" and status.running and not status.streaming

    return Surroundings(
        own_host=member.pod.ip,
        role_label=declared.patroni["kubernetes"]["role_label"],
        psql=member.psql(declared),
        paused=lambda: member.patroni(declared).health().paused,
        host=dcs.address,
        silent=partial(is_silent, declared.patroni),
        unfed=unfed,
    )
