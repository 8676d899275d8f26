"""Patroni in the versions that the table in docs/reference/ha-postgres.md names, each in a process of its own."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from sos_constructs.engines.postgres.agent.dcs import Dcs
from sos_constructs.runtime.kube_api import Kube

import pytest
import yaml
from attrs import frozen

from tests.patroni_contract.api_server import NAMESPACE, ApiServer
from tests.patroni_contract.versions import INSTALLED, VERSIONS
from tests.programs import BRING, ROOT
from tests.waiting import until

SCOPE, ROLE = "postgres", "role"
TTL = 20
DRIVER = Path(__file__).with_name("driver.py")


class Patroni:
    """One member's client."""

    def __init__(self, process: subprocess.Popen[str]) -> None:
        self._process = process

    def do(self, expression: str) -> Any:
        """The value of an expression there, in which ``dcs`` is the client."""
        assert self._process.stdin
        assert self._process.stdout
        self._process.stdin.write(json.dumps(expression) + "\n")
        self._process.stdin.flush()
        answer = json.loads(self._process.stdout.readline())
        assert "error" not in answer, answer
        return answer["value"]

    def leader(self) -> str:
        """Who holds the lock, as this member sees it now; empty when it is free."""
        found: str = self.do("(lambda c: c.leader and c.leader.name or '')(dcs.get_cluster())")
        return found

    def sees(self, expression: str, wanted: object) -> None:
        """Wait until the client's cache has caught up with the API server."""
        until(lambda: self.do(f"(lambda cluster: {expression})(dcs.get_cluster())") == wanted, lambda: expression)

    def writes(self, expression: str) -> None:
        """Look, write, and after a conflict look and write again, as Patroni does in each of its rounds. A cache that is behind is no failure."""
        until(lambda: self.do(f"(dcs.get_cluster(), {expression})[1]"), lambda: expression)


@frozen
class Members:
    """An API server, Patroni's clients of it, and the agent's."""

    api: ApiServer
    dcs: Dcs
    join: Callable[[str], Patroni]


def path_of(version: str) -> str:
    """Where that Patroni is; skips without."""
    if version == INSTALLED:
        return ""
    folder = ROOT / ".tools" / f"patroni-{version}"
    if not (folder / "patroni").is_dir():
        pytest.skip(f"no Patroni {version} on this machine: {BRING}")
    return str(folder)


@pytest.fixture(params=VERSIONS)
def version(request: pytest.FixtureRequest) -> str:
    """Each of the versions."""
    return str(request.param)


@pytest.fixture
def folder(version: str) -> str:
    """What Python finds that Patroni in."""
    return path_of(version)


@pytest.fixture
def members(version: str, folder: str, tmp_path: Path) -> Iterator[Members]:
    """Nobody has joined yet."""
    api = ApiServer()
    access = {
        "current-context": "kind-kind",
        "contexts": [{"name": "kind-kind", "context": {"cluster": "test", "user": "test"}}],
        "clusters": [{"name": "test", "cluster": {"server": api.url}}],
        "users": [{"name": "test", "user": {}}],
    }
    (tmp_path / "kubeconfig").write_text(yaml.safe_dump(access))
    (tmp_path / "token").write_text("token")
    environment = {**os.environ, "KUBECONFIG": str(tmp_path / "kubeconfig"), "PYTHONPATH": folder, "PYTHONDONTWRITEBYTECODE": "1"}
    processes: list[subprocess.Popen[str]] = []

    def join(name: str) -> Patroni:
        api.put("pods", name, labels={"app": "postgres", "cluster-name": SCOPE}, annotations={})
        config = {"scope": SCOPE, "name": name, "namespace": NAMESPACE, "labels": {"app": "postgres"}, "role_label": ROLE, "ttl": TTL, "loop_wait": 3}
        command = [sys.executable, str(DRIVER), json.dumps({**config, "retry_timeout": 5, "pod_ip": "10.0.0.1"})]
        log = (tmp_path / f"{name}.log").open("w")
        process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True, env=environment)
        log.close()
        processes.append(process)
        patroni = Patroni(process)
        assert version == INSTALLED or patroni.do("version").startswith(f"{version}.")
        return patroni

    yield Members(api, Dcs(Kube(api.url, NAMESPACE, tmp_path), SCOPE), join)
    for process in processes:
        process.kill()
        process.communicate()  # closes its pipes
    api.close()
