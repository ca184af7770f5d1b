package workflow

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/trial"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// undefined returns a finding for each key of a custom file that the chart does not define. The file may be nil.
func (s *AppValues) undefined(custom *values.Document) []finding.Finding {
	if s.chart == nil || custom == nil {
		return nil
	}
	return s.rules.Unknown(s.chart, s.App.ID, s.App.Managed, custom)
}

// unread keeps the findings of those undefined keys that no template reads either. It renders the app to find out.
func (s *AppValues) unread(ctx context.Context, undefined []finding.Finding) []finding.Finding {
	if len(undefined) == 0 {
		return nil
	}
	confirm := func(user map[string]any, findings []finding.Finding) []finding.Finding {
		release := trial.App{Chart: s.chart, Rendering: live.Rendering(s.App.Application, s.App.ID, user, "", nil)}
		release.SkipSchema = true
		return release.Confirm(ctx, findings)
	}
	user := s.App.User()
	unread := confirm(user, undefined)

	// To a template, false is mostly the same as no value. So only true shows whether it reads such a key.
	switchedOn := map[string]any{}
	for _, key := range keysOf(unread) {
		value, _ := values.Lookup(user, key.At)
		for _, leaf := range values.Leaves(value, nil) {
			if isOn, isSwitch := leaf.Value.(bool); isSwitch && !isOn {
				values.Put(switchedOn, slices.Concat(key.At, leaf.Path), true)
			}
		}
	}
	if len(switchedOn) == 0 {
		return unread
	}
	return confirm(values.Merge(user, switchedOn), unread)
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
