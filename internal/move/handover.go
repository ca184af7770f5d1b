package move

import (
	"context"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/move/handover"
)

// adoptPoll is how often Handover checks whether Argo CD has adopted the objects.
const adoptPoll = 3 * time.Second

// HandoverRequest is the input of Handover. Options.Poll, Now and Progress are set by the workflow.
type HandoverRequest struct {
	Options handover.Options
	DryRun  cluster.DryRun
	// OnStep is called for each change to the cluster.
	OnStep func(*handover.App, handover.Step)
}

// Handover hands the objects of -artifacts Applications over to their files in git. It changes only the cluster.
func Handover(ctx context.Context, deps Deps, request HandoverRequest) (*handover.Plan, error) {
	r, err := deps.open(ctx, Write{})
	if err != nil {
		return nil, err
	}
	in := handover.Input{Namespace: deps.Namespace, Repo: r.repo, Config: r.config}
	in.Registry, _, err = r.readHelmfile(ctx)
	if err != nil {
		return nil, err
	}
	client, err := deps.Cluster()
	if err != nil {
		return nil, err
	}
	in.Cluster = client
	in.Applications, err = deps.Applications(ctx, client)
	if err != nil {
		return nil, err
	}
	if deps.Helmfile == nil {
		in.Registry, _, err = fromApplications(in.Applications, nil)
		if err != nil {
			return nil, err
		}
	}
	deps.Progress("reading objects", 0, 0)
	options := request.Options
	options.Poll = adoptPoll
	options.Now = deps.Now
	options.Progress = deps.Progress
	plan, err := handover.New(ctx, in, options)
	if err != nil {
		return nil, err
	}
	return plan, plan.Carry(ctx, request.DryRun, request.OnStep)
}
