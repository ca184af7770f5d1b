// Package appflags reads the flags of apps from env/settings/cluster.yaml, where upstream plans to keep them
// (spec.apps.<name>.enabled, apl-core issue 3581), and compares them with env/settings/apps.yaml.
package appflags

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// File is the platform's file of cluster settings.
const File = "env/settings/cluster.yaml"

// Conflict describes where the cluster file contradicts the value that apps.yaml has for a flag, or returns "". The
// flag's path begins with the app's name. cluster is nil when the repo has no such file.
func Conflict(cluster *values.Document, flag values.Path, value any) string {
	if cluster == nil || value == nil {
		return ""
	}
	other, _ := values.Lookup(cluster.Values, Path(flag))
	if on, isBool := other.(bool); isBool && value == !on {
		line, _ := cluster.Position(Path(flag))
		return fmt.Sprintf("%t at %s:%d", on, File, line)
	}
	return ""
}

// Path returns where the cluster file has a flag.
func Path(flag values.Path) values.Path {
	return append(values.Path{}.Key("spec").Key("apps"), flag...)
}
