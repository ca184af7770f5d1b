package syncrisk

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/references"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// brokenProbes finds a probe that comes to name a port which its container lacks. The API server accepts that.
func brokenProbes(c change) (risks []Risk) {
	if c.answer.Refused() || c.after.Hook {
		return nil
	}
	earlier := references.UnresolvedProbes(c.before)
	for _, probe := range references.UnresolvedProbes(c.after) {
		isOld := func(old references.Probe) bool { return old.Kind == probe.Kind && old.Port == probe.Port }
		if slices.ContainsFunc(earlier, isOld) {
			continue
		}
		risks = append(risks, Risk{
			Kind: BrokenReference, Paths: []values.Path{probe.At},
			Reason: "the container " + probe.Container + " has no port " + probe.Port + " for its " + probe.Kind + ", so new pods never become ready",
			Next:   finding.Prose("give the probe the name or the number of one of that container's ports"),
		})
	}
	return risks
}
