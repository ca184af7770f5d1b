package migrate

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/preflight"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/publish"
)

// preflight checks the cluster and the plan as a whole. It runs only if an app is migrated or blocked. With
// Options.Push, it also runs for an unchanged app, because the push may publish an earlier commit.
func (p *planner) preflight(ctx context.Context, plan *Plan, decisions []*decision) {
	var moving []*argocd.Application
	for _, d := range decisions {
		moves := d.Action == Migrate || d.Action == Blocked || d.Action == Unchanged && p.options.Push
		if class, _ := d.source.Class(); class == argocd.Platform && moves {
			moving = append(moving, d.source)
		}
	}
	if len(moving) == 0 || plan.ValuesRepo.URL == "" {
		return
	}
	p.noteOperator(plan)
	plan.Preflight = preflight.Check(preflight.Input{
		Cluster:         p.in.Cluster,
		DeployedArgoCD:  p.in.DeployedArgoCD,
		Applications:    p.in.Applications,
		Moving:          moving,
		ValuesRepoURL:   plan.ValuesRepo.URL,
		ValuesRevision:  plan.ValuesRepo.Revision,
		RootApp:         plan.RootApp.Name,
		OperatorMakesIt: plan.RootApp.Name == DefaultRootApp,
		Push:            p.options.Push,
		AcceptOperator:  p.options.AcceptOperator,
		AppsOnly:        !p.movesArtifacts(plan),
	})
	client, _ := p.in.Releases.(*cluster.Client) // nil for recorded Applications
	for _, f := range liveapps.OtherWriters(ctx, client, moving) {
		plan.addPreflight(f)
	}
}

// movesArtifacts reports whether a push would publish resources that a live -artifacts Application still deploys. The
// resources may come from this plan or from an earlier commit.
func (p *planner) movesArtifacts(plan *Plan) bool {
	if plan.Artifacts != nil {
		return true
	}
	inGit, err := publish.Adopted(p.in.Repo, p.in.Registry)
	return err != nil || slices.ContainsFunc(p.in.Applications, func(a *argocd.Application) bool {
		id, _ := a.ID()
		return inGit[id]
	})
}

// noteOperator rewrites RootApp.Note if the root app is missing and no running apl-operator will create it.
func (p *planner) noteOperator(plan *Plan) {
	facts := p.in.Cluster
	if facts == nil || plan.RootApp.Live || plan.RootApp.Name != DefaultRootApp || facts.Operator.Unknown != "" {
		return
	}
	switch {
	case !facts.Operator.Found:
		plan.RootApp.Note = "It does not exist, and there is no apl-operator to create it. Run kubectl apl bootstrap."
	case !facts.Operator.Running():
		plan.RootApp.Note = "It does not exist yet. After the push, run kubectl apl bootstrap."
	}
}

// Refused reports whether a preflight check failed. That blocks the whole plan, even with Options.KeepGoing.
func (p *Plan) Refused() bool { return preflight.Stops(p.Preflight) }
