"""What `sosctl backup` shows of the container's answers, and what it asks."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from typing import Any

from sos_constructs.cli import backup, dr, kubectl
from sos_constructs.secrets.stored import SecretInputError

import pytest
from typer import Typer
from typer.testing import CliRunner, Result

from tests.cli.conftest import Cluster

BEGIN = 1777597202.0
GOOD = {"id": "20260501T010002", "done": True, "good": True, "begin": BEGIN, "end": BEGIN + 90, "size": 3 * 1024**3, "error": ""}
Sosctl = Callable[..., Result]


@pytest.fixture
def asked() -> list[tuple[str, ...]]:
    return []


@pytest.fixture
def sosctl(monkeypatch: pytest.MonkeyPatch, asked: list[tuple[str, ...]]) -> Sosctl:
    def run(answer: Any, *arguments: str) -> Result:
        def run_in(pod: str, container: str, command: list[str], *, namespace: str, context: str | None, seconds: float | None) -> str:
            assert seconds is None or seconds >= kubectl.PROCESS_TIMEOUT
            asked.append((namespace, pod, container, *command))
            if isinstance(answer, Exception):
                raise answer
            return json.dumps(answer)

        monkeypatch.setattr(kubectl, "run_in", run_in)
        return CliRunner().invoke(backup.app, arguments)

    return run


def test_the_list(sosctl: Sosctl, asked: list[tuple[str, ...]]) -> None:
    waits = GOOD | {"id": "20260502T010001", "good": False}
    failed = waits | {"id": "20260503T010001", "done": False, "error": "the standby was promoted"}
    shown = sosctl({"archive": "s3://a/b", "backups": [GOOD, waits, failed], "latest": "2026-05-03T09:00:00+00:00"}, "list", "orders", "-n", "shop")
    assert shown.exit_code == 0
    assert [line.split("  ")[-1].strip() for line in shown.stdout.splitlines()[1:4]] == [
        "good",
        "waits for its last segment",
        "failed: the standby was promoted",
    ]
    assert "2026-05-01T01:00:02+00:00  90 s  3.0 GiB" in shown.stdout
    assert shown.stdout.endswith("Restorable: from 2026-05-01T01:01:32+00:00 to 2026-05-03T09:00:00+00:00.\n")
    assert asked == [("shop", "statefulset/orders", "archive", "python3", "-m", "agent", "list")]


def test_no_moment_before_a_gap_is_promised(sosctl: Sosctl) -> None:
    early, late = GOOD | {"gap": "000000010000000000000007"}, GOOD | {"id": "20260502T010002", "end": BEGIN + 86400}
    shown = sosctl({"archive": "s3://a/b", "backups": [early, late], "latest": "2026-05-03T09:00:00+00:00"}, "list").stdout
    assert "good, up to the missing segment 000000010000000000000007" in shown
    assert "Restorable: from 2026-05-02T01:00:02+00:00" in shown
    assert "The newest changes cannot be restored" in sosctl({"archive": "s3://a/b", "backups": [early], "latest": None}, "list").stdout
    assert "Segment 000000010000000000000007 is missing" in sosctl({"backup": GOOD, "segments": 12, "gap": early["gap"]}, "restore-plan").stdout


def test_without_a_backup_it_says_so(sosctl: Sosctl) -> None:
    assert "Nothing can be restored yet." in sosctl({"archive": "s3://a/b", "backups": [], "latest": None}, "list").stdout


def test_a_first_backup_can_be_restored_a_minute_later(sosctl: Sosctl) -> None:
    for latest in (None, "2026-05-01T01:00:59+00:00"):
        shown = sosctl({"archive": "s3://a/b", "backups": [GOOD], "latest": latest}, "list")
        assert "from 2026-05-01T01:01:32+00:00 on, within a minute." in shown.stdout


def test_missing_segments_end_with_an_error(sosctl: Sosctl) -> None:
    rows = [
        {"files": True, "id": GOOD["id"], "missing": ["000000010000000000000007", "000000010000000000000008"]},
        {"files": True, "id": "20260502T010001", "missing": []},
        {"files": False, "id": "20260503T010001", "missing": []},
    ]
    shown = sosctl({"backups": rows, "segments": 40, "timeline": 2, "whole": False}, "verify")
    assert shown.exit_code == backup.NOT_WHOLE
    assert "20260501T010002: 2 segments are missing, the first is 000000010000000000000007; nothing after it can be restored" in shown.stdout
    assert "20260502T010001: whole up to now" in shown.stdout
    assert "20260503T010001: its files are missing" in shown.stdout


def test_the_plan_is_python_to_paste(sosctl: Sosctl, asked: list[tuple[str, ...]]) -> None:
    shown = sosctl({"backup": GOOD, "segments": 12}, "restore-plan", "--to-time", "2026-05-01T12:30:00+02:00")
    assert "Begins with backup 20260501T010002 (3.0 GiB), then replays up to 12 segments" in shown.stdout
    code = shown.stdout.splitlines()[-1]
    assert "of='sos-app/postgres', to_time=datetime.fromisoformat('2026-05-01T12:30:00+02:00')" in code
    compile(code.replace("…", "..."), "plan", "eval")
    assert asked[0][-2:] == ("time", "2026-05-01T12:30:00+02:00")


@pytest.mark.parametrize(("moment", "complaint"), [("yesterday", "must be a moment such as"), ("2026-05-01T12:30:00", "must have a time zone")])
def test_a_moment_must_be_clear(sosctl: Sosctl, asked: list[tuple[str, ...]], moment: str, complaint: str) -> None:
    shown = sosctl({}, "restore-plan", "--to-time", moment)
    assert (shown.exit_code, complaint in shown.stderr, asked) == (2, True, [])


def test_a_reason_is_handed_on(sosctl: Sosctl) -> None:
    shown = sosctl(SecretInputError("cluster: container archive not found in pod postgres-0"), "now")
    assert shown.exit_code == 2
    assert "container archive not found in pod postgres-0. Is the option backup on?" in shown.stderr.replace("\n", " ")


@pytest.mark.parametrize("command", [(backup.app, "restore-plan"), (dr.app, "handover")])
def test_the_containers_own_reason_is_shown(cluster: Cluster, command: tuple[Typer, str]) -> None:
    """kubectl exec adds a line of its own, which says nothing."""
    cluster.fails("12:30 is after the last change; choose an earlier moment\ncommand terminated with exit code 1")
    shown = CliRunner().invoke(command[0], [command[1]])
    assert shown.exit_code == 2
    assert shown.stderr.replace("\n", " ").strip().endswith("statefulset/postgres: 12:30 is after the last change; choose an earlier moment.")


DROPPED = {"database": "shop", "table": "public.orders", "how": "dropped", "rows": None}
DELETED = {"database": "shop", "table": "public.parts", "how": "deleted", "rows": 990}
FOUND = {
    "found": [
        {"xid": 742, "time": "2026-05-01T03:01:12.345+00:00", "lsn": "0/5000060", "backup": GOOD["id"], "changes": [DROPPED, DELETED]},
        {"xid": 750, "time": "2026-05-01T03:02:00.000+00:00", "lsn": "0/5000990", "backup": GOOD["id"], "changes": [DELETED]},
    ],
    "since": "2026-05-01T02:05:00.000+00:00",
    "until": "2026-05-01T03:04:00.000+00:00",
    "missing": [],
}


def test_the_culprit_comes_with_the_restore_that_undoes_it(sosctl: Sosctl, asked: list[tuple[str, ...]]) -> None:
    shown = sosctl(FOUND, "find", "--table", "orders", "--since", "2026-05-01T04:00:00+02:00", "--until", "2026-05-01T05:00:00+02:00")
    lines = shown.stdout.splitlines()
    assert [line.split("  ")[-1].strip() for line in lines[1:4]] == ["dropped public.orders", *["deleted 990 rows of public.parts"] * 2]
    assert "before_xid=742, begin_with='20260501T010002'" in lines[-1]
    compile(lines[-1].replace("…", "..."), "found", "eval")
    assert json.loads(asked[0][-1]) == {"since": 1777600800.0, "until": 1777604400.0, "table": "orders", "rows": 100}


def test_nothing_found_says_what_was_read(sosctl: Sosctl) -> None:
    shown = sosctl(FOUND | {"found": [], "missing": ["000000010000000000000007"]}, "find")
    assert shown.stdout.splitlines() == [
        "Nothing was found.",
        "Read from 2026-05-01T02:05:00.000+00:00 to 2026-05-01T03:04:00.000+00:00.",
        "1 segments of the log are missing, the first is 000000010000000000000007.",
    ]


ACCOUNT = "/subscriptions/0000/resourceGroups/sos/providers/Microsoft.Storage/storageAccounts/backups"


@pytest.mark.parametrize(("cloud", "bucket", "writes"), [("aws", "a", "Put"), ("google", "a", "objects.create"), ("azure", ACCOUNT, "blobs/write")])
def test_who_only_restores_may_write_nothing(sosctl: Sosctl, cloud: str, bucket: str, writes: str) -> None:
    """What AWS' policy allows is tried in tests/postgres_live/test_archive.py. The emulators of the others know no rights."""
    everything, reading = (sosctl({}, "bucket-policy", bucket, f"--cloud={cloud}", *more).stdout for more in ((), ("--read-only",)))
    for shown in (everything, reading):
        json.loads(shown)
    assert writes in everything
    assert not re.search("put|create|write|add|delete", reading, re.IGNORECASE)


def test_a_role_of_azure_is_for_a_resource_group(sosctl: Sosctl) -> None:
    assert json.loads(sosctl({}, "bucket-policy", ACCOUNT, "--cloud=azure").stdout)["AssignableScopes"] == ["/subscriptions/0000/resourceGroups/sos"]
    assert "az storage account show" in sosctl({}, "bucket-policy", "backups", "--cloud=azure").stderr.replace("\n", " ")
