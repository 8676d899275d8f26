"""The alerts of HaRedis, as data.

Words with ``$`` are filled in for one installation. In an expression: ``$cluster`` and ``$volumes``, label matchers of its pods and volumes; ``$members``,
their number; ``$renewal``, the time before a certificate's end at which it is to be renewed. In ``act``: ``$name``, ``$namespace`` and ``$certificate``.

Series come from the agents (``redis_*``, ``sos_agent_*``) and the kubelet (``kubelet_*``). A member's series disappear with the member. So an alert that must
survive this uses ``absent`` or a count.
"""

from __future__ import annotations

from sos_constructs.observe.alerts import Alert

_LOG = "kubectl -n sos-app logs redis-0 -c agent --tail=20"
_PODS = "kubectl -n sos-app get pods -l app.kubernetes.io/instance=redis -L role"
_RECORD = "kubectl -n sos-app get configmap redis-members -o yaml"

AVAILABILITY = (
    Alert(
        name="SosRedisNoPrimary",
        expr="absent(redis_primary{$cluster} == 1)",
        lasting="1m",
        severity="critical",
        summary="No member leads: nobody can write",
        description="Nobody can write. Two of three members are gone, or no member that runs has the data.",
        look=(_PODS, _LOG, _RECORD),
        act=(
            "Bring back the missing members: look at pods, nodes and volumes.",
            "All members wait, and say that their volumes are empty: a member with data is missing. Bring it back.",
            "Its volume is lost for good, and you accept an empty Redis: delete that pod's claim and the pod.",
        ),
    ),
    Alert(
        name="SosRedisTwoPrimaries",
        expr="sum(redis_primary{$cluster}) > 1",
        lasting="1m",
        severity="critical",
        summary="{{ $value }} members say that they lead",
        description="A primary was cut off, and does not know its successor. It refuses writes now. What it took before that is lost.",
        look=(_PODS, _RECORD),
        act=("Find out why the pods cannot reach each other: the node, the network plugin or a NetworkPolicy. The older primary then becomes a replica.",),
        needs=("replicas",),
    ),
    Alert(
        name="SosRedisMemberMissing",
        expr="(count(redis_up{$cluster} == 1) or vector(0)) < $members",
        lasting="10m",
        severity="warning",
        summary="Only {{ $value }} of the members run",
        description="The next failure may leave no majority. Then nobody can write.",
        look=(_PODS, _LOG),
        act=("The events of the missing pod say why it does not start, or the logs of its containers `check`, `agent` and `redis`.",),
        needs=("replicas",),
    ),
    Alert(
        name="SosRedisReplicaBehind",
        expr="redis_up{$cluster} == 1 and redis_in_sync{$cluster} == 0",
        lasting="10m",
        severity="warning",
        summary="{{ $labels.pod }} does not have the primary's data",
        description="This member serves no reads, and cannot take over.",
        look=("kubectl -n sos-app logs redis-0 -c redis --tail=20", _LOG),
        act=(
            "The log of the container `redis` says why copying fails.",
            "The primary closes the connection because of its output buffer: raise `resources.memory_limit`. The buffer grows with it.",
        ),
        needs=("replicas",),
    ),
)

CAPACITY = (
    Alert(
        name="SosRedisMemoryFull",
        expr="redis_memory_used_bytes{$cluster} / redis_memory_max_bytes{$cluster} > 0.9 and increase(redis_evicted_keys_total{$cluster}[10m]) == 0",
        lasting="10m",
        severity="warning",
        summary="{{ $labels.pod }} uses {{ $value | humanizePercentage }} of the memory for data",
        description="At 100 % a cache removes keys, as it should. An instance that may remove none refuses writes.",
        look=("kubectl -n sos-app exec redis-0 -c agent -- python3 -m agent info memory",),
        act=("Let keys expire, or raise `resources.memory_limit`.",),
    ),
    Alert(
        name="SosRedisClientsCutOff",
        expr="increase(redis_client_output_buffer_limit_disconnections_total{$cluster}[10m]) > 0",
        lasting="0m",
        severity="warning",
        summary="{{ $labels.pod }} has disconnected clients that read too slowly",
        description="A subscriber reads too slowly, and was disconnected. It loses the messages until it returns.",
        look=("kubectl -n sos-app exec redis-0 -c agent -- python3 -m agent info clients",),
        act=(
            "Make the subscriber faster, or let several share the work.",
            "Otherwise raise `client-output-buffer-limit` in `parameters`.",
        ),
    ),
    Alert(
        name="SosRedisConnectionsRefused",
        expr="increase(redis_rejected_connections_total{$cluster}[10m]) > 0",
        lasting="0m",
        severity="warning",
        summary="{{ $labels.pod }} refuses connections",
        description="`maxclients` connections are open. New clients are refused.",
        look=("kubectl -n sos-app exec redis-0 -c agent -- python3 -m agent info clients",),
        act=(
            "A client opens connections and closes none: restart it.",
            "Otherwise raise `maxclients` in `parameters`.",
        ),
    ),
    Alert(
        name="SosRedisVolumeFull",
        expr="kubelet_volume_stats_available_bytes{$volumes} / kubelet_volume_stats_capacity_bytes{$volumes} < 0.15",
        lasting="5m",
        severity="critical",
        summary="The volume {{ $labels.persistentvolumeclaim }} has {{ $value | humanizePercentage }} left",
        description="When the volume is full, the member refuses writes.",
        look=("kubectl -n sos-app get pvc -l app.kubernetes.io/instance=redis",),
        act=("Raise `storage`, and give the old size as `storage_template`. The storage class needs `allowVolumeExpansion`.",),
        needs=("a volume",),
    ),
    Alert(
        name="SosRedisCannotPersist",
        expr="redis_aof_last_write_status{$cluster} == 0 or redis_aof_last_bgrewrite_status{$cluster} == 0",
        lasting="5m",
        severity="critical",
        summary="{{ $labels.pod }} cannot write its data to the volume",
        description="After a failed write to its volume, the member refuses writes. If only rewriting fails, the file grows until the volume is full.",
        look=("kubectl -n sos-app logs redis-0 -c redis --tail=20",),
        act=("The log says why. Usually the volume is full or read-only.",),
        needs=("a volume",),
    ),
)

AGENT = (
    Alert(
        name="SosRedisAgentFailing",
        expr='sos_agent_reconcile_success{$cluster,step!="rolling"} == 0',
        lasting="10m",
        severity="warning",
        summary="The agent in {{ $labels.pod }} cannot finish {{ $labels.step }}",
        description=(
            "While the step `labels` fails, the Service does not follow a new primary. While another fails, changed passwords, settings "
            "or certificates do not arrive."
        ),
        look=(_LOG,),
        act=("The agent's log has the reason. Correct that; the agent tries again by itself.",),
    ),
    Alert(
        name="SosRedisSentinelDown",
        expr="redis_up{$cluster} == 1 and redis_sentinel_up{$cluster} == 0",
        lasting="5m",
        severity="warning",
        summary="The Sentinel of {{ $labels.pod }} does not answer",
        description="When two Sentinels are gone, nobody replaces a lost primary.",
        look=("kubectl -n sos-app logs redis-0 -c sentinel --tail=20",),
        act=(
            "The log of the container `sentinel` says why. It starts again by itself.",
            "If it does not, delete the pod.",
        ),
        needs=("replicas",),
    ),
    Alert(
        name="SosRedisRolloutStuck",
        expr='sos_agent_reconcile_success{$cluster,step="rolling"} == 0',
        lasting="1m",
        severity="warning",
        summary="A rolling update of the members has made no progress for ten minutes",
        description="A new pod does not work yet, so no other pod is replaced. The others serve as before.",
        look=(_PODS, _LOG),
        act=(
            "The step `rolling` in the log of the primary's agent names the pod. Its events and logs say why it does not work.",
            "The new version is at fault: apply the manifests of the version before.",
        ),
        needs=("replicas",),
    ),
    Alert(
        name="SosRedisCertificateEnds",
        expr="sos_agent_certificate_expiry_timestamp_seconds{$cluster} - time() < $renewal / 2",
        lasting="1h",
        severity="warning",
        summary="The certificate of {{ $labels.pod }} ends in {{ $value | humanizeDuration }}",
        description="When the certificate has ended, clients that verify it cannot connect.",
        look=(_LOG,),
        act=(
            "Renew the Secret `$certificate`. No pod needs a restart.",
            "From cert-manager: the events of the Certificate say why it was not renewed.",
        ),
        needs=("a certificate",),
    ),
)

GROUPS = {"availability": AVAILABILITY, "capacity": CAPACITY, "agent": AGENT}
"""Alerts by rule group."""
