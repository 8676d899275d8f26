"""An archive beside the rounds: its store misbehaves, and afterwards nothing may be missing in it."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from random import Random

from sos_constructs import S3, SosSecrets

import cdk8s

from tests.cluster import kube
from tests.cluster.archived import ask, good_backups
from tests.cluster.installation import Installation
from tests.object_store import ObjectStore

WAYS = ("there", "refusing", "hanging", "slow", "403", "503")
PATIENCE = 300.0
"""Seconds after which the archive will never be whole."""


def bucket(store: ObjectStore) -> S3:
    """For HaPostgres."""
    secrets = SosSecrets(cdk8s.Chart(cdk8s.Testing.app(), "keys"), "secrets")
    return S3(credentials=secrets.object_storage, endpoint=store.endpoint)


@contextmanager
def beside(store: ObjectStore | None, installation: Installation, seed: int) -> Iterator[list[str]]:
    """A round. What is wrong with the archive afterwards is added to the list; nothing is where there is none."""
    trouble: list[str] = []
    if store is None:
        yield trouble
        return
    kube.poll("a good backup", lambda: good_backups(installation), PATIENCE, 3)
    way = Random(f"{seed} store").choice(WAYS)
    with store.misbehaving(way):
        yield trouble
    try:
        kube.poll("the archive is whole", lambda: ask(installation, "verify")["whole"], PATIENCE, 5)
    except AssertionError as error:
        trouble.append(f"store {way}: {str(error)[:400]}")
