package overrides

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/engine"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Wanted is an object as a user wants it.
type Wanted struct {
	Target
	want keysearch.Want
	// refusal says why the object cannot be wanted that way, or is "".
	refusal string
	// replaced is a masked field to which the saved text gives another value, or nil.
	replaced merge.Path
}

const ofSecret = "a Secret's data does not belong in git; give the chart the name of an existing Secret, with kubectl apl values"

// IsSecret reports whether the object is a Secret, which no command shows or changes.
func (t Target) IsSecret() bool { return t.Object.ID.Kind == "Secret" && t.Object.ID.Group == "" }

// Draft returns the object as a user edits it, with masks for secrets and random fields.
func (t Target) Draft(ctx context.Context) ([]byte, error) {
	if t.IsSecret() {
		return nil, fmt.Errorf("%s: %s", t.Name(), ofSecret)
	}
	masked, err := t.app.shown(ctx, t.Object)
	if err != nil {
		return nil, err
	}
	text, err := engine.ToYAML(masked) // As kubectl does, it writes every string of several lines as a block, where YAML can.
	return []byte(text + "\n"), err
}

// WantedAs returns what the edited text of a Draft makes of the object.
func (t Target) WantedAs(draft, text []byte) (Wanted, error) {
	doc, err := values.Parse("the text", text)
	switch {
	case err != nil:
		return Wanted{}, err
	case len(doc.Warnings) > 0: // Such as a key that stands twice, of which one would be lost.
		return Wanted{}, fmt.Errorf("the text:%d: %s", doc.Warnings[0].Line, doc.Warnings[0].Message)
	case doc.MoreDocuments:
		return Wanted{}, errors.New("the text has more than one object; remove the others")
	}
	before, err := values.Parse("", draft)
	if err != nil {
		return Wanted{}, err
	}
	for _, field := range [][]string{{"apiVersion"}, {"kind"}, {"metadata", "name"}, {"metadata", "namespace"}} {
		if kube.NestedString(before.Values, field...) != kube.NestedString(doc.Values, field...) {
			return Wanted{}, errors.New("apiVersion, kind, name and namespace say which object this is; change them back")
		}
	}
	masks := &unmasker{}
	after, err := masks.fields(nil, doc.Values, before.Values, t.Object.Tree)
	if err != nil {
		return Wanted{}, err
	}
	want := keysearch.Want{ID: t.Object.ID, Before: t.Object.Tree, After: after, Shown: before.Values}
	if changed := len(want.Fields()); changed > keysearch.MaxFields {
		return Wanted{}, fmt.Errorf("the text changes %d fields; change at most %d at once", changed, keysearch.MaxFields)
	}
	return Wanted{Target: t, want: want, replaced: masks.replaced}, nil
}

// maskedField returns a field whose secret or random value would be replaced, or nil. Such a value may only be removed, if it has a name.
func (w Wanted) maskedField(ctx context.Context) (merge.Path, error) {
	if w.want.Shown != nil { // The editor has shown the masks.
		return w.replaced, nil
	}
	for _, field := range w.want.Fields() {
		isOrdinary := mask.Ordinary(fmt.Sprint(field.Before))
		goesByName := merge.IsAbsent(field.After) && !field.Path[len(field.Path)-1].IsIndex
		if merge.IsAbsent(field.Before) || goesByName || isOrdinary {
			continue
		}
		masked, err := w.app.masked(ctx, w.Object)
		if err != nil {
			return nil, err
		}
		if phrase.JSON(merge.At(masked, field.Path)) != phrase.JSON(merge.At(w.Object.Tree, field.Path)) {
			return field.Path, nil
		}
	}
	return nil, nil
}

func (s *AppValues) shownPath(path merge.Path) string {
	return s.hidden.Hide(itempath.String(itempath.Mask(path, s.detector.MaskPath)))
}

// PlatformSettings says which of the platform's own settings do what a subcommand of set does to some objects.
func PlatformSettings(subcommand workload.Subcommand, wanted []Wanted) (settings []string) {
	if subcommand.Setting != "" {
		settings = append(settings, subcommand.Setting+" in "+layout.SettingsFile+", for all apps")
	}
	for _, w := range wanted {
		for _, file := range rawvalues.Files(w.App()) {
			text, _ := w.app.request.Tree.Read(file) // Most of these files do not exist.
			object, _ := values.DecodeObject(file, text)
			for _, key := range subcommand.AppSettings {
				setting := key + " in " + file
				if kube.NestedMap(object, "spec")[key] != nil && !slices.Contains(settings, setting) {
					settings = append(settings, setting)
				}
			}
		}
	}
	return settings
}
