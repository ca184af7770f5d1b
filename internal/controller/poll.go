package controller

import (
	"context"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
)

// poll starts a round when the branch has a new commit, the git Secret names another one, or a submission has changed.
// It also starts one when reading the branch begins or ceases to fail, and leaves it to the round to report errors.
func (c *controller) poll(ctx context.Context, q queue) {
	var lastTip, lastSubmissions string
	var lastBranch liveapps.Branch
	for {
		tip, branch := c.remoteTip(ctx)
		recovered := lastTip == unreadable
		moved := lastTip != "" && branch != lastBranch // A copy of the repo has the same head.
		if moved || tip != lastTip && (tip != c.head.Load() || recovered) {
			c.watch.interrupt()
			q.Add(reconcile.Request{})
		}
		lastTip = tip
		lastBranch = branch

		pending := c.pendingSubmissions(ctx)
		c.metrics.pending.Set(float64(len(pending)))
		submissions := strings.Join(pending, " ")
		if len(pending) > 0 && submissions != lastSubmissions {
			q.Add(reconcile.Request{})
		}
		lastSubmissions = submissions

		if err := cluster.Sleep(ctx, c.Poll); err != nil {
			return
		}
	}
}

// unreadable stands for the head of a branch that cannot be read.
const unreadable = "unreadable"

// isBehind reports whether the remote branch has moved since the last sync or push. The next poll then starts a round.
func (c *controller) isBehind(ctx context.Context) bool {
	tip, _ := c.remoteTip(ctx)
	return tip != unreadable && tip != c.head.Load()
}

// remoteTip returns the head of the branch that the git Secret names, or unreadable, and that branch.
func (c *controller) remoteTip(ctx context.Context) (string, liveapps.Branch) {
	access, err := c.access(ctx)
	if err != nil {
		return unreadable, liveapps.Branch{}
	}
	branch := liveapps.Branch{URL: access.URL, Revision: access.Branch}
	commit, err := c.clone.Tip(ctx, access)
	if err != nil {
		return unreadable, branch
	}
	return commit, branch
}

// pendingSubmissions returns the resource version of each submission that is not collected.
func (c *controller) pendingSubmissions(ctx context.Context) (versions []string) {
	// Without the webhook, the controller may not list them.
	list, _ := c.cluster.ConfigMaps(ctx, submission.Namespace, submission.Label+"="+submission.LabelCustom)
	for i := range list {
		s, _ := submission.Read(&list[i]) // A malformed submission is pending too.
		if s.Collected == "" {
			versions = append(versions, list[i].ResourceVersion)
		}
	}
	return versions
}
