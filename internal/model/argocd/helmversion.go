package argocd

import (
	"k8s.io/apimachinery/pkg/util/version"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
)

// BundledHelm returns the Helm version that an Argo CD version ships with, such as v3.18.4 for v3.2.11. It returns ""
// for an unknown version.
func BundledHelm(argoCD string) string {
	running, err := version.ParseGeneric(argoCD)
	if err != nil {
		return ""
	}
	return argoversion.BundledHelm(version.MajorMinor(running.Major(), running.Minor()).String())
}

// IsVersion3 reports whether a version of Argo CD, such as v3.2.11 or 2.14.3-rc1, is 3.0 or later. The second result is
// false if the text is no version.
func IsVersion3(argoCD string) (is, known bool) {
	running, err := version.ParseGeneric(argoCD)
	return err == nil && running.Major() >= 3, err == nil
}
