"""Databases on a cluster that save themselves to an S3 server on this machine, or are made of what another one saved."""

from __future__ import annotations

import json
import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime, timedelta
from typing import Any

from sos_constructs import S3, SPILO, Backup, Drill, HaPostgres, Restore, SecretHandle, SosNamespace, SosSecrets, StandbyOf, Volume

import cdk8s
import pytest

from tests.cluster import deploy, kube
from tests.cluster.breakable import Breakable
from tests.cluster.installation import Installation
from tests.object_store import KEYS, ObjectStore, running_store

ADDRESS = "10.250.0.1"
"""Where the pods of the breakable cluster reach this machine."""


def pods_store(tool: Breakable | None) -> Iterator[ObjectStore]:
    """A store that pods reach."""
    if tool is None:
        pytest.skip("pods must reach an S3 server on this machine")
    yield from running_store(ADDRESS)


@contextmanager
def prepared(namespace: str, tool: Breakable | None) -> Iterator[str]:
    """An empty namespace for a while."""
    deploy.prepare(namespace, tool)
    try:
        yield namespace
    finally:
        deploy.begin_removal(namespace)


def login(credentials: SecretHandle, namespace: str) -> dict[str, Any]:
    """The Secret with which pods log in at the store."""
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": credentials.name, "namespace": namespace}, "stringData": KEYS}


def apply(namespace: str, store: ObjectStore | Volume, *, saves: bool | None = None, folder: str = "postgres", **options: Any) -> Installation:
    """A database beside the reference app, with the Secrets that it needs.

    :param saves: whether it has the option ``backup``. Default: unless it is restored.
    """
    chart = cdk8s.Chart(cdk8s.Testing.app(), namespace, namespace=namespace, disable_resource_name_hashes=True)
    SosNamespace(chart, "foundation", name=namespace, create_priority_classes=False)
    secrets = SosSecrets(chart, "secrets")
    place = store if isinstance(store, Volume) else S3(credentials=secrets.object_storage, endpoint=store.endpoint, folder=folder)
    if "standby_of" in options:
        options["standby_of"] = StandbyOf(store=place, **options["standby_of"])
    if "restore" in options:
        options["restore"] = Restore(store=place, **options["restore"])
    if saves or (saves is None and "restore" not in options):
        options["backup"] = Backup(store=place, rpo=timedelta(seconds=5), drill=Drill(checks={"users": "SELECT true"}))
    HaPostgres(chart, "postgres", credentials=secrets.postgres, size="laptop", priority_class_name=None, **options)
    kube.apply([login(secrets.object_storage, namespace), *cdk8s.Testing.synth(chart)])
    return Installation(namespace=namespace, image=SPILO, instances=options.get("instances", 3))


def ask(database: Installation, *arguments: str) -> dict[str, Any]:
    """What `sosctl backup` asks."""
    found: dict[str, Any] = json.loads(database.exec("postgres-0", "python3", "-m", "agent", *arguments, container="archive", seconds=60))
    return found


def good_backups(database: Installation) -> list[dict[str, Any]]:
    return [each for each in ask(database, "list")["backups"] if each["good"]]


def wait_saved(database: Installation) -> float:
    """Until `sosctl backup list` promises all that was committed before this call; returns the seconds that it took."""
    began = time.time()

    def promised() -> bool:
        database.sql(database.holder(), "SELECT pg_logical_emit_message(true, 'tests', repeat('x', 5000))")  # an idle database sends once a minute
        found = ask(database, "list")
        whole = any(each["good"] and not each["gap"] for each in found["backups"])
        assert whole, found
        return bool(found["latest"] and datetime.fromisoformat(found["latest"]).timestamp() > began)

    kube.poll("everything can be restored", promised, 300, 4)
    return time.time() - began


def prove(database: Installation) -> dict[str, Any]:
    """Run the restore drill now; returns what it says of its success."""
    job, where = f"try-{int(time.time())}", ("-n", database.namespace)
    kube.kubectl("create", "job", *where, "--from=cronjob/postgres-drill", job)
    (outcome,) = kube.poll("the drill is over", lambda: {"succeeded", "failed"} & kube.get("job", job, *where)["status"].keys(), 600, 3)
    said = kube.kubectl("logs", *where, f"job/{job}", "--all-containers")
    assert outcome == "succeeded", said
    return next(dict(json.loads(line)) for line in said.splitlines() if "is proven" in line)
