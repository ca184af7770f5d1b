package render

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/types"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
)

// inflatedChart is an entry of helmCharts, with the files that it reads.
type inflatedChart struct {
	types.HelmChart
	source    *loading
	choice    *helmChoice
	files     Chart
	rendering chart.Rendering
	// inherited is the namespace of the kustomizations around the entry, or "".
	inherited string
	// valueFiles starts with valuesFile, or with the chart's own values if that is not set.
	valueFiles []File
	// kustomization is the file that has the entry.
	kustomization string
	// folder and copy are as in a ChartInput.
	folder, copy string
}

// followCharts replaces the charts of a kustomization with a first component that has their output. So their objects
// appear when Kustomize would add them: after those of the other generators.
func (w *kustomizeWalk) followCharts(ctx context.Context, k *kustomization) {
	var charts []kustomize.Chart
	globals := cmp.Or(k.HelmGlobals, &types.HelmGlobals{})
	for _, entry := range k.HelmCharts {
		charts = append(charts, kustomize.Chart{HelmGlobals: *globals, HelmChart: entry})
	}
	inField := len(charts)
	charts = append(charts, k.charts...)
	k.HelmCharts = nil
	k.charts = nil
	if len(charts) == 0 {
		return
	}
	dir := w.newMount()
	output := &types.Kustomization{Transformers: []string{"./" + chartMarker}}
	for i, entry := range charts {
		w.need(kustomize.EnableHelm, k, entry.Name)
		inflated := w.loadChart(ctx, k, entry.HelmChart, cmp.Or(entry.ChartHome, types.HelmDefaultHome))
		if i < inField { // A chart among the generators gets no namespace.
			inflated.inherited = cmp.Or(k.Namespace, k.inherited)
		}
		w.Charts = append(w.Charts, inflated.input(w.Source, i))
		if inflated.files.Load == nil {
			continue
		}
		name := fmt.Sprintf("./%d/%s.yaml", i, path.Base(entry.Name))
		output.Resources = append(output.Resources, name)
		w.charts++
		w.result.settings = append(w.result.settings, inflated.valueFiles...)
		w.result.charts = append(w.result.charts, inflated.files)
		w.result.generated[path.Join(dir, chartsFolder, name)] = inflated.render
	}
	w.result.generated[path.Join(dir, chartsFolder, chartMarker)] = w.loader.markCharts
	w.result.snapshot.Kustomizations[path.Join(dir, chartsFolder)] = output
	w.result.snapshot.Kustomizations[dir] = &types.Kustomization{
		APIVersion: types.ComponentVersion, Kind: types.ComponentKind,
		Resources: []string{"./" + chartsFolder},
	}
	k.Components = slices.Insert(k.Components, 0, k.relative(dir))
}

// The folder of the snapshot that has the output of charts, and the transformer in it.
const chartsFolder, chartMarker = "charts", "marker.yaml"

// markCharts returns a transformer for the output of charts. It sets the annotation by which Kustomize 5.8 leaves their
// namespaces alone, and which the library removes at the end.
func (l *Loader) markCharts(context.Context, helmengine.Options) ([]byte, error) {
	annotations := map[string]string{}
	if l.ArgoCD.Has(argoversion.ChartNamespaces) {
		annotations[konfig.HelmGeneratedAnnotation] = "true"
	}
	return []byte(phrase.JSON(map[string]any{
		"apiVersion": "builtin", "kind": "AnnotationsTransformer", "metadata": map[string]any{"name": "charts"},
		"annotations": annotations, "fieldSpecs": []any{map[string]any{"path": "metadata/annotations", "create": true}},
	})), nil
}

// checkInherited skips a source that includes one chart under two namespaces. The snapshot has one copy of each folder.
func (w *kustomizeWalk) checkInherited(k *kustomization) {
	first, hasCharts := w.inherited[k.path()]
	if !hasCharts {
		return
	}
	w.charts++
	if first != k.inherited && k.Namespace == "" && w.loader.ArgoCD.Has(argoversion.ChartNamespaces) {
		w.skip(Unsupported("%s has a chart, and is included under two namespaces, which is not supported", k.file.Name))
	}
}

// loadChart reads a chart and its value files. It reads those even if the chart is missing, which then has no files.
func (w *kustomizeWalk) loadChart(ctx context.Context, k *kustomization, entry types.HelmChart, home string) *inflatedChart {
	if entry.Version != "" && entry.Repo != "" {
		home = path.Join(home, entry.Name+"-"+entry.Version)
	}
	dir := path.Join(home, entry.Name)
	checkout, isPulled := w.findChart(ctx, k, entry, dir)
	c := &inflatedChart{HelmChart: entry, source: w.loading, rendering: w.chartRendering(entry), kustomization: k.file.Name}
	if entry.Repo == "" && !k.repo.isRemote { // The folder of a chart with a repo is a cache.
		c.folder = path.Join(k.dir, dir)
	}
	if !isPulled && !k.repo.isRemote {
		c.copy = path.Join(k.dir, dir)
	}
	found := wordsOf([]byte(phrase.JSON(entry.ValuesInline)))
	for i, name := range slices.Concat([]string{cmp.Or(entry.ValuesFile, path.Join(dir, DefaultsFile))}, entry.AdditionalValuesFiles) {
		file := File{Name: name}
		switch inChart, isInChart := strings.CutPrefix(path.Clean(name), dir+"/"); {
		case i == 0 && !kustomize.ReadsValuesFile(entry):
		case !isInChart || !isPulled:
			if included := w.include(ctx, k, name); included != nil {
				file = included.File
			}
		case checkout.Files != nil:
			var err error
			file.Text, err = fs.ReadFile(checkout.Files, path.Join(checkout.Dir, inChart))
			if err != nil {
				w.refuseEntry(k, name, "is not in the chart")
			}
			w.restrict(k, name, path.Join(k.dir, name))
		}
		found = found.with(wordsOf(file.Text))
		c.valueFiles = append(c.valueFiles, file)
	}
	w.valueParsers = append(w.valueParsers, c.parseValueFiles)
	found.Declaration = found.Declaration || entry.Name == appsChart
	if checkout.Files == nil {
		w.Declares = max(w.Declares, found.likelihood())
		return c
	}
	c.files = checkout.Chart()
	c.choice = w.newHelmChoice(c.files, c.release)
	w.Declares = max(w.Declares, found.with(w.loader.summaryOf(c.files).Words).likelihood())
	return c
}

// findChart returns a chart from its folder below the kustomization, or else from its repo. After an error, the
// checkout has no files.
func (w *kustomizeWalk) findChart(ctx context.Context, k *kustomization, entry types.HelmChart, dir string) (checkout Checkout, isPulled bool) {
	source := chart.Source{RepoURL: k.repo.url, Revision: k.repo.revision, Path: path.Join(k.dir, dir)}
	switch info, err := fs.Stat(k.repo.files, source.Path); {
	case entry.Name == "":
		w.refuseEntry(k, "helmCharts", "has an entry without a name")
		return Checkout{}, true
	case path.IsAbs(dir) || !fs.ValidPath(source.Path):
		w.skip(Unsupported("%s: the folder of the chart %s is outside the repo", k.file.Name, phrase.Printable(entry.Name)))
		return Checkout{}, true
	case err == nil && info.IsDir():
	case entry.Repo == "":
		w.refuseEntry(k, entry.Name, "has no repo, and is not in "+phrase.Printable(source.Path))
		return Checkout{}, true
	default:
		isPulled = true
		source = chart.Source{RepoURL: strings.TrimPrefix(strings.TrimSuffix(entry.Repo, "/"), "oci://"), Chart: entry.Name, Revision: entry.Version}
		source.Revision = cmp.Or(source.Revision, "*")
	}
	if strings.Contains(entry.NameTemplate, "{{") || entry.Devel && entry.Version == "" {
		w.skip(Unsupported("%s: a template in nameTemplate, and devel without a version, are not supported", k.file.Name))
	}
	checkout, err := w.loading.repos.Source(ctx, source)
	w.skip(err)
	return checkout, isPulled
}

// chartRendering returns the flags of helm template, with no namespace but that of the entry.
func (w *kustomizeWalk) chartRendering(entry types.HelmChart) chart.Rendering {
	options := w.options.Kustomize
	rendering := chart.Rendering{
		Release: cmp.Or(entry.ReleaseName, entry.NameTemplate, "release-name"), Namespace: cmp.Or(entry.Namespace, "default"),
		KubeVersion: w.loader.KubeVersion, APIVersions: w.loader.APIVersions, SkipCRDs: !entry.IncludeCRDs,
	}
	if version := cmp.Or(entry.KubeVersion, options.KubeVersion); version != "" {
		rendering.KubeVersion = argocd.KubeVersion("", version)
	}
	if len(options.APIVersions) > 0 {
		rendering.APIVersions = options.APIVersions
	}
	rendering.APIVersions = slices.Concat(w.flags.APIVersions, rendering.APIVersions)
	w.buildFlags += strings.Join(w.flags.APIVersions, " ")
	if len(entry.ApiVersions) > 0 {
		rendering.APIVersions = entry.ApiVersions
	}
	return rendering
}

// release loads the chart and merges its values, as a version of Helm does.
func (c *inflatedChart) release(major helmversion.Major) (*Release, error) {
	loaded, _, err := loadFor(c.files, major)
	if err != nil {
		return nil, err
	}
	rendering := c.rendering
	if c.Namespace == "" && c.inherited != "" && c.source.loader.ArgoCD.Has(argoversion.ChartNamespaces) {
		rendering.Namespace = c.inherited
	}
	rendering.Values, err = c.values(major)
	if err != nil {
		return nil, err
	}
	release := &Release{Chart: loaded, Rendering: rendering, Values: rendering.Values}
	c.source.prepare(c.files, release)
	return release, nil
}

// render returns the output of helm template.
func (c *inflatedChart) render(ctx context.Context, options helmengine.Options) ([]byte, error) {
	documents, err := c.choice.render(ctx, Options{Engine: options})
	if err != nil {
		return nil, err
	}
	var text []byte
	for _, d := range documents {
		isSkipped := d.Hook && c.SkipHooks || d.Test && c.SkipTests
		if !isSkipped {
			text = fmt.Appendf(text, "---\n%s\n", d.Text)
		}
	}
	return text, nil
}
