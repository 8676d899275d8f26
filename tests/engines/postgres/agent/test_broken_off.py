"""What a member has left whose pod ended before its database was complete."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any, cast

from sos_constructs.engines.postgres.agent.entry.broken_off import forget, renew_target
from sos_constructs.runtime.kube_api import Kube

import pytest

PART, BASE, SIGNAL = "agent/restore.part", "data/PG_VERSION", "data/recovery.signal"
CAN_START = [BASE, "data/global/pg_control"]
COMPLETE = [*CAN_START, "data/patroni.dynamic.json"]
NEVER = "never"
"""A pod on which no Patroni has published anything."""


class Api:
    """Patroni's ConfigMaps ``pg-config`` and ``pg-leader``, and the pods of two members."""

    def __init__(self, initialize: str | None, own: str, other: str, leader: str) -> None:
        self.notes: dict[str, str | None] = {"initialize": initialize, "config": "{}"}
        self._states, self._leader = {"pg-0": own, "pg-1": other}, leader

    def annotations(self, name: str) -> dict[str, str]:
        assert name == "pg-leader"
        return {"leader": self._leader}

    def pods(self, _labels: Any) -> list[dict[str, Any]]:
        return [{"name": name, "annotations": {} if state == NEVER else {"status": json.dumps({"state": state})}} for name, state in self._states.items()]

    def metadata(self, _path: str) -> dict[str, Any]:
        return {"name": "pg-config", "annotations": {name: value for name, value in self.notes.items() if value is not None}, "resourceVersion": "7"}

    def annotate(self, path: str, version: str, notes: dict[str, str | None], _labels: object) -> None:
        assert (path, version) == ("configmaps/pg-config", "7")
        self.notes.update(notes)


def left_by(tmp_path: Path, left: list[str], api: Api) -> list[str]:
    """The files that are there afterwards."""
    for name in left:
        (tmp_path / name).parent.mkdir(exist_ok=True, parents=True)
        (tmp_path / name).touch()
    forget(
        {"scope": "pg", "name": "pg-0", "kubernetes": {"labels": {}, "scope_label": "scope"}, "postgresql": {"data_dir": str(tmp_path / "data")}},
        cast("Kube", cast("Any", api)),
    )
    return sorted(str(path.relative_to(tmp_path)) for path in tmp_path.rglob("*") if path.is_file())


@pytest.mark.parametrize(
    ("left", "own", "other"),
    [
        pytest.param([PART], NEVER, "stopped", id="a restore, before its first file"),
        pytest.param([PART, BASE], NEVER, "stopped", id="a restore, while files came"),
        pytest.param([*COMPLETE, SIGNAL], NEVER, "stopped", id="a restore, while it replayed"),
        pytest.param([], "initializing new cluster", "stopped", id="initdb, before its first file"),
        pytest.param([], "creating replica", "stopped", id="the first copy for a standby cluster, before its first file"),
        pytest.param([BASE], NEVER, "stopped", id="initdb, in the middle"),
        pytest.param(CAN_START, NEVER, NEVER, id="initdb, near its end"),
        pytest.param(CAN_START, "running", "stopped", id="while Patroni made its roles"),
    ],
)
def test_the_first_member_begins_again(tmp_path: Path, left: list[str], own: str, other: str) -> None:
    api = Api("", own, other, leader="")
    after = left_by(tmp_path, left, api)
    assert not [name for name in after if not name.startswith("data.failed/")]
    assert api.notes["initialize"] is None


@pytest.mark.parametrize(
    ("left", "initialize"),
    [
        pytest.param([PART, *CAN_START], "7123", id="from the archive"),
        pytest.param([BASE], "7123", id="from the leader"),
    ],
)
def test_a_copy_begins_again(tmp_path: Path, left: list[str], initialize: str) -> None:
    api = Api(initialize, "creating replica", "running", leader="pg-1")
    assert left_by(tmp_path, left, api) == []
    assert api.notes["initialize"] == initialize


@pytest.mark.parametrize(
    ("left", "initialize", "other", "leader"),
    [
        pytest.param(COMPLETE, "7123", "running", "pg-1", id="a database"),
        pytest.param([*COMPLETE, SIGNAL], "7123", "running", "pg-1", id="a database with a file that says nothing now"),
        pytest.param(COMPLETE, "", "stopped", "", id="a database whose cluster lost its settings, and a new member that died"),
        pytest.param(CAN_START, "7123", "running", "pg-1", id="a copy that can start"),
        pytest.param(CAN_START, None, NEVER, "", id="a database that somebody put there"),
        pytest.param([BASE], "7123", "stopped", "", id="a broken database without a leader to copy"),
        pytest.param([BASE], "", "initializing new cluster", "", id="another member is being made"),
        pytest.param([BASE], "", "creating replica", "", id="another member is being copied for a standby cluster"),
        pytest.param([], "", "initializing new cluster", "", id="nothing, and another member is being made"),
        pytest.param([], "", NEVER, "", id="nothing, and another member may have begun just now"),
        pytest.param([], None, NEVER, "", id="nothing yet"),
    ],
)
def test_nothing_else_is_touched(tmp_path: Path, left: list[str], initialize: str | None, other: str, leader: str) -> None:
    api = Api(initialize, NEVER, other, leader)
    assert left_by(tmp_path, left, api) == sorted(left)
    assert api.notes["initialize"] == initialize


def test_what_could_be_a_database_is_kept_beside(tmp_path: Path) -> None:
    assert left_by(tmp_path, CAN_START, Api("", NEVER, "stopped", leader="")) == ["data.failed/PG_VERSION", "data.failed/global/pg_control"]


def test_a_restore_that_another_member_took_over_is_given_up(tmp_path: Path) -> None:
    api = Api("", NEVER, "running custom bootstrap script", leader="")
    assert left_by(tmp_path, [PART], api) == []
    assert api.notes["initialize"] == ""


def test_a_corrected_target_reaches_a_patroni_that_never_ran_for_long(tmp_path: Path) -> None:
    file, places = tmp_path / "patroni.yml", {"data_dir": str(tmp_path / "data"), "custom_conf": str(tmp_path / "postgresql.conf")}
    file.write_text(json.dumps({"bootstrap": {"restore": {"command": "wrong"}}, "postgresql": places}))
    (tmp_path / "patroni.json").write_text(json.dumps({"bootstrap": {"restore": {"command": "right"}}}))
    renew_target(file)
    assert json.loads(file.read_text()) == {"bootstrap": {"restore": {"command": "right"}}, "postgresql": places}
