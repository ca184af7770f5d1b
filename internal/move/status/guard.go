package status

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/clusterguard"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// checkGuard adds a finding if git's values belong to another cluster, or if nothing ties them to this one.
func (r *reporter) checkGuard() {
	var uid string
	var exists bool
	if r.in.Repo != nil {
		uid, exists, _ = clusterguard.Read(r.readFile) // validate reports a file that cannot be read.
	}
	differsInClone := uid != "" && r.in.ClusterUID != "" && uid != r.in.ClusterUID
	hasRootApplied := r.root != nil && r.root.Reported().Sync == "Synced" // Then only the clone is behind.
	r.isOtherCluster = (differsInClone && !hasRootApplied) || r.isRootRefusedByGuard()
	isAboutWholeCluster := r.in.Controller != nil && len(r.in.Names) == 0
	switch {
	case r.isOtherCluster:
		r.platform = slices.DeleteFunc(r.platform, func(f finding.Finding) bool { return f.Rule == ruleRootFailing })
		r.platform = slices.Insert(r.platform, 0, finding.Finding{Rule: clusterguard.RuleOther, Severity: finding.Warning, File: layout.GuardFile,
			Message: clusterguard.OtherCluster + ", so the root app applies nothing", Next: r.guardCommand()})
	case !exists && len(r.written) > 0 && isAboutWholeCluster:
		next := r.guardCommand()
		if r.in.ClusterUID == "" {
			next = finding.Prose("as a user with permission to get the Namespace "+clusterguard.Namespace+", run ") + r.reconcileCommand()
		}
		r.platform = append(r.platform, finding.Finding{Rule: clusterguard.RuleMissing, Severity: finding.Info,
			Message: "git has no cluster guard file, so a reinstalled cluster would get this cluster's values", Next: next})
	}
}

// isRootRefusedByGuard reports whether the API server refuses the guard in the root app's comparison or sync.
func (r *reporter) isRootRefusedByGuard() bool {
	if r.root == nil {
		return false
	}
	var messages []string
	if r.rootFailure != nil {
		messages = append(messages, r.root.Reported().Message)
	}
	for _, condition := range r.root.Reported().Errors {
		messages = append(messages, condition.Message)
	}
	return slices.ContainsFunc(messages, func(message string) bool {
		return strings.Contains(message, `"`+clusterguard.Namespace+`"`) && strings.Contains(strings.ToLower(message), "uid")
	})
}

// guardCommand returns the step that writes this cluster's uid. A running controller does that unless it holds an app.
func (r *reporter) guardCommand() finding.Advice {
	if r.in.Controller.Is(controllerstatus.Running) && !r.isOtherCluster {
		return r.pullCommand()
	}
	return r.reconcileCommand()
}
