package move

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// glanceTime bounds a look at a cluster that the run does not need.
const glanceTime = 2 * time.Second

// checkDestination returns an error if the push would not reach the named Application. Another branch is only a warning
// without a wait, since it may be meant for a pull request.
func (r *run) checkDestination(ctx context.Context, rootApp, name string) error {
	named := r.namedBranch(name)
	if named.URL == "" {
		return nil
	}
	if reads, hasMoved := r.movedFrom(ctx, rootApp, named); hasMoved {
		return finding.Errorf("Argo CD now reads %s, but this clone's Application files name %s, so nothing was written; first run: %s",
			reads, named, reads.SwitchCommand(r.repo.Root(), named))
	}
	branch, pushed := argocd.ShortRevision(named.Revision), r.branch.Upstream.Branch
	switch {
	case !named.Differs(liveapps.Branch{Revision: pushed}):
	case r.write.Wait:
		return fmt.Errorf("--wait: Argo CD reads the branch %s, not %s, so nothing was written; switch to it, or leave out --wait", branch, pushed)
	default:
		r.Warn("Argo CD reads the branch %s, so the change is deployed only when %s is merged into it", branch, pushed)
	}
	return nil
}

// namedBranch returns where the committed file of an Application has its values read, or the zero Branch.
func (r *run) namedBranch(name string) liveapps.Branch {
	path := layout.Application{Name: name}.Path()
	text, _, _ := r.repo.HeadFile(path) // The edit has reported a file that cannot be read.
	object, _ := values.DecodeObject(path, text)
	file, err := argocd.New(object)
	if err != nil {
		return liveapps.Branch{}
	}
	return liveapps.ValuesBranch(file)
}

// movedFrom returns what the cluster's root app reads, and reports whether it has left the given branch for that. Without
// a wait, the context may be of another platform, so the root app's history has to show that branch. A cluster that does not
// answer is no obstacle.
func (r *run) movedFrom(ctx context.Context, rootApp string, named liveapps.Branch) (liveapps.Branch, bool) {
	connect := r.QuietCluster
	if r.write.Wait {
		connect = r.Cluster
	}
	if connect == nil {
		return liveapps.Branch{}, false
	}
	client, err := connect()
	if err != nil {
		return liveapps.Branch{}, false
	}
	ctx, cancel := context.WithTimeout(ctx, glanceTime)
	defer cancel()
	root, _ := liveapps.Get(ctx, client, r.Namespace, rootApp)
	reads := liveapps.RootBranch(root)
	if reads.URL == "" || !reads.Differs(named) || !r.write.Wait && !liveapps.HasRead(root, named) {
		return reads, false
	}
	// A clone of the new repo names the old one too, until reconcile has rewritten its files. But it has the root app's commit.
	_, _, err = r.repo.FileAt(ctx, liveapps.Revision(root), layout.ConfigFile)
	return reads, errors.Is(err, gitrepo.ErrNoCommit)
}
