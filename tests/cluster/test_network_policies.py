"""With NetworkPolicies enforced, everything still works, and only what was allowed gets through. All clients run in pods."""

from __future__ import annotations

import socket
from collections.abc import Iterator
from contextlib import ExitStack, suppress
from datetime import timedelta
from typing import Any

from sos_constructs import S3, SPILO, Backup, Drill, HaPostgres, HaRedis, Pooler, PrometheusOperator, SosNamespace, SosSecrets, restricted
from sos_constructs.emit import emit
from sos_constructs.kube.reading import selects

import cdk8s
import pytest

from tests.cluster import kube
from tests.cluster.archived import ADDRESS, login, prepared, prove, wait_saved
from tests.cluster.breakable import Breakable
from tests.cluster.enforcement import enforced
from tests.cluster.ha_redis import skip_without
from tests.cluster.installation import Installation
from tests.object_store import ObjectStore
from tests.ports import free_port

pytestmark = pytest.mark.release

NAMESPACE, MONITORING = "policies-test", "policies-monitoring"
API_SERVERS = {"EKS, AKS, GKE": 443, "kind, k3s": 6443, "minikube": 8443, "MicroK8s": 16443}
REACHED = """
import socket, sys
for target in sys.argv[1:]:
    try:
        socket.create_connection(tuple(target.split(":")), 3).close()
        print(target)
    except OSError:
        pass
"""


def client(name: str, namespace: str = NAMESPACE) -> dict[str, Any]:
    container = {"name": "agent", "image": SPILO.image, "command": ["sleep", "3600"], "securityContext": {"runAsUser": SPILO.uid}}
    metadata = {"name": name, "namespace": namespace, "labels": {"app": name}}
    return restricted({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": [container]}})


@pytest.fixture(scope="module")
def manifests(store: ObjectStore) -> list[dict[str, Any]]:
    chart = cdk8s.Chart(cdk8s.Testing.app(), NAMESPACE, namespace=NAMESPACE, disable_resource_name_hashes=True)
    SosNamespace(chart, "foundation", name=NAMESPACE, create_priority_classes=False)
    secrets = SosSecrets(chart, "secrets")
    both: dict[str, Any] = {"size": "laptop", "priority_class_name": None, "allow_from": (), "monitoring": PrometheusOperator(namespace=MONITORING)}
    backup = Backup(store=S3(credentials=secrets.object_storage, endpoint=store.endpoint), rpo=timedelta(seconds=5), drill=Drill())
    postgres = HaPostgres(chart, "postgres", credentials=secrets.postgres, pooler=Pooler(), backup=backup, **both)
    redis = HaRedis(chart, "redis", credentials=secrets.redis, **both)
    emit(chart, postgres.grant(client("direct"), database="auth"))
    emit(chart, postgres.grant(client("pooled"), database="auth", pooled=True))
    emit(chart, redis.grant(client("cached")))
    return [login(secrets.object_storage, NAMESPACE), *cdk8s.Testing.synth(chart), client("stranger"), client("prometheus", MONITORING)]


@pytest.fixture(scope="module")
def database(manifests: list[dict[str, Any]], tool: Breakable, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Installation]:
    skip_without(tool)
    with enforced(tool, tmp_path_factory.mktemp("kube-router")), prepared(NAMESPACE, tool), prepared(MONITORING, tool):
        kube.apply(each for each in manifests if not each["apiVersion"].startswith("monitoring."))
        made = Installation(namespace=NAMESPACE, image=SPILO)
        made.wait_healthy()
        kube.kubectl("wait", "--for=condition=Ready", "pod", "--all", "-n", NAMESPACE, "--timeout=300s", seconds=330)
        yield made


def reached(pod: str, targets: set[str], namespace: str = NAMESPACE) -> set[str]:
    return set(kube.kubectl("exec", "-n", namespace, pod, "-c", "agent", "--", "python3", "-c", REACHED, *targets, seconds=200).split())


def ports() -> dict[str, tuple[dict[str, str], dict[str, Any]]]:
    """Every port of every running pod, as address:number, with the pod's labels and what its manifest says of the port."""
    return {
        f"{pod['status']['podIP']}:{port['containerPort']}": (pod["metadata"]["labels"], port)
        for pod in kube.items("pods", "-n", NAMESPACE, "--field-selector=status.phase=Running")
        for container in pod["spec"]["containers"]
        for port in container.get("ports", ())
    }


def writes(database: Installation, pod: str) -> bool:
    return bool(database.exec(pod, f"{SPILO.bin_dir}/psql", "-XAtc", "SELECT txid_current()", container="agent"))


@pytest.mark.usefixtures("database")
@pytest.mark.parametrize(("pod", "granted"), [("direct", {"5432"}), ("pooled", {"6432", "6433"}), ("cached", {"6379"}), ("stranger", set[str]())])
def test_a_client_reaches_what_it_was_granted_and_nothing_else(pod: str, granted: set[str]):
    targets = set(ports())
    assert {"5432", "6432", "6379", "8008", "26379"} <= {target.partition(":")[2] for target in targets}
    assert reached(pod, targets) == {target for target in targets if target.partition(":")[2] in granted}


@pytest.mark.usefixtures("database")
def test_prometheus_reaches_what_it_scrapes_and_nothing_else(manifests: list[dict[str, Any]]):
    monitors, found = [each["spec"] for each in manifests if each["kind"] == "PodMonitor"], ports()
    scraped = {
        target
        for target, (labels, port) in found.items()
        for monitor in monitors
        if selects(monitor["selector"], labels) and port["name"] in [endpoint["port"] for endpoint in monitor["podMetricsEndpoints"]]
    }
    assert scraped
    assert reached("prometheus", set(found), MONITORING) == scraped


@pytest.mark.usefixtures("database")
@pytest.mark.parametrize("member", ["postgres-0", "redis-0"])
def test_a_member_reaches_the_api_server_of_each_distribution_and_no_other_port(member: str):
    allowed, other = {f"{ADDRESS}:{port}" for port in API_SERVERS.values()}, free_port()
    targets = {*allowed, f"{ADDRESS}:{other}"}
    with ExitStack() as listening:
        for port in (*API_SERVERS.values(), other):
            with suppress(OSError):  # this cluster's own API server has one of them
                listening.enter_context(socket.create_server((ADDRESS, port)))
        assert reached("stranger", targets) == targets
        assert reached(member, targets) == allowed


def test_a_backup_is_made_and_proven(database: Installation):
    wait_saved(database)
    prove(database)


def test_both_primaries_are_replaced(database: Installation):
    def primaries() -> set[str]:
        return {pod["metadata"]["name"] for pod in kube.items("pods", "-n", NAMESPACE, "-l", "role=primary")}

    before = primaries()
    assert len(before) == 2
    kube.kubectl("delete", "pod", "-n", NAMESPACE, *before)
    kube.poll("other members lead", lambda: len(primaries() - before) == 2)
    database.wait_healthy()
    kube.poll("both clients write", lambda: writes(database, "direct") and writes(database, "pooled"))
    assert reached("cached", {"redis-service:6379"})
