"""What ``make mutants`` runs: one small fault after the other in the code that builds manifests. Tests must notice each of them, and snapshots do not count.

A snapshot notices every fault, so it says of none whether somebody has thought about it. The faults are made in a copy of the repository.

A fault is noticed when a test fails with it, fails again alone, and passes without it. A run that hangs or crashes has noticed nothing.
The tests that most likely notice a fault run first. The order saves time only: a fault that nobody notices has met every test.
"""

from __future__ import annotations

import argparse
import ast
import json
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from functools import cache, partial
from pathlib import Path
from typing import NamedTuple

from tools.mutants_plugin import WRITE

ROOT = Path(__file__).resolve().parent.parent
POSTGRES = "tests/engines/postgres/test_*.py"
REDIS = " ".join(f"tests/engines/redis/test_{name}.py" for name in ("agreement", "construct", "monitoring", "network"))
BUILDERS = {
    "sos_constructs/engines/postgres": (POSTGRES, "configmaps contents monitoring network rbac services statefulset storage tls"),
    "sos_constructs/engines/redis": (REDIS, "configmaps contents monitoring network rbac services statefulset storage tls"),
    "sos_constructs/kube": (
        f"tests/kube/**/test_*.py tests/platform/test_namespace.py {REDIS} {POSTGRES}",
        "claims clients containers dns egress network objects parts pods resources scheduling services tls",
    ),
}
"""Folder → the tests that must notice a fault, and the modules that build manifests."""
RULES = [f"tests/policy/test_{name}.py" for name in ("wiring", "programs", "api_server", "volumes", "rules", "pod_security", "schemas")]
"""They judge what is written: dist/ and the snapshots."""
GOAL = 95
"""Per cent of the faults that must be noticed."""
SECONDS = 500
"""After which a run is given up. Less than the limit of one test, which would report a busy machine as a failure."""

SWAPS: dict[type[ast.AST], ast.AST] = {
    there: other
    for pair in ((ast.Eq(), ast.NotEq()), (ast.Lt(), ast.GtE()), (ast.Gt(), ast.LtE()), (ast.In(), ast.NotIn()), (ast.Is(), ast.IsNot()), (ast.And(), ast.Or()))
    for there, other in ((type(pair[0]), pair[1]), (type(pair[1]), pair[0]))
}


class Fault(NamedTuple):
    """Where it is, what it is, and how to make it in the tree in which it was found."""

    line: int
    what: str
    make: Callable[[], None]


class Outcome(NamedTuple):
    """Of a run that came to its end: the first test that failed, if any, and how long each step took."""

    failed: list[str]
    seconds: dict[str, float]


def faults(node: ast.AST) -> Iterator[Fault]:
    """All that can be made below a node. What a ``raise`` says is left alone, and so are annotations and docstrings."""
    if isinstance(node, ast.Constant) and isinstance(node.value, bool | int | str) and node.value != "":
        other = not node.value if isinstance(node.value, bool) else node.value + 1 if isinstance(node.value, int) else f"{node.value}x"
        yield Fault(node.lineno, f"{node.value!r} becomes {other!r}", partial(setattr, node, "value", other))
    elif isinstance(node, ast.Dict):
        for key, value in zip(node.keys, node.values, strict=True):
            if isinstance(key, ast.Constant):
                yield Fault(key.lineno, f"{key.value!r} is missing", partial(_remove, node, key, value))
    elif isinstance(node, ast.IfExp):
        yield Fault(node.lineno, f"the sides of `if {ast.unparse(node.test)}` are exchanged", partial(_exchange, node))
    elif isinstance(node, ast.Compare) and type(node.ops[0]) in SWAPS:
        yield Fault(node.lineno, f"`{ast.unparse(node)}` is turned round", partial(setattr, node, "ops", [SWAPS[type(node.ops[0])], *node.ops[1:]]))
    elif isinstance(node, ast.BoolOp):
        yield Fault(node.lineno, f"`and` and `or` are exchanged in `{ast.unparse(node)}`", partial(setattr, node, "op", SWAPS[type(node.op)]))
    for name, field in ast.iter_fields(node):
        for child in field if isinstance(field, list) else [field]:
            is_text = isinstance(child, ast.Expr) and isinstance(child.value, ast.Constant)
            if isinstance(child, ast.AST) and not isinstance(child, ast.Raise) and not is_text and name not in ("annotation", "returns", "decorator_list"):
                yield from faults(child)


def _remove(node: ast.Dict, key: ast.expr, value: ast.expr) -> None:
    node.keys.remove(key)
    node.values.remove(value)


def _exchange(node: ast.IfExp) -> None:
    node.body, node.orelse = node.orelse, node.body


def places(only: str) -> list[tuple[Path, int, str]]:
    """Every fault there is: module, its number there, and the tests that must notice it."""
    found = []
    for folder, (tests, modules) in BUILDERS.items():
        for module in modules.split():
            path = Path(folder, f"{module}.py")
            if (ROOT / path).exists() and only in str(path):
                found += [(path, number, tests) for number, _ in enumerate(faults(ast.parse((ROOT / path).read_text("utf-8"))))]
    return found


def files(tests: str) -> list[str]:
    """The files of these patterns, and the rules."""
    return [*(path.relative_to(ROOT).as_posix() for pattern in tests.split() for path in sorted(ROOT.glob(pattern))), *RULES]


@cache
def _words(file: str) -> set[str]:
    return set(re.findall(r"\w+", (ROOT / file).read_text("utf-8")))


def likely_first(tests: list[str], module: Path, line: str, seconds: Mapping[str, float], noticed: Mapping[str, int]) -> list[str]:
    """The most promise per second first. A file promises more if it has rare words of the line or the module's name, or has noticed faults there."""
    promise = {file: 0.05 + noticed.get(file, 0) / 4 + file.endswith(f"_{module.name}") for file in tests}
    for word in set(re.findall(r"\w{3,}", line)):
        having = [file for file in tests if word in _words(file)]
        for file in having:
            promise[file] += 1 / len(having)
    return sorted(tests, key=lambda file: (0.3 + seconds[file] + (seconds[WRITE] / len(RULES) if file in RULES else 0)) / promise[file])


def with_writing(tests: list[str]) -> list[str]:
    """The manifests are written before the first rule reads them."""
    first = next((number for number, test in enumerate(tests) if test.partition("::")[0] in RULES), None)
    return tests if first is None else [*tests[:first], WRITE, *tests[first:]]


def run(copy: Path, steps: Iterable[str]) -> Outcome | None:
    """One process of pytest, whose output is in ``log`` beside the copy. ``None`` if it hangs or crashes."""
    outcome = copy.with_name("outcome.json")
    outcome.unlink(missing_ok=True)
    command = [sys.executable, "-m", "pytest", "-q", "--tb=line", "-p", "no:cacheprovider", "-p", "tools.mutants_plugin", f"--outcome={outcome}"]
    environment = {name: value for name, value in os.environ.items() if name != "PYTHONDONTWRITEBYTECODE"} | {"PYTHONPATH": str(copy)}
    with copy.with_name("log").open("w") as log, suppress(subprocess.TimeoutExpired):
        subprocess.run([*command, *(f"--step={step}" for step in steps)], cwd=copy, env=environment, stdout=log, stderr=log, timeout=SECONDS, check=False)
    return Outcome(**json.loads(outcome.read_text("utf-8"))) if outcome.exists() else None


def must_pass(copy: Path, tests: list[str]) -> dict[str, float]:
    """The control: without a fault no step may fail. Returns the seconds of each."""
    outcome = run(copy, with_writing(tests))
    if outcome is None or outcome.failed:
        raise SystemExit(f"{copy.with_name('log').read_text('utf-8')[-2000:]}\nthe tests do not pass without any fault")
    return outcome.seconds


def witness(copy: Path, tests: list[str]) -> str | None:
    """The test that fails, and fails again alone. Empty if all pass; ``None`` if the runs prove nothing."""
    first = run(copy, with_writing(tests))
    if first is None or not first.failed:
        return None if first is None else ""
    again = run(copy, first.failed)
    return first.failed[0] if again is not None and again.failed else None


@contextmanager
def faulty(copy: Path, module: Path, number: int) -> Iterator[Fault]:
    """The copy with one fault. Afterwards nothing is left of it, nor of what was written with it."""

    def put(text: str) -> None:
        (copy / module).write_text(text, "utf-8")
        for compiled in (copy / module.parent).glob(f"__pycache__/{module.stem}.*"):
            compiled.unlink()  # Python takes a file of the same size and the same second for unchanged

    source = (ROOT / module).read_text("utf-8")
    tree = ast.parse(source)
    fault = [*faults(tree)][number]
    fault.make()
    put(ast.unparse(tree))
    yield fault
    put(source)
    for folder in ("dist", "tests/snapshots"):
        shutil.copytree(ROOT / folder, copy / folder, dirs_exist_ok=True)


def main() -> int:
    """Make so many faults, and say which nobody noticed. Exit code 1 where fewer than the goal were noticed."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--count", type=int, default=100, help="how many, chosen at random (default: 100)")
    parser.add_argument("--seed", type=int, default=1, help="another one chooses others")
    parser.add_argument("--only", default="", help="only modules whose path has this text", metavar="TEXT")
    options = parser.parse_args()
    found = places(options.only)
    chosen = random.Random(options.seed).sample(found, min(options.count, len(found)))
    witnesses: list[tuple[Path, str]] = []
    with tempfile.TemporaryDirectory(prefix="sos-mutants-") as scratch:
        copy = Path(scratch, "copy")
        shutil.copytree(ROOT, copy, ignore=shutil.ignore_patterns(".*", "node_modules", "build", "__pycache__"))
        seconds = must_pass(copy, sorted({file for _, _, tests in chosen for file in files(tests)}))
        for module, number, tests in chosen:
            noticed = Counter(test.partition("::")[0] for where, test in witnesses if where == module)
            with faulty(copy, module, number) as fault:
                line = (ROOT / module).read_text("utf-8").splitlines()[fault.line - 1]
                test = witness(copy, likely_first(files(tests), module, line, seconds, noticed))
            if test:
                witnesses.append((module, test))
            else:
                verdict = "the tests hang, crash or fail only once" if test is None else "nobody notices"
                print(f"{module}:{fault.line}: {fault.what}, and {verdict}", flush=True)
        if witnesses:
            must_pass(copy, sorted({test for _, test in witnesses}))
    share = 100 * len(witnesses) / len(chosen)
    print(f"{len(witnesses)} of {len(chosen)} faults noticed without snapshots: {share:.0f} % (goal: {GOAL} %); {len(found)} are possible")
    return 0 if share >= GOAL else 1


if __name__ == "__main__":
    sys.exit(main())
