"""Each patch in docs/upstream applies, mends its fault, and is still needed."""

from __future__ import annotations

import shutil
import subprocess
import sysconfig
from pathlib import Path

import pytest

from tests.patroni_contract.conftest import TTL, Members, path_of
from tests.programs import ROOT
from tests.waiting import until

pytestmark = pytest.mark.parametrize("patched", [False, True], ids=["as released", "patched"])
HOUR = 3600


@pytest.fixture
def folder(version: str, patched: bool, tmp_path: Path) -> str:
    if not patched:
        return path_of(version)
    shutil.copytree(Path(path_of(version) or sysconfig.get_path("purelib"), "patroni"), tmp_path / "patroni")
    subprocess.run(["git", "apply", *sorted(ROOT.glob("docs/upstream/*.patch"))], cwd=tmp_path, check=True)
    return str(tmp_path)


def test_all_readers_wake_when_the_cache_is_ready(members: Members, patched: bool):
    patroni = members.join("postgres-0")
    patroni.leader()
    story = f"""
import threading, time
answers, listed = threading.Event(), dcs._kinds._list
dcs._kinds._list = lambda: answers.wait() and listed()
dcs._pods._list = threading.Event().wait
dcs._pods.is_ready = lambda: True
dcs._retry.deadline = {HOUR}
while dcs._kinds.is_ready():
    dcs._kinds.kill_stream()
    time.sleep(0.01)
readers = [threading.Thread(target=dcs.get_cluster, daemon=True) for _ in range(2)]
for reader in readers:
    reader.start()
"""
    patroni.do(f"exec({story!r}, globals())")
    until(lambda: patroni.do("len(dcs._condition._waiters)") == 2)
    patroni.do("answers.set()")
    until(lambda: not patroni.do("all(reader.is_alive() for reader in readers)"))
    assert patroni.do("len(dcs._condition._waiters)") == (0 if patched else 1)


def test_a_standby_sleeps_no_longer_than_the_lock_lasts(members: Members, patched: bool):
    primary, standby = members.join("postgres-0"), members.join("postgres-1")
    primary.writes("dcs.attempt_to_acquire_leader()")
    standby.sees("cluster.leader and cluster.leader.name", "postgres-0")
    standby.do("setattr(dcs.event, 'wait', lambda seconds: globals().update(slept=seconds))")
    standby.do(f"dcs.watch(dcs.cluster.leader.version, {HOUR})")
    assert (standby.do("slept") <= TTL) is patched
