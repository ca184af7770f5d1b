package overrides

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/assess/blame"
	"github.com/kubectl-apl/kubectl-apl/internal/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/state"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// invalidFinder finds the overrides for which validate reports that Argo CD cannot sync their app.
type invalidFinder struct {
	repo     *blame.Repo
	cluster  facts.Cluster
	rules    *check.Custom
	detector *secret.Detector
}

// of returns the function for state.App.FindInvalid. The chart may be nil.
func (f invalidFinder) of(ctx context.Context, a inventory.App, loaded *chart.Chart) func() []state.InvalidKey {
	if loaded == nil || loaded.Incomplete() != nil || a.Custom == nil {
		return nil
	}
	return func() (keys []state.InvalidKey) {
		for _, found := range f.errors(ctx, a, loaded) {
			key, _ := values.ParsePath(found.Path) // A path that is cut or masked names no single key.
			keys = append(keys, state.InvalidKey{Key: key, Why: "Argo CD cannot sync the app: " + found.Message})
		}
		return keys
	}
}

// errors returns what the custom file breaks: the chart's schema, or else its templates, or else an object.
func (f invalidFinder) errors(ctx context.Context, a inventory.App, loaded *chart.Chart) []finding.Finding {
	isOther := func(found finding.Finding) bool {
		return found.Severity != finding.Error || found.File != layout.CustomFile(a.ID)
	}
	source, err := a.Application.ChartSource()
	if err != nil {
		return nil
	}
	violations := slices.DeleteFunc(f.rules.Chart(ctx, a.Application, source, loaded, a.ID, a.Managed, a.Custom), func(found finding.Finding) bool {
		return isOther(found) || found.Rule != check.RuleSchema
	})
	if len(violations) > 0 || !loaded.HasTemplates() {
		return violations
	}
	// Only the objects that the overrides change are checked, since the search for a CRD loads the charts of all apps.
	checker := f.repo.Checker(f.cluster.Server(recreatingServer{&apicheck.Server{}}, true))
	checker.OnlyChanged = true
	without := a
	without.Custom = nil
	release := func(a inventory.App) blame.App {
		return blame.NewApp(a, loaded, f.cluster.KubeVersion, f.cluster.APIVersions)
	}
	result, err := checker.CheckChange(ctx, release(without), release(a))
	if err == nil {
		// As for validate, Helm may have installed such an object.
		problems := slices.DeleteFunc(result.Problems, func(p blame.Problem) bool { return p.Message == dryrun.TooLongToApply })
		return slices.DeleteFunc(result.Findings(problems, f.detector), isOther)
	}
	failure, key := result.App.Failure(ctx, err, func(key values.Path) string { return f.detector.MaskPath(key).String() })
	if key == nil {
		return nil
	}
	failure.Message = "the chart does not render with this value" // The chart's own message can quote a secret.
	return []finding.Finding{failure}
}
