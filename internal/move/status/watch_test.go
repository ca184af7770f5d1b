package status_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/status"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func stages(report *status.Report) map[string]string {
	out := map[string]string{}
	for _, a := range report.Apps {
		out[a.App] = strings.TrimSuffix(string(a.Stage)+": "+a.Why, ": ")
	}
	return out
}

// TestWatch holds that each event gives the apps whose status has changed, all of them where the root app did, and nothing else.
func TestWatch(t *testing.T) {
	listed := `"resources":[{"group":"argoproj.io","version":"v1alpha1","kind":"Application","namespace":"argocd","name":"docs-wiki"}]`
	rootOf := func(edits ...string) *argocd.Application {
		return fixture.Application(t, strings.NewReplacer(edits...).Replace(strings.Replace(root, `"resources":[]`, listed, 1)))
	}
	automated := []string{`"destination":{"namespace":"argocd"}`, `"destination":{"namespace":"argocd"},"syncPolicy":{"automated":{}}`}
	other := strings.NewReplacer("docs-wiki", "docs-notes", `"releaseName":"wiki"`, `"releaseName":"notes"`).Replace(inline)
	w := status.NewWatch(status.Input{Detector: secret.New(), RootApp: argocd.RootApp, Namespace: "argocd"})
	const manual, unwritten = "adopted: the root app gitops-ns-argocd has auto-sync off", "inline: not migrated yet"
	for _, step := range []struct {
		reason string
		event  func() (*status.Report, error)
		want   map[string]string
	}{
		{"all at first", func() (*status.Report, error) {
			return w.Begin(t.Context(), []*argocd.Application{rootOf(), fixture.Application(t, moved), fixture.Application(t, other)})
		}, map[string]string{"docs/wiki": manual, "docs/notes": unwritten}},
		{"the root app is switched on", func() (*status.Report, error) { return w.Change(t.Context(), rootOf(automated...), false) }, map[string]string{"docs/wiki": "handed off"}},
		{"nothing that matters", func() (*status.Report, error) { return w.Change(t.Context(), rootOf(automated...), false) }, map[string]string{}},
		{"a new list with nothing new", func() (*status.Report, error) {
			return w.Begin(t.Context(), []*argocd.Application{rootOf(automated...), fixture.Application(t, moved), fixture.Application(t, other)})
		}, map[string]string{}},
		{"the root app is gone", func() (*status.Report, error) { return w.Change(t.Context(), rootOf(), true) },
			map[string]string{"docs/wiki": "adopted: not synced from git, because the root app gitops-ns-argocd is missing from the cluster"}},
		{"an app is gone", func() (*status.Report, error) { return w.Change(t.Context(), fixture.Application(t, other), true) },
			map[string]string{"docs/notes": "inline: the Application docs-notes is gone"}},
		{"and stays so", func() (*status.Report, error) { return w.Change(t.Context(), fixture.Application(t, moved), false) }, map[string]string{}},
	} {
		report, err := step.event()
		if err != nil {
			t.Fatal(step.reason, err)
		}
		if diff := cmp.Diff(step.want, stages(report)); diff != "" {
			t.Errorf("%s (-want +got)\n%s", step.reason, diff)
		}
	}
}
