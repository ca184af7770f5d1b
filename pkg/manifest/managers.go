package manifest

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// dropManagedFields removes the differing fields that an ignored field manager owns from both versions of an object, as
// Argo CD's managed_fields.go does. The live object must still have its metadata.managedFields.
func (l Left) dropManagedFields(live, before, after map[string]any) {
	var trusted []string
	for _, rule := range l.Ignored {
		if len(rule.managers) > 0 && rule.matches(l.ID) {
			trusted = append(trusted, rule.managers...)
		}
	}
	if trusted == nil {
		return
	}
	metadata, _ := live["metadata"].(map[string]any)
	entries, _ := metadata["managedFields"].([]any)
	for _, entry := range entries {
		e, _ := entry.(map[string]any)
		manager, _ := e["manager"].(string)
		if fields, _ := e["fieldsV1"].(map[string]any); slices.Contains(trusted, manager) {
			dropChangedFields(fields, before, after)
		}
	}
}

// dropChangedFields removes the fields of a FieldsV1 set that differ between the two versions. A field that only one
// version has is kept.
func dropChangedFields(fields map[string]any, before, after any) {
	for step, below := range fields {
		children, _ := below.(map[string]any)
		switch kind, name, _ := strings.Cut(step, ":"); kind {
		case "f":
			a, _ := before.(map[string]any)
			b, _ := after.(map[string]any)
			x, inA := a[name]
			y, inB := b[name]
			switch {
			case !inA || !inB:
			case len(children) > 0:
				dropChangedFields(children, x, y)
			case !values.Equal(x, y):
				delete(a, name)
				delete(b, name)
			}
		case "k":
			dropChangedFields(children, itemOf(before, name), itemOf(after, name))
		}
	}
}

// itemOf returns the list item that matches a key such as {"name":"web"}, or nil. An item may omit a key field that has
// a default. The only such field in built-in kinds is the protocol of a port.
func itemOf(list any, key string) any {
	var parts map[string]any
	if json.Unmarshal([]byte(key), &parts) != nil {
		return nil
	}
	items, _ := list.([]any)
	for _, item := range items {
		fields, _ := item.(map[string]any)
		fits := fields != nil
		for name, part := range parts {
			value, there := fields[name]
			fits = fits && (there && values.Equal(value, part) || !there && part == "TCP")
		}
		if fits {
			return item
		}
	}
	return nil
}
