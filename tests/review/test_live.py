"""What ``sosctl diff --live`` takes from the cluster's objects, and what it does not."""

from __future__ import annotations

import json
from pathlib import Path

from sos_constructs.core.apply_limit import LAST_APPLIED
from sos_constructs.review import Consequence, ReviewInputError, load, render, review

import pytest

from tests.review.examples import DEPLOYMENT, Object, manifests, of, put, with_volume
from tests.review.server.states import BOUND, CLASS, CLASSES, FIXED, PENDING, SIZE

CONTAINER = "spec.template.spec.containers.0"


def printed(applied: Object) -> Object:
    return put(put(applied, "metadata.uid", "1"), "metadata.annotations", {LAST_APPLIED: json.dumps(applied)})


def test_a_new_manifest_of_an_object_that_the_cluster_has_is_an_update():
    new = manifests(put(BOUND.given, CLASS, FIXED))
    assert review({}, new).worst is Consequence.NONE
    assert review({}, new, manifests(BOUND.printed())).worst is Consequence.FORBIDDEN


def test_what_was_applied_last_goes_though_the_old_manifest_lacks_it():
    live = printed(with_volume(DEPLOYMENT, {"persistentVolumeClaim": {"claimName": "a"}}))
    assert review(manifests(DEPLOYMENT), manifests(put(DEPLOYMENT, "spec.replicas", 2)), manifests(live)).worst is Consequence.DATA_LOSS


@pytest.mark.parametrize(
    "old",
    [put(DEPLOYMENT, f"{CONTAINER}.env", [{"name": "A", "value": "$WORD"}]), of("v1", "ConfigMap", data={"a": "one\n$WORD\n", "b.json": '{"a": "$WORD"}'})],
)
def test_a_text_that_only_the_cluster_has_is_not_shown(old: Object):
    old = put(old, "metadata.labels", {"release": "first"})
    live = printed(json.loads(json.dumps(old).replace("$WORD", "hunter2")))
    report = render.dump(review(manifests(old), manifests(put(old, "metadata.labels.release", "second")), manifests(live)))
    assert [word in report for word in ("$WORD", "first", "hunter2")] == [True, True, False]


@pytest.mark.parametrize(
    ("allows", "word", "uncertain"),
    [
        ((None, None, True), "reload", False),
        ((True, True, ...), "reload", True),
        ((None, True, None), "reload", True),
        ((None, None, None), "forbidden", False),
    ],
)
def test_a_class_counts_as_the_cluster_has_it_unless_the_change_sets_it(allows: tuple[object, ...], word: str, uncertain: bool):
    old, new, live = (None if each is ... else put(CLASSES[0], "allowVolumeExpansion", each or ...) for each in allows)
    result = review(manifests(BOUND.given, old), manifests(put(BOUND.given, SIZE, "4Gi"), new), manifests(BOUND.printed(), live, CLASSES[1]))
    assert (result.worst.word, result.uncertain) == (word, uncertain)


def test_a_manifest_without_a_namespace_finds_the_only_object_of_its_name():
    old, live = put(PENDING.given, "metadata.namespace", ...), PENDING.printed()
    sides = manifests(old), manifests(put(old, SIZE, "4Gi"))
    assert [change.row for change in review(*sides, manifests(live)).objects[0].changes] == ["claim-unbound"]
    assert review(*sides, manifests(live, put(live, "metadata.namespace", "other"))).uncertain


def test_an_empty_list_is_from_a_cluster_and_a_manifest_is_not(tmp_path: Path):
    """The new manifests, given by mistake, would hide every change."""
    file = tmp_path / "live.json"
    file.write_text('{"apiVersion": "v1", "kind": "List", "items": []}')
    assert load(str(file), live=True) == {}
    file.write_text(json.dumps(DEPLOYMENT))
    with pytest.raises(ReviewInputError, match="give the output of kubectl get"):
        load(str(file), live=True)
