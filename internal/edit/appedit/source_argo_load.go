package appedit

import (
	"cmp"
	"context"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Load implements Source.
func (argoSource) Load(_ context.Context, r Repo, ref Ref) (App, error) {
	return r.loadArgoApp(ref.argo)
}

// loadArgoApp returns an app with its chart and layers. An app of another tool has neither, and neither has one with an error.
func (r Repo) loadArgoApp(source *argoapps.App) (App, error) {
	settings, err := r.Tree.Config()
	if err != nil {
		return App{}, err
	}
	settings.Helm = r.Helm
	// The preview of an edit finds the CRDs and projects of such a repository.
	rules := NewRules(settings, r.Schemas, &cause.Repo{Cluster: r.Cluster})
	a, err := App{Cluster: r.Cluster, Rules: rules}.LoadedFrom(source)
	if err != nil {
		return App{Name: source.Name, Argo: source}, fmt.Errorf("%s: %w", source.Name, err)
	}
	return a, nil
}

// LoadedFrom returns the app of a source, with the rules and the cluster of this one.
func (a App) LoadedFrom(source *argoapps.App) (App, error) {
	a = App{Name: source.Name, Cluster: a.Cluster, Rules: a.Rules, Argo: source}
	if err := source.Err(); err != nil || !source.IsChart() {
		return a, err
	}
	stack, err := source.Load()
	if err != nil {
		return a, err
	}
	a.Application, err = stack.Application()
	if err != nil {
		return a, err
	}
	a.Source, err = a.Application.ChartSource()
	return a.WithStack(stack), err
}

// KustomizedCharts returns the entries of helmCharts that load, for an app without a chart of its own.
func (a App) KustomizedCharts() (charts []App) {
	for _, entry := range a.Argo.Kustomized {
		if loaded, err := a.LoadedFrom(entry); err == nil {
			charts = append(charts, loaded)
		}
	}
	return charts
}

// WithStack returns the app with the chart and the layers of a stack.
func (a App) WithStack(stack *argoapps.Stack) App {
	a.stack = stack
	a.ID = stack.App.ID()
	if stack.Release != nil {
		a.Chart = stack.Release.Chart
		a.parsedByHelm = stack.Release.Layers
	}
	a.Layers = nil
	for _, l := range stack.LayersByFile() {
		parsed := render.Layer{Document: &values.Document{Name: l.File, Values: l.Values}, Field: l.Field}
		layer := Layer{Layer: parsed, File: l.File, Text: l.Text(), Position: l.Position, IsOpaque: !l.Place.IsPlainText()}
		if l.IsDefaults() {
			a.Defaults = layer
		} else {
			a.Layers = append(a.Layers, layer)
		}
	}
	place, _ := a.Argo.PlaceForNewKey()
	a.EditFile = cmp.Or(place.File, a.last().File)
	return a
}

// WithFiles returns the app with the chart that it would have if some files had other texts. An app without a stack stays as it is.
func (a App) WithFiles(ctx context.Context, texts map[string][]byte) (App, error) {
	if a.stack == nil {
		return a, nil
	}
	stack, err := a.stack.WithFiles(ctx, texts)
	if err != nil {
		return App{}, err
	}
	return a.WithStack(stack), nil
}

// withLinesOfParent returns the app with the file and the line of each value that its parent chart passes on.
func (a App) withLinesOfParent(ctx context.Context) App {
	if a.stack == nil {
		return a
	}
	return a.WithStack(a.stack.WithLinesOfParent(ctx))
}

// WithAllDefaultsAsLayer is withDefaultsAsLayer for all Defaults. It loads the chart again, and Helm treats a null or an import
// otherwise then. So it only serves to find the key behind a known problem.
func (a App) WithAllDefaultsAsLayer(ctx context.Context) App {
	if a.Defaults.Document == nil || len(a.Defaults.Values) == 0 {
		return a
	}
	bare, err := a.stack.WithFiles(ctx, map[string][]byte{a.Defaults.File: []byte("{}\n")})
	if err != nil {
		return a
	}
	return a.withDefaultsAsLayer(bare.Release.Chart, a.Defaults.Values)
}
