"""What a real API server says of changes: refused, the same as before, or what it stores then."""

from __future__ import annotations

import contextlib
import json
import re
import subprocess
import tempfile
import urllib.error
import urllib.request
from collections.abc import Iterable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from pathlib import Path
from typing import Any

from sos_constructs.kube.workloads import TEMPLATES

from tests.review.server.cases import FOUND, Case, wanted
from tests.review.server.samples import NAMESPACE, Object, samples

REFUSED, SAME, CHANGED, POD_CHANGED = "refused", "same", "changed", "pod-changed"
_CASE = "review-case"
_OF_SERVER = ("managedFields", "resourceVersion", "generation", "uid", "creationTimestamp")


def kubectl(*arguments: str, stdin: str | None = None) -> subprocess.CompletedProcess[str]:
    return subprocess.run(["kubectl", *arguments], input=stdin, capture_output=True, text=True, timeout=1500, check=False)


@contextlib.contextmanager
def namespace() -> Iterator[None]:
    """The one that the samples live in."""
    done = kubectl("create", "namespace", NAMESPACE)
    assert done.returncode == 0, done.stderr
    try:
        yield
    finally:
        kubectl("delete", "namespace", NAMESPACE, "--timeout=60s")


@contextlib.contextmanager
def made() -> Iterator[None]:
    """The samples are on the server, and the first claim is bound to the first volume."""
    try:
        done = _all("apply", samples(), "--validate=false")
        assert done.returncode == 0, done.stderr
        done = _all("wait", {"claim": samples()["PersistentVolumeClaim.1"]}, "--for=jsonpath={.status.phase}=Bound", "--timeout=120s")
        assert done.returncode == 0, done.stderr
        yield
    finally:
        _all("delete", samples(), "--ignore-not-found", "--wait=false")


def _all(verb: str, objects: Mapping[str, Object], *options: str) -> subprocess.CompletedProcess[str]:
    with tempfile.TemporaryDirectory() as folder:
        for name, given in objects.items():
            (Path(folder) / f"{name}.json").write_text(json.dumps(given), "utf-8")
        return kubectl(verb, "--filename", folder, *options)


def chosen(enums: Mapping[str, Sequence[str]]) -> list[Case]:
    """Of every group of cases the first one whose object the server would take if it were new. The samples must not be there."""
    with server() as url, ThreadPoolExecutor(8) as pool:
        found = pool.map(lambda group: next((case for case in group if possible(url, case.changed())), None), wanted(enums))
        return list(dict.fromkeys([*FOUND, *filter(None, found)]))


@contextlib.contextmanager
def server() -> Iterator[str]:
    """An address where the API server answers without asking who it is.

    It hides the newer description of the API: kubectl would read that anew for every object, half a second each time.
    """
    with subprocess.Popen(["kubectl", "proxy", "--port=0", "--reject-paths=^/openapi/v3"], stdout=subprocess.PIPE, text=True) as proxy:
        assert proxy.stdout
        try:
            yield f"http://{proxy.stdout.readline().split()[-1]}"
        finally:
            proxy.terminate()


def possible(url: str, given: Object) -> bool:
    """Whether the server would take the object if it were new."""
    namespace = given.get("metadata", {}).get("namespace")
    path = f"{_group(given)}{f'/namespaces/{namespace}' if namespace else ''}/{_plural(url, _group(given), given['kind'])}"
    request = urllib.request.Request(f"{url}/{path}?dryRun=All&fieldValidation=Strict", json.dumps(given).encode(), {"Content-Type": "application/json"})
    try:
        with urllib.request.urlopen(request, timeout=60):
            return True
    except urllib.error.HTTPError as error:
        if error.code == 409:  # it is there
            raise
        return False


def _group(given: Object) -> str:
    return f"apis/{given['apiVersion']}" if "/" in given["apiVersion"] else f"api/{given['apiVersion']}"


@cache
def _plural(url: str, group: str, kind: str) -> str:
    with urllib.request.urlopen(f"{url}/{group}", timeout=60) as answer:
        return str(next(row["name"] for row in json.load(answer)["resources"] if row["kind"] == kind and "/" not in row["name"]))


def verdicts(cases: Iterable[Case]) -> dict[Case, str]:
    """What the server says of each change. The samples must be there."""
    named = {str(i): case for i, case in enumerate(cases)}
    changed = {name: _marked(case.changed(), name) for name, case in named.items()}
    with server() as url:
        options = (f"--server={url}", "--dry-run=server", "--validate=false")
        done = _all("apply", changed, *options)
        refused = set(re.findall(r'/(\d+)\.json"', done.stderr))
        done = _all("apply", {name: given for name, given in changed.items() if name not in refused}, *options, "--output=json")
    assert done.returncode == 0, done.stderr  # without an answer to all kubectl prints none
    answers = json.loads(done.stdout)
    found = {item["metadata"]["annotations"][_CASE]: item for item in answers.get("items", [answers])}
    there = live()
    return {case: _verdict(there[case.sample], found.get(name)) for name, case in named.items()}


def live() -> dict[str, Object]:
    """The samples as ``kubectl get`` prints them."""
    done = _all("get", samples(), "--output=json")
    assert done.returncode == 0, done.stderr
    found = {(item["kind"], item["metadata"]["name"]): item for item in json.loads(done.stdout)["items"]}
    return {name: found[given["kind"], given["metadata"]["name"]] for name, given in samples().items()}


def _marked(given: Object, name: str) -> Object:
    metadata = given.get("metadata") or {}
    return given | {"metadata": metadata | {"annotations": (metadata.get("annotations") or {}) | {_CASE: name}}}


def _verdict(before: Object, after: Object | None) -> str:
    if after is None:
        return REFUSED
    old, new = _content(before), _content(after)
    if old == new:
        return SAME
    kind = before["kind"]
    return POD_CHANGED if kind in TEMPLATES and kind != "Pod" and _template(old) != _template(new) else CHANGED


def _content(given: Object) -> Object:
    metadata = {name: value for name, value in given["metadata"].items() if name not in _OF_SERVER}
    notes = {name: value for name, value in metadata.pop("annotations", {}).items() if name not in (_CASE, "kubectl.kubernetes.io/last-applied-configuration")}
    return {name: value for name, value in given.items() if name != "status"} | {"metadata": metadata | ({"annotations": notes} if notes else {})}


def _template(given: Object) -> Any:
    value: Any = given
    for step in TEMPLATES[given["kind"]][:-1]:
        value = value[step]
    return value


def enumerations() -> dict[str, list[str]]:
    """The words that a field may have, by type and field, from the server's OpenAPI documents."""
    found: dict[str, list[str]] = {}
    paths = json.loads(kubectl("get", "--raw", "/openapi/v3").stdout)["paths"]
    for path in paths:
        if re.fullmatch(r"api/v1|apis/[\w.-]+/v\d+", path):
            for name, schema in json.loads(kubectl("get", "--raw", f"/openapi/v3/{path}").stdout)["components"]["schemas"].items():
                short = ".".join(name.split(".")[-3:])
                for field, of in schema.get("properties", {}).items():
                    if words := of.get("enum"):
                        found[f"{short}.{field}"] = words
    return found
