"""Groups of commands whose own options may stand after the command too, where most people write them.

click takes ``sosctl secrets --catalogue X check``, and refuses ``sosctl secrets check --catalogue X``, which means the same.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from functools import partial
from shutil import get_terminal_size
from typing import Any

import typer
from typer.core import TyperGroup, TyperOption


class Fitting(typer.Context):
    """Its help fits terminals from 40 columns on. click takes 50 at least, and 30 of them for the names of options."""

    def make_formatter(self) -> Any:
        """In a narrow terminal each explanation stands below its option."""
        columns = min(max(get_terminal_size().columns, 40), 120)
        formatter: Any = self.formatter_class(width=self.terminal_width or columns - 2)
        if formatter.width < 60:
            formatter.write_dl = partial(formatter.write_dl, col_max=2)
        return formatter


class Group(TyperGroup):
    """A group with options that hold for each of its commands."""

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        """The group's options first, then the command and what belongs to it."""
        of_commands = {option for command in self.commands.values() for each in command.params for option in each.opts}
        own = {option for each in self.params if isinstance(each, TyperOption) and not each.is_flag for option in each.opts}
        return super().parse_args(ctx, ahead(args, own - of_commands))

    def format_commands(self, ctx: Any, formatter: Any) -> None:
        """Each with its whole first sentence, where typer cuts it off."""
        del ctx
        write_commands(formatter, {name: _first_sentence(command.help or "") for name, command in self.commands.items()})


def in_words(command: Any) -> Any:
    """The command, with help that can be used as it stands.

    It names what an option or an argument takes, where typer writes Python's types: ``--env ENV`` for ``--env <str>``. Lines that are indented,
    such as commands to copy, stay lines, where click makes a paragraph of them (its mark for that is a backspace).
    """
    command.context_class = Fitting
    command.help = re.sub("\n\n(?= )", "\n\n\b\n", command.help or "")
    for each in getattr(command, "commands", {}).values():
        in_words(each)
    for parameter in command.params:
        if parameter.type_descriptor.is_choice or getattr(parameter, "is_flag", False):
            continue
        if isinstance(parameter, TyperOption):
            parameter.metavar = parameter.metavar or parameter.name.upper().replace("_", "-")
        else:
            parameter.display_type_rich = lambda ctx: None
    return command


def write_commands(formatter: Any, commands: Mapping[str, str]) -> None:
    """The last part of a group's help."""
    with formatter.section("Commands"):
        formatter.write_dl([*commands.items()])


def _first_sentence(text: str) -> str:
    """Up to the first full stop that ends one."""
    return " ".join(text.partition("\n\n")[0].split()).partition(". ")[0].removesuffix(".") + "."


def ahead(words: Sequence[str], options: Collection[str]) -> list[str]:
    """The same words with these options, which take a value each, before all others. What stands after ``--`` stays."""
    first: list[str] = []
    rest: list[str] = []
    left = list(words)
    while left:
        word = left.pop(0)
        if word == "--":
            return [*first, *rest, word, *left]
        if word in options:
            if not left:
                return [*first, word]  # click then says that it needs a value
            first += [word, left.pop(0)]
        else:
            (first if word.partition("=")[0] in options else rest).append(word)
    return [*first, *rest]
