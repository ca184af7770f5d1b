package argocd_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

// The cases follow Argo CD's GetServerVersion and Helm's ParseKubeVersion at these versions. TestDiff runs the platform's version.
func TestKubeVersion(t *testing.T) {
	for argoCD, want := range map[string]string{
		"v2.14.3": "v1.34.0", "v3.2.11": "v1.34.0", "v3.3.0-rc1": "v1.34", "v3.3.2": "v1.34", "v3.3.3": "v1.34.3", "v3.5.1": "v1.34.3", "": "v1.34.3",
	} {
		if got := argocd.KubeVersion(argoCD, "v1.34.3-gke.1"); got != want {
			t.Errorf("Argo CD %s: got %s, want %s", argoCD, got, want)
		}
	}
}
