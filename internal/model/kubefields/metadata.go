package kubefields

import "slices"

// FromCluster reports whether an object was read from a cluster. People often strip only the uid from a dump, so any
// field that the server or a controller writes counts.
func FromCluster(metadata map[string]any) bool {
	managers, _ := metadata["managedFields"].([]any)
	return len(managers) > 0 || has(metadata, "uid", "resourceVersion", "creationTimestamp", "generation") ||
		has(metadata["labels"], "batch.kubernetes.io/controller-uid") ||
		has(metadata["annotations"], "kubectl.kubernetes.io/last-applied-configuration",
			"deployment.kubernetes.io/revision", "deprecated.daemonset.template.generation", "pv.kubernetes.io/bind-completed",
			"autoscaling.alpha.kubernetes.io/conditions", "autoscaling.alpha.kubernetes.io/current-metrics")
}

// InjectsCA reports whether an object has an annotation that makes a controller fill in and renew its caBundle.
func InjectsCA(metadata map[string]any) bool {
	return has(metadata["annotations"], "cert-manager.io/inject-ca-from", "cert-manager.io/inject-ca-from-secret",
		"cert-manager.io/inject-apiserver-ca", "service.beta.openshift.io/inject-cabundle")
}

func has(tree any, keys ...string) bool {
	m, _ := tree.(map[string]any)
	return slices.ContainsFunc(keys, func(key string) bool { return m[key] != nil && m[key] != "" && m[key] != "false" })
}
