"""Real servers, Sentinels and agents: a primary fails in every way, and what clients were promised is there."""

from __future__ import annotations

import re
import signal
import subprocess
import time
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

from sos_constructs.engines.redis.agent.decide import APPOINTED
from sos_constructs.engines.redis.agent.labels import RECORD

import pytest

from tests.engines.redis import drills
from tests.engines.redis.ledger import Client
from tests.engines.redis.members import PASSWORD, Members, possible
from tests.programs import program
from tests.waiting import until

ROUTINE = {"pod deleted", "server back without data", "pod frozen", "server paused", "pod paused"}


@pytest.fixture(scope="module")
def installation() -> Iterator[Members]:
    version = subprocess.run([program("valkey-server"), "--version"], capture_output=True, text=True, check=True).stdout
    if int(version.partition("v=")[2].partition(".")[0]) < 9:
        pytest.skip("Valkey before 9 cannot hand over without a loss")
    if not possible():
        pytest.skip("each member has a network of its own, which needs root and ip")
    with drills.installed() as made:
        yield made


@pytest.mark.parametrize("name", [pytest.param(name, marks=() if name in ROUTINE else pytest.mark.deep) for name in drills.FAULTS])
def test_confirmed_writes_stay_and_planned_moves_lose_nothing(installation: Members, name: str):
    outcome = drills.drill(installation, drills.FAULTS[name])
    acknowledged = sum(all_ for all_, _ in outcome.counts.values())
    lost = {clients: lost for clients, (_, lost) in outcome.counts.items()}
    assert acknowledged > 0
    assert lost["WAIT 1"] == lost["WAIT 1, beside"] == 0, lost
    if name in drills.PLANNED:
        assert set(lost.values()) == {0}, lost


def test_a_primary_hands_over_while_another_member_is_gone(installation: Members):
    """Sentinel needs a majority for it, so the one beside the primary must not stop first."""
    primary = drills.healthy(installation)
    gone, last = (member for member in installation.all if member != primary)
    gone.delete(grace=False)
    primary.delete()
    leads = last.leads()
    for member in (gone, primary):
        member.create()
    drills.healthy(installation)
    assert leads


def test_a_primary_that_is_cut_off_closes_the_connections_of_its_replicas(installation: Members):
    """A late word of theirs would let it take writes when the network is back."""
    primary = drills.healthy(installation)
    time.sleep(drills.SETTLED_SECONDS)
    primary.ask("config", "set", "repl-timeout", "3600")  # so that the server does not close them
    primary.cut(True)
    try:
        until(lambda: "connected_slaves:0" in primary.ask("info", "replication"))
        until(lambda: any(member.leads() for member in installation.all if member != primary))
    finally:
        primary.cut(False)
        primary.ask("config", "set", "repl-timeout", "60")
    drills.healthy(installation)


def test_after_a_failover_one_sentinel_alone_begins_no_election(installation: Members):
    """It would count the old answer of another one that the primary is down. A primary that is replaced while it takes writes loses some."""
    first = drills.healthy(installation)
    time.sleep(drills.SETTLED_SECONDS)
    others = [member for member in installation.all if member != first]
    first.delete(grace=False)
    until(lambda: any(member.leads() for member in others))
    first.create()
    drills.healthy(installation)

    def said(question: str) -> str:
        return "".join(member.ask("sentinel", question, "redis", program="sentinel") for member in others)

    until(lambda: "master_down" not in said("sentinels") and said("ckquorum").count("OK 3") == 2)
    before = re.findall(r"voted-leader-epoch\s+(\d+)", said("sentinels"))
    assert before
    for member in others:
        member.ask("sentinel", "set", "redis", "auth-user", "nobody", program="sentinel")
        until(lambda: "s_down" in said("primary"))
        member.ask("sentinel", "set", "redis", "auth-user", "sentinel", program="sentinel")
        until(lambda: "s_down" not in said("primary"))
    assert re.findall(r"voted-leader-epoch\s+(\d+)", said("sentinels")) == before


def test_a_sentinel_that_stood_still_helps_to_replace_the_primary(installation: Members):
    """In TILT mode it misses nobody, and the last Sentinel alone is no majority. Only an appointment would end that."""
    primary = drills.healthy(installation)
    stood, last = (member for member in installation.all if member != primary)

    def epoch() -> int:
        return int(installation.api.objects["configmaps/redis-members"]["metadata"]["annotations"][RECORD["epoch"]])

    until(lambda: all(member.ask("sentinel", "ckquorum", "redis", program="sentinel").startswith("OK 3") for member in (stood, last)))
    time.sleep(drills.SETTLED_SECONDS)
    before = epoch()
    stood.signal("sentinel", signal.SIGSTOP)
    time.sleep(3)  # TILT mode begins after a pause of two seconds
    primary.delete(grace=False)
    stood.signal("sentinel", signal.SIGCONT)
    until(lambda: epoch() > before)
    elected = epoch() < before + APPOINTED
    primary.create()
    drills.healthy(installation)
    assert elected


@pytest.mark.deep
@pytest.mark.timeout(7200)
def test_in_a_hundred_tries_no_empty_member_leads(installation: Members):
    """The primary's server comes back at once, without its data, before anybody has noticed."""
    for number in range(100):
        primary = drills.healthy(installation)
        with closing(Client((primary.address, 6379), PASSWORD, patience=10)) as client:
            client.call("SET", "kept", str(number))
            assert client.call("WAIT", "2", "10000") == 2
        time.sleep(drills.SETTLED_SECONDS)
        drills.emptied(primary)
        with closing(Client((drills.healthy(installation).address, 6379), PASSWORD, patience=10)) as client:
            assert client.call("GET", "kept") == str(number)


@pytest.mark.deep
def test_the_checker_finds_what_an_uncoordinated_handover_loses():
    """The control: what charts without an agent do."""
    if not possible() or not Path(program("valkey-server")).exists():
        pytest.skip("no members on this machine")
    with drills.installed(peers=True) as made:
        lost = sum(lost for _ in range(3) for _, lost in drills.drill(made, drills.deleted).counts.values())
    assert lost > 0
