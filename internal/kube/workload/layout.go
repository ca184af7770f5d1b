package workload

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Layout says where an object has the fields of its pods, or of the pods of one of its parts. Unlike Pod.Field, it also
// knows the place of a field that is not set. Its methods return nil if the object has no place for a field.
type Layout struct {
	kind   kind
	object map[string]any
	// part is nil for the object's own pods.
	part *part
}

// LayoutOf returns the layout of an object's part, or for "" of its own pods. It reports whether there are such pods.
func LayoutOf(o manifest.Object, partName string) (Layout, bool) {
	k, makesPods := kindToEdit(o)
	if p, isPart := k.part(partName); isPart {
		return Layout{kind: k, object: o.Tree, part: &p}, true
	}
	return Layout{kind: k, object: o.Tree}, makesPods
}

// IsPart reports whether the pods are those of a part.
func (l Layout) IsPart() bool { return l.part != nil }

// IsOperated reports whether an operator decides on the containers of the pods, and on their order.
func (l Layout) IsOperated() bool { return l.part != nil || l.kind.operator != nil }

// Concerns reports whether a field of the object is about these pods, and not about those of another part.
func (l Layout) Concerns(inObject values.Path) bool {
	if l.part != nil {
		settings := l.settings()
		return settings != nil && inObject.HasPrefix(settings)
	}
	return !slices.ContainsFunc(l.kind.parts, func(p part) bool { return inObject.HasPrefix(inSpec(p.settings)) })
}

// HasInSpec reports whether the table knows a key of the object's own spec. A pod's spec can have a key of the same name.
func (l Layout) HasInSpec(key string) bool {
	op := l.kind.operator
	if op == nil {
		return l.kind.controller == job && key == "activeDeadlineSeconds"
	}
	known := slices.Concat(slices.Collect(maps.Values(op.pod)), slices.Collect(maps.Values(op.containers[0].fields)))
	return slices.Contains(known, key)
}

// Replicas returns the place of the number of pods.
func (l Layout) Replicas() values.Path {
	path := l.kind.replicas
	if l.part != nil {
		path = l.part.replicas
	}
	if path == "" {
		return nil
	}
	return joined(l.settings(), dotted(path))
}

// PodField returns the place of a pod's field, such as spec.nodeSelector.
func (l Layout) PodField(inPod values.Path) values.Path {
	switch {
	case l.part != nil:
		return l.part.pod.find(l.settings(), inPod)
	case l.kind.operator != nil:
		return l.kind.operator.pod.find(l.settings(), inPod)
	}
	return slices.Concat(values.PathOf(l.kind.template...), inPod)
}

// DefaultContainer returns the name of the container that kubectl takes if none is named.
func (l Layout) DefaultContainer() string {
	switch {
	case l.part != nil:
		return l.part.container.name
	case l.kind.operator != nil:
		return l.kind.operator.containers[0].name
	}
	return l.kind.defaultContainer(kubefields.NestedMap(l.object, l.kind.template...))
}

// Containers returns the names of the containers that the object lists, after that of the default one.
func (l Layout) Containers() []string {
	names := l.kind.containerNames(kubefields.NestedMap(l.object, l.kind.template...))
	return group.Once(append([]string{l.DefaultContainer()}, names...))
}

// CheckInjected returns an error that names a collector, if the pods get a container as that collector's sidecar.
func (l Layout) CheckInjected(container string) error {
	return checkInjected(kubefields.NestedMap(l.object, l.kind.template...), container)
}

// ContainerField returns the place of a container's field, such as resources.limits.
func (l Layout) ContainerField(container string, inContainer values.Path) values.Path {
	if l.part != nil {
		return l.fieldOfPart(container, inContainer)
	}
	listed := joined(l.listedContainer(container), inContainer)
	isSetInList := listed != nil && valueAt(l.object, listed) != nil
	if isSetInList || l.kind.operator == nil { // An item of the list is a patch, which wins over the operator's fields.
		return listed
	}
	for _, own := range l.kind.operator.containers {
		at := own.fields.find(l.settings(), inContainer)
		if own.name == container && at != nil {
			return at
		}
	}
	return listed
}

// listedContainer returns the place of a container that the object has in a list.
func (l Layout) listedContainer(name string) values.Path {
	for _, list := range []string{"spec.containers", "spec.initContainers"} {
		at := l.PodField(dotted(list))
		items, _ := valueAt(l.object, at).([]any)
		if i := slices.IndexFunc(items, func(item any) bool { return l.kind.containerName(item) == name }); i >= 0 {
			return at.Index(i)
		}
	}
	return nil
}

func (l Layout) fieldOfPart(container string, inContainer values.Path) values.Path {
	settings := l.settings()
	if settings == nil || container != l.part.container.name {
		return nil
	}
	name := inContainer[0].Key
	inItem, isByContainer := l.part.byContainer[name]
	if !isByContainer {
		return l.part.container.fields.find(settings, inContainer)
	}
	at := l.item(settings.Key(name), "container", container)
	if inItem != "" {
		at = joined(at, dotted(inItem))
	}
	return joined(at, inContainer[1:])
}

// settings returns the place below which the paths of the table start.
func (l Layout) settings() values.Path {
	switch {
	case l.part == nil:
		return dotted("spec")
	case l.part.isListed:
		return l.item(inSpec(l.part.settings), "name", l.part.name)
	}
	return inSpec(l.part.settings)
}

// item returns the place of the item in a list whose key has a value.
func (l Layout) item(list values.Path, key, value string) values.Path {
	items, _ := valueAt(l.object, list).([]any)
	i := indexOf(items, key, value)
	if i < 0 {
		return nil
	}
	return list.Index(i)
}

// find returns the place of a field that is, or is inside, one of the places. These start at a path of the object.
func (p places) find(start, field values.Path) values.Path {
	for _, name := range slices.Sorted(maps.Keys(p)) {
		if known := dotted(name); field.HasPrefix(known) {
			return joined(start, slices.Concat(dotted(p[name]), field[len(known):]))
		}
	}
	return nil
}

// joined returns a path below a place, or nil if the place is nil.
func joined(start, below values.Path) values.Path {
	if start == nil {
		return nil
	}
	return slices.Concat(start, below)
}

// IsPodField reports whether the spec of a pod can have a key.
func IsPodField(key string) bool { return hasJSONField(reflect.TypeFor[corev1.PodSpec](), key) }

// IsContainerField reports whether a container can have a key.
func IsContainerField(key string) bool { return hasJSONField(reflect.TypeFor[corev1.Container](), key) }

func hasJSONField(structType reflect.Type, key string) bool {
	return slices.ContainsFunc(reflect.VisibleFields(structType), func(f reflect.StructField) bool {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		return name == key
	})
}
