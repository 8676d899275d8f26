"""What the options add to the objects, and what they leave alone."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

from sos_constructs.engines.postgres import manifests
from sos_constructs.engines.postgres.agent.steps import archive as said_by_agent
from sos_constructs.engines.postgres.backup import S3, AzureBlob, Backup, Drill, Gcs, Promotion, Restore, Volume
from sos_constructs.engines.postgres.backup import manifests as backup
from sos_constructs.engines.postgres.backup.agent.store import place
from sos_constructs.engines.postgres.spec import Spec
from sos_constructs.platform.catalogue.secrets.storage import OBJECT_STORAGE
from sos_constructs.secrets.handles import SecretHandle

import pytest
from attrs import evolve

from tests.engines.postgres.example import BUCKET, spec
from tests.engines.postgres.scenarios import PROMOTED, STANDBY

ON = spec(backup=Backup(store=BUCKET))
KEYS = SecretHandle(OBJECT_STORAGE.name, {each.key: each.key for each in OBJECT_STORAGE.keys})
"""As SosSecrets hands it out."""
FROM = Restore(store=BUCKET, of="sos-app/postgres", to_lsn="0/3000060")


def objects(of: Spec) -> dict[str, dict[str, Any]]:
    return {f"{each['kind']}/{each['metadata']['name']}": each for each in manifests(of)}


def pod(of: Spec) -> dict[str, Any]:
    found: dict[str, Any] = objects(of)["StatefulSet/postgres"]["spec"]["template"]["spec"]
    return found


def container(of: Spec, name: str) -> dict[str, Any]:
    return next(each for each in pod(of)["containers"] if each["name"] == name)


def options(of: Spec) -> dict[str, Any]:
    found: dict[str, Any] = json.loads(objects(of)["ConfigMap/postgres-config"]["data"]["backup.json"])
    return found


def test_without_the_options_there_is_nothing() -> None:
    assert not [mount for name in ("postgres", "agent") for mount in container(spec(), name)["volumeMounts"] if mount["name"].startswith("archive")]
    assert len(pod(spec())["volumes"]) == len(pod(ON)["volumes"]) - 5
    assert "backup.json" not in objects(spec())["ConfigMap/postgres-config"]["data"]


def test_only_the_container_of_the_archive_reaches_the_stores_credentials() -> None:
    both = spec(backup=Backup(store=BUCKET), restore=FROM)
    for name in ("postgres", "postgres-exporter", "agent"):
        found = [each for each in pod(both)["containers"] if each["name"] == name]
        assert found or name == "postgres-exporter"
        assert not [mount for each in found for mount in each["volumeMounts"] if "store" in mount["name"]]
    assert {"backup-store", "restore-store"} <= {mount["name"] for mount in container(both, "archive")["volumeMounts"]}
    assert not [mount for mount in container(both, "archive")["volumeMounts"] if mount["name"] in ("token", "credentials")]


def test_the_agent_says_where_the_archive_reads() -> None:
    assert str(said_by_agent.SHARED) == backup.SHARED_DIR


def test_a_single_member_gives_its_last_segments_a_moment() -> None:
    assert backup.settings(ON)["archive_command"][0].endswith("push %p")
    assert backup.settings(spec(instances=1, backup=Backup(store=BUCKET)))["archive_command"][0].endswith("push %p 20")


@pytest.mark.parametrize("source", ["backups", "other"])
def test_a_claim_is_named_once_and_only_the_archive_mounts_it(source: str) -> None:
    of = spec(backup=Backup(store=Volume(claim="backups")), restore=Restore(store=Volume(claim=source), of="a/b"))
    claims = {each["name"]: each["persistentVolumeClaim"]["claimName"] for each in pod(of)["volumes"] if "persistentVolumeClaim" in each}
    assert sorted(claims.values()) == sorted({"backups", source})
    mounts = [(each["name"], mount) for each in pod(of)["containers"] for mount in each["volumeMounts"] if mount["name"] in claims]
    assert [(name, mount["mountPath"], claims[mount["name"]], mount.get("readOnly")) for name, mount in mounts] == [
        ("archive", backup.STORE_DIR, "backups", None),
        ("archive", backup.SOURCE_DIR, source, None),
    ]
    assert backup.egress(of) == []


def test_how_a_new_database_is_filled() -> None:
    patroni = json.loads(objects(spec(restore=FROM))["ConfigMap/postgres-config"]["data"]["patroni.json"])["bootstrap"]
    assert patroni["method"] == "restore"
    recovery = patroni["restore"]["recovery_conf"]
    assert recovery["recovery_target_lsn"] == "0/3000060"
    assert recovery["recovery_target_action"] == "promote"
    assert "archive_command" not in objects(spec(restore=FROM))["ConfigMap/postgres-config"]["data"]["postgresql.conf"]


@pytest.mark.parametrize(("of", "server", "folder"), [("shop/orders", "", "postgres/shop/orders"), ("cluster-example", "cluster-example", "postgres")])
def test_whose_archive_it_is(of: str, server: str, folder: str) -> None:
    found = options(spec(restore=Restore(store=BUCKET, of=of)))["restore"]
    assert (found["server"], found["store"]["folder"]) == (server, folder)


def test_before_a_transaction_is_without_it() -> None:
    found = backup.bootstrap(spec(restore=Restore(store=BUCKET, of="a/b", before_xid=742)))["restore"]["recovery_conf"]
    assert (found["recovery_target_xid"], found["recovery_target_inclusive"]) == ("742", "off")


def way(store: S3 | Gcs | AzureBlob) -> set[tuple[str, int]]:
    """Addresses and ports that a store adds to what the members may call."""
    without, found = (objects(spec(backup=each))["NetworkPolicy/postgres"]["spec"]["egress"] for each in (None, Backup(store=store)))
    assert found[: len(without)] == without
    return {
        (peer["ipBlock"]["cidr"], port["port"])
        for rule in found[len(without) :]
        for peer in rule.get("to", [{"ipBlock": {"cidr": ""}}])
        for port in rule["ports"]
    }


@pytest.mark.parametrize(
    ("store", "expected"),
    [
        (S3(credentials=KEYS), {("", 443), ("169.254.170.23/32", 80)}),
        (S3(credentials=KEYS, endpoint="https://minio.storage:9000"), {("", 9000)}),
        (S3(credentials=KEYS, endpoint="http://minio"), {("", 80)}),
        (Gcs(credentials=KEYS), {("", 443), ("169.254.169.252/32", 988), ("169.254.169.254/32", 80)}),
        (AzureBlob(credentials=KEYS), {("", 443)}),
        (AzureBlob(credentials=KEYS, endpoint="http://azurite:10000/devstoreaccount1"), {("", 10000)}),
    ],
)
def test_the_way_to_the_store_is_open(store: S3 | Gcs | AzureBlob, expected: set[tuple[str, int]]) -> None:
    """And to what gives the pods an identity in that cloud."""
    assert way(store) == expected


@pytest.mark.parametrize("kind", [S3, Gcs, AzureBlob])
def test_the_container_finds_every_kind_of_store(kind: type[S3 | Gcs | AzureBlob], tmp_path: Path) -> None:
    """From the ConfigMap alone, and from the Secret where the options say nothing."""
    for key in KEYS.keys:
        (tmp_path / key).write_text("made-up-key" if re.search("access-key|account-key|json", key) else "from-secret")
    declared = options(spec(backup=Backup(store=kind(credentials=KEYS, folder="a"))))["backup"]["store"]
    found = place(declared, tmp_path)
    assert found.folder == "a/sos-app/postgres"
    assert found.url.endswith("from-secret/a/sos-app/postgres")
    assert found.options()[:2] == ["--cloud-provider", declared["provider"]]
    assert "made-up-key" not in repr(found)
    (tmp_path / {S3: "s3-secret-access-key", Gcs: "gcs-service-account-json", AzureBlob: "azure-storage-account-key"}[kind]).write_text("rotated")
    assert place(declared, tmp_path) != found


def test_a_promotion_replaces_no_pod() -> None:
    """It must not depend on pods that start. And an agent that does not know the option finds nothing in Patroni's configuration that demotes a primary."""
    follows, promoted = objects(spec(**STANDBY)), objects(spec(**PROMOTED))
    assert follows["StatefulSet/postgres"] == promoted["StatefulSet/postgres"]
    for each in (follows, promoted):
        assert "standby_cluster" not in each["ConfigMap/postgres-config"]["data"]["patroni.json"]
    declared = [json.loads(each["ConfigMap/postgres-config"]["data"]["databases.json"])["standby"] for each in (follows, promoted)]
    assert declared[0]["cluster"]["restore_command"].endswith("fetch %f %p")
    assert declared[1] == {"losing": "region eu-1 is gone"}
    planned = spec(standby_of=evolve(STANDBY["standby_of"], promote=Promotion(after="7584000000000000001:0/50000A0")))
    assert backup.declared(planned) == {"standby": {"after": "7584000000000000001:0/50000A0"}}


def test_a_promoted_standby_cluster_that_is_made_anew_begins_with_all_that_was_saved() -> None:
    """And not with an empty database."""
    assert "method" not in json.loads(objects(spec(**STANDBY))["ConfigMap/postgres-config"]["data"]["patroni.json"])["bootstrap"]
    assert backup.bootstrap(spec(**PROMOTED))["method"] == "restore"
    assert [options(spec(**each))["restore"]["target"]["kind"] for each in (STANDBY, PROMOTED)] == ["follow", "latest"]


def test_a_standby_cluster_proves_no_backups() -> None:
    with_drill = Backup(store=BUCKET, drill=Drill())
    assert "CronJob/postgres-drill" not in objects(spec(backup=with_drill, **STANDBY))
    assert "CronJob/postgres-drill" in objects(spec(backup=with_drill, **PROMOTED))
