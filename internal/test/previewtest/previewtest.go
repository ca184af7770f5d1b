// Package previewtest builds the inputs of the preview's stages from files in memory. Only tests import it.
package previewtest

import (
	"fmt"
	"maps"
	"path"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/assume"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/render/runner"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// URL is the address under which Applications name the repo.
const URL = "https://git.example.test/deploy"

// Removed is the text of a file that a change removes.
const Removed = "\x00removed"

// Files holds the texts of files, by their paths.
type Files map[string]string

// Join returns the files of all parts. A later part replaces or removes a file of an earlier part.
func Join(parts ...Files) Files {
	joined := Files{}
	for _, part := range parts {
		maps.Copy(joined, part)
	}
	maps.DeleteFunc(joined, func(_, text string) bool { return text == Removed })
	return joined
}

func (f Files) bytes() map[string][]byte {
	contents := map[string][]byte{}
	for name, text := range f {
		contents[name] = []byte(text)
	}
	return contents
}

// Chart returns a chart with default values and one template, which is templates/all.yaml.
func Chart(dir, defaults, template string) Files {
	return Files{
		dir + "/Chart.yaml":         "{apiVersion: v2, name: " + path.Base(dir) + ", version: 1.0.0}\n",
		dir + "/values.yaml":        defaults,
		dir + "/templates/all.yaml": template,
	}
}

// App returns an Application that deploys a source of this repo to the namespace shop. The source is a list of fields
// in flow style, such as "path: web, helm: {releaseName: blog}".
func App(name, sourceFields string) string {
	return fmt.Sprintf(`apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: %s}
spec:
  project: default
  destination: {name: in-cluster, namespace: shop}
  source: {repoURL: "%s", %s }
`, name, URL, sourceFields)
}

// ConfigMap returns a ConfigMap whose only key is size.
func ConfigMap(name, size string) string {
	return fmt.Sprintf("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: \"%s\"}\ndata: {size: \"%s\"}\n", name, size)
}

// Open returns a repo without commits or branches. Its work tree is the base with the files of the change.
func Open(t *testing.T, options source.Options, base, change Files) *source.Repo {
	t.Helper()
	options.Dir = t.TempDir()
	options.Cache = t.TempDir()
	repo, err := source.OpenEdit(t.Context(), options, nil, nil)
	fixture.Check(t, err)
	t.Cleanup(repo.Close)
	repo.Alias(URL)
	repo.Base.Tree = repo.Base.Tree.With(base.bytes())
	repo.Work.Tree = repo.Work.Tree.With(Join(base, change).bytes())
	return repo
}

// Graph returns the graph of a repo, without nodes. Kustomize and Jsonnet run in the test's own process.
func Graph(repo *source.Repo, options graph.Options) *graph.Graph {
	inProcess := runner.New("")
	loader := &render.Loader{KubeVersion: helmtemplate.Kubernetes, Kustomize: inProcess, Jsonnet: inProcess, Assume: true}
	return graph.New(repo, changeset.New(repo), loader, options)
}

// Map returns the map of a graph.
func Map(t *testing.T, apps *graph.Graph) *assume.Map {
	base, work := apps.FindForests(t.Context())
	assume.Roots(t.Context(), apps, base, work)
	return assume.NewMap(t.Context(), apps, base, work)
}

// Pairs returns the Applications and sets of both sides. It assumes roots, but no owners of unread files.
func Pairs(t *testing.T, apps *graph.Graph) []*graph.Pair { return Map(t, apps).Known }

// Pair returns the first pair with a name, and ends the test if there is none.
func Pair(t *testing.T, pairs []*graph.Pair, name string) *graph.Pair {
	t.Helper()
	for _, pair := range pairs {
		if pair.Name() == name {
			return pair
		}
	}
	t.Fatalf("none of the %d pairs is named %s", len(pairs), name)
	return nil
}

// SharedFile is a value file of ShopAndBlog.
const SharedFile = "values/all.yaml"

// ShopAndBlog returns a file with two Applications. The first, blog, has the chart web and reads SharedFile. The second,
// shop, has the given chart, and the given lines below helm:.
func ShopAndBlog(chart, helm string) string {
	const shop = `---
# The shop.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: shop}
spec:
  project: default
  destination: {name: in-cluster, namespace: shop}
  source:
    repoURL: ` + URL + "\n    path: %s\n"
	text := App("blog", "path: web, helm: {valueFiles: [/"+SharedFile+"]}") + fmt.Sprintf(shop, chart)
	if helm == "" {
		return text
	}
	return text + "    helm:\n      " + strings.ReplaceAll(strings.TrimSuffix(helm, "\n"), "\n", "\n      ") + "\n"
}
