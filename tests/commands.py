"""The commands that README and the documentation show, taken apart and judged: programs, options, files, and names of Kubernetes objects."""

from __future__ import annotations

import importlib.util
import re
import shlex
import subprocess
import sys
import tomllib
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

from sos_constructs.cli.app import app as sosctl

import typer
from attrs import field, frozen

from tests import programs

ROOT = Path(__file__).resolve().parent.parent
PAGES = sorted(path for path in (*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md"), *ROOT.glob("sos_constructs/*/README.md"), *ROOT.glob("examples/*/*.md")))

ELSEWHERE = {
    "helm": "needs a chart of the reader's own",
    "jq": "the filters run on real logs: tests/cluster/test_1_logs.py",
    "kind": "makes a cluster",
    "minikube": "makes a cluster",
    "oc": "needs OpenShift",
    "vault": "tests/cluster/vault.py does the same through Vault's API",
}
"""Programs whose commands are not judged here, each with the reason."""

_SHELL = {".", "base64", "cat", "cd", "date", "echo", "find", "git", "head", "hostname", "ls", "mv"}
"""What every machine has. ``git`` needs a repository of the reader's own."""


@frozen
class Command:
    """One command of a page, without the shell around it.

    :param words: program and arguments.
    :param folder: the current directory by then.
    :param earlier: those that stand before it on the page.
    """

    page: Path
    words: tuple[str, ...]
    folder: Path = ROOT
    earlier: tuple[Command, ...] = field(default=(), repr=False)

    @property
    def title(self) -> str:
        return f"{self.page.relative_to(ROOT).as_posix()}: {' '.join(self.words)[:60]}"


def blocks(text: str, *languages: str) -> list[str]:
    """The fenced blocks in one of the languages."""
    return [body for language, body in re.findall(r"^```(\w*)[^\n]*\n(.*?)^```", text, re.DOTALL | re.MULTILINE) if language in languages]


def scripts(text: str) -> Iterator[str]:
    """Of console blocks the lines after the prompt, of bash blocks all; what belongs together as one."""
    for body in blocks(text, "console", ""):
        lines = [line.removeprefix("$ ") for line in body.splitlines() if line.startswith("$ ")]
        yield "\n".join(lines)
    yield from blocks(text, "bash", "sh")


def split(script: str) -> Iterator[list[str]]:
    """Its commands, also those in ``$(...)`` and after ``--``; each part of a pipeline by itself."""
    for line in re.sub(r"(\||\\)\n\s*", r"\1 ", script).splitlines():
        for inner in re.findall(r"\$\(([^()]*)\)", line):
            yield from split(inner)
        lexer = shlex.shlex(re.sub(r"\$\([^()]*\)", "SUBSTITUTED", line), posix=True, punctuation_chars="|;&>")
        lexer.whitespace_split = True
        command: list[str] = []
        for word in [*lexer, "|"]:
            if set(word) <= set("|;&>"):
                while command and re.fullmatch(r"[A-Za-z_]\w*=.*", command[0]):
                    command = command[1:]  # variables of the command
                if command and command[0] != ">":
                    yield command
                    if command[0] == "kubectl" and "exec" in command and "--" in command:
                        yield command[command.index("--") + 1 :]
                command = [">"] if ">" in word else []
            else:
                command.append(word)


def of_page(page: Path) -> list[Command]:
    """All of a page, in their order; ``cd`` holds for those after it."""
    found: list[Command] = []
    folder = ROOT
    for words in (words for script in scripts(page.read_text("utf-8")) for words in split(script)):
        if words[0] == "cd":
            folder = folder / words[1]
            assert folder.is_dir(), words
        found.append(Command(page, tuple(words), folder, tuple(found)))
    return found


def check(command: Command, objects: Callable[[Path], Objects]) -> None:
    """Fail for a command that could not work.

    :param objects: those that the reader of a page has on the cluster by then.
    """
    program, *arguments = command.words
    if program in ELSEWHERE:
        return
    if program == "make":
        check_make(arguments)
    elif program == "sosctl":
        check_sosctl(arguments)
    elif program == "kubectl":
        check_flags("kubectl", arguments)
        check_references(arguments, objects(command.page), command)
    elif program == "patronictl":
        check_flags("patronictl", arguments)
    elif program in ("psql", "pg_dump", "pg_restore", "pg_basebackup"):
        check_help(program, arguments)
    elif program == "pip":
        check_pip(arguments)
    elif Path(program).name in ("python", "python3"):
        check_python(arguments, command.folder)
    else:
        assert program in _SHELL or program == "sh", f"{program}: nobody judges it; write a check, or its reason into ELSEWHERE"
    for word in arguments if program != "cd" else ():
        if re.match(r"(docs|examples|images|tools|tests|requirements)/", word):
            assert (command.folder / word).exists(), word


def check_make(arguments: Iterable[str]) -> None:
    """Its targets exist, and its variables mean something."""
    makefile = (ROOT / "Makefile").read_text()
    targets = re.findall(r"^([a-z-]+):", makefile, re.MULTILINE)
    for word in arguments:
        variable = re.fullmatch(r"([A-Z_]+)=.*", word)
        assert f"$({variable[1]})" in makefile if variable else word in targets, word


def check_sosctl(arguments: Iterable[str]) -> None:
    """Raise for an unknown command, option or number of arguments, without running anything."""
    arguments = list(arguments)
    command: Any = typer.main.get_command(sosctl)
    while hasattr(command, "commands"):
        assert arguments, "a command is missing"
        while arguments[0] in {option for each in command.params for option in each.opts}:
            arguments = arguments[2:]  # an option of a group, and its value
        assert arguments[0] in command.commands, f"no command {arguments[0]}"
        command, arguments = command.commands[arguments[0]], arguments[1:]
    context = command.make_context("sosctl", [], resilient_parsing=True)
    context.resilient_parsing = False  # it would also forgive unknown options
    _, left, _ = command.make_parser(context).parse_args(arguments)
    assert not left, f"extra: {left}"


def check_sosctl_words(arguments: Iterable[str]) -> None:
    """The same for what a sentence says: it may end before the command, and have a placeholder for a value."""
    words = [*arguments]
    command: Any = typer.main.get_command(sosctl)
    while hasattr(command, "commands") and words and words[0] in command.commands:
        command = command.commands[words.pop(0)]
    known = {option for each in command.params for option in (*each.opts, *each.secondary_opts)} | {"--help", "--version", "--catalogue", "--prefix"}
    assert not hasattr(command, "commands") or not words or words[0].startswith("-"), f"no command {words[0]}"
    assert {word.partition("=")[0] for word in words if word.startswith("--")} <= known, words


def check_flags(program: str, arguments: list[str]) -> None:
    """The program itself knows the command and its options: with ``--help`` it reads them and does nothing."""
    own = Path(sys.executable).with_name(program)
    path = str(own) if own.exists() else programs.program(program)
    # what stands before the verb are options with a value
    verb = next(place for place, word in enumerate(arguments) if not word.startswith("-") and (place == 0 or arguments[place - 1] not in _WITH_VALUE))
    after = verb + (1 if arguments[verb] != "create" else 3 if arguments[verb + 1] == "secret" else 2)
    asked = [*arguments[:after], "--help", *arguments[after:]]
    done = subprocess.run([path, *asked], capture_output=True, text=True, timeout=60, check=False)
    assert done.returncode == 0, done.stderr


def check_help(program: str, arguments: Iterable[str]) -> None:
    """Each long option stands in the program's own help, and so does each short one."""
    places = [*Path("/usr/lib/postgresql").glob(f"15/bin/{program}")]
    path = str(places[0]) if places else programs.program(program)
    known = subprocess.run([path, "--help"], capture_output=True, text=True, timeout=60, check=True).stdout
    for word in arguments:
        if word.startswith("-"):
            option = word.partition("=")[0]
            assert re.search(rf"(^|\s){re.escape(option)}[\s,=]", known), f"{program} {option}"


def check_pip(arguments: list[str]) -> None:
    """It installs this package, with extras that there are."""
    assert arguments[0] == "install"
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
    for word in arguments[1:]:
        name, extras = re.fullmatch(r"([^\[]*)(?:\[(.*)\])?", word).groups()  # type: ignore[union-attr]
        assert name in (".", "SUBSTITUTED", project["name"]), word
        assert {*filter(None, (extras or "").split(","))} <= {*project["optional-dependencies"]}, word


def check_python(arguments: list[str], folder: Path) -> None:
    """The file or the module is there."""
    if arguments[0] == "-m":
        assert importlib.util.find_spec(arguments[1]), arguments
    else:
        assert (folder / arguments[0]).is_file(), arguments


# --- names of Kubernetes objects -----------------------------------------------------------------------------------------

_WITH_VALUE = {"-n", "--namespace", "-o", "-l", "-c", "-L", "-f", "--tail"}
_ANY = {"Event"}
"""Kinds whose objects nobody names."""
_KINDS = {
    **{word.lower(): word for word in ("ConfigMap", "CronJob", "Deployment", "Event", "ExternalSecret", "Job", "Namespace", "NetworkPolicy", "Pod")},
    **{word.lower(): word for word in ("PodDisruptionBudget", "PriorityClass", "Role", "RoleBinding", "Secret", "Service", "ServiceAccount", "StatefulSet")},
    **{word.lower(): word for word in ("Certificate", "PodMonitor", "PrometheusRule")},
    "crd": "CustomResourceDefinition",
    "deploy": "Deployment",
    "pvc": "PersistentVolumeClaim",
    "sc": "StorageClass",
}
_OF_PATRONI = {("role", "primary"), ("role", "replica")}
"""Labels that no manifest has: Patroni sets them on its own pod."""
_NOT_IN_EXAMPLES = {"ConfigMap": {"postgres-agent"}, "CronJob": {"postgres-drill"}}
"""Names that 0.1.0 gave, and of what only ``Backup(drill=...)`` makes."""
_LARGEST = 9
"""Members that a HaPostgres may have."""


class Objects:
    """What is on the cluster, as far as commands name it.

    :ivar names: by kind.
    :ivar labels: of objects and of pods, ``key`` and value.
    """

    def __init__(self, manifests: Iterable[Mapping[str, Any]]) -> None:
        self.names: dict[str, set[str]] = {kind: {*names} for kind, names in _NOT_IN_EXAMPLES.items()}
        self.labels: set[tuple[str, str]] = {*_OF_PATRONI}
        self.containers: set[str] = set()
        for manifest in manifests:
            self._add(manifest)

    def _add(self, manifest: Mapping[str, Any]) -> None:
        kind, metadata = str(manifest["kind"]), manifest["metadata"]
        self._name(kind, metadata["name"])
        if "namespace" in metadata:
            self._name("Namespace", metadata["namespace"])
        if kind == "StatefulSet":
            for number in range(_LARGEST):
                self._name("Pod", f"{metadata['name']}-{number}")
                for claim in manifest["spec"].get("volumeClaimTemplates") or ():
                    self._name("PersistentVolumeClaim", f"{claim['metadata']['name']}-{metadata['name']}-{number}")
        self._walk(manifest)

    def _walk(self, value: Any, key: str = "") -> None:
        if isinstance(value, list):
            for item in value:
                if key in ("containers", "initContainers"):
                    self.containers.add(item["name"])
                self._walk(item, key)
        elif isinstance(value, Mapping):
            if key == "labels":
                self.labels |= {(str(name), str(item)) for name, item in value.items()}
            if key == "secretKeyRef":
                self._name("Secret", value["name"])
            for name, item in value.items():
                if name == "secretName":
                    self._name("Secret", item)
                self._walk(item, name)

    def _name(self, kind: str, name: str) -> None:
        self.names.setdefault(kind, set()).add(name)


def check_references(arguments: list[str], there: Objects, command: Command) -> None:
    """The kinds, names, labels, containers and files of a kubectl command are there, or an earlier command makes them."""
    options, words = _taken_apart(arguments)
    verb, *targets = words
    for selector in options.get("-l", ()):
        for pair in selector.split(","):
            assert tuple(pair.replace("!=", "=").split("=")) in there.labels, pair
    assert {*options.get("-c", ())} <= there.containers, options
    made = {word for each in command.earlier if each.words[0] == "kubectl" and "create" in each.words for word in each.words[2:]}
    for namespace in options.get("-n", ()):
        assert namespace in there.names["Namespace"], namespace
    for file in options.get("-f", ()):
        text = command.page.read_text("utf-8")
        produced = (f"{value}/" for each in text.split() for value in re.findall(r"^CDK8S_OUTDIR=(\w+)$", each))
        saved = re.findall(r"[Ss]ave\s[^.]*?\sas\s`([^`]+)`", text)
        assert file in ("-", *saved) or file.startswith(("dist/", *produced)), f"{file}: nothing before makes it"
    if verb == "create":
        targets = [word.removeprefix("--from=") for word in arguments if word.startswith("--from=")]
    kinds: list[str] = ["Pod"] if verb in ("exec", "logs") else []
    for target in (target for target in targets if not re.fullmatch(r"[\w.-]+=.*", target)):  # an annotation
        kind, slash, name = target.rpartition("/")
        if not slash and not kinds:
            kinds = [_kind(word) for word in target.split(",")]
            continue
        if not name.startswith("$"):
            wanted = [_kind(kind)] if slash else kinds
            assert name in made or any(name in there.names.get(each, ()) for each in wanted), f"no {'/'.join(wanted)} {name}"


def _kind(word: str) -> str:
    kind = _KINDS.get(word) or _KINDS.get(word.removesuffix("s")) or ("NetworkPolicy" if word == "networkpolicies" else "")
    assert kind, f"no kind {word}"
    return kind


def _taken_apart(arguments: Collection[str]) -> tuple[dict[str, list[str]], list[str]]:
    """Options with their values, and the other words up to ``--``."""
    options: dict[str, list[str]] = {}
    words: list[str] = []
    left = [*arguments]
    while left and left[0] != "--":
        word = left.pop(0)
        if word in _WITH_VALUE:
            options.setdefault(word, []).append(left.pop(0))
        elif not word.startswith("-"):
            words.append(word)
    return options, words
