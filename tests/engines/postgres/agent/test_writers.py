"""Only the executor changes something outside its own process, and a rule does nothing at all."""

from __future__ import annotations

import ast
from collections.abc import Iterator
from pathlib import Path

from sos_constructs.engines.postgres import agent

import pytest

AGENT = Path(agent.__file__).parent
PURE = {"__future__", "collections.abc", "dataclasses"}
"""All that a rule may import from outside the agent: no clock, no file, no socket, no log."""


def nodes() -> Iterator[tuple[str, ast.AST]]:
    """Of all modules beside a member, each with the name of its module."""
    for path in AGENT.rglob("*.py"):
        module = path.relative_to(AGENT).with_suffix("").as_posix()
        if not module.startswith("pooler/"):
            yield from ((module, node) for node in ast.walk(ast.parse(path.read_text("utf-8"))))


def calls(*names: str) -> set[str]:
    """Modules that call a function or method of these names."""
    return {module for module, node in nodes() if isinstance(node, ast.Call) and getattr(node.func, "attr", getattr(node.func, "id", "")) in names}


def test_who_changes_objects_of_the_api_server():
    methods = {module for module, node in nodes() if isinstance(node, ast.Attribute) and node.attr in ("annotate", "relabel", "evict", "enlarge")}
    assert methods == {"executor/api_server"}


def test_who_has_patroni_change_something():
    assert {module for module, node in nodes() if isinstance(node, ast.Constant) and node.value in ("POST", "PATCH", "PUT", "DELETE")} == {"executor/patroni"}


def test_who_signals_a_process():
    assert calls("kill", "killpg", "send", "send_signal", "terminate") == {"executor/processes", "psql"}, "psql.py ends its own child"


@pytest.mark.parametrize("rule", sorted(path.stem for path in (AGENT / "rules").glob("[!_]*.py")))
def test_a_rule_reaches_nothing_but_its_view(rule: str):
    imports = [node for module, node in nodes() if module == f"rules/{rule}" and isinstance(node, ast.Import | ast.ImportFrom)]
    assert {ast.unparse(node) for node in imports if not (isinstance(node, ast.ImportFrom) and (node.level or node.module in PURE))} == set()
    assert not any(word in ast.unparse(node) for node in imports for word in ("executor", "clients", "inputs", "Dcs", "psql"))
