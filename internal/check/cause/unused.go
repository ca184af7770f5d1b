package cause

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/render/random"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Unused returns the keys whose removal changes no rendered object, apart from random output. It returns none if the
// chart has no templates or does not render. It tries the keys in groups, and all that it returns can be removed
// together. If either of two keys is enough, only the first is unused.
func (a App) Unused(ctx context.Context, keys []values.Path) []values.Path {
	keys = a.removable(keys)
	if len(keys) == 0 || !a.Chart.HasTemplates() {
		return nil
	}
	input, base, err := a.TryPinned(ctx)
	if err != nil {
		return nil
	}
	a.Input = input
	keys = a.unused(ctx, base, keys)
	// A key may be read only where the cluster serves some API, such as that of ServiceMonitors.
	if len(keys) == 0 || len(a.UnknownAPIs()) == 0 {
		return keys
	}
	a.APIVersions = a.UnknownAPIs()
	base, err = a.Pinned(ctx)
	if err != nil {
		return keys
	}
	return a.unused(ctx, base, keys)
}

// unused returns the keys without which the app still renders the base.
func (a App) unused(ctx context.Context, base random.Side, keys []values.Path) (unused []values.Path) {
	same := func(without []values.Path) bool {
		other, err := a.Without(without...).Pinned(ctx)
		if err != nil {
			return false
		}
		equal, err := random.Equal(ctx, base, other)
		return err == nil && equal
	}
	var try func(group []values.Path)
	try = func(group []values.Path) {
		if more := slices.Concat(unused, group); same(more) {
			unused = more
		} else if len(group) > 1 && ctx.Err() == nil {
			try(group[:len(group)/2])
			try(group[len(group)/2:])
		}
	}
	try(keys)
	return unused
}

// Confirm filters the findings about one app: of those that call a key unused, it keeps the ones that Unused confirms.
// For the findings of drift.Compare, the app must have the new chart.
func (a App) Confirm(ctx context.Context, findings []finding.Finding) []finding.Finding {
	return a.ConfirmRules(ctx, findings, "unknown-key", "custom-without-effect", "custom-unknown", "custom-droppable")
}

// ConfirmRules is like Confirm, for the given rules. A chart without templates uses no key, so it keeps all findings.
func (a App) ConfirmRules(ctx context.Context, findings []finding.Finding, rules ...string) []finding.Finding {
	var keys []values.Path
	for _, f := range findings {
		if key, err := values.ParsePath(f.Path); err == nil && slices.Contains(rules, f.Rule) {
			keys = append(keys, key)
		}
	}
	unused := a.Unused(ctx, keys)
	return slices.DeleteFunc(slices.Clone(findings), func(f finding.Finding) bool {
		// A finding without a path counts the keys that are not listed.
		confirmed := slices.ContainsFunc(unused, func(key values.Path) bool { return f.Path == "" || key.String() == f.Path })
		return !confirmed && slices.Contains(rules, f.Rule) && a.Chart.HasTemplates()
	})
}

// Unread is like Confirm, but also tries each switch that is off as on. To a template, false is mostly the same as no
// value, so only true shows whether it reads such a key.
func (a App) Unread(ctx context.Context, undefined []finding.Finding) []finding.Finding {
	if len(undefined) == 0 {
		return nil
	}
	unread := a.Confirm(ctx, undefined)
	switchedOn := map[string]any{}
	for _, f := range unread {
		key, _ := values.ParsePath(f.Path) // A path that was cut names no value.
		value, _ := values.Lookup(a.Values, key)
		for _, leaf := range values.Leaves(value, key) {
			if isOn, isSwitch := leaf.Value.(bool); isSwitch && !isOn && len(key) > 0 {
				values.Put(switchedOn, leaf.Path, true)
			}
		}
	}
	if len(switchedOn) == 0 {
		return unread
	}
	a.Values = values.Merge(a.Values, switchedOn)
	return a.Confirm(ctx, unread)
}
