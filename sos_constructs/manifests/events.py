"""The events of a YAML document, as go-yaml v2 has them. It is a translation of an older libyaml than PyYAML's.

They differ before a comma, a bracket or a brace. There go-yaml takes a colon for a part of the word, and lets a tag go on.
So these characters are written in a way that libyaml reads alike.
"""

from __future__ import annotations

import re
from functools import lru_cache
from itertools import count
from typing import Any

_MAY_DIFFER = re.compile(r":[,?\[\]{}]|![^\s!]*[,\[\]]")
_IN_TAGS = ",[]"
_PRIVATE_USE = 0xF0000
"""The first of the characters that Unicode leaves to programs."""


def of_first_document(text: str) -> list[Any]:
    """From the start of the stream to the last event before the document's end.

    :raises yaml.YAMLError: for what is not YAML.
    """
    if not _MAY_DIFFER.search(text):
        return _events(text)
    colon = next(character for character in map(chr, count(_PRIVATE_USE)) if character not in text)
    while (place := _first_difference(text)) is not None:
        text = text[:place] + (colon if text[place] == ":" else f"%{ord(text[place]):X}") + text[place + 1 :]
    events = _events(text)
    for event in events:
        if hasattr(event, "value") and not event.style:
            event.value = event.value.replace(colon, ":")
    return events


def _events(text: str) -> list[Any]:
    import yaml

    parser = _parser()(text)
    try:
        events, next_event, ends = [], parser.get_event, (yaml.DocumentEndEvent, yaml.StreamEndEvent)
        while (event := next_event()).__class__ not in ends:
            events.append(event)
        return events
    finally:
        parser.dispose()


def _first_difference(text: str) -> int | None:
    """The place of a character at which libyaml ends a word or a tag, and go-yaml does not."""
    import yaml

    parser, skipped = _parser()(text), text.startswith("\ufeff")

    def at(mark: Any, characters: str) -> int | None:
        place: int = mark.index + skipped
        return place if text.startswith(tuple(characters), place) else None

    try:
        while (token := parser.get_token()) is not None:
            if isinstance(token, yaml.TagToken) and (place := at(token.end_mark, _IN_TAGS)) is not None:
                return place
    except yaml.MarkedYAMLError as error:
        if error.context in ("while scanning a tag", "while parsing a tag"):
            return at(error.problem_mark, _IN_TAGS)
        if error.context == "while scanning a plain scalar":
            return at(error.problem_mark, ":")
    finally:
        parser.dispose()
    return None


@lru_cache(maxsize=1)
def _parser() -> Any:
    """PyYAML's parser without its constructor: libyaml where it is there, else the one in Python."""
    try:
        from yaml._yaml import CParser
    except ImportError:
        from yaml import parser, reader, scanner

        class Parser(reader.Reader, scanner.Scanner, parser.Parser):
            def __init__(self, stream: str) -> None:
                reader.Reader.__init__(self, stream)
                scanner.Scanner.__init__(self)
                parser.Parser.__init__(self)

        return Parser
    return CParser
