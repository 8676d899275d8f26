"""What every difference comes to, by the table of consequences."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from functools import lru_cache

from sos_constructs.kube.consequences import Consequence, Row
from sos_constructs.kube.reading import get
from sos_constructs.registry import Engine, engines
from sos_constructs.review.agent import described
from sos_constructs.review.applied import applied
from sos_constructs.review.catalogue import rows
from sos_constructs.review.compare import differences, same
from sos_constructs.review.conditions import NOTHING, Context, holds
from sos_constructs.review.hooks import forced
from sos_constructs.review.model import MISSING, Change, Difference, Event, Key, Manifest, Manifests, ObjectChange, Review, Step
from sos_constructs.review.rows import matches_kind, matches_path, names_path
from sos_constructs.review.state import State
from sos_constructs.review.stored import misspelt, stored, type_of
from sos_constructs.review.usage import Use, uses

from attrs import evolve, frozen

ADDED, REMOVED = Step("+"), Step("-")
_UNCERTAIN = "Uncertain: give --live this object from the cluster, and for a claim the StorageClasses."

#: A name that ends with a hash of the content: hexadecimal, as SosConfig (content_hash_names) makes them, or in the letters of Kustomize and
#: ``kubectl create configmap --append-hash`` (kustomize, api/hasher/hasher.go, encode), which make no words.
_HASHED = re.compile(r"(.+)-(?:[0-9a-f]{10}|[2456789bcdfghkmt]{10})")


Readers = Mapping[tuple[str, str, str], list[Use]]
"""By kind, namespace and name of what is read."""


@frozen
class _Pair:
    """An object as the API server has it and will have it; :data:`NOTHING` where it is new or gone."""

    key: Key
    event: Event
    old: Manifest
    new: Manifest
    state: State

    def differences(self) -> tuple[Difference, ...]:
        """Of a new or removed object only itself, not each of its fields."""
        if self.event in ("added", "removed"):
            return (Difference((), self.old or MISSING, self.new or MISSING),)
        return tuple(described(each, self.old, self.new) for each in differences(self.old, self.new))


@frozen
class _Around:
    """What a change must be seen together with: see :class:`Context`."""

    readers: Readers
    were_read: Collection[tuple[str, str, str]]
    replaced: frozenset[Key]
    added: frozenset[Key]

    def context(self, pair: _Pair, difference: Difference, wrong: tuple[tuple[tuple[str, ...], str], ...]) -> Context:
        name = pair.key.kind, pair.key.namespace, pair.key.name
        readers = tuple(self.readers.get(name, ()))
        return Context(pair.key, pair.old, pair.new, difference, readers, self.replaced, self.added, name in self.were_read, wrong, pair.state)


def review(old: Manifests, new: Manifests, live: Manifests | None = None) -> Review:
    """Compare two sets of manifests and say what each change comes to.

    :param live: objects as ``kubectl get`` prints them, with all StorageClasses or none. They settle uncertain verdicts, and are never reported as removed.
    """
    readers = uses(new)
    found = [(pair, changes) for pair in _pairs(old, new, live or {}, readers) if (changes := pair.differences())]
    replaced = frozenset(pair.key for pair, changes in found if _replaces_pods(pair, changes))
    gone = any(pair.event == "removed" and pair.key.kind in ("ConfigMap", "Secret") for pair, _ in found)
    around = _Around(readers, uses(old).keys() if gone else (), replaced, frozenset(new.keys() - old.keys()))
    objects = []
    for pair, changes in found:
        wrong = tuple(misspelt(pair.new)) if pair.new else ()
        judged = [_judge(around.context(pair, change, wrong)) for change in changes]
        if live and pair.event == "changed" and pair.state.given is not old.get(pair.key):
            judged = [_discreet(change, old.get(pair.key)) for change in judged]
        ordered = tuple(sorted(judged, key=lambda change: -change.consequence))
        objects.append(ObjectChange(pair.key, str((pair.new or pair.old)["apiVersion"]), pair.event, ordered))
    return Review(tuple(sorted(objects, key=lambda changed: -changed.consequence)))


def _pairs(old: Manifests, new: Manifests, live: Manifests, readers: Readers) -> Iterator[_Pair]:
    """Objects with the same key; and those of which only the hash at the end of the name is another, if no pod reads the old one any more."""
    gone = _by_stem({key for key in old.keys() - new.keys() if (key.kind, key.namespace, key.name) not in readers})
    come = _by_stem(new.keys() - old.keys())
    renamed = {come[stem][0]: keys[0] for stem, keys in gone.items() if len(keys) == len(come.get(stem, ())) == 1}
    for key in sorted({*old, *new} - {*renamed.values()}):
        event: Event = "replaced" if key in renamed else "changed" if key in old and key in new else "added" if key in new else "removed"
        before, after = old.get(renamed.get(key, key), NOTHING), new.get(key, NOTHING)
        if same(before, after):  # nearly all of them, nearly always
            continue
        if event == "removed" and (get(before, "metadata", "ownerReferences") or _of_every_namespace(key, before)):  # made by a controller
            continue
        # A custom resource has defaults that only its definition knows. The values of a Secret in the cluster are not in version control.
        there = _in_cluster(key, live) if event in ("added", "changed") and type_of(after) and key.kind != "Secret" else None
        if there and not before:  # new in the manifests only
            event, before = "changed", there
        state = State(there or before, old, new, live)
        if before and after:
            before, after = applied(before, after, state)
        yield _Pair(key, event, before, after, state)


def _in_cluster(key: Key, live: Manifests) -> Manifest | None:
    """A manifest that names no namespace stands for the only object of its kind and name."""
    if key in live or key.namespace:
        return live.get(key)
    found = [each for other, each in live.items() if other.name == key.name and other._replace(namespace="") == key]
    return {**found[0], "metadata": {**found[0]["metadata"], "namespace": None}} if len(found) == 1 else None


def _discreet(change: Change, old: Manifest | None) -> Change:
    """Without an old value that only the cluster has: it may be a password that was put in on the way there."""
    difference = change.difference
    known = [*_texts(stored(old))] if old else []
    if all(any(text in each for each in known) for text in _texts(difference.before)):
        return change
    return evolve(change, difference=evolve(difference, before="(as in the cluster)", lines=()))


def _texts(value: object) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    for each in value.values() if isinstance(value, Mapping) else value if isinstance(value, list) else ():
        yield from _texts(each)


def _of_every_namespace(key: Key, manifest: Manifest) -> bool:
    """Whether Kubernetes itself puts the object into each namespace, and puts it there again. An account with settings is somebody's."""
    bare = manifest.keys() <= {"apiVersion", "kind", "metadata"}
    return key.group == "" and ((key.kind, key.name) == ("ConfigMap", "kube-root-ca.crt") or ((key.kind, key.name) == ("ServiceAccount", "default") and bare))


def _by_stem(keys: set[Key]) -> dict[Key, list[Key]]:
    stems: dict[Key, list[Key]] = {}
    for key in keys:
        if (match := _HASHED.fullmatch(key.name)) and key.group == "" and key.kind in ("ConfigMap", "Secret"):
            stems.setdefault(key._replace(name=match[1]), []).append(key)
    return stems


def row_for(context: Context) -> Row:
    """The first row that matches."""
    path = context.difference.path
    if not path:
        path = (ADDED if context.difference.before is MISSING else REMOVED,)
    return next(row for row in _rows_of(engines(), context.key.group, context.key.kind) if matches_path(row, path) and holds(row.when, context))


@lru_cache
def _rows_of(known: tuple[Engine, ...], group: str, kind: str) -> tuple[Row, ...]:
    del known  # the rows follow from them
    return tuple(row for row in rows() if matches_kind(row, Key(group, kind, "", "")))


def _judge(context: Context) -> Change:
    row = _decisive(context)
    names = sorted({str(use.by) for use in context.own_readers})
    why = row.why.format(readers=", ".join(names[:3]) + (f" and {len(names) - 3} more" if len(names) > 3 else ""), meant=context.meant)
    uncertain = bool(row.uncertain) and holds(row.uncertain, context)
    return Change(context.difference, row.consequence, f"{why} {_UNCERTAIN}" if uncertain else why, row.id, row.source, uncertain)


def _decisive(context: Context) -> Row:
    """The row for the difference; for a whole branch that came or went, the worst one of its fields, unless a row names the branch itself."""
    row, path = row_for(context), context.difference.path
    if path and not names_path(row, path):
        below = (row_for(evolve(context, difference=leaf)) for leaf in _leaves(context.difference))
        row = max((row, *below), key=lambda candidate: candidate.consequence)
    if context.forced or not (row.refused or row.consequence is Consequence.FORBIDDEN) or not forced(context.new):
        return row
    return row_for(evolve(context, forced=True))


def _leaves(difference: Difference) -> Iterator[Difference]:
    before, after = difference.before, difference.after
    if (before is MISSING) == (after is MISSING):
        return
    value = before if after is MISSING else after
    steps: Iterator[tuple[Step, object]] = iter(())
    if isinstance(value, dict):
        steps = ((Step(name), child) for name, child in value.items())
    elif isinstance(value, list):
        steps = ((Step(str(i), item=True), child) for i, child in enumerate(value))
    for step, child in steps:
        leaf = Difference((*difference.path, step), child if after is MISSING else MISSING, MISSING if after is MISSING else child)
        yield leaf
        yield from _leaves(leaf)


def _replaces_pods(pair: _Pair, changes: tuple[Difference, ...]) -> bool:
    contexts = (Context(pair.key, pair.old, pair.new, change) for change in changes)
    return any(context.difference.path[:1] == (Step("spec"),) and row_for(context).consequence is Consequence.RESTART for context in contexts)
