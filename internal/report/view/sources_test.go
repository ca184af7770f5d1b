package view

import (
	"slices"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
)

func TestSourcesLeaveColumnsToWideOutput(t *testing.T) {
	const folder = "infra/k8s/admin-api/overlays/production"
	list := &argoapps.List{Items: []argoapps.Listed{
		{App: "admin-api-production", Tool: "kustomize", Path: folder, EditFolder: folder, Namespace: "admin-api", Cluster: "production"},
	}}
	for width, want := range map[int][]string{
		0:   {"APP", "SOURCE", "DESTINATION", "EDITS GO TO"},
		160: {"APP", "SOURCE", "DESTINATION", "EDITS GO TO"},
		120: {"APP", "SOURCE", "EDITS GO TO"},
		80:  {"APP", "SOURCE"},
	} {
		table := View{}.Sources(list, width).Groups[0]
		if !slices.Equal(table.Header, want) || len(table.Rows[0]) != len(want) {
			t.Errorf("%d columns: got %q and %q, want %q", width, table.Header, table.Rows[0], want)
		}
	}
}

func TestSourcesSayWhatCanBeChanged(t *testing.T) {
	own, shared := argoapps.Listed{App: "web", EditFile: "web.yaml"}, argoapps.Listed{App: "blog"}
	for want, list := range map[string]argoapps.List{
		"1 app. You can change it with set or edit.":                                      {Items: []argoapps.Listed{own}},
		"1 app. In this repository, no app has a values file or an overlay of its own.":   {Items: []argoapps.Listed{shared}},
		"No Application was found, but the repository has charts or manifests for 1 app.": {Assumed: []argoapps.Listed{shared}},
	} {
		if got := (View{}).Sources(&list, 0).Verdict; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
