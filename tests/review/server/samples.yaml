# One object or more of every built-in kind that kubectl applies, with as many fields as the API server takes together.
# tests/review/server/cases.py changes each field once and asks a real API server.

pod: &pod
  nodeSelector: {review-test: no-such-node}
  terminationGracePeriodSeconds: 5
  restartPolicy: Always
  dnsPolicy: None
  dnsConfig: {nameservers: [10.0.0.10], searches: [example.com], options: [{name: ndots, value: "2"}]}
  hostAliases: [{ip: 10.0.0.1, hostnames: [a.example.com]}]
  hostname: reviewed
  subdomain: review
  priorityClassName: system-cluster-critical
  schedulerName: no-such-scheduler
  automountServiceAccountToken: false
  serviceAccountName: default
  shareProcessNamespace: true
  setHostnameAsFQDN: false
  enableServiceLinks: false
  imagePullSecrets: [{name: registry}]
  readinessGates: [{conditionType: example.com/ready}]
  securityContext:
    runAsUser: 1000
    runAsGroup: 1000
    runAsNonRoot: true
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    supplementalGroups: [2000]
    supplementalGroupsPolicy: Merge
    seccompProfile: {type: RuntimeDefault}
    sysctls: [{name: net.ipv4.ip_local_port_range, value: 1024 60999}]
  tolerations: [{key: review, operator: Equal, value: a, effect: NoExecute, tolerationSeconds: 60}]
  topologySpreadConstraints:
  - maxSkew: 1
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: DoNotSchedule
    labelSelector: {matchLabels: {app: review}}
    minDomains: 2
    nodeAffinityPolicy: Honor
    nodeTaintsPolicy: Honor
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [ssd]}]}]}
      preferredDuringSchedulingIgnoredDuringExecution: [{weight: 10, preference: {matchExpressions: [{key: disk, operator: Exists}]}}]
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: review}}}]
      preferredDuringSchedulingIgnoredDuringExecution:
      - {weight: 5, podAffinityTerm: {topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app: review}}, namespaceSelector: {}}}
  initContainers:
  - {name: first, image: "registry.k8s.io/pause:3.10", command: [/pause], env: [{name: A, value: "1"}]}
  - name: beside
    image: registry.k8s.io/pause:3.10
    restartPolicy: Always
    startupProbe: {exec: {command: [/pause]}, periodSeconds: 1}
  containers:
  - name: main
    image: registry.k8s.io/pause:3.10
    imagePullPolicy: IfNotPresent
    command: [/pause]
    args: [-v, one]
    workingDir: /
    ports: [{name: http, containerPort: 8080, protocol: TCP}, {name: dns, containerPort: 53, protocol: UDP}]
    envFrom: [{prefix: P_, configMapRef: {name: env, optional: true}}, {secretRef: {name: env, optional: true}}]
    env:
    - {name: PLAIN, value: a}
    - {name: FIELD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
    - {name: RESOURCE, valueFrom: {resourceFieldRef: {containerName: main, resource: limits.cpu, divisor: "1"}}}
    - {name: CONFIG, valueFrom: {configMapKeyRef: {name: env, key: a, optional: true}}}
    - {name: SECRET, valueFrom: {secretKeyRef: {name: env, key: a, optional: true}}}
    resources: {limits: {cpu: 200m, memory: 1Gi, ephemeral-storage: 1Gi}, requests: {cpu: 100m, memory: 512Mi}}
    resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}, {resourceName: memory, restartPolicy: RestartContainer}]
    volumeMounts:
    - {name: empty, mountPath: /empty, subPath: a, readOnly: false}
    - {name: config, mountPath: /config, readOnly: true}
    - {name: host, mountPath: /host, mountPropagation: HostToContainer}
    volumeDevices: [{name: claim, devicePath: /dev/a}]
    livenessProbe: {httpGet: {path: /live, port: http, scheme: HTTP, httpHeaders: [{name: A, value: b}]}, initialDelaySeconds: 1, periodSeconds: 5, timeoutSeconds: 2, failureThreshold: 5}
    readinessProbe: {tcpSocket: {port: 8080}, successThreshold: 2}
    startupProbe: {grpc: {port: 8080, service: a}, failureThreshold: 30, terminationGracePeriodSeconds: 3}
    lifecycle: {preStop: {exec: {command: [/pause]}}, postStart: {httpGet: {port: 8080}}}
    terminationMessagePath: /dev/log
    terminationMessagePolicy: FallbackToLogsOnError
    securityContext:
      allowPrivilegeEscalation: false
      capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}
      privileged: false
      readOnlyRootFilesystem: true
      runAsUser: 1001
      procMount: Default
      appArmorProfile: {type: RuntimeDefault}
    stdin: true
    stdinOnce: true
    tty: true
  - {name: second, image: registry.k8s.io/pause}
  volumes:
  - {name: empty, emptyDir: {sizeLimit: 1Gi}}
  - {name: ram, emptyDir: {medium: Memory, sizeLimit: 64Mi}}
  - {name: config, configMap: {name: env, optional: true, defaultMode: 420, items: [{key: a, path: b, mode: 256}]}}
  - {name: secret, secret: {secretName: env, optional: true, defaultMode: 256}}
  - {name: host, hostPath: {path: /var/review-test, type: DirectoryOrCreate}}
  - {name: claim, persistentVolumeClaim: {claimName: data}}
  - {name: down, downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}, {path: cpu, resourceFieldRef: {containerName: main, resource: limits.cpu}}]}}
  - name: projected
    projected:
      sources:
      - {serviceAccountToken: {path: token, audience: a, expirationSeconds: 7200}}
      - {configMap: {name: env, optional: true}}
      - {secret: {name: env, optional: true}}
      - {downwardAPI: {items: [{path: name, fieldRef: {fieldPath: metadata.name}}]}}
  - {name: ephemeral, ephemeral: {volumeClaimTemplate: {metadata: {labels: {a: b}}, spec: {accessModes: [ReadWriteOnce], storageClassName: none, resources: {requests: {storage: 1Gi}}}}}}
  - {name: nfs, nfs: {server: nfs.example.com, path: /a, readOnly: true}}
  - {name: csi, csi: {driver: csi.example.com, readOnly: true, volumeAttributes: {a: b}, nodePublishSecretRef: {name: a}}}
  - {name: iscsi, iscsi: {targetPortal: "10.0.0.1:3260", iqn: "iqn.2001-04.com.example:a", lun: 1, fsType: ext4}}
  - {name: fc, fc: {targetWWNs: ["500a0982991b8dc5"], lun: 2}}
  - {name: rbd, rbd: {monitors: ["10.0.0.1:6789"], image: a}}
  - {name: cephfs, cephfs: {monitors: ["10.0.0.1:6789"]}}

small: &small
  terminationGracePeriodSeconds: 0
  nodeSelector: {review-test: no-such-node}
  containers:
  - name: main
    image: registry.k8s.io/pause:3.10
    env: [{name: A, value: "1"}, {name: B, value: "2"}]
    ports: [{containerPort: 80}]
    resources: {limits: {cpu: 100m, memory: 16Mi}}
    volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, emptyDir: {sizeLimit: 1Gi}}]

once: &once
  restartPolicy: Never
  nodeSelector: {review-test: no-such-node}
  tolerations: [{key: a, operator: Exists}]
  containers:
  - name: main
    image: registry.k8s.io/pause:3.10
    env: [{name: A, value: "1"}]
    resources: {limits: {cpu: 100m}}

claim: &claim
  accessModes: [ReadWriteOnce]
  storageClassName: review-none
  volumeMode: Filesystem
  resources: {requests: {storage: 1Gi}}

selector: &selector {matchLabels: {app: review}}
labelled: &labelled {labels: {app: review, more: a}, annotations: {example.com/a: b}}
alone: &alone {labels: {app: alone, more: a}, annotations: {example.com/a: b}} # no controller here may take such a pod as one too many
rule: &rule {operations: [CREATE, UPDATE], apiGroups: [apps], apiVersions: [v1], resources: [deployments], scope: Namespaced}
hook: &hook
  name: a.example.com
  clientConfig: {service: {name: a, namespace: b, path: /c, port: 8443}}
  rules: [*rule]
  sideEffects: None
  admissionReviewVersions: [v1]
  failurePolicy: Ignore
  matchPolicy: Exact
  timeoutSeconds: 3
  namespaceSelector: {matchLabels: {review-test: never}}
  objectSelector: {matchLabels: {review-test: never}}
  matchConditions: [{name: a, expression: "true"}]

objects:
# core
- {kind: ConfigMap, apiVersion: v1, metadata: *labelled, data: {a: b, c: d}, binaryData: {e: Zg==}}
- {kind: ConfigMap, apiVersion: v1, data: {a: b}, immutable: true}
- {kind: Secret, apiVersion: v1, type: Opaque, data: {a: Yg==}}
- {kind: Secret, apiVersion: v1, type: example.com/own, data: {a: Yg==}, immutable: true}
- {kind: Secret, apiVersion: v1, type: kubernetes.io/basic-auth, stringData: {username: a, password: b}}
- {kind: ServiceAccount, apiVersion: v1, automountServiceAccountToken: false, imagePullSecrets: [{name: a}], secrets: [{name: b}]}
- {kind: Namespace, apiVersion: v1, metadata: {labels: {pod-security.kubernetes.io/enforce: baseline}}}
- {kind: LimitRange, apiVersion: v1, spec: {limits: [{type: Container, max: {cpu: "2"}, min: {cpu: 10m}, default: {cpu: "1"}, defaultRequest: {cpu: 500m}, maxLimitRequestRatio: {cpu: "4"}}, {type: PersistentVolumeClaim, max: {storage: 1Ti}}]}}
- {kind: ResourceQuota, apiVersion: v1, spec: {hard: {services: "500"}}}
- {kind: ResourceQuota, apiVersion: v1, spec: {hard: {pods: "500"}, scopes: [NotBestEffort], scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [high]}]}}}
- {kind: Pod, apiVersion: v1, metadata: *alone, spec: *pod}
- {kind: Pod, apiVersion: v1, metadata: *alone, spec: *small}
- {kind: Pod, apiVersion: v1, spec: {schedulingGates: [{name: example.com/a}], activeDeadlineSeconds: 600, containers: [{name: main, image: "registry.k8s.io/pause:3.10"}]}}
- {kind: PodTemplate, apiVersion: v1, template: {metadata: *labelled, spec: *small}}
- {kind: ReplicationController, apiVersion: v1, spec: {replicas: 0, minReadySeconds: 1, selector: {app: review}, template: {metadata: *labelled, spec: *small}}}
- {kind: Service, apiVersion: v1, spec: {selector: {app: review}, ports: [{name: http, port: 80, targetPort: 8080, protocol: TCP, appProtocol: http}, {name: dns, port: 53, protocol: UDP}], sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 60}}, publishNotReadyAddresses: true, internalTrafficPolicy: Local, externalIPs: [10.1.2.3], trafficDistribution: PreferClose}}
- {kind: Service, apiVersion: v1, spec: {clusterIP: None, selector: {app: review}, ports: [{port: 80}], ipFamilyPolicy: SingleStack, ipFamilies: [IPv4]}}
- {kind: Service, apiVersion: v1, spec: {type: NodePort, selector: {app: review}, ports: [{name: http, port: 80, nodePort: 30987}], externalTrafficPolicy: Local}}
- {kind: Service, apiVersion: v1, spec: {type: LoadBalancer, loadBalancerClass: example.com/none, loadBalancerSourceRanges: [10.0.0.0/8], allocateLoadBalancerNodePorts: false, selector: {app: review}, ports: [{port: 80}]}}
- {kind: Service, apiVersion: v1, spec: {type: LoadBalancer, selector: {app: review}, ports: [{port: 80}], externalTrafficPolicy: Local}}
- {kind: Service, apiVersion: v1, spec: {type: ExternalName, externalName: a.example.com}}
- {kind: Endpoints, apiVersion: v1, subsets: [{addresses: [{ip: 10.1.2.3, hostname: a}], ports: [{name: http, port: 80, protocol: TCP}]}]}
- {kind: PersistentVolumeClaim, apiVersion: v1, spec: *claim}
- {kind: PersistentVolumeClaim, apiVersion: v1, spec: {accessModes: [ReadWriteOnce], storageClassName: review-none, selector: *selector, resources: {requests: {storage: 1Gi}, limits: {storage: 2Gi}}, dataSource: {kind: PersistentVolumeClaim, name: a}}}
- {kind: PersistentVolumeClaim, apiVersion: v1, spec: {accessModes: [ReadWriteOnce], volumeName: no-such, volumeAttributesClassName: a, storageClassName: "", resources: {requests: {storage: 1Gi}}}}
- kind: PersistentVolume
  apiVersion: v1
  spec:
    capacity: {storage: 1Gi}
    accessModes: [ReadWriteOnce]
    hostPath: {path: /var/review-test, type: DirectoryOrCreate}
    persistentVolumeReclaimPolicy: Retain
    storageClassName: review-none
    volumeMode: Filesystem
    mountOptions: [noatime]
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [a]}]}]}}
- {kind: PersistentVolume, apiVersion: v1, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteMany], storageClassName: review-none, csi: {driver: csi.example.com, volumeHandle: a, fsType: ext4, readOnly: true, volumeAttributes: {a: b}, nodeStageSecretRef: {name: a, namespace: b}, controllerExpandSecretRef: {name: a, namespace: b}}}}
- {kind: PersistentVolume, apiVersion: v1, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteMany], storageClassName: review-none, nfs: {server: a.example.com, path: /a, readOnly: true}}}
- {kind: PersistentVolume, apiVersion: v1, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], storageClassName: review-other, local: {path: /a}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [a]}]}]}}}}
- {kind: Node, apiVersion: v1, metadata: {labels: {a: b}}, spec: {unschedulable: true, podCIDR: 10.200.0.0/24, podCIDRs: [10.200.0.0/24], providerID: "a://b"}}
- {kind: Event, apiVersion: v1, involvedObject: {kind: Pod, name: a, namespace: review-server}, reason: A, message: b, type: Normal, count: 1, source: {component: a}}
# apps
- kind: Deployment
  apiVersion: apps/v1
  metadata: *labelled
  spec:
    replicas: 0
    selector: *selector
    strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
    minReadySeconds: 5
    revisionHistoryLimit: 3
    progressDeadlineSeconds: 100
    paused: false
    template: {metadata: *labelled, spec: *pod}
- {kind: Deployment, apiVersion: apps/v1, spec: {replicas: 0, selector: *selector, strategy: {type: Recreate}, template: {metadata: *labelled, spec: *small}}}
- {kind: Deployment, apiVersion: apps/v1, spec: {replicas: 0, selector: *selector, template: {metadata: *labelled, spec: *small}}}
- kind: StatefulSet
  apiVersion: apps/v1
  spec:
    replicas: 0
    serviceName: review
    selector: *selector
    podManagementPolicy: Parallel
    updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}
    minReadySeconds: 5
    revisionHistoryLimit: 3
    ordinals: {start: 1}
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Delete}
    template: {metadata: *labelled, spec: *small}
    volumeClaimTemplates: [{metadata: {name: data, labels: {a: b}}, spec: *claim}]
- {kind: StatefulSet, apiVersion: apps/v1, spec: {replicas: 0, serviceName: review, selector: *selector, template: {metadata: *labelled, spec: *small}, volumeClaimTemplates: [{metadata: {name: more}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}
- {kind: StatefulSet, apiVersion: apps/v1, spec: {replicas: 0, serviceName: review, updateStrategy: {type: OnDelete}, selector: *selector, template: {metadata: *labelled, spec: *small}}}
- {kind: DaemonSet, apiVersion: apps/v1, spec: {selector: *selector, updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 2}}, minReadySeconds: 5, revisionHistoryLimit: 3, template: {metadata: *labelled, spec: *small}}}
- {kind: ReplicaSet, apiVersion: apps/v1, spec: {replicas: 0, minReadySeconds: 1, selector: *selector, template: {metadata: *labelled, spec: *small}}}
- {kind: ControllerRevision, apiVersion: apps/v1, revision: 1, data: {a: b}}
# batch
- {kind: Job, apiVersion: batch/v1, spec: {template: {metadata: {labels: {a: b}, annotations: {c: d}}, spec: *once}}}
- {kind: Job, apiVersion: batch/v1, spec: {suspend: true, parallelism: 2, completions: 4, completionMode: Indexed, backoffLimit: 3, activeDeadlineSeconds: 600, ttlSecondsAfterFinished: 60, podReplacementPolicy: Failed, podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [3]}}]}, successPolicy: {rules: [{succeededCount: 1}]}, template: {metadata: {labels: {a: b}, annotations: {c: d}}, spec: *once}}}
- {kind: Job, apiVersion: batch/v1, spec: {completions: 2, completionMode: Indexed, backoffLimitPerIndex: 1, maxFailedIndexes: 1, managedBy: example.com/none, template: {spec: *once}}}
- {kind: Job, apiVersion: batch/v1, spec: {manualSelector: true, selector: *selector, template: {metadata: *labelled, spec: *once}}}
- {kind: CronJob, apiVersion: batch/v1, spec: {schedule: 0 0 1 1 *, timeZone: Etc/UTC, suspend: true, concurrencyPolicy: Forbid, startingDeadlineSeconds: 60, successfulJobsHistoryLimit: 2, failedJobsHistoryLimit: 2, jobTemplate: {metadata: {labels: {a: b}}, spec: {backoffLimit: 2, parallelism: 2, template: {metadata: *labelled, spec: *once}}}}}
# autoscaling, policy
- {kind: HorizontalPodAutoscaler, apiVersion: autoscaling/v2, spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: no-such}, minReplicas: 2, maxReplicas: 4, metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}}, {type: Pods, pods: {metric: {name: a}, target: {type: AverageValue, averageValue: 1k}}}], behavior: {scaleDown: {stabilizationWindowSeconds: 60, policies: [{type: Pods, value: 1, periodSeconds: 60}]}}}}
- {kind: HorizontalPodAutoscaler, apiVersion: autoscaling/v2, spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: no-such}, maxReplicas: 4}}
- {kind: HorizontalPodAutoscaler, apiVersion: autoscaling/v1, spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: no-such}, maxReplicas: 4, targetCPUUtilizationPercentage: 60}}
- {kind: PodDisruptionBudget, apiVersion: policy/v1, spec: {maxUnavailable: 1, selector: *selector, unhealthyPodEvictionPolicy: AlwaysAllow}}
- {kind: PodDisruptionBudget, apiVersion: policy/v1, spec: {minAvailable: 50%, selector: {matchLabels: {app: other}}}}
# networking
- {kind: Ingress, apiVersion: networking.k8s.io/v1, spec: {ingressClassName: none, defaultBackend: {service: {name: a, port: {number: 80}}}, tls: [{hosts: [a.example.com], secretName: a}], rules: [{host: a.example.com, http: {paths: [{path: /a, pathType: Prefix, backend: {service: {name: a, port: {name: http}}}}]}}]}}
- {kind: IngressClass, apiVersion: networking.k8s.io/v1, spec: {controller: example.com/a, parameters: {apiGroup: example.com, kind: A, name: a}}}
- {kind: NetworkPolicy, apiVersion: networking.k8s.io/v1, spec: {podSelector: {matchLabels: {app: no-such}}, ingress: [{from: [{podSelector: *selector, namespaceSelector: {}}], ports: [{port: 80}]}], egress: [{to: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}}], ports: [{port: 8080, endPort: 8090, protocol: UDP}]}]}}
- {kind: NetworkPolicy, apiVersion: networking.k8s.io/v1, spec: {podSelector: {matchLabels: {app: no-such}}, policyTypes: [Ingress]}}
- {kind: ServiceCIDR, apiVersion: networking.k8s.io/v1, spec: {cidrs: [10.240.0.0/24]}}
- {kind: IPAddress, apiVersion: networking.k8s.io/v1, metadata: {name: 10.241.0.7}, spec: {parentRef: {resource: services, name: a, namespace: b}}}
- {kind: EndpointSlice, apiVersion: discovery.k8s.io/v1, addressType: IPv4, endpoints: [{addresses: [10.1.2.3], conditions: {ready: true}, hostname: a, zone: a}], ports: [{name: http, port: 80, protocol: TCP, appProtocol: http}]}
# rights
- {kind: Role, apiVersion: rbac.authorization.k8s.io/v1, rules: [{apiGroups: [""], resources: [pods], resourceNames: [a], verbs: [get]}]}
- {kind: ClusterRole, apiVersion: rbac.authorization.k8s.io/v1, rules: [{nonResourceURLs: [/healthz], verbs: [get]}]}
- {kind: ClusterRole, apiVersion: rbac.authorization.k8s.io/v1, aggregationRule: {clusterRoleSelectors: [{matchLabels: {review-test: never}}]}}
- {kind: RoleBinding, apiVersion: rbac.authorization.k8s.io/v1, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}, subjects: [{kind: ServiceAccount, name: a, namespace: b}, {kind: User, name: c}]}
- {kind: ClusterRoleBinding, apiVersion: rbac.authorization.k8s.io/v1, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}, subjects: [{kind: Group, name: c, apiGroup: rbac.authorization.k8s.io}]}
# storage
- {kind: StorageClass, apiVersion: storage.k8s.io/v1, provisioner: example.com/a, parameters: {a: b}, reclaimPolicy: Retain, volumeBindingMode: WaitForFirstConsumer, allowVolumeExpansion: true, mountOptions: [noatime], allowedTopologies: [{matchLabelExpressions: [{key: zone, values: [a]}]}]}
- {kind: VolumeAttributesClass, apiVersion: storage.k8s.io/v1, driverName: csi.example.com, parameters: {a: b}}
- {kind: CSIDriver, apiVersion: storage.k8s.io/v1, spec: {attachRequired: true, podInfoOnMount: true, fsGroupPolicy: File, storageCapacity: true, volumeLifecycleModes: [Persistent, Ephemeral], requiresRepublish: true, seLinuxMount: true, tokenRequests: [{audience: a, expirationSeconds: 3600}]}}
- {kind: CSINode, apiVersion: storage.k8s.io/v1, spec: {drivers: [{name: a.example.com, nodeID: a, topologyKeys: [zone], allocatable: {count: 3}}]}}
- {kind: CSIStorageCapacity, apiVersion: storage.k8s.io/v1, storageClassName: a, capacity: 1Gi, maximumVolumeSize: 1Gi, nodeTopology: *selector}
- {kind: VolumeAttachment, apiVersion: storage.k8s.io/v1, spec: {attacher: a.example.com, nodeName: a, source: {persistentVolumeName: a}}}
# others
- {kind: PriorityClass, apiVersion: scheduling.k8s.io/v1, value: 10, preemptionPolicy: Never, globalDefault: false, description: a}
- {kind: RuntimeClass, apiVersion: node.k8s.io/v1, handler: runc, overhead: {podFixed: {cpu: 10m}}, scheduling: {nodeSelector: {a: b}, tolerations: [{key: a, operator: Exists}]}}
- {kind: Lease, apiVersion: coordination.k8s.io/v1, spec: {holderIdentity: a, leaseDurationSeconds: 10, leaseTransitions: 1, acquireTime: "2020-01-01T00:00:00.000000Z", renewTime: "2020-01-01T00:00:00.000000Z"}}
- kind: CertificateSigningRequest
  apiVersion: certificates.k8s.io/v1
  spec: {signerName: example.com/a, usages: [client auth], expirationSeconds: 3600, request: REQUEST}
- {kind: FlowSchema, apiVersion: flowcontrol.apiserver.k8s.io/v1, spec: {matchingPrecedence: 9000, priorityLevelConfiguration: {name: global-default}, distinguisherMethod: {type: ByUser}, rules: [{subjects: [{kind: User, user: {name: no-such}}], resourceRules: [{verbs: [get], apiGroups: [""], resources: [pods], namespaces: [a]}]}]}}
- {kind: PriorityLevelConfiguration, apiVersion: flowcontrol.apiserver.k8s.io/v1, spec: {type: Limited, limited: {nominalConcurrencyShares: 1, lendablePercent: 10, limitResponse: {type: Queue, queuing: {queues: 16, handSize: 4, queueLengthLimit: 10}}}}}
- {kind: MutatingWebhookConfiguration, apiVersion: admissionregistration.k8s.io/v1, webhooks: [{<<: *hook, reinvocationPolicy: IfNeeded}]}
- {kind: ValidatingWebhookConfiguration, apiVersion: admissionregistration.k8s.io/v1, webhooks: [*hook]}
- {kind: ValidatingAdmissionPolicy, apiVersion: admissionregistration.k8s.io/v1, spec: {failurePolicy: Ignore, matchConstraints: {resourceRules: [*rule], matchPolicy: Exact, namespaceSelector: {matchLabels: {review-test: never}}}, validations: [{expression: "true", message: a, reason: Forbidden}], variables: [{name: a, expression: "1"}], matchConditions: [{name: a, expression: "true"}], auditAnnotations: [{key: a, valueExpression: "'a'"}]}}
- {kind: ValidatingAdmissionPolicyBinding, apiVersion: admissionregistration.k8s.io/v1, spec: {policyName: no-such, validationActions: [Audit], matchResources: {namespaceSelector: {matchLabels: {review-test: never}}}}}
- {kind: ResourceClaim, apiVersion: resource.k8s.io/v1, spec: {devices: {requests: [{name: a, exactly: {deviceClassName: a.example.com, count: 1}}]}}}
- {kind: ResourceClaimTemplate, apiVersion: resource.k8s.io/v1, spec: {spec: {devices: {requests: [{name: a, exactly: {deviceClassName: a.example.com}}]}}}}
- {kind: DeviceClass, apiVersion: resource.k8s.io/v1, spec: {selectors: [{cel: {expression: "true"}}]}}
- {kind: ResourceSlice, apiVersion: resource.k8s.io/v1, spec: {driver: a.example.com, nodeName: a, pool: {name: a, generation: 1, resourceSliceCount: 1}, devices: [{name: a, attributes: {b: {string: c}}, capacity: {memory: {value: 1Gi}}}]}}
- {kind: APIService, apiVersion: apiregistration.k8s.io/v1, metadata: {name: v1.review-none.example.com}, spec: {group: review-none.example.com, version: v1, groupPriorityMinimum: 100, versionPriority: 10, insecureSkipTLSVerify: true, service: {name: a, namespace: b, port: 443}}}
- kind: CustomResourceDefinition
  apiVersion: apiextensions.k8s.io/v1
  metadata: {name: reviews.review-test.example.com}
  spec:
    group: review-test.example.com
    scope: Namespaced
    names: {kind: Review, plural: reviews, singular: review, listKind: ReviewList, shortNames: [rv], categories: [all]}
    versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: integer, default: 1}}}}}}
      subresources: {status: {}}
      additionalPrinterColumns: [{name: Size, type: integer, jsonPath: .spec.size}]
    - {name: v1beta1, served: true, storage: false, deprecated: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
