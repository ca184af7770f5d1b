package objects

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// DraftObject returns the draft of a rendered object, with masks for secrets and random fields. The name is a KIND/NAME or
// a pod's, and the namespace can be "". If --app has selected several apps, the draft has the object of the first, and the
// others get the same changes.
func DraftObject(ctx context.Context, repo appedit.Repo, namespace, name string) (*appedit.Draft, error) {
	opened, err := findObjectsToEdit(ctx, repo, namespace, name)
	if err != nil {
		return nil, err
	}
	text, err := opened[0].text(ctx)
	if err != nil {
		return nil, err
	}
	check := func(ctx context.Context, repo appedit.Repo, saved []byte, request appedit.EditRequest) (*appedit.Edits, error) {
		quiet := repo
		quiet.Deps.Warn = func(string, ...any) {} // The first search has printed the same warnings.
		current, err := findObjectsToEdit(ctx, quiet, namespace, name)
		if err != nil {
			return nil, err
		}
		if len(current) != len(opened) || !values.Equal(current[0].Object.Tree, opened[0].Object.Tree) {
			return nil, appedit.ErrOutdatedDraft
		}
		first, err := current[0].wantedAs(text, saved)
		if err != nil {
			return nil, err
		}
		wanted := []wantedObject{first}
		for _, other := range current[1:] {
			wanted = append(wanted, other.changedLike(first))
		}
		return changeObjects(ctx, repo, wanted, changeRequest{EditRequest: request})
	}
	draft := &appedit.Draft{Files: opened[0].app.UserFiles(), Object: opened[0].Name(), Text: text, Check: check}
	for _, t := range opened {
		draft.Names = append(draft.Names, t.app.Name)
	}
	return draft, nil
}

// findObjectsToEdit is like findObjects, but returns an error for an object whose source is never edited.
func findObjectsToEdit(ctx context.Context, repo appedit.Repo, namespace, name string) ([]Target, error) {
	targets, err := findObjects(ctx, repo, namespace, name)
	if err != nil {
		return nil, err
	}
	for _, t := range targets {
		if t.app.Chart == nil && t.app.Argo.WhyNoFiles() != "" {
			return nil, fmt.Errorf("%s: %s", t.Name(), t.app.Argo.WhyNoFiles())
		}
	}
	return targets, nil
}

// changedLike returns the target with the changes that a user wants of the same object in another app.
func (t Target) changedLike(other wantedObject) wantedObject {
	refused := wantedObject{Target: t, refusal: finding.Prose("it differs from that of " + other.app.Name + " where the text changes it; edit it by itself")}
	if other.replaced != nil {
		return wantedObject{Target: t, want: t.wantAs(t.Object.Tree)} // The edit of the other object is refused.
	}
	after := t.Object.Tree
	for _, change := range other.want.Fields() {
		edit, fits := t.editLike(other, change, after)
		if !fits {
			return refused
		}
		if edit.Operation == "" {
			continue
		}
		var err error
		after, err = edit.Apply(after)
		if err != nil {
			return refused
		}
	}
	want := t.wantAs(after)
	want.IsExact = other.want.IsExact
	return wantedObject{Target: t, want: want}
}

// editLike returns the edit that repeats one change of another object in the target, which the earlier changes have turned into
// edited. It reports false if a list differs too much between the two objects to tell which order is meant.
func (t Target) editLike(other wantedObject, change treediff.Change, edited map[string]any) (edit valuesedit.ItemEdit, fits bool) {
	if change.IsOfWholeList() && !t.agreesAt(other.Target, change.Path) {
		return edit, false
	}
	edit, fits = valuesedit.EditFor(t.Object.Tree, other.Object.Tree, change)
	if edit.Operation != valuesedit.Append {
		return edit, fits
	}
	own, _ := treediff.At(edited, edit.Path).([]any)
	others, _ := treediff.At(other.Object.Tree, edit.Path).([]any)
	items, isLast := valuesedit.WithItem(own, change, other.want.After)
	_, isLastInOther := valuesedit.WithItem(others, change, other.want.After)
	if isLast {
		return edit, isLastInOther
	}
	return valuesedit.ItemEdit{Operation: valuesedit.Set, Path: edit.Path, Value: items}, true
}

// text returns the object as a user edits it.
func (t Target) text(ctx context.Context) ([]byte, error) {
	if t.isSecret() {
		return nil, finding.Errorf("%s: %s", t.Name(), ofSecret())
	}
	masked, err := t.app.shown(ctx, t.Object)
	if err != nil {
		return nil, err
	}
	text, err := helmengine.ToYAML(masked) // As kubectl does, it writes every string of several lines as a block, where YAML can.
	return []byte(text + "\n"), err
}

// wantedAs returns the target object as the user wants it, from the text that the editor showed and the text that the user
// saved. A mask that the user left in the text stands for the field's real value.
func (t Target) wantedAs(shownText, savedText []byte) (wantedObject, error) {
	shown, err := values.Parse("", shownText)
	if err != nil {
		return wantedObject{}, err
	}
	saved, err := parseSavedObject(savedText, shown.Values)
	if err != nil {
		return wantedObject{}, err
	}
	masks := &unmasker{}
	after, err := masks.fields(nil, saved, shown.Values, t.Object.Tree)
	if err != nil {
		return wantedObject{}, err
	}
	want := t.wantAs(after)
	want.Shown = shown.Values
	want.IsExact = true
	if changed := len(want.Fields()); changed > keysearch.MaxFields {
		return wantedObject{}, fmt.Errorf("the text changes %d fields; change at most %d at once", changed, keysearch.MaxFields)
	}
	return wantedObject{Target: t, want: want, replaced: masks.replaced}, nil
}

// parseSavedObject parses a saved text, which must have the object that the editor has shown, and no other.
func parseSavedObject(text []byte, shown map[string]any) (map[string]any, error) {
	saved, err := appedit.ParseSaved(values.Parse, text)
	if err != nil {
		return nil, err
	}
	if saved.MoreDocuments {
		return nil, errors.New("the text has more than one object; remove the others")
	}
	if !isSameObject(shown, saved.Values) {
		return nil, errors.New("apiVersion, kind, name and namespace say which object this is; change them back")
	}
	return withQuotes(saved, shown)
}

// isSameObject reports whether two versions of an object have the same apiVersion, kind, name and namespace.
func isSameObject(a, b map[string]any) bool {
	differs := func(field []string) bool {
		return kubefields.NestedString(a, field...) != kubefields.NestedString(b, field...)
	}
	return !slices.ContainsFunc([][]string{{"apiVersion"}, {"kind"}, {"metadata", "name"}, {"metadata", "namespace"}}, differs)
}
