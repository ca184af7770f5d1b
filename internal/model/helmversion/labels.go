package helmversion

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// VersionLabel reports whether a path is an object's own label for the version of its chart or app.
func VersionLabel(at values.Path) bool {
	return len(at) == 3 && at[0].Key == "metadata" && at[1].Key == "labels" &&
		slices.Contains([]string{"helm.sh/chart", "app.kubernetes.io/version", "chart"}, at[2].Key)
}
