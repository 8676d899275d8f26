"""Who makes a backup and when, and where a restore begins."""

from __future__ import annotations

from datetime import UTC, datetime

from sos_constructs.engines.postgres.backup.agent.backup_info import Backup
from sos_constructs.engines.postgres.backup.agent.backups import Plan, chosen, is_due, kept
from sos_constructs.engines.postgres.backup.agent.restoring import Impossible, NotYet, Target, choose

import pytest

PLAN = Plan("0 1 * * *", 14, 2)


def at(day: int, hour: int = 1) -> float:
    return datetime(2026, 5, day, hour, tzinfo=UTC).timestamp()


def backup(day: int) -> Backup:
    end = f"0/{day}000100"
    return Backup(f"202605{day:02}T010000", True, at(day), at(day) + 600, "", "", end, 1, 10**9, 15)


def member(name: str, role: str = "replica", state: str = "streaming") -> dict[str, str]:
    return {"name": name, "role": role, "state": state}


def test_a_streaming_standby_makes_the_backup() -> None:
    leader = member("postgres-1", "leader", "running")
    assert chosen({"members": [member("postgres-0", "quorum_standby"), leader, member("postgres-2")]}) == "postgres-2"
    assert chosen({"members": [member("postgres-0"), leader, member("postgres-2", state="creating replica")]}) == "postgres-0"
    assert chosen({"members": [member("postgres-0", state="stopped"), leader]}) == "postgres-1"
    assert chosen({"members": [member("postgres-0", "replica", "stopped")]}) == ""
    assert chosen({"members": [member("postgres-0"), member("postgres-1", "standby_leader", "in archive recovery")]}) == "", "the source does"


def test_the_primary_makes_the_backup_after_a_gap() -> None:
    assert chosen({"members": [member("postgres-1", "leader", "running"), member("postgres-2")]}, after_gap=True) == "postgres-1"
    assert chosen({"members": [member("postgres-1", "standby_leader"), member("postgres-2")]}, after_gap=True) == ""


def test_a_missed_night_is_made_up() -> None:
    assert is_due(PLAN, [], {}, at(3))
    assert not is_due(PLAN, [backup(3)], {}, at(3, 23))
    assert is_due(PLAN, [backup(3)], {}, at(4))
    assert is_due(PLAN, [backup(3)], {}, at(6, 17))
    assert is_due(PLAN, [backup(3)], {"seconds": at(3, 2), "why": "WAL is missing"}, at(3, 2)) == "WAL is missing"
    assert not is_due(PLAN, [backup(3)], {"seconds": at(2), "why": "WAL is missing"}, at(3, 2))


def test_a_clock_that_was_wrong_ends_no_backups() -> None:
    assert is_due(PLAN, [backup(3), backup(20)], {}, at(4))


def test_what_the_promised_time_needs_is_kept() -> None:
    def oldest(*days: int, least: int = 2) -> str:
        return kept(Plan("0 1 * * *", 5, least), [backup(day) for day in days], at(20, 2))[0].id[6:8]

    assert oldest(13, 14, 15, 16, 20) == "15", "it ended just before the time begins"
    assert oldest(10, 13, 16, 20) == "13", "the next one comes too late for the first days"
    assert oldest(16, 20) == "16"
    assert oldest(20) == "20"
    assert oldest(1, 2, 3) == "02"
    assert oldest(1, 2, 3, least=9) == "01"


def test_a_restore_begins_with_the_last_backup_before_its_target() -> None:
    backups = [backup(day) for day in (3, 4, 5)]
    latest = at(5, 20)
    assert choose(backups, Target(), latest).id == "20260505T010000"
    assert choose(backups, Target("time", "2026-05-04T12:00:00+00:00"), latest).id == "20260504T010000"
    assert choose(backups, Target("time", "2026-05-04T01:05:00+00:00"), latest).id == "20260503T010000", "the fourth's had not ended yet"
    assert choose(backups, Target("time", "2026-05-04T14:00:00+02:00"), None).id == "20260504T010000"
    assert choose(backups, Target("lsn", "0/4000100"), latest).id == "20260504T010000"
    assert choose(backups, Target("xid", "777"), latest).id == "20260503T010000"
    assert choose(backups, Target("name", "before", "20260504T010000"), latest).id == "20260504T010000"


@pytest.mark.parametrize(
    ("target", "reason"),
    [
        (Target("time", "2026-05-05T20:00:01+00:00"), "after the last moment in the archive, 2026-05-05T20:00:00"),
        (Target("time", "2026-05-03T01:00:00+00:00"), "before the end of the first backup, 2026-05-03T01:10:00"),
        (Target("lsn", "0/3000000"), "before the end of the first backup, 0/3000100"),
        (Target(backup="20260501T010000"), "there is no backup 20260501T010000; there are 20260503T010000"),
    ],
)
def test_what_cannot_be_reached_is_refused_with_the_reason(target: Target, reason: str) -> None:
    with pytest.raises(Impossible, match=reason):
        choose([backup(3), backup(4)], target, at(5, 20))


def test_a_moment_that_just_was_may_still_arrive() -> None:
    with pytest.raises(NotYet):
        choose([backup(3)], Target("time", "2026-05-05T20:00:01+00:00"), at(5, 20))


def test_without_a_backup_nothing_is_restored() -> None:
    with pytest.raises(Impossible, match="no finished backup"):
        choose([], Target(), None)
