package preview

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/appset"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// unreadCluster returns a reason if the change edits a cluster Secret that the generators have not read: one that a
// tool renders or patches, or that an operator makes from another object. Otherwise it returns "".
func unreadCluster(apps *graph, comparisons []*comparison) string {
	for _, c := range comparisons {
		if len(c.differences) == 0 {
			continue
		}
		before := clusterObjects(c.before.texts)
		after := clusterObjects(c.after.texts)
		if hasUnread(apps, apps.base, before, after) || hasUnread(apps, apps.work, after, before) {
			return c.pair.name() + " changes a cluster whose Secret is no plain manifest"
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
func hasUnread(apps *graph, s *side, objects, others []manifest.Object) bool {
	other := apps.base
	if s == apps.base {
		other = apps.work
	}
	return slices.ContainsFunc(objects, func(o manifest.Object) bool {
		cluster, isPlain := appset.ClusterOf(o.Tree)
		isUnchanged := slices.ContainsFunc(others, func(counterpart manifest.Object) bool {
			same, ok := appset.ClusterOf(counterpart.Tree)
			return (ok && equalClusters(cluster, same)) || phrase.JSON(o.Tree) == phrase.JSON(counterpart.Tree)
		})
		withoutNamespace := cluster // A tool or the destination can add the namespace.
		withoutNamespace.Namespace = ""
		isInFiles := func(s *side) bool {
			return hasEqual(apps.clustersInFiles()[s], cluster) || hasEqual(apps.clustersInFiles()[s], withoutNamespace)
		}
		isRead := isPlain && isInFiles(s) && !isInFiles(other)
		return !isUnchanged && !isRead
	})
}

// reportClusters lists the sets with a cluster generator that the change can affect in more ways than their apps show.
// One is an unread cluster. The other is a file that an app would read for a cluster that is not known; any set can
// have such an app, so those are only listed if the report would otherwise say that nothing happens.
func reportClusters(ctx context.Context, apps *graph, report *Report, pairs []*pair, comparisons []*comparison) {
	sets := slices.DeleteFunc(slices.Clone(pairs), func(p *pair) bool {
		readsClusters := p.after != nil && p.after.clusters != nil && p.after.broken == nil
		return p.interest == none || !readsClusters
	})
	if len(sets) == 0 {
		return
	}
	unread := unreadCluster(apps, comparisons)
	isQuiet := !report.Differs() && !report.Incomplete()
	for _, p := range sets {
		entry := entryOf(p)
		listed := slices.IndexFunc(report.Apps, func(a App) bool {
			samePlace := a.File == entry.File && a.Line == entry.Line
			return a.Application == "" && a.Set == entry.Set && samePlace
		})
		switch {
		case unread != "" && listed >= 0:
			report.Apps[listed].Reason = unread
			report.Apps[listed].Cause = CauseGenerator
			continue
		case unread != "":
			entry.Reason = unread
		case !isQuiet, listed >= 0:
			continue
		case p.after.assumesClusters() && p.after.mayReachOtherClusters(ctx):
			entry.Reason = clustersError("its apps for clusters that are not known may read a changed file").Error()
		default:
			continue
		}
		entry.Result = NotCompared
		entry.Cause = CauseGenerator
		report.Apps = append(report.Apps, entry)
	}
}
