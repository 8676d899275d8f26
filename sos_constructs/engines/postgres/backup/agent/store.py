"""The object store, in few verbs: push, fetch, backup, restore, list, expire. With the kinds of places the only module that knows Barman Cloud.

What lies in the store has Barman's own layout, so that the standard commands read it, and CloudNativePG's archives can be restored:
``<folder>/<server>/base/<backup>/`` and ``<folder>/<server>/wals/``. Beside them we keep a few small JSON documents, and the last, unfinished segment.
"""

# pyright: reportMissingImports=false, reportMissingModuleSource=false
# The image of the container has these packages.
from __future__ import annotations

import io
import json
import os
import shutil
import subprocess
import tempfile
import threading
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from . import wal
from .azure_blob import AzureBlob
from .backup_info import Backup, described
from .buffered_restore import BUFFERED
from .gcs import Gcs
from .place import Away, Place, Stat, StoreError, surroundings
from .s3 import S3
from .volume import LAUNCHER, Volume

CLAIM = "claim.json"
"""Which database writes an archive, and since when."""
COMPRESSION = "zstd"
UNFINISHED = "unfinished"
"""Folder for the segment that is still being written. Not among Barman's WAL: its commands would take it for the whole segment."""

_KINDS: Mapping[str, type[S3 | Gcs | AzureBlob | Volume]] = {"aws-s3": S3, "azure-blob-storage": AzureBlob, "google-cloud-storage": Gcs, "volume": Volume}


class Missing(StoreError):
    """The store answers, and has no such object."""


def place(declared: Mapping[str, Any], credentials: Path) -> Place:
    """Where a store is, from the options and the mounted Secret."""
    return _KINDS[declared["provider"]].read(declared, credentials)


class Store:
    """One server's archive.

    :param server: Barman's name of it; here the identity of one cluster, so that no two clusters ever write to one place.
    """

    def __init__(self, place: Place, server: str) -> None:
        self.place, self.server = place, server
        self._threads = threading.local()

    def push(self, path: Path) -> None:
        """Save a WAL file under its name."""
        from barman.clients.cloud_walarchive import CloudWalUploader

        with self._said("push"):
            CloudWalUploader(self._cloud(), self.server, compression=COMPRESSION).upload_wal(str(path))

    def fetch(self, name: str, to: Path) -> None:
        """Write a WAL file, whole or not at all.

        :raises Missing: when there is none of this name.
        """
        part = to.with_name(f"{to.name}.part")
        # Once more at the end: the primary may have replaced the unfinished segment by the whole one meanwhile.
        ways = [self._fetch_whole, self._fetch_unfinished, self._fetch_whole] if wal.parse(name) else [self._fetch_whole]
        if not any(way(name, part) for way in ways):
            raise Missing(f"no {name} in the store")
        part.replace(to)

    def _fetch_whole(self, name: str, to: Path) -> bool:
        from barman.clients.cloud_walrestore import CloudWalDownloader

        with self._said("fetch"), suppress(SystemExit):  # Barman's way to say that it is not there
            CloudWalDownloader(self._cloud(), self.server).download_wal(name, str(to), no_partial=True)
            return True
        return False

    def _fetch_unfinished(self, name: str, to: Path) -> bool:
        with self._said("fetch"), suppress(Missing):
            to.write_bytes(self._read(f"{UNFINISHED}/{name}", COMPRESSION))
            return True
        return False

    def grown(self, name: str) -> str:
        """Another text each time that the unfinished segment has grown.

        :raises Missing: when there is none of this name.
        """
        return self.stat(f"{UNFINISHED}/{name}").etag

    def stat(self, name: str) -> Stat:
        """What the store says of an object.

        :raises Missing: when there is none of this name.
        """
        with self._said("list"):
            found = self.place.stat(self._cloud(), self._key(name))
        if found is None:
            raise Missing(f"no {name} in the store")
        return found

    def push_unfinished(self, path: Path, length: int) -> None:
        """Save the first bytes of a segment that is still being written; the rest is zeros, which end a recovery."""
        from barman.clients.cloud_compression import compress

        with path.open("rb") as segment:
            data = segment.read(length)
        with self._said("push unfinished"):
            packed = compress(io.BytesIO(data.ljust(wal.SEGMENT, b"\0")), COMPRESSION, None)
            self._cloud().upload_fileobj(packed, self._key(f"{UNFINISHED}/{path.name}"))

    def unfinished(self) -> list[str]:
        """Names of the unfinished segments."""
        return [name for key in self._list(f"{UNFINISHED}/") if wal.parse(name := Path(key).name)]

    def drop_unfinished(self, names: list[str]) -> None:
        """Delete them: the whole segments are there."""
        with self._said("delete"):
            self._cloud().delete_objects([self._key(f"{UNFINISHED}/{name}") for name in names])

    def wal_files(self) -> set[str]:
        """Names of all whole WAL segments, and of the timelines' history files."""
        names = {Path(key).name for key in self._list("wals/")}
        return {name[:24] for name in names if wal.whole(name)} | {name[:16] for name in names if ".history" in name}

    def has(self, segment: str) -> bool:
        """Whether the whole segment is there."""
        return any(wal.whole(Path(key).name) for key in self._list(f"wals/{segment[:16]}/{segment}"))

    def history(self, timeline: int) -> str:
        """A timeline's history file; empty where there is none, as for the first one."""
        with suppress(Missing):
            return self.content(f"{timeline:08X}.history").decode()
        return ""

    def content(self, name: str) -> bytes:
        """A WAL file, as :meth:`fetch` has it."""
        with tempfile.TemporaryDirectory() as folder:
            self.fetch(name, to := Path(folder, name))
            return to.read_bytes()

    def read(self, name: str) -> dict[str, Any] | None:
        """A JSON document of our own; None where there is none."""
        try:
            found: dict[str, Any] = json.loads(self._read(name))
        except Missing:
            return None
        return found

    def write(self, name: str, document: Mapping[str, Any]) -> None:
        """Replace a JSON document of our own."""
        with self._said("write"):
            self._cloud().upload_fileobj(io.BytesIO(json.dumps(document, sort_keys=True).encode()), self._key(name))

    def backups(self) -> list[Backup]:
        """Every base backup, the oldest first, those that failed too. The log has their order: a clock may have been wrong."""
        from barman.cloud import CloudBackupCatalog
        from barman.infofile import BackupInfo

        with self._said("list"):
            catalog = CloudBackupCatalog(self._cloud(), self.server)
            found = catalog.get_backup_list()
        for id in catalog.unreadable_backups:  # Barman leaves them out, whether they are damaged or the store failed for a moment
            try:
                text = self._read(f"base/{id}/backup.info")
            except Missing:  # it is being made
                continue
            with suppress(Exception):  # a damaged one must not hide the others
                info = BackupInfo(id)
                info.load(file_object=io.BytesIO(text))
                found[id] = info
        return sorted((described(id, info) for id, info in found.items()), key=lambda each: (each.begin_wal[8:], each.id))

    def has_files(self, backup: str) -> bool:
        """Whether there is the base backup itself, and not only its description."""
        return any(Path(key).name.startswith("data.tar") for key in self._list(f"base/{backup}/"))

    def servers(self) -> list[str]:
        """The archives beside this one, this one included."""
        with self._said("list"):
            folder = f"{self.place.folder}/"
            return sorted(key[len(folder) :].strip("/") for key in self._cloud().list_bucket(folder) if key.endswith("/"))

    def backup(self, socket_dir: str, user: str) -> None:
        """Make a base backup of the running server."""
        where = ["-h", socket_dir, "-U", user, "-d", "postgres", "--immediate-checkpoint", "--snappy", "-J", "2"]
        self._run("barman-cloud-backup", *self.place.options(writes=True), *where, self.place.url, self.server)

    def restore(self, backup: str, to: Path) -> None:
        """Write a base backup's files into a folder."""
        self._run("barman-cloud-restore", *self.place.options(), self.place.url, self.server, backup, str(to), launcher=BUFFERED)
        to.chmod(0o700)  # PostgreSQL takes no other

    def expire(self, kept: Iterable[Backup]) -> None:
        """Delete what is older than all these backups, and the WAL before them.

        Barman keeps what failed or was broken off, and all WAL of its timeline, for ever. And it would count backups that cannot be restored.
        """
        oldest = min(each.id for each in kept)  # Barman orders by name, which is the time of a clock that may have been wrong
        folder, done = self._key("base/"), {each.id for each in self.backups() if each.done}
        ids = {key: key[len(folder) :].partition("/")[0] for key in self._list("base/")}
        with self._said("delete"):
            self._cloud().delete_objects([key for key, id in ids.items() if id < oldest and id not in done])
        newer = {id for id in ids.values() if id >= oldest}  # Barman counts no failed ones, so with them it keeps a few more
        policy = ["--retention-policy", f"REDUNDANCY {len(newer)}"]
        self._run("barman-cloud-backup-delete", *self.place.options(), *policy, self.place.url, self.server)

    def _run(self, program: str, *arguments: str, launcher: Iterable[str] = ()) -> None:
        found = shutil.which(program)
        if found is None:
            raise StoreError(f"the image has no {program}")
        with surroundings(self.place.environment()):
            environment = {name: value for name, value in os.environ.items() if name != "PYTHONPATH"}
        launcher = LAUNCHER if isinstance(self.place, Volume) else launcher
        done = subprocess.run([*launcher, found, *arguments], capture_output=True, text=True, check=False, env=environment)
        if done.returncode:
            said = [line for line in (done.stderr + done.stdout).splitlines() if line.strip()]
            raise StoreError(f"{program} ended with {done.returncode}: {said[-1] if said else 'no message'}")

    def _key(self, name: str) -> str:
        return f"{self.place.folder}/{self.server}/{name}".lstrip("/")  # the folder may be empty

    def _list(self, prefix: str) -> list[str]:
        with self._said("list"):
            return list(self._cloud().list_bucket(self._key(prefix), delimiter=""))

    def _read(self, name: str, compression: str = "") -> bytes:
        from barman.clients.cloud_compression import decompress_to_file

        with self._said("read"):
            stream = self._cloud().remote_open(self._key(name))
            if stream is None:
                raise Missing(f"no {name} in the store")
            with tempfile.TemporaryFile() as whole:
                if compression:
                    decompress_to_file(stream, whole, compression)
                else:
                    shutil.copyfileobj(stream, whole)  # Barman's stream for Azure cannot read to the end at once
                whole.seek(0)
                return whole.read()

    def _cloud(self) -> Any:
        """Barman's client. One for each thread: boto3's resources are not safe to share."""
        if not hasattr(self._threads, "cloud"):
            with surroundings(self.place.environment()):
                self._threads.cloud = self.place.connect()
        return self._threads.cloud

    @contextmanager
    def _said(self, doing: str) -> Iterator[None]:
        """Every failure of Barman and the provider's library as our own error. Their texts name buckets, keys of objects and codes, never a credential."""
        try:
            yield
        except StoreError:
            raise
        except Exception as error:  # noqa: BLE001  # the libraries have no common class for their errors
            kind = Away if self.place.is_away(error) else StoreError
            raise kind(f"{doing}: {type(error).__name__}: {str(error)[:300]}") from None
