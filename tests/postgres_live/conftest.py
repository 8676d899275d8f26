"""Real servers, an object store and the container ``archive`` for the tests of this folder."""

from __future__ import annotations

from collections.abc import Callable, Iterator

import pytest

from tests.object_store import ObjectStore, running_store
from tests.postgres_live.archives import Archive, archives
from tests.postgres_live.servers import Postgres, PostgresFactory, running_servers


@pytest.fixture(scope="session")
def postgres_factory() -> Iterator[PostgresFactory]:
    """Makes servers: see :func:`running_servers`."""
    yield from running_servers()


@pytest.fixture(scope="session")
def postgres(postgres_factory: PostgresFactory) -> Postgres:
    """One server for the whole run: leave it as you found it, or make your own with ``postgres_factory``."""
    return postgres_factory()


@pytest.fixture(scope="session")
def standby(postgres: Postgres, postgres_factory: PostgresFactory) -> Postgres:
    """A streaming standby of ``postgres``, asynchronous, with a slot of its own."""
    return postgres_factory(standby_of=postgres)


@pytest.fixture(scope="module")
def store() -> Iterator[ObjectStore]:
    yield from running_store()


@pytest.fixture
def archive_of() -> Iterator[Callable[..., Archive]]:
    with archives() as make:
        yield make
