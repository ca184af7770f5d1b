package objects

import (
	"context"
	"errors"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file gives an app an object that it lacks.

// wantedAsNew returns a saved object that the app of the target lacks.
func (t Target) wantedAsNew(saved *values.Document) (wantedObject, error) {
	after, err := withQuotes(saved, nil)
	if err != nil {
		return wantedObject{}, err
	}
	after = withoutBlankStatus(after, nil)
	if namespace := t.Object.ID.Namespace; namespace != "" { // It can come from -n.
		after = values.With(after, values.PathOf("metadata", "namespace"), namespace)
	}
	t.Object.Tree = map[string]any{}
	w := wantedObject{Target: t, want: t.wantAs(after), isNew: true}
	switch {
	case t.isSecret():
		w.refusal = "a Secret's data does not belong in git; add an object that creates the Secret, such as an ExternalSecret or a SealedSecret"
	case keysearch.HasMask(after):
		w.refusal = finding.Prose("the new object has the mask " + urlmask.Mask + ", which is not a real value; refer to a Secret instead")
	default:
		w.refusal = finding.Prose(w.addedSecret())
	}
	return w, nil
}

// add finds the edits that give the app some new objects, after the edits that the search has found.
func (a *appChange) add(ctx context.Context, wanted []wantedObject, shared *sharedFiles) error {
	allowed, err := a.dropRefused(ctx, wanted)
	if err != nil {
		return err
	}
	for _, w := range allowed {
		var added manifest.Object
		if a.Chart == nil {
			added, err = a.addFile(ctx, w, shared)
		} else {
			added, err = a.addValue(ctx, w)
		}
		if err != nil {
			missed := w.missed(nil, err.Error())
			if entry, needsEntry := errors.AsType[needsEntryError](err); needsEntry {
				missed.Next = a.command("edit", "--path "+finding.ShellQuote(entry.keys[0]))
			}
			a.outcome.Missed = append(a.outcome.Missed, missed)
			continue
		}
		w.want = keysearch.Want{ID: added.ID, Before: map[string]any{}, After: added.Tree}
		a.reached = append(a.reached, w)
	}
	return ctx.Err()
}

// addFile gives a new object a file among the app's own manifests.
func (a *appChange) addFile(ctx context.Context, w wantedObject, shared *sharedFiles) (manifest.Object, error) {
	lines, err := a.Argo.LinesToEdit(ctx, shared.texts, shared.scope)
	if err != nil {
		return manifest.Object{}, err
	}
	for file, text := range a.files.Texts { // The file of an earlier new object is taken.
		if !lines.Exists(file) {
			lines.Files[file] = text
		}
	}
	added, err := lines.Add(ctx, path.Clean(a.Argo.Input.Path), w.want.After)
	if err != nil {
		return manifest.Object{}, errors.New(a.Detector.Mask(err.Error()))
	}
	maps.Copy(shared.texts, added.Edited)
	if a.files.Texts == nil {
		a.files.Texts = map[string][]byte{}
	}
	maps.Copy(a.files.Texts, added.Edited)
	a.files.Clauses.Add("add", w.Name())
	return added.Object, nil
}

// addValue gives a new object to a key of the chart such as extraObjects, if a render proves that.
func (a *appChange) addValue(ctx context.Context, w wantedObject) (manifest.Object, error) {
	before, err := a.renderAfter(ctx, a.edits)
	if err != nil {
		return manifest.Object{}, err
	}
	candidates, err := a.editsThatAdd(w)
	if err != nil {
		return manifest.Object{}, err
	}
	for _, edit := range candidates {
		edits := append(slices.Clip(a.edits), edit)
		after, err := a.renderAfter(ctx, edits)
		if added, isAdded := onlyAdded(before, after, w.want.After); err == nil && isAdded {
			a.edits = edits
			return added, nil
		}
	}
	if keys := a.keysThatMake(ctx, w.want.After); keys != nil {
		return manifest.Object{}, needsEntryError{kind: w.Object.ID.Kind, keys: keys}
	}
	const noKey = "the chart has no key for additional objects, such as extraObjects; "
	if a.Argo != nil && a.Argo.Input.Chart == "" && slices.Contains(a.Argo.Inputs(), path.Clean(a.Argo.Input.Path)) {
		return manifest.Object{}, errors.New(noKey + "add a template to " + path.Join(a.Argo.Input.Path, "templates") + ", which affects all apps that use the chart")
	}
	return manifest.Object{}, errors.New(noKey + "its templates are not in this repository, so deploy the object with another source or app")
}

func (a *appChange) renderAfter(ctx context.Context, edits []valuesedit.ItemEdit) ([]manifest.Text, error) {
	if len(edits) == 0 {
		return a.output.Texts, nil
	}
	trial, err := a.trial(ctx, edits)
	if err != nil {
		return nil, err
	}
	return trial.Render(ctx, trial.Supplied)
}

// editsThatAdd returns the edits that can add an object, for each key that may take further objects. A chart
// takes a list or a map, of objects or of texts.
func (a *appChange) editsThatAdd(w wantedObject) (edits []valuesedit.ItemEdit, _ error) {
	effective, err := a.Effective()
	if err != nil {
		return nil, err
	}
	forms, err := formsOf(w.want.After)
	if err != nil {
		return nil, err
	}
	for _, key := range keysForObjects(effective) {
		edit := valuesedit.ItemEdit{Operation: valuesedit.Append, Path: itempath.Of(key)}
		if _, isMap := values.At(effective, key).(map[string]any); isMap {
			edit = valuesedit.ItemEdit{Operation: valuesedit.Set, Path: itempath.Of(key.Key(strings.ToLower(w.Object.ID.Kind + "-" + w.Object.ID.Name)))}
		}
		for _, value := range forms {
			edit.Value = value
			edits = append(edits, edit)
		}
	}
	return edits, nil
}

// formsOf returns an object as a map and as a text. If it has {{, as an alert does, both follow once more for a chart that runs tpl on them.
func formsOf(object map[string]any) ([]any, error) {
	text, err := values.Marshal(object)
	if err != nil {
		return nil, err
	}
	forms := []any{object, string(text)}
	escaped := strings.ReplaceAll(string(text), "{{", "{{`{{`}}")
	if escaped == string(text) {
		return forms, nil
	}
	parsed, err := values.Parse("", []byte(escaped))
	if err != nil {
		return nil, err
	}
	return append(forms, parsed.Values, escaped), nil
}

// onlyAdded returns the object that a render has more than an earlier one. It reports false unless that is the only difference, and
// the object has all wanted fields.
func onlyAdded(before, after []manifest.Text, wanted map[string]any) (manifest.Object, bool) {
	differences, err := manifest.Compare(before, after)
	if err != nil || len(differences) != 1 || differences[0].Change != manifest.Added {
		return manifest.Object{}, false
	}
	id := differences[0].Object
	want := keysearch.Want{ID: id, Before: map[string]any{}, After: wanted}
	return manifest.Object{ID: id, Tree: wanted}, want.Lacks(after) == nil
}
