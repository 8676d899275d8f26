"""``python3 -m agent.entry.takeover FILE claim|confirm``: may a Patroni that was killed be started again, and has the new one taken over?

The first process of the container runs both (entry/patroni_process.py).

``claim`` succeeds when this member holds the lock, and its server is a primary that answers and that a new Patroni will recognize. Nothing else of
the old Patroni may be left: a base backup or pg_rewind would change files under the new one. Then ``claim`` renews the lock by compare-and-set. So no
other member can take it for a whole ``ttl``, however long Patroni was silent.

``confirm`` succeeds when the new Patroni has renewed the lock and reports that its server is a running primary. The renewal alone is not enough: a
Patroni that takes its server for dead renews, too.
"""

from __future__ import annotations

import json
import os
import sys
import time
from contextlib import suppress
from pathlib import Path
from typing import Any

from sos_constructs.runtime.deadline import TooLong, limit, within
from sos_constructs.runtime.files import write_whole
from sos_constructs.runtime.kube_api import Conflict, Kube, KubeError, in_pod
from sos_constructs.runtime.log import log, say_as_first_process
from sos_constructs.runtime.process import PARENT, STARTED, STATE, stat_of

from ..dcs import Dcs, Lock, update_leader
from ..executor.api_server import write
from ..executor.pg_hba import STANDBY
from ..executor.processes import server_pid
from ..marks import CLAIMED
from ..patroni_api import PatroniError, of_member
from ..psql import SqlError, of_patroni

CLAIM_SECONDS = 3
"""Time limit, in seconds, for ``claim``."""
ORPHAN_SECONDS = 1.0
"""Time limit, in seconds, for programs that Patroni was running to end."""
CONFIRM_SECONDS = 14.0
"""Time limit, in seconds, for ``confirm``. A Patroni needs two to five to start and to run its first round. One ``ttl`` after the claim another
member may hold the lock."""
LOOK_SECONDS = 0.25
APART_SECONDS = 2.0
"""Largest difference, in seconds, between the two recorded times of a server's start. From three on, Patroni does not recognize the server."""
TRIES = 3
SYNCHRONOUS = "SHOW synchronous_standby_names"


def is_held(lock: Lock, own: str) -> bool:
    """Whether this member holds the lock and will keep it: nobody has released or flagged it."""
    return lock.holder == own and not (lock.released or lock.flagged)


def claim(dcs: Dcs, config: dict[str, Any], file: Path, proc: Path) -> str:
    """Renew the lock for a Patroni that is about to start. Returns the reason why it was not renewed; empty when it was.

    :param file: Patroni's configuration.
    :raises KubeError: when the API server does not answer.
    :raises SqlError: when PostgreSQL does not answer.
    """
    data_dir = Path(config["postgresql"]["data_dir"])
    for _ in range(TRIES):
        lock = dcs.lock()
        if not is_held(lock, config["name"]):
            return "this member does not hold the lock, or is losing it"
        if not within(ORPHAN_SECONDS, LOOK_SECONDS, lambda: orphans(proc) == {server_pid(data_dir)}):
            return "the server has ended, or another process of the old Patroni still runs"
        if wrong := cannot_go_on(config, proc):
            return wrong
        keep_synchronous(config, file)
        with suppress(Conflict):
            write(dcs.kube, renewal := update_leader(lock))
            write_whole(file.parent / CLAIMED, str(renewal.annotations["renewTime"]))
            return ""
    return "the lock keeps changing"


def keep_synchronous(config: dict[str, Any], file: Path) -> None:
    """Write the standbys for which commits wait now into Patroni's configuration.

    A Patroni before 4.0.6 reloads the server that it finds before it knows of ``synchronous_mode``. Without this setting, commits would wait for
    nobody until its first round, also in strict mode. From then on Patroni ignores it, and the step ``member`` removes it.

    :raises SqlError: when the server does not answer.
    """
    if found := of_patroni(config).query(SYNCHRONOUS):
        config["postgresql"]["parameters"]["synchronous_standby_names"] = found[0][0]
        write_whole(file, json.dumps(config))


def cannot_go_on(config: dict[str, Any], proc: Path) -> str:
    """Return the reason why this server cannot continue as the primary under a new Patroni; empty when it can.

    :raises SqlError: when the server does not answer.
    """
    if not is_recognized(proc, Path(config["postgresql"]["data_dir"])):
        return "a new Patroni would not recognize the server: the clock was set since its start"
    return "" if of_patroni(config).query(STANDBY) == [["f"]] else "the server is not a primary"


def is_recognized(proc: Path, data_dir: Path) -> bool:
    """Whether a new Patroni would recognize the process in ``postmaster.pid`` as its server. If it does not, it starts a second server.

    Patroni compares two times of the server's start: the one in the file and the process's. It rejects a difference of three seconds
    (patroni/postgresql/postmaster.py, ``_is_postmaster_process``). The process's time is counted from the boot time, which moves when the
    clock is set (patroni#3358).
    """
    try:
        pid, _, started = (data_dir / "postmaster.pid").read_text().split("\n")[:3]
        ticks = int(stat_of(proc / pid)[STARTED])
        (boot,) = (int(line.split()[1]) for line in (proc / "stat").read_text().splitlines() if line.startswith("btime "))
        return abs(boot + ticks / os.sysconf("SC_CLK_TCK") - int(started)) < APART_SECONDS
    except (OSError, ValueError, IndexError):
        return False


def confirm(dcs: Dcs, config: dict[str, Any], folder: Path) -> str:
    """Wait until the new Patroni has renewed the lock and reports a running primary. Returns the reason why it has not; empty when it has."""
    own, patroni = config["name"], of_member(config, "127.0.0.1", own=True)
    claimed, until = (folder / CLAIMED).read_text(), time.monotonic() + CONFIRM_SECONDS
    while time.monotonic() < until:
        with suppress(KubeError, PatroniError):
            lock = dcs.lock()
            if lock.holder != own:
                return "this member no longer holds the lock"
            if lock.renewed != claimed and patroni.health(seconds=1).leads:
                return ""
        time.sleep(LOOK_SECONDS)
    return f"Patroni is not back within {CONFIRM_SECONDS:.0f} s"


def orphans(proc: Path) -> set[int]:
    """Running children of the container's first process, except this one. Processes of ``kubectl exec`` have a parent outside the container."""
    found = set()
    for folder in proc.iterdir():
        if folder.name.isdigit() and int(folder.name) != os.getpid():
            with suppress(OSError):
                stat = stat_of(folder)
                if stat[PARENT] == "1" and stat[STATE] != "Z":
                    found.add(int(folder.name))
    return found


def main(arguments: list[str], kube: Kube, proc: Path = Path("/proc")) -> int:
    """Run one verb. Returns the exit code: 0 when it succeeded."""
    file, verb = Path(arguments[0]), arguments[1]
    config = json.loads(file.read_text())
    dcs = Dcs(kube, config["scope"])
    try:
        if verb == "claim":
            with limit(CLAIM_SECONDS):
                wrong = claim(dcs, config, file, proc)
        else:
            wrong = confirm(dcs, config, file.parent)
    except (KubeError, SqlError, TooLong, OSError) as error:
        wrong = str(error)
    if wrong:
        log("error", "takeover", f"Patroni was killed, and the server ends with it: {wrong}")
    elif verb == "claim":
        log("warning", "takeover", "Patroni was killed: starting it again beside its server")
    else:
        log("info", "takeover", "Patroni is back, and has renewed the lock")
    return 1 if wrong else 0


if __name__ == "__main__":
    say_as_first_process()
    sys.exit(main(sys.argv[1:], in_pod(timeout=1.0)))
