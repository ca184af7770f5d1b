package move_test

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/controller/clone"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/move/reconcile"
	"github.com/kubectl-apl/kubectl-apl/internal/move/recording"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type files = map[string]string

const (
	webFile     = "env/manifests/namespaces/argocd/applications/shop-web.yaml"
	webSettings = "env/apps/web.yaml"
	chartsURL   = "https://git.example.test/charts.git"
)

// applied is an Application in namespace shop, as apl-operator has left it.
type applied struct {
	values, revision, repo, uid string
	spec                        string // further fields
	notOwned                    string // the field of spec that another manager has written since
	status                      string // as Argo CD reports it
	moved                       bool
}

// site is a values repo on a git server, the controller's clone of it, and the Applications by release name.
type site struct {
	testing.TB
	server *gitserver.Server
	clone  *clone.Clone
	deps   move.Deps
	apps   map[string]*applied
	paused bool
	root   argocd.ValuesRepo // what the root app syncs; zero if there is none
}

// newSite migrates apps with the given values at v1.0.0. Their chart allows 9 replicas, and from v2.0.0 on only 5.
func newSite(t testing.TB, settings, apps files) *site {
	s := &site{TB: t, server: gitserver.Start(t, gitserver.Options{}), clone: clone.New(t.TempDir(), time.Now), apps: map[string]*applied{}}
	s.deps = move.Deps{
		Repo: s.clone.Open, Push: s.clone.Push, Snapshot: s.snapshot, Charts: chartsIn(t),
		Namespace: argocd.Namespace, Now: time.Now, Warn: t.Logf, Progress: func(string, int, int) {},
	}
	for name, text := range apps {
		s.apps[name] = &applied{values: text, revision: "v1.0.0", repo: chartsURL, uid: "1"}
	}
	gittest.Prepare(t, fmt.Sprintf("a site with %q and %q", settings, apps), s.server.Dir, func() { s.install(settings) })
	s.sync()
	for _, a := range s.apps {
		a.moved = true
	}
	return s
}

// install commits the settings, and migrates the apps.
func (s *site) install(settings files) {
	start := files{"env/settings/otomi.yaml": "spec: {version: v1.0.0}\n"}
	maps.Copy(start, settings)
	s.server.Commit(s, "Install", start)
	s.sync()
	result, err := move.Migrate(s.Context(), s.deps, move.MigrateRequest{
		Push:    true,
		Options: migrate.Options{ValuesRepoURL: "https://git.example.test/values.git", ValuesRevision: "main", WithArtifacts: true},
	})
	if err != nil || result.Status != move.Committed {
		s.Fatalf("migrate: %v, %+v", err, result.Plan)
	}
}

// chartsIn returns a store that has only v1.0.0 and v2.0.0, and uses no network.
func chartsIn(t testing.TB) func() (*chart.Store, error) {
	dir := t.TempDir()
	for revision, most := range map[string]int{"v1.0.0": 9, "v2.0.0": 5} {
		schema := fmt.Sprintf(`{"properties": {"replicas": {"maximum": %d}, "workers": {"maximum": %[1]d}, "port": {"type": "integer"}}}`, most)
		if err := os.CopyFS(filepath.Join(dir, revision), fstest.MapFS{
			"web/Chart.yaml":         {Data: []byte("{apiVersion: v2, name: web, version: 1.0.0}\n")},
			"raw/Chart.yaml":         {Data: []byte("{apiVersion: v2, name: raw, version: 1.0.0}\n")},
			"web/values.schema.json": {Data: []byte(schema)},
		}); err != nil {
			t.Fatal(err)
		}
	}
	at := func(_ context.Context, revision string) string { return filepath.Join(dir, revision) }
	return func() (*chart.Store, error) {
		return chart.NewStore(chart.WithOffline(), chart.WithFolder(dir), chart.WithFolderAt(at)), nil
	}
}

func (s *site) snapshot(context.Context) (out move.Snapshot, err error) {
	if s.paused {
		out.Recording = &recording.Cluster{}
		out.Recording.Facts.Operator.Found = true // without replicas
	}
	for _, name := range slices.Sorted(maps.Keys(s.apps)) {
		out.Applications = append(out.Applications, s.application(name, *s.apps[name]))
	}
	if s.root.URL == "" {
		return out, nil
	}
	root, err := argocd.New(s.decode(fmt.Sprintf(`{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: gitops-ns-argocd, namespace: argocd},
  spec: {sources: [{repoURL: %q, targetRevision: %q, path: env/manifests/namespaces/argocd, directory: {recurse: true}}]}}`, s.root.URL, s.root.Revision)))
	out.Applications = append(out.Applications, root)
	return out, err
}

func (s *site) application(name string, a applied) *argocd.Application {
	chartPath := "web"
	if strings.HasSuffix(name, "-artifacts") {
		chartPath = "raw"
	}
	spec := values.Merge(s.decode(fmt.Sprintf(`{project: default, destination: {server: "https://kubernetes.default.svc", namespace: shop},
  syncPolicy: {automated: {allowEmpty: false, prune: true}, syncOptions: [ServerSideApply=true, Validate=false]},
  source: {repoURL: %q, path: %s, targetRevision: %q, helm: {releaseName: %s, values: %q}}}`, a.repo, chartPath, a.revision, name, a.values+"\n")),
		s.decode("{"+a.spec+"}"))
	owned := fieldsOf(spec)
	delete(owned, "f:"+a.notOwned)
	if a.moved {
		spec["sources"] = s.decode(fmt.Sprintf(`list: [{repoURL: %q, path: %[3]s, targetRevision: v1.0.0, helm: {releaseName: %[2]s, valueFiles:
  [$values/env/values/shop/%[2]s/values.managed.yaml, $values/env/values/shop/%[2]s/values.custom.yaml]}},
  {repoURL: "https://git.example.test/values.git", targetRevision: main, ref: values}]`, chartsURL, name, chartPath))["list"]
	}
	object := s.decode(fmt.Sprintf(`{apiVersion: argoproj.io/v1alpha1, kind: Application,
  metadata: {name: shop-%s, namespace: argocd, uid: %q, labels: {otomi.io/app: managed}}}`, name, a.uid))
	object["spec"] = spec
	if a.status != "" {
		object["status"] = s.decode(a.status)
	}
	object["metadata"].(map[string]any)["managedFields"] = []any{
		map[string]any{"manager": "apl-operator", "operation": "Apply", "fieldsV1": map[string]any{"f:spec": owned}},
	}
	application, err := argocd.New(object)
	if err != nil {
		s.Fatal(err)
	}
	return application
}

// fieldsOf returns the fieldsV1 of a tree, in the form that the recorded platform has: lists are atomic.
func fieldsOf(tree any) map[string]any {
	out := map[string]any{}
	m, _ := tree.(map[string]any)
	for key, value := range m {
		out["f:"+key] = fieldsOf(value)
	}
	return out
}

func (s *site) decode(text string) map[string]any {
	s.Helper()
	tree, err := values.DecodeObject("", []byte(text))
	if err != nil {
		s.Fatal(err, text)
	}
	return tree
}

func (s *site) sync() {
	access, err := clone.FromSecret(s.server.Secret(), "")
	if err == nil {
		_, err = s.clone.Sync(s.Context(), access)
	}
	if err != nil {
		s.Fatal(err)
	}
}

func (s *site) request() move.ReconcileRequest {
	return move.ReconcileRequest{Push: true, Options: reconcile.Options{KeepGoing: true}, SkipArtifacts: true, History: s.clone}
}

func (s *site) run(request move.ReconcileRequest) move.ReconcileResult {
	s.Helper()
	s.sync()
	result, err := move.Reconcile(s.Context(), s.deps, request)
	if err != nil {
		s.Fatal(err)
	}
	return result
}

// round reconciles as the controller does, and checks the outcome of app web: its action, and the rules of its findings.
func (s *site) round(want string) move.ReconcileResult {
	s.Helper()
	result := s.run(s.request())
	web := appOf(result, "web")
	got := string(web.Action)
	for _, f := range web.Findings {
		if !strings.Contains(got, f.Rule) {
			got += " " + f.Rule
		}
	}
	if got != want {
		s.Fatalf("got %q, want %q: %+v", got, want, web)
	}
	return result
}

func appOf(result move.ReconcileResult, name string) reconcile.App {
	for _, a := range result.Plan.Apps {
		if a.App == "shop/"+name {
			return a
		}
	}
	return reconcile.App{}
}

func (s *site) commit(path, text string) string {
	return s.server.Commit(s, "Edit "+path, files{path: text})
}

func (s *site) edit(path, old, text string) {
	s.Helper()
	before := s.server.File(s, path)
	if !strings.Contains(before, old) {
		s.Fatalf("%s lacks %q:\n%s", path, old, before)
	}
	s.commit(path, strings.Replace(before, old, text, 1))
}

// wantValues checks the meaning of a file on the server.
func (s *site) wantValues(path, want string) {
	s.Helper()
	text := s.server.File(s, path)
	if got := s.decode(text); len(got)+len(s.decode(want)) > 0 && !values.Equal(got, s.decode(want)) {
		s.Fatalf("%s is\n%s\nwant %s", path, text, want)
	}
}
