// Package removals finds the fields and the objects that the overrides of an app remove.
//
// The platform's installer creates some apps with Helm, from the platform's values alone. So a field that those values render,
// and the overrides do not, is one that Helm may own. That holds at any time, also after a restore, and needs no history.
package removals

import (
	"context"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Of renders an app with and without its overrides, and returns what they remove. managed is the app's managed file.
func Of(ctx context.Context, app helmtemplate.Input, managed *values.Document) (livefields.Removals, error) {
	installed := app
	installed.Values = valuefile.Computed(managed)
	if values.Equal(installed.Values, app.Values) {
		return livefields.Removals{}, nil
	}
	_, later, err := app.TryApplied(ctx)
	if err != nil {
		return livefields.Removals{}, err
	}
	_, earlier, err := installed.TryApplied(ctx)
	if err != nil {
		return livefields.Removals{}, err
	}
	found := between(earlier.Texts, later.Texts)
	if len(found.Objects) > 0 {
		found.Secrets = secret.New().Texts(installed.Values)
	}
	return found, nil
}

// between returns the objects that the later render lacks, and those that lack a field in it.
func between(earlier, later []manifest.Text) (found livefields.Removals) {
	before := syncrisk.IndexObjects(earlier, later, false)
	after := syncrisk.IndexObjects(later, earlier, false)
	for _, id := range slices.SortedFunc(maps.Keys(before), syncrisk.CompareIDs) {
		old := before[id]
		now, isRendered := after[id]
		if old.Hook || now.Hook {
			continue
		}
		removes := func(change treediff.Change) bool { return isRemoval(change, now.Tree) }
		if !isRendered || slices.ContainsFunc(changes(old.Tree, now.Tree), removes) {
			found.Objects = append(found.Objects, livefields.Removal{Before: old, After: now})
		}
	}
	return found
}

func changes(before, after map[string]any) []treediff.Change {
	return treediff.Changes(values.WithoutNulls(before), values.WithoutNulls(after))
}

// isRemoval reports whether a change can take a field or an item away. An apply replaces a list of scalars, such as args, as a
// whole, whoever owns it. So one of its items counts only if the later manifest lacks the list.
func isRemoval(change treediff.Change, later map[string]any) bool {
	parent, last := change.Path[:len(change.Path)-1], change.Path[len(change.Path)-1]
	if !treediff.IsAbsent(change.After) {
		// For an apply, an item with another key, such as another port, takes the old item away.
		return isItem(parent, later) && apicheck.IsListKey(last.Key)
	}
	if livefields.IsReplicas(change.Path) { // No other number is handed over.
		return values.Equal(change.Before, 1)
	}
	_, wasMap := change.Before.(map[string]any)
	return wasMap || !isItem(change.Path, later)
}

// isItem reports whether a path ends in a list of an object.
func isItem(path treediff.Path, object map[string]any) bool {
	if len(path) == 0 {
		return false
	}
	_, isInList := treediff.At(object, path[:len(path)-1]).([]any)
	return isInList
}

// InValues reports whether overrides take away a key or an item of the managed values. It needs no chart. Other overrides can
// remove fields too, as a switch does.
func InValues(managed *values.Document, merged map[string]any) bool {
	isGone := func(change treediff.Change) bool { return treediff.IsAbsent(change.After) }
	return slices.ContainsFunc(changes(valuefile.Computed(managed), merged), isGone)
}
