package workload

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// Scaling says what decides the number of a workload's pods.
type Scaling string

// The values of Scaling. JSON output has them, so they never change.
const (
	ScalingFixed      Scaling = "fixed"      // The manifest has the number.
	ScalingAutoscaler Scaling = "autoscaler" // An autoscaler chooses the number.
	ScalingDefault    Scaling = "default"    // The manifest leaves the number to Kubernetes or to an operator.
	ScalingPerNode    Scaling = "per-node"   // Each node that fits runs one pod.
	ScalingNone       Scaling = "none"       // The kind has no replicas, like a Job.
	ScalingInvalid    Scaling = "invalid"    // The manifest has something else than a number.
)

// Scale is what the manifests say about the number of a workload's pods. A number that they do not give is nil.
type Scale struct {
	// Scaling says what decides the number of pods. With `fixed`, the manifest sets the number, and with `autoscaler`, an autoscaler
	// does. With `default`, the manifest leaves the number to Kubernetes or to an operator. `per-node` means one pod on each
	// matching node. `none` is for a kind without replicas, such as a Job. `invalid` means that the replica count is not a number.
	Scaling Scaling `json:"scaling"`
	// Replicas is the number of replicas, if `scaling` is `fixed`.
	Replicas *int `json:"replicas,omitempty"`
	// MinReplicas is the autoscaler's lower bound, if `scaling` is `autoscaler`.
	MinReplicas *int `json:"minReplicas,omitempty"`
	// MaxReplicas is the autoscaler's upper bound, if `scaling` is `autoscaler`.
	MaxReplicas *int `json:"maxReplicas,omitempty"`
}

const (
	horizontalAutoscaler = "HorizontalPodAutoscaler.autoscaling"
	kedaAutoscaler       = "ScaledObject.keda.sh"
)

// IsAutoscaler reports whether objects of a kind set the replicas of a workload.
func IsAutoscaler(id manifest.ID) bool {
	name := id.Kind + "." + id.Group
	return name == horizontalAutoscaler || name == kedaAutoscaler
}

// MinimumField returns the path of the lower bound in an autoscaler.
func MinimumField(autoscaler manifest.ID) string {
	if autoscaler.Kind+"."+autoscaler.Group == kedaAutoscaler {
		return "spec.minReplicaCount"
	}
	return "spec.minReplicas"
}

// ScaleOf returns the scale of a workload. The autoscalers are those of its namespace. One that targets the workload wins
// over the replicas of the manifest.
func ScaleOf(o manifest.Object, autoscalers []manifest.Object) Scale {
	k, _ := kindOf(o)
	switch {
	case k.controller == daemonSet:
		return Scale{Scaling: ScalingPerNode}
	case k.controller == knative: // Its default bounds are settings of the cluster.
		return Scale{Scaling: ScalingAutoscaler}
	case k.replicas == "":
		return Scale{Scaling: ScalingNone}
	}
	declared := declaredScale(valueAt(o.Tree, inSpec(k.replicas)))
	for _, autoscaler := range autoscalers {
		if isScaledBy(o.ID, autoscaler) {
			return scaleUnder(autoscaler, declared)
		}
	}
	// The operator of an OpenTelemetryCollector creates an autoscaler from this field. Its minimum defaults to the replicas.
	own := kubefields.NestedMap(o.Tree, "spec", "autoscaler")
	if k.operator != nil && own["maxReplicas"] != nil {
		least := cmp.Or(replicaCount(own["minReplicas"]), declared.Replicas, new(1))
		return autoscaled(least, replicaCount(own["maxReplicas"]))
	}
	return declared
}

// declaredScale returns the scale that the value of a field for replicas gives. The value is nil if the field is missing.
func declaredScale(value any) Scale {
	if value == nil {
		return Scale{Scaling: ScalingDefault}
	}
	count := replicaCount(value)
	if count == nil {
		return Scale{Scaling: ScalingInvalid}
	}
	return Scale{Scaling: ScalingFixed, Replicas: count}
}

// isScaledBy reports whether an autoscaler targets a workload. KEDA takes a target without a kind for a Deployment.
func isScaledBy(id manifest.ID, autoscaler manifest.Object) bool {
	target := kubefields.NestedMap(autoscaler.Tree, "spec", "scaleTargetRef")
	targetKind := cmp.Or(kubefields.NestedString(target, "kind"), string(deployment))
	isOfKind := targetKind == id.Kind && GroupOfTarget(target) == id.Group
	return isOfKind && kubefields.NestedString(target, "name") == id.Name
}

// GroupOfTarget returns the API group in the apiVersion of an autoscaler's target. KEDA takes a target without one for apps/v1.
func GroupOfTarget(target map[string]any) string {
	group, _, hasGroup := strings.Cut(cmp.Or(kubefields.NestedString(target, "apiVersion"), "apps/v1"), "/")
	if !hasGroup {
		return ""
	}
	return group
}

// scaleUnder returns the scale of a workload that an autoscaler targets. A missing bound gets the default of its API.
func scaleUnder(autoscaler manifest.Object, declared Scale) Scale {
	spec := kubefields.NestedMap(autoscaler.Tree, "spec")
	if autoscaler.ID.Kind+"."+autoscaler.ID.Group == kedaAutoscaler {
		const defaultMax = 100
		least := cmp.Or(replicaCount(spec["minReplicaCount"]), new(0))
		most := cmp.Or(replicaCount(spec["maxReplicaCount"]), new(defaultMax))
		return autoscaled(least, most)
	}
	least := cmp.Or(replicaCount(spec["minReplicas"]), new(1))
	isScaledDown := declared.Replicas != nil && *declared.Replicas == 0
	if isScaledDown && *least > 0 { // A HorizontalPodAutoscaler leaves a workload alone that is scaled to zero.
		return declared
	}
	return autoscaled(least, replicaCount(spec["maxReplicas"]))
}

func autoscaled(least, most *int) Scale {
	return Scale{Scaling: ScalingAutoscaler, MinReplicas: least, MaxReplicas: most}
}

// replicaCount returns nil unless a value is a whole number from zero up. The API server refuses a number in quotes.
func replicaCount(value any) *int {
	if _, isText := value.(string); isText {
		return nil
	}
	count, err := strconv.Atoi(fmt.Sprint(value))
	if err != nil || count < 0 {
		return nil
	}
	return &count
}

// IsRollout reports whether objects of a kind are Rollouts of Argo Rollouts.
func IsRollout(id manifest.ID) bool { return id.Kind == "Rollout" && id.Group == "argoproj.io" }

// TemplateSource returns the KIND/NAME from which a Rollout takes the template of its pods, or "" for any other object.
func TemplateSource(o manifest.Object) string {
	source := kubefields.NestedMap(o.Tree, "spec", "workloadRef")
	if !IsRollout(o.ID) || source == nil {
		return ""
	}
	return NameOf(manifest.ID{Kind: kubefields.NestedString(source, "kind"), Name: kubefields.NestedString(source, "name")})
}

// RunsPodsOf reports whether a Rollout takes the template of its pods from a workload of its namespace. The Rollout then has the
// number of pods, and each replica of that workload is a pod outside the Rollout.
func RunsPodsOf(rollout manifest.Object, id manifest.ID) bool {
	return TemplateSource(rollout) == NameOf(id)
}
