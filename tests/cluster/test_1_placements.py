"""The API server takes and refuses the placements of pods that the library does."""

from __future__ import annotations

from tests.cluster import kube
from tests.kube.placements import REFUSED, TAKEN


def test_the_api_server_agrees(version: str):
    assert version
    specs, containers = [*TAKEN, *REFUSED], [{"name": "a", "image": "a"}]
    pods = [{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": f"p{i}"}, "spec": {**spec, "containers": containers}} for i, spec in enumerate(specs)]
    done = kube.run("create", "--dry-run=server", "-n", "default", "-o", "name", "-f", "-", stdin=kube.documents(pods))
    assert [spec for i, spec in enumerate(specs) if (f"pod/p{i}" in done.stdout.split()) != (spec in TAKEN)] == [], done.stderr
