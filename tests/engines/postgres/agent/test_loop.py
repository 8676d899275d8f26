"""The loop whole: its watches, its view and its changes, in their own threads, against an API server that speaks HTTP."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any

from sos_constructs.engines.postgres.agent import __main__ as main
from sos_constructs.engines.postgres.agent import inputs
from sos_constructs.engines.postgres.agent.loop import ClusterLoop
from sos_constructs.engines.postgres.agent.member import Member
from sos_constructs.engines.postgres.agent.members import COMPONENT, OUT, SERVING, selector
from sos_constructs.engines.postgres.agent.patroni_api import Status
from sos_constructs.engines.postgres.agent.steps.configuration import render
from sos_constructs.engines.postgres.agent.view import Known, Server
from sos_constructs.runtime.kube_api import Kube
from sos_constructs.runtime.metrics import Metrics

import pytest

from tests.engines.postgres.example import spec
from tests.engines.postgres.mounted import mount
from tests.patroni_contract.api_server import NAMESPACE, ApiServer
from tests.waiting import until

LEADER = "postgres-patroni-leader"


class Over(BaseException):
    """Ends a thread that would go on for ever."""


class Scene:
    """An API server with three members, and the loop of postgres-0."""

    def __init__(self, member: Member, monkeypatch: pytest.MonkeyPatch) -> None:
        self.api, self.over = ApiServer(), False
        self.all = selector(member.declared().patroni)
        for name in ("postgres-0", "postgres-1", "postgres-2"):
            self.label(name, "primary" if name == "postgres-1" else "replica")
        self.held_by("postgres-1")
        kube = Kube(self.api.url, NAMESPACE, member.config_dir.parent, timeout=1.0)

        def connect(_member: Member) -> Kube:
            if self.over:
                raise Over
            return kube

        monkeypatch.setattr(Member, "kube", connect)
        monkeypatch.setattr(inputs, "WATCH_SECONDS", 1.0)
        self.known = known = Known("postgres-0")
        render(member)
        self.view = partial(known.view, member.declared().patroni)

        def run(*thread: Any) -> None:
            with suppress(Over):
                main.repeat(member, Metrics(), *thread)

        works = ("lock", partial(inputs.watch_lock, known)), ("pods", partial(inputs.watch_pods, known)), ("labels", ClusterLoop(known).look, known.wait)
        self.threads = [threading.Thread(target=run, args=work, daemon=True) for work in works]
        for thread in self.threads:
            thread.start()

    def label(self, name: str, role: str, **more: str) -> None:
        """As a Patroni does, whatever it knows."""
        self.api.put("pods", name, labels={**self.all, **SERVING, "role": role, **more})

    def held_by(self, name: str) -> None:
        self.api.put("configmaps", LEADER, annotations={"leader": name, "acquireTime": name, "renewTime": name, "ttl": "20"})

    def labels(self, name: str) -> tuple[str | None, str]:
        found = self.api.metadata("pods", name)["labels"]
        return found.get("role"), found[COMPONENT]


@pytest.fixture
def scene(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Scene]:
    (tmp_path / "token").write_text("t")
    made = Scene(mount(tmp_path, spec()), monkeypatch)
    yield made
    made.over = True
    made.held_by("")  # ends a watch that waits
    for thread in made.threads:
        thread.join(60)
        assert not thread.is_alive()
    made.api.close()


def test_who_gets_the_lock_takes_the_role_from_the_others(scene: Scene):
    until(lambda: len(scene.view().pods) == 3 and scene.view().lock.holder == "postgres-1")
    scene.held_by("postgres-0")
    until(lambda: scene.labels("postgres-1") == (None, OUT[COMPONENT]))
    scene.label("postgres-1", "primary", **OUT)  # a cut ends, and its Patroni has an outdated view
    until(lambda: scene.labels("postgres-1") == (None, OUT[COMPONENT]))
    assert scene.labels("postgres-2") == ("replica", SERVING[COMPONENT])


def test_a_former_primary_returns_when_its_server_streams(scene: Scene):
    scene.label("postgres-0", "replica", **OUT)
    until(lambda: any(pod.out_for for pod in scene.view().pods))
    assert scene.labels("postgres-0") == ("replica", OUT[COMPONENT])
    scene.known.saw_server(Server(Status("replica", running=True, streaming=True)))
    until(lambda: scene.labels("postgres-0") == ("replica", SERVING[COMPONENT]))
