"""A mounted volume in place of a bucket."""

from __future__ import annotations

import sys
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .place import Stat

LAUNCHER = sys.executable, "-P", str(Path(__file__).with_name("volume_provider.py"))
"""Starts Barman's commands so that they know a volume."""


@dataclass(frozen=True)
class Volume:
    """:class:`~.place.Place` there."""

    root: Path
    folder: str

    @classmethod
    def read(cls, declared: Mapping[str, str], credentials: Path) -> Volume:
        """It is mounted where other stores have their Secret."""
        return cls(credentials, declared["folder"])

    @property
    def url(self) -> str:
        return f"file://{self.root}/{self.folder}"

    def environment(self) -> dict[str, str]:
        return {"SOS_VOLUME_ROOT": str(self.root), "SOS_VOLUME_FOLDER": self.folder}

    def options(self, *, writes: bool = False) -> list[str]:
        return []

    def connect(self) -> Any:
        from .volume_provider import Provider

        return Provider(self.root, self.folder)

    def stat(self, cloud: Any, key: str) -> Stat | None:
        try:
            found = (self.root / key).stat()
        except FileNotFoundError:
            return None
        return Stat(f"{found.st_ino}-{found.st_mtime_ns}", found.st_mtime)

    def is_away(self, error: Exception) -> bool:
        return False
