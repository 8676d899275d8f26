"""What ``sosctl diff`` is tested with is what this cluster's API server says, too."""

from __future__ import annotations

import json
from collections.abc import Iterator

from sos_constructs.kube.consequences import Consequence
from sos_constructs.review import review

import pytest

from tests.cluster import kube
from tests.review.examples import manifests
from tests.review.server import asking, recorded, states, transitions
from tests.review.server.cases import Case, clearing
from tests.review.server.samples import Object, samples
from tests.review.test_verdicts import between, fault, read, refused

EVERY = 7
"""Of the recorded cases one in so many is asked."""


@pytest.fixture(scope="module", autouse=True)
def there(version: str) -> Iterator[None]:
    assert version
    with asking.namespace(), asking.made():
        yield


def test_the_recorded_verdicts_are_the_api_servers():
    known = recorded.verdicts()
    cases = list(known)[::EVERY]
    assert len(cases) >= 400
    assert asking.verdicts(cases) == {case: known[case] for case in cases}


def test_clearing_what_the_cluster_filled_in_is_judged_as_the_api_server_does():
    printed = asking.live()
    verdicts = asking.verdicts(case for name in printed for case in clearing(name, printed[name]))
    assert {"spec/claimRef", "spec/volumeName", "spec/clusterIP", "spec/selector"} <= {case.path for case in verdicts}
    check(verdicts, printed)


def test_every_verdict_holds_for_what_kubectl_prints_too():
    check(recorded.verdicts(), asking.live())


def check(verdicts: dict[Case, str], printed: dict[str, Object]) -> None:
    """Between two files, with ``--live``, and with the cluster's object as the old side."""
    live = manifests(*printed.values())
    faults = [
        (case, way, wrong)
        for case, verdict in verdicts.items()
        for way, given in {"files": (None, None), "--live": (None, live), "old side": (printed[case.sample], live)}.items()
        if (wrong := fault(case, verdict, *given))
    ]
    assert not faults, "\n".join(map(str, faults))


@pytest.mark.parametrize("state", states.ALL, ids=lambda state: state.name)
def test_the_server_judges_by_the_state_as_we_do(state: states.InCluster):
    with states.made(state) as printed:
        for name, new, is_refused in state.updates():
            assert server_refuses(new) == is_refused, name
            assert any(map(refused, between(state.given, new, states.live(printed)))) == is_refused, name


def test_the_server_takes_the_transitions_that_we_take():
    updates = transitions.updates()
    objects = [old for old, _, _ in updates.values()]
    try:
        live = manifests(*json.loads(states.do(objects, "apply", "--validate=false", "--output=json"))["items"])
        said = {name: (verdict, server_refuses(new), any(map(refused, between(old, new, live)))) for name, (old, new, verdict) in updates.items()}
    finally:
        states.do(objects, "delete", "--ignore-not-found", "--wait=false")
    assert {name: verdicts for name, verdicts in said.items() if len({*verdicts}) > 1} == {}


def server_refuses(given: Object) -> bool:
    done = kube.run("apply", "--dry-run=server", "--validate=false", "-f", "-", stdin=json.dumps(given))
    assert not done.returncode or "is invalid" in done.stderr or "Forbidden" in done.stderr, done.stderr
    return bool(done.returncode)


def test_what_kubectl_prints_of_an_object_is_what_was_applied():
    printed = asking.live()
    for name, given in samples().items():
        changed = review(read(printed[name]), read(given))
        assert changed.worst in (Consequence.NONE, Consequence.SECRET), changed
