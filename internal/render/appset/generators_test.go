package appset_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/render/appset"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// TestDiff of internal/test/e2e has the same ApplicationSet as own-values, but runs only one version of the controller.
func TestValuesInMatrix(t *testing.T) {
	set := fixture.Values(t, `
spec:
  goTemplate: true
  generators:
  - matrix:
      generators:
      - list: {elements: [{part: db}]}
      - clusters: {values: {own: "{{ .name }}", outer: "{{ .part }}"}}
  template: {metadata: {name: web}, spec: {project: "{{ .values.outer }} {{ .values.own }}"}}
`)
	noClusters := func() ([]argocd.Cluster, error) { return nil, nil }
	for version, want := range map[argoversion.Version]string{
		argoversion.MustParse("3.3.14"): "db <no value>",
		argoversion.MustParse("3.4.0"):  "<no value> in-cluster",
		argoversion.MustParse("3.4.3"):  "<no value> in-cluster",
		argoversion.MustParse("3.4.4"):  "db in-cluster",
		argoversion.Assumed():           "db in-cluster",
	} {
		apps, err := appset.GenerateForClusters(t.Context(), version, set, nil, noClusters)
		if err != nil || len(apps) != 1 {
			t.Fatalf("%s: got %d Applications and error %v", version, len(apps), err)
		}
		if got := kubefields.NestedString(apps[0].Object(), "spec", "project"); got != want {
			t.Errorf("%s: got %q, want %q", version, got, want)
		}
	}
}
