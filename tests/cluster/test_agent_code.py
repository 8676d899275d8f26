"""New code of the agent arrives by a rolling update: from the release before, and never further than the first standby if it does not work."""

from __future__ import annotations

import copy
import json
from collections.abc import Iterable, Iterator
from datetime import UTC, datetime
from typing import Any

from sos_constructs import SPILO, Pooler
from sos_constructs.engines.postgres.agent_code import MEMBER, POOLER
from sos_constructs.kube import agent_code
from sos_constructs.kube.agent_code import AgentCode

import pytest

from tests.cluster import chart, deploy, kube
from tests.cluster.breakable import Breakable
from tests.cluster.faults import wait_rollout
from tests.cluster.installation import Installation
from tests.cluster.test_2_moves import born, timeline, under_load
from tests.engines.postgres.agent import before
from tools.agent_code import unpacked

NAMESPACE = "sos-agent-code"
OLD = "postgres-agent"
"""ConfigMap of releases whose agents start new code as soon as it is mounted."""

pytestmark = pytest.mark.release

Manifests = list[dict[str, Any]]


def today() -> Manifests:
    return list(chart.beside(NAMESPACE, size="laptop", storage="1Gi", monitoring=None, pooler=Pooler()))


def of_the_release_before() -> Manifests:
    """The code of its members' agents, as it was mounted: a ConfigMap with one key for each file."""
    made = copy.deepcopy(today())
    (old,) = [manifest for manifest in made if manifest["metadata"]["name"] == MEMBER.name(OLD)]
    del old["binaryData"], old["immutable"], old["metadata"]["annotations"]
    old["metadata"]["name"], old["data"] = OLD, before.files()
    (stateful_set,) = [manifest for manifest in made if manifest["kind"] == "StatefulSet"]
    template = stateful_set["spec"]["template"]
    pod = template["spec"]
    del template["metadata"]["annotations"][agent_code.DIGEST]
    pod["volumes"] = [volume for volume in pod["volumes"] if not volume["name"].startswith("agent")]
    pod["volumes"].append({"configMap": {"defaultMode": 0o444, "name": OLD}, "name": "agent"})
    for container in (*pod["initContainers"], *pod["containers"]):
        mounts = [mount for mount in container["volumeMounts"] if not mount["name"].startswith("agent")]
        container["volumeMounts"] = [*mounts, {"mountPath": "/opt/sos/agent", "name": "agent", "readOnly": True}]
        container["env"] = [variable for variable in container["env"] if variable["name"] != "SOS_AGENT_DIGEST"]
    pod["initContainers"][0]["command"] = ["python3", "-m", "agent", "render"]
    return made


def broken(module: str, text: str, code: AgentCode = MEMBER) -> Manifests:
    """Today's manifests with code in which something is wrong."""
    with chart.other_code(module, text, code):
        return today()


@pytest.fixture(scope="module")
def upgraded(tool: Breakable | None) -> Iterator[Installation]:
    """Of the release before, at first."""
    deploy.prepare(NAMESPACE, tool)
    kube.apply(of_the_release_before())
    made = Installation(namespace=NAMESPACE, image=SPILO)
    made.wait_healthy(600)
    yield made
    deploy.begin_removal(NAMESPACE)


def mounted(installation: Installation) -> set[str]:
    """Names of the ConfigMaps that the pods mount."""
    volumes = [volume for pod in installation.pods() for volume in pod["spec"]["volumes"]]
    return {volume["configMap"]["name"] for volume in volumes if "configMap" in volume}


def test_from_the_release_before_by_a_rolling_update(upgraded: Installation, figure: list[str]):
    """Also where a tool deletes the old ConfigMap at once: what is mounted stays, and old pods run on with it until their turn comes."""
    primary, lives, line = upgraded.primary(), upgraded.lives(), timeline(upgraded)
    assert OLD in mounted(upgraded)
    with under_load(upgraded, figure, "upgrade from the release before") as outcomes:
        kube.apply(today())
        kube.kubectl("delete", "configmap", OLD, "-n", upgraded.namespace)
        wait_rollout(upgraded)
        upgraded.wait_healthy()
    assert all(uid != lives[pod][0] for pod, (uid, _) in upgraded.lives().items()), "somebody was not replaced"
    assert born(upgraded)[-1] == primary, "the primary must be the last"
    assert len(outcomes[0].servers) == 2
    kube.poll("one change of timeline", lambda: timeline(upgraded) == line + 1, 60)
    assert MEMBER.name(OLD) in mounted(upgraded)
    assert OLD not in mounted(upgraded)


@pytest.mark.parametrize(
    ("module", "text", "is_ready"),
    [
        ("rules/labels", "raise RuntimeError('a broken release')\n", False),
        ("before_stop", "raise RuntimeError('a broken release')\n", False),
        ("rules/labels", None, True),
    ],
    ids=["what is imported", "a hook", "what is checked once a second"],
)
def test_code_that_does_not_work_stops_at_the_first_standby_and_can_be_taken_back(
    upgraded: Installation, figure: list[str], module: str, text: str | None, is_ready: bool
):
    kube.apply(today())
    wait_rollout(upgraded)
    primary, lives = upgraded.wait_healthy(), upgraded.lives()
    if text is None:
        text = unpacked(MEMBER.data)[f"agent/{module}.py"] + "\n\ndef _broken(*_):\n    raise TypeError\n\n\nLabels.round = _broken\n"
    waits = "has not reported yet that its code works" if is_ready else "not ready, with the new template"
    with under_load(upgraded, figure, f"broken {module.rpartition('/')[2]} of the agent, taken back") as outcomes:
        began = datetime.now(UTC).isoformat(timespec="seconds")
        kube.apply(broken(module, text))

        def told() -> bool:
            said = kube.kubectl("logs", "-n", upgraded.namespace, primary, "-c", "agent", f"--since-time={began}")
            return any(event["step"] == "rolling" and waits in event.get("reason", "") for event in _events(said.splitlines()))

        kube.poll("the primary's agent says what it waits for", told, 300)
        changed = [pod for pod, (uid, _) in upgraded.lives().items() if uid != lives[pod][0]]
        assert len(changed) <= 1, "no other member is touched"
        kube.apply(today())
        wait_rollout(upgraded)
        upgraded.wait_healthy()
    replaced = {pod for pod, (uid, _) in upgraded.lives().items() if uid != lives[pod][0]}
    assert len(replaced) == 1, f"more than one standby was touched: {replaced}"
    assert primary not in replaced
    assert len(set(outcomes[0].servers)) == 1, "the primary stayed"


def test_code_of_the_pooler_that_does_not_work_keeps_the_old_pods(upgraded: Installation):
    namespace, deployment = ("-n", upgraded.namespace), "deployment/postgres-pooler"

    def serving() -> list[str]:
        return upgraded.endpoints("postgres-pooler-service")

    def rolled_out() -> list[str]:
        kube.kubectl("rollout", "status", deployment, *namespace, "--timeout=300s", seconds=330)
        kube.poll("both pods are in the Service", lambda: len(serving()) == 2, 60)
        return serving()

    def fails() -> bool:
        pods = kube.items("pods", *namespace, "-l", "app.kubernetes.io/name=pgbouncer")
        (new,) = [pod for pod in pods if pod["metadata"]["name"] not in working]
        (status,) = new["status"]["initContainerStatuses"]
        return bool(status["restartCount"])

    kube.apply(today())
    wait_rollout(upgraded)
    working = rolled_out()
    kube.apply(broken("pooler/probe", "raise RuntimeError('a broken release')\n", POOLER))
    kube.poll("the new pod fails", fails, 180)
    assert serving() == working, "whoever served before serves on"
    kube.apply(today())
    assert rolled_out() == working


def _events(lines: Iterable[str]) -> list[dict[str, Any]]:
    return [json.loads(line) for line in lines]
