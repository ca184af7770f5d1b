package references

import (
	"slices"
	"strings"
)

// The kinds that references name, apart from those that an object spells out itself.
const (
	secret    = "Secret"
	configMap = "ConfigMap"
	account   = "ServiceAccount"
	claim     = "PersistentVolumeClaim"
	gateway   = "Gateway"
	// istioGateway tells Istio's kind from that of the Gateway API.
	istioGateway = "Istio Gateway"
	// Service is the kind of a Service, and Pod that of the pods which one selects.
	Service = "Service"
	Pod     = "Pod"
	// SelectedService is the kind of the Services that a ServiceMonitor selects.
	SelectedService = "selected Service"
)

// ProxySecretField is the field in which an Istio Gateway names a Secret.
const ProxySecretField = "credentialName"

const gatewayKind = gateway + "." + gatewayGroup

// plainKind is a kind whose objects provide themselves, and nothing else that a reference names.
type plainKind struct {
	// kind is written as in Issuer.cert-manager.io, and target as in a Target.
	kind, target string
	// templates is the path to the names of an object's templates, or "".
	templates string
}

func plainKinds() []plainKind {
	const templates = "spec.templates.*.name"
	return []plainKind{
		{kind: account, target: account},
		{kind: claim, target: claim},
		{kind: "Role.rbac.authorization.k8s.io", target: "Role"},
		{kind: "ClusterRole.rbac.authorization.k8s.io", target: "ClusterRole"},
		{kind: "GatewayClass." + gatewayGroup, target: "GatewayClass"},
		{kind: "Gateway.networking.istio.io", target: istioGateway},
		{kind: "VirtualService.networking.istio.io", target: "VirtualService"},
		{kind: "Issuer.cert-manager.io", target: "Issuer"},
		{kind: "ClusterIssuer.cert-manager.io", target: "ClusterIssuer"},
		{kind: "SecretStore.external-secrets.io", target: "SecretStore"},
		{kind: "ClusterSecretStore.external-secrets.io", target: "ClusterSecretStore"},
		{kind: "WorkflowTemplate.argoproj.io", target: "WorkflowTemplate", templates: templates},
		{kind: "ClusterWorkflowTemplate.argoproj.io", target: "ClusterWorkflowTemplate", templates: templates},
		{kind: "AlertmanagerConfig.monitoring.coreos.com", target: "AlertmanagerConfig"},
	}
}

// isClusterScoped reports whether a kind of these tables, without its group, has no namespace.
func isClusterScoped(kind string) bool {
	return kind == "GatewayClass" || (strings.HasPrefix(kind, "Cluster") && kind != "Cluster")
}

// row is one place where a kind names another object. Paths have dots, and a * stands for each item of a list.
type row struct {
	// at leads to the map that has the fields below. For a row without a name, it leads to the name itself.
	at string
	// kind is the kind of the named object. A field "kind" of the map wins over it if hasKind is set.
	kind    string
	hasKind bool
	// group returns the API group that the map names, or "" if it names none. It may be nil.
	group func(fields object) string
	// clusterKind replaces the kind if the field clusterScope is true.
	clusterKind string
	// unless is a field that makes the name one of another project's kind, if it has a value other than ownValue.
	unless, ownValue string
	// name and namespace are fields. Without a namespace, the named object is in that of the one that names it.
	name, namespace string
	// parse reads a name that can have its namespace, as the host of a Service can. It may be nil.
	parse func(name, namespace string) Target
	// keys, section, template and ports are the paths to the parts that the named object must have.
	keys, section, template string
	ports                   []string
	// onlyIfEdited is true if the object still works once the named one is gone.
	onlyIfEdited bool
	// isAtProxy is true if the named object is in the namespace of the pods that an Istio Gateway selects.
	isAtProxy bool
}

// rowsOf returns the places where a kind, written as in Ingress.networking.k8s.io, names other objects. podRows has
// those of a pod.
func rowsOf(kind string) []row {
	ingressPorts := []string{"port.number", "port.name"}
	switch kind {
	case "Ingress.networking.k8s.io":
		return slices.Concat(issuerAnnotations(), []row{
			{at: "spec.defaultBackend.service", kind: Service, name: "name", ports: ingressPorts},
			{at: "spec.rules.*.http.paths.*.backend.service", kind: Service, name: "name", ports: ingressPorts},
			{at: "spec.tls.*", kind: secret, name: "secretName"},
		})
	case "Route.route.openshift.io":
		return []row{{at: "spec.to", kind: Service, hasKind: true, name: "name"}, {at: "spec.alternateBackends.*", kind: Service, hasKind: true, name: "name"}}
	case "HTTPProxy.projectcontour.io", "IngressRoute.traefik.io":
		return []row{{at: "spec.routes.*.services.*", kind: Service, hasKind: true, name: "name", namespace: "namespace", ports: []string{"port"}}}
	case "HorizontalPodAutoscaler.autoscaling", "ScaledObject.keda.sh":
		return []row{{at: "spec.scaleTargetRef", kind: "Deployment", hasKind: true, group: groupOfWorkload, name: "name"}}
	case "Rollout.argoproj.io":
		return []row{{at: "spec.workloadRef", hasKind: true, group: groupOfWorkload, name: "name"}}
	case "VerticalPodAutoscaler.autoscaling.k8s.io":
		return []row{{at: "spec.targetRef", hasKind: true, group: groupOfVerticalTarget, name: "name", onlyIfEdited: true}}
	case "RoleBinding.rbac.authorization.k8s.io", "ClusterRoleBinding.rbac.authorization.k8s.io":
		return []row{
			{at: "roleRef", hasKind: true, name: "name"},
			{at: "subjects.*", hasKind: true, name: "name", namespace: "namespace", onlyIfEdited: true},
		}
	}
	return projectRows(kind)
}

func podRows() []row {
	return slices.Concat(below("spec.containers.*.", containerRows()), below("spec.initContainers.*.", containerRows()), podSpecRows("spec"))
}

func containerRows() []row {
	return []row{
		{at: "env.*.valueFrom.secretKeyRef", kind: secret, name: "name", keys: "key"},
		{at: "env.*.valueFrom.configMapKeyRef", kind: configMap, name: "name", keys: "key"},
		{at: "envFrom.*.secretRef", kind: secret, name: "name"},
		{at: "envFrom.*.configMapRef", kind: configMap, name: "name"},
	}
}

// podSpecRows returns the rows of a pod apart from its containers. A workflow has the same fields.
func podSpecRows(spec string) []row {
	return []row{
		{at: spec, kind: account, name: "serviceAccountName"},
		{at: spec + ".imagePullSecrets.*", kind: secret, name: "name"},
		{at: spec + ".volumes.*.secret", kind: secret, name: "secretName", keys: "items.*.key"},
		{at: spec + ".volumes.*.configMap", kind: configMap, name: "name", keys: "items.*.key"},
		{at: spec + ".volumes.*.projected.sources.*.secret", kind: secret, name: "name", keys: "items.*.key"},
		{at: spec + ".volumes.*.projected.sources.*.configMap", kind: configMap, name: "name", keys: "items.*.key"},
		{at: spec + ".volumes.*.persistentVolumeClaim", kind: claim, name: "claimName"},
	}
}

func below(prefix string, rows []row) []row {
	rows = slices.Clone(rows)
	for i := range rows {
		rows[i].at = prefix + rows[i].at
	}
	return rows
}

// atEach returns a copy of a row for each of some paths, which have spaces between them.
func atEach(paths string, r row) (rows []row) {
	for path := range strings.FieldsSeq(paths) {
		r.at = path
		rows = append(rows, r)
	}
	return rows
}
