package overrides

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/assess/blame"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/engine"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file reads the apps of an Argo CD repository that is no values repo.

// loadArgoApp returns an app with its chart and layers. An app of another tool has no chart, and one empty layer.
func (r Repo) loadArgoApp(source *argoapps.App) (App, error) {
	settings, err := r.Tree.Config()
	if err != nil {
		return App{}, err
	}
	settings.Helm = r.Helm
	// The preview of an edit finds the CRDs and projects of such a repository.
	rules := NewRules(settings, r.Schemas, &blame.Repo{Cluster: r.Cluster})
	a := App{Name: source.Name, Layers: []Layer{{}}, Cluster: r.Cluster, Rules: rules, argo: source}
	if err := source.Err(); err != nil {
		return App{}, fmt.Errorf("%s: %w", a.Name, err)
	}
	a.Source = source.Input.Source.Source
	if !source.IsChart() {
		return a, nil
	}
	stack, err := source.Load()
	if err != nil {
		return App{}, fmt.Errorf("%s: %w", a.Name, err)
	}
	return a.withStack(stack), nil
}

// withStack returns the app with the chart and the user-supplied layers of a stack. Its editable layer is the one that takes a
// new key, or else the last.
func (a App) withStack(stack *argoapps.Stack) App {
	a.stack = stack
	a.Application = stack.Application
	a.Chart = stack.Release.Chart
	a.ID = app.ID{Namespace: stack.Release.Namespace, Release: stack.Release.Release}
	a.Layers = nil
	for _, layer := range stack.Layers {
		if !layer.IsDefaults() {
			parsed := &values.Document{Name: layer.File, Values: layer.Values}
			a.Layers = append(a.Layers, Layer{Layer: render.Layer{Document: parsed, Field: layer.Field}, File: layer.File})
		}
	}
	place, _ := a.argo.PlaceForNewKey()
	a.Editable = slices.IndexFunc(a.Layers, func(l Layer) bool { return l.File == place.File && l.Field == place.Field })
	if a.Editable < 0 {
		a.Editable = len(a.Layers) - 1
	}
	return a
}

// mergedFile is the name of the one layer of a merged app.
const mergedFile = "the values"

// merged returns an app whose only layer has all user-supplied values of a stack, so that an edit of that layer can change
// or remove any of them. An app of a values repo is returned as it is, because its custom file takes every edit.
func (a App) merged() (App, error) {
	if a.stack == nil {
		return a, nil
	}
	text := []byte{} // An empty map would be written as {}, and all that is added to it on the same line.
	if supplied := a.Supplied(); len(supplied) > 0 {
		var err error
		text, err = values.Marshal(supplied)
		if err != nil {
			return App{}, err
		}
	}
	parsed, err := values.Parse(mergedFile, text)
	a.Layers = []Layer{{Layer: render.Layer{Document: parsed}, File: mergedFile, Text: text}}
	a.Editable = 0
	return a, err
}

// userLayers returns the layers of a stack for package origin, or nil for an app of a values repo.
func (a App) userLayers() (layers []origin.Source) {
	if a.stack == nil {
		return nil
	}
	for _, layer := range a.stack.Layers {
		if !layer.IsDefaults() {
			layers = append(layers, origin.Source(layer.Layer))
		}
	}
	return layers
}

// searchedForSecrets returns the values in which a report looks for secrets. They include the values.yaml of a chart in this
// repo, because that is where the users of a wrapper chart keep their own values.
func (a App) searchedForSecrets() inventory.App {
	if a.stack == nil {
		return a.split()
	}
	pair := inventory.App{ID: a.ID, Application: a.Application, Custom: &values.Document{Values: a.Supplied()}}
	if lowest := a.stack.Layers[0]; lowest.IsDefaults() {
		pair.Managed = &values.Document{Values: lowest.Values}
	}
	return pair
}

// overriddenSecrets returns the secrets that a layer of a stack has, and that the merged values may lack. No render shows
// whether an overridden value is secret, so each one that looks generated counts.
func (a App) overriddenSecrets() (texts secret.Texts) {
	if a.stack == nil {
		return nil
	}
	for _, layer := range a.userLayers() {
		isApplied := func(v marker.Value) bool { return !tree.Differs(layer.Values, a.stack.Release.Values, v.Path) }
		overridden := slices.DeleteFunc(secretvalues.Suspects(layer.Values), isApplied)
		texts = slices.Concat(texts, a.Detector.Texts(layer.Values), secretvalues.Texts(overridden))
	}
	return texts
}

// locateKeys gives each key of a report the file and the line of the layer that decides it.
func locateKeys(keys []origin.Key, stack *argoapps.Stack) {
	for i, key := range keys {
		keys[i].File, keys[i].Line = stack.Locate(key.At)
	}
}

// renderWithoutChart returns the objects of an app that Kustomize, Jsonnet or plain manifests yield.
func (r Repo) renderWithoutChart(ctx context.Context, a App) (*renderedApp, error) {
	rendered := &renderedApp{App: a, repo: r}
	rendered.input.Namespace = a.argo.Namespace()
	rendered.input.Engine.Parsed = &engine.Parsed{}
	var err error
	rendered.output.Texts, err = a.argo.Objects(ctx)
	return rendered, err
}

// inKustomizedChart returns the target as a chart of its kustomization renders it, so that a search can find its keys. It
// returns any other target as it is.
func (t Target) inKustomizedChart(ctx context.Context) Target {
	owner := t.app
	if owner.Chart != nil {
		return t
	}
	if owner.kustomized == nil {
		owner.kustomized = []*renderedApp{}
		for _, stack := range owner.argo.KustomizedCharts() {
			if rendered, err := owner.repo.render(ctx, owner.withStack(stack)); err == nil { // The kustomization has rendered it before.
				owner.kustomized = append(owner.kustomized, rendered)
			}
		}
	}
	for _, chart := range owner.kustomized {
		for _, same := range chart.objects(func(id manifest.ID) bool { return id.Kind == t.Object.ID.Kind }) {
			if same.Object.ID.Name == t.Object.ID.Name {
				t.app, t.Object, t.template = chart, same.Object, same.template
				return t
			}
		}
	}
	return t
}
