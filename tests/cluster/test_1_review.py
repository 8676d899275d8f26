"""What ``sosctl diff`` is tested with is what this cluster's API server says, too."""

from __future__ import annotations

from collections.abc import Iterator

from sos_constructs.kube.consequences import Consequence
from sos_constructs.review import review

import pytest

from tests.review.server import asking, recorded
from tests.review.server.cases import clearing
from tests.review.server.samples import samples
from tests.review.test_verdicts import fault, read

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
    faults = [(case, bool(old), wrong) for case, verdict in verdicts.items() for old in (None, printed[case.sample]) if (wrong := fault(case, verdict, old))]
    assert not faults, "\n".join(map(str, faults))


def test_every_verdict_holds_for_what_kubectl_prints_too():
    printed = asking.live()
    faults = [(case, wrong) for case, verdict in recorded.verdicts().items() if (wrong := fault(case, verdict, printed[case.sample]))]
    assert not faults, "\n".join(map(str, faults))


def test_what_kubectl_prints_of_an_object_is_what_was_applied():
    printed = asking.live()
    for name, given in samples().items():
        changed = review(read(printed[name]), read(given))
        assert changed.worst in (Consequence.NONE, Consequence.SECRET), changed
