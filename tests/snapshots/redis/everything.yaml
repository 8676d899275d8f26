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
      "instances": 5,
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
        "activedefrag": "yes",
        "appendfsync": "everysec",
        "appendonly": "yes",
        "client-output-buffer-limit": "normal 0 0 0 replica 134217728 67108864 60 pubsub 67108864 16777216 60",
        "maxmemory": "536870912",
        "maxmemory-clients": "268435456",
        "maxmemory-policy": "allkeys-lru",
        "min-io-threads-avoid-copy-reply": "0",
        "min-replicas-max-lag": "2",
        "min-replicas-to-write": "2",
        "min-string-size-avoid-copy-reply": "0",
        "min-string-size-avoid-copy-reply-threaded": "0",
        "notify-keyspace-events": "Ex",
        "repl-backlog-size": "16777216",
        "repl-diskless-sync-delay": "1",
        "save": "",
        "tcp-keepalive": "60"
      },
      "start_settings": {
        "databases": "32"
      },
      "storage": "20Gi"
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
  - apiGroups:
      - ""
    resourceNames:
      - data-redis-0
      - data-redis-1
      - data-redis-2
      - data-redis-3
      - data-redis-4
      - data-redis-5
      - data-redis-6
    resources:
      - persistentvolumeclaims
    verbs:
      - get
      - patch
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
        - podSelector:
            matchLabels:
              app: auth
        - ipBlock:
            cidr: 203.0.113.0/24
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: redis
              app.kubernetes.io/name: redis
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
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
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
  externalTrafficPolicy: Local
  type: LoadBalancer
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
  replicas: 5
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
        sos-constructs/restart-checksum: 21e54e6189044256d8fda9fee65b6c0b99abfbdf6b863842d46dc03d3097f03d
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
        fsGroup: 1000680000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000680000
        runAsNonRoot: true
        runAsUser: 1000680000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: redis
      terminationGracePeriodSeconds: 60
      tolerations:
        - key: dedicated
          operator: Exists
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
        storageClassName: fast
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
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis-tls
  namespace: sos-app
spec:
  dnsNames:
    - redis-service
    - redis-service.sos-app
    - redis-service.sos-app.svc
    - redis-service.sos-app.svc.cluster.local
    - redis-readonly-service
    - redis-readonly-service.sos-app
    - redis-readonly-service.sos-app.svc
    - redis-readonly-service.sos-app.svc.cluster.local
    - redis-headless
    - redis-headless.sos-app
    - redis-headless.sos-app.svc
    - redis-headless.sos-app.svc.cluster.local
    - redis-0.redis-headless
    - redis-0.redis-headless.sos-app
    - redis-0.redis-headless.sos-app.svc
    - redis-0.redis-headless.sos-app.svc.cluster.local
    - redis-1.redis-headless
    - redis-1.redis-headless.sos-app
    - redis-1.redis-headless.sos-app.svc
    - redis-1.redis-headless.sos-app.svc.cluster.local
    - redis-2.redis-headless
    - redis-2.redis-headless.sos-app
    - redis-2.redis-headless.sos-app.svc
    - redis-2.redis-headless.sos-app.svc.cluster.local
    - redis-3.redis-headless
    - redis-3.redis-headless.sos-app
    - redis-3.redis-headless.sos-app.svc
    - redis-3.redis-headless.sos-app.svc.cluster.local
    - redis-4.redis-headless
    - redis-4.redis-headless.sos-app
    - redis-4.redis-headless.sos-app.svc
    - redis-4.redis-headless.sos-app.svc.cluster.local
    - redis-5.redis-headless
    - redis-5.redis-headless.sos-app
    - redis-5.redis-headless.sos-app.svc
    - redis-5.redis-headless.sos-app.svc.cluster.local
    - redis-6.redis-headless
    - redis-6.redis-headless.sos-app
    - redis-6.redis-headless.sos-app.svc
    - redis-6.redis-headless.sos-app.svc.cluster.local
    - redis.example.org
  duration: 2160h0m0s
  issuerRef:
    group: cert-manager.io
    kind: Issuer
    name: ca
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
    size: 256
  renewBefore: 720h0m0s
  secretName: redis-tls
  secretTemplate:
    labels:
      app.kubernetes.io/instance: redis
      app.kubernetes.io/name: redis
      app.kubernetes.io/component: database
      app.kubernetes.io/part-of: sos-app
  usages:
    - digital signature
    - server auth
    - client auth
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis
  namespace: sos-app
spec:
  podMetricsEndpoints:
    - port: agent
      interval: 15s
      path: /metrics
      relabelings:
        - action: replace
          replacement: redis
          targetLabel: redis_cluster
      scrapeTimeout: 10s
  selector:
    matchLabels:
      app.kubernetes.io/instance: redis
      app.kubernetes.io/name: redis
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
  name: redis
  namespace: sos-app
spec:
  groups:
    - name: redis-availability
      rules:
        - alert: SosRedisNoPrimary
          expr: absent(redis_primary{namespace="sos-app",redis_cluster="redis"} == 1)
          for: 1m
          labels:
            severity: critical
          annotations:
            description: Nobody can write. Two of three members are gone, or no member that runs has the data.
            runbook: |-
              - Bring back the missing members: look at pods, nodes and volumes.
              - All members wait, and say that their volumes are empty: a member with data is missing. Bring it back.
              - Its volume is lost for good, and you accept an empty Redis: delete that pod's claim and the pod.
            runbook_url: docs/how-to/runbook.md#sosredisnoprimary
            summary: "No member leads: nobody can write"
        - alert: SosRedisTwoPrimaries
          expr: sum(redis_primary{namespace="sos-app",redis_cluster="redis"}) > 1
          for: 1m
          labels:
            severity: critical
          annotations:
            description: A primary was cut off, and does not know its successor. It refuses writes now. What it took before that is lost.
            runbook: "Find out why the pods cannot reach each other: the node, the network plugin or a NetworkPolicy. The older primary then becomes a replica."
            runbook_url: docs/how-to/runbook.md#sosredistwoprimaries
            summary: "{{ $value }} members say that they lead"
        - alert: SosRedisMemberMissing
          expr: (count(redis_up{namespace="sos-app",redis_cluster="redis"} == 1) or vector(0)) < 5
          for: 10m
          labels:
            severity: warning
          annotations:
            description: The next failure may leave no majority. Then nobody can write.
            runbook: The events of the missing pod say why it does not start, or the logs of its containers `check`, `agent` and `redis`.
            runbook_url: docs/how-to/runbook.md#sosredismembermissing
            summary: Only {{ $value }} of the members run
        - alert: SosRedisReplicaBehind
          expr: redis_up{namespace="sos-app",redis_cluster="redis"} == 1 and redis_in_sync{namespace="sos-app",redis_cluster="redis"} == 0
          for: 10m
          labels:
            severity: warning
          annotations:
            description: This member serves no reads, and cannot take over.
            runbook: |-
              - The log of the container `redis` says why copying fails.
              - The primary closes the connection because of its output buffer: raise `resources.memory_limit`. The buffer grows with it.
            runbook_url: docs/how-to/runbook.md#sosredisreplicabehind
            summary: "{{ $labels.pod }} does not have the primary's data"
    - name: redis-capacity
      rules:
        - alert: SosRedisMemoryFull
          expr: redis_memory_used_bytes{namespace="sos-app",redis_cluster="redis"} / redis_memory_max_bytes{namespace="sos-app",redis_cluster="redis"} > 0.9 and increase(redis_evicted_keys_total{namespace="sos-app",redis_cluster="redis"}[10m]) == 0
          for: 10m
          labels:
            severity: warning
          annotations:
            description: At 100 % a cache removes keys, as it should. An instance that may remove none refuses writes.
            runbook: Let keys expire, or raise `resources.memory_limit`.
            runbook_url: docs/how-to/runbook.md#sosredismemoryfull
            summary: "{{ $labels.pod }} uses {{ $value | humanizePercentage }} of the memory for data"
        - alert: SosRedisClientsCutOff
          expr: increase(redis_client_output_buffer_limit_disconnections_total{namespace="sos-app",redis_cluster="redis"}[10m]) > 0
          for: 0m
          labels:
            severity: warning
          annotations:
            description: A subscriber reads too slowly, and was disconnected. It loses the messages until it returns.
            runbook: |-
              - Make the subscriber faster, or let several share the work.
              - Otherwise raise `client-output-buffer-limit` in `parameters`.
            runbook_url: docs/how-to/runbook.md#sosredisclientscutoff
            summary: "{{ $labels.pod }} has disconnected clients that read too slowly"
        - alert: SosRedisConnectionsRefused
          expr: increase(redis_rejected_connections_total{namespace="sos-app",redis_cluster="redis"}[10m]) > 0
          for: 0m
          labels:
            severity: warning
          annotations:
            description: "`maxclients` connections are open. New clients are refused."
            runbook: |-
              - A client opens connections and closes none: restart it.
              - Otherwise raise `maxclients` in `parameters`.
            runbook_url: docs/how-to/runbook.md#sosredisconnectionsrefused
            summary: "{{ $labels.pod }} refuses connections"
        - alert: SosRedisVolumeFull
          expr: kubelet_volume_stats_available_bytes{namespace="sos-app",persistentvolumeclaim=~"data-redis-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="sos-app",persistentvolumeclaim=~"data-redis-[0-9]+"} < 0.15
          for: 5m
          labels:
            severity: critical
          annotations:
            description: When the volume is full, the member refuses writes.
            runbook: Raise `storage`, and give the old size as `storage_template`. The storage class needs `allowVolumeExpansion`.
            runbook_url: docs/how-to/runbook.md#sosredisvolumefull
            summary: The volume {{ $labels.persistentvolumeclaim }} has {{ $value | humanizePercentage }} left
        - alert: SosRedisCannotPersist
          expr: redis_aof_last_write_status{namespace="sos-app",redis_cluster="redis"} == 0 or redis_aof_last_bgrewrite_status{namespace="sos-app",redis_cluster="redis"} == 0
          for: 5m
          labels:
            severity: critical
          annotations:
            description: After a failed write to its volume, the member refuses writes. If only rewriting fails, the file grows until the volume is full.
            runbook: The log says why. Usually the volume is full or read-only.
            runbook_url: docs/how-to/runbook.md#sosrediscannotpersist
            summary: "{{ $labels.pod }} cannot write its data to the volume"
    - name: redis-agent
      rules:
        - alert: SosRedisAgentFailing
          expr: sos_agent_reconcile_success{namespace="sos-app",redis_cluster="redis",step!="rolling"} == 0
          for: 10m
          labels:
            severity: warning
          annotations:
            description: While the step `labels` fails, the Service does not follow a new primary. While another fails, changed passwords, settings or certificates do not arrive.
            runbook: The agent's log has the reason. Correct that; the agent tries again by itself.
            runbook_url: docs/how-to/runbook.md#sosredisagentfailing
            summary: The agent in {{ $labels.pod }} cannot finish {{ $labels.step }}
        - alert: SosRedisSentinelDown
          expr: redis_up{namespace="sos-app",redis_cluster="redis"} == 1 and redis_sentinel_up{namespace="sos-app",redis_cluster="redis"} == 0
          for: 5m
          labels:
            severity: warning
          annotations:
            description: When two Sentinels are gone, nobody replaces a lost primary.
            runbook: |-
              - The log of the container `sentinel` says why. It starts again by itself.
              - If it does not, delete the pod.
            runbook_url: docs/how-to/runbook.md#sosredissentineldown
            summary: The Sentinel of {{ $labels.pod }} does not answer
        - alert: SosRedisRolloutStuck
          expr: sos_agent_reconcile_success{namespace="sos-app",redis_cluster="redis",step="rolling"} == 0
          for: 1m
          labels:
            severity: warning
          annotations:
            description: A new pod does not work yet, so no other pod is replaced. The others serve as before.
            runbook: |-
              - The step `rolling` in the log of the primary's agent names the pod. Its events and logs say why it does not work.
              - The new version is at fault: apply the manifests of the version before.
            runbook_url: docs/how-to/runbook.md#sosredisrolloutstuck
            summary: A rolling update of the members has made no progress for ten minutes
        - alert: SosRedisCertificateEnds
          expr: sos_agent_certificate_expiry_timestamp_seconds{namespace="sos-app",redis_cluster="redis"} - time() < 2592000 / 2
          for: 1h
          labels:
            severity: warning
          annotations:
            description: When the certificate has ended, clients that verify it cannot connect.
            runbook: |-
              - Renew the Secret `redis-tls`. No pod needs a restart.
              - From cert-manager: the events of the Certificate say why it was not renewed.
            runbook_url: docs/how-to/runbook.md#sosrediscertificateends
            summary: The certificate of {{ $labels.pod }} ends in {{ $value | humanizeDuration }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: redis
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: sos-app
    grafana_dashboard: "1"
  name: redis-dashboard
  namespace: sos-app
data:
  sos-app-redis.json: |
    {
     "annotations": {
      "list": []
     },
     "editable": false,
     "fiscalYearStartMonth": 0,
     "graphTooltip": 1,
     "links": [],
     "panels": [
      {
       "collapsed": false,
       "gridPos": {
        "h": 1,
        "w": 24,
        "x": 0,
        "y": 0
       },
       "id": 1,
       "panels": [],
       "title": "Now",
       "type": "row"
      },
      {
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "description": "Exactly one.",
       "fieldConfig": {
        "defaults": {
         "color": {
          "mode": "thresholds"
         },
         "mappings": [],
         "thresholds": {
          "mode": "absolute",
          "steps": [
           {
            "color": "green",
            "value": null
           }
          ]
         },
         "unit": "short"
        },
        "overrides": []
       },
       "gridPos": {
        "h": 4,
        "w": 4,
        "x": 0,
        "y": 1
       },
       "id": 2,
       "options": {
        "colorMode": "value",
        "graphMode": "none",
        "justifyMode": "auto",
        "orientation": "auto",
        "reduceOptions": {
         "calcs": [
          "lastNotNull"
         ],
         "fields": "",
         "values": false
        },
        "textMode": "name"
       },
       "targets": [
        {
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "redis_primary{namespace=\"sos-app\",redis_cluster=\"redis\"} == 1",
         "instant": true,
         "legendFormat": "{{pod}}",
         "range": false,
         "refId": "A"
        }
       ],
       "title": "Primary",
       "type": "stat"
      },
      {
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "description": "",
       "fieldConfig": {
        "defaults": {
         "color": {
          "mode": "thresholds"
         },
         "mappings": [],
         "thresholds": {
          "mode": "absolute",
          "steps": [
           {
            "color": "green",
            "value": null
           }
          ]
         },
         "unit": "short"
        },
        "overrides": []
       },
       "gridPos": {
        "h": 4,
        "w": 4,
        "x": 4,
        "y": 1
       },
       "id": 3,
       "options": {
        "colorMode": "value",
        "graphMode": "none",
        "justifyMode": "auto",
        "orientation": "auto",
        "reduceOptions": {
         "calcs": [
          "lastNotNull"
         ],
         "fields": "",
         "values": false
        },
        "textMode": "value"
       },
       "targets": [
        {
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum(redis_up{namespace=\"sos-app\",redis_cluster=\"redis\"})",
         "instant": true,
         "legendFormat": "__auto",
         "range": false,
         "refId": "A"
        }
       ],
       "title": "Members running",
       "type": "stat"
      },
      {
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "description": "",
       "fieldConfig": {
        "defaults": {
         "color": {
          "mode": "thresholds"
         },
         "mappings": [],
         "thresholds": {
          "mode": "absolute",
          "steps": [
           {
            "color": "green",
            "value": null
           }
          ]
         },
         "unit": "short"
        },
        "overrides": []
       },
       "gridPos": {
        "h": 4,
        "w": 4,
        "x": 8,
        "y": 1
       },
       "id": 4,
       "options": {
        "colorMode": "value",
        "graphMode": "none",
        "justifyMode": "auto",
        "orientation": "auto",
        "reduceOptions": {
         "calcs": [
          "lastNotNull"
         ],
         "fields": "",
         "values": false
        },
        "textMode": "value"
       },
       "targets": [
        {
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum(redis_in_sync{namespace=\"sos-app\",redis_cluster=\"redis\"}) - 1",
         "instant": true,
         "legendFormat": "__auto",
         "range": false,
         "refId": "A"
        }
       ],
       "title": "Replicas with all data",
       "type": "stat"
      },
      {
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "description": "",
       "fieldConfig": {
        "defaults": {
         "color": {
          "mode": "thresholds"
         },
         "mappings": [],
         "thresholds": {
          "mode": "absolute",
          "steps": [
           {
            "color": "green",
            "value": null
           }
          ]
         },
         "unit": "short"
        },
        "overrides": []
       },
       "gridPos": {
        "h": 4,
        "w": 4,
        "x": 12,
        "y": 1
       },
       "id": 5,
       "options": {
        "colorMode": "value",
        "graphMode": "none",
        "justifyMode": "auto",
        "orientation": "auto",
        "reduceOptions": {
         "calcs": [
          "lastNotNull"
         ],
         "fields": "",
         "values": false
        },
        "textMode": "value"
       },
       "targets": [
        {
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum(redis_connected_clients{namespace=\"sos-app\",redis_cluster=\"redis\"})",
         "instant": true,
         "legendFormat": "__auto",
         "range": false,
         "refId": "A"
        }
       ],
       "title": "Clients",
       "type": "stat"
      },
      {
       "collapsed": false,
       "gridPos": {
        "h": 1,
        "w": 24,
        "x": 0,
        "y": 5
       },
       "id": 6,
       "panels": [],
       "title": "Roles",
       "type": "row"
      },
      {
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "description": "",
       "fieldConfig": {
        "defaults": {
         "color": {
          "mode": "thresholds"
         },
         "mappings": [
          {
           "options": {
            "0": {
             "color": "orange",
             "index": 0,
             "text": "copies"
            },
            "1": {
             "color": "blue",
             "index": 1,
             "text": "replica"
            },
            "2": {
             "color": "green",
             "index": 2,
             "text": "primary"
            }
           },
           "type": "value"
          }
         ],
         "thresholds": {
          "mode": "absolute",
          "steps": [
           {
            "color": "green",
            "value": null
           }
          ]
         },
         "unit": "short"
        },
        "overrides": []
       },
       "gridPos": {
        "h": 7,
        "w": 12,
        "x": 0,
        "y": 6
       },
       "id": 7,
       "options": {
        "legend": {
         "displayMode": "list",
         "placement": "bottom",
         "showLegend": false
        },
        "mergeValues": true,
        "rowHeight": 0.8,
        "showValue": "auto"
       },
       "targets": [
        {
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "redis_primary{namespace=\"sos-app\",redis_cluster=\"redis\"} + redis_in_sync{namespace=\"sos-app\",redis_cluster=\"redis\"}",
         "instant": false,
         "legendFormat": "{{pod}}",
         "range": true,
         "refId": "A"
        }
       ],
       "title": "Roles",
       "type": "state-timeline"
      },
      {
       "collapsed": false,
       "gridPos": {
        "h": 1,
        "w": 24,
        "x": 0,
        "y": 13
       },
       "id": 8,
       "panels": [],
       "title": "Load",
       "type": "row"
      },
      {
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "description": "",
       "fieldConfig": {
        "defaults": {
         "color": {
          "mode": "palette-classic"
         },
         "custom": {
          "fillOpacity": 8,
          "lineWidth": 1,
          "showPoints": "never"
         },
         "mappings": [],
         "min": 0,
         "unit": "ops"
        },
        "overrides": []
       },
       "gridPos": {
        "h": 8,
        "w": 12,
        "x": 0,
        "y": 14
       },
       "id": 9,
       "options": {
        "legend": {
         "calcs": [
          "lastNotNull",
          "max"
         ],
         "displayMode": "table",
         "placement": "bottom",
         "showLegend": true
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "targets": [
        {
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "rate(redis_commands_processed_total{namespace=\"sos-app\",redis_cluster=\"redis\"}[5m])",
         "instant": false,
         "legendFormat": "{{pod}}",
         "range": true,
         "refId": "A"
        }
       ],
       "title": "Commands",
       "type": "timeseries"
      },
      {
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "description": "",
       "fieldConfig": {
        "defaults": {
         "color": {
          "mode": "palette-classic"
         },
         "custom": {
          "fillOpacity": 8,
          "lineWidth": 1,
          "showPoints": "never"
         },
         "mappings": [],
         "min": 0,
         "unit": "Bps"
        },
        "overrides": []
       },
       "gridPos": {
        "h": 8,
        "w": 12,
        "x": 12,
        "y": 14
       },
       "id": 10,
       "options": {
        "legend": {
         "calcs": [
          "lastNotNull",
          "max"
         ],
         "displayMode": "table",
         "placement": "bottom",
         "showLegend": true
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "targets": [
        {
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "rate(redis_net_output_bytes_total{namespace=\"sos-app\",redis_cluster=\"redis\"}[5m])",
         "instant": false,
         "legendFormat": "{{pod}}",
         "range": true,
         "refId": "A"
        }
       ],
       "title": "Sent",
       "type": "timeseries"
      },
      {
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "description": "Of all reads of single keys, those that found one.",
       "fieldConfig": {
        "defaults": {
         "color": {
          "mode": "palette-classic"
         },
         "custom": {
          "fillOpacity": 8,
          "lineWidth": 1,
          "showPoints": "never"
         },
         "mappings": [],
         "min": 0,
         "unit": "percentunit"
        },
        "overrides": []
       },
       "gridPos": {
        "h": 8,
        "w": 12,
        "x": 0,
        "y": 22
       },
       "id": 11,
       "options": {
        "legend": {
         "calcs": [
          "lastNotNull",
          "max"
         ],
         "displayMode": "table",
         "placement": "bottom",
         "showLegend": true
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "targets": [
        {
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "rate(redis_keyspace_hits_total{namespace=\"sos-app\",redis_cluster=\"redis\"}[5m]) / (rate(redis_keyspace_hits_total{namespace=\"sos-app\",redis_cluster=\"redis\"}[5m]) + rate(redis_keyspace_misses_total{namespace=\"sos-app\",redis_cluster=\"redis\"}[5m]))",
         "instant": false,
         "legendFormat": "{{pod}}",
         "range": true,
         "refId": "A"
        }
       ],
       "title": "Hits",
       "type": "timeseries"
      },
      {
       "collapsed": false,
       "gridPos": {
        "h": 1,
        "w": 24,
        "x": 0,
        "y": 30
       },
       "id": 12,
       "panels": [],
       "title": "Memory",
       "type": "row"
      },
      {
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "description": "",
       "fieldConfig": {
        "defaults": {
         "color": {
          "mode": "palette-classic"
         },
         "custom": {
          "fillOpacity": 8,
          "lineWidth": 1,
          "showPoints": "never"
         },
         "mappings": [],
         "min": 0,
         "unit": "bytes"
        },
        "overrides": []
       },
       "gridPos": {
        "h": 8,
        "w": 12,
        "x": 0,
        "y": 31
       },
       "id": 13,
       "options": {
        "legend": {
         "calcs": [
          "lastNotNull",
          "max"
         ],
         "displayMode": "table",
         "placement": "bottom",
         "showLegend": true
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "targets": [
        {
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "redis_memory_used_bytes{namespace=\"sos-app\",redis_cluster=\"redis\"}",
         "instant": false,
         "legendFormat": "{{pod}}",
         "range": true,
         "refId": "A"
        },
        {
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "max(redis_memory_max_bytes{namespace=\"sos-app\",redis_cluster=\"redis\"})",
         "instant": false,
         "legendFormat": "limit",
         "range": true,
         "refId": "B"
        }
       ],
       "title": "Data",
       "type": "timeseries"
      },
      {
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "description": "",
       "fieldConfig": {
        "defaults": {
         "color": {
          "mode": "palette-classic"
         },
         "custom": {
          "fillOpacity": 8,
          "lineWidth": 1,
          "showPoints": "never"
         },
         "mappings": [],
         "min": 0,
         "unit": "ops"
        },
        "overrides": []
       },
       "gridPos": {
        "h": 8,
        "w": 12,
        "x": 12,
        "y": 31
       },
       "id": 14,
       "options": {
        "legend": {
         "calcs": [
          "lastNotNull",
          "max"
         ],
         "displayMode": "table",
         "placement": "bottom",
         "showLegend": true
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "targets": [
        {
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "rate(redis_evicted_keys_total{namespace=\"sos-app\",redis_cluster=\"redis\"}[5m])",
         "instant": false,
         "legendFormat": "{{pod}}",
         "range": true,
         "refId": "A"
        }
       ],
       "title": "Keys removed to make room",
       "type": "timeseries"
      },
      {
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "description": "",
       "fieldConfig": {
        "defaults": {
         "color": {
          "mode": "palette-classic"
         },
         "custom": {
          "fillOpacity": 8,
          "lineWidth": 1,
          "showPoints": "never"
         },
         "mappings": [],
         "min": 0,
         "unit": "ops"
        },
        "overrides": []
       },
       "gridPos": {
        "h": 8,
        "w": 12,
        "x": 0,
        "y": 39
       },
       "id": 15,
       "options": {
        "legend": {
         "calcs": [
          "lastNotNull",
          "max"
         ],
         "displayMode": "table",
         "placement": "bottom",
         "showLegend": true
        },
        "tooltip": {
         "mode": "multi",
         "sort": "desc"
        }
       },
       "targets": [
        {
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "rate(redis_client_output_buffer_limit_disconnections_total{namespace=\"sos-app\",redis_cluster=\"redis\"}[5m])",
         "instant": false,
         "legendFormat": "{{pod}}",
         "range": true,
         "refId": "A"
        }
       ],
       "title": "Clients cut off for reading too slowly",
       "type": "timeseries"
      }
     ],
     "refresh": "30s",
     "schemaVersion": 39,
     "tags": [
      "redis",
      "sos-constructs"
     ],
     "templating": {
      "list": [
       {
        "hide": 0,
        "includeAll": false,
        "label": "Prometheus",
        "multi": false,
        "name": "datasource",
        "query": "prometheus",
        "refresh": 1,
        "type": "datasource"
       }
      ]
     },
     "time": {
      "from": "now-6h",
      "to": "now"
     },
     "timepicker": {},
     "timezone": "browser",
     "title": "Redis sos-app/redis",
     "uid": "17fdcbfce4779c1de5363fb896f2fb64eca10a4a",
     "version": 1
    }
