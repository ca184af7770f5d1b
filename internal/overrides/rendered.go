package overrides

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/engine"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/random"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// renderedApp is an app with the documents that Argo CD applies. An edit does not use it up.
type renderedApp struct {
	*AppValues
	input  helmtemplate.Input
	output random.Side

	// lastValues and lastOutput are those of the last render, which the proof of an edit mostly repeats.
	lastValues map[string]any
	lastOutput []manifest.Text
	masks      map[manifest.ID]map[string]any
}

func (s *AppValues) render(ctx context.Context) (_ *renderedApp, err error) {
	if keys := s.inlineValues(); len(keys) > 0 {
		return nil, fmt.Errorf("helm.%s in its Application wins over the value files; run kubectl apl validate", keys[0])
	}
	input := s.release(s.App).Input
	input.Engine.Parsed = &engine.Parsed{}
	r := &renderedApp{AppValues: s, masks: map[manifest.ID]map[string]any{}}
	r.input, r.output, err = input.TryApplied(ctx)
	return r, err
}

func (r *renderedApp) renderWith(ctx context.Context, supplied map[string]any) (_ []manifest.Text, err error) {
	if r.lastOutput == nil || !values.Equal(supplied, r.lastValues) {
		r.lastValues = supplied
		r.lastOutput, err = r.input.Render(ctx, supplied)
	}
	return r.lastOutput, err
}

// objects returns the objects of the kinds that pass a test. It parses no document that plainly has another kind.
func (r *renderedApp) objects(isWanted func(manifest.ID) bool) (targets []Target) {
	for _, text := range r.output.Texts {
		if kind, isPlain := plainKind(text.Content); isPlain && !isWanted(kind) {
			continue
		}
		objects, _ := manifest.Objects([]manifest.Text{text}) // validate reports a document that is no object.
		for _, o := range objects {
			if isWanted(o.ID) {
				targets = slices.DeleteFunc(targets, func(earlier Target) bool { return earlier.Object.ID == o.ID })
				targets = append(targets, Target{app: r, Object: o, template: text.Source})
			}
		}
	}
	return targets
}

// plainKind reads the kind and the group from the lines of a document. It reports false unless that is one object.
func plainKind(document string) (id manifest.ID, isPlain bool) {
	kinds, versions := strings.Split("\n"+document, "\nkind: "), strings.Split("\n"+document, "\napiVersion: ")
	if len(kinds) != 2 || len(versions) != 2 {
		return id, false
	}
	word := func(rest string) string {
		line, _, _ := strings.Cut(rest, "\n")
		line, _, _ = strings.Cut(line, "#")
		return strings.Trim(line, "\"' \r\t")
	}
	id.Kind = word(kinds[1])
	if group, _, hasGroup := strings.Cut(word(versions[1]), "/"); hasGroup {
		id.Group = group
	}
	return id, id.Kind != "" && word(versions[1]) != "" && !strings.HasSuffix(id.Kind, "List")
}

func (r *renderedApp) markers() (marker.Release, error) {
	effective, err := r.Effective()
	return marker.Release{Supplied: r.input.Values, Effective: effective, Render: r.renderWith, Rendered: r.output.Texts}, err
}

// searcher returns the input of a search for keys.
func (r *renderedApp) searcher() (keysearch.Release, error) {
	release, err := r.markers()
	return keysearch.Release{Release: release, Templates: r.chart.FilesWith, Subcharts: subchartKeys(r.chart, release.Effective), Edited: r.edited}, err
}

// subchartKeys returns the keys of the subcharts, at any depth. Helm gives each of them a map of globals.
func subchartKeys(loaded *chart.Chart, effective map[string]any) (keys []values.Path) {
	if len(loaded.Whole().Parts) == 0 {
		return nil
	}
	var add func(tree map[string]any, at values.Path)
	add = func(tree map[string]any, at values.Path) {
		for _, name := range values.Keys(tree, nil) {
			if inner, _ := tree[name].(map[string]any); inner["global"] != nil && name != "global" {
				keys = append(keys, at.Key(name))
				add(inner, at.Key(name))
			}
		}
	}
	add(effective, nil)
	return keys
}

// edited returns the values that the app would have with some edits. It returns an error if they break the chart's schema, or if
// apl-operator would revert them.
func (r *renderedApp) edited(ctx context.Context, edits []customedit.ItemEdit) (map[string]any, error) {
	request := customedit.Request{Helm: r.request.Helm}
	request.Add(edits...)
	if err := r.addPresent(&request); err != nil {
		return nil, err
	}
	edit, err := request.Apply(ctx, r.App, r.custom)
	if err != nil {
		return nil, err
	}
	for _, f := range r.newlyReverted(r.App, edit.App) {
		if f.Severity == finding.Error {
			return nil, errors.New(f.Message + "; " + f.Next)
		}
	}
	found := r.schemaErrors(ctx, edit.App)
	if len(found) > 0 {
		known := r.schemaErrors(ctx, r.App)
		found = slices.DeleteFunc(found, func(text string) bool { return slices.Contains(known, text) })
	}
	if len(found) > 0 {
		return nil, fmt.Errorf("the chart's schema refuses %s", found[0])
	}
	return edit.App.User(), nil
}

func (r *renderedApp) schemaErrors(ctx context.Context, a inventory.App) (texts []string) {
	for _, f := range r.rules.Chart(ctx, a.Application, r.source, r.chart, a.ID, a.Managed, cmp.Or(a.Custom, &values.Document{})) {
		if f.Severity == finding.Error {
			texts = append(texts, phrase.Join(": ", f.Path, f.Message))
		}
	}
	return texts
}

// masked returns a copy of an object with a mask in place of each secret, and of each random field.
func (r *renderedApp) masked(ctx context.Context, o manifest.Object) (map[string]any, error) {
	if tree := r.masks[o.ID]; tree != nil {
		return tree, nil
	}
	release, err := r.markers()
	if err != nil {
		return nil, err
	}
	found, _ := secretvalues.Find(ctx, r.App, r.releaseForSecrets(), []values.Path{nil})
	fields := release.Fields(ctx, found)
	fields[o.ID] = append(fields[o.ID], manifest.SecretFields(o.Tree)...)
	noise, err := random.Fields(ctx, r.output.Render, r.output.Output)
	if err != nil {
		return nil, err
	}
	for _, d := range noise {
		fields[d.Object] = append(fields[d.Object], d.Path)
	}
	concealed, isMap := fields.Conceal(o.ID, nil, o.Tree).(map[string]any)
	if !isMap {
		return nil, fmt.Errorf("a %s of %s depends on a secret or a random value as a whole; use kubectl apl values", o.ID.Kind, r.App.ID)
	}
	masker := mask.New(r.detector, o.Tree)
	masker.AddTexts(slices.Concat(secretvalues.Texts(found), r.detector.Texts(release.Supplied)))
	r.masks[o.ID], _ = masker.Tree(nil, concealed).(map[string]any)
	return r.masks[o.ID], ctx.Err()
}
