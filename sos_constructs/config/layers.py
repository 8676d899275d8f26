"""Layers: values over the defaults, each with the reason for it."""

from __future__ import annotations

from collections.abc import Mapping
from copy import copy
from inspect import currentframe
from pathlib import Path
from typing import Annotated

from sos_constructs.config.values import Value
from sos_constructs.core.checked import checked
from sos_constructs.core.errors import InvalidOption
from sos_constructs.core.judging import MAY_BE_EMPTY

from attrs import field, frozen

_OURS = (__file__, str(checked.__code__.co_filename))

DEFAULTS = "defaults"
"""Name of the lowest layer: the catalogue."""


def _call_site() -> str:
    """The line, outside this module and what wraps it, that is making a layer."""
    frame = currentframe()
    while frame and (frame.f_code.co_filename in _OURS or frame.f_code.co_filename.startswith("<attrs generated")):
        frame = frame.f_back
    return f"{frame.f_code.co_filename}:{frame.f_lineno}" if frame else ""


@checked
@frozen(eq=False)
class Layer:
    """Values that replace those of the layers before it.

    :param name: appears in errors, in provenance and on the ConfigMaps; unique among the layers in use.
    :param values: key → value, typed (``timedelta(minutes=10)``, ``True``, ``["a", "b"]``) or as text.
    :param reason: why these values are what they are.
    :param origins: key → where it was written, for instance ``site.yaml:3``; filled by :meth:`from_file`.
    :ivar site: where in Python the layer was made, ``/path/main.py:12``.
    :ivar added: values of another layer of this name that were put over this one's, with that layer's reason and places.
    """

    name: str
    values: Mapping[str, object]
    reason: str = field(default="", kw_only=True)
    origins: Mapping[str, str] = field(factory=dict[str, str], kw_only=True)
    site: str = field(init=False, factory=_call_site)
    added: tuple[Layer, ...] = field(init=False, default=())

    def __attrs_post_init__(self) -> None:
        if not self.name.strip() or not self.name.isprintable() or "," in self.name:
            raise InvalidOption("name", self.name, "must be printable text without a comma: it says where a value comes from")

    @checked
    def with_values(self, values: Mapping[str, object]) -> Layer:
        """This layer with other values: same name, reason and places."""
        other = copy(self)
        object.__setattr__(other, "values", dict(values))  # the class is frozen, and a new one would be made here
        return other

    def with_layer(self, other: Layer) -> Layer:
        """This layer with the values of ``other`` over its own; each value keeps the reason and the place of the layer it comes from."""
        both = self.with_values({**self.values, **other.values})
        object.__setattr__(both, "added", (*self.added, other))
        return both

    def source(self, key: str) -> Layer:
        """The layer that gave this one its value of the key: another one's where they were put together, else itself."""
        return next((layer.source(key) for layer in reversed(self.added) if key in layer.values), self)

    @classmethod
    @checked
    def from_file(cls, path: str | Path, *, name: str | None = None, reason: Annotated[str | None, MAY_BE_EMPTY] = None) -> Layer:
        """Read a YAML or TOML file with flat keys, as in the docs.

        :param path: a ``.yaml``, ``.yml`` or ``.toml`` file, or ``-`` for YAML on standard input. Of YAML only what a flat file needs is read:
            ``KEY: value``, lists, comments.
        :param name: default: the file's name.
        :param reason: why these values are what they are (default: what the comment at the head of the file says).
        :raises ValueError: naming the file and every line that is wrong.
        """
        from sos_constructs.config.files import read_file  # most apps have no layer files

        path = Path(path)
        file = read_file(path)
        return cls(path.name if name is None else name, file.values, reason=file.comment if reason is None else reason, origins=file.origins(path))

    def describe(self, key: str) -> str:
        """``layer 'site' (site.yaml:3)``: where this layer's value of the key comes from."""
        origins = self.source(key).origins
        return f"layer {self.name!r}" + (f" ({origins[key]})" if key in origins else "")


@frozen(eq=False, kw_only=True)
class Assignment:
    """One value that some layer gave to a key.

    :param layer: the layer's name; ``defaults`` for the catalogue's value.
    :param reason: the layer's reason; for the default the row's.
    :param origin: file and line, for layers from files.
    :param site: where in Python the layer was made; empty for the default.
    """

    value: Value
    text: str
    layer: str
    reason: str
    origin: str = ""
    site: str = ""

    def __str__(self) -> str:
        where = f"layer {self.layer!r}" if self.layer != DEFAULTS else "the default"
        return f"{self.text} ({where}{f', {self.origin}' if self.origin else ''})"
