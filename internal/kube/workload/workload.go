// Package workload knows the objects that run pods: how people name them, where they have the fields of a pod, and what each
// subcommand of set makes of them.
package workload

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/references"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// field is a part of a workload that set changes, by its name in a pod or a Deployment.
type field string

const (
	resources    field = "resources"
	env          field = "env"
	image        field = "image"
	replicas     field = "replicas"
	nodeSelector field = "nodeSelector"
	tolerations  field = "tolerations"
	annotations  field = "annotations"
)

// operated describes a custom resource whose operator makes pods.
type operated struct {
	container string
	// below holds the path of each field below spec. It lacks those that the kind does not have.
	below map[field]string
}

func operatedKind(id manifest.ID) (operated, bool) {
	switch id.Kind + "." + id.Group {
	case "Prometheus.monitoring.coreos.com", "Alertmanager.monitoring.coreos.com":
		return operated{container: strings.ToLower(id.Kind), below: map[field]string{
			resources: "resources", image: "image", replicas: "replicas", nodeSelector: "nodeSelector", tolerations: "tolerations",
			annotations: "podMetadata.annotations",
		}}, true
	case "Cluster.postgresql.cnpg.io":
		return operated{container: "postgres", below: map[field]string{
			resources: "resources", env: "env", image: "imageName", replicas: "instances", nodeSelector: "affinity.nodeSelector",
			tolerations: "affinity.tolerations", annotations: "inheritedMetadata.annotations",
		}}, true
	}
	return operated{}, false
}

// Is reports whether objects of a kind are known to run pods.
func Is(id manifest.ID) bool {
	_, hasTemplate := references.PodTemplate(id)
	_, isOperated := operatedKind(id)
	return hasTemplate || isOperated
}

// ErrLacks is wrapped if an object has no such field or container. Of an app's workloads, such a one is passed over.
var ErrLacks = errors.New("it has no")

// object is a copy of a rendered object, which a change edits in place.
type object struct {
	manifest.Object
	// container is the one that the user has named. "" stands for the pod's default container, and "*" for all.
	container string
}

// place is a field that may be missing, by the map that holds it.
type place struct {
	tree map[string]any
	path values.Path
}

func (p place) get() any {
	value, _ := values.Lookup(p.tree, p.path)
	return value
}

func (p place) put(value any) { values.Put(p.tree, p.path, value) }

// setEntry sets an entry of the map at the place. A nil value removes it.
func (p place) setEntry(name string, value any) {
	if value != nil {
		values.Put(p.tree, p.path.Key(name), value)
		return
	}
	entries, _ := p.get().(map[string]any)
	delete(entries, name)
}

// setItem puts an item in place of the first one that passes a test, or else at the end. A nil item removes all that pass it.
func (p place) setItem(isSame func(item any) bool, item any) {
	items, _ := p.get().([]any)
	i := slices.IndexFunc(items, isSame)
	switch {
	case item == nil && i >= 0:
		p.put(slices.DeleteFunc(items, isSame))
	case item == nil:
	case i >= 0:
		items[i] = item
	default:
		p.put(append(items, item))
	}
}

// places returns where the object has a field. There are several only for all containers.
func (o object) places(f field) ([]place, error) {
	template, hasTemplate := references.PodTemplate(o.ID)
	if !hasTemplate {
		return o.placesInSpec(f)
	}
	switch f {
	case replicas:
		if !slices.Contains([]string{"Deployment", "StatefulSet", "ReplicaSet", "Rollout"}, o.ID.Kind) {
			return nil, fmt.Errorf("%w replicas", ErrLacks)
		}
		return []place{{o.Tree, tree.Path("spec", "replicas")}}, nil
	case annotations:
		return []place{{o.Tree, tree.Path(append(template, "metadata", "annotations")...)}}, nil
	case nodeSelector, tolerations:
		return []place{{o.Tree, tree.Path(append(template, "spec", string(f))...)}}, nil
	}
	return o.placesInContainers(kube.NestedMap(o.Tree, template...), f)
}

func (o object) placesInContainers(pod map[string]any, f field) (found []place, err error) {
	var names []string
	containers := slices.Concat(kube.Nested[[]any](pod, "spec", "containers"), kube.Nested[[]any](pod, "spec", "initContainers"))
	for _, container := range containers {
		names = append(names, kube.NestedString(container, "name"))
	}
	wanted := o.container
	if wanted == "" && len(names) > 0 {
		wanted = names[max(slices.Index(names, kube.NestedString(pod, "metadata", "annotations", "kubectl.kubernetes.io/default-container")), 0)]
	}
	for i, container := range containers {
		if fields, isMap := container.(map[string]any); isMap && (wanted == "*" || wanted == names[i]) {
			found = append(found, place{fields, tree.Path(string(f))})
		}
	}
	if found == nil {
		return nil, fmt.Errorf("%w container %s, but %s", ErrLacks, o.container, phrase.List(names, len(names)))
	}
	return found, nil
}

// placesInSpec is places for a custom resource. One of an unknown kind must have the field already.
func (o object) placesInSpec(f field) ([]place, error) {
	kind, isKnown := operatedKind(o.ID)
	below := kind.below[f]
	if !isKnown && f != annotations && kube.NestedMap(o.Tree, "spec")[string(f)] != nil {
		below = string(f)
	}
	switch {
	case below == "":
		return nil, fmt.Errorf("%w field for %s", ErrLacks, f)
	case isKnown && !slices.Contains([]string{"", "*", kind.container}, o.container):
		return nil, fmt.Errorf("%w container %s, but %s", ErrLacks, o.container, kind.container)
	}
	return []place{{o.Tree, tree.Path(strings.Split("spec."+below, ".")...)}}, nil
}
