package reconcile

import (
	"context"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// canRestore reports whether an inline app was disabled and is enabled again, with its custom file still in git. An
// app that has gained overrides in the cluster since is left to migrate, which keeps them.
func (d *decision) canRestore(ctx context.Context, written applied.Release) (bool, error) {
	live := written.Inline.LiveValues()
	if live.Blocked() || len(live.Parameters) > 0 || len(live.Files) > 0 || live.Origin == argocd.OriginObject {
		return false, nil
	}
	_, found, err := d.readOrFollow(layout.CustomFile(d.id))
	if err != nil || !found {
		return false, err
	}
	return d.wasDisabled(ctx)
}

// wasDisabled reports whether the settings disabled the app in the commit that deleted its Application file, or that commit followed
// a deletion by the operator. Otherwise a person has deleted the file, as a rollback does.
func (d *decision) wasDisabled(ctx context.Context) (bool, error) {
	file := layout.ApplicationFile(d.id)
	commit, err := d.in.Repo.LastChange(ctx, file)
	if err != nil {
		return false, fmt.Errorf("read the history of %s: %w", file, err)
	}
	if commit == "" {
		return false, nil
	}
	if applied.WasDeleted(ctx, d.log(), d.id) {
		return true, nil
	}
	gates, err := settings.ReadEnabledFlags(func(path string) ([]byte, bool, error) { return d.in.Repo.FileAt(ctx, commit, path) })
	if err != nil {
		return false, ctx.Err() // invalid settings disable nothing
	}
	on, known, _ := gates.Gate(d.id)
	return known && !on, nil
}
