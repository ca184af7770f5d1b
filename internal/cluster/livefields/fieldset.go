package livefields

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/managedfields"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// field is a field of a live object that has a field manager.
type field struct {
	// elements finds the field in any version of the object. path is for people, and pointer holds the keys of a JSON pointer.
	elements fieldpath.Path
	path     treediff.Path
	pointer  []string
	// index is -1 unless the field is a list item. isInList is also true for a field in such an item.
	index    int
	isInList bool

	// These are the field's values in the cluster, and in the manifests before and after a change. Each can be nil.
	live, before, after any
	// owners holds the entries that have the field or a part of it. Their paths start at the field.
	owners []managedfields.Entry
}

// children returns the keys or the items of a field that have an owner. It sorts keys by name, and items by their index.
func (f field) children() (children []field) {
	items, _ := f.live.([]any)
	steps := treediff.Steps(items)
	for _, element := range managedfields.Elements(f.owners...) {
		child := field{elements: append(slices.Clip(f.elements), element), owners: managedfields.OwnersOf(element, f.owners)}
		child.live, child.index = managedfields.Child(f.live, element)
		if child.live == nil {
			continue
		}
		child.before, _ = managedfields.Child(f.before, element)
		child.after, _ = managedfields.Child(f.after, element)
		child.isInList = f.isInList || child.index >= 0
		if child.index < 0 {
			child.path = append(slices.Clip(f.path), treediff.Step{Key: *element.FieldName})
			child.pointer = append(slices.Clip(f.pointer), *element.FieldName)
		} else {
			child.path = append(slices.Clip(f.path), steps[child.index])
			child.pointer = append(slices.Clip(f.pointer), strconv.Itoa(child.index))
		}
		children = append(children, child)
	}
	slices.SortStableFunc(children, func(a, b field) int { return cmp.Compare(a.index, b.index) })
	return children
}

// removed returns the fields below a field that only the later manifest lacks, in the order of the live object.
func (f field) removed() (removed []field) {
	for _, child := range f.children() {
		switch {
		case child.before == nil:
		case child.after == nil && child.goesAsAWhole():
			removed = append(removed, child)
		default:
			removed = append(removed, child.removed()...)
		}
	}
	return removed
}

// goesAsAWhole reports whether a removed field takes all its children along. A probe takes the defaults that the API server
// has added to it. But a map of annotations leaves those that the manifest has never had, and those of a third manager.
func (f field) goesAsAWhole() bool {
	if f.index >= 0 {
		return true
	}
	children := f.children()
	items, isList := f.live.([]any)
	isCollection := isList || isMapOfEntries(f.pointer[len(f.pointer)-1])
	hasUnownedChild := len(children) > 0 && len(children) < len(items)+len(kubefields.NestedMap(f.live))
	if isCollection && hasUnownedChild {
		return false
	}
	for _, child := range children {
		mayStay := child.before == nil || !child.goesAsAWhole()
		if len(thirdManagers(child.owners)) > 0 || (isCollection && mayStay) {
			return false
		}
	}
	return true
}

// isMapOfEntries reports whether a key names a map whose entries have nothing to do with each other.
func isMapOfEntries(key string) bool {
	return slices.Contains([]string{"metadata", "annotations", "labels", "data", "binaryData", "resources", "limits", "requests"}, key)
}

// thirdManagers returns some entries without those of Helm and of Argo CD's server-side apply.
func thirdManagers(owners []managedfields.Entry) []managedfields.Entry {
	return slices.DeleteFunc(slices.Clone(owners), func(e managedfields.Entry) bool { return e.IsHelm() || e.IsSync() })
}

// in returns the value that the field has in a version of its object, or nil.
func (f field) in(object map[string]any) any {
	var value any = object
	for _, element := range f.elements {
		value, _ = managedfields.Child(value, element)
	}
	return value
}

// deleteFrom returns a value without the field that some elements lead to. It does not modify the value.
func deleteFrom(value any, elements fieldpath.Path) any {
	part, index := managedfields.Child(value, elements[0])
	isLast := len(elements) == 1
	switch {
	case part == nil:
		return value
	case index >= 0 && isLast:
		return slices.Delete(slices.Clone(value.([]any)), index, index+1)
	case index >= 0:
		return slices.Replace(slices.Clone(value.([]any)), index, index+1, deleteFrom(part, elements[1:]))
	}
	fields := maps.Clone(value.(map[string]any))
	if isLast {
		delete(fields, *elements[0].FieldName)
		return fields
	}
	fields[*elements[0].FieldName] = deleteFrom(part, elements[1:])
	return fields
}

func namesOf(entries []managedfields.Entry) (names []string) {
	for _, e := range entries {
		names = append(names, e.Manager)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// ownersOf returns the managers of a field of a live object, or of the whole list around the field if the list is atomic.
func ownersOf(live map[string]any, path treediff.Path) []managedfields.Entry {
	return slices.DeleteFunc(managedfields.Of(live), func(e managedfields.Entry) bool { return !covers(e, live, path) })
}

// covers reports whether an entry has the field of a value at a path.
func covers(entry managedfields.Entry, value any, path treediff.Path) bool {
	part := treediff.At(value, path[:1])
	for _, element := range managedfields.Elements(entry) {
		isKey := element.FieldName != nil && *element.FieldName == path[0].Key
		if isKey || managedfields.Selects(element, part) {
			below := entry.Below(element)
			return below.Fields.Empty() || len(path) == 1 || covers(below, part, path[1:])
		}
	}
	return false
}
