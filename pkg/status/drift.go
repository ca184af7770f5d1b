package status

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/controller/state"
	"github.com/kubectl-apl/kubectl-apl/internal/text/charset"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// driftReason explains why an app's values have not reached the cluster: not committed, not pushed or not synced.
func (r *reporter) driftReason(ctx context.Context, id app.ID, live *argocd.Application) (reason, error) {
	const why = "values differ from the cluster"
	clone := r.in.Clone
	if clone == nil {
		return reason{codeDrifted, why, r.diffCommand(id.String()), true}, nil
	}
	committed, err := r.matchesWorkTree(id, clone.HeadFile)
	if err != nil {
		return reason{}, err
	}
	if !committed {
		return reason{codeNotCommitted, why + ": not committed", "git -C " + r.in.RepoDir + " status", true}, nil
	}
	remote, merged, err := clone.Tracked(ctx)
	switch {
	case err != nil:
		return reason{}, err
	case remote == "":
		return reason{codeDrifted, why, r.diffCommand(id.String()), true}, nil
	case !merged:
		return reason{codeCloneBehind, why + ": the clone is behind its remote", "git -C " + r.in.RepoDir + " pull", true}, nil
	}
	pushed, err := r.matchesWorkTree(id, func(path string) ([]byte, bool, error) { return clone.FileAt(ctx, remote, path) })
	switch {
	case err != nil:
		return reason{}, err
	case !pushed:
		return reason{state.NotPushed, why + ": not pushed", "git -C " + r.in.RepoDir + " push", true}, nil
	case !live.Automated():
		return reason{codeAutoSyncOff, why + ": pushed, but auto-sync is off", r.diffCommand(id.String()), true}, nil
	}
	return reason{state.NotSynced, why + ": pushed, but not synced yet" + r.detail(live), r.syncCommand(live), true}, nil
}

// matchesWorkTree reports whether both value files of an app, as returned by the read function, match the work tree.
func (r *reporter) matchesWorkTree(id app.ID, read func(path string) ([]byte, bool, error)) (bool, error) {
	for _, path := range []string{layout.ManagedFile(id), layout.CustomFile(id)} {
		there, found, err := read(path)
		if err != nil {
			return false, err
		}
		here, err := r.in.Repo.Read(path)
		if found != (err == nil) || !charset.SameText(here, there) {
			return false, nil // an unreadable file counts as missing
		}
	}
	return true, nil
}
