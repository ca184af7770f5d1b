package argocd

import (
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// Write is an entry of metadata.managedFields.
type Write struct {
	Manager
	// At is the time, to the second, at which the manager last changed any of its fields.
	At time.Time
	// Status is true if the entry includes status fields, so At may reflect only a status update.
	Status bool
}

// Writes returns, in order, the managedFields entries that own the field addressed by keys or any field below it.
func (a *Application) Writes(keys ...string) []Write { return writes(a.object, keys) }

func writes(object map[string]any, keys []string) (out []Write) {
	for _, e := range kubefields.Nested[[]any](object, "metadata", "managedFields") {
		entry, _ := e.(map[string]any)
		fields, owned := child(entry, "fieldsV1"), true
		_, status := fields["f:status"]
		for _, key := range keys {
			var value any
			if value, owned = fields["f:"+key]; !owned {
				break
			}
			fields, _ = value.(map[string]any)
		}
		if !owned {
			continue
		}
		at, _ := time.Parse(time.RFC3339, text(entry, "time")) // an invalid time is zero, and so counts as oldest
		out = append(out, Write{Manager{Name: text(entry, "manager"), Operation: text(entry, "operation")}, at, status})
	}
	return out
}
