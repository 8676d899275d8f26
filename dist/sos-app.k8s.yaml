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
    sos-constructs/agent-digest: sha256:03c12a39d35d96e7dd400870aa918041e40762a77cbe4d505d92759b86c8cb80
    sos-constructs/version: 0.1.0
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: sos-app
  name: postgres-agent-03c12a39d3
  namespace: sos-app
immutable: true
binaryData:
  agent.zip: UEsDBBQAAAAIAAAAIQAte78yCAAAAAoAAAARAAAAYWdlbnQvX19pbml0X18ucHkrSCwu5gIDAFBLAwQUAAAACAAAACEA6Y1yo2MKAACqHwAAEQAAAGFnZW50L19fbWFpbl9fLnB5tVlfb9s4En/3pxD0svLB1SXZhwUM6HDexO0aTZPA9m7vYBgCLdMxLzKlE6mk2abf/WY4JCXZjtNicVlsLVIzQ3I485s/6vXgb1MVuyBNN7WuK56mgdiVRaUDJmWhmRaFVL2enfuPKqR7LpR7UuJestyPnv0Lva04Wwt57yfEjtN6WZHnPDPSY7bK3KKXLM/ZKrdEa6ZZljOluHIEfoooNrXMdFHk/n3JKi1gM+YtzeVi5d7ST7or1rVbw9PEtRa5I9wIuU5VyTMiKpnetsTcwZBe6Oey2dv7iu34HGYGwSezAj5b/apCpRkcVld1plVc1RJ1ETNSgZMwouFJlo3ImyWvOCij4utxVRXVSbaHesVTVgqvCpmWxfokS17cO+qPsniSZpFBANODQLHnlKl0Iyql07IqMq7UIHgqqrV6Q2ZROqGTm/l4+sfoehBMayk5iH7gvDzJvuO6Epk//icawnZ49chPcj4Web3jjpFLUNv9aQ44zINf6TMO7F3GGyby4pFXMf9Siup5/zwBU8H4X3eT6b9TN3WacWxG+zSqBn3XEv2nMZC7STobX97eXM3g0LoAhy028NQidWK4zPxxy/t0u2K4LzPdJomfmM623oRx6jPOWJptUTyouIR1YDV/czlnTt1wJbsVr5obwdEguHO2Zd/7EyiOfu+MNQbPqgop2pY5A9Sp4U6LTUq8jlT91/snvLOc9iUagAAjjAE+eAMH12bkaDQvVfsIiEytVzGrsq149Fob0bBDknHAl43ImG6ccMolf3KY4+gKuRH3dWUA1BFWHKYz8N8UYWzFANcGrcmd1V0zY24YJ+Taq4HkgzvyKm1p5FeuxLq71xKAEYgq+Ncjl5maFnmXsuJKA3C2TkTjQTDjWud83aUG7AbVeWIadkjAlzjbtYhmbsKSPQr+1AGXXm82H4FZzyfX10ES/Hx2Fp9BcPo8ml/+5kwe5i9o+rfb2484jMIV3xTWOsNBEHKpq+c4TXcMAC5tZjR74OhVYR+4r36fT8bIDnv5k0vFdfQ1NH6ADHmRPeAvwKPCX+Mm5oUxpvAbiBhdzie3N7SDigspMOiIPw2ZVaZZaTYf382GwVpkegE6GfgAt4jjeBDcFJIvlyDla+gtIhy6IBYdt5da4r0ndOFRvw9LkuUA574xfYM9rPkmQHVEgHgAgVKrYZALZTa07Afv/gGxQA97vQD+xCbwVIvhOWwtCRahcfdwCSnBGvymJaiP7y+GhhX/jkWFqO9fGzkRRZ4I9o1xtBG2OF/2G9qKQzoigzMzYTEmsfASeSoQlADURIWKuXwUAAiL8O72Kr0ZfRqHS8CQI/Ozu9Hl0ZeTu3DZH3jZ5MLpWlSJ2WibfHY7S8Ek308+pFeTaZcNwjEcB+5PneCdjq/GN/PJ6Hp2IMDGn9eZp78D56fxAaMCw+Xa8O2zzG4vP47nxDHoNRwAtUcXiu/BJ4hzPprTUl2FHW6krYMWSp5Qwng6n7yfXMICTgtogMffgZG21g/AEblxH1q0f2C9ZLmEnOGyMVEAg2ZAhoYkEZlYY3/8S8bLvQQLAyjHh64ESIii0MyT+5slMTxXkZltWXXLss/9JABYgHEWj2iArSu+k7RGmzD+isTfYIUUgmD2wO4ha2+WACVgCgFQmyLgBUOAOQbu6PKKqN8V3yaOMQFDx90JxQ9U0nHJI7quZVvRMIxcRAOAObj90QdwgPTudjoPX/X743C0BRwyWE6I1AKQ4cXB1BK1aoN9/Md4+uvsu+HqwFQ6YhbtRZb+qH9rpi+GywN7ahLpV4yprFBZnFJtzPUTKKggnoJNVW/YUUd1JCesFZgHRJRnvS3kz8G7XQBjqa3Vv8AlvRhUDt5PrscvTrPBit8L+QJVkFDbYH77cXzzkjEIg3n4yqbs2hc23jSXP/QpIVrxEE3BxBz03WHP/CE/MmEMj1JZExsQgoVvsKYaNqVV8GI4WyLc6cG+Uv5F6OisTyKpLI3pJ7Kj2eQDZOSfTPJc0tYpDYYUF8KuM/q4BcJE5Sq1xBVpjtJjaPD3ILRUMRbKoCqbJth12l554JSexL9uueV7R2Zd8sDJPRzacElVUuIKpMjtS22LJ7DRaNFUGTCzdPIaWQvnk6ayinau0MJLROUxSDHYRvMqadI2YnhAC4eljaU7JUGcjiVcoT0mWD/1BtA5I5N5pZh2QQVpnjH1cs9mA7Y2TCkFayGYbzHEc/MUaazrdELzA0QClURmT4PA+ag9DWQga8Z3hUzmVc37sUnbIh9KnELeXgy35pYKHVvo1xl4UadWrEwNjJe2oHI4QoWhrnnZNyprxqg2k1rGQvMdYNayLSJmZQnuHVkxoakiYDuHaaWtLxQl+YlN9k1OCVnss8wSV8D2+6dWcPUDLOJKh+hHZfiSAYT4asEZ7qEw7EPIe47AzWrFv3MRKonCQasQgtP6K7fWqnPViWNGkoA6AS7rzHUrorCV5ZiDmyrQuUq7UvxhdVJFhULp6YeVaStZhCB6+mEJ1C8BAbZVktKEZaKmQeJV4YqnnO1Waxb4UjZVppgfEmj3fLYk5KbAZMkEI3wwRsPX8JgVa54cy0QpYbiafBjP5sgSur2YPk1CLZp9wGknradEDQIqCq3ILXhHgD56InFUQtdU3idBsXI4eTSLHJsfJD0e9I36YlloHpkWms0bG6RqBAI4v8obhkc4HODSPSNy2BvvimlMITatpAby/TkbAPVTMd1vs5qzfpLRzJtL2pds7wpbk1ErBTTdN5UDqEbeVm1esRc0MQtoWq02N7ClrM1Iutlz2LTXzF7UXhZtcN/1ft+mbsIuba+JZBRyhhQF3UmbXMiqYOgCdCclcvlQDml+dCTTwdvENfAuOyqkXl5qC9cdK6Fa+Gop1raQASrbOVv8pLKi5D8tv72DFJBqlk67Za9QMCeKFXuiA+I/NtPC+Be5vom/Xdw+Bh1E57N+R0MY3//fGoI1XlOQWd41IqNXFdT/Xn1gOwP+72jDdo++RxuU4fwVffQ6oNw0cY9kswO779b1ndIk2RIIxYwWmNi6gVjbusV6IMZ0KNX8i+448j5kElaZtUhwq8vrZ8Lzi1/iM/jvHFsOTzZXGrR6vpa0/yqCgAuzPH9+7b6swmk3yrabs7xQkAPRJA06F+ragEdvlGqIfbRqpax//XbtJ4PEfi04nlnTYkPb97aACDyEUW9dtiwkmAXLrZimb0fSEvcA3nXdOpW/hiMudKKYNhJ8SOh4qdBbIaPWx4637hZgm/QTC5VKzioDT9j7aKw9VpxLsJLDuOf2DSc8OMkBscmZgdJ9ffGVv+M5ZLFbo6NSneMy79aHmwNBlqrfRVlqQr9ih3ufnbCGElCfGB3go7PMblJ3UKr7tI2+xbSt0ZyHuLu3BlWOaWK/+7pnmd/CYwaCR4Moihv6p/+oG1FDnjy+Z6aCmcs1HPCbD6BDbK/1XA+z2ao9Xzcfcwcz52jL+67Lt4mE54vc+3gtsACJGhxy+ORNwaILYlOvB0aapqiRNMVGVui/UpBFYkvFNDBMsx5HoOTHxfkQS/H/AVBLAwQUAAAACAAAACEA2TT3juEEAABYDgAAFAAAAGFnZW50L2JlZm9yZV9zdG9wLnB5rVdbb9s2FH73ryD0JAGamvRlg4AMKLpsC5K1RRNsD4FB0NKRxVkmFZKKaxT77zukSN3ieBhaBYgtXs71O985Xq2Gp1JyTyitOtMpoJTwfSuVIUwIaZjhUujVyq/9raUI3zXfCtYMb0fdC6o6URgpGx3ktEwZjgfdbstM3fBN2PuEr/2GObZcbMP6O3H0dmmpaYEmGNUVRmeqE4bvISuBlQ0XEC48SHknxTYlDd9zc/bqrtsAZS0PV2/xPXX/r5WSKiVc0FaWZ2U0cjAVv6ZEsyNlmlZcaUNbJQvQ+qwAf2awgTcNSgFRerezshg2741U4JdBGHXMMIpKCk4XUv549/l2ds6wHchnUOFA4XJKt5JKgX5qWkPjHc1qKXc6KxqpJ3m4v37/8cMv9ymx6+A/KAbIOjG7WDNRzlTVUOxayYXBnGBmAANTy6ZMyWA8n6tuEXzayDZIKI+C7Xlho1fxrTO3ZZ2G+S194Kaop5oVPHWoDVBVv0ntbkoONTMUhTC9G2QEWyZw+NQveSzIiu5hvwEVLuinZgjOU+NOrVb3f908vP/945/Xn6mPGLkiP9naKqEie8ZFzNS222NWdI4Q1eYRAbFOicVi7rCXkB9+Jh+kgNzVJMEnGFfxBlCerZVRzOPFOnGn+vDgvq1NBCYrdTy9mSksFWrgi4mT/obGqrYC3SeVVdyL6Dd5FfavSKQwjrZ6xTbK3a59FCBPiFX/1YUaMwzsGTTKtB6k5FfWaHAnEIXjTcxG3RdoPIVE0E/ekLfJeHqiAAUPWY13rl6nNocHbQ8XuHamIImVE38svNq5N+EZPMBDeGlzpEXToT4VIR8ssDgz4THShWwhWicvZKI9WG5BtDUF4ScAygaLdiYknSU7eWmefZAdqD82y3By8vQkTfClgNaQeMJxAbtpYM6EME3ALo3Kkdri6MCUsCFLSbSBSvoixVdEcOwueFh5LdfuA7vG/xZYRT0/kYpjqGRnsGSPxNSAxKhcgWtiJLGnc/IVGwZ4/RmlmB5sXf9EA4gXQBhtmFHYvFKwU4HlqyW2UFyfw3leRoobxC1vTpLwWiXskRxe8secNIPcZIGMCb+dgVM61qnvxbGn83Pez5LqQfJNGOnJ8NWg5aTkhePF1Lb/9ZQQvwOTjHpnSfru/i1I9aRX+HbKqR4sY8uJQzKjy7c/Zhf4d4kq5UFcPagOksypimd+TJvXNxf0xKYo8u4tCSz349Npb+cIy10LwzWcWvrvoatFb+xalLjobHB4zMfpdEKkp6oVU23HniSDL9hWdZy8iOfYjLQdpFCnG6hOk/i4YLeVAAM6Wj9GSjZAG7aBJhB9I4tdStww4XopiszsWpwsRo1z3cI75iexuJcZTlpOw4PEpRIFZVswcYRMVGJXWi73kOmXh0npFdVnQjQpLM9Ek9No7XSCHPBpk/eicZ+KPc4iAg7OzWQ1OWbx7AH2WpP7b/DgNIVTdO5maZsRlLTkkPP4j0yN3aIPJNprxVhS0a4F+XTbHm50aEhM6AMonYe6s93Gz0yICo5TPyYLC5qEwWPSzXyr8j6iwZO5OLYeLWaCgJd2VGWhM29uNgIhbKn/hZbd3/x2e3N3ZxkK74de6QYiSu1wSqkfiE79jPEE44ZY/JGX4QT6/HiZr8PvpNhyODbrq8vsAonjX1BLAwQUAAAACAAAACEA2Ua+D3kFAADPEQAADAAAAGFnZW50L2Rjcy5webVYW3OjNhR+969QeYKUsN1XZuhspk3amWZ2Z7rZfclkGBmErQZLFImkXtf/vUdHAoSNc2laPzhGnJs+feeiLBZVKzckz6tOdy3Lc8I3jWw1oUJITTWXQi0Wbu0PJYWVL6mmRU2VYqpXGJYGCab5hnmv8Tkm5vubFMzKdW1d82XS0FYNsrCmmprrhRVRUuUFxKHbrtAqaTthTCT33ZLltOG91m/wHJOPUl/JTpRON9mwzZK1Q5SfvtzEhKuciZKL1WJxdX3xC8lIAD7ORx/vik6fB4vPlxfXMy8VozUrg8XNpy8//Xr584yEll2xNiK/X15fXny2MufvgwV8PgxAhRDhNyaym7Zj0QKXyLUs7lOQIvBZy7pkbUrAKj63TLBHVtoFt1IzqszSUsoal6qarlRKSl7oW5CLjfCdlX4AHOA8R4M2TJDmQkOEPzi/H5pWNqzVW3wqWYVGV6wMFauriJz/SGzkiqGPu9Tq2YiARmJ8HzayJJVsCfyN+x2AP2JMJRhswjXbqDAivBoEsswKuOfoWdy+Sg2765EDVCbICbox25xGfYzJc04+a9my3oehX4qkw0dVAGbeWcma5TVdsto7LgNlDQc84uiOu0dvwzQ1ERC3feMj6RfDKgCKVXy1oY16t0MB9Lo/t/sNosEQ5C5kZjYYTFZwFIGX00FE4FB2+8ODMwGFw+LIwgwtWjO9N2MhCOKJtDswXxyXbiBjT2lYDvsqWtcgDCTo82eqgrTJdvdse1szEZocjkh6l5IHWncM6QbvYvcIZLOmPZ7B60Rp2mr1yPXaWthPnThmZD2Et7ARJbu2YF/tm+BuquCyKcvdjxC9RqNQNLLgAek68mCg71uZoLaieBMPMFVAY8xgs4KY4g9AM/ROyvjLAUlRLrf9+UYJVu8wiAME2+hFh0SzOw5P08pGEpMn8PcANZRAOGPMsBSJHJuqg/mHIH+EpuNBjLDlxZqKFaSq4X2NOjvsCd9bXbPUV6G958/Qpmzp4//h0+j4vky/cX4sb1KHXjxpCSf9IXfcmbPnuNP7SBz/ITbTBlMyA4JL3SMMXrVzTPZ0yPSpfXA5bx326xkX8hEo248YCTyG/ZSRdLqIEq4kMHhDdRi9IKKxYqXG9P6IvLA4Ronp/jYM3CQBHSrYIeNcCQFGvN+T3YSEgY8QLUvICuW8T5g3RUi323RSrfrKMFtdwBBwA773kMzPlgz2V8EaPUxe6UF5R8SC4BDDfsgLzVSZ1JKWk2oANUV3zlewG+IA7oocVIGnUGiiZC2VxrqERcMrsLQwZH8bM11FOs7IBqaBXIpXJv9/zFJa/Nnxlo08BUiGiHHcmiHyWDBlC4Dmpv8VawnJPjajg7AbqtemIZysGxXltbEQPFV2jJV4jm3mRTTXXA8PAPZjh/nxWZkpu4NhPKd65pjgHPg9y2VVHSRITM5iIkW9dfcAOz/DJq9orZgPwvCZngcruQZdyKoQkbZ4+EOfjfDsDC4c+4mvzPs9qXWKr8RcIo+R/JsYfDx8lUNAUOXw4kD+Rht3L8brpeOLX2AGJRgVPB9wAy1NlRpva2FvIJorMWM5MvsDx15dCZ+df6ITVWeweg/5A81wySBxGFhHL0kjGzDXcFeSDAgw8iiM2zJg6tmifFRBzURq7JtlKrah9YIqqBGR7zJvuMU1b7y1Vvv59gCd2RHAw//JCcskocMktYCW3aZRIe7epDPc2yncilRmpj3IyBSK8r5nk089v4Idl03vRE5QcIZkrxpuXCmxbsfhxnNsLpkY6mR+P7xKYxxwX7ZhFNDwdEzy8WqbkbGJubaOrcr8h0Nz4ygMiOOV64RgLURDOC3jL2gFJV9Bc4wwDbxr8YmLFaDN4AL/D1BLAwQUAAAACAAAACEAoi6Ytb8CAACJBwAAEQAAAGFnZW50L2RlY2xhcmVkLnB5jVVLb9QwEL7nV7i5NEFLkJDgEFQkBBx5SD1GkeVNJolp1l7sWbWrsv+dsfNOQ2kOu/bY3zfvcRBURh8Y59UJTwY4Z/Jw1AaZUEqjQKmVDYJe1gjbtHLfQY4C3Wa4/5O23QGej1LVg/yTOged3GrLC6JDcyrQJuakUB4gKcCgrGQhEOxI1ooC7LOwSrbT/S9QtMJA+dUYbXas0m0JhpeyBos7ZkCUvKBjIKhoe8Evq1VvWYLtSHUvseG0D4KAOK0duVOSMPpKqChcUknkPLLQVjtG5lWyTn0MaDdqsoMI/dI7xf6w71oBu/F/MXv90S9Sz+0+R5l0jOQBedMJJtKZ1Nl906tfKPYql5SUL6OVTFkpC8wonDuXm5zwg8vRGJdooAx7VOKkYexp45G3FCj2woLdIN3gGq/3bEv7jG4dUSstZhMb/eSObsRmob8Y5kv0QVPxblM4gxYUSQ0YhRMi3LEsX1kzc+1/dNnk2NqqoyZ+M4+O82cqgZVJ3fV1YCwKVe7PGzFewfuL5M7j5QmHNqKG1OnfAvpTAoakfKzyqZ76Or+Ds2fwVUv/aTBqMUDjQ61bLdquXeKZqaGpssW/p2A8VbDJyN54ygQeKFU2mrvQQHHHTxaMEgfo1bikr3Mya8RRpazWvRc5aBYOfJy0hgS9umHdgROG+dTL3nAhLSwnVFSFt0Cs6Mxmjx57PSe9zi/OwKoCY1k3VBsghzoOr2yAOch1fmUuH8hZoWpgrrR05RF4r+cJ7Qaij8K/U7gYntELp9GrKBsGErUijWgo8zF+bkpBS0GgLptZYwGRHgrLnzcLzXkV0M7O/jFKbCPevnsfrS2lmqB+slgbsL9bfxDGia/P/ZmemiiOkwYeet1Tu8BDAUdkP259ppgg093iJTn97JV/E0fmHie20p6yR89EvWj84hLGXW5d2QV/AVBLAwQUAAAACAAAACEAlpIaDgcAAAAFAAAAFwAAAGFnZW50L2VudHJ5L19faW5pdF9fLnB5K0gsLuYCAFBLAwQUAAAACAAAACEAp2Ev1mIEAABqCgAAFwAAAGFnZW50L2VudHJ5L19fbWFpbl9fLnB5jVZtb9s2EP6uX0HkEzWoilNgG2DABdLEXbyltmc7aAHDIGiLijlLpEBSSYOu/33HF8l0agQTEkvHe+Hdcy9kktinVLJGhJStaRUjBPG6kcogKoQ01HApdJKEtX+0FN231N2XZhXbmZ7ij4JWPfWi/QYNNfuKbzvrcyDD1lpqsoNdjGp3RueqFYbXLGdPTBjde6NJxQV7U+PQbhmhDe90uCCNLN5Uka1pWtM7df2wHGfoHjbSGVqxbyZDhaJcZEjTl+BuvlXywASRZdnplVI9MpBVTLBnYqilgvBpFOCB4aK11i2bWDwr+RgoAxsGNUBLScFJo+SO6V7/bnw/Hy/Aw8kn6+fk82SVWSit7NyLJsl8Mh8v0chBjC8uTd1cwh4XaZL8uZxNiWVDcOOvK/cJgheN1OZRMZ1bfy6yaMEqQoncXU9vx7dkNgVp7BOcLyd/rMaLzxk60pPpKibvHuYx+ffD5IT9sFxcvaLfx/T1x8UKnE4KVqKaFow0vGEal7IqmBq68FL07gOquDZrLsxm6MoZweNl8vpQcIVrWbDRQP4+GGSIfQNhIg+jlWpZ6mRlA1krILD1JugqV6xQPihshi5RBF2/1mOYDp2mfaxm3gqo1QOuudZcPJ5u57bU4FrJS4mteIYG8rfBIGI7j3LawLvAIGwXgihQM7K4/bJA//rv6Wz68X5281dH39zPxl/HN6k3pxg0tQgWA5aa8oJsX0iXZGwba4igNRycUwmUh5GXyPF6z6ALcOhEHBewM5GmabwDyNmCxvbnrPWfjPXiR0vQp3gn65qKYugTDYY2GXKl4GvAVrqt+AztWdXYyjBtUzErmKE8zzcg0PVNxUuItKwkNbDqu6jiNTfxIjSVcxVKyldU5y4vAH+zh9yP3HDAcZzZsbnT7G22M+fa3nLAWFTd7rfLHYUNnxU3DGQguZaHQ9HqXDNDtpXcHaDEsJf9RCsdyiwMED8GovHQoRkMd6B5aAIY3oKWrQINsPAdfB36qYhfF0/qg+jYDp7c0ANLMxdArOfXfyR9m4m23gKa0Gj9gIlqzQ8C/8JeFByk9bagqCNJqWgNKQ3h5nsIjUgRxNMTLHINk9kEAJ/BFRIQtp//D+ZIK8L6rFSANxLrAgJRK9E2pCxOZJ+pgmNFwElcVWTbliVTozP6HpDjnLy5u7/tgSGvkbEN5/V3MAchQrvgIdjzivlVrkNjduDbGF/ACPyBij/gc//C619CaWRHFKEl1+HfHaLHYebOT/y9hEoIauuy2Lj0l4VNvdvKjhpPBqEfRwvA6vfpFY6uhgzY1Tg/v169PzEBl5lzmq4uy6rVe5yemnSV/JoTMOwqqpLyELg+zuB92pe4X4gCy59oBUMAR2eG5+R22KfJWad+diYMdusPzCeIjxAB+Ybr2wgOdEJq8IaQi2HnCNxIsB3W4DItNHZ3A7ib5XBXeVq/u9qkDkA/glPoXX93wv0xcrzYnNENXsMSnK8G26Hd86+Glv8fUEsDBBQAAAAIAAAAIQAFYyu4JQQAADkKAAAZAAAAYWdlbnQvZW50cnkvYnJva2VuX29mZi5weY1WS4/bNhC+61ewvKxcKPLdgAssgrYo0m6CxOjFMARaGtnsSqRKUvG6C//3zpDUw/HGiA6GSM3zm29mnCT+qY1uWVHUvesNFAWTbaeNY0Ip7YSTWtkkiXf/WK2Gd3vsnWyCdifcsZH7QfUTHsMHd+6kOgz3j+oc3VltixItO9OXzuamV062kNeyATtIGxBVQR4zdjLSQXE66gbu6j/3eyhEJwcTH/CcsSftftO9qu6qNnoME19jmHneQrsHM8YUj0ny6fHzhq0ZFwdQbmnAOm0g74RxPEnef3zafP74J30/NHovmmV3IJ/O6AY/f/l1s/nj6fcv9B2RM1rJvDor0coyp3xRJPnr8QOKoMQrl0o6KRr5HyGp4MTKprcODM8Yx+gVXZd4g/HutXaYmOiYLY3sHIlYh0GRjKhR6UaSREqE2osY6BpZirnazAu/EF0qqFmtzQFciinV8rBilSzdFq1lVOFdxqgMKw/+gr37BfFXsEriw/CphBNFJQ2mR1SJdra809YdEMt/G77b8kGK7xZei8BFjeGawEbs2ZJRLbxEKVTh40axdHSyZLEeixxepHU2DfZkPVMQqrpSGWo06XgRbAkfx+3tXJkbKPVXMOfcyoMSDZ+srLxregxgvyl/xNIDhlzzAEQrOrt8jaA82FJ38LC7vAsX3Gs4c54steAEeUcThHw+nFOyG3KFlxI6N3bCm7qvF3+r3ZEIj+dA9i0nM3y3iuSn4g+vUg0dkT77VgsxLqKlk0IzwV7e6W6sczCYIbcRfAd8xTi/hECPwhZhCqwR2vOIak6NlPKf+SLI7eHQk/X0JpOcmMln0wsZ/HpZhOuxl4Av2Br7j4/6ngGTe0zyutB4gQltY8g7yj006eLKBHGBAvdpvyHt4fMf6S6C81U0PaCTYCr8YtklVJjiFNNg/5q2M284X8jZT2uiYGjlH/CHjRDgRMno9dvsJ8LgcEz5SRgVZ4OPg17QMut0xUBVaGAP6BeYO0obKfJgfevuhQV2EhY9tV0DDgeFdIykRAVMHIRUfELUB3GS7ljYvq7lS8rDhFzkvWqkek5baS1GUujn9cb0MGnWAiGr5vPCmyHqpTV/HW/p4pIH6ZnjERNCeMR7goGesAFz0zoDaNSbyBh2PGZegDHa2G+Cmg+/HKeXD8brTTLQWLjnZ9D/vqch9smKHwuxJcCPhWzsF2QNWN2bEv5GamDDhM6cdcrKT/DLNIW/C37YDpgYnArEi1qOmLvyY/5mFwSW00jAMlFZcQmLynqV3G9/By9uxlIe9yz3XYB0HgbKtM12RN0fWirZ7Vp4czhXUDa4aYhK4z+S9I6HsGBp3de4ueKWyqZNH/h7FXOYTUNyY7qjZ+LgeMDmfiPt7ai+m7K4L0e9EY2OGrM/Wr4MWahL1bedjfliOf4HUEsDBBQAAAAIAAAAIQAt+sBl0gMAABAJAAAVAAAAYWdlbnQvZW50cnkvZXZlbnRzLnB5pVVNb+M2EL3rVxA8SYmjJt3di4DWdbNOYCCwF453C9Q2BFqivGwoUSCpbALb/70zFG0rqYOmqA7yiJyZN2++HAT4FFqVJE2LxjaapykRZa20JayqlGVWqMoEgT/7y6hqL2vuTY0yaQZaVjeZNbFuKitKHvNHXlmz9zbErx5xh0GQ3g2/De/uyS9kExB4zs5ykdkY3T3wZxOG9PPw96+3tEda4eog/XyQPhykjwfpE41AzPmqWYP0huvR+GaCFncTBzCezEbXQ2coqkLt7egfg+l4NL6lCaE/mK5Etab+ZjidTqZ4zrVWmr6FczOYDe4Q4ctgPLpG4Xo6Aiw4RLCCWSYRbRekXwaz6WQ8gnxoHmeqrIXkoabhIt983F0s8kXuXhEJ8Sc5vKIeqnzYwYXjv0VuWx/51sW53YNGCQnjswjiAIzPE4jtLgLkyf3sdjq8/8/Qi9gjf51dk8Ucbs+jxZKE/SRc3J9Fv7n3T4DYj0jU74fzwcWfy/P51cWnZR9CORFLEOS8IJjAFPtMqnUoRcUTAp0VkYtf2x5KApduq58TJ+CjeaZ0DhTQLpaK5caZRk6DP2W8tuQbkw0fYsW6htDzVduV4VhVvNcpNqG1MnatuQH56E4UBAaDCCOg5VmVQbYcfI9gA0T/zzl4LGsgApS923jNbUhxotwdWtKoVcZD0EXX+8icTsyr3PwQ9ntIsTq0E5M3SRubha2u5qV65KYpCvG014fDWjJgRgnizeB15THxybn0KZ93Alu6+5LlCNCSxsse8cPuiLzm5SYoNaCuhX0GYscpfJGh13YAatia+2y0ofl8uwi2ZANTmJBHLDoplCbw2fOfovLhx8Ly0oQRZg7u27q2HnbddrT8CcjA63QvgnXJbPadJJBZP8px0UjpTp1hpwQ5g0AyqbKHHimFlMJALFAwaANIg4TDlhtk0dnHa62aGqI83ViulAXdgNvdbOP87uJN1/EOk+mLMHcYS0wus1pVgh7wohNc/HJ4H5lawAw0hmuYBNhtK2ag+Kyupcjc38j7Cb5oolMEO4xcP3jHJ1vnBT03A0rirthQCBi2uAAMkNAKg4eTlgPNVxUrOXwf2dAOndTfdo52r0v0rl7EeLqd6C52wVsrxHGEX9XYurEguZL4doWCW1E13BxXZ4+sOIB29uhKKXls3UPHtgV2u4hAkMfqdy7+sd1umDS8GyuqxbARtG1XkN8hC+s2iYatsmLZAwlLqBCOITAjGZOSSGZsBMOM2DiI6Ahluqj+3Qzz2NL0iThuuCNv+E26oUJTOY3d+eVlcnlJg78BUEsDBBQAAAAIAAAAIQAGkxKS8AUAAIkUAAAeAAAAYWdlbnQvZW50cnkvcGF0cm9uaV9wcm9jZXNzLnB5vVdbb9s2FH73r+D8JA6Klm4vhVEXSBe3Neq4mesUKIJAoC06JixRAkXlsq7/fYcX3SjJSYphBuKY5CHP4fedG0cj+9mJNEFhuCtkIWgYIpZkqZCIcJ5KIlnK89HIzqV5+Stnt5zE1ajYZCLd0rxef6x+SpZQo2SbckkfZMw2qNqYZUJt0+sZkfvG4iUMrXl5moewO5ei2Mo8EAVXpwZWablhUwhGIx+xPIwoiUajxfz9DE3RH6fBqRpczNcwevVajUYXZ6tPMBon5PFkQ08OLI5pNB6NPs4W52p+T2M1nC3P58sPaoLyiPFbJXG1Wn3TIoUQj3rCSOwLvQ5bvsAQDP+b8pxK77tBK/gy/7CerS58VI/ny3Vz+NfVvDU+e7da/8DaqMvZCg71ANiAPtBtIckmpj4an7wbq+9EfZNbymUAf+IxkORA0zsqxrB9tI0JwASAipSzS4PaZFR9EHwiugMvYJzJMPRyGu984CtJCI8mKGa5vAbwb3yUFjIr5AQxLn0EGGVUTJAsspgqAR8FQXADdhqDfdi5oxO0i1MiYVbxoeYSJpuTwAtGJ2/RMuV0oo1RH2VDEFobfDs06suR0e/KKJ31b9AFSiqR8gCz1RhoTXI079I4ogL2Kj/07AHXJ69ucJARASA78iUYdTAEl2lG+fXmUdL8Bv2j7wfnqX/OXnDCcEND44QgUt6d75hIwOuqKQlGwVcIzghz70mc0w5gkVJy6kxTxSOQdtSMe8IkaLOEg3TD6uubUSW9SwWK6U7CgcgzEeIrys/h+0r/ViHiIxVjuGZUfbwWuL/pY3BQ8Jjxg5ewPAf9YXqYrkVBca3RhoT55zUCZKHiKSbJJiIo5EWyUaSGO0ES8Ls0h4s/MOnV0GBcu3suiTBrDfdzIAF7tpU3uTTpJJSkkCghrLYe9h1G2K4NLGQmx8k72BukyyXK7xiEbALeBgvfub7VHYkLqjlQY9+OgQq4rt0QMEmT3MPKAiWEfoH0dPlt/fHz8vJs/XH8w7llZjKDcjPHez03DCVkwWlD6nz2dXm1WOgVCK6pE6cSaBbOJBg5bdwMV8ZYDPwOJK2x33ZdDYQmXmFQunAX4T3YH6bcM7INNygXTNIzyzpW+rxCAVopU5m+j8t2lCpX7hEqeELEwcNHvQVc6ymPCUgGPEXVvZqCgkJR510Nlu/ArOuUMajMOeOeyX1Vtz1bSxZpeiiymRCpcOIdfFKFi9fWm7GoRBo/V7wO+j8/L9cN/mJQXkdxneMm7YSlDzFX5bZV8BxjAR+QQtMp6uhvC3Yip4nkVGsZkN+TXLkF6NbZqCVF44ogU0yapEBDFrWtMzLHjLMSL7GN8Pyeio55tppSGd6mHu7WllD1Pn2+3AwFdYOh63WIcEvg0B2hwZKxotKBMqdDO0xU1iWhFdtgTl+u7zO9YsUtA+ikWTzQ20Zf0hfHThowbNW2Ntozi/9QxYK2r33+XldZH6l2OdbdY7v4qpKNwT0IUASNuYeDPIuhXGKXjM4N35j2zdMnY42Cgs523h4EoWeUY9ylwckoP5FVXpgqjjUgBoOhBqTyp4ctzSTyPn/R5vjoqyq6fabZy9WkVdHxbNo6JkJPVZnYscmaNHlW4m+GI+TEwWQDa4Q/eq4lqpfA8P6A9lB1F2UPovtA0/+ZbhDj/6mG1Ex/mi8WjaLQSLTlYyaiblXv7ZxNidiZ/2+hk9bJBL36/TXEdStfkFsCF7c73oCgCgMXMt0D15CVkeKKWdy6gs9Loz3NfF9/oQ7UVvflocG82MNg2Y9TyVRuEGVLPl/PL2arcDU7W7SeYLiDdeNp0/eMIfnBG8OzlSVjl9WqRD2XWAuT8+QpKYbW+PRFcDTK9FB5GipN3bLUA0d/v2geK7hns4HKnNACq9TvJJ4XcXiKj4JZK1NWGELuqNjAM1iKHp32HaFeOb8ee8M3ntvmwJshMzoPlv/wqdIEUwfT8bei+zxsEdnOeTZpP/E4NrlDpsV2/1RvBZn4qZQyOfYIqS9qpwac5uevMVRi/wVQSwMEFAAAAAgAAAAhAN+YZGLtBgAAtBEAABcAAABhZ2VudC9lbnRyeS90YWtlb3Zlci5weZ1YbW/bNhD+7l/B8ZOEamrcbhgg1AOyJMWCZkmRGAM2zxBoi7K5yKRD0nWyov99d3yRaccJhrlAIZHHu+Nzd8+dMhjsfq1WK1LX7cZuNK9rIlZrpS1hUirLrFDSDAZh7W+jZHxWJj6Zp/7RihX3CudKWv5oOzGLCs1mvdbcGL+/ZnaZbH6GV79hn9ZCLuL6qXwKHhplalBqrN7MrSn1RqKxsuGs6YTk8cBYqSslFwXpxErYgmyFXQr5qopWdNzE81stLK+3S9XxVw/db2a8ZmsRz50p2XZiDhY/wY7//0JrpQsiZL1WzavaOtXfGB4LYthTzUzdCm1svdZq3uP2goIg08N5entxPS7I3fj0dnxx7h7GF6AXIlqrNkBals28P3Kl5vcgZ5XmcXep1L0p550ySURA0/X5L3/syyyZbNQXrvtYcw1v9Vo0UQ7irZUUKWSf/VJASbX1iq9mXPcnzEPXG33odmJB1WBwdnV6+Vt9d3F2c31+R0bk/WBwc/v519PrZG1YnoDgzfXHy9tUdPgDrg+ubm4+Jasn5bsfB6cA3jhZfIeS49vLC2/CGb04h2c67xhg31Csooa3RJh6ybsm6wDKKgCqtrIC2HVOvv+ZzJTqqsGAwE9zKDdJUBQw7BrAbjRCaSi8hkDpEaem1LzjzPCGKO2F244tFrzJg03nQ2YwbJWPXoG114pFRRrIxwnYLrCMpgVpnZ3KFVtBMGX8s/MN5CpPCOhewyyrGwFOOYnMq5zQtTJ2AVX80NHphEYpOs3dqRacBAKRRDO54JkDLa/cFv7Qf1DonC3xJcv7PdG6S6cQxotMqGQrDjZ2mhIEKdS3IT51SKOgklEPQkrskhOvCPwCoZjIlh6a9SyR7WdPQdL0AEZhq1nDKlC2hnw3GQKYY9S+7tI9i5Dk3150l4fyIEtmCJcNb5yDDBxZwmosZdW6C+BFQqUAcqLrCNS82bvBFjYXpBqRuSPteqFqJUPIfJyP++LO9RuIQU/SWeSzg5MJPWY+nchbEkqiCJHVXPKti2CeH4WADg4BcZlxz/nakDlgu4Aw0Zjgz+/0PLNfyuX9zNJ8rhZS/MMbF7viP6Z2AkH0mRG4Yh+Wrdp0vmZ7C2QX5so9z90VtxBxw4EfhZxDy7IGGVnbfUAourzjueBgXj5suH7KAv+6xJtMaEunU8I7w/cyS/gqYACMWDH9RHcMdQBCZIN43wTFwFY9kFY/7ZCAXC9IXXj/gZ5GpE99yAgH5ooZy3UJkjSHpGBNjRNBlpdm3Qmb0b8kzSfV+2mv04r5vQFNQtosdCrnIygEJfkkdLPpLqsy8NEWOVrHQzgIBO35ZDjNHSH56UCSqIqi6mMeoaDJckTfK8KrGSyLjM6wyxKaJHSIFpsZ5wR5E9x/C5NRCSMRRi2jd2f12dWnenz2iQKm8WaIWJ6TD2Sv1zjV/HHO10D+N3eh4f3Ouk2cJC6BLB7d8/Oc/MggCWLNYMbo/9MWkvJB3dCPChLyEEDe5+OkZ/dkQ4fvfipP4N+Qut43GusN96CFblkQHFk6DNkhgezFpHDDZLlSkMhgfQ6BeUMOGrnTu13C/PZc+IO3U73Ab8l8ls4hB3T3WscK3JJ28O9cB99X8VKrkgqOQpfUrleZvlnRowYcp0KZgYWAo5sTQmjKJWcdpKmB2paNGQ3zEqaGxrzsCU2KDoAzHXBvlra7PKWklkaqC8QyY0hmrmmSrwdBqcqT9hsxkXLSbpnmGLcTqIZpSLRWbSSSCCxnu1kiJAgYwdMltB4N/JIlQQJ8vFCJOVkK04gFVr9DB6st2c1dfEy54BY79WFn20uPUH75cwSRPVxKeH7y+vNnYuAYikz8JD5FtqZD6txy624gn6JH9E/63EqPScmaJju8yH5wUCyAvWIwxTC92Ky4tKYCHjOu1KFW8YOlCh8nu1jE+Y6+xTXgN4wNmIthgdIqCHSUWRTslU9OplCju9eh53FPBCCN34pQMpCFGWpJS9u774oKBB07ZffOsUgwwJ5rxzBxAbe15JYbbM4axo+6YzPexclzrzcB9t7lOKPTI6F234fZ3ifEkWj70WqUjtnRqcKhAx82UJs2jFn9eezIh5NT0JRy81Fd+V4jSIhq9xXUf+XGPCU4SuJTwnfBIIQ/c1v5IJ0X07F8kVEnAZxN2QJyCB52NY9Dyz0MnsjdmL/JnAHTq/FwCluRr07xNxou0L0WB2d0y7TEUS8xe8Rq5YcMP7oTJ0hm3IgmTFDOld5oirszImSrjloALkMe85fCWTySbE/Fe3U23I3abt7C70dYqWssybp2t6xrrMC6Dhc99hkf6A0mhJI/Qga6ksU3KKUvk2E1jX8wyJCZ1caO4BM2h5r5F1BLAwQUAAAACAAAACEAlpIaDgcAAAAFAAAAGgAAAGFnZW50L2ZhaWxvdmVyL19faW5pdF9fLnB5K0gsLuYCAFBLAwQUAAAACAAAACEAWw5JAugCAABMBwAAGgAAAGFnZW50L2ZhaWxvdmVyL2V2aWRlbmNlLnB5pVVNb9swDL37V2g+yYXrtTsaSLGiyLpDsXVNhh2KwlBkuTGqSJ4kN+2/Hyn5E86AATMQR6Een8hHiomiyugDKYqqda0RRUHqQ6ONI0wp7ZirtbJR1Nn2zjUZl7VQrjdZzV/E+MvKfunqgwjcXEspuGfK2I73B9wwKdlODiDFW2OAOQuR2B633RvBynut5fpN8NZpEzxK5hiXzNoROpiiAMmykg+bdxBpb3ZyMG82d8XD+sfP9WYbRdffNr/WD2RFLrOLKLq9voflJ1zC83lk92/yIJQ4Mmlz2CTwcAkn5ENej49PKamkZu4JWFCO7KBBU61q7vGFFULlxLUNgK0zKYEXYmkcpySOkw5VKy7ywASbFxCOt0MMbjT7bxqf16oCR48oRUXYs6BWyColITgUISHnVwGfByA+Sh/hfAgIuNAh89nQJCUUF9ley1KYQJMZzFyUyeBdV8H3Q+fsUyPaIC0572wYMLkioGo+OOIzeqT9GlP2gaANOKI51jOtZhtGQNOo2XmeBWqDOthaQmvRvUbNvNbQYa7ADshJrVxKGth6BuPUdpYS6JSc7KD5UnKs3b5Wo+ShWbyaCOjEZPbFYg0lO+xKlpOGOQMlL5iyR2GsD2Fyuj9hBZ+efxW+QPiBoY9sTjELuPdOQk3wx4mLQ0EEigEmCcQJDBj1QkG8++/08Qy3swNrulQwsxxf2BSe5Cnp1D2VYyfzf6r5UqsSNieDJ/u63d5vbrRSYaZg7+F1FtKKBW6EhRs6eq089SClLwRcUd26vgDew5n3UaHRHW7A7xZKSOPb9RYv60dZv8KlsDZOTsGfhYNKNTABBQ0A8cZF4wdmBhNobYw2i1JsTSumYPp944HpIs+1B8BJyYLkC0yowFLVCkbT6Xzgtg+hTU/v6nuqA5cF/reSziT1jRr+QzIO7epEMUZFJ+VJFvXBDh6x85EyycwKVULadDLnkxm2S3dWXP5KLxOcZrs4nlagK8BfRP4DUEsDBBQAAAAIAAAAIQBmso0zIgMAAFsHAAAYAAAAYWdlbnQvZmFpbG92ZXIvZXhwaXJ5LnB5fVRdb9owFH3Pr/B4ChtEbbe9RAWNdWGrhugErNVUVZFJbsDC2Ch2Svvvd23HSSjT/BDlXh/fj3OPHQR+FaXckzQtKl2VkKaE7Q+y1IQKITXVTAoVBLVPsz04fCY5h8zuRnSd+UM3lHO65jUop5pmnCoFygMa14AUDHhep1dSpRnG0mWVaRWVlTCpol21hpQeWBNeioKzTP/3EJcbj8ffOkEU5VlTxFLLEryfy2yXPjM4+t0ZOu7RrgHwzHIQGfjtyXz5kCwGZAECjpSrGqaqspSVyJnYtHk6viBIJovZHzIin6KLIHiYrG5+JN/QvIo+4xBmk1WCxkX0MQgm3ye3czQuzc7q7jcCl2jiznK1uP2ZpHfTafo1md4tEo+6na+Sxf1kZkNcmYDBl4bqwH5J8nJg5WuMWwTXQeYxQeqskRkS4mZ6j49POB4uqX7CgJbUvUQ1SMEyi08t57tUFoUNgqhez+2UNS1xQxBu2lGHTDA9mqIH+q6GHAoU3kEqnZq9NA0V8KJPhmMylwJiCzLLuKMmNAb0se2ByJbficlUKoCWdnNAXG9+qjb6WkoeB034ElD6wgKjreQ5lAS7JUyQsNcbuOzIVx/vRO5QWnMyJhfWMbSzGxI3tvfET+y6hQ7dL90Aeq0O2mKtQupSFYBoS0XbCDV2eh0QaqHxiaw6ZAVB29EaNlS41pGtlqSwXweNnNUcOFKdbSH34IZrU3Po6PVQVpCwQ5XLEtkDkDcWB6oAKXs3IqFpq0Fbo0E7ObSTbsfRNmNY4lDo0DZrdfmvAy6yo9v+GrqHJOx2j7alpt9G36L8sG1HbmSsbr19026dfEzO758RgGOsvRKm526XBLBHf0FqBm1Wc7jOqxgHoUPjHtRPzBtWzrKcJjnF2hEjlu3AYE866pbhFCornL1CaXrpmsK8IsYj4h8rK3/HxfWZ7LuhTivX5tUhb5Yr0eLf6MsseMng0L7358drjXRd+NiHvSMtBd4LvLU9sO+d+dNbcFdhSxUBkQNeoiPdIY7AM5Sv5BfVJT5uiEXZIkejE33XDI9OdV63Ojqh8AO57Ad/AVBLAwQUAAAACAAAACEAb8EXIr0CAACFBgAAHgAAAGFnZW50L2ZhaWxvdmVyL3N1cnJvdW5kaW5ncy5weY1UXWvbMBR9968QfrLBM6OPBo+VNNvKWFeWwhghGMW+bsRkyZXktd2vn6RryU7bhxniWPcenft1pCTplRxI0/STmRQ0DWHDKJUhVAhpqGFS6AQxreQcWm8p6bENwA3lnB45IKijhracag06AKIJEeZ5ZOI+OO9+3W6bzZft5uv1zec5UFl2bdy9M1JBtIMlUtAF59W8Dv6RGiUFa+jIAuQWTUX42ColVcTrBx6B9jvYDY/xFWjj+GYX/GEdiBaC+/Jm93P7oyCacRAmSVh/XlKVEPvMtAMMR1Bh6ze/SpLL2+tmt918v7nakZpclO8T+3yMXcvs5r8g6js1QZ54E9lNtopJdLaRurJoF0M+iuYktamINspbXHUV1uWXdNLQVXFg+/2hIEcp+cG7ce/itCzW797IjxW+QBSk55KaSOSRk+jP4yDVjEiSDnrLa8fayD7DnlRzNwoSRlzF4ebk3QeUQYX8CqxUBZrm/eXv6QhZXj4yc2IiW7U0XyiDPPapbuUI6eEtlyNSAgzo9LBPleTQ2CqAp4c8pL5q/n+kX2CtFeaLxZyPz9XkFFtHsWUv88pxgnZE9xZjkUyY7HXyAfDAXfKcaQMiPZRqpMowd3KztErz/YWrxRG6cphucLRZVE9BsI8VTtfn7KaHYl6NYLWxcCWUTthFzLMg9iDVzq7bEwxA6pqkJ2NGnYYQNf6t8vHqWXJ5I7hRz8vCS9NeVJPrynzGMxdyUtyzWAGkKf6cuZXCwJPJ8rw8AeXmlOERziMjPLUwmrP74jzcXPwnyjW86ohPpXS68dUqGDlraWrv0y46JyHcFehM9pINZlss0ME6zlW+VluMFg57Pct/lF3JxiL63dGPPvsdtZKvMP4+qDkdjh2tSEDPLYwbQpvyEjcsBD4BL+6Sdp2dt158qIw6imvx+PnW/o3GPPkHUEsDBBQAAAAIAAAAIQCWkhoOBwAAAAUAAAAXAAAAYWdlbnQvZmVuY2UvX19pbml0X18ucHkrSCwu5gIAUEsDBBQAAAAIAAAAIQBto5AaggEAAA4DAAAUAAAAYWdlbnQvZmVuY2UvYWxhcm0ucHl9UsFu2zAMvecrCJ9SwDEK9CasxYahBXYZWmw9BYHBKHRnRBYDSm7Wvy8ly15ymQ42QT6+x0dptUqnEx6gbbsxjkJtC/1wYomA3nPE2LMPq1XJxX6gCW/ZObK52uDezk3f0TncuwI6YETrMAQKM2BJFd3AobVKEmW0MTQy+qTROH6bOzQs2KY5YRT2fYunfi4/T6l6Dh5FWGr4paOPKvLy+uPxN9zDXXObvH79p5+/8M2hDEYroMc6tkezmNhudzV0jjHulCHPNbAuRVVsxreC3sCe2Wn9CV2gKa3M0UydWsj/dbXpfVfdTEIH6tQXH9eBXFdDyMOaMnQNxaaZPd3A5gF+sicztaej0tqo7U2aQmWWeOZLy/S9f1ta+g50+tQJLDksQMchplSmyEtYq2RhTGbgC+RFmoUrj0D6YvySuoDfX1EtiCgf1wzFaHPGI13g6K+lU7y60f8q6xNZV2eU5LaqoerIW0pB/EM6ibyTwIH1ESbP6MOZxIBqKnwW0Zv5BFBLAwQUAAAACAAAACEA3CqEyrwDAACECQAAEwAAAGFnZW50L2ZlbmNlL2h1bmcucHmtVt9v2zYQftdfcdCTVChahq0bIMxBvcZLgnle0LjbQxEIjEzFRGjSIOmpQdf/fXekKMtOXQzD+CCJvF/ffTwelSR+tEZvoK7bndsZXtcgNlttHDCltGNOaGWTpF9zYsODfqOl5I2XluyhiUZvmZTsQfZKK+ZYI5m13EaFYSlobJlbS/EQpbc47QFZbesGvTuza5wtzU5R8LIVcu+sM8LxulvrGPCEkdSP0QQ/+wBlyZUzzyVCMFqJemt0w+3ge7a4vFlcFXA9m1/i8z19/zZ992s0lrp5qv8SvIsG89n0blkvl/MC5ij7A0UFLMVGKIx4dzOfLZYwgR/K8yT5c7p8ez27xOn3NP159svv72Y1RsSVH2nl/YJCeY1vy9dJcjW9xc/XJJpeTW8WOPnunGZJ8mbPqH/CHTKkGl6hDHA0BLQaNubDh/sCWqmZu0cnnp2Nxo1GBhqvX1tB1kEH/oaFVhw16RXkGMRF8SS8s/RMqDbNQ8Q3yOSWG/fsZyveApnYzHLZ5nB2AQ9ayyro0jAcC08BicsQHYQFxBSC7r1o/eSdFPCqAEtpIhBy5r16JCO3SneIz3v1HGT5IBKtd9+7GJZpjFGMsqbBJdodofTsaOODnfVCyhYuAPfsa67RIjmUeLtDQU8NbjWciM2l5QfRvRj3nhgTtl7v1GOmO1UBHooCqGCrUX06X59VX6eR1brVpt9iz7XkbGUD1QVsmHniqxHx6LhK4hjRS7FKpmzHDeof55SmfsU5dIkHeGUx9Q37mHkrvzocqDzgLkmNG5hMABPy1pI54jJEeuRwEXygOfKxP1Yxz9Lu7FY0Qu9sHpGG3AZ0xBd6DIiYWoUQ9OGDdMw1a76iQL1LbB+Czttxfm16GxoLBAps4b2sWShtwxXv0JFwFqg6ASmHTzGRqjxvP4NNCaBH5Le5p4zWCN4L0Cehxn5Dsv0OkyTrGxP6DPsaIg395xVtUOCKBC9CHnkj4v+FqxcURVZitQQ2RsV4io8v9L9rlMfm1/qKqcK98p+6IbO+2L/S7o5a0/961vAAb9nOEoIDyCS994ePmsCo6SE/TD1nHksZsodvQLENz0v+UVAbzj25tARCQRbut3Db5Tn1snHLHNqK5wF+An/9HPa1sJvDUrd+RqJGrScwEfMf591nO/HP2FkmR+CpfPbgD5o4haKaptIZqMryL7XdgP/EfeBh7/8ljgCEux9jHRrgn0SWdswoTCotIKV08d2mn1D1cwUYESXg1hxaYbC1xx8Mp+FJSDwoDkvoH1BLAwQUAAAACAAAACEAD9AMoXwBAACJAwAAFwAAAGFnZW50L2ZlbmNlL293bl9sb2NrLnB5nVLLasMwELz7KxZfkhTHBHozdSCHUgJpCa3p1SjxKha1pSApcUvIv3flR502j0P3JKSZ2dnVeB4V16qENOU7u9OYpiDKrdIWmJTKMiuUNC0mDAu1/kj3AqsOtHicvSVpkiwCWNDbOz0FkIhSyI3nPc9en+YvEMN9OHGNMuRQKGOHqpIRGKsDcFrRCdXW1KiVCOAuACMKlDaClVLFCMZTR4y8roBK8BZEnrNaMhQmVTZHbVyvUVTDXGmkISX4S2a1kgIyhQZoTmKaCsmQUyAiFMgy1OAGBtFAbE6HEssV6oHxr3VmG4Rp3JytLWAMzRrOPPDbJqRaqewLcmaIILHCc19caTh0TaNwwo/Q+2rua0Gi/tjLVeH4rpuQMPT9AC5uiPsXtnA4kTgO/vZqBi/Z57AbPujzMeotVMyuc/JE4Oa7wy3FDOUaL7j45xr6j5wt52BQ7wndbKO13SXBb4NJieEaTX41nHX2XAgj71Tg9p7j2K33dzoezsPhfQNQSwMEFAAAAAgAAAAhAOXl21gSBgAAthEAABUAAABhZ2VudC9mZW5jZS9wZ19oYmEucHmlV21v2zYQ/u5fwQkDIg6KV2wY0Alz0axRsACuXcReiyHLBFqiYray5JJ0HaPtfvvuSEqWZCkpMAFJFPJ499zbc9RoZJ9MlhsSx9lO7ySPYyI221Jqwoqi1EyLslCjkVvTYsOtfFLmOU/M7pitkurQK5bnbJU7oZRpluRMKa4qgXrJSmyZXudiVe2+gX8dIFWqOAHtWu4SrcZyV6DxcSbyo7K9FJrH+3VZGRw4lJf31RF4dQbGsJx8iD8Jvq82p9HFYhkvl9OATGHvLWxVsgBUloWI2VZU0lfz6XT+bhHgsUv4s4Bo7VR9QH3Ma7fg3a2X+yJGu9WWUHEmuQKvr66nEZkQL+NFwlNvNH8TzQLyajpfRJe47gXEg+j+XXij69kyunl7MYXlZ+NfbBbns3gWvYsQ//XraHo9M8o8bxFNo1dLyBeDwCXc37AH3z97OCNfvpDtfZxAPiAm45xn2i/YhgfkOaVhuBLa//kneBGFpgF5RslvE+I7ZZInXHziaaxzQa5u5q+bmuBVQSTiPctjJyjpqEcqVyiTCulT8u6P6CYiaJ/8S87+uX12/uvF+dXd5+dfb8d3a6F0KQ/fn4E7o8XyYnb5+1/onEPT1goBFQUaLsHuwafe6Caazi8uBw9InpcsxbLJUDqaDYtqLjeiYFBzK5Z84EXqb0VKByPAoD8+CX1w3rkzsT5sOZg4S3LBC10tnxHwi9i1mKWpJNcLMpsvyezP6dSDBKc8I+sVi3NRcD8r85TL0DQMJecvCJR8aOqAwCM5tHJBMm9dKo1NcV6UqzI9BC8/24PkR4Ll9pVAQZkfyd9DN1dmtpJvmeyxMisLHlobIiPAD8RvKaRj/gDJUj4NjRA+jSZtCwcES5yCzZdHVjC/yRX2QOi8aaIwC7GGlRBdJl8MJIgm/rHisWLikd2cw+aqLHNYvmK5qtZT6MzejRxi+Jg6lqpYCcRLMqgk3RFDqQQ7PqzJ8fb2LrCydyBlGGpTQjCBXxKrFpPwfpfec1/xPAvIfn0wEAKiDMmEjmycrYAY8EYA+Sys6SsgyEOhYaBmBt1T5ch4EUBC9wDImgBmMgk2vrAidctjJ4q4xsYvn9ZqzGIzJKDNP10sJVqiWEJmmXCI9jFarrrcOazgfihDCCVUGhFFxc/HSmxCTJ0LJu9B09iELOUOQmp/t1DxHHBBLow1fwAgeIcxH3/cIf84uqJkMiG3t17m3d3RNqITV22KSOcBYvG9PZOFKO5xFJgxAS+Z9xkQfQ0ddSgCjUuw/XlK2J4dCM7AHJsH5xc0esH3iug1J5i8AOFqIFjAIIEwsYY42yiPngCwILH1qnBho7kyrwZVX6xtULEux8Y6T3ukFNe+VWFLNiAwvNHXCeaBtlNwGi9041gVpxG0jNirpVGY3YLyWzr8alb7pmTQIWrEmq6R7yYNeBRx+ajTyLBC7bnExMApbLbzHhAvJgRntDmgdR4cbyX0GAYaDkf6yE5II7LcwZyyNNImjyY3BKYacHiWO6k6VIWkeNdljxZ11KxRN5+5E7XauUEftlt72yf8v7XhO0O2kEGoYQwmSV7ulY9KKD3WjEX1DUQBfjr+sxOiH6u9ubWRVuGx/3Ywo/ONwDQiiTtDVNZX01YLOlbBPyEbVHn0KBzo8wGGxPZ/jCHbSszod6mjjwTLTIJG/cGF0IyE/qQ/GspqLqmu50+VUlerOfxyK8stl/pQt9OaKVOzpqNMT2B3hMd+cHev/uoe0moBP6XTTpzOhQuqHK6U/EH7ZsY4Gq411zVvGaBzG+i3Y+51dRnU1WRB0s6AO/3uqGadhlnXAIKhtyDgqq1hVLkLS5OEfqjzYa9iDdLpqyyniDZ5xq0dedhcB7tNUEnVEfv2gesxuJHKDaRgK8WGyQPZC70ud/DFbNoPr6rNWWyv1hBHO4iFrmYsBtJ1/T0TRWfkNkaUmbODHFljFUVWtoBWKDZwCwCHC4DRa6o1zV1kRh3GqNIy6r8SNG+7HfRm+7tacVtDo5DsZxodNtCDzKEytPlEShuW4BOPNgrT1tJpafYUn5kvTzThkKvN76BTHbVp+kSE/wNQSwMEFAAAAAgAAAAhAJT7Cd21BAAA7gwAABQAAABhZ2VudC9mZW5jZS93YXRjaC5weZVXS2/cNhC+768gdJICRUkPvQjYIkHqtEUKN43T5mAYAleiLNZcUSUpbxdu/ntnhqQeu+ui1WFNDuf5zYP0ZtMavWdV1Y5uNKKqmNwP2jjG+1477qTu7cbzNNzxWnFrhY1MEylnrRSq8YwDd52Su8j0Ebb+wB0H2d9H+tv+GDRbbasaDDkz1s4WZuyd3IviYdyJig8yCnyAfU6/V8ZoE4SLotP6wRYDeG+dHiK3tNXARyuayKZ0/VA9SnGIHD8D4ZOotWlyWv8OZzn7LPfgZBSCWIzu5dKNj56UxwU5M+1upBK9y9kNgDfaSY39U03ysA50rrjZT3jgJhx044zTj7AGfai3FuFcH/oK44k8SlsXjob7qtvxePCehDZvr2++XH2qbq7e/XL9/Q3bsm+K15vNr7/99O7Dgvi6+HYD35sprRv69Uq+cFd3JRwz+FqtGmFKn1skoDPlAlEiUnilDwzUU4mkjWj5qFzV8tppc9zSaUb8VYuGSm9vEpC9dNv3XFkRuBCckmB5nsd6uMqI27Pmw7kXs5S0MiSP/c2udY+i+CdEDvLQLQPgXaHRqkqtUG3GXn5HXCUxkS4gFz6iPGw67zKFR2KFxzHLKZoVabamoLzpKGfQJK2E2BtZu1tolxyb6C5noUrLuTax4EoqtZxhH5XUNws36Yu+QjmBj7UehOfOmaMuAGe9yduk53uR3OXTnriRgPzFQbpO9um6zLKoptJt6uWyGR6CGBw1eqcElofHiNuHNISTrbH0EsjoW2s6pI6rWm0mJSH7hYeOzrfSSpgwHKEPNk96NoOZ10QoCxgfXjBddUk2O6UEb2Z3YN4wmJi+YlCRJxfENcnIdsFOrOC1VwSLRckUHbcVdvVcUPjR+ApRYssVSEgV3+8aXvpU7IXj2MBpm3jM93ywr54oX19foi1hkik1OWv0uHPtqLbnjl3yJ1v5c+iO4A7SU6qhRxqhUXVAfq14rQAAQR0IGKJ3ySIdQjqUaF3FFahIY/EsbPqypSizNWazn0myOnDmeM659OCPsbkXKcjm7IJFbLF1MK3suVLPKsX29yX5LFZYxbkviC395vM9to1pnijpMujs+SJbO2S4tGLqO0jz8h5Lk14D4PaARbLuP5rmoaVi815s1ICe0WPfzKw0imIIHQw5W/X6EEKYB1AWJt8bcHAQxh2nOVhDMUDM07jdaa3KeYYZAQ+YfuWBl1jMbRwufpKeTkzS6MZBidvV8F/f8oF4tzCLYK9nDrfO/qdRcpIW7//KqB9MafLD1Wf2SslH0QsL19OlFJ0Vc9AXnegEV647n9B0tUUZ8VctBrcOmVsmcPEv3gr/HNsgxqcT//SyIqD9GyugWHeQpX66aop7ARFDch3I8CHJ2dPXzBOb2vrtZuGC15W+ePH0II4la5XmLvU6b4ECBvFmgBWTPUsTqN+hOnDpQFMCKsyxwsemHl2SYTIDo1cAlnxUl8bPyTOBirhkFCi2drl4U843cKhy4jut4lXfxrukPCtwf6+Et+1Z6gMXiqMXWHzadcJYHDpZnKUX5sdmUQDTG/tML72xAijrJo7xzSg8H+klj+nyWvzXAffX6aXlqyDu2HaLxv6P3/8AUEsDBBQAAAAIAAAAIQCWkhoOBwAAAAUAAAAXAAAAYWdlbnQvaG9va3MvX19pbml0X18ucHkrSCwu5gIAUEsDBBQAAAAIAAAAIQCULcU0tQIAABsGAAAWAAAAYWdlbnQvaG9va3MvY2xvc2luZy5weZ1UbWvbMBD+7l9xmEJt8LyyfUvpIG2cEUiTEbsboxTh2udEzJFcSW4aSv/7Tn5J0i4rbAbDSbq359E9cpz2K5RcA2NFbWqFjAFfV1IZSIWQJjVcCt35VKlZlfy+d/hGy/bAbCsulv3+UGy7AC01yyjeqDozOlS1MHyNYY5pXnKBfUAi5VSKZQAlX3PzbmjBS9R93EZxg2yzkiW+G1TKXW9kdr2FYYEi2/VQLdnqPoVUQ7Pd+1T6odzhJTuA+KGMlJIqAFkwYkRJwR0njq7ms1EMF/DZLpJkGo1ocRaefSKG42Q4G13+pI0meditnWk0/B6xH8NJYiML97k9jmajFyAP2KTcMHxEYWASw2gSJ5PZVQLjxfwaTuOtyBZYnbpUILlZzNj8JmmyuO5oDicncBl9nczgW7QYzxfXFmCWmpQICMlUWMo0t2QVnh+8OdQlYuU9dzBe/HOgjijjuXMsMYoc87Yn7/kAUQvhPs1+kQd74rnFMLuZTn0YxqBoBlBp8JpwKnG8z7+38qoUYSYWciwgK6VGr5AlZR80IxqARcmXA8h5Zm5pOAI7onc+fPgCMylw0MoA6DNqO2iMZlErwWRtumyHF+61KX2/ccanDCsD3n405nFj+Hae0Fr7rATMczepEqQYNwDXNtya1JnXOPdpS41v4rgo5OsgV0jCzO2IaNSa1ApcQ4mFASMblmGzItGAWSF5qEdU9sa06x8SxrhgVir/TNwfpG24WbU69jpN+PtD+x1eUF/hFY3da/Df1LWw3lxej8jqedAo+dj186JxCB9qVFuvU6kPFxdwe+sa9+5u34tCW8HZIcpJeuOUbqzZaimn97M7POBn/2Z1rcHH7lUYT6ZR0NlXUxqhkb8LK2QtbImD9nrN+47zilvrZiu3ISn9xwr5oZ0NZvDJeA3Cw7rOb1BLAwQUAAAACAAAACEAoP1/aa4IAADiFwAAFwAAAGFnZW50L2hvb2tzL2hhbmRvdmVyLnB5lVhNc9s4Er3rV2BxMTmjMPak5sIpba3L1k5S8dgpSzN70KhYkAhKKFMEA0KxVV7/9+3GBwlSsrPRQRIBsLvxul93A6NR+CmU3JEsK/Z6r3iWEbGrpdKEVZXUTAtZNaORG5ON/9eITcXK9mm/qpVc86ad12LHreS1LEu+NnIStlp78VesLNmq5GPySXPFtFR+eaX5ky7Fyq90IztWsQ1XY1BW1wpVmfXFvlprKcvGL6+Z0gJMM7M109tA1Bd4tBP6UItq48cvq4PDoZFNBgobrfZr3SRqX+FOkpyzvBQV9y/MpbyR1WZMSrETekwehd6K6k0RhSh5a+SjEppnj1tZ8jdfetiveMZq0aImq6IUa9D4GWbs91QpD94rUkrZ7hT+vrnUubEF7PJ+ejsHPaIsAXle5fANUZHJwgGWJPm6XT4DN3I/ziutDgl4QMlKZAPBH6c3135h3XwtWwlfS7OfMZFF5t4dja4+Tq8+f7n7dDvPZtOru9vrGZmQX85Ho9n87ks4lODYn1dX09ns7j6Y+GAmpvd/fbqaBsMXya/d8OXH6eV1MHmefEB6oKXZ5e3sP9P73psgcHRzd/v7dDbPPt7dXOOgGYUl8/u7m6FZ8/tPU2MKvHX3uafn/GJ0OesPXYD0nBdky6o8k9+4ikYEPhgPqfM9eK8Qm5TkEA8L8OMYw3g5Jh5xDLjUhDysLWUDD550iwWsu5UVhx9gebbiBTguJUUpGcQW+sq+CbbgT0Tf4xiNx+QBIiE18QBzGBCjmLz7pxGWuoSChjojMGYUWA9r20AQeYTC+oaCZAjBCjiZ2Tcio9fucUFr2egNkP5rSZcLmjPNslwouoytsbHRKQovkojGWESk8ga4kdSsxI/ikO8q89hg2IKJJnwjxDixhI5OOD/2yC9os5Y1p8tuAF9VFde8QTMVsDsDvDkYbS1cb/n6oZai0m5ndtgwryk5r6Mde4ogIEK3kHd2wU7CGGxuHcWxfQ99EXVIm5SczD79Pp/e/2FXNBz05A3srYR0xRudQcrJe8pxp2TLyzxrdE/eg+F86CQgswJWj73YuEMTqN49tGJNdoyOV/sPAF9nGOHf2JppHhlHeDh97LjotZ62ZsWtJP605rUmUZsIxz43x4Q1hONQXy9kwIg+MoWxRseEIsOQYBQzm4rMG4Cvpd9JA1MbKK8z0NqdEoFYvUG9jmchr4745IPbGOPY4aqcNSgB3eKBQ1Iuulis2M7EpqzKQwY8he1O5mqPTHN4tvA6uAN8O8hOeaaHjjOo5OzbK9t8A4E+Uq8ltNdh6pbC17IHGNtCzbZmOfKhGVHAHL//jjhQYOw8ZhggDbYewOIMHz1p0BMuO4TVZ0zCtA6NAdutcpYij4nJd+S9iS+rNI4T/iQa3QCXCS8bTp5fvJtRWbLhOqLX8G/FYHJd7hvokkzp5TQmkwmhzXavSS4fKzrMaUbC6DuxTvWW+9y4Baagna1IUMgZxA34xeSelCCO2DDhW5CHocGT6BFMDdRC5nTDPmxwnEg4Q9caF5qak7ZuA3WoZ0KeqdYlTaHMg7GlhEh7ZELDwAd4BmXqkKFpco9jv47JTz9ZJRa6lZQa9LAatvr8EttB6FTs40toMeiLwkI+tiZF1pKFMWNpk7B57mwJR/sW4dawR/BMCYLxFBFCyqNlkPZJhuArBiBGpnV4K9kawdFRVvTdYn8xBrWo9ny4uk2h/eVBnRzUqpONUzwssBaAH8ifg/zn2x5bVyGfQXhOTlbcYe5zFFg/YKdi8iQ+RG2zgE8JhidQ4B8TFPx6d5C4DeA7ccctURXyO8SC1Muha4YFhjzGHmhGCsWByXZ7NpeyAwRSZPqFJh1kNoNJCQljYfPcgPCLWuZ+1yZ44BnDx5puGhoYaaIOLQhjowjW/5fYvyazhYIsJsZymvOS4xluDu4HU3c1NRkDdMAbS9fzKbFj6oDcDRWFbVBKeiYAKbiyc1Bhyz1ofemqnQUE6GpM8Dl32N1D0MxO5F1IAFgdrQxnGfRN6VuB3Iawjdmjbu2tSD3iZXd+8ZUj+brn6hAVdDad21S+g27K5wyA7ez5+KDz0pz9Rrphl2wdZf1p6USr80Ntzok6d3KvR+XW5pPdDh00IYuCPjsKnnUd+9lycbYSFTbsZ8uX9/Umc+pQG+1I+1qPvzzGNsfefhJcO+D5NXKGgERWm7sMQLXea9P1jAneIbi/vPo2eaY3V9nlzQ0UD3pFX8bEuWEyOL6NbRhM/s2gSvfAj+5mruMM7JhbKdOnWiiexz/mmIL2wUnJsz7U3DkryTIkZpa90GGS9d2Df8J1KTGMMr1hHcUmLeA4Ag61eWynkcER3mwkpqNEikc0pXa5vfGoDNwgJ4eNJU1dCo0TpnURhZWGRf9f/Ysae3wNzhUid31e18PBlk369d2dOym4g6gJOX87tDCFstfhmSOGvw3y3ggYHlyyRFYP9GB4okOkn2WDTQGeRuMXwHlwwiI/t2enn8mFR/zBbSTsGbEJjI9D9CBg67aYC1hZBlOnpGDUdV793s7w099SnOwr8MpDtBNNg6do+WC7fcfw4enbI358WWBQBz9BXegXYYwIpxPTPghJAF8FHI0C0yAisDDYhQkGXCKaXGzgHBh/pw/5f3ZtT6CmoJtbKIdCvLA3VcveYqY2e0yxeP7t4KLrnbnLo3GioABlq4PGYE6UZcqK/n0OUybO3UNPqLllsEZAF35BTXFqNS3eXSxxAqKraHi1ljmPevccx4dgR1osMwFqvaYaHeHPXKazMH70KfI1vx3FZKCpfRkBwcy7Y3jCSECuxwW5HHkg6N8VJKiLeHG+fCUJ/oXpZOiyY/sHtzz9PYRnvdP7AfvMvdMRCCco6Dw+IcHxC17p3Ik490MDo2qw/yAvRjRe/LJMVDAUU4RkuF+0Eolg5E9IW9pssISh+GjhbmSJDTwu9hsKRs0B0WAYIO+AP431/wBQSwMEFAAAAAgAAAAhAEhmyDAKBQAAaA0AABcAAABhZ2VudC9ob29rcy9wcmVfc3RvcC5weYVWW2/bNhR+968g9CStipqtKzAYTQGjddOimVMkWYchMARaomIuFKmRVFIjyH/fObzYkpO4fjB4OdfvfOeIk0n4NVq1pCyb3vaalSXhbae0JVRKZanlSprJJJz9a5SMa8tb5nUrJQSrnGRBV1U08IEKQVciCDW9rKxSwsTrjmrLqfC3HbVrwVfx7hts/YXddFzexPOZ3IR4jTJlBQ6t7itrCt1LjKeoGa0FlywqXCl1puRNTgRvuT2oetuvWEk7HlW/wj53/3Otlc7JQtlPqpf1QStCbYOFZQi2KJi0elNAllpJXnZaVcxskZgvPn5ZnObk818XF//k5M/ZxdegVwllBunjlpVcljvsizWVtbpjOsrgvsSDyeTsfHE6v7wiJ+TNcXE8mXyeLT6ef59flJfzD+eLj5dw8ftbvDj/e1F+m12g5G/kNXkDpDibzy6vBoK/OguX84vvXz7My9np7MticHtc/OGoVLOGCEbvWDoh8ENIpx5It4/5N1zAORbZn0Ne1e10S5jr62VOGqGoXYJtB2urgIygWnkFIxjrhgpeGmsk2VbJSQUFq0byvrg1r+w1VDBHYoG2i2gchjMYo9nZ36KcTzJy9N6dT307uYSUbDiwDoIuV6xRmoEONg/wg9YmHQJRaOBsadkPm2ZZ7rFIM/KKPAu2Mz/Wh0YCekHdPI+ywqq+WqfZIVHkWFb0EnrlNm25QZaV6vbkSvfMKwJfp26BP8EaCxkYBonVpsRteusg9JleJ5K2LFlmWw3eeKV3ZMSknckDwbk+GKcRf5rBkJLbo3tu1761U+ftFxKpnI09xXDek/0mGMs5o5TbEmpW3inLtBklGuqTewbmpOUyDW2Wew9HTzxk2X4oayUQRSz0cyju9qZSHcIKw7hGMhFuyo72htV7ilHwaTbI/L0UhqjncQ6no+EyFgqliRayIbF9cuxHxTpL0sG4DKMXYjeE4dGATuomTe6plsC6JCdJA+bvmRCwhm5MnTSg5ufJc+UIQyXEM33SyC8PlPwnswOqCEEzY6deYa+7MXqc9CInFooIPbHr16CYk09UGOZE79eA3lbknVfd4YCpGcwN7ODYxCZ8hnQv8mJ3gOJaMstMsrxOIDEmzF47In22DqeHuioIY4JjOVc3Lhu1V7QE7eJ3yuVH7JoRBX+atKyFuAycUEsYcHgN3wbfJyj0X69034KBIHeyjW/cMgFqHE7bc1fG9Lh460UPUCqJmWOEVG58oXSSDT5Ye8hHfql7OSWOVw7xsPbwDlkHf0vHFMGNO1pOPVcClE8aHgwHm4OW9WUg10ufEZhimDZqFIPXWNokD0718chsZJVkxQ2zaYLr0liYFKtNkhEgVZI4Qz4vMPSANCJIN7fgMvgoTCdggiY5qGHAcPkYvpp0g6CBaqfqSENnAfZowMUGa5N6UJyBpGaCYahXMEnARtslfnhJVHuEEfkA+XsXIWcDTxcYaiHUo+jZmYtRgHmG4Piq7UF6qGKuMit4e4aiBJ8HcAVK1MgQj2zckZMTtB8CGI/i6P+nXvEkrTcAJa9K376BE54O3qWznGxn4DPyLzgcT8LgusFn6/6UHL9IDoDhnUYw4s4R7OExyYbJOUch5iePhf0SuXjdkN3N1tGrAzkW6N8yS2tqKYSFbHvtCJSMvj3xef6kn/DlOowRPaZgxecTuXqqacW+Mc1Vfekjh9ERX9Cvnvmov8R0z3LPVnT9P1BLAwQUAAAACAAAACEAjopaHxAGAADMEAAAGQAAAGFnZW50L2hvb2tzL3N3aXRjaG92ZXIucHmtV01v3DYQve+vYHUJhW5Up0V6EOKgQewAQQI7iH0zFgItUV7BXFIhuXadNP+9M0NS0q7WqYvWh7VEzsfjcObNaLFIf601G1ZV7dZvrawq1m16Yz0TWhsvfGe0Wyzimu82MsjXRilZ024hruuk9FYoJa7VIKS9/NOr7jrtu23fW+lc2G+EF7USzkmXBIalQUKi08k2vS8Jylejo6d2q2tvjBrs9ML6Tqiw2wu/noD4BK9hwz/0nb5J62/0Q4yGM64C8M7bbe1dYbca3RW322tZib4bTmt0q7raL9kH2Am/p9Yau2Rnxr8zW9380J4yg294/KFob00NcUviHzqllsxJcBDUiqKph90Lb6xM63B4a3Q3xf0pLEWopq02cnMtbdRYC92YO2mT9OXn96cXS7aWqqmcJ8fK6BvpfLU2qlmy5KHv4AUAa4hp5aQFG4DRmz6+RPuQABWuJvtoxFXK1LdL1rmqF1sn4VgX5+dn7Ji9LI4Wi4/n5x+qi9O352cnF7B2VBy9XLx9c3by/uTN5enOxktK6T+GNOLg86vUx5d2K/MFLbHP8ssW0JcgyOCvhvN2mFglgLWo3siW2SAkG463XsYbhptpu5uSNXDrVyC9xKRZLZk29+WQ/FdXsJIydQWwlNhcN6Ic1goQ5ymBi62v85w9f51wsb8ge7Qs6SQI0NxriGNtegm2AoKrTIuNzFbL4Z32sxUpCHcrG5C9XwtfQUjpnc4R7eQkpqRo8IqGAODuWjZbRdqc1Iob6fmtfMiZsSzLWAv/4JV1mvEsWMiWLAsZhE+DiUr4LA+eujY6g0D5oAqicC6yOvhnx8e4iGsox6POVCQvySD+WQmEpSlWyckIH+QZH+KNidc5A9g3wvNBCqKON8fzvPDAdQryFMLZOJ6z1wzz74fOEOKYuzG8413R0YZ83on+42bje8wEPh47ZuX8RlNmkmXKYMqlMUHhZ1WGRPL2YeYabRQTrudt9o1sfX/eik4hEWThEuWftez9wGwzS9++R5DuvvP1ukJVTkJPqaBEIm2nQBYpeplqsEzxAG1lnNyrNAweGgCGDIqQu/iPZ7/gWpYv2S2wVkmkCXvEmhSk3TKLCJBWka1AckJsHE3tosz3yY6T11SQvXH+BnrdF5WtrjIkpKrpbLbKA9ShMKJJSBXCg1kTAcSVMdB0ep7vBZ5eHVI+pR/gJv6PGbfHD+MCblstvXSIzxolK4ipVIRwl2XIA1zqetIE+BCuW2oJ08hAz7FS+90+EQOTT7Ifg4IXMrYIHvs2p/MUEL7uRgemiJefridhDNEMKMbIxPJEB6O7vZDNKoI4EUo5QLLYn6Gu8519ZDJYLfBEcEU/EWHtmjjgJmrGfC5GwkOagnK+Mx7OPttOdIJgcpJdC1dJOP2DX0PexSiJpsGZaq6fj0HCSORznMFAD12xMpqHHjw3M1ODaYVnnW4NET6VOxEFvPm1TPkLYBnUmoSpALHjDoUX8hqfB/vPXDZpQsdP8P/E8JaHgd8Li1V7GPt4N42BsZRIXtxJNka9TPMTkzgC/2vw0IWwp4ZbXcxv407UoEeXkS/+16i3VspstBkJfZhaGWriQ7l4csyAwTnp5KlFTY9XBio6QLY4RlQ4CVgBFMFpxoRu/GKSo0Q46YOBp1l7L4lDyILPakS2V7X7RHlQIcAfqnF3LKRSjE+zo13Dl0dssaTrBgYJrxFN7JNhrYjDTRx58KrG1OsGKSRgF6HB8OormF3q29502nNit71OT3j8tofe2CEDw89qjPq6u4G2WiEx3wNGNHCVfQSPMHWOhjFfaBjIVgXxMT5DN812jpEQHDDwzLFLGLs+dlq+P6F+wlE6eH/xe85evWK//Zqzn8kIYKHVeMo9ilsbHADofI+NDo/GYXIv+BkFXYqmbgW4oG0oUcP1HdOXZLExUOlQ0zVHWLNvi+XB4Id43K+h5THC+XhfaXFkAmfDxxZPzIyKOXS6WnZ3MNPNynP6sfZfK3ReE+ydUE5O+yYhvTpaYWamaFF6ho0XK5iNKXaHGivD76yptVlwX4erKP8ZC6k6JWXPp99/O0kYNP4GUEsDBBQAAAAIAAAAIQAGGwQWEQQAAIULAAASAAAAYWdlbnQvbG9ja192aWV3LnB5lVZbb9s2FH7Xr+D0JLWKYXTbi1EHDbZ0D8uKoTX6EgQCLR0lRGhRI6l63rD/vsOrKNlZ1zzEEs/tO9+5UFlm/jopDqSuu1GPEuqasMMgpCa074WmmoleZZk/0+wATr8RnENjpSu6b4LRT5RzuudQkd/oMLD+0Wm3VNOGU6VABc14VJGOAW8rImHgtPH+9clYB+Wb/uRxKqHqBoNqOTZareTYG0yr53EPNR1YMPgV32+lFLIiH4R+L8a+9Q5WbRMxfLy9u735dPtzlpnfXb3b3ZEtebNerbPsl5vf8fkH85hl7yLaAp38Bf12J0coM3tEduyAWDeoR/CPCzHUR8r0hnRcUI1evkcvRiRBy1NtAIsxEf9oghj5u0GKAaQ+2bcWOqJGNbCGiVEVCnhXkqtrZ7ZxFt7rKHti5KsYnLx2B7OQL0UZsMzQN/DtMd6QVxfjfIWxO9E8f2ZwDJw9Cd6C3BAsK/KR556tHo7QJqf2WGs+URfr5mT0ESbZOtB6pLp5Mo7OJLRXR5BGtBeCo+Q95QqcjKmaNn+MTDHT5UuNyB2qCf0E0hWoIuLYW8SWRmPzAos+O/KdyQyBtO7YMWFO0dGMx4S6j9AI2QbyBuE4si8NR/kmzuH9/UPl0n5A7HZUDgLnWvSssfq1AkDAehxQOZQlMbGzWbCe6a3NvHQx6y+YsaWF9ZZRd+qZrhXDbpr4PnditSf2o6L5LfIr1nd5OXFc14NQujYO6npq0g+ih00k19I3R4Ae7aklpSgXqiZz00I+6aKsLvmYUCh69DU+gKamLpuw5e6R/spsqYcEWJZNlUfKATedZw2jBherR8CEk12bl0RI8vc/lWG2mKtJUGKUDXx2bvKKrMspK9aRNXkbY7z12YRKRb2pExeETOj8U5S7rqzCSFZmCFGtsGlZbM9wssCxlzv8wVfET4qcA0VLRJpbW1yVYF7QPk+g7wGN8NKYVc0WKM2uWMAozZgUznYVZP41qMzTnvv/X73CWQexMxF2aZDg74qpFhp2oLwoCWBT260SrOzmwNZGy/NBn1jLvZ6lpSTbqP2VVj2rB8b2uIyTcK85XDYDrEncldVit20D2tJXIOl5DDwNXLK2Iz149J918zvPX+6F08c9vU3ZJlfORTLzX0yebtwk9tBipZ3NHZ5pdw3767giryrSinGvu5G77b3MIR1Qg7mK90FIxaaPrLiln7RicGx4NUrJ3raGuJOjCJMl11sPbzXd6PPWXIauTdaF+Ve+xOUMom/mM1ovdDrij9FC5065b8NDuoAtmG+oRnL7BfD4fbAYRgsfl6p1nmwD+LOBQccPt7nVYK7ChWb82ru05BbF68XxpVFHXow0kBY5uib4MXgB+9kCQevF4CZVTYUemfkkyv4FUEsDBBQAAAAIAAAAIQCKql36CQMAAK4IAAAPAAAAYWdlbnQvbWVtYmVyLnB5nVbNb9sgFL/7r0CcEilh6y6TLKXqpN6mTTnsFkUWsZ9bVgIu4HbZx/++hwFjOU07zTnYvK/f+yZF0Rp9JFXV9q43UFVEHDttHOFKaced0MoWRaR9t1oF+YY7XktuLdikMJKCRMfdvRSHxN3iMTDcqRPqLtE/qVMR6FbbqkY0Z/raWWZ65cQRWA3GiVbU3GWoreQ12FfVHvoDVLwTSeUznldEqKrTTQRkiXeE4wFMtMcawCgMNIl7G8+RjXEZrcTU9jaQkoB9lCMHvyPZydF9A9Z5/aIobsasLVDsJ6jNN9PDshhIZKubEoUIPoofoSQY5XiyHSYhk0QXvofDTWd0h4k7DacGWnKvrVtYkO2SrK+9YBkk/WMAS69IS3e/vAQT3Z89JaIltMSXIpFIQFpIhzd9/zIkNbmPWS99OMMBy9WKu6oRpgx9MRAxxYC149LOOLGkM6rV9QO4QEw5sNiwc7lp/2QW+U2+agVkM7yKS1nDouWkha6LmuU8e4E7SLM55ipkbRIIeUcoGqdLn+YXdUK2g3cXnatwRmHiIUZ2XtfB/Jgaj8ylXMemX1swT7D2vlzCSR3fCnmG9RLULMyozk5HeRFCat5A8yLCv0AEdQzFOVwtlyOpe/ffGKhLByxx6B6fuTRQg3gCE8G8+bQ5svm0O84SdTsVZXkgYqfMhiFSsUjLjOb3zKC+GoHL0W4IDiUysu0xGT2WG5tewQ+3MFrCjvpVQvek1YZ4gp/3ZI55gvUdGkQ7nOtnbZrqAU6ostlgcXGt3OE+WyceXZ4NhvdzNBm7YTdqPkq639EDbmYMlO5jqHm6V9nxSfB+vec0++V+XsWw7EOG8YONS3NiJ07B63mUwrpdI2q3w0Wz8lfWfn8OF02xqcnhGloss+UU/7SOgfJGKYNQrmZoeSylv5OZP0XE6bQyA7ypnC/2MtfF31yb8RJanLs2L2B0EIVZb+SCXn34yN7j74pOI8s9u0gzv/ZVGxoMBYPHO+qB0ZSvOu/dvVeph/8ZnjK2ETaCx9PPyt/uKYS/UEsDBBQAAAAIAAAAIQADZAWBAwMAAL4GAAAQAAAAYWdlbnQvbWVtYmVycy5weY1UTWvcMBC9+1cIXWIXx70bNpA221LabEqSFspijGxrEzW2ZCSZdtn6v3dGlmwnNNAcNp6vNzNvZhRFB606UpaHwQ6alyURXa+0JUxKZZkVSpoo8rqfRsnJv1Zty2tnzVhVh6Br1vdCPgQfaflv24oqmM3Q95obM9ntEX2D7VIeJ/WgWwjJeqYND0bQmb4VNppcjDIloBurh9qaTA/Sio5nT0PFS9aLEPUZ5JTslP2gBtlE0fub6683u+3unmwIhUpdgJbccpMJ9bZWECa5tDS6295+/7T7mJKbb+h8miNzQhtmWcUMp2P63HBQuuP6vNeiY/pIxyiK7u4vd1fvfpRftpdX21tMayyTTXUsW84arin4RA0/EGFKNdi4V00eSNxDeynSUiTk/IJUSrU5ukcE/jSHaUmnjDEqe+A2pi2reGtoQpQmpzHJhOWdiRNyscFGgpgsOblsINN/pF3lpA1vOU7+HjiHdrqeEiEJYHjcjndAq4mR3dwPoWdWKyley9IKY/eNqO2iL6ZmQ8OPqgW+UnLAUSKRNCX7wpl+Cfs4r1Ycxp3kzrjEQhBWlK0WOz7Qk69sf2Zq1fOzYjz3o0k8p15CTil1mDBobBe7dojwbWLD8SCUjj1gsioAdkofIT/eT9YqBu7L0Fb1LJNzFiDXDl5JTyNNZkAsyqSENQ32DMiAtqeSdZwWZLOZ2Qp3E7sKJlQ4HFmCIbS0oGI+DmArZ6cCqsGNiMOUl8CO8bWT5pCjdi2UU4CD/jfMnE2rFpPFL24EsqyhwQnQoKUXbq6GZTjPawsV0TnZtJN4yhNL+ZoxqMvlyV1NKfHl5hMhID8qY0H0dGcoYiRY8J1ZWVAc56RuVzNYeDiz2Ffwh5ye+DGfetzDZ+HWCT5wnWAbeuGGg9jTdZYar0xb+M9gf6Zmvb9DGZP1eRoogTexy52i36ZlXdUwTwE2pX0xof/5RXi5w6+d63Kp8FP452F5THEf/VXRRUuLdZmnN28W0z68XDCKtdadZOlstMgXUKenxRj9BVBLAwQUAAAACAAAACEAVgsr6mYGAABPEwAAFAAAAGFnZW50L3BhdHJvbmlfYXBpLnB5lVhfb9s2EH/Xp+D4JG2qmm5FHwyoaNal67BsLZZsewgCgZHomItMCSJVx/X83XdHUpQo2+nal1jHu9/9Px4bRcuuWZOiWPa673hRELFum04TJmWjmRaNVFHkaHdM8Vcvh69/VCOH36opH7j2X6q2sGVT17w0IBm7Kwfs31jbCnlveSqmWVkzpbgazj3Jcugtcg+H53IbWbpqVFECtO76Uqus66UWa56ttG6LktX1IPHu/JfLP/+4uErBKbXhHa9Sslk1NX8Spm68yl9ls5EXXdd0TnOma29sx5UuWCui6PLi/CdQ8u7D5eWHv69ITmLadmLNui1NCfxs1o3mFU1SOOh4W4uS4UHFHT2Cf2+87zFo+sxlft31PIkMiVxBRnq1AD4C/zpwYUHAbvfZSwlxWpC7pqktCc44W8+ILZeVIem+rfkN8KQky7JbNDixLHWjtBUB4jtWK+5EWa94NT8xR2/Av5Z3emu+Kr4kNWeVihWvlwl59trILCyvsZZDvUmCxxk6QoQkJoCQpMqRrUOgwHr/kemukcIkIh5zkiycbVAvM9YrUXOp46lgyP10uJ0cxjtybvZdbUNuPhTvJFvzkYKwm6arRgpUluaPEE1oiuzq6vKt/Sb/kt8bySGI+MeBY9SUSfEYNp/yY4ErHDd93lpTaTIirTir9cogpcAOhlRqQZZ1wzSofXH2NfAWi3qciZpiYnEKAdAr4/yXVQ4abVPCudWJnRvTny+uqUXzQLnXPbPVAsaePPRGDmbEFj275xqaDojYcb18wOqhSZKGQrbg8qkMesdpQvKcUHdOQynfZIGca3CcfcUUw3PPUFxX5qYpYwWThVeB8Y6hwHnDOg1/GQxgQG06stvPXcEOPunH4P/MAtPcOfZpqBjpQawm2ReqULbJTtXZsebX3XYRxvAg9fR5LT5xyZWiT1QAfyx5q8N2D5FdjWBbn5AyY+GokJ1vR4k+AJhntoVc+Y4VaEI0JsIWAU7XY176xrXBfoRrx+d0rCTUUAxQ9KADvBKBGRFwlzFZ8nggp2hTQjgYTs7CUcNHu6EyF37OTUcBdNExy+czIX+RBKWWTINUcsjmJEj27gGzjG23oeInJsIYsKleLwn+H3Z8Mlz8oXnkmzy8iIf2To4Ww1kKsfMFDBtCLSRPp/mdKhkYzG0/PTiaYBudJxIcHypMZskeOUyy8Rb9QinE6FKQJSGFFqwWnydlgffTpJ6nKfn44crmZCoJBPBsRK22cEWKElespbgfcStRart8wEZ3e+oGCnNvMaaXHFRDuSqO6EhJuWLyHu7mUNEXfTq/fvt+qmwAmijdsIf/GaBDsB0N980C1uwVVt3CAO2DfMAMrb42EyhDAxR7X7j742vhjLCxewYEBuNQ3U/68PtpNVkom4o116umcnvBZEW4a6rtPEHhZnR6jZjXzzhw7wV2o32sZHevXnJZNhWPl3RnfBy2tv3Cfg87255mjjNJsorbXx4Wpl3FOwXAO3regzud+GybFSyjPzIlSrIzuvcYObPmSf3setty4KDw4hnWgef4cKJ7j4wrqPMWWxpjAp1rv02fIn9W9etWxXiYeDNP36cboVf+tRPb8Kc2xbDBku/cZuWcSo0NPtSO0W2uMEqUgwp1uHnrhpvdAsnrnPxwdmamj9WKU9b076GwaXYmwMNgs4c8WdE92aGZ+wV5f339kewCTXsYouYtZvbnOaxZsXP7ynPj90hO3R4wvA/RUX64DDwIcCYPd4zZ7DVSMOivYQY3vb6wn/ZRnGlLTNzUnfoaHYYCtR0LwQ5ewU5RkhUFFnBRHA/CQTV8YnWPDWUKCeeDik1m54H4C/lOr0O7/XxGW+AwFoaWmvZ0HoNcFOFIaJbFmq/veBfbcbgY/idg7GOoSfP2NIRvUwJravjcNL0fPszMytCK1Lf+8CR3auAKtj9u7AxrBb29oQyaGDLpmpLeRhO/HH4MrNgvMdqUOPwbOgwQeutJwwxBEgqB2YXrn9hc1ECwwcBTf5K4wFRiuYROxfBtGJxV86EIqKXuWX30Nju4SaPhtQ5348F4zYc8LmEHeeDbdMiiJFZ3JjRfq3iyBZ1OcFgnd3D5bHARMraa5QYUJAGPkNKsdhOXHaCVDnUZ2qyYZnhLC3k4Xoz7N2AA+mx4xnqvxdLstTNLzU6IdGPSzLsAzzBMS8acRv8BUEsDBBQAAAAIAAAAIQAngfYP1AYAAKkPAAANAAAAYWdlbnQvcHNxbC5weaVXbXPbNhL+rl+BwdyMyYZinXRyk/OUmaqO3GrOtnSSMtdW1nBoEpTRQAANgLFdx//9dgG+2U7qD6cPIrFvWDy72F2ORqVWe5KmZW1rzdKU8H2ltCWZlMpmlitpRqOGpkz7pln/ZlSt825t+E5molvVl5VWOTPG75MrIVjurMbZZd5uNrNMZ5eCeaEis1kuMmOYaQU6kpewdxWXu5Y5kXcjTzfKpDnYtrrOrYl1LS3fs1ioTvbfUt3IqdZKj0Yns+nph4gsp8fz5QeSEHpx+7qkkXsyOhrNP64XH9fpz7+vpytgvyM//kjeHI5GZ9Oz+fL3jv7Dm5YxShez8/Mp2gpgReBHDct0fpVWmb1Kql2aw0HAnQheLdtXNGqljAFQ0qy2V0rzvxzwyX1tmH5oZbQSLJFKspYgVJ6JtNJMqKxIBb/UmebMJC0/F5xJmzKZqwLgSj6uT951G9pMFpkuEK5S6T3wU4ANHiZRspWyOpMG2amshUjZdZ0J4JdlK1CwMquFTZ1g5gKbagbeKCnuXhIEGtMu7i9JcqOEhwSNX1xAHu333FpWPAVQs0rwPPOOIGCA5o7LJ5DAcdM9aGQ7gAvynOcdqLwQLG2tYfao2iaHj7igPHTum8IFu6x3EB8OO1aZNk+O2TM1u9F4GvktgUpkj3jslluAOGWYyEMGhBXSCo/YevPDoRnky6eO/hbJnl5h6DObdsomhvPln54k264XeMZBQItae9x7sfHrp0LO44FElUmeD4UKbiAlZVMkhmfLqj60MtuzBG77GCIoLUiEcN9cgSCra+Hud9Bf9fDIWaiwfoxGP3XFJICi8RegvtY1Cxv1hbkWR83lvcRTcX1E4GY4ggEEmX1MwzvqV24J6Uuua6bvAsNEGRE0h9zI1bDLzDC3xHJTKWN3UD9pSMbvieDGbtwfsLfbI28Of5bdWpCHatbb7M1FZKMqBCXGi5rZAB1KUDDGt5AAmXgJwiVpStQ2Iv86DLstNIPqL8lGs1zpIjaAtA1cffT6no766EzD94Uz3BJeeh+ZMIxstoAeooD+Vu74C+fwN5CIGufMUdcGHAKgAJvKAuglFDgbke+iHmzED0o1hvQGPOtpDktYNPhhoYBKB6xNSe/RnbiJ6sP3uMJyP/7temLdy2f8n5+n0+VyvkxX6/kiee0YJ/DftAs6XtK2aWwf7fEKNqHjK3QL9+mTBZU+Uu89ATQdGxfIgBI2iCUduw40pt40k5+5VhKvChzhni4m61/pETTiuOHEO2YDT47w9PC3+GW+WM/m5ysQpITGfyoug5KOc3LvkX6gT3KiCYBXPp5Dfhyv0/XsbAodEI28Rdunx+nk9BSXx/TBOQdh7/DvMmng8QasLSar1X8BKboF/1tpH5obbq/wJGWhKiYDeNuzfQkdCWq8ZQHUsgIKlTvSzatLCGxmiKdFL6hBkXmmBrTeSavv+kXnSz+sxAtnuwlshPpcJkP+bDGNGm+S1im/S+IfESKRDNBwjoD+Tmf7x5v7C+jHqLjSgkNrCxrJuOKwf8ddns7OZuv0ZDX7A/YPhhNKRIarMPw/t/gwWU9gh+GsE5Hh6is7PIO1/bU7IaC1xCLOArwDbjRhAcSqbUvNnX9uu+QwVooX7H/iQgS9LrvNWWUBppVrA9Ewwmu/4fS24poVLjiuNz3eQGccSlrXUkqKV5cUvCAwNaBP3FwdkXuYR1ng1MM4dc0pTR8g9dxQeg69sjOKd6Zx1tdcBIAkCRn7wTlezX757WT1xwtu2CtY/ueUuPHAkL3SjNirTJL7R0Pr+/cwlz6QM/4z7VHx6Robxj4Fh4/IcIJn5K86/LfepSXXxvpOHzRWcWwLwrhgLt60tuX4HRYVHNcyGL7C8Fkvatx8URMk9uozM3VZ8tuAXkgaNg1IlTh2w/XjAU65fHcEkctdf43wo2HrekXT8F0aNQ0ZQpwQr7KhPbGpyY1/qBf0zA1t+gqFzjUkw+QH+QCdzdDthkL236Z9Z4AxR+HM/lQJvwOgZjTjDiqaumIae4azAk/MMrptz/oV0F1P7Nshui64hG8qaFP44pqAe+Gyiz42dicVhBh6fI3xu6AKQn96y4TAby+YRxje54oLCItrmF9OoGacfvHX6EvuviAJXFqF951AlVb6rslDt21CJEwNQckFoBM0hmP/wRR5X8PmuTnctu4YP2ZQqUgzwjc2m7iAW3DNA01Xx8vJ2Xj162T85u0/L/5xsXqFeRN8ZpqXHAYj6m23CPICAUdOgNA+QW+4wwE9IK8ICsVNFgZAioBOD0LgwKKxCWDCRCMCnI7+xiA9oKDmJqvWIJDA2YMDigZhMfofUEsDBBQAAAAIAAAAIQBRYvUAEQIAAD0EAAAOAAAAYWdlbnQvc2NyYW0ucHllU1Fr2zAQfvevECYPFrG9NmSBGjoIJWVhrIOk7KFtMHJ0bkRtK0jKurTLf99ZkhO38Yt9J9139933OQjwKZWsSZ6XO7NTkOdE1FupDGFNIw0zQjY6CHyuYBom4y7aML2pRHEMa7buvqXuvhQEwfx+tpjez3/dLck1GV9cTbBr/nu2mN/OZwtMKUjXst6KCiIVLm8W05/J8vs0GX2dPA2iJz6kWfQ4TR5Y8naRXA2/XK+GFA8+p84vhRQbcSjJH1CiFKCiLdP6VSqeEW1UTDSrTEaKvQFN/pE72QBO075iIgwoxz4jojGYP7GgJPnWAmRBQPBpUfBc6nSnWMNlHV1OKBGlOxDaAUOlwWaONcCxyi8x3RYvvBzl7RKjUG8Ykg9j0s2bQrOWHKKQ6bUQIXWj96ekDtZIBTx/gX0P2qFFDts1jkkR3lQCkNgP2IeUplw8gzaRhwGFK/Mwn+uW9tDV2dsK0DkNKT9KN3g/DXfI3nMDf41FoYdBFx2npacbx9b0EHr5ambWG9Bn6tlyG1hFCikrL8mWKaPb2TuXpeWuqiyO7+pGR5HQ5e56ZjM9QrcMJeszbBdhncrwR/ELO7NW7P+StJiMOVjVLPzjaIWyoZV8eLmitOPQ+dStGrl7U8akBq3ZM/jY0Wy/srO5GnhtK48lMels1BPXt7Gb5sywPq41dA/1RMObry1ALMeJBv8BUEsDBBQAAAAIAAAAIQCWkhoOBwAAAAUAAAAaAAAAYWdlbnQvc2VydmljZXMvX19pbml0X18ucHkrSCwu5gIAUEsDBBQAAAAIAAAAIQB3sxD76QMAANEJAAAYAAAAYWdlbnQvc2VydmljZXMvbGFiZWxzLnB5fVZNj9s2EL37VzC6RAoUtehRqIoG27RYpE3bfF0MQ6ClkZewRKokFcfd5L9nhtQHtfauDjJNDmfevBk+arMJn0arjpVlM9hBQ1ky0fVKW8alVJZboaQZbSrVtlC5mYzvq8nw1oLmVumU/cX7XsiDt6655VXLjQEzWc5T3sKeyXpafCXPYxyjTFlhEKuHyppMD9KKDrLjsIeS92LacKNk04rKpuwNrqTsrbK/q0HWTzpp1RwQh2PALOug24Oegf798UPK3r9+9+n27R8pE6YEWSNUN1QDRjRATCg97f8s4DRtfiPVSabsH1V/wtmU0XuzeXXz78fbd69/YwX7KfvREf/rzEeMbv4HWXzQAyQbN8Vu7rg8QI52DJ9e1fnE7xaTSomvnVtq+R5a82AVX+wrUiLBG2ngRsmc5tFjDQ2rnH8TE/SceahatVA6f84yYS9/mcu79YB2uQfUKE2gmJBItbZQO0cZTpmUHeFctLzb19wDxxdSbDklvI0k7yDasaJgbguyleTO55JNypBxg1yFO7MD2DjyBlHCEMD9t6A6cWibzA6pZFQP/L1TbQ0avcaPAaKRS80NMLd4gph6sK2qjpn3kwQxmovVMD08SzXD0zRicX99Gi6lhfWEdkW9Fh3X52hkOghCPmLHDLnwzbhOO2Byes4C2npsp5Vxyu7DglOzpOzFC2x+pDWySh2ZvQOPlI2gmGt4V1Zc5HimFZ5vwkVpe3skIVq4gRaBX4M6szInVHb8XGpAHZKO95TCpI9QlY5sFhcFLubRAzaeYGI+7BGlQNkhFrYHTPU96M+iAoLZKyFRGQ9cSMzQn6OHoKez5Bp/FgECngenEomeEsjZXqk2wO8n3OGjQe5lOmiBcd+cm48edDiRuTQkPwD72Z0krEGJ3T35WiI+dOU3A8fC4GGIF1+4hVf/DcIIugeuBpqULtlcOrSmFH4XEcKeBd2+EsRRA//00rYQcJSOMCexXhe51UqKa9ro1qlCmm6FGCW7QWXCqyJ3F4bjl0oRuKfHSXlBCt9kLpwT93hp6BOXKHdo0gpj41BGU79rxLSNKJiWYMFEu2209G60W2sH1dR7Xfer526RRuQYw5LXuXPjJsJbrhGHjvfmh/tV/OemUj083317SZUEHRzKIDvDTyV5jum1ghUYufIaABknk749Ky4070n0pKqeLNLVa+lafb5UL5etYy2u8bIf+aZ7BhVg/OMFIlnthS8V9KiWy1fC9H1wRSKRQivkAKsF/D6IoxPXEtsqIj5W0fDwuLqNwoEyZ4BFQjYqQhEZL6kZob9+nSgUSwbTzfNoXeg2jR0DbjR9dcRhmRPspe9QSwMEFAAAAAgAAAAhAJaSGg4HAAAABQAAABcAAABhZ2VudC9zdGVwcy9fX2luaXRfXy5weStILC7mAgBQSwMEFAAAAAgAAAAhAKW+1RZSAgAAAAUAABYAAABhZ2VudC9zdGVwcy9hcmNoaXZlLnB5bVRRb9sgEH73r2C8FEsJqbS3aJlUaZ36smlq9hZViJhzwmJjC3DbKMp/34EhdarwkMBxd9933x0uCly17VoiRD34wYIQRLd9Zz2RxnReet0ZVxTJ9s91Ju+9bmGM7aXfN3qbA//gMWV1nRMVJvB2qLzjdjAhite6AZfd36z2IN72XQMpivMW2i3Y7PErnvIdotnOaCF7nR3WyHNwySEbG5Cv2uyKYv308Pz4g6wiMUYXyGKBxObSVnv9CrQsip/Pj+sn9Ph6z++DJFUjnSMPo8MSDQSXghpl0kZ7IZiDpp4Rt5cW1DJmxvARqSTz7+R3ZzCQpBW8uQhlz/IeTAUYMmYgC0KrZnAeLA8a09nkIroq+imZVoBi+mPIEQ1OaoUHSqdsK9k0F7ajqsukJ0JE2ZZJvgntC5SuCQ7BhD6qbxGXayeUtqz8KDEsCzhC5mJSgDqGIlYJmmcLK29D5KImFG5WnNIdhi2wEqfFSyW9ZDXFYav1rpW9W5wyWJ6YzZ2ruh7uXs7z0Y2WGzpoRV8uYGNehwib0wGOSwKy2vMdeIanktSdJbgh2hBGjWwB+0QtDm74D2riMJ2jV4gLboloyssypfIDMrUtdJ2roe0dO9FcKV1+Kh1hUiq8SrszNhLnXSAxt/prB7jSNqb/Mp2R65ZNXh+7mlL0LG80IdENf1cwcYQ4vjnl8MuhplPO4V0771gZL+IHIPzgeX7lFnJgN50Xbbgn30h8ltd806vmYJSI3B1r0zifqO8OYFCZOr0Zsj2S0xTCIj/h4R1xzvRcFv8BUEsDBBQAAAAIAAAAIQAOrUZ77QEAAJ4EAAAbAAAAYWdlbnQvc3RlcHMvY2VydGlmaWNhdGVzLnB5bVPPz9QgEL33ryA9tUnl4LGJXjyZqFn99LTZEJadrkQKlaF+B/V/d6Cw/eE3Fyi8efPmdaiqwbuRCTHMYfYgBNPj5Hxg0loXZNDOYrVglDMGVDrh8qoK8J00Rl4NZBQ6FIogwc8qIPezDXoErsAHPWglA2DJfG+/IXTsZKQC7NhXgyc6zjycjzBewRfwx/RV7iYZvLNayEkXwBOpnbEAgnmUcYOYHIa7B/xpOkZLiHlVVSkjEdkXsPAsTV+lYBQ3GMgRbXUQokEwQ8fwu3vuH72ez4NxMnQsLZeOfXIWaNFWzAhb3NIcXaVmL+zNsmnZq7cpqU8FY8Q6XMQ6Xd6TLMIvJwvzAVzKJUr2JxFSRly2jShS82hkcbXPflKpZFuf7dvoKmbE0EPOW3zFg/QYHmh+7JqRpEX5G6XHT+fXTpu1QHtg4UH+gKZ9wakmAzbTxa9w1xaLY7srsLct+ZCbj0Nqtb3vG7oBjYeHG4nO0srJRkqMdbgIqm1oCq5M6bleIfXlXBuNAWx94X6SJC6+qKbu6/b8+rJnRvC/wCPR/q5PC8XT5w91vx/pZt22HatPS1FC5QfVlIn/T1jL4wNp/+6Kki3ZOkOeNVlDuzcnRnYlcz3IW+6BXsXRpc3vjLfkYmE+/m3lxslIbYngH1BLAwQUAAAACAAAACEAp8MmgjgHAACwFQAAHAAAAGFnZW50L3N0ZXBzL2NvbmZpZ3VyYXRpb24ucHmVWFtv2zYUfvevYPVSCVOFdsBeDHhA0DpYhjQZknRDYWgCLVG2EFlUSKquEeS/7/BOy5csQQDL5LlfvnPkyaRmdIOKoh7EwEhRoGbTUyYQ7joqsGhoxycTcyaaDdH0JW1bUqrbDC9Ly/QZty1etiRFV4IwLCjT5GLXN93KUl10u4k+55QXJcgQbCgFz9jQSRVZSZho6qbEgnDLVDeMiyK4OSuhblrPumWNIMV2TdvzTC11JsLjK6S0t7Q3VHwnwniUZfaYlwxv7GFFyhYzUtnLL+a7va9JVxJ72a+K9RIjzJE6tjQbslkSZom+qm/2rseC0a4pcN9Ygr/0UYruIY0DT1HV1DVhocSeP7WOHJ6B9qmdM0adXNG6KP51N7+c36Xo7/nd1eX3FHHebmhFiiURW0I6w2GpKyzwEnMCeiGWTQefXOCuWu4MId12hBWBAfdSP8S36OjW0FivZDa9W5xvKatAIOaFID8FeGaiWfT+0vJC8upmBZJJV5ERjTszvkwmk4rU5jjW8Z6aSCfow++Q6o5MJxMEfy6jM6QJXY7jRBHUlCFGpeGdI87kAZ+qe/mnQ5NtcSeAz1Klik9LaWorHlLhGQ+6IfZURr1MdNYz0oNIe2vKt6gapqmM4+CETuu+PkiFIBn52XDB4wSRlhNTBoo56CurIMyYS1C8n4vAT8tFq2NJdISJowwccBWYJMkpc1qKK5CorXFJ4EQIgCMOUlaEi9jwQzLiqOlqGqUo0jUgn7YMgmC76T1H2omBKWyMrGUz70rW4Q1kz9YS0Jegv3AdMSos1RjQoFPXqLIJoDGmDk4XC9UcskVzD60LAKU8h9SZphlXKKRSS1ZVh2YzFPWs2WC2iwDdK3c5dB1Ew9fWq5Wtgo0bUchktMUGYjzKv8+c55D9UBFAxaaXkVNtYUOSuTAdKQ7wOqwEE53EG3yQPCc3SkOVNidj243RUw+ZvCWkD+NfQyUJiL0Mrwy5GgKKKoy6+rO+FtJDhrsViX/9GFgLaTEKs2oHpdKUti9GLjECE7lzR0pb/DH7TYeU4Qa6Uc+eODKWozUMDWhawIeu4WvIoVgT1JEtKtuBQ92gHRHRYW3qUL9SmG9GwHJg0EbC34foACnHlYYHTe3aHugHLsN+BAmO4Xhs9CQnS0b7MUY8O8CgdYznHiMOZ4PTYsBGQbYcqhJCQNqbsC6YQWeB7Rxo6RCvZYHJFDxHRnM0NcahdzObAugJyw/Xh+AYJkOyaR0vFkZwt4uNpuwHbgfAsCQoVqP4IM8+BR42XsHoKDpLuz9etJvJ2A5wRsqM/79W7W4yOQommkHPBM0FzyYas8V2jYVqd/mQooYXnMrGt+ECxRs5OyGK6i5Pxtg8hl+Y2LDnFEtGHwkgnUlbfLS0nTDfPDJ7ZyZpoGcPQLBCCcsAtkonJHjckxKACC0HoYAF8MPewNqBIVIDQbSGA2AxobL4cthgHlqsQVO3CqdoSSCQZAqR0dsWfPpR5rcSaZyGoX2kNPzqFFQGHW5WVBtD/bG3XmhWF07Fbncir2e8GQk6lGtTZ3I5Ok05dG3TPcabhnPIZkEfZw9sMPqM9XLt1XE7iX5hsExnT8OFuFdbg97kj2C3owxHlcGK81Vj42KJHbAgqHxZFvvFLE/jcPd4N949Ah7IMoEp2K2Sg4RqdRq2YeHRZrqdQR8VPwiDHVjmU7qvTZUbmJwjz1L7IrIeFY9kF+VTpE8lUZSf2dNf7JyD/mrKxxi4VXGmslfME22rUcGOfJBtJSsKPiAKQK53L/lymG2wKNcApnCZGg+zFXSjMn8B6nKFiGbzBt5JWDAunbHfEYaesIHDOqoMjnrKxYoR/sFGILKomTlSV0r+KElDNGrlCwasT0ZmcHJEbHDrBQeHe6K3TVc5qfLLUYHyIpQlv++JgULqm5mjV1/1/eGmo6L86gYuUbeV/eY3wBZeghZVU4qFyvtFt8tzSM+S0lYuhC3eLCuMzCYFolR/7++Gryzlb9zA3zB19TCSzeN+AnBUlm0RgSsCfMN9lC+iquRRnp7cVJNwnYX+gmomsF7yyM8+VcmuAp9aSOnzS+K7X4f4JCaPluGKtEbuIpSZL0Ll+R6L8/pZNa5aXFS3w9fUfPXWBoNaXb2EHmqafYtsaHrZxMUoQJohOf2KoupQPtgNzr9gGlEHL5qachaKNj+pBK9Pm72K9vV/dKfw8+JIpWpiCJ+kyp4GwnaxvZN/0f38ev75AdXqfTeFTyJ/OUKXd7df5U9YZj3I4LFWnWe0oot7VEdeTBSh6/nlA/rz9upmxBeycHR7g7jSBTaVFANAQxlb7QEjH5ZQxsAXG5NS9N4VCYrixb9R/ksSvU8S0O3tQP/8Mb+bOzeu7tHN7QO6+XZ9jS5uvoDqHt4I5PBWCMOEpXi4+zZH11dfrx7Qp8igjikbHcLxymV/Y4vroJIzme0petYsi485/L/sff+Uv8Bm9R9QSwMEFAAAAAgAAAAhAKSW7xYHCQAAWx0AABgAAABhZ2VudC9zdGVwcy9kYXRhYmFzZXMucHmdWVtv28oRfvev2PJFJMoSOegFhXJSHEVmUqGKZEjKyQEEgViTK5kNRTIkZccV9N87M3vhRZTsxC+md2d3Zr65r29u4GdbZHsWBNtDdShEELB4n2dFxXiaZhWv4iwtFU2YJYkIacXj96EmHPMk4feJcNmkEgWvskKSR7ziYcLLUpSa1CxJiuo5j9Od3hylz4pRmZVBCFyq4hBWpVcc0ireC28bJ/VVtwIuKkTkFwUwlOc8T++WYcH3ejFSpN2jej8vvyV67w6+Xbb8ltC9LosjAcy3sYDvJEb9EnVMn0iyXZyWLsueUlEEdLzIEhEUB5BWfit1PUOizy4OaQoIEMObmw8L3w/Go9VoOv/42V+yd8yyrKU/9ccrlu+CEMADZh59pqFIgnsefhVpZOdx5LAPi/mnDlmShV/Lmy//9hc+K0RCxmS/sl/+8dd//o2NZrdsn0UC2AxGYSjK0v8eJocyfhRTODcggtl8xXYFTytAD/9+4nFVVhxE/7XJK82ebIf9hcVAWDzyhA3+zsoBSH9DP78Zu9sAxP9E+m5VHIRzQ0tsRC41BDoGP5EA28U5LTHwAFoEyOo/8LJ7XgpaQZDyrKx2hSiRWyS2oCo4TwjOYmvLD43NXZbTZdLO4FkB/al9eL1e4jrubmp/XgOjzQZYGQOiTwagNSj9rzbZUKpMkm45CAHMoziscNNFifGe44n2URTv20EUz3bH9g7tVw+iQPsEC3QiL9vaeELubbOCfAswZ1pNj5xtSPv4w2Ww4g24Y+CQXimhcCUXxxyKt7S7tlK+F9YG76/92Zt/mdX3azkkH6RUHNskHVUljUe81bc2qXN27jkWSWTIat8whCIBT7g5P0IRF5cZeL2I7K1FWB1JswFqNticLM2/1FBIg0kpGtcQrN5XIfIGhOcn9pyiKSAvKTu20iq27KUXG4D1S29OH/VXU4tAL9r6wyVhnEtSuiaoO+LCXWqnIX4h4EiBbrRuecZlF9RO5O1EZVt7sb+HsMm2lsPeYbzugn2WxhAx1uaH8YGbDQQNF0WtXuMGLwAZJlkJdF0OrsbAAOe8ymWyXKTGOOVV5ylkKRhClSkpWWCeWP84Pk8PvIKT1zW96m14A0KRgZ5pVTZ8SrnIufDKMMQb5FN5r2UOvC5OD8IsVsXzRYNhim2g1ZbApO2at/geirxidqspqMu4w3jJBH51chfJuUaxEW0A3Saqs4tVnb5wjTKdx/Mcq/HWOuKNpyE7EvHJkveF2T5PeJzaTeQwUJTlzZ0Fj8FsiqdtvWWW998MzilCx1F1rmUxqoYmoQ3roiTL66Zd+PorU281e8G2hYC2UabjlkVfURd+piZcrQc/4QaXXUBi3DFaL2KzLBVDU/QBqzOMyKBajIZFz12FcJMRSCs15B50n/vSdoz5SzCSiIJHUVB/KjO4NDCJ1ZZUWVKaCwvh0/rNZsjw9y86lT8ht4ZVdPMJyQwzhwtocEhrobBhJYfe7SkrIDwHg97ukx+qhzhiqv3MEmhaqVe2nNOLPaHseHRPaFTswk+72OWiZUoh86asclRzSrlaHXIoW+bURt76G7Hai+ohi1TruWXQY4VJ2QwWwlLLoy0qeWInJ4F8HYB9KMl6KUHCbrsDlGao9AGOPde3b4SaGxxKUdw/x5Etz2HSvkyDIlyYINCGgeJtOZ2gZ4CU3euFwE8i5LKjLRFylas5TajUzSft0u02tdm140bX+u2URm3sUFmqnclUCpTmk578BFUcwGz2M64a5bwn2QC1u2WpvHZ6qrDsbrRcfpkvbtlRjYY2zZ2eBsPGm9Z4+8ZxILYhNZAbgObEH3tXmPF02tB7pImn3LpTqqUqkDgSUcnm64jHTig7JdodJCvoZLbWaLryF2wxn/rsWE+xNlI7JwZjxmR21OroEiUSLQbM/rUodfxdkiaE/qgSTYFIhvHCH638nxZC48TTiASS6O55FT5AN1WD63blVJhfFBeSQm3KbHsm91XsXkbNCN0r1kWpKv5V4JFaNNNKvlq42idnn6dTqzF/1LXSZfQEkWp/Dx94uhMyct1GfJzBegnQ7t2S667IDrmKsbNBQPu8JEKsbMmYFpy2/+lkfgk4HkWtWKgydqR7JGAfF6PZqoWVZHJiq3kPhJbJRo3J6Epd/emyChVQ6nwlNwNNdM97c7NukGQ9JYGbs1tD4r4aqPoBOoFlxQjlGbHGo6XPuCcvFVijZuwNW+GvwYD5U9i9Irk56DB/dntNARa5VlOYP4M0TVJoE8T3PMkiYZsGRM4+YeJ2CAEGfkgqexANXKkLwudA62e1DHWtKjVMJSWqAT4btJs1aZQ+b0wdutZZ99QjcjUww/nkWa8QjRqZ+/L0S9m5ngjPMvTtaDV6j+buySjzLzPIN80NEgQSIT4w8qQGw2llRJJJpjz2J/V2dlHEXfx4JiDFMR1rJr6XRe1EtZK2Dms15OMZNTWp6b4xfJtBv7+DvGDPxgyg0pllOWgffdlFC6FIffrzJGH3B7AxxIW0PyKx8H+f/8dno+mUzWdXEaGwu/v8fjoZN4qB1Jee9pTmzTFeiS63TCo+U+FCU3KU50448acirFCLPs+TWXk8n80w7bygRsekSrSGTTue2A1LmQarQmU9Sd0IN1mf5HJdnFBzudadd03XFh5kKzgZfw6m8/EIi7JuBuXR9QCIlHyDjWoD1ZaVF9kj6AVRTS9jQGm1ukLFDRis/E93UwxVmAJzHPvfQFodz28ns4/nHEUaZlGc7pAfk2IFd4v575NbjGRNpZkPNpro/Cb5YgSxDqKdLBNB3beh8zTYKUEv9eI0TF1LfuI7cCzxEUFlQP04/roJDI5fmsDMzZZsfgAyfO+QQpExIAPYdfAYet3qNYMCTtb77eTcChzswNBx3vvQAr9lS38lTQC8eBE+BDmvHnDYO9wncfiWqTTt/7HyZ8sJBMvkA02L/h+T5WrZig3D3jnBufmnT5OVdS1mVXGopT6azxNKb0LWdIcm6JqvdM1h7TVe8YP/fOl7mqpxrP8vcza7tZ+RwDx4AvvN+gzP8yTWL96UCXDVHMTiRQsxNMlV70u9UsUmveTD+f8BUEsDBBQAAAAIAAAAIQBeqXYadwMAAP8IAAAWAAAAYWdlbnQvc3RlcHMvbGVhdmluZy5wea1W32vbSBB+118x6KVSTyd63EtRSKFNzV0psUsSDkoJYi2N7CWrXXd3dcEE/++d/aHIjeK2DxXBWe3Mzs583zdjJ0l8Oq16qOtusIPGugbe75S2wKRUllmupEmSuGd5j8G/UUJg460lWzfjoQsmBFsLLOCS7XZcboK33bv16PRW7uOtRpm6oRBWD401pR6ku6EU6tH3o1T3cqG10gXQdjxXlj32a9Sj16V/S5Ll6mYB55C6uFsmW/U/6jRJrhcXq+X7a7L89fpV+SpJLv5dXHz8tPqwvKkn22syXL69+ufDkl7+9n7L1bvV+8/0+pBqNFYRPo3qe4qcVpB2TBhMDw7DRjBj4Aq7wWCbTUnnVQL07MhKXi12sMYNl1lIv4qJ5/DnG1gqiZUnxJ1okUJqbOnu4FuOO1keQ1qtJJ/scSMb/YKbIQoHQ17RXIaNGIR3QCRHp1Iga01I2D2acYOPNaV2yw2MsBt/zm4Rdpr3TO/Tx4Ax2I65YyejfYrpU6TgCVnMsLEibOUFabCFezWI1l/XKuD2DIiJoUdaQse1sfHmEQXzVUwQlF8H1PusS68XNz4x7FHa2olMDZZQefEwl8LBvDiDaTvGR9nW95pbNJG8gkTh9CpICl617iPL4Q8Y4+SR8tnRkffClYUVtFT0F2qCwrXG7TNqeELxTBG5MzXbut1L1vPG9VTHN9lDSjXLdr2vGzEYS71QQZB0Aa5VKn//IRRI3ZWl90xL6tS0gPSxf2jtuY8xwLI7dPxDT/0AoTByevnSBRtr7rjkZjur16o7lBVR8ZzmT0p6Xq/3d/cdKftJ8Xm5QZu5MnNQGh4OR4pHb0t9NmkO5+cxsUmtSMNQjieO6X1zdD7QXwDNCioHwvA4KXkSrFXqzn0Q2HJDspnDGuAEtmFcAv0xQtlp9gys3oOSDXrY0++GwAn2A8WTSh3ajkxfdRVKPvwC+25NDRpf/bFz/zmS3TDKS/xgqEUc/Ximon4u56dcTqA6mL7vpjELbmqBnZ1pLsR4tsvWSomYXhRTcJ6kcywaP47cIJoryFl+RSVTHT8CXKq1avewZSb2EaFP6iHkXPif6iaK4xRak759/dlx2879T9H5O0eS12VQq1v7wfnf4urddTX+jAi8jb8uvpRlWXjX21v/5ey/VCmS/08ABtRoIyxoJ0iUdsLikHwDUEsDBBQAAAAIAAAAIQAq6X7kyAQAAKMLAAAVAAAAYWdlbnQvc3RlcHMvbG9naW5zLnB5nVZtb+JGEP7Or5jbL9gqsXpXqR+IchUN7pWWlwg43VUUWY69hr0Ym1uvk0bI//1mdr0GE5IPtQSyd+flmZlnZrfTMU8i8x0EQVKqUvIgALHb51JBmGW5CpXIs6LTqdckN9JRnqY80nteeB9ZlZHiMlS57MEk3O9FtqmNF3kRRCirZBmpwpNlpsSOe4lIeWF1hzxKQ8ljX8pc1nqeZ3eLSIY7uxjXoueqdn9ffE/t3h2+90DEHF0mgiO0VBDKtNMJ/vbvlnADHzAHwWTwNZgOJj5+//oLLUx9f+gP8ZMxtvDH/u0S3sMf89kE9psgClWY5hsPXwvMURBiLh6FeoYvf/pzH8qCZ+GOo/IBpURWdT5PR7MpDMZjeNPWNuZ7nsUwWEAMf81G0zMBmVPGcFcCmpNeLmJ0EnuSJ/n9NxF3jH+9gDkpCr3fbRsJS7UVcbffP1mWfKPlYTAdol300w4AxqPJCFFjMogyMU/gKcwUjx1bjH5Thh4QzD7EIlIrrHkP8G/twtXHs6V+TUDARyRay9tw5TDts2AuvMP0xyG6YX0tRY916EVbHj0EmGtJWB1SdxspyZHNGRxodcVIgK37J7r4R5QIU8dI7DH4p1zGwQN/Zmu30oaSvMzi80AoKXZbApWfg8jAYVd7yR9FXhasB+wq4/8pemHuETph7YF1hYaMbxuC8Q0/GaM9uITM7jY2MXEGQ4i8wY6FpiLeNiwcsu3qvdayNeqeoKMHu1SJrDyar2lwKXHa9CkO8i6xrcs03YUq2joyYQdc4EUU7k2BVl0y2MUEO8G/8eHw/kNVub9hnmjZBUxoyjPHfHyEpivbIGUoCt4eGE7CFhyxKcAswYGgVVS4JOGyAD0X1JY3YejU1uSoEb2T1TVE2zDbcMgz/CVaQz3l7BikJsSKFNavJKVJbOeEhVqtbhvjAiuAg6lfjyfTL5ph1FV9Oz6PpOvBI5d6gBUXdnVv2eG7UuUew2o2bZsRHoxI6q7WZSX+6hekb2Ned+LbRWwVz9bOtIRuVnRAYXhYisJBbCbRRoAmZbZBicC86TyYDLjk2hjgKRa4wFHgNo1mgRY41WnskNwJeYl+JEEcRClj/IzbklOf0ERvxFHU5ER7TNjt3B8sfZjPxj4cjqeGYSROwdmn0fSatcx+y9HIDep+mg+my5aWSRYsZxdsXeNpsPTnr7pa+EvDUprB5siq7Z35fxY8jdF9HZ6enabAFZH4yPQKS5Ww330KAQ5GvIID4a/gdjbBAc/O21mfu54mAnKWqmrYf8JHPbJpUQ+7s3liwWEtj3OvQaVBalRv5+JusFh8mc2Hx0wYXBbDCTDXrUwQZWYOKMxfTRlT6CtDsZfEsgotTjVRGuuXg1PhA9fDoolQD5z/GeP083jMXkW36l/pe8u6f14qaiTve8nls1NfXjw0gKVzNCVubOq0v9fqFMt836KQRj6cz+5eA87quXbazy/mmh5QyIFVfezr2Zg/FVicE9gNInvhOl5ELlyWzF1IXrom0Q0n2PHdPc2zHV2VkMP6k85cujUdiZ6w+tLWNoGk1leL+2cROzvCwUXsvmxGfWFq1pIurd6Yduvi7g3u/wOODgTP1kRsXOO6dT6g/NPq57UuOL5SvSk7VecHUEsDBBQAAAAIAAAAIQDvpixh+gYAAO8RAAAYAAAAYWdlbnQvc3RlcHMvb3duZXJfc3FsLnB5jVhtc5tGEP7Or7jyRdAQxvY0mY46ykSxcaOpLLsWbpqRNQyGw74GAT5Ofomq/97de0EgyW74YMHe3r4+u7dny8In4+WCRFG2FEtOo4iwRVVyQeKiKEUsWFnUlqVpd3F9l7Mb8ynuOI1TVtw2BLagSl5S5jlN5G4/vkmM0OM4z+ObnHpkJCiPRckVexqLOMnjuqa1YW1IikM8V6DILA6LZ214XdZRAloEXyai9vmyQCP8vGx4H0ue1v/DXFaGe1KKr1Ro4b6fUrCB09Qsn+hvs17V97lZu4B3j0zv84DzknskZ+gjkECPZUWT8zCYkgGx0Yr4lhbCtqxpcHw+OUHy+4MDyxpeXIxHx8NwdD7RnG8l51sQbVtfhqMQyEc+cJ6OLqdhdDG8mgYeGZ9Pfg/MJ3AcHvgHHnn/ywFyWpYMI7lcFgWE0FEeun2LwFNhgC3rYxNtBxz7TotByJfU1TvBpT4wIT/y3cQ17RMIoqQI+iQ2XzWF+KZ1n7BCSMKypnyzjOowH4oiSR8rXlaUi2cln2YkZbe0Fk5N88wlbz8gqzIWH04BpoVBol/fxUfv3kteHy3xaZGUKXVc17+jT1qSC8aj4Me4EDR1TE77TTa9ll8pS8QMVHoIsrk0APwn/wIyCtpXNrOMQHE0m2Y2pme+YyTukDRe5hTSUoCBjnzPSq6IrCDGHB8JNcrGl5ldxAtqz8lg0NJTPhaU23O3CS1IbfYn8AewwuLcURKQAaVE3+gzbDKi/VsqHBsqhBW17aICGzTQ1CY0r2lHu9XyBqLgbCxR6952DDYEpQWIkcaEDbWh0O560nbvFdMNULTpJoNQSVFRPjogto8GeaSSr1h6MlWmrWAG533Z30zGkNO/X1L+7GT2NBgHxyE5JKeX52ekuo0SMBtC4sNrDW0viqF5PTDxTL58Di4D9Ao9hnCvdFmjDb5x1l2T4eSExFWVs0Q2zUiz91atml73bLeFkphBuE1Z2nFBaMxzBkmFNliDDFJmhAmovz/HCHiJOVqkkCkFgLiOJCCc2kRC0Z8ZzVOS2RAtuXclTZW1MOsfHs3XCLtV2/61rcpzE6LGysw+vgyGYUCmx5+DsyEZnRLoZCT4ezQNp2Sl2tr6N3t3Qzj8NA5e4PdlqKCvNpAiMmAXl6Oz4eVX8kfw1duItImqc9lspLjJ1XjskVgdOZCwRSW+NwvkJDgdXo3Ddl4RNa7bMXM0mQaXIRlNwvNX7PK0bpf8NRxfQQd3XkCAtwUNGW937bbdgLYOFXAKeAg3Glxyck6uLk5kkIPQ+Dog9CnJl5Bu3eWkv4Mdp5T8buYBKfSF1AOmuqkHGGFd2brE2qDaX2O6EerKKit5yoNhbcxgDdEFlHSECSqXYiCV6lawhmawiUpeJt8atnedJZbmNNLV0LActDkSyBZoAbGFmjei5I6CPDh/KH+I8y2Bml2eElB1g6vw9NfWemZvl/CgU7+a1VWu3y8hzCl4jq7J04fTRflAK04z9uTY18uMZpntArnK44QC5Rq6IPyF3xa1h8ReT1c15MKpZEU3bSrorZSudY9cX9/SJ5pcF8fnZ2ejELa2s+mZfCiyjjd5Q96pnjtAqmq+psVKkvkwjVaXgbOV+s3hqPtr6zT84f6qhgrVV0uWdiEtyojTWzWK9Larsud2+qc6l1br9im14uXj7GDeJ/h7ONcn7SN2vH0Gble5sndbr+2umzEqCvlzMw1BpCKAGhNRJGcQGfWdqvFwBv3Wb6bf2Uwy4NLc6x5Z81aFGT/lcCPFyLcUFvUrxUFT4Q/HzVrmZu7A+Wrb3e0RWqB3RXJoHRBFwo8urzxiYB2nx64QNfDDUjP5+6F8c0TM4bwfKDZAMM4BUAtmjtwnxoceweVw1oQSod+Mfd0gCIw6aT2Y2JTWCWcS8JjgjafOVsyky25XQGMPBhQzDX47LYkbq6EP00qQQP6gLuiYMvRdgZ2UyFuHI7/c/eGVVw8IUSnKgiXtODwycccKAygzUWd5GQsZmZuyzHXt7QT1nxJ2LuInR14B9GbX3S4aLNjOPgZ3kpw9UDksK6R/ojVL6StY/3FUg7t6dHsJ3zJtGpTbnnFG6/ZgjiWIInXlbzirGFpbh1UGTfO23EjA5ldL9tVhEh+IEB7GLQvlwNsZCRpm6JCSn6kZDt2H+3UqiYhS8pOs4Q1NI+BgC7JaaXOvME9K804EZm0z5g2rXGyMVqw7VntY93tNl2YDuB1pooIxWrwNZPKBtDjeKLXunlrZay3YtwDXO1dajyCiO1de5cvP5KiF7f152RGP8NmMzF4Lfx23MVPtZODte8uL7gSf2WZYX5nEdkevWrA8x0Ko7Z0A+3saihJv/qHgbNg2u/XAh/+MkMtpGxoNBZyeza3/AFBLAwQUAAAACAAAACEARomhsJIDAABKCwAAGwAAAGFnZW50L3N0ZXBzL3BhdHJvbmlfZmlsZS5weZVWTY/bNhC961cQvKyUanXIUcAWLZD0HAS9qYJAS7SXiUSyJNXUdf3fO/y05JWcdA9e83HefDxyhs6yoxIT6rrjbGZFuw6xSQplEOFcGGKY4DrLAtYLeY7fv2jBPXcghvQj0ZrqSE6Qt5DEvI7sEHc/wdJvmLNk/BTxX/k583hVDRT4ig5x70NYx/0j5T2Nm/LUvR4IIho5ONpMdDpQlaKKRDZjyvTT54+/ffycZdkvKeccrP6h/OV3NdMicxCkrPU3oQZdgymCPz1LqmZNVY20UQ5SVI6sd5ItwW+MD8u1NkQyD2TZQI8oltrJGCSPUJ3qLtDzz6ssvDM4M36Dc4eu0nuJrqoePig3jIw5lkKbE6TyHEPiokzcRR3b7IXBjgNb8x7X7u3QnDQ7GROjBGdviEUQUVE+0LWIhv5tnM6b2vWCH9kJvbiLXI2CBEbhdkdxYhw2vVWTBPtzxG2DyWxebWJeA9z+8GE4tw1OgHWWKmq3jyBwFtA+y+meCHa1b+vFjgWG9VZ1bx28EV3rcRIDvZMc/q8vKgD5vdzf0/au8upETY5DPFyG/i1iRuGadL6sjT4qkRSwhGEA39KVuJ1aidQM0SfaDUzVblSVKIRzlcGlCDFtiQPrTQNoaYdXa4dDdne97MyEaUal/ZISqkKixcK4wZxMFLdAghwru1jtfp1hmnFqqLaq2G0tSb8mOOQBC+w6JhOFyWxlvD4KQDntTUeGATDtWEd8scRXMLzWl87O0Dywn27sp7Z5Gpk2lD+1xRWvYixu2v8NEKhb3tkR4X6cAVQYQesmoYHBh8O5Tjc/5nEQwsDJEWkzGXonTzDuoieb0L2nJsXxfe9kB7uLEiNtsG1rC3Vf6Rm3NfJoONmjUA5YZWgBfXW+jOj8o+Ucgoca/UXGmaJ/0SVd+jrex6vzB1ZlsAKvWyfpe+ausUp0uRYVM3TSeXF9cAvuG9JmlsRcjLIaUozFw8LJcvP1nLbaEt0GSn1rwiq5ut7G1Kr5tyMsX6PvB1lYl+jdu5vgXqRlOKfQOhc3UffScA/bj2RgDbeDO//LuI8Oxv/qcQfSuN89FSy7kXGaL2ZYAZEe89u99tw6+WXlDx/qZFfsC+EiXZcvhM8iDHOiO/tEhPav74bt9hPjnpdhnqQOtBK6wib38h7mOAwT25fa/7ZDPyH8B8chmh81fq7cvWEL/36/UpIow6wsOa5x0bxvs/8AUEsDBBQAAAAIAAAAIQDfil9JRAcAAHUTAAAaAAAAYWdlbnQvc3RlcHMvcG9vbGVyX3JvbGUucHmlWFlv20gSftevqCUCiAQUInlVxgEUiU60K4uGjp0JDINok02LCEVymlQ8hlb/fav6IJuyHO9g9SCRXdXVdXx1tAYD+qSi3EMUpYfmIHgUQbavStEAK4qyYU1WFvVgoNeabM8Vf1zmOY8l1WcPsdk0ZXnOHnI+gnnDBWtKoeXXZR3FyNyIQ9zUvjgUJMvPy0ezFR/fYC0rw7ssm++80aJ93yzXsWB7s5jwOGeCJ4Y40++Gvuf7By4M9Ua+GVrFGlEWWcSqzDCs0ReHumWo/8wN5RafR5AlHPVMMy5GkGdkfK6ZE9awB1bz2myYSL+N0If7KmcZPmV1mbOGJyOo0WU8iX5yIWWh67+FixlcwccPH/wPFK5oPf0W3ExwySFPVWWZc+EMoi/h7DsuugPAj7MOFsF0A8IXZV6wPQZEPlasrp9KkcD1KryB6jGKUTn0vI+P7NDssgQmaxDw+7dgFXS7Ue67jzBZztRSzArckxVyZRnqY+pDhf7sLQle5VksQeQovSTdlcSfLM8SCm4O8zUst4sFhCs4J322tSzKJ9fzbFEWccfqyPg6qkT2M8v5I8ezygwdazHGByEwWC2z641gOA2XS/TYEKV76GXESl3DrXTuCr/GuEanJjzFXMmKrIkit+Z5imHMy/jHuIX+3d39CNK8ZM09uk1Cd19iKiGeYg/ef0bwFigO9Idk+JGUgezy94xWZ0XMx0ok/EduR076sVWK8fhWJYXtsUY1oYrAO9YgtrQYaLPok6WajyLA4R8IMPTinolnB0oBaEJLPxRFVjx2Rpwpa9SzyYJjeSnapTY7r7Sybb66nq2RWfUVzjFTzvx3QbZMzlYuvblGTCc7RZMSjhUjqwiegGgWHMtOjKhp2UdS1kjbtmfPUbxjxSP3+ucjqFwnK9LSGaHPVEKObOk9k2xHoTnk1wsmsazmus65TrPjoOQOcQN/gjaPn1jW1KBShWPVeNZ8gDkKO/YTj2gczwJKZ4TGSpKlKRaaMTzgRgkNehjbGpOKhu3vxxyuWV53BMxh5LVgbwW8L484X/pL4p+jRJvQ1/YJ3vd2/QZURMdv6/YLezT/Rhww7QbkypdwGbdNRgFnrHtD53O7TJCbsVTIH+l30zLvsPXdq9yUx2OsObaNC6lgsDOwU8qPdzz+ER1wE9Vu92yf8jal+KiD0dW59DuH9jr3I0ssflGPY7n7gtkIin7wZ+deHdH2MAr3WVtzyT2KDSMm6w3ZgknYsox7+ez/eUBwu6kzXQWTTQCrcBHAsWu6LsnwTrAIv86XcDtZr38PVzM46lbsytHAN8Jdo6/nnZwOfs8ZzxNIHbQUu7FS60jfJ9VyeI7KWgkkS6IUvGcNer1u5Y46O+5IwL3nvWLPZLEJVq+a838aUvOmi3GZvrRIGlMWBY5yGKVjh/by6e7DvSySgrKw6CutpwtsoHI6uDBMmN6qJ4m323RroLJ8BLJrW21ZWXeS31gPBWXo8Zd6/g01HU8JThlqg3mcZHFDaUitU1AfP2o6dQ1jGp7mchbvTK5IKi0QpU0Ra/xLoceOXNIQCxo6cDQ3mpkQ3d2eeDRPJ+wvEU7EmOaVaxZHJqtl0bHVtMLsGboyVXnVTKKuWVQV7sUJY5A+oWP044syp06xuklb1dTYS4XNaitWuKLpdrUKlhsf3Yj5JIFw1UMFFcvkuV2TI6/ndabaOZazopHjxd0vMRLdLibLTTCzhNx3zQQvIZyRkBT9bd4wjxim/Y7vGRz1NH7CSOJ0pvJLn42HntAnCXfIWKOQ7FyOcxZx5Ru3LT3U8Mn57w8VpIciNiNKB4CjVkciQRXFnuPOa4n2nfKZZa0dDDuArymYY0lRFQRM4WhKuIzQ1Pm6Qu+CTmIIlzCbbCZfJut+sWuVOcEmvFAGaYAZGHi8uON8vJTYlShjuspU8M8QG0KfSPlXVwybPHIUpFZBlwSUXPm4sSWrKKWOLmKFX9SVvg4N28gP1T3EbCQaRe5QDc8vKA8NjtOu5KwF3gWwqhwpKKdTJ6LmMWZe74ZDy+VTgR3/SqmgXl7QXO0PsuSCR8iVtbnYtdc6cxeiacFr7b1ws1KAtwu2QgFW6kLdsIbb9eRrMPQu7TYYvri/0vuDP4LpdhMMexc8uku+LWxYHR7wpjm8KAzRY9K8BU/bw/pOeuTKFQ/PWeIaV3uX3NlhSIPjEjReuam+ftBvn3sRUXdRnd6yDDnOlwAnnE+D2Sq8Bf1XwPwagj/m683aqkfTyXo6mQWfBnqzZm0ZWsL1djndzDEHWpKv8Ouq/w3C7QZQF2lctyKnigQa/lfjwSrYbFfLNayDTXgt52KRoOXo8q9bhATQfWyNeY8zzhqjsppvvsMsuJ4vcfLBPTh2MxHvooo1O8rB1lHy1t7wfUV5+o5S5V2XMur902AV/Dv8VwAT+vtg+YY1OpK32y+L+fTTQFUnCVvae+4iWYw0Sg2zhtX/clRv9zS8uZlvMHyD/wJQSwMEFAAAAAgAAAAhAJz0tj/VAwAADAoAABgAAABhZ2VudC9zdGVwcy9yZWFkX29ubHkucHmtVm2TmzYQ/s6v2DLJABmX6Wdn3Bni485uiUkwvkunL4wOyzYNRkTIl2QY+tuzEsKGsy/XztQfAO1Kz+p5drWyYeBvw9kekmRzEAdOkwSyfcm4AFIUTBCRsaLSc1y3rD7lnT/PBOUklwjJ3SyECZimadzN4xl83jHwlmAbAEs/8KcxMJdla2ljnwvKRzjmLC/Inh5tiRyNgHcTOSVrOZP3Z7ZGNRWxr6PwLZTbJCWC5Gzr4ifOpZXCHD3l4XA38yO/t4UJ1GoLDXiLq15AtLcBW8cijNtF1aGk3HAk3WQ5nflvEbVlr9n2Im8Y3xNhW/UD5fcNrJbejQ/hAtp18HIOtWANvq0RFG5RlVqGE1HnEk/pqEqSKlWKkVTcaGnZCkXxwU217zA6YaPRKg/3eZZajqJ18vzwD1h/Ibil7HWV7uieJFnVKKax9ybw/zVRPQGZqnVI0H2Ka+pymp/TNi7QTnNSqSSm8Es4X3xXFBm7UNU0OYVQ7r5cyjNUS5JX5o9ZsQaMYlscd2yV8vEgH3v52MjH8jkRBbnP6VHDwIv96FkJvUDOuvKvvVUQw7tofjsP/BvU/hoTGYVKTdA6v6x6og4OUrbdiYQVl0S1b71ghXi2VUgSj4oSOY06zo/SqF3LoWvpv1/5i6n0OlL6nGBnAFvKd9qH01e9xtaSNOB/mC/jQZ+4kPM13ZBDLhKS5hJ8PTjYaKRfypytqb125UyskDRXuyCI2kbrPLIFDLLcOU6FM4GfBh52/7f4Wkq7IuVKTuOxme4IN9VE4m45KQSVU1qhdWNASaLf0Lgxa9kem7prFc0fxWoxR9m8IKj1qRraVJU0iHETeYtYHrkauQCYMuXmGExlN0etUTBpisNuLKWVFmxXnel4krW9r+COVIn2lzx7yHK6pXbXfNX56SrEco4hdVE/Ade6z9FSjdbmWsE1RjLruufz1dDLdo3fTZtnneXzTOgEHTeS6FRatSrKxtKpivzb8Ff/gs6tYyi03NNjqS/pLHl1Jxr3OjFVi8AvU5+JialUNZ1zUc/WqnY0WNsqJBc3eAFjscI+q6qs2NqqvMdQCd4dfTVw4Mef5XtsqHCc4m1fQPLpQPlXW9/KXaJ04TkaWen6H3H5obC/D96hc/rAPtL/D15n84jfn3aOj12J8XU1hnWWit+VAR9/nsL2o6oz3SVGAU70v6B25HTQR3M7RPurVyrOcVOSgNrYI5a9cBvzKoQXFate4F0wDTys8Qr/kNE9LQQI+kW8hjf+Dd5P8lo4edBQK+QGgjB8h03Wn67i3trX4OO5kL72S4UwjW9QSwMEFAAAAAgAAAAhALMxszB8BgAAvA8AABUAAABhZ2VudC9zdGVwcy9yZWluaXQucHmtV1tv2zYUfvev4PQyqXC8bMP2YMzD0tRtg6ZOkbjDCsMQaImKuUqiStJNXTf/fd8hKVlO3GLAloeYl8NzvnM/Ggx6f4VWFUvTYmM3WqQpk1WjtGW8rpXlVqraDAbhTJl2ZTarRqtMmO7Eykp4XpkqS5G5lyO+ylqG57ws+aoUQ/aaN42sbz11zi3PSm6MMC1ld+Qp7Jao28uzehswG2XSDEKs3mTWjPSmJgwj7kV39H77zSel6ti/qtVdPdVa6SHD8WDw9Prq1XTGJgwMPovaCBvvokxzsxZ5NGQReNSAR0tjOTgUXJa4uk9g2+mf0+t3ePvzr6eno9PB4PLqxQXx2r0X2zErojcvaDXaNI3QcXIfsUJphhMmaxZHDUxwp7QTY0xZqVyEpVbKZkLbsO0t8bg91CWtsjU8Kcp0Jes84LyFsevMsUvuA6YvABVtjNA1r0Q0ZoD29mZ6fYyDuzx/eTabTS+fXsyeXcxeRPcUSc5nbKbsjdWCV6CN9+ZMxgOGP9IJpH/sfexfXQtZSzvuotLRqnzM4Cu3CW4ddw6lw1LwXOgUQsZdfC0WyyG9WjoKszVWVKnMv0YQWBwS4HYIH9g+IQA84DFTtfB3dzh+cFmUitslfO0izGWHI81FwaCxTbUwCLjYiLIYsqzcAKces1xm1otHoC8TdvK7EzPeW8VhueUSUTwM6CEFBjeqTsNFHPgBPtiPYMikpU1V0d4mHT9ZMGR7yxa5n/uHwegjaQA3E7WNI+0cJXkpP1M0OjJSP4YEF+7B0Q+gAmJk18KpjgrRIMQNEMHzFuEFiWytNhrUKvoKqkO2IDZDvBVSG/B2MDpfExZ30jk3hkljv1tEa2VstEych7tDyn4cJgdSAgISxpCZ7ve7SRB7COhQ18Ir63h/b0IUMpnDhLKQ8NjO8/hO35MhSAg9CI7Bix3Jwm10IESUQNTXDJEfJwSpVcOl7/Jb0HrI2Job9veGPAIn3KJq9W1/1O6aSyMOc5x0hQ6ofnW+2rJcCa+QcRRDxhGcvjSqgklrKK8R57kjWouyGbqAk7a1BMJDitzLH7NdwHEf7X1zEJx4Ir4Vl/tnKOhxdMf1vmAHHWizh0zdhhfwwx76mDkdK1GtcIxVHyNzvYU082aN2lybHHrlMf6YmgRVhOPp+7AcDLuS6AoDfse+JnhclAg7CvSqk+iI42p0i7ZF/cmi5Ceuy1TUY4Icfx2YAP1iib6wL45scqR2+DdOjNcLEXPAruFoJ1GvGmiBCaNG8+BWq1qSFR1NiDq8D+KkcTWPMo5ChRwDrAHeY36IZy187LQOeMBwMnGGe/QSIUcUxtOHAHZWJL3IdjCYsxbth2G/xzKSyGqDBKQ6AYoWaigqzl3BkqDohVtL2IocfeTlRoDTY4xQSpGGXX55LsYnDfe1FDXUDx4GKV0Wd3zL7tSmzEm9jwJUBlJLEXB35glBPEb9RPUTeeyUOKJvh7OnsL+EaTENCQyKSBotmlJm/IjTi2jnhS1Ol67irQQ98GcdnpWAbPGf8OAyTGxkHvf+N+eGY5C8PAfpQdViQpLR28qELkVPgLtA0bYecOuhqMthpz0VpdRXeruNMTSludQuD4eMOk9YUr8ZUwdycyYVujAW+3SnsaOX5KH3f+Ra0oThYtQNbgsMfEuf5S6GknaEHDK3J4M4/n1ThQnTMfDhKeqPEklZATWxjt6czV9i0FNmFG58Trtj1MoIzTO6PE/PLi9pHDynM8yEVxgJz+fp/OL19OrtnG5+8Tcvr25oS+q7/Zura9oTarIDuD150unmEWWqqsj4E7YgT3kz3v/QmA9urD3568OZm3lP/BS+t/0Ew72bk08y+n/xbDqbXzx/l968u5lPX0d+YLN6uw+InIrNpPdNQx8GcQCA2Yw37tNIbWyzsZM52GPyEJ+6JWY73E1+Oh2SHSc9W+LxWmTvJ895aYQvk+JTJhrL4qub8JXREzv3nKafGqlFnjB0Z0FEvdg91n5RInr6w3IY111vZFaxfbdHK8WnlIgdy2SUppQdaYq+6hsY1dw2E8kkIx/gGb4T9gBglaZEk6IwiR2VseCt8aNlEycjAyC2lDVVM6rgC4JXQTt+Sw1pcfLj8v/SpsPSjgYhI1tYMOWoQfOW9DqOvkQJUr0FGpL2UWM7OoIfHoWmG6TViIQ4rv5NUyXLhl6sVYnm6Mpn6Fmu1Bx2anfdfmAiSXb4qPwHUEsDBBQAAAAIAAAAIQAqnCgWugMAANsKAAAXAAAAYWdlbnQvc3RlcHMvcmVzdGFydHMucHm1VU2P3DYMvc+vUHwobGBiLHo0OgGKZnNpUrTdRS+GYWhseatElhxL0+0gyH8vSX3YnpkgSID6YlmkyMfHJ3q3Wz3DbEbWtsPJnWbRtkyOk5kd41obx5002u52Yc/JUXj/ziglOrKW/NjFQ79wpfhRBSd3nqR+iraf9Tkks8a2HZx086lztpxPGgOXyiRfWAbfshzFeBRztLyjr2ibuJuNli2fZHR4ANAngPxw//j49v41O7Af78o7qrRT3Fr2IJxToq9gg8HTiwGql1q6ts2tUMOedcp0H6pUTF03ezYow10D0QjqaIAcSNwV7OUr9pvRoqJg+GCMsqUY4E7vrW0w85NwebHkDztoXQW8iGiF0BUzx/fAOwRGn0sPqTsBJqp3qa2DOlJtnk1bMSWtq3vZuRr6sMfuNA0lPxqjNsmFhpj1pw/iXDHBu79LxApfBeJmsGBSszzTfBTZnmWzUfS20AhaTEL3oIN2FrA1O3hza3RWfKbzGBEDBGBNSiwHn/vFYU1AMm+J2V9QsN6jFgDd8dQsQOmatUgLaC8PmQuQfL89wl5uwr46sKCqJKY/fU32f1aT9ZqFA0G9OUUtvtLmKlwXYIJuRRVuxy2RAd2AIjiWoWe36SYEi4zXLp7btNULoGkm4B5RGXdW5wL/i0/YyKPv4mpO5AcQkjHOgDoD4TrQMp+yps76zuJrMtY9gfA+KvriM4jUQeysKbZCW1W2FQTWE3f2BKBghwR1Mn2Jwv9momDC5ZnUg6ErE1S0WuPg/N2Df/jjLV6QSfEO7xOGBas9WBh3gJY4+YE42TavKLYpI2TP18JuGS9mOIeTaYeaWpd+e2B4QipMjrt+gMCi8r8WKlTw3ne3pqt+485jB9Jg8fODOM782czPBMCo++P52yO9uIwUpH41AKrLEZFltPPMJfUDhOcphwpzTFP7odcUGywJKOQJw86Se5CP74oZWg8KwiavQFZ9F5gtIt7FGzWZI/yIyuDeOR/5lLfKPAto6X7xBxFclYXwl0ypiN3KJQQHM2aPqYSyAknx8rjk76v/lNBFJ1IPfZ/8n6L4fmmkunxsCJ4BLg2Qs4YIA6T5dT6MA0AFH9Hze/QUb0pqYJy7WxJuXpNbZFWhHAq2DETK/qXfKArg0+c1D7U3UUHY232IiIWF2KV0YrTwh8O7AC5oQoxNLCgoKff+lwVdNNXN5yuRSe3CYRCYeG7/4epEV+WnjcmoPpkohPi3E5Nj+a/ifD/PBhI+nicRln+hJ62vVf2Ggzp3/wFQSwMEFAAAAAgAAAAhAF7DpNLWAQAAXwMAABkAAABhZ2VudC9zdGVwcy9yb2xlX3J1bGVzLnB5hVLNatwwEL7rKQZTWG9Zh7UXAnVpbqWXsGlJoYc2GNka2yKytIzkmjbNu3dku0tCWqqDLVuj+f5GiJbcAFXVjmEkrCrQw8lRAGmtCzJoZ70Q6z9CIa5vjh/e336Gd3B5gAwM2jSpin1xmefFocgP+2QrhLj5cuSKNBmc1cGRtl2yg+TU1W60DdL84XzoCH3cE07aqrjzQVpV/5ibCIUtnMjVBofUygFL8IG2kF3FN/yCo7NYCgG8dAvMlxletKMxgwxNn1LyVWY/q7v43GdvqrvXjBD7bMv5TlyELNtCMow+QI1g3ISUNdLzFkNA8jtQutPBsyMKNtVmNwMxTwosCyYdepBLTfKHSnRlBoIrWA17AdkumL38jiADDGwHPKzFj9D0kmQT8UvuTmsUIJXykB8gfWb5djeT+7g4evvpGu4RT54TOjOKbC5m0j4yTjmLKvmXD2eBi7oN127Kl+1Dj2xT7OyhdQRsEpr2GSRoy1NgOac58rE2uvkbrGZ7YXKkwLVPgaIs65ZWfBKdMPiW3XGOoSUT7ZHm4zMsj4BHSXP+1Tf1kBePr/6Te9SLjMRkw4SGA1kiL6NEHolO26iWU3oSxSDvWbckhEYagwq8WzisreNwit9QSwMEFAAAAAgAAAAhAADMGHyjCwAA+SYAABQAAABhZ2VudC9zdGVwcy9yb2xlcy5wedUa23LaSPadr+jtF0kpQk1md2uqyHpqia0k1GBIAZnZDEVRMjS2NkIikojjJfz7nku31BICx659WR7spi+nz/3WtFr0WafJRiwW612+S9ViIcLNNklzEcRxkgd5mMSZ3rNMokgtaaYT3CzNxn6u0uAmUm0e5UnK21dBHiyjIMtUZrYWU7wjf9iG8a1Z7MUP+qIsyRZLuCVPd8s866S7OA83qrMOoxLUlQJAqVr5aQoX8rlOx6xmyzTYmMmV3lo/ata32ZfIrH2AcVtMvkQEty3ClYLL16GCcRQifZE+Zk5EyW0YZ22RqmC1SOLoAYZJpBbpDrBttRaTy/f+dU9cCIlkBbcAT7YWw9HUn8DkWu71jkPnNg3iXK1kq3V5F8S3Cpbz3TZSM2BEW5g/cxDZMMnPrLb+WfDZBVz/o+KLabpTXoumxKKfdWGTgA/h3hU3SRLR9yDP0/Bml6usawPvdDpzWv+qUuJFF68CGCu1Fp+V2rqGxd2CuW2BbO1qhq4DkB2srsJlXiA898TLXwulwel5l/ECzQNJX4gFDlYuQvJoIVzjmjDXdTYJqCyyOwN9XdEane3SbvykCtQ6pq/5nUqRbQsaWFDXSUoyE2HcBLoE9hCqaCXYYFSwvHPXks7t8e/MiYONcuYH2RZ0sOAKawRzpM0Ithkbz0wygxid2zTZbZH8vSs3anOjUskQZhJvkPM2b/EeQ5zWaStuYAgMcJGs5fzALM0WPEcXpsn97Kc5Xnc/ezU3N9zjeUS082Wn0gd3ce1fv/HHE+9Q8A+pwl0Z2ASIjGnwStax5BSJCLaxhPW52avu3CwU6JRHz3KezzPT/52EsYsTjWz9HCf3MRJps/IxFp4kkAg4pg+YJy7A1rXcjFYWdDNfnkFbpIKvim5tlzxqpBM/KqrhgwBLbACoQYi48gx8wK7C1FZxRo3RadZt9hfJVsULdFA3AUSG/w/PASxSaca6g/bR1fZxwjzkxB/4l1MMd6hlQNDtYgkUg7vtwPBW5YtdptKbh3Dlwp7VTeCJt+PRdW2fYZLUZmb8l0bikcuBNry8CTCRbaBCoI0hqmdPMf/L0XAIdxj7v6e4BUFB5TMMTaByOHaf6F0J3YuKpyvW+ArxHZH8HMaob8RZwyNGFVfwGldqqkBTZRGYJW8yRwqfiKe0MzSagpjAMnH8R40DzpBl6Ktd9vna27MGtQtun7Rcw7EjLC065lWUNNL2Cb7ueNvjFJCUDKS9GWmTD8DvVdhuCJuZiXklyjVSecqZipdays1e9YxYn+G+llGSGXdqZHPOazGk+7sg73KutaQUDfIkk/7OOGmbP9d9kYWnDyUtpAUKMtlwizk3nESAtpQNDhXyLTutHKiqGOpLCftYUZiJ1hbaob4t1TYXbiX5LtNlTwSZUDiyqCAGdMAdABuDXZQTE4kNLm31ChZXciY7HuCCzUKoFGpsZtddOiAtTPsQpL01vmuBMa6nnA8w6j5NoErpXlh5fWebJiDzDZmDpX9pEIJoKuwB9QvBuxL8PYE6yDIkaUezTxDfSlJCMxWfyQnJ+ctkEPNBUvlkjXwAIBn4/oiKOXEHMjIIaUTQ7IB2rmQ6bIRWZN+/eMG+TPIO2RUStAoqlYOHRDDPaA1wVxE6joOOxvdYNm1CCi8kkg5EP+YaJjW0RJ7SqxUgsN9d3Cfpyq2AByQGo3f9ocTj1nIYA/Awpw394Xt/3J/Wt9w8bKH8SaOMNr359KE3mYwHE9z2ghFhHHL1LefKzBFOh3LKEi3vIIajyccP/vjjxB/DeOx/GPQve9P+aAjfLsd+b+qPRwO/+HL1RhJYvByxIdACL/9jNL4Se11VulSydkyF5aIUZsinuecdpK0rJC3ispRlagMxOhPDJFZH1YpcgqsEd1sLU/dhfkdZkutydmhCqkSOrCVjL4iWfVkGs+wOYo9sOuwNVQc8JLdJlt+mkFuwtwAca678vmNJ+C8g4hfld7q50ZVLdnRPpaA3AFE8QkAD2kX+fAy1Ur00oSofx0ueuLIuYZOVsl5sgnx5B+lyqRZtYqfRlxOMA4dYKl6yrnHwERZZwj3NJMJZs8XCu8SsGbE8+KzINxXYUcB+En6lEQ0/DgbHODYFUERT+zkdPV2dr5CEkAJweLovgjG/oIPA0UKbFor8sAMGvMlccoV0gjYdvLohHsfyBnzprJUZIUKdz+oB4b/UnKnmR3xCS4BLBIBDgxmtzS2bm/21+/c5Gh47vGbZ0JqGy6w4CB00tDqfFAztRuMqXKf2rDUVMhG/WkTaMR/tpyuGRVFpIv0z47rO/VpNCT6rrKXHP9AhqMfiZ+ja/vC/17QnaJstcZaDbX1gCnchXg2JQgLIAPZpQf0PmOZwRGH6MRO1vCYQTakBt2+OdaVo7rBWnBH5wvTbuPXFwm/Z9AarlSgbdweRJ2JPm2txheuDtXw37g2nFTK5AXcQ01FlmjKZelDRBJQdHKPXZa+LMtdqO3c+fxaJGLesJe9MX+1HmH8cxyse3GZisssxxJSMXMs3PujAazH2fx/95jfyj7oTxxx8LfYVnGDicnR9DUldE2ftivu4TjiuDXR1XCvKyuL8yeI4VTw0F/KmiLXK+Jgb+naBW+tvtM5W+uTC3MYGq1tvlOgNRSei6j3Qb10UKq8bPQKS26vetPemN6mKsYB6ZAnsB2RzgIGsRHcbNBZogSe6DnVrxI5ecyzR3QldoBsg+ivxSY/PVY7npGyEVLYemsXU1OtuNLs6bU254SbMMnwlu7Ar+wKDjl52iT5Gx2vAR287NmNLFgi0SQpdCFMqdjUIEDU9VGXSevPit6sTSBRmWvRcjAM8ZYg6yKNQjtslFZlwL5AdXoF61R2a2F3G+nOdMjhAXURsmhtjbLYQ7dWeYCInnN0ZI2HPWkbgR83lVKSv+vBH7zmlChWZp+pr8lm5xx1AIsuS/xMjPdXspqeMb5OQjMAUGS+pAvxnWrhFT6vUqOEmMdXGazkc7bl4KQJw2W2oRwkCW3P4+kVB3wEFMQsaC/1BH0IRSDLmmDNztFwg2eJbnLnHEfD33qB/JT4Op/1BWerzma9BFK4W+LYdOXP01E4Yr8M4zB8cr0S6fKtkj0WYVrPfCi+KFwpYcfUrBeoyd03aTCQvdH+Ze9zq/+V0qx8TPOzza3TKZxULncJ5du2nFgvK2jxKvGp6juBn6T/e+2NfJCE2SKz1PAHPfsuP2c6e380Pjmd3CjTl5YuDYUXtOYP//3yS1gJL26lARsNmq6+WJS+q3tv4NGJNRVP56TyIdtTVwgzGlEasDtsgzRknHJmIUSHFLQsNk1Tp/oz+eUH/LaTcU+H/qz+ZTkTxm4LX0jpojoCTgqS9foLJE/S6Qj0w5oAeYieRBh/G/eve+JP4zf8k3CqjPK96XX848cdT+IepQQW+dUaAhXz0J8LdM4cOHnpSsLW3gz6I4mqEWL7vD99VYe+BzYe989pBbUOPTEbvOAeTJ9LmorVsuRyrfCj8SE3gEOOfIJu1vAK1Ab5W9ETrM8cSscf/B9EbXjFTL4zLxRm6cZ+syehbbHGoKFK2qm95bbj2EuMLwB7i5DKIuUyf4oRDNu4IfwBbHF2Bwdfh1dFB3S7V53TDtDxZTjScLfqo+nTRSS3P21MMwTnyno74/p1oANdJPpO22f7ScWjPMgmg1l6CE6x4BSipKYCSGyUvKnpTMe1f++LP0RDQ+Di9dNrC+QSfl9fXL6+u5FS+f//z37rX/e5kIv+UDng/y+fiXXClc0RwtttCSByNcZyqbRQuuZPOM9xdJanaE6sbzR586TScKdhR0AT7TQcMkHG8VoN/DHb5XbhCdTC/u0Dt0Kpx5mm5/I3A6T2Id7hqfH7Ga3XNCLG5ePNF6yD1/wEMAv2bJsoGOvo5/NxTt1hVsA2Wkfq2jZKVcuk4fPdEwLYttYUVd4h//Cp+IoMKOts0/BpG6lYt8octmpvRP0e2vNZ/AVBLAwQUAAAACAAAACEAcFrulpgHAAAkFgAAFgAAAGFnZW50L3N0ZXBzL3JvbGxpbmcucHmtWNuO47gRffdXMHwZCVAbyasCL3aSmQSLZGcHPYMAgWEItETbSsuiQkrb6+30v+cUb6Zlt3cCxA/dElmse50qarEIv51WR1ZVu2mctKwq1h4HpUcm+l6NYmxVbzxNrbpO1nZlKbZ1IPyz6Dqx7WTBfhTD0PZ7R92IUdSdMEaaQBmXHMV4Iuqw+b4/eTlGmaqGkFFP9WiWeurH9iiXT9NWVmJoo1zV77q2Hgv2N+zcPdqpKAaPd0kHrfZamqjzZ/9+99Cz0k/xxEGYSkt6lI23aLlsJAzXsglEH/x72D8o9WQgXFZmVENkpbrGVJ2qnwLdUR63Uof9H+3b5V7U48vX958+/Omf1d8/vv/w8TEQDWLUqm9TR35BmCdv4NKMom+2J5Ns0nvBOlE/IVwFCxSLxePHf/zw5YefPrEV4/AKGCNB9IOWP7cGWfIATxw4Muz7GPgMQn6V/eqrnmS+sEvss2pKEDH8enGUJQRo+xb4pCuiOZVsq1Rn3/cKGvl3u2AD4RagFEnxnL+3so5yPKjGLjRyZ9lldWcK1o7yWLIG2bSGrIKScZOzh++8csz/cF6QLQVqoW9aWwqQQ6fXPGzyjeO33Msx48Y6lxfs5TV3K+ejWF1v8sjdWgd2oj9lkWjNUSaSb9gKTn4kCg6ChiUEXoQjIZs52yl9pmBtn+h7lueydnWRsFmwwumagIAzIdUWeAHGnYln1pwCSPZfcgE8yC71QUicgnGeF85wPDeykyTrK2oKRh0HTqqfnW4Vzn8zod7XY0ioAeFLs8eEbFosKAF6+ctYiXrM1LNbhwzRww0l61pjc2FTXOZhQTyN30d2YH+nph4nPPq5BPJlQ65QDXJabf8F6LQpBfXYf9gn1csyYjCpNx6klgjHCwQsXSXgyYaS/sMTJJm1OxYIaM3p+2o5qGmEYwAyK7a23NZEtbEsAj2MAUYg0O5gTvzCntOAsis5vQzms9+tois2Vh4dVWMUW85zg2y0a4kN18SpQRCBUFgViDOtu6pIV1zVL85l6USaEXYbZFew7IG9gFkRub9eHEjFEmfoZgPJyFl4ty/rQLIBMEKTo5XMZj9vLgKbBXpkM8oKajNAOAMaDB2stma0xvK3dvF8rhOaafZb8Ugdku5Yx8yibZB0gdZDeGZNK+ymy8/8/2nTH8kGpkgxw5zXvJmpZr7O0ixIQ2HNKhdvaMSBJTv+YoNK8IVTFMzEm2B37Rkf2Stnfpsc2PjybiuJ0Sg1MoHS+N1tSYA7yd5Fl7x7BbC044Eo2Uv1fGjrQ5acOmNM/hod+7Y1sSJX54q8mRCuHd63jlQSe9mjjnfswqWkvOsK7CSJsUBoRoNe0kiHxV5FqPd8OLFyNc+w62p8vUq4mUJglM8xw7jWFKCjYE/ytOrEcdsIh/CUoa453IOVNx2RJLgI442L1yzX305tv4YGTPh6ilzIk+ThXj5fVgxt1GLaH0Y2DfCUYgBLCgGoMRqLJ4zNCqw4GdLJPvrxO/YHl17cwYMtPSefuQmQL2b2WRR0kR50exTa6XVl3Iuz4pXnvj/6TLU+Rq+btULbzfC/TOVxWMqD828mqlMekmk0dB37EYNjgulWdNX27VhVmZHdzs5bPRpoGW8b67Ubfjdu/Mfw46dhe08A6Pu5vYwTvG+6IKR/VnnXhENGkKRl5SUV/jXeB1Ys7sQ1pGjgnuUzPigAqatnQRPdXwRsTm2rYUW0zUWt9PrbARvzXOnn8kTRRdLz4GFHt8TUHWEz4z7AqKTL+T8P6BdOTX1/1cyc5rJvsvxGrcQl52Fq1KtLp2XOlDzYtAyVFY/acrTVuNSD0KOdSTP+wPP17zdnD0JHuZu6CgACapK3TNdsh0wcPsjauY14p4QYjrFHE2m6ej2ZX7gVJxzFNBDefBk1/u5P6QxvZ/KccIX/1H+gsRVDNxxspTgStTVS/yybv8peajtCuwOX6p0vDWu+P1Nuynv+97GXqZbNoxxwGxbAZKo2MmLNdVjbWMxJDum71OV8Kpml9PW4gGt1xtt+p+Alrl0506NDQ39rTcCQprUbje5/SMJ4o16FZAsryTkHmjQPhzb+8KJ0g97dvbpbkn+zw5Lo9zKb+yLfJPc/6nyrKDpcptccF84RSCgGimNTG/pnTn19wLaaTEUHEYRZ0dJ9LdSrg0UHFEEcbiaQFjoj/+ykEeIPYsIMz/OEo1tybJwLoWbbSF+TRdS68PXrfOMrY+3T6NGjNPc3l4vKIH0g/BI1b4TmGgDtTfySE2FDHFrOHzqyCC7FDT+bWtFleDavzvw0HqCkTzm0xk4hrNqJsOlHYi6HK1LBq3QLEAPeL58F5p+MKN1d8m6CjnpWJxbG4F/o6YWdz8tfajmcv2l9gxa2nTet0dNgL/nbqUFl04Cinu1IYCXRTq+e+V1N3ypeKgJR0zxr5yxur1Irr3vh79OrW+6YaXwUyMM8aYBU3UTzZheeH/323uqz/nZrDRlVxg9wrhpKO0R8y+3/7nU+aGkv6gCdz/7+mtH3oNziDT0R2NhkAF3lWJnsOtmJRPdoLRZO/EcUwqPZCBu/Ysya7rnEgw3u48X5E148Yf7dRQXyPJT+fwFQSwMEFAAAAAgAAAAhAGl4pKxbBQAA6g0AABYAAABhZ2VudC9zdGVwcy9zdGFuZGJ5LnB5nVfLjts2FN37K1htIgGK22668MABphl302QSZGbRYGAIjETZxEikQtJxjMEA/Zp+WL+k5/Jh2Z5HknoxI1P3cXjuuZf0ZEKf1uieVVW7cRsjqorJftDGMa6UdtxJrWy0sdpWNb46s6mdnZqNcrIX01Z2wiavC1F33IhmYYw2z7p1epWc/lR6q7xHybD8DTc9JL9L7T4KF9FNp2nZ1ob3abGJgE4Bpve96D8Jk96+9d+O3+33dnV9fnnx+8fqzeL8YvEhGQ3cGa1kxQe5NwRvG1uyRratMELVYm9sP3fJ6j2e43pa6gT/IlUkYNpwxz9xO5JrnQby6oswspUANpksLi/YnGVXizeL19csj//tzjrRV7IR4Iws2R8f3r1lw6qqERIMT+lRKwDvqmCcF0V5YtBx66ot7yojho7vqs6qvMgmb86vrilnlrI+4vWV1y65UdWs4/2Qf1+GcrL46/rD+evrXAy6Xj+ADq3kBXv5A2mL2UwqB8AQO4pvLQnnPSjWTjT5KL5iNmH4DLCAZSNaZgRYqqHvPEhhFgVSohRU4lksNfC8QlAlZr6jKIpso80UJAuGXmJSsTwbjOy52WXliZwKpo23Sl4bpSCFAIk+RqA/lf+61/ScBVx7lefFY8nnKFfKOwaEUVZ3G1TfZIQtxZjCVTWfdqOlT8+lFUfEZXqg6cCieaVb1vNbqFWJLdtrt8QgaZhbS8vAD3PeYmukE2BP+u3uLOOWnqU9wzZ7/QV2a8FC/Kx4jILYdVAUddSeh7icp71AcukN7MZlHwO1beUKztFr2uwU72VdhRcjlyNNsYynVPk9xuadSlt1onVRMmVMUzxaSQSnkE9T/120g9sVyD2gOgKGkew61uqu01uQ6zRQOqKa6hDLULKVPGKcbaVbsyEknIfEWM47bbG/+b9//1NkIze8/baAtly6qtWmEqrJT81uYohlKOZYbrR2nm25oT5Av2TRnh4DOOoPJjAOd9i0WmEL3Pl9WL0xtWBrHqTmhCKO1pjFcPbZ5k+iOMgfC0pcVYGrWNTiiVpmgaJvsEGzCgedVRgjNGAaSxrE1qefN9hLThO2uPllOdK33sHiIeKYbfmDjG2JJvARxewJo5OF1hDSwdyP01r3vXTzADcirfhKz+Oz38Pc78MIbrWaA+j/pq9ec7UStM/9qZnfpR1UqQNnj9CQ3i3v982WCpIwXL67XtBew+uxFCHpzaHZEhBolKcQwWR0ScMC/+t1dTIygnEcL2tR31Z0mmy1GWWfVB5OmKPOcPpWqBmKYYLRzN8RTg6XcLxsuXIUqyoZPAHZ+wKUcdI3azaLPRrO99Kr/1hnuDzsZUYnhjdkP81j8OeGUJs9HA+hr+48kJ/MfUFywnDikBly708E6lK1PxBKdhfy3o8jpRqgax+SMBfs1cEKNls8D+yk/0l9Kk660PrsDkEgFasDCsBpXuLMMdg3JieH8LqOuMWBjNcAq7uGsJ55U+ZN+YpLNUL25II5RH4EHS6pAEaltpjFxnccVQ3sjGhfUPOtyoDu7HiMr8P5uBlogt9RMqIrKGjkBp3oxeMF4zZDJ25w7ymhe7cMqNZytfaawXEALcDhUDE/x/2EpiS3PDj8+lvho+AE2PpvMfUTCp/tL9nPyNgn8pcT3Be+utw/Ezn+4XB+0oIlkunhJkvpqluxy5b+bkNXPln73yov0+uxNv5SRT8Jpj21LKbQPnSNP3RH5l3+WPCifHDlzn3zTlfCRQ+0v6CjK8uKB8I8+jEEBVwJJHQMsdmd935xmO/F8n6WxvKhLLxSlY4XGRIoFVnwnvmfCamTzjDcht2xoEJCUPEfUEsDBBQAAAAIAAAAIQCzLizQoAIAAJQFAAAXAAAAYWdlbnQvc3RlcHMvc3RhbmRieXMucHmFVE1P3DAQvedXjHwhQdvwoaqHqKBSCOqhbCtA6gGhyHGcxa1jh9jpaov2v3f8kdCFqt1Lopc388bvjTdJ2kF3UFXtaMeBVxWIrteDBaqUttQKrUwSOExLyZlHclqziXhF+16oVeA01FImqTHcTN9nKLbJ8948yunrV3xPkmV5dg0ncPQO9uHo8PhtfCRJUpXLC/xCzs9uSvj2qVxCv6oYtpR6leOrMJVQ1cCZ/smHTZrB7WsOittqTSXSekk3lTQKieVn7LhLZOMwcBW4kbS8IDhF8mE+RYqH+MXVye0w8izxENxYqpp6UyAR8GfswGmHnhRQay09xvSoLG8i4qGaPwiFiFDWSTS8xUrfyKTOosKbk8GbU2gEs3fYdjFJ3Rehx6DXBu1x9PxxdA542P1aclN+Ls9vAfORgvkoK0U7vnAy1j02ilXxnWkquWE83XUkOlE1om3TJxfGdgGtHM2Dg7MFHGZFUYsVnoHMygQur79cvfDW6fgA4iguzOsyjALvT2GvpuzH2O+FNlk4HcedVPDkpi6mo6eh5ASXYjaahMOglZCSx1EPY4cQcRjBIXG6NLidZdDqAV7ZsIhpuA7O020MROJQ2D9tMT6MKu76bhQLWNOQreE+JUQ63eDEuv6OF8YniLBbj5DaNIJTM3gLeJOGFlkxmxhXAcP12vmK29TVZDNDzPsCwsBSKw6ur7YTnD8v4lz0h60t8cZuodF4W0Od45O/KOTRnlNwV/Xf7XCYpxdlBwf+Pu/vH2/hSnyMZu8IOcd8qDE+/ANqdg4z3aD/absa9NU+cAitYMPjcqJM8Nk394qRnV5SaXAXnIu4OLptSTZPQNUmLMCdE7mfJtmJ8VV+cTKi9JwS7pLSa8mbFfrNdNcJa56HmwpI8htQSwMEFAAAAAgAAAAhALStvMpsBQAA7w4AABgAAABhZ2VudC9zdGVwcy9zdHJlYW1pbmcucHmtV1tv5DQUfs+vMHlKpDSq9oGHiCAKFIRW25XaCgmNRpEncVpTTzzYDrvDsv+dz7fcWro8MA/t2D6X79zPJIn99EoeSdP0oxkVaxrCjyepDKHDIA01XA46ScLd71oO8buW7RMz8WT4kXlJrRSCtY6vpIc2ivuBCkEPIhB11NBWUK2ZjgTTVUF6zkTnCftxaI2UYiI7UWU4Ff7VnE98eIhPV8M5WKOlbloAMGpsjS7VOFh8JfWwJnp/fJXlaTywhp545HmL86sMQk548DXgKcuOwTbFuvj2YzjH9yM7HpiKr+/cKb6dqFFy4EsYd4jMGJCXivGBm/j0/e37t9c3BbmR5s4oRo/wUEFuHU1BBKMdU43sC6LYSfDWRbjhHQN8A//dvL9v7u5vr6/e/XLzM6nJm8vyMklur+/ur27vm+tfr29/w+3Xl+46STrWQxBtH21ss0epTUXgkoJYLBXhg8nJxbfkgBBWSULwMepcuS/245OobCHCMOvOwadO5kR5KXnhskuOpn6Tl62QmmW5k8A+tuxkyPu7a6WkmqUqhlQeyE9UaJYsLu7VyID5uynVEvcXztEGaQWAjvokO2eEO4ScqaZs8fJOgp4ZyGJa73b7wlq7h3MEPR46WpFLLw6I26cNZS8kdbQuZ44SpYYIt47+AwhfJXe15mEExy/JnfctksJ53XK5esoQKjoK0/QwSapzHWFOUrxTGyrkwBrNhxZynWbyN7JpYJBk/3mq2QXQhZdgrM0H7dJOZ5qJ3kXfcoXou6DjvlyqiYInCULKJ8deEFuAlSu7Ap4ctWGqIh1vjTcUNb9f6kiSWQ8yn21poWpgH02WobVIRY5AH8XuUl+EOt0T3pPjLh3okeFQ1x4y8gK5+OlzPmnw1WRDHssqC8JmGisKQMoHZrJUScHS3EpMPUtKLIrpHXloLAHywSLztWxJ7EXQhlNQ4nlOdNTgmdP/VR8viXxZTFeD/ECCqS5ns9mIA4O3EAEvNsY+Uk8XgSAes5UXnkPi2ucVLNoI/qoOKr9sFVAvtVhHBRCxKyH4mffdLrVtJd3nrkKmS9tlcPk/uNBRe1Dk4rmEJVBP+g1ZNdzqNeHRh6EllVzDYS0aN/LKd7A0BMC2kAxGrtr2xjxFuWarKZGl5hEhgaShO5xJJzGcnTsdQYGNoCOUBFVE9oQbbZslSqxzhI9MnNI55rZ0S/Yn6i+b6mfdBKIlYGb/YsSi2CQQfqBqAFTQpDritocZJy6qCNIuB84mqHZiMWE6XSs5Dl3mApDnyZeSKwlTYvJTnBO2UzWNnatNE7rVdlosWtNGTVhF6siyeQ8GVHE2bVrwQn8LN036fQerwgJR2FhiT6jCvrBplHOaeRX1WvezM8o0oMm8HhvR0jbJYm1VMY3ASOc3mMgWlyFEd9Er1s3CAS5thWrXH/x5DvGmUBysMk6e/LUyitr9bIGVz1BFP7rtbyEstF2wfJpmxWRjuMiiGEgJrbmK6N2x+zzJW61CSzvc/HtazrwZRFh6loW7FmIHjofUjpj2XKAIP3Jt4JY14dQFXmh7fqcMASs2PstLFISxeYHGOU+8OSkD98s5GWVV0xK8nPIuR/22ulgZUPsYh7X7AQLvICmydWp5O+GPrjF2vue5bevaPADkHyLd71I6mke75PqN194sFuB0P9dfK082KyLMqGGXupcFZdgqPdhs5UQURr2tkRVBqJR6XTcrkrBToAVNq5rrqIsfZlmffnKoPl+EdSL3O0E4IQXTfC1VnxGsIxb+/yIU7bLnD1GoNRM/vfhf7CXBAS4Eh59o2Us/MIoX/LqO04EPTcdViv3VRb12f/Nn7qs3vWWqu/B7yCOd2fLkH1BLAwQUAAAACAAAACEA7b/B/xkEAAA1CgAADAAAAGFnZW50L3Rscy5wed1VbWsjNxD+vr9C6Et2j729u1BoWbhSYxwITZPUcQuHMUJez8bi1qutJF/quv7vnZG0Xid2oZ9rAlmN5vWZeUZJ4n+10RsmRL11WwNCMLXptHFMtq120ind2iSJMmuboF7ppoHKXxZyWfU2tw6MXDaQs19k16n2OWivpJNVI60F22seRUHD7Ui7vxy1u5iW1VZUGMSZbeVsYbatUxsoKjBO1aqSDkQn3bo3HI9yNp5MZ7c3t+PRbJKznydf/qujY2qPjazA5mzW2Ec8J8nvk+ntzZecPU4nN5Mp+8z4NzCq3r2vJM8Z7wzUYDhB+fR0J6aTX3+bPM1QbblDr2n6MWfh74ecfZez60/4eX2N399nGRmtoGa6Fp227tmA/aNJKY2SqdZl7P2PfR5lkjD8GcA2tb3Qq+bsJG7OlvyJZ9Hvi3Jr4RqbIkpGt6pkK1W5OcKQE8qLnHW+2jJWzf5m97oFH/e1Zgy/AuyagRWWF10Wne5SjjEQi/0h81qVa04ULDjMRW4bl3K8iXpJrznnqrVQ4fDxBVrNzBb8lapjckxZn1XpxScgxABe3Ell0HrPqaW1aoCX0bygU3oyFhk27SvsLijhuGSHPq9i2+GUQoouJTl963CEft69o7ix6pjOnGMXnewUX/QuSCnqHLs8ADTng5Qv3qjhpTRyA8gsOzjcc6QiJsR1SyOIB0Epir4mjDcfkFhEFSz6tUaPQq+wUa3ojHYa+S1wyC0SnKLM7p6+fSqueSy00c+q9WCj0UavyGFPEhIZrd1lxA5n1cmtWwOSsfKrxk/AHgHsml4SRjb1MalzBl5Uu3otPnfbPYv1Unp3/cgWz4ADGC/yi9pZcmG6ApNipWIJ7gWgTTewWSJA5XHnzePKGyiDqC6h1gZKhjLPKfwfiWSrNWxwtrFcFEZ3IUUcHbE1xBPOs6zA/jtFUKS85Nn844KhTxYMcEnEL3voScPXznWcbmKMM96ERXZaa+geWR/zoj6QJ8sPDBoLsRaE46fj8k5xt/4F7WfibJZ4EZvi8I86VSandXoEYpPibgs0kzQZ4Tbul5ph7amFps7ZGnt0CbyTzGu+J90ixDmUHz7s66v5niwPiyuq6Kq8IjBIEgrxd2Uwo3QOfIiNb4SDP52PH4LapsD1Og7yuB9P0iDIhvgEW8B/AP0kWbI9ymMonIDXMVI6Pk4fZg/jhzuB1BPju9vJ/Sx7a1lgyOqroHJaSbHZjcT6ztQaLVciPFmi0YFW1ldYBPyzt6BGywEW/dKK/yM0ERVidgxG74S4f7if/Csmfh3QihdI1OFhPaO/x2hgw0AGFoGw3L9x56+G3wLH7Z2FqQ3YnZI2+k6D15xIlZ57m/NGWQe4WgvzZpVcL3Ch0vbpX+oQuH+i4zE8fmEZZck/UEsDBBQAAAAIAAAAIQAb4HY/dAMAADUKAAANAAAAYWdlbnQvdmlldy5weaVWS2/TQBC+51csOTmVa1VIXCyCQKgViIdQQVyiaLWxx+0KezfyrhPK478zsw/bcRqoig+JMzM78803j81sRk/V6oZxXnW2a4FzJputbi0TSmkrrNTKzGZBZm9bEKVUN71ANuAdFLquoXDmmdgU0ctrUddiU0PK3lpo/dsHsd2SD3euFFYUtTAGTDzTi1JWSahLb2jv6FC0eaXuAvKs1sU3vpOwj7r3KLiGQrdl6t6/oi7YNtBsoO0jScN1Z4NuK2yrleRiK6P+MxLQYfpX15ef37Ale5ZdEGMve4QJHv0Bavml7WAxcyL2SZcUMUdDhk8DVpB9HvNeGdumlMDa6REAr3Sbs6rWwv7b/di33qucoTv/i4jIh4xJtNWlyZnttjWsAq6UZVm2xmSShT+FFUWbjdY1Cq9EbSC4A2u4VFPVGF+A9E4RkCkm+lF4TLELVqt16vMkANQ8WaOxzZD2YpKCLyBauRZIpJJ26RB41NxnVsrCej59jkcUh3DsF/uoFazXvcMSKtHVSL0orG7vluRp4TPgBtodtJE3Sj9l/rPHnjgsKQtfTp7Mz6Wq5ouAsOksfM+HmckorZPxD82CCwV7M/ZwuQNlH+DC2YVs0Aqne6uN5UQi54mBulqw8xeOktwZ0UNiN0wYYKiAs86wqKk3cBUduTZiz0nk7NK/dfso5HHMDP0k8fDiUO9oyAzYZBIXe+BxYffS3gbfvkq9ZghKDbaKfldzJRqYu/7xanLBxQ08BrQJqH0Px8V43Lz/hR2R/pzCz0+CZ7iCehaZVA7b70PkfiwCduNWYx5WZJivlJ2lNPMGSr82xgnMZkMSG8B4aI6Lo2fUu1/lT3FoE+8eFzSaWOcBL6QyRM3czooYThkhjSAaujNISBYe2bRQPi7N9BnCGbd5shhsZeXAPlkG7PfRfl/J90LaSBkOlKKKu21xchy8m3DOnbi3tQokoR1HoitwmO1wTcSDLrMk8BY2Oy5NXZeLWICQcnpAywPbLjScW5hJuGj65krZRXZBBBqpCqByuVIBbk7H6blXHPZgGq3VqKeznag7MOO6tIB/W5RLd7qq/F4BUJQUHU/9ZRf6gQITAew5c/d7z8sJ/Xif9gP0sPXzsMtpoJTH7Jfj5G+ws6YTjUX1g0efx7QMbCbjGp8oRigDKv0fo9F6cHqynP0BUEsDBBQAAAAIAAAAIQAAvn1oCAAAAAkAAAAiAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9fX2luaXRfXy5weStILC7mAgEAUEsDBBQAAAAIAAAAIQC7J494ZgIAAMkFAAAhAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9hY3Rpb25zLnB5hVTJbtswEL3rKwY+SakiOFc1KdBDDwGKtkCL9hAYBC2NbDYUKZCj2kHgfy8XLVaTuDrY1IhvmYVMksboFhhreuoNMgai7bQh4Epp4iS0skkyxH5brcY17Q3yWqhdJKi0lFiF7QXfViPLPaHhW4lxU8dpL8V2/PjNvSbxS9EIiXb8cDCCkB32egQWLZIRlZ2RO0ySpJLcWvgYZUsXAPfU2Lh0hBLEWGpRNjl48jLI5fAoVG3LydiDJbPJ4PoDfNEKy8DgHw8smAfmwzoA4Q5ijPpOYhpi2T8gqatHt28qUPHZBdJ5F5mnWcc/je5V7RC+vIXUvLapFyk8nhEeKc2yBSDq1M6wQz17EyWkQlEamB58YPOw3mQuc0e3DN9ssswpmlAIEGqRnWimcMCcJlk8VtgRpF+/fzJGmxx+ctnjsP7x1I3Le1XjMayz8oLn09wr10Ma+hQzcR0JDQney2RiMegmVJ0RFTuk0IIc0nUO62KdZS6/mVpYZrBC9YI/B6UPZVTw/a10GIrwHrS3WsuX0mu4vfNIuI4ugnVPmsHtyDKru/ODl4TPpm4SOgjan43RsoRj8a6u5hqM3Ol/yrLewDu4CfLZacF6dtjS86kP01j3bWdTz3ppBP3fnLfd68OQd+fOaRlO62vJvjGFy6QrN4euR77UTulylgug1y54XacrHi8IRu5Ck6scVoETjV/+2nN/lyG43YqgFjWQBkEWWmy3aIA35H+h4UK6C7JwoOeBcVUG+6c8mnxL3ltnEcFItGiJtx0bxsV72PF+h9EMKqcdk/VWrH7vhs7XSeEfNK+L+91Z8hdQSwMEFAAAAAgAAAAhAAKOiQoYCgAA5x0AACoAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2NlcnRpZmljYXRlX3BhdGgucHmtWetv47gR/+6/gicgqBQoarZAP9Rtds/r9d4Gl8SLxLftwTUEWqJiXfQCRW/i+vy/38yQ1MN2so9evkQiR/PizG+G48EA/xJZ5iwMk7VaSxGGLM2rUirGi6JUXKVlUQ8GZi3namWfpbBPdZ3ZR5XmQjOMyiwTEX0e8GVkuV4qIfkyE75+UqX02TWvqrS4t98VSjypLF3aT8xKzgt+L6SmirniUcbrWtSWrFnSFBWo2mHyETWnDSXyKkkzYXdueC7imcAXLjfvYcfQbVApSzUqNsZTAX7cSH0nQKYU8UTKUg4G48nt7PL95Xg0m/js58mvPhuP2AVzVFYHkVSOrx8fxAYfI06Lg0F4Mw3HHybjn8PZ5fUEPjh/+ts5/sHWx8k1LEgRRGVegWhXOmf493by0+UNc98M//P3838w701HNO27wekbj54mN+9eoANFgPm76Wx0deVBOJAP2VhIlSZpxJUg09yeod5wwOCvQm8PBj82rnfBQ/8TxcVMroVnOH3kUg0p0OibxxVXQ1YrSW9LcZ8W9ZAlWckVrYgi7r1XItfkX5LT0diIMxJrIVOetTILOHAQodZVJuaw6LMgCBa0BYxUqMqQ1BqS6rSepFJvgHZmmdZ/rGRZgdwNvcUiMQa5tcgSj5291oYMNTX+SQFZVjDcD7pcA/3hc2zRK9/BFD97jiXZGvNNyxZ8ccjUUhAvb9B8DvwgjXPa81lRPppDO8IpTXCfvb5gDaNhs9kRlTjbQxMwXnZMPFUpBB8rC6ZprPY7p+GUwckzI6N3kINDOUhrWKc1aKfYZ56lMRxfUkrBtmg10ehj8XaOteJfrLPORFYL5kAGD9An+FVe5qJQx51h5CNIBrCa4IPrnPx6dpKfncTs5MPw5Jr9MhtDShLNfU4UmqXnGSniiedpIdykzGIhhwRtBydwkA2UCavysfDZcl3EGboqXGZl9FAbTuyvrIMNnn9ke+QRn1AKHptlX3PVG2ldr4WsgfX8NDQvLu3PXw0XgHgpQLkEvE3xrKJWR7C4L7v9XGsL3wKS7n0x8hZtQH6GNE82LhzMujCe8CnIAcW7nonTSOm0B0xftIGYiUSF5VqB8tsKMjwA5GEQDQxfWFo0xkEg0L4JgdeMRDJDSeFNUUKSd/vBFxo9rffmjRj4D1LIWyQD3jEwYc2qtjgkN2f5DL23555U1F920LIss9YtSm6OJitSuV2fN7w8r6EXT5Go1EExOcrwPYdcsogtCjgGwx0im8LbQysbM9pVykFDiw1KkBaASGf2UWuTCZ4AS4Rut1ekTwFFlEBwFYVngnl+vvDaUgGfUa1wIWhcgAkoOXQCD2kR+4wW6OCAQXAvlOvU6+Vv0PqMMoW9BQSq65Hu+AG7gG7g3c2d49n6t0ZTc/6kLUI9LegMLKpJhDXoNkTsuhSNXx+WYBI0GxcZz5cxJ4Jhl0zLEFxm6bdJsVGO6lJlOCLnrKHUYpAfxgjym+OX4H0yr5OFXYd0wqqnrqkp/Yj2jb392KJSAuwKaCCPWGW1MA5YHGPbGuHp4/F6EpaAhQ/aixCHHTgBrf3GHC3n+VP+Cl3tIfVP4MKI4BBaX6m5ybdOUlJkY/zOHd0s3azzpZDOwguy8lFIF/4DSVq5zrkDvCgtfGMiqW1rkxTJuuZZrzZ1iqCpQxEYUqCpcHMI7u6uxrrDd/H14+10Nh1Pr8LZ1V04vrqc3My8zkdBtBLRQ7gqa4VaAA+NGx0KALLYoGwIBUxfYQ6LWA/YwnrFH0S44thnheAE+P5oWQR77Sq09+ALLdTkkYY7axU4+BMdidaBoI9xaBr6GNh2JR05O7YCSk7XGKZKth2PdkxBw4L9CvUqWMcVm1aiAFlMgfpADwVgBcqVhRiyLckJjCfgxGq4P+3+CfLy8rOgRpyEmN7K6QZH29KAH1CHzlEuN4CX/Y6GDm5yHWJ9xrbr3eSWnl3bQiALj2BVs+12ELaDIegdsiytqT4vSNgNmnLsvL76iPptqDJi+hWIp1BCPiGS63tc5zDd6R2t+Z1978gpAncAf64gk4Smd8DGuizwoud47AfAfVAn/DS6+mVyF15f3l2PZuMPzjFNDi5fiQPHyu5EBP7+S836gYKpvwXW8AStK5rIu40S7UMgyfQzvgFKI5rgrRLQJWePqVph18PpNletJK8FqEtXXXR+o16V8Ui08ERvhE/45Nt+RBTrHO/1wjXN5isqfdCIZ2VxXzdtD5AjKp33jodYfZdDyHwjA9Ola/+W2O6oiqk958E1EPjoYAI+2Hrl6xpnDoAthGxHffEtWsWl0DcMrR5qd6DGgZB+sGuMcSOOo4eLAyR7KVKH36oz4oy5EvXDqBM0PXVNQvfa2udS2t499rN8vyc/9AGGKQvR/r17B6YiAdSxnvIorFek2h6Mtz7GIcOF4wS/lWlhLh+e93/h+3fktDmBOr0v4Na73JiQGe18vGfgFqYeN5H7HNYfhFXfgD9T4YjGhRDjbF2DxqgdFPBGMQ2FzyrUBux3xStWsaKf9FQqo3JdqPpYtPbhyIarnTXtXYO+FIh4J1s8E4gvBF3XASZ1D5qCtrkxCzjxwlHY3lCUjOooZS3S5Xc/3ezodY5ENt3IsMNhqOs8QgWLU2lwJ4CuEhIFnAW9Xvp04QRoGk4R63WiF3CmSe5AhYad/jYTwaNMoTY06UXqeV6fJsnW9cptFzepyGIyyKV9bPyaRsL4t3P2tTUeSl23A+31mlot48Wv6ETvJrefJrde9yvdaFLLE604WNPVgaT7VFMfSxmbi9GQLR2n14UbXtYag0Knp0pCGRLxEAHxT1C/10gb9V/qpA2JwZMk4/e1kUKIt3mPK+5Rst9Zf5p9xGcHzXlj70u+6WK5xb2+3bYb319/du4Drarm5ONj71pyDV2y3Ly9nLo4Fegv6CFFGtNsYG6uHY+SV+EyLd2Gk9/yRx700CM7kG2pQmSup9t6MP3IUxytoG4otrlOh1iWJS/uhfvqvFPsW/o5fkC09ADkds/0w2EMuOjippHV6ZUN6fCZG68dEYNniUENHT6OQCohJLX/Hlar7a5J1kZUc0JTGpW8BLhIHsSlPngMAfdYMf43L9Qt3Cm+DUZ1LWivKB24aBCzf9OZ45Da3HY+TEZw0dltl2W82TWr76fTGaz+t3DI67iJXsffcYIkLWKeZSQLa2IcUro6GeRBcfbK8XCgqbVqxp8Gwe0PZ6aPwlkS1Spfo2xTtjrYLpVVvjsw1PwaD30fhnw5pU0jhX1+i+4YhTjbS5vkxnAJI04wWrt70xszSMMf0JipGDipSLAezF8t9BiOwMvM3+Z29uYsaI8ocVOXjC5vW1QgSuFI0Z07tjVf/yDptrBFz+6cgxkh2WQjutkY2t8xW5ChA9G/M5lxK/0z4NO5O+t7c5qLkFABfIMY1wxlIBXf0g8TzsIzaPTlL0aJohGON/gDUEsDBBQAAAAIAAAAIQDrSFcWwAcAAJIWAAAmAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9jZXJ0aWZpY2F0ZXMucHmVWG1v4zYS/u5fwdOXlQpX6/TQLeDCRYM0CywuFy+SFHfFNhBoiY7VyKKPpDfxufnvnRmSEil5X+oFsiY5HM4Mn5l56MkEP2slt6wo1nuzV6IoWL3dSWUYb1tpuKllqycTN7fhetPUKz+U2n/Tm72pm24ky0dhupHuFky9Ffa8UjaNKEl7zlelP/SCNw1fNWLK/s13u7p9sNIVN7xsuNZCe8luykrsuEHL/Op7GDrP8lIoU6/rkhtRoFh31vmUXVze3L17++7i/O5yyv51+RvM9NLR4FIpqaasEvBHPPNt3cK6Euu95o07qJEPXjd8nUyulue/FDfLX69/uWULdjbDYP/c2Z3Cpv+LdnGn9iKb0BR73/BS6DnIMfhs5b41oppbb3Bmr7shjSuxZuu6EakWzXrKWr4Vc6aNyti3P+H/cyuGHyXgelucJOEcVbHXtCX7ol13jX4Pbs0n7oMK0c85q1szser/txcaJlYHA5e0YKskoYUSbli0g4XJBC03/FEU8qNQ6c767fwHR+TTnK0byc2UfTMFFxWplrIBBW95owV5GFwP+5Ndy1bMe/swLnje0UalUIJX7qDcRdb7z9ZS0Tdwh6UnMHGevdh41w/gJCh1iZDrDf/u+zfpKvl9luR/yLpN6dj8I28gHGmWZflGPNttafZhfvbm3honG0ASKHIG4W3kT7XZFGhGuk6O4QLOvXx7tGpekoxU1Otoc60Lfdg2dfuYZpC7VbSIvrulxYLwk1oLSHU2H6IEQ0lzNq9ztTVKCLdnyuqHVkKpEJgS2gGl9yrfPla1SreyEouZ/GE2s4tGHfpzfMCniA8D+MDI29DVRmwhcr0sfoonBfPOAHdt3d6sEw1SHWLr0rQzG1DVi+6UhDqzBbEkwVgSxpgAaIVacieW4l4GRruMdzp7dXgbVjQ2XPEaNA7rCFyw2Qh2K0oI+CvNjm6vv1vxXIqdGW3rVZ+6l94YOpRGeOmfQVk+hlneiidnBW7O9y0BZ1trDeW4kI/BfZOAQ11hZISpXkAJOiQNjvJwUQx24NWHZuy4gkvNHxq5Op0I3yQBOiDwqOMfC4e+OPxxnEAgmwQwDy7alSRCQRHMD0oTlZ2g0IyRHUNwWOKm1AJz/JNmrrAtoM9GARDPtTZYPD6HBcY1EzEoIBSfUnUClN0M9Ko0IVXJlCWB/TCE+NPKy48MARs6B7cGR0BD4QftYQvZE5kTymNNSn3WzRcnsywITjaw+fNWns6mH9E6EGwfGKKe1dBOAMWlQGcUuKAhYEziIMkcArRQH0WV0n9q7jsf3Tt1MNdSqfQ8YysAepPf3l5d2IkUh+9vlnfLi+VVcXd1W1xcvbu8vsvCXXm5EeVjsZHaUNdxPS0SgdPr9aHAKuoOwb5UXC+vL8egI+8s68ohCMh0QE9rCVaaJmff/ZDP4N8ZBMt6lmP7ziwc5d4svs8QUACduo3jTlM5tPAKqJkLS+66fRZJ1muv2/V834ZgvxLlx7QRbRpLZBkmbjwXHx9kq2cUkdM+XE+K7wobgZSOJH+0KIHTflKjXc4fhNkJoRBT6apuuToUUJq2ttBh0fcnu1Rc3g6qcWCgBRHmXlGNiM0IRW5jL+lpWcBBPDAdgYHebRlgqGwECKcYpan5FySYRhXlLbTba2neAheqhg59uWshBcLsOdIZVJgTIFJIhDv2EMfrRMX62u7YHcFKepawlWDo1pzZ8pQDrbV1KrLBBc5yhz5yHXFwpDQs6pZV61LVOyORoEmdyx0Ad0cbYbQs/nOzvL76DRgnjS5uLs/v/ODyvxdXUzaTbzzrIZDC0roiLb1qKGJPq8SiFIznAW+w49ya3XGciePi79pftfBPBPKvqNvaFEXaK8DXwCTI4JBcd/NcP867B9eHD67S3U9tUO6ZS8yq30G0vN8BosTRUbSr3MG5HMAcylvhKYW626MbIXZ2U3APoSd54XunHYHd/isY5L/SaR3VmTKSonVaGWh01BAAZPY7sM3+hcB7l6K33717XYD6Dtu9Lr2RT20BFUxDsaWo4SwRRchl5Jf2rn6GtrQDpYfu5kKegbuGj5rg+fYoDp1qd1QQBOD1r1+zfwLqJlE1Dl3FbkdOAKzjlQ+zeyzDcMSAPMX7SaJ7/Kbh1VDZiuzJRg/P+Miz+x7ASJLcC1ZTztMbliI34FuxZVGI/VJUBmmio2CnwDQw9uvJ1ikzgC1ZB14ca0p6Jxt/yb4DQ0a63zgs7nz+kctVXRo7bZMxQEJ3sQPcDdAxYHz2Eo4vPWXg9AJe9L0qDE8WvNSgPfTP6C4FXSfPgqecnUFi6Dz0b7n+1MbSYq8MPQgV0Bhfgnio300e0wqA1Jr9MuS8DWXL+G5O56Ybj/ll3a7lmF4mlupa7lTzZkFaQv5q5yE32kqPV6Fsm6Lih1FONPTw6BAieUXM8ysxMk4LF10ywOGNtGTRu7vACCvePog0+IVqQLc/Gdfe/BPhplKbnuWzmBl+2a7PEgF4kcYvD0222e7EDsBFVgd2fEV085X9FQZPyfA13ddauSVe2Bfacfy61HIp/ZVP+WO06QtPpSmZiUBhgMjjJ8HifwqIf1zAh9Noi389hRXtb/wK0T2XrGljigfxh7SGaPl4jjuZT6k+uvTr48kecPqHKeJ3k78AUEsDBBQAAAAIAAAAIQARnjsU+AEAAH8EAAAiAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9kZWFkbGluZS5weZVUTW+cMBC98ytGOYFKVvSK2qhRtKlW3fSw3dtqhQwMxIqxV7bRZtX2v3dsY0iTHlIuxp73nt98QJJ0Wg1QVd1oR41VBXw4KW2BSakss1xJkyTTmeG9ZCLuLB8wsBslBDYeu2J1EyXumBCsFpjDxqJmVukIlxafreB1RE4nA5Osxwnl5GN8UGRGSd4AM9AI1TxNmMsJTQTdazbgnk6SEFwJ1cfYN6nOcq01WUiSRjBjYK/UVsk+XUJZmQA9J4oS6ssrUy12IPjAbWqQQq0poROK2Qyub+YED9+VxGNJdKfkKCjbtJLjUKMugUubQ9U5o+XiF36Bo3kh9xJsuEczbnB22l1RFaAlBLCOLoSf0Un/G8xVFi6tsWcyp6VTGuFzKFea5VP3VmFJp92Pzdfb7e4hdz4zz1cjSZNLokYGWu66oSNps988rHfVbn27JdngIZB5BwV8Chq0Rn9zQu9S9OygZ/VlIV84itbvOk4kcflP3SJ7g/93LULtFjRl5T0t9737zoE9p8WqKD5OacE1pFNH6NX3Ksuoc368ztw+cvlqvnIayNHgvHP9L+dv63A4kl+lxNGPj3tz0zcN4CgtF9RI5281f0R09YfYGg87P3KBEIcrzcqXmb/h3gTZv4uhkX4fEu6ZMDgHPNUIxFPqcwgVnaB7PWLyB1BLAwQUAAAACAAAACEAQvvZCkgDAACnBgAAIAAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvZXZlbnRzLnB5nVTdbts2FL7XUxBCUJG2LKddU3RaHddItbZA6nRxuhvLFRj5KOEmUYZI1U1tA3uaPdieZIeUFCdubzYBtnQ+np/v/NFxsqosSJJkta4rSBIiilVZacKlLDXXopTKcVrsD1XK7ruCxnLJNWhRQGfXyT4x/99K2erpu5WQN53WRN45TvQFpCYjshSpnitd+QZeOM75xfRtNLvCk+fHx8f3chL9Hk0N+vQksbiT/Pbp4ip6g1Dl0nE4j+BTPZWLJ2M29oz82YvjxdbztnEcsB4i3vaIbeMjOv74SvOb03jdY/FR0BvjkUVHiCKCWq6TzKKzy+hqht6pQ/CpIEjLYiVyoFXm0vh6xZVal9UyVn1GNy2ZHXN9o/r+7fTiMjqbzCKyNfKbi6vJ+Tnzv3Pl0r2f3gh/jHpew8lr+MYPs3mUyvxzrLzYfbLo//eo8bofDofGQzh8jU4W/ZBRIzYCo+PRa+b+0HR2djn5MJi9mwyenbyIjxiNZ/2xMZijaax+YQtTwR9HvWa0WJ7Mjwc/80G22Pz0bIeQ0WXYz3fvbYMfmXTV2SLb7X3k7QMnh6mjJ2cJGVkLfVvWOlGQVqAV1fBVhwQHjZHBqXmHjmUoMmIjBwp4ld5aPRbaI/NkZUVWXGuoJBGSdHOxVzCPsUHmrV6g6mukHj/t9XrIzjpsi4FbJi3QkgSzBNTsiqWGbZvizvgkx4PcQj5RZV2l0AoFKMVvYJ+IXSNMxXEehti4xqcb2jUkmEK3mIEs17TbzaDWKQuEKjHJgjc81ArSkVuIPBdYuVIuFbaHuJYQ+rNvlBtSCDQfiLTMEGq/dm2OXCW5kEBtrmFD+KAHimeA9dv8CXfo8RbvCJCwpIct/MLzGhgzLRNKSKW5TKFB/aYgkCsgFrCNQ39+K2LvLIFAaCgUZTsb2BDDwOZqC5Z1sVLUUPEJSGXuQ65SIUa/cvTKumHJQVJjFoBMyyVQt9bZ4CX22a1glXMsCjI8JY+urf20fB/wMOk2ne4aHA7Jy/+dsUnmPuFHM2h4tP3Zh75fERzAUt6AQknYS7plc9C2B/PcVcYOO3k16hw0/DJ3Yw7mYYsudv/89Tehm73FoDPYkaKsgKS3vOIpbpPCy/hfUEsDBBQAAAAIAAAAIQDetl5ZDAMAAKkGAAAfAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9maWxlcy5weaVUYW/TMBD9nl9xyicHulAmMVClIY2ySROjm7oNhLYpcpPLakjtyHZoq7L/ztlOmnVDQoh8SOI7+/m9u2dHUanVArKsbGyjMctALGqlLXApleVWKGmiqI3NuZlXYtYNvxslu39luj+NAbLm1k3u8C5oGBJ2XQt538WP5DoK8bRS2+gnqZbyWGuloyi7mJ5Oro4+nB3DIaGnuVrUokKm45vb1f7rvdvVW7x7GSdRFOUVNwY+In01Fn4966GSUQT01DSH5hZYEhovMieDlaoqUI88zQFIvsARGKsT2HsPhcjtDQ0GjuzdKHKPA7J6HRDd85NXDa3ZnUuEHTop44Vh7SbwyuMnqd/d4sqyuLHl3rs4SbZwGqkdMqD6IK5yrC2w80uvZQBfXCroAm4A3V9PR3Nh8EklynisZCnuP/MaSqogbByPhxFs/OKHOAHfiImS2BYoMM4KcY/GshdhaEKZfG1I6ihUI8whxa1LUjPn+28OWNBUKt2CgZDQ4WzpurQzjEsaMgAWrA7BfnoqLOpCaJaAKKFOhcmcCpYkPU5PJG3qgltkDjV1OlOUuSpoOryEWXw7jOnrk74Ns7VF0+cC6bYJLeAcV20dksf2yam+KK3g1RMT/cB176G+Ts9dQzXrrUGrdpzBTS5Ey6f1wAmpnih7ohoZOvu3tl8ikbQOGjb0oo4LAwthDJ3Dnab/0WjXUrjCESi9Hx+kf9lw0ZA3ZuhLxmfkvaPL8ekpOI3PGFB36e6B/tynZVNVC27zOfMF+4/9ay2kfURgKexcNRZMzXM0dOsV2xAHictKSARuQVg6YrLYNUY4ncELS032zJZzVQXPdS5wCnsbOI2dD9BddVyvqf3eh27fzDmVBKSbrW8f0o0y6T3aWhQseUiJVMuiQJNrUVs6Jod0AaeqRsm2sAMXOs++Ts8nZ9/gVxiNp8dHV93gano9GQ9gqA6Gw4DoKLhcWXisfoMBxLSru2dICfJF34AwTr185sQmT1Nl1Zg568MO36xlzro82Vkq1l5+W/50COqKmuKrmUS/AVBLAwQUAAAACAAAACEA0EH10tMDAAAvCQAAIwAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvaHR0cF9jYWxsLnB5jVXbjts2EH3XVxB6oraKsLk8FMI67WbrtgY264XtBCiCQKClka2GJlWSysZI998zvMiSlU1RP9j0aC5nDueMoqhW8kCKou5Mp6AoSHNopTKECSENM40UOoqCbW9Mm5W8AWF6UyP7k5blJzjZteb90TQH8FVKyTmULmfGtmVfamFAMSNVSt6ytm3ErvcWBr4Y3mx7x2A5MMF2oLyXOdqI3uNaHL25UxwDs5YpDf1DtOmWNyaKfr9e3L5bzddkRuhyPVfKFh91l/252dzPv5TQWrApec94B84tiaLb5d0f8/UGY1++IFdX5MVlhJ+SM61J8U6YhtNGZiv2sFi+YRqSHJ8S/FRQI8+NaExRUA28Th1neWAu8z8p6WyKnNRcMpOQZ6/JnRSQuxT2YyOdb+qPzh3BeJP7N9RTwCq25eDquWRbKfmQTAHeuiAb1cF5UCOMDCC3XV2Dyi23LgM+egJNpsHYm5adoRxqQwdwSTKtN0QpKD8XrpgvkwwwNIiKcR5QVMywnGyPBvR/kfL/YIzdfRGbflT7wD5B3QTeUnJRHGQFOZHbv3F+PQsye+MQQ7VCvpCgaZPfefhLGIqUXOrRzZx31OI44eBYP9fHd1PhTna2fEINqI5K4yD4gXjmdJcdJMpYiqakvvumPnlezcjlCDRrUCkbT50b9ejswlwM1vp1IkILkAn9YNukLuQAZi8rHGuDokLNhdPecaDzXuQfnBW/PuKIyeoYLpf864hI+5Kh5bQXf25XS7Ze3974/8E/cpz0m+TDVMsr0C1uHfjoCXM4HU8pEq2MpW1KF/mph5CeNgfFg+dxLzVicmtl5lNk1iTYAYhUJI5D4sy5oIW+evXSsu+tutwDes5mJLZQdUyAI/0/X/rsdjSDpHExlChIAwViEX57UjqUT1IS5n0W4PoURh1H8gjKsL+yRVH4xIv7+9Vysyw2N/dpXwzPxd3yt/nt9V8peT5I5sfQhzLjUmcinOpv1CMN92o5sjcbmsWxYh03RXhKkyR7UKwtPEra7z/1GVTREz+zh6HIwBeWmQ7EzUDmiMsnYrOAM2z20ZZ90lvBPx1oQ70IUlLHX8McMLN//CX8QR91fIwHUp3Bz8Dg7nWRkq8XF0E8KYkH4HFOYrdC4scByrEBXo0B7cCoMPxhBdSNwI03nQ6/jJKwch72Epef13VOfqSmlHApdthubl8KSFJ4NfoXjVXzSG62F3TxOTP7jqEhGpX2/LSdOAhqXRPy+pR9sqSGtzGNjZTOLT4lCAUwz87sp6HjThailIeWgwG7nqnn+iw6Ga9A+zz6BlBLAwQUAAAACAAAACEAUyFRjdcJAAAAHgAAIgAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUva3ViZV9hcGkucHm9WVtv28YSftevIAiciGwZSknTA5SAkrqx0hhJbUNS+iIIxJpaWUworspd2nF01N/emdldXnSxEjQ4fLDI5XAu31x33eksCrFy4nhRqrLgceykq7UolMPyXCimUpHLTsesLZVah0mW8lzZpY9S5PZeSHsnZWZvVbri9r4ssiy9CdeskFzLTUSW8YSkhOwmscIvFC+YEkXg/MHW6zS/tdS54p8V8LCEZmXFcnbLC001Z4olGZOSS0tWLQVOwdcZS4z4NVPLBrdreNQv1ANKtetn+UNHr4cIQZywLLPv3pxdvP8wGo4DQEze84LPA+d+KTIjIcxExeZdLu7zYVGIotOZXL0bXsbnFyNnQGI9t3fHil5R5j3Jk4Ir2ftU3vAi54rLMBWwWtylCWdJIspcuX4HLjLJeQd0xNWrBfhRx4FrDe8rutciX2Rporzqg0NUk2UhlMr4/HGyi/yOZekJokuh3oC2R6neX13+PhxP4tHwbHx1CUi86P/yX1h/d3F5Po6cOSg7TXMVoDv4tGIymwHp5kX/RVRJCPDTqDIRHp8/j6yS+AQvK8u2DdHXZx/GQ2D3Uz/sdzrxmpUQNka0VBCAi0wwRQLxs86vVSh54N8vPB9MipL7DVdEHXOhoRDxkQN86CFnKy7XEHz1khKfeB7P0yLSwUdrkDGiVJEWDZJ/RtXwzZwvnPtULdPckzxbBA6Eisjn0pD6ztOXVgXHXBBJZZHbqDefGQkD87lfc29kvaEFikV6G6/YmrQmGTU68GfWkLZAX0Q778ECZBVS2nju78OJC7C6mjHwlb1NLWTr+uEtV5674ooh1kC72Zq1hnZ6eddMkl9bY3kYUzDbDxkB6f2oEfj+oBHI8KC6J/QydvBdvQLnjhcSzDNPDXsjWwkrXJ3/QfTnfBY4Gbvh2SMU5hdMwB8yHm+iOkzxSpYsv0WiTW1MBA9N0DUqXmPJDxxXy7cv9ZMjCgQC3hZcirJI+J/aNCAzRm63lewmtNdnk9dvDbiB0QrYgG2Q2SS0t+LFLX8KBMnyR2xAbiOC73E1rgPKYIy5Z1A9kDS230zbTp/tJ5LWlIR4jRCmiF6kPJuPOTY0UQwsiCGK/s9P5xv83bqV/D2d12Juk856tJ1I31N1FEZKk6hK6U0sza3xo39YY8NGa/spxXwh0ffLNFn+K5zR7RCEC3eDbLevSNDg2ZOdMBr0n5gqNtZiBhsrL+wvtk82pMnWrfiq4iGqHvDCQmowsZ27mdcB5chO4FGwVZY5P+rvjSK+w6QZAtqS8EoX5lUoIXNK6bzEntPfJySHsVRyo1vBF9CS5t7CJSQcDYtrxw1/j8ECMi9LId3T/Kg2ePE7GOMAabQJphQGwYef+QeJQX2in7rYit0ZMvfcs/Pz4Tmo4v5xdX7x5gLu/cOy8HrA7LBcxM1HiDJ3Nq1rzeywltme6MHAcYej0dXIPS5MI1hPRm30oKxpll2tR3dGRbybiDnvQsTXGPDPCV8rx/uhHvPeC/GpXBPbwJmASnqwQedzvGsrdVIRNMqjD/0wjrFGxDFo4ND0iCFYJ93JAkE5lqVSnS4G01TxVRN9ihtcRNdS6IG4WOMjbTGYtZSp3v5bnUzHPUR1ZHhAKF6dLl2mOaNZWO2ms1OdGZMTEi4DXmq3czw+NbSKbFtZy1TiVG/aQKOWwuiYrr6bsDXWR6kguu9EVq44cT8klucZgzZqxzwks4U7/dJQwowKB8YEueYJjQi2Nkvz9FfJpdIPEvwBWzO4R67b7Ymmf1x/+sW6980TAUWDHbXE3mR3en46NjGRAdUsp4Oyt4G/0y6i3Z2huvi4NwPNcEq0ghuqFvzrlLXTIsvKfU81VTTd1O3ZRO9pmT0XmhfdhnZr4P6NlfzvPiRNtdSjpWeNgsgkdCQ2B57TjSvW4FcXNqgK6VAWPOvm6ZJu+Ij2mwlxNqWb2XaGDYXusdq0SKDiQ8Gczo437iNxcwj86Q9GX8DbaMvm8+PK0u92dqDrt2Nrpz2YfeajLaDafYO3TL0/WOT5HRHVAbDvXcv4RswfKBHZOq2na0AC5Dz07p6hndhmcHGIbFOaXtrjPYKl3QRvqh0q5ivCXC008vZxh1yNJ21/bHu8lo0qH5qp9iCtNuvfBVStnAYVrF8KO682tl6oWuTolma2SoE+X8oVkWAe7St+qE5XI+aSqYAOn/REq0VvnQ2KxWMwlSInr/uq60/7FLG0UYPkIN+mUj9TStCcNi9Xa+nhSz/kOc4rnv9tI67Wwc64qFtlZfB/HGc1NMdmWMrD9mxKZ2qe+WAvXOx49tVT2AYV+Lr5q2EzlHpwSpqD0TnUR1IzIPf7XytQLbkxG92bCxNx7t5kQsx1CP+6c8xZhXXl1cdDG70cOTcPUKlNT2tH9uN7tcapb/h2MrkeQUWAnT9vBDodm4G/zPkZTV3k77LIAqcf9oEjnTqFKwEYijxNGnELwGoGLwetCDwEaX08+RX5pNE+u75w8PQUEF9iSMtPUFVw2mVGrFggB7ijraMj3UOqOTvBTdbIjPO1RxSNNMQzPQBDI1Cd8Dk9aJX4QA2WzWP0aAMFgEpXCQvctreJbwtRogC19Le9qhhDYd2pzj2CoLHdXYIEaAnUHs5KgKlIv1DZgsq+cH/jrAA4NqQPlh33tQ6Hp7ihARITHXXRp1KyV0TIvUaULSZ2c/zUWbHPHvg+0BD6gW0UOpg9/2iF0VtF/aZRxG3t0MGO+VSdkxEP51ikVgejw3Zp2KtisLV88fwXWJw7btW1dNbnWmBLT7aAHAGIDRMDhN5zjDiU46dnSIH4uu0iZxJlan2N+5zd/IAJbZXmXuuk2pxHeyTZJwPwLkwlk0mawkeou12bp7cp4Kz7xzPIwt0aQwftpG8Lh6AGy2+ULoTU2bQot5v4fvlgy3Jrf1H5GW0kD0iZhePx+9d63VSiaG9TA1QJJIjiMbBhZaYqTglbpBkfYLPfz62EwWdQRwkViyuqWSiJ0eu5GB4ycg0eekLooKppjodvXvt8Htu9Gxw8jW8etNuBbCmkwomtQBohoTvfpYXIp+67D78NR5fDyXAcj4ejPy9eD+O3OCTBlHmC7PpqNDHHItZfIBMcog3p9TaL7nSDgrezLlrdjboYqLiibaR30Qa1wiyvDMTTWa/+F1SvOfm1qlPgVFQVFL5BrVGc6ikVfqOmxjibyh6MTRIHUl1PoVY33dLaHlvv4Hf4hZW1s7c/eMqwK7v578bwr1LAJs0N3PCjgKzC80X+sB1s9MjvUkOAFbOpokMQQA2qjRYY0hkC1Cy/Mh8Dn0oSy06UHlKsszei2SMI/J9BY9IxPMkNXvtfZL4/7YKfJEwBuMHpfNsR1Z5k1+38A1BLAwQUAAAACAAAACEAyJ0SOrMCAABXBQAAHQAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvbG9nLnB5fVRNb9swDL37Vwg6WYXnoDsGyIB2zWFYkRZZ91EUg6DYdKNOlgRJXtsF+e+jZDkJNmw+2BL1RPI9ki6KzpmecN4NYXDAOZG9NS4QobUJIkijfVFk25M3elobP638qx+dNEYHeAlKbiYnfrDWgc/nrQgQZA/T6bSvSHz/MhpGnBVhe+LkFrdF8Xm1/Ha7fH+3vCILQgcNLxaaAC0tCv7p7mJ1dbG+4tcfLtcX63tExEul8TUSkwppsdoKBzog2nRcKDUnrWzCgw+uIvj6jnd2+wKfFjqizGOp4CcgKgPA5mWPdMQj5N3ZWSdBtX5OzOYJ82HkzTuyQibzoiD4aPOMjieiNW7LiWs9hIbV0pvOuF6EZPfIaUF7qZT0gHK2nrLk51mG7UHN8ubT0jmD4b8INUBas3nCxcc6qUMZa1W3Q299uaPRN53HbCpCEzHcpW+kkBXBo8iTzhNd3GWqaMirI989q0gUdoHFr31ozRDQoAa/Xdy5ARjq2CjhPfmIMXXKsFy+NGBjQ+VcLZ5nvZ+Na30JETYnl8LDERsFRamzng6wS3U0jGhGZEekl9oHoRsYjRUpj2ErktVijIDyQI6tk13kHP60/z8Rq0QTG9fhJzYkrUi6hQ2XbBvR/OB8rN0WhcpI6bEIIXfIVDAtephaNsHqsOGdQ2vd8ca0UDcmtXEEssM1ZB4N2EJcbLxRQ4CS4dy25O+BiEGlHvHjIPhj/AMfTKKjEbdLwPjaV0RJDWR3SCxutdnTw/VJgwMChQyn1ero7ji9e3T1anOlGMoVo3C+36UM0O1YDS9eufDI2vnArTNN7HvsMjuENHpR81m0z85nXTs7p6eTV4w1yn39QL0ZXAM0zjjFNtaB/nuoTgYJfx/tYN/G34ixoHP4Ktpv+Nf1zer6HsfgOAF1qpEpGSt+A1BLAwQUAAAACAAAACEA+yhVkCUDAABcCAAAHgAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvbG9vcC5weX1UbWvbMBD+7l+h+ZPcuaYbbB/MMuiyFEa7dHTdWCnFKM4l1WJLQZJJC/vxO734Nd1EINbpXp/n7qJoo2RNimLTmEZBURBe76UyhAkhDTNcCh1FQWZ4DV6/lFUFpXvN2KpsjeasqtiqgshrZZXctk8/lotf3xbz28XnlFwKeRALpaRKCaqk5CDVWgebGozipW7tvvprFH1Z3i5ufp5fkRl5l51F0dX19WUxEL6xwpvF97vlHG/vz+z10/n8sri+uOgEUVRWTGuylOYODO0TSfKI4NnjY6d00wgBKo/aYxXWsEGwuOCmKKiGapMSwWrIiTZYjDawzzsU7rMsS4lc/UakHlKiQD+LMiebSjKDGflcLQJiC9oUe9Zo6J/b3BNy+hHzFeAztMfGzWzY1H/asOHTBwmXkWd0GUycdqs40hlHKDSAyEMBaG6TmGisG+vXf7dRLNBjLbAI40sc9yAq2Yh1QDBQnrdkY47cNK752vApOWFq29QgjG5lA2Q6fuzhm96ezGaDYrCr166Ls1pie0vBS5qQD30xPcb2KMCZEC+AYmtuI3TPbZXMGKj3hg6o6XNPJiRKAxT8JAQUJhodrDUX9JhVNGNPtB2DdGRzQt4miUXDZwYVyo7J8RQegfKa0KGvsZdBqyU9pa4Yz6jTDUMxZXdCW5tNUEO3JW4DOuhx9EtajLg2bAczd0VwmTL6wM0j7ddLkgwbwSf9ajbsxDHJuIBo7OTxpMqYi42M0+G4+Vf8xbiydpqwLeMiTkYOxz3v/rFMC1DXGf9bE//oc4Qy92AZ9TxYBeiKTtsLnkrYG7Jwf3YImCaTyn1r+8XrG9CbBrmdVJfyDtD/YMMdj2ol5W5QzD2W4FfYH0cyXieLbbS4cfczbob2Tu2hAyS4CetnOvIeEdmYUtZWx69s6smymfmqDo+8AnKrhgO+gi0TNrwwsE676Z0OQurCpRaRo051K8zG6htgRI4L7fyjY5sN7RVf4mivJEJQjx2Ezu/8eMqCKqY3grOzDJC8vGA6LWrBt+3sqtYVkp3QEAmlfvTxw+4Y3ByTYOSU0KO9ceqBTXAM/wJQSwMEFAAAAAgAAAAhAH03ZzQRCAAA6xYAACEAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL21ldHJpY3MucHmdWFtv2zYUfvevILSHSJuqZl0XDN4yoCvStUDXGq3RbXADgZEom41MaiSdNvP833cOL7pZ6bL6IbF5Oec7F37nkLNZpeSW5Hm1MzvF8pzwbSOVIVQIaajhUujZzI9pWVwzM/ylmbphqh271eGr2ShGSy7W7QDfMqetkHXNCis7o1dFUPmU1jW9qllKfqNNgzvt6o0xTebUhJW/UM2eL5eLN+yvHdPmORVlzVRKlkEnTr51yKwMc4vywvaFkkYCiJmbzGrZTsHXlOwE+9QAQFbOZrOiplqTBV2z+cx+CHxKVoHPuOAmz2PN6ioljWIV/zQn2qiEPPiZvJICdhD/wTVZ7taQc794NFvRLa8503NS8sKsQFBKaq7tt8tL2LU/dNppWXrFgm6ZVZuSay5K/3XLqACT/S/wK6tBsHesk41iU3JD6x3sr2pJTQ94sBQ/1a6uQX0V7ftmHPao+RC1y2oumIZ1Q2sgdAYA011tYhSUklUVfUWeX7xckD0OHMjegz1EKcG55Z+Li3YObTpEl0mrhgvNSwZ6ojTKPkgu4upkf81uD+fRPme6oA0rY8M+meQQnZBKKgKTKcER2OtdkXHDtjpOkiH6DPzDRBmDqVb9fr936g4HgOJclX37PSAlvApIQBwjYcdwVdIFzNBr5iMmzYapuc2pvsdbdwNk5ynnUQBtd/R86tF3+XWcRcd+t9JW80eXSQa+QDPdyKP5ZR8nzFmcFhrkSA+ZYkASgkTB79EeJRzei8iCbuGOkFiPANx2kY0DLga9M3uW+nHrzpDV3lOMs5liTU0LFkfv30O+wF/4n7SjJ9FJSk5g6CTprRRupcCAzBZvLp69+AMTSEudQxCEyaNZ/nZ5sXiLp8xqjBQrpCh4zXK9KwqmdTQncbSmuzVDYb9vGMYEaI4BTNacaMgsbYjagfm4gZWszKIkddJwLgjKkQm1odsm16ikPBYtWrlO6oTEDl9FeQ3cDXKBsWsrq5A7YZhCac9glpWISxNZtXKtoEPLb78xo3ihP09xX2+lAqoIPL1aYQYDhWD+Xt5JergJ3Ir/RjM1VBCYaStF9hIG4mS0CtEOOLH7ZknLUaNjwf3B5hj+wBxzMT2MAQGnwmEUQHpK/s0EHBRLsUhxYeAIhQKPlshu+wg8jBHMthJKpBS8iJOxChvLAWiza8BjY9Q9Qsd4qsDpaLOnbp80c3IlJRxiD979BBHPKLDPHbz9kZtNz9UjtnAppVObYYDKZ1FL4Nbv7dmd3LvCNWiIBzlBR8HZrdh24B+yx+0HZFI/6Kh0tO6BXzcQHtC2CMJAtobg4WBKThPyDYkhRgHe0AhQG3w7GLfFgNqy60TbYOOfuEeTqA9StseUPovm9/S/pzRrm01aB9pD6ljUhmE1QUeXoQqgJT0rezkVfNihHGb8MbUPfd9Jsgl93HAMu4x+KwHhxYScqm+fdQvYYsUQrkdsMnXCskY2MeJxJDQMMCbT57evcCuG2NvhTejMLpgyvOIFNcH4K7aGsu+NTAlUUT3RPAVldjVWmpbTexJxluIoeAvlkIor4HrpFjYUvOQJG4S6ZWYDbtmy7RVUHtsS66zrv0BGq6qAwiuM9gCMhPhWO82OINwhdW4XMqqwflt0CIuDQAsL5OH80yc97davLk2ingbIX6rMRMnzrkyJZdbY+TVJ/lMetOZc3U4KBJhBHPoz6R1XN+pCWEvpyBW9FX0Rd/ZKwgrFtTTRqwm9Xr3mNyF/UC4X/ZRBIv+fpDFWBRy55e6UB1gtcSfkJ6/0fj1eAzUdrMHSHrtOKbkftlB4UxJjz96SQ9JV4um+NWx2BOhPP1AR3MdYGfdZ0B7XtnU/lhLwZ3g7clgGUFKo3igpmltlB68tucuOIS0kHSl79rnTnBGItrfrcBzrRr2wpVNiu62BaJSIopMxbVt9NqpJ29K5+288cSdO5j7RQZ7ChtR26rdYou2dPnvyLH/x6mJ5ZmukG9pQnZc7aDYMLa5z3tycQdq5cj3Y0yWZu7LnV9wfvCl+RPlo6xjIEZKJ8+dXQC3Db7KBjHYjLxaLN6+Xr/MXi3dnKWkH353l785ev3r5J3YGHc30XjGy5VPvoewI/JCX/LSLbn/EPiIArdhbRTSc80auvr3snLSxTxc5U0oqzxDKPWrMibz6wAqoMY7Lw/YwPuVOKwbDeKvhildA917JOEGFPYdzDURrqICLkV2fkotPBWvwOSYhAMf2EseLnkoh3KPNBQ6Mkr6W6ziyK/HOEayvIir0R6bw7YV2hu27BxYnPbE3ZZ+3S1bXOg5vNG2u/hdvZVn2hYxrd87alIVT7+5CDklKMKZzOJYG+3IK0aKVwft7J3DijPVuUs4s/0gVT79d9dyJQEqZ/3qxHB+bcfeKuWXrMZyX6KGHHd3V8rhQxI9OT5GH7FpPGeO26Vj2htHabO4h2jbzXrgPQucyTxjfn36XYuG9d7PmxT8+fez2DVwVZsPFiZqd9tEaPiYc+/BKlkh69lWBiUKWbHzPcadXlDmcvEZC3xw7BXctAz+VgCWCw2LgCDxY3jb2So8qHjY15eJHAsmh4RSdn2an2eMfSbGhCjjsfGeqBz9E9xX8kok1BMQ+4sU1dPhoS5JMbO926ynrPlZwp8g+KihlTsbQu3Cuc2i0NG27fyhTW2p8x/81VespRhrWQrgYzpxC+4h7HkpTHEXudCVpOB4OYfci4E5WDD0k3OvOdY+ccwDCbvDVt6QMeqHzpYJqmtl20xva3mnsQ/C/UEsDBBQAAAAIAAAAIQBNgghXDgMAABYIAAAgAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9vdXRwdXQucHmdVVFr2zAQfvevEH6yt9S0fRgltIVthFEo7aDdUxqMbJ8brYpkJHlpyPLfp5Ps2E6cDaYXJ/Ldd3fffXcOglLJFUnTsja1gjQlbFVJZQgVQhpqmBQ6CJq7n1qK9rfU3jOXnEPu7BKa5a37V8o5zTi0RsLAu+Esa9/ruqoUaIv9/fOPpxm5IefJZRDcPz58mz09p/d3D3h3Qa6vyeV5YE/OqdbkngnQ08AdYk8Bpc2dCWbSNNLAywkx9A2m+/jzuTZqMSEPUsAiJme37tfUOeNBnyRFHxsOHwdvbI7GvsnCsAtYAhRNsIIaOiXZxoDuge8xPqyXksNkiBX1/n10CHGiK85MlIUvIoz33qwkHETPPCa3pM9QVwaesVjz4wwsGVhN61VKRbhllTDhEYag3s9WFaFR3GMd7zwJ+OaYhBbBqM0YJHLtMJMCcllAFNamPLsKJyRUUHGaQxh3VMB7DpUhM/ewWiNUE1BKqgNouolQpElRryodbUMOv4CHUxI6YwTXslYW217J2lS1wbuVFSJ9xcsypJ4NWZItku+q3vniCNOES22mZGs2FUQOM07SVNCVnZxduIt7BIHwIhnThe1s15ARdpzCGjW00n+2A9Qo/z+kP3EzyERtx2doYbXhzDIp+ekJGchoD9XMTA/8wG0JvJhiAPLbwVoHfHQVOBn0ZWRtxxhzTblxj0RZG1ZF4YsaDksXEjtl15cPSUVxmLdr66TnEDurbtr83fVfpq0X7OON1c2L2CLoLhxYKbBbVQxJKXmtl1E8wlRToBt8LNTXGRPgGg548yD/1NchGWM1uNb26z5VZ9u7ABPAUTvZMVxqBFnxnFgdJyBOTbnzWDOz3H8UosenmZutLt31knHw63aQXhMJH3Opk7ViBqILv5hjMl002RaKMttbN/t2AAqWmzkTZuI/KIvD/HEploWXpMbN2HgmFn2lo15eaJmihaLiFaKreJje0fLr5WzTVUCLCAO5D93FpyH1zdL7wmX+xsTr3ePseOPhySzM2+DW9h87fkzXuLkr0y8dx1vwB1BLAwQUAAAACAAAACEAmahOvtQBAACeAwAAIQAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvcHJvY2Vzcy5weZWSYWvbMBCGv+tXHP5kg5t0+7ZAB6EL29hIQxvYmDFGts5EVLGEJNOUsf++kyI72yiFiZBEp1d67r07xnqrj9A0/ehHi00D8mi09cCHQXvupR4cYymm3VndaaWwi2cL3nbTlVuuFG8VlvDZo+Ve20k+eDx5JdtJ6UZjLLr0nOH+8MfhjraMPezX+00Ju/X9Zrsvgbb3+80HuIHrEt7Q5x1j7ItUiiITt6rk4Eugr7qErR6wJo3AHhwOIjdSrCAKhvHYoo2bAq7eR+mKMaD1JP1hzi7fWd3R71etH0ezsVbbYhVlYWm3eCR+eHd6sph4VLhG93mvlQig4CiSlHS+ct7WCWeRij5AEsISsnA1KxYWuWhC0XL6b7j1MlQ7z4qsqN7WC2eUpKOEk64RpJ8dRlSrtUoUb58vaSdkSCnvs6Uhi8ufdPPX8r/Q1XVNKMizH1kJ2fesiAA8dWg83D3EYr0MTUyHqicanqgkbrbSjlaiyKODaYgqPxpq7tzbUDyW2nWQCmFvR7yw/nIbVmxQMDc6GhZq2xOXnoL5Fc0Rbb9t7z6ttx+L+VJycUuPizQC//i5eJpDsg8guKEBfVX3LFGJc04plXNqjdcNFcN3WmB+DhXsN1BLAwQUAAAACAAAACEAlG5+1FMBAADrAgAAIgAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvcHJvZ3Jlc3MucHl9Uj1rwzAQ3fUrrp5scEymDoYESsjQJWToUkIwinJKRGTJSAodSv97z5Yd26XtLTrfx7v3fMeYdLaGqpL3cHdYVaDqxroA3BgbeFDWeMb6WFA1xnphtUbRZQt+EkPThmvNTxpZrCq0vQwpch9B2wzRnQ3vGBjbv7y9bnebLazgebksloxMaO497J29OPS+pAiQnVESW2VUqKrUo5Y5CG3FrXwMPxyOOUhteTgSXMu5qC2JsUaJDBZrGmqw7MBaazGKqsOg8u79kXPIvTV5/+WVEUiVSZJDx3RgVfMzdowmQ35F6prHvg+ugu+lxIISfHBTFDYCKQmkZYY3ahknDSwn6tJsCtJTeVr9A0U7SxNlpCWpiaOVK3Np3ZZxdGPXKj7ZX2qjM50+owWLGek1DNcwZ+O48thfTCqTcEXoOcG9OfOAtIEbevo90AxHA59x9leSsW9QSwMEFAAAAAgAAAAhAEx4w1UOAgAA+wMAACAAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL3ZvbHVtZS5weXVTwW7bMAy96ys4newuDZJ0GNAMaTAMXQ5FN2ALBgyGYagxnQhxrFSSm3aG/30SJTc9bD447zEU+fgoM1ZpdYCiqFrbaiwKkIej0hZE0ygrrFSNYSzGNLKQPt63D1iIoxyy7xwf0ftWa6VjVq22Q4KDr0F1HKLflP2NlrHi6+cv6+8/fsICOs7nMB0B3/vfycXFlcP3EX90eBXxtcPriKczR+6kYzNHJv5EJDNPVpFcebKO5MOkZ4yVWAE2tdBbTPxQ8zjKphbyMAdj9QhOorFYEknh8sapbnDO6AH3yAqcVUMWhfyj0RnaEBVmj6WbzTcYU+WE3mnGzRE3PM+4RqNavUETyGOLxhI2VmmxRZ4PvYz8gwlVTOFmEWjonf6zudUv5zgpGOYlDcN4KeXg8waP9rxIJx3QgzelhTQYN5dUvKMqPZQKDfmw1eoEtOqOVPZgFXShSf8p5ElrIA7mnTYGduIJQdS1Ov1SdXvA2+ejaIy7fUtIOlLQpzwNdb3/JMddqoTLplLc7fWJznkU7K68eqBJNbz+SWoXcfIHdEm4oPyRE39aDF6Ei0HePrYuJu3Lef9VrYSdh+UfhN3s3Go1jqu2rokmmifZ5PJ6nL9Pk2x/v1rnS7lMXfehVvr24tCZ//prd0g6oBsOv9M9yOB125SonZGq5KFk2HtQmFDhbJqncAHDF5aF4CzP2V9QSwMEFAAAAAgAAAAhAKtKke8lAgAAOQUAAB8AAABzb3NfY29uc3RydWN0cy9ydW50aW1lL3dvcmtzLnB5jVRNa9wwEL37V0x9KDb1btIeTZ1LE0oJTSBpmkMIRrHHXrFeaZFk+hH2v3ckS47VbqA6GEvz9ObzKUlodUruoK670YwK6xr4bi+VASaENMxwKbTHrLfjE9ZszwPkkxTdwBtTwCVZpu+FUlJ5/CD7AKVff7hDo3ijg+HrtE2S8y+fL26/QQWplnrVkFujxsboE9ajMKuW96hNmiT31zeXt6/Cfki11YS6ub67OrewDzbFZmBaw721lUlYQKvFjlLngpu6zjQOXQF72ZZApAVMLsNmNBx1CZTEbxQazQMdP+awOoMrKbB0dHZZlnVNLIX/nWjmneMJOyVH0WoK0+EDMmBOX4J0QB+hr2AZaleAbUzpyr8IaI6Id0CtjKIBqeIIzmCq2EsedimkmRB/pTbHfGqZfTDrjvGBiz7L4W2UqfUUMDuuDduiIBAOGmO+d/B+GXFk+/g/0Rn1K7Z7CrRzltkS5bMZfza4N5DFE+xmNz9KMue8mBvPPDXlaAsCSWev020LsgJgLTMs61Lquj55nifmkObLErhb6x5Nli7EmBbwfMjdsZNCDm+qqLdx/M6lv47HXBaTn4dUoZajavA7Kk2O0kdy5DyUEf0hj/hJ2FnKRSeJKHUatD9mwzU0skVwgoQNKqRze1ItyfLXZsvr1w5Fkthqb5j2Bcc2W5SjJNU0TowFzIp8knLwApiGZPmaLUtXVf9Ypncot3PrnyQrHh5RJH8AUEsBAhQDFAAAAAgAAAAhAC17vzIIAAAACgAAABEAAAAAAAAAAAAAACSBAAAAAGFnZW50L19faW5pdF9fLnB5UEsBAhQDFAAAAAgAAAAhAOmNcqNjCgAAqh8AABEAAAAAAAAAAAAAACSBNwAAAGFnZW50L19fbWFpbl9fLnB5UEsBAhQDFAAAAAgAAAAhANk0947hBAAAWA4AABQAAAAAAAAAAAAAACSByQoAAGFnZW50L2JlZm9yZV9zdG9wLnB5UEsBAhQDFAAAAAgAAAAhANlGvg95BQAAzxEAAAwAAAAAAAAAAAAAACSB3A8AAGFnZW50L2Rjcy5weVBLAQIUAxQAAAAIAAAAIQCiLpi1vwIAAIkHAAARAAAAAAAAAAAAAAAkgX8VAABhZ2VudC9kZWNsYXJlZC5weVBLAQIUAxQAAAAIAAAAIQCWkhoOBwAAAAUAAAAXAAAAAAAAAAAAAAAkgW0YAABhZ2VudC9lbnRyeS9fX2luaXRfXy5weVBLAQIUAxQAAAAIAAAAIQCnYS/WYgQAAGoKAAAXAAAAAAAAAAAAAAAkgakYAABhZ2VudC9lbnRyeS9fX21haW5fXy5weVBLAQIUAxQAAAAIAAAAIQAFYyu4JQQAADkKAAAZAAAAAAAAAAAAAAAkgUAdAABhZ2VudC9lbnRyeS9icm9rZW5fb2ZmLnB5UEsBAhQDFAAAAAgAAAAhAC36wGXSAwAAEAkAABUAAAAAAAAAAAAAACSBnCEAAGFnZW50L2VudHJ5L2V2ZW50cy5weVBLAQIUAxQAAAAIAAAAIQAGkxKS8AUAAIkUAAAeAAAAAAAAAAAAAAAkgaElAABhZ2VudC9lbnRyeS9wYXRyb25pX3Byb2Nlc3MucHlQSwECFAMUAAAACAAAACEA35hkYu0GAAC0EQAAFwAAAAAAAAAAAAAAJIHNKwAAYWdlbnQvZW50cnkvdGFrZW92ZXIucHlQSwECFAMUAAAACAAAACEAlpIaDgcAAAAFAAAAGgAAAAAAAAAAAAAAJIHvMgAAYWdlbnQvZmFpbG92ZXIvX19pbml0X18ucHlQSwECFAMUAAAACAAAACEAWw5JAugCAABMBwAAGgAAAAAAAAAAAAAAJIEuMwAAYWdlbnQvZmFpbG92ZXIvZXZpZGVuY2UucHlQSwECFAMUAAAACAAAACEAZrKNMyIDAABbBwAAGAAAAAAAAAAAAAAAJIFONgAAYWdlbnQvZmFpbG92ZXIvZXhwaXJ5LnB5UEsBAhQDFAAAAAgAAAAhAG/BFyK9AgAAhQYAAB4AAAAAAAAAAAAAACSBpjkAAGFnZW50L2ZhaWxvdmVyL3N1cnJvdW5kaW5ncy5weVBLAQIUAxQAAAAIAAAAIQCWkhoOBwAAAAUAAAAXAAAAAAAAAAAAAAAkgZ88AABhZ2VudC9mZW5jZS9fX2luaXRfXy5weVBLAQIUAxQAAAAIAAAAIQBto5AaggEAAA4DAAAUAAAAAAAAAAAAAAAkgds8AABhZ2VudC9mZW5jZS9hbGFybS5weVBLAQIUAxQAAAAIAAAAIQDcKoTKvAMAAIQJAAATAAAAAAAAAAAAAAAkgY8+AABhZ2VudC9mZW5jZS9odW5nLnB5UEsBAhQDFAAAAAgAAAAhAA/QDKF8AQAAiQMAABcAAAAAAAAAAAAAACSBfEIAAGFnZW50L2ZlbmNlL293bl9sb2NrLnB5UEsBAhQDFAAAAAgAAAAhAOXl21gSBgAAthEAABUAAAAAAAAAAAAAACSBLUQAAGFnZW50L2ZlbmNlL3BnX2hiYS5weVBLAQIUAxQAAAAIAAAAIQCU+wndtQQAAO4MAAAUAAAAAAAAAAAAAAAkgXJKAABhZ2VudC9mZW5jZS93YXRjaC5weVBLAQIUAxQAAAAIAAAAIQCWkhoOBwAAAAUAAAAXAAAAAAAAAAAAAAAkgVlPAABhZ2VudC9ob29rcy9fX2luaXRfXy5weVBLAQIUAxQAAAAIAAAAIQCULcU0tQIAABsGAAAWAAAAAAAAAAAAAAAkgZVPAABhZ2VudC9ob29rcy9jbG9zaW5nLnB5UEsBAhQDFAAAAAgAAAAhAKD9f2muCAAA4hcAABcAAAAAAAAAAAAAACSBflIAAGFnZW50L2hvb2tzL2hhbmRvdmVyLnB5UEsBAhQDFAAAAAgAAAAhAEhmyDAKBQAAaA0AABcAAAAAAAAAAAAAACSBYVsAAGFnZW50L2hvb2tzL3ByZV9zdG9wLnB5UEsBAhQDFAAAAAgAAAAhAI6KWh8QBgAAzBAAABkAAAAAAAAAAAAAACSBoGAAAGFnZW50L2hvb2tzL3N3aXRjaG92ZXIucHlQSwECFAMUAAAACAAAACEABhsEFhEEAACFCwAAEgAAAAAAAAAAAAAAJIHnZgAAYWdlbnQvbG9ja192aWV3LnB5UEsBAhQDFAAAAAgAAAAhAIqqXfoJAwAArggAAA8AAAAAAAAAAAAAACSBKGsAAGFnZW50L21lbWJlci5weVBLAQIUAxQAAAAIAAAAIQADZAWBAwMAAL4GAAAQAAAAAAAAAAAAAAAkgV5uAABhZ2VudC9tZW1iZXJzLnB5UEsBAhQDFAAAAAgAAAAhAFYLK+pmBgAATxMAABQAAAAAAAAAAAAAACSBj3EAAGFnZW50L3BhdHJvbmlfYXBpLnB5UEsBAhQDFAAAAAgAAAAhACeB9g/UBgAAqQ8AAA0AAAAAAAAAAAAAACSBJ3gAAGFnZW50L3BzcWwucHlQSwECFAMUAAAACAAAACEAUWL1ABECAAA9BAAADgAAAAAAAAAAAAAAJIEmfwAAYWdlbnQvc2NyYW0ucHlQSwECFAMUAAAACAAAACEAlpIaDgcAAAAFAAAAGgAAAAAAAAAAAAAAJIFjgQAAYWdlbnQvc2VydmljZXMvX19pbml0X18ucHlQSwECFAMUAAAACAAAACEAd7MQ++kDAADRCQAAGAAAAAAAAAAAAAAAJIGigQAAYWdlbnQvc2VydmljZXMvbGFiZWxzLnB5UEsBAhQDFAAAAAgAAAAhAJaSGg4HAAAABQAAABcAAAAAAAAAAAAAACSBwYUAAGFnZW50L3N0ZXBzL19faW5pdF9fLnB5UEsBAhQDFAAAAAgAAAAhAKW+1RZSAgAAAAUAABYAAAAAAAAAAAAAACSB/YUAAGFnZW50L3N0ZXBzL2FyY2hpdmUucHlQSwECFAMUAAAACAAAACEADq1Ge+0BAACeBAAAGwAAAAAAAAAAAAAAJIGDiAAAYWdlbnQvc3RlcHMvY2VydGlmaWNhdGVzLnB5UEsBAhQDFAAAAAgAAAAhAKfDJoI4BwAAsBUAABwAAAAAAAAAAAAAACSBqYoAAGFnZW50L3N0ZXBzL2NvbmZpZ3VyYXRpb24ucHlQSwECFAMUAAAACAAAACEApJbvFgcJAABbHQAAGAAAAAAAAAAAAAAAJIEbkgAAYWdlbnQvc3RlcHMvZGF0YWJhc2VzLnB5UEsBAhQDFAAAAAgAAAAhAF6pdhp3AwAA/wgAABYAAAAAAAAAAAAAACSBWJsAAGFnZW50L3N0ZXBzL2xlYXZpbmcucHlQSwECFAMUAAAACAAAACEAKul+5MgEAACjCwAAFQAAAAAAAAAAAAAAJIEDnwAAYWdlbnQvc3RlcHMvbG9naW5zLnB5UEsBAhQDFAAAAAgAAAAhAO+mLGH6BgAA7xEAABgAAAAAAAAAAAAAACSB/qMAAGFnZW50L3N0ZXBzL293bmVyX3NxbC5weVBLAQIUAxQAAAAIAAAAIQBGiaGwkgMAAEoLAAAbAAAAAAAAAAAAAAAkgS6rAABhZ2VudC9zdGVwcy9wYXRyb25pX2ZpbGUucHlQSwECFAMUAAAACAAAACEA34pfSUQHAAB1EwAAGgAAAAAAAAAAAAAAJIH5rgAAYWdlbnQvc3RlcHMvcG9vbGVyX3JvbGUucHlQSwECFAMUAAAACAAAACEAnPS2P9UDAAAMCgAAGAAAAAAAAAAAAAAAJIF1tgAAYWdlbnQvc3RlcHMvcmVhZF9vbmx5LnB5UEsBAhQDFAAAAAgAAAAhALMxszB8BgAAvA8AABUAAAAAAAAAAAAAACSBgLoAAGFnZW50L3N0ZXBzL3JlaW5pdC5weVBLAQIUAxQAAAAIAAAAIQAqnCgWugMAANsKAAAXAAAAAAAAAAAAAAAkgS/BAABhZ2VudC9zdGVwcy9yZXN0YXJ0cy5weVBLAQIUAxQAAAAIAAAAIQBew6TS1gEAAF8DAAAZAAAAAAAAAAAAAAAkgR7FAABhZ2VudC9zdGVwcy9yb2xlX3J1bGVzLnB5UEsBAhQDFAAAAAgAAAAhAADMGHyjCwAA+SYAABQAAAAAAAAAAAAAACSBK8cAAGFnZW50L3N0ZXBzL3JvbGVzLnB5UEsBAhQDFAAAAAgAAAAhAHBa7paYBwAAJBYAABYAAAAAAAAAAAAAACSBANMAAGFnZW50L3N0ZXBzL3JvbGxpbmcucHlQSwECFAMUAAAACAAAACEAaXikrFsFAADqDQAAFgAAAAAAAAAAAAAAJIHM2gAAYWdlbnQvc3RlcHMvc3RhbmRieS5weVBLAQIUAxQAAAAIAAAAIQCzLizQoAIAAJQFAAAXAAAAAAAAAAAAAAAkgVvgAABhZ2VudC9zdGVwcy9zdGFuZGJ5cy5weVBLAQIUAxQAAAAIAAAAIQC0rbzKbAUAAO8OAAAYAAAAAAAAAAAAAAAkgTDjAABhZ2VudC9zdGVwcy9zdHJlYW1pbmcucHlQSwECFAMUAAAACAAAACEA7b/B/xkEAAA1CgAADAAAAAAAAAAAAAAAJIHS6AAAYWdlbnQvdGxzLnB5UEsBAhQDFAAAAAgAAAAhABvgdj90AwAANQoAAA0AAAAAAAAAAAAAACSBFe0AAGFnZW50L3ZpZXcucHlQSwECFAMUAAAACAAAACEAAL59aAgAAAAJAAAAIgAAAAAAAAAAAAAAJIG08AAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9fX2luaXRfXy5weVBLAQIUAxQAAAAIAAAAIQC7J494ZgIAAMkFAAAhAAAAAAAAAAAAAAAkgfzwAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2FjdGlvbnMucHlQSwECFAMUAAAACAAAACEAAo6JChgKAADnHQAAKgAAAAAAAAAAAAAAJIGh8wAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9jZXJ0aWZpY2F0ZV9wYXRoLnB5UEsBAhQDFAAAAAgAAAAhAOtIVxbABwAAkhYAACYAAAAAAAAAAAAAACSBAf4AAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvY2VydGlmaWNhdGVzLnB5UEsBAhQDFAAAAAgAAAAhABGeOxT4AQAAfwQAACIAAAAAAAAAAAAAACSBBQYBAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvZGVhZGxpbmUucHlQSwECFAMUAAAACAAAACEAQvvZCkgDAACnBgAAIAAAAAAAAAAAAAAAJIE9CAEAc29zX2NvbnN0cnVjdHMvcnVudGltZS9ldmVudHMucHlQSwECFAMUAAAACAAAACEA3rZeWQwDAACpBgAAHwAAAAAAAAAAAAAAJIHDCwEAc29zX2NvbnN0cnVjdHMvcnVudGltZS9maWxlcy5weVBLAQIUAxQAAAAIAAAAIQDQQfXS0wMAAC8JAAAjAAAAAAAAAAAAAAAkgQwPAQBzb3NfY29uc3RydWN0cy9ydW50aW1lL2h0dHBfY2FsbC5weVBLAQIUAxQAAAAIAAAAIQBTIVGN1wkAAAAeAAAiAAAAAAAAAAAAAAAkgSATAQBzb3NfY29uc3RydWN0cy9ydW50aW1lL2t1YmVfYXBpLnB5UEsBAhQDFAAAAAgAAAAhAMidEjqzAgAAVwUAAB0AAAAAAAAAAAAAACSBNx0BAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvbG9nLnB5UEsBAhQDFAAAAAgAAAAhAPsoVZAlAwAAXAgAAB4AAAAAAAAAAAAAACSBJSABAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvbG9vcC5weVBLAQIUAxQAAAAIAAAAIQB9N2c0EQgAAOsWAAAhAAAAAAAAAAAAAAAkgYYjAQBzb3NfY29uc3RydWN0cy9ydW50aW1lL21ldHJpY3MucHlQSwECFAMUAAAACAAAACEATYIIVw4DAAAWCAAAIAAAAAAAAAAAAAAAJIHWKwEAc29zX2NvbnN0cnVjdHMvcnVudGltZS9vdXRwdXQucHlQSwECFAMUAAAACAAAACEAmahOvtQBAACeAwAAIQAAAAAAAAAAAAAAJIEiLwEAc29zX2NvbnN0cnVjdHMvcnVudGltZS9wcm9jZXNzLnB5UEsBAhQDFAAAAAgAAAAhAJRuftRTAQAA6wIAACIAAAAAAAAAAAAAACSBNTEBAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvcHJvZ3Jlc3MucHlQSwECFAMUAAAACAAAACEATHjDVQ4CAAD7AwAAIAAAAAAAAAAAAAAAJIHIMgEAc29zX2NvbnN0cnVjdHMvcnVudGltZS92b2x1bWUucHlQSwECFAMUAAAACAAAACEAq0qR7yUCAAA5BQAAHwAAAAAAAAAAAAAAJIEUNQEAc29zX2NvbnN0cnVjdHMvcnVudGltZS93b3Jrcy5weVBLBQYAAAAASABIANITAAB2NwEAAAA=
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
        sos-constructs/agent-digest: sha256:03c12a39d35d96e7dd400870aa918041e40762a77cbe4d505d92759b86c8cb80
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
              value: sha256:03c12a39d35d96e7dd400870aa918041e40762a77cbe4d505d92759b86c8cb80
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
              value: sha256:03c12a39d35d96e7dd400870aa918041e40762a77cbe4d505d92759b86c8cb80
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
            name: postgres-agent-03c12a39d3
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
    sos-constructs/agent-digest: sha256:56fae26c1b2ba8621434369c5eabfb467e732a37d230a4fa26dc08ddde2ed249
    sos-constructs/version: 0.1.0
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-agent-56fae26c1b
  namespace: sos-app
immutable: true
binaryData:
  agent.zip: UEsDBBQAAAAIAAAAIQCd5Tp3CAAAAAsAAAARAAAAYWdlbnQvX19pbml0X18ucHkrSCwu5oIAAFBLAwQUAAAACAAAACEA1rSxaCoGAAC6EAAAEQAAAGFnZW50L19fbWFpbl9fLnB5pVdbb9s2FH7Xr+D0RHeqlrRvwjTAqJXAmGMHtrs8GIGgSJQjWCYNio6btf3vO4cXSY6drFvzEpPnwnM/nzyvlGJL0rTcq71kaUqq7U5IRTLOhcpUJXjjefZONO5XU615Vren55agHiXLioqv24tqy8wb5Z7nSoi6cU/sMqkq0KKpu0w91tWDo93C0TOURjRpDmYouc9VE8o9R51hzkC6rPJMsVZjWclGpT3Kmxo2+weWZrvKSVc83YniTZFarB33n1wceCKlkAGB638REzsnN54uk/lfw0lA5nvOGUhvGNu9Kb5lSlZ56+WNOQYQpDULSMPk09uOPol6v2VOnPE6k+u3JQ5Cbtr37vBgk9EPu6PPGWcHl8ewYDnoZ4Wjjuw5IFeiLphEu12Uwzp7YF1BTPTJkrZs+8CkI80O3N7vwOm2SAunSLKmjfCk4gxeyZqNI4q6hpJs7TVHS2yYUnBqjRhOF3fJfJF2eVpYjoDcZSp/xJSVAiKo0ow3B/DI8xbL4XS0WI4nExKTyw8X4YXnXQ3nyV0ymaSL5NMMqED5iPfe6PNynOARDPibcTCAfvWNu35AfBMT//sAWL2ClWSbVZxCyiCHXDURqatGrSBj9wPy/g+oWhV5HoG/qiQtF4HuBRKhKx8szjf+fUBWPqTXB6mMFx3nKrq8J7/EQK14Kfz7SOvCv50E3dTfNxDxiOye1aPgH8n7LYEzV0Tr/QYqv6EgWYGby/Fseg8+lFXNYpgKYaMg43LQqpQMpgwnH/QFNBsEAYqBiiZk/KmSgq/829konQ5vErT43P3idvjpLHF8C75pxaUpNFBuS462BkCtl9U6xvFy9OpitkghS1fj63Q0noOioBOB4gV/YVI1r8jNk1EyXY6Hk8WJsG2o84LzzyB1k5wIFZnKzkuMhsvhqYG9SfiKhcl8Ob4afxouE2ciVst5GpZNp4BALTIyFZyZBwenpRZj8dgqi16mWt9Tm5HXhHVdRv2gUSiOwCUywCI/cWp4DUFPb2fzJbhzUmIX+gJGNFQBDI8jfYbZlPc7GBMU2Nq5Fep5KvWd+Rk2It8wNQgI9cfTqxkU+LuufS4jeN1obJ82fXvkeuRq8UXTKvncOQ6RseyhqpvuXhf1y91Ge6yd+27cHoecfcnZrr+zYDoShj+6R2CJUV/f4RQy+YTtoiTVl6chvjzntM1dhH3dBjzqZj/O2Aj913HAurKBOJ+qwExzal/HlQ1cZlMjY8izLYz+LIdFiI0m9iqGKTswOtEgk8MU1wbd6UmGa7P3uvMKDNBcOJOQ2fc7j2HRYEEELVNHwlOosg2jHU0T3daO3cKmPVOMfKMAF8QdaAqTJ6gpaokaY4XmH7Wnxfga1tINQI5s+1BkJOV73BsBSUsJkYi0StxpLmL6Tbp1kAHDj0nNaoA+pWIy7laXEeiMWepfVCFaUDGilAAbt4lpt61axdguAHM20CWbg+b66h+ySvmRJj1COnFJq+8BjDe2FTxeyj0bwIYAFEj/w9MMQ9T0nzahMO8YaogrkvHjvj6Y5W0bG8YyZ7VrbbD6YvCzllk00DfNQlx6jBd0tLrKDk4wx/8xpY2y9vNnfbEgpOeKAWemC1zEsR1NTQ1c8l99FhKyw2ZYtZ1j8C/1HQLzO6hFXwQIKueZ53EXnzNKTEb9FqWhjh8StfAQJC0yPHXyh/QYmO13khZpUxOm0se9/v6rm1rffdM13eJRQuJosKrvvbdWgg5nWAF6hAhfBK0RvQWBDhlobhzq6Wnz2sfzZ5w0qTNfA7H5EGinbh+BhVBAtLeVR+PrZLHEPeKDVgN4jS69ZTTSBKIGkvhDFwor4GcuChb/mGJr3COATQ139ejDmUNb+7t4bQUgMYaA04WhqNYwj2g3yaFJdVgRAOnwHi9gvIJPiT0vunFqtXY6XFgNX3evQ/hSWleWZkkbxlJRln3UYewc2L3acpjrSH8hv9yhCDZrXCj6q1FAUASvcjogv5KXXyO92J1w/24VQTyofY/8Bh8mLHvCPhmE7AvMV+hM/SWBoT/iKlWPpZcC/U5Tw5ihF+ElOgbFnaZYS2mKQNBPU/zWSVPfCOEXBOhRVH8B4Qna6ckgLu8fUEsDBBQAAAAIAAAAIQCiWW/IdAEAAPsCAAAUAAAAYWdlbnQvY2VydGlmaWNhdGUucHltUctqwzAQvOsrRE42uPoAQ3spPgRKEuw0lxCELK9bEVkKkhxTSv+9kh+x02YveuxoZmeEUG10gymtW9caoBSL5qKNw0wp7ZgTWlk0YLiWEnh/Q1jJJ+Ark5KVEkaU1ZZyD3Gm5c4S0yonGiAcjBO14MyBnV6u1buFBO8k42ATvJd2569HHlIBl8xANaF323yf4CLb7Neb7I2G44hsoCnBTLhtpxAqsvyQ5QV+xt+rA5Nn+Fqlk0AUnsYJXhXgZ1MgF607+vgHIeSHsBbnoKBjMkV9YV8V1D41oYSjNLIg6wTrTqVBPsGX3lJ6s2Y/dZfekjoea6mZS3C/nBK80QpOMX566Xdpzx8q0BKqA+OwFYq2IbLhFFi9w77fZxkNuvEguJyTe+lxzoXO5GXWGgSIY2eI4j+9wBndwRafSkr4EMreD3oHAFXZmVLUsztyFdCRsLFgrv4nmaoedTttqjmcf0P7MCuoovHr48fOuG58SEJ5d79QSwMEFAAAAAgAAAAhANiSt2jgBAAAMA0AABYAAABhZ2VudC9jb25maWd1cmF0aW9uLnB5pVZtT+M4EP6eX2FZOpGUNMBJp5MqcRKCIlW7Cwj6ZVWqyCQO9eLEOdtZQBz//WYcJ01LgXvJlyTjeZ9nZhwEhVYlSdOisY3maUpEWSttCasqZZkVqjJB4GkrZlZS3HW/mrfCmZKSZ441YXdZp2FmuWZ3ksfkG6trUd233DWzqKTjuoLfoD0xyqQZKLG6yaxJdFNZUfIk49qKQmTM8hSFO8nTk5icTq/ns/PZ6cl8GpMv0+//VJHpzUuWceMdSHKeSaZ53p9eXs9jcjO9mM8upl/T9vfMM8XkXMmcaxOTK5V7DT8Ff+ykv/HyjusguLk8/TKdk2NCjcoeuKXB1fXs8no2/w60o8PDILiefr08OUtvpqeXF2c3QP0taJ+cF8Rw/ZPrsFb5BA3FpPNyMnClaF2ZrH1qKROX4JiMHEGqR2CBvMRQBmMelc79r+Ysh6M7pSSYn+uGR2T8B55NvCsBgUdzQElFUsufbOgo+Cz6L3xGqRTG8sqEbb5aR3oXEytNFG9IhDQXmq45cmbZG5Zai5Lp5wbSAaxU81piKQF19D1e1tgVXYf6hs3rGCPWmyrjY1Eju8oTlueaG/RzM7Rw0UupgvY5jR1SonigE1xQWthnYDqMlkQUHS/h0nCyWG55M+qqmhhuLXSLSYTlpQnf57NM2/QT7nDhbLvyesshhXbkVa4qid7RStFo6M1y/dnbwqz3yqMemNBXFZf/H5q+XhPfMghHl0UQ6qbIAqC4jAmvVbaaEFHZLQhvwRX9rFjJAcxYTwHDgEnp4PIfgLw1Af4tordhFNIudZj/8lnk8PbDNTErdhQW9AXdxghMDRPq9aD/f6UJrzKVcygHgbrkhdKGZw2C7ficQYmjZMWfcnHPjQ2jN44NTX8E/Peluu8xFuCj/tqIUlXCKswJBtGXvDMY+1n7Z6N0U4Y98FzhwEPzSSDQ6WM/Glr96+PPBX0c3rHd0YzCDUFVI5Q6mZ9M4sCESvQHjgQ4JYO+bqW7Tv3QL1hfhbgfO7j3rrm/j8UareG3l3Nvsk+OPo6GPlTqsRr7ruvtbdSmDc+TMLCuRz8ZHY/MZiuu050jxJe7r7LrbNfK8J5s7JyehxwckF8xJq+j71Jcun40bE4Y6M+J3/TkL3Khqna5odzCNjUMF3X3A24wMUmSZLmcOLMwNUGOCOMEJn1gaAXUvScMAwcmLDK5jtI2WjpRnL1bSpB1e3G1codvigyujIdKd53j/WZcCMmpCznBz3BwQ4p2Sj3w5zdCcJPazQyLbbeVk938rr0yKQBqpts1u/iG2xzYnrmh7+lTwCwVy8dQaLgZMcTv5v1pCMghghYjl/bYXRCUhZrxfFzCJO09g5OmEk/+mtbBiByQ9gq3xVBzXaLo74eHsEE7NLqNIqGxhstrB1Dc8Ma16G/HC3cPwy23XmXofMly3GILSmjyQ4kqRMYQGxTcGYUptBDEESKxHUNto/bzx30Y2PCO3Db2qCXisfN0I030tuosjdA4WikoOkte3AIiL7qR3LzSgUZHQX0uqH7EgdV9p7DLjvfW2d/e277rNE+KRsoS50ao6eL2MZn8crBPxst96ucqXhCSk5vT2Sxa95R33zG0LWcyVsNl/rilJQgymAEhvb3Fst3CQ6Oeukf3YrIHpL1omI1ij754Ra90L/gbUEsDBBQAAAAIAAAAIQCAHHRsjgYAABsXAAAPAAAAYWdlbnQvZGVjaWRlLnB5nVjbbts4EH3XV7B5kgrVTVvsixEHmzYuWqCbFLW3xSIwBMaiayEyaYhU0uxi/31neJFIUc5l8xKLHA7P3M6MlCSbRuxIUWxa1TasKEi124tGEcq5UFRVgsvEyKxFXbO1XpnQ67UT/KxYQ5VojFBJFV3XVEomnUC3ZCTU/b7iP93mnxz02QsmtxW7cxt/sN01a3KyYM0t/v8Oe0nycf5jvliSGXmXJIvl2V+LYjH/cHlxvoClt5PjJEk+nV2cF5ff59+8nTe/4db8y/zD8vPlhX/kGDfO3i/mF0tv+Z1e/nT55dxb1DrOvn69/HyxnJ+j1uNjvDD5vTMwBTP+Zny2bFqWJXqJLBRtlDFiCsIE/jbgSHEnp0SqBvQcHT1VCVcVZ7VTs2+qHW3up9ZVT1Ai9r0OrQGD8tixjxptdClgf/Toe7YWOzbHrKHXNXvGpV8YLZ8h/ony8tLzsNo2ov25fbJrzuTNN7avqzWVz7j1vBH7/3FsSW/Yj6ZSTD7PIbfMmbcFc1lZCLSYXAtRw/rZWkEu6XK68nIuD3MnD7Igt8HNh5HKdQDyzq+576E8MDz37MkNzBXAKdmG0LWSKdb0VFdvRl6ddmxxBXhXU2OOuOO5S6ycSI0bbMGTE72nf3UCbn1iJLWKamOWa7hfs4skQF/kQnCbdfh3X7G6JIbvUJBpcHlwMgvUUXkjgQlLh+4hvZ7TUys+oWXZMCmNUlZHaotKFnS/FxVXrPTRoET20A0dTusu1IbIzCNaU0bIEfXBa+3BpuXRvZgLT7/QLlS8kPd8PZRjIRn0lwwycPQ+Z4v/+8UM86czq4G0pOuBVV12RaaZ/B+PV3i3xb+nrXSF26vxqiN94HDkpMYeKmRVQ012VqxbVYjNRhsRYfarb/Q2nUFbFPXSVe+kUcRE44mfkqDnwR6CaXlZyX3rUiWLAPUEYOH4hSYt15izlhniBDQUAQHDHNfdRdMFkptliYbBgMKNAJlZemgga5pyYhY72zm7Y1JN2F6st0NRvejB8F3t8VR8Ma6khnvUljUy61Kb8vt0pxuNpST0nF24gzuh4btnUnHi6/CABJnbucMMDt0UNOj5PtTENocuF0yE+2DtIAxAq1ceMuuiEXzmUaI23xI02T/vqnDW07UrolV3sXVgHJpTsqO/0ivLv2WBGZOTlwh0lQVBNwbZwQlrflCxUew9YANRz+WDzI7D73yKtkrw3T/Wdk53bPpYiMdd+G8ydMldpTjTA/PJzNw0uWH3UEvaKFrX6WOu7jJRC5aivVZSI9LQAI/RekvrFmu0y7qgNg83aW/uy43K2aGWjLsuCwedZzrIh6DROiQFNr4Dfc9idVTe99QuM72UPomLvs+RiDVcimBch4ThN50gEHEWxsD7WSvtvN6PHn2VrwWHUiWbWlB1KAQ1VVi/VhjJeviqE7i0n5B6w0dyqMdsh+aeIg7z1pAWhn0mZENvtycF0KANgitw003s3X4wfoC/vJl39pHWkmWdaD9Yoc281YBPiH1XhAt6lwXvjGOXuYk3tYCujldepjnEQwe74Qo7pvFQYbhqvIPHFplR3yZIrGG8MXXRDILbkYJzihNj4DR82fT4B8kliFUwtoU7jnx7Rn1SfngpaEVfhHid2VtRl/IRHh6a9GIsj61tOkn0IlY1chZnv1SaHs7tmLCdK129hM0ly3XUuxHM3vMAJgxzNFOYY5rC8ZfvMX/BD8BoA4j768mMBL3VudqOXjIgoZfA7RTnsSk4RMGoAa6opAL6Mu+YozQFc5oNTx8kzAD2MIvEno4HJ1opO0N41a25ArSYO0QzMnvpGfqGg6cKWthIhSLZAJJWlqE2GMJT+4S9WLuDvH5N3kaRdHXUcpwLYhRjN/TjmaGjE5JG36RgW+vUxTr4MIUE5AF0+LTocTYGUS9hxBvKbyzCYHZU7b5mVzreNsYKpkx4XvXq1mJfsTInW3hPwW8UYO+ANGB+lgxUhKtOPovDrCGnx3kQbNOPJYxD2/QIDx5l2dCmCIttH32yhjpz8sqNbK35EmSUYWfXnDCepCa9etiPzQWee7OrNyuTttdQiHADjrhaX05grJuhaNaF2cLvAGnHuCfoPS5ltK6H2M7mI7IQ6kM8eAbRaIQjiXMwp+1TpdDN6AuyE9J8xyViYxZsAastVWjJUZi4R1w4b+JiriGAPiAi6KFSGfHA6MGRI9cMh5UcvhF5TSJ+XejecNOR5maX7Iv3CRlWYpb8B1BLAwQUAAAACAAAACEAEr5QAp0FAAAhEAAAEQAAAGFnZW50L2RlY2xhcmVkLnB5rVdtb9s2EP6uX0FoQCHFilp0WIcZ6JAgbbcCWRI0+WZ4hCxRMRtaFEiqSZZ6v33HV701SQvMH2zzePfcK+/IKKoF3yGM6051gmCM6K7lQqGiabgqFOWNjCJH2xZyy+jGLyUpBVEyLCWzYCVnjJRGNC82pUf8q2hb2lxbnqpQRckKKYn0+4FkOequKRXnLOyXRbklFW4Fb4lQ95arLZQ2yfNcwNJuqHutzNOPm/vI0iWXuATLlOhKJXPRNYruSF4CJK1pWSiCNaYXPDn+XrFg5wUrSiKfFKsp6/lrzioicEWviVQZEqSoMAS2IsBbMEf4LHmToVtBwb7bLWfEuZMLIluP9I5zEUUX55+uMnT5/uzq49n7U6yX6C168/Ovv2Xotf6Jjv+ATaDFxTUoiaMIe+5LTcVYat0NYXrr/OrP95/wyZ/HZ34fxflnTpukjl889JKrZasdX+9Xfz8wohQR+/VBDN4JZDYyZKmINog03Y4ICFrSy6dpBJ+jUAUJ+PcPad5eiY6kkSGhC14tgQnBpyl2ZIkgsGElW9DSk4qqgthISzCUo1A6elWRGkyRqmDMlHkiCatTdPi7FlhaCf2BEu9Eg/RurtXkoi0g6UYkPozT1av1s3Z/MCmW2vbI2Q9VUdPrpa1YQwgplwOqq5gBRSsaig0q0JLRV3TGGwKZ0j+Pua6Y7D22JesE574bOFrbGIxLXtpNwiRxKMmMK7OCzhX0EsWgPE6jYIst/WcSMDomTomJoYMfxC9DB8lqZsb62y4Y01drU342W+8I/ALass+WthJj2lCFsdGdOXsg5i65xnIbP2955YHAw1KtwK1Md6I1pCYc6sThBGdiEKAy13sQIw9l7Dbl2pQ60bRRgOIVrOKwFa/HMqzYEF1RrvtaI+BrPRK3XFNZqBhJpYKoLtEGWvFIpN+civnu8ZzS0GVm8gro1/J5ecs3k1dwQPF3o4y4AWsKxgW0SdNGBnL5NVFJ7DZjyNo0VyWj4J4EEZgnUt5yUck+18NaHYTUMeIbch+vZ8lviPghOEFaposcOhV+EhrzGre8GoI7UlDhDu9UEA4ySHkmWLl2M53V4QxBlStyNzzrkuWXl6cnlj5vQf7MGlWu3fQnbNKkAt2pAdvG+IleXnw6vzo/OT/FV6eX+OT0I0ygdCqZg/3lDd5yqXTTB6APEN2ZgpxxOMdfiKD1PWbcBtu1QG2xmfTJyXGaTtuZAxi0lwqmt+stw9mVIT3bzYnPUCeJMFQTOz3v+1hQiSUvb4j22gHYoyBvqdom8ct4ZoQGSBxvhl5Z/Awlw6rI0lQnoUc3DXMsqS30wn2xuv8+54OGD4wQs284O3DrmwPYBinotVcdc50ZoN8WCrL3P8CP7lBwxgG86Jgaji7t82CQ9n1e95m5lodR5QbAJapjDrtuuvkZaltIukf/HqAXB2hxBHcVdHhUVDu4Qx223YZRuUXJwv97mFzW9mmcjRUOWsIjSk3mQOWilfdNiRZaQo8mIEB/BLwxYOjhT6Np63fgKUULckdKC4YWtKk5qIDrLApOLGS3kaWgG2KVg7kctEtWfCH6T11QxqF60MJOzK+CmGtxPDYMtk34vkJnNyfYr28oBNEv2gISGFZd49Zaf2tZJxE0tTbzNTmYV709Pek4ewO0/axg8Y8W0+P187RBwRqwITK9ZzpT7E0yQzAt+oOjupYRa1Ce596gVpAvlHdmDsQPILA/9CSbEmdtMnnYOE1GR2pubI8xeLjU3OAcGa6RgZ6TO6q9TkeXuZFj43lm3ZvcNXWrDsNM31K9rHUDVMOL2HAFfX3zHbzMEs2S+ddxrvgNafCW3CVuCPj7rAYyLpvBFCz2KQwpWU4D39s9gBu8yn56cA/1XG6L17+8CVA5aUpeETAkB3vcTTrdu0eaY9Lvs6A7jf4DUEsDBBQAAAAIAAAAIQBxtSP9SwYAALUPAAARAAAAYWdlbnQvZGVmYXVsdHMucHmFV8tu3DYU3esrCK8SIDQ0T48DdFEg7SpAF21XbWFwKGrEmBIVPmzLQf6951KP0XhmEsQINPcekfdx7kNZVjpbs4eHMobo1MMD03VrXWCiaWwQQdvGZ9nDX398/sR+YTc3N/9mQhrexr2Pe16oUkQTmFNeBVnhHWU8AYw98Fq8cKMatljuIAr6SRHeiQOXnTSK9Gy5uazSeO2iJnq2yfM3Kn1orFN83wXl2SJf7zZ32zMQmeOlaHiplSkIdwYJFRyprCm4sc/KAXIVENs2ASaEemk1bFBlSdEbje/fY40dfjtVCV/p5sA6hUDZEjeJggcXGymCKiaxU89OB8VlG4324USmG+lUrZogDC9918jpraBr5YOoW64asTc4j26GInrFXbHnrVOihqJ/Az40RX+Cgm2dVzITMVg+vw254F6/Kra9W+S73XZ9DkEoJJlzUH1EnoQ2Yq+NDh1/tY3K9gcvno7O7HVTcG8j3uKiKBwE9qiMvsPJremO4aac55k0GrdwG0MbA9/HslSOG13rADddLQzL0z9vcBlbbnfr1Wa92U6Gs23OeuKy1WqzWa9XS7ZbQZPvoBqP/xoRidPTF/nd6m692C3XAEUfoBCg+PNQBr4SruDPlWp4YZ+bFNtTHKJe+BkCWXkLaI2WAsE+uFR0p4egFkEQMDx6nqozP9cN5uv2af0j5faq8icHB3P97sr60IhaXdDEGiXX2EJd1uv2XHbtlgsW7I2Qj0QbHoLpk9grpG1KfeCJdnsU3ZO2jhHTJ4TRzSP3KACkesjz8XUYHam6QGSLykiFBd6NPBxAY7L4XjinqR9MOvJ4emtx8hpqENRyqkCRFq3VFNuuVWwWipEOjZ1MmHNmVD8JowsqshLdxaZ+dYR8jdSPymgMgoEDqDrnpPLGhpkLJx17bm7CoakEP28q0taIUUFvqRclYzrDp7aJshX9GfkcZoQ7qKGw56PhAgQliIxeAfUnJOh0Ver4p6D+jJ/AyOCZ/Sc3OjTqFJXR6xS8JK1VLSslH09Uxb7UJrGcFbFub9Fus4JINMzFMWvpplkk1UsAD8AGMEJ75Kpugem7J+mrdCNZBpq3It0awDYMwsXyghakiGjW66zSBc1LuF+IIDjNefInGVuBFb4VzqcxPEzOFWWseiUaDRP1WbgGw8pn/VLAa7CabEK7pt4saIxmX1RNTUzy/WGQpisM5lkjkWvbaJBz1szzSRccLB6n4Vsh5lxpx9mC0NLkZ/f3+Lu9B/i1K51SnB64etJy6ppvVGkuX1AgMFTZhTIXlH3YrqtKFEfVK8sIoBRdqnaEgwREm2NNpv5EeUUAPMBtqNggPclcmrJ8mSGWAquOtIZCkqXDaL4FZtRByC5JjqP+TGcwzA3SFLRUGd3QqGdqiI1KQfIU036dIutGAHXXKyDC9FPAD3UNAYrAuo7NnvmImcvG1HAkV0ji9GKu9vAgpTajPWMoEd/HBYsTYedyLB5p5cAV6I2zBYbbZlxHiKDkfNnxR9WB5RgdiAgMyyxKwEtitii+EO5E0JcOzGfLPGc7uJlaNRZbNHj6P62QlKTFFiowPuiARAUFH5Ap9i39/s6+UUox62m3wa+BaVQ83+m9VhyGLuAcCmMaT33REQJuprKM5jE1pM1qu7vL71HvtMSBlzz5XKaqgBskTaPu8mpIaljg6c7UuJhHB5GBFCMvx+pxRS04LWj90zBvKQEIAmYtdc0UgmHNPlXRFF7R7p2k6GfU5niQbRqIRqSONuoeDdUDLcBsQBZvdEcPzsS8P25zSUWxGykzGt9SRxkHJ7itbUHsSrpxTg/eEGJcOorpepIObZFu63nYp9CPXs0wxwqZH5A6yLF5jOLEEBqyCBY166QcaDPuxfjCSo5hX6DH+RAYVWcTggbZmXIaEL6KgdZRqh2vDziYDR90b1XYA+pz3bTe5NmbZYLum3anniBpwgAYbNuHztPZw4dBimLvdKAvlH59Ok6mdX6/PVNNToJuxLBHpVosRFj9VyQZjMPTOE9CIiO9Sn2h72RAvv4wfK/X44ev4ezTb7//+vfnv/78CArL8A9s/EDF9R8+lr/RLvCR9XA0aUa/P7CHD4MI37jvsISqW8xhNA7E7d0Nu3mfoCQnQPrwvvVgSSCRf/f+/fcs+x9QSwMEFAAAAAgAAAAhAHJQdRG5AQAAiQMAAA8AAABhZ2VudC9ldmVudHMucHltUk1v2zAMvetXEDmlmG0U2M1YhxWpixUIHGDpeikKQ5apWpgsGZKSbf9+lBI7Hx1PMvn4Hv1IxqSzAzSN3IWdw6YBNYzWBeDG2MCDssYzdswNPPTTO/QOeafM+5xQAx7IhNUaRWoteCsmxhXXmrd6BpmAf4JW7VT3u3F06EkuAQp6j1PtwVqXwU9DmqKPJBnBWy+capGxl81zBXew+LS3AXNpXa5pNnQLxlbf7+u6Wm+pHFEZgUZiJ1yXe833uIgp/1sF0ecD9yF1Pd4/rTcv1Y9mW6029UPs/lzcMrZ+2j5X9Xn2NqYZE5p7D9UeTfAlSwEUHUqyVhkVmmbpUcsMuh2WJ/OK1JKB0Fb8KmeLXl/fMpDa8vBGItHZYrC0D2uUuIH8K9TWYJkkYkTmoiHm7PhMdNSZUunjChuN6giQx5UWysjDvN/ImxFd+DtPL7nSdo8uTZ+kW2t1yWY+h3Q35lx3SbALmS9w7efJHa3IcnP0xpMXyqAu077PfnRWoz3186Esz+7h5uRGDLoBoIIhMlDmdCvLSSKD6TIyuNzqFVMMJWeyu8MdfcR89PbCEvZ/LC2o8Bio/g9QSwMEFAAAAAgAAAAhALJEBg2UAQAA+wMAAA0AAABhZ2VudC9nYXRlLnB5lVJNa9wwEL37VwidbEjd+0JKoSQ9FNJCcxeKNdoIyxozGpPNv69k2WvHdKHVbTRv3nvzUVWWcBBK2YknAqWEG0YkFjoEZM0OQ6wKZtT86t3LCviVwiUTMaouAZmmjmNLU2A3QGudh7jC38gxqLdX9LBUtanEuvNEs8qK+/3z24+H56qqOq9jFN81w6man0jPgE1eXXCsVB3B2zth0Rug0+ynEZ++iCcMqUQsL4PaghH3C/iaLGE79MZRDRcXWWF//0wTNEXv60g4AvH7VT1i1wPP2rNaanoTI0hDDPmv3ut+Xrq6SapjHw+UV86UA5Osz4SKQJtaZrxsjrJSCmdX/MeCM8pGgI9Q0rd8WJ1WZjYnL4h+Z2XRyb/1kb1JF2NEuhlxaF161AaMbNp5wLFutlVG1sTLHhkufMq975b4P0O4KTsF70JfDy5GF87bgtfC3WUeOfKFymLtn/BpEHfF667JYrc0GfQAW5MfbofpfQt20z5oZIamzZQq26o3X3DpYGTxmFb4hPyIUzAPREh/ZZWy+gNQSwMEFAAAAAgAAAAhAAfz2ZsvAgAAtgUAAA0AAABhZ2VudC9ob2xkLnB5jVRNj9owEL37V4w4hYqNaKVekLpqxUbalRCgBbYHhCKTTMCtYyPbbNSqP76280FI2NX6Qjwzfm/mzQyEuJMpmUMcZ2dzVhjHwPKTVAaoENJQw6TQhFQ2c1RIUyYOjYHlWAIkknNMfHhI90mNMqWc0z3HiiZMMWEp1t7HxewhXkXTxfxhVQW8Mixq94v9JmT5Y7OK4BsEg+nsKZqvByMYeJv9YMIEbRD4BJ/H4/HQhvx8flpHgyEhm/kthMrqApabmXePwy+ELF6i59UsWq4bSOf46oRKONUaHiVPJ/YG9qSYWeWYYCaOA408G8LdPcylwIn3u+PMYcGMQK1RT8CW+ReFRrPVRu0semMIhqTzSv5GG9CoHkavKPph6fkjUbFmIkHLzyU18M9naZ+5nzLy+0nJEyrzpylNYyJFqi+Vtd9OLvgK7eiIEpFlbTpgujQj1+inJcylnSspWBJYyHbsRVKF2njSUZ1ClXZL3m5xHPEU1HKEBWWmeTzsyRUmHKmqJXKUBTXJsdvC5l1xZBxhrc6tvna5fXH+cwR+olrorfRG4HKbNIux3frKdiOQ+192gXbv1FzT7vFAhWt5R89LvpYi6FVvW3OjAyXYXc0K99BbgRtFu9EMy5nt+ZzArXF2AlgSJqr63YZP/G63pSY3x/W9Iq8X62qRcsz3qEJBc4RMKijv9t/Ck4flVTtBqshCqrSV7kHGUrw5Df0Rt8l1WvSBOho2FOmbXNcYfln/A1BLAwQUAAAACAAAACEAxhc3TGcIAACIGAAADwAAAGFnZW50L2xhYmVscy5weZ1Y3W/jNhJ/11/B6qXUVtE6BfoinIsLtrlD0N0kyOZ6OHgNgZapRBdZFEQ6Ti6X//1mhqS+rKTt5SG2h0PO92+GDIKiVTuWZcXe7FuZZazcNao1TNS1MsKUqtZB4Gha5Q/S+F+m3Em7O1dVJXPiTcQm90d8ElUlNpWM2RfRNGV957lrI59MVW48o943TSu1tutbYUReCa2l9gytbCqRO2mNMPeDzdfw0y6YZxTi6Wf1c2DpWukMhGrT7nOjk3Zfo+rJw34jM9GUnbqqLqoyNzH7FVbe3VqpTgx8dWIST9rKvNy6A5Kd3G1k65euDrWjP5by4Km/1upQg5eINWY3MlftNma/AUsQ3Fx9PmdLFraqkmFwfXPx5ezmX8B0fv354tMZrjRtuRPtcxgDEziqzEUY/PPs4vYrLoIFJ70FHw+iNDoMgn9c3pyf/YIM+7qVYgukm/NPVzdIeulOTI/2D2TJRuX3MyyWDgzaiNbMMFj6a4Aiv95eXP49ZqgufAHhPyWLmJ0miyD4cvX1Nvt0dfk3sJNsOQViEFBqsM9iIyudBvaPwd9WFpDGZV2aLONaVkXMwKspujzGnKshQ9MuJ1ertY0zfIg7WZsMI5Gysob45xUk+oS3qJQwa9CCEmCnoDpUXeYRO/mZXapapqQE/qHsJKOI2q9OuP/Zi+sYUB4crQaqDtVyGk0kiArEZrqsc5la9dh/SRU4CT8m7Jg/GO9wQs9d2mtYXPSurJR6IDeShXR8GnRbQVNg7ywd0pP8XtR3cptgqnEXYVYWtIZZn7gcAojZMnBjvyD0gyZqR6mkeKSa1tYyiLn0yRLNSs1hS8v7NdM+96EZWt224GU+ihCPolnWoYP8mnzKZWPYOX0A8jGhmWxb1Y6lDVXT0vD3BfwAST5iALehh0qIMlQNRJqTjLgDq4ip9uiYn9m4dsYq4V8rSt0nSCsB+2u2SBang1oauihmiJYpVcxMyr+VDo3aotde4HMV7qQRiO3hehXWYifDdYoMrAAL8LOsSUgC3zO1+TeI1nwL9nD0IWBqJVpwYkWFH0WvA+0RLkEM7fZSXGTt4jhVHmqrL8EuN/umknwnGp7tHABnytzLVnNUn1AEdUpQ5yiKYBkBk7uTY4a8cnnb7mUvhtB96fsW9/kcO2WXnRrJVMFdSQWMoldDyeuhAzvujQTvyXhc4v2PmI5bhdZp4Tq5gxTEhgLoHEZBX8+QZ7ZrJfeq2mqOykajAr0rH6XODmK2mox4kBzdH7OhmTGZ0dsmK5BDdY0natk+QmdEIXwkAVMaxU44EQzgNNrwhlkR+27pO+NYT8qNVtIOjruhg5IfHPdcXTp3Oo6hr/ix3yO2XDI+bc/RMRpUSpuM9DhqJgN0sAcjhGYgCcaURkFr2kFHmPUzWhTZcP61aVUjW/PcV7Ll6tEcGnE6Lf4iRPwo76AQ9MeXrpQp/wh8oBcizr2e2CrBIaITQPGf4oTVMaUxxmuaMqzoFSgQ44C2thmS+gHRLoxZ1gO8GZZxzGp5kNoMgaerFis7sRzDyBHZ6pLQoAJgabnsz3G8rG9GkR8e4BpZfHwqJSIfaOnI4+OzQ1saXzhDvOoDa2fBmZOioVYQHM6PQHamPCBHXYrafEVf4Rc4PyIgts5zcIyxSUDDnYbO+K5n3t2aHrU0lPodSaVq/nOaH3ezUXFPDnuzzqebCG7Xc1u9x7qtMPPzsKwLhVOu0xW+mXsYU/y8r7EvsH5cpqgtRyEcFNBsof9/BYVQMKXOlRDdBKB4HlW130ne11ABHQDqO0EnRF3N0GxG49dggoTFfp9D6UKUldxSXElEQuO+PpTmnofk2ElCeEXslWR4NppCKRAObqPgy5fXiMh0yaFWhtlE58ygvtsreRFimD++UPP4HpPw+/Vr6HskXEDVvs3lb2A7yMHwv5CA1GkIKY4ufI2O8MQPtBB07Fvj2Wh2YJ+O6DMlNbfnmNZPf3hD4G9OILZdQJiWQ0pCuELmLek/jDN29lnascgLhNbMbWZbmPBZXrsmTXsGmOTHtRE4e2KfgvfPwOAGD5f52ql6ELWR22U39/kBGAayBiOkDZRIv9zTEEmhlW31cuQYdnLsvVEkQZlJ0DBvsUC69AfD+XQoafc1m5lqXKVEU+hzhy5HLYOIM0P6OCH+XMf4nZ7omt8P3vtn19dXF5e357/EVsXJTegNxKOJjGFpqz0+GYHZ9h0oRH2EVvUS3Do3Wx3fi3owtOlm0c8mWureRgjH7Nd0NLxi2VnWZAYG3IhjGfrsA7W7pyd+9fUcb1ZQAPaVK8nBACP91RBs4q4CErHd4pbj+zxeBmCgA18sF8lP0R9RwlF9UfobiC1JO6OjTxxII3ym9OLVz3H+/aMA2EUYXX1AruSuUhsefvj4IdkILZMPISg3XYEaaHHF3ie8guKJA1QiK3vBQzE9IUDwke3QvDRZFK8hwQAuIwhY2RCHCb8u/yO7W0RW6qwoWyC7hMke5LPmuAVvVWCm2FdmGcpdY547y9/ZNfDERqnKZYQzI0xOreWhV5CKgLSZ0/Iv7MfFglY3oVDFCe799pQvvj0tTr89FUV/DN7+ss2zkZp3Sg4ujO8Ps+5RCgikdwWYtZqwpEMzVv6GPJquNCSb3PLRfPbGYGX7Jxq7H7ZObIUX1xh6Z4HNPDxydnjwRUdXVDch2Wvq0b3UaW53cL/o7/yx3eMUgnnLKrL2Oe/5/1jf7wJAV3K/d9YCi4vWgkLta+xNvyNsaI6DVdppx1J6Ll11b6VrUijGF8QZLvsoijyLELP9mMO+iq7HZvVw70dAfP2m/CGEnZn//FxoFR5Ofg4oxkMRnmePmh+BjsxM2fT2M7GRtOOj21DP46zsDqHf4On/AVBLAwQUAAAACAAAACEAl+SPMCwMAACDKQAADwAAAGFnZW50L21lbWJlci5wea1abY/buBH+7l/B6kulVKcmLfrFOAX17XoT47Z2uuskCBYLQWvTa3Vl0SfK8S3S+++dGb6IlKWNA3QRxBI5JIczz7xwqNFoU4sdy7LNoTnUPMtYsduLumF5VYkmbwpRydFItzXbmufronq0DcWOqwlWoiz5isiT/GFlZpk1vM4fSktUNfz3piweTL887Pc1l1L1r/MmX5W5lFwagprvy3zFR4pACpnBJLKpD6tGJvWhQg6STVG2I4510fDsuBVm1YFBpXg0Q+DxO6Rib2jnovnCG81PYlph0KZ4PNQksJit+apY6+UTeCnzmq8N7YfFzTJml7o1ZleiXPNaxuyDWOsh/CuvGrujKb3prse84abjHTzrZthuu8Dk4+00Zh/n+uE99Gmy3w5ckpIM7WR++3l6k91OLxbzy9uYTeRTzP5tqPQo0JDd/6UQdcxu+OYgkfmPFUBitUUdxyxfrfi+gZ3k8kkP/Vrwoxn6ayWOIJx/8d0Dhzluef0Vfz8BScw+i3o9Gs3my+nNp8k1S9nr5G+j0fvJ/HLxCRj0Ol5Dz+f3i+up2/wmeT0aXU8nlz41Nd/OrqfzpdkltP5jNFp8XGaLK2i7+TS7mDp9f8cR72afprfZ58mXbsdovlhm0+vpxXLyy/UUWsMA+q9m74KYBbfTJf4gaItV/tO+LgSg8RnaXkcwlLDNFsdqPKI/Bn9rvgHrK6qiybJQ8nITs71YjxEMMdsoaIxbjIBkx6gkWBgeI/bTW0Bkxcc0F/7hFMkeB9PTxgyktyynkXtnbqUsb7TUitEvYAMVL2EYwi3Uw4xtsL+yQNEHUfwChZokiPyVnhARMDMhI+x0EnRSgkeoMBMC40mV7zjJKMnXa/QdUWccoLF6BHNLW3+VkAnBAj5lKWSTlfkDL8dsU4q8Yf8lacJQ/OlQPxZfucyO+XOGGysVEn0Sa+qptW8jjg6TWcnXGZkIIkgBxCdQxsQBCuti1dyBT4pZc9iXXD0mSXJ/D4O//dFhM8M9Q4deRogn3r6CaFAemQCF9W2A3EhKHqOrDu2TUu2OQkufrA88asGMK1IngZPEOm5ZJL+MqkG/uhMQY0RVrEKgdbl/y3zztsOb+rmFOv498I2oeewhxj4b1EvOQ9JrsdEM8FLyli4B9CVHcECRN7ceDApHpp5Dn16hnhWSwSYUbEC4rI8oKapMPlcrf3pgpnfGwVlAlGvAgzcJ/oWO1WqDR6NT5EGUNOKw2oYni2cgOYV+GSoxRuxPqdds2YhOV3VtDRZvOgvALBAPGlZUOhom8HbGjNlahEDZqwlerbMcDNBZalNUeVl2QGHUPLSEtpAuBvup+2zada3tMDQuaUzLdxmDSj0PPyUwLO06NYdUrWKnsRH27fAACnAMN9nkRUnthH1rWTTrP/e12PO6ebZWbDlvTflBiHLsOpva2WmH4y6vJ+b+c79PBZ7DQcGQKPY5JB7S8Tdk3SpwUjgZUyqhPTkxjhGkhUKbAqVtohPa8Bj7Wo9tQAUjlg1gjVK8aEAMGTCQqabQLtQSq2ing5mdWEU0+6rDWsxMHLYTkY8KvbCcSLF64o3eu/Up5Jclh7R0LVGSJEVSPEml5QiQ9RUCQgwPm8bs4tSVKKogHuzfNIGd0w3cnk1h+ndq1wo6zRaTkdNe2hdkoCvYut8NypKpyw82WAmocTirgg9iyTE7kgXE3c6CSqgZTY14D80wlHxrn1b6SBj5k2hZpQR5/I+Cm25NAELgKeEn21FyBOyaLv57IcFDRpZdlGrbarXnL7fl5To90blPcyyaiuOpyiG0bS1piwrgChlQkC4kILppIGEJyXGTkXbiVddXUeNgjNdJyVvWSdc7MaGTwbzorjXm9HExVNFfgSpt7WdHlqetXSFE0UTe3r+zOccJunHcpnR3r+8xkDrDIBUeikVOHugPiGlPScWPwH3C92K1tVPw0uOyV2ztvJRedj2yLylDnXZ28ube9bQOEpTDxcFjMnQ3Qoy6QSJmZD4p60SJmHnZl6sC6iCDBrTRi2ectlUbjxctTB+aRrejDS6mhVhz3mkonNx2ef1s2n0Bawle5WCRXbH6CZ8buGRRwg4g8HUOo0iCPNg105SF3WCgQObYl05gjR8uxdGLiU4YUpqyNjBugx7pTJ3Cdbh0kK0ywu+Fd2IG1fuEpHpMN3Kr5kTTOi4IRiUKU93DRtu/gmF16Jln62GQYtx1dVtbVQq96oSuWQwmnngEpYpJT3BvXYgjVWOsJgTD6b5JaYaWS9JTGA3wH5LgTmDZ5wdJIg/8saicHNp3CP4kQ3M8iky4Z20PuA6EIA9X0IFsfGxy+Alk5qc1B1i7kJQeVeBRgN5UwJLbJq8bBbHOpkrxGAZFtRFYMNEVhJhtAokjQDrwj+k6ChMb9g1mNUD/I8AVnQYdzduh4NOZNqfAjxP7XErtjJSN6ffwzpnvvnf+u/uo4wZQjSlhPXSpnTRB2Sdk3rxztsQ6KIz16oYettoSTicV9Ss6XipGRR1kIXXYie2eU/MQK95T+r/npGVwjfIMkdMO0F5WtnLTL6tbl4NiozR40voi1vUzZcYdoR+qCv19yu5UMLceEg+cqgnPnK3X0jEfVapHqO3d9+3bJNW08xM/0dWWoj6l8+pww71WscMkRtnDFJZnDYFeyh7Z9hNqi5PpnStWG4QqK380EN0KqY6rM918378A5TFpqx03vRng3aDXt1fNSHQ6yAfMudAV+x9FLoc8e8yKhiFK0V2ZAN5s84YdwQ3pHGtNUUkcGiDuuKPBcDUYpSD7CT30JMe8WW3bkOSdC6OYhcHt+4/Ly8XneRBH50njijxHVw5tGfH/UMN4KQR4ovO9eUzzG0f7zcGdCgrIJDnrTdBPFPm5+1NRYiH3LgwurmeQlSEnv86ur/F3+eXDFH6fimodkRngE9pAGFSi3uUEgv3hQR4egujeW/2ux7lQfvEqvPPuD7rDSF830w/Xs4vJ4iqIXcuK6eYIKF4h1+dp8hc4Du74FK/melDV8nXeJYbv/z7czBY3s+WXM0F1Dfo/KwcIHojpl6K4y7grrWC+wP8X82lwJlfvAU+L0+ykrZZTLY3Ce7OtxeFxe968E/l0o31pZ+qhOKUOorZq555OT33BWWnucNDo8SI69/CDqoUjogMl+266nFz8ik+v8L5HVxtS/xbxPAld1mI/ICIPl0N2aQB6rqaX+RP/jHfD3dV+vA6vigBdyQ6guYF1pbqVhiDxmIPS802D2m+YbISARRqw50GE62vcaCCdhygUnm2AX/l5FrjLn5G3vU200RK4sgWbbIu9tIEtp8Izdo+ZiaPQCc5VO/Ke0Nfe04cvVBWBm8A92bY2qU4n2irHuqrqnE7c48lgKcq7EPuZvek76Y9OvYJzhzZYljq5q/peANdb8YzvFsA/m08J+FeT2TUW/IOBojSQXCwWN5ez+WQ5vfTs4ne8S2Rh37V9hCGW17Woz4LGij4MIXUzksAzRyXBdFJUqWzqkObyjFLys6amuwuatM8YTq9fT5T6F3ZybT/6zpWVe41gbpfsjYfG0ciDUufm2C0dDaHMof6Z9X938CLuXvJQtk57hpcakPu6kODGK8gRJFuVBV3zUg67gsSWHbdweqVYjOf4AkyZ/BVlLVhdfyE0D/vuNoEC13ZDTPBNfiiboHub78jOvZU3VS7tBV5BxrDLKSFXd+Ti4T8cfR9ekw99JTEcBU+rO5GzhoMaexzRpRJluRzYMF8+4W294gAefDCZrx98FgrQRFtgWwtRY5HhrpdP4ym6pzTLR1ucNp8TJI+AezsOzm7ERZuv4ky2SAJTqTu1bsAElxPqKWWIPOJ9wjaz4jAPkWINKegmGHfTc7ShJLgKaa0IC6Bvxi8lL2Yrh/0aPzj5RgzoPY21WE+W/eP0fleXvgyzbUksL+iuBb/0CgOEPuVhzJQSFANgeq2kBMSYLbgCRfJnCcaygum90OV/SaCKMM9jqpr3hS38qm3wRo7GBq6HULP5qSbMcHL7f+qOiexQlUX1FO4KKSm4PaXLmr7rGBHvzkcBnaL/qb3pPdjiaZ/bcq8fvBsBsdmAZ05fQ4yjgnmqP4zpubZI6HMyNTBVP1Hs1+9xKbdB37XqjAgTKLUfu08X02P62M252fjhArNm2p3U2w2KePQ/UEsDBBQAAAAIAAAAIQBp7GEuvgMAAG0KAAANAAAAYWdlbnQvcGFnZS5weY1WXavjNhB9968QflkbXMO+Bm6hlNtlKdxbul36sCxCtseJGlkykpzccMl/74z8Edtxts1DYh2dmTkzHo0SRbU1DeO87nxngXMmm9ZYz4TWxgsvjXZRzymN9vDmlSxGjuva1oIbCc44jiTnbVd6l9tOe9lArsx+NPhdm7N+ttbYH1o04K0s3Wj1h9jDECKvoJQVjDsHoyo37DTQFGDHndezHnAU2E5JuWMUffrl66fnL+yJvUcMP3HXUlAuNXeAYioX77bArGfjQkPpoeKlkqB9YN+DA7tQpjwuuWtoYDbibUbC1ZrQOTTCJI29BEZ44gEtLh62eNw6t+YitORjqDuvFH5JgobXVuwbVBSaglv6GUw2twZLZUQl9Z6YwyOvuqbltVQwcoSpOWhRKKiIN1/eVd0pcYJV0QdsSsh5sNxCq7ipawe+r+gdOvDbrnBdwcsDtjyo4HoNLZmt8OhKz5kTlEXXKPr19evLX89/znrM41lSfFBMZwqFlCBPfcJbOA8mY2QL/wz9daOS5Ra+tBwjN43ALuatNSWe2DHuGt2y1eDxHLSdH1oCDVfQIyvT+TuzOba0g7dWWpRwhEtgz9cr5kmGpCfmbL3NnB2tFbTkk4dWlMAPsmcvgAfcRmLpluweWvL7gFMBurrGflSykZ5X0q1e7P8mTzGw76KogpqJqkpwzO5oBmasxeG5CyM0ZT/9zF6Mhl0UBDkhqx2rsBrfcABnDL++U8dew+5Z+sM04JPb4E53YZs+idS1yVK0wblKIWk6K4HvLHdgT2AD1j/mjqaeTzOWxJ9ffnuNszSdHJES9EJSEiU15K5V0ifxLs7Yx5TVxjKCmdQkMoRNew7BLkmZrBmyiUBI75kyz6kYeEqwZrxr0V28F90e6OHvA/gDXhj4xXqNeOe5M1iX4/b7NWOFMSohbem2w9bKRuDc3PYqHRuvJBeCDHT0e2HYTAyLgxErWtK2hjM4z87GVqOAcL2FIp4knB+ooCvqosv/VHEQCxkfHKuEF4tcx0j57b0FhRt4PoR9IMph8+KLUI+LPglDIV8G9voFLOJSYaiU+LckdHEfmHrjKHWVMS0acNQBSTLF66/60HSlwT8XYBEcp3M6a2VyU0tQgx9yE/zl0kODDXZj0ge7LZBDQ9IpWuwu6lEPBXknd1eM3outwyHA1N+Do+uYcY13pA899y1sfE9vaU4hk3BDKrzQ+NmiQO7w4u0c1XfaKPYWFpuzFH4s/156L3H+Htfyd+xjkGiOYyKzFNjTE4vNMU6jfwFQSwMEFAAAAAgAAAAhACwBNFQYAwAAXwcAABIAAABhZ2VudC9xdWVzdGlvbnMucHmdVVFr2zAQfvevEHmyi2PKYC8Gj2VtNgpr2iUdpYQQFPvceHUkV5KbpuzH786SnGRtGcyEOJK+u/vuu9MlCEolN2y5LFvTKlguWbVppDKMCyENN5UUOrCYXNY15N1Owle5B57xuuarGmI2g8cWRA4eLvJWKRAmsb61t7hZK+DFtZT1+Bny1kjVWxh4NnW18kjdNg0aantecMPzmmu9d9VvxUxBU3Mf3OyaStx71EjsXA5JAQhXUPijc7d2xxis8UdTKFsNRcx+CuSbrylJB3uqYOthl7BZgaLs1RO9b6UqgmA0md2Op8vZ+Oxqcj5jGTtNPga4rR/wt5dsniRJzOpKmzlSXCwQ8LnPKMRQLyCyG9VCFHRb7EcLuitAGtiH4cP1Q8rQcbfw+aX7zGi7EtpQUDJOmTYqcOiS6Y53qKEuY7Zdg4IOgLy4NikzbYNE5eoXlj5mSHiBCYRRxIafXMrsN5tIAWlPiJ5tZdZ9+cIDBWOva5T2YHrCSpQyjtA5MUkwqY5SX7DE8ewYRjELBxeTr1eDmA3sAf2iFqjyLklaNqA0akstScsH2OkGO2SA1hqw2QqdHZfJ5pzRV3RETgE2sHD5JrLsyO4h7phU2Ou6xT54Q9UHIbdYAuoSJxymTK9O0YPtYz0LKZXXppdky02+7jXpsVhqgzrzoiDxqVzhYDae3FxMxt9RiEfXRLH1dtgaESsxjAdg16DM19OLy9H0jhT8Nr4ZuuVwdH4+HX65G05Gl+NBFP1/4avSaoITp9jXnvLtU3ivXtH8dIEflmXWRdKoasPV7jjAQYU61FuVJd2prid/ETiWsl+/Q+cfHbHpJoV2TeFWaT8253aSLLpGsNfOzxa6dum+GVAyHM69h7cSCvdcHHmgTphbm8T3BpXbblGxncPFcTFfj+vwAzthNYjQGeA04JoZeQ8GO/GYDxd6ixCMTXMufKkabxX3FsmGN/a2azdEe87RWyi6WscYvFpVbuysfFWFTsvQ/T+46LGbe5mPSD4z63jLK6OzwYB0tscMag1OnqQ7jg6k876sExLSJR0FfwBQSwMEFAAAAAgAAAAhAKEEUxXYBwAARRoAAA0AAABhZ2VudC9yZXNwLnB5vVhtb9s2EP7uX8EKLSC1jpB0XwajHpqk6RYsi4M4WTe4hkBLdKKVljySXppl+e+744skSnLcAt38RTJ1d7yX517IwWApyhVJkuVGbQRLEpKv1qVQhBZFqajKy0IOBnZNluknpqp/krtXla+YEZSWnLNUs8V0kTppp4oJqkoxJFP254YVaUVeKPZZ8XzhKFNeyry4GbpPK1rQGwaMcrNeCyalYcyooimnUjLpOKulIRFszanbQ92vQaCjOizuh+QoL6i4P50MDIUsZQLbSSU2qZKx2BRoUMzLiuvnorwrToQoxWDw4XJy/mNycTidfphcviNjEugVXAgG09Ozk/MrWATBf7NCMhU+BJcnF2fHk/P3wWM0GPwymV4lZ6fnJ1Og+u71AH5aa3JdCEbTW7rgLKz3i0YDAr81UFSUl2y5kSzzqfQPSTO2hHjmRa6SJJSML4fk7paqEQH70K0Z068R2fuBnJcFMxvgD1zMRBjFFfcyeEDWxxF5QL7HIKppQXCMi2AFPmDzt1UEQmP9+EpsWGSVfleWwmpp9KRZhvHUyhgbwdMjkhcKRO7rFbBS6O/oZbCLbrgKKn/clSIDdrVZczbTxsVxPAfS0KipOAqXPJ5Oz44Nmsg/2mSgwUftr7tc3SZOpnWa+1t7y5rgXCAYpEzhwNbikuPQvQ6jqArdWY4O3xqoDHfQ+wwJopCPyJKXVPUFCwOA9GAMPvwPiOfCJCJ8d/8AM1ktuxXMhBbyjgkJ9G0R8Yp+YsscgBmIRQMEStzXCtWCIHHArLC1CfucsrUiR1SyE/0Kgnu4sQCwMPI+CJrLRrRSyrlDtsGAqyqzcvEHqDzv8R4kfiN2HQshUzHpy40KE86WymofPcVRZKhIInBzqUKtS4MjXxr1ZvtzQDUxpcG32EJIg9GtmTBg1Mxb6EXHE59DqZSKguGh+TwkSbNqeP6rygZkdQWe2GYhprhT9jEYWiV0gkdtwJtvdTgES1n+l0uAb+54u+sWb1RacEYrHbagopFFlXTM/Kq3hJNpn/ue0nk/2kW6BSU1mjXgkbFPP8/cTnJ0tnMEdYGxybglOH5NWUI1cVULIVvDpK63nrmdAlCnMRodBofXVz8BnGpBWNLrKhl1SpEfdW/ZFhALY0IlEOnXrgr50n0zPerZmLTadtPS8bjP0tnewbwruVGOBuhfKj+Fzar9Mi1XMLP0FyXJIFT4SQcAUvwg3h8SaAyqS637mI4Rz6WaQRbNR43uqd0GNHpSWZUwrJVFnoYReeV2GVTwhvgnSKcVbWCb57oVYk/q7wud8Pq5KEOUgDOFMdnyG4tqKUuYtjhvSULOGq3alXKzkKnIF8xzKExEgG7e9Cf0444ztafcmKkpRt/AV0M3j4YdJ0UIQJ4308fYZIA/vT6aHl+eHp0EiAlrQxfud7fQVQnOSb57PuVFVtkOVR2019Jdre3JGsA8ciGagxUUMxibgy5+73PGMyfYG0vkUzPktgEkKdesGJEsT9WsMYjBEAcRQqmI44fHplR0UO/A8x+njtP7C9GwM3saGVS7Il6X6zBsdlZjY4zDLYQfXdgJm5aSSwKqmPEUnGDC7VckLGNPVeNOXnnVk/fs1OX3++Fx1Vl0Xxy6cbqvS7ZqhPEJnKW+rEj0cnaSbquYGl/IZ7Clk1ODsGZrgKWNmtbQuA1cbVxtrZX1OP115XL3nLw1xqYxdRN0VoOpQmUDXwDNuS0w3ihwg1iEMQCtDWtp0Wy0V59i532zUpUKKCLq6OoNktKWf89L/0/cvJhZpWZ1Fdcp5qCnPWLSEFzi9JoPdocM8w5V6sbQzKx++N1w8da/ADEuapYiUzb9voc53WebrvpNVd2kOyS/Ur5h9v20yNhnk9vY3Ri+jXzNvGsKOEm0DxHqfs1CzYj3CAVdsSR5DCKiL1rModvMTSnqIb1W31fjtX2LsuR1O/csc/NXxT22z2jwhTPjzllx9ESOWdC8p9wu2gXs6A7X/uF76/He3K7F5mH2BNWwUldZWmviHe89ztD+O3yfXJ+f/hb1sOw+c3WKWfOIYV69JtepXhZe24XsrF7WkTWPuffhNG+YnAIWFWscgJ7qvdbkcddkz1y9BboI9yjXlUNPLy4uJ1eT5Or4Yuj2h/fkfPLu5Ozw9yE56BQ4oy1EUauhuMTeqzs8DIOsWo3vBF0nNnyaxwNvx5dGw05RbZxKGiY2IabfjBybJeBKMw/tdeYhh0BH+WZM9tvF4Mq41NyMei3cDFK7LgWThmXVzaSzwTsxbynoi3vFpLsiFQrtwQlU80QxkIPQsK7dWLq1uHlT20Xw8kX2UXwsAvKCcFaEWhQOhIsgiP8o4fi8CJ4bkhfSEYaOMhrqvSN7fBYKdzEi/NYGSNqIFIx098+t+xE3TWoqGPVphit1JLAW6L7BwLc4qIFaWpuoHZfW3BYG6UaRcrm0d3fmdAEZomzbn40O5mYkmB2M9l7P44xpzwUbtdz7Ho4wgb3lDCpl3FljEbwKRt07Uam6hHtdQgOAEOljdFmukzggQTTbn/fsNeqKgLOG5jfUEJQbmGDHrWXswebLGw/Frfs3b6+X3b1mfiRNyBOMt6DFDQvNHtHcE/YMhT0P2jGqGy/00aJ0934LdpMX0szhD8j/TLh7d32D7eHDbghIfd20M0TKCDeuv38lRKzBKGi2CxH/AlBLAwQUAAAACAAAACEA+HO0qJ8FAABaDwAAEAAAAGFnZW50L3JvbGxpbmcucHmNV0tv4zYQvvtXsLpUAhT9AAMOttjDHgq0QbpAD4Yh0NLIVlcitaQUr5vmv3dm+JDsONn4Yomc1zdvrVb4a4zuRVk20zgZKEvR9oM2o5BK6VGOrVbW01S666Dik0Luq0D4WXad3HeQi8+RIBd/wfcJVAWOtZajrDppLdjAFo8cxXgeWnUIl7+ps1dqtS0r1DiaqRptYSY1tj0U36Y9lHJooxFaNV1bjbn4HW/eZe10VIOP75IORh8M2Gjzg39/l+mkzbfIcZS2NECPUHtEBfI07WEy7NxA+H3SZuo9RQ1VW0OUobvaqyx66Pdgws2fJ+XPn1o4hdO/tUFdq0/RwynS/Atq89VMkK34SDzoeo1EAn9K9rAWCIPfWluivrXYa93xgQFZnxfvjM+9i40gmV7OJ5bcw3jUNR/U0DB3WnU2F+0I/VrUGKQt6sopxrsc759ai35gAzJxd+8tE/6H4iQByTH9VN1y9qFaErZNwmWyc+KLA4xpYjFtJ5vk4vklcyczK55ud1mUzthQnFTnFGR13CaYh5DsxGYjkke6TPCuFu7OC3a3BDwRjTZ8KVq1MDBjpqSGDuj9K6YF8vZDIrCmiDQYvjAEqw9FdDYNd9uEAkPQ5hMsNOjQgghrNFRz5i648Q4T7phk4pdN9GzuUOYXuRi1OEmLYnd+yzIMKsVPwY+xHHSd6pOLUS5OUqGEdSxxCidaiUR2cYhhpKio0p5VtV70Bk+OaUT0i3PK2x2nwDgNHbgsIWJK1JVPsvEIBjBiz6iucJmLTxwH+kffkh0vTIt5jJRbZtkS7Y7p6IkI0UFgLPrCAcpE28Q7p4aiuOAuXG3sXJ00HEyqlesoJujDJOHThV0XlJ6bQLgcJFUBEkWP3B2pF7IDDWrAeCIbo8TcHzo5Ootby7JZ7mxFQOajd2EJXfnMdMCJHt+X2F0buGUSwW2SZyJ7uaF8Afe1L9ng6yvXYd5WhbRCHkCh9xvh9ZIznGKX4OIMJFQiqNFiaWI7ZbHJW8BDpv4UYdBU6aEFzg8xmLaX5vyr5alGqpOQI9RZKNWLATDZxP1GdKBixlFg6JYDQwWR3U4miXWF00VBF9Uj60GPI3DIhJsL1iE+UQgN9PrJ+eG1MW7aiHs/dtKFTR83ivTSHMYmF63aGz0djqOg0jp7q9hAhfNJTfyKQQvmRuMwbDi+JZYrNZw0jaVwWUAE4qpKMqq1bLUwLvXC2G9B8Kkdj9fVknDJBwpsrCCozXloPqjiRpnlnLa49whNeWuR5gkiTK1QMrYrN2gfscHhZhOGLfXUsmxVO5ZlaqFrci51GuU84hQ2w3XcqbbbndtoqL/65WMd1xDxn/gDlaHT6I87Jz3M0SL5RcmQ3KNXEF7jfsOejPpnXdQIgrY0WyKo0EKPYKE4dGnuvieFcqMJ172AtxpyN+8u2WXdXZpX9LKGNLtRmfGI8jB39by5xJpm7OGC0qbFZY08S+NmdhIOPmimrrSYxxuWVCzPUpK6XBncWCU9C6q3Vo9pwJYAj54pmZPVu+IjMvTegsFa/gIK3NboJvySd7kMbZPDTLlbv+c3GpY0Ix/8IEppjZq3MtcM6IwKkF2DHKXe/4OetSktcxxCXFg7aaAu3IKSZbsZo+urNLJd1c91HZZZJUIaFKExtKFHFAzdcMFdnBRe8EvU5BoYoQm9+u7ZtZwXt6j5/kOjX6oDpJf+swNU5DvfD3DLWqDgPkiivQ3cHz+Mgah3S5/zTmY5iZYLVjFPdwfGbVVxjfJb00UCDbq+jPBorsZ0qI8Cg4rxQobs1T1+CaVJqxpNGWpcy+JHdIas6MtMkqaEDdosEGzc32uJPy/hG+lIP/hRwTB/0a1v8HjXcZuuW2umgT+l9lON9UJ9WZ9oHAkGTDdKny4GvxPxbs85SVwc0mt0NCQ+0qr+B1BLAwQUAAAACAAAACEAKMqTAxYHAAA4FQAAEQAAAGFnZW50L3NldHRpbmdzLnB5pRjbTttI9D1fMWupWztKXNpVX6ymUhZCFS0NKIGtqiiKhngCLo4n9YybspR/33Pm5rFJgd3mAeZy7vdxp7Mu+YYsl+tKViVbLkm22fJSEloUXFKZ8UJ0OuZMZhum4Vc8z9lK3cb0cmWRDmme08uc9chHut1mxVWPzNjXihUrh1dI9l3m2aVFEdV2WzIBTBSA4GIJQEKW1UqKuKwKZBrn/MoiwPIJUL61sBMuPzNpSMcAvM6uqlJpZUG+VrysNgYiZWta5VLYy6PR8fDi5Hxmrjdsc8lKe3m6K8w5aCiULezVUNyYK1DNSXPEedkjU7auBEt75KIoGV1da3tRwOh8OJ2MlrPR4enkaEYG5PVBfNDpnI2m41O1D4Px5Pi0rw+CHtwfHPRIcDaefKgP37zFs+Hsr8ZR1FG/8/HJuSKEixrgDyCkIYaT2afRdLYcT85H07+HJwB8EL8FxIvpxErWI2fDi1lTUKCB6KucCgEulxJ8LxLNlMAPDAsxlhWZXC5DwfJ1j/BdkaANle4JmgwowTIi/ffguIIlChN/iBAvOcLqJVXA3CC34FLEJfzyCwQoQCGpFkTOJMjyOExBN0wksJFziLAFAMEyjHx1VhDtRh1P6Fpp/CkZUwaGKVmqiLRUgWVs7z0Rym8QaErF+FvGdjEu9KkDytYWLhMtg+GvZJDQhTtKVfBB5JWiR7ZltqHlLTCwrA3xsOYTC766YTKqxY8Vdhj1arEMIV+m0KBDPhp+Eflt0LR8Q1Dn0lDL2A3DYHh4AnEZzEbnEGlTWKI74ADSiUnYdssqZyIW2zwDp0RkzUsDoi5IVmjWcSbZBkSOoj0stTDKKS2JHfAW4nnHy9S4wm7DuVE8pmmK1WuBmlurslwwMl9EHc+fOiOAzB2KmZBvNK+YJ7begzSeQzSOVQE5ICwaM4DqygoI9Pw2IEDDKJAzmgpvz7BGY325d5LsKBTgtKWzVcvFh+Xt+9ViDvw0eyzi2n4NA6gXx+MPxrH4z1iMVvI6qMXwnOXlIvkxcHLFN+wWTfK7q9DmxCEqe3r2tnBz3C6c4dHiAmozS0OPVXRPfuy1QalrN0kGRBHa50DNueE1Lo0iWEK0MTykaNEyI80gfnTrCteBvGY2zzV7QfSRCam7lz3yMv7CsyI04kX3QdSsEvv9BZ00DLJizdEVll6gsiznNGVpEO0prWBTHQpeKUS9dFVH7RLT6bTloXoaRdVaVcpLzvNaFlnePl4RHkaOb75aSPZ9xbbSdth9wUmOKSRnp3V4XlbMda9PVK6uWfn/mlePrHIom4mbhObzRY+swZwSW4gaUPDPM5ucXSqiXsczbP5z47tSEGm2Uk3NE+zu/hmNbW9P0754qrP5Z1uexhmMbWghnJr8UG30O1V4TW/DqoZ5hOc3Bf6FJCifbnl+i9tpz5oeB9NiwXLb5Z6u+FZ0U/GxT+l50J6oYmBHxMKTlKOoIlrUTEyZ5Vs9NT6Ucela7V2gJ9QgMaNq6GCVEWG0FgAWYA3to7QAWNfzbtfrJ1rj+0azbkrideo95V11Vqh8e9ozknmiPWuQ/e158fhAoJCwDMxGk/PxZKSYP2gmVkFthUY7eXLe8An7FUbbxVYapUfjSDla286NGhjr8NRIxeDtvqnD1NCm4Vt5CnyuTKvwJ05z3K60reGzkaZaDQjDn2VoOxsbJcdrqPUbR0WAZzB7o5lpI9kztE8YTEdnJ+PD4UxbVyOqzdl0/HE4/Rx4AbCEGGEQNyuq5hDt0sbI+rA7+N47Gv15gVHRNe8mWOFjB7zSdSrUWl1pZ9wt4SmWhvgci+ZBtg30hIB7pUG3FqnrZIIpoU/ufrks3O+p0SiSQU+84xi97xgBEW1sywioI1RNEOOFS8nUjKunHF8oR0lkUEXUKFSzaswvO9BUA70fEP+V2pgzlrQQOyxb2prGY5D+tEg9WXCXiSWW6jArZGgtiNETl1taygy9FAb9IJq/WZjnxsOqpy3w1OTgx8Z0VOd260XQmoW0i3Gtc04YD+LsRSUBQZSpAcAYkYmB0xCf0pivGtVZ5RkPXjdxuPnJtKFn9TBtqL3tdZfJa/epJfS+PET+ALIn2X5mSj+NlTnbADa1H1j7qUChxW0YbKiQ0AVTUCjAwGzk5zqnMKc2U7TOymZA/GooGEmVyoYFsSHBc5RW3euwwLncmg7mFiW9DQYb8UWFcZSAzLJHXCybPQR0oocyb0zueJMq5gum46tXxP8kE5EXZEO/h689khE+1TQ3ZVdEe9HAIu+a237zw44R3DnLaJbYb3t6hMSPIz8R1iDUDgOBjGcDXQVAGwcEw7fs85s+ku5jvb0NgPC7JhCatE/XQKG/yfI8M502WFgz60ARNEsT9+lx7mSsJ188akqLd+E/2VYhz5PkDQzuavnarGUJEAN8K0DA/AtQSwMEFAAAAAgAAAAhAOx7Dr8VBQAAYQ4AAA0AAABhZ2VudC92aWV3LnB5tVdLk9s2DL77V7A6SRnZ483RM5vZUy6d9NB22oPHo6ElyMuuRCokta6T5r8XIKiH5X30Ul+yAgEQ+AB8YFar2ppWFEXd+95CUQjVdsZ6IbU2XnpltFuxTmmaBsog2chjOSh+kV2n9CkXv8HXHnQJrF1JL8tGOgdu0BxFuagVNNVqtXoYZSlafQN9/7vtIVsFEXq0z2B3qCfwZ3u9E85b/mpAVm4njsY04bvG6MzZBQ1xL5KE1ZQu3EWXrIjyz7JxwEemrh34Hap4PNhGt0ZWUI3qFA0fPEpXULAveQLCRR4beMGukz1C8JKVUw3o5f0WukaVeNdwem0XdB4COi34R1MFQQU1ZpOWDSKrdG0CCJlYf5oQFPHnpKrQXaVKnzZKw8bhfT5Ndkku7jJE0QoSo5vgiY9J4tJMqFqgIp2RJBudhlqgV3K+T6xpIDmIeyxCK50Hm0yKSj8B3c8WeBmZbE6AEbBuQSqFw87rXZIFJ303OeCaoQMELeXroh0BV/BxQoHyDYCoicQ18hmuNA6z4EPFY/QcComwpRGSZBuD2E4xDJ2AJjGcT2JLuUh9SbVsEVMvrXdn5R/TpDomDCudEHR0zXQ7lxldtfLvdJuPeV1jgv8UyhQOSqMrV8iTibFlkydutKs8onktVWOwDQKsEBM6S+UxxzWGtqYJmfIbu/nKF2PYWWWs8hd08tM1KovGvY6DppDsXXEypop/j8gicNVMG3PUGAHM9G7uQq7SAvs99gBSQ6Gq5JBz2fNbDB6N84RZkuVDF9KtXPw8FjIfv4ca5xMaeUQ4jzXLlyln7/LZn8ZWxGb8C0WzqpX2wrwWwO9M+Rg4gSfb9Ee/ZI9gCGDdxB0k+tob27cLPnmTK46A1UfSGph7j1EghrKqLDh3K68RyYU0sAzlJf4RvxgNu3l2gZeVdQQslgGjSgPxfFNdKrU7g93vdh/JM3/c8Rf6RS1GjmeHz2l6Uo45BjNrf0YKr8C1Jb4nWD5z1lRxM/41zgG2Y2fNiZJMfmyUq5T7y9DkUZTcNnUjT44bZqDIPJlPG+GfR8wjH03Wum/Xxj8CjhY2BnJlQ762WZYvFNmez15q71iK/fYwWe5pQmp1WodeQSrLY/L5dVSBrwP8Swuau5c8MV1SGd9t5S/QHnk1T+Umhps6eeyiQeB4F8WdFPsFoQv3kcKZxmPeTFeHyFc32/0By9iB9ZextRF5jCt10NShNRG02faLyAaSRY1NYGvbIVsretekyTrJ9h8P70/yr8jE4ywvB5kDvJ7mcUrDbpjn8c5NP2vs3tlFoa0QCN93Dey5DLnYbDYHGq8sPiJCdDFKlIfnVor4yL7xuA9Kb+zlno/ZhLzCzWvj7dD+UHAeHmcUZGyK/zNM6Z5ummAYsYIPb6iywU1CT9LlSw/kMy7AnaiR9P2i4/jJh9G8cYz7HZ9F4XHH4OAGCZxImQyCNFu91qptAMVNvXqL1W7Zudy2CHYuPvCfAefs1XGAMzg/XRE30OA1ziilEJ/xlEBgYMriO4e44cGOH9Em8DKLwquGgokZ/Rj900QTJ++jLX2/YUiENddULrA5QX5YIkHvpT2lk45JBEoN/rizNnEo49qfn4TBRNmHECGS6xNc7hvZHisZaeg8qb0GbnQ/oculmzbh/H1M6Y1A/DcMmDDDO+VKsgmPnAkRKk/1qvPh8snvUEHcAsyCoUkGtG6QTtk//c+AXWW4jsjdTK7T4Yy83s0Wyb9QSwMEFAAAAAgAAAAhAAC+fWgIAAAACQAAACIAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL19faW5pdF9fLnB5K0gsLuYCAQBQSwMEFAAAAAgAAAAhAAKOiQoYCgAA5x0AACoAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2NlcnRpZmljYXRlX3BhdGgucHmtWetv47gR/+6/gicgqBQoarZAP9Rtds/r9d4Gl8SLxLftwTUEWqJiXfQCRW/i+vy/38yQ1MN2so9evkQiR/PizG+G48EA/xJZ5iwMk7VaSxGGLM2rUirGi6JUXKVlUQ8GZi3namWfpbBPdZ3ZR5XmQjOMyiwTEX0e8GVkuV4qIfkyE75+UqX02TWvqrS4t98VSjypLF3aT8xKzgt+L6SmirniUcbrWtSWrFnSFBWo2mHyETWnDSXyKkkzYXdueC7imcAXLjfvYcfQbVApSzUqNsZTAX7cSH0nQKYU8UTKUg4G48nt7PL95Xg0m/js58mvPhuP2AVzVFYHkVSOrx8fxAYfI06Lg0F4Mw3HHybjn8PZ5fUEPjh/+ts5/sHWx8k1LEgRRGVegWhXOmf493by0+UNc98M//P3838w701HNO27wekbj54mN+9eoANFgPm76Wx0deVBOJAP2VhIlSZpxJUg09yeod5wwOCvQm8PBj82rnfBQ/8TxcVMroVnOH3kUg0p0OibxxVXQ1YrSW9LcZ8W9ZAlWckVrYgi7r1XItfkX5LT0diIMxJrIVOetTILOHAQodZVJuaw6LMgCBa0BYxUqMqQ1BqS6rSepFJvgHZmmdZ/rGRZgdwNvcUiMQa5tcgSj5291oYMNTX+SQFZVjDcD7pcA/3hc2zRK9/BFD97jiXZGvNNyxZ8ccjUUhAvb9B8DvwgjXPa81lRPppDO8IpTXCfvb5gDaNhs9kRlTjbQxMwXnZMPFUpBB8rC6ZprPY7p+GUwckzI6N3kINDOUhrWKc1aKfYZ56lMRxfUkrBtmg10ehj8XaOteJfrLPORFYL5kAGD9An+FVe5qJQx51h5CNIBrCa4IPrnPx6dpKfncTs5MPw5Jr9MhtDShLNfU4UmqXnGSniiedpIdykzGIhhwRtBydwkA2UCavysfDZcl3EGboqXGZl9FAbTuyvrIMNnn9ke+QRn1AKHptlX3PVG2ldr4WsgfX8NDQvLu3PXw0XgHgpQLkEvE3xrKJWR7C4L7v9XGsL3wKS7n0x8hZtQH6GNE82LhzMujCe8CnIAcW7nonTSOm0B0xftIGYiUSF5VqB8tsKMjwA5GEQDQxfWFo0xkEg0L4JgdeMRDJDSeFNUUKSd/vBFxo9rffmjRj4D1LIWyQD3jEwYc2qtjgkN2f5DL23555U1F920LIss9YtSm6OJitSuV2fN7w8r6EXT5Go1EExOcrwPYdcsogtCjgGwx0im8LbQysbM9pVykFDiw1KkBaASGf2UWuTCZ4AS4Rut1ekTwFFlEBwFYVngnl+vvDaUgGfUa1wIWhcgAkoOXQCD2kR+4wW6OCAQXAvlOvU6+Vv0PqMMoW9BQSq65Hu+AG7gG7g3c2d49n6t0ZTc/6kLUI9LegMLKpJhDXoNkTsuhSNXx+WYBI0GxcZz5cxJ4Jhl0zLEFxm6bdJsVGO6lJlOCLnrKHUYpAfxgjym+OX4H0yr5OFXYd0wqqnrqkp/Yj2jb392KJSAuwKaCCPWGW1MA5YHGPbGuHp4/F6EpaAhQ/aixCHHTgBrf3GHC3n+VP+Cl3tIfVP4MKI4BBaX6m5ybdOUlJkY/zOHd0s3azzpZDOwguy8lFIF/4DSVq5zrkDvCgtfGMiqW1rkxTJuuZZrzZ1iqCpQxEYUqCpcHMI7u6uxrrDd/H14+10Nh1Pr8LZ1V04vrqc3My8zkdBtBLRQ7gqa4VaAA+NGx0KALLYoGwIBUxfYQ6LWA/YwnrFH0S44thnheAE+P5oWQR77Sq09+ALLdTkkYY7axU4+BMdidaBoI9xaBr6GNh2JR05O7YCSk7XGKZKth2PdkxBw4L9CvUqWMcVm1aiAFlMgfpADwVgBcqVhRiyLckJjCfgxGq4P+3+CfLy8rOgRpyEmN7K6QZH29KAH1CHzlEuN4CX/Y6GDm5yHWJ9xrbr3eSWnl3bQiALj2BVs+12ELaDIegdsiytqT4vSNgNmnLsvL76iPptqDJi+hWIp1BCPiGS63tc5zDd6R2t+Z1978gpAncAf64gk4Smd8DGuizwoud47AfAfVAn/DS6+mVyF15f3l2PZuMPzjFNDi5fiQPHyu5EBP7+S836gYKpvwXW8AStK5rIu40S7UMgyfQzvgFKI5rgrRLQJWePqVph18PpNletJK8FqEtXXXR+o16V8Ui08ERvhE/45Nt+RBTrHO/1wjXN5isqfdCIZ2VxXzdtD5AjKp33jodYfZdDyHwjA9Ola/+W2O6oiqk958E1EPjoYAI+2Hrl6xpnDoAthGxHffEtWsWl0DcMrR5qd6DGgZB+sGuMcSOOo4eLAyR7KVKH36oz4oy5EvXDqBM0PXVNQvfa2udS2t499rN8vyc/9AGGKQvR/r17B6YiAdSxnvIorFek2h6Mtz7GIcOF4wS/lWlhLh+e93/h+3fktDmBOr0v4Na73JiQGe18vGfgFqYeN5H7HNYfhFXfgD9T4YjGhRDjbF2DxqgdFPBGMQ2FzyrUBux3xStWsaKf9FQqo3JdqPpYtPbhyIarnTXtXYO+FIh4J1s8E4gvBF3XASZ1D5qCtrkxCzjxwlHY3lCUjOooZS3S5Xc/3ezodY5ENt3IsMNhqOs8QgWLU2lwJ4CuEhIFnAW9Xvp04QRoGk4R63WiF3CmSe5AhYad/jYTwaNMoTY06UXqeV6fJsnW9cptFzepyGIyyKV9bPyaRsL4t3P2tTUeSl23A+31mlot48Wv6ETvJrefJrde9yvdaFLLE604WNPVgaT7VFMfSxmbi9GQLR2n14UbXtYag0Knp0pCGRLxEAHxT1C/10gb9V/qpA2JwZMk4/e1kUKIt3mPK+5Rst9Zf5p9xGcHzXlj70u+6WK5xb2+3bYb319/du4Drarm5ONj71pyDV2y3Ly9nLo4Fegv6CFFGtNsYG6uHY+SV+EyLd2Gk9/yRx700CM7kG2pQmSup9t6MP3IUxytoG4otrlOh1iWJS/uhfvqvFPsW/o5fkC09ADkds/0w2EMuOjippHV6ZUN6fCZG68dEYNniUENHT6OQCohJLX/Hlar7a5J1kZUc0JTGpW8BLhIHsSlPngMAfdYMf43L9Qt3Cm+DUZ1LWivKB24aBCzf9OZ45Da3HY+TEZw0dltl2W82TWr76fTGaz+t3DI67iJXsffcYIkLWKeZSQLa2IcUro6GeRBcfbK8XCgqbVqxp8Gwe0PZ6aPwlkS1Spfo2xTtjrYLpVVvjsw1PwaD30fhnw5pU0jhX1+i+4YhTjbS5vkxnAJI04wWrt70xszSMMf0JipGDipSLAezF8t9BiOwMvM3+Z29uYsaI8ocVOXjC5vW1QgSuFI0Z07tjVf/yDptrBFz+6cgxkh2WQjutkY2t8xW5ChA9G/M5lxK/0z4NO5O+t7c5qLkFABfIMY1wxlIBXf0g8TzsIzaPTlL0aJohGON/gDUEsDBBQAAAAIAAAAIQDrSFcWwAcAAJIWAAAmAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9jZXJ0aWZpY2F0ZXMucHmVWG1v4zYS/u5fwdOXlQpX6/TQLeDCRYM0CywuFy+SFHfFNhBoiY7VyKKPpDfxufnvnRmSEil5X+oFsiY5HM4Mn5l56MkEP2slt6wo1nuzV6IoWL3dSWUYb1tpuKllqycTN7fhetPUKz+U2n/Tm72pm24ky0dhupHuFky9Ffa8UjaNKEl7zlelP/SCNw1fNWLK/s13u7p9sNIVN7xsuNZCe8luykrsuEHL/Op7GDrP8lIoU6/rkhtRoFh31vmUXVze3L17++7i/O5yyv51+RvM9NLR4FIpqaasEvBHPPNt3cK6Euu95o07qJEPXjd8nUyulue/FDfLX69/uWULdjbDYP/c2Z3Cpv+LdnGn9iKb0BR73/BS6DnIMfhs5b41oppbb3Bmr7shjSuxZuu6EakWzXrKWr4Vc6aNyti3P+H/cyuGHyXgelucJOEcVbHXtCX7ol13jX4Pbs0n7oMK0c85q1szser/txcaJlYHA5e0YKskoYUSbli0g4XJBC03/FEU8qNQ6c767fwHR+TTnK0byc2UfTMFFxWplrIBBW95owV5GFwP+5Ndy1bMe/swLnje0UalUIJX7qDcRdb7z9ZS0Tdwh6UnMHGevdh41w/gJCh1iZDrDf/u+zfpKvl9luR/yLpN6dj8I28gHGmWZflGPNttafZhfvbm3honG0ASKHIG4W3kT7XZFGhGuk6O4QLOvXx7tGpekoxU1Otoc60Lfdg2dfuYZpC7VbSIvrulxYLwk1oLSHU2H6IEQ0lzNq9ztTVKCLdnyuqHVkKpEJgS2gGl9yrfPla1SreyEouZ/GE2s4tGHfpzfMCniA8D+MDI29DVRmwhcr0sfoonBfPOAHdt3d6sEw1SHWLr0rQzG1DVi+6UhDqzBbEkwVgSxpgAaIVacieW4l4GRruMdzp7dXgbVjQ2XPEaNA7rCFyw2Qh2K0oI+CvNjm6vv1vxXIqdGW3rVZ+6l94YOpRGeOmfQVk+hlneiidnBW7O9y0BZ1trDeW4kI/BfZOAQ11hZISpXkAJOiQNjvJwUQx24NWHZuy4gkvNHxq5Op0I3yQBOiDwqOMfC4e+OPxxnEAgmwQwDy7alSRCQRHMD0oTlZ2g0IyRHUNwWOKm1AJz/JNmrrAtoM9GARDPtTZYPD6HBcY1EzEoIBSfUnUClN0M9Ko0IVXJlCWB/TCE+NPKy48MARs6B7cGR0BD4QftYQvZE5kTymNNSn3WzRcnsywITjaw+fNWns6mH9E6EGwfGKKe1dBOAMWlQGcUuKAhYEziIMkcArRQH0WV0n9q7jsf3Tt1MNdSqfQ8YysAepPf3l5d2IkUh+9vlnfLi+VVcXd1W1xcvbu8vsvCXXm5EeVjsZHaUNdxPS0SgdPr9aHAKuoOwb5UXC+vL8egI+8s68ohCMh0QE9rCVaaJmff/ZDP4N8ZBMt6lmP7ziwc5d4svs8QUACduo3jTlM5tPAKqJkLS+66fRZJ1muv2/V834ZgvxLlx7QRbRpLZBkmbjwXHx9kq2cUkdM+XE+K7wobgZSOJH+0KIHTflKjXc4fhNkJoRBT6apuuToUUJq2ttBh0fcnu1Rc3g6qcWCgBRHmXlGNiM0IRW5jL+lpWcBBPDAdgYHebRlgqGwECKcYpan5FySYRhXlLbTba2neAheqhg59uWshBcLsOdIZVJgTIFJIhDv2EMfrRMX62u7YHcFKepawlWDo1pzZ8pQDrbV1KrLBBc5yhz5yHXFwpDQs6pZV61LVOyORoEmdyx0Ad0cbYbQs/nOzvL76DRgnjS5uLs/v/ODyvxdXUzaTbzzrIZDC0roiLb1qKGJPq8SiFIznAW+w49ya3XGciePi79pftfBPBPKvqNvaFEXaK8DXwCTI4JBcd/NcP867B9eHD67S3U9tUO6ZS8yq30G0vN8BosTRUbSr3MG5HMAcylvhKYW626MbIXZ2U3APoSd54XunHYHd/isY5L/SaR3VmTKSonVaGWh01BAAZPY7sM3+hcB7l6K33717XYD6Dtu9Lr2RT20BFUxDsaWo4SwRRchl5Jf2rn6GtrQDpYfu5kKegbuGj5rg+fYoDp1qd1QQBOD1r1+zfwLqJlE1Dl3FbkdOAKzjlQ+zeyzDcMSAPMX7SaJ7/Kbh1VDZiuzJRg/P+Miz+x7ASJLcC1ZTztMbliI34FuxZVGI/VJUBmmio2CnwDQw9uvJ1ikzgC1ZB14ca0p6Jxt/yb4DQ0a63zgs7nz+kctVXRo7bZMxQEJ3sQPcDdAxYHz2Eo4vPWXg9AJe9L0qDE8WvNSgPfTP6C4FXSfPgqecnUFi6Dz0b7n+1MbSYq8MPQgV0Bhfgnio300e0wqA1Jr9MuS8DWXL+G5O56Ybj/ll3a7lmF4mlupa7lTzZkFaQv5q5yE32kqPV6Fsm6Lih1FONPTw6BAieUXM8ysxMk4LF10ywOGNtGTRu7vACCvePog0+IVqQLc/Gdfe/BPhplKbnuWzmBl+2a7PEgF4kcYvD0222e7EDsBFVgd2fEV085X9FQZPyfA13ddauSVe2Bfacfy61HIp/ZVP+WO06QtPpSmZiUBhgMjjJ8HifwqIf1zAh9Noi389hRXtb/wK0T2XrGljigfxh7SGaPl4jjuZT6k+uvTr48kecPqHKeJ3k78AUEsDBBQAAAAIAAAAIQDetl5ZDAMAAKkGAAAfAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9maWxlcy5weaVUYW/TMBD9nl9xyicHulAmMVClIY2ySROjm7oNhLYpcpPLakjtyHZoq7L/ztlOmnVDQoh8SOI7+/m9u2dHUanVArKsbGyjMctALGqlLXApleVWKGmiqI3NuZlXYtYNvxslu39luj+NAbLm1k3u8C5oGBJ2XQt538WP5DoK8bRS2+gnqZbyWGuloyi7mJ5Oro4+nB3DIaGnuVrUokKm45vb1f7rvdvVW7x7GSdRFOUVNwY+In01Fn4966GSUQT01DSH5hZYEhovMieDlaoqUI88zQFIvsARGKsT2HsPhcjtDQ0GjuzdKHKPA7J6HRDd85NXDa3ZnUuEHTop44Vh7SbwyuMnqd/d4sqyuLHl3rs4SbZwGqkdMqD6IK5yrC2w80uvZQBfXCroAm4A3V9PR3Nh8EklynisZCnuP/MaSqogbByPhxFs/OKHOAHfiImS2BYoMM4KcY/GshdhaEKZfG1I6ihUI8whxa1LUjPn+28OWNBUKt2CgZDQ4WzpurQzjEsaMgAWrA7BfnoqLOpCaJaAKKFOhcmcCpYkPU5PJG3qgltkDjV1OlOUuSpoOryEWXw7jOnrk74Ns7VF0+cC6bYJLeAcV20dksf2yam+KK3g1RMT/cB176G+Ts9dQzXrrUGrdpzBTS5Ey6f1wAmpnih7ohoZOvu3tl8ikbQOGjb0oo4LAwthDJ3Dnab/0WjXUrjCESi9Hx+kf9lw0ZA3ZuhLxmfkvaPL8ekpOI3PGFB36e6B/tynZVNVC27zOfMF+4/9ay2kfURgKexcNRZMzXM0dOsV2xAHictKSARuQVg6YrLYNUY4ncELS032zJZzVQXPdS5wCnsbOI2dD9BddVyvqf3eh27fzDmVBKSbrW8f0o0y6T3aWhQseUiJVMuiQJNrUVs6Jod0AaeqRsm2sAMXOs++Ts8nZ9/gVxiNp8dHV93gano9GQ9gqA6Gw4DoKLhcWXisfoMBxLSru2dICfJF34AwTr185sQmT1Nl1Zg568MO36xlzro82Vkq1l5+W/50COqKmuKrmUS/AVBLAwQUAAAACAAAACEA0EH10tMDAAAvCQAAIwAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvaHR0cF9jYWxsLnB5jVXbjts2EH3XVxB6oraKsLk8FMI67WbrtgY264XtBCiCQKClka2GJlWSysZI998zvMiSlU1RP9j0aC5nDueMoqhW8kCKou5Mp6AoSHNopTKECSENM40UOoqCbW9Mm5W8AWF6UyP7k5blJzjZteb90TQH8FVKyTmULmfGtmVfamFAMSNVSt6ytm3ErvcWBr4Y3mx7x2A5MMF2oLyXOdqI3uNaHL25UxwDs5YpDf1DtOmWNyaKfr9e3L5bzddkRuhyPVfKFh91l/252dzPv5TQWrApec94B84tiaLb5d0f8/UGY1++IFdX5MVlhJ+SM61J8U6YhtNGZiv2sFi+YRqSHJ8S/FRQI8+NaExRUA28Th1neWAu8z8p6WyKnNRcMpOQZ6/JnRSQuxT2YyOdb+qPzh3BeJP7N9RTwCq25eDquWRbKfmQTAHeuiAb1cF5UCOMDCC3XV2Dyi23LgM+egJNpsHYm5adoRxqQwdwSTKtN0QpKD8XrpgvkwwwNIiKcR5QVMywnGyPBvR/kfL/YIzdfRGbflT7wD5B3QTeUnJRHGQFOZHbv3F+PQsye+MQQ7VCvpCgaZPfefhLGIqUXOrRzZx31OI44eBYP9fHd1PhTna2fEINqI5K4yD4gXjmdJcdJMpYiqakvvumPnlezcjlCDRrUCkbT50b9ejswlwM1vp1IkILkAn9YNukLuQAZi8rHGuDokLNhdPecaDzXuQfnBW/PuKIyeoYLpf864hI+5Kh5bQXf25XS7Ze3974/8E/cpz0m+TDVMsr0C1uHfjoCXM4HU8pEq2MpW1KF/mph5CeNgfFg+dxLzVicmtl5lNk1iTYAYhUJI5D4sy5oIW+evXSsu+tutwDes5mJLZQdUyAI/0/X/rsdjSDpHExlChIAwViEX57UjqUT1IS5n0W4PoURh1H8gjKsL+yRVH4xIv7+9Vysyw2N/dpXwzPxd3yt/nt9V8peT5I5sfQhzLjUmcinOpv1CMN92o5sjcbmsWxYh03RXhKkyR7UKwtPEra7z/1GVTREz+zh6HIwBeWmQ7EzUDmiMsnYrOAM2z20ZZ90lvBPx1oQ70IUlLHX8McMLN//CX8QR91fIwHUp3Bz8Dg7nWRkq8XF0E8KYkH4HFOYrdC4scByrEBXo0B7cCoMPxhBdSNwI03nQ6/jJKwch72Epef13VOfqSmlHApdthubl8KSFJ4NfoXjVXzSG62F3TxOTP7jqEhGpX2/LSdOAhqXRPy+pR9sqSGtzGNjZTOLT4lCAUwz87sp6HjThailIeWgwG7nqnn+iw6Ga9A+zz6BlBLAwQUAAAACAAAACEAUyFRjdcJAAAAHgAAIgAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUva3ViZV9hcGkucHm9WVtv28YSftevIAiciGwZSknTA5SAkrqx0hhJbUNS+iIIxJpaWUworspd2nF01N/emdldXnSxEjQ4fLDI5XAu31x33eksCrFy4nhRqrLgceykq7UolMPyXCimUpHLTsesLZVah0mW8lzZpY9S5PZeSHsnZWZvVbri9r4ssiy9CdeskFzLTUSW8YSkhOwmscIvFC+YEkXg/MHW6zS/tdS54p8V8LCEZmXFcnbLC001Z4olGZOSS0tWLQVOwdcZS4z4NVPLBrdreNQv1ANKtetn+UNHr4cIQZywLLPv3pxdvP8wGo4DQEze84LPA+d+KTIjIcxExeZdLu7zYVGIotOZXL0bXsbnFyNnQGI9t3fHil5R5j3Jk4Ir2ftU3vAi54rLMBWwWtylCWdJIspcuX4HLjLJeQd0xNWrBfhRx4FrDe8rutciX2Rporzqg0NUk2UhlMr4/HGyi/yOZekJokuh3oC2R6neX13+PhxP4tHwbHx1CUi86P/yX1h/d3F5Po6cOSg7TXMVoDv4tGIymwHp5kX/RVRJCPDTqDIRHp8/j6yS+AQvK8u2DdHXZx/GQ2D3Uz/sdzrxmpUQNka0VBCAi0wwRQLxs86vVSh54N8vPB9MipL7DVdEHXOhoRDxkQN86CFnKy7XEHz1khKfeB7P0yLSwUdrkDGiVJEWDZJ/RtXwzZwvnPtULdPckzxbBA6Eisjn0pD6ztOXVgXHXBBJZZHbqDefGQkD87lfc29kvaEFikV6G6/YmrQmGTU68GfWkLZAX0Q778ECZBVS2nju78OJC7C6mjHwlb1NLWTr+uEtV5674ooh1kC72Zq1hnZ6eddMkl9bY3kYUzDbDxkB6f2oEfj+oBHI8KC6J/QydvBdvQLnjhcSzDNPDXsjWwkrXJ3/QfTnfBY4Gbvh2SMU5hdMwB8yHm+iOkzxSpYsv0WiTW1MBA9N0DUqXmPJDxxXy7cv9ZMjCgQC3hZcirJI+J/aNCAzRm63lewmtNdnk9dvDbiB0QrYgG2Q2SS0t+LFLX8KBMnyR2xAbiOC73E1rgPKYIy5Z1A9kDS230zbTp/tJ5LWlIR4jRCmiF6kPJuPOTY0UQwsiCGK/s9P5xv83bqV/D2d12Juk856tJ1I31N1FEZKk6hK6U0sza3xo39YY8NGa/spxXwh0ffLNFn+K5zR7RCEC3eDbLevSNDg2ZOdMBr0n5gqNtZiBhsrL+wvtk82pMnWrfiq4iGqHvDCQmowsZ27mdcB5chO4FGwVZY5P+rvjSK+w6QZAtqS8EoX5lUoIXNK6bzEntPfJySHsVRyo1vBF9CS5t7CJSQcDYtrxw1/j8ECMi9LId3T/Kg2ePE7GOMAabQJphQGwYef+QeJQX2in7rYit0ZMvfcs/Pz4Tmo4v5xdX7x5gLu/cOy8HrA7LBcxM1HiDJ3Nq1rzeywltme6MHAcYej0dXIPS5MI1hPRm30oKxpll2tR3dGRbybiDnvQsTXGPDPCV8rx/uhHvPeC/GpXBPbwJmASnqwQedzvGsrdVIRNMqjD/0wjrFGxDFo4ND0iCFYJ93JAkE5lqVSnS4G01TxVRN9ihtcRNdS6IG4WOMjbTGYtZSp3v5bnUzHPUR1ZHhAKF6dLl2mOaNZWO2ms1OdGZMTEi4DXmq3czw+NbSKbFtZy1TiVG/aQKOWwuiYrr6bsDXWR6kguu9EVq44cT8klucZgzZqxzwks4U7/dJQwowKB8YEueYJjQi2Nkvz9FfJpdIPEvwBWzO4R67b7Ymmf1x/+sW6980TAUWDHbXE3mR3en46NjGRAdUsp4Oyt4G/0y6i3Z2huvi4NwPNcEq0ghuqFvzrlLXTIsvKfU81VTTd1O3ZRO9pmT0XmhfdhnZr4P6NlfzvPiRNtdSjpWeNgsgkdCQ2B57TjSvW4FcXNqgK6VAWPOvm6ZJu+Ij2mwlxNqWb2XaGDYXusdq0SKDiQ8Gczo437iNxcwj86Q9GX8DbaMvm8+PK0u92dqDrt2Nrpz2YfeajLaDafYO3TL0/WOT5HRHVAbDvXcv4RswfKBHZOq2na0AC5Dz07p6hndhmcHGIbFOaXtrjPYKl3QRvqh0q5ivCXC008vZxh1yNJ21/bHu8lo0qH5qp9iCtNuvfBVStnAYVrF8KO682tl6oWuTolma2SoE+X8oVkWAe7St+qE5XI+aSqYAOn/REq0VvnQ2KxWMwlSInr/uq60/7FLG0UYPkIN+mUj9TStCcNi9Xa+nhSz/kOc4rnv9tI67Wwc64qFtlZfB/HGc1NMdmWMrD9mxKZ2qe+WAvXOx49tVT2AYV+Lr5q2EzlHpwSpqD0TnUR1IzIPf7XytQLbkxG92bCxNx7t5kQsx1CP+6c8xZhXXl1cdDG70cOTcPUKlNT2tH9uN7tcapb/h2MrkeQUWAnT9vBDodm4G/zPkZTV3k77LIAqcf9oEjnTqFKwEYijxNGnELwGoGLwetCDwEaX08+RX5pNE+u75w8PQUEF9iSMtPUFVw2mVGrFggB7ijraMj3UOqOTvBTdbIjPO1RxSNNMQzPQBDI1Cd8Dk9aJX4QA2WzWP0aAMFgEpXCQvctreJbwtRogC19Le9qhhDYd2pzj2CoLHdXYIEaAnUHs5KgKlIv1DZgsq+cH/jrAA4NqQPlh33tQ6Hp7ihARITHXXRp1KyV0TIvUaULSZ2c/zUWbHPHvg+0BD6gW0UOpg9/2iF0VtF/aZRxG3t0MGO+VSdkxEP51ikVgejw3Zp2KtisLV88fwXWJw7btW1dNbnWmBLT7aAHAGIDRMDhN5zjDiU46dnSIH4uu0iZxJlan2N+5zd/IAJbZXmXuuk2pxHeyTZJwPwLkwlk0mawkeou12bp7cp4Kz7xzPIwt0aQwftpG8Lh6AGy2+ULoTU2bQot5v4fvlgy3Jrf1H5GW0kD0iZhePx+9d63VSiaG9TA1QJJIjiMbBhZaYqTglbpBkfYLPfz62EwWdQRwkViyuqWSiJ0eu5GB4ycg0eekLooKppjodvXvt8Htu9Gxw8jW8etNuBbCmkwomtQBohoTvfpYXIp+67D78NR5fDyXAcj4ejPy9eD+O3OCTBlHmC7PpqNDHHItZfIBMcog3p9TaL7nSDgrezLlrdjboYqLiibaR30Qa1wiyvDMTTWa/+F1SvOfm1qlPgVFQVFL5BrVGc6ikVfqOmxjibyh6MTRIHUl1PoVY33dLaHlvv4Hf4hZW1s7c/eMqwK7v578bwr1LAJs0N3PCjgKzC80X+sB1s9MjvUkOAFbOpokMQQA2qjRYY0hkC1Cy/Mh8Dn0oSy06UHlKsszei2SMI/J9BY9IxPMkNXvtfZL4/7YKfJEwBuMHpfNsR1Z5k1+38A1BLAwQUAAAACAAAACEAyJ0SOrMCAABXBQAAHQAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvbG9nLnB5fVRNb9swDL37Vwg6WYXnoDsGyIB2zWFYkRZZ91EUg6DYdKNOlgRJXtsF+e+jZDkJNmw+2BL1RPI9ki6KzpmecN4NYXDAOZG9NS4QobUJIkijfVFk25M3elobP638qx+dNEYHeAlKbiYnfrDWgc/nrQgQZA/T6bSvSHz/MhpGnBVhe+LkFrdF8Xm1/Ha7fH+3vCILQgcNLxaaAC0tCv7p7mJ1dbG+4tcfLtcX63tExEul8TUSkwppsdoKBzog2nRcKDUnrWzCgw+uIvj6jnd2+wKfFjqizGOp4CcgKgPA5mWPdMQj5N3ZWSdBtX5OzOYJ82HkzTuyQibzoiD4aPOMjieiNW7LiWs9hIbV0pvOuF6EZPfIaUF7qZT0gHK2nrLk51mG7UHN8ubT0jmD4b8INUBas3nCxcc6qUMZa1W3Q299uaPRN53HbCpCEzHcpW+kkBXBo8iTzhNd3GWqaMirI989q0gUdoHFr31ozRDQoAa/Xdy5ARjq2CjhPfmIMXXKsFy+NGBjQ+VcLZ5nvZ+Na30JETYnl8LDERsFRamzng6wS3U0jGhGZEekl9oHoRsYjRUpj2ErktVijIDyQI6tk13kHP60/z8Rq0QTG9fhJzYkrUi6hQ2XbBvR/OB8rN0WhcpI6bEIIXfIVDAtephaNsHqsOGdQ2vd8ca0UDcmtXEEssM1ZB4N2EJcbLxRQ4CS4dy25O+BiEGlHvHjIPhj/AMfTKKjEbdLwPjaV0RJDWR3SCxutdnTw/VJgwMChQyn1ero7ji9e3T1anOlGMoVo3C+36UM0O1YDS9eufDI2vnArTNN7HvsMjuENHpR81m0z85nXTs7p6eTV4w1yn39QL0ZXAM0zjjFNtaB/nuoTgYJfx/tYN/G34ixoHP4Ktpv+Nf1zer6HsfgOAF1qpEpGSt+A1BLAwQUAAAACAAAACEA+yhVkCUDAABcCAAAHgAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvbG9vcC5weX1UbWvbMBD+7l+h+ZPcuaYbbB/MMuiyFEa7dHTdWCnFKM4l1WJLQZJJC/vxO734Nd1EINbpXp/n7qJoo2RNimLTmEZBURBe76UyhAkhDTNcCh1FQWZ4DV6/lFUFpXvN2KpsjeasqtiqgshrZZXctk8/lotf3xbz28XnlFwKeRALpaRKCaqk5CDVWgebGozipW7tvvprFH1Z3i5ufp5fkRl5l51F0dX19WUxEL6xwpvF97vlHG/vz+z10/n8sri+uOgEUVRWTGuylOYODO0TSfKI4NnjY6d00wgBKo/aYxXWsEGwuOCmKKiGapMSwWrIiTZYjDawzzsU7rMsS4lc/UakHlKiQD+LMiebSjKDGflcLQJiC9oUe9Zo6J/b3BNy+hHzFeAztMfGzWzY1H/asOHTBwmXkWd0GUycdqs40hlHKDSAyEMBaG6TmGisG+vXf7dRLNBjLbAI40sc9yAq2Yh1QDBQnrdkY47cNK752vApOWFq29QgjG5lA2Q6fuzhm96ezGaDYrCr166Ls1pie0vBS5qQD30xPcb2KMCZEC+AYmtuI3TPbZXMGKj3hg6o6XNPJiRKAxT8JAQUJhodrDUX9JhVNGNPtB2DdGRzQt4miUXDZwYVyo7J8RQegfKa0KGvsZdBqyU9pa4Yz6jTDUMxZXdCW5tNUEO3JW4DOuhx9EtajLg2bAczd0VwmTL6wM0j7ddLkgwbwSf9ajbsxDHJuIBo7OTxpMqYi42M0+G4+Vf8xbiydpqwLeMiTkYOxz3v/rFMC1DXGf9bE//oc4Qy92AZ9TxYBeiKTtsLnkrYG7Jwf3YImCaTyn1r+8XrG9CbBrmdVJfyDtD/YMMdj2ol5W5QzD2W4FfYH0cyXieLbbS4cfczbob2Tu2hAyS4CetnOvIeEdmYUtZWx69s6smymfmqDo+8AnKrhgO+gi0TNrwwsE676Z0OQurCpRaRo051K8zG6htgRI4L7fyjY5sN7RVf4mivJEJQjx2Ezu/8eMqCKqY3grOzDJC8vGA6LWrBt+3sqtYVkp3QEAmlfvTxw+4Y3ByTYOSU0KO9ceqBTXAM/wJQSwMEFAAAAAgAAAAhAH03ZzQRCAAA6xYAACEAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL21ldHJpY3MucHmdWFtv2zYUfvevILSHSJuqZl0XDN4yoCvStUDXGq3RbXADgZEom41MaiSdNvP833cOL7pZ6bL6IbF5Oec7F37nkLNZpeSW5Hm1MzvF8pzwbSOVIVQIaajhUujZzI9pWVwzM/ylmbphqh271eGr2ShGSy7W7QDfMqetkHXNCis7o1dFUPmU1jW9qllKfqNNgzvt6o0xTebUhJW/UM2eL5eLN+yvHdPmORVlzVRKlkEnTr51yKwMc4vywvaFkkYCiJmbzGrZTsHXlOwE+9QAQFbOZrOiplqTBV2z+cx+CHxKVoHPuOAmz2PN6ioljWIV/zQn2qiEPPiZvJICdhD/wTVZ7taQc794NFvRLa8503NS8sKsQFBKaq7tt8tL2LU/dNppWXrFgm6ZVZuSay5K/3XLqACT/S/wK6tBsHesk41iU3JD6x3sr2pJTQ94sBQ/1a6uQX0V7ftmHPao+RC1y2oumIZ1Q2sgdAYA011tYhSUklUVfUWeX7xckD0OHMjegz1EKcG55Z+Li3YObTpEl0mrhgvNSwZ6ojTKPkgu4upkf81uD+fRPme6oA0rY8M+meQQnZBKKgKTKcER2OtdkXHDtjpOkiH6DPzDRBmDqVb9fr936g4HgOJclX37PSAlvApIQBwjYcdwVdIFzNBr5iMmzYapuc2pvsdbdwNk5ynnUQBtd/R86tF3+XWcRcd+t9JW80eXSQa+QDPdyKP5ZR8nzFmcFhrkSA+ZYkASgkTB79EeJRzei8iCbuGOkFiPANx2kY0DLga9M3uW+nHrzpDV3lOMs5liTU0LFkfv30O+wF/4n7SjJ9FJSk5g6CTprRRupcCAzBZvLp69+AMTSEudQxCEyaNZ/nZ5sXiLp8xqjBQrpCh4zXK9KwqmdTQncbSmuzVDYb9vGMYEaI4BTNacaMgsbYjagfm4gZWszKIkddJwLgjKkQm1odsm16ikPBYtWrlO6oTEDl9FeQ3cDXKBsWsrq5A7YZhCac9glpWISxNZtXKtoEPLb78xo3ihP09xX2+lAqoIPL1aYQYDhWD+Xt5JergJ3Ir/RjM1VBCYaStF9hIG4mS0CtEOOLH7ZknLUaNjwf3B5hj+wBxzMT2MAQGnwmEUQHpK/s0EHBRLsUhxYeAIhQKPlshu+wg8jBHMthJKpBS8iJOxChvLAWiza8BjY9Q9Qsd4qsDpaLOnbp80c3IlJRxiD979BBHPKLDPHbz9kZtNz9UjtnAppVObYYDKZ1FL4Nbv7dmd3LvCNWiIBzlBR8HZrdh24B+yx+0HZFI/6Kh0tO6BXzcQHtC2CMJAtobg4WBKThPyDYkhRgHe0AhQG3w7GLfFgNqy60TbYOOfuEeTqA9StseUPovm9/S/pzRrm01aB9pD6ljUhmE1QUeXoQqgJT0rezkVfNihHGb8MbUPfd9Jsgl93HAMu4x+KwHhxYScqm+fdQvYYsUQrkdsMnXCskY2MeJxJDQMMCbT57evcCuG2NvhTejMLpgyvOIFNcH4K7aGsu+NTAlUUT3RPAVldjVWmpbTexJxluIoeAvlkIor4HrpFjYUvOQJG4S6ZWYDbtmy7RVUHtsS66zrv0BGq6qAwiuM9gCMhPhWO82OINwhdW4XMqqwflt0CIuDQAsL5OH80yc97davLk2ingbIX6rMRMnzrkyJZdbY+TVJ/lMetOZc3U4KBJhBHPoz6R1XN+pCWEvpyBW9FX0Rd/ZKwgrFtTTRqwm9Xr3mNyF/UC4X/ZRBIv+fpDFWBRy55e6UB1gtcSfkJ6/0fj1eAzUdrMHSHrtOKbkftlB4UxJjz96SQ9JV4um+NWx2BOhPP1AR3MdYGfdZ0B7XtnU/lhLwZ3g7clgGUFKo3igpmltlB68tucuOIS0kHSl79rnTnBGItrfrcBzrRr2wpVNiu62BaJSIopMxbVt9NqpJ29K5+288cSdO5j7RQZ7ChtR26rdYou2dPnvyLH/x6mJ5ZmukG9pQnZc7aDYMLa5z3tycQdq5cj3Y0yWZu7LnV9wfvCl+RPlo6xjIEZKJ8+dXQC3Db7KBjHYjLxaLN6+Xr/MXi3dnKWkH353l785ev3r5J3YGHc30XjGy5VPvoewI/JCX/LSLbn/EPiIArdhbRTSc80auvr3snLSxTxc5U0oqzxDKPWrMibz6wAqoMY7Lw/YwPuVOKwbDeKvhildA917JOEGFPYdzDURrqICLkV2fkotPBWvwOSYhAMf2EseLnkoh3KPNBQ6Mkr6W6ziyK/HOEayvIir0R6bw7YV2hu27BxYnPbE3ZZ+3S1bXOg5vNG2u/hdvZVn2hYxrd87alIVT7+5CDklKMKZzOJYG+3IK0aKVwft7J3DijPVuUs4s/0gVT79d9dyJQEqZ/3qxHB+bcfeKuWXrMZyX6KGHHd3V8rhQxI9OT5GH7FpPGeO26Vj2htHabO4h2jbzXrgPQucyTxjfn36XYuG9d7PmxT8+fez2DVwVZsPFiZqd9tEaPiYc+/BKlkh69lWBiUKWbHzPcadXlDmcvEZC3xw7BXctAz+VgCWCw2LgCDxY3jb2So8qHjY15eJHAsmh4RSdn2an2eMfSbGhCjjsfGeqBz9E9xX8kok1BMQ+4sU1dPhoS5JMbO926ynrPlZwp8g+KihlTsbQu3Cuc2i0NG27fyhTW2p8x/81VespRhrWQrgYzpxC+4h7HkpTHEXudCVpOB4OYfci4E5WDD0k3OvOdY+ccwDCbvDVt6QMeqHzpYJqmtl20xva3mnsQ/C/UEsDBBQAAAAIAAAAIQCUbn7UUwEAAOsCAAAiAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9wcm9ncmVzcy5weX1SPWvDMBDd9SuunmxwTKYOhgRKyNAlZOhSQjCKckpEZMlICh1K/3vPlh3bpe0tOt/Hu/d8x5h0toaqkvdwd1hVoOrGugDcGBt4UNZ4xvpYUDXGemG1RtFlC34SQ9OGa81PGlmsKrS9DClyH0HbDNGdDe8YGNu/vL1ud5strOB5uSyWjExo7j3snb049L6kCJCdURJbZVSoqtSjljkIbcWtfAw/HI45SG15OBJcy7moLYmxRokMFmsaarDswFprMYqqw6Dy7v2Rc8i9NXn/5ZURSJVJkkPHdGBV8zN2jCZDfkXqmse+D66C76XEghJ8cFMUNgIpCaRlhjdqGScNLCfq0mwK0lN5Wv0DRTtLE2WkJamJo5Urc2ndlnF0Y9cqPtlfaqMznT6jBYsZ6TUM1zBn47jy2F9MKpNwReg5wb0584C0gRt6+j3QDEcDn3H2V5Kxb1BLAwQUAAAACAAAACEATHjDVQ4CAAD7AwAAIAAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvdm9sdW1lLnB5dVPBbtswDL3rKzid7C4NknQY0AxpMAxdDkU3YAsGDIZhqDGdCHGsVJKbdob/fRIlNz1sPjjvMRT5+CgzVml1gKKoWttqLAqQh6PSFkTTKCusVI1hLMY0spA+3rcPWIijHLLvHB/R+1ZrpWNWrbZDgoOvQXUcot+U/Y2WseLr5y/r7z9+wgI6zucwHQHf+9/JxcWVw/cRf3R4FfG1w+uIpzNH7qRjM0cm/kQkM09WkVx5so7kw6RnjJVYATa10FtM/FDzOMqmFvIwB2P1CE6isVgSSeHyxqlucM7oAffICpxVQxaF/KPRGdoQFWaPpZvNNxhT5YTeacbNETc8z7hGo1q9QRPIY4vGEjZWabFFng+9jPyDCVVM4WYRaOid/rO51S/nOCkY5iUNw3gp5eDzBo/2vEgnHdCDN6WFNBg3l1S8oyo9lAoN+bDV6gS06o5U9mAVdKFJ/ynkSWsgDuadNgZ24glB1LU6/VJ1e8Db56NojLt9S0g6UtCnPA11vf8kx12qhMumUtzt9YnOeRTsrrx6oEk1vP5Jahdx8gd0Sbig/JETf1oMXoSLQd4+ti4m7ct5/1WthJ2H5R+E3ezcajWOq7auiSaaJ9nk8nqcv0+TbH+/WudLuUxd96FW+vbi0Jn/+mt3SDqgGw6/0z3I4HXblKidkarkoWTYe1CYUOFsmqdwAcMXloXgLM/ZX1BLAwQUAAAACAAAACEAq0qR7yUCAAA5BQAAHwAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvd29ya3MucHmNVE1r3DAQvftXTH0oNvVu0h5NnUsTSglNIGmaQwhGscdesV5pkWT6Efa/dyRLjtVuoDoYS/P05vMpSWh1Su6grrvRjArrGvhuL5UBJoQ0zHAptMest+MT1mzPA+STFN3AG1PAJVmm74VSUnn8IPsApV9/uEOjeKOD4eu0TZLzL58vbr9BBamWetWQW6PGxugT1qMwq5b3qE2aJPfXN5e3r8J+SLXVhLq5vrs6t7APNsVmYFrDvbWVSVhAq8WOUueCm7rONA5dAXvZlkCkBUwuw2Y0HHUJlMRvFBrNAx0/5rA6gyspsHR0dlmWdU0shf+daOad4wk7JUfRagrT4QMyYE5fgnRAH6GvYBlqV4BtTOnKvwhojoh3QK2MogGp4gjOYKrYSx52KaSZEH+lNsd8apl9MOuO8YGLPsvhbZSp9RQwO64N26IgEA4aY7538H4ZcWT7+D/RGfUrtnsKtHOW2RLlsxl/Nrg3kMUT7GY3P0oy57yYG888NeVoCwJJZ6/TbQuyAmAtMyzrUuq6PnmeJ+aQ5ssSuFvrHk2WLsSYFvB8yN2xk0IOb6qot3H8zqW/jsdcFpOfh1ShlqNq8DsqTY7SR3LkPJQR/SGP+EnYWcpFJ4kodRq0P2bDNTSyRXCChA0qpHN7Ui3J8tdmy+vXDkWS2GpvmPYFxzZblKMk1TROjAXMinyScvACmIZk+ZotS1dV/1imdyi3c+ufJCseHlEkfwBQSwECFAMUAAAACAAAACEAneU6dwgAAAALAAAAEQAAAAAAAAAAAAAAJIEAAAAAYWdlbnQvX19pbml0X18ucHlQSwECFAMUAAAACAAAACEA1rSxaCoGAAC6EAAAEQAAAAAAAAAAAAAAJIE3AAAAYWdlbnQvX19tYWluX18ucHlQSwECFAMUAAAACAAAACEAollvyHQBAAD7AgAAFAAAAAAAAAAAAAAAJIGQBgAAYWdlbnQvY2VydGlmaWNhdGUucHlQSwECFAMUAAAACAAAACEA2JK3aOAEAAAwDQAAFgAAAAAAAAAAAAAAJIE2CAAAYWdlbnQvY29uZmlndXJhdGlvbi5weVBLAQIUAxQAAAAIAAAAIQCAHHRsjgYAABsXAAAPAAAAAAAAAAAAAAAkgUoNAABhZ2VudC9kZWNpZGUucHlQSwECFAMUAAAACAAAACEAEr5QAp0FAAAhEAAAEQAAAAAAAAAAAAAAJIEFFAAAYWdlbnQvZGVjbGFyZWQucHlQSwECFAMUAAAACAAAACEAcbUj/UsGAAC1DwAAEQAAAAAAAAAAAAAAJIHRGQAAYWdlbnQvZGVmYXVsdHMucHlQSwECFAMUAAAACAAAACEAclB1EbkBAACJAwAADwAAAAAAAAAAAAAAJIFLIAAAYWdlbnQvZXZlbnRzLnB5UEsBAhQDFAAAAAgAAAAhALJEBg2UAQAA+wMAAA0AAAAAAAAAAAAAACSBMSIAAGFnZW50L2dhdGUucHlQSwECFAMUAAAACAAAACEAB/PZmy8CAAC2BQAADQAAAAAAAAAAAAAAJIHwIwAAYWdlbnQvaG9sZC5weVBLAQIUAxQAAAAIAAAAIQDGFzdMZwgAAIgYAAAPAAAAAAAAAAAAAAAkgUomAABhZ2VudC9sYWJlbHMucHlQSwECFAMUAAAACAAAACEAl+SPMCwMAACDKQAADwAAAAAAAAAAAAAAJIHeLgAAYWdlbnQvbWVtYmVyLnB5UEsBAhQDFAAAAAgAAAAhAGnsYS6+AwAAbQoAAA0AAAAAAAAAAAAAACSBNzsAAGFnZW50L3BhZ2UucHlQSwECFAMUAAAACAAAACEALAE0VBgDAABfBwAAEgAAAAAAAAAAAAAAJIEgPwAAYWdlbnQvcXVlc3Rpb25zLnB5UEsBAhQDFAAAAAgAAAAhAKEEUxXYBwAARRoAAA0AAAAAAAAAAAAAACSBaEIAAGFnZW50L3Jlc3AucHlQSwECFAMUAAAACAAAACEA+HO0qJ8FAABaDwAAEAAAAAAAAAAAAAAAJIFrSgAAYWdlbnQvcm9sbGluZy5weVBLAQIUAxQAAAAIAAAAIQAoypMDFgcAADgVAAARAAAAAAAAAAAAAAAkgThQAABhZ2VudC9zZXR0aW5ncy5weVBLAQIUAxQAAAAIAAAAIQDsew6/FQUAAGEOAAANAAAAAAAAAAAAAAAkgX1XAABhZ2VudC92aWV3LnB5UEsBAhQDFAAAAAgAAAAhAAC+fWgIAAAACQAAACIAAAAAAAAAAAAAACSBvVwAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvX19pbml0X18ucHlQSwECFAMUAAAACAAAACEAAo6JChgKAADnHQAAKgAAAAAAAAAAAAAAJIEFXQAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9jZXJ0aWZpY2F0ZV9wYXRoLnB5UEsBAhQDFAAAAAgAAAAhAOtIVxbABwAAkhYAACYAAAAAAAAAAAAAACSBZWcAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvY2VydGlmaWNhdGVzLnB5UEsBAhQDFAAAAAgAAAAhAN62XlkMAwAAqQYAAB8AAAAAAAAAAAAAACSBaW8AAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvZmlsZXMucHlQSwECFAMUAAAACAAAACEA0EH10tMDAAAvCQAAIwAAAAAAAAAAAAAAJIGycgAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9odHRwX2NhbGwucHlQSwECFAMUAAAACAAAACEAUyFRjdcJAAAAHgAAIgAAAAAAAAAAAAAAJIHGdgAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9rdWJlX2FwaS5weVBLAQIUAxQAAAAIAAAAIQDInRI6swIAAFcFAAAdAAAAAAAAAAAAAAAkgd2AAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2xvZy5weVBLAQIUAxQAAAAIAAAAIQD7KFWQJQMAAFwIAAAeAAAAAAAAAAAAAAAkgcuDAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2xvb3AucHlQSwECFAMUAAAACAAAACEAfTdnNBEIAADrFgAAIQAAAAAAAAAAAAAAJIEshwAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9tZXRyaWNzLnB5UEsBAhQDFAAAAAgAAAAhAJRuftRTAQAA6wIAACIAAAAAAAAAAAAAACSBfI8AAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvcHJvZ3Jlc3MucHlQSwECFAMUAAAACAAAACEATHjDVQ4CAAD7AwAAIAAAAAAAAAAAAAAAJIEPkQAAc29zX2NvbnN0cnVjdHMvcnVudGltZS92b2x1bWUucHlQSwECFAMUAAAACAAAACEAq0qR7yUCAAA5BQAAHwAAAAAAAAAAAAAAJIFbkwAAc29zX2NvbnN0cnVjdHMvcnVudGltZS93b3Jrcy5weVBLBQYAAAAAHgAeABUIAAC9lQAAAAA=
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
        sos-constructs/agent-digest: sha256:56fae26c1b2ba8621434369c5eabfb467e732a37d230a4fa26dc08ddde2ed249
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
              value: sha256:56fae26c1b2ba8621434369c5eabfb467e732a37d230a4fa26dc08ddde2ed249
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
              value: sha256:56fae26c1b2ba8621434369c5eabfb467e732a37d230a4fa26dc08ddde2ed249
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
            name: redis-agent-56fae26c1b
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
    sos-constructs/agent-digest: sha256:56fae26c1b2ba8621434369c5eabfb467e732a37d230a4fa26dc08ddde2ed249
    sos-constructs/version: 0.1.0
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis-pubsub
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-pubsub-agent-56fae26c1b
  namespace: sos-app
immutable: true
binaryData:
  agent.zip: UEsDBBQAAAAIAAAAIQCd5Tp3CAAAAAsAAAARAAAAYWdlbnQvX19pbml0X18ucHkrSCwu5oIAAFBLAwQUAAAACAAAACEA1rSxaCoGAAC6EAAAEQAAAGFnZW50L19fbWFpbl9fLnB5pVdbb9s2FH7Xr+D0RHeqlrRvwjTAqJXAmGMHtrs8GIGgSJQjWCYNio6btf3vO4cXSY6drFvzEpPnwnM/nzyvlGJL0rTcq71kaUqq7U5IRTLOhcpUJXjjefZONO5XU615Vren55agHiXLioqv24tqy8wb5Z7nSoi6cU/sMqkq0KKpu0w91tWDo93C0TOURjRpDmYouc9VE8o9R51hzkC6rPJMsVZjWclGpT3Kmxo2+weWZrvKSVc83YniTZFarB33n1wceCKlkAGB638REzsnN54uk/lfw0lA5nvOGUhvGNu9Kb5lSlZ56+WNOQYQpDULSMPk09uOPol6v2VOnPE6k+u3JQ5Cbtr37vBgk9EPu6PPGWcHl8ewYDnoZ4Wjjuw5IFeiLphEu12Uwzp7YF1BTPTJkrZs+8CkI80O3N7vwOm2SAunSLKmjfCk4gxeyZqNI4q6hpJs7TVHS2yYUnBqjRhOF3fJfJF2eVpYjoDcZSp/xJSVAiKo0ow3B/DI8xbL4XS0WI4nExKTyw8X4YXnXQ3nyV0ymaSL5NMMqED5iPfe6PNynOARDPibcTCAfvWNu35AfBMT//sAWL2ClWSbVZxCyiCHXDURqatGrSBj9wPy/g+oWhV5HoG/qiQtF4HuBRKhKx8szjf+fUBWPqTXB6mMFx3nKrq8J7/EQK14Kfz7SOvCv50E3dTfNxDxiOye1aPgH8n7LYEzV0Tr/QYqv6EgWYGby/Fseg8+lFXNYpgKYaMg43LQqpQMpgwnH/QFNBsEAYqBiiZk/KmSgq/829konQ5vErT43P3idvjpLHF8C75pxaUpNFBuS462BkCtl9U6xvFy9OpitkghS1fj63Q0noOioBOB4gV/YVI1r8jNk1EyXY6Hk8WJsG2o84LzzyB1k5wIFZnKzkuMhsvhqYG9SfiKhcl8Ob4afxouE2ciVst5GpZNp4BALTIyFZyZBwenpRZj8dgqi16mWt9Tm5HXhHVdRv2gUSiOwCUywCI/cWp4DUFPb2fzJbhzUmIX+gJGNFQBDI8jfYbZlPc7GBMU2Nq5Fep5KvWd+Rk2It8wNQgI9cfTqxkU+LuufS4jeN1obJ82fXvkeuRq8UXTKvncOQ6RseyhqpvuXhf1y91Ge6yd+27cHoecfcnZrr+zYDoShj+6R2CJUV/f4RQy+YTtoiTVl6chvjzntM1dhH3dBjzqZj/O2Aj913HAurKBOJ+qwExzal/HlQ1cZlMjY8izLYz+LIdFiI0m9iqGKTswOtEgk8MU1wbd6UmGa7P3uvMKDNBcOJOQ2fc7j2HRYEEELVNHwlOosg2jHU0T3daO3cKmPVOMfKMAF8QdaAqTJ6gpaokaY4XmH7Wnxfga1tINQI5s+1BkJOV73BsBSUsJkYi0StxpLmL6Tbp1kAHDj0nNaoA+pWIy7laXEeiMWepfVCFaUDGilAAbt4lpt61axdguAHM20CWbg+b66h+ySvmRJj1COnFJq+8BjDe2FTxeyj0bwIYAFEj/w9MMQ9T0nzahMO8YaogrkvHjvj6Y5W0bG8YyZ7VrbbD6YvCzllk00DfNQlx6jBd0tLrKDk4wx/8xpY2y9vNnfbEgpOeKAWemC1zEsR1NTQ1c8l99FhKyw2ZYtZ1j8C/1HQLzO6hFXwQIKueZ53EXnzNKTEb9FqWhjh8StfAQJC0yPHXyh/QYmO13khZpUxOm0se9/v6rm1rffdM13eJRQuJosKrvvbdWgg5nWAF6hAhfBK0RvQWBDhlobhzq6Wnz2sfzZ5w0qTNfA7H5EGinbh+BhVBAtLeVR+PrZLHEPeKDVgN4jS69ZTTSBKIGkvhDFwor4GcuChb/mGJr3COATQ139ejDmUNb+7t4bQUgMYaA04WhqNYwj2g3yaFJdVgRAOnwHi9gvIJPiT0vunFqtXY6XFgNX3evQ/hSWleWZkkbxlJRln3UYewc2L3acpjrSH8hv9yhCDZrXCj6q1FAUASvcjogv5KXXyO92J1w/24VQTyofY/8Bh8mLHvCPhmE7AvMV+hM/SWBoT/iKlWPpZcC/U5Tw5ihF+ElOgbFnaZYS2mKQNBPU/zWSVPfCOEXBOhRVH8B4Qna6ckgLu8fUEsDBBQAAAAIAAAAIQCiWW/IdAEAAPsCAAAUAAAAYWdlbnQvY2VydGlmaWNhdGUucHltUctqwzAQvOsrRE42uPoAQ3spPgRKEuw0lxCELK9bEVkKkhxTSv+9kh+x02YveuxoZmeEUG10gymtW9caoBSL5qKNw0wp7ZgTWlk0YLiWEnh/Q1jJJ+Ark5KVEkaU1ZZyD3Gm5c4S0yonGiAcjBO14MyBnV6u1buFBO8k42ATvJd2569HHlIBl8xANaF323yf4CLb7Neb7I2G44hsoCnBTLhtpxAqsvyQ5QV+xt+rA5Nn+Fqlk0AUnsYJXhXgZ1MgF607+vgHIeSHsBbnoKBjMkV9YV8V1D41oYSjNLIg6wTrTqVBPsGX3lJ6s2Y/dZfekjoea6mZS3C/nBK80QpOMX566Xdpzx8q0BKqA+OwFYq2IbLhFFi9w77fZxkNuvEguJyTe+lxzoXO5GXWGgSIY2eI4j+9wBndwRafSkr4EMreD3oHAFXZmVLUsztyFdCRsLFgrv4nmaoedTttqjmcf0P7MCuoovHr48fOuG58SEJ5d79QSwMEFAAAAAgAAAAhANiSt2jgBAAAMA0AABYAAABhZ2VudC9jb25maWd1cmF0aW9uLnB5pVZtT+M4EP6eX2FZOpGUNMBJp5MqcRKCIlW7Cwj6ZVWqyCQO9eLEOdtZQBz//WYcJ01LgXvJlyTjeZ9nZhwEhVYlSdOisY3maUpEWSttCasqZZkVqjJB4GkrZlZS3HW/mrfCmZKSZ441YXdZp2FmuWZ3ksfkG6trUd233DWzqKTjuoLfoD0xyqQZKLG6yaxJdFNZUfIk49qKQmTM8hSFO8nTk5icTq/ns/PZ6cl8GpMv0+//VJHpzUuWceMdSHKeSaZ53p9eXs9jcjO9mM8upl/T9vfMM8XkXMmcaxOTK5V7DT8Ff+ykv/HyjusguLk8/TKdk2NCjcoeuKXB1fXs8no2/w60o8PDILiefr08OUtvpqeXF2c3QP0taJ+cF8Rw/ZPrsFb5BA3FpPNyMnClaF2ZrH1qKROX4JiMHEGqR2CBvMRQBmMelc79r+Ysh6M7pSSYn+uGR2T8B55NvCsBgUdzQElFUsufbOgo+Cz6L3xGqRTG8sqEbb5aR3oXEytNFG9IhDQXmq45cmbZG5Zai5Lp5wbSAaxU81piKQF19D1e1tgVXYf6hs3rGCPWmyrjY1Eju8oTlueaG/RzM7Rw0UupgvY5jR1SonigE1xQWthnYDqMlkQUHS/h0nCyWG55M+qqmhhuLXSLSYTlpQnf57NM2/QT7nDhbLvyesshhXbkVa4qid7RStFo6M1y/dnbwqz3yqMemNBXFZf/H5q+XhPfMghHl0UQ6qbIAqC4jAmvVbaaEFHZLQhvwRX9rFjJAcxYTwHDgEnp4PIfgLw1Af4tordhFNIudZj/8lnk8PbDNTErdhQW9AXdxghMDRPq9aD/f6UJrzKVcygHgbrkhdKGZw2C7ficQYmjZMWfcnHPjQ2jN44NTX8E/Peluu8xFuCj/tqIUlXCKswJBtGXvDMY+1n7Z6N0U4Y98FzhwEPzSSDQ6WM/Glr96+PPBX0c3rHd0YzCDUFVI5Q6mZ9M4sCESvQHjgQ4JYO+bqW7Tv3QL1hfhbgfO7j3rrm/j8UareG3l3Nvsk+OPo6GPlTqsRr7ruvtbdSmDc+TMLCuRz8ZHY/MZiuu050jxJe7r7LrbNfK8J5s7JyehxwckF8xJq+j71Jcun40bE4Y6M+J3/TkL3Khqna5odzCNjUMF3X3A24wMUmSZLmcOLMwNUGOCOMEJn1gaAXUvScMAwcmLDK5jtI2WjpRnL1bSpB1e3G1codvigyujIdKd53j/WZcCMmpCznBz3BwQ4p2Sj3w5zdCcJPazQyLbbeVk938rr0yKQBqpts1u/iG2xzYnrmh7+lTwCwVy8dQaLgZMcTv5v1pCMghghYjl/bYXRCUhZrxfFzCJO09g5OmEk/+mtbBiByQ9gq3xVBzXaLo74eHsEE7NLqNIqGxhstrB1Dc8Ma16G/HC3cPwy23XmXofMly3GILSmjyQ4kqRMYQGxTcGYUptBDEESKxHUNto/bzx30Y2PCO3Db2qCXisfN0I030tuosjdA4WikoOkte3AIiL7qR3LzSgUZHQX0uqH7EgdV9p7DLjvfW2d/e277rNE+KRsoS50ao6eL2MZn8crBPxst96ucqXhCSk5vT2Sxa95R33zG0LWcyVsNl/rilJQgymAEhvb3Fst3CQ6Oeukf3YrIHpL1omI1ij754Ra90L/gbUEsDBBQAAAAIAAAAIQCAHHRsjgYAABsXAAAPAAAAYWdlbnQvZGVjaWRlLnB5nVjbbts4EH3XV7B5kgrVTVvsixEHmzYuWqCbFLW3xSIwBMaiayEyaYhU0uxi/31neJFIUc5l8xKLHA7P3M6MlCSbRuxIUWxa1TasKEi124tGEcq5UFRVgsvEyKxFXbO1XpnQ67UT/KxYQ5VojFBJFV3XVEomnUC3ZCTU/b7iP93mnxz02QsmtxW7cxt/sN01a3KyYM0t/v8Oe0nycf5jvliSGXmXJIvl2V+LYjH/cHlxvoClt5PjJEk+nV2cF5ff59+8nTe/4db8y/zD8vPlhX/kGDfO3i/mF0tv+Z1e/nT55dxb1DrOvn69/HyxnJ+j1uNjvDD5vTMwBTP+Zny2bFqWJXqJLBRtlDFiCsIE/jbgSHEnp0SqBvQcHT1VCVcVZ7VTs2+qHW3up9ZVT1Ai9r0OrQGD8tixjxptdClgf/Toe7YWOzbHrKHXNXvGpV8YLZ8h/ony8tLzsNo2ov25fbJrzuTNN7avqzWVz7j1vBH7/3FsSW/Yj6ZSTD7PIbfMmbcFc1lZCLSYXAtRw/rZWkEu6XK68nIuD3MnD7Igt8HNh5HKdQDyzq+576E8MDz37MkNzBXAKdmG0LWSKdb0VFdvRl6ddmxxBXhXU2OOuOO5S6ycSI0bbMGTE72nf3UCbn1iJLWKamOWa7hfs4skQF/kQnCbdfh3X7G6JIbvUJBpcHlwMgvUUXkjgQlLh+4hvZ7TUys+oWXZMCmNUlZHaotKFnS/FxVXrPTRoET20A0dTusu1IbIzCNaU0bIEfXBa+3BpuXRvZgLT7/QLlS8kPd8PZRjIRn0lwwycPQ+Z4v/+8UM86czq4G0pOuBVV12RaaZ/B+PV3i3xb+nrXSF26vxqiN94HDkpMYeKmRVQ012VqxbVYjNRhsRYfarb/Q2nUFbFPXSVe+kUcRE44mfkqDnwR6CaXlZyX3rUiWLAPUEYOH4hSYt15izlhniBDQUAQHDHNfdRdMFkptliYbBgMKNAJlZemgga5pyYhY72zm7Y1JN2F6st0NRvejB8F3t8VR8Ma6khnvUljUy61Kb8vt0pxuNpST0nF24gzuh4btnUnHi6/CABJnbucMMDt0UNOj5PtTENocuF0yE+2DtIAxAq1ceMuuiEXzmUaI23xI02T/vqnDW07UrolV3sXVgHJpTsqO/0ivLv2WBGZOTlwh0lQVBNwbZwQlrflCxUew9YANRz+WDzI7D73yKtkrw3T/Wdk53bPpYiMdd+G8ydMldpTjTA/PJzNw0uWH3UEvaKFrX6WOu7jJRC5aivVZSI9LQAI/RekvrFmu0y7qgNg83aW/uy43K2aGWjLsuCwedZzrIh6DROiQFNr4Dfc9idVTe99QuM72UPomLvs+RiDVcimBch4ThN50gEHEWxsD7WSvtvN6PHn2VrwWHUiWbWlB1KAQ1VVi/VhjJeviqE7i0n5B6w0dyqMdsh+aeIg7z1pAWhn0mZENvtycF0KANgitw003s3X4wfoC/vJl39pHWkmWdaD9Yoc281YBPiH1XhAt6lwXvjGOXuYk3tYCujldepjnEQwe74Qo7pvFQYbhqvIPHFplR3yZIrGG8MXXRDILbkYJzihNj4DR82fT4B8kliFUwtoU7jnx7Rn1SfngpaEVfhHid2VtRl/IRHh6a9GIsj61tOkn0IlY1chZnv1SaHs7tmLCdK129hM0ly3XUuxHM3vMAJgxzNFOYY5rC8ZfvMX/BD8BoA4j768mMBL3VudqOXjIgoZfA7RTnsSk4RMGoAa6opAL6Mu+YozQFc5oNTx8kzAD2MIvEno4HJ1opO0N41a25ArSYO0QzMnvpGfqGg6cKWthIhSLZAJJWlqE2GMJT+4S9WLuDvH5N3kaRdHXUcpwLYhRjN/TjmaGjE5JG36RgW+vUxTr4MIUE5AF0+LTocTYGUS9hxBvKbyzCYHZU7b5mVzreNsYKpkx4XvXq1mJfsTInW3hPwW8UYO+ANGB+lgxUhKtOPovDrCGnx3kQbNOPJYxD2/QIDx5l2dCmCIttH32yhjpz8sqNbK35EmSUYWfXnDCepCa9etiPzQWee7OrNyuTttdQiHADjrhaX05grJuhaNaF2cLvAGnHuCfoPS5ltK6H2M7mI7IQ6kM8eAbRaIQjiXMwp+1TpdDN6AuyE9J8xyViYxZsAastVWjJUZi4R1w4b+JiriGAPiAi6KFSGfHA6MGRI9cMh5UcvhF5TSJ+XejecNOR5maX7Iv3CRlWYpb8B1BLAwQUAAAACAAAACEAEr5QAp0FAAAhEAAAEQAAAGFnZW50L2RlY2xhcmVkLnB5rVdtb9s2EP6uX0FoQCHFilp0WIcZ6JAgbbcCWRI0+WZ4hCxRMRtaFEiqSZZ6v33HV701SQvMH2zzePfcK+/IKKoF3yGM6051gmCM6K7lQqGiabgqFOWNjCJH2xZyy+jGLyUpBVEyLCWzYCVnjJRGNC82pUf8q2hb2lxbnqpQRckKKYn0+4FkOequKRXnLOyXRbklFW4Fb4lQ95arLZQ2yfNcwNJuqHutzNOPm/vI0iWXuATLlOhKJXPRNYruSF4CJK1pWSiCNaYXPDn+XrFg5wUrSiKfFKsp6/lrzioicEWviVQZEqSoMAS2IsBbMEf4LHmToVtBwb7bLWfEuZMLIluP9I5zEUUX55+uMnT5/uzq49n7U6yX6C168/Ovv2Xotf6Jjv+ATaDFxTUoiaMIe+5LTcVYat0NYXrr/OrP95/wyZ/HZ34fxflnTpukjl889JKrZasdX+9Xfz8wohQR+/VBDN4JZDYyZKmINog03Y4ICFrSy6dpBJ+jUAUJ+PcPad5eiY6kkSGhC14tgQnBpyl2ZIkgsGElW9DSk4qqgthISzCUo1A6elWRGkyRqmDMlHkiCatTdPi7FlhaCf2BEu9Eg/RurtXkoi0g6UYkPozT1av1s3Z/MCmW2vbI2Q9VUdPrpa1YQwgplwOqq5gBRSsaig0q0JLRV3TGGwKZ0j+Pua6Y7D22JesE574bOFrbGIxLXtpNwiRxKMmMK7OCzhX0EsWgPE6jYIst/WcSMDomTomJoYMfxC9DB8lqZsb62y4Y01drU342W+8I/ALass+WthJj2lCFsdGdOXsg5i65xnIbP2955YHAw1KtwK1Md6I1pCYc6sThBGdiEKAy13sQIw9l7Dbl2pQ60bRRgOIVrOKwFa/HMqzYEF1RrvtaI+BrPRK3XFNZqBhJpYKoLtEGWvFIpN+civnu8ZzS0GVm8gro1/J5ecs3k1dwQPF3o4y4AWsKxgW0SdNGBnL5NVFJ7DZjyNo0VyWj4J4EEZgnUt5yUck+18NaHYTUMeIbch+vZ8lviPghOEFaposcOhV+EhrzGre8GoI7UlDhDu9UEA4ySHkmWLl2M53V4QxBlStyNzzrkuWXl6cnlj5vQf7MGlWu3fQnbNKkAt2pAdvG+IleXnw6vzo/OT/FV6eX+OT0I0ygdCqZg/3lDd5yqXTTB6APEN2ZgpxxOMdfiKD1PWbcBtu1QG2xmfTJyXGaTtuZAxi0lwqmt+stw9mVIT3bzYnPUCeJMFQTOz3v+1hQiSUvb4j22gHYoyBvqdom8ct4ZoQGSBxvhl5Z/Awlw6rI0lQnoUc3DXMsqS30wn2xuv8+54OGD4wQs284O3DrmwPYBinotVcdc50ZoN8WCrL3P8CP7lBwxgG86Jgaji7t82CQ9n1e95m5lodR5QbAJapjDrtuuvkZaltIukf/HqAXB2hxBHcVdHhUVDu4Qx223YZRuUXJwv97mFzW9mmcjRUOWsIjSk3mQOWilfdNiRZaQo8mIEB/BLwxYOjhT6Np63fgKUULckdKC4YWtKk5qIDrLApOLGS3kaWgG2KVg7kctEtWfCH6T11QxqF60MJOzK+CmGtxPDYMtk34vkJnNyfYr28oBNEv2gISGFZd49Zaf2tZJxE0tTbzNTmYV709Pek4ewO0/axg8Y8W0+P187RBwRqwITK9ZzpT7E0yQzAt+oOjupYRa1Ce596gVpAvlHdmDsQPILA/9CSbEmdtMnnYOE1GR2pubI8xeLjU3OAcGa6RgZ6TO6q9TkeXuZFj43lm3ZvcNXWrDsNM31K9rHUDVMOL2HAFfX3zHbzMEs2S+ddxrvgNafCW3CVuCPj7rAYyLpvBFCz2KQwpWU4D39s9gBu8yn56cA/1XG6L17+8CVA5aUpeETAkB3vcTTrdu0eaY9Lvs6A7jf4DUEsDBBQAAAAIAAAAIQBxtSP9SwYAALUPAAARAAAAYWdlbnQvZGVmYXVsdHMucHmFV8tu3DYU3esrCK8SIDQ0T48DdFEg7SpAF21XbWFwKGrEmBIVPmzLQf6951KP0XhmEsQINPcekfdx7kNZVjpbs4eHMobo1MMD03VrXWCiaWwQQdvGZ9nDX398/sR+YTc3N/9mQhrexr2Pe16oUkQTmFNeBVnhHWU8AYw98Fq8cKMatljuIAr6SRHeiQOXnTSK9Gy5uazSeO2iJnq2yfM3Kn1orFN83wXl2SJf7zZ32zMQmeOlaHiplSkIdwYJFRyprCm4sc/KAXIVENs2ASaEemk1bFBlSdEbje/fY40dfjtVCV/p5sA6hUDZEjeJggcXGymCKiaxU89OB8VlG4324USmG+lUrZogDC9918jpraBr5YOoW64asTc4j26GInrFXbHnrVOihqJ/Az40RX+Cgm2dVzITMVg+vw254F6/Kra9W+S73XZ9DkEoJJlzUH1EnoQ2Yq+NDh1/tY3K9gcvno7O7HVTcG8j3uKiKBwE9qiMvsPJremO4aac55k0GrdwG0MbA9/HslSOG13rADddLQzL0z9vcBlbbnfr1Wa92U6Gs23OeuKy1WqzWa9XS7ZbQZPvoBqP/xoRidPTF/nd6m692C3XAEUfoBCg+PNQBr4SruDPlWp4YZ+bFNtTHKJe+BkCWXkLaI2WAsE+uFR0p4egFkEQMDx6nqozP9cN5uv2af0j5faq8icHB3P97sr60IhaXdDEGiXX2EJd1uv2XHbtlgsW7I2Qj0QbHoLpk9grpG1KfeCJdnsU3ZO2jhHTJ4TRzSP3KACkesjz8XUYHam6QGSLykiFBd6NPBxAY7L4XjinqR9MOvJ4emtx8hpqENRyqkCRFq3VFNuuVWwWipEOjZ1MmHNmVD8JowsqshLdxaZ+dYR8jdSPymgMgoEDqDrnpPLGhpkLJx17bm7CoakEP28q0taIUUFvqRclYzrDp7aJshX9GfkcZoQ7qKGw56PhAgQliIxeAfUnJOh0Ver4p6D+jJ/AyOCZ/Sc3OjTqFJXR6xS8JK1VLSslH09Uxb7UJrGcFbFub9Fus4JINMzFMWvpplkk1UsAD8AGMEJ75Kpugem7J+mrdCNZBpq3It0awDYMwsXyghakiGjW66zSBc1LuF+IIDjNefInGVuBFb4VzqcxPEzOFWWseiUaDRP1WbgGw8pn/VLAa7CabEK7pt4saIxmX1RNTUzy/WGQpisM5lkjkWvbaJBz1szzSRccLB6n4Vsh5lxpx9mC0NLkZ/f3+Lu9B/i1K51SnB64etJy6ppvVGkuX1AgMFTZhTIXlH3YrqtKFEfVK8sIoBRdqnaEgwREm2NNpv5EeUUAPMBtqNggPclcmrJ8mSGWAquOtIZCkqXDaL4FZtRByC5JjqP+TGcwzA3SFLRUGd3QqGdqiI1KQfIU036dIutGAHXXKyDC9FPAD3UNAYrAuo7NnvmImcvG1HAkV0ji9GKu9vAgpTajPWMoEd/HBYsTYedyLB5p5cAV6I2zBYbbZlxHiKDkfNnxR9WB5RgdiAgMyyxKwEtitii+EO5E0JcOzGfLPGc7uJlaNRZbNHj6P62QlKTFFiowPuiARAUFH5Ap9i39/s6+UUox62m3wa+BaVQ83+m9VhyGLuAcCmMaT33REQJuprKM5jE1pM1qu7vL71HvtMSBlzz5XKaqgBskTaPu8mpIaljg6c7UuJhHB5GBFCMvx+pxRS04LWj90zBvKQEIAmYtdc0UgmHNPlXRFF7R7p2k6GfU5niQbRqIRqSONuoeDdUDLcBsQBZvdEcPzsS8P25zSUWxGykzGt9SRxkHJ7itbUHsSrpxTg/eEGJcOorpepIObZFu63nYp9CPXs0wxwqZH5A6yLF5jOLEEBqyCBY166QcaDPuxfjCSo5hX6DH+RAYVWcTggbZmXIaEL6KgdZRqh2vDziYDR90b1XYA+pz3bTe5NmbZYLum3anniBpwgAYbNuHztPZw4dBimLvdKAvlH59Ok6mdX6/PVNNToJuxLBHpVosRFj9VyQZjMPTOE9CIiO9Sn2h72RAvv4wfK/X44ev4ezTb7//+vfnv/78CArL8A9s/EDF9R8+lr/RLvCR9XA0aUa/P7CHD4MI37jvsISqW8xhNA7E7d0Nu3mfoCQnQPrwvvVgSSCRf/f+/fcs+x9QSwMEFAAAAAgAAAAhAHJQdRG5AQAAiQMAAA8AAABhZ2VudC9ldmVudHMucHltUk1v2zAMvetXEDmlmG0U2M1YhxWpixUIHGDpeikKQ5apWpgsGZKSbf9+lBI7Hx1PMvn4Hv1IxqSzAzSN3IWdw6YBNYzWBeDG2MCDssYzdswNPPTTO/QOeafM+5xQAx7IhNUaRWoteCsmxhXXmrd6BpmAf4JW7VT3u3F06EkuAQp6j1PtwVqXwU9DmqKPJBnBWy+capGxl81zBXew+LS3AXNpXa5pNnQLxlbf7+u6Wm+pHFEZgUZiJ1yXe833uIgp/1sF0ecD9yF1Pd4/rTcv1Y9mW6029UPs/lzcMrZ+2j5X9Xn2NqYZE5p7D9UeTfAlSwEUHUqyVhkVmmbpUcsMuh2WJ/OK1JKB0Fb8KmeLXl/fMpDa8vBGItHZYrC0D2uUuIH8K9TWYJkkYkTmoiHm7PhMdNSZUunjChuN6giQx5UWysjDvN/ImxFd+DtPL7nSdo8uTZ+kW2t1yWY+h3Q35lx3SbALmS9w7efJHa3IcnP0xpMXyqAu077PfnRWoz3186Esz+7h5uRGDLoBoIIhMlDmdCvLSSKD6TIyuNzqFVMMJWeyu8MdfcR89PbCEvZ/LC2o8Bio/g9QSwMEFAAAAAgAAAAhALJEBg2UAQAA+wMAAA0AAABhZ2VudC9nYXRlLnB5lVJNa9wwEL37VwidbEjd+0JKoSQ9FNJCcxeKNdoIyxozGpPNv69k2WvHdKHVbTRv3nvzUVWWcBBK2YknAqWEG0YkFjoEZM0OQ6wKZtT86t3LCviVwiUTMaouAZmmjmNLU2A3QGudh7jC38gxqLdX9LBUtanEuvNEs8qK+/3z24+H56qqOq9jFN81w6man0jPgE1eXXCsVB3B2zth0Rug0+ynEZ++iCcMqUQsL4PaghH3C/iaLGE79MZRDRcXWWF//0wTNEXv60g4AvH7VT1i1wPP2rNaanoTI0hDDPmv3ut+Xrq6SapjHw+UV86UA5Osz4SKQJtaZrxsjrJSCmdX/MeCM8pGgI9Q0rd8WJ1WZjYnL4h+Z2XRyb/1kb1JF2NEuhlxaF161AaMbNp5wLFutlVG1sTLHhkufMq975b4P0O4KTsF70JfDy5GF87bgtfC3WUeOfKFymLtn/BpEHfF667JYrc0GfQAW5MfbofpfQt20z5oZIamzZQq26o3X3DpYGTxmFb4hPyIUzAPREh/ZZWy+gNQSwMEFAAAAAgAAAAhAAfz2ZsvAgAAtgUAAA0AAABhZ2VudC9ob2xkLnB5jVRNj9owEL37V4w4hYqNaKVekLpqxUbalRCgBbYHhCKTTMCtYyPbbNSqP76280FI2NX6Qjwzfm/mzQyEuJMpmUMcZ2dzVhjHwPKTVAaoENJQw6TQhFQ2c1RIUyYOjYHlWAIkknNMfHhI90mNMqWc0z3HiiZMMWEp1t7HxewhXkXTxfxhVQW8Mixq94v9JmT5Y7OK4BsEg+nsKZqvByMYeJv9YMIEbRD4BJ/H4/HQhvx8flpHgyEhm/kthMrqApabmXePwy+ELF6i59UsWq4bSOf46oRKONUaHiVPJ/YG9qSYWeWYYCaOA408G8LdPcylwIn3u+PMYcGMQK1RT8CW+ReFRrPVRu0semMIhqTzSv5GG9CoHkavKPph6fkjUbFmIkHLzyU18M9naZ+5nzLy+0nJEyrzpylNYyJFqi+Vtd9OLvgK7eiIEpFlbTpgujQj1+inJcylnSspWBJYyHbsRVKF2njSUZ1ClXZL3m5xHPEU1HKEBWWmeTzsyRUmHKmqJXKUBTXJsdvC5l1xZBxhrc6tvna5fXH+cwR+olrorfRG4HKbNIux3frKdiOQ+192gXbv1FzT7vFAhWt5R89LvpYi6FVvW3OjAyXYXc0K99BbgRtFu9EMy5nt+ZzArXF2AlgSJqr63YZP/G63pSY3x/W9Iq8X62qRcsz3qEJBc4RMKijv9t/Ck4flVTtBqshCqrSV7kHGUrw5Df0Rt8l1WvSBOho2FOmbXNcYfln/A1BLAwQUAAAACAAAACEAxhc3TGcIAACIGAAADwAAAGFnZW50L2xhYmVscy5weZ1Y3W/jNhJ/11/B6qXUVtE6BfoinIsLtrlD0N0kyOZ6OHgNgZapRBdZFEQ6Ti6X//1mhqS+rKTt5SG2h0PO92+GDIKiVTuWZcXe7FuZZazcNao1TNS1MsKUqtZB4Gha5Q/S+F+m3Em7O1dVJXPiTcQm90d8ElUlNpWM2RfRNGV957lrI59MVW48o943TSu1tutbYUReCa2l9gytbCqRO2mNMPeDzdfw0y6YZxTi6Wf1c2DpWukMhGrT7nOjk3Zfo+rJw34jM9GUnbqqLqoyNzH7FVbe3VqpTgx8dWIST9rKvNy6A5Kd3G1k65euDrWjP5by4Km/1upQg5eINWY3MlftNma/AUsQ3Fx9PmdLFraqkmFwfXPx5ezmX8B0fv354tMZrjRtuRPtcxgDEziqzEUY/PPs4vYrLoIFJ70FHw+iNDoMgn9c3pyf/YIM+7qVYgukm/NPVzdIeulOTI/2D2TJRuX3MyyWDgzaiNbMMFj6a4Aiv95eXP49ZqgufAHhPyWLmJ0miyD4cvX1Nvt0dfk3sJNsOQViEFBqsM9iIyudBvaPwd9WFpDGZV2aLONaVkXMwKspujzGnKshQ9MuJ1ertY0zfIg7WZsMI5Gysob45xUk+oS3qJQwa9CCEmCnoDpUXeYRO/mZXapapqQE/qHsJKOI2q9OuP/Zi+sYUB4crQaqDtVyGk0kiArEZrqsc5la9dh/SRU4CT8m7Jg/GO9wQs9d2mtYXPSurJR6IDeShXR8GnRbQVNg7ywd0pP8XtR3cptgqnEXYVYWtIZZn7gcAojZMnBjvyD0gyZqR6mkeKSa1tYyiLn0yRLNSs1hS8v7NdM+96EZWt224GU+ihCPolnWoYP8mnzKZWPYOX0A8jGhmWxb1Y6lDVXT0vD3BfwAST5iALehh0qIMlQNRJqTjLgDq4ip9uiYn9m4dsYq4V8rSt0nSCsB+2u2SBang1oauihmiJYpVcxMyr+VDo3aotde4HMV7qQRiO3hehXWYifDdYoMrAAL8LOsSUgC3zO1+TeI1nwL9nD0IWBqJVpwYkWFH0WvA+0RLkEM7fZSXGTt4jhVHmqrL8EuN/umknwnGp7tHABnytzLVnNUn1AEdUpQ5yiKYBkBk7uTY4a8cnnb7mUvhtB96fsW9/kcO2WXnRrJVMFdSQWMoldDyeuhAzvujQTvyXhc4v2PmI5bhdZp4Tq5gxTEhgLoHEZBX8+QZ7ZrJfeq2mqOykajAr0rH6XODmK2mox4kBzdH7OhmTGZ0dsmK5BDdY0natk+QmdEIXwkAVMaxU44EQzgNNrwhlkR+27pO+NYT8qNVtIOjruhg5IfHPdcXTp3Oo6hr/ix3yO2XDI+bc/RMRpUSpuM9DhqJgN0sAcjhGYgCcaURkFr2kFHmPUzWhTZcP61aVUjW/PcV7Ll6tEcGnE6Lf4iRPwo76AQ9MeXrpQp/wh8oBcizr2e2CrBIaITQPGf4oTVMaUxxmuaMqzoFSgQ44C2thmS+gHRLoxZ1gO8GZZxzGp5kNoMgaerFis7sRzDyBHZ6pLQoAJgabnsz3G8rG9GkR8e4BpZfHwqJSIfaOnI4+OzQ1saXzhDvOoDa2fBmZOioVYQHM6PQHamPCBHXYrafEVf4Rc4PyIgts5zcIyxSUDDnYbO+K5n3t2aHrU0lPodSaVq/nOaH3ezUXFPDnuzzqebCG7Xc1u9x7qtMPPzsKwLhVOu0xW+mXsYU/y8r7EvsH5cpqgtRyEcFNBsof9/BYVQMKXOlRDdBKB4HlW130ne11ABHQDqO0EnRF3N0GxG49dggoTFfp9D6UKUldxSXElEQuO+PpTmnofk2ElCeEXslWR4NppCKRAObqPgy5fXiMh0yaFWhtlE58ygvtsreRFimD++UPP4HpPw+/Vr6HskXEDVvs3lb2A7yMHwv5CA1GkIKY4ufI2O8MQPtBB07Fvj2Wh2YJ+O6DMlNbfnmNZPf3hD4G9OILZdQJiWQ0pCuELmLek/jDN29lnascgLhNbMbWZbmPBZXrsmTXsGmOTHtRE4e2KfgvfPwOAGD5f52ql6ELWR22U39/kBGAayBiOkDZRIv9zTEEmhlW31cuQYdnLsvVEkQZlJ0DBvsUC69AfD+XQoafc1m5lqXKVEU+hzhy5HLYOIM0P6OCH+XMf4nZ7omt8P3vtn19dXF5e357/EVsXJTegNxKOJjGFpqz0+GYHZ9h0oRH2EVvUS3Do3Wx3fi3owtOlm0c8mWureRgjH7Nd0NLxi2VnWZAYG3IhjGfrsA7W7pyd+9fUcb1ZQAPaVK8nBACP91RBs4q4CErHd4pbj+zxeBmCgA18sF8lP0R9RwlF9UfobiC1JO6OjTxxII3ym9OLVz3H+/aMA2EUYXX1AruSuUhsefvj4IdkILZMPISg3XYEaaHHF3ie8guKJA1QiK3vBQzE9IUDwke3QvDRZFK8hwQAuIwhY2RCHCb8u/yO7W0RW6qwoWyC7hMke5LPmuAVvVWCm2FdmGcpdY547y9/ZNfDERqnKZYQzI0xOreWhV5CKgLSZ0/Iv7MfFglY3oVDFCe799pQvvj0tTr89FUV/DN7+ss2zkZp3Sg4ujO8Ps+5RCgikdwWYtZqwpEMzVv6GPJquNCSb3PLRfPbGYGX7Jxq7H7ZObIUX1xh6Z4HNPDxydnjwRUdXVDch2Wvq0b3UaW53cL/o7/yx3eMUgnnLKrL2Oe/5/1jf7wJAV3K/d9YCi4vWgkLta+xNvyNsaI6DVdppx1J6Ll11b6VrUijGF8QZLvsoijyLELP9mMO+iq7HZvVw70dAfP2m/CGEnZn//FxoFR5Ofg4oxkMRnmePmh+BjsxM2fT2M7GRtOOj21DP46zsDqHf4On/AVBLAwQUAAAACAAAACEAl+SPMCwMAACDKQAADwAAAGFnZW50L21lbWJlci5wea1abY/buBH+7l/B6kulVKcmLfrFOAX17XoT47Z2uuskCBYLQWvTa3Vl0SfK8S3S+++dGb6IlKWNA3QRxBI5JIczz7xwqNFoU4sdy7LNoTnUPMtYsduLumF5VYkmbwpRydFItzXbmufronq0DcWOqwlWoiz5isiT/GFlZpk1vM4fSktUNfz3piweTL887Pc1l1L1r/MmX5W5lFwagprvy3zFR4pACpnBJLKpD6tGJvWhQg6STVG2I4510fDsuBVm1YFBpXg0Q+DxO6Rib2jnovnCG81PYlph0KZ4PNQksJit+apY6+UTeCnzmq8N7YfFzTJml7o1ZleiXPNaxuyDWOsh/CuvGrujKb3prse84abjHTzrZthuu8Dk4+00Zh/n+uE99Gmy3w5ckpIM7WR++3l6k91OLxbzy9uYTeRTzP5tqPQo0JDd/6UQdcxu+OYgkfmPFUBitUUdxyxfrfi+gZ3k8kkP/Vrwoxn6ayWOIJx/8d0Dhzluef0Vfz8BScw+i3o9Gs3my+nNp8k1S9nr5G+j0fvJ/HLxCRj0Ol5Dz+f3i+up2/wmeT0aXU8nlz41Nd/OrqfzpdkltP5jNFp8XGaLK2i7+TS7mDp9f8cR72afprfZ58mXbsdovlhm0+vpxXLyy/UUWsMA+q9m74KYBbfTJf4gaItV/tO+LgSg8RnaXkcwlLDNFsdqPKI/Bn9rvgHrK6qiybJQ8nITs71YjxEMMdsoaIxbjIBkx6gkWBgeI/bTW0Bkxcc0F/7hFMkeB9PTxgyktyynkXtnbqUsb7TUitEvYAMVL2EYwi3Uw4xtsL+yQNEHUfwChZokiPyVnhARMDMhI+x0EnRSgkeoMBMC40mV7zjJKMnXa/QdUWccoLF6BHNLW3+VkAnBAj5lKWSTlfkDL8dsU4q8Yf8lacJQ/OlQPxZfucyO+XOGGysVEn0Sa+qptW8jjg6TWcnXGZkIIkgBxCdQxsQBCuti1dyBT4pZc9iXXD0mSXJ/D4O//dFhM8M9Q4deRogn3r6CaFAemQCF9W2A3EhKHqOrDu2TUu2OQkufrA88asGMK1IngZPEOm5ZJL+MqkG/uhMQY0RVrEKgdbl/y3zztsOb+rmFOv498I2oeewhxj4b1EvOQ9JrsdEM8FLyli4B9CVHcECRN7ceDApHpp5Dn16hnhWSwSYUbEC4rI8oKapMPlcrf3pgpnfGwVlAlGvAgzcJ/oWO1WqDR6NT5EGUNOKw2oYni2cgOYV+GSoxRuxPqdds2YhOV3VtDRZvOgvALBAPGlZUOhom8HbGjNlahEDZqwlerbMcDNBZalNUeVl2QGHUPLSEtpAuBvup+2zada3tMDQuaUzLdxmDSj0PPyUwLO06NYdUrWKnsRH27fAACnAMN9nkRUnthH1rWTTrP/e12PO6ebZWbDlvTflBiHLsOpva2WmH4y6vJ+b+c79PBZ7DQcGQKPY5JB7S8Tdk3SpwUjgZUyqhPTkxjhGkhUKbAqVtohPa8Bj7Wo9tQAUjlg1gjVK8aEAMGTCQqabQLtQSq2ing5mdWEU0+6rDWsxMHLYTkY8KvbCcSLF64o3eu/Up5Jclh7R0LVGSJEVSPEml5QiQ9RUCQgwPm8bs4tSVKKogHuzfNIGd0w3cnk1h+ndq1wo6zRaTkdNe2hdkoCvYut8NypKpyw82WAmocTirgg9iyTE7kgXE3c6CSqgZTY14D80wlHxrn1b6SBj5k2hZpQR5/I+Cm25NAELgKeEn21FyBOyaLv57IcFDRpZdlGrbarXnL7fl5To90blPcyyaiuOpyiG0bS1piwrgChlQkC4kILppIGEJyXGTkXbiVddXUeNgjNdJyVvWSdc7MaGTwbzorjXm9HExVNFfgSpt7WdHlqetXSFE0UTe3r+zOccJunHcpnR3r+8xkDrDIBUeikVOHugPiGlPScWPwH3C92K1tVPw0uOyV2ztvJRedj2yLylDnXZ28ube9bQOEpTDxcFjMnQ3Qoy6QSJmZD4p60SJmHnZl6sC6iCDBrTRi2ectlUbjxctTB+aRrejDS6mhVhz3mkonNx2ef1s2n0Bawle5WCRXbH6CZ8buGRRwg4g8HUOo0iCPNg105SF3WCgQObYl05gjR8uxdGLiU4YUpqyNjBugx7pTJ3Cdbh0kK0ywu+Fd2IG1fuEpHpMN3Kr5kTTOi4IRiUKU93DRtu/gmF16Jln62GQYtx1dVtbVQq96oSuWQwmnngEpYpJT3BvXYgjVWOsJgTD6b5JaYaWS9JTGA3wH5LgTmDZ5wdJIg/8saicHNp3CP4kQ3M8iky4Z20PuA6EIA9X0IFsfGxy+Alk5qc1B1i7kJQeVeBRgN5UwJLbJq8bBbHOpkrxGAZFtRFYMNEVhJhtAokjQDrwj+k6ChMb9g1mNUD/I8AVnQYdzduh4NOZNqfAjxP7XErtjJSN6ffwzpnvvnf+u/uo4wZQjSlhPXSpnTRB2Sdk3rxztsQ6KIz16oYettoSTicV9Ss6XipGRR1kIXXYie2eU/MQK95T+r/npGVwjfIMkdMO0F5WtnLTL6tbl4NiozR40voi1vUzZcYdoR+qCv19yu5UMLceEg+cqgnPnK3X0jEfVapHqO3d9+3bJNW08xM/0dWWoj6l8+pww71WscMkRtnDFJZnDYFeyh7Z9hNqi5PpnStWG4QqK380EN0KqY6rM918378A5TFpqx03vRng3aDXt1fNSHQ6yAfMudAV+x9FLoc8e8yKhiFK0V2ZAN5s84YdwQ3pHGtNUUkcGiDuuKPBcDUYpSD7CT30JMe8WW3bkOSdC6OYhcHt+4/Ly8XneRBH50njijxHVw5tGfH/UMN4KQR4ovO9eUzzG0f7zcGdCgrIJDnrTdBPFPm5+1NRYiH3LgwurmeQlSEnv86ur/F3+eXDFH6fimodkRngE9pAGFSi3uUEgv3hQR4egujeW/2ux7lQfvEqvPPuD7rDSF830w/Xs4vJ4iqIXcuK6eYIKF4h1+dp8hc4Du74FK/melDV8nXeJYbv/z7czBY3s+WXM0F1Dfo/KwcIHojpl6K4y7grrWC+wP8X82lwJlfvAU+L0+ykrZZTLY3Ce7OtxeFxe968E/l0o31pZ+qhOKUOorZq555OT33BWWnucNDo8SI69/CDqoUjogMl+266nFz8ik+v8L5HVxtS/xbxPAld1mI/ICIPl0N2aQB6rqaX+RP/jHfD3dV+vA6vigBdyQ6guYF1pbqVhiDxmIPS802D2m+YbISARRqw50GE62vcaCCdhygUnm2AX/l5FrjLn5G3vU200RK4sgWbbIu9tIEtp8Izdo+ZiaPQCc5VO/Ke0Nfe04cvVBWBm8A92bY2qU4n2irHuqrqnE7c48lgKcq7EPuZvek76Y9OvYJzhzZYljq5q/peANdb8YzvFsA/m08J+FeT2TUW/IOBojSQXCwWN5ez+WQ5vfTs4ne8S2Rh37V9hCGW17Woz4LGij4MIXUzksAzRyXBdFJUqWzqkObyjFLys6amuwuatM8YTq9fT5T6F3ZybT/6zpWVe41gbpfsjYfG0ciDUufm2C0dDaHMof6Z9X938CLuXvJQtk57hpcakPu6kODGK8gRJFuVBV3zUg67gsSWHbdweqVYjOf4AkyZ/BVlLVhdfyE0D/vuNoEC13ZDTPBNfiiboHub78jOvZU3VS7tBV5BxrDLKSFXd+Ti4T8cfR9ekw99JTEcBU+rO5GzhoMaexzRpRJluRzYMF8+4W294gAefDCZrx98FgrQRFtgWwtRY5HhrpdP4ym6pzTLR1ucNp8TJI+AezsOzm7ERZuv4ky2SAJTqTu1bsAElxPqKWWIPOJ9wjaz4jAPkWINKegmGHfTc7ShJLgKaa0IC6Bvxi8lL2Yrh/0aPzj5RgzoPY21WE+W/eP0fleXvgyzbUksL+iuBb/0CgOEPuVhzJQSFANgeq2kBMSYLbgCRfJnCcaygum90OV/SaCKMM9jqpr3hS38qm3wRo7GBq6HULP5qSbMcHL7f+qOiexQlUX1FO4KKSm4PaXLmr7rGBHvzkcBnaL/qb3pPdjiaZ/bcq8fvBsBsdmAZ05fQ4yjgnmqP4zpubZI6HMyNTBVP1Hs1+9xKbdB37XqjAgTKLUfu08X02P62M252fjhArNm2p3U2w2KePQ/UEsDBBQAAAAIAAAAIQBp7GEuvgMAAG0KAAANAAAAYWdlbnQvcGFnZS5weY1WXavjNhB9968QflkbXMO+Bm6hlNtlKdxbul36sCxCtseJGlkykpzccMl/74z8Edtxts1DYh2dmTkzHo0SRbU1DeO87nxngXMmm9ZYz4TWxgsvjXZRzymN9vDmlSxGjuva1oIbCc44jiTnbVd6l9tOe9lArsx+NPhdm7N+ttbYH1o04K0s3Wj1h9jDECKvoJQVjDsHoyo37DTQFGDHndezHnAU2E5JuWMUffrl66fnL+yJvUcMP3HXUlAuNXeAYioX77bArGfjQkPpoeKlkqB9YN+DA7tQpjwuuWtoYDbibUbC1ZrQOTTCJI29BEZ44gEtLh62eNw6t+YitORjqDuvFH5JgobXVuwbVBSaglv6GUw2twZLZUQl9Z6YwyOvuqbltVQwcoSpOWhRKKiIN1/eVd0pcYJV0QdsSsh5sNxCq7ipawe+r+gdOvDbrnBdwcsDtjyo4HoNLZmt8OhKz5kTlEXXKPr19evLX89/znrM41lSfFBMZwqFlCBPfcJbOA8mY2QL/wz9daOS5Ra+tBwjN43ALuatNSWe2DHuGt2y1eDxHLSdH1oCDVfQIyvT+TuzOba0g7dWWpRwhEtgz9cr5kmGpCfmbL3NnB2tFbTkk4dWlMAPsmcvgAfcRmLpluweWvL7gFMBurrGflSykZ5X0q1e7P8mTzGw76KogpqJqkpwzO5oBmasxeG5CyM0ZT/9zF6Mhl0UBDkhqx2rsBrfcABnDL++U8dew+5Z+sM04JPb4E53YZs+idS1yVK0wblKIWk6K4HvLHdgT2AD1j/mjqaeTzOWxJ9ffnuNszSdHJES9EJSEiU15K5V0ifxLs7Yx5TVxjKCmdQkMoRNew7BLkmZrBmyiUBI75kyz6kYeEqwZrxr0V28F90e6OHvA/gDXhj4xXqNeOe5M1iX4/b7NWOFMSohbem2w9bKRuDc3PYqHRuvJBeCDHT0e2HYTAyLgxErWtK2hjM4z87GVqOAcL2FIp4knB+ooCvqosv/VHEQCxkfHKuEF4tcx0j57b0FhRt4PoR9IMph8+KLUI+LPglDIV8G9voFLOJSYaiU+LckdHEfmHrjKHWVMS0acNQBSTLF66/60HSlwT8XYBEcp3M6a2VyU0tQgx9yE/zl0kODDXZj0ge7LZBDQ9IpWuwu6lEPBXknd1eM3outwyHA1N+Do+uYcY13pA899y1sfE9vaU4hk3BDKrzQ+NmiQO7w4u0c1XfaKPYWFpuzFH4s/156L3H+Htfyd+xjkGiOYyKzFNjTE4vNMU6jfwFQSwMEFAAAAAgAAAAhACwBNFQYAwAAXwcAABIAAABhZ2VudC9xdWVzdGlvbnMucHmdVVFr2zAQfvevEHmyi2PKYC8Gj2VtNgpr2iUdpYQQFPvceHUkV5KbpuzH786SnGRtGcyEOJK+u/vuu9MlCEolN2y5LFvTKlguWbVppDKMCyENN5UUOrCYXNY15N1Owle5B57xuuarGmI2g8cWRA4eLvJWKRAmsb61t7hZK+DFtZT1+Bny1kjVWxh4NnW18kjdNg0aantecMPzmmu9d9VvxUxBU3Mf3OyaStx71EjsXA5JAQhXUPijc7d2xxis8UdTKFsNRcx+CuSbrylJB3uqYOthl7BZgaLs1RO9b6UqgmA0md2Op8vZ+Oxqcj5jGTtNPga4rR/wt5dsniRJzOpKmzlSXCwQ8LnPKMRQLyCyG9VCFHRb7EcLuitAGtiH4cP1Q8rQcbfw+aX7zGi7EtpQUDJOmTYqcOiS6Y53qKEuY7Zdg4IOgLy4NikzbYNE5eoXlj5mSHiBCYRRxIafXMrsN5tIAWlPiJ5tZdZ9+cIDBWOva5T2YHrCSpQyjtA5MUkwqY5SX7DE8ewYRjELBxeTr1eDmA3sAf2iFqjyLklaNqA0akstScsH2OkGO2SA1hqw2QqdHZfJ5pzRV3RETgE2sHD5JrLsyO4h7phU2Ou6xT54Q9UHIbdYAuoSJxymTK9O0YPtYz0LKZXXppdky02+7jXpsVhqgzrzoiDxqVzhYDae3FxMxt9RiEfXRLH1dtgaESsxjAdg16DM19OLy9H0jhT8Nr4ZuuVwdH4+HX65G05Gl+NBFP1/4avSaoITp9jXnvLtU3ivXtH8dIEflmXWRdKoasPV7jjAQYU61FuVJd2prid/ETiWsl+/Q+cfHbHpJoV2TeFWaT8253aSLLpGsNfOzxa6dum+GVAyHM69h7cSCvdcHHmgTphbm8T3BpXbblGxncPFcTFfj+vwAzthNYjQGeA04JoZeQ8GO/GYDxd6ixCMTXMufKkabxX3FsmGN/a2azdEe87RWyi6WscYvFpVbuysfFWFTsvQ/T+46LGbe5mPSD4z63jLK6OzwYB0tscMag1OnqQ7jg6k876sExLSJR0FfwBQSwMEFAAAAAgAAAAhAKEEUxXYBwAARRoAAA0AAABhZ2VudC9yZXNwLnB5vVhtb9s2EP7uX8EKLSC1jpB0XwajHpqk6RYsi4M4WTe4hkBLdKKVljySXppl+e+744skSnLcAt38RTJ1d7yX517IwWApyhVJkuVGbQRLEpKv1qVQhBZFqajKy0IOBnZNluknpqp/krtXla+YEZSWnLNUs8V0kTppp4oJqkoxJFP254YVaUVeKPZZ8XzhKFNeyry4GbpPK1rQGwaMcrNeCyalYcyooimnUjLpOKulIRFszanbQ92vQaCjOizuh+QoL6i4P50MDIUsZQLbSSU2qZKx2BRoUMzLiuvnorwrToQoxWDw4XJy/mNycTidfphcviNjEugVXAgG09Ozk/MrWATBf7NCMhU+BJcnF2fHk/P3wWM0GPwymV4lZ6fnJ1Og+u71AH5aa3JdCEbTW7rgLKz3i0YDAr81UFSUl2y5kSzzqfQPSTO2hHjmRa6SJJSML4fk7paqEQH70K0Z068R2fuBnJcFMxvgD1zMRBjFFfcyeEDWxxF5QL7HIKppQXCMi2AFPmDzt1UEQmP9+EpsWGSVfleWwmpp9KRZhvHUyhgbwdMjkhcKRO7rFbBS6O/oZbCLbrgKKn/clSIDdrVZczbTxsVxPAfS0KipOAqXPJ5Oz44Nmsg/2mSgwUftr7tc3SZOpnWa+1t7y5rgXCAYpEzhwNbikuPQvQ6jqArdWY4O3xqoDHfQ+wwJopCPyJKXVPUFCwOA9GAMPvwPiOfCJCJ8d/8AM1ktuxXMhBbyjgkJ9G0R8Yp+YsscgBmIRQMEStzXCtWCIHHArLC1CfucsrUiR1SyE/0Kgnu4sQCwMPI+CJrLRrRSyrlDtsGAqyqzcvEHqDzv8R4kfiN2HQshUzHpy40KE86WymofPcVRZKhIInBzqUKtS4MjXxr1ZvtzQDUxpcG32EJIg9GtmTBg1Mxb6EXHE59DqZSKguGh+TwkSbNqeP6rygZkdQWe2GYhprhT9jEYWiV0gkdtwJtvdTgES1n+l0uAb+54u+sWb1RacEYrHbagopFFlXTM/Kq3hJNpn/ue0nk/2kW6BSU1mjXgkbFPP8/cTnJ0tnMEdYGxybglOH5NWUI1cVULIVvDpK63nrmdAlCnMRodBofXVz8BnGpBWNLrKhl1SpEfdW/ZFhALY0IlEOnXrgr50n0zPerZmLTadtPS8bjP0tnewbwruVGOBuhfKj+Fzar9Mi1XMLP0FyXJIFT4SQcAUvwg3h8SaAyqS637mI4Rz6WaQRbNR43uqd0GNHpSWZUwrJVFnoYReeV2GVTwhvgnSKcVbWCb57oVYk/q7wud8Pq5KEOUgDOFMdnyG4tqKUuYtjhvSULOGq3alXKzkKnIF8xzKExEgG7e9Cf0444ztafcmKkpRt/AV0M3j4YdJ0UIQJ4308fYZIA/vT6aHl+eHp0EiAlrQxfud7fQVQnOSb57PuVFVtkOVR2019Jdre3JGsA8ciGagxUUMxibgy5+73PGMyfYG0vkUzPktgEkKdesGJEsT9WsMYjBEAcRQqmI44fHplR0UO/A8x+njtP7C9GwM3saGVS7Il6X6zBsdlZjY4zDLYQfXdgJm5aSSwKqmPEUnGDC7VckLGNPVeNOXnnVk/fs1OX3++Fx1Vl0Xxy6cbqvS7ZqhPEJnKW+rEj0cnaSbquYGl/IZ7Clk1ODsGZrgKWNmtbQuA1cbVxtrZX1OP115XL3nLw1xqYxdRN0VoOpQmUDXwDNuS0w3ihwg1iEMQCtDWtp0Wy0V59i532zUpUKKCLq6OoNktKWf89L/0/cvJhZpWZ1Fdcp5qCnPWLSEFzi9JoPdocM8w5V6sbQzKx++N1w8da/ADEuapYiUzb9voc53WebrvpNVd2kOyS/Ur5h9v20yNhnk9vY3Ri+jXzNvGsKOEm0DxHqfs1CzYj3CAVdsSR5DCKiL1rModvMTSnqIb1W31fjtX2LsuR1O/csc/NXxT22z2jwhTPjzllx9ESOWdC8p9wu2gXs6A7X/uF76/He3K7F5mH2BNWwUldZWmviHe89ztD+O3yfXJ+f/hb1sOw+c3WKWfOIYV69JtepXhZe24XsrF7WkTWPuffhNG+YnAIWFWscgJ7qvdbkcddkz1y9BboI9yjXlUNPLy4uJ1eT5Or4Yuj2h/fkfPLu5Ozw9yE56BQ4oy1EUauhuMTeqzs8DIOsWo3vBF0nNnyaxwNvx5dGw05RbZxKGiY2IabfjBybJeBKMw/tdeYhh0BH+WZM9tvF4Mq41NyMei3cDFK7LgWThmXVzaSzwTsxbynoi3vFpLsiFQrtwQlU80QxkIPQsK7dWLq1uHlT20Xw8kX2UXwsAvKCcFaEWhQOhIsgiP8o4fi8CJ4bkhfSEYaOMhrqvSN7fBYKdzEi/NYGSNqIFIx098+t+xE3TWoqGPVphit1JLAW6L7BwLc4qIFaWpuoHZfW3BYG6UaRcrm0d3fmdAEZomzbn40O5mYkmB2M9l7P44xpzwUbtdz7Ho4wgb3lDCpl3FljEbwKRt07Uam6hHtdQgOAEOljdFmukzggQTTbn/fsNeqKgLOG5jfUEJQbmGDHrWXswebLGw/Frfs3b6+X3b1mfiRNyBOMt6DFDQvNHtHcE/YMhT0P2jGqGy/00aJ0934LdpMX0szhD8j/TLh7d32D7eHDbghIfd20M0TKCDeuv38lRKzBKGi2CxH/AlBLAwQUAAAACAAAACEA+HO0qJ8FAABaDwAAEAAAAGFnZW50L3JvbGxpbmcucHmNV0tv4zYQvvtXsLpUAhT9AAMOttjDHgq0QbpAD4Yh0NLIVlcitaQUr5vmv3dm+JDsONn4Yomc1zdvrVb4a4zuRVk20zgZKEvR9oM2o5BK6VGOrVbW01S666Dik0Luq0D4WXad3HeQi8+RIBd/wfcJVAWOtZajrDppLdjAFo8cxXgeWnUIl7+ps1dqtS0r1DiaqRptYSY1tj0U36Y9lHJooxFaNV1bjbn4HW/eZe10VIOP75IORh8M2Gjzg39/l+mkzbfIcZS2NECPUHtEBfI07WEy7NxA+H3SZuo9RQ1VW0OUobvaqyx66Pdgws2fJ+XPn1o4hdO/tUFdq0/RwynS/Atq89VMkK34SDzoeo1EAn9K9rAWCIPfWluivrXYa93xgQFZnxfvjM+9i40gmV7OJ5bcw3jUNR/U0DB3WnU2F+0I/VrUGKQt6sopxrsc759ai35gAzJxd+8tE/6H4iQByTH9VN1y9qFaErZNwmWyc+KLA4xpYjFtJ5vk4vklcyczK55ud1mUzthQnFTnFGR13CaYh5DsxGYjkke6TPCuFu7OC3a3BDwRjTZ8KVq1MDBjpqSGDuj9K6YF8vZDIrCmiDQYvjAEqw9FdDYNd9uEAkPQ5hMsNOjQgghrNFRz5i648Q4T7phk4pdN9GzuUOYXuRi1OEmLYnd+yzIMKsVPwY+xHHSd6pOLUS5OUqGEdSxxCidaiUR2cYhhpKio0p5VtV70Bk+OaUT0i3PK2x2nwDgNHbgsIWJK1JVPsvEIBjBiz6iucJmLTxwH+kffkh0vTIt5jJRbZtkS7Y7p6IkI0UFgLPrCAcpE28Q7p4aiuOAuXG3sXJ00HEyqlesoJujDJOHThV0XlJ6bQLgcJFUBEkWP3B2pF7IDDWrAeCIbo8TcHzo5Ootby7JZ7mxFQOajd2EJXfnMdMCJHt+X2F0buGUSwW2SZyJ7uaF8Afe1L9ng6yvXYd5WhbRCHkCh9xvh9ZIznGKX4OIMJFQiqNFiaWI7ZbHJW8BDpv4UYdBU6aEFzg8xmLaX5vyr5alGqpOQI9RZKNWLATDZxP1GdKBixlFg6JYDQwWR3U4miXWF00VBF9Uj60GPI3DIhJsL1iE+UQgN9PrJ+eG1MW7aiHs/dtKFTR83ivTSHMYmF63aGz0djqOg0jp7q9hAhfNJTfyKQQvmRuMwbDi+JZYrNZw0jaVwWUAE4qpKMqq1bLUwLvXC2G9B8Kkdj9fVknDJBwpsrCCozXloPqjiRpnlnLa49whNeWuR5gkiTK1QMrYrN2gfscHhZhOGLfXUsmxVO5ZlaqFrci51GuU84hQ2w3XcqbbbndtoqL/65WMd1xDxn/gDlaHT6I87Jz3M0SL5RcmQ3KNXEF7jfsOejPpnXdQIgrY0WyKo0EKPYKE4dGnuvieFcqMJ172AtxpyN+8u2WXdXZpX9LKGNLtRmfGI8jB39by5xJpm7OGC0qbFZY08S+NmdhIOPmimrrSYxxuWVCzPUpK6XBncWCU9C6q3Vo9pwJYAj54pmZPVu+IjMvTegsFa/gIK3NboJvySd7kMbZPDTLlbv+c3GpY0Ix/8IEppjZq3MtcM6IwKkF2DHKXe/4OetSktcxxCXFg7aaAu3IKSZbsZo+urNLJd1c91HZZZJUIaFKExtKFHFAzdcMFdnBRe8EvU5BoYoQm9+u7ZtZwXt6j5/kOjX6oDpJf+swNU5DvfD3DLWqDgPkiivQ3cHz+Mgah3S5/zTmY5iZYLVjFPdwfGbVVxjfJb00UCDbq+jPBorsZ0qI8Cg4rxQobs1T1+CaVJqxpNGWpcy+JHdIas6MtMkqaEDdosEGzc32uJPy/hG+lIP/hRwTB/0a1v8HjXcZuuW2umgT+l9lON9UJ9WZ9oHAkGTDdKny4GvxPxbs85SVwc0mt0NCQ+0qr+B1BLAwQUAAAACAAAACEAKMqTAxYHAAA4FQAAEQAAAGFnZW50L3NldHRpbmdzLnB5pRjbTttI9D1fMWupWztKXNpVX6ymUhZCFS0NKIGtqiiKhngCLo4n9YybspR/33Pm5rFJgd3mAeZy7vdxp7Mu+YYsl+tKViVbLkm22fJSEloUXFKZ8UJ0OuZMZhum4Vc8z9lK3cb0cmWRDmme08uc9chHut1mxVWPzNjXihUrh1dI9l3m2aVFEdV2WzIBTBSA4GIJQEKW1UqKuKwKZBrn/MoiwPIJUL61sBMuPzNpSMcAvM6uqlJpZUG+VrysNgYiZWta5VLYy6PR8fDi5Hxmrjdsc8lKe3m6K8w5aCiULezVUNyYK1DNSXPEedkjU7auBEt75KIoGV1da3tRwOh8OJ2MlrPR4enkaEYG5PVBfNDpnI2m41O1D4Px5Pi0rw+CHtwfHPRIcDaefKgP37zFs+Hsr8ZR1FG/8/HJuSKEixrgDyCkIYaT2afRdLYcT85H07+HJwB8EL8FxIvpxErWI2fDi1lTUKCB6KucCgEulxJ8LxLNlMAPDAsxlhWZXC5DwfJ1j/BdkaANle4JmgwowTIi/ffguIIlChN/iBAvOcLqJVXA3CC34FLEJfzyCwQoQCGpFkTOJMjyOExBN0wksJFziLAFAMEyjHx1VhDtRh1P6Fpp/CkZUwaGKVmqiLRUgWVs7z0Rym8QaErF+FvGdjEu9KkDytYWLhMtg+GvZJDQhTtKVfBB5JWiR7ZltqHlLTCwrA3xsOYTC766YTKqxY8Vdhj1arEMIV+m0KBDPhp+Eflt0LR8Q1Dn0lDL2A3DYHh4AnEZzEbnEGlTWKI74ADSiUnYdssqZyIW2zwDp0RkzUsDoi5IVmjWcSbZBkSOoj0stTDKKS2JHfAW4nnHy9S4wm7DuVE8pmmK1WuBmlurslwwMl9EHc+fOiOAzB2KmZBvNK+YJ7begzSeQzSOVQE5ICwaM4DqygoI9Pw2IEDDKJAzmgpvz7BGY325d5LsKBTgtKWzVcvFh+Xt+9ViDvw0eyzi2n4NA6gXx+MPxrH4z1iMVvI6qMXwnOXlIvkxcHLFN+wWTfK7q9DmxCEqe3r2tnBz3C6c4dHiAmozS0OPVXRPfuy1QalrN0kGRBHa50DNueE1Lo0iWEK0MTykaNEyI80gfnTrCteBvGY2zzV7QfSRCam7lz3yMv7CsyI04kX3QdSsEvv9BZ00DLJizdEVll6gsiznNGVpEO0prWBTHQpeKUS9dFVH7RLT6bTloXoaRdVaVcpLzvNaFlnePl4RHkaOb75aSPZ9xbbSdth9wUmOKSRnp3V4XlbMda9PVK6uWfn/mlePrHIom4mbhObzRY+swZwSW4gaUPDPM5ucXSqiXsczbP5z47tSEGm2Uk3NE+zu/hmNbW9P0754qrP5Z1uexhmMbWghnJr8UG30O1V4TW/DqoZ5hOc3Bf6FJCifbnl+i9tpz5oeB9NiwXLb5Z6u+FZ0U/GxT+l50J6oYmBHxMKTlKOoIlrUTEyZ5Vs9NT6Ucela7V2gJ9QgMaNq6GCVEWG0FgAWYA3to7QAWNfzbtfrJ1rj+0azbkrideo95V11Vqh8e9ozknmiPWuQ/e158fhAoJCwDMxGk/PxZKSYP2gmVkFthUY7eXLe8An7FUbbxVYapUfjSDla286NGhjr8NRIxeDtvqnD1NCm4Vt5CnyuTKvwJ05z3K60reGzkaZaDQjDn2VoOxsbJcdrqPUbR0WAZzB7o5lpI9kztE8YTEdnJ+PD4UxbVyOqzdl0/HE4/Rx4AbCEGGEQNyuq5hDt0sbI+rA7+N47Gv15gVHRNe8mWOFjB7zSdSrUWl1pZ9wt4SmWhvgci+ZBtg30hIB7pUG3FqnrZIIpoU/ufrks3O+p0SiSQU+84xi97xgBEW1sywioI1RNEOOFS8nUjKunHF8oR0lkUEXUKFSzaswvO9BUA70fEP+V2pgzlrQQOyxb2prGY5D+tEg9WXCXiSWW6jArZGgtiNETl1taygy9FAb9IJq/WZjnxsOqpy3w1OTgx8Z0VOd260XQmoW0i3Gtc04YD+LsRSUBQZSpAcAYkYmB0xCf0pivGtVZ5RkPXjdxuPnJtKFn9TBtqL3tdZfJa/epJfS+PET+ALIn2X5mSj+NlTnbADa1H1j7qUChxW0YbKiQ0AVTUCjAwGzk5zqnMKc2U7TOymZA/GooGEmVyoYFsSHBc5RW3euwwLncmg7mFiW9DQYb8UWFcZSAzLJHXCybPQR0oocyb0zueJMq5gum46tXxP8kE5EXZEO/h689khE+1TQ3ZVdEe9HAIu+a237zw44R3DnLaJbYb3t6hMSPIz8R1iDUDgOBjGcDXQVAGwcEw7fs85s+ku5jvb0NgPC7JhCatE/XQKG/yfI8M502WFgz60ARNEsT9+lx7mSsJ188akqLd+E/2VYhz5PkDQzuavnarGUJEAN8K0DA/AtQSwMEFAAAAAgAAAAhAOx7Dr8VBQAAYQ4AAA0AAABhZ2VudC92aWV3LnB5tVdLk9s2DL77V7A6SRnZ483RM5vZUy6d9NB22oPHo6ElyMuuRCokta6T5r8XIKiH5X30Ul+yAgEQ+AB8YFar2ppWFEXd+95CUQjVdsZ6IbU2XnpltFuxTmmaBsog2chjOSh+kV2n9CkXv8HXHnQJrF1JL8tGOgdu0BxFuagVNNVqtXoYZSlafQN9/7vtIVsFEXq0z2B3qCfwZ3u9E85b/mpAVm4njsY04bvG6MzZBQ1xL5KE1ZQu3EWXrIjyz7JxwEemrh34Hap4PNhGt0ZWUI3qFA0fPEpXULAveQLCRR4beMGukz1C8JKVUw3o5f0WukaVeNdwem0XdB4COi34R1MFQQU1ZpOWDSKrdG0CCJlYf5oQFPHnpKrQXaVKnzZKw8bhfT5Ndkku7jJE0QoSo5vgiY9J4tJMqFqgIp2RJBudhlqgV3K+T6xpIDmIeyxCK50Hm0yKSj8B3c8WeBmZbE6AEbBuQSqFw87rXZIFJ303OeCaoQMELeXroh0BV/BxQoHyDYCoicQ18hmuNA6z4EPFY/QcComwpRGSZBuD2E4xDJ2AJjGcT2JLuUh9SbVsEVMvrXdn5R/TpDomDCudEHR0zXQ7lxldtfLvdJuPeV1jgv8UyhQOSqMrV8iTibFlkydutKs8onktVWOwDQKsEBM6S+UxxzWGtqYJmfIbu/nKF2PYWWWs8hd08tM1KovGvY6DppDsXXEypop/j8gicNVMG3PUGAHM9G7uQq7SAvs99gBSQ6Gq5JBz2fNbDB6N84RZkuVDF9KtXPw8FjIfv4ca5xMaeUQ4jzXLlyln7/LZn8ZWxGb8C0WzqpX2wrwWwO9M+Rg4gSfb9Ee/ZI9gCGDdxB0k+tob27cLPnmTK46A1UfSGph7j1EghrKqLDh3K68RyYU0sAzlJf4RvxgNu3l2gZeVdQQslgGjSgPxfFNdKrU7g93vdh/JM3/c8Rf6RS1GjmeHz2l6Uo45BjNrf0YKr8C1Jb4nWD5z1lRxM/41zgG2Y2fNiZJMfmyUq5T7y9DkUZTcNnUjT44bZqDIPJlPG+GfR8wjH03Wum/Xxj8CjhY2BnJlQ762WZYvFNmez15q71iK/fYwWe5pQmp1WodeQSrLY/L5dVSBrwP8Swuau5c8MV1SGd9t5S/QHnk1T+Umhps6eeyiQeB4F8WdFPsFoQv3kcKZxmPeTFeHyFc32/0By9iB9ZextRF5jCt10NShNRG02faLyAaSRY1NYGvbIVsretekyTrJ9h8P70/yr8jE4ywvB5kDvJ7mcUrDbpjn8c5NP2vs3tlFoa0QCN93Dey5DLnYbDYHGq8sPiJCdDFKlIfnVor4yL7xuA9Kb+zlno/ZhLzCzWvj7dD+UHAeHmcUZGyK/zNM6Z5ummAYsYIPb6iywU1CT9LlSw/kMy7AnaiR9P2i4/jJh9G8cYz7HZ9F4XHH4OAGCZxImQyCNFu91qptAMVNvXqL1W7Zudy2CHYuPvCfAefs1XGAMzg/XRE30OA1ziilEJ/xlEBgYMriO4e44cGOH9Em8DKLwquGgokZ/Rj900QTJ++jLX2/YUiENddULrA5QX5YIkHvpT2lk45JBEoN/rizNnEo49qfn4TBRNmHECGS6xNc7hvZHisZaeg8qb0GbnQ/oculmzbh/H1M6Y1A/DcMmDDDO+VKsgmPnAkRKk/1qvPh8snvUEHcAsyCoUkGtG6QTtk//c+AXWW4jsjdTK7T4Yy83s0Wyb9QSwMEFAAAAAgAAAAhAAC+fWgIAAAACQAAACIAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL19faW5pdF9fLnB5K0gsLuYCAQBQSwMEFAAAAAgAAAAhAAKOiQoYCgAA5x0AACoAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2NlcnRpZmljYXRlX3BhdGgucHmtWetv47gR/+6/gicgqBQoarZAP9Rtds/r9d4Gl8SLxLftwTUEWqJiXfQCRW/i+vy/38yQ1MN2so9evkQiR/PizG+G48EA/xJZ5iwMk7VaSxGGLM2rUirGi6JUXKVlUQ8GZi3namWfpbBPdZ3ZR5XmQjOMyiwTEX0e8GVkuV4qIfkyE75+UqX02TWvqrS4t98VSjypLF3aT8xKzgt+L6SmirniUcbrWtSWrFnSFBWo2mHyETWnDSXyKkkzYXdueC7imcAXLjfvYcfQbVApSzUqNsZTAX7cSH0nQKYU8UTKUg4G48nt7PL95Xg0m/js58mvPhuP2AVzVFYHkVSOrx8fxAYfI06Lg0F4Mw3HHybjn8PZ5fUEPjh/+ts5/sHWx8k1LEgRRGVegWhXOmf493by0+UNc98M//P3838w701HNO27wekbj54mN+9eoANFgPm76Wx0deVBOJAP2VhIlSZpxJUg09yeod5wwOCvQm8PBj82rnfBQ/8TxcVMroVnOH3kUg0p0OibxxVXQ1YrSW9LcZ8W9ZAlWckVrYgi7r1XItfkX5LT0diIMxJrIVOetTILOHAQodZVJuaw6LMgCBa0BYxUqMqQ1BqS6rSepFJvgHZmmdZ/rGRZgdwNvcUiMQa5tcgSj5291oYMNTX+SQFZVjDcD7pcA/3hc2zRK9/BFD97jiXZGvNNyxZ8ccjUUhAvb9B8DvwgjXPa81lRPppDO8IpTXCfvb5gDaNhs9kRlTjbQxMwXnZMPFUpBB8rC6ZprPY7p+GUwckzI6N3kINDOUhrWKc1aKfYZ56lMRxfUkrBtmg10ehj8XaOteJfrLPORFYL5kAGD9An+FVe5qJQx51h5CNIBrCa4IPrnPx6dpKfncTs5MPw5Jr9MhtDShLNfU4UmqXnGSniiedpIdykzGIhhwRtBydwkA2UCavysfDZcl3EGboqXGZl9FAbTuyvrIMNnn9ke+QRn1AKHptlX3PVG2ldr4WsgfX8NDQvLu3PXw0XgHgpQLkEvE3xrKJWR7C4L7v9XGsL3wKS7n0x8hZtQH6GNE82LhzMujCe8CnIAcW7nonTSOm0B0xftIGYiUSF5VqB8tsKMjwA5GEQDQxfWFo0xkEg0L4JgdeMRDJDSeFNUUKSd/vBFxo9rffmjRj4D1LIWyQD3jEwYc2qtjgkN2f5DL23555U1F920LIss9YtSm6OJitSuV2fN7w8r6EXT5Go1EExOcrwPYdcsogtCjgGwx0im8LbQysbM9pVykFDiw1KkBaASGf2UWuTCZ4AS4Rut1ekTwFFlEBwFYVngnl+vvDaUgGfUa1wIWhcgAkoOXQCD2kR+4wW6OCAQXAvlOvU6+Vv0PqMMoW9BQSq65Hu+AG7gG7g3c2d49n6t0ZTc/6kLUI9LegMLKpJhDXoNkTsuhSNXx+WYBI0GxcZz5cxJ4Jhl0zLEFxm6bdJsVGO6lJlOCLnrKHUYpAfxgjym+OX4H0yr5OFXYd0wqqnrqkp/Yj2jb392KJSAuwKaCCPWGW1MA5YHGPbGuHp4/F6EpaAhQ/aixCHHTgBrf3GHC3n+VP+Cl3tIfVP4MKI4BBaX6m5ybdOUlJkY/zOHd0s3azzpZDOwguy8lFIF/4DSVq5zrkDvCgtfGMiqW1rkxTJuuZZrzZ1iqCpQxEYUqCpcHMI7u6uxrrDd/H14+10Nh1Pr8LZ1V04vrqc3My8zkdBtBLRQ7gqa4VaAA+NGx0KALLYoGwIBUxfYQ6LWA/YwnrFH0S44thnheAE+P5oWQR77Sq09+ALLdTkkYY7axU4+BMdidaBoI9xaBr6GNh2JR05O7YCSk7XGKZKth2PdkxBw4L9CvUqWMcVm1aiAFlMgfpADwVgBcqVhRiyLckJjCfgxGq4P+3+CfLy8rOgRpyEmN7K6QZH29KAH1CHzlEuN4CX/Y6GDm5yHWJ9xrbr3eSWnl3bQiALj2BVs+12ELaDIegdsiytqT4vSNgNmnLsvL76iPptqDJi+hWIp1BCPiGS63tc5zDd6R2t+Z1978gpAncAf64gk4Smd8DGuizwoud47AfAfVAn/DS6+mVyF15f3l2PZuMPzjFNDi5fiQPHyu5EBP7+S836gYKpvwXW8AStK5rIu40S7UMgyfQzvgFKI5rgrRLQJWePqVph18PpNletJK8FqEtXXXR+o16V8Ui08ERvhE/45Nt+RBTrHO/1wjXN5isqfdCIZ2VxXzdtD5AjKp33jodYfZdDyHwjA9Ola/+W2O6oiqk958E1EPjoYAI+2Hrl6xpnDoAthGxHffEtWsWl0DcMrR5qd6DGgZB+sGuMcSOOo4eLAyR7KVKH36oz4oy5EvXDqBM0PXVNQvfa2udS2t499rN8vyc/9AGGKQvR/r17B6YiAdSxnvIorFek2h6Mtz7GIcOF4wS/lWlhLh+e93/h+3fktDmBOr0v4Na73JiQGe18vGfgFqYeN5H7HNYfhFXfgD9T4YjGhRDjbF2DxqgdFPBGMQ2FzyrUBux3xStWsaKf9FQqo3JdqPpYtPbhyIarnTXtXYO+FIh4J1s8E4gvBF3XASZ1D5qCtrkxCzjxwlHY3lCUjOooZS3S5Xc/3ezodY5ENt3IsMNhqOs8QgWLU2lwJ4CuEhIFnAW9Xvp04QRoGk4R63WiF3CmSe5AhYad/jYTwaNMoTY06UXqeV6fJsnW9cptFzepyGIyyKV9bPyaRsL4t3P2tTUeSl23A+31mlot48Wv6ETvJrefJrde9yvdaFLLE604WNPVgaT7VFMfSxmbi9GQLR2n14UbXtYag0Knp0pCGRLxEAHxT1C/10gb9V/qpA2JwZMk4/e1kUKIt3mPK+5Rst9Zf5p9xGcHzXlj70u+6WK5xb2+3bYb319/du4Drarm5ONj71pyDV2y3Ly9nLo4Fegv6CFFGtNsYG6uHY+SV+EyLd2Gk9/yRx700CM7kG2pQmSup9t6MP3IUxytoG4otrlOh1iWJS/uhfvqvFPsW/o5fkC09ADkds/0w2EMuOjippHV6ZUN6fCZG68dEYNniUENHT6OQCohJLX/Hlar7a5J1kZUc0JTGpW8BLhIHsSlPngMAfdYMf43L9Qt3Cm+DUZ1LWivKB24aBCzf9OZ45Da3HY+TEZw0dltl2W82TWr76fTGaz+t3DI67iJXsffcYIkLWKeZSQLa2IcUro6GeRBcfbK8XCgqbVqxp8Gwe0PZ6aPwlkS1Spfo2xTtjrYLpVVvjsw1PwaD30fhnw5pU0jhX1+i+4YhTjbS5vkxnAJI04wWrt70xszSMMf0JipGDipSLAezF8t9BiOwMvM3+Z29uYsaI8ocVOXjC5vW1QgSuFI0Z07tjVf/yDptrBFz+6cgxkh2WQjutkY2t8xW5ChA9G/M5lxK/0z4NO5O+t7c5qLkFABfIMY1wxlIBXf0g8TzsIzaPTlL0aJohGON/gDUEsDBBQAAAAIAAAAIQDrSFcWwAcAAJIWAAAmAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9jZXJ0aWZpY2F0ZXMucHmVWG1v4zYS/u5fwdOXlQpX6/TQLeDCRYM0CywuFy+SFHfFNhBoiY7VyKKPpDfxufnvnRmSEil5X+oFsiY5HM4Mn5l56MkEP2slt6wo1nuzV6IoWL3dSWUYb1tpuKllqycTN7fhetPUKz+U2n/Tm72pm24ky0dhupHuFky9Ffa8UjaNKEl7zlelP/SCNw1fNWLK/s13u7p9sNIVN7xsuNZCe8luykrsuEHL/Op7GDrP8lIoU6/rkhtRoFh31vmUXVze3L17++7i/O5yyv51+RvM9NLR4FIpqaasEvBHPPNt3cK6Euu95o07qJEPXjd8nUyulue/FDfLX69/uWULdjbDYP/c2Z3Cpv+LdnGn9iKb0BR73/BS6DnIMfhs5b41oppbb3Bmr7shjSuxZuu6EakWzXrKWr4Vc6aNyti3P+H/cyuGHyXgelucJOEcVbHXtCX7ol13jX4Pbs0n7oMK0c85q1szser/txcaJlYHA5e0YKskoYUSbli0g4XJBC03/FEU8qNQ6c767fwHR+TTnK0byc2UfTMFFxWplrIBBW95owV5GFwP+5Ndy1bMe/swLnje0UalUIJX7qDcRdb7z9ZS0Tdwh6UnMHGevdh41w/gJCh1iZDrDf/u+zfpKvl9luR/yLpN6dj8I28gHGmWZflGPNttafZhfvbm3honG0ASKHIG4W3kT7XZFGhGuk6O4QLOvXx7tGpekoxU1Otoc60Lfdg2dfuYZpC7VbSIvrulxYLwk1oLSHU2H6IEQ0lzNq9ztTVKCLdnyuqHVkKpEJgS2gGl9yrfPla1SreyEouZ/GE2s4tGHfpzfMCniA8D+MDI29DVRmwhcr0sfoonBfPOAHdt3d6sEw1SHWLr0rQzG1DVi+6UhDqzBbEkwVgSxpgAaIVacieW4l4GRruMdzp7dXgbVjQ2XPEaNA7rCFyw2Qh2K0oI+CvNjm6vv1vxXIqdGW3rVZ+6l94YOpRGeOmfQVk+hlneiidnBW7O9y0BZ1trDeW4kI/BfZOAQ11hZISpXkAJOiQNjvJwUQx24NWHZuy4gkvNHxq5Op0I3yQBOiDwqOMfC4e+OPxxnEAgmwQwDy7alSRCQRHMD0oTlZ2g0IyRHUNwWOKm1AJz/JNmrrAtoM9GARDPtTZYPD6HBcY1EzEoIBSfUnUClN0M9Ko0IVXJlCWB/TCE+NPKy48MARs6B7cGR0BD4QftYQvZE5kTymNNSn3WzRcnsywITjaw+fNWns6mH9E6EGwfGKKe1dBOAMWlQGcUuKAhYEziIMkcArRQH0WV0n9q7jsf3Tt1MNdSqfQ8YysAepPf3l5d2IkUh+9vlnfLi+VVcXd1W1xcvbu8vsvCXXm5EeVjsZHaUNdxPS0SgdPr9aHAKuoOwb5UXC+vL8egI+8s68ohCMh0QE9rCVaaJmff/ZDP4N8ZBMt6lmP7ziwc5d4svs8QUACduo3jTlM5tPAKqJkLS+66fRZJ1muv2/V834ZgvxLlx7QRbRpLZBkmbjwXHx9kq2cUkdM+XE+K7wobgZSOJH+0KIHTflKjXc4fhNkJoRBT6apuuToUUJq2ttBh0fcnu1Rc3g6qcWCgBRHmXlGNiM0IRW5jL+lpWcBBPDAdgYHebRlgqGwECKcYpan5FySYRhXlLbTba2neAheqhg59uWshBcLsOdIZVJgTIFJIhDv2EMfrRMX62u7YHcFKepawlWDo1pzZ8pQDrbV1KrLBBc5yhz5yHXFwpDQs6pZV61LVOyORoEmdyx0Ad0cbYbQs/nOzvL76DRgnjS5uLs/v/ODyvxdXUzaTbzzrIZDC0roiLb1qKGJPq8SiFIznAW+w49ya3XGciePi79pftfBPBPKvqNvaFEXaK8DXwCTI4JBcd/NcP867B9eHD67S3U9tUO6ZS8yq30G0vN8BosTRUbSr3MG5HMAcylvhKYW626MbIXZ2U3APoSd54XunHYHd/isY5L/SaR3VmTKSonVaGWh01BAAZPY7sM3+hcB7l6K33717XYD6Dtu9Lr2RT20BFUxDsaWo4SwRRchl5Jf2rn6GtrQDpYfu5kKegbuGj5rg+fYoDp1qd1QQBOD1r1+zfwLqJlE1Dl3FbkdOAKzjlQ+zeyzDcMSAPMX7SaJ7/Kbh1VDZiuzJRg/P+Miz+x7ASJLcC1ZTztMbliI34FuxZVGI/VJUBmmio2CnwDQw9uvJ1ikzgC1ZB14ca0p6Jxt/yb4DQ0a63zgs7nz+kctVXRo7bZMxQEJ3sQPcDdAxYHz2Eo4vPWXg9AJe9L0qDE8WvNSgPfTP6C4FXSfPgqecnUFi6Dz0b7n+1MbSYq8MPQgV0Bhfgnio300e0wqA1Jr9MuS8DWXL+G5O56Ybj/ll3a7lmF4mlupa7lTzZkFaQv5q5yE32kqPV6Fsm6Lih1FONPTw6BAieUXM8ysxMk4LF10ywOGNtGTRu7vACCvePog0+IVqQLc/Gdfe/BPhplKbnuWzmBl+2a7PEgF4kcYvD0222e7EDsBFVgd2fEV085X9FQZPyfA13ddauSVe2Bfacfy61HIp/ZVP+WO06QtPpSmZiUBhgMjjJ8HifwqIf1zAh9Noi389hRXtb/wK0T2XrGljigfxh7SGaPl4jjuZT6k+uvTr48kecPqHKeJ3k78AUEsDBBQAAAAIAAAAIQDetl5ZDAMAAKkGAAAfAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9maWxlcy5weaVUYW/TMBD9nl9xyicHulAmMVClIY2ySROjm7oNhLYpcpPLakjtyHZoq7L/ztlOmnVDQoh8SOI7+/m9u2dHUanVArKsbGyjMctALGqlLXApleVWKGmiqI3NuZlXYtYNvxslu39luj+NAbLm1k3u8C5oGBJ2XQt538WP5DoK8bRS2+gnqZbyWGuloyi7mJ5Oro4+nB3DIaGnuVrUokKm45vb1f7rvdvVW7x7GSdRFOUVNwY+In01Fn4966GSUQT01DSH5hZYEhovMieDlaoqUI88zQFIvsARGKsT2HsPhcjtDQ0GjuzdKHKPA7J6HRDd85NXDa3ZnUuEHTop44Vh7SbwyuMnqd/d4sqyuLHl3rs4SbZwGqkdMqD6IK5yrC2w80uvZQBfXCroAm4A3V9PR3Nh8EklynisZCnuP/MaSqogbByPhxFs/OKHOAHfiImS2BYoMM4KcY/GshdhaEKZfG1I6ihUI8whxa1LUjPn+28OWNBUKt2CgZDQ4WzpurQzjEsaMgAWrA7BfnoqLOpCaJaAKKFOhcmcCpYkPU5PJG3qgltkDjV1OlOUuSpoOryEWXw7jOnrk74Ns7VF0+cC6bYJLeAcV20dksf2yam+KK3g1RMT/cB176G+Ts9dQzXrrUGrdpzBTS5Ey6f1wAmpnih7ohoZOvu3tl8ikbQOGjb0oo4LAwthDJ3Dnab/0WjXUrjCESi9Hx+kf9lw0ZA3ZuhLxmfkvaPL8ekpOI3PGFB36e6B/tynZVNVC27zOfMF+4/9ay2kfURgKexcNRZMzXM0dOsV2xAHictKSARuQVg6YrLYNUY4ncELS032zJZzVQXPdS5wCnsbOI2dD9BddVyvqf3eh27fzDmVBKSbrW8f0o0y6T3aWhQseUiJVMuiQJNrUVs6Jod0AaeqRsm2sAMXOs++Ts8nZ9/gVxiNp8dHV93gano9GQ9gqA6Gw4DoKLhcWXisfoMBxLSru2dICfJF34AwTr185sQmT1Nl1Zg568MO36xlzro82Vkq1l5+W/50COqKmuKrmUS/AVBLAwQUAAAACAAAACEA0EH10tMDAAAvCQAAIwAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvaHR0cF9jYWxsLnB5jVXbjts2EH3XVxB6oraKsLk8FMI67WbrtgY264XtBCiCQKClka2GJlWSysZI998zvMiSlU1RP9j0aC5nDueMoqhW8kCKou5Mp6AoSHNopTKECSENM40UOoqCbW9Mm5W8AWF6UyP7k5blJzjZteb90TQH8FVKyTmULmfGtmVfamFAMSNVSt6ytm3ErvcWBr4Y3mx7x2A5MMF2oLyXOdqI3uNaHL25UxwDs5YpDf1DtOmWNyaKfr9e3L5bzddkRuhyPVfKFh91l/252dzPv5TQWrApec94B84tiaLb5d0f8/UGY1++IFdX5MVlhJ+SM61J8U6YhtNGZiv2sFi+YRqSHJ8S/FRQI8+NaExRUA28Th1neWAu8z8p6WyKnNRcMpOQZ6/JnRSQuxT2YyOdb+qPzh3BeJP7N9RTwCq25eDquWRbKfmQTAHeuiAb1cF5UCOMDCC3XV2Dyi23LgM+egJNpsHYm5adoRxqQwdwSTKtN0QpKD8XrpgvkwwwNIiKcR5QVMywnGyPBvR/kfL/YIzdfRGbflT7wD5B3QTeUnJRHGQFOZHbv3F+PQsye+MQQ7VCvpCgaZPfefhLGIqUXOrRzZx31OI44eBYP9fHd1PhTna2fEINqI5K4yD4gXjmdJcdJMpYiqakvvumPnlezcjlCDRrUCkbT50b9ejswlwM1vp1IkILkAn9YNukLuQAZi8rHGuDokLNhdPecaDzXuQfnBW/PuKIyeoYLpf864hI+5Kh5bQXf25XS7Ze3974/8E/cpz0m+TDVMsr0C1uHfjoCXM4HU8pEq2MpW1KF/mph5CeNgfFg+dxLzVicmtl5lNk1iTYAYhUJI5D4sy5oIW+evXSsu+tutwDes5mJLZQdUyAI/0/X/rsdjSDpHExlChIAwViEX57UjqUT1IS5n0W4PoURh1H8gjKsL+yRVH4xIv7+9Vysyw2N/dpXwzPxd3yt/nt9V8peT5I5sfQhzLjUmcinOpv1CMN92o5sjcbmsWxYh03RXhKkyR7UKwtPEra7z/1GVTREz+zh6HIwBeWmQ7EzUDmiMsnYrOAM2z20ZZ90lvBPx1oQ70IUlLHX8McMLN//CX8QR91fIwHUp3Bz8Dg7nWRkq8XF0E8KYkH4HFOYrdC4scByrEBXo0B7cCoMPxhBdSNwI03nQ6/jJKwch72Epef13VOfqSmlHApdthubl8KSFJ4NfoXjVXzSG62F3TxOTP7jqEhGpX2/LSdOAhqXRPy+pR9sqSGtzGNjZTOLT4lCAUwz87sp6HjThailIeWgwG7nqnn+iw6Ga9A+zz6BlBLAwQUAAAACAAAACEAUyFRjdcJAAAAHgAAIgAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUva3ViZV9hcGkucHm9WVtv28YSftevIAiciGwZSknTA5SAkrqx0hhJbUNS+iIIxJpaWUworspd2nF01N/emdldXnSxEjQ4fLDI5XAu31x33eksCrFy4nhRqrLgceykq7UolMPyXCimUpHLTsesLZVah0mW8lzZpY9S5PZeSHsnZWZvVbri9r4ssiy9CdeskFzLTUSW8YSkhOwmscIvFC+YEkXg/MHW6zS/tdS54p8V8LCEZmXFcnbLC001Z4olGZOSS0tWLQVOwdcZS4z4NVPLBrdreNQv1ANKtetn+UNHr4cIQZywLLPv3pxdvP8wGo4DQEze84LPA+d+KTIjIcxExeZdLu7zYVGIotOZXL0bXsbnFyNnQGI9t3fHil5R5j3Jk4Ir2ftU3vAi54rLMBWwWtylCWdJIspcuX4HLjLJeQd0xNWrBfhRx4FrDe8rutciX2Rporzqg0NUk2UhlMr4/HGyi/yOZekJokuh3oC2R6neX13+PhxP4tHwbHx1CUi86P/yX1h/d3F5Po6cOSg7TXMVoDv4tGIymwHp5kX/RVRJCPDTqDIRHp8/j6yS+AQvK8u2DdHXZx/GQ2D3Uz/sdzrxmpUQNka0VBCAi0wwRQLxs86vVSh54N8vPB9MipL7DVdEHXOhoRDxkQN86CFnKy7XEHz1khKfeB7P0yLSwUdrkDGiVJEWDZJ/RtXwzZwvnPtULdPckzxbBA6Eisjn0pD6ztOXVgXHXBBJZZHbqDefGQkD87lfc29kvaEFikV6G6/YmrQmGTU68GfWkLZAX0Q778ECZBVS2nju78OJC7C6mjHwlb1NLWTr+uEtV5674ooh1kC72Zq1hnZ6eddMkl9bY3kYUzDbDxkB6f2oEfj+oBHI8KC6J/QydvBdvQLnjhcSzDNPDXsjWwkrXJ3/QfTnfBY4Gbvh2SMU5hdMwB8yHm+iOkzxSpYsv0WiTW1MBA9N0DUqXmPJDxxXy7cv9ZMjCgQC3hZcirJI+J/aNCAzRm63lewmtNdnk9dvDbiB0QrYgG2Q2SS0t+LFLX8KBMnyR2xAbiOC73E1rgPKYIy5Z1A9kDS230zbTp/tJ5LWlIR4jRCmiF6kPJuPOTY0UQwsiCGK/s9P5xv83bqV/D2d12Juk856tJ1I31N1FEZKk6hK6U0sza3xo39YY8NGa/spxXwh0ffLNFn+K5zR7RCEC3eDbLevSNDg2ZOdMBr0n5gqNtZiBhsrL+wvtk82pMnWrfiq4iGqHvDCQmowsZ27mdcB5chO4FGwVZY5P+rvjSK+w6QZAtqS8EoX5lUoIXNK6bzEntPfJySHsVRyo1vBF9CS5t7CJSQcDYtrxw1/j8ECMi9LId3T/Kg2ePE7GOMAabQJphQGwYef+QeJQX2in7rYit0ZMvfcs/Pz4Tmo4v5xdX7x5gLu/cOy8HrA7LBcxM1HiDJ3Nq1rzeywltme6MHAcYej0dXIPS5MI1hPRm30oKxpll2tR3dGRbybiDnvQsTXGPDPCV8rx/uhHvPeC/GpXBPbwJmASnqwQedzvGsrdVIRNMqjD/0wjrFGxDFo4ND0iCFYJ93JAkE5lqVSnS4G01TxVRN9ihtcRNdS6IG4WOMjbTGYtZSp3v5bnUzHPUR1ZHhAKF6dLl2mOaNZWO2ms1OdGZMTEi4DXmq3czw+NbSKbFtZy1TiVG/aQKOWwuiYrr6bsDXWR6kguu9EVq44cT8klucZgzZqxzwks4U7/dJQwowKB8YEueYJjQi2Nkvz9FfJpdIPEvwBWzO4R67b7Ymmf1x/+sW6980TAUWDHbXE3mR3en46NjGRAdUsp4Oyt4G/0y6i3Z2huvi4NwPNcEq0ghuqFvzrlLXTIsvKfU81VTTd1O3ZRO9pmT0XmhfdhnZr4P6NlfzvPiRNtdSjpWeNgsgkdCQ2B57TjSvW4FcXNqgK6VAWPOvm6ZJu+Ij2mwlxNqWb2XaGDYXusdq0SKDiQ8Gczo437iNxcwj86Q9GX8DbaMvm8+PK0u92dqDrt2Nrpz2YfeajLaDafYO3TL0/WOT5HRHVAbDvXcv4RswfKBHZOq2na0AC5Dz07p6hndhmcHGIbFOaXtrjPYKl3QRvqh0q5ivCXC008vZxh1yNJ21/bHu8lo0qH5qp9iCtNuvfBVStnAYVrF8KO682tl6oWuTolma2SoE+X8oVkWAe7St+qE5XI+aSqYAOn/REq0VvnQ2KxWMwlSInr/uq60/7FLG0UYPkIN+mUj9TStCcNi9Xa+nhSz/kOc4rnv9tI67Wwc64qFtlZfB/HGc1NMdmWMrD9mxKZ2qe+WAvXOx49tVT2AYV+Lr5q2EzlHpwSpqD0TnUR1IzIPf7XytQLbkxG92bCxNx7t5kQsx1CP+6c8xZhXXl1cdDG70cOTcPUKlNT2tH9uN7tcapb/h2MrkeQUWAnT9vBDodm4G/zPkZTV3k77LIAqcf9oEjnTqFKwEYijxNGnELwGoGLwetCDwEaX08+RX5pNE+u75w8PQUEF9iSMtPUFVw2mVGrFggB7ijraMj3UOqOTvBTdbIjPO1RxSNNMQzPQBDI1Cd8Dk9aJX4QA2WzWP0aAMFgEpXCQvctreJbwtRogC19Le9qhhDYd2pzj2CoLHdXYIEaAnUHs5KgKlIv1DZgsq+cH/jrAA4NqQPlh33tQ6Hp7ihARITHXXRp1KyV0TIvUaULSZ2c/zUWbHPHvg+0BD6gW0UOpg9/2iF0VtF/aZRxG3t0MGO+VSdkxEP51ikVgejw3Zp2KtisLV88fwXWJw7btW1dNbnWmBLT7aAHAGIDRMDhN5zjDiU46dnSIH4uu0iZxJlan2N+5zd/IAJbZXmXuuk2pxHeyTZJwPwLkwlk0mawkeou12bp7cp4Kz7xzPIwt0aQwftpG8Lh6AGy2+ULoTU2bQot5v4fvlgy3Jrf1H5GW0kD0iZhePx+9d63VSiaG9TA1QJJIjiMbBhZaYqTglbpBkfYLPfz62EwWdQRwkViyuqWSiJ0eu5GB4ycg0eekLooKppjodvXvt8Htu9Gxw8jW8etNuBbCmkwomtQBohoTvfpYXIp+67D78NR5fDyXAcj4ejPy9eD+O3OCTBlHmC7PpqNDHHItZfIBMcog3p9TaL7nSDgrezLlrdjboYqLiibaR30Qa1wiyvDMTTWa/+F1SvOfm1qlPgVFQVFL5BrVGc6ikVfqOmxjibyh6MTRIHUl1PoVY33dLaHlvv4Hf4hZW1s7c/eMqwK7v578bwr1LAJs0N3PCjgKzC80X+sB1s9MjvUkOAFbOpokMQQA2qjRYY0hkC1Cy/Mh8Dn0oSy06UHlKsszei2SMI/J9BY9IxPMkNXvtfZL4/7YKfJEwBuMHpfNsR1Z5k1+38A1BLAwQUAAAACAAAACEAyJ0SOrMCAABXBQAAHQAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvbG9nLnB5fVRNb9swDL37Vwg6WYXnoDsGyIB2zWFYkRZZ91EUg6DYdKNOlgRJXtsF+e+jZDkJNmw+2BL1RPI9ki6KzpmecN4NYXDAOZG9NS4QobUJIkijfVFk25M3elobP638qx+dNEYHeAlKbiYnfrDWgc/nrQgQZA/T6bSvSHz/MhpGnBVhe+LkFrdF8Xm1/Ha7fH+3vCILQgcNLxaaAC0tCv7p7mJ1dbG+4tcfLtcX63tExEul8TUSkwppsdoKBzog2nRcKDUnrWzCgw+uIvj6jnd2+wKfFjqizGOp4CcgKgPA5mWPdMQj5N3ZWSdBtX5OzOYJ82HkzTuyQibzoiD4aPOMjieiNW7LiWs9hIbV0pvOuF6EZPfIaUF7qZT0gHK2nrLk51mG7UHN8ubT0jmD4b8INUBas3nCxcc6qUMZa1W3Q299uaPRN53HbCpCEzHcpW+kkBXBo8iTzhNd3GWqaMirI989q0gUdoHFr31ozRDQoAa/Xdy5ARjq2CjhPfmIMXXKsFy+NGBjQ+VcLZ5nvZ+Na30JETYnl8LDERsFRamzng6wS3U0jGhGZEekl9oHoRsYjRUpj2ErktVijIDyQI6tk13kHP60/z8Rq0QTG9fhJzYkrUi6hQ2XbBvR/OB8rN0WhcpI6bEIIXfIVDAtephaNsHqsOGdQ2vd8ca0UDcmtXEEssM1ZB4N2EJcbLxRQ4CS4dy25O+BiEGlHvHjIPhj/AMfTKKjEbdLwPjaV0RJDWR3SCxutdnTw/VJgwMChQyn1ero7ji9e3T1anOlGMoVo3C+36UM0O1YDS9eufDI2vnArTNN7HvsMjuENHpR81m0z85nXTs7p6eTV4w1yn39QL0ZXAM0zjjFNtaB/nuoTgYJfx/tYN/G34ixoHP4Ktpv+Nf1zer6HsfgOAF1qpEpGSt+A1BLAwQUAAAACAAAACEA+yhVkCUDAABcCAAAHgAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvbG9vcC5weX1UbWvbMBD+7l+h+ZPcuaYbbB/MMuiyFEa7dHTdWCnFKM4l1WJLQZJJC/vxO734Nd1EINbpXp/n7qJoo2RNimLTmEZBURBe76UyhAkhDTNcCh1FQWZ4DV6/lFUFpXvN2KpsjeasqtiqgshrZZXctk8/lotf3xbz28XnlFwKeRALpaRKCaqk5CDVWgebGozipW7tvvprFH1Z3i5ufp5fkRl5l51F0dX19WUxEL6xwpvF97vlHG/vz+z10/n8sri+uOgEUVRWTGuylOYODO0TSfKI4NnjY6d00wgBKo/aYxXWsEGwuOCmKKiGapMSwWrIiTZYjDawzzsU7rMsS4lc/UakHlKiQD+LMiebSjKDGflcLQJiC9oUe9Zo6J/b3BNy+hHzFeAztMfGzWzY1H/asOHTBwmXkWd0GUycdqs40hlHKDSAyEMBaG6TmGisG+vXf7dRLNBjLbAI40sc9yAq2Yh1QDBQnrdkY47cNK752vApOWFq29QgjG5lA2Q6fuzhm96ezGaDYrCr166Ls1pie0vBS5qQD30xPcb2KMCZEC+AYmtuI3TPbZXMGKj3hg6o6XNPJiRKAxT8JAQUJhodrDUX9JhVNGNPtB2DdGRzQt4miUXDZwYVyo7J8RQegfKa0KGvsZdBqyU9pa4Yz6jTDUMxZXdCW5tNUEO3JW4DOuhx9EtajLg2bAczd0VwmTL6wM0j7ddLkgwbwSf9ajbsxDHJuIBo7OTxpMqYi42M0+G4+Vf8xbiydpqwLeMiTkYOxz3v/rFMC1DXGf9bE//oc4Qy92AZ9TxYBeiKTtsLnkrYG7Jwf3YImCaTyn1r+8XrG9CbBrmdVJfyDtD/YMMdj2ol5W5QzD2W4FfYH0cyXieLbbS4cfczbob2Tu2hAyS4CetnOvIeEdmYUtZWx69s6smymfmqDo+8AnKrhgO+gi0TNrwwsE676Z0OQurCpRaRo051K8zG6htgRI4L7fyjY5sN7RVf4mivJEJQjx2Ezu/8eMqCKqY3grOzDJC8vGA6LWrBt+3sqtYVkp3QEAmlfvTxw+4Y3ByTYOSU0KO9ceqBTXAM/wJQSwMEFAAAAAgAAAAhAH03ZzQRCAAA6xYAACEAAABzb3NfY29uc3RydWN0cy9ydW50aW1lL21ldHJpY3MucHmdWFtv2zYUfvevILSHSJuqZl0XDN4yoCvStUDXGq3RbXADgZEom41MaiSdNvP833cOL7pZ6bL6IbF5Oec7F37nkLNZpeSW5Hm1MzvF8pzwbSOVIVQIaajhUujZzI9pWVwzM/ylmbphqh271eGr2ShGSy7W7QDfMqetkHXNCis7o1dFUPmU1jW9qllKfqNNgzvt6o0xTebUhJW/UM2eL5eLN+yvHdPmORVlzVRKlkEnTr51yKwMc4vywvaFkkYCiJmbzGrZTsHXlOwE+9QAQFbOZrOiplqTBV2z+cx+CHxKVoHPuOAmz2PN6ioljWIV/zQn2qiEPPiZvJICdhD/wTVZ7taQc794NFvRLa8503NS8sKsQFBKaq7tt8tL2LU/dNppWXrFgm6ZVZuSay5K/3XLqACT/S/wK6tBsHesk41iU3JD6x3sr2pJTQ94sBQ/1a6uQX0V7ftmHPao+RC1y2oumIZ1Q2sgdAYA011tYhSUklUVfUWeX7xckD0OHMjegz1EKcG55Z+Li3YObTpEl0mrhgvNSwZ6ojTKPkgu4upkf81uD+fRPme6oA0rY8M+meQQnZBKKgKTKcER2OtdkXHDtjpOkiH6DPzDRBmDqVb9fr936g4HgOJclX37PSAlvApIQBwjYcdwVdIFzNBr5iMmzYapuc2pvsdbdwNk5ynnUQBtd/R86tF3+XWcRcd+t9JW80eXSQa+QDPdyKP5ZR8nzFmcFhrkSA+ZYkASgkTB79EeJRzei8iCbuGOkFiPANx2kY0DLga9M3uW+nHrzpDV3lOMs5liTU0LFkfv30O+wF/4n7SjJ9FJSk5g6CTprRRupcCAzBZvLp69+AMTSEudQxCEyaNZ/nZ5sXiLp8xqjBQrpCh4zXK9KwqmdTQncbSmuzVDYb9vGMYEaI4BTNacaMgsbYjagfm4gZWszKIkddJwLgjKkQm1odsm16ikPBYtWrlO6oTEDl9FeQ3cDXKBsWsrq5A7YZhCac9glpWISxNZtXKtoEPLb78xo3ihP09xX2+lAqoIPL1aYQYDhWD+Xt5JergJ3Ir/RjM1VBCYaStF9hIG4mS0CtEOOLH7ZknLUaNjwf3B5hj+wBxzMT2MAQGnwmEUQHpK/s0EHBRLsUhxYeAIhQKPlshu+wg8jBHMthJKpBS8iJOxChvLAWiza8BjY9Q9Qsd4qsDpaLOnbp80c3IlJRxiD979BBHPKLDPHbz9kZtNz9UjtnAppVObYYDKZ1FL4Nbv7dmd3LvCNWiIBzlBR8HZrdh24B+yx+0HZFI/6Kh0tO6BXzcQHtC2CMJAtobg4WBKThPyDYkhRgHe0AhQG3w7GLfFgNqy60TbYOOfuEeTqA9StseUPovm9/S/pzRrm01aB9pD6ljUhmE1QUeXoQqgJT0rezkVfNihHGb8MbUPfd9Jsgl93HAMu4x+KwHhxYScqm+fdQvYYsUQrkdsMnXCskY2MeJxJDQMMCbT57evcCuG2NvhTejMLpgyvOIFNcH4K7aGsu+NTAlUUT3RPAVldjVWmpbTexJxluIoeAvlkIor4HrpFjYUvOQJG4S6ZWYDbtmy7RVUHtsS66zrv0BGq6qAwiuM9gCMhPhWO82OINwhdW4XMqqwflt0CIuDQAsL5OH80yc97davLk2ingbIX6rMRMnzrkyJZdbY+TVJ/lMetOZc3U4KBJhBHPoz6R1XN+pCWEvpyBW9FX0Rd/ZKwgrFtTTRqwm9Xr3mNyF/UC4X/ZRBIv+fpDFWBRy55e6UB1gtcSfkJ6/0fj1eAzUdrMHSHrtOKbkftlB4UxJjz96SQ9JV4um+NWx2BOhPP1AR3MdYGfdZ0B7XtnU/lhLwZ3g7clgGUFKo3igpmltlB68tucuOIS0kHSl79rnTnBGItrfrcBzrRr2wpVNiu62BaJSIopMxbVt9NqpJ29K5+288cSdO5j7RQZ7ChtR26rdYou2dPnvyLH/x6mJ5ZmukG9pQnZc7aDYMLa5z3tycQdq5cj3Y0yWZu7LnV9wfvCl+RPlo6xjIEZKJ8+dXQC3Db7KBjHYjLxaLN6+Xr/MXi3dnKWkH353l785ev3r5J3YGHc30XjGy5VPvoewI/JCX/LSLbn/EPiIArdhbRTSc80auvr3snLSxTxc5U0oqzxDKPWrMibz6wAqoMY7Lw/YwPuVOKwbDeKvhildA917JOEGFPYdzDURrqICLkV2fkotPBWvwOSYhAMf2EseLnkoh3KPNBQ6Mkr6W6ziyK/HOEayvIir0R6bw7YV2hu27BxYnPbE3ZZ+3S1bXOg5vNG2u/hdvZVn2hYxrd87alIVT7+5CDklKMKZzOJYG+3IK0aKVwft7J3DijPVuUs4s/0gVT79d9dyJQEqZ/3qxHB+bcfeKuWXrMZyX6KGHHd3V8rhQxI9OT5GH7FpPGeO26Vj2htHabO4h2jbzXrgPQucyTxjfn36XYuG9d7PmxT8+fez2DVwVZsPFiZqd9tEaPiYc+/BKlkh69lWBiUKWbHzPcadXlDmcvEZC3xw7BXctAz+VgCWCw2LgCDxY3jb2So8qHjY15eJHAsmh4RSdn2an2eMfSbGhCjjsfGeqBz9E9xX8kok1BMQ+4sU1dPhoS5JMbO926ynrPlZwp8g+KihlTsbQu3Cuc2i0NG27fyhTW2p8x/81VespRhrWQrgYzpxC+4h7HkpTHEXudCVpOB4OYfci4E5WDD0k3OvOdY+ccwDCbvDVt6QMeqHzpYJqmtl20xva3mnsQ/C/UEsDBBQAAAAIAAAAIQCUbn7UUwEAAOsCAAAiAAAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9wcm9ncmVzcy5weX1SPWvDMBDd9SuunmxwTKYOhgRKyNAlZOhSQjCKckpEZMlICh1K/3vPlh3bpe0tOt/Hu/d8x5h0toaqkvdwd1hVoOrGugDcGBt4UNZ4xvpYUDXGemG1RtFlC34SQ9OGa81PGlmsKrS9DClyH0HbDNGdDe8YGNu/vL1ud5strOB5uSyWjExo7j3snb049L6kCJCdURJbZVSoqtSjljkIbcWtfAw/HI45SG15OBJcy7moLYmxRokMFmsaarDswFprMYqqw6Dy7v2Rc8i9NXn/5ZURSJVJkkPHdGBV8zN2jCZDfkXqmse+D66C76XEghJ8cFMUNgIpCaRlhjdqGScNLCfq0mwK0lN5Wv0DRTtLE2WkJamJo5Urc2ndlnF0Y9cqPtlfaqMznT6jBYsZ6TUM1zBn47jy2F9MKpNwReg5wb0584C0gRt6+j3QDEcDn3H2V5Kxb1BLAwQUAAAACAAAACEATHjDVQ4CAAD7AwAAIAAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvdm9sdW1lLnB5dVPBbtswDL3rKzid7C4NknQY0AxpMAxdDkU3YAsGDIZhqDGdCHGsVJKbdob/fRIlNz1sPjjvMRT5+CgzVml1gKKoWttqLAqQh6PSFkTTKCusVI1hLMY0spA+3rcPWIijHLLvHB/R+1ZrpWNWrbZDgoOvQXUcot+U/Y2WseLr5y/r7z9+wgI6zucwHQHf+9/JxcWVw/cRf3R4FfG1w+uIpzNH7qRjM0cm/kQkM09WkVx5so7kw6RnjJVYATa10FtM/FDzOMqmFvIwB2P1CE6isVgSSeHyxqlucM7oAffICpxVQxaF/KPRGdoQFWaPpZvNNxhT5YTeacbNETc8z7hGo1q9QRPIY4vGEjZWabFFng+9jPyDCVVM4WYRaOid/rO51S/nOCkY5iUNw3gp5eDzBo/2vEgnHdCDN6WFNBg3l1S8oyo9lAoN+bDV6gS06o5U9mAVdKFJ/ynkSWsgDuadNgZ24glB1LU6/VJ1e8Db56NojLt9S0g6UtCnPA11vf8kx12qhMumUtzt9YnOeRTsrrx6oEk1vP5Jahdx8gd0Sbig/JETf1oMXoSLQd4+ti4m7ct5/1WthJ2H5R+E3ezcajWOq7auiSaaJ9nk8nqcv0+TbH+/WudLuUxd96FW+vbi0Jn/+mt3SDqgGw6/0z3I4HXblKidkarkoWTYe1CYUOFsmqdwAcMXloXgLM/ZX1BLAwQUAAAACAAAACEAq0qR7yUCAAA5BQAAHwAAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvd29ya3MucHmNVE1r3DAQvftXTH0oNvVu0h5NnUsTSglNIGmaQwhGscdesV5pkWT6Efa/dyRLjtVuoDoYS/P05vMpSWh1Su6grrvRjArrGvhuL5UBJoQ0zHAptMest+MT1mzPA+STFN3AG1PAJVmm74VSUnn8IPsApV9/uEOjeKOD4eu0TZLzL58vbr9BBamWetWQW6PGxugT1qMwq5b3qE2aJPfXN5e3r8J+SLXVhLq5vrs6t7APNsVmYFrDvbWVSVhAq8WOUueCm7rONA5dAXvZlkCkBUwuw2Y0HHUJlMRvFBrNAx0/5rA6gyspsHR0dlmWdU0shf+daOad4wk7JUfRagrT4QMyYE5fgnRAH6GvYBlqV4BtTOnKvwhojoh3QK2MogGp4gjOYKrYSx52KaSZEH+lNsd8apl9MOuO8YGLPsvhbZSp9RQwO64N26IgEA4aY7538H4ZcWT7+D/RGfUrtnsKtHOW2RLlsxl/Nrg3kMUT7GY3P0oy57yYG888NeVoCwJJZ6/TbQuyAmAtMyzrUuq6PnmeJ+aQ5ssSuFvrHk2WLsSYFvB8yN2xk0IOb6qot3H8zqW/jsdcFpOfh1ShlqNq8DsqTY7SR3LkPJQR/SGP+EnYWcpFJ4kodRq0P2bDNTSyRXCChA0qpHN7Ui3J8tdmy+vXDkWS2GpvmPYFxzZblKMk1TROjAXMinyScvACmIZk+ZotS1dV/1imdyi3c+ufJCseHlEkfwBQSwECFAMUAAAACAAAACEAneU6dwgAAAALAAAAEQAAAAAAAAAAAAAAJIEAAAAAYWdlbnQvX19pbml0X18ucHlQSwECFAMUAAAACAAAACEA1rSxaCoGAAC6EAAAEQAAAAAAAAAAAAAAJIE3AAAAYWdlbnQvX19tYWluX18ucHlQSwECFAMUAAAACAAAACEAollvyHQBAAD7AgAAFAAAAAAAAAAAAAAAJIGQBgAAYWdlbnQvY2VydGlmaWNhdGUucHlQSwECFAMUAAAACAAAACEA2JK3aOAEAAAwDQAAFgAAAAAAAAAAAAAAJIE2CAAAYWdlbnQvY29uZmlndXJhdGlvbi5weVBLAQIUAxQAAAAIAAAAIQCAHHRsjgYAABsXAAAPAAAAAAAAAAAAAAAkgUoNAABhZ2VudC9kZWNpZGUucHlQSwECFAMUAAAACAAAACEAEr5QAp0FAAAhEAAAEQAAAAAAAAAAAAAAJIEFFAAAYWdlbnQvZGVjbGFyZWQucHlQSwECFAMUAAAACAAAACEAcbUj/UsGAAC1DwAAEQAAAAAAAAAAAAAAJIHRGQAAYWdlbnQvZGVmYXVsdHMucHlQSwECFAMUAAAACAAAACEAclB1EbkBAACJAwAADwAAAAAAAAAAAAAAJIFLIAAAYWdlbnQvZXZlbnRzLnB5UEsBAhQDFAAAAAgAAAAhALJEBg2UAQAA+wMAAA0AAAAAAAAAAAAAACSBMSIAAGFnZW50L2dhdGUucHlQSwECFAMUAAAACAAAACEAB/PZmy8CAAC2BQAADQAAAAAAAAAAAAAAJIHwIwAAYWdlbnQvaG9sZC5weVBLAQIUAxQAAAAIAAAAIQDGFzdMZwgAAIgYAAAPAAAAAAAAAAAAAAAkgUomAABhZ2VudC9sYWJlbHMucHlQSwECFAMUAAAACAAAACEAl+SPMCwMAACDKQAADwAAAAAAAAAAAAAAJIHeLgAAYWdlbnQvbWVtYmVyLnB5UEsBAhQDFAAAAAgAAAAhAGnsYS6+AwAAbQoAAA0AAAAAAAAAAAAAACSBNzsAAGFnZW50L3BhZ2UucHlQSwECFAMUAAAACAAAACEALAE0VBgDAABfBwAAEgAAAAAAAAAAAAAAJIEgPwAAYWdlbnQvcXVlc3Rpb25zLnB5UEsBAhQDFAAAAAgAAAAhAKEEUxXYBwAARRoAAA0AAAAAAAAAAAAAACSBaEIAAGFnZW50L3Jlc3AucHlQSwECFAMUAAAACAAAACEA+HO0qJ8FAABaDwAAEAAAAAAAAAAAAAAAJIFrSgAAYWdlbnQvcm9sbGluZy5weVBLAQIUAxQAAAAIAAAAIQAoypMDFgcAADgVAAARAAAAAAAAAAAAAAAkgThQAABhZ2VudC9zZXR0aW5ncy5weVBLAQIUAxQAAAAIAAAAIQDsew6/FQUAAGEOAAANAAAAAAAAAAAAAAAkgX1XAABhZ2VudC92aWV3LnB5UEsBAhQDFAAAAAgAAAAhAAC+fWgIAAAACQAAACIAAAAAAAAAAAAAACSBvVwAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvX19pbml0X18ucHlQSwECFAMUAAAACAAAACEAAo6JChgKAADnHQAAKgAAAAAAAAAAAAAAJIEFXQAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9jZXJ0aWZpY2F0ZV9wYXRoLnB5UEsBAhQDFAAAAAgAAAAhAOtIVxbABwAAkhYAACYAAAAAAAAAAAAAACSBZWcAAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvY2VydGlmaWNhdGVzLnB5UEsBAhQDFAAAAAgAAAAhAN62XlkMAwAAqQYAAB8AAAAAAAAAAAAAACSBaW8AAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvZmlsZXMucHlQSwECFAMUAAAACAAAACEA0EH10tMDAAAvCQAAIwAAAAAAAAAAAAAAJIGycgAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9odHRwX2NhbGwucHlQSwECFAMUAAAACAAAACEAUyFRjdcJAAAAHgAAIgAAAAAAAAAAAAAAJIHGdgAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9rdWJlX2FwaS5weVBLAQIUAxQAAAAIAAAAIQDInRI6swIAAFcFAAAdAAAAAAAAAAAAAAAkgd2AAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2xvZy5weVBLAQIUAxQAAAAIAAAAIQD7KFWQJQMAAFwIAAAeAAAAAAAAAAAAAAAkgcuDAABzb3NfY29uc3RydWN0cy9ydW50aW1lL2xvb3AucHlQSwECFAMUAAAACAAAACEAfTdnNBEIAADrFgAAIQAAAAAAAAAAAAAAJIEshwAAc29zX2NvbnN0cnVjdHMvcnVudGltZS9tZXRyaWNzLnB5UEsBAhQDFAAAAAgAAAAhAJRuftRTAQAA6wIAACIAAAAAAAAAAAAAACSBfI8AAHNvc19jb25zdHJ1Y3RzL3J1bnRpbWUvcHJvZ3Jlc3MucHlQSwECFAMUAAAACAAAACEATHjDVQ4CAAD7AwAAIAAAAAAAAAAAAAAAJIEPkQAAc29zX2NvbnN0cnVjdHMvcnVudGltZS92b2x1bWUucHlQSwECFAMUAAAACAAAACEAq0qR7yUCAAA5BQAAHwAAAAAAAAAAAAAAJIFbkwAAc29zX2NvbnN0cnVjdHMvcnVudGltZS93b3Jrcy5weVBLBQYAAAAAHgAeABUIAAC9lQAAAAA=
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
        sos-constructs/agent-digest: sha256:56fae26c1b2ba8621434369c5eabfb467e732a37d230a4fa26dc08ddde2ed249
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
              value: sha256:56fae26c1b2ba8621434369c5eabfb467e732a37d230a4fa26dc08ddde2ed249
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
              value: sha256:56fae26c1b2ba8621434369c5eabfb467e732a37d230a4fa26dc08ddde2ed249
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
            name: redis-pubsub-agent-56fae26c1b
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
