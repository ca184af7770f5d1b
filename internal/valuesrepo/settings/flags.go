package settings

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Upstream plans to keep the flags of the apps in env/settings/cluster.yaml, as spec.apps.<name>.enabled (apl-core issue 3581).

// ClusterFile is the platform's file of cluster settings.
const ClusterFile = "env/settings/cluster.yaml"

// FlagConflict checks whether the cluster file sets a flag to a value other than the given one from apps.yaml. If so,
// it returns the cluster file's value and position; otherwise it returns "". The flag's path begins with the app's
// name. The document may be nil.
func FlagConflict(cluster *values.Document, flag values.Path, value any) string {
	if cluster == nil || value == nil {
		return ""
	}
	other, _ := values.Lookup(cluster.Values, FlagPath(flag))
	if on, isBool := other.(bool); isBool && value == !on {
		line, _ := cluster.Position(FlagPath(flag))
		return fmt.Sprintf("%t at %s:%d", on, ClusterFile, line)
	}
	return ""
}

// FlagPath returns the path of a flag in the cluster file.
func FlagPath(flag values.Path) values.Path {
	return append(values.Path{}.Key("spec").Key("apps"), flag...)
}
