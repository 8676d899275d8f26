"""The labels by which the Services select pods: as a table, as a property of every view, and against a made-up API server."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from sos_constructs.engines.postgres.agent.actions import Patch
from sos_constructs.engines.postgres.agent.clients import Clients
from sos_constructs.engines.postgres.agent.dcs import Lock
from sos_constructs.engines.postgres.agent.loop import ClusterLoop
from sos_constructs.engines.postgres.agent.members import OUT, SERVING
from sos_constructs.engines.postgres.agent.patroni_api import Status
from sos_constructs.engines.postgres.agent.rules.labels import ACQUIRED, changes
from sos_constructs.engines.postgres.agent.view import FRESH, Known, PodView, Server, View
from sos_constructs.runtime.kube_api import Conflict, NotFound

import pytest
from hypothesis import given
from hypothesis import strategies as st

PATRONI = {"scope": "pg", "kubernetes": {"labels": {"app": "pg"}, "role_label": "role", "scope_label": "cluster"}}
TAKEN: dict[str, str | None] = {"role": None, **OUT}


def pod(name: str, role: str = "replica", *, out_for: float = 0.0, ends: bool = False) -> PodView:
    labels = {"role": role, **(OUT if out_for else SERVING)} if role else dict(OUT if out_for else SERVING)
    return PodView({"name": name, "labels": labels, "resourceVersion": "1", **({"deletionTimestamp": "now"} if ends else {})}, out_for)


def lock(holder: str, age: float = 1.0, *, is_acquisition: bool = False) -> Lock:
    return Lock(holder, "r", 20.0, age=age, is_acquisition=is_acquisition)


def seen(own: str, held: Lock, *pods: PodView, leads: bool = False, lets_in: bool = False) -> View:
    return View(own, held, pods, Server(Status("primary" if leads else "replica", running=True, streaming=lets_in)))


def name_of(change: Patch) -> str:
    return change.path.removeprefix("pods/")


CASES: dict[str, tuple[View, dict[str, Mapping[str, str | None]]]] = {
    "all is well": (seen("a", lock("a"), pod("a", "primary"), pod("b"), leads=True), {}),
    "the holder takes the role from everybody else": (
        seen("a", lock("a"), pod("a", "primary"), pod("b", "primary"), pod("c", "primary")),
        {"b": TAKEN, "c": TAKEN},
    ),
    "who does not hold the lock takes it from nobody": (seen("a", lock("b"), pod("a", "primary"), pod("b"), pod("c", "primary"), leads=True), {}),
    "nobody holds the lock": (seen("a", lock(""), pod("a", "primary"), pod("b", "primary"), leads=True), {}),
    "one that ends and took itself out keeps the role": (seen("a", lock("a"), pod("b", "primary", out_for=1, ends=True)), {}),
    "one that ends and has not is taken out": (seen("a", lock("a"), pod("b", "primary", ends=True)), {"b": TAKEN}),
    "a stale role, given back by its Patroni": (seen("a", lock("a"), pod("b", "primary", out_for=1)), {"b": TAKEN}),
    "a standby returns when clients may connect": (seen("a", lock("b"), pod("a", out_for=9), lets_in=True), {"a": SERVING}),
    "and not before": (seen("a", lock("b"), pod("a", out_for=9)), {}),
    "one that is still labelled primary waits for its Patroni": (seen("a", lock("b"), pod("a", "primary", out_for=9), lets_in=True), {}),
    "who has just got the lock returns before its server leads": (seen("a", lock("a", is_acquisition=True), pod("a", out_for=9)), {"a": SERVING}),
    "a lock that it has had for longer proves nothing": (seen("a", lock("a", ACQUIRED, is_acquisition=True), pod("a", out_for=9)), {}),
    "who has the lock returns when its server leads": (seen("a", lock("a"), pod("a", "primary", out_for=9), leads=True), {"a": SERVING}),
    "one that stands still has the lock too": (seen("a", lock("a"), pod("a", "primary", out_for=9), lets_in=True), {}),
    "a pod that ends stays out": (seen("a", lock("a"), pod("a", out_for=9, ends=True), leads=True), {}),
    "another holder that has renewed since, its own agent being down": (seen("a", lock("b", age=1), pod("b", "primary", out_for=2)), {"b": SERVING}),
    "one that has not may be dead": (seen("a", lock("b", age=2), pod("b", "primary", out_for=1)), {}),
    "another standby returns by itself": (seen("a", lock("c"), pod("b", out_for=2), lets_in=True), {}),
}


@pytest.mark.parametrize("case", CASES)
def test_which_labels_change(case: str):
    view, wanted = CASES[case]
    assert {name_of(change): change.labels for change in changes(view)} == wanted


def test_a_dead_primary_leaves_before_its_successor_comes():
    view = seen("a", lock("a", is_acquisition=True), pod("a", out_for=9), pod("b", "primary"))
    assert [name_of(change) for change in changes(view)] == ["b", "a"]


NAMES = ("a", "b", "c")
PODS = st.tuples(
    *(st.builds(pod, st.just(name), st.sampled_from(["", "primary", "replica"]), out_for=st.sampled_from([0, 1, 9]), ends=st.booleans()) for name in NAMES)
)
LOCKS = st.builds(lock, st.sampled_from([*NAMES, ""]), st.sampled_from([0.5, 5]), is_acquisition=st.booleans())


@given(PODS, LOCKS, st.booleans(), st.booleans())
def test_whatever_is_seen(pods: tuple[PodView, ...], held: Lock, leads: bool, lets_in: bool):
    view = seen("a", held, *pods, leads=leads, lets_in=lets_in)
    for change in changes(view):
        name = name_of(change)
        metadata = pods[NAMES.index(name)].metadata
        if change.labels == TAKEN:
            assert name != held.holder == view.own, "the role is taken by the holder, and never from it"
        else:
            assert "deletionTimestamp" not in metadata, "nobody who ends returns"
            assert name == held.holder or (name == view.own and metadata["labels"].get("role") != "primary"), "no former primary returns as one"


# --- against an API server


class Api:
    """Pods with versions, and the lock."""

    def __init__(self, holder: str, *pods: PodView) -> None:
        self.holder, self.there = holder, {each.metadata["name"]: dict(each.metadata) for each in pods}
        self.asked: list[str] = []

    def metadata(self, path: str) -> dict[str, Any]:
        assert path == "configmaps/pg-leader"
        self.asked.append("lock")
        return {"annotations": {"leader": self.holder, "renewTime": "r", "ttl": "20"}}

    def pods(self, labels: dict[str, str]) -> list[dict[str, Any]]:
        assert labels == {"app": "pg", "cluster": "pg"}
        self.asked.append("pods")
        return list(self.there.values())

    def within(self, _seconds: float) -> Api:
        return self

    def annotate(self, path: str, version: str, _annotations: object, labels: Mapping[str, str | None]) -> None:
        now = self.there.get(name := path.removeprefix("pods/"))
        if now is None:
            raise NotFound
        if now["resourceVersion"] != version:
            raise Conflict
        self.change(name, **labels)

    def change(self, name: str, **labels: str | None) -> None:
        now = self.there[name]
        kept = {key: value for key, value in (now["labels"] | labels).items() if value is not None}
        self.there[name] = now | {"labels": kept, "resourceVersion": str(int(now["resourceVersion"]) + 1)}

    def role(self, name: str) -> str | None:
        found: str | None = self.there[name]["labels"].get("role")
        return found


class Clock:
    now = 100.0

    def __call__(self) -> float:
        return self.now


def agent_of(own: str, api: Api, holder: str = "") -> tuple[ClusterLoop, Known, Clients]:
    """What it knows when its watches have brought everything."""
    known = Known(own, Clock())
    known.saw_lock({"annotations": {"leader": holder or api.holder, "renewTime": "r", "ttl": "20"}})
    known.saw_pods(api.there.values())
    kube: Any = api
    return ClusterLoop(known), known, Clients(kube, PATRONI, Path())


def test_while_all_is_well_nobody_is_asked():
    api = Api("a", pod("a", "primary"), pod("b"))
    labels, _, clients = agent_of("a", api)
    labels.look(clients)
    assert api.asked == []


def test_a_lock_that_was_lost_meanwhile_changes_nothing():
    api = Api("b", pod("a", "primary"), pod("b", "primary"))
    labels, known, clients = agent_of("a", api, holder="a")
    labels.look(clients)
    assert (api.role("a"), api.role("b")) == ("primary", "primary")
    assert known.view(PATRONI).lock.holder == "b", "and is known from now on"


def test_a_pod_that_has_changed_keeps_its_label_until_it_was_read_again():
    """Its member may have become the primary: the lock is read after the pods."""
    api = Api("a", pod("a", "primary"), pod("b", "primary"), pod("c", "primary"))
    labels, _, clients = agent_of("a", api)
    api.change("b", other="new")
    labels.look(clients)
    assert (api.role("b"), api.role("c")) == ("primary", None)
    labels.look(clients)
    assert api.role("b") is None
    api.asked.clear()
    labels.look(clients)
    assert api.asked == [], "done"


def test_a_pod_that_is_gone_keeps_no_other_in_the_service():
    api = Api("a", pod("a", "primary"), pod("b", "primary"), pod("c", "primary"))
    labels, _, clients = agent_of("a", api)
    del api.there["b"]
    labels.look(clients)
    assert api.role("c") is None
    api.asked.clear()
    labels.look(clients)
    assert api.asked == []


def test_the_ages_in_a_view():
    known = Known("a", clock := Clock())
    known.saw_pod(pod("b", out_for=1).metadata)
    clock.now += 3
    known.saw_pods([pod("b", out_for=1).metadata, pod("c").metadata])
    assert [each.out_for for each in known.view(PATRONI).pods] == [3, 0]
    known.saw_pod(pod("b").metadata)
    clock.now += 1
    known.saw_pod(pod("b", out_for=1).metadata)
    assert known.view(PATRONI).pods[0].out_for == 0, "out once more"


def test_an_old_answer_of_patroni_counts_no_more():
    known = Known("a", clock := Clock())
    known.saw_server(Server(Status("primary", running=True, streaming=False), closed=False))
    assert known.view(PATRONI).server.leads
    clock.now += FRESH
    assert not known.view(PATRONI).server.leads
    known.saw_server(Server(Status("replica", running=True, streaming=True), closed=False))
    assert known.view(PATRONI).server.lets_in
    known.saw_server(Server(Status("replica", running=True, streaming=True), closed=True))
    assert not known.view(PATRONI).server.lets_in
    known.saw_server(Server(None, closed=False))
    assert (known.view(PATRONI).server.leads, known.view(PATRONI).server.lets_in) == (False, False)


def test_news_end_the_wait():
    known = Known("a")
    known.saw_lock({"annotations": {"leader": "b"}})
    known.wait(60)
    known.saw_server(Server(None, closed=False))
    known.wait(0.001)  # nothing new: the time passes
    known.saw_pod(pod("b").metadata)
    known.wait(60)
