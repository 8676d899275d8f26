"""Volumes that can fill. The breakable cluster's own are folders of one disk, which others need."""

from __future__ import annotations

import json
import os
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from tests.cluster import deploy, kube
from tests.cluster.breakable import Breakable

FILLER = "filler"


@contextmanager
def small_volumes(namespace: str, tool: Breakable, mib: int) -> Iterator[None]:
    """An empty namespace, in which each of three members gets a file system of this size."""
    deploy.prepare(namespace, tool)
    try:
        reserve(namespace, tool, mib)
        yield
    finally:
        deploy.remove(namespace, tool, by_force=True)


def reserve(namespace: str, tool: Breakable, mib: int) -> None:
    """Put a file system of this size on a free volume of each of three nodes, for the members that the namespace will have.

    :meth:`Breakable.recycle_volumes` takes them away again.
    """
    by_node: dict[str, tuple[str, str]] = {}
    for volume in kube.items("persistentvolumes"):
        if volume["status"]["phase"] == "Available" and "local" in volume["spec"]:
            node = json.dumps(volume["spec"]["nodeAffinity"])
            by_node[node] = volume["metadata"]["name"], volume["spec"]["local"]["path"]
    assert len(by_node) >= 3, "not three nodes with a free volume"
    for ordinal, (name, path) in enumerate(list(by_node.values())[:3]):
        assert Path(path).is_relative_to(tool.home / "data")
        assert not list(Path(path).iterdir()), f"{path} is not empty"
        with tempfile.NamedTemporaryFile(dir=tool.home) as image:  # it lives on without a name, for as long as it is mounted
            image.truncate(mib << 20)
            subprocess.run(["mkfs.ext4", "-q", "-m", "0", image.name], check=True, timeout=120)
            subprocess.run(["mount", "-o", "loop", image.name, path], check=True, timeout=120)
        claim = {"spec": {"claimRef": {"namespace": namespace, "name": f"data-postgres-{ordinal}"}}}
        kube.kubectl("patch", "persistentvolume", name, "-p", json.dumps(claim))


def folder_of(namespace: str, pod: str) -> Path:
    """Where this machine has a member's volume."""
    volume = kube.get("persistentvolumeclaim", f"data-{pod}", "-n", namespace)["spec"]["volumeName"]
    folder = Path(kube.get("persistentvolume", volume)["spec"]["local"]["path"])
    assert folder.is_mount(), f"{folder} is no small volume: it would fill this machine's disk"
    return folder


def fill(folder: Path) -> None:
    """Leave no block free."""
    with (folder / FILLER).open("ab") as filler:
        for power in range(34, 11, -1):
            with suppress(OSError):
                os.posix_fallocate(filler.fileno(), os.fstat(filler.fileno()).st_size, 1 << power)
    assert os.statvfs(folder).f_bavail < 16, "the disk is not full"


def make_room(folder: Path) -> None:
    """From outside: a server that cannot write may be anywhere between two starts."""
    (folder / FILLER).unlink(missing_ok=True)
