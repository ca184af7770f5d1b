package valuesedit

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// releaseChosenImages ends the following of each image at a mirror that the edit has replaced with one of the user's.
func (e *editor) releaseChosenImages() {
	for _, key := range e.Set {
		override := values.At(e.App.Custom.Values, key)
		isRestored := slices.ContainsFunc(e.request.Restore, func(r overridestate.Restored) bool { return slices.Equal(r.Key, key) })
		if e.Choices.HasMirrors(key) && !overridestate.IsMergeable(override) && !isRestored {
			e.Choices = e.Choices.Following(key, e.followedValue(key, override), override)
		}
	}
}

// followedValue returns the value that an override follows: the managed one, or the chart's default for an image at a mirror
// that the platform does not set.
func (e *editor) followedValue(key values.Path, override any) any {
	if e.isManaged(key) || overridestate.IsMergeable(override) {
		return values.At(e.managed.Values, key)
	}
	return e.chartDefault(key)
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
	followed, choices := edited.Mirror(ctx, before, e.request.Mirrors, e.chartDefault)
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
