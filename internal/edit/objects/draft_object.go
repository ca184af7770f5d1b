package objects

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// DraftObjects returns the draft of some rendered objects, with masks for secrets and random fields. Each name is a KIND/NAME or
// a pod's, and the namespace can be "". If --app has selected several apps, the draft has each object of the first, and the
// others get the same changes.
func DraftObjects(ctx context.Context, repo appedit.Repo, namespace string, names []string) (*appedit.Draft, error) {
	opened, err := findDrafted(ctx, repo, namespace, names)
	if err != nil {
		return nil, err
	}
	draft := &appedit.Draft{}
	var shown []map[string]any
	var titles, texts []string
	for _, copies := range opened {
		text, err := copies[0].text(ctx)
		if err != nil {
			return nil, err
		}
		parsed, err := values.Parse("", text)
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(shown, func(other map[string]any) bool { return isSameObject(other, parsed.Values) }) {
			return nil, fmt.Errorf("two apps have a %s; edit one at a time, or name both with --app", copies[0].Name())
		}
		shown = append(shown, parsed.Values)
		titles = append(titles, copies[0].Name())
		texts = append(texts, string(text))
		draft.Files = append(draft.Files, copies[0].app.UserFiles()...)
		for _, t := range copies {
			draft.Names = append(draft.Names, t.app.Name)
		}
	}
	draft.Names = group.Once(draft.Names)
	draft.Object = strings.Join(titles, ", ")
	draft.Text = []byte(strings.Join(texts, "---\n"))
	draft.Check = func(ctx context.Context, repo appedit.Repo, saved []byte, request appedit.EditRequest) (*appedit.Edits, error) {
		quiet := repo
		quiet.Deps.Warn = func(string, ...any) {} // The first search has printed the same warnings.
		current, err := findDrafted(ctx, quiet, namespace, names)
		if err != nil {
			return nil, err
		}
		isSame := func(a, b []Target) bool { return len(a) == len(b) && values.Equal(a[0].Object.Tree, b[0].Object.Tree) }
		if !slices.EqualFunc(current, opened, isSame) {
			return nil, appedit.ErrOutdatedDraft
		}
		wanted, err := wantedInDraft(current, shown, saved)
		if err != nil {
			return nil, err
		}
		return changeObjects(ctx, repo, wanted, changeRequest{EditRequest: request, isWhole: true})
	}
	return draft, nil
}

// findDrafted returns the copies of each named object, one for each app that the user means.
func findDrafted(ctx context.Context, repo appedit.Repo, namespace string, names []string) (drafted [][]Target, _ error) {
	f := newFinder(repo, namespace)
	for _, name := range names {
		copies, err := f.objectsToEdit(ctx, name)
		if err != nil {
			return nil, err
		}
		isNamedTwice := func(other []Target) bool {
			return other[0].app == copies[0].app && other[0].Object.ID == copies[0].Object.ID
		}
		if !slices.ContainsFunc(drafted, isNamedTwice) {
			drafted = append(drafted, copies)
		}
	}
	return drafted, nil
}

// wantedInDraft returns the objects of a saved text. shown holds what the editor has shown of each drafted object. One that the
// user has deleted from the text stays as it is.
func wantedInDraft(drafted [][]Target, shown []map[string]any, text []byte) (wanted []wantedObject, _ error) {
	isSaved := map[int]bool{}
	for _, d := range splitDocuments(appedit.SavedName, text) {
		copies, err := withLinesOfFile(d, func(saved *values.Document) ([]wantedObject, error) {
			i := slices.IndexFunc(shown, func(other map[string]any) bool { return isSameObject(other, saved.Values) })
			if i < 0 || isSaved[i] {
				return nil, errOtherObject(len(isSaved) > 0)
			}
			first, err := drafted[i][0].wantedAs(shown[i], saved)
			if err != nil {
				return nil, err
			}
			isSaved[i] = true
			copies := []wantedObject{first}
			for _, other := range drafted[i][1:] {
				copies = append(copies, other.changedLike(first))
			}
			return copies, nil
		})
		if err != nil {
			return nil, err
		}
		wanted = append(wanted, copies...)
	}
	if wanted == nil {
		return nil, errOtherObject(false)
	}
	return wanted, nil
}

// errOtherObject returns the error for a saved object that the editor has not shown, or that the text has twice.
func errOtherObject(followsAnother bool) error {
	if followsAnother {
		return finding.Errorf("the edited text has a new object; remove it, and add it with %s", finding.Command("kubectl apl apply", "-f", "FILE"))
	}
	return errors.New("apiVersion, kind, name and namespace identify the object; change them back")
}

// objectsToEdit is like inEachApp, but returns an error for an object whose source is never edited.
func (f *finder) objectsToEdit(ctx context.Context, name string) ([]Target, error) {
	targets, err := f.inEachApp(ctx, name)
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
	refused := wantedObject{Target: t, refusal: finding.Prose("the edited field has a different value in " + other.app.Name + "; edit this object separately")}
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

// wantedAs returns the target object as the user wants it, from the object that the user was shown and the text that the user
// saved. A mask that the user left in the text stands for the field's real value.
func (t Target) wantedAs(shown map[string]any, saved *values.Document) (wantedObject, error) {
	object, err := withQuotes(saved, shown)
	if err != nil {
		return wantedObject{}, err
	}
	for _, key := range []string{"name", "namespace"} { // These can be spelled in another way, as without a hash.
		field := values.PathOf("metadata", key)
		object = values.Without(object, field)
		if value, isSet := values.Lookup(shown, field); isSet {
			object = values.With(object, field, value)
		}
	}
	masks := &unmasker{}
	after, err := masks.fields(nil, object, shown, t.Object.Tree)
	if err != nil {
		return wantedObject{}, fmt.Errorf("%s: %w", t.Name(), err)
	}
	wanted := t.wantedExactly(after)
	wanted.want.Shown = shown
	wanted.replaced = masks.replaced
	if changed := len(wanted.want.Fields()); changed > keysearch.MaxFields {
		return wantedObject{}, fmt.Errorf("the text changes %d fields of %s; change at most %d at once", changed, t.Name(), keysearch.MaxFields)
	}
	return wanted, nil
}

// isSameObject reports whether two versions of an object have the same apiVersion, kind, name and namespace.
func isSameObject(a, b map[string]any) bool {
	differs := func(field []string) bool {
		return kubefields.NestedString(a, field...) != kubefields.NestedString(b, field...)
	}
	return !slices.ContainsFunc([][]string{{"apiVersion"}, {"kind"}, {"metadata", "name"}, {"metadata", "namespace"}}, differs)
}
