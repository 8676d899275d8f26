"""Barman Cloud's interface of a cloud provider, for a folder. Barman has none, and no way to add one to its commands.

``python3 volume_provider.py barman-cloud-backup …`` runs such a command with it.
"""

# pyright: reportMissingImports=false, reportMissingModuleSource=false
# The image of the container has these packages.
from __future__ import annotations

import os
import shutil
import sys
import uuid
from collections.abc import Iterator
from contextlib import suppress
from importlib import import_module
from pathlib import Path
from typing import Any, BinaryIO

from barman.clients.cloud_compression import decompress_to_file
from barman.cloud import CloudInterface, DecompressingStreamingIO


class Provider(CloudInterface):  # type: ignore[misc]  # Barman has no types
    """Each object is a file, and is there whole or not at all. What is being written lies beside it, with a dot before its name."""

    MAX_CHUNKS_PER_FILE, MIN_CHUNK_SIZE, MAX_ARCHIVE_SIZE, MAX_DELETE_BATCH_SIZE = 10000, 5 << 20, 1 << 40, 1000  # as for S3
    bucket_exists = True

    def __init__(self, root: Path, folder: str) -> None:
        super().__init__(root.as_uri(), jobs=1)
        self.root, self.path = root, folder

    def list_bucket(self, prefix: str = "", delimiter: str = "/") -> Iterator[str]:
        folder, _, begin = prefix.rpartition("/")
        try:
            found = sorted(path for path in (self.root / folder).iterdir() if path.name.startswith(begin))
        except FileNotFoundError:
            return
        for path in found:
            key = str(path.relative_to(self.root))
            if not path.is_dir():
                yield key
            else:
                yield from [f"{key}/"] if delimiter else self.list_bucket(f"{key}/", delimiter)

    def remote_open(self, key: str, decompressor: Any = None) -> Any:
        try:
            file = (self.root / key).open("rb")
        except FileNotFoundError:
            return None
        return DecompressingStreamingIO(file, decompressor) if decompressor else file

    def download_file(self, key: str, dest_path: str, decompress: str | None) -> None:
        with (self.root / key).open("rb") as file, Path(dest_path).open("wb") as to:
            if decompress:
                decompress_to_file(file, to, decompress)
            else:
                shutil.copyfileobj(file, to)

    def upload_fileobj(self, fileobj: BinaryIO, key: str, override_tags: object = None) -> None:
        upload = self.create_multipart_upload(key)
        self._upload_part(upload, key, fileobj, 1)
        self._complete_multipart_upload(upload, key, [])

    def create_multipart_upload(self, key: str) -> Path:
        (self.root / key).parent.mkdir(parents=True, exist_ok=True)
        return (self.root / key).with_name(f".{uuid.uuid4()}")

    def _upload_part(self, upload_metadata: Path, key: str, body: BinaryIO, part_number: int) -> dict[str, int]:
        """There is one job, so the parts come in their order."""
        try:
            with upload_metadata.open("ab") as file:
                shutil.copyfileobj(body, file)
                file.flush()
                os.fsync(file.fileno())
        except OSError:  # the volume may be full
            self._abort_multipart_upload(upload_metadata, key)
            raise
        return {"PartNumber": part_number}

    def _complete_multipart_upload(self, upload_metadata: Path, key: str, parts_metadata: object) -> None:
        upload_metadata.replace(self.root / key)

    def _abort_multipart_upload(self, upload_metadata: Path, key: str) -> None:
        upload_metadata.unlink(missing_ok=True)

    def _delete_objects_batch(self, paths: list[str], **_: object) -> None:
        for key in paths:
            (self.root / key).unlink(missing_ok=True)
            with suppress(OSError):  # unless it has more
                (self.root / key).parent.rmdir()

    def get_prefixes(self, prefix: str) -> list[str]:
        """None: Barman then deletes one object after the other."""
        return []

    def _not_needed(self, *_: object) -> bool:
        return True

    test_connectivity = _check_bucket_existence = _create_bucket = _reinit_session = delete_under_prefix = _not_needed


if __name__ == "__main__":
    command: Any = import_module(Path(sys.argv[1]).name.replace("barman-", "barman.clients.").replace("-", "_"))
    command.get_cloud_interface = lambda _config: Provider(Path(os.environ["SOS_VOLUME_ROOT"]), os.environ["SOS_VOLUME_FOLDER"])
    command.main(sys.argv[2:])
