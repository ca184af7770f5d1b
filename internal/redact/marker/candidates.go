package marker

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Exposed returns the values that a report could give away: those at or below the changed paths, and those that it shows.
func (r Release) Exposed(changed []values.Path, shown *Shown) []Value {
	return slices.DeleteFunc(Values(r.Effective), func(v Value) bool { return !Changes(changed, v) && !shown.Has(v) })
}

// Uncleared returns the exposed values that are still to be tested after a comparison with another release. If both
// have the same Secrets, the change itself has served as the marker for each simple value that it replaces. So most
// changes leave nothing to test.
func (r Release) Uncleared(other Release, changed []values.Path, exposed []Value) []Value {
	sameSecrets := other.Rendered != nil && slices.Equal(Data(r.Rendered), Data(other.Rendered))
	moved := map[any]bool{} // a value that only moves to another key changes no Secret either
	for _, v := range Values(other.Effective) {
		if Changes(changed, v) {
			moved[v.Content] = true
		}
	}
	var out []Value
	for _, v := range exposed {
		if sameSecrets && Changes(changed, v) && !v.IsKey && v.canSwitch() && !moved[v.Content] {
			continue
		}
		if accepted, _ := values.Lookup(other.Effective, v.Path); len(mask.Spellings(accepted)) > 0 {
			v.Accepted = accepted
		}
		out = append(out, v)
	}
	return out
}

// Changes reports whether a value is at, above or below one of the changed paths.
func Changes(changed []values.Path, v Value) bool {
	return slices.ContainsFunc(changed, func(path values.Path) bool { return path.HasPrefix(v.Path) || v.Path.HasPrefix(path) })
}

// Texts returns all spellings of the values, for mask.NewContents.
func Texts(found []Value) []string {
	var out []string
	for _, v := range found {
		out = append(out, mask.Spellings(v.Content)...)
	}
	return out
}
