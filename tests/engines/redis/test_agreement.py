"""The manifests and the agent mean the same."""

from __future__ import annotations

import json
import re
import shlex
import subprocess
from pathlib import Path
from typing import Any

from sos_constructs import PrometheusOperator
from sos_constructs.core.quantities import parse_bytes
from sos_constructs.engines.redis import PubSub, configmaps
from sos_constructs.engines.redis.agent.decide import HAND_OVER_SECONDS
from sos_constructs.engines.redis.agent.declared import PORT, SENTINEL_PORT, Declared, Folders, Pod
from sos_constructs.engines.redis.agent.labels import PRIMARY, REPLICA, ROLE
from sos_constructs.engines.redis.agent.member import Own
from sos_constructs.engines.redis.agent.settings import ANSWERS_INTERVAL

import pytest

from tests.engines.redis.example import manifests, one

GROWN = {"storage": "20Gi", "storage_template": "5Gi"}


def containers(**options: Any) -> dict[str, dict[str, Any]]:
    pod = one(manifests(**options), "StatefulSet")["spec"]["template"]["spec"]
    return {each["name"]: each for each in (*pod["initContainers"], *pod["containers"])}


def mount(folders: Folders, **options: Any) -> Declared:
    """What the agent reads when the kubelet has brought the ConfigMap and the Secret."""
    for name, text in one(manifests(**options), "ConfigMap", "redis-config")["data"].items():
        (folders.config / name).write_text(text)
    for key in ("redis-password", "redis-replication-password"):
        (folders.credentials / key).write_text(key)
    return Declared(folders)


def rights(**options: Any) -> set[str]:
    rules = one(manifests(**options), "Role")["rules"]
    return {
        f"{verb} {group}/{resource} {name}"
        for rule in rules
        for group in rule["apiGroups"]
        for resource in rule["resources"]
        for verb in rule["verbs"]
        for name in rule.get("resourceNames", ["*"])
    }


def test_services_select_the_labels_that_agents_give():
    made = manifests()
    assert [one(made, "Service", name)["spec"]["selector"][ROLE] for name in ("redis-service", "redis-readonly-service")] == [PRIMARY, REPLICA]


def test_agents_have_the_rights_for_labels_the_record_and_rolling_updates_and_no_other():
    of_members = {f"{call} redis-{number}" for call in ("get /pods", "patch /pods", "create /pods/eviction") for number in range(7)}
    of_record = {f"{verb} /configmaps redis-members" for verb in ("get", "patch")}
    assert rights() == {"list /pods *", "get apps/statefulsets redis", *of_members, *of_record}
    assert "data" not in one(manifests(), "ConfigMap", "redis-members"), "the agents may not create it, and applying it again must erase nothing"


def test_an_agent_that_is_told_to_enlarge_its_claim_may_do_so_and_no_other_may(folders: Folders):
    (claim,) = one(manifests(**GROWN), "StatefulSet")["spec"]["volumeClaimTemplates"]
    assert (claim["spec"]["resources"]["requests"]["storage"], mount(folders, **GROWN).storage) == ("5Gi", "20Gi")
    claims = [f"{claim['metadata']['name']}-redis-{number}" for number in range(7)]
    assert rights(**GROWN) - rights() == {f"{verb} /persistentvolumeclaims {name}" for verb in ("get", "patch") for name in claims}
    assert mount(folders).storage == mount(folders, storage="5Gi", storage_template="5120Mi").storage == ""


def test_the_agent_reads_who_the_members_are_and_which_password_is_whose(folders: Folders):
    declared, members = mount(folders, instances=5), one(manifests(instances=5), "StatefulSet")["spec"]
    assert (declared.instances, declared.labels) == (members["replicas"], members["selector"]["matchLabels"])
    assert (declared.clients, declared.inner) == (("redis-password",), ("redis-replication-password",))
    assert (declared.persistent, mount(folders, purpose=PubSub()).persistent) == (True, False)


def test_sentinels_timing_fits_the_agents(folders: Folders):
    options = {name: int(value) for name, value in mount(folders).sentinel.items()}
    assert options["down-after-milliseconds"] == 2 * ANSWERS_INTERVAL * 1000, "old answers are forgotten before they count"
    assert 2 * options["failover-timeout"] < HAND_OVER_SECONDS * 1000, "a second attempt fits into a handover"
    assert options["parallel-syncs"] >= 6, "no replica of seven members waits for another"


@pytest.mark.parametrize(("name", "executable", "port"), [("redis", "valkey-server", PORT), ("sentinel", "valkey-sentinel", SENTINEL_PORT)])
def test_a_container_waits_and_is_probed_where_the_agent_expects_it(name: str, executable: str, port: int, folders: Folders):
    made, declared, own = containers(), mount(folders), Own(Pod("redis-0", "sos-app", "10.0.0.1"), folders)
    runtime = next(each["value"] for each in made["agent"]["env"] if each["name"] == "SOS_RUNTIME_DIR")

    def here(text: str) -> str:
        return text.replace(runtime, str(folders.runtime))

    gate, door = (own.server, declared.server) if name == "redis" else (own.sentinel, declared.watcher)
    *_, folder, started = made[name]["command"]
    assert (Path(here(folder)), started, [each["containerPort"] for each in made[name]["ports"]]) == (gate.folder, executable, [port])
    script = here(made[name]["livenessProbe"]["exec"]["command"][-1])
    assert set(re.findall(r"-[es] (\S+)", script)) == {gate.socket}
    words = shlex.split(script)
    user, file = words[words.index("--user") + 1], words[words.index("--pass") + 1].removeprefix("$(cat ").removesuffix(")")
    assert (user, (Path(file).read_text(),)) == (door(gate.socket).user, door(gate.socket).passwords)
    assert "--no-auth-warning" in words, "the warning would stand before the answer"
    assert Path(here(made[name]["lifecycle"]["preStop"]["exec"]["command"][2])) == own.server.folder, "both stay until the server has handed over"


def test_the_server_is_ready_when_the_agent_says_so(folders: Folders):
    own, made = Own(Pod("redis-0", "sos-app", "10.0.0.1"), folders), containers()
    runtime = next(each["value"] for each in made["agent"]["env"] if each["name"] == "SOS_RUNTIME_DIR")
    command = [word.replace(runtime, str(folders.runtime)) for word in made["redis"]["readinessProbe"]["exec"]["command"]]
    for ready in (True, False):
        own._say_ready(ready)
        assert (subprocess.run(command).returncode == 0) is ready
    assert made["redis"]["readinessProbe"]["periodSeconds"] <= 5, "so long a replica without the primary's data may get clients"


def test_the_server_waits_longer_than_its_agent_tries_to_hand_over():
    assert int(containers()["redis"]["lifecycle"]["preStop"]["exec"]["command"][-1]) > HAND_OVER_SECONDS


def test_the_agent_sees_the_servers_files_and_cannot_change_them():
    made = containers()
    folder = next(each["value"] for each in made["agent"]["env"] if each["name"] == "SOS_DATA_DIR")
    server, agent = (next(each for each in made[name]["volumeMounts"] if each["mountPath"] == folder) for name in ("redis", "agent"))
    assert (agent["name"], agent.get("readOnly"), server.get("readOnly")) == (server["name"], True, None)


def test_without_a_claim_a_replica_has_room_for_a_copy_of_the_primary():
    pod = one(manifests(purpose=PubSub()), "StatefulSet")["spec"]["template"]["spec"]
    (room,) = (each["emptyDir"] for each in pod["volumes"] if each["name"] == "data")
    assert parse_bytes("room", room["sizeLimit"]) >= parse_bytes("memory", pod["containers"][0]["resources"]["limits"]["memory"])


def test_the_agent_is_told_of_a_certificate_where_it_has_one():
    cases: list[tuple[dict[str, Any], bool]] = [({}, True), ({"tls": None}, False)]
    for options, has in cases:
        for name in ("check", "agent"):
            assert any(each["name"] == "SOS_CERTIFICATES_DIR" for each in containers(**options)[name]["env"]) is has


def test_a_changed_script_replaces_the_pods(monkeypatch: pytest.MonkeyPatch):
    """A container runs it once, at its start."""
    before = one(manifests(), "StatefulSet")["spec"]["template"]
    monkeypatch.setattr("sos_constructs.engines.redis.statefulset.script", lambda name: f"{configmaps.script(name)}\n:")
    assert one(manifests(), "StatefulSet")["spec"]["template"] != before


def test_a_setting_that_needs_a_restart_is_given_at_the_start_only():
    declared = json.loads(one(manifests(parameters={"databases": 20}), "ConfigMap", "redis-config")["data"]["redis.json"])
    assert declared["start_settings"]["databases"] == "20"
    assert "databases" not in declared["settings"]


def test_alerts_ask_for_this_installation():
    (rules,) = (each for each in manifests(monitoring=PrometheusOperator()) if each["kind"] == "PrometheusRule")
    for expression in (rule["expr"] for group in rules["spec"]["groups"] for rule in group["rules"]):
        assert 'namespace="sos-app"' in expression
        assert "$" not in expression
