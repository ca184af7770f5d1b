package overrides

import (
	"context"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
)

// wantedObject is an object as a user wants it.
type wantedObject struct {
	Target
	want keysearch.Want
	// refusal says why the object cannot be wanted that way, or is "".
	refusal string
	// replaced is a masked field to which the saved text gives another value, or nil.
	replaced merge.Path
}

const ofSecret = "a Secret's data does not belong in git; give the chart the name of an existing Secret, with kubectl apl values"

// wantAs returns the search's input for the object as it should be.
func (t Target) wantAs(after map[string]any) keysearch.Want {
	return keysearch.Want{ID: t.Object.ID, Before: t.Object.Tree, After: after, Template: t.template}
}

// isSecret reports whether the object is a Secret, which no command shows or changes.
func (t Target) isSecret() bool { return t.Object.ID.Kind == "Secret" && t.Object.ID.Group == "" }

// maskedField returns the path of a masked field that the user wants to replace, or nil. Secrets and random values are masked.
func (w wantedObject) maskedField(ctx context.Context) (merge.Path, error) {
	editorShowedMasks := w.want.Shown != nil
	if editorShowedMasks { // The field was already recorded when the saved text was unmasked.
		return w.replaced, nil
	}
	for _, field := range w.want.Fields() {
		isNew := merge.IsAbsent(field.Before)
		// A masked value may be removed, but not by index: an index could point to another item.
		isRemovedByName := merge.IsAbsent(field.After) && !field.Path[len(field.Path)-1].IsIndex
		if isNew || isRemovedByName || mask.Ordinary(fmt.Sprint(field.Before)) {
			continue
		}
		masked, err := w.app.masked(ctx, w.Object)
		if err != nil {
			return nil, err
		}
		shown := phrase.JSON(merge.At(masked, field.Path))
		actual := phrase.JSON(merge.At(w.Object.Tree, field.Path))
		if shown != actual {
			return field.Path, nil
		}
	}
	return nil, nil
}
