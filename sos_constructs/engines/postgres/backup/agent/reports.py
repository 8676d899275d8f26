"""What people ask of the archive. Each verb returns one JSON document; ``sosctl backup`` shows it."""

from __future__ import annotations

import json
import time
from collections.abc import Callable
from dataclasses import asdict
from typing import Any

from . import finding, tables
from .archive import Archive
from .backups import ASKED
from .chain import Chain
from .database import DatabaseError
from .fencing import lift
from .leaving import send_rest, wait_for_end
from .restoring import Target, find
from .shipping import LATEST


def listing(archive: Archive, _arguments: list[str]) -> dict[str, Any]:
    """The backups, and the last moment that can be reached."""
    store = archive.store()
    backups, chain = store.backups(), Chain.read(store)
    good = chain.good(backups)
    rows = [asdict(each) | {"good": each in good, "error": chain.fault(each), "gap": next(iter(chain.missing(each)), "")} for each in backups]
    return {"archive": f"{store.place.url}/{store.server}", "backups": rows, "latest": (store.read(LATEST) or {}).get("time")}


def verify(archive: Archive, _arguments: list[str]) -> dict[str, Any]:
    """For each backup whether its files are there, and the WAL segments that are missing after it: from where on nothing can be restored."""
    store = archive.store()
    backups, chain = store.backups(), Chain.read(store)
    done = [each for each in backups if each.done and not chain.has_abandoned(each)]
    rows = [{"files": store.has_files(each.id), "id": each.id, "missing": chain.missing(each)} for each in done]
    whole = bool(chain.good(done)) and all(row["files"] and not row["missing"] for row in rows)
    return {"backups": rows, "segments": len(chain.whole), "timeline": chain.timeline, "whole": whole}


def plan(archive: Archive, arguments: list[str]) -> dict[str, Any]:
    """Which backup a restore to a target would begin with, and how much WAL it would replay."""
    kind, value = arguments or ("latest", "")
    store = archive.store()
    backup, chain = find(store.place, store.server, Target(kind, value)).backup, Chain.read(store)
    # The target is before the end of the next backup, so a later gap does not matter.
    ends = [each.end_wal for each in chain.good(store.backups()) if each.end_wal > backup.end_wal]
    gap = next((name for name in chain.missing(backup) if not ends or name < ends[0]), "")
    return {"backup": asdict(backup), "segments": len(chain.after(backup)), "gap": gap, "archive": f"{store.place.url}/{store.server}"}


def now(archive: Archive, _arguments: list[str]) -> dict[str, Any]:
    """Ask for a backup. The member whose turn it is sees that within seconds."""
    store, asked = archive.store(), time.time()
    store.write(ASKED, {**(store.read(ASKED) or {}), "seconds": asked, "why": "somebody asked for it"})
    return {"asked": asked}


def search(archive: Archive, arguments: list[str]) -> dict[str, Any]:
    """The transactions that match one JSON object with the fields of :class:`finding.Wanted`."""
    store, days = archive.store(), archive.plan.days
    names = tables.read(store)
    try:
        found, asked, _ = tables.look(archive.database)
    except DatabaseError:
        pass  # the list in the store is five minutes old at most
    else:
        names = tables.merged(names, found, asked, time.time(), days)
    return finding.find(store, names, finding.Wanted(**json.loads(arguments[0])))


def handover(archive: Archive, _arguments: list[str]) -> dict[str, Any]:
    """Wait until the server takes no more writes, and send the rest of its log. The token is what a standby cluster must have to take over."""
    end = wait_for_end(archive.database)
    send_rest(archive.store(), archive.data_dir / "pg_wal", end)
    return {"token": f"{end.system}:{end.lsn}"}


def unfence(archive: Archive, _arguments: list[str]) -> dict[str, Any]:
    """Let this cluster save its changes again, although another one has taken over from it."""
    return {"fenced": lift(archive.store())}


VERBS: dict[str, Callable[[Archive, list[str]], dict[str, Any]]] = {
    "find": search,
    "handover": handover,
    "list": listing,
    "now": now,
    "plan": plan,
    "unfence": unfence,
    "verify": verify,
}
