"""A member whose pod ended while its database was being made, restored or copied begins again.

Patroni cannot do that. Its note that somebody makes the first member stays, and every member waits for that. It starts what ``initdb`` has left, though half of
it is missing. Of a copy that was broken off it only says "consider doing reinitialize". And a server that had begun to replay the log of a restore would start
as a standby, which does not ask the archive: it would be promoted with a part of the changes.
"""

from __future__ import annotations

import json
import shutil
from pathlib import Path
from typing import Any

from sos_constructs.runtime.files import read_json, write_whole
from sos_constructs.runtime.kube_api import Kube, NotFound
from sos_constructs.runtime.log import log

from ..dcs import Dcs, cancel_initialization
from ..executor.api_server import write
from ..members import members

PART = "agent/restore.part"
"""Beside the data directory while the container ``archive`` fills it (backup/agent/archive.py)."""
CONTROL = "global/pg_control"
"""No server starts without it. A copy brings it last."""
SETTINGS = "patroni.dynamic.json"
"""In the data directory of every member that has seen the cluster's settings (patroni/config.py, ``save_cache``). The first member writes those when it is
complete."""
MAKING = {"initializing new cluster", "running custom bootstrap script", "starting after custom bootstrap", "creating replica", "starting", "running"}
"""Patroni's states of a member that makes the cluster; of a standby cluster it is a copy. All others wait, and are ``stopped``."""


def forget(config: dict[str, Any], kube: Kube) -> None:
    """Before Patroni starts: put away what did not become a database.

    PostgreSQL deletes ``recovery.signal`` when it has replayed all it was asked for. Once the cluster has a first member, that file says nothing.

    :param config: Patroni's.
    :raises KubeError: when the API server does not answer.
    """
    data_dir = Path(config["postgresql"]["data_dir"])
    part = data_dir.parent / PART
    can_start = (data_dir / CONTROL).exists()
    if can_start and (data_dir / SETTINGS).exists() and not part.exists() and not (data_dir / "recovery.signal").exists():
        return
    try:
        metadata = Dcs(kube, config["scope"]).metadata("config")
    except NotFound:
        metadata = {}
    others = {member["name"]: member for member in members(kube, config)}
    own = others.pop(config["name"], {"state": ""})
    has_files = any(data_dir.glob("*"))
    begun = (
        metadata.get("annotations", {}).get("initialize") == ""
        and (has_files or part.exists() or own["state"] in MAKING)
        and not any(other["state"] in MAKING for other in others.values())
    )
    copied = has_files and not can_start and any(other["role"] != "replica" for other in others.values())
    if begun or copied or part.exists():
        log("warning", "start", "the pod ended before this member's database was complete: it is made again")
        part.with_suffix(".json").unlink(missing_ok=True)  # this attempt was not hopeless
        failed = data_dir.with_name(f"{data_dir.name}.failed")
        if begun and can_start:  # as Patroni does with a first member that fails: somebody may have put a database there
            shutil.rmtree(failed, ignore_errors=True)
            data_dir.rename(failed)
        else:
            shutil.rmtree(data_dir, ignore_errors=True)
    if begun:
        write(kube, cancel_initialization(metadata))
    part.unlink(missing_ok=True)


def renew_target(file: Path) -> None:
    """Before Patroni starts without a database: give it the restore that is declared now.

    A failed restore ends Patroni, and the agent rewrites the file only for a Patroni that runs. So a corrected target would not arrive.

    :param file: Patroni's configuration.
    """
    config = json.loads(file.read_text())
    if "restore" not in config["bootstrap"] or Path(config["postgresql"]["data_dir"], CONTROL).exists():
        return
    declared = read_json(Path(config["postgresql"]["custom_conf"]).parent, "patroni.json")["bootstrap"].get("restore")
    if declared and declared != config["bootstrap"]["restore"]:
        config["bootstrap"]["restore"] = declared
        write_whole(file, json.dumps(config))
