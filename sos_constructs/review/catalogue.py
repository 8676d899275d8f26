"""The table of consequences. Sources are files of Kubernetes 1.34 unless they say otherwise; tests/cluster asks a real API server."""

from __future__ import annotations

from functools import lru_cache

from sos_constructs.kube.consequences import Consequence, Row
from sos_constructs.registry import Engine, engines
from sos_constructs.review.catalogue_data import READERS, SECRETS, VALUES
from sos_constructs.review.catalogue_workloads import FIRST, WORKLOADS
from sos_constructs.review.rows import ANY
from sos_constructs.review.state import OLD_CLASS

_APPLY = "Kubernetes documentation, Declarative Management of Kubernetes Objects: apply does not delete; pruning tools do"
_SERVICE = "pkg/apis/core/validation/validation.go, ValidateServiceUpdate"
_RBAC = "Kubernetes documentation, Using RBAC Authorization: every request is checked"
_POLICY = "Kubernetes documentation, Network Policies"
_ADMISSION = "Kubernetes documentation, Admission Controllers: objects are checked when they are created or updated"
_CRD = "apiextensions-apiserver, pkg/apis/apiextensions/validation/validation.go, ValidateCustomResourceDefinitionUpdate"
_HOOKS = "Helm documentation, Chart Hooks; Argo CD documentation, Resource Hooks"
_LIVE = "Kubernetes documentation, Controllers: desired state is acted on when it changes"

METADATA = (
    Row(id="cluster-filled-fixed", kinds=("/PersistentVolumeClaim", "/Pod"), fields=("spec **",), when="may have been set by the cluster", consequence=Consequence.RECREATE, uncertain="state unknown",
        why="The cluster may have filled this field in. Then it is fixed, and the API server refuses another value: leave the field out, or delete and create the object.", source=_APPLY),
    Row(id="service-one-family", kinds=("/Service",), fields=("spec ipFamilies []",), when="was set by the cluster", consequence=Consequence.RELOAD, uncertain="state unknown",
        why="The API server refuses it if the Service has got a second IP family: name both, or set ipFamilyPolicy: SingleStack.", source="pkg/registry/core/service/storage/alloc.go, initIPFamilyFields"),
    Row(id="cluster-filled", kinds=ANY, fields=("**",), when="was set by the cluster", consequence=Consequence.RELOAD,
        why="The cluster may have filled this field in. Then kubectl apply clears it: leave the field out.", source=_APPLY),
    Row(id="claim-first-class", kinds=("/PersistentVolumeClaim",), fields=("spec storageClassName", f"metadata annotations {OLD_CLASS}"), when="gets its first class", consequence=Consequence.RELOAD,
        why="A claim without this field may get it once.", source="pkg/apis/core/validation/validation.go, ValidatePersistentVolumeClaimUpdate"),
    Row(id="claim-old-class", kinds=("/PersistentVolumeClaim",), fields=(f"metadata annotations {OLD_CLASS}",), consequence=Consequence.FORBIDDEN,
        why="The class of a claim is fixed, in this old annotation too: make another claim and move the data.", source="pkg/apis/core/validation/validation.go, ValidatePersistentVolumeClaimUpdate"),
    Row(id="namespace-pod-security", kinds=("/Namespace",), fields=("metadata labels pod-security.kubernetes.io/*",), consequence=Consequence.RECREATE,
        why="Pod Security looks at pods when they are created: running ones stay, and one that the new level refuses cannot come back.", source="Kubernetes documentation, Pod Security Admission"),
    Row(id="late-finalizer", kinds=ANY, fields=("metadata finalizers **",), when="added while it is deleted", consequence=Consequence.FORBIDDEN,
        why="An object that is being deleted takes no new finalizer: wait until it is gone, and apply again.", source="apimachinery, pkg/api/validation/objectmeta.go, ValidateNoNewFinalizers"),
    Row(id="pod-annotations", kinds=("/Pod",), fields=("metadata annotations container.apparmor.security.beta.kubernetes.io/*", "metadata annotations kubernetes.io/config.mirror"), consequence=Consequence.FORBIDDEN,
        why="This annotation is fixed in a pod: delete and create it.", source="pkg/apis/core/validation/validation.go, ValidatePodSpecificAnnotationUpdates"),
    Row(id="pod-labels", kinds=("/Pod",), fields=("metadata labels **",), consequence=Consequence.RELOAD,
        why="Services, policies and controllers that select by this label see the pod come or go at once.", source="Kubernetes documentation, Labels and Selectors"),
    Row(id="metadata", kinds=ANY, fields=("metadata labels **", "metadata annotations **", "apiVersion"), consequence=Consequence.NONE,
        why="Labels, annotations and the API version of the object itself: no pod changes.", source="Kubernetes documentation, Labels and Selectors"),
)

NETWORK = (
    Row(id="service-external-name", kinds=("/Service",), fields=("spec clusterIP **", "spec clusterIPs **", "spec ipFamilies **"), when="from or to ExternalName", consequence=Consequence.RELOAD,
        why="From or to a Service without an address of its own: clients get another answer from DNS.", source=_SERVICE),
    Row(id="service-dual-stack", kinds=("/Service",), fields=("spec clusterIPs **", "spec ipFamilies **"), when="keeps the first one", consequence=Consequence.RELOAD, uncertain="the cluster chose",
        why="A Service may get or lose its second IP family. The API server refuses another first one, unless the Service is headless.", source=_SERVICE),
    Row(id="service-headless", kinds=("/Service",), fields=("spec type",), when="stays headless", consequence=Consequence.FORBIDDEN,
        why="A headless Service never gets an address, and this type needs one: delete and create it.", source=_SERVICE),
    Row(id="service-health-check", kinds=("/Service",), fields=("spec healthCheckNodePort",), when="keeps its health check", consequence=Consequence.FORBIDDEN, uncertain="the cluster chose",
        why="The port of the health check is fixed: apply externalTrafficPolicy: Cluster first, or delete and create the Service.", source=_SERVICE),
    Row(id="service-address", kinds=("/Service",), fields=("spec clusterIP **", "spec clusterIPs **", "spec ipFamilies **"), consequence=Consequence.FORBIDDEN, uncertain="the cluster chose",
        why="A Service keeps its address: delete and create it; until its clients look the name up again they are cut off.", source=_SERVICE),
    Row(id="service-class", kinds=("/Service",), fields=("spec loadBalancerClass",), when="stays a LoadBalancer", consequence=Consequence.FORBIDDEN,
        why="The class of a load balancer is fixed: delete and create the Service, which brings another external address.", source=f"{_SERVICE}, validateLoadBalancerClassField"),
    Row(id="service-selector", kinds=("/Service",), fields=("spec selector **",), consequence=Consequence.RELOAD,
        why="New connections go to the pods that the new selector finds, at once.", source="Kubernetes documentation, Service"),
    Row(id="service", kinds=("/Service",), fields=("spec **",), consequence=Consequence.RELOAD,
        why="Clients meet the changed Service at once; no pod restarts.", source="Kubernetes documentation, Service"),
    Row(id="network-policy", kinds=("networking.k8s.io/NetworkPolicy",), fields=("spec **", "+"), consequence=Consequence.RELOAD,
        why="Traffic is allowed or denied by it from now on; no pod restarts.", source=_POLICY),
    Row(id="network-policy-gone", kinds=("networking.k8s.io/NetworkPolicy",), fields=("-",), consequence=Consequence.REMOVAL,
        why="What only this policy allowed is denied, or, where it was the last one for a pod, what it denied is allowed.", source=_POLICY),
    Row(id="ingress-class", kinds=("networking.k8s.io/IngressClass",), fields=("spec controller",), consequence=Consequence.FORBIDDEN,
        why="The controller of an IngressClass is fixed: make another class.", source="pkg/apis/networking/validation/validation.go, validateIngressClassSpecUpdate"),
)

POLICY = (
    Row(id="role-reference", kinds=("rbac.authorization.k8s.io/RoleBinding", "rbac.authorization.k8s.io/ClusterRoleBinding"), fields=("roleRef **",), consequence=Consequence.FORBIDDEN,
        why="A binding keeps its role: delete and create it; in between its subjects have no rights.", source="pkg/apis/rbac/validation/validation.go, ValidateRoleBindingUpdate"),
    Row(id="rights", kinds=("rbac.authorization.k8s.io/*",), fields=("rules **", "subjects **", "aggregationRule **", "+"), consequence=Consequence.RELOAD,
        why="Rights change from the next request on; no pod restarts.", source=_RBAC),
    Row(id="service-account-pods", kinds=("/ServiceAccount",), fields=("automountServiceAccountToken", "imagePullSecrets **"), consequence=Consequence.RECREATE,
        why="Pods take it when they are created: those that run keep what they have until they are replaced.", source="Kubernetes documentation, Configure Service Accounts for Pods"),
    Row(id="priority", kinds=("scheduling.k8s.io/PriorityClass",), fields=("value", "preemptionPolicy"), consequence=Consequence.FORBIDDEN,
        why="A priority is fixed: make another class, or delete and create this one; pods keep the number that they were created with.", source="pkg/apis/scheduling/validation/validation.go, ValidatePriorityClassUpdate"),
    Row(id="priority-default", kinds=("scheduling.k8s.io/PriorityClass",), fields=("globalDefault",), consequence=Consequence.RECREATE,
        why="Pods created from now on without a class get it, or no longer get it.", source="Kubernetes documentation, Pod Priority and Preemption"),
    Row(id="priority-text", kinds=("scheduling.k8s.io/PriorityClass",), fields=("description",), consequence=Consequence.NONE,
        why="A text for people.", source="Kubernetes documentation, Pod Priority and Preemption"),
    Row(id="disruption-budget", kinds=("policy/PodDisruptionBudget",), fields=("spec **", "+"), consequence=Consequence.RELOAD,
        why="Evictions, such as by kubectl drain, are allowed or refused by it from now on.", source="Kubernetes documentation, Disruptions"),
    Row(id="limit-range", kinds=("/LimitRange",), fields=("spec **", "+"), consequence=Consequence.RECREATE,
        why="Limits and defaults are put on pods and claims when they are created; running ones keep theirs.", source="Kubernetes documentation, Limit Ranges"),
    Row(id="quota-scopes", kinds=("/ResourceQuota",), fields=("spec scopes **",), when="other scopes", consequence=Consequence.FORBIDDEN,
        why="What a quota counts is fixed: make another one.", source="pkg/apis/core/validation/validation.go, ValidateResourceQuotaUpdate"),
    Row(id="quota", kinds=("/ResourceQuota",), fields=("spec **", "+"), consequence=Consequence.RELOAD,
        why="Creating objects is counted against it from now on; what runs stays.", source="Kubernetes documentation, Resource Quotas"),
    Row(id="admission", kinds=("admissionregistration.k8s.io/*",), fields=("webhooks **", "spec **", "+"), consequence=Consequence.RELOAD,
        why="Requests to the API server are checked or changed by it from now on.", source=_ADMISSION),
    Row(id="runtime-class", kinds=("node.k8s.io/RuntimeClass",), fields=("handler",), consequence=Consequence.FORBIDDEN,
        why="The handler of a RuntimeClass is fixed: make another class.", source="pkg/apis/node/validation/validation.go, ValidateRuntimeClassUpdate"),
)

_FIXED = {
    "/Node": ("spec podCIDR **", "spec podCIDRs **", "spec providerID", "spec externalID"),
    "apps/ControllerRevision": ("data **",),
    "discovery.k8s.io/EndpointSlice": ("addressType",),
    "events.k8s.io/Event": ("action", "deprecated* **", "eventTime", "note", "reason", "regarding **", "related **", "reporting*", "type"),
    "networking.k8s.io/IPAddress": ("spec **",),
    "networking.k8s.io/ServiceCIDR": ("spec cidrs **",),
    "resource.k8s.io/ResourceClaim": ("spec **",),
    "resource.k8s.io/ResourceClaimTemplate": ("spec **",),
    "resource.k8s.io/ResourceSlice": ("spec driver", "spec nodeName", "spec pool name"),
    "storage.k8s.io/CSIDriver": ("spec attachRequired", "spec volumeLifecycleModes **"),
    "storage.k8s.io/CSIStorageCapacity": ("storageClassName", "nodeTopology **"),
    "storage.k8s.io/VolumeAttachment": ("spec **",),
    "storage.k8s.io/VolumeAttributesClass": ("driverName", "parameters **"),
}
"""Fields that never change, of kinds that few people write themselves."""

FIXED = (
    Row(id="node-first-set", kinds=("/Node",), fields=("spec podCIDR", "spec podCIDRs", "spec providerID"), when="was not there", consequence=Consequence.RELOAD, uncertain="state unknown",
        why="A node may get it once. The API server refuses it if a controller has set another value.", source="pkg/apis/core/validation/validation.go, ValidateNodeUpdate"),
    Row(id="second-service-range", kinds=("networking.k8s.io/ServiceCIDR",), fields=("spec cidrs []",), when="a second one is added", consequence=Consequence.RELOAD,
        why="Services may get addresses of the second IP family from now on.", source="pkg/apis/networking/validation/validation.go, ValidateServiceCIDRUpdate"),
    *(
        Row(id=f"fixed-{kind.partition('/')[2].lower()}", kinds=(kind,), fields=fields, consequence=Consequence.FORBIDDEN,
            why="Fixed once it is created: delete and create the object, or give it another name.", source=f"pkg/apis, validation.go of the group, Validate{kind.partition('/')[2]}Update")
        for kind, fields in _FIXED.items()
    ),
    Row(id="node-driver", kinds=("storage.k8s.io/CSINode",), fields=("spec drivers [] **",), when="is still listed", consequence=Consequence.FORBIDDEN,
        why="What a node says of a storage driver is fixed while the driver is there: remove its entry, apply, and add it again.", source="pkg/apis/storage/validation/validation.go, ValidateCSINodeUpdate"),
    Row(id="signing-request", kinds=("certificates.k8s.io/CertificateSigningRequest",), fields=("spec **",), consequence=Consequence.RECREATE,
        why="The API server keeps the request as it was made, without a word: delete and create it.", source="pkg/registry/certificates/certificates/strategy.go, PrepareForUpdate"),
)

CUSTOM = (
    Row(id="crd-gone", kinds=("apiextensions.k8s.io/CustomResourceDefinition",), fields=("-",), consequence=Consequence.DATA_LOSS,
        why="When a definition is deleted, every object of its kind in the whole cluster goes with it.", source="Kubernetes documentation, Extend the Kubernetes API with CustomResourceDefinitions"),
    Row(id="crd-identity", kinds=("apiextensions.k8s.io/CustomResourceDefinition",), fields=("spec scope", "spec group", "spec names kind", "spec names plural"), consequence=Consequence.FORBIDDEN,
        why="Group, scope and names of a kind are fixed: objects would have to move to another kind.", source=_CRD),
    Row(id="crd-stored-version", kinds=("apiextensions.k8s.io/CustomResourceDefinition",), fields=("spec versions []",), when="storage version gone", consequence=Consequence.FORBIDDEN,
        why="Objects are stored in this version: move them to another one first, then take it out of status.storedVersions.", source=f"{_CRD}, ValidateCustomResourceDefinitionStoredVersions"),
    Row(id="crd-version", kinds=("apiextensions.k8s.io/CustomResourceDefinition",), fields=("spec versions []",), when="left out now", consequence=Consequence.REMOVAL, uncertain="state unknown",
        why="Clients of this version get 404 from now on. The API server refuses it while the version is in status.storedVersions.", source="Kubernetes documentation, Versions in CustomResourceDefinitions"),
    Row(id="crd", kinds=("apiextensions.k8s.io/CustomResourceDefinition",), fields=("spec **",), consequence=Consequence.RELOAD,
        why="Objects of the kind are checked by it from their next update on.", source=_CRD),
)

UNKNOWN = (
    Row(id="custom-template", kinds=ANY, fields=("spec template **",), when="runs pods", consequence=Consequence.RESTART,
        why="The pod template of a custom resource, such as a Rollout: its controller replaces the pods.", source="Argo Rollouts documentation, Concepts; Knative documentation, Revisions"),
    Row(id="custom", kinds=ANY, fields=("spec **",), when="a custom resource", consequence=Consequence.RELOAD,
        why="Its controller acts on it at once. Whether pods restart is up to that controller: its documentation says.", source=_LIVE),
)

MISSPELT = (
    Row(id="misspelt", kinds=ANY, fields=("**",), when="is misspelt", consequence=Consequence.FORBIDDEN,
        why="Kubernetes 1.34 has no field {meant}. kubectl refuses the manifest; tools that do not check drop the field.", source="Kubernetes API Concepts, Validation for unrecognized or duplicate fields"),
)

GENERATED = (
    Row(id="generated-name", kinds=ANY, fields=("**",), when="has no name of its own", consequence=Consequence.NONE,
        why="The API server makes up its name (generateName): every kubectl create makes another object, and those that exist stay as they are.", source="Kubernetes API Concepts, Generated names"),
)

HOOKS = (
    Row(id="hook-later", kinds=ANY, fields=("**",), when="runs later", consequence=Consequence.NONE,
        why="It is a hook that an upgrade does not run: the next test, rollback or deletion uses it as it is then.", source=_HOOKS),
    Row(id="kept", kinds=ANY, fields=("-",), when="was kept", consequence=Consequence.REMOVAL,
        why="Gone from the manifests. Its annotation makes Helm and Argo CD leave it in the cluster, where nobody looks after it; other tools that prune delete it.", source="Helm documentation, Tell Helm Not To Uninstall a Resource; Argo CD documentation, No Prune Resources"),
    Row(id="hook-in-the-way", kinds=ANY, fields=("**",), when="stays in the way", consequence=Consequence.FORBIDDEN,
        why="It is a hook, and its hook-delete-policy leaves the last run's object where it is: Helm fails to create the next one. Add before-hook-creation.", source=_HOOKS),
    Row(id="hook-taken-away", kinds=ANY, fields=("**",), when="taken away again", consequence=Consequence.REMOVAL,
        why="It becomes a hook before the upgrade: Helm creates it, then deletes it as an object that has left the release. Make it a post-upgrade hook, or keep it in the release.", source=_HOOKS),
    Row(id="hook-data", kinds=("/PersistentVolumeClaim",), fields=("**",), when="is created again", consequence=Consequence.DATA_LOSS,
        why="Its annotations make Helm or Argo CD delete the claim and create it again. What lies on its volume may go with it.", source=_HOOKS),
    Row(id="hook-pods", kinds=("apps/*",), fields=("**",), when="is created again", consequence=Consequence.RESTART,
        why="Its annotations make Helm or Argo CD delete it and create it again. All its pods stop before the new ones start.", source=_HOOKS),
    Row(id="hook", kinds=ANY, fields=("**",), when="is created again", consequence=Consequence.RELOAD,
        why="Its annotations make Helm or Argo CD delete it and create it again each time the hook runs, so no field is fixed. Plain kubectl apply changes the old object, and may be refused.", source=_HOOKS),
    Row(id="hook-gone", kinds=ANY, fields=("-",), when="was a hook", consequence=Consequence.REMOVAL,
        why="It was a hook: Helm and Argo CD no longer run it. What its last run left in the cluster stays until somebody deletes it.", source=_HOOKS),
    Row(id="hook-no-more", kinds=ANY, fields=("metadata annotations helm.sh/hook",), when="left out now", consequence=Consequence.FORBIDDEN,
        why="It was a hook: Helm takes no object over that its release does not have, and the upgrade fails. Delete the one that the last run left first.", source=_HOOKS),
)
"""Hooks are created, not updated: ``hookSetDeletePolicy`` in Helm's pkg/action/hooks.go, ``DeletePolicies`` in Argo CD's gitops-engine."""

OBJECTS = (
    Row(id="added", kinds=ANY, fields=("+",), consequence=Consequence.NONE,
        why="New: nothing that runs changes by it.", source=_LIVE),
    Row(id="removed", kinds=ANY, fields=("-",), consequence=Consequence.REMOVAL,
        why="Gone from the manifests: pruning deletes it and what it does ends; plain kubectl apply leaves it in the cluster.", source=_APPLY),
    Row(id="other", kinds=ANY, fields=("**",), consequence=Consequence.RELOAD,
        why="Its controller acts on it at once; no pod restarts by the change itself.", source=_LIVE),
)


def rows() -> tuple[Row, ...]:
    """All rows, those of the engines among them; the order counts."""
    return _with(engines())


@lru_cache
def _with(known: tuple[Engine, ...]) -> tuple[Row, ...]:
    ours = (row for engine in known for row in engine.consequences)
    return (*VALUES, *MISSPELT, *GENERATED, *HOOKS, *METADATA, *SECRETS, *FIRST, *ours, *READERS, *WORKLOADS, *NETWORK, *POLICY, *FIXED, *CUSTOM, *UNKNOWN, *OBJECTS)
