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
// together: of two keys that stand in for each other, only one is unused.
func (a App) Unused(ctx context.Context, keys []values.Path) []values.Path {
	if keys = a.removable(keys); len(keys) == 0 || !a.Chart.HasTemplates() {
		return nil
	}
	base, err := a.Render(ctx)
	if err != nil {
		return nil
	}
	a.Known = base
	noise := sync.OnceValue(func() []manifest.Difference {
		again, err := a.Render(ctx)
		if err != nil {
			return nil
		}
		found, _ := manifest.Noise(a.texts(base), a.texts(again)) // without it, random output counts as a change
		return found
	})
	same := func(without []values.Path) bool {
		documents, err := a.Render(ctx, without...)
		if err != nil || slices.Equal(base, documents) {
			return err == nil
		}
		differences, err := manifest.Compare(a.texts(base), a.texts(documents), noise()...)
		return err == nil && len(differences) == 0
	}
	var unused []values.Path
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

// advisesRemoval reports whether a finding of pkg/drift advises removing its key.
func advisesRemoval(f finding.Finding) bool {
	return slices.Contains([]string{"custom-without-effect", "custom-unknown", "custom-droppable", "null-without-effect"}, f.Rule)
}

// Confirm filters the findings of drift.Compare about one app: of those that advise removing a key, it keeps the ones
// whose key is unused. The app must have the new chart.
func (a App) Confirm(ctx context.Context, findings []finding.Finding) []finding.Finding {
	var keys []values.Path
	for _, f := range findings {
		if key, err := values.ParsePath(f.Path); err == nil && advisesRemoval(f) {
			keys = append(keys, key)
		}
	}
	unused := a.Unused(ctx, keys)
	return slices.DeleteFunc(slices.Clone(findings), func(f finding.Finding) bool {
		return advisesRemoval(f) && !slices.ContainsFunc(unused, func(key values.Path) bool { return key.String() == f.Path })
	})
}
