// Package workload knows the objects that run pods: how people name them, where they have the fields of a pod and their
// storage, and what each subcommand of set makes of them. kinds.go has the table of these kinds.
package workload

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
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

// object is a copy of a rendered object, which a change edits in place.
type object struct {
	manifest.Object
	// container is the name or the pattern that the user has typed. "" stands for the pod's default container.
	container string
	// part is the name of the part to change, or "" for the object's own pods.
	part string
}

// NoFieldError says that an object has no place for a field of its pods.
type NoFieldError struct{ Field string }

func (e NoFieldError) Error() string { return "it has no field " + phrase.Quote(e.Field) }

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

// setItem edits the list at the place. It replaces the last element for which isSame is true with item, because the last of two
// variables with one name wins. It appends item if no element matches. If item is nil, it removes every matching element.
func (p place) setItem(isSame func(item any) bool, item any) {
	items, _ := p.get().([]any)
	i := len(items) - 1
	for i >= 0 && !isSame(items[i]) {
		i--
	}
	switch {
	case item == nil && i >= 0:
		p.put(slices.DeleteFunc(items, isSame))
	case item == nil: // There is nothing to remove.
	case i >= 0:
		items[i] = item
	default:
		p.put(append(items, item))
	}
}

// places returns where the field f is in the object. It returns several places only if o.container is a pattern that
// selects several containers.
func (o object) places(f field) ([]place, error) {
	k, isKnown := kindToEdit(o.Object)
	named, isPart := k.part(o.part)
	switch {
	case isPart:
		return o.placesInPart(named, f)
	case !isKnown && len(k.parts) > 0:
		return nil, fmt.Errorf("it creates several Deployments; name one, such as deployment/%s", k.parts[0].name)
	case !isKnown:
		return o.placesInUnknown(f)
	case f == replicas && k.controller == knative:
		return nil, fmt.Errorf("%w (Knative scales it by annotations such as autoscaling.knative.dev/min-scale)", NoFieldError{Field: string(f)})
	case f == replicas && k.replicas == "":
		return nil, errors.New("it has no replicas")
	case f == replicas:
		return []place{{o.Tree, inSpec(k.replicas)}}, nil
	case k.template == nil: // A custom resource without a pod template.
		return o.placesInSpec(k.operator, f)
	case f.inPod() != "":
		return []place{{o.Tree, slices.Concat(values.PathOf(k.template...), dotted(f.inPod()))}}, nil
	case k.operator != nil: // The operator adds its own containers, so the template may not list them.
		o.container = cmp.Or(o.container, k.operator.containers[0].name)
		o.addPatch(k)
	}
	return o.placesInContainers(k, f)
}

// inPod returns the path of a field in a pod template, or "" if it is not a field of the pod itself.
func (f field) inPod() string {
	switch f {
	case annotations:
		return "metadata.annotations"
	case nodeSelector, tolerations:
		return "spec." + string(f)
	}
	return ""
}

// addPatch adds an entry with the name of the operator's default container to the pod template of a custom resource, so
// that an edit has a place to write to. It does nothing if the template lists that container already, or if o.container
// does not select it.
func (o object) addPatch(k kind) {
	name := k.operator.containers[0].name
	containers := place{o.Tree, slices.Concat(values.PathOf(k.template...), dotted("spec.containers"))}
	items, _ := containers.get().([]any)
	isListed := indexOf(items, "name", name) >= 0
	if !isListed && selects(o.container, name) {
		containers.put(append(items, map[string]any{"name": name}))
	}
}

// placesInContainers returns the field f of each container of the pod template that o.container selects. A pattern also
// selects init containers. "" selects the default container, as kubectl does.
func (o object) placesInContainers(k kind, f field) (found []place, err error) {
	pod := kubefields.NestedMap(o.Tree, k.template...)
	names := k.containerNames(pod)
	pattern := cmp.Or(o.container, k.defaultContainer(pod))
	for i, container := range containersOf(pod) {
		fields, isMap := container.(map[string]any)
		if isMap && selects(pattern, names[i]) {
			found = append(found, place{fields, values.PathOf(string(f))})
		}
	}
	if found != nil {
		return found, nil
	}
	if err := checkInjected(pod, o.container); err != nil {
		return nil, err
	}
	return nil, o.noSuchContainer(names...)
}

// noSuchContainer returns the error for a name that fits none of the object's containers.
func (o object) noSuchContainer(names ...string) error {
	if len(names) == 1 {
		return fmt.Errorf("no container is named %s. Its container is %s", o.container, names[0])
	}
	return fmt.Errorf("no container is named %s. Its containers are %s", o.container, strings.Join(names, ", "))
}

// placesInSpec returns where a field is in a custom resource that has no pod template. Such a resource has its own
// fields below spec, and the operator's description says which one to use.
func (o object) placesInSpec(op *operator, f field) ([]place, error) {
	defaultContainer := op.containers[0]
	// The operator maps both pod fields and container fields to paths in its resource. At most one of the two has f.
	pathInSpec := cmp.Or(op.pod[f.inPod()], defaultContainer.fields[string(f)])
	switch {
	case pathInSpec == "":
		return nil, NoFieldError{Field: string(f)}
	case !o.selectsDefault(defaultContainer.name):
		return nil, o.noSuchContainer(defaultContainer.name)
	}
	return []place{{o.Tree, inSpec(pathInSpec)}}, nil
}

// placesInUnknown returns where the field f is in an object of a kind that this package does not know. It fails unless the
// object already has the field directly below spec.
func (o object) placesInUnknown(f field) ([]place, error) {
	// A spec.annotations of an unknown kind need not be the annotations of its pods.
	if f == annotations || kubefields.NestedMap(o.Tree, "spec")[string(f)] == nil {
		return nil, NoFieldError{Field: string(f)}
	}
	return []place{{o.Tree, inSpec(string(f))}}, nil
}
