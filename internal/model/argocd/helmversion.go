package argocd

import (
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
)

// BundledHelm returns the Helm version that an Argo CD version ships with, such as v3.18.4 for v3.2.11. It returns ""
// for an unknown version.
func BundledHelm(version string) string {
	parts := strings.SplitN(strings.TrimPrefix(version, "v"), ".", 3)
	if len(parts) < 2 {
		return ""
	}
	return argoversion.BundledHelm(parts[0] + "." + parts[1])
}

// AtLeast reports whether a version such as v3.2.11 or 2.14.3-rc1 is major.minor or later. The second result is false
// if the version cannot be parsed.
func AtLeast(version string, major, minor int) (is, known bool) {
	parts := strings.SplitN(strings.TrimPrefix(version, "v"), ".", 3)
	if len(parts) < 2 {
		return false, false
	}
	a, errA := strconv.Atoi(parts[0])
	b, errB := strconv.Atoi(parts[1])
	if errA != nil || errB != nil {
		return false, false
	}
	return slices.Compare([]int{a, b}, []int{major, minor}) >= 0, true
}
