package overrides

import (
	"context"
	"errors"
	"fmt"
	"maps"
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
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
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

// WantedBy returns what a subcommand of set makes of some targets. It passes over a workload that lacks the field or the
// container, if only its app was named.
func WantedBy(change workload.Change, targets []Target) (wanted []Wanted, err error) {
	lacking := errors.New("there is no workload to change; name a custom resource as KIND/NAME, or check -n")
	for _, t := range targets {
		if t.IsSecret() {
			wanted = append(wanted, Wanted{Target: t, refusal: ofSecret})
			continue
		}
		after, err := change.Wanted(t.Object)
		if err != nil {
			lacking = fmt.Errorf("%s: %w", t.Name(), err)
			if !t.isOfApp {
				return nil, lacking
			}
			continue
		}
		w := Wanted{Target: t, want: keysearch.Want{ID: t.Object.ID, Before: t.Object.Tree, After: after}}
		if name := secretAmong(t.app.detector, change.Literals); name != "" {
			w.refusal = name + " seems to be a secret, which git would hold in plaintext; put it into a Secret, and use --from-secret " + name + "=SECRET/KEY"
		}
		wanted = append(wanted, w)
	}
	if wanted == nil {
		return nil, lacking
	}
	return wanted, nil
}

// secretAmong returns the name of a variable whose value the scan takes for a secret, or "".
func secretAmong(detector *secret.Detector, variables map[string]string) string {
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		hits := detector.Scan(map[string]any{"env": []any{map[string]any{"name": name, "value": variables[name]}}})
		if slices.ContainsFunc(hits, func(hit secret.Hit) bool { return hit.Finding().Severity == finding.Error }) {
			return detector.MaskPath(values.Path{}.Key(name))[0].Key
		}
	}
	return ""
}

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
