// Package managedfields reads and writes metadata.managedFields, which records the field managers of each field of an object.
package managedfields

import (
	"encoding/json"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Entry is an entry of metadata.managedFields, with its fields parsed.
type Entry struct {
	metav1.ManagedFieldsEntry
	Fields *fieldpath.Set
}

// New returns an entry without fields, of a manager that has applied an object in some version.
func New(manager, apiVersion string) Entry {
	return Entry{metav1.ManagedFieldsEntry{Manager: manager, Operation: "Apply", APIVersion: apiVersion}, fieldpath.NewSet()}
}

// Of returns the entries of a live object, in their order. Like the API server, it returns none if one of them is invalid.
func Of(live map[string]any) (entries []Entry) {
	for _, stored := range (&unstructured.Unstructured{Object: live}).GetManagedFields() {
		entry := Entry{stored, fieldpath.NewSet()}
		if stored.FieldsV1 != nil && entry.Fields.FromJSON(stored.FieldsV1.GetRawReader()) != nil {
			return nil
		}
		entries = append(entries, entry)
	}
	return entries
}

// MarshalJSON returns the entry as metadata.managedFields holds it.
func (e Entry) MarshalJSON() ([]byte, error) {
	fields, err := e.Fields.ToJSON()
	if err != nil {
		return nil, err
	}
	e.FieldsType = "FieldsV1"
	e.FieldsV1 = metav1.NewFieldsV1(string(fields))
	return json.Marshal(e.ManagedFieldsEntry)
}

// IsHelm reports whether Helm has written the entry. Helm 3 leaves the operation Update, and Helm 4 the operation Apply.
func (e Entry) IsHelm() bool { return e.Manager == HelmManager && e.Subresource == "" }

// IsSync reports whether the entry is that of Argo CD's server-side apply. The next sync removes each field that only this
// entry has, if the manifest lacks the field.
func (e Entry) IsSync() bool {
	return e.Manager == ArgoCDManager && e.Operation == "Apply" && e.Subresource == ""
}

// Below returns the entry with only the fields below a child, and with paths that start there. An entry that has a child as a
// whole, such as an atomic list, has no fields below that child.
func (e Entry) Below(element fieldpath.PathElement) Entry {
	e.Fields = e.Fields.WithPrefix(element)
	return e
}

// OwnersOf returns the entries that have a child or a field below it, as Entry.Below does.
func OwnersOf(element fieldpath.PathElement, entries []Entry) (owners []Entry) {
	for _, e := range entries {
		if below := e.Below(element); e.Fields.Members.Has(element) || !below.Fields.Empty() {
			owners = append(owners, below)
		}
	}
	return owners
}

// Elements returns the top-level elements of some entries, sorted and without duplicates. An element names a key of a map,
// or an item of a list.
func Elements(entries ...Entry) (elements []fieldpath.PathElement) {
	for _, e := range entries {
		elements = slices.AppendSeq(elements, e.Fields.Members.All())
		elements = slices.AppendSeq(elements, e.Fields.Children.All())
	}
	slices.SortFunc(elements, fieldpath.PathElement.Compare)
	return slices.CompactFunc(elements, fieldpath.PathElement.Equals)
}

// Child returns the key or the item of a value that an element names, or nil. The index is -1 unless the child is a list item.
func Child(value any, element fieldpath.PathElement) (child any, index int) {
	if element.FieldName != nil {
		return kubefields.NestedMap(value)[*element.FieldName], -1
	}
	items, _ := value.([]any)
	index = slices.IndexFunc(items, func(item any) bool { return Selects(element, item) })
	if index < 0 {
		return nil, -1
	}
	return items[index], index
}

// Selects reports whether an element names a list item. A manifest may leave out a key that has a default. The only such key
// of the built-in kinds is the protocol of a port.
func Selects(element fieldpath.PathElement, item any) bool {
	if element.Value != nil {
		return values.Equal(item, (*element.Value).Unstructured())
	}
	fields, isMap := item.(map[string]any)
	if element.Key == nil || !isMap {
		return false
	}
	for _, key := range *element.Key {
		wanted := key.Value.Unstructured()
		isDefault := fields[key.Name] == nil && wanted == "TCP"
		if !isDefault && !values.Equal(fields[key.Name], wanted) {
			return false
		}
	}
	return true
}
