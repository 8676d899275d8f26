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
    sos-constructs/agent-digest: sha256:7ae3aca0814f8548ef219e730c9d883d3eafdafa182ba2d63e1b2a479c2c6910
    sos-constructs/version: 0.1.0
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: postgres-agent-7ae3aca081
  namespace: sos-app
immutable: true
binaryData:
  agent.zip: UEsDBBQAAAAIAAAAIQAte78yCAAAAAoAAAARAAAAYWdlbnQvX19pbml0X18ucHkrSCwu5gIDAFBLAwQUAAAACAAAACEA/ebqL+4IAAC3GQAAEQAAAGFnZW50L19fbWFpbl9fLnB5lRjLcts48q6vQPFETTFcJ3NTlaZWY8tZVfwqSTN7UKlYEAlZGFMAlwDteOL8+3bjRVKSlYkPFtHoB9DvxmAAf9ta7kmWbRvd1CzLCN9XstaECiE11VwKNRg4mFT+S/FHQcuweg0belczWnDxGAB8z6yMXJYlyw3HlG5yL+iSliXdlA6poJrmJVWKKY8QQBZj24hcS1mG/YrWmsNhzK6FlXzjd+1PtpdF42UEnLTRvPSIWy6KTFUst0gV1bsOmwdY2g39WrVnu67pni0BkpBbIwG/nU6VVFkOl9V1k2uV1o1AXaTUqsBzmNjlWZItL1uRVwyUUbNiWteyPkv21GxYRiseVCGyShZnSUr56LG/CPkijJCEADghir5mVGVbXiudVbXMmVIJeZF1oX7AU1ae6exuOZ3/OblJyLwRggHrJ8aqs+R7pmueh+vf2iUch9XP7CzlsyybPfOETIDaHs9TwGWegqT/4sLZMs1LzoQOe5d26TbZV5Y3WtbBIx+z3Ya6zZ2UTyqtILaUbhVRMupPn3JRNS3rF6rzXVbK/Clx32A0L6mry8uyUZrVNwBKyAK1Yb4d5p7tN6xutYarhDx4+6fg37UUvOsfC4j3xksC1pXqnhZjurOV0jrf8eeg3old9lByBpG55TnVrfvOmWAvPlo9nhRb/tjUJt14xJoBOAfPzzABbChkhKQD3LsbtRBQb80QIApW9/iDI7M6U/8Lsf47U7zon7WClAJINfwPMW9Ac1n2MWumNKSczo3sGo2gdcmKPjZkPVBdQLbLHgp4IaP7DtLCAxzaM2cvvbAcDBbLyd3VYjm7uSFj8uvFRXoBqfw/9/dfFrCOow3bSudxUUIi8NX6Nc2yPYUckLUQTZ+YBL+JhkB99cdyNkVyEPo3E4rp+FtkPBAJ0CHxF50Rf7dM5Mxs0A0rVfQdWEwul7P7O3uCmnHBMS/zvw2a05qRtFhOHxYjUvBcr+DySagBqzRNE3InBVuvgcu3KJg+Gvk8H592jEaggcfWsvFwCCKtiwDlodd8hzMUbEtQHTEkBcgSEMwjUnJlDrQekg+/QbrUo8GAwB/fkoC1Gn2Eo43JKjIhHK2hUhYQIB1GQ9z/NDKk+HcqccbDsG34xDY5x3BuLDUts9XH9bDFrRlUaUEuDMCF+NhFdxywgNEYIj2WKmXimUOcr6KH+6vsbnI7jdYJOQVfPEwuT27OHqL1MAm8baxmBa/H5qBd9MX9Iru8v7uefc6uZvM+GVQsuA7YT52hnU+vpnfL2eRmccTApej3ied/AOXt9IhQgeMybegOSRb3l1+mS0uRDFoKyIMnBaWPEBOWcjlZWlF9hR0fpKuDTjo8o4TpfDm7nl2CAK8FdMDTe+CkHfkEApGZ8LFCh0feaz3Xpsho3booJIN2YR0NUWLrYq3/sa85qw56EEIVYfjR5wA9QxwZuA1/IxLKtq5jA+14dcezPwYgJDCCtROvaBJbn32vr4u3UfoNkb+DhCyraP5EH6GZbUWAEraUY+rNMOGREaQ5CuGIQATEwz77LnKKPQoG7p4rdqSSXkie0HUjuoqGZexLFySYI+tPPkMAZA/382X0btyfTkc7yEMml9uM1Ekgo09HoDVq1VX19M/p/PfFP05XR67SY7PqClmHq/7Sgj+N1kf+1Paa7zhTVaOymO1GsR0ew8wBhRN8qv6BH/VUZ/lEjQL3gIryqndS/Eo+7AmshXZe/wZGejNZmVzPbqZvXrNkwx65eINBgasdWd5/md695RTKYBm9cygn+5OrN63xR6EjQy8eoSuYmoOxOxqYP6RHIqzhcSYaSwaI4OFbHDtG7fRB3gxlh4W/PfhXxr5yHV8MLUs7uaX2J3arxewz9OW3iRFmj257WOxboe56r087Wdii+Wlm7AcZjxmSKPkXiRxW+peSAnTl+gTLoReWR1EZUMJ2Jy6vPZqLyaMoD/nQ1Us7SYz9EBH7c6mdfAEnjVdekoGsPb+W18oHpZk+4r0fRtCKqD0KPQbdQlc+bhs0S/CELg6ijat7JUGhTgXY0F0T3N/OzxidbTmPffPlO6DuiGD4dqtM7Fu0PjYCT2L7Rq6dIGKLhcPGUw/VtXpJd/ToIjv+6Qvl2hF20mp4GkiX5ivWOI/pMXgYo6A9WKlxyBhBtb9YOmiMCsr2UoyXdcOGqekm41DhvJl+LA6TuRcWebKoI9DDzkmszfSKrrSyg2yMZkQPYNXQGLJdozFNx5tyzfaQStddFimtKsg6sWMTmSmmY72j+UbZIWPshg3T6kJz/SrysZ+uh8NzEvz8AkL86BL/LI8wsqDj+G8fTsfM8AVBPDKsJ7RR7B8KsSNZlHQGMbhtMLmLIV2qXnk1nDiML2CsC//OEEed5stc3EyhPoC7k+pPq9NOdMjUfv20Mt0kjYnRfv00B/vSAQzcI0dmAY7IJABwVY/tZ7qS7jcFJWGUzpR5ABjZWjIITRwXW4k9nKmR+GGchhXwmcuCjU81yLaPuZp9ni6WSBL5s5gXlrF9XDlMg91e+hyrhNhZ1bHcQXQQjNEz/aziurHPC2MiNz57n2xup+YHUU/3IkZ9qZCaxebxy7WzIYN0GELJeJc2ik5Q+DJg7YyZw1m8z6Z1hbSWDThCSF7hngnxZg2g1Nq3lea93/Jo4cZIh5ydrfBRMe50pubdTJWQVOPgq67dOSjl2Jy0j6SuZXETtmuU+k19lIZybM6iDpp7k/f9q+2PsdtmwHVjpu4cNWTuwqP2pVGYZss8VGCVG7XPFSv3Dghj87aUVLtLrfHljusuotnG6XrzF8v12iGCMx70bbZXQG3agAjqt8E6MieIndjU1LWeYYKd/Pse9qVYImzivbAnG5sK7fTQzxlH+ghZwT4PHp7VUR+eYmuebj58O4jw71E4YOFmyBgrq6zBSHigf4fX/tg+Q9niOzAgsvCuPHINsnkZN7YZ+Mm9Paq7Xz/c/cXMPbr8bL9tzwR2OTpl108DXez304JjfTs2QMAYuvDD4BkMwHWzDDWSZTi+ReFtzgY6DhKmbTdPVLgCJT/DKIf95/8BUEsDBBQAAAAIAAAAIQByEgIeFwEAALECAAAQAAAAYWdlbnQvYWN0aW9ucy5weaWSwUrEMBCG73mK0NMuFB+gUNCLF1EEFQ/LUqbp1A07m5RkurLiw5smm9KD2IO55c83//yZRIje2ZNsmn7k0WHTSH0arGMJxlgG1tZ4kRhliVBF5QZalcFHGAZtPhLTAYMi8B59Pp+lUvYaqUsgX6aizLyZ4CqEuJ3hTaC+0NSvbsStiJJ8BlaHKmAyrAH4UEnPLm3P6HzwWCiLC1Q55C6clhMiv+WTNbiXdQq16bCHkbjpQbF1l7rTirfRh6BF+p+FQ/DXbIEuiuSLZ6RZ+wRngnshVqfwgnyPRmEehCLrsatkay2lbqOZrK7K7wHWmrzDEcO4nTU691l4rJY/aKI/y+/iPwpZ4svv4suW89XKZf9y6bYXP1BLAwQUAAAACAAAACEA7Kf/duIEAABPDgAAFAAAAGFnZW50L2JlZm9yZV9zdG9wLnB5rVdtb9s2EP7uX0HokwRoatIvGwR4QNp62LCiLRJj+xAEBC1RFmeZVEgqiTHsv+/4JlG246JoFSCWSd7xXp577rxYjE8jxR5h3Ax6kBRjxPa9kBoRzoUmmgmuFgu/9o8SPLyrg3KizcArLUSngmRPpGakc7s90W3HNmHvC3x1G/rQM74N6zf84C1RQuEKLtVyqLQq5MA129OipqTuGKdBYC3ER8G3OerYnumLorthQzHpWRD9E77n9v9KSiFzxDjuRX1RRydGU+E1R4ocMFG4YVJp3EtRUaUuKvBnRhtY14EWymvvdlFX4+aHSuVo6GuiKe7Abyr9Gcq1PBSa7Kh4ojIcr2yq8FZgwcEZhVva1UHihVaDFrIA/7GiMhJ7lkzT42PeTDrasgNDMSRRCs5y5F9wz8IFrRA7VVSdUFE271bvP3/6cJcjs079B4Ywm1DMBFvC65kvLa12vWBcz46pZ6arNj4o6eNAlaY1RNFuYrPrhfZE7kYPbld365vb9c27jyu/HbyIMPHFLXlAiAbv6X4z6uvVYzf69tjZU34LPIocX9tvi8Xd33+s3//++a/VLfaxQEv0i6m2mjZoTxhPidwOe0ioKgHCSt8DYB5yZLBaWmxm6Kdf0SfBaWmrFMET7G5YR0GfqaVJzf3VQ2ZPAfgatoV9U60AXFKrNJYsJEAKa/qi08xJKKhzo9B+YtGkToXbZE3YX6JEQshNdfNtUtpd80gKzMEX7tVmBaqSkicA0dJ6kKPfSKeoPQEAniQhca0r4NRFztoWrgfb+Ra04VZ0NXqD3maTZHQZXDKCId3Z2o7tDw/4EQSYsmYBxdWRb0qLvp97Fp7RGzgEQpsDrroB7pMJcIcp19m994mqRE+Th6xwC2l2ohGsgZoNio0hULec0rqD6ptpy2dpz06NMw/wSCjSWa6zs6ejhNGXivYapREbBoDngWMzRBSiZmm6HEgwTZ6J5CZgOUo2tBHQPUwM4StgObUCHmD+lpX9gI7yzQqbxJEcahiESgzAXu0B6ZaiwGkKaYHM6RL9C62F+vsLjDnZQ1v7LxnhfASDyYYZTc1rBnoaFNkpskCdy+E8LxONjeqOJaMkvFYTUBHpKZPk6Gu1kh2hJCLIC9DKp+r1HTz19H0pErMEe8B8F14cRb4awBLVrLJsmZuh4SGmyR/ML5MNs+T9cF+PaPesh/DtnIMORFO/SkNik+u3PxdX8HcNV4pnvlzLgWaFvSqd+RF3vu8u9MimJPHuHRNb6Qew897O0VbaJgdrMJa499D3kjdmLclsdDYwfpbTRBsR7LkqhlRHM0EGww/0X5VmJ2GdupYZzpYXiH7hQlXtcgjhjtZwGEQKs5JmuX1vCOtsBWaxfX5aS51sUGsoC7QimxFQV2ypThM3CibHyy7zbtlcBCp7Mihohpc8ikrD80p0GoyLh8oRVSbkJ034WLEZK32YZjOs9dHjxEsZUHqUvNbBvo6A3M6opR2pzRADmo5J4TKIE91CK3BhBEQbNYYRlO0vPqmmQWsVug3h6plKVYbiMa3Ej0aQewbDP3gMVYnCTBG1Kt+HvI9gcDRTp8ajo4Yf0NJPVxngzDtXPKWn47RuVg3JgHRog3bSwdhMoBj7SefcbxmPUjupwi+9AsbMp/vr8iH8WEoNJUMfXl4XV5DT/wFQSwMEFAAAAAgAAAAhAMhlsVh2AQAARAMAABAAAABhZ2VudC9jbGllbnRzLnB5dVHLbsMgELzzFcgnW3KtppdKllqlam695NBbFFkEloQGgwtYbfr1XRvsui988S6zM7MMIdLZljaN7EPvoGmoajvrAmXG2MCCssYTknov3pqIFywwrpn34KeBuRURHQsnrQ7T7RbLeBEunTLHqf9gLiT2vfUNR7Xgeh585XoTVAvVuT9Awzo1DTxhnSYqwWf1DU+6FQo7a9RyZhtbJbWyaaE9gJuw/lXPIPwfEYmAELKed8oR/wHm7tn1UJCxRR+1AhN8jUCKZzBaR3tDiatIdaypUDzscKlyWHU/XkmrBbg6vkkcXo+ULYSTFWNDgKQOmMi59uWCu6TTflJpiBwFvbpfuKHpOMBEDUWC/DxODvFV2jLh8yVJNeg0Ad5DXhTf+fExHbIWyWTnbAcuXGaHGEDuQcvRAUZQ/xTfJEAVHYy/8WV2mefIlu3/JU9GvgRSjL9E5lTzBX9Js9XNbXWN3yrDXN+m8P5Tw/gXUlj9pbP0lIQK8glQSwMEFAAAAAgAAAAhAPg/cdPgBQAAehIAAAwAAABhZ2VudC9kY3MucHnFGNtu3ET03V8x+KW26rgpj5YWNaIpIAJUNFRI1cqa2OPExOsxnnHSzbL/zjlnLr7stgkFiX3I7pw59/skCOBT9XLD8rwa9NCLPGf1ppO9Zrxtpea6lq0KAgv7Q8nW4BeyaURBtym/KhzRT7zr6vba4JRc86LhSgnl7j0oYVUtmtIjCl1vxASLzgnDvw+yFQZPb5G5wzprt1Z5JVVegCa6Hwqt0n5okS69Ha5EzrvaEfwI54T9LPUbObSlpU25scIhveW6uLFXG7G5Er2/4mXZC6VyWQXBm4uz79iKhSD6ZBT9ohj0SRi8Oz+7OHKpBG9EGQaXv/z27ffnr49gaDkUN4hy/vvbH341KCcvwyC4OD97d5lfXiLbr0/TU4zbK+/MCNR9EO3qsh9EHBCIXcjiNgMsBp8b2ZSizxiIQY4hAXvRintRTqAE1rrJWNVIrgHoxZq7WuW8+HOoVY0uy9iVlA1gveGNEgajavi1ylwafADWCfJfAxbFOypFxYdG5xW4XfbbVVkXOraSyXigrluUfWqgLd+IheZ3EBOSP4PyazEqTi4iaKvuRY9mHip7j6HGqxkVXb0iJ26EvpElAUBv8Bgvo6KB3IULjt5fWAoZuY7ZyTfO+cx+oJCgBFaeLL0WOgonBRbGTPZst/cUJmKJC1KCYQEGEXEi8luxJaIwZBV8wRH8xqKwASVFHyYsJNpLKAQ8AH0Yx56/9XXC8sT+LnNeaYH+HGXYRAXyME473muKexSycOTUC2gbLQO3RB42WrCyhsyurFErZ9zsEhRdQRxYXRmbV8zVgoDAsQiAaa1KUdQb3kQxBLg08cObmFzis3bOeZ69Tjr7CjOI2IyGh4TYC/JejEoc1ZWyfbUD339oRBthT4hZts7YHW8G4eKS2COEx0iotdgoUB1MhOtUafCsuq/1jeGwXzjEhGoFVRHZ30Rqfx84YxFOr7rx3+mcOVbXap6WCAop5HNUW3ULbGiIcugL8d7cLgltab/qetmJXm8ntQSJqkQZKdFUVDNYn5OasXmF16lNhNNPMcM4XE95mX6ohMa6XB9y9fdRJ0uKE3z7asNIkVyK7zRcDgGUIQR7tlaiKpBkUt+AM0iZhMl706ceM/EwGwlsygehwOjRnv8e0qtXruubTkDSfSeF7jr3zbzHHrTXR0W+Lrw8HLcZDVk6qgKiZJk47zTQF8coLbqkdQdCU2q15AGXbr6zxRNv35HBI0fvAMfTUTMbsJGb2rbFpI398xZN7sS55nMJIZRM9AO78aSjoLwcSr0tr7ah7dxxqrqmhsskpPRCuoPOamyasnKOMEwSo8k4lD6YEl5PIcsyXU+cCPtHVV+PTsSRPM6ziTMrXJuyxT14ALfCFFpwaSKRkqpRaPiCkaS0O5HSu/3hBKnMUjYppI4PT+gQCDVyrSFWIFHPsqXidSMhu4+ZuugTut9mi5k11qq1z7GbmCI+FqLTfsU8ygJSyGtkN0rbK6AHjb0Cvp+gz7iSGhdgDY5JXoXAUr3Ywd/9dPo/RU23D6KanqHRE4bWqOcns2XqsaVaJlIb3oFyhEDNYn+CoxRTw0s2rv6s2OMdfl7tuCx9uqKDAEUNHT47clNcEXaqjHoRiaNXgZViJUB6AowQE7abbFsZy1t5H8X72HIuYdb9C8623DOIVys8U81vj7BcJNGUOegEtWpU+4y06eaTIRFMdK8BTcmZqYAwqoSbx5eaaXdNmE/hDkGp3W/Yc/ZyzwzIDsl96EWKjx0o+8Wuxa04cwumZ4pj/2k+PcqVnobPDdFMbcd/aP9DCbOkwBdmZIZiZgdHMnvoPcL/zpLs8AWbsaXiBW8L0eS+jz72DDoiiECLDuDH1DMcXM/W+/Czo+ugJiAlzUt9PCtcgYcG12C9rBxrRd3CO4A39QN1g//RFq+IWGpqo4LLkEkU9peP6qSRHb63AQ8ZzTR/RHEUkqLOqDEd7B44E+U1ozbi59SEt/vfTYoY7t836aCLGF4qErajDTzV4uBvUEsDBBQAAAAIAAAAIQCiLpi1vwIAAIkHAAARAAAAYWdlbnQvZGVjbGFyZWQucHmNVUtv1DAQvudXuLk0QUuQkOAQVCQEHHlIPUaR5U0miWnWXuxZtauy/52x805DaQ679tjfN+9xEFRGHxjn1QlPBjhn8nDUBplQSqNAqZUNgl7WCNu0ct9BjgLdZrj/k7bdAZ6PUtWD/JM6B53cassLokNzKtAm5qRQHiApwKCsZCEQ7EjWigLss7BKttP9L1C0wkD51RhtdqzSbQmGl7IGiztmQJS8oGMgqGh7wS+rVW9Zgu1IdS+x4bQPgoA4rR25U5Iw+kqoKFxSSeQ8stBWO0bmVbJOfQxoN2qygwj90jvF/rDvWgG78X8xe/3RL1LP7T5HmXSM5AF50wkm0pnU2X3Tq18o9iqXlJQvo5VMWSkLzCicO5ebnPCDy9EYl2igDHtU4qRh7GnjkbcUKPbCgt0g3eAar/dsS/uMbh1RKy1mExv95I5uxGahvxjmS/RBU/FuUziDFhRJDRiFEyLcsSxfWTNz7X902eTY2qqjJn4zj47zZyqBlUnd9XVgLApV7s8bMV7B+4vkzuPlCYc2oobU6d8C+lMChqR8rPKpnvo6v4OzZ/BVS/9pMGoxQONDrVst2q5d4pmpoamyxb+nYDxVsMnI3njKBB4oVTaau9BAccdPFowSB+jVuKSvczJrxFGlrNa9FzloFg58nLSGBL26Yd2BE4b51MvecCEtLCdUVIW3QKzozGaPHns9J73OL87AqgJjWTdUGyCHOg6vbIA5yHV+ZS4fyFmhamCutHTlEXiv5wntBqKPwr9TuBie0Qun0asoGwYStSKNaCjzMX5uSkFLQaAum1ljAZEeCsufNwvNeRXQzs7+MUpsI96+ex+tLaWaoH6yWBuwv1t/EMaJr8/9mZ6aKI6TBh563VO7wEMBR2Q/bn2mmCDT3eIlOf3slX8TR+YeJ7bSnrJHz0S9aPziEsZdbl3ZBX8BUEsDBBQAAAAIAAAAIQCWkhoOBwAAAAUAAAAXAAAAYWdlbnQvZW50cnkvX19pbml0X18ucHkrSCwu5gIAUEsDBBQAAAAIAAAAIQCnYS/WYgQAAGoKAAAXAAAAYWdlbnQvZW50cnkvX19tYWluX18ucHmNVm1v2zYQ/q5fQeQTNaiKU2AbYMAF0sRdvKW2ZztoAcMgaIuKOUukQFJJg67/fccXyXRqBBMSS8d74d1zL2SS2KdUskaElK1pFSME8bqRyiAqhDTUcCl0koS1f7QU3bfU3ZdmFduZnuKPglY99aL9Bg01+4pvO+tzIMPWWmqyg12MandG56oVhtcsZ09MGN17o0nFBXtT49BuGaEN73S4II0s3lSRrWla0zt1/bAcZ+geNtIZWrFvJkOFolxkSNOX4G6+VfLABJFl2emVUj0ykFVMsGdiqKWC8GkU4IHhorXWLZtYPCv5GCgDGwY1QEtJwUmj5I7pXv9ufD8fL8DDySfr5+TzZJVZKK3s3IsmyXwyHy/RyEGMLy5N3VzCHhdpkvy5nE2JZUNw468r9wmCF43U5lExnVt/LrJowSpCidxdT2/Ht2Q2BWnsE5wvJ3+sxovPGTrSk+kqJu8e5jH598PkhP2wXFy9ot/H9PXHxQqcTgpWopoWjDS8YRqXsiqYGrrwUvTuA6q4NmsuzGboyhnB42Xy+lBwhWtZsNFA/j4YZIh9A2EiD6OValnqZGUDWSsgsPUm6CpXrFA+KGyGLlEEXb/WY5gOnaZ9rGbeCqjVA6651lw8nm7nttTgWslLia14hgbyt8EgYjuPctrAu8AgbBeCKFAzsrj9skD/+u/pbPrxfnbzV0ff3M/GX8c3qTenGDS1CBYDlprygmxfSJdkbBtriKA1HJxTCZSHkZfI8XrPoAtw6EQcF7AzkaZpvAPI2YLG9ues9Z+M9eJHS9CneCfrmopi6BMNhjYZcqXga8BWuq34DO1Z1djKMG1TMSuYoTzPNyDQ9U3FS4i0rCQ1sOq7qOI1N/EiNJVzFUrKV1TnLi8Af7OH3I/ccMBxnNmxudPsbbYz59recsBYVN3ut8sdhQ2fFTcMZCC5lodD0epcM0O2ldwdoMSwl/1EKx3KLAwQPwai8dChGQx3oHloAhjegpatAg2w8B18HfqpiF8XT+qD6NgOntzQA0szF0Cs59d/JH2bibbeAprQaP2AiWrNDwL/wl4UHKT1tqCoI0mpaA0pDeHmewiNSBHE0xMscg2T2QQAn8EVEhC2n/8P5kgrwvqsVIA3EusCAlEr0TakLE5kn6mCY0XASVxVZNuWJVOjM/oekOOcvLm7v+2BIa+RsQ3n9XcwByFCu+Ah2POK+VWuQ2N24NsYX8AI/IGKP+Bz/8LrX0JpZEcUoSXX4d8dosdh5s5P/L2ESghq67LYuPSXhU2928qOGk8GoR9HC8Dq9+kVjq6GDNjVOD+/Xr0/MQGXmXOari7LqtV7nJ6adJX8mhMw7CqqkvIQuD7O4H3al7hfiALLn2gFQwBHZ4bn5HbYp8lZp352Jgx26w/MJ4iPEAH5huvbCA50QmrwhpCLYecI3EiwHdbgMi00dncDuJvlcFd5Wr+72qQOQD+CU+hdf3fC/TFyvNic0Q1ewxKcrwbbod3zr4aW/x9QSwMEFAAAAAgAAAAhAHqX6NskBAAAXAoAABkAAABhZ2VudC9lbnRyeS9icm9rZW5fb2ZmLnB5jVZLj9s2EL77V7C8VCpU7d2ACyzSB4q0myDZm2EItDSS2ZVIlaTidRf+750hRUmOHSM6GOJo5pvXN0OvVv6pje5YUdSDGwwUBZNdr41jQinthJNa2dVqlP1jtYrv9jA42QbrXrhDK/fR9CMewwd36qVqovxRnUZ3VtuiRGRnhtLZ3AzKyQ7yWrZgo7YBURXkMWNHIx0Ux4Nu4a79y7CHQvQyQrzHc8aetPtdD6q6a9rqKUx8HcPM86qc4vm1tBkrhSqhLaSSTopW/ucLFJXhFcrBaZNjCIUF8wVMNPYZRL0Ouj2YCXg8rlYfHz89sw3jogHlHgxYxIK8F8bx1erdh6fnTx/+ou9Nq/eifegbSsQZ3eLnz789P//59Mdn+o7tMFrJvDop0ckypyKiyurvx/eoghpvfEqA2qPgyMp2sA4MzxjHkigSlyjBePdaO6yW6JktjewdqViHQZGOqNHoSpNUSuyfVzHQt7IUS7OFF34mDlZQs1qbBlyCKdWyWbNKlm6LaBnRZpcx6u3adzRlP/+CTVWwXo0Pw6cSThSVNJge8W/E2fJeW9dgLf9t+W7Loxbfpd6KiosWUUzFxtqzB0a98BrY8cLHjWrJ5OSBjf1IsevSOpsEPFkvDISqLkxij2Ybr4Jz5uO4li6NuYFSI6NOuZWNEi2fUdbeNT0GcIiVPzpzmuUdOEFYmAPSOHnxcxErZEvdAxYkj1oJD594yAleS+jdNEY3Ud/OXqrdgYiN50DqLUcGIvZ6JDk1Ob5KFZl/EU86Ih0VwgS8vNf91M8AmCGHscgO+Jpxfg6BHoQtwgrZYAlPU/VyGpiE/8TToLeHZiD05CqTnBjIF6sPmfp2ToN4mhngKdvgnPHJ3nd6do9JXjYUBZjQdgx5R7mHYUwvIKjnFLhP+4a2L5//SLKxOF9EOwA6CVDhFzsqocIU55gi/iU9F95wj5CzHzZEtTCy3+EPCR/KiZqj16+znwmDmzXhR2HUuAN8HPSCyKzXFQNVIcAe0C8wd5B2pMiP1o/oXlhgR2HRU9e34HAhSMdIS1TARCOk4nNFfRBH6Q6FHepaviY8bMI0H1Qr1UvSSWsxkkK/bJ7NALNlLbBk1XIveBiiXlLzt0lKgnMetBeOp5pQhad6z2WgJ1yfuemcAQT1EBnDycbMCzBGG/tVUMsll+OW8sF4u1kHWgv3/ET7b3uKsc8o/uqKI3rr+kvi9KTzTv1micOux/DhWGBVaLCIn2u/tK82e+AyDT42g5qH97SorDfJ/R8EB69uwUU+3prccx1JG9fGfDftiKDfdUVk10v+5qqtoGzx3iDCTH9akjsewnVJl3dNazfcOdl8bweWXsQcNlBMbkp38kxMmw44wjfS3k7muzmL+3o0ASPoJR3CfzHfhiz0pRq63o75Yjv+B1BLAwQUAAAACAAAACEALfrAZdIDAAAQCQAAFQAAAGFnZW50L2VudHJ5L2V2ZW50cy5weaVVTW/jNhC961cQPEmJoybd3YuA1nWzTmAgsBeOdwvUNgRaorxsKFEgqWwC2/+9MxRtK6mDpqgO8oicmTdvvhwE+BRalSRNi8Y2mqcpEWWttCWsqpRlVqjKBIE/+8uoai9r7k2NMmkGWlY3mTWxbiorSh7zR15Zs/c2xK8ecYdBkN4Nvw3v7skvZBMQeM7OcpHZGN098GcThvTz8Pevt7RHWuHqIP18kD4cpI8H6RONQMz5qlmD9Ibr0fhmghZ3EwcwnsxG10NnKKpC7e3oH4PpeDS+pQmhP5iuRLWm/mY4nU6meM61Vpq+hXMzmA3uEOHLYDy6RuF6OgIsOESwglkmEW0XpF8Gs+lkPIJ8aB5nqqyF5KGm4SLffNxdLPJF7l4RCfEnObyiHqp82MGF479Fblsf+dbFud2DRgkJ47MI4gCMzxOI7S4C5Mn97HY6vP/P0IvYI3+dXZPFHG7Po8WShP0kXNyfRb+590+A2I9I1O+H88HFn8vz+dXFp2UfQjkRSxDkvCCYwBT7TKp1KEXFEwKdFZGLX9seSgKXbqufEyfgo3mmdA4U0C6WiuXGmUZOgz9lvLbkG5MNH2LFuobQ81XbleFYVbzXKTahtTJ2rbkB+ehOFAQGgwgjoOVZlUG2HHyPYANE/885eCxrIAKUvdt4zW1IcaLcHVrSqFXGQ9BF1/vInE7Mq9z8EPZ7SLE6tBOTN0kbm4WtrualeuSmKQrxtNeHw1oyYEYJ4s3gdeUx8cm59CmfdwJbuvuS5QjQksbLHvHD7oi85uUmKDWgroV9BmLHKXyRodd2AGrYmvtstKH5fLsItmQDU5iQRyw6KZQm8Nnzn6Ly4cfC8tKEEWYO7tu6th523Xa0/AnIwOt0L4J1yWz2nSSQWT/KcdFI6U6dYacEOYNAMqmyhx4phZTCQCxQMGgDSIOEw5YbZNHZx2utmhqiPN1YrpQF3YDb3Wzj/O7iTdfxDpPpizB3GEtMLrNaVYIe8KITXPxyeB+ZWsAMNIZrmATYbStmoPisrqXI3N/I+wm+aKJTBDuMXD94xydb5wU9NwNK4q7YUAgYtrgADJDQCoOHk5YDzVcVKzl8H9nQDp3U33aOdq9L9K5exHi6negudsFbK8RxhF/V2LqxILmS+HaFgltRNdwcV2ePrDiAdvboSil5bN1Dx7YFdruIQJDH6ncu/rHdbpg0vBsrqsWwEbRtV5DfIQvrNomGrbJi2QMJS6gQjiEwIxmTkkhmbATDjNg4iOgIZbqo/t0M89jS9Ik4brgjb/hNuqFCUzmN3fnlZXJ5SYO/AVBLAwQUAAAACAAAACEALcjAaWkFAABmEgAAHgAAAGFnZW50L2VudHJ5L3BhdHJvbmlfcHJvY2Vzcy5wea1YUW/bNhB+96/g/CQNipZsL4UxB0gQtzHgpJ7jDCiCQKBtKiYskQJFpUm7/vcdRUqiKMlpsAmIbZJ3vOP33R1PGY3MEwueoiiKC1kIEkWIphkXEmHGuMSScpaPRmaO59WvnD4xnNSjYpMJviV5s/5a/5Q0JdrIljNJXmRCN6hWzDKh1Mr1DMu9tbiEoXEv53kE2rkUxVbmoSiY2jU0RiuFTSEo2RmVMCQvZFtILioxUgsStosSLEm058kuQHsMY84CdKBJEoEXgjNa7ZJicagVZ7dX89tPAbqeLa7g8778fb9afQnQana3vlitLy4XswDRPNqTBFxZzD/O0BT9cRqeqsHNfA2jsw9qNILN7mAEdr4RlhPpfdeohnfzT+vZ6iZAzXh+u7aHf93PW+OLy9X6hz8agV/L2Qo29YAAAwDeJCRA45PLsfpM1Sd+IkyG8CdeQ4kPhD8TMQb10TbBAOdSI7DUsE1G9YPg2ZEYooUyKqPIy0kSB8BrmgKEE5TQXD4ASY8B4oXMCjlBlEkAmCQZERMkiywhSiAAYMNH8FM7HIBmTCYoTjiWMKtQU3MplfYkoOejk3N0yxmZlM6oR/kQRsaHwAy1+Wqk7bsyymbzG2yBkVqk2kCrageNS47lGGKICNBV8eqZDR5Ozh79MMMCQHbkKzCapAmXPCPsYfMqSf6I/inPB/upL0c3xa/RhkQqTskORKqzs5iKlLKnekqCU/ARQaTD3Eec5KQD2E4ZOXWmieIRSDvqxldMJVgzhIO05fXD46iWjrlACYklbIi8n8sdvyFWPV4L49/K3fywYAllBy+leQ5uRPwwXYuC+I1hkxn6y7PyZKHSKsHpZodRxIp0o7iNYoFTCD+ew/lfqPQahHy/ifpcYqHXrCh0kAF/tnVQuWyVNSvlUFchu7aeHzjE0LiNL5QRJ9Y7FGjAqyXCnilkbgpBBwvfWXmqZ5wUpKRCjQMzBkbguEYhpJKkuecrD5QQ+mWKxssv6+vPt8uL9fX4h3NKUyJVtDlB7LnZKHeUTS2pq9nft/eLRbkCOTZ10lUCzcKZBCen1sn82hmDQdCBpDUO2hFcAlESrzCoIrmLsLkUPC1rhUG1oGufXi5Tpi8qFKC1MVXw+7hsJ6sK5R6hgqmbyPOPRguE1lsRE+IMeNrV57IFBYEegHUtGL5DvV5WjkFjzh42Ws1GGd1V0FnIJpwfmvxqitCkXVFKZe0EM3e+55QN8Byk0HSKOnbbgp2Yts84La0MyO9xrggD22WdaEmRpIZOV3sbLuisdm3vtMwx54zEe3zDLP9KRMe9VuvTx4pdcP3u5RDtC/bUF4V2EKsTDh2/Q5R7hw1hAB2STBTVDtQ5GdLQ+dQU81ZWgjt9VbrP9Zo1t4CjE7vso3OrsejLQCeBNZuNr1Z/VQM9dNtA53b8olT3a31RWvS/bEkm0ee7mRBcTN7IfgWS16UXcnAwuLmomt+WR76ToHan3Y1CqyZYeVY1mzviltvezkZXiFh/n0OnU8YKOvv9A9DWCgf8hKGSGI0/QVBx7QJq9yjQWUPjoy5MJWmhVEvrZqdH8OeSpafn6qv/asPS+b5oG4z+Hq6rfolIqmJcVC3TfD2/ma2i1exi0eqU/Q7kVgfa123i/OCN4e2CpmOX3LpQ/Sy/BianM62Yhtbl9F1wWMV6qAgNFaBu8emBo/8+182k36OsodI7tMCq7Ds14V0cnvpHwWyMKS80IfBuuIG3FSl6bJo+T3Whvx571bLeivSGj0NudBrK/7GVtMEsk+l4L++27y0iv1K5r/994Zl6+sbLS6uESF5s929dpFBN36osk2O9YnNeMzUQO//5NENvZP8CUEsDBBQAAAAIAAAAIQD+liIjEQcAABcSAAAXAAAAYWdlbnQvZW50cnkvdGFrZW92ZXIucHmVWG1v2zYQ/u5fwfGThGlq3G0YIMwDsiTDimZJkRgDNs8QaImSuciiStJ1s6L/fXd80YvtFFsKFAp5vDve3fPcMbPZ8FMpuSN5Xu3NXvE8J2LXSWUIa1tpmBGy1bOZX/tbyzZ8Sx2+9HP/acSOO4WFbA3/aBqxCQr1vusU19rtd8xsR5vv4Fe3YZ470dZh/bJ99h5qqXNQqo3aF0anat+isbTkrGxEy8OBpZS3sq0T0oidMAk5CLMV7RdVVKLhOpw/KGF4ftjKhn/x0NN+w3PWiXDuSrZVIwqw+BZ23P83SkmVENHmnSy/qK2R/Y3hMyGaPedM55VQ2uSdkkUftxcUeJk+nJcPN3fLhDwuLx+WN9f2Y3kDeiGjuax8SNO0LPoj14VOyK0snhKy70oGQWggtFwFUf6RF3sjVQqXzjVXH7iaxOxErqvz7YYFGXDg7vrnP06lnONDApzqvBNlkN0x9dRvX91evvnt5jrsQRkp2YpxJt65JR98WeU7vtsM9+j0+6Z36n0ziHlVs5k1kT/eXN3fXT+SBfl2Nrt/ePfr5d1obZ5egOD93S9vHsai8+9wfXZ7f/92tHqRvv5+dgk5WY4WX6Pk8uHNjTcxK3lFhM63vCmjBvKQ+WzIQ5tB4lRMvvmJbKRsstmMwI/iANiWoGgK5QqpIosFSgN0SwLgJVZNqjgkUvOSSOWEq4bVNS9jb7NomNhFUAmZqwGorkrUGSmhmldgN0EQrhNSWRuZhWpCMG/u2/oFcpmjE3QNyoflpQCHrETkVK5oJ7WpgQPeN3S9okGKrmN7qgIHgX5aolhb88jGJs7sFv6g76AQHE3xM4r7HVHZ646DF66xoi3bcbAw6BnFjgI3aOLqg5QSihD1YDCJ2XLiFIFXINRIbWnJ0GOzjmGiaYkAlEY1AGzEdpuSZaCs27JWRxi+GPP1aaj3KAQk/vyiu9zjg2yZJrwteWkdZODIFlYDDcjKXgAv4uEAGRJNQ4Av9OQGB9isSbYghSX8vJa5bH3CXJbP+2LP9RsYg57go8CFRyctTWChWfJMQFPLD6xB4xPGsQmM49OzjpYjV4jkVeACpDUVeW3pqG+tqF1cClsB8dmQ0tlxgG2dPXHeaVJArmpIOw1QOY3RKU5eQsa0UhUvZN2Kf3hpayH5j0AZhTT4zAjcsU/zQe4bh/7eAhnKJrPfhb3iASpIcyBc0RbQPo3G7qDMNCAUXR7I0TsYp+/3XD1HntRtIa9WtKLrNeGN5pNKFQ5VDAIjgMqf6cB1R0EI3BLuO4qi570+kEY9D5EA7CQkT5z/QHQL0kMJqsQGc8e04dBtREljYERW5jidRHGqu0aYiP7V0niVfbvudRpRQNNZAB2ZyHdN6yMoBCXxynfW9VBVEfhokhit4yEcSrz2eDVfx5be3KTSkqCKoupzHqGgjmKMvlOEV9MIs4husOMTOipony220dYJ8rV3/xVMaSmMZ5i1iD5e5Ve3b/Pl1VsKMQ03w4jFMfmRTBqUVc0/FryDNnL/6Lvk76zZh6nmDZDPR/t9WpO/MCiCgBmsGPV/G8wIOqgXulpCfA1CgKfcPmryPXHR+esf0gv4N6e2gy6Was9dwGy/Q97E0anBdB0TyiQfiR1q052EIgbrBSTla3LU+a3ewxbmyFPhH52d7AWuHM2J48HliDpf7n2eVcZTwFd2CpgqeKnptRKOQrdVtuvpvu3RswYsnQLAwIKPop01fGLSLWcNFKgGVLelXszjFAldv+wJHcENwqYbYN1o3DjjMRlVNJCcp5QNQxqz7Zd8OkpJll5Un4kOZDPuu+MK42YFOFj7MqvkvkX6gOVomEl8eYARPJ1CI1LALNEoRRAfJ5RiRaZCl6JG3NvoIM5Gu7HNj05rbrDnH/fISXF44MWnEUTeQEc9Mzn98YkYOIYiK/ceWCNP0zm1btl1+yxYo0f0T3pqpY9JysoyOr7INDko5oO9YzAPMVXvd7w1gPpGaAt0QCp2/sw/kYZchDmRvsI1YDbMDZgLaQFgJQR6ySYI9spXF2tA6PDr3DG4owGQxhcrQAaqMEItY2A79/EFtEBeitxQEqgFOLPjYTKddBuIqXMFgmZRQM+k0L4+o8lL4kwW3fC1GEbwYD+xd4bXDSDO+DGsP40d9niy8noGrj2rKZ7Q+oh6hodQ/34OtUdw0MSvEYN5czh22a14Np4mxyN7HVErASxMDXviEkIH3wOUcQp5gskUCRnLcjQ4wHirXTSFycgnq/sz9XdovpQGa/fAVIuz29TyGcOZGxzceE9YDdVLNlyL0k9F1pve7jj21o5oK/mSESAqJCl3NRzZA4P2PDsB0XyYyO0YhW9JWMlzxFue27vmOcIrz/11z/2lwHMXNH54Z0MZWjzib4CTD6t5tg5/k4iQduXeLOA5GwMg/gVQSwMEFAAAAAgAAAAhAMPggAi+AQAA+QQAABoAAABhZ2VudC9leGVjdXRvci9fX2luaXRfXy5weY1TwU7jMBC99yssTokUvPdIICEErLQSQkKcLdcdt6aunR1PKPw9TmKnSVtR5mTP85t5fh4vFjk0+h0TQrfUIgjBzK7xSEw650mS8S6kM8EHoeKWsFUUOLaOzA64NhZCZu3REIj9xlv4kbRtlyBkYzLv3jttjaKKPXt69K1b/Ui3fp2ZcZn0cS5VrzdDd/22Yv+MtS+S0DtTsbhQm4q9Aj2CU5CpyhpwNFLvh21GdxK3I/b37fkpA81QdnqV1OkB0WM6FlERAD8AZz4lNNUYIbkdkbXYLGUGBr2LhbIyBPbwCaolj3XMsBgr0PEVjTMkRBHA6pJd30Y3HdQ93kWX5kJ3ddjNUK8oD/SV74kVw9ZCzaLpFRssrUcvk091dmjSZYjcy2hmgokvJ7suMtGz7eVB1JEwHoDG46kb196uAA/7Jvy35VgB7Plm/VMfdSL8mie66F+jyMW72cwXL2dn4VNBQ6w4ndbytChC/FBulo6zmsRxCx9gB6dzL44gQ6fbL99B0U3KxvHYXL7rZMaPtEy+ZDH3k/3pZ/mof3ki+Wov0Rm3vjqrd6otwG/cjgM+KknDf9bn6U/6tb+XxH4DUEsDBBQAAAAIAAAAIQAg5g0SuAAAAE0BAAAcAAAAYWdlbnQvZXhlY3V0b3IvYXBpX3NlcnZlci5weV2PWwrDIBBF/13F0K8EUhcQaDdQKN2BGDMh0kSDjun2a3zQx3yI17lnvMPY5OwKQkyBgkMhQK+bdQTSGEuStDWeZY+3XqgoyQVFnrtgSK/In2FAITddwVvUheBcqjSh9h6S1MwYG3GCl9OEzUH3ielgO7p9NrVwvsLdGuzZURDrsPISC5tk5vGcC8h3dD5+VuXXAvVpkQMuvi0BcNeKfgPYsYe4XwdB5xtc4HT6y/IJkydEKgEtewNQSwMEFAAAAAgAAAAhAFxVerEVAQAAgwIAABkAAABhZ2VudC9leGVjdXRvci9wYXRyb25pLnB5nZHLasMwEEX3+opBqwRU97E0pGDSQFdJiL0rRQhZtkUdyUhjSlry75VfuCRdlHg50j33aExI4ewROC9abJ3iHPSxsQ5BGGNRoLbGk+EOnhptyuk8MadxHkWNQGeN5qLR0/F+GBFy2KRZcsh4ulnvti8prODx6YEQkqsCQk5WXFpT6HIxQuIpykBWwpQqhlxLfPPoWFf6voS7Z9hao2JCIHxjLpKirhd0n2TrV8qA3g9YOmGWY+en+FBXXX8wr8QYfFNvfTcNLq1Ez8OGqrASGvfZ81ThVG1F/p+S3+K7NOu9hzSdYR6FQ94ok4eu26k9hnavuEAG/cy16szAq/C43K8u/tmsoo1GLWr9pW73mBmdTFjaD1BLAwQUAAAACAAAACEAijWdW4ECAABLBgAAGAAAAGFnZW50L2V4ZWN1dG9yL3BnX2hiYS5weY1UYWvbMBD97l9x85fa4HrfDRnrWocVsqQ0HWMwEIp9brQpkispTcPW/76TYy920nQ1hNjSu3vv7p0UBJXRK2CsWru1QcZArGptHHCltONOaGWDHabmbinFogPc0Ge7Y7VlBQGdWRfOpmatnFhhWgmJtoNvjHDINkst8dUgqe+7EHptCdKUF42UbmuOboyqwG67tg/ynzB6D4Lx9SSHEYSVh5VhMLvJpwlcTmbz/MqvhwmEXMofKgyC+d3F9OrTd788zyf55R3U96zgjpOClF6FZUIxg4V+RLON4jC4zSezi6uTAQal5qUvr/LofHoa6tCshOLUmwUvfqEqo1qUMYxvZ18OkJbsYL4Pj8Jt4dvn/DaHNoa5bY1EcVZIgcp1y2dAdcFujfGyNHA9h+nsDqZfJxOqOyixguWCMykURpWWJZqsMTaG8w9A1mSBf4AegzQfCqpwqa3z5p0rvdDlNvn4excI78H3/Bmoq83P4E8sXEdTG6y5eYFlqhVmOw5RAQ0dRIOEcYpPwjobxVkD8k9vmIbgBLzPcctJvhVSWyyPWRday2xQ2SGrQXLQ4ZOLYhiN2smhxIXk1kIzfVnbG8/FaESEYyyyKKteYZ1kv5wyPxZYZg09/GkgZJv/Cw6QlouyVU+IMZcW92QWXcOTwIYr5xN2ByKBfqkJ+IORNUei3+xgzyaO2xTDu1GbON1t7Mv4T/fb80VJB/GAJL+1pp+p35SuDz1hbQ5ywmpFN1J5kJVkHjVrKJWOThRuuFFC3YcnZIVCVdpfB81VESZD2pcED70ZpOzL97Pc5VorLyF7c/X7wexnHES8bpI3Pn1Y+/tqd1m92vmTNbyNgS64OPgLUEsDBBQAAAAIAAAAIQACZLu1lQQAAL0MAAAbAAAAYWdlbnQvZXhlY3V0b3IvcHJvY2Vzc2VzLnB5lVbRbtwoFH33VyA/gdb1Jn0caapW22g3SjaJOtG+TEcWY+MZFAxewE2ybf99L2A8tmeapnlIAoZ7D+eeeyBJaq0aVBR1ZzvNigLxplXaIiqlstRyJU2S9HPKxP8M30kq4sjyhoU4pRKClX5XTrdlDHZpmaZW6bhIWvZkBd/G7/1MQyXdMZ0h07WtZsaE9RW1tBTUGGbihmEqrGip3Y/C3cEwfLDPLZe7OP9BPidh3ihTQFJjdVdak+tOujPkFaOV4JLFDY/c7rl8cUvNxQHWo+aWFY97JdiLm1qtSjjegPfDp4ub+wxdcSEyxE3hcAALTLrfUIVC1T3wPG+ofhh2/nVx/TFJVve3d8Xq4o/bm48rtERv87Mkub69vRrNneVn50mSvB+IwxDuPyaX97pjJPFT6C7AYmYBSxH8AK9aSb5AXFo/YZj+wvRhXCtRubFnPGyBGP3YDR/gSAt/sPD5vc/UMLtXlZ+oWI1qLitcCpM5IdR8t0AVL+0aWMtczTZZBFI4tkP0bJQpG6Uh6M27w0HQN3SjJHPnCflHp8r60wA7MXzLK+zCThOSDEHhJAipCDuwS4oD1nXaKmN3oNZ/RbpZp47gouI63ZAAkQx5NYMWkx4Q4nVMAfUOU0pHQHGGCcMQ8IJniKfw8pZqJm3IFqggycAtdF7DJQVZ9nuwYaL2LPXMRHhuPne7/Yr8kNP3er66/PP+4tPfJNZx0rJDOpB+NcnkMMPayixQLRS1PnP0g7WDsJlWx/XcYAD4dnWhtdJkMXz3aw59FsAGHaLffUNkqE6/KpPvmHUFJd/RV991jQJLA1wlJui3CAv+O/+ekl9gwXXbYb3Vz1Nsz5yJapgBaVMhZkt+ngPa9p5Mj/wKWtzPCT5I3klwtQfccGOcitVD3/ZD2YxVbRT3oI+tUuLH+ohSPIC+HGPuxR4cFI8dKkNjb8qQoM22ogsExenROyEDduj/cSpCcvbEjTWYAPLEwQaDLITTtpMdHrtVNrGmudxPkpmhf6jo2JzYvY+TIWfdArwCz7jV4NWFawVMctMKDn+HvdDlR8p7twyNgH1A4tq+d3wMuHFIR8hcMbLCr9IJfm3pPYF7CgwqOaNOds22d/k5c1MgYSFJfg4xpHPqGdxhmvPg4MCxizXP7JV3Iv7V5fV1jD/38eGqOLo+fHRIfHRB1FCPnkIuvaXm4DUaHB2PagKFdXINC3NJocbcVHznqj+tnPNJLjv2S/4WHN0RES7/vqhkHV4Km8liqnddA8vNRJxp2finTNordPtsGXROrqGreIu36eezNAo2DCZB/f0UQCxRep7Ce7A6ZFq/Od+4D2CyNdSqVBXDkxvz2Jd6P3ASH7EWko4uxr6QoeN9HeOF+qO6HZnwKNOw2RHi7umGGihmDnHTU52bfpZphs7J+mwTkLGnkrVgSy9bxDH+2Xtheobx0+X0eQCf74IjEsjxcfuKL9HINWHLoZyO56k0nKpm54diW+7e7TjFKVm/3eR6NEVSR8n8vA6lawQff4mGh1AQy1iKj4Fuo8QXBhYIi+OBRrP+teM5HDHfE3+a6/8BUEsDBBQAAAAIAAAAIQCWkhoOBwAAAAUAAAAaAAAAYWdlbnQvZmFpbG92ZXIvX19pbml0X18ucHkrSCwu5gIAUEsDBBQAAAAIAAAAIQBSOVq+WQMAAG0IAAAaAAAAYWdlbnQvZmFpbG92ZXIvZXZpZGVuY2UucHmlVU1v2zAMvftXaDrZg+u1PRpIsaLIukO3dU2GHYLAUGw5EapIrqT049+PlPy5ZECBGUjiUOTj4yNNR1Ft9J4URX1wB8OLgoh9o40jTCntmBNa2ShqbTvnmqyUgivXmawuH/nwz8ru1ok9D9illpKXHiljm7JLcMOkZBvJU/KNNY1Q285blQdjIEUWKNkuYLkznFX3Wsv5Ky8PTpsQUTHHSsmsHVx7U/Bwb4jfHV6rtyjYs6wq+5g7qKQzO9mbF4u74mH+89d8sUwJsHEFa0QUXX9f/J4/kBm5yM6j6Pb6Hm4v8Rauz0N6/00euOIvTNocDglcpYRcea/AarVOSS01c2tAQeGyvQb1tRKl9y8s5yon7tCAs3UmJfCFvjGlKaE0ab2EKnkekODwHOh4O3Bwg9n/xvRMqBoCvUfFa8K2PLZc1ikJ5FCOhJxdBf88OOKl9AvkB0KAhQGZryZOUhLjTbbTsuImwGQGK+dV0keLOsR+aIN9aUQbhCVnrQ0JkysCquZ9IF5DRNrdY8meCNoAI5r6eqTZ5MBwmCo1yedRoDeog7DwV8L4xTCJtdjm3XgG4WF4oFk7jYp6w4twO6EGecNgeOU2MKqtcDAzcNaNTwsdVGn5tEkROUX3DKcvJaInsqINnG0B40nS9YpKYR1XdJ2Zhhkn8PmKaU6T1eUaegETPEMUW+74HhSaEYpPr6Ud41n4SdqyR+nbwjxZJJEjiZR02ce2jz5R7it9txT20eLoSrbfVCwnDXMGJr1gyr5wY1sF+uyhFPj8TRwmrEPomE0hJoS76CSIjn9OLJQYRIiRYJIAT0BA1keDg8vxLV59xONsz5q2FKwsxy98FjzIulP3VI2tzP+p5qNQFRyONnP2dbm8X9xopcLSxUcO9xmXlh/5DW5hMQ1RMw/dS+kbAZtJH1w/ORjhzNug0BAOD/7TAVoY09v5EnfUJymeYRdYS5NT7lvuoFMNvCJ4HBz4a8kb/0bJYAXPjdHmqBVLc+Bj5/jHwjumR3XOvQNkSo5AvsBiDii1ULCRT9cDS66nNs7e9vfUBB43+H0tnUjqBzW8ZLMSxtXxYmAVj9qTHPUHJ3jwnW7SUWWWqwrKjkcvumTi25Y7aW75HF8kuMQ3lI470DbgHyL/AVBLAwQUAAAACAAAACEAlpIaDgcAAAAFAAAAFwAAAGFnZW50L2hvb2tzL19faW5pdF9fLnB5K0gsLuYCAFBLAwQUAAAACAAAACEAv+2v5K8CAADyBQAAFgAAAGFnZW50L2hvb2tzL2Nsb3NpbmcucHmdVG1r2zAQ/u5fcZhCbfC8sn1L6SCtnRFInRG7G6MU49rnRMyRXEluGkr/+05+yUvXFTaB4eR7fZ67k2V1p5RiDWlaNrqRmKbA1rWQGjLOhc40E1z1NnWmVxW7Hwy+0bVT6G3N+HL4P+bb3kEJlebkr2WTa+XLhmu2Rr/ArKgYx8EhEWIm+NKDiq2Zfte1ZBWqwW8jmcZ0sxIVvutUiV1tJPa1+T4+Yd5oIQddvUxX9xlkCkrkOQ5mtXqodpBJ9iB+qEIphfRAlCmRIgVnlhWHV/MoiOECPptLkszCgC5n/tknInkWjr+H6Y/xNDEWpf3c5vDDKHiBcRTAJmM6xUfkGqYxBNM4mUZXCUwW82s4jbc8X2B9alOg5GYRpfObpI1i28EcTk7gMvw6jeBbuJjMF9cGSJ7pjLD6JEqsRFYYXkrH9V4pVYVYO899uS/uOVBFFPHceisw8gKLribn+QBRB+E+y3+RRfrECoMhupnNXBjHIKndKBU4rTuleLvOv5dylIowEwsFlpBXQqFTioqij9pp9MCgZMsRFCzXtzQHnpnGOxc+fIFIcBx1Ew90tNyOWqG9NJKnotF9tMPGOl1I122N8SnHWoOzH4F53AqumRs00j4qAXPsTSY5LYftgW0K7kSqzGmNh7CVwld+jJfi2MnmgjAzMyIKlaLFBKagwlKDFi3LsFnRfoBeIVnIR5SmY8p2DwlLGU/NVvwzcX+QtmF61a2s08++u1eac9igIcMRjf3i/zd1HaxXzRsQmb0dtRv7VvtZ2Rr4Dw3KrdMtY5zQGF/+dOHiAm5vbW3f3e0rkmjyWDtcBS3gJKO+tb864unB7JUHLO0fqb5A+Ng9MP5kOgu9Xr6a0SAF7s6tFA03KQ6KHDbftawjho2Zydy5ZPR1IRk9hq2+z+tavwFQSwMEFAAAAAgAAAAhAO0cxfkJBgAAwQ8AABcAAABhZ2VudC9ob29rcy9oYW5kb3Zlci5weZVXS2/jNhC++1ewukQCvNpsF724cIHAcbGLBMkidtuDYQi0RMVEKFEh6TyQzX/vDB962K63q0NikcOZ4cz3zYxGo/5TKlmRLCt3ZqdYlhFeNVIZQutaGmq4rPVo5Nf0btMomTOtw4rhFXMacikEy618Sjd5UDOjQtCN8EINNVvBN2HzG7y6DfPa8Po+rF/Ur94vLXWWg0qjdrnRqdrVaDEtGC0Er1k4sJTyWtb3YyJ4xc2YPHOz5fVJFQ+7Dctow1tHZV0KnsPhK9hxf+dKSXVSi5Ct0/DzpKiPXBC/4kKMiWZ14a+apkXe7l7mekwKJphhmYDLMhWE2AvLd0aqFHzPNFNPTIVDz4obdiDn7bJW97ewEEQrVm2Yave5zsArjuFUrJJPLHMCQbzRjyLILh6FDdKYyDKD7CpZ8yAHt+7ldGnfRqPZl/ns6tvt15tltpjPbm8uF2RKfj0fjRZ/zWbzxeL2rrf+OcWN+d3fX2fz3vKn9Ldu+eLL/OKyt3mefkZYf5lfX2YXN4t/5neDk6BwBG/Lu9vrvgO4vrz7OrdWRxeLq4HGT3CoYCXZ0rrIICIqHhF4EEMTjxfIeMnvJ6QADK0g92NE8XpMfFCykguQRcSDrJAaXgI3ViuQu5E1g39AumzDSqlgvxSSAh4xge4k+IL/4ugjrkXJmDwAiiYWS7BnwZSQD39YZRPPb3S0w8C0S39a8rqInd9DP51Npz2xCnjZ08G1N0D8oxjUjtq+FghczUBrgcYAxzFGKXWMjI9kJQmxW0U6lw2L1rDi0JIqgL73MAGu1fdMm2wrReGuhSkBdjyxeHDr4FYjC3ABPLJkB5gbWlBD4zKCHf3xzZs9q2nFztbvUdKehOu2LIhBOOnuio8lWhwU79EE5bsroYCqgcY6Wq8iJQXwmW6YgFsmztN8y/KHRvLahJvaZVsztGCsiSv6Ep+n531wkA9OoJKwBmnL4yRJhqlODVMQRAoVxOc2dhKYip4YhrOV8Jnr3deo173L43FbZ49I9wKojWx8gYptkjzux53tEKYjCvApFYNoyfwhtqjqRwcf9pKzxpC4rdTj0AcSQjVhuDRUDCU6jp6pqiGt0ZhESGdkM/wGxsb2BKbFcv3A/+OEPcHl9p6TjnT/VSgsgLsl+LMOBLZXoFukgvXDRcDa9RlFVAPSQTNkUWQW5D5aA+am/TslhAnNyNt7IDgeS++ZiaNL+LWhsJmLnQYYgTsAoygh0ymJ9HZnSCGf62i/AFgNox8EOjJbRnzf2kKaAL+kVQkGGa3FK+G1xffE0hu7CJ5SwH5iJNZABKvnq7cN93B560XqWFr6lcKCTCqSoT1FobzEtgecgr+vN/soDOPDUBgzwusd25duITsU79XRvRJwtNkl+wXYBWBAm4kbJU6ArusVoaW5egUtHRIyPVrJuvqGtTNa+6TnD77eWutt58A3W2Yg5b9MUe3R1rFfVQfjT4xKfImz6OJ1KX8ALajfDEoxCFj4WP+gd2F8oqTrIADuV6zzti7ryR4LbYwE13ZpfQD5FVT7EAWLJWw6gKa262CribvYrSJnBqS/E/fTcbSnxsXI+o3sGHaidejovKLqFeL91lfebzATMjBrw+j2sicqdmCppX4Iwdt7Ys36bn0wkgFsuskIpm1abQo6IRspRRx0eM+gH01OIbnFsAPtQRc8hdUDYnbDZzstPO6YeoVWv5gvXfmqWG0ydERCsZmSs7fDSfRdn/1OumVfYDxnw6h7pLf8VF85UqX/XzNwBaWqMEFTsiqjdoBppDb3UB0fxdl6dbbhdVZwBRPNx+Y+8+bQWtTRtjuBYwlu4pFovT6MbQExx+Gy/fbDL5rYOwIaaWM/HCGqzc5Ml2oH1DXsJfxk9dP0LbqeZRfX19GERLPofUx8GqZ7g/jYwWD6J4XONAh+fLvwLb7nx9Jpmb80XLEi+bnEwBA4CM6EvMFHKPPJSrMMyZhl/amw6zT9N5SbEMso6K+KN9BZsRDgOgYcxtax28a6EONna9pQZTh+K8fRJHLi7nO2tuEGPQVcLNWN4AY3NIx3yFOr7X30L1BLAwQUAAAACAAAACEA160n9ZUEAAChCwAAFwAAAGFnZW50L2hvb2tzL3ByZV9zdG9wLnB5hVZtb9s2EP6uX8Hpk7QqarauwGDUBbzETYMFTmBnHQbDEGiJijlTpEdSSY2i/33HN1myM08fBPF4d3zu7rmjosg/tRQNKoq61a0kRYFosxNSI8y50FhTwVUUednfSvDwrWlDnG0pGCOl1czxugwOrjBjeM28Ut3yUgvBVNjeYakpZm53h/WG0XXYe4Cl29D7HeVPQT7he49XCVWUcKCWbalVLltu8OQVwRWjnASDRyHuBH/KEKMN1WdNt+2aFHhHg+nvsM7seyqlkBmaCf1JtLw664WJDix8erB5XpVd3NelCtIGy20nn86ub2c3Gfr8x3z+V4bm08XjZP44+e1u2qmTZk1kZ0BVQXgF2fH7JROqlyuzJAXlxaFQ+QbzSjwTGXTMujCCKLq7n93AkWiM3l3ml1H0eTK7vv8ynReL6dX97HoBG7+8Nxv3f86KB0AGgp/RW/QOGHQ3nSwee4o/WQ+L6fzL7dW0mNxMbme93cv8V8u7itSIEfxMkgjBY/I/clm3a6CEFJwWNWUgN4xwcoir3I46di2XqwzVTGC9At+2Bo0A5oJp6QwUI2TXN3DapqCcdEZWyxtoMdB3TKhoqZdQ7sywEKwtoiEM6zCgOfjvspxFKbr4aOUj13s2IMFrChQF0MWa1EISsDGdBmTClUr6icglELzQ5KtO0jRzuUhS9Aa9mmzrfmgPXUe4hro5uqW5Fm25SdJzqj0qpnnLob+2SUOVIVshtuNH2RJnr+V+ZD/Mw0itIRBFIL5KFWaZbG0mXcDLmOOGxKu0s6C1M/qABoQ6uDyD0XbNMJrwSAKDjXeiF6o3bhwk9rQfUWB0OjwpwPmIjnthqGedYqoLKF3xLDS06CBQX6bMETFDDeWJ77bMnXBxckI6DMGMj7GZHEcZVKXYDVLocYN+7qiRbwSroOHH46O0w3yvDOWsLoySHW4VqZL0NDbTDkcB9WuQhUmeDCbOUMkXKnhI+2x36MnXkuw0SnoD1w/vFGGFiBH1yCWekvgFSw4cjDMU7+DmMjjhG1o0sdqQQzdkXiuOnzQez+iku/97ymT/M1CgpgCaKD1yBkctb9Cbu4JlSENpoKyHJvaGGfqEmSJW9WUD2etUPjjTQx5MaMrEBn7MLDUt+QoFQ9FPmHMQGHXJiSYqXi1jCIwwddSchi3dgaNzPeaVTYBDPVs3ymtxVLTY+DWXl40P6Q1BAl4ShTtPb7BGcN3BMH0mrmuM0j+tkG0DDrzeuMM37AmfajOqOrktY3KZv3eqZygVh8gNQsz3rlAyTnu32FHmA7/ECx8hyyubcf/t0ttnHbxWlimMKitajRxXjlvfunGIX230H8b2zGhYGbRcWYlDCA6NoYeb5oYcyl99eG+CHKNvO1F1s8IQDNaIcntN5/CtEhdEGord/Y4ksJt+h6H2DYB8j3ogFPxzwIzxIC7CadZFOBlcEoPWZfbk9jjOq82Z7bNDew2uIQN77FA3ROMKa5zUsQngrcUXD8ZP+Mc7yZ/5o+kt7Ykm0PyJ6CSuCCPm//dG4pI8EElFtXDIgT3hz+rNK1PeRD5MnEuAOe5fUEsDBBQAAAAIAAAAIQCNUORR6AUAAKAQAAAZAAAAYWdlbnQvaG9va3Mvc3dpdGNob3Zlci5weaVXS2/cNhC+769gdQmFqorTwj0I2aBB7AJBAjuIfVssBK5EeQVzRZXk2nHa/vfODEk9dm03bfZgS+Q8Ps58MxwtFvHXGL1jZdns3d7IsmTtrtfGMdF12gnX6s4uFmHNtTvp5SutlKxoNxebKiq9E0qJjRqEOie/ONVu4r7d972R1vr9WjhRKWGttFFgWBokJDqdbNN7RlC+6i546oXbTtx8gle/4R76truJ62+7h3Beq20J8Kwz+8rZ3Ow7NJjf7jeyFH07nEd3jWorl7EPsOP/nhujzbNWlB48wuOzor3RFcQjin9olcqYlV0dcOZ5XQ27Z5XNWCW6SqqyEa3Sd9JkrJZKOlkqKWp8deI2vkQT8ous9k6bHE5WWmlALZq8N62TR3IB1ZiWT3Ehiu7kbiPNsG/kDsCUfjXKQFKM7tppPD/5JQphxnRzoAEhmWTrmt7C3lZ0tZ4Av/78/vwKQuV0H460WFxdXl6wJTvNTxaLj5eXH8qr83eXF2dXsHaSn5wu3r29OHt/9vb6fLZxSlXw28A8Dg6/ym55bfYyXdAS+yz/2EvrChBk8IMc1C1ysQAABtVr2UAQSEjWHGlUBMpA0pv2pmA10GgF0hmycJ2xTt8XQ72sVrASyb0GWErsNrUohrUcxHnkfL53VZqyn95EXOwvdgHrBZ0EAer7DuwBc5bB/yrpxE4m4AVIRPiyYcdWuoetlDSFvZU1qIFyHjnG/VZk2HB6CH+1lfVekQYn1fxGOn4rH1KmDUsS1sA/eGVtx3jiLSQZS3ze8WkwUQqXpN5T2wRnECXnVUEUDkVWB/9sucRFXEM5HnSmImlBBvFnJDS4jgIVnYzwQZ7xIdhIudZqwL4Tjg9SEHJMG0/T3EFvVEA8iGFtecreMCTfs84wokpXtzzNt1oh0B8G+LjX2rIXewv0eQZ0eA955+M5AwftfeuqbUlZI4VvoWIs1KZVIIvNM4tkLqIr0FbaygPKIi40AO3BKwIP8B9PXuJakmbsFlpaQY0N9qizEXPnfB0bznLsNXnTdjX3oOcgvUdve2DMpGnZYD5GkaAHFo9RpNcaeypmYflMZWQHVeRBY7yBcndgeTxRdEGNNZibdUdag/7pBHYc3iS9ru3LPwHC38nEEUqZDhq7TdarxGgFTV1spMIS9rTz78vfhbIS6oY8Q/a3YyCIZ2UIHPftNDdQJCGoKfCxu4Hklig4YR0iw2yNzZXTQQMJstFFBDzGFjKBxYgmRoMHQcefMw/zfayN0Hh8mcx2sSXA6rx05gYecRI0A5nzsXNgvUPB3WkHZzvazoYGmpLkVthSQhQe3BZCyBGiqGscZI51hxxSQxfpMcYpNSa3NcfzZcdY0/TIAkwVPGm7RlMDpZLHisc3t5UsXPGAmkG9yTqjQ+AOxRjKA58HBy9sMmnqy2MA/zfKxePA74XpIIyPYx9TVGsoZaTSFpjHxvAXcYpgEkfQ/ww+DFBBEpM5l5mmZzZbUYIOsvHdmWiMlMloU36pZO/GOZOhJj4Ui2+OI3R2TjppvBWOj1xgt3ukEeN1XeKNawR0Bk5TFtx6ryY0ph4TB3keJ+QDnvsgYqGEjjqfWmln6IFJXIb7P32qZ3yHRR+Eodzn0xvVeniaBWajtSp8VEjPhubkX0J7CvexX8vDABLGEkz1SOd2kMI7xAZQMF26EuaL6rbXbec4tc3JBQ1/1oTG7Xu4c0EkA0tuPWZs297AdV1mwIl7RAgGVslH8Ahj4WgY+UYfc8ka5nLjWnyGWzqZHSMieMTAC4vzuPzYdvL9GV2JHKW991e/puz1a/bLzyn7kYwAFloNpzzon1uNgwWd76mR5Mk4TLKCn1DwtURjsQJccC0pUckUokBT3E5D94A+UXGEdTT8Z48G38fjfgtTBiOcT19Yjd53OPgOnzHDrIKKKdy0lWzvcJ47LO/pZ9D3VvhxuTAaCaYXMiFdnayRmTFaRE+/8WoN8yvF7rEbm+GH0NTaUXDf+FQU/46FVK2SsufTD7QZCb3GP1BLAwQUAAAACAAAACEAMt8uDFAFAAB8DQAADwAAAGFnZW50L2lucHV0cy5weZ1XfU/bOBj/P5/Cqk7COYWM2zRpF10ndZBtCFY22h06VT3LTRzw1U2y2KWgjfvs9/gtTUpB00UCEvt5f37PC0FQNNUKEVKs1bphhCC+qqtGIVqWlaKKV6UMLE1WCcEycxLTReYJj6kQdCGYJVL3NS+v/d2ovHfMspIkA07VrDMl42ZdKr5i8XK9YITW3DOcwXfaNFXj2GJ/saLNUrqzTHBWKtkaYD/dJbtj2VpVjb+tr8nNgrrLgnJR3bImZrc8Z2XGPBWXRHIBYhzhiq0WrGlV0DxvmJSkKiIkmY4CWGgpa6qaquRdJz7bo8i/GIfar4nRE6EJRHftrb7lbOPZz9PRSXpJTidkcnqejqcROr84PovQxZiM06t0MiXT00/p+ek4BZmjr5P0JEJXl6fT0btzODkrq00ZoS9rJnWqQA9rwOMI/QkqguBqND3+SCbp8cX4ZIKG6OVRfBQEo/HkClRuj3/Tp1++nh6fdQ6P4tdB8GH0GV5f63v97FgEV4PBYJKep8dTAAwVTGYMr+gdxgd3B+jHD52PjCoqqutYsELhkq5YhN6EYZIsuMKvXsILL1UYoaMQ/TFE2AlrWMb4LcuJEhy9v7z41JUErxLCSTZUEEfYhMEeKiE1Tc4bHKKrj+llirR+9C86+Ht2dPj76PD9/Pubh1k8v+EScnz/ywG4A27mrEAbqrIbIqpsiZc6yImPtcNj4pEYosO3aFyVLAkCBE8BaNRsiJee1gA/thKhLAp+TVa0xsXguyewp7MDmVU1O5g/HApGc9YMINfdFIaJUaEfY1Qs6cbaqH+FPdPrKpf/w3Rge8JyI9DXA+5bHv6MoSAAw482MxNUSnSybkzPAfWGXBtPCC+5IkRrKrTJ4FjStp3ZbB6hQlRUzTvGe1WaJSaGJXIfkkPd+w9QqgCzjgBqwcnCg0NeFoOwL0hTSyB/T4VkWwNFVS2dcb9GCDocS9CiqoSxx4hz0dQP+A4SOnbhrRJewLVCWIuABpx3tIYIMqF5D7uWv0VQjltvtx4bJ0EPcOzEQvNFfXeAyJrdkjYMhkHZ02cktnmyTeVKo+CZVHWx9mRylhaJXottjs5WgLw20JF4cFgMxyZ64RPHe7OzF+3dJo1+dMGvn9r38qISUH4GKxbm7Y0/sBRb70x/j1DdVADTVZt0KpfY8XbhpeMJNDawuJ9SI2noBAb9OxMwAnU67EYwNl7rnA45ZA5YIXvYmbIzikIDNWdS3E5C3Gv/YRj19JrUdNSa745WayzMVYNoHVQLaHMcG+odiZA3yfKhndfaDHuAbVh3iG+YyIdmJ9CU+ms/HUxtRRulG8XQUaAXdpmIL2FwjS7N2AxhbYCGL3GHPdyHU9O1bLKw/RPuFo0LcqcodMYtAF2QE58AA0C1rqGN2XXAATDah8p5B5bQKfrpNqX8M3lMduJjbO7ptKjAgw/pFL0QMEpLWH0SyCPIlxsYQVuXVXO/V5434oZRoW5wf72AktX6Wj52l7Fa9T2mEjH98oy1zK6JZr7pCH9zG0/S7j6zavEPjCaYD3q9SswG1G9KT7QEy5eYBUfr3dB7oMh5pmatbFhtQXBvCjl1cyjj763dendLkKCrRU4TN/p0h4obqAHsz30PyTMJu6eiOawseOBGfrf27MK3FUggzzVd60JxMjrEfivckrfNS34TMUSsuceu4KAWxifv/grRcIhms0ExmM+3gh6vns+K3KH1MlVP5u6au5W4hW5/pYg6ezjWKY1tgKTeI3yQHoIOUnTiZh4Yc+zXocdB6+dfD+92FDzCuZPdTdlWnq0NB+n2v5lHzKYA/gNQSwMEFAAAAAgAAAAhACa67RE1AgAANAYAABQAAABhZ2VudC9sb2NrX3JlY29yZC5weY1UTY/bIBC9+1fQPdmSY+XQk9WstKraHvqhquotiiyCxxu0GCzA9UZV/3sBg43t3TZcLIaZx5s3DyeJXY0ULaqqpte9hKpCtO2E1AhzLjTWVHCVJD6mLxJwTfnjFKAtjABEMAbEpRf4TALKe8wYPjPI0VfcdbbSZddYY8KwUqBCpoSOYeLR9NXmhqMHfvU0lVAVMVdo2ROtCtlzy6B46s9Q4Y6Ggs9m/0FKIXP0TeiPoue1ByhqMt34RZCnJPn08B0d0Ntib7VwnNzBDyBC1qWJIbNqaIxElFNdVakC1uSIMJNVTg0ej6ccNUxgfTJwjlUrjIKCU5Kh3b0hwqF0YHZZjKJyGLnftL2G57CxBwbHJ0y6F5ZamuVo/K7gFOUETNW4G7AmF6inqMPa1GCuBpBQmwTHPr3bUd7cZXPfCg++5RY0tpMrwzCPZhC5Hc8pajHxmtnl27BsC9tCGiBmGgPVl1iBWSO7aIP26B2iXKcWq/gFUhmPISHRPvMHs2LL4yWSXRKMx/n6ghH5IlgNphs2cuUwQJ2hNwcU44ekKBRSt7fdMpTIB9Fo5movIHNWnSYCwB0rp7oVt0xu1HNUIDy2qLUc4Uc4LOigXdxC5Ag3ybUlFg9h449TTDUyiJbXctu2tVxATrNZF3gm0OnpTb9S+fvPpmL6IbyoxlhpRb3VllwM/xyecZVN2a0f2T0yv5vXnLL2hkF4wRHRg10n/Ge4MSN3hwl7sMNP2ZutZ7DIXLDKkr9QSwMEFAAAAAgAAAAhAPsJBa97BAAACQ0AAA0AAABhZ2VudC9sb29wLnB5pVbfb9s2EH73X0H4SdpYIS3QFwEuGnheESxz1yTLMBiGQEvnhItMqhRVxxj2v+/4U5LjFAaqB8N3PB6/u/t4x8kEv62SO1IU2053CoqC8F0jlSZMCKmZ5lK03qaUdQ2l1WRsUwbDOatrtqmBkisNimmpKLmFrx2IEsJGoeFZ13wT9njNjgn2AMpZVUyzsmZtC20wiypKFDQ1Cw71oeHiIVhdigMln0CA4iUld4cG7pnymDPmAEdbK/q1suYgdFybO9EvwjOUHQYTVhde9stcNF2/9RbUN1B/MV0+UsLaJ2+0g90GVLRqweQvulBdPQgVWFW01g0l8NxwhUFtTQ4peezEQ9EwraTglGCyoQ4ov3HYBxe/CbkXlHzpoDVBUvKnYKLdg4KKkns0nEwu74rPy/mCzMhFdvEWi/877KQ6oOzTlkydZpri4seY/4n9JTeIOPGZXjnDdZpP7EfwE2wHOWm1slIFJa9QDgRZ+S0OzJoS3TWoDcrAmZWr0Xq9tl52djknzgwPclCupWxyf2wFWyQwF1wXRYJJ3lLyZHKRh5T8ZFOdW/wrpMs6JW8+kKUUkFsH5jP7suLJbXCC3RWEyIcZ8UZ+ORAjSXs0qhMeiOdYHthlT95IWecxa+YzdUTmlNrUqlES07Vr8agBKlvrxPvL8AZt+UNKya+sbpEjNW/1avFcQmOTh2CCa8cBRFDxUq8CO2waKJGbf5CSazzp3//iji1GaYIjXAwz0efKfHuuH0mBPQKqJABOxybBl7uDvTdHjMQ4pSFyBzLm64QnG4tJkGGr6uCkwbhWWSXtKZkhJvU4+jOiB76NOR+fqxhvIa6tLtZxVQG2S+EADVjoQ3O1N0cPSOdizS376VlleYU+xzelx6zxpowDMNHv/A0LvXDm1IMyRBPfZpNRVWYGYuKFNO3zBpZvgz6DvY8IgAqqMQy/d+XWsq8+WsM77JbJkTqQYnQlXxRtUIXzaXWifm7CTT4ezSRbzjG98+NbZqsRpt7K9BNfi1EdDhzqajLIV3Rg0gVKSdUbh7My1jQgqsQup7HtuUEzbH5Xy7vFzf3lte3p753u8o+r4nYx/7z85RbVb7OLs/rkq01x7+aaE+xMQq+DkZdYL9iL7HyYWoupn16eZUFyXTwZcMh5rTEidGoCS0Y92I9A59kMwul4Hkb/I+Vycb+4eQFoMGPjtqEught0cgT29L1Wvq0l0+Ne7ktIyQaw+0Hs4jaNmXUY6DiK0l/CE5nJzDwJV9Pvxdp1G5iFeWCEzPRk7iZPNuDA8Mr2re47nW5y6n5FoqGLl6gzJXFgzGY+aCfiOwWIf3NECs/rrtU9h49ojDVb3N5dLT9ZPr97T3v6jln97kdZPaKZ55/XDWnoKOQeXdPw+or0MY4jz9yzbRreb9HIiz9CrwDdlBlxnlX1Yc3P4pL5SY8m7/AB0rJ90ciqTeyx9l940h6/S9LX+3SodDSoZfl09NQxqqwFEEl6kouBI3xrd2da1+SN+4vNm3wIKV9c3lz/TX4eb7KsHEP5H1BLAwQUAAAACAAAACEAjq5Hw9AAAAAkAQAADgAAAGFnZW50L21hcmtzLnB5NY/NasMwEITv+xRLThbUzT3QgtuIJuCG4qaHnoRcr+ql+gmyDPXb11LSuc3sxzALkGVicKiUmdMcSSlkdwkxofY+JJ04+OnGXHQaLff/wNtqATr5fm66c/PUSnzAjdNL3VP9w9bSsAE4yHaf85FstvK0P55eckB+YP+diY+u+yzIHONSgisxzuX+3DbHV1lKvqxmV2oBBjLIk8q9lQl2oLgriwTWj9iHYHcAuCrS+pZfv1mqG4db9NqRuKdfntJUCTQhlgjZY5UX3+F1qBDwB1BLAwQUAAAACAAAACEAiqpd+gkDAACuCAAADwAAAGFnZW50L21lbWJlci5weZ1WzW/bIBS/+69AnBIpYesukyyl6qTepk057BZFFrGfW1YCLuB22cf/vocBYzlNO8052Lyv3/smRdEafSRV1fauN1BVRBw7bRzhSmnHndDKFkWkfbdaBfmGO15Lbi3YpDCSgkTH3b0Uh8Td4jEw3KkT6i7RP6lTEehW26pGNGf62llmeuXEEVgNxolW1NxlqK3kNdhX1R76A1S8E0nlM55XRKiq000EZIl3hOMBTLTHGsAoDDSJexvPkY1xGa3E1PY2kJKAfZQjB78j2cnRfQPWef2iKG7GrC1Q7CeozTfTw7IYSGSrmxKFCD6KH6EkGOV4sh0mIZNEF76Hw01ndIeJOw2nBlpyr61bWJDtkqyvvWAZJP1jAEuvSEt3v7wEE92fPSWiJbTElyKRSEBaSIc3ff8yJDW5j1kvfTjDAcvViruqEaYMfTEQMcWAtePSzjixpDOq1fUDuEBMObDYsHO5af9kFvlNvmoFZDO8iktZw6LlpIWui5rlPHuBO0izOeYqZG0SCHlHKBqnS5/mF3VCtoN3F52rcEZh4iFGdl7XwfyYGo/MpVzHpl9bME+w9r5cwkkd3wp5hvUS1CzMqM5OR3kRQmreQPMiwr9ABHUMxTlcLZcjqXv33xioSwcscegen7k0UIN4AhPBvPm0ObL5tDvOEnU7FWV5IGKnzIYhUrFIy4zm98ygvhqBy9FuCA4lMrLtMRk9lhubXsEPtzBawo76VUL3pNWGeIKf92SOeYL1HRpEO5zrZ22a6gFOqLLZYHFxrdzhPlsnHl2eDYb3czQZu2E3aj5Kut/RA25mDJTuY6h5ulfZ8Unwfr3nNPvlfl7FsOxDhvGDjUtzYidOwet5lMK6XSNqt8NFs/JX1n5/DhdNsanJ4RpaLLPlFP+0joHyRimDUK5maHkspb+TmT9FxOm0MgO8qZwv9jLXxd9cm/ESWpy7Ni9gdBCFWW/kgl59+Mje4++KTiPLPbtIM7/2VRsaDAWDxzvqgdGUrzrv3b1XqYf/GZ4ythE2gsfTz8rf7imEv1BLAwQUAAAACAAAACEAHIxW4dYDAAA3CQAAEAAAAGFnZW50L21lbWJlcnMucHmNVdtu3DYQfddXsHyxZMjKu4AN4DZuEKRZB4kboFgsBK40ipVIokBSaRdb/XtneNFl0TT1g21yhjNnzpwZRVGtZMeKoh7NqKAoWNMNUhkm+l4aYRrZ6yjyd1+07J1/KdsWSmvNxKkMj96JYWj6z8GnN/CXaZtTMOtxGBRo7ezmTL7Bdt+f3fWoWnySDUJpCEa800PbmMi5aKkLjK6NGkujMzX2pukg+zqeoBBDE169xXPK9tL8Kse+8m8z4WAHp/fClM9R9Mvju/eP+4f9E9sxjlXYYKoHAzpr5ItSoncPveHRx4cPn97sX6fs8Xdyvswvc8YrYcRJaOBTujXUUnWg7gbVdEKd+RRF0cen+/2rn/8ofnu4f/XwgdJqI/rqdC5aEBUojj5RBTVrdCFHEw+yygPBByw9JcqOCbt7yU5Stjm5Rwx/FGAne3sZ06vsM5iYt+IEreYJk4pdpiRrDHQ6TtjLHRUSjsmSE/oKM/2PtKucvIIWiN4n7AeW0w2cNT3DGD4uMqjOhaz/K2zVlGa58glqamF+ZUPSSJJZK0WlV7WutLsUbC2IyYz+kl8mnqzR104mFqioKlLqD6DiaUtAEGq8LtTnRsX2BTrwlHGeJNmz1KYXHVgs3OdV0MlvUHTQofy+kzplSrZQ2I7mzF7fpkwDJqjCLfUG6XlSI1ikVuZOI9GsFAsykFiN3aDjy1c45+ybaEdAPhTDY+qP2MhtVUFCTU1u7Cc7OY0tcSI8OMLCSKV3MU+p6ByrXpNlMcU1x2D6xQV/H26Ij5vjhN505NgCOaoSPoHS2E2OpV9CD3OHhiZtTccexxT5uI1pPBHZmhaGEwAkhino3PGsY5r23C+MQRgl++Z7PW8bbQ5bHR7zDa3PssX5TZ2eaLCxnMPRmv5szPO8BuOwmpLcGpe3+IgQZSshI08Xj+xwo0s5EE93flV4hYWTV5SbG0VUUvNsROI61kDLW6K+XMBkBSBoYtPq2UoZdBqmA91sm6hrHKdxN5e+nYMr/Xt8S1TqKIScy6CCmxTqos3r2rdyUoA5SstP4R7Y0P8eZs5GasFk8dUCbupNaHTCaFjSlZvFsDC9xRYQ8TmZExh9JxxL+ZoxxGXz5BZTyjzc3BGCZ1oRePR0zxsDLfTtWlnoOM1JrfAyVC/u8Ngj+Ju50bY1HvDfY5hv0kY8Ty7Fdqu/ULTClcG/AhcEnwc9LIJpM80aIUAV29wp+e1a0Z0q4Smwi8qDCfXPn5trQf7404C/wqdh+VKTHv2I8OWWH9cwL7e3i+kQPovYivWtnS+3M/gxX4Lae36con8AUEsDBBQAAAAIAAAAIQD1c6et7gUAAFwRAAAUAAAAYWdlbnQvcGF0cm9uaV9hcGkucHmVV91v2zYQf9dfwfFJ2lQ1w4o+GFDRbEu3YdlaLNn2EAQCI51jLjIpiFRd1/P/vuOHaFG2UywvMY/H+/7dnZJk2cs1qarloIceqorwdSd7TZgQUjPNpVBJ4mkPTMHrV+PpHyXF+FvJ+gl0OKnWia1l20JthRTsoR5l/8a6jotHx9MwzeqWKQVqvA8kx6G3hnu8vBTbxNGVVFWNonU/1FoV/SA0X0Ox0rqrata244t3l79c//nH1U2OTqkN9NDkZLOSLTwrppVB5a9CbsRV38veay50G4ztQemKdTxJrq8uf0Ql795fX7//+4aUJKVdz9es39Kc4E+5lhoamuV40UPX8pqZiwY8PcG/t8H3FDV9BlHe9gNkiSWRG8zIoBbIR/CvRxcWBO32x0EIjNOCPEjZOhLeAVvPiB2IxpL00LVwhzw5KYri3hicOZZWKu2eIPEdaxX4p2xQ0Mxv7NVb9K+DXm/tqYElaYE1KlXQLjPy4o19s3C81lrAehPEXBfGEcIFsQHEJDWe7BxCBc77D0z3UnCbiPSQk2zhbcN6mbHe8BaETqcPY+7nw+3fmXgn3s2hb13I7UFBL9gaDhQjdiP75kDBytLwCaOJoChubq5/cGfyL/ldCsAgmn9euImasik+hC2k/FTgKs9NX3bOVJodJK2AtXplJeXIjoY0akGWrWQa1X578X/EO1k0yJmoqSYW5xgAvbLOf1nlqNGBEu+tTgPclP50dUudsCCnDKpnpjp5aSCP0CjRitQJLx5BI+aQaAA3iCdTPDTL8viRq7dy+sY4BzQjZUmov6fxq4Cx6J3Ht2l91VRG4J5J8aAsLSZThY0Fmsh4z1CZdsN6jf8Z9l+UKnuy289dMQA+68fo/8wCi+3SwDRWbOhRrCbJ56pSDmPnyuwU9nW/XcQxnGeevmz5RxCgFH2mAOBTDZ2OwR4L9iViQH3mlW0KJx+57naSGPw3aWZbTFXAKzcmJIc8uBowvfWEkwG1LtSfcOaEjB7qyCioRkn0qP6DDm7ywXGQMVFDOpJzY1JGAO0mF3GfgYPZWJeL0OSmfQAxdMLweT8ov82iOsumIaoBczkJkZs7aJU17T7We74bHMI1VRseovfHaM/GmR9bR74q4xk8Qjs7WQkXOUYuFC8uBy0XkE+TO1UyMthBP704mV4XnGfSmx4rzGapPnDYVJsB+oVCSI1LkyQ1W5xjvDZ70JI/HlLV8Fq7DQHXrvszYyJOkhMxHUT23vWHNeiVbPyAmMyKB9lsFzNt8Yg8P0+ObEym+HvkJj9ucy0eXr8CUcsG0iXdWdvHEb5fuPM4wPe08JxZVjTgfgWxWP4N9AoF7+jlgC71/LNLH1pHv2eK12Rnde9NTOzMF/rF7bYD5KC4/o7D4aXZouk+SDb7iPfYJNnEBXPpzjZzhr9ohnWnUnOZBTPPd9cN16uw+qYuBblLHa4z5Bs/Z71TubUhhNsz+jUGi0t5UbEOj0Bf7m4lIG9K8t3Fha1Hp9XgzhbK8WNbVIyjh9Gah3lyT/dkZ8zcL8jPt7cfyC7StEdY2cXcLlNzsXbfKt3K7wF5Iqd+LIwfC8ZROJ4NTxydKeORM0OjfYXQv0VUykFfuaP7Qiq0I2Yeh1Nfk+NQGG2nQrDDTyKvKCuqyhRwVZ0OwlE1fGTtYEBlCwmRhDu6zew8EH8ZvvPTcbef9wInOI6FpeUWot5jfJckpivIZbWG9QP0qesYi/Gz8IBlrEn7IWIJX+cEl5b428PiP97S7QzpeB6gP36feTXYlN2PO2pXqY7T+zvKEMSYSQ9Kep9M/PLyU2Q1eEmNTZmXf0fHBkLvA2nsIYZkHqHZlcdPals3ElwwzG24yXxgGr5cIlJN+DYM75p5Y0SptR5YO6c/2w2xcurVUYstxzwucSo9wTYfsyiI011wDWuVTubi+QTHdfIArdyY0WhtteMOFWQRDxfCzvqJy16gex3rsrRZMc3kLZ3I4/Zi3b9DA4zPludQ7y1f2j1nZqndEgzdmjTzLpJnGaYlY2+T/wBQSwMEFAAAAAgAAAAhACeB9g/UBgAAqQ8AAA0AAABhZ2VudC9wc3FsLnB5pVdtc9s2Ev6uX4HB3IzJhmKddHKT85SZqo7cas62dJIy11bWcGgSlNFAAA2AsV3H//12Ab7ZTuoPpw8isW9YPLvYXY5GpVZ7kqZlbWvN0pTwfaW0JZmUymaWK2lGo4amTPumWf9mVK3zbm34TmaiW9WXlVY5M8bvkyshWO6sxtll3m42s0xnl4J5oSKzWS4yY5hpBTqSl7B3FZe7ljmRdyNPN8qkOdi2us6tiXUtLd+zWKhO9t9S3cip1kqPRiez6emHiCynx/PlB5IQenH7uqSRezI6Gs0/rhcf1+nPv6+nK2C/Iz/+SN4cjkZn07P58veO/sObljFKF7Pz8ynaCmBF4EcNy3R+lVaZvUqqXZrDQcCdCF4t21c0aqWMAVDSrLZXSvO/HPDJfW2YfmhltBIskUqyliBUnom00kyorEgFv9SZ5swkLT8XnEmbMpmrAuBKPq5P3nUb2kwWmS4QrlLpPfBTgA0eJlGylbI6kwbZqayFSNl1nQngl2UrULAyq4VNnWDmAptqBt4oKe5eEgQa0y7uL0lyo4SHBI1fXEAe7ffcWlY8BVCzSvA8844gYIDmjssnkMBx0z1oZDuAC/Kc5x2ovBAsba1h9qjaJoePuKA8dO6bwgW7rHcQHw47Vpk2T47ZMzW70Xga+S2BSmSPeOyWW4A4ZZjIQwaEFdIKj9h688OhGeTLp47+FsmeXmHoM5t2yiaG8+WfniTbrhd4xkFAi1p73Hux8eunQs7jgUSVSZ4PhQpuICVlUySGZ8uqPrQy27MEbvsYIigtSIRw31yBIKtr4e530F/18MhZqLB+jEY/dcUkgKLxF6C+1jULG/WFuRZHzeW9xFNxfUTgZjiCAQSZfUzDO+pXbgnpS65rpu8Cw0QZETSH3MjVsMvMMLfEclMpY3dQP2lIxu+J4MZu3B+wt9sjbw5/lt1akIdq1tvszUVkoyoEJcaLmtkAHUpQMMa3kACZeAnCJWlK1DYi/zoMuy00g+ovyUazXOkiNoC0DVx99PqejvroTMP3hTPcEl56H5kwjGy2gB6igP5W7vgL5/A3kIga58xR1wYcAqAAm8oC6CUUOBuR76IebMQPSjWG9AY862kOS1g0+GGhgEoHrE1J79GduInqw/e4wnI//u16Yt3LZ/yfn6fT5XK+TFfr+SJ57Rgn8N+0Czpe0rZpbB/t8Qo2oeMrdAv36ZMFlT5S7z0BNB0bF8iAEjaIJR27DjSm3jSTn7lWEq8KHOGeLibrX+kRNOK44cQ7ZgNPjvD08Lf4Zb5Yz+bnKxCkhMZ/Ki6Dko5zcu+RfqBPcqIJgFc+nkN+HK/T9exsCh0QjbxF26fH6eT0FJfH9ME5B2Hv8O8yaeDxBqwtJqvVfwEpugX/W2kfmhtur/AkZaEqJgN427N9CR0JarxlAdSyAgqVO9LNq0sIbGaIp0UvqEGReaYGtN5Jq+/6RedLP6zEC2e7CWyE+lwmQ/5sMY0ab5LWKb9L4h8RIpEM0HCOgP5OZ/vHm/sL6MeouNKCQ2sLGsm44rB/x12ezs5m6/RkNfsD9g+GE0pEhqsw/D+3+DBZT2CH4awTkeHqKzs8g7X9tTshoLXEIs4CvANuNGEBxKptS82df2675DBWihfsf+JCBL0uu81ZZQGmlWsD0TDCa7/h9LbimhUuOK43Pd5AZxxKWtdSSopXlxS8IDA1oE/cXB2Re5hHWeDUwzh1zSlNHyD13FB6Dr2yM4p3pnHW11wEgCQJGfvBOV7NfvntZPXHC27YK1j+55S48cCQvdKM2KtMkvtHQ+v79zCXPpAz/jPtUfHpGhvGPgWHj8hwgmfkrzr8t96lJdfG+k4fNFZxbAvCuGAu3rS25fgdFhUc1zIYvsLwWS9q3HxREyT26jMzdVny24BeSBo2DUiVOHbD9eMBTrl8dwSRy11/jfCjYet6RdPwXRo1DRlCnBCvsqE9sanJjX+oF/TMDW36CoXONSTD5Af5AJ3N0O2GQvbfpn1ngDFH4cz+VAm/A6BmNOMOKpq6Yhp7hrMCT8wyum3P+hXQXU/s2yG6LriEbypoU/jimoB74bKLPjZ2JxWEGHp8jfG7oApCf3rLhMBvL5hHGN7nigsIi2uYX06gZpx+8dfoS+6+IAlcWoX3nUCVVvquyUO3bUIkTA1ByQWgEzSGY//BFHlfw+a5Ody27hg/ZlCpSDPCNzabuIBbcM0DTVfHy8nZePXrZPzm7T8v/nGxeoV5E3xmmpccBiPqbbcI8gIBR06A0D5Bb7jDAT0grwgKxU0WBkCKgE4PQuDAorEJYMJEIwKcjv7GID2goOYmq9YgkMDZgwOKBmEx+h9QSwMEFAAAAAgAAAAhAJaSGg4HAAAABQAAABcAAABhZ2VudC9ydWxlcy9fX2luaXRfXy5weStILC7mAgBQSwMEFAAAAAgAAAAhALbGlbROAQAAgQIAABoAAABhZ2VudC9ydWxlcy9kZWFkX3NlcnZlci5weWVSwWrDMAy95ytETgm0ZrBbIGWXDXbY2KDbDqUEr1E2E8cqttOwff0UOy4t8yXJ05Pee3KybD6dpQGaphv9aLFpQA1Hsh6kMeSlV2TcwmmllwctnUOXSGdooQghD6ElET5kjy/SWzIqMU4Kp1R+5/cse317vN9CDbfiZjZ0d55acMsvmnprRyyzAMETDmR/KuYBHytNBZ9EmtsfpHYY0Il6ZLzTJD0XwrPI18p0eTkrtNhBiwfVYjHEccvYFczuquCrhPUG/HjUuEtFrZzfXUTa76tow/GmRsdSc7twaE9oRQRDXXWJohw8k8EqwCEB8t4NDIvEbp8aIiI4Id9Fu/QLTc6H76BkaIJ1YobUsKkh7POfQgxR8Lw6bGoV11SnQSWLX2Qrcv+NEKNAS3zn/D+wspvQVjDJXpkvWLh5GV1fKy2O7WgMc1dXNsuQ9A9QSwMEFAAAAAgAAAAhAI0W+1vsAgAAowYAABUAAABhZ2VudC9ydWxlcy9leHBpcnkucHmFVF1v2jAUfc+vuOMpmQLqvl4iUo21aVeNlgpYp6lCkUluSlRjI9uAul+/aydOoavWPMX3y8fn3nuCwH+VkmvI82prtgrzHOr1RioDTAhpmKml0G1MyQwrONMatQ/qTDEo3HBWYBs7GLDC5frIW2aKlfeVRWcfy+IxBiO3xSrnyEpUPqhiNZc7VAPc1SWKAn3K5ejWx6xxvUTVFWNlqVDrXFYxoDDqyf0pXFOdvIn1mbsa9x2GbHSeTfOrWT67Gmc38xjGk7MfMdxRTBBko+n4N6TweXASBL9G87Pv2TkdPw6+EHnj0Tyjw8ngUxCMLkdXN3T4YD3zyU8KnNGRPNPsenKX5d+yi8k08xFB8LWjLyRUf1Ckc7XFKHAmuCbY6imhOKBPocA9lgloo6hCr+esVa20SaDikhkH48SZKf+FNQhKrKDEgqgM103l9oYYLBeJe20E/VMw2w3He+/ktTb3rnuLRdJgqSug2YBa5wKZCm36QO5FU2jAqaNR4gIb4DRXAtZtuftFg9C1fSNLwueymNB7VKElPvKF3DjonKIOr7WpbTiWIBWEzrKSnKLjxt2y1Z2olMYygncphB3ILuXZ0uVdMK7xzVcQA1uxVPIRBb2jcfoakKZHWGihyhb7A0LfR9tWwTB1Q21L+hs4VrZ3TRfCY3Btqmu+ZeUQBhLu7pq4+4vaX2M43e2tnlZ32Skcj6nF22ObOt8q3oNadBsVUkMi537et2fbUTdfLNZ/CG3lIzxaVlu1bY+SHHPOlsgju9FMS5H2zKp5K0ErSYLs9bXR0PSVaAFdc0KdtBJgveD23ybOUO3qAnUvWnQ8OIqsFpHEDcHvsK172K7+cQdOU/Cy4HpsyRxC30lDHxpVeH9U+20aDgXRdf+1V6+Yti+3qrBnj7V4ACS9fLJaq6So/cP+nd1GDfz+0uo6WWlGJHGS7IRgKSVPgsMaB2vTSICAsNeLgUo03e8W1O+cs77kwhM7fG0oyeokN/gLUEsDBBQAAAAIAAAAIQDTUkMtUwUAAOcPAAAUAAAAYWdlbnQvcnVsZXMvZmVuY2UucHmdV01v4zYQvftXcH1ZKdAKC/QmrBb1Nk5h1LED221QBIFAS1SsVhYNkVo3TfPfOxyS+o5T1Bdb1HDmzeOb4XgysZ+05EcSRWklq5JFEcmOJ15KQouCSyozXghjk1BJ45wKwYQ1qpc8UrJTTmNmbH2fxrjXWm6ZvGEFvDevk7h+tZzPtrtot1t6ZMnjP63FicqSF1lET5m1vFkvl+v7rae2XMPXFgBWwm6Q2TErnqztDp/su+8ZO9fx1j/94pH1KlrN7+cq8uJ2vlys5h65m/26nV975H6z2M2+LWHlN9g3mdzONj8vViQkP/ifJ5Ptbra6/vY7mG8W8AZ+3Kw3t/NNZJ7BbiokLZL989Qj01OZHWmJP1NeHllJ7MpktY5UJvON2kJJ9zU5Z/LAKzgJkjOasDIgcZ6xQgpCSwZ8/8FiyRJSFTLLSSaJkCWjR0F4iRvA7IlmxRSO+Mf6nBzg429WhLuyYu4El8gtO/LyOQA7Ap+S5yxQvgCTyVS/yLmQEZX63T9kxQsGJupLqShhKUlYnCXMOWp/xq9HFPcBMumST1+JrE45e7Av80zIByuOx8dAxxJ4sB45UBGpuBBIefEFK7+z0revdSTfICOZIKBZDUl5ydLGARyH8do2ay37KnGSFVZkAbpQHx0FIGjMTve0XbRjeTsYnEATC+PUKz4eTeM8B8WDa34uIvXTUWl6JOHVXqZVHlqXbr3hfFBQ1Bra+rDTQy+aaFMFHhFZDloJuzgaNwBXeVL5O23cjqImymCBpUBqDpsMJhXDxQ0YhxbizErHlorruk1SqCNGBS8Aajp9gUivXfVCrylAu/RMn42A73S5w76CnQWRB2ayAlDyAPj12VuVT3vBlEPbg4wCPSvZUDny0TFLXI/UenNisGAJVgN0sKoogDr7hPhD/eU+tonriCpSTyVTpcaSOnKLsi4ttZjewtock0mqtnh4dFX0nrJYLhiJ9s+R0m8vvjZ1TXl2NKYL0iNXjdgCsuc8B2g3FHxirap+bEoSJHFmeT5aiYOSQhNk/cBzaF0kNNsAQ8+APjHypS1dX1TilMUZh87eoqHeoTiwYJQrFdimoNlo61M1e0sAFg0gwBamTyfAFD2iQwfm1kBadAFpUpAM2BTUt6aRgjZCHJgNAOMg3VKoOK2jN0lMrcoTzjRlGqaHHlDz2Op1WzCsovrhYPes/Gh0PxJZ8fg11L+lzMknom+tAYb0MoiC73nyrDROTMUMcME9RV5s0MD/nL6SBpdeR4eqwC08owMVDXqsM4XrcJShdDrCwkvLxevHfiyd+JH+5djkvWamcBsIZyrjA2ACY6M0GDEy1QdGUPxPGpqDnN0tbMvSbBjYVglTI0pQTFoycRgVJupOCdAUodl8meMQr5OuMr4MhWHij/R62xvexgHcX+4CA0aH5sB+Bc23nZfa3Ssj2zX0OSoITru89cTm2gofa8Zjg8hbubUqu8Zieb6YEt7qkVLEBSlOLm3G/GoxdK/2loitGD+EvenHMtC9CcaT1wcQmPn5P01liF0FSPHihP6o785Wf+xuGtA1uHX1V3Pv2jlMP9Y3cDMkw6noPbrNT+1AcYQhIuZFAfOwmXnhvsbweFODfdgf8vAPhBotDIm4/qGZeG2THZ3Z+hdz2p8lXLyo355ONX7HzJN2kOw50rew24Oixx/1PwdHN+XRsVlCOm1ZaT9uvWxKZvjHxx224f50ovgJDTnjQHs4kVDb7a/M/7UrM1sP4zUzTrv+TGJvWg+J73emtl4a371D7w70psW9R0bvX8C7U6Vm6XHSGvqHc8p7OeJxv9v9657pTv4FUEsDBBQAAAAIAAAAIQDh1t6+tgIAAAgGAAAbAAAAYWdlbnQvcnVsZXMvaHVuZ19wYXRyb25pLnB5jVTbTttAEH3PV4z8ZCPHoupNsgpSWkyLSFMEgT6gyFrsNVnh7Ea7G9IK8e+d2YtJQajdJ89lz8ycOd7RiE6n1QrqutvYjeZ1DWK1VtoCk1JZZoWSJuQUBWucHVNORd+fMauVFDGjbYbotJpczOv5fJrDVDV3McOKlZC3MWnurBi7F3wbI2eTy4vqKIcr9IV4x2XDY1xtZd0T7ujiZFrN5nAAH4r90ejnZP7lW3WE5jsyP1fHP86rupqR5yN5LmffJ+enLuNN8X40mnydnMzQeLtP0Vl1VZ2j1fWK2TQZC9klGbLU8g5a3oiWp8zc8bb0GTlQz6XrMoPxIdjNuufXIdYLY693WFosSkc54DFc33ONlQig8JYLiC7EiiXvW1DaZ0i1hTG42vAJfNMYwyVBGvIN7muD/BuYKckpGgI9Z63JSgdPR3PctfRgOVwvXGC7/I3dCFMvN/I2dTWR43wg2rkyP3DYYh4LGNFzaetOaRyaih3sVs5hxTSWik7NsVNt2U3PszgyzUEdxHGZNFuuU6+CjGaijGPWG/6POYIzkob+nQ2kXfKAZR5LukQ6tEsOndDGwlqrhhsDVsEdXgBhk2wRNh9ZQS5KMJamREZKJ+wcPBllEDOSMrAxqGQv8FLCjVJ9JMRbTjcI6rUR9RE4oTqBDMx/PnmSOI+1CLlUfWtwgyv2K3W3nHf4CzPfc0FppLsDWqy73TPL8Z6vdMvh0GPgdRTc0/8T5yzMxqxFI9TGDNvzsw3dEVeI6DtisvUl3AcV2TLbLFHGWChArvGhoZ/7+XxdEvYGngKUEqEsmZeD5pJvEUhY45ABKYeHOEhZ7HePYBJq0HXEUTyRMvJRey+afrXV+LBQ7GnDFEnDC4SYfq++0vDQ7NGCPFf8L/2Gks/QiPj/gHpBUWQlqsWzsSPG1/j4A1BLAwQUAAAACAAAACEAnjP+6BQDAAB0BwAAFQAAAGFnZW50L3J1bGVzL2xhYmVscy5weX1V3W/TMBB/719x5GXJFAriMSJIaExoAraxsb1UVeQm185aahfHXVWN/e+cz3HqtoM8pO75Pn73u4+MRvEzN3oJVTVf27XBqgK5XGljQSilrbBSq67XqXXbYs2SsZjVQfHCohFWmxx+iNVKqkWvPh4LrxwUr4WtH8LdEpczNMPd1d2vHG7Pb+4vLr/mILsKVUOu+KjXNlg9SdwEk+9XZ99yuNbNPQlzcO/R6PPZz7uLm/MvUMKH8XvOr8E5NFjLBtOKomqzLeBSK8zBeSvYMIO3n8CuVy1O/FUrOzthwNNp4XkCejZCWWzIubtP6wehFtilzk+WsYKcA9HW6xUsco9BIlf1YSdTlre6fiRPzngsVLdBk7qUvJ89gz4q+XY2vTIJhGq85EG3DRooe2+xDNsOXUTPQ4w4yjyUsM+48MnOtYGVprgKOiIcGzYbk6jL4RG3ZSuWs0Y4ncK9qKZWNMKKSaLEEpPpAEhvVLYjoxUzQpUDlbgjAmLL8QJtmniFJAMC8PwStUMa62aDQ9cjG8V6gQlI/wXInTg1PlBuaYCYH7GXRTHmx9xG6XEtXOU9Fl8aToNTYjWjW6xYmDnTZGXkUpht0tMdRXKOUqbH+fEjsJ97RGd4thLbBnwAp5zD80HY0PenpzRuxGuyEUYRrQkdrdaPYB/Qo4YeG/DccYnpUlhoNHYMz1Hg9YmQZMcTtoT/NcQDQ0Ne1VJsK9/oTFAOjPo/tOU9veVRxcvhdMDMMSvDlkmkmmvOndJwGRIemCGle4vmSdbooK60VLQMF0IqytJP0SFwP0m5H4RhITncBXTWwJ/Ae8BfwEzrNoLvBTyL7hBtnL4bervDhbLreEforkHFAuEjTxbVoaJuD752EQ9dsXFHiaMZtyioRjQj6c4lWYr691p20i31V+OF5bu3wvb92q6S3tjRA2+iMQjkDqWKuPQ9UYQvzIRYzSNqp6SBT67B+cKg6LTiP0wpb7UiBsWSdJ64XfbueW9VnLi9cDJ9SfKDnWaw02tT4z19toiBZBpglWGh+bil/+khlfzORn8BUEsDBBQAAAAIAAAAIQBRYvUAEQIAAD0EAAAOAAAAYWdlbnQvc2NyYW0ucHllU1Fr2zAQfvevECYPFrG9NmSBGjoIJWVhrIOk7KFtMHJ0bkRtK0jKurTLf99ZkhO38Yt9J9139933OQjwKZWsSZ6XO7NTkOdE1FupDGFNIw0zQjY6CHyuYBom4y7aML2pRHEMa7buvqXuvhQEwfx+tpjez3/dLck1GV9cTbBr/nu2mN/OZwtMKUjXst6KCiIVLm8W05/J8vs0GX2dPA2iJz6kWfQ4TR5Y8naRXA2/XK+GFA8+p84vhRQbcSjJH1CiFKCiLdP6VSqeEW1UTDSrTEaKvQFN/pE72QBO075iIgwoxz4jojGYP7GgJPnWAmRBQPBpUfBc6nSnWMNlHV1OKBGlOxDaAUOlwWaONcCxyi8x3RYvvBzl7RKjUG8Ykg9j0s2bQrOWHKKQ6bUQIXWj96ekDtZIBTx/gX0P2qFFDts1jkkR3lQCkNgP2IeUplw8gzaRhwGFK/Mwn+uW9tDV2dsK0DkNKT9KN3g/DXfI3nMDf41FoYdBFx2npacbx9b0EHr5ambWG9Bn6tlyG1hFCikrL8mWKaPb2TuXpeWuqiyO7+pGR5HQ5e56ZjM9QrcMJeszbBdhncrwR/ELO7NW7P+StJiMOVjVLPzjaIWyoZV8eLmitOPQ+dStGrl7U8akBq3ZM/jY0Wy/srO5GnhtK48lMels1BPXt7Gb5sywPq41dA/1RMObry1ALMeJBv8BUEsDBBQAAAAIAAAAIQCWkhoOBwAAAAUAAAAXAAAAYWdlbnQvc3RlcHMvX19pbml0X18ucHkrSCwu5gIAUEsDBBQAAAAIAAAAIQClvtUWUgIAAAAFAAAWAAAAYWdlbnQvc3RlcHMvYXJjaGl2ZS5weW1UUW/bIBB+969gvBRLCam0t2iZVGmd+rJpavYWVYiYc8JiYwtw2yjKf9+BIXWq8JDAcXffd98dLgpcte1aIkQ9+MGCEES3fWc9kcZ0XnrdGVcUyfbPdSbvvW5hjO2l3zd6mwP/4DFldZ0TFSbwdqi843YwIYrXugGX3d+s9iDe9l0DKYrzFtot2OzxK57yHaLZzmghe50d1shzcMkhGxuQr9rsimL99PD8+IOsIjFGF8higcTm0lZ7/Qq0LIqfz4/rJ/T4es/vgyRVI50jD6PDEg0El4IaZdJGeyGYg6aeEbeXFtQyZsbwEakk8+/kd2cwkKQVvLkIZc/yHkwFGDJmIAtCq2ZwHiwPGtPZ5CK6KvopmVaAYvpjyBENTmqFB0qnbCvZNBe2o6rLpCdCRNmWSb4J7QuUrgkOwYQ+qm8Rl2snlLas/CgxLAs4QuZiUoA6hiJWCZpnCytvQ+SiJhRuVpzSHYYtsBKnxUslvWQ1xWGr9a6VvVucMliemM2dq7oe7l7O89GNlhs6aEVfLmBjXocIm9MBjksCstrzHXiGp5LUnSW4IdoQRo1sAftELQ5u+A9q4jCdo1eIC26JaMrLMqXyAzK1LXSdq6HtHTvRXCldfiodYVIqvEq7MzYS510gMbf6awe40jam/zKdkeuWTV4fu5pS9CxvNCHRDX9XMHGEOL455fDLoaZTzuFdO+9YGS/iByD84Hl+5RZyYDedF224J99IfJbXfNOr5mCUiNwda9M4n6jvDmBQmTq9GbI9ktMUwiI/4eEdcc70XBb/AVBLAwQUAAAACAAAACEAmIs+Ef0BAADDBAAAGwAAAGFnZW50L3N0ZXBzL2NlcnRpZmljYXRlcy5weW1TsY7UMBDt8xVWqkQKLq6MBA0VEqA9DqrVyvJ6J4uFYwePwyEB/87YsTfJ3k3jxH7z5s3zuKoG70YmxDCH2YMQTI+T84FJa12QQTuL1YJRzhhQaYfLsyrA99IYeTaQUehQKIIEP6uA3M826BG4Ah/0oJUMgCXzg/2G0LGDkQqwY18NHmg783AOv0HNwXk+yeCd1SXNg3HyUlAjjGfw5exT+itnOVHI6Zb8RD3NWADB3MS4QUwOw9UD/jQdFcEQ86qqUkYisi9g4VmavkrBKC4wkG/a6iBEg2CGjuF399zfHDkeB1IaOpaWU8c+Owu0aCtmhC1usYCOkiUn9nb5aNmbdympTwVjxDpcxDpd/iZZhF92FuY7cCmXKNnfREgZcdk2okjNrZHF1T77SaWSbX22b6OrmBFDDzlv8RXvpMfwQFNm14wkLcrfKL3/dX7ttFkLtHcsPMgf0LSvONVkwGYG+Rmu2mJxbHcE9rIlH3LzcZStttd9Qxeg8fBwIdFZWtnZSImxDhdBtQ1NwZUpPdYrpD4da6MxgK1P3E+SxMV319R93R4fTntmBP8LPBLtn/qwUDw9fqz7/Ug362fbsfqwFCVUfnZNmfgXwloeH0j7b1eUbMnWGfKsyRravTnLjcfXWu4tU95qtO2LhEJLWWRiIb6/bOXGyUhtyeX/UEsDBBQAAAAIAAAAIQBj4h9eRgcAAN8VAAAcAAAAYWdlbnQvc3RlcHMvY29uZmlndXJhdGlvbi5weZVYW2/bNhR+969g+VIJU4V2wF4MeEDQOliGNBmSdENhaAItUbYQWVJIqq4R5L/v8E7LlyxBAMvkuV++c+TJpGLdBuV5NYiB0TxH9abvmECkbTtBRN21fDIxZ6LeUE1fdE1DC3WbkmVhmT6TpiHLhiboSlBGRMc0udj1dbuyVBftbqLPecfzAmQINhSCp2xopYq0oEzUVV0QQbllqmrGRR7cnJVQ1Y1n3bJa0Hy77przTE3nTITHV0i73tLedOI7FcajNLXHvGBkYw9LWjSE0dJefjHf7T39SYsBwmXv+1W+XhJEOKpoW9AxWdoTwbq2duREFGtpZ1WvEsRo0xEnekM3S+oEf1Xf7J0Rk5PeifpLHyXoHrI/8ASVdVVRFlrR86fGkcMz0D41c8Y6J1c0Lvh/3c0v53cJ+nt+d3X5PUGcN5uupPmSii2lreGw1CURZEk4Bb2QgrqFTy5IWy53hrDbtpTlgQH3Uj+kJW+7raGxXski8G5xvu1YCQIJzwX9KcAzk4S895eW18eyLemIxp0ZXyaTSUkrcxzpeE9NpGP04XeokJZOJxMEf64QZkgTutKIYkVQQRGwThreOuJUHvCpupd/OjTplrQC+CxVovi0lLqy4iEVnvGgiSJPZdTLRKc9oz2ItLem6vOyZprKOA5O6LTu64NUCAq1WnPBoxjRhlNTBoo5aEerIMyYS1C0n4vAT8vVlceS6AhjRxk44CowjuNT5sj2AYnaGpcEToUAFOMgZUW5iAw/JCPCdVt1OEFY14B82jIIgu2m9xxpJwamIBVby2belbQlG8ierSWgL0B/7jpiVFiqMaBBp65RZRNAY0wdCi8Wqjlki2YekReAZVkGqTNNM65QSKWWrKoOzWYI96zeELbDMBRKdzm0LUTD19arla2CTWqRy2Q0+QZiPMq/z5znkP1QUgDTupeRU21hQ5K6MB0pDvA6rAQTndgbfJA8JxcnoUqbk7Htxuiph0zeUNqH8a+gkgTEXoZXhlzNDkUVRl39WV9z6SEj7YpGv34MrIW0GIVpuYNSqQvbFyOXGIVB3rojpS36mP6mQ8pIDd2oR1aEjeVoDYMGmhbwoa35GnIo1hS1dIuKZuBQN2hHBT6sTR3qVwrzzQhYDAzaSPj7EB0g5aTU8KCpXdsD/cBl2I8gwTEcj4ye+GTJaD/GiGcHGLSO8dxjxOFscFoM2CjIlkNVQghIexPWBTPoLLCdAy0d4rUsMJmCZ2w046kxDr2b2RRAT1h+uD4ExzAZkk3reLEwQtpdZDSlP0gzAIbFQbHaHWacZ58CDxuvYDTGZ2n3x4t20zPodclm4P8r1d7Gk6NYohn0SNBc8GyCMVts10SobpcPCap5zjvZ9zZaoHgjRycEUd1l8Riax+gLAxvWnHzJukcKQGeyFh2tbCfM945M3plBGujZww+iQMIygK3SCYkd97QAHELLQShcAfiwN7B1EIjUQFFXwQGwmFBZeDnsL48s1qCpW6ATtKQQSDqFyOhlCz79JPNLiTROo9A+UBp+dQoqgwY3G6qNof7Y2y40qwunYrcrkdczXoxENxRr04hyNzpNObRN3T5Gm5pzyGbePc4e2GD0Gevl1qvjdhL8wmCZxp6G+3Cvlga9yB+BbkcZTioDFeerxsbFEjtcQVD5siz2i1meRuHq8W68egQ8kGUKQ7BdxQcJ1eo0asO+o810K4M+yn9QBiuwzKd0X5sqFzA5Rp6l9gW2HuWPdIezKdKnkghnZ9b0FzvmoL/q4jECblWciewV89Q15ahgRz7ItpIVBR8QBSDXq5d8pUw38mUPsBQuE+NhuoJuVOYvQF2mANEs3sA7CQvGpTPyK8LQUzZw2EaVwbjvuFgxyj/YCGALmqkjdaXkj+IkRKNGvl/A9mRkBidHxAa3XnBwuCd6W7elkyq/HBUoL0JZ8vueGCikvp45evVV3x8uOirKry7gEnUb2W9+AWzgHWhR1oVYqLxftLssg/Qsu66R+2BDNsuSILNIgSjV3/ur4Ss7+RsX8DcMXT2MZPO4XwAclWVbYHBFgG+kx9kClwXHWXJyUY3DbRb6C6qZwnbJsZ99qpJdBT41kNLnl9h3vw7xSUwe7cIlbYzcRSgzW4TKsz0W5/Wzaly1t6huh6+J+eqtDQa1unoJPdQ0+xaFv9TYlcMuBvHpVxNVgPLBbm7+xdIE+eAFU1POQtHmp5TgtWmzV8q+8I8uE35QHClRTQxxk1Tp00DZLrJ38g/fz6/nnx9Qpd5zE/ik8hcjdHl3+1X+3GX2ghQeK9VyRiu6uEcV9mIwRtfzywf05+3VzYgvZOHo9gZxpQtsKjoCyAz1a7UHjHxYQv0CX2RMStB7Vx0IR4t/cfZLjN/HMej2dqB//pjfzZ0bV/fo5vYB3Xy7vkYXN19AdQ9vAnJqK2hhwlI83H2bo+urr1cP6BM2cGPqRYdwvGvZ39aiKijhVGZ7ip41y+JjBv8ve98/ZS+wUv0HUEsDBBQAAAAIAAAAIQCklu8WBwkAAFsdAAAYAAAAYWdlbnQvc3RlcHMvZGF0YWJhc2VzLnB5nVlbb9vKEX73r9jyRSTKEjnoBYVyUhxFZlKhimRIyskBBIFYkyuZDUUyJGXHFfTfOzN74UWU7MQvpndnd2a+ua9vbuBnW2R7FgTbQ3UoRBCweJ9nRcV4mmYVr+IsLRVNmCWJCGnF4/ehJhzzJOH3iXDZpBIFr7JCkke84mHCy1KUmtQsSYrqOY/Tnd4cpc+KUZmVQQhcquIQVqVXHNIq3gtvGyf1VbcCLipE5BcFMJTnPE/vlmHB93oxUqTdo3o/L78leu8Ovl22/JbQvS6LIwHMt7GA7yRG/RJ1TJ9Isl2cli7LnlJRBHS8yBIRFAeQVn4rdT1Dos8uDmkKCBDDm5sPC98PxqPVaDr/+NlfsnfMsqylP/XHK5bvghDAA2YefaahSIJ7Hn4VaWTnceSwD4v5pw5ZkoVfy5sv//YXPitEQsZkv7Jf/vHXf/6NjWa3bJ9FAtgMRmEoytL/HiaHMn4UUzg3IILZfMV2BU8rQA//fuJxVVYcRP+1ySvNnmyH/YXFQFg88oQN/s7KAUh/Qz+/GbvbAMT/RPpuVRyEc0NLbEQuNQQ6Bj+RANvFOS0x8ABaBMjqP/Cye14KWkGQ8qysdoUokVsktqAqOE8IzmJryw+NzV2W02XSzuBZAf2pfXi9XuI67m5qf14Do80GWBkDok8GoDUo/a822VCqTJJuOQgBzKM4rHDTRYnxnuOJ9lEU79tBFM92x/YO7VcPokD7BAt0Ii/b2nhC7m2zgnwLMGdaTY+cbUj7+MNlsOINuGPgkF4poXAlF8ccire0u7ZSvhfWBu+v/dmbf5nV92s5JB+kVBzbJB1VJY1HvNW3Nqlzdu45FklkyGrfMIQiAU+4OT9CEReXGXi9iOytRVgdSbMBajbYnCzNv9RQSINJKRrXEKzeVyHyBoTnJ/acoikgLyk7ttIqtuylFxuA9UtvTh/1V1OLQC/a+sMlYZxLUromqDviwl1qpyF+IeBIgW60bnnGZRfUTuTtRGVbe7G/h7DJtpbD3mG87oJ9lsYQMdbmh/GBmw0EDRdFrV7jBi8AGSZZCXRdDq7GwADnvMplslykxjjlVecpZCkYQpUpKVlgnlj/OD5PD7yCk9c1vepteANCkYGeaVU2fEq5yLnwyjDEG+RTea9lDrwuTg/CLFbF80WDYYptoNWWwKTtmrf4Hoq8YnarKajLuMN4yQR+dXIXyblGsRFtAN0mqrOLVZ2+cI0yncfzHKvx1jrijachOxLxyZL3hdk+T3ic2k3kMFCU5c2dBY/BbIqnbb1llvffDM4pQsdRda5lMaqGJqEN66Iky+umXfj6K1NvNXvBtoWAtlGm45ZFX1EXfqYmXK0HP+EGl11AYtwxWi9isywVQ1P0AaszjMigWoyGRc9dhXCTEUgrNeQedJ/70naM+UswkoiCR1FQfyozuDQwidWWVFlSmgsL4dP6zWbI8PcvOpU/IbeGVXTzCckMM4cLaHBIa6GwYSWH3u0pKyA8B4Pe7pMfqoc4Yqr9zBJoWqlXtpzTiz2h7Hh0T2hU7MJPu9jlomVKIfOmrHJUc0q5Wh1yKFvm1Ebe+hux2ovqIYtU67ll0GOFSdkMFsJSy6MtKnliJyeBfB2AfSjJeilBwm67A5RmqPQBjj3Xt2+EmhscSlHcP8eRLc9h0r5MgyJcmCDQhoHibTmdoGeAlN3rhcBPIuSyoy0RcpWrOU2o1M0n7dLtNrXZteNG1/rtlEZt7FBZqp3JVAqU5pOe/ARVHMBs9jOuGuW8J9kAtbtlqbx2eqqw7G60XH6ZL27ZUY2GNs2dngbDxpvWePvGcSC2ITWQG4DmxB97V5jxdNrQe6SJp9y6U6qlKpA4ElHJ5uuIx04oOyXaHSQr6GS21mi68hdsMZ/67FhPsTZSOycGY8ZkdtTq6BIlEi0GzP61KHX8XZImhP6oEk2BSIbxwh+t/J8WQuPE04gEkujueRU+QDdVg+t25VSYXxQXkkJtymx7JvdV7F5GzQjdK9ZFqSr+VeCRWjTTSr5auNonZ5+nU6sxf9S10mX0BJFqfw8feLoTMnLdRnycwXoJ0O7dkuuuyA65irGzQUD7vCRCrGzJmBactv/pZH4JOB5FrVioMnakeyRgHxej2aqFlWRyYqt5D4SWyUaNyehKXf3psgoVUOp8JTcDTXTPe3OzbpBkPSWBm7NbQ+K+Gqj6ATqBZcUI5RmxxqOlz7gnLxVYo2bsDVvhr8GA+VPYvSK5Oegwf3Z7TQEWuVZTmD+DNE1SaBPE9zzJImGbBkTOPmHidggBBn5IKnsQDVypC8LnQOtntQx1rSo1TCUlqgE+G7SbNWmUPm9MHbrWWffUI3I1MMP55FmvEI0amfvy9EvZuZ4IzzL07Wg1eo/m7sko8y8zyDfNDRIEEiE+MPKkBsNpZUSSSaY89if1dnZRxF38eCYgxTEdaya+l0XtRLWStg5rNeTjGTU1qem+MXybQb+/g7xgz8YMoNKZZTloH33ZRQuhSH368yRh9wewMcSFtD8isfB/n//HZ6PplM1nVxGhsLv7/H46GTeKgdSXnvaU5s0xXokut0wqPlPhQlNylOdOOPGnIqxQiz7Pk1l5PJ/NMO28oEbHpEq0hk07ntgNS5kGq0JlPUndCDdZn+RyXZxQc7nWnXdN1xYeZCs4GX8OpvPxCIuybgbl0fUAiJR8g41qA9WWlRfZI+gFUU0vY0BptbpCxQ0YrPxPd1MMVZgCcxz730BaHc9vJ7OP5xxFGmZRnO6QH5NiBXeL+e+TW4xkTaWZDzaa6Pwm+WIEsQ6inSwTQd23ofM02ClBL/XiNExdS37iO3As8RFBZUD9OP66CQyOX5rAzM2WbH4AMnzvkEKRMSAD2HXwGHrd6jWDAk7W++3k3Aoc7MDQcd770AK/ZUt/JU0AvHgRPgQ5rx5w2DvcJ3H4lqk07f+x8mfLCQTL5ANNi/4fk+Vq2YoNw945wbn5p0+TlXUtZlVxqKU+ms8TSm9C1nSHJuiar3TNYe01XvGD/3zpe5qqcaz/L3M2u7WfkcA8eAL7zfoMz/Mk1i/elAlw1RzE4kULMTTJVe9LvVLFJr3kw/n/AVBLAwQUAAAACAAAACEAvz14uYYDAAAWCQAAFgAAAGFnZW50L3N0ZXBzL2xlYXZpbmcucHmtVk1v2zgQvetXDHSp1FWFLvZSKEiBNjV2iyJ2kQQFiiIQaGlkE5FIl6Q2awT+7zv8stwqaXuoYMjkcDicee8N7SQJT6fkAHXdjWZUWNfAh51UBpgQ0jDDpdBJEmyGD+j9G9n32LjVkq2buOmC9T1b91jAJdvtuNh4b7O34+j0RuzDqVrquqEQRo2N0aUahT2h7OXR94OQ92KhlFQFkDnsK0v8D5vRSFXumFFS8OhP02ZrY3Z8E30HHNaooselmyXJcnWzgHNIbQ5bJlr5L6o0Sa4XF6vlu2ta+fPVy/Jlklz8s7j48HH1fnlTT2uvaOHyzdXf75c0+cv5LVdvV+8+0/QhVagpNaQ0hoEipxWkHes1pgeLd9MzreEKu1Fjm00F5lUC9Oxolbxa7GCNGy4yn34VEs/hxWtYSoGVI8/uaJFCKmzpbO9bRkuWh5Aeo+N6MGTRz7tponvU5BWWS28IQXgHJIjgVPbIWu0Tto9iXOOxptRsuYYIu3b7zBZhp/jA1D49BgzBdsxuezLax0ixBu8JWciwMb035QXptYV7OfatO66VwM0ZEBPjgDSEjittwskRBf21nyAov46o9lmXXi9uXGI4oDC1FaQcDaHy7GEuhYN+dgaTOcRH0db3ihvUgbyCRGG13ZMUnMLtK8vhD4hx8kD5bGvkvbBlYQUtFf2FGqawbXT7iBpOOyD7ju+ZPHKbGRUr2vW+bvpRG2qCCryWC7A9UrmDD74yasEsvWdKUDunBaTHxqGxIz3EAMPu0BIPAzUC+IrI6flzGywW23HB9XZWqJF3KCriQD1e3uNantfm/O15J5Ju94INvIn45OUGTWbLzEEqeDicSB3dWuqySXM4Pw+JTTJFujFF3HHK6+uT/Z73AuiSoHLA3xpPap2UaqS8sy8CW2xIL3NYPZzANowLoA8jlK1Yz8CoPUjRoIM9zeeCCDgQ7Z7bSZcWZsuiK7fytR5+gXY7ppYMU7ft3L0jyw2jhPofXGMBQHchUzU/5XVG4oSmxefb/olZcF332JmZ2HyMR/tqLWUf0gsq8s6TZk7V4i4ge/XMpWNXfkUeUx0/AlzItWz3sGU6NBChT7Ih5Gz4nwomqOIptCZhu/qz036d+z9F52+5hJwgvUzt2N2RnxZXb6+r+O/CExb/dHwpy7Jwrre37nfY/X5SJPdNyHm4yOAHZPHaJIsfHJL/AVBLAwQUAAAACAAAACEAKul+5MgEAACjCwAAFQAAAGFnZW50L3N0ZXBzL2xvZ2lucy5weZ1WbW/iRhD+zq+Y2y/YKrF6V6kfiHIVDe6VlpcION1VFFmOvYa9GJtbr5NGyP/9Zna9BhOSD7UEsnfn5ZmZZ2a30zFPIvMdBEFSqlLyIACx2+dSQZhluQqVyLOi06nXJDfSUZ6mPNJ7XngfWZWR4jJUuezBJNzvRbapjRd5EUQoq2QZqcKTZabEjnuJSHlhdYc8SkPJY1/KXNZ6nmd3i0iGO7sY16LnqnZ/X3xP7d4dvvdAxBxdJoIjtFQQyrTTCf7275ZwAx8wB8Fk8DWYDiY+fv/6Cy1MfX/oD/GTMbbwx/7tEt7DH/PZBPabIApVmOYbD18LzFEQYi4ehXqGL3/6cx/KgmfhjqPyAaVEVnU+T0ezKQzGY3jT1jbme57FMFhADH/NRtMzAZlTxnBXApqTXi5idBJ7kif5/TcRd4x/vYA5KQq9320bCUu1FXG33z9Zlnyj5WEwHaJd9NMOAMajyQhRYzKIMjFP4CnMFI8dW4x+U4YeEMw+xCJSK6x5D/Bv7cLVx7Olfk1AwEckWsvbcOUw7bNgLrzD9MchumF9LUWPdehFWx49BJhrSVgdUncbKcmRzRkcaHXFSICt+ye6+EeUCFPHSOwx+KdcxsEDf2Zrt9KGkrzM4vNAKCl2WwKVn4PIwGFXe8kfRV4WrAfsKuP/KXph7hE6Ye2BdYWGjG8bgvENPxmjPbiEzO42NjFxBkOIvMGOhaYi3jYsHLLt6r3WsjXqnqCjB7tUiaw8mq9pcClx2vQpDvIusa3LNN2FKto6MmEHXOBFFO5NgVZdMtjFBDvBv/Hh8P5DVbm/YZ5o2QVMaMozx3x8hKYr2yBlKAreHhhOwhYcsSnALMGBoFVUuCThsgA9F9SWN2Ho1NbkqBG9k9U1RNsw23DIM/wlWkM95ewYpCbEihTWrySlSWznhIVarW4b4wIrgIOpX48n0y+aYdRVfTs+j6TrwSOXeoAVF3Z1b9nhu1LlHsNqNm2bER6MSOqu1mUl/uoXpG9jXnfi20VsFc/WzrSEblZ0QGF4WIrCQWwm0UaAJmW2QYnAvOk8mAy45NoY4CkWuMBR4DaNZoEWONVp7JDcCXmJfiRBHEQpY/yM25JTn9BEb8RR1OREe0zY7dwfLH2Yz8Y+HI6nhmEkTsHZp9H0mrXMfsvRyA3qfpoPpsuWlkkWLGcXbF3jabD056+6WvhLw1KawebIqu2d+X8WPI3RfR2enp2mwBWR+Mj0CkuVsN99CgEORryCA+Gv4HY2wQHPzttZn7ueJgJylqpq2H/CRz2yaVEPu7N5YsFhLY9zr0GlQWpUb+fibrBYfJnNh8dMGFwWwwkw161MEGVmDijMX00ZU+grQ7GXxLIKLU41URrrl4NT4QPXw6KJUA+c/xnj9PN4zF5Ft+pf6XvLun9eKmok73vJ5bNTX148NIClczQlbmzqtL/X6hTLfN+ikEY+nM/uXgPO6rl22s8v5poeUMiBVX3s69mYPxVYnBPYDSJ74TpeRC5clsxdSF66JtENJ9jx3T3Nsx1dlZDD+pPOXLo1HYmesPrS1jaBpNZXi/tnETs7wsFF7L5sRn1hataSLq3emHbr4u4N7v8Djg4Ez9ZEbFzjunU+oPzT6ue1Lji+Ur0pO1XnB1BLAwQUAAAACAAAACEA76YsYfoGAADvEQAAGAAAAGFnZW50L3N0ZXBzL293bmVyX3NxbC5weY1YbXObRhD+zq+48kXQEMb2NJmOOspEsXGjqSy7Fm6akTUMhsO+BgE+Tn6Jqv/e3XtBIMlu+GDB3t6+Pru3Z8vCJ+PlgkRRthRLTqOIsEVVckHioihFLFhZ1JalaXdxfZezG/Mp7jiNU1bcNgS2oEpeUuY5TeRuP75JjNDjOM/jm5x6ZCQoj0XJFXsaizjJ47qmtWFtSIpDPFegyCwOi2dteF3WUQJaBF8movb5skAj/LxseB9Lntb/w1xWhntSiq9UaOG+n1KwgdPULJ/ob7Ne1fe5WbuAd49M7/OA85J7JGfoI5BAj2VFk/MwmJIBsdGK+JYWwrasaXB8PjlB8vuDA8saXlyMR8fDcHQ+0ZxvJedbEG1bX4ajEMhHPnCeji6nYXQxvJoGHhmfT34PzCdwHB74Bx55/8sBclqWDCO5XBYFhNBRHrp9i8BTYYAt62MTbQcc+06LQciX1NU7waU+MCE/8t3ENe0TCKKkCPokNl81hfimdZ+wQkjCsqZ8s4zqMB+KIkkfK15WlItnJZ9mJGW3tBZOTfPMJW8/IKsyFh9OAaaFQaJf38VH795LXh8t8WmRlCl1XNe/o09akgvGo+DHuBA0dUxO+002vZZfKUvEDFR6CLK5NAD8J/8CMgraVzazjEBxNJtmNqZnvmMk7pA0XuYU0lKAgY58z0quiKwgxhwfCTXKxpeZXcQLas/JYNDSUz4WlNtztwktSG32J/AHsMLi3FESkAGlRN/oM2wyov1bKhwbKoQVte2iAhs00NQmNK9pR7vV8gai4GwsUevedgw2BKUFiJHGhA21odDuetJ27xXTDVC06SaDUElRUT46ILaPBnmkkq9YejJVpq1gBud92d9MxpDTv19S/uxk9jQYB8chOSSnl+dnpLqNEjAbQuLDaw1tL4qheT0w8Uy+fA4uA/QKPYZwr3RZow2+cdZdk+HkhMRVlbNENs1Is/dWrZpe92y3hZKYQbhNWdpxQWjMcwZJhTZYgwxSZoQJqL8/xwh4iTlapJApBYC4jiQgnNpEQtGfGc1TktkQLbl3JU2VtTDrHx7N1wi7Vdv+ta3KcxOixsrMPr4MhmFApsefg7MhGZ0S6GQk+Hs0Dadkpdra+jd7d0M4/DQOXuD3ZaigrzaQIjJgF5ejs+HlV/JH8NXbiLSJqnPZbKS4ydV47JFYHTmQsEUlvjcL5CQ4HV6Nw3ZeETWu2zFzNJkGlyEZTcLzV+zytG6X/DUcX0EHd15AgLcFDRlvd+223YC2DhVwCngINxpccnJOri5OZJCD0Pg6IPQpyZeQbt3lpL+DHaeU/G7mASn0hdQDprqpBxhhXdm6xNqg2l9juhHqyiorecqDYW3MYA3RBZR0hAkql2IglepWsIZmsIlKXibfGrZ3nSWW5jTS1dCwHLQ5EsgWaAGxhZo3ouSOgjw4fyh/iPMtgZpdnhJQdYOr8PTX1npmb5fwoFO/mtVVrt8vIcwpeI6uydOH00X5QCtOM/bk2NfLjGaZ7QK5yuOEAuUauiD8hd8WtYfEXk9XNeTCqWRFN20q6K2UrnWPXF/f0ieaXBfH52dnoxC2trPpmXwoso43eUPeqZ47QKpqvqbFSpL5MI1Wl4GzlfrN4aj7a+s0/OH+qoYK1VdLlnYhLcqI01s1ivS2q7LndvqnOpdW6/YpteLl4+xg3if4ezjXJ+0jdrx9Bm5XubJ3W6/trpsxKgr5czMNQaQigBoTUSRnEBn1narxcAb91m+m39lMMuDS3OseWfNWhRk/5XAjxci3FBb1K8VBU+EPx81a5mbuwPlq293tEVqgd0VyaB0QRcKPLq88YmAdp8euEDXww1Iz+fuhfHNEzOG8Hyg2QDDOAVALZo7cJ8aHHsHlcNaEEqHfjH3dIAiMOmk9mNiU1glnEvCY4I2nzlbMpMtuV0BjDwYUMw1+Oy2JG6uhD9NKkED+oC7omDL0XYGdlMhbhyO/3P3hlVcPCFEpyoIl7Tg8MnHHCgMoM1FneRkLGZmbssx17e0E9Z8Sdi7iJ0deAfRm190uGizYzj4Gd5KcPVA5LCukf6I1S+krWP9xVIO7enR7Cd8ybRqU255xRuv2YI4liCJ15W84qxhaW4dVBk3zttxIwOZXS/bVYRIfiBAexi0L5cDbGQkaZuiQkp+pGQ7dh/t1KomIUvKTrOENTSPgYAuyWmlzrzBPSvNOBGZtM+YNq1xsjFasO1Z7WPd7TZdmA7gdaaKCMVq8DWTygbQ43ii17p5a2Wst2LcA1ztXWo8gojtXXuXLz+Sohe39edkRj/DZjMxeC38dtzFT7WTg7XvLi+4En9lmWF+ZxHZHr1qwPMdCqO2dAPt7GooSb/6h4GzYNrv1wIf/jJDLaRsaDQWcns2t/wBQSwMEFAAAAAgAAAAhANSMB2SXAwAATQsAABsAAABhZ2VudC9zdGVwcy9wYXRyb25pX2ZpbGUucHmVVkuTmzgQvvMrVLoMJAyHHKmaraQqyXkqtTdCUTLIHm1AYiWRxOv1f9/W08CAk52Dx+rurx+fultOkqMUA2qa46QnSZsGsWEUUiPCudBEM8FVknhZK8Zz+P6XEtxhO6JJ2xOlqArgKHIWI9EvPTsE7TMcnUKfR8ZPQf6BnxMnL4qOAl7SLug++nPQ05+0nbSQQT+empcDQUShI+UtDWYDHQ40Gj2LiNd9TPb5y6fPn74kSfI+pp2C1T+UP/0pJ5olVgRZK/VDyE6VYIrgT00jlZOiskRKSyuSdOxZa1mbC38w3s3PSpOROUGSdPSIQrXNGIKkQVTG0jP0+MciC+cMro3fxKmVLtJ7Cq6KFj4o14z0KR6F0idI5TGExFkesbM6ttEzgx0HpuY9rNHtwCw1OxkTLQVnr4CZJ1FS3tEliZr+1JbnTe5awY/shJ5sLxe9IB6RWW0vToyD0llVkbC/e1xXmEz6xSTmOMD1b1+GdVvhKDDOYkX19hV4zEy0j7K8R4A57ds6skOB/rxV3WsHr0hXqh9ER1eUw/9lo4IgXdP9K25XlRcnqlPs4+Hcz28WMvJt0riyNuYoR6OAIywD+BZb4nZrOZITRB9o0zFZ2m2VIx/OVgZN4WOaEjvW6gqkudlftVkOyaq9zNqEhUZH8yUmVPhEs5lxhTkZKK4BBDkW5rDQfptgm3GqqTKsGLUaSbsEWMkdFNg1bIwQNiYL4+VVgJTTVjek60CmLOqILwb4AobX8tKYHZp69MMN/VBXDz1TmvKHOrviRYxZp/3fAB665Z0dEW77CYQSIxjdSDQgeHc4l7HzQx4HITTcHBlNJl1r6fHGTfBkElp7qmIcN/eWdrC7SNHTCpuxNqLmGz3jukRO6m/2CG+WESwyNAJ1tb60aNyjZR2ChxJ9J/1E0b/oEpu+DP14tf7AKvdW4HXrJt3MrAYrR5drVjBNB5Vm1ztdsB5Ik1kkc7bKSkgxFA8HS8vN12NU1Tm6LZTyNoRFdHW9ranF8G9HmL9Gvw4ys87Rmzc3wh1J83CWoWUudqPupWEftt/JwBhuB7f+53HvXYz71WMvpLK/ewo4Nj3jNJ3tsAwi3cfXe+O5dfPzyu8+1NEu2yfCRrrOXwiXhV/mRDXmifDjX66W7fYTY5+XbhpG5WE5TIVJ7ukd7HFYJmYulftth94i/JVjH82tGrdXVm/YzL/TF3IkUjNDS4pLnFXv6uQ/UEsDBBQAAAAIAAAAIQDfil9JRAcAAHUTAAAaAAAAYWdlbnQvc3RlcHMvcG9vbGVyX3JvbGUucHmlWFlv20gSftevqCUCiAQUInlVxgEUiU60K4uGjp0JDINok02LCEVymlQ8hlb/fav6IJuyHO9g9SCRXdXVdXx1tAYD+qSi3EMUpYfmIHgUQbavStEAK4qyYU1WFvVgoNeabM8Vf1zmOY8l1WcPsdk0ZXnOHnI+gnnDBWtKoeXXZR3FyNyIQ9zUvjgUJMvPy0ezFR/fYC0rw7ssm++80aJ93yzXsWB7s5jwOGeCJ4Y40++Gvuf7By4M9Ua+GVrFGlEWWcSqzDCs0ReHumWo/8wN5RafR5AlHPVMMy5GkGdkfK6ZE9awB1bz2myYSL+N0If7KmcZPmV1mbOGJyOo0WU8iX5yIWWh67+FixlcwccPH/wPFK5oPf0W3ExwySFPVWWZc+EMoi/h7DsuugPAj7MOFsF0A8IXZV6wPQZEPlasrp9KkcD1KryB6jGKUTn0vI+P7NDssgQmaxDw+7dgFXS7Ue67jzBZztRSzArckxVyZRnqY+pDhf7sLQle5VksQeQovSTdlcSfLM8SCm4O8zUst4sFhCs4J322tSzKJ9fzbFEWccfqyPg6qkT2M8v5I8ezygwdazHGByEwWC2z641gOA2XS/TYEKV76GXESl3DrXTuCr/GuEanJjzFXMmKrIkit+Z5imHMy/jHuIX+3d39CNK8ZM09uk1Cd19iKiGeYg/ef0bwFigO9Idk+JGUgezy94xWZ0XMx0ok/EduR076sVWK8fhWJYXtsUY1oYrAO9YgtrQYaLPok6WajyLA4R8IMPTinolnB0oBaEJLPxRFVjx2Rpwpa9SzyYJjeSnapTY7r7Sybb66nq2RWfUVzjFTzvx3QbZMzlYuvblGTCc7RZMSjhUjqwiegGgWHMtOjKhp2UdS1kjbtmfPUbxjxSP3+ucjqFwnK9LSGaHPVEKObOk9k2xHoTnk1wsmsazmus65TrPjoOQOcQN/gjaPn1jW1KBShWPVeNZ8gDkKO/YTj2gczwJKZ4TGSpKlKRaaMTzgRgkNehjbGpOKhu3vxxyuWV53BMxh5LVgbwW8L484X/pL4p+jRJvQ1/YJ3vd2/QZURMdv6/YLezT/Rhww7QbkypdwGbdNRgFnrHtD53O7TJCbsVTIH+l30zLvsPXdq9yUx2OsObaNC6lgsDOwU8qPdzz+ER1wE9Vu92yf8jal+KiD0dW59DuH9jr3I0ssflGPY7n7gtkIin7wZ+deHdH2MAr3WVtzyT2KDSMm6w3ZgknYsox7+ez/eUBwu6kzXQWTTQCrcBHAsWu6LsnwTrAIv86XcDtZr38PVzM46lbsytHAN8Jdo6/nnZwOfs8ZzxNIHbQUu7FS60jfJ9VyeI7KWgkkS6IUvGcNer1u5Y46O+5IwL3nvWLPZLEJVq+a838aUvOmi3GZvrRIGlMWBY5yGKVjh/by6e7DvSySgrKw6CutpwtsoHI6uDBMmN6qJ4m323RroLJ8BLJrW21ZWXeS31gPBWXo8Zd6/g01HU8JThlqg3mcZHFDaUitU1AfP2o6dQ1jGp7mchbvTK5IKi0QpU0Ra/xLoceOXNIQCxo6cDQ3mpkQ3d2eeDRPJ+wvEU7EmOaVaxZHJqtl0bHVtMLsGboyVXnVTKKuWVQV7sUJY5A+oWP044syp06xuklb1dTYS4XNaitWuKLpdrUKlhsf3Yj5JIFw1UMFFcvkuV2TI6/ndabaOZazopHjxd0vMRLdLibLTTCzhNx3zQQvIZyRkBT9bd4wjxim/Y7vGRz1NH7CSOJ0pvJLn42HntAnCXfIWKOQ7FyOcxZx5Ru3LT3U8Mn57w8VpIciNiNKB4CjVkciQRXFnuPOa4n2nfKZZa0dDDuArymYY0lRFQRM4WhKuIzQ1Pm6Qu+CTmIIlzCbbCZfJut+sWuVOcEmvFAGaYAZGHi8uON8vJTYlShjuspU8M8QG0KfSPlXVwybPHIUpFZBlwSUXPm4sSWrKKWOLmKFX9SVvg4N28gP1T3EbCQaRe5QDc8vKA8NjtOu5KwF3gWwqhwpKKdTJ6LmMWZe74ZDy+VTgR3/SqmgXl7QXO0PsuSCR8iVtbnYtdc6cxeiacFr7b1ws1KAtwu2QgFW6kLdsIbb9eRrMPQu7TYYvri/0vuDP4LpdhMMexc8uku+LWxYHR7wpjm8KAzRY9K8BU/bw/pOeuTKFQ/PWeIaV3uX3NlhSIPjEjReuam+ftBvn3sRUXdRnd6yDDnOlwAnnE+D2Sq8Bf1XwPwagj/m683aqkfTyXo6mQWfBnqzZm0ZWsL1djndzDEHWpKv8Ouq/w3C7QZQF2lctyKnigQa/lfjwSrYbFfLNayDTXgt52KRoOXo8q9bhATQfWyNeY8zzhqjsppvvsMsuJ4vcfLBPTh2MxHvooo1O8rB1lHy1t7wfUV5+o5S5V2XMur902AV/Dv8VwAT+vtg+YY1OpK32y+L+fTTQFUnCVvae+4iWYw0Sg2zhtX/clRv9zS8uZlvMHyD/wJQSwMEFAAAAAgAAAAhAJz0tj/VAwAADAoAABgAAABhZ2VudC9zdGVwcy9yZWFkX29ubHkucHmtVm2TmzYQ/s6v2DLJABmX6Wdn3Bni485uiUkwvkunL4wOyzYNRkTIl2QY+tuzEsKGsy/XztQfAO1Kz+p5drWyYeBvw9kekmRzEAdOkwSyfcm4AFIUTBCRsaLSc1y3rD7lnT/PBOUklwjJ3SyECZimadzN4xl83jHwlmAbAEs/8KcxMJdla2ljnwvKRzjmLC/Inh5tiRyNgHcTOSVrOZP3Z7ZGNRWxr6PwLZTbJCWC5Gzr4ifOpZXCHD3l4XA38yO/t4UJ1GoLDXiLq15AtLcBW8cijNtF1aGk3HAk3WQ5nflvEbVlr9n2Im8Y3xNhW/UD5fcNrJbejQ/hAtp18HIOtWANvq0RFG5RlVqGE1HnEk/pqEqSKlWKkVTcaGnZCkXxwU217zA6YaPRKg/3eZZajqJ18vzwD1h/Ibil7HWV7uieJFnVKKax9ybw/zVRPQGZqnVI0H2Ka+pymp/TNi7QTnNSqSSm8Es4X3xXFBm7UNU0OYVQ7r5cyjNUS5JX5o9ZsQaMYlscd2yV8vEgH3v52MjH8jkRBbnP6VHDwIv96FkJvUDOuvKvvVUQw7tofjsP/BvU/hoTGYVKTdA6v6x6og4OUrbdiYQVl0S1b71ghXi2VUgSj4oSOY06zo/SqF3LoWvpv1/5i6n0OlL6nGBnAFvKd9qH01e9xtaSNOB/mC/jQZ+4kPM13ZBDLhKS5hJ8PTjYaKRfypytqb125UyskDRXuyCI2kbrPLIFDLLcOU6FM4GfBh52/7f4Wkq7IuVKTuOxme4IN9VE4m45KQSVU1qhdWNASaLf0Lgxa9kem7prFc0fxWoxR9m8IKj1qRraVJU0iHETeYtYHrkauQCYMuXmGExlN0etUTBpisNuLKWVFmxXnel4krW9r+COVIn2lzx7yHK6pXbXfNX56SrEco4hdVE/Ade6z9FSjdbmWsE1RjLruufz1dDLdo3fTZtnneXzTOgEHTeS6FRatSrKxtKpivzb8Ff/gs6tYyi03NNjqS/pLHl1Jxr3OjFVi8AvU5+JialUNZ1zUc/WqnY0WNsqJBc3eAFjscI+q6qs2NqqvMdQCd4dfTVw4Mef5XtsqHCc4m1fQPLpQPlXW9/KXaJ04TkaWen6H3H5obC/D96hc/rAPtL/D15n84jfn3aOj12J8XU1hnWWit+VAR9/nsL2o6oz3SVGAU70v6B25HTQR3M7RPurVyrOcVOSgNrYI5a9cBvzKoQXFate4F0wDTys8Qr/kNE9LQQI+kW8hjf+Dd5P8lo4edBQK+QGgjB8h03Wn67i3trX4OO5kL72S4UwjW9QSwMEFAAAAAgAAAAhALMxszB8BgAAvA8AABUAAABhZ2VudC9zdGVwcy9yZWluaXQucHmtV1tv2zYUfvev4PQyqXC8bMP2YMzD0tRtg6ZOkbjDCsMQaImKuUqiStJNXTf/fd8hKVlO3GLAloeYl8NzvnM/Ggx6f4VWFUvTYmM3WqQpk1WjtGW8rpXlVqraDAbhTJl2ZTarRqtMmO7Eykp4XpkqS5G5lyO+ylqG57ws+aoUQ/aaN42sbz11zi3PSm6MMC1ld+Qp7Jao28uzehswG2XSDEKs3mTWjPSmJgwj7kV39H77zSel6ti/qtVdPdVa6SHD8WDw9Prq1XTGJgwMPovaCBvvokxzsxZ5NGQReNSAR0tjOTgUXJa4uk9g2+mf0+t3ePvzr6eno9PB4PLqxQXx2r0X2zErojcvaDXaNI3QcXIfsUJphhMmaxZHDUxwp7QTY0xZqVyEpVbKZkLbsO0t8bg91CWtsjU8Kcp0Jes84LyFsevMsUvuA6YvABVtjNA1r0Q0ZoD29mZ6fYyDuzx/eTabTS+fXsyeXcxeRPcUSc5nbKbsjdWCV6CN9+ZMxgOGP9IJpH/sfexfXQtZSzvuotLRqnzM4Cu3CW4ddw6lw1LwXOgUQsZdfC0WyyG9WjoKszVWVKnMv0YQWBwS4HYIH9g+IQA84DFTtfB3dzh+cFmUitslfO0izGWHI81FwaCxTbUwCLjYiLIYsqzcAKces1xm1otHoC8TdvK7EzPeW8VhueUSUTwM6CEFBjeqTsNFHPgBPtiPYMikpU1V0d4mHT9ZMGR7yxa5n/uHwegjaQA3E7WNI+0cJXkpP1M0OjJSP4YEF+7B0Q+gAmJk18KpjgrRIMQNEMHzFuEFiWytNhrUKvoKqkO2IDZDvBVSG/B2MDpfExZ30jk3hkljv1tEa2VstEych7tDyn4cJgdSAgISxpCZ7ve7SRB7COhQ18Ir63h/b0IUMpnDhLKQ8NjO8/hO35MhSAg9CI7Bix3Jwm10IESUQNTXDJEfJwSpVcOl7/Jb0HrI2Job9veGPAIn3KJq9W1/1O6aSyMOc5x0hQ6ofnW+2rJcCa+QcRRDxhGcvjSqgklrKK8R57kjWouyGbqAk7a1BMJDitzLH7NdwHEf7X1zEJx4Ir4Vl/tnKOhxdMf1vmAHHWizh0zdhhfwwx76mDkdK1GtcIxVHyNzvYU082aN2lybHHrlMf6YmgRVhOPp+7AcDLuS6AoDfse+JnhclAg7CvSqk+iI42p0i7ZF/cmi5Ceuy1TUY4Icfx2YAP1iib6wL45scqR2+DdOjNcLEXPAruFoJ1GvGmiBCaNG8+BWq1qSFR1NiDq8D+KkcTWPMo5ChRwDrAHeY36IZy187LQOeMBwMnGGe/QSIUcUxtOHAHZWJL3IdjCYsxbth2G/xzKSyGqDBKQ6AYoWaigqzl3BkqDohVtL2IocfeTlRoDTY4xQSpGGXX55LsYnDfe1FDXUDx4GKV0Wd3zL7tSmzEm9jwJUBlJLEXB35glBPEb9RPUTeeyUOKJvh7OnsL+EaTENCQyKSBotmlJm/IjTi2jnhS1Ol67irQQ98GcdnpWAbPGf8OAyTGxkHvf+N+eGY5C8PAfpQdViQpLR28qELkVPgLtA0bYecOuhqMthpz0VpdRXeruNMTSludQuD4eMOk9YUr8ZUwdycyYVujAW+3SnsaOX5KH3f+Ra0oThYtQNbgsMfEuf5S6GknaEHDK3J4M4/n1ThQnTMfDhKeqPEklZATWxjt6czV9i0FNmFG58Trtj1MoIzTO6PE/PLi9pHDynM8yEVxgJz+fp/OL19OrtnG5+8Tcvr25oS+q7/Zura9oTarIDuD150unmEWWqqsj4E7YgT3kz3v/QmA9urD3568OZm3lP/BS+t/0Ew72bk08y+n/xbDqbXzx/l968u5lPX0d+YLN6uw+InIrNpPdNQx8GcQCA2Yw37tNIbWyzsZM52GPyEJ+6JWY73E1+Oh2SHSc9W+LxWmTvJ895aYQvk+JTJhrL4qub8JXREzv3nKafGqlFnjB0Z0FEvdg91n5RInr6w3IY111vZFaxfbdHK8WnlIgdy2SUppQdaYq+6hsY1dw2E8kkIx/gGb4T9gBglaZEk6IwiR2VseCt8aNlEycjAyC2lDVVM6rgC4JXQTt+Sw1pcfLj8v/SpsPSjgYhI1tYMOWoQfOW9DqOvkQJUr0FGpL2UWM7OoIfHoWmG6TViIQ4rv5NUyXLhl6sVYnm6Mpn6Fmu1Bx2anfdfmAiSXb4qPwHUEsDBBQAAAAIAAAAIQBb+FgKyAMAAAkLAAAXAAAAYWdlbnQvc3RlcHMvcmVzdGFydHMucHm1VU2P2zYQvftXMDoEEuAIix6FOkDQbi9Jira76EUQBFoab5VQpErS3RhB/ntn+KUPuwgSoL5Y4gzfzLx5M9rtFr+TViNr29PZnjW0LRvGSWnLuJTKcjsoaXa7cGaHEbx/p4SAzllLfuzipZ+4EPwogpO9TIN8irY38hKCGWXaDm9afe6sKfVZEnApVPLFx+BblvAJurNVupy41UoO0UeDsVzbdgLZY5joPsJ4BB2d3ru3aAsILZ8SygPWeMYKH+4fH9/d/8wO7Ie78s4R0wluDHsAawX0FR4w/PVwQrIGOdi2zQ2I0551QnUfq1R7XTd7dhKK2wbRXGWjQi4xcFewV6/Zr0pC5cDoRxhl6zDQ3f2vbSeln8DmxRw/nJB1AbhBNACyYur4AduEwOSz9RhkB2hy9c61dVhHqs2zaSomBmPrfuhsjW3bUzObxgU/KiVWwUEiZv35I1wqBrz7q6Rc8a2gvBk+sEGyPJN8hGzPMq2E+8dmWvcQ+tnG/mrgRsms+OLuEyIBhMSaFHg4+dgvDksCknlNzH5DwfLMtQDpjrc04GBI1hItKNU8RC5wQvr1FfZqBfv6wIKqkpj+8DWZ/1lNxmsWLwT15g61+EqbqzAuyISbiipMxy2RId2YRXAsQ89u0+0ymGW8dPHcpqMekCbtEvcZlfFkcS/wP/uEgzz6zq7q7PwwhWSMO6DOULgWtcynrKmzvjP0Nyljn1B4fwv3xjWK1CJ21hRroS0qWwuC6okne5dAwQ4p1Un1JQn/m4nChZhngzwpNzJBRYtn2rO/+eQffn9HAzIJ3tE8ESxazcHgusNsHScvHSfr5hXFtjer/ZrHEjx/M9uoqh1Jaln57X3h+agoNp36/YEPlf8QuTqB9765tZv0GyNPDUh7xa8PR3Hm72Z+JWDusj9evh3pxRYpKP1q/qvthsgyd/LMB9cO1J1nHCvMKUztd15TrHJJiWKcsOuMcw/q8U1Rp9YnhbDJK5BV3wVmi5jv7E2SzCn9mJWis0s+8ilvhXoG7OB+9kcNXJVF6c+RUhG7hUsARzNFj6FAGCBSvDy2/H31kxK6aCH10PfJfyiK75dGqstjI3iGeUlMOWscYZhpfh2PcDBR4CN5fo+e4qSkBsa1uybh5pjcIqsK5TiweR+66P/1FSUBfP6y5KH2JlcQ9XYfEKmwgF0OFkaDHziaBXQhE+XYxIKCknLvvy1o01SrL1ciG6QNl1Fg8Nz+w8XZjcqPK5MSfTI5CPjUwWRZ/hYu91orDPh4mSA8/kme7vla1b9wVOfuX1BLAwQUAAAACAAAACEAXsOk0tYBAABfAwAAGQAAAGFnZW50L3N0ZXBzL3JvbGVfcnVsZXMucHmFUs1q3DAQvuspBlNYb1mHtRcCdWlupZewaUmhhzYY2RrbIrK0jOSaNs27d2S7S0JaqoMtW6P5/kaIltwAVdWOYSSsKtDDyVEAaa0LMmhnvRDrP0Ihrm+OH97ffoZ3cHmADAzaNKmKfXGZ58WhyA/7ZCuEuPly5Io0GZzVwZG2XbKD5NTVbrQN0vzhfOgIfdwTTtqquPNBWlX/mJsIhS2cyNUGh9TKAUvwgbaQXcU3/IKjs1gKAbx0C8yXGV60ozGDDE2fUvJVZj+ru/jcZ2+qu9eMEPtsy/lOXIQs20IyjD5AjWDchJQ10vMWQ0DyO1C608GzIwo21WY3AzFPCiwLJh16kEtN8odKdGUGgitYDXsB2S6YvfyOIAMMbAc8rMWP0PSSZBPxS+5OaxQglfKQHyB9Zvl2N5P7uDh6++ka7hFPnhM6M4psLmbSPjJOOYsq+ZcPZ4GLug3XbsqX7UOPbFPs7KF1BGwSmvYZJGjLU2A5pznysTa6+RusZnthcqTAtU+BoizrllZ8Ep0w+JbdcY6hJRPtkebjMyyPgEdJc/7VN/WQF4+v/pN71IuMxGTDhIYDWSIvo0QeiU7bqJZTehLFIO9ZtySERhqDCrxbOKyt43CK31BLAwQUAAAACAAAACEAAMwYfKMLAAD5JgAAFAAAAGFnZW50L3N0ZXBzL3JvbGVzLnB51RrbctpI9p2v6O0XSSlCTWZ3a6rIemqJrSTUYEgBmdkMRVEyNLY2QiKSiOMl/PueS7fUEgLHrn1ZHuymL6fP/da0WvRZp8lGLBbrXb5L1WIhws02SXMRxHGSB3mYxJnes0yiSC1pphPcLM3Gfq7S4CZSbR7lScrbV0EeLKMgy1RmthZTvCN/2IbxrVnsxQ/6oizJFku4JU93yzzrpLs4Dzeqsw6jEtSVAkCpWvlpChfyuU7HrGbLNNiYyZXeWj9q1rfZl8isfYBxW0y+RAS3LcKVgsvXoYJxFCJ9kT5mTkTJbRhnbZGqYLVI4ugBhkmkFukOsG21FpPL9/51T1wIiWQFtwBPthbD0dSfwORa7vWOQ+c2DeJcrWSrdXkXxLcKlvPdNlIzYERbmD9zENkwyc+stv5Z8NkFXP+j4otpulNei6bEop91YZOAD+HeFTdJEtH3IM/T8GaXq6xrA+90OnNa/6pS4kUXrwIYK7UWn5XauobF3YK5bYFs7WqGrgOQHayuwmVeIDz3xMtfC6XB6XmX8QLNA0lfiAUOVi5C8mghXOOaMNd1NgmoLLI7A31d0Rqd7dJu/KQK1Dqmr/mdSpFtCxpYUNdJSjITYdwEugT2EKpoJdhgVLC8c9eSzu3x78yJg41y5gfZFnSw4AprBHOkzQi2GRvPTDKDGJ3bNNltkfy9Kzdqc6NSyRBmEm+Q8zZv8R5DnNZpK25gCAxwkazl/MAszRY8Rxemyf3spzledz97NTc33ON5RLTzZafSB3dx7V+/8ccT71DwD6nCXRnYBIiMafBK1rHkFIkItrGE9bnZq+7cLBTolEfPcp7PM9P/nYSxixONbP0cJ/cxEmmz8jEWniSQCDimD5gnLsDWtdyMVhZ0M1+eQVukgq+Kbm2XPGqkEz8qquGDAEtsAKhBiLjyDHzArsLUVnFGjdFp1m32F8lWxQt0UDcBRIb/D88BLFJpxrqD9tHV9nHCPOTEH/iXUwx3qGVA0O1iCRSDu+3A8Fbli12m0puHcOXCntVN4Im349F1bZ9hktRmZvyXRuKRy4E2vLwJMJFtoEKgjSGqZ08x/8vRcAh3GPu/p7gFQUHlMwxNoHI4dp/oXQndi4qnK9b4CvEdkfwcxqhvxFnDI0YVV/AaV2qqQFNlEZglbzJHCp+Ip7QzNJqCmMAycfxHjQPOkGXoq132+drbswa1C26ftFzDsSMsLTrmVZQ00vYJvu542+MUkJQMpL0ZaZMPwO9V2G4Im5mJeSXKNVJ5ypmKl1rKzV71jFif4b6WUZIZd2pkc85rMaT7uyDvcq61pBQN8iST/s44aZs/132RhacPJS2kBQoy2XCLOTecRIC2lA0OFfItO60cqKoY6ksJ+1hRmInWFtqhvi3VNhduJfku02VPBJlQOLKoIAZ0wB0AG4NdlBMTiQ0ubfUKFldyJjse4ILNQqgUamxm1106IC1M+xCkvTW+a4ExrqecDzDqPk2gSuleWHl9Z5smIPMNmYOlf2kQgmgq7AH1C8G7Evw9gTrIMiRpR7NPEN9KUkIzFZ/JCcn5y2QQ80FS+WSNfAAgGfj+iIo5cQcyMghpRNDsgHauZDpshFZk3794wb5M8g7ZFRK0CiqVg4dEMM9oDXBXETqOg47G91g2bUIKLySSDkQ/5homNbREntKrFSCw313cJ+nKrYAHJAajd/2hxOPWchgD8DCnDf3he3/cn9a33DxsofxJo4w2vfn0oTeZjAcT3PaCEWEccvUt58rMEU6HcsoSLe8ghqPJxw/++OPEH8N47H8Y9C970/5oCN8ux35v6o9HA7/4cvVGEli8HLEh0AIv/2M0vhJ7XVW6VLJ2TIXlohRmyKe55x2krSskLeKylGVqAzE6E8MkVkfVilyCqwR3WwtT92F+R1mS63J2aEKqRI6sJWMviJZ9WQaz7A5ij2w67A1VBzwkt0mW36aQW7C3ABxrrvy+Y0n4LyDiF+V3urnRlUt2dE+loDcAUTxCQAPaRf58DLVSvTShKh/HS564si5hk5WyXmyCfHkH6XKpFm1ip9GXE4wDh1gqXrKucfARFlnCPc0kwlmzxcK7xKwZsTz4rMg3FdhRwH4SfqURDT8OBsc4NgVQRFP7OR09XZ2vkISQAnB4ui+CMb+gg8DRQpsWivywAwa8yVxyhXSCNh28uiEex/IGfOmslRkhQp3P6gHhv9ScqeZHfEJLgEsEgEODGa3NLZub/bX79zkaHju8ZtnQmobLrDgIHTS0Op8UDO1G4ypcp/asNRUyEb9aRNoxH+2nK4ZFUWki/TPjus79Wk0JPquspcc/0CGox+Jn6Nr+8L/XtCdomy1xloNtfWAKdyFeDYlCAsgA9mlB/Q+Y5nBEYfoxE7W8JhBNqQG3b451pWjusFacEfnC9Nu49cXCb9n0BquVKBt3B5EnYk+ba3GF64O1fDfuDacVMrkBdxDTUWWaMpl6UNEElB0co9dlr4sy12o7dz5/FokYt6wl70xf7UeYfxzHKx7cZmKyyzHElIxcyzc+6MBrMfZ/H/3mN/KPuhPHHHwt9hWcYOJydH0NSV0TZ+2K+7hOOK4NdHVcK8rK4vzJ4jhVPDQX8qaItcr4mBv6doFb62+0zlb65MLcxgarW2+U6A1FJ6LqPdBvXRQqrxs9ApLbq96096Y3qYqxgHpkCewHZHOAgaxEdxs0FmiBJ7oOdWvEjl5zLNHdCV2gGyD6K/FJj89VjuekbIRUth6axdTU6240uzptTbnhJswyfCW7sCv7AoOOXnaJPkbHa8BHbzs2Y0sWCLRJCl0IUyp2NQgQNT1UZdJ68+K3qxNIFGZa9FyMAzxliDrIo1CO2yUVmXAvkB1egXrVHZrYXcb6c50yOEBdRGyaG2NsthDt1Z5gIiec3RkjYc9aRuBHzeVUpK/68EfvOaUKFZmn6mvyWbnHHUAiy5L/EyM91eymp4xvk5CMwBQZL6kC/GdauEVPq9So4SYx1cZrORztuXgpAnDZbahHCQJbc/j6RUHfAQUxCxoL/UEfQhFIMuaYM3O0XCDZ4lucuccR8PfeoH8lPg6n/UFZ6vOZr0EUrhb4th05c/TUThivwzjMHxyvRLp8q2SPRZhWs98KL4oXClhx9SsF6jJ3TdpMJC90f5l73Or/5XSrHxM87PNrdMpnFQudwnl27acWC8raPEq8anqO4GfpP977Y18kITZIrPU8Ac9+y4/Zzp7fzQ+OZ3cKNOXli4NhRe05g///fJLWAkvbqUBGw2arr5YlL6re2/g0Yk1FU/npPIh21NXCDMaURqwO2yDNGSccmYhRIcUtCw2TVOn+jP55Qf8tpNxT4f+rP5lORPGbgtfSOmiOgJOCpL1+gskT9LpCPTDmgB5iJ5EGH8b96974k/jN/yTcKqM8r3pdfzjxx1P4h6lBBb51RoCFfPQnwt0zhw4eelKwtbeDPojiaoRYvu8P31Vh74HNh73z2kFtQ49MRu84B5Mn0uaitWy5HKt8KPxITeAQ458gm7W8ArUBvlb0ROszxxKxx/8H0RteMVMvjMvFGbpxn6zJ6FtscagoUraqb3ltuPYS4wvAHuLkMoi5TJ/ihEM27gh/AFscXYHB1+HV0UHdLtXndMO0PFlONJwt+qj6dNFJLc/bUwzBOfKejvj+nWgA10k+k7bZ/tJxaM8yCaDWXoITrHgFKKkpgJIbJS8qelMx7V/74s/REND4OL102sL5BJ+X19cvr67kVL5///Pfutf97mQi/5QOeD/L5+JdcKVzRHC220JIHI1xnKptFC65k84z3F0lqdoTqxvNHnzpNJwp2FHQBPtNBwyQcbxWg38MdvlduEJ1ML+7QO3QqnHmabn8jcDpPYh3uGp8fsZrdc0Isbl480XrIPX/AQwC/ZsmygY6+jn83FO3WFWwDZaR+raNkpVy6Th890TAti21hRV3iH/8Kn4igwo62zT8GkbqVi3yhy2am9E/R7a81n8BUEsDBBQAAAAIAAAAIQB2XKwv2gcAAG0WAAAWAAAAYWdlbnQvc3RlcHMvcm9sbGluZy5wea1Y34/jthF+91/B6uUkwCukr24d5Nq9FkGby2EvCFAYhkBLtK2uLKqidD53u/97vuGQNC17nRSIH2yLHM58M5yfms38Z9vrgyiK7TiMvSoKUR863Q9Ctq0e5FDr1jiaUjeNKu1KLjelJ/yrbBq5adRc/CC7rm53TF3JQZaNNEYZTxmWmGI4EbXffN+enByjTVFCyNCP5WDyfmyH+qDy53GjCtnVQa5ut01dDnPxD+zcPdroIAZ/75J2vd71ygTMn9zz3UNH3T+HE3tpil7RX1U5jfK8KsP+Y2n8qvqqynHQfQ61CqP6L6r3VOoLVPN0B3XYnLd+sE+Xe4H755/ef3z8y7+Kf354//jhaS5qU6i2CreS550cet3WsSU/455HD8oMsq02JxNt0vNcNLJ8Bp+58BSz2dOHn7///P2PH8VSJDALGMND+oce4A3c5AGm2Cdwse/CzacQ8l/VLn/qR5XN7JL4pKsFiAQ+rTyoBQT09snziVdkdVqIjdaNfd5pIHLPdsHeBC8AFEnh9bGuLBdCmtgVgrSRRhURT+z+TTZGOTTfWXwHNex1xWfU1kJIy8bAtIM6LESFe1qB85w8eJ2Jh2+dQsJ9cF6SMGs42BlC6OQq8RvJmnnlOzWkCRMlc/HymgUeFiMOyvaUwtBVTVG4ShBBKlmLJZR6IooEBJWICBwzJiFrJGKr+zOFqFuHioWHDQKwWmdnBJfmclCULPerhC7Niei0GShcGAhv2wPYJ8G0ckPmIOtW9eyG6ko0R9fyIrBSbzzmESUrtlxsOuS1VuDGwhkPeS4uuSCNqcYxsCvev+dwmmzOtxCFVGCIPQtyyhBel7izl/bLfjUo3peDD4pOVxcRYHxEzGbkkK36OhSyHFJ95HWAkS1stBBNbaxvrueXsTQnnsbtw1uxv9VjixMuhbNDu9AnO+kKcak3/0b+ty4OeOJ/4qNu1SIUEoI37FWvcFcvEJBzNOOfvXv6xdWTZFFvhSegNcb7ajnocYBhVAUmK8ttRVTsPp4eyiDlwQv4YEb8/B4jIPeLTudeffGHZTDF2sqjo3oIYhdTxyEdWTdK0FSwIu1ixay4/ItsRmXSzPMlSpulLKSUHjmCcDB1J4PKREIUE2fJ2DKRrGu0sUWhI3zBcvMQWGa8wqlzds5TrLMZoJ+B83rTPogXMJsH7q8XB2KxxBnYrCeRevRsH1aeZI3qAiQHK1lMPs7e8KzU0yN2EPSALXSD+1SHroHWVo3aWP6cXLIpJqvHn5fhyrziroalFtbckrFzZ78nnj8JtERCk0MYwRo7iLETuyCNbzA2o3WnxewNRAnyyjZ5sRdCiRGn6CIiS0zYOUv8NoZQ5uXdRpHlBtXjusjX3hHLOKbYrZExlXgXdH/3ivRTD3uiFC/FcV+X+zQ6dc5E2Wuw4CXsm3G7PMdtuM2YkAv/fe0IktypFtG+FRe2I/BcWMRJEWMJow0GhbJSnNodRMA77k9isZy60nXIvF551gQQGGXTwDZc3Xx8z8WzOi0bedhUkusAuaIFlN2L/TcNEXmy9I0c39fEqd/2YbeGak9Z+BS4kCXJwq06XoYGbZRy3O0HMXawlBZIqXQFoMYUIJ8xIWiwSkiRRrXBjt+KP7J7JZzUbYyxfMFtbzKb6GdTFd9019cH2TOuK+VeWIvXJHNV1HmqtTEq4qRg2pqH30UsL4GmiTf+TUdl8JBMTTDX9Se0yFHitaKLuq2HokiNarZzas5alNlFGKxWK+741zzpoNNyI4AdiZCZ3YiyCMOKK80gpB8Lnku19wiSlBdO0tw9htFnKcJOWIOLeu5pNuGDAFB9cZSnc/981q2EFkE3vrWFw+874oWbQCKgs6gwwcKuX8R8ERJamrgLRiRdDj2ZLz7+1Ni2V6mPkaOPS7MbsRKW2MJUTZeXRktZlczrlPvICkdtONpozPtO9oPtq9PkIclW36zPFgRGtR0bjH9UeUleHq+lxCYyeKdKNhvxjgnR7GOPmtp49c5MQWbFCdepdpRvPg89vnenqAXmGSOjvJL82D6qRiFdk4GtFCbRGzu7Vn9X6OJtF84HLuGdx51VsjtTrhf37O/uXsUoqyfVYfCXyMkUbaQETRlubW1zTnSov0u9mLYOE5e+7gsavUuTut1qau17Dmf6y9nQjepRMqRW5Eah+z+csFLIHb1tiZ2z+ZXoHCdN6pp9GX940T3GFNm88tTnnmwDLdudSqe2yNbR1EqVbxlE+9cGqwRz8oBMKDu6x6o09GNObbnHth5NQQdxCZOgtcOhi1dOi5wovDg7FQD7J9erpjQQZxY2/SPMNjRAV/AYYtJrbETSt/BQi8qNc6SWF4MxCVJ8AU4+8UEqLJ3E6In+KQLOS4w2HrL8fOUibeXc8sllfQpBUuf8oiT1KcL8pwmos8z1B7GvEz6AuUzWNzziOu/aVx2XnMhYNhgeS5NyIrs2mSk1vUPI8kaXz2mW71Gt4L+32oiJ8YY9kDp3R1luNFwKjo/z7PrEcNKPIic7XLeSsa81+VGi90qJkqfdu8Ex9JMYtW/OnL5O2tzen21+MJLfnUbhqO5Q9A5BfS1Vd37j+BvA2w6kqk0/dvY9y2askIyop9JH28VYlLTT6mNyV8G38g3FrSztdGNbf+t1y6Axm255y4oTxAdZKSSSc82mhEQ0bzYO06O/1g78AlBLAwQUAAAACAAAACEAxLokUGoFAAAPDgAAFgAAAGFnZW50L3N0ZXBzL3N0YW5kYnkucHmdV8uO2zYU3c9XsNpEAhS33XThgQNMM+6mySTIzKLBwBAYibKJkUiFpOMYgwH6Nf2wfknP5UOy55WkXszI1H0cnnvuJX1yQp/W6J5VVbt1WyOqisl+0MYxrpR23EmtbLSx2lY1vjqzrZ2dma1yshezVnbCJq9zUXfciGZpjDbPunV6nZz+VHqnvEfJsPwNNz0kvwvtPgoX0c1madnWhvdpsYmA7gNM78VXUW+dNrOBO6OVTHb4Wm8IQCvXybYX/SdhksVb/+343cjD5dXZxfnvH6s3y7Pz5YdkFHNUfBjzXILjrS1ZI9tWGKFqMRrbz12yeo/nuJ6WOsG/SJWwNdzxT9xOhbDYk2iqL8LIVgLYycny4pwtWHa5fLN8fcXy+N/urRN9JRsBfsmS/fHh3Vs2rKsaIVGNGT1qBeBdFYzzoijvGXTcumrHu8qIoeP7qrMqL7KTN2eXV5QzS1kf8frKa5fcqMLW8X7Ivy9DebL86+rD2eurXAy63jyADl3lBXv5A2mL+VwqB8BoDAjFWhLZe1CsnWjySajF/IThM8AClo1omRFgqUYv5EEK8yiQEqWgEs9jqYHnFYIqMffdR1FkG21mIFkw9B2TiuXZYGTPzT4r78mpYNp4q+S1VQpSCJDoYwR6Wfmvo/4XLOAaOyIvHku+QLlS3ikgjLK626L6JiNsKcYMrqr5tJ8sfXourTgiLtMDTRIWzSvdsp7fQK1K7Nio3RJDp2FuIy0DP8x5i52RToA96be7t4xbepb2FNvs9RfYbQQL8bPiMQpi10FR1FEjD3E5T3uB5NIb2E3LPkYYBHCOXrNmr3gv6zghJi4nmmIZ71Pl9xibdyZt1YnWRcmUMU3xaCURnEI+Tf130Q5u1yD3gOoIGEay61iru07vQK7TQOmIaqpDLEPJ1vKIcbaTbsOGkHAREmM577TF/hb//v1PkU3c8PbbAtpx6apWm0qoJr9vdh1DrEIxp3KjtfNsxw31Afoli/b0GMBRfzCBcbjHptUaW+DO78PqrakF2/AgNScUcbTBLIazz7Z4EsVB/lhQ4qoKXMWiFk/UMgsUfYMNmlU4FK3CGKEB01jSILY++7zFXnKasMX1L6uJvs0eFg8Rx2yrH2RsRzSBjyhmTxidLLSGkA7mfpzWuu+lWwS4EWnF13oRn/0eFn4fRnCr1QJA/zd99YartaB9jqdmfpt2UKUOnD9CQ3q3uhubLRUkYbh4d7WkvYbXUylC0utDsxUg0ChPIYLJ5HJ4icjHMRSs4lzZiPqmomNkp82k9yTvcLQctYTTN0LNUQUTjOb+cnDvVAnnyo4rR7GqksETWL0vBp9x0ndpNo/NGQ720sv+WGC4NYz6oqPCG7KfFjH4c9OnzR7OhdBQtx7IT+auIB1hKnHoC7nHo4DaU40nQcluQ967aZZUAwTtQxLmgr06WMFmi+eB3Wt8kp2KIy70PLtFEGjE6oACcJqXOGwM9o2RyaG4riNucRLjNcDqriGsp96UeVO+5lJNkD25YA6RH0GHmyyAUakthrDxrUZVAzsT2hfUdesyoDs9nt+bcDBuBxrdt5SM6AoKmrhBC3rxeMG47dCJa1x4SgjerQKqjVxvvGZwDkALcDhUzM9xP6EbyS0PDr/+VvgoGP07/y2mfkLh8/Em/oyMfSJ/K8FF4avL/TOR4x8OByctWCKZHq6zlK66Efts5S81dNeTtf9B8zK9nmrjb1P0u2HWU89i/Iyha/yhyzHv8seCF+WDu3bum3e2Fi564Kog6MzKsuKBMI9+MUEBlwIJHUNsduu9Xxzme7G6m6d5fCgLr1Sl4w2GBEpFFrxn/vdB6qRTTLVhfyyokBBU/AdQSwMEFAAAAAgAAAAhALMuLNCgAgAAlAUAABcAAABhZ2VudC9zdGVwcy9zdGFuZGJ5cy5weYVUTU/cMBC951eMfCFB2/ChqoeooFII6qFsK0DqAaHIcZzFrWOH2Olqi/a/d/yR0IWq3Uuilzfzxu+NN0naQXdQVe1ox4FXFYiu14MFqpS21AqtTBI4TEvJmUdyWrOJeEX7XqhV4DTUUiapMdxM32cotsnz3jzK6etXfE+SZXl2DSdw9A724ejw+G18JElSlcsL/ELOz25K+PapXEK/qhi2lHqV46swlVDVwJn+yYdNmsHtaw6K22pNJdJ6STeVNAqJ5WfsuEtk4zBwFbiRtLwgOEXyYT5Fiof4xdXJ7TDyLPEQ3FiqmnpTIBHwZ+zAaYeeFFBrLT3G9KgsbyLioZo/CIWIUNZJNLzFSt/IpM6iwpuTwZtTaASzd9h2MUndF6HHoNcG7XH0/HF0DnjY/VpyU34uz28B85GC+SgrRTu+cDLWPTaKVfGdaSq5YTzddSQ6UTWibdMnF8Z2Aa0czYODswUcZkVRixWegczKBC6vv1y98Nbp+ADiKC7M6zKMAu9PYa+m7MfY74U2WTgdx51U8OSmLqajp6HkBJdiNpqEw6CVkJLHUQ9jhxBxGMEhcbo0uJ1l0OoBXtmwiGm4Ds7TbQxE4lDYP20xPowq7vpuFAtY05Ct4T4lRDrd4MS6/o4XxieIsFuPkNo0glMzeAt4k4YWWTGbGFcBw/Xa+Yrb1NVkM0PM+wLCwFIrDq6vthOcPy/iXPSHrS3xxm6h0XhbQ53jk78o5NGeU3BX9d/tcJinF2UHB/4+7+8fb+FKfIxm7wg5x3yoMT78A2p2DjPdoP9puxr01T5wCK1gw+Nyokzw2Tf3ipGdXlJpcBeci7g4um1JNk9A1SYswJ0TuZ8m2YnxVX5xMqL0nBLuktJryZsV+s101wlrnoebCkjyG1BLAwQUAAAACAAAACEA+pRGVogFAAA5DwAAGAAAAGFnZW50L3N0ZXBzL3N0cmVhbWluZy5wea1Xy27cNhTd6ytYrSRAEYwsuhCqom7rFkUQG7CNAsVgIHAkylbNEacklWSa5t97+NTDrrPpLOwheR/nvu8kifn0UhxJ0/STniRrGjIcT0JqQsdRaKoHMaok8Xd/KjGG70q0T0yHkx6OzElqBeestXwlPbRB3E+Uc3rgnqijmracKsVUIIhXBekHxjtH2E9jq4XgkexEpR4od6/6fBrGh/B0OZ69NUqopgUALadWq1JOo8FXUgcr0rvjqyxP04E19DQEnnc4v8rARcSDrx5PWXZtVPtzq+Itg8WSdfHJn8M7+8TaSQtZAkGjmPzAZCBlH4ZWP6M7US3FGNFKNoyDcdfwNwu0R3Y8zGLe21N48+xLg++QA1MA7OSFpx9vb95dXRfkWug7LRk9IhYFubU0BeGMdkw2oi8A48SH1uZSM3QMjtKI1PXNfXN3f3t1+f63619JTd5elBdJcnt1d395e99c/X51+wduv72w10nSsR6CaPtosih7FEpXBM4viMFSkWHUOXnzPTkgWaokIfhoea7sF/Nx6Vq2EKGZCdzokjSzopyUvLB5LCZdv83LlgvFstxKYJ9adtLk5u5KSiFnqZKhaEbyC+WKJYuLezkxYP4hJnVi/8I5SiOBAdBSn0RnjbAHn51VzEsn78TpmYEsFNButy+MtXs4h9PjoaMVuXDigLh92lD2XFBLa7PzKFDUiHBr6T+C8FVyW9UOhnf8ktx63yAprNcNl63cDKGiE9dND5OEPNcBZpTinNpQLkbWqGFsIddqJv8gm0YGSeafo5pdAF148caafFA27VSmGO9t9A2Xj74NOu7LpZogOErgQjxZ9oKYUq9sgRfw5KQ0kxXpUGXOUHSX/VJHksx6kPlsSwtVI/ukswxNTEhyBPogdpe6IlTpngw9Oe7SkR4ZDnXtICMvkIufv+RRg6smE/JQVpkXNtMYUQBSPjCdpVJwluZGYupYUmJQxHfkoTYEyAeDzNWyITEXXhtOXonjOdFJgWdO/1d9vCRyZRGvRvGReFNtzmazEQcGbyECTmyIfaCOF54gHLOVF55DGpTLK1i0EfxN7VV+3SqgXmoxjvIgQldC8DPnu11q2kq6z22FxEvTZXD5P7jQUjtQ5M1zCUugjvQ7smq41WvCgw99SyoHBYe1aNzIK9fBUh8A00IyGLlq2xvzJB0UW02JLNWPCAkkjd3hTDqBNcC60xIU2D06QolXRURPBq1Ms0SJdZbwkfFTOsfcDsPsyZZuLKB1FwimgJv9hxWLahOA+JHKEVhBk6oA3BxmoLioAkqzh1ijoNqKxYjpVC3FNHaZjUCeJ1/LrsSPieioMChMq2oaM1ibxrer7bhY9KaNGr/11IFl8+4NqMJw2vTghf4Wbor6XQur/AZRmGBiUaj8wrDplHOeORX1WvezM+rUo8mcHhPR0nTJYm1VEWdgoHMrTGALGxaiu2gW625hAZemRJVtEO48h3hTKRZWGUZP/lodBe1uuMDKZ6iCH+2iuRDm+y5YPsdhEW30F1kQAym+N1cBvT12X6K81S60tMMOwKfl0FuUldt6lpW7FmImjoOE9bPpB86wig5Kwy1rwtgGXuh7bqn0ASs2PstLFIQ2eYHOOY+8OSk998s5GWRVcbNejnmbo25dXewMqH3Mw9r+1oF3kBTZOrWcnfBH12gz4PPc9HWlHwDyL57udymd9KPZct3Ka24WG3C6n9OjNVWJ3wM+AAFu0LRLVStOWAzy7cLpUGcrb6JC6m2xrAh8ydTrAlqR+O0CvSgubQBZuhldPgqO1zWHOiMiR6z1KwbTZVWWogf2w0Oau/Vh/i1i2miav6gagvxPvOylnw0vOWnt/MMwNt0gU2ylNpS1/Zs/c8VCzQys2LaRWGILAXnyL1BLAwQUAAAACAAAACEAmY2YkZIBAAB2AwAADwAAAGFnZW50L3RpbWluZy5weZVSwU7cMBC9+ytGOSXLEpUiLiuBQAK1h205kBtCkXGcXQvHY9kTVSnqv3cSb8JSqUL45Lx5897Mi4VoA3ZQ121PfdB1DabzGAikc0iSDLooEkehtVpNSCmf1Uz8Ib03bpc4jSSprIxRx7m+QIlBw8ieizduOKiXjVpatnc3D1VdVVshtvc/v93xx/f77S1cwtlZ+UXwuV5Uc+7+rd1lFXpdiAmCynTssWEe8LGIvv4lDW2gtSiJZc5ZZSwFTWGoyXQa+6PyxaFMZN/Ao6HG2vVk1WnaYzMBjW5ZTza5snHNYbnW7DZzOo+Rwnrc9qmA06ujAZPYeNQeo3ZslFrLnaY8e0YkbpU+W8PrnyKBnFT6XHp5jz44YOd8tXp90cNh7DyJPjLCxi0G4BsYB3m2pMJS2bscRoA3zwow7cxPOuyYdvcBvQ40LIvHPnqjDPYxj9q205LTBBvx75BjvVzc4SQB7yb4n4vn96id0p/3+AqrT/hYdDsdqd6jbT704j+ZH7/SdTLiBOE0Xd/CYYQfcCH+AlBLAwQUAAAACAAAACEAe0okeEgEAAB1CgAADAAAAGFnZW50L3Rscy5weZ1W/2vjNhT/3X+F0C+1D5/vrgw2DDeuhBTKurZLs8ERglAcuRGnWJ4kXy/L8r/vPUmO3SaD20Ig9vv+Pu9bksR/aqO3hLG6c50RjBG5bbVxhDeNdtxJ3dgkiTRrVRCvtFKi8syCr6pe58YJw1dK5ORX3rayeQrSa+54pbi1wvaSR1KQqLumclqrI7/i1UYEntuhpZ5x1exiyFZbVkEAznSVs4XpGie3oqiEcbKWFXeCtdxtesXJVU4m09n85vpmcjWf5uSX6efvNXQM60HxSticzJV9gPck+WM6u7n+nJOH2fR6OiMfCf0qjKx3bytOc0JbI2phKML8+HjLZtPffp8+zkFstQOrafo+J+H7U05+yMnlB3i8vITnH7MMldaiJrpmrbbuyQj7p0oxjJLIxmXk7c99HGWSEPgYASVseqIXzcnIb05W9JFm0e6zdBvmlE0BJaMbWZK1rNwCYMgR5WVOWp9tGbMmf5M73Qjv96VkdL8WUFEj1pBeNFm0uk0p+AAs9ofMS1VOjQSscBAL75RLKXCiXNJLLqhsrKigMekStOamE54l6xgckdZHVXryCITowJNbLg1o7ymWtJZK0DKqF/iWjtoig6J9EbszQtAu2aGPq+ha6GCRgkmORl8bvAI7b96g35h1DGdBoYqOt5IuexMoFGWOVR4AWtCBSpevxIDJDd8KmDo7GNxTGFMIiOoGWxBeGIbI+pzA32JAYhlFIOmXEj0KvcBWNqw12mmYfQZNbmH40cv89vHrh+KSxkSVfpKNBxuUtnqNBvshQZLR2p1H7HCSHe/cRsAwVn4N+Q7YA4Ct6imhZVPvEytnxLNs1i/Jp2bbJ7ZZcW+ub9niSUADRkZ+VjpLznRXmKSYKVsJ9yxEk27FdgUAlcd9uIjrcBgZQHUlam1ESYDmZwp+4yBZ2H1b6G1IF4jRXAgRWod1BueE0iwroP5OIhQpLWm2eL8kYJMEBVgS8cke+qGhG+daipzo42RuwiIb5xqqh9rHuLAOaMnSAxHKipgLwPHpuNhT2K1/ieYjzmyWeBKZQfNftbJMxnl6BGKR4m4LY8axMwI37peaQO6pFarOyQZqdA68UeQ13aNsEfwcynfv9vXFYo+ah+UFZnRRXiAYSAmJeF4Z1DCcAx18w41w4pvz/oNTqwpYr5NAj/txFAZCNvhH2AL+A+ijYFH3SI+uoANe+kjx9WF2P7+f3N8yGD02ub2Z3s2z15oFuKy+MEyn4eibXHPI70RMab5m4WQxpcNYWZ9hEfDPXoMaNQdY9HPD/jM0o6T/FaZQEdY1Pj4p1ilehk/hrwF6fsE69Rpg/n9QfgeMvUhEDzdAdIL3hN3d302Tc7j50PEMMBjm4fierAif0TAxw8CQCJCl/g6eXha/KY4bPgs4BkzHEUXbabCa4+Clp9YWVEnrBKzfwrxaN5dLWLq4ofprHhz3Zzy+hgMZFlaW/ANQSwMEFAAAAAgAAAAhAGkf0/LCBQAA8RAAAA0AAABhZ2VudC92aWV3LnB5rVdLc9s2EL7rV6C8lJxhOLn0oqmbuInSaqI6jqUkB42HA5ErGzUFqABkRU3z37uLB0nJUuw+dBGJxT7w7be74GCAv6VWK1aWy43daChLJlZrpS3jUirLrVDSDAZhzd5q4LWQN+2CWIE3UKmmgcptL/iiilZe8abhiwZyNrag/dNvfL0mG06v5pZXDTcGTNRpl3K2FNDUOdOwbngVPNkdacfN53KXs19AghZVzma7NXzkOhyqqKvW6ERVd2G1wcdSQ6V03ZdeuZWwZwWrBehWW5hSbWyQrbnVSoqSr0WUTxGpjQlyBKUX4My9DQZvrkbTX9kZ+6F4jqCfS7MFja8h4jTxK0mOSN5zLbi0ZzO9gQw3v2wRSdHDnyCDxC2x9xswhHsaUJh7S9fZEFUZ/ix8tkNmLMIymLx79XbYqszp3NcYRWsj2d5yzIDCbNhbYOeXY2ZA32Oohu+YWrpVApBJtX2RZIPL8w/T0eueyYVSDfuLXSgJ+5aFYZceObbmGwP1C7eJbW9Bw6E3FwESEGnoYMkGn67Gs/OfJ6MDV/s+QuDoKtix/A49aGHBULTvLsqL0afRdFbOxr+NJuOLJ5uzXNaLHaEIfMWUdAFL2OJWVwWNkHQIBE9YdofgOH+T0fnr0VU5npbT8WR0MXvcmwSBlnULlVT4rIy90TB9PwlwMOH936qmBv29YWtVk7tBoMQH6fdBnY4+V7Am+y0dalhiuQspbFmmBpplzv4IMfTCU4vfsZyvM/bsJ5emodOln9msQadZ0dqI2gURLev2oekiyvCg8fFRQl+q+qOAbYx3BZbT/mFsHHNMQk6Ff+3kWJjlUukhWzaK28Gj5qeOGdG6cZU7DBUciIvR0p/fUTUKyTpkjthn7A1vTJDcYnM6tq7xoFxb6nbHxEY0IPsxo/g5dQUSNthgzQkZv4GDVbf8cq0VpsTu2vQ6Iy63Ln8UwnDQJkYDdnrp8+OPj/3NFZs7OxK9LyucsW4Vg2A/MtfNTru3BsnxfwXga45aKklom5P6vJwI7BEO9PmltjJ0R4c/9rahnxb0ioWF5LCbdQPzwMucFUVBlZt6rvtOMwy8wnU3tFIEgm8aTDOvrNK7My/2Kn5CDMNsOKnixV5FqwZKHKXQuGBRJ6GlxAmx3Ryji+sBpqubtripdnwFnfRdiwpruU2pt3W6XcSZQ9n2zwRvl3KxbLVcBkVIf4yx3ejOyoWBfhOLql1zWaqNxNprx2jf2Dxuvz5knNP6VtGgdokp75j7oOU8pLHErpemqFXEToV+NDGnPSWxiCDob5onkq8gwQyE6Il5he/oWc6+fO3a+VtJHD3dviODc+pVRN9465rPMc2OF5RoGlPFSiH8OFiqY52dwkBjeVtg1V3eBYcmnDCsd3em1K0cdP7Slw7xyKPni+gBoCHAeGWgQL98HRzYMrG2fBWlWdBKk2dCLpND16sNjqIQeYlD2tDp4921oMDJQrcyuseGnPbobvi2pDMFgL8xgnow7gfh0ol20qh8GCTFVRh44Dfy7x+73eLNoQ/AflF1SZkfUvA6FlBJJkpspP8maBOi9nmP1/2HCf9PsRM7DsMfngzeFWJblViNZOLrfuSeWiH2/V5+LNAFoE3ID3nZf50/R1Kn/rlfSmmW9fth2OHna3RdhNmZse9wwHhncUf75nccg+hYerZc2PZ4lZKUHVc8J6nrzQQ9p3GUBhXGpfue7nE6Bk+otRQ3p4gbx2/nFztcD7NGqTuos4hrQG8f9CdSJ5DGNZ80TPCWIDkNS8qFEbICuoS4CwjgVY0iYs+8YJ9Hedwte7ws7nmDU6ef4jAePkZQep3V9wYASYci9fYTt4UAeXzmQwhg5OG2UFDTSj2+WQR6ntxt8HtVAn7nJNfzpLstJMhFtNPLUlcnT+syT+vbHeplBOisj88NkvKwcDHjpJs7Cw+R6wBP+zQ4ka+QKRT6j/VeF3Byd6H/G1BLAwQUAAAACAAAACEAAL59aAgAAAAJAAAAIgAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvX19pbml0X18ucHkrSCwu5gIBAFBLAwQUAAAACAAAACEAuyePeGYCAADJBQAAIQAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvYWN0aW9ucy5weYVUyW7bMBC96ysGPkmpIjhXNSnQQw8BirZAi/YQGAQtjWw2FCmQo9pB4H8vFy1Wk7g62NSIb5mFTJLG6BYYa3rqDTIGou20IeBKaeIktLJJMsR+W63GNe0N8lqoXSSotJRYhe0F31Yjyz2h4VuJcVPHaS/Fdvz4zb0m8UvRCIl2/HAwgpAd9noEFi2SEZWdkTtMkqSS3Fr4GGVLFwD31Ni4dIQSxFhqUTY5ePIyyOXwKFRty8nYgyWzyeD6A3zRCsvA4B8PLJgH5sM6AOEOYoz6TmIaYtk/IKmrR7dvKlDx2QXSeReZp1nHP43uVe0QvryF1Ly2qRcpPJ4RHinNsgUg6tTOsEM9exMlpEJRGpgefGDzsN5kLnNHtwzfbLLMKZpQCBBqkZ1opnDAnCZZPFbYEaRfv38yRpscfnLZ47D+8dSNy3tV4zGss/KC59PcK9dDGvoUM3EdCQ0J3stkYjHoJlSdERU7pNCCHNJ1DutinWUuv5laWGawQvWCPwelD2VU8P2tdBiK8B60t1rLl9JruL3zSLiOLoJ1T5rB7cgyq7vzg5eEz6ZuEjoI2p+N0bKEY/GuruYajNzpf8qy3sA7uAny2WnBenbY0vOpD9NY921nU896aQT935y33evDkHfnzmkZTutryb4xhcukKzeHrke+1E7pcpYLoNcueF2nKx4vCEbuQpOrHFaBE41f/tpzf5chuN2KoBY1kAZBFlpst2iAN+R/oeFCuguycKDngXFVBvunPJp8S95bZxHBSLRoibcdG8bFe9jxfofRDCqnHZP1Vqx+74bO10nhHzSvi/vdWfIXUEsDBBQAAAAIAAAAIQACjokKGAoAAOcdAAAqAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9jZXJ0aWZpY2F0ZV9wYXRoLnB5rVnrb+O4Ef/uv4InIKgUKGq2QD/UbXbP6/XeBpfEi8S37cE1BFqiYl30AkVv4vr8v9/MkNTDdrKPXr5EIkfz4sxvhuPBAP8SWeYsDJO1WksRhizNq1IqxouiVFylZVEPBmYt52pln6WwT3Wd2UeV5kIzjMosExF9HvBlZLleKiH5MhO+flKl9Nk1r6q0uLffFUo8qSxd2k/MSs4Lfi+kpoq54lHG61rUlqxZ0hQVqNph8hE1pw0l8ipJM2F3bngu4pnAFy4372HH0G1QKUs1KjbGUwF+3Eh9J0CmFPFEylIOBuPJ7ezy/eV4NJv47OfJrz4bj9gFc1RWB5FUjq8fH8QGHyNOi4NBeDMNxx8m45/D2eX1BD44f/rbOf7B1sfJNSxIEURlXoFoVzpn+Pd28tPlDXPfDP/z9/N/MO9NRzTtu8HpG4+eJjfvXqADRYD5u+lsdHXlQTiQD9lYSJUmacSVINPcnqHecMDgr0JvDwY/Nq53wUP/E8XFTK6FZzh95FINKdDom8cVV0NWK0lvS3GfFvWQJVnJFa2IIu69VyLX5F+S09HYiDMSayFTnrUyCzhwEKHWVSbmsOizIAgWtAWMVKjKkNQakuq0nqRSb4B2ZpnWf6xkWYHcDb3FIjEGubXIEo+dvdaGDDU1/kkBWVYw3A+6XAP94XNs0SvfwRQ/e44l2RrzTcsWfHHI1FIQL2/QfA78II1z2vNZUT6aQzvCKU1wn72+YA2jYbPZEZU420MTMF52TDxVKQQfKwumaaz2O6fhlMHJMyOjd5CDQzlIa1inNWin2GeepTEcX1JKwbZoNdHoY/F2jrXiX6yzzkRWC+ZABg/QJ/hVXuaiUMedYeQjSAawmuCD65z8enaSn53E7OTD8OSa/TIbQ0oSzX1OFJql5xkp4onnaSHcpMxiIYcEbQcncJANlAmr8rHw2XJdxBm6KlxmZfRQG07sr6yDDZ5/ZHvkEZ9QCh6bZV9z1RtpXa+FrIH1/DQ0Ly7tz18NF4B4KUC5BLxN8ayiVkewuC+7/VxrC98Cku59MfIWbUB+hjRPNi4czLownvApyAHFu56J00jptAdMX7SBmIlEheVagfLbCjI8AORhEA0MX1haNMZBINC+CYHXjEQyQ0nhTVFCknf7wRcaPa335o0Y+A9SyFskA94xMGHNqrY4JDdn+Qy9t+eeVNRfdtCyLLPWLUpujiYrUrldnze8PK+hF0+RqNRBMTnK8D2HXLKILQo4BsMdIpvC20MrGzPaVcpBQ4sNSpAWgEhn9lFrkwmeAEuEbrdXpE8BRZRAcBWFZ4J5fr7w2lIBn1GtcCFoXIAJKDl0Ag9pEfuMFujggEFwL5Tr1Ovlb9D6jDKFvQUEquuR7vgBu4Bu4N3NnePZ+rdGU3P+pC1CPS3oDCyqSYQ16DZE7LoUjV8flmASNBsXGc+XMSeCYZdMyxBcZum3SbFRjupSZTgi56yh1GKQH8YI8pvjl+B9Mq+ThV2HdMKqp66pKf2I9o29/diiUgLsCmggj1hltTAOWBxj2xrh6ePxehKWgIUP2osQhx04Aa39xhwt5/lT/gpd7SH1T+DCiOAQWl+pucm3TlJSZGP8zh3dLN2s86WQzsILsvJRSBf+A0lauc65A7woLXxjIqlta5MUybrmWa82dYqgqUMRGFKgqXBzCO7ursa6w3fx9ePtdDYdT6/C2dVdOL66nNzMvM5HQbQS0UO4KmuFWgAPjRsdCgCy2KBsCAVMX2EOi1gP2MJ6xR9EuOLYZ4XgBPj+aFkEe+0qtPfgCy3U5JGGO2sVOPgTHYnWgaCPcWga+hjYdiUdOTu2AkpO1ximSrYdj3ZMQcOC/Qr1KljHFZtWogBZTIH6QA8FYAXKlYUYsi3JCYwn4MRquD/t/gny8vKzoEachJjeyukGR9vSgB9Qh85RLjeAl/2Ohg5uch1ifca2693klp5d20IgC49gVbPtdhC2gyHoHbIsrak+L0jYDZpy7Ly++oj6bagyYvoViKdQQj4hkut7XOcw3ekdrfmdfe/IKQJ3AH+uIJOEpnfAxros8KLneOwHwH1QJ/w0uvplchdeX95dj2bjD84xTQ4uX4kDx8ruRAT+/kvN+oGCqb8F1vAErSuayLuNEu1DIMn0M74BSiOa4K0S0CVnj6laYdfD6TZXrSSvBahLV110fqNelfFItPBEb4RP+OTbfkQU6xzv9cI1zeYrKn3QiGdlcV83bQ+QIyqd946HWH2XQ8h8IwPTpWv/ltjuqIqpPefBNRD46GACPth65esaZw6ALYRsR33xLVrFpdA3DK0eanegxoGQfrBrjHEjjqOHiwMkeylSh9+qM+KMuRL1w6gTND11TUL32trnUtrePfazfL8nP/QBhikL0f69ewemIgHUsZ7yKKxXpNoejLc+xiHDheMEv5VpYS4fnvd/4ft35LQ5gTq9L+DWu9yYkBntfLxn4BamHjeR+xzWH4RV34A/U+GIxoUQ42xdg8aoHRTwRjENhc8q1Absd8UrVrGin/RUKqNyXaj6WLT24ciGq5017V2DvhSIeCdbPBOILwRd1wEmdQ+agra5MQs48cJR2N5QlIzqKGUt0uV3P93s6HWORDbdyLDDYajrPEIFi1NpcCeArhISBZwFvV76dOEEaBpOEet1ohdwpknuQIWGnf42E8GjTKE2NOlF6nlenybJ1vXKbRc3qchiMsilfWz8mkbC+Ldz9rU1HkpdtwPt9ZpaLePFr+hE7ya3nya3Xvcr3WhSyxOtOFjT1YGk+1RTH0sZm4vRkC0dp9eFG17WGoNCp6dKQhkS8RAB8U9Qv9dIG/Vf6qQNicGTJOP3tZFCiLd5jyvuUbLfWX+afcRnB815Y+9LvuliucW9vt22G99ff3buA62q5uTjY+9acg1dsty8vZy6OBXoL+ghRRrTbGBurh2PklfhMi3dhpPf8kce9NAjO5BtqUJkrqfbejD9yFMcraBuKLa5TodYliUv7oX76rxT7Fv6OX5AtPQA5HbP9MNhDLjo4qaR1emVDenwmRuvHRGDZ4lBDR0+jkAqISS1/x5Wq+2uSdZGVHNCUxqVvAS4SB7EpT54DAH3WDH+Ny/ULdwpvg1GdS1orygduGgQs3/TmeOQ2tx2PkxGcNHZbZdlvNk1q++n0xms/rdwyOu4iV7H33GCJC1inmUkC2tiHFK6OhnkQXH2yvFwoKm1asafBsHtD2emj8JZEtUqX6NsU7Y62C6VVb47MNT8Gg99H4Z8OaVNI4V9fovuGIU420ub5MZwCSNOMFq7e9MbM0jDH9CYqRg4qUiwHsxfLfQYjsDLzN/mdvbmLGiPKHFTl4wub1tUIErhSNGdO7Y1X/8g6bawRc/unIMZIdlkI7rZGNrfMVuQoQPRvzOZcSv9M+DTuTvre3Oai5BQAXyDGNcMZSAV39IPE87CM2j05S9GiaIRjjf4A1BLAwQUAAAACAAAACEA60hXFsAHAACSFgAAJgAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvY2VydGlmaWNhdGVzLnB5lVhtb+M2Ev7uX8HTl5UKV+v00C3gwkWDNAssLhcvkhR3xTYQaImO1ciij6Q38bn5750ZkhIpeV/qBbImORzODJ+ZeejJBD9rJbesKNZ7s1eiKFi93UllGG9babipZasnEze34XrT1Cs/lNp/05u9qZtuJMtHYbqR7hZMvRX2vFI2jShJe85XpT/0gjcNXzViyv7Nd7u6fbDSFTe8bLjWQnvJbspK7LhBy/zqexg6z/JSKFOv65IbUaBYd9b5lF1c3ty9e/vu4vzucsr+dfkbzPTS0eBSKammrBLwRzzzbd3CuhLrveaNO6iRD143fJ1MrpbnvxQ3y1+vf7llC3Y2w2D/3Nmdwqb/i3Zxp/Yim9AUe9/wUug5yDH4bOW+NaKaW29wZq+7IY0rsWbruhGpFs16ylq+FXOmjcrYtz/h/3Mrhh8l4HpbnCThHFWx17Ql+6Jdd41+D27NJ+6DCtHPOatbM7Hq/7cXGiZWBwOXtGCrJKGFEm5YtIOFyQQtN/xRFPKjUOnO+u38B0fk05ytG8nNlH0zBRcVqZayAQVveaMFeRhcD/uTXctWzHv7MC543tFGpVCCV+6g3EXW+8/WUtE3cIelJzBxnr3YeNcP4CQodYmQ6w3/7vs36Sr5fZbkf8i6TenY/CNvIBxplmX5RjzbbWn2YX725t4aJxtAEihyBuFt5E+12RRoRrpOjuECzr18e7RqXpKMVNTraHOtC33YNnX7mGaQu1W0iL67pcWC8JNaC0h1Nh+iBENJczavc7U1Sgi3Z8rqh1ZCqRCYEtoBpfcq3z5WtUq3shKLmfxhNrOLRh36c3zAp4gPA/jAyNvQ1UZsIXK9LH6KJwXzzgB3bd3erBMNUh1i69K0MxtQ1YvulIQ6swWxJMFYEsaYAGiFWnInluJeBka7jHc6e3V4G1Y0NlzxGjQO6whcsNkIditKCPgrzY5ur79b8VyKnRlt61WfupfeGDqURnjpn0FZPoZZ3oonZwVuzvctAWdbaw3luJCPwX2TgENdYWSEqV5ACTokDY7ycFEMduDVh2bsuIJLzR8auTqdCN8kATog8KjjHwuHvjj8cZxAIJsEMA8u2pUkQkERzA9KE5WdoNCMkR1DcFjiptQCc/yTZq6wLaDPRgEQz7U2WDw+hwXGNRMxKCAUn1J1ApTdDPSqNCFVyZQlgf0whPjTysuPDAEbOge3BkdAQ+EH7WEL2ROZE8pjTUp91s0XJ7MsCE42sPnzVp7Oph/ROhBsHxiintXQTgDFpUBnFLigIWBM4iDJHAK0UB9FldJ/au47H907dTDXUqn0PGMrAHqT395eXdiJFIfvb5Z3y4vlVXF3dVtcXL27vL7Lwl15uRHlY7GR2lDXcT0tEoHT6/WhwCrqDsG+VFwvry/HoCPvLOvKIQjIdEBPawlWmiZn3/2Qz+DfGQTLepZj+84sHOXeLL7PEFAAnbqN405TObTwCqiZC0vuun0WSdZrr9v1fN+GYL8S5ce0EW0aS2QZJm48Fx8fZKtnFJHTPlxPiu8KG4GUjiR/tCiB035So13OH4TZCaEQU+mqbrk6FFCatrbQYdH3J7tUXN4OqnFgoAUR5l5RjYjNCEVuYy/paVnAQTwwHYGB3m0ZYKhsBAinGKWp+RckmEYV5S2022tp3gIXqoYOfblrIQXC7DnSGVSYEyBSSIQ79hDH60TF+tru2B3BSnqWsJVg6Nac2fKUA621dSqywQXOcoc+ch1xcKQ0LOqWVetS1TsjkaBJncsdAHdHG2G0LP5zs7y++g0YJ40ubi7P7/zg8r8XV1M2k2886yGQwtK6Ii29aihiT6vEohSM5wFvsOPcmt1xnInj4u/aX7XwTwTyr6jb2hRF2ivA18AkyOCQXHfzXD/OuwfXhw+u0t1PbVDumUvMqt9BtLzfAaLE0VG0q9zBuRzAHMpb4SmFutujGyF2dlNwD6EneeF7px2B3f4rGOS/0mkd1ZkykqJ1WhlodNQQAGT2O7DN/oXAe5eit9+9e12A+g7bvS69kU9tARVMQ7GlqOEsEUXIZeSX9q5+hra0A6WH7uZCnoG7ho+a4Pn2KA6dandUEATg9a9fs38C6iZRNQ5dxW5HTgCs45UPs3ssw3DEgDzF+0mie/ym4dVQ2YrsyUYPz/jIs/sewEiS3AtWU87TG5YiN+BbsWVRiP1SVAZpoqNgp8A0MPbrydYpM4AtWQdeHGtKeicbf8m+A0NGut84LO58/pHLVV0aO22TMUBCd7ED3A3QMWB89hKOLz1l4PQCXvS9KgxPFrzUoD30z+guBV0nz4KnnJ1BYug89G+5/tTG0mKvDD0IFdAYX4J4qN9NHtMKgNSa/TLkvA1ly/huTuemG4/5Zd2u5ZheJpbqWu5U82ZBWkL+auchN9pKj1ehbJui4odRTjT08OgQInlFzPMrMTJOCxddMsDhjbRk0bu7wAgr3j6INPiFakC3PxnX3vwT4aZSm57ls5gZftmuzxIBeJHGLw9NttnuxA7ARVYHdnxFdPOV/RUGT8nwNd3XWrklXtgX2nH8utRyKf2VT/ljtOkLT6UpmYlAYYDI4yfB4n8KiH9cwIfTaIt/PYUV7W/8CtE9l6xpY4oH8Ye0hmj5eI47mU+pPrr06+PJHnD6hynid5O/AFBLAwQUAAAACAAAACEAEZ47FPgBAAB/BAAAIgAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvZGVhZGxpbmUucHmVVE1vnDAQvfMrRjmBSlb0itqoUbSpVt30sN3baoUMDMSKsVe20WbV9r93bGNIkx5SLsae957ffECSdFoNUFXdaEeNVQV8OCltgUmpLLNcSZMk05nhvWQi7iwfMLAbJQQ2HrtidRMl7pgQrBaYw8aiZlbpCJcWn63gdUROJwOTrMcJ5eRjfFBkRkneADPQCNU8TZjLCU0E3Ws24J5OkhBcCdXH2DepznKtNVlIkkYwY2Cv1FbJPl1CWZkAPSeKEurLK1MtdiD4wG1qkEKtKaETitkMrm/mBA/flcRjSXSn5Cgo27SS41CjLoFLm0PVOaPl4hd+gaN5IfcSbLhHM25wdtpdURWgJQSwji6En9FJ/xvMVRYurbFnMqelUxrhcyhXmuVT91ZhSafdj83X2+3uIXc+M89XI0mTS6JGBlruuqEjabPfPKx31W59uyXZ4CGQeQcFfAoatEZ/c0LvUvTsoGf1ZSFfOIrW7zpOJHH5T90ie4P/dy1C7RY0ZeU9Lfe9+86BPafFqig+TmnBNaRTR+jV9yrLqHN+vM7cPnL5ar5yGsjR4Lxz/S/nb+twOJJfpcTRj497c9M3DeAoLRfUSOdvNX9EdPWH2BoPOz9ygRCHK83Kl5m/4d4E2b+LoZF+HxLumTA4BzzVCMRT6nMIFZ2gez1i8gdQSwMEFAAAAAgAAAAhAEL72QpIAwAApwYAACAAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2V2ZW50cy5weZ1U3W7bNhS+11MQQlCRtiynXVN0Wh3XSLW2QOp0cbobyxUY+SjhJlGGSNVNbQN7mj3YnmSHlBQnbm82AbZ0Pp6f7/zRcbKqLEiSZLWuK0gSIopVWWnCpSw116KUynFa7A9Vyu67gsZyyTVoUUBn18k+Mf/fStnq6buVkDed1kTeOU70BaQmI7IUqZ4rXfkGXjjO+cX0bTS7wpPnx8fH93IS/R5NDfr0JLG4k/z26eIqeoNQ5dJxOI/gUz2ViydjNvaM/NmL48XW87ZxHLAeIt72iG3jIzr++Erzm9N43WPxUdAb45FFR4giglquk8yis8voaobeqUPwqSBIy2IlcqBV5tL4esWVWpfVMlZ9RjctmR1zfaP6/u304jI6m8wisjXym4uryfk5879z5dK9n94If4x6XsPJa/jGD7N5lMr8c6y82H2y6P/3qPG6Hw6HxkM4fI1OFv2QUSM2AqPj0Wvm/tB0dnY5+TCYvZsMnp28iI8YjWf9sTGYo2msfmELU8EfR71mtFiezI8HP/NBttj89GyHkNFl2M93722DH5l01dki2+195O0DJ4epoydnCRlZC31b1jpRkFagFdXwVYcEB42Rwal5h45lKDJiIwcKeJXeWj0W2iPzZGVFVlxrqCQRknRzsVcwj7FB5q1eoOprpB4/7fV6yM46bIuBWyYt0JIEswTU7Iqlhm2b4s74JMeD3EI+UWVdpdAKBSjFb2CfiF0jTMVxHobYuManG9o1JJhCt5iBLNe0282g1ikLhCoxyYI3PNQK0pFbiDwXWLlSLhW2h7iWEPqzb5QbUgg0H4i0zBBqv3ZtjlwluZBAba5hQ/igB4pngPXb/Al36PEW7wiQsKSHLfzC8xoYMy0TSkiluUyhQf2mIJArIBawjUN/fiti7yyBQGgoFGU7G9gQw8DmaguWdbFS1FDxCUhl7kOuUiFGv3L0yrphyUFSYxaATMslULfW2eAl9tmtYJVzLAoyPCWPrq39tHwf8DDpNp3uGhwOycv/nbFJ5j7hRzNoeLT92Ye+XxEcwFLegEJJ2Eu6ZXPQtgfz3FXGDjt5NeocNPwyd2MO5mGLLnb//PU3oZu9xaAz2JGirICkt7ziKW6Twsv4X1BLAwQUAAAACAAAACEA3rZeWQwDAACpBgAAHwAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvZmlsZXMucHmlVGFv0zAQ/Z5fcconB7pQJjFQpSGNskkTo5u6DYS2KXKTy2pI7ch2aKuy/87ZTpp1Q0KIfEjiO/v5vbtnR1Gp1QKyrGxsozHLQCxqpS1wKZXlVihpoqiNzbmZV2LWDb8bJbt/Zbo/jQGy5tZN7vAuaBgSdl0Led/Fj+Q6CvG0UtvoJ6mW8lhrpaMou5ieTq6OPpwdwyGhp7la1KJCpuOb29X+673b1Vu8exknURTlFTcGPiJ9NRZ+PeuhklEE9NQ0h+YWWBIaLzIng5WqKlCPPM0BSL7AERirE9h7D4XI7Q0NBo7s3ShyjwOyeh0Q3fOTVw2t2Z1LhB06KeOFYe0m8MrjJ6nf3eLKsrix5d67OEm2cBqpHTKg+iCucqwtsPNLr2UAX1wq6AJuAN1fT0dzYfBJJcp4rGQp7j/zGkqqIGwcj4cRbPzihzgB34iJktgWKDDOCnGPxrIXYWhCmXxtSOooVCPMIcWtS1Iz5/tvDljQVCrdgoGQ0OFs6bq0M4xLGjIAFqwOwX56KizqQmiWgCihToXJnAqWJD1OTyRt6oJbZA41dTpTlLkqaDq8hFl8O4zp65O+DbO1RdPnAum2CS3gHFdtHZLH9smpviit4NUTE/3Ade+hvk7PXUM1661Bq3acwU0uRMun9cAJqZ4oe6IaGTr7t7ZfIpG0Dho29KKOCwMLYQydw52m/9Fo11K4whEovR8fpH/ZcNGQN2boS8Zn5L2jy/HpKTiNzxhQd+nugf7cp2VTVQtu8znzBfuP/WstpH1EYCnsXDUWTM1zNHTrFdsQB4nLSkgEbkFYOmKy2DVGOJ3BC0tN9syWc1UFz3UucAp7GziNnQ/QXXVcr6n93odu38w5lQSkm61vH9KNMuk92loULHlIiVTLokCTa1FbOiaHdAGnqkbJtrADFzrPvk7PJ2ff4FcYjafHR1fd4Gp6PRkPYKgOhsOA6Ci4XFl4rH6DAcS0q7tnSAnyRd+AME69fObEJk9TZdWYOevDDt+sZc66PNlZKtZeflv+dAjqipriq5lEvwFQSwMEFAAAAAgAAAAhANBB9dLTAwAALwkAACMAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2h0dHBfY2FsbC5weY1V247bNhB911cQeqK2irC5PBTCOu1m67YGNuuF7QQogkCgpZGthiZVksrGSPffM7zIkpVNUT/Y9GguZw7njKKoVvJAiqLuTKegKEhzaKUyhAkhDTONFDqKgm1vTJuVvAFhelMj+5OW5Sc42bXm/dE0B/BVSsk5lC5nxrZlX2phQDEjVUresrZtxK73Fga+GN5se8dgOTDBdqC8lznaiN7jWhy9uVMcA7OWKQ39Q7Tpljcmin6/Xty+W83XZEbocj1XyhYfdZf9udncz7+U0FqwKXnPeAfOLYmi2+XdH/P1BmNfviBXV+TFZYSfkjOtSfFOmIbTRmYr9rBYvmEakhyfEvxUUCPPjWhMUVANvE4dZ3lgLvM/KelsipzUXDKTkGevyZ0UkLsU9mMjnW/qj84dwXiT+zfUU8AqtuXg6rlkWyn5kEwB3rogG9XBeVAjjAwgt11dg8otty4DPnoCTabB2JuWnaEcakMHcEkyrTdEKSg/F66YL5MMMDSIinEeUFTMsJxsjwb0f5Hy/2CM3X0Rm35U+8A+Qd0E3lJyURxkBTmR279xfj0LMnvjEEO1Qr6QoGmT33n4SxiKlFzq0c2cd9TiOOHgWD/Xx3dT4U52tnxCDaiOSuMg+IF45nSXHSTKWIqmpL77pj55Xs3I5Qg0a1ApG0+dG/Xo7MJcDNb6dSJCC5AJ/WDbpC7kAGYvKxxrg6JCzYXT3nGg817kH5wVvz7iiMnqGC6X/OuISPuSoeW0F39uV0u2Xt/e+P/BP3Kc9Jvkw1TLK9Atbh346AlzOB1PKRKtjKVtShf5qYeQnjYHxYPncS81YnJrZeZTZNYk2AGIVCSOQ+LMuaCFvnr10rLvrbrcA3rOZiS2UHVMgCP9P1/67HY0g6RxMZQoSAMFYhF+e1I6lE9SEuZ9FuD6FEYdR/IIyrC/skVR+MSL+/vVcrMsNjf3aV8Mz8Xd8rf57fVfKXk+SObH0Icy41JnIpzqb9QjDfdqObI3G5rFsWIdN0V4SpMke1CsLTxK2u8/9RlU0RM/s4ehyMAXlpkOxM1A5ojLJ2KzgDNs9tGWfdJbwT8daEO9CFJSx1/DHDCzf/wl/EEfdXyMB1Kdwc/A4O51kZKvFxdBPCmJB+BxTmK3QuLHAcqxAV6NAe3AqDD8YQXUjcCNN50Ov4ySsHIe9hKXn9d1Tn6kppRwKXbYbm5fCkhSeDX6F41V80huthd08Tkz+46hIRqV9vy0nTgIal0T8vqUfbKkhrcxjY2Uzi0+JQgFMM/O7Keh404WopSHloMBu56p5/osOhmvQPs8+gZQSwMEFAAAAAgAAAAhAEW4NXjmCQAAyR0AACIAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2t1YmVfYXBpLnB5vVlbb9vGEn7XryAWOBHZMpSTpgeoACV1Y6UxktqGpPRFEIg1tbI2obgsd2nH4VF/e2f2wosudoIGhw8WuRzOfb6ZXfd6q0JsvDhelaosWBx7fJOLQnk0y4SiiotM9np2ba1UHiUpZ5lySx+lyNy9kO5OytTdKr5h7r4s0pRfRzktJDNyE5GmLNFSInqdOOHnihVUiSL0/qB5zrMbR50p9lkBD0doVzY0ozesMFRLqmiSUimZdGT1UugVLE9pYsXnVK1b3K7g0bxQ9yjVrZ9m9z2zHqEL4oSmqXv35vT8/YfJeBqCx+QdK9gy9O7WIrUSolTUbN5l4i4bF4Uoer3Z5bvxRXx2PvFGWqxPBre0GBRlNpAsKZiSg0/lNSsyppiMuIDV4pYnjCaJKDNFgh5c2iTvHdBprn4jIBj2PLhyeF/TvRbZKuWJ8usPDlHN1oVQKmXLh8nOs1ua8keILoR6A9oepXp/efH7eDqLJ+PT6eUFeOLFyS//hfV35xdn06G3BGXnPFMhhoPNayaLBZBWL05eDGsJIX46rE2Ex+fPh05JfIKXtWXbluir0w/TMbD76SQ66fXinJaQNla0VJCAq1RQpQXiZ71f61TyIb5fWDaaFSULWqEY9uyFhkLGDz3gox8yumEyh+RrlpT4xLJ4yYuhST69BhUjSjU0okHyz6gavlmylXfH1ZpnvmTpKvQgVUS2lJY08J6+dCp49oJMKovMZb39zEoY2c+Dhnur6i0tUKz4TbyhudZay2i8A38WLWkrjMVw5z1YgKwiXTY++X08I+BWYhgDXzmoGiFbEkQ3TPlkwxRFXwNttbVrLe3M8q6ZWn5jjeNhTcFqP2QElPeDRuD7g0Ygw4PqPqKXtYPt6hV6t6yQYJ59atk7dEhY+9X7H2R/xhahl9Jrlj5AYX/BBPzRxuPNsElTvJI1zW6QqGqMGcJD2+nGK35rKQg9YuS7l+bJEwU6At4WTIqySNifxjQgs0Zut7XstmuvTmev31rnhlYrYAO2QWVroYMNK27YUyBI1j9iAyKtDL7D1bhJKOtjrD3r1QNF4/rNvBv0xX4hGU21EL+VwjqjV5ylyynDhiaKkXNihKL/89NZhb9bUsvf0zkXS1d0LqLdQvqeqqMwrbQWVStdxdLe2jgGhzW2bIy2nzjWixZ9t+bJ+l/5GcMOSbgiFbLdvtKCRs+e7KTR6OSJRbGpETOqnLzoZLV9UmlNtqTmq4r7Yf2AFwKp9Ynr3O26DnWN7CSeTrbaMu9H871VJPCotENAVxJefGVfRRIqp5TeS+w5J/uEOmCUS2Z1K9gKWtLSXxHtCc+4hbhxI9hjsILKSzmUO8+OaoMXu4UxDjyNNsGUQiH58LPgIDGor+nnBFsxWSBzn5yenY3PQBXyx+XZ+ZtzuA8Oy8LrHqvDcRHXHyHLyGLeYM3isJbpnujRyCPjyeRyQo4LMx5sJqOu9wDWDMu+0aO/0CDeT8SS9SHjGx+wzwnLlef/0Ix574X4VOaabejNQCUz2GDwGd51lXpUETTK1x8GURwjRsQxaODp6RFTsCm6RwFC11jKpXocDOZcsU3b+zpvcBFDq1MPxMXGP9KBwaKjTP323+pkO+4hqiPDA7ri1ePQZZszmoVoN1881pmxOKHgUuCldjvHw1NDB2S7yjqmEqd62wZaWAqjI998N2E54qNUkN23Ii03THM/JJZlKYU26sY8JHPAzb+0lLCjwoExQeYs0SOCw2Zpn/4qmVTmQUI8YGsG98h1u32k6R/XX/8i7n3zRFAwnQ9u2BJ7s51NXTeC0bTcN789KdkWRQauegYm4QYEOoK+jdy8Tf5GePz7BDKxXhropWctlKESYJ4ugee8IiIHZxHY9SmkQ1nwbDoS0brho1jO3di1mOubxXaBKK3vsYQ7JACjgELzxfFueCQYUGaDCln1MX/6CwzA/AerL4y6Vlu6XB5XVv9uFwdaaTdgO5hrN28P4mq9pYVoWRA9iJzsVhM1CaAjXXJzh7Ekx4J9LZb3BzYDMBfnvBlpwVOgx/3g9hn6AbEdF8coluuRoTtTozNNGOFNvS3EIsEw1AutYoHQorodH6Bqc7IE1FPsMjcTutEtL/SEwt3UXhH4GH7hb4vnw0lwOZ11c2A7YI09KPvQcLQXxnrX/V0CaZQzgQSPrutYtvZQJmKmN9k9T2gOijJVx3tf8UOAW8+Ka6pCfYpkRlMjeutVKBbPs5R2td9/1Q/mJ7pK9I4LoobaeFyaZ12GeuBalptc+vgyiFiGg4cffNusanRwwyrqVlsZ/h/nUuOaY8Oorv3ukKkPx3z7wV66uDnrq8epChX4ukGqZTPsXyEoPAOjM8BkrWaowx98rUC1ZtZsDG8mbMaRvRFDMzcp/OvOeWWd1nVUH05tjPLQu76H7mA39d3MfnjT1Tq+jd7OZlcTQBnAB9ZKdH3+BfGyB2F6fNLxLos09E6iE+Coj4+ijQAfiownrbwFxxoGL0edDDzk0uac8SvqyXj79Orcw2NQ8PgaU1p+AlTBsZVasWKFHOBO7wE9SQ6p5u0kt7ZGpozlvqZolSEezoEzjAfqozpvAO0ZH3RTp8sYI9ryArjKoIRz3HZQxTeFKFGAWgfbQQ3wAKw7iD/QLmjtW9cgAdqMhvXTEtxU8C8atgDOV+Q3RgtwR6X1Qdghr006PMWdCZDY7GhAX0PJHojo8FpRDkzcLvept6GffYh9aFwYhK5RmGT2g6MIY/Z85k0LxB12mGTHeqoPvDQP71im1iec4y407KEY7BFfPP8FFpceqbuWqfrMCOzoSVdQI+Biy8Q6wmweJgzg+OkpUqB/SRfkbKHMXayx/+7WB0yFG575nSNne7Dsa8mBNgDvIi6pTDiHj1B3t7bkNxz8bPrHM6jCXYzRJ+Za344fwsZZQQu60KVe1aHcVvHd+t7BcmejUMcZbdQRkDKNptP3r826RaLh3u4EqBIoEMViYEPLVNWcErriKRths9+vrYTCZ4Cj2ivOr6hmoSRmr08wPeSQWH+YCaGHqvIMT9H87kG7Hu/Cg8fq7RNzN/SthVQ4JRZIIyR051teiGxO3n34bTy5GM/G03g6nvx5/nocv8UhCSbbR8iuLicze77h4gUyISDGkMGgWvXnFQreLvpodX/Yx0TFFWOjfjesUCus8tpAPGb1m/8lDdrTZAedQq+mql0RWK+1wKnZ98DvsK0xzrtyAGOTxCHX4ClgdTssnX2uiw5+h184WTub9IPHBbuy2/83jP4qhYJdVEiijwKqCg8K2f12VJltBtENAVbsRk6fZoDXAG2MwEgfBgBmBbX5mPgakmj6CPRoxXp7I5o7S8DD/9akY3nqMPjd/3UFwbwPcZIwBeCmqvdtZ017kgnp/QNQSwMEFAAAAAgAAAAhAMidEjqzAgAAVwUAAB0AAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2xvZy5weX1UTW/bMAy9+1cIOlmF56A7BsiAds1hWJEWWfdRFIOg2HSjTpYESV7bBfnvo2Q5CTZsPtgS9UTyPZIuis6ZnnDeDWFwwDmRvTUuEKG1CSJIo31RZNuTN3paGz+t/KsfnTRGB3gJSm4mJ36w1oHP560IEGQP0+m0r0h8/zIaRpwVYXvi5Ba3RfF5tfx2u3x/t7wiC0IHDS8WmgAtLQr+6e5idXWxvuLXHy7XF+t7RMRLpfE1EpMKabHaCgc6INp0XCg1J61swoMPriL4+o53dvsCnxY6osxjqeAnICoDwOZlj3TEI+Td2VknQbV+TszmCfNh5M07skIm86Ig+GjzjI4nojVuy4lrPYSG1dKbzrhehGT3yGlBe6mU9IBytp6y5OdZhu1BzfLm09I5g+G/CDVAWrN5wsXHOqlDGWtVt0Nvfbmj0Tedx2wqQhMx3KVvpJAVwaPIk84TXdxlqmjIqyPfPatIFHaBxa99aM0Q0KAGv13cuQEY6tgo4T35iDF1yrBcvjRgY0PlXC2eZ72fjWt9CRE2J5fCwxEbBUWps54OsEt1NIxoRmRHpJfaB6EbGI0VKY9hK5LVYoyA8kCOrZNd5Bz+tP8/EatEExvX4Sc2JK1IuoUNl2wb0fzgfKzdFoXKSOmxCCF3yFQwLXqYWjbB6rDhnUNr3fHGtFA3JrVxBLLDNWQeDdhCXGy8UUOAkuHctuTvgYhBpR7x4yD4Y/wDH0yioxG3S8D42ldESQ1kd0gsbrXZ08P1SYMDAoUMp9Xq6O44vXt09WpzpRjKFaNwvt+lDNDtWA0vXrnwyNr5wK0zTex77DI7hDR6UfNZtM/OZ107O6enk1eMNcp9/UC9GVwDNM44xTbWgf57qE4GCX8f7WDfxt+IsaBz+Crab/jX9c3q+h7H4DgBdaqRKRkrfgNQSwMEFAAAAAgAAAAhAPsoVZAlAwAAXAgAAB4AAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2xvb3AucHl9VG1r2zAQ/u5fofmT3LmmG2wfzDLoshRGu3R03VgpxSjOJdViS0GSSQv78Tu9+DXdRCDW6V6f5+6iaKNkTYpi05hGQVEQXu+lMoQJIQ0zXAodRUFmeA1ev5RVBaV7zdiqbI3mrKrYqoLIa2WV3LZPP5aLX98W89vF55RcCnkQC6WkSgmqpOQg1VoHmxqM4qVu7b76axR9Wd4ubn6eX5EZeZedRdHV9fVlMRC+scKbxfe75Rxv78/s9dP5/LK4vrjoBFFUVkxrspTmDgztE0nyiODZ42OndNMIASqP2mMV1rBBsLjgpiiohmqTEsFqyIk2WIw2sM87FO6zLEuJXP1GpB5SokA/izInm0oygxn5XC0CYgvaFHvWaOif29wTcvoR8xXgM7THxs1s2NR/2rDh0wcJl5FndBlMnHarONIZRyg0gMhDAWhuk5horBvr13+3USzQYy2wCONLHPcgKtmIdUAwUJ63ZGOO3DSu+drwKTlhatvUIIxuZQNkOn7s4Zvensxmg2Kwq9eui7NaYntLwUuakA99MT3G9ijAmRAvgGJrbiN0z22VzBio94YOqOlzTyYkSgMU/CQEFCYaHaw1F/SYVTRjT7Qdg3Rkc0LeJolFw2cGFcqOyfEUHoHymtChr7GXQaslPaWuGM+o0w1DMWV3QlubTVBDtyVuAzrocfRLWoy4NmwHM3dFcJky+sDNI+3XS5IMG8En/Wo27MQxybiAaOzk8aTKmIuNjNPhuPlX/MW4snaasC3jIk5GDsc97/6xTAtQ1xn/WxP/6HOEMvdgGfU8WAXoik7bC55K2BuycH92CJgmk8p9a/vF6xvQmwa5nVSX8g7Q/2DDHY9qJeVuUMw9luBX2B9HMl4ni220uHH3M26G9k7toQMkuAnrZzryHhHZmFLWVsevbOrJspn5qg6PvAJyq4YDvoItEza8MLBOu+mdDkLqwqUWkaNOdSvMxuobYESOC+38o2ObDe0VX+JoryRCUI8dhM7v/HjKgiqmN4KzswyQvLxgOi1qwbft7KrWFZKd0BAJpX708cPuGNwck2DklNCjvXHqgU1wDP8CUEsDBBQAAAAIAAAAIQB9N2c0EQgAAOsWAAAhAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9tZXRyaWNzLnB5nVhbb9s2FH73ryC0h0ibqmZdFwzeMqAr0rVA1xqt0W1wA4GRKJuNTGoknTbz/N93Di+6Wemy+iGxeTnnOxd+55CzWaXkluR5tTM7xfKc8G0jlSFUCGmo4VLo2cyPaVlcMzP8pZm6Yaodu9Xhq9koRksu1u0A3zKnrZB1zQorO6NXRVD5lNY1vapZSn6jTYM77eqNMU3m1ISVv1DNni+Xizfsrx3T5jkVZc1USpZBJ06+dcisDHOL8sL2hZJGAoiZm8xq2U7B15TsBPvUAEBWzmazoqZakwVds/nMfgh8SlaBz7jgJs9jzeoqJY1iFf80J9qohDz4mbySAnYQ/8E1We7WkHO/eDRb0S2vOdNzUvLCrEBQSmqu7bfLS9i1P3TaaVl6xYJumVWbkmsuSv91y6gAk/0v8CurQbB3rJONYlNyQ+sd7K9qSU0PeLAUP9WurkF9Fe37Zhz2qPkQtctqLpiGdUNrIHQGANNdbWIUlJJVFX1Fnl+8XJA9DhzI3oM9RCnBueWfi4t2Dm06RJdJq4YLzUsGeqI0yj5ILuLqZH/Nbg/n0T5nuqANK2PDPpnkEJ2QSioCkynBEdjrXZFxw7Y6TpIh+gz8w0QZg6lW/X6/d+oOB4DiXJV9+z0gJbwKSEAcI2HHcFXSBczQa+YjJs2GqbnNqb7HW3cDZOcp51EAbXf0fOrRd/l1nEXHfrfSVvNHl0kGvkAz3cij+WUfJ8xZnBYa5EgPmWJAEoJEwe/RHiUc3ovIgm7hjpBYjwDcdpGNAy4GvTN7lvpx686Q1d5TjLOZYk1NCxZH799DvsBf+J+0oyfRSUpOYOgk6a0UbqXAgMwWby6evfgDE0hLnUMQhMmjWf52ebF4i6fMaowUK6QoeM1yvSsKpnU0J3G0prs1Q2G/bxjGBGiOAUzWnGjILG2I2oH5uIGVrMyiJHXScC4IypEJtaHbJteopDwWLVq5TuqExA5fRXkN3A1ygbFrK6uQO2GYQmnPYJaViEsTWbVyraBDy2+/MaN4oT9PcV9vpQKqCDy9WmEGA4Vg/l7eSXq4CdyK/0YzNVQQmGkrRfYSBuJktArRDjix+2ZJy1GjY8H9weYY/sAcczE9jAEBp8JhFEB6Sv7NBBwUS7FIcWHgCIUCj5bIbvsIPIwRzLYSSqQUvIiTsQobywFos2vAY2PUPULHeKrA6Wizp26fNHNyJSUcYg/e/QQRzyiwzx28/ZGbTc/VI7ZwKaVTm2GAymdRS+DW7+3Zndy7wjVoiAc5QUfB2a3YduAfssftB2RSP+iodLTugV83EB7QtgjCQLaG4OFgSk4T8g2JIUYB3tAIUBt8Oxi3xYDasutE22Djn7hHk6gPUrbHlD6L5vf0v6c0a5tNWgfaQ+pY1IZhNUFHl6EKoCU9K3s5FXzYoRxm/DG1D33fSbIJfdxwDLuMfisB4cWEnKpvn3UL2GLFEK5HbDJ1wrJGNjHicSQ0DDAm0+e3r3Arhtjb4U3ozC6YMrziBTXB+Cu2hrLvjUwJVFE90TwFZXY1VpqW03sScZbiKHgL5ZCKK+B66RY2FLzkCRuEumVmA27Zsu0VVB7bEuus679ARquqgMIrjPYAjIT4VjvNjiDcIXVuFzKqsH5bdAiLg0ALC+Th/NMnPe3Wry5Nop4GyF+qzETJ865MiWXW2Pk1Sf5THrTmXN1OCgSYQRz6M+kdVzfqQlhL6cgVvRV9EXf2SsIKxbU00asJvV695jchf1AuF/2UQSL/n6QxVgUcueXulAdYLXEn5Cev9H49XgM1HazB0h67Tim5H7ZQeFMSY8/ekkPSVeLpvjVsdgToTz9QEdzHWBn3WdAe17Z1P5YS8Gd4O3JYBlBSqN4oKZpbZQevLbnLjiEtJB0pe/a505wRiLa363Ac60a9sKVTYrutgWiUiKKTMW1bfTaqSdvSuftvPHEnTuY+0UGewobUduq3WKLtnT578ix/8epieWZrpBvaUJ2XO2g2DC2uc97cnEHauXI92NMlmbuy51fcH7wpfkT5aOsYyBGSifPnV0Atw2+ygYx2Iy8Wizevl6/zF4t3ZylpB9+d5e/OXr96+Sd2Bh3N9F4xsuVT76HsCPyQl/y0i25/xD4iAK3YW0U0nPNGrr697Jy0sU8XOVNKKs8Qyj1qzIm8+sAKqDGOy8P2MD7lTisGw3ir4YpXQPdeyThBhT2Hcw1Ea6iAi5Fdn5KLTwVr8DkmIQDH9hLHi55KIdyjzQUOjJK+lus4sivxzhGsryIq9Eem8O2FdobtuwcWJz2xN2Wft0tW1zoObzRtrv4Xb2VZ9oWMa3fO2pSFU+/uQg5JSjCmcziWBvtyCtGilcH7eydw4oz1blLOLP9IFU+/XfXciUBKmf96sRwfm3H3irll6zGcl+ihhx3d1fK4UMSPTk+Rh+xaTxnjtulY9obR2mzuIdo28164D0LnMk8Y359+l2LhvXez5sU/Pn3s9g1cFWbDxYmanfbRGj4mHPvwSpZIevZVgYlClmx8z3GnV5Q5nLxGQt8cOwV3LQM/lYAlgsNi4Ag8WN429kqPKh42NeXiRwLJoeEUnZ9mp9njH0mxoQo47Hxnqgc/RPcV/JKJNQTEPuLFNXT4aEuSTGzvdusp6z5WcKfIPiooZU7G0LtwrnNotDRtu38oU1tqfMf/NVXrKUYa1kK4GM6cQvuIex5KUxxF7nQlaTgeDmH3IuBOVgw9JNzrznWPnHMAwm7w1bekDHqh86WCaprZdtMb2t5p7EPwv1BLAwQUAAAACAAAACEATYIIVw4DAAAWCAAAIAAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvb3V0cHV0LnB5nVVRa9swEH73rxB+srfUtH0YJbSFbYRRKO2g3VMajGyfG62KZCR5acjy36eT7NhOnA2mFyfy3Xd33313DoJSyRVJ07I2tYI0JWxVSWUIFUIaapgUOgiau59aiva31N4zl5xD7uwSmuWt+1fKOc04tEbCwLvhLGvf67qqFGiL/f3zj6cZuSHnyWUQ3D8+fJs9Paf3dw94d0Gur8nleWBPzqnW5J4J0NPAHWJPAaXNnQlm0jTSwMsJMfQNpvv487k2ajEhD1LAIiZnt+7X1DnjQZ8kRR8bDh8Hb2yOxr7JwrALWAIUTbCCGjol2caA7oHvMT6sl5LDZIgV9f59dAhxoivOTJSFLyKM996sJBxEzzwmt6TPUFcGnrFY8+MMLBlYTetVSkW4ZZUw4RGGoN7PVhWhUdxjHe88CfjmmIQWwajNGCRy7TCTAnJZQBTWpjy7CickVFBxmkMYd1TAew6VITP3sFojVBNQSqoDaLqJUKRJUa8qHW1DDr+Ah1MSOmME17JWFtteydpUtcG7lRUifcXLMqSeDVmSLZLvqt754gjThEttpmRrNhVEDjNO0lTQlZ2cXbiLewSB8CIZ04XtbNeQEXacwho1tNJ/tgPUKP8/pD9xM8hEbcdnaGG14cwyKfnpCRnIaA/VzEwP/MBtCbyYYgDy28FaB3x0FTgZ9GVkbccYc025cY9EWRtWReGLGg5LFxI7ZdeXD0lFcZi3a+uk5xA7q27a/N31X6atF+zjjdXNi9gi6C4cWCmwW1UMSSl5rZdRPMJUU6AbfCzU1xkT4BoOePMg/9TXIRljNbjW9us+VWfbuwATwFE72TFcagRZ8ZxYHScgTk2581gzs9x/FKLHp5mbrS7d9ZJx8Ot2kF4TCR9zqZO1YgaiC7+YYzJdNNkWijLbWzf7dgAKlps5E2biPyiLw/xxKZaFl6TGzdh4JhZ9paNeXmiZooWi4hWiq3iY3tHy6+Vs01VAiwgDuQ/dxach9c3S+8Jl/sbE693j7Hjj4ckszNvg1vYfO35M17i5K9MvHcdb8AdQSwMEFAAAAAgAAAAhAJmoTr7UAQAAngMAACEAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL3Byb2Nlc3MucHmVkmFr2zAQhr/rVxz+ZIObdPu2QAehC9vYSEMb2JgxRrbORFSxhCTTlLH/vpMiO9sohYmQRKdXeu69O8Z6q4/QNP3oR4tNA/JotPXAh0F77qUeHGMppt1Z3WmlsItnC95205VbrhRvFZbw2aPlXttJPng8eSXbSelGYyy69Jzh/vDH4Y62jD3s1/tNCbv1/Wa7L4G29/vNB7iB6xLe0OcdY+yLVIoiE7eq5OBLoK+6hK0esCaNwB4cDiI3UqwgCobx2KKNmwKu3kfpijGg9ST9Yc4u31nd0e9XrR9Hs7FW22IVZWFpt3gkfnh3erKYeFS4Rvd5r5UIoOAokpR0vnLe1glnkYo+QBLCErJwNSsWFrloQtFy+m+49TJUO8+KrKje1gtnlKSjhJOuEaSfHUZUq7VKFG+fL2knZEgp77OlIYvLn3Tz1/K/0NV1TSjIsx9ZCdn3rIgAPHVoPNw9xGK9DE1Mh6onGp6oJG620o5Wosijg2mIKj8aau7c21A8ltp1kAphb0e8sP5yG1ZsUDA3OhoWatsTl56C+RXNEW2/be8+rbcfi/lScnFLj4s0Av/4uXiaQ7IPILihAX1V9yxRiXNOKZVzao3XDRXDd1pgfg4V7DdQSwMEFAAAAAgAAAAhAJRuftRTAQAA6wIAACIAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL3Byb2dyZXNzLnB5fVI9a8MwEN31K66ebHBMpg6GBErI0CVk6FJCMIpySkRkyUgKHUr/e8+WHdul7S0638e793zHmHS2hqqS93B3WFWg6sa6ANwYG3hQ1njG+lhQNcZ6YbVG0WULfhJD04ZrzU8aWawqtL0MKXIfQdsM0Z0N7xgY27+8vW53my2s4Hm5LJaMTGjuPeydvTj0vqQIkJ1REltlVKiq1KOWOQhtxa18DD8cjjlIbXk4ElzLuagtibFGiQwWaxpqsOzAWmsxiqrDoPLu/ZFzyL01ef/llRFIlUmSQ8d0YFXzM3aMJkN+Reqax74ProLvpcSCEnxwUxQ2AikJpGWGN2oZJw0sJ+rSbArSU3la/QNFO0sTZaQlqYmjlStzad2WcXRj1yo+2V9qozOdPqMFixnpNQzXMGfjuPLYX0wqk3BF6DnBvTnzgLSBG3r6PdAMRwOfcfZXkrFvUEsDBBQAAAAIAAAAIQBMeMNVDgIAAPsDAAAgAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS92b2x1bWUucHl1U8Fu2zAMvesrOJ3sLg2SdBjQDGkwDF0ORTdgCwYMhmGoMZ0IcaxUkpt2hv99EiU3PWw+OO8xFPn4KDNWaXWAoqha22osCpCHo9IWRNMoK6xUjWEsxjSykD7etw9YiKMcsu8cH9H7VmulY1attkOCg69BdRyi35T9jZax4uvnL+vvP37CAjrO5zAdAd/738nFxZXD9xF/dHgV8bXD64inM0fupGMzRyb+RCQzT1aRXHmyjuTDpGeMlVgBNrXQW0z8UPM4yqYW8jAHY/UITqKxWBJJ4fLGqW5wzugB98gKnFVDFoX8o9EZ2hAVZo+lm803GFPlhN5pxs0RNzzPuEajWr1BE8hji8YSNlZpsUWeD72M/IMJVUzhZhFo6J3+s7nVL+c4KRjmJQ3DeCnl4PMGj/a8SCcd0IM3pYU0GDeXVLyjKj2UCg35sNXqBLTqjlT2YBV0oUn/KeRJayAO5p02BnbiCUHUtTr9UnV7wNvno2iMu31LSDpS0Kc8DXW9/yTHXaqEy6ZS3O31ic55FOyuvHqgSTW8/klqF3HyB3RJuKD8kRN/WgxehItB3j62Libty3n/Va2EnYflH4Td7NxqNY6rtq6JJpon2eTyepy/T5Nsf79a50u5TF33oVb69uLQmf/6a3dIOqAbDr/TPcjgdduUqJ2RquShZNh7UJhQ4Wyap3ABwxeWheAsz9lfUEsDBBQAAAAIAAAAIQCrSpHvJQIAADkFAAAfAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS93b3Jrcy5weY1UTWvcMBC9+1dMfSg29W7SHk2dSxNKCU0gaZpDCEaxx16xXmmRZPoR9r93JEuO1W6gOhhL8/Tm8ylJaHVK7qCuu9GMCusa+G4vlQEmhDTMcCm0x6y34xPWbM8D5JMU3cAbU8AlWabvhVJSefwg+wClX3+4Q6N4o4Ph67RNkvMvny9uv0EFqZZ61ZBbo8bG6BPWozCrlveoTZok99c3l7evwn5ItdWEurm+uzq3sA82xWZgWsO9tZVJWECrxY5S54Kbus40Dl0Be9mWQKQFTC7DZjQcdQmUxG8UGs0DHT/msDqDKymwdHR2WZZ1TSyF/51o5p3jCTslR9FqCtPhAzJgTl+CdEAfoa9gGWpXgG1M6cq/CGiOiHdArYyiAaniCM5gqthLHnYppJkQf6U2x3xqmX0w647xgYs+y+FtlKn1FDA7rg3boiAQDhpjvnfwfhlxZPv4P9EZ9Su2ewq0c5bZEuWzGX82uDeQxRPsZjc/SjLnvJgbzzw15WgLAklnr9NtC7ICYC0zLOtS6ro+eZ4n5pDmyxK4W+seTZYuxJgW8HzI3bGTQg5vqqi3cfzOpb+Ox1wWk5+HVKGWo2rwOypNjtJHcuQ8lBH9IY/4SdhZykUniSh1GrQ/ZsM1NLJFcIKEDSqkc3tSLcny12bL69cORZLYam+Y9gXHNluUoyTVNE6MBcyKfJJy8AKYhmT5mi1LV1X/WKZ3KLdz658kKx4eUSR/AFBLAQIUAxQAAAAIAAAAIQAte78yCAAAAAoAAAARAAAAAAAAAAAAAAAkgQAAAABhZ2VudC9fX2luaXRfXy5weVBLAQIUAxQAAAAIAAAAIQD95uov7ggAALcZAAARAAAAAAAAAAAAAAAkgTcAAABhZ2VudC9fX21haW5fXy5weVBLAQIUAxQAAAAIAAAAIQByEgIeFwEAALECAAAQAAAAAAAAAAAAAAAkgVQJAABhZ2VudC9hY3Rpb25zLnB5UEsBAhQDFAAAAAgAAAAhAOyn/3biBAAATw4AABQAAAAAAAAAAAAAACSBmQoAAGFnZW50L2JlZm9yZV9zdG9wLnB5UEsBAhQDFAAAAAgAAAAhAMhlsVh2AQAARAMAABAAAAAAAAAAAAAAACSBrQ8AAGFnZW50L2NsaWVudHMucHlQSwECFAMUAAAACAAAACEA+D9x0+AFAAB6EgAADAAAAAAAAAAAAAAAJIFREQAAYWdlbnQvZGNzLnB5UEsBAhQDFAAAAAgAAAAhAKIumLW/AgAAiQcAABEAAAAAAAAAAAAAACSBWxcAAGFnZW50L2RlY2xhcmVkLnB5UEsBAhQDFAAAAAgAAAAhAJaSGg4HAAAABQAAABcAAAAAAAAAAAAAACSBSRoAAGFnZW50L2VudHJ5L19faW5pdF9fLnB5UEsBAhQDFAAAAAgAAAAhAKdhL9ZiBAAAagoAABcAAAAAAAAAAAAAACSBhRoAAGFnZW50L2VudHJ5L19fbWFpbl9fLnB5UEsBAhQDFAAAAAgAAAAhAHqX6NskBAAAXAoAABkAAAAAAAAAAAAAACSBHB8AAGFnZW50L2VudHJ5L2Jyb2tlbl9vZmYucHlQSwECFAMUAAAACAAAACEALfrAZdIDAAAQCQAAFQAAAAAAAAAAAAAAJIF3IwAAYWdlbnQvZW50cnkvZXZlbnRzLnB5UEsBAhQDFAAAAAgAAAAhAC3IwGlpBQAAZhIAAB4AAAAAAAAAAAAAACSBfCcAAGFnZW50L2VudHJ5L3BhdHJvbmlfcHJvY2Vzcy5weVBLAQIUAxQAAAAIAAAAIQD+liIjEQcAABcSAAAXAAAAAAAAAAAAAAAkgSEtAABhZ2VudC9lbnRyeS90YWtlb3Zlci5weVBLAQIUAxQAAAAIAAAAIQDD4IAIvgEAAPkEAAAaAAAAAAAAAAAAAAAkgWc0AABhZ2VudC9leGVjdXRvci9fX2luaXRfXy5weVBLAQIUAxQAAAAIAAAAIQAg5g0SuAAAAE0BAAAcAAAAAAAAAAAAAAAkgV02AABhZ2VudC9leGVjdXRvci9hcGlfc2VydmVyLnB5UEsBAhQDFAAAAAgAAAAhAFxVerEVAQAAgwIAABkAAAAAAAAAAAAAACSBTzcAAGFnZW50L2V4ZWN1dG9yL3BhdHJvbmkucHlQSwECFAMUAAAACAAAACEAijWdW4ECAABLBgAAGAAAAAAAAAAAAAAAJIGbOAAAYWdlbnQvZXhlY3V0b3IvcGdfaGJhLnB5UEsBAhQDFAAAAAgAAAAhAAJku7WVBAAAvQwAABsAAAAAAAAAAAAAACSBUjsAAGFnZW50L2V4ZWN1dG9yL3Byb2Nlc3Nlcy5weVBLAQIUAxQAAAAIAAAAIQCWkhoOBwAAAAUAAAAaAAAAAAAAAAAAAAAkgSBAAABhZ2VudC9mYWlsb3Zlci9fX2luaXRfXy5weVBLAQIUAxQAAAAIAAAAIQBSOVq+WQMAAG0IAAAaAAAAAAAAAAAAAAAkgV9AAABhZ2VudC9mYWlsb3Zlci9ldmlkZW5jZS5weVBLAQIUAxQAAAAIAAAAIQCWkhoOBwAAAAUAAAAXAAAAAAAAAAAAAAAkgfBDAABhZ2VudC9ob29rcy9fX2luaXRfXy5weVBLAQIUAxQAAAAIAAAAIQC/7a/krwIAAPIFAAAWAAAAAAAAAAAAAAAkgSxEAABhZ2VudC9ob29rcy9jbG9zaW5nLnB5UEsBAhQDFAAAAAgAAAAhAO0cxfkJBgAAwQ8AABcAAAAAAAAAAAAAACSBD0cAAGFnZW50L2hvb2tzL2hhbmRvdmVyLnB5UEsBAhQDFAAAAAgAAAAhANetJ/WVBAAAoQsAABcAAAAAAAAAAAAAACSBTU0AAGFnZW50L2hvb2tzL3ByZV9zdG9wLnB5UEsBAhQDFAAAAAgAAAAhAI1Q5FHoBQAAoBAAABkAAAAAAAAAAAAAACSBF1IAAGFnZW50L2hvb2tzL3N3aXRjaG92ZXIucHlQSwECFAMUAAAACAAAACEAMt8uDFAFAAB8DQAADwAAAAAAAAAAAAAAJIE2WAAAYWdlbnQvaW5wdXRzLnB5UEsBAhQDFAAAAAgAAAAhACa67RE1AgAANAYAABQAAAAAAAAAAAAAACSBs10AAGFnZW50L2xvY2tfcmVjb3JkLnB5UEsBAhQDFAAAAAgAAAAhAPsJBa97BAAACQ0AAA0AAAAAAAAAAAAAACSBGmAAAGFnZW50L2xvb3AucHlQSwECFAMUAAAACAAAACEAjq5Hw9AAAAAkAQAADgAAAAAAAAAAAAAAJIHAZAAAYWdlbnQvbWFya3MucHlQSwECFAMUAAAACAAAACEAiqpd+gkDAACuCAAADwAAAAAAAAAAAAAAJIG8ZQAAYWdlbnQvbWVtYmVyLnB5UEsBAhQDFAAAAAgAAAAhAByMVuHWAwAANwkAABAAAAAAAAAAAAAAACSB8mgAAGFnZW50L21lbWJlcnMucHlQSwECFAMUAAAACAAAACEA9XOnre4FAABcEQAAFAAAAAAAAAAAAAAAJIH2bAAAYWdlbnQvcGF0cm9uaV9hcGkucHlQSwECFAMUAAAACAAAACEAJ4H2D9QGAACpDwAADQAAAAAAAAAAAAAAJIEWcwAAYWdlbnQvcHNxbC5weVBLAQIUAxQAAAAIAAAAIQCWkhoOBwAAAAUAAAAXAAAAAAAAAAAAAAAkgRV6AABhZ2VudC9ydWxlcy9fX2luaXRfXy5weVBLAQIUAxQAAAAIAAAAIQC2xpW0TgEAAIECAAAaAAAAAAAAAAAAAAAkgVF6AABhZ2VudC9ydWxlcy9kZWFkX3NlcnZlci5weVBLAQIUAxQAAAAIAAAAIQCNFvtb7AIAAKMGAAAVAAAAAAAAAAAAAAAkgdd7AABhZ2VudC9ydWxlcy9leHBpcnkucHlQSwECFAMUAAAACAAAACEA01JDLVMFAADnDwAAFAAAAAAAAAAAAAAAJIH2fgAAYWdlbnQvcnVsZXMvZmVuY2UucHlQSwECFAMUAAAACAAAACEA4dbevrYCAAAIBgAAGwAAAAAAAAAAAAAAJIF7hAAAYWdlbnQvcnVsZXMvaHVuZ19wYXRyb25pLnB5UEsBAhQDFAAAAAgAAAAhAJ4z/ugUAwAAdAcAABUAAAAAAAAAAAAAACSBaocAAGFnZW50L3J1bGVzL2xhYmVscy5weVBLAQIUAxQAAAAIAAAAIQBRYvUAEQIAAD0EAAAOAAAAAAAAAAAAAAAkgbGKAABhZ2VudC9zY3JhbS5weVBLAQIUAxQAAAAIAAAAIQCWkhoOBwAAAAUAAAAXAAAAAAAAAAAAAAAkge6MAABhZ2VudC9zdGVwcy9fX2luaXRfXy5weVBLAQIUAxQAAAAIAAAAIQClvtUWUgIAAAAFAAAWAAAAAAAAAAAAAAAkgSqNAABhZ2VudC9zdGVwcy9hcmNoaXZlLnB5UEsBAhQDFAAAAAgAAAAhAJiLPhH9AQAAwwQAABsAAAAAAAAAAAAAACSBsI8AAGFnZW50L3N0ZXBzL2NlcnRpZmljYXRlcy5weVBLAQIUAxQAAAAIAAAAIQBj4h9eRgcAAN8VAAAcAAAAAAAAAAAAAAAkgeaRAABhZ2VudC9zdGVwcy9jb25maWd1cmF0aW9uLnB5UEsBAhQDFAAAAAgAAAAhAKSW7xYHCQAAWx0AABgAAAAAAAAAAAAAACSBZpkAAGFnZW50L3N0ZXBzL2RhdGFiYXNlcy5weVBLAQIUAxQAAAAIAAAAIQC/PXi5hgMAABYJAAAWAAAAAAAAAAAAAAAkgaOiAABhZ2VudC9zdGVwcy9sZWF2aW5nLnB5UEsBAhQDFAAAAAgAAAAhACrpfuTIBAAAowsAABUAAAAAAAAAAAAAACSBXaYAAGFnZW50L3N0ZXBzL2xvZ2lucy5weVBLAQIUAxQAAAAIAAAAIQDvpixh+gYAAO8RAAAYAAAAAAAAAAAAAAAkgVirAABhZ2VudC9zdGVwcy9vd25lcl9zcWwucHlQSwECFAMUAAAACAAAACEA1IwHZJcDAABNCwAAGwAAAAAAAAAAAAAAJIGIsgAAYWdlbnQvc3RlcHMvcGF0cm9uaV9maWxlLnB5UEsBAhQDFAAAAAgAAAAhAN+KX0lEBwAAdRMAABoAAAAAAAAAAAAAACSBWLYAAGFnZW50L3N0ZXBzL3Bvb2xlcl9yb2xlLnB5UEsBAhQDFAAAAAgAAAAhAJz0tj/VAwAADAoAABgAAAAAAAAAAAAAACSB1L0AAGFnZW50L3N0ZXBzL3JlYWRfb25seS5weVBLAQIUAxQAAAAIAAAAIQCzMbMwfAYAALwPAAAVAAAAAAAAAAAAAAAkgd/BAABhZ2VudC9zdGVwcy9yZWluaXQucHlQSwECFAMUAAAACAAAACEAW/hYCsgDAAAJCwAAFwAAAAAAAAAAAAAAJIGOyAAAYWdlbnQvc3RlcHMvcmVzdGFydHMucHlQSwECFAMUAAAACAAAACEAXsOk0tYBAABfAwAAGQAAAAAAAAAAAAAAJIGLzAAAYWdlbnQvc3RlcHMvcm9sZV9ydWxlcy5weVBLAQIUAxQAAAAIAAAAIQAAzBh8owsAAPkmAAAUAAAAAAAAAAAAAAAkgZjOAABhZ2VudC9zdGVwcy9yb2xlcy5weVBLAQIUAxQAAAAIAAAAIQB2XKwv2gcAAG0WAAAWAAAAAAAAAAAAAAAkgW3aAABhZ2VudC9zdGVwcy9yb2xsaW5nLnB5UEsBAhQDFAAAAAgAAAAhAMS6JFBqBQAADw4AABYAAAAAAAAAAAAAACSBe+IAAGFnZW50L3N0ZXBzL3N0YW5kYnkucHlQSwECFAMUAAAACAAAACEAsy4s0KACAACUBQAAFwAAAAAAAAAAAAAAJIEZ6AAAYWdlbnQvc3RlcHMvc3RhbmRieXMucHlQSwECFAMUAAAACAAAACEA+pRGVogFAAA5DwAAGAAAAAAAAAAAAAAAJIHu6gAAYWdlbnQvc3RlcHMvc3RyZWFtaW5nLnB5UEsBAhQDFAAAAAgAAAAhAJmNmJGSAQAAdgMAAA8AAAAAAAAAAAAAACSBrPAAAGFnZW50L3RpbWluZy5weVBLAQIUAxQAAAAIAAAAIQB7SiR4SAQAAHUKAAAMAAAAAAAAAAAAAAAkgWvyAABhZ2VudC90bHMucHlQSwECFAMUAAAACAAAACEAaR/T8sIFAADxEAAADQAAAAAAAAAAAAAAJIHd9gAAYWdlbnQvdmlldy5weVBLAQIUAxQAAAAIAAAAIQAAvn1oCAAAAAkAAAAiAAAAAAAAAAAAAAAkgcr8AABzb3NfY29uc3RydWN0cy9ydW50aW1lL19faW5pdF9fLnB5UEsBAhQDFAAAAAgAAAAhALsnj3hmAgAAyQUAACEAAAAAAAAAAAAAACSBEv0AAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvYWN0aW9ucy5weVBLAQIUAxQAAAAIAAAAIQACjokKGAoAAOcdAAAqAAAAAAAAAAAAAAAkgbf/AABzb3NfY29uc3RydWN0cy9ydW50aW1lL2NlcnRpZmljYXRlX3BhdGgucHlQSwECFAMUAAAACAAAACEA60hXFsAHAACSFgAAJgAAAAAAAAAAAAAAJIEXCgEAc29zX2NvbnN0cnVjdHMvcnVudGltZS9jZXJ0aWZpY2F0ZXMucHlQSwECFAMUAAAACAAAACEAEZ47FPgBAAB/BAAAIgAAAAAAAAAAAAAAJIEbEgEAc29zX2NvbnN0cnVjdHMvcnVudGltZS9kZWFkbGluZS5weVBLAQIUAxQAAAAIAAAAIQBC+9kKSAMAAKcGAAAgAAAAAAAAAAAAAAAkgVMUAQBzb3NfY29uc3RydWN0cy9ydW50aW1lL2V2ZW50cy5weVBLAQIUAxQAAAAIAAAAIQDetl5ZDAMAAKkGAAAfAAAAAAAAAAAAAAAkgdkXAQBzb3NfY29uc3RydWN0cy9ydW50aW1lL2ZpbGVzLnB5UEsBAhQDFAAAAAgAAAAhANBB9dLTAwAALwkAACMAAAAAAAAAAAAAACSBIhsBAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvaHR0cF9jYWxsLnB5UEsBAhQDFAAAAAgAAAAhAEW4NXjmCQAAyR0AACIAAAAAAAAAAAAAACSBNh8BAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUva3ViZV9hcGkucHlQSwECFAMUAAAACAAAACEAyJ0SOrMCAABXBQAAHQAAAAAAAAAAAAAAJIFcKQEAc29zX2NvbnN0cnVjdHMvcnVudGltZS9sb2cucHlQSwECFAMUAAAACAAAACEA+yhVkCUDAABcCAAAHgAAAAAAAAAAAAAAJIFKLAEAc29zX2NvbnN0cnVjdHMvcnVudGltZS9sb29wLnB5UEsBAhQDFAAAAAgAAAAhAH03ZzQRCAAA6xYAACEAAAAAAAAAAAAAACSBqy8BAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvbWV0cmljcy5weVBLAQIUAxQAAAAIAAAAIQBNgghXDgMAABYIAAAgAAAAAAAAAAAAAAAkgfs3AQBzb3NfY29uc3RydWN0cy9ydW50aW1lL291dHB1dC5weVBLAQIUAxQAAAAIAAAAIQCZqE6+1AEAAJ4DAAAhAAAAAAAAAAAAAAAkgUc7AQBzb3NfY29uc3RydWN0cy9ydW50aW1lL3Byb2Nlc3MucHlQSwECFAMUAAAACAAAACEAlG5+1FMBAADrAgAAIgAAAAAAAAAAAAAAJIFaPQEAc29zX2NvbnN0cnVjdHMvcnVudGltZS9wcm9ncmVzcy5weVBLAQIUAxQAAAAIAAAAIQBMeMNVDgIAAPsDAAAgAAAAAAAAAAAAAAAkge0+AQBzb3NfY29uc3RydWN0cy9ydW50aW1lL3ZvbHVtZS5weVBLAQIUAxQAAAAIAAAAIQCrSpHvJQIAADkFAAAfAAAAAAAAAAAAAAAkgTlBAQBzb3NfY29uc3RydWN0cy9ydW50aW1lL3dvcmtzLnB5UEsFBgAAAABPAE8AlRUAAJtDAQAAAA==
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
        sos-constructs/agent-digest: sha256:7ae3aca0814f8548ef219e730c9d883d3eafdafa182ba2d63e1b2a479c2c6910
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
              value: sha256:7ae3aca0814f8548ef219e730c9d883d3eafdafa182ba2d63e1b2a479c2c6910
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
              value: sha256:7ae3aca0814f8548ef219e730c9d883d3eafdafa182ba2d63e1b2a479c2c6910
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
            name: postgres-agent-7ae3aca081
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
