"""What `tools/bench.py --worth` runs: the same faults with the agent as it is, and with what reaches around Patroni switched off.

One installation of its own changes between the two by a rolling update of the agent's code. Everything else is the same.
"""

from __future__ import annotations

import re
import statistics
from collections.abc import Mapping
from contextlib import ExitStack
from typing import Any

from sos_constructs import SPILO
from sos_constructs.engines.postgres.agent_code import MEMBER

import attrs

from tests.cluster import breakable, chart, deploy, faults, kube
from tests.cluster.client import Outcome
from tests.cluster.faults import Fault, drill, wait_rollout
from tests.cluster.installation import Installation
from tools.agent_code import unpacked

NAMESPACE = "sos-worth"


@attrs.frozen
class Mechanism:
    """Something that the agent does around Patroni.

    :param name: as in the table of docs/explanation/failover.md.
    :param module: where it is decided.
    :param off: Python that is added to the module and switches it off.
    :param fault: what it is for.
    """

    name: str
    module: str
    off: str
    fault: Fault


MECHANISMS = (
    Mechanism(
        "the `preStop` hook hands over",
        "hooks/pre_stop",
        "_leave = leave\n\n\ndef leave(kube, patroni_file):\n    _leave(kube, patroni_file, stop=lambda *_: None)\n",
        faults.DELETE,
    ),
    Mechanism("the `before_stop` hook switches over", "before_stop", "def requested(*_):\n    return None\n", faults.SWITCHOVER),
    Mechanism("a new Patroni beside the running server", "entry/takeover", "def claim(*_):\n    return 'switched off'\n", faults.PATRONI_KILLED),
    Mechanism("Patroni is killed instead of the server stopped", "before_stop", "def is_needless(*_):\n    return False\n", faults.FREEZE_API),
    Mechanism("waking Patroni at the end of the lock", "rules/expiry", "is_near = lambda *_: False\n", faults.CRASH),
    Mechanism("waking Patroni when PostgreSQL has died", "rules/dead_server", "decide = lambda memory, _: (memory, [])\n", faults.KILL),
    Mechanism("the second label", "rules/labels", "OUT = {}\n", faults.CUT),
)

HEADER = (
    "| mechanism | fault | rounds | gap without it: median, longest | with it: median, longest | new connections refused without it | with it |",
    "|---|---|---|---|---|---|---|",
)
NOTE = (
    "A gap is the longest time without an acknowledged row. Refused: new connections that got an answer and failed after the first new row, in all rounds. "
    "Both halves of a row ran on one installation, one after the other. Rows may be of several runs."
)


def measure(rounds: int, only: str) -> tuple[list[str], str]:
    """The table's rows, for the mechanisms whose name or fault matches, and what they are."""
    tool = breakable.find()
    if isinstance(tool, str):
        raise SystemExit(f"some of the faults break a node: {tool}")
    chosen = [each for each in MECHANISMS if re.search(only, f"{each.name}, {each.fault.name}")]
    deploy.prepare(NAMESPACE, tool)
    installation = Installation(namespace=NAMESPACE, image=SPILO)
    found: list[list[list[Outcome]]] = []
    try:
        for code in (without(chosen), {}):
            kube.apply(manifests(code))
            if found:
                wait_rollout(installation)
            installation.wait_healthy(600)
            found.append([[told(drill(installation, each.fault, tool), each, bool(code)) for _ in range(rounds)] for each in chosen])
    finally:
        deploy.remove(NAMESPACE, tool)
    return [*HEADER, *(row(each, off, on) for each, off, on in zip(chosen, *found, strict=True))], NOTE


def without(chosen: list[Mechanism]) -> Mapping[str, str]:
    """The modules in which these are switched off."""
    code = unpacked(MEMBER.data)
    found: dict[str, str] = {}
    for each in chosen:
        text = found.get(each.module, code[f"agent/{each.module}.py"])
        head, start, tail = text.partition('\n\nif __name__ == "__main__":')
        found[each.module] = f"{head.rstrip()}\n\n\n{each.off}{start}{tail}"
    return found


def manifests(changed: Mapping[str, str]) -> list[dict[str, Any]]:
    """An installation whose agent has these modules in place of its own."""
    with ExitStack() as stack:
        for module, text in changed.items():
            stack.enter_context(chart.other_code(module, text))
        return chart.beside(NAMESPACE, size="laptop", storage="2Gi", priority_class_name=None)


def told(outcome: Outcome, mechanism: Mechanism, off: bool) -> Outcome:
    """Each round as it ends: they take half an hour."""
    print(outcome.line(f"{mechanism.fault.name}, {'without' if off else 'with'} {mechanism.name}"), flush=True)
    faults.assert_kept(outcome)
    return outcome


def row(mechanism: Mechanism, off: list[Outcome], on: list[Outcome]) -> str:
    """One line of the table."""
    gaps = [[outcome.summary["write_gap"] for outcome in half] for half in (off, on)]
    shown = [f"{statistics.median(half):.1f}, {max(half):.1f} s" for half in gaps]
    refused = [str(sum(outcome.turned_away for outcome in half)) for half in (off, on)]
    return f"| {' | '.join([mechanism.name, mechanism.fault.name, str(len(on)), *shown, *refused])} |"
