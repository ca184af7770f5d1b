package plugin

import (
	"github.com/spf13/cobra"
)

// noCluster annotates commands that ask no cluster.
const noCluster = "kubectl-apl/no-cluster"

// withoutCluster marks a command, and those below it, as working offline. It still takes the connection flags, which
// kubectl's users give to every command by an alias.
func withoutCluster(cmd *cobra.Command) *cobra.Command {
	cmd.Annotations = map[string]string{noCluster: "true"}
	return cmd
}

// AsksCluster reports whether a command can ask a cluster, so that the flags of the connection mean something to it.
func AsksCluster(cmd *cobra.Command) bool {
	for ; cmd != nil; cmd = cmd.Parent() {
		if cmd.Annotations[noCluster] != "" {
			return false
		}
	}
	return true
}
