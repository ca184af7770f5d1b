package overrides

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// undefinedKeys returns a finding for each key of the user's values that neither the chart nor a lower layer defines.
func undefinedKeys(a App) []finding.Finding {
	if a.Chart == nil || a.custom() == nil {
		return nil
	}
	return a.Checks.Unknown(a.Chart, a.ID, a.split().Managed, a.custom())
}

// unreadKeys narrows the result of undefinedKeys to the keys that no template reads. It renders the app to find out.
func unreadKeys(ctx context.Context, a App, undefined []finding.Finding) []finding.Finding {
	if len(undefined) == 0 {
		return nil
	}
	return a.Release().Dead(ctx, undefined)
}

// keysOf converts findings about unknown keys to the keys of a report.
func keysOf(unknown []finding.Finding) (keys []origin.Key) {
	for _, f := range unknown {
		at, err := values.ParsePath(f.Path)
		if err != nil {
			at = nil // The finding's path was too long and is truncated.
		}
		keys = append(keys, origin.Key{At: at, File: f.File, Line: f.Line, Reason: f.Next})
	}
	return keys
}

// isBelowAny reports whether a key is one of the keys of a report, or lies below one.
func isBelowAny(key values.Path, reported []origin.Key) bool {
	return slices.ContainsFunc(reported, func(other origin.Key) bool { return key.HasPrefix(other.At) })
}
