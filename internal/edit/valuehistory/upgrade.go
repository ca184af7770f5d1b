package valuehistory

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// noteVersion keeps the platform's version, and the commit that has set it. A merge takes that commit from its parent.
func (p *player) noteVersion(ctx context.Context, n *node) {
	i := slices.IndexFunc(n.Files, func(f gitlog.ChangedFile) bool { return f.Path == layout.SettingsFile })
	if i >= 0 {
		settings := p.readSettings(ctx, n.Files[i].After)
		if settings == nil { // The commit that repairs the file does not set the version.
			return
		}
		n.state.version = kubefields.NestedString(settings, "spec", "version")
	}
	for i := range n.parents {
		before := n.parents[i].state().version
		n.parents[i].hasOtherVersion = before != "" && before != n.state.version
	}
	n.state.versionSetBy = n
	for _, parent := range n.parents {
		if before := parent.state(); before.version == n.state.version {
			n.state.versionSetBy = before.versionSetBy
			return
		}
	}
}

// upgradeCause returns the commit that has set the version to which a node takes the app's chart, or nil.
func (n *node) upgradeCause() *node {
	cause := n.state.versionSetBy
	if !n.changesRevision() || cause == nil || cause.IsCut {
		return nil
	}
	if !argocd.SameRevision(n.state.chart.TargetRevision, n.state.version) {
		return nil
	}
	return cause
}

// changesRevision reports whether a node takes the app's chart from one revision to another.
func (n *node) changesRevision() bool {
	return slices.ContainsFunc(n.chart, func(c Change) bool { return c.Path == "targetRevision" && c.Before != nil })
}

// isUpgrade reports whether a node sets another version of the platform, or is the commit in which the app follows one.
func (n *node) isUpgrade() bool {
	if n.cause() == Platform && n.changesRevision() {
		return true
	}
	revertsTo := slices.IndexFunc(n.parents, func(p parent) bool { return p.number == n.mainline }) // It is -1 unless n is a merge.
	return n.parents[max(revertsTo, 0)].hasOtherVersion
}
