package syncrisk

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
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

// addLeftNodes makes a warning of that risk for an app that is judged by itself. An update has no report of risks.
func (s *syncing) addLeftNodes(e *Edit) {
	if s.Repo == nil || e.Change != manifest.Changed || e.Answer.Refused() {
		return
	}
	for _, n := range workload.Narrowings(e.PlacedBefore(), e.Placed()) {
		e.Answer.Suspect = append(slices.Clip(e.Answer.Suspect), dryrun.Problem{
			Type: dryrun.Suspect, At: n.At, Message: "its pods leave " + n.Nodes, Next: "check that those nodes do not need it",
		})
	}
}
