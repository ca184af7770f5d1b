package overrides

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/state"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// withSecretTrace lets the messages about overrides quote the generated values that reach no Secret. Without the whole chart,
// they quote none: a missing subchart could have a Secret.
func withSecretTrace(ctx context.Context, loaded state.App, a App) state.App {
	if a.hasWholeChart() {
		loaded.Trace = secretvalues.NewTracer(ctx, a.Release().Input)
	}
	return loaded
}

// withRenderedStates adds the states that only a render shows: an override can be idle or invalid. The keys that the
// chart does not read are not tried.
func withRenderedStates(ctx context.Context, loaded state.App, a App, unread []origin.Key) state.App {
	if !a.hasWholeChart() {
		return loaded
	}
	loaded.FindInvalid = func() []state.InvalidKey { return invalidKeys(ctx, a) }
	loaded.FindIdle = func(keys []values.Path) []state.IdleKey {
		read := slices.DeleteFunc(keys, func(key values.Path) bool { return isBelowAny(key, unread) })
		return a.Release().Idle(ctx, read)
	}
	return loaded
}

// overrideFindings reports the overrides that are stale, in conflict, idle or invalid. It leaves out the unread keys, which
// the report of the values has.
func overrideFindings(ctx context.Context, a App, unread []origin.Key) []finding.Finding {
	if a.platform == nil {
		return nil
	}
	loaded, err := loadState(a)
	if err != nil {
		return []finding.Finding{state.Unreadable(a.ID, err)}
	}
	loaded = withSecretTrace(ctx, loaded, a)
	loaded = withRenderedStates(ctx, loaded, a, unread)
	return loaded.Findings(ctx, a.Detector)
}

// conflictsAt reports the followed keys at or below a key that have not caught up with the platform.
func conflictsAt(ctx context.Context, a App, key values.Path) []finding.Finding {
	if a.platform == nil {
		return nil
	}
	loaded, err := loadState(a)
	if err != nil { // The edit reports a file that cannot be read.
		return nil
	}
	return slices.DeleteFunc(withSecretTrace(ctx, loaded, a).Findings(ctx, a.Detector), func(f finding.Finding) bool {
		at, _ := values.ParsePath(f.Path) // A finding about a whole file has no path.
		return f.Rule != state.RuleConflict || !at.HasPrefix(key)
	})
}
