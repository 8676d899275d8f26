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
      "pooler": {
        "name": "pgbouncer",
        "password_key": "pooler-password",
        "username_key": "pooler-username"
      },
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
          "host \"auth\",\"users\",\"emergency\",\"medical\",\"devices\" pgbouncer all scram-sha-256",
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
          "hostssl \"auth\",\"users\",\"emergency\",\"medical\",\"devices\" pgbouncer all scram-sha-256",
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
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: 8008
          protocol: TCP
        - port: 8009
          protocol: TCP
        - port: 9187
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
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  labels:
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/component: database
    app.kubernetes.io/part-of: sos-app
  name: postgres
  namespace: sos-app
spec:
  podMetricsEndpoints:
    - port: metrics
      interval: 30s
      path: /metrics
      relabelings:
        - action: replace
          replacement: postgres
          targetLabel: postgres_cluster
      scrapeTimeout: 10s
    - port: patroni
      interval: 30s
      path: /metrics
      relabelings:
        - action: replace
          replacement: postgres
          targetLabel: postgres_cluster
      scrapeTimeout: 10s
      scheme: https
      tlsConfig:
        ca:
          secret:
            key: ca.crt
            name: postgres-tls
        serverName: postgres-headless
    - port: agent
      interval: 30s
      path: /metrics
      relabelings:
        - action: replace
          replacement: postgres
          targetLabel: postgres_cluster
      scrapeTimeout: 10s
  selector:
    matchLabels:
      app.kubernetes.io/instance: postgres
      app.kubernetes.io/name: postgres
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  labels:
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: postgres
    app.kubernetes.io/component: database
    app.kubernetes.io/part-of: sos-app
  name: postgres
  namespace: sos-app
spec:
  groups:
    - name: postgres-availability
      rules:
        - alert: SosPostgresNoLeader
          expr: max by (namespace, postgres_cluster) (patroni_primary{namespace="sos-app",postgres_cluster="postgres"} + patroni_standby_leader{namespace="sos-app",postgres_cluster="postgres"}) < 1
          for: 1m
          labels:
            severity: critical
          annotations:
            description: Nobody can write. Patroni promotes a standby within seconds, unless it is paused or no healthy standby has every commit.
            runbook: |-
              - `patronictl list` says that Patroni is paused: run `patronictl resume`.
              - Otherwise bring back the member with the newest data. Its log says why it is not promoted.
              - Do not run `patronictl failover`: it loses the commits that only the missing member has.
            runbook_url: docs/how-to/runbook.md#sospostgresnoleader
            summary: "{{ $labels.namespace }}/{{ $labels.postgres_cluster }} has no primary"
        - alert: SosPostgresMultiplePrimaries
          expr: sum by (namespace, postgres_cluster) (patroni_primary{namespace="sos-app",postgres_cluster="postgres"}) > 1 or count by (namespace, postgres_cluster) (sos_pg_postmaster_in_recovery{namespace="sos-app",postgres_cluster="postgres"} == 0) > 1
          for: 1m
          labels:
            severity: critical
          annotations:
            description: Several members take writes. Only the writes of the member that holds the leader lock will survive.
            runbook: |-
              - The annotation `leader` of the ConfigMap `postgres-patroni-leader` names the member that holds the lock.
              - On every other primary, save the writes that matter (`pg_dump`). Then delete the pod. It comes back as a standby, without these writes.
            runbook_url: docs/how-to/runbook.md#sospostgresmultipleprimaries
            summary: "{{ $labels.namespace }}/{{ $labels.postgres_cluster }} has {{ $value }} primaries"
        - alert: SosPostgresBlind
          expr: absent(patroni_primary{namespace="sos-app",postgres_cluster="postgres"})
          for: 5m
          labels:
            severity: critical
          annotations:
            description: Prometheus reads no metrics, so no other alert can fire. All pods are gone, or Prometheus does not find or reach them.
            runbook: |-
              - Pods are missing: look at the nodes and at the pods' events.
              - Pods are ready: look at the targets in Prometheus. `monitoring.labels` must select the PodMonitor, and the NetworkPolicy admits the namespace `monitoring.namespace` only.
            runbook_url: docs/how-to/runbook.md#sospostgresblind
            summary: "{{ $labels.namespace }}/{{ $labels.postgres_cluster }} sends no metrics"
        - alert: SosPostgresMemberDown
          expr: sum by (namespace, postgres_cluster) (patroni_postgres_running{namespace="sos-app",postgres_cluster="postgres"}) < 3
          for: 5m
          labels:
            severity: warning
          annotations:
            description: The database works. After the next failure there may be no standby left to promote.
            runbook: |-
              - The pod is there, but does not run: its events name the image, the memory or the volume.
              - Its node is lost for ever, with a local volume: delete the claim `data-<pod>` and the pod. The member is then copied to another node.
              - Somebody has scaled by hand: set `instances` of HaPostgres to the same number.
            runbook_url: docs/how-to/runbook.md#sospostgresmemberdown
            summary: "{{ $labels.namespace }}/{{ $labels.postgres_cluster }} is down to {{ $value }} members"
        - alert: SosPostgresExporterDown
          expr: patroni_postgres_running{namespace="sos-app",postgres_cluster="postgres"} == 1 unless on (namespace, pod) pg_up{namespace="sos-app",postgres_cluster="postgres"} == 1
          for: 5m
          labels:
            severity: warning
          annotations:
            description: The member runs, but sends no metrics of its own. Alerts about its connections, replication, locks and archiving cannot fire.
            runbook: |-
              - All connections are in use, the usual reason: see SosPostgresConnectionsExhausted.
              - Otherwise the exporter's log has the reason: the memory limit, the socket, or the role `monitoring`, which cannot log in.
            runbook_url: docs/how-to/runbook.md#sospostgresexporterdown
            summary: The exporter of {{ $labels.pod }} reads nothing from its PostgreSQL
        - alert: SosPostgresFailoverHappened
          expr: max by (namespace, postgres_cluster) (patroni_postgres_timeline{namespace="sos-app",postgres_cluster="postgres"}) > max by (namespace, postgres_cluster) (patroni_postgres_timeline{namespace="sos-app",postgres_cluster="postgres"} offset 10m)
          for: 0m
          labels:
            severity: info
          annotations:
            description: Another member became the primary within the last ten minutes.
            runbook: |-
              - A rollout or a drain did it: do nothing.
              - Otherwise the log of the former primary says why it lost the lock. Add `--previous` if its container has restarted.
            runbook_url: docs/how-to/runbook.md#sospostgresfailoverhappened
            summary: "{{ $labels.namespace }}/{{ $labels.postgres_cluster }} changed its primary"
        - alert: SosPostgresFailoverFlapping
          expr: max by (namespace, postgres_cluster) (patroni_postgres_timeline{namespace="sos-app",postgres_cluster="postgres"}) - max by (namespace, postgres_cluster) (patroni_postgres_timeline{namespace="sos-app",postgres_cluster="postgres"} offset 1h) >= 3
          for: 0m
          labels:
            severity: warning
          annotations:
            description: Each change interrupts writes for seconds. The usual reasons are too little memory or CPU, a slow disk, or an unsteady API server.
            runbook: |-
              - Find what the former primaries have in common: node, memory, disk.
              - `patronictl pause` stops the changes while you look. But then no standby replaces a primary that fails. Run `patronictl resume` afterwards.
            runbook_url: docs/how-to/runbook.md#sospostgresfailoverflapping
            summary: "{{ $labels.namespace }}/{{ $labels.postgres_cluster }} changed its primary {{ $value }} times within an hour"
        - alert: SosPostgresServerRestarts
          expr: changes(sos_pg_postmaster_start_time_seconds{namespace="sos-app",postgres_cluster="postgres"}[1h]) >= 3
          for: 0m
          labels:
            severity: warning
          annotations:
            description: PostgreSQL crashes, and starts again in the same pod. Each time, all its clients lose their connections.
            runbook: |-
              - The log says `terminated by signal 9`: out of memory. Raise `resources.memory_limit`, or lower `work_mem` or the number of connections.
              - It says `PANIC`: look at the disk.
              - Otherwise look at the statement that the log names.
            runbook_url: docs/how-to/runbook.md#sospostgresserverrestarts
            summary: PostgreSQL in {{ $labels.pod }} started {{ $value }} times within an hour
    - name: postgres-patroni
      rules:
        - alert: SosPostgresPatroniPaused
          expr: max by (namespace, postgres_cluster) (patroni_is_paused{namespace="sos-app",postgres_cluster="postgres"}) == 1
          for: 1h
          labels:
            severity: warning
          annotations:
            description: Somebody has paused Patroni. A primary that fails now is not replaced.
            runbook: Run `patronictl resume` when the maintenance is over.
            runbook_url: docs/how-to/runbook.md#sospostgrespatronipaused
            summary: Automatic failover of {{ $labels.namespace }}/{{ $labels.postgres_cluster }} is off
        - alert: SosPostgresApiServerUnreachable
          expr: time() - patroni_dcs_last_seen{namespace="sos-app",postgres_cluster="postgres"} > 60
          for: 1m
          labels:
            severity: warning
          annotations:
            description: A standby without the Kubernetes API cannot be promoted. A primary goes on only while it reaches every member.
            runbook: |-
              - All members have the fault: restore the API server.
              - One member has it: check its node's network. The option `api_server_ports` must have the port of the API server.
              - The log says 403: somebody has changed the Role. Apply the chart again.
            runbook_url: docs/how-to/runbook.md#sospostgresapiserverunreachable
            summary: "{{ $labels.pod }} has not reached the Kubernetes API for {{ $value | humanizeDuration }}"
        - alert: SosPostgresFailsafeActive
          expr: max by (namespace, postgres_cluster) (patroni_failsafe_mode_is_active{namespace="sos-app",postgres_cluster="postgres"}) == 1
          for: 2m
          labels:
            severity: critical
          annotations:
            description: "The Kubernetes API is away. The primary goes on only while it reaches every member: if one more pod fails, writes stop."
            runbook: Restore the API server. Do not restart or delete database pods until it is back.
            runbook_url: docs/how-to/runbook.md#sospostgresfailsafeactive
            summary: "{{ $labels.namespace }}/{{ $labels.postgres_cluster }} runs without the Kubernetes API"
        - alert: SosPostgresPendingRestart
          expr: patroni_pending_restart{namespace="sos-app",postgres_cluster="postgres"} == 1
          for: 1h
          labels:
            severity: info
          annotations:
            description: A changed setting takes effect only when PostgreSQL starts again.
            runbook: |-
              - A rollout stands still: the step `rolling` in the log of the primary's agent says why.
              - Otherwise run `patronictl restart postgres-patroni <pod>`, standbys first.
            runbook_url: docs/how-to/runbook.md#sospostgrespendingrestart
            summary: "{{ $labels.pod }} waits for a restart to take on new settings"
    - name: postgres-replication
      rules:
        - alert: SosPostgresReplicaNotStreaming
          expr: patroni_replica{namespace="sos-app",postgres_cluster="postgres"} == 1 unless on (namespace, pod) patroni_postgres_streaming{namespace="sos-app",postgres_cluster="postgres"} == 1
          for: 10m
          labels:
            severity: warning
          annotations:
            description: The standby falls behind, cannot be promoted, and makes the primary keep WAL. The agent has restarted it once, unless Patroni is paused.
            runbook: |-
              - The log says `new timeline … forked off`: delete the pod. pg_rewind corrects it at the next start.
              - It says `requested WAL segment has already been removed`, or a restart did not help: copy the member with `patronictl reinit postgres-patroni <pod>`.
              - It says `could not connect`: check the network and the replication password.
            runbook_url: docs/how-to/runbook.md#sospostgresreplicanotstreaming
            summary: "{{ $labels.pod }} is a standby but does not stream"
        - alert: SosPostgresSyncStandbyMissing
          expr: max by (namespace, postgres_cluster) (sos_pg_sync_standbys{namespace="sos-app",postgres_cluster="postgres"}) < 1
          for: 2m
          labels:
            severity: critical
          annotations:
            description: If the primary's volume is lost now, acknowledged writes are lost too, because no standby confirms commits. In strict mode writes hang.
            runbook: |-
              - Bring a standby back: see SosPostgresMemberDown and SosPostgresReplicaNotStreaming.
              - Do not delete the primary or its volume.
            runbook_url: docs/how-to/runbook.md#sospostgressyncstandbymissing
            summary: Commits of {{ $labels.namespace }}/{{ $labels.postgres_cluster }} exist in one copy only
        - alert: SosPostgresReplicationLag
          expr: sos_pg_replication_lag_seconds{namespace="sos-app",postgres_cluster="postgres"} > 60
          for: 5m
          labels:
            severity: warning
          annotations:
            description: Clients of the read-only Service see old data. A failover to this member takes longer.
            runbook: |-
              - A long query on the member delays replay: end it, or wait for `max_standby_streaming_delay`.
              - Somebody has paused replay: run `SELECT pg_wal_replay_resume()` there.
              - The member's disk or CPU is too slow: give it more.
              - The primary writes a burst: it passes.
            runbook_url: docs/how-to/runbook.md#sospostgresreplicationlag
            summary: "{{ $labels.pod }} is {{ $value | humanizeDuration }} behind"
        - alert: SosPostgresSlotRetainsWal
          expr: sos_pg_slot_retained_bytes{namespace="sos-app",postgres_cluster="postgres"} > 5 * 2^30
          for: 10m
          labels:
            severity: warning
          annotations:
            description: The slot's consumer is away or too slow, and the primary keeps WAL for it. Above `max_slot_wal_keep_size` the consumer must be copied again.
            runbook: |-
              - A member: bring it back.
              - A logical slot: start its consumer.
              - Nobody needs the slot: run `SELECT pg_drop_replication_slot('…')`.
            runbook_url: docs/how-to/runbook.md#sospostgresslotretainswal
            summary: Slot {{ $labels.slot_name }} on {{ $labels.pod }} keeps {{ $value | humanize1024 }}B of WAL
        - alert: SosPostgresSlotLostWal
          expr: sos_pg_slot_wal_lost{namespace="sos-app",postgres_cluster="postgres"} == 1
          for: 5m
          labels:
            severity: warning
          annotations:
            description: The slot's consumer cannot catch up any more.
            runbook: |-
              - A member: copy it again with `patronictl reinit postgres-patroni <pod>`.
              - A logical slot: drop it, and create its subscription again.
            runbook_url: docs/how-to/runbook.md#sospostgresslotlostwal
            summary: WAL for slot {{ $labels.slot_name }} on {{ $labels.pod }} is gone or about to go
    - name: postgres-capacity
      rules:
        - alert: SosPostgresConnectionsHigh
          expr: sos_pg_connections_used_ratio{namespace="sos-app",postgres_cluster="postgres"} > 0.8
          for: 5m
          labels:
            severity: warning
          annotations:
            description: When no connection is left, services are refused.
            runbook: |-
              - Lower the pool sizes of the services that have most, or use a pooler.
              - Otherwise raise `max_connections`, and the memory with it.
            runbook_url: docs/how-to/runbook.md#sospostgresconnectionshigh
            summary: "{{ $labels.pod }} uses {{ $value | humanizePercentage }} of its connections"
        - alert: SosPostgresConnectionsExhausted
          expr: sos_pg_connections_used_ratio{namespace="sos-app",postgres_cluster="postgres"} > 0.95
          for: 1m
          labels:
            severity: critical
          annotations:
            description: Services are refused, or will be in a moment.
            runbook: |-
              - End idle connections: `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE state = 'idle' AND state_change < now() - interval '10 min'`.
              - Then see SosPostgresConnectionsHigh.
            runbook_url: docs/how-to/runbook.md#sospostgresconnectionsexhausted
            summary: "{{ $labels.pod }} has hardly a connection left ({{ $value | humanizePercentage }} used)"
        - alert: SosPostgresLongTransaction
          expr: sos_pg_transactions_oldest_seconds{namespace="sos-app",postgres_cluster="postgres"} > 1800 or sos_pg_transactions_oldest_idle_seconds{namespace="sos-app",postgres_cluster="postgres"} > 600
          for: 5m
          labels:
            severity: warning
          annotations:
            description: The transaction keeps vacuum from removing dead rows, and may hold locks.
            runbook: |-
              - It is a backup or a report: let it end.
              - Its state is `idle in transaction`: a client forgot to commit. Run `SELECT pg_terminate_backend(<pid>)`, and correct the client.
            runbook_url: docs/how-to/runbook.md#sospostgreslongtransaction
            summary: A transaction in {{ $labels.pod }} has been open for {{ $value | humanizeDuration }}
        - alert: SosPostgresLockWait
          expr: sos_pg_lock_waits_oldest_seconds{namespace="sos-app",postgres_cluster="postgres"} > 60
          for: 2m
          labels:
            severity: warning
          annotations:
            description: Requests of users wait for this lock.
            runbook: |-
              - The blocker is the pid in `blocked_by` that does not wait itself. End it with `SELECT pg_terminate_backend(<pid>)`.
              - If it was a migration, run it again with `lock_timeout`.
            runbook_url: docs/how-to/runbook.md#sospostgreslockwait
            summary: A session in {{ $labels.pod }} has waited {{ $value | humanizeDuration }} for a lock
        - alert: SosPostgresDeadlocks
          expr: sum by (namespace, postgres_cluster, pod, datname) (increase(pg_stat_database_deadlocks{namespace="sos-app",postgres_cluster="postgres"}[15m])) > 5
          for: 0m
          labels:
            severity: warning
          annotations:
            description: Transactions wait for each other. PostgreSQL ends one of them each time, and its request fails.
            runbook: The log has both statements after `deadlock detected`. Let them take their locks in the same order, or let the services try again.
            runbook_url: docs/how-to/runbook.md#sospostgresdeadlocks
            summary: "{{ $value | humanize }} deadlocks in {{ $labels.datname }} within a quarter of an hour"
        - alert: SosPostgresTransactionIdAge
          expr: max by (namespace, postgres_cluster, datname) (sos_pg_database_xid_age{namespace="sos-app",postgres_cluster="postgres"}) > 5e8 or max by (namespace, postgres_cluster, datname) (sos_pg_database_mxid_age{namespace="sos-app",postgres_cluster="postgres"}) > 5e8
          for: 1h
          labels:
            severity: warning
          annotations:
            description: Vacuum does not keep up. Near 2 billion transactions, PostgreSQL stops taking writes.
            runbook: |-
              - End what holds vacuum back: old transactions, prepared transactions, slots.
              - Then run `VACUUM (FREEZE, VERBOSE)` on the oldest tables of that database.
            runbook_url: docs/how-to/runbook.md#sospostgrestransactionidage
            summary: Database {{ $labels.datname }} has not been frozen for {{ $value | humanize }} transactions
        - alert: SosPostgresCheckpointsTooOften
          expr: increase(pg_stat_bgwriter_checkpoints_req_total{namespace="sos-app",postgres_cluster="postgres"}[1h]) > 5 and increase(pg_stat_bgwriter_checkpoints_req_total{namespace="sos-app",postgres_cluster="postgres"}[1h]) > increase(pg_stat_bgwriter_checkpoints_timed_total{namespace="sos-app",postgres_cluster="postgres"}[1h])
          for: 30m
          labels:
            severity: warning
          annotations:
            description: WAL fills `max_wal_size` too fast. Commits are slower, and more WAL is written.
            runbook: |-
              - A bulk load runs: it passes.
              - Otherwise raise `max_wal_size` in `parameters`. The volume should hold ten times as much.
            runbook_url: docs/how-to/runbook.md#sospostgrescheckpointstoooften
            summary: "{{ $labels.pod }} was forced to {{ $value | humanize }} checkpoints within an hour"
        - alert: SosPostgresInvalidIndex
          expr: max by (namespace, postgres_cluster, datname) (sos_pg_index_invalid{namespace="sos-app",postgres_cluster="postgres"}) > 0
          for: 2h
          labels:
            severity: info
          annotations:
            description: A `CREATE INDEX CONCURRENTLY` has failed. What it left slows every write, and serves no query.
            runbook: Run `REINDEX INDEX CONCURRENTLY` in that database, or drop the index and create it again.
            runbook_url: docs/how-to/runbook.md#sospostgresinvalidindex
            summary: Database {{ $labels.datname }} has {{ $value }} invalid indexes
        - alert: SosPostgresExporterErrors
          expr: pg_exporter_last_scrape_error{namespace="sos-app",postgres_cluster="postgres"} == 1 or pg_exporter_user_queries_load_error{namespace="sos-app",postgres_cluster="postgres"} == 1
          for: 10m
          labels:
            severity: warning
          annotations:
            description: Some metrics are missing, so some alerts cannot fire. Or the server refuses all connections.
            runbook: "The log names the query and the reason: no right to connect, a time-out, or a file that cannot be read."
            runbook_url: docs/how-to/runbook.md#sospostgresexportererrors
            summary: The exporter in {{ $labels.pod }} cannot read everything
    - name: postgres-storage
      rules:
        - alert: SosPostgresVolumeFilling
          expr: kubelet_volume_stats_available_bytes{namespace="sos-app",persistentvolumeclaim=~"data-postgres-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="sos-app",persistentvolumeclaim=~"data-postgres-[0-9]+"} < 0.2
          for: 10m
          labels:
            severity: warning
          annotations:
            description: PostgreSQL stops when its volume is full.
            runbook: |-
              - Databases grow: raise `storage` of HaPostgres, and give the old size as `storage_template`. The storage class needs `allowVolumeExpansion`.
              - WAL grows: a slot or the archiver keeps it. Mend that first.
            runbook_url: docs/how-to/runbook.md#sospostgresvolumefilling
            summary: "{{ $labels.persistentvolumeclaim }} has {{ $value | humanizePercentage }} left"
        - alert: SosPostgresVolumeFillsSoon
          expr: predict_linear(kubelet_volume_stats_available_bytes{namespace="sos-app",persistentvolumeclaim=~"data-postgres-[0-9]+"}[6h], 86400) < 0 and kubelet_volume_stats_available_bytes{namespace="sos-app",persistentvolumeclaim=~"data-postgres-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="sos-app",persistentvolumeclaim=~"data-postgres-[0-9]+"} < 0.5
          for: 1h
          labels:
            severity: warning
          annotations:
            description: More than half of the volume is in use. As it grows now, it is full within a day.
            runbook: |-
              - WAL grows: a slot or the archiver keeps it. Mend that first.
              - A database grows: stop what fills it, or enlarge the volume as in SosPostgresVolumeFilling.
            runbook_url: docs/how-to/runbook.md#sospostgresvolumefillssoon
            summary: "{{ $labels.persistentvolumeclaim }} is full within a day if it goes on like this"
        - alert: SosPostgresVolumeFull
          expr: kubelet_volume_stats_available_bytes{namespace="sos-app",persistentvolumeclaim=~"data-postgres-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="sos-app",persistentvolumeclaim=~"data-postgres-[0-9]+"} < 0.05
          for: 2m
          labels:
            severity: critical
          annotations:
            description: PostgreSQL stops when it cannot write WAL.
            runbook: |-
              - Enlarge the volume now: raise `storage` of HaPostgres, give the old size as `storage_template`, and apply.
              - Or drop a slot that nobody needs, and run `CHECKPOINT`.
              - Never delete files in `pg_wal` by hand.
            runbook_url: docs/how-to/runbook.md#sospostgresvolumefull
            summary: "{{ $labels.persistentvolumeclaim }} has {{ $value | humanizePercentage }} left"
        - alert: SosPostgresChecksumFailure
          expr: sos_pg_database_checksum_failures{namespace="sos-app",postgres_cluster="postgres"} > 0
          for: 0m
          labels:
            severity: critical
          annotations:
            description: "Data are damaged on this member: its disk or memory gives back something else than was written."
            runbook: |-
              - It is the primary: run `patronictl switchover` first.
              - Then copy the member to another node: `kubectl cordon <node>`, and delete the claim `data-<pod>` and the pod.
              - Replace the disk.
            runbook_url: docs/how-to/runbook.md#sospostgreschecksumfailure
            summary: "{{ $labels.pod }} read {{ $value }} damaged pages in {{ $labels.datname }}"
    - name: postgres-backup
      rules:
        - alert: SosPostgresArchiveFailing
          expr: sos_pg_archive_failing{namespace="sos-app",postgres_cluster="postgres"} == 1 and on (namespace, pod) sos_pg_postmaster_in_recovery{namespace="sos-app",postgres_cluster="postgres"} == 0
          for: 10m
          labels:
            severity: critical
          annotations:
            description: New changes are in no backup, and WAL fills the volume.
            runbook: |-
              - The log has the output of `archive_command`: refused credentials, a full bucket, or a NetworkPolicy. Correct that.
              - PostgreSQL tries again by itself. Nothing is lost while the volume has room.
            runbook_url: docs/how-to/runbook.md#sospostgresarchivefailing
            summary: "{{ $labels.pod }} cannot archive its WAL"
        - alert: SosPostgresArchiveStuck
          expr: sos_pg_archive_pending_segments{namespace="sos-app",postgres_cluster="postgres"} > 0 unless on (namespace, pod) pg_stat_archiver_last_archive_age{namespace="sos-app",postgres_cluster="postgres"} < 900 and on (namespace, pod) sos_pg_postmaster_in_recovery{namespace="sos-app",postgres_cluster="postgres"} == 0
          for: 15m
          labels:
            severity: critical
          annotations:
            description: "`archive_command` hangs, or the archiver does not run. New changes are in no backup, and WAL fills the volume."
            runbook: |-
              - End the hanging process in the pod. PostgreSQL starts it again.
              - Then give `archive_command` a limit of its own: `timeout 300 …`.
            runbook_url: docs/how-to/runbook.md#sospostgresarchivestuck
            summary: "{{ $labels.pod }} has {{ $value }} WAL segments waiting, and has archived none for a quarter of an hour"
    - name: postgres-agent
      rules:
        - alert: SosPostgresAgentFailing
          expr: sos_agent_reconcile_success{namespace="sos-app",postgres_cluster="postgres",step!="rolling"} == 0
          for: 10m
          labels:
            severity: warning
          annotations:
            description: The database runs, but changed databases, users, passwords, settings or certificates do not arrive.
            runbook: |-
              - The agent's log has the reason, such as a missing Secret key or SQL that fails. Correct that; the agent tries again by itself.
              - While the step `failover` fails, the fast failover does not work.
              - While the step `labels` fails, a former primary stays out of its Services.
            runbook_url: docs/how-to/runbook.md#sospostgresagentfailing
            summary: The agent in {{ $labels.pod }} cannot finish {{ $labels.step }}
        - alert: SosPostgresRolloutStuck
          expr: sos_agent_reconcile_success{namespace="sos-app",postgres_cluster="postgres",step="rolling"} == 0
          for: 1m
          labels:
            severity: warning
          annotations:
            description: A new pod does not work yet, so no other pod is replaced. The others serve as before, with one standby less to fail over to.
            runbook: |-
              - The step `rolling` in the log of the primary's agent names the pod. Its events and logs say why it does not work.
              - The new version is at fault: apply the manifests of the version before.
              - Otherwise correct the manifests, and apply them.
            runbook_url: docs/how-to/runbook.md#sospostgresrolloutstuck
            summary: A rolling update of the members has made no progress for ten minutes
        - alert: SosPostgresAgentStuck
          expr: time() - max by (namespace, postgres_cluster, pod) (sos_agent_last_success_timestamp_seconds{namespace="sos-app",postgres_cluster="postgres"}) > 900
          for: 5m
          labels:
            severity: warning
          annotations:
            description: The agent hangs, or all its steps fail. No change of a ConfigMap or Secret arrives.
            runbook: |-
              - An agent that hangs is restarted by itself. If the alert stays, its log says why.
              - Deleting the pod restarts everything in it. Begin with a standby.
            runbook_url: docs/how-to/runbook.md#sospostgresagentstuck
            summary: The agent in {{ $labels.pod }} has finished nothing for {{ $value | humanizeDuration }}
        - alert: SosPostgresAgentDown
          expr: patroni_postgres_running{namespace="sos-app",postgres_cluster="postgres"} == 1 unless on (namespace, pod) sos_agent_last_success_timestamp_seconds{namespace="sos-app",postgres_cluster="postgres"}
          for: 10m
          labels:
            severity: warning
          annotations:
            description: The member runs without its agent. After a failure, nothing repairs it or removes a dead primary from the Service.
            runbook: |-
              - The agent restarts again and again: read its log with `--previous`, and check its memory limit.
              - It runs: check the NetworkPolicy and port 8009.
              - Two pods have the label `role=primary`: remove it from the dead one with `kubectl -n sos-app label pod <pod> role-`.
            runbook_url: docs/how-to/runbook.md#sospostgresagentdown
            summary: The agent in {{ $labels.pod }} is missing
        - alert: SosPostgresAgentActed
          expr: time() - (sos_agent_last_action_timestamp_seconds{namespace="sos-app",postgres_cluster="postgres"} > 0) < 3600
          for: 0m
          labels:
            severity: warning
          annotations:
            description: "The agent has repaired its member: it restarted a standby that did not stream (`restart`), or copied it again (`reinitialize`)."
            runbook: |-
              - It happened after a failover: do nothing.
              - Otherwise find out why the standby lost its stream. It was away for long, or `max_slot_wal_keep_size` is too small.
            runbook_url: docs/how-to/runbook.md#sospostgresagentacted
            summary: "The agent in {{ $labels.pod }} acted on its member within the last hour: {{ $labels.action }}"
    - name: postgres-certificates
      rules:
        - alert: SosPostgresCertificateEndsSoon
          expr: min by (namespace, postgres_cluster) (sos_agent_certificate_expiry_timestamp_seconds{namespace="sos-app",postgres_cluster="postgres"}) - time() < clamp_max(min by (namespace, postgres_cluster) (sos_agent_certificate_expiry_timestamp_seconds{namespace="sos-app",postgres_cluster="postgres"} - sos_agent_certificate_start_timestamp_seconds{namespace="sos-app",postgres_cluster="postgres"}) / 3, 2592000) * 2 / 3
          for: 15m
          labels:
            severity: warning
          annotations:
            description: The renewal is overdue. When the certificate ends, the server refuses new connections of clients and standbys.
            runbook: |-
              - `sosctl secrets check --cluster -n sos-app` says what ends. If it is the CA, renew that first.
              - From cert-manager: `kubectl -n sos-app describe certificate postgres-tls` has the reason. Correct it, then run `cmctl -n sos-app renew postgres-tls`.
              - Your own Secret: write a new pair of the same CA into it.
              - Made by `sosctl secrets generate`: the new pair has a new CA. Put both CAs into `ca.crt`, and take the old one out when every client has both.
              - No pod needs a restart.
            runbook_url: docs/how-to/runbook.md#sospostgrescertificateendssoon
            summary: The certificate of {{ $labels.namespace }}/{{ $labels.postgres_cluster }} ends in {{ $value | humanizeDuration }} and has not been renewed
        - alert: SosPostgresCertificateEnds
          expr: min by (namespace, postgres_cluster) (sos_agent_certificate_expiry_timestamp_seconds{namespace="sos-app",postgres_cluster="postgres"}) - time() < clamp_max(min by (namespace, postgres_cluster) (sos_agent_certificate_expiry_timestamp_seconds{namespace="sos-app",postgres_cluster="postgres"} - sos_agent_certificate_start_timestamp_seconds{namespace="sos-app",postgres_cluster="postgres"}) / 3, 2592000) / 10
          for: 1m
          labels:
            severity: critical
          annotations:
            description: When the certificate has ended, clients and standbys cannot connect any more. Open connections go on.
            runbook: |-
              - Write a new pair into the Secret now: see SosPostgresCertificateEndsSoon. It is in use within two minutes.
              - Do not restart pods before that: it ends the connections that still work.
            runbook_url: docs/how-to/runbook.md#sospostgrescertificateends
            summary: "The certificate of {{ $labels.namespace }}/{{ $labels.postgres_cluster }} ends in {{ $value | humanizeDuration }} (negative: it has ended)"
        - alert: SosPostgresCertificateDiffers
          expr: sos_agent_certificate_expiry_timestamp_seconds{namespace="sos-app",postgres_cluster="postgres"} != on (namespace, postgres_cluster) group_left () max by (namespace, postgres_cluster) (sos_agent_certificate_expiry_timestamp_seconds{namespace="sos-app",postgres_cluster="postgres"})
          for: 15m
          labels:
            severity: warning
          annotations:
            description: The new certificate has not reached this member. When the old one ends, clients refuse it. With another CA, the other members refuse it now.
            runbook: |-
              - The step `certificate` in its agent's log has a reason: correct that.
              - Otherwise its node does not bring the new Secret: look at the node, or delete the pod (a standby first).
            runbook_url: docs/how-to/runbook.md#sospostgrescertificatediffers
            summary: "{{ $labels.pod }} still serves an older certificate than the other members"
    - name: postgres-pooler
      rules:
        - alert: SosPostgresPoolerDown
          expr: max by (namespace, postgres_cluster, side) (sos_pooler_up{namespace="sos-app",postgres_cluster="postgres"}) < 1 or absent(sos_pooler_up{namespace="sos-app",postgres_cluster="postgres"})
          for: 2m
          labels:
            severity: critical
          annotations:
            description: Clients of the pooler are refused. Or Prometheus reads no metrics of its pods.
            runbook: |-
              - Pods do not start: their events name the image, the memory or the nodes. With `Init:Error`, the log of the container `render` names a Secret key.
              - Pods are ready: Prometheus does not reach port 8010. Check the PodMonitor `postgres-pooler` and the NetworkPolicy.
              - Until the pooler is back, services may use `postgres-service`. Watch `max_connections`.
            runbook_url: docs/how-to/runbook.md#sospostgrespoolerdown
            summary: No pooler of {{ $labels.namespace }}/{{ $labels.postgres_cluster }} answers{{ with $labels.side }} (side {{ . }}){{ end }}
        - alert: SosPostgresPoolerPodDown
          expr: min by (namespace, postgres_cluster) (sum by (namespace, postgres_cluster, side) (sos_pooler_up{namespace="sos-app",postgres_cluster="postgres"})) < 2
          for: 15m
          labels:
            severity: warning
          annotations:
            description: The pods that are left hold all clients. The next failure may leave none.
            runbook: |-
              - `Pending`: no node has room.
              - Never ready: nobody can log in through this pod. Its agent's log says why.
              - Restarts: read the log with `--previous`. `pooler.memory_limit` needs 3 KiB for each client, 40 KiB with TLS.
              - Somebody has scaled by hand: set `replicas` of Pooler to the same number.
            runbook_url: docs/how-to/runbook.md#sospostgrespoolerpoddown
            summary: The pooler of {{ $labels.namespace }}/{{ $labels.postgres_cluster }} is down to {{ $value }} pods
        - alert: SosPostgresPoolerNotServing
          expr: sos_pooler_serves{namespace="sos-app",postgres_cluster="postgres"} == 0 and on (namespace, postgres_cluster) max by (namespace, postgres_cluster) (patroni_primary{namespace="sos-app",postgres_cluster="postgres"}) == 1
          for: 2m
          labels:
            severity: critical
          annotations:
            description: PgBouncer runs, but its clients get errors or no answer. Requests of services fail.
            runbook: |-
              - The alert names the side, `primary` or `readonly`. The log of the container with that name has the reason.
              - `certificate verify failed`: `ca.crt` in the database's Secret is not of the CA that signed its `tls.crt`.
              - `authentication failed`: the server has another password than `pooler-password`. The step `pooler` in the log of the primary's agent says why.
              - `connect failed` or `timeout`: check the NetworkPolicy, DNS, and whether the Service has endpoints.
              - `no more connections`: see SosPostgresPoolerClientsExhausted.
              - Only one pod has the fault: delete it.
            runbook_url: docs/how-to/runbook.md#sospostgrespoolernotserving
            summary: Clients of {{ $labels.pod }} get no server (side {{ $labels.side }}), though there is a primary
        - alert: SosPostgresPoolerClientsWait
          expr: max by (namespace, postgres_cluster, pod, side, database) (sos_pooler_longest_wait_seconds{namespace="sos-app",postgres_cluster="postgres"}) > 30 / 2
          for: 2m
          labels:
            severity: critical
          annotations:
            description: Clients wait for a server connection. After `query_wait_timeout` they get an error.
            runbook: |-
              - Long transactions, or some that wait for a lock, use all server connections (`sv_active`): see SosPostgresLongTransaction and SosPostgresLockWait.
              - Many short ones use them: see SosPostgresPoolerPoolExhausted.
              - There are no server connections: see SosPostgresPoolerNotServing.
            runbook_url: docs/how-to/runbook.md#sospostgrespoolerclientswait
            summary: Clients of {{ $labels.database }} have waited {{ $value | humanizeDuration }} for a server in {{ $labels.pod }} (side {{ $labels.side }})
        - alert: SosPostgresPoolerPoolExhausted
          expr: sum by (namespace, postgres_cluster, pod, side, database) (sos_pooler_clients{namespace="sos-app",postgres_cluster="postgres",state="waiting"}) > 0 and on (namespace, postgres_cluster, pod, side, database) sum by (namespace, postgres_cluster, pod, side, database) (sos_pooler_servers{namespace="sos-app",postgres_cluster="postgres",state="active"}) >= on (namespace, postgres_cluster, pod, side, database) sos_pooler_pool_size{namespace="sos-app",postgres_cluster="postgres"}
          for: 10m
          labels:
            severity: warning
          annotations:
            description: All server connections of this pool are busy, and clients queue. Requests are slow.
            runbook: |-
              - Sessions are `idle in transaction`: the service does something else before it commits. Correct the service.
              - Statements are slow: `pg_stat_statements` names them.
              - Otherwise raise `pool_size` of Pooler. No pod restarts.
            runbook_url: docs/how-to/runbook.md#sospostgrespoolerpoolexhausted
            summary: "The pool of {{ $labels.database }} in {{ $labels.pod }} is used up: {{ $value }} clients wait (side {{ $labels.side }})"
        - alert: SosPostgresPoolerClientsHigh
          expr: sum by (namespace, postgres_cluster, side) (sos_pooler_client_connections{namespace="sos-app",postgres_cluster="postgres"}) / (max by (namespace, postgres_cluster, side) (sos_pooler_client_connections_limit{namespace="sos-app",postgres_cluster="postgres"}) * (2 - 1)) > 0.8
          for: 15m
          labels:
            severity: warning
          annotations:
            description: If one pod goes, the others can hardly hold all clients. Above 100 %, clients are then refused.
            runbook: |-
              - A service has more connections than it needs (`cl_active`): lower its pool size.
              - Otherwise raise `max_clients` or `replicas` of Pooler. Each client needs 3 KiB of `pooler.memory_limit`, 40 KiB with TLS.
            runbook_url: docs/how-to/runbook.md#sospostgrespoolerclientshigh
            summary: Clients of the pooler of {{ $labels.namespace }}/{{ $labels.postgres_cluster }} use {{ $value | humanizePercentage }} of what is left when one pod goes (side {{ $labels.side }})
        - alert: SosPostgresPoolerClientsExhausted
          expr: sos_pooler_client_connections{namespace="sos-app",postgres_cluster="postgres"} / sos_pooler_client_connections_limit{namespace="sos-app",postgres_cluster="postgres"} > 0.95
          for: 1m
          labels:
            severity: critical
          annotations:
            description: "New clients are refused, or will be in a moment: `no more connections allowed (max_client_conn)`."
            runbook: |-
              - One service opens connections and closes none: restart it.
              - One pod has nearly all clients: restart the services one after the other, so that they spread.
              - Otherwise raise `max_clients` of Pooler. No pod restarts.
            runbook_url: docs/how-to/runbook.md#sospostgrespoolerclientsexhausted
            summary: "{{ $labels.pod }} takes hardly any more clients ({{ $value | humanizePercentage }} of max_clients used, side {{ $labels.side }})"
        - alert: SosPostgresPoolerAgentFailing
          expr: sos_pooler_config_current{namespace="sos-app",postgres_cluster="postgres"} == 0 or sos_pooler_password_current{namespace="sos-app",postgres_cluster="postgres"} == 0
          for: 10m
          labels:
            severity: warning
          annotations:
            description: PgBouncer goes on with its old configuration and password.
            runbook: |-
              - The log of its agent has the reason: a missing Secret key, a refused setting, or a console that does not answer.
              - It is about the password: see the step `pooler` in the log of the primary's agent.
            runbook_url: docs/how-to/runbook.md#sospostgrespooleragentfailing
            summary: The agent in {{ $labels.pod }} cannot give PgBouncer what is mounted
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: pgbouncer
    app.kubernetes.io/component: pooler
    app.kubernetes.io/part-of: sos-app
  name: postgres-pooler-config
  namespace: sos-app
data:
  primary.ini: |
    ; A change arrives by RELOAD within two minutes; of listen_* and unix_socket_* by new pods.

    [databases]
    auth = host=postgres-service port=5432 dbname=auth max_db_connections=5 connect_query='SELECT pg_catalog.pg_terminate_backend(pg_catalog.pg_backend_pid()) FROM (SELECT pg_catalog.pg_is_in_recovery() AS standby) AS s WHERE standby'
    users = host=postgres-service port=5432 dbname=users max_db_connections=5 connect_query='SELECT pg_catalog.pg_terminate_backend(pg_catalog.pg_backend_pid()) FROM (SELECT pg_catalog.pg_is_in_recovery() AS standby) AS s WHERE standby'
    emergency = host=postgres-service port=5432 dbname=emergency max_db_connections=5 connect_query='SELECT pg_catalog.pg_terminate_backend(pg_catalog.pg_backend_pid()) FROM (SELECT pg_catalog.pg_is_in_recovery() AS standby) AS s WHERE standby'
    medical = host=postgres-service port=5432 dbname=medical max_db_connections=5 connect_query='SELECT pg_catalog.pg_terminate_backend(pg_catalog.pg_backend_pid()) FROM (SELECT pg_catalog.pg_is_in_recovery() AS standby) AS s WHERE standby'
    devices = host=postgres-service port=5432 dbname=devices max_db_connections=5 connect_query='SELECT pg_catalog.pg_terminate_backend(pg_catalog.pg_backend_pid()) FROM (SELECT pg_catalog.pg_is_in_recovery() AS standby) AS s WHERE standby'

    [pgbouncer]
    ; every address of the pod, of both IP versions
    listen_addr = *
    ; the Service's port leads here
    listen_port = 6432
    ; all clients come back at once after a failover (default 128)
    listen_backlog = 1024
    ; the agent's way to the console
    unix_socket_dir = /run/sos/primary
    ; nobody else's
    unix_socket_mode = 0700
    ; what the server stores; clients' keys are used to log in there, so that no password is kept here
    auth_type = scram-sha-256
    ; only the role that looks the others up
    auth_file = /run/sos/userlist.txt
    ; the role that may call the function below and nothing else
    auth_user = pgbouncer
    ; the verifiers as they are now: a changed password needs nothing here
    auth_query = SELECT l.usename, l.passwd FROM pg_catalog.pg_proc AS p JOIN pg_catalog.pg_roles AS r ON r.oid OPERATOR(pg_catalog.=) p.proowner, LATERAL sos_pooler.lookup(CASE WHEN p.prosecdef AND pg_catalog.random() IS NOT NULL THEN $1::pg_catalog.name END) AS l WHERE p.oid OPERATOR(pg_catalog.=) pg_catalog.to_regprocedure('sos_pooler.lookup(pg_catalog.name)') AND r.rolsuper AND p.prosecdef
    ; option pool_mode
    pool_mode = transaction
    ; option pool_size
    default_pool_size = 4
    ; option max_clients; one more is refused
    max_client_conn = 1000
    ; option query_wait_timeout: outlasts a failover
    query_wait_timeout = 30
    ; a node that is gone does not answer; the next try may reach its successor (default 15)
    server_connect_timeout = 3
    ; after a failure the next try (default 15)
    server_login_retry = 1
    ; a connection unused for this long is tried before it is lent (default 30)
    server_check_delay = 5
    ; default
    server_check_query = select 1
    ; connections spread again over the standbys, and leave a member that changed its role (default 3600)
    server_lifetime = 600
    ; the database and nobody else
    server_tls_sslmode = verify-full
    ; as mounted from the database's Secret
    server_tls_ca_file = /etc/sos/postgres-ca/ca.crt
    ; a Service keeps its address; DNS may be what fails together with a node (default 15)
    dns_max_ttl = 600
    ; after a failure ask again (default 15)
    dns_nxdomain_ttl = 1
    ; a peer that is gone is noticed in about ten seconds
    tcp_keepidle = 5
    ; as above
    tcp_keepintvl = 2
    ; as above
    tcp_keepcnt = 3
    ; milliseconds for which what was sent may stay unacknowledged: a query to a dead node fails
    tcp_user_timeout = 5000
    ; option ignore_startup_parameters: taken, and forgotten
    ignore_startup_parameters = extra_float_digits,options
    ; probes and pools would fill the log; the server logs its own
    log_connections = 0
    ; as above
    log_disconnections = 0
    ; they are metrics
    log_stats = 0
  readonly.ini: |
    ; A change arrives by RELOAD within two minutes; of listen_* and unix_socket_* by new pods.

    [databases]
    auth = host=postgres-readonly-service port=5432 dbname=auth max_db_connections=5
    users = host=postgres-readonly-service port=5432 dbname=users max_db_connections=5
    emergency = host=postgres-readonly-service port=5432 dbname=emergency max_db_connections=5
    medical = host=postgres-readonly-service port=5432 dbname=medical max_db_connections=5
    devices = host=postgres-readonly-service port=5432 dbname=devices max_db_connections=5

    [pgbouncer]
    ; every address of the pod, of both IP versions
    listen_addr = *
    ; the Service's port leads here
    listen_port = 6433
    ; all clients come back at once after a failover (default 128)
    listen_backlog = 1024
    ; the agent's way to the console
    unix_socket_dir = /run/sos/readonly
    ; nobody else's
    unix_socket_mode = 0700
    ; what the server stores; clients' keys are used to log in there, so that no password is kept here
    auth_type = scram-sha-256
    ; only the role that looks the others up
    auth_file = /run/sos/userlist.txt
    ; the role that may call the function below and nothing else
    auth_user = pgbouncer
    ; the verifiers as they are now: a changed password needs nothing here
    auth_query = SELECT l.usename, l.passwd FROM pg_catalog.pg_proc AS p JOIN pg_catalog.pg_roles AS r ON r.oid OPERATOR(pg_catalog.=) p.proowner, LATERAL sos_pooler.lookup(CASE WHEN p.prosecdef AND pg_catalog.random() IS NOT NULL THEN $1::pg_catalog.name END) AS l WHERE p.oid OPERATOR(pg_catalog.=) pg_catalog.to_regprocedure('sos_pooler.lookup(pg_catalog.name)') AND r.rolsuper AND p.prosecdef
    ; option pool_mode
    pool_mode = transaction
    ; option pool_size
    default_pool_size = 4
    ; option max_clients; one more is refused
    max_client_conn = 1000
    ; option query_wait_timeout: outlasts a failover
    query_wait_timeout = 30
    ; a node that is gone does not answer; the next try may reach its successor (default 15)
    server_connect_timeout = 3
    ; after a failure the next try (default 15)
    server_login_retry = 1
    ; a connection unused for this long is tried before it is lent (default 30)
    server_check_delay = 5
    ; default
    server_check_query = select 1
    ; connections spread again over the standbys, and leave a member that changed its role (default 3600)
    server_lifetime = 600
    ; the database and nobody else
    server_tls_sslmode = verify-full
    ; as mounted from the database's Secret
    server_tls_ca_file = /etc/sos/postgres-ca/ca.crt
    ; a Service keeps its address; DNS may be what fails together with a node (default 15)
    dns_max_ttl = 600
    ; after a failure ask again (default 15)
    dns_nxdomain_ttl = 1
    ; a peer that is gone is noticed in about ten seconds
    tcp_keepidle = 5
    ; as above
    tcp_keepintvl = 2
    ; as above
    tcp_keepcnt = 3
    ; milliseconds for which what was sent may stay unacknowledged: a query to a dead node fails
    tcp_user_timeout = 5000
    ; option ignore_startup_parameters: taken, and forgotten
    ignore_startup_parameters = extra_float_digits,options
    ; probes and pools would fill the log; the server logs its own
    log_connections = 0
    ; as above
    log_disconnections = 0
    ; they are metrics
    log_stats = 0
  primary-tls.ini: |
    ; The start of pods that have a certificate. The file included ends in section [pgbouncer], which goes on here:
    ; a second section of that name would forget the first.
    %include /etc/sos/pooler/primary.ini

    ; who speaks no TLS is refused
    client_tls_sslmode = require
    ; TLS 1.2 and 1.3
    client_tls_protocols = secure
    ; the agent's copy, which it has examined; a new one arrives by RELOAD
    client_tls_cert_file = /run/sos/tls/tls.crt
    ; as above
    client_tls_key_file = /run/sos/tls/tls.key
  readonly-tls.ini: |
    ; The start of pods that have a certificate. The file included ends in section [pgbouncer], which goes on here:
    ; a second section of that name would forget the first.
    %include /etc/sos/pooler/readonly.ini

    ; who speaks no TLS is refused
    client_tls_sslmode = require
    ; TLS 1.2 and 1.3
    client_tls_protocols = secure
    ; the agent's copy, which it has examined; a new one arrives by RELOAD
    client_tls_cert_file = /run/sos/tls/tls.crt
    ; as above
    client_tls_key_file = /run/sos/tls/tls.key
  pooler.json: |
    {
      "bin_dir": "/usr/lib/postgresql/15/bin",
      "certificate": {
        "secret": "postgres-pooler-tls",
        "services": [
          "postgres-pooler-service",
          "postgres-pooler-readonly-service"
        ]
      },
      "database": "auth",
      "password_key": "pooler-password",
      "pause_seconds": 30,
      "primary": {
        "dbname": "auth",
        "host": "postgres-service",
        "port": "5432"
      },
      "role": "pgbouncer",
      "sides": {
        "primary": {
          "port": "6432",
          "socket_dir": "/run/sos/primary"
        },
        "readonly": {
          "port": "6433",
          "socket_dir": "/run/sos/readonly"
        }
      },
      "username_key": "pooler-username"
    }
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: pgbouncer
    app.kubernetes.io/component: pooler
    app.kubernetes.io/part-of: sos-app
  name: postgres-pooler
  namespace: sos-app
automountServiceAccountToken: false
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: pgbouncer
    app.kubernetes.io/component: pooler
    app.kubernetes.io/part-of: sos-app
  name: postgres-pooler
  namespace: sos-app
spec:
  egress:
    - ports:
        - port: 5432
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
  ingress:
    - from:
        - podSelector: {}
      ports:
        - port: 6432
          protocol: TCP
        - port: 6433
          protocol: TCP
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: 8010
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: postgres
      app.kubernetes.io/name: pgbouncer
  policyTypes:
    - Ingress
    - Egress
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: pgbouncer
    app.kubernetes.io/component: pooler
    app.kubernetes.io/part-of: sos-app
  name: postgres-pooler-service
  namespace: sos-app
spec:
  ports:
    - name: postgres
      port: 5432
      protocol: TCP
      targetPort: primary
  selector:
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: pgbouncer
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: pgbouncer
    app.kubernetes.io/component: pooler
    app.kubernetes.io/part-of: sos-app
  name: postgres-pooler-readonly-service
  namespace: sos-app
spec:
  ports:
    - name: postgres
      port: 5432
      protocol: TCP
      targetPort: readonly
  selector:
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: pgbouncer
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: pgbouncer
    app.kubernetes.io/component: pooler
    app.kubernetes.io/part-of: sos-app
  name: postgres-pooler
  namespace: sos-app
spec:
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: postgres
      app.kubernetes.io/name: pgbouncer
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: primary
        sos-constructs/agent-digest: sha256:820b08c287b3ebb3624d728376f22dde13cde070f9bbd6652966f1e2cc35cdd2
        sos-constructs/restart-checksum: de667686b5463654a9b9ca74c03fa8a869c2386095c80110c340e9993e2a716a
      labels:
        app.kubernetes.io/instance: postgres
        app.kubernetes.io/name: pgbouncer
        app.kubernetes.io/component: pooler
        app.kubernetes.io/part-of: sos-app
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/instance: postgres
                    app.kubernetes.io/name: pgbouncer
                topologyKey: kubernetes.io/hostname
              weight: 100
      automountServiceAccountToken: false
      containers:
        - image: ghcr.io/cloudnative-pg/pgbouncer:1.24.1
          imagePullPolicy: IfNotPresent
          name: primary
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          command:
            - pgbouncer
            - /etc/sos/pooler/primary-tls.ini
          lifecycle:
            preStop:
              exec:
                command:
                  - sleep
                  - "8"
          livenessProbe:
            tcpSocket:
              port: primary
            timeoutSeconds: 3
            failureThreshold: 6
            periodSeconds: 10
          ports:
            - containerPort: 6432
              name: primary
              protocol: TCP
          readinessProbe:
            tcpSocket:
              port: primary
            timeoutSeconds: 3
            failureThreshold: 2
            periodSeconds: 5
          resources:
            limits:
              cpu: "1"
              memory: 128Mi
            requests:
              cpu: 50m
              memory: 32Mi
          startupProbe:
            exec:
              command:
                - test
                - -e
                - /run/sos/served
            failureThreshold: 3600
            periodSeconds: 1
          volumeMounts:
            - mountPath: /etc/sos/pooler
              name: config
              readOnly: true
            - mountPath: /run/sos
              name: runtime
            - mountPath: /etc/sos/postgres-ca
              name: postgres-ca
              readOnly: true
        - image: ghcr.io/cloudnative-pg/pgbouncer:1.24.1
          imagePullPolicy: IfNotPresent
          name: readonly
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          command:
            - pgbouncer
            - /etc/sos/pooler/readonly-tls.ini
          lifecycle:
            preStop:
              exec:
                command:
                  - sleep
                  - "8"
          livenessProbe:
            tcpSocket:
              port: readonly
            timeoutSeconds: 3
            failureThreshold: 6
            periodSeconds: 10
          ports:
            - containerPort: 6433
              name: readonly
              protocol: TCP
          readinessProbe:
            tcpSocket:
              port: readonly
            timeoutSeconds: 3
            failureThreshold: 2
            periodSeconds: 5
          resources:
            limits:
              cpu: "1"
              memory: 128Mi
            requests:
              cpu: 50m
              memory: 32Mi
          startupProbe:
            exec:
              command:
                - test
                - -e
                - /run/sos/served
            failureThreshold: 3600
            periodSeconds: 1
          volumeMounts:
            - mountPath: /etc/sos/pooler
              name: config
              readOnly: true
            - mountPath: /run/sos
              name: runtime
            - mountPath: /etc/sos/postgres-ca
              name: postgres-ca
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
            - agent.pooler
            - run
          env:
            - name: PYTHONDONTWRITEBYTECODE
              value: "1"
            - name: PYTHONPATH
              value: /opt/sos
            - name: SOS_AGENT_DIGEST
              value: sha256:820b08c287b3ebb3624d728376f22dde13cde070f9bbd6652966f1e2cc35cdd2
            - name: SOS_CONFIG_DIR
              value: /etc/sos/pooler
            - name: SOS_CREDENTIALS_DIR
              value: /etc/sos/credentials
            - name: SOS_POOLER_PORT
              value: "8010"
            - name: SOS_RUNTIME_DIR
              value: /run/sos
            - name: SOS_SERVER_CA_DIR
              value: /etc/sos/postgres-ca
            - name: SOS_CERTIFICATES_DIR
              value: /etc/sos/tls
          resources:
            limits:
              cpu: 200m
              memory: 128Mi
            requests:
              cpu: 20m
              memory: 48Mi
          volumeMounts:
            - mountPath: /opt/sos
              name: agent
              readOnly: true
            - mountPath: /etc/sos/pooler
              name: config
              readOnly: true
            - mountPath: /etc/sos/credentials
              name: credentials
              readOnly: true
            - mountPath: /run/sos
              name: runtime
            - mountPath: /etc/sos/postgres-ca
              name: postgres-ca
              readOnly: true
            - mountPath: /etc/sos/tls
              name: certificates
              readOnly: true
          lifecycle:
            preStop:
              exec:
                command:
                  - python3
                  - -m
                  - agent.pooler
                  - drain
          livenessProbe:
            failureThreshold: 3
            httpGet:
              path: /health
              port: agent
              scheme: HTTP
            periodSeconds: 10
            timeoutSeconds: 5
          ports:
            - containerPort: 8010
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
            - agent.pooler
            - render
          env:
            - name: PYTHONDONTWRITEBYTECODE
              value: "1"
            - name: PYTHONPATH
              value: /opt/sos
            - name: SOS_AGENT_DIGEST
              value: sha256:820b08c287b3ebb3624d728376f22dde13cde070f9bbd6652966f1e2cc35cdd2
            - name: SOS_CONFIG_DIR
              value: /etc/sos/pooler
            - name: SOS_CREDENTIALS_DIR
              value: /etc/sos/credentials
            - name: SOS_POOLER_PORT
              value: "8010"
            - name: SOS_RUNTIME_DIR
              value: /run/sos
            - name: SOS_SERVER_CA_DIR
              value: /etc/sos/postgres-ca
            - name: SOS_CERTIFICATES_DIR
              value: /etc/sos/tls
          resources:
            limits:
              cpu: 200m
              memory: 128Mi
            requests:
              cpu: 20m
              memory: 48Mi
          volumeMounts:
            - mountPath: /opt/sos
              name: agent
            - mountPath: /etc/sos/agent
              name: agent-archive
              readOnly: true
            - mountPath: /etc/sos/pooler
              name: config
              readOnly: true
            - mountPath: /etc/sos/credentials
              name: credentials
              readOnly: true
            - mountPath: /run/sos
              name: runtime
            - mountPath: /etc/sos/postgres-ca
              name: postgres-ca
              readOnly: true
            - mountPath: /etc/sos/tls
              name: certificates
              readOnly: true
          terminationMessagePolicy: FallbackToLogsOnError
      securityContext:
        fsGroup: 996
        runAsGroup: 996
        runAsNonRoot: true
        runAsUser: 998
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: postgres-pooler
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: postgres
              app.kubernetes.io/name: pgbouncer
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir:
            sizeLimit: 8Mi
          name: agent
        - configMap:
            defaultMode: 292
            name: postgres-pooler-agent-820b08c287
          name: agent-archive
        - configMap:
            defaultMode: 292
            name: postgres-pooler-config
          name: config
        - name: credentials
          secret:
            secretName: postgres-credentials
            defaultMode: 288
            items:
              - key: pooler-password
                path: pooler-password
              - key: pooler-username
                path: pooler-username
            optional: true
        - emptyDir:
            medium: Memory
            sizeLimit: 1Mi
          name: runtime
        - name: postgres-ca
          secret:
            defaultMode: 292
            items:
              - key: ca.crt
                path: ca.crt
            secretName: postgres-tls
        - name: certificates
          secret:
            defaultMode: 288
            optional: true
            secretName: postgres-pooler-tls
      priorityClassName: sos-app-high
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: pgbouncer
    app.kubernetes.io/component: pooler
    app.kubernetes.io/part-of: sos-app
  name: postgres-pooler
  namespace: sos-app
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: postgres
      app.kubernetes.io/name: pgbouncer
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  labels:
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/name: pgbouncer
    app.kubernetes.io/component: pooler
    app.kubernetes.io/part-of: sos-app
  name: postgres-pooler
  namespace: sos-app
spec:
  podMetricsEndpoints:
    - port: agent
      interval: 30s
      path: /metrics
      relabelings:
        - action: replace
          replacement: postgres
          targetLabel: postgres_cluster
      scrapeTimeout: 10s
  selector:
    matchLabels:
      app.kubernetes.io/instance: postgres
      app.kubernetes.io/name: pgbouncer
