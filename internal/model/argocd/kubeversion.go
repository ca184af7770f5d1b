package argocd

import (
	"fmt"

	"k8s.io/apimachinery/pkg/util/version"
)

// KubeVersion returns the version that templates see when a version of Argo CD renders for a version of Kubernetes.
// Argo CD drops a suffix such as -gke.1, and before 3.3.3 also the patch number. An unknown Argo CD counts as current.
func KubeVersion(argoCD, kubernetes string) string {
	server, err := version.ParseGeneric(kubernetes)
	if err != nil {
		return kubernetes // the render reports it
	}
	switch running, err := version.ParseGeneric(argoCD); {
	case err != nil || !running.LessThan(version.MajorMinor(3, 3).WithPatch(3)):
		return "v" + server.String()
	case running.LessThan(version.MajorMinor(3, 3)): // Helm before 3.19 adds the 0
		return fmt.Sprintf("v%d.%d.0", server.Major(), server.Minor())
	}
	return fmt.Sprintf("v%d.%d", server.Major(), server.Minor())
}
