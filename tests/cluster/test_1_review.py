"""What ``sosctl diff`` is tested with is what this cluster's API server says, too."""

from __future__ import annotations

from collections.abc import Iterator

from sos_constructs.kube.consequences import Consequence
from sos_constructs.review import review

import pytest

from tests.review.server import asking, recorded
from tests.review.server.samples import samples
from tests.review.test_verdicts import read

EVERY = 7
"""Of the recorded cases one in so many is asked."""
BOUND = ("PersistentVolume.1", "PersistentVolumeClaim.1")
"""A controller binds these samples to each other sooner or later, which changes the verdicts. They were recorded unbound."""


@pytest.fixture(scope="module", autouse=True)
def there(version: str) -> Iterator[None]:
    assert version
    with asking.namespace(), asking.made():
        yield


def test_the_recorded_verdicts_are_the_api_servers():
    known = recorded.verdicts()
    cases = [case for case in list(known)[::EVERY] if case.sample not in BOUND]
    assert len(cases) >= 400
    assert asking.verdicts(cases) == {case: known[case] for case in cases}


def test_what_kubectl_prints_of_an_object_is_what_was_applied():
    printed = asking.live()
    for given in samples().values():
        changed = review(read(printed[given["kind"], given["metadata"]["name"]]), read(given))
        assert changed.worst in (Consequence.NONE, Consequence.SECRET), changed
