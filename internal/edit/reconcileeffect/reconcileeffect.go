// Package reconcileeffect previews what the commit of reconcile would do to the objects of its apps. It is apart from package
// move, so that apl-controller does not link the preview.
package reconcileeffect

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/reconcile"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
)

// Result describes the files that `reconcile` changes, and what its commit would do to the rendered objects.
type Result struct {
	*reconcile.Plan
	// Effect is the report that `diff --base` would print for the commit. It is present only with `--dry-run`, if the charts are available.
	Effect *result.Report `json:"effect,omitempty"`
}

// Preview compares HEAD with the commit that a dry run has planned. The options say where the charts are, and planned.Target must
// be set. The result has no effect if the comparison fails, for example without the git binary, because the plan is still valid then.
func Preview(ctx context.Context, deps move.Deps, planned move.ReconcileResult, options source.Options) (Result, error) {
	effect, err := compare(ctx, deps, planned, options)
	if ctx.Err() != nil {
		return Result{}, ctx.Err()
	}
	if err != nil {
		deps.Warn("cannot show the restarts and the image changes: %v", err)
	}
	return Result{Plan: planned.Plan, Effect: effect}, nil
}

func compare(ctx context.Context, deps move.Deps, planned move.ReconcileResult, options source.Options) (*result.Report, error) {
	clone, err := deps.Repo()
	if err != nil {
		return nil, err
	}
	options.Dir = clone.Root()
	sides, err := source.OpenPlanned(ctx, options, planned.Plan.Changes())
	if err != nil {
		return nil, err
	}
	defer sides.Close()
	return preview.Run(ctx, sides, preview.Request{
		Cluster: planned.Target.Cluster, Helm: planned.Target.Helm, IsPlatform: true, FetchFor: changedApps(planned.Plan),
		Schemas: schema.NewCache(nil), Detector: secret.New(), Server: &apicheck.Server{},
		Worker: deps.Worker, Progress: deps.Progress,
	})
}

// changedApps returns the apps whose files a plan changes. The preview downloads no other app's chart.
func changedApps(plan *reconcile.Plan) (names []string) {
	for _, a := range plan.Apps {
		if len(a.Files) > 0 {
			names = append(names, a.App)
		}
	}
	return names
}
