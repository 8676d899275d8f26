"""Restores the newest backup, recovers all there is, and reads every page. Runs in the database's image, beside the container ``archive``."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from datetime import datetime
from pathlib import Path

from sos_constructs.runtime.log import KnownError, log, words

from .client import ask
from .database import PINNED, USER

_OWNERS = "SELECT pg_catalog.json_object_agg(datname, pg_catalog.pg_get_userbyid(datdba)) FROM pg_catalog.pg_database"
_OPEN = "UPDATE pg_catalog.pg_database SET datallowconn = true, datconnlimit = -1 WHERE datname <> 'template0' AND datconnlimit <> -2"
"""pg_amcheck skips a database that its owner has closed. -2 marks one that was being dropped."""
_AS_OWNER = "-c statement_timeout=0 -c idle_session_timeout=0 -c client_encoding=UTF8 -c local_preload_libraries="
_REACHED = re.compile(r"last completed transaction was at log time (\d{4}-\d\d-\d\d \d\d:\d\d:\d\d)")

CONF = """\
archive_mode = off
data_directory = '{data}'
fsync = off
hba_file = '{work}/pg_hba.conf'
hot_standby = off
listen_addresses = ''
max_wal_size = 4GB
recovery_target_action = promote
recovery_target_timeline = latest
restore_command = '{client} fetch %f %p'
timezone = UTC
unix_socket_directories = '{work}'
"""
"""Nothing of the members' own settings. Without ``hot_standby`` PostgreSQL asks for no more connections than these."""


class Damaged(KnownError):
    """The backup cannot be restored, or what was restored is damaged."""


class Drill:
    """One restore on a volume of its own.

    :param client: the command by which PostgreSQL asks the container ``archive``.
    :param work: an empty folder for the socket, the log and the settings.
    :param checks: by database a query that must answer ``t``.
    """

    def __init__(self, address: str, client: str, data_dir: Path, work: Path, bin_dir: Path, checks: Mapping[str, str]) -> None:
        self._address, self._client, self._data, self._work, self._bin, self._checks = address, client, data_dir, work, bin_dir, checks
        self.took: dict[str, float] = {}
        self.reached = 0.0
        """The last commit, in whole seconds since 1970; 0 when there was none after the backup."""

    def prove(self) -> None:
        """Do it all.

        :raises Damaged: naming the first step that failed.
        """
        with self._timed("fetch"):
            if ask(self._address, "restore", [], lambda: False):
                raise Damaged("the backup could not be fetched; the log of the container archive says why")
        with self._timed("recover"):
            self._recover()
        with self._timed("check"):
            self._sql(_OPEN)
            self._run("pg_amcheck", "--all", "--install-missing", "--heapallindexed", "--jobs=2")
            for database, sql in self._checks.items():
                self._check(database, sql)
            self._run("pg_ctl", "stop", "-D", str(self._data), "-m", "fast", "-w", "-t", "600")
            self._run("pg_checksums", "--check", "-D", str(self._data))

    def _recover(self) -> None:
        conf, server_log = self._work / "drill.conf", self._work / "log"
        conf.write_text(CONF.format(data=self._data, work=self._work, client=self._client))
        (self._work / "pg_hba.conf").write_text("local all all trust\n")
        (self._data / "postgresql.auto.conf").write_text("")  # it would win over ours
        (self._data / "standby.signal").unlink(missing_ok=True)
        (self._data / "recovery.signal").touch()
        try:
            self._run("pg_ctl", "start", "-D", str(self._data), "-o", f"-c config_file={conf}", "-l", str(server_log), "-w")
            while not self._accepts():
                self._run("pg_ctl", "status", "-D", str(self._data))
                time.sleep(1)
        except Damaged:
            said = [line for line in server_log.read_text(errors="replace").splitlines() if "FATAL" in line or "PANIC" in line] if server_log.exists() else []
            raise Damaged(f"the recovery failed: {said[-1] if said else 'PostgreSQL did not start'}") from None
        found = _REACHED.findall(server_log.read_text(errors="replace"))
        self.reached = datetime.fromisoformat(f"{found[-1]}+00:00").timestamp() if found else 0.0

    def _accepts(self) -> bool:
        """Whether the recovery has ended. ``pg_ctl`` is content with a server that recovers."""
        try:
            return bool(self._sql("SELECT 1"))
        except Damaged:
            return False

    def _check(self, database: str, sql: str) -> None:
        """In a session of the database's owner: a view or a function runs the owner's code with the rights of the session."""
        owner = json.loads(self._sql(_OWNERS)).get(database)
        if owner is None:
            raise Damaged(f"there is a check of database {database}, and the backup has no such database")
        quoted = owner.replace('"', '""')
        self._sql(f'ALTER ROLE "{quoted}" LOGIN CONNECTION LIMIT -1')  # in this copy only
        if self._sql(sql, PGDATABASE=database, PGUSER=owner, PGOPTIONS=_AS_OWNER) != "t":
            raise Damaged(f"the check of database {database} did not answer true")

    def _sql(self, sql: str, **session: str) -> str:
        return self._run("psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-c", sql, **session).strip()

    def _run(self, program: str, *arguments: str, **session: str) -> str:
        """A program of PostgreSQL. It connects as the superuser, with no owner's settings, unless libpq's variables in ``session`` say otherwise."""
        options = " ".join(f"-c {option}" for option in (*PINNED, "statement_timeout=0", "lock_timeout=0"))  # the Job has one deadline for all
        variables = {**os.environ, "PGHOST": str(self._work), "PGDATABASE": "postgres", "PGUSER": USER, "PGOPTIONS": options, **session}
        done = subprocess.run([str(self._bin / program), *arguments], capture_output=True, text=True, check=False, env=variables)
        if done.returncode:
            said = (done.stderr + done.stdout).strip().splitlines()
            raise Damaged(f"{program} ended with {done.returncode}: {said[0][:300] if said else 'no message'}")
        return done.stdout

    @contextmanager
    def _timed(self, step: str) -> Iterator[None]:
        began = time.monotonic()
        yield
        self.took[step] = round(time.monotonic() - began, 1)
        log("info", "drill", f"{step} done", seconds=self.took[step])


def main(arguments: list[str]) -> int:
    """``SOCKET CLIENT``; returns the exit code."""
    address, client = arguments
    variables = os.environ
    data_dir, work, bin_dir = (Path(variables[name]) for name in ("SOS_DATA_DIR", "SOS_WORK_DIR", "SOS_BIN_DIR"))
    work.mkdir(parents=True, exist_ok=True)
    drill, error = Drill(address, client, data_dir, work, bin_dir, json.loads(variables["SOS_CHECKS"])), ""
    try:
        drill.prove()
    except Exception as problem:  # noqa: BLE001  # whatever it is, the backup is not proven, and the store must say so
        error = words(problem)
    outcome = {"error": error, "reached": drill.reached, "took": drill.took}
    return ask(address, "outcome", [json.dumps(outcome)], lambda: False)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
