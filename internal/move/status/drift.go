package status

import (
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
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
		return reason{codeNotCommitted, why + ": not committed", r.git("status"), true}, nil
	}
	remote, merged, err := clone.Tracked(ctx)
	switch {
	case err != nil:
		return reason{}, err
	case remote == "":
		return reason{codeDrifted, why, r.diffCommand(id.String()), true}, nil
	case !merged:
		return reason{codeCloneBehind, why + ": the clone is behind its remote", r.pullCommand(), true}, nil
	}
	pushed, err := r.matchesWorkTree(id, func(path string) ([]byte, bool, error) { return clone.FileAt(ctx, remote, path) })
	switch {
	case err != nil:
		return reason{}, err
	case !pushed && changesApplication(ctx, clone, remote, id): // Unlike git push, that command pauses the app for a new chart.
		return reason{controllerstatus.NotPushed, why + ": not pushed", r.reconcileCommand(), true}, nil
	case !pushed:
		return reason{controllerstatus.NotPushed, why + ": not pushed", r.git("push"), true}, nil
	case !live.Automated():
		return reason{CodeAutoSyncOff, why + ": pushed, but auto-sync is off", r.diffCommand(id.String()), true}, nil
	}
	return reason{controllerstatus.NotSynced, why + ": pushed, but not synced yet" + r.detail(live), r.syncCommand(live), true}, nil
}

// changesApplication reports whether HEAD has another Application file for an app than a commit of the remote.
func changesApplication(ctx context.Context, clone Clone, remote string, id app.ID) bool {
	committed, _, _ := clone.HeadFile(layout.ApplicationFile(id)) // A file that cannot be read has another reason.
	pushed, isPushed, _ := clone.FileAt(ctx, remote, layout.ApplicationFile(id))
	return isPushed && !yamltext.SameText(committed, pushed)
}

// cloneIsBehind reports whether the remote has commits that HEAD lacks: fetched ones, or one that Argo CD has read for the
// root app or for the given Application, which may be nil.
func (r *reporter) cloneIsBehind(ctx context.Context, live *argocd.Application) bool {
	if r.in.Clone == nil || r.remoteIsAhead {
		return r.remoteIsAhead
	}
	var commits []string
	if r.root != nil {
		commits = append(commits, liveapps.Revision(r.root))
	}
	if live != nil {
		deployed, _ := live.Deployed()
		commits = append(commits, deployed.Commit)
	}
	return slices.ContainsFunc(commits, func(commit string) bool {
		if commit == "" {
			return false
		}
		_, _, err := r.in.Clone.FileAt(ctx, commit, layout.ConfigFile)
		return errors.Is(err, gitrepo.ErrNoCommit)
	})
}

// oldClone returns a reason if an app reads another repo or branch than its file in the clone names. No pull helps then, if
// the clone's remote is the old one. Both Applications can be nil.
func (r *reporter) oldClone(file, live *argocd.Application) reason {
	if file == nil || live == nil {
		return reason{}
	}
	named, reads := liveapps.ValuesBranch(file), liveapps.ValuesBranch(live)
	if reads.URL == "" || !reads.Differs(named) {
		return reason{}
	}
	why := "Argo CD reads " + reads.String() + ", but this clone's Application files name " + named.String()
	return reason{controllerstatus.RepoDiffers, why, reads.SwitchCommand(r.in.RepoDir, named), true}
}

// pullAnswers reports whether a reason comes from comparing the clone with the cluster, so that a pull can end it.
func (r *reporter) pullAnswers(found reason) bool {
	return found.next == r.pullCommand() || found.next == r.fetchCommand()
}

func (r *reporter) pullCommand() finding.Advice {
	return r.git("pull")
}

func (r *reporter) fetchCommand() finding.Advice {
	return r.git("fetch")
}

// matchesWorkTree reports whether both value files of an app, as returned by the read function, match the work tree.
func (r *reporter) matchesWorkTree(id app.ID, read func(path string) ([]byte, bool, error)) (bool, error) {
	for _, path := range []string{layout.ManagedFile(id), layout.CustomFile(id)} {
		there, found, err := read(path)
		if err != nil {
			return false, err
		}
		here, err := r.in.Repo.Read(path)
		if found != (err == nil) || !yamltext.SameText(here, there) {
			return false, nil // an unreadable file counts as missing
		}
	}
	return true, nil
}
