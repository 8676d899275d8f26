"""A planned hand-over to a standby cluster: this cluster stops taking writes, and tells where its log ends (``sosctl dr handover``).

Patroni does it: a cluster whose dynamic configuration gets the key ``standby_cluster`` demotes its primary. It then follows nobody. The one that takes over
needs a token, the end of the log. Until that is given out, somebody must come back within ``SECONDS``. Otherwise the leader's agent takes the key away again,
and Patroni promotes the leader. Afterwards only people decide.

``python3 -m agent handover begin``, ``finish TOKEN`` and ``cancel`` write the note into Patroni's configuration, where every member's agent finds it.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping
from typing import Any

from sos_constructs.runtime.log import KnownError, log

from ..executor.patroni import patch_config
from ..member import Member

NOTE = "sos_handover"
"""In Patroni's dynamic configuration, which keeps keys that it does not know."""
SECONDS = 180.0
"""Time for the whole hand-over: a checkpoint, a restart of the server, and the last segments on their way to the store."""
CHECKPOINT_SECONDS = 80
"""For the first of two checkpoints. Clients still write during it."""
MARGIN = 30.0
"""The token is not given out in the last seconds: the clocks of two members may differ, and what is under way must be over."""
NOBODY = {"restore_command": "false"}
"""Patroni's description of a source that has nothing to follow."""


class Refused(KnownError):
    """The hand-over cannot begin, or is no longer possible."""


def begin(member: Member) -> None:
    """On the primary: end the writes.

    :raises Refused: when this is no primary, or Patroni would do nothing.
    """
    declared = member.declared()
    patroni = member.patroni(declared)
    status = patroni.status()
    if not status.leads:
        raise Refused("this member is not the primary")
    if status.paused:
        raise Refused("Patroni is paused (patronictl pause), and would not do it; resume it first")
    member.psql(declared).query(f"SET statement_timeout = '{CHECKPOINT_SECONDS}s'; CHECKPOINT")
    end_writes(member, {"until": time.time() + SECONDS})


def end_writes(member: Member, note: dict[str, Any]) -> None:
    """Have Patroni demote the primary.

    :param note: until when somebody must come back, or why nobody need.
    """
    patch_config(member.patroni(member.declared()), {"standby_cluster": NOBODY, NOTE: note})
    log("warning", "handover", "this cluster takes no more writes", **note)


def finish(member: Member, token: str) -> None:
    """Note that the token is given out: from now on this cluster never takes writes again by itself.

    :raises Refused: when it is too late for that.
    """
    patroni = member.patroni(member.declared())
    note = patroni.dynamic_config().get(NOTE) or {}
    if note.get("token") == token:
        return
    if time.time() > note.get("until", 0.0) - MARGIN:
        raise Refused("it took too long: this cluster takes writes again in a moment; try once more")
    patch_config(patroni, {NOTE: {"until": None, "token": token}})
    log("warning", "handover", "handed over", token=token)


def cancel(member: Member) -> None:
    """Let this cluster take writes again. One that was not handed over stays as it is."""
    if NOTE in member.patroni(member.declared()).dynamic_config():
        take_writes(member)


def is_left(member: Member, config: dict[str, Any]) -> bool:
    """On the leader of a cluster that follows nobody: whether it was handed over. One whose hand-over was broken off takes writes again."""
    note = config.get(NOTE)
    if note and not note.get("token") and time.time() > note.get("until", 0.0):
        log("warning", "handover", "nobody has finished it in time: this cluster takes writes again")
        take_writes(member)
    return bool(note)


def take_writes(member: Member) -> None:
    """Have Patroni promote the leader."""
    patch_config(member.patroni(member.declared()), {"standby_cluster": None, NOTE: None})


VERBS: Mapping[str, Callable[..., None]] = {"begin": begin, "finish": finish, "cancel": cancel}
