"""The process: its loop, its answers, and no secret in anything that it says."""

from __future__ import annotations

import base64
import json
import os
import re
import signal
import subprocess
import sys
import urllib.error
import urllib.request
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from sos_constructs.engines.postgres.agent import __main__ as main
from sos_constructs.engines.postgres.agent import inputs
from sos_constructs.engines.postgres.agent.member import Member
from sos_constructs.engines.postgres.agent.scram import verifier
from sos_constructs.engines.postgres.agent.steps.configuration import render
from sos_constructs.engines.postgres.agent.view import Known
from sos_constructs.engines.postgres.agent_code import MEMBER
from sos_constructs.runtime import loop
from sos_constructs.runtime.kube_api import KubeError
from sos_constructs.runtime.metrics import Metrics

import pytest

from tests.engines.postgres.agent.conftest import CANARIES, Pod
from tests.engines.postgres.example import spec
from tests.engines.postgres.mounted import environment, mount, unpack
from tests.ports import free_port
from tests.runtime.test_metrics import parsed
from tests.waiting import until


@pytest.fixture
def member(tmp_path: Path) -> Member:
    return mount(tmp_path, spec())


# --- verbs ------------------------------------------------------------------------------------------------------------


@pytest.fixture
def variables(member: Member, monkeypatch: pytest.MonkeyPatch) -> Member:
    for name, value in environment(member, 0).items():
        monkeypatch.setenv(name, value)
    return member


def test_render_says_what_is_missing(variables: Member, capsys: pytest.CaptureFixture[str]):
    """The kubelet shows the last line as the reason why the container ended (terminationMessagePolicy)."""
    (variables.credentials_dir / "auth-db-password").unlink()
    assert main.main(["render"]) == 1
    (line,) = capsys.readouterr().out.splitlines()
    assert json.loads(line).items() >= {"level": "error", "step": "render", "message": "Secret key auth-db-password: is missing"}.items()


def test_render(variables: Member):
    assert main.main(["render"]) == 0
    assert variables.patroni_file.exists()


def test_render_loads_what_starts_later(variables: Member, monkeypatch: pytest.MonkeyPatch):
    """Else the first to know that a hook cannot be loaded would be a primary that stops."""
    assert {"agent.__main__", *(f"agent.{hook}" for hook in main.HOOKS)} == set(MEMBER.starts)
    monkeypatch.setattr(main, "HOOKS", ("no_such_hook",))
    with pytest.raises(ModuleNotFoundError):
        main.main(["render"])


@pytest.mark.parametrize("arguments", [[], ["restart"], ["run", "now"]])
def test_usage(arguments: list[str], variables: Member, capsys: pytest.CaptureFixture[str]):
    assert main.main(arguments) == 2
    assert capsys.readouterr().err == "usage: python3 -m agent render|run|leave FILE|handover begin|finish TOKEN|cancel\n"


# --- watches ---


class EndsAtOnce:
    """An API server, or something before it, that ends each watch as soon as it has begun, with or without an error."""

    def __init__(self, error: KubeError | None) -> None:
        self.error, self.asked = error, 0
        self.timeout = 1.0

    def _watch(self, *_arguments: object) -> Iterator[dict[str, Any]]:
        self.asked += 1
        if self.error:
            raise self.error
        return iter(())

    watch_config_map = watch_pods = _watch


class Over(BaseException):
    """The test's time is over."""


@pytest.mark.parametrize("error", [None, KubeError("watch pods: HTTP 503")], ids=["ends", "fails"])
@pytest.mark.parametrize("watch", ["watch_lock", "watch_pods"])
def test_a_watch_that_ends_at_once_asks_once_a_second(watch: str, error: KubeError | None, variables: Member, monkeypatch: pytest.MonkeyPatch):
    """It asked 1,350 times."""
    api, now = EndsAtOnce(error), [0.0]

    def sleep(seconds: float) -> None:
        now[0] += seconds
        if now[0] > 60:
            raise Over

    render(variables)
    monkeypatch.setattr(Member, "kube", lambda _member: api)
    monkeypatch.setattr(loop, "time", SimpleNamespace(monotonic=lambda: now[0], sleep=sleep))
    with pytest.raises(Over):
        main.repeat(variables, Metrics(), watch, partial(getattr(inputs, watch), Known("postgres-0")))
    assert 55 <= api.asked <= 62


# --- the process ------------------------------------------------------------------------------------------------------


class Agent:
    """``python3 -m agent run`` as in its container, with a loop a hundred times faster."""

    def __init__(self, pod: Pod) -> None:
        code = pod.folder / "opt"
        unpack(MEMBER, code)
        loop = code / "sos_constructs" / "runtime" / "loop.py"
        assert loop.read_text().count("\nINTERVAL = 5.0\n") == 1
        loop.write_text(loop.read_text().replace("\nINTERVAL = 5.0\n", "\nINTERVAL = 0.05\n"))
        port = free_port()
        self.url = f"http://127.0.0.1:{port}"
        self.out, self.err = pod.folder / "stdout", pod.folder / "stderr"
        with self.out.open("w") as out, self.err.open("w") as err:
            variables = environment(pod.member, port) | {"PYTHONPATH": str(code)}
            self.process = subprocess.Popen([sys.executable, "-m", "agent", "run"], env=variables, cwd=pod.folder, stdout=out, stderr=err)

    def metrics(self) -> dict[str, float]:
        with urllib.request.urlopen(f"{self.url}/metrics", timeout=10) as answer:
            return parsed(answer.read().decode())

    def succeeds(self) -> dict[str, bool]:
        """By step; empty while nobody answers."""
        try:
            found = self.metrics()
        except urllib.error.URLError:
            return {}
        return {name.split('"')[1]: value == 1 for name, value in found.items() if name.startswith("sos_agent_reconcile_success")}

    def lines(self) -> list[dict[str, Any]]:
        return [json.loads(line) for line in self.out.read_text().splitlines()]

    def said(self, message: str) -> int:
        return sum(message in line["message"] for line in self.lines())


@pytest.fixture
def agent(pod: Pod) -> Iterator[Agent]:
    running = Agent(pod)
    yield running
    running.process.kill()
    running.process.wait(timeout=10)


ALL = dict.fromkeys(("watch", "databases", "streaming", "member", "store", "restarts", "pooler", "archive", "volume", "fence", "labels"), True)
ALL |= dict.fromkeys(("rolling", "lock", "pods"), False)
"""Every step succeeds but those that ask the API server, which is not there."""


@pytest.mark.slow
def test_a_day_in_the_life(pod: Pod, agent: Agent):
    """Works, fails in every way, recovers, ends; and tells no password whatever happens."""
    until(lambda: agent.succeeds() == ALL)
    assert agent.said("started") == 1
    assert pod.psql.changes() == []
    assert pod.patroni.changes() == []

    # One step fails: its SQL, with the verifier in it, comes back in PostgreSQL's message. The others go on.
    stored = verifier(CANARIES[0])
    pod.psql.answer("ALTER ROLE", error=f"ERROR:  hook refused {stored}\nLINE 1: ALTER ROLE auth PASSWORD '{stored}'\n")
    pod.set_password("auth-db-password", "canary-of-the-second-password")
    until(lambda: agent.succeeds() == ALL | {"databases": False})
    with urllib.request.urlopen(f"{agent.url}/health", timeout=10) as answer:
        assert answer.status == 200
    pod.set_config("databases.json", databases=[])  # seen by the failing step as well
    (pod.member.config_dir / "postgresql.conf").write_text("work_mem = 8MB\n")
    until(lambda: ("POST /reload", None) in pod.patroni.changes())
    assert agent.said("hook refused (verifier)") == 1

    # Patroni refuses, with the login in its answer; then it is not there at all; then the Secret is broken.
    login = base64.b64encode(b"patroni:" + CANARIES[0].encode()).decode()
    pod.patroni.answers["POST /reload"] = (401, f"no {login}")
    (pod.member.config_dir / "postgresql.conf").write_text("work_mem = 9MB\n")
    until(lambda: not agent.succeeds()["member"])
    del pod.patroni.answers["POST /reload"]
    pod.set_password("patroni-username", "patroni canary")
    until(lambda: not agent.succeeds()["watch"])
    assert agent.said("Secret key patroni-username: must be printable ASCII") >= 1
    pod.set_password("patroni-username", "patroni")
    good = (pod.member.config_dir / "patroni.json").read_text()
    (pod.member.config_dir / "patroni.json").write_text(json.dumps(json.loads(good) | {"restapi": {"listen": "*:1"}}))
    until(lambda: agent.said("GET /patroni: ConnectionRefusedError") >= 1)

    # The ConfigMap lacks what nobody thought of: told by the error's type, and the process goes on.
    (pod.member.config_dir / "patroni.json").write_text(json.dumps({key: value for key, value in json.loads(good).items() if key != "restapi"}))
    until(lambda: any(line["step"] == "watch" and re.fullmatch(r"unexpected KeyError in \w+[.]py, line \d+", line["message"]) for line in agent.lines()))
    assert agent.process.poll() is None

    # Everything works again.
    pod.psql.answer("ALTER ROLE")
    pod.psql.answer("rolpassword", *((role["name"], verifier(pod.member.declared().credential(role["password_key"]))) for role in pod.member.declared().roles))
    (pod.member.config_dir / "patroni.json").write_text(good)
    until(lambda: agent.succeeds() == ALL)
    assert agent.said("works again") >= 2

    # It says which code it is.
    (code,) = [line["code"] for line in agent.lines() if line["message"] == "started"]
    assert code == environment(pod.member, 0)["SOS_AGENT_DIGEST"]

    agent.process.send_signal(signal.SIGTERM)
    assert agent.process.wait(timeout=20) == 0

    for line in agent.lines():
        assert {"time", "level", "step", "message"} <= line.keys()
    told = agent.out.read_text() + agent.err.read_text()
    assert agent.err.read_text() == ""
    secrets = [*CANARIES, "canary", "SCRAM-SHA-256$", login]
    assert [secret for secret in secrets if secret in told or base64.b64encode(secret.encode()).decode().rstrip("=") in told] == []


def test_it_ends_at_once_when_told_to(agent: Agent):
    until(lambda: bool(agent.succeeds()))
    os.kill(agent.process.pid, signal.SIGTERM)
    assert agent.process.wait(timeout=20) == 0
    assert agent.err.read_text() == ""
