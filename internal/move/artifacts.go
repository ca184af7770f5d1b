package move

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/move/publish"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/confignames"
)

// ArtifactsRequest is the input of Artifacts.
type ArtifactsRequest struct {
	Write
	Objects
	Helm helmversion.Major
	// Releases selects -artifacts releases. An empty list selects all.
	Releases []string
	// Streams reads objects that are already rendered, which are then used instead of the releases. It can be nil.
	Streams func(ctx context.Context) ([]publish.Source, error)
	Offline bool
}

// ArtifactsResult is the output of Artifacts.
type ArtifactsResult struct {
	Written
	Plan *publish.Plan
}

// Artifacts commits the objects of -artifacts releases, one file each. If a cluster is configured, it compares them
// with the objects that the live Applications deploy.
func Artifacts(ctx context.Context, deps Deps, request ArtifactsRequest) (result ArtifactsResult, err error) {
	r, err := deps.open(ctx, request.Write)
	if err != nil {
		return result, err
	}
	registry, managed, err := r.readHelmfile(ctx)
	if err != nil {
		return result, err
	}
	planner := &objectPlanner{run: r, Objects: request.Objects, helm: request.Helm}
	if err := planner.readCluster(ctx, request); err != nil {
		return result, fmt.Errorf("%w; --offline works without a cluster", err)
	}
	in := publish.Input{Registry: registry}
	if request.Streams != nil {
		in.Sources, err = request.Streams(ctx)
		if err != nil {
			return result, err
		}
	}
	plan, err := planner.plan(ctx, in, request.Releases, managed)
	if err != nil {
		return result, err
	}
	plan.Findings = append(plan.Findings, confignames.UnknownApps(r.config, registry)...)
	if plan.Refused() {
		return ArtifactsResult{Written{Status: Refused}, plan}, nil
	}
	written, err := r.commit(ctx, commit.Plan{Changes: plan.Changes(), Message: plan.Message(), Explain: true})
	plan.Commit = written.Commit
	plan.Git = written.Git
	return ArtifactsResult{written, plan}, err
}

// readCluster connects to the cluster, if one is configured, and reads the live Applications for the comparison.
func (p *objectPlanner) readCluster(ctx context.Context, request ArtifactsRequest) (err error) {
	if !request.Offline {
		p.client, err = p.Cluster()
		if err != nil && !errors.Is(err, ErrNoCluster) {
			return err
		}
	}
	if p.client == nil {
		if request.Streams == nil {
			p.Warn("without a cluster, the objects are not compared with the live ones")
		}
		return nil
	}
	p.kinds, err = p.client.Kinds(ctx)
	if err != nil {
		return err
	}
	if request.Streams != nil {
		return nil
	}
	p.live, err = p.client.Applications(ctx, cluster.ListOptions{Namespace: argocd.Namespace})
	if errors.Is(err, cluster.ErrNoKind) {
		return nil
	}
	return err
}
