"""`sosctl agent`: what manifests carry, read and compared with the installed package."""

from __future__ import annotations

import base64
import json
from pathlib import Path
from typing import Any

from sos_constructs.cli.app import app
from sos_constructs.engines.postgres.agent_code import MEMBER, MEMBER_WITH_FAILOVER, POOLER
from sos_constructs.kube import agent_code
from sos_constructs.kube.agent_code import AgentCode
from sos_constructs.review import agent

import pytest
from typer.testing import CliRunner

from tests.engines.postgres.mounted import AGENT
from tools.agent_code import packed, unpacked, without_comments

ROOT = Path(__file__).resolve().parent.parent.parent
DIST = str(ROOT / "dist")
CODES = {code.archive: code for code in (MEMBER, MEMBER_WITH_FAILOVER, POOLER)}


def run(*arguments: str, stdin: str = "") -> tuple[int, str, str]:
    result = CliRunner().invoke(app, ["agent", *arguments], input=stdin)
    assert result.exception is None or isinstance(result.exception, SystemExit), result.exception
    return result.exit_code, result.stdout, result.stderr


def config_map(code: AgentCode, **binary: bytes) -> dict[str, Any]:
    made = code.config_map(prefix="postgres-agent", namespace="sos-app", labels={"app.kubernetes.io/name": "postgres"})
    made["binaryData"] |= {name.replace("_", "."): base64.b64encode(data).decode() for name, data in binary.items()}
    return made


def write(path: Path, *manifests: dict[str, Any]) -> str:
    path.write_text("".join(f"---\n{json.dumps(manifest)}\n" for manifest in manifests))
    return str(path)


def test_the_words_are_those_of_the_package():
    assert (agent.ARCHIVE, agent.VERSION) == (agent_code.ARCHIVE, agent_code.VERSION)


def test_show_prints_what_runs():
    code, output, error = run("show", DIST)
    assert (code, error) == (0, "")
    heading, *_ = output.splitlines()
    assert heading == f"# ConfigMap {MEMBER.name('postgres-agent')} (sos-app): {agent_code.version()}, {MEMBER.digest}"
    for path, text in unpacked(MEMBER.data).items():
        assert f"\n# {path}\n{text}" in output


@pytest.mark.parametrize("name", ["rules/labels", "rules.labels", "rules/labels.py", "agent/rules/labels.py"])
def test_show_prints_one_module_as_it_is(name: str):
    assert run("show", DIST, "--module", name) == (0, without_comments((AGENT / "rules" / "labels.py").read_text()), "")


def test_a_name_that_two_modules_have_is_not_guessed():
    """Each engine has its own agent."""
    code, output, error = run("show", DIST, "-m", "labels")
    assert (code, output) == (2, "")
    assert "--module labels: may be agent/labels.py or agent/rules/labels.py; give the whole path." in error
    assert run("show", DIST, "-m", "agent/labels")[0] == 0, "a whole path is one module, even where another's path ends with it"


def test_what_kubectl_prints_can_be_shown_and_checked():
    items = {"apiVersion": "v1", "kind": "List", "items": [config_map(POOLER), {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "other"}}]}
    assert run("check", "-", stdin=json.dumps(items))[0] == 0
    assert "\n# agent/pooler/__main__.py\n" in run("show", "-", stdin=json.dumps(items))[1]


@pytest.mark.parametrize("code", CODES.values(), ids=CODES)
def test_the_package_s_own_code_is_the_same(code: AgentCode, tmp_path: Path):
    exit_code, output, error = run("check", write(tmp_path / "a.yaml", config_map(code)))
    assert (exit_code, error) == (0, "")
    assert output.endswith(f"{code.digest}: the installed package's code\n")


def test_other_code_is_told_by_version_digest_and_module(tmp_path: Path):
    other = packed(unpacked(MEMBER.data) | {"agent/rules/labels.py": "a = 1\n", "agent/more.py": ""})
    changed = config_map(MEMBER, agent_zip=other)
    changed["metadata"]["annotations"]["sos-constructs/version"] = "9.9.9"
    code, output, error = run("check", write(tmp_path / "a.yaml", config_map(POOLER)), write(tmp_path / "b.yaml", changed))
    assert (code, error) == (12, "")
    assert "9.9.9, sha256:" in output
    assert "other code than the installed package's" in output
    assert f"  installed: {agent_code.version()}, {MEMBER.digest}\n  modules that differ: agent/more.py, agent/rules/labels.py\n" in output


@pytest.mark.parametrize(
    ("arguments", "stdin", "says"),
    [
        (("show", "nowhere"), "", "nowhere: there is no such file"),
        (("check", "-", "-"), "", "only one of the arguments can be standard input"),
        (("check", "-"), json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}), "no ConfigMap carries the agent's code"),
        (("show", DIST, "-m", "lables"), "", "there is no such module (did you mean 'labels'?)"),
        (("show", "-"), json.dumps(config_map(MEMBER, agent_zip=b"PK")), "agent.zip is not an archive with Python files"),
        (("show", "-"), json.dumps(config_map(MEMBER) | {"binaryData": {"agent.zip": "%"}}), "agent.zip is not an archive with Python files"),
    ],
)
def test_unusable_input_is_exit_code_2(arguments: tuple[str, ...], stdin: str, says: str):
    code, output, error = run(*arguments, stdin=stdin)
    assert (code, output) == (2, "")
    assert says in " ".join(error.split())


def test_a_module_that_differs_between_two_is_not_shown_as_one(tmp_path: Path):
    other = config_map(MEMBER, agent_zip=packed({"agent/rules/labels.py": ""}))
    other["metadata"]["name"] = "other-agent"
    code, output, error = run("show", write(tmp_path / "a.yaml", config_map(MEMBER), other), "-m", "labels")
    assert (code, output) == (2, "")
    assert "differs between ConfigMap" in error


def test_diff_says_version_digest_and_a_rolling_update(tmp_path: Path):
    """And not a word of the archive itself."""
    text = Path(DIST, "sos-app.k8s.yaml").read_text()
    archive = packed({"agent/__init__.py": "", "agent/entry/__main__.py": ""})
    new = text.replace(base64.b64encode(MEMBER.data).decode(), base64.b64encode(archive).decode())
    new = new.replace(MEMBER.name("postgres-agent"), "postgres-agent-0123456789").replace(MEMBER.digest, f"sha256:{'0' * 64}")
    (tmp_path / "new.yaml").write_text(new)
    result = CliRunner().invoke(app, ["diff", str(Path(DIST, "sos-app.k8s.yaml")), str(tmp_path / "new.yaml")])
    assert result.exit_code == 12
    (line,) = [line for line in result.stdout.splitlines() if "agent code" in line]
    assert f"agent code {agent_code.version()} ({MEMBER.digest[:17]}…) → agent code {agent_code.version()} (sha256:" in line
    assert "A rolling update brings it" in result.stdout
    assert max(map(len, result.stdout.splitlines())) < 400
