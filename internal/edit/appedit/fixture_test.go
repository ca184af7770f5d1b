package appedit

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/fstest"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	customFile  = "env/values/shop/web/values.custom.yaml"
	managedFile = "env/values/shop/web/values.managed.yaml"
	choicesPath = "env/values/shop/web/overrides.yaml"

	// generated and otherGenerated pass the scan for secrets. Only a render shows that the key seed reaches a Secret.
	generated      = "Xk3pQ9wLz7Rb2Nf8"
	otherGenerated = "Tz6mW2cHy8Kd4Vq1"
)

const applicationText = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: %[1]s-%[2]s, namespace: argocd, labels: {otomi.io/app: managed}}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: %[1]s}
  syncPolicy: {automated: {prune: true}}
  sources:
  - repoURL: https://git.example.test/core.git
    path: charts/web
    targetRevision: v1
    helm:
      releaseName: %[2]s
      valueFiles: [$values/env/values/%[1]s/%[2]s/values.managed.yaml, $values/env/values/%[1]s/%[2]s/values.custom.yaml]
  - {repoURL: "https://git.example.test/values.git", targetRevision: main, ref: values}
`

// webChart is the chart of every app in these tests.
var webChart = sync.OnceValue(func() *chart.Chart { return fixture.Must(chart.NewFolder("testdata").Load("charts/web")) })

// onlyWeb loads that chart for any source.
type onlyWeb struct{}

func (onlyWeb) Chart(context.Context, chart.Source) (*chart.Chart, error) { return webChart(), nil }

// stack returns an app of no platform. It has a layer for each text, named 0.yaml, 1.yaml and so on, and the first of several is managed.
func stack(t *testing.T, texts ...string) App {
	t.Helper()
	a := App{Name: "web-prod", ID: app.ID{Namespace: "shop", Release: "web"}, Chart: webChart(), Managed: min(len(texts)-1, 1)}
	a.Application = fixture.Application(t, fmt.Sprintf(applicationText, "shop", "web"))
	a.Source = fixture.Must(a.Application.ChartSource())
	a.Rules = NewRules(&config.Config{}, schema.NewCache(nil), &cause.Repo{})
	for i, text := range texts {
		name := fmt.Sprintf("%d.yaml", i)
		a.Layers = append(a.Layers, Layer{Layer: render.Layer{Document: fixture.Document(t, name, text)}, File: name, Text: []byte(text)})
	}
	a.EditFile = a.last().File
	return a
}

// platformFiles returns the files of an app of the platform, whose name is NAMESPACE/RELEASE.
func platformFiles(name, managed, custom string) map[string]string {
	namespace, release, _ := strings.Cut(name, "/")
	id := app.ID{Namespace: namespace, Release: release}
	withHeader, _ := valuefile.Managed([]byte(managed), valuefile.Inputs{Version: "v1"})
	return map[string]string{
		layout.ApplicationFile(id): fmt.Sprintf(applicationText, namespace, release),
		layout.ManagedFile(id):     string(withHeader),
		layout.CustomFile(id):      custom,
	}
}

// testRepo is a values repo in a temporary folder.
type testRepo struct {
	Repo
	git      gittest.Repo
	warnings *[]string
}

// newFolder returns a repo with some files, and without git. A later map wins.
func newFolder(t *testing.T, files ...map[string]string) testRepo {
	t.Helper()
	dir := t.TempDir()
	folder := fstest.MapFS{}
	for path, text := range joined(files) {
		folder[path] = &fstest.MapFile{Data: []byte(text)}
	}
	fixture.Check(t, os.CopyFS(dir, folder))
	return openFolder(t, dir)
}

// newClone is like newFolder, but commits the files. An edit of the repo is going to be committed.
func newClone(t *testing.T, files ...map[string]string) testRepo {
	t.Helper()
	git := gittest.New(t)
	git.Commit(t, joined(files))
	r := openFolder(t, git.Dir)
	r.git = git
	r.Deps.Repo = func() (*gitrepo.Repo, error) {
		return gitrepo.Open(git.Dir, time.Now, gitrepo.WithEnviron(git.Environ()))
	}
	r.History = func() *filelog.Log { return fixture.Must(r.Deps.Repo()).FileLog() }
	r.Writes = true
	return r
}

// atHead returns the repo as a new run that commits finds it.
func (r testRepo) atHead() Repo {
	r.Head = fixture.Must(r.Deps.Repo())
	return r.Repo
}

func openFolder(t *testing.T, dir string) testRepo {
	t.Helper()
	tree := fixture.Must(repotree.Open(dir))
	t.Cleanup(tree.Close)
	warnings := new([]string)
	warn := func(format string, args ...any) { *warnings = append(*warnings, fmt.Sprintf(format, args...)) }
	return testRepo{warnings: warnings, Repo: Repo{
		Source: NewPlatformSource(fixture.Must(tree.Repo(t.Context()))),
		Deps:   move.Deps{Warn: warn, Now: time.Now, Progress: func(string, int, int) {}}, Tree: tree, Schemas: schema.NewCache(nil), Charts: onlyWeb{},
		ChartsDir: fixture.Must(filepath.Abs("testdata")), ChartsCache: t.TempDir(), History: func() *filelog.Log { return nil },
	}}
}

func joined(files []map[string]string) map[string]string {
	all := map[string]string{}
	for _, some := range files {
		maps.Copy(all, some)
	}
	return all
}

// setting returns the request of --set for each PATH=VALUE.
func setting(assignments ...string) (request valuesedit.Request) {
	for _, assignment := range assignments {
		name, value, _ := strings.Cut(assignment, "=")
		request.Set = append(request.Set, values.Assignment{Name: name, Value: value})
	}
	return request
}

// keys parses some paths.
func keys(texts ...string) (paths []values.Path) {
	for _, text := range texts {
		paths = append(paths, fixture.Must(values.ParsePath(text)))
	}
	return paths
}

// remarks returns "SEVERITY RULE PATH" for each warning and error.
func remarks(findings []finding.Finding) (texts []string) {
	for _, f := range findings {
		if f.Severity != finding.Info {
			texts = append(texts, phrase.Join(" ", string(f.Severity), f.Rule, f.Path))
		}
	}
	return texts
}
