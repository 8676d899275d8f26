"""The agent's code by kind of pod: current, complete, none too much, small enough, and run only by the pod that was made for it."""

from __future__ import annotations

import base64
import hashlib
import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

from sos_constructs.engines.postgres.agent_code import BACKUP, MEMBER, MEMBER_WITH_FAILOVER, POOLER
from sos_constructs.engines.postgres.contents import manifests
from sos_constructs.engines.postgres.spec import Spec
from sos_constructs.kube import agent_code
from sos_constructs.kube.agent_code import AgentCode
from sos_constructs.runtime.works import DIGEST

import pytest

from tests.engines.postgres.pooler.example import pooled
from tests.engines.postgres.scenarios import FAST, SCENARIOS, install
from tools.agent_code import packed, unpacked

LIMIT = 256 * 1024 // 2
"""Half of what all annotations of an object may have (apimachinery, pkg/api/validation/objectmeta.go, TotalAnnotationSizeLimitB)."""
CODES = {code.archive: code for code in (BACKUP, MEMBER, MEMBER_WITH_FAILOVER, POOLER)}
ONLY_FAST = {"agent/failover/cut.py", "agent/failover/fast.py", "agent/failover/rounds.py", "agent/failover/surroundings.py"}


def test_none_carries_what_its_pods_do_not_run():
    member, failover, pooler = (unpacked(code.data).keys() for code in (MEMBER, MEMBER_WITH_FAILOVER, POOLER))
    assert failover - member == ONLY_FAST
    assert not {"agent/pooler/__main__.py", "agent/pooler/watch.py"} & failover
    assert not ({"agent/entry/__main__.py", "agent/rules/labels.py"} | ONLY_FAST) & pooler


# --- the objects ------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("scenario", SCENARIOS)
def test_no_object_has_more_than_half_of_what_kubectl_apply_can_write(scenario: str):
    """As Go writes JSON: three characters cost six."""
    _, db = install(SCENARIOS[scenario])
    for manifest in manifests(db.spec):
        text = json.dumps(manifest, ensure_ascii=False, separators=(",", ":"))
        size = len(text.encode()) + 5 * sum(text.count(character) for character in "<>&")
        assert size + len("kubectl.kubernetes.io/last-applied-configuration\n") <= LIMIT, (manifest["kind"], manifest["metadata"]["name"], size)


def test_the_scenarios_have_every_archive():
    carried = {made["metadata"]["annotations"][DIGEST] for each in SCENARIOS.values() for made in manifests(install(each)[1].spec) if "binaryData" in made}
    assert carried == {code.digest for code in CODES.values()}


def digest_of(data: bytes) -> str:
    return f"sha256:{hashlib.sha256(data).hexdigest()}"


@pytest.mark.parametrize("code", CODES.values(), ids=CODES)
def test_the_config_map_says_which_code_it_carries(code: AgentCode):
    made = code.config_map(prefix="orders-agent", namespace="shop", labels={"a": "b"})
    data = base64.b64decode(made["binaryData"]["agent.zip"], validate=True)
    digest = digest_of(data)
    assert made["metadata"]["annotations"] == {
        "argocd.argoproj.io/sync-options": "PruneLast=true",
        "sos-constructs/agent-digest": digest,
        "sos-constructs/version": agent_code.version(),
    }
    assert made["metadata"]["name"] == f"orders-agent-{digest[7:17]}"
    assert (made["immutable"], made["metadata"]["namespace"], made["metadata"]["labels"]) == (True, "shop", {"a": "b"})


def templates(made: Spec) -> dict[str, dict[str, Any]]:
    return {f"{each['kind']} {each['metadata']['name']}": each["spec"]["template"] for each in manifests(made) if each["kind"] in ("StatefulSet", "Deployment")}


@pytest.mark.parametrize("options", [{}, FAST], ids=["plain", "failover"])
def test_a_template_names_its_code_and_runs_nothing_else(options: dict[str, Any]):
    found, member = templates(pooled(**options)), MEMBER_WITH_FAILOVER if options else MEMBER
    wanted = {"StatefulSet postgres": ("postgres-agent", member), "Deployment postgres-pooler": ("postgres-pooler-agent", POOLER)}
    assert found.keys() == wanted.keys()
    for name, (prefix, code) in wanted.items():
        pod = found[name]["spec"]
        assert found[name]["metadata"]["annotations"][DIGEST] == code.digest
        volumes = {each["name"]: each for each in pod["volumes"]}
        assert volumes["agent-archive"]["configMap"]["name"] == code.name(prefix)
        assert volumes["agent"].keys() == {"name", "emptyDir"}
        (init,) = pod["initContainers"]
        assert {"name": "SOS_AGENT_DIGEST", "value": code.digest} in init["env"]
        assert {mount["name"] for mount in init["volumeMounts"] if not mount.get("readOnly")} >= {"agent"}
        for container in pod["containers"]:
            mounts = {mount["name"]: mount for mount in container["volumeMounts"]}
            assert "agent-archive" not in mounts
            assert mounts.get("agent", {"readOnly": True})["readOnly"], "what was checked is what runs"


def test_a_version_alone_replaces_no_pod(monkeypatch: pytest.MonkeyPatch):
    before = templates(pooled())
    monkeypatch.setattr(agent_code, "version", lambda: "99.0.0")
    assert templates(pooled()) == before


# --- the init container -----------------------------------------------------------------------------------------------


def run(tmp_path: Path, archive: bytes, digest: str) -> subprocess.CompletedProcess[str]:
    (tmp_path / "agent.zip").write_bytes(archive)
    _, *options = agent_code.unpack("agent.told", "render")
    command = [sys.executable, *[str(tmp_path / "agent.zip") if each.endswith(".zip") else str(tmp_path) if each == "/opt/sos" else each for each in options]]
    variables = {"PATH": os.environ["PATH"], "PYTHONPATH": str(tmp_path), "PYTHONDONTWRITEBYTECODE": "1", "SOS_AGENT_DIGEST": digest}
    return subprocess.run(command, env=variables, capture_output=True, text=True, timeout=60)


OTHER = f"sha256:{'0' * 64}"
TOLD = packed({"agent/__init__.py": "", "agent/told.py": "import sys\nprint(sys.argv[1:], __spec__.cached)\n"})


def test_the_pods_own_code_is_unpacked_compiled_and_run(tmp_path: Path):
    done = run(tmp_path, TOLD, digest_of(TOLD))
    assert (done.returncode, done.stderr) == (0, "")
    compiled = list((tmp_path / "agent" / "__pycache__").glob("told.*.pyc"))
    assert [done.stdout] == [f"['render'] {path}\n" for path in compiled]
    again = run(tmp_path, TOLD, digest_of(TOLD))
    assert (again.returncode, again.stdout) == (0, done.stdout), "the kubelet may start it once more"


def test_code_of_another_version_is_not_run(tmp_path: Path):
    done = run(tmp_path, TOLD, OTHER)
    assert (done.returncode, done.stderr) == (1, "")
    said = json.loads(done.stdout)
    assert said.items() >= {"level": "error", "step": "unpack"}.items()
    assert f"has the digest {digest_of(TOLD)}, and this pod was made for {OTHER}: apply the manifests of one version" in said["message"]
    assert said["time"]
    assert not (tmp_path / "agent").exists()
