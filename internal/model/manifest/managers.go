package manifest

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/managedfields"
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
	for _, entry := range managedfields.Of(live) {
		if slices.Contains(trusted, entry.Manager) {
			dropChangedFields(entry, before, after)
		}
	}
}

// dropChangedFields removes the fields of an entry that differ between the two versions. A field that only one version has
// is kept.
func dropChangedFields(entry managedfields.Entry, before, after any) {
	for _, element := range managedfields.Elements(entry) {
		old, _ := managedfields.Child(before, element)
		now, _ := managedfields.Child(after, element)
		below := entry.Below(element)
		switch {
		case old == nil || now == nil:
		case !below.Fields.Empty():
			dropChangedFields(below, old, now)
		case element.FieldName != nil && !values.Equal(old, now):
			delete(before.(map[string]any), *element.FieldName)
			delete(after.(map[string]any), *element.FieldName)
		}
	}
}
