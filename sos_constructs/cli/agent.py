"""``sosctl agent``: the agent's code that manifests carry, to read it and to compare it with this package's."""

from __future__ import annotations

from importlib.metadata import version
from typing import Annotated, NoReturn, TypedDict

from sos_constructs.cli.groups import Group
from sos_constructs.cli.tables import Format, FormatOption, write_json
from sos_constructs.core.errors import did_you_mean
from sos_constructs.review import Consequence, ReviewInputError, agent, load
from sos_constructs.review.agent import Code

import typer
from rich.console import Console

UNUSABLE = 2

app = typer.Typer(no_args_is_help=True, cls=Group, add_completion=False, rich_markup_mode=None, help="The agent's code that manifests carry.")

Manifests = Annotated[
    list[str], typer.Argument(help="Manifests: a folder, a file, '-' (standard input), or a Git revision (HEAD~1:dist).", metavar="MANIFESTS...")
]


class CodeFound(TypedDict):
    """The agent's code of one ConfigMap, beside that of the installed package.

    :param where: the ConfigMap.
    :param digest: ``sha256:…`` of its archive.
    :param installed: the same of the package's archive.
    :param same: whether both are the same.
    :param modules: those that differ.
    """

    where: str
    digest: str
    installed: str
    same: bool
    modules: list[str]


@app.command("show")
def show(
    manifests: Manifests,
    module: Annotated[str | None, typer.Option("--module", "-m", help="Only this module, such as rules/labels, as it is.", metavar="MODULE")] = None,
) -> None:
    """Print the Python files that pods of these manifests run. Comments and docstrings are not in them; each statement has its line.

    Exit code 2: the input cannot be used. For a cluster:

        kubectl get configmaps -o yaml | sosctl agent show -
    """
    found = _carried(manifests)
    if module is not None:
        typer.echo(_one(found, module), nl=False)
        return
    for code in found:
        typer.echo(f"# {code.where}: {code}")
        for path, text in code.modules.items():
            typer.echo(f"\n# {path}\n{text}", nl=False)


@app.command("check")
def check(manifests: Manifests, form: FormatOption = Format.TABLE) -> None:
    """Compare the agent's code in manifests with that of the installed package, by digest and module by module.

    Exit code 0: it is the same. 12 (restart, as sosctl diff counts): it is other code, which a rolling update would replace.
    2: the input cannot be used.
    """
    compared = [(code, agent.installed(code)) for code in _carried(manifests)]
    if form is Format.JSON:
        write_json([_as_json(code, here) for code, here in compared])
    else:
        for code, here in compared:
            _tell(code, here)
    if any(code.digest != here.digest for code, here in compared):
        raise typer.Exit(Consequence.RESTART.exit_code)


def _as_json(code: Code, here: Code) -> CodeFound:
    same = here.digest == code.digest
    return {"where": code.where, "digest": code.digest, "installed": here.digest, "same": same, "modules": [] if same else list(agent.different(code, here))}


def _tell(code: Code, here: Code) -> None:
    if here.digest == code.digest:
        typer.echo(f"{code.where}: {code}: the installed package's code")
        return
    typer.echo(f"{code.where}: {code}: other code than the installed package's")
    typer.echo(f"  installed: {version('sos-constructs')}, {here.digest}")
    modules = agent.different(code, here)
    typer.echo(f"  modules that differ: {', '.join(modules)}" if modules else "  every module is the same; only the archive was packed in another way")


def _carried(sources: list[str]) -> list[Code]:
    try:
        if sources.count("-") > 1:
            raise ReviewInputError("only one of the arguments can be standard input")
        found = [code for source in sources for code in agent.carried(load(source))]
    except ReviewInputError as error:
        _stop(f"{error}.")
    if not found:
        _stop(f"{', '.join(sources)}: no ConfigMap carries the agent's code ({agent.ARCHIVE}).")
    return found


def _one(found: list[Code], module: str) -> str:
    """The text of one module, which all that have it must agree on."""
    path = module.removesuffix(".py").replace(".", "/")
    paths = sorted({name for code in found for name in code.modules if f"/{name.removesuffix('.py')}".endswith(f"/{path}")})
    if f"{path}.py" in paths:
        paths = [f"{path}.py"]
    if not paths:
        names = sorted({name.rpartition("/")[2].removesuffix(".py") for code in found for name in code.modules})
        _stop(f"--module {module}: there is no such module{did_you_mean(module, names)}.")
    if len(paths) > 1:
        _stop(f"--module {module}: may be {' or '.join(paths)}; give the whole path.")
    texts = {code.where: code.modules[paths[0]] for code in found if paths[0] in code.modules}
    if len({*texts.values()}) > 1:
        _stop(f"--module {module}: differs between {' and '.join(texts)}; give one of them at a time.")
    return next(iter(texts.values()))


def _stop(message: str) -> NoReturn:
    Console(stderr=True, highlight=False, soft_wrap=True).print(f"sosctl: {message}", style="red", markup=False)
    raise typer.Exit(UNUSABLE)
