package cause_test

import (
	"context"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

func definition(kind string) string {
	return fmt.Sprintf(`apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: things.example.test}
spec:
  group: example.test
  scope: Namespaced
  names: {kind: %s, plural: things}
  versions:
  - name: v1
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, required: [size], properties: {size: {type: integer}}}}}}
`, kind)
}

const cache = "apiVersion: example.test/v1\nkind: Cache\nmetadata: {name: pages}\nspec: {{ toJson .Values.cache }}\n"

// charts finds a chart by its path.
type charts map[string]*chart.Chart

func (c charts) Chart(_ context.Context, source chart.Source) (*chart.Chart, error) {
	return c[source.Path], nil
}

// newRepo returns a repo with the given files, and an app for each chart.
func newRepo(loaded charts, files map[string]string) *cause.Repo {
	const application = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: lab-%[1]s, namespace: argocd}
spec:
  destination: {namespace: lab}
  source: {repoURL: "https://git.example.test/charts.git", path: %[1]s, helm: {releaseName: %[1]s, skipCrds: %[2]t}}
`
	for name := range loaded {
		id := app.ID{Namespace: "lab", Release: name}
		files[layout.ApplicationFile(id)] = fmt.Sprintf(application, name, name == "skipped")
		files[layout.ManagedFile(id)] = ""
	}
	read := func(name string) ([]byte, error) {
		if text, found := files[name]; found {
			return []byte(text), nil
		}
		return nil, fs.ErrNotExist
	}
	return &cause.Repo{Charts: loaded, Files: inventory.Repo{Files: slices.Sorted(maps.Keys(files)), Read: read}}
}

func TestRepoFindsWhatIsRenderedOrHeld(t *testing.T) {
	repo := newRepo(charts{
		"folder":   load(t, map[string]string{"crds/a.yaml": definition("Other") + "---\n" + definition("InFolder")}),
		"skipped":  load(t, map[string]string{"crds/a.yaml": definition("Skipped")}),
		"included": load(t, map[string]string{"files/a.yaml": definition("Included"), "templates/a.yaml": `{{ .Files.Get "files/a.yaml" }}`}),
		"enabled":  load(t, map[string]string{"templates/a.yaml": "{{ if .Values.crds }}\n" + definition("Enabled") + "{{ end }}"}),
		"disabled": load(t, map[string]string{"templates/a.yaml": "{{ if .Values.crds }}\n" + definition("Disabled") + "{{ end }}"}),
	}, map[string]string{
		"env/values/lab/enabled/values.custom.yaml": "crds: true",
		"env/manifests/global/crd/a.yaml":           definition("Held"),
		"env/settings/a.yaml":                       definition("Stray"),
	})
	for kind, want := range map[string]int{"InFolder": 1, "Skipped": 0, "Included": 1, "Enabled": 1, "Disabled": 0, "Held": 1, "Stray": 0} {
		if got := repo.Find(t.Context(), "example.test", kind); len(got) != want {
			t.Errorf("%s has %d CRDs, want %d", kind, len(got), want)
		}
	}
}

func TestRepoRendersOnlyWhatMayDefineTheKindAndOnlyOnce(t *testing.T) {
	loaded := charts{
		"operator": load(t, map[string]string{"templates/a.yaml": definition("Cache")}),
		"other":    load(t, map[string]string{"templates/a.yaml": definition("Other")}),
		"web":      load(t, map[string]string{"templates/a.yaml": cache}),
	}
	repo := newRepo(loaded, map[string]string{"env/values/lab/web/values.custom.yaml": "cache: {size: large}"})
	g := repo.Checker(&apicheck.Server{}, facts.Cluster{})
	for _, c := range []struct {
		name string
		want []string
	}{{"web", []string{"cache.size"}}, {"operator", nil}} {
		a, err := repo.Files.App(app.ID{Namespace: "lab", Release: c.name})
		if err != nil {
			t.Fatal(err)
		}
		result, err := g.Check(t.Context(), cause.NewApp(a, loaded[c.name], facts.Cluster{}))
		if got := causes(result.Problems); err != nil || !slices.Equal(got, c.want) {
			t.Errorf("%s: the causes are %q, want %q: %v", c.name, got, c.want, err)
		}
	}
	if n := repo.Renders(); n != 1 {
		t.Errorf("charts with CRDs were rendered %d times, want 1", n)
	}
}

func TestOwnDefinitions(t *testing.T) {
	loaded := load(t, map[string]string{"crds/a.yaml": definition("Cache"), "templates/a.yaml": cache})
	a := newApp(t, loaded, "", "cache: {}")
	g := cause.Checker{Server: &apicheck.Server{}}
	result, err := g.Check(t.Context(), a)
	if err != nil || !slices.Equal(causes(result.Problems), []string{"cache"}) || result.Checked != 1 || result.Unchecked[syncrisk.IsDefinition] != 1 {
		t.Errorf("with the CRD: %+v, %+v, %v", result.Problems, result.Counts, err)
	}
	a.SkipCRDs = true
	result, err = g.Check(t.Context(), a)
	if err != nil || len(result.Problems) > 0 || result.Checked != 0 || len(result.Unchecked) != 1 {
		t.Errorf("without the CRD: %+v, %+v, %v", result.Problems, result.Counts, err)
	}
}
