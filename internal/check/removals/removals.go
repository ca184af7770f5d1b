// Package removals finds the objects from which the overrides of an app remove fields.
//
// The platform's installer creates some apps with Helm, from the platform's values alone. So a field that those values render,
// and the overrides do not, is one that Helm may own. That holds at any time, also after a restore, and needs no history.
package removals

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/takeover"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/deepcopy"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/treediff"
	"github.com/kubectl-apl/kubectl-apl/internal/model/tree"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/omitted"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Of renders an app with and without its overrides, and returns what they remove. managed is the app's managed file.
func Of(ctx context.Context, app helmtemplate.Input, managed *values.Document) (takeover.Removals, error) {
	installed := app
	installed.Values = omitted.Computed(managed)
	if values.Equal(installed.Values, app.Values) {
		return takeover.Removals{}, nil
	}
	_, later, err := app.TryApplied(ctx)
	if err != nil {
		return takeover.Removals{}, err
	}
	_, earlier, err := installed.TryApplied(ctx)
	if err != nil {
		return takeover.Removals{}, err
	}
	found := between(earlier.Texts, later.Texts)
	if len(found.Objects) > 0 {
		found.Secrets = secret.New().Texts(installed.Values)
	}
	return found, nil
}

// between returns the objects that are in both renders, and lack a field in the later one.
func between(earlier, later []manifest.Text) (found takeover.Removals) {
	before := syncrisk.IndexObjects(earlier, later, false)
	after := syncrisk.IndexObjects(later, earlier, false)
	for _, id := range slices.SortedFunc(maps.Keys(after), syncrisk.CompareIDs) {
		old, existed := before[id]
		if !existed || after[id].Hook {
			continue
		}
		losesField := false
		for _, change := range changes(old.Tree, after[id].Tree) {
			switch {
			case !isRemoval(change, after[id].Tree):
			case !livefields.IsReplicas(change.Path):
				losesField = true
			case fmt.Sprint(change.Before) != "1":
				found.WithoutReplicas = append(found.WithoutReplicas, id)
			}
		}
		if losesField {
			found.Objects = append(found.Objects, livefields.Removal{Before: old, After: after[id]})
		}
	}
	return found
}

func changes(before, after map[string]any) []treediff.Change {
	return treediff.Changes(deepcopy.WithoutNulls(before), deepcopy.WithoutNulls(after))
}

// isRemoval reports whether a change takes a field or an item away. An apply replaces a list of scalars, such as args, as a
// whole, whoever owns it. So one of its items counts only if the later manifest lacks the list.
func isRemoval(change treediff.Change, later map[string]any) bool {
	if !treediff.IsAbsent(change.After) || tree.IsEmpty(change.Before) {
		return false
	}
	_, wasMap := change.Before.(map[string]any)
	_, isInList := treediff.At(later, change.Path[:len(change.Path)-1]).([]any)
	return wasMap || !isInList
}

// InValues reports whether overrides take away a key or an item of the managed values. It needs no chart. Other overrides can
// remove fields too, as a switch does.
func InValues(managed *values.Document, merged map[string]any) bool {
	isGone := func(change treediff.Change) bool { return treediff.IsAbsent(change.After) }
	return slices.ContainsFunc(changes(omitted.Computed(managed), merged), isGone)
}
