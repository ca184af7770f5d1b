package apicheck

import (
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	_ "k8s.io/kubernetes/pkg/apis/apps/install" // Each of these registers the types, defaults and conversions of a group.
	_ "k8s.io/kubernetes/pkg/apis/autoscaling/install"
	_ "k8s.io/kubernetes/pkg/apis/batch/install"
	_ "k8s.io/kubernetes/pkg/apis/core/install"
	_ "k8s.io/kubernetes/pkg/apis/networking/install"
	_ "k8s.io/kubernetes/pkg/apis/node/install"
	_ "k8s.io/kubernetes/pkg/apis/policy/install"
	_ "k8s.io/kubernetes/pkg/apis/rbac/install"
	_ "k8s.io/kubernetes/pkg/apis/scheduling/install"
	_ "k8s.io/kubernetes/pkg/apis/storage/install"

	"k8s.io/kubernetes/pkg/apis/autoscaling"
	autoscalingvalidation "k8s.io/kubernetes/pkg/apis/autoscaling/validation"
	"k8s.io/kubernetes/pkg/apis/core"
	corevalidation "k8s.io/kubernetes/pkg/apis/core/validation"
	"k8s.io/kubernetes/pkg/apis/networking"
	networkingvalidation "k8s.io/kubernetes/pkg/apis/networking/validation"
	nodevalidation "k8s.io/kubernetes/pkg/apis/node/validation"
	"k8s.io/kubernetes/pkg/apis/policy"
	policyvalidation "k8s.io/kubernetes/pkg/apis/policy/validation"
	"k8s.io/kubernetes/pkg/apis/rbac"
	rbacvalidation "k8s.io/kubernetes/pkg/apis/rbac/validation"
	schedulingvalidation "k8s.io/kubernetes/pkg/apis/scheduling/validation"
	storagevalidation "k8s.io/kubernetes/pkg/apis/storage/validation"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/podsecurity"
)

// strategy calls the validation of one kind as its strategy in k8s.io/kubernetes/pkg/registry does. Those packages
// themselves would link the clients of etcd and gRPC. The functions may modify their arguments.
type strategy struct {
	namespaced     bool
	validateCreate func(created object) field.ErrorList
	validateUpdate func(updated, old object) field.ErrorList
}

// The scopes of a kind.
const (
	namespaceScope = true
	clusterScope   = false
)

func strategyOf(kind schema.GroupKind) (strategy, bool) {
	switch kind.String() {
	case "Pod":
		return combined(namespaceScope, validatePod), true
	case "Deployment.apps":
		return combined(namespaceScope, validateDeployment), true
	case "StatefulSet.apps":
		return combined(namespaceScope, validateStatefulSet), true
	case "DaemonSet.apps":
		return combined(namespaceScope, validateDaemonSet), true
	case "ReplicaSet.apps":
		return combined(namespaceScope, validateReplicaSet), true
	case "Job.batch":
		return combined(namespaceScope, validateJob), true
	case "CronJob.batch":
		return combined(namespaceScope, validateCronJob), true
	case "Service":
		return separate(namespaceScope, createService, updateService), true
	case "Endpoints":
		return separate(namespaceScope, corevalidation.ValidateEndpointsCreate, corevalidation.ValidateEndpointsUpdate), true
	case "ConfigMap":
		return separate(namespaceScope, corevalidation.ValidateConfigMap, corevalidation.ValidateConfigMapUpdate), true
	case "Secret":
		return separate(namespaceScope, corevalidation.ValidateSecret, corevalidation.ValidateSecretUpdate), true
	case "ServiceAccount":
		return separate(namespaceScope, corevalidation.ValidateServiceAccount, corevalidation.ValidateServiceAccountUpdate), true
	case "Namespace":
		return combined(clusterScope, validateNamespace), true
	case "ResourceQuota":
		return separate(namespaceScope, corevalidation.ValidateResourceQuota, corevalidation.ValidateResourceQuotaUpdate), true
	case "LimitRange":
		return mutable(namespaceScope, corevalidation.ValidateLimitRange), true
	case "PersistentVolumeClaim":
		return combined(namespaceScope, validateClaim), true
	case "PersistentVolume":
		return combined(clusterScope, validateVolume), true
	case "StorageClass.storage.k8s.io":
		return additive(clusterScope, storagevalidation.ValidateStorageClass, storagevalidation.ValidateStorageClassUpdate), true
	case "VolumeAttributesClass.storage.k8s.io":
		return separate(clusterScope, storagevalidation.ValidateVolumeAttributesClass, storagevalidation.ValidateVolumeAttributesClassUpdate), true
	case "CSIDriver.storage.k8s.io":
		return separate(clusterScope, storagevalidation.ValidateCSIDriver, storagevalidation.ValidateCSIDriverUpdate), true
	case "Ingress.networking.k8s.io":
		return separate(namespaceScope, networkingvalidation.ValidateIngressCreate, networkingvalidation.ValidateIngressUpdate), true
	case "IngressClass.networking.k8s.io":
		return separate(clusterScope, networkingvalidation.ValidateIngressClass, networkingvalidation.ValidateIngressClassUpdate), true
	case "NetworkPolicy.networking.k8s.io":
		return combined(namespaceScope, validateNetworkPolicy), true
	case "Role.rbac.authorization.k8s.io":
		return separate(namespaceScope, rbacvalidation.ValidateRole, rbacvalidation.ValidateRoleUpdate), true
	case "RoleBinding.rbac.authorization.k8s.io":
		return separate(namespaceScope, rbacvalidation.ValidateRoleBinding, rbacvalidation.ValidateRoleBindingUpdate), true
	case "ClusterRole.rbac.authorization.k8s.io":
		return mutable(clusterScope, validateClusterRole), true
	case "ClusterRoleBinding.rbac.authorization.k8s.io":
		return separate(clusterScope, rbacvalidation.ValidateClusterRoleBinding, rbacvalidation.ValidateClusterRoleBindingUpdate), true
	case "HorizontalPodAutoscaler.autoscaling":
		return mutable(namespaceScope, validateAutoscaler), true
	case "PodDisruptionBudget.policy":
		return mutable(namespaceScope, validateDisruptionBudget), true
	case "PriorityClass.scheduling.k8s.io":
		return separate(clusterScope, schedulingvalidation.ValidatePriorityClass, schedulingvalidation.ValidatePriorityClassUpdate), true
	case "RuntimeClass.node.k8s.io":
		return additive(clusterScope, nodevalidation.ValidateRuntimeClass, nodevalidation.ValidateRuntimeClassUpdate), true
	}
	return strategy{}, false
}

// separate returns the strategy of a kind with one function for creating it and one for updating it.
func separate[T object](namespaced bool, create func(T) field.ErrorList, update func(updated, old T) field.ErrorList) strategy {
	return strategy{
		namespaced:     namespaced,
		validateCreate: func(created object) field.ErrorList { return create(created.(T)) },
		validateUpdate: func(updated, old object) field.ErrorList { return update(updated.(T), old.(T)) },
	}
}

// combined is for one function that does both, and gets nil for the old object of a creation.
func combined[T object](namespaced bool, validate func(updated, old T) field.ErrorList) strategy {
	var none T
	return separate(namespaced, func(created T) field.ErrorList { return validate(created, none) }, validate)
}

// mutable is for a kind whose updates have no rules of their own.
func mutable[T object](namespaced bool, validate func(T) field.ErrorList) strategy {
	return separate(namespaced, validate, func(updated, _ T) field.ErrorList { return validate(updated) })
}

// additive is for a kind whose function for updates only compares the two objects.
func additive[T object](namespaced bool, validate func(T) field.ErrorList, compare func(updated, old T) field.ErrorList) strategy {
	return separate(namespaced, validate, func(updated, old T) field.ErrorList { return append(validate(updated), compare(updated, old)...) })
}

func validateNamespace(namespace, old *core.Namespace) field.ErrorList {
	if old != nil {
		namespace.Spec.Finalizers = old.Spec.Finalizers
	}
	return append(corevalidation.ValidateNamespace(namespace), podsecurity.InvalidLabels(namespace.Labels)...)
}

func validateNetworkPolicy(policy, old *networking.NetworkPolicy) field.ErrorList {
	options := networkingvalidation.ValidationOptionsForNetworking(policy, old)
	if old == nil {
		return networkingvalidation.ValidateNetworkPolicy(policy, options)
	}
	return networkingvalidation.ValidateNetworkPolicyUpdate(policy, old, options)
}

func validateClusterRole(role *rbac.ClusterRole) field.ErrorList {
	return rbacvalidation.ValidateClusterRole(role, rbacvalidation.ClusterRoleValidationOptions{})
}

func validateAutoscaler(autoscaler *autoscaling.HorizontalPodAutoscaler) field.ErrorList {
	options := autoscalingvalidation.HorizontalPodAutoscalerSpecValidationOptions{MinReplicasLowerBound: 1}
	options.ScaleTargetRefValidationOptions.AllowEmptyAPIGroup = autoscaler.Spec.ScaleTargetRef.Kind == "ReplicationController"
	options.ObjectMetricsValidationOptions.AllowEmptyAPIGroup = true
	return autoscalingvalidation.ValidateHorizontalPodAutoscaler(autoscaler, options)
}

func validateDisruptionBudget(budget *policy.PodDisruptionBudget) field.ErrorList {
	return policyvalidation.ValidatePodDisruptionBudget(budget, policyvalidation.PodDisruptionBudgetValidationOptions{})
}
