"""Updates that the API server takes or refuses by an object's state. tests/cluster/test_1_review.py brings a real object into each state, and asks."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from functools import reduce
from typing import Any

from sos_constructs.review.model import Manifests
from sos_constructs.review.state import OLD_CLASS

from attrs import frozen

from tests.review.examples import CLAIM, DEFINITION, JOB, STORAGE_CLASS, VOLUME, Object, manifests, of, put
from tests.review.server.asking import kubectl
from tests.review.server.samples import NAMESPACE

SIZE, ATTRIBUTES, CLASS = "spec.resources.requests.storage", "spec.volumeAttributesClassName", "spec.storageClassName"
GROWS, FIXED = "review-grows", "review-fixed"
CLASSES = [STORAGE_CLASS | {"metadata": {"name": name}, "allowVolumeExpansion": name == GROWS} for name in (GROWS, FIXED)]
Fields = Mapping[str, Any]
UPDATES: Mapping[str, Fields] = {
    "larger": {SIZE: "4Gi"},
    "smaller": {SIZE: "1500Mi"},
    "much smaller": {SIZE: "1Gi"},
    "attributes": {ATTRIBUTES: "fast"},
    "no attributes": {ATTRIBUTES: ...},
    "empty attributes": {ATTRIBUTES: ""},
    "volume": {"spec.volumeName": "other"},
    "no volume": {"spec.volumeName": ""},
    "class": {CLASS: GROWS},
    "class for annotation": {CLASS: GROWS, "metadata.annotations": ...},
    "other class": {CLASS: FIXED},
    "nodes": {"spec.template.spec.nodeSelector.zone": "a"},
    "no version": {"spec.versions.1": ...},
}


def changed(given: Object, fields: Fields) -> Object:
    return reduce(lambda made, path: put(made, path, fields[path]), fields, given)


@frozen
class InCluster:
    """A manifest, its status, and which of ``UPDATES`` the API server takes and refuses then."""

    given: Object
    status: Object
    takes: tuple[str, ...] = ()
    refuses: tuple[str, ...] = ()

    @property
    def name(self) -> str:
        return str(self.given["metadata"]["name"])

    @property
    def bound(self) -> bool:
        return self.status.get("phase") == "Bound"

    def updates(self) -> list[tuple[str, Object, bool]]:
        """Name, new manifest, and whether it is refused."""
        return [(name, changed(self.given, UPDATES[name]), name in self.refuses) for name in (*self.takes, *self.refuses)]

    def printed(self) -> Object:
        """For tests without a cluster."""
        return changed(self.given, {"metadata.uid": "1", "status": self.status} | ({"spec.volumeName": self.name} if self.bound else {}))


def live(printed: Object) -> Manifests:
    return manifests(printed, *CLASSES)


def _named(name: str, given: Object, fields: Fields) -> Object:
    return changed(given, {"metadata": {"name": f"review-{name}", "namespace": NAMESPACE}, **fields})


def _claim(name: str, fields: Fields) -> Object:
    return _named(name, of("v1", "PersistentVolumeClaim", spec=CLAIM), {SIZE: "2Gi", **fields})


_BOUND: Object = {"phase": "Bound", "capacity": {"storage": "2Gi"}}
_SLOW, _CLEARED = {CLASS: GROWS, ATTRIBUTES: "slow"}, ("no attributes", "empty attributes")
_SUSPENDED = {"spec.suspend": True, "spec.managedBy": "example.com/nobody"}
_DEFINITION = changed(DEFINITION, {"metadata.name": "reviews.states.example.com", "spec.group": "states.example.com"})
_VERSIONS = [version["name"] for version in DEFINITION["spec"]["versions"]]
BOUND = InCluster(_claim("bound", {CLASS: GROWS}), _BOUND, takes=("larger", "attributes"), refuses=("smaller", "volume", "no volume", "other class"))
PENDING = InCluster(_claim("pending", {CLASS: GROWS}), {"phase": "Pending"}, takes=("volume",), refuses=("larger", "smaller", "attributes"))
ALL = (
    BOUND,
    PENDING,
    InCluster(_claim("expanding", {CLASS: GROWS}), _BOUND | {"capacity": {"storage": "1Gi"}}, takes=("larger", "smaller"), refuses=("much smaller",)),
    InCluster(_claim("fixed", {CLASS: FIXED}), _BOUND, refuses=("larger",)),
    InCluster(_claim("class-gone", {CLASS: "review-gone"}), _BOUND, refuses=("larger",)),
    InCluster(_claim("classless", {CLASS: ""}), _BOUND, refuses=("larger", "class")),
    InCluster(_claim("old", {"metadata.annotations": {OLD_CLASS: GROWS}}), _BOUND, takes=("larger", "class", "class for annotation"), refuses=("other class",)),
    InCluster(_claim("modified", _SLOW), _BOUND | {"currentVolumeAttributesClassName": "slow"}, takes=("attributes",), refuses=_CLEARED),
    InCluster(_claim("modifying", _SLOW), _BOUND | {"currentVolumeAttributesClassName": None}, takes=_CLEARED),
    InCluster(_named("waiting", JOB, _SUSPENDED), {}, takes=("nodes",)),
    InCluster(_named("begun", JOB, _SUSPENDED), {"startTime": "2026-01-01T00:00:00Z"}, refuses=("nodes",)),
    InCluster(_DEFINITION, {"storedVersions": _VERSIONS[:1]}, takes=("no version",)),
    InCluster(_DEFINITION, {"storedVersions": _VERSIONS}, refuses=("no version",)),
)


@contextmanager
def made(state: InCluster) -> Iterator[Object]:
    """The object in this state, as ``kubectl get`` prints it. This writes the status as a storage driver or a controller would."""
    objects = [*CLASSES, *([_volume(state)] if state.bound else []), state.given]
    try:
        do(objects, "apply", "--validate=false")
        if state.bound:
            do([state.given], "wait", "--for=jsonpath={.status.phase}=Bound", "--timeout=120s")
        yield json.loads(do([state.given], "patch", "--subresource=status", "--type=merge", "--patch", json.dumps({"status": state.status}), "--output=json"))
    finally:
        do(objects, "delete", "--ignore-not-found", "--timeout=120s")


def _volume(state: InCluster) -> Object:
    claim = {"name": state.name, "namespace": NAMESPACE}
    attributes = state.given["spec"].get("volumeAttributesClassName")
    source = {"spec.hostPath": ..., "spec.csi": {"driver": "csi.example.com", "volumeHandle": state.name}, ATTRIBUTES: attributes}
    return changed(VOLUME, {"metadata.name": state.name, "spec.capacity.storage": "2Gi", "spec.claimRef": claim, **source})


def do(objects: list[Object], *arguments: str) -> str:
    done = kubectl(*arguments, "--filename=-", stdin="\n".join(map(json.dumps, objects)))
    assert done.returncode == 0, done.stderr
    return done.stdout
