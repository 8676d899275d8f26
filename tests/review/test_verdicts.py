"""``sosctl diff`` says what a real API server does: its verdicts over every kind and every sort of field are kept in server/verdicts.json."""

from __future__ import annotations

import json
from collections import Counter
from functools import cache

from sos_constructs.core.apply_limit import LAST_APPLIED
from sos_constructs.kube.consequences import Consequence, Row
from sos_constructs.review import review
from sos_constructs.review.catalogue import rows
from sos_constructs.review.model import Change, Manifests
from sos_constructs.review.sources import _hide, _key

import pytest

from tests.review import examples
from tests.review.server import recorded, states, transitions
from tests.review.server.asking import CHANGED, POD_CHANGED, REFUSED, SAME
from tests.review.server.cases import Case
from tests.review.server.samples import Object, samples

ROWS: dict[str, Row] = {row.id: row for row in rows()}
RECORDED = recorded.verdicts()
#: Workloads that replace their pods by themselves when the template changes.
ROLLING = ("Deployment", "StatefulSet", "DaemonSet")


def read(given: Object) -> Manifests:
    """As from a file."""
    return {_key(given, "a case"): _hide(given)}


@cache
def changes(case: Case) -> list[Change]:
    return between(samples()[case.sample], case.changed())


def between(old: Object, new: Object, live: Manifests | None = None) -> list[Change]:
    return [change for changed in review(read(old), read(new), live).objects for change in changed.changes]


def refused(change: Change) -> bool:
    return change.consequence is Consequence.FORBIDDEN or ROWS[change.row].refused


#: Of a change that the server does not even see, we may say that it does nothing, that it needs a new object, or that secrets stand in the file.
HARMLESS = (Consequence.NONE, Consequence.RECREATE, Consequence.SECRET)


def fault(case: Case, verdict: str, printed: Object | None = None, live: Manifests | None = None) -> str:
    """What is wrong with our judgement; nothing where it is right.

    :param printed: the sample as ``kubectl get`` prints it, to compare with that instead of the manifest.
    :param live: what ``--live`` is given. With it no verdict may be uncertain.
    """
    found = between(printed or samples()[case.sample], case.changed(), live) if printed or live else changes(case)
    if verdict == SAME:  # the cluster had filled nothing in; all else must still be right
        found = [change for change in found if change.row != "cluster-filled"]
    said = f"the server says {verdict}, we {[(change.row, change.consequence.word, str(change.difference)[:200]) for change in found]}"
    if any(change.uncertain for change in found) and (live or verdict == REFUSED):
        return said if live else ""
    if any(map(refused, found)) != (verdict == REFUSED):
        return said
    if verdict == SAME:
        return said if any(change.consequence not in HARMLESS for change in found) else ""
    restarts = any(change.consequence is Consequence.RESTART for change in found)
    wrong_restart = restarts and verdict == CHANGED and case.sample.partition(".")[0] in ROLLING
    missed_restart = not restarts and verdict == POD_CHANGED and case.sample.partition(".")[0] in ROLLING and not refused_later(found)
    return said if not found or wrong_restart or missed_restart else ""


def refused_later(found: list[Change]) -> bool:
    """Something graver than a restart, or pods that are replaced by hand."""
    return any(change.consequence > Consequence.RESTART for change in found)


def test_every_verdict_is_the_servers():
    faults = {case: wrong for case, verdict in RECORDED.items() if (wrong := fault(case, verdict))}
    assert not faults, "\n".join(f"{case}: {wrong}" for case, wrong in faults.items())


@pytest.mark.parametrize("state", states.ALL, ids=lambda state: state.name)
def test_a_verdict_that_depends_on_the_cluster_is_uncertain_without_it_and_right_with_it(state: states.InCluster):
    for name, new, is_refused in state.updates():
        found = between(state.given, new, states.live(state.printed()))
        assert {(any(map(refused, found)), change.uncertain) for change in found} == {(is_refused, False)}, name
        found = between(state.given, new)
        assert any(map(refused, found)) == is_refused or any(change.uncertain for change in found), name


def test_fields_that_may_change_in_some_ways_only():
    assert [name for name, (old, new, verdict) in transitions.updates().items() if any(map(refused, between(old, new))) != verdict] == []


def test_every_row_is_tried():
    tried = {change.row for case in RECORDED for change in changes(case)} | {example.row for example in examples.EXAMPLES}
    tried |= {change.row for each in states.ALL for _, new, _ in each.updates() for change in between(each.given, new, states.live(each.printed()))}
    tried |= {change.row for old, new, _ in transitions.updates().values() for change in between(old, new)}
    assert ROWS.keys() - tried == {examples.TOGETHER[2]}


def test_there_are_cases_of_every_kind_and_verdict():
    assert len(RECORDED) >= 400
    assert {case.sample for case in RECORDED} == set(samples())
    assert min(Counter(RECORDED.values())[verdict] for verdict in (REFUSED, SAME, CHANGED, POD_CHANGED)) >= 40


def test_a_key_that_leaves_a_secret_of_the_cluster_is_shown_and_its_value_is_not():
    """Only the copy that kubectl keeps says that the key was applied. A key that somebody else added stays."""
    given: Object = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "a"}, "data": {"own": "aHVudGVyMg=="}}
    metadata = {"name": "a", "uid": "1", "annotations": {LAST_APPLIED: json.dumps(given)}}
    printed = given | {"metadata": metadata, "data": given["data"] | {"foreign": "YQ=="}}
    (change,) = between(printed, given | {"data": {}})
    assert [step.name for step in change.difference.path] == ["data", "own"]
    assert "aHVudGVyMg" not in repr(read(printed))
