"""The commands of ``sosctl``, put together. Each one's module is imported when it is used: ``--help`` needs none of them."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from importlib import import_module
from typing import Annotated, Any

from sos_constructs.cli.groups import Fitting, in_words, write_commands

import typer
from typer.core import TyperGroup

COMMANDS: Mapping[str, str] = {
    "diff": "Compare manifests object by object, and say what each change comes to when it is applied.",
    "graph": "Draw what will run: workloads by namespace, the databases they connect to, replication, and the traffic that NetworkPolicies allow.",
    "agent": "The agent's code that manifests carry.",
    "backup": "The backups of a database that runs, and what can be restored.",
    "dr": "Hand a database over to its standby cluster, with nothing lost.",
    "config": "Explain, compare and check the platform's configuration, and make files from it.",
    "secrets": "Make the platform's Secrets, and find what is wrong with them.",
}
"""By the name of their module, with the first sentence of their help."""


@cache
def load(name: str) -> Any:
    """A command or a group of them, as typer makes it."""
    module = import_module(f"sos_constructs.cli.{name}")
    if hasattr(module, "app"):
        made = typer.main.get_command(module.app)
    else:
        alone = typer.Typer(add_completion=False, rich_markup_mode=None)
        alone.command(name)(getattr(module, name))
        made = typer.main.get_command(alone)
    made.name = name
    return in_words(made)


class Commands(TyperGroup):
    """Those of :data:`COMMANDS`."""

    context_class = Fitting

    @property
    def commands(self) -> dict[str, Any]:  # the group's own is a dict that is filled at once
        return {name: load(name) for name in COMMANDS}

    @commands.setter
    def commands(self, given: object) -> None:
        del given

    def list_commands(self, ctx: Any) -> list[str]:
        del ctx
        return list(COMMANDS)

    def get_command(self, ctx: Any, cmd_name: str) -> Any:
        del ctx
        return load(cmd_name) if cmd_name in COMMANDS else None

    def format_commands(self, ctx: Any, formatter: Any) -> None:
        del ctx
        write_commands(formatter, COMMANDS)


#: Tracebacks with local variables would print secret values.
app = typer.Typer(
    cls=Commands,
    no_args_is_help=True,
    rich_markup_mode=None,
    pretty_exceptions_enable=False,
    pretty_exceptions_show_locals=False,
)


def _show_version(wanted: bool) -> None:
    if wanted:
        from importlib.metadata import version  # which takes as long as the rest of --help

        typer.echo(f"sosctl {version('sos-constructs')}")
        raise typer.Exit


@app.callback()
def sosctl(show_version: Annotated[bool, typer.Option("--version", callback=_show_version, is_eager=True, help="Show the version and stop.")] = False) -> None:
    """Day-to-day tasks of the SOS platform on Kubernetes."""
