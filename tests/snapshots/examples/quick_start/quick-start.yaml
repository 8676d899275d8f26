apiVersion: v1
kind: Namespace
metadata:
  labels:
    app.kubernetes.io/component: namespace
    app.kubernetes.io/instance: quick-start
    app.kubernetes.io/name: sos-foundation
    app.kubernetes.io/part-of: sos-app
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/audit-version: latest
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
    pod-security.kubernetes.io/warn: restricted
    pod-security.kubernetes.io/warn-version: latest
  name: quick-start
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
    app.kubernetes.io/instance: quick-start
    app.kubernetes.io/name: sos-foundation
    app.kubernetes.io/part-of: sos-app
  name: default-deny-ingress
  namespace: quick-start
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
    app.kubernetes.io/instance: quick-start
    app.kubernetes.io/name: sos-foundation
    app.kubernetes.io/part-of: sos-app
  name: allow-dns-egress
  namespace: quick-start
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
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: shop-config
  namespace: quick-start
data:
  databases.json: |
    {
      "databases": [
        {
          "extensions": [],
          "name": "shop",
          "owner": "shop_app",
          "sql": "CREATE TABLE IF NOT EXISTS visits (id bigserial PRIMARY KEY, at timestamptz DEFAULT now())",
          "sql_seconds": 600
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
          "name": "shop_app",
          "password_key": "shop-db-password",
          "username_key": "shop-db-username"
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
              "wal_keep_size": "204MB",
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
          "app.kubernetes.io/instance": "shop",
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
          "local \"shop\" +\"shop_app\" scram-sha-256",
          "host replication standby all scram-sha-256",
          "host postgres rewind all scram-sha-256",
          "host all postgres,standby,rewind all reject",
          "host \"shop\" +\"shop_app\" all scram-sha-256",
          "host postgres,\"shop\" +monitoring all scram-sha-256"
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
      "scope": "shop-patroni",
      "tls": {
        "pg_hba": [
          "local all postgres peer map=sos",
          "local all monitoring peer map=sos",
          "local \"shop\" +\"shop_app\" scram-sha-256",
          "hostssl replication standby all scram-sha-256",
          "hostssl postgres rewind all scram-sha-256",
          "host all postgres,standby,rewind all reject",
          "hostssl \"shop\" +\"shop_app\" all scram-sha-256",
          "hostssl postgres,\"shop\" +monitoring all scram-sha-256"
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
    shared_buffers = 90MB  # (restart) requirement; a quarter of RAM (PostgreSQL manual, resource consumption)
    effective_cache_size = 256MB  # requirement; half of the limit (PostgreSQL wiki: the conservative setting)
    work_mem = 4MB  # (RAM - shared_buffers) / (3 * (max_connections + workers)), at least 4MB (pgtune)
    maintenance_work_mem = 22MB  # RAM / 16, at most 2GB (pgtune)
    huge_pages = off  # (restart) pods see them only when they request them; 'try' crashes where the node has some and the pod has none
    dynamic_shared_memory_type = posix  # (restart) /dev/shm is a volume of 64Mi, counted in the memory limit

    # Write-ahead log and checkpoints
    wal_compression = on  # pglz: every build has it; full-page images shrink
    min_wal_size = 40MB  # 1GB (pgtune, web), at most 2 % of the volume, at least two segments
    max_wal_size = 204MB  # 4GB (pgtune, web), at most 10 % of the volume
    checkpoint_timeout = 10min  # fewer full-page images than with 5min; a crash fails over instead of waiting for recovery
    checkpoint_completion_target = 0.9  # spread the writes (PostgreSQL's own default since 14)

    # Replication
    max_slot_wal_keep_size = 409MB  # 20 % of the volume: a dead standby's slot must not fill the disk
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
    #   wal_keep_size = 204MB
    #   wal_level = replica
    #   wal_log_hints = on
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: shop-exporter-config
  namespace: quick-start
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
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: shop
  namespace: quick-start
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: shop
  namespace: quick-start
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
      - shop-patroni-config
      - shop-patroni-failover
      - shop-patroni-leader
      - shop-patroni-sync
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
      - shop-0
      - shop-1
      - shop-2
      - shop-3
      - shop-4
      - shop-5
      - shop-6
      - shop-7
      - shop-8
    resources:
      - pods
    verbs:
      - get
      - patch
  - apiGroups:
      - ""
    resourceNames:
      - shop-0
      - shop-1
      - shop-2
      - shop-3
      - shop-4
      - shop-5
      - shop-6
      - shop-7
      - shop-8
    resources:
      - pods/eviction
    verbs:
      - create
  - apiGroups:
      - apps
    resourceNames:
      - shop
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
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: shop
  namespace: quick-start
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: shop
subjects:
  - kind: ServiceAccount
    name: shop
    namespace: quick-start
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: shop
  namespace: quick-start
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
              app.kubernetes.io/instance: shop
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
              app.kubernetes.io/instance: shop
              app.kubernetes.io/name: postgres
      ports:
        - port: 8008
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: shop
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
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: shop-headless
  namespace: quick-start
spec:
  ports:
    - name: postgres
      port: 5432
      protocol: TCP
      targetPort: postgres
  selector:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: postgres
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: shop-service
  namespace: quick-start
spec:
  ports:
    - name: postgres
      port: 5432
      protocol: TCP
      targetPort: postgres
  selector:
    app.kubernetes.io/instance: shop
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
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: shop-readonly-service
  namespace: quick-start
spec:
  ports:
    - name: postgres
      port: 5432
      protocol: TCP
      targetPort: postgres
  selector:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: postgres
    app.kubernetes.io/component: database
    role: replica
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: shop
  namespace: quick-start
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: shop
      app.kubernetes.io/name: postgres
  serviceName: shop-headless
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: postgres
        sos-constructs/agent-digest: sha256:1159048b05fda277e226f6327f870fb7699ee6bbc1ad30409d7c50047a93fd89
        sos-constructs/restart-checksum: 5cf1950a2f8b4a9d9104187886f04737a637b50ed0656527d49e645f456b791e
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/name: postgres
        app.kubernetes.io/component: database
        app.kubernetes.io/part-of: sos-app
        patroni-scope: shop-patroni
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/instance: shop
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
              memory: 512Mi
            requests:
              cpu: 100m
              memory: 256Mi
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
              memory: 128Mi
            requests:
              cpu: 10m
              memory: 32Mi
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
              cpu: 10m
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
              cpu: 10m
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
      serviceAccountName: shop
      terminationGracePeriodSeconds: 300
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: shop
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
            name: shop-agent-1159048b05
          name: agent-archive
        - configMap:
            defaultMode: 292
            name: shop-config
          name: config
        - name: certificates
          secret:
            defaultMode: 288
            secretName: shop-tls
        - name: credentials
          secret:
            secretName: shop-postgres
            defaultMode: 288
        - configMap:
            defaultMode: 292
            name: shop-exporter-config
          name: exporter-config
        - emptyDir:
            medium: Memory
            sizeLimit: 1Mi
          name: runtime
        - emptyDir:
            medium: Memory
            sizeLimit: 64Mi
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
          app.kubernetes.io/instance: shop
          app.kubernetes.io/name: postgres
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 2Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: shop
  namespace: quick-start
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: shop
      app.kubernetes.io/name: postgres
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: visits
  namespace: quick-start
spec:
  selector:
    matchLabels:
      app: visits
  template:
    metadata:
      labels:
        app: visits
    spec:
      securityContext:
        runAsUser: 101
        seccompProfile:
          type: RuntimeDefault
        runAsNonRoot: true
      containers:
        - name: visits
          image: ghcr.io/zalando/spilo-17:4.0-p3
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -c
            - |
              while true; do
                psql -qAt -c "INSERT INTO visits DEFAULT VALUES RETURNING 'row ' || id || ', written to ' || inet_server_addr()" && touch /tmp/wrote
                sleep 1
              done
          readinessProbe:
            exec:
              command:
                - test
                - -e
                - /tmp/wrote
          env:
            - name: PGHOST
              value: shop-service
            - name: PGPORT
              value: "5432"
            - name: PGDATABASE
              value: shop
            - name: PGUSER
              valueFrom:
                secretKeyRef:
                  name: shop-postgres
                  key: shop-db-username
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef:
                  name: shop-postgres
                  key: shop-db-password
            - name: PGTARGETSESSIONATTRS
              value: read-write
            - name: PGSSLMODE
              value: verify-full
            - name: PGSSLROOTCERT
              value: /etc/sos/postgres-ca/ca.crt
          volumeMounts:
            - mountPath: /etc/sos/postgres-ca
              name: postgres-ca
              readOnly: true
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
      volumes:
        - name: postgres-ca
          secret:
            defaultMode: 292
            items:
              - key: ca.crt
                path: ca.crt
            secretName: shop-tls
