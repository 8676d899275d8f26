"""The archive of this pod: what is declared, which cluster it belongs to, and the requests of the database's container."""

from __future__ import annotations

import json
import time
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from pathlib import Path
from typing import Any

from sos_constructs.runtime.files import read_json, write_whole
from sos_constructs.runtime.log import KnownError

from .backups import Plan
from .database import Database
from .fencing import Fence
from .following import PIN, Follower
from .leaving import successor
from .place import Away, StoreError
from .restoring import FOLLOW, Impossible, NotYet, Source, Target, begun, find, patiently, restore
from .store import CLAIM, Store, place

OPTIONS = "backup.json"
PATIENCE = 600.0
"""Seconds that a restore waits for a store that is away. Then it ends, and begins again."""
SOON = 300.0
"""Seconds. A moment that is not longer ago than this may still be on its way into the archive."""


class NotKnown(KnownError):
    """The agent has not said yet which cluster this is."""


class Archive:
    """Finds the store for each request, as options and credentials say now.

    :param config_dir, credentials_dir, source_dir: mounted files: options, credentials of the archive, and those of a restore's source.
    :param shared_dir: folder that the pod's containers share.
    :param data_dir: PostgreSQL's.
    :param database: this pod's server.
    :param restores: which of the options says what is restored: ``restore`` or ``drill``.
    """

    def __init__(
        self, config_dir: Path, credentials_dir: Path, source_dir: Path, shared_dir: Path, data_dir: Path, database: Database, restores: str = "restore"
    ) -> None:
        self._config_dir, self._credentials_dir, self._source_dir = config_dir, credentials_dir, source_dir
        self._shared_dir, self.data_dir = shared_dir, data_dir
        self.database, self._restores = database, restores
        self._store: Store | None = None
        self._source: Source | None = None
        self._followed: Store | None = None
        self._follower = Follower(self.followed)
        self._claimed: Store | None = None
        self.fence = Fence(shared_dir / "fenced")
        self._fetching = ThreadPoolExecutor(1)  # one thread keeps one connection, and a new one costs half a second of CPU for each segment

    @property
    def declared(self) -> dict[str, Any]:
        """The options."""
        return read_json(self._config_dir, OPTIONS)

    @property
    def plan(self) -> Plan:
        """What is declared of backups."""
        backup = self.declared["backup"]
        return Plan(backup["schedule"], backup["days"], backup["least"])

    @property
    def cluster(self) -> Mapping[str, Any]:
        """What the agent last wrote: the cluster's identity, and its members."""
        try:
            found: dict[str, Any] = json.loads((self._shared_dir / "cluster.json").read_text())
        except (OSError, ValueError):
            raise NotKnown("the agent has not said yet which cluster this is") from None
        return found

    @property
    def has_primary(self) -> bool:
        """Whether there is a primary, whose changes can be saved. A standby cluster has none."""
        return any(each["role"] == "leader" for each in self.cluster.get("members", []))

    def store(self) -> Store:
        """This cluster's own archive. A new one where options or credentials have changed."""
        where, identity = place(self.declared["backup"]["store"], self._credentials_dir), self.cluster["identity"]
        if self._store is None or (self._store.place, self._store.server) != (where, identity):
            self._store = Store(where, identity)
        return self._store

    def claimed(self) -> Store:
        """The same, after it was seen that no other database writes there, and that no other cluster has taken over.

        :raises StoreError: when one does, or has.
        """
        store = self.store()
        self.fence.check(store)
        if self._claimed is not store:
            system = self.database.state().system
            claim = store.read(CLAIM)
            if claim is None:
                store.write(CLAIM, {"system": system, "seconds": time.time()})
            elif claim["system"] != system:
                raise StoreError(f"{store.place.url}/{store.server} belongs to the database {claim['system']}, and this one is {system}")
            self._claimed = store
        return store

    def answer_fetch(self, arguments: list[str]) -> None:
        """For a recovery: write a WAL file of the restore's source, by its name, to a path."""
        name, to = arguments
        if (self.data_dir / PIN).exists() or self.follows:
            self._fetching.submit(self._follower.fetch, name, Path(to)).result()
            return
        self._fetching.submit(patiently, Away, lambda: self.source().store.fetch(name, Path(to)), time.time() + PATIENCE).result()

    @property
    def follows(self) -> bool:
        """Whether this is declared to be a standby cluster."""
        return bool(self.declared.get("restore", {}).get("target", {}).get("kind") == FOLLOW)

    def followed(self) -> Store:
        """The archive that a standby cluster follows. One that was the source before finds its successor's."""
        where, pin = place(self.declared["restore"]["store"], self._source_dir), self.data_dir / PIN
        if not pin.exists():
            end = self.database.end()
            if end is None:
                raise StoreError("this server takes writes, and follows nobody")
            write_whole(pin, successor(where, str(self.cluster["identity"]), end, self.data_dir / "pg_wal"))
        name = pin.read_text()
        if self._followed is None or (self._followed.place, self._followed.server) != (where, name):
            self._followed = Store(where, name)
        return self._followed

    def source(self) -> Source:
        """What is restored: found once, so that backup and WAL come from one archive."""
        if self._source is None:
            declared = self.declared[self._restores]
            where = place(declared["store"], self._source_dir)
            try:
                own = str(self.cluster["identity"])
            except NotKnown:
                own = ""
            self._source = find(where, declared["server"], self.target, own)
        return self._source

    @property
    def target(self) -> Target:
        """Where the restore stops."""
        return Target(**self.declared[self._restores]["target"])

    def restore(self, expected: Sequence[str] = ()) -> None:
        """Fill the empty data directory.

        :param expected: kind and value of the target that Patroni will give PostgreSQL. It keeps the one with which it began.
        :raises Impossible: also when another one is declared now.
        """
        note = self.data_dir.parent / "agent" / "restore.json"
        with begun(self.data_dir, note.with_suffix(".part")):
            self._source = None
            if self.target.kind == "time":
                moment = datetime.fromisoformat(self.target.value).timestamp()
                patiently(NotYet, self.source, moment + SOON if moment < time.time() + SOON else 0)
            if expected and list(expected) != [self.target.kind, self.target.value]:
                raise Impossible("the target has changed; the restore begins again with the new one")
            restore(self.source(), self.target, self.data_dir, note)
            if self.target.kind == FOLLOW:
                (self.data_dir / PIN).write_text(self.source().store.server)
            else:
                (self.data_dir / PIN).unlink(missing_ok=True)  # from a backup of what once was a standby cluster
