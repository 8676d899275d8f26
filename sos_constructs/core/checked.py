"""One place where what users give is judged: ``@checked`` on constructs, on value objects and on the methods that users call.

It reads the annotations that are there already. What they cannot say (a port's range, a label's form) the options' own checks say.
"""

from __future__ import annotations

import inspect
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from enum import Enum
from functools import cache, cached_property, wraps
from typing import Any, TypeVar, cast

from sos_constructs.core.annotations import resolved
from sos_constructs.core.errors import InvalidOption, did_you_mean, located, located_at
from sos_constructs.core.judging import hashable, judged

import attrs

Target = TypeVar("Target", bound=Callable[..., Any])
"""A class or a function."""


def checked(target: Target) -> Target:
    """Judge arguments by their annotations before the function, or the class's ``__init__``, sees them.

    Containers arrive as copies. A frozen attrs class also becomes hashable, whatever its fields hold. An annotation is resolved when it is first needed.

    :raises InvalidOption: from the wrapped function; a ``ValueError`` with the path where a construct is made or asked.
    """
    if not isinstance(target, type):
        return cast("Target", _judging(target, prefix=""))
    kind: Any = target
    kind.__init__ = _judging(kind.__init__, prefix="" if hasattr(kind, "node") else f"{kind.__name__}.")
    kind.__signature__ = _Shown()
    compared = [field.name for field in attrs.fields(kind) if field.eq] if attrs.has(kind) else []
    if compared and kind.__eq__ is not object.__eq__:
        kind.__hash__ = lambda self: hash(tuple(hashable(getattr(self, name)) for name in compared))
    return cast("Target", kind)


def checked_in_use(kind: Target) -> Target:
    """For a value object that options hold: its fields are judged where it is used, so that an error has the construct's path and the whole option.

    Containers arrive as copies, and it becomes hashable, as with :func:`checked`.
    """
    target: Any = kind
    target.__init__ = _keeping(target)
    target.__signature__ = _Shown()
    target.__fields_in_use__ = cache(lambda: {field.name: resolved(field.type, target.__module__) for field in attrs.fields(target)})
    target.__hash__ = lambda self: hash(tuple(hashable(getattr(self, field.name)) for field in attrs.fields(target)))
    return kind


class _Shown:
    """What ``help`` and notebooks show of a class: its options. Otherwise a construct has ``*args``, and a default that is made is ``NOTHING``."""

    def __get__(self, _: object, owner: Any) -> inspect.Signature:
        signature = inspect.signature(owner.__init__)
        fields = attrs.fields(owner) if attrs.has(owner) else ()
        made = {field.alias: field.default.factory for field in fields if not getattr(field.default, "takes_self", True)}
        _self, *options = signature.parameters.values()
        shown = [option.replace(default=made[option.name]()) if option.name in made else option for option in options]
        return signature.replace(parameters=shown, return_annotation=signature.empty)


class Option:
    """One parameter.

    :ivar parameter: as the function declares it. A default that is the empty text makes that a value.
    :ivar module: where the names in its annotation are found.
    """

    def __init__(self, label: str, parameter: inspect.Parameter, module: str) -> None:
        self.label, self.parameter, self.module = label, parameter, module
        self._repeated = parameter.kind is parameter.VAR_POSITIONAL  # each value of ``*rest`` is judged by itself
        self._example = parameter.default if isinstance(parameter.default, str) else None

    @cached_property
    def hint(self) -> Any:
        """What its value must be. Not asked of an option that nobody gives, so that the classes in its annotation need not be loaded."""
        annotation = self.parameter.annotation
        return Any if self.parameter.name in ("self", "cls") or annotation in (inspect.Parameter.empty, None) else resolved(annotation, self.module)

    def judged(self, value: object, label: str | None = None) -> Any:
        """The value, or ``InvalidOption``. ``label`` is the name under which a value of ``**others`` was given."""
        if self._repeated and isinstance(value, list | tuple):
            raise InvalidOption(self.label, value, "must be given one by one, not in a list")
        return judged(self.label if label is None else label, value, self.hint, may_be_empty=self._example == "", example=self._example)


class _Plan:
    """The parameters of one function."""

    def __init__(self, function: Callable[..., Any], prefix: str) -> None:
        parameters = inspect.signature(function).parameters
        self.prefix = prefix
        self.makes_construct = list(parameters)[:3] == ["self", "scope", "id"]
        self.positional: list[Option] = []
        self.rest: Option | None = None
        self.named: dict[str, Option] = {}
        self.others: Option | None = None
        for name, parameter in parameters.items():
            option = Option(f"{prefix}{name}", parameter, function.__module__)
            if parameter.kind is parameter.VAR_POSITIONAL:
                self.rest = option
            elif parameter.kind is parameter.VAR_KEYWORD:
                self.others = option
            else:
                self.named[name] = option
                if parameter.kind is not parameter.KEYWORD_ONLY:
                    self.positional.append(option)

    def by_position(self, args: tuple[Any, ...]) -> list[Any]:
        """The arguments, judged. What is one too many is Python's to refuse."""
        taken = [option.judged(value) for option, value in zip(self.positional, args, strict=False)]
        more = args[len(taken) :]
        return [*taken, *(map(self.rest.judged, more) if self.rest else more)]

    def by_name(self, name: str, value: object) -> object:
        """One argument, judged. What stands under a name that the function does not list is judged as its ``**others``."""
        if name in self.named:
            return self.named[name].judged(value)
        if self.others is None:
            raise _misspelt(self.prefix, name, value, self.named)
        return self.others.judged(value, name)


def _keeping(kind: Any) -> Callable[..., None]:
    function, known = kind.__init__, [field.alias for field in attrs.fields(kind)]

    @wraps(function)
    def keeping(self: object, *args: Any, **kwargs: Any) -> None:
        for name, value in kwargs.items():
            if name not in known:
                raise _misspelt(f"{kind.__name__}.", name, value, known)
        function(self, *map(_own, args), **{name: _own(value) for name, value in kwargs.items()})

    return keeping


def _own(value: Any) -> Any:
    """Containers as tuples and dicts that nobody else can change, and members of an Enum as their values. Anything else is judged later."""
    if isinstance(value, Enum):
        return value.value
    if isinstance(value, Mapping):
        return {_own(key): _own(item) for key, item in value.items()}
    return tuple(map(_own, value)) if isinstance(value, Sequence) and not isinstance(value, str | bytes | bytearray | memoryview) else value


def _judging(function: Callable[..., Any], *, prefix: str) -> Callable[..., Any]:
    planned = cache(lambda: _Plan(function, prefix))

    @wraps(function)
    def judging(*args: Any, **kwargs: Any) -> Any:
        plan = planned()
        if plan.makes_construct:
            for name in ("scope", "id")[len(args) - 1 :]:
                if name not in kwargs:
                    break
                args = (*args, kwargs.pop(name))
            plan.by_position(args[:3])  # first, because the path in errors is made of scope and id
        with _place(args, makes_construct=plan.makes_construct):
            taken = plan.by_position(args)
            kwargs = {name: plan.by_name(name, value) for name, value in kwargs.items()}
        return function(*taken, **kwargs)

    return judging


def _misspelt(prefix: str, name: str, value: object, known: Iterable[str]) -> InvalidOption:
    return InvalidOption(f"{prefix}{name}", value, f"is no option{did_you_mean(name, known)}")


def _place(args: tuple[Any, ...], *, makes_construct: bool) -> AbstractContextManager[None]:
    """What adds the construct's path to an error."""
    if makes_construct and len(args) >= 3:
        return located(args[1], args[2])
    return located_at(args[0]) if args and not makes_construct and hasattr(type(args[0]), "node") else nullcontext()
