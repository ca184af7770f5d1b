package compare

import (
	"context"
	"errors"
	"slices"
	"text/template"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/render/random"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/artifactapps"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// chart locates and loads the chart of an Application.
func (c *Manifests) chart(ctx context.Context, a *argocd.Application) (*chart.Chart, error) {
	source, err := a.ChartSource()
	if err != nil {
		return nil, err
	}
	located, err := c.Charts.Locate(ctx, live.ChartSource(source))
	if err != nil {
		return nil, err
	}
	return located.LoadFor(c.Helm)
}

// render returns the objects of a chart, and the fields that differ from render to render. The objects can go to a dry
// run on the cluster, so their random functions are not pinned.
func (c *Manifests) render(
	ctx context.Context, loaded *chart.Chart, in chart.Rendering, warn func(finding.Finding),
) (out []manifest.Object, fields []manifest.Difference, err error) {
	in, err = helmtemplate.Input{Chart: loaded, Rendering: in}.Checked(warn)
	if err != nil {
		return nil, nil, err
	}
	render := func(ctx context.Context, functions template.FuncMap) (texts []manifest.Text, err error) {
		in.Engine.Functions = functions
		in.Known, err = loaded.Render(ctx, in)
		for _, d := range in.Known {
			// helm template adds a newline, which a block scalar with |+ keeps.
			texts = append(texts, manifest.Text{Source: d.Source, Content: d.Text + "\n", Namespace: in.Namespace})
		}
		return texts, err
	}
	output, err := random.Real(ctx, render)
	if err != nil {
		return nil, nil, err
	}
	if fields, err = random.Fields(ctx, render, output); err != nil {
		return nil, nil, err
	}
	if out, err = manifest.Objects(output.Texts); err != nil {
		return nil, nil, err
	}
	if len(out) == 0 && !artifactapps.Empty(app.ID{Namespace: in.Namespace, Release: in.Release}, in.Values) {
		return nil, nil, errors.New("the chart renders no resources")
	}
	return out, fields, nil
}

// withNamespace sets an object's namespace as Argo CD does. A missing namespace becomes the app's namespace, and a
// cluster-scoped object gets none.
func (o *objectComparer) withNamespace(object manifest.Object, namespace string) manifest.Object {
	i := slices.IndexFunc(o.Kinds, func(k cluster.Kind) bool { return k.Group == object.ID.Group && k.Kind == object.ID.Kind })
	switch {
	case i < 0:
		return object // the cluster does not serve the kind; that is reported when the live object is read
	case !o.Kinds[i].Namespaced:
		namespace = ""
	case object.ID.Namespace != "":
		return object
	}
	return object.In(namespace)
}
