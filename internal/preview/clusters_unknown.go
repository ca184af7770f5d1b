package preview

import (
	"errors"
	"slices"
	"strconv"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
)

// unreadCluster returns a reason if the change edits a cluster Secret that the generators have not read: one that a
// tool renders or patches, or that an operator makes from another object. Otherwise it returns "".
func unreadCluster(apps *graph.Graph, comparisons []*rendered.Comparison) string {
	for _, c := range comparisons {
		if len(c.Differences) == 0 {
			continue
		}
		before := clusterObjects(c.Before.Texts)
		after := clusterObjects(c.After.Texts)
		if hasUnread(apps, apps.Base, before, after) || hasUnread(apps, apps.Work, after, before) {
			return "a cluster Secret of the app " + strconv.Quote(c.Pair.Name()) + " changes, but cannot be read because it is generated or encrypted"
		}
	}
	return ""
}

// clusterObjects returns the objects that are cluster Secrets, or that seem to have the template of one.
func clusterObjects(texts []manifest.Text) []manifest.Object {
	return slices.DeleteFunc(syncrisk.ObjectsWith(texts, argocd.TypeLabel), func(o manifest.Object) bool {
		return o.ID.Group == graph.ArgoGroup || !changeset.ClusterSecret.MatchString(phrase.JSON(o.Tree))
	})
}

// hasUnread reports whether a side has an object that registers a cluster in a way that neither its own files nor the
// objects of the other side do.
func hasUnread(apps *graph.Graph, s *graph.Side, objects, others []manifest.Object) bool {
	other := apps.Base
	if s == apps.Base {
		other = apps.Work
	}
	return slices.ContainsFunc(objects, func(o manifest.Object) bool {
		cluster, isPlain := argocd.ClusterOf(o.Tree)
		isUnchanged := slices.ContainsFunc(others, func(counterpart manifest.Object) bool {
			same, ok := argocd.ClusterOf(counterpart.Tree)
			return (ok && graph.EqualClusters(cluster, same)) || phrase.JSON(o.Tree) == phrase.JSON(counterpart.Tree)
		})
		withoutNamespace := cluster // A tool or the destination can add the namespace.
		withoutNamespace.Namespace = ""
		isInFiles := func(s *graph.Side) bool {
			return graph.HasEqual(apps.ClustersInFiles()[s], cluster) || graph.HasEqual(apps.ClustersInFiles()[s], withoutNamespace)
		}
		isRead := isPlain && isInFiles(s) && !isInFiles(other)
		return !isUnchanged && !isRead
	})
}

// reportClusters lists the sets with a cluster generator that the change can affect in more ways than their apps show.
// One is an unread cluster. The other is a file that an app would read for a cluster that is not known; any set can
// have such an app, so those are only listed if the report would otherwise say that nothing happens.
func reportClusters(apps *graph.Graph, report *result.Report, pairs []*graph.Pair, comparisons []*rendered.Comparison) {
	sets := slices.DeleteFunc(slices.Clone(pairs), func(p *graph.Pair) bool {
		if p.Interest == graph.Unselected || p.After == nil {
			return true
		}
		generatesApps := p.After.Broken == nil || p.After.Duplicates != nil
		return p.After.Clusters == nil || !generatesApps
	})
	if len(sets) == 0 {
		return
	}
	unread := unreadCluster(apps, comparisons)
	isQuiet := !report.Differs() && !report.Incomplete()
	for _, p := range sets {
		entry := entryOf(p)
		listed := slices.IndexFunc(report.Apps, func(a result.App) bool {
			samePlace := a.File == entry.File && a.Line == entry.Line
			return a.Application == "" && a.Set == entry.Set && samePlace
		})
		switch {
		case unread != "" && listed >= 0:
			report.Apps[listed].SetReason(errors.New(unread))
			report.Apps[listed].Cause = result.CauseGenerator
			continue
		case unread != "":
			entry.Reason = unread
		case !isQuiet, listed >= 0:
			continue
		case p.After.AssumesClusters() && p.After.MayReachOtherClusters():
			entry.SetReason(graph.ClustersError("it may generate apps for unknown clusters, and those apps may read a changed file"))
		default:
			continue
		}
		entry.Result = result.NotCompared
		entry.Cause = result.CauseGenerator
		report.Apps = append(report.Apps, entry)
	}
}
