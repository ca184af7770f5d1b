package manifest

import (
	"fmt"
	"maps"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/jsonnum"
	"github.com/kubectl-apl/kubectl-apl/internal/model/appspec"
)

// appliedServerSide returns the fields of a live object that only Argo CD owns. A server-side apply that omits such a
// field deletes it. The result is nil if metadata.managedFields records no apply by Argo CD.
func appliedServerSide(live map[string]any) *unstructured.Unstructured {
	metadata, _ := live["metadata"].(map[string]any)
	managers, _ := metadata["managedFields"].([]any)
	var own map[string]any
	var others []map[string]any
	for _, m := range managers {
		manager, _ := m.(map[string]any)
		fields, _ := manager["fieldsV1"].(map[string]any)
		if manager["manager"] == appspec.FieldManager && manager["operation"] == "Apply" {
			own = fields
		} else {
			others = append(others, fields)
		}
	}
	if own == nil {
		return nil
	}
	out := map[string]any{"metadata": map[string]any{}}
	if tree, ok := owned(live, own, others).(map[string]any); ok {
		out = tree
	}
	object, from := &unstructured.Unstructured{Object: out}, &unstructured.Unstructured{Object: live}
	object.SetGroupVersionKind(from.GroupVersionKind())
	object.SetName(from.GetName())
	object.SetNamespace(from.GetNamespace())
	return object
}

// owned returns the part of v that only the first field set covers, or nil. The sets use the FieldsV1 format: "f:name"
// is a map key, "k:{…}" selects a list item by its keys, and "v:…" selects it by value. An entry without children
// covers the whole value.
func owned(v any, fields map[string]any, others []map[string]any) any {
	part := func(v any, key string) any {
		set, _ := fields[key].(map[string]any)
		var theirs []map[string]any
		for _, other := range others {
			if set, ok := other[key].(map[string]any); ok {
				theirs = append(theirs, set)
			}
		}
		switch {
		case len(set) > 0:
			return owned(v, set, theirs)
		case len(theirs) > 0:
			return nil
		}
		if tree, is := v.(map[string]any); is && tree["divisor"] == "0" {
			v = maps.Clone(tree)
			delete(v.(map[string]any), "divisor") // the API server adds this default to each resourceFieldRef
		}
		return v
	}
	switch x := v.(type) {
	case map[string]any:
		out := map[string]any{}
		for key, item := range x {
			if _, is := fields["f:"+key]; is {
				if item = part(item, "f:"+key); item != nil {
					out[key] = item
				}
			}
		}
		return out
	case []any:
		var out []any
		for _, item := range x {
			for element := range fields {
				keys, is := matchElement(element, item)
				if !is {
					continue
				}
				own := part(item, element)
				if tree, isMap := own.(map[string]any); isMap {
					tree = maps.Clone(tree)
					maps.Copy(tree, keys) // the keys identify the item, regardless of their owner
					own = tree
				}
				if own != nil {
					out = append(out, own)
				}
			}
		}
		if len(out) == 0 {
			return nil
		}
		return out
	}
	return v
}

// matchElement reports whether a FieldsV1 element selects a list item, and returns the keys of a "k:" element.
func matchElement(element string, item any) (keys map[string]any, is bool) {
	kind, text, _ := strings.Cut(element, ":")
	var want any
	if jsonnum.Decode([]byte(text), &want) != nil {
		return nil, false // the element "." means the list itself
	}
	if kind != "k" {
		return nil, fmt.Sprint(want) == fmt.Sprint(item)
	}
	keys, _ = want.(map[string]any)
	tree, _ := item.(map[string]any)
	for key, value := range keys {
		if fmt.Sprint(tree[key]) != fmt.Sprint(value) {
			return nil, false
		}
	}
	return keys, true
}
