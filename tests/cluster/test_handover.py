"""Two clusters hand a database over to each other, with a writer that counts what was acknowledged."""

from __future__ import annotations

import re
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from sos_constructs import Promotion

import pytest

from tests.cluster import deploy, kube
from tests.cluster.archived import apply, good_backups
from tests.cluster.breakable import Breakable
from tests.cluster.installation import Installation
from tests.object_store import ObjectStore

FIRST, SECOND, ALONE = "handover-first", "handover-second", "handover-alone"
TWO: dict[str, Any] = {"instances": 2}


def leader(database: Installation) -> str:
    """The member that has the lock, once everybody else streams from it."""
    members = database.cluster()
    leaders = [str(each["name"]) for each in members if each["role"] in ("leader", "standby_leader")]
    assert len(members) == database.instances, members
    assert len(leaders) == 1, members
    assert all(each["state"] == "streaming" for each in members if each["name"] != leaders[0]), members
    return leaders[0]


def rows(database: Installation, pod: str) -> set[int]:
    return {int(row[0]) for row in database.sql(pod, "SELECT n FROM t")}


@contextmanager
def writing(database: Installation, first: int) -> Iterator[list[int]]:
    """Write one row after the other, beside the block. The list has those that were acknowledged."""
    done: list[int] = []
    over = threading.Event()
    pod = leader(database)

    def write() -> None:
        number = first
        while not over.is_set():
            number += 1
            said = database.try_exec(pod, f"{database.image.bin_dir}/psql", "-XqAt", "-c", f"INSERT INTO t VALUES ({number}) RETURNING n", container="postgres")
            if said.returncode == 0 and said.stdout.strip() == str(number):
                done.append(number)

    thread = threading.Thread(target=write)
    thread.start()
    try:
        yield done
    finally:
        over.set()
        thread.join()


def hand_over(source: Installation) -> str:
    """As a user does it. Returns the token."""
    command = [sys.executable, "-m", "sos_constructs.cli", "dr", "handover", "-n", source.namespace, "--yes"]
    said = subprocess.run(command, capture_output=True, text=True, timeout=400, check=False)
    assert said.returncode == 0, said.stderr
    found = re.search(r"after='(\S+)'", said.stdout)
    assert found, said.stdout
    return found[1]


def take_over(source: Installation, target: Installation, store: ObjectStore, follows: str, first: int, figure: list[str]) -> None:
    """Hand over while somebody writes, and compare."""
    with writing(source, first) as acknowledged:
        kube.poll("some rows", lambda: len(acknowledged) > 5, 60)
        began = time.monotonic()
        token = hand_over(source)
        known = time.monotonic()
        apply(target.namespace, store, **TWO, standby_of={"of": follows, "promote": Promotion(after=token)})
        pod = leader(target)
        kube.poll("it takes writes", lambda: target.sql(pod, "INSERT INTO t VALUES (0) RETURNING n"), 300, 1)
        over = time.monotonic()
    missing = {*acknowledged} - rows(target, pod)
    assert not missing
    took = f"the token after {known - began:.0f} s, writes {over - known:.0f} s after the promotion was applied"
    figure.append(f"planned hand-over: {took}; {len(acknowledged)} rows were acknowledged meanwhile, and 0 lost")
    kube.poll("it saves itself", lambda: good_backups(target), 300, 3)


def come_back(source: Installation, target: Installation, store: ObjectStore, figure: list[str]) -> None:
    """The former source follows with the data that it has."""
    inodes = {pod: source.exec(pod, "stat", "-c", "%i", "/pgdata/data/PG_VERSION") for pod in source.pod_names}
    began = time.monotonic()
    apply(source.namespace, store, **TWO, standby_of={"of": f"{target.namespace}/postgres"})
    wanted = rows(target, leader(target))
    kube.poll("all members of the former source have all rows", lambda: all(rows(source, pod) >= wanted for pod in source.pod_names), 600, 2)
    kube.poll("and follow", lambda: leader(source), 300, 2)
    assert {pod: source.exec(pod, "stat", "-c", "%i", "/pgdata/data/PG_VERSION") for pod in source.pod_names} == inodes, "somebody was copied"
    figure.append(f"planned hand-over: the former source follows {time.monotonic() - began:.0f} s after that was applied, its pods replaced, nothing copied")


@pytest.mark.release
def test_there_and_back(store: ObjectStore, tool: Breakable | None, figure: list[str]) -> None:
    for namespace in (FIRST, SECOND):
        deploy.prepare(namespace, tool)
    secret = kube.get("secret", "postgres-credentials", "-n", FIRST)
    kube.apply([{**secret, "metadata": {"name": "postgres-credentials", "namespace": SECOND}}])
    first = apply(FIRST, store, **TWO)
    first.wait_healthy()
    kube.poll("a good backup", lambda: good_backups(first), 300, 2)
    first.sql(leader(first), "CREATE TABLE t (n int)")
    second = apply(SECOND, store, **TWO, standby_of={"of": f"{FIRST}/postgres"})
    kube.poll("both members follow", lambda: leader(second), 400, 2)

    take_over(first, second, store, f"{FIRST}/postgres", 1000, figure)
    come_back(first, second, store, figure)
    take_over(second, first, store, f"{SECOND}/postgres", 2000, figure)
    for namespace in (FIRST, SECOND):
        deploy.begin_removal(namespace)


@pytest.mark.release
def test_writes_come_back(store: ObjectStore, tool: Breakable | None, figure: list[str]) -> None:
    """Nobody finishes a hand-over; somebody lifts a fence."""
    deploy.prepare(ALONE, tool)
    database = apply(ALONE, store, instances=1)
    database.wait_healthy()
    kube.poll("a good backup", lambda: good_backups(database), 300, 2)

    def takes_writes() -> bool:
        return database.sql("postgres-0", "SELECT NOT pg_is_in_recovery()") == [["t"]]

    database.exec("postgres-0", "python3", "-m", "agent", "handover", "begin", container="agent", seconds=100)
    began = time.monotonic()
    kube.poll("no more writes", lambda: not takes_writes(), 60)
    kube.poll("writes again", takes_writes, 400)
    figure.append(f"planned hand-over: the source takes writes again {time.monotonic() - began:.0f} s after one that nobody finished")

    fence = """import json, sys; from agent import fencing, __main__ as run
run.reports.VERBS["tell"] = lambda archive, _: {"told": fencing.tell(archive.store(), "sos-dr/postgres", "read-only")}
sys.exit(run.main(["tell"]))"""
    database.exec("postgres-0", "python3", "-c", fence, container="archive", seconds=60)
    kube.poll("the fence ends the writes", lambda: not takes_writes(), 120)
    time.sleep(30)  # as long as the agent believes what the container said last
    command = [sys.executable, "-m", "sos_constructs.cli", "dr", "cancel", "-n", ALONE]
    said = subprocess.run(command, capture_output=True, text=True, timeout=200, check=False)
    assert said.returncode == 0, said.stderr
    kube.poll("writes after the fence", takes_writes, 120)
    deploy.begin_removal(ALONE)
