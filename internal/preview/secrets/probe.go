package secrets

import (
	"context"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// probe is the search for secrets in one source of an app, on one side.
type probe struct {
	in *graph.Input
	// of is the app, and other is the same app on the other side, or nil.
	of, other *graph.Node

	// Release has no Rendered unless the source is a chart that renders.
	marker.Release
	loaded    *render.Release
	parsed    helmengine.Parsed // It serves the renders of one search.
	coalesced bool
	failed    bool
	// data holds the entries of the source's Secrets.
	data []string
	// changed holds the paths of the values that the change edits, and inManifests those that added objects can show.
	changed, inManifests []values.Path
	// exposed holds the values that change or that the report shows, and secrets those that are or may be in a Secret.
	exposed, secrets []marker.Value
}

// newProbes returns a probe for each input of a node, which may be nil.
func newProbes(n, other *graph.Node) (probes []*probe) {
	for _, in := range n.AllInputs() {
		probes = append(probes, &probe{in: in, of: n, other: other})
	}
	return probes
}

// open renders the source, unless that has been done, and reads its Secrets.
func (p *probe) open(ctx context.Context) {
	texts, err := p.in.ObjectsReusing(ctx, nil, &p.parsed)
	p.loaded, _ = p.in.Release() // The render has the same error.
	if p.loaded != nil {
		p.Supplied = p.loaded.Values
		p.Effective = values.Plain(p.Supplied)
	}
	if err != nil {
		p.failed = true
		for _, file := range filesOf(p.of.Side, p.in) {
			p.data = append(p.data, secretsIn(file)...)
		}
		for _, entry := range p.in.SecretData {
			p.data = append(p.data, entry.Value)
		}
		return
	}
	p.data = marker.Data(texts)
	if p.loaded != nil {
		p.Rendered = texts
		p.Render = p.renderWith
	}
}

func (p *probe) renderWith(ctx context.Context, supplied object) ([]manifest.Text, error) {
	release := *p.loaded
	release.Engine.Parsed = &p.parsed
	release.Known = helmtemplate.AsKnown(p.Rendered)
	return p.in.RenderChart(ctx, &release, supplied)
}

// coalesce adds the defaults of the chart and its subcharts to the effective values. That is slow, and matters only for
// a chart with a Secret.
func (p *probe) coalesce() {
	if p.coalesced || p.loaded == nil {
		return
	}
	p.coalesced = true
	if effective, err := p.loaded.Chart.Effective(p.Supplied); err == nil { // After an error, the render has failed too.
		p.Effective = effective
	}
}

// search sets the exposed values and the secrets. The counterpart is the same chart on the other side, or nil.
func (p *probe) search(ctx context.Context, counterpart *probe, shown *marker.Shown, onlyGenerated bool) {
	defer p.parsed.Clear()
	if len(p.data) > 0 {
		p.coalesce()
	}
	p.exposed = p.Exposed(slices.Concat(p.changed, p.inManifests), shown)
	if onlyGenerated {
		p.exposed = slices.DeleteFunc(p.exposed, func(v marker.Value) bool { return len(mask.Tokens(v.Text())) == 0 })
	}
	switch {
	case p.failed:
		p.secrets = p.unknown()
	case p.Rendered == nil, len(p.data) == 0:
	case counterpart == nil:
		p.secrets = p.Secrets(ctx, p.exposed)
	default:
		p.secrets = p.Secrets(ctx, p.Uncleared(counterpart.Release, p.changed, p.exposed))
	}
	p.secrets = append(p.secrets, p.behindAPIs(ctx)...)
}

// behindAPIs returns the changed values that look generated, and that reach a Secret if the cluster serves all APIs which the
// chart asks for. It returns none if the cluster's APIs are known.
func (p *probe) behindAPIs(ctx context.Context) []marker.Value {
	if p.Rendered == nil || (len(p.loaded.APIVersions) > 0 && !p.loaded.AssumesAPIs) {
		return nil
	}
	changes := marker.ChangesAt(p.changed)
	candidates := slices.DeleteFunc(slices.Clone(p.exposed), func(v marker.Value) bool { return !changes.Touch(v) || len(mask.Tokens(v.Text())) == 0 })
	if len(candidates) == 0 || len(p.loaded.Chart.APIVersions()) == 0 {
		return nil
	}
	release := *p.loaded
	release.APIVersions = release.Chart.APIVersions()
	release.Engine.Parsed = &p.parsed
	withAPIs := p.Release
	withAPIs.Render = func(ctx context.Context, supplied object) ([]manifest.Text, error) {
		return p.in.RenderChart(ctx, &release, supplied)
	}
	var err error
	withAPIs.Rendered, err = withAPIs.Render(ctx, p.Supplied)
	if err != nil || slices.Equal(marker.Data(withAPIs.Rendered), p.data) {
		return nil
	}
	return withAPIs.Secrets(ctx, candidates)
}

// unknown returns the values to take for secrets in a source that does not render: those with a token, and those that
// the change edits, unless they are ordinary. Taking all would mask each common word in the other apps.
func (p *probe) unknown() []marker.Value {
	kept := map[string]bool{}
	for _, other := range newProbes(p.other, nil) {
		for _, v := range other.written() {
			kept[v.Text()] = true
		}
	}
	return slices.DeleteFunc(p.written(), func(v marker.Value) bool {
		edited := p.other != nil && !kept[v.Text()] && !mask.Ordinary(v.Text())
		return !edited && secretvalues.IsPublic(v)
	})
}

// written returns the values that this repo and the Application give to the charts of a source. It does not need the charts.
func (p *probe) written() (out []marker.Value) {
	for _, file := range p.writtenFiles() {
		if doc, err := p.of.Side.Loader.Helm.Parse(file.Name, file.Text); err == nil { // No app can show a file that does not parse.
			out = append(out, marker.Values(values.Plain(doc.Values))...)
		}
	}
	for _, chart := range p.in.Charts {
		out = append(out, marker.Values(values.Plain(chart.ValuesInline))...)
	}
	options := p.in.Helm()
	tree, _ := options[render.FieldValuesObject].(object)
	out = append(out, marker.Values(values.Plain(tree))...)
	parameters, _ := options[render.FieldParameters].([]any)
	for _, item := range parameters {
		parameter, _ := item.(object)
		out = append(out, marker.Values(object{render.FieldParameters: parameter["value"]})...)
	}
	return out
}

// writtenFiles returns helm.values, the value files, and the defaults of the charts that are in this repo.
func (p *probe) writtenFiles() []render.File {
	inline, _ := p.in.Helm()[render.FieldValues].(string)
	files := append([]render.File{{Text: []byte(inline)}}, p.in.ValueFiles...)
	inThisRepo := p.of.Side.Own(p.in.RepoURL, p.in.TargetRevision)
	if loaded, _ := p.in.Release(); loaded != nil && inThisRepo {
		files = append(files, loaded.Defaults)
	}
	for _, chart := range p.in.Charts {
		if chart.Kustomization == "" {
			continue
		}
		for _, slot := range chart.Slots {
			files = append(files, slot.File)
		}
		if inThisRepo && chart.Folder != "" {
			files = append(files, filesBelow(p.of.Side, path.Join(chart.Folder, render.DefaultsFile))...)
		}
	}
	return files
}

// secretsIn returns the entries of the Secrets in a file that is a manifest without rendering.
func secretsIn(file render.File) []string {
	return marker.Data([]manifest.Text{{Source: file.Name, Content: string(render.WithoutCRDs(file.Text))}})
}
