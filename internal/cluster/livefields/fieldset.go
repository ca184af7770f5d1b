package livefields

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/jsonnum"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/treediff"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// fieldSet is the FieldsV1 tree of an entry of metadata.managedFields. Its keys are called elements: "f:name" is a key of a
// map, "k:{...}" selects a list item by its keys, and "v:..." selects one by its value. An element without children stands
// for the whole value.
type fieldSet = map[string]any

// manager is an entry of metadata.managedFields.
type manager struct {
	name, operation, subresource string
	fields                       fieldSet
}

// managersOf returns the entries of a live object, in their order.
func managersOf(live map[string]any) (managers []manager) {
	for _, entry := range kubefields.Nested[[]any](live, "metadata", "managedFields") {
		managers = append(managers, manager{
			name: kubefields.NestedString(entry, "manager"), operation: kubefields.NestedString(entry, "operation"),
			subresource: kubefields.NestedString(entry, "subresource"), fields: kubefields.NestedMap(entry, "fieldsV1"),
		})
	}
	return managers
}

func namesOf(managers []manager) (names []string) {
	for _, m := range managers {
		names = append(names, m.name)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// ownersOf returns the managers of a field of a live object, or of the whole list around the field if the list is atomic.
func ownersOf(live map[string]any, field treediff.Path) []manager {
	return slices.DeleteFunc(managersOf(live), func(m manager) bool { return !covers(m.fields, live, field) })
}

// covers reports whether a set has the given field of value.
func covers(set fieldSet, value any, field treediff.Path) bool {
	part := treediff.At(value, field[:1])
	for element := range set {
		if element != "f:"+field[0].Key && !selectorOf(element)(part) {
			continue
		}
		children := kubefields.NestedMap(set, element)
		return len(children) == 0 || len(field) == 1 || covers(children, part, field[1:])
	}
	return false
}

// selectorOf returns a function that reports whether an element selects a list item. A manifest may leave out a key that has
// a default. The only such key of the built-in kinds is the protocol of a port.
func selectorOf(element string) func(item any) bool {
	kind, text, _ := strings.Cut(element, ":")
	var wanted any
	if kind == "f" || jsonnum.Decode([]byte(text), &wanted) != nil {
		return func(any) bool { return false }
	}
	keys, hasKeys := wanted.(map[string]any)
	if kind == "v" || !hasKeys {
		return func(item any) bool { return values.Equal(item, wanted) }
	}
	return func(item any) bool {
		fields, isMap := item.(map[string]any)
		for key, value := range keys {
			isDefault := fields[key] == nil && value == "TCP"
			if !isDefault && !values.Equal(fields[key], value) {
				return false
			}
		}
		return isMap
	}
}

// child returns the part of a value that an element names, or nil. The index is -1 unless the part is a list item.
func child(value any, element string) (part any, index int) {
	if key, isKey := strings.CutPrefix(element, "f:"); isKey {
		return kubefields.NestedMap(value)[key], -1
	}
	items, _ := value.([]any)
	index = slices.IndexFunc(items, selectorOf(element))
	if index < 0 {
		return nil, -1
	}
	return items[index], index
}

// field is a field of a live object, in three notations.
type field struct {
	// elements also find the field in another version of the object.
	elements []string
	// path is for people, and pointer holds the keys of a JSON pointer.
	path    treediff.Path
	pointer []string
}

// in returns the value that the field has in a version of its object, or nil.
func (f field) in(object map[string]any) any {
	var value any = object
	for _, element := range f.elements {
		value, _ = child(value, element)
	}
	return value
}

// deleteFrom returns a value without the field that some elements lead to. It does not modify the value.
func deleteFrom(value any, elements []string) any {
	part, index := child(value, elements[0])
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
	key := strings.TrimPrefix(elements[0], "f:")
	if isLast {
		delete(fields, key)
		return fields
	}
	fields[key] = deleteFrom(part, elements[1:])
	return fields
}

// versions holds the same part of a live object, and of its manifest before and after a change.
type versions struct{ live, before, after any }

// removedFrom returns the fields of a set that only the later manifest lacks, in the order of the live object. A removed
// map or list is one field, unless another manager has added to it. The last argument is where the set begins.
func removedFrom(set fieldSet, v versions, at field) (removed []field) {
	inMetadata := slices.Equal(at.pointer, []string{"metadata"}) // Its labels and annotations also hold the marks of tools.
	for _, p := range partsOf(set, v, at) {
		children := kubefields.NestedMap(set, p.elements[len(p.elements)-1])
		isWhole := p.index >= 0 || (!inMetadata && ownsAll(children, p.live))
		switch {
		case p.live == nil, p.before == nil:
		case p.after == nil && isWhole:
			removed = append(removed, p.field)
		default:
			removed = append(removed, removedFrom(children, p.versions, p.field)...)
		}
	}
	return removed
}

// part is a child of a map or a list.
type part struct {
	field
	versions
	index int
}

// partsOf returns the children that a set names. It sorts keys by name, and items by their index in the live list.
func partsOf(set fieldSet, v versions, at field) (parts []part) {
	items, _ := v.live.([]any)
	steps := treediff.Steps(items)
	for _, element := range slices.Sorted(maps.Keys(set)) {
		var p part
		p.live, p.index = child(v.live, element)
		p.before, _ = child(v.before, element)
		p.after, _ = child(v.after, element)
		key := strings.TrimPrefix(element, "f:")
		step := treediff.Step{Key: key}
		if p.index >= 0 {
			key = strconv.Itoa(p.index)
			step = steps[p.index]
		}
		p.elements = append(slices.Clip(at.elements), element)
		p.path = append(slices.Clip(at.path), step)
		p.pointer = append(slices.Clip(at.pointer), key)
		parts = append(parts, p)
	}
	slices.SortStableFunc(parts, func(a, b part) int { return cmp.Compare(a.index, b.index) })
	return parts
}

// ownsAll reports whether a set has each key or item of a live value.
func ownsAll(set fieldSet, live any) bool {
	if len(set) == 0 {
		return true
	}
	named := len(set)
	if _, namesItself := set["."]; namesItself {
		named--
	}
	items, _ := live.([]any)
	return named >= len(items)+len(kubefields.NestedMap(live))
}
