package workload

import (
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Pod is what an object says about its pods. A rule reads the Template, and reports at the object's own Field.
type Pod struct {
	// Template has the metadata and the spec of a pod, and must not be modified. For a custom resource it lacks most of what
	// the operator adds, such as its volumes and probes. It is nil if the object lacks its template.
	Template map[string]any

	kind   kind
	object map[string]any
	// links is sorted by precedence.
	links []link
}

// link says which field of the object a field of the pod comes from.
type link struct{ inPod, inObject values.Path }

// PodOf returns the pod of an object, and reports whether its kind makes pods.
func PodOf(o manifest.Object) (Pod, bool) {
	k, makesPods := kindOf(o)
	p := Pod{kind: k, object: o.Tree}
	switch {
	case !makesPods, o.Tree == nil:
	case k.operator == nil:
		p.Template = kubefields.NestedMap(o.Tree, k.template...)
	default:
		p.assemble()
	}
	return p, makesPods
}

// Field returns the field of the object that gives the pod a field. It returns nil if the operator does.
func (p Pod) Field(inPod values.Path) values.Path {
	if p.kind.operator == nil {
		return slices.Concat(values.PathOf(p.kind.template...), inPod)
	}
	for _, l := range p.links {
		if !inPod.HasPrefix(l.inPod) {
			continue
		}
		if at := slices.Concat(l.inObject, inPod[len(l.inPod):]); valueAt(p.object, at) != nil {
			return at
		}
	}
	return nil
}

// Spec returns the field of the object that has the settings of the pod.
func (p Pod) Spec() values.Path { return values.PathOf(p.kind.template...).Key("spec") }

// OperatorOwns reports whether an operator creates a container, so that the Template has only a part of it.
func (p Pod) OperatorOwns(container string) bool { return p.kind.operator.owns(container) }

// IsOwn reports whether the object has pods of its own, with the settings of the Template. Knative rewrites a template,
// a sidecar joins other pods, and a workload can be scaled to zero.
func (p Pod) IsOwn() bool {
	isSidecar := p.kind.operator != nil && p.kind.controller == noController
	isScaledDown := p.kind.replicas != "" && fmt.Sprint(valueAt(p.object, inSpec(p.kind.replicas))) == "0"
	return p.kind.controller != knative && !isSidecar && !isScaledDown
}

// assemble fills the Template from the fields of a custom resource.
func (p *Pod) assemble() {
	op := p.kind.operator
	p.Template = p.gather(op.pod, nil)
	for i, own := range op.containers {
		p.addContainer(own, i == 0)
	}
	for _, list := range []string{"containers", "initContainers"} {
		items := kubefields.Nested[[]any](p.Template, "spec", list)
		for i, item := range items {
			if op.securityContext != nil && op.owns(kubefields.NestedString(item, "name")) {
				items[i] = values.Merge(map[string]any{"securityContext": op.securityContext}, kubefields.NestedMap(item))
			}
		}
	}
	if op.mountsLists {
		p.addVolumes("secrets", "secret", "secretName")
		p.addVolumes("configMaps", "configMap", "name")
	}
}

// gather copies the fields that the resource has into a new map, which is going to stand at a path of the pod.
func (p *Pod) gather(fields places, at values.Path) map[string]any {
	gathered := map[string]any{}
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		source := inSpec(fields[name])
		if value := valueAt(p.object, source); value != nil {
			values.Put(gathered, dotted(name), values.WithoutNulls(value))
			p.links = append(p.links, link{slices.Concat(at, dotted(name)), source})
		}
	}
	return gathered
}

// addContainer puts a container of the operator under its patch, or else behind the containers that the resource lists.
func (p *Pod) addContainer(own ownContainer, alwaysRuns bool) {
	list := dotted("spec.containers")
	items := kubefields.Nested[[]any](p.Template, "spec", "containers")
	i := slices.IndexFunc(items, func(item any) bool { return kubefields.NestedString(item, "name") == own.name })
	if i < 0 {
		i = len(items)
		items = append(items, map[string]any{"name": own.name})
	}
	fields := p.gather(own.fields, list.Index(i))
	if alwaysRuns || len(fields) > 0 {
		items[i] = values.Merge(fields, kubefields.NestedMap(items[i]))
		values.Put(p.Template, list, items)
	}
}

// addVolumes adds a volume for each name in a list of the resource.
func (p *Pod) addVolumes(list, source, nameField string) {
	at := dotted("spec.volumes")
	volumes := kubefields.Nested[[]any](p.Template, "spec", "volumes")
	for i, name := range kubefields.Nested[[]any](p.object, "spec", list) {
		p.links = append(p.links, link{at.Index(len(volumes)).Key(source).Key(nameField), inSpec(list).Index(i)})
		volumes = append(volumes, map[string]any{"name": fmt.Sprint("listed-", len(volumes)), source: map[string]any{nameField: name}})
	}
	if volumes != nil {
		values.Put(p.Template, at, volumes)
	}
}

// RestartingFields returns the fields of an object whose change replaces its pods. It returns none if the pods stay, as
// those of a Job or of a paused Deployment do.
func RestartingFields(o manifest.Object) []values.Path {
	if hold := HoldOf(o); hold.Setting != "" && hold.OnlyFirst == 0 {
		return nil
	}
	return PodFields(o)
}

// PodFields is like RestartingFields, but for an object without a Hold.
func PodFields(o manifest.Object) (fields []values.Path) {
	k, _ := kindOf(o)
	rolls := slices.Contains([]controller{deployment, statefulSet, daemonSet, knative, postgres}, k.controller)
	if !rolls {
		return nil
	}
	if k.operator == nil {
		return []values.Path{values.PathOf(k.template...)}
	}
	names := slices.AppendSeq(k.operator.restarts, maps.Values(k.operator.pod))
	for _, own := range k.operator.containers {
		names = slices.AppendSeq(names, maps.Values(own.fields))
	}
	for _, name := range names {
		if !slices.Contains(k.operator.inPlace, name) {
			fields = append(fields, inSpec(name))
		}
	}
	return fields
}

// Hold is what tells a controller to leave the running pods alone. The zero value is none.
type Hold struct {
	// Setting is the field of the spec with its value, as in "paused: true".
	Setting string
	// EndsWithPod is true if a pod that is deleted comes back with the change.
	EndsWithPod bool
	// OnlyFirst is the number of pods that stay if the others are replaced. It is 0 if all stay.
	OnlyFirst int
}

// HoldOf returns the hold of a workload.
func HoldOf(o manifest.Object) Hold {
	spec := kubefields.NestedMap(o.Tree, "spec")
	switch {
	case spec["paused"] == true:
		return Hold{Setting: "paused: true"}
	case spec["managementState"] == "unmanaged":
		return Hold{Setting: "managementState: unmanaged"}
	}
	for _, strategy := range []string{"updateStrategy", "daemonSetUpdateStrategy"} {
		if kubefields.NestedString(spec, strategy, "type") == "OnDelete" {
			return Hold{Setting: strategy + ".type: OnDelete", EndsWithPod: true}
		}
	}
	return partitionOf(spec)
}

// partitionOf returns the hold of a StatefulSet that keeps its first pods. One without replicas can have an autoscaler, and
// so more pods than its partition.
func partitionOf(spec map[string]any) Hold {
	partition := replicaCount(kubefields.NestedMap(spec, "updateStrategy", "rollingUpdate")["partition"])
	if partition == nil || *partition == 0 {
		return Hold{}
	}
	hold := Hold{Setting: fmt.Sprint("updateStrategy.rollingUpdate.partition: ", *partition)}
	if replicas := replicaCount(spec["replicas"]); replicas == nil || *partition < *replicas {
		hold.OnlyFirst = *partition
	}
	return hold
}
