"""What a change of HaPostgres' own objects comes to: its rows of ``sosctl diff``."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from sos_constructs.engines.postgres.settings import needs_restart
from sos_constructs.kube.consequences import Consequence, Row
from sos_constructs.kube.reading import get, mapping
from sos_constructs.registry import Condition

_POSTGRES = "docs/reference/ha-postgres.md, How a change arrives"
_STATEFUL = "pkg/apis/apps/validation/validation.go, ValidateStatefulSetUpdate"

CONSEQUENCES = (
    Row(id="postgres-comment", kinds=("/ConfigMap",), fields=("data postgresql.conf []", "data *.json []"), when="of HaPostgres", consequence=Consequence.NONE,
        why="Comments, order or layout: PostgreSQL and Patroni read the same.", source=_POSTGRES),
    Row(id="postgres-restart-setting", kinds=("/ConfigMap",), fields=("data postgresql.conf *",), when="setting of HaPostgres that needs a restart", consequence=Consequence.RESTART,
        why="PostgreSQL takes this setting only when it starts: the pod template's checksum replaces the members one after the other.", source="PostgreSQL manual, pg_settings, context postmaster"),
    Row(id="postgres-shared-setting", kinds=("/ConfigMap",), fields=("data patroni.json bootstrap dcs postgresql parameters *",), when="setting of HaPostgres that needs a restart", consequence=Consequence.RESTART,
        why="All members share this setting, and PostgreSQL takes it only when it starts: the agents restart it in the pods it has, one member at a time.", source="sos_constructs/engines/postgres/agent/steps/restarts.py"),
    Row(id="postgres-setting", kinds=("/ConfigMap",), fields=("data postgresql.conf *",), when="of HaPostgres", consequence=Consequence.RELOAD,
        why="The agent has Patroni reload PostgreSQL when the file has arrived, within about a minute and a half.", source=_POSTGRES),
    Row(id="patroni-dynamic", kinds=("/ConfigMap",), fields=("data patroni.json bootstrap dcs **",), when="of HaPostgres", consequence=Consequence.RELOAD,
        why="The primary's agent writes it to Patroni's store, and all members take it from there.", source=_POSTGRES),
    Row(id="patroni-bootstrap", kinds=("/ConfigMap",), fields=("data patroni.json bootstrap **",), when="of HaPostgres", consequence=Consequence.NONE,
        why="Used only when a cluster is created: the running one was created with the old value.", source="Patroni documentation, YAML Configuration Settings, bootstrap"),
    Row(id="patroni-start", kinds=("/ConfigMap",), fields=(
            *(f"data patroni.json {field} **" for field in ("kubernetes", "restapi", "scope")), *(f"data patroni.json postgresql {field} **" for field in ("bin_dir", "custom_conf", "data_dir", "listen", "use_unix_socket")),
        ), when="of HaPostgres", consequence=Consequence.RESTART,
        why="Patroni reads it when it starts: the pod template's checksum replaces the members one after the other.", source="sos_constructs/engines/postgres/patroni.py, restart_parts"),
    Row(id="patroni-local", kinds=("/ConfigMap",), fields=("data patroni.json **",), when="of HaPostgres", consequence=Consequence.RELOAD,
        why="The agent renders it and has Patroni reload.", source=_POSTGRES),
    Row(id="postgres-promotion", kinds=("/ConfigMap",), fields=("data databases.json standby losing",), when="of HaPostgres", consequence=Consequence.DATA_LOSS,
        why="The standby cluster stops following and takes writes. What its source wrote after the last change in the store is lost.", source="sos_constructs/engines/postgres/agent/steps/standby.py"),
    Row(id="postgres-databases", kinds=("/ConfigMap",), fields=("data databases.json **",), when="of HaPostgres", consequence=Consequence.RELOAD,
        why="The primary's agent compares and acts; it never drops a database, a role or a table.", source=_POSTGRES),
    Row(id="postgres-store", kinds=("/ConfigMap",), fields=("data backup.json backup store **",), when="of HaPostgres", consequence=Consequence.RELOAD,
        why="New changes go to the new store, where a first backup begins within a minute. The old backups stay where they are; nothing deletes them any more.", source="sos_constructs/engines/postgres/backup/agent/archive.py, store"),
    Row(id="postgres-backup", kinds=("/ConfigMap",), fields=("data backup.json **",), when="of HaPostgres", consequence=Consequence.RELOAD,
        why="The container archive reads it before each step.", source="sos_constructs/engines/postgres/backup/agent/archive.py, declared"),
    Row(id="postgres-agent-code", kinds=("/ConfigMap",), fields=("binaryData agent.zip",), when="code of the agent", consequence=Consequence.RESTART,
        why="A rolling update brings it: the members one after the other, the primary last, and the pooler's pods one at a time. It stops at the first pod on which the code does not work.", source="docs/reference/ha-postgres.md, The agent's code"),
    Row(id="postgres-agent", kinds=("/ConfigMap",), fields=("data *.py",), when="agent of HaPostgres", consequence=Consequence.RELOAD,
        why="The agent restarts itself when its files have changed; PostgreSQL keeps running.", source=_POSTGRES),
    Row(id="postgres-template", kinds=("apps/StatefulSet",), fields=("spec template **",), when="set of HaPostgres", consequence=Consequence.RESTART,
        why="The agent replaces the pods: standbys first, each when all others stream, and the primary last, when a standby with the new template can take over.", source="sos_constructs/engines/postgres/agent/steps/rolling.py"),
    Row(id="postgres-claim-template", kinds=("apps/StatefulSet",), fields=("spec volumeClaimTemplates [] spec resources requests storage",), when="set of HaPostgres", consequence=Consequence.FORBIDDEN,
        why="The claim template is fixed: leave the old size in it with storage_template=… beside the new storage=…, and the agent enlarges the claims; none can shrink.", source=_STATEFUL),
)


def _has(manifest: Mapping[str, Any], *files: str) -> bool:
    """Whether this is a ConfigMap of HaPostgres, known by its label and its files."""
    return _name(manifest) == "postgres" and mapping(manifest.get("data")).keys() >= set(files)


def _name(manifest: Mapping[str, Any]) -> object:
    return get(manifest, "metadata", "labels", "app.kubernetes.io/name")


def _is_set(manifest: Mapping[str, Any]) -> bool:
    """Whether this is the StatefulSet, whose agent replaces pods: known by its label, the checksum and the strategy."""
    checksum = get(manifest, "spec", "template", "metadata", "annotations", "sos-constructs/restart-checksum")
    return _name(manifest) == "postgres" and bool(checksum) and get(manifest, "spec", "updateStrategy", "type") == "OnDelete"


def _needs_restart(manifest: Mapping[str, Any], path: Sequence[str]) -> bool:
    return _has(manifest, "patroni.json", "postgresql.conf") and needs_restart(path[-1])


CONDITIONS: Mapping[str, Condition] = {
    "agent of HaPostgres": lambda manifest, _: _has(manifest, "reconcile.py"),
    "code of the agent": lambda manifest, _: _name(manifest) in ("postgres", "pgbouncer"),
    "of HaPostgres": lambda manifest, _: _has(manifest, "patroni.json", "postgresql.conf"),
    "set of HaPostgres": lambda manifest, _: _is_set(manifest),
    "setting of HaPostgres that needs a restart": _needs_restart,
}
