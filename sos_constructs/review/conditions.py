"""What a row of the table may ask besides kind and field."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from sos_constructs.kube.reading import get, mapping, selects, words
from sos_constructs.registry import engines
from sos_constructs.review import hooks, transitions
from sos_constructs.review.amounts import amount
from sos_constructs.review.filled import FILLED
from sos_constructs.review.model import MISSING, Difference, Hidden, Key, Manifest
from sos_constructs.review.sources import GENERATED, secret_values
from sos_constructs.review.state import OLD_CLASS, State
from sos_constructs.review.stored import type_of
from sos_constructs.review.usage import Use, pod_spec

from attrs import field, frozen

NOTHING: Manifest = {}


@frozen
class Context:
    """A change and what it must be seen together with.

    :param key: the object.
    :param old: the object as it was, empty where it is new.
    :param new: the object as it will be, empty where it is gone.
    :param difference: what differs.
    :param readers: how pods of the new manifests read the object, where it is a ConfigMap or Secret.
    :param replaced: objects whose pods are replaced by the same set of changes.
    :param added: objects that are new, and so are their pods.
    :param was_read: whether pods of the old manifests read the object.
    :param misspelt: what is wrong in the new object: see :func:`~sos_constructs.review.stored.misspelt`.
    :param state: what is known of the object in the cluster.
    :param forced: whether the API server refuses the change, and the object's annotations say to create it again then.
    """

    key: Key
    old: Manifest
    new: Manifest
    difference: Difference
    readers: tuple[Use, ...] = ()
    replaced: frozenset[Key] = frozenset()
    added: frozenset[Key] = frozenset()
    was_read: bool = False
    misspelt: tuple[tuple[tuple[str, ...], str], ...] = ()
    state: State = field(factory=State)
    forced: bool = False

    @property
    def before(self) -> Any:
        return self.difference.before

    @property
    def after(self) -> Any:
        return self.difference.after

    @property
    def specs(self) -> tuple[Any, Any]:
        """The old one and the new one."""
        return self.old.get("spec"), self.new.get("spec")

    @property
    def own_readers(self) -> list[Use]:
        """Those that read the key that differs."""
        path = self.difference.path
        name = path[1].name if len(path) > 1 else None
        return [use for use in self.readers if use.key is None or name is None or use.key == name]

    @property
    def meant(self) -> str:
        """What is misspelt in the part that differs, and what was meant; empty if nothing is."""
        if not self.misspelt or self.after is MISSING:
            return ""
        names = tuple(step.name for step in self.difference.path if not step.item)
        return next((f"{path[-1]}: write {near}" for path, near in self.misspelt if path[: len(names)] == names), "")

    def read(self, *, live: bool) -> bool:
        """Whether a pod that goes on running reads it: as a file, or once, when it starts."""
        return any(use.live is live and use.by not in self.replaced | self.added and use.by.kind != "CronJob" for use in self.own_readers)


def _ordered(context: Context, sign: int) -> bool:
    before, after = amount(context.before), amount(context.after)
    return before is not None and after is not None and (after - before) * sign > 0


def _selector_misses(context: Context) -> bool:
    wanted, labels = mapping(get(context.new, "spec", "selector")), mapping(get(context.new, "spec", "template", "metadata", "labels"))
    return not selects({"matchLabels": wanted} if context.key.kind == "ReplicationController" else wanted, labels)


def _new_name(context: Context) -> bool:
    return bool(context.old and context.new) and get(context.old, "metadata", "name") != get(context.new, "metadata", "name")


def _values(context: Context) -> Iterator[Any]:
    """The values that differ: all of the object's where it is new, all below the field where a whole branch came or went."""
    for side in (context.before, context.after):
        branches = [side.get(name) for name in ("data", "stringData")] if not context.difference.path and isinstance(side, Mapping) else [side]
        for branch in branches:
            yield from branch.values() if isinstance(branch, Mapping) else (branch,)


def _created_again(context: Context) -> bool:
    """Whether Helm or Argo CD deletes the old object before it creates the new one."""
    return bool(context.old) and (context.forced or (hooks.runs(context.new) and hooks.made_anew(context.old, context.new)))


def _external_name(context: Context) -> bool:
    return "ExternalName" in (get(context.old, "spec", "type"), get(context.new, "spec", "type"))


def _above_capacity(context: Context) -> bool:
    """Of a claim whose expansion has not ended."""
    capacity, wanted = amount(context.state.status("capacity", "storage")), amount(context.after)
    return _ordered(context, -1) and capacity is not None and wanted is not None and wanted > capacity


def _first_class(context: Context) -> bool:
    """Whether a claim gets the field for its class: for the first time, or in place of the old annotation (validateStorageClassUpgradeFrom…)."""
    before, after = (get(side, "spec", "storageClassName") for side in (context.old, context.new))
    noted, still_noted = (get(side, "metadata", "annotations", OLD_CLASS) for side in (context.old, context.new))
    return before is None and after is not None and (context.state.known if noted is None else noted == after) and still_noted in (None, noted)


def _stored_version_gone(context: Context) -> bool:
    return context.after is MISSING and (get(context.before, "storage") is True or get(context.before, "name") in words(context.state.status("storedVersions")))


def _late_finalizer(context: Context) -> bool:
    before, after = ({*words(get(side, "metadata", "finalizers"))} for side in (context.old, context.new))
    return bool(get(context.state.given, "metadata", "deletionTimestamp") and after - before)


def _fixed_if_filled(context: Context) -> bool:
    return context.before == FILLED or (context.before is MISSING and not context.state.known and context.difference.path[-1].name == "volumeName")


CONDITIONS: Mapping[str, Callable[[Context], bool]] = {
    "a custom resource": lambda c: type_of(c.new or c.old) is None,
    "becomes Delete": lambda c: c.after == "Delete",
    "becomes OnDelete from the default": lambda c: c.after == "OnDelete" and bool(get(c.new, "spec", "updateStrategy", "rollingUpdate")),
    "fewer, and claims are deleted": lambda c: _ordered(c, -1) and get(c.new, "spec", "persistentVolumeClaimRetentionPolicy", "whenScaled") == "Delete",
    "first set or lower": lambda c: c.before is MISSING or _ordered(c, -1),
    "from or to ExternalName": _external_name,
    "has a generated selector": lambda c: not get(c.old, "spec", "manualSelector"),
    "has a new name": _new_name,
    "has no name of its own": lambda c: GENERATED in c.key.name,
    "had claims": lambda c: bool(get(c.old, "spec", "volumeClaimTemplates")),
    "has values": lambda c: any(secret_values(c.new)),
    "keeps its object": lambda c: not _created_again(c),
    "is misspelt": lambda c: bool(c.meant),
    "larger": lambda c: _ordered(c, 1),
    "left out now": lambda c: c.after is MISSING,
    "immutable, and has values": lambda c: get(c.old, "immutable") is True and not _new_name(c) and any(secret_values(c.new)),
    "is created again": lambda c: _created_again(c) and c.key.kind not in ("ConfigMap", "Secret"),  # of which matters who reads them
    "is still listed": lambda c: all(
        any(get(item, "name") == c.difference.path[2].name for item in get(side, "spec", "drivers") or ()) for side in (c.old, c.new)
    ),
    "is suspended, and has not begun": lambda c: get(c.old, "spec", "suspend") is True and not c.state.status("startTime"),
    "never read here": lambda c: not c.readers and not c.was_read,
    "no longer read": lambda c: not c.readers and c.was_read,
    "not as many as parallelism": lambda c: get(c.new, "spec", "completionMode") != "Indexed" or c.after != get(c.new, "spec", "parallelism"),
    "nothing encrypted": lambda c: not any(isinstance(value, Hidden) and value.encrypted for value in _values(c)),
    "read as a file": lambda c: c.read(live=True),
    "read at start": lambda c: c.read(live=False),
    "read by new objects or the next run": lambda c: bool(c.own_readers),
    "read by pods that are replaced": lambda c: any(use.by in c.replaced for use in c.own_readers),
    "replaced on delete": lambda c: get(c.new, "spec", "updateStrategy", "type") == "OnDelete",
    "runs pods": lambda c: bool(pod_spec(c.key, c.new)),
    "selector no longer matches": _selector_misses,
    "smaller": lambda c: _ordered(c, -1),
    "stays a LoadBalancer": lambda c: get(c.old, "spec", "type") == get(c.new, "spec", "type") == "LoadBalancer",
    "stays in the way": lambda c: bool(c.old and c.new) and hooks.in_the_way(c.old, c.new),
    "storage version gone": _stored_version_gone,
    "strategy Recreate": lambda c: get(c.new, "spec", "strategy", "type") == "Recreate",
    "runs later": lambda c: hooks.is_hook(c.new) and not hooks.runs(c.new),
    "taken away again": lambda c: bool(c.old and c.new) and hooks.taken_away(c.old, c.new) and c.key.kind not in ("Job", "Pod"),  # which have run by then
    "was a hook": lambda c: hooks.is_hook(c.old),
    "was set by the cluster": lambda c: c.before == FILLED,
    "was kept": lambda c: hooks.kept(c.old),
    "was immutable": lambda c: get(c.old, "immutable") is True and not _new_name(c) and not _created_again(c),
    "was not there": lambda c: c.before is MISSING,
    "other scopes": lambda c: {*words(get(c.old, "spec", "scopes"))} != {*words(get(c.new, "spec", "scopes"))},
    "was set": lambda c: bool(get(c.old, *(step.name for step in c.difference.path[:2]))),
    "was there": lambda c: c.before is not MISSING,
    # Of fields that may change in some ways only
    "a second one is added": lambda c: c.before is MISSING and c.difference.path[-1].name == "1",
    "adds no gate": lambda c: transitions.adds_no_gate(*c.specs),
    "gets the label's stable name": lambda c: transitions.becomes_stable(c.before, c.after),
    "is gated, and only asks for more": lambda c: transitions.narrows_gated_pod(*c.specs),
    "keeps all tolerations": lambda c: transitions.keeps_tolerations(*c.specs),
    "keeps its health check": lambda c: all(map(transitions.needs_health_check, c.specs)),
    "keeps the first one": lambda c: transitions.keeps_primary(*c.specs, c.difference.path[1].name),
    "names the default": lambda c: c.before is MISSING and c.after == "default",
    "other affinity to pods": lambda c: not transitions.same_pod_affinity(*(get(spec, "template", "spec") for spec in c.specs)),
    "stays headless": lambda c: c.after in ("NodePort", "LoadBalancer") and get(c.new, "spec", "clusterIP") == "None",
    # By the state in the cluster
    "added while it is deleted": _late_finalizer,
    "cleared after it took effect": lambda c: c.after in (MISSING, "") and bool(c.state.status("currentVolumeAttributesClassName")),
    "gets its first class": _first_class,
    "is not bound": lambda c: c.state.known and c.state.status("phase") != "Bound",
    "larger, and its class cannot expand": lambda c: _ordered(c, 1) and c.state.expands is False,
    "may have been set by the cluster": _fixed_if_filled,
    "smaller, but above its capacity": _above_capacity,
    "state or class unknown": lambda c: not c.state.known or c.state.expands is None,
    "state unknown": lambda c: not c.state.known,
    "the cluster chose": lambda c: not c.state.known and c.before is MISSING and c.after not in ("None", ["None"]),
}
"""By the name that rows give. Those of the engines' rows stand in the registry."""


def holds(name: str, context: Context) -> bool:
    """Whether the condition of this name holds; no name is none."""
    if not name or name in CONDITIONS:
        return not name or CONDITIONS[name](context)
    manifest, path = context.new or context.old, [step.name for step in context.difference.path]
    return any(engine.conditions[name](manifest, path) for engine in engines() if name in engine.conditions)
