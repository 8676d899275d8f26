"""Closes a primary to clients before it stops, so that no client can read rows that were never acknowledged.

A commit that waits for a standby is invisible. A fast shutdown interrupts the wait ("has already committed locally, but might not have been
replicated", PostgreSQL's ``syncrep.c``). Then every open session sees the row, although it may be lost with this server. On a primary that was cut
off from its standbys, such rows have waited since the cut began. So the fence is closed first, and all sessions end except those that wait.
If this server continues after all, the agent opens the fence again. More: docs/explanation/failover.md.
"""

from __future__ import annotations

from pathlib import Path
from typing import Any

from sos_constructs.runtime.deadline import TooLong, limit
from sos_constructs.runtime.files import write_whole
from sos_constructs.runtime.log import log

from ..executor import pg_hba as fence
from ..psql import Psql, SqlError, of_patroni

SECONDS = 3
"""Time limit, in seconds; then the stop continues. A healthy server needs a tenth of a second."""
SETTLED = 0.02
"""Seconds for the server to load the file, and for a session to end."""

LEAVE_WAITS = f"{fence.END} AND wait_event IS DISTINCT FROM 'SyncRep'"
"""Ends all client sessions except those that wait for a standby. They show no rows, and their commits can still be acknowledged."""
# Idle sessions and readers first. A session that is ended just before its wait begins makes its row visible at once; by then no reader is left.
TURN_OUT = f"""DO $$ BEGIN PERFORM pg_catalog.pg_reload_conf(), pg_catalog.pg_sleep({SETTLED}); END $$;
DO $$ BEGIN PERFORM ended FROM ({LEAVE_WAITS} AND backend_xid IS NULL) AS readers (ended); PERFORM pg_catalog.pg_sleep({SETTLED}); END $$;
{LEAVE_WAITS}"""


def close(folder: Path, config: dict[str, Any]) -> None:
    """Close a primary to clients and end their sessions. On a standby do nothing: no commit waits there. Errors are logged, and the stop continues.

    :param folder: where the fence's file is.
    :param config: the content of Patroni's configuration file.
    """
    try:
        turn_out(folder, of_patroni(config))
    except (SqlError, OSError) as error:
        log("warning", "closing", str(error))
    else:
        log("info", "closing", "no client session is left to read while the server ends")


def close_in_time(folder: Path, config: dict[str, Any]) -> None:
    """:func:`close` with the time limit of ``SECONDS``. What is not done by then is left."""
    try:
        with limit(SECONDS):
            close(folder, config)
    except TooLong as error:
        log("warning", "closing", str(error))


def turn_out(folder: Path, psql: Psql) -> None:
    """:func:`close`, without its handling of errors.

    :raises SqlError: when PostgreSQL does not answer, or refuses.
    :raises OSError: when the fence's file cannot be written.
    """
    if psql.query(fence.STANDBY) == [["t"]]:
        return
    closed = False
    while not closed:
        write_whole(folder / fence.FILE, fence.CLOSED)
        found = psql.query(TURN_OUT)
        # While this member holds the lock, the agent may open the fence again before the server has loaded the file. So check it afterwards.
        closed = not found and fence.is_closed(folder)
