"""Servers that tests and tools start end with them, also when those fail."""

from __future__ import annotations

import subprocess
from contextlib import contextmanager, suppress
from pathlib import Path

from tests.object_store import running_store
from tests.postgres_live.archives import archives
from tests.postgres_live.servers import running_servers


def test_a_failure_leaves_no_server_behind():
    folders: list[Path] = []
    processes: list[subprocess.Popen[bytes]] = []
    with (
        suppress(KeyboardInterrupt),
        contextmanager(running_servers)() as make,
        contextmanager(running_store)() as store,
        archives() as archive_of,
    ):
        server = make()
        folders += [server.data_dir, archive_of(server).home]
        processes += store.processes
        raise KeyboardInterrupt
    assert [folder.exists() for folder in folders] == [False, False]
    assert [process.poll() is None for process in processes] == [False]
