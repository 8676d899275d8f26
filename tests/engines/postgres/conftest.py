"""Patroni's own tables, to compare ours with."""

from __future__ import annotations

import os
from importlib import import_module
from typing import Any

import pytest


@pytest.fixture(scope="session", autouse=True)
def _umask_stays() -> None:
    """The first import of Patroni changes it for the whole process."""
    umask = os.umask(0o022)
    import_module("patroni.file_perm")
    os.umask(umask)


@pytest.fixture(scope="session")
def patroni_options() -> dict[str, Any]:
    """By setting that Patroni passes on the command line: its default, its validator, the version."""
    from patroni.postgresql.config import ConfigHandler

    return dict(ConfigHandler.CMDLINE_OPTIONS)


@pytest.fixture(scope="session")
def patroni_store_names() -> set[str]:
    """The ends of the names of the ConfigMaps that Patroni keeps its state in."""
    from patroni.dcs import AbstractDCS

    return {getattr(AbstractDCS, f"_{name}") for name in ("CONFIG", "FAILOVER", "LEADER", "SYNC")}
