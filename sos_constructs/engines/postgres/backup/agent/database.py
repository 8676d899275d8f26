"""What the archive needs to know of this pod's PostgreSQL, over its Unix socket."""

# pyright: reportMissingImports=false, reportMissingModuleSource=false
# The image of the container has these packages.
from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from sos_constructs.runtime.log import KnownError

USER = "postgres"

_STATE = """
SELECT pg_catalog.pg_is_in_recovery(), (SELECT system_identifier FROM pg_catalog.pg_control_system())::text,
  CASE WHEN NOT pg_catalog.pg_is_in_recovery() THEN pg_catalog.pg_walfile_name(pg_catalog.pg_current_wal_flush_lsn()) END,
  CASE WHEN NOT pg_catalog.pg_is_in_recovery() THEN pg_catalog.pg_wal_lsn_diff(pg_catalog.pg_current_wal_flush_lsn(), '0/0') END::bigint,
  pg_catalog.current_setting('synchronous_standby_names') <> '',
  (SELECT pg_catalog.max(pg_catalog.pg_wal_lsn_diff(flush_lsn, '0/0')) FROM pg_catalog.pg_stat_replication WHERE sync_state IN ('sync', 'quorum'))::bigint
"""

_REPLAYED = """
SELECT CASE WHEN pg_catalog.pg_is_in_recovery()
  THEN EXTRACT(epoch FROM coalesce(pg_catalog.pg_last_xact_replay_timestamp(), pg_catalog.pg_postmaster_start_time())) END::float8
"""

_END = """
SELECT (SELECT system_identifier FROM pg_catalog.pg_control_system())::text, (SELECT timeline_id FROM pg_catalog.pg_control_checkpoint()),
  pg_catalog.pg_last_wal_replay_lsn()::text
WHERE pg_catalog.pg_is_in_recovery()
"""
DATABASES = "SELECT oid::bigint, datname::text FROM pg_catalog.pg_database WHERE datallowconn"
TABLES = """
SELECT c.oid::bigint, pg_catalog.pg_relation_filenode(c.oid)::bigint, pg_catalog.concat(n.nspname, '.', c.relname)
FROM pg_catalog.pg_class AS c JOIN pg_catalog.pg_namespace AS n ON n.oid = c.relnamespace
WHERE c.relkind IN ('r', 'm') AND c.relpersistence <> 't' AND c.oid >= 16384
"""
"""Of the users' tables: number, file and name."""
PINNED = (
    "search_path=pg_catalog,pg_temp",
    f"session_authorization={USER}",
    "role=none",
    "local_preload_libraries=",
    "client_encoding=UTF8",
    "standard_conforming_strings=on",
    "transform_null_equals=off",
    "default_transaction_read_only=off",
    "default_transaction_deferrable=off",
    "default_transaction_isolation=read\\ committed",
    "session_replication_role=origin",
    "client_min_messages=notice",
    "idle_session_timeout=0",
    "idle_in_transaction_session_timeout=0",
    "debug_print_parse=off",
    "debug_print_rewritten=off",
    "debug_print_plan=off",
    "exit_on_error=off",
    "statement_timeout=30s",
    "lock_timeout=5s",
    "synchronous_commit=local",
    "log_min_duration_statement=-1",
)
"""An owner may have set any of these for its database; a connection's own options win."""


class DatabaseError(KnownError):
    """PostgreSQL did not answer."""


@dataclass(frozen=True)
class State:
    """The server at one moment."""

    primary: bool
    system: str
    """The identifier that initdb gave it, and that all its copies have."""
    segment: str = ""
    """On a primary: the segment that is being written."""
    flushed: int = 0
    confirmed: int = 0
    """The position up to which a synchronous standby has the WAL too, or, where none is asked for, this server's own."""


@dataclass(frozen=True)
class End:
    """Where the log of a server ends that takes no writes."""

    system: str
    timeline: int
    """Of the last checkpoint."""
    lsn: str


class Database:
    """One connection as the superuser, made again when it is lost.

    :param socket_dir: folder of the server's Unix socket.
    """

    def __init__(self, socket_dir: str) -> None:
        self._socket_dir = socket_dir
        self._lock = threading.Lock()
        self._connection: Any = None

    def state(self) -> State:
        """What the server is, and how far its WAL is safe."""
        (recovering, system, segment, flushed, asked, standby), *_ = self._query(_STATE)
        if recovering:
            return State(primary=False, system=system)
        return State(True, system, segment, flushed, min(flushed, standby or 0) if asked else flushed)

    def replayed(self) -> float | None:
        """When the last replayed change was committed, in seconds since 1970; None on a primary. Before the first one, when the server started."""
        found: float | None = self._query(_REPLAYED)[0][0]
        return found

    def beat(self) -> int:
        """Write a commit record, and return where the log ends then. A recovery can only reach moments that have a later commit in the archive.

        No client waits for this commit, so PostgreSQL flushes it a moment later (xact.c, ``RecordTransactionCommit``).
        """
        self._query("SELECT pg_catalog.pg_current_xact_id()::text")
        end: int = self._query("SELECT pg_catalog.pg_wal_lsn_diff(pg_catalog.pg_current_wal_insert_lsn(), '0/0')::bigint")[0][0]
        return end

    def next_segment(self) -> None:
        """Finish the segment that is being written, so that it is archived."""
        self._query("SELECT pg_catalog.pg_switch_wal()::text")

    def end(self) -> End | None:
        """Where this server's log ends; None on a primary, whose log goes on."""
        found = self._query(_END)
        return End(*found[0]) if found else None

    def databases(self) -> list[tuple[int, str]]:
        """Number and name of each database."""
        return [(number, name) for number, name in self._query(DATABASES)]

    def tables(self, database: str) -> list[tuple[int, int, str]]:
        """Number, file and name of each table of a database."""
        with _said():
            connection = self._connect(database)
            try:
                return [(oid, file, name) for oid, file, name in _rows(connection, TABLES)]
            finally:
                connection.close()

    def _query(self, sql: str) -> list[tuple[Any, ...]]:
        with self._lock:
            try:
                with _said():
                    self._connection = self._connection or self._connect("postgres")
                    return _rows(self._connection, sql)
            except DatabaseError:
                self._connection = None
                raise

    def _connect(self, database: str) -> Any:
        import psycopg2

        options = " ".join(f"-c {option}" for option in PINNED)
        source = {"host": self._socket_dir, "user": USER, "dbname": database, "application_name": "sos-archive", "connect_timeout": 5}
        connection: Any = psycopg2.connect(**source, options=options)
        connection.autocommit = True
        return connection


def _rows(connection: Any, sql: str) -> list[tuple[Any, ...]]:
    with connection.cursor() as cursor:
        cursor.execute(sql)
        rows: list[tuple[Any, ...]] = cursor.fetchall()
        return rows


@contextmanager
def _said() -> Iterator[None]:
    """Every failure as our own error."""
    import psycopg2

    try:
        yield
    except psycopg2.Error as error:
        lines = str(error).splitlines()
        raise DatabaseError(f"PostgreSQL: {lines[0] if lines else type(error).__name__}") from None
