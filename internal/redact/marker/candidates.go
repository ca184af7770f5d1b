package marker

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Candidates returns the values to test for a report that compares the release with another: those at or below the
// changed paths, and those that the report shows. The other release may be the zero value.
//
// If both have the same Secrets, the change itself has served as the marker for each simple value that it replaces. So
// most changes leave nothing to test.
func (r Release) Candidates(other Release, changed []values.Path, shown *Shown) []Value {
	changed = slices.SortedFunc(slices.Values(changed), values.Path.Compare)
	sameSecrets := other.Rendered != nil && slices.Equal(Data(r.Rendered), Data(other.Rendered))
	moved := map[any]bool{} // a value that only moves to another key changes no Secret either
	for _, v := range Values(other.Effective) {
		if overlaps(changed, v.Path) {
			moved[v.Content] = true
		}
	}
	var out []Value
	for _, v := range Values(r.Effective) {
		if !overlaps(changed, v.Path) {
			if shown.Has(v) {
				out = append(out, v)
			}
			continue
		}
		if sameSecrets && !v.IsKey && v.canSwitch() && !moved[v.Content] {
			continue
		}
		if accepted, _ := values.Lookup(other.Effective, v.Path); len(mask.Spellings(accepted)) > 0 {
			v.Accepted = accepted
		}
		out = append(out, v)
	}
	return out
}

// overlaps reports whether a path is one of the sorted paths, or is above or below one.
func overlaps(sorted []values.Path, path values.Path) bool {
	i, _ := slices.BinarySearchFunc(sorted, path, values.Path.Compare)
	return i < len(sorted) && sorted[i].HasPrefix(path) || i > 0 && path.HasPrefix(sorted[i-1])
}

// Texts returns all spellings of the values, for mask.NewContents.
func Texts(found []Value) []string {
	var out []string
	for _, v := range found {
		out = append(out, mask.Spellings(v.Content)...)
	}
	return out
}
