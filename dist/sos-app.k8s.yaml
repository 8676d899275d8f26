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
    sos-constructs/agent-digest: sha256:f0b46b34ea5db445d8d1b213ebe8171b12df2adfb987d1d64ff773e13395f675
    sos-constructs/version: 0.1.0
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: postgres-agent-f0b46b34ea
  namespace: sos-app
immutable: true
binaryData:
  agent.zip: UEsDBBQAAAAIAAAAIQAte78yCAAAAAoAAAARAAAAYWdlbnQvX19pbml0X18ucHkrSCwu5gIDAFBLAwQUAAAACAAAACEA/ebqL+4IAAC3GQAAEQAAAGFnZW50L19fbWFpbl9fLnB5lRjLcts48q6vQPFETTFcJ3NTlaZWY8tZVfwqSTN7UKlYEAlZGFMAlwDteOL8+3bjRVKSlYkPFtHoB9DvxmAAf9ta7kmWbRvd1CzLCN9XstaECiE11VwKNRg4mFT+S/FHQcuweg0belczWnDxGAB8z6yMXJYlyw3HlG5yL+iSliXdlA6poJrmJVWKKY8QQBZj24hcS1mG/YrWmsNhzK6FlXzjd+1PtpdF42UEnLTRvPSIWy6KTFUst0gV1bsOmwdY2g39WrVnu67pni0BkpBbIwG/nU6VVFkOl9V1k2uV1o1AXaTUqsBzmNjlWZItL1uRVwyUUbNiWteyPkv21GxYRiseVCGyShZnSUr56LG/CPkijJCEADghir5mVGVbXiudVbXMmVIJeZF1oX7AU1ae6exuOZ3/OblJyLwRggHrJ8aqs+R7pmueh+vf2iUch9XP7CzlsyybPfOETIDaHs9TwGWegqT/4sLZMs1LzoQOe5d26TbZV5Y3WtbBIx+z3Ya6zZ2UTyqtILaUbhVRMupPn3JRNS3rF6rzXVbK/Clx32A0L6mry8uyUZrVNwBKyAK1Yb4d5p7tN6xutYarhDx4+6fg37UUvOsfC4j3xksC1pXqnhZjurOV0jrf8eeg3old9lByBpG55TnVrfvOmWAvPlo9nhRb/tjUJt14xJoBOAfPzzABbChkhKQD3LsbtRBQb80QIApW9/iDI7M6U/8Lsf47U7zon7WClAJINfwPMW9Ac1n2MWumNKSczo3sGo2gdcmKPjZkPVBdQLbLHgp4IaP7DtLCAxzaM2cvvbAcDBbLyd3VYjm7uSFj8uvFRXoBqfw/9/dfFrCOow3bSudxUUIi8NX6Nc2yPYUckLUQTZ+YBL+JhkB99cdyNkVyEPo3E4rp+FtkPBAJ0CHxF50Rf7dM5Mxs0A0rVfQdWEwul7P7O3uCmnHBMS/zvw2a05qRtFhOHxYjUvBcr+DySagBqzRNE3InBVuvgcu3KJg+Gvk8H592jEaggcfWsvFwCCKtiwDlodd8hzMUbEtQHTEkBcgSEMwjUnJlDrQekg+/QbrUo8GAwB/fkoC1Gn2Eo43JKjIhHK2hUhYQIB1GQ9z/NDKk+HcqccbDsG34xDY5x3BuLDUts9XH9bDFrRlUaUEuDMCF+NhFdxywgNEYIj2WKmXimUOcr6KH+6vsbnI7jdYJOQVfPEwuT27OHqL1MAm8baxmBa/H5qBd9MX9Iru8v7uefc6uZvM+GVQsuA7YT52hnU+vpnfL2eRmccTApej3ied/AOXt9IhQgeMybegOSRb3l1+mS0uRDFoKyIMnBaWPEBOWcjlZWlF9hR0fpKuDTjo8o4TpfDm7nl2CAK8FdMDTe+CkHfkEApGZ8LFCh0feaz3Xpsho3booJIN2YR0NUWLrYq3/sa85qw56EEIVYfjR5wA9QxwZuA1/IxLKtq5jA+14dcezPwYgJDCCtROvaBJbn32vr4u3UfoNkb+DhCyraP5EH6GZbUWAEraUY+rNMOGREaQ5CuGIQATEwz77LnKKPQoG7p4rdqSSXkie0HUjuoqGZexLFySYI+tPPkMAZA/382X0btyfTkc7yEMml9uM1Ekgo09HoDVq1VX19M/p/PfFP05XR67SY7PqClmHq/7Sgj+N1kf+1Paa7zhTVaOymO1GsR0ew8wBhRN8qv6BH/VUZ/lEjQL3gIryqndS/Eo+7AmshXZe/wZGejNZmVzPbqZvXrNkwx65eINBgasdWd5/md695RTKYBm9cygn+5OrN63xR6EjQy8eoSuYmoOxOxqYP6RHIqzhcSYaSwaI4OFbHDtG7fRB3gxlh4W/PfhXxr5yHV8MLUs7uaX2J3arxewz9OW3iRFmj257WOxboe56r087Wdii+Wlm7AcZjxmSKPkXiRxW+peSAnTl+gTLoReWR1EZUMJ2Jy6vPZqLyaMoD/nQ1Us7SYz9EBH7c6mdfAEnjVdekoGsPb+W18oHpZk+4r0fRtCKqD0KPQbdQlc+bhs0S/CELg6ijat7JUGhTgXY0F0T3N/OzxidbTmPffPlO6DuiGD4dqtM7Fu0PjYCT2L7Rq6dIGKLhcPGUw/VtXpJd/ToIjv+6Qvl2hF20mp4GkiX5ivWOI/pMXgYo6A9WKlxyBhBtb9YOmiMCsr2UoyXdcOGqekm41DhvJl+LA6TuRcWebKoI9DDzkmszfSKrrSyg2yMZkQPYNXQGLJdozFNx5tyzfaQStddFimtKsg6sWMTmSmmY72j+UbZIWPshg3T6kJz/SrysZ+uh8NzEvz8AkL86BL/LI8wsqDj+G8fTsfM8AVBPDKsJ7RR7B8KsSNZlHQGMbhtMLmLIV2qXnk1nDiML2CsC//OEEed5stc3EyhPoC7k+pPq9NOdMjUfv20Mt0kjYnRfv00B/vSAQzcI0dmAY7IJABwVY/tZ7qS7jcFJWGUzpR5ABjZWjIITRwXW4k9nKmR+GGchhXwmcuCjU81yLaPuZp9ni6WSBL5s5gXlrF9XDlMg91e+hyrhNhZ1bHcQXQQjNEz/aziurHPC2MiNz57n2xup+YHUU/3IkZ9qZCaxebxy7WzIYN0GELJeJc2ik5Q+DJg7YyZw1m8z6Z1hbSWDThCSF7hngnxZg2g1Nq3lea93/Jo4cZIh5ydrfBRMe50pubdTJWQVOPgq67dOSjl2Jy0j6SuZXETtmuU+k19lIZybM6iDpp7k/f9q+2PsdtmwHVjpu4cNWTuwqP2pVGYZss8VGCVG7XPFSv3Dghj87aUVLtLrfHljusuotnG6XrzF8v12iGCMx70bbZXQG3agAjqt8E6MieIndjU1LWeYYKd/Pse9qVYImzivbAnG5sK7fTQzxlH+ghZwT4PHp7VUR+eYmuebj58O4jw71E4YOFmyBgrq6zBSHigf4fX/tg+Q9niOzAgsvCuPHINsnkZN7YZ+Mm9Paq7Xz/c/cXMPbr8bL9tzwR2OTpl108DXez304JjfTs2QMAYuvDD4BkMwHWzDDWSZTi+ReFtzgY6DhKmbTdPVLgCJT/DKIf95/8BUEsDBBQAAAAIAAAAIQByEgIeFwEAALECAAAQAAAAYWdlbnQvYWN0aW9ucy5weaWSwUrEMBCG73mK0NMuFB+gUNCLF1EEFQ/LUqbp1A07m5RkurLiw5smm9KD2IO55c83//yZRIje2ZNsmn7k0WHTSH0arGMJxlgG1tZ4kRhliVBF5QZalcFHGAZtPhLTAYMi8B59Pp+lUvYaqUsgX6aizLyZ4CqEuJ3hTaC+0NSvbsStiJJ8BlaHKmAyrAH4UEnPLm3P6HzwWCiLC1Q55C6clhMiv+WTNbiXdQq16bCHkbjpQbF1l7rTirfRh6BF+p+FQ/DXbIEuiuSLZ6RZ+wRngnshVqfwgnyPRmEehCLrsatkay2lbqOZrK7K7wHWmrzDEcO4nTU691l4rJY/aKI/y+/iPwpZ4svv4suW89XKZf9y6bYXP1BLAwQUAAAACAAAACEA7Kf/duIEAABPDgAAFAAAAGFnZW50L2JlZm9yZV9zdG9wLnB5rVdtb9s2EP7uX0HokwRoatIvGwR4QNp62LCiLRJj+xAEBC1RFmeZVEgqiTHsv+/4JlG246JoFSCWSd7xXp577rxYjE8jxR5h3Ax6kBRjxPa9kBoRzoUmmgmuFgu/9o8SPLyrg3KizcArLUSngmRPpGakc7s90W3HNmHvC3x1G/rQM74N6zf84C1RQuEKLtVyqLQq5MA129OipqTuGKdBYC3ER8G3OerYnumLorthQzHpWRD9E77n9v9KSiFzxDjuRX1RRydGU+E1R4ocMFG4YVJp3EtRUaUuKvBnRhtY14EWymvvdlFX4+aHSuVo6GuiKe7Abyr9Gcq1PBSa7Kh4ojIcr2yq8FZgwcEZhVva1UHihVaDFrIA/7GiMhJ7lkzT42PeTDrasgNDMSRRCs5y5F9wz8IFrRA7VVSdUFE271bvP3/6cJcjs079B4Ywm1DMBFvC65kvLa12vWBcz46pZ6arNj4o6eNAlaY1RNFuYrPrhfZE7kYPbld365vb9c27jyu/HbyIMPHFLXlAiAbv6X4z6uvVYzf69tjZU34LPIocX9tvi8Xd33+s3//++a/VLfaxQEv0i6m2mjZoTxhPidwOe0ioKgHCSt8DYB5yZLBaWmxm6Kdf0SfBaWmrFMET7G5YR0GfqaVJzf3VQ2ZPAfgatoV9U60AXFKrNJYsJEAKa/qi08xJKKhzo9B+YtGkToXbZE3YX6JEQshNdfNtUtpd80gKzMEX7tVmBaqSkicA0dJ6kKPfSKeoPQEAniQhca0r4NRFztoWrgfb+Ra04VZ0NXqD3maTZHQZXDKCId3Z2o7tDw/4EQSYsmYBxdWRb0qLvp97Fp7RGzgEQpsDrroB7pMJcIcp19m994mqRE+Th6xwC2l2ohGsgZoNio0hULec0rqD6ptpy2dpz06NMw/wSCjSWa6zs6ejhNGXivYapREbBoDngWMzRBSiZmm6HEgwTZ6J5CZgOUo2tBHQPUwM4StgObUCHmD+lpX9gI7yzQqbxJEcahiESgzAXu0B6ZaiwGkKaYHM6RL9C62F+vsLjDnZQ1v7LxnhfASDyYYZTc1rBnoaFNkpskCdy+E8LxONjeqOJaMkvFYTUBHpKZPk6Gu1kh2hJCLIC9DKp+r1HTz19H0pErMEe8B8F14cRb4awBLVrLJsmZuh4SGmyR/ML5MNs+T9cF+PaPesh/DtnIMORFO/SkNik+u3PxdX8HcNV4pnvlzLgWaFvSqd+RF3vu8u9MimJPHuHRNb6Qew897O0VbaJgdrMJa499D3kjdmLclsdDYwfpbTRBsR7LkqhlRHM0EGww/0X5VmJ2GdupYZzpYXiH7hQlXtcgjhjtZwGEQKs5JmuX1vCOtsBWaxfX5aS51sUGsoC7QimxFQV2ypThM3CibHyy7zbtlcBCp7Mihohpc8ikrD80p0GoyLh8oRVSbkJ034WLEZK32YZjOs9dHjxEsZUHqUvNbBvo6A3M6opR2pzRADmo5J4TKIE91CK3BhBEQbNYYRlO0vPqmmQWsVug3h6plKVYbiMa3Ej0aQewbDP3gMVYnCTBG1Kt+HvI9gcDRTp8ajo4Yf0NJPVxngzDtXPKWn47RuVg3JgHRog3bSwdhMoBj7SefcbxmPUjupwi+9AsbMp/vr8iH8WEoNJUMfXl4XV5DT/wFQSwMEFAAAAAgAAAAhAMhlsVh2AQAARAMAABAAAABhZ2VudC9jbGllbnRzLnB5dVHLbsMgELzzFcgnW3KtppdKllqlam695NBbFFkEloQGgwtYbfr1XRvsui988S6zM7MMIdLZljaN7EPvoGmoajvrAmXG2MCCssYTknov3pqIFywwrpn34KeBuRURHQsnrQ7T7RbLeBEunTLHqf9gLiT2vfUNR7Xgeh585XoTVAvVuT9Awzo1DTxhnSYqwWf1DU+6FQo7a9RyZhtbJbWyaaE9gJuw/lXPIPwfEYmAELKed8oR/wHm7tn1UJCxRR+1AhN8jUCKZzBaR3tDiatIdaypUDzscKlyWHU/XkmrBbg6vkkcXo+ULYSTFWNDgKQOmMi59uWCu6TTflJpiBwFvbpfuKHpOMBEDUWC/DxODvFV2jLh8yVJNeg0Ad5DXhTf+fExHbIWyWTnbAcuXGaHGEDuQcvRAUZQ/xTfJEAVHYy/8WV2mefIlu3/JU9GvgRSjL9E5lTzBX9Js9XNbXWN3yrDXN+m8P5Tw/gXUlj9pbP0lIQK8glQSwMEFAAAAAgAAAAhAPg/cdPgBQAAehIAAAwAAABhZ2VudC9kY3MucHnFGNtu3ET03V8x+KW26rgpj5YWNaIpIAJUNFRI1cqa2OPExOsxnnHSzbL/zjlnLr7stgkFiX3I7pw59/skCOBT9XLD8rwa9NCLPGf1ppO9Zrxtpea6lq0KAgv7Q8nW4BeyaURBtym/KhzRT7zr6vba4JRc86LhSgnl7j0oYVUtmtIjCl1vxASLzgnDvw+yFQZPb5G5wzprt1Z5JVVegCa6Hwqt0n5okS69Ha5EzrvaEfwI54T9LPUbObSlpU25scIhveW6uLFXG7G5Er2/4mXZC6VyWQXBm4uz79iKhSD6ZBT9ohj0SRi8Oz+7OHKpBG9EGQaXv/z27ffnr49gaDkUN4hy/vvbH341KCcvwyC4OD97d5lfXiLbr0/TU4zbK+/MCNR9EO3qsh9EHBCIXcjiNgMsBp8b2ZSizxiIQY4hAXvRintRTqAE1rrJWNVIrgHoxZq7WuW8+HOoVY0uy9iVlA1gveGNEgajavi1ylwafADWCfJfAxbFOypFxYdG5xW4XfbbVVkXOraSyXigrluUfWqgLd+IheZ3EBOSP4PyazEqTi4iaKvuRY9mHip7j6HGqxkVXb0iJ26EvpElAUBv8Bgvo6KB3IULjt5fWAoZuY7ZyTfO+cx+oJCgBFaeLL0WOgonBRbGTPZst/cUJmKJC1KCYQEGEXEi8luxJaIwZBV8wRH8xqKwASVFHyYsJNpLKAQ8AH0Yx56/9XXC8sT+LnNeaYH+HGXYRAXyME473muKexSycOTUC2gbLQO3RB42WrCyhsyurFErZ9zsEhRdQRxYXRmbV8zVgoDAsQiAaa1KUdQb3kQxBLg08cObmFzis3bOeZ69Tjr7CjOI2IyGh4TYC/JejEoc1ZWyfbUD339oRBthT4hZts7YHW8G4eKS2COEx0iotdgoUB1MhOtUafCsuq/1jeGwXzjEhGoFVRHZ30Rqfx84YxFOr7rx3+mcOVbXap6WCAop5HNUW3ULbGiIcugL8d7cLgltab/qetmJXm8ntQSJqkQZKdFUVDNYn5OasXmF16lNhNNPMcM4XE95mX6ohMa6XB9y9fdRJ0uKE3z7asNIkVyK7zRcDgGUIQR7tlaiKpBkUt+AM0iZhMl706ceM/EwGwlsygehwOjRnv8e0qtXruubTkDSfSeF7jr3zbzHHrTXR0W+Lrw8HLcZDVk6qgKiZJk47zTQF8coLbqkdQdCU2q15AGXbr6zxRNv35HBI0fvAMfTUTMbsJGb2rbFpI398xZN7sS55nMJIZRM9AO78aSjoLwcSr0tr7ah7dxxqrqmhsskpPRCuoPOamyasnKOMEwSo8k4lD6YEl5PIcsyXU+cCPtHVV+PTsSRPM6ziTMrXJuyxT14ALfCFFpwaSKRkqpRaPiCkaS0O5HSu/3hBKnMUjYppI4PT+gQCDVyrSFWIFHPsqXidSMhu4+ZuugTut9mi5k11qq1z7GbmCI+FqLTfsU8ygJSyGtkN0rbK6AHjb0Cvp+gz7iSGhdgDY5JXoXAUr3Ywd/9dPo/RU23D6KanqHRE4bWqOcns2XqsaVaJlIb3oFyhEDNYn+CoxRTw0s2rv6s2OMdfl7tuCx9uqKDAEUNHT47clNcEXaqjHoRiaNXgZViJUB6AowQE7abbFsZy1t5H8X72HIuYdb9C8623DOIVys8U81vj7BcJNGUOegEtWpU+4y06eaTIRFMdK8BTcmZqYAwqoSbx5eaaXdNmE/hDkGp3W/Yc/ZyzwzIDsl96EWKjx0o+8Wuxa04cwumZ4pj/2k+PcqVnobPDdFMbcd/aP9DCbOkwBdmZIZiZgdHMnvoPcL/zpLs8AWbsaXiBW8L0eS+jz72DDoiiECLDuDH1DMcXM/W+/Czo+ugJiAlzUt9PCtcgYcG12C9rBxrRd3CO4A39QN1g//RFq+IWGpqo4LLkEkU9peP6qSRHb63AQ8ZzTR/RHEUkqLOqDEd7B44E+U1ozbi59SEt/vfTYoY7t836aCLGF4qErajDTzV4uBvUEsDBBQAAAAIAAAAIQCiLpi1vwIAAIkHAAARAAAAYWdlbnQvZGVjbGFyZWQucHmNVUtv1DAQvudXuLk0QUuQkOAQVCQEHHlIPUaR5U0miWnWXuxZtauy/52x805DaQ679tjfN+9xEFRGHxjn1QlPBjhn8nDUBplQSqNAqZUNgl7WCNu0ct9BjgLdZrj/k7bdAZ6PUtWD/JM6B53cassLokNzKtAm5qRQHiApwKCsZCEQ7EjWigLss7BKttP9L1C0wkD51RhtdqzSbQmGl7IGiztmQJS8oGMgqGh7wS+rVW9Zgu1IdS+x4bQPgoA4rR25U5Iw+kqoKFxSSeQ8stBWO0bmVbJOfQxoN2qygwj90jvF/rDvWgG78X8xe/3RL1LP7T5HmXSM5AF50wkm0pnU2X3Tq18o9iqXlJQvo5VMWSkLzCicO5ebnPCDy9EYl2igDHtU4qRh7GnjkbcUKPbCgt0g3eAar/dsS/uMbh1RKy1mExv95I5uxGahvxjmS/RBU/FuUziDFhRJDRiFEyLcsSxfWTNz7X902eTY2qqjJn4zj47zZyqBlUnd9XVgLApV7s8bMV7B+4vkzuPlCYc2oobU6d8C+lMChqR8rPKpnvo6v4OzZ/BVS/9pMGoxQONDrVst2q5d4pmpoamyxb+nYDxVsMnI3njKBB4oVTaau9BAccdPFowSB+jVuKSvczJrxFGlrNa9FzloFg58nLSGBL26Yd2BE4b51MvecCEtLCdUVIW3QKzozGaPHns9J73OL87AqgJjWTdUGyCHOg6vbIA5yHV+ZS4fyFmhamCutHTlEXiv5wntBqKPwr9TuBie0Qun0asoGwYStSKNaCjzMX5uSkFLQaAum1ljAZEeCsufNwvNeRXQzs7+MUpsI96+ex+tLaWaoH6yWBuwv1t/EMaJr8/9mZ6aKI6TBh563VO7wEMBR2Q/bn2mmCDT3eIlOf3slX8TR+YeJ7bSnrJHz0S9aPziEsZdbl3ZBX8BUEsDBBQAAAAIAAAAIQCWkhoOBwAAAAUAAAAXAAAAYWdlbnQvZW50cnkvX19pbml0X18ucHkrSCwu5gIAUEsDBBQAAAAIAAAAIQCnYS/WYgQAAGoKAAAXAAAAYWdlbnQvZW50cnkvX19tYWluX18ucHmNVm1v2zYQ/q5fQeQTNaiKU2AbYMAF0sRdvKW2ZztoAcMgaIuKOUukQFJJg67/fccXyXRqBBMSS8d74d1zL2SS2KdUskaElK1pFSME8bqRyiAqhDTUcCl0koS1f7QU3bfU3ZdmFduZnuKPglY99aL9Bg01+4pvO+tzIMPWWmqyg12MandG56oVhtcsZ09MGN17o0nFBXtT49BuGaEN73S4II0s3lSRrWla0zt1/bAcZ+geNtIZWrFvJkOFolxkSNOX4G6+VfLABJFl2emVUj0ykFVMsGdiqKWC8GkU4IHhorXWLZtYPCv5GCgDGwY1QEtJwUmj5I7pXv9ufD8fL8DDySfr5+TzZJVZKK3s3IsmyXwyHy/RyEGMLy5N3VzCHhdpkvy5nE2JZUNw468r9wmCF43U5lExnVt/LrJowSpCidxdT2/Ht2Q2BWnsE5wvJ3+sxovPGTrSk+kqJu8e5jH598PkhP2wXFy9ot/H9PXHxQqcTgpWopoWjDS8YRqXsiqYGrrwUvTuA6q4NmsuzGboyhnB42Xy+lBwhWtZsNFA/j4YZIh9A2EiD6OValnqZGUDWSsgsPUm6CpXrFA+KGyGLlEEXb/WY5gOnaZ9rGbeCqjVA6651lw8nm7nttTgWslLia14hgbyt8EgYjuPctrAu8AgbBeCKFAzsrj9skD/+u/pbPrxfnbzV0ff3M/GX8c3qTenGDS1CBYDlprygmxfSJdkbBtriKA1HJxTCZSHkZfI8XrPoAtw6EQcF7AzkaZpvAPI2YLG9ues9Z+M9eJHS9CneCfrmopi6BMNhjYZcqXga8BWuq34DO1Z1djKMG1TMSuYoTzPNyDQ9U3FS4i0rCQ1sOq7qOI1N/EiNJVzFUrKV1TnLi8Af7OH3I/ccMBxnNmxudPsbbYz59recsBYVN3ut8sdhQ2fFTcMZCC5lodD0epcM0O2ldwdoMSwl/1EKx3KLAwQPwai8dChGQx3oHloAhjegpatAg2w8B18HfqpiF8XT+qD6NgOntzQA0szF0Cs59d/JH2bibbeAprQaP2AiWrNDwL/wl4UHKT1tqCoI0mpaA0pDeHmewiNSBHE0xMscg2T2QQAn8EVEhC2n/8P5kgrwvqsVIA3EusCAlEr0TakLE5kn6mCY0XASVxVZNuWJVOjM/oekOOcvLm7v+2BIa+RsQ3n9XcwByFCu+Ah2POK+VWuQ2N24NsYX8AI/IGKP+Bz/8LrX0JpZEcUoSXX4d8dosdh5s5P/L2ESghq67LYuPSXhU2928qOGk8GoR9HC8Dq9+kVjq6GDNjVOD+/Xr0/MQGXmXOari7LqtV7nJ6adJX8mhMw7CqqkvIQuD7O4H3al7hfiALLn2gFQwBHZ4bn5HbYp8lZp352Jgx26w/MJ4iPEAH5huvbCA50QmrwhpCLYecI3EiwHdbgMi00dncDuJvlcFd5Wr+72qQOQD+CU+hdf3fC/TFyvNic0Q1ewxKcrwbbod3zr4aW/x9QSwMEFAAAAAgAAAAhAHqX6NskBAAAXAoAABkAAABhZ2VudC9lbnRyeS9icm9rZW5fb2ZmLnB5jVZLj9s2EL77V7C8VCpU7d2ACyzSB4q0myDZm2EItDSS2ZVIlaTidRf+750hRUmOHSM6GOJo5pvXN0OvVv6pje5YUdSDGwwUBZNdr41jQinthJNa2dVqlP1jtYrv9jA42QbrXrhDK/fR9CMewwd36qVqovxRnUZ3VtuiRGRnhtLZ3AzKyQ7yWrZgo7YBURXkMWNHIx0Ux4Nu4a79y7CHQvQyQrzHc8aetPtdD6q6a9rqKUx8HcPM86qc4vm1tBkrhSqhLaSSTopW/ucLFJXhFcrBaZNjCIUF8wVMNPYZRL0Ouj2YCXg8rlYfHz89sw3jogHlHgxYxIK8F8bx1erdh6fnTx/+ou9Nq/eifegbSsQZ3eLnz789P//59Mdn+o7tMFrJvDop0ckypyKiyurvx/eoghpvfEqA2qPgyMp2sA4MzxjHkigSlyjBePdaO6yW6JktjewdqViHQZGOqNHoSpNUSuyfVzHQt7IUS7OFF34mDlZQs1qbBlyCKdWyWbNKlm6LaBnRZpcx6u3adzRlP/+CTVWwXo0Pw6cSThSVNJge8W/E2fJeW9dgLf9t+W7Loxbfpd6KiosWUUzFxtqzB0a98BrY8cLHjWrJ5OSBjf1IsevSOpsEPFkvDISqLkxij2Ybr4Jz5uO4li6NuYFSI6NOuZWNEi2fUdbeNT0GcIiVPzpzmuUdOEFYmAPSOHnxcxErZEvdAxYkj1oJD594yAleS+jdNEY3Ud/OXqrdgYiN50DqLUcGIvZ6JDk1Ob5KFZl/EU86Ih0VwgS8vNf91M8AmCGHscgO+Jpxfg6BHoQtwgrZYAlPU/VyGpiE/8TToLeHZiD05CqTnBjIF6sPmfp2ToN4mhngKdvgnPHJ3nd6do9JXjYUBZjQdgx5R7mHYUwvIKjnFLhP+4a2L5//SLKxOF9EOwA6CVDhFzsqocIU55gi/iU9F95wj5CzHzZEtTCy3+EPCR/KiZqj16+znwmDmzXhR2HUuAN8HPSCyKzXFQNVIcAe0C8wd5B2pMiP1o/oXlhgR2HRU9e34HAhSMdIS1TARCOk4nNFfRBH6Q6FHepaviY8bMI0H1Qr1UvSSWsxkkK/bJ7NALNlLbBk1XIveBiiXlLzt0lKgnMetBeOp5pQhad6z2WgJ1yfuemcAQT1EBnDycbMCzBGG/tVUMsll+OW8sF4u1kHWgv3/ET7b3uKsc8o/uqKI3rr+kvi9KTzTv1micOux/DhWGBVaLCIn2u/tK82e+AyDT42g5qH97SorDfJ/R8EB69uwUU+3prccx1JG9fGfDftiKDfdUVk10v+5qqtoGzx3iDCTH9akjsewnVJl3dNazfcOdl8bweWXsQcNlBMbkp38kxMmw44wjfS3k7muzmL+3o0ASPoJR3CfzHfhiz0pRq63o75Yjv+B1BLAwQUAAAACAAAACEALfrAZdIDAAAQCQAAFQAAAGFnZW50L2VudHJ5L2V2ZW50cy5weaVVTW/jNhC961cQPEmJoybd3YuA1nWzTmAgsBeOdwvUNgRaorxsKFEgqWwC2/+9MxRtK6mDpqgO8oicmTdvvhwE+BRalSRNi8Y2mqcpEWWttCWsqpRlVqjKBIE/+8uoai9r7k2NMmkGWlY3mTWxbiorSh7zR15Zs/c2xK8ecYdBkN4Nvw3v7skvZBMQeM7OcpHZGN098GcThvTz8Pevt7RHWuHqIP18kD4cpI8H6RONQMz5qlmD9Ibr0fhmghZ3EwcwnsxG10NnKKpC7e3oH4PpeDS+pQmhP5iuRLWm/mY4nU6meM61Vpq+hXMzmA3uEOHLYDy6RuF6OgIsOESwglkmEW0XpF8Gs+lkPIJ8aB5nqqyF5KGm4SLffNxdLPJF7l4RCfEnObyiHqp82MGF479Fblsf+dbFud2DRgkJ47MI4gCMzxOI7S4C5Mn97HY6vP/P0IvYI3+dXZPFHG7Po8WShP0kXNyfRb+590+A2I9I1O+H88HFn8vz+dXFp2UfQjkRSxDkvCCYwBT7TKp1KEXFEwKdFZGLX9seSgKXbqufEyfgo3mmdA4U0C6WiuXGmUZOgz9lvLbkG5MNH2LFuobQ81XbleFYVbzXKTahtTJ2rbkB+ehOFAQGgwgjoOVZlUG2HHyPYANE/885eCxrIAKUvdt4zW1IcaLcHVrSqFXGQ9BF1/vInE7Mq9z8EPZ7SLE6tBOTN0kbm4WtrualeuSmKQrxtNeHw1oyYEYJ4s3gdeUx8cm59CmfdwJbuvuS5QjQksbLHvHD7oi85uUmKDWgroV9BmLHKXyRodd2AGrYmvtstKH5fLsItmQDU5iQRyw6KZQm8Nnzn6Ly4cfC8tKEEWYO7tu6th523Xa0/AnIwOt0L4J1yWz2nSSQWT/KcdFI6U6dYacEOYNAMqmyhx4phZTCQCxQMGgDSIOEw5YbZNHZx2utmhqiPN1YrpQF3YDb3Wzj/O7iTdfxDpPpizB3GEtMLrNaVYIe8KITXPxyeB+ZWsAMNIZrmATYbStmoPisrqXI3N/I+wm+aKJTBDuMXD94xydb5wU9NwNK4q7YUAgYtrgADJDQCoOHk5YDzVcVKzl8H9nQDp3U33aOdq9L9K5exHi6negudsFbK8RxhF/V2LqxILmS+HaFgltRNdwcV2ePrDiAdvboSil5bN1Dx7YFdruIQJDH6ncu/rHdbpg0vBsrqsWwEbRtV5DfIQvrNomGrbJi2QMJS6gQjiEwIxmTkkhmbATDjNg4iOgIZbqo/t0M89jS9Ik4brgjb/hNuqFCUzmN3fnlZXJ5SYO/AVBLAwQUAAAACAAAACEALcjAaWkFAABmEgAAHgAAAGFnZW50L2VudHJ5L3BhdHJvbmlfcHJvY2Vzcy5wea1YUW/bNhB+96/g/CQNipZsL4UxB0gQtzHgpJ7jDCiCQKBtKiYskQJFpUm7/vcdRUqiKMlpsAmIbZJ3vOP33R1PGY3MEwueoiiKC1kIEkWIphkXEmHGuMSScpaPRmaO59WvnD4xnNSjYpMJviV5s/5a/5Q0JdrIljNJXmRCN6hWzDKh1Mr1DMu9tbiEoXEv53kE2rkUxVbmoSiY2jU0RiuFTSEo2RmVMCQvZFtILioxUgsStosSLEm058kuQHsMY84CdKBJEoEXgjNa7ZJicagVZ7dX89tPAbqeLa7g8778fb9afQnQana3vlitLy4XswDRPNqTBFxZzD/O0BT9cRqeqsHNfA2jsw9qNILN7mAEdr4RlhPpfdeohnfzT+vZ6iZAzXh+u7aHf93PW+OLy9X6hz8agV/L2Qo29YAAAwDeJCRA45PLsfpM1Sd+IkyG8CdeQ4kPhD8TMQb10TbBAOdSI7DUsE1G9YPg2ZEYooUyKqPIy0kSB8BrmgKEE5TQXD4ASY8B4oXMCjlBlEkAmCQZERMkiywhSiAAYMNH8FM7HIBmTCYoTjiWMKtQU3MplfYkoOejk3N0yxmZlM6oR/kQRsaHwAy1+Wqk7bsyymbzG2yBkVqk2kCrageNS47lGGKICNBV8eqZDR5Ozh79MMMCQHbkKzCapAmXPCPsYfMqSf6I/inPB/upL0c3xa/RhkQqTskORKqzs5iKlLKnekqCU/ARQaTD3Eec5KQD2E4ZOXWmieIRSDvqxldMJVgzhIO05fXD46iWjrlACYklbIi8n8sdvyFWPV4L49/K3fywYAllBy+leQ5uRPwwXYuC+I1hkxn6y7PyZKHSKsHpZodRxIp0o7iNYoFTCD+ew/lfqPQahHy/ifpcYqHXrCh0kAF/tnVQuWyVNSvlUFchu7aeHzjE0LiNL5QRJ9Y7FGjAqyXCnilkbgpBBwvfWXmqZ5wUpKRCjQMzBkbguEYhpJKkuecrD5QQ+mWKxssv6+vPt8uL9fX4h3NKUyJVtDlB7LnZKHeUTS2pq9nft/eLRbkCOTZ10lUCzcKZBCen1sn82hmDQdCBpDUO2hFcAlESrzCoIrmLsLkUPC1rhUG1oGufXi5Tpi8qFKC1MVXw+7hsJ6sK5R6hgqmbyPOPRguE1lsRE+IMeNrV57IFBYEegHUtGL5DvV5WjkFjzh42Ws1GGd1V0FnIJpwfmvxqitCkXVFKZe0EM3e+55QN8Byk0HSKOnbbgp2Yts84La0MyO9xrggD22WdaEmRpIZOV3sbLuisdm3vtMwx54zEe3zDLP9KRMe9VuvTx4pdcP3u5RDtC/bUF4V2EKsTDh2/Q5R7hw1hAB2STBTVDtQ5GdLQ+dQU81ZWgjt9VbrP9Zo1t4CjE7vso3OrsejLQCeBNZuNr1Z/VQM9dNtA53b8olT3a31RWvS/bEkm0ee7mRBcTN7IfgWS16UXcnAwuLmomt+WR76ToHan3Y1CqyZYeVY1mzviltvezkZXiFh/n0OnU8YKOvv9A9DWCgf8hKGSGI0/QVBx7QJq9yjQWUPjoy5MJWmhVEvrZqdH8OeSpafn6qv/asPS+b5oG4z+Hq6rfolIqmJcVC3TfD2/ma2i1exi0eqU/Q7kVgfa123i/OCN4e2CpmOX3LpQ/Sy/BianM62Yhtbl9F1wWMV6qAgNFaBu8emBo/8+182k36OsodI7tMCq7Ds14V0cnvpHwWyMKS80IfBuuIG3FSl6bJo+T3Whvx571bLeivSGj0NudBrK/7GVtMEsk+l4L++27y0iv1K5r/994Zl6+sbLS6uESF5s929dpFBN36osk2O9YnNeMzUQO//5NENvZP8CUEsDBBQAAAAIAAAAIQD+liIjEQcAABcSAAAXAAAAYWdlbnQvZW50cnkvdGFrZW92ZXIucHmVWG1v2zYQ/u5fwfGThGlq3G0YIMwDsiTDimZJkRgDNs8QaImSuciiStJ1s6L/fXd80YvtFFsKFAp5vDve3fPcMbPZ8FMpuSN5Xu3NXvE8J2LXSWUIa1tpmBGy1bOZX/tbyzZ8Sx2+9HP/acSOO4WFbA3/aBqxCQr1vusU19rtd8xsR5vv4Fe3YZ470dZh/bJ99h5qqXNQqo3aF0anat+isbTkrGxEy8OBpZS3sq0T0oidMAk5CLMV7RdVVKLhOpw/KGF4ftjKhn/x0NN+w3PWiXDuSrZVIwqw+BZ23P83SkmVENHmnSy/qK2R/Y3hMyGaPedM55VQ2uSdkkUftxcUeJk+nJcPN3fLhDwuLx+WN9f2Y3kDeiGjuax8SNO0LPoj14VOyK0snhKy70oGQWggtFwFUf6RF3sjVQqXzjVXH7iaxOxErqvz7YYFGXDg7vrnP06lnONDApzqvBNlkN0x9dRvX91evvnt5jrsQRkp2YpxJt65JR98WeU7vtsM9+j0+6Z36n0ziHlVs5k1kT/eXN3fXT+SBfl2Nrt/ePfr5d1obZ5egOD93S9vHsai8+9wfXZ7f/92tHqRvv5+dgk5WY4WX6Pk8uHNjTcxK3lFhM63vCmjBvKQ+WzIQ5tB4lRMvvmJbKRsstmMwI/iANiWoGgK5QqpIosFSgN0SwLgJVZNqjgkUvOSSOWEq4bVNS9jb7NomNhFUAmZqwGorkrUGSmhmldgN0EQrhNSWRuZhWpCMG/u2/oFcpmjE3QNyoflpQCHrETkVK5oJ7WpgQPeN3S9okGKrmN7qgIHgX5aolhb88jGJs7sFv6g76AQHE3xM4r7HVHZ646DF66xoi3bcbAw6BnFjgI3aOLqg5QSihD1YDCJ2XLiFIFXINRIbWnJ0GOzjmGiaYkAlEY1AGzEdpuSZaCs27JWRxi+GPP1aaj3KAQk/vyiu9zjg2yZJrwteWkdZODIFlYDDcjKXgAv4uEAGRJNQ4Av9OQGB9isSbYghSX8vJa5bH3CXJbP+2LP9RsYg57go8CFRyctTWChWfJMQFPLD6xB4xPGsQmM49OzjpYjV4jkVeACpDUVeW3pqG+tqF1cClsB8dmQ0tlxgG2dPXHeaVJArmpIOw1QOY3RKU5eQsa0UhUvZN2Kf3hpayH5j0AZhTT4zAjcsU/zQe4bh/7eAhnKJrPfhb3iASpIcyBc0RbQPo3G7qDMNCAUXR7I0TsYp+/3XD1HntRtIa9WtKLrNeGN5pNKFQ5VDAIjgMqf6cB1R0EI3BLuO4qi570+kEY9D5EA7CQkT5z/QHQL0kMJqsQGc8e04dBtREljYERW5jidRHGqu0aYiP7V0niVfbvudRpRQNNZAB2ZyHdN6yMoBCXxynfW9VBVEfhokhit4yEcSrz2eDVfx5be3KTSkqCKoupzHqGgjmKMvlOEV9MIs4husOMTOipony220dYJ8rV3/xVMaSmMZ5i1iD5e5Ve3b/Pl1VsKMQ03w4jFMfmRTBqUVc0/FryDNnL/6Lvk76zZh6nmDZDPR/t9WpO/MCiCgBmsGPV/G8wIOqgXulpCfA1CgKfcPmryPXHR+esf0gv4N6e2gy6Was9dwGy/Q97E0anBdB0TyiQfiR1q052EIgbrBSTla3LU+a3ewxbmyFPhH52d7AWuHM2J48HliDpf7n2eVcZTwFd2CpgqeKnptRKOQrdVtuvpvu3RswYsnQLAwIKPop01fGLSLWcNFKgGVLelXszjFAldv+wJHcENwqYbYN1o3DjjMRlVNJCcp5QNQxqz7Zd8OkpJll5Un4kOZDPuu+MK42YFOFj7MqvkvkX6gOVomEl8eYARPJ1CI1LALNEoRRAfJ5RiRaZCl6JG3NvoIM5Gu7HNj05rbrDnH/fISXF44MWnEUTeQEc9Mzn98YkYOIYiK/ceWCNP0zm1btl1+yxYo0f0T3pqpY9JysoyOr7INDko5oO9YzAPMVXvd7w1gPpGaAt0QCp2/sw/kYZchDmRvsI1YDbMDZgLaQFgJQR6ySYI9spXF2tA6PDr3DG4owGQxhcrQAaqMEItY2A79/EFtEBeitxQEqgFOLPjYTKddBuIqXMFgmZRQM+k0L4+o8lL4kwW3fC1GEbwYD+xd4bXDSDO+DGsP40d9niy8noGrj2rKZ7Q+oh6hodQ/34OtUdw0MSvEYN5czh22a14Np4mxyN7HVErASxMDXviEkIH3wOUcQp5gskUCRnLcjQ4wHirXTSFycgnq/sz9XdovpQGa/fAVIuz29TyGcOZGxzceE9YDdVLNlyL0k9F1pve7jj21o5oK/mSESAqJCl3NRzZA4P2PDsB0XyYyO0YhW9JWMlzxFue27vmOcIrz/11z/2lwHMXNH54Z0MZWjzib4CTD6t5tg5/k4iQduXeLOA5GwMg/gVQSwMEFAAAAAgAAAAhAMPggAi+AQAA+QQAABoAAABhZ2VudC9leGVjdXRvci9fX2luaXRfXy5weY1TwU7jMBC99yssTokUvPdIICEErLQSQkKcLdcdt6aunR1PKPw9TmKnSVtR5mTP85t5fh4vFjk0+h0TQrfUIgjBzK7xSEw650mS8S6kM8EHoeKWsFUUOLaOzA64NhZCZu3REIj9xlv4kbRtlyBkYzLv3jttjaKKPXt69K1b/Ui3fp2ZcZn0cS5VrzdDd/22Yv+MtS+S0DtTsbhQm4q9Aj2CU5CpyhpwNFLvh21GdxK3I/b37fkpA81QdnqV1OkB0WM6FlERAD8AZz4lNNUYIbkdkbXYLGUGBr2LhbIyBPbwCaolj3XMsBgr0PEVjTMkRBHA6pJd30Y3HdQ93kWX5kJ3ddjNUK8oD/SV74kVw9ZCzaLpFRssrUcvk091dmjSZYjcy2hmgokvJ7suMtGz7eVB1JEwHoDG46kb196uAA/7Jvy35VgB7Plm/VMfdSL8mie66F+jyMW72cwXL2dn4VNBQ6w4ndbytChC/FBulo6zmsRxCx9gB6dzL44gQ6fbL99B0U3KxvHYXL7rZMaPtEy+ZDH3k/3pZ/mof3ki+Wov0Rm3vjqrd6otwG/cjgM+KknDf9bn6U/6tb+XxH4DUEsDBBQAAAAIAAAAIQAg5g0SuAAAAE0BAAAcAAAAYWdlbnQvZXhlY3V0b3IvYXBpX3NlcnZlci5weV2PWwrDIBBF/13F0K8EUhcQaDdQKN2BGDMh0kSDjun2a3zQx3yI17lnvMPY5OwKQkyBgkMhQK+bdQTSGEuStDWeZY+3XqgoyQVFnrtgSK/In2FAITddwVvUheBcqjSh9h6S1MwYG3GCl9OEzUH3ielgO7p9NrVwvsLdGuzZURDrsPISC5tk5vGcC8h3dD5+VuXXAvVpkQMuvi0BcNeKfgPYsYe4XwdB5xtc4HT6y/IJkydEKgEtewNQSwMEFAAAAAgAAAAhAFxVerEVAQAAgwIAABkAAABhZ2VudC9leGVjdXRvci9wYXRyb25pLnB5nZHLasMwEEX3+opBqwRU97E0pGDSQFdJiL0rRQhZtkUdyUhjSlry75VfuCRdlHg50j33aExI4ewROC9abJ3iHPSxsQ5BGGNRoLbGk+EOnhptyuk8MadxHkWNQGeN5qLR0/F+GBFy2KRZcsh4ulnvti8prODx6YEQkqsCQk5WXFpT6HIxQuIpykBWwpQqhlxLfPPoWFf6voS7Z9hao2JCIHxjLpKirhd0n2TrV8qA3g9YOmGWY+en+FBXXX8wr8QYfFNvfTcNLq1Ez8OGqrASGvfZ81ThVG1F/p+S3+K7NOu9hzSdYR6FQ94ok4eu26k9hnavuEAG/cy16szAq/C43K8u/tmsoo1GLWr9pW73mBmdTFjaD1BLAwQUAAAACAAAACEAijWdW4ECAABLBgAAGAAAAGFnZW50L2V4ZWN1dG9yL3BnX2hiYS5weY1UYWvbMBD97l9x85fa4HrfDRnrWocVsqQ0HWMwEIp9brQpkispTcPW/76TYy920nQ1hNjSu3vv7p0UBJXRK2CsWru1QcZArGptHHCltONOaGWDHabmbinFogPc0Ge7Y7VlBQGdWRfOpmatnFhhWgmJtoNvjHDINkst8dUgqe+7EHptCdKUF42UbmuOboyqwG67tg/ynzB6D4Lx9SSHEYSVh5VhMLvJpwlcTmbz/MqvhwmEXMofKgyC+d3F9OrTd788zyf55R3U96zgjpOClF6FZUIxg4V+RLON4jC4zSezi6uTAQal5qUvr/LofHoa6tCshOLUmwUvfqEqo1qUMYxvZ18OkJbsYL4Pj8Jt4dvn/DaHNoa5bY1EcVZIgcp1y2dAdcFujfGyNHA9h+nsDqZfJxOqOyixguWCMykURpWWJZqsMTaG8w9A1mSBf4AegzQfCqpwqa3z5p0rvdDlNvn4excI78H3/Bmoq83P4E8sXEdTG6y5eYFlqhVmOw5RAQ0dRIOEcYpPwjobxVkD8k9vmIbgBLzPcctJvhVSWyyPWRday2xQ2SGrQXLQ4ZOLYhiN2smhxIXk1kIzfVnbG8/FaESEYyyyKKteYZ1kv5wyPxZYZg09/GkgZJv/Cw6QlouyVU+IMZcW92QWXcOTwIYr5xN2ByKBfqkJ+IORNUei3+xgzyaO2xTDu1GbON1t7Mv4T/fb80VJB/GAJL+1pp+p35SuDz1hbQ5ywmpFN1J5kJVkHjVrKJWOThRuuFFC3YcnZIVCVdpfB81VESZD2pcED70ZpOzL97Pc5VorLyF7c/X7wexnHES8bpI3Pn1Y+/tqd1m92vmTNbyNgS64OPgLUEsDBBQAAAAIAAAAIQACZLu1lQQAAL0MAAAbAAAAYWdlbnQvZXhlY3V0b3IvcHJvY2Vzc2VzLnB5lVbRbtwoFH33VyA/gdb1Jn0caapW22g3SjaJOtG+TEcWY+MZFAxewE2ybf99L2A8tmeapnlIAoZ7D+eeeyBJaq0aVBR1ZzvNigLxplXaIiqlstRyJU2S9HPKxP8M30kq4sjyhoU4pRKClX5XTrdlDHZpmaZW6bhIWvZkBd/G7/1MQyXdMZ0h07WtZsaE9RW1tBTUGGbihmEqrGip3Y/C3cEwfLDPLZe7OP9BPidh3ihTQFJjdVdak+tOujPkFaOV4JLFDY/c7rl8cUvNxQHWo+aWFY97JdiLm1qtSjjegPfDp4ub+wxdcSEyxE3hcAALTLrfUIVC1T3wPG+ofhh2/nVx/TFJVve3d8Xq4o/bm48rtERv87Mkub69vRrNneVn50mSvB+IwxDuPyaX97pjJPFT6C7AYmYBSxH8AK9aSb5AXFo/YZj+wvRhXCtRubFnPGyBGP3YDR/gSAt/sPD5vc/UMLtXlZ+oWI1qLitcCpM5IdR8t0AVL+0aWMtczTZZBFI4tkP0bJQpG6Uh6M27w0HQN3SjJHPnCflHp8r60wA7MXzLK+zCThOSDEHhJAipCDuwS4oD1nXaKmN3oNZ/RbpZp47gouI63ZAAkQx5NYMWkx4Q4nVMAfUOU0pHQHGGCcMQ8IJniKfw8pZqJm3IFqggycAtdF7DJQVZ9nuwYaL2LPXMRHhuPne7/Yr8kNP3er66/PP+4tPfJNZx0rJDOpB+NcnkMMPayixQLRS1PnP0g7WDsJlWx/XcYAD4dnWhtdJkMXz3aw59FsAGHaLffUNkqE6/KpPvmHUFJd/RV991jQJLA1wlJui3CAv+O/+ekl9gwXXbYb3Vz1Nsz5yJapgBaVMhZkt+ngPa9p5Mj/wKWtzPCT5I3klwtQfccGOcitVD3/ZD2YxVbRT3oI+tUuLH+ohSPIC+HGPuxR4cFI8dKkNjb8qQoM22ogsExenROyEDduj/cSpCcvbEjTWYAPLEwQaDLITTtpMdHrtVNrGmudxPkpmhf6jo2JzYvY+TIWfdArwCz7jV4NWFawVMctMKDn+HvdDlR8p7twyNgH1A4tq+d3wMuHFIR8hcMbLCr9IJfm3pPYF7CgwqOaNOds22d/k5c1MgYSFJfg4xpHPqGdxhmvPg4MCxizXP7JV3Iv7V5fV1jD/38eGqOLo+fHRIfHRB1FCPnkIuvaXm4DUaHB2PagKFdXINC3NJocbcVHznqj+tnPNJLjv2S/4WHN0RES7/vqhkHV4Km8liqnddA8vNRJxp2finTNordPtsGXROrqGreIu36eezNAo2DCZB/f0UQCxRep7Ce7A6ZFq/Od+4D2CyNdSqVBXDkxvz2Jd6P3ASH7EWko4uxr6QoeN9HeOF+qO6HZnwKNOw2RHi7umGGihmDnHTU52bfpZphs7J+mwTkLGnkrVgSy9bxDH+2Xtheobx0+X0eQCf74IjEsjxcfuKL9HINWHLoZyO56k0nKpm54diW+7e7TjFKVm/3eR6NEVSR8n8vA6lawQff4mGh1AQy1iKj4Fuo8QXBhYIi+OBRrP+teM5HDHfE3+a6/8BUEsDBBQAAAAIAAAAIQCWkhoOBwAAAAUAAAAaAAAAYWdlbnQvZmFpbG92ZXIvX19pbml0X18ucHkrSCwu5gIAUEsDBBQAAAAIAAAAIQBSOVq+WQMAAG0IAAAaAAAAYWdlbnQvZmFpbG92ZXIvZXZpZGVuY2UucHmlVU1v2zAMvftXaDrZg+u1PRpIsaLIukO3dU2GHYLAUGw5EapIrqT049+PlPy5ZECBGUjiUOTj4yNNR1Ft9J4URX1wB8OLgoh9o40jTCntmBNa2ShqbTvnmqyUgivXmawuH/nwz8ru1ok9D9illpKXHiljm7JLcMOkZBvJU/KNNY1Q285blQdjIEUWKNkuYLkznFX3Wsv5Ky8PTpsQUTHHSsmsHVx7U/Bwb4jfHV6rtyjYs6wq+5g7qKQzO9mbF4u74mH+89d8sUwJsHEFa0QUXX9f/J4/kBm5yM6j6Pb6Hm4v8Rauz0N6/00euOIvTNocDglcpYRcea/AarVOSS01c2tAQeGyvQb1tRKl9y8s5yon7tCAs3UmJfCFvjGlKaE0ab2EKnkekODwHOh4O3Bwg9n/xvRMqBoCvUfFa8K2PLZc1ikJ5FCOhJxdBf88OOKl9AvkB0KAhQGZryZOUhLjTbbTsuImwGQGK+dV0keLOsR+aIN9aUQbhCVnrQ0JkysCquZ9IF5DRNrdY8meCNoAI5r6eqTZ5MBwmCo1yedRoDeog7DwV8L4xTCJtdjm3XgG4WF4oFk7jYp6w4twO6EGecNgeOU2MKqtcDAzcNaNTwsdVGn5tEkROUX3DKcvJaInsqINnG0B40nS9YpKYR1XdJ2Zhhkn8PmKaU6T1eUaegETPEMUW+74HhSaEYpPr6Ud41n4SdqyR+nbwjxZJJEjiZR02ce2jz5R7it9txT20eLoSrbfVCwnDXMGJr1gyr5wY1sF+uyhFPj8TRwmrEPomE0hJoS76CSIjn9OLJQYRIiRYJIAT0BA1keDg8vxLV59xONsz5q2FKwsxy98FjzIulP3VI2tzP+p5qNQFRyONnP2dbm8X9xopcLSxUcO9xmXlh/5DW5hMQ1RMw/dS+kbAZtJH1w/ORjhzNug0BAOD/7TAVoY09v5EnfUJymeYRdYS5NT7lvuoFMNvCJ4HBz4a8kb/0bJYAXPjdHmqBVLc+Bj5/jHwjumR3XOvQNkSo5AvsBiDii1ULCRT9cDS66nNs7e9vfUBB43+H0tnUjqBzW8ZLMSxtXxYmAVj9qTHPUHJ3jwnW7SUWWWqwrKjkcvumTi25Y7aW75HF8kuMQ3lI470DbgHyL/AVBLAwQUAAAACAAAACEAlpIaDgcAAAAFAAAAFwAAAGFnZW50L2hvb2tzL19faW5pdF9fLnB5K0gsLuYCAFBLAwQUAAAACAAAACEAv+2v5K8CAADyBQAAFgAAAGFnZW50L2hvb2tzL2Nsb3NpbmcucHmdVG1r2zAQ/u5fcZhCbfC8sn1L6SCtnRFInRG7G6MU49rnRMyRXEluGkr/+05+yUvXFTaB4eR7fZ67k2V1p5RiDWlaNrqRmKbA1rWQGjLOhc40E1z1NnWmVxW7Hwy+0bVT6G3N+HL4P+bb3kEJlebkr2WTa+XLhmu2Rr/ArKgYx8EhEWIm+NKDiq2Zfte1ZBWqwW8jmcZ0sxIVvutUiV1tJPa1+T4+Yd5oIQddvUxX9xlkCkrkOQ5mtXqodpBJ9iB+qEIphfRAlCmRIgVnlhWHV/MoiOECPptLkszCgC5n/tknInkWjr+H6Y/xNDEWpf3c5vDDKHiBcRTAJmM6xUfkGqYxBNM4mUZXCUwW82s4jbc8X2B9alOg5GYRpfObpI1i28EcTk7gMvw6jeBbuJjMF9cGSJ7pjLD6JEqsRFYYXkrH9V4pVYVYO899uS/uOVBFFPHceisw8gKLribn+QBRB+E+y3+RRfrECoMhupnNXBjHIKndKBU4rTuleLvOv5dylIowEwsFlpBXQqFTioqij9pp9MCgZMsRFCzXtzQHnpnGOxc+fIFIcBx1Ew90tNyOWqG9NJKnotF9tMPGOl1I122N8SnHWoOzH4F53AqumRs00j4qAXPsTSY5LYftgW0K7kSqzGmNh7CVwld+jJfi2MnmgjAzMyIKlaLFBKagwlKDFi3LsFnRfoBeIVnIR5SmY8p2DwlLGU/NVvwzcX+QtmF61a2s08++u1eac9igIcMRjf3i/zd1HaxXzRsQmb0dtRv7VvtZ2Rr4Dw3KrdMtY5zQGF/+dOHiAm5vbW3f3e0rkmjyWDtcBS3gJKO+tb864unB7JUHLO0fqb5A+Ng9MP5kOgu9Xr6a0SAF7s6tFA03KQ6KHDbftawjho2Zydy5ZPR1IRk9hq2+z+tavwFQSwMEFAAAAAgAAAAhAO0cxfkJBgAAwQ8AABcAAABhZ2VudC9ob29rcy9oYW5kb3Zlci5weZVXS2/jNhC++1ewukQCvNpsF724cIHAcbGLBMkidtuDYQi0RMVEKFEh6TyQzX/vDB962K63q0NikcOZ4cz3zYxGo/5TKlmRLCt3ZqdYlhFeNVIZQutaGmq4rPVo5Nf0btMomTOtw4rhFXMacikEy618Sjd5UDOjQtCN8EINNVvBN2HzG7y6DfPa8Po+rF/Ur94vLXWWg0qjdrnRqdrVaDEtGC0Er1k4sJTyWtb3YyJ4xc2YPHOz5fVJFQ+7Dctow1tHZV0KnsPhK9hxf+dKSXVSi5Ct0/DzpKiPXBC/4kKMiWZ14a+apkXe7l7mekwKJphhmYDLMhWE2AvLd0aqFHzPNFNPTIVDz4obdiDn7bJW97ewEEQrVm2Yave5zsArjuFUrJJPLHMCQbzRjyLILh6FDdKYyDKD7CpZ8yAHt+7ldGnfRqPZl/ns6tvt15tltpjPbm8uF2RKfj0fjRZ/zWbzxeL2rrf+OcWN+d3fX2fz3vKn9Ldu+eLL/OKyt3mefkZYf5lfX2YXN4t/5neDk6BwBG/Lu9vrvgO4vrz7OrdWRxeLq4HGT3CoYCXZ0rrIICIqHhF4EEMTjxfIeMnvJ6QADK0g92NE8XpMfFCykguQRcSDrJAaXgI3ViuQu5E1g39AumzDSqlgvxSSAh4xge4k+IL/4ugjrkXJmDwAiiYWS7BnwZSQD39YZRPPb3S0w8C0S39a8rqInd9DP51Npz2xCnjZ08G1N0D8oxjUjtq+FghczUBrgcYAxzFGKXWMjI9kJQmxW0U6lw2L1rDi0JIqgL73MAGu1fdMm2wrReGuhSkBdjyxeHDr4FYjC3ABPLJkB5gbWlBD4zKCHf3xzZs9q2nFztbvUdKehOu2LIhBOOnuio8lWhwU79EE5bsroYCqgcY6Wq8iJQXwmW6YgFsmztN8y/KHRvLahJvaZVsztGCsiSv6Ep+n531wkA9OoJKwBmnL4yRJhqlODVMQRAoVxOc2dhKYip4YhrOV8Jnr3deo173L43FbZ49I9wKojWx8gYptkjzux53tEKYjCvApFYNoyfwhtqjqRwcf9pKzxpC4rdTj0AcSQjVhuDRUDCU6jp6pqiGt0ZhESGdkM/wGxsb2BKbFcv3A/+OEPcHl9p6TjnT/VSgsgLsl+LMOBLZXoFukgvXDRcDa9RlFVAPSQTNkUWQW5D5aA+am/TslhAnNyNt7IDgeS++ZiaNL+LWhsJmLnQYYgTsAoygh0ymJ9HZnSCGf62i/AFgNox8EOjJbRnzf2kKaAL+kVQkGGa3FK+G1xffE0hu7CJ5SwH5iJNZABKvnq7cN93B560XqWFr6lcKCTCqSoT1FobzEtgecgr+vN/soDOPDUBgzwusd25duITsU79XRvRJwtNkl+wXYBWBAm4kbJU6ArusVoaW5egUtHRIyPVrJuvqGtTNa+6TnD77eWutt58A3W2Yg5b9MUe3R1rFfVQfjT4xKfImz6OJ1KX8ALajfDEoxCFj4WP+gd2F8oqTrIADuV6zzti7ryR4LbYwE13ZpfQD5FVT7EAWLJWw6gKa262CribvYrSJnBqS/E/fTcbSnxsXI+o3sGHaidejovKLqFeL91lfebzATMjBrw+j2sicqdmCppX4Iwdt7Ys36bn0wkgFsuskIpm1abQo6IRspRRx0eM+gH01OIbnFsAPtQRc8hdUDYnbDZzstPO6YeoVWv5gvXfmqWG0ydERCsZmSs7fDSfRdn/1OumVfYDxnw6h7pLf8VF85UqX/XzNwBaWqMEFTsiqjdoBppDb3UB0fxdl6dbbhdVZwBRPNx+Y+8+bQWtTRtjuBYwlu4pFovT6MbQExx+Gy/fbDL5rYOwIaaWM/HCGqzc5Ml2oH1DXsJfxk9dP0LbqeZRfX19GERLPofUx8GqZ7g/jYwWD6J4XONAh+fLvwLb7nx9Jpmb80XLEi+bnEwBA4CM6EvMFHKPPJSrMMyZhl/amw6zT9N5SbEMso6K+KN9BZsRDgOgYcxtax28a6EONna9pQZTh+K8fRJHLi7nO2tuEGPQVcLNWN4AY3NIx3yFOr7X30L1BLAwQUAAAACAAAACEA160n9ZUEAAChCwAAFwAAAGFnZW50L2hvb2tzL3ByZV9zdG9wLnB5hVZtb9s2EP6uX8Hpk7QqarauwGDUBbzETYMFTmBnHQbDEGiJijlTpEdSSY2i/33HN1myM08fBPF4d3zu7rmjosg/tRQNKoq61a0kRYFosxNSI8y50FhTwVUUednfSvDwrWlDnG0pGCOl1czxugwOrjBjeM28Ut3yUgvBVNjeYakpZm53h/WG0XXYe4Cl29D7HeVPQT7he49XCVWUcKCWbalVLltu8OQVwRWjnASDRyHuBH/KEKMN1WdNt+2aFHhHg+nvsM7seyqlkBmaCf1JtLw664WJDix8erB5XpVd3NelCtIGy20nn86ub2c3Gfr8x3z+V4bm08XjZP44+e1u2qmTZk1kZ0BVQXgF2fH7JROqlyuzJAXlxaFQ+QbzSjwTGXTMujCCKLq7n93AkWiM3l3ml1H0eTK7vv8ynReL6dX97HoBG7+8Nxv3f86KB0AGgp/RW/QOGHQ3nSwee4o/WQ+L6fzL7dW0mNxMbme93cv8V8u7itSIEfxMkgjBY/I/clm3a6CEFJwWNWUgN4xwcoir3I46di2XqwzVTGC9At+2Bo0A5oJp6QwUI2TXN3DapqCcdEZWyxtoMdB3TKhoqZdQ7sywEKwtoiEM6zCgOfjvspxFKbr4aOUj13s2IMFrChQF0MWa1EISsDGdBmTClUr6icglELzQ5KtO0jRzuUhS9Aa9mmzrfmgPXUe4hro5uqW5Fm25SdJzqj0qpnnLob+2SUOVIVshtuNH2RJnr+V+ZD/Mw0itIRBFIL5KFWaZbG0mXcDLmOOGxKu0s6C1M/qABoQ6uDyD0XbNMJrwSAKDjXeiF6o3bhwk9rQfUWB0OjwpwPmIjnthqGedYqoLKF3xLDS06CBQX6bMETFDDeWJ77bMnXBxckI6DMGMj7GZHEcZVKXYDVLocYN+7qiRbwSroOHH46O0w3yvDOWsLoySHW4VqZL0NDbTDkcB9WuQhUmeDCbOUMkXKnhI+2x36MnXkuw0SnoD1w/vFGGFiBH1yCWekvgFSw4cjDMU7+DmMjjhG1o0sdqQQzdkXiuOnzQez+iku/97ymT/M1CgpgCaKD1yBkctb9Cbu4JlSENpoKyHJvaGGfqEmSJW9WUD2etUPjjTQx5MaMrEBn7MLDUt+QoFQ9FPmHMQGHXJiSYqXi1jCIwwddSchi3dgaNzPeaVTYBDPVs3ymtxVLTY+DWXl40P6Q1BAl4ShTtPb7BGcN3BMH0mrmuM0j+tkG0DDrzeuMM37AmfajOqOrktY3KZv3eqZygVh8gNQsz3rlAyTnu32FHmA7/ECx8hyyubcf/t0ttnHbxWlimMKitajRxXjlvfunGIX230H8b2zGhYGbRcWYlDCA6NoYeb5oYcyl99eG+CHKNvO1F1s8IQDNaIcntN5/CtEhdEGord/Y4ksJt+h6H2DYB8j3ogFPxzwIzxIC7CadZFOBlcEoPWZfbk9jjOq82Z7bNDew2uIQN77FA3ROMKa5zUsQngrcUXD8ZP+Mc7yZ/5o+kt7Ykm0PyJ6CSuCCPm//dG4pI8EElFtXDIgT3hz+rNK1PeRD5MnEuAOe5fUEsDBBQAAAAIAAAAIQCNUORR6AUAAKAQAAAZAAAAYWdlbnQvaG9va3Mvc3dpdGNob3Zlci5weaVXS2/cNhC+769gdQmFqorTwj0I2aBB7AJBAjuIfVssBK5EeQVzRZXk2nHa/vfODEk9dm03bfZgS+Q8Ps58MxwtFvHXGL1jZdns3d7IsmTtrtfGMdF12gnX6s4uFmHNtTvp5SutlKxoNxebKiq9E0qJjRqEOie/ONVu4r7d972R1vr9WjhRKWGttFFgWBokJDqdbNN7RlC+6i546oXbTtx8gle/4R76truJ62+7h3Beq20J8Kwz+8rZ3Ow7NJjf7jeyFH07nEd3jWorl7EPsOP/nhujzbNWlB48wuOzor3RFcQjin9olcqYlV0dcOZ5XQ27Z5XNWCW6SqqyEa3Sd9JkrJZKOlkqKWp8deI2vkQT8ous9k6bHE5WWmlALZq8N62TR3IB1ZiWT3Ehiu7kbiPNsG/kDsCUfjXKQFKM7tppPD/5JQphxnRzoAEhmWTrmt7C3lZ0tZ4Av/78/vwKQuV0H460WFxdXl6wJTvNTxaLj5eXH8qr83eXF2dXsHaSn5wu3r29OHt/9vb6fLZxSlXw28A8Dg6/ym55bfYyXdAS+yz/2EvrChBk8IMc1C1ysQAABtVr2UAQSEjWHGlUBMpA0pv2pmA10GgF0hmycJ2xTt8XQ72sVrASyb0GWErsNrUohrUcxHnkfL53VZqyn95EXOwvdgHrBZ0EAer7DuwBc5bB/yrpxE4m4AVIRPiyYcdWuoetlDSFvZU1qIFyHjnG/VZk2HB6CH+1lfVekQYn1fxGOn4rH1KmDUsS1sA/eGVtx3jiLSQZS3ze8WkwUQqXpN5T2wRnECXnVUEUDkVWB/9sucRFXEM5HnSmImlBBvFnJDS4jgIVnYzwQZ7xIdhIudZqwL4Tjg9SEHJMG0/T3EFvVEA8iGFtecreMCTfs84wokpXtzzNt1oh0B8G+LjX2rIXewv0eQZ0eA955+M5AwftfeuqbUlZI4VvoWIs1KZVIIvNM4tkLqIr0FbaygPKIi40AO3BKwIP8B9PXuJakmbsFlpaQY0N9qizEXPnfB0bznLsNXnTdjX3oOcgvUdve2DMpGnZYD5GkaAHFo9RpNcaeypmYflMZWQHVeRBY7yBcndgeTxRdEGNNZibdUdag/7pBHYc3iS9ru3LPwHC38nEEUqZDhq7TdarxGgFTV1spMIS9rTz78vfhbIS6oY8Q/a3YyCIZ2UIHPftNDdQJCGoKfCxu4Hklig4YR0iw2yNzZXTQQMJstFFBDzGFjKBxYgmRoMHQcefMw/zfayN0Hh8mcx2sSXA6rx05gYecRI0A5nzsXNgvUPB3WkHZzvazoYGmpLkVthSQhQe3BZCyBGiqGscZI51hxxSQxfpMcYpNSa3NcfzZcdY0/TIAkwVPGm7RlMDpZLHisc3t5UsXPGAmkG9yTqjQ+AOxRjKA58HBy9sMmnqy2MA/zfKxePA74XpIIyPYx9TVGsoZaTSFpjHxvAXcYpgEkfQ/ww+DFBBEpM5l5mmZzZbUYIOsvHdmWiMlMloU36pZO/GOZOhJj4Ui2+OI3R2TjppvBWOj1xgt3ukEeN1XeKNawR0Bk5TFtx6ryY0ph4TB3keJ+QDnvsgYqGEjjqfWmln6IFJXIb7P32qZ3yHRR+Eodzn0xvVeniaBWajtSp8VEjPhubkX0J7CvexX8vDABLGEkz1SOd2kMI7xAZQMF26EuaL6rbXbec4tc3JBQ1/1oTG7Xu4c0EkA0tuPWZs297AdV1mwIl7RAgGVslH8Ahj4WgY+UYfc8ka5nLjWnyGWzqZHSMieMTAC4vzuPzYdvL9GV2JHKW991e/puz1a/bLzyn7kYwAFloNpzzon1uNgwWd76mR5Mk4TLKCn1DwtURjsQJccC0pUckUokBT3E5D94A+UXGEdTT8Z48G38fjfgtTBiOcT19Yjd53OPgOnzHDrIKKKdy0lWzvcJ47LO/pZ9D3VvhxuTAaCaYXMiFdnayRmTFaRE+/8WoN8yvF7rEbm+GH0NTaUXDf+FQU/46FVK2SsufTD7QZCb3GP1BLAwQUAAAACAAAACEAMt8uDFAFAAB8DQAADwAAAGFnZW50L2lucHV0cy5weZ1XfU/bOBj/P5/Cqk7COYWM2zRpF10ndZBtCFY22h06VT3LTRzw1U2y2KWgjfvs9/gtTUpB00UCEvt5f37PC0FQNNUKEVKs1bphhCC+qqtGIVqWlaKKV6UMLE1WCcEycxLTReYJj6kQdCGYJVL3NS+v/d2ovHfMspIkA07VrDMl42ZdKr5i8XK9YITW3DOcwXfaNFXj2GJ/saLNUrqzTHBWKtkaYD/dJbtj2VpVjb+tr8nNgrrLgnJR3bImZrc8Z2XGPBWXRHIBYhzhiq0WrGlV0DxvmJSkKiIkmY4CWGgpa6qaquRdJz7bo8i/GIfar4nRE6EJRHftrb7lbOPZz9PRSXpJTidkcnqejqcROr84PovQxZiM06t0MiXT00/p+ek4BZmjr5P0JEJXl6fT0btzODkrq00ZoS9rJnWqQA9rwOMI/QkqguBqND3+SCbp8cX4ZIKG6OVRfBQEo/HkClRuj3/Tp1++nh6fdQ6P4tdB8GH0GV5f63v97FgEV4PBYJKep8dTAAwVTGYMr+gdxgd3B+jHD52PjCoqqutYsELhkq5YhN6EYZIsuMKvXsILL1UYoaMQ/TFE2AlrWMb4LcuJEhy9v7z41JUErxLCSTZUEEfYhMEeKiE1Tc4bHKKrj+llirR+9C86+Ht2dPj76PD9/Pubh1k8v+EScnz/ywG4A27mrEAbqrIbIqpsiZc6yImPtcNj4pEYosO3aFyVLAkCBE8BaNRsiJee1gA/thKhLAp+TVa0xsXguyewp7MDmVU1O5g/HApGc9YMINfdFIaJUaEfY1Qs6cbaqH+FPdPrKpf/w3Rge8JyI9DXA+5bHv6MoSAAw482MxNUSnSybkzPAfWGXBtPCC+5IkRrKrTJ4FjStp3ZbB6hQlRUzTvGe1WaJSaGJXIfkkPd+w9QqgCzjgBqwcnCg0NeFoOwL0hTSyB/T4VkWwNFVS2dcb9GCDocS9CiqoSxx4hz0dQP+A4SOnbhrRJewLVCWIuABpx3tIYIMqF5D7uWv0VQjltvtx4bJ0EPcOzEQvNFfXeAyJrdkjYMhkHZ02cktnmyTeVKo+CZVHWx9mRylhaJXottjs5WgLw20JF4cFgMxyZ64RPHe7OzF+3dJo1+dMGvn9r38qISUH4GKxbm7Y0/sBRb70x/j1DdVADTVZt0KpfY8XbhpeMJNDawuJ9SI2noBAb9OxMwAnU67EYwNl7rnA45ZA5YIXvYmbIzikIDNWdS3E5C3Gv/YRj19JrUdNSa745WayzMVYNoHVQLaHMcG+odiZA3yfKhndfaDHuAbVh3iG+YyIdmJ9CU+ms/HUxtRRulG8XQUaAXdpmIL2FwjS7N2AxhbYCGL3GHPdyHU9O1bLKw/RPuFo0LcqcodMYtAF2QE58AA0C1rqGN2XXAATDah8p5B5bQKfrpNqX8M3lMduJjbO7ptKjAgw/pFL0QMEpLWH0SyCPIlxsYQVuXVXO/V5434oZRoW5wf72AktX6Wj52l7Fa9T2mEjH98oy1zK6JZr7pCH9zG0/S7j6zavEPjCaYD3q9SswG1G9KT7QEy5eYBUfr3dB7oMh5pmatbFhtQXBvCjl1cyjj763dendLkKCrRU4TN/p0h4obqAHsz30PyTMJu6eiOawseOBGfrf27MK3FUggzzVd60JxMjrEfivckrfNS34TMUSsuceu4KAWxifv/grRcIhms0ExmM+3gh6vns+K3KH1MlVP5u6au5W4hW5/pYg6ezjWKY1tgKTeI3yQHoIOUnTiZh4Yc+zXocdB6+dfD+92FDzCuZPdTdlWnq0NB+n2v5lHzKYA/gNQSwMEFAAAAAgAAAAhACa67RE1AgAANAYAABQAAABhZ2VudC9sb2NrX3JlY29yZC5weY1UTY/bIBC9+1fQPdmSY+XQk9WstKraHvqhquotiiyCxxu0GCzA9UZV/3sBg43t3TZcLIaZx5s3DyeJXY0ULaqqpte9hKpCtO2E1AhzLjTWVHCVJD6mLxJwTfnjFKAtjABEMAbEpRf4TALKe8wYPjPI0VfcdbbSZddYY8KwUqBCpoSOYeLR9NXmhqMHfvU0lVAVMVdo2ROtCtlzy6B46s9Q4Y6Ggs9m/0FKIXP0TeiPoue1ByhqMt34RZCnJPn08B0d0Ntib7VwnNzBDyBC1qWJIbNqaIxElFNdVakC1uSIMJNVTg0ej6ccNUxgfTJwjlUrjIKCU5Kh3b0hwqF0YHZZjKJyGLnftL2G57CxBwbHJ0y6F5ZamuVo/K7gFOUETNW4G7AmF6inqMPa1GCuBpBQmwTHPr3bUd7cZXPfCg++5RY0tpMrwzCPZhC5Hc8pajHxmtnl27BsC9tCGiBmGgPVl1iBWSO7aIP26B2iXKcWq/gFUhmPISHRPvMHs2LL4yWSXRKMx/n6ghH5IlgNphs2cuUwQJ2hNwcU44ekKBRSt7fdMpTIB9Fo5movIHNWnSYCwB0rp7oVt0xu1HNUIDy2qLUc4Uc4LOigXdxC5Ag3ybUlFg9h449TTDUyiJbXctu2tVxATrNZF3gm0OnpTb9S+fvPpmL6IbyoxlhpRb3VllwM/xyecZVN2a0f2T0yv5vXnLL2hkF4wRHRg10n/Ge4MSN3hwl7sMNP2ZutZ7DIXLDKkr9QSwMEFAAAAAgAAAAhAD1PzeE+BAAAbAwAAA0AAABhZ2VudC9sb29wLnB5pVbfb+M2DH73XyHkyR40o3fAXgxkuCLLhmK33NZ23UMQGIrNtFptySfLlwaH/e+jfsZOc0WA80MQUhT1kfxEKknw2ynZkrLcDXpQUJaEt51UmjAhpGaaS9F7m0o2DVRWk7NtFQwXrGnYtgFKbjQopqWi5A4+DyAqCBuFhhfd8G3Y4zUtE+wRlLOqmWZVw/oe+mAWVZQo6BoWHOpDx8VjsLoWB0p+AwGKV5TcHzp4YMpjzpkDHG2t6NeqhoPQcW3hRL8IL1ANGExYXXrZL3PRDcetd6C+gPqH6eqJEtY/e6MW2i2oaNWDyV90oYZmFCqwuuytG0rgpeMKg9qZHFLyNIjHsmNaScEpwWRDE1B+4bAPLn4Xci8o+WuA3gRJyd+CiX4PCmpKHtAwSa7vy0+rxZLMyVV+9Q6L/we0Uh1Q9mlLZ04zy3DxQ8x/Yn/JLSJOfabXznCTFYn9CH6CtVCQXisr1VDxGuVAkLXf4sBsKNFDh9qgDJxZuxptNhvrpbXLBXFmeJCD8lHKrvDH1rBDAnPBdVmmmOQdJc8mF0VIyQ821YXFv0a6bDLy489kJQUU1oH5zL68fHYbnGB3BSHyYU68kV8OxEizIxo1CA/Ec6wI7LInb6Vsipg185k6InMqbWrVKYnpans8aoTK1jr1/nK8QTv+mFHyK2t65EjDe71evlTQ2eQhmODacQAR1LzS68AOmwZK5PZfpOQGT/r6X9yxwyhNcISLcSaOuTLfnusnUmKPgDoNgLOpSfDl7uDRmyNGapzSELkDGfN1xpONxSTIsFUNcNZgWqu8lvaU3BCTehzHM6IHvos5n56rGO8hrq2vNnFVAbZL4QCNWOhDc7U3R49I52ItLPvpRWX5Bn1Ob8oRs8abMg3ARN/6GxZ64dypR2WIJr7NppOqzA3E1AtZdswbWL6N+gz2PiIAaqinMPzetVvLP/toDe+wW6Yn6kCKyZV8VbRRFS6n1Zn6uQmXfDiZSbacU3oXp7fMViNMvbXpJ74WkzocODR1MspXdGDSBUpJdTQOZ+Ws60DUqV3OYttzg2bc/G5W98vbh+uPtqf/5HTXf96Ud8vFp9Uvd6h+l19d1Ce/2RT3bq45wc4k9Doaean1gr3IzoeZtZj56eVZFiTXxdMRh5zXBiNCpyawdNKD/Qh0ns0gnE3nYfQ/Ua6WD8vbV4BGMzZuG+siuFEnR2DPb7XyXSOZnvZyX0JKtoDdD2IXt2nMrcNAx0mU/hKeyUxu5km4mn4v1m7YwjzMAyPkpidzN3nyEQfGV/bY6t7odMm5+xWJhi5eo86VxIExn/ugnYjvFCD+zREpvGiGXh85fI7G78/y+P338nhCLM84rxsTz5HGPbNm4b0VCWMcR2a5h9osvNiikRe/h1ABuiks4ryozuMqX8Qe85OdzNrxk6Nn+7KTdZ/aY+2/8Ig9fYlk2ZusSf4HUEsDBBQAAAAIAAAAIQCOrkfD0AAAACQBAAAOAAAAYWdlbnQvbWFya3MucHk1j81qwzAQhO/7FEtOFtTNPdCC24gm4IbipoeehFyv6qX6CbIM9dvXUtK5zezHMAuQZWJwqJSZ0xxJKWR3CTGh9j4knTj46cZcdBot9//A22oBOvl+brpz89RKfMCN00vdU/3D1tKwATjIdp/zkWy28rQ/nl5yQH5g/52Jj677LMgc41KCKzHO5f7cNsdXWUq+rGZXagEGMsiTyr2VCXaguCuLBNaP2IdgdwC4KtL6ll+/Waobh1v02pG4p1+e0lQJNCGWCNljlRff4XWoEPAHUEsDBBQAAAAIAAAAIQCKql36CQMAAK4IAAAPAAAAYWdlbnQvbWVtYmVyLnB5nVbNb9sgFL/7r0CcEilh6y6TLKXqpN6mTTnsFkUWsZ9bVgIu4HbZx/++hwFjOU07zTnYvK/f+yZF0Rp9JFXV9q43UFVEHDttHOFKaced0MoWRaR9t1oF+YY7XktuLdikMJKCRMfdvRSHxN3iMTDcqRPqLtE/qVMR6FbbqkY0Z/raWWZ65cQRWA3GiVbU3GWoreQ12FfVHvoDVLwTSeUznldEqKrTTQRkiXeE4wFMtMcawCgMNIl7G8+RjXEZrcTU9jaQkoB9lCMHvyPZydF9A9Z5/aIobsasLVDsJ6jNN9PDshhIZKubEoUIPoofoSQY5XiyHSYhk0QXvofDTWd0h4k7DacGWnKvrVtYkO2SrK+9YBkk/WMAS69IS3e/vAQT3Z89JaIltMSXIpFIQFpIhzd9/zIkNbmPWS99OMMBy9WKu6oRpgx9MRAxxYC149LOOLGkM6rV9QO4QEw5sNiwc7lp/2QW+U2+agVkM7yKS1nDouWkha6LmuU8e4E7SLM55ipkbRIIeUcoGqdLn+YXdUK2g3cXnatwRmHiIUZ2XtfB/Jgaj8ylXMemX1swT7D2vlzCSR3fCnmG9RLULMyozk5HeRFCat5A8yLCv0AEdQzFOVwtlyOpe/ffGKhLByxx6B6fuTRQg3gCE8G8+bQ5svm0O84SdTsVZXkgYqfMhiFSsUjLjOb3zKC+GoHL0W4IDiUysu0xGT2WG5tewQ+3MFrCjvpVQvek1YZ4gp/3ZI55gvUdGkQ7nOtnbZrqAU6ostlgcXGt3OE+WyceXZ4NhvdzNBm7YTdqPkq639EDbmYMlO5jqHm6V9nxSfB+vec0++V+XsWw7EOG8YONS3NiJ07B63mUwrpdI2q3w0Wz8lfWfn8OF02xqcnhGloss+UU/7SOgfJGKYNQrmZoeSylv5OZP0XE6bQyA7ypnC/2MtfF31yb8RJanLs2L2B0EIVZb+SCXn34yN7j74pOI8s9u0gzv/ZVGxoMBYPHO+qB0ZSvOu/dvVeph/8ZnjK2ETaCx9PPyt/uKYS/UEsDBBQAAAAIAAAAIQAcjFbh1gMAADcJAAAQAAAAYWdlbnQvbWVtYmVycy5weY1V227cNhB911ewfLFkyMq7gA3gNm4QpFkHiRugWCwErjSKlUiiQFJpF1v9e2d40WXRNPWDbXKGM2fOnBlFUa1kx4qiHs2ooChY0w1SGSb6XhphGtnrKPJ3X7TsnX8p2xZKa83EqQyP3olhaPrPwac38Jdpm1Mw63EYFGjt7OZMvsF235/d9ahafJINQmkIRrzTQ9uYyLloqQuMro0aS6MzNfam6SD7Op6gEEMTXr3Fc8r20vwqx77ybzPhYAen98KUz1H0y+O794/7h/0T2zGOVdhgqgcDOmvki1Kidw+94dHHhw+f3uxfp+zxd3K+zC9zxithxElo4FO6NdRSdaDuBtV0Qp35FEXRx6f7/auf/yh+e7h/9fCB0moj+up0LloQFSiOPlEFNWt0IUcTD7LKA8EHLD0lyo4Ju3vJTlK2OblHDH8UYCd7exnTq+wzmJi34gSt5gmTil2mJGsMdDpO2MsdFRKOyZIT+goz/Y+0q5y8ghaI3ifsB5bTDZw1PcMYPi4yqM6FrP8rbNWUZrnyCWpqYX5lQ9JIklkrRaVXta60uxRsLYjJjP6SXyaerNHXTiYWqKgqUuoPoOJpS0AQarwu1OdGxfYFOvCUcZ4k2bPUphcdWCzc51XQyW9QdNCh/L6TOmVKtlDYjubMXt+mTAMmqMIt9QbpeVIjWKRW5k4j0awUCzKQWI3doOPLVzjn7JtoR0A+FMNj6o/YyG1VQUJNTW7sJzs5jS1xIjw4wsJIpXcxT6noHKtek2UxxTXHYPrFBX8fboiPm+OE3nTk2AI5qhI+gdLYTY6lX0IPc4eGJm1Nxx7HFPm4jWk8EdmaFoYTACSGKejc8axjmvbcL4xBGCX75ns9bxttDlsdHvMNrc+yxflNnZ5osLGcw9Ga/mzM87wG47Caktwal7f4iBBlKyEjTxeP7HCjSzkQT3d+VXiFhZNXlJsbRVRS82xE4jrWQMtbor5cwGQFIGhi0+rZShl0GqYD3WybqGscp3E3l76dgyv9e3xLVOoohJzLoIKbFOqizevat3JSgDlKy0/hHtjQ/x5mzkZqwWTx1QJu6k1odMJoWNKVm8WwML3FFhDxOZkTGH0nHEv5mjHEZfPkFlPKPNzcEYJnWhF49HTPGwMt9O1aWeg4zUmt8DJUL+7w2CP4m7nRtjUe8N9jmG/SRjxPLsV2q79QtMKVwb8CFwSfBz0sgmkzzRohQBXb3Cn57VrRnSrhKbCLyoMJ9c+fm2tB/vjTgL/Cp2H5UpMe/Yjw5ZYf1zAvt7eL6RA+i9iK9a2dL7cz+DFfgtp7fpyifwBQSwMEFAAAAAgAAAAhAPVzp63uBQAAXBEAABQAAABhZ2VudC9wYXRyb25pX2FwaS5weZVX3W/bNhB/11/B8UnaVDXDij4YUNFsS7dh2Vos2fYQBAIjnWMuMimIVF3X8/++44doUbZTLC8xj8f7/t2dkmTZyzWpquWghx6qivB1J3tNmBBSM82lUEniaQ9MwetX4+kfJcX4W8n6CXQ4qdaJrWXbQm2FFOyhHmX/xrqOi0fH0zDN6pYpBWq8DyTHobeGe7y8FNvE0ZVUVY2idT/UWhX9IDRfQ7HSuqtq1rbji3eXv1z/+cfVTY5OqQ300ORks5ItPCumlUHlr0JuxFXfy95rLnQbjO1B6Yp1PEmury5/RCXv3l9fv//7hpQkpV3P16zf0pzgT7mWGhqa5XjRQ9fympmLBjw9wb+3wfcUNX0GUd72A2SJJZEbzMigFshH8K9HFxYE7fbHQQiM04I8SNk6Et4BW8+IHYjGkvTQtXCHPDkpiuLeGJw5llYq7Z4g8R1rFfinbFDQzG/s1Vv0r4Neb+2pgSVpgTUqVdAuM/LijX2zcLzWWsB6E8RcF8YRwgWxAcQkNZ7sHEIFzvsPTPdScJuI9JCTbOFtw3qZsd7wFoROpw9j7ufD7d+ZeCfezaFvXcjtQUEv2BoOFCN2I/vmQMHK0vAJo4mgKG5urn9wZ/Iv+V0KwCCaf164iZqyKT6ELaT8VOAqz01fds5Umh0krYC1emUl5ciOhjRqQZatZBrVfnvxf8Q7WTTImaipJhbnGAC9ss5/WeWo0YES761OA9yU/nR1S52wIKcMqmemOnlpII/QKNGK1AkvHkEj5pBoADeIJ1M8NMvy+JGrt3L6xjgHNCNlSai/p/GrgLHonce3aX3VVEbgnknxoCwtJlOFjQWayHjPUJl2w3qN/xn2X5Qqe7Lbz10xAD7rx+j/zAKL7dLANFZs6FGsJsnnqlIOY+fK7BT2db9dxDGcZ56+bPlHEKAUfaYA4FMNnY7BHgv2JWJAfeaVbQonH7nudpIY/DdpZltMVcArNyYkhzy4GjC99YSTAbUu1J9w5oSMHurIKKhGSfSo/oMObvLBcZAxUUM6knNjUkYA7SYXcZ+Bg9lYl4vQ5KZ9ADF0wvB5Pyi/zaI6y6YhqgFzOQmRmztolTXtPtZ7vhscwjVVGx6i98doz8aZH1tHvirjGTxCOztZCRc5Ri4ULy4HLReQT5M7VTIy2EE/vTiZXhecZ9KbHivMZqk+cNhUmwH6hUJIjUuTJDVbnGO8NnvQkj8eUtXwWrsNAdeu+zNjIk6SEzEdRPbe9Yc16JVs/ICYzIoH2WwXM23xiDw/T45sTKb4e+QmP25zLR5evwJRywbSJd1Z28cRvl+48zjA97TwnFlWNOB+BbFY/g30CgXv6OWALvX8s0sfWke/Z4rXZGd1701M7MwX+sXttgPkoLj+jsPhpdmi6T5INvuI99gk2cQFc+nONnOGv2iGdadSc5kFM8931w3Xq7D6pi4FuUsdrjPkGz9nvVO5tSGE2zP6NQaLS3lRsQ6PQF/ubiUgb0ry3cWFrUen1eDOFsrxY1tUjKOH0ZqHeXJP92RnzNwvyM+3tx/ILtK0R1jZxdwuU3Oxdt8q3crvAXkip34sjB8LxlE4ng1PHJ0p45EzQ6N9hdC/RVTKQV+5o/tCKrQjZh6HU1+T41AYbadCsMNPIq8oK6rKFHBVnQ7CUTV8ZO1gQGULCZGEO7rN7DwQfxm+89Nxt5/3Aic4joWl5Rai3mN8lySmK8hltYb1A/Sp6xiL8bPwgGWsSfshYglf5wSXlvjbw+I/3tLtDOl4HqA/fp95NdiU3Y87alepjtP7O8oQxJhJD0p6n0z88vJTZDV4SY1NmZd/R8cGQu8DaewhhmQeodmVx09qWzcSXDDMbbjJfGAavlwiUk34NgzvmnljRKm1Hlg7pz/bDbFy6tVRiy3HPC5xKj3BNh+zKIjTXXANa5VO5uL5BMd18gCt3JjRaG214w4VZBEPF8LO+onLXqB7HeuytFkxzeQtncjj9mLdv0MDjM+W51DvLV/aPWdmqd0SDN2aNPMukmcZpiVjb5P/AFBLAwQUAAAACAAAACEAJ4H2D9QGAACpDwAADQAAAGFnZW50L3BzcWwucHmlV21z2zYS/q5fgcHcjMmGYp10cpPzlJmqjtxqzrZ0kjLXVtZwaBKU0UAADYCxXcf//XYBvtlO6g+nDyKxb1g8u9hdjkalVnuSpmVta83SlPB9pbQlmZTKZpYraUajhqZM+6ZZ/2ZUrfNubfhOZqJb1ZeVVjkzxu+TKyFY7qzG2WXebjazTGeXgnmhIrNZLjJjmGkFOpKXsHcVl7uWOZF3I083yqQ52La6zq2JdS0t37NYqE7231LdyKnWSo9GJ7Pp6YeILKfH8+UHkhB6cfu6pJF7MjoazT+uFx/X6c+/r6crYL8jP/5I3hyORmfTs/ny947+w5uWMUoXs/PzKdoKYEXgRw3LdH6VVpm9SqpdmsNBwJ0IXi3bVzRqpYwBUNKstldK878c8Ml9bZh+aGW0EiyRSrKWIFSeibTSTKisSAW/1JnmzCQtPxecSZsymasC4Eo+rk/edRvaTBaZLhCuUuk98FOADR4mUbKVsjqTBtmprIVI2XWdCeCXZStQsDKrhU2dYOYCm2oG3igp7l4SBBrTLu4vSXKjhIcEjV9cQB7t99xaVjwFULNK8DzzjiBggOaOyyeQwHHTPWhkO4AL8pznHai8ECxtrWH2qNomh4+4oDx07pvCBbusdxAfDjtWmTZPjtkzNbvReBr5LYFKZI947JZbgDhlmMhDBoQV0gqP2Hrzw6EZ5Munjv4WyZ5eYegzm3bKJobz5Z+eJNuuF3jGQUCLWnvce7Hx66dCzuOBRJVJng+FCm4gJWVTJIZny6o+tDLbswRu+xgiKC1IhHDfXIEgq2vh7nfQX/XwyFmosH6MRj91xSSAovEXoL7WNQsb9YW5FkfN5b3EU3F9ROBmOIIBBJl9TMM76lduCelLrmum7wLDRBkRNIfcyNWwy8wwt8RyUyljd1A/aUjG74ngxm7cH7C32yNvDn+W3VqQh2rW2+zNRWSjKgQlxoua2QAdSlAwxreQAJl4CcIlaUrUNiL/Ogy7LTSD6i/JRrNc6SI2gLQNXH30+p6O+uhMw/eFM9wSXnofmTCMbLaAHqKA/lbu+Avn8DeQiBrnzFHXBhwCoACbygLoJRQ4G5Hvoh5sxA9KNYb0BjzraQ5LWDT4YaGASgesTUnv0Z24ierD97jCcj/+7Xpi3ctn/J+fp9Plcr5MV+v5InntGCfw37QLOl7StmlsH+3xCjah4yt0C/fpkwWVPlLvPQE0HRsXyIASNoglHbsONKbeNJOfuVYSrwoc4Z4uJutf6RE04rjhxDtmA0+O8PTwt/hlvljP5ucrEKSExn8qLoOSjnNy75F+oE9yogmAVz6eQ34cr9P17GwKHRCNvEXbp8fp5PQUl8f0wTkHYe/w7zJp4PEGrC0mq9V/ASm6Bf9baR+aG26v8CRloSomA3jbs30JHQlqvGUB1LICCpU70s2rSwhsZoinRS+oQZF5pga03kmr7/pF50s/rMQLZ7sJbIT6XCZD/mwxjRpvktYpv0viHxEikQzQcI6A/k5n+8eb+wvox6i40oJDawsaybjisH/HXZ7Ozmbr9GQ1+wP2D4YTSkSGqzD8P7f4MFlPYIfhrBOR4eorOzyDtf21OyGgtcQizgK8A240YQHEqm1LzZ1/brvkMFaKF+x/4kIEvS67zVllAaaVawPRMMJrv+H0tuKaFS44rjc93kBnHEpa11JKileXFLwgMDWgT9xcHZF7mEdZ4NTDOHXNKU0fIPXcUHoOvbIzinemcdbXXASAJAkZ+8E5Xs1++e1k9ccLbtgrWP7nlLjxwJC90ozYq0yS+0dD6/v3MJc+kDP+M+1R8ekaG8Y+BYePyHCCZ+SvOvy33qUl18b6Th80VnFsC8K4YC7etLbl+B0WFRzXMhi+wvBZL2rcfFETJPbqMzN1WfLbgF5IGjYNSJU4dsP14wFOuXx3BJHLXX+N8KNh63pF0/BdGjUNGUKcEK+yoT2xqcmNf6gX9MwNbfoKhc41JMPkB/kAnc3Q7YZC9t+mfWeAMUfhzP5UCb8DoGY04w4qmrpiGnuGswJPzDK6bc/6FdBdT+zbIbouuIRvKmhT+OKagHvhsos+NnYnFYQYenyN8bugCkJ/esuEwG8vmEcY3ueKCwiLa5hfTqBmnH7x1+hL7r4gCVxahfedQJVW+q7JQ7dtQiRMDUHJBaATNIZj/8EUeV/D5rk53LbuGD9mUKlIM8I3Npu4gFtwzQNNV8fLydl49etk/ObtPy/+cbF6hXkTfGaalxwGI+pttwjyAgFHToDQPkFvuMMBPSCvCArFTRYGQIqATg9C4MCisQlgwkQjApyO/sYgPaCg5iar1iCQwNmDA4oGYTH6H1BLAwQUAAAACAAAACEAlpIaDgcAAAAFAAAAFwAAAGFnZW50L3J1bGVzL19faW5pdF9fLnB5K0gsLuYCAFBLAwQUAAAACAAAACEAtsaVtE4BAACBAgAAGgAAAGFnZW50L3J1bGVzL2RlYWRfc2VydmVyLnB5ZVLBasMwDL3nK0ROCbRmsFsgZZcNdtjYoNsOpQSvUTYTxyq207B9/RQ7Li3zJcnTk957crJsPp2lAZqmG/1osWlADUeyHqQx5KVXZNzCaaWXBy2dQ5dIZ2ihCCEPoSURPmSPL9JbMioxTgqnVH7n9yx7fXu830INt+JmNnR3nlpwyy+aemtHLLMAwRMOZH8q5gEfK00Fn0Sa2x+kdhjQiXpkvNMkPRfCs8jXynR5OSu02EGLB9ViMcRxy9gVzO6q4KuE9Qb8eNS4S0WtnN9dRNrvq2jD8aZGx1Jzu3BoT2hFBENddYmiHDyTwSrAIQHy3g0Mi8RunxoiIjgh30W79AtNzofvoGRognVihtSwqSHs859CDFHwvDpsahXXVKdBJYtfZCty/40Qo0BLfOf8P7Cym9BWMMlemS9YuHkZXV8rLY7taAxzV1c2y5D0D1BLAwQUAAAACAAAACEAjRb7W+wCAACjBgAAFQAAAGFnZW50L3J1bGVzL2V4cGlyeS5weYVUXW/aMBR9z6+44ymZAuq+XiJSjbVpV42WClinqUKRSW5KVGMj24C6X79rJ06hq9Y8xffLx+fee4LAf5WSa8jzamu2CvMc6vVGKgNMCGmYqaXQbUzJDCs40xq1D+pMMSjccFZgGzsYsMLl+shbZoqV95VFZx/L4jEGI7fFKufISlQ+qGI1lztUA9zVJYoCfcrl6NbHrHG9RNUVY2WpUOtcVjGgMOrJ/SlcU528ifWZuxr3HYZsdJ5N86tZPrsaZzfzGMaTsx8x3FFMEGSj6fg3pPB5cBIEv0bzs+/ZOR0/Dr4QeePRPKPDyeBTEIwuR1c3dPhgPfPJTwqc0ZE80+x6cpfl37KLyTTzEUHwtaMvJFR/UKRztcUocCa4JtjqKaE4oE+hwD2WCWijqEKv56xVrbRJoOKSGQfjxJkp/4U1CEqsoMSCqAzXTeX2hhgsF4l7bQT9UzDbDcd77+S1Nveue4tF0mCpK6DZgFrnApkKbfpA7kVTaMCpo1HiAhvgNFcC1m25+0WD0LV9I0vC57KY0HtUoSU+8oXcOOicog6vtaltOJYgFYTOspKcouPG3bLVnaiUxjKCdymEHcgu5dnS5V0wrvHNVxADW7FU8hEFvaNx+hqQpkdYaKHKFvsDQt9H21bBMHVDbUv6GzhWtndNF8JjcG2qa75l5RAGEu7umrj7i9pfYzjd7a2eVnfZKRyPqcXbY5s63yreg1p0GxVSQyLnft63Z9tRN18s1n8IbeUjPFpWW7Vtj5Icc86WyCO70UxLkfbMqnkrQStJguz1tdHQ9JVoAV1zQp20EmC94PbfJs5Q7eoCdS9adDw4iqwWkcQNwe+wrXvYrv5xB05T8LLgemzJHELfSUMfGlV4f1T7bRoOBdF1/7VXr5i2L7eqsGePtXgAJL18slqrpKj9w/6d3UYN/P7S6jpZaUYkcZLshGApJU+CwxoHa9NIgICw14uBSjTd7xbU75yzvuTCEzt8bSjJ6iQ3+AtQSwMEFAAAAAgAAAAhANNSQy1TBQAA5w8AABQAAABhZ2VudC9ydWxlcy9mZW5jZS5weZ1XTW/jNhC9+1dwfVkp0AoL9CasFvU2TmHUsQPbbVAEgUBLVKxWFg2RWjdN8987HJL6jlPUF1vUcObN45vheDKxn7TkRxJFaSWrkkURyY4nXkpCi4JLKjNeCGOTUEnjnArBhDWqlzxSslNOY2ZsfZ/GuNdabpm8YQW8N6+TuH61nM+2u2i3W3pkyeM/rcWJypIXWURPmbW8WS+X6/utp7Zcw9cWAFbCbpDZMSuerO0On+y77xk71/HWP/3ikfUqWs3v5yry4na+XKzmHrmb/bqdX3vkfrPYzb4tYeU32DeZ3M42Py9WJCQ/+J8nk+1utrr+9juYbxbwBn7crDe3801knsFuKiQtkv3z1CPTU5kdaYk/U14eWUnsymS1jlQm843aQkn3NTln8sArOAmSM5qwMiBxnrFCCkJLBnz/wWLJElIVMstJJomQJaNHQXiJG8DsiWbFFI74x/qcHODjb1aEu7Ji7gSXyC078vI5ADsCn5LnLFC+AJPJVL/IuZARlfrdP2TFCwYm6kupKGEpSVicJcw5an/Gr0cU9wEy6ZJPX4msTjl7sC/zTMgHK47Hx0DHEniwHjlQEam4EEh58QUrv7PSt691JN8gI5kgoFkNSXnJ0sYBHIfx2jZrLfsqcZIVVmQBulAfHQUgaMxO97RdtGN5OxicQBML49QrPh5N4zwHxYNrfi4i9dNRaXok4dVeplUeWpduveF8UFDUGtr6sNNDL5poUwUeEVkOWgm7OBo3AFd5Uvk7bdyOoibKYIGlQGoOmwwmFcPFDRiHFuLMSseWiuu6TVKoI0YFLwBqOn2BSK9d9UKvKUC79EyfjYDvdLnDvoKdBZEHZrICUPIA+PXZW5VPe8GUQ9uDjAI9K9lQOfLRMUtcj9R6c2KwYAlWA3SwqiiAOvuE+EP95T62ieuIKlJPJVOlxpI6couyLi21mN7C2hyTSaq2eHh0VfSeslguGIn2z5HSby++NnVNeXY0pgvSI1eN2AKy5zwHaDcUfGKtqn5sShIkcWZ5PlqJg5JCE2T9wHNoXSQ02wBDz4A+MfKlLV1fVOKUxRmHzt6iod6hOLBglCsV2Kag2WjrUzV7SwAWDSDAFqZPJ8AUPaJDB+bWQFp0AWlSkAzYFNS3ppGCNkIcmA0A4yDdUqg4raM3SUytyhPONGUapoceUPPY6nVbMKyi+uFg96z8aHQ/Elnx+DXUv6XMySeib60BhvQyiILvefKsNE5MxQxwwT1FXmzQwP+cvpIGl15Hh6rALTyjAxUNeqwzhetwlKF0OsLCS8vF68d+LJ34kf7l2OS9ZqZwGwhnKuMDYAJjozQYMTLVB0ZQ/E8amoOc3S1sy9JsGNhWCVMjSlBMWjJxGBUm6k4J0BSh2XyZ4xCvk64yvgyFYeKP9HrbG97GAdxf7gIDRofmwH4Fzbedl9rdKyPbNfQ5KghOu7z1xObaCh9rxmODyFu5tSq7xmJ5vpgS3uqRUsQFKU4ubcb8ajF0r/aWiK0YP4S96ccy0L0JxpPXBxCY+fk/TWWIXQVI8eKE/qjvzlZ/7G4a0DW4dfVXc+/aOUw/1jdwMyTDqeg9us1P7UBxhCEi5kUB87CZeeG+xvB4U4N92B/y8A+EGi0Mibj+oZl4bZMdndn6F3PanyVcvKjfnk41fsfMk3aQ7DnSt7Dbg6LHH/U/B0c35dGxWUI6bVlpP269bEpm+MfHHbbh/nSi+AkNOeNAeziRUNvtr8z/tSszWw/jNTNOu/5MYm9aD4nvd6a2XhrfvUPvDvSmxb1HRu9fwLtTpWbpcdIa+odzyns54nG/2/3rnulO/gVQSwMEFAAAAAgAAAAhAOHW3r62AgAACAYAABsAAABhZ2VudC9ydWxlcy9odW5nX3BhdHJvbmkucHmNVNtO20AQfc9XjPxkI8ei6k2yClJaTItIUwSBPqDIWuw1WeHsRrsb0grx753Zi0lBqN0nz2XPzJw53tGITqfVCuq629iN5nUNYrVW2gKTUllmhZIm5BQFa5wdU05F358xq5UUMaNthui0mlzM6/l8msNUNXcxw4qVkLcxae6sGLsXfBsjZ5PLi+oohyv0hXjHZcNjXG1l3RPu6OJkWs3mcAAfiv3R6Odk/uVbdYTmOzI/V8c/zqu6mpHnI3kuZ98n56cu403xfjSafJ2czNB4u0/RWXVVnaPV9YrZNBkL2SUZstTyDlreiJanzNzxtvQZOVDPpesyg/Eh2M2659ch1gtjr3dYWixKRzngMVzfc42VCKDwlguILsSKJe9bUNpnSLWFMbja8Al80xjDJUEa8g3ua4P8G5gpySkaAj1nrclKB09Hc9y19GA5XC9cYLv8jd0IUy838jZ1NZHjfCDauTI/cNhiHgsY0XNp605pHJqKHexWzmHFNJaKTs2xU23ZTc+zODLNQR3EcZk0W65Tr4KMZqKMY9Yb/o85gjOShv6dDaRd8oBlHku6RDq0Sw6d0MbCWquGGwNWwR1eAGGTbBE2H1lBLkowlqZERkon7Bw8GWUQM5IysDGoZC/wUsKNUn0kxFtONwjqtRH1ETihOoEMzH8+eZI4j7UIuVR9a3CDK/Yrdbecd/gLM99zQWmkuwNarLvdM8vxnq90y+HQY+B1FNzT/xPnLMzGrEUj1MYM2/OzDd0RV4joO2Ky9SXcBxXZMtssUcZYKECu8aGhn/v5fF0S9gaeApQSoSyZl4Pmkm8RSFjjkAEph4c4SFnsd49gEmrQdcRRPJEy8lF7L5p+tdX4sFDsacMUScMLhJh+r77S8NDs0YI8V/wv/YaSz9CI+P+AekFRZCWqxbOxI8bX+PgDUEsDBBQAAAAIAAAAIQCeM/7oFAMAAHQHAAAVAAAAYWdlbnQvcnVsZXMvbGFiZWxzLnB5fVXdb9MwEH/vX3HkZckUCuIxIkhoTGgCtrGxvVRV5CbXzlpqF8ddVY3975zPceq2gzyk7vk+fve7j4xG8TM3eglVNV/btcGqArlcaWNBKKWtsFKrrtepddtizZKxmNVB8cKiEVabHH6I1UqqRa8+HguvHBSvha0fwt0SlzM0w93V3a8cbs9v7i8uv+YguwpVQ674qNc2WD1J3AST71dn33K41s09CXNw79Ho89nPu4ub8y9Qwofxe86vwTk0WMsG04qiarMt4FIrzMF5K9gwg7efwK5XLU78VSs7O2HA02nheQJ6NkJZbMi5u0/rB6EW2KXOT5axgpwD0dbrFSxyj0EiV/VhJ1OWt7p+JE/OeCxUt0GTupS8nz2DPir5dja9MgmEarzkQbcNGih7b7EM2w5dRM9DjDjKPJSwz7jwyc61gZWmuAo6IhwbNhuTqMvhEbdlK5azRjidwr2oplY0wopJosQSk+kASG9UtiOjFTNClQOVuCMCYsvxAm2aeIUkAwLw/BK1QxrrZoND1yMbxXqBCUj/BcidODU+UG5pgJgfsZdFMebH3EbpcS1c5T0WXxpOg1NiNaNbrFiYOdNkZeRSmG3S0x1Fco5Spsf58SOwn3tEZ3i2EtsGfACnnMPzQdjQ96enNG7Ea7IRRhGtCR2t1o9gH9Cjhh4b8NxxielSWGg0dgzPUeD1iZBkxxO2hP81xANDQ17VUmwr3+hMUA6M+j+05T295VHFy+F0wMwxK8OWSaSaa86d0nAZEh6YIaV7i+ZJ1uigrrRUtAwXQirK0k/RIXA/SbkfhGEhOdwFdNbAn8B7wF/ATOs2gu8FPIvuEG2cvht6u8OFsut4R+iuQcUC4SNPFtWhom4PvnYRD12xcUeJoxm3KKhGNCPpziVZivr3WnbSLfVX44Xlu7fC9v3arpLe2NEDb6IxCOQOpYq49D1RhC/MhFjNI2qnpIFPrsH5wqDotOI/TClvtSIGxZJ0nrhd9u55b1WcuL1wMn1J8oOdZrDTa1PjPX22iIFkGmCVYaH5uKX/6SGV/M5GfwFQSwMEFAAAAAgAAAAhAFFi9QARAgAAPQQAAA4AAABhZ2VudC9zY3JhbS5weWVTUWvbMBB+968QJg8Wsb02ZIEaOgglZWGsg6TsoW0wcnRuRG0rSMq6tMt/31mSE7fxi30n3Xf33fc5CPAplaxJnpc7s1OQ50TUW6kMYU0jDTNCNjoIfK5gGibjLtowvalEcQxrtu6+pe6+FATB/H62mN7Pf90tyTUZX1xNsGv+e7aY385nC0wpSNey3ooKIhUubxbTn8ny+zQZfZ08DaInPqRZ9DhNHljydpFcDb9cr4YUDz6nzi+FFBtxKMkfUKIUoKIt0/pVKp4RbVRMNKtMRoq9AU3+kTvZAE7TvmIiDCjHPiOiMZg/saAk+dYCZEFA8GlR8FzqdKdYw2UdXU4oEaU7ENoBQ6XBZo41wLHKLzHdFi+8HOXtEqNQbxiSD2PSzZtCs5YcopDptRAhdaP3p6QO1kgFPH+BfQ/aoUUO2zWOSRHeVAKQ2A/Yh5SmXDyDNpGHAYUr8zCf65b20NXZ2wrQOQ0pP0o3eD8Nd8jecwN/jUWhh0EXHaelpxvH1vQQevlqZtYb0Gfq2XIbWEUKKSsvyZYpo9vZO5el5a6qLI7v6kZHkdDl7npmMz1Ctwwl6zNsF2GdyvBH8Qs7s1bs/5K0mIw5WNUs/ONohbKhlXx4uaK049D51K0auXtTxqQGrdkz+NjRbL+ys7kaeG0rjyUx6WzUE9e3sZvmzLA+rjV0D/VEw5uvLUAsx4kG/wFQSwMEFAAAAAgAAAAhAJaSGg4HAAAABQAAABcAAABhZ2VudC9zdGVwcy9fX2luaXRfXy5weStILC7mAgBQSwMEFAAAAAgAAAAhAKW+1RZSAgAAAAUAABYAAABhZ2VudC9zdGVwcy9hcmNoaXZlLnB5bVRRb9sgEH73r2C8FEsJqbS3aJlUaZ36smlq9hZViJhzwmJjC3DbKMp/34EhdarwkMBxd9933x0uCly17VoiRD34wYIQRLd9Zz2RxnReet0ZVxTJ9s91Ju+9bmGM7aXfN3qbA//gMWV1nRMVJvB2qLzjdjAhite6AZfd36z2IN72XQMpivMW2i3Y7PErnvIdotnOaCF7nR3WyHNwySEbG5Cv2uyKYv308Pz4g6wiMUYXyGKBxObSVnv9CrQsip/Pj+sn9Ph6z++DJFUjnSMPo8MSDQSXghpl0kZ7IZiDpp4Rt5cW1DJmxvARqSTz7+R3ZzCQpBW8uQhlz/IeTAUYMmYgC0KrZnAeLA8a09nkIroq+imZVoBi+mPIEQ1OaoUHSqdsK9k0F7ajqsukJ0JE2ZZJvgntC5SuCQ7BhD6qbxGXayeUtqz8KDEsCzhC5mJSgDqGIlYJmmcLK29D5KImFG5WnNIdhi2wEqfFSyW9ZDXFYav1rpW9W5wyWJ6YzZ2ruh7uXs7z0Y2WGzpoRV8uYGNehwib0wGOSwKy2vMdeIanktSdJbgh2hBGjWwB+0QtDm74D2riMJ2jV4gLboloyssypfIDMrUtdJ2roe0dO9FcKV1+Kh1hUiq8SrszNhLnXSAxt/prB7jSNqb/Mp2R65ZNXh+7mlL0LG80IdENf1cwcYQ4vjnl8MuhplPO4V0771gZL+IHIPzgeX7lFnJgN50Xbbgn30h8ltd806vmYJSI3B1r0zifqO8OYFCZOr0Zsj2S0xTCIj/h4R1xzvRcFv8BUEsDBBQAAAAIAAAAIQCYiz4R/QEAAMMEAAAbAAAAYWdlbnQvc3RlcHMvY2VydGlmaWNhdGVzLnB5bVOxjtQwEO3zFVaqRAourowEDRUSoD0OqtXK8noni4VjB4/DIQH/ztixN8neTePEfvPmzfO4qgbvRibEMIfZgxBMj5PzgUlrXZBBO4vVglHOGFBph8uzKsD30hh5NpBR6FAoggQ/q4DczzboEbgCH/SglQyAJfOD/YbQsYORCrBjXw0eaDvzcA6/Qc3BeT7J4J3VJc2DcfJSUCOMZ/Dl7FP6K2c5UcjplvxEPc1YAMHcxLhBTA7D1QP+NB0VwRDzqqpSRiKyL2DhWZq+SsEoLjCQb9rqIESDYIaO4Xf33N8cOR4HUho6lpZTxz47C7RoK2aELW6xgI6SJSf2dvlo2Zt3KalPBWPEOlzEOl3+JlmEX3YW5jtwKZco2d9ESBlx2TaiSM2tkcXVPvtJpZJtfbZvo6uYEUMPOW/xFe+kx/BAU2bXjCQtyt8ovf91fu20WQu0dyw8yB/QtK841WTAZgb5Ga7aYnFsdwT2siUfcvNxlK22131DF6Dx8HAh0Vla2dlIibEOF0G1DU3BlSk91iukPh1rozGArU/cT5LExXfX1H3dHh9Oe2YE/ws8Eu2f+rBQPD1+rPv9SDfrZ9ux+rAUJVR+dk2Z+BfCWh4fSPtvV5RsydYZ8qzJGtq9OcuNx9da7i1T3mq07YuEQktZZGIhvr9s5cbJSG3J5f9QSwMEFAAAAAgAAAAhAGPiH15GBwAA3xUAABwAAABhZ2VudC9zdGVwcy9jb25maWd1cmF0aW9uLnB5lVhbb9s2FH73r2D5UglThXbAXgx4QNA6WIY0GZJ0Q2FoAi1RthBZUkiqrhHkv+/wTsuXLEEAy+S5X75z5MmkYt0G5Xk1iIHRPEf1pu+YQKRtO0FE3bV8MjFnot5QTV90TUMLdZuSZWGZPpOmIcuGJuhKUEZExzS52PV1u7JUF+1uos95x/MCZAg2FIKnbGilirSgTNRVXRBBuWWqasZFHtyclVDVjWfdslrQfLvumvNMTedMhMdXSLve0t504jsVxqM0tce8YGRjD0taNITR0l5+Md/tPf1JiwHCZe/7Vb5eEkQ4qmhb0DFZ2hPBurZ25EQUa2lnVa8SxGjTESd6QzdL6gR/Vd/snRGTk96J+ksfJegesj/wBJV1VVEWWtHzp8aRwzPQPjVzxjonVzQu+H/dzS/ndwn6e353dfk9QZw3m66k+ZKKLaWt4bDUJRFkSTgFvZCCuoVPLkhbLneGsNu2lOWBAfdSP6Qlb7utobFeySLwbnG+7VgJAgnPBf0pwDOThLz3l5bXx7It6YjGnRlfJpNJSStzHOl4T02kY/Thd6iQlk4nEwR/rhBmSBO60ohiRVBBEbBOGt464lQe8Km6l386NOmWtAL4LFWi+LSUurLiIRWe8aCJIk9l1MtEpz2jPYi0t6bq87Jmmso4Dk7otO7rg1QICrVac8GjGNGGU1MGijloR6sgzJhLULSfi8BPy9WVx5LoCGNHGTjgKjCO41PmyPYBidoalwROhQAU4yBlRbmIDD8kI8J1W3U4QVjXgHzaMgiC7ab3HGknBqYgFVvLZt6VtCUbyJ6tJaAvQH/uOmJUWKoxoEGnrlFlE0BjTB0KLxaqOWSLZh6RF4BlWQapM00zrlBIpZasqg7NZgj3rN4QtsMwFEp3ObQtRMPX1quVrYJNapHLZDT5BmI8yr/PnOeQ/VBSANO6l5FTbWFDkrowHSkO8DqsBBOd2Bt8kDwnFyehSpuTse3G6KmHTN5Q2ofxr6CSBMRehleGXM0ORRVGXf1ZX3PpISPtika/fgyshbQYhWm5g1KpC9sXI5cYhUHeuiOlLfqY/qZDykgN3ahHVoSN5WgNgwaaFvChrfkacijWFLV0i4pm4FA3aEcFPqxNHepXCvPNCFgMDNpI+PsQHSDlpNTwoKld2wP9wGXYjyDBMRyPjJ74ZMloP8aIZwcYtI7x3GPE4WxwWgzYKMiWQ1VCCEh7E9YFM+gssJ0DLR3itSwwmYJnbDTjqTEOvZvZFEBPWH64PgTHMBmSTet4sTBC2l1kNKU/SDMAhsVBsdodZpxnnwIPG69gNMZnaffHi3bTM+h1yWbg/yvV3saTo1iiGfRI0FzwbIIxW2zXRKhulw8JqnnOO9n3NlqgeCNHJwRR3WXxGJrH6AsDG9acfMm6RwpAZ7IWHa1sJ8z3jkzemUEa6NnDD6JAwjKArdIJiR33tAAcQstBKFwB+LA3sHUQiNRAUVfBAbCYUFl4OewvjyzWoKlboBO0pBBIOoXI6GULPv0k80uJNE6j0D5QGn51CiqDBjcbqo2h/tjbLjSrC6dityuR1zNejEQ3FGvTiHI3Ok05tE3dPkabmnPIZt49zh7YYPQZ6+XWq+N2EvzCYJnGnob7cK+WBr3IH4FuRxlOKgMV56vGxsUSO1xBUPmyLPaLWZ5G4erxbrx6BDyQZQpDsF3FBwnV6jRqw76jzXQrgz7Kf1AGK7DMp3RfmyoXMDlGnqX2BbYe5Y90h7Mp0qeSCGdn1vQXO+agv+riMQJuVZyJ7BXz1DXlqGBHPsi2khUFHxAFINerl3ylTDfyZQ+wFC4T42G6gm5U5i9AXaYA0SzewDsJC8alM/IrwtBTNnDYRpXBuO+4WDHKP9gIYAuaqSN1peSP4iREo0a+X8D2ZGQGJ0fEBrdecHC4J3pbt6WTKr8cFSgvQlny+54YKKS+njl69VXfHy46KsqvLuASdRvZb34BbOAdaFHWhViovF+0uyyD9Cy7rpH7YEM2y5Igs0iBKNXf+6vhKzv5GxfwNwxdPYxk87hfAByVZVtgcEWAb6TH2QKXBcdZcnJRjcNtFvoLqpnCdsmxn32qkl0FPjWQ0ueX2He/DvFJTB7twiVtjNxFKDNbhMqzPRbn9bNqXLW3qG6Hr4n56q0NBrW6egk91DT7FoW/1NiVwy4G8elXE1WA8sFubv7F0gT54AVTU85C0eanlOC1abNXyr7wjy4TflAcKVFNDHGTVOnTQNkusnfyD9/Pr+efH1Cl3nMT+KTyFyN0eXf7Vf7cZfaCFB4r1XJGK7q4RxX2YjBG1/PLB/Tn7dXNiC9k4ej2BnGlC2wqOgLIDPVrtQeMfFhC/QJfZExK0HtXHQhHi39x9kuM38cx6PZ2oH/+mN/NnRtX9+jm9gHdfLu+Rhc3X0B1D28CcmoraGHCUjzcfZuj66uvVw/oEzZwY+pFh3C8a9nf1qIqKOFUZnuKnjXL4mMG/y973z9lL7BS/QdQSwMEFAAAAAgAAAAhAKSW7xYHCQAAWx0AABgAAABhZ2VudC9zdGVwcy9kYXRhYmFzZXMucHmdWVtv28oRfvev2PJFJMoSOegFhXJSHEVmUqGKZEjKyQEEgViTK5kNRTIkZccV9N87M3vhRZTsxC+md2d3Zr65r29u4GdbZHsWBNtDdShEELB4n2dFxXiaZhWv4iwtFU2YJYkIacXj96EmHPMk4feJcNmkEgWvskKSR7ziYcLLUpSa1CxJiuo5j9Od3hylz4pRmZVBCFyq4hBWpVcc0ireC28bJ/VVtwIuKkTkFwUwlOc8T++WYcH3ejFSpN2jej8vvyV67w6+Xbb8ltC9LosjAcy3sYDvJEb9EnVMn0iyXZyWLsueUlEEdLzIEhEUB5BWfit1PUOizy4OaQoIEMObmw8L3w/Go9VoOv/42V+yd8yyrKU/9ccrlu+CEMADZh59pqFIgnsefhVpZOdx5LAPi/mnDlmShV/Lmy//9hc+K0RCxmS/sl/+8dd//o2NZrdsn0UC2AxGYSjK0v8eJocyfhRTODcggtl8xXYFTytAD/9+4nFVVhxE/7XJK82ebIf9hcVAWDzyhA3+zsoBSH9DP78Zu9sAxP9E+m5VHIRzQ0tsRC41BDoGP5EA28U5LTHwAFoEyOo/8LJ7XgpaQZDyrKx2hSiRWyS2oCo4TwjOYmvLD43NXZbTZdLO4FkB/al9eL1e4jrubmp/XgOjzQZYGQOiTwagNSj9rzbZUKpMkm45CAHMoziscNNFifGe44n2URTv20EUz3bH9g7tVw+iQPsEC3QiL9vaeELubbOCfAswZ1pNj5xtSPv4w2Ww4g24Y+CQXimhcCUXxxyKt7S7tlK+F9YG76/92Zt/mdX3azkkH6RUHNskHVUljUe81bc2qXN27jkWSWTIat8whCIBT7g5P0IRF5cZeL2I7K1FWB1JswFqNticLM2/1FBIg0kpGtcQrN5XIfIGhOcn9pyiKSAvKTu20iq27KUXG4D1S29OH/VXU4tAL9r6wyVhnEtSuiaoO+LCXWqnIX4h4EiBbrRuecZlF9RO5O1EZVt7sb+HsMm2lsPeYbzugn2WxhAx1uaH8YGbDQQNF0WtXuMGLwAZJlkJdF0OrsbAAOe8ymWyXKTGOOVV5ylkKRhClSkpWWCeWP84Pk8PvIKT1zW96m14A0KRgZ5pVTZ8SrnIufDKMMQb5FN5r2UOvC5OD8IsVsXzRYNhim2g1ZbApO2at/geirxidqspqMu4w3jJBH51chfJuUaxEW0A3Saqs4tVnb5wjTKdx/Mcq/HWOuKNpyE7EvHJkveF2T5PeJzaTeQwUJTlzZ0Fj8FsiqdtvWWW998MzilCx1F1rmUxqoYmoQ3roiTL66Zd+PorU281e8G2hYC2UabjlkVfURd+piZcrQc/4QaXXUBi3DFaL2KzLBVDU/QBqzOMyKBajIZFz12FcJMRSCs15B50n/vSdoz5SzCSiIJHUVB/KjO4NDCJ1ZZUWVKaCwvh0/rNZsjw9y86lT8ht4ZVdPMJyQwzhwtocEhrobBhJYfe7SkrIDwHg97ukx+qhzhiqv3MEmhaqVe2nNOLPaHseHRPaFTswk+72OWiZUoh86asclRzSrlaHXIoW+bURt76G7Hai+ohi1TruWXQY4VJ2QwWwlLLoy0qeWInJ4F8HYB9KMl6KUHCbrsDlGao9AGOPde3b4SaGxxKUdw/x5Etz2HSvkyDIlyYINCGgeJtOZ2gZ4CU3euFwE8i5LKjLRFylas5TajUzSft0u02tdm140bX+u2URm3sUFmqnclUCpTmk578BFUcwGz2M64a5bwn2QC1u2WpvHZ6qrDsbrRcfpkvbtlRjYY2zZ2eBsPGm9Z4+8ZxILYhNZAbgObEH3tXmPF02tB7pImn3LpTqqUqkDgSUcnm64jHTig7JdodJCvoZLbWaLryF2wxn/rsWE+xNlI7JwZjxmR21OroEiUSLQbM/rUodfxdkiaE/qgSTYFIhvHCH638nxZC48TTiASS6O55FT5AN1WD63blVJhfFBeSQm3KbHsm91XsXkbNCN0r1kWpKv5V4JFaNNNKvlq42idnn6dTqzF/1LXSZfQEkWp/Dx94uhMyct1GfJzBegnQ7t2S667IDrmKsbNBQPu8JEKsbMmYFpy2/+lkfgk4HkWtWKgydqR7JGAfF6PZqoWVZHJiq3kPhJbJRo3J6Epd/emyChVQ6nwlNwNNdM97c7NukGQ9JYGbs1tD4r4aqPoBOoFlxQjlGbHGo6XPuCcvFVijZuwNW+GvwYD5U9i9Irk56DB/dntNARa5VlOYP4M0TVJoE8T3PMkiYZsGRM4+YeJ2CAEGfkgqexANXKkLwudA62e1DHWtKjVMJSWqAT4btJs1aZQ+b0wdutZZ99QjcjUww/nkWa8QjRqZ+/L0S9m5ngjPMvTtaDV6j+buySjzLzPIN80NEgQSIT4w8qQGw2llRJJJpjz2J/V2dlHEXfx4JiDFMR1rJr6XRe1EtZK2Dms15OMZNTWp6b4xfJtBv7+DvGDPxgyg0pllOWgffdlFC6FIffrzJGH3B7AxxIW0PyKx8H+f/8dno+mUzWdXEaGwu/v8fjoZN4qB1Jee9pTmzTFeiS63TCo+U+FCU3KU50448acirFCLPs+TWXk8n80w7bygRsekSrSGTTue2A1LmQarQmU9Sd0IN1mf5HJdnFBzudadd03XFh5kKzgZfw6m8/EIi7JuBuXR9QCIlHyDjWoD1ZaVF9kj6AVRTS9jQGm1ukLFDRis/E93UwxVmAJzHPvfQFodz28ns4/nHEUaZlGc7pAfk2IFd4v575NbjGRNpZkPNpro/Cb5YgSxDqKdLBNB3beh8zTYKUEv9eI0TF1LfuI7cCzxEUFlQP04/roJDI5fmsDMzZZsfgAyfO+QQpExIAPYdfAYet3qNYMCTtb77eTcChzswNBx3vvQAr9lS38lTQC8eBE+BDmvHnDYO9wncfiWqTTt/7HyZ8sJBMvkA02L/h+T5WrZig3D3jnBufmnT5OVdS1mVXGopT6azxNKb0LWdIcm6JqvdM1h7TVe8YP/fOl7mqpxrP8vcza7tZ+RwDx4AvvN+gzP8yTWL96UCXDVHMTiRQsxNMlV70u9UsUmveTD+f8BUEsDBBQAAAAIAAAAIQC/PXi5hgMAABYJAAAWAAAAYWdlbnQvc3RlcHMvbGVhdmluZy5wea1WTW/bOBC961cMdKnUVYUu9lIoSIE2NXaLInaRBAWKIhBoaWQTkUiXpDZrBP7vO/yy3Cppe6hgyORwOJx57w3tJAlPp+QAdd2NZlRY18CHnVQGmBDSMMOl0EkSbIYP6P0b2ffYuNWSrZu46YL1PVv3WMAl2+242Hhvs7fj6PRG7MOpWuq6oRBGjY3RpRqFPaHs5dH3g5D3YqGUVAWQOewrS/wPm9FIVe6YUVLw6E/TZmtjdnwTfQcc1qiix6WbJclydbOAc0htDlsmWvkvqjRJrhcXq+W7a1r589XL8mWSXPyzuPjwcfV+eVNPa69o4fLN1d/vlzT5y/ktV29X7z7T9CFVqCk1pDSGgSKnFaQd6zWmB4t30zOt4Qq7UWObTQXmVQL07GiVvFrsYI0bLjKffhUSz+HFa1hKgZUjz+5okUIqbOls71tGS5aHkB6j43owZNHPu2mie9TkFZZLbwhBeAckiOBU9sha7RO2j2Jc47Gm1Gy5hgi7dvvMFmGn+MDUPj0GDMF2zG57MtrHSLEG7wlZyLAxvTflBem1hXs59q07rpXAzRkQE+OANISOK23CyREF/bWfICi/jqj2WZdeL25cYjigMLUVpBwNofLsYS6Fg352BpM5xEfR1veKG9SBvIJEYbXdkxScwu0ry+EPiHHyQPlsa+S9sGVhBS0V/YUaprBtdPuIGk47IPuO75k8cpsZFSva9b5u+lEbaoIKvJYLsD1SuYMPvjJqwSy9Z0pQO6cFpMfGobEjPcQAw+7QEg8DNQL4isjp+XMbLBbbccH1dlaokXcoKuJAPV7e41qe1+b87Xknkm73gg28ifjk5QZNZsvMQSp4OJxIHd1a6rJJczg/D4lNMkW6MUXcccrr65P9nvcC6JKgcsDfGk9qnZRqpLyzLwJbbEgvc1g9nMA2jAugDyOUrVjPwKg9SNGggz3N54IIOBDtnttJlxZmy6Irt/K1Hn6BdjumlgxTt+3cvSPLDaOE+h9cYwFAdyFTNT/ldUbihKbF59v+iVlwXffYmZnYfIxH+2otZR/SCyryzpNmTtXiLiB79cylY1d+RR5THT8CXMi1bPewZTo0EKFPsiHkbPifCiao4im0JmG7+rPTfp37P0Xnb7mEnCC9TO3Y3ZGfFldvr6v478ITFv90fCnLsnCut7fud9j9flIk903IebjI4Adk8dokix8ckv8BUEsDBBQAAAAIAAAAIQAq6X7kyAQAAKMLAAAVAAAAYWdlbnQvc3RlcHMvbG9naW5zLnB5nVZtb+JGEP7Or5jbL9gqsXpXqR+IchUN7pWWlwg43VUUWY69hr0Ym1uvk0bI//1mdr0GE5IPtQSyd+flmZlnZrfTMU8i8x0EQVKqUvIgALHb51JBmGW5CpXIs6LTqdckN9JRnqY80nteeB9ZlZHiMlS57MEk3O9FtqmNF3kRRCirZBmpwpNlpsSOe4lIeWF1hzxKQ8ljX8pc1nqeZ3eLSIY7uxjXoueqdn9ffE/t3h2+90DEHF0mgiO0VBDKtNMJ/vbvlnADHzAHwWTwNZgOJj5+//oLLUx9f+gP8ZMxtvDH/u0S3sMf89kE9psgClWY5hsPXwvMURBiLh6FeoYvf/pzH8qCZ+GOo/IBpURWdT5PR7MpDMZjeNPWNuZ7nsUwWEAMf81G0zMBmVPGcFcCmpNeLmJ0EnuSJ/n9NxF3jH+9gDkpCr3fbRsJS7UVcbffP1mWfKPlYTAdol300w4AxqPJCFFjMogyMU/gKcwUjx1bjH5Thh4QzD7EIlIrrHkP8G/twtXHs6V+TUDARyRay9tw5TDts2AuvMP0xyG6YX0tRY916EVbHj0EmGtJWB1SdxspyZHNGRxodcVIgK37J7r4R5QIU8dI7DH4p1zGwQN/Zmu30oaSvMzi80AoKXZbApWfg8jAYVd7yR9FXhasB+wq4/8pemHuETph7YF1hYaMbxuC8Q0/GaM9uITM7jY2MXEGQ4i8wY6FpiLeNiwcsu3qvdayNeqeoKMHu1SJrDyar2lwKXHa9CkO8i6xrcs03YUq2joyYQdc4EUU7k2BVl0y2MUEO8G/8eHw/kNVub9hnmjZBUxoyjPHfHyEpivbIGUoCt4eGE7CFhyxKcAswYGgVVS4JOGyAD0X1JY3YejU1uSoEb2T1TVE2zDbcMgz/CVaQz3l7BikJsSKFNavJKVJbOeEhVqtbhvjAiuAg6lfjyfTL5ph1FV9Oz6PpOvBI5d6gBUXdnVv2eG7UuUew2o2bZsRHoxI6q7WZSX+6hekb2Ned+LbRWwVz9bOtIRuVnRAYXhYisJBbCbRRoAmZbZBicC86TyYDLjk2hjgKRa4wFHgNo1mgRY41WnskNwJeYl+JEEcRClj/IzbklOf0ERvxFHU5ER7TNjt3B8sfZjPxj4cjqeGYSROwdmn0fSatcx+y9HIDep+mg+my5aWSRYsZxdsXeNpsPTnr7pa+EvDUprB5siq7Z35fxY8jdF9HZ6enabAFZH4yPQKS5Ww330KAQ5GvIID4a/gdjbBAc/O21mfu54mAnKWqmrYf8JHPbJpUQ+7s3liwWEtj3OvQaVBalRv5+JusFh8mc2Hx0wYXBbDCTDXrUwQZWYOKMxfTRlT6CtDsZfEsgotTjVRGuuXg1PhA9fDoolQD5z/GeP083jMXkW36l/pe8u6f14qaiTve8nls1NfXjw0gKVzNCVubOq0v9fqFMt836KQRj6cz+5eA87quXbazy/mmh5QyIFVfezr2Zg/FVicE9gNInvhOl5ELlyWzF1IXrom0Q0n2PHdPc2zHV2VkMP6k85cujUdiZ6w+tLWNoGk1leL+2cROzvCwUXsvmxGfWFq1pIurd6Yduvi7g3u/wOODgTP1kRsXOO6dT6g/NPq57UuOL5SvSk7VecHUEsDBBQAAAAIAAAAIQDvpixh+gYAAO8RAAAYAAAAYWdlbnQvc3RlcHMvb3duZXJfc3FsLnB5jVhtc5tGEP7Or7jyRdAQxvY0mY46ykSxcaOpLLsWbpqRNQyGw74GAT5Ofomq/97de0EgyW74YMHe3r4+u7dny8In4+WCRFG2FEtOo4iwRVVyQeKiKEUsWFnUlqVpd3F9l7Mb8ynuOI1TVtw2BLagSl5S5jlN5G4/vkmM0OM4z+ObnHpkJCiPRckVexqLOMnjuqa1YW1IikM8V6DILA6LZ214XdZRAloEXyai9vmyQCP8vGx4H0ue1v/DXFaGe1KKr1Ro4b6fUrCB09Qsn+hvs17V97lZu4B3j0zv84DzknskZ+gjkECPZUWT8zCYkgGx0Yr4lhbCtqxpcHw+OUHy+4MDyxpeXIxHx8NwdD7RnG8l51sQbVtfhqMQyEc+cJ6OLqdhdDG8mgYeGZ9Pfg/MJ3AcHvgHHnn/ywFyWpYMI7lcFgWE0FEeun2LwFNhgC3rYxNtBxz7TotByJfU1TvBpT4wIT/y3cQ17RMIoqQI+iQ2XzWF+KZ1n7BCSMKypnyzjOowH4oiSR8rXlaUi2cln2YkZbe0Fk5N88wlbz8gqzIWH04BpoVBol/fxUfv3kteHy3xaZGUKXVc17+jT1qSC8aj4Me4EDR1TE77TTa9ll8pS8QMVHoIsrk0APwn/wIyCtpXNrOMQHE0m2Y2pme+YyTukDRe5hTSUoCBjnzPSq6IrCDGHB8JNcrGl5ldxAtqz8lg0NJTPhaU23O3CS1IbfYn8AewwuLcURKQAaVE3+gzbDKi/VsqHBsqhBW17aICGzTQ1CY0r2lHu9XyBqLgbCxR6952DDYEpQWIkcaEDbWh0O560nbvFdMNULTpJoNQSVFRPjogto8GeaSSr1h6MlWmrWAG533Z30zGkNO/X1L+7GT2NBgHxyE5JKeX52ekuo0SMBtC4sNrDW0viqF5PTDxTL58Di4D9Ao9hnCvdFmjDb5x1l2T4eSExFWVs0Q2zUiz91atml73bLeFkphBuE1Z2nFBaMxzBkmFNliDDFJmhAmovz/HCHiJOVqkkCkFgLiOJCCc2kRC0Z8ZzVOS2RAtuXclTZW1MOsfHs3XCLtV2/61rcpzE6LGysw+vgyGYUCmx5+DsyEZnRLoZCT4ezQNp2Sl2tr6N3t3Qzj8NA5e4PdlqKCvNpAiMmAXl6Oz4eVX8kfw1duItImqc9lspLjJ1XjskVgdOZCwRSW+NwvkJDgdXo3Ddl4RNa7bMXM0mQaXIRlNwvNX7PK0bpf8NRxfQQd3XkCAtwUNGW937bbdgLYOFXAKeAg3Glxyck6uLk5kkIPQ+Dog9CnJl5Bu3eWkv4Mdp5T8buYBKfSF1AOmuqkHGGFd2brE2qDaX2O6EerKKit5yoNhbcxgDdEFlHSECSqXYiCV6lawhmawiUpeJt8atnedJZbmNNLV0LActDkSyBZoAbGFmjei5I6CPDh/KH+I8y2Bml2eElB1g6vw9NfWemZvl/CgU7+a1VWu3y8hzCl4jq7J04fTRflAK04z9uTY18uMZpntArnK44QC5Rq6IPyF3xa1h8ReT1c15MKpZEU3bSrorZSudY9cX9/SJ5pcF8fnZ2ejELa2s+mZfCiyjjd5Q96pnjtAqmq+psVKkvkwjVaXgbOV+s3hqPtr6zT84f6qhgrVV0uWdiEtyojTWzWK9Larsud2+qc6l1br9im14uXj7GDeJ/h7ONcn7SN2vH0Gble5sndbr+2umzEqCvlzMw1BpCKAGhNRJGcQGfWdqvFwBv3Wb6bf2Uwy4NLc6x5Z81aFGT/lcCPFyLcUFvUrxUFT4Q/HzVrmZu7A+Wrb3e0RWqB3RXJoHRBFwo8urzxiYB2nx64QNfDDUjP5+6F8c0TM4bwfKDZAMM4BUAtmjtwnxoceweVw1oQSod+Mfd0gCIw6aT2Y2JTWCWcS8JjgjafOVsyky25XQGMPBhQzDX47LYkbq6EP00qQQP6gLuiYMvRdgZ2UyFuHI7/c/eGVVw8IUSnKgiXtODwycccKAygzUWd5GQsZmZuyzHXt7QT1nxJ2LuInR14B9GbX3S4aLNjOPgZ3kpw9UDksK6R/ojVL6StY/3FUg7t6dHsJ3zJtGpTbnnFG6/ZgjiWIInXlbzirGFpbh1UGTfO23EjA5ldL9tVhEh+IEB7GLQvlwNsZCRpm6JCSn6kZDt2H+3UqiYhS8pOs4Q1NI+BgC7JaaXOvME9K804EZm0z5g2rXGyMVqw7VntY93tNl2YDuB1pooIxWrwNZPKBtDjeKLXunlrZay3YtwDXO1dajyCiO1de5cvP5KiF7f152RGP8NmMzF4Lfx23MVPtZODte8uL7gSf2WZYX5nEdkevWrA8x0Ko7Z0A+3saihJv/qHgbNg2u/XAh/+MkMtpGxoNBZyeza3/AFBLAwQUAAAACAAAACEA1IwHZJcDAABNCwAAGwAAAGFnZW50L3N0ZXBzL3BhdHJvbmlfZmlsZS5weZVWS5ObOBC+8ytUugwkDIccqZqtpCrJeSq1N0JRMsgebUBiJZHE6/V/39bTwICTnYPH6u6vH5+6W06SoxQDaprjpCdJmwaxYRRSI8K50EQzwVWSeFkrxnP4/pcS3GE7oknbE6WoCuAochYj0S89OwTtMxydQp9Hxk9B/oGfEycvio4CXtIu6D76c9DTn7SdtJBBP56alwNBRKEj5S0NZgMdDjQaPYuI131M9vnLp8+fviRJ8j6mnYLVP5Q//SknmiVWBFkr9UPITpVgiuBPTSOVk6KyREpLK5J07FlrWZsLfzDezc9Kk5E5QZJ09IhCtc0YgqRBVMbSM/T4xyIL5wyujd/EqZUu0nsKrooWPijXjPQpHoXSJ0jlMYTEWR6xszq20TODHQem5j2s0e3ALDU7GRMtBWevgJknUVLe0SWJmv7UludN7lrBj+yEnmwvF70gHpFZbS9OjIPSWVWRsL97XFeYTPrFJOY4wPVvX4Z1W+EoMM5iRfX2FXjMTLSPsrxHgDnt2zqyQ4H+vFXdawevSFeqH0RHV5TD/2WjgiBd0/0rbleVFyeqU+zj4dzPbxYy8m3SuLI25ihHo4AjLAP4Flvidms5khNEH2jTMVnabZUjH85WBk3hY5oSO9bqCqS52V+1WQ7Jqr3M2oSFRkfzJSZU+ESzmXGFORkorgEEORbmsNB+m2CbcaqpMqwYtRpJuwRYyR0U2DVsjBA2Jgvj5VWAlNNWN6TrQKYs6ogvBvgChtfy0pgdmnr0ww39UFcPPVOa8oc6u+JFjFmn/d8AHrrlnR0RbvsJhBIjGN1INCB4dziXsfNDHgchNNwcGU0mXWvp8cZN8GQSWnuqYhw395Z2sLtI0dMKm7E2ouYbPeO6RE7qb/YIb5YRLDI0AnW1vrRo3KNlHYKHEn0n/UTRv+gSm74M/Xi1/sAq91bgdesm3cysBitHl2tWME0HlWbXO12wHkiTWSRztspKSDEUDwdLy83XY1TVObotlPI2hEV0db2tqcXwb0eYv0a/DjKzztGbNzfCHUnzcJahZS52o+6lYR+238nAGG4Ht/7nce9djPvVYy+ksr97Cjg2PeM0ne2wDCLdx9d747l18/PK7z7U0S7bJ8JGus5fCJeFX+ZENeaJ8ONfrpbt9hNjn5duGkblYTlMhUnu6R3scVgmZi6V+22H3iL8lWMfza0at1dWb9jMv9MXciRSM0NLikucVe/q5D9QSwMEFAAAAAgAAAAhAN+KX0lEBwAAdRMAABoAAABhZ2VudC9zdGVwcy9wb29sZXJfcm9sZS5weaVYWW/bSBJ+16+oJQKIBBQieVXGARSJTrQri4aOnQkMg2iTTYsIRXKaVDyGVv99q/ogm7Ic72D1IJFd1dV1fHW0BgP6pKLcQxSlh+YgeBRBtq9K0QArirJhTVYW9WCg15pszxV/XOY5jyXVZw+x2TRlec4ecj6CecMFa0qh5ddlHcXI3IhD3NS+OBQky8/LR7MVH99gLSvDuyyb77zRon3fLNexYHuzmPA4Z4InhjjT74a+5/sHLgz1Rr4ZWsUaURZZxKrMMKzRF4e6Zaj/zA3lFp9HkCUc9UwzLkaQZ2R8rpkT1rAHVvPabJhIv43Qh/sqZxk+ZXWZs4YnI6jRZTyJfnIhZaHrv4WLGVzBxw8f/A8Urmg9/RbcTHDJIU9VZZlz4QyiL+HsOy66A8CPsw4WwXQDwhdlXrA9BkQ+Vqyun0qRwPUqvIHqMYpROfS8j4/s0OyyBCZrEPD7t2AVdLtR7ruPMFnO1FLMCtyTFXJlGepj6kOF/uwtCV7lWSxB5Ci9JN2VxJ8szxIKbg7zNSy3iwWEKzgnfba1LMon1/NsURZxx+rI+DqqRPYzy/kjx7PKDB1rMcYHITBYLbPrjWA4DZdL9NgQpXvoZcRKXcOtdO4Kv8a4RqcmPMVcyYqsiSK35nmKYczL+Me4hf7d3f0I0rxkzT26TUJ3X2IqIZ5iD95/RvAWKA70h2T4kZSB7PL3jFZnRczHSiT8R25HTvqxVYrx+FYlhe2xRjWhisA71iC2tBhos+iTpZqPIsDhHwgw9OKeiWcHSgFoQks/FEVWPHZGnClr1LPJgmN5KdqlNjuvtLJtvrqerZFZ9RXOMVPO/HdBtkzOVi69uUZMJztFkxKOFSOrCJ6AaBYcy06MqGnZR1LWSNu2Z89RvGPFI/f65yOoXCcr0tIZoc9UQo5s6T2TbEehOeTXCyaxrOa6zrlOs+Og5A5xA3+CNo+fWNbUoFKFY9V41nyAOQo79hOPaBzPAkpnhMZKkqUpFpoxPOBGCQ16GNsak4qG7e/HHK5ZXncEzGHktWBvBbwvjzhf+kvin6NEm9DX9gne93b9BlREx2/r9gt7NP9GHDDtBuTKl3AZt01GAWese0Pnc7tMkJuxVMgf6XfTMu+w9d2r3JTHY6w5to0LqWCwM7BTyo93PP4RHXAT1W73bJ/yNqX4qIPR1bn0O4f2OvcjSyx+UY9jufuC2QiKfvBn514d0fYwCvdZW3PJPYoNIybrDdmCSdiyjHv57P95QHC7qTNdBZNNAKtwEcCxa7ouyfBOsAi/zpdwO1mvfw9XMzjqVuzK0cA3wl2jr+ednA5+zxnPE0gdtBS7sVLrSN8n1XJ4jspaCSRLohS8Zw16vW7ljjo77kjAvee9Ys9ksQlWr5rzfxpS86aLcZm+tEgaUxYFjnIYpWOH9vLp7sO9LJKCsrDoK62nC2ygcjq4MEyY3qonibfbdGugsnwEsmtbbVlZd5LfWA8FZejxl3r+DTUdTwlOGWqDeZxkcUNpSK1TUB8/ajp1DWManuZyFu9MrkgqLRClTRFr/Euhx45c0hALGjpwNDeamRDd3Z54NE8n7C8RTsSY5pVrFkcmq2XRsdW0wuwZujJVedVMoq5ZVBXuxQljkD6hY/TjizKnTrG6SVvV1NhLhc1qK1a4oul2tQqWGx/diPkkgXDVQwUVy+S5XZMjr+d1pto5lrOikePF3S8xEt0uJstNMLOE3HfNBC8hnJGQFP1t3jCPGKb9ju8ZHPU0fsJI4nSm8kufjYee0CcJd8hYo5DsXI5zFnHlG7ctPdTwyfnvDxWkhyI2I0oHgKNWRyJBFcWe485rifad8pllrR0MO4CvKZhjSVEVBEzhaEq4jNDU+bpC74JOYgiXMJtsJl8m636xa5U5wSa8UAZpgBkYeLy443y8lNiVKGO6ylTwzxAbQp9I+VdXDJs8chSkVkGXBJRc+bixJasopY4uYoVf1JW+Dg3byA/VPcRsJBpF7lANzy8oDw2O067krAXeBbCqHCkop1MnouYxZl7vhkPL5VOBHf9KqaBeXtBc7Q+y5IJHyJW1udi11zpzF6JpwWvtvXCzUoC3C7ZCAVbqQt2whtv15Gsw9C7tNhi+uL/S+4M/gul2Ewx7Fzy6S74tbFgdHvCmObwoDNFj0rwFT9vD+k565MoVD89Z4hpXe5fc2WFIg+MSNF65qb5+0G+fexFRd1Gd3rIMOc6XACecT4PZKrwF/VfA/BqCP+brzdqqR9PJejqZBZ8GerNmbRlawvV2Od3MMQdakq/w66r/DcLtBlAXaVy3IqeKBBr+V+PBKthsV8s1rINNeC3nYpGg5ejyr1uEBNB9bI15jzPOGqOymm++wyy4ni9x8sE9OHYzEe+iijU7ysHWUfLW3vB9RXn6jlLlXZcy6v3TYBX8O/xXABP6+2D5hjU6krfbL4v59NNAVScJW9p77iJZjDRKDbOG1f9yVG/3NLy5mW8wfIP/AlBLAwQUAAAACAAAACEAnPS2P9UDAAAMCgAAGAAAAGFnZW50L3N0ZXBzL3JlYWRfb25seS5wea1WbZObNhD+zq/YMskAGZfpZ2fcGeLjzm6JSTC+S6cvjA7LNg1GRMiXZBj627MSwoazL9fO1B8A7UrP6nl2tbJh4G/D2R6SZHMQB06TBLJ9ybgAUhRMEJGxotJzXLesPuWdP88E5SSXCMndLIQJmKZp3M3jGXzeMfCWYBsASz/wpzEwl2VraWOfC8pHOOYsL8ieHm2JHI2AdxM5JWs5k/dntkY1FbGvo/AtlNskJYLkbOviJ86llcIcPeXhcDfzI7+3hQnUagsNeIurXkC0twFbxyKM20XVoaTccCTdZDmd+W8RtWWv2fYibxjfE2Fb9QPl9w2slt6ND+EC2nXwcg61YA2+rREUblGVWoYTUecST+moSpIqVYqRVNxoadkKRfHBTbXvMDpho9EqD/d5llqOonXy/PAPWH8huKXsdZXu6J4kWdUoprH3JvD/NVE9AZmqdUjQfYpr6nKan9M2LtBOc1KpJKbwSzhffFcUGbtQ1TQ5hVDuvlzKM1RLklfmj1mxBoxiWxx3bJXy8SAfe/nYyMfyOREFuc/pUcPAi/3oWQm9QM668q+9VRDDu2h+Ow/8G9T+GhMZhUpN0Dq/rHqiDg5Stt2JhBWXRLVvvWCFeLZVSBKPihI5jTrOj9KoXcuha+m/X/mLqfQ6UvqcYGcAW8p32ofTV73G1pI04H+YL+NBn7iQ8zXdkEMuEpLmEnw9ONhopF/KnK2pvXblTKyQNFe7IIjaRus8sgUMstw5ToUzgZ8GHnb/t/haSrsi5UpO47GZ7gg31UTibjkpBJVTWqF1Y0BJot/QuDFr2R6bumsVzR/FajFH2bwgqPWpGtpUlTSIcRN5i1geuRq5AJgy5eYYTGU3R61RMGmKw24spZUWbFed6XiStb2v4I5UifaXPHvIcrqldtd81fnpKsRyjiF1UT8B17rP0VKN1uZawTVGMuu65/PV0Mt2jd9Nm2ed5fNM6AQdN5LoVFq1KsrG0qmK/NvwV/+Czq1jKLTc02OpL+kseXUnGvc6MVWLwC9Tn4mJqVQ1nXNRz9aqdjRY2yokFzd4AWOxwj6rqqzY2qq8x1AJ3h19NXDgx5/le2yocJzibV9A8ulA+Vdb38pdonThORpZ6fofcfmhsL8P3qFz+sA+0v8PXmfziN+fdo6PXYnxdTWGdZaK35UBH3+ewvajqjPdJUYBTvS/oHbkdNBHcztE+6tXKs5xU5KA2tgjlr1wG/MqhBcVq17gXTANPKzxCv+Q0T0tBAj6RbyGN/4N3k/yWjh50FAr5AaCMHyHTdafruLe2tfg47mQvvZLhTCNb1BLAwQUAAAACAAAACEAszGzMHwGAAC8DwAAFQAAAGFnZW50L3N0ZXBzL3JlaW5pdC5wea1XW2/bNhR+96/g9DKpcLxsw/ZgzMPS1G2Dpk6RuMMKwxBoiYq5SqJK0k1dN/993yEpWU7cYsCWh5iXw3O+cz8aDHp/hVYVS9NiYzdapCmTVaO0ZbyuleVWqtoMBuFMmXZlNqtGq0yY7sTKSnhemSpLkbmXI77KWobnvCz5qhRD9po3jaxvPXXOLc9KbowwLWV35Cnslqjby7N6GzAbZdIMQqzeZNaM9KYmDCPuRXf0fvvNJ6Xq2L+q1V091VrpIcPxYPD0+urVdMYmDAw+i9oIG++iTHOzFnk0ZBF41IBHS2M5OBRclri6T2Db6Z/T63d4+/Ovp6ej08Hg8urFBfHavRfbMSuiNy9oNdo0jdBxch+xQmmGEyZrFkcNTHCntBNjTFmpXISlVspmQtuw7S3xuD3UJa2yNTwpynQl6zzgvIWx68yxS+4Dpi8AFW2M0DWvRDRmgPb2Znp9jIO7PH95NptNL59ezJ5dzF5E9xRJzmdspuyN1YJXoI335kzGA4Y/0gmkf+x97F9dC1lLO+6i0tGqfMzgK7cJbh13DqXDUvBc6BRCxl18LRbLIb1aOgqzNVZUqcy/RhBYHBLgdggf2D4hADzgMVO18Hd3OH5wWZSK2yV87SLMZYcjzUXBoLFNtTAIuNiIshiyrNwApx6zXGbWi0egLxN28rsTM95bxWG55RJRPAzoIQUGN6pOw0Uc+AE+2I9gyKSlTVXR3iYdP1kwZHvLFrmf+4fB6CNpADcTtY0j7RwleSk/UzQ6MlI/hgQX7sHRD6ACYmTXwqmOCtEgxA0QwfMW4QWJbK02GtQq+gqqQ7YgNkO8FVIb8HYwOl8TFnfSOTeGSWO/W0RrZWy0TJyHu0PKfhwmB1ICAhLGkJnu97tJEHsI6FDXwivreH9vQhQymcOEspDw2M7z+E7fkyFICD0IjsGLHcnCbXQgRJRA1NcMkR8nBKlVw6Xv8lvQesjYmhv294Y8Aifcomr1bX/U7ppLIw5znHSFDqh+db7aslwJr5BxFEPGEZy+NKqCSWsorxHnuSNai7IZuoCTtrUEwkOK3Msfs13AcR/tfXMQnHgivhWX+2co6HF0x/W+YAcdaLOHTN2GF/DDHvqYOR0rUa1wjFUfI3O9hTTzZo3aXJsceuUx/piaBFWE4+n7sBwMu5LoCgN+x74meFyUCDsK9KqT6IjjanSLtkX9yaLkJ67LVNRjghx/HZgA/WKJvrAvjmxypHb4N06M1wsRc8Cu4WgnUa8aaIEJo0bz4FarWpIVHU2IOrwP4qRxNY8yjkKFHAOsAd5jfohnLXzstA54wHAycYZ79BIhRxTG04cAdlYkvch2MJizFu2HYb/HMpLIaoMEpDoBihZqKCrOXcGSoOiFW0vYihx95OVGgNNjjFBKkYZdfnkuxicN97UUNdQPHgYpXRZ3fMvu1KbMSb2PAlQGUksRcHfmCUE8Rv1E9RN57JQ4om+Hs6ewv4RpMQ0JDIpIGi2aUmb8iNOLaOeFLU6XruKtBD3wZx2elYBs8Z/w4DJMbGQe9/4354ZjkLw8B+lB1WJCktHbyoQuRU+Au0DRth5w66Goy2GnPRWl1Fd6u40xNKW51C4Ph4w6T1hSvxlTB3JzJhW6MBb7dKexo5fkofd/5FrShOFi1A1uCwx8S5/lLoaSdoQcMrcngzj+fVOFCdMx8OEp6o8SSVkBNbGO3pzNX2LQU2YUbnxOu2PUygjNM7o8T88uL2kcPKczzIRXGAnP5+n84vX06u2cbn7xNy+vbmhL6rv9m6tr2hNqsgO4PXnS6eYRZaqqyPgTtiBPeTPe/9CYD26sPfnrw5mbeU/8FL63/QTDvZuTTzL6f/FsOptfPH+X3ry7mU9fR35gs3q7D4icis2k901DHwZxAIDZjDfu00htbLOxkznYY/IQn7olZjvcTX46HZIdJz1b4vFaZO8nz3lphC+T4lMmGsviq5vwldETO/ecpp8aqUWeMHRnQUS92D3WflEievrDchjXXW9kVrF9t0crxaeUiB3LZJSmlB1pir7qGxjV3DYTySQjH+AZvhP2AGCVpkSTojCJHZWx4K3xo2UTJyMDILaUNVUzquALgldBO35LDWlx8uPy/9Kmw9KOBiEjW1gw5ahB85b0Oo6+RAlSvQUakvZRYzs6gh8ehaYbpNWIhDiu/k1TJcuGXqxVieboymfoWa7UHHZqd91+YCJJdvio/AdQSwMEFAAAAAgAAAAhAFv4WArIAwAACQsAABcAAABhZ2VudC9zdGVwcy9yZXN0YXJ0cy5webVVTY/bNhC9+1cwOgQS4AiLHoU6QNBuL0mKtrvoRRAEWhpvlVCkStLdGEH+e2f4pQ+7CBKgvljiDN/MvHkz2u0Wv5NWI2vb09meNbQtG8ZJacu4lMpyOyhpdrtwZocRvH+nhIDOWUt+7OKln7gQ/CiCk71Mg3yKtjfyEoIZZdoOb1p97qwp9VkScClU8sXH4FuW8Am6s1W6nLjVSg7RR4OxXNt2AtljmOg+wngEHZ3eu7doCwgtnxLKA9Z4xgof7h8f393/zA7sh7vyzhHTCW4MewBrBfQVHjD89XBCsgY52LbNDYjTnnVCdR+rVHtdN3t2EorbBtFcZaNCLjFwV7BXr9mvSkLlwOhHGGXrMNDd/a9tJ6WfwObFHD+ckHUBuEE0ALJi6vgB24TA5LP1GGQHaHL1zrV1WEeqzbNpKiYGY+t+6GyNbdtTM5vGBT8qJVbBQSJm/fkjXCoGvPurpFzxraC8GT6wQbI8k3yEbM8yrYT7x2Za9xD62cb+auBGyaz44u4TIgGExJoUeDj52C8OSwKSeU3MfkPB8sy1AOmOtzTgYEjWEi0o1TxELnBC+vUV9moF+/rAgqqSmP7wNZn/WU3GaxYvBPXmDrX4SpurMC7IhJuKKkzHLZEh3ZhFcCxDz27T7TKYZbx08dymox6QJu0S9xmV8WRxL/A/+4SDPPrOrurs/DCFZIw7oM5QuBa1zKesqbO+M/Q3KWOfUHh/C/fGNYrUInbWFGuhLSpbC4LqiSd7l0DBDinVSfUlCf+bicKFmGeDPCk3MkFFi2fas7/55B9+f0cDMgne0TwRLFrNweC6w2wdJy8dJ+vmFcW2N6v9mscSPH8z26iqHUlqWfntfeH5qCg2nfr9gQ+V/xC5OoH3vrm1m/QbI08NSHvFrw9HcebvZn4lYO6yP16+HenFFiko/Wr+q+2GyDJ38swH1w7UnWccK8wpTO13XlOsckmJYpyw64xzD+rxTVGn1ieFsMkrkFXfBWaLmO/sTZLMKf2YlaKzSz7yKW+Fegbs4H72Rw1clUXpz5FSEbuFSwBHM0WPoUAYIFK8PLb8ffWTErpoIfXQ98l/KIrvl0aqy2MjeIZ5SUw5axxhmGl+HY9wMFHgI3l+j57ipKQGxrW7JuHmmNwiqwrlOLB5H7ro//UVJQF8/rLkofYmVxD1dh8QqbCAXQ4WRoMfOJoFdCET5djEgoKScu+/LWjTVKsvVyIbpA2XUWDw3P7DxdmNyo8rkxJ9MjkI+NTBZFn+Fi73WisM+HiZIDz+SZ7u+VrVv3BU5+5fUEsDBBQAAAAIAAAAIQBew6TS1gEAAF8DAAAZAAAAYWdlbnQvc3RlcHMvcm9sZV9ydWxlcy5weYVSzWrcMBC+6ykGU1hvWYe1FwJ1aW6ll7BpSaGHNhjZGtsisrSM5Jo2zbt3ZLtLQlqqgy1bo/n+RoiW3ABV1Y5hJKwq0MPJUQBprQsyaGe9EOs/QiGub44f3t9+hndweYAMDNo0qYp9cZnnxaHID/tkK4S4+XLkijQZnNXBkbZdsoPk1NVutA3S/OF86Ah93BNO2qq480FaVf+YmwiFLZzI1QaH1MoBS/CBtpBdxTf8gqOzWAoBvHQLzJcZXrSjMYMMTZ9S8lVmP6u7+Nxnb6q714wQ+2zL+U5chCzbQjKMPkCNYNyElDXS8xZDQPI7ULrTwbMjCjbVZjcDMU8KLAsmHXqQS03yh0p0ZQaCK1gNewHZLpi9/I4gAwxsBzysxY/Q9JJkE/FL7k5rFCCV8pAfIH1m+XY3k/u4OHr76RruEU+eEzozimwuZtI+Mk45iyr5lw9ngYu6DdduypftQ49sU+zsoXUEbBKa9hkkaMtTYDmnOfKxNrr5G6xme2FypMC1T4GiLOuWVnwSnTD4lt1xjqElE+2R5uMzLI+AR0lz/tU39ZAXj6/+k3vUi4zEZMOEhgNZIi+jRB6JTtuollN6EsUg71m3JIRGGoMKvFs4rK3jcIrfUEsDBBQAAAAIAAAAIQAAzBh8owsAAPkmAAAUAAAAYWdlbnQvc3RlcHMvcm9sZXMucHnVGtty2kj2na/o7RdJKUJNZndrqsh6aomtJNRgSAGZ2QxFUTI0tjZCIpKI4yX8+55Lt9QSAseufVke7KYvp8/91rRa9FmnyUYsFutdvkvVYiHCzTZJcxHEcZIHeZjEmd6zTKJILWmmE9wszcZ+rtLgJlJtHuVJyttXQR4soyDLVGa2FlO8I3/YhvGtWezFD/qiLMkWS7glT3fLPOukuzgPN6qzDqMS1JUCQKla+WkKF/K5TsesZss02JjJld5aP2rWt9mXyKx9gHFbTL5EBLctwpWCy9ehgnEUIn2RPmZORMltGGdtkapgtUji6AGGSaQW6Q6wbbUWk8v3/nVPXAiJZAW3AE+2FsPR1J/A5Fru9Y5D5zYN4lytZKt1eRfEtwqW8902UjNgRFuYP3MQ2TDJz6y2/lnw2QVc/6Pii2m6U16LpsSin3Vhk4AP4d4VN0kS0fcgz9PwZperrGsD73Q6c1r/qlLiRRevAhgrtRafldq6hsXdgrltgWztaoauA5AdrK7CZV4gPPfEy18LpcHpeZfxAs0DSV+IBQ5WLkLyaCFc45ow13U2CagssjsDfV3RGp3t0m78pArUOqav+Z1KkW0LGlhQ10lKMhNh3AS6BPYQqmgl2GBUsLxz15LO7fHvzImDjXLmB9kWdLDgCmsEc6TNCLYZG89MMoMYnds02W2R/L0rN2pzo1LJEGYSb5DzNm/xHkOc1mkrbmAIDHCRrOX8wCzNFjxHF6bJ/eynOV53P3s1Nzfc43lEtPNlp9IHd3HtX7/xxxPvUPAPqcJdGdgEiIxp8ErWseQUiQi2sYT1udmr7twsFOiUR89yns8z0/+dhLGLE41s/Rwn9zESabPyMRaeJJAIOKYPmCcuwNa13IxWFnQzX55BW6SCr4pubZc8aqQTPyqq4YMAS2wAqEGIuPIMfMCuwtRWcUaN0WnWbfYXyVbFC3RQNwFEhv8PzwEsUmnGuoP20dX2ccI85MQf+JdTDHeoZUDQ7WIJFIO77cDwVuWLXabSm4dw5cKe1U3gibfj0XVtn2GS1GZm/JdG4pHLgTa8vAkwkW2gQqCNIapnTzH/y9FwCHcY+7+nuAVBQeUzDE2gcjh2n+hdCd2Liqcr1vgK8R2R/BzGqG/EWcMjRhVX8BpXaqpAU2URmCVvMkcKn4intDM0moKYwDJx/EeNA86QZeirXfb52tuzBrULbp+0XMOxIywtOuZVlDTS9gm+7njb4xSQlAykvRlpkw/A71XYbgibmYl5Jco1UnnKmYqXWsrNXvWMWJ/hvpZRkhl3amRzzmsxpPu7IO9yrrWkFA3yJJP+zjhpmz/XfZGFpw8lLaQFCjLZcIs5N5xEgLaUDQ4V8i07rRyoqhjqSwn7WFGYidYW2qG+LdU2F24l+S7TZU8EmVA4sqggBnTAHQAbg12UExOJDS5t9QoWV3ImOx7ggs1CqBRqbGbXXTogLUz7EKS9Nb5rgTGup5wPMOo+TaBK6V5YeX1nmyYg8w2Zg6V/aRCCaCrsAfULwbsS/D2BOsgyJGlHs08Q30pSQjMVn8kJyfnLZBDzQVL5ZI18ACAZ+P6IijlxBzIyCGlE0OyAdq5kOmyEVmTfv3jBvkzyDtkVErQKKpWDh0Qwz2gNcFcROo6Djsb3WDZtQgovJJIORD/mGiY1tESe0qsVILDfXdwn6cqtgAckBqN3/aHE49ZyGAPwMKcN/eF7f9yf1rfcPGyh/EmjjDa9+fShN5mMBxPc9oIRYRxy9S3nyswRTodyyhIt7yCGo8nHD/7448Qfw3jsfxj0L3vT/mgI3y7Hfm/qj0cDv/hy9UYSWLwcsSHQAi//YzS+EntdVbpUsnZMheWiFGbIp7nnHaStKyQt4rKUZWoDMToTwyRWR9WKXIKrBHdbC1P3YX5HWZLrcnZoQqpEjqwlYy+Iln1ZBrPsDmKPbDrsDVUHPCS3SZbfppBbsLcAHGuu/L5jSfgvIOIX5Xe6udGVS3Z0T6WgNwBRPEJAA9pF/nwMtVK9NKEqH8dLnriyLmGTlbJebIJ8eQfpcqkWbWKn0ZcTjAOHWCpesq5x8BEWWcI9zSTCWbPFwrvErBmxPPisyDcV2FHAfhJ+pRENPw4Gxzg2BVBEU/s5HT1dna+QhJACcHi6L4Ixv6CDwNFCmxaK/LADBrzJXHKFdII2Hby6IR7H8gZ86ayVGSFCnc/qAeG/1Jyp5kd8QkuASwSAQ4MZrc0tm5v9tfv3ORoeO7xm2dCahsusOAgdNLQ6nxQM7UbjKlyn9qw1FTIRv1pE2jEf7acrhkVRaSL9M+O6zv1aTQk+q6ylxz/QIajH4mfo2v7wv9e0J2ibLXGWg219YAp3IV4NiUICyAD2aUH9D5jmcERh+jETtbwmEE2pAbdvjnWlaO6wVpwR+cL027j1xcJv2fQGq5UoG3cHkSdiT5trcYXrg7V8N+4NpxUyuQF3ENNRZZoymXpQ0QSUHRyj12WvizLXajt3Pn8WiRi3rCXvTF/tR5h/HMcrHtxmYrLLMcSUjFzLNz7owGsx9n8f/eY38o+6E8ccfC32FZxg4nJ0fQ1JXRNn7Yr7uE44rg10dVwrysri/MniOFU8NBfypoi1yviYG/p2gVvrb7TOVvrkwtzGBqtbb5ToDUUnouo90G9dFCqvGz0Cktur3rT3pjepirGAemQJ7Adkc4CBrER3GzQWaIEnug51a8SOXnMs0d0JXaAbIPor8UmPz1WO56RshFS2HprF1NTrbjS7Om1NueEmzDJ8JbuwK/sCg45edok+RsdrwEdvOzZjSxYItEkKXQhTKnY1CBA1PVRl0nrz4rerE0gUZlr0XIwDPGWIOsijUI7bJRWZcC+QHV6BetUdmthdxvpznTI4QF1EbJobY2y2EO3VnmAiJ5zdGSNhz1pG4EfN5VSkr/rwR+85pQoVmafqa/JZuccdQCLLkv8TIz3V7KanjG+TkIzAFBkvqQL8Z1q4RU+r1KjhJjHVxms5HO25eCkCcNltqEcJAltz+PpFQd8BBTELGgv9QR9CEUgy5pgzc7RcINniW5y5xxHw996gfyU+Dqf9QVnq85mvQRSuFvi2HTlz9NROGK/DOMwfHK9EunyrZI9FmFaz3wovihcKWHH1KwXqMndN2kwkL3R/mXvc6v/ldKsfEzzs82t0ymcVC53CeXbtpxYLyto8Srxqeo7gZ+k/3vtjXyQhNkis9TwBz37Lj9nOnt/ND45ndwo05eWLg2FF7TmD//98ktYCS9upQEbDZquvliUvqt7b+DRiTUVT+ek8iHbU1cIMxpRGrA7bIM0ZJxyZiFEhxS0LDZNU6f6M/nlB/y2k3FPh/6s/mU5E8ZuC19I6aI6Ak4KkvX6CyRP0ukI9MOaAHmInkQYfxv3r3viT+M3/JNwqozyvel1/OPHHU/iHqUEFvnVGgIV89CfC3TOHDh56UrC1t4M+iOJqhFi+7w/fVWHvgc2HvfPaQW1Dj0xG7zgHkyfS5qK1bLkcq3wo/EhN4BDjnyCbtbwCtQG+VvRE6zPHErHH/wfRG14xUy+My8UZunGfrMnoW2xxqChStqpveW249hLjC8Ae4uQyiLlMn+KEQzbuCH8AWxxdgcHX4dXRQd0u1ed0w7Q8WU40nC36qPp00Uktz9tTDME58p6O+P6daADXST6Tttn+0nFozzIJoNZeghOseAUoqSmAkhslLyp6UzHtX/viz9EQ0Pg4vXTawvkEn5fX1y+vruRUvn//89+61/3uZCL/lA54P8vn4l1wpXNEcLbbQkgcjXGcqm0ULrmTzjPcXSWp2hOrG80efOk0nCnYUdAE+00HDJBxvFaDfwx2+V24QnUwv7tA7dCqceZpufyNwOk9iHe4anx+xmt1zQixuXjzResg9f8BDAL9mybKBjr6OfzcU7dYVbANlpH6to2SlXLpOHz3RMC2LbWFFXeIf/wqfiKDCjrbNPwaRupWLfKHLZqb0T9HtrzWfwFQSwMEFAAAAAgAAAAhAJkDuA6MBwAAoxUAABYAAABhZ2VudC9zdGVwcy9yb2xsaW5nLnB5rVhbj+O2FX73r2D5shKgMdpXFw6yyWyLoM1mMbsoUBiGQEu0rY4sqqIUrzOd/97vHJIyLXu8KVA/zEjk4bnxOzfNZuG37cxB5Pl26IdO57moDq3peqGaxvSqr0xjPU1h6loXvDJXmyIQ/qjqWm1qnYmfVdtWzc5Rl6pXRa2s1TZQjkuOoj8Rddh835y8HGtsXkBI3w1Fb+fd0PTVQc+fh43OVVuNck2zrauiz8TfsHP3aG1GMXi8S9p2ZtdpO+r8yb/fPXQ03fN4Yq9s3ml61KW3aD4vi3H/sbBhVX/VxdCbbg6zcqu7X3UXqPSvMC3QHfRhc976md8u90bun7+8//j4wz/zv394//jhKRC1qu9MU8Xu+4zLHYImtldNuTnZaJPeM1Gr4hmXlIlAMZs9ffjHT59/+uWjWAoJX4AxYNE9dNDYAhsPsH8vgavvx+tOIOQ33Sy/dINOZ7wkPplyASKBX6MOegEBHb8FPvGKKk8LsTGm5vedgUb+nRfY/W4BSpEUtz5UJXMhTaVb+p6lH3S/NyUvlHrLApKitpmoen1YiBKuX+FcRqBcp+LhO6+u8D+cV2RdhphoyopDAkLo9EqGTbl2/OY73SfSsrtlJl5eU7dyPorV1TodubO9YKeaUzISrSTCRcu1WMKYJ6KQIChFROBFOBLyghRb050pRNVE+p7lOfQuL4CbBCucrlEycCbE2iJvgHFtxzMrSVdK9l9yQZrQdeyDAKUM95NmznA8l7rWJOsLYgtGHVpJqp+dzgpPmeOyJfNJv4m990UfsNea8gJoNgBvNiNkNPprn6uiT8zRrUO4auCfhagryyBZZ5eQzYin9fuADfa3ZmhwwqdHhywfYeQjUwL+ZvMv5FbGGtQT/xEfTaMXY5Im9fq97jTu6QUC5i5o8MR3TP/hIpIsqq0IBLTm9H1lDmbo4RhdgsmKua2Ias0sAj2MQToBAtzBlPiFPacBwS46PQ/miz8sR1esWR4dNf0odjEFDdnIa5EN18SxQRCBq2AViDOtu3CJV1yCmJ3j1Ym0Pey2wEqw7EG8gFk2cn+9OBCLJc7QjS9SkLPwzi+rQLJGDoUmB5YsJj9vLi42CfSAKuINagtTw5360Nawms2oLPNnu2Q61QnVNvnWfcQOiXfYMZPbtgBdoPXZPmHTMt50+Ez/nzb9mWwQhhSzwnnNmxlr5uMsRkF8FWzWYvaGRhKpYCtf+FIpr+EUXWbkTbC79oy/2Stn/j45sPHl3UYTo153QALB+N1tSciDWrwbXfLuFYml6vdEKV7y474q9kl06pxj0tfRsW9bM0bk8hyRNwHhKud960gltdMN4ngrLlxKyrtyIU6aGCtcTW9RZErtkrRXEeod9yexWE4Rdh2Nr1eAmygERuk0Z1hXs0LqyMSzPi1rddiUymV4QigrlN5LK286IgK4Cp2Qu68J1t+Gtl9DZab8ehq5kCfJw40+XkYMbRRq2O17MbTwlBFIlnQFoEbvrJ7RVxuwkmRIrZvRj9+JPzl4SZceOPScfOGaRTmb2MdZ0N1021UH1Tm9rox7cVa8ytTXR49U9jFq3aQUcjXD/0UsT8JSGZx/E6hOeUimLtJV7Cf0mFFOZ9F51VR9nidW11tuxBoU0MU4jqxWrk9eu/kAXZFvnHmQQNL3jf1ibPF90QUh/WPlXREOiCBJ89xLyvzrODAsxbgzrgGigXuSTvggAHSXHxW1en9RsDm2rYAVo23u1hZef+7F0egtfAsfKTqLah487OjmaNDHtJlIf8GIpMtRIQ3ZL5wamuaqmDnNdVMm6Y1YGZech6lQLy+dljhT0mDTPETWeJTDkaNx3rWq67lZTeSDTFd/XJ89CB31dqgxNFFRJ3nzeI0rZOTwVhfObcQ7JkTXjD1qVePV65b9wq044XvOlvLN577D390pbu65WU8pr8hfmkfqZ9GNw8EsxZGYDU985V91ozvurd2BS/XO08RK7s6U68U9//u717GW5ZNuMS4r5GSKNjJiJbuwtuacEx3q7lIvpl3JBNLX7QLm7kRWzdZQk965cKZHlw39gBslQ+rWbhS6/wGEpUbu6LjZ9WALK9E5lzSpHw5l/OHFdCVqd/3qxif/xs2SanY6mfoiXUeDIVW+5Sg6zN0ridm0RyZULd1jWVj6Z09Nsce2GWxOB3EJk6ClQS7Eq0uLLlEEcdzvQ/dPvg1OaN5MWW16Ip05NECXuwHDJte6EUnXAKGslR/SyKwgBgMQpIQCLD+5g1RYWjVgVJBppLhbctrG41OYnHykrTwsn3zWpxAkc85fGpKQIuy/61HrNPX9QYx10g/KXCbrG4i4zrv8reCSEzmLg+GxsIlLZNcus4WhYTyd16Z4TtL5HtUK+L3VRkyc1++hqYc7ynJtACkAH+cd9InhZWNHOdnrdSsZh1ozPyr0XglRujn2bnD03SRG+XuTt9dLy/j+uPnBcH13zgRQ/aHoy4D+Wuj2/J3udyjPHUhZ2W5o+YPFZiiRjKinMkfuYlhL2mnMUd418K18Q3GrCmrBuTWUjLrlaLFz3fKWFycaH1SpkUjONZsSEtG82ThMj36rHfgvUEsDBBQAAAAIAAAAIQDEuiRQagUAAA8OAAAWAAAAYWdlbnQvc3RlcHMvc3RhbmRieS5weZ1Xy47bNhTdz1ew2kQCFLfddOGBA0wz7qbJJMjMosHAEBiJsomRSIWk4xiDAfo1/bB+Sc/lQ7LnlaRezMjUfRyee+4lfXJCn9bonlVVu3VbI6qKyX7QxjGulHbcSa1stLHaVjW+OrOtnZ2ZrXKyF7NWdsImr3NRd9yIZmmMNs+6dXqdnP5Ueqe8R8mw/A03PSS/C+0+ChfRzWZp2daG92mxiYDuA0zvxVdRb502s4E7o5VMdvhabwhAK9fJthf9J2GSxVv/7fjdyMPl1dnF+e8fqzfLs/Plh2QUc1R8GPNcguOtLVkj21YYoWoxGtvPXbJ6j+e4npY6wb9IlbA13PFP3E6FsNiTaKovwshWAtjJyfLinC1Ydrl8s3x9xfL43+6tE30lGwF+yZL98eHdWzasqxohUY0ZPWoF4F0VjPOiKO8ZdNy6ase7yoih4/uqsyovspM3Z5dXlDNLWR/x+sprl9yowtbxfsi/L0N5svzr6sPZ66tcDLrePIAOXeUFe/kDaYv5XCoHwGgMCMVaEtl7UKydaPJJqMX8hOEzwAKWjWiZEWCpRi/kQQrzKJASpaASz2OpgecVgiox991HUWQbbWYgWTD0HZOK5dlgZM/NPivvyalg2nir5LVVClIIkOhjBHpZ+a+j/hcs4Bo7Ii8eS75AuVLeKSCMsrrbovomI2wpxgyuqvm0nyx9ei6tOCIu0wNNEhbNK92ynt9ArUrs2KjdEkOnYW4jLQM/zHmLnZFOgD3pt7u3jFt6lvYU2+z1F9htBAvxs+IxCmLXQVHUUSMPcTlPe4Hk0hvYTcs+RhgEcI5es2aveC/rOCEmLieaYhnvU+X3GJt3Jm3VidZFyZQxTfFoJRGcQj5N/XfRDm7XIPeA6ggYRrLrWKu7Tu9ArtNA6YhqqkMsQ8nW8ohxtpNuw4aQcBESYznvtMX+Fv/+/U+RTdzw9tsC2nHpqlabSqgmv292HUOsQjGncqO182zHDfUB+iWL9vQYwFF/MIFxuMem1Rpb4M7vw+qtqQXb8CA1JxRxtMEshrPPtngSxUH+WFDiqgpcxaIWT9QyCxR9gw2aVTgUrcIYoQHTWNIgtj77vMVecpqwxfUvq4m+zR4WDxHHbKsfZGxHNIGPKGZPGJ0stIaQDuZ+nNa676VbBLgRacXXehGf/R4Wfh9GcKvVAkD/N331hqu1oH2Op2Z+m3ZQpQ6cP0JDere6G5stFSRhuHh3taS9htdTKULS60OzFSDQKE8hgsnkcniJyMcxFKziXNmI+qaiY2SnzaT3JO9wtBy1hNM3Qs1RBROM5v5ycO9UCefKjitHsaqSwRNYvS8Gn3HSd2k2j80ZDvbSy/5YYLg1jPqio8Ibsp8WMfhz06fNHs6F0FC3HshP5q4gHWEqcegLucejgNpTjSdByW5D3rtpllQDBO1DEuaCvTpYwWaL54Hda3ySnYojLvQ8u0UQaMTqgAJwmpc4bAz2jZHJobiuI25xEuM1wOquIayn3pR5U77mUk2QPblgDpEfQYebLIBRqS2GsPGtRlUDOxPaF9R16zKgOz2e35twMG4HGt23lIzoCgqauEELevF4wbjt0IlrXHhKCN6tAqqNXG+8ZnAOQAtwOFTMz3E/oRvJLQ8Ov/5W+CgY/Tv/LaZ+QuHz8Sb+jIx9In8rwUXhq8v9M5HjHw4HJy1YIpkerrOUrroR+2zlLzV015O1/0HzMr2eauNvU/S7YdZTz2L8jKFr/KHLMe/yx4IX5YO7du6bd7YWLnrgqiDozMqy4oEwj34xQQGXAgkdQ2x2671fHOZ7sbqbp3l8KAuvVKXjDYYESkUWvGf+90HqpFNMtWF/LKiQEFT8B1BLAwQUAAAACAAAACEAsy4s0KACAACUBQAAFwAAAGFnZW50L3N0ZXBzL3N0YW5kYnlzLnB5hVRNT9wwEL3nV4x8IUHb8KGqh6igUgjqoWwrQOoBochxnMWtY4fY6WqL9r93/JHQhardS6KXN/PG7403SdpBd1BV7WjHgVcViK7XgwWqlLbUCq1MEjhMS8mZR3Jas4l4RfteqFXgNNRSJqkx3EzfZyi2yfPePMrp61d8T5JleXYNJ3D0Dvbh6PD4bXwkSVKVywv8Qs7Pbkr49qlcQr+qGLaUepXjqzCVUNXAmf7Jh02awe1rDorbak0l0npJN5U0ConlZ+y4S2TjMHAVuJG0vCA4RfJhPkWKh/jF1cntMPIs8RDcWKqaelMgEfBn7MBph54UUGstPcb0qCxvIuKhmj8IhYhQ1kk0vMVK38ikzqLCm5PBm1NoBLN32HYxSd0Xoceg1wbtcfT8cXQOeNj9WnJTfi7PbwHzkYL5KCtFO75wMtY9NopV8Z1pKrlhPN11JDpRNaJt0ycXxnYBrRzNg4OzBRxmRVGLFZ6BzMoELq+/XL3w1un4AOIoLszrMowC709hr6bsx9jvhTZZOB3HnVTw5KYupqOnoeQEl2I2moTDoJWQksdRD2OHEHEYwSFxujS4nWXQ6gFe2bCIabgOztNtDETiUNg/bTE+jCru+m4UC1jTkK3hPiVEOt3gxLr+jhfGJ4iwW4+Q2jSCUzN4C3iThhZZMZsYVwHD9dr5itvU1WQzQ8z7AsLAUisOrq+2E5w/L+Jc9IetLfHGbqHReFtDneOTvyjk0Z5TcFf13+1wmKcXZQcH/j7v7x9v4Up8jGbvCDnHfKgxPvwDanYOM92g/2m7GvTVPnAIrWDD43KiTPDZN/eKkZ1eUmlwF5yLuDi6bUk2T0DVJizAnRO5nybZifFVfnEyovScEu6S0mvJmxX6zXTXCWueh5sKSPIbUEsDBBQAAAAIAAAAIQD6lEZWiAUAADkPAAAYAAAAYWdlbnQvc3RlcHMvc3RyZWFtaW5nLnB5rVfLbtw2FN3rK1itJEARjCy6EKqibusWRRAbsI0CxWAgcCTKVs0RpySVZJrm33v41MOus+ks7CF5H+e+7ySJ+fRSHEnT9JOeJGsaMhxPQmpCx1FoqgcxqiTxd38qMYbvSrRPTIeTHo7MSWoF56y1fCU9tEHcT5RzeuCeqKOatpwqxVQgiFcF6QfGO0fYT2OrheCR7ESlHih3r/p8GsaH8HQ5nr01SqimBQAtp1arUk6jwVdSByvSu+OrLE/TgTX0NASedzi/ysBFxIOvHk9Zdm1U+3Or4i2DxZJ18cmfwzv7xNpJC1kCQaOY/MBkIGUfhlY/oztRLcUY0Uo2jINx1/A3C7RHdjzMYt7bU3jz7EuD75ADUwDs5IWnH29v3l1dF+Ra6DstGT0iFgW5tTQF4Yx2TDaiLwDjxIfW5lIzdAyO0ojU9c19c3d/e3X5/rfrX0lN3l6UF0lye3V3f3l731z9fnX7B26/vbDXSdKxHoJo+2iyKHsUSlcEzi+IwVKRYdQ5efM9OSBZqiQh+Gh5ruwX83HpWrYQoZkJ3OiSNLOinJS8sHksJl2/zcuWC8Wy3Epgn1p20uTm7kpKIWepkqFoRvIL5Yoli4t7OTFg/iEmdWL/wjlKI4EB0FKfRGeNsAefnVXMSyfvxOmZgSwU0G63L4y1eziH0+OhoxW5cOKAuH3aUPZcUEtrs/MoUNSIcGvpP4LwVXJb1Q6Gd/yS3HrfICms1w2XrdwMoaIT100Pk4Q81wFmlOKc2lAuRtaoYWwh12om/yCbRgZJ5p+jml0AXXjxxpp8UDbtVKYY7230DZePvg067sulmiA4SuBCPFn2gphSr2yBF/DkpDSTFelQZc5QdJf9UkeSzHqQ+WxLC1Uj+6SzDE1MSHIE+iB2l7oiVOmeDD057tKRHhkOde0gIy+Qi5+/5FGDqyYT8lBWmRc20xhRAFI+MJ2lUnCW5kZi6lhSYlDEd+ShNgTIB4PM1bIhMRdeG05eieM50UmBZ07/V328JHJlEa9G8ZF4U23OZrMRBwZvIQJObIh9oI4XniAcs5UXnkMalMsrWLQR/E3tVX7dKqBeajGO8iBCV0LwM+e7XWraSrrPbYXES9NlcPk/uNBSO1DkzXMJS6CO9DuyarjVa8KDD31LKgcFh7Vo3Mgr18FSHwDTQjIYuWrbG/MkHRRbTYks1Y8ICSSN3eFMOoE1wLrTEhTYPTpCiVdFRE8GrUyzRIl1lvCR8VM6x9wOw+zJlm4soHUXCKaAm/2HFYtqE4D4kcoRWEGTqgDcHGaguKgCSrOHWKOg2orFiOlULcU0dpmNQJ4nX8uuxI+J6KgwKEyrahozWJvGt6vtuFj0po0av/XUgWXz7g2ownDa9OCF/hZuivpdC6v8BlGYYGJRqPzCsOmUc545FfVa97Mz6tSjyZweE9HSdMlibVURZ2CgcytMYAsbFqK7aBbrbmEBl6ZElW0Q7jyHeFMpFlYZRk/+Wh0F7W64wMpnqIIf7aK5EOb7Llg+x2ERbfQXWRADKb43VwG9PXZforzVLrS0ww7Ap+XQW5SV23qWlbsWYiaOg4T1s+kHzrCKDkrDLWvC2AZe6HtuqfQBKzY+y0sUhDZ5gc45j7w5KT33yzkZZFVxs16OeZujbl1d7AyofczD2v7WgXeQFNk6tZyd8EfXaDPg89z0daUfAPIvnu53KZ30o9ly3cprbhYbcLqf06M1VYnfAz4AAW7QtEtVK05YDPLtwulQZytvokLqbbGsCHzJ1OsCWpH47QK9KC5tAFm6GV0+Co7XNYc6IyJHrPUrBtNlVZaiB/bDQ5q79WH+LWLaaJq/qBqC/E+87KWfDS85ae38wzA23SBTbKU2lLX9mz9zxULNDKzYtpFYYgsBefIvUEsDBBQAAAAIAAAAIQCZjZiRkgEAAHYDAAAPAAAAYWdlbnQvdGltaW5nLnB5lVLBTtwwEL37K0Y5JcsSlSIuK4FAArWHbTmQG0KRcZxdC8dj2RNVKeq/dxJvwlKpQvjkvHnz3syLhWgDdlDXbU990HUNpvMYCKRzSJIMuigSR6G1Wk1IKZ/VTPwhvTdulziNJKmsjFHHub5AiUHDyJ6LN244qJeNWlq2dzcPVV1VWyG29z+/3fHH9/vtLVzC2Vn5RfC5XlRz7v6t3WUVel2ICYLKdOyxYR7wsYi+/iUNbaC1KIllzlllLAVNYajJdBr7o/LFoUxk38Cjocba9WTVadpjMwGNbllPNrmycc1hudbsNnM6j5HCetz2qYDTq6MBk9h41B6jdmyUWsudpjx7RiRulT5bw+ufIoGcVPpcenmPPjhg53y1en3Rw2HsPIk+MsLGLQbgGxgHebakwlLZuxxGgDfPCjDtzE867Jh29wG9DjQsi8c+eqMM9jGP2rbTktMEG/HvkGO9XNzhJAHvJvifi+f3qJ3Sn/f4CqtP+Fh0Ox2p3qNtPvTiP5kfv9J1MuIE4TRd38JhhB9wIf4CUEsDBBQAAAAIAAAAIQDtv8H/GQQAADUKAAAMAAAAYWdlbnQvdGxzLnB53VVtayM3EP6+v0LoS3aPvb27UGhZuFJjHAhNk9RxC4cxQl7PxuLWq60kX+q6/u+dkbReJ3ahn2sCWY3m9Zl5Rknif7XRGyZEvXVbA0Iwtem0cUy2rXbSKd3aJIkya5ugXummgcpfFnJZ9Ta3DoxcNpCzX2TXqfY5aK+kk1UjrQXbax5FQcPtSLu/HLW7mJbVVlQYxJlt5Wxhtq1TGygqME7VqpIORCfdujccj3I2nkxntze349FskrOfJ1/+q6Njao+NrMDmbNbYRzwnye+T6e3Nl5w9Tic3kyn7zPg3MKreva8kzxnvDNRgOEH59HQnppNff5s8zVBtuUOvafoxZ+Hvh5x9l7PrT/h5fY3f32cZGa2gZroWnbbu2YD9o0kpjZKp1mXs/Y99HmWSMPwZwDa1vdCr5uwkbs6W/Iln0e+LcmvhGpsiSka3qmQrVbk5wpATyoucdb7aMlbN/mb3ugUf97VmDL8C7JqBFZYXXRad7lKOMRCL/SHzWpVrThQsOMxFbhuXcryJekmvOeeqtVDh8PEFWs3MFvyVqmNyTFmfVenFJyDEAF7cSWXQes+ppbVqgJfRvKBTejIWGTbtK+wuKOG4ZIc+r2Lb4ZRCii4lOX3rcIR+3r2juLHqmM6cYxed7BRf9C5IKeocuzwANOeDlC/eqOGlNHIDyCw7ONxzpCImxHVLI4gHQSmKviaMNx+QWEQVLPq1Ro9Cr7BRreiMdhr5LXDILRKcoszunr59Kq55LLTRz6r1YKPRRq/IYU8SEhmt3WXEDmfVya1bA5Kx8qvGT8AeAeyaXhJGNvUxqXMGXlS7ei0+d9s9i/VSenf9yBbPgAMYL/KL2llyYboCk2KlYgnuBaBNN7BZIkDlcefN48obKIOoLqHWBkqGMs8p/B+JZKs1bHC2sVwURnchRRwdsTXEE86zrMD+O0VQpLzk2fzjgqFPFgxwScQve+hJw9fOdZxuYowz3oRFdlpr6B5ZH/OiPpAnyw8MGguxFoTjp+PyTnG3/gXtZ+JslngRm+LwjzpVJqd1egRik+JuCzSTNBnhNu6XmmHtqYWmztkae3QJvJPMa74n3SLEOZQfPuzrq/meLA+LK6roqrwiMEgSCvF3ZTCjdA58iI1vhIM/nY8fgtqmwPU6DvK4H0/SIMiG+ARbwH8A/SRZsj3KYyicgNcxUjo+Th9mD+OHO4HUE+O728n9LHtrWWDI6qugclpJsdmNxPrO1BotVyI8WaLRgVbWV1gE/LO3oEbLARb90or/IzQRFWJ2DEbvhLh/uJ/8KyZ+HdCKF0jU4WE9o7/HaGDDQAYWgbDcv3Hnr4bfAsftnYWpDdidkjb6ToPXnEiVnnub80ZZB7haC/NmlVwvcKHS9ulf6hC4f6LjMTx+YRllyT9QSwMEFAAAAAgAAAAhAGkf0/LCBQAA8RAAAA0AAABhZ2VudC92aWV3LnB5rVdLc9s2EL7rV6C8lJxhOLn0oqmbuInSaqI6jqUkB42HA5ErGzUFqABkRU3z37uLB0nJUuw+dBGJxT7w7be74GCAv6VWK1aWy43daChLJlZrpS3jUirLrVDSDAZhzd5q4LWQN+2CWIE3UKmmgcptL/iiilZe8abhiwZyNrag/dNvfL0mG06v5pZXDTcGTNRpl3K2FNDUOdOwbngVPNkdacfN53KXs19AghZVzma7NXzkOhyqqKvW6ERVd2G1wcdSQ6V03ZdeuZWwZwWrBehWW5hSbWyQrbnVSoqSr0WUTxGpjQlyBKUX4My9DQZvrkbTX9kZ+6F4jqCfS7MFja8h4jTxK0mOSN5zLbi0ZzO9gQw3v2wRSdHDnyCDxC2x9xswhHsaUJh7S9fZEFUZ/ix8tkNmLMIymLx79XbYqszp3NcYRWsj2d5yzIDCbNhbYOeXY2ZA32Oohu+YWrpVApBJtX2RZIPL8w/T0eueyYVSDfuLXSgJ+5aFYZceObbmGwP1C7eJbW9Bw6E3FwESEGnoYMkGn67Gs/OfJ6MDV/s+QuDoKtix/A49aGHBULTvLsqL0afRdFbOxr+NJuOLJ5uzXNaLHaEIfMWUdAFL2OJWVwWNkHQIBE9YdofgOH+T0fnr0VU5npbT8WR0MXvcmwSBlnULlVT4rIy90TB9PwlwMOH936qmBv29YWtVk7tBoMQH6fdBnY4+V7Am+y0dalhiuQspbFmmBpplzv4IMfTCU4vfsZyvM/bsJ5emodOln9msQadZ0dqI2gURLev2oekiyvCg8fFRQl+q+qOAbYx3BZbT/mFsHHNMQk6Ff+3kWJjlUukhWzaK28Gj5qeOGdG6cZU7DBUciIvR0p/fUTUKyTpkjthn7A1vTJDcYnM6tq7xoFxb6nbHxEY0IPsxo/g5dQUSNthgzQkZv4GDVbf8cq0VpsTu2vQ6Iy63Ln8UwnDQJkYDdnrp8+OPj/3NFZs7OxK9LyucsW4Vg2A/MtfNTru3BsnxfwXga45aKklom5P6vJwI7BEO9PmltjJ0R4c/9rahnxb0ioWF5LCbdQPzwMucFUVBlZt6rvtOMwy8wnU3tFIEgm8aTDOvrNK7My/2Kn5CDMNsOKnixV5FqwZKHKXQuGBRJ6GlxAmx3Ryji+sBpqubtripdnwFnfRdiwpruU2pt3W6XcSZQ9n2zwRvl3KxbLVcBkVIf4yx3ejOyoWBfhOLql1zWaqNxNprx2jf2Dxuvz5knNP6VtGgdokp75j7oOU8pLHErpemqFXEToV+NDGnPSWxiCDob5onkq8gwQyE6Il5he/oWc6+fO3a+VtJHD3dviODc+pVRN9465rPMc2OF5RoGlPFSiH8OFiqY52dwkBjeVtg1V3eBYcmnDCsd3em1K0cdP7Slw7xyKPni+gBoCHAeGWgQL98HRzYMrG2fBWlWdBKk2dCLpND16sNjqIQeYlD2tDp4921oMDJQrcyuseGnPbobvi2pDMFgL8xgnow7gfh0ol20qh8GCTFVRh44Dfy7x+73eLNoQ/AflF1SZkfUvA6FlBJJkpspP8maBOi9nmP1/2HCf9PsRM7DsMfngzeFWJblViNZOLrfuSeWiH2/V5+LNAFoE3ID3nZf50/R1Kn/rlfSmmW9fth2OHna3RdhNmZse9wwHhncUf75nccg+hYerZc2PZ4lZKUHVc8J6nrzQQ9p3GUBhXGpfue7nE6Bk+otRQ3p4gbx2/nFztcD7NGqTuos4hrQG8f9CdSJ5DGNZ80TPCWIDkNS8qFEbICuoS4CwjgVY0iYs+8YJ9Hedwte7ws7nmDU6ef4jAePkZQep3V9wYASYci9fYTt4UAeXzmQwhg5OG2UFDTSj2+WQR6ntxt8HtVAn7nJNfzpLstJMhFtNPLUlcnT+syT+vbHeplBOisj88NkvKwcDHjpJs7Cw+R6wBP+zQ4ka+QKRT6j/VeF3Byd6H/G1BLAwQUAAAACAAAACEAAL59aAgAAAAJAAAAIgAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvX19pbml0X18ucHkrSCwu5gIBAFBLAwQUAAAACAAAACEAuyePeGYCAADJBQAAIQAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvYWN0aW9ucy5weYVUyW7bMBC96ysGPkmpIjhXNSnQQw8BirZAi/YQGAQtjWw2FCmQo9pB4H8vFy1Wk7g62NSIb5mFTJLG6BYYa3rqDTIGou20IeBKaeIktLJJMsR+W63GNe0N8lqoXSSotJRYhe0F31Yjyz2h4VuJcVPHaS/Fdvz4zb0m8UvRCIl2/HAwgpAd9noEFi2SEZWdkTtMkqSS3Fr4GGVLFwD31Ni4dIQSxFhqUTY5ePIyyOXwKFRty8nYgyWzyeD6A3zRCsvA4B8PLJgH5sM6AOEOYoz6TmIaYtk/IKmrR7dvKlDx2QXSeReZp1nHP43uVe0QvryF1Ly2qRcpPJ4RHinNsgUg6tTOsEM9exMlpEJRGpgefGDzsN5kLnNHtwzfbLLMKZpQCBBqkZ1opnDAnCZZPFbYEaRfv38yRpscfnLZ47D+8dSNy3tV4zGss/KC59PcK9dDGvoUM3EdCQ0J3stkYjHoJlSdERU7pNCCHNJ1DutinWUuv5laWGawQvWCPwelD2VU8P2tdBiK8B60t1rLl9JruL3zSLiOLoJ1T5rB7cgyq7vzg5eEz6ZuEjoI2p+N0bKEY/GuruYajNzpf8qy3sA7uAny2WnBenbY0vOpD9NY921nU896aQT935y33evDkHfnzmkZTutryb4xhcukKzeHrke+1E7pcpYLoNcueF2nKx4vCEbuQpOrHFaBE41f/tpzf5chuN2KoBY1kAZBFlpst2iAN+R/oeFCuguycKDngXFVBvunPJp8S95bZxHBSLRoibcdG8bFe9jxfofRDCqnHZP1Vqx+74bO10nhHzSvi/vdWfIXUEsDBBQAAAAIAAAAIQACjokKGAoAAOcdAAAqAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9jZXJ0aWZpY2F0ZV9wYXRoLnB5rVnrb+O4Ef/uv4InIKgUKGq2QD/UbXbP6/XeBpfEi8S37cE1BFqiYl30AkVv4vr8v9/MkNTDdrKPXr5EIkfz4sxvhuPBAP8SWeYsDJO1WksRhizNq1IqxouiVFylZVEPBmYt52pln6WwT3Wd2UeV5kIzjMosExF9HvBlZLleKiH5MhO+flKl9Nk1r6q0uLffFUo8qSxd2k/MSs4Lfi+kpoq54lHG61rUlqxZ0hQVqNph8hE1pw0l8ipJM2F3bngu4pnAFy4372HH0G1QKUs1KjbGUwF+3Eh9J0CmFPFEylIOBuPJ7ezy/eV4NJv47OfJrz4bj9gFc1RWB5FUjq8fH8QGHyNOi4NBeDMNxx8m45/D2eX1BD44f/rbOf7B1sfJNSxIEURlXoFoVzpn+Pd28tPlDXPfDP/z9/N/MO9NRzTtu8HpG4+eJjfvXqADRYD5u+lsdHXlQTiQD9lYSJUmacSVINPcnqHecMDgr0JvDwY/Nq53wUP/E8XFTK6FZzh95FINKdDom8cVV0NWK0lvS3GfFvWQJVnJFa2IIu69VyLX5F+S09HYiDMSayFTnrUyCzhwEKHWVSbmsOizIAgWtAWMVKjKkNQakuq0nqRSb4B2ZpnWf6xkWYHcDb3FIjEGubXIEo+dvdaGDDU1/kkBWVYw3A+6XAP94XNs0SvfwRQ/e44l2RrzTcsWfHHI1FIQL2/QfA78II1z2vNZUT6aQzvCKU1wn72+YA2jYbPZEZU420MTMF52TDxVKQQfKwumaaz2O6fhlMHJMyOjd5CDQzlIa1inNWin2GeepTEcX1JKwbZoNdHoY/F2jrXiX6yzzkRWC+ZABg/QJ/hVXuaiUMedYeQjSAawmuCD65z8enaSn53E7OTD8OSa/TIbQ0oSzX1OFJql5xkp4onnaSHcpMxiIYcEbQcncJANlAmr8rHw2XJdxBm6KlxmZfRQG07sr6yDDZ5/ZHvkEZ9QCh6bZV9z1RtpXa+FrIH1/DQ0Ly7tz18NF4B4KUC5BLxN8ayiVkewuC+7/VxrC98Cku59MfIWbUB+hjRPNi4czLownvApyAHFu56J00jptAdMX7SBmIlEheVagfLbCjI8AORhEA0MX1haNMZBINC+CYHXjEQyQ0nhTVFCknf7wRcaPa335o0Y+A9SyFskA94xMGHNqrY4JDdn+Qy9t+eeVNRfdtCyLLPWLUpujiYrUrldnze8PK+hF0+RqNRBMTnK8D2HXLKILQo4BsMdIpvC20MrGzPaVcpBQ4sNSpAWgEhn9lFrkwmeAEuEbrdXpE8BRZRAcBWFZ4J5fr7w2lIBn1GtcCFoXIAJKDl0Ag9pEfuMFujggEFwL5Tr1Ovlb9D6jDKFvQUEquuR7vgBu4Bu4N3NnePZ+rdGU3P+pC1CPS3oDCyqSYQ16DZE7LoUjV8flmASNBsXGc+XMSeCYZdMyxBcZum3SbFRjupSZTgi56yh1GKQH8YI8pvjl+B9Mq+ThV2HdMKqp66pKf2I9o29/diiUgLsCmggj1hltTAOWBxj2xrh6ePxehKWgIUP2osQhx04Aa39xhwt5/lT/gpd7SH1T+DCiOAQWl+pucm3TlJSZGP8zh3dLN2s86WQzsILsvJRSBf+A0lauc65A7woLXxjIqlta5MUybrmWa82dYqgqUMRGFKgqXBzCO7ursa6w3fx9ePtdDYdT6/C2dVdOL66nNzMvM5HQbQS0UO4KmuFWgAPjRsdCgCy2KBsCAVMX2EOi1gP2MJ6xR9EuOLYZ4XgBPj+aFkEe+0qtPfgCy3U5JGGO2sVOPgTHYnWgaCPcWga+hjYdiUdOTu2AkpO1ximSrYdj3ZMQcOC/Qr1KljHFZtWogBZTIH6QA8FYAXKlYUYsi3JCYwn4MRquD/t/gny8vKzoEachJjeyukGR9vSgB9Qh85RLjeAl/2Ohg5uch1ifca2693klp5d20IgC49gVbPtdhC2gyHoHbIsrak+L0jYDZpy7Ly++oj6bagyYvoViKdQQj4hkut7XOcw3ekdrfmdfe/IKQJ3AH+uIJOEpnfAxros8KLneOwHwH1QJ/w0uvplchdeX95dj2bjD84xTQ4uX4kDx8ruRAT+/kvN+oGCqb8F1vAErSuayLuNEu1DIMn0M74BSiOa4K0S0CVnj6laYdfD6TZXrSSvBahLV110fqNelfFItPBEb4RP+OTbfkQU6xzv9cI1zeYrKn3QiGdlcV83bQ+QIyqd946HWH2XQ8h8IwPTpWv/ltjuqIqpPefBNRD46GACPth65esaZw6ALYRsR33xLVrFpdA3DK0eanegxoGQfrBrjHEjjqOHiwMkeylSh9+qM+KMuRL1w6gTND11TUL32trnUtrePfazfL8nP/QBhikL0f69ewemIgHUsZ7yKKxXpNoejLc+xiHDheMEv5VpYS4fnvd/4ft35LQ5gTq9L+DWu9yYkBntfLxn4BamHjeR+xzWH4RV34A/U+GIxoUQ42xdg8aoHRTwRjENhc8q1Absd8UrVrGin/RUKqNyXaj6WLT24ciGq5017V2DvhSIeCdbPBOILwRd1wEmdQ+agra5MQs48cJR2N5QlIzqKGUt0uV3P93s6HWORDbdyLDDYajrPEIFi1NpcCeArhISBZwFvV76dOEEaBpOEet1ohdwpknuQIWGnf42E8GjTKE2NOlF6nlenybJ1vXKbRc3qchiMsilfWz8mkbC+Ldz9rU1HkpdtwPt9ZpaLePFr+hE7ya3nya3Xvcr3WhSyxOtOFjT1YGk+1RTH0sZm4vRkC0dp9eFG17WGoNCp6dKQhkS8RAB8U9Qv9dIG/Vf6qQNicGTJOP3tZFCiLd5jyvuUbLfWX+afcRnB815Y+9LvuliucW9vt22G99ff3buA62q5uTjY+9acg1dsty8vZy6OBXoL+ghRRrTbGBurh2PklfhMi3dhpPf8kce9NAjO5BtqUJkrqfbejD9yFMcraBuKLa5TodYliUv7oX76rxT7Fv6OX5AtPQA5HbP9MNhDLjo4qaR1emVDenwmRuvHRGDZ4lBDR0+jkAqISS1/x5Wq+2uSdZGVHNCUxqVvAS4SB7EpT54DAH3WDH+Ny/ULdwpvg1GdS1orygduGgQs3/TmeOQ2tx2PkxGcNHZbZdlvNk1q++n0xms/rdwyOu4iV7H33GCJC1inmUkC2tiHFK6OhnkQXH2yvFwoKm1asafBsHtD2emj8JZEtUqX6NsU7Y62C6VVb47MNT8Gg99H4Z8OaVNI4V9fovuGIU420ub5MZwCSNOMFq7e9MbM0jDH9CYqRg4qUiwHsxfLfQYjsDLzN/mdvbmLGiPKHFTl4wub1tUIErhSNGdO7Y1X/8g6bawRc/unIMZIdlkI7rZGNrfMVuQoQPRvzOZcSv9M+DTuTvre3Oai5BQAXyDGNcMZSAV39IPE87CM2j05S9GiaIRjjf4A1BLAwQUAAAACAAAACEA60hXFsAHAACSFgAAJgAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvY2VydGlmaWNhdGVzLnB5lVhtb+M2Ev7uX8HTl5UKV+v00C3gwkWDNAssLhcvkhR3xTYQaImO1ciij6Q38bn5750ZkhIpeV/qBbImORzODJ+ZeejJBD9rJbesKNZ7s1eiKFi93UllGG9babipZasnEze34XrT1Cs/lNp/05u9qZtuJMtHYbqR7hZMvRX2vFI2jShJe85XpT/0gjcNXzViyv7Nd7u6fbDSFTe8bLjWQnvJbspK7LhBy/zqexg6z/JSKFOv65IbUaBYd9b5lF1c3ty9e/vu4vzucsr+dfkbzPTS0eBSKammrBLwRzzzbd3CuhLrveaNO6iRD143fJ1MrpbnvxQ3y1+vf7llC3Y2w2D/3Nmdwqb/i3Zxp/Yim9AUe9/wUug5yDH4bOW+NaKaW29wZq+7IY0rsWbruhGpFs16ylq+FXOmjcrYtz/h/3Mrhh8l4HpbnCThHFWx17Ql+6Jdd41+D27NJ+6DCtHPOatbM7Hq/7cXGiZWBwOXtGCrJKGFEm5YtIOFyQQtN/xRFPKjUOnO+u38B0fk05ytG8nNlH0zBRcVqZayAQVveaMFeRhcD/uTXctWzHv7MC543tFGpVCCV+6g3EXW+8/WUtE3cIelJzBxnr3YeNcP4CQodYmQ6w3/7vs36Sr5fZbkf8i6TenY/CNvIBxplmX5RjzbbWn2YX725t4aJxtAEihyBuFt5E+12RRoRrpOjuECzr18e7RqXpKMVNTraHOtC33YNnX7mGaQu1W0iL67pcWC8JNaC0h1Nh+iBENJczavc7U1Sgi3Z8rqh1ZCqRCYEtoBpfcq3z5WtUq3shKLmfxhNrOLRh36c3zAp4gPA/jAyNvQ1UZsIXK9LH6KJwXzzgB3bd3erBMNUh1i69K0MxtQ1YvulIQ6swWxJMFYEsaYAGiFWnInluJeBka7jHc6e3V4G1Y0NlzxGjQO6whcsNkIditKCPgrzY5ur79b8VyKnRlt61WfupfeGDqURnjpn0FZPoZZ3oonZwVuzvctAWdbaw3luJCPwX2TgENdYWSEqV5ACTokDY7ycFEMduDVh2bsuIJLzR8auTqdCN8kATog8KjjHwuHvjj8cZxAIJsEMA8u2pUkQkERzA9KE5WdoNCMkR1DcFjiptQCc/yTZq6wLaDPRgEQz7U2WDw+hwXGNRMxKCAUn1J1ApTdDPSqNCFVyZQlgf0whPjTysuPDAEbOge3BkdAQ+EH7WEL2ROZE8pjTUp91s0XJ7MsCE42sPnzVp7Oph/ROhBsHxiintXQTgDFpUBnFLigIWBM4iDJHAK0UB9FldJ/au47H907dTDXUqn0PGMrAHqT395eXdiJFIfvb5Z3y4vlVXF3dVtcXL27vL7Lwl15uRHlY7GR2lDXcT0tEoHT6/WhwCrqDsG+VFwvry/HoCPvLOvKIQjIdEBPawlWmiZn3/2Qz+DfGQTLepZj+84sHOXeLL7PEFAAnbqN405TObTwCqiZC0vuun0WSdZrr9v1fN+GYL8S5ce0EW0aS2QZJm48Fx8fZKtnFJHTPlxPiu8KG4GUjiR/tCiB035So13OH4TZCaEQU+mqbrk6FFCatrbQYdH3J7tUXN4OqnFgoAUR5l5RjYjNCEVuYy/paVnAQTwwHYGB3m0ZYKhsBAinGKWp+RckmEYV5S2022tp3gIXqoYOfblrIQXC7DnSGVSYEyBSSIQ79hDH60TF+tru2B3BSnqWsJVg6Nac2fKUA621dSqywQXOcoc+ch1xcKQ0LOqWVetS1TsjkaBJncsdAHdHG2G0LP5zs7y++g0YJ40ubi7P7/zg8r8XV1M2k2886yGQwtK6Ii29aihiT6vEohSM5wFvsOPcmt1xnInj4u/aX7XwTwTyr6jb2hRF2ivA18AkyOCQXHfzXD/OuwfXhw+u0t1PbVDumUvMqt9BtLzfAaLE0VG0q9zBuRzAHMpb4SmFutujGyF2dlNwD6EneeF7px2B3f4rGOS/0mkd1ZkykqJ1WhlodNQQAGT2O7DN/oXAe5eit9+9e12A+g7bvS69kU9tARVMQ7GlqOEsEUXIZeSX9q5+hra0A6WH7uZCnoG7ho+a4Pn2KA6dandUEATg9a9fs38C6iZRNQ5dxW5HTgCs45UPs3ssw3DEgDzF+0mie/ym4dVQ2YrsyUYPz/jIs/sewEiS3AtWU87TG5YiN+BbsWVRiP1SVAZpoqNgp8A0MPbrydYpM4AtWQdeHGtKeicbf8m+A0NGut84LO58/pHLVV0aO22TMUBCd7ED3A3QMWB89hKOLz1l4PQCXvS9KgxPFrzUoD30z+guBV0nz4KnnJ1BYug89G+5/tTG0mKvDD0IFdAYX4J4qN9NHtMKgNSa/TLkvA1ly/huTuemG4/5Zd2u5ZheJpbqWu5U82ZBWkL+auchN9pKj1ehbJui4odRTjT08OgQInlFzPMrMTJOCxddMsDhjbRk0bu7wAgr3j6INPiFakC3PxnX3vwT4aZSm57ls5gZftmuzxIBeJHGLw9NttnuxA7ARVYHdnxFdPOV/RUGT8nwNd3XWrklXtgX2nH8utRyKf2VT/ljtOkLT6UpmYlAYYDI4yfB4n8KiH9cwIfTaIt/PYUV7W/8CtE9l6xpY4oH8Ye0hmj5eI47mU+pPrr06+PJHnD6hynid5O/AFBLAwQUAAAACAAAACEAEZ47FPgBAAB/BAAAIgAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvZGVhZGxpbmUucHmVVE1vnDAQvfMrRjmBSlb0itqoUbSpVt30sN3baoUMDMSKsVe20WbV9r93bGNIkx5SLsae957ffECSdFoNUFXdaEeNVQV8OCltgUmpLLNcSZMk05nhvWQi7iwfMLAbJQQ2HrtidRMl7pgQrBaYw8aiZlbpCJcWn63gdUROJwOTrMcJ5eRjfFBkRkneADPQCNU8TZjLCU0E3Ws24J5OkhBcCdXH2DepznKtNVlIkkYwY2Cv1FbJPl1CWZkAPSeKEurLK1MtdiD4wG1qkEKtKaETitkMrm/mBA/flcRjSXSn5Cgo27SS41CjLoFLm0PVOaPl4hd+gaN5IfcSbLhHM25wdtpdURWgJQSwji6En9FJ/xvMVRYurbFnMqelUxrhcyhXmuVT91ZhSafdj83X2+3uIXc+M89XI0mTS6JGBlruuqEjabPfPKx31W59uyXZ4CGQeQcFfAoatEZ/c0LvUvTsoGf1ZSFfOIrW7zpOJHH5T90ie4P/dy1C7RY0ZeU9Lfe9+86BPafFqig+TmnBNaRTR+jV9yrLqHN+vM7cPnL5ar5yGsjR4Lxz/S/nb+twOJJfpcTRj497c9M3DeAoLRfUSOdvNX9EdPWH2BoPOz9ygRCHK83Kl5m/4d4E2b+LoZF+HxLumTA4BzzVCMRT6nMIFZ2gez1i8gdQSwMEFAAAAAgAAAAhAEL72QpIAwAApwYAACAAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2V2ZW50cy5weZ1U3W7bNhS+11MQQlCRtiynXVN0Wh3XSLW2QOp0cbobyxUY+SjhJlGGSNVNbQN7mj3YnmSHlBQnbm82AbZ0Pp6f7/zRcbKqLEiSZLWuK0gSIopVWWnCpSw116KUynFa7A9Vyu67gsZyyTVoUUBn18k+Mf/fStnq6buVkDed1kTeOU70BaQmI7IUqZ4rXfkGXjjO+cX0bTS7wpPnx8fH93IS/R5NDfr0JLG4k/z26eIqeoNQ5dJxOI/gUz2ViydjNvaM/NmL48XW87ZxHLAeIt72iG3jIzr++Erzm9N43WPxUdAb45FFR4giglquk8yis8voaobeqUPwqSBIy2IlcqBV5tL4esWVWpfVMlZ9RjctmR1zfaP6/u304jI6m8wisjXym4uryfk5879z5dK9n94If4x6XsPJa/jGD7N5lMr8c6y82H2y6P/3qPG6Hw6HxkM4fI1OFv2QUSM2AqPj0Wvm/tB0dnY5+TCYvZsMnp28iI8YjWf9sTGYo2msfmELU8EfR71mtFiezI8HP/NBttj89GyHkNFl2M93722DH5l01dki2+195O0DJ4epoydnCRlZC31b1jpRkFagFdXwVYcEB42Rwal5h45lKDJiIwcKeJXeWj0W2iPzZGVFVlxrqCQRknRzsVcwj7FB5q1eoOprpB4/7fV6yM46bIuBWyYt0JIEswTU7Iqlhm2b4s74JMeD3EI+UWVdpdAKBSjFb2CfiF0jTMVxHobYuManG9o1JJhCt5iBLNe0282g1ikLhCoxyYI3PNQK0pFbiDwXWLlSLhW2h7iWEPqzb5QbUgg0H4i0zBBqv3ZtjlwluZBAba5hQ/igB4pngPXb/Al36PEW7wiQsKSHLfzC8xoYMy0TSkiluUyhQf2mIJArIBawjUN/fiti7yyBQGgoFGU7G9gQw8DmaguWdbFS1FDxCUhl7kOuUiFGv3L0yrphyUFSYxaATMslULfW2eAl9tmtYJVzLAoyPCWPrq39tHwf8DDpNp3uGhwOycv/nbFJ5j7hRzNoeLT92Ye+XxEcwFLegEJJ2Eu6ZXPQtgfz3FXGDjt5NeocNPwyd2MO5mGLLnb//PU3oZu9xaAz2JGirICkt7ziKW6Twsv4X1BLAwQUAAAACAAAACEA3rZeWQwDAACpBgAAHwAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvZmlsZXMucHmlVGFv0zAQ/Z5fcconB7pQJjFQpSGNskkTo5u6DYS2KXKTy2pI7ch2aKuy/87ZTpp1Q0KIfEjiO/v5vbtnR1Gp1QKyrGxsozHLQCxqpS1wKZXlVihpoqiNzbmZV2LWDb8bJbt/Zbo/jQGy5tZN7vAuaBgSdl0Led/Fj+Q6CvG0UtvoJ6mW8lhrpaMou5ieTq6OPpwdwyGhp7la1KJCpuOb29X+673b1Vu8exknURTlFTcGPiJ9NRZ+PeuhklEE9NQ0h+YWWBIaLzIng5WqKlCPPM0BSL7AERirE9h7D4XI7Q0NBo7s3ShyjwOyeh0Q3fOTVw2t2Z1LhB06KeOFYe0m8MrjJ6nf3eLKsrix5d67OEm2cBqpHTKg+iCucqwtsPNLr2UAX1wq6AJuAN1fT0dzYfBJJcp4rGQp7j/zGkqqIGwcj4cRbPzihzgB34iJktgWKDDOCnGPxrIXYWhCmXxtSOooVCPMIcWtS1Iz5/tvDljQVCrdgoGQ0OFs6bq0M4xLGjIAFqwOwX56KizqQmiWgCihToXJnAqWJD1OTyRt6oJbZA41dTpTlLkqaDq8hFl8O4zp65O+DbO1RdPnAum2CS3gHFdtHZLH9smpviit4NUTE/3Ade+hvk7PXUM1661Bq3acwU0uRMun9cAJqZ4oe6IaGTr7t7ZfIpG0Dho29KKOCwMLYQydw52m/9Fo11K4whEovR8fpH/ZcNGQN2boS8Zn5L2jy/HpKTiNzxhQd+nugf7cp2VTVQtu8znzBfuP/WstpH1EYCnsXDUWTM1zNHTrFdsQB4nLSkgEbkFYOmKy2DVGOJ3BC0tN9syWc1UFz3UucAp7GziNnQ/QXXVcr6n93odu38w5lQSkm61vH9KNMuk92loULHlIiVTLokCTa1FbOiaHdAGnqkbJtrADFzrPvk7PJ2ff4FcYjafHR1fd4Gp6PRkPYKgOhsOA6Ci4XFl4rH6DAcS0q7tnSAnyRd+AME69fObEJk9TZdWYOevDDt+sZc66PNlZKtZeflv+dAjqipriq5lEvwFQSwMEFAAAAAgAAAAhANBB9dLTAwAALwkAACMAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2h0dHBfY2FsbC5weY1V247bNhB911cQeqK2irC5PBTCOu1m67YGNuuF7QQogkCgpZGthiZVksrGSPffM7zIkpVNUT/Y9GguZw7njKKoVvJAiqLuTKegKEhzaKUyhAkhDTONFDqKgm1vTJuVvAFhelMj+5OW5Sc42bXm/dE0B/BVSsk5lC5nxrZlX2phQDEjVUresrZtxK73Fga+GN5se8dgOTDBdqC8lznaiN7jWhy9uVMcA7OWKQ39Q7Tpljcmin6/Xty+W83XZEbocj1XyhYfdZf9udncz7+U0FqwKXnPeAfOLYmi2+XdH/P1BmNfviBXV+TFZYSfkjOtSfFOmIbTRmYr9rBYvmEakhyfEvxUUCPPjWhMUVANvE4dZ3lgLvM/KelsipzUXDKTkGevyZ0UkLsU9mMjnW/qj84dwXiT+zfUU8AqtuXg6rlkWyn5kEwB3rogG9XBeVAjjAwgt11dg8otty4DPnoCTabB2JuWnaEcakMHcEkyrTdEKSg/F66YL5MMMDSIinEeUFTMsJxsjwb0f5Hy/2CM3X0Rm35U+8A+Qd0E3lJyURxkBTmR279xfj0LMnvjEEO1Qr6QoGmT33n4SxiKlFzq0c2cd9TiOOHgWD/Xx3dT4U52tnxCDaiOSuMg+IF45nSXHSTKWIqmpL77pj55Xs3I5Qg0a1ApG0+dG/Xo7MJcDNb6dSJCC5AJ/WDbpC7kAGYvKxxrg6JCzYXT3nGg817kH5wVvz7iiMnqGC6X/OuISPuSoeW0F39uV0u2Xt/e+P/BP3Kc9Jvkw1TLK9Atbh346AlzOB1PKRKtjKVtShf5qYeQnjYHxYPncS81YnJrZeZTZNYk2AGIVCSOQ+LMuaCFvnr10rLvrbrcA3rOZiS2UHVMgCP9P1/67HY0g6RxMZQoSAMFYhF+e1I6lE9SEuZ9FuD6FEYdR/IIyrC/skVR+MSL+/vVcrMsNjf3aV8Mz8Xd8rf57fVfKXk+SObH0Icy41JnIpzqb9QjDfdqObI3G5rFsWIdN0V4SpMke1CsLTxK2u8/9RlU0RM/s4ehyMAXlpkOxM1A5ojLJ2KzgDNs9tGWfdJbwT8daEO9CFJSx1/DHDCzf/wl/EEfdXyMB1Kdwc/A4O51kZKvFxdBPCmJB+BxTmK3QuLHAcqxAV6NAe3AqDD8YQXUjcCNN50Ov4ySsHIe9hKXn9d1Tn6kppRwKXbYbm5fCkhSeDX6F41V80huthd08Tkz+46hIRqV9vy0nTgIal0T8vqUfbKkhrcxjY2Uzi0+JQgFMM/O7Keh404WopSHloMBu56p5/osOhmvQPs8+gZQSwMEFAAAAAgAAAAhAEW4NXjmCQAAyR0AACIAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2t1YmVfYXBpLnB5vVlbb9vGEn7XryAWOBHZMpSTpgeoACV1Y6UxktqGpPRFEIg1tbI2obgsd2nH4VF/e2f2wosudoIGhw8WuRzOfb6ZXfd6q0JsvDhelaosWBx7fJOLQnk0y4SiiotM9np2ba1UHiUpZ5lySx+lyNy9kO5OytTdKr5h7r4s0pRfRzktJDNyE5GmLNFSInqdOOHnihVUiSL0/qB5zrMbR50p9lkBD0doVzY0ozesMFRLqmiSUimZdGT1UugVLE9pYsXnVK1b3K7g0bxQ9yjVrZ9m9z2zHqEL4oSmqXv35vT8/YfJeBqCx+QdK9gy9O7WIrUSolTUbN5l4i4bF4Uoer3Z5bvxRXx2PvFGWqxPBre0GBRlNpAsKZiSg0/lNSsyppiMuIDV4pYnjCaJKDNFgh5c2iTvHdBprn4jIBj2PLhyeF/TvRbZKuWJ8usPDlHN1oVQKmXLh8nOs1ua8keILoR6A9oepXp/efH7eDqLJ+PT6eUFeOLFyS//hfV35xdn06G3BGXnPFMhhoPNayaLBZBWL05eDGsJIX46rE2Ex+fPh05JfIKXtWXbluir0w/TMbD76SQ66fXinJaQNla0VJCAq1RQpQXiZ71f61TyIb5fWDaaFSULWqEY9uyFhkLGDz3gox8yumEyh+RrlpT4xLJ4yYuhST69BhUjSjU0okHyz6gavlmylXfH1ZpnvmTpKvQgVUS2lJY08J6+dCp49oJMKovMZb39zEoY2c+Dhnur6i0tUKz4TbyhudZay2i8A38WLWkrjMVw5z1YgKwiXTY++X08I+BWYhgDXzmoGiFbEkQ3TPlkwxRFXwNttbVrLe3M8q6ZWn5jjeNhTcFqP2QElPeDRuD7g0Ygw4PqPqKXtYPt6hV6t6yQYJ59atk7dEhY+9X7H2R/xhahl9Jrlj5AYX/BBPzRxuPNsElTvJI1zW6QqGqMGcJD2+nGK35rKQg9YuS7l+bJEwU6At4WTIqySNifxjQgs0Zut7XstmuvTmev31rnhlYrYAO2QWVroYMNK27YUyBI1j9iAyKtDL7D1bhJKOtjrD3r1QNF4/rNvBv0xX4hGU21EL+VwjqjV5ylyynDhiaKkXNihKL/89NZhb9bUsvf0zkXS1d0LqLdQvqeqqMwrbQWVStdxdLe2jgGhzW2bIy2nzjWixZ9t+bJ+l/5GcMOSbgiFbLdvtKCRs+e7KTR6OSJRbGpETOqnLzoZLV9UmlNtqTmq4r7Yf2AFwKp9Ynr3O26DnWN7CSeTrbaMu9H871VJPCotENAVxJefGVfRRIqp5TeS+w5J/uEOmCUS2Z1K9gKWtLSXxHtCc+4hbhxI9hjsILKSzmUO8+OaoMXu4UxDjyNNsGUQiH58LPgIDGor+nnBFsxWSBzn5yenY3PQBXyx+XZ+ZtzuA8Oy8LrHqvDcRHXHyHLyGLeYM3isJbpnujRyCPjyeRyQo4LMx5sJqOu9wDWDMu+0aO/0CDeT8SS9SHjGx+wzwnLlef/0Ix574X4VOaabejNQCUz2GDwGd51lXpUETTK1x8GURwjRsQxaODp6RFTsCm6RwFC11jKpXocDOZcsU3b+zpvcBFDq1MPxMXGP9KBwaKjTP323+pkO+4hqiPDA7ri1ePQZZszmoVoN1881pmxOKHgUuCldjvHw1NDB2S7yjqmEqd62wZaWAqjI998N2E54qNUkN23Ii03THM/JJZlKYU26sY8JHPAzb+0lLCjwoExQeYs0SOCw2Zpn/4qmVTmQUI8YGsG98h1u32k6R/XX/8i7n3zRFAwnQ9u2BJ7s51NXTeC0bTcN789KdkWRQauegYm4QYEOoK+jdy8Tf5GePz7BDKxXhropWctlKESYJ4ugee8IiIHZxHY9SmkQ1nwbDoS0brho1jO3di1mOubxXaBKK3vsYQ7JACjgELzxfFueCQYUGaDCln1MX/6CwzA/AerL4y6Vlu6XB5XVv9uFwdaaTdgO5hrN28P4mq9pYVoWRA9iJzsVhM1CaAjXXJzh7Ekx4J9LZb3BzYDMBfnvBlpwVOgx/3g9hn6AbEdF8coluuRoTtTozNNGOFNvS3EIsEw1AutYoHQorodH6Bqc7IE1FPsMjcTutEtL/SEwt3UXhH4GH7hb4vnw0lwOZ11c2A7YI09KPvQcLQXxnrX/V0CaZQzgQSPrutYtvZQJmKmN9k9T2gOijJVx3tf8UOAW8+Ka6pCfYpkRlMjeutVKBbPs5R2td9/1Q/mJ7pK9I4LoobaeFyaZ12GeuBalptc+vgyiFiGg4cffNusanRwwyrqVlsZ/h/nUuOaY8Oorv3ukKkPx3z7wV66uDnrq8epChX4ukGqZTPsXyEoPAOjM8BkrWaowx98rUC1ZtZsDG8mbMaRvRFDMzcp/OvOeWWd1nVUH05tjPLQu76H7mA39d3MfnjT1Tq+jd7OZlcTQBnAB9ZKdH3+BfGyB2F6fNLxLos09E6iE+Coj4+ijQAfiownrbwFxxoGL0edDDzk0uac8SvqyXj79Orcw2NQ8PgaU1p+AlTBsZVasWKFHOBO7wE9SQ6p5u0kt7ZGpozlvqZolSEezoEzjAfqozpvAO0ZH3RTp8sYI9ryArjKoIRz3HZQxTeFKFGAWgfbQQ3wAKw7iD/QLmjtW9cgAdqMhvXTEtxU8C8atgDOV+Q3RgtwR6X1Qdghr006PMWdCZDY7GhAX0PJHojo8FpRDkzcLvept6GffYh9aFwYhK5RmGT2g6MIY/Z85k0LxB12mGTHeqoPvDQP71im1iec4y407KEY7BFfPP8FFpceqbuWqfrMCOzoSVdQI+Biy8Q6wmweJgzg+OkpUqB/SRfkbKHMXayx/+7WB0yFG575nSNne7Dsa8mBNgDvIi6pTDiHj1B3t7bkNxz8bPrHM6jCXYzRJ+Za344fwsZZQQu60KVe1aHcVvHd+t7BcmejUMcZbdQRkDKNptP3r826RaLh3u4EqBIoEMViYEPLVNWcErriKRths9+vrYTCZ4Cj2ivOr6hmoSRmr08wPeSQWH+YCaGHqvIMT9H87kG7Hu/Cg8fq7RNzN/SthVQ4JRZIIyR051teiGxO3n34bTy5GM/G03g6nvx5/nocv8UhCSbbR8iuLicze77h4gUyISDGkMGgWvXnFQreLvpodX/Yx0TFFWOjfjesUCus8tpAPGb1m/8lDdrTZAedQq+mql0RWK+1wKnZ98DvsK0xzrtyAGOTxCHX4ClgdTssnX2uiw5+h184WTub9IPHBbuy2/83jP4qhYJdVEiijwKqCg8K2f12VJltBtENAVbsRk6fZoDXAG2MwEgfBgBmBbX5mPgakmj6CPRoxXp7I5o7S8DD/9akY3nqMPjd/3UFwbwPcZIwBeCmqvdtZ017kgnp/QNQSwMEFAAAAAgAAAAhAMidEjqzAgAAVwUAAB0AAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2xvZy5weX1UTW/bMAy9+1cIOlmF56A7BsiAds1hWJEWWfdRFIOg2HSjTpYESV7bBfnvo2Q5CTZsPtgS9UTyPZIuis6ZnnDeDWFwwDmRvTUuEKG1CSJIo31RZNuTN3paGz+t/KsfnTRGB3gJSm4mJ36w1oHP560IEGQP0+m0r0h8/zIaRpwVYXvi5Ba3RfF5tfx2u3x/t7wiC0IHDS8WmgAtLQr+6e5idXWxvuLXHy7XF+t7RMRLpfE1EpMKabHaCgc6INp0XCg1J61swoMPriL4+o53dvsCnxY6osxjqeAnICoDwOZlj3TEI+Td2VknQbV+TszmCfNh5M07skIm86Ig+GjzjI4nojVuy4lrPYSG1dKbzrhehGT3yGlBe6mU9IBytp6y5OdZhu1BzfLm09I5g+G/CDVAWrN5wsXHOqlDGWtVt0Nvfbmj0Tedx2wqQhMx3KVvpJAVwaPIk84TXdxlqmjIqyPfPatIFHaBxa99aM0Q0KAGv13cuQEY6tgo4T35iDF1yrBcvjRgY0PlXC2eZ72fjWt9CRE2J5fCwxEbBUWps54OsEt1NIxoRmRHpJfaB6EbGI0VKY9hK5LVYoyA8kCOrZNd5Bz+tP8/EatEExvX4Sc2JK1IuoUNl2wb0fzgfKzdFoXKSOmxCCF3yFQwLXqYWjbB6rDhnUNr3fHGtFA3JrVxBLLDNWQeDdhCXGy8UUOAkuHctuTvgYhBpR7x4yD4Y/wDH0yioxG3S8D42ldESQ1kd0gsbrXZ08P1SYMDAoUMp9Xq6O44vXt09WpzpRjKFaNwvt+lDNDtWA0vXrnwyNr5wK0zTex77DI7hDR6UfNZtM/OZ107O6enk1eMNcp9/UC9GVwDNM44xTbWgf57qE4GCX8f7WDfxt+IsaBz+Crab/jX9c3q+h7H4DgBdaqRKRkrfgNQSwMEFAAAAAgAAAAhAPsoVZAlAwAAXAgAAB4AAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2xvb3AucHl9VG1r2zAQ/u5fofmT3LmmG2wfzDLoshRGu3R03VgpxSjOJdViS0GSSQv78Tu9+DXdRCDW6V6f5+6iaKNkTYpi05hGQVEQXu+lMoQJIQ0zXAodRUFmeA1ev5RVBaV7zdiqbI3mrKrYqoLIa2WV3LZPP5aLX98W89vF55RcCnkQC6WkSgmqpOQg1VoHmxqM4qVu7b76axR9Wd4ubn6eX5EZeZedRdHV9fVlMRC+scKbxfe75Rxv78/s9dP5/LK4vrjoBFFUVkxrspTmDgztE0nyiODZ42OndNMIASqP2mMV1rBBsLjgpiiohmqTEsFqyIk2WIw2sM87FO6zLEuJXP1GpB5SokA/izInm0oygxn5XC0CYgvaFHvWaOif29wTcvoR8xXgM7THxs1s2NR/2rDh0wcJl5FndBlMnHarONIZRyg0gMhDAWhuk5horBvr13+3USzQYy2wCONLHPcgKtmIdUAwUJ63ZGOO3DSu+drwKTlhatvUIIxuZQNkOn7s4Zvensxmg2Kwq9eui7NaYntLwUuakA99MT3G9ijAmRAvgGJrbiN0z22VzBio94YOqOlzTyYkSgMU/CQEFCYaHaw1F/SYVTRjT7Qdg3Rkc0LeJolFw2cGFcqOyfEUHoHymtChr7GXQaslPaWuGM+o0w1DMWV3QlubTVBDtyVuAzrocfRLWoy4NmwHM3dFcJky+sDNI+3XS5IMG8En/Wo27MQxybiAaOzk8aTKmIuNjNPhuPlX/MW4snaasC3jIk5GDsc97/6xTAtQ1xn/WxP/6HOEMvdgGfU8WAXoik7bC55K2BuycH92CJgmk8p9a/vF6xvQmwa5nVSX8g7Q/2DDHY9qJeVuUMw9luBX2B9HMl4ni220uHH3M26G9k7toQMkuAnrZzryHhHZmFLWVsevbOrJspn5qg6PvAJyq4YDvoItEza8MLBOu+mdDkLqwqUWkaNOdSvMxuobYESOC+38o2ObDe0VX+JoryRCUI8dhM7v/HjKgiqmN4KzswyQvLxgOi1qwbft7KrWFZKd0BAJpX708cPuGNwck2DklNCjvXHqgU1wDP8CUEsDBBQAAAAIAAAAIQB9N2c0EQgAAOsWAAAhAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9tZXRyaWNzLnB5nVhbb9s2FH73ryC0h0ibqmZdFwzeMqAr0rVA1xqt0W1wA4GRKJuNTGoknTbz/N93Di+6Wemy+iGxeTnnOxd+55CzWaXkluR5tTM7xfKc8G0jlSFUCGmo4VLo2cyPaVlcMzP8pZm6Yaodu9Xhq9koRksu1u0A3zKnrZB1zQorO6NXRVD5lNY1vapZSn6jTYM77eqNMU3m1ISVv1DNni+Xizfsrx3T5jkVZc1USpZBJ06+dcisDHOL8sL2hZJGAoiZm8xq2U7B15TsBPvUAEBWzmazoqZakwVds/nMfgh8SlaBz7jgJs9jzeoqJY1iFf80J9qohDz4mbySAnYQ/8E1We7WkHO/eDRb0S2vOdNzUvLCrEBQSmqu7bfLS9i1P3TaaVl6xYJumVWbkmsuSv91y6gAk/0v8CurQbB3rJONYlNyQ+sd7K9qSU0PeLAUP9WurkF9Fe37Zhz2qPkQtctqLpiGdUNrIHQGANNdbWIUlJJVFX1Fnl+8XJA9DhzI3oM9RCnBueWfi4t2Dm06RJdJq4YLzUsGeqI0yj5ILuLqZH/Nbg/n0T5nuqANK2PDPpnkEJ2QSioCkynBEdjrXZFxw7Y6TpIh+gz8w0QZg6lW/X6/d+oOB4DiXJV9+z0gJbwKSEAcI2HHcFXSBczQa+YjJs2GqbnNqb7HW3cDZOcp51EAbXf0fOrRd/l1nEXHfrfSVvNHl0kGvkAz3cij+WUfJ8xZnBYa5EgPmWJAEoJEwe/RHiUc3ovIgm7hjpBYjwDcdpGNAy4GvTN7lvpx686Q1d5TjLOZYk1NCxZH799DvsBf+J+0oyfRSUpOYOgk6a0UbqXAgMwWby6evfgDE0hLnUMQhMmjWf52ebF4i6fMaowUK6QoeM1yvSsKpnU0J3G0prs1Q2G/bxjGBGiOAUzWnGjILG2I2oH5uIGVrMyiJHXScC4IypEJtaHbJteopDwWLVq5TuqExA5fRXkN3A1ygbFrK6uQO2GYQmnPYJaViEsTWbVyraBDy2+/MaN4oT9PcV9vpQKqCDy9WmEGA4Vg/l7eSXq4CdyK/0YzNVQQmGkrRfYSBuJktArRDjix+2ZJy1GjY8H9weYY/sAcczE9jAEBp8JhFEB6Sv7NBBwUS7FIcWHgCIUCj5bIbvsIPIwRzLYSSqQUvIiTsQobywFos2vAY2PUPULHeKrA6Wizp26fNHNyJSUcYg/e/QQRzyiwzx28/ZGbTc/VI7ZwKaVTm2GAymdRS+DW7+3Zndy7wjVoiAc5QUfB2a3YduAfssftB2RSP+iodLTugV83EB7QtgjCQLaG4OFgSk4T8g2JIUYB3tAIUBt8Oxi3xYDasutE22Djn7hHk6gPUrbHlD6L5vf0v6c0a5tNWgfaQ+pY1IZhNUFHl6EKoCU9K3s5FXzYoRxm/DG1D33fSbIJfdxwDLuMfisB4cWEnKpvn3UL2GLFEK5HbDJ1wrJGNjHicSQ0DDAm0+e3r3Arhtjb4U3ozC6YMrziBTXB+Cu2hrLvjUwJVFE90TwFZXY1VpqW03sScZbiKHgL5ZCKK+B66RY2FLzkCRuEumVmA27Zsu0VVB7bEuus679ARquqgMIrjPYAjIT4VjvNjiDcIXVuFzKqsH5bdAiLg0ALC+Th/NMnPe3Wry5Nop4GyF+qzETJ865MiWXW2Pk1Sf5THrTmXN1OCgSYQRz6M+kdVzfqQlhL6cgVvRV9EXf2SsIKxbU00asJvV695jchf1AuF/2UQSL/n6QxVgUcueXulAdYLXEn5Cev9H49XgM1HazB0h67Tim5H7ZQeFMSY8/ekkPSVeLpvjVsdgToTz9QEdzHWBn3WdAe17Z1P5YS8Gd4O3JYBlBSqN4oKZpbZQevLbnLjiEtJB0pe/a505wRiLa363Ac60a9sKVTYrutgWiUiKKTMW1bfTaqSdvSuftvPHEnTuY+0UGewobUduq3WKLtnT578ix/8epieWZrpBvaUJ2XO2g2DC2uc97cnEHauXI92NMlmbuy51fcH7wpfkT5aOsYyBGSifPnV0Atw2+ygYx2Iy8Wizevl6/zF4t3ZylpB9+d5e/OXr96+Sd2Bh3N9F4xsuVT76HsCPyQl/y0i25/xD4iAK3YW0U0nPNGrr697Jy0sU8XOVNKKs8Qyj1qzIm8+sAKqDGOy8P2MD7lTisGw3ir4YpXQPdeyThBhT2Hcw1Ea6iAi5Fdn5KLTwVr8DkmIQDH9hLHi55KIdyjzQUOjJK+lus4sivxzhGsryIq9Eem8O2FdobtuwcWJz2xN2Wft0tW1zoObzRtrv4Xb2VZ9oWMa3fO2pSFU+/uQg5JSjCmcziWBvtyCtGilcH7eydw4oz1blLOLP9IFU+/XfXciUBKmf96sRwfm3H3irll6zGcl+ihhx3d1fK4UMSPTk+Rh+xaTxnjtulY9obR2mzuIdo28164D0LnMk8Y359+l2LhvXez5sU/Pn3s9g1cFWbDxYmanfbRGj4mHPvwSpZIevZVgYlClmx8z3GnV5Q5nLxGQt8cOwV3LQM/lYAlgsNi4Ag8WN429kqPKh42NeXiRwLJoeEUnZ9mp9njH0mxoQo47Hxnqgc/RPcV/JKJNQTEPuLFNXT4aEuSTGzvdusp6z5WcKfIPiooZU7G0LtwrnNotDRtu38oU1tqfMf/NVXrKUYa1kK4GM6cQvuIex5KUxxF7nQlaTgeDmH3IuBOVgw9JNzrznWPnHMAwm7w1bekDHqh86WCaprZdtMb2t5p7EPwv1BLAwQUAAAACAAAACEATYIIVw4DAAAWCAAAIAAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvb3V0cHV0LnB5nVVRa9swEH73rxB+srfUtH0YJbSFbYRRKO2g3VMajGyfG62KZCR5acjy36eT7NhOnA2mFyfy3Xd33313DoJSyRVJ07I2tYI0JWxVSWUIFUIaapgUOgiau59aiva31N4zl5xD7uwSmuWt+1fKOc04tEbCwLvhLGvf67qqFGiL/f3zj6cZuSHnyWUQ3D8+fJs9Paf3dw94d0Gur8nleWBPzqnW5J4J0NPAHWJPAaXNnQlm0jTSwMsJMfQNpvv487k2ajEhD1LAIiZnt+7X1DnjQZ8kRR8bDh8Hb2yOxr7JwrALWAIUTbCCGjol2caA7oHvMT6sl5LDZIgV9f59dAhxoivOTJSFLyKM996sJBxEzzwmt6TPUFcGnrFY8+MMLBlYTetVSkW4ZZUw4RGGoN7PVhWhUdxjHe88CfjmmIQWwajNGCRy7TCTAnJZQBTWpjy7CickVFBxmkMYd1TAew6VITP3sFojVBNQSqoDaLqJUKRJUa8qHW1DDr+Ah1MSOmME17JWFtteydpUtcG7lRUifcXLMqSeDVmSLZLvqt754gjThEttpmRrNhVEDjNO0lTQlZ2cXbiLewSB8CIZ04XtbNeQEXacwho1tNJ/tgPUKP8/pD9xM8hEbcdnaGG14cwyKfnpCRnIaA/VzEwP/MBtCbyYYgDy28FaB3x0FTgZ9GVkbccYc025cY9EWRtWReGLGg5LFxI7ZdeXD0lFcZi3a+uk5xA7q27a/N31X6atF+zjjdXNi9gi6C4cWCmwW1UMSSl5rZdRPMJUU6AbfCzU1xkT4BoOePMg/9TXIRljNbjW9us+VWfbuwATwFE72TFcagRZ8ZxYHScgTk2581gzs9x/FKLHp5mbrS7d9ZJx8Ot2kF4TCR9zqZO1YgaiC7+YYzJdNNkWijLbWzf7dgAKlps5E2biPyiLw/xxKZaFl6TGzdh4JhZ9paNeXmiZooWi4hWiq3iY3tHy6+Vs01VAiwgDuQ/dxach9c3S+8Jl/sbE693j7Hjj4ckszNvg1vYfO35M17i5K9MvHcdb8AdQSwMEFAAAAAgAAAAhAJmoTr7UAQAAngMAACEAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL3Byb2Nlc3MucHmVkmFr2zAQhr/rVxz+ZIObdPu2QAehC9vYSEMb2JgxRrbORFSxhCTTlLH/vpMiO9sohYmQRKdXeu69O8Z6q4/QNP3oR4tNA/JotPXAh0F77qUeHGMppt1Z3WmlsItnC95205VbrhRvFZbw2aPlXttJPng8eSXbSelGYyy69Jzh/vDH4Y62jD3s1/tNCbv1/Wa7L4G29/vNB7iB6xLe0OcdY+yLVIoiE7eq5OBLoK+6hK0esCaNwB4cDiI3UqwgCobx2KKNmwKu3kfpijGg9ST9Yc4u31nd0e9XrR9Hs7FW22IVZWFpt3gkfnh3erKYeFS4Rvd5r5UIoOAokpR0vnLe1glnkYo+QBLCErJwNSsWFrloQtFy+m+49TJUO8+KrKje1gtnlKSjhJOuEaSfHUZUq7VKFG+fL2knZEgp77OlIYvLn3Tz1/K/0NV1TSjIsx9ZCdn3rIgAPHVoPNw9xGK9DE1Mh6onGp6oJG620o5Wosijg2mIKj8aau7c21A8ltp1kAphb0e8sP5yG1ZsUDA3OhoWatsTl56C+RXNEW2/be8+rbcfi/lScnFLj4s0Av/4uXiaQ7IPILihAX1V9yxRiXNOKZVzao3XDRXDd1pgfg4V7DdQSwMEFAAAAAgAAAAhAJRuftRTAQAA6wIAACIAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL3Byb2dyZXNzLnB5fVI9a8MwEN31K66ebHBMpg6GBErI0CVk6FJCMIpySkRkyUgKHUr/e8+WHdul7S0638e793zHmHS2hqqS93B3WFWg6sa6ANwYG3hQ1njG+lhQNcZ6YbVG0WULfhJD04ZrzU8aWawqtL0MKXIfQdsM0Z0N7xgY27+8vW53my2s4Hm5LJaMTGjuPeydvTj0vqQIkJ1REltlVKiq1KOWOQhtxa18DD8cjjlIbXk4ElzLuagtibFGiQwWaxpqsOzAWmsxiqrDoPLu/ZFzyL01ef/llRFIlUmSQ8d0YFXzM3aMJkN+Reqax74ProLvpcSCEnxwUxQ2AikJpGWGN2oZJw0sJ+rSbArSU3la/QNFO0sTZaQlqYmjlStzad2WcXRj1yo+2V9qozOdPqMFixnpNQzXMGfjuPLYX0wqk3BF6DnBvTnzgLSBG3r6PdAMRwOfcfZXkrFvUEsDBBQAAAAIAAAAIQBMeMNVDgIAAPsDAAAgAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS92b2x1bWUucHl1U8Fu2zAMvesrOJ3sLg2SdBjQDGkwDF0ORTdgCwYMhmGoMZ0IcaxUkpt2hv99EiU3PWw+OO8xFPn4KDNWaXWAoqha22osCpCHo9IWRNMoK6xUjWEsxjSykD7etw9YiKMcsu8cH9H7VmulY1attkOCg69BdRyi35T9jZax4uvnL+vvP37CAjrO5zAdAd/738nFxZXD9xF/dHgV8bXD64inM0fupGMzRyb+RCQzT1aRXHmyjuTDpGeMlVgBNrXQW0z8UPM4yqYW8jAHY/UITqKxWBJJ4fLGqW5wzugB98gKnFVDFoX8o9EZ2hAVZo+lm803GFPlhN5pxs0RNzzPuEajWr1BE8hji8YSNlZpsUWeD72M/IMJVUzhZhFo6J3+s7nVL+c4KRjmJQ3DeCnl4PMGj/a8SCcd0IM3pYU0GDeXVLyjKj2UCg35sNXqBLTqjlT2YBV0oUn/KeRJayAO5p02BnbiCUHUtTr9UnV7wNvno2iMu31LSDpS0Kc8DXW9/yTHXaqEy6ZS3O31ic55FOyuvHqgSTW8/klqF3HyB3RJuKD8kRN/WgxehItB3j62Libty3n/Va2EnYflH4Td7NxqNY6rtq6JJpon2eTyepy/T5Nsf79a50u5TF33oVb69uLQmf/6a3dIOqAbDr/TPcjgdduUqJ2RquShZNh7UJhQ4Wyap3ABwxeWheAsz9lfUEsDBBQAAAAIAAAAIQCrSpHvJQIAADkFAAAfAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS93b3Jrcy5weY1UTWvcMBC9+1dMfSg29W7SHk2dSxNKCU0gaZpDCEaxx16xXmmRZPoR9r93JEuO1W6gOhhL8/Tm8ylJaHVK7qCuu9GMCusa+G4vlQEmhDTMcCm0x6y34xPWbM8D5JMU3cAbU8AlWabvhVJSefwg+wClX3+4Q6N4o4Ph67RNkvMvny9uv0EFqZZ61ZBbo8bG6BPWozCrlveoTZok99c3l7evwn5ItdWEurm+uzq3sA82xWZgWsO9tZVJWECrxY5S54Kbus40Dl0Be9mWQKQFTC7DZjQcdQmUxG8UGs0DHT/msDqDKymwdHR2WZZ1TSyF/51o5p3jCTslR9FqCtPhAzJgTl+CdEAfoa9gGWpXgG1M6cq/CGiOiHdArYyiAaniCM5gqthLHnYppJkQf6U2x3xqmX0w647xgYs+y+FtlKn1FDA7rg3boiAQDhpjvnfwfhlxZPv4P9EZ9Su2ewq0c5bZEuWzGX82uDeQxRPsZjc/SjLnvJgbzzw15WgLAklnr9NtC7ICYC0zLOtS6ro+eZ4n5pDmyxK4W+seTZYuxJgW8HzI3bGTQg5vqqi3cfzOpb+Ox1wWk5+HVKGWo2rwOypNjtJHcuQ8lBH9IY/4SdhZykUniSh1GrQ/ZsM1NLJFcIKEDSqkc3tSLcny12bL69cORZLYam+Y9gXHNluUoyTVNE6MBcyKfJJy8AKYhmT5mi1LV1X/WKZ3KLdz658kKx4eUSR/AFBLAQIUAxQAAAAIAAAAIQAte78yCAAAAAoAAAARAAAAAAAAAAAAAAAkgQAAAABhZ2VudC9fX2luaXRfXy5weVBLAQIUAxQAAAAIAAAAIQD95uov7ggAALcZAAARAAAAAAAAAAAAAAAkgTcAAABhZ2VudC9fX21haW5fXy5weVBLAQIUAxQAAAAIAAAAIQByEgIeFwEAALECAAAQAAAAAAAAAAAAAAAkgVQJAABhZ2VudC9hY3Rpb25zLnB5UEsBAhQDFAAAAAgAAAAhAOyn/3biBAAATw4AABQAAAAAAAAAAAAAACSBmQoAAGFnZW50L2JlZm9yZV9zdG9wLnB5UEsBAhQDFAAAAAgAAAAhAMhlsVh2AQAARAMAABAAAAAAAAAAAAAAACSBrQ8AAGFnZW50L2NsaWVudHMucHlQSwECFAMUAAAACAAAACEA+D9x0+AFAAB6EgAADAAAAAAAAAAAAAAAJIFREQAAYWdlbnQvZGNzLnB5UEsBAhQDFAAAAAgAAAAhAKIumLW/AgAAiQcAABEAAAAAAAAAAAAAACSBWxcAAGFnZW50L2RlY2xhcmVkLnB5UEsBAhQDFAAAAAgAAAAhAJaSGg4HAAAABQAAABcAAAAAAAAAAAAAACSBSRoAAGFnZW50L2VudHJ5L19faW5pdF9fLnB5UEsBAhQDFAAAAAgAAAAhAKdhL9ZiBAAAagoAABcAAAAAAAAAAAAAACSBhRoAAGFnZW50L2VudHJ5L19fbWFpbl9fLnB5UEsBAhQDFAAAAAgAAAAhAHqX6NskBAAAXAoAABkAAAAAAAAAAAAAACSBHB8AAGFnZW50L2VudHJ5L2Jyb2tlbl9vZmYucHlQSwECFAMUAAAACAAAACEALfrAZdIDAAAQCQAAFQAAAAAAAAAAAAAAJIF3IwAAYWdlbnQvZW50cnkvZXZlbnRzLnB5UEsBAhQDFAAAAAgAAAAhAC3IwGlpBQAAZhIAAB4AAAAAAAAAAAAAACSBfCcAAGFnZW50L2VudHJ5L3BhdHJvbmlfcHJvY2Vzcy5weVBLAQIUAxQAAAAIAAAAIQD+liIjEQcAABcSAAAXAAAAAAAAAAAAAAAkgSEtAABhZ2VudC9lbnRyeS90YWtlb3Zlci5weVBLAQIUAxQAAAAIAAAAIQDD4IAIvgEAAPkEAAAaAAAAAAAAAAAAAAAkgWc0AABhZ2VudC9leGVjdXRvci9fX2luaXRfXy5weVBLAQIUAxQAAAAIAAAAIQAg5g0SuAAAAE0BAAAcAAAAAAAAAAAAAAAkgV02AABhZ2VudC9leGVjdXRvci9hcGlfc2VydmVyLnB5UEsBAhQDFAAAAAgAAAAhAFxVerEVAQAAgwIAABkAAAAAAAAAAAAAACSBTzcAAGFnZW50L2V4ZWN1dG9yL3BhdHJvbmkucHlQSwECFAMUAAAACAAAACEAijWdW4ECAABLBgAAGAAAAAAAAAAAAAAAJIGbOAAAYWdlbnQvZXhlY3V0b3IvcGdfaGJhLnB5UEsBAhQDFAAAAAgAAAAhAAJku7WVBAAAvQwAABsAAAAAAAAAAAAAACSBUjsAAGFnZW50L2V4ZWN1dG9yL3Byb2Nlc3Nlcy5weVBLAQIUAxQAAAAIAAAAIQCWkhoOBwAAAAUAAAAaAAAAAAAAAAAAAAAkgSBAAABhZ2VudC9mYWlsb3Zlci9fX2luaXRfXy5weVBLAQIUAxQAAAAIAAAAIQBSOVq+WQMAAG0IAAAaAAAAAAAAAAAAAAAkgV9AAABhZ2VudC9mYWlsb3Zlci9ldmlkZW5jZS5weVBLAQIUAxQAAAAIAAAAIQCWkhoOBwAAAAUAAAAXAAAAAAAAAAAAAAAkgfBDAABhZ2VudC9ob29rcy9fX2luaXRfXy5weVBLAQIUAxQAAAAIAAAAIQC/7a/krwIAAPIFAAAWAAAAAAAAAAAAAAAkgSxEAABhZ2VudC9ob29rcy9jbG9zaW5nLnB5UEsBAhQDFAAAAAgAAAAhAO0cxfkJBgAAwQ8AABcAAAAAAAAAAAAAACSBD0cAAGFnZW50L2hvb2tzL2hhbmRvdmVyLnB5UEsBAhQDFAAAAAgAAAAhANetJ/WVBAAAoQsAABcAAAAAAAAAAAAAACSBTU0AAGFnZW50L2hvb2tzL3ByZV9zdG9wLnB5UEsBAhQDFAAAAAgAAAAhAI1Q5FHoBQAAoBAAABkAAAAAAAAAAAAAACSBF1IAAGFnZW50L2hvb2tzL3N3aXRjaG92ZXIucHlQSwECFAMUAAAACAAAACEAMt8uDFAFAAB8DQAADwAAAAAAAAAAAAAAJIE2WAAAYWdlbnQvaW5wdXRzLnB5UEsBAhQDFAAAAAgAAAAhACa67RE1AgAANAYAABQAAAAAAAAAAAAAACSBs10AAGFnZW50L2xvY2tfcmVjb3JkLnB5UEsBAhQDFAAAAAgAAAAhAD1PzeE+BAAAbAwAAA0AAAAAAAAAAAAAACSBGmAAAGFnZW50L2xvb3AucHlQSwECFAMUAAAACAAAACEAjq5Hw9AAAAAkAQAADgAAAAAAAAAAAAAAJIGDZAAAYWdlbnQvbWFya3MucHlQSwECFAMUAAAACAAAACEAiqpd+gkDAACuCAAADwAAAAAAAAAAAAAAJIF/ZQAAYWdlbnQvbWVtYmVyLnB5UEsBAhQDFAAAAAgAAAAhAByMVuHWAwAANwkAABAAAAAAAAAAAAAAACSBtWgAAGFnZW50L21lbWJlcnMucHlQSwECFAMUAAAACAAAACEA9XOnre4FAABcEQAAFAAAAAAAAAAAAAAAJIG5bAAAYWdlbnQvcGF0cm9uaV9hcGkucHlQSwECFAMUAAAACAAAACEAJ4H2D9QGAACpDwAADQAAAAAAAAAAAAAAJIHZcgAAYWdlbnQvcHNxbC5weVBLAQIUAxQAAAAIAAAAIQCWkhoOBwAAAAUAAAAXAAAAAAAAAAAAAAAkgdh5AABhZ2VudC9ydWxlcy9fX2luaXRfXy5weVBLAQIUAxQAAAAIAAAAIQC2xpW0TgEAAIECAAAaAAAAAAAAAAAAAAAkgRR6AABhZ2VudC9ydWxlcy9kZWFkX3NlcnZlci5weVBLAQIUAxQAAAAIAAAAIQCNFvtb7AIAAKMGAAAVAAAAAAAAAAAAAAAkgZp7AABhZ2VudC9ydWxlcy9leHBpcnkucHlQSwECFAMUAAAACAAAACEA01JDLVMFAADnDwAAFAAAAAAAAAAAAAAAJIG5fgAAYWdlbnQvcnVsZXMvZmVuY2UucHlQSwECFAMUAAAACAAAACEA4dbevrYCAAAIBgAAGwAAAAAAAAAAAAAAJIE+hAAAYWdlbnQvcnVsZXMvaHVuZ19wYXRyb25pLnB5UEsBAhQDFAAAAAgAAAAhAJ4z/ugUAwAAdAcAABUAAAAAAAAAAAAAACSBLYcAAGFnZW50L3J1bGVzL2xhYmVscy5weVBLAQIUAxQAAAAIAAAAIQBRYvUAEQIAAD0EAAAOAAAAAAAAAAAAAAAkgXSKAABhZ2VudC9zY3JhbS5weVBLAQIUAxQAAAAIAAAAIQCWkhoOBwAAAAUAAAAXAAAAAAAAAAAAAAAkgbGMAABhZ2VudC9zdGVwcy9fX2luaXRfXy5weVBLAQIUAxQAAAAIAAAAIQClvtUWUgIAAAAFAAAWAAAAAAAAAAAAAAAkge2MAABhZ2VudC9zdGVwcy9hcmNoaXZlLnB5UEsBAhQDFAAAAAgAAAAhAJiLPhH9AQAAwwQAABsAAAAAAAAAAAAAACSBc48AAGFnZW50L3N0ZXBzL2NlcnRpZmljYXRlcy5weVBLAQIUAxQAAAAIAAAAIQBj4h9eRgcAAN8VAAAcAAAAAAAAAAAAAAAkgamRAABhZ2VudC9zdGVwcy9jb25maWd1cmF0aW9uLnB5UEsBAhQDFAAAAAgAAAAhAKSW7xYHCQAAWx0AABgAAAAAAAAAAAAAACSBKZkAAGFnZW50L3N0ZXBzL2RhdGFiYXNlcy5weVBLAQIUAxQAAAAIAAAAIQC/PXi5hgMAABYJAAAWAAAAAAAAAAAAAAAkgWaiAABhZ2VudC9zdGVwcy9sZWF2aW5nLnB5UEsBAhQDFAAAAAgAAAAhACrpfuTIBAAAowsAABUAAAAAAAAAAAAAACSBIKYAAGFnZW50L3N0ZXBzL2xvZ2lucy5weVBLAQIUAxQAAAAIAAAAIQDvpixh+gYAAO8RAAAYAAAAAAAAAAAAAAAkgRurAABhZ2VudC9zdGVwcy9vd25lcl9zcWwucHlQSwECFAMUAAAACAAAACEA1IwHZJcDAABNCwAAGwAAAAAAAAAAAAAAJIFLsgAAYWdlbnQvc3RlcHMvcGF0cm9uaV9maWxlLnB5UEsBAhQDFAAAAAgAAAAhAN+KX0lEBwAAdRMAABoAAAAAAAAAAAAAACSBG7YAAGFnZW50L3N0ZXBzL3Bvb2xlcl9yb2xlLnB5UEsBAhQDFAAAAAgAAAAhAJz0tj/VAwAADAoAABgAAAAAAAAAAAAAACSBl70AAGFnZW50L3N0ZXBzL3JlYWRfb25seS5weVBLAQIUAxQAAAAIAAAAIQCzMbMwfAYAALwPAAAVAAAAAAAAAAAAAAAkgaLBAABhZ2VudC9zdGVwcy9yZWluaXQucHlQSwECFAMUAAAACAAAACEAW/hYCsgDAAAJCwAAFwAAAAAAAAAAAAAAJIFRyAAAYWdlbnQvc3RlcHMvcmVzdGFydHMucHlQSwECFAMUAAAACAAAACEAXsOk0tYBAABfAwAAGQAAAAAAAAAAAAAAJIFOzAAAYWdlbnQvc3RlcHMvcm9sZV9ydWxlcy5weVBLAQIUAxQAAAAIAAAAIQAAzBh8owsAAPkmAAAUAAAAAAAAAAAAAAAkgVvOAABhZ2VudC9zdGVwcy9yb2xlcy5weVBLAQIUAxQAAAAIAAAAIQCZA7gOjAcAAKMVAAAWAAAAAAAAAAAAAAAkgTDaAABhZ2VudC9zdGVwcy9yb2xsaW5nLnB5UEsBAhQDFAAAAAgAAAAhAMS6JFBqBQAADw4AABYAAAAAAAAAAAAAACSB8OEAAGFnZW50L3N0ZXBzL3N0YW5kYnkucHlQSwECFAMUAAAACAAAACEAsy4s0KACAACUBQAAFwAAAAAAAAAAAAAAJIGO5wAAYWdlbnQvc3RlcHMvc3RhbmRieXMucHlQSwECFAMUAAAACAAAACEA+pRGVogFAAA5DwAAGAAAAAAAAAAAAAAAJIFj6gAAYWdlbnQvc3RlcHMvc3RyZWFtaW5nLnB5UEsBAhQDFAAAAAgAAAAhAJmNmJGSAQAAdgMAAA8AAAAAAAAAAAAAACSBIfAAAGFnZW50L3RpbWluZy5weVBLAQIUAxQAAAAIAAAAIQDtv8H/GQQAADUKAAAMAAAAAAAAAAAAAAAkgeDxAABhZ2VudC90bHMucHlQSwECFAMUAAAACAAAACEAaR/T8sIFAADxEAAADQAAAAAAAAAAAAAAJIEj9gAAYWdlbnQvdmlldy5weVBLAQIUAxQAAAAIAAAAIQAAvn1oCAAAAAkAAAAiAAAAAAAAAAAAAAAkgRD8AABzb3NfY29uc3RydWN0cy9ydW50aW1lL19faW5pdF9fLnB5UEsBAhQDFAAAAAgAAAAhALsnj3hmAgAAyQUAACEAAAAAAAAAAAAAACSBWPwAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvYWN0aW9ucy5weVBLAQIUAxQAAAAIAAAAIQACjokKGAoAAOcdAAAqAAAAAAAAAAAAAAAkgf3+AABzb3NfY29uc3RydWN0cy9ydW50aW1lL2NlcnRpZmljYXRlX3BhdGgucHlQSwECFAMUAAAACAAAACEA60hXFsAHAACSFgAAJgAAAAAAAAAAAAAAJIFdCQEAc29zX2NvbnN0cnVjdHMvcnVudGltZS9jZXJ0aWZpY2F0ZXMucHlQSwECFAMUAAAACAAAACEAEZ47FPgBAAB/BAAAIgAAAAAAAAAAAAAAJIFhEQEAc29zX2NvbnN0cnVjdHMvcnVudGltZS9kZWFkbGluZS5weVBLAQIUAxQAAAAIAAAAIQBC+9kKSAMAAKcGAAAgAAAAAAAAAAAAAAAkgZkTAQBzb3NfY29uc3RydWN0cy9ydW50aW1lL2V2ZW50cy5weVBLAQIUAxQAAAAIAAAAIQDetl5ZDAMAAKkGAAAfAAAAAAAAAAAAAAAkgR8XAQBzb3NfY29uc3RydWN0cy9ydW50aW1lL2ZpbGVzLnB5UEsBAhQDFAAAAAgAAAAhANBB9dLTAwAALwkAACMAAAAAAAAAAAAAACSBaBoBAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvaHR0cF9jYWxsLnB5UEsBAhQDFAAAAAgAAAAhAEW4NXjmCQAAyR0AACIAAAAAAAAAAAAAACSBfB4BAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUva3ViZV9hcGkucHlQSwECFAMUAAAACAAAACEAyJ0SOrMCAABXBQAAHQAAAAAAAAAAAAAAJIGiKAEAc29zX2NvbnN0cnVjdHMvcnVudGltZS9sb2cucHlQSwECFAMUAAAACAAAACEA+yhVkCUDAABcCAAAHgAAAAAAAAAAAAAAJIGQKwEAc29zX2NvbnN0cnVjdHMvcnVudGltZS9sb29wLnB5UEsBAhQDFAAAAAgAAAAhAH03ZzQRCAAA6xYAACEAAAAAAAAAAAAAACSB8S4BAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvbWV0cmljcy5weVBLAQIUAxQAAAAIAAAAIQBNgghXDgMAABYIAAAgAAAAAAAAAAAAAAAkgUE3AQBzb3NfY29uc3RydWN0cy9ydW50aW1lL291dHB1dC5weVBLAQIUAxQAAAAIAAAAIQCZqE6+1AEAAJ4DAAAhAAAAAAAAAAAAAAAkgY06AQBzb3NfY29uc3RydWN0cy9ydW50aW1lL3Byb2Nlc3MucHlQSwECFAMUAAAACAAAACEAlG5+1FMBAADrAgAAIgAAAAAAAAAAAAAAJIGgPAEAc29zX2NvbnN0cnVjdHMvcnVudGltZS9wcm9ncmVzcy5weVBLAQIUAxQAAAAIAAAAIQBMeMNVDgIAAPsDAAAgAAAAAAAAAAAAAAAkgTM+AQBzb3NfY29uc3RydWN0cy9ydW50aW1lL3ZvbHVtZS5weVBLAQIUAxQAAAAIAAAAIQCrSpHvJQIAADkFAAAfAAAAAAAAAAAAAAAkgX9AAQBzb3NfY29uc3RydWN0cy9ydW50aW1lL3dvcmtzLnB5UEsFBgAAAABPAE8AlRUAAOFCAQAAAA==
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
        sos-constructs/agent-digest: sha256:f0b46b34ea5db445d8d1b213ebe8171b12df2adfb987d1d64ff773e13395f675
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
              value: sha256:f0b46b34ea5db445d8d1b213ebe8171b12df2adfb987d1d64ff773e13395f675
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
              value: sha256:f0b46b34ea5db445d8d1b213ebe8171b12df2adfb987d1d64ff773e13395f675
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
            name: postgres-agent-f0b46b34ea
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
