"""HaRedis as its users see it: one line gives everything, and what cannot work is refused with its fix."""

from __future__ import annotations

import json
import shlex
from datetime import timedelta
from typing import Any

from sos_constructs import (
    SECRETS,
    SOS,
    CertificateSecret,
    CertManager,
    Clients,
    Endpoint,
    HaRedis,
    PodOptions,
    PrometheusOperator,
    Resources,
    SecretCatalogue,
    SecretHandle,
    ServerCa,
    ServiceOptions,
    SosConfig,
    SosSecrets,
    redis_secret,
)
from sos_constructs.cli.app import app as command_line
from sos_constructs.core.quantities import MiB
from sos_constructs.engines.redis import Cache, PubSub
from sos_constructs.engines.redis.settings import computed
from sos_constructs.kube.pod_security.standard import violations

import pytest
import yaml
from typer.testing import CliRunner

from tests.conftest import Golden
from tests.engines.redis.example import install, manifests, one

PUBSUB_KEYS = {key: key.upper().replace("-", "_") for key in ("redis-pubsub-password", "redis-pubsub-replication-password")}
EVERYTHING: dict[str, Any] = {
    "instances": 5,
    "storage": "20Gi",
    "storage_template": "5Gi",
    "storage_class": "fast",
    "first_uid": 1000680000,
    "tls": CertManager(issuer="ca"),
    "allow_from": [Clients(pods={"app": "auth"}), Clients(addresses=("203.0.113.0/24",))],
    "monitoring": PrometheusOperator(interval=timedelta(seconds=15), dashboard=True),
    "parameters": {"notify-keyspace-events": "Ex", "databases": 32, "activedefrag": True},
    "pods": PodOptions(tolerations=({"key": "dedicated", "operator": "Exists"},)),
    "service": ServiceOptions(type="LoadBalancer", hosts=("redis.example.org",)),
}
SCENARIOS: dict[str, dict[str, Any]] = {
    "cache": {},
    "pubsub": {"name": "redis-pubsub", "purpose": PubSub(), "tls": None},
    "everything": EVERYTHING,
    "one": {"instances": 1, "size": "laptop"},
}


@pytest.mark.parametrize("name", SCENARIOS)
def test_golden(name: str, golden: Golden):
    golden(f"redis/{name}", [each for each in manifests(**SCENARIOS[name]) if "binaryData" not in each])


@pytest.mark.parametrize("name", SCENARIOS)
def test_pods_are_valid_under_pod_security_restricted(name: str):
    template = one(manifests(**SCENARIOS[name]), "StatefulSet", SCENARIOS[name].get("name", "redis"))["spec"]["template"]
    assert violations(template["metadata"], template["spec"], "restricted") == []
    for container in [*template["spec"]["containers"], *template["spec"]["initContainers"]]:
        assert container["securityContext"]["readOnlyRootFilesystem"]


def test_every_object_is_in_the_namespace_that_is_given_and_not_in_the_charts():
    assert {each["metadata"]["namespace"] for each in manifests(**EVERYTHING, namespace="shop")} == {"shop"}


def test_no_service_finds_a_pod_that_the_agents_have_not_labelled():
    made = manifests()
    labels = one(made, "StatefulSet")["spec"]["template"]["metadata"]["labels"]
    for name in ("redis-service", "redis-readonly-service"):
        selector = one(made, "Service", name)["spec"]["selector"]
        assert not selector.items() <= labels.items()
        assert {key: value for key, value in selector.items() if key != "role"}.items() <= labels.items()


def test_the_wait_before_the_stop_fits_into_the_grace_period():
    template = one(manifests(), "StatefulSet")["spec"]["template"]["spec"]
    hook = template["containers"][0]["lifecycle"]["preStop"]["exec"]["command"]
    assert int(hook[-1]) + 10 < template["terminationGracePeriodSeconds"]


def test_members_keep_data_only_where_it_is_meant_to_stay():
    def settings(**options: Any) -> dict[str, str]:
        name = options.get("name", "redis")
        return dict(json.loads(one(manifests(**options), "ConfigMap", f"{name}-config")["data"]["redis.json"])["settings"])

    assert settings()["appendonly"] == "yes"
    assert "volumeClaimTemplates" in one(manifests(), "StatefulSet")["spec"]
    messages = SCENARIOS["pubsub"]
    assert settings(**messages)["appendonly"] == "no"
    assert "volumeClaimTemplates" not in one(manifests(**messages), "StatefulSet", "redis-pubsub")["spec"]


@pytest.mark.parametrize("memory", [64 * MiB, 1024 * MiB])
@pytest.mark.parametrize("purpose", [Cache(), PubSub()])
def test_data_and_buffers_leave_a_quarter_of_the_memory(memory: int, purpose: Cache | PubSub):
    found = computed(purpose, memory, members=3)
    limits = shlex.split(found["client-output-buffer-limit"])
    replica = int(limits[limits.index("replica") + 1])
    assert int(found["maxmemory"]) + replica + int(found["repl-backlog-size"]) <= memory * 3 // 4


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"instances": 2}, "must be odd"),
        ({"instances": 9}, "from 1 to 7"),
        ({"name": "sessions"}, "lacks the keys sessions-password, sessions-replication-password"),
        ({"name": "redis-readonly"}, "must not end in -readonly"),
        ({"resources": Resources(memory_request="16Mi", memory_limit="32Mi")}, "at least 64Mi"),
        ({"name": "sessions"}, "SECRETS + redis_secret('sessions'), and take credentials=secrets['sessions-redis']"),
        ({"storage": "10GB"}, "storage='10GB' must be a positive Kubernetes quantity"),
        ({"purpose": PubSub(), "storage": "10Gi"}, "storage='10Gi' has no effect with purpose=PubSub()"),
        ({"storage": "1Gi"}, "at least twice resources.memory_limit='1Gi'"),
        ({"storage": "5Gi", "storage_template": "10Gi"}, "lets no claim shrink"),
        ({"parameters": {"maxmemory_policy": "x"}}, "did you mean 'maxmemory-policy'"),
        ({"parameters": {"requirepass": "x"}}, "passwords come from the credentials"),
        ({"parameters": {"tls-port": 1}}, "certificates come from the option tls"),
        ({"parameters": {"maxmemory": "1gb"}}, "it is half of resources.memory_limit"),
        ({"parameters": {"min-replicas-to-write": 3}}, "a primary that may have been replaced refuses writes by it"),
        ({"parameters": {"timeout": True}}, "parameters['timeout']=True must be a whole number, such as 0"),
        ({"parameters": {"databases": "many"}}, "parameters['databases']='many' must be a whole number, such as 16"),
        ({"parameters": {"appendfsync": "sometimes"}}, "parameters['appendfsync']='sometimes' must be one of everysec, always, no"),
        ({"parameters": {"slowlog-max-len": 9}}, "did you mean 'commandlog-slow-execution-max-len'"),
        ({"parameters": {"activedefrag": 1}}, "parameters['activedefrag']=1 must be one of yes, no"),
        ({"tls": CertificateSecret(plain_clients=True)}, "cannot serve TLS and plain text at one port"),
        ({"agent_image": "two words"}, "must be a reference"),
        ({"pods": PodOptions(labels={"role": "primary"})}, "role"),
        ({"size": "huge"}, "laptop"),
    ],
)
def test_what_cannot_work_is_refused(options: dict[str, Any], message: str):
    with pytest.raises(ValueError, match=r"^app/redis: ") as refused:
        install(**options)
    assert message in str(refused.value)


def test_a_further_installation_has_a_secret_of_its_own():
    chart, _ = install()
    secrets = SosSecrets(chart, "more", catalogue=SECRETS + redis_secret("sessions"))
    sessions = HaRedis(chart, "sessions", name="sessions", credentials=secrets["sessions-redis"])
    assert environment(sessions.grant(deployment())).keys() >= {"SESSIONS_HOST", "SESSIONS_PASSWORD"}
    assert SosSecrets(chart, "alone", catalogue=SecretCatalogue([redis_secret("redis")])).redis.name == "redis-credentials"


def test_a_setting_may_have_more_words_than_yes_and_no():
    assert manifests(parameters={"oom-score-adj": "relative", "enable-debug-command": "local"})


@pytest.mark.parametrize("environment", SOS.environments)
def test_the_configuration_takes_the_addresses_of_both(environment: str):
    chart, cache = install()
    messages = HaRedis(chart, "redis-pubsub", name="redis-pubsub", credentials=SecretHandle("redis-credentials", PUBSUB_KEYS), purpose=PubSub())
    config = SosConfig(chart, "config", environment=environment, redis=cache, redis_pubsub=messages)
    assert (config.value("REDIS_HOST"), config.value("REDIS_TLS_ENABLED")) == ("redis-service", True)
    assert (config.value("REDIS_PUBSUB_HOST"), config.value("REDIS_PUBSUB_TLS_ENABLED")) == ("redis-pubsub-service", True)
    assert config.setting("REDIS_HOST").layer == "wired"


def test_of_a_redis_elsewhere_the_configuration_says_about_tls_what_it_is_told():
    chart, plain = install(tls=None)
    told: list[tuple[Any, Any]] = [({}, "defaults"), ({"sslmode": "require"}, "wired"), ({"ca": ServerCa(secret="ca")}, "wired")]
    for number, (options, layer) in enumerate(told):
        elsewhere = Endpoint(primary_host="cache.example.org", port=6380, **options)
        setting = SosConfig(chart, f"config-{number}", prefix=f"c{number}", redis=elsewhere).setting("REDIS_TLS_ENABLED")
        assert (setting.value, setting.layer) == (True, layer)
    config = SosConfig(chart, "config", environment="development", redis=plain)
    assert (config.value("REDIS_TLS_ENABLED"), config.setting("REDIS_TLS_ENABLED").layer) == (False, "wired")


def test_the_command_line_makes_its_certificate():
    result = CliRunner().invoke(command_line, ["secrets", "generate", "--only", "redis-cache-tls", "--redis", "redis-cache", "--existing", "none"])
    assert result.exit_code == 0, result.output
    assert yaml.safe_load(result.stdout)["metadata"]["name"] == "redis-cache-tls"


# --- grant ------------------------------------------------------------------------------------------------------------


def deployment() -> dict[str, Any]:
    labels = {"app": "auth"}
    pod = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "auth", "image": "auth:1"}]}}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "auth"}, "spec": {"selector": {"matchLabels": labels}, "template": pod}}


def environment(workload: dict[str, Any]) -> dict[str, Any]:
    entries = workload["spec"]["template"]["spec"]["containers"][0]["env"]
    return {entry["name"]: entry.get("value", entry.get("valueFrom")) for entry in entries}


def test_a_workload_gets_host_port_password_and_ca():
    _, redis = install()
    found = environment(redis.grant(deployment()))
    assert found["REDIS_HOST"] == "redis-service"
    assert found["REDIS_PASSWORD"] == {"secretKeyRef": {"name": "redis-credentials", "key": "redis-password"}}
    assert found["REDIS_CA_FILE"] == "/etc/sos/redis-ca/ca.crt"


def test_a_workload_may_have_a_uri_and_only_replicas():
    _, redis = install(tls=None)
    assert environment(redis.grant(deployment(), dsn="REDIS_URL", readonly=True))["REDIS_URL"] == "redis://:$(REDIS_PASSWORD)@redis-readonly-service:6379/0"


def test_a_grant_opens_the_policy_where_not_everybody_may_connect():
    _, redis = install(allow_from=[])
    redis.grant(deployment())
    assert ("NetworkPolicy", "redis.ingress.deployment.auth") in redis.objects


def test_a_single_member_has_no_replicas_to_read_from():
    _, redis = install(instances=1)
    with pytest.raises(ValueError, match="instances=3"):
        redis.grant(deployment(), readonly=True)


@pytest.mark.parametrize(
    ("options", "missing"),
    [
        ({}, set()),
        ({"tls": None}, {"CertificateEnds"}),
        ({"purpose": PubSub()}, {"VolumeFull", "CannotPersist"}),
        ({"instances": 1}, {"TwoPrimaries", "MemberMissing", "ReplicaBehind", "SentinelDown", "RolloutStuck"}),
    ],
)
def test_alerts_are_about_what_an_installation_has(options: dict[str, Any], missing: set[str]):
    operator = PrometheusOperator(dashboard=True)
    found = [one(manifests(monitoring=operator, **chosen), "PrometheusRule") for chosen in ({}, options)]
    everything, here = ({rule["alert"] for group in each["spec"]["groups"] for rule in group["rules"]} for each in found)
    assert everything - here == {f"SosRedis{name}" for name in missing}


def test_the_dashboard_is_found_and_names_the_installation():
    made = one(manifests(monitoring=PrometheusOperator(dashboard=True, labels={"team": "sos"})), "ConfigMap", "redis-dashboard")
    assert made["metadata"]["labels"].items() >= {"grafana_dashboard": "1", "team": "sos"}.items()
    (text,) = made["data"].values()
    assert json.loads(text)["title"] == "Redis sos-app/redis"


def test_a_replica_without_the_primarys_data_leaves_its_service_at_the_first_look():
    server = one(manifests(), "StatefulSet")["spec"]["template"]["spec"]["containers"][0]
    assert (server["name"], server["readinessProbe"]["failureThreshold"]) == ("redis", 1)


def test_only_the_agent_talks_to_the_api_server():
    pod = one(manifests(), "StatefulSet")["spec"]["template"]["spec"]
    with_token = [each["name"] for each in pod["containers"] if "token" in {mount["name"] for mount in each["volumeMounts"]}]
    with_passwords = [each["name"] for each in pod["containers"] if "credentials" in {mount["name"] for mount in each["volumeMounts"]}]
    assert (with_token, with_passwords) == (["agent"], ["agent"])


def test_the_agents_replace_pods_and_nobody_else():
    spec = one(manifests(), "StatefulSet")["spec"]
    assert (spec["updateStrategy"], spec["podManagementPolicy"]) == ({"type": "OnDelete"}, "Parallel"), "no ordinal may wait for another"
    budget = one(manifests(), "PodDisruptionBudget")["spec"]
    assert (budget["maxUnavailable"], budget["unhealthyPodEvictionPolicy"]) == (1, "AlwaysAllow")


def test_only_what_valkey_reads_at_its_start_replaces_pods():
    def checksum(**parameters: int | str) -> str:
        template = one(manifests(parameters=parameters), "StatefulSet")["spec"]["template"]
        return str(template["metadata"]["annotations"]["sos-constructs/restart-checksum"])

    assert checksum(**{"notify-keyspace-events": "Ex"}) == checksum() != checksum(databases=32)
