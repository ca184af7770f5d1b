//go:build apiserver

package plugin_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/shared"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// TestSchemaPublish publishes the recorded platform's charts to a real API server, and reads them back as the webhook does.
func TestSchemaPublish(t *testing.T) {
	t.Parallel()
	dir := shared.Corpus(t)
	server := testcluster.Start(t)
	client, err := cluster.New(server.Config)
	if err != nil {
		t.Fatal(err)
	}
	// What docs/reference/permissions.md says that publishing needs, and no more.
	publisher := server.UserKubeconfig(t, "publisher", rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"configmaps"}, Verbs: []string{"list", "create", "patch", "delete"}})
	base := []string{"--kubeconfig", publisher, "-f", filepath.Join(dir, "live", "applications.yaml"), "--charts", dir}
	if code, output := publish(t, base...); code != plugin.ExitFailed || !strings.Contains(output, "namespace apl-webhook not found") {
		t.Fatalf("without the namespace: got %d: %s", code, output)
	}
	server.Namespace(t, catalog.Namespace)
	objects := func() (store *catalog.Store, names map[string]string) {
		list, err := client.ConfigMaps(t.Context(), catalog.Namespace, catalog.Label)
		if err != nil {
			t.Fatal(err)
		}
		store, names = &catalog.Store{}, map[string]string{}
		for i := range list {
			store.Put(&list[i])
			names[list[i].Name] = list[i].ResourceVersion
		}
		if problems := store.Problems(); len(problems) > 0 {
			t.Errorf("got %v", problems)
		}
		return store, names
	}
	if code, output := publish(t, append(base, "--dry-run=server")...); code != plugin.ExitDone || !strings.Contains(output, "Dry run") {
		t.Fatalf("dry run: got %d: %s", code, output)
	}
	if _, names := objects(); len(names) != 0 {
		t.Fatalf("a dry run wrote %v", names)
	}
	code, output := publish(t, base...)
	if code != plugin.ExitDone {
		t.Fatalf("got %d: %s", code, output)
	}
	store, first := objects()
	if n := store.Catalog().Len(); n < 20 {
		t.Errorf("got %d charts", n)
	}
	t.Log(store.Catalog().Len(), "charts:", output)

	code, output = publish(t, base...)
	if _, second := objects(); code != plugin.ExitDone || !strings.Contains(output, "Nothing to do") || cmp.Diff(first, second) != "" {
		t.Errorf("a second run: got %d: %s\n%s", code, output, cmp.Diff(first, second))
	}

	one := filepath.Join(t.TempDir(), "one.yaml")
	const text = `{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: gitea-gitea, namespace: argocd, labels: {otomi.io/app: managed}},
  spec: {destination: {namespace: gitea}, source: {repoURL: "https://git.example.test/core.git", path: charts/gitea, targetRevision: v9.9.9, helm: {releaseName: gitea}}}}`
	if err := os.WriteFile(one, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	base[3] = one
	if code, output := publish(t, append(base, "--prune=false")...); code != plugin.ExitDone {
		t.Errorf("got %d: %s", code, output)
	}
	if _, names := objects(); len(names) <= len(first) {
		t.Errorf("--prune=false keeps what was there: %d before, %d now", len(first), len(names))
	}
	missing := append(append([]string{}, base[:4]...), "--charts", t.TempDir())
	if code, output := publish(t, missing...); code != plugin.ExitFinding {
		t.Errorf("no chart at all: got %d: %s", code, output)
	}
	if _, names := objects(); len(names) <= len(first) {
		t.Error("without any chart, nothing is deleted")
	}
	if code, output := publish(t, base...); code != plugin.ExitDone || !regexp.MustCompile(` [1-9]\d* pruned`).MatchString(output) {
		t.Errorf("got %d: %s", code, output)
	}
	store, _ = objects()
	found, ok := store.Catalog().Chart(chart.Source{RepoURL: "https://git.example.test/core.git", Path: "charts/gitea", Revision: "v9.9.9"})
	if store.Catalog().Len() != 1 || !ok || !found.Exact {
		t.Errorf("got %d charts, %+v", store.Catalog().Len(), found)
	}
}
