package valuesedit

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/model/tree"
)

// releaseChosenImages ends the following of each image at a mirror that the edit has replaced with one of the user's.
func (e *editor) releaseChosenImages() {
	for _, key := range e.Set {
		override := tree.At(e.App.Custom.Values, key)
		isRestored := slices.ContainsFunc(e.request.Restore, func(r overridestate.Restored) bool { return slices.Equal(r.Key, key) })
		if e.Choices.HasMirrors(key) && !overridestate.IsMergeable(override) && !isRestored {
			e.Choices = e.Choices.Following(key, tree.At(e.managed.Values, key), override)
		}
	}
}

// followAtMirrors applies the request's Mirrors. The given text is the custom file before the edit.
func (e *editor) followAtMirrors(ctx context.Context, oldText []byte) error {
	if e.request.Mirrors == nil {
		return nil
	}
	edited, err := e.currentApp()
	if err != nil {
		return err
	}
	before := edited
	before.Choices = e.request.Choices
	before.Custom, err = e.parser.Parse(e.file, oldText)
	if err != nil {
		return err
	}
	followed, choices := edited.Mirror(ctx, before, e.request.Mirrors)
	e.Choices = choices
	for _, leaf := range followed {
		if !slices.ContainsFunc(e.Set, leaf.Path.HasPrefix) {
			e.Set = append(e.Set, leaf.Path)
			e.Shown = append(e.Shown, leaf.Path)
			e.Clauses.Add("follow", e.name(leaf.Path))
		}
	}
	e.Text, err = overridestate.Rewrite(e.file, e.Text, followed...)
	if err != nil {
		return err
	}
	e.App.Custom, err = e.parser.Parse(e.file, e.Text)
	return err
}
