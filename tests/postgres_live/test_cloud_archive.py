"""Backups in Google Cloud Storage, Azure Blob Storage and a volume: the real PostgreSQL and Barman Cloud, and emulators of the clouds."""

from __future__ import annotations

import json
import os
import subprocess
from collections.abc import Iterator
from pathlib import Path
from zipfile import ZipFile

import pytest

from tests.cloud_stores import ACCOUNT, CloudStore, azure, google, needs_libraries, volume
from tests.object_store import PROGRAMS, answering
from tests.ports import free_port
from tests.postgres_live.archives import ALONE, CODE, NEVER, Archive, archives, has_backups, reaches_now, restored, saving, wait
from tests.postgres_live.servers import Postgres, PostgresFactory

CLOUDS = [pytest.param(each, marks=pytest.mark.deep, id=each.__name__) for each in (google, azure)]


@pytest.fixture(scope="module", params=[*CLOUDS, volume])
def store(request: pytest.FixtureRequest) -> Iterator[CloudStore]:
    needs_libraries()
    with request.param() as running:
        yield running


@pytest.fixture(scope="module")
def saved(store: CloudStore, postgres_factory: PostgresFactory) -> Iterator[tuple[Postgres, Archive]]:
    with archives() as make:
        server = postgres_factory()
        yield server, saving(make, server, store, "elsewhere")


def test_saved_and_restored(saved: tuple[Postgres, Archive], store: CloudStore, postgres_factory: PostgresFactory) -> None:
    server, archive = saved
    server.psql("CREATE TABLE t AS SELECT generate_series(1, 1000) AS n; SELECT pg_switch_wal()")
    wait(lambda: server.psql("SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name ~ 'ready'") == "0", archive)
    assert archive.say("verify")["whole"]
    with archives() as make:
        other = postgres_factory()
        back = make(other)
        back.declare(store, cluster={}, identity="new", restore={"target": {"kind": "latest", "value": "", "backup": ""}})
        restored(back, other)
        assert other.psql("SELECT count(*) FROM t") == "1000"


def test_a_moment_in_the_unfinished_segment(saved: tuple[Postgres, Archive], store: CloudStore, postgres_factory: PostgresFactory) -> None:
    server, archive = saved
    server.psql("CREATE TABLE last AS SELECT generate_series(1, 1000) AS n")
    wait(reaches_now(archive, server), archive)
    with archives() as make:
        other = postgres_factory()
        back = make(other)
        back.declare(store, cluster={}, identity="new", restore={"target": {"kind": "latest", "value": "", "backup": ""}})
        restored(back, other)
        assert other.psql("SELECT count(*) FROM last") == "1000"


def test_what_is_too_old_is_deleted(saved: tuple[Postgres, Archive], store: CloudStore) -> None:
    """With the segments that only the old backup needed."""
    server, archive = saved
    before = archive.say("verify")["backups"]
    archive.declare(store, cluster=ALONE, identity="elsewhere", schedule=NEVER, days=0, least=1)
    archive.say("now")
    server.psql("CREATE TABLE later (n int); SELECT pg_switch_wal()")

    def replaced() -> bool:
        left = [each["id"] for each in archive.say("verify")["backups"]]
        return len(left) == 1 and left[0] != before[0]["id"]

    wait(replaced, archive)
    assert has_backups(archive)()
    assert archive.say("verify")["whole"]


ASK = """
import json, os, sys
from pathlib import Path
from agent.store import Store, place
for address in sys.argv[3:]:
    os.environ["STORAGE_EMULATOR_HOST"] = address
    declared = {name: value.replace("ADDRESS", address) for name, value in json.loads(sys.argv[1]).items()}
    try:
        print(Store(place(declared, Path(sys.argv[2])), "one").read("claim.json"))
    except Exception as error:
        print(type(error).__name__)
"""


@pytest.mark.parametrize("store", CLOUDS, indirect=True)
def test_a_store_that_is_away_is_no_empty_store(store: CloudStore, tmp_path: Path) -> None:
    """A recovery waits for it. It would take a missing segment for the end of the log."""
    for key, value in store.keys.items():
        (tmp_path / key).write_text(value)
    with ZipFile(CODE) as code:
        code.extractall(tmp_path / "code")
    place = {**store.place, "folder": "a"} | ({"endpoint": f"ADDRESS/{ACCOUNT}"} if "endpoint" in store.place else {})
    with answering(503) as broken, answering(403) as refusing:
        command: list[str | Path] = [PROGRAMS / "python", "-c", ASK, json.dumps(place), tmp_path, f"http://127.0.0.1:{free_port()}", broken, refusing]
        environment = {**os.environ, "PYTHONPATH": str(tmp_path / "code")}
        done = subprocess.run(command, env=environment, cwd=tmp_path, stdout=subprocess.PIPE, text=True, timeout=200, check=True)
    assert done.stdout.split() == ["Away", "Away", "StoreError"]
