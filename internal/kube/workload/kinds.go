package workload

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// controller is the kind whose controller creates, names and replaces the pods.
type controller string

const (
	noController controller = ""
	deployment   controller = "Deployment"
	replicaSet   controller = "ReplicaSet"
	statefulSet  controller = "StatefulSet"
	daemonSet    controller = "DaemonSet"
	job          controller = "Job"
	cronJob      controller = "CronJob"
	knative      controller = "Revision"
	postgres     controller = "Cluster"
)

// kind is a row of the table of the kinds that make pods. Its paths have dots, and start below the object's spec.
type kind struct {
	controller controller
	// template leads from the top of the object to its pod template. It is empty for a Pod, and nil if there is none.
	template []string
	replicas string
	// claimTemplates leads to a list of templates for claims.
	claimTemplates string
	// operator is nil if the template describes the whole pod.
	operator *operator
	// parts holds the further Deployments that an operator makes for the object.
	parts []part
	// isPatched is true if the object has one part, which gets most of its fields from a patch in a ConfigMap.
	isPatched bool
}

// operator describes how an operator makes pods of a custom resource.
type operator struct {
	// prefix and suffix stand around the resource's name in the name of the workload that the operator creates.
	prefix, suffix string
	// pod maps the fields of a pod template, such as spec.nodeSelector, to those of the resource.
	pod places
	// containers holds the operator's own, the default one first. An item of the pod's lists with such a name is a patch.
	containers []ownContainer
	// securityContext is what the operator gives to its own containers.
	securityContext map[string]any
	// mountsLists is true if the lists secrets and configMaps name volumes.
	mountsLists bool
	// restarts holds the further fields that reach the pods, mostly as flags. inPlace holds the fields of pod and
	// containers for which no pod is replaced.
	restarts, inPlace []string
	// storage leads to a storage spec of prometheus-operator, and claimSuffix ends the default name of its template.
	storage, claimSuffix string
	// resized leads to the volumes whose claims the operator grows.
	resized []string
}

// ownContainer is a container that an operator creates, with the places of its fields in the resource.
type ownContainer struct {
	name   string
	fields places
}

// places maps the fields of a pod or a container to those of a custom resource.
type places map[string]string

// and adds the fields that have the same name in the resource. They stand below a prefix in the pod.
func (p places) and(prefix, names string) places {
	all := maps.Clone(p)
	for name := range strings.FieldsSeq(names) {
		all[prefix+name] = name
	}
	return all
}

// kindOf returns the row of an object, and reports whether it makes pods apart from those of its parts. Only the details
// depend on the object's tree.
func kindOf(o manifest.Object) (kind, bool) {
	template := []string{"spec", "template"}
	switch o.ID.Kind + "." + o.ID.Group {
	case "Pod.":
		return kind{template: []string{}}, true
	case "Deployment.apps", "Rollout.argoproj.io":
		return kind{controller: deployment, template: template, replicas: "replicas"}, true
	case "ReplicaSet.apps":
		return kind{controller: replicaSet, template: template, replicas: "replicas"}, true
	case "StatefulSet.apps":
		return kind{controller: statefulSet, template: template, replicas: "replicas", claimTemplates: "volumeClaimTemplates"}, true
	case "DaemonSet.apps":
		return kind{controller: daemonSet, template: template}, true
	case "Job.batch":
		return kind{controller: job, template: template}, true
	case "CronJob.batch":
		return kind{controller: cronJob, template: []string{"spec", "jobTemplate", "spec", "template"}}, true
	case "Service.serving.knative.dev":
		return kind{controller: knative, template: template}, true
	case "Prometheus.monitoring.coreos.com":
		return prometheus(), true
	case "PrometheusAgent.monitoring.coreos.com":
		return prometheusAgent(kubefields.NestedString(o.Tree, "spec", "mode")), true
	case "Alertmanager.monitoring.coreos.com":
		return alertmanager(), true
	case "ThanosRuler.monitoring.coreos.com":
		return thanosRuler(), true
	case "Cluster.postgresql.cnpg.io":
		return postgresCluster(), true
	case "Pooler.postgresql.cnpg.io":
		return pooler(), true
	case "OpenTelemetryCollector.opentelemetry.io":
		k := collector(kubefields.NestedString(o.Tree, "spec", "mode"))
		k.parts = targetAllocators(o)
		return k, true
	case "Gateway.gateway.networking.k8s.io":
		return gateway(o), false
	case "KnativeServing.operator.knative.dev":
		return knativeServing(o), false
	}
	return kind{}, false
}

// kindToEdit is kindOf for set and why. It also takes an object of an unknown kind that has its containers where a Deployment has
// them, such as a DeploymentConfig. No check relies on that, since such a template can be a mere part of the pod.
func kindToEdit(o manifest.Object) (kind, bool) {
	k, makesPods := kindOf(o)
	hasContainers := len(kubefields.Nested[[]any](o.Tree, "spec", "template", "spec", "containers")) > 0
	if makesPods || len(k.parts) > 0 || !hasContainers {
		return k, makesPods
	}
	k.template = []string{"spec", "template"}
	if kubefields.NestedMap(o.Tree, "spec")["replicas"] != nil {
		k.replicas = "replicas"
	}
	return k, true
}

// CanEdit reports whether set knows where an object has the fields of its own pods.
func CanEdit(o manifest.Object) bool {
	_, hasPods := kindToEdit(o)
	return hasPods
}

// Is reports whether objects of a kind are known to run pods.
func Is(id manifest.ID) bool {
	_, makesPods := kindOf(manifest.Object{ID: id})
	return makesPods
}

// CanOwnPods reports whether a pod can come from an object of a kind. Unlike Is, it includes the kinds that only have parts.
func CanOwnPods(id manifest.ID) bool {
	k, makesPods := kindOf(manifest.Object{ID: id})
	return makesPods || len(k.parts) > 0
}

// IsOperated reports whether an operator makes the pods of a kind.
func IsOperated(id manifest.ID) bool {
	k, _ := kindOf(manifest.Object{ID: id})
	return k.operator != nil
}

// HasWholePod reports whether a kind describes its pods itself. What an operator adds to them, or beside them, is unknown.
func HasWholePod(id manifest.ID) bool { return Is(id) && !IsOperated(id) }

// dotted returns the path of keys that are joined by dots.
func dotted(keys string) values.Path { return values.PathOf(strings.Split(keys, ".")...) }

// inSpec returns the path of a field of the table.
func inSpec(below string) values.Path { return dotted("spec." + below) }

// valueAt returns nil if a tree lacks the field.
func valueAt(fields map[string]any, at values.Path) any {
	value, _ := values.Lookup(fields, at)
	return value
}

// HasPodSettings reports whether a custom resource of an unknown kind has fields that its operator is likely to pass on to pods.
func HasPodSettings(o manifest.Object) bool {
	isCustom := strings.Contains(o.ID.Group, ".") && !strings.HasSuffix(o.ID.Group, ".k8s.io")
	declaresApps := o.ID.Group == "argoproj.io" && strings.HasPrefix(o.ID.Kind, "App")
	isKnown := declaresApps || CanEdit(o)
	return isCustom && !isKnown && hasPodField(o.Tree["spec"])
}

func hasPodField(value any) bool {
	items, _ := value.([]any)
	fields, _ := value.(map[string]any)
	for name, field := range fields {
		switch name {
		case "rules": // A policy only talks about pods.
		case "containers", "tolerations", "nodeSelector", "affinity", "podTemplate", "replicas", "image":
			return true
		case "limits", "requests":
			if amounts := kubefields.NestedMap(field); amounts["cpu"] != nil || amounts["memory"] != nil {
				return true
			}
		default:
			items = append(items, field)
		}
	}
	return slices.ContainsFunc(items, hasPodField)
}

// IsCustom reports whether a kind can be that of a custom resource.
func IsCustom(id manifest.ID) bool {
	return strings.Contains(id.Group, ".") && id.Kind != "CustomResourceDefinition"
}
