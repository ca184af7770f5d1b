package appedit

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// invalidKeys returns the overrides for which validate reports that Argo CD cannot sync the app.
func invalidKeys(ctx context.Context, a App) (keys []overridestate.InvalidKey) {
	for _, f := range syncErrors(ctx, a) {
		key, _ := values.ParsePath(f.Path) // A path that is cut or masked names no single key.
		keys = append(keys, overridestate.InvalidKey{Key: key, Why: "Argo CD cannot sync the app: " + f.Message})
	}
	return keys
}

// syncErrors returns a finding for each of the user's values with which Argo CD cannot sync the app.
func syncErrors(ctx context.Context, a App) []finding.Finding {
	if a.Custom() == nil {
		return nil
	}
	_, found := checkValues(ctx, a, func(Layer) bool { return false })
	found = slices.DeleteFunc(errorsOfUser(a, found), func(f finding.Finding) bool { return f.Rule != check.RuleSchema })
	if len(found) == 0 && a.Chart.HasTemplates() {
		return renderErrors(ctx, a)
	}
	return found
}

// errorsOfUser keeps the errors that the user's values cause.
func errorsOfUser(a App, found []finding.Finding) []finding.Finding {
	files := a.UserFiles()
	return group.Where(found, func(f finding.Finding) bool { return f.Severity == finding.Error && slices.Contains(files, f.File) })
}

// renderErrors returns the errors that the user's values cause in a render: a template that fails, or else the objects
// that the API server would refuse.
func renderErrors(ctx context.Context, a App) []finding.Finding {
	checker := newChecker(a, recreatingServer{&apicheck.Server{}})
	result, err := checker.CheckChange(ctx, a.withValues(nil).Release(), a.Release())
	if err == nil {
		if a.cache != nil {
			a.cache.output = result.App.Known
		}
		// As for validate, Helm may have installed an object that is too long for a client-side apply.
		problems := slices.DeleteFunc(result.Problems, func(p cause.Problem) bool { return p.Code == apitypes.TooLongToApply })
		return a.Locate(errorsOfUser(a, result.Findings(problems, a.Detector)))
	}
	failure, key := result.App.Failure(ctx, err, func(key values.Path) string { return a.Detector.MaskPath(key).String() })
	if key == nil {
		return nil
	}
	failure.Message = "the chart does not render with this value" // The chart's own message can quote a secret.
	failure.Rule = RuleRender
	failure.Severity = finding.Error
	return a.Locate([]finding.Finding{failure})
}

// newChecker returns a checker for the app's cluster. It checks only the objects that differ between two states, because the
// search for a CRD loads the charts of all apps.
func newChecker(a App, server dryrun.Server) cause.Checker {
	checker := a.Definitions.Checker(a.Cluster.Server(server, true), a.Cluster)
	checker.OnlyChanged = true
	return checker
}

// recreatingServer judges each object as one that is created again.
type recreatingServer struct{ dryrun.Server }

// DryRun implements dryrun.Server.
func (s recreatingServer) DryRun(ctx context.Context, request dryrun.Request) dryrun.Result {
	request.Before = nil
	return s.Server.DryRun(ctx, request)
}
