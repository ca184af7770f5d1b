package history

import (
	"context"
	"math"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// noteVersion keeps the platform's version, and the commit that has set it. A merge takes that commit from its parent.
func (p *player) noteVersion(ctx context.Context, n *node) {
	i := slices.IndexFunc(n.files, func(f fileChange) bool { return f.path == layout.SettingsFile })
	if i >= 0 {
		settings := p.readSettings(ctx, n.files[i].after)
		if settings == nil { // The commit that repairs the file does not set the version.
			return
		}
		n.state.version = kubefields.NestedString(settings, "spec", "version")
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
	isUpgrade := slices.ContainsFunc(n.chart, func(c Change) bool { return c.Path == "targetRevision" && c.Before != nil })
	cause := n.state.versionSetBy
	if !isUpgrade || cause == nil || cause.isCut {
		return nil
	}
	if !argocd.SameRevision(n.state.chart.TargetRevision, n.state.version) {
		return nil
	}
	return cause
}

// onlySetsVersion reports whether a commit changes nothing but the platform's version, so that a revert does no more.
func (p *player) onlySetsVersion(ctx context.Context, n *node) bool {
	// Without -m, git lists no file for a merge.
	files, err := p.blobs.Git.Records(ctx, nil, "diff-tree", "-r", "-z", "--no-commit-id", "--name-only", n.id)
	files = slices.DeleteFunc(files, func(file string) bool { return file == "" })
	if err != nil || len(n.files) != 1 || !slices.Equal(files, []string{layout.SettingsFile}) {
		return false
	}
	changed := values.Differences(p.readSettings(ctx, n.files[0].before), p.readSettings(ctx, n.files[0].after), math.MaxInt)
	return len(changed) == 1 && changed[0].String() == "spec.version"
}
