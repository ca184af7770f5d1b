//go:build apiserver

package apicheck_test

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/shared"
)

const repoRoot = "../../.."

// original is an object as a chart renders it.
type original struct {
	object map[string]any
	// source is its template, and namespace is the destination of its app.
	source, namespace string
}

func (o original) kind() string { return kubefields.NestedString(o.object, "kind") }

func (o original) group() string {
	group, _, named := strings.Cut(kubefields.NestedString(o.object, "apiVersion"), "/")
	if !named {
		return ""
	}
	return group
}

func (o original) String() string {
	return o.kind() + " " + kubefields.NestedString(o.object, "metadata", "name") + " of " + o.source
}

// rendered holds what a number of charts render.
type rendered struct {
	kubeVersion string
	objects     []original
	// crds are by group and kind. A later one replaces an earlier one, as in a cluster.
	crds map[[2]string]map[string]any
}

// renderCharts renders our charts, the demo's platform and testdata/shop. With APL_CORE it adds the recorded platform.
func renderCharts(t *testing.T, kubeVersion string) *rendered {
	r := &rendered{kubeVersion: kubeVersion, crds: map[[2]string]map[string]any{}}
	for text := range strings.SplitSeq(readText(t, repoRoot+"/testdata/crds/argoproj.yaml"), "\n---\n") {
		r.add(t, "argoproj.yaml", "", text)
	}
	r.chart(t, ".", "testdata/shop", "shop", "shop", "password: "+planted)
	r.chart(t, repoRoot, "config/charts/apl", "apl", "apl-system",
		"{image: {repository: example.test/apl, tag: v1}, controller: {enabled: true}, instances: {enabled: true}}")
	r.chart(t, repoRoot, "config/charts/deploy-rbac", "rbac", "pipelines", "{name: runner, namespace: ci}")
	r.chart(t, repoRoot, "testdata/environments/charts/web", "web", "staging", "")
	r.platform(t, repoRoot+"/testdata/platform", repoRoot+"/testdata/platform")
	if charts := os.Getenv("APL_CORE"); charts != "" {
		r.platform(t, shared.Corpus(t), charts)
	}
	return r
}

// platform renders the Applications of a recorded platform whose charts are in a folder.
func (r *rendered) platform(t *testing.T, recording, charts string) {
	list := fixture.Tree(t, readText(t, filepath.Join(recording, "live", "applications.yaml")))
	for _, app := range kubefields.Nested[[]any](list, "items") {
		source := kubefields.NestedMap(app, "spec", "source")
		path := kubefields.NestedString(source, "path")
		if !strings.HasPrefix(path, "charts/") {
			continue
		}
		release := kubefields.NestedString(source, "helm", "releaseName")
		namespace := kubefields.NestedString(app, "spec", "destination", "namespace")
		r.chart(t, charts, path, release, namespace, kubefields.NestedString(source, "helm", "values"))
	}
}

func (r *rendered) chart(t *testing.T, folder, path, release, namespace, valuesText string) {
	loaded, err := chart.NewFolder(folder).Load(path)
	if err != nil {
		t.Fatal(err)
	}
	in := chart.Rendering{Release: release, Namespace: namespace, Values: fixture.Tree(t, valuesText), KubeVersion: r.kubeVersion}
	documents, err := loaded.Render(t.Context(), in)
	if err != nil {
		t.Fatalf("%s: %v", release, err)
	}
	for _, d := range documents {
		for text := range strings.SplitSeq(d.Text, "\n---\n") {
			r.add(t, d.Source, namespace, text)
		}
	}
}

func (r *rendered) add(t *testing.T, source, namespace, text string) {
	object := fixture.Tree(t, text)
	objects := []any{object}
	if items, isList := object["items"].([]any); isList {
		objects = items
	}
	for _, item := range objects {
		o := original{object: kubefields.NestedMap(item), source: source, namespace: namespace}
		switch o.kind() {
		case "": // The document has only comments.
		case dryrun.DefinitionKind:
			spec := kubefields.NestedMap(o.object, "spec")
			delete(spec, "conversion") // No webhook runs here.
			r.crds[[2]string{kubefields.NestedString(spec, "group"), kubefields.NestedString(spec, "names", "kind")}] = o.object
		default:
			r.objects = append(r.objects, o)
		}
	}
}

// usedCRDs returns the CRDs of which there are objects.
func (r *rendered) usedCRDs() []map[string]any {
	used := map[[2]string]map[string]any{}
	for _, o := range r.objects {
		key := [2]string{o.group(), o.kind()}
		if crd := r.crds[key]; crd != nil {
			used[key] = crd
		}
	}
	return slices.Collect(maps.Values(used))
}

func readText(t *testing.T, file string) string {
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
