"""What ``backup``, ``restore`` and ``standby_of`` add to the objects of HaPostgres: a container in each pod, its code, settings and a way to the store."""

from __future__ import annotations

import json
import re
import shlex
from io import BytesIO
from typing import TYPE_CHECKING, Any
from zipfile import ZipFile

from sos_constructs.engines.postgres import names as n
from sos_constructs.engines.postgres.agent_code import BACKUP as CODE
from sos_constructs.engines.postgres.backup import stores
from sos_constructs.engines.postgres.backup.checks import ARCHIVE_TIMEOUT
from sos_constructs.engines.postgres.backup.options import RESOURCES, Restore
from sos_constructs.engines.postgres.backup.stores import Store, Volume
from sos_constructs.kube.agent_code import ARCHIVE_DIR, PARENT, unpack
from sos_constructs.kube.containers import container, http_probe, mount, pod_fields

if TYPE_CHECKING:
    from sos_constructs.engines.postgres.spec import Spec

PORT = 8010
PORT_NAME = "archive"
CODE_DIR = "/etc/sos/archive"
"""Where PostgreSQL's container has the client."""
SHARED_DIR = "/run/sos-archive"
"""The containers meet here: PostgreSQL's commands ask over a socket, and the agent says which cluster it is."""
STORE_DIR, SOURCE_DIR = "/etc/sos/backup-store", "/etc/sos/restore-store"
CLIENT = f"python3 -I -S -B {CODE_DIR}/client.py {SHARED_DIR}/socket"
FETCH = f"{CLIENT} fetch %f %p"
FOLLOW_INTERVAL = "3s"
"""With a second for the way through the store, a standby cluster is then about ``rpo`` + 4 s behind at most. PostgreSQL's default is 5 s."""
LAST_PUSH = 20
"""Seconds. A single member has no successor that would send its last segments, so its shutdown may wait for them this long."""


def is_on(spec: Spec) -> bool:
    """Whether the pods have the container."""
    return spec.backup is not None or _restore(spec) is not None


def _restore(spec: Spec) -> Restore | None:
    """What fills a new database. One that replaces a promoted standby cluster gets all that the source has saved."""
    standby = spec.standby_of
    return spec.restore if standby is None else Restore(store=standby.store, of=standby.of, image=standby.image)


def _target(spec: Spec, restore: Restore) -> tuple[str, str]:
    """Its kind and value."""
    return next(iter(restore.targets.items()), ("follow" if spec.follows else "latest", ""))


def settings(spec: Spec) -> dict[str, tuple[str, str]]:
    """PostgreSQL's settings, each with its reason."""
    if spec.backup is None:
        return {}
    last = f" {LAST_PUSH}" if spec.instances == 1 else ""
    return {
        "archive_mode": ("on", "option backup"),
        "archive_command": (f"{CLIENT} push %p{last}", "asks the container archive; ends at once when the server stops"),
        "archive_timeout": (f"{int(ARCHIVE_TIMEOUT.total_seconds())}s", "a segment is finished after this time, full or not (CloudNativePG)"),
    }


def bootstrap(spec: Spec) -> dict[str, Any]:
    """How Patroni makes the first member of a new cluster, in place of initdb."""
    restore = _restore(spec)
    if restore is None or spec.follows:
        return {}
    target = {f"recovery_target_{kind}": value for kind, value in restore.targets.items()}
    if restore.before_xid is not None:
        target["recovery_target_inclusive"] = "off"
    recovery = {"recovery_target_action": "promote", "recovery_target_timeline": "latest", "restore_command": FETCH, **target}
    command = f"{CLIENT} restore {shlex.join(_target(spec, restore))}"
    return {"method": "restore", "restore": {"command": command, "no_params": True, "recovery_conf": recovery}}


def declared(spec: Spec) -> dict[str, Any]:
    """What the agent must know of a standby cluster. Not in Patroni's configuration: an agent that knows nothing of it would demote a primary by it."""
    if spec.standby_of is None:
        return {}
    if (promote := spec.standby_of.promote) is not None:
        return {"standby": {"after": promote.after} if promote.after is not None else {"losing": promote.losing}}
    # The first member has nobody to copy, so it takes a backup from the store.
    return {"standby": {"cluster": {"create_replica_methods": ["basebackup", "archive"], "restore_command": FETCH}}}


def replica_method(spec: Spec) -> dict[str, Any]:
    """How Patroni makes a member of a standby cluster without another member."""
    return {} if spec.standby_of is None else {"archive": {"command": f"{CLIENT} restore", "no_leader": True, "no_params": True}}


def mounted(spec: Spec) -> dict[str, str]:
    """What the container reads, as files of the ConfigMap."""
    if not is_on(spec):
        return {}
    found: dict[str, Any] = {}
    if (backup := spec.backup) is not None:
        found["backup"] = {
            "days": backup.retention.window.days,
            "least": backup.retention.minimum,
            "rpo": int(backup.rpo.total_seconds()),
            "schedule": backup.schedule,
            "store": stores.place(backup.store, f"{spec.namespace}/{spec.name}"),
        }
        if backup.drill is not None:
            found["drill"] = {"server": "", "store": found["backup"]["store"], "target": {"backup": "", "kind": "latest", "value": ""}}
    if (restore := _restore(spec)) is not None:
        ours = "/" in restore.of
        kind, value = _target(spec, restore)
        found["restore"] = {
            "server": "" if ours else restore.of,
            "store": stores.place(restore.store, restore.of if ours else ""),
            "target": {"backup": restore.begin_with or "", "kind": kind, "value": value},
        }
    promote = spec.standby_of.promote if spec.standby_of else None
    if promote is not None and promote.losing is not None and promote.fence is not None:
        found["fence"] = {"by": f"{spec.namespace}/{spec.name}", "kind": promote.fence}
    return {"backup.json": json.dumps(found, indent=2, sort_keys=True) + "\n"}


def objects(spec: Spec) -> list[dict[str, Any]]:
    """``postgres-archive-…``: the code of the container."""
    if not is_on(spec):
        return []
    config_map = CODE.config_map(prefix=f"{spec.name}-archive", namespace=spec.namespace, labels=spec.names.labels)
    with ZipFile(BytesIO(CODE.data)) as archive:  # the same text, so that the object's name changes with it
        client = archive.read("agent/client.py").decode()
    return [config_map | {"data": {"client.py": re.sub(r"\n{3,}", "\n\n", client).lstrip()}}]


def containers(spec: Spec) -> list[dict[str, Any]]:
    """The container ``archive``. It alone has the store's credentials: who is superuser in the database does not reach them."""
    if not is_on(spec):
        return []
    return [
        _container(
            spec,
            "run",
            STORE_DIR,
            SOURCE_DIR,
            mount("socket", n.SOCKET_DIR),
            livenessProbe=http_probe("/health", PORT_NAME, failureThreshold=3, periodSeconds=30, timeoutSeconds=5),
            ports=[{"containerPort": PORT, "name": PORT_NAME, "protocol": "TCP"}],
        )
    ]


def restorer(spec: Spec) -> dict[str, Any]:
    """The same container in a drill, whose source is the archive itself."""
    return _container(spec, "drill", STORE_DIR, STORE_DIR)


def _container(spec: Spec, verb: str, store_dir: str, source_dir: str, *mounts: dict[str, Any], **fields: Any) -> dict[str, Any]:
    used = spec.backup or _restore(spec)
    assert used is not None
    env = {
        "HOME": "/tmp",
        "PYTHONDONTWRITEBYTECODE": "1",
        "PYTHONPATH": PARENT,
        "SOS_ARCHIVE_PORT": str(PORT),
        "SOS_CONFIG_DIR": n.CONFIG_DIR,
        "SOS_CREDENTIALS_DIR": store_dir,
        "SOS_DATA_DIR": n.DATA_DIR,
        "SOS_SHARED_DIR": SHARED_DIR,
        "SOS_SOCKET_DIR": n.SOCKET_DIR,
        "SOS_SOURCE_DIR": source_dir,
    }
    return container(
        used.image,
        "archive",
        command=unpack("agent", verb),
        env=[*pod_fields(POD_NAME="metadata.name"), *CODE.environment, *({"name": name, "value": value} for name, value in env.items())],
        resources=(spec.backup.resources if spec.backup else RESOURCES).manifest(),
        volumeMounts=[
            mount("archive", SHARED_DIR),
            mount("archive-code", ARCHIVE_DIR, read_only=True),
            mount("archive-unpacked", PARENT),
            mount("archive-tmp", "/tmp"),
            *(mount(name, folder, read_only=not isinstance(store, Volume)) for name, folder, store in _stores(spec)),
            mount("config", n.CONFIG_DIR, read_only=True),
            mount("data", n.VOLUME_DIR),
            *mounts,
        ],
        **fields,
    )


def volumes(spec: Spec) -> list[dict[str, Any]]:
    """What these containers share, the code and the credentials."""
    if not is_on(spec):
        return []
    return [
        {"emptyDir": {"sizeLimit": "1Mi"}, "name": "archive"},
        {"configMap": {"defaultMode": 0o444, "name": CODE.name(f"{spec.name}-archive")}, "name": "archive-code"},
        {"emptyDir": {"sizeLimit": "2Gi"}, "name": "archive-tmp"},  # parts of a backup on their way
        {"emptyDir": {"sizeLimit": "8Mi"}, "name": "archive-unpacked"},
        *{name: _volume(store, name) for name, _, store in _stores(spec)}.values(),
    ]


def in_postgres(spec: Spec) -> list[dict[str, Any]]:
    """Mounts of PostgreSQL's container: the client and its socket."""
    return [mount("archive", SHARED_DIR, read_only=True), mount("archive-code", CODE_DIR, read_only=True)] if is_on(spec) else []


def in_agent(spec: Spec) -> list[dict[str, Any]]:
    """Mounts of the agent, which says there which cluster it is."""
    return [mount("archive", SHARED_DIR)] if is_on(spec) else []


def metrics(spec: Spec) -> dict[str, int]:
    """The port that Prometheus scrapes, by name."""
    return {PORT_NAME: PORT} if spec.backup is not None or spec.standby_of is not None else {}


def egress(spec: Spec) -> list[dict[str, Any]]:
    """To the stores."""
    return stores.egress([store for _, _, store in _stores(spec) if not isinstance(store, Volume)])


def _stores(spec: Spec) -> list[tuple[str, str, Store]]:
    """Of each store that is used: the volume with its credentials or its files, where that is mounted, and the store."""
    options = (("backup-store", STORE_DIR, spec.backup), ("restore-store", SOURCE_DIR, _restore(spec)))
    used = [(name, folder, option.store) for name, folder, option in options if option is not None]
    claims: dict[str, str] = {}  # a pod that names one claim in two volumes may never start
    return [(claims.setdefault(store.claim, name) if isinstance(store, Volume) else name, folder, store) for name, folder, store in used]


def _volume(store: Store, name: str) -> dict[str, Any]:
    if isinstance(store, Volume):
        return {"name": name, "persistentVolumeClaim": {"claimName": store.claim}}
    # A pod that waits for this Secret would be a member too few: without it there are no backups, and an alert.
    volume = store.credentials.volume(name)
    return volume | {"secret": volume["secret"] | {"optional": True}}
