"""``python3 -m agent run`` serves the pod, ``drill`` a restore on trial. The other verbs print one JSON document for people."""

from __future__ import annotations

import json
import os
import signal
import sys
import threading
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

from sos_constructs.runtime.log import KnownError, log
from sos_constructs.runtime.loop import keep
from sos_constructs.runtime.metrics import Metrics, Page, serve

from . import reports
from .archive import Archive
from .backups import PROVEN, Backups
from .database import Database
from .fencing import AGAIN, tell
from .following import PIN
from .proof import Proof
from .requests import Requests, Verb
from .shipping import Shipping
from .store import CLAIM, Store
from .tables import Names

STANDSTILL = 1800.0
"""Seconds without a sign of life of a loop after which the container is started again."""
SHIPPING, MAKING, LOOKING, CHECKING = 1.0, 15.0, 5.0, 300.0
"""Seconds between two rounds: of WAL, of the question whether a backup is due, of looking for a failover, and of the check that nothing is missing.
The last one also between two looks at the names of all tables."""
RECHECKING = 30.0
"""Seconds between two checks while WAL is missing."""

LAST_SEGMENTS = 30.0
"""Seconds that the server's last segments may take, when the pod ends. A server that was killed leaves its file behind, and must not hold the pod."""


class Process:
    """Everything that runs in the container.

    :param folders: of :class:`Archive`.
    """

    def __init__(self, archive: Archive, socket_dir: str, member: str) -> None:
        self.archive, self.database = archive, archive.database
        self.shipping = Shipping(archive.claimed, self.database, archive.data_dir / "pg_wal")
        self.metrics = Metrics()
        self.backups = Backups(archive.claimed, self.database, socket_dir, member, partial(self.metrics.round, "backup"))
        self.names, self.pin = Names(), archive.data_dir / PIN
        self.missing: list[str] = []
        self.proven: dict[str, Any] = {}
        self.replayed: float | None = None
        self._checked: tuple[Store | None, float] = None, 0.0

    def run(self, port: int, socket: Path) -> None:
        """Answer requests, and keep the archive as declared."""
        serve(self, port, STANDSTILL)
        if "backup" in self.archive.declared:
            loops: dict[str, tuple[Callable[[], float | None], float]] = {
                "wal": (self.ship, SHIPPING),
                "backup": (self.make, MAKING),
                "check": (self.check, LOOKING),
                "tables": (self.note_tables, LOOKING),
            }
            for name, (look, pause) in loops.items():
                threading.Thread(target=keep, args=(name, self.metrics, look, pause), daemon=True).start()
        if self.archive.follows or self.pin.exists():
            threading.Thread(target=keep, args=("follow", self.metrics, self.follow, LOOKING), daemon=True).start()
        log("info", "archive", "started")
        verbs: dict[str, Verb] = {
            "push": lambda arguments: self.shipping.push(Path(arguments[0])),
            "fetch": self.archive.answer_fetch,
            "restore": self.archive.restore,
        }
        with Requests(socket, verbs) as server:
            server.serve_forever()

    def ship(self) -> None:
        """One round of WAL."""
        self.shipping.round(self.archive.declared["backup"]["rpo"])

    def follow(self) -> float | None:
        """See how far this member of a standby cluster is. After the promotion: tell the source, where that is declared, and forget it."""
        if not self.archive.has_primary:
            self.replayed = self.database.replayed()
            return None
        self.replayed = None
        fence = self.archive.declared.get("fence")
        if self.pin.exists() and fence and not tell(self.archive.followed(), **fence):
            return AGAIN
        self.pin.unlink(missing_ok=True)  # it may have to follow another one later
        return None

    def make(self) -> None:
        """Make a backup, if one is due here; on the primary end the segment that another member's backup waits for."""
        if self.database.state().primary:
            self.backups.finish_segment()
        self.backups.round(self.archive.plan, self.archive.cluster)

    def note_tables(self) -> float | None:
        """On the primary: save which file is which table's."""
        if not self.database.state().primary:
            return None
        self.names.look(self.archive.claimed(), self.database, self.archive.plan.days, time.time())
        return CHECKING

    def check(self) -> None:
        """See which backups there are; on the primary also whether all WAL after the last one is there. At once after a failover, and in a new store."""
        if not self.archive.has_primary:
            return
        store, (before, when) = self.archive.claimed(), self._checked
        pause = RECHECKING if self.missing or self.shipping.gave_up else CHECKING
        if store is before and time.monotonic() < when + pause and not self.shipping.took_over:
            return
        good = self.backups.look()
        self.proven = store.read(PROVEN) or store.read(CLAIM) or {}
        known, self.missing = self.missing, self.shipping.fill_gap(good[-1] if good else None)
        if self.missing and self.missing != known:
            log("error", "archive", "WAL is missing; a new backup is made", segments=len(self.missing), first=self.missing[0], last=self.missing[-1])
        if self.missing and good:
            self.backups.report_gap(good[-1])
        self._checked = store, time.monotonic()

    def alive(self, within: float) -> bool:
        """Whether every loop runs."""
        return self.metrics.alive(within)

    def text(self) -> str:
        """The metrics."""
        page = Page("sos_archive_")
        good, shipping = self.backups.good, self.shipping
        for step in ("wal", "backup", "check", "tables"):
            page.add("step_success", "gauge", "Whether the step's last run succeeded.", {"step": step}, step not in self.metrics.failing())
        if shipping.lag is not None:
            page.add("lag_seconds", "gauge", "Age of the oldest WAL that is not in the store. Only a primary has it.", {}, shipping.lag)
            page.add("missing_segments", "gauge", "WAL segments since the last backup that are not in the store.", {}, len(self.missing))
        if self.replayed is not None:
            page.add("replayed_timestamp_seconds", "gauge", "When the last change that this standby cluster has was committed.", {}, self.replayed)
        if shipping.latest is not None:
            page.add("restorable_timestamp_seconds", "gauge", "The last moment that a restore can reach.", {}, shipping.latest)
        page.add("fenced", "gauge", "Whether another cluster has taken over from this one.", {}, bool(self.archive.fence.found))
        page.add("segments_total", "counter", "WAL files sent.", {}, shipping.sent)
        page.add("failures_total", "counter", "Attempts to send a WAL file that failed.", {}, shipping.failed)
        page.add("backups", "gauge", "Good backups in the store.", {}, len(good))
        if good:
            page.add("backup_timestamp_seconds", "gauge", "When the last good backup began.", {}, good[-1].begin)
            page.add("backup_bytes", "gauge", "Size of the database in the last good backup.", {}, good[-1].size)
            page.add("backup_duration_seconds", "gauge", "How long the last good backup took.", {}, good[-1].end - good[-1].begin)
        if self.proven:
            meaning = "When a drill last restored a backup; before the first one, when this archive began."
            page.add("proven_timestamp_seconds", "gauge", meaning, {}, self.proven["seconds"])
        for step, seconds in self.proven.get("took", {}).items():
            page.add("drill_duration_seconds", "gauge", "How long each step of the last successful drill took.", {"step": step}, seconds)
        return page.text()


def leave(pid_file: Path) -> None:
    """End after the server: it may still have segments to send. What is in flight then is sent again."""
    until = time.monotonic() + LAST_SEGMENTS
    while pid_file.exists() and time.monotonic() < until:
        time.sleep(0.2)
    os._exit(0)


def main(arguments: list[str]) -> int:
    """Run one verb; returns the exit code."""
    folders = {name: Path(os.environ[f"SOS_{name.upper()}"]) for name in ("config_dir", "credentials_dir", "source_dir", "shared_dir", "data_dir")}
    database = Database(os.environ["SOS_SOCKET_DIR"])
    archive = Archive(**folders, database=database, restores="drill" if arguments == ["drill"] else "restore")
    if arguments == ["drill"]:
        return Proof(archive).serve(folders["shared_dir"] / "socket")
    if arguments == ["run"]:
        signal.signal(signal.SIGTERM, lambda *_: threading.Thread(target=leave, args=(archive.data_dir / "postmaster.pid",)).start())
        Process(archive, os.environ["SOS_SOCKET_DIR"], os.environ["POD_NAME"]).run(int(os.environ["SOS_ARCHIVE_PORT"]), folders["shared_dir"] / "socket")
        return 0
    if arguments and arguments[0] in reports.VERBS:
        try:
            print(json.dumps(reports.VERBS[arguments[0]](archive, arguments[1:]), indent=2))
        except KnownError as error:
            print(error, file=sys.stderr)
            return 1
        return 0
    print(f"usage: python3 -m agent run|drill|{'|'.join(reports.VERBS)}", file=sys.stderr)
    return 2


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
