"""The words of a review: objects, paths, differences, and what they come to."""

from __future__ import annotations

from collections.abc import Mapping
from enum import Enum
from typing import Any, Literal, NamedTuple

from sos_constructs.kube.consequences import Consequence

from attrs import field, frozen

Manifest = Mapping[str, Any]

Event = Literal["added", "removed", "changed", "replaced"]
"""What becomes of an object. ``replaced``: it comes under a name with another hash of the content at its end."""


class Key(NamedTuple):
    """What makes two manifests the same object. The version of the API does not: it is another spelling of it."""

    group: str
    kind: str
    namespace: str
    name: str

    def __str__(self) -> str:
        return f"{self.kind} {self.name}" + (f" ({self.namespace})" if self.namespace else "")


Manifests = Mapping[Key, Manifest]


class Missing(Enum):
    """The value of a field that is not there; ``None`` is YAML's null."""

    MISSING = "missing"

    def __repr__(self) -> str:
        return "MISSING"


MISSING = Missing.MISSING


@frozen
class Hidden:
    """A secret value: it can be compared and never shown.

    :param encrypted: whether it is one that SOPS encrypted.
    :param fields: of the copy of a Secret that ``kubectl apply`` keeps: the same with all values hidden.
    """

    _fingerprint: str = field(repr=False)
    encrypted: bool = False
    fields: object = field(default=None, eq=False, repr=False)

    def __str__(self) -> str:
        return "(encrypted)" if self.encrypted else "(hidden)"


class Step(NamedTuple):
    """One step of a path: a field, or (``item``) an element of a list under the name by which it is matched."""

    name: str
    item: bool = False


Path = tuple[Step, ...]


def show_path(path: Path) -> str:
    """``spec.containers[postgres].image``; a name that has a dot or a slash stands in brackets."""
    text = ""
    for step in path:
        if step.item or not step.name or any(character in "./[] " for character in step.name):
            text += f"[{step.name}]"
        else:
            text += f".{step.name}" if text else step.name
    return text


@frozen
class Difference:
    """One field that is not the same.

    :param path: where it is.
    :param before: its old value, :data:`MISSING` where it is new.
    :param after: its new value, :data:`MISSING` where it is gone.
    :param lines: for a text of several lines, what differs, as a unified diff without context.
    """

    path: Path
    before: Any
    after: Any
    lines: tuple[str, ...] = ()


@frozen
class Change:
    """A difference and what it comes to.

    :param difference: what differs; the object as a whole (an empty path) where it is new or gone.
    :param consequence: what it comes to.
    :param why: one sentence about that.
    :param row: id of the row of the table that said so.
    :param source: where that is written.
    :param uncertain: whether the API server's verdict depends on a state of the cluster that the input does not show.
    """

    difference: Difference
    consequence: Consequence
    why: str
    row: str
    source: str
    uncertain: bool = False


@frozen
class ObjectChange:
    """All changes of one object."""

    key: Key
    api_version: str
    event: Event
    changes: tuple[Change, ...]

    @property
    def consequence(self) -> Consequence:
        return max(change.consequence for change in self.changes)


@frozen
class Review:
    """Everything that differs between two sets of manifests, the worst first."""

    objects: tuple[ObjectChange, ...]

    @property
    def uncertain(self) -> bool:
        return any(change.uncertain for changed in self.objects for change in changed.changes)

    @property
    def worst(self) -> Consequence:
        return max((changed.consequence for changed in self.objects), default=Consequence.NONE)
