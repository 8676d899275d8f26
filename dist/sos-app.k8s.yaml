apiVersion: v1
kind: Namespace
metadata:
  labels:
    app.kubernetes.io/component: namespace
    app.kubernetes.io/instance: sos-app
    app.kubernetes.io/name: sos-foundation
    app.kubernetes.io/part-of: sos-app
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/audit-version: latest
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
    pod-security.kubernetes.io/warn: restricted
    pod-security.kubernetes.io/warn-version: latest
  name: sos-app
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  labels:
    app.kubernetes.io/component: scheduling
    app.kubernetes.io/instance: sos-app
    app.kubernetes.io/name: sos-foundation
    app.kubernetes.io/part-of: sos-app
  name: sos-app-critical
value: 1000000
globalDefault: false
description: "Taking in and dispatching an emergency: must run when little else can."
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  labels:
    app.kubernetes.io/component: scheduling
    app.kubernetes.io/instance: sos-app
    app.kubernetes.io/name: sos-foundation
    app.kubernetes.io/part-of: sos-app
  name: sos-app-high
value: 100000
globalDefault: false
description: "What the emergency path stands on: databases, caches, message brokers."
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  labels:
    app.kubernetes.io/component: scheduling
    app.kubernetes.io/instance: sos-app
    app.kubernetes.io/name: sos-foundation
    app.kubernetes.io/part-of: sos-app
  name: sos-app-normal
value: 10000
globalDefault: false
description: User-facing services that people can wait a minute for.
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  labels:
    app.kubernetes.io/component: scheduling
    app.kubernetes.io/instance: sos-app
    app.kubernetes.io/name: sos-foundation
    app.kubernetes.io/part-of: sos-app
  name: sos-app-low
value: -5
globalDefault: false
description: "Batch work, reports, clean-up: the first to go when nodes are full."
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: network
    app.kubernetes.io/instance: sos-app
    app.kubernetes.io/name: sos-foundation
    app.kubernetes.io/part-of: sos-app
  name: default-deny-ingress
  namespace: sos-app
spec:
  podSelector: {}
  policyTypes:
    - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: network
    app.kubernetes.io/instance: sos-app
    app.kubernetes.io/name: sos-foundation
    app.kubernetes.io/part-of: sos-app
  name: allow-dns-egress
  namespace: sos-app
spec:
  podSelector:
    matchLabels:
      sos-app/egress: restricted
  policyTypes:
    - Egress
  egress:
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
          podSelector:
            matchLabels:
              k8s-app: kube-dns
      ports:
        - protocol: UDP
          port: 53
        - protocol: TCP
          port: 53
    - to:
        - ipBlock:
            cidr: 169.254.20.10/32
        - ipBlock:
            cidr: 169.254.169.254/32
      ports:
        - protocol: UDP
          port: 53
        - protocol: TCP
          port: 53
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: postgres-config
  namespace: sos-app
data:
  databases.json: |
    {
      "databases": [
        {
          "extensions": [],
          "name": "auth",
          "owner": "auth",
          "sql": ""
        },
        {
          "extensions": [],
          "name": "users",
          "owner": "users",
          "sql": ""
        },
        {
          "extensions": [],
          "name": "emergency",
          "owner": "emergency",
          "sql": ""
        },
        {
          "extensions": [],
          "name": "medical",
          "owner": "medical",
          "sql": ""
        },
        {
          "extensions": [],
          "name": "devices",
          "owner": "devices",
          "sql": ""
        }
      ],
      "roles": [
        {
          "name": "postgres",
          "password_key": "postgres-password",
          "username_key": "postgres-username"
        },
        {
          "name": "standby",
          "password_key": "replication-password",
          "username_key": "replication-username"
        },
        {
          "name": "rewind",
          "password_key": "rewind-password",
          "username_key": "rewind-username"
        },
        {
          "logins": "dated",
          "member_of": "pg_monitor",
          "name": "monitoring",
          "password_key": "monitoring-password",
          "username_key": "monitoring-username"
        },
        {
          "logins": "dated",
          "name": "auth",
          "password_key": "auth-db-password",
          "username_key": "auth-db-username"
        },
        {
          "logins": "dated",
          "name": "users",
          "password_key": "users-db-password",
          "username_key": "users-db-username"
        },
        {
          "logins": "dated",
          "name": "emergency",
          "password_key": "emergency-db-password",
          "username_key": "emergency-db-username"
        },
        {
          "logins": "dated",
          "name": "medical",
          "password_key": "medical-db-password",
          "username_key": "medical-db-username"
        },
        {
          "logins": "dated",
          "name": "devices",
          "password_key": "devices-db-password",
          "username_key": "devices-db-username"
        }
      ]
    }
  passwd: |
    root:x:0:0:root:/:/sbin/nologin
    postgres:x:101:103:PostgreSQL:/tmp:/bin/sh
    nobody:x:65534:65534:exporter:/:/sbin/nologin
  patroni.json: |
    {
      "bootstrap": {
        "dcs": {
          "failsafe_mode": true,
          "loop_wait": 3,
          "maximum_lag_on_failover": 1048576,
          "postgresql": {
            "parameters": {
              "max_connections": "200",
              "max_locks_per_transaction": "64",
              "max_prepared_transactions": "0",
              "max_replication_slots": "10",
              "max_wal_senders": "10",
              "max_worker_processes": "8",
              "track_commit_timestamp": "off",
              "wal_keep_size": "512MB",
              "wal_level": "replica",
              "wal_log_hints": "on"
            },
            "use_pg_rewind": true,
            "use_slots": true
          },
          "primary_start_timeout": 60,
          "retry_timeout": 5,
          "synchronous_mode": "quorum",
          "synchronous_mode_strict": false,
          "synchronous_node_count": 1,
          "ttl": 20
        },
        "initdb": [
          {
            "encoding": "UTF8"
          },
          {
            "locale": "en_US.UTF-8"
          },
          "data-checksums"
        ]
      },
      "kubernetes": {
        "follower_label_value": "replica",
        "labels": {
          "app.kubernetes.io/instance": "postgres",
          "app.kubernetes.io/name": "postgres"
        },
        "leader_label_value": "primary",
        "role_label": "role",
        "scope_label": "patroni-scope",
        "standby_leader_label_value": "standby-leader",
        "use_endpoints": false
      },
      "log": {
        "level": "INFO"
      },
      "postgresql": {
        "basebackup": [
          "checkpoint=fast"
        ],
        "before_stop": "sh -c '[ -e /run/sos/hurry ] || { cd /opt/sos && exec python3 -B -m agent.before_stop /run/sos/patroni.yml; }'",
        "bin_dir": "/usr/lib/postgresql/15/bin",
        "custom_conf": "/etc/sos/config/postgresql.conf",
        "data_dir": "/pgdata/data",
        "listen": "*:5432",
        "parameters": {
          "unix_socket_directories": "/var/run/postgresql"
        },
        "pg_hba": [
          "local all postgres peer map=sos",
          "local all monitoring peer map=sos",
          "local \"auth\" +\"auth\" scram-sha-256",
          "local \"users\" +\"users\" scram-sha-256",
          "local \"emergency\" +\"emergency\" scram-sha-256",
          "local \"medical\" +\"medical\" scram-sha-256",
          "local \"devices\" +\"devices\" scram-sha-256",
          "host replication standby all scram-sha-256",
          "host postgres rewind all scram-sha-256",
          "host all postgres,standby,rewind all reject",
          "host \"auth\" +\"auth\" all scram-sha-256",
          "host \"users\" +\"users\" all scram-sha-256",
          "host \"emergency\" +\"emergency\" all scram-sha-256",
          "host \"medical\" +\"medical\" all scram-sha-256",
          "host \"devices\" +\"devices\" all scram-sha-256",
          "host postgres,\"auth\",\"users\",\"emergency\",\"medical\",\"devices\" +monitoring all scram-sha-256"
        ],
        "pg_ident": [
          "sos postgres postgres",
          "sos nobody monitoring"
        ],
        "pgpass": "/run/sos/pgpass",
        "use_unix_socket": true
      },
      "restapi": {
        "listen": "*:8008"
      },
      "scope": "postgres-patroni",
      "tls": {
        "pg_hba": [
          "local all postgres peer map=sos",
          "local all monitoring peer map=sos",
          "local \"auth\" +\"auth\" scram-sha-256",
          "local \"users\" +\"users\" scram-sha-256",
          "local \"emergency\" +\"emergency\" scram-sha-256",
          "local \"medical\" +\"medical\" scram-sha-256",
          "local \"devices\" +\"devices\" scram-sha-256",
          "hostssl replication standby all scram-sha-256",
          "hostssl postgres rewind all scram-sha-256",
          "host all postgres,standby,rewind all reject",
          "hostssl \"auth\" +\"auth\" all scram-sha-256",
          "hostssl \"users\" +\"users\" all scram-sha-256",
          "hostssl \"emergency\" +\"emergency\" all scram-sha-256",
          "hostssl \"medical\" +\"medical\" all scram-sha-256",
          "hostssl \"devices\" +\"devices\" all scram-sha-256",
          "hostssl postgres,\"auth\",\"users\",\"emergency\",\"medical\",\"devices\" +monitoring all scram-sha-256"
        ]
      }
    }
  postgresql.conf: |
    # PostgreSQL 15 settings of this cluster. The agent has them reloaded when this file changes; those marked (restart) need new pods,
    # which a new checksum in the pod template brings.

    # Connections
    superuser_reserved_connections = 5  # (restart) Patroni, the agent and a human at the terminal when clients use up the rest
    password_encryption = 'scram-sha-256'  # the only method that pg_hba accepts
    tcp_keepalives_idle = 30s  # a vanished client frees its connection after about a minute instead of two hours
    tcp_keepalives_interval = 10s  # see tcp_keepalives_idle
    tcp_keepalives_count = 3  # see tcp_keepalives_idle

    # Memory
    shared_buffers = 512MB  # (restart) requirement; a quarter of RAM (PostgreSQL manual, resource consumption)
    effective_cache_size = 2GB  # requirement; half of the limit (PostgreSQL wiki: the conservative setting)
    work_mem = 4MB  # (RAM - shared_buffers) / (3 * (max_connections + workers)), at least 4MB (pgtune)
    maintenance_work_mem = 128MB  # RAM / 16, at most 2GB (pgtune)
    huge_pages = off  # (restart) pods see them only when they request them; 'try' crashes where the node has some and the pod has none
    dynamic_shared_memory_type = posix  # (restart) /dev/shm is a volume of 256Mi, counted in the memory limit

    # Write-ahead log and checkpoints
    wal_compression = on  # pglz: every build has it; full-page images shrink
    min_wal_size = 1GB  # 1GB (pgtune, web), at most 2 % of the volume, at least two segments
    max_wal_size = 4GB  # 4GB (pgtune, web), at most 10 % of the volume
    checkpoint_timeout = 10min  # fewer full-page images than with 5min; a crash fails over instead of waiting for recovery
    checkpoint_completion_target = 0.9  # spread the writes (PostgreSQL's own default since 14)

    # Replication
    max_slot_wal_keep_size = 10GB  # 20 % of the volume: a dead standby's slot must not fill the disk
    wal_sender_timeout = 5s  # a silent standby is noticed at once and not after 60 s, so commits go on (CloudNativePG)
    wal_receiver_timeout = 5s  # the same seen from the standby (CloudNativePG)
    wal_retrieve_retry_interval = 500ms  # commits wait for a standby: it asks a restarted primary again after half a second, not after 5 s
    hot_standby_feedback = on  # long reads on postgres-readonly-service are not cancelled by vacuum; costs bloat while they run

    # Queries
    random_page_cost = 1.1  # solid-state storage (pgtune)
    effective_io_concurrency = 200  # solid-state storage (pgtune)
    default_statistics_target = 100  # PostgreSQL's default (pgtune, web)
    max_parallel_workers = 2  # the CPU limit (pgtune)
    max_parallel_workers_per_gather = 1  # half of the CPU limit, at most 4 (pgtune)
    jit = off  # short queries pay more for compiling than they win (pgtune, web)
    shared_preload_libraries = 'pg_stat_statements'  # (restart) which queries cost most; adding it later would need a restart

    # Autovacuum
    autovacuum = on  # requirement
    autovacuum_max_workers = 3  # (restart) PostgreSQL's default
    autovacuum_naptime = 30s  # twice as often as the default: small hot tables (locations, device states) bloat quickly
    autovacuum_vacuum_scale_factor = 0.05  # at 5 % dead rows instead of 20 %
    autovacuum_analyze_scale_factor = 0.02  # at 2 % changed rows instead of 10 %
    autovacuum_vacuum_cost_limit = 1000  # solid-state storage takes it; five times the default of 200

    # Logging
    logging_collector = on  # (restart) PostgreSQL writes its JSON log through it only
    log_destination = jsonlog  # one JSON object per event
    log_directory = '/tmp/log'  # named pipes, which the container's first process reads: nothing is kept on a disk
    log_filename = 'postgres.log'  # the pipes' name; the collector writes postgres.json beside it
    log_rotation_age = 0  # a pipe is never full
    log_rotation_size = 0  # see log_rotation_age
    log_line_prefix = '%m [%p] %q%u@%d/%a '  # of the lines before the collector runs; the container's first process reads them
    log_min_duration_statement = 1s  # requirement: queries over 1 s
    log_connections = on  # requirement
    log_disconnections = on  # requirement: the other half of it, with the session's length
    log_checkpoints = on  # requirement
    log_lock_waits = on  # who waits for a lock for longer than deadlock_timeout
    log_temp_files = 10MB  # sorts that spill
    log_autovacuum_min_duration = 1s  # what autovacuum does to large tables
    log_parameter_max_length_on_error = 0  # bind values may be patient data and stay out of the log
    log_parameter_max_length = 0  # bind values may be patient data and stay out of the log

    # Locale
    lc_messages = 'en_US.UTF-8'  # requirement
    lc_monetary = 'en_US.UTF-8'  # requirement
    lc_numeric = 'en_US.UTF-8'  # requirement
    lc_time = 'en_US.UTF-8'  # requirement
    TimeZone = UTC  # requirement
    log_timezone = UTC  # requirement

    # Sockets
    unix_socket_directories = '/var/run/postgresql'  # (restart) shared with the agent and the exporter, which log in by peer

    # The same on every member: Patroni takes these from its store (postgresql.parameters in `patronictl show-config`), where the agent
    # keeps them as declared. Listed here for the reader; a value in this file would be ignored.
    #   max_connections = 200
    #   max_locks_per_transaction = 64
    #   max_prepared_transactions = 0
    #   max_replication_slots = 10
    #   max_wal_senders = 10
    #   max_worker_processes = 8
    #   track_commit_timestamp = off
    #   wal_keep_size = 512MB
    #   wal_level = replica
    #   wal_log_hints = on
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    argocd.argoproj.io/sync-options: PruneLast=true
    sos-constructs/agent-digest: sha256:1159048b05fda277e226f6327f870fb7699ee6bbc1ad30409d7c50047a93fd89
    sos-constructs/version: 0.1.0
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: postgres-agent-1159048b05
  namespace: sos-app
immutable: true
binaryData:
  agent.zip: UEsDBBQAAAAIAAAAIQAte78yCAAAAAoAAAARAAAAYWdlbnQvX19pbml0X18ucHkrSCwu5gIDAFBLAwQUAAAACAAAACEA/ebqL+4IAAC3GQAAEQAAAGFnZW50L19fbWFpbl9fLnB5lRjLcts48q6vQPFETTFcJ3NTlaZWY8tZVfwqSTN7UKlYEAlZGFMAlwDteOL8+3bjRVKSlYkPFtHoB9DvxmAAf9ta7kmWbRvd1CzLCN9XstaECiE11VwKNRg4mFT+S/FHQcuweg0belczWnDxGAB8z6yMXJYlyw3HlG5yL+iSliXdlA6poJrmJVWKKY8QQBZj24hcS1mG/YrWmsNhzK6FlXzjd+1PtpdF42UEnLTRvPSIWy6KTFUst0gV1bsOmwdY2g39WrVnu67pni0BkpBbIwG/nU6VVFkOl9V1k2uV1o1AXaTUqsBzmNjlWZItL1uRVwyUUbNiWteyPkv21GxYRiseVCGyShZnSUr56LG/CPkijJCEADghir5mVGVbXiudVbXMmVIJeZF1oX7AU1ae6exuOZ3/OblJyLwRggHrJ8aqs+R7pmueh+vf2iUch9XP7CzlsyybPfOETIDaHs9TwGWegqT/4sLZMs1LzoQOe5d26TbZV5Y3WtbBIx+z3Ya6zZ2UTyqtILaUbhVRMupPn3JRNS3rF6rzXVbK/Clx32A0L6mry8uyUZrVNwBKyAK1Yb4d5p7tN6xutYarhDx4+6fg37UUvOsfC4j3xksC1pXqnhZjurOV0jrf8eeg3old9lByBpG55TnVrfvOmWAvPlo9nhRb/tjUJt14xJoBOAfPzzABbChkhKQD3LsbtRBQb80QIApW9/iDI7M6U/8Lsf47U7zon7WClAJINfwPMW9Ac1n2MWumNKSczo3sGo2gdcmKPjZkPVBdQLbLHgp4IaP7DtLCAxzaM2cvvbAcDBbLyd3VYjm7uSFj8uvFRXoBqfw/9/dfFrCOow3bSudxUUIi8NX6Nc2yPYUckLUQTZ+YBL+JhkB99cdyNkVyEPo3E4rp+FtkPBAJ0CHxF50Rf7dM5Mxs0A0rVfQdWEwul7P7O3uCmnHBMS/zvw2a05qRtFhOHxYjUvBcr+DySagBqzRNE3InBVuvgcu3KJg+Gvk8H592jEaggcfWsvFwCCKtiwDlodd8hzMUbEtQHTEkBcgSEMwjUnJlDrQekg+/QbrUo8GAwB/fkoC1Gn2Eo43JKjIhHK2hUhYQIB1GQ9z/NDKk+HcqccbDsG34xDY5x3BuLDUts9XH9bDFrRlUaUEuDMCF+NhFdxywgNEYIj2WKmXimUOcr6KH+6vsbnI7jdYJOQVfPEwuT27OHqL1MAm8baxmBa/H5qBd9MX9Iru8v7uefc6uZvM+GVQsuA7YT52hnU+vpnfL2eRmccTApej3ied/AOXt9IhQgeMybegOSRb3l1+mS0uRDFoKyIMnBaWPEBOWcjlZWlF9hR0fpKuDTjo8o4TpfDm7nl2CAK8FdMDTe+CkHfkEApGZ8LFCh0feaz3Xpsho3booJIN2YR0NUWLrYq3/sa85qw56EEIVYfjR5wA9QxwZuA1/IxLKtq5jA+14dcezPwYgJDCCtROvaBJbn32vr4u3UfoNkb+DhCyraP5EH6GZbUWAEraUY+rNMOGREaQ5CuGIQATEwz77LnKKPQoG7p4rdqSSXkie0HUjuoqGZexLFySYI+tPPkMAZA/382X0btyfTkc7yEMml9uM1Ekgo09HoDVq1VX19M/p/PfFP05XR67SY7PqClmHq/7Sgj+N1kf+1Paa7zhTVaOymO1GsR0ew8wBhRN8qv6BH/VUZ/lEjQL3gIryqndS/Eo+7AmshXZe/wZGejNZmVzPbqZvXrNkwx65eINBgasdWd5/md695RTKYBm9cygn+5OrN63xR6EjQy8eoSuYmoOxOxqYP6RHIqzhcSYaSwaI4OFbHDtG7fRB3gxlh4W/PfhXxr5yHV8MLUs7uaX2J3arxewz9OW3iRFmj257WOxboe56r087Wdii+Wlm7AcZjxmSKPkXiRxW+peSAnTl+gTLoReWR1EZUMJ2Jy6vPZqLyaMoD/nQ1Us7SYz9EBH7c6mdfAEnjVdekoGsPb+W18oHpZk+4r0fRtCKqD0KPQbdQlc+bhs0S/CELg6ijat7JUGhTgXY0F0T3N/OzxidbTmPffPlO6DuiGD4dqtM7Fu0PjYCT2L7Rq6dIGKLhcPGUw/VtXpJd/ToIjv+6Qvl2hF20mp4GkiX5ivWOI/pMXgYo6A9WKlxyBhBtb9YOmiMCsr2UoyXdcOGqekm41DhvJl+LA6TuRcWebKoI9DDzkmszfSKrrSyg2yMZkQPYNXQGLJdozFNx5tyzfaQStddFimtKsg6sWMTmSmmY72j+UbZIWPshg3T6kJz/SrysZ+uh8NzEvz8AkL86BL/LI8wsqDj+G8fTsfM8AVBPDKsJ7RR7B8KsSNZlHQGMbhtMLmLIV2qXnk1nDiML2CsC//OEEed5stc3EyhPoC7k+pPq9NOdMjUfv20Mt0kjYnRfv00B/vSAQzcI0dmAY7IJABwVY/tZ7qS7jcFJWGUzpR5ABjZWjIITRwXW4k9nKmR+GGchhXwmcuCjU81yLaPuZp9ni6WSBL5s5gXlrF9XDlMg91e+hyrhNhZ1bHcQXQQjNEz/aziurHPC2MiNz57n2xup+YHUU/3IkZ9qZCaxebxy7WzIYN0GELJeJc2ik5Q+DJg7YyZw1m8z6Z1hbSWDThCSF7hngnxZg2g1Nq3lea93/Jo4cZIh5ydrfBRMe50pubdTJWQVOPgq67dOSjl2Jy0j6SuZXETtmuU+k19lIZybM6iDpp7k/f9q+2PsdtmwHVjpu4cNWTuwqP2pVGYZss8VGCVG7XPFSv3Dghj87aUVLtLrfHljusuotnG6XrzF8v12iGCMx70bbZXQG3agAjqt8E6MieIndjU1LWeYYKd/Pse9qVYImzivbAnG5sK7fTQzxlH+ghZwT4PHp7VUR+eYmuebj58O4jw71E4YOFmyBgrq6zBSHigf4fX/tg+Q9niOzAgsvCuPHINsnkZN7YZ+Mm9Paq7Xz/c/cXMPbr8bL9tzwR2OTpl108DXez304JjfTs2QMAYuvDD4BkMwHWzDDWSZTi+ReFtzgY6DhKmbTdPVLgCJT/DKIf95/8BUEsDBBQAAAAIAAAAIQByEgIeFwEAALECAAAQAAAAYWdlbnQvYWN0aW9ucy5weaWSwUrEMBCG73mK0NMuFB+gUNCLF1EEFQ/LUqbp1A07m5RkurLiw5smm9KD2IO55c83//yZRIje2ZNsmn7k0WHTSH0arGMJxlgG1tZ4kRhliVBF5QZalcFHGAZtPhLTAYMi8B59Pp+lUvYaqUsgX6aizLyZ4CqEuJ3hTaC+0NSvbsStiJJ8BlaHKmAyrAH4UEnPLm3P6HzwWCiLC1Q55C6clhMiv+WTNbiXdQq16bCHkbjpQbF1l7rTirfRh6BF+p+FQ/DXbIEuiuSLZ6RZ+wRngnshVqfwgnyPRmEehCLrsatkay2lbqOZrK7K7wHWmrzDEcO4nTU691l4rJY/aKI/y+/iPwpZ4svv4suW89XKZf9y6bYXP1BLAwQUAAAACAAAACEA7Kf/duIEAABPDgAAFAAAAGFnZW50L2JlZm9yZV9zdG9wLnB5rVdtb9s2EP7uX0HokwRoatIvGwR4QNp62LCiLRJj+xAEBC1RFmeZVEgqiTHsv+/4JlG246JoFSCWSd7xXp577rxYjE8jxR5h3Ax6kBRjxPa9kBoRzoUmmgmuFgu/9o8SPLyrg3KizcArLUSngmRPpGakc7s90W3HNmHvC3x1G/rQM74N6zf84C1RQuEKLtVyqLQq5MA129OipqTuGKdBYC3ER8G3OerYnumLorthQzHpWRD9E77n9v9KSiFzxDjuRX1RRydGU+E1R4ocMFG4YVJp3EtRUaUuKvBnRhtY14EWymvvdlFX4+aHSuVo6GuiKe7Abyr9Gcq1PBSa7Kh4ojIcr2yq8FZgwcEZhVva1UHihVaDFrIA/7GiMhJ7lkzT42PeTDrasgNDMSRRCs5y5F9wz8IFrRA7VVSdUFE271bvP3/6cJcjs079B4Ywm1DMBFvC65kvLa12vWBcz46pZ6arNj4o6eNAlaY1RNFuYrPrhfZE7kYPbld365vb9c27jyu/HbyIMPHFLXlAiAbv6X4z6uvVYzf69tjZU34LPIocX9tvi8Xd33+s3//++a/VLfaxQEv0i6m2mjZoTxhPidwOe0ioKgHCSt8DYB5yZLBaWmxm6Kdf0SfBaWmrFMET7G5YR0GfqaVJzf3VQ2ZPAfgatoV9U60AXFKrNJYsJEAKa/qi08xJKKhzo9B+YtGkToXbZE3YX6JEQshNdfNtUtpd80gKzMEX7tVmBaqSkicA0dJ6kKPfSKeoPQEAniQhca0r4NRFztoWrgfb+Ra04VZ0NXqD3maTZHQZXDKCId3Z2o7tDw/4EQSYsmYBxdWRb0qLvp97Fp7RGzgEQpsDrroB7pMJcIcp19m994mqRE+Th6xwC2l2ohGsgZoNio0hULec0rqD6ptpy2dpz06NMw/wSCjSWa6zs6ejhNGXivYapREbBoDngWMzRBSiZmm6HEgwTZ6J5CZgOUo2tBHQPUwM4StgObUCHmD+lpX9gI7yzQqbxJEcahiESgzAXu0B6ZaiwGkKaYHM6RL9C62F+vsLjDnZQ1v7LxnhfASDyYYZTc1rBnoaFNkpskCdy+E8LxONjeqOJaMkvFYTUBHpKZPk6Gu1kh2hJCLIC9DKp+r1HTz19H0pErMEe8B8F14cRb4awBLVrLJsmZuh4SGmyR/ML5MNs+T9cF+PaPesh/DtnIMORFO/SkNik+u3PxdX8HcNV4pnvlzLgWaFvSqd+RF3vu8u9MimJPHuHRNb6Qew897O0VbaJgdrMJa499D3kjdmLclsdDYwfpbTRBsR7LkqhlRHM0EGww/0X5VmJ2GdupYZzpYXiH7hQlXtcgjhjtZwGEQKs5JmuX1vCOtsBWaxfX5aS51sUGsoC7QimxFQV2ypThM3CibHyy7zbtlcBCp7Mihohpc8ikrD80p0GoyLh8oRVSbkJ034WLEZK32YZjOs9dHjxEsZUHqUvNbBvo6A3M6opR2pzRADmo5J4TKIE91CK3BhBEQbNYYRlO0vPqmmQWsVug3h6plKVYbiMa3Ej0aQewbDP3gMVYnCTBG1Kt+HvI9gcDRTp8ajo4Yf0NJPVxngzDtXPKWn47RuVg3JgHRog3bSwdhMoBj7SefcbxmPUjupwi+9AsbMp/vr8iH8WEoNJUMfXl4XV5DT/wFQSwMEFAAAAAgAAAAhAMhlsVh2AQAARAMAABAAAABhZ2VudC9jbGllbnRzLnB5dVHLbsMgELzzFcgnW3KtppdKllqlam695NBbFFkEloQGgwtYbfr1XRvsui988S6zM7MMIdLZljaN7EPvoGmoajvrAmXG2MCCssYTknov3pqIFywwrpn34KeBuRURHQsnrQ7T7RbLeBEunTLHqf9gLiT2vfUNR7Xgeh585XoTVAvVuT9Awzo1DTxhnSYqwWf1DU+6FQo7a9RyZhtbJbWyaaE9gJuw/lXPIPwfEYmAELKed8oR/wHm7tn1UJCxRR+1AhN8jUCKZzBaR3tDiatIdaypUDzscKlyWHU/XkmrBbg6vkkcXo+ULYSTFWNDgKQOmMi59uWCu6TTflJpiBwFvbpfuKHpOMBEDUWC/DxODvFV2jLh8yVJNeg0Ad5DXhTf+fExHbIWyWTnbAcuXGaHGEDuQcvRAUZQ/xTfJEAVHYy/8WV2mefIlu3/JU9GvgRSjL9E5lTzBX9Js9XNbXWN3yrDXN+m8P5Tw/gXUlj9pbP0lIQK8glQSwMEFAAAAAgAAAAhAPg/cdPgBQAAehIAAAwAAABhZ2VudC9kY3MucHnFGNtu3ET03V8x+KW26rgpj5YWNaIpIAJUNFRI1cqa2OPExOsxnnHSzbL/zjlnLr7stgkFiX3I7pw59/skCOBT9XLD8rwa9NCLPGf1ppO9Zrxtpea6lq0KAgv7Q8nW4BeyaURBtym/KhzRT7zr6vba4JRc86LhSgnl7j0oYVUtmtIjCl1vxASLzgnDvw+yFQZPb5G5wzprt1Z5JVVegCa6Hwqt0n5okS69Ha5EzrvaEfwI54T9LPUbObSlpU25scIhveW6uLFXG7G5Er2/4mXZC6VyWQXBm4uz79iKhSD6ZBT9ohj0SRi8Oz+7OHKpBG9EGQaXv/z27ffnr49gaDkUN4hy/vvbH341KCcvwyC4OD97d5lfXiLbr0/TU4zbK+/MCNR9EO3qsh9EHBCIXcjiNgMsBp8b2ZSizxiIQY4hAXvRintRTqAE1rrJWNVIrgHoxZq7WuW8+HOoVY0uy9iVlA1gveGNEgajavi1ylwafADWCfJfAxbFOypFxYdG5xW4XfbbVVkXOraSyXigrluUfWqgLd+IheZ3EBOSP4PyazEqTi4iaKvuRY9mHip7j6HGqxkVXb0iJ26EvpElAUBv8Bgvo6KB3IULjt5fWAoZuY7ZyTfO+cx+oJCgBFaeLL0WOgonBRbGTPZst/cUJmKJC1KCYQEGEXEi8luxJaIwZBV8wRH8xqKwASVFHyYsJNpLKAQ8AH0Yx56/9XXC8sT+LnNeaYH+HGXYRAXyME473muKexSycOTUC2gbLQO3RB42WrCyhsyurFErZ9zsEhRdQRxYXRmbV8zVgoDAsQiAaa1KUdQb3kQxBLg08cObmFzis3bOeZ69Tjr7CjOI2IyGh4TYC/JejEoc1ZWyfbUD339oRBthT4hZts7YHW8G4eKS2COEx0iotdgoUB1MhOtUafCsuq/1jeGwXzjEhGoFVRHZ30Rqfx84YxFOr7rx3+mcOVbXap6WCAop5HNUW3ULbGiIcugL8d7cLgltab/qetmJXm8ntQSJqkQZKdFUVDNYn5OasXmF16lNhNNPMcM4XE95mX6ohMa6XB9y9fdRJ0uKE3z7asNIkVyK7zRcDgGUIQR7tlaiKpBkUt+AM0iZhMl706ceM/EwGwlsygehwOjRnv8e0qtXruubTkDSfSeF7jr3zbzHHrTXR0W+Lrw8HLcZDVk6qgKiZJk47zTQF8coLbqkdQdCU2q15AGXbr6zxRNv35HBI0fvAMfTUTMbsJGb2rbFpI398xZN7sS55nMJIZRM9AO78aSjoLwcSr0tr7ah7dxxqrqmhsskpPRCuoPOamyasnKOMEwSo8k4lD6YEl5PIcsyXU+cCPtHVV+PTsSRPM6ziTMrXJuyxT14ALfCFFpwaSKRkqpRaPiCkaS0O5HSu/3hBKnMUjYppI4PT+gQCDVyrSFWIFHPsqXidSMhu4+ZuugTut9mi5k11qq1z7GbmCI+FqLTfsU8ygJSyGtkN0rbK6AHjb0Cvp+gz7iSGhdgDY5JXoXAUr3Ywd/9dPo/RU23D6KanqHRE4bWqOcns2XqsaVaJlIb3oFyhEDNYn+CoxRTw0s2rv6s2OMdfl7tuCx9uqKDAEUNHT47clNcEXaqjHoRiaNXgZViJUB6AowQE7abbFsZy1t5H8X72HIuYdb9C8623DOIVys8U81vj7BcJNGUOegEtWpU+4y06eaTIRFMdK8BTcmZqYAwqoSbx5eaaXdNmE/hDkGp3W/Yc/ZyzwzIDsl96EWKjx0o+8Wuxa04cwumZ4pj/2k+PcqVnobPDdFMbcd/aP9DCbOkwBdmZIZiZgdHMnvoPcL/zpLs8AWbsaXiBW8L0eS+jz72DDoiiECLDuDH1DMcXM/W+/Czo+ugJiAlzUt9PCtcgYcG12C9rBxrRd3CO4A39QN1g//RFq+IWGpqo4LLkEkU9peP6qSRHb63AQ8ZzTR/RHEUkqLOqDEd7B44E+U1ozbi59SEt/vfTYoY7t836aCLGF4qErajDTzV4uBvUEsDBBQAAAAIAAAAIQCiLpi1vwIAAIkHAAARAAAAYWdlbnQvZGVjbGFyZWQucHmNVUtv1DAQvudXuLk0QUuQkOAQVCQEHHlIPUaR5U0miWnWXuxZtauy/52x805DaQ679tjfN+9xEFRGHxjn1QlPBjhn8nDUBplQSqNAqZUNgl7WCNu0ct9BjgLdZrj/k7bdAZ6PUtWD/JM6B53cassLokNzKtAm5qRQHiApwKCsZCEQ7EjWigLss7BKttP9L1C0wkD51RhtdqzSbQmGl7IGiztmQJS8oGMgqGh7wS+rVW9Zgu1IdS+x4bQPgoA4rR25U5Iw+kqoKFxSSeQ8stBWO0bmVbJOfQxoN2qygwj90jvF/rDvWgG78X8xe/3RL1LP7T5HmXSM5AF50wkm0pnU2X3Tq18o9iqXlJQvo5VMWSkLzCicO5ebnPCDy9EYl2igDHtU4qRh7GnjkbcUKPbCgt0g3eAar/dsS/uMbh1RKy1mExv95I5uxGahvxjmS/RBU/FuUziDFhRJDRiFEyLcsSxfWTNz7X902eTY2qqjJn4zj47zZyqBlUnd9XVgLApV7s8bMV7B+4vkzuPlCYc2oobU6d8C+lMChqR8rPKpnvo6v4OzZ/BVS/9pMGoxQONDrVst2q5d4pmpoamyxb+nYDxVsMnI3njKBB4oVTaau9BAccdPFowSB+jVuKSvczJrxFGlrNa9FzloFg58nLSGBL26Yd2BE4b51MvecCEtLCdUVIW3QKzozGaPHns9J73OL87AqgJjWTdUGyCHOg6vbIA5yHV+ZS4fyFmhamCutHTlEXiv5wntBqKPwr9TuBie0Qun0asoGwYStSKNaCjzMX5uSkFLQaAum1ljAZEeCsufNwvNeRXQzs7+MUpsI96+ex+tLaWaoH6yWBuwv1t/EMaJr8/9mZ6aKI6TBh563VO7wEMBR2Q/bn2mmCDT3eIlOf3slX8TR+YeJ7bSnrJHz0S9aPziEsZdbl3ZBX8BUEsDBBQAAAAIAAAAIQCWkhoOBwAAAAUAAAAXAAAAYWdlbnQvZW50cnkvX19pbml0X18ucHkrSCwu5gIAUEsDBBQAAAAIAAAAIQCnYS/WYgQAAGoKAAAXAAAAYWdlbnQvZW50cnkvX19tYWluX18ucHmNVm1v2zYQ/q5fQeQTNaiKU2AbYMAF0sRdvKW2ZztoAcMgaIuKOUukQFJJg67/fccXyXRqBBMSS8d74d1zL2SS2KdUskaElK1pFSME8bqRyiAqhDTUcCl0koS1f7QU3bfU3ZdmFduZnuKPglY99aL9Bg01+4pvO+tzIMPWWmqyg12MandG56oVhtcsZ09MGN17o0nFBXtT49BuGaEN73S4II0s3lSRrWla0zt1/bAcZ+geNtIZWrFvJkOFolxkSNOX4G6+VfLABJFl2emVUj0ykFVMsGdiqKWC8GkU4IHhorXWLZtYPCv5GCgDGwY1QEtJwUmj5I7pXv9ufD8fL8DDySfr5+TzZJVZKK3s3IsmyXwyHy/RyEGMLy5N3VzCHhdpkvy5nE2JZUNw468r9wmCF43U5lExnVt/LrJowSpCidxdT2/Ht2Q2BWnsE5wvJ3+sxovPGTrSk+kqJu8e5jH598PkhP2wXFy9ot/H9PXHxQqcTgpWopoWjDS8YRqXsiqYGrrwUvTuA6q4NmsuzGboyhnB42Xy+lBwhWtZsNFA/j4YZIh9A2EiD6OValnqZGUDWSsgsPUm6CpXrFA+KGyGLlEEXb/WY5gOnaZ9rGbeCqjVA6651lw8nm7nttTgWslLia14hgbyt8EgYjuPctrAu8AgbBeCKFAzsrj9skD/+u/pbPrxfnbzV0ff3M/GX8c3qTenGDS1CBYDlprygmxfSJdkbBtriKA1HJxTCZSHkZfI8XrPoAtw6EQcF7AzkaZpvAPI2YLG9ues9Z+M9eJHS9CneCfrmopi6BMNhjYZcqXga8BWuq34DO1Z1djKMG1TMSuYoTzPNyDQ9U3FS4i0rCQ1sOq7qOI1N/EiNJVzFUrKV1TnLi8Af7OH3I/ccMBxnNmxudPsbbYz59recsBYVN3ut8sdhQ2fFTcMZCC5lodD0epcM0O2ldwdoMSwl/1EKx3KLAwQPwai8dChGQx3oHloAhjegpatAg2w8B18HfqpiF8XT+qD6NgOntzQA0szF0Cs59d/JH2bibbeAprQaP2AiWrNDwL/wl4UHKT1tqCoI0mpaA0pDeHmewiNSBHE0xMscg2T2QQAn8EVEhC2n/8P5kgrwvqsVIA3EusCAlEr0TakLE5kn6mCY0XASVxVZNuWJVOjM/oekOOcvLm7v+2BIa+RsQ3n9XcwByFCu+Ah2POK+VWuQ2N24NsYX8AI/IGKP+Bz/8LrX0JpZEcUoSXX4d8dosdh5s5P/L2ESghq67LYuPSXhU2928qOGk8GoR9HC8Dq9+kVjq6GDNjVOD+/Xr0/MQGXmXOari7LqtV7nJ6adJX8mhMw7CqqkvIQuD7O4H3al7hfiALLn2gFQwBHZ4bn5HbYp8lZp352Jgx26w/MJ4iPEAH5huvbCA50QmrwhpCLYecI3EiwHdbgMi00dncDuJvlcFd5Wr+72qQOQD+CU+hdf3fC/TFyvNic0Q1ewxKcrwbbod3zr4aW/x9QSwMEFAAAAAgAAAAhAHqX6NskBAAAXAoAABkAAABhZ2VudC9lbnRyeS9icm9rZW5fb2ZmLnB5jVZLj9s2EL77V7C8VCpU7d2ACyzSB4q0myDZm2EItDSS2ZVIlaTidRf+750hRUmOHSM6GOJo5pvXN0OvVv6pje5YUdSDGwwUBZNdr41jQinthJNa2dVqlP1jtYrv9jA42QbrXrhDK/fR9CMewwd36qVqovxRnUZ3VtuiRGRnhtLZ3AzKyQ7yWrZgo7YBURXkMWNHIx0Ux4Nu4a79y7CHQvQyQrzHc8aetPtdD6q6a9rqKUx8HcPM86qc4vm1tBkrhSqhLaSSTopW/ucLFJXhFcrBaZNjCIUF8wVMNPYZRL0Ouj2YCXg8rlYfHz89sw3jogHlHgxYxIK8F8bx1erdh6fnTx/+ou9Nq/eifegbSsQZ3eLnz789P//59Mdn+o7tMFrJvDop0ckypyKiyurvx/eoghpvfEqA2qPgyMp2sA4MzxjHkigSlyjBePdaO6yW6JktjewdqViHQZGOqNHoSpNUSuyfVzHQt7IUS7OFF34mDlZQs1qbBlyCKdWyWbNKlm6LaBnRZpcx6u3adzRlP/+CTVWwXo0Pw6cSThSVNJge8W/E2fJeW9dgLf9t+W7Loxbfpd6KiosWUUzFxtqzB0a98BrY8cLHjWrJ5OSBjf1IsevSOpsEPFkvDISqLkxij2Ybr4Jz5uO4li6NuYFSI6NOuZWNEi2fUdbeNT0GcIiVPzpzmuUdOEFYmAPSOHnxcxErZEvdAxYkj1oJD594yAleS+jdNEY3Ud/OXqrdgYiN50DqLUcGIvZ6JDk1Ob5KFZl/EU86Ih0VwgS8vNf91M8AmCGHscgO+Jpxfg6BHoQtwgrZYAlPU/VyGpiE/8TToLeHZiD05CqTnBjIF6sPmfp2ToN4mhngKdvgnPHJ3nd6do9JXjYUBZjQdgx5R7mHYUwvIKjnFLhP+4a2L5//SLKxOF9EOwA6CVDhFzsqocIU55gi/iU9F95wj5CzHzZEtTCy3+EPCR/KiZqj16+znwmDmzXhR2HUuAN8HPSCyKzXFQNVIcAe0C8wd5B2pMiP1o/oXlhgR2HRU9e34HAhSMdIS1TARCOk4nNFfRBH6Q6FHepaviY8bMI0H1Qr1UvSSWsxkkK/bJ7NALNlLbBk1XIveBiiXlLzt0lKgnMetBeOp5pQhad6z2WgJ1yfuemcAQT1EBnDycbMCzBGG/tVUMsll+OW8sF4u1kHWgv3/ET7b3uKsc8o/uqKI3rr+kvi9KTzTv1micOux/DhWGBVaLCIn2u/tK82e+AyDT42g5qH97SorDfJ/R8EB69uwUU+3prccx1JG9fGfDftiKDfdUVk10v+5qqtoGzx3iDCTH9akjsewnVJl3dNazfcOdl8bweWXsQcNlBMbkp38kxMmw44wjfS3k7muzmL+3o0ASPoJR3CfzHfhiz0pRq63o75Yjv+B1BLAwQUAAAACAAAACEALfrAZdIDAAAQCQAAFQAAAGFnZW50L2VudHJ5L2V2ZW50cy5weaVVTW/jNhC961cQPEmJoybd3YuA1nWzTmAgsBeOdwvUNgRaorxsKFEgqWwC2/+9MxRtK6mDpqgO8oicmTdvvhwE+BRalSRNi8Y2mqcpEWWttCWsqpRlVqjKBIE/+8uoai9r7k2NMmkGWlY3mTWxbiorSh7zR15Zs/c2xK8ecYdBkN4Nvw3v7skvZBMQeM7OcpHZGN098GcThvTz8Pevt7RHWuHqIP18kD4cpI8H6RONQMz5qlmD9Ibr0fhmghZ3EwcwnsxG10NnKKpC7e3oH4PpeDS+pQmhP5iuRLWm/mY4nU6meM61Vpq+hXMzmA3uEOHLYDy6RuF6OgIsOESwglkmEW0XpF8Gs+lkPIJ8aB5nqqyF5KGm4SLffNxdLPJF7l4RCfEnObyiHqp82MGF479Fblsf+dbFud2DRgkJ47MI4gCMzxOI7S4C5Mn97HY6vP/P0IvYI3+dXZPFHG7Po8WShP0kXNyfRb+590+A2I9I1O+H88HFn8vz+dXFp2UfQjkRSxDkvCCYwBT7TKp1KEXFEwKdFZGLX9seSgKXbqufEyfgo3mmdA4U0C6WiuXGmUZOgz9lvLbkG5MNH2LFuobQ81XbleFYVbzXKTahtTJ2rbkB+ehOFAQGgwgjoOVZlUG2HHyPYANE/885eCxrIAKUvdt4zW1IcaLcHVrSqFXGQ9BF1/vInE7Mq9z8EPZ7SLE6tBOTN0kbm4WtrualeuSmKQrxtNeHw1oyYEYJ4s3gdeUx8cm59CmfdwJbuvuS5QjQksbLHvHD7oi85uUmKDWgroV9BmLHKXyRodd2AGrYmvtstKH5fLsItmQDU5iQRyw6KZQm8Nnzn6Ly4cfC8tKEEWYO7tu6th523Xa0/AnIwOt0L4J1yWz2nSSQWT/KcdFI6U6dYacEOYNAMqmyhx4phZTCQCxQMGgDSIOEw5YbZNHZx2utmhqiPN1YrpQF3YDb3Wzj/O7iTdfxDpPpizB3GEtMLrNaVYIe8KITXPxyeB+ZWsAMNIZrmATYbStmoPisrqXI3N/I+wm+aKJTBDuMXD94xydb5wU9NwNK4q7YUAgYtrgADJDQCoOHk5YDzVcVKzl8H9nQDp3U33aOdq9L9K5exHi6negudsFbK8RxhF/V2LqxILmS+HaFgltRNdwcV2ePrDiAdvboSil5bN1Dx7YFdruIQJDH6ncu/rHdbpg0vBsrqsWwEbRtV5DfIQvrNomGrbJi2QMJS6gQjiEwIxmTkkhmbATDjNg4iOgIZbqo/t0M89jS9Ik4brgjb/hNuqFCUzmN3fnlZXJ5SYO/AVBLAwQUAAAACAAAACEALcjAaWkFAABmEgAAHgAAAGFnZW50L2VudHJ5L3BhdHJvbmlfcHJvY2Vzcy5wea1YUW/bNhB+96/g/CQNipZsL4UxB0gQtzHgpJ7jDCiCQKBtKiYskQJFpUm7/vcdRUqiKMlpsAmIbZJ3vOP33R1PGY3MEwueoiiKC1kIEkWIphkXEmHGuMSScpaPRmaO59WvnD4xnNSjYpMJviV5s/5a/5Q0JdrIljNJXmRCN6hWzDKh1Mr1DMu9tbiEoXEv53kE2rkUxVbmoSiY2jU0RiuFTSEo2RmVMCQvZFtILioxUgsStosSLEm058kuQHsMY84CdKBJEoEXgjNa7ZJicagVZ7dX89tPAbqeLa7g8778fb9afQnQana3vlitLy4XswDRPNqTBFxZzD/O0BT9cRqeqsHNfA2jsw9qNILN7mAEdr4RlhPpfdeohnfzT+vZ6iZAzXh+u7aHf93PW+OLy9X6hz8agV/L2Qo29YAAAwDeJCRA45PLsfpM1Sd+IkyG8CdeQ4kPhD8TMQb10TbBAOdSI7DUsE1G9YPg2ZEYooUyKqPIy0kSB8BrmgKEE5TQXD4ASY8B4oXMCjlBlEkAmCQZERMkiywhSiAAYMNH8FM7HIBmTCYoTjiWMKtQU3MplfYkoOejk3N0yxmZlM6oR/kQRsaHwAy1+Wqk7bsyymbzG2yBkVqk2kCrageNS47lGGKICNBV8eqZDR5Ozh79MMMCQHbkKzCapAmXPCPsYfMqSf6I/inPB/upL0c3xa/RhkQqTskORKqzs5iKlLKnekqCU/ARQaTD3Eec5KQD2E4ZOXWmieIRSDvqxldMJVgzhIO05fXD46iWjrlACYklbIi8n8sdvyFWPV4L49/K3fywYAllBy+leQ5uRPwwXYuC+I1hkxn6y7PyZKHSKsHpZodRxIp0o7iNYoFTCD+ew/lfqPQahHy/ifpcYqHXrCh0kAF/tnVQuWyVNSvlUFchu7aeHzjE0LiNL5QRJ9Y7FGjAqyXCnilkbgpBBwvfWXmqZ5wUpKRCjQMzBkbguEYhpJKkuecrD5QQ+mWKxssv6+vPt8uL9fX4h3NKUyJVtDlB7LnZKHeUTS2pq9nft/eLRbkCOTZ10lUCzcKZBCen1sn82hmDQdCBpDUO2hFcAlESrzCoIrmLsLkUPC1rhUG1oGufXi5Tpi8qFKC1MVXw+7hsJ6sK5R6hgqmbyPOPRguE1lsRE+IMeNrV57IFBYEegHUtGL5DvV5WjkFjzh42Ws1GGd1V0FnIJpwfmvxqitCkXVFKZe0EM3e+55QN8Byk0HSKOnbbgp2Yts84La0MyO9xrggD22WdaEmRpIZOV3sbLuisdm3vtMwx54zEe3zDLP9KRMe9VuvTx4pdcP3u5RDtC/bUF4V2EKsTDh2/Q5R7hw1hAB2STBTVDtQ5GdLQ+dQU81ZWgjt9VbrP9Zo1t4CjE7vso3OrsejLQCeBNZuNr1Z/VQM9dNtA53b8olT3a31RWvS/bEkm0ee7mRBcTN7IfgWS16UXcnAwuLmomt+WR76ToHan3Y1CqyZYeVY1mzviltvezkZXiFh/n0OnU8YKOvv9A9DWCgf8hKGSGI0/QVBx7QJq9yjQWUPjoy5MJWmhVEvrZqdH8OeSpafn6qv/asPS+b5oG4z+Hq6rfolIqmJcVC3TfD2/ma2i1exi0eqU/Q7kVgfa123i/OCN4e2CpmOX3LpQ/Sy/BianM62Yhtbl9F1wWMV6qAgNFaBu8emBo/8+182k36OsodI7tMCq7Ds14V0cnvpHwWyMKS80IfBuuIG3FSl6bJo+T3Whvx571bLeivSGj0NudBrK/7GVtMEsk+l4L++27y0iv1K5r/994Zl6+sbLS6uESF5s929dpFBN36osk2O9YnNeMzUQO//5NENvZP8CUEsDBBQAAAAIAAAAIQA0dPXyhgcAAHATAAAXAAAAYWdlbnQvZW50cnkvdGFrZW92ZXIucHmNWG1v4zYS/u5fweMnCVW18fYOBYT6gDRJsYvNxYvEvUPPNQRaomxeZFFLynVyi/3vneGLRPklqHcRyNRwZjgvzzz0ZDJ8KiV3JM+rfbdXPM+J2LVSdYQ1jexYJ2SjJxO39j8tG/8stX/Sr/1jJ3bcKixk0/GXrhZrr1Dv21Zxre37lnXb4OVn+GpfdK+taDZ+/bp5dR5qqXNQqju1Lzqdqn2DxtKSs7IWDfcbFlLey2aTkFrsRJeQg+i2onlTRSVqrv3+gxIdzw9bWfM3Nz3v1zxnrfD7bmRT1aIAi5/gjf17p5RUCRFN3sryTW217E8MjwnR7DVnOq+E0l3eKln0cbugwMn04bx+vHtYJORpcf24uLs1D4s70AsZzWXlQpqmZdFvuS10Qu5l8ZyQfVsyCEINoeXKi/IXXuw7qVI4dK65+oOrUcxO5NpNvl0zLwMOPNz+/NuplHV8SIBVnbei9LI7pp771zf31x//dXfr30EZKdmIMBOf7ZILvqzyHd+th3O0+kvdO/WlHsScqsnEmMif7m7mD7dPZEZ+mEzmj58/XD8Ea9P0CgTnD798fAxFp3/H9cn9fP4pWL1K3/9jcg05WQSL71Fy8fjxzpp4+u3h5sPj/GH+K36nTx/m/4HGaoot+CT3OofMNeX6NW/YjmsKNkpeEaHzLa/LqIa0ZS558tBkkGcVk+//SdZS1tlkQuCjOPR3Q1A0heqGzJLZDKWh00sCvU6MmlRxyLvmJZHKClc122x4GTubRc3ELoLCyWzJQDFWYpOREop/CXYT7NlVQrCrMtPXCcEk22fjFUhlDnzQMyg2lpcC/DEikdW4pK3U3QYQ40tNV0vqpegqNrsq8A/AqiGKNRsemUjGmXmFH3QdFIKfKT5Gcf9GVOa0Yez8KZYUwwsWBj1B6CggiSa2mkgpoWRRD8aSdFtOrCLwCoRqqQ2IdfTYrMWjaFxQ0HhBxQB2sd26ZBkoa7es0RHGL8Z0fR26I/IBib9ddJe7biJbpglvSl4aBxk4soVVDxqyMgfAg7jmgRSJuiaALnp0ggO83JBsRgozHvKNzGXjEmbTfN4Xs69/8cx5mwfF3SvAmhkShaHqp0bkAfbIgMEeLEeDyAkYbPiB1ejjCMZMnuP4dK/F+ghNA5rA9o688yiDgKkipzINJuKSmsWFMNUSnw0/nRwnw9QkHl6TAvK6gRLxnXwhJG+1lWmlB9lw30sTl6RK7qGjIQADqDl1cfplz9VrFIBNEM7zfQcxgZ7ouNL47TIkraDbjOXl1Qr+Ty4FOTEsIi33u9afMu6x5bSqTiNwCUzGva14ITeN+D8vTfckfxFagnD4zDECme4b4yD3tYXL3gIZGi0zz4VJ9AF6TnMYaKIpgJ50Gqev6sZlQdHly3myQ9O0/nJJK7paEV5rPuptYXGIQWAEjMrXYDgcBcHDsT9vEEU3KPpAdup1iASgTULyxPoPk2FGevCBXjHB3DENJZKCJI1hhLAyR/YXxalua9FF9PeGxsvsh6EsOlHAUJ8BgHeRYyXGR1AISuKlYy6robci8LFLYrSOm5D0Oe3xcrqKzUCwTLAhXhVF1ec8QkEdxRh9qwiPphFxIrpGRkVo0NYuW2ytjRPkO+f+O2DBKdBfzFpEn27ym/tP+eLmE4WY+pNhxOKY/ERGBMCo5i8Fb2Huzp8cC/k3q/eeNX4EuH4xz6c1+QuDIvA9gxWj/tJENlP/pHVQL9CAhLgahACPp2FAonqkptP3P6ZX8G9KDeWYLdTeQbchCDhpkJrWmC5reIDVUT4Sc2lId4ApHVgvICnfkSNmZfQetoAep8I/WTvZhbER8PCQGB5NkctswaFKSJv+ZmjTWMElmtBI2Ar8RBmeoHuiQM8aMEMFGgwsuCgacuYSk245q6FANXR1U+rZNE5xtunLntCg3SBsuoYpE4VUIw7BqKIe5BykrBnCmCEs5OtRSrL0qvpGeiYaMpWwwni3hD5YuTKzk2mGy9HA4lx5gBHcncK4UIAsUZAiM9RQKMWKTIUuxQb73kQH+yx4G5v86HTDO2RJx3RhVByu8eLTCCJuoKMOmaz++EQMHEORpb1vrRCn6ZQat8y6uXat0CP6X3pqpY9JysoyOj7IODko5oK9Y8Agmdrsd8BWoOtroU2jQ6ciCcrcFXTIhWfW9B2uAbJhbsCcT4sZyzBL1l6wVw6THDp0+Dq1CG5hAKTNLK8lVKFlUEFjW/fxhjlDXIosP/PQApjZcs/lR9MGYmpdgaCZLqBnUmhu99HopnYmi5auzoY7i7efuDMbxtpvw9F6zC6dggFkxyocZYxHeB5gznDD7H+Y8EVHkJPjUwBdzhyyTvMqnoTEO7zdbCJqJAB+aceeuYSYwfPQw0g/noHEIxJjPQaMAW4C2oZRdBn5anR/o+4M9VvxN3YPTDVIXceWzxjOLGOwNyHCNlC2ZM21KB0dMt70dsPYGzuiqeQlI4BQiE72aHi78dDZA+yoe6bD5cXwJ7ykw0puuGuem7PmOfZVnrvjnvsJxoEWTPyUv0D9mUbEb9Agfyyn2cr/2BMh3sp9N5umVzF0wp9QSwMEFAAAAAgAAAAhAMPggAi+AQAA+QQAABoAAABhZ2VudC9leGVjdXRvci9fX2luaXRfXy5weY1TwU7jMBC99yssTokUvPdIICEErLQSQkKcLdcdt6aunR1PKPw9TmKnSVtR5mTP85t5fh4vFjk0+h0TQrfUIgjBzK7xSEw650mS8S6kM8EHoeKWsFUUOLaOzA64NhZCZu3REIj9xlv4kbRtlyBkYzLv3jttjaKKPXt69K1b/Ui3fp2ZcZn0cS5VrzdDd/22Yv+MtS+S0DtTsbhQm4q9Aj2CU5CpyhpwNFLvh21GdxK3I/b37fkpA81QdnqV1OkB0WM6FlERAD8AZz4lNNUYIbkdkbXYLGUGBr2LhbIyBPbwCaolj3XMsBgr0PEVjTMkRBHA6pJd30Y3HdQ93kWX5kJ3ddjNUK8oD/SV74kVw9ZCzaLpFRssrUcvk091dmjSZYjcy2hmgokvJ7suMtGz7eVB1JEwHoDG46kb196uAA/7Jvy35VgB7Plm/VMfdSL8mie66F+jyMW72cwXL2dn4VNBQ6w4ndbytChC/FBulo6zmsRxCx9gB6dzL44gQ6fbL99B0U3KxvHYXL7rZMaPtEy+ZDH3k/3pZ/mof3ki+Wov0Rm3vjqrd6otwG/cjgM+KknDf9bn6U/6tb+XxH4DUEsDBBQAAAAIAAAAIQAg5g0SuAAAAE0BAAAcAAAAYWdlbnQvZXhlY3V0b3IvYXBpX3NlcnZlci5weV2PWwrDIBBF/13F0K8EUhcQaDdQKN2BGDMh0kSDjun2a3zQx3yI17lnvMPY5OwKQkyBgkMhQK+bdQTSGEuStDWeZY+3XqgoyQVFnrtgSK/In2FAITddwVvUheBcqjSh9h6S1MwYG3GCl9OEzUH3ielgO7p9NrVwvsLdGuzZURDrsPISC5tk5vGcC8h3dD5+VuXXAvVpkQMuvi0BcNeKfgPYsYe4XwdB5xtc4HT6y/IJkydEKgEtewNQSwMEFAAAAAgAAAAhAFxVerEVAQAAgwIAABkAAABhZ2VudC9leGVjdXRvci9wYXRyb25pLnB5nZHLasMwEEX3+opBqwRU97E0pGDSQFdJiL0rRQhZtkUdyUhjSlry75VfuCRdlHg50j33aExI4ewROC9abJ3iHPSxsQ5BGGNRoLbGk+EOnhptyuk8MadxHkWNQGeN5qLR0/F+GBFy2KRZcsh4ulnvti8prODx6YEQkqsCQk5WXFpT6HIxQuIpykBWwpQqhlxLfPPoWFf6voS7Z9hao2JCIHxjLpKirhd0n2TrV8qA3g9YOmGWY+en+FBXXX8wr8QYfFNvfTcNLq1Ez8OGqrASGvfZ81ThVG1F/p+S3+K7NOu9hzSdYR6FQ94ok4eu26k9hnavuEAG/cy16szAq/C43K8u/tmsoo1GLWr9pW73mBmdTFjaD1BLAwQUAAAACAAAACEAijWdW4ECAABLBgAAGAAAAGFnZW50L2V4ZWN1dG9yL3BnX2hiYS5weY1UYWvbMBD97l9x85fa4HrfDRnrWocVsqQ0HWMwEIp9brQpkispTcPW/76TYy920nQ1hNjSu3vv7p0UBJXRK2CsWru1QcZArGptHHCltONOaGWDHabmbinFogPc0Ge7Y7VlBQGdWRfOpmatnFhhWgmJtoNvjHDINkst8dUgqe+7EHptCdKUF42UbmuOboyqwG67tg/ynzB6D4Lx9SSHEYSVh5VhMLvJpwlcTmbz/MqvhwmEXMofKgyC+d3F9OrTd788zyf55R3U96zgjpOClF6FZUIxg4V+RLON4jC4zSezi6uTAQal5qUvr/LofHoa6tCshOLUmwUvfqEqo1qUMYxvZ18OkJbsYL4Pj8Jt4dvn/DaHNoa5bY1EcVZIgcp1y2dAdcFujfGyNHA9h+nsDqZfJxOqOyixguWCMykURpWWJZqsMTaG8w9A1mSBf4AegzQfCqpwqa3z5p0rvdDlNvn4excI78H3/Bmoq83P4E8sXEdTG6y5eYFlqhVmOw5RAQ0dRIOEcYpPwjobxVkD8k9vmIbgBLzPcctJvhVSWyyPWRday2xQ2SGrQXLQ4ZOLYhiN2smhxIXk1kIzfVnbG8/FaESEYyyyKKteYZ1kv5wyPxZYZg09/GkgZJv/Cw6QlouyVU+IMZcW92QWXcOTwIYr5xN2ByKBfqkJ+IORNUei3+xgzyaO2xTDu1GbON1t7Mv4T/fb80VJB/GAJL+1pp+p35SuDz1hbQ5ywmpFN1J5kJVkHjVrKJWOThRuuFFC3YcnZIVCVdpfB81VESZD2pcED70ZpOzL97Pc5VorLyF7c/X7wexnHES8bpI3Pn1Y+/tqd1m92vmTNbyNgS64OPgLUEsDBBQAAAAIAAAAIQACZLu1lQQAAL0MAAAbAAAAYWdlbnQvZXhlY3V0b3IvcHJvY2Vzc2VzLnB5lVbRbtwoFH33VyA/gdb1Jn0caapW22g3SjaJOtG+TEcWY+MZFAxewE2ybf99L2A8tmeapnlIAoZ7D+eeeyBJaq0aVBR1ZzvNigLxplXaIiqlstRyJU2S9HPKxP8M30kq4sjyhoU4pRKClX5XTrdlDHZpmaZW6bhIWvZkBd/G7/1MQyXdMZ0h07WtZsaE9RW1tBTUGGbihmEqrGip3Y/C3cEwfLDPLZe7OP9BPidh3ihTQFJjdVdak+tOujPkFaOV4JLFDY/c7rl8cUvNxQHWo+aWFY97JdiLm1qtSjjegPfDp4ub+wxdcSEyxE3hcAALTLrfUIVC1T3wPG+ofhh2/nVx/TFJVve3d8Xq4o/bm48rtERv87Mkub69vRrNneVn50mSvB+IwxDuPyaX97pjJPFT6C7AYmYBSxH8AK9aSb5AXFo/YZj+wvRhXCtRubFnPGyBGP3YDR/gSAt/sPD5vc/UMLtXlZ+oWI1qLitcCpM5IdR8t0AVL+0aWMtczTZZBFI4tkP0bJQpG6Uh6M27w0HQN3SjJHPnCflHp8r60wA7MXzLK+zCThOSDEHhJAipCDuwS4oD1nXaKmN3oNZ/RbpZp47gouI63ZAAkQx5NYMWkx4Q4nVMAfUOU0pHQHGGCcMQ8IJniKfw8pZqJm3IFqggycAtdF7DJQVZ9nuwYaL2LPXMRHhuPne7/Yr8kNP3er66/PP+4tPfJNZx0rJDOpB+NcnkMMPayixQLRS1PnP0g7WDsJlWx/XcYAD4dnWhtdJkMXz3aw59FsAGHaLffUNkqE6/KpPvmHUFJd/RV991jQJLA1wlJui3CAv+O/+ekl9gwXXbYb3Vz1Nsz5yJapgBaVMhZkt+ngPa9p5Mj/wKWtzPCT5I3klwtQfccGOcitVD3/ZD2YxVbRT3oI+tUuLH+ohSPIC+HGPuxR4cFI8dKkNjb8qQoM22ogsExenROyEDduj/cSpCcvbEjTWYAPLEwQaDLITTtpMdHrtVNrGmudxPkpmhf6jo2JzYvY+TIWfdArwCz7jV4NWFawVMctMKDn+HvdDlR8p7twyNgH1A4tq+d3wMuHFIR8hcMbLCr9IJfm3pPYF7CgwqOaNOds22d/k5c1MgYSFJfg4xpHPqGdxhmvPg4MCxizXP7JV3Iv7V5fV1jD/38eGqOLo+fHRIfHRB1FCPnkIuvaXm4DUaHB2PagKFdXINC3NJocbcVHznqj+tnPNJLjv2S/4WHN0RES7/vqhkHV4Km8liqnddA8vNRJxp2finTNordPtsGXROrqGreIu36eezNAo2DCZB/f0UQCxRep7Ce7A6ZFq/Od+4D2CyNdSqVBXDkxvz2Jd6P3ASH7EWko4uxr6QoeN9HeOF+qO6HZnwKNOw2RHi7umGGihmDnHTU52bfpZphs7J+mwTkLGnkrVgSy9bxDH+2Xtheobx0+X0eQCf74IjEsjxcfuKL9HINWHLoZyO56k0nKpm54diW+7e7TjFKVm/3eR6NEVSR8n8vA6lawQff4mGh1AQy1iKj4Fuo8QXBhYIi+OBRrP+teM5HDHfE3+a6/8BUEsDBBQAAAAIAAAAIQCWkhoOBwAAAAUAAAAaAAAAYWdlbnQvZmFpbG92ZXIvX19pbml0X18ucHkrSCwu5gIAUEsDBBQAAAAIAAAAIQBSOVq+WQMAAG0IAAAaAAAAYWdlbnQvZmFpbG92ZXIvZXZpZGVuY2UucHmlVU1v2zAMvftXaDrZg+u1PRpIsaLIukO3dU2GHYLAUGw5EapIrqT049+PlPy5ZECBGUjiUOTj4yNNR1Ft9J4URX1wB8OLgoh9o40jTCntmBNa2ShqbTvnmqyUgivXmawuH/nwz8ru1ok9D9illpKXHiljm7JLcMOkZBvJU/KNNY1Q285blQdjIEUWKNkuYLkznFX3Wsv5Ky8PTpsQUTHHSsmsHVx7U/Bwb4jfHV6rtyjYs6wq+5g7qKQzO9mbF4u74mH+89d8sUwJsHEFa0QUXX9f/J4/kBm5yM6j6Pb6Hm4v8Rauz0N6/00euOIvTNocDglcpYRcea/AarVOSS01c2tAQeGyvQb1tRKl9y8s5yon7tCAs3UmJfCFvjGlKaE0ab2EKnkekODwHOh4O3Bwg9n/xvRMqBoCvUfFa8K2PLZc1ikJ5FCOhJxdBf88OOKl9AvkB0KAhQGZryZOUhLjTbbTsuImwGQGK+dV0keLOsR+aIN9aUQbhCVnrQ0JkysCquZ9IF5DRNrdY8meCNoAI5r6eqTZ5MBwmCo1yedRoDeog7DwV8L4xTCJtdjm3XgG4WF4oFk7jYp6w4twO6EGecNgeOU2MKqtcDAzcNaNTwsdVGn5tEkROUX3DKcvJaInsqINnG0B40nS9YpKYR1XdJ2Zhhkn8PmKaU6T1eUaegETPEMUW+74HhSaEYpPr6Ud41n4SdqyR+nbwjxZJJEjiZR02ce2jz5R7it9txT20eLoSrbfVCwnDXMGJr1gyr5wY1sF+uyhFPj8TRwmrEPomE0hJoS76CSIjn9OLJQYRIiRYJIAT0BA1keDg8vxLV59xONsz5q2FKwsxy98FjzIulP3VI2tzP+p5qNQFRyONnP2dbm8X9xopcLSxUcO9xmXlh/5DW5hMQ1RMw/dS+kbAZtJH1w/ORjhzNug0BAOD/7TAVoY09v5EnfUJymeYRdYS5NT7lvuoFMNvCJ4HBz4a8kb/0bJYAXPjdHmqBVLc+Bj5/jHwjumR3XOvQNkSo5AvsBiDii1ULCRT9cDS66nNs7e9vfUBB43+H0tnUjqBzW8ZLMSxtXxYmAVj9qTHPUHJ3jwnW7SUWWWqwrKjkcvumTi25Y7aW75HF8kuMQ3lI470DbgHyL/AVBLAwQUAAAACAAAACEAlpIaDgcAAAAFAAAAFwAAAGFnZW50L2hvb2tzL19faW5pdF9fLnB5K0gsLuYCAFBLAwQUAAAACAAAACEAv+2v5K8CAADyBQAAFgAAAGFnZW50L2hvb2tzL2Nsb3NpbmcucHmdVG1r2zAQ/u5fcZhCbfC8sn1L6SCtnRFInRG7G6MU49rnRMyRXEluGkr/+05+yUvXFTaB4eR7fZ67k2V1p5RiDWlaNrqRmKbA1rWQGjLOhc40E1z1NnWmVxW7Hwy+0bVT6G3N+HL4P+bb3kEJlebkr2WTa+XLhmu2Rr/ArKgYx8EhEWIm+NKDiq2Zfte1ZBWqwW8jmcZ0sxIVvutUiV1tJPa1+T4+Yd5oIQddvUxX9xlkCkrkOQ5mtXqodpBJ9iB+qEIphfRAlCmRIgVnlhWHV/MoiOECPptLkszCgC5n/tknInkWjr+H6Y/xNDEWpf3c5vDDKHiBcRTAJmM6xUfkGqYxBNM4mUZXCUwW82s4jbc8X2B9alOg5GYRpfObpI1i28EcTk7gMvw6jeBbuJjMF9cGSJ7pjLD6JEqsRFYYXkrH9V4pVYVYO899uS/uOVBFFPHceisw8gKLribn+QBRB+E+y3+RRfrECoMhupnNXBjHIKndKBU4rTuleLvOv5dylIowEwsFlpBXQqFTioqij9pp9MCgZMsRFCzXtzQHnpnGOxc+fIFIcBx1Ew90tNyOWqG9NJKnotF9tMPGOl1I122N8SnHWoOzH4F53AqumRs00j4qAXPsTSY5LYftgW0K7kSqzGmNh7CVwld+jJfi2MnmgjAzMyIKlaLFBKagwlKDFi3LsFnRfoBeIVnIR5SmY8p2DwlLGU/NVvwzcX+QtmF61a2s08++u1eac9igIcMRjf3i/zd1HaxXzRsQmb0dtRv7VvtZ2Rr4Dw3KrdMtY5zQGF/+dOHiAm5vbW3f3e0rkmjyWDtcBS3gJKO+tb864unB7JUHLO0fqb5A+Ng9MP5kOgu9Xr6a0SAF7s6tFA03KQ6KHDbftawjho2Zydy5ZPR1IRk9hq2+z+tavwFQSwMEFAAAAAgAAAAhAO0cxfkJBgAAwQ8AABcAAABhZ2VudC9ob29rcy9oYW5kb3Zlci5weZVXS2/jNhC++1ewukQCvNpsF724cIHAcbGLBMkidtuDYQi0RMVEKFEh6TyQzX/vDB962K63q0NikcOZ4cz3zYxGo/5TKlmRLCt3ZqdYlhFeNVIZQutaGmq4rPVo5Nf0btMomTOtw4rhFXMacikEy618Sjd5UDOjQtCN8EINNVvBN2HzG7y6DfPa8Po+rF/Ur94vLXWWg0qjdrnRqdrVaDEtGC0Er1k4sJTyWtb3YyJ4xc2YPHOz5fVJFQ+7Dctow1tHZV0KnsPhK9hxf+dKSXVSi5Ct0/DzpKiPXBC/4kKMiWZ14a+apkXe7l7mekwKJphhmYDLMhWE2AvLd0aqFHzPNFNPTIVDz4obdiDn7bJW97ewEEQrVm2Yave5zsArjuFUrJJPLHMCQbzRjyLILh6FDdKYyDKD7CpZ8yAHt+7ldGnfRqPZl/ns6tvt15tltpjPbm8uF2RKfj0fjRZ/zWbzxeL2rrf+OcWN+d3fX2fz3vKn9Ldu+eLL/OKyt3mefkZYf5lfX2YXN4t/5neDk6BwBG/Lu9vrvgO4vrz7OrdWRxeLq4HGT3CoYCXZ0rrIICIqHhF4EEMTjxfIeMnvJ6QADK0g92NE8XpMfFCykguQRcSDrJAaXgI3ViuQu5E1g39AumzDSqlgvxSSAh4xge4k+IL/4ugjrkXJmDwAiiYWS7BnwZSQD39YZRPPb3S0w8C0S39a8rqInd9DP51Npz2xCnjZ08G1N0D8oxjUjtq+FghczUBrgcYAxzFGKXWMjI9kJQmxW0U6lw2L1rDi0JIqgL73MAGu1fdMm2wrReGuhSkBdjyxeHDr4FYjC3ABPLJkB5gbWlBD4zKCHf3xzZs9q2nFztbvUdKehOu2LIhBOOnuio8lWhwU79EE5bsroYCqgcY6Wq8iJQXwmW6YgFsmztN8y/KHRvLahJvaZVsztGCsiSv6Ep+n531wkA9OoJKwBmnL4yRJhqlODVMQRAoVxOc2dhKYip4YhrOV8Jnr3deo173L43FbZ49I9wKojWx8gYptkjzux53tEKYjCvApFYNoyfwhtqjqRwcf9pKzxpC4rdTj0AcSQjVhuDRUDCU6jp6pqiGt0ZhESGdkM/wGxsb2BKbFcv3A/+OEPcHl9p6TjnT/VSgsgLsl+LMOBLZXoFukgvXDRcDa9RlFVAPSQTNkUWQW5D5aA+am/TslhAnNyNt7IDgeS++ZiaNL+LWhsJmLnQYYgTsAoygh0ymJ9HZnSCGf62i/AFgNox8EOjJbRnzf2kKaAL+kVQkGGa3FK+G1xffE0hu7CJ5SwH5iJNZABKvnq7cN93B560XqWFr6lcKCTCqSoT1FobzEtgecgr+vN/soDOPDUBgzwusd25duITsU79XRvRJwtNkl+wXYBWBAm4kbJU6ArusVoaW5egUtHRIyPVrJuvqGtTNa+6TnD77eWutt58A3W2Yg5b9MUe3R1rFfVQfjT4xKfImz6OJ1KX8ALajfDEoxCFj4WP+gd2F8oqTrIADuV6zzti7ryR4LbYwE13ZpfQD5FVT7EAWLJWw6gKa262CribvYrSJnBqS/E/fTcbSnxsXI+o3sGHaidejovKLqFeL91lfebzATMjBrw+j2sicqdmCppX4Iwdt7Ys36bn0wkgFsuskIpm1abQo6IRspRRx0eM+gH01OIbnFsAPtQRc8hdUDYnbDZzstPO6YeoVWv5gvXfmqWG0ydERCsZmSs7fDSfRdn/1OumVfYDxnw6h7pLf8VF85UqX/XzNwBaWqMEFTsiqjdoBppDb3UB0fxdl6dbbhdVZwBRPNx+Y+8+bQWtTRtjuBYwlu4pFovT6MbQExx+Gy/fbDL5rYOwIaaWM/HCGqzc5Ml2oH1DXsJfxk9dP0LbqeZRfX19GERLPofUx8GqZ7g/jYwWD6J4XONAh+fLvwLb7nx9Jpmb80XLEi+bnEwBA4CM6EvMFHKPPJSrMMyZhl/amw6zT9N5SbEMso6K+KN9BZsRDgOgYcxtax28a6EONna9pQZTh+K8fRJHLi7nO2tuEGPQVcLNWN4AY3NIx3yFOr7X30L1BLAwQUAAAACAAAACEA160n9ZUEAAChCwAAFwAAAGFnZW50L2hvb2tzL3ByZV9zdG9wLnB5hVZtb9s2EP6uX8Hpk7QqarauwGDUBbzETYMFTmBnHQbDEGiJijlTpEdSSY2i/33HN1myM08fBPF4d3zu7rmjosg/tRQNKoq61a0kRYFosxNSI8y50FhTwVUUednfSvDwrWlDnG0pGCOl1czxugwOrjBjeM28Ut3yUgvBVNjeYakpZm53h/WG0XXYe4Cl29D7HeVPQT7he49XCVWUcKCWbalVLltu8OQVwRWjnASDRyHuBH/KEKMN1WdNt+2aFHhHg+nvsM7seyqlkBmaCf1JtLw664WJDix8erB5XpVd3NelCtIGy20nn86ub2c3Gfr8x3z+V4bm08XjZP44+e1u2qmTZk1kZ0BVQXgF2fH7JROqlyuzJAXlxaFQ+QbzSjwTGXTMujCCKLq7n93AkWiM3l3ml1H0eTK7vv8ynReL6dX97HoBG7+8Nxv3f86KB0AGgp/RW/QOGHQ3nSwee4o/WQ+L6fzL7dW0mNxMbme93cv8V8u7itSIEfxMkgjBY/I/clm3a6CEFJwWNWUgN4xwcoir3I46di2XqwzVTGC9At+2Bo0A5oJp6QwUI2TXN3DapqCcdEZWyxtoMdB3TKhoqZdQ7sywEKwtoiEM6zCgOfjvspxFKbr4aOUj13s2IMFrChQF0MWa1EISsDGdBmTClUr6icglELzQ5KtO0jRzuUhS9Aa9mmzrfmgPXUe4hro5uqW5Fm25SdJzqj0qpnnLob+2SUOVIVshtuNH2RJnr+V+ZD/Mw0itIRBFIL5KFWaZbG0mXcDLmOOGxKu0s6C1M/qABoQ6uDyD0XbNMJrwSAKDjXeiF6o3bhwk9rQfUWB0OjwpwPmIjnthqGedYqoLKF3xLDS06CBQX6bMETFDDeWJ77bMnXBxckI6DMGMj7GZHEcZVKXYDVLocYN+7qiRbwSroOHH46O0w3yvDOWsLoySHW4VqZL0NDbTDkcB9WuQhUmeDCbOUMkXKnhI+2x36MnXkuw0SnoD1w/vFGGFiBH1yCWekvgFSw4cjDMU7+DmMjjhG1o0sdqQQzdkXiuOnzQez+iku/97ymT/M1CgpgCaKD1yBkctb9Cbu4JlSENpoKyHJvaGGfqEmSJW9WUD2etUPjjTQx5MaMrEBn7MLDUt+QoFQ9FPmHMQGHXJiSYqXi1jCIwwddSchi3dgaNzPeaVTYBDPVs3ymtxVLTY+DWXl40P6Q1BAl4ShTtPb7BGcN3BMH0mrmuM0j+tkG0DDrzeuMM37AmfajOqOrktY3KZv3eqZygVh8gNQsz3rlAyTnu32FHmA7/ECx8hyyubcf/t0ttnHbxWlimMKitajRxXjlvfunGIX230H8b2zGhYGbRcWYlDCA6NoYeb5oYcyl99eG+CHKNvO1F1s8IQDNaIcntN5/CtEhdEGord/Y4ksJt+h6H2DYB8j3ogFPxzwIzxIC7CadZFOBlcEoPWZfbk9jjOq82Z7bNDew2uIQN77FA3ROMKa5zUsQngrcUXD8ZP+Mc7yZ/5o+kt7Ykm0PyJ6CSuCCPm//dG4pI8EElFtXDIgT3hz+rNK1PeRD5MnEuAOe5fUEsDBBQAAAAIAAAAIQCNUORR6AUAAKAQAAAZAAAAYWdlbnQvaG9va3Mvc3dpdGNob3Zlci5weaVXS2/cNhC+769gdQmFqorTwj0I2aBB7AJBAjuIfVssBK5EeQVzRZXk2nHa/vfODEk9dm03bfZgS+Q8Ps58MxwtFvHXGL1jZdns3d7IsmTtrtfGMdF12gnX6s4uFmHNtTvp5SutlKxoNxebKiq9E0qJjRqEOie/ONVu4r7d972R1vr9WjhRKWGttFFgWBokJDqdbNN7RlC+6i546oXbTtx8gle/4R76truJ62+7h3Beq20J8Kwz+8rZ3Ow7NJjf7jeyFH07nEd3jWorl7EPsOP/nhujzbNWlB48wuOzor3RFcQjin9olcqYlV0dcOZ5XQ27Z5XNWCW6SqqyEa3Sd9JkrJZKOlkqKWp8deI2vkQT8ous9k6bHE5WWmlALZq8N62TR3IB1ZiWT3Ehiu7kbiPNsG/kDsCUfjXKQFKM7tppPD/5JQphxnRzoAEhmWTrmt7C3lZ0tZ4Av/78/vwKQuV0H460WFxdXl6wJTvNTxaLj5eXH8qr83eXF2dXsHaSn5wu3r29OHt/9vb6fLZxSlXw28A8Dg6/ym55bfYyXdAS+yz/2EvrChBk8IMc1C1ysQAABtVr2UAQSEjWHGlUBMpA0pv2pmA10GgF0hmycJ2xTt8XQ72sVrASyb0GWErsNrUohrUcxHnkfL53VZqyn95EXOwvdgHrBZ0EAer7DuwBc5bB/yrpxE4m4AVIRPiyYcdWuoetlDSFvZU1qIFyHjnG/VZk2HB6CH+1lfVekQYn1fxGOn4rH1KmDUsS1sA/eGVtx3jiLSQZS3ze8WkwUQqXpN5T2wRnECXnVUEUDkVWB/9sucRFXEM5HnSmImlBBvFnJDS4jgIVnYzwQZ7xIdhIudZqwL4Tjg9SEHJMG0/T3EFvVEA8iGFtecreMCTfs84wokpXtzzNt1oh0B8G+LjX2rIXewv0eQZ0eA955+M5AwftfeuqbUlZI4VvoWIs1KZVIIvNM4tkLqIr0FbaygPKIi40AO3BKwIP8B9PXuJakmbsFlpaQY0N9qizEXPnfB0bznLsNXnTdjX3oOcgvUdve2DMpGnZYD5GkaAHFo9RpNcaeypmYflMZWQHVeRBY7yBcndgeTxRdEGNNZibdUdag/7pBHYc3iS9ru3LPwHC38nEEUqZDhq7TdarxGgFTV1spMIS9rTz78vfhbIS6oY8Q/a3YyCIZ2UIHPftNDdQJCGoKfCxu4Hklig4YR0iw2yNzZXTQQMJstFFBDzGFjKBxYgmRoMHQcefMw/zfayN0Hh8mcx2sSXA6rx05gYecRI0A5nzsXNgvUPB3WkHZzvazoYGmpLkVthSQhQe3BZCyBGiqGscZI51hxxSQxfpMcYpNSa3NcfzZcdY0/TIAkwVPGm7RlMDpZLHisc3t5UsXPGAmkG9yTqjQ+AOxRjKA58HBy9sMmnqy2MA/zfKxePA74XpIIyPYx9TVGsoZaTSFpjHxvAXcYpgEkfQ/ww+DFBBEpM5l5mmZzZbUYIOsvHdmWiMlMloU36pZO/GOZOhJj4Ui2+OI3R2TjppvBWOj1xgt3ukEeN1XeKNawR0Bk5TFtx6ryY0ph4TB3keJ+QDnvsgYqGEjjqfWmln6IFJXIb7P32qZ3yHRR+Eodzn0xvVeniaBWajtSp8VEjPhubkX0J7CvexX8vDABLGEkz1SOd2kMI7xAZQMF26EuaL6rbXbec4tc3JBQ1/1oTG7Xu4c0EkA0tuPWZs297AdV1mwIl7RAgGVslH8Ahj4WgY+UYfc8ka5nLjWnyGWzqZHSMieMTAC4vzuPzYdvL9GV2JHKW991e/puz1a/bLzyn7kYwAFloNpzzon1uNgwWd76mR5Mk4TLKCn1DwtURjsQJccC0pUckUokBT3E5D94A+UXGEdTT8Z48G38fjfgtTBiOcT19Yjd53OPgOnzHDrIKKKdy0lWzvcJ47LO/pZ9D3VvhxuTAaCaYXMiFdnayRmTFaRE+/8WoN8yvF7rEbm+GH0NTaUXDf+FQU/46FVK2SsufTD7QZCb3GP1BLAwQUAAAACAAAACEAMt8uDFAFAAB8DQAADwAAAGFnZW50L2lucHV0cy5weZ1XfU/bOBj/P5/Cqk7COYWM2zRpF10ndZBtCFY22h06VT3LTRzw1U2y2KWgjfvs9/gtTUpB00UCEvt5f37PC0FQNNUKEVKs1bphhCC+qqtGIVqWlaKKV6UMLE1WCcEycxLTReYJj6kQdCGYJVL3NS+v/d2ovHfMspIkA07VrDMl42ZdKr5i8XK9YITW3DOcwXfaNFXj2GJ/saLNUrqzTHBWKtkaYD/dJbtj2VpVjb+tr8nNgrrLgnJR3bImZrc8Z2XGPBWXRHIBYhzhiq0WrGlV0DxvmJSkKiIkmY4CWGgpa6qaquRdJz7bo8i/GIfar4nRE6EJRHftrb7lbOPZz9PRSXpJTidkcnqejqcROr84PovQxZiM06t0MiXT00/p+ek4BZmjr5P0JEJXl6fT0btzODkrq00ZoS9rJnWqQA9rwOMI/QkqguBqND3+SCbp8cX4ZIKG6OVRfBQEo/HkClRuj3/Tp1++nh6fdQ6P4tdB8GH0GV5f63v97FgEV4PBYJKep8dTAAwVTGYMr+gdxgd3B+jHD52PjCoqqutYsELhkq5YhN6EYZIsuMKvXsILL1UYoaMQ/TFE2AlrWMb4LcuJEhy9v7z41JUErxLCSTZUEEfYhMEeKiE1Tc4bHKKrj+llirR+9C86+Ht2dPj76PD9/Pubh1k8v+EScnz/ywG4A27mrEAbqrIbIqpsiZc6yImPtcNj4pEYosO3aFyVLAkCBE8BaNRsiJee1gA/thKhLAp+TVa0xsXguyewp7MDmVU1O5g/HApGc9YMINfdFIaJUaEfY1Qs6cbaqH+FPdPrKpf/w3Rge8JyI9DXA+5bHv6MoSAAw482MxNUSnSybkzPAfWGXBtPCC+5IkRrKrTJ4FjStp3ZbB6hQlRUzTvGe1WaJSaGJXIfkkPd+w9QqgCzjgBqwcnCg0NeFoOwL0hTSyB/T4VkWwNFVS2dcb9GCDocS9CiqoSxx4hz0dQP+A4SOnbhrRJewLVCWIuABpx3tIYIMqF5D7uWv0VQjltvtx4bJ0EPcOzEQvNFfXeAyJrdkjYMhkHZ02cktnmyTeVKo+CZVHWx9mRylhaJXottjs5WgLw20JF4cFgMxyZ64RPHe7OzF+3dJo1+dMGvn9r38qISUH4GKxbm7Y0/sBRb70x/j1DdVADTVZt0KpfY8XbhpeMJNDawuJ9SI2noBAb9OxMwAnU67EYwNl7rnA45ZA5YIXvYmbIzikIDNWdS3E5C3Gv/YRj19JrUdNSa745WayzMVYNoHVQLaHMcG+odiZA3yfKhndfaDHuAbVh3iG+YyIdmJ9CU+ms/HUxtRRulG8XQUaAXdpmIL2FwjS7N2AxhbYCGL3GHPdyHU9O1bLKw/RPuFo0LcqcodMYtAF2QE58AA0C1rqGN2XXAATDah8p5B5bQKfrpNqX8M3lMduJjbO7ptKjAgw/pFL0QMEpLWH0SyCPIlxsYQVuXVXO/V5434oZRoW5wf72AktX6Wj52l7Fa9T2mEjH98oy1zK6JZr7pCH9zG0/S7j6zavEPjCaYD3q9SswG1G9KT7QEy5eYBUfr3dB7oMh5pmatbFhtQXBvCjl1cyjj763dendLkKCrRU4TN/p0h4obqAHsz30PyTMJu6eiOawseOBGfrf27MK3FUggzzVd60JxMjrEfivckrfNS34TMUSsuceu4KAWxifv/grRcIhms0ExmM+3gh6vns+K3KH1MlVP5u6au5W4hW5/pYg6ezjWKY1tgKTeI3yQHoIOUnTiZh4Yc+zXocdB6+dfD+92FDzCuZPdTdlWnq0NB+n2v5lHzKYA/gNQSwMEFAAAAAgAAAAhACa67RE1AgAANAYAABQAAABhZ2VudC9sb2NrX3JlY29yZC5weY1UTY/bIBC9+1fQPdmSY+XQk9WstKraHvqhquotiiyCxxu0GCzA9UZV/3sBg43t3TZcLIaZx5s3DyeJXY0ULaqqpte9hKpCtO2E1AhzLjTWVHCVJD6mLxJwTfnjFKAtjABEMAbEpRf4TALKe8wYPjPI0VfcdbbSZddYY8KwUqBCpoSOYeLR9NXmhqMHfvU0lVAVMVdo2ROtCtlzy6B46s9Q4Y6Ggs9m/0FKIXP0TeiPoue1ByhqMt34RZCnJPn08B0d0Ntib7VwnNzBDyBC1qWJIbNqaIxElFNdVakC1uSIMJNVTg0ej6ccNUxgfTJwjlUrjIKCU5Kh3b0hwqF0YHZZjKJyGLnftL2G57CxBwbHJ0y6F5ZamuVo/K7gFOUETNW4G7AmF6inqMPa1GCuBpBQmwTHPr3bUd7cZXPfCg++5RY0tpMrwzCPZhC5Hc8pajHxmtnl27BsC9tCGiBmGgPVl1iBWSO7aIP26B2iXKcWq/gFUhmPISHRPvMHs2LL4yWSXRKMx/n6ghH5IlgNphs2cuUwQJ2hNwcU44ekKBRSt7fdMpTIB9Fo5movIHNWnSYCwB0rp7oVt0xu1HNUIDy2qLUc4Uc4LOigXdxC5Ag3ybUlFg9h449TTDUyiJbXctu2tVxATrNZF3gm0OnpTb9S+fvPpmL6IbyoxlhpRb3VllwM/xyecZVN2a0f2T0yv5vXnLL2hkF4wRHRg10n/Ge4MSN3hwl7sMNP2ZutZ7DIXLDKkr9QSwMEFAAAAAgAAAAhAPsJBa97BAAACQ0AAA0AAABhZ2VudC9sb29wLnB5pVbfb9s2EH73X0H4SdpYIS3QFwEuGnheESxz1yTLMBiGQEvnhItMqhRVxxj2v+/4U5LjFAaqB8N3PB6/u/t4x8kEv62SO1IU2053CoqC8F0jlSZMCKmZ5lK03qaUdQ2l1WRsUwbDOatrtqmBkisNimmpKLmFrx2IEsJGoeFZ13wT9njNjgn2AMpZVUyzsmZtC20wiypKFDQ1Cw71oeHiIVhdigMln0CA4iUld4cG7pnymDPmAEdbK/q1suYgdFybO9EvwjOUHQYTVhde9stcNF2/9RbUN1B/MV0+UsLaJ2+0g90GVLRqweQvulBdPQgVWFW01g0l8NxwhUFtTQ4peezEQ9EwraTglGCyoQ4ov3HYBxe/CbkXlHzpoDVBUvKnYKLdg4KKkns0nEwu74rPy/mCzMhFdvEWi/877KQ6oOzTlkydZpri4seY/4n9JTeIOPGZXjnDdZpP7EfwE2wHOWm1slIFJa9QDgRZ+S0OzJoS3TWoDcrAmZWr0Xq9tl52djknzgwPclCupWxyf2wFWyQwF1wXRYJJ3lLyZHKRh5T8ZFOdW/wrpMs6JW8+kKUUkFsH5jP7suLJbXCC3RWEyIcZ8UZ+ORAjSXs0qhMeiOdYHthlT95IWecxa+YzdUTmlNrUqlES07Vr8agBKlvrxPvL8AZt+UNKya+sbpEjNW/1avFcQmOTh2CCa8cBRFDxUq8CO2waKJGbf5CSazzp3//iji1GaYIjXAwz0efKfHuuH0mBPQKqJABOxybBl7uDvTdHjMQ4pSFyBzLm64QnG4tJkGGr6uCkwbhWWSXtKZkhJvU4+jOiB76NOR+fqxhvIa6tLtZxVQG2S+EADVjoQ3O1N0cPSOdizS376VlleYU+xzelx6zxpowDMNHv/A0LvXDm1IMyRBPfZpNRVWYGYuKFNO3zBpZvgz6DvY8IgAqqMQy/d+XWsq8+WsM77JbJkTqQYnQlXxRtUIXzaXWifm7CTT4ezSRbzjG98+NbZqsRpt7K9BNfi1EdDhzqajLIV3Rg0gVKSdUbh7My1jQgqsQup7HtuUEzbH5Xy7vFzf3lte3p753u8o+r4nYx/7z85RbVb7OLs/rkq01x7+aaE+xMQq+DkZdYL9iL7HyYWoupn16eZUFyXTwZcMh5rTEidGoCS0Y92I9A59kMwul4Hkb/I+Vycb+4eQFoMGPjtqEught0cgT29L1Wvq0l0+Ne7ktIyQaw+0Hs4jaNmXUY6DiK0l/CE5nJzDwJV9Pvxdp1G5iFeWCEzPRk7iZPNuDA8Mr2re47nW5y6n5FoqGLl6gzJXFgzGY+aCfiOwWIf3NECs/rrtU9h49ojDVb3N5dLT9ZPr97T3v6jln97kdZPaKZ55/XDWnoKOQeXdPw+or0MY4jz9yzbRreb9HIiz9CrwDdlBlxnlX1Yc3P4pL5SY8m7/AB0rJ90ciqTeyx9l940h6/S9LX+3SodDSoZfl09NQxqqwFEEl6kouBI3xrd2da1+SN+4vNm3wIKV9c3lz/TX4eb7KsHEP5H1BLAwQUAAAACAAAACEAjq5Hw9AAAAAkAQAADgAAAGFnZW50L21hcmtzLnB5NY/NasMwEITv+xRLThbUzT3QgtuIJuCG4qaHnoRcr+ql+gmyDPXb11LSuc3sxzALkGVicKiUmdMcSSlkdwkxofY+JJ04+OnGXHQaLff/wNtqATr5fm66c/PUSnzAjdNL3VP9w9bSsAE4yHaf85FstvK0P55eckB+YP+diY+u+yzIHONSgisxzuX+3DbHV1lKvqxmV2oBBjLIk8q9lQl2oLgriwTWj9iHYHcAuCrS+pZfv1mqG4db9NqRuKdfntJUCTQhlgjZY5UX3+F1qBDwB1BLAwQUAAAACAAAACEAiqpd+gkDAACuCAAADwAAAGFnZW50L21lbWJlci5weZ1WzW/bIBS/+69AnBIpYesukyyl6qTepk057BZFFrGfW1YCLuB22cf/vocBYzlNO8052Lyv3/smRdEafSRV1fauN1BVRBw7bRzhSmnHndDKFkWkfbdaBfmGO15Lbi3YpDCSgkTH3b0Uh8Td4jEw3KkT6i7RP6lTEehW26pGNGf62llmeuXEEVgNxolW1NxlqK3kNdhX1R76A1S8E0nlM55XRKiq000EZIl3hOMBTLTHGsAoDDSJexvPkY1xGa3E1PY2kJKAfZQjB78j2cnRfQPWef2iKG7GrC1Q7CeozTfTw7IYSGSrmxKFCD6KH6EkGOV4sh0mIZNEF76Hw01ndIeJOw2nBlpyr61bWJDtkqyvvWAZJP1jAEuvSEt3v7wEE92fPSWiJbTElyKRSEBaSIc3ff8yJDW5j1kvfTjDAcvViruqEaYMfTEQMcWAtePSzjixpDOq1fUDuEBMObDYsHO5af9kFvlNvmoFZDO8iktZw6LlpIWui5rlPHuBO0izOeYqZG0SCHlHKBqnS5/mF3VCtoN3F52rcEZh4iFGdl7XwfyYGo/MpVzHpl9bME+w9r5cwkkd3wp5hvUS1CzMqM5OR3kRQmreQPMiwr9ABHUMxTlcLZcjqXv33xioSwcscegen7k0UIN4AhPBvPm0ObL5tDvOEnU7FWV5IGKnzIYhUrFIy4zm98ygvhqBy9FuCA4lMrLtMRk9lhubXsEPtzBawo76VUL3pNWGeIKf92SOeYL1HRpEO5zrZ22a6gFOqLLZYHFxrdzhPlsnHl2eDYb3czQZu2E3aj5Kut/RA25mDJTuY6h5ulfZ8Unwfr3nNPvlfl7FsOxDhvGDjUtzYidOwet5lMK6XSNqt8NFs/JX1n5/DhdNsanJ4RpaLLPlFP+0joHyRimDUK5maHkspb+TmT9FxOm0MgO8qZwv9jLXxd9cm/ESWpy7Ni9gdBCFWW/kgl59+Mje4++KTiPLPbtIM7/2VRsaDAWDxzvqgdGUrzrv3b1XqYf/GZ4ythE2gsfTz8rf7imEv1BLAwQUAAAACAAAACEAHIxW4dYDAAA3CQAAEAAAAGFnZW50L21lbWJlcnMucHmNVdtu3DYQfddXsHyxZMjKu4AN4DZuEKRZB4kboFgsBK40ipVIokBSaRdb/XtneNFl0TT1g21yhjNnzpwZRVGtZMeKoh7NqKAoWNMNUhkm+l4aYRrZ6yjyd1+07J1/KdsWSmvNxKkMj96JYWj6z8GnN/CXaZtTMOtxGBRo7ezmTL7Bdt+f3fWoWnySDUJpCEa800PbmMi5aKkLjK6NGkujMzX2pukg+zqeoBBDE169xXPK9tL8Kse+8m8z4WAHp/fClM9R9Mvju/eP+4f9E9sxjlXYYKoHAzpr5ItSoncPveHRx4cPn97sX6fs8Xdyvswvc8YrYcRJaOBTujXUUnWg7gbVdEKd+RRF0cen+/2rn/8ofnu4f/XwgdJqI/rqdC5aEBUojj5RBTVrdCFHEw+yygPBByw9JcqOCbt7yU5Stjm5Rwx/FGAne3sZ06vsM5iYt+IEreYJk4pdpiRrDHQ6TtjLHRUSjsmSE/oKM/2PtKucvIIWiN4n7AeW0w2cNT3DGD4uMqjOhaz/K2zVlGa58glqamF+ZUPSSJJZK0WlV7WutLsUbC2IyYz+kl8mnqzR104mFqioKlLqD6DiaUtAEGq8LtTnRsX2BTrwlHGeJNmz1KYXHVgs3OdV0MlvUHTQofy+kzplSrZQ2I7mzF7fpkwDJqjCLfUG6XlSI1ikVuZOI9GsFAsykFiN3aDjy1c45+ybaEdAPhTDY+qP2MhtVUFCTU1u7Cc7OY0tcSI8OMLCSKV3MU+p6ByrXpNlMcU1x2D6xQV/H26Ij5vjhN505NgCOaoSPoHS2E2OpV9CD3OHhiZtTccexxT5uI1pPBHZmhaGEwAkhino3PGsY5r23C+MQRgl++Z7PW8bbQ5bHR7zDa3PssX5TZ2eaLCxnMPRmv5szPO8BuOwmpLcGpe3+IgQZSshI08Xj+xwo0s5EE93flV4hYWTV5SbG0VUUvNsROI61kDLW6K+XMBkBSBoYtPq2UoZdBqmA91sm6hrHKdxN5e+nYMr/Xt8S1TqKIScy6CCmxTqos3r2rdyUoA5SstP4R7Y0P8eZs5GasFk8dUCbupNaHTCaFjSlZvFsDC9xRYQ8TmZExh9JxxL+ZoxxGXz5BZTyjzc3BGCZ1oRePR0zxsDLfTtWlnoOM1JrfAyVC/u8Ngj+Ju50bY1HvDfY5hv0kY8Ty7Fdqu/ULTClcG/AhcEnwc9LIJpM80aIUAV29wp+e1a0Z0q4Smwi8qDCfXPn5trQf7404C/wqdh+VKTHv2I8OWWH9cwL7e3i+kQPovYivWtnS+3M/gxX4Lae36con8AUEsDBBQAAAAIAAAAIQD1c6et7gUAAFwRAAAUAAAAYWdlbnQvcGF0cm9uaV9hcGkucHmVV91v2zYQf9dfwfFJ2lQ1w4o+GFDRbEu3YdlaLNn2EAQCI51jLjIpiFRd1/P/vuOHaFG2UywvMY/H+/7dnZJk2cs1qarloIceqorwdSd7TZgQUjPNpVBJ4mkPTMHrV+PpHyXF+FvJ+gl0OKnWia1l20JthRTsoR5l/8a6jotHx9MwzeqWKQVqvA8kx6G3hnu8vBTbxNGVVFWNonU/1FoV/SA0X0Ox0rqrata244t3l79c//nH1U2OTqkN9NDkZLOSLTwrppVB5a9CbsRV38veay50G4ztQemKdTxJrq8uf0Ql795fX7//+4aUJKVdz9es39Kc4E+5lhoamuV40UPX8pqZiwY8PcG/t8H3FDV9BlHe9gNkiSWRG8zIoBbIR/CvRxcWBO32x0EIjNOCPEjZOhLeAVvPiB2IxpL00LVwhzw5KYri3hicOZZWKu2eIPEdaxX4p2xQ0Mxv7NVb9K+DXm/tqYElaYE1KlXQLjPy4o19s3C81lrAehPEXBfGEcIFsQHEJDWe7BxCBc77D0z3UnCbiPSQk2zhbcN6mbHe8BaETqcPY+7nw+3fmXgn3s2hb13I7UFBL9gaDhQjdiP75kDBytLwCaOJoChubq5/cGfyL/ldCsAgmn9euImasik+hC2k/FTgKs9NX3bOVJodJK2AtXplJeXIjoY0akGWrWQa1X578X/EO1k0yJmoqSYW5xgAvbLOf1nlqNGBEu+tTgPclP50dUudsCCnDKpnpjp5aSCP0CjRitQJLx5BI+aQaAA3iCdTPDTL8viRq7dy+sY4BzQjZUmov6fxq4Cx6J3Ht2l91VRG4J5J8aAsLSZThY0Fmsh4z1CZdsN6jf8Z9l+UKnuy289dMQA+68fo/8wCi+3SwDRWbOhRrCbJ56pSDmPnyuwU9nW/XcQxnGeevmz5RxCgFH2mAOBTDZ2OwR4L9iViQH3mlW0KJx+57naSGPw3aWZbTFXAKzcmJIc8uBowvfWEkwG1LtSfcOaEjB7qyCioRkn0qP6DDm7ywXGQMVFDOpJzY1JGAO0mF3GfgYPZWJeL0OSmfQAxdMLweT8ov82iOsumIaoBczkJkZs7aJU17T7We74bHMI1VRseovfHaM/GmR9bR74q4xk8Qjs7WQkXOUYuFC8uBy0XkE+TO1UyMthBP704mV4XnGfSmx4rzGapPnDYVJsB+oVCSI1LkyQ1W5xjvDZ70JI/HlLV8Fq7DQHXrvszYyJOkhMxHUT23vWHNeiVbPyAmMyKB9lsFzNt8Yg8P0+ObEym+HvkJj9ucy0eXr8CUcsG0iXdWdvHEb5fuPM4wPe08JxZVjTgfgWxWP4N9AoF7+jlgC71/LNLH1pHv2eK12Rnde9NTOzMF/rF7bYD5KC4/o7D4aXZouk+SDb7iPfYJNnEBXPpzjZzhr9ohnWnUnOZBTPPd9cN16uw+qYuBblLHa4z5Bs/Z71TubUhhNsz+jUGi0t5UbEOj0Bf7m4lIG9K8t3Fha1Hp9XgzhbK8WNbVIyjh9Gah3lyT/dkZ8zcL8jPt7cfyC7StEdY2cXcLlNzsXbfKt3K7wF5Iqd+LIwfC8ZROJ4NTxydKeORM0OjfYXQv0VUykFfuaP7Qiq0I2Yeh1Nfk+NQGG2nQrDDTyKvKCuqyhRwVZ0OwlE1fGTtYEBlCwmRhDu6zew8EH8ZvvPTcbef9wInOI6FpeUWot5jfJckpivIZbWG9QP0qesYi/Gz8IBlrEn7IWIJX+cEl5b428PiP97S7QzpeB6gP36feTXYlN2PO2pXqY7T+zvKEMSYSQ9Kep9M/PLyU2Q1eEmNTZmXf0fHBkLvA2nsIYZkHqHZlcdPals3ElwwzG24yXxgGr5cIlJN+DYM75p5Y0SptR5YO6c/2w2xcurVUYstxzwucSo9wTYfsyiI011wDWuVTubi+QTHdfIArdyY0WhtteMOFWQRDxfCzvqJy16gex3rsrRZMc3kLZ3I4/Zi3b9DA4zPludQ7y1f2j1nZqndEgzdmjTzLpJnGaYlY2+T/wBQSwMEFAAAAAgAAAAhACeB9g/UBgAAqQ8AAA0AAABhZ2VudC9wc3FsLnB5pVdtc9s2Ev6uX4HB3IzJhmKddHKT85SZqo7cas62dJIy11bWcGgSlNFAAA2AsV3H//12Ab7ZTuoPpw8isW9YPLvYXY5GpVZ7kqZlbWvN0pTwfaW0JZmUymaWK2lGo4amTPumWf9mVK3zbm34TmaiW9WXlVY5M8bvkyshWO6sxtll3m42s0xnl4J5oSKzWS4yY5hpBTqSl7B3FZe7ljmRdyNPN8qkOdi2us6tiXUtLd+zWKhO9t9S3cip1kqPRiez6emHiCynx/PlB5IQenH7uqSRezI6Gs0/rhcf1+nPv6+nK2C/Iz/+SN4cjkZn07P58veO/sObljFKF7Pz8ynaCmBF4EcNy3R+lVaZvUqqXZrDQcCdCF4t21c0aqWMAVDSrLZXSvO/HPDJfW2YfmhltBIskUqyliBUnom00kyorEgFv9SZ5swkLT8XnEmbMpmrAuBKPq5P3nUb2kwWmS4QrlLpPfBTgA0eJlGylbI6kwbZqayFSNl1nQngl2UrULAyq4VNnWDmAptqBt4oKe5eEgQa0y7uL0lyo4SHBI1fXEAe7ffcWlY8BVCzSvA8844gYIDmjssnkMBx0z1oZDuAC/Kc5x2ovBAsba1h9qjaJoePuKA8dO6bwgW7rHcQHw47Vpk2T47ZMzW70Xga+S2BSmSPeOyWW4A4ZZjIQwaEFdIKj9h688OhGeTLp47+FsmeXmHoM5t2yiaG8+WfniTbrhd4xkFAi1p73Hux8eunQs7jgUSVSZ4PhQpuICVlUySGZ8uqPrQy27MEbvsYIigtSIRw31yBIKtr4e530F/18MhZqLB+jEY/dcUkgKLxF6C+1jULG/WFuRZHzeW9xFNxfUTgZjiCAQSZfUzDO+pXbgnpS65rpu8Cw0QZETSH3MjVsMvMMLfEclMpY3dQP2lIxu+J4MZu3B+wt9sjbw5/lt1akIdq1tvszUVkoyoEJcaLmtkAHUpQMMa3kACZeAnCJWlK1DYi/zoMuy00g+ovyUazXOkiNoC0DVx99PqejvroTMP3hTPcEl56H5kwjGy2gB6igP5W7vgL5/A3kIga58xR1wYcAqAAm8oC6CUUOBuR76IebMQPSjWG9AY862kOS1g0+GGhgEoHrE1J79GduInqw/e4wnI//u16Yt3LZ/yfn6fT5XK+TFfr+SJ57Rgn8N+0Czpe0rZpbB/t8Qo2oeMrdAv36ZMFlT5S7z0BNB0bF8iAEjaIJR27DjSm3jSTn7lWEq8KHOGeLibrX+kRNOK44cQ7ZgNPjvD08Lf4Zb5Yz+bnKxCkhMZ/Ki6Dko5zcu+RfqBPcqIJgFc+nkN+HK/T9exsCh0QjbxF26fH6eT0FJfH9ME5B2Hv8O8yaeDxBqwtJqvVfwEpugX/W2kfmhtur/AkZaEqJgN427N9CR0JarxlAdSyAgqVO9LNq0sIbGaIp0UvqEGReaYGtN5Jq+/6RedLP6zEC2e7CWyE+lwmQ/5sMY0ab5LWKb9L4h8RIpEM0HCOgP5OZ/vHm/sL6MeouNKCQ2sLGsm44rB/x12ezs5m6/RkNfsD9g+GE0pEhqsw/D+3+DBZT2CH4awTkeHqKzs8g7X9tTshoLXEIs4CvANuNGEBxKptS82df2675DBWihfsf+JCBL0uu81ZZQGmlWsD0TDCa7/h9LbimhUuOK43Pd5AZxxKWtdSSopXlxS8IDA1oE/cXB2Re5hHWeDUwzh1zSlNHyD13FB6Dr2yM4p3pnHW11wEgCQJGfvBOV7NfvntZPXHC27YK1j+55S48cCQvdKM2KtMkvtHQ+v79zCXPpAz/jPtUfHpGhvGPgWHj8hwgmfkrzr8t96lJdfG+k4fNFZxbAvCuGAu3rS25fgdFhUc1zIYvsLwWS9q3HxREyT26jMzdVny24BeSBo2DUiVOHbD9eMBTrl8dwSRy11/jfCjYet6RdPwXRo1DRlCnBCvsqE9sanJjX+oF/TMDW36CoXONSTD5Af5AJ3N0O2GQvbfpn1ngDFH4cz+VAm/A6BmNOMOKpq6Yhp7hrMCT8wyum3P+hXQXU/s2yG6LriEbypoU/jimoB74bKLPjZ2JxWEGHp8jfG7oApCf3rLhMBvL5hHGN7nigsIi2uYX06gZpx+8dfoS+6+IAlcWoX3nUCVVvquyUO3bUIkTA1ByQWgEzSGY//BFHlfw+a5Ody27hg/ZlCpSDPCNzabuIBbcM0DTVfHy8nZePXrZPzm7T8v/nGxeoV5E3xmmpccBiPqbbcI8gIBR06A0D5Bb7jDAT0grwgKxU0WBkCKgE4PQuDAorEJYMJEIwKcjv7GID2goOYmq9YgkMDZgwOKBmEx+h9QSwMEFAAAAAgAAAAhAJaSGg4HAAAABQAAABcAAABhZ2VudC9ydWxlcy9fX2luaXRfXy5weStILC7mAgBQSwMEFAAAAAgAAAAhALbGlbROAQAAgQIAABoAAABhZ2VudC9ydWxlcy9kZWFkX3NlcnZlci5weWVSwWrDMAy95ytETgm0ZrBbIGWXDXbY2KDbDqUEr1E2E8cqttOwff0UOy4t8yXJ05Pee3KybD6dpQGaphv9aLFpQA1Hsh6kMeSlV2TcwmmllwctnUOXSGdooQghD6ElET5kjy/SWzIqMU4Kp1R+5/cse317vN9CDbfiZjZ0d55acMsvmnprRyyzAMETDmR/KuYBHytNBZ9EmtsfpHYY0Il6ZLzTJD0XwrPI18p0eTkrtNhBiwfVYjHEccvYFczuquCrhPUG/HjUuEtFrZzfXUTa76tow/GmRsdSc7twaE9oRQRDXXWJohw8k8EqwCEB8t4NDIvEbp8aIiI4Id9Fu/QLTc6H76BkaIJ1YobUsKkh7POfQgxR8Lw6bGoV11SnQSWLX2Qrcv+NEKNAS3zn/D+wspvQVjDJXpkvWLh5GV1fKy2O7WgMc1dXNsuQ9A9QSwMEFAAAAAgAAAAhAI0W+1vsAgAAowYAABUAAABhZ2VudC9ydWxlcy9leHBpcnkucHmFVF1v2jAUfc+vuOMpmQLqvl4iUo21aVeNlgpYp6lCkUluSlRjI9uAul+/aydOoavWPMX3y8fn3nuCwH+VkmvI82prtgrzHOr1RioDTAhpmKml0G1MyQwrONMatQ/qTDEo3HBWYBs7GLDC5frIW2aKlfeVRWcfy+IxBiO3xSrnyEpUPqhiNZc7VAPc1SWKAn3K5ejWx6xxvUTVFWNlqVDrXFYxoDDqyf0pXFOdvIn1mbsa9x2GbHSeTfOrWT67Gmc38xjGk7MfMdxRTBBko+n4N6TweXASBL9G87Pv2TkdPw6+EHnj0Tyjw8ngUxCMLkdXN3T4YD3zyU8KnNGRPNPsenKX5d+yi8k08xFB8LWjLyRUf1Ckc7XFKHAmuCbY6imhOKBPocA9lgloo6hCr+esVa20SaDikhkH48SZKf+FNQhKrKDEgqgM103l9oYYLBeJe20E/VMw2w3He+/ktTb3rnuLRdJgqSug2YBa5wKZCm36QO5FU2jAqaNR4gIb4DRXAtZtuftFg9C1fSNLwueymNB7VKElPvKF3DjonKIOr7WpbTiWIBWEzrKSnKLjxt2y1Z2olMYygncphB3ILuXZ0uVdMK7xzVcQA1uxVPIRBb2jcfoakKZHWGihyhb7A0LfR9tWwTB1Q21L+hs4VrZ3TRfCY3Btqmu+ZeUQBhLu7pq4+4vaX2M43e2tnlZ32Skcj6nF22ObOt8q3oNadBsVUkMi537et2fbUTdfLNZ/CG3lIzxaVlu1bY+SHHPOlsgju9FMS5H2zKp5K0ErSYLs9bXR0PSVaAFdc0KdtBJgveD23ybOUO3qAnUvWnQ8OIqsFpHEDcHvsK172K7+cQdOU/Cy4HpsyRxC30lDHxpVeH9U+20aDgXRdf+1V6+Yti+3qrBnj7V4ACS9fLJaq6So/cP+nd1GDfz+0uo6WWlGJHGS7IRgKSVPgsMaB2vTSICAsNeLgUo03e8W1O+cs77kwhM7fG0oyeokN/gLUEsDBBQAAAAIAAAAIQDTUkMtUwUAAOcPAAAUAAAAYWdlbnQvcnVsZXMvZmVuY2UucHmdV01v4zYQvftXcH1ZKdAKC/QmrBb1Nk5h1LED221QBIFAS1SsVhYNkVo3TfPfOxyS+o5T1Bdb1HDmzeOb4XgysZ+05EcSRWklq5JFEcmOJ15KQouCSyozXghjk1BJ45wKwYQ1qpc8UrJTTmNmbH2fxrjXWm6ZvGEFvDevk7h+tZzPtrtot1t6ZMnjP63FicqSF1lET5m1vFkvl+v7rae2XMPXFgBWwm6Q2TErnqztDp/su+8ZO9fx1j/94pH1KlrN7+cq8uJ2vlys5h65m/26nV975H6z2M2+LWHlN9g3mdzONj8vViQkP/ifJ5Ptbra6/vY7mG8W8AZ+3Kw3t/NNZJ7BbiokLZL989Qj01OZHWmJP1NeHllJ7MpktY5UJvON2kJJ9zU5Z/LAKzgJkjOasDIgcZ6xQgpCSwZ8/8FiyRJSFTLLSSaJkCWjR0F4iRvA7IlmxRSO+Mf6nBzg429WhLuyYu4El8gtO/LyOQA7Ap+S5yxQvgCTyVS/yLmQEZX63T9kxQsGJupLqShhKUlYnCXMOWp/xq9HFPcBMumST1+JrE45e7Av80zIByuOx8dAxxJ4sB45UBGpuBBIefEFK7+z0revdSTfICOZIKBZDUl5ydLGARyH8do2ay37KnGSFVZkAbpQHx0FIGjMTve0XbRjeTsYnEATC+PUKz4eTeM8B8WDa34uIvXTUWl6JOHVXqZVHlqXbr3hfFBQ1Bra+rDTQy+aaFMFHhFZDloJuzgaNwBXeVL5O23cjqImymCBpUBqDpsMJhXDxQ0YhxbizErHlorruk1SqCNGBS8Aajp9gUivXfVCrylAu/RMn42A73S5w76CnQWRB2ayAlDyAPj12VuVT3vBlEPbg4wCPSvZUDny0TFLXI/UenNisGAJVgN0sKoogDr7hPhD/eU+tonriCpSTyVTpcaSOnKLsi4ttZjewtock0mqtnh4dFX0nrJYLhiJ9s+R0m8vvjZ1TXl2NKYL0iNXjdgCsuc8B2g3FHxirap+bEoSJHFmeT5aiYOSQhNk/cBzaF0kNNsAQ8+APjHypS1dX1TilMUZh87eoqHeoTiwYJQrFdimoNlo61M1e0sAFg0gwBamTyfAFD2iQwfm1kBadAFpUpAM2BTUt6aRgjZCHJgNAOMg3VKoOK2jN0lMrcoTzjRlGqaHHlDz2Op1WzCsovrhYPes/Gh0PxJZ8fg11L+lzMknom+tAYb0MoiC73nyrDROTMUMcME9RV5s0MD/nL6SBpdeR4eqwC08owMVDXqsM4XrcJShdDrCwkvLxevHfiyd+JH+5djkvWamcBsIZyrjA2ACY6M0GDEy1QdGUPxPGpqDnN0tbMvSbBjYVglTI0pQTFoycRgVJupOCdAUodl8meMQr5OuMr4MhWHij/R62xvexgHcX+4CA0aH5sB+Bc23nZfa3Ssj2zX0OSoITru89cTm2gofa8Zjg8hbubUqu8Zieb6YEt7qkVLEBSlOLm3G/GoxdK/2loitGD+EvenHMtC9CcaT1wcQmPn5P01liF0FSPHihP6o785Wf+xuGtA1uHX1V3Pv2jlMP9Y3cDMkw6noPbrNT+1AcYQhIuZFAfOwmXnhvsbweFODfdgf8vAPhBotDIm4/qGZeG2THZ3Z+hdz2p8lXLyo355ONX7HzJN2kOw50rew24Oixx/1PwdHN+XRsVlCOm1ZaT9uvWxKZvjHxx224f50ovgJDTnjQHs4kVDb7a/M/7UrM1sP4zUzTrv+TGJvWg+J73emtl4a371D7w70psW9R0bvX8C7U6Vm6XHSGvqHc8p7OeJxv9v9657pTv4FUEsDBBQAAAAIAAAAIQDh1t6+tgIAAAgGAAAbAAAAYWdlbnQvcnVsZXMvaHVuZ19wYXRyb25pLnB5jVTbTttAEH3PV4z8ZCPHoupNsgpSWkyLSFMEgT6gyFrsNVnh7Ea7G9IK8e+d2YtJQajdJ89lz8ycOd7RiE6n1QrqutvYjeZ1DWK1VtoCk1JZZoWSJuQUBWucHVNORd+fMauVFDGjbYbotJpczOv5fJrDVDV3McOKlZC3MWnurBi7F3wbI2eTy4vqKIcr9IV4x2XDY1xtZd0T7ujiZFrN5nAAH4r90ejnZP7lW3WE5jsyP1fHP86rupqR5yN5LmffJ+enLuNN8X40mnydnMzQeLtP0Vl1VZ2j1fWK2TQZC9klGbLU8g5a3oiWp8zc8bb0GTlQz6XrMoPxIdjNuufXIdYLY693WFosSkc54DFc33ONlQig8JYLiC7EiiXvW1DaZ0i1hTG42vAJfNMYwyVBGvIN7muD/BuYKckpGgI9Z63JSgdPR3PctfRgOVwvXGC7/I3dCFMvN/I2dTWR43wg2rkyP3DYYh4LGNFzaetOaRyaih3sVs5hxTSWik7NsVNt2U3PszgyzUEdxHGZNFuuU6+CjGaijGPWG/6POYIzkob+nQ2kXfKAZR5LukQ6tEsOndDGwlqrhhsDVsEdXgBhk2wRNh9ZQS5KMJamREZKJ+wcPBllEDOSMrAxqGQv8FLCjVJ9JMRbTjcI6rUR9RE4oTqBDMx/PnmSOI+1CLlUfWtwgyv2K3W3nHf4CzPfc0FppLsDWqy73TPL8Z6vdMvh0GPgdRTc0/8T5yzMxqxFI9TGDNvzsw3dEVeI6DtisvUl3AcV2TLbLFHGWChArvGhoZ/7+XxdEvYGngKUEqEsmZeD5pJvEUhY45ABKYeHOEhZ7HePYBJq0HXEUTyRMvJRey+afrXV+LBQ7GnDFEnDC4SYfq++0vDQ7NGCPFf8L/2Gks/QiPj/gHpBUWQlqsWzsSPG1/j4A1BLAwQUAAAACAAAACEAnjP+6BQDAAB0BwAAFQAAAGFnZW50L3J1bGVzL2xhYmVscy5weX1V3W/TMBB/719x5GXJFAriMSJIaExoAraxsb1UVeQm185aahfHXVWN/e+cz3HqtoM8pO75Pn73u4+MRvEzN3oJVTVf27XBqgK5XGljQSilrbBSq67XqXXbYs2SsZjVQfHCohFWmxx+iNVKqkWvPh4LrxwUr4WtH8LdEpczNMPd1d2vHG7Pb+4vLr/mILsKVUOu+KjXNlg9SdwEk+9XZ99yuNbNPQlzcO/R6PPZz7uLm/MvUMKH8XvOr8E5NFjLBtOKomqzLeBSK8zBeSvYMIO3n8CuVy1O/FUrOzthwNNp4XkCejZCWWzIubtP6wehFtilzk+WsYKcA9HW6xUsco9BIlf1YSdTlre6fiRPzngsVLdBk7qUvJ89gz4q+XY2vTIJhGq85EG3DRooe2+xDNsOXUTPQ4w4yjyUsM+48MnOtYGVprgKOiIcGzYbk6jL4RG3ZSuWs0Y4ncK9qKZWNMKKSaLEEpPpAEhvVLYjoxUzQpUDlbgjAmLL8QJtmniFJAMC8PwStUMa62aDQ9cjG8V6gQlI/wXInTg1PlBuaYCYH7GXRTHmx9xG6XEtXOU9Fl8aToNTYjWjW6xYmDnTZGXkUpht0tMdRXKOUqbH+fEjsJ97RGd4thLbBnwAp5zD80HY0PenpzRuxGuyEUYRrQkdrdaPYB/Qo4YeG/DccYnpUlhoNHYMz1Hg9YmQZMcTtoT/NcQDQ0Ne1VJsK9/oTFAOjPo/tOU9veVRxcvhdMDMMSvDlkmkmmvOndJwGRIemCGle4vmSdbooK60VLQMF0IqytJP0SFwP0m5H4RhITncBXTWwJ/Ae8BfwEzrNoLvBTyL7hBtnL4bervDhbLreEforkHFAuEjTxbVoaJuD752EQ9dsXFHiaMZtyioRjQj6c4lWYr691p20i31V+OF5bu3wvb92q6S3tjRA2+iMQjkDqWKuPQ9UYQvzIRYzSNqp6SBT67B+cKg6LTiP0wpb7UiBsWSdJ64XfbueW9VnLi9cDJ9SfKDnWaw02tT4z19toiBZBpglWGh+bil/+khlfzORn8BUEsDBBQAAAAIAAAAIQBRYvUAEQIAAD0EAAAOAAAAYWdlbnQvc2NyYW0ucHllU1Fr2zAQfvevECYPFrG9NmSBGjoIJWVhrIOk7KFtMHJ0bkRtK0jKurTLf99ZkhO38Yt9J9139933OQjwKZWsSZ6XO7NTkOdE1FupDGFNIw0zQjY6CHyuYBom4y7aML2pRHEMa7buvqXuvhQEwfx+tpjez3/dLck1GV9cTbBr/nu2mN/OZwtMKUjXst6KCiIVLm8W05/J8vs0GX2dPA2iJz6kWfQ4TR5Y8naRXA2/XK+GFA8+p84vhRQbcSjJH1CiFKCiLdP6VSqeEW1UTDSrTEaKvQFN/pE72QBO075iIgwoxz4jojGYP7GgJPnWAmRBQPBpUfBc6nSnWMNlHV1OKBGlOxDaAUOlwWaONcCxyi8x3RYvvBzl7RKjUG8Ykg9j0s2bQrOWHKKQ6bUQIXWj96ekDtZIBTx/gX0P2qFFDts1jkkR3lQCkNgP2IeUplw8gzaRhwGFK/Mwn+uW9tDV2dsK0DkNKT9KN3g/DXfI3nMDf41FoYdBFx2npacbx9b0EHr5ambWG9Bn6tlyG1hFCikrL8mWKaPb2TuXpeWuqiyO7+pGR5HQ5e56ZjM9QrcMJeszbBdhncrwR/ELO7NW7P+StJiMOVjVLPzjaIWyoZV8eLmitOPQ+dStGrl7U8akBq3ZM/jY0Wy/srO5GnhtK48lMels1BPXt7Gb5sywPq41dA/1RMObry1ALMeJBv8BUEsDBBQAAAAIAAAAIQCWkhoOBwAAAAUAAAAXAAAAYWdlbnQvc3RlcHMvX19pbml0X18ucHkrSCwu5gIAUEsDBBQAAAAIAAAAIQClvtUWUgIAAAAFAAAWAAAAYWdlbnQvc3RlcHMvYXJjaGl2ZS5weW1UUW/bIBB+969gvBRLCam0t2iZVGmd+rJpavYWVYiYc8JiYwtw2yjKf9+BIXWq8JDAcXffd98dLgpcte1aIkQ9+MGCEES3fWc9kcZ0XnrdGVcUyfbPdSbvvW5hjO2l3zd6mwP/4DFldZ0TFSbwdqi843YwIYrXugGX3d+s9iDe9l0DKYrzFtot2OzxK57yHaLZzmghe50d1shzcMkhGxuQr9rsimL99PD8+IOsIjFGF8higcTm0lZ7/Qq0LIqfz4/rJ/T4es/vgyRVI50jD6PDEg0El4IaZdJGeyGYg6aeEbeXFtQyZsbwEakk8+/kd2cwkKQVvLkIZc/yHkwFGDJmIAtCq2ZwHiwPGtPZ5CK6KvopmVaAYvpjyBENTmqFB0qnbCvZNBe2o6rLpCdCRNmWSb4J7QuUrgkOwYQ+qm8Rl2snlLas/CgxLAs4QuZiUoA6hiJWCZpnCytvQ+SiJhRuVpzSHYYtsBKnxUslvWQ1xWGr9a6VvVucMliemM2dq7oe7l7O89GNlhs6aEVfLmBjXocIm9MBjksCstrzHXiGp5LUnSW4IdoQRo1sAftELQ5u+A9q4jCdo1eIC26JaMrLMqXyAzK1LXSdq6HtHTvRXCldfiodYVIqvEq7MzYS510gMbf6awe40jam/zKdkeuWTV4fu5pS9CxvNCHRDX9XMHGEOL455fDLoaZTzuFdO+9YGS/iByD84Hl+5RZyYDedF224J99IfJbXfNOr5mCUiNwda9M4n6jvDmBQmTq9GbI9ktMUwiI/4eEdcc70XBb/AVBLAwQUAAAACAAAACEAmIs+Ef0BAADDBAAAGwAAAGFnZW50L3N0ZXBzL2NlcnRpZmljYXRlcy5weW1TsY7UMBDt8xVWqkQKLq6MBA0VEqA9DqrVyvJ6J4uFYwePwyEB/87YsTfJ3k3jxH7z5s3zuKoG70YmxDCH2YMQTI+T84FJa12QQTuL1YJRzhhQaYfLsyrA99IYeTaQUehQKIIEP6uA3M826BG4Ah/0oJUMgCXzg/2G0LGDkQqwY18NHmg783AOv0HNwXk+yeCd1SXNg3HyUlAjjGfw5exT+itnOVHI6Zb8RD3NWADB3MS4QUwOw9UD/jQdFcEQ86qqUkYisi9g4VmavkrBKC4wkG/a6iBEg2CGjuF399zfHDkeB1IaOpaWU8c+Owu0aCtmhC1usYCOkiUn9nb5aNmbdympTwVjxDpcxDpd/iZZhF92FuY7cCmXKNnfREgZcdk2okjNrZHF1T77SaWSbX22b6OrmBFDDzlv8RXvpMfwQFNm14wkLcrfKL3/dX7ttFkLtHcsPMgf0LSvONVkwGYG+Rmu2mJxbHcE9rIlH3LzcZStttd9Qxeg8fBwIdFZWtnZSImxDhdBtQ1NwZUpPdYrpD4da6MxgK1P3E+SxMV319R93R4fTntmBP8LPBLtn/qwUDw9fqz7/Ug362fbsfqwFCVUfnZNmfgXwloeH0j7b1eUbMnWGfKsyRravTnLjcfXWu4tU95qtO2LhEJLWWRiIb6/bOXGyUhtyeX/UEsDBBQAAAAIAAAAIQCy5SXvSwcAAPgVAAAcAAAAYWdlbnQvc3RlcHMvY29uZmlndXJhdGlvbi5weZVYW2/bNhR+969g+VIJU4V2wF4MeEDQOliGNBmSdENhaAItUbYQWVJIqq4R5L/v8E7LlyxBAMvkuV++c+TJpGLdBuV5NYiB0TxH9abvmECkbTtBRN21fDIxZ6LeUE1fdE1DC3WbkmVhmT6TpiHLhiboSlBGRMc0udj1dbuyVBftbqLPecfzAmQINhSCp2xopYq0oEzUVV0QQbllqmrGRR7cnJVQ1Y1n3bJa0Hy77przTE3nTITHV0i73tLedOI7FcajNLXHvGBkYw9LWjSE0dJefjHf7T39SYsBwmXv+1W+XhJEOKpoW9AxWdoTwbq2duREFGtpZ1WvEsRo0xEnekM3S+oEf1Xf7J0Rk5PeifpLHyXoHrI/8ASVdVVRFlrR86fGkcMz0D41c8Y6J1c0Lvh/3c0v53cJ+nt+d3X5PUGcN5uupPmSii2lreGw1CURZEk4Bb2QgrqFTy5IWy53hrDbtpTlgQH3Uj+kJW+7raGxXski8G5xvu1YCQIJzwX9KcAzk4S895eW18eyLemIxp0ZXyaTSUkrcxzpeE9NpGP04XeokJZOJxMEf64QZkgTutKIYkVQQRGwThreOuJUHvCpupd/OjTplrQC+CxVovi0lLqy4iEVnvGgiSJPZdTLRKc9oz2ItLem6vOyZprKOA5O6LTu64NUCAq1WnPBoxjRhlNTBoo5aEerIMyYS1C0n4vAT8vVlceS6AhjRxk44CowjuNT5sj2AYnaGpcEToUAFOMgZUW5iAw/JCPCdVt1OEFY14B82jIIgu2m9xxpJwamIBVby2belbQlG8ierSWgL0B/7jpiVFiqMaBBp65RZRNAY0wdCi8Wqjlki2YekReAZVkGqTNNM65QSKWWrKoOzWYI96zeELbDMBRKdzm0LUTD19arla2CTWqRy2Q0+QZiPMq/z5znkP1QUgDTupeRU21hQ5K6MB0pDvA6rAQTndgbfJA8JxcnoUqbk7Htxuiph0zeUNqH8a+gkgTEXoZXhlzNDkUVRl39WV9z6SEj7YpGv34MrIW0GIVpuYNSqQvbFyOXGIVB3rojpS36mP6mQ8pIDd2oR1aEjeVoDYMGmhbwoa35GnIo1hS1dIuKZuBQN2hHBT6sTR3qVwrzzQhYDAzaSPj7EB0g5aTU8KCpXdsD/cBl2I8gwTEcj4ye+GTJaD/GiGcHGLSO8dxjxOFscFoM2CjIlkNVQghIexPWBTPoLLCdAy0d4rUsMJmCZ2w046kxDr2b2RRAT1h+uD4ExzAZkk3reLEwQtpdZDSlP0gzAIbFQbHaHWacZ5+CMWmqMxLiySvgjfFZ2v25o/33DHqPsqn5/0p1GOLJUZDRDHpWaC54NlGaLbZrIhQMyIcE1TznnQQEG0ZQvJEzFaKr7rJ4jNljWIZJDvtPvmTdIwUENOmMjpa8E+abSmb1zIQN9OwBC1HoYRnAVumEBJV7WgBAoeUgFOAArtgbWEcIRGqgqKvgAFhMqCzuHDaehxxr0NRt1glaUggknUJk9BYGn37E+W1FGqfhaR9BDb86BZVB55vV1cZQf+ytHZrVhVOx213J6xlvTKIbirUpbrk0naYc2qZuH6NNzTlkM+8eZw9sMPqM9XId1nE7iYphsEzHT8NFuVfbhN7wj2C6owxHmMGQ81Vj42KJHeAgqHxZFvvFLE+jcCd5N95JAh7IMoXp2K7ig4RqdRrOYRHSZrpdQh/lPyiD3VjmU7qvTZWbmZwvz1L7AluP8ke6w9kU6VNJhLMz+/uLnX/QX3XxGAG3Ks5E9op56ppyVLAjH2RbyYqCD4gCkOudTL5rphv5FgggC5eJ8TBdQTcq8xegLlOAaDZy4J2EBePSGfndYegpGzisqcpg3HdcrBjlH2wEsAXN1JG6UvJHcRKiUSNfPGCtMjKDkyNig1svODjcE72t29JJlV+OCpQXoSz5fU8MFFJfzxy9+qrvDzcgFeVXN3OJuo3sN78ZNvBytCjrQixU3i/aXZZBepZd18hFsSGbZUmQ2bBAlOrv/Z3xlWX9jZv5G6axHkayedxPA47Ksi0wuCLAN9LjbIHLguMsObnBxuGaC/0F1Uxh7eTYzz5Vya4CnxpI6fNL7Ltfh/gkJo+W5JI2Ru4ilJktQuXZHovz+lk1rlpoVLfD18R89dYGg1pdvYQeapp9i8KfcOzKYReD+PQ7iypA+WBXOv/GaYJ88OapKWehaPMbS/A+tdkrZV/4R5cJPyiOlKgmhrhJqvRpoGwX2Tv5h+/n1/PPD6hSL8AJfFL5UxK6vLv9Kn8HM3tBCo+VajmjFV3cowp7MRij6/nlA/rz9upmxBeycHR7g7jSBTYVHQFkhvq12gNGPiyhfoEvMiYl6L2rDoSjxb84+yXG7+MYdHs70D9/zO/mzo2re3Rz+4Buvl1fo4ubL6C6h1cEObUVtDBhKR7uvs3R9dXXqwf0CRu4MfWiQzjeteyPblEVlHAqsz1Fz5pl8TGD/5e975+yF1ip/gNQSwMEFAAAAAgAAAAhAKSW7xYHCQAAWx0AABgAAABhZ2VudC9zdGVwcy9kYXRhYmFzZXMucHmdWVtv28oRfvev2PJFJMoSOegFhXJSHEVmUqGKZEjKyQEEgViTK5kNRTIkZccV9N87M3vhRZTsxC+md2d3Zr65r29u4GdbZHsWBNtDdShEELB4n2dFxXiaZhWv4iwtFU2YJYkIacXj96EmHPMk4feJcNmkEgWvskKSR7ziYcLLUpSa1CxJiuo5j9Od3hylz4pRmZVBCFyq4hBWpVcc0ireC28bJ/VVtwIuKkTkFwUwlOc8T++WYcH3ejFSpN2jej8vvyV67w6+Xbb8ltC9LosjAcy3sYDvJEb9EnVMn0iyXZyWLsueUlEEdLzIEhEUB5BWfit1PUOizy4OaQoIEMObmw8L3w/Go9VoOv/42V+yd8yyrKU/9ccrlu+CEMADZh59pqFIgnsefhVpZOdx5LAPi/mnDlmShV/Lmy//9hc+K0RCxmS/sl/+8dd//o2NZrdsn0UC2AxGYSjK0v8eJocyfhRTODcggtl8xXYFTytAD/9+4nFVVhxE/7XJK82ebIf9hcVAWDzyhA3+zsoBSH9DP78Zu9sAxP9E+m5VHIRzQ0tsRC41BDoGP5EA28U5LTHwAFoEyOo/8LJ7XgpaQZDyrKx2hSiRWyS2oCo4TwjOYmvLD43NXZbTZdLO4FkB/al9eL1e4jrubmp/XgOjzQZYGQOiTwagNSj9rzbZUKpMkm45CAHMoziscNNFifGe44n2URTv20EUz3bH9g7tVw+iQPsEC3QiL9vaeELubbOCfAswZ1pNj5xtSPv4w2Ww4g24Y+CQXimhcCUXxxyKt7S7tlK+F9YG76/92Zt/mdX3azkkH6RUHNskHVUljUe81bc2qXN27jkWSWTIat8whCIBT7g5P0IRF5cZeL2I7K1FWB1JswFqNticLM2/1FBIg0kpGtcQrN5XIfIGhOcn9pyiKSAvKTu20iq27KUXG4D1S29OH/VXU4tAL9r6wyVhnEtSuiaoO+LCXWqnIX4h4EiBbrRuecZlF9RO5O1EZVt7sb+HsMm2lsPeYbzugn2WxhAx1uaH8YGbDQQNF0WtXuMGLwAZJlkJdF0OrsbAAOe8ymWyXKTGOOVV5ylkKRhClSkpWWCeWP84Pk8PvIKT1zW96m14A0KRgZ5pVTZ8SrnIufDKMMQb5FN5r2UOvC5OD8IsVsXzRYNhim2g1ZbApO2at/geirxidqspqMu4w3jJBH51chfJuUaxEW0A3Saqs4tVnb5wjTKdx/Mcq/HWOuKNpyE7EvHJkveF2T5PeJzaTeQwUJTlzZ0Fj8FsiqdtvWWW998MzilCx1F1rmUxqoYmoQ3roiTL66Zd+PorU281e8G2hYC2UabjlkVfURd+piZcrQc/4QaXXUBi3DFaL2KzLBVDU/QBqzOMyKBajIZFz12FcJMRSCs15B50n/vSdoz5SzCSiIJHUVB/KjO4NDCJ1ZZUWVKaCwvh0/rNZsjw9y86lT8ht4ZVdPMJyQwzhwtocEhrobBhJYfe7SkrIDwHg97ukx+qhzhiqv3MEmhaqVe2nNOLPaHseHRPaFTswk+72OWiZUoh86asclRzSrlaHXIoW+bURt76G7Hai+ohi1TruWXQY4VJ2QwWwlLLoy0qeWInJ4F8HYB9KMl6KUHCbrsDlGao9AGOPde3b4SaGxxKUdw/x5Etz2HSvkyDIlyYINCGgeJtOZ2gZ4CU3euFwE8i5LKjLRFylas5TajUzSft0u02tdm140bX+u2URm3sUFmqnclUCpTmk578BFUcwGz2M64a5bwn2QC1u2WpvHZ6qrDsbrRcfpkvbtlRjYY2zZ2eBsPGm9Z4+8ZxILYhNZAbgObEH3tXmPF02tB7pImn3LpTqqUqkDgSUcnm64jHTig7JdodJCvoZLbWaLryF2wxn/rsWE+xNlI7JwZjxmR21OroEiUSLQbM/rUodfxdkiaE/qgSTYFIhvHCH638nxZC48TTiASS6O55FT5AN1WD63blVJhfFBeSQm3KbHsm91XsXkbNCN0r1kWpKv5V4JFaNNNKvlq42idnn6dTqzF/1LXSZfQEkWp/Dx94uhMyct1GfJzBegnQ7t2S667IDrmKsbNBQPu8JEKsbMmYFpy2/+lkfgk4HkWtWKgydqR7JGAfF6PZqoWVZHJiq3kPhJbJRo3J6Epd/emyChVQ6nwlNwNNdM97c7NukGQ9JYGbs1tD4r4aqPoBOoFlxQjlGbHGo6XPuCcvFVijZuwNW+GvwYD5U9i9Irk56DB/dntNARa5VlOYP4M0TVJoE8T3PMkiYZsGRM4+YeJ2CAEGfkgqexANXKkLwudA62e1DHWtKjVMJSWqAT4btJs1aZQ+b0wdutZZ99QjcjUww/nkWa8QjRqZ+/L0S9m5ngjPMvTtaDV6j+buySjzLzPIN80NEgQSIT4w8qQGw2llRJJJpjz2J/V2dlHEXfx4JiDFMR1rJr6XRe1EtZK2Dms15OMZNTWp6b4xfJtBv7+DvGDPxgyg0pllOWgffdlFC6FIffrzJGH3B7AxxIW0PyKx8H+f/8dno+mUzWdXEaGwu/v8fjoZN4qB1Jee9pTmzTFeiS63TCo+U+FCU3KU50448acirFCLPs+TWXk8n80w7bygRsekSrSGTTue2A1LmQarQmU9Sd0IN1mf5HJdnFBzudadd03XFh5kKzgZfw6m8/EIi7JuBuXR9QCIlHyDjWoD1ZaVF9kj6AVRTS9jQGm1ukLFDRis/E93UwxVmAJzHPvfQFodz28ns4/nHEUaZlGc7pAfk2IFd4v575NbjGRNpZkPNpro/Cb5YgSxDqKdLBNB3beh8zTYKUEv9eI0TF1LfuI7cCzxEUFlQP04/roJDI5fmsDMzZZsfgAyfO+QQpExIAPYdfAYet3qNYMCTtb77eTcChzswNBx3vvQAr9lS38lTQC8eBE+BDmvHnDYO9wncfiWqTTt/7HyZ8sJBMvkA02L/h+T5WrZig3D3jnBufmnT5OVdS1mVXGopT6azxNKb0LWdIcm6JqvdM1h7TVe8YP/fOl7mqpxrP8vcza7tZ+RwDx4AvvN+gzP8yTWL96UCXDVHMTiRQsxNMlV70u9UsUmveTD+f8BUEsDBBQAAAAIAAAAIQC/PXi5hgMAABYJAAAWAAAAYWdlbnQvc3RlcHMvbGVhdmluZy5wea1WTW/bOBC961cMdKnUVYUu9lIoSIE2NXaLInaRBAWKIhBoaWQTkUiXpDZrBP7vO/yy3Cppe6hgyORwOJx57w3tJAlPp+QAdd2NZlRY18CHnVQGmBDSMMOl0EkSbIYP6P0b2ffYuNWSrZu46YL1PVv3WMAl2+242Hhvs7fj6PRG7MOpWuq6oRBGjY3RpRqFPaHs5dH3g5D3YqGUVAWQOewrS/wPm9FIVe6YUVLw6E/TZmtjdnwTfQcc1qiix6WbJclydbOAc0htDlsmWvkvqjRJrhcXq+W7a1r589XL8mWSXPyzuPjwcfV+eVNPa69o4fLN1d/vlzT5y/ktV29X7z7T9CFVqCk1pDSGgSKnFaQd6zWmB4t30zOt4Qq7UWObTQXmVQL07GiVvFrsYI0bLjKffhUSz+HFa1hKgZUjz+5okUIqbOls71tGS5aHkB6j43owZNHPu2mie9TkFZZLbwhBeAckiOBU9sha7RO2j2Jc47Gm1Gy5hgi7dvvMFmGn+MDUPj0GDMF2zG57MtrHSLEG7wlZyLAxvTflBem1hXs59q07rpXAzRkQE+OANISOK23CyREF/bWfICi/jqj2WZdeL25cYjigMLUVpBwNofLsYS6Fg352BpM5xEfR1veKG9SBvIJEYbXdkxScwu0ry+EPiHHyQPlsa+S9sGVhBS0V/YUaprBtdPuIGk47IPuO75k8cpsZFSva9b5u+lEbaoIKvJYLsD1SuYMPvjJqwSy9Z0pQO6cFpMfGobEjPcQAw+7QEg8DNQL4isjp+XMbLBbbccH1dlaokXcoKuJAPV7e41qe1+b87Xknkm73gg28ifjk5QZNZsvMQSp4OJxIHd1a6rJJczg/D4lNMkW6MUXcccrr65P9nvcC6JKgcsDfGk9qnZRqpLyzLwJbbEgvc1g9nMA2jAugDyOUrVjPwKg9SNGggz3N54IIOBDtnttJlxZmy6Irt/K1Hn6BdjumlgxTt+3cvSPLDaOE+h9cYwFAdyFTNT/ldUbihKbF59v+iVlwXffYmZnYfIxH+2otZR/SCyryzpNmTtXiLiB79cylY1d+RR5THT8CXMi1bPewZTo0EKFPsiHkbPifCiao4im0JmG7+rPTfp37P0Xnb7mEnCC9TO3Y3ZGfFldvr6v478ITFv90fCnLsnCut7fud9j9flIk903IebjI4Adk8dokix8ckv8BUEsDBBQAAAAIAAAAIQAq6X7kyAQAAKMLAAAVAAAAYWdlbnQvc3RlcHMvbG9naW5zLnB5nVZtb+JGEP7Or5jbL9gqsXpXqR+IchUN7pWWlwg43VUUWY69hr0Ym1uvk0bI//1mdr0GE5IPtQSyd+flmZlnZrfTMU8i8x0EQVKqUvIgALHb51JBmGW5CpXIs6LTqdckN9JRnqY80nteeB9ZlZHiMlS57MEk3O9FtqmNF3kRRCirZBmpwpNlpsSOe4lIeWF1hzxKQ8ljX8pc1nqeZ3eLSIY7uxjXoueqdn9ffE/t3h2+90DEHF0mgiO0VBDKtNMJ/vbvlnADHzAHwWTwNZgOJj5+//oLLUx9f+gP8ZMxtvDH/u0S3sMf89kE9psgClWY5hsPXwvMURBiLh6FeoYvf/pzH8qCZ+GOo/IBpURWdT5PR7MpDMZjeNPWNuZ7nsUwWEAMf81G0zMBmVPGcFcCmpNeLmJ0EnuSJ/n9NxF3jH+9gDkpCr3fbRsJS7UVcbffP1mWfKPlYTAdol300w4AxqPJCFFjMogyMU/gKcwUjx1bjH5Thh4QzD7EIlIrrHkP8G/twtXHs6V+TUDARyRay9tw5TDts2AuvMP0xyG6YX0tRY916EVbHj0EmGtJWB1SdxspyZHNGRxodcVIgK37J7r4R5QIU8dI7DH4p1zGwQN/Zmu30oaSvMzi80AoKXZbApWfg8jAYVd7yR9FXhasB+wq4/8pemHuETph7YF1hYaMbxuC8Q0/GaM9uITM7jY2MXEGQ4i8wY6FpiLeNiwcsu3qvdayNeqeoKMHu1SJrDyar2lwKXHa9CkO8i6xrcs03YUq2joyYQdc4EUU7k2BVl0y2MUEO8G/8eHw/kNVub9hnmjZBUxoyjPHfHyEpivbIGUoCt4eGE7CFhyxKcAswYGgVVS4JOGyAD0X1JY3YejU1uSoEb2T1TVE2zDbcMgz/CVaQz3l7BikJsSKFNavJKVJbOeEhVqtbhvjAiuAg6lfjyfTL5ph1FV9Oz6PpOvBI5d6gBUXdnVv2eG7UuUew2o2bZsRHoxI6q7WZSX+6hekb2Ned+LbRWwVz9bOtIRuVnRAYXhYisJBbCbRRoAmZbZBicC86TyYDLjk2hjgKRa4wFHgNo1mgRY41WnskNwJeYl+JEEcRClj/IzbklOf0ERvxFHU5ER7TNjt3B8sfZjPxj4cjqeGYSROwdmn0fSatcx+y9HIDep+mg+my5aWSRYsZxdsXeNpsPTnr7pa+EvDUprB5siq7Z35fxY8jdF9HZ6enabAFZH4yPQKS5Ww330KAQ5GvIID4a/gdjbBAc/O21mfu54mAnKWqmrYf8JHPbJpUQ+7s3liwWEtj3OvQaVBalRv5+JusFh8mc2Hx0wYXBbDCTDXrUwQZWYOKMxfTRlT6CtDsZfEsgotTjVRGuuXg1PhA9fDoolQD5z/GeP083jMXkW36l/pe8u6f14qaiTve8nls1NfXjw0gKVzNCVubOq0v9fqFMt836KQRj6cz+5eA87quXbazy/mmh5QyIFVfezr2Zg/FVicE9gNInvhOl5ELlyWzF1IXrom0Q0n2PHdPc2zHV2VkMP6k85cujUdiZ6w+tLWNoGk1leL+2cROzvCwUXsvmxGfWFq1pIurd6Yduvi7g3u/wOODgTP1kRsXOO6dT6g/NPq57UuOL5SvSk7VecHUEsDBBQAAAAIAAAAIQDvpixh+gYAAO8RAAAYAAAAYWdlbnQvc3RlcHMvb3duZXJfc3FsLnB5jVhtc5tGEP7Or7jyRdAQxvY0mY46ykSxcaOpLLsWbpqRNQyGw74GAT5Ofomq/97de0EgyW74YMHe3r4+u7dny8In4+WCRFG2FEtOo4iwRVVyQeKiKEUsWFnUlqVpd3F9l7Mb8ynuOI1TVtw2BLagSl5S5jlN5G4/vkmM0OM4z+ObnHpkJCiPRckVexqLOMnjuqa1YW1IikM8V6DILA6LZ214XdZRAloEXyai9vmyQCP8vGx4H0ue1v/DXFaGe1KKr1Ro4b6fUrCB09Qsn+hvs17V97lZu4B3j0zv84DzknskZ+gjkECPZUWT8zCYkgGx0Yr4lhbCtqxpcHw+OUHy+4MDyxpeXIxHx8NwdD7RnG8l51sQbVtfhqMQyEc+cJ6OLqdhdDG8mgYeGZ9Pfg/MJ3AcHvgHHnn/ywFyWpYMI7lcFgWE0FEeun2LwFNhgC3rYxNtBxz7TotByJfU1TvBpT4wIT/y3cQ17RMIoqQI+iQ2XzWF+KZ1n7BCSMKypnyzjOowH4oiSR8rXlaUi2cln2YkZbe0Fk5N88wlbz8gqzIWH04BpoVBol/fxUfv3kteHy3xaZGUKXVc17+jT1qSC8aj4Me4EDR1TE77TTa9ll8pS8QMVHoIsrk0APwn/wIyCtpXNrOMQHE0m2Y2pme+YyTukDRe5hTSUoCBjnzPSq6IrCDGHB8JNcrGl5ldxAtqz8lg0NJTPhaU23O3CS1IbfYn8AewwuLcURKQAaVE3+gzbDKi/VsqHBsqhBW17aICGzTQ1CY0r2lHu9XyBqLgbCxR6952DDYEpQWIkcaEDbWh0O560nbvFdMNULTpJoNQSVFRPjogto8GeaSSr1h6MlWmrWAG533Z30zGkNO/X1L+7GT2NBgHxyE5JKeX52ekuo0SMBtC4sNrDW0viqF5PTDxTL58Di4D9Ao9hnCvdFmjDb5x1l2T4eSExFWVs0Q2zUiz91atml73bLeFkphBuE1Z2nFBaMxzBkmFNliDDFJmhAmovz/HCHiJOVqkkCkFgLiOJCCc2kRC0Z8ZzVOS2RAtuXclTZW1MOsfHs3XCLtV2/61rcpzE6LGysw+vgyGYUCmx5+DsyEZnRLoZCT4ezQNp2Sl2tr6N3t3Qzj8NA5e4PdlqKCvNpAiMmAXl6Oz4eVX8kfw1duItImqc9lspLjJ1XjskVgdOZCwRSW+NwvkJDgdXo3Ddl4RNa7bMXM0mQaXIRlNwvNX7PK0bpf8NRxfQQd3XkCAtwUNGW937bbdgLYOFXAKeAg3Glxyck6uLk5kkIPQ+Dog9CnJl5Bu3eWkv4Mdp5T8buYBKfSF1AOmuqkHGGFd2brE2qDaX2O6EerKKit5yoNhbcxgDdEFlHSECSqXYiCV6lawhmawiUpeJt8atnedJZbmNNLV0LActDkSyBZoAbGFmjei5I6CPDh/KH+I8y2Bml2eElB1g6vw9NfWemZvl/CgU7+a1VWu3y8hzCl4jq7J04fTRflAK04z9uTY18uMZpntArnK44QC5Rq6IPyF3xa1h8ReT1c15MKpZEU3bSrorZSudY9cX9/SJ5pcF8fnZ2ejELa2s+mZfCiyjjd5Q96pnjtAqmq+psVKkvkwjVaXgbOV+s3hqPtr6zT84f6qhgrVV0uWdiEtyojTWzWK9Larsud2+qc6l1br9im14uXj7GDeJ/h7ONcn7SN2vH0Gble5sndbr+2umzEqCvlzMw1BpCKAGhNRJGcQGfWdqvFwBv3Wb6bf2Uwy4NLc6x5Z81aFGT/lcCPFyLcUFvUrxUFT4Q/HzVrmZu7A+Wrb3e0RWqB3RXJoHRBFwo8urzxiYB2nx64QNfDDUjP5+6F8c0TM4bwfKDZAMM4BUAtmjtwnxoceweVw1oQSod+Mfd0gCIw6aT2Y2JTWCWcS8JjgjafOVsyky25XQGMPBhQzDX47LYkbq6EP00qQQP6gLuiYMvRdgZ2UyFuHI7/c/eGVVw8IUSnKgiXtODwycccKAygzUWd5GQsZmZuyzHXt7QT1nxJ2LuInR14B9GbX3S4aLNjOPgZ3kpw9UDksK6R/ojVL6StY/3FUg7t6dHsJ3zJtGpTbnnFG6/ZgjiWIInXlbzirGFpbh1UGTfO23EjA5ldL9tVhEh+IEB7GLQvlwNsZCRpm6JCSn6kZDt2H+3UqiYhS8pOs4Q1NI+BgC7JaaXOvME9K804EZm0z5g2rXGyMVqw7VntY93tNl2YDuB1pooIxWrwNZPKBtDjeKLXunlrZay3YtwDXO1dajyCiO1de5cvP5KiF7f152RGP8NmMzF4Lfx23MVPtZODte8uL7gSf2WZYX5nEdkevWrA8x0Ko7Z0A+3saihJv/qHgbNg2u/XAh/+MkMtpGxoNBZyeza3/AFBLAwQUAAAACAAAACEA1IwHZJcDAABNCwAAGwAAAGFnZW50L3N0ZXBzL3BhdHJvbmlfZmlsZS5weZVWS5ObOBC+8ytUugwkDIccqZqtpCrJeSq1N0JRMsgebUBiJZHE6/V/39bTwICTnYPH6u6vH5+6W06SoxQDaprjpCdJmwaxYRRSI8K50EQzwVWSeFkrxnP4/pcS3GE7oknbE6WoCuAochYj0S89OwTtMxydQp9Hxk9B/oGfEycvio4CXtIu6D76c9DTn7SdtJBBP56alwNBRKEj5S0NZgMdDjQaPYuI131M9vnLp8+fviRJ8j6mnYLVP5Q//SknmiVWBFkr9UPITpVgiuBPTSOVk6KyREpLK5J07FlrWZsLfzDezc9Kk5E5QZJ09IhCtc0YgqRBVMbSM/T4xyIL5wyujd/EqZUu0nsKrooWPijXjPQpHoXSJ0jlMYTEWR6xszq20TODHQem5j2s0e3ALDU7GRMtBWevgJknUVLe0SWJmv7UludN7lrBj+yEnmwvF70gHpFZbS9OjIPSWVWRsL97XFeYTPrFJOY4wPVvX4Z1W+EoMM5iRfX2FXjMTLSPsrxHgDnt2zqyQ4H+vFXdawevSFeqH0RHV5TD/2WjgiBd0/0rbleVFyeqU+zj4dzPbxYy8m3SuLI25ihHo4AjLAP4Flvidms5khNEH2jTMVnabZUjH85WBk3hY5oSO9bqCqS52V+1WQ7Jqr3M2oSFRkfzJSZU+ESzmXGFORkorgEEORbmsNB+m2CbcaqpMqwYtRpJuwRYyR0U2DVsjBA2Jgvj5VWAlNNWN6TrQKYs6ogvBvgChtfy0pgdmnr0ww39UFcPPVOa8oc6u+JFjFmn/d8AHrrlnR0RbvsJhBIjGN1INCB4dziXsfNDHgchNNwcGU0mXWvp8cZN8GQSWnuqYhw395Z2sLtI0dMKm7E2ouYbPeO6RE7qb/YIb5YRLDI0AnW1vrRo3KNlHYKHEn0n/UTRv+gSm74M/Xi1/sAq91bgdesm3cysBitHl2tWME0HlWbXO12wHkiTWSRztspKSDEUDwdLy83XY1TVObotlPI2hEV0db2tqcXwb0eYv0a/DjKzztGbNzfCHUnzcJahZS52o+6lYR+238nAGG4Ht/7nce9djPvVYy+ksr97Cjg2PeM0ne2wDCLdx9d747l18/PK7z7U0S7bJ8JGus5fCJeFX+ZENeaJ8ONfrpbt9hNjn5duGkblYTlMhUnu6R3scVgmZi6V+22H3iL8lWMfza0at1dWb9jMv9MXciRSM0NLikucVe/q5D9QSwMEFAAAAAgAAAAhAN+KX0lEBwAAdRMAABoAAABhZ2VudC9zdGVwcy9wb29sZXJfcm9sZS5weaVYWW/bSBJ+16+oJQKIBBQieVXGARSJTrQri4aOnQkMg2iTTYsIRXKaVDyGVv99q/ogm7Ic72D1IJFd1dV1fHW0BgP6pKLcQxSlh+YgeBRBtq9K0QArirJhTVYW9WCg15pszxV/XOY5jyXVZw+x2TRlec4ecj6CecMFa0qh5ddlHcXI3IhD3NS+OBQky8/LR7MVH99gLSvDuyyb77zRon3fLNexYHuzmPA4Z4InhjjT74a+5/sHLgz1Rr4ZWsUaURZZxKrMMKzRF4e6Zaj/zA3lFp9HkCUc9UwzLkaQZ2R8rpkT1rAHVvPabJhIv43Qh/sqZxk+ZXWZs4YnI6jRZTyJfnIhZaHrv4WLGVzBxw8f/A8Urmg9/RbcTHDJIU9VZZlz4QyiL+HsOy66A8CPsw4WwXQDwhdlXrA9BkQ+Vqyun0qRwPUqvIHqMYpROfS8j4/s0OyyBCZrEPD7t2AVdLtR7ruPMFnO1FLMCtyTFXJlGepj6kOF/uwtCV7lWSxB5Ci9JN2VxJ8szxIKbg7zNSy3iwWEKzgnfba1LMon1/NsURZxx+rI+DqqRPYzy/kjx7PKDB1rMcYHITBYLbPrjWA4DZdL9NgQpXvoZcRKXcOtdO4Kv8a4RqcmPMVcyYqsiSK35nmKYczL+Me4hf7d3f0I0rxkzT26TUJ3X2IqIZ5iD95/RvAWKA70h2T4kZSB7PL3jFZnRczHSiT8R25HTvqxVYrx+FYlhe2xRjWhisA71iC2tBhos+iTpZqPIsDhHwgw9OKeiWcHSgFoQks/FEVWPHZGnClr1LPJgmN5KdqlNjuvtLJtvrqerZFZ9RXOMVPO/HdBtkzOVi69uUZMJztFkxKOFSOrCJ6AaBYcy06MqGnZR1LWSNu2Z89RvGPFI/f65yOoXCcr0tIZoc9UQo5s6T2TbEehOeTXCyaxrOa6zrlOs+Og5A5xA3+CNo+fWNbUoFKFY9V41nyAOQo79hOPaBzPAkpnhMZKkqUpFpoxPOBGCQ16GNsak4qG7e/HHK5ZXncEzGHktWBvBbwvjzhf+kvin6NEm9DX9gne93b9BlREx2/r9gt7NP9GHDDtBuTKl3AZt01GAWese0Pnc7tMkJuxVMgf6XfTMu+w9d2r3JTHY6w5to0LqWCwM7BTyo93PP4RHXAT1W73bJ/yNqX4qIPR1bn0O4f2OvcjSyx+UY9jufuC2QiKfvBn514d0fYwCvdZW3PJPYoNIybrDdmCSdiyjHv57P95QHC7qTNdBZNNAKtwEcCxa7ouyfBOsAi/zpdwO1mvfw9XMzjqVuzK0cA3wl2jr+ednA5+zxnPE0gdtBS7sVLrSN8n1XJ4jspaCSRLohS8Zw16vW7ljjo77kjAvee9Ys9ksQlWr5rzfxpS86aLcZm+tEgaUxYFjnIYpWOH9vLp7sO9LJKCsrDoK62nC2ygcjq4MEyY3qonibfbdGugsnwEsmtbbVlZd5LfWA8FZejxl3r+DTUdTwlOGWqDeZxkcUNpSK1TUB8/ajp1DWManuZyFu9MrkgqLRClTRFr/Euhx45c0hALGjpwNDeamRDd3Z54NE8n7C8RTsSY5pVrFkcmq2XRsdW0wuwZujJVedVMoq5ZVBXuxQljkD6hY/TjizKnTrG6SVvV1NhLhc1qK1a4oul2tQqWGx/diPkkgXDVQwUVy+S5XZMjr+d1pto5lrOikePF3S8xEt0uJstNMLOE3HfNBC8hnJGQFP1t3jCPGKb9ju8ZHPU0fsJI4nSm8kufjYee0CcJd8hYo5DsXI5zFnHlG7ctPdTwyfnvDxWkhyI2I0oHgKNWRyJBFcWe485rifad8pllrR0MO4CvKZhjSVEVBEzhaEq4jNDU+bpC74JOYgiXMJtsJl8m636xa5U5wSa8UAZpgBkYeLy443y8lNiVKGO6ylTwzxAbQp9I+VdXDJs8chSkVkGXBJRc+bixJasopY4uYoVf1JW+Dg3byA/VPcRsJBpF7lANzy8oDw2O067krAXeBbCqHCkop1MnouYxZl7vhkPL5VOBHf9KqaBeXtBc7Q+y5IJHyJW1udi11zpzF6JpwWvtvXCzUoC3C7ZCAVbqQt2whtv15Gsw9C7tNhi+uL/S+4M/gul2Ewx7Fzy6S74tbFgdHvCmObwoDNFj0rwFT9vD+k565MoVD89Z4hpXe5fc2WFIg+MSNF65qb5+0G+fexFRd1Gd3rIMOc6XACecT4PZKrwF/VfA/BqCP+brzdqqR9PJejqZBZ8GerNmbRlawvV2Od3MMQdakq/w66r/DcLtBlAXaVy3IqeKBBr+V+PBKthsV8s1rINNeC3nYpGg5ejyr1uEBNB9bI15jzPOGqOymm++wyy4ni9x8sE9OHYzEe+iijU7ysHWUfLW3vB9RXn6jlLlXZcy6v3TYBX8O/xXABP6+2D5hjU6krfbL4v59NNAVScJW9p77iJZjDRKDbOG1f9yVG/3NLy5mW8wfIP/AlBLAwQUAAAACAAAACEAnPS2P9UDAAAMCgAAGAAAAGFnZW50L3N0ZXBzL3JlYWRfb25seS5wea1WbZObNhD+zq/YMskAGZfpZ2fcGeLjzm6JSTC+S6cvjA7LNg1GRMiXZBj627MSwoazL9fO1B8A7UrP6nl2tbJh4G/D2R6SZHMQB06TBLJ9ybgAUhRMEJGxotJzXLesPuWdP88E5SSXCMndLIQJmKZp3M3jGXzeMfCWYBsASz/wpzEwl2VraWOfC8pHOOYsL8ieHm2JHI2AdxM5JWs5k/dntkY1FbGvo/AtlNskJYLkbOviJ86llcIcPeXhcDfzI7+3hQnUagsNeIurXkC0twFbxyKM20XVoaTccCTdZDmd+W8RtWWv2fYibxjfE2Fb9QPl9w2slt6ND+EC2nXwcg61YA2+rREUblGVWoYTUecST+moSpIqVYqRVNxoadkKRfHBTbXvMDpho9EqD/d5llqOonXy/PAPWH8huKXsdZXu6J4kWdUoprH3JvD/NVE9AZmqdUjQfYpr6nKan9M2LtBOc1KpJKbwSzhffFcUGbtQ1TQ5hVDuvlzKM1RLklfmj1mxBoxiWxx3bJXy8SAfe/nYyMfyOREFuc/pUcPAi/3oWQm9QM668q+9VRDDu2h+Ow/8G9T+GhMZhUpN0Dq/rHqiDg5Stt2JhBWXRLVvvWCFeLZVSBKPihI5jTrOj9KoXcuha+m/X/mLqfQ6UvqcYGcAW8p32ofTV73G1pI04H+YL+NBn7iQ8zXdkEMuEpLmEnw9ONhopF/KnK2pvXblTKyQNFe7IIjaRus8sgUMstw5ToUzgZ8GHnb/t/haSrsi5UpO47GZ7gg31UTibjkpBJVTWqF1Y0BJot/QuDFr2R6bumsVzR/FajFH2bwgqPWpGtpUlTSIcRN5i1geuRq5AJgy5eYYTGU3R61RMGmKw24spZUWbFed6XiStb2v4I5UifaXPHvIcrqldtd81fnpKsRyjiF1UT8B17rP0VKN1uZawTVGMuu65/PV0Mt2jd9Nm2ed5fNM6AQdN5LoVFq1KsrG0qmK/NvwV/+Czq1jKLTc02OpL+kseXUnGvc6MVWLwC9Tn4mJqVQ1nXNRz9aqdjRY2yokFzd4AWOxwj6rqqzY2qq8x1AJ3h19NXDgx5/le2yocJzibV9A8ulA+Vdb38pdonThORpZ6fofcfmhsL8P3qFz+sA+0v8PXmfziN+fdo6PXYnxdTWGdZaK35UBH3+ewvajqjPdJUYBTvS/oHbkdNBHcztE+6tXKs5xU5KA2tgjlr1wG/MqhBcVq17gXTANPKzxCv+Q0T0tBAj6RbyGN/4N3k/yWjh50FAr5AaCMHyHTdafruLe2tfg47mQvvZLhTCNb1BLAwQUAAAACAAAACEAszGzMHwGAAC8DwAAFQAAAGFnZW50L3N0ZXBzL3JlaW5pdC5wea1XW2/bNhR+96/g9DKpcLxsw/ZgzMPS1G2Dpk6RuMMKwxBoiYq5SqJK0k1dN/993yEpWU7cYsCWh5iXw3O+cz8aDHp/hVYVS9NiYzdapCmTVaO0ZbyuleVWqtoMBuFMmXZlNqtGq0yY7sTKSnhemSpLkbmXI77KWobnvCz5qhRD9po3jaxvPXXOLc9KbowwLWV35Cnslqjby7N6GzAbZdIMQqzeZNaM9KYmDCPuRXf0fvvNJ6Xq2L+q1V091VrpIcPxYPD0+urVdMYmDAw+i9oIG++iTHOzFnk0ZBF41IBHS2M5OBRclri6T2Db6Z/T63d4+/Ovp6ej08Hg8urFBfHavRfbMSuiNy9oNdo0jdBxch+xQmmGEyZrFkcNTHCntBNjTFmpXISlVspmQtuw7S3xuD3UJa2yNTwpynQl6zzgvIWx68yxS+4Dpi8AFW2M0DWvRDRmgPb2Znp9jIO7PH95NptNL59ezJ5dzF5E9xRJzmdspuyN1YJXoI335kzGA4Y/0gmkf+x97F9dC1lLO+6i0tGqfMzgK7cJbh13DqXDUvBc6BRCxl18LRbLIb1aOgqzNVZUqcy/RhBYHBLgdggf2D4hADzgMVO18Hd3OH5wWZSK2yV87SLMZYcjzUXBoLFNtTAIuNiIshiyrNwApx6zXGbWi0egLxN28rsTM95bxWG55RJRPAzoIQUGN6pOw0Uc+AE+2I9gyKSlTVXR3iYdP1kwZHvLFrmf+4fB6CNpADcTtY0j7RwleSk/UzQ6MlI/hgQX7sHRD6ACYmTXwqmOCtEgxA0QwfMW4QWJbK02GtQq+gqqQ7YgNkO8FVIb8HYwOl8TFnfSOTeGSWO/W0RrZWy0TJyHu0PKfhwmB1ICAhLGkJnu97tJEHsI6FDXwivreH9vQhQymcOEspDw2M7z+E7fkyFICD0IjsGLHcnCbXQgRJRA1NcMkR8nBKlVw6Xv8lvQesjYmhv294Y8Aifcomr1bX/U7ppLIw5znHSFDqh+db7aslwJr5BxFEPGEZy+NKqCSWsorxHnuSNai7IZuoCTtrUEwkOK3Msfs13AcR/tfXMQnHgivhWX+2co6HF0x/W+YAcdaLOHTN2GF/DDHvqYOR0rUa1wjFUfI3O9hTTzZo3aXJsceuUx/piaBFWE4+n7sBwMu5LoCgN+x74meFyUCDsK9KqT6IjjanSLtkX9yaLkJ67LVNRjghx/HZgA/WKJvrAvjmxypHb4N06M1wsRc8Cu4WgnUa8aaIEJo0bz4FarWpIVHU2IOrwP4qRxNY8yjkKFHAOsAd5jfohnLXzstA54wHAycYZ79BIhRxTG04cAdlYkvch2MJizFu2HYb/HMpLIaoMEpDoBihZqKCrOXcGSoOiFW0vYihx95OVGgNNjjFBKkYZdfnkuxicN97UUNdQPHgYpXRZ3fMvu1KbMSb2PAlQGUksRcHfmCUE8Rv1E9RN57JQ4om+Hs6ewv4RpMQ0JDIpIGi2aUmb8iNOLaOeFLU6XruKtBD3wZx2elYBs8Z/w4DJMbGQe9/4354ZjkLw8B+lB1WJCktHbyoQuRU+Au0DRth5w66Goy2GnPRWl1Fd6u40xNKW51C4Ph4w6T1hSvxlTB3JzJhW6MBb7dKexo5fkofd/5FrShOFi1A1uCwx8S5/lLoaSdoQcMrcngzj+fVOFCdMx8OEp6o8SSVkBNbGO3pzNX2LQU2YUbnxOu2PUygjNM7o8T88uL2kcPKczzIRXGAnP5+n84vX06u2cbn7xNy+vbmhL6rv9m6tr2hNqsgO4PXnS6eYRZaqqyPgTtiBPeTPe/9CYD26sPfnrw5mbeU/8FL63/QTDvZuTTzL6f/FsOptfPH+X3ry7mU9fR35gs3q7D4icis2k901DHwZxAIDZjDfu00htbLOxkznYY/IQn7olZjvcTX46HZIdJz1b4vFaZO8nz3lphC+T4lMmGsviq5vwldETO/ecpp8aqUWeMHRnQUS92D3WflEievrDchjXXW9kVrF9t0crxaeUiB3LZJSmlB1pir7qGxjV3DYTySQjH+AZvhP2AGCVpkSTojCJHZWx4K3xo2UTJyMDILaUNVUzquALgldBO35LDWlx8uPy/9Kmw9KOBiEjW1gw5ahB85b0Oo6+RAlSvQUakvZRYzs6gh8ehaYbpNWIhDiu/k1TJcuGXqxVieboymfoWa7UHHZqd91+YCJJdvio/AdQSwMEFAAAAAgAAAAhAFv4WArIAwAACQsAABcAAABhZ2VudC9zdGVwcy9yZXN0YXJ0cy5webVVTY/bNhC9+1cwOgQS4AiLHoU6QNBuL0mKtrvoRRAEWhpvlVCkStLdGEH+e2f4pQ+7CBKgvljiDN/MvHkz2u0Wv5NWI2vb09meNbQtG8ZJacu4lMpyOyhpdrtwZocRvH+nhIDOWUt+7OKln7gQ/CiCk71Mg3yKtjfyEoIZZdoOb1p97qwp9VkScClU8sXH4FuW8Am6s1W6nLjVSg7RR4OxXNt2AtljmOg+wngEHZ3eu7doCwgtnxLKA9Z4xgof7h8f393/zA7sh7vyzhHTCW4MewBrBfQVHjD89XBCsgY52LbNDYjTnnVCdR+rVHtdN3t2EorbBtFcZaNCLjFwV7BXr9mvSkLlwOhHGGXrMNDd/a9tJ6WfwObFHD+ckHUBuEE0ALJi6vgB24TA5LP1GGQHaHL1zrV1WEeqzbNpKiYGY+t+6GyNbdtTM5vGBT8qJVbBQSJm/fkjXCoGvPurpFzxraC8GT6wQbI8k3yEbM8yrYT7x2Za9xD62cb+auBGyaz44u4TIgGExJoUeDj52C8OSwKSeU3MfkPB8sy1AOmOtzTgYEjWEi0o1TxELnBC+vUV9moF+/rAgqqSmP7wNZn/WU3GaxYvBPXmDrX4SpurMC7IhJuKKkzHLZEh3ZhFcCxDz27T7TKYZbx08dymox6QJu0S9xmV8WRxL/A/+4SDPPrOrurs/DCFZIw7oM5QuBa1zKesqbO+M/Q3KWOfUHh/C/fGNYrUInbWFGuhLSpbC4LqiSd7l0DBDinVSfUlCf+bicKFmGeDPCk3MkFFi2fas7/55B9+f0cDMgne0TwRLFrNweC6w2wdJy8dJ+vmFcW2N6v9mscSPH8z26iqHUlqWfntfeH5qCg2nfr9gQ+V/xC5OoH3vrm1m/QbI08NSHvFrw9HcebvZn4lYO6yP16+HenFFiko/Wr+q+2GyDJ38swH1w7UnWccK8wpTO13XlOsckmJYpyw64xzD+rxTVGn1ieFsMkrkFXfBWaLmO/sTZLMKf2YlaKzSz7yKW+Fegbs4H72Rw1clUXpz5FSEbuFSwBHM0WPoUAYIFK8PLb8ffWTErpoIfXQ98l/KIrvl0aqy2MjeIZ5SUw5axxhmGl+HY9wMFHgI3l+j57ipKQGxrW7JuHmmNwiqwrlOLB5H7ro//UVJQF8/rLkofYmVxD1dh8QqbCAXQ4WRoMfOJoFdCET5djEgoKScu+/LWjTVKsvVyIbpA2XUWDw3P7DxdmNyo8rkxJ9MjkI+NTBZFn+Fi73WisM+HiZIDz+SZ7u+VrVv3BU5+5fUEsDBBQAAAAIAAAAIQBew6TS1gEAAF8DAAAZAAAAYWdlbnQvc3RlcHMvcm9sZV9ydWxlcy5weYVSzWrcMBC+6ykGU1hvWYe1FwJ1aW6ll7BpSaGHNhjZGtsisrSM5Jo2zbt3ZLtLQlqqgy1bo/n+RoiW3ABV1Y5hJKwq0MPJUQBprQsyaGe9EOs/QiGub44f3t9+hndweYAMDNo0qYp9cZnnxaHID/tkK4S4+XLkijQZnNXBkbZdsoPk1NVutA3S/OF86Ah93BNO2qq480FaVf+YmwiFLZzI1QaH1MoBS/CBtpBdxTf8gqOzWAoBvHQLzJcZXrSjMYMMTZ9S8lVmP6u7+Nxnb6q714wQ+2zL+U5chCzbQjKMPkCNYNyElDXS8xZDQPI7ULrTwbMjCjbVZjcDMU8KLAsmHXqQS03yh0p0ZQaCK1gNewHZLpi9/I4gAwxsBzysxY/Q9JJkE/FL7k5rFCCV8pAfIH1m+XY3k/u4OHr76RruEU+eEzozimwuZtI+Mk45iyr5lw9ngYu6DdduypftQ49sU+zsoXUEbBKa9hkkaMtTYDmnOfKxNrr5G6xme2FypMC1T4GiLOuWVnwSnTD4lt1xjqElE+2R5uMzLI+AR0lz/tU39ZAXj6/+k3vUi4zEZMOEhgNZIi+jRB6JTtuollN6EsUg71m3JIRGGoMKvFs4rK3jcIrfUEsDBBQAAAAIAAAAIQAAzBh8owsAAPkmAAAUAAAAYWdlbnQvc3RlcHMvcm9sZXMucHnVGtty2kj2na/o7RdJKUJNZndrqsh6aomtJNRgSAGZ2QxFUTI0tjZCIpKI4yX8+55Lt9QSAseufVke7KYvp8/91rRa9FmnyUYsFutdvkvVYiHCzTZJcxHEcZIHeZjEmd6zTKJILWmmE9wszcZ+rtLgJlJtHuVJyttXQR4soyDLVGa2FlO8I3/YhvGtWezFD/qiLMkWS7glT3fLPOukuzgPN6qzDqMS1JUCQKla+WkKF/K5TsesZss02JjJld5aP2rWt9mXyKx9gHFbTL5EBLctwpWCy9ehgnEUIn2RPmZORMltGGdtkapgtUji6AGGSaQW6Q6wbbUWk8v3/nVPXAiJZAW3AE+2FsPR1J/A5Fru9Y5D5zYN4lytZKt1eRfEtwqW8902UjNgRFuYP3MQ2TDJz6y2/lnw2QVc/6Pii2m6U16LpsSin3Vhk4AP4d4VN0kS0fcgz9PwZperrGsD73Q6c1r/qlLiRRevAhgrtRafldq6hsXdgrltgWztaoauA5AdrK7CZV4gPPfEy18LpcHpeZfxAs0DSV+IBQ5WLkLyaCFc45ow13U2CagssjsDfV3RGp3t0m78pArUOqav+Z1KkW0LGlhQ10lKMhNh3AS6BPYQqmgl2GBUsLxz15LO7fHvzImDjXLmB9kWdLDgCmsEc6TNCLYZG89MMoMYnds02W2R/L0rN2pzo1LJEGYSb5DzNm/xHkOc1mkrbmAIDHCRrOX8wCzNFjxHF6bJ/eynOV53P3s1Nzfc43lEtPNlp9IHd3HtX7/xxxPvUPAPqcJdGdgEiIxp8ErWseQUiQi2sYT1udmr7twsFOiUR89yns8z0/+dhLGLE41s/Rwn9zESabPyMRaeJJAIOKYPmCcuwNa13IxWFnQzX55BW6SCr4pubZc8aqQTPyqq4YMAS2wAqEGIuPIMfMCuwtRWcUaN0WnWbfYXyVbFC3RQNwFEhv8PzwEsUmnGuoP20dX2ccI85MQf+JdTDHeoZUDQ7WIJFIO77cDwVuWLXabSm4dw5cKe1U3gibfj0XVtn2GS1GZm/JdG4pHLgTa8vAkwkW2gQqCNIapnTzH/y9FwCHcY+7+nuAVBQeUzDE2gcjh2n+hdCd2Liqcr1vgK8R2R/BzGqG/EWcMjRhVX8BpXaqpAU2URmCVvMkcKn4intDM0moKYwDJx/EeNA86QZeirXfb52tuzBrULbp+0XMOxIywtOuZVlDTS9gm+7njb4xSQlAykvRlpkw/A71XYbgibmYl5Jco1UnnKmYqXWsrNXvWMWJ/hvpZRkhl3amRzzmsxpPu7IO9yrrWkFA3yJJP+zjhpmz/XfZGFpw8lLaQFCjLZcIs5N5xEgLaUDQ4V8i07rRyoqhjqSwn7WFGYidYW2qG+LdU2F24l+S7TZU8EmVA4sqggBnTAHQAbg12UExOJDS5t9QoWV3ImOx7ggs1CqBRqbGbXXTogLUz7EKS9Nb5rgTGup5wPMOo+TaBK6V5YeX1nmyYg8w2Zg6V/aRCCaCrsAfULwbsS/D2BOsgyJGlHs08Q30pSQjMVn8kJyfnLZBDzQVL5ZI18ACAZ+P6IijlxBzIyCGlE0OyAdq5kOmyEVmTfv3jBvkzyDtkVErQKKpWDh0Qwz2gNcFcROo6Djsb3WDZtQgovJJIORD/mGiY1tESe0qsVILDfXdwn6cqtgAckBqN3/aHE49ZyGAPwMKcN/eF7f9yf1rfcPGyh/EmjjDa9+fShN5mMBxPc9oIRYRxy9S3nyswRTodyyhIt7yCGo8nHD/7448Qfw3jsfxj0L3vT/mgI3y7Hfm/qj0cDv/hy9UYSWLwcsSHQAi//YzS+EntdVbpUsnZMheWiFGbIp7nnHaStKyQt4rKUZWoDMToTwyRWR9WKXIKrBHdbC1P3YX5HWZLrcnZoQqpEjqwlYy+Iln1ZBrPsDmKPbDrsDVUHPCS3SZbfppBbsLcAHGuu/L5jSfgvIOIX5Xe6udGVS3Z0T6WgNwBRPEJAA9pF/nwMtVK9NKEqH8dLnriyLmGTlbJebIJ8eQfpcqkWbWKn0ZcTjAOHWCpesq5x8BEWWcI9zSTCWbPFwrvErBmxPPisyDcV2FHAfhJ+pRENPw4Gxzg2BVBEU/s5HT1dna+QhJACcHi6L4Ixv6CDwNFCmxaK/LADBrzJXHKFdII2Hby6IR7H8gZ86ayVGSFCnc/qAeG/1Jyp5kd8QkuASwSAQ4MZrc0tm5v9tfv3ORoeO7xm2dCahsusOAgdNLQ6nxQM7UbjKlyn9qw1FTIRv1pE2jEf7acrhkVRaSL9M+O6zv1aTQk+q6ylxz/QIajH4mfo2v7wv9e0J2ibLXGWg219YAp3IV4NiUICyAD2aUH9D5jmcERh+jETtbwmEE2pAbdvjnWlaO6wVpwR+cL027j1xcJv2fQGq5UoG3cHkSdiT5trcYXrg7V8N+4NpxUyuQF3ENNRZZoymXpQ0QSUHRyj12WvizLXajt3Pn8WiRi3rCXvTF/tR5h/HMcrHtxmYrLLMcSUjFzLNz7owGsx9n8f/eY38o+6E8ccfC32FZxg4nJ0fQ1JXRNn7Yr7uE44rg10dVwrysri/MniOFU8NBfypoi1yviYG/p2gVvrb7TOVvrkwtzGBqtbb5ToDUUnouo90G9dFCqvGz0Cktur3rT3pjepirGAemQJ7Adkc4CBrER3GzQWaIEnug51a8SOXnMs0d0JXaAbIPor8UmPz1WO56RshFS2HprF1NTrbjS7Om1NueEmzDJ8JbuwK/sCg45edok+RsdrwEdvOzZjSxYItEkKXQhTKnY1CBA1PVRl0nrz4rerE0gUZlr0XIwDPGWIOsijUI7bJRWZcC+QHV6BetUdmthdxvpznTI4QF1EbJobY2y2EO3VnmAiJ5zdGSNhz1pG4EfN5VSkr/rwR+85pQoVmafqa/JZuccdQCLLkv8TIz3V7KanjG+TkIzAFBkvqQL8Z1q4RU+r1KjhJjHVxms5HO25eCkCcNltqEcJAltz+PpFQd8BBTELGgv9QR9CEUgy5pgzc7RcINniW5y5xxHw996gfyU+Dqf9QVnq85mvQRSuFvi2HTlz9NROGK/DOMwfHK9EunyrZI9FmFaz3wovihcKWHH1KwXqMndN2kwkL3R/mXvc6v/ldKsfEzzs82t0ymcVC53CeXbtpxYLyto8Srxqeo7gZ+k/3vtjXyQhNkis9TwBz37Lj9nOnt/ND45ndwo05eWLg2FF7TmD//98ktYCS9upQEbDZquvliUvqt7b+DRiTUVT+ek8iHbU1cIMxpRGrA7bIM0ZJxyZiFEhxS0LDZNU6f6M/nlB/y2k3FPh/6s/mU5E8ZuC19I6aI6Ak4KkvX6CyRP0ukI9MOaAHmInkQYfxv3r3viT+M3/JNwqozyvel1/OPHHU/iHqUEFvnVGgIV89CfC3TOHDh56UrC1t4M+iOJqhFi+7w/fVWHvgc2HvfPaQW1Dj0xG7zgHkyfS5qK1bLkcq3wo/EhN4BDjnyCbtbwCtQG+VvRE6zPHErHH/wfRG14xUy+My8UZunGfrMnoW2xxqChStqpveW249hLjC8Ae4uQyiLlMn+KEQzbuCH8AWxxdgcHX4dXRQd0u1ed0w7Q8WU40nC36qPp00Uktz9tTDME58p6O+P6daADXST6Tttn+0nFozzIJoNZeghOseAUoqSmAkhslLyp6UzHtX/viz9EQ0Pg4vXTawvkEn5fX1y+vruRUvn//89+61/3uZCL/lA54P8vn4l1wpXNEcLbbQkgcjXGcqm0ULrmTzjPcXSWp2hOrG80efOk0nCnYUdAE+00HDJBxvFaDfwx2+V24QnUwv7tA7dCqceZpufyNwOk9iHe4anx+xmt1zQixuXjzResg9f8BDAL9mybKBjr6OfzcU7dYVbANlpH6to2SlXLpOHz3RMC2LbWFFXeIf/wqfiKDCjrbNPwaRupWLfKHLZqb0T9HtrzWfwFQSwMEFAAAAAgAAAAhAHZcrC/aBwAAbRYAABYAAABhZ2VudC9zdGVwcy9yb2xsaW5nLnB5rVjfj+O2EX73X8Hq5STAK6Svbh3k2r0WQZvLYS8IUBiGQEu0ra4sqqJ0Pne7/3u+4ZA0LXudFIgfbIscznwznJ+azfxn2+uDKIrtOIy9KgpRHzrdD0K2rR7kUOvWOJpSN40q7UouN6Un/KtsGrlp1Fz8ILuubndMXclBlo00RhlPGZaYYjgRtd98356cHKNNUULI0I/lYPJ+bIf6oPLncaMK2dVBrm63TV0Oc/EP7Nw92uggBn/vkna93vXKBMyf3PPdQ0fdP4cTe2mKXtFfVTmN8rwqw/5jafyq+qrKcdB9DrUKo/ovqvdU6gtU83QHddict36wT5d7gfvnn95/fPzLv4p/fnj/+OFpLmpTqLYKt5LnnRx63daxJT/jnkcPygyyrTYnE23S81w0snwGn7nwFLPZ04efv//8/Y8fxVIkMAsYw0P6hx7gDdzkAabYJ3Cx78LNpxDyX9Uuf+pHlc3skvikqwWIBD6tPKgFBPT2yfOJV2R1WoiN1o193mkgcs92wd4ELwAUSeH1sa4sF0Ka2BWCtJFGFRFP7P5NNkY5NN9ZfAc17HXFZ9TWQkjLxsC0gzosRIV7WoHznDx4nYmHb51Cwn1wXpIwazjYGULo5CrxG8maeeU7NaQJEyVz8fKaBR4WIw7K9pTC0FVNUbhKEEEqWYsllHoiigQElYgIHDMmIWskYqv7M4WoW4eKhYcNArBaZ2cEl+ZyUJQs96uELs2J6LQZKFwYCG/bA9gnwbRyQ+Yg61b17IbqSjRH1/IisFJvPOYRJSu2XGw65LVW4MbCGQ95Li65II2pxjGwK96/53CabM63EIVUYIg9C3LKEF6XuLOX9st+NSjel4MPik5XFxFgfETMZuSQrfo6FLIcUn3kdYCRLWy0EE1trG+u55exNCeexu3DW7G/1WOLEy6Fs0O70Cc76QpxqTf/Rv63Lg544n/io27VIhQSgjfsVa9wVy8QkHM045+9e/rF1ZNkUW+FJ6A1xvtqOehxgGFUBSYry21FVOw+nh7KIOXBC/hgRvz8HiMg94tO51598YdlMMXayqOjeghiF1PHIR1ZN0rQVLAi7WLFrLj8i2xGZdLM8yVKm6UspJQeOYJwMHUng8pEQhQTZ8nYMpGsa7SxRaEjfMFy8xBYZrzCqXN2zlOssxmgn4HzetM+iBcwmwfurxcHYrHEGdisJ5F69GwfVp5kjeoCJAcrWUw+zt7wrNTTI3YQ9IAtdIP7VIeugdZWjdpY/pxcsikmq8efl+HKvOKuhqUW1tySsXNnvyeePwm0REKTQxjBGjuIsRO7II1vMDajdafF7A1ECfLKNnmxF0KJEafoIiJLTNg5S/w2hlDm5d1GkeUG1eO6yNfeEcs4ptitkTGVeBd0f/eK9FMPe6IUL8VxX5f7NDp1zkTZa7DgJeybcbs8x224zZiQC/997QiS3KkW0b4VF7Yj8FxYxEkRYwmjDQaFslKc2h1EwDvuT2KxnLrSdci8XnnWBBAYZdPANlzdfHzPxbM6LRt52FSS6wC5ogWU3Yv9Nw0RebL0jRzf18Sp3/Zht4ZqT1n4FLiQJcnCrTpehgZtlHLc7QcxdrCUFkipdAWgxhQgnzEhaLBKSJFGtcGO34o/snslnNRtjLF8wW1vMpvoZ1MV33TX1wfZM64r5V5Yi9ckc1XUeaq1MSripGDamoffRSwvgaaJN/5NR2XwkExNMNf1J7TIUeK1oou6rYeiSI1qtnNqzlqU2UUYrFYr7vjXPOmg03IjgB2JkJndiLIIw4orzSCkHwueS7X3CJKUF07S3D2G0Wcpwk5Yg4t67mk24YMAUH1xlKdz/3zWrYQWQTe+tYXD7zvihZtAIqCzqDDBwq5fxHwRElqauAtGJF0OPZkvPv7U2LZXqY+Ro49LsxuxEpbYwlRNl5dGS1mVzOuU+8gKR2042mjM+072g+2r0+QhyVbfrM8WBEa1HRuMf1R5SV4er6XEJjJ4p0o2G/GOCdHsY4+a2nj1zkxBZsUJ16l2lG8+Dz2+d6eoBeYZI6O8kvzYPqpGIV2Tga0UJtEbO7tWf1fo4m0Xzgcu4Z3HnVWyO1OuF/fs7+5exSirJ9Vh8JfIyRRtpARNGW5tbXNOdKi/S72Ytg4Tl77uCxq9S5O63Wpq7XsOZ/rL2dCN6lEypFbkRqH7P5ywUsgdvW2JnbP5legcJ03qmn0Zf3jRPcYU2bzy1OeebAMt251Kp7bI1tHUSpVvGUT71warBHPygEwoO7rHqjT0Y05tuce2Hk1BB3EJk6C1w6GLV06LnCi8ODsVAPsn16umNBBnFjb9I8w2NEBX8Bhi0mtsRNK38FCLyo1zpJYXgzEJUnwBTj7xQSosncToif4pAs5LjDYesvx85SJt5dzyyWV9CkFS5/yiJPUpwvynCaizzPUHsa8TPoC5TNY3POI679pXHZecyFg2GB5Lk3IiuzaZKTW9Q8jyRpfPaZbvUa3gv7faiInxhj2QOndHWW40XAqOj/Ps+sRw0o8iJztct5KxrzX5UaL3SomSp927wTH0kxi1b86cvk7a3N6fbX4wkt+dRuGo7lD0DkF9LVV3fuP4G8DbDqSqTT929j3LZqyQjKin0kfbxViUtNPqY3JXwbfyDcWtLO10Y1t/63XLoDGbbnnLihPEB1kpJJJzzaaERDRvNg7To7/WDvwCUEsDBBQAAAAIAAAAIQDEuiRQagUAAA8OAAAWAAAAYWdlbnQvc3RlcHMvc3RhbmRieS5weZ1Xy47bNhTdz1ew2kQCFLfddOGBA0wz7qbJJMjMosHAEBiJsomRSIWk4xiDAfo1/bB+Sc/lQ7LnlaRezMjUfRyee+4lfXJCn9bonlVVu3VbI6qKyX7QxjGulHbcSa1stLHaVjW+OrOtnZ2ZrXKyF7NWdsImr3NRd9yIZmmMNs+6dXqdnP5Ueqe8R8mw/A03PSS/C+0+ChfRzWZp2daG92mxiYDuA0zvxVdRb502s4E7o5VMdvhabwhAK9fJthf9J2GSxVv/7fjdyMPl1dnF+e8fqzfLs/Plh2QUc1R8GPNcguOtLVkj21YYoWoxGtvPXbJ6j+e4npY6wb9IlbA13PFP3E6FsNiTaKovwshWAtjJyfLinC1Ydrl8s3x9xfL43+6tE30lGwF+yZL98eHdWzasqxohUY0ZPWoF4F0VjPOiKO8ZdNy6ase7yoih4/uqsyovspM3Z5dXlDNLWR/x+sprl9yowtbxfsi/L0N5svzr6sPZ66tcDLrePIAOXeUFe/kDaYv5XCoHwGgMCMVaEtl7UKydaPJJqMX8hOEzwAKWjWiZEWCpRi/kQQrzKJASpaASz2OpgecVgiox991HUWQbbWYgWTD0HZOK5dlgZM/NPivvyalg2nir5LVVClIIkOhjBHpZ+a+j/hcs4Bo7Ii8eS75AuVLeKSCMsrrbovomI2wpxgyuqvm0nyx9ei6tOCIu0wNNEhbNK92ynt9ArUrs2KjdEkOnYW4jLQM/zHmLnZFOgD3pt7u3jFt6lvYU2+z1F9htBAvxs+IxCmLXQVHUUSMPcTlPe4Hk0hvYTcs+RhgEcI5es2aveC/rOCEmLieaYhnvU+X3GJt3Jm3VidZFyZQxTfFoJRGcQj5N/XfRDm7XIPeA6ggYRrLrWKu7Tu9ArtNA6YhqqkMsQ8nW8ohxtpNuw4aQcBESYznvtMX+Fv/+/U+RTdzw9tsC2nHpqlabSqgmv292HUOsQjGncqO182zHDfUB+iWL9vQYwFF/MIFxuMem1Rpb4M7vw+qtqQXb8CA1JxRxtMEshrPPtngSxUH+WFDiqgpcxaIWT9QyCxR9gw2aVTgUrcIYoQHTWNIgtj77vMVecpqwxfUvq4m+zR4WDxHHbKsfZGxHNIGPKGZPGJ0stIaQDuZ+nNa676VbBLgRacXXehGf/R4Wfh9GcKvVAkD/N331hqu1oH2Op2Z+m3ZQpQ6cP0JDere6G5stFSRhuHh3taS9htdTKULS60OzFSDQKE8hgsnkcniJyMcxFKziXNmI+qaiY2SnzaT3JO9wtBy1hNM3Qs1RBROM5v5ycO9UCefKjitHsaqSwRNYvS8Gn3HSd2k2j80ZDvbSy/5YYLg1jPqio8Ibsp8WMfhz06fNHs6F0FC3HshP5q4gHWEqcegLucejgNpTjSdByW5D3rtpllQDBO1DEuaCvTpYwWaL54Hda3ySnYojLvQ8u0UQaMTqgAJwmpc4bAz2jZHJobiuI25xEuM1wOquIayn3pR5U77mUk2QPblgDpEfQYebLIBRqS2GsPGtRlUDOxPaF9R16zKgOz2e35twMG4HGt23lIzoCgqauEELevF4wbjt0IlrXHhKCN6tAqqNXG+8ZnAOQAtwOFTMz3E/oRvJLQ8Ov/5W+CgY/Tv/LaZ+QuHz8Sb+jIx9In8rwUXhq8v9M5HjHw4HJy1YIpkerrOUrroR+2zlLzV015O1/0HzMr2eauNvU/S7YdZTz2L8jKFr/KHLMe/yx4IX5YO7du6bd7YWLnrgqiDozMqy4oEwj34xQQGXAgkdQ2x2671fHOZ7sbqbp3l8KAuvVKXjDYYESkUWvGf+90HqpFNMtWF/LKiQEFT8B1BLAwQUAAAACAAAACEAsy4s0KACAACUBQAAFwAAAGFnZW50L3N0ZXBzL3N0YW5kYnlzLnB5hVRNT9wwEL3nV4x8IUHb8KGqh6igUgjqoWwrQOoBochxnMWtY4fY6WqL9r93/JHQhardS6KXN/PG7403SdpBd1BV7WjHgVcViK7XgwWqlLbUCq1MEjhMS8mZR3Jas4l4RfteqFXgNNRSJqkx3EzfZyi2yfPePMrp61d8T5JleXYNJ3D0Dvbh6PD4bXwkSVKVywv8Qs7Pbkr49qlcQr+qGLaUepXjqzCVUNXAmf7Jh02awe1rDorbak0l0npJN5U0ConlZ+y4S2TjMHAVuJG0vCA4RfJhPkWKh/jF1cntMPIs8RDcWKqaelMgEfBn7MBph54UUGstPcb0qCxvIuKhmj8IhYhQ1kk0vMVK38ikzqLCm5PBm1NoBLN32HYxSd0Xoceg1wbtcfT8cXQOeNj9WnJTfi7PbwHzkYL5KCtFO75wMtY9NopV8Z1pKrlhPN11JDpRNaJt0ycXxnYBrRzNg4OzBRxmRVGLFZ6BzMoELq+/XL3w1un4AOIoLszrMowC709hr6bsx9jvhTZZOB3HnVTw5KYupqOnoeQEl2I2moTDoJWQksdRD2OHEHEYwSFxujS4nWXQ6gFe2bCIabgOztNtDETiUNg/bTE+jCru+m4UC1jTkK3hPiVEOt3gxLr+jhfGJ4iwW4+Q2jSCUzN4C3iThhZZMZsYVwHD9dr5itvU1WQzQ8z7AsLAUisOrq+2E5w/L+Jc9IetLfHGbqHReFtDneOTvyjk0Z5TcFf13+1wmKcXZQcH/j7v7x9v4Up8jGbvCDnHfKgxPvwDanYOM92g/2m7GvTVPnAIrWDD43KiTPDZN/eKkZ1eUmlwF5yLuDi6bUk2T0DVJizAnRO5nybZifFVfnEyovScEu6S0mvJmxX6zXTXCWueh5sKSPIbUEsDBBQAAAAIAAAAIQD6lEZWiAUAADkPAAAYAAAAYWdlbnQvc3RlcHMvc3RyZWFtaW5nLnB5rVfLbtw2FN3rK1itJEARjCy6EKqibusWRRAbsI0CxWAgcCTKVs0RpySVZJrm33v41MOus+ks7CF5H+e+7ySJ+fRSHEnT9JOeJGsaMhxPQmpCx1FoqgcxqiTxd38qMYbvSrRPTIeTHo7MSWoF56y1fCU9tEHcT5RzeuCeqKOatpwqxVQgiFcF6QfGO0fYT2OrheCR7ESlHih3r/p8GsaH8HQ5nr01SqimBQAtp1arUk6jwVdSByvSu+OrLE/TgTX0NASedzi/ysBFxIOvHk9Zdm1U+3Or4i2DxZJ18cmfwzv7xNpJC1kCQaOY/MBkIGUfhlY/oztRLcUY0Uo2jINx1/A3C7RHdjzMYt7bU3jz7EuD75ADUwDs5IWnH29v3l1dF+Ra6DstGT0iFgW5tTQF4Yx2TDaiLwDjxIfW5lIzdAyO0ojU9c19c3d/e3X5/rfrX0lN3l6UF0lye3V3f3l731z9fnX7B26/vbDXSdKxHoJo+2iyKHsUSlcEzi+IwVKRYdQ5efM9OSBZqiQh+Gh5ruwX83HpWrYQoZkJ3OiSNLOinJS8sHksJl2/zcuWC8Wy3Epgn1p20uTm7kpKIWepkqFoRvIL5Yoli4t7OTFg/iEmdWL/wjlKI4EB0FKfRGeNsAefnVXMSyfvxOmZgSwU0G63L4y1eziH0+OhoxW5cOKAuH3aUPZcUEtrs/MoUNSIcGvpP4LwVXJb1Q6Gd/yS3HrfICms1w2XrdwMoaIT100Pk4Q81wFmlOKc2lAuRtaoYWwh12om/yCbRgZJ5p+jml0AXXjxxpp8UDbtVKYY7230DZePvg067sulmiA4SuBCPFn2gphSr2yBF/DkpDSTFelQZc5QdJf9UkeSzHqQ+WxLC1Uj+6SzDE1MSHIE+iB2l7oiVOmeDD057tKRHhkOde0gIy+Qi5+/5FGDqyYT8lBWmRc20xhRAFI+MJ2lUnCW5kZi6lhSYlDEd+ShNgTIB4PM1bIhMRdeG05eieM50UmBZ07/V328JHJlEa9G8ZF4U23OZrMRBwZvIQJObIh9oI4XniAcs5UXnkMalMsrWLQR/E3tVX7dKqBeajGO8iBCV0LwM+e7XWraSrrPbYXES9NlcPk/uNBSO1DkzXMJS6CO9DuyarjVa8KDD31LKgcFh7Vo3Mgr18FSHwDTQjIYuWrbG/MkHRRbTYks1Y8ICSSN3eFMOoE1wLrTEhTYPTpCiVdFRE8GrUyzRIl1lvCR8VM6x9wOw+zJlm4soHUXCKaAm/2HFYtqE4D4kcoRWEGTqgDcHGaguKgCSrOHWKOg2orFiOlULcU0dpmNQJ4nX8uuxI+J6KgwKEyrahozWJvGt6vtuFj0po0av/XUgWXz7g2ownDa9OCF/hZuivpdC6v8BlGYYGJRqPzCsOmUc545FfVa97Mz6tSjyZweE9HSdMlibVURZ2CgcytMYAsbFqK7aBbrbmEBl6ZElW0Q7jyHeFMpFlYZRk/+Wh0F7W64wMpnqIIf7aK5EOb7Llg+x2ERbfQXWRADKb43VwG9PXZforzVLrS0ww7Ap+XQW5SV23qWlbsWYiaOg4T1s+kHzrCKDkrDLWvC2AZe6HtuqfQBKzY+y0sUhDZ5gc45j7w5KT33yzkZZFVxs16OeZujbl1d7AyofczD2v7WgXeQFNk6tZyd8EfXaDPg89z0daUfAPIvnu53KZ30o9ly3cprbhYbcLqf06M1VYnfAz4AAW7QtEtVK05YDPLtwulQZytvokLqbbGsCHzJ1OsCWpH47QK9KC5tAFm6GV0+Co7XNYc6IyJHrPUrBtNlVZaiB/bDQ5q79WH+LWLaaJq/qBqC/E+87KWfDS85ae38wzA23SBTbKU2lLX9mz9zxULNDKzYtpFYYgsBefIvUEsDBBQAAAAIAAAAIQCZjZiRkgEAAHYDAAAPAAAAYWdlbnQvdGltaW5nLnB5lVLBTtwwEL37K0Y5JcsSlSIuK4FAArWHbTmQG0KRcZxdC8dj2RNVKeq/dxJvwlKpQvjkvHnz3syLhWgDdlDXbU990HUNpvMYCKRzSJIMuigSR6G1Wk1IKZ/VTPwhvTdulziNJKmsjFHHub5AiUHDyJ6LN244qJeNWlq2dzcPVV1VWyG29z+/3fHH9/vtLVzC2Vn5RfC5XlRz7v6t3WUVel2ICYLKdOyxYR7wsYi+/iUNbaC1KIllzlllLAVNYajJdBr7o/LFoUxk38Cjocba9WTVadpjMwGNbllPNrmycc1hudbsNnM6j5HCetz2qYDTq6MBk9h41B6jdmyUWsudpjx7RiRulT5bw+ufIoGcVPpcenmPPjhg53y1en3Rw2HsPIk+MsLGLQbgGxgHebakwlLZuxxGgDfPCjDtzE867Jh29wG9DjQsi8c+eqMM9jGP2rbTktMEG/HvkGO9XNzhJAHvJvifi+f3qJ3Sn/f4CqtP+Fh0Ox2p3qNtPvTiP5kfv9J1MuIE4TRd38JhhB9wIf4CUEsDBBQAAAAIAAAAIQB7SiR4SAQAAHUKAAAMAAAAYWdlbnQvdGxzLnB5nVb/a+M2FP/df4XQL7UPn++uDDYMN66EFMq6tkuzwRGCUBy5EadYniRfL8vyv+89SY7dJoPbQiD2+/4+71uSxH9qo7eEsbpznRGMEblttXGEN4123End2CSJNGtVEK+0UqLyzIKvql7nxgnDV0rk5FfetrJ5CtJr7niluLXC9pJHUpCou6ZyWqsjv+LVRgSe26GlnnHV7GLIVltWQQDOdJWzhekaJ7eiqIRxspYVd4K13G16xclVTibT2fzm+mZyNZ/m5Jfp5+81dAzrQfFK2JzMlX2A9yT5Yzq7uf6ck4fZ9Ho6Ix8J/SqMrHdvK05zQlsjamEowvz4eMtm099+nz7OQWy1A6tp+j4n4ftTTn7IyeUHeLy8hOcfswyV1qImumattu7JCPunSjGMksjGZeTtz30cZZIQ+BgBJWx6ohfNychvTlb0kWbR7rN0G+aUTQEloxtZkrWs3AJgyBHlZU5an20ZsyZ/kzvdCO/3pWR0vxZQUSPWkF40WbS6TSn4ACz2h8xLVU6NBKxwEAvvlEspcKJc0ksuqGysqKAx6RK05qYTniXrGByR1kdVevIIhOjAk1suDWjvKZa0lkrQMqoX+JaO2iKDon0RuzNC0C7ZoY+r6FroYJGCSY5GXxu8Ajtv3qDfmHUMZ0Ghio63ki57EygUZY5VHgBa0IFKl6/EgMkN3wqYOjsY3FMYUwiI6gZbEF4Yhsj6nMDfYkBiGUUg6ZcSPQq9wFY2rDXaaZh9Bk1uYfjRy/z28euH4pLGRJV+ko0HG5S2eo0G+yFBktHanUfscJId79xGwDBWfg35DtgDgK3qKaFlU+8TK2fEs2zWL8mnZtsntllxb65v2eJJQANGRn5WOkvOdFeYpJgpWwn3LESTbsV2BQCVx324iOtwGBlAdSVqbURJgOZnCn7jIFnYfVvobUgXiNFcCBFah3UG54TSLCug/k4iFCktabZ4vyRgkwQFWBLxyR76oaEb51qKnOjjZG7CIhvnGqqH2se4sA5oydIDEcqKmAvA8em42FPYrX+J5iPObJZ4EplB81+1skzGeXoEYpHibgtjxrEzAjful5pA7qkVqs7JBmp0DrxR5DXdo2wR/BzKd+/29cVij5qH5QVmdFFeIBhICYl4XhnUMJwDHXzDjXDim/P+g1OrClivk0CP+3EUBkI2+EfYAv4D6KNgUfdIj66gA176SPH1YXY/v5/c3zIYPTa5vZnezbPXmgW4rL4wTKfh6Jtcc8jvRExpvmbhZDGlw1hZn2ER8M9egxo1B1j0c8P+MzSjpP8VplAR1jU+PinWKV6GT+GvAXp+wTr1GmD+f1B+B4y9SEQPN0B0gveE3d3fTZNzuPnQ8QwwGObh+J6sCJ/RMDHDwJAIkKX+Dp5eFr8pjhs+CzgGTMcRRdtpsJrj4KWn1hZUSesErN/CvFo3l0tYurih+mseHPdnPL6GAxkWVpb8A1BLAwQUAAAACAAAACEAaR/T8sIFAADxEAAADQAAAGFnZW50L3ZpZXcucHmtV0tz2zYQvutXoLyUnGE4ufSiqZu4idJqojqOpSQHjYcDkSsbNQWoAGRFTfPfu4sHSclS7D50EYnFPvDtt7vgYIC/pVYrVpbLjd1oKEsmVmulLeNSKsutUNIMBmHN3mrgtZA37YJYgTdQqaaBym0v+KKKVl7xpuGLBnI2tqD90298vSYbTq/mllcNNwZM1GmXcrYU0NQ507BueBU82R1px83ncpezX0CCFlXOZrs1fOQ6HKqoq9boRFV3YbXBx1JDpXTdl165lbBnBasF6FZbmFJtbJCtudVKipKvRZRPEamNCXIEpRfgzL0NBm+uRtNf2Rn7oXiOoJ9LswWNryHiNPErSY5I3nMtuLRnM72BDDe/bBFJ0cOfIIPELbH3GzCEexpQmHtL19kQVRn+LHy2Q2YswjKYvHv1dtiqzOnc1xhFayPZ3nLMgMJs2Ftg55djZkDfY6iG75haulUCkEm1fZFkg8vzD9PR657JhVIN+4tdKAn7loVhlx45tuYbA/ULt4ltb0HDoTcXARIQaehgyQafrsaz858nowNX+z5C4Ogq2LH8Dj1oYcFQtO8uyovRp9F0Vs7Gv40m44snm7Nc1osdoQh8xZR0AUvY4lZXBY2QdAgET1h2h+A4f5PR+evRVTmeltPxZHQxe9ybBIGWdQuVVPisjL3RMH0/CXAw4f3fqqYG/b1ha1WTu0GgxAfp90Gdjj5XsCb7LR1qWGK5CylsWaYGmmXO/ggx9MJTi9+xnK8z9uwnl6ah06Wf2axBp1nR2ojaBREt6/ah6SLK8KDx8VFCX6r6o4BtjHcFltP+YWwcc0xCToV/7eRYmOVS6SFbNorbwaPmp44Z0bpxlTsMFRyIi9HSn99RNQrJOmSO2GfsDW9MkNxiczq2rvGgXFvqdsfERjQg+zGj+Dl1BRI22GDNCRm/gYNVt/xyrRWmxO7a9DojLrcufxTCcNAmRgN2eunz44+P/c0Vmzs7Er0vK5yxbhWDYD8y181Ou7cGyfF/BeBrjloqSWibk/q8nAjsEQ70+aW2MnRHhz/2tqGfFvSKhYXksJt1A/PAy5wVRUGVm3qu+04zDLzCdTe0UgSCbxpMM6+s0rszL/YqfkIMw2w4qeLFXkWrBkocpdC4YFEnoaXECbHdHKOL6wGmq5u2uKl2fAWd9F2LCmu5Tam3dbpdxJlD2fbPBG+XcrFstVwGRUh/jLHd6M7KhYF+E4uqXXNZqo3E2mvHaN/YPG6/PmSc0/pW0aB2iSnvmPug5TykscSul6aoVcROhX40Mac9JbGIIOhvmieSryDBDIToiXmF7+hZzr587dr5W0kcPd2+I4Nz6lVE33jrms8xzY4XlGgaU8VKIfw4WKpjnZ3CQGN5W2DVXd4FhyacMKx3d6bUrRx0/tKXDvHIo+eL6AGgIcB4ZaBAv3wdHNgysbZ8FaVZ0EqTZ0Iuk0PXqw2OohB5iUPa0Onj3bWgwMlCtzK6x4ac9uhu+LakMwWAvzGCejDuB+HSiXbSqHwYJMVVGHjgN/LvH7vd4s2hD8B+UXVJmR9S8DoWUEkmSmyk/yZoE6L2eY/X/YcJ/0+xEzsOwx+eDN4VYluVWI1k4ut+5J5aIfb9Xn4s0AWgTcgPedl/nT9HUqf+uV9KaZb1+2HY4edrdF2E2Zmx73DAeGdxR/vmdxyD6Fh6tlzY9niVkpQdVzwnqevNBD2ncZQGFcal+57ucToGT6i1FDeniBvHb+cXO1wPs0apO6iziGtAbx/0J1InkMY1nzRM8JYgOQ1LyoURsgK6hLgLCOBVjSJiz7xgn0d53C17vCzueYNTp5/iMB4+RlB6ndX3BgBJhyL19hO3hQB5fOZDCGDk4bZQUNNKPb5ZBHqe3G3we1UCfuck1/Okuy0kyEW008tSVydP6zJP69sd6mUE6KyPzw2S8rBwMeOkmzsLD5HrAE/7NDiRr5ApFPqP9V4XcHJ3of8bUEsDBBQAAAAIAAAAIQAAvn1oCAAAAAkAAAAiAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9fX2luaXRfXy5weStILC7mAgEAUEsDBBQAAAAIAAAAIQC7J494ZgIAAMkFAAAhAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9hY3Rpb25zLnB5hVTJbtswEL3rKwY+SakiOFc1KdBDDwGKtkCL9hAYBC2NbDYUKZCj2kHgfy8XLVaTuDrY1IhvmYVMksboFhhreuoNMgai7bQh4Epp4iS0skkyxH5brcY17Q3yWqhdJKi0lFiF7QXfViPLPaHhW4lxU8dpL8V2/PjNvSbxS9EIiXb8cDCCkB32egQWLZIRlZ2RO0ySpJLcWvgYZUsXAPfU2Lh0hBLEWGpRNjl48jLI5fAoVG3LydiDJbPJ4PoDfNEKy8DgHw8smAfmwzoA4Q5ijPpOYhpi2T8gqatHt28qUPHZBdJ5F5mnWcc/je5V7RC+vIXUvLapFyk8nhEeKc2yBSDq1M6wQz17EyWkQlEamB58YPOw3mQuc0e3DN9ssswpmlAIEGqRnWimcMCcJlk8VtgRpF+/fzJGmxx+ctnjsP7x1I3Le1XjMayz8oLn09wr10Ma+hQzcR0JDQney2RiMegmVJ0RFTuk0IIc0nUO62KdZS6/mVpYZrBC9YI/B6UPZVTw/a10GIrwHrS3WsuX0mu4vfNIuI4ugnVPmsHtyDKru/ODl4TPpm4SOgjan43RsoRj8a6u5hqM3Ol/yrLewDu4CfLZacF6dtjS86kP01j3bWdTz3ppBP3fnLfd68OQd+fOaRlO62vJvjGFy6QrN4euR77UTulylgug1y54XacrHi8IRu5Ck6scVoETjV/+2nN/lyG43YqgFjWQBkEWWmy3aIA35H+h4UK6C7JwoOeBcVUG+6c8mnxL3ltnEcFItGiJtx0bxsV72PF+h9EMKqcdk/VWrH7vhs7XSeEfNK+L+91Z8hdQSwMEFAAAAAgAAAAhAAKOiQoYCgAA5x0AACoAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2NlcnRpZmljYXRlX3BhdGgucHmtWetv47gR/+6/gicgqBQoarZAP9Rtds/r9d4Gl8SLxLftwTUEWqJiXfQCRW/i+vy/38yQ1MN2so9evkQiR/PizG+G48EA/xJZ5iwMk7VaSxGGLM2rUirGi6JUXKVlUQ8GZi3namWfpbBPdZ3ZR5XmQjOMyiwTEX0e8GVkuV4qIfkyE75+UqX02TWvqrS4t98VSjypLF3aT8xKzgt+L6SmirniUcbrWtSWrFnSFBWo2mHyETWnDSXyKkkzYXdueC7imcAXLjfvYcfQbVApSzUqNsZTAX7cSH0nQKYU8UTKUg4G48nt7PL95Xg0m/js58mvPhuP2AVzVFYHkVSOrx8fxAYfI06Lg0F4Mw3HHybjn8PZ5fUEPjh/+ts5/sHWx8k1LEgRRGVegWhXOmf493by0+UNc98M//P3838w701HNO27wekbj54mN+9eoANFgPm76Wx0deVBOJAP2VhIlSZpxJUg09yeod5wwOCvQm8PBj82rnfBQ/8TxcVMroVnOH3kUg0p0OibxxVXQ1YrSW9LcZ8W9ZAlWckVrYgi7r1XItfkX5LT0diIMxJrIVOetTILOHAQodZVJuaw6LMgCBa0BYxUqMqQ1BqS6rSepFJvgHZmmdZ/rGRZgdwNvcUiMQa5tcgSj5291oYMNTX+SQFZVjDcD7pcA/3hc2zRK9/BFD97jiXZGvNNyxZ8ccjUUhAvb9B8DvwgjXPa81lRPppDO8IpTXCfvb5gDaNhs9kRlTjbQxMwXnZMPFUpBB8rC6ZprPY7p+GUwckzI6N3kINDOUhrWKc1aKfYZ56lMRxfUkrBtmg10ehj8XaOteJfrLPORFYL5kAGD9An+FVe5qJQx51h5CNIBrCa4IPrnPx6dpKfncTs5MPw5Jr9MhtDShLNfU4UmqXnGSniiedpIdykzGIhhwRtBydwkA2UCavysfDZcl3EGboqXGZl9FAbTuyvrIMNnn9ke+QRn1AKHptlX3PVG2ldr4WsgfX8NDQvLu3PXw0XgHgpQLkEvE3xrKJWR7C4L7v9XGsL3wKS7n0x8hZtQH6GNE82LhzMujCe8CnIAcW7nonTSOm0B0xftIGYiUSF5VqB8tsKMjwA5GEQDQxfWFo0xkEg0L4JgdeMRDJDSeFNUUKSd/vBFxo9rffmjRj4D1LIWyQD3jEwYc2qtjgkN2f5DL23555U1F920LIss9YtSm6OJitSuV2fN7w8r6EXT5Go1EExOcrwPYdcsogtCjgGwx0im8LbQysbM9pVykFDiw1KkBaASGf2UWuTCZ4AS4Rut1ekTwFFlEBwFYVngnl+vvDaUgGfUa1wIWhcgAkoOXQCD2kR+4wW6OCAQXAvlOvU6+Vv0PqMMoW9BQSq65Hu+AG7gG7g3c2d49n6t0ZTc/6kLUI9LegMLKpJhDXoNkTsuhSNXx+WYBI0GxcZz5cxJ4Jhl0zLEFxm6bdJsVGO6lJlOCLnrKHUYpAfxgjym+OX4H0yr5OFXYd0wqqnrqkp/Yj2jb392KJSAuwKaCCPWGW1MA5YHGPbGuHp4/F6EpaAhQ/aixCHHTgBrf3GHC3n+VP+Cl3tIfVP4MKI4BBaX6m5ybdOUlJkY/zOHd0s3azzpZDOwguy8lFIF/4DSVq5zrkDvCgtfGMiqW1rkxTJuuZZrzZ1iqCpQxEYUqCpcHMI7u6uxrrDd/H14+10Nh1Pr8LZ1V04vrqc3My8zkdBtBLRQ7gqa4VaAA+NGx0KALLYoGwIBUxfYQ6LWA/YwnrFH0S44thnheAE+P5oWQR77Sq09+ALLdTkkYY7axU4+BMdidaBoI9xaBr6GNh2JR05O7YCSk7XGKZKth2PdkxBw4L9CvUqWMcVm1aiAFlMgfpADwVgBcqVhRiyLckJjCfgxGq4P+3+CfLy8rOgRpyEmN7K6QZH29KAH1CHzlEuN4CX/Y6GDm5yHWJ9xrbr3eSWnl3bQiALj2BVs+12ELaDIegdsiytqT4vSNgNmnLsvL76iPptqDJi+hWIp1BCPiGS63tc5zDd6R2t+Z1978gpAncAf64gk4Smd8DGuizwoud47AfAfVAn/DS6+mVyF15f3l2PZuMPzjFNDi5fiQPHyu5EBP7+S836gYKpvwXW8AStK5rIu40S7UMgyfQzvgFKI5rgrRLQJWePqVph18PpNletJK8FqEtXXXR+o16V8Ui08ERvhE/45Nt+RBTrHO/1wjXN5isqfdCIZ2VxXzdtD5AjKp33jodYfZdDyHwjA9Ola/+W2O6oiqk958E1EPjoYAI+2Hrl6xpnDoAthGxHffEtWsWl0DcMrR5qd6DGgZB+sGuMcSOOo4eLAyR7KVKH36oz4oy5EvXDqBM0PXVNQvfa2udS2t499rN8vyc/9AGGKQvR/r17B6YiAdSxnvIorFek2h6Mtz7GIcOF4wS/lWlhLh+e93/h+3fktDmBOr0v4Na73JiQGe18vGfgFqYeN5H7HNYfhFXfgD9T4YjGhRDjbF2DxqgdFPBGMQ2FzyrUBux3xStWsaKf9FQqo3JdqPpYtPbhyIarnTXtXYO+FIh4J1s8E4gvBF3XASZ1D5qCtrkxCzjxwlHY3lCUjOooZS3S5Xc/3ezodY5ENt3IsMNhqOs8QgWLU2lwJ4CuEhIFnAW9Xvp04QRoGk4R63WiF3CmSe5AhYad/jYTwaNMoTY06UXqeV6fJsnW9cptFzepyGIyyKV9bPyaRsL4t3P2tTUeSl23A+31mlot48Wv6ETvJrefJrde9yvdaFLLE604WNPVgaT7VFMfSxmbi9GQLR2n14UbXtYag0Knp0pCGRLxEAHxT1C/10gb9V/qpA2JwZMk4/e1kUKIt3mPK+5Rst9Zf5p9xGcHzXlj70u+6WK5xb2+3bYb319/du4Drarm5ONj71pyDV2y3Ly9nLo4Fegv6CFFGtNsYG6uHY+SV+EyLd2Gk9/yRx700CM7kG2pQmSup9t6MP3IUxytoG4otrlOh1iWJS/uhfvqvFPsW/o5fkC09ADkds/0w2EMuOjippHV6ZUN6fCZG68dEYNniUENHT6OQCohJLX/Hlar7a5J1kZUc0JTGpW8BLhIHsSlPngMAfdYMf43L9Qt3Cm+DUZ1LWivKB24aBCzf9OZ45Da3HY+TEZw0dltl2W82TWr76fTGaz+t3DI67iJXsffcYIkLWKeZSQLa2IcUro6GeRBcfbK8XCgqbVqxp8Gwe0PZ6aPwlkS1Spfo2xTtjrYLpVVvjsw1PwaD30fhnw5pU0jhX1+i+4YhTjbS5vkxnAJI04wWrt70xszSMMf0JipGDipSLAezF8t9BiOwMvM3+Z29uYsaI8ocVOXjC5vW1QgSuFI0Z07tjVf/yDptrBFz+6cgxkh2WQjutkY2t8xW5ChA9G/M5lxK/0z4NO5O+t7c5qLkFABfIMY1wxlIBXf0g8TzsIzaPTlL0aJohGON/gDUEsDBBQAAAAIAAAAIQDrSFcWwAcAAJIWAAAmAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9jZXJ0aWZpY2F0ZXMucHmVWG1v4zYS/u5fwdOXlQpX6/TQLeDCRYM0CywuFy+SFHfFNhBoiY7VyKKPpDfxufnvnRmSEil5X+oFsiY5HM4Mn5l56MkEP2slt6wo1nuzV6IoWL3dSWUYb1tpuKllqycTN7fhetPUKz+U2n/Tm72pm24ky0dhupHuFky9Ffa8UjaNKEl7zlelP/SCNw1fNWLK/s13u7p9sNIVN7xsuNZCe8luykrsuEHL/Op7GDrP8lIoU6/rkhtRoFh31vmUXVze3L17++7i/O5yyv51+RvM9NLR4FIpqaasEvBHPPNt3cK6Euu95o07qJEPXjd8nUyulue/FDfLX69/uWULdjbDYP/c2Z3Cpv+LdnGn9iKb0BR73/BS6DnIMfhs5b41oppbb3Bmr7shjSuxZuu6EakWzXrKWr4Vc6aNyti3P+H/cyuGHyXgelucJOEcVbHXtCX7ol13jX4Pbs0n7oMK0c85q1szser/txcaJlYHA5e0YKskoYUSbli0g4XJBC03/FEU8qNQ6c767fwHR+TTnK0byc2UfTMFFxWplrIBBW95owV5GFwP+5Ndy1bMe/swLnje0UalUIJX7qDcRdb7z9ZS0Tdwh6UnMHGevdh41w/gJCh1iZDrDf/u+zfpKvl9luR/yLpN6dj8I28gHGmWZflGPNttafZhfvbm3honG0ASKHIG4W3kT7XZFGhGuk6O4QLOvXx7tGpekoxU1Otoc60Lfdg2dfuYZpC7VbSIvrulxYLwk1oLSHU2H6IEQ0lzNq9ztTVKCLdnyuqHVkKpEJgS2gGl9yrfPla1SreyEouZ/GE2s4tGHfpzfMCniA8D+MDI29DVRmwhcr0sfoonBfPOAHdt3d6sEw1SHWLr0rQzG1DVi+6UhDqzBbEkwVgSxpgAaIVacieW4l4GRruMdzp7dXgbVjQ2XPEaNA7rCFyw2Qh2K0oI+CvNjm6vv1vxXIqdGW3rVZ+6l94YOpRGeOmfQVk+hlneiidnBW7O9y0BZ1trDeW4kI/BfZOAQ11hZISpXkAJOiQNjvJwUQx24NWHZuy4gkvNHxq5Op0I3yQBOiDwqOMfC4e+OPxxnEAgmwQwDy7alSRCQRHMD0oTlZ2g0IyRHUNwWOKm1AJz/JNmrrAtoM9GARDPtTZYPD6HBcY1EzEoIBSfUnUClN0M9Ko0IVXJlCWB/TCE+NPKy48MARs6B7cGR0BD4QftYQvZE5kTymNNSn3WzRcnsywITjaw+fNWns6mH9E6EGwfGKKe1dBOAMWlQGcUuKAhYEziIMkcArRQH0WV0n9q7jsf3Tt1MNdSqfQ8YysAepPf3l5d2IkUh+9vlnfLi+VVcXd1W1xcvbu8vsvCXXm5EeVjsZHaUNdxPS0SgdPr9aHAKuoOwb5UXC+vL8egI+8s68ohCMh0QE9rCVaaJmff/ZDP4N8ZBMt6lmP7ziwc5d4svs8QUACduo3jTlM5tPAKqJkLS+66fRZJ1muv2/V834ZgvxLlx7QRbRpLZBkmbjwXHx9kq2cUkdM+XE+K7wobgZSOJH+0KIHTflKjXc4fhNkJoRBT6apuuToUUJq2ttBh0fcnu1Rc3g6qcWCgBRHmXlGNiM0IRW5jL+lpWcBBPDAdgYHebRlgqGwECKcYpan5FySYRhXlLbTba2neAheqhg59uWshBcLsOdIZVJgTIFJIhDv2EMfrRMX62u7YHcFKepawlWDo1pzZ8pQDrbV1KrLBBc5yhz5yHXFwpDQs6pZV61LVOyORoEmdyx0Ad0cbYbQs/nOzvL76DRgnjS5uLs/v/ODyvxdXUzaTbzzrIZDC0roiLb1qKGJPq8SiFIznAW+w49ya3XGciePi79pftfBPBPKvqNvaFEXaK8DXwCTI4JBcd/NcP867B9eHD67S3U9tUO6ZS8yq30G0vN8BosTRUbSr3MG5HMAcylvhKYW626MbIXZ2U3APoSd54XunHYHd/isY5L/SaR3VmTKSonVaGWh01BAAZPY7sM3+hcB7l6K33717XYD6Dtu9Lr2RT20BFUxDsaWo4SwRRchl5Jf2rn6GtrQDpYfu5kKegbuGj5rg+fYoDp1qd1QQBOD1r1+zfwLqJlE1Dl3FbkdOAKzjlQ+zeyzDcMSAPMX7SaJ7/Kbh1VDZiuzJRg/P+Miz+x7ASJLcC1ZTztMbliI34FuxZVGI/VJUBmmio2CnwDQw9uvJ1ikzgC1ZB14ca0p6Jxt/yb4DQ0a63zgs7nz+kctVXRo7bZMxQEJ3sQPcDdAxYHz2Eo4vPWXg9AJe9L0qDE8WvNSgPfTP6C4FXSfPgqecnUFi6Dz0b7n+1MbSYq8MPQgV0Bhfgnio300e0wqA1Jr9MuS8DWXL+G5O56Ybj/ll3a7lmF4mlupa7lTzZkFaQv5q5yE32kqPV6Fsm6Lih1FONPTw6BAieUXM8ysxMk4LF10ywOGNtGTRu7vACCvePog0+IVqQLc/Gdfe/BPhplKbnuWzmBl+2a7PEgF4kcYvD0222e7EDsBFVgd2fEV085X9FQZPyfA13ddauSVe2Bfacfy61HIp/ZVP+WO06QtPpSmZiUBhgMjjJ8HifwqIf1zAh9Noi389hRXtb/wK0T2XrGljigfxh7SGaPl4jjuZT6k+uvTr48kecPqHKeJ3k78AUEsDBBQAAAAIAAAAIQARnjsU+AEAAH8EAAAiAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9kZWFkbGluZS5weZVUTW+cMBC98ytGOYFKVvSK2qhRtKlW3fSw3dtqhQwMxIqxV7bRZtX2v3dsY0iTHlIuxp73nt98QJJ0Wg1QVd1oR41VBXw4KW2BSakss1xJkyTTmeG9ZCLuLB8wsBslBDYeu2J1EyXumBCsFpjDxqJmVukIlxafreB1RE4nA5Osxwnl5GN8UGRGSd4AM9AI1TxNmMsJTQTdazbgnk6SEFwJ1cfYN6nOcq01WUiSRjBjYK/UVsk+XUJZmQA9J4oS6ssrUy12IPjAbWqQQq0poROK2Qyub+YED9+VxGNJdKfkKCjbtJLjUKMugUubQ9U5o+XiF36Bo3kh9xJsuEczbnB22l1RFaAlBLCOLoSf0Un/G8xVFi6tsWcyp6VTGuFzKFea5VP3VmFJp92Pzdfb7e4hdz4zz1cjSZNLokYGWu66oSNps988rHfVbn27JdngIZB5BwV8Chq0Rn9zQu9S9OygZ/VlIV84itbvOk4kcflP3SJ7g/93LULtFjRl5T0t9737zoE9p8WqKD5OacE1pFNH6NX3Ksuoc368ztw+cvlqvnIayNHgvHP9L+dv63A4kl+lxNGPj3tz0zcN4CgtF9RI5281f0R09YfYGg87P3KBEIcrzcqXmb/h3gTZv4uhkX4fEu6ZMDgHPNUIxFPqcwgVnaB7PWLyB1BLAwQUAAAACAAAACEAQvvZCkgDAACnBgAAIAAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvZXZlbnRzLnB5nVTdbts2FL7XUxBCUJG2LKddU3RaHddItbZA6nRxuhvLFRj5KOEmUYZI1U1tA3uaPdieZIeUFCdubzYBtnQ+np/v/NFxsqosSJJkta4rSBIiilVZacKlLDXXopTKcVrsD1XK7ruCxnLJNWhRQGfXyT4x/99K2erpu5WQN53WRN45TvQFpCYjshSpnitd+QZeOM75xfRtNLvCk+fHx8f3chL9Hk0N+vQksbiT/Pbp4ip6g1Dl0nE4j+BTPZWLJ2M29oz82YvjxdbztnEcsB4i3vaIbeMjOv74SvOb03jdY/FR0BvjkUVHiCKCWq6TzKKzy+hqht6pQ/CpIEjLYiVyoFXm0vh6xZVal9UyVn1GNy2ZHXN9o/r+7fTiMjqbzCKyNfKbi6vJ+Tnzv3Pl0r2f3gh/jHpew8lr+MYPs3mUyvxzrLzYfbLo//eo8bofDofGQzh8jU4W/ZBRIzYCo+PRa+b+0HR2djn5MJi9mwyenbyIjxiNZ/2xMZijaax+YQtTwR9HvWa0WJ7Mjwc/80G22Pz0bIeQ0WXYz3fvbYMfmXTV2SLb7X3k7QMnh6mjJ2cJGVkLfVvWOlGQVqAV1fBVhwQHjZHBqXmHjmUoMmIjBwp4ld5aPRbaI/NkZUVWXGuoJBGSdHOxVzCPsUHmrV6g6mukHj/t9XrIzjpsi4FbJi3QkgSzBNTsiqWGbZvizvgkx4PcQj5RZV2l0AoFKMVvYJ+IXSNMxXEehti4xqcb2jUkmEK3mIEs17TbzaDWKQuEKjHJgjc81ArSkVuIPBdYuVIuFbaHuJYQ+rNvlBtSCDQfiLTMEGq/dm2OXCW5kEBtrmFD+KAHimeA9dv8CXfo8RbvCJCwpIct/MLzGhgzLRNKSKW5TKFB/aYgkCsgFrCNQ39+K2LvLIFAaCgUZTsb2BDDwOZqC5Z1sVLUUPEJSGXuQ65SIUa/cvTKumHJQVJjFoBMyyVQt9bZ4CX22a1glXMsCjI8JY+urf20fB/wMOk2ne4aHA7Jy/+dsUnmPuFHM2h4tP3Zh75fERzAUt6AQknYS7plc9C2B/PcVcYOO3k16hw0/DJ3Yw7mYYsudv/89Tehm73FoDPYkaKsgKS3vOIpbpPCy/hfUEsDBBQAAAAIAAAAIQDetl5ZDAMAAKkGAAAfAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9maWxlcy5weaVUYW/TMBD9nl9xyicHulAmMVClIY2ySROjm7oNhLYpcpPLakjtyHZoq7L/ztlOmnVDQoh8SOI7+/m9u2dHUanVArKsbGyjMctALGqlLXApleVWKGmiqI3NuZlXYtYNvxslu39luj+NAbLm1k3u8C5oGBJ2XQt538WP5DoK8bRS2+gnqZbyWGuloyi7mJ5Oro4+nB3DIaGnuVrUokKm45vb1f7rvdvVW7x7GSdRFOUVNwY+In01Fn4966GSUQT01DSH5hZYEhovMieDlaoqUI88zQFIvsARGKsT2HsPhcjtDQ0GjuzdKHKPA7J6HRDd85NXDa3ZnUuEHTop44Vh7SbwyuMnqd/d4sqyuLHl3rs4SbZwGqkdMqD6IK5yrC2w80uvZQBfXCroAm4A3V9PR3Nh8EklynisZCnuP/MaSqogbByPhxFs/OKHOAHfiImS2BYoMM4KcY/GshdhaEKZfG1I6ihUI8whxa1LUjPn+28OWNBUKt2CgZDQ4WzpurQzjEsaMgAWrA7BfnoqLOpCaJaAKKFOhcmcCpYkPU5PJG3qgltkDjV1OlOUuSpoOryEWXw7jOnrk74Ns7VF0+cC6bYJLeAcV20dksf2yam+KK3g1RMT/cB176G+Ts9dQzXrrUGrdpzBTS5Ey6f1wAmpnih7ohoZOvu3tl8ikbQOGjb0oo4LAwthDJ3Dnab/0WjXUrjCESi9Hx+kf9lw0ZA3ZuhLxmfkvaPL8ekpOI3PGFB36e6B/tynZVNVC27zOfMF+4/9ay2kfURgKexcNRZMzXM0dOsV2xAHictKSARuQVg6YrLYNUY4ncELS032zJZzVQXPdS5wCnsbOI2dD9BddVyvqf3eh27fzDmVBKSbrW8f0o0y6T3aWhQseUiJVMuiQJNrUVs6Jod0AaeqRsm2sAMXOs++Ts8nZ9/gVxiNp8dHV93gano9GQ9gqA6Gw4DoKLhcWXisfoMBxLSru2dICfJF34AwTr185sQmT1Nl1Zg568MO36xlzro82Vkq1l5+W/50COqKmuKrmUS/AVBLAwQUAAAACAAAACEA0EH10tMDAAAvCQAAIwAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvaHR0cF9jYWxsLnB5jVXbjts2EH3XVxB6oraKsLk8FMI67WbrtgY264XtBCiCQKClka2GJlWSysZI998zvMiSlU1RP9j0aC5nDueMoqhW8kCKou5Mp6AoSHNopTKECSENM40UOoqCbW9Mm5W8AWF6UyP7k5blJzjZteb90TQH8FVKyTmULmfGtmVfamFAMSNVSt6ytm3ErvcWBr4Y3mx7x2A5MMF2oLyXOdqI3uNaHL25UxwDs5YpDf1DtOmWNyaKfr9e3L5bzddkRuhyPVfKFh91l/252dzPv5TQWrApec94B84tiaLb5d0f8/UGY1++IFdX5MVlhJ+SM61J8U6YhtNGZiv2sFi+YRqSHJ8S/FRQI8+NaExRUA28Th1neWAu8z8p6WyKnNRcMpOQZ6/JnRSQuxT2YyOdb+qPzh3BeJP7N9RTwCq25eDquWRbKfmQTAHeuiAb1cF5UCOMDCC3XV2Dyi23LgM+egJNpsHYm5adoRxqQwdwSTKtN0QpKD8XrpgvkwwwNIiKcR5QVMywnGyPBvR/kfL/YIzdfRGbflT7wD5B3QTeUnJRHGQFOZHbv3F+PQsye+MQQ7VCvpCgaZPfefhLGIqUXOrRzZx31OI44eBYP9fHd1PhTna2fEINqI5K4yD4gXjmdJcdJMpYiqakvvumPnlezcjlCDRrUCkbT50b9ejswlwM1vp1IkILkAn9YNukLuQAZi8rHGuDokLNhdPecaDzXuQfnBW/PuKIyeoYLpf864hI+5Kh5bQXf25XS7Ze3974/8E/cpz0m+TDVMsr0C1uHfjoCXM4HU8pEq2MpW1KF/mph5CeNgfFg+dxLzVicmtl5lNk1iTYAYhUJI5D4sy5oIW+evXSsu+tutwDes5mJLZQdUyAI/0/X/rsdjSDpHExlChIAwViEX57UjqUT1IS5n0W4PoURh1H8gjKsL+yRVH4xIv7+9Vysyw2N/dpXwzPxd3yt/nt9V8peT5I5sfQhzLjUmcinOpv1CMN92o5sjcbmsWxYh03RXhKkyR7UKwtPEra7z/1GVTREz+zh6HIwBeWmQ7EzUDmiMsnYrOAM2z20ZZ90lvBPx1oQ70IUlLHX8McMLN//CX8QR91fIwHUp3Bz8Dg7nWRkq8XF0E8KYkH4HFOYrdC4scByrEBXo0B7cCoMPxhBdSNwI03nQ6/jJKwch72Epef13VOfqSmlHApdthubl8KSFJ4NfoXjVXzSG62F3TxOTP7jqEhGpX2/LSdOAhqXRPy+pR9sqSGtzGNjZTOLT4lCAUwz87sp6HjThailIeWgwG7nqnn+iw6Ga9A+zz6BlBLAwQUAAAACAAAACEARbg1eOYJAADJHQAAIgAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUva3ViZV9hcGkucHm9WVtv28YSftevIBY4EdkylJOmB6gAJXVjpTGS2oak9EUQiDW1sjahuCx3acfhUX97Z/bCiy52ggaHDxa5HM59vpld93qrQmy8OF6VqixYHHt8k4tCeTTLhKKKi0z2enZtrVQeJSlnmXJLH6XI3L2Q7k7K1N0qvmHuvizSlF9HOS0kM3ITkaYs0VIiep044eeKFVSJIvT+oHnOsxtHnSn2WQEPR2hXNjSjN6wwVEuqaJJSKZl0ZPVS6BUsT2lixedUrVvcruDRvFD3KNWtn2b3PbMeoQvihKape/fm9Pz9h8l4GoLH5B0r2DL07tYitRKiVNRs3mXiLhsXhSh6vdnlu/FFfHY+8UZarE8Gt7QYFGU2kCwpmJKDT+U1KzKmmIy4gNXilieMJokoM0WCHlzaJO8d0GmufiMgGPY8uHJ4X9O9Ftkq5Yny6w8OUc3WhVAqZcuHyc6zW5ryR4guhHoD2h6len958ft4Oosn49Pp5QV44sXJL/+F9XfnF2fTobcEZec8UyGGg81rJosFkFYvTl4MawkhfjqsTYTH58+HTkl8gpe1ZduW6KvTD9MxsPvpJDrp9eKclpA2VrRUkICrVFClBeJnvV/rVPIhvl9YNpoVJQtaoRj27IWGQsYPPeCjHzK6YTKH5GuWlPjEsnjJi6FJPr0GFSNKNTSiQfLPqBq+WbKVd8fVmme+ZOkq9CBVRLaUljTwnr50Knj2gkwqi8xlvf3MShjZz4OGe6vqLS1QrPhNvKG51lrLaLwDfxYtaSuMxXDnPViArCJdNj75fTwj4FZiGANfOagaIVsSRDdM+WTDFEVfA221tWst7czyrplafmON42FNwWo/ZASU94NG4PuDRiDDg+o+ope1g+3qFXq3rJBgnn1q2Tt0SFj71fsfZH/GFqGX0muWPkBhf8EE/NHG482wSVO8kjXNbpCoaowZwkPb6cYrfmspCD1i5LuX5skTBToC3hZMirJI2J/GNCCzRm63tey2a69OZ6/fWueGVitgA7ZBZWuhgw0rbthTIEjWP2IDIq0MvsPVuEko62OsPevVA0Xj+s28G/TFfiEZTbUQv5XCOqNXnKXLKcOGJoqRc2KEov/z01mFv1tSy9/TORdLV3Quot1C+p6qozCttBZVK13F0t7aOAaHNbZsjLafONaLFn235sn6X/kZww5JuCIVst2+0oJGz57spNHo5IlFsakRM6qcvOhktX1SaU22pOarivth/YAXAqn1ievc7boOdY3sJJ5Ottoy70fzvVUk8Ki0Q0BXEl58ZV9FEiqnlN5L7Dkn+4Q6YJRLZnUr2Apa0tJfEe0Jz7iFuHEj2GOwgspLOZQ7z45qgxe7hTEOPI02wZRCIfnws+AgMaiv6ecEWzFZIHOfnJ6djc9AFfLH5dn5m3O4Dw7Lwuseq8NxEdcfIcvIYt5gzeKwlume6NHII+PJ5HJCjgszHmwmo673ANYMy77Ro7/QIN5PxJL1IeMbH7DPCcuV5//QjHnvhfhU5ppt6M1AJTPYYPAZ3nWVelQRNMrXHwZRHCNGxDFo4OnpEVOwKbpHAULXWMqlehwM5lyxTdv7Om9wEUOrUw/ExcY/0oHBoqNM/fbf6mQ77iGqI8MDuuLV49BlmzOahWg3XzzWmbE4oeBS4KV2O8fDU0MHZLvKOqYSp3rbBlpYCqMj33w3YTnio1SQ3bciLTdMcz8klmUphTbqxjwkc8DNv7SUsKPCgTFB5izRI4LDZmmf/iqZVOZBQjxgawb3yHW7faTpH9df/yLuffNEUDCdD27YEnuznU1dN4LRtNw3vz0p2RZFBq56BibhBgQ6gr6N3LxN/kZ4/PsEMrFeGuilZy2UoRJgni6B57wiIgdnEdj1KaRDWfBsOhLRuuGjWM7d2LWY65vFdoEore+xhDskAKOAQvPF8W54JBhQZoMKWfUxf/oLDMD8B6svjLpWW7pcHldW/24XB1ppN2A7mGs3bw/iar2lhWhZED2InOxWEzUJoCNdcnOHsSTHgn0tlvcHNgMwF+e8GWnBU6DH/eD2GfoBsR0XxyiW65GhO1OjM00Y4U29LcQiwTDUC61igdCiuh0foGpzsgTUU+wyNxO60S0v9ITC3dReEfgYfuFvi+fDSXA5nXVzYDtgjT0o+9BwtBfGetf9XQJplDOBBI+u61i29lAmYqY32T1PaA6KMlXHe1/xQ4Bbz4prqkJ9imRGUyN661UoFs+zlHa133/VD+Ynukr0jguihtp4XJpnXYZ64FqWm1z6+DKIWIaDhx9826xqdHDDKupWWxn+H+dS45pjw6iu/e6QqQ/HfPvBXrq4Oeurx6kKFfi6QaplM+xfISg8A6MzwGStZqjDH3ytQLVm1mwMbyZsxpG9EUMzNyn86855ZZ3WdVQfTm2M8tC7vofuYDf13cx+eNPVOr6N3s5mVxNAGcAH1kp0ff4F8bIHYXp80vEuizT0TqIT4KiPj6KNAB+KjCetvAXHGgYvR50MPOTS5pzxK+rJePv06tzDY1Dw+BpTWn4CVMGxlVqxYoUc4E7vAT1JDqnm7SS3tkamjOW+pmiVIR7OgTOMB+qjOm8A7RkfdFOnyxgj2vICuMqghHPcdlDFN4UoUYBaB9tBDfAArDuIP9AuaO1b1yAB2oyG9dMS3FTwLxq2AM5X5DdGC3BHpfVB2CGvTTo8xZ0JkNjsaEBfQ8keiOjwWlEOTNwu96m3oZ99iH1oXBiErlGYZPaDowhj9nzmTQvEHXaYZMd6qg+8NA/vWKbWJ5zjLjTsoRjsEV88/wUWlx6pu5ap+swI7OhJV1Aj4GLLxDrCbB4mDOD46SlSoH9JF+RsocxdrLH/7tYHTIUbnvmdI2d7sOxryYE2AO8iLqlMOIePUHe3tuQ3HPxs+sczqMJdjNEn5lrfjh/CxllBC7rQpV7VodxW8d363sFyZ6NQxxlt1BGQMo2m0/evzbpFouHe7gSoEigQxWJgQ8tU1ZwSuuIpG2Gz36+thMJngKPaK86vqGahJGavTzA95JBYf5gJoYeq8gxP0fzuQbse78KDx+rtE3M39K2FVDglFkgjJHTnW16IbE7effhtPLkYz8bTeDqe/Hn+ehy/xSEJJttHyK4uJzN7vuHiBTIhIMaQwaBa9ecVCt4u+mh1f9jHRMUVY6N+N6xQK6zy2kA8ZvWb/yUN2tNkB51Cr6aqXRFYr7XAqdn3wO+wrTHOu3IAY5PEIdfgKWB1Oyydfa6LDn6HXzhZO5v0g8cFu7Lb/zeM/iqFgl1USKKPAqoKDwrZ/XZUmW0G0Q0BVuxGTp9mgNcAbYzASB8GAGYFtfmY+BqSaPoI9GjFensjmjtLwMP/1qRjeeow+N3/dQXBvA9xkjAF4Kaq921nTXuSCen9A1BLAwQUAAAACAAAACEAyJ0SOrMCAABXBQAAHQAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvbG9nLnB5fVRNb9swDL37Vwg6WYXnoDsGyIB2zWFYkRZZ91EUg6DYdKNOlgRJXtsF+e+jZDkJNmw+2BL1RPI9ki6KzpmecN4NYXDAOZG9NS4QobUJIkijfVFk25M3elobP638qx+dNEYHeAlKbiYnfrDWgc/nrQgQZA/T6bSvSHz/MhpGnBVhe+LkFrdF8Xm1/Ha7fH+3vCILQgcNLxaaAC0tCv7p7mJ1dbG+4tcfLtcX63tExEul8TUSkwppsdoKBzog2nRcKDUnrWzCgw+uIvj6jnd2+wKfFjqizGOp4CcgKgPA5mWPdMQj5N3ZWSdBtX5OzOYJ82HkzTuyQibzoiD4aPOMjieiNW7LiWs9hIbV0pvOuF6EZPfIaUF7qZT0gHK2nrLk51mG7UHN8ubT0jmD4b8INUBas3nCxcc6qUMZa1W3Q299uaPRN53HbCpCEzHcpW+kkBXBo8iTzhNd3GWqaMirI989q0gUdoHFr31ozRDQoAa/Xdy5ARjq2CjhPfmIMXXKsFy+NGBjQ+VcLZ5nvZ+Na30JETYnl8LDERsFRamzng6wS3U0jGhGZEekl9oHoRsYjRUpj2ErktVijIDyQI6tk13kHP60/z8Rq0QTG9fhJzYkrUi6hQ2XbBvR/OB8rN0WhcpI6bEIIXfIVDAtephaNsHqsOGdQ2vd8ca0UDcmtXEEssM1ZB4N2EJcbLxRQ4CS4dy25O+BiEGlHvHjIPhj/AMfTKKjEbdLwPjaV0RJDWR3SCxutdnTw/VJgwMChQyn1ero7ji9e3T1anOlGMoVo3C+36UM0O1YDS9eufDI2vnArTNN7HvsMjuENHpR81m0z85nXTs7p6eTV4w1yn39QL0ZXAM0zjjFNtaB/nuoTgYJfx/tYN/G34ixoHP4Ktpv+Nf1zer6HsfgOAF1qpEpGSt+A1BLAwQUAAAACAAAACEA+yhVkCUDAABcCAAAHgAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvbG9vcC5weX1UbWvbMBD+7l+h+ZPcuaYbbB/MMuiyFEa7dHTdWCnFKM4l1WJLQZJJC/vxO734Nd1EINbpXp/n7qJoo2RNimLTmEZBURBe76UyhAkhDTNcCh1FQWZ4DV6/lFUFpXvN2KpsjeasqtiqgshrZZXctk8/lotf3xbz28XnlFwKeRALpaRKCaqk5CDVWgebGozipW7tvvprFH1Z3i5ufp5fkRl5l51F0dX19WUxEL6xwpvF97vlHG/vz+z10/n8sri+uOgEUVRWTGuylOYODO0TSfKI4NnjY6d00wgBKo/aYxXWsEGwuOCmKKiGapMSwWrIiTZYjDawzzsU7rMsS4lc/UakHlKiQD+LMiebSjKDGflcLQJiC9oUe9Zo6J/b3BNy+hHzFeAztMfGzWzY1H/asOHTBwmXkWd0GUycdqs40hlHKDSAyEMBaG6TmGisG+vXf7dRLNBjLbAI40sc9yAq2Yh1QDBQnrdkY47cNK752vApOWFq29QgjG5lA2Q6fuzhm96ezGaDYrCr166Ls1pie0vBS5qQD30xPcb2KMCZEC+AYmtuI3TPbZXMGKj3hg6o6XNPJiRKAxT8JAQUJhodrDUX9JhVNGNPtB2DdGRzQt4miUXDZwYVyo7J8RQegfKa0KGvsZdBqyU9pa4Yz6jTDUMxZXdCW5tNUEO3JW4DOuhx9EtajLg2bAczd0VwmTL6wM0j7ddLkgwbwSf9ajbsxDHJuIBo7OTxpMqYi42M0+G4+Vf8xbiydpqwLeMiTkYOxz3v/rFMC1DXGf9bE//oc4Qy92AZ9TxYBeiKTtsLnkrYG7Jwf3YImCaTyn1r+8XrG9CbBrmdVJfyDtD/YMMdj2ol5W5QzD2W4FfYH0cyXieLbbS4cfczbob2Tu2hAyS4CetnOvIeEdmYUtZWx69s6smymfmqDo+8AnKrhgO+gi0TNrwwsE676Z0OQurCpRaRo051K8zG6htgRI4L7fyjY5sN7RVf4mivJEJQjx2Ezu/8eMqCKqY3grOzDJC8vGA6LWrBt+3sqtYVkp3QEAmlfvTxw+4Y3ByTYOSU0KO9ceqBTXAM/wJQSwMEFAAAAAgAAAAhAH03ZzQRCAAA6xYAACEAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL21ldHJpY3MucHmdWFtv2zYUfvevILSHSJuqZl0XDN4yoCvStUDXGq3RbXADgZEom41MaiSdNvP833cOL7pZ6bL6IbF5Oec7F37nkLNZpeSW5Hm1MzvF8pzwbSOVIVQIaajhUujZzI9pWVwzM/ylmbphqh271eGr2ShGSy7W7QDfMqetkHXNCis7o1dFUPmU1jW9qllKfqNNgzvt6o0xTebUhJW/UM2eL5eLN+yvHdPmORVlzVRKlkEnTr51yKwMc4vywvaFkkYCiJmbzGrZTsHXlOwE+9QAQFbOZrOiplqTBV2z+cx+CHxKVoHPuOAmz2PN6ioljWIV/zQn2qiEPPiZvJICdhD/wTVZ7taQc794NFvRLa8503NS8sKsQFBKaq7tt8tL2LU/dNppWXrFgm6ZVZuSay5K/3XLqACT/S/wK6tBsHesk41iU3JD6x3sr2pJTQ94sBQ/1a6uQX0V7ftmHPao+RC1y2oumIZ1Q2sgdAYA011tYhSUklUVfUWeX7xckD0OHMjegz1EKcG55Z+Li3YObTpEl0mrhgvNSwZ6ojTKPkgu4upkf81uD+fRPme6oA0rY8M+meQQnZBKKgKTKcER2OtdkXHDtjpOkiH6DPzDRBmDqVb9fr936g4HgOJclX37PSAlvApIQBwjYcdwVdIFzNBr5iMmzYapuc2pvsdbdwNk5ynnUQBtd/R86tF3+XWcRcd+t9JW80eXSQa+QDPdyKP5ZR8nzFmcFhrkSA+ZYkASgkTB79EeJRzei8iCbuGOkFiPANx2kY0DLga9M3uW+nHrzpDV3lOMs5liTU0LFkfv30O+wF/4n7SjJ9FJSk5g6CTprRRupcCAzBZvLp69+AMTSEudQxCEyaNZ/nZ5sXiLp8xqjBQrpCh4zXK9KwqmdTQncbSmuzVDYb9vGMYEaI4BTNacaMgsbYjagfm4gZWszKIkddJwLgjKkQm1odsm16ikPBYtWrlO6oTEDl9FeQ3cDXKBsWsrq5A7YZhCac9glpWISxNZtXKtoEPLb78xo3ihP09xX2+lAqoIPL1aYQYDhWD+Xt5JergJ3Ir/RjM1VBCYaStF9hIG4mS0CtEOOLH7ZknLUaNjwf3B5hj+wBxzMT2MAQGnwmEUQHpK/s0EHBRLsUhxYeAIhQKPlshu+wg8jBHMthJKpBS8iJOxChvLAWiza8BjY9Q9Qsd4qsDpaLOnbp80c3IlJRxiD979BBHPKLDPHbz9kZtNz9UjtnAppVObYYDKZ1FL4Nbv7dmd3LvCNWiIBzlBR8HZrdh24B+yx+0HZFI/6Kh0tO6BXzcQHtC2CMJAtobg4WBKThPyDYkhRgHe0AhQG3w7GLfFgNqy60TbYOOfuEeTqA9StseUPovm9/S/pzRrm01aB9pD6ljUhmE1QUeXoQqgJT0rezkVfNihHGb8MbUPfd9Jsgl93HAMu4x+KwHhxYScqm+fdQvYYsUQrkdsMnXCskY2MeJxJDQMMCbT57evcCuG2NvhTejMLpgyvOIFNcH4K7aGsu+NTAlUUT3RPAVldjVWmpbTexJxluIoeAvlkIor4HrpFjYUvOQJG4S6ZWYDbtmy7RVUHtsS66zrv0BGq6qAwiuM9gCMhPhWO82OINwhdW4XMqqwflt0CIuDQAsL5OH80yc97davLk2ingbIX6rMRMnzrkyJZdbY+TVJ/lMetOZc3U4KBJhBHPoz6R1XN+pCWEvpyBW9FX0Rd/ZKwgrFtTTRqwm9Xr3mNyF/UC4X/ZRBIv+fpDFWBRy55e6UB1gtcSfkJ6/0fj1eAzUdrMHSHrtOKbkftlB4UxJjz96SQ9JV4um+NWx2BOhPP1AR3MdYGfdZ0B7XtnU/lhLwZ3g7clgGUFKo3igpmltlB68tucuOIS0kHSl79rnTnBGItrfrcBzrRr2wpVNiu62BaJSIopMxbVt9NqpJ29K5+288cSdO5j7RQZ7ChtR26rdYou2dPnvyLH/x6mJ5ZmukG9pQnZc7aDYMLa5z3tycQdq5cj3Y0yWZu7LnV9wfvCl+RPlo6xjIEZKJ8+dXQC3Db7KBjHYjLxaLN6+Xr/MXi3dnKWkH353l785ev3r5J3YGHc30XjGy5VPvoewI/JCX/LSLbn/EPiIArdhbRTSc80auvr3snLSxTxc5U0oqzxDKPWrMibz6wAqoMY7Lw/YwPuVOKwbDeKvhildA917JOEGFPYdzDURrqICLkV2fkotPBWvwOSYhAMf2EseLnkoh3KPNBQ6Mkr6W6ziyK/HOEayvIir0R6bw7YV2hu27BxYnPbE3ZZ+3S1bXOg5vNG2u/hdvZVn2hYxrd87alIVT7+5CDklKMKZzOJYG+3IK0aKVwft7J3DijPVuUs4s/0gVT79d9dyJQEqZ/3qxHB+bcfeKuWXrMZyX6KGHHd3V8rhQxI9OT5GH7FpPGeO26Vj2htHabO4h2jbzXrgPQucyTxjfn36XYuG9d7PmxT8+fez2DVwVZsPFiZqd9tEaPiYc+/BKlkh69lWBiUKWbHzPcadXlDmcvEZC3xw7BXctAz+VgCWCw2LgCDxY3jb2So8qHjY15eJHAsmh4RSdn2an2eMfSbGhCjjsfGeqBz9E9xX8kok1BMQ+4sU1dPhoS5JMbO926ynrPlZwp8g+KihlTsbQu3Cuc2i0NG27fyhTW2p8x/81VespRhrWQrgYzpxC+4h7HkpTHEXudCVpOB4OYfci4E5WDD0k3OvOdY+ccwDCbvDVt6QMeqHzpYJqmtl20xva3mnsQ/C/UEsDBBQAAAAIAAAAIQBNgghXDgMAABYIAAAgAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9vdXRwdXQucHmdVVFr2zAQfvevEH6yt9S0fRgltIVthFEo7aDdUxqMbJ8brYpkJHlpyPLfp5Ps2E6cDaYXJ/Ldd3fffXcOglLJFUnTsja1gjQlbFVJZQgVQhpqmBQ6CJq7n1qK9rfU3jOXnEPu7BKa5a37V8o5zTi0RsLAu+Esa9/ruqoUaIv9/fOPpxm5IefJZRDcPz58mz09p/d3D3h3Qa6vyeV5YE/OqdbkngnQ08AdYk8Bpc2dCWbSNNLAywkx9A2m+/jzuTZqMSEPUsAiJme37tfUOeNBnyRFHxsOHwdvbI7GvsnCsAtYAhRNsIIaOiXZxoDuge8xPqyXksNkiBX1/n10CHGiK85MlIUvIoz33qwkHETPPCa3pM9QVwaesVjz4wwsGVhN61VKRbhllTDhEYag3s9WFaFR3GMd7zwJ+OaYhBbBqM0YJHLtMJMCcllAFNamPLsKJyRUUHGaQxh3VMB7DpUhM/ewWiNUE1BKqgNouolQpElRryodbUMOv4CHUxI6YwTXslYW217J2lS1wbuVFSJ9xcsypJ4NWZItku+q3vniCNOES22mZGs2FUQOM07SVNCVnZxduIt7BIHwIhnThe1s15ARdpzCGjW00n+2A9Qo/z+kP3EzyERtx2doYbXhzDIp+ekJGchoD9XMTA/8wG0JvJhiAPLbwVoHfHQVOBn0ZWRtxxhzTblxj0RZG1ZF4YsaDksXEjtl15cPSUVxmLdr66TnEDurbtr83fVfpq0X7OON1c2L2CLoLhxYKbBbVQxJKXmtl1E8wlRToBt8LNTXGRPgGg548yD/1NchGWM1uNb26z5VZ9u7ABPAUTvZMVxqBFnxnFgdJyBOTbnzWDOz3H8UosenmZutLt31knHw63aQXhMJH3Opk7ViBqILv5hjMl002RaKMttbN/t2AAqWmzkTZuI/KIvD/HEploWXpMbN2HgmFn2lo15eaJmihaLiFaKreJje0fLr5WzTVUCLCAO5D93FpyH1zdL7wmX+xsTr3ePseOPhySzM2+DW9h87fkzXuLkr0y8dx1vwB1BLAwQUAAAACAAAACEAmahOvtQBAACeAwAAIQAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvcHJvY2Vzcy5weZWSYWvbMBCGv+tXHP5kg5t0+7ZAB6EL29hIQxvYmDFGts5EVLGEJNOUsf++kyI72yiFiZBEp1d67r07xnqrj9A0/ehHi00D8mi09cCHQXvupR4cYymm3VndaaWwi2cL3nbTlVuuFG8VlvDZo+Ve20k+eDx5JdtJ6UZjLLr0nOH+8MfhjraMPezX+00Ju/X9Zrsvgbb3+80HuIHrEt7Q5x1j7ItUiiITt6rk4Eugr7qErR6wJo3AHhwOIjdSrCAKhvHYoo2bAq7eR+mKMaD1JP1hzi7fWd3R71etH0ezsVbbYhVlYWm3eCR+eHd6sph4VLhG93mvlQig4CiSlHS+ct7WCWeRij5AEsISsnA1KxYWuWhC0XL6b7j1MlQ7z4qsqN7WC2eUpKOEk64RpJ8dRlSrtUoUb58vaSdkSCnvs6Uhi8ufdPPX8r/Q1XVNKMizH1kJ2fesiAA8dWg83D3EYr0MTUyHqicanqgkbrbSjlaiyKODaYgqPxpq7tzbUDyW2nWQCmFvR7yw/nIbVmxQMDc6GhZq2xOXnoL5Fc0Rbb9t7z6ttx+L+VJycUuPizQC//i5eJpDsg8guKEBfVX3LFGJc04plXNqjdcNFcN3WmB+DhXsN1BLAwQUAAAACAAAACEAlG5+1FMBAADrAgAAIgAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvcHJvZ3Jlc3MucHl9Uj1rwzAQ3fUrrp5scEymDoYESsjQJWToUkIwinJKRGTJSAodSv97z5Yd26XtLTrfx7v3fMeYdLaGqpL3cHdYVaDqxroA3BgbeFDWeMb6WFA1xnphtUbRZQt+EkPThmvNTxpZrCq0vQwpch9B2wzRnQ3vGBjbv7y9bnebLazgebksloxMaO497J29OPS+pAiQnVESW2VUqKrUo5Y5CG3FrXwMPxyOOUhteTgSXMu5qC2JsUaJDBZrGmqw7MBaazGKqsOg8u79kXPIvTV5/+WVEUiVSZJDx3RgVfMzdowmQ35F6prHvg+ugu+lxIISfHBTFDYCKQmkZYY3ahknDSwn6tJsCtJTeVr9A0U7SxNlpCWpiaOVK3Np3ZZxdGPXKj7ZX2qjM50+owWLGek1DNcwZ+O48thfTCqTcEXoOcG9OfOAtIEbevo90AxHA59x9leSsW9QSwMEFAAAAAgAAAAhAEx4w1UOAgAA+wMAACAAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL3ZvbHVtZS5weXVTwW7bMAy96ys4newuDZJ0GNAMaTAMXQ5FN2ALBgyGYagxnQhxrFSSm3aG/30SJTc9bD447zEU+fgoM1ZpdYCiqFrbaiwKkIej0hZE0ygrrFSNYSzGNLKQPt63D1iIoxyy7xwf0ftWa6VjVq22Q4KDr0F1HKLflP2NlrHi6+cv6+8/fsICOs7nMB0B3/vfycXFlcP3EX90eBXxtcPriKczR+6kYzNHJv5EJDNPVpFcebKO5MOkZ4yVWAE2tdBbTPxQ8zjKphbyMAdj9QhOorFYEknh8sapbnDO6AH3yAqcVUMWhfyj0RnaEBVmj6WbzTcYU+WE3mnGzRE3PM+4RqNavUETyGOLxhI2VmmxRZ4PvYz8gwlVTOFmEWjonf6zudUv5zgpGOYlDcN4KeXg8waP9rxIJx3QgzelhTQYN5dUvKMqPZQKDfmw1eoEtOqOVPZgFXShSf8p5ElrIA7mnTYGduIJQdS1Ov1SdXvA2+ejaIy7fUtIOlLQpzwNdb3/JMddqoTLplLc7fWJznkU7K68eqBJNbz+SWoXcfIHdEm4oPyRE39aDF6Ei0HePrYuJu3Lef9VrYSdh+UfhN3s3Go1jqu2rokmmifZ5PJ6nL9Pk2x/v1rnS7lMXfehVvr24tCZ//prd0g6oBsOv9M9yOB125SonZGq5KFk2HtQmFDhbJqncAHDF5aF4CzP2V9QSwMEFAAAAAgAAAAhAKtKke8lAgAAOQUAAB8AAABzb3NfY29uc3RydWN0cy9ydW50aW1lL3dvcmtzLnB5jVRNa9wwEL37V0x9KDb1btIeTZ1LE0oJTSBpmkMIRrHHXrFeaZFk+hH2v3ckS47VbqA6GEvz9ObzKUlodUruoK670YwK6xr4bi+VASaENMxwKbTHrLfjE9ZszwPkkxTdwBtTwCVZpu+FUlJ5/CD7AKVff7hDo3ijg+HrtE2S8y+fL26/QQWplnrVkFujxsboE9ajMKuW96hNmiT31zeXt6/Cfki11YS6ub67OrewDzbFZmBaw721lUlYQKvFjlLngpu6zjQOXQF72ZZApAVMLsNmNBx1CZTEbxQazQMdP+awOoMrKbB0dHZZlnVNLIX/nWjmneMJOyVH0WoK0+EDMmBOX4J0QB+hr2AZaleAbUzpyr8IaI6Id0CtjKIBqeIIzmCq2EsedimkmRB/pTbHfGqZfTDrjvGBiz7L4W2UqfUUMDuuDduiIBAOGmO+d/B+GXFk+/g/0Rn1K7Z7CrRzltkS5bMZfza4N5DFE+xmNz9KMue8mBvPPDXlaAsCSWev020LsgJgLTMs61Lquj55nifmkObLErhb6x5Nli7EmBbwfMjdsZNCDm+qqLdx/M6lv47HXBaTn4dUoZajavA7Kk2O0kdy5DyUEf0hj/hJ2FnKRSeJKHUatD9mwzU0skVwgoQNKqRze1ItyfLXZsvr1w5Fkthqb5j2Bcc2W5SjJNU0TowFzIp8knLwApiGZPmaLUtXVf9Ypncot3PrnyQrHh5RJH8AUEsBAhQDFAAAAAgAAAAhAC17vzIIAAAACgAAABEAAAAAAAAAAAAAACSBAAAAAGFnZW50L19faW5pdF9fLnB5UEsBAhQDFAAAAAgAAAAhAP3m6i/uCAAAtxkAABEAAAAAAAAAAAAAACSBNwAAAGFnZW50L19fbWFpbl9fLnB5UEsBAhQDFAAAAAgAAAAhAHISAh4XAQAAsQIAABAAAAAAAAAAAAAAACSBVAkAAGFnZW50L2FjdGlvbnMucHlQSwECFAMUAAAACAAAACEA7Kf/duIEAABPDgAAFAAAAAAAAAAAAAAAJIGZCgAAYWdlbnQvYmVmb3JlX3N0b3AucHlQSwECFAMUAAAACAAAACEAyGWxWHYBAABEAwAAEAAAAAAAAAAAAAAAJIGtDwAAYWdlbnQvY2xpZW50cy5weVBLAQIUAxQAAAAIAAAAIQD4P3HT4AUAAHoSAAAMAAAAAAAAAAAAAAAkgVERAABhZ2VudC9kY3MucHlQSwECFAMUAAAACAAAACEAoi6Ytb8CAACJBwAAEQAAAAAAAAAAAAAAJIFbFwAAYWdlbnQvZGVjbGFyZWQucHlQSwECFAMUAAAACAAAACEAlpIaDgcAAAAFAAAAFwAAAAAAAAAAAAAAJIFJGgAAYWdlbnQvZW50cnkvX19pbml0X18ucHlQSwECFAMUAAAACAAAACEAp2Ev1mIEAABqCgAAFwAAAAAAAAAAAAAAJIGFGgAAYWdlbnQvZW50cnkvX19tYWluX18ucHlQSwECFAMUAAAACAAAACEAepfo2yQEAABcCgAAGQAAAAAAAAAAAAAAJIEcHwAAYWdlbnQvZW50cnkvYnJva2VuX29mZi5weVBLAQIUAxQAAAAIAAAAIQAt+sBl0gMAABAJAAAVAAAAAAAAAAAAAAAkgXcjAABhZ2VudC9lbnRyeS9ldmVudHMucHlQSwECFAMUAAAACAAAACEALcjAaWkFAABmEgAAHgAAAAAAAAAAAAAAJIF8JwAAYWdlbnQvZW50cnkvcGF0cm9uaV9wcm9jZXNzLnB5UEsBAhQDFAAAAAgAAAAhADR09fKGBwAAcBMAABcAAAAAAAAAAAAAACSBIS0AAGFnZW50L2VudHJ5L3Rha2VvdmVyLnB5UEsBAhQDFAAAAAgAAAAhAMPggAi+AQAA+QQAABoAAAAAAAAAAAAAACSB3DQAAGFnZW50L2V4ZWN1dG9yL19faW5pdF9fLnB5UEsBAhQDFAAAAAgAAAAhACDmDRK4AAAATQEAABwAAAAAAAAAAAAAACSB0jYAAGFnZW50L2V4ZWN1dG9yL2FwaV9zZXJ2ZXIucHlQSwECFAMUAAAACAAAACEAXFV6sRUBAACDAgAAGQAAAAAAAAAAAAAAJIHENwAAYWdlbnQvZXhlY3V0b3IvcGF0cm9uaS5weVBLAQIUAxQAAAAIAAAAIQCKNZ1bgQIAAEsGAAAYAAAAAAAAAAAAAAAkgRA5AABhZ2VudC9leGVjdXRvci9wZ19oYmEucHlQSwECFAMUAAAACAAAACEAAmS7tZUEAAC9DAAAGwAAAAAAAAAAAAAAJIHHOwAAYWdlbnQvZXhlY3V0b3IvcHJvY2Vzc2VzLnB5UEsBAhQDFAAAAAgAAAAhAJaSGg4HAAAABQAAABoAAAAAAAAAAAAAACSBlUAAAGFnZW50L2ZhaWxvdmVyL19faW5pdF9fLnB5UEsBAhQDFAAAAAgAAAAhAFI5Wr5ZAwAAbQgAABoAAAAAAAAAAAAAACSB1EAAAGFnZW50L2ZhaWxvdmVyL2V2aWRlbmNlLnB5UEsBAhQDFAAAAAgAAAAhAJaSGg4HAAAABQAAABcAAAAAAAAAAAAAACSBZUQAAGFnZW50L2hvb2tzL19faW5pdF9fLnB5UEsBAhQDFAAAAAgAAAAhAL/tr+SvAgAA8gUAABYAAAAAAAAAAAAAACSBoUQAAGFnZW50L2hvb2tzL2Nsb3NpbmcucHlQSwECFAMUAAAACAAAACEA7RzF+QkGAADBDwAAFwAAAAAAAAAAAAAAJIGERwAAYWdlbnQvaG9va3MvaGFuZG92ZXIucHlQSwECFAMUAAAACAAAACEA160n9ZUEAAChCwAAFwAAAAAAAAAAAAAAJIHCTQAAYWdlbnQvaG9va3MvcHJlX3N0b3AucHlQSwECFAMUAAAACAAAACEAjVDkUegFAACgEAAAGQAAAAAAAAAAAAAAJIGMUgAAYWdlbnQvaG9va3Mvc3dpdGNob3Zlci5weVBLAQIUAxQAAAAIAAAAIQAy3y4MUAUAAHwNAAAPAAAAAAAAAAAAAAAkgatYAABhZ2VudC9pbnB1dHMucHlQSwECFAMUAAAACAAAACEAJrrtETUCAAA0BgAAFAAAAAAAAAAAAAAAJIEoXgAAYWdlbnQvbG9ja19yZWNvcmQucHlQSwECFAMUAAAACAAAACEA+wkFr3sEAAAJDQAADQAAAAAAAAAAAAAAJIGPYAAAYWdlbnQvbG9vcC5weVBLAQIUAxQAAAAIAAAAIQCOrkfD0AAAACQBAAAOAAAAAAAAAAAAAAAkgTVlAABhZ2VudC9tYXJrcy5weVBLAQIUAxQAAAAIAAAAIQCKql36CQMAAK4IAAAPAAAAAAAAAAAAAAAkgTFmAABhZ2VudC9tZW1iZXIucHlQSwECFAMUAAAACAAAACEAHIxW4dYDAAA3CQAAEAAAAAAAAAAAAAAAJIFnaQAAYWdlbnQvbWVtYmVycy5weVBLAQIUAxQAAAAIAAAAIQD1c6et7gUAAFwRAAAUAAAAAAAAAAAAAAAkgWttAABhZ2VudC9wYXRyb25pX2FwaS5weVBLAQIUAxQAAAAIAAAAIQAngfYP1AYAAKkPAAANAAAAAAAAAAAAAAAkgYtzAABhZ2VudC9wc3FsLnB5UEsBAhQDFAAAAAgAAAAhAJaSGg4HAAAABQAAABcAAAAAAAAAAAAAACSBinoAAGFnZW50L3J1bGVzL19faW5pdF9fLnB5UEsBAhQDFAAAAAgAAAAhALbGlbROAQAAgQIAABoAAAAAAAAAAAAAACSBxnoAAGFnZW50L3J1bGVzL2RlYWRfc2VydmVyLnB5UEsBAhQDFAAAAAgAAAAhAI0W+1vsAgAAowYAABUAAAAAAAAAAAAAACSBTHwAAGFnZW50L3J1bGVzL2V4cGlyeS5weVBLAQIUAxQAAAAIAAAAIQDTUkMtUwUAAOcPAAAUAAAAAAAAAAAAAAAkgWt/AABhZ2VudC9ydWxlcy9mZW5jZS5weVBLAQIUAxQAAAAIAAAAIQDh1t6+tgIAAAgGAAAbAAAAAAAAAAAAAAAkgfCEAABhZ2VudC9ydWxlcy9odW5nX3BhdHJvbmkucHlQSwECFAMUAAAACAAAACEAnjP+6BQDAAB0BwAAFQAAAAAAAAAAAAAAJIHfhwAAYWdlbnQvcnVsZXMvbGFiZWxzLnB5UEsBAhQDFAAAAAgAAAAhAFFi9QARAgAAPQQAAA4AAAAAAAAAAAAAACSBJosAAGFnZW50L3NjcmFtLnB5UEsBAhQDFAAAAAgAAAAhAJaSGg4HAAAABQAAABcAAAAAAAAAAAAAACSBY40AAGFnZW50L3N0ZXBzL19faW5pdF9fLnB5UEsBAhQDFAAAAAgAAAAhAKW+1RZSAgAAAAUAABYAAAAAAAAAAAAAACSBn40AAGFnZW50L3N0ZXBzL2FyY2hpdmUucHlQSwECFAMUAAAACAAAACEAmIs+Ef0BAADDBAAAGwAAAAAAAAAAAAAAJIElkAAAYWdlbnQvc3RlcHMvY2VydGlmaWNhdGVzLnB5UEsBAhQDFAAAAAgAAAAhALLlJe9LBwAA+BUAABwAAAAAAAAAAAAAACSBW5IAAGFnZW50L3N0ZXBzL2NvbmZpZ3VyYXRpb24ucHlQSwECFAMUAAAACAAAACEApJbvFgcJAABbHQAAGAAAAAAAAAAAAAAAJIHgmQAAYWdlbnQvc3RlcHMvZGF0YWJhc2VzLnB5UEsBAhQDFAAAAAgAAAAhAL89eLmGAwAAFgkAABYAAAAAAAAAAAAAACSBHaMAAGFnZW50L3N0ZXBzL2xlYXZpbmcucHlQSwECFAMUAAAACAAAACEAKul+5MgEAACjCwAAFQAAAAAAAAAAAAAAJIHXpgAAYWdlbnQvc3RlcHMvbG9naW5zLnB5UEsBAhQDFAAAAAgAAAAhAO+mLGH6BgAA7xEAABgAAAAAAAAAAAAAACSB0qsAAGFnZW50L3N0ZXBzL293bmVyX3NxbC5weVBLAQIUAxQAAAAIAAAAIQDUjAdklwMAAE0LAAAbAAAAAAAAAAAAAAAkgQKzAABhZ2VudC9zdGVwcy9wYXRyb25pX2ZpbGUucHlQSwECFAMUAAAACAAAACEA34pfSUQHAAB1EwAAGgAAAAAAAAAAAAAAJIHStgAAYWdlbnQvc3RlcHMvcG9vbGVyX3JvbGUucHlQSwECFAMUAAAACAAAACEAnPS2P9UDAAAMCgAAGAAAAAAAAAAAAAAAJIFOvgAAYWdlbnQvc3RlcHMvcmVhZF9vbmx5LnB5UEsBAhQDFAAAAAgAAAAhALMxszB8BgAAvA8AABUAAAAAAAAAAAAAACSBWcIAAGFnZW50L3N0ZXBzL3JlaW5pdC5weVBLAQIUAxQAAAAIAAAAIQBb+FgKyAMAAAkLAAAXAAAAAAAAAAAAAAAkgQjJAABhZ2VudC9zdGVwcy9yZXN0YXJ0cy5weVBLAQIUAxQAAAAIAAAAIQBew6TS1gEAAF8DAAAZAAAAAAAAAAAAAAAkgQXNAABhZ2VudC9zdGVwcy9yb2xlX3J1bGVzLnB5UEsBAhQDFAAAAAgAAAAhAADMGHyjCwAA+SYAABQAAAAAAAAAAAAAACSBEs8AAGFnZW50L3N0ZXBzL3JvbGVzLnB5UEsBAhQDFAAAAAgAAAAhAHZcrC/aBwAAbRYAABYAAAAAAAAAAAAAACSB59oAAGFnZW50L3N0ZXBzL3JvbGxpbmcucHlQSwECFAMUAAAACAAAACEAxLokUGoFAAAPDgAAFgAAAAAAAAAAAAAAJIH14gAAYWdlbnQvc3RlcHMvc3RhbmRieS5weVBLAQIUAxQAAAAIAAAAIQCzLizQoAIAAJQFAAAXAAAAAAAAAAAAAAAkgZPoAABhZ2VudC9zdGVwcy9zdGFuZGJ5cy5weVBLAQIUAxQAAAAIAAAAIQD6lEZWiAUAADkPAAAYAAAAAAAAAAAAAAAkgWjrAABhZ2VudC9zdGVwcy9zdHJlYW1pbmcucHlQSwECFAMUAAAACAAAACEAmY2YkZIBAAB2AwAADwAAAAAAAAAAAAAAJIEm8QAAYWdlbnQvdGltaW5nLnB5UEsBAhQDFAAAAAgAAAAhAHtKJHhIBAAAdQoAAAwAAAAAAAAAAAAAACSB5fIAAGFnZW50L3Rscy5weVBLAQIUAxQAAAAIAAAAIQBpH9PywgUAAPEQAAANAAAAAAAAAAAAAAAkgVf3AABhZ2VudC92aWV3LnB5UEsBAhQDFAAAAAgAAAAhAAC+fWgIAAAACQAAACIAAAAAAAAAAAAAACSBRP0AAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvX19pbml0X18ucHlQSwECFAMUAAAACAAAACEAuyePeGYCAADJBQAAIQAAAAAAAAAAAAAAJIGM/QAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9hY3Rpb25zLnB5UEsBAhQDFAAAAAgAAAAhAAKOiQoYCgAA5x0AACoAAAAAAAAAAAAAACSBMQABAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvY2VydGlmaWNhdGVfcGF0aC5weVBLAQIUAxQAAAAIAAAAIQDrSFcWwAcAAJIWAAAmAAAAAAAAAAAAAAAkgZEKAQBzb3NfY29uc3RydWN0cy9ydW50aW1lL2NlcnRpZmljYXRlcy5weVBLAQIUAxQAAAAIAAAAIQARnjsU+AEAAH8EAAAiAAAAAAAAAAAAAAAkgZUSAQBzb3NfY29uc3RydWN0cy9ydW50aW1lL2RlYWRsaW5lLnB5UEsBAhQDFAAAAAgAAAAhAEL72QpIAwAApwYAACAAAAAAAAAAAAAAACSBzRQBAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvZXZlbnRzLnB5UEsBAhQDFAAAAAgAAAAhAN62XlkMAwAAqQYAAB8AAAAAAAAAAAAAACSBUxgBAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvZmlsZXMucHlQSwECFAMUAAAACAAAACEA0EH10tMDAAAvCQAAIwAAAAAAAAAAAAAAJIGcGwEAc29zX2NvbnN0cnVjdHMvcnVudGltZS9odHRwX2NhbGwucHlQSwECFAMUAAAACAAAACEARbg1eOYJAADJHQAAIgAAAAAAAAAAAAAAJIGwHwEAc29zX2NvbnN0cnVjdHMvcnVudGltZS9rdWJlX2FwaS5weVBLAQIUAxQAAAAIAAAAIQDInRI6swIAAFcFAAAdAAAAAAAAAAAAAAAkgdYpAQBzb3NfY29uc3RydWN0cy9ydW50aW1lL2xvZy5weVBLAQIUAxQAAAAIAAAAIQD7KFWQJQMAAFwIAAAeAAAAAAAAAAAAAAAkgcQsAQBzb3NfY29uc3RydWN0cy9ydW50aW1lL2xvb3AucHlQSwECFAMUAAAACAAAACEAfTdnNBEIAADrFgAAIQAAAAAAAAAAAAAAJIElMAEAc29zX2NvbnN0cnVjdHMvcnVudGltZS9tZXRyaWNzLnB5UEsBAhQDFAAAAAgAAAAhAE2CCFcOAwAAFggAACAAAAAAAAAAAAAAACSBdTgBAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvb3V0cHV0LnB5UEsBAhQDFAAAAAgAAAAhAJmoTr7UAQAAngMAACEAAAAAAAAAAAAAACSBwTsBAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvcHJvY2Vzcy5weVBLAQIUAxQAAAAIAAAAIQCUbn7UUwEAAOsCAAAiAAAAAAAAAAAAAAAkgdQ9AQBzb3NfY29uc3RydWN0cy9ydW50aW1lL3Byb2dyZXNzLnB5UEsBAhQDFAAAAAgAAAAhAEx4w1UOAgAA+wMAACAAAAAAAAAAAAAAACSBZz8BAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvdm9sdW1lLnB5UEsBAhQDFAAAAAgAAAAhAKtKke8lAgAAOQUAAB8AAAAAAAAAAAAAACSBs0EBAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvd29ya3MucHlQSwUGAAAAAE8ATwCVFQAAFUQBAAAA
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: postgres-exporter-config
  namespace: sos-app
data:
  queries.yaml: |
    # Queries of our own for postgres_exporter v0.19.1 (--extend.query-path), beside its built-in collectors.
    #
    # - Each top-level key is the prefix of its series: sos_pg_table + seq_scan = sos_pg_table_seq_scan. Every one starts with sos_pg_:
    #   a name that a built-in collector uses as well makes the exporter answer every scrape with HTTP 500.
    # - "master: true" runs once per server, in the database postgres. The others run in every database (--auto-discover-databases), because
    #   table statistics can be read only in their own database and the built-in table collectors see the database postgres alone.
    # - They run on the primary and on standbys: whatever fails during recovery stands behind pg_is_in_recovery().
    # - No NULL reaches the exporter (it would turn it into NaN), no row comes twice with the same labels, and no query waits for a lock.
    # - The role needs pg_monitor, and CONNECT on every database; nothing here reads a row of user data.

    # Replication lag in seconds. The built-in pg_replication_lag_seconds is 0 on a standby that received nothing new, also when that is so
    # because it is cut off from the primary. Here a standby that does not stream falls behind for as long as it is cut off.
    sos_pg_replication:
      master: true
      query: |
        SELECT CASE
                 WHEN NOT pg_is_in_recovery() THEN 0
                 WHEN pg_last_wal_receive_lsn() = pg_last_wal_replay_lsn()
                      AND EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming') THEN 0
                 ELSE GREATEST(0, EXTRACT(EPOCH FROM now() - COALESCE(pg_last_xact_replay_timestamp(), pg_postmaster_start_time())))
               END AS lag_seconds
      metrics:
        - lag_seconds: {usage: GAUGE, description: "Seconds this server is behind the primary; 0 on the primary and on a standby that streams and has replayed all it received"}

    # The receiving side of replication; rows on standbys only.
    sos_pg_standby:
      master: true
      query: |
        SELECT CASE WHEN EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming') THEN 1 ELSE 0 END AS streaming,
               COALESCE(GREATEST(0, pg_wal_lsn_diff(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())), 0) AS unreplayed_bytes,
               CASE WHEN pg_is_wal_replay_paused() THEN 1 ELSE 0 END AS replay_paused
        WHERE pg_is_in_recovery()
      metrics:
        - streaming: {usage: GAUGE, description: "1 if this standby streams WAL from another server, else 0"}
        - unreplayed_bytes: {usage: GAUGE, description: "WAL received but not yet replayed, in bytes"}
        - replay_paused: {usage: GAUGE, description: "1 if somebody paused replay on this standby, else 0"}

    # The sending side, one row per standby; on the primary, and on a standby that feeds others. Grouped by name, because a base backup opens
    # two connections with one name. The labels of the built-in pg_stat_replication_* change with a standby's address and state; these do not.
    sos_pg_stream:
      master: true
      query: |
        SELECT application_name AS standby,
               max(CASE WHEN state = 'streaming' THEN 1 ELSE 0 END) AS streaming,
               max(CASE WHEN sync_state IN ('sync', 'quorum') THEN 1 ELSE 0 END) AS synchronous,
               COALESCE(max(GREATEST(0, pg_wal_lsn_diff(here.lsn, flush_lsn))), 0) AS flush_lag_bytes,
               COALESCE(max(GREATEST(0, pg_wal_lsn_diff(here.lsn, replay_lsn))), 0) AS replay_lag_bytes,
               COALESCE(max(EXTRACT(EPOCH FROM replay_lag)), 0) AS replay_lag_seconds
        FROM pg_stat_replication,
             (SELECT CASE WHEN pg_is_in_recovery() THEN pg_last_wal_receive_lsn() ELSE pg_current_wal_lsn() END AS lsn) AS here
        GROUP BY application_name
      metrics:
        - standby: {usage: LABEL, description: "Name of the standby: its pod"}
        - streaming: {usage: GAUGE, description: "1 if the standby streams, 0 while it catches up or takes a base backup"}
        - synchronous: {usage: GAUGE, description: "1 if a commit may be acknowledged because this standby has it, else 0"}
        - flush_lag_bytes: {usage: GAUGE, description: "WAL the standby has not yet written to disk, in bytes: what it would lose if promoted now"}
        - replay_lag_bytes: {usage: GAUGE, description: "WAL the standby has not yet replayed, in bytes: what its readers do not see yet"}
        - replay_lag_seconds: {usage: GAUGE, description: "Time from writing WAL here to replaying it there, in seconds, as last reported; 0 when idle"}

    # Synchronous replication as it is now; on the primary only. Patroni empties synchronous_standby_names when no standby is left, and commits
    # are then acknowledged with one copy: required 0, standbys 0.
    sos_pg_sync:
      master: true
      query: |
        SELECT count(*) FILTER (WHERE state = 'streaming') AS streaming_standbys,
               count(*) FILTER (WHERE state = 'streaming' AND sync_state IN ('sync', 'quorum')) AS standbys,
               CASE
                 WHEN max(names.setting) = '' THEN 0
                 ELSE COALESCE((regexp_match(max(names.setting), '^\s*(?:any|first)?\s*(\d+)\s*\(', 'i'))[1]::int, 1)
               END AS required_standbys
        FROM (SELECT current_setting('synchronous_standby_names') AS setting) AS names
        LEFT JOIN pg_stat_replication ON true
        HAVING NOT pg_is_in_recovery()
      metrics:
        - streaming_standbys: {usage: GAUGE, description: "Standbys that stream from this primary"}
        - standbys: {usage: GAUGE, description: "Standbys that stream and count for synchronous commits; 0 means that an acknowledged commit may exist in one copy only"}
        - required_standbys: {usage: GAUGE, description: "Standbys that must confirm a commit before it is acknowledged; 0 means none"}

    # WAL position, comparable between servers of one timeline; its rate on the primary is the WAL written per second.
    sos_pg_wal:
      master: true
      query: |
        SELECT COALESCE(pg_wal_lsn_diff(CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END, '0/0'), 0) AS position_bytes
      metrics:
        - position_bytes: {usage: COUNTER, description: "WAL position in bytes: written on the primary, replayed on a standby"}

    # Replication slots keep WAL until their consumer has it: a forgotten one fills the volume.
    sos_pg_slot:
      master: true
      query: |
        SELECT slot_name, slot_type,
               CASE WHEN active THEN 1 ELSE 0 END AS active,
               COALESCE(GREATEST(0, pg_wal_lsn_diff(CASE WHEN pg_is_in_recovery() THEN pg_last_wal_receive_lsn() ELSE pg_current_wal_lsn() END, restart_lsn)), 0) AS retained_bytes,
               CASE WHEN wal_status IN ('unreserved', 'lost') THEN 1 ELSE 0 END AS wal_lost
        FROM pg_replication_slots
      metrics:
        - slot_name: {usage: LABEL, description: "Name of the slot"}
        - slot_type: {usage: LABEL, description: "physical or logical"}
        - active: {usage: GAUGE, description: "1 if a consumer is connected, else 0"}
        - retained_bytes: {usage: GAUGE, description: "WAL kept for this slot, in bytes"}
        - wal_lost: {usage: GAUGE, description: "1 if WAL the consumer needs is gone or about to go (max_slot_wal_keep_size), else 0"}

    # Uptime and state of the server process.
    sos_pg_postmaster:
      master: true
      query: |
        SELECT EXTRACT(EPOCH FROM now() - pg_postmaster_start_time()) AS uptime_seconds,
               EXTRACT(EPOCH FROM pg_postmaster_start_time()) AS start_time_seconds,
               EXTRACT(EPOCH FROM pg_conf_load_time()) AS config_load_time_seconds,
               CASE WHEN pg_is_in_recovery() THEN 1 ELSE 0 END AS in_recovery
      metrics:
        - uptime_seconds: {usage: GAUGE, description: "Seconds since the server process started"}
        - start_time_seconds: {usage: GAUGE, description: "When the server process started, Unix time"}
        - config_load_time_seconds: {usage: GAUGE, description: "When the configuration files were last loaded, Unix time"}
        - in_recovery: {usage: GAUGE, description: "1 on a standby, 0 on a server that takes writes"}

    # Settings that did not arrive. (Lines that PostgreSQL refuses stand in pg_file_settings, which pg_monitor may not read.)
    sos_pg_settings:
      master: true
      query: |
        SELECT count(*) AS pending_restart FROM pg_settings WHERE pending_restart
      metrics:
        - pending_restart: {usage: GAUGE, description: "Settings changed in the files that take effect at the next restart only"}

    # Connections against the limit that ordinary users meet.
    sos_pg_connections:
      master: true
      query: |
        SELECT used, usable, used::float / usable AS used_ratio
        FROM (SELECT count(*) FILTER (WHERE backend_type = 'client backend') AS used FROM pg_stat_activity) AS now,
             (SELECT current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int AS usable) AS settings
      metrics:
        - used: {usage: GAUGE, description: "Client connections, the exporter's own included"}
        - usable: {usage: GAUGE, description: "Connections that users who are not superusers may open: max_connections - superuser_reserved_connections"}
        - used_ratio: {usage: GAUGE, description: "used / usable, 0 to 1"}

    # Old transactions stop vacuum from removing dead rows; idle ones hold locks as well.
    sos_pg_transactions:
      master: true
      query: |
        SELECT COALESCE(max(EXTRACT(EPOCH FROM now() - xact_start)) FILTER (WHERE backend_type = 'client backend'), 0) AS oldest_seconds,
               COALESCE(max(EXTRACT(EPOCH FROM now() - state_change)) FILTER (WHERE state LIKE 'idle in transaction%'), 0) AS oldest_idle_seconds,
               COALESCE((SELECT max(EXTRACT(EPOCH FROM now() - prepared)) FROM pg_prepared_xacts), 0) AS oldest_prepared_seconds,
               COALESCE(max(age(backend_xmin)), 0) AS oldest_xmin_age
        FROM pg_stat_activity
        WHERE pid <> pg_backend_pid()
      metrics:
        - oldest_seconds: {usage: GAUGE, description: "Age of the oldest open transaction of a client, in seconds"}
        - oldest_idle_seconds: {usage: GAUGE, description: "Longest time a client has been idle inside a transaction, in seconds"}
        - oldest_prepared_seconds: {usage: GAUGE, description: "Age of the oldest prepared transaction, in seconds"}
        - oldest_xmin_age: {usage: GAUGE, description: "Transactions since the oldest snapshot in use: dead rows younger than that cannot be removed"}

    # Sessions that wait for a lock somebody else holds.
    sos_pg_lock_waits:
      master: true
      query: |
        SELECT count(DISTINCT pid) AS sessions, COALESCE(max(EXTRACT(EPOCH FROM now() - waitstart)), 0) AS oldest_seconds
        FROM pg_locks
        WHERE NOT granted
      metrics:
        - sessions: {usage: GAUGE, description: "Sessions that wait for a lock"}
        - oldest_seconds: {usage: GAUGE, description: "Longest such wait, in seconds"}

    # WAL archiving (all 0 while archive_mode is off).
    sos_pg_archive:
      master: true
      query: |
        SELECT CASE WHEN current_setting('archive_mode') = 'off' THEN 0 ELSE 1 END AS enabled,
               CASE WHEN current_setting('archive_mode') <> 'off' AND last_failed_time > COALESCE(last_archived_time, '-infinity') THEN 1 ELSE 0 END AS failing,
               CASE WHEN current_setting('archive_mode') = 'off' THEN 0 ELSE (SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready') END AS pending_segments
        FROM pg_stat_archiver
      metrics:
        - enabled: {usage: GAUGE, description: "1 if archive_mode is on"}
        - failing: {usage: GAUGE, description: "1 if the last attempt to archive a segment failed"}
        - pending_segments: {usage: GAUGE, description: "WAL segments that wait to be archived"}

    # Per database: distance to transaction id wraparound, and pages whose checksum was wrong.
    sos_pg_database:
      master: true
      query: |
        SELECT d.datname, age(d.datfrozenxid) AS xid_age, mxid_age(d.datminmxid) AS mxid_age, COALESCE(s.checksum_failures, 0) AS checksum_failures
        FROM pg_database AS d
        LEFT JOIN pg_stat_database AS s ON s.datid = d.oid
      metrics:
        - datname: {usage: LABEL, description: "Name of the database"}
        - xid_age: {usage: GAUGE, description: "Transactions since the oldest unfrozen row; writes stop near 2^31"}
        - mxid_age: {usage: GAUGE, description: "Multixacts since the oldest unfrozen one; writes stop near 2^31"}
        - checksum_failures: {usage: COUNTER, description: "Pages read from disk with a wrong checksum: damaged data"}

    # Table statistics (scans, tuples, vacuum, analyze) of every database. At most the 300 largest tables of a database, so that thousands of
    # partitions cannot flood Prometheus. The size comes from pg_class, as of the last vacuum or analyze: pg_table_size() would wait for locks.
    sos_pg_table:
      cache_seconds: 60
      query: |
        SELECT current_database() AS datname, t.schemaname, t.relname,
               seq_scan, seq_tup_read, COALESCE(idx_scan, 0) AS idx_scan, COALESCE(idx_tup_fetch, 0) AS idx_tup_fetch,
               n_tup_ins, n_tup_upd, n_tup_del, n_tup_hot_upd, n_live_tup, n_dead_tup, n_mod_since_analyze, n_ins_since_vacuum,
               vacuum_count, autovacuum_count, analyze_count, autoanalyze_count,
               COALESCE(EXTRACT(EPOCH FROM GREATEST(last_vacuum, last_autovacuum)), 0) AS last_vacuum_seconds,
               COALESCE(EXTRACT(EPOCH FROM GREATEST(last_analyze, last_autoanalyze)), 0) AS last_analyze_seconds,
               size.bytes AS size_estimate_bytes
        FROM pg_stat_user_tables AS t
        JOIN (
          SELECT whole, sum(GREATEST(c.relpages, 0)::bigint) * current_setting('block_size')::bigint AS bytes
          FROM (
            SELECT oid AS whole, oid AS part FROM pg_class
            UNION ALL SELECT oid, reltoastrelid FROM pg_class
            UNION ALL SELECT indrelid, indexrelid FROM pg_index
          ) AS parts
          JOIN pg_class AS c ON c.oid = part
          GROUP BY whole
        ) AS size ON whole = t.relid
        ORDER BY size.bytes DESC, t.schemaname, t.relname
        LIMIT 300
      metrics:
        - datname: {usage: LABEL, description: "Name of the database"}
        - schemaname: {usage: LABEL, description: "Name of the schema"}
        - relname: {usage: LABEL, description: "Name of the table"}
        - seq_scan: {usage: COUNTER, description: "Sequential scans"}
        - seq_tup_read: {usage: COUNTER, description: "Live rows read by sequential scans"}
        - idx_scan: {usage: COUNTER, description: "Index scans"}
        - idx_tup_fetch: {usage: COUNTER, description: "Live rows read by index scans"}
        - n_tup_ins: {usage: COUNTER, description: "Rows inserted"}
        - n_tup_upd: {usage: COUNTER, description: "Rows updated"}
        - n_tup_del: {usage: COUNTER, description: "Rows deleted"}
        - n_tup_hot_upd: {usage: COUNTER, description: "Rows updated without touching an index"}
        - n_live_tup: {usage: GAUGE, description: "Live rows, estimated"}
        - n_dead_tup: {usage: GAUGE, description: "Dead rows, estimated"}
        - n_mod_since_analyze: {usage: GAUGE, description: "Rows changed since the last analyze, estimated"}
        - n_ins_since_vacuum: {usage: GAUGE, description: "Rows inserted since the last vacuum, estimated"}
        - vacuum_count: {usage: COUNTER, description: "Vacuums by hand"}
        - autovacuum_count: {usage: COUNTER, description: "Vacuums by autovacuum"}
        - analyze_count: {usage: COUNTER, description: "Analyzes by hand"}
        - autoanalyze_count: {usage: COUNTER, description: "Analyzes by autovacuum"}
        - last_vacuum_seconds: {usage: GAUGE, description: "Last vacuum of any kind, Unix time; 0 if never"}
        - last_analyze_seconds: {usage: GAUGE, description: "Last analyze of any kind, Unix time; 0 if never"}
        - size_estimate_bytes: {usage: GAUGE, description: "Table with its indexes and TOAST, in bytes, as of the last vacuum or analyze"}

    # Indexes that a failed CREATE INDEX CONCURRENTLY left behind: they cost every write and serve no query.
    sos_pg_index:
      cache_seconds: 60
      query: |
        SELECT current_database() AS datname, count(*) FILTER (WHERE NOT indisvalid) AS invalid FROM pg_index
      metrics:
        - datname: {usage: LABEL, description: "Name of the database"}
        - invalid: {usage: GAUGE, description: "Invalid indexes in this database; for a moment also those being built"}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: postgres
  namespace: sos-app
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: postgres
  namespace: sos-app
rules:
  - apiGroups:
      - ""
    resources:
      - configmaps
    verbs:
      - create
      - list
      - watch
  - apiGroups:
      - ""
    resourceNames:
      - postgres-patroni-config
      - postgres-patroni-failover
      - postgres-patroni-leader
      - postgres-patroni-sync
    resources:
      - configmaps
    verbs:
      - get
      - patch
  - apiGroups:
      - ""
    resources:
      - pods
    verbs:
      - list
      - watch
  - apiGroups:
      - ""
    resourceNames:
      - postgres-0
      - postgres-1
      - postgres-2
      - postgres-3
      - postgres-4
      - postgres-5
      - postgres-6
      - postgres-7
      - postgres-8
    resources:
      - pods
    verbs:
      - get
      - patch
  - apiGroups:
      - ""
    resourceNames:
      - postgres-0
      - postgres-1
      - postgres-2
      - postgres-3
      - postgres-4
      - postgres-5
      - postgres-6
      - postgres-7
      - postgres-8
    resources:
      - pods/eviction
    verbs:
      - create
  - apiGroups:
      - apps
    resourceNames:
      - postgres
    resources:
      - statefulsets
    verbs:
      - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: postgres
  namespace: sos-app
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: postgres
subjects:
  - kind: ServiceAccount
    name: postgres
    namespace: sos-app
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: postgres
  namespace: sos-app
spec:
  egress:
    - ports:
        - port: 5432
          protocol: TCP
        - port: 8008
          protocol: TCP
      to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: postgres
              app.kubernetes.io/name: postgres
    - ports:
        - port: 53
          protocol: TCP
        - port: 53
          protocol: UDP
        - port: 5353
          protocol: TCP
        - port: 5353
          protocol: UDP
    - ports:
        - port: 443
          protocol: TCP
        - port: 6443
          protocol: TCP
        - port: 6444
          protocol: TCP
        - port: 8443
          protocol: TCP
        - port: 16443
          protocol: TCP
  ingress:
    - from:
        - podSelector: {}
      ports:
        - port: 5432
          protocol: TCP
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: postgres
              app.kubernetes.io/name: postgres
      ports:
        - port: 8008
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: postgres
      app.kubernetes.io/name: postgres
  policyTypes:
    - Ingress
    - Egress
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: postgres-headless
  namespace: sos-app
spec:
  ports:
    - name: postgres
      port: 5432
      protocol: TCP
      targetPort: postgres
  selector:
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: postgres-service
  namespace: sos-app
spec:
  ports:
    - name: postgres
      port: 5432
      protocol: TCP
      targetPort: postgres
  selector:
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/component: database
    role: primary
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: postgres-readonly-service
  namespace: sos-app
spec:
  ports:
    - name: postgres
      port: 5432
      protocol: TCP
      targetPort: postgres
  selector:
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/component: database
    role: replica
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: postgres
  namespace: sos-app
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: postgres
      app.kubernetes.io/name: postgres
  serviceName: postgres-headless
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: postgres
        sos-constructs/agent-digest: sha256:1159048b05fda277e226f6327f870fb7699ee6bbc1ad30409d7c50047a93fd89
        sos-constructs/restart-checksum: c0b5408ddfef03b1b9e2629a829fbf5482c91a4fb3b0b5e8a09931f85bbc433b
      labels:
        app.kubernetes.io/instance: postgres
        app.kubernetes.io/name: postgres
        app.kubernetes.io/component: database
        app.kubernetes.io/part-of: sos-app
        patroni-scope: postgres-patroni
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/instance: postgres
                    app.kubernetes.io/name: postgres
                topologyKey: kubernetes.io/hostname
              weight: 100
      automountServiceAccountToken: false
      containers:
        - image: ghcr.io/zalando/spilo-17:4.0-p3
          imagePullPolicy: IfNotPresent
          name: postgres
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          command:
            - python3
            - -m
            - agent.entry
            - patroni
            - /run/sos/patroni.yml
          env:
            - name: HOME
              value: /tmp
            - name: LANG
              value: en_US.UTF-8
            - name: PATRONICTL_CONFIG_FILE
              value: /run/sos/patroni.yml
            - name: PGHOST
              value: /var/run/postgresql
            - name: PGUSER
              value: postgres
            - name: PYTHONDONTWRITEBYTECODE
              value: "1"
            - name: PYTHONPATH
              value: /opt/sos
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - cd /opt/sos && exec python3 -B -m agent leave /run/sos/patroni.yml
          ports:
            - containerPort: 5432
              name: postgres
              protocol: TCP
            - containerPort: 8008
              name: patroni
              protocol: TCP
          resources:
            limits:
              cpu: "2"
              memory: 4Gi
            requests:
              cpu: 500m
              memory: 1Gi
          volumeMounts:
            - mountPath: /opt/sos
              name: agent
              readOnly: true
            - mountPath: /etc/sos/config
              name: config
              readOnly: true
            - mountPath: /etc/passwd
              name: config
              readOnly: true
              subPath: passwd
            - mountPath: /pgdata
              name: data
            - mountPath: /run/sos
              name: runtime
            - mountPath: /dev/shm
              name: shm
            - mountPath: /var/run/postgresql
              name: socket
            - mountPath: /tmp
              name: tmp
            - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              name: token
              readOnly: true
          livenessProbe:
            httpGet:
              path: /liveness
              port: patroni
              scheme: HTTPS
            failureThreshold: 20
            periodSeconds: 3
            timeoutSeconds: 2
          readinessProbe:
            httpGet:
              path: /readiness
              port: patroni
              scheme: HTTPS
            failureThreshold: 7
            periodSeconds: 3
            timeoutSeconds: 2
          startupProbe:
            httpGet:
              path: /liveness
              port: patroni
              scheme: HTTPS
            failureThreshold: 40
            periodSeconds: 3
            timeoutSeconds: 2
        - name: postgres-exporter
          image: quay.io/prometheuscommunity/postgres-exporter:v0.19.1
          imagePullPolicy: IfNotPresent
          args:
            - --web.listen-address=:9187
            - --extend.query-path=/etc/postgres-exporter/queries.yaml
            - --auto-discover-databases
            - --collection-timeout=8s
            - --log.format=json
          env:
            - name: DATA_SOURCE_NAME
              value: user=monitoring host=/var/run/postgresql dbname=postgres sslmode=disable application_name=postgres-exporter statement_timeout=5000 default_transaction_read_only=on search_path=pg_catalog local_preload_libraries='' connect_timeout=2
          ports:
            - name: metrics
              containerPort: 9187
              protocol: TCP
          livenessProbe:
            httpGet:
              path: /
              port: metrics
            periodSeconds: 30
            timeoutSeconds: 5
            failureThreshold: 3
          resources:
            limits:
              cpu: 200m
              memory: 256Mi
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
            runAsGroup: 65534
            runAsNonRoot: true
            runAsUser: 65534
            seccompProfile:
              type: RuntimeDefault
          volumeMounts:
            - name: socket
              mountPath: /var/run/postgresql
              readOnly: true
            - name: exporter-config
              mountPath: /etc/postgres-exporter
              readOnly: true
        - image: ghcr.io/zalando/spilo-17:4.0-p3
          imagePullPolicy: IfNotPresent
          name: agent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          command:
            - python3
            - -m
            - agent
            - run
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: status.podIP
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.namespace
            - name: PYTHONDONTWRITEBYTECODE
              value: "1"
            - name: PYTHONPATH
              value: /opt/sos
            - name: SOS_AGENT_DIGEST
              value: sha256:1159048b05fda277e226f6327f870fb7699ee6bbc1ad30409d7c50047a93fd89
            - name: SOS_AGENT_PORT
              value: "8009"
            - name: SOS_CERTIFICATES_DIR
              value: /etc/sos/tls
            - name: SOS_CONFIG_DIR
              value: /etc/sos/config
            - name: SOS_CREDENTIALS_DIR
              value: /etc/sos/credentials
            - name: SOS_RUNTIME_DIR
              value: /run/sos
            - name: SOS_SOCKET_DIR
              value: /var/run/postgresql
            - name: SOS_STATE_DIR
              value: /var/lib/sos-agent
          resources:
            limits:
              cpu: "1"
              memory: 128Mi
            requests:
              cpu: 20m
              memory: 48Mi
          volumeMounts:
            - mountPath: /etc/sos/config
              name: config
              readOnly: true
            - mountPath: /etc/passwd
              name: config
              readOnly: true
              subPath: passwd
            - mountPath: /etc/sos/tls
              name: certificates
              readOnly: true
            - mountPath: /etc/sos/credentials
              name: credentials
              readOnly: true
            - mountPath: /run/sos
              name: runtime
            - mountPath: /var/run/postgresql
              name: socket
            - mountPath: /opt/sos
              name: agent
              readOnly: true
            - mountPath: /var/lib/sos-agent
              name: data
              subPath: agent
            - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              name: token
              readOnly: true
          livenessProbe:
            httpGet:
              path: /health
              port: agent
              scheme: HTTP
            failureThreshold: 3
            periodSeconds: 30
            timeoutSeconds: 5
          ports:
            - containerPort: 8009
              name: agent
              protocol: TCP
      enableServiceLinks: false
      initContainers:
        - image: ghcr.io/zalando/spilo-17:4.0-p3
          imagePullPolicy: IfNotPresent
          name: render
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          command:
            - python3
            - -c
            - |
              """Unpack the agent's code, if it is the code that this pod was made for, and run it."""

              import compileall
              import hashlib
              import io
              import json
              import os
              import sys
              import zipfile
              from datetime import datetime, timezone

              archive, folder, *command = sys.argv[1:]
              with open(archive, "rb") as file:
                  data = file.read()
              found, wanted = f"sha256:{hashlib.sha256(data).hexdigest()}", os.environ["SOS_AGENT_DIGEST"]
              if found != wanted:
                  message = f"the agent's code in {archive} has the digest {found}, and this pod was made for {wanted}: apply the manifests of one version"
                  now = datetime.now(timezone.utc).isoformat(timespec="milliseconds")
                  print(json.dumps({"time": now, "level": "error", "step": "unpack", "message": message}))
                  sys.exit(1)
              zipfile.ZipFile(io.BytesIO(data)).extractall(folder)
              compileall.compile_dir(folder, quiet=1)
              os.execv(sys.executable, [sys.executable, "-m", *command])
            - /etc/sos/agent/agent.zip
            - /opt/sos
            - agent
            - render
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: status.podIP
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.namespace
            - name: PYTHONDONTWRITEBYTECODE
              value: "1"
            - name: PYTHONPATH
              value: /opt/sos
            - name: SOS_AGENT_DIGEST
              value: sha256:1159048b05fda277e226f6327f870fb7699ee6bbc1ad30409d7c50047a93fd89
            - name: SOS_AGENT_PORT
              value: "8009"
            - name: SOS_CERTIFICATES_DIR
              value: /etc/sos/tls
            - name: SOS_CONFIG_DIR
              value: /etc/sos/config
            - name: SOS_CREDENTIALS_DIR
              value: /etc/sos/credentials
            - name: SOS_RUNTIME_DIR
              value: /run/sos
            - name: SOS_SOCKET_DIR
              value: /var/run/postgresql
            - name: SOS_STATE_DIR
              value: /var/lib/sos-agent
          resources:
            limits:
              cpu: "1"
              memory: 128Mi
            requests:
              cpu: 20m
              memory: 48Mi
          volumeMounts:
            - mountPath: /etc/sos/config
              name: config
              readOnly: true
            - mountPath: /etc/passwd
              name: config
              readOnly: true
              subPath: passwd
            - mountPath: /etc/sos/tls
              name: certificates
              readOnly: true
            - mountPath: /etc/sos/credentials
              name: credentials
              readOnly: true
            - mountPath: /run/sos
              name: runtime
            - mountPath: /var/run/postgresql
              name: socket
            - mountPath: /opt/sos
              name: agent
            - mountPath: /etc/sos/agent
              name: agent-archive
              readOnly: true
            - mountPath: /var/lib/sos-agent
              name: data
              subPath: agent
          terminationMessagePolicy: FallbackToLogsOnError
      securityContext:
        fsGroup: 103
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 103
        runAsNonRoot: true
        runAsUser: 101
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: postgres
      terminationGracePeriodSeconds: 300
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: postgres
              app.kubernetes.io/name: postgres
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir:
            sizeLimit: 8Mi
          name: agent
        - configMap:
            defaultMode: 292
            name: postgres-agent-1159048b05
          name: agent-archive
        - configMap:
            defaultMode: 292
            name: postgres-config
          name: config
        - name: certificates
          secret:
            defaultMode: 288
            secretName: postgres-tls
        - name: credentials
          secret:
            secretName: postgres-credentials
            defaultMode: 288
        - configMap:
            defaultMode: 292
            name: postgres-exporter-config
          name: exporter-config
        - emptyDir:
            medium: Memory
            sizeLimit: 1Mi
          name: runtime
        - emptyDir:
            medium: Memory
            sizeLimit: 256Mi
          name: shm
        - emptyDir:
            sizeLimit: 1Mi
          name: socket
        - emptyDir:
            sizeLimit: 1Gi
          name: tmp
        - name: token
          projected:
            defaultMode: 288
            sources:
              - serviceAccountToken:
                  expirationSeconds: 3607
                  path: token
              - configMap:
                  items:
                    - key: ca.crt
                      path: ca.crt
                  name: kube-root-ca.crt
              - downwardAPI:
                  items:
                    - fieldRef:
                        apiVersion: v1
                        fieldPath: metadata.namespace
                      path: namespace
      priorityClassName: sos-app-high
  updateStrategy:
    type: OnDelete
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        labels:
          app.kubernetes.io/instance: postgres
          app.kubernetes.io/name: postgres
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 50Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: postgres
  namespace: sos-app
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: postgres
      app.kubernetes.io/name: postgres
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-config
  namespace: sos-app
data:
  redis.json: |
    {
      "instances": 3,
      "labels": {
        "app.kubernetes.io/instance": "redis",
        "app.kubernetes.io/name": "redis"
      },
      "password_key": "redis-password",
      "persistent": true,
      "replication_password_key": "redis-replication-password",
      "sentinel": {
        "down-after-milliseconds": "1000",
        "failover-timeout": "5000",
        "parallel-syncs": "7"
      },
      "settings": {
        "appendfsync": "everysec",
        "appendonly": "yes",
        "client-output-buffer-limit": "normal 0 0 0 replica 134217728 67108864 60 pubsub 67108864 16777216 60",
        "maxmemory": "536870912",
        "maxmemory-clients": "268435456",
        "maxmemory-policy": "allkeys-lru",
        "min-io-threads-avoid-copy-reply": "0",
        "min-replicas-max-lag": "2",
        "min-replicas-to-write": "1",
        "min-string-size-avoid-copy-reply": "0",
        "min-string-size-avoid-copy-reply-threaded": "0",
        "repl-backlog-size": "16777216",
        "repl-diskless-sync-delay": "1",
        "save": "",
        "tcp-keepalive": "60"
      },
      "start_settings": {}
    }
  start.sh: |
    #!/bin/sh
    # start.sh FOLDER PROGRAM: start a program when the agent has written its configuration, and not before.
    # Only the agent knows who leads. A server that started by itself with an empty volume could lead, and its replicas would copy the emptiness.
    set -eu
    folder=$1 program=$2
    trap 'exit 0' TERM
    mkdir -p "$folder"
    rm -f "$folder/ready" "$folder/leaving" "$folder/left" "$folder/socket"
    read -r start </proc/sys/kernel/random/uuid
    printf %s "$start" >"$folder/asks"
    go=
    until [ "$go" = "$start" ]; do
      sleep 0.2
      read -r go 2>/dev/null <"$folder/go" || :
    done
    # Valkey leaves the copy behind that it was receiving when it was killed. A few of them fill the volume.
    rm -f "$(sed -n 's/^dir //p' "$folder/conf")"/temp-*
    exec "$program" "$folder/conf"
  stay.sh: |
    #!/bin/sh
    # stay.sh FOLDER: before Sentinel's container stops, let the server in FOLDER hand over. It needs the votes of a majority, and another Sentinel may be gone.
    sleep 3
    while [ -e "$1/leaving" ] && [ ! -e "$1/left" ]; do
      sleep 0.1
    done
  stop.sh: |
    #!/bin/sh
    # stop.sh FOLDER SECONDS: before the server's container stops, let the agent hand over.
    : >"$1/leaving"
    tenths=$(($2 * 10))
    until [ -e "$1/left" ] || [ "$tenths" -le 0 ]; do
      sleep 0.1
      tenths=$((tenths - 1))
    done
    : >"$1/left"
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    argocd.argoproj.io/sync-options: PruneLast=true
    sos-constructs/agent-digest: sha256:4d4a15a6730511d10b772ec6589430ece2e43a490e27c1d801e1471e1820635a
    sos-constructs/version: 0.1.0
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-agent-4d4a15a673
  namespace: sos-app
immutable: true
binaryData:
  agent.zip: UEsDBBQAAAAIAAAAIQCd5Tp3CAAAAAsAAAARAAAAYWdlbnQvX19pbml0X18ucHkrSCwu5oIAAFBLAwQUAAAACAAAACEA1rSxaCoGAAC6EAAAEQAAAGFnZW50L19fbWFpbl9fLnB5pVdbb9s2FH7Xr+D0RHeqlrRvwjTAqJXAmGMHtrs8GIGgSJQjWCYNio6btf3vO4cXSY6drFvzEpPnwnM/nzyvlGJL0rTcq71kaUqq7U5IRTLOhcpUJXjjefZONO5XU615Vren55agHiXLioqv24tqy8wb5Z7nSoi6cU/sMqkq0KKpu0w91tWDo93C0TOURjRpDmYouc9VE8o9R51hzkC6rPJMsVZjWclGpT3Kmxo2+weWZrvKSVc83YniTZFarB33n1wceCKlkAGB638REzsnN54uk/lfw0lA5nvOGUhvGNu9Kb5lSlZ56+WNOQYQpDULSMPk09uOPol6v2VOnPE6k+u3JQ5Cbtr37vBgk9EPu6PPGWcHl8ewYDnoZ4Wjjuw5IFeiLphEu12Uwzp7YF1BTPTJkrZs+8CkI80O3N7vwOm2SAunSLKmjfCk4gxeyZqNI4q6hpJs7TVHS2yYUnBqjRhOF3fJfJF2eVpYjoDcZSp/xJSVAiKo0ow3B/DI8xbL4XS0WI4nExKTyw8X4YXnXQ3nyV0ymaSL5NMMqED5iPfe6PNynOARDPibcTCAfvWNu35AfBMT//sAWL2ClWSbVZxCyiCHXDURqatGrSBj9wPy/g+oWhV5HoG/qiQtF4HuBRKhKx8szjf+fUBWPqTXB6mMFx3nKrq8J7/EQK14Kfz7SOvCv50E3dTfNxDxiOye1aPgH8n7LYEzV0Tr/QYqv6EgWYGby/Fseg8+lFXNYpgKYaMg43LQqpQMpgwnH/QFNBsEAYqBiiZk/KmSgq/829konQ5vErT43P3idvjpLHF8C75pxaUpNFBuS462BkCtl9U6xvFy9OpitkghS1fj63Q0noOioBOB4gV/YVI1r8jNk1EyXY6Hk8WJsG2o84LzzyB1k5wIFZnKzkuMhsvhqYG9SfiKhcl8Ob4afxouE2ciVst5GpZNp4BALTIyFZyZBwenpRZj8dgqi16mWt9Tm5HXhHVdRv2gUSiOwCUywCI/cWp4DUFPb2fzJbhzUmIX+gJGNFQBDI8jfYbZlPc7GBMU2Nq5Fep5KvWd+Rk2It8wNQgI9cfTqxkU+LuufS4jeN1obJ82fXvkeuRq8UXTKvncOQ6RseyhqpvuXhf1y91Ge6yd+27cHoecfcnZrr+zYDoShj+6R2CJUV/f4RQy+YTtoiTVl6chvjzntM1dhH3dBjzqZj/O2Aj913HAurKBOJ+qwExzal/HlQ1cZlMjY8izLYz+LIdFiI0m9iqGKTswOtEgk8MU1wbd6UmGa7P3uvMKDNBcOJOQ2fc7j2HRYEEELVNHwlOosg2jHU0T3daO3cKmPVOMfKMAF8QdaAqTJ6gpaokaY4XmH7Wnxfga1tINQI5s+1BkJOV73BsBSUsJkYi0StxpLmL6Tbp1kAHDj0nNaoA+pWIy7laXEeiMWepfVCFaUDGilAAbt4lpt61axdguAHM20CWbg+b66h+ySvmRJj1COnFJq+8BjDe2FTxeyj0bwIYAFEj/w9MMQ9T0nzahMO8YaogrkvHjvj6Y5W0bG8YyZ7VrbbD6YvCzllk00DfNQlx6jBd0tLrKDk4wx/8xpY2y9vNnfbEgpOeKAWemC1zEsR1NTQ1c8l99FhKyw2ZYtZ1j8C/1HQLzO6hFXwQIKueZ53EXnzNKTEb9FqWhjh8StfAQJC0yPHXyh/QYmO13khZpUxOm0se9/v6rm1rffdM13eJRQuJosKrvvbdWgg5nWAF6hAhfBK0RvQWBDhlobhzq6Wnz2sfzZ5w0qTNfA7H5EGinbh+BhVBAtLeVR+PrZLHEPeKDVgN4jS69ZTTSBKIGkvhDFwor4GcuChb/mGJr3COATQ139ejDmUNb+7t4bQUgMYaA04WhqNYwj2g3yaFJdVgRAOnwHi9gvIJPiT0vunFqtXY6XFgNX3evQ/hSWleWZkkbxlJRln3UYewc2L3acpjrSH8hv9yhCDZrXCj6q1FAUASvcjogv5KXXyO92J1w/24VQTyofY/8Bh8mLHvCPhmE7AvMV+hM/SWBoT/iKlWPpZcC/U5Tw5ihF+ElOgbFnaZYS2mKQNBPU/zWSVPfCOEXBOhRVH8B4Qna6ckgLu8fUEsDBBQAAAAIAAAAIQCiWW/IdAEAAPsCAAAUAAAAYWdlbnQvY2VydGlmaWNhdGUucHltUctqwzAQvOsrRE42uPoAQ3spPgRKEuw0lxCELK9bEVkKkhxTSv+9kh+x02YveuxoZmeEUG10gymtW9caoBSL5qKNw0wp7ZgTWlk0YLiWEnh/Q1jJJ+Ark5KVEkaU1ZZyD3Gm5c4S0yonGiAcjBO14MyBnV6u1buFBO8k42ATvJd2569HHlIBl8xANaF323yf4CLb7Neb7I2G44hsoCnBTLhtpxAqsvyQ5QV+xt+rA5Nn+Fqlk0AUnsYJXhXgZ1MgF607+vgHIeSHsBbnoKBjMkV9YV8V1D41oYSjNLIg6wTrTqVBPsGX3lJ6s2Y/dZfekjoea6mZS3C/nBK80QpOMX566Xdpzx8q0BKqA+OwFYq2IbLhFFi9w77fZxkNuvEguJyTe+lxzoXO5GXWGgSIY2eI4j+9wBndwRafSkr4EMreD3oHAFXZmVLUsztyFdCRsLFgrv4nmaoedTttqjmcf0P7MCuoovHr48fOuG58SEJ5d79QSwMEFAAAAAgAAAAhANiSt2jgBAAAMA0AABYAAABhZ2VudC9jb25maWd1cmF0aW9uLnB5pVZtT+M4EP6eX2FZOpGUNMBJp5MqcRKCIlW7Cwj6ZVWqyCQO9eLEOdtZQBz//WYcJ01LgXvJlyTjeZ9nZhwEhVYlSdOisY3maUpEWSttCasqZZkVqjJB4GkrZlZS3HW/mrfCmZKSZ441YXdZp2FmuWZ3ksfkG6trUd233DWzqKTjuoLfoD0xyqQZKLG6yaxJdFNZUfIk49qKQmTM8hSFO8nTk5icTq/ns/PZ6cl8GpMv0+//VJHpzUuWceMdSHKeSaZ53p9eXs9jcjO9mM8upl/T9vfMM8XkXMmcaxOTK5V7DT8Ff+ykv/HyjusguLk8/TKdk2NCjcoeuKXB1fXs8no2/w60o8PDILiefr08OUtvpqeXF2c3QP0taJ+cF8Rw/ZPrsFb5BA3FpPNyMnClaF2ZrH1qKROX4JiMHEGqR2CBvMRQBmMelc79r+Ysh6M7pSSYn+uGR2T8B55NvCsBgUdzQElFUsufbOgo+Cz6L3xGqRTG8sqEbb5aR3oXEytNFG9IhDQXmq45cmbZG5Zai5Lp5wbSAaxU81piKQF19D1e1tgVXYf6hs3rGCPWmyrjY1Eju8oTlueaG/RzM7Rw0UupgvY5jR1SonigE1xQWthnYDqMlkQUHS/h0nCyWG55M+qqmhhuLXSLSYTlpQnf57NM2/QT7nDhbLvyesshhXbkVa4qid7RStFo6M1y/dnbwqz3yqMemNBXFZf/H5q+XhPfMghHl0UQ6qbIAqC4jAmvVbaaEFHZLQhvwRX9rFjJAcxYTwHDgEnp4PIfgLw1Af4tordhFNIudZj/8lnk8PbDNTErdhQW9AXdxghMDRPq9aD/f6UJrzKVcygHgbrkhdKGZw2C7ficQYmjZMWfcnHPjQ2jN44NTX8E/Peluu8xFuCj/tqIUlXCKswJBtGXvDMY+1n7Z6N0U4Y98FzhwEPzSSDQ6WM/Glr96+PPBX0c3rHd0YzCDUFVI5Q6mZ9M4sCESvQHjgQ4JYO+bqW7Tv3QL1hfhbgfO7j3rrm/j8UareG3l3Nvsk+OPo6GPlTqsRr7ruvtbdSmDc+TMLCuRz8ZHY/MZiuu050jxJe7r7LrbNfK8J5s7JyehxwckF8xJq+j71Jcun40bE4Y6M+J3/TkL3Khqna5odzCNjUMF3X3A24wMUmSZLmcOLMwNUGOCOMEJn1gaAXUvScMAwcmLDK5jtI2WjpRnL1bSpB1e3G1codvigyujIdKd53j/WZcCMmpCznBz3BwQ4p2Sj3w5zdCcJPazQyLbbeVk938rr0yKQBqpts1u/iG2xzYnrmh7+lTwCwVy8dQaLgZMcTv5v1pCMghghYjl/bYXRCUhZrxfFzCJO09g5OmEk/+mtbBiByQ9gq3xVBzXaLo74eHsEE7NLqNIqGxhstrB1Dc8Ma16G/HC3cPwy23XmXofMly3GILSmjyQ4kqRMYQGxTcGYUptBDEESKxHUNto/bzx30Y2PCO3Db2qCXisfN0I030tuosjdA4WikoOkte3AIiL7qR3LzSgUZHQX0uqH7EgdV9p7DLjvfW2d/e277rNE+KRsoS50ao6eL2MZn8crBPxst96ucqXhCSk5vT2Sxa95R33zG0LWcyVsNl/rilJQgymAEhvb3Fst3CQ6Oeukf3YrIHpL1omI1ij754Ra90L/gbUEsDBBQAAAAIAAAAIQCAHHRsjgYAABsXAAAPAAAAYWdlbnQvZGVjaWRlLnB5nVjbbts4EH3XV7B5kgrVTVvsixEHmzYuWqCbFLW3xSIwBMaiayEyaYhU0uxi/31neJFIUc5l8xKLHA7P3M6MlCSbRuxIUWxa1TasKEi124tGEcq5UFRVgsvEyKxFXbO1XpnQ67UT/KxYQ5VojFBJFV3XVEomnUC3ZCTU/b7iP93mnxz02QsmtxW7cxt/sN01a3KyYM0t/v8Oe0nycf5jvliSGXmXJIvl2V+LYjH/cHlxvoClt5PjJEk+nV2cF5ff59+8nTe/4db8y/zD8vPlhX/kGDfO3i/mF0tv+Z1e/nT55dxb1DrOvn69/HyxnJ+j1uNjvDD5vTMwBTP+Zny2bFqWJXqJLBRtlDFiCsIE/jbgSHEnp0SqBvQcHT1VCVcVZ7VTs2+qHW3up9ZVT1Ai9r0OrQGD8tixjxptdClgf/Toe7YWOzbHrKHXNXvGpV8YLZ8h/ony8tLzsNo2ov25fbJrzuTNN7avqzWVz7j1vBH7/3FsSW/Yj6ZSTD7PIbfMmbcFc1lZCLSYXAtRw/rZWkEu6XK68nIuD3MnD7Igt8HNh5HKdQDyzq+576E8MDz37MkNzBXAKdmG0LWSKdb0VFdvRl6ddmxxBXhXU2OOuOO5S6ycSI0bbMGTE72nf3UCbn1iJLWKamOWa7hfs4skQF/kQnCbdfh3X7G6JIbvUJBpcHlwMgvUUXkjgQlLh+4hvZ7TUys+oWXZMCmNUlZHaotKFnS/FxVXrPTRoET20A0dTusu1IbIzCNaU0bIEfXBa+3BpuXRvZgLT7/QLlS8kPd8PZRjIRn0lwwycPQ+Z4v/+8UM86czq4G0pOuBVV12RaaZ/B+PV3i3xb+nrXSF26vxqiN94HDkpMYeKmRVQ012VqxbVYjNRhsRYfarb/Q2nUFbFPXSVe+kUcRE44mfkqDnwR6CaXlZyX3rUiWLAPUEYOH4hSYt15izlhniBDQUAQHDHNfdRdMFkptliYbBgMKNAJlZemgga5pyYhY72zm7Y1JN2F6st0NRvejB8F3t8VR8Ma6khnvUljUy61Kb8vt0pxuNpST0nF24gzuh4btnUnHi6/CABJnbucMMDt0UNOj5PtTENocuF0yE+2DtIAxAq1ceMuuiEXzmUaI23xI02T/vqnDW07UrolV3sXVgHJpTsqO/0ivLv2WBGZOTlwh0lQVBNwbZwQlrflCxUew9YANRz+WDzI7D73yKtkrw3T/Wdk53bPpYiMdd+G8ydMldpTjTA/PJzNw0uWH3UEvaKFrX6WOu7jJRC5aivVZSI9LQAI/RekvrFmu0y7qgNg83aW/uy43K2aGWjLsuCwedZzrIh6DROiQFNr4Dfc9idVTe99QuM72UPomLvs+RiDVcimBch4ThN50gEHEWxsD7WSvtvN6PHn2VrwWHUiWbWlB1KAQ1VVi/VhjJeviqE7i0n5B6w0dyqMdsh+aeIg7z1pAWhn0mZENvtycF0KANgitw003s3X4wfoC/vJl39pHWkmWdaD9Yoc281YBPiH1XhAt6lwXvjGOXuYk3tYCujldepjnEQwe74Qo7pvFQYbhqvIPHFplR3yZIrGG8MXXRDILbkYJzihNj4DR82fT4B8kliFUwtoU7jnx7Rn1SfngpaEVfhHid2VtRl/IRHh6a9GIsj61tOkn0IlY1chZnv1SaHs7tmLCdK129hM0ly3XUuxHM3vMAJgxzNFOYY5rC8ZfvMX/BD8BoA4j768mMBL3VudqOXjIgoZfA7RTnsSk4RMGoAa6opAL6Mu+YozQFc5oNTx8kzAD2MIvEno4HJ1opO0N41a25ArSYO0QzMnvpGfqGg6cKWthIhSLZAJJWlqE2GMJT+4S9WLuDvH5N3kaRdHXUcpwLYhRjN/TjmaGjE5JG36RgW+vUxTr4MIUE5AF0+LTocTYGUS9hxBvKbyzCYHZU7b5mVzreNsYKpkx4XvXq1mJfsTInW3hPwW8UYO+ANGB+lgxUhKtOPovDrCGnx3kQbNOPJYxD2/QIDx5l2dCmCIttH32yhjpz8sqNbK35EmSUYWfXnDCepCa9etiPzQWee7OrNyuTttdQiHADjrhaX05grJuhaNaF2cLvAGnHuCfoPS5ltK6H2M7mI7IQ6kM8eAbRaIQjiXMwp+1TpdDN6AuyE9J8xyViYxZsAastVWjJUZi4R1w4b+JiriGAPiAi6KFSGfHA6MGRI9cMh5UcvhF5TSJ+XejecNOR5maX7Iv3CRlWYpb8B1BLAwQUAAAACAAAACEAEr5QAp0FAAAhEAAAEQAAAGFnZW50L2RlY2xhcmVkLnB5rVdtb9s2EP6uX0FoQCHFilp0WIcZ6JAgbbcCWRI0+WZ4hCxRMRtaFEiqSZZ6v33HV701SQvMH2zzePfcK+/IKKoF3yGM6051gmCM6K7lQqGiabgqFOWNjCJH2xZyy+jGLyUpBVEyLCWzYCVnjJRGNC82pUf8q2hb2lxbnqpQRckKKYn0+4FkOequKRXnLOyXRbklFW4Fb4lQ95arLZQ2yfNcwNJuqHutzNOPm/vI0iWXuATLlOhKJXPRNYruSF4CJK1pWSiCNaYXPDn+XrFg5wUrSiKfFKsp6/lrzioicEWviVQZEqSoMAS2IsBbMEf4LHmToVtBwb7bLWfEuZMLIluP9I5zEUUX55+uMnT5/uzq49n7U6yX6C168/Ovv2Xotf6Jjv+ATaDFxTUoiaMIe+5LTcVYat0NYXrr/OrP95/wyZ/HZ34fxflnTpukjl889JKrZasdX+9Xfz8wohQR+/VBDN4JZDYyZKmINog03Y4ICFrSy6dpBJ+jUAUJ+PcPad5eiY6kkSGhC14tgQnBpyl2ZIkgsGElW9DSk4qqgthISzCUo1A6elWRGkyRqmDMlHkiCatTdPi7FlhaCf2BEu9Eg/RurtXkoi0g6UYkPozT1av1s3Z/MCmW2vbI2Q9VUdPrpa1YQwgplwOqq5gBRSsaig0q0JLRV3TGGwKZ0j+Pua6Y7D22JesE574bOFrbGIxLXtpNwiRxKMmMK7OCzhX0EsWgPE6jYIst/WcSMDomTomJoYMfxC9DB8lqZsb62y4Y01drU342W+8I/ALass+WthJj2lCFsdGdOXsg5i65xnIbP2955YHAw1KtwK1Md6I1pCYc6sThBGdiEKAy13sQIw9l7Dbl2pQ60bRRgOIVrOKwFa/HMqzYEF1RrvtaI+BrPRK3XFNZqBhJpYKoLtEGWvFIpN+civnu8ZzS0GVm8gro1/J5ecs3k1dwQPF3o4y4AWsKxgW0SdNGBnL5NVFJ7DZjyNo0VyWj4J4EEZgnUt5yUck+18NaHYTUMeIbch+vZ8lviPghOEFaposcOhV+EhrzGre8GoI7UlDhDu9UEA4ySHkmWLl2M53V4QxBlStyNzzrkuWXl6cnlj5vQf7MGlWu3fQnbNKkAt2pAdvG+IleXnw6vzo/OT/FV6eX+OT0I0ygdCqZg/3lDd5yqXTTB6APEN2ZgpxxOMdfiKD1PWbcBtu1QG2xmfTJyXGaTtuZAxi0lwqmt+stw9mVIT3bzYnPUCeJMFQTOz3v+1hQiSUvb4j22gHYoyBvqdom8ct4ZoQGSBxvhl5Z/Awlw6rI0lQnoUc3DXMsqS30wn2xuv8+54OGD4wQs284O3DrmwPYBinotVcdc50ZoN8WCrL3P8CP7lBwxgG86Jgaji7t82CQ9n1e95m5lodR5QbAJapjDrtuuvkZaltIukf/HqAXB2hxBHcVdHhUVDu4Qx223YZRuUXJwv97mFzW9mmcjRUOWsIjSk3mQOWilfdNiRZaQo8mIEB/BLwxYOjhT6Np63fgKUULckdKC4YWtKk5qIDrLApOLGS3kaWgG2KVg7kctEtWfCH6T11QxqF60MJOzK+CmGtxPDYMtk34vkJnNyfYr28oBNEv2gISGFZd49Zaf2tZJxE0tTbzNTmYV709Pek4ewO0/axg8Y8W0+P187RBwRqwITK9ZzpT7E0yQzAt+oOjupYRa1Ce596gVpAvlHdmDsQPILA/9CSbEmdtMnnYOE1GR2pubI8xeLjU3OAcGa6RgZ6TO6q9TkeXuZFj43lm3ZvcNXWrDsNM31K9rHUDVMOL2HAFfX3zHbzMEs2S+ddxrvgNafCW3CVuCPj7rAYyLpvBFCz2KQwpWU4D39s9gBu8yn56cA/1XG6L17+8CVA5aUpeETAkB3vcTTrdu0eaY9Lvs6A7jf4DUEsDBBQAAAAIAAAAIQBxtSP9SwYAALUPAAARAAAAYWdlbnQvZGVmYXVsdHMucHmFV8tu3DYU3esrCK8SIDQ0T48DdFEg7SpAF21XbWFwKGrEmBIVPmzLQf6951KP0XhmEsQINPcekfdx7kNZVjpbs4eHMobo1MMD03VrXWCiaWwQQdvGZ9nDX398/sR+YTc3N/9mQhrexr2Pe16oUkQTmFNeBVnhHWU8AYw98Fq8cKMatljuIAr6SRHeiQOXnTSK9Gy5uazSeO2iJnq2yfM3Kn1orFN83wXl2SJf7zZ32zMQmeOlaHiplSkIdwYJFRyprCm4sc/KAXIVENs2ASaEemk1bFBlSdEbje/fY40dfjtVCV/p5sA6hUDZEjeJggcXGymCKiaxU89OB8VlG4324USmG+lUrZogDC9918jpraBr5YOoW64asTc4j26GInrFXbHnrVOihqJ/Az40RX+Cgm2dVzITMVg+vw254F6/Kra9W+S73XZ9DkEoJJlzUH1EnoQ2Yq+NDh1/tY3K9gcvno7O7HVTcG8j3uKiKBwE9qiMvsPJremO4aac55k0GrdwG0MbA9/HslSOG13rADddLQzL0z9vcBlbbnfr1Wa92U6Gs23OeuKy1WqzWa9XS7ZbQZPvoBqP/xoRidPTF/nd6m692C3XAEUfoBCg+PNQBr4SruDPlWp4YZ+bFNtTHKJe+BkCWXkLaI2WAsE+uFR0p4egFkEQMDx6nqozP9cN5uv2af0j5faq8icHB3P97sr60IhaXdDEGiXX2EJd1uv2XHbtlgsW7I2Qj0QbHoLpk9grpG1KfeCJdnsU3ZO2jhHTJ4TRzSP3KACkesjz8XUYHam6QGSLykiFBd6NPBxAY7L4XjinqR9MOvJ4emtx8hpqENRyqkCRFq3VFNuuVWwWipEOjZ1MmHNmVD8JowsqshLdxaZ+dYR8jdSPymgMgoEDqDrnpPLGhpkLJx17bm7CoakEP28q0taIUUFvqRclYzrDp7aJshX9GfkcZoQ7qKGw56PhAgQliIxeAfUnJOh0Ver4p6D+jJ/AyOCZ/Sc3OjTqFJXR6xS8JK1VLSslH09Uxb7UJrGcFbFub9Fus4JINMzFMWvpplkk1UsAD8AGMEJ75Kpugem7J+mrdCNZBpq3It0awDYMwsXyghakiGjW66zSBc1LuF+IIDjNefInGVuBFb4VzqcxPEzOFWWseiUaDRP1WbgGw8pn/VLAa7CabEK7pt4saIxmX1RNTUzy/WGQpisM5lkjkWvbaJBz1szzSRccLB6n4Vsh5lxpx9mC0NLkZ/f3+Lu9B/i1K51SnB64etJy6ppvVGkuX1AgMFTZhTIXlH3YrqtKFEfVK8sIoBRdqnaEgwREm2NNpv5EeUUAPMBtqNggPclcmrJ8mSGWAquOtIZCkqXDaL4FZtRByC5JjqP+TGcwzA3SFLRUGd3QqGdqiI1KQfIU036dIutGAHXXKyDC9FPAD3UNAYrAuo7NnvmImcvG1HAkV0ji9GKu9vAgpTajPWMoEd/HBYsTYedyLB5p5cAV6I2zBYbbZlxHiKDkfNnxR9WB5RgdiAgMyyxKwEtitii+EO5E0JcOzGfLPGc7uJlaNRZbNHj6P62QlKTFFiowPuiARAUFH5Ap9i39/s6+UUox62m3wa+BaVQ83+m9VhyGLuAcCmMaT33REQJuprKM5jE1pM1qu7vL71HvtMSBlzz5XKaqgBskTaPu8mpIaljg6c7UuJhHB5GBFCMvx+pxRS04LWj90zBvKQEIAmYtdc0UgmHNPlXRFF7R7p2k6GfU5niQbRqIRqSONuoeDdUDLcBsQBZvdEcPzsS8P25zSUWxGykzGt9SRxkHJ7itbUHsSrpxTg/eEGJcOorpepIObZFu63nYp9CPXs0wxwqZH5A6yLF5jOLEEBqyCBY166QcaDPuxfjCSo5hX6DH+RAYVWcTggbZmXIaEL6KgdZRqh2vDziYDR90b1XYA+pz3bTe5NmbZYLum3anniBpwgAYbNuHztPZw4dBimLvdKAvlH59Ok6mdX6/PVNNToJuxLBHpVosRFj9VyQZjMPTOE9CIiO9Sn2h72RAvv4wfK/X44ev4ezTb7//+vfnv/78CArL8A9s/EDF9R8+lr/RLvCR9XA0aUa/P7CHD4MI37jvsISqW8xhNA7E7d0Nu3mfoCQnQPrwvvVgSSCRf/f+/fcs+x9QSwMEFAAAAAgAAAAhAHJQdRG5AQAAiQMAAA8AAABhZ2VudC9ldmVudHMucHltUk1v2zAMvetXEDmlmG0U2M1YhxWpixUIHGDpeikKQ5apWpgsGZKSbf9+lBI7Hx1PMvn4Hv1IxqSzAzSN3IWdw6YBNYzWBeDG2MCDssYzdswNPPTTO/QOeafM+5xQAx7IhNUaRWoteCsmxhXXmrd6BpmAf4JW7VT3u3F06EkuAQp6j1PtwVqXwU9DmqKPJBnBWy+capGxl81zBXew+LS3AXNpXa5pNnQLxlbf7+u6Wm+pHFEZgUZiJ1yXe833uIgp/1sF0ecD9yF1Pd4/rTcv1Y9mW6029UPs/lzcMrZ+2j5X9Xn2NqYZE5p7D9UeTfAlSwEUHUqyVhkVmmbpUcsMuh2WJ/OK1JKB0Fb8KmeLXl/fMpDa8vBGItHZYrC0D2uUuIH8K9TWYJkkYkTmoiHm7PhMdNSZUunjChuN6giQx5UWysjDvN/ImxFd+DtPL7nSdo8uTZ+kW2t1yWY+h3Q35lx3SbALmS9w7efJHa3IcnP0xpMXyqAu077PfnRWoz3186Esz+7h5uRGDLoBoIIhMlDmdCvLSSKD6TIyuNzqFVMMJWeyu8MdfcR89PbCEvZ/LC2o8Bio/g9QSwMEFAAAAAgAAAAhALJEBg2UAQAA+wMAAA0AAABhZ2VudC9nYXRlLnB5lVJNa9wwEL37VwidbEjd+0JKoSQ9FNJCcxeKNdoIyxozGpPNv69k2WvHdKHVbTRv3nvzUVWWcBBK2YknAqWEG0YkFjoEZM0OQ6wKZtT86t3LCviVwiUTMaouAZmmjmNLU2A3QGudh7jC38gxqLdX9LBUtanEuvNEs8qK+/3z24+H56qqOq9jFN81w6man0jPgE1eXXCsVB3B2zth0Rug0+ynEZ++iCcMqUQsL4PaghH3C/iaLGE79MZRDRcXWWF//0wTNEXv60g4AvH7VT1i1wPP2rNaanoTI0hDDPmv3ut+Xrq6SapjHw+UV86UA5Osz4SKQJtaZrxsjrJSCmdX/MeCM8pGgI9Q0rd8WJ1WZjYnL4h+Z2XRyb/1kb1JF2NEuhlxaF161AaMbNp5wLFutlVG1sTLHhkufMq975b4P0O4KTsF70JfDy5GF87bgtfC3WUeOfKFymLtn/BpEHfF667JYrc0GfQAW5MfbofpfQt20z5oZIamzZQq26o3X3DpYGTxmFb4hPyIUzAPREh/ZZWy+gNQSwMEFAAAAAgAAAAhAAfz2ZsvAgAAtgUAAA0AAABhZ2VudC9ob2xkLnB5jVRNj9owEL37V4w4hYqNaKVekLpqxUbalRCgBbYHhCKTTMCtYyPbbNSqP76280FI2NX6Qjwzfm/mzQyEuJMpmUMcZ2dzVhjHwPKTVAaoENJQw6TQhFQ2c1RIUyYOjYHlWAIkknNMfHhI90mNMqWc0z3HiiZMMWEp1t7HxewhXkXTxfxhVQW8Mixq94v9JmT5Y7OK4BsEg+nsKZqvByMYeJv9YMIEbRD4BJ/H4/HQhvx8flpHgyEhm/kthMrqApabmXePwy+ELF6i59UsWq4bSOf46oRKONUaHiVPJ/YG9qSYWeWYYCaOA408G8LdPcylwIn3u+PMYcGMQK1RT8CW+ReFRrPVRu0semMIhqTzSv5GG9CoHkavKPph6fkjUbFmIkHLzyU18M9naZ+5nzLy+0nJEyrzpylNYyJFqi+Vtd9OLvgK7eiIEpFlbTpgujQj1+inJcylnSspWBJYyHbsRVKF2njSUZ1ClXZL3m5xHPEU1HKEBWWmeTzsyRUmHKmqJXKUBTXJsdvC5l1xZBxhrc6tvna5fXH+cwR+olrorfRG4HKbNIux3frKdiOQ+192gXbv1FzT7vFAhWt5R89LvpYi6FVvW3OjAyXYXc0K99BbgRtFu9EMy5nt+ZzArXF2AlgSJqr63YZP/G63pSY3x/W9Iq8X62qRcsz3qEJBc4RMKijv9t/Ck4flVTtBqshCqrSV7kHGUrw5Df0Rt8l1WvSBOho2FOmbXNcYfln/A1BLAwQUAAAACAAAACEAxhc3TGcIAACIGAAADwAAAGFnZW50L2xhYmVscy5weZ1Y3W/jNhJ/11/B6qXUVtE6BfoinIsLtrlD0N0kyOZ6OHgNgZapRBdZFEQ6Ti6X//1mhqS+rKTt5SG2h0PO92+GDIKiVTuWZcXe7FuZZazcNao1TNS1MsKUqtZB4Gha5Q/S+F+m3Em7O1dVJXPiTcQm90d8ElUlNpWM2RfRNGV957lrI59MVW48o943TSu1tutbYUReCa2l9gytbCqRO2mNMPeDzdfw0y6YZxTi6Wf1c2DpWukMhGrT7nOjk3Zfo+rJw34jM9GUnbqqLqoyNzH7FVbe3VqpTgx8dWIST9rKvNy6A5Kd3G1k65euDrWjP5by4Km/1upQg5eINWY3MlftNma/AUsQ3Fx9PmdLFraqkmFwfXPx5ezmX8B0fv354tMZrjRtuRPtcxgDEziqzEUY/PPs4vYrLoIFJ70FHw+iNDoMgn9c3pyf/YIM+7qVYgukm/NPVzdIeulOTI/2D2TJRuX3MyyWDgzaiNbMMFj6a4Aiv95eXP49ZqgufAHhPyWLmJ0miyD4cvX1Nvt0dfk3sJNsOQViEFBqsM9iIyudBvaPwd9WFpDGZV2aLONaVkXMwKspujzGnKshQ9MuJ1ertY0zfIg7WZsMI5Gysob45xUk+oS3qJQwa9CCEmCnoDpUXeYRO/mZXapapqQE/qHsJKOI2q9OuP/Zi+sYUB4crQaqDtVyGk0kiArEZrqsc5la9dh/SRU4CT8m7Jg/GO9wQs9d2mtYXPSurJR6IDeShXR8GnRbQVNg7ywd0pP8XtR3cptgqnEXYVYWtIZZn7gcAojZMnBjvyD0gyZqR6mkeKSa1tYyiLn0yRLNSs1hS8v7NdM+96EZWt224GU+ihCPolnWoYP8mnzKZWPYOX0A8jGhmWxb1Y6lDVXT0vD3BfwAST5iALehh0qIMlQNRJqTjLgDq4ip9uiYn9m4dsYq4V8rSt0nSCsB+2u2SBang1oauihmiJYpVcxMyr+VDo3aotde4HMV7qQRiO3hehXWYifDdYoMrAAL8LOsSUgC3zO1+TeI1nwL9nD0IWBqJVpwYkWFH0WvA+0RLkEM7fZSXGTt4jhVHmqrL8EuN/umknwnGp7tHABnytzLVnNUn1AEdUpQ5yiKYBkBk7uTY4a8cnnb7mUvhtB96fsW9/kcO2WXnRrJVMFdSQWMoldDyeuhAzvujQTvyXhc4v2PmI5bhdZp4Tq5gxTEhgLoHEZBX8+QZ7ZrJfeq2mqOykajAr0rH6XODmK2mox4kBzdH7OhmTGZ0dsmK5BDdY0natk+QmdEIXwkAVMaxU44EQzgNNrwhlkR+27pO+NYT8qNVtIOjruhg5IfHPdcXTp3Oo6hr/ix3yO2XDI+bc/RMRpUSpuM9DhqJgN0sAcjhGYgCcaURkFr2kFHmPUzWhTZcP61aVUjW/PcV7Ll6tEcGnE6Lf4iRPwo76AQ9MeXrpQp/wh8oBcizr2e2CrBIaITQPGf4oTVMaUxxmuaMqzoFSgQ44C2thmS+gHRLoxZ1gO8GZZxzGp5kNoMgaerFis7sRzDyBHZ6pLQoAJgabnsz3G8rG9GkR8e4BpZfHwqJSIfaOnI4+OzQ1saXzhDvOoDa2fBmZOioVYQHM6PQHamPCBHXYrafEVf4Rc4PyIgts5zcIyxSUDDnYbO+K5n3t2aHrU0lPodSaVq/nOaH3ezUXFPDnuzzqebCG7Xc1u9x7qtMPPzsKwLhVOu0xW+mXsYU/y8r7EvsH5cpqgtRyEcFNBsof9/BYVQMKXOlRDdBKB4HlW130ne11ABHQDqO0EnRF3N0GxG49dggoTFfp9D6UKUldxSXElEQuO+PpTmnofk2ElCeEXslWR4NppCKRAObqPgy5fXiMh0yaFWhtlE58ygvtsreRFimD++UPP4HpPw+/Vr6HskXEDVvs3lb2A7yMHwv5CA1GkIKY4ufI2O8MQPtBB07Fvj2Wh2YJ+O6DMlNbfnmNZPf3hD4G9OILZdQJiWQ0pCuELmLek/jDN29lnascgLhNbMbWZbmPBZXrsmTXsGmOTHtRE4e2KfgvfPwOAGD5f52ql6ELWR22U39/kBGAayBiOkDZRIv9zTEEmhlW31cuQYdnLsvVEkQZlJ0DBvsUC69AfD+XQoafc1m5lqXKVEU+hzhy5HLYOIM0P6OCH+XMf4nZ7omt8P3vtn19dXF5e357/EVsXJTegNxKOJjGFpqz0+GYHZ9h0oRH2EVvUS3Do3Wx3fi3owtOlm0c8mWureRgjH7Nd0NLxi2VnWZAYG3IhjGfrsA7W7pyd+9fUcb1ZQAPaVK8nBACP91RBs4q4CErHd4pbj+zxeBmCgA18sF8lP0R9RwlF9UfobiC1JO6OjTxxII3ym9OLVz3H+/aMA2EUYXX1AruSuUhsefvj4IdkILZMPISg3XYEaaHHF3ie8guKJA1QiK3vBQzE9IUDwke3QvDRZFK8hwQAuIwhY2RCHCb8u/yO7W0RW6qwoWyC7hMke5LPmuAVvVWCm2FdmGcpdY547y9/ZNfDERqnKZYQzI0xOreWhV5CKgLSZ0/Iv7MfFglY3oVDFCe799pQvvj0tTr89FUV/DN7+ss2zkZp3Sg4ujO8Ps+5RCgikdwWYtZqwpEMzVv6GPJquNCSb3PLRfPbGYGX7Jxq7H7ZObIUX1xh6Z4HNPDxydnjwRUdXVDch2Wvq0b3UaW53cL/o7/yx3eMUgnnLKrL2Oe/5/1jf7wJAV3K/d9YCi4vWgkLta+xNvyNsaI6DVdppx1J6Ll11b6VrUijGF8QZLvsoijyLELP9mMO+iq7HZvVw70dAfP2m/CGEnZn//FxoFR5Ofg4oxkMRnmePmh+BjsxM2fT2M7GRtOOj21DP46zsDqHf4On/AVBLAwQUAAAACAAAACEAl+SPMCwMAACDKQAADwAAAGFnZW50L21lbWJlci5wea1abY/buBH+7l/B6kulVKcmLfrFOAX17XoT47Z2uuskCBYLQWvTa3Vl0SfK8S3S+++dGb6IlKWNA3QRxBI5JIczz7xwqNFoU4sdy7LNoTnUPMtYsduLumF5VYkmbwpRydFItzXbmufronq0DcWOqwlWoiz5isiT/GFlZpk1vM4fSktUNfz3piweTL887Pc1l1L1r/MmX5W5lFwagprvy3zFR4pACpnBJLKpD6tGJvWhQg6STVG2I4510fDsuBVm1YFBpXg0Q+DxO6Rib2jnovnCG81PYlph0KZ4PNQksJit+apY6+UTeCnzmq8N7YfFzTJml7o1ZleiXPNaxuyDWOsh/CuvGrujKb3prse84abjHTzrZthuu8Dk4+00Zh/n+uE99Gmy3w5ckpIM7WR++3l6k91OLxbzy9uYTeRTzP5tqPQo0JDd/6UQdcxu+OYgkfmPFUBitUUdxyxfrfi+gZ3k8kkP/Vrwoxn6ayWOIJx/8d0Dhzluef0Vfz8BScw+i3o9Gs3my+nNp8k1S9nr5G+j0fvJ/HLxCRj0Ol5Dz+f3i+up2/wmeT0aXU8nlz41Nd/OrqfzpdkltP5jNFp8XGaLK2i7+TS7mDp9f8cR72afprfZ58mXbsdovlhm0+vpxXLyy/UUWsMA+q9m74KYBbfTJf4gaItV/tO+LgSg8RnaXkcwlLDNFsdqPKI/Bn9rvgHrK6qiybJQ8nITs71YjxEMMdsoaIxbjIBkx6gkWBgeI/bTW0Bkxcc0F/7hFMkeB9PTxgyktyynkXtnbqUsb7TUitEvYAMVL2EYwi3Uw4xtsL+yQNEHUfwChZokiPyVnhARMDMhI+x0EnRSgkeoMBMC40mV7zjJKMnXa/QdUWccoLF6BHNLW3+VkAnBAj5lKWSTlfkDL8dsU4q8Yf8lacJQ/OlQPxZfucyO+XOGGysVEn0Sa+qptW8jjg6TWcnXGZkIIkgBxCdQxsQBCuti1dyBT4pZc9iXXD0mSXJ/D4O//dFhM8M9Q4deRogn3r6CaFAemQCF9W2A3EhKHqOrDu2TUu2OQkufrA88asGMK1IngZPEOm5ZJL+MqkG/uhMQY0RVrEKgdbl/y3zztsOb+rmFOv498I2oeewhxj4b1EvOQ9JrsdEM8FLyli4B9CVHcECRN7ceDApHpp5Dn16hnhWSwSYUbEC4rI8oKapMPlcrf3pgpnfGwVlAlGvAgzcJ/oWO1WqDR6NT5EGUNOKw2oYni2cgOYV+GSoxRuxPqdds2YhOV3VtDRZvOgvALBAPGlZUOhom8HbGjNlahEDZqwlerbMcDNBZalNUeVl2QGHUPLSEtpAuBvup+2zada3tMDQuaUzLdxmDSj0PPyUwLO06NYdUrWKnsRH27fAACnAMN9nkRUnthH1rWTTrP/e12PO6ebZWbDlvTflBiHLsOpva2WmH4y6vJ+b+c79PBZ7DQcGQKPY5JB7S8Tdk3SpwUjgZUyqhPTkxjhGkhUKbAqVtohPa8Bj7Wo9tQAUjlg1gjVK8aEAMGTCQqabQLtQSq2ing5mdWEU0+6rDWsxMHLYTkY8KvbCcSLF64o3eu/Up5Jclh7R0LVGSJEVSPEml5QiQ9RUCQgwPm8bs4tSVKKogHuzfNIGd0w3cnk1h+ndq1wo6zRaTkdNe2hdkoCvYut8NypKpyw82WAmocTirgg9iyTE7kgXE3c6CSqgZTY14D80wlHxrn1b6SBj5k2hZpQR5/I+Cm25NAELgKeEn21FyBOyaLv57IcFDRpZdlGrbarXnL7fl5To90blPcyyaiuOpyiG0bS1piwrgChlQkC4kILppIGEJyXGTkXbiVddXUeNgjNdJyVvWSdc7MaGTwbzorjXm9HExVNFfgSpt7WdHlqetXSFE0UTe3r+zOccJunHcpnR3r+8xkDrDIBUeikVOHugPiGlPScWPwH3C92K1tVPw0uOyV2ztvJRedj2yLylDnXZ28ube9bQOEpTDxcFjMnQ3Qoy6QSJmZD4p60SJmHnZl6sC6iCDBrTRi2ectlUbjxctTB+aRrejDS6mhVhz3mkonNx2ef1s2n0Bawle5WCRXbH6CZ8buGRRwg4g8HUOo0iCPNg105SF3WCgQObYl05gjR8uxdGLiU4YUpqyNjBugx7pTJ3Cdbh0kK0ywu+Fd2IG1fuEpHpMN3Kr5kTTOi4IRiUKU93DRtu/gmF16Jln62GQYtx1dVtbVQq96oSuWQwmnngEpYpJT3BvXYgjVWOsJgTD6b5JaYaWS9JTGA3wH5LgTmDZ5wdJIg/8saicHNp3CP4kQ3M8iky4Z20PuA6EIA9X0IFsfGxy+Alk5qc1B1i7kJQeVeBRgN5UwJLbJq8bBbHOpkrxGAZFtRFYMNEVhJhtAokjQDrwj+k6ChMb9g1mNUD/I8AVnQYdzduh4NOZNqfAjxP7XErtjJSN6ffwzpnvvnf+u/uo4wZQjSlhPXSpnTRB2Sdk3rxztsQ6KIz16oYettoSTicV9Ss6XipGRR1kIXXYie2eU/MQK95T+r/npGVwjfIMkdMO0F5WtnLTL6tbl4NiozR40voi1vUzZcYdoR+qCv19yu5UMLceEg+cqgnPnK3X0jEfVapHqO3d9+3bJNW08xM/0dWWoj6l8+pww71WscMkRtnDFJZnDYFeyh7Z9hNqi5PpnStWG4QqK380EN0KqY6rM918378A5TFpqx03vRng3aDXt1fNSHQ6yAfMudAV+x9FLoc8e8yKhiFK0V2ZAN5s84YdwQ3pHGtNUUkcGiDuuKPBcDUYpSD7CT30JMe8WW3bkOSdC6OYhcHt+4/Ly8XneRBH50njijxHVw5tGfH/UMN4KQR4ovO9eUzzG0f7zcGdCgrIJDnrTdBPFPm5+1NRYiH3LgwurmeQlSEnv86ur/F3+eXDFH6fimodkRngE9pAGFSi3uUEgv3hQR4egujeW/2ux7lQfvEqvPPuD7rDSF830w/Xs4vJ4iqIXcuK6eYIKF4h1+dp8hc4Du74FK/melDV8nXeJYbv/z7czBY3s+WXM0F1Dfo/KwcIHojpl6K4y7grrWC+wP8X82lwJlfvAU+L0+ykrZZTLY3Ce7OtxeFxe968E/l0o31pZ+qhOKUOorZq555OT33BWWnucNDo8SI69/CDqoUjogMl+266nFz8ik+v8L5HVxtS/xbxPAld1mI/ICIPl0N2aQB6rqaX+RP/jHfD3dV+vA6vigBdyQ6guYF1pbqVhiDxmIPS802D2m+YbISARRqw50GE62vcaCCdhygUnm2AX/l5FrjLn5G3vU200RK4sgWbbIu9tIEtp8Izdo+ZiaPQCc5VO/Ke0Nfe04cvVBWBm8A92bY2qU4n2irHuqrqnE7c48lgKcq7EPuZvek76Y9OvYJzhzZYljq5q/peANdb8YzvFsA/m08J+FeT2TUW/IOBojSQXCwWN5ez+WQ5vfTs4ne8S2Rh37V9hCGW17Woz4LGij4MIXUzksAzRyXBdFJUqWzqkObyjFLys6amuwuatM8YTq9fT5T6F3ZybT/6zpWVe41gbpfsjYfG0ciDUufm2C0dDaHMof6Z9X938CLuXvJQtk57hpcakPu6kODGK8gRJFuVBV3zUg67gsSWHbdweqVYjOf4AkyZ/BVlLVhdfyE0D/vuNoEC13ZDTPBNfiiboHub78jOvZU3VS7tBV5BxrDLKSFXd+Ti4T8cfR9ekw99JTEcBU+rO5GzhoMaexzRpRJluRzYMF8+4W294gAefDCZrx98FgrQRFtgWwtRY5HhrpdP4ym6pzTLR1ucNp8TJI+AezsOzm7ERZuv4ky2SAJTqTu1bsAElxPqKWWIPOJ9wjaz4jAPkWINKegmGHfTc7ShJLgKaa0IC6Bvxi8lL2Yrh/0aPzj5RgzoPY21WE+W/eP0fleXvgyzbUksL+iuBb/0CgOEPuVhzJQSFANgeq2kBMSYLbgCRfJnCcaygum90OV/SaCKMM9jqpr3hS38qm3wRo7GBq6HULP5qSbMcHL7f+qOiexQlUX1FO4KKSm4PaXLmr7rGBHvzkcBnaL/qb3pPdjiaZ/bcq8fvBsBsdmAZ05fQ4yjgnmqP4zpubZI6HMyNTBVP1Hs1+9xKbdB37XqjAgTKLUfu08X02P62M252fjhArNm2p3U2w2KePQ/UEsDBBQAAAAIAAAAIQBp7GEuvgMAAG0KAAANAAAAYWdlbnQvcGFnZS5weY1WXavjNhB9968QflkbXMO+Bm6hlNtlKdxbul36sCxCtseJGlkykpzccMl/74z8Edtxts1DYh2dmTkzHo0SRbU1DeO87nxngXMmm9ZYz4TWxgsvjXZRzymN9vDmlSxGjuva1oIbCc44jiTnbVd6l9tOe9lArsx+NPhdm7N+ttbYH1o04K0s3Wj1h9jDECKvoJQVjDsHoyo37DTQFGDHndezHnAU2E5JuWMUffrl66fnL+yJvUcMP3HXUlAuNXeAYioX77bArGfjQkPpoeKlkqB9YN+DA7tQpjwuuWtoYDbibUbC1ZrQOTTCJI29BEZ44gEtLh62eNw6t+YitORjqDuvFH5JgobXVuwbVBSaglv6GUw2twZLZUQl9Z6YwyOvuqbltVQwcoSpOWhRKKiIN1/eVd0pcYJV0QdsSsh5sNxCq7ipawe+r+gdOvDbrnBdwcsDtjyo4HoNLZmt8OhKz5kTlEXXKPr19evLX89/znrM41lSfFBMZwqFlCBPfcJbOA8mY2QL/wz9daOS5Ra+tBwjN43ALuatNSWe2DHuGt2y1eDxHLSdH1oCDVfQIyvT+TuzOba0g7dWWpRwhEtgz9cr5kmGpCfmbL3NnB2tFbTkk4dWlMAPsmcvgAfcRmLpluweWvL7gFMBurrGflSykZ5X0q1e7P8mTzGw76KogpqJqkpwzO5oBmasxeG5CyM0ZT/9zF6Mhl0UBDkhqx2rsBrfcABnDL++U8dew+5Z+sM04JPb4E53YZs+idS1yVK0wblKIWk6K4HvLHdgT2AD1j/mjqaeTzOWxJ9ffnuNszSdHJES9EJSEiU15K5V0ifxLs7Yx5TVxjKCmdQkMoRNew7BLkmZrBmyiUBI75kyz6kYeEqwZrxr0V28F90e6OHvA/gDXhj4xXqNeOe5M1iX4/b7NWOFMSohbem2w9bKRuDc3PYqHRuvJBeCDHT0e2HYTAyLgxErWtK2hjM4z87GVqOAcL2FIp4knB+ooCvqosv/VHEQCxkfHKuEF4tcx0j57b0FhRt4PoR9IMph8+KLUI+LPglDIV8G9voFLOJSYaiU+LckdHEfmHrjKHWVMS0acNQBSTLF66/60HSlwT8XYBEcp3M6a2VyU0tQgx9yE/zl0kODDXZj0ge7LZBDQ9IpWuwu6lEPBXknd1eM3outwyHA1N+Do+uYcY13pA899y1sfE9vaU4hk3BDKrzQ+NmiQO7w4u0c1XfaKPYWFpuzFH4s/156L3H+Htfyd+xjkGiOYyKzFNjTE4vNMU6jfwFQSwMEFAAAAAgAAAAhACwBNFQYAwAAXwcAABIAAABhZ2VudC9xdWVzdGlvbnMucHmdVVFr2zAQfvevEHmyi2PKYC8Gj2VtNgpr2iUdpYQQFPvceHUkV5KbpuzH786SnGRtGcyEOJK+u/vuu9MlCEolN2y5LFvTKlguWbVppDKMCyENN5UUOrCYXNY15N1Owle5B57xuuarGmI2g8cWRA4eLvJWKRAmsb61t7hZK+DFtZT1+Bny1kjVWxh4NnW18kjdNg0aantecMPzmmu9d9VvxUxBU3Mf3OyaStx71EjsXA5JAQhXUPijc7d2xxis8UdTKFsNRcx+CuSbrylJB3uqYOthl7BZgaLs1RO9b6UqgmA0md2Op8vZ+Oxqcj5jGTtNPga4rR/wt5dsniRJzOpKmzlSXCwQ8LnPKMRQLyCyG9VCFHRb7EcLuitAGtiH4cP1Q8rQcbfw+aX7zGi7EtpQUDJOmTYqcOiS6Y53qKEuY7Zdg4IOgLy4NikzbYNE5eoXlj5mSHiBCYRRxIafXMrsN5tIAWlPiJ5tZdZ9+cIDBWOva5T2YHrCSpQyjtA5MUkwqY5SX7DE8ewYRjELBxeTr1eDmA3sAf2iFqjyLklaNqA0akstScsH2OkGO2SA1hqw2QqdHZfJ5pzRV3RETgE2sHD5JrLsyO4h7phU2Ou6xT54Q9UHIbdYAuoSJxymTK9O0YPtYz0LKZXXppdky02+7jXpsVhqgzrzoiDxqVzhYDae3FxMxt9RiEfXRLH1dtgaESsxjAdg16DM19OLy9H0jhT8Nr4ZuuVwdH4+HX65G05Gl+NBFP1/4avSaoITp9jXnvLtU3ivXtH8dIEflmXWRdKoasPV7jjAQYU61FuVJd2prid/ETiWsl+/Q+cfHbHpJoV2TeFWaT8253aSLLpGsNfOzxa6dum+GVAyHM69h7cSCvdcHHmgTphbm8T3BpXbblGxncPFcTFfj+vwAzthNYjQGeA04JoZeQ8GO/GYDxd6ixCMTXMufKkabxX3FsmGN/a2azdEe87RWyi6WscYvFpVbuysfFWFTsvQ/T+46LGbe5mPSD4z63jLK6OzwYB0tscMag1OnqQ7jg6k876sExLSJR0FfwBQSwMEFAAAAAgAAAAhAKEEUxXYBwAARRoAAA0AAABhZ2VudC9yZXNwLnB5vVhtb9s2EP7uX8EKLSC1jpB0XwajHpqk6RYsi4M4WTe4hkBLdKKVljySXppl+e+744skSnLcAt38RTJ1d7yX517IwWApyhVJkuVGbQRLEpKv1qVQhBZFqajKy0IOBnZNluknpqp/krtXla+YEZSWnLNUs8V0kTppp4oJqkoxJFP254YVaUVeKPZZ8XzhKFNeyry4GbpPK1rQGwaMcrNeCyalYcyooimnUjLpOKulIRFszanbQ92vQaCjOizuh+QoL6i4P50MDIUsZQLbSSU2qZKx2BRoUMzLiuvnorwrToQoxWDw4XJy/mNycTidfphcviNjEugVXAgG09Ozk/MrWATBf7NCMhU+BJcnF2fHk/P3wWM0GPwymV4lZ6fnJ1Og+u71AH5aa3JdCEbTW7rgLKz3i0YDAr81UFSUl2y5kSzzqfQPSTO2hHjmRa6SJJSML4fk7paqEQH70K0Z068R2fuBnJcFMxvgD1zMRBjFFfcyeEDWxxF5QL7HIKppQXCMi2AFPmDzt1UEQmP9+EpsWGSVfleWwmpp9KRZhvHUyhgbwdMjkhcKRO7rFbBS6O/oZbCLbrgKKn/clSIDdrVZczbTxsVxPAfS0KipOAqXPJ5Oz44Nmsg/2mSgwUftr7tc3SZOpnWa+1t7y5rgXCAYpEzhwNbikuPQvQ6jqArdWY4O3xqoDHfQ+wwJopCPyJKXVPUFCwOA9GAMPvwPiOfCJCJ8d/8AM1ktuxXMhBbyjgkJ9G0R8Yp+YsscgBmIRQMEStzXCtWCIHHArLC1CfucsrUiR1SyE/0Kgnu4sQCwMPI+CJrLRrRSyrlDtsGAqyqzcvEHqDzv8R4kfiN2HQshUzHpy40KE86WymofPcVRZKhIInBzqUKtS4MjXxr1ZvtzQDUxpcG32EJIg9GtmTBg1Mxb6EXHE59DqZSKguGh+TwkSbNqeP6rygZkdQWe2GYhprhT9jEYWiV0gkdtwJtvdTgES1n+l0uAb+54u+sWb1RacEYrHbagopFFlXTM/Kq3hJNpn/ue0nk/2kW6BSU1mjXgkbFPP8/cTnJ0tnMEdYGxybglOH5NWUI1cVULIVvDpK63nrmdAlCnMRodBofXVz8BnGpBWNLrKhl1SpEfdW/ZFhALY0IlEOnXrgr50n0zPerZmLTadtPS8bjP0tnewbwruVGOBuhfKj+Fzar9Mi1XMLP0FyXJIFT4SQcAUvwg3h8SaAyqS637mI4Rz6WaQRbNR43uqd0GNHpSWZUwrJVFnoYReeV2GVTwhvgnSKcVbWCb57oVYk/q7wud8Pq5KEOUgDOFMdnyG4tqKUuYtjhvSULOGq3alXKzkKnIF8xzKExEgG7e9Cf0444ztafcmKkpRt/AV0M3j4YdJ0UIQJ4308fYZIA/vT6aHl+eHp0EiAlrQxfud7fQVQnOSb57PuVFVtkOVR2019Jdre3JGsA8ciGagxUUMxibgy5+73PGMyfYG0vkUzPktgEkKdesGJEsT9WsMYjBEAcRQqmI44fHplR0UO/A8x+njtP7C9GwM3saGVS7Il6X6zBsdlZjY4zDLYQfXdgJm5aSSwKqmPEUnGDC7VckLGNPVeNOXnnVk/fs1OX3++Fx1Vl0Xxy6cbqvS7ZqhPEJnKW+rEj0cnaSbquYGl/IZ7Clk1ODsGZrgKWNmtbQuA1cbVxtrZX1OP115XL3nLw1xqYxdRN0VoOpQmUDXwDNuS0w3ihwg1iEMQCtDWtp0Wy0V59i532zUpUKKCLq6OoNktKWf89L/0/cvJhZpWZ1Fdcp5qCnPWLSEFzi9JoPdocM8w5V6sbQzKx++N1w8da/ADEuapYiUzb9voc53WebrvpNVd2kOyS/Ur5h9v20yNhnk9vY3Ri+jXzNvGsKOEm0DxHqfs1CzYj3CAVdsSR5DCKiL1rModvMTSnqIb1W31fjtX2LsuR1O/csc/NXxT22z2jwhTPjzllx9ESOWdC8p9wu2gXs6A7X/uF76/He3K7F5mH2BNWwUldZWmviHe89ztD+O3yfXJ+f/hb1sOw+c3WKWfOIYV69JtepXhZe24XsrF7WkTWPuffhNG+YnAIWFWscgJ7qvdbkcddkz1y9BboI9yjXlUNPLy4uJ1eT5Or4Yuj2h/fkfPLu5Ozw9yE56BQ4oy1EUauhuMTeqzs8DIOsWo3vBF0nNnyaxwNvx5dGw05RbZxKGiY2IabfjBybJeBKMw/tdeYhh0BH+WZM9tvF4Mq41NyMei3cDFK7LgWThmXVzaSzwTsxbynoi3vFpLsiFQrtwQlU80QxkIPQsK7dWLq1uHlT20Xw8kX2UXwsAvKCcFaEWhQOhIsgiP8o4fi8CJ4bkhfSEYaOMhrqvSN7fBYKdzEi/NYGSNqIFIx098+t+xE3TWoqGPVphit1JLAW6L7BwLc4qIFaWpuoHZfW3BYG6UaRcrm0d3fmdAEZomzbn40O5mYkmB2M9l7P44xpzwUbtdz7Ho4wgb3lDCpl3FljEbwKRt07Uam6hHtdQgOAEOljdFmukzggQTTbn/fsNeqKgLOG5jfUEJQbmGDHrWXswebLGw/Frfs3b6+X3b1mfiRNyBOMt6DFDQvNHtHcE/YMhT0P2jGqGy/00aJ0934LdpMX0szhD8j/TLh7d32D7eHDbghIfd20M0TKCDeuv38lRKzBKGi2CxH/AlBLAwQUAAAACAAAACEATRAGMz8GAABSEQAAEAAAAGFnZW50L3JvbGxpbmcucHmNV8uO2zYU3c9XMNpUAhR9gAAHLbLoomgTpAG6MAyBlmhbjUQqlDSOO51/77mXD8meR8cbS+TlfZz74NHdHX4Ha3pRVYd5mq2qKtH2g7GTkFqbSU6t0aOXqU3XqZpXCrmvg+BH2XVy36lcfIwCufhdDkOrj7n4U32fla6V09HISdadHEc1hvNxyUlMFzoXNn/RF299NGNVw/Rk53oaCzvrqe1V8W3eq0oObfTG6EPX1lMufsPOq0c7E83g8VXRwZqjVWP0+bN/f/XQ2dhv8cRJjpVV9KgaH1GBM4f2OFtGOQh+n42dey/RqLptVNRhusabLHrV75UNO5/O2q/ft+ocVv8yFrbufo4Ip5D5R+nNVzur7I6XxGfTlBAS+GnZq1IgDH5rxwr2SrE3puMFq2RzWb1zfO5dbATp9Hp+Zs29mk6m4YVGHfh0WndjLtpJ9aVokKQtbOWU412O/ft2BA7sQCbef/CeCf+DOkmB5KhD3bRchjBLyrZJ2Ex2Tn1xVFOajKjfeUxy8fCYuZXlKFa3uyxq59igTupLqmR92iaoQ5XsxGYjki+0mWCvEW7PK3a7FHgiDsbypmj1ysG1AbQXtroxDc5uEwKcXF5W0Emqg+bo7mSpqez7AM97FNIpycS7TUQsd97nVzUWrThNq252eGQZkkV50erHVA2mSc3ZYZ+Ls9TQUMbWpTTBSwiNq0Wkh9DW1XjRdblqfi+O8iB5Pwhcqqkid5zcaR465RZJnEow/Aiu6aSsQj4eYLRwdYknRpn+ATJ588iyqFJIbvnIlmR3LEdPJAiYlB2BiAsrE+0h7jkzlNjV6cJV/s51AYTNRDbK21wmQDJJeJV82oi+1SkEc/FNXTad7PeNpJ1SpCEKKhjgzFgWPmtxD/54NLMsdOCsQ2VGsXesgp0mz6ImhwXFQX3BoVzh4MKP0b9bqSQpqFrsxdjxNmI2lRuBCYe5RgXWm3ugueX8PoO3d2GFMkuiIjqlQxKyZ9F01oLtVfgUbPSWXY1YPVEU5JAcNASOcoFgKAydnLBKuhqD+4f0oF1wW2Dd5fFpHIv6EJA370rHI5euy8e5jJ30JoKnNbbG4QaLQ/JAko+AwXtKQ+jKG6w+VRkLY73lRvXLpiAr5FFpFPpBeLsEnoeIJ4q4KFIqEf00YsbhXmK1yUsIPUnQSxEGS7UZWsUwicG2vbSXn0amB2Q6uXs+xytp8WK+QVFCXZ7kvWITGhel0RjdcPumPwVmsBKJDOUhzu10utWc+AF62xh+7q3mIU89mvJ0ZWOr1RPPQAw+f8HBBbp56GgxKHLzwybIc1HSTmylZ5pHYi6DdWjVRTRx7GimSXGpRmWcwDOVrvd3wXbthGMh4oOnI6k/nr3JGbJHvKxTU/Rmb818PE2ChvHFexPToGd+Re0FN28TnhDajrB8AbC4UAJp4RRUrW6nqkpH1R1ywTfZJxqzuEA1klBGkrrd7hwzpPvMk7gy0jnxr/gDJYHxSX+cI3pYIiT9RcUT3D16A+E18kQ/5uN23AB8wVqarSOo4aGPYGU43Ic821GYm8WF21HA7JBuceaAN4Pl2r2il41Ks2caMy5R/nLXzpvrWNOMES6oZ1qQXkKWynwBCURDHeauGpH/DWsq1mspaV0zI0djyM5K6iUKNw+YCOqLP8RXcLaG4i06zH5UFrX/q9LKsW/HqNZn16RymxwXyV35Gm7EPin9D7fENLC9kkW4j/gBfcQIAc7K7P8GwGNK3JgzCf7fSauawvHCLHuMhoj/0D3/2d//KWlbaHR2ZYG9Ku5lNyuUHcGUNNSeEPyKTxXE3Q9JnNs3nu+W4NxEp/BcoxaRZYTvES1CBRahl9vQ1gWjbnkiX60UXvESnScriC/cEu8f3JR4dFzbjwzid1IfVXqdunFQNUHu5zcIdbZEwWPrJoYyOMSz7c0BkfRVSgKHgfo1sS6WC8tF5th0pM+eLV8VMjHHq0qb7OV6IfRpgZyjYNg8Z3qLx9118c1tk+yyJ8fx4ZsmrT4YaiTrJis/AjhZ04c4U9iE/d2sAty4v6ca/3/SPNM19FM/ajUsH/DlM2c8snzBNO1o54G/nPdzg7amS96c6bYRjAftaHO+oidOxauj8SxBb9Lb6IgQvGWi/gdQSwMEFAAAAAgAAAAhACjKkwMWBwAAOBUAABEAAABhZ2VudC9zZXR0aW5ncy5weaUY207bSPQ9XzFrqVs7SlzaVV+splIWQhUtDSiBraooioZ4Ai6OJ/WMm7KUf99z5uaxSYHd5gHmcu73caezLvmGLJfrSlYlWy5JttnyUhJaFFxSmfFCdDrmTGYbpuFXPM/ZSt3G9HJlkQ5pntPLnPXIR7rdZsVVj8zY14oVK4dXSPZd5tmlRRHVdlsyAUwUgOBiCUBCltVKirisCmQa5/zKIsDyCVC+tbATLj8zaUjHALzOrqpSaWVBvla8rDYGImVrWuVS2Muj0fHw4uR8Zq43bHPJSnt5uivMOWgolC3s1VDcmCtQzUlzxHnZI1O2rgRLe+SiKBldXWt7UcDofDidjJaz0eHp5GhGBuT1QXzQ6ZyNpuNTtQ+D8eT4tK8Pgh7cHxz0SHA2nnyoD9+8xbPh7K/GUdRRv/PxybkihIsa4A8gpCGGk9mn0XS2HE/OR9O/hycAfBC/BcSL6cRK1iNnw4tZU1CggeirnAoBLpcSfC8SzZTADwwLMZYVmVwuQ8HydY/wXZGgDZXuCZoMKMEyIv334LiCJQoTf4gQLznC6iVVwNwgt+BSxCX88gsEKEAhqRZEziTI8jhMQTdMJLCRc4iwBQDBMox8dVYQ7UYdT+haafwpGVMGhilZqoi0VIFlbO89EcpvEGhKxfhbxnYxLvSpA8rWFi4TLYPhr2SQ0IU7SlXwQeSVoke2Zbah5S0wsKwN8bDmEwu+umEyqsWPFXYY9WqxDCFfptCgQz4afhH5bdC0fENQ59JQy9gNw2B4eAJxGcxG5xBpU1iiO+AA0olJ2HbLKmciFts8A6dEZM1LA6IuSFZo1nEm2QZEjqI9LLUwyiktiR3wFuJ5x8vUuMJuw7lRPKZpitVrgZpbq7JcMDJfRB3PnzojgMwdipmQbzSvmCe23oM0nkM0jlUBOSAsGjOA6soKCPT8NiBAwyiQM5oKb8+wRmN9uXeS7CgU4LSls1XLxYfl7fvVYg78NHss4tp+DQOoF8fjD8ax+M9YjFbyOqjF8Jzl5SL5MXByxTfsFk3yu6vQ5sQhKnt69rZwc9wunOHR4gJqM0tDj1V0T37stUGpazdJBkQR2udAzbnhNS6NIlhCtDE8pGjRMiPNIH506wrXgbxmNs81e0H0kQmpu5c98jL+wrMiNOJF90HUrBL7/QWdNAyyYs3RFZZeoLIs5zRlaRDtKa1gUx0KXilEvXRVR+0S0+m05aF6GkXVWlXKS87zWhZZ3j5eER5Gjm++Wkj2fcW20nbYfcFJjikkZ6d1eF5WzHWvT1Surln5/5pXj6xyKJuJm4Tm80WPrMGcEluIGlDwzzObnF0qol7HM2z+c+O7UhBptlJNzRPs7v4ZjW1vT9O+eKqz+WdbnsYZjG1oIZya/FBt9DtVeE1vw6qGeYTnNwX+hSQon255fovbac+aHgfTYsFy2+WervhWdFPxsU/pedCeqGJgR8TCk5SjqCJa1ExMmeVbPTU+lHHpWu1doCfUIDGjauhglRFhtBYAFmAN7aO0AFjX827X6yda4/tGs25K4nXqPeVddVaofHvaM5J5oj1rkP3tefH4QKCQsAzMRpPz8WSkmD9oJlZBbYVGO3ly3vAJ+xVG28VWGqVH40g5WtvOjRoY6/DUSMXg7b6pw9TQpuFbeQp8rkyr8CdOc9yutK3hs5GmWg0Iw59laDsbGyXHa6j1G0dFgGcwe6OZaSPZM7RPGExHZyfjw+FMW1cjqs3ZdPxxOP0ceAGwhBhhEDcrquYQ7dLGyPqwO/jeOxr9eYFR0TXvJljhYwe80nUq1FpdaWfcLeEplob4HIvmQbYN9ISAe6VBtxap62SCKaFP7n65LNzvqdEokkFPvOMYve8YARFtbMsIqCNUTRDjhUvJ1IyrpxxfKEdJZFBF1ChUs2rMLzvQVAO9HxD/ldqYM5a0EDssW9qaxmOQ/rRIPVlwl4klluowK2RoLYjRE5dbWsoMvRQG/SCav1mY58bDqqct8NTk4MfGdFTndutF0JqFtItxrXNOGA/i7EUlAUGUqQHAGJGJgdMQn9KYrxrVWeUZD143cbj5ybShZ/Uwbai97XWXyWv3qSX0vjxE/gCyJ9l+Zko/jZU52wA2tR9Y+6lAocVtGGyokNAFU1AowMBs5Oc6pzCnNlO0zspmQPxqKBhJlcqGBbEhwXOUVt3rsMC53JoO5hYlvQ0GG/FFhXGUgMyyR1wsmz0EdKKHMm9M7niTKuYLpuOrV8T/JBORF2RDv4evPZIRPtU0N2VXRHvRwCLvmtt+88OOEdw5y2iW2G97eoTEjyM/EdYg1A4DgYxnA10FQBsHBMO37PObPpLuY729DYDwuyYQmrRP10Chv8nyPDOdNlhYM+tAETRLE/fpce5krCdfPGpKi3fhP9lWIc+T5A0M7mr52qxlCRADfCtAwPwLUEsDBBQAAAAIAAAAIQDsew6/FQUAAGEOAAANAAAAYWdlbnQvdmlldy5webVXS5PbNgy++1ewOkkZ2ePN0TOb2VMunfTQdtqDx6OhJcjLrkQqJLWuk+a/FyCoh+V99FJfsgIBEPgAfGBWq9qaVhRF3fveQlEI1XbGeiG1Nl56ZbRbsU5pmgbKINnIYzkofpFdp/QpF7/B1x50CaxdSS/LRjoHbtAcRbmoFTTVarV6GGUpWn0Dff+77SFbBRF6tM9gd6gn8Gd7vRPOW/5qQFZuJ47GNOG7xujM2QUNcS+ShNWULtxFl6yI8s+yccBHpq4d+B2qeDzYRrdGVlCN6hQNHzxKV1CwL3kCwkUeG3jBrpM9QvCSlVMN6OX9FrpGlXjXcHptF3QeAjot+EdTBUEFNWaTlg0iq3RtAgiZWH+aEBTx56Sq0F2lSp82SsPG4X0+TXZJLu4yRNEKEqOb4ImPSeLSTKhaoCKdkSQbnYZaoFdyvk+saSA5iHssQiudB5tMiko/Ad3PFngZmWxOgBGwbkEqhcPO612SBSd9NzngmqEDBC3l66IdAVfwcUKB8g2AqInENfIZrjQOs+BDxWP0HAqJsKURkmQbg9hOMQydgCYxnE9iS7lIfUm1bBFTL613Z+Uf06Q6JgwrnRB0dM10O5cZXbXy73Sbj3ldY4L/FMoUDkqjK1fIk4mxZZMnbrSrPKJ5LVVjsA0CrBATOkvlMcc1hramCZnyG7v5yhdj2FllrPIXdPLTNSqLxr2Og6aQ7F1xMqaKf4/IInDVTBtz1BgBzPRu7kKu0gL7PfYAUkOhquSQc9nzWwwejfOEWZLlQxfSrVz8PBYyH7+HGucTGnlEOI81y5cpZ+/y2Z/GVsRm/AtFs6qV9sK8FsDvTPkYOIEn2/RHv2SPYAhg3cQdJPraG9u3Cz55kyuOgNVH0hqYe49RIIayqiw4dyuvEcmFNLAM5SX+Eb8YDbt5doGXlXUELJYBo0oD8XxTXSq1O4Pd73YfyTN/3PEX+kUtRo5nh89pelKOOQYza39GCq/AtSW+J1g+c9ZUcTP+Nc4BtmNnzYmSTH5slKuU+8vQ5FGU3DZ1I0+OG2agyDyZTxvhn0fMIx9N1rpv18Y/Ao4WNgZyZUO+tlmWLxTZns9eau9Yiv32MFnuaUJqdVqHXkEqy2Py+XVUga8D/EsLmruXPDFdUhnfbeUv0B55NU/lJoabOnnsokHgeBfFnRT7BaEL95HCmcZj3kxXh8hXN9v9AcvYgfWXsbUReYwrddDUoTURtNn2i8gGkkWNTWBr2yFbK3rXpMk6yfYfD+9P8q/IxOMsLweZA7ye5nFKw26Y5/HOTT9r7N7ZRaGtEAjfdw3suQy52Gw2BxqvLD4iQnQxSpSH51aK+Mi+8bgPSm/s5Z6P2YS8ws1r4+3Q/lBwHh5nFGRsiv8zTOmebppgGLGCD2+ossFNQk/S5UsP5DMuwJ2okfT9ouP4yYfRvHGM+x2fReFxx+DgBgmcSJkMgjRbvdaqbQDFTb16i9Vu2bnctgh2Lj7wnwHn7NVxgDM4P10RN9DgNc4opRCf8ZRAYGDK4juHuOHBjh/RJvAyi8KrhoKJGf0Y/dNEEyfvoy19v2FIhDXXVC6wOUF+WCJB76U9pZOOSQRKDf64szZxKOPan5+EwUTZhxAhkusTXO4b2R4rGWnoPKm9Bm50P6HLpZs24fx9TOmNQPw3DJgwwzvlSrIJj5wJESpP9arz4fLJ71BB3ALMgqFJBrRukE7ZP/3PgF1luI7I3Uyu0+GMvN7NFsm/UEsDBBQAAAAIAAAAIQAAvn1oCAAAAAkAAAAiAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9fX2luaXRfXy5weStILC7mAgEAUEsDBBQAAAAIAAAAIQACjokKGAoAAOcdAAAqAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9jZXJ0aWZpY2F0ZV9wYXRoLnB5rVnrb+O4Ef/uv4InIKgUKGq2QD/UbXbP6/XeBpfEi8S37cE1BFqiYl30AkVv4vr8v9/MkNTDdrKPXr5EIkfz4sxvhuPBAP8SWeYsDJO1WksRhizNq1IqxouiVFylZVEPBmYt52pln6WwT3Wd2UeV5kIzjMosExF9HvBlZLleKiH5MhO+flKl9Nk1r6q0uLffFUo8qSxd2k/MSs4Lfi+kpoq54lHG61rUlqxZ0hQVqNph8hE1pw0l8ipJM2F3bngu4pnAFy4372HH0G1QKUs1KjbGUwF+3Eh9J0CmFPFEylIOBuPJ7ezy/eV4NJv47OfJrz4bj9gFc1RWB5FUjq8fH8QGHyNOi4NBeDMNxx8m45/D2eX1BD44f/rbOf7B1sfJNSxIEURlXoFoVzpn+Pd28tPlDXPfDP/z9/N/MO9NRzTtu8HpG4+eJjfvXqADRYD5u+lsdHXlQTiQD9lYSJUmacSVINPcnqHecMDgr0JvDwY/Nq53wUP/E8XFTK6FZzh95FINKdDom8cVV0NWK0lvS3GfFvWQJVnJFa2IIu69VyLX5F+S09HYiDMSayFTnrUyCzhwEKHWVSbmsOizIAgWtAWMVKjKkNQakuq0nqRSb4B2ZpnWf6xkWYHcDb3FIjEGubXIEo+dvdaGDDU1/kkBWVYw3A+6XAP94XNs0SvfwRQ/e44l2RrzTcsWfHHI1FIQL2/QfA78II1z2vNZUT6aQzvCKU1wn72+YA2jYbPZEZU420MTMF52TDxVKQQfKwumaaz2O6fhlMHJMyOjd5CDQzlIa1inNWin2GeepTEcX1JKwbZoNdHoY/F2jrXiX6yzzkRWC+ZABg/QJ/hVXuaiUMedYeQjSAawmuCD65z8enaSn53E7OTD8OSa/TIbQ0oSzX1OFJql5xkp4onnaSHcpMxiIYcEbQcncJANlAmr8rHw2XJdxBm6KlxmZfRQG07sr6yDDZ5/ZHvkEZ9QCh6bZV9z1RtpXa+FrIH1/DQ0Ly7tz18NF4B4KUC5BLxN8ayiVkewuC+7/VxrC98Cku59MfIWbUB+hjRPNi4czLownvApyAHFu56J00jptAdMX7SBmIlEheVagfLbCjI8AORhEA0MX1haNMZBINC+CYHXjEQyQ0nhTVFCknf7wRcaPa335o0Y+A9SyFskA94xMGHNqrY4JDdn+Qy9t+eeVNRfdtCyLLPWLUpujiYrUrldnze8PK+hF0+RqNRBMTnK8D2HXLKILQo4BsMdIpvC20MrGzPaVcpBQ4sNSpAWgEhn9lFrkwmeAEuEbrdXpE8BRZRAcBWFZ4J5fr7w2lIBn1GtcCFoXIAJKDl0Ag9pEfuMFujggEFwL5Tr1Ovlb9D6jDKFvQUEquuR7vgBu4Bu4N3NnePZ+rdGU3P+pC1CPS3oDCyqSYQ16DZE7LoUjV8flmASNBsXGc+XMSeCYZdMyxBcZum3SbFRjupSZTgi56yh1GKQH8YI8pvjl+B9Mq+ThV2HdMKqp66pKf2I9o29/diiUgLsCmggj1hltTAOWBxj2xrh6ePxehKWgIUP2osQhx04Aa39xhwt5/lT/gpd7SH1T+DCiOAQWl+pucm3TlJSZGP8zh3dLN2s86WQzsILsvJRSBf+A0lauc65A7woLXxjIqlta5MUybrmWa82dYqgqUMRGFKgqXBzCO7ursa6w3fx9ePtdDYdT6/C2dVdOL66nNzMvM5HQbQS0UO4KmuFWgAPjRsdCgCy2KBsCAVMX2EOi1gP2MJ6xR9EuOLYZ4XgBPj+aFkEe+0qtPfgCy3U5JGGO2sVOPgTHYnWgaCPcWga+hjYdiUdOTu2AkpO1ximSrYdj3ZMQcOC/Qr1KljHFZtWogBZTIH6QA8FYAXKlYUYsi3JCYwn4MRquD/t/gny8vKzoEachJjeyukGR9vSgB9Qh85RLjeAl/2Ohg5uch1ifca2693klp5d20IgC49gVbPtdhC2gyHoHbIsrak+L0jYDZpy7Ly++oj6bagyYvoViKdQQj4hkut7XOcw3ekdrfmdfe/IKQJ3AH+uIJOEpnfAxros8KLneOwHwH1QJ/w0uvplchdeX95dj2bjD84xTQ4uX4kDx8ruRAT+/kvN+oGCqb8F1vAErSuayLuNEu1DIMn0M74BSiOa4K0S0CVnj6laYdfD6TZXrSSvBahLV110fqNelfFItPBEb4RP+OTbfkQU6xzv9cI1zeYrKn3QiGdlcV83bQ+QIyqd946HWH2XQ8h8IwPTpWv/ltjuqIqpPefBNRD46GACPth65esaZw6ALYRsR33xLVrFpdA3DK0eanegxoGQfrBrjHEjjqOHiwMkeylSh9+qM+KMuRL1w6gTND11TUL32trnUtrePfazfL8nP/QBhikL0f69ewemIgHUsZ7yKKxXpNoejLc+xiHDheMEv5VpYS4fnvd/4ft35LQ5gTq9L+DWu9yYkBntfLxn4BamHjeR+xzWH4RV34A/U+GIxoUQ42xdg8aoHRTwRjENhc8q1Absd8UrVrGin/RUKqNyXaj6WLT24ciGq5017V2DvhSIeCdbPBOILwRd1wEmdQ+agra5MQs48cJR2N5QlIzqKGUt0uV3P93s6HWORDbdyLDDYajrPEIFi1NpcCeArhISBZwFvV76dOEEaBpOEet1ohdwpknuQIWGnf42E8GjTKE2NOlF6nlenybJ1vXKbRc3qchiMsilfWz8mkbC+Ldz9rU1HkpdtwPt9ZpaLePFr+hE7ya3nya3Xvcr3WhSyxOtOFjT1YGk+1RTH0sZm4vRkC0dp9eFG17WGoNCp6dKQhkS8RAB8U9Qv9dIG/Vf6qQNicGTJOP3tZFCiLd5jyvuUbLfWX+afcRnB815Y+9LvuliucW9vt22G99ff3buA62q5uTjY+9acg1dsty8vZy6OBXoL+ghRRrTbGBurh2PklfhMi3dhpPf8kce9NAjO5BtqUJkrqfbejD9yFMcraBuKLa5TodYliUv7oX76rxT7Fv6OX5AtPQA5HbP9MNhDLjo4qaR1emVDenwmRuvHRGDZ4lBDR0+jkAqISS1/x5Wq+2uSdZGVHNCUxqVvAS4SB7EpT54DAH3WDH+Ny/ULdwpvg1GdS1orygduGgQs3/TmeOQ2tx2PkxGcNHZbZdlvNk1q++n0xms/rdwyOu4iV7H33GCJC1inmUkC2tiHFK6OhnkQXH2yvFwoKm1asafBsHtD2emj8JZEtUqX6NsU7Y62C6VVb47MNT8Gg99H4Z8OaVNI4V9fovuGIU420ub5MZwCSNOMFq7e9MbM0jDH9CYqRg4qUiwHsxfLfQYjsDLzN/mdvbmLGiPKHFTl4wub1tUIErhSNGdO7Y1X/8g6bawRc/unIMZIdlkI7rZGNrfMVuQoQPRvzOZcSv9M+DTuTvre3Oai5BQAXyDGNcMZSAV39IPE87CM2j05S9GiaIRjjf4A1BLAwQUAAAACAAAACEA60hXFsAHAACSFgAAJgAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvY2VydGlmaWNhdGVzLnB5lVhtb+M2Ev7uX8HTl5UKV+v00C3gwkWDNAssLhcvkhR3xTYQaImO1ciij6Q38bn5750ZkhIpeV/qBbImORzODJ+ZeejJBD9rJbesKNZ7s1eiKFi93UllGG9babipZasnEze34XrT1Cs/lNp/05u9qZtuJMtHYbqR7hZMvRX2vFI2jShJe85XpT/0gjcNXzViyv7Nd7u6fbDSFTe8bLjWQnvJbspK7LhBy/zqexg6z/JSKFOv65IbUaBYd9b5lF1c3ty9e/vu4vzucsr+dfkbzPTS0eBSKammrBLwRzzzbd3CuhLrveaNO6iRD143fJ1MrpbnvxQ3y1+vf7llC3Y2w2D/3Nmdwqb/i3Zxp/Yim9AUe9/wUug5yDH4bOW+NaKaW29wZq+7IY0rsWbruhGpFs16ylq+FXOmjcrYtz/h/3Mrhh8l4HpbnCThHFWx17Ql+6Jdd41+D27NJ+6DCtHPOatbM7Hq/7cXGiZWBwOXtGCrJKGFEm5YtIOFyQQtN/xRFPKjUOnO+u38B0fk05ytG8nNlH0zBRcVqZayAQVveaMFeRhcD/uTXctWzHv7MC543tFGpVCCV+6g3EXW+8/WUtE3cIelJzBxnr3YeNcP4CQodYmQ6w3/7vs36Sr5fZbkf8i6TenY/CNvIBxplmX5RjzbbWn2YX725t4aJxtAEihyBuFt5E+12RRoRrpOjuECzr18e7RqXpKMVNTraHOtC33YNnX7mGaQu1W0iL67pcWC8JNaC0h1Nh+iBENJczavc7U1Sgi3Z8rqh1ZCqRCYEtoBpfcq3z5WtUq3shKLmfxhNrOLRh36c3zAp4gPA/jAyNvQ1UZsIXK9LH6KJwXzzgB3bd3erBMNUh1i69K0MxtQ1YvulIQ6swWxJMFYEsaYAGiFWnInluJeBka7jHc6e3V4G1Y0NlzxGjQO6whcsNkIditKCPgrzY5ur79b8VyKnRlt61WfupfeGDqURnjpn0FZPoZZ3oonZwVuzvctAWdbaw3luJCPwX2TgENdYWSEqV5ACTokDY7ycFEMduDVh2bsuIJLzR8auTqdCN8kATog8KjjHwuHvjj8cZxAIJsEMA8u2pUkQkERzA9KE5WdoNCMkR1DcFjiptQCc/yTZq6wLaDPRgEQz7U2WDw+hwXGNRMxKCAUn1J1ApTdDPSqNCFVyZQlgf0whPjTysuPDAEbOge3BkdAQ+EH7WEL2ROZE8pjTUp91s0XJ7MsCE42sPnzVp7Oph/ROhBsHxiintXQTgDFpUBnFLigIWBM4iDJHAK0UB9FldJ/au47H907dTDXUqn0PGMrAHqT395eXdiJFIfvb5Z3y4vlVXF3dVtcXL27vL7Lwl15uRHlY7GR2lDXcT0tEoHT6/WhwCrqDsG+VFwvry/HoCPvLOvKIQjIdEBPawlWmiZn3/2Qz+DfGQTLepZj+84sHOXeLL7PEFAAnbqN405TObTwCqiZC0vuun0WSdZrr9v1fN+GYL8S5ce0EW0aS2QZJm48Fx8fZKtnFJHTPlxPiu8KG4GUjiR/tCiB035So13OH4TZCaEQU+mqbrk6FFCatrbQYdH3J7tUXN4OqnFgoAUR5l5RjYjNCEVuYy/paVnAQTwwHYGB3m0ZYKhsBAinGKWp+RckmEYV5S2022tp3gIXqoYOfblrIQXC7DnSGVSYEyBSSIQ79hDH60TF+tru2B3BSnqWsJVg6Nac2fKUA621dSqywQXOcoc+ch1xcKQ0LOqWVetS1TsjkaBJncsdAHdHG2G0LP5zs7y++g0YJ40ubi7P7/zg8r8XV1M2k2886yGQwtK6Ii29aihiT6vEohSM5wFvsOPcmt1xnInj4u/aX7XwTwTyr6jb2hRF2ivA18AkyOCQXHfzXD/OuwfXhw+u0t1PbVDumUvMqt9BtLzfAaLE0VG0q9zBuRzAHMpb4SmFutujGyF2dlNwD6EneeF7px2B3f4rGOS/0mkd1ZkykqJ1WhlodNQQAGT2O7DN/oXAe5eit9+9e12A+g7bvS69kU9tARVMQ7GlqOEsEUXIZeSX9q5+hra0A6WH7uZCnoG7ho+a4Pn2KA6dandUEATg9a9fs38C6iZRNQ5dxW5HTgCs45UPs3ssw3DEgDzF+0mie/ym4dVQ2YrsyUYPz/jIs/sewEiS3AtWU87TG5YiN+BbsWVRiP1SVAZpoqNgp8A0MPbrydYpM4AtWQdeHGtKeicbf8m+A0NGut84LO58/pHLVV0aO22TMUBCd7ED3A3QMWB89hKOLz1l4PQCXvS9KgxPFrzUoD30z+guBV0nz4KnnJ1BYug89G+5/tTG0mKvDD0IFdAYX4J4qN9NHtMKgNSa/TLkvA1ly/huTuemG4/5Zd2u5ZheJpbqWu5U82ZBWkL+auchN9pKj1ehbJui4odRTjT08OgQInlFzPMrMTJOCxddMsDhjbRk0bu7wAgr3j6INPiFakC3PxnX3vwT4aZSm57ls5gZftmuzxIBeJHGLw9NttnuxA7ARVYHdnxFdPOV/RUGT8nwNd3XWrklXtgX2nH8utRyKf2VT/ljtOkLT6UpmYlAYYDI4yfB4n8KiH9cwIfTaIt/PYUV7W/8CtE9l6xpY4oH8Ye0hmj5eI47mU+pPrr06+PJHnD6hynid5O/AFBLAwQUAAAACAAAACEA3rZeWQwDAACpBgAAHwAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvZmlsZXMucHmlVGFv0zAQ/Z5fcconB7pQJjFQpSGNskkTo5u6DYS2KXKTy2pI7ch2aKuy/87ZTpp1Q0KIfEjiO/v5vbtnR1Gp1QKyrGxsozHLQCxqpS1wKZXlVihpoqiNzbmZV2LWDb8bJbt/Zbo/jQGy5tZN7vAuaBgSdl0Led/Fj+Q6CvG0UtvoJ6mW8lhrpaMou5ieTq6OPpwdwyGhp7la1KJCpuOb29X+673b1Vu8exknURTlFTcGPiJ9NRZ+PeuhklEE9NQ0h+YWWBIaLzIng5WqKlCPPM0BSL7AERirE9h7D4XI7Q0NBo7s3ShyjwOyeh0Q3fOTVw2t2Z1LhB06KeOFYe0m8MrjJ6nf3eLKsrix5d67OEm2cBqpHTKg+iCucqwtsPNLr2UAX1wq6AJuAN1fT0dzYfBJJcp4rGQp7j/zGkqqIGwcj4cRbPzihzgB34iJktgWKDDOCnGPxrIXYWhCmXxtSOooVCPMIcWtS1Iz5/tvDljQVCrdgoGQ0OFs6bq0M4xLGjIAFqwOwX56KizqQmiWgCihToXJnAqWJD1OTyRt6oJbZA41dTpTlLkqaDq8hFl8O4zp65O+DbO1RdPnAum2CS3gHFdtHZLH9smpviit4NUTE/3Ade+hvk7PXUM1661Bq3acwU0uRMun9cAJqZ4oe6IaGTr7t7ZfIpG0Dho29KKOCwMLYQydw52m/9Fo11K4whEovR8fpH/ZcNGQN2boS8Zn5L2jy/HpKTiNzxhQd+nugf7cp2VTVQtu8znzBfuP/WstpH1EYCnsXDUWTM1zNHTrFdsQB4nLSkgEbkFYOmKy2DVGOJ3BC0tN9syWc1UFz3UucAp7GziNnQ/QXXVcr6n93odu38w5lQSkm61vH9KNMuk92loULHlIiVTLokCTa1FbOiaHdAGnqkbJtrADFzrPvk7PJ2ff4FcYjafHR1fd4Gp6PRkPYKgOhsOA6Ci4XFl4rH6DAcS0q7tnSAnyRd+AME69fObEJk9TZdWYOevDDt+sZc66PNlZKtZeflv+dAjqipriq5lEvwFQSwMEFAAAAAgAAAAhANBB9dLTAwAALwkAACMAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2h0dHBfY2FsbC5weY1V247bNhB911cQeqK2irC5PBTCOu1m67YGNuuF7QQogkCgpZGthiZVksrGSPffM7zIkpVNUT/Y9GguZw7njKKoVvJAiqLuTKegKEhzaKUyhAkhDTONFDqKgm1vTJuVvAFhelMj+5OW5Sc42bXm/dE0B/BVSsk5lC5nxrZlX2phQDEjVUresrZtxK73Fga+GN5se8dgOTDBdqC8lznaiN7jWhy9uVMcA7OWKQ39Q7Tpljcmin6/Xty+W83XZEbocj1XyhYfdZf9udncz7+U0FqwKXnPeAfOLYmi2+XdH/P1BmNfviBXV+TFZYSfkjOtSfFOmIbTRmYr9rBYvmEakhyfEvxUUCPPjWhMUVANvE4dZ3lgLvM/KelsipzUXDKTkGevyZ0UkLsU9mMjnW/qj84dwXiT+zfUU8AqtuXg6rlkWyn5kEwB3rogG9XBeVAjjAwgt11dg8otty4DPnoCTabB2JuWnaEcakMHcEkyrTdEKSg/F66YL5MMMDSIinEeUFTMsJxsjwb0f5Hy/2CM3X0Rm35U+8A+Qd0E3lJyURxkBTmR279xfj0LMnvjEEO1Qr6QoGmT33n4SxiKlFzq0c2cd9TiOOHgWD/Xx3dT4U52tnxCDaiOSuMg+IF45nSXHSTKWIqmpL77pj55Xs3I5Qg0a1ApG0+dG/Xo7MJcDNb6dSJCC5AJ/WDbpC7kAGYvKxxrg6JCzYXT3nGg817kH5wVvz7iiMnqGC6X/OuISPuSoeW0F39uV0u2Xt/e+P/BP3Kc9Jvkw1TLK9Atbh346AlzOB1PKRKtjKVtShf5qYeQnjYHxYPncS81YnJrZeZTZNYk2AGIVCSOQ+LMuaCFvnr10rLvrbrcA3rOZiS2UHVMgCP9P1/67HY0g6RxMZQoSAMFYhF+e1I6lE9SEuZ9FuD6FEYdR/IIyrC/skVR+MSL+/vVcrMsNjf3aV8Mz8Xd8rf57fVfKXk+SObH0Icy41JnIpzqb9QjDfdqObI3G5rFsWIdN0V4SpMke1CsLTxK2u8/9RlU0RM/s4ehyMAXlpkOxM1A5ojLJ2KzgDNs9tGWfdJbwT8daEO9CFJSx1/DHDCzf/wl/EEfdXyMB1Kdwc/A4O51kZKvFxdBPCmJB+BxTmK3QuLHAcqxAV6NAe3AqDD8YQXUjcCNN50Ov4ySsHIe9hKXn9d1Tn6kppRwKXbYbm5fCkhSeDX6F41V80huthd08Tkz+46hIRqV9vy0nTgIal0T8vqUfbKkhrcxjY2Uzi0+JQgFMM/O7Keh404WopSHloMBu56p5/osOhmvQPs8+gZQSwMEFAAAAAgAAAAhAEW4NXjmCQAAyR0AACIAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2t1YmVfYXBpLnB5vVlbb9vGEn7XryAWOBHZMpSTpgeoACV1Y6UxktqGpPRFEIg1tbI2obgsd2nH4VF/e2f2wosudoIGhw8WuRzOfb6ZXfd6q0JsvDhelaosWBx7fJOLQnk0y4SiiotM9np2ba1UHiUpZ5lySx+lyNy9kO5OytTdKr5h7r4s0pRfRzktJDNyE5GmLNFSInqdOOHnihVUiSL0/qB5zrMbR50p9lkBD0doVzY0ozesMFRLqmiSUimZdGT1UugVLE9pYsXnVK1b3K7g0bxQ9yjVrZ9m9z2zHqEL4oSmqXv35vT8/YfJeBqCx+QdK9gy9O7WIrUSolTUbN5l4i4bF4Uoer3Z5bvxRXx2PvFGWqxPBre0GBRlNpAsKZiSg0/lNSsyppiMuIDV4pYnjCaJKDNFgh5c2iTvHdBprn4jIBj2PLhyeF/TvRbZKuWJ8usPDlHN1oVQKmXLh8nOs1ua8keILoR6A9oepXp/efH7eDqLJ+PT6eUFeOLFyS//hfV35xdn06G3BGXnPFMhhoPNayaLBZBWL05eDGsJIX46rE2Ex+fPh05JfIKXtWXbluir0w/TMbD76SQ66fXinJaQNla0VJCAq1RQpQXiZ71f61TyIb5fWDaaFSULWqEY9uyFhkLGDz3gox8yumEyh+RrlpT4xLJ4yYuhST69BhUjSjU0okHyz6gavlmylXfH1ZpnvmTpKvQgVUS2lJY08J6+dCp49oJMKovMZb39zEoY2c+Dhnur6i0tUKz4TbyhudZay2i8A38WLWkrjMVw5z1YgKwiXTY++X08I+BWYhgDXzmoGiFbEkQ3TPlkwxRFXwNttbVrLe3M8q6ZWn5jjeNhTcFqP2QElPeDRuD7g0Ygw4PqPqKXtYPt6hV6t6yQYJ59atk7dEhY+9X7H2R/xhahl9Jrlj5AYX/BBPzRxuPNsElTvJI1zW6QqGqMGcJD2+nGK35rKQg9YuS7l+bJEwU6At4WTIqySNifxjQgs0Zut7XstmuvTmev31rnhlYrYAO2QWVroYMNK27YUyBI1j9iAyKtDL7D1bhJKOtjrD3r1QNF4/rNvBv0xX4hGU21EL+VwjqjV5ylyynDhiaKkXNihKL/89NZhb9bUsvf0zkXS1d0LqLdQvqeqqMwrbQWVStdxdLe2jgGhzW2bIy2nzjWixZ9t+bJ+l/5GcMOSbgiFbLdvtKCRs+e7KTR6OSJRbGpETOqnLzoZLV9UmlNtqTmq4r7Yf2AFwKp9Ynr3O26DnWN7CSeTrbaMu9H871VJPCotENAVxJefGVfRRIqp5TeS+w5J/uEOmCUS2Z1K9gKWtLSXxHtCc+4hbhxI9hjsILKSzmUO8+OaoMXu4UxDjyNNsGUQiH58LPgIDGor+nnBFsxWSBzn5yenY3PQBXyx+XZ+ZtzuA8Oy8LrHqvDcRHXHyHLyGLeYM3isJbpnujRyCPjyeRyQo4LMx5sJqOu9wDWDMu+0aO/0CDeT8SS9SHjGx+wzwnLlef/0Ix574X4VOaabejNQCUz2GDwGd51lXpUETTK1x8GURwjRsQxaODp6RFTsCm6RwFC11jKpXocDOZcsU3b+zpvcBFDq1MPxMXGP9KBwaKjTP323+pkO+4hqiPDA7ri1ePQZZszmoVoN1881pmxOKHgUuCldjvHw1NDB2S7yjqmEqd62wZaWAqjI998N2E54qNUkN23Ii03THM/JJZlKYU26sY8JHPAzb+0lLCjwoExQeYs0SOCw2Zpn/4qmVTmQUI8YGsG98h1u32k6R/XX/8i7n3zRFAwnQ9u2BJ7s51NXTeC0bTcN789KdkWRQauegYm4QYEOoK+jdy8Tf5GePz7BDKxXhropWctlKESYJ4ugee8IiIHZxHY9SmkQ1nwbDoS0brho1jO3di1mOubxXaBKK3vsYQ7JACjgELzxfFueCQYUGaDCln1MX/6CwzA/AerL4y6Vlu6XB5XVv9uFwdaaTdgO5hrN28P4mq9pYVoWRA9iJzsVhM1CaAjXXJzh7Ekx4J9LZb3BzYDMBfnvBlpwVOgx/3g9hn6AbEdF8coluuRoTtTozNNGOFNvS3EIsEw1AutYoHQorodH6Bqc7IE1FPsMjcTutEtL/SEwt3UXhH4GH7hb4vnw0lwOZ11c2A7YI09KPvQcLQXxnrX/V0CaZQzgQSPrutYtvZQJmKmN9k9T2gOijJVx3tf8UOAW8+Ka6pCfYpkRlMjeutVKBbPs5R2td9/1Q/mJ7pK9I4LoobaeFyaZ12GeuBalptc+vgyiFiGg4cffNusanRwwyrqVlsZ/h/nUuOaY8Oorv3ukKkPx3z7wV66uDnrq8epChX4ukGqZTPsXyEoPAOjM8BkrWaowx98rUC1ZtZsDG8mbMaRvRFDMzcp/OvOeWWd1nVUH05tjPLQu76H7mA39d3MfnjT1Tq+jd7OZlcTQBnAB9ZKdH3+BfGyB2F6fNLxLos09E6iE+Coj4+ijQAfiownrbwFxxoGL0edDDzk0uac8SvqyXj79Orcw2NQ8PgaU1p+AlTBsZVasWKFHOBO7wE9SQ6p5u0kt7ZGpozlvqZolSEezoEzjAfqozpvAO0ZH3RTp8sYI9ryArjKoIRz3HZQxTeFKFGAWgfbQQ3wAKw7iD/QLmjtW9cgAdqMhvXTEtxU8C8atgDOV+Q3RgtwR6X1Qdghr006PMWdCZDY7GhAX0PJHojo8FpRDkzcLvept6GffYh9aFwYhK5RmGT2g6MIY/Z85k0LxB12mGTHeqoPvDQP71im1iec4y407KEY7BFfPP8FFpceqbuWqfrMCOzoSVdQI+Biy8Q6wmweJgzg+OkpUqB/SRfkbKHMXayx/+7WB0yFG575nSNne7Dsa8mBNgDvIi6pTDiHj1B3t7bkNxz8bPrHM6jCXYzRJ+Za344fwsZZQQu60KVe1aHcVvHd+t7BcmejUMcZbdQRkDKNptP3r826RaLh3u4EqBIoEMViYEPLVNWcErriKRths9+vrYTCZ4Cj2ivOr6hmoSRmr08wPeSQWH+YCaGHqvIMT9H87kG7Hu/Cg8fq7RNzN/SthVQ4JRZIIyR051teiGxO3n34bTy5GM/G03g6nvx5/nocv8UhCSbbR8iuLicze77h4gUyISDGkMGgWvXnFQreLvpodX/Yx0TFFWOjfjesUCus8tpAPGb1m/8lDdrTZAedQq+mql0RWK+1wKnZ98DvsK0xzrtyAGOTxCHX4ClgdTssnX2uiw5+h184WTub9IPHBbuy2/83jP4qhYJdVEiijwKqCg8K2f12VJltBtENAVbsRk6fZoDXAG2MwEgfBgBmBbX5mPgakmj6CPRoxXp7I5o7S8DD/9akY3nqMPjd/3UFwbwPcZIwBeCmqvdtZ017kgnp/QNQSwMEFAAAAAgAAAAhAMidEjqzAgAAVwUAAB0AAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2xvZy5weX1UTW/bMAy9+1cIOlmF56A7BsiAds1hWJEWWfdRFIOg2HSjTpYESV7bBfnvo2Q5CTZsPtgS9UTyPZIuis6ZnnDeDWFwwDmRvTUuEKG1CSJIo31RZNuTN3paGz+t/KsfnTRGB3gJSm4mJ36w1oHP560IEGQP0+m0r0h8/zIaRpwVYXvi5Ba3RfF5tfx2u3x/t7wiC0IHDS8WmgAtLQr+6e5idXWxvuLXHy7XF+t7RMRLpfE1EpMKabHaCgc6INp0XCg1J61swoMPriL4+o53dvsCnxY6osxjqeAnICoDwOZlj3TEI+Td2VknQbV+TszmCfNh5M07skIm86Ig+GjzjI4nojVuy4lrPYSG1dKbzrhehGT3yGlBe6mU9IBytp6y5OdZhu1BzfLm09I5g+G/CDVAWrN5wsXHOqlDGWtVt0Nvfbmj0Tedx2wqQhMx3KVvpJAVwaPIk84TXdxlqmjIqyPfPatIFHaBxa99aM0Q0KAGv13cuQEY6tgo4T35iDF1yrBcvjRgY0PlXC2eZ72fjWt9CRE2J5fCwxEbBUWps54OsEt1NIxoRmRHpJfaB6EbGI0VKY9hK5LVYoyA8kCOrZNd5Bz+tP8/EatEExvX4Sc2JK1IuoUNl2wb0fzgfKzdFoXKSOmxCCF3yFQwLXqYWjbB6rDhnUNr3fHGtFA3JrVxBLLDNWQeDdhCXGy8UUOAkuHctuTvgYhBpR7x4yD4Y/wDH0yioxG3S8D42ldESQ1kd0gsbrXZ08P1SYMDAoUMp9Xq6O44vXt09WpzpRjKFaNwvt+lDNDtWA0vXrnwyNr5wK0zTex77DI7hDR6UfNZtM/OZ107O6enk1eMNcp9/UC9GVwDNM44xTbWgf57qE4GCX8f7WDfxt+IsaBz+Crab/jX9c3q+h7H4DgBdaqRKRkrfgNQSwMEFAAAAAgAAAAhAPsoVZAlAwAAXAgAAB4AAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2xvb3AucHl9VG1r2zAQ/u5fofmT3LmmG2wfzDLoshRGu3R03VgpxSjOJdViS0GSSQv78Tu9+DXdRCDW6V6f5+6iaKNkTYpi05hGQVEQXu+lMoQJIQ0zXAodRUFmeA1ev5RVBaV7zdiqbI3mrKrYqoLIa2WV3LZPP5aLX98W89vF55RcCnkQC6WkSgmqpOQg1VoHmxqM4qVu7b76axR9Wd4ubn6eX5EZeZedRdHV9fVlMRC+scKbxfe75Rxv78/s9dP5/LK4vrjoBFFUVkxrspTmDgztE0nyiODZ42OndNMIASqP2mMV1rBBsLjgpiiohmqTEsFqyIk2WIw2sM87FO6zLEuJXP1GpB5SokA/izInm0oygxn5XC0CYgvaFHvWaOif29wTcvoR8xXgM7THxs1s2NR/2rDh0wcJl5FndBlMnHarONIZRyg0gMhDAWhuk5horBvr13+3USzQYy2wCONLHPcgKtmIdUAwUJ63ZGOO3DSu+drwKTlhatvUIIxuZQNkOn7s4Zvensxmg2Kwq9eui7NaYntLwUuakA99MT3G9ijAmRAvgGJrbiN0z22VzBio94YOqOlzTyYkSgMU/CQEFCYaHaw1F/SYVTRjT7Qdg3Rkc0LeJolFw2cGFcqOyfEUHoHymtChr7GXQaslPaWuGM+o0w1DMWV3QlubTVBDtyVuAzrocfRLWoy4NmwHM3dFcJky+sDNI+3XS5IMG8En/Wo27MQxybiAaOzk8aTKmIuNjNPhuPlX/MW4snaasC3jIk5GDsc97/6xTAtQ1xn/WxP/6HOEMvdgGfU8WAXoik7bC55K2BuycH92CJgmk8p9a/vF6xvQmwa5nVSX8g7Q/2DDHY9qJeVuUMw9luBX2B9HMl4ni220uHH3M26G9k7toQMkuAnrZzryHhHZmFLWVsevbOrJspn5qg6PvAJyq4YDvoItEza8MLBOu+mdDkLqwqUWkaNOdSvMxuobYESOC+38o2ObDe0VX+JoryRCUI8dhM7v/HjKgiqmN4KzswyQvLxgOi1qwbft7KrWFZKd0BAJpX708cPuGNwck2DklNCjvXHqgU1wDP8CUEsDBBQAAAAIAAAAIQB9N2c0EQgAAOsWAAAhAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9tZXRyaWNzLnB5nVhbb9s2FH73ryC0h0ibqmZdFwzeMqAr0rVA1xqt0W1wA4GRKJuNTGoknTbz/N93Di+6Wemy+iGxeTnnOxd+55CzWaXkluR5tTM7xfKc8G0jlSFUCGmo4VLo2cyPaVlcMzP8pZm6Yaodu9Xhq9koRksu1u0A3zKnrZB1zQorO6NXRVD5lNY1vapZSn6jTYM77eqNMU3m1ISVv1DNni+Xizfsrx3T5jkVZc1USpZBJ06+dcisDHOL8sL2hZJGAoiZm8xq2U7B15TsBPvUAEBWzmazoqZakwVds/nMfgh8SlaBz7jgJs9jzeoqJY1iFf80J9qohDz4mbySAnYQ/8E1We7WkHO/eDRb0S2vOdNzUvLCrEBQSmqu7bfLS9i1P3TaaVl6xYJumVWbkmsuSv91y6gAk/0v8CurQbB3rJONYlNyQ+sd7K9qSU0PeLAUP9WurkF9Fe37Zhz2qPkQtctqLpiGdUNrIHQGANNdbWIUlJJVFX1Fnl+8XJA9DhzI3oM9RCnBueWfi4t2Dm06RJdJq4YLzUsGeqI0yj5ILuLqZH/Nbg/n0T5nuqANK2PDPpnkEJ2QSioCkynBEdjrXZFxw7Y6TpIh+gz8w0QZg6lW/X6/d+oOB4DiXJV9+z0gJbwKSEAcI2HHcFXSBczQa+YjJs2GqbnNqb7HW3cDZOcp51EAbXf0fOrRd/l1nEXHfrfSVvNHl0kGvkAz3cij+WUfJ8xZnBYa5EgPmWJAEoJEwe/RHiUc3ovIgm7hjpBYjwDcdpGNAy4GvTN7lvpx686Q1d5TjLOZYk1NCxZH799DvsBf+J+0oyfRSUpOYOgk6a0UbqXAgMwWby6evfgDE0hLnUMQhMmjWf52ebF4i6fMaowUK6QoeM1yvSsKpnU0J3G0prs1Q2G/bxjGBGiOAUzWnGjILG2I2oH5uIGVrMyiJHXScC4IypEJtaHbJteopDwWLVq5TuqExA5fRXkN3A1ygbFrK6uQO2GYQmnPYJaViEsTWbVyraBDy2+/MaN4oT9PcV9vpQKqCDy9WmEGA4Vg/l7eSXq4CdyK/0YzNVQQmGkrRfYSBuJktArRDjix+2ZJy1GjY8H9weYY/sAcczE9jAEBp8JhFEB6Sv7NBBwUS7FIcWHgCIUCj5bIbvsIPIwRzLYSSqQUvIiTsQobywFos2vAY2PUPULHeKrA6Wizp26fNHNyJSUcYg/e/QQRzyiwzx28/ZGbTc/VI7ZwKaVTm2GAymdRS+DW7+3Zndy7wjVoiAc5QUfB2a3YduAfssftB2RSP+iodLTugV83EB7QtgjCQLaG4OFgSk4T8g2JIUYB3tAIUBt8Oxi3xYDasutE22Djn7hHk6gPUrbHlD6L5vf0v6c0a5tNWgfaQ+pY1IZhNUFHl6EKoCU9K3s5FXzYoRxm/DG1D33fSbIJfdxwDLuMfisB4cWEnKpvn3UL2GLFEK5HbDJ1wrJGNjHicSQ0DDAm0+e3r3Arhtjb4U3ozC6YMrziBTXB+Cu2hrLvjUwJVFE90TwFZXY1VpqW03sScZbiKHgL5ZCKK+B66RY2FLzkCRuEumVmA27Zsu0VVB7bEuus679ARquqgMIrjPYAjIT4VjvNjiDcIXVuFzKqsH5bdAiLg0ALC+Th/NMnPe3Wry5Nop4GyF+qzETJ865MiWXW2Pk1Sf5THrTmXN1OCgSYQRz6M+kdVzfqQlhL6cgVvRV9EXf2SsIKxbU00asJvV695jchf1AuF/2UQSL/n6QxVgUcueXulAdYLXEn5Cev9H49XgM1HazB0h67Tim5H7ZQeFMSY8/ekkPSVeLpvjVsdgToTz9QEdzHWBn3WdAe17Z1P5YS8Gd4O3JYBlBSqN4oKZpbZQevLbnLjiEtJB0pe/a505wRiLa363Ac60a9sKVTYrutgWiUiKKTMW1bfTaqSdvSuftvPHEnTuY+0UGewobUduq3WKLtnT578ix/8epieWZrpBvaUJ2XO2g2DC2uc97cnEHauXI92NMlmbuy51fcH7wpfkT5aOsYyBGSifPnV0Atw2+ygYx2Iy8Wizevl6/zF4t3ZylpB9+d5e/OXr96+Sd2Bh3N9F4xsuVT76HsCPyQl/y0i25/xD4iAK3YW0U0nPNGrr697Jy0sU8XOVNKKs8Qyj1qzIm8+sAKqDGOy8P2MD7lTisGw3ir4YpXQPdeyThBhT2Hcw1Ea6iAi5Fdn5KLTwVr8DkmIQDH9hLHi55KIdyjzQUOjJK+lus4sivxzhGsryIq9Eem8O2FdobtuwcWJz2xN2Wft0tW1zoObzRtrv4Xb2VZ9oWMa3fO2pSFU+/uQg5JSjCmcziWBvtyCtGilcH7eydw4oz1blLOLP9IFU+/XfXciUBKmf96sRwfm3H3irll6zGcl+ihhx3d1fK4UMSPTk+Rh+xaTxnjtulY9obR2mzuIdo28164D0LnMk8Y359+l2LhvXez5sU/Pn3s9g1cFWbDxYmanfbRGj4mHPvwSpZIevZVgYlClmx8z3GnV5Q5nLxGQt8cOwV3LQM/lYAlgsNi4Ag8WN429kqPKh42NeXiRwLJoeEUnZ9mp9njH0mxoQo47Hxnqgc/RPcV/JKJNQTEPuLFNXT4aEuSTGzvdusp6z5WcKfIPiooZU7G0LtwrnNotDRtu38oU1tqfMf/NVXrKUYa1kK4GM6cQvuIex5KUxxF7nQlaTgeDmH3IuBOVgw9JNzrznWPnHMAwm7w1bekDHqh86WCaprZdtMb2t5p7EPwv1BLAwQUAAAACAAAACEAlG5+1FMBAADrAgAAIgAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvcHJvZ3Jlc3MucHl9Uj1rwzAQ3fUrrp5scEymDoYESsjQJWToUkIwinJKRGTJSAodSv97z5Yd26XtLTrfx7v3fMeYdLaGqpL3cHdYVaDqxroA3BgbeFDWeMb6WFA1xnphtUbRZQt+EkPThmvNTxpZrCq0vQwpch9B2wzRnQ3vGBjbv7y9bnebLazgebksloxMaO497J29OPS+pAiQnVESW2VUqKrUo5Y5CG3FrXwMPxyOOUhteTgSXMu5qC2JsUaJDBZrGmqw7MBaazGKqsOg8u79kXPIvTV5/+WVEUiVSZJDx3RgVfMzdowmQ35F6prHvg+ugu+lxIISfHBTFDYCKQmkZYY3ahknDSwn6tJsCtJTeVr9A0U7SxNlpCWpiaOVK3Np3ZZxdGPXKj7ZX2qjM50+owWLGek1DNcwZ+O48thfTCqTcEXoOcG9OfOAtIEbevo90AxHA59x9leSsW9QSwMEFAAAAAgAAAAhAEx4w1UOAgAA+wMAACAAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL3ZvbHVtZS5weXVTwW7bMAy96ys4newuDZJ0GNAMaTAMXQ5FN2ALBgyGYagxnQhxrFSSm3aG/30SJTc9bD447zEU+fgoM1ZpdYCiqFrbaiwKkIej0hZE0ygrrFSNYSzGNLKQPt63D1iIoxyy7xwf0ftWa6VjVq22Q4KDr0F1HKLflP2NlrHi6+cv6+8/fsICOs7nMB0B3/vfycXFlcP3EX90eBXxtcPriKczR+6kYzNHJv5EJDNPVpFcebKO5MOkZ4yVWAE2tdBbTPxQ8zjKphbyMAdj9QhOorFYEknh8sapbnDO6AH3yAqcVUMWhfyj0RnaEBVmj6WbzTcYU+WE3mnGzRE3PM+4RqNavUETyGOLxhI2VmmxRZ4PvYz8gwlVTOFmEWjonf6zudUv5zgpGOYlDcN4KeXg8waP9rxIJx3QgzelhTQYN5dUvKMqPZQKDfmw1eoEtOqOVPZgFXShSf8p5ElrIA7mnTYGduIJQdS1Ov1SdXvA2+ejaIy7fUtIOlLQpzwNdb3/JMddqoTLplLc7fWJznkU7K68eqBJNbz+SWoXcfIHdEm4oPyRE39aDF6Ei0HePrYuJu3Lef9VrYSdh+UfhN3s3Go1jqu2rokmmifZ5PJ6nL9Pk2x/v1rnS7lMXfehVvr24tCZ//prd0g6oBsOv9M9yOB125SonZGq5KFk2HtQmFDhbJqncAHDF5aF4CzP2V9QSwMEFAAAAAgAAAAhAKtKke8lAgAAOQUAAB8AAABzb3NfY29uc3RydWN0cy9ydW50aW1lL3dvcmtzLnB5jVRNa9wwEL37V0x9KDb1btIeTZ1LE0oJTSBpmkMIRrHHXrFeaZFk+hH2v3ckS47VbqA6GEvz9ObzKUlodUruoK670YwK6xr4bi+VASaENMxwKbTHrLfjE9ZszwPkkxTdwBtTwCVZpu+FUlJ5/CD7AKVff7hDo3ijg+HrtE2S8y+fL26/QQWplnrVkFujxsboE9ajMKuW96hNmiT31zeXt6/Cfki11YS6ub67OrewDzbFZmBaw721lUlYQKvFjlLngpu6zjQOXQF72ZZApAVMLsNmNBx1CZTEbxQazQMdP+awOoMrKbB0dHZZlnVNLIX/nWjmneMJOyVH0WoK0+EDMmBOX4J0QB+hr2AZaleAbUzpyr8IaI6Id0CtjKIBqeIIzmCq2EsedimkmRB/pTbHfGqZfTDrjvGBiz7L4W2UqfUUMDuuDduiIBAOGmO+d/B+GXFk+/g/0Rn1K7Z7CrRzltkS5bMZfza4N5DFE+xmNz9KMue8mBvPPDXlaAsCSWev020LsgJgLTMs61Lquj55nifmkObLErhb6x5Nli7EmBbwfMjdsZNCDm+qqLdx/M6lv47HXBaTn4dUoZajavA7Kk2O0kdy5DyUEf0hj/hJ2FnKRSeJKHUatD9mwzU0skVwgoQNKqRze1ItyfLXZsvr1w5Fkthqb5j2Bcc2W5SjJNU0TowFzIp8knLwApiGZPmaLUtXVf9Ypncot3PrnyQrHh5RJH8AUEsBAhQDFAAAAAgAAAAhAJ3lOncIAAAACwAAABEAAAAAAAAAAAAAACSBAAAAAGFnZW50L19faW5pdF9fLnB5UEsBAhQDFAAAAAgAAAAhANa0sWgqBgAAuhAAABEAAAAAAAAAAAAAACSBNwAAAGFnZW50L19fbWFpbl9fLnB5UEsBAhQDFAAAAAgAAAAhAKJZb8h0AQAA+wIAABQAAAAAAAAAAAAAACSBkAYAAGFnZW50L2NlcnRpZmljYXRlLnB5UEsBAhQDFAAAAAgAAAAhANiSt2jgBAAAMA0AABYAAAAAAAAAAAAAACSBNggAAGFnZW50L2NvbmZpZ3VyYXRpb24ucHlQSwECFAMUAAAACAAAACEAgBx0bI4GAAAbFwAADwAAAAAAAAAAAAAAJIFKDQAAYWdlbnQvZGVjaWRlLnB5UEsBAhQDFAAAAAgAAAAhABK+UAKdBQAAIRAAABEAAAAAAAAAAAAAACSBBRQAAGFnZW50L2RlY2xhcmVkLnB5UEsBAhQDFAAAAAgAAAAhAHG1I/1LBgAAtQ8AABEAAAAAAAAAAAAAACSB0RkAAGFnZW50L2RlZmF1bHRzLnB5UEsBAhQDFAAAAAgAAAAhAHJQdRG5AQAAiQMAAA8AAAAAAAAAAAAAACSBSyAAAGFnZW50L2V2ZW50cy5weVBLAQIUAxQAAAAIAAAAIQCyRAYNlAEAAPsDAAANAAAAAAAAAAAAAAAkgTEiAABhZ2VudC9nYXRlLnB5UEsBAhQDFAAAAAgAAAAhAAfz2ZsvAgAAtgUAAA0AAAAAAAAAAAAAACSB8CMAAGFnZW50L2hvbGQucHlQSwECFAMUAAAACAAAACEAxhc3TGcIAACIGAAADwAAAAAAAAAAAAAAJIFKJgAAYWdlbnQvbGFiZWxzLnB5UEsBAhQDFAAAAAgAAAAhAJfkjzAsDAAAgykAAA8AAAAAAAAAAAAAACSB3i4AAGFnZW50L21lbWJlci5weVBLAQIUAxQAAAAIAAAAIQBp7GEuvgMAAG0KAAANAAAAAAAAAAAAAAAkgTc7AABhZ2VudC9wYWdlLnB5UEsBAhQDFAAAAAgAAAAhACwBNFQYAwAAXwcAABIAAAAAAAAAAAAAACSBID8AAGFnZW50L3F1ZXN0aW9ucy5weVBLAQIUAxQAAAAIAAAAIQChBFMV2AcAAEUaAAANAAAAAAAAAAAAAAAkgWhCAABhZ2VudC9yZXNwLnB5UEsBAhQDFAAAAAgAAAAhAE0QBjM/BgAAUhEAABAAAAAAAAAAAAAAACSBa0oAAGFnZW50L3JvbGxpbmcucHlQSwECFAMUAAAACAAAACEAKMqTAxYHAAA4FQAAEQAAAAAAAAAAAAAAJIHYUAAAYWdlbnQvc2V0dGluZ3MucHlQSwECFAMUAAAACAAAACEA7HsOvxUFAABhDgAADQAAAAAAAAAAAAAAJIEdWAAAYWdlbnQvdmlldy5weVBLAQIUAxQAAAAIAAAAIQAAvn1oCAAAAAkAAAAiAAAAAAAAAAAAAAAkgV1dAABzb3NfY29uc3RydWN0cy9ydW50aW1lL19faW5pdF9fLnB5UEsBAhQDFAAAAAgAAAAhAAKOiQoYCgAA5x0AACoAAAAAAAAAAAAAACSBpV0AAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvY2VydGlmaWNhdGVfcGF0aC5weVBLAQIUAxQAAAAIAAAAIQDrSFcWwAcAAJIWAAAmAAAAAAAAAAAAAAAkgQVoAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2NlcnRpZmljYXRlcy5weVBLAQIUAxQAAAAIAAAAIQDetl5ZDAMAAKkGAAAfAAAAAAAAAAAAAAAkgQlwAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2ZpbGVzLnB5UEsBAhQDFAAAAAgAAAAhANBB9dLTAwAALwkAACMAAAAAAAAAAAAAACSBUnMAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvaHR0cF9jYWxsLnB5UEsBAhQDFAAAAAgAAAAhAEW4NXjmCQAAyR0AACIAAAAAAAAAAAAAACSBZncAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUva3ViZV9hcGkucHlQSwECFAMUAAAACAAAACEAyJ0SOrMCAABXBQAAHQAAAAAAAAAAAAAAJIGMgQAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9sb2cucHlQSwECFAMUAAAACAAAACEA+yhVkCUDAABcCAAAHgAAAAAAAAAAAAAAJIF6hAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9sb29wLnB5UEsBAhQDFAAAAAgAAAAhAH03ZzQRCAAA6xYAACEAAAAAAAAAAAAAACSB24cAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvbWV0cmljcy5weVBLAQIUAxQAAAAIAAAAIQCUbn7UUwEAAOsCAAAiAAAAAAAAAAAAAAAkgSuQAABzb3NfY29uc3RydWN0cy9ydW50aW1lL3Byb2dyZXNzLnB5UEsBAhQDFAAAAAgAAAAhAEx4w1UOAgAA+wMAACAAAAAAAAAAAAAAACSBvpEAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvdm9sdW1lLnB5UEsBAhQDFAAAAAgAAAAhAKtKke8lAgAAOQUAAB8AAAAAAAAAAAAAACSBCpQAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvd29ya3MucHlQSwUGAAAAAB4AHgAVCAAAbJYAAAAA
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-members
  namespace: sos-app
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis
  namespace: sos-app
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis
  namespace: sos-app
rules:
  - apiGroups:
      - ""
    resourceNames:
      - redis-members
    resources:
      - configmaps
    verbs:
      - get
      - patch
  - apiGroups:
      - ""
    resources:
      - pods
    verbs:
      - list
  - apiGroups:
      - ""
    resourceNames:
      - redis-0
      - redis-1
      - redis-2
      - redis-3
      - redis-4
      - redis-5
      - redis-6
    resources:
      - pods
    verbs:
      - get
      - patch
  - apiGroups:
      - ""
    resourceNames:
      - redis-0
      - redis-1
      - redis-2
      - redis-3
      - redis-4
      - redis-5
      - redis-6
    resources:
      - pods/eviction
    verbs:
      - create
  - apiGroups:
      - apps
    resourceNames:
      - redis
    resources:
      - statefulsets
    verbs:
      - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis
  namespace: sos-app
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: redis
subjects:
  - kind: ServiceAccount
    name: redis
    namespace: sos-app
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis
  namespace: sos-app
spec:
  egress:
    - ports:
        - port: 6379
          protocol: TCP
        - port: 26379
          protocol: TCP
        - port: 8009
          protocol: TCP
      to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: redis
              app.kubernetes.io/name: redis
    - ports:
        - port: 53
          protocol: TCP
        - port: 53
          protocol: UDP
        - port: 5353
          protocol: TCP
        - port: 5353
          protocol: UDP
    - ports:
        - port: 443
          protocol: TCP
        - port: 6443
          protocol: TCP
        - port: 6444
          protocol: TCP
        - port: 8443
          protocol: TCP
        - port: 16443
          protocol: TCP
  ingress:
    - from:
        - podSelector: {}
      ports:
        - port: 6379
          protocol: TCP
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: redis
              app.kubernetes.io/name: redis
      ports:
        - port: 26379
          protocol: TCP
        - port: 8009
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: redis
      app.kubernetes.io/name: redis
  policyTypes:
    - Ingress
    - Egress
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-headless
  namespace: sos-app
spec:
  ports:
    - name: redis
      port: 6379
      protocol: TCP
      targetPort: redis
  selector:
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-service
  namespace: sos-app
spec:
  ports:
    - name: redis
      port: 6379
      protocol: TCP
      targetPort: redis
  selector:
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    role: primary
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-readonly-service
  namespace: sos-app
spec:
  ports:
    - name: redis
      port: 6379
      protocol: TCP
      targetPort: redis
  selector:
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    role: replica
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis
  namespace: sos-app
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: redis
      app.kubernetes.io/name: redis
  serviceName: redis-headless
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: redis
        sos-constructs/agent-digest: sha256:4d4a15a6730511d10b772ec6589430ece2e43a490e27c1d801e1471e1820635a
        sos-constructs/restart-checksum: 0bdc2085ccee27a5149b2630c5f04567fb0d19df414dffdfc700dae63e9e8308
      labels:
        app.kubernetes.io/instance: redis
        app.kubernetes.io/name: redis
        app.kubernetes.io/component: database
        app.kubernetes.io/part-of: sos-app
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/instance: redis
                    app.kubernetes.io/name: redis
                topologyKey: kubernetes.io/hostname
              weight: 100
      automountServiceAccountToken: false
      containers:
        - image: docker.io/valkey/valkey:9.1.2
          imagePullPolicy: IfNotPresent
          name: redis
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          command:
            - sh
            - /opt/scripts/start.sh
            - /run/sos/server
            - valkey-server
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - /opt/scripts/stop.sh
                  - /run/sos/server
                  - "20"
          ports:
            - containerPort: 6379
              name: redis
              protocol: TCP
          readinessProbe:
            exec:
              command:
                - test
                - -e
                - /run/sos/server/ready
            failureThreshold: 1
            periodSeconds: 5
          resources:
            limits:
              cpu: "2"
              memory: 1Gi
            requests:
              cpu: 100m
              memory: 512Mi
          volumeMounts:
            - mountPath: /opt/scripts
              name: config
              readOnly: true
            - mountPath: /data
              name: data
            - mountPath: /run/sos
              name: runtime
            - mountPath: /tmp
              name: tmp
          livenessProbe:
            exec:
              command:
                - sh
                - -c
                - '[ ! -e /run/sos/server/socket ] || case $(valkey-cli -s /run/sos/server/socket --user agent --pass "$(cat /run/sos/password)" --no-auth-warning ping 2>&1) in Could*|BUSY*) exit 1 ;; esac'
            failureThreshold: 3
            periodSeconds: 20
            timeoutSeconds: 10
        - image: docker.io/valkey/valkey:9.1.2
          imagePullPolicy: IfNotPresent
          name: sentinel
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          command:
            - sh
            - /opt/scripts/start.sh
            - /run/sos/sentinel
            - valkey-sentinel
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - /opt/scripts/stay.sh
                  - /run/sos/server
          ports:
            - containerPort: 26379
              name: sentinel
              protocol: TCP
          resources:
            limits:
              cpu: 500m
              memory: 64Mi
            requests:
              cpu: 20m
              memory: 16Mi
          volumeMounts:
            - mountPath: /opt/scripts
              name: config
              readOnly: true
            - mountPath: /run/sos
              name: runtime
            - mountPath: /tmp
              name: tmp
          livenessProbe:
            exec:
              command:
                - sh
                - -c
                - '[ ! -e /run/sos/sentinel/socket ] || case $(valkey-cli -s /run/sos/sentinel/socket --user default --pass "$(cat /run/sos/password)" --no-auth-warning ping 2>&1) in Could*|BUSY*) exit 1 ;; esac'
            failureThreshold: 3
            periodSeconds: 20
            timeoutSeconds: 10
        - image: docker.io/library/python:3.11-slim-bookworm
          imagePullPolicy: IfNotPresent
          name: agent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          command:
            - python3
            - -m
            - agent
            - run
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: status.podIP
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.namespace
            - name: PYTHONDONTWRITEBYTECODE
              value: "1"
            - name: PYTHONPATH
              value: /opt/sos
            - name: SOS_AGENT_DIGEST
              value: sha256:4d4a15a6730511d10b772ec6589430ece2e43a490e27c1d801e1471e1820635a
            - name: SOS_AGENT_PORT
              value: "8009"
            - name: SOS_CERTIFICATES_DIR
              value: /etc/sos/tls
            - name: SOS_CONFIG_DIR
              value: /etc/sos/config
            - name: SOS_CREDENTIALS_DIR
              value: /etc/sos/credentials
            - name: SOS_DATA_DIR
              value: /data
            - name: SOS_RUNTIME_DIR
              value: /run/sos
          resources:
            limits:
              cpu: "1"
              memory: 128Mi
            requests:
              cpu: 20m
              memory: 48Mi
          volumeMounts:
            - mountPath: /etc/sos/config
              name: config
              readOnly: true
            - mountPath: /etc/sos/tls
              name: certificates
              readOnly: true
            - mountPath: /etc/sos/credentials
              name: credentials
              readOnly: true
            - mountPath: /data
              name: data
              readOnly: true
            - mountPath: /run/sos
              name: runtime
            - mountPath: /opt/sos
              name: agent
              readOnly: true
            - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              name: token
              readOnly: true
          livenessProbe:
            httpGet:
              path: /health
              port: agent
              scheme: HTTP
            failureThreshold: 3
            periodSeconds: 30
            timeoutSeconds: 5
          ports:
            - containerPort: 8009
              name: agent
              protocol: TCP
      enableServiceLinks: false
      initContainers:
        - image: docker.io/library/python:3.11-slim-bookworm
          imagePullPolicy: IfNotPresent
          name: check
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          command:
            - python3
            - -c
            - |
              """Unpack the agent's code, if it is the code that this pod was made for, and run it."""

              import compileall
              import hashlib
              import io
              import json
              import os
              import sys
              import zipfile
              from datetime import datetime, timezone

              archive, folder, *command = sys.argv[1:]
              with open(archive, "rb") as file:
                  data = file.read()
              found, wanted = f"sha256:{hashlib.sha256(data).hexdigest()}", os.environ["SOS_AGENT_DIGEST"]
              if found != wanted:
                  message = f"the agent's code in {archive} has the digest {found}, and this pod was made for {wanted}: apply the manifests of one version"
                  now = datetime.now(timezone.utc).isoformat(timespec="milliseconds")
                  print(json.dumps({"time": now, "level": "error", "step": "unpack", "message": message}))
                  sys.exit(1)
              zipfile.ZipFile(io.BytesIO(data)).extractall(folder)
              compileall.compile_dir(folder, quiet=1)
              os.execv(sys.executable, [sys.executable, "-m", *command])
            - /etc/sos/agent/agent.zip
            - /opt/sos
            - agent
            - check
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: status.podIP
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.namespace
            - name: PYTHONDONTWRITEBYTECODE
              value: "1"
            - name: PYTHONPATH
              value: /opt/sos
            - name: SOS_AGENT_DIGEST
              value: sha256:4d4a15a6730511d10b772ec6589430ece2e43a490e27c1d801e1471e1820635a
            - name: SOS_AGENT_PORT
              value: "8009"
            - name: SOS_CERTIFICATES_DIR
              value: /etc/sos/tls
            - name: SOS_CONFIG_DIR
              value: /etc/sos/config
            - name: SOS_CREDENTIALS_DIR
              value: /etc/sos/credentials
            - name: SOS_DATA_DIR
              value: /data
            - name: SOS_RUNTIME_DIR
              value: /run/sos
          resources:
            limits:
              cpu: "1"
              memory: 128Mi
            requests:
              cpu: 20m
              memory: 48Mi
          volumeMounts:
            - mountPath: /etc/sos/config
              name: config
              readOnly: true
            - mountPath: /etc/sos/tls
              name: certificates
              readOnly: true
            - mountPath: /etc/sos/credentials
              name: credentials
              readOnly: true
            - mountPath: /data
              name: data
              readOnly: true
            - mountPath: /run/sos
              name: runtime
            - mountPath: /opt/sos
              name: agent
            - mountPath: /etc/sos/agent
              name: agent-archive
              readOnly: true
          terminationMessagePolicy: FallbackToLogsOnError
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: redis
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: redis
              app.kubernetes.io/name: redis
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir:
            sizeLimit: 8Mi
          name: agent
        - configMap:
            defaultMode: 292
            name: redis-agent-4d4a15a673
          name: agent-archive
        - configMap:
            defaultMode: 292
            name: redis-config
          name: config
        - name: certificates
          secret:
            defaultMode: 288
            secretName: redis-tls
        - name: credentials
          secret:
            secretName: redis-credentials
            defaultMode: 288
        - emptyDir:
            medium: Memory
            sizeLimit: 4Mi
          name: runtime
        - emptyDir:
            sizeLimit: 16Mi
          name: tmp
        - name: token
          projected:
            defaultMode: 288
            sources:
              - serviceAccountToken:
                  expirationSeconds: 3607
                  path: token
              - configMap:
                  items:
                    - key: ca.crt
                      path: ca.crt
                  name: kube-root-ca.crt
              - downwardAPI:
                  items:
                    - fieldRef:
                        apiVersion: v1
                        fieldPath: metadata.namespace
                      path: namespace
      priorityClassName: sos-app-high
  updateStrategy:
    type: OnDelete
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        labels:
          app.kubernetes.io/instance: redis
          app.kubernetes.io/name: redis
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 5Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis
  namespace: sos-app
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: redis
      app.kubernetes.io/name: redis
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis-pubsub
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-pubsub-config
  namespace: sos-app
data:
  redis.json: |
    {
      "instances": 3,
      "labels": {
        "app.kubernetes.io/instance": "redis-pubsub",
        "app.kubernetes.io/name": "redis"
      },
      "password_key": "redis-pubsub-password",
      "persistent": false,
      "replication_password_key": "redis-pubsub-replication-password",
      "sentinel": {
        "down-after-milliseconds": "1000",
        "failover-timeout": "5000",
        "parallel-syncs": "7"
      },
      "settings": {
        "appendonly": "no",
        "client-output-buffer-limit": "normal 0 0 0 replica 67108864 33554432 60 pubsub 33554432 8388608 60",
        "maxmemory": "268435456",
        "maxmemory-clients": "134217728",
        "maxmemory-policy": "noeviction",
        "min-io-threads-avoid-copy-reply": "0",
        "min-replicas-max-lag": "2",
        "min-replicas-to-write": "1",
        "min-string-size-avoid-copy-reply": "0",
        "min-string-size-avoid-copy-reply-threaded": "0",
        "repl-backlog-size": "8388608",
        "repl-diskless-sync-delay": "1",
        "save": "",
        "tcp-keepalive": "60"
      },
      "start_settings": {}
    }
  start.sh: |
    #!/bin/sh
    # start.sh FOLDER PROGRAM: start a program when the agent has written its configuration, and not before.
    # Only the agent knows who leads. A server that started by itself with an empty volume could lead, and its replicas would copy the emptiness.
    set -eu
    folder=$1 program=$2
    trap 'exit 0' TERM
    mkdir -p "$folder"
    rm -f "$folder/ready" "$folder/leaving" "$folder/left" "$folder/socket"
    read -r start </proc/sys/kernel/random/uuid
    printf %s "$start" >"$folder/asks"
    go=
    until [ "$go" = "$start" ]; do
      sleep 0.2
      read -r go 2>/dev/null <"$folder/go" || :
    done
    # Valkey leaves the copy behind that it was receiving when it was killed. A few of them fill the volume.
    rm -f "$(sed -n 's/^dir //p' "$folder/conf")"/temp-*
    exec "$program" "$folder/conf"
  stay.sh: |
    #!/bin/sh
    # stay.sh FOLDER: before Sentinel's container stops, let the server in FOLDER hand over. It needs the votes of a majority, and another Sentinel may be gone.
    sleep 3
    while [ -e "$1/leaving" ] && [ ! -e "$1/left" ]; do
      sleep 0.1
    done
  stop.sh: |
    #!/bin/sh
    # stop.sh FOLDER SECONDS: before the server's container stops, let the agent hand over.
    : >"$1/leaving"
    tenths=$(($2 * 10))
    until [ -e "$1/left" ] || [ "$tenths" -le 0 ]; do
      sleep 0.1
      tenths=$((tenths - 1))
    done
    : >"$1/left"
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    argocd.argoproj.io/sync-options: PruneLast=true
    sos-constructs/agent-digest: sha256:4d4a15a6730511d10b772ec6589430ece2e43a490e27c1d801e1471e1820635a
    sos-constructs/version: 0.1.0
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis-pubsub
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-pubsub-agent-4d4a15a673
  namespace: sos-app
immutable: true
binaryData:
  agent.zip: UEsDBBQAAAAIAAAAIQCd5Tp3CAAAAAsAAAARAAAAYWdlbnQvX19pbml0X18ucHkrSCwu5oIAAFBLAwQUAAAACAAAACEA1rSxaCoGAAC6EAAAEQAAAGFnZW50L19fbWFpbl9fLnB5pVdbb9s2FH7Xr+D0RHeqlrRvwjTAqJXAmGMHtrs8GIGgSJQjWCYNio6btf3vO4cXSY6drFvzEpPnwnM/nzyvlGJL0rTcq71kaUqq7U5IRTLOhcpUJXjjefZONO5XU615Vren55agHiXLioqv24tqy8wb5Z7nSoi6cU/sMqkq0KKpu0w91tWDo93C0TOURjRpDmYouc9VE8o9R51hzkC6rPJMsVZjWclGpT3Kmxo2+weWZrvKSVc83YniTZFarB33n1wceCKlkAGB638REzsnN54uk/lfw0lA5nvOGUhvGNu9Kb5lSlZ56+WNOQYQpDULSMPk09uOPol6v2VOnPE6k+u3JQ5Cbtr37vBgk9EPu6PPGWcHl8ewYDnoZ4Wjjuw5IFeiLphEu12Uwzp7YF1BTPTJkrZs+8CkI80O3N7vwOm2SAunSLKmjfCk4gxeyZqNI4q6hpJs7TVHS2yYUnBqjRhOF3fJfJF2eVpYjoDcZSp/xJSVAiKo0ow3B/DI8xbL4XS0WI4nExKTyw8X4YXnXQ3nyV0ymaSL5NMMqED5iPfe6PNynOARDPibcTCAfvWNu35AfBMT//sAWL2ClWSbVZxCyiCHXDURqatGrSBj9wPy/g+oWhV5HoG/qiQtF4HuBRKhKx8szjf+fUBWPqTXB6mMFx3nKrq8J7/EQK14Kfz7SOvCv50E3dTfNxDxiOye1aPgH8n7LYEzV0Tr/QYqv6EgWYGby/Fseg8+lFXNYpgKYaMg43LQqpQMpgwnH/QFNBsEAYqBiiZk/KmSgq/829konQ5vErT43P3idvjpLHF8C75pxaUpNFBuS462BkCtl9U6xvFy9OpitkghS1fj63Q0noOioBOB4gV/YVI1r8jNk1EyXY6Hk8WJsG2o84LzzyB1k5wIFZnKzkuMhsvhqYG9SfiKhcl8Ob4afxouE2ciVst5GpZNp4BALTIyFZyZBwenpRZj8dgqi16mWt9Tm5HXhHVdRv2gUSiOwCUywCI/cWp4DUFPb2fzJbhzUmIX+gJGNFQBDI8jfYbZlPc7GBMU2Nq5Fep5KvWd+Rk2It8wNQgI9cfTqxkU+LuufS4jeN1obJ82fXvkeuRq8UXTKvncOQ6RseyhqpvuXhf1y91Ge6yd+27cHoecfcnZrr+zYDoShj+6R2CJUV/f4RQy+YTtoiTVl6chvjzntM1dhH3dBjzqZj/O2Aj913HAurKBOJ+qwExzal/HlQ1cZlMjY8izLYz+LIdFiI0m9iqGKTswOtEgk8MU1wbd6UmGa7P3uvMKDNBcOJOQ2fc7j2HRYEEELVNHwlOosg2jHU0T3daO3cKmPVOMfKMAF8QdaAqTJ6gpaokaY4XmH7Wnxfga1tINQI5s+1BkJOV73BsBSUsJkYi0StxpLmL6Tbp1kAHDj0nNaoA+pWIy7laXEeiMWepfVCFaUDGilAAbt4lpt61axdguAHM20CWbg+b66h+ySvmRJj1COnFJq+8BjDe2FTxeyj0bwIYAFEj/w9MMQ9T0nzahMO8YaogrkvHjvj6Y5W0bG8YyZ7VrbbD6YvCzllk00DfNQlx6jBd0tLrKDk4wx/8xpY2y9vNnfbEgpOeKAWemC1zEsR1NTQ1c8l99FhKyw2ZYtZ1j8C/1HQLzO6hFXwQIKueZ53EXnzNKTEb9FqWhjh8StfAQJC0yPHXyh/QYmO13khZpUxOm0se9/v6rm1rffdM13eJRQuJosKrvvbdWgg5nWAF6hAhfBK0RvQWBDhlobhzq6Wnz2sfzZ5w0qTNfA7H5EGinbh+BhVBAtLeVR+PrZLHEPeKDVgN4jS69ZTTSBKIGkvhDFwor4GcuChb/mGJr3COATQ139ejDmUNb+7t4bQUgMYaA04WhqNYwj2g3yaFJdVgRAOnwHi9gvIJPiT0vunFqtXY6XFgNX3evQ/hSWleWZkkbxlJRln3UYewc2L3acpjrSH8hv9yhCDZrXCj6q1FAUASvcjogv5KXXyO92J1w/24VQTyofY/8Bh8mLHvCPhmE7AvMV+hM/SWBoT/iKlWPpZcC/U5Tw5ihF+ElOgbFnaZYS2mKQNBPU/zWSVPfCOEXBOhRVH8B4Qna6ckgLu8fUEsDBBQAAAAIAAAAIQCiWW/IdAEAAPsCAAAUAAAAYWdlbnQvY2VydGlmaWNhdGUucHltUctqwzAQvOsrRE42uPoAQ3spPgRKEuw0lxCELK9bEVkKkhxTSv+9kh+x02YveuxoZmeEUG10gymtW9caoBSL5qKNw0wp7ZgTWlk0YLiWEnh/Q1jJJ+Ark5KVEkaU1ZZyD3Gm5c4S0yonGiAcjBO14MyBnV6u1buFBO8k42ATvJd2569HHlIBl8xANaF323yf4CLb7Neb7I2G44hsoCnBTLhtpxAqsvyQ5QV+xt+rA5Nn+Fqlk0AUnsYJXhXgZ1MgF607+vgHIeSHsBbnoKBjMkV9YV8V1D41oYSjNLIg6wTrTqVBPsGX3lJ6s2Y/dZfekjoea6mZS3C/nBK80QpOMX566Xdpzx8q0BKqA+OwFYq2IbLhFFi9w77fZxkNuvEguJyTe+lxzoXO5GXWGgSIY2eI4j+9wBndwRafSkr4EMreD3oHAFXZmVLUsztyFdCRsLFgrv4nmaoedTttqjmcf0P7MCuoovHr48fOuG58SEJ5d79QSwMEFAAAAAgAAAAhANiSt2jgBAAAMA0AABYAAABhZ2VudC9jb25maWd1cmF0aW9uLnB5pVZtT+M4EP6eX2FZOpGUNMBJp5MqcRKCIlW7Cwj6ZVWqyCQO9eLEOdtZQBz//WYcJ01LgXvJlyTjeZ9nZhwEhVYlSdOisY3maUpEWSttCasqZZkVqjJB4GkrZlZS3HW/mrfCmZKSZ441YXdZp2FmuWZ3ksfkG6trUd233DWzqKTjuoLfoD0xyqQZKLG6yaxJdFNZUfIk49qKQmTM8hSFO8nTk5icTq/ns/PZ6cl8GpMv0+//VJHpzUuWceMdSHKeSaZ53p9eXs9jcjO9mM8upl/T9vfMM8XkXMmcaxOTK5V7DT8Ff+ykv/HyjusguLk8/TKdk2NCjcoeuKXB1fXs8no2/w60o8PDILiefr08OUtvpqeXF2c3QP0taJ+cF8Rw/ZPrsFb5BA3FpPNyMnClaF2ZrH1qKROX4JiMHEGqR2CBvMRQBmMelc79r+Ysh6M7pSSYn+uGR2T8B55NvCsBgUdzQElFUsufbOgo+Cz6L3xGqRTG8sqEbb5aR3oXEytNFG9IhDQXmq45cmbZG5Zai5Lp5wbSAaxU81piKQF19D1e1tgVXYf6hs3rGCPWmyrjY1Eju8oTlueaG/RzM7Rw0UupgvY5jR1SonigE1xQWthnYDqMlkQUHS/h0nCyWG55M+qqmhhuLXSLSYTlpQnf57NM2/QT7nDhbLvyesshhXbkVa4qid7RStFo6M1y/dnbwqz3yqMemNBXFZf/H5q+XhPfMghHl0UQ6qbIAqC4jAmvVbaaEFHZLQhvwRX9rFjJAcxYTwHDgEnp4PIfgLw1Af4tordhFNIudZj/8lnk8PbDNTErdhQW9AXdxghMDRPq9aD/f6UJrzKVcygHgbrkhdKGZw2C7ficQYmjZMWfcnHPjQ2jN44NTX8E/Peluu8xFuCj/tqIUlXCKswJBtGXvDMY+1n7Z6N0U4Y98FzhwEPzSSDQ6WM/Glr96+PPBX0c3rHd0YzCDUFVI5Q6mZ9M4sCESvQHjgQ4JYO+bqW7Tv3QL1hfhbgfO7j3rrm/j8UareG3l3Nvsk+OPo6GPlTqsRr7ruvtbdSmDc+TMLCuRz8ZHY/MZiuu050jxJe7r7LrbNfK8J5s7JyehxwckF8xJq+j71Jcun40bE4Y6M+J3/TkL3Khqna5odzCNjUMF3X3A24wMUmSZLmcOLMwNUGOCOMEJn1gaAXUvScMAwcmLDK5jtI2WjpRnL1bSpB1e3G1codvigyujIdKd53j/WZcCMmpCznBz3BwQ4p2Sj3w5zdCcJPazQyLbbeVk938rr0yKQBqpts1u/iG2xzYnrmh7+lTwCwVy8dQaLgZMcTv5v1pCMghghYjl/bYXRCUhZrxfFzCJO09g5OmEk/+mtbBiByQ9gq3xVBzXaLo74eHsEE7NLqNIqGxhstrB1Dc8Ma16G/HC3cPwy23XmXofMly3GILSmjyQ4kqRMYQGxTcGYUptBDEESKxHUNto/bzx30Y2PCO3Db2qCXisfN0I030tuosjdA4WikoOkte3AIiL7qR3LzSgUZHQX0uqH7EgdV9p7DLjvfW2d/e277rNE+KRsoS50ao6eL2MZn8crBPxst96ucqXhCSk5vT2Sxa95R33zG0LWcyVsNl/rilJQgymAEhvb3Fst3CQ6Oeukf3YrIHpL1omI1ij754Ra90L/gbUEsDBBQAAAAIAAAAIQCAHHRsjgYAABsXAAAPAAAAYWdlbnQvZGVjaWRlLnB5nVjbbts4EH3XV7B5kgrVTVvsixEHmzYuWqCbFLW3xSIwBMaiayEyaYhU0uxi/31neJFIUc5l8xKLHA7P3M6MlCSbRuxIUWxa1TasKEi124tGEcq5UFRVgsvEyKxFXbO1XpnQ67UT/KxYQ5VojFBJFV3XVEomnUC3ZCTU/b7iP93mnxz02QsmtxW7cxt/sN01a3KyYM0t/v8Oe0nycf5jvliSGXmXJIvl2V+LYjH/cHlxvoClt5PjJEk+nV2cF5ff59+8nTe/4db8y/zD8vPlhX/kGDfO3i/mF0tv+Z1e/nT55dxb1DrOvn69/HyxnJ+j1uNjvDD5vTMwBTP+Zny2bFqWJXqJLBRtlDFiCsIE/jbgSHEnp0SqBvQcHT1VCVcVZ7VTs2+qHW3up9ZVT1Ai9r0OrQGD8tixjxptdClgf/Toe7YWOzbHrKHXNXvGpV8YLZ8h/ony8tLzsNo2ov25fbJrzuTNN7avqzWVz7j1vBH7/3FsSW/Yj6ZSTD7PIbfMmbcFc1lZCLSYXAtRw/rZWkEu6XK68nIuD3MnD7Igt8HNh5HKdQDyzq+576E8MDz37MkNzBXAKdmG0LWSKdb0VFdvRl6ddmxxBXhXU2OOuOO5S6ycSI0bbMGTE72nf3UCbn1iJLWKamOWa7hfs4skQF/kQnCbdfh3X7G6JIbvUJBpcHlwMgvUUXkjgQlLh+4hvZ7TUys+oWXZMCmNUlZHaotKFnS/FxVXrPTRoET20A0dTusu1IbIzCNaU0bIEfXBa+3BpuXRvZgLT7/QLlS8kPd8PZRjIRn0lwwycPQ+Z4v/+8UM86czq4G0pOuBVV12RaaZ/B+PV3i3xb+nrXSF26vxqiN94HDkpMYeKmRVQ012VqxbVYjNRhsRYfarb/Q2nUFbFPXSVe+kUcRE44mfkqDnwR6CaXlZyX3rUiWLAPUEYOH4hSYt15izlhniBDQUAQHDHNfdRdMFkptliYbBgMKNAJlZemgga5pyYhY72zm7Y1JN2F6st0NRvejB8F3t8VR8Ma6khnvUljUy61Kb8vt0pxuNpST0nF24gzuh4btnUnHi6/CABJnbucMMDt0UNOj5PtTENocuF0yE+2DtIAxAq1ceMuuiEXzmUaI23xI02T/vqnDW07UrolV3sXVgHJpTsqO/0ivLv2WBGZOTlwh0lQVBNwbZwQlrflCxUew9YANRz+WDzI7D73yKtkrw3T/Wdk53bPpYiMdd+G8ydMldpTjTA/PJzNw0uWH3UEvaKFrX6WOu7jJRC5aivVZSI9LQAI/RekvrFmu0y7qgNg83aW/uy43K2aGWjLsuCwedZzrIh6DROiQFNr4Dfc9idVTe99QuM72UPomLvs+RiDVcimBch4ThN50gEHEWxsD7WSvtvN6PHn2VrwWHUiWbWlB1KAQ1VVi/VhjJeviqE7i0n5B6w0dyqMdsh+aeIg7z1pAWhn0mZENvtycF0KANgitw003s3X4wfoC/vJl39pHWkmWdaD9Yoc281YBPiH1XhAt6lwXvjGOXuYk3tYCujldepjnEQwe74Qo7pvFQYbhqvIPHFplR3yZIrGG8MXXRDILbkYJzihNj4DR82fT4B8kliFUwtoU7jnx7Rn1SfngpaEVfhHid2VtRl/IRHh6a9GIsj61tOkn0IlY1chZnv1SaHs7tmLCdK129hM0ly3XUuxHM3vMAJgxzNFOYY5rC8ZfvMX/BD8BoA4j768mMBL3VudqOXjIgoZfA7RTnsSk4RMGoAa6opAL6Mu+YozQFc5oNTx8kzAD2MIvEno4HJ1opO0N41a25ArSYO0QzMnvpGfqGg6cKWthIhSLZAJJWlqE2GMJT+4S9WLuDvH5N3kaRdHXUcpwLYhRjN/TjmaGjE5JG36RgW+vUxTr4MIUE5AF0+LTocTYGUS9hxBvKbyzCYHZU7b5mVzreNsYKpkx4XvXq1mJfsTInW3hPwW8UYO+ANGB+lgxUhKtOPovDrCGnx3kQbNOPJYxD2/QIDx5l2dCmCIttH32yhjpz8sqNbK35EmSUYWfXnDCepCa9etiPzQWee7OrNyuTttdQiHADjrhaX05grJuhaNaF2cLvAGnHuCfoPS5ltK6H2M7mI7IQ6kM8eAbRaIQjiXMwp+1TpdDN6AuyE9J8xyViYxZsAastVWjJUZi4R1w4b+JiriGAPiAi6KFSGfHA6MGRI9cMh5UcvhF5TSJ+XejecNOR5maX7Iv3CRlWYpb8B1BLAwQUAAAACAAAACEAEr5QAp0FAAAhEAAAEQAAAGFnZW50L2RlY2xhcmVkLnB5rVdtb9s2EP6uX0FoQCHFilp0WIcZ6JAgbbcCWRI0+WZ4hCxRMRtaFEiqSZZ6v33HV701SQvMH2zzePfcK+/IKKoF3yGM6051gmCM6K7lQqGiabgqFOWNjCJH2xZyy+jGLyUpBVEyLCWzYCVnjJRGNC82pUf8q2hb2lxbnqpQRckKKYn0+4FkOequKRXnLOyXRbklFW4Fb4lQ95arLZQ2yfNcwNJuqHutzNOPm/vI0iWXuATLlOhKJXPRNYruSF4CJK1pWSiCNaYXPDn+XrFg5wUrSiKfFKsp6/lrzioicEWviVQZEqSoMAS2IsBbMEf4LHmToVtBwb7bLWfEuZMLIluP9I5zEUUX55+uMnT5/uzq49n7U6yX6C168/Ovv2Xotf6Jjv+ATaDFxTUoiaMIe+5LTcVYat0NYXrr/OrP95/wyZ/HZ34fxflnTpukjl889JKrZasdX+9Xfz8wohQR+/VBDN4JZDYyZKmINog03Y4ICFrSy6dpBJ+jUAUJ+PcPad5eiY6kkSGhC14tgQnBpyl2ZIkgsGElW9DSk4qqgthISzCUo1A6elWRGkyRqmDMlHkiCatTdPi7FlhaCf2BEu9Eg/RurtXkoi0g6UYkPozT1av1s3Z/MCmW2vbI2Q9VUdPrpa1YQwgplwOqq5gBRSsaig0q0JLRV3TGGwKZ0j+Pua6Y7D22JesE574bOFrbGIxLXtpNwiRxKMmMK7OCzhX0EsWgPE6jYIst/WcSMDomTomJoYMfxC9DB8lqZsb62y4Y01drU342W+8I/ALass+WthJj2lCFsdGdOXsg5i65xnIbP2955YHAw1KtwK1Md6I1pCYc6sThBGdiEKAy13sQIw9l7Dbl2pQ60bRRgOIVrOKwFa/HMqzYEF1RrvtaI+BrPRK3XFNZqBhJpYKoLtEGWvFIpN+civnu8ZzS0GVm8gro1/J5ecs3k1dwQPF3o4y4AWsKxgW0SdNGBnL5NVFJ7DZjyNo0VyWj4J4EEZgnUt5yUck+18NaHYTUMeIbch+vZ8lviPghOEFaposcOhV+EhrzGre8GoI7UlDhDu9UEA4ySHkmWLl2M53V4QxBlStyNzzrkuWXl6cnlj5vQf7MGlWu3fQnbNKkAt2pAdvG+IleXnw6vzo/OT/FV6eX+OT0I0ygdCqZg/3lDd5yqXTTB6APEN2ZgpxxOMdfiKD1PWbcBtu1QG2xmfTJyXGaTtuZAxi0lwqmt+stw9mVIT3bzYnPUCeJMFQTOz3v+1hQiSUvb4j22gHYoyBvqdom8ct4ZoQGSBxvhl5Z/Awlw6rI0lQnoUc3DXMsqS30wn2xuv8+54OGD4wQs284O3DrmwPYBinotVcdc50ZoN8WCrL3P8CP7lBwxgG86Jgaji7t82CQ9n1e95m5lodR5QbAJapjDrtuuvkZaltIukf/HqAXB2hxBHcVdHhUVDu4Qx223YZRuUXJwv97mFzW9mmcjRUOWsIjSk3mQOWilfdNiRZaQo8mIEB/BLwxYOjhT6Np63fgKUULckdKC4YWtKk5qIDrLApOLGS3kaWgG2KVg7kctEtWfCH6T11QxqF60MJOzK+CmGtxPDYMtk34vkJnNyfYr28oBNEv2gISGFZd49Zaf2tZJxE0tTbzNTmYV709Pek4ewO0/axg8Y8W0+P187RBwRqwITK9ZzpT7E0yQzAt+oOjupYRa1Ce596gVpAvlHdmDsQPILA/9CSbEmdtMnnYOE1GR2pubI8xeLjU3OAcGa6RgZ6TO6q9TkeXuZFj43lm3ZvcNXWrDsNM31K9rHUDVMOL2HAFfX3zHbzMEs2S+ddxrvgNafCW3CVuCPj7rAYyLpvBFCz2KQwpWU4D39s9gBu8yn56cA/1XG6L17+8CVA5aUpeETAkB3vcTTrdu0eaY9Lvs6A7jf4DUEsDBBQAAAAIAAAAIQBxtSP9SwYAALUPAAARAAAAYWdlbnQvZGVmYXVsdHMucHmFV8tu3DYU3esrCK8SIDQ0T48DdFEg7SpAF21XbWFwKGrEmBIVPmzLQf6951KP0XhmEsQINPcekfdx7kNZVjpbs4eHMobo1MMD03VrXWCiaWwQQdvGZ9nDX398/sR+YTc3N/9mQhrexr2Pe16oUkQTmFNeBVnhHWU8AYw98Fq8cKMatljuIAr6SRHeiQOXnTSK9Gy5uazSeO2iJnq2yfM3Kn1orFN83wXl2SJf7zZ32zMQmeOlaHiplSkIdwYJFRyprCm4sc/KAXIVENs2ASaEemk1bFBlSdEbje/fY40dfjtVCV/p5sA6hUDZEjeJggcXGymCKiaxU89OB8VlG4324USmG+lUrZogDC9918jpraBr5YOoW64asTc4j26GInrFXbHnrVOihqJ/Az40RX+Cgm2dVzITMVg+vw254F6/Kra9W+S73XZ9DkEoJJlzUH1EnoQ2Yq+NDh1/tY3K9gcvno7O7HVTcG8j3uKiKBwE9qiMvsPJremO4aac55k0GrdwG0MbA9/HslSOG13rADddLQzL0z9vcBlbbnfr1Wa92U6Gs23OeuKy1WqzWa9XS7ZbQZPvoBqP/xoRidPTF/nd6m692C3XAEUfoBCg+PNQBr4SruDPlWp4YZ+bFNtTHKJe+BkCWXkLaI2WAsE+uFR0p4egFkEQMDx6nqozP9cN5uv2af0j5faq8icHB3P97sr60IhaXdDEGiXX2EJd1uv2XHbtlgsW7I2Qj0QbHoLpk9grpG1KfeCJdnsU3ZO2jhHTJ4TRzSP3KACkesjz8XUYHam6QGSLykiFBd6NPBxAY7L4XjinqR9MOvJ4emtx8hpqENRyqkCRFq3VFNuuVWwWipEOjZ1MmHNmVD8JowsqshLdxaZ+dYR8jdSPymgMgoEDqDrnpPLGhpkLJx17bm7CoakEP28q0taIUUFvqRclYzrDp7aJshX9GfkcZoQ7qKGw56PhAgQliIxeAfUnJOh0Ver4p6D+jJ/AyOCZ/Sc3OjTqFJXR6xS8JK1VLSslH09Uxb7UJrGcFbFub9Fus4JINMzFMWvpplkk1UsAD8AGMEJ75Kpugem7J+mrdCNZBpq3It0awDYMwsXyghakiGjW66zSBc1LuF+IIDjNefInGVuBFb4VzqcxPEzOFWWseiUaDRP1WbgGw8pn/VLAa7CabEK7pt4saIxmX1RNTUzy/WGQpisM5lkjkWvbaJBz1szzSRccLB6n4Vsh5lxpx9mC0NLkZ/f3+Lu9B/i1K51SnB64etJy6ppvVGkuX1AgMFTZhTIXlH3YrqtKFEfVK8sIoBRdqnaEgwREm2NNpv5EeUUAPMBtqNggPclcmrJ8mSGWAquOtIZCkqXDaL4FZtRByC5JjqP+TGcwzA3SFLRUGd3QqGdqiI1KQfIU036dIutGAHXXKyDC9FPAD3UNAYrAuo7NnvmImcvG1HAkV0ji9GKu9vAgpTajPWMoEd/HBYsTYedyLB5p5cAV6I2zBYbbZlxHiKDkfNnxR9WB5RgdiAgMyyxKwEtitii+EO5E0JcOzGfLPGc7uJlaNRZbNHj6P62QlKTFFiowPuiARAUFH5Ap9i39/s6+UUox62m3wa+BaVQ83+m9VhyGLuAcCmMaT33REQJuprKM5jE1pM1qu7vL71HvtMSBlzz5XKaqgBskTaPu8mpIaljg6c7UuJhHB5GBFCMvx+pxRS04LWj90zBvKQEIAmYtdc0UgmHNPlXRFF7R7p2k6GfU5niQbRqIRqSONuoeDdUDLcBsQBZvdEcPzsS8P25zSUWxGykzGt9SRxkHJ7itbUHsSrpxTg/eEGJcOorpepIObZFu63nYp9CPXs0wxwqZH5A6yLF5jOLEEBqyCBY166QcaDPuxfjCSo5hX6DH+RAYVWcTggbZmXIaEL6KgdZRqh2vDziYDR90b1XYA+pz3bTe5NmbZYLum3anniBpwgAYbNuHztPZw4dBimLvdKAvlH59Ok6mdX6/PVNNToJuxLBHpVosRFj9VyQZjMPTOE9CIiO9Sn2h72RAvv4wfK/X44ev4ezTb7//+vfnv/78CArL8A9s/EDF9R8+lr/RLvCR9XA0aUa/P7CHD4MI37jvsISqW8xhNA7E7d0Nu3mfoCQnQPrwvvVgSSCRf/f+/fcs+x9QSwMEFAAAAAgAAAAhAHJQdRG5AQAAiQMAAA8AAABhZ2VudC9ldmVudHMucHltUk1v2zAMvetXEDmlmG0U2M1YhxWpixUIHGDpeikKQ5apWpgsGZKSbf9+lBI7Hx1PMvn4Hv1IxqSzAzSN3IWdw6YBNYzWBeDG2MCDssYzdswNPPTTO/QOeafM+5xQAx7IhNUaRWoteCsmxhXXmrd6BpmAf4JW7VT3u3F06EkuAQp6j1PtwVqXwU9DmqKPJBnBWy+capGxl81zBXew+LS3AXNpXa5pNnQLxlbf7+u6Wm+pHFEZgUZiJ1yXe833uIgp/1sF0ecD9yF1Pd4/rTcv1Y9mW6029UPs/lzcMrZ+2j5X9Xn2NqYZE5p7D9UeTfAlSwEUHUqyVhkVmmbpUcsMuh2WJ/OK1JKB0Fb8KmeLXl/fMpDa8vBGItHZYrC0D2uUuIH8K9TWYJkkYkTmoiHm7PhMdNSZUunjChuN6giQx5UWysjDvN/ImxFd+DtPL7nSdo8uTZ+kW2t1yWY+h3Q35lx3SbALmS9w7efJHa3IcnP0xpMXyqAu077PfnRWoz3186Esz+7h5uRGDLoBoIIhMlDmdCvLSSKD6TIyuNzqFVMMJWeyu8MdfcR89PbCEvZ/LC2o8Bio/g9QSwMEFAAAAAgAAAAhALJEBg2UAQAA+wMAAA0AAABhZ2VudC9nYXRlLnB5lVJNa9wwEL37VwidbEjd+0JKoSQ9FNJCcxeKNdoIyxozGpPNv69k2WvHdKHVbTRv3nvzUVWWcBBK2YknAqWEG0YkFjoEZM0OQ6wKZtT86t3LCviVwiUTMaouAZmmjmNLU2A3QGudh7jC38gxqLdX9LBUtanEuvNEs8qK+/3z24+H56qqOq9jFN81w6man0jPgE1eXXCsVB3B2zth0Rug0+ynEZ++iCcMqUQsL4PaghH3C/iaLGE79MZRDRcXWWF//0wTNEXv60g4AvH7VT1i1wPP2rNaanoTI0hDDPmv3ut+Xrq6SapjHw+UV86UA5Osz4SKQJtaZrxsjrJSCmdX/MeCM8pGgI9Q0rd8WJ1WZjYnL4h+Z2XRyb/1kb1JF2NEuhlxaF161AaMbNp5wLFutlVG1sTLHhkufMq975b4P0O4KTsF70JfDy5GF87bgtfC3WUeOfKFymLtn/BpEHfF667JYrc0GfQAW5MfbofpfQt20z5oZIamzZQq26o3X3DpYGTxmFb4hPyIUzAPREh/ZZWy+gNQSwMEFAAAAAgAAAAhAAfz2ZsvAgAAtgUAAA0AAABhZ2VudC9ob2xkLnB5jVRNj9owEL37V4w4hYqNaKVekLpqxUbalRCgBbYHhCKTTMCtYyPbbNSqP76280FI2NX6Qjwzfm/mzQyEuJMpmUMcZ2dzVhjHwPKTVAaoENJQw6TQhFQ2c1RIUyYOjYHlWAIkknNMfHhI90mNMqWc0z3HiiZMMWEp1t7HxewhXkXTxfxhVQW8Mixq94v9JmT5Y7OK4BsEg+nsKZqvByMYeJv9YMIEbRD4BJ/H4/HQhvx8flpHgyEhm/kthMrqApabmXePwy+ELF6i59UsWq4bSOf46oRKONUaHiVPJ/YG9qSYWeWYYCaOA408G8LdPcylwIn3u+PMYcGMQK1RT8CW+ReFRrPVRu0semMIhqTzSv5GG9CoHkavKPph6fkjUbFmIkHLzyU18M9naZ+5nzLy+0nJEyrzpylNYyJFqi+Vtd9OLvgK7eiIEpFlbTpgujQj1+inJcylnSspWBJYyHbsRVKF2njSUZ1ClXZL3m5xHPEU1HKEBWWmeTzsyRUmHKmqJXKUBTXJsdvC5l1xZBxhrc6tvna5fXH+cwR+olrorfRG4HKbNIux3frKdiOQ+192gXbv1FzT7vFAhWt5R89LvpYi6FVvW3OjAyXYXc0K99BbgRtFu9EMy5nt+ZzArXF2AlgSJqr63YZP/G63pSY3x/W9Iq8X62qRcsz3qEJBc4RMKijv9t/Ck4flVTtBqshCqrSV7kHGUrw5Df0Rt8l1WvSBOho2FOmbXNcYfln/A1BLAwQUAAAACAAAACEAxhc3TGcIAACIGAAADwAAAGFnZW50L2xhYmVscy5weZ1Y3W/jNhJ/11/B6qXUVtE6BfoinIsLtrlD0N0kyOZ6OHgNgZapRBdZFEQ6Ti6X//1mhqS+rKTt5SG2h0PO92+GDIKiVTuWZcXe7FuZZazcNao1TNS1MsKUqtZB4Gha5Q/S+F+m3Em7O1dVJXPiTcQm90d8ElUlNpWM2RfRNGV957lrI59MVW48o943TSu1tutbYUReCa2l9gytbCqRO2mNMPeDzdfw0y6YZxTi6Wf1c2DpWukMhGrT7nOjk3Zfo+rJw34jM9GUnbqqLqoyNzH7FVbe3VqpTgx8dWIST9rKvNy6A5Kd3G1k65euDrWjP5by4Km/1upQg5eINWY3MlftNma/AUsQ3Fx9PmdLFraqkmFwfXPx5ezmX8B0fv354tMZrjRtuRPtcxgDEziqzEUY/PPs4vYrLoIFJ70FHw+iNDoMgn9c3pyf/YIM+7qVYgukm/NPVzdIeulOTI/2D2TJRuX3MyyWDgzaiNbMMFj6a4Aiv95eXP49ZqgufAHhPyWLmJ0miyD4cvX1Nvt0dfk3sJNsOQViEFBqsM9iIyudBvaPwd9WFpDGZV2aLONaVkXMwKspujzGnKshQ9MuJ1ertY0zfIg7WZsMI5Gysob45xUk+oS3qJQwa9CCEmCnoDpUXeYRO/mZXapapqQE/qHsJKOI2q9OuP/Zi+sYUB4crQaqDtVyGk0kiArEZrqsc5la9dh/SRU4CT8m7Jg/GO9wQs9d2mtYXPSurJR6IDeShXR8GnRbQVNg7ywd0pP8XtR3cptgqnEXYVYWtIZZn7gcAojZMnBjvyD0gyZqR6mkeKSa1tYyiLn0yRLNSs1hS8v7NdM+96EZWt224GU+ihCPolnWoYP8mnzKZWPYOX0A8jGhmWxb1Y6lDVXT0vD3BfwAST5iALehh0qIMlQNRJqTjLgDq4ip9uiYn9m4dsYq4V8rSt0nSCsB+2u2SBang1oauihmiJYpVcxMyr+VDo3aotde4HMV7qQRiO3hehXWYifDdYoMrAAL8LOsSUgC3zO1+TeI1nwL9nD0IWBqJVpwYkWFH0WvA+0RLkEM7fZSXGTt4jhVHmqrL8EuN/umknwnGp7tHABnytzLVnNUn1AEdUpQ5yiKYBkBk7uTY4a8cnnb7mUvhtB96fsW9/kcO2WXnRrJVMFdSQWMoldDyeuhAzvujQTvyXhc4v2PmI5bhdZp4Tq5gxTEhgLoHEZBX8+QZ7ZrJfeq2mqOykajAr0rH6XODmK2mox4kBzdH7OhmTGZ0dsmK5BDdY0natk+QmdEIXwkAVMaxU44EQzgNNrwhlkR+27pO+NYT8qNVtIOjruhg5IfHPdcXTp3Oo6hr/ix3yO2XDI+bc/RMRpUSpuM9DhqJgN0sAcjhGYgCcaURkFr2kFHmPUzWhTZcP61aVUjW/PcV7Ll6tEcGnE6Lf4iRPwo76AQ9MeXrpQp/wh8oBcizr2e2CrBIaITQPGf4oTVMaUxxmuaMqzoFSgQ44C2thmS+gHRLoxZ1gO8GZZxzGp5kNoMgaerFis7sRzDyBHZ6pLQoAJgabnsz3G8rG9GkR8e4BpZfHwqJSIfaOnI4+OzQ1saXzhDvOoDa2fBmZOioVYQHM6PQHamPCBHXYrafEVf4Rc4PyIgts5zcIyxSUDDnYbO+K5n3t2aHrU0lPodSaVq/nOaH3ezUXFPDnuzzqebCG7Xc1u9x7qtMPPzsKwLhVOu0xW+mXsYU/y8r7EvsH5cpqgtRyEcFNBsof9/BYVQMKXOlRDdBKB4HlW130ne11ABHQDqO0EnRF3N0GxG49dggoTFfp9D6UKUldxSXElEQuO+PpTmnofk2ElCeEXslWR4NppCKRAObqPgy5fXiMh0yaFWhtlE58ygvtsreRFimD++UPP4HpPw+/Vr6HskXEDVvs3lb2A7yMHwv5CA1GkIKY4ufI2O8MQPtBB07Fvj2Wh2YJ+O6DMlNbfnmNZPf3hD4G9OILZdQJiWQ0pCuELmLek/jDN29lnascgLhNbMbWZbmPBZXrsmTXsGmOTHtRE4e2KfgvfPwOAGD5f52ql6ELWR22U39/kBGAayBiOkDZRIv9zTEEmhlW31cuQYdnLsvVEkQZlJ0DBvsUC69AfD+XQoafc1m5lqXKVEU+hzhy5HLYOIM0P6OCH+XMf4nZ7omt8P3vtn19dXF5e357/EVsXJTegNxKOJjGFpqz0+GYHZ9h0oRH2EVvUS3Do3Wx3fi3owtOlm0c8mWureRgjH7Nd0NLxi2VnWZAYG3IhjGfrsA7W7pyd+9fUcb1ZQAPaVK8nBACP91RBs4q4CErHd4pbj+zxeBmCgA18sF8lP0R9RwlF9UfobiC1JO6OjTxxII3ym9OLVz3H+/aMA2EUYXX1AruSuUhsefvj4IdkILZMPISg3XYEaaHHF3ie8guKJA1QiK3vBQzE9IUDwke3QvDRZFK8hwQAuIwhY2RCHCb8u/yO7W0RW6qwoWyC7hMke5LPmuAVvVWCm2FdmGcpdY547y9/ZNfDERqnKZYQzI0xOreWhV5CKgLSZ0/Iv7MfFglY3oVDFCe799pQvvj0tTr89FUV/DN7+ss2zkZp3Sg4ujO8Ps+5RCgikdwWYtZqwpEMzVv6GPJquNCSb3PLRfPbGYGX7Jxq7H7ZObIUX1xh6Z4HNPDxydnjwRUdXVDch2Wvq0b3UaW53cL/o7/yx3eMUgnnLKrL2Oe/5/1jf7wJAV3K/d9YCi4vWgkLta+xNvyNsaI6DVdppx1J6Ll11b6VrUijGF8QZLvsoijyLELP9mMO+iq7HZvVw70dAfP2m/CGEnZn//FxoFR5Ofg4oxkMRnmePmh+BjsxM2fT2M7GRtOOj21DP46zsDqHf4On/AVBLAwQUAAAACAAAACEAl+SPMCwMAACDKQAADwAAAGFnZW50L21lbWJlci5wea1abY/buBH+7l/B6kulVKcmLfrFOAX17XoT47Z2uuskCBYLQWvTa3Vl0SfK8S3S+++dGb6IlKWNA3QRxBI5JIczz7xwqNFoU4sdy7LNoTnUPMtYsduLumF5VYkmbwpRydFItzXbmufronq0DcWOqwlWoiz5isiT/GFlZpk1vM4fSktUNfz3piweTL887Pc1l1L1r/MmX5W5lFwagprvy3zFR4pACpnBJLKpD6tGJvWhQg6STVG2I4510fDsuBVm1YFBpXg0Q+DxO6Rib2jnovnCG81PYlph0KZ4PNQksJit+apY6+UTeCnzmq8N7YfFzTJml7o1ZleiXPNaxuyDWOsh/CuvGrujKb3prse84abjHTzrZthuu8Dk4+00Zh/n+uE99Gmy3w5ckpIM7WR++3l6k91OLxbzy9uYTeRTzP5tqPQo0JDd/6UQdcxu+OYgkfmPFUBitUUdxyxfrfi+gZ3k8kkP/Vrwoxn6ayWOIJx/8d0Dhzluef0Vfz8BScw+i3o9Gs3my+nNp8k1S9nr5G+j0fvJ/HLxCRj0Ol5Dz+f3i+up2/wmeT0aXU8nlz41Nd/OrqfzpdkltP5jNFp8XGaLK2i7+TS7mDp9f8cR72afprfZ58mXbsdovlhm0+vpxXLyy/UUWsMA+q9m74KYBbfTJf4gaItV/tO+LgSg8RnaXkcwlLDNFsdqPKI/Bn9rvgHrK6qiybJQ8nITs71YjxEMMdsoaIxbjIBkx6gkWBgeI/bTW0Bkxcc0F/7hFMkeB9PTxgyktyynkXtnbqUsb7TUitEvYAMVL2EYwi3Uw4xtsL+yQNEHUfwChZokiPyVnhARMDMhI+x0EnRSgkeoMBMC40mV7zjJKMnXa/QdUWccoLF6BHNLW3+VkAnBAj5lKWSTlfkDL8dsU4q8Yf8lacJQ/OlQPxZfucyO+XOGGysVEn0Sa+qptW8jjg6TWcnXGZkIIkgBxCdQxsQBCuti1dyBT4pZc9iXXD0mSXJ/D4O//dFhM8M9Q4deRogn3r6CaFAemQCF9W2A3EhKHqOrDu2TUu2OQkufrA88asGMK1IngZPEOm5ZJL+MqkG/uhMQY0RVrEKgdbl/y3zztsOb+rmFOv498I2oeewhxj4b1EvOQ9JrsdEM8FLyli4B9CVHcECRN7ceDApHpp5Dn16hnhWSwSYUbEC4rI8oKapMPlcrf3pgpnfGwVlAlGvAgzcJ/oWO1WqDR6NT5EGUNOKw2oYni2cgOYV+GSoxRuxPqdds2YhOV3VtDRZvOgvALBAPGlZUOhom8HbGjNlahEDZqwlerbMcDNBZalNUeVl2QGHUPLSEtpAuBvup+2zada3tMDQuaUzLdxmDSj0PPyUwLO06NYdUrWKnsRH27fAACnAMN9nkRUnthH1rWTTrP/e12PO6ebZWbDlvTflBiHLsOpva2WmH4y6vJ+b+c79PBZ7DQcGQKPY5JB7S8Tdk3SpwUjgZUyqhPTkxjhGkhUKbAqVtohPa8Bj7Wo9tQAUjlg1gjVK8aEAMGTCQqabQLtQSq2ing5mdWEU0+6rDWsxMHLYTkY8KvbCcSLF64o3eu/Up5Jclh7R0LVGSJEVSPEml5QiQ9RUCQgwPm8bs4tSVKKogHuzfNIGd0w3cnk1h+ndq1wo6zRaTkdNe2hdkoCvYut8NypKpyw82WAmocTirgg9iyTE7kgXE3c6CSqgZTY14D80wlHxrn1b6SBj5k2hZpQR5/I+Cm25NAELgKeEn21FyBOyaLv57IcFDRpZdlGrbarXnL7fl5To90blPcyyaiuOpyiG0bS1piwrgChlQkC4kILppIGEJyXGTkXbiVddXUeNgjNdJyVvWSdc7MaGTwbzorjXm9HExVNFfgSpt7WdHlqetXSFE0UTe3r+zOccJunHcpnR3r+8xkDrDIBUeikVOHugPiGlPScWPwH3C92K1tVPw0uOyV2ztvJRedj2yLylDnXZ28ube9bQOEpTDxcFjMnQ3Qoy6QSJmZD4p60SJmHnZl6sC6iCDBrTRi2ectlUbjxctTB+aRrejDS6mhVhz3mkonNx2ef1s2n0Bawle5WCRXbH6CZ8buGRRwg4g8HUOo0iCPNg105SF3WCgQObYl05gjR8uxdGLiU4YUpqyNjBugx7pTJ3Cdbh0kK0ywu+Fd2IG1fuEpHpMN3Kr5kTTOi4IRiUKU93DRtu/gmF16Jln62GQYtx1dVtbVQq96oSuWQwmnngEpYpJT3BvXYgjVWOsJgTD6b5JaYaWS9JTGA3wH5LgTmDZ5wdJIg/8saicHNp3CP4kQ3M8iky4Z20PuA6EIA9X0IFsfGxy+Alk5qc1B1i7kJQeVeBRgN5UwJLbJq8bBbHOpkrxGAZFtRFYMNEVhJhtAokjQDrwj+k6ChMb9g1mNUD/I8AVnQYdzduh4NOZNqfAjxP7XErtjJSN6ffwzpnvvnf+u/uo4wZQjSlhPXSpnTRB2Sdk3rxztsQ6KIz16oYettoSTicV9Ss6XipGRR1kIXXYie2eU/MQK95T+r/npGVwjfIMkdMO0F5WtnLTL6tbl4NiozR40voi1vUzZcYdoR+qCv19yu5UMLceEg+cqgnPnK3X0jEfVapHqO3d9+3bJNW08xM/0dWWoj6l8+pww71WscMkRtnDFJZnDYFeyh7Z9hNqi5PpnStWG4QqK380EN0KqY6rM918378A5TFpqx03vRng3aDXt1fNSHQ6yAfMudAV+x9FLoc8e8yKhiFK0V2ZAN5s84YdwQ3pHGtNUUkcGiDuuKPBcDUYpSD7CT30JMe8WW3bkOSdC6OYhcHt+4/Ly8XneRBH50njijxHVw5tGfH/UMN4KQR4ovO9eUzzG0f7zcGdCgrIJDnrTdBPFPm5+1NRYiH3LgwurmeQlSEnv86ur/F3+eXDFH6fimodkRngE9pAGFSi3uUEgv3hQR4egujeW/2ux7lQfvEqvPPuD7rDSF830w/Xs4vJ4iqIXcuK6eYIKF4h1+dp8hc4Du74FK/melDV8nXeJYbv/z7czBY3s+WXM0F1Dfo/KwcIHojpl6K4y7grrWC+wP8X82lwJlfvAU+L0+ykrZZTLY3Ce7OtxeFxe968E/l0o31pZ+qhOKUOorZq555OT33BWWnucNDo8SI69/CDqoUjogMl+266nFz8ik+v8L5HVxtS/xbxPAld1mI/ICIPl0N2aQB6rqaX+RP/jHfD3dV+vA6vigBdyQ6guYF1pbqVhiDxmIPS802D2m+YbISARRqw50GE62vcaCCdhygUnm2AX/l5FrjLn5G3vU200RK4sgWbbIu9tIEtp8Izdo+ZiaPQCc5VO/Ke0Nfe04cvVBWBm8A92bY2qU4n2irHuqrqnE7c48lgKcq7EPuZvek76Y9OvYJzhzZYljq5q/peANdb8YzvFsA/m08J+FeT2TUW/IOBojSQXCwWN5ez+WQ5vfTs4ne8S2Rh37V9hCGW17Woz4LGij4MIXUzksAzRyXBdFJUqWzqkObyjFLys6amuwuatM8YTq9fT5T6F3ZybT/6zpWVe41gbpfsjYfG0ciDUufm2C0dDaHMof6Z9X938CLuXvJQtk57hpcakPu6kODGK8gRJFuVBV3zUg67gsSWHbdweqVYjOf4AkyZ/BVlLVhdfyE0D/vuNoEC13ZDTPBNfiiboHub78jOvZU3VS7tBV5BxrDLKSFXd+Ti4T8cfR9ekw99JTEcBU+rO5GzhoMaexzRpRJluRzYMF8+4W294gAefDCZrx98FgrQRFtgWwtRY5HhrpdP4ym6pzTLR1ucNp8TJI+AezsOzm7ERZuv4ky2SAJTqTu1bsAElxPqKWWIPOJ9wjaz4jAPkWINKegmGHfTc7ShJLgKaa0IC6Bvxi8lL2Yrh/0aPzj5RgzoPY21WE+W/eP0fleXvgyzbUksL+iuBb/0CgOEPuVhzJQSFANgeq2kBMSYLbgCRfJnCcaygum90OV/SaCKMM9jqpr3hS38qm3wRo7GBq6HULP5qSbMcHL7f+qOiexQlUX1FO4KKSm4PaXLmr7rGBHvzkcBnaL/qb3pPdjiaZ/bcq8fvBsBsdmAZ05fQ4yjgnmqP4zpubZI6HMyNTBVP1Hs1+9xKbdB37XqjAgTKLUfu08X02P62M252fjhArNm2p3U2w2KePQ/UEsDBBQAAAAIAAAAIQBp7GEuvgMAAG0KAAANAAAAYWdlbnQvcGFnZS5weY1WXavjNhB9968QflkbXMO+Bm6hlNtlKdxbul36sCxCtseJGlkykpzccMl/74z8Edtxts1DYh2dmTkzHo0SRbU1DeO87nxngXMmm9ZYz4TWxgsvjXZRzymN9vDmlSxGjuva1oIbCc44jiTnbVd6l9tOe9lArsx+NPhdm7N+ttbYH1o04K0s3Wj1h9jDECKvoJQVjDsHoyo37DTQFGDHndezHnAU2E5JuWMUffrl66fnL+yJvUcMP3HXUlAuNXeAYioX77bArGfjQkPpoeKlkqB9YN+DA7tQpjwuuWtoYDbibUbC1ZrQOTTCJI29BEZ44gEtLh62eNw6t+YitORjqDuvFH5JgobXVuwbVBSaglv6GUw2twZLZUQl9Z6YwyOvuqbltVQwcoSpOWhRKKiIN1/eVd0pcYJV0QdsSsh5sNxCq7ipawe+r+gdOvDbrnBdwcsDtjyo4HoNLZmt8OhKz5kTlEXXKPr19evLX89/znrM41lSfFBMZwqFlCBPfcJbOA8mY2QL/wz9daOS5Ra+tBwjN43ALuatNSWe2DHuGt2y1eDxHLSdH1oCDVfQIyvT+TuzOba0g7dWWpRwhEtgz9cr5kmGpCfmbL3NnB2tFbTkk4dWlMAPsmcvgAfcRmLpluweWvL7gFMBurrGflSykZ5X0q1e7P8mTzGw76KogpqJqkpwzO5oBmasxeG5CyM0ZT/9zF6Mhl0UBDkhqx2rsBrfcABnDL++U8dew+5Z+sM04JPb4E53YZs+idS1yVK0wblKIWk6K4HvLHdgT2AD1j/mjqaeTzOWxJ9ffnuNszSdHJES9EJSEiU15K5V0ifxLs7Yx5TVxjKCmdQkMoRNew7BLkmZrBmyiUBI75kyz6kYeEqwZrxr0V28F90e6OHvA/gDXhj4xXqNeOe5M1iX4/b7NWOFMSohbem2w9bKRuDc3PYqHRuvJBeCDHT0e2HYTAyLgxErWtK2hjM4z87GVqOAcL2FIp4knB+ooCvqosv/VHEQCxkfHKuEF4tcx0j57b0FhRt4PoR9IMph8+KLUI+LPglDIV8G9voFLOJSYaiU+LckdHEfmHrjKHWVMS0acNQBSTLF66/60HSlwT8XYBEcp3M6a2VyU0tQgx9yE/zl0kODDXZj0ge7LZBDQ9IpWuwu6lEPBXknd1eM3outwyHA1N+Do+uYcY13pA899y1sfE9vaU4hk3BDKrzQ+NmiQO7w4u0c1XfaKPYWFpuzFH4s/156L3H+Htfyd+xjkGiOYyKzFNjTE4vNMU6jfwFQSwMEFAAAAAgAAAAhACwBNFQYAwAAXwcAABIAAABhZ2VudC9xdWVzdGlvbnMucHmdVVFr2zAQfvevEHmyi2PKYC8Gj2VtNgpr2iUdpYQQFPvceHUkV5KbpuzH786SnGRtGcyEOJK+u/vuu9MlCEolN2y5LFvTKlguWbVppDKMCyENN5UUOrCYXNY15N1Owle5B57xuuarGmI2g8cWRA4eLvJWKRAmsb61t7hZK+DFtZT1+Bny1kjVWxh4NnW18kjdNg0aantecMPzmmu9d9VvxUxBU3Mf3OyaStx71EjsXA5JAQhXUPijc7d2xxis8UdTKFsNRcx+CuSbrylJB3uqYOthl7BZgaLs1RO9b6UqgmA0md2Op8vZ+Oxqcj5jGTtNPga4rR/wt5dsniRJzOpKmzlSXCwQ8LnPKMRQLyCyG9VCFHRb7EcLuitAGtiH4cP1Q8rQcbfw+aX7zGi7EtpQUDJOmTYqcOiS6Y53qKEuY7Zdg4IOgLy4NikzbYNE5eoXlj5mSHiBCYRRxIafXMrsN5tIAWlPiJ5tZdZ9+cIDBWOva5T2YHrCSpQyjtA5MUkwqY5SX7DE8ewYRjELBxeTr1eDmA3sAf2iFqjyLklaNqA0akstScsH2OkGO2SA1hqw2QqdHZfJ5pzRV3RETgE2sHD5JrLsyO4h7phU2Ou6xT54Q9UHIbdYAuoSJxymTK9O0YPtYz0LKZXXppdky02+7jXpsVhqgzrzoiDxqVzhYDae3FxMxt9RiEfXRLH1dtgaESsxjAdg16DM19OLy9H0jhT8Nr4ZuuVwdH4+HX65G05Gl+NBFP1/4avSaoITp9jXnvLtU3ivXtH8dIEflmXWRdKoasPV7jjAQYU61FuVJd2prid/ETiWsl+/Q+cfHbHpJoV2TeFWaT8253aSLLpGsNfOzxa6dum+GVAyHM69h7cSCvdcHHmgTphbm8T3BpXbblGxncPFcTFfj+vwAzthNYjQGeA04JoZeQ8GO/GYDxd6ixCMTXMufKkabxX3FsmGN/a2azdEe87RWyi6WscYvFpVbuysfFWFTsvQ/T+46LGbe5mPSD4z63jLK6OzwYB0tscMag1OnqQ7jg6k876sExLSJR0FfwBQSwMEFAAAAAgAAAAhAKEEUxXYBwAARRoAAA0AAABhZ2VudC9yZXNwLnB5vVhtb9s2EP7uX8EKLSC1jpB0XwajHpqk6RYsi4M4WTe4hkBLdKKVljySXppl+e+744skSnLcAt38RTJ1d7yX517IwWApyhVJkuVGbQRLEpKv1qVQhBZFqajKy0IOBnZNluknpqp/krtXla+YEZSWnLNUs8V0kTppp4oJqkoxJFP254YVaUVeKPZZ8XzhKFNeyry4GbpPK1rQGwaMcrNeCyalYcyooimnUjLpOKulIRFszanbQ92vQaCjOizuh+QoL6i4P50MDIUsZQLbSSU2qZKx2BRoUMzLiuvnorwrToQoxWDw4XJy/mNycTidfphcviNjEugVXAgG09Ozk/MrWATBf7NCMhU+BJcnF2fHk/P3wWM0GPwymV4lZ6fnJ1Og+u71AH5aa3JdCEbTW7rgLKz3i0YDAr81UFSUl2y5kSzzqfQPSTO2hHjmRa6SJJSML4fk7paqEQH70K0Z068R2fuBnJcFMxvgD1zMRBjFFfcyeEDWxxF5QL7HIKppQXCMi2AFPmDzt1UEQmP9+EpsWGSVfleWwmpp9KRZhvHUyhgbwdMjkhcKRO7rFbBS6O/oZbCLbrgKKn/clSIDdrVZczbTxsVxPAfS0KipOAqXPJ5Oz44Nmsg/2mSgwUftr7tc3SZOpnWa+1t7y5rgXCAYpEzhwNbikuPQvQ6jqArdWY4O3xqoDHfQ+wwJopCPyJKXVPUFCwOA9GAMPvwPiOfCJCJ8d/8AM1ktuxXMhBbyjgkJ9G0R8Yp+YsscgBmIRQMEStzXCtWCIHHArLC1CfucsrUiR1SyE/0Kgnu4sQCwMPI+CJrLRrRSyrlDtsGAqyqzcvEHqDzv8R4kfiN2HQshUzHpy40KE86WymofPcVRZKhIInBzqUKtS4MjXxr1ZvtzQDUxpcG32EJIg9GtmTBg1Mxb6EXHE59DqZSKguGh+TwkSbNqeP6rygZkdQWe2GYhprhT9jEYWiV0gkdtwJtvdTgES1n+l0uAb+54u+sWb1RacEYrHbagopFFlXTM/Kq3hJNpn/ue0nk/2kW6BSU1mjXgkbFPP8/cTnJ0tnMEdYGxybglOH5NWUI1cVULIVvDpK63nrmdAlCnMRodBofXVz8BnGpBWNLrKhl1SpEfdW/ZFhALY0IlEOnXrgr50n0zPerZmLTadtPS8bjP0tnewbwruVGOBuhfKj+Fzar9Mi1XMLP0FyXJIFT4SQcAUvwg3h8SaAyqS637mI4Rz6WaQRbNR43uqd0GNHpSWZUwrJVFnoYReeV2GVTwhvgnSKcVbWCb57oVYk/q7wud8Pq5KEOUgDOFMdnyG4tqKUuYtjhvSULOGq3alXKzkKnIF8xzKExEgG7e9Cf0444ztafcmKkpRt/AV0M3j4YdJ0UIQJ4308fYZIA/vT6aHl+eHp0EiAlrQxfud7fQVQnOSb57PuVFVtkOVR2019Jdre3JGsA8ciGagxUUMxibgy5+73PGMyfYG0vkUzPktgEkKdesGJEsT9WsMYjBEAcRQqmI44fHplR0UO/A8x+njtP7C9GwM3saGVS7Il6X6zBsdlZjY4zDLYQfXdgJm5aSSwKqmPEUnGDC7VckLGNPVeNOXnnVk/fs1OX3++Fx1Vl0Xxy6cbqvS7ZqhPEJnKW+rEj0cnaSbquYGl/IZ7Clk1ODsGZrgKWNmtbQuA1cbVxtrZX1OP115XL3nLw1xqYxdRN0VoOpQmUDXwDNuS0w3ihwg1iEMQCtDWtp0Wy0V59i532zUpUKKCLq6OoNktKWf89L/0/cvJhZpWZ1Fdcp5qCnPWLSEFzi9JoPdocM8w5V6sbQzKx++N1w8da/ADEuapYiUzb9voc53WebrvpNVd2kOyS/Ur5h9v20yNhnk9vY3Ri+jXzNvGsKOEm0DxHqfs1CzYj3CAVdsSR5DCKiL1rModvMTSnqIb1W31fjtX2LsuR1O/csc/NXxT22z2jwhTPjzllx9ESOWdC8p9wu2gXs6A7X/uF76/He3K7F5mH2BNWwUldZWmviHe89ztD+O3yfXJ+f/hb1sOw+c3WKWfOIYV69JtepXhZe24XsrF7WkTWPuffhNG+YnAIWFWscgJ7qvdbkcddkz1y9BboI9yjXlUNPLy4uJ1eT5Or4Yuj2h/fkfPLu5Ozw9yE56BQ4oy1EUauhuMTeqzs8DIOsWo3vBF0nNnyaxwNvx5dGw05RbZxKGiY2IabfjBybJeBKMw/tdeYhh0BH+WZM9tvF4Mq41NyMei3cDFK7LgWThmXVzaSzwTsxbynoi3vFpLsiFQrtwQlU80QxkIPQsK7dWLq1uHlT20Xw8kX2UXwsAvKCcFaEWhQOhIsgiP8o4fi8CJ4bkhfSEYaOMhrqvSN7fBYKdzEi/NYGSNqIFIx098+t+xE3TWoqGPVphit1JLAW6L7BwLc4qIFaWpuoHZfW3BYG6UaRcrm0d3fmdAEZomzbn40O5mYkmB2M9l7P44xpzwUbtdz7Ho4wgb3lDCpl3FljEbwKRt07Uam6hHtdQgOAEOljdFmukzggQTTbn/fsNeqKgLOG5jfUEJQbmGDHrWXswebLGw/Frfs3b6+X3b1mfiRNyBOMt6DFDQvNHtHcE/YMhT0P2jGqGy/00aJ0934LdpMX0szhD8j/TLh7d32D7eHDbghIfd20M0TKCDeuv38lRKzBKGi2CxH/AlBLAwQUAAAACAAAACEATRAGMz8GAABSEQAAEAAAAGFnZW50L3JvbGxpbmcucHmNV8uO2zYU3c9XMNpUAhR9gAAHLbLoomgTpAG6MAyBlmhbjUQqlDSOO51/77mXD8meR8cbS+TlfZz74NHdHX4Ha3pRVYd5mq2qKtH2g7GTkFqbSU6t0aOXqU3XqZpXCrmvg+BH2XVy36lcfIwCufhdDkOrj7n4U32fla6V09HISdadHEc1hvNxyUlMFzoXNn/RF299NGNVw/Rk53oaCzvrqe1V8W3eq0oObfTG6EPX1lMufsPOq0c7E83g8VXRwZqjVWP0+bN/f/XQ2dhv8cRJjpVV9KgaH1GBM4f2OFtGOQh+n42dey/RqLptVNRhusabLHrV75UNO5/O2q/ft+ocVv8yFrbufo4Ip5D5R+nNVzur7I6XxGfTlBAS+GnZq1IgDH5rxwr2SrE3puMFq2RzWb1zfO5dbATp9Hp+Zs29mk6m4YVGHfh0WndjLtpJ9aVokKQtbOWU412O/ft2BA7sQCbef/CeCf+DOkmB5KhD3bRchjBLyrZJ2Ex2Tn1xVFOajKjfeUxy8fCYuZXlKFa3uyxq59igTupLqmR92iaoQ5XsxGYjki+0mWCvEW7PK3a7FHgiDsbypmj1ysG1AbQXtroxDc5uEwKcXF5W0Emqg+bo7mSpqez7AM97FNIpycS7TUQsd97nVzUWrThNq252eGQZkkV50erHVA2mSc3ZYZ+Ls9TQUMbWpTTBSwiNq0Wkh9DW1XjRdblqfi+O8iB5Pwhcqqkid5zcaR465RZJnEow/Aiu6aSsQj4eYLRwdYknRpn+ATJ588iyqFJIbvnIlmR3LEdPJAiYlB2BiAsrE+0h7jkzlNjV6cJV/s51AYTNRDbK21wmQDJJeJV82oi+1SkEc/FNXTad7PeNpJ1SpCEKKhjgzFgWPmtxD/54NLMsdOCsQ2VGsXesgp0mz6ImhwXFQX3BoVzh4MKP0b9bqSQpqFrsxdjxNmI2lRuBCYe5RgXWm3ugueX8PoO3d2GFMkuiIjqlQxKyZ9F01oLtVfgUbPSWXY1YPVEU5JAcNASOcoFgKAydnLBKuhqD+4f0oF1wW2Dd5fFpHIv6EJA370rHI5euy8e5jJ30JoKnNbbG4QaLQ/JAko+AwXtKQ+jKG6w+VRkLY73lRvXLpiAr5FFpFPpBeLsEnoeIJ4q4KFIqEf00YsbhXmK1yUsIPUnQSxEGS7UZWsUwicG2vbSXn0amB2Q6uXs+xytp8WK+QVFCXZ7kvWITGhel0RjdcPumPwVmsBKJDOUhzu10utWc+AF62xh+7q3mIU89mvJ0ZWOr1RPPQAw+f8HBBbp56GgxKHLzwybIc1HSTmylZ5pHYi6DdWjVRTRx7GimSXGpRmWcwDOVrvd3wXbthGMh4oOnI6k/nr3JGbJHvKxTU/Rmb818PE2ChvHFexPToGd+Re0FN28TnhDajrB8AbC4UAJp4RRUrW6nqkpH1R1ywTfZJxqzuEA1klBGkrrd7hwzpPvMk7gy0jnxr/gDJYHxSX+cI3pYIiT9RcUT3D16A+E18kQ/5uN23AB8wVqarSOo4aGPYGU43Ic821GYm8WF21HA7JBuceaAN4Pl2r2il41Ks2caMy5R/nLXzpvrWNOMES6oZ1qQXkKWynwBCURDHeauGpH/DWsq1mspaV0zI0djyM5K6iUKNw+YCOqLP8RXcLaG4i06zH5UFrX/q9LKsW/HqNZn16RymxwXyV35Gm7EPin9D7fENLC9kkW4j/gBfcQIAc7K7P8GwGNK3JgzCf7fSauawvHCLHuMhoj/0D3/2d//KWlbaHR2ZYG9Ku5lNyuUHcGUNNSeEPyKTxXE3Q9JnNs3nu+W4NxEp/BcoxaRZYTvES1CBRahl9vQ1gWjbnkiX60UXvESnScriC/cEu8f3JR4dFzbjwzid1IfVXqdunFQNUHu5zcIdbZEwWPrJoYyOMSz7c0BkfRVSgKHgfo1sS6WC8tF5th0pM+eLV8VMjHHq0qb7OV6IfRpgZyjYNg8Z3qLx9118c1tk+yyJ8fx4ZsmrT4YaiTrJis/AjhZ04c4U9iE/d2sAty4v6ca/3/SPNM19FM/ajUsH/DlM2c8snzBNO1o54G/nPdzg7amS96c6bYRjAftaHO+oidOxauj8SxBb9Lb6IgQvGWi/gdQSwMEFAAAAAgAAAAhACjKkwMWBwAAOBUAABEAAABhZ2VudC9zZXR0aW5ncy5weaUY207bSPQ9XzFrqVs7SlzaVV+splIWQhUtDSiBraooioZ4Ai6OJ/WMm7KUf99z5uaxSYHd5gHmcu73caezLvmGLJfrSlYlWy5JttnyUhJaFFxSmfFCdDrmTGYbpuFXPM/ZSt3G9HJlkQ5pntPLnPXIR7rdZsVVj8zY14oVK4dXSPZd5tmlRRHVdlsyAUwUgOBiCUBCltVKirisCmQa5/zKIsDyCVC+tbATLj8zaUjHALzOrqpSaWVBvla8rDYGImVrWuVS2Muj0fHw4uR8Zq43bHPJSnt5uivMOWgolC3s1VDcmCtQzUlzxHnZI1O2rgRLe+SiKBldXWt7UcDofDidjJaz0eHp5GhGBuT1QXzQ6ZyNpuNTtQ+D8eT4tK8Pgh7cHxz0SHA2nnyoD9+8xbPh7K/GUdRRv/PxybkihIsa4A8gpCGGk9mn0XS2HE/OR9O/hycAfBC/BcSL6cRK1iNnw4tZU1CggeirnAoBLpcSfC8SzZTADwwLMZYVmVwuQ8HydY/wXZGgDZXuCZoMKMEyIv334LiCJQoTf4gQLznC6iVVwNwgt+BSxCX88gsEKEAhqRZEziTI8jhMQTdMJLCRc4iwBQDBMox8dVYQ7UYdT+haafwpGVMGhilZqoi0VIFlbO89EcpvEGhKxfhbxnYxLvSpA8rWFi4TLYPhr2SQ0IU7SlXwQeSVoke2Zbah5S0wsKwN8bDmEwu+umEyqsWPFXYY9WqxDCFfptCgQz4afhH5bdC0fENQ59JQy9gNw2B4eAJxGcxG5xBpU1iiO+AA0olJ2HbLKmciFts8A6dEZM1LA6IuSFZo1nEm2QZEjqI9LLUwyiktiR3wFuJ5x8vUuMJuw7lRPKZpitVrgZpbq7JcMDJfRB3PnzojgMwdipmQbzSvmCe23oM0nkM0jlUBOSAsGjOA6soKCPT8NiBAwyiQM5oKb8+wRmN9uXeS7CgU4LSls1XLxYfl7fvVYg78NHss4tp+DQOoF8fjD8ax+M9YjFbyOqjF8Jzl5SL5MXByxTfsFk3yu6vQ5sQhKnt69rZwc9wunOHR4gJqM0tDj1V0T37stUGpazdJBkQR2udAzbnhNS6NIlhCtDE8pGjRMiPNIH506wrXgbxmNs81e0H0kQmpu5c98jL+wrMiNOJF90HUrBL7/QWdNAyyYs3RFZZeoLIs5zRlaRDtKa1gUx0KXilEvXRVR+0S0+m05aF6GkXVWlXKS87zWhZZ3j5eER5Gjm++Wkj2fcW20nbYfcFJjikkZ6d1eF5WzHWvT1Surln5/5pXj6xyKJuJm4Tm80WPrMGcEluIGlDwzzObnF0qol7HM2z+c+O7UhBptlJNzRPs7v4ZjW1vT9O+eKqz+WdbnsYZjG1oIZya/FBt9DtVeE1vw6qGeYTnNwX+hSQon255fovbac+aHgfTYsFy2+WervhWdFPxsU/pedCeqGJgR8TCk5SjqCJa1ExMmeVbPTU+lHHpWu1doCfUIDGjauhglRFhtBYAFmAN7aO0AFjX827X6yda4/tGs25K4nXqPeVddVaofHvaM5J5oj1rkP3tefH4QKCQsAzMRpPz8WSkmD9oJlZBbYVGO3ly3vAJ+xVG28VWGqVH40g5WtvOjRoY6/DUSMXg7b6pw9TQpuFbeQp8rkyr8CdOc9yutK3hs5GmWg0Iw59laDsbGyXHa6j1G0dFgGcwe6OZaSPZM7RPGExHZyfjw+FMW1cjqs3ZdPxxOP0ceAGwhBhhEDcrquYQ7dLGyPqwO/jeOxr9eYFR0TXvJljhYwe80nUq1FpdaWfcLeEplob4HIvmQbYN9ISAe6VBtxap62SCKaFP7n65LNzvqdEokkFPvOMYve8YARFtbMsIqCNUTRDjhUvJ1IyrpxxfKEdJZFBF1ChUs2rMLzvQVAO9HxD/ldqYM5a0EDssW9qaxmOQ/rRIPVlwl4klluowK2RoLYjRE5dbWsoMvRQG/SCav1mY58bDqqct8NTk4MfGdFTndutF0JqFtItxrXNOGA/i7EUlAUGUqQHAGJGJgdMQn9KYrxrVWeUZD143cbj5ybShZ/Uwbai97XWXyWv3qSX0vjxE/gCyJ9l+Zko/jZU52wA2tR9Y+6lAocVtGGyokNAFU1AowMBs5Oc6pzCnNlO0zspmQPxqKBhJlcqGBbEhwXOUVt3rsMC53JoO5hYlvQ0GG/FFhXGUgMyyR1wsmz0EdKKHMm9M7niTKuYLpuOrV8T/JBORF2RDv4evPZIRPtU0N2VXRHvRwCLvmtt+88OOEdw5y2iW2G97eoTEjyM/EdYg1A4DgYxnA10FQBsHBMO37PObPpLuY729DYDwuyYQmrRP10Chv8nyPDOdNlhYM+tAETRLE/fpce5krCdfPGpKi3fhP9lWIc+T5A0M7mr52qxlCRADfCtAwPwLUEsDBBQAAAAIAAAAIQDsew6/FQUAAGEOAAANAAAAYWdlbnQvdmlldy5webVXS5PbNgy++1ewOkkZ2ePN0TOb2VMunfTQdtqDx6OhJcjLrkQqJLWuk+a/FyCoh+V99FJfsgIBEPgAfGBWq9qaVhRF3fveQlEI1XbGeiG1Nl56ZbRbsU5pmgbKINnIYzkofpFdp/QpF7/B1x50CaxdSS/LRjoHbtAcRbmoFTTVarV6GGUpWn0Dff+77SFbBRF6tM9gd6gn8Gd7vRPOW/5qQFZuJ47GNOG7xujM2QUNcS+ShNWULtxFl6yI8s+yccBHpq4d+B2qeDzYRrdGVlCN6hQNHzxKV1CwL3kCwkUeG3jBrpM9QvCSlVMN6OX9FrpGlXjXcHptF3QeAjot+EdTBUEFNWaTlg0iq3RtAgiZWH+aEBTx56Sq0F2lSp82SsPG4X0+TXZJLu4yRNEKEqOb4ImPSeLSTKhaoCKdkSQbnYZaoFdyvk+saSA5iHssQiudB5tMiko/Ad3PFngZmWxOgBGwbkEqhcPO612SBSd9NzngmqEDBC3l66IdAVfwcUKB8g2AqInENfIZrjQOs+BDxWP0HAqJsKURkmQbg9hOMQydgCYxnE9iS7lIfUm1bBFTL613Z+Uf06Q6JgwrnRB0dM10O5cZXbXy73Sbj3ldY4L/FMoUDkqjK1fIk4mxZZMnbrSrPKJ5LVVjsA0CrBATOkvlMcc1hramCZnyG7v5yhdj2FllrPIXdPLTNSqLxr2Og6aQ7F1xMqaKf4/IInDVTBtz1BgBzPRu7kKu0gL7PfYAUkOhquSQc9nzWwwejfOEWZLlQxfSrVz8PBYyH7+HGucTGnlEOI81y5cpZ+/y2Z/GVsRm/AtFs6qV9sK8FsDvTPkYOIEn2/RHv2SPYAhg3cQdJPraG9u3Cz55kyuOgNVH0hqYe49RIIayqiw4dyuvEcmFNLAM5SX+Eb8YDbt5doGXlXUELJYBo0oD8XxTXSq1O4Pd73YfyTN/3PEX+kUtRo5nh89pelKOOQYza39GCq/AtSW+J1g+c9ZUcTP+Nc4BtmNnzYmSTH5slKuU+8vQ5FGU3DZ1I0+OG2agyDyZTxvhn0fMIx9N1rpv18Y/Ao4WNgZyZUO+tlmWLxTZns9eau9Yiv32MFnuaUJqdVqHXkEqy2Py+XVUga8D/EsLmruXPDFdUhnfbeUv0B55NU/lJoabOnnsokHgeBfFnRT7BaEL95HCmcZj3kxXh8hXN9v9AcvYgfWXsbUReYwrddDUoTURtNn2i8gGkkWNTWBr2yFbK3rXpMk6yfYfD+9P8q/IxOMsLweZA7ye5nFKw26Y5/HOTT9r7N7ZRaGtEAjfdw3suQy52Gw2BxqvLD4iQnQxSpSH51aK+Mi+8bgPSm/s5Z6P2YS8ws1r4+3Q/lBwHh5nFGRsiv8zTOmebppgGLGCD2+ossFNQk/S5UsP5DMuwJ2okfT9ouP4yYfRvHGM+x2fReFxx+DgBgmcSJkMgjRbvdaqbQDFTb16i9Vu2bnctgh2Lj7wnwHn7NVxgDM4P10RN9DgNc4opRCf8ZRAYGDK4juHuOHBjh/RJvAyi8KrhoKJGf0Y/dNEEyfvoy19v2FIhDXXVC6wOUF+WCJB76U9pZOOSQRKDf64szZxKOPan5+EwUTZhxAhkusTXO4b2R4rGWnoPKm9Bm50P6HLpZs24fx9TOmNQPw3DJgwwzvlSrIJj5wJESpP9arz4fLJ71BB3ALMgqFJBrRukE7ZP/3PgF1luI7I3Uyu0+GMvN7NFsm/UEsDBBQAAAAIAAAAIQAAvn1oCAAAAAkAAAAiAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9fX2luaXRfXy5weStILC7mAgEAUEsDBBQAAAAIAAAAIQACjokKGAoAAOcdAAAqAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9jZXJ0aWZpY2F0ZV9wYXRoLnB5rVnrb+O4Ef/uv4InIKgUKGq2QD/UbXbP6/XeBpfEi8S37cE1BFqiYl30AkVv4vr8v9/MkNTDdrKPXr5EIkfz4sxvhuPBAP8SWeYsDJO1WksRhizNq1IqxouiVFylZVEPBmYt52pln6WwT3Wd2UeV5kIzjMosExF9HvBlZLleKiH5MhO+flKl9Nk1r6q0uLffFUo8qSxd2k/MSs4Lfi+kpoq54lHG61rUlqxZ0hQVqNph8hE1pw0l8ipJM2F3bngu4pnAFy4372HH0G1QKUs1KjbGUwF+3Eh9J0CmFPFEylIOBuPJ7ezy/eV4NJv47OfJrz4bj9gFc1RWB5FUjq8fH8QGHyNOi4NBeDMNxx8m45/D2eX1BD44f/rbOf7B1sfJNSxIEURlXoFoVzpn+Pd28tPlDXPfDP/z9/N/MO9NRzTtu8HpG4+eJjfvXqADRYD5u+lsdHXlQTiQD9lYSJUmacSVINPcnqHecMDgr0JvDwY/Nq53wUP/E8XFTK6FZzh95FINKdDom8cVV0NWK0lvS3GfFvWQJVnJFa2IIu69VyLX5F+S09HYiDMSayFTnrUyCzhwEKHWVSbmsOizIAgWtAWMVKjKkNQakuq0nqRSb4B2ZpnWf6xkWYHcDb3FIjEGubXIEo+dvdaGDDU1/kkBWVYw3A+6XAP94XNs0SvfwRQ/e44l2RrzTcsWfHHI1FIQL2/QfA78II1z2vNZUT6aQzvCKU1wn72+YA2jYbPZEZU420MTMF52TDxVKQQfKwumaaz2O6fhlMHJMyOjd5CDQzlIa1inNWin2GeepTEcX1JKwbZoNdHoY/F2jrXiX6yzzkRWC+ZABg/QJ/hVXuaiUMedYeQjSAawmuCD65z8enaSn53E7OTD8OSa/TIbQ0oSzX1OFJql5xkp4onnaSHcpMxiIYcEbQcncJANlAmr8rHw2XJdxBm6KlxmZfRQG07sr6yDDZ5/ZHvkEZ9QCh6bZV9z1RtpXa+FrIH1/DQ0Ly7tz18NF4B4KUC5BLxN8ayiVkewuC+7/VxrC98Cku59MfIWbUB+hjRPNi4czLownvApyAHFu56J00jptAdMX7SBmIlEheVagfLbCjI8AORhEA0MX1haNMZBINC+CYHXjEQyQ0nhTVFCknf7wRcaPa335o0Y+A9SyFskA94xMGHNqrY4JDdn+Qy9t+eeVNRfdtCyLLPWLUpujiYrUrldnze8PK+hF0+RqNRBMTnK8D2HXLKILQo4BsMdIpvC20MrGzPaVcpBQ4sNSpAWgEhn9lFrkwmeAEuEbrdXpE8BRZRAcBWFZ4J5fr7w2lIBn1GtcCFoXIAJKDl0Ag9pEfuMFujggEFwL5Tr1Ovlb9D6jDKFvQUEquuR7vgBu4Bu4N3NnePZ+rdGU3P+pC1CPS3oDCyqSYQ16DZE7LoUjV8flmASNBsXGc+XMSeCYZdMyxBcZum3SbFRjupSZTgi56yh1GKQH8YI8pvjl+B9Mq+ThV2HdMKqp66pKf2I9o29/diiUgLsCmggj1hltTAOWBxj2xrh6ePxehKWgIUP2osQhx04Aa39xhwt5/lT/gpd7SH1T+DCiOAQWl+pucm3TlJSZGP8zh3dLN2s86WQzsILsvJRSBf+A0lauc65A7woLXxjIqlta5MUybrmWa82dYqgqUMRGFKgqXBzCO7ursa6w3fx9ePtdDYdT6/C2dVdOL66nNzMvM5HQbQS0UO4KmuFWgAPjRsdCgCy2KBsCAVMX2EOi1gP2MJ6xR9EuOLYZ4XgBPj+aFkEe+0qtPfgCy3U5JGGO2sVOPgTHYnWgaCPcWga+hjYdiUdOTu2AkpO1ximSrYdj3ZMQcOC/Qr1KljHFZtWogBZTIH6QA8FYAXKlYUYsi3JCYwn4MRquD/t/gny8vKzoEachJjeyukGR9vSgB9Qh85RLjeAl/2Ohg5uch1ifca2693klp5d20IgC49gVbPtdhC2gyHoHbIsrak+L0jYDZpy7Ly++oj6bagyYvoViKdQQj4hkut7XOcw3ekdrfmdfe/IKQJ3AH+uIJOEpnfAxros8KLneOwHwH1QJ/w0uvplchdeX95dj2bjD84xTQ4uX4kDx8ruRAT+/kvN+oGCqb8F1vAErSuayLuNEu1DIMn0M74BSiOa4K0S0CVnj6laYdfD6TZXrSSvBahLV110fqNelfFItPBEb4RP+OTbfkQU6xzv9cI1zeYrKn3QiGdlcV83bQ+QIyqd946HWH2XQ8h8IwPTpWv/ltjuqIqpPefBNRD46GACPth65esaZw6ALYRsR33xLVrFpdA3DK0eanegxoGQfrBrjHEjjqOHiwMkeylSh9+qM+KMuRL1w6gTND11TUL32trnUtrePfazfL8nP/QBhikL0f69ewemIgHUsZ7yKKxXpNoejLc+xiHDheMEv5VpYS4fnvd/4ft35LQ5gTq9L+DWu9yYkBntfLxn4BamHjeR+xzWH4RV34A/U+GIxoUQ42xdg8aoHRTwRjENhc8q1Absd8UrVrGin/RUKqNyXaj6WLT24ciGq5017V2DvhSIeCdbPBOILwRd1wEmdQ+agra5MQs48cJR2N5QlIzqKGUt0uV3P93s6HWORDbdyLDDYajrPEIFi1NpcCeArhISBZwFvV76dOEEaBpOEet1ohdwpknuQIWGnf42E8GjTKE2NOlF6nlenybJ1vXKbRc3qchiMsilfWz8mkbC+Ldz9rU1HkpdtwPt9ZpaLePFr+hE7ya3nya3Xvcr3WhSyxOtOFjT1YGk+1RTH0sZm4vRkC0dp9eFG17WGoNCp6dKQhkS8RAB8U9Qv9dIG/Vf6qQNicGTJOP3tZFCiLd5jyvuUbLfWX+afcRnB815Y+9LvuliucW9vt22G99ff3buA62q5uTjY+9acg1dsty8vZy6OBXoL+ghRRrTbGBurh2PklfhMi3dhpPf8kce9NAjO5BtqUJkrqfbejD9yFMcraBuKLa5TodYliUv7oX76rxT7Fv6OX5AtPQA5HbP9MNhDLjo4qaR1emVDenwmRuvHRGDZ4lBDR0+jkAqISS1/x5Wq+2uSdZGVHNCUxqVvAS4SB7EpT54DAH3WDH+Ny/ULdwpvg1GdS1orygduGgQs3/TmeOQ2tx2PkxGcNHZbZdlvNk1q++n0xms/rdwyOu4iV7H33GCJC1inmUkC2tiHFK6OhnkQXH2yvFwoKm1asafBsHtD2emj8JZEtUqX6NsU7Y62C6VVb47MNT8Gg99H4Z8OaVNI4V9fovuGIU420ub5MZwCSNOMFq7e9MbM0jDH9CYqRg4qUiwHsxfLfQYjsDLzN/mdvbmLGiPKHFTl4wub1tUIErhSNGdO7Y1X/8g6bawRc/unIMZIdlkI7rZGNrfMVuQoQPRvzOZcSv9M+DTuTvre3Oai5BQAXyDGNcMZSAV39IPE87CM2j05S9GiaIRjjf4A1BLAwQUAAAACAAAACEA60hXFsAHAACSFgAAJgAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvY2VydGlmaWNhdGVzLnB5lVhtb+M2Ev7uX8HTl5UKV+v00C3gwkWDNAssLhcvkhR3xTYQaImO1ciij6Q38bn5750ZkhIpeV/qBbImORzODJ+ZeejJBD9rJbesKNZ7s1eiKFi93UllGG9babipZasnEze34XrT1Cs/lNp/05u9qZtuJMtHYbqR7hZMvRX2vFI2jShJe85XpT/0gjcNXzViyv7Nd7u6fbDSFTe8bLjWQnvJbspK7LhBy/zqexg6z/JSKFOv65IbUaBYd9b5lF1c3ty9e/vu4vzucsr+dfkbzPTS0eBSKammrBLwRzzzbd3CuhLrveaNO6iRD143fJ1MrpbnvxQ3y1+vf7llC3Y2w2D/3Nmdwqb/i3Zxp/Yim9AUe9/wUug5yDH4bOW+NaKaW29wZq+7IY0rsWbruhGpFs16ylq+FXOmjcrYtz/h/3Mrhh8l4HpbnCThHFWx17Ql+6Jdd41+D27NJ+6DCtHPOatbM7Hq/7cXGiZWBwOXtGCrJKGFEm5YtIOFyQQtN/xRFPKjUOnO+u38B0fk05ytG8nNlH0zBRcVqZayAQVveaMFeRhcD/uTXctWzHv7MC543tFGpVCCV+6g3EXW+8/WUtE3cIelJzBxnr3YeNcP4CQodYmQ6w3/7vs36Sr5fZbkf8i6TenY/CNvIBxplmX5RjzbbWn2YX725t4aJxtAEihyBuFt5E+12RRoRrpOjuECzr18e7RqXpKMVNTraHOtC33YNnX7mGaQu1W0iL67pcWC8JNaC0h1Nh+iBENJczavc7U1Sgi3Z8rqh1ZCqRCYEtoBpfcq3z5WtUq3shKLmfxhNrOLRh36c3zAp4gPA/jAyNvQ1UZsIXK9LH6KJwXzzgB3bd3erBMNUh1i69K0MxtQ1YvulIQ6swWxJMFYEsaYAGiFWnInluJeBka7jHc6e3V4G1Y0NlzxGjQO6whcsNkIditKCPgrzY5ur79b8VyKnRlt61WfupfeGDqURnjpn0FZPoZZ3oonZwVuzvctAWdbaw3luJCPwX2TgENdYWSEqV5ACTokDY7ycFEMduDVh2bsuIJLzR8auTqdCN8kATog8KjjHwuHvjj8cZxAIJsEMA8u2pUkQkERzA9KE5WdoNCMkR1DcFjiptQCc/yTZq6wLaDPRgEQz7U2WDw+hwXGNRMxKCAUn1J1ApTdDPSqNCFVyZQlgf0whPjTysuPDAEbOge3BkdAQ+EH7WEL2ROZE8pjTUp91s0XJ7MsCE42sPnzVp7Oph/ROhBsHxiintXQTgDFpUBnFLigIWBM4iDJHAK0UB9FldJ/au47H907dTDXUqn0PGMrAHqT395eXdiJFIfvb5Z3y4vlVXF3dVtcXL27vL7Lwl15uRHlY7GR2lDXcT0tEoHT6/WhwCrqDsG+VFwvry/HoCPvLOvKIQjIdEBPawlWmiZn3/2Qz+DfGQTLepZj+84sHOXeLL7PEFAAnbqN405TObTwCqiZC0vuun0WSdZrr9v1fN+GYL8S5ce0EW0aS2QZJm48Fx8fZKtnFJHTPlxPiu8KG4GUjiR/tCiB035So13OH4TZCaEQU+mqbrk6FFCatrbQYdH3J7tUXN4OqnFgoAUR5l5RjYjNCEVuYy/paVnAQTwwHYGB3m0ZYKhsBAinGKWp+RckmEYV5S2022tp3gIXqoYOfblrIQXC7DnSGVSYEyBSSIQ79hDH60TF+tru2B3BSnqWsJVg6Nac2fKUA621dSqywQXOcoc+ch1xcKQ0LOqWVetS1TsjkaBJncsdAHdHG2G0LP5zs7y++g0YJ40ubi7P7/zg8r8XV1M2k2886yGQwtK6Ii29aihiT6vEohSM5wFvsOPcmt1xnInj4u/aX7XwTwTyr6jb2hRF2ivA18AkyOCQXHfzXD/OuwfXhw+u0t1PbVDumUvMqt9BtLzfAaLE0VG0q9zBuRzAHMpb4SmFutujGyF2dlNwD6EneeF7px2B3f4rGOS/0mkd1ZkykqJ1WhlodNQQAGT2O7DN/oXAe5eit9+9e12A+g7bvS69kU9tARVMQ7GlqOEsEUXIZeSX9q5+hra0A6WH7uZCnoG7ho+a4Pn2KA6dandUEATg9a9fs38C6iZRNQ5dxW5HTgCs45UPs3ssw3DEgDzF+0mie/ym4dVQ2YrsyUYPz/jIs/sewEiS3AtWU87TG5YiN+BbsWVRiP1SVAZpoqNgp8A0MPbrydYpM4AtWQdeHGtKeicbf8m+A0NGut84LO58/pHLVV0aO22TMUBCd7ED3A3QMWB89hKOLz1l4PQCXvS9KgxPFrzUoD30z+guBV0nz4KnnJ1BYug89G+5/tTG0mKvDD0IFdAYX4J4qN9NHtMKgNSa/TLkvA1ly/huTuemG4/5Zd2u5ZheJpbqWu5U82ZBWkL+auchN9pKj1ehbJui4odRTjT08OgQInlFzPMrMTJOCxddMsDhjbRk0bu7wAgr3j6INPiFakC3PxnX3vwT4aZSm57ls5gZftmuzxIBeJHGLw9NttnuxA7ARVYHdnxFdPOV/RUGT8nwNd3XWrklXtgX2nH8utRyKf2VT/ljtOkLT6UpmYlAYYDI4yfB4n8KiH9cwIfTaIt/PYUV7W/8CtE9l6xpY4oH8Ye0hmj5eI47mU+pPrr06+PJHnD6hynid5O/AFBLAwQUAAAACAAAACEA3rZeWQwDAACpBgAAHwAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvZmlsZXMucHmlVGFv0zAQ/Z5fcconB7pQJjFQpSGNskkTo5u6DYS2KXKTy2pI7ch2aKuy/87ZTpp1Q0KIfEjiO/v5vbtnR1Gp1QKyrGxsozHLQCxqpS1wKZXlVihpoqiNzbmZV2LWDb8bJbt/Zbo/jQGy5tZN7vAuaBgSdl0Led/Fj+Q6CvG0UtvoJ6mW8lhrpaMou5ieTq6OPpwdwyGhp7la1KJCpuOb29X+673b1Vu8exknURTlFTcGPiJ9NRZ+PeuhklEE9NQ0h+YWWBIaLzIng5WqKlCPPM0BSL7AERirE9h7D4XI7Q0NBo7s3ShyjwOyeh0Q3fOTVw2t2Z1LhB06KeOFYe0m8MrjJ6nf3eLKsrix5d67OEm2cBqpHTKg+iCucqwtsPNLr2UAX1wq6AJuAN1fT0dzYfBJJcp4rGQp7j/zGkqqIGwcj4cRbPzihzgB34iJktgWKDDOCnGPxrIXYWhCmXxtSOooVCPMIcWtS1Iz5/tvDljQVCrdgoGQ0OFs6bq0M4xLGjIAFqwOwX56KizqQmiWgCihToXJnAqWJD1OTyRt6oJbZA41dTpTlLkqaDq8hFl8O4zp65O+DbO1RdPnAum2CS3gHFdtHZLH9smpviit4NUTE/3Ade+hvk7PXUM1661Bq3acwU0uRMun9cAJqZ4oe6IaGTr7t7ZfIpG0Dho29KKOCwMLYQydw52m/9Fo11K4whEovR8fpH/ZcNGQN2boS8Zn5L2jy/HpKTiNzxhQd+nugf7cp2VTVQtu8znzBfuP/WstpH1EYCnsXDUWTM1zNHTrFdsQB4nLSkgEbkFYOmKy2DVGOJ3BC0tN9syWc1UFz3UucAp7GziNnQ/QXXVcr6n93odu38w5lQSkm61vH9KNMuk92loULHlIiVTLokCTa1FbOiaHdAGnqkbJtrADFzrPvk7PJ2ff4FcYjafHR1fd4Gp6PRkPYKgOhsOA6Ci4XFl4rH6DAcS0q7tnSAnyRd+AME69fObEJk9TZdWYOevDDt+sZc66PNlZKtZeflv+dAjqipriq5lEvwFQSwMEFAAAAAgAAAAhANBB9dLTAwAALwkAACMAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2h0dHBfY2FsbC5weY1V247bNhB911cQeqK2irC5PBTCOu1m67YGNuuF7QQogkCgpZGthiZVksrGSPffM7zIkpVNUT/Y9GguZw7njKKoVvJAiqLuTKegKEhzaKUyhAkhDTONFDqKgm1vTJuVvAFhelMj+5OW5Sc42bXm/dE0B/BVSsk5lC5nxrZlX2phQDEjVUresrZtxK73Fga+GN5se8dgOTDBdqC8lznaiN7jWhy9uVMcA7OWKQ39Q7Tpljcmin6/Xty+W83XZEbocj1XyhYfdZf9udncz7+U0FqwKXnPeAfOLYmi2+XdH/P1BmNfviBXV+TFZYSfkjOtSfFOmIbTRmYr9rBYvmEakhyfEvxUUCPPjWhMUVANvE4dZ3lgLvM/KelsipzUXDKTkGevyZ0UkLsU9mMjnW/qj84dwXiT+zfUU8AqtuXg6rlkWyn5kEwB3rogG9XBeVAjjAwgt11dg8otty4DPnoCTabB2JuWnaEcakMHcEkyrTdEKSg/F66YL5MMMDSIinEeUFTMsJxsjwb0f5Hy/2CM3X0Rm35U+8A+Qd0E3lJyURxkBTmR279xfj0LMnvjEEO1Qr6QoGmT33n4SxiKlFzq0c2cd9TiOOHgWD/Xx3dT4U52tnxCDaiOSuMg+IF45nSXHSTKWIqmpL77pj55Xs3I5Qg0a1ApG0+dG/Xo7MJcDNb6dSJCC5AJ/WDbpC7kAGYvKxxrg6JCzYXT3nGg817kH5wVvz7iiMnqGC6X/OuISPuSoeW0F39uV0u2Xt/e+P/BP3Kc9Jvkw1TLK9Atbh346AlzOB1PKRKtjKVtShf5qYeQnjYHxYPncS81YnJrZeZTZNYk2AGIVCSOQ+LMuaCFvnr10rLvrbrcA3rOZiS2UHVMgCP9P1/67HY0g6RxMZQoSAMFYhF+e1I6lE9SEuZ9FuD6FEYdR/IIyrC/skVR+MSL+/vVcrMsNjf3aV8Mz8Xd8rf57fVfKXk+SObH0Icy41JnIpzqb9QjDfdqObI3G5rFsWIdN0V4SpMke1CsLTxK2u8/9RlU0RM/s4ehyMAXlpkOxM1A5ojLJ2KzgDNs9tGWfdJbwT8daEO9CFJSx1/DHDCzf/wl/EEfdXyMB1Kdwc/A4O51kZKvFxdBPCmJB+BxTmK3QuLHAcqxAV6NAe3AqDD8YQXUjcCNN50Ov4ySsHIe9hKXn9d1Tn6kppRwKXbYbm5fCkhSeDX6F41V80huthd08Tkz+46hIRqV9vy0nTgIal0T8vqUfbKkhrcxjY2Uzi0+JQgFMM/O7Keh404WopSHloMBu56p5/osOhmvQPs8+gZQSwMEFAAAAAgAAAAhAEW4NXjmCQAAyR0AACIAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2t1YmVfYXBpLnB5vVlbb9vGEn7XryAWOBHZMpSTpgeoACV1Y6UxktqGpPRFEIg1tbI2obgsd2nH4VF/e2f2wosudoIGhw8WuRzOfb6ZXfd6q0JsvDhelaosWBx7fJOLQnk0y4SiiotM9np2ba1UHiUpZ5lySx+lyNy9kO5OytTdKr5h7r4s0pRfRzktJDNyE5GmLNFSInqdOOHnihVUiSL0/qB5zrMbR50p9lkBD0doVzY0ozesMFRLqmiSUimZdGT1UugVLE9pYsXnVK1b3K7g0bxQ9yjVrZ9m9z2zHqEL4oSmqXv35vT8/YfJeBqCx+QdK9gy9O7WIrUSolTUbN5l4i4bF4Uoer3Z5bvxRXx2PvFGWqxPBre0GBRlNpAsKZiSg0/lNSsyppiMuIDV4pYnjCaJKDNFgh5c2iTvHdBprn4jIBj2PLhyeF/TvRbZKuWJ8usPDlHN1oVQKmXLh8nOs1ua8keILoR6A9oepXp/efH7eDqLJ+PT6eUFeOLFyS//hfV35xdn06G3BGXnPFMhhoPNayaLBZBWL05eDGsJIX46rE2Ex+fPh05JfIKXtWXbluir0w/TMbD76SQ66fXinJaQNla0VJCAq1RQpQXiZ71f61TyIb5fWDaaFSULWqEY9uyFhkLGDz3gox8yumEyh+RrlpT4xLJ4yYuhST69BhUjSjU0okHyz6gavlmylXfH1ZpnvmTpKvQgVUS2lJY08J6+dCp49oJMKovMZb39zEoY2c+Dhnur6i0tUKz4TbyhudZay2i8A38WLWkrjMVw5z1YgKwiXTY++X08I+BWYhgDXzmoGiFbEkQ3TPlkwxRFXwNttbVrLe3M8q6ZWn5jjeNhTcFqP2QElPeDRuD7g0Ygw4PqPqKXtYPt6hV6t6yQYJ59atk7dEhY+9X7H2R/xhahl9Jrlj5AYX/BBPzRxuPNsElTvJI1zW6QqGqMGcJD2+nGK35rKQg9YuS7l+bJEwU6At4WTIqySNifxjQgs0Zut7XstmuvTmev31rnhlYrYAO2QWVroYMNK27YUyBI1j9iAyKtDL7D1bhJKOtjrD3r1QNF4/rNvBv0xX4hGU21EL+VwjqjV5ylyynDhiaKkXNihKL/89NZhb9bUsvf0zkXS1d0LqLdQvqeqqMwrbQWVStdxdLe2jgGhzW2bIy2nzjWixZ9t+bJ+l/5GcMOSbgiFbLdvtKCRs+e7KTR6OSJRbGpETOqnLzoZLV9UmlNtqTmq4r7Yf2AFwKp9Ynr3O26DnWN7CSeTrbaMu9H871VJPCotENAVxJefGVfRRIqp5TeS+w5J/uEOmCUS2Z1K9gKWtLSXxHtCc+4hbhxI9hjsILKSzmUO8+OaoMXu4UxDjyNNsGUQiH58LPgIDGor+nnBFsxWSBzn5yenY3PQBXyx+XZ+ZtzuA8Oy8LrHqvDcRHXHyHLyGLeYM3isJbpnujRyCPjyeRyQo4LMx5sJqOu9wDWDMu+0aO/0CDeT8SS9SHjGx+wzwnLlef/0Ix574X4VOaabejNQCUz2GDwGd51lXpUETTK1x8GURwjRsQxaODp6RFTsCm6RwFC11jKpXocDOZcsU3b+zpvcBFDq1MPxMXGP9KBwaKjTP323+pkO+4hqiPDA7ri1ePQZZszmoVoN1881pmxOKHgUuCldjvHw1NDB2S7yjqmEqd62wZaWAqjI998N2E54qNUkN23Ii03THM/JJZlKYU26sY8JHPAzb+0lLCjwoExQeYs0SOCw2Zpn/4qmVTmQUI8YGsG98h1u32k6R/XX/8i7n3zRFAwnQ9u2BJ7s51NXTeC0bTcN789KdkWRQauegYm4QYEOoK+jdy8Tf5GePz7BDKxXhropWctlKESYJ4ugee8IiIHZxHY9SmkQ1nwbDoS0brho1jO3di1mOubxXaBKK3vsYQ7JACjgELzxfFueCQYUGaDCln1MX/6CwzA/AerL4y6Vlu6XB5XVv9uFwdaaTdgO5hrN28P4mq9pYVoWRA9iJzsVhM1CaAjXXJzh7Ekx4J9LZb3BzYDMBfnvBlpwVOgx/3g9hn6AbEdF8coluuRoTtTozNNGOFNvS3EIsEw1AutYoHQorodH6Bqc7IE1FPsMjcTutEtL/SEwt3UXhH4GH7hb4vnw0lwOZ11c2A7YI09KPvQcLQXxnrX/V0CaZQzgQSPrutYtvZQJmKmN9k9T2gOijJVx3tf8UOAW8+Ka6pCfYpkRlMjeutVKBbPs5R2td9/1Q/mJ7pK9I4LoobaeFyaZ12GeuBalptc+vgyiFiGg4cffNusanRwwyrqVlsZ/h/nUuOaY8Oorv3ukKkPx3z7wV66uDnrq8epChX4ukGqZTPsXyEoPAOjM8BkrWaowx98rUC1ZtZsDG8mbMaRvRFDMzcp/OvOeWWd1nVUH05tjPLQu76H7mA39d3MfnjT1Tq+jd7OZlcTQBnAB9ZKdH3+BfGyB2F6fNLxLos09E6iE+Coj4+ijQAfiownrbwFxxoGL0edDDzk0uac8SvqyXj79Orcw2NQ8PgaU1p+AlTBsZVasWKFHOBO7wE9SQ6p5u0kt7ZGpozlvqZolSEezoEzjAfqozpvAO0ZH3RTp8sYI9ryArjKoIRz3HZQxTeFKFGAWgfbQQ3wAKw7iD/QLmjtW9cgAdqMhvXTEtxU8C8atgDOV+Q3RgtwR6X1Qdghr006PMWdCZDY7GhAX0PJHojo8FpRDkzcLvept6GffYh9aFwYhK5RmGT2g6MIY/Z85k0LxB12mGTHeqoPvDQP71im1iec4y407KEY7BFfPP8FFpceqbuWqfrMCOzoSVdQI+Biy8Q6wmweJgzg+OkpUqB/SRfkbKHMXayx/+7WB0yFG575nSNne7Dsa8mBNgDvIi6pTDiHj1B3t7bkNxz8bPrHM6jCXYzRJ+Za344fwsZZQQu60KVe1aHcVvHd+t7BcmejUMcZbdQRkDKNptP3r826RaLh3u4EqBIoEMViYEPLVNWcErriKRths9+vrYTCZ4Cj2ivOr6hmoSRmr08wPeSQWH+YCaGHqvIMT9H87kG7Hu/Cg8fq7RNzN/SthVQ4JRZIIyR051teiGxO3n34bTy5GM/G03g6nvx5/nocv8UhCSbbR8iuLicze77h4gUyISDGkMGgWvXnFQreLvpodX/Yx0TFFWOjfjesUCus8tpAPGb1m/8lDdrTZAedQq+mql0RWK+1wKnZ98DvsK0xzrtyAGOTxCHX4ClgdTssnX2uiw5+h184WTub9IPHBbuy2/83jP4qhYJdVEiijwKqCg8K2f12VJltBtENAVbsRk6fZoDXAG2MwEgfBgBmBbX5mPgakmj6CPRoxXp7I5o7S8DD/9akY3nqMPjd/3UFwbwPcZIwBeCmqvdtZ017kgnp/QNQSwMEFAAAAAgAAAAhAMidEjqzAgAAVwUAAB0AAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2xvZy5weX1UTW/bMAy9+1cIOlmF56A7BsiAds1hWJEWWfdRFIOg2HSjTpYESV7bBfnvo2Q5CTZsPtgS9UTyPZIuis6ZnnDeDWFwwDmRvTUuEKG1CSJIo31RZNuTN3paGz+t/KsfnTRGB3gJSm4mJ36w1oHP560IEGQP0+m0r0h8/zIaRpwVYXvi5Ba3RfF5tfx2u3x/t7wiC0IHDS8WmgAtLQr+6e5idXWxvuLXHy7XF+t7RMRLpfE1EpMKabHaCgc6INp0XCg1J61swoMPriL4+o53dvsCnxY6osxjqeAnICoDwOZlj3TEI+Td2VknQbV+TszmCfNh5M07skIm86Ig+GjzjI4nojVuy4lrPYSG1dKbzrhehGT3yGlBe6mU9IBytp6y5OdZhu1BzfLm09I5g+G/CDVAWrN5wsXHOqlDGWtVt0Nvfbmj0Tedx2wqQhMx3KVvpJAVwaPIk84TXdxlqmjIqyPfPatIFHaBxa99aM0Q0KAGv13cuQEY6tgo4T35iDF1yrBcvjRgY0PlXC2eZ72fjWt9CRE2J5fCwxEbBUWps54OsEt1NIxoRmRHpJfaB6EbGI0VKY9hK5LVYoyA8kCOrZNd5Bz+tP8/EatEExvX4Sc2JK1IuoUNl2wb0fzgfKzdFoXKSOmxCCF3yFQwLXqYWjbB6rDhnUNr3fHGtFA3JrVxBLLDNWQeDdhCXGy8UUOAkuHctuTvgYhBpR7x4yD4Y/wDH0yioxG3S8D42ldESQ1kd0gsbrXZ08P1SYMDAoUMp9Xq6O44vXt09WpzpRjKFaNwvt+lDNDtWA0vXrnwyNr5wK0zTex77DI7hDR6UfNZtM/OZ107O6enk1eMNcp9/UC9GVwDNM44xTbWgf57qE4GCX8f7WDfxt+IsaBz+Crab/jX9c3q+h7H4DgBdaqRKRkrfgNQSwMEFAAAAAgAAAAhAPsoVZAlAwAAXAgAAB4AAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2xvb3AucHl9VG1r2zAQ/u5fofmT3LmmG2wfzDLoshRGu3R03VgpxSjOJdViS0GSSQv78Tu9+DXdRCDW6V6f5+6iaKNkTYpi05hGQVEQXu+lMoQJIQ0zXAodRUFmeA1ev5RVBaV7zdiqbI3mrKrYqoLIa2WV3LZPP5aLX98W89vF55RcCnkQC6WkSgmqpOQg1VoHmxqM4qVu7b76axR9Wd4ubn6eX5EZeZedRdHV9fVlMRC+scKbxfe75Rxv78/s9dP5/LK4vrjoBFFUVkxrspTmDgztE0nyiODZ42OndNMIASqP2mMV1rBBsLjgpiiohmqTEsFqyIk2WIw2sM87FO6zLEuJXP1GpB5SokA/izInm0oygxn5XC0CYgvaFHvWaOif29wTcvoR8xXgM7THxs1s2NR/2rDh0wcJl5FndBlMnHarONIZRyg0gMhDAWhuk5horBvr13+3USzQYy2wCONLHPcgKtmIdUAwUJ63ZGOO3DSu+drwKTlhatvUIIxuZQNkOn7s4Zvensxmg2Kwq9eui7NaYntLwUuakA99MT3G9ijAmRAvgGJrbiN0z22VzBio94YOqOlzTyYkSgMU/CQEFCYaHaw1F/SYVTRjT7Qdg3Rkc0LeJolFw2cGFcqOyfEUHoHymtChr7GXQaslPaWuGM+o0w1DMWV3QlubTVBDtyVuAzrocfRLWoy4NmwHM3dFcJky+sDNI+3XS5IMG8En/Wo27MQxybiAaOzk8aTKmIuNjNPhuPlX/MW4snaasC3jIk5GDsc97/6xTAtQ1xn/WxP/6HOEMvdgGfU8WAXoik7bC55K2BuycH92CJgmk8p9a/vF6xvQmwa5nVSX8g7Q/2DDHY9qJeVuUMw9luBX2B9HMl4ni220uHH3M26G9k7toQMkuAnrZzryHhHZmFLWVsevbOrJspn5qg6PvAJyq4YDvoItEza8MLBOu+mdDkLqwqUWkaNOdSvMxuobYESOC+38o2ObDe0VX+JoryRCUI8dhM7v/HjKgiqmN4KzswyQvLxgOi1qwbft7KrWFZKd0BAJpX708cPuGNwck2DklNCjvXHqgU1wDP8CUEsDBBQAAAAIAAAAIQB9N2c0EQgAAOsWAAAhAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9tZXRyaWNzLnB5nVhbb9s2FH73ryC0h0ibqmZdFwzeMqAr0rVA1xqt0W1wA4GRKJuNTGoknTbz/N93Di+6Wemy+iGxeTnnOxd+55CzWaXkluR5tTM7xfKc8G0jlSFUCGmo4VLo2cyPaVlcMzP8pZm6Yaodu9Xhq9koRksu1u0A3zKnrZB1zQorO6NXRVD5lNY1vapZSn6jTYM77eqNMU3m1ISVv1DNni+Xizfsrx3T5jkVZc1USpZBJ06+dcisDHOL8sL2hZJGAoiZm8xq2U7B15TsBPvUAEBWzmazoqZakwVds/nMfgh8SlaBz7jgJs9jzeoqJY1iFf80J9qohDz4mbySAnYQ/8E1We7WkHO/eDRb0S2vOdNzUvLCrEBQSmqu7bfLS9i1P3TaaVl6xYJumVWbkmsuSv91y6gAk/0v8CurQbB3rJONYlNyQ+sd7K9qSU0PeLAUP9WurkF9Fe37Zhz2qPkQtctqLpiGdUNrIHQGANNdbWIUlJJVFX1Fnl+8XJA9DhzI3oM9RCnBueWfi4t2Dm06RJdJq4YLzUsGeqI0yj5ILuLqZH/Nbg/n0T5nuqANK2PDPpnkEJ2QSioCkynBEdjrXZFxw7Y6TpIh+gz8w0QZg6lW/X6/d+oOB4DiXJV9+z0gJbwKSEAcI2HHcFXSBczQa+YjJs2GqbnNqb7HW3cDZOcp51EAbXf0fOrRd/l1nEXHfrfSVvNHl0kGvkAz3cij+WUfJ8xZnBYa5EgPmWJAEoJEwe/RHiUc3ovIgm7hjpBYjwDcdpGNAy4GvTN7lvpx686Q1d5TjLOZYk1NCxZH799DvsBf+J+0oyfRSUpOYOgk6a0UbqXAgMwWby6evfgDE0hLnUMQhMmjWf52ebF4i6fMaowUK6QoeM1yvSsKpnU0J3G0prs1Q2G/bxjGBGiOAUzWnGjILG2I2oH5uIGVrMyiJHXScC4IypEJtaHbJteopDwWLVq5TuqExA5fRXkN3A1ygbFrK6uQO2GYQmnPYJaViEsTWbVyraBDy2+/MaN4oT9PcV9vpQKqCDy9WmEGA4Vg/l7eSXq4CdyK/0YzNVQQmGkrRfYSBuJktArRDjix+2ZJy1GjY8H9weYY/sAcczE9jAEBp8JhFEB6Sv7NBBwUS7FIcWHgCIUCj5bIbvsIPIwRzLYSSqQUvIiTsQobywFos2vAY2PUPULHeKrA6Wizp26fNHNyJSUcYg/e/QQRzyiwzx28/ZGbTc/VI7ZwKaVTm2GAymdRS+DW7+3Zndy7wjVoiAc5QUfB2a3YduAfssftB2RSP+iodLTugV83EB7QtgjCQLaG4OFgSk4T8g2JIUYB3tAIUBt8Oxi3xYDasutE22Djn7hHk6gPUrbHlD6L5vf0v6c0a5tNWgfaQ+pY1IZhNUFHl6EKoCU9K3s5FXzYoRxm/DG1D33fSbIJfdxwDLuMfisB4cWEnKpvn3UL2GLFEK5HbDJ1wrJGNjHicSQ0DDAm0+e3r3Arhtjb4U3ozC6YMrziBTXB+Cu2hrLvjUwJVFE90TwFZXY1VpqW03sScZbiKHgL5ZCKK+B66RY2FLzkCRuEumVmA27Zsu0VVB7bEuus679ARquqgMIrjPYAjIT4VjvNjiDcIXVuFzKqsH5bdAiLg0ALC+Th/NMnPe3Wry5Nop4GyF+qzETJ865MiWXW2Pk1Sf5THrTmXN1OCgSYQRz6M+kdVzfqQlhL6cgVvRV9EXf2SsIKxbU00asJvV695jchf1AuF/2UQSL/n6QxVgUcueXulAdYLXEn5Cev9H49XgM1HazB0h67Tim5H7ZQeFMSY8/ekkPSVeLpvjVsdgToTz9QEdzHWBn3WdAe17Z1P5YS8Gd4O3JYBlBSqN4oKZpbZQevLbnLjiEtJB0pe/a505wRiLa363Ac60a9sKVTYrutgWiUiKKTMW1bfTaqSdvSuftvPHEnTuY+0UGewobUduq3WKLtnT578ix/8epieWZrpBvaUJ2XO2g2DC2uc97cnEHauXI92NMlmbuy51fcH7wpfkT5aOsYyBGSifPnV0Atw2+ygYx2Iy8Wizevl6/zF4t3ZylpB9+d5e/OXr96+Sd2Bh3N9F4xsuVT76HsCPyQl/y0i25/xD4iAK3YW0U0nPNGrr697Jy0sU8XOVNKKs8Qyj1qzIm8+sAKqDGOy8P2MD7lTisGw3ir4YpXQPdeyThBhT2Hcw1Ea6iAi5Fdn5KLTwVr8DkmIQDH9hLHi55KIdyjzQUOjJK+lus4sivxzhGsryIq9Eem8O2FdobtuwcWJz2xN2Wft0tW1zoObzRtrv4Xb2VZ9oWMa3fO2pSFU+/uQg5JSjCmcziWBvtyCtGilcH7eydw4oz1blLOLP9IFU+/XfXciUBKmf96sRwfm3H3irll6zGcl+ihhx3d1fK4UMSPTk+Rh+xaTxnjtulY9obR2mzuIdo28164D0LnMk8Y359+l2LhvXez5sU/Pn3s9g1cFWbDxYmanfbRGj4mHPvwSpZIevZVgYlClmx8z3GnV5Q5nLxGQt8cOwV3LQM/lYAlgsNi4Ag8WN429kqPKh42NeXiRwLJoeEUnZ9mp9njH0mxoQo47Hxnqgc/RPcV/JKJNQTEPuLFNXT4aEuSTGzvdusp6z5WcKfIPiooZU7G0LtwrnNotDRtu38oU1tqfMf/NVXrKUYa1kK4GM6cQvuIex5KUxxF7nQlaTgeDmH3IuBOVgw9JNzrznWPnHMAwm7w1bekDHqh86WCaprZdtMb2t5p7EPwv1BLAwQUAAAACAAAACEAlG5+1FMBAADrAgAAIgAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvcHJvZ3Jlc3MucHl9Uj1rwzAQ3fUrrp5scEymDoYESsjQJWToUkIwinJKRGTJSAodSv97z5Yd26XtLTrfx7v3fMeYdLaGqpL3cHdYVaDqxroA3BgbeFDWeMb6WFA1xnphtUbRZQt+EkPThmvNTxpZrCq0vQwpch9B2wzRnQ3vGBjbv7y9bnebLazgebksloxMaO497J29OPS+pAiQnVESW2VUqKrUo5Y5CG3FrXwMPxyOOUhteTgSXMu5qC2JsUaJDBZrGmqw7MBaazGKqsOg8u79kXPIvTV5/+WVEUiVSZJDx3RgVfMzdowmQ35F6prHvg+ugu+lxIISfHBTFDYCKQmkZYY3ahknDSwn6tJsCtJTeVr9A0U7SxNlpCWpiaOVK3Np3ZZxdGPXKj7ZX2qjM50+owWLGek1DNcwZ+O48thfTCqTcEXoOcG9OfOAtIEbevo90AxHA59x9leSsW9QSwMEFAAAAAgAAAAhAEx4w1UOAgAA+wMAACAAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL3ZvbHVtZS5weXVTwW7bMAy96ys4newuDZJ0GNAMaTAMXQ5FN2ALBgyGYagxnQhxrFSSm3aG/30SJTc9bD447zEU+fgoM1ZpdYCiqFrbaiwKkIej0hZE0ygrrFSNYSzGNLKQPt63D1iIoxyy7xwf0ftWa6VjVq22Q4KDr0F1HKLflP2NlrHi6+cv6+8/fsICOs7nMB0B3/vfycXFlcP3EX90eBXxtcPriKczR+6kYzNHJv5EJDNPVpFcebKO5MOkZ4yVWAE2tdBbTPxQ8zjKphbyMAdj9QhOorFYEknh8sapbnDO6AH3yAqcVUMWhfyj0RnaEBVmj6WbzTcYU+WE3mnGzRE3PM+4RqNavUETyGOLxhI2VmmxRZ4PvYz8gwlVTOFmEWjonf6zudUv5zgpGOYlDcN4KeXg8waP9rxIJx3QgzelhTQYN5dUvKMqPZQKDfmw1eoEtOqOVPZgFXShSf8p5ElrIA7mnTYGduIJQdS1Ov1SdXvA2+ejaIy7fUtIOlLQpzwNdb3/JMddqoTLplLc7fWJznkU7K68eqBJNbz+SWoXcfIHdEm4oPyRE39aDF6Ei0HePrYuJu3Lef9VrYSdh+UfhN3s3Go1jqu2rokmmifZ5PJ6nL9Pk2x/v1rnS7lMXfehVvr24tCZ//prd0g6oBsOv9M9yOB125SonZGq5KFk2HtQmFDhbJqncAHDF5aF4CzP2V9QSwMEFAAAAAgAAAAhAKtKke8lAgAAOQUAAB8AAABzb3NfY29uc3RydWN0cy9ydW50aW1lL3dvcmtzLnB5jVRNa9wwEL37V0x9KDb1btIeTZ1LE0oJTSBpmkMIRrHHXrFeaZFk+hH2v3ckS47VbqA6GEvz9ObzKUlodUruoK670YwK6xr4bi+VASaENMxwKbTHrLfjE9ZszwPkkxTdwBtTwCVZpu+FUlJ5/CD7AKVff7hDo3ijg+HrtE2S8y+fL26/QQWplnrVkFujxsboE9ajMKuW96hNmiT31zeXt6/Cfki11YS6ub67OrewDzbFZmBaw721lUlYQKvFjlLngpu6zjQOXQF72ZZApAVMLsNmNBx1CZTEbxQazQMdP+awOoMrKbB0dHZZlnVNLIX/nWjmneMJOyVH0WoK0+EDMmBOX4J0QB+hr2AZaleAbUzpyr8IaI6Id0CtjKIBqeIIzmCq2EsedimkmRB/pTbHfGqZfTDrjvGBiz7L4W2UqfUUMDuuDduiIBAOGmO+d/B+GXFk+/g/0Rn1K7Z7CrRzltkS5bMZfza4N5DFE+xmNz9KMue8mBvPPDXlaAsCSWev020LsgJgLTMs61Lquj55nifmkObLErhb6x5Nli7EmBbwfMjdsZNCDm+qqLdx/M6lv47HXBaTn4dUoZajavA7Kk2O0kdy5DyUEf0hj/hJ2FnKRSeJKHUatD9mwzU0skVwgoQNKqRze1ItyfLXZsvr1w5Fkthqb5j2Bcc2W5SjJNU0TowFzIp8knLwApiGZPmaLUtXVf9Ypncot3PrnyQrHh5RJH8AUEsBAhQDFAAAAAgAAAAhAJ3lOncIAAAACwAAABEAAAAAAAAAAAAAACSBAAAAAGFnZW50L19faW5pdF9fLnB5UEsBAhQDFAAAAAgAAAAhANa0sWgqBgAAuhAAABEAAAAAAAAAAAAAACSBNwAAAGFnZW50L19fbWFpbl9fLnB5UEsBAhQDFAAAAAgAAAAhAKJZb8h0AQAA+wIAABQAAAAAAAAAAAAAACSBkAYAAGFnZW50L2NlcnRpZmljYXRlLnB5UEsBAhQDFAAAAAgAAAAhANiSt2jgBAAAMA0AABYAAAAAAAAAAAAAACSBNggAAGFnZW50L2NvbmZpZ3VyYXRpb24ucHlQSwECFAMUAAAACAAAACEAgBx0bI4GAAAbFwAADwAAAAAAAAAAAAAAJIFKDQAAYWdlbnQvZGVjaWRlLnB5UEsBAhQDFAAAAAgAAAAhABK+UAKdBQAAIRAAABEAAAAAAAAAAAAAACSBBRQAAGFnZW50L2RlY2xhcmVkLnB5UEsBAhQDFAAAAAgAAAAhAHG1I/1LBgAAtQ8AABEAAAAAAAAAAAAAACSB0RkAAGFnZW50L2RlZmF1bHRzLnB5UEsBAhQDFAAAAAgAAAAhAHJQdRG5AQAAiQMAAA8AAAAAAAAAAAAAACSBSyAAAGFnZW50L2V2ZW50cy5weVBLAQIUAxQAAAAIAAAAIQCyRAYNlAEAAPsDAAANAAAAAAAAAAAAAAAkgTEiAABhZ2VudC9nYXRlLnB5UEsBAhQDFAAAAAgAAAAhAAfz2ZsvAgAAtgUAAA0AAAAAAAAAAAAAACSB8CMAAGFnZW50L2hvbGQucHlQSwECFAMUAAAACAAAACEAxhc3TGcIAACIGAAADwAAAAAAAAAAAAAAJIFKJgAAYWdlbnQvbGFiZWxzLnB5UEsBAhQDFAAAAAgAAAAhAJfkjzAsDAAAgykAAA8AAAAAAAAAAAAAACSB3i4AAGFnZW50L21lbWJlci5weVBLAQIUAxQAAAAIAAAAIQBp7GEuvgMAAG0KAAANAAAAAAAAAAAAAAAkgTc7AABhZ2VudC9wYWdlLnB5UEsBAhQDFAAAAAgAAAAhACwBNFQYAwAAXwcAABIAAAAAAAAAAAAAACSBID8AAGFnZW50L3F1ZXN0aW9ucy5weVBLAQIUAxQAAAAIAAAAIQChBFMV2AcAAEUaAAANAAAAAAAAAAAAAAAkgWhCAABhZ2VudC9yZXNwLnB5UEsBAhQDFAAAAAgAAAAhAE0QBjM/BgAAUhEAABAAAAAAAAAAAAAAACSBa0oAAGFnZW50L3JvbGxpbmcucHlQSwECFAMUAAAACAAAACEAKMqTAxYHAAA4FQAAEQAAAAAAAAAAAAAAJIHYUAAAYWdlbnQvc2V0dGluZ3MucHlQSwECFAMUAAAACAAAACEA7HsOvxUFAABhDgAADQAAAAAAAAAAAAAAJIEdWAAAYWdlbnQvdmlldy5weVBLAQIUAxQAAAAIAAAAIQAAvn1oCAAAAAkAAAAiAAAAAAAAAAAAAAAkgV1dAABzb3NfY29uc3RydWN0cy9ydW50aW1lL19faW5pdF9fLnB5UEsBAhQDFAAAAAgAAAAhAAKOiQoYCgAA5x0AACoAAAAAAAAAAAAAACSBpV0AAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvY2VydGlmaWNhdGVfcGF0aC5weVBLAQIUAxQAAAAIAAAAIQDrSFcWwAcAAJIWAAAmAAAAAAAAAAAAAAAkgQVoAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2NlcnRpZmljYXRlcy5weVBLAQIUAxQAAAAIAAAAIQDetl5ZDAMAAKkGAAAfAAAAAAAAAAAAAAAkgQlwAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2ZpbGVzLnB5UEsBAhQDFAAAAAgAAAAhANBB9dLTAwAALwkAACMAAAAAAAAAAAAAACSBUnMAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvaHR0cF9jYWxsLnB5UEsBAhQDFAAAAAgAAAAhAEW4NXjmCQAAyR0AACIAAAAAAAAAAAAAACSBZncAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUva3ViZV9hcGkucHlQSwECFAMUAAAACAAAACEAyJ0SOrMCAABXBQAAHQAAAAAAAAAAAAAAJIGMgQAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9sb2cucHlQSwECFAMUAAAACAAAACEA+yhVkCUDAABcCAAAHgAAAAAAAAAAAAAAJIF6hAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9sb29wLnB5UEsBAhQDFAAAAAgAAAAhAH03ZzQRCAAA6xYAACEAAAAAAAAAAAAAACSB24cAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvbWV0cmljcy5weVBLAQIUAxQAAAAIAAAAIQCUbn7UUwEAAOsCAAAiAAAAAAAAAAAAAAAkgSuQAABzb3NfY29uc3RydWN0cy9ydW50aW1lL3Byb2dyZXNzLnB5UEsBAhQDFAAAAAgAAAAhAEx4w1UOAgAA+wMAACAAAAAAAAAAAAAAACSBvpEAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvdm9sdW1lLnB5UEsBAhQDFAAAAAgAAAAhAKtKke8lAgAAOQUAAB8AAAAAAAAAAAAAACSBCpQAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvd29ya3MucHlQSwUGAAAAAB4AHgAVCAAAbJYAAAAA
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis-pubsub
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-pubsub-members
  namespace: sos-app
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis-pubsub
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-pubsub
  namespace: sos-app
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis-pubsub
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-pubsub
  namespace: sos-app
rules:
  - apiGroups:
      - ""
    resourceNames:
      - redis-pubsub-members
    resources:
      - configmaps
    verbs:
      - get
      - patch
  - apiGroups:
      - ""
    resources:
      - pods
    verbs:
      - list
  - apiGroups:
      - ""
    resourceNames:
      - redis-pubsub-0
      - redis-pubsub-1
      - redis-pubsub-2
      - redis-pubsub-3
      - redis-pubsub-4
      - redis-pubsub-5
      - redis-pubsub-6
    resources:
      - pods
    verbs:
      - get
      - patch
  - apiGroups:
      - ""
    resourceNames:
      - redis-pubsub-0
      - redis-pubsub-1
      - redis-pubsub-2
      - redis-pubsub-3
      - redis-pubsub-4
      - redis-pubsub-5
      - redis-pubsub-6
    resources:
      - pods/eviction
    verbs:
      - create
  - apiGroups:
      - apps
    resourceNames:
      - redis-pubsub
    resources:
      - statefulsets
    verbs:
      - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis-pubsub
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-pubsub
  namespace: sos-app
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: redis-pubsub
subjects:
  - kind: ServiceAccount
    name: redis-pubsub
    namespace: sos-app
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis-pubsub
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-pubsub
  namespace: sos-app
spec:
  egress:
    - ports:
        - port: 6379
          protocol: TCP
        - port: 26379
          protocol: TCP
        - port: 8009
          protocol: TCP
      to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: redis-pubsub
              app.kubernetes.io/name: redis
    - ports:
        - port: 53
          protocol: TCP
        - port: 53
          protocol: UDP
        - port: 5353
          protocol: TCP
        - port: 5353
          protocol: UDP
    - ports:
        - port: 443
          protocol: TCP
        - port: 6443
          protocol: TCP
        - port: 6444
          protocol: TCP
        - port: 8443
          protocol: TCP
        - port: 16443
          protocol: TCP
  ingress:
    - from:
        - podSelector: {}
      ports:
        - port: 6379
          protocol: TCP
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: redis-pubsub
              app.kubernetes.io/name: redis
      ports:
        - port: 26379
          protocol: TCP
        - port: 8009
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: redis-pubsub
      app.kubernetes.io/name: redis
  policyTypes:
    - Ingress
    - Egress
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis-pubsub
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-pubsub-headless
  namespace: sos-app
spec:
  ports:
    - name: redis
      port: 6379
      protocol: TCP
      targetPort: redis
  selector:
    app.kubernetes.io/instance: redis-pubsub
    app.kubernetes.io/name: redis
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis-pubsub
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-pubsub-service
  namespace: sos-app
spec:
  ports:
    - name: redis
      port: 6379
      protocol: TCP
      targetPort: redis
  selector:
    app.kubernetes.io/instance: redis-pubsub
    app.kubernetes.io/name: redis
    role: primary
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis-pubsub
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-pubsub-readonly-service
  namespace: sos-app
spec:
  ports:
    - name: redis
      port: 6379
      protocol: TCP
      targetPort: redis
  selector:
    app.kubernetes.io/instance: redis-pubsub
    app.kubernetes.io/name: redis
    role: replica
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis-pubsub
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-pubsub
  namespace: sos-app
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: redis-pubsub
      app.kubernetes.io/name: redis
  serviceName: redis-pubsub-headless
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: redis
        sos-constructs/agent-digest: sha256:4d4a15a6730511d10b772ec6589430ece2e43a490e27c1d801e1471e1820635a
        sos-constructs/restart-checksum: 0bdc2085ccee27a5149b2630c5f04567fb0d19df414dffdfc700dae63e9e8308
      labels:
        app.kubernetes.io/instance: redis-pubsub
        app.kubernetes.io/name: redis
        app.kubernetes.io/component: database
        app.kubernetes.io/part-of: sos-app
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/instance: redis-pubsub
                    app.kubernetes.io/name: redis
                topologyKey: kubernetes.io/hostname
              weight: 100
      automountServiceAccountToken: false
      containers:
        - image: docker.io/valkey/valkey:9.1.2
          imagePullPolicy: IfNotPresent
          name: redis
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          command:
            - sh
            - /opt/scripts/start.sh
            - /run/sos/server
            - valkey-server
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - /opt/scripts/stop.sh
                  - /run/sos/server
                  - "20"
          ports:
            - containerPort: 6379
              name: redis
              protocol: TCP
          readinessProbe:
            exec:
              command:
                - test
                - -e
                - /run/sos/server/ready
            failureThreshold: 1
            periodSeconds: 5
          resources:
            limits:
              cpu: "2"
              memory: 512Mi
            requests:
              cpu: 100m
              memory: 128Mi
          volumeMounts:
            - mountPath: /opt/scripts
              name: config
              readOnly: true
            - mountPath: /data
              name: data
            - mountPath: /run/sos
              name: runtime
            - mountPath: /tmp
              name: tmp
          livenessProbe:
            exec:
              command:
                - sh
                - -c
                - '[ ! -e /run/sos/server/socket ] || case $(valkey-cli -s /run/sos/server/socket --user agent --pass "$(cat /run/sos/password)" --no-auth-warning ping 2>&1) in Could*|BUSY*) exit 1 ;; esac'
            failureThreshold: 3
            periodSeconds: 20
            timeoutSeconds: 10
        - image: docker.io/valkey/valkey:9.1.2
          imagePullPolicy: IfNotPresent
          name: sentinel
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          command:
            - sh
            - /opt/scripts/start.sh
            - /run/sos/sentinel
            - valkey-sentinel
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - /opt/scripts/stay.sh
                  - /run/sos/server
          ports:
            - containerPort: 26379
              name: sentinel
              protocol: TCP
          resources:
            limits:
              cpu: 500m
              memory: 64Mi
            requests:
              cpu: 20m
              memory: 16Mi
          volumeMounts:
            - mountPath: /opt/scripts
              name: config
              readOnly: true
            - mountPath: /run/sos
              name: runtime
            - mountPath: /tmp
              name: tmp
          livenessProbe:
            exec:
              command:
                - sh
                - -c
                - '[ ! -e /run/sos/sentinel/socket ] || case $(valkey-cli -s /run/sos/sentinel/socket --user default --pass "$(cat /run/sos/password)" --no-auth-warning ping 2>&1) in Could*|BUSY*) exit 1 ;; esac'
            failureThreshold: 3
            periodSeconds: 20
            timeoutSeconds: 10
        - image: docker.io/library/python:3.11-slim-bookworm
          imagePullPolicy: IfNotPresent
          name: agent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          command:
            - python3
            - -m
            - agent
            - run
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: status.podIP
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.namespace
            - name: PYTHONDONTWRITEBYTECODE
              value: "1"
            - name: PYTHONPATH
              value: /opt/sos
            - name: SOS_AGENT_DIGEST
              value: sha256:4d4a15a6730511d10b772ec6589430ece2e43a490e27c1d801e1471e1820635a
            - name: SOS_AGENT_PORT
              value: "8009"
            - name: SOS_CERTIFICATES_DIR
              value: /etc/sos/tls
            - name: SOS_CONFIG_DIR
              value: /etc/sos/config
            - name: SOS_CREDENTIALS_DIR
              value: /etc/sos/credentials
            - name: SOS_DATA_DIR
              value: /data
            - name: SOS_RUNTIME_DIR
              value: /run/sos
          resources:
            limits:
              cpu: "1"
              memory: 128Mi
            requests:
              cpu: 20m
              memory: 48Mi
          volumeMounts:
            - mountPath: /etc/sos/config
              name: config
              readOnly: true
            - mountPath: /etc/sos/tls
              name: certificates
              readOnly: true
            - mountPath: /etc/sos/credentials
              name: credentials
              readOnly: true
            - mountPath: /data
              name: data
              readOnly: true
            - mountPath: /run/sos
              name: runtime
            - mountPath: /opt/sos
              name: agent
              readOnly: true
            - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              name: token
              readOnly: true
          livenessProbe:
            httpGet:
              path: /health
              port: agent
              scheme: HTTP
            failureThreshold: 3
            periodSeconds: 30
            timeoutSeconds: 5
          ports:
            - containerPort: 8009
              name: agent
              protocol: TCP
      enableServiceLinks: false
      initContainers:
        - image: docker.io/library/python:3.11-slim-bookworm
          imagePullPolicy: IfNotPresent
          name: check
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          command:
            - python3
            - -c
            - |
              """Unpack the agent's code, if it is the code that this pod was made for, and run it."""

              import compileall
              import hashlib
              import io
              import json
              import os
              import sys
              import zipfile
              from datetime import datetime, timezone

              archive, folder, *command = sys.argv[1:]
              with open(archive, "rb") as file:
                  data = file.read()
              found, wanted = f"sha256:{hashlib.sha256(data).hexdigest()}", os.environ["SOS_AGENT_DIGEST"]
              if found != wanted:
                  message = f"the agent's code in {archive} has the digest {found}, and this pod was made for {wanted}: apply the manifests of one version"
                  now = datetime.now(timezone.utc).isoformat(timespec="milliseconds")
                  print(json.dumps({"time": now, "level": "error", "step": "unpack", "message": message}))
                  sys.exit(1)
              zipfile.ZipFile(io.BytesIO(data)).extractall(folder)
              compileall.compile_dir(folder, quiet=1)
              os.execv(sys.executable, [sys.executable, "-m", *command])
            - /etc/sos/agent/agent.zip
            - /opt/sos
            - agent
            - check
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: status.podIP
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.namespace
            - name: PYTHONDONTWRITEBYTECODE
              value: "1"
            - name: PYTHONPATH
              value: /opt/sos
            - name: SOS_AGENT_DIGEST
              value: sha256:4d4a15a6730511d10b772ec6589430ece2e43a490e27c1d801e1471e1820635a
            - name: SOS_AGENT_PORT
              value: "8009"
            - name: SOS_CERTIFICATES_DIR
              value: /etc/sos/tls
            - name: SOS_CONFIG_DIR
              value: /etc/sos/config
            - name: SOS_CREDENTIALS_DIR
              value: /etc/sos/credentials
            - name: SOS_DATA_DIR
              value: /data
            - name: SOS_RUNTIME_DIR
              value: /run/sos
          resources:
            limits:
              cpu: "1"
              memory: 128Mi
            requests:
              cpu: 20m
              memory: 48Mi
          volumeMounts:
            - mountPath: /etc/sos/config
              name: config
              readOnly: true
            - mountPath: /etc/sos/tls
              name: certificates
              readOnly: true
            - mountPath: /etc/sos/credentials
              name: credentials
              readOnly: true
            - mountPath: /data
              name: data
              readOnly: true
            - mountPath: /run/sos
              name: runtime
            - mountPath: /opt/sos
              name: agent
            - mountPath: /etc/sos/agent
              name: agent-archive
              readOnly: true
          terminationMessagePolicy: FallbackToLogsOnError
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: redis-pubsub
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: redis-pubsub
              app.kubernetes.io/name: redis
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir:
            sizeLimit: 8Mi
          name: agent
        - configMap:
            defaultMode: 292
            name: redis-pubsub-agent-4d4a15a673
          name: agent-archive
        - configMap:
            defaultMode: 292
            name: redis-pubsub-config
          name: config
        - name: certificates
          secret:
            defaultMode: 288
            secretName: redis-pubsub-tls
        - name: credentials
          secret:
            secretName: redis-credentials
            defaultMode: 288
        - emptyDir:
            sizeLimit: 512Mi
          name: data
        - emptyDir:
            medium: Memory
            sizeLimit: 4Mi
          name: runtime
        - emptyDir:
            sizeLimit: 16Mi
          name: tmp
        - name: token
          projected:
            defaultMode: 288
            sources:
              - serviceAccountToken:
                  expirationSeconds: 3607
                  path: token
              - configMap:
                  items:
                    - key: ca.crt
                      path: ca.crt
                  name: kube-root-ca.crt
              - downwardAPI:
                  items:
                    - fieldRef:
                        apiVersion: v1
                        fieldPath: metadata.namespace
                      path: namespace
      priorityClassName: sos-app-high
  updateStrategy:
    type: OnDelete
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis-pubsub
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-pubsub
  namespace: sos-app
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: redis-pubsub
      app.kubernetes.io/name: redis
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    kubernetes.io/description: "The platform as a whole and its HTTP interface: API, CORS, rate limits, pagination."
    sos-app/layers: defaults
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: sos-app
    app.kubernetes.io/name: sos-config
    app.kubernetes.io/part-of: sos-app
  name: sos-app-config
  namespace: sos-app
data:
  API_DOCS_ENABLED: "false"
  API_PREFIX: /api
  API_VERSION: v1
  APP_DEFAULT_LOCALE: en
  APP_ENVIRONMENT: production
  APP_NAME: sos-app
  APP_PUBLIC_URL: https://sos-app.example
  CORS_ALLOWED_HEADERS: Authorization,Content-Type,Idempotency-Key,X-Request-Id
  CORS_ALLOWED_METHODS: GET,POST,PUT,PATCH,DELETE
  CORS_ALLOWED_ORIGINS: ""
  CORS_CREDENTIALS_ENABLED: "false"
  CORS_MAX_AGE_SECONDS: "7200"
  IDEMPOTENCY_TTL_HOURS: "24"
  NODE_ENV: production
  PAGINATION_DEFAULT_LIMIT: "20"
  PAGINATION_MAX_LIMIT: "100"
  RATE_LIMIT_EMERGENCY_MAX_REQUESTS: "300"
  RATE_LIMIT_ENABLED: "true"
  RATE_LIMIT_FAIL_OPEN_ENABLED: "true"
  RATE_LIMIT_MAX_REQUESTS: "100"
  RATE_LIMIT_WINDOW_SECONDS: "60"
  SERVER_BODY_LIMIT_KIB: "256"
  SERVER_PORT_NUMBER: "3000"
  SERVER_SHUTDOWN_DELAY_SECONDS: "5"
  SERVER_SHUTDOWN_TIMEOUT_SECONDS: "20"
  SERVER_TRUSTED_PROXY_HOPS: "1"
  SERVER_UPLOAD_LIMIT_MB: "25"
  TZ: UTC
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    kubernetes.io/description: What is logged, how, and for how long.
    sos-app/layers: defaults
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: sos-app
    app.kubernetes.io/name: sos-config
    app.kubernetes.io/part-of: sos-app
  name: sos-app-logging
  namespace: sos-app
data:
  LOG_ERROR_STACKS_ENABLED: "true"
  LOG_FILE_DIRECTORY: /var/log/sos-app
  LOG_FILE_ENABLED: "false"
  LOG_FILE_MAX_SIZE_MB: "20"
  LOG_FORMAT: json
  LOG_HEALTH_CHECKS_ENABLED: "false"
  LOG_LEVEL: info
  LOG_MAX_LINE_SIZE_KIB: "16"
  LOG_PERSONAL_DATA_ENABLED: "false"
  LOG_REDACTED_FIELDS: authorization,cookie,password,token,refreshToken,secret,pin
  LOG_REQUESTS_ENABLED: "true"
  LOG_REQUEST_BODIES_ENABLED: "false"
  LOG_REQUEST_ID_HEADER: X-Request-Id
  LOG_RESPONSES_ENABLED: "true"
  LOG_RESPONSE_BODIES_ENABLED: "false"
  LOG_RETENTION_DAYS: "7"
  LOG_SLOW_REQUEST_MS: "1000"
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    kubernetes.io/description: "PostgreSQL, MongoDB, Redis and Redis for publish/subscribe: where they are and how connections are kept."
    sos-app/layers: defaults,wired
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: sos-app
    app.kubernetes.io/name: sos-config
    app.kubernetes.io/part-of: sos-app
  name: sos-app-database
  namespace: sos-app
data:
  AUTH_DB_NAME: auth
  DEVICES_DB_NAME: devices
  EMERGENCY_DB_NAME: emergency
  MEDICAL_DB_NAME: medical
  MONGODB_AUTH_MECHANISM: SCRAM-SHA-256
  MONGODB_AUTH_SOURCE: admin
  MONGODB_CONNECT_TIMEOUT_SECONDS: "5"
  MONGODB_DATABASE: sos_events
  MONGODB_HOSTS: mongodb-0.mongodb-headless:27017,mongodb-1.mongodb-headless:27017,mongodb-2.mongodb-headless:27017
  MONGODB_POOL_MAX_CONNECTIONS: "10"
  MONGODB_POOL_MIN_CONNECTIONS: "2"
  MONGODB_READ_PREFERENCE: primaryPreferred
  MONGODB_REPLICA_SET_NAME: rs0
  MONGODB_SERVER_SELECTION_TIMEOUT_SECONDS: "5"
  MONGODB_TLS_ENABLED: "true"
  MONGODB_WRITE_CONCERN: majority
  POSTGRES_CLIENT_PROCESSES: "15"
  POSTGRES_CONNECTION_MAX_LIFETIME_MINUTES: "30"
  POSTGRES_CONNECT_TIMEOUT_SECONDS: "5"
  POSTGRES_HOST: postgres-service
  POSTGRES_IDLE_TRANSACTION_TIMEOUT_SECONDS: "30"
  POSTGRES_KEEPALIVE_IDLE_SECONDS: "10"
  POSTGRES_LOCK_TIMEOUT_MS: "2000"
  POSTGRES_POOL_ACQUIRE_TIMEOUT_SECONDS: "2"
  POSTGRES_POOL_IDLE_TIMEOUT_SECONDS: "30"
  POSTGRES_POOL_MAX_CONNECTIONS: "10"
  POSTGRES_POOL_MIN_CONNECTIONS: "2"
  POSTGRES_PORT_NUMBER: "5432"
  POSTGRES_READONLY_HOST: postgres-readonly-service
  POSTGRES_REPLICA_READS_ENABLED: "true"
  POSTGRES_SERVER_CONNECTIONS: "195"
  POSTGRES_SSL_MODE: verify-full
  POSTGRES_SSL_ROOT_CERT: /etc/sos/postgres-ca/ca.crt
  POSTGRES_TARGET_SESSION_ATTRS: read-write
  REDIS_CONNECT_TIMEOUT_SECONDS: "2"
  REDIS_HOST: redis-service
  REDIS_KEY_PREFIX: "sos:"
  REDIS_OFFLINE_QUEUE_ENABLED: "false"
  REDIS_PORT_NUMBER: "6379"
  REDIS_PUBSUB_CHANNEL_PREFIX: "sos:events:"
  REDIS_PUBSUB_CONNECT_TIMEOUT_SECONDS: "2"
  REDIS_PUBSUB_HOST: redis-pubsub-service
  REDIS_PUBSUB_PING_INTERVAL_SECONDS: "15"
  REDIS_PUBSUB_PORT_NUMBER: "6379"
  REDIS_PUBSUB_TLS_ENABLED: "true"
  REDIS_RECONNECT_MAX_DELAY_MS: "2000"
  REDIS_TLS_ENABLED: "true"
  USERS_DB_NAME: users
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    kubernetes.io/description: What is cached and for how long.
    sos-app/layers: defaults
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: sos-app
    app.kubernetes.io/name: sos-config
    app.kubernetes.io/part-of: sos-app
  name: sos-app-cache
  namespace: sos-app
data:
  CACHE_COMPRESSION_ALGORITHM: gzip
  CACHE_COMPRESSION_ENABLED: "true"
  CACHE_COMPRESSION_MIN_BYTES: "1024"
  CACHE_ENABLED: "true"
  CACHE_FAIL_OPEN_ENABLED: "true"
  CACHE_MAX_VALUE_KIB: "512"
  CACHE_MEDICAL_ENCRYPTION_ENABLED: "true"
  CACHE_TTL_DEVICE_STATUS_SECONDS: "300"
  CACHE_TTL_EMERGENCY_CONTACTS_SECONDS: "3600"
  CACHE_TTL_JITTER_PERCENT: "10"
  CACHE_TTL_LOCATION_SECONDS: "60"
  CACHE_TTL_LONG_SECONDS: "3600"
  CACHE_TTL_MEDICAL_PROFILE_SECONDS: "3600"
  CACHE_TTL_MEDIUM_SECONDS: "1800"
  CACHE_TTL_NOT_FOUND_SECONDS: "30"
  CACHE_TTL_SESSION_SECONDS: "86400"
  CACHE_TTL_SHORT_SECONDS: "300"
  CACHE_TTL_USER_PROFILE_SECONDS: "1800"
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    kubernetes.io/description: "Brokers, topics, producers and consumers. Clients speak to brokers only: with KRaft there is no ZooKeeper to name."
    sos-app/layers: defaults
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: sos-app
    app.kubernetes.io/name: sos-config
    app.kubernetes.io/part-of: sos-app
  name: sos-app-kafka
  namespace: sos-app
data:
  KAFKA_BOOTSTRAP_SERVERS: kafka-0.kafka-headless:9092,kafka-1.kafka-headless:9092,kafka-2.kafka-headless:9092
  KAFKA_CLIENT_ID: sos-app
  KAFKA_CONSUMER_AUTO_COMMIT_ENABLED: "false"
  KAFKA_CONSUMER_GROUP_PREFIX: sos-app
  KAFKA_CONSUMER_HEARTBEAT_INTERVAL_SECONDS: "3"
  KAFKA_CONSUMER_ISOLATION_LEVEL: read_committed
  KAFKA_CONSUMER_MAX_POLL_INTERVAL_SECONDS: "300"
  KAFKA_CONSUMER_MAX_POLL_RECORDS: "100"
  KAFKA_CONSUMER_OFFSET_RESET: earliest
  KAFKA_CONSUMER_SESSION_TIMEOUT_SECONDS: "30"
  KAFKA_PRODUCER_ACKS: all
  KAFKA_PRODUCER_COMPRESSION: snappy
  KAFKA_PRODUCER_DELIVERY_TIMEOUT_SECONDS: "120"
  KAFKA_PRODUCER_IDEMPOTENCE_ENABLED: "true"
  KAFKA_PRODUCER_MAX_IN_FLIGHT: "5"
  KAFKA_SASL_MECHANISM: SCRAM-SHA-512
  KAFKA_SECURITY_PROTOCOL: SASL_SSL
  KAFKA_TOPIC_AUDIT_EVENT: audit-event
  KAFKA_TOPIC_DEAD_LETTER: dead-letter
  KAFKA_TOPIC_DEVICE_ALERT: device-alert
  KAFKA_TOPIC_DEVICE_STATUS: device-status
  KAFKA_TOPIC_EMERGENCY_CREATED: emergency-created
  KAFKA_TOPIC_EMERGENCY_ESCALATED: emergency-escalated
  KAFKA_TOPIC_EMERGENCY_RESOLVED: emergency-resolved
  KAFKA_TOPIC_EMERGENCY_UPDATED: emergency-updated
  KAFKA_TOPIC_LOCATION_UPDATED: location-updated
  KAFKA_TOPIC_MIN_INSYNC_REPLICAS: "2"
  KAFKA_TOPIC_NOTIFICATION_DELIVERED: notification-delivered
  KAFKA_TOPIC_NOTIFICATION_REQUESTED: notification-requested
  KAFKA_TOPIC_PARTITIONS: "12"
  KAFKA_TOPIC_REPLICATION_FACTOR: "3"
  KAFKA_TOPIC_RETENTION_HOURS: "168"
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    kubernetes.io/description: The services' connection to the devices' broker, and its topics.
    sos-app/layers: defaults
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: sos-app
    app.kubernetes.io/name: sos-config
    app.kubernetes.io/part-of: sos-app
  name: sos-app-mqtt
  namespace: sos-app
data:
  MQTT_BROKER_MAX_KEEPALIVE_SECONDS: "65535"
  MQTT_CLEAN_START_ENABLED: "false"
  MQTT_CLIENT_ID_PREFIX: sos-app
  MQTT_CONNECT_TIMEOUT_SECONDS: "10"
  MQTT_DEVICE_OFFLINE_AFTER_SECONDS: "90"
  MQTT_HOST: mqtt-service
  MQTT_KEEPALIVE_SECONDS: "60"
  MQTT_MAX_INFLIGHT_MESSAGES: "20"
  MQTT_PORT_NUMBER: "8883"
  MQTT_PROTOCOL_VERSION: "5"
  MQTT_QOS: "1"
  MQTT_RECONNECT_INTERVAL_SECONDS: "5"
  MQTT_SESSION_EXPIRY_HOURS: "1"
  MQTT_SHARED_GROUP: sos-app
  MQTT_TLS_ENABLED: "true"
  MQTT_TOPIC_DEVICE_ALERTS: devices/+/alerts
  MQTT_TOPIC_DEVICE_COMMANDS: devices/{deviceId}/commands
  MQTT_TOPIC_DEVICE_HEARTBEAT: devices/+/heartbeat
  MQTT_TOPIC_DEVICE_LOCATION: devices/+/location
  MQTT_TOPIC_DEVICE_STATUS: devices/+/status
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    kubernetes.io/description: How long anything may take, and how long tokens live.
    sos-app/layers: defaults
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: sos-app
    app.kubernetes.io/name: sos-config
    app.kubernetes.io/part-of: sos-app
  name: sos-app-timeouts
  namespace: sos-app
data:
  CACHE_OPERATION_TIMEOUT_MS: "1000"
  DATABASE_MIGRATION_TIMEOUT_MINUTES: "10"
  DATABASE_QUERY_TIMEOUT_SECONDS: "5"
  EXTERNAL_API_TIMEOUT_SECONDS: "10"
  HEALTH_CHECK_TIMEOUT_MS: "2000"
  HTTP_HEADERS_TIMEOUT_SECONDS: "10"
  HTTP_KEEPALIVE_TIMEOUT_SECONDS: "65"
  HTTP_LONG_REQUEST_TIMEOUT_SECONDS: "60"
  HTTP_REQUEST_TIMEOUT_SECONDS: "30"
  HTTP_UPLOAD_TIMEOUT_SECONDS: "120"
  JWT_ACCESS_TOKEN_TTL_MINUTES: "15"
  JWT_CLOCK_SKEW_SECONDS: "30"
  JWT_REFRESH_TOKEN_TTL_DAYS: "7"
  SERVICE_CALL_TIMEOUT_SECONDS: "5"
  WEBSOCKET_PING_INTERVAL_SECONDS: "30"
  WEBSOCKET_PONG_TIMEOUT_SECONDS: "10"
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    kubernetes.io/description: What is tried again, how often and how soon.
    sos-app/layers: defaults
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: sos-app
    app.kubernetes.io/name: sos-config
    app.kubernetes.io/part-of: sos-app
  name: sos-app-retry
  namespace: sos-app
data:
  CIRCUIT_BREAKER_ENABLED: "true"
  CIRCUIT_BREAKER_FAILURE_PERCENT: "50"
  CIRCUIT_BREAKER_MIN_CALLS: "20"
  CIRCUIT_BREAKER_OPEN_SECONDS: "30"
  CIRCUIT_BREAKER_WINDOW_SECONDS: "30"
  RETRY_AFTER_HEADER_ENABLED: "true"
  RETRY_BACKOFF_MULTIPLIER: "2"
  RETRY_BUDGET_PERCENT: "20"
  RETRY_DATABASE_MAX_ATTEMPTS: "5"
  RETRY_INITIAL_DELAY_MS: "1000"
  RETRY_JITTER: full
  RETRY_MAX_ATTEMPTS: "3"
  RETRY_MAX_DELAY_SECONDS: "30"
  RETRY_METHODS: GET,HEAD,OPTIONS,PUT,DELETE
  RETRY_NOTIFICATION_MAX_ATTEMPTS: "5"
  RETRY_STATUS_CODES: 408,429,500,502,503,504
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    kubernetes.io/description: What is switched on.
    sos-app/layers: defaults
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: sos-app
    app.kubernetes.io/name: sos-config
    app.kubernetes.io/part-of: sos-app
  name: sos-app-features
  namespace: sos-app
data:
  FEATURE_AI_FALL_DETECTION_ENABLED: "true"
  FEATURE_ANALYTICS_ENABLED: "true"
  FEATURE_APPLE_LOGIN_ENABLED: "true"
  FEATURE_AR_NAVIGATION_ENABLED: "false"
  FEATURE_EMAIL_ENABLED: "true"
  FEATURE_EMERGENCY_ALERTS_ENABLED: "true"
  FEATURE_FACEBOOK_LOGIN_ENABLED: "false"
  FEATURE_GEOFENCING_ENABLED: "true"
  FEATURE_GOOGLE_LOGIN_ENABLED: "true"
  FEATURE_IOT_DEVICES_ENABLED: "true"
  FEATURE_LOCATION_TRACKING_ENABLED: "true"
  FEATURE_MAINTENANCE_MODE_ENABLED: "false"
  FEATURE_MEDICAL_PROFILES_ENABLED: "true"
  FEATURE_OFFLINE_MODE_ENABLED: "true"
  FEATURE_PUSH_ENABLED: "true"
  FEATURE_SMS_ENABLED: "true"
  FEATURE_VIDEO_CALLS_ENABLED: "false"
  FEATURE_VOICE_ACTIVATION_ENABLED: "true"
  FEATURE_VOICE_CALLS_ENABLED: "true"
  FEATURE_WEARABLE_INTEGRATION_ENABLED: "false"
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    kubernetes.io/description: "The course of an emergency: from the countdown to the end."
    sos-app/layers: defaults
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: sos-app
    app.kubernetes.io/name: sos-config
    app.kubernetes.io/part-of: sos-app
  name: sos-app-emergency
  namespace: sos-app
data:
  EMERGENCY_AUTO_RESOLVE_HOURS: "24"
  EMERGENCY_CONTACT_MAX_ATTEMPTS: "5"
  EMERGENCY_CONTACT_RETRY_INTERVAL_SECONDS: "60"
  EMERGENCY_COUNTDOWN_SECONDS: "5"
  EMERGENCY_CRITICAL_TYPES: MEDICAL,FIRE,FALL_DETECTED
  EMERGENCY_DUPLICATE_WINDOW_SECONDS: "60"
  EMERGENCY_ESCALATION_TIMEOUT_MINUTES: "5"
  EMERGENCY_FALL_COUNTDOWN_SECONDS: "30"
  EMERGENCY_HIGH_TYPES: POLICE,DEVICE_ALERT
  EMERGENCY_HISTORY_RETENTION_DAYS: "2557"
  EMERGENCY_LOCATION_STALE_SECONDS: "120"
  EMERGENCY_LOCATION_TRAIL_RETENTION_DAYS: "7"
  EMERGENCY_LOCATION_UPDATE_INTERVAL_SECONDS: "30"
  EMERGENCY_MAX_CONTACTS: "10"
  EMERGENCY_MAX_ESCALATION_LEVEL: "3"
  EMERGENCY_MAX_PRIMARY_CONTACTS: "3"
  EMERGENCY_NORMAL_TYPES: GENERAL
  EMERGENCY_TYPES: MEDICAL,FIRE,POLICE,GENERAL,FALL_DETECTED,DEVICE_ALERT
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    kubernetes.io/description: "How people are reached: channels, providers, retries and limits."
    sos-app/layers: defaults
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: sos-app
    app.kubernetes.io/name: sos-config
    app.kubernetes.io/part-of: sos-app
  name: sos-app-notifications
  namespace: sos-app
data:
  APNS_ENVIRONMENT: production
  APNS_TOPIC: example.sos-app.ios
  NOTIFICATION_CHANNEL_ORDER: push,sms,voice,email
  NOTIFICATION_CRITICAL_BYPASS_ENABLED: "true"
  NOTIFICATION_DEDUPLICATION_SECONDS: "60"
  NOTIFICATION_EMAIL_ENABLED: "true"
  NOTIFICATION_EMAIL_FROM: no-reply@sos-app.example
  NOTIFICATION_EMAIL_LIMIT_PER_MINUTE: "5"
  NOTIFICATION_FALLBACK_SECONDS: "30"
  NOTIFICATION_MAX_RETRIES: "5"
  NOTIFICATION_PUSH_ENABLED: "true"
  NOTIFICATION_PUSH_LIMIT_PER_MINUTE: "30"
  NOTIFICATION_PUSH_TTL_SECONDS: "3600"
  NOTIFICATION_RETRY_DELAY_SECONDS: "60"
  NOTIFICATION_SMS_ENABLED: "true"
  NOTIFICATION_SMS_LIMIT_PER_MINUTE: "10"
  NOTIFICATION_VOICE_ENABLED: "true"
  NOTIFICATION_VOICE_LIMIT_PER_MINUTE: "2"
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    kubernetes.io/description: Passwords, sessions, tokens, headers, encryption and audit.
    sos-app/layers: defaults
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: sos-app
    app.kubernetes.io/name: sos-config
    app.kubernetes.io/part-of: sos-app
  name: sos-app-security
  namespace: sos-app
data:
  AUDIT_LOG_ENABLED: "true"
  AUDIT_LOG_READS_ENABLED: "true"
  AUDIT_LOG_RETENTION_DAYS: "2557"
  ENCRYPTION_AT_REST_ENABLED: "true"
  ENCRYPTION_IN_TRANSIT_ENABLED: "true"
  HEADER_CONTENT_SECURITY_POLICY: default-src 'none'; frame-ancestors 'none'
  HEADER_FRAME_OPTIONS: DENY
  HEADER_REFERRER_POLICY: no-referrer
  HIPAA_ENABLED: "true"
  HSTS_ENABLED: "true"
  HSTS_INCLUDE_SUBDOMAINS_ENABLED: "true"
  HSTS_MAX_AGE_SECONDS: "31536000"
  HSTS_PRELOAD_ENABLED: "false"
  JWT_ALGORITHM: RS256
  JWT_AUDIENCE: sos-app-api
  JWT_ISSUER: sos-app
  JWT_REFRESH_ROTATION_ENABLED: "true"
  LOGIN_ATTEMPT_WINDOW_MINUTES: "15"
  LOGIN_LOCKOUT_MINUTES: "15"
  LOGIN_MAX_ATTEMPTS: "5"
  MFA_BACKUP_CODE_COUNT: "10"
  MFA_ENABLED: "true"
  MFA_ISSUER: sos-app
  MFA_PERIOD_SECONDS: "30"
  MFA_WINDOW_PERIODS: "1"
  OTP_TTL_MINUTES: "5"
  PASSWORD_BLOCKLIST_ENABLED: "true"
  PASSWORD_HASH_ALGORITHM: argon2id
  PASSWORD_HASH_ITERATIONS: "2"
  PASSWORD_HASH_MEMORY_KIB: "19456"
  PASSWORD_HASH_PARALLELISM: "1"
  PASSWORD_HISTORY_COUNT: "5"
  PASSWORD_MAX_AGE_DAYS: "90"
  PASSWORD_MAX_LENGTH: "128"
  PASSWORD_MIN_LENGTH: "8"
  PASSWORD_REQUIRE_LOWERCASE: "true"
  PASSWORD_REQUIRE_NUMBER: "true"
  PASSWORD_REQUIRE_SPECIAL: "true"
  PASSWORD_REQUIRE_UPPERCASE: "true"
  PASSWORD_RESET_TTL_MINUTES: "30"
  SESSION_COOKIE_SAME_SITE: strict
  SESSION_COOKIE_SECURE_ENABLED: "true"
  SESSION_MAX_AGE_HOURS: "24"
  SESSION_TIMEOUT_MINUTES: "30"
  TLS_MIN_VERSION: TLSv1.2
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    kubernetes.io/description: Metrics, health, traces and errors.
    sos-app/layers: defaults
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: sos-app
    app.kubernetes.io/name: sos-config
    app.kubernetes.io/part-of: sos-app
  name: sos-app-monitoring
  namespace: sos-app
data:
  ERROR_TRACKING_ENABLED: "true"
  ERROR_TRACKING_PERSONAL_DATA_ENABLED: "false"
  ERROR_TRACKING_SAMPLE_RATIO: "1"
  HEALTH_CACHE_MS: "1000"
  HEALTH_LIVENESS_PATH: /health
  HEALTH_READINESS_DEPENDENCIES: postgres
  HEALTH_READINESS_PATH: /ready
  METRICS_ENABLED: "true"
  METRICS_LATENCY_BUCKETS_MS: 5,10,25,50,100,250,500,1000,2500,5000,10000,30000
  METRICS_PATH: /metrics
  METRICS_PORT_NUMBER: "9090"
  METRICS_PREFIX: sos_
  OTEL_EXPORTER_OTLP_ENDPOINT: http://otel-collector:4317
  OTEL_EXPORTER_OTLP_PROTOCOL: grpc
  OTEL_PROPAGATORS: tracecontext,baggage
  OTEL_TRACES_SAMPLER: parentbased_traceidratio
  OTEL_TRACES_SAMPLER_ARG: "0.1"
  TRACING_ENABLED: "true"
