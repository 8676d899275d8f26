"""Reading manifests: a folder, a file, standard input, or what was in a revision of Git. Messages never quote what is in them."""

from __future__ import annotations

import hashlib
import itertools
import json
import re
import subprocess
import sys
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from sos_constructs import manifests
from sos_constructs.core.apply_limit import LAST_APPLIED
from sos_constructs.core.scopes import is_cluster_scoped
from sos_constructs.manifests import sops
from sos_constructs.review.model import Hidden, Key, Manifest, Manifests

from attrs import evolve

SUFFIXES = (".yaml", ".yml", ".json")
FOLDER = "dist"
"""What a revision without a path stands for."""
STANDARD_INPUT = "-"
GENERATED = "*"
"""Ends the name of an object that has only ``metadata.generateName``. No name of Kubernetes has it."""
GIT_TIMEOUT = 60
_LINK = "120000"
"""Mode of a symbolic link in Git's trees."""


class ReviewInputError(ValueError):
    """Input that cannot be compared. Its text is one clear sentence without a value."""


def load(source: str, folder: Path | None = None, known: dict[str, Any] | None = None, *, live: bool = False) -> Manifests:
    """The objects of ``source`` by key, with the values of Secrets hidden.

    :param source: a folder (every YAML and JSON file below it), a file, ``-`` for standard input, or a Git revision: ``main:dist``,
        ``HEAD~1:dist/app.yaml``; ``main`` alone is its ``dist/``. What exists as a path is taken as a path.
    :param folder: what relative paths and the revision start from (default: the current folder).
    :param known: the same dict for both sides of a comparison: documents that are alike are read once.
    :param live: whether it must be the output of ``kubectl get``, which may be an empty list.
    :raises ReviewInputError: nothing of that name, what kubectl does not read either, no object at all, or the same object twice.
    """
    base = folder or Path()
    path = base / source
    texts = _standard_input() if source == STANDARD_INPUT else _files(path, source) if source and _exists(path) else _revision(source, base)
    found: dict[Key, Manifest] = {}
    known = {} if known is None else known
    seen: dict[Key, str] = {}
    for where, data in texts:
        for given in _objects(data, where, known):
            key, manifest = _placed(_key(given, where), given)
            if live and not manifest["metadata"].get("uid"):
                raise ReviewInputError(f"{where}: {key} has no uid, so it is not from a cluster; give the output of kubectl get")
            if GENERATED in key.name:
                key = _numbered(key, found)
            elif key in found:
                raise ReviewInputError(f"{where}: {key} is there twice" + (f", also in {seen[key]}" if seen[key] != where else ""))
            found[key], seen[key] = _hide(manifest), where
    if not found and not live:
        raise ReviewInputError(f"{'standard input' if source == STANDARD_INPUT else source}: there is no Kubernetes object in it")
    return found


def _standard_input() -> Iterator[tuple[str, bytes]]:
    yield "standard input", sys.stdin.buffer.read()


def _exists(path: Path) -> bool:
    try:
        return path.exists()
    except OSError as error:  # a folder on the way may not be entered
        raise ReviewInputError(f"{path}: {error.strerror}") from None


def _files(path: Path, source: str) -> Iterator[tuple[str, bytes]]:
    try:
        names = sorted(p for p in path.rglob("*") if p.suffix in SUFFIXES and not p.is_dir()) if path.is_dir() else [path]
        yield from ((str(name), name.read_bytes()) for name in names)
    except OSError as error:
        raise ReviewInputError(f"{error.filename or source}: {error.strerror}") from None


def _revision(source: str, base: Path) -> Iterator[tuple[str, bytes]]:
    revision, colon, inside = source.partition(":")
    if not revision or revision.startswith("-"):
        raise ReviewInputError(f"{source or repr(source)}: there is no such file or folder")
    commit = _git(base, "rev-parse", "--verify", "--quiet", "--end-of-options", f"{revision}^{{commit}}")
    if commit is None:
        raise ReviewInputError(f"{source}: there is no such file or folder, and no Git revision {revision!r} here")
    wanted = inside if colon else FOLDER
    spelled = f"{revision}:{wanted}"
    top = f"{commit.decode().strip()}:{wanted}"
    found = _followed(base, top)
    if found is None:
        raise ReviewInputError(f"{spelled}: is not in that revision" + ("" if colon else f"; for another folder write {revision}:FOLDER"))
    kind, name = found
    if kind == "blob":
        yield spelled, _must_git(base, spelled, "cat-file", "blob", name)
        return
    for entry in filter(None, _must_git(base, spelled, "ls-tree", "-r", "-z", "--full-tree", name).split(b"\0")):
        meta, _, raw = entry.partition(b"\t")
        file = raw.decode("utf-8", "replace")
        if not file.endswith(SUFFIXES):
            continue
        mode, kind, name = meta.decode().split()
        if mode == _LINK:
            kind, name = _followed(base, f"{top.rstrip('/')}/{file}") or (kind, "nowhere")
        if kind == "blob":
            where = f"{spelled.rstrip('/')}/{file}"
            yield where, _must_git(base, where, "cat-file", "blob", name)


def _followed(base: Path, path: str) -> tuple[str, str] | None:
    """Type and name of the object that a path in a commit leads to, through symbolic links; ``None`` where it leads nowhere."""
    said = _git(base, "cat-file", "--batch-check=%(objecttype) %(objectname)", "--follow-symlinks", given=path)
    match = re.fullmatch("(blob|tree) ([0-9a-f]+)\n", (said or b"").decode("utf-8", "replace"))
    return (match[1], match[2]) if match else None


def _git(base: Path, *arguments: str, given: str = "") -> bytes | None:
    """Output of Git, ``None`` where it says no."""
    try:
        done = subprocess.run(["git", "-C", str(base), *arguments], input=given.encode(), capture_output=True, timeout=GIT_TIMEOUT, check=False)
    except (OSError, subprocess.TimeoutExpired, ValueError):  # no Git, or a null byte in what was asked for
        return None
    return done.stdout if done.returncode == 0 else None


def _must_git(base: Path, spelled: str, *arguments: str) -> bytes:
    output = _git(base, *arguments)
    if output is None:
        raise ReviewInputError(f"{spelled}: Git cannot read it")
    return output


def _objects(data: bytes, where: str, known: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """The objects in a file, as kubectl reads them."""
    try:
        for document in manifests.documents(manifests.decode(data), known):
            for given in manifests.objects(document):
                _check(given, where, manifests.MAX_DEPTH)
                yield given
    except manifests.NotManifestsError as error:
        raise ReviewInputError(f"{where}: {error}") from None


def _check(value: object, where: str, depth: int) -> None:
    """JSON has no limit of its own for how deep it goes."""
    children = value.values() if isinstance(value, dict) else value if isinstance(value, list) else ()
    if depth < 0:
        raise ReviewInputError(f"{where}: is nested deeper than {manifests.MAX_DEPTH} levels")
    for child in children:
        if isinstance(child, dict | list):
            _check(child, where, depth - 1)


def _key(manifest: Manifest, where: str) -> Key:
    metadata = manifest.get("metadata")
    metadata = metadata if isinstance(metadata, dict) else {}
    texts = (manifest.get("apiVersion"), manifest.get("kind"), metadata.get("name") or metadata.get("generateName"))
    for field, text in zip(("apiVersion", "kind", "metadata.name"), texts, strict=True):
        if not isinstance(text, str) or not text:
            raise ReviewInputError(f"{where}: not Kubernetes objects (one has no {field})")
        if sops.encrypted(text):
            raise ReviewInputError(f"{where}: is encrypted with SOPS as a whole; decrypt it first, or encrypt with --encrypted-regex '^(data|stringData)$'")
    version, kind, name = map(str, texts)
    return Key(version.rpartition("/")[0], kind, str(metadata.get("namespace") or ""), name if metadata.get("name") else f"{name}{GENERATED}")


def _placed(key: Key, manifest: dict[str, Any]) -> tuple[Key, dict[str, Any]]:
    """Both without a namespace where the kind has none: charts write one all the same, and kubectl leaves it out."""
    if not key.namespace or not is_cluster_scoped(manifest):
        return key, manifest
    metadata = {name: value for name, value in manifest["metadata"].items() if name != "namespace"}
    return key._replace(namespace=""), {**manifest, "metadata": metadata}


def _numbered(key: Key, found: Mapping[Key, Manifest]) -> Key:
    """The key of an object whose name the API server makes up: several may have the same beginning."""
    numbered = (key if number == 1 else key._replace(name=f"{key.name}{number}") for number in itertools.count(1))
    return next(free for free in numbered if free not in found)


def _hide(manifest: dict[str, Any]) -> Manifest:
    """The manifest with the values of a Secret replaced by what can be compared and not shown; placeholders (``<…>``) stay."""
    if manifest["kind"] != "Secret" or manifest["apiVersion"] != "v1":
        return manifest
    hidden = manifest | {name: _hidden(manifest[name]) for name in ("data", "stringData") if name in manifest}
    annotations = manifest["metadata"].get("annotations")
    if isinstance(annotations, dict) and LAST_APPLIED in annotations:  # holds the values once more
        hidden["metadata"] = manifest["metadata"] | {"annotations": annotations | {LAST_APPLIED: _hidden_copy(annotations[LAST_APPLIED])}}
    return hidden


def _hidden_copy(note: Any) -> Any:
    """Its fields stay known: ``kubectl apply`` removes those that the next manifest lacks."""
    hidden = _hidden(note)
    with suppress(ValueError, RecursionError):
        if isinstance(note, str) and isinstance(hidden, Hidden):
            return evolve(hidden, fields=_hidden(json.loads(note)))
    return hidden


def _hidden(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _hidden(child) for key, child in value.items()}
    if isinstance(value, list):
        return [_hidden(child) for child in value]
    if value in (None, "") or (isinstance(value, str) and value.lstrip().startswith("<")):
        return value
    return Hidden(hashlib.sha256(json.dumps(value).encode()).hexdigest(), encrypted=sops.encrypted(value))


def secret_values(manifest: Manifest) -> Iterable[Hidden]:
    """The hidden values of a manifest that anybody can read who has it: not those that SOPS encrypted."""
    for name in ("data", "stringData"):
        entries = manifest.get(name)
        if isinstance(entries, dict):
            yield from (value for value in entries.values() if isinstance(value, Hidden) and not value.encrypted)
