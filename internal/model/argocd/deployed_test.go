package argocd

import "testing"

// TestDeployed reads what was applied from the places where Argo CD's controller writes it; package compare tests which of them counts.
func TestDeployed(t *testing.T) {
	ref := map[string]any{"repoURL": "https://git.test/values", "ref": "values"}
	chart := map[string]any{"repoURL": "https://git.test/charts", "path": "web", "helm": map[string]any{"releaseName": "web"}}
	a := &Application{object: map[string]any{
		"spec": map[string]any{"sources": []any{chart, ref}, "project": "default"},
		"status": map[string]any{"sync": map[string]any{
			"status": "Synced", "revisions": []any{"commit", "chart"},
			"comparedTo": map[string]any{"source": map[string]any{"repoURL": ""}, "sources": []any{ref, chart}},
		}},
	}}
	got, ok := a.Deployed()
	if !ok || got.Commit != "commit" {
		t.Errorf("revisions stand in the order of the sources that were compared, not of the spec's: %+v, %t", got, ok)
	}
	if got.Application.Project() != "default" || len(a.spec()) != 2 {
		t.Error("the rest of the spec stays, and the Application that was asked too")
	}
	for name, status := range map[string]map[string]any{
		"Nothing": nil, "Unknown": {"sync": map[string]any{"status": "Unknown"}},
		"Hostile": {"history": []any{7}, "sync": map[string]any{"status": "OutOfSync"}},
	} {
		a.object["status"] = status
		if got, ok := a.Deployed(); ok {
			t.Errorf("%s: nothing was applied, got %+v", name, got)
		}
	}
}
