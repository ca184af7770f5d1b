package argoapps

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file removes a key that a parent chart passes to its child.

// removeInParent edits the parent's files so that a layer no longer has a key.
func (e *editor) removeInParent(ctx context.Context, layer int, key values.Path) error {
	sources := e.generated.newKeySearch(ctx).sources(key)
	candidates := append(removalsOf(sources), candidatesOf(sources, nil)...) // A null also removes the value of a lower layer.
	return e.keepFirstRemoval(ctx, key, layer, candidates, treediff.IsAbsent)
}

// unsetInParent removes the line of the parent's files from which a layer gets a key. A lower layer of the parent can then decide it.
func (e *editor) unsetInParent(ctx context.Context, layer int, key values.Path) error {
	old := values.At(e.Layers[layer].Values, key)
	candidates := removalsOf(e.generated.newKeySearch(ctx).sources(key))
	return e.keepFirstRemoval(ctx, key, layer, candidates, func(value any) bool { return !values.Equal(value, old) })
}

// keepFirstRemoval goes on with the first candidate after which a function accepts the value that a layer has for a key.
func (e *editor) keepFirstRemoval(ctx context.Context, key values.Path, layer int, candidates []generatorCandidate, isRemoved func(any) bool) error {
	valueIn := func(s *Stack) any {
		if layer >= len(s.Layers) { // The parameters have gone.
			return treediff.Absent{}
		}
		return values.At(s.Layers[layer].Values, key)
	}
	if isRemoved(valueIn(e.generated)) { // An earlier change can have edited the same line.
		return nil
	}
	for edit := range e.App.editsAmong(ctx, e.generated.Edited, candidates) {
		next, err := e.generated.WithFiles(ctx, edit.texts)
		if err != nil || !isRemoved(valueIn(next)) {
			continue
		}
		if err := e.App.checkGeneratorEdit(ctx, edit, key, e.scope); err != nil {
			return err
		}
		return e.keep(Change{Key: key, Value: treediff.Absent{}}, edit, next)
	}
	return e.noPlace(key, layer)
}

// removalsOf returns the candidates that remove one of some keys. The maps that become empty go too. The later candidates keep one
// of those as {}, since it can be what makes the app exist.
func removalsOf(keys []parentKey) []generatorCandidate {
	candidates := candidatesOf(keys, treediff.Absent{})
	if len(keys) == 0 || keys[0].inText != nil {
		return candidates
	}
	var emptied []parentKey
	for outer := keys[0]; len(outer.at) > 1; {
		outer.at = outer.at[:len(outer.at)-1]
		if fields, _ := outer.value().(map[string]any); len(fields) != 1 {
			break
		}
		emptied = append(emptied, outer)
	}
	slices.Reverse(emptied)
	return append(candidates, candidatesOf(emptied, map[string]any{})...)
}
