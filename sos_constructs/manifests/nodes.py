"""From the events of a YAML parser to values, as go-yaml v2 decodes them into an ``interface{}`` and sigs.k8s.io/yaml turns that into JSON."""

from __future__ import annotations

from typing import Any

from sos_constructs.manifests import scalars
from sos_constructs.manifests.events import of_first_document
from sos_constructs.manifests.scalars import Scalar, UnreadableError

MAX_DEPTH = 100
"""Levels of nesting. Kubernetes' own types have fewer than 30."""

_NUMBERS = (int, float)  # the classes themselves: bool is none


def first_document(text: str) -> Any:
    """The value of the first document in ``text``; what follows a line ``...`` is left out, as kubectl does.

    :raises UnreadableError: for what kubectl refuses.
    :raises yaml.YAMLError: for what is not YAML.
    """
    import yaml

    events = of_first_document(text)
    start = 2  # after those that open the stream and the document
    return _Document(yaml, events).node(start, MAX_DEPTH)[0] if len(events) > start else None


class _Document:
    """The events of one document, and where its aliases lead to."""

    def __init__(self, yaml: Any, events: list[Any]) -> None:
        self.events = events
        self._scalar, self._alias, self._mapping = yaml.ScalarEvent, yaml.AliasEvent, yaml.MappingStartEvent
        self._mapping_end, self._sequence_end = yaml.MappingEndEvent, yaml.SequenceEndEvent
        self._targets = _targets(events, self._alias)
        self._open: set[int] = set()
        self._decoded = self._by_alias = 0

    def node(self, place: int, depth: int) -> tuple[Any, int]:
        """The value of the node at ``place``, and the place after it."""
        event = self.events[place]
        kind = event.__class__
        if self._targets:
            self._count()
        if kind is self._scalar:
            value: Any = _scalar(event)
            return (scalars.number(value) if value.__class__ in _NUMBERS else value), place + 1
        if kind is self._alias:
            return self._aliased(place, depth), place + 1
        if kind is self._mapping:
            found: dict[str, Any] = {}
            return found, self._fill(place, found, depth)
        _check(depth)
        items, place = [], place + 1
        while self.events[place].__class__ is not self._sequence_end:
            item, place = self.node(place, depth - 1)
            items.append(item)
        return items, place + 1

    def _fill(self, place: int, found: dict[str, Any], depth: int) -> int:
        """Put the entries of the mapping at ``place`` into ``found``: of equal keys the last one counts, those of a merge included."""
        _check(depth)
        place += 1
        while (event := self.events[place]).__class__ is not self._mapping_end:
            if event.__class__ is self._scalar and event.value == "<<" and (event.implicit[0] or event.tag == scalars.MERGE):
                place = self._merge(place + 1, found, depth - 1)
                continue
            event = self.events[self._targets.get(place, place)]
            if event.__class__ is not self._scalar:
                raise UnreadableError("a key is a mapping or a list")
            name = scalars.key(_scalar(event))
            found[name], place = self.node(place + 1, depth - 1)
        return place + 1

    def _merge(self, place: int, found: dict[str, Any], depth: int) -> int:
        """Put in what ``<<`` names: a mapping, or a list of them, of which the earlier ones take precedence."""
        if self.events[place].__class__ in (self._scalar, self._alias, self._mapping):
            return self._merge_one(place, found, depth)
        merged: list[dict[str, Any]] = []
        place += 1
        while self.events[place].__class__ is not self._sequence_end:
            merged.append({})
            place = self._merge_one(place, merged[-1], depth)
        for entries in reversed(merged):
            found.update(entries)
        return place + 1

    def _merge_one(self, place: int, found: dict[str, Any], depth: int) -> int:
        if self.events[self._targets.get(place, place)].__class__ is not self._mapping:
            raise UnreadableError("a merge (<<) is not a mapping")
        entries, place = self.node(place, depth)
        found.update(entries)
        return place

    def _aliased(self, place: int, depth: int) -> Any:
        if place in self._open:
            raise UnreadableError("an anchor contains itself")
        self._open.add(place)
        value, _ = self.node(self._targets[place], depth)
        self._open.remove(place)
        return value

    def _count(self) -> None:
        """As go-yaml: a text that is nearly all aliases has been made to fill the memory."""
        self._decoded += 1
        self._by_alias += bool(self._open)
        share = 0.99 - 0.89 * min(max(self._decoded - 400_000, 0) / 3_600_000, 1)
        if self._by_alias > 100 and self._decoded > 1000 and self._by_alias > share * self._decoded:
            raise UnreadableError("nearly all of it is aliases")


def _targets(events: list[Any], alias: type) -> dict[int, int]:
    """For the place of every alias that of its anchor: the last one of that name before it."""
    anchors: dict[str, int] = {}
    found: dict[int, int] = {}
    for place, event in enumerate(events):
        name = getattr(event, "anchor", None)
        if name is None:
            continue
        if event.__class__ is not alias:
            anchors[name] = place
        elif name in anchors:
            found[place] = anchors[name]
        else:
            raise UnreadableError("an alias has no anchor")
    return found


def _check(depth: int) -> None:
    if depth <= 0:
        raise UnreadableError(f"is nested deeper than {MAX_DEPTH} levels")


def _scalar(event: Any) -> Scalar:
    if event.tag is not None:
        return scalars.tagged(event.value, event.tag)
    value: Scalar = scalars.plain(event.value) if event.implicit[0] else event.value
    return value
