"""What ``make mutants`` runs: one small fault after the other in the code that builds manifests. Tests must notice each of them, and snapshots do not count.

A snapshot notices every fault, so it says of none whether somebody has thought about it. The faults are made in a copy of the repository.
"""

from __future__ import annotations

import argparse
import ast
import random
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import NamedTuple

import pytest

ROOT = Path(__file__).resolve().parent.parent
POSTGRES, KUBE = "tests/engines/postgres/test_*.py", "tests/kube"
REDIS = "tests/engines/redis/test_agreement.py tests/engines/redis/test_construct.py"
BUILDERS = {
    "sos_constructs/engines/postgres": (POSTGRES, "configmaps contents monitoring network rbac services statefulset storage tls"),
    "sos_constructs/engines/redis": (REDIS, "configmaps contents monitoring network rbac services statefulset storage tls"),
    "sos_constructs/kube": (
        f"{KUBE} {REDIS} {POSTGRES}",
        "claims clients containers dns egress network objects parts pods resources scheduling services tls",
    ),
}
"""Folder → the tests that must notice a fault, the fastest first, and the modules that build manifests."""
RULES = [f"tests/policy/test_{name}.py" for name in ("wiring", "programs", "rules", "pod_security", "schemas")]
GOAL = 95
"""Per cent of the faults that must be noticed."""
SECONDS = 600
"""A fault may make a test wait for ever. That is noticed, too."""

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


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """This module is a plugin of pytest, too: it leaves the snapshots out."""
    items[:] = [item for item in items if "golden" not in getattr(item, "fixturenames", ())]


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


def is_noticed(copy: Path, tests: str) -> bool:
    """Whether a test fails in a copy of the repository, or one of the rules for all that is written: after ``make synth`` and ``make golden``, as people do."""
    files = [str(path.relative_to(copy)) for pattern in tests.split() for path in sorted(copy.glob(pattern))]
    return (
        _fails(copy, "pytest", "-p", "tools.mutants", *files)
        or _fails(copy, "tools.synth")
        or _fails(copy, "pytest", "--update-golden", *files)
        or _fails(copy, "pytest", *RULES)
    )


def _fails(copy: Path, *arguments: str) -> bool:
    options = ("-q", "-x", "-p", "no:cacheprovider") if arguments[0] == "pytest" else ()
    try:
        done = subprocess.run([sys.executable, "-m", *arguments, *options], cwd=copy, capture_output=True, text=True, timeout=SECONDS, check=False)
    except subprocess.TimeoutExpired:
        return True
    return done.returncode != 0


def main() -> int:
    """Make so many faults, and say which nobody noticed. Exit code 1 where fewer than the goal were noticed."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--count", type=int, default=100, help="how many, chosen at random (default: 100)")
    parser.add_argument("--seed", type=int, default=1, help="another one chooses others")
    parser.add_argument("--only", default="", help="only modules whose path has this text", metavar="TEXT")
    options = parser.parse_args()
    found = places(options.only)
    chosen = random.Random(options.seed).sample(found, min(options.count, len(found)))
    noticed = 0
    with tempfile.TemporaryDirectory(prefix="sos-mutants-") as scratch:
        copy = Path(scratch, "copy")
        shutil.copytree(ROOT, copy, ignore=shutil.ignore_patterns(".*", "node_modules", "build", "__pycache__"))
        if is_noticed(copy, REDIS):
            raise SystemExit("the tests fail without any fault")
        for path, number, tests in chosen:
            source = (ROOT / path).read_text("utf-8")
            tree = ast.parse(source)
            fault = [*faults(tree)][number]
            fault.make()
            (copy / path).write_text(ast.unparse(tree), "utf-8")
            if is_noticed(copy, tests):
                noticed += 1
            else:
                print(f"{path}:{fault.line}: {fault.what}, and nobody notices", flush=True)
            (copy / path).write_text(source, "utf-8")
    share = 100 * noticed / len(chosen)
    print(f"{noticed} of {len(chosen)} faults noticed without snapshots: {share:.0f} % (goal: {GOAL} %); {len(found)} are possible")
    return 0 if share >= GOAL else 1


if __name__ == "__main__":
    sys.exit(main())
