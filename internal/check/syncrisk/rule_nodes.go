package syncrisk

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// leftNodes finds a DaemonSet whose pods go from some nodes for good.
func leftNodes(c change) []Risk {
	if len(c.differences) == 0 || c.answer.Refused() {
		return nil
	}
	var nodes []string
	for _, n := range workload.Narrowings(manifest.Object{ID: c.id, Tree: c.before.Tree}, manifest.Object{ID: c.id, Tree: c.after.Tree}) {
		nodes = append(nodes, n.Nodes)
	}
	if nodes == nil {
		return nil
	}
	return []Risk{newRisk(LeavesNodes, "it leaves "+phrase.List(slices.Compact(nodes), MaxReasons), "")}
}
