"""During a rolling update members of two releases run side by side: what one writes, the other reads, and the configuration of one starts the other."""

from __future__ import annotations

import importlib
import json
import subprocess
import sys
from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from sos_constructs.engines.postgres.agent import dcs
from sos_constructs.engines.postgres.agent import members as serving
from sos_constructs.engines.postgres.agent.__main__ import ACTIONS
from sos_constructs.engines.postgres.agent.entry import patroni_process
from sos_constructs.engines.postgres.agent.executor import pg_hba as fence
from sos_constructs.engines.postgres.agent.executor.api_server import write
from sos_constructs.engines.postgres.failover import FastFailover
from sos_constructs.runtime.actions import Actions
from sos_constructs.secrets.certificates import DevelopmentCa

import pytest

from tests.engines.postgres.agent import before
from tests.engines.postgres.example import spec
from tests.engines.postgres.fast.world import FakeApi
from tests.engines.postgres.mounted import certificate, environment, mount


class TodaysStore:
    """Today's patches and their executor, under the names that the release before has for them."""

    def __init__(self, api: Any, scope: str, role_label: str) -> None:
        read = dcs.Dcs(api, scope)
        self.lock, self.address = read.lock, read.address
        self.strike_off = lambda pod: write(api, serving.remove_member(api.metadata(f"pods/{pod}"), role_label))
        self._write = partial(write, api)

    def __getattr__(self, name: str) -> Callable[..., None]:
        names = {"release": "expire_leader", "renew": "update_leader", "touch": "touch_leader", "vacate": "delete_leader", "pass_on": "take_leader"}
        return lambda *arguments: self._write(getattr(dcs, names.get(name, name))(*arguments))


TODAY = SimpleNamespace(fence=fence, lock_store=SimpleNamespace(Store=TodaysStore), patroni_process=patroni_process, serving=serving)


@pytest.fixture(scope="module")
def release_before(tmp_path_factory: pytest.TempPathFactory) -> Iterator[SimpleNamespace]:
    """Its modules, as a package of another name; its folder is ``folder``."""
    folder = tmp_path_factory.mktemp("release") / "agent_before"
    folder.mkdir()
    for name, text in before.files().items():
        (folder / name).write_text(text)
    with pytest.MonkeyPatch.context() as patch:
        patch.syspath_prepend(str(folder.parent))
        modules = {name: importlib.import_module(f"agent_before.{name}") for name in vars(TODAY)}
        yield SimpleNamespace(**modules, folder=folder)
        for name in [name for name in sys.modules if name.partition(".")[0] == "agent_before"]:
            del sys.modules[name]


@pytest.fixture(params=["today's writes", "the one before writes"])
def pair(request: pytest.FixtureRequest, release_before: SimpleNamespace) -> tuple[Any, Any]:
    """Who writes, and who reads."""
    return (TODAY, release_before) if request.param == "today's writes" else (release_before, TODAY)


def store(release: Any, api: FakeApi) -> Any:
    return release.lock_store.Store(api, "pg", "role")


CHANGES: dict[str, Callable[[Any, Any], object]] = {
    "flag": lambda store, lock: store.flag(lock, "pg-1"),
    "release": lambda store, lock: store.release(lock),
    "renew": lambda store, lock: store.renew(lock),
    "touch": lambda store, lock: store.touch(lock),
    "vacate": lambda store, lock: store.vacate(lock),
    "pass on": lambda store, lock: store.pass_on(lock, "pg-1"),
}
"""All that an agent writes on the lock."""


@pytest.mark.parametrize("change", CHANGES)
def test_what_one_writes_on_the_lock_the_other_reads(pair: tuple[Any, Any], change: str):
    writer, reader = pair
    api = FakeApi()
    api.set("configmaps/pg-leader", leader="pg-0", renewTime="r1", ttl="20")

    def read(release: Any) -> tuple[object, ...]:
        lock = store(release, api).lock()
        return lock.holder, lock.renewed, lock.released, lock.flags, lock.touches

    before_it = read(reader)
    CHANGES[change](store(writer, api), store(writer, api).lock())
    assert read(reader) == read(writer)
    assert read(reader) != before_it, "the reader sees that something has changed"


def test_a_member_that_one_struck_off_the_other_knows_as_such(pair: tuple[Any, Any]):
    writer, reader = pair
    api = FakeApi()
    api.set("pods/pg-0", status='{"api_url":"https://pg-0","conn_url":"postgres://10.0.0.1:5432/postgres"}')
    api.labels["pods/pg-0"] = {"role": "primary", **dict.fromkeys(writer.serving.OUT, "database")}
    store(writer, api).strike_off("pg-0")
    assert api.labels["pods/pg-0"].items() >= {name: value for name, value in reader.serving.OUT.items() if value is not None}.items()
    assert store(reader, api).address("pg-0") == "10.0.0.1"
    changed = dict(api.notes["pods/pg-0"]), dict(api.labels["pods/pg-0"])
    store(reader, api).strike_off("pg-0")
    assert (api.notes["pods/pg-0"], api.labels["pods/pg-0"]) == changed, "there is nothing left to do"


def test_what_one_did_to_its_member_the_other_counts(release_before: SimpleNamespace, tmp_path: Path):
    """On the volume, which a new pod takes over."""
    file, before_it = tmp_path / "actions.json", importlib.import_module("agent_before.actions")
    assert set(ACTIONS) <= set(before_it.KINDS)
    todays, earlier = (lambda: Actions(file, ACTIONS)), (lambda: before_it.Actions(file))
    for writer, reader, moment in ((todays, earlier, 1000.0), (earlier, todays, 2000.0)):
        for number, kind in enumerate(ACTIONS):
            writer().note(kind, moment + number)
            assert reader().last(kind) == moment + number


@pytest.mark.parametrize("options", [{}, {"failover": FastFailover(), "synchronous_mode_strict": True}], ids=["plain", "failover"])
def test_the_release_before_starts_with_todays_configuration(release_before: SimpleNamespace, tmp_path: Path, options: dict[str, Any]):
    """The ConfigMap with settings reaches old pods too: what its agent renders from it is what today's does, hooks included."""
    made, rendered = spec(**options), []
    for package in ("agent_before", "sos_constructs.engines.postgres.agent"):
        folder = tmp_path / package
        folder.mkdir()
        member = mount(folder, made, certificate(DevelopmentCa(datetime.now(UTC))))
        path = f"{release_before.folder.parent}:{Path(__file__).resolve().parents[4]}"
        variables = environment(member, 0) | {"PYTHONPATH": path, "SOS_CERTIFICATES_DIR": str(folder / "certificates")}
        done = subprocess.run([sys.executable, "-m", package, "render"], env=variables, cwd=folder, capture_output=True, text=True, timeout=60)
        assert (done.returncode, done.stderr) == (0, ""), done.stdout
        rendered.append(json.loads(member.patroni_file.read_text().replace(str(folder), "…")))
    assert rendered[0] == rendered[1]
    hook = rendered[0]["postgresql"]["before_stop"]
    assert "/opt/sos && exec python3 -B -m agent.before_stop" in hook, "where both releases have it"
    assert (release_before.folder / "before_stop.py").exists()
