package facts_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/shared"
)

func TestNewerVersions(t *testing.T) {
	const (
		pod         = "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {future: true, containers: [{name: %s, image: a}]}}"
		application = "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: %s}, spec: {project: a, destination: {}, prune: true}}"
		foreign     = "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: %s}, spec: {project: a, destination: {}, future: true}}"
	)
	type result struct{ Notes, Problems int }
	for name, c := range map[string]struct {
		known        facts.Cluster
		object, name string
		want         result
	}{
		"a known Kubernetes":           {facts.Cluster{KubeVersion: "1.37.9"}, pod, "a", result{0, 1}},
		"a newer Kubernetes":           {facts.Cluster{KubeVersion: "v1.38.0-lke1"}, pod, "a", result{1, 0}},
		"its other rules still hold":   {facts.Cluster{KubeVersion: "1.38"}, pod, "A", result{1, 1}},
		"it has no field of Argo CD":   {facts.Cluster{KubeVersion: "1.38"}, application, "a", result{1, 1}},
		"a known Argo CD":              {facts.Cluster{ArgoCD: "3.6.9"}, application, "a", result{0, 1}},
		"it knows all its fields":      {facts.Cluster{ArgoCD: "3.4"}, foreign, "a", result{0, 1}},
		"a newer Argo CD":              {facts.Cluster{ArgoCD: "v3.7.0-rc1"}, application, "a", result{1, 0}},
		"it has no field of a Pod too": {facts.Cluster{ArgoCD: "4.0"}, pod, "a", result{1, 1}},
	} {
		t.Run(name, func(t *testing.T) {
			request := dryrun.Request{Object: fixture.Tree(t, fmt.Sprintf(c.object, c.name)), KubeVersion: c.known.KubeVersion}
			answer := c.known.Server(&apicheck.Server{}, true).DryRun(t.Context(), request)
			fixture.Same(t, "notes and problems", result{len(c.known.NewerVersions()), len(answer.Problems)}, c.want)
			if len(answer.Problems) == 0 && answer.Unchecked == "" {
				t.Error("an object with an unknown field counts as checked")
			}
		})
	}
}

func TestNewestKubernetesIsThatOfGoMod(t *testing.T) {
	mod := string(fixture.Must(os.ReadFile(shared.InRepo(t, "go.mod"))))
	if want := fmt.Sprintf("k8s.io/api v0.%d.", apitypes.NewestMinor); !strings.Contains(mod, want) {
		t.Errorf("go.mod has no %q", want)
	}
}
