"""The fence: the first line of pg_hba.conf rejects the users that a file names. Other members and this pod's own processes still connect."""

from __future__ import annotations

from pathlib import Path

from sos_constructs.runtime.files import write_whole
from sos_constructs.runtime.log import log

from ..actions import SetFence
from ..psql import Psql

FILE = "fenced"
OPEN, CLOSED = "", "all\n"

STANDBY = "SELECT pg_catalog.pg_is_in_recovery()"
RELOAD = "SELECT pg_catalog.pg_reload_conf()"
END = "SELECT pg_catalog.pg_terminate_backend(pid) FROM pg_catalog.pg_stat_activity WHERE backend_type = 'client backend' AND client_addr IS NOT NULL"


def hba_line(folder: Path) -> str:
    """The first line of pg_hba.conf: rejects the users that the file names.

    ``sos-nobody`` is no user. It keeps the field from being empty when the file is: PostgreSQL drops an empty field.
    """
    return f"host sos-nobody,@{folder / FILE} all all reject"


def prepare(folder: Path) -> None:
    """Create the fence's file, open, if it is missing. Without it PostgreSQL rejects the whole pg_hba.conf that names it."""
    if not (folder / FILE).exists():
        write_whole(folder / FILE, OPEN)


def is_closed(folder: Path) -> bool:
    """Whether the file rejects clients. It survives a restart of the agent."""
    return (folder / FILE).read_text() == CLOSED


class Fence:
    """Brings the file and the server to what was decided. It is called at every look, and does only what is missing."""

    def __init__(self) -> None:
        self._loaded: bool | None = None
        """Whether the server has loaded it closed; None when that is unknown."""
        self._said_closed = False

    def set(self, wanted: SetFence, folder: Path, psql: Psql) -> None:
        """Write the file, have the server load it, and end the sessions of a closed one.

        :raises SqlError: when a running server does not answer. The file is written then.
        """
        if is_closed(folder) != wanted.closed:
            write_whole(folder / FILE, CLOSED if wanted.closed else OPEN)
            self._loaded = None  # the other content may come from a hook, which makes the server load it as well
        if wanted.reason and wanted.closed != self._said_closed:
            log("warning" if wanted.closed else "info", "fence", wanted.reason)
            self._said_closed = wanted.closed
        if not wanted.running:
            self._loaded = None  # it may read either content when it starts
            return
        if self._loaded != wanted.closed:
            psql.query(RELOAD)
            self._loaded = wanted.closed
        if wanted.closed:
            psql.query(END)
