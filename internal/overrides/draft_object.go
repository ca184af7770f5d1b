package overrides

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/engine"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/keysearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// DraftObject returns the draft of a rendered object, with masks for secrets and random fields. The name is a KIND/NAME or
// a pod's, and the namespace can be "".
func DraftObject(ctx context.Context, repo Repo, namespace, name string) (*Draft, error) {
	opened, err := findObject(ctx, repo, namespace, name)
	if err != nil {
		return nil, err
	}
	text, err := opened.text(ctx)
	if err != nil {
		return nil, err
	}
	check := func(ctx context.Context, repo Repo, saved []byte, request EditRequest) (*Edits, error) {
		current, err := findObject(ctx, repo, namespace, name)
		if err != nil {
			return nil, err
		}
		if !values.Equal(current.Object.Tree, opened.Object.Tree) {
			return nil, ErrOutdatedDraft
		}
		wanted, err := current.wantedAs(text, saved)
		if err != nil {
			return nil, err
		}
		return repo.changeObjects(ctx, changeRequest{EditRequest: request, wanted: []wantedObject{wanted}})
	}
	return &Draft{App: opened.app.ID, Object: opened.Name(), Text: text, Check: check}, nil
}

// text returns the object as a user edits it.
func (t Target) text(ctx context.Context) ([]byte, error) {
	if t.isSecret() {
		return nil, fmt.Errorf("%s: %s", t.Name(), ofSecret)
	}
	masked, err := t.app.shown(ctx, t.Object)
	if err != nil {
		return nil, err
	}
	text, err := engine.ToYAML(masked) // As kubectl does, it writes every string of several lines as a block, where YAML can.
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
	if changed := len(want.Fields()); changed > keysearch.MaxFields {
		return wantedObject{}, fmt.Errorf("the text changes %d fields; change at most %d at once", changed, keysearch.MaxFields)
	}
	return wantedObject{Target: t, want: want, replaced: masks.replaced}, nil
}

// parseSavedObject parses a saved text, which must have the object that the editor has shown, and no other.
func parseSavedObject(text []byte, shown map[string]any) (map[string]any, error) {
	saved, err := values.Parse(savedName, text)
	if err != nil {
		return nil, err
	}
	if err := firstWarning(saved); err != nil {
		return nil, err
	}
	if saved.MoreDocuments {
		return nil, errors.New("the text has more than one object; remove the others")
	}
	for _, field := range [][]string{{"apiVersion"}, {"kind"}, {"metadata", "name"}, {"metadata", "namespace"}} {
		if kube.NestedString(shown, field...) != kube.NestedString(saved.Values, field...) {
			return nil, errors.New("apiVersion, kind, name and namespace say which object this is; change them back")
		}
	}
	return withQuotes(saved, shown)
}
