package rawvalues

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Outdated returns those of leaves that were raw values of a release in an earlier revision of the repo, and no longer
// are. It ignores a settings file that has been deleted: settings migrate relies on the custom file to keep its values.
// If a file cannot be read or parsed, Outdated returns none.
func Outdated(id app.ID, leaves []values.Leaf, earlier, now func(path string) ([]byte, bool, error)) []values.Leaf {
	before, errBefore := Read(id, func(path string) ([]byte, bool, error) {
		if _, found, err := now(path); !found {
			return nil, false, err
		}
		return earlier(path)
	})
	after, errAfter := Read(id, now)
	if errBefore != nil || errAfter != nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(leaves), func(leaf values.Leaf) bool {
		same := func(raw values.Leaf) bool {
			return raw.Path.Compare(leaf.Path) == 0 && values.Equal(raw.Value, leaf.Value)
		}
		return !slices.ContainsFunc(before, same) || slices.ContainsFunc(after, same)
	})
}
