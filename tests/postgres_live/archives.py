"""The container ``archive`` as a process of this machine: the code of the pods with the real Barman Cloud."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import tempfile
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any
from zipfile import ZipFile

from attrs import field, frozen

from tests.cloud_stores import CloudStore
from tests.object_store import PROGRAMS, ObjectStore
from tests.ports import free_port
from tests.postgres_live.servers import Postgres
from tests.programs import ROOT
from tests.waiting import until

LEADER = {"name": "postgres-0", "role": "leader", "state": "running"}
ALONE = {"members": [LEADER]}
NEVER = "0 0 29 2 *"
"""Of the schedule's own accord there is one backup only, the first."""

BACKUP = ROOT / "sos_constructs" / "engines" / "postgres" / "backup"
CODE, CLIENT = BACKUP / "files" / "archive.zip", BACKUP / "agent" / "client.py"


@frozen(kw_only=True)
class Archive:
    """The container of one pod."""

    server: Postgres
    home: Path
    name: str
    port: int = field(factory=free_port)
    processes: list[subprocess.Popen[Any]] = field(factory=list)
    environment: dict[str, str] = field(factory=dict[str, str])

    @property
    def command(self) -> str:
        """How the server calls it."""
        return f"python3 -I -S -B {CLIENT} {self.home}/shared/socket"

    def declare(
        self,
        store: ObjectStore | CloudStore,
        *,
        cluster: Mapping[str, Any],
        identity: str = "one",
        folder: str = "tests/postgres",
        restore: Mapping[str, Any] | None = None,
        drill: Mapping[str, Any] | None = None,
        **backup: Any,
    ) -> None:
        """Write what the ConfigMap, the Secret and the agent would say."""
        place = {**store.place, "folder": folder}
        self.environment.update(store.environment)
        options: dict[str, Any] = {"backup": {"store": place, "schedule": "0 1 * * *", "days": 14, "least": 2, "rpo": 2, **backup}}
        options["drill"] = {"store": place, "server": identity, "target": {"kind": "latest", "value": "", "backup": ""}}
        if restore is not None:
            options["restore"] = {"store": place, "server": "", **restore}
        for folder in ("config", "credentials", "shared"):
            (self.home / folder).mkdir(exist_ok=True)
            (self.home / folder).chmod(0o777)
        (self.home / "config" / "backup.json").write_text(json.dumps(options))
        for key, value in store.keys.items():
            (self.home / "credentials" / key).write_text(value)
        (self.home / "shared" / "cluster.json").write_text(json.dumps({"identity": identity, **cluster}))

    @contextmanager
    def drilling(self, data_dir: Path) -> Iterator[None]:
        """Serve one drill, in whose pod no agent says which cluster it is."""
        (self.home / "shared" / "cluster.json").unlink(missing_ok=True)
        self.start("drill", SOS_DATA_DIR=str(data_dir))
        yield
        self.processes[-1].wait(60)
        self.stop()

    def start(self, verb: str = "run", **env: str) -> None:
        """Start the process that serves the pod."""
        with ZipFile(CODE) as code:
            code.extractall(self.home / "code")
        with (self.home / "log").open("ab") as log:
            self.processes.append(subprocess.Popen([PROGRAMS / "python", "-m", "agent", verb], stdout=log, stderr=log, umask=0, **self._options(**env)))
        until((self.home / "shared" / "socket").exists, self.log)
        (self.home / "shared" / "socket").chmod(0o777)  # in a pod both have one user; here a run as root starts the server as another one

    def stop(self) -> None:
        """End it at once; asked to, it would wait for its server."""
        for process in self.processes:
            process.kill()
            process.wait()
        self.processes.clear()
        (self.home / "shared" / "socket").unlink(missing_ok=True)

    def say(self, *arguments: str) -> dict[str, Any]:
        """What ``sosctl backup`` reads."""
        done = subprocess.run([PROGRAMS / "python", "-m", "agent", *arguments], capture_output=True, text=True, timeout=200, **self._options())
        assert not done.returncode, done.stderr
        answer: dict[str, Any] = json.loads(done.stdout)
        return answer

    def metrics(self) -> dict[str, float]:
        """What Prometheus reads."""
        with suppress(OSError):
            text = urllib.request.urlopen(f"http://127.0.0.1:{self.port}/metrics", timeout=5).read().decode()
            return {name: float(value) for line in text.splitlines() if not line.startswith("#") for name, _, value in [line.rpartition(" ")]}
        return {}

    def log(self) -> str:
        """All that it has printed."""
        return (self.home / "log").read_text() if (self.home / "log").exists() else ""

    def _options(self, **more: str) -> dict[str, Any]:
        folders = {f"SOS_{name.upper()}_DIR": str(self.home / name) for name in ("config", "credentials", "shared")}
        own = {
            "HOME": "/tmp",
            "PATH": f"{PROGRAMS}:{os.environ['PATH']}",
            "POD_NAME": self.name,
            "PYTHONDONTWRITEBYTECODE": "1",
            "PYTHONPATH": str(self.home / "code"),
            "SOS_ARCHIVE_PORT": str(self.port),
            "SOS_DATA_DIR": str(self.server.data_dir),
            "SOS_SOCKET_DIR": str(self.server.socket_dir),
            "SOS_SOURCE_DIR": str(self.home / "credentials"),
        }
        return {"env": {**folders, **own, **self.environment, **more}, "cwd": self.home}


def wait(condition: Any, archive: Archive) -> None:
    """Wait for what the archive does; a failure shows its log."""
    until(condition, archive.log)


@contextmanager
def archives() -> Iterator[Callable[..., Archive]]:
    made: list[Archive] = []

    def make(server: Postgres, name: str = "postgres-0") -> Archive:
        home = Path(tempfile.mkdtemp(prefix="sos-archive-"))
        home.chmod(0o777)
        made.append(Archive(server=server, home=home, name=name))
        return made[-1]

    try:
        yield make
    finally:
        for each in made:
            each.stop()
            shutil.rmtree(each.home, ignore_errors=True)


def archiving(archive: Archive, server: Postgres, **settings: str) -> None:
    """Switch archiving on, as the ConfigMap does."""
    more = "".join(f"\n{name} = '{value}'" for name, value in settings.items())
    server.append_conf(f"archive_mode = on\narchive_command = '{archive.command} push %p'\narchive_timeout = 300{more}")
    server.restart()


def has_backups(archive: Archive, number: int = 1) -> Callable[[], bool]:
    return lambda: archive.metrics().get("sos_archive_backups", 0) >= number


def reaches_now(archive: Archive, server: Postgres) -> Callable[[], bool]:
    """Whether a restore reaches all that was committed before this call."""
    now = float(server.psql("SELECT extract(epoch FROM clock_timestamp())"))
    server.psql("SELECT pg_logical_emit_message(true, 'tests', repeat('x', 5000))")  # where nothing is written, nothing is sent for a minute
    return lambda: archive.metrics().get("sos_archive_restorable_timestamp_seconds", 0) > now


def saving(make: Callable[[Postgres], Archive], server: Postgres, store: ObjectStore | CloudStore, identity: str) -> Archive:
    """An archive that saves a server, and has a first backup of it."""
    archive = make(server)
    archive.declare(store, cluster=ALONE, identity=identity, schedule=NEVER)
    archive.start()
    archiving(archive, server)
    wait(has_backups(archive), archive)
    return archive


def restored(archive: Archive, server: Postgres, *, settings: Mapping[str, str] | None = None, follows: bool = False) -> None:
    """Fill a server's empty folder and recover, as Patroni does."""
    server.stop("immediate")
    shutil.rmtree(server.data_dir)
    archive.start()
    done = subprocess.run([*archive.command.split(), "restore"], capture_output=True, text=True, timeout=200)
    assert not done.returncode, done.stderr + archive.log()
    subprocess.run(["chown", "-R", f"{server.user}:", server.data_dir], check=False)
    (server.data_dir / ("standby.signal" if follows else "recovery.signal")).touch()
    recovery = {"restore_command": f"{archive.command} fetch %f %p", "recovery_target_action": "promote", "unix_socket_directories": str(server.socket_dir)}
    server.append_conf("\n".join(f"{name} = '{value}'" for name, value in {"archive_mode": "off", **recovery, **(settings or {})}.items()))
    server.start()
    if not follows:
        wait(lambda: server.psql("SELECT pg_is_in_recovery()") == "f", archive)
