"""What the API server's verdict depends on besides the two manifests: an object's status, and other objects."""

from __future__ import annotations

from typing import Any

from sos_constructs.kube.reading import get
from sos_constructs.review.model import Key, Manifest, Manifests

from attrs import field, frozen

OLD_CLASS = "volume.beta.kubernetes.io/storage-class"
"""The annotation that named a claim's class before there was a field. It still wins."""


@frozen
class State:
    """Of one object. ``None`` means that the input does not say.

    :param given: the object before the change, with its status if it comes from a cluster.
    :param old: all manifests before the change.
    :param new: all manifests after it.
    :param live: the objects that were given as the cluster's.
    """

    given: Manifest = field(factory=dict[str, Any])
    old: Manifests = field(factory=dict[Key, Manifest])
    new: Manifests = field(factory=dict[Key, Manifest])
    live: Manifests = field(factory=dict[Key, Manifest])

    @property
    def known(self) -> bool:
        """Whether the object comes from a cluster."""
        return bool(get(self.given, "metadata", "uid"))

    def status(self, *path: str) -> Any:
        """A field of the status. One in a manifest does not count: the API server ignores it."""
        return get(self.given, "status", *path) if self.known else None

    @property
    def expands(self) -> bool | None:
        """Whether the claim's class allows expansion (plugin/pkg/admission/storage/persistentvolume/resize, allowResize)."""
        name = get(self.given, "metadata", "annotations", OLD_CLASS)
        if name is None:
            name = get(self.given, "spec", "storageClassName")
        if not name:
            return False if name == "" or self.known else None
        key = Key("storage.k8s.io", "StorageClass", "", str(name))
        old, new, live = (get(side.get(key), "allowVolumeExpansion") for side in (self.old, self.new, self.live))
        listed = any(each.kind == key.kind for each in self.live)
        now = [live] if listed else [old] if key in self.old else []
        later = [new] if key in self.new and (not now or old is not None or new is not None) else []
        found = {each is True for each in now + later}  # if they differ, it depends on which of class and claim is applied first
        return found.pop() if len(found) == 1 else None

    @property
    def mounts_token(self) -> bool | None:
        """Whether the pod got a volume with a token (plugin/pkg/admission/serviceaccount, shouldAutomount)."""
        if (own := get(self.given, "spec", "automountServiceAccountToken")) is not None:
            return own is True
        name = get(self.given, "spec", "serviceAccountName") or get(self.given, "spec", "serviceAccount") or "default"
        key = Key("", "ServiceAccount", str(get(self.given, "metadata", "namespace") or ""), str(name))
        account = self.live.get(key) or self.old.get(key)
        return get(account, "automountServiceAccountToken") is not False if account or name == "default" else None
