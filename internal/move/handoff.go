package move

import (
	"context"
	"fmt"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/move/handoff"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// HandoffRequest is the input of PlanHandoff.
type HandoffRequest struct {
	handoff.Options
	DryRun bool
	// Timeout limits the wait for the root app's refresh.
	Timeout time.Duration
}

// PlanHandoff plans a handoff. It first refreshes a root app that is to get auto-sync, because its first sync takes the head
// of the branch, while its status can be from before the last push.
func PlanHandoff(ctx context.Context, deps Deps, request HandoffRequest) (*handoff.Plan, error) {
	client, err := deps.Cluster()
	if err != nil {
		return nil, err
	}
	if request.Component == "apps" {
		if err := deps.refreshManualRoot(ctx, client, request); err != nil {
			return nil, err
		}
	}
	return handoff.New(ctx, client, request.Options)
}

func (d Deps) refreshManualRoot(ctx context.Context, client *cluster.Client, request HandoffRequest) error {
	root, err := liveapps.Get(ctx, client, request.Namespace, request.RootApp)
	if err != nil || root == nil {
		return err
	}
	getsAutoSync := root.Syncs(layout.ApplicationsDir) && !root.Automated() && !root.Deleting()
	comparedAt := kubefields.NestedString(root.Object(), "status", "reconciledAt")
	switch {
	case !getsAutoSync, comparedAt == "": // Argo CD may not run yet, and the plan warns of a missing comparison.
		return nil
	case request.DryRun:
		d.Warn("a dry run does not refresh the root app, so it sees git as of %s", comparedAt)
		return nil
	}
	push := synced.Push{Cluster: client, Namespace: request.Namespace, RootApp: request.RootApp}
	if err := synced.AwaitRefresh(ctx, push, request.Timeout, d.Progress); err != nil {
		return fmt.Errorf("auto-sync stays off, since it is not known what the first sync would prune: %w", err)
	}
	return nil
}
