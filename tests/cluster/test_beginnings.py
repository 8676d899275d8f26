"""A first start that goes wrong needs no human at the pods: a container is killed while its database is made, or an image is corrected."""

from __future__ import annotations

import signal
from collections.abc import Iterator
from contextlib import suppress
from functools import partial
from pathlib import Path

from sos_constructs import SPILO, ExporterImage, Resources
from sos_constructs.engines.postgres.names import PATRONI_CONFIG

import pytest

from tests.cluster import chart, deploy, faults, kube
from tests.cluster.breakable import Breakable
from tests.cluster.installation import Installation, ready

pytestmark = pytest.mark.release

NAMESPACE = "sos-beginnings"


@pytest.fixture
def beginning(installation: Installation, nodes_may_break: Breakable) -> Iterator[Installation]:
    """A database that is just being made, beside the first, whose priority classes it has."""
    deploy.prepare(NAMESPACE, nodes_may_break)
    kube.apply(chart.beside(NAMESPACE, resources=Resources(cpu_request="100m")))
    yield Installation(namespace=NAMESPACE, image=SPILO)
    deploy.begin_removal(NAMESPACE)


def running(installation: Installation, program: str) -> str:
    """Identity of a pod in which this program runs; empty where there is none."""
    for process in filter(lambda path: path.name.isdigit(), Path("/proc").iterdir()):
        with suppress(OSError):
            if (process / "comm").read_text().strip() == program:
                group = (process / "cgroup").read_text()
                return next((pod["metadata"]["uid"] for pod in installation.pods() if pod["metadata"]["uid"] in group), "")
    return ""


def test_a_member_that_was_killed_in_the_middle_begins_again(beginning: Installation, nodes_may_break: Breakable):
    for program in ("initdb", "pg_basebackup"):
        pod = kube.poll(f"{program} runs", partial(running, beginning, program), 300, pause=0.05)
        assert nodes_may_break.signal(pod, ["patroni", PATRONI_CONFIG], signal.SIGKILL) == 1
    beginning.wait_healthy()


def test_a_wrong_image_of_the_exporter_is_corrected_by_an_apply(installation: Installation, tool: Breakable | None):
    """No pod is ready until then, so none may wait for the others to be."""
    small, made = Resources(cpu_request="100m"), Installation(namespace=NAMESPACE, image=SPILO)
    deploy.prepare(NAMESPACE, tool)
    try:
        kube.apply(chart.beside(NAMESPACE, resources=small, exporter_image=ExporterImage(image="localhost/no-such-exporter:1")))
        kube.poll("two standbys stream", lambda: made.sql(made.holder(), "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'") == [["2"]], 300)
        assert not any(map(ready, made.pods()))
        kube.apply(chart.beside(NAMESPACE, resources=small))
        faults.wait_rollout(made)
        made.wait_healthy()
    finally:
        deploy.begin_removal(NAMESPACE)
