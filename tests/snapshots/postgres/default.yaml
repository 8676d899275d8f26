apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/component: database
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
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/component: database
    app.kubernetes.io/part-of: sos-app
  name: postgres
  namespace: sos-app
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/component: database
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
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/component: database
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
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/component: database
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
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/component: database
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
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/component: database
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
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/component: database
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
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/component: database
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
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/component: database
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
