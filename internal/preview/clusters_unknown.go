package preview

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/appset"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

const errNoCluster clustersError = "it generates nothing for the known clusters"

// doubtClusters leaves out what only follows from the assumed clusters: that a set has no apps, and that an app fails
// whose source is named after the local cluster.
func (c *comparison) doubtClusters() {
	p := c.pair
	if p.node().assumesClusters() && !p.hasChildren() {
		for _, side := range []*rendered{&c.before, &c.after} {
			if side.node != nil && side.failed == nil {
				side.failed = errNoCluster
			}
		}
	}
	neverRendered := c.after.failed != nil && !skipped(c.after.failed) && (p.before == nil || c.before.failed != nil)
	if neverRendered && p.hasSetAsOwner() && p.owner.after.knowsNoSecret() {
		spec := kube.NestedMap(p.after.tree, "spec")
		if strings.Contains(phrase.JSON([]any{spec["source"], spec["sources"]}), argocd.InClusterName) {
			c.after.failed = clustersError("it does not render for the local cluster, the only known one")
		}
	}
}

func (p *pair) hasChildren() bool {
	return p.before != nil && len(p.before.children) > 0 || p.after != nil && len(p.after.children) > 0
}

// unreadCluster returns a reason if the change edits a cluster Secret that the generators have not read: one that a
// tool renders or patches, or that an operator makes from another object. Otherwise it returns "".
func (r *run) unreadCluster(comparisons []*comparison) string {
	for _, c := range comparisons {
		if len(c.differences) == 0 {
			continue
		}
		before := clusterObjects(c.before.texts)
		after := clusterObjects(c.after.texts)
		if r.hasUnread(r.base, before, after) || r.hasUnread(r.work, after, before) {
			return c.Name + " changes a cluster whose Secret is no plain manifest"
		}
	}
	return ""
}

// clusterObjects returns the objects that are cluster Secrets, or that seem to have the template of one.
func clusterObjects(texts []manifest.Text) []manifest.Object {
	return slices.DeleteFunc(objectsWith(texts, appset.SecretTypeLabel), func(o manifest.Object) bool {
		return o.ID.Group == argoGroup || !clusterSecret.MatchString(phrase.JSON(o.Tree))
	})
}

// hasUnread reports whether a side has an object that registers a cluster in a way that neither its own files nor the
// objects of the other side do.
func (r *run) hasUnread(s *side, objects, others []manifest.Object) bool {
	other := r.base
	if s == r.base {
		other = r.work
	}
	return slices.ContainsFunc(objects, func(o manifest.Object) bool {
		cluster, isPlain := appset.ClusterOf(o.Tree)
		isUnchanged := slices.ContainsFunc(others, func(counterpart manifest.Object) bool {
			same, ok := appset.ClusterOf(counterpart.Tree)
			return ok && equalClusters(cluster, same) || phrase.JSON(o.Tree) == phrase.JSON(counterpart.Tree)
		})
		withoutNamespace := cluster // A tool or the destination can add the namespace.
		withoutNamespace.Namespace = ""
		isInFiles := func(s *side) bool {
			return hasEqual(r.clustersInFiles()[s], cluster) || hasEqual(r.clustersInFiles()[s], withoutNamespace)
		}
		isRead := isPlain && isInFiles(s) && !isInFiles(other)
		return !isUnchanged && !isRead
	})
}

// reportClusters lists the sets with a cluster generator that the change can affect in more ways than their apps show.
// One is an unread cluster. The other is a file that an app would read for a cluster that is not known; any set can
// have such an app, so those are only listed if the report would otherwise say that nothing happens.
func (r *run) reportClusters(ctx context.Context, report *Report, pairs []*pair, comparisons []*comparison) {
	sets := slices.DeleteFunc(slices.Clone(pairs), func(p *pair) bool {
		return p.interest == none || p.after == nil || p.after.clusters == nil || p.after.broken != nil
	})
	if len(sets) == 0 {
		return
	}
	unread := r.unreadCluster(comparisons)
	isQuiet := !report.Differs() && !report.Incomplete()
	for _, p := range sets {
		entry := entryOf(p)
		listed := slices.IndexFunc(report.Apps, func(a App) bool {
			return a.Application == "" && a.Set == entry.Set && a.File == entry.File && a.Line == entry.Line
		})
		switch {
		case unread != "" && listed >= 0:
			report.Apps[listed].Reason = unread
			report.Apps[listed].Cause = CauseGenerator
			continue
		case unread != "":
			entry.Reason = unread
		case isQuiet && listed < 0 && p.after.assumesClusters() && r.mayReachOtherClusters(ctx, p.after):
			entry.Reason = clustersError("its apps for clusters that are not known may read a changed file").Error()
		default:
			continue
		}
		entry.Result = NotCompared
		entry.Cause = CauseGenerator
		report.Apps = append(report.Apps, entry)
	}
}

// mayReachOtherClusters reports whether the change touches a file that the apps of a set can read, for any cluster.
func (r *run) mayReachOtherClusters(ctx context.Context, set *node) bool {
	if !r.changes.anyDeployable() {
		return false
	}
	standIn := &node{declared: set.declared, side: set.side, reads: set.side.Reader()}
	standIn.findScope(ctx)
	return slices.ContainsFunc(slices.Concat(standIn.scope, standIn.reads.Paths), r.changes.touch)
}
