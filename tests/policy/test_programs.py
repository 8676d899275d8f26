"""What a container is told fits the program in it: variables that it reads, and paths that are mounted."""

from __future__ import annotations

import http.client
import re
import subprocess
from collections.abc import Iterator
from contextlib import closing
from pathlib import PurePosixPath
from typing import Any

from sos_constructs.engines.postgres import Locale
from sos_constructs.runtime.metrics import Metrics, serve

from tests.policy.objects import ROOT, commands, containers, distinct, pods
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


def test_agents_of_members_get_every_variable_that_they_read():
    """Also those with a default: it is for the pods of an older template."""
    for name, manifest in distinct():
        if manifest["kind"] == "StatefulSet":
            pod, engine = manifest["spec"]["template"], manifest["metadata"]["labels"]["app.kubernetes.io/name"]
            source = (ROOT / "sos_constructs" / "engines" / engine / "agent" / "__main__.py").read_text("utf-8")
            read = set(re.findall(r'os\.environ(?:\[|\.get\()"(\w+)"', source))
            if not any(volume["name"] == "certificates" for volume in pod["spec"]["volumes"]):
                read.remove("SOS_CERTIFICATES_DIR")
            (agent,) = (each for each in containers(pod) if each["name"] == "agent")
            for container in (pod["spec"]["initContainers"][0], agent):
                assert read <= {variable["name"] for variable in container["env"]}, (name, container["name"])


def test_agents_learn_who_they_are_from_the_kubelet():
    fields = {"POD_IP": "status.podIP", "POD_NAME": "metadata.name", "POD_NAMESPACE": "metadata.namespace"}
    for variable in (each for container in of_agents() for each in container["env"] if each["name"] in fields):
        assert variable["valueFrom"]["fieldRef"]["fieldPath"] == fields[variable["name"]]


def test_python_writes_no_compiled_files_beside_the_agent():
    """The folder is read-only, or has room for the sources alone."""
    for container in of_agents():
        assert any(each["name"] == "PYTHONDONTWRITEBYTECODE" and each["value"] for each in container["env"]), container["name"]


def test_a_person_in_the_container_of_postgresql_needs_no_options():
    """The pages say `kubectl exec postgres-0 -- psql` and `-- patronictl list`."""
    for name, pod in pods():
        made = {container["name"]: container for container in containers(pod)}
        if made.keys() >= {"postgres", "agent"}:
            values, agent = ({each["name"]: each.get("value") for each in made[which]["env"]} for which in ("postgres", "agent"))
            assert values["PATRONICTL_CONFIG_FILE"] == made["postgres"]["command"][-1], name
            assert (values["PGHOST"], values["PGUSER"]) == (agent["SOS_SOCKET_DIR"], "postgres"), name
            assert values["LANG"] == Locale().name, f"{name}: the one locale that every image has"
            assert "HOME" in values, f"{name}: psql writes its history there"


def test_kubectl_chooses_the_server_among_several_containers():
    for name, pod in pods():
        first, *others = pod["spec"]["containers"]
        if others and "CronJob" not in name:
            assert pod["metadata"]["annotations"]["kubectl.kubernetes.io/default-container"] == first["name"], name


def test_kubectl_describe_shows_why_a_member_does_not_start():
    """The init container says it in its log, and writes no other file."""
    for name, manifest in distinct():
        if manifest["kind"] == "StatefulSet":
            assert manifest["spec"]["template"]["spec"]["initContainers"][0]["terminationMessagePolicy"] == "FallbackToLogsOnError", name


def test_commands_begin_with_a_program_that_the_image_has_and_an_option_that_it_knows():
    known = r"python3 -[cm]|sh (-c|/\S+\.sh)|test -e|sleep \d+|\S*pgbouncer \S+\.ini"
    for name, pod in pods():
        for container in containers(pod):
            assert [command[:2] for command in commands(container) if not re.fullmatch(known, " ".join(command[:2]))] == [], (name, container["name"])


def test_the_shell_can_read_what_it_is_given():
    """A probe that it cannot read restarts the container every minute."""
    scripts = {command[2] for _, pod in pods() for container in containers(pod) for command in commands(container) if command[:2] == ["sh", "-c"]}
    assert scripts
    assert [script for script in scripts if subprocess.run(["sh", "-n", "-c", script]).returncode] == []


def test_python_is_started_with_a_module_that_an_archive_has():
    files = {name for path in ROOT.glob("sos_constructs/**/*.zip") for name in unpacked(path.read_bytes())}
    for command in (container["command"] for container in of_agents()):
        module = command[2] if command[1] == "-m" else command[5]  # the program that unpacks gets the archive and the folder first
        assert files & {module.replace(".", "/") + end for end in ("/__main__.py", ".py")}, module


def test_an_agent_is_probed_where_it_answers():
    server, paths = serve(Metrics(), 0, stale_after=600), set()
    for container in of_agents():
        told = [int(each["value"]) for each in container["env"] if re.fullmatch(r"SOS_\w+_PORT", each["name"])]
        if told and container["command"][-1] == "run" and "ports" in container:
            call = container["livenessProbe"]["httpGet"]
            assert [port["containerPort"] for port in container["ports"] if port["name"] == call["port"]] == told
            assert call.get("scheme", "HTTP") == "HTTP"
            paths.add(call["path"])
    assert paths
    try:
        for path in paths:
            with closing(http.client.HTTPConnection("127.0.0.1", server.server_port, timeout=60)) as connection:
                connection.request("GET", path)
                assert connection.getresponse().status == 200, path
    finally:
        server.shutdown()
        server.server_close()


def test_every_container_of_a_member_is_restarted_when_it_hangs_and_not_when_its_node_is_busy():
    """Kubernetes' defaults give an answer one second, and a container 30."""
    for name, manifest in distinct():
        for container in manifest["spec"]["template"]["spec"]["containers"] if manifest["kind"] == "StatefulSet" else ():
            probe = {"failureThreshold": 3, "periodSeconds": 10, "timeoutSeconds": 1} | container["livenessProbe"]
            assert 1 < probe["timeoutSeconds"] <= probe["periodSeconds"], (name, container["name"])
            assert 60 <= probe["failureThreshold"] * probe["periodSeconds"] <= 90, (name, container["name"])
