"""What programs find in their containers, and what they may do with it."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import PurePosixPath

from sos_constructs.runtime.kube_api import TOKEN_DIR

from tests.policy.objects import DIST, REVIEWED, Manifest, commands, containers, distinct, objects, pod_of, pods

OF_THE_API = ("configMap", "projected", "secret")
"""Volumes that the kubelet fills."""


def volumes(pod: Manifest) -> dict[str, Manifest]:
    return {volume["name"]: volume for volume in pod["spec"].get("volumes", ())}


def mount_of(container: Manifest, path: str) -> Manifest | None:
    """The one that a path is in."""
    above = [mount for mount in container.get("volumeMounts", ()) if PurePosixPath(path).is_relative_to(mount["mountPath"])]
    return max(above, key=lambda mount: len(mount["mountPath"]), default=None)


def members() -> Iterator[tuple[str, Manifest]]:
    return ((name, manifest["spec"]["template"]) for name, manifest in distinct() if manifest["kind"] == "StatefulSet")


def test_every_path_that_a_member_is_told_is_in_a_volume():
    for name, pod in members():
        for container in (each for each in containers(pod) if each["name"] != "archive"):  # it is told of two stores, and may have one
            told = {each["name"]: each.get("value", "") for each in container.get("env", ())}
            if container["name"] == "render" and "SOS_CERTIFICATES_DIR" not in told:
                del told["SOS_STATE_DIR"]  # it remembers only a certificate there
            words = [*told.values(), *(word for command in commands(container) for word in command[1:])]
            assert [word for word in words if word.startswith("/") and not mount_of(container, word)] == [], (name, container["name"])


def test_files_that_a_container_takes_from_a_config_map_are_in_it():
    """For a ``subPath`` that is no key the kubelet mounts an empty folder."""
    seen = set()
    for path in (*DIST, *REVIEWED):
        keys = {each["metadata"]["name"]: each["data"].keys() for each in objects(path) if each["kind"] == "ConfigMap" and "data" in each}
        for pod in filter(None, map(pod_of, objects(path))):
            files = {name: keys.get(volume.get("configMap", {}).get("name")) for name, volume in volumes(pod).items()}
            for container in containers(pod):
                used = [(mount, mount["subPath"]) for mount in container.get("volumeMounts", ()) if "subPath" in mount and files.get(mount["name"])]
                scripts = [command[1] for command in commands(container) if command[0] == "sh" and command[1] != "-c"]
                used += [(mount_of(container, script) or {}, PurePosixPath(script).name) for script in scripts]
                assert [file for mount, file in used if file not in (files[mount["name"]] or ())] == [], (path, container["name"])
                seen |= {file for _, file in used}
    assert seen >= {"passwd", "start.sh"}


def test_containers_that_meet_in_a_folder_have_the_same_volume_there():
    """Configuration and sockets are handed over by their paths. What is rendered there holds passwords."""
    for name, pod in members():
        (agent,) = (each for each in containers(pod) if each["name"] == "agent")
        told = {each["name"]: each.get("value", "") for each in agent["env"]}
        for folder in (told[variable] for variable in ("SOS_RUNTIME_DIR", "SOS_SOCKET_DIR") if variable in told):
            first, second = (mount_of(each, folder) for each in (agent, pod["spec"]["containers"][0]))
            assert first == second == {"mountPath": folder, "name": (first or {}).get("name")}, (name, folder)
        runtime = mount_of(agent, told["SOS_RUNTIME_DIR"]) or {}
        assert volumes(pod)[runtime["name"]]["emptyDir"].get("medium") == "Memory", name


def test_servers_can_write_temporary_files():
    """Their root file system is read-only."""
    for name, pod in members():
        for container in (each for each in containers(pod) if each["name"] in ("postgres", "redis", "sentinel")):
            mount = mount_of(container, "/tmp") or {}
            assert "emptyDir" in volumes(pod)[mount["name"]], (name, container["name"])


def test_what_the_kubelet_brings_to_a_member_cannot_be_changed_or_executed():
    for name, pod in members():
        brought = {volume["name"]: volume[kind] for volume in volumes(pod).values() for kind in OF_THE_API if kind in volume}
        for volume, source in brought.items():
            assert source.get("defaultMode", 0o644) & 0o333 == 0, (name, volume)
        for container in containers(pod):
            assert [each for each in container.get("volumeMounts", ()) if each["name"] in brought and not each.get("readOnly")] == [], name


def test_keys_and_tokens_are_readable_by_the_pods_group_alone():
    """The files belong to root and to ``fsGroup``. A CA is no secret."""
    for name, pod in pods():
        for source in (volume[kind] for volume in volumes(pod).values() for kind in ("projected", "secret") if kind in volume):
            if [item["key"] for item in source.get("items", ())] != ["ca.crt"]:
                assert source["defaultMode"] & 0o077 == 0o040, (name, source)
                assert "fsGroup" in pod["spec"]["securityContext"], name


def test_a_start_does_not_walk_through_all_data():
    """By default the kubelet changes the group of every file, at every start."""
    for name, pod in members():
        assert pod["spec"]["securityContext"]["fsGroupChangePolicy"] == "OnRootMismatch", name


def test_clients_of_the_api_find_what_kubernetes_itself_would_mount():
    for name, pod in members():
        (agent,) = (each for each in containers(pod) if each["name"] == "agent")
        mount = mount_of(agent, str(TOKEN_DIR)) or {}
        sources = {kind: source for each in volumes(pod)[mount["name"]]["projected"]["sources"] for kind, source in each.items()}
        token, (ca,), (namespace,) = sources["serviceAccountToken"], sources["configMap"]["items"], sources["downwardAPI"]["items"]
        assert (token["path"], ca["path"], namespace["path"]) == ("token", "ca.crt", "namespace"), name
        assert (sources["configMap"]["name"], ca["key"]) == ("kube-root-ca.crt", "ca.crt"), "what every namespace has"
        assert namespace["fieldRef"]["fieldPath"] == "metadata.namespace"
        assert token["expirationSeconds"] == 3607, "the API server extends only such a token, which then outlasts a kubelet that cannot renew it"
