package references

import "slices"

// The kinds that references name, apart from those that an object spells out itself.
const (
	secret    = "Secret"
	configMap = "ConfigMap"
	account   = "ServiceAccount"
	claim     = "PersistentVolumeClaim"
	gateway   = "Gateway"
	// Service is the kind of a Service, and Pod that of the pods which one selects.
	Service = "Service"
	Pod     = "Pod"
	// SelectedService is the kind of the Services that a ServiceMonitor selects.
	SelectedService = "selected Service"
)

const gatewayKind = gateway + "." + gatewayGroup

// row is one place where a kind names another object. Paths have dots, and a * stands for each item of a list.
type row struct {
	// at leads to the map that has the fields below.
	at string
	// kind is the kind of the named object. A field "kind" of the map wins over it if hasKind is set.
	kind    string
	hasKind bool
	// name and namespace are fields. Without a namespace, the named object is in that of the one that names it.
	name, namespace string
	// isHost is true if the name is the host of a Service, which can have its namespace.
	isHost bool
	// keys, listener and ports are the paths to the parts that the named object must have.
	keys, listener string
	ports          []string
	// onlyIfEdited is true if the object still works once the named one is gone.
	onlyIfEdited bool
}

// rowsOf returns the places where a kind, written as in Ingress.networking.k8s.io, names other objects. podRows has
// those of a pod.
func rowsOf(kind string) []row {
	ingressPorts := []string{"port.number", "port.name"}
	switch kind {
	case "Ingress.networking.k8s.io":
		return []row{
			{at: "spec.defaultBackend.service", kind: Service, name: "name", ports: ingressPorts},
			{at: "spec.rules.*.http.paths.*.backend.service", kind: Service, name: "name", ports: ingressPorts},
			{at: "spec.tls.*", kind: secret, name: "secretName"},
		}
	case "HTTPRoute.gateway.networking.k8s.io", "GRPCRoute.gateway.networking.k8s.io",
		"TCPRoute.gateway.networking.k8s.io", "TLSRoute.gateway.networking.k8s.io", "UDPRoute.gateway.networking.k8s.io":
		return []row{
			{at: "spec.rules.*.backendRefs.*", kind: Service, hasKind: true, name: "name", namespace: "namespace", ports: []string{"port"}},
			{at: "spec.parentRefs.*", kind: gateway, hasKind: true, name: "name", namespace: "namespace", listener: "sectionName", ports: []string{"port"}},
		}
	case gatewayKind:
		return []row{{at: "spec.listeners.*.tls.certificateRefs.*", kind: secret, hasKind: true, name: "name", namespace: "namespace"}}
	case "VirtualService.networking.istio.io":
		destination := []row{{at: "route.*.destination", kind: Service, name: "host", isHost: true, ports: []string{"port.number"}}}
		return slices.Concat(below("spec.http.*.", destination), below("spec.tcp.*.", destination), below("spec.tls.*.", destination))
	case "Route.route.openshift.io":
		return []row{{at: "spec.to", kind: Service, hasKind: true, name: "name"}, {at: "spec.alternateBackends.*", kind: Service, hasKind: true, name: "name"}}
	case "HTTPProxy.projectcontour.io", "IngressRoute.traefik.io":
		return []row{{at: "spec.routes.*.services.*", kind: Service, hasKind: true, name: "name", namespace: "namespace", ports: []string{"port"}}}
	case "HorizontalPodAutoscaler.autoscaling", "ScaledObject.keda.sh":
		return []row{{at: "spec.scaleTargetRef", kind: "Deployment", hasKind: true, name: "name"}}
	case "VerticalPodAutoscaler.autoscaling.k8s.io":
		return []row{{at: "spec.targetRef", hasKind: true, name: "name", onlyIfEdited: true}}
	case "RoleBinding.rbac.authorization.k8s.io", "ClusterRoleBinding.rbac.authorization.k8s.io":
		return []row{
			{at: "roleRef", hasKind: true, name: "name"},
			{at: "subjects.*", hasKind: true, name: "name", namespace: "namespace", onlyIfEdited: true},
		}
	}
	return nil
}

func podRows() []row {
	container := []row{
		{at: "env.*.valueFrom.secretKeyRef", kind: secret, name: "name", keys: "key"},
		{at: "env.*.valueFrom.configMapKeyRef", kind: configMap, name: "name", keys: "key"},
		{at: "envFrom.*.secretRef", kind: secret, name: "name"},
		{at: "envFrom.*.configMapRef", kind: configMap, name: "name"},
	}
	return slices.Concat(below("spec.containers.*.", container), below("spec.initContainers.*.", container), []row{
		{at: "spec", kind: account, name: "serviceAccountName"},
		{at: "spec.imagePullSecrets.*", kind: secret, name: "name"},
		{at: "spec.volumes.*.secret", kind: secret, name: "secretName", keys: "items.*.key"},
		{at: "spec.volumes.*.configMap", kind: configMap, name: "name", keys: "items.*.key"},
		{at: "spec.volumes.*.projected.sources.*.secret", kind: secret, name: "name", keys: "items.*.key"},
		{at: "spec.volumes.*.projected.sources.*.configMap", kind: configMap, name: "name", keys: "items.*.key"},
		{at: "spec.volumes.*.persistentVolumeClaim", kind: claim, name: "claimName"},
	})
}

func below(prefix string, rows []row) []row {
	rows = slices.Clone(rows)
	for i := range rows {
		rows[i].at = prefix + rows[i].at
	}
	return rows
}
