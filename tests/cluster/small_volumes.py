"""Volumes that can fill. The breakable cluster's own are folders of one disk, which others need."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from tests.cluster import deploy, kube
from tests.cluster.breakable import Breakable


@contextmanager
def small_volumes(namespace: str, tool: Breakable, mib: int) -> Iterator[None]:
    """An empty namespace, in which each of three members gets a file system of this size in this machine's memory."""
    deploy.remove(namespace, tool)
    by_node: dict[str, tuple[str, str]] = {}
    for volume in kube.items("persistentvolumes"):
        if volume["status"]["phase"] == "Available" and "local" in volume["spec"]:
            node = json.dumps(volume["spec"]["nodeAffinity"])
            by_node[node] = volume["metadata"]["name"], volume["spec"]["local"]["path"]
    assert len(by_node) >= 3, "not three nodes with a free volume"
    with ExitStack() as undo:
        for ordinal, (name, path) in enumerate(list(by_node.values())[:3]):
            assert Path(path).is_relative_to(tool.home / "data")
            assert not list(Path(path).iterdir()), f"{path} is not empty"
            subprocess.run(["mount", "-t", "tmpfs", "-o", f"size={mib}m,mode=0777", "tmpfs", path], check=True)
            undo.callback(_unmount, path)
            claim = {"spec": {"claimRef": {"namespace": namespace, "name": f"data-postgres-{ordinal}"}}}
            kube.kubectl("patch", "persistentvolume", name, "-p", json.dumps(claim))
            undo.callback(kube.run, "patch", "persistentvolume", name, "--type=json", "-p", json.dumps([{"op": "remove", "path": "/spec/claimRef"}]))
        undo.callback(deploy.remove, namespace, tool, by_force=True)
        deploy.prepare(namespace, tool)
        yield


def _unmount(path: str) -> None:
    """Also where a process that is just ending still has a file open."""
    subprocess.run(["umount", "--lazy", path], check=True)
