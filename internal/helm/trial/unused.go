package trial

import (
	"context"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Unused returns the keys whose removal changes no rendered object, apart from random output. It returns none if the
// chart has no templates or does not render. It tries the keys in groups, and all that it returns can be removed
// together. If either of two keys is enough, only the first is unused.
func (a App) Unused(ctx context.Context, keys []values.Path) []values.Path {
	if keys = a.removable(keys); len(keys) == 0 || !a.Chart.HasTemplates() {
		return nil
	}
	assumed := len(a.APIVersions) == 0
	a, err := a.Try(ctx)
	if err != nil {
		return nil
	}
	keys = a.unused(ctx, keys)
	// A key may be read only where the cluster serves some API, such as that of ServiceMonitors.
	if assumed && len(a.APIVersions) == 0 && len(keys) > 0 {
		if a.APIVersions = a.Chart.APIVersions(); len(a.APIVersions) > 0 {
			if a.Known, err = a.Render(ctx); err == nil {
				keys = a.unused(ctx, keys)
			}
		}
	}
	return keys
}

// unused returns the keys without which the app still renders a.Known.
func (a App) unused(ctx context.Context, keys []values.Path) (unused []values.Path) {
	base := a.texts(a.Known)
	noise := sync.OnceValue(func() []manifest.Difference {
		again, err := a.Render(ctx)
		if err != nil {
			return nil
		}
		found, _ := manifest.Noise(base, a.texts(again)) // without it, random output counts as a change
		return found
	})
	same := func(without []values.Path) bool {
		documents, err := a.Render(ctx, without...)
		if err != nil || slices.Equal(a.Known, documents) {
			return err == nil
		}
		differences, err := manifest.Compare(base, a.texts(documents), noise()...)
		return err == nil && len(differences) == 0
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

func (a App) texts(documents []chart.Document) []manifest.Text {
	var out []manifest.Text
	for _, d := range documents {
		out = append(out, manifest.Text{Source: d.Source, Content: d.Text, Namespace: a.Namespace})
	}
	return out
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
