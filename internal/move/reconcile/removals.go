package reconcile

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// withoutRemoved returns the computed values without the keys that the app's committed overrides file lists as removed.
// These are the values for the managed file.
func (d *decision) withoutRemoved(computed *values.Document) (*values.Document, error) {
	text, _, err := d.readCommitted(settings.OverridesFile(d.id))
	if err != nil {
		return nil, err
	}
	choices, _ := overridestate.Parse(d.id, text) // followOverrides holds the app if the file is invalid.
	if len(choices.Removed()) == 0 {
		return computed, nil
	}
	body, err := choices.ManagedBody([]byte(computed.Text()))
	if err != nil {
		return nil, err
	}
	return values.Parse(computed.Name, body)
}

// changeForms keeps each removed key removed when the app's chart changes, and returns the updated choices. A removal
// has two forms: a key with a chart default needs a null in the custom file, and any other key is left out of the
// managed file. If the new chart gains or loses the default for a key, changeForms switches to the other form and plans
// the edit of the custom file.
func (f *follower) changeForms(ctx context.Context, choices overridestate.Choices) (overridestate.Choices, error) {
	nulls := slices.DeleteFunc(values.Leaves(f.app.Custom.Values, nil), func(leaf values.Leaf) bool { return leaf.Value != nil })
	mayLoseDefault := len(nulls) > 0 && f.plannedChange(layout.ApplicationFile(f.id)) >= 0
	mayGainDefault := len(choices.Removed()) > 0 && f.Action != Same
	mayChangeForm := mayLoseDefault || mayGainDefault
	if f.in.Reviewer == nil || !mayChangeForm {
		return choices, nil
	}
	before, after := f.in.Reviewer.AppCharts(ctx, f.id, f.changes)
	if after == nil { // The review reports a missing chart.
		return choices, nil
	}
	file := layout.CustomFile(f.id)
	text := f.customText
	if i := f.plannedChange(file); i >= 0 {
		text = f.changes[i].Data
	}
	userValues := values.Merge(f.managed.Values, f.app.Custom.Values)
	// A left-out key that has gained a chart default now needs a null.
	for _, key := range choices.Removed() {
		isInCustom := !treediff.IsAbsent(values.At(f.app.Custom.Values, key))
		if isInCustom || overridestate.FormFor(key, userValues, after.Effective) != overridestate.ByNull {
			continue
		}
		// If the null cannot be written, the removal stays as it is, and is in conflict.
		if edited, err := overridestate.Rewrite(file, text, values.Leaf{Path: key}); err == nil {
			text = edited
			choices = choices.Restoring(key)
		}
	}
	// A null whose key has lost its chart default is deleted, and the key is left out instead.
	for _, leaf := range nulls {
		doc, err := f.in.Config.Helm.Parse(file, text)
		if err != nil {
			return choices, err
		}
		if !f.losesDefault(leaf.Path, userValues, before, after) {
			continue
		}
		if edited, err := rawvalues.Remove(doc, text, leaf.Path); err == nil {
			text = edited
			choices = choices.Removing(leaf.Path)
		}
	}
	var err error
	f.app.Custom, err = f.in.Config.Helm.Parse(file, text)
	if err != nil {
		return choices, err
	}
	return choices, f.replace(file, f.customText, text)
}

// losesDefault reports whether a chart update makes the user's null at key obsolete. The null deleted a default of the
// old chart. The new chart has no such default, so Helm passes the null on to the templates.
func (f *follower) losesDefault(key values.Path, userValues map[string]any, before, after *chart.Chart) bool {
	// FormFor tells how to remove a key: by a null, or by leaving it out of the managed file.
	neededNull := before != nil && overridestate.FormFor(key, userValues, before.Effective) == overridestate.ByNull
	if !neededNull || overridestate.FormFor(key, userValues, after.Effective) != overridestate.ByOmission {
		return false
	}
	withoutCustom, _ := after.Effective(f.managed.Values) // FormFor has already coalesced these values.
	_, isManaged := values.Lookup(f.managed.Values, key)
	_, hasParent := values.Lookup(withoutCustom, key[:len(key)-1])
	isInKnownMap := hasParent && len(key) > 1
	// If the key is neither managed nor in a known map, the null stays and is reported as a dead key.
	return isManaged || isInKnownMap
}

// planRemovals updates the planned managed file so that it leaves out exactly the keys in choices.Removed(). It does
// nothing if the app already had the same removals.
func (f *follower) planRemovals(choices overridestate.Choices) error {
	if slices.EqualFunc(choices.Removed(), f.app.Choices.Removed(), slices.Equal) {
		return nil
	}
	file := layout.ManagedFile(f.id)
	before, _, err := f.in.Repo.ReadFile(file)
	if err != nil {
		return &readError{file, err}
	}
	if i := f.plannedChange(file); i >= 0 {
		before = f.changes[i].Data
	}
	after, err := choices.ManagedFile(before)
	if err != nil {
		return err
	}
	f.managed, err = values.Parse(file, after)
	if err != nil {
		return err
	}
	return f.replace(file, before, after)
}
