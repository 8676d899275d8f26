"""How the inputs and the executor reach the API server, this pod's Patroni and its server."""

from __future__ import annotations

import json
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from sos_constructs.runtime.kube_api import Kube

from .dcs import Dcs
from .patroni_api import Patroni, of_member
from .psql import Psql, of_patroni


@dataclass(frozen=True)
class Clients:
    """All come from Patroni's configuration file, not from the mounted files: a mistake in those must not keep a server closed."""

    kube: Kube
    config: dict[str, Any]
    folder: Path
    """Where that file is, with the fence's file and the marks for the first process."""

    @classmethod
    def read(cls, kube: Kube, patroni_file: Path) -> Clients:
        """With the passwords and certificates that Patroni has now."""
        return cls(kube, json.loads(patroni_file.read_text()), patroni_file.parent)

    @property
    def dcs(self) -> Dcs:
        return Dcs(self.kube, self.config["scope"])

    @property
    def patroni(self) -> Patroni:
        return of_member(self.config, "127.0.0.1", own=True)

    @property
    def psql(self) -> Psql:
        return of_patroni(self.config)
