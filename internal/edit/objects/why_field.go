package objects

import (
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// fieldFinder finds the field of an object that a typed path means.
type fieldFinder struct {
	tree    map[string]any
	layout  workload.Layout
	hasPods bool
	// namesPods is true if the user has named a pod or a workload that is made from the object.
	namesPods bool
}

func newFieldFinder(o manifest.Object, part string, namesPods bool) fieldFinder {
	layout, hasPods := workload.LayoutOf(o, part)
	return fieldFinder{tree: o.Tree, layout: layout, hasPods: hasPods, namesPods: namesPods}
}

// find returns the field that a path means, or several to choose from. The object may lack the field. A path that means
// nothing else is returned as it is.
func (f fieldFinder) find(typed treediff.Path) ([]treediff.Path, error) {
	first := keyAt(typed, 0)
	_, isAtTop := f.tree[first]
	mayBeInPod := first == "spec" || first == "metadata"
	var field treediff.Path
	var err error
	switch {
	case f.has(typed):
		field = typed
	case mayBeInPod && f.hasPods:
		field, err = f.byPodPath(typed)
	case mayBeInPod || isAtTop:
		field = typed
	default:
		fits := f.endingIn(typed, f.tree, nil)
		meansDefault := f.hasPods && isAboutResources(typed)
		if len(fits) == 1 || (len(fits) > 1 && !meansDefault) {
			return fits, nil
		}
		field, err = f.byLastNames(typed)
	}
	if err != nil {
		return nil, err
	}
	return []treediff.Path{field}, nil
}

func (f fieldFinder) has(path treediff.Path) bool {
	return !treediff.IsAbsent(treediff.At(f.tree, path))
}

// keyAt returns the key of a path's step, or "" if there is none.
func keyAt(path treediff.Path, i int) string {
	if i >= len(path) {
		return ""
	}
	return path[i].Key
}

// isAboutResources reports whether last names are those of a container's resources. Those of a claim have storage.
func isAboutResources(typed treediff.Path) bool {
	isResources := slices.Contains([]string{"resources", "limits", "requests"}, keyAt(typed, 0))
	return isResources && keyAt(typed, len(typed)-1) != "storage"
}

// endingIn returns the fields that end in the typed path, inside a value that stands at a place of the object.
func (f fieldFinder) endingIn(typed treediff.Path, value any, at values.Path) (fits []treediff.Path) {
	hasField := !treediff.IsAbsent(treediff.At(value, typed))
	isOfOtherPods := f.namesPods && !f.layout.Concerns(slices.Concat(at, itempath.Key(typed)))
	if hasField && !isOfOtherPods {
		fits = append(fits, f.below(at, typed))
	}
	fields, _ := value.(map[string]any)
	for _, key := range values.Keys(fields, nil) {
		fits = append(fits, f.endingIn(typed, fields[key], at.Key(key))...)
	}
	items, _ := value.([]any)
	for i, item := range items {
		fits = append(fits, f.endingIn(typed, item, at.Index(i))...)
	}
	return fits
}

// below returns a path below a place of the object, with names for the items that lead to the place.
func (f fieldFinder) below(place values.Path, path treediff.Path) treediff.Path {
	return slices.Concat(itempath.ByIdentity(f.tree, itempath.Of(place)), path)
}

// byLastNames returns the place of a field of the default container or of the pod, which the object may lack.
func (f fieldFinder) byLastNames(typed treediff.Path) (treediff.Path, error) {
	first := keyAt(typed, 0)
	under := func(key string) treediff.Path { return slices.Concat(treediff.Path{{Key: key}}, typed) }
	switch {
	case !f.hasPods:
		return typed, nil
	case first == "limits", first == "requests":
		return f.inContainer(f.layout.DefaultContainer(), under("resources"))
	case first == "annotations", first == "labels":
		return f.inPod(under("metadata"))
	case first == "replicas":
		return f.byPodPath(under("spec"))
	case workload.IsContainerField(first):
		return f.inContainer(f.layout.DefaultContainer(), typed)
	case workload.IsPodField(first):
		return f.inPod(under("spec"))
	}
	return typed, nil
}

// byPodPath returns the field for a path that begins with spec or metadata, and that the object lacks. The path can be
// that of a pod, of a workload that an operator makes, or of a field that is not set in the object itself.
func (f fieldFinder) byPodPath(typed treediff.Path) (treediff.Path, error) {
	second := keyAt(typed, 1)
	inSpec := keyAt(typed, 0) == "spec"
	switch {
	case inSpec && second == "replicas":
		return f.replicas(typed)
	case inSpec && second == "template":
		return f.byTemplatePath(typed)
	case inSpec && !workload.IsPodField(second):
		return typed, nil
	case !inSpec && !slices.Contains([]string{"annotations", "labels"}, second):
		return typed, nil
	}
	field, err := f.inPod(typed)
	if isInContainer(typed) || f.layout.IsPart() {
		return field, err
	}
	// A custom resource has more fields than the table knows, so a path without a place in its pods is its own.
	hasPlace := field != nil
	mayBeOwn := !inSpec || f.layout.HasInSpec(second)
	meansPod := f.namesPods || !mayBeOwn || f.has(field)
	if hasPlace && meansPod {
		return field, nil
	}
	return typed, nil
}

// replicas returns the field for spec.replicas.
func (f fieldFinder) replicas(typed treediff.Path) (treediff.Path, error) {
	place := f.layout.Replicas()
	switch {
	case place != nil:
		return f.below(place, typed[2:]), nil
	case f.layout.IsPart():
		return nil, workload.NoFieldError{Field: "replicas"}
	}
	return typed, nil
}

// byTemplatePath returns the field for a path below spec.template. A workload that is made from the object has its pods
// there, such as the StatefulSet of a Prometheus or the Job of a CronJob.
func (f fieldFinder) byTemplatePath(typed treediff.Path) (treediff.Path, error) {
	const depth = 2
	hasOwnTemplate := f.has(typed[:depth])
	if hasOwnTemplate || len(typed) < depth+2 {
		return typed, nil
	}
	return f.inPod(typed[depth:])
}

// isInContainer reports whether a pod's path leads to a field of a container, as spec.containers[0].image does.
func isInContainer(inPod treediff.Path) bool {
	isList := slices.Contains([]string{"containers", "initContainers"}, keyAt(inPod, 1))
	return isList && keyAt(inPod, 2) == "" && keyAt(inPod, 3) != ""
}

// inPod returns the place of a pod's field.
func (f fieldFinder) inPod(path treediff.Path) (treediff.Path, error) {
	if isInContainer(path) {
		item, inContainer := path[2], path[3:]
		isNamed := len(item.Item) == 1 && item.Item[0].Name == "name"
		isFirst := keyAt(path, 1) == "containers" && item.IsIndex && item.Index == 0
		switch {
		case isNamed && f.lists(item.Item[0].Value):
			return f.inContainer(item.Item[0].Value, inContainer)
		case isNamed:
			if err := f.layout.CheckInjected(item.Item[0].Value); err != nil {
				return nil, err
			}
		case isFirst && f.layout.IsOperated():
			return f.inContainer(f.layout.DefaultContainer(), inContainer)
		case f.layout.IsOperated():
			return nil, fmt.Errorf("an operator determines the order of its containers; name one, as in spec.containers[name=%s]", f.layout.DefaultContainer())
		}
	}
	keys := itempath.Key(path)
	place := f.layout.PodField(keys)
	if place == nil {
		return nil, workload.NoFieldError{Field: keyAt(path, 1)}
	}
	return f.below(place, path[len(keys):]), nil
}

// lists reports whether the layout can answer for a container. For another name, a later error lists the containers.
func (f fieldFinder) lists(container string) bool {
	return f.layout.IsOperated() || f.layout.ContainerField(container, values.PathOf("name")) != nil
}

// inContainer returns the place of a container's field.
func (f fieldFinder) inContainer(container string, path treediff.Path) (treediff.Path, error) {
	keys := itempath.Key(path)
	if place := f.layout.ContainerField(container, keys); place != nil {
		return f.below(place, path[len(keys):]), nil
	}
	if container != f.layout.DefaultContainer() {
		return nil, fmt.Errorf("%w of the container %s", workload.NoFieldError{Field: keyAt(path, 0)}, container)
	}
	// A custom resource can have more fields of its container than the table knows, such as a collector's probes.
	if own := slices.Concat(treediff.Path{{Key: "spec"}}, path); !f.layout.IsPart() && f.has(own) {
		return own, nil
	}
	return nil, workload.NoFieldError{Field: keyAt(path, 0)}
}
