"""What an agent does when its pod's label changes."""

from __future__ import annotations

import time
from contextlib import suppress
from pathlib import Path
from typing import Any

from sos_constructs.engines.redis.agent import decide
from sos_constructs.engines.redis.agent.declared import Folders, Pod
from sos_constructs.engines.redis.agent.labels import MOST_CONFLICTS, Labels, volume
from sos_constructs.engines.redis.agent.member import OUT_OF_SERVICE_SECONDS, Own
from sos_constructs.engines.redis.agent.resp import Door, ask
from sos_constructs.engines.redis.agent.view import Member, Server, View, Word
from sos_constructs.runtime.kube_api import Conflict, KubeError

import pytest

from tests.engines.redis.single import server
from tests.ports import free_port
from tests.waiting import until

A, B = "10.0.0.1", "10.0.0.2"
INFO = "run_id:x\r\nrole:{role}\r\nmaster_host:10.0.0.2\r\nmaster_link_status:up\r\nmaster_repl_offset:9\r\nslave_repl_offset:9\r\n"


class Api:
    """The two pods of an installation."""

    def __init__(self, **roles: str) -> None:
        self.roles = roles

    def pod_objects(self, _labels: dict[str, str]) -> list[dict[str, Any]]:
        return [
            {"metadata": {"name": f"redis-{number}", "labels": {"role": role}, "resourceVersion": "1"}, "status": {"podIP": address}}
            for number, (role, address) in enumerate(zip(self.roles.values(), (A, B), strict=True))
        ]

    def metadata(self, _path: str) -> dict[str, Any]:
        return {"resourceVersion": "1"}

    def annotate(self, *_arguments: object) -> None:
        """The record."""

    def relabel(self, pod: dict[str, Any], label: str, value: str) -> None:
        assert label == "role"
        self.roles[f"r{pod['name'][-1]}"] = value


def labels_of(own: Own, api: Api) -> Labels:
    return Labels(own, lambda: api, 8009)  # type: ignore[arg-type, return-value]  # Api has only those methods of Kube that Labels calls


@pytest.mark.parametrize("by", ["its successor", "itself"])
def test_clients_that_the_service_still_led_to_a_former_primary_are_sent_away(folders: Folders, by: str):
    asked: list[Any] = []

    def ask(_door: Any, *commands: Any, seconds: float = 1, last: Any = ()) -> list[Any]:
        asked.extend(commands)
        said = ["config-epoch", "2"]
        return [INFO.format(role="slave")] if commands[0][0] == "INFO" else [[B, "6379"]] if len(commands) == 1 else [said, [B, "6379"], said]

    own, api = Own(Pod("redis-0", "test", A), folders, ask), Api(r0="primary", r1="replica")
    labels = labels_of(own, api)
    own.view = View(Member("redis-0", A, Server("x", leads=True, in_sync=True), Word(A, 1)))
    own.changed.set()
    labels.look()
    lost = [own.lost_label]
    own.look()
    if by == "its successor":
        api.roles.update(r0="replica", r1="primary")
    own.changed.set()
    labels.look()
    assert api.roles["r0"] == "replica"
    lost.append(own.lost_label)
    assert [each is not None for each in lost] == [False, True]
    kill = ("CLIENT", "KILL", "TYPE", "normal", "USER", "default")
    own.look()
    assert kill not in asked, "the Service may still lead here"
    own.lost_label = time.monotonic() - OUT_OF_SERVICE_SECONDS
    own.look()
    own.look()
    assert asked.count(kill) == 1


def test_a_primary_that_hands_over_leaves_the_label_to_its_successor(folders: Folders):
    """It takes the label back when nobody has replaced it."""

    def ask(_door: Any, *_commands: Any, seconds: float = 1, last: Any = ()) -> list[Any]:
        return []

    own, api = Own(Pod("redis-0", "test", A), folders, ask), Api(r0="primary", r1="replica")
    labels = labels_of(own, api)
    own.view = View(Member("redis-0", A, Server("x", leads=True, in_sync=True), Word(A, 1)), (Member("redis-1", B),), leaving=1)
    own._do(decide.HandOver(own.view.others[0]))
    assert own.changed.is_set()
    labels.look()
    assert api.roles == {"r0": "replica", "r1": "replica"}
    own.gives_way_until = 0
    labels.look()
    assert api.roles == {"r0": "primary", "r1": "replica"}


def test_so_does_one_that_is_moved_by_hand(folders: Folders):
    own, api = Own(Pod("redis-0", "test", A), folders), Api(r0="primary", r1="replica")
    labels = labels_of(own, api)
    for pauses, role in ((True, "replica"), (False, "primary")):
        own.view = View(Member("redis-0", A, Server("x", leads=True, in_sync=True, pauses=pauses), Word(A, 1)))
        own.changed.set()
        labels.look()
        assert api.roles["r0"] == role


def test_a_call_that_fails_is_made_again_at_once(folders: Folders):
    """The API server often fails together with the primary's node."""

    class Failing(Api):
        def pod_objects(self, _labels: dict[str, str]) -> list[dict[str, Any]]:
            raise KubeError("HTTP 503")

    own = Own(Pod("redis-0", "test", A), folders)
    own.changed.set()
    with pytest.raises(KubeError):
        labels_of(own, Failing()).look()
    assert own.changed.is_set()


def test_two_members_never_have_the_label(folders: Folders):
    """An API server that is busy may answer 409 though nobody has changed the label."""

    class Busy(Api):
        def relabel(self, pod: dict[str, Any], label: str, value: str) -> None:
            if pod["name"] == "redis-1":
                raise Conflict("HTTP 409")
            super().relabel(pod, label, value)

    own, api = Own(Pod("redis-0", "test", A), folders), Busy(r0="replica", r1="primary")
    own.view = View(Member("redis-0", A, Server("x", leads=True, in_sync=True), Word(A, 1)))
    own.changed.set()
    labels_of(own, api).look()
    assert api.roles == {"r0": "replica", "r1": "primary"}
    assert own.changed.is_set()


def test_a_label_that_can_never_be_set_is_a_failure(folders: Folders):
    """An admission policy answers 422, as a label does that somebody else has changed. The agent would ask without a pause, and say nothing."""

    class Refusing(Api):
        def relabel(self, pod: dict[str, Any], label: str, value: str) -> None:
            raise Conflict("HTTP 422, denied by policy")

    own = Own(Pod("redis-0", "test", A), folders)
    own.view = View(Member("redis-0", A, Server("x", leads=True, in_sync=True), Word(A, 1)))
    own.changed.set()
    labels = labels_of(own, Refusing(r0="replica", r1="replica"))
    for _ in range(MOST_CONFLICTS):
        labels.look()
    with pytest.raises(Conflict, match="denied by policy"):
        labels.look()


@pytest.mark.parametrize(("file", "says"), [("appendonly.aof.1.incr.aof", "unread"), (None, "empty")])
def test_a_member_whose_last_start_failed_says_that_its_file_may_be_damaged(folders: Folders, file: str | None, says: str):
    """If it has one: else another member must not wait for it."""
    said: list[object] = []

    class Notes(Api):
        def annotate(self, *arguments: object) -> None:
            said.append(arguments[-1])

    if file:
        (folders.data / "appendonlydir").mkdir()
        (folders.data / "appendonlydir" / file).write_text("damaged")
    own, api = Own(Pod("redis-0", "test", A), folders), Notes(r0="replica", r1="replica")
    (own.server.folder / "go").write_text("the last start")
    own.view = View(Member("redis-0", A), asks="this start")
    own.changed.set()
    labels_of(own, api).look()
    assert said == [{"sos-constructs/waits": says}]


@pytest.mark.slow
def test_a_volume_has_data_when_the_server_has_copied_or_written_some(tmp_path: Path):
    """What Valkey writes when it starts, before it has copied anything, is none."""
    first, second = (tmp_path / name for name in ("first", "second"))
    first.mkdir()
    second.mkdir()
    settings = "appendonly yes", "repl-diskless-sync-delay 0", "repl-timeout 5"

    def has_copied() -> bool:
        with suppress(FileNotFoundError):  # the server is replacing its files; an agent looks only while none runs
            return volume(second) != "empty"
        return False

    port = free_port()
    with server(second, *settings, f"replicaof 127.0.0.1 {port}") as socket:
        until(lambda: list(second.glob("*/*.manifest")))
        assert volume(second) == "empty"
        with server(first, *settings) as other:
            assert volume(first) == "empty"
            ask(Door(str(other)), ("CONFIG", "SET", "port", port))
            until(has_copied)
            assert volume(first) == "empty", "nobody has written anything yet"
            ask(Door(str(other)), ("SET", "x", "1"))
            until(lambda: volume(first).startswith("data 1"))
        ask(Door(str(socket)), ("PING",))
