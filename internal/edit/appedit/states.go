package appedit

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// withSecretTrace gives the loaded app a Trace function, which tells which values end up in a Secret.
// Without that function, messages quote no value that looks generated.
func withSecretTrace(ctx context.Context, loaded overridestate.App, a App) overridestate.App {
	if a.HasWholeChart() { // A missing subchart could have a Secret.
		loaded.Trace = secretvalues.NewTracer(ctx, a.Release().Input)
	}
	return loaded
}

// withRenderedStates returns loaded with the functions that render the app to find idle and invalid overrides. The search
// for idle overrides skips the keys in unread, which the chart does not read. If the chart is incomplete, loaded is returned
// unchanged.
func withRenderedStates(ctx context.Context, loaded overridestate.App, a App, unread []origin.Key) overridestate.App {
	if !a.HasWholeChart() {
		return loaded
	}
	loaded.FindInvalid = func() []overridestate.InvalidKey { return invalidKeys(ctx, a) }
	loaded.FindIdle = func(keys []values.Path) []overridestate.IdleKey {
		read := slices.DeleteFunc(keys, func(key values.Path) bool { return IsBelowAny(key, unread) })
		return a.Release().Idle(ctx, read)
	}
	return loaded
}

// overrideFindings returns the findings about an app's overrides that are stale, in conflict, idle or invalid. It has no
// findings for the keys in unread, which the chart does not read, because the report of the values already lists them.
func overrideFindings(ctx context.Context, a App, unread []origin.Key) []finding.Finding {
	if a.platform == nil { // Only the overrides of managed values have states.
		return syncErrors(ctx, a)
	}
	loaded, err := loadState(a)
	if err != nil {
		return []finding.Finding{overridestate.Unreadable(a.ID, err)}
	}
	loaded = withSecretTrace(ctx, loaded, a)
	loaded = withRenderedStates(ctx, loaded, a, unread)
	return loaded.Findings(ctx, a.Detector)
}

// conflictsAt returns the findings about overrides at or below key that conflict with the platform's latest change.
func conflictsAt(ctx context.Context, a App, key values.Path) []finding.Finding {
	if a.platform == nil {
		return nil
	}
	loaded, err := loadState(a)
	if err != nil { // The edit reports a file that cannot be read.
		return nil
	}
	findings := withSecretTrace(ctx, loaded, a).Findings(ctx, a.Detector)
	isUnrelated := func(f finding.Finding) bool {
		at, _ := values.ParsePath(f.Path) // A finding about a whole file has no path.
		return f.Rule != overridestate.RuleConflict || !at.HasPrefix(key)
	}
	return slices.DeleteFunc(findings, isUnrelated)
}
