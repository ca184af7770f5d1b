package manifest

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubectl-apl/kubectl-apl/internal/model/managedfields"
)

// appliedServerSide returns the fields of a live object that only Argo CD owns. A server-side apply that omits such a
// field deletes it. The result is nil if metadata.managedFields records no apply by Argo CD.
func appliedServerSide(live map[string]any) *unstructured.Unstructured {
	others := managedfields.Of(live)
	at := slices.IndexFunc(others, managedfields.Entry.IsSync)
	if at < 0 {
		return nil
	}
	own := others[at]
	others = slices.Delete(others, at, at+1)
	tree, _ := owned(live, own, others).(map[string]any)
	object, from := &unstructured.Unstructured{Object: tree}, &unstructured.Unstructured{Object: live}
	object.SetGroupVersionKind(from.GroupVersionKind())
	object.SetName(from.GetName())
	object.SetNamespace(from.GetNamespace())
	return object
}

// owned returns the part of a map or a list that only the first entry has, or nil.
func owned(value any, own managedfields.Entry, others []managedfields.Entry) any {
	elements := managedfields.Elements(own)
	if fields, isMap := value.(map[string]any); isMap {
		out := map[string]any{}
		for _, element := range elements {
			child, _ := managedfields.Child(fields, element)
			if part := ownedChild(child, element, own, others); part != nil {
				out[*element.FieldName] = part
			}
		}
		return out
	}
	items, isList := value.([]any)
	if !isList {
		return value
	}
	var out []any
	for _, item := range items {
		at := slices.IndexFunc(elements, func(element fieldpath.PathElement) bool { return managedfields.Selects(element, item) })
		if at < 0 {
			continue
		}
		if part := ownedChild(item, elements[at], own, others); part != nil {
			out = append(out, withKeys(part, item, elements[at]))
		}
	}
	if out == nil {
		return nil
	}
	return out
}

// ownedChild is like owned, for the child that an element names.
func ownedChild(child any, element fieldpath.PathElement, own managedfields.Entry, others []managedfields.Entry) any {
	sharing := managedfields.OwnersOf(element, others)
	switch own = own.Below(element); {
	case !own.Fields.Empty():
		return owned(child, own, sharing)
	case len(sharing) > 0:
		return nil
	}
	if fields, isMap := child.(map[string]any); isMap && fields["divisor"] == "0" {
		fields = maps.Clone(fields)
		delete(fields, "divisor") // The API server adds this default to each resourceFieldRef.
		return fields
	}
	return child
}

// withKeys returns a part of a list item together with the keys that identify the item, whoever owns them.
func withKeys(part, item any, element fieldpath.PathElement) any {
	fields, isMap := part.(map[string]any)
	if !isMap || element.Key == nil {
		return part
	}
	fields = maps.Clone(fields)
	for _, key := range *element.Key {
		if value, isSet := item.(map[string]any)[key.Name]; isSet {
			fields[key.Name] = value
		}
	}
	return fields
}
