package move

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// unattended implements applied.Unattended for one run of Reconcile.
type unattended struct {
	*reviewer
	history  commit.History
	versions map[string][]string // of the value files; nil until they are needed
}

// StaleCopies counts a leaf as migrate's copy if it was a raw value when the custom file was created, and every version
// of the file has had it. Later commits are unreliable: the settings change before the operator's values do, so they
// may have new raw values and old copies.
func (u *unattended) StaleCopies(ctx context.Context, id app.ID, leaves []values.Leaf) (_ []values.Leaf, err error) {
	file := layout.CustomFile(id)
	created := ""
	if u.versions == nil {
		u.versions, err = u.history.Versions(ctx, layout.ValuesDir)
		if err != nil {
			return nil, err
		}
	}
	for _, commit := range u.versions[file] {
		text, found, err := u.history.FileAt(ctx, commit, file)
		if err != nil {
			return nil, ctx.Err() // a version that cannot be read proves no copy
		}
		if !found || len(leaves) == 0 {
			break
		}
		custom, _ := values.DecodeObject(file, text) // an invalid version has no copies
		leaves = slices.DeleteFunc(leaves, func(leaf values.Leaf) bool { return !rawvalues.Has(custom, leaf) })
		created = commit
	}
	if created == "" { // the file is not committed
		return nil, nil
	}
	return rawvalues.Outdated(id, leaves, u.filesAt(ctx, created), u.repo.HeadFile), nil
}

func (u *unattended) filesAt(ctx context.Context, commit string) func(string) ([]byte, bool, error) {
	return func(path string) ([]byte, bool, error) { return u.history.FileAt(ctx, commit, path) }
}
