"""A small client of the Kubernetes API, with the rights of the pod's service account."""

from __future__ import annotations

import http.client
import json
import os
import ssl
import time
import urllib.parse
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from .http_call import FAILURES, answered, whole
from .log import KnownError

TOKEN_DIR = Path("/var/run/secrets/kubernetes.io/serviceaccount")
"""Folder in the pod with its own token, its namespace and the API server's CA."""


class KubeError(KnownError):
    """The API server did not answer, or refused."""


class Conflict(KubeError):
    """The object has changed since it was read, or a disruption budget allows no eviction now."""


class Throttled(KubeError):
    """The API server is overloaded, and has asked for a pause."""


class Invalid(KubeError):
    """The API server cannot make this change of the object as it is now."""


class NotFound(KubeError):
    """The object does not exist."""


LONGEST_REASON = 4096
"""Largest number of bytes that are read of a refusal. The API server's Status object has a few hundred."""

KINDS: dict[int, type[KubeError]] = {404: NotFound, 409: Conflict, 422: Invalid, 429: Throttled}
"""The error for each HTTP status. Every other status is a plain :class:`KubeError`."""

LONGEST_PAUSE = 30.0
"""Longest pause, in seconds, that this client keeps when the API server asks for one."""
_pauses: dict[str, float] = {}
"""For each API server: the monotonic time before which this process must not call it."""


@dataclass(frozen=True)
class Kube:
    """A client of one namespace.

    :param url: the API server's.
    :param token_dir: folder of the mounted service account.
    :param timeout: time limit for each answer, in seconds.
    """

    url: str
    namespace: str
    token_dir: Path
    timeout: float = 5.0

    def within(self, seconds: float) -> Kube:
        """The same client with another time limit for each answer."""
        return replace(self, timeout=seconds)

    def annotations(self, config_map: str) -> dict[str, str]:
        """The annotations of a ConfigMap, read now."""
        found: dict[str, str] = self._call("GET", f"configmaps/{config_map}").get("metadata", {}).get("annotations", {})
        return found

    def metadata(self, path: str) -> dict[str, Any]:
        """Metadata of one object, such as ``configmaps/name``, read now."""
        found: dict[str, Any] = self._call("GET", path).get("metadata", {})
        return found

    def annotate(self, path: str, version: str, annotations: Mapping[str, str | None], labels: Mapping[str, str | None] | None = None) -> None:
        """Change annotations and labels of an object. ``None`` removes one.

        :param version: the ``resourceVersion`` that was read.
        :raises Conflict: when the object has changed since.
        """
        change = {"metadata": {"annotations": dict(annotations), "labels": dict(labels or {}), "resourceVersion": version}}
        self._call("PATCH", path, change, "application/merge-patch+json")

    def watch_config_map(self, name: str, seconds: float) -> Iterator[dict[str, Any]]:
        """Yield the metadata of a ConfigMap: now, and after each change. The API server ends the watch after so many seconds."""
        return self._watch("configmaps", f"fieldSelector=metadata.name%3D{name}", seconds)

    def watch_pods(self, labels: dict[str, str], seconds: float) -> Iterator[dict[str, Any]]:
        """Yield the metadata of the pods that have all the labels: now, and of each that gets them or changes, for so many seconds."""
        return self._watch("pods", f"labelSelector={_selector(labels)}", seconds)

    def _watch(self, kind: str, which: str, seconds: float) -> Iterator[dict[str, Any]]:
        # resourceVersion=0 reads from the API server's memory. A watch without it asks etcd first, and a busy API server answered with 504.
        path = f"{kind}?watch=1&resourceVersion=0&timeoutSeconds={seconds:.0f}&{which}"
        try:
            with self._answered("GET", path, None, "application/json", seconds + self.timeout) as answer:
                if answer.status >= 300:
                    raise self._refused(f"watch {kind}", answer)
                for line in answer:
                    event = json.loads(line)
                    if event["type"] in ("ADDED", "MODIFIED"):
                        yield event["object"]["metadata"]
                    elif event["type"] == "ERROR":
                        raise KubeError(f"watch {kind}: {event['object'].get('code')}")
        except (*FAILURES, LookupError, TypeError) as error:
            raise KubeError(f"watch {kind}: {type(error).__name__}") from None

    def pods(self, labels: dict[str, str]) -> list[dict[str, Any]]:
        """The metadata of the pods that have all the labels."""
        return [item["metadata"] for item in self.pod_objects(labels)]

    def pod_objects(self, labels: dict[str, str]) -> list[dict[str, Any]]:
        """The whole objects of the pods that have all the labels."""
        found: list[dict[str, Any]] = self._call("GET", f"pods?labelSelector={_selector(labels)}").get("items", [])
        return found

    def stateful_set(self, name: str) -> dict[str, Any]:
        """One StatefulSet, read now."""
        return self._call("GET", f"statefulsets/{name}")

    def claim(self, name: str) -> dict[str, Any]:
        """One PersistentVolumeClaim, read now."""
        return self._call("GET", f"persistentvolumeclaims/{name}")

    def enlarge(self, claim: str, size: str) -> None:
        """Ask for a larger volume."""
        change = {"spec": {"resources": {"requests": {"storage": size}}}}
        self._call("PATCH", f"persistentvolumeclaims/{claim}", change, "application/merge-patch+json")

    def relabel(self, pod: dict[str, Any], label: str, value: str) -> None:
        """Set one label of a pod. Whatever else of the pod has changed is no conflict: the kubelet reports a container's end at the same moment.

        :param pod: its metadata, as read.
        :raises Conflict: when this label has changed since.
        """
        path = "/metadata/labels/" + label.replace("~", "~0").replace("/", "~1")
        as_read = [{"op": "test", "path": path, "value": pod["labels"][label]}] if label in pod["labels"] else []
        try:
            self._call("PATCH", f"pods/{pod['name']}", [*as_read, {"op": "add", "path": path, "value": value}], "application/json-patch+json")
        except Invalid as error:
            raise Conflict(str(error)) from None

    def evict(self, pod: str, uid: str = "") -> None:
        """Evict the pod, so that the StatefulSet creates it again.

        :param uid: evict it only if it is still this pod, and not its successor.
        :raises Conflict: when the disruption budget does not allow it now, or the pod is another one.
        """
        body: dict[str, Any] = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod, "namespace": self.namespace}}
        if uid:
            body["deleteOptions"] = {"preconditions": {"uid": uid}}
        try:
            self._call("POST", f"pods/{pod}/eviction", body, "application/json")
        except Throttled as error:  # for an eviction, HTTP 429 means that the disruption budget does not allow it
            raise Conflict(str(error)) from None

    def _call(self, method: str, path: str, body: object = None, content: str = "application/json") -> dict[str, Any]:
        what, data = f"{method} {path.partition('?')[0]}", None if body is None else json.dumps(body).encode()
        try:
            with self._answered(method, path, data, content, self.timeout) as answer:
                if answer.status >= 300:
                    raise self._refused(what, answer)
                value = json.loads(whole(answer))
        except FAILURES as error:
            raise KubeError(f"{what}: {type(error).__name__}") from None
        if not isinstance(value, dict):
            raise KubeError(f"{what}: the answer is no object")
        return value

    @contextmanager
    def _answered(self, method: str, path: str, data: bytes | None, content: str, seconds: float) -> Iterator[http.client.HTTPResponse]:
        pause = _pauses.get(self.url, 0.0) - time.monotonic()
        if pause >= self.timeout:
            raise Throttled(f"{method} {path.partition('?')[0]}: the API server has asked for a pause of {pause:.0f} s")
        if pause > 0:
            time.sleep(pause)
        token = (self.token_dir / "token").read_text()  # read each time: the kubelet renews it
        url = f"{self.url}/{_group(path)}/namespaces/{self.namespace}/{path}"
        headers = {"Authorization": f"Bearer {token}", "Content-Type": content}
        with answered(method, url, headers, data, seconds - max(0.0, pause), self._context()) as answer:
            yield answer

    def _refused(self, what: str, answer: http.client.HTTPResponse) -> KubeError:
        if answer.status == 429 and "eviction" not in what:
            after = answer.headers.get("Retry-After", "")
            _pauses[self.url] = time.monotonic() + min(LONGEST_PAUSE, float(after) if after.isascii() and after.isdigit() else 1.0)
        return KINDS.get(answer.status, KubeError)(f"{what}: HTTP {answer.status}{_why(answer)}")

    def _context(self) -> ssl.SSLContext | None:
        return ssl.create_default_context(cafile=str(self.token_dir / "ca.crt")) if self.url.startswith("https:") else None


def in_pod(namespace: str = "", timeout: float = 5.0) -> Kube:
    """A client with the rights of this pod's service account.

    :param namespace: of the pod, where it is known. Default: read from the mounted service account.
    :param timeout: time limit for each answer, in seconds.
    """
    host, port = os.environ["KUBERNETES_SERVICE_HOST"], os.environ["KUBERNETES_SERVICE_PORT"]
    return Kube(f"https://{f'[{host}]' if ':' in host else host}:{port}", namespace or (TOKEN_DIR / "namespace").read_text(), TOKEN_DIR, timeout)


def _group(path: str) -> str:
    return "apis/apps/v1" if path.startswith("statefulsets/") else "api/v1"


def _selector(labels: dict[str, str]) -> str:
    return urllib.parse.quote(",".join(f"{key}={value}" for key, value in sorted(labels.items())))


def _why(refusal: http.client.HTTPResponse) -> str:
    """The API server's own message. The status alone is not enough: 403 is a missing right, or a storage class whose volumes cannot grow."""
    try:
        return f", {json.loads(refusal.read(LONGEST_REASON))['message']}"
    except (*FAILURES, LookupError, TypeError):  # a proxy's page, cut off, or nothing
        return ""
