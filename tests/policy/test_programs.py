"""What a container is told fits the program in it: variables that it reads, and paths that are mounted."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import PurePosixPath
from typing import Any

from tests.policy.objects import ROOT, containers, pods
from tools.agent_code import unpacked

OF_OTHER_PROGRAMS = {"HOME", "LANG", "PATRONICTL_CONFIG_FILE", "PGHOST", "PGUSER", "PYTHONDONTWRITEBYTECODE", "PYTHONPATH"}


def of_agents() -> Iterator[dict[str, Any]]:
    """Containers that run code of this library."""
    return (each for _, pod in pods() for each in containers(pod) if any(variable["name"] == "PYTHONPATH" for variable in each.get("env", ())))


def test_every_variable_has_a_value():
    for name, pod in pods():
        for container in containers(pod):
            assert [each for each in container.get("env", ()) if not each.keys() & {"value", "valueFrom"}] == [], name


def test_agents_read_the_variables_that_they_get():
    modules = [text for path in ROOT.glob("sos_constructs/**/*.zip") for text in unpacked(path.read_bytes()).values()]
    words = {word for text in modules for word in re.findall(r"\w+", text)}
    given = {variable["name"] for container in of_agents() for variable in container["env"]}
    assert {name for name in given if not {name, name.removeprefix("SOS_").lower()} & words} <= OF_OTHER_PROGRAMS


def test_home_is_writable_and_python_finds_the_agent():
    for container in of_agents():
        values = {variable["name"]: variable.get("value") for variable in container["env"]}
        mounts = {mount["mountPath"]: mount for mount in container["volumeMounts"]}
        assert any(PurePosixPath(path).is_relative_to(values["PYTHONPATH"]) for path in mounts), container["name"]
        assert "HOME" not in values or not mounts[values["HOME"]].get("readOnly"), container["name"]


def test_containers_that_the_documentation_names_are_there():
    text = "\n".join(path.read_text("utf-8") for path in ROOT.glob("docs/**/*.md"))
    named = set(re.findall(r"kubectl (?:(?! -- )[^\n`|])*? -c ([a-z-]+)", text)) | set(re.findall(r"\bcontainer `([a-z-]+)`", text))
    assert named
    assert named <= {container["name"] for _, pod in pods() for container in containers(pod)}


def test_agents_know_the_verbs_that_they_are_started_with():
    sources = "\n".join(path.read_text("utf-8") for path in ROOT.glob("sos_constructs/engines/**/__main__.py"))
    verbs = {container["command"][-1] for container in of_agents() if container["command"][-2].startswith("agent")}
    assert "check" in verbs
    assert [verb for verb in verbs if f'"{verb}"' not in sources] == []
