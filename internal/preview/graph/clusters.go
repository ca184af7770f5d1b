package graph

import (
	"cmp"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/appset"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// ClustersFlag names the flag that makes the clusters known.
const ClustersFlag = "-f with the cluster Secrets"

// ClustersError is the error of a set whose result depends on clusters that are not known.
type ClustersError string

func (e ClustersError) Error() string { return string(e) + "; " + e.NextStep().String() }

// NextStep returns the end of the message, for finding.Split.
func (ClustersError) NextStep() finding.Advice { return "pass " + ClustersFlag }

func (e ClustersError) Unwrap() error { return appset.ErrUnsupported }

// clusters holds the clusters that have a Secret, for each side.
type clusters map[*Side][]argocd.Cluster

// findClusters reads the cluster Secrets that are plain manifests of the repo.
func (g *Graph) findClusters() clusters {
	found := clusters{}
	byDigest := map[string][]argocd.Cluster{}
	for _, s := range []*Side{g.Work, g.Base} {
		for _, name := range group.Where(s.Tree.Paths(), s.isPlainManifest) {
			digest := s.Tree.Digest(name)
			if _, known := byDigest[digest]; !known {
				byDigest[digest] = argocd.ReadClusters(yamltext.AsUTF8(s.Tree.Peek(name)))
			}
			found[s] = append(found[s], byDigest[digest]...)
		}
	}
	return found
}

// isPlainManifest reports whether a file can have objects that need no tool.
func (s *Side) isPlainManifest(name string) bool {
	isData := changeset.IsData(name) && !changeset.IsInToolFolder(name)
	return isData && changeset.TemplatesOf(s.Tree, name) == "" && !s.Graph.Ignores(name)
}

// filesWithClusters returns the files of the side that have a cluster Secret.
func (s *Side) filesWithClusters() []string {
	return group.Where(s.Tree.Paths(), func(name string) bool {
		return s.isPlainManifest(name) && len(argocd.ReadClusters(yamltext.AsUTF8(s.Tree.Peek(name)))) > 0
	})
}

// clustersOf returns the clusters that the Argo CD of an app or set knows. A Secret of -f replaces its namesake in the repo,
// unless the change edits that.
func (g *Graph) clustersOf(n *Node) clusters {
	namespace := g.ArgoNamespace
	if namespace == "" && render.IsUsualNamespace(n.namespace) {
		namespace = n.namespace
	}
	visible := func(list []argocd.Cluster) (kept []argocd.Cluster) {
		for _, c := range list {
			inNamespace := namespace == "" || cmp.Or(c.Namespace, namespace) == namespace
			if inNamespace && !HasEqual(kept, c) {
				kept = append(kept, c)
			}
		}
		return kept
	}
	base := visible(g.ClustersInFiles()[g.Base])
	work := visible(g.ClustersInFiles()[g.Work])
	for _, given := range visible(g.Clusters) {
		isSame := func(c argocd.Cluster) bool { return c.Name == given.Name }
		isOther := func(c argocd.Cluster) bool { return !isSame(c) }
		before := slices.DeleteFunc(slices.Clone(base), isOther)
		after := slices.DeleteFunc(slices.Clone(work), isOther)
		if slices.EqualFunc(before, after, EqualClusters) {
			base = append(slices.DeleteFunc(base, isSame), given)
			work = append(slices.DeleteFunc(work, isSame), given)
		} else if len(before) == 0 {
			base = append(base, given)
		}
	}
	return clusters{g.Base: base, g.Work: work}
}

// EqualClusters reports whether two Secrets describe a cluster alike.
func EqualClusters(a, b argocd.Cluster) bool {
	return a.Secret == b.Secret && reflect.DeepEqual(a, b)
}

// HasEqual reports whether a list has an equal cluster.
func HasEqual(list []argocd.Cluster, c argocd.Cluster) bool {
	return slices.ContainsFunc(list, func(other argocd.Cluster) bool { return EqualClusters(c, other) })
}

// names returns the names of the clusters of both sides, sorted.
func (c clusters) names() (names []string) {
	for _, list := range c {
		for _, cluster := range list {
			names = append(names, cluster.Name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// readClusters gives a set the clusters of its side, and states the assumption.
func (n *Node) readClusters() ([]argocd.Cluster, error) {
	g := n.Side.Graph
	if n.Clusters == nil {
		n.Clusters = g.clustersOf(n)
		detail := "the only cluster is the local one"
		if names := n.Clusters.names(); names != nil {
			const few = 3
			detail = "the only clusters are the local one and those with a cluster Secret in the repo (" + phrase.List(names, few) + ")"
		}
		if g.Clusters == nil {
			n.Assumptions = append(n.Assumptions, result.Assumption{Kind: result.AssumedClusters, Detail: detail, Flag: ClustersFlag})
		}
	}
	seen := map[string]bool{}
	for _, c := range n.Clusters[n.Side] {
		if seen[c.Name] { // They are usually meant for different installations of Argo CD.
			return nil, ClustersError(fmt.Sprintf("several cluster Secrets in git define the cluster %q, and it is unknown which one Argo CD uses", c.Name))
		}
		seen[c.Name] = true
	}
	return n.Clusters[n.Side], nil
}

// AssumesClusters reports whether the node, which may be nil, is a set with a cluster generator and no clusters of -f.
func (n *Node) AssumesClusters() bool {
	return n != nil && n.Clusters != nil && n.Side.Graph.Clusters == nil
}

// KnowsNoSecret is like assumesClusters, but only holds if the repo has no cluster Secret either.
func (n *Node) KnowsNoSecret() bool {
	return n.AssumesClusters() && len(n.Clusters[n.Side.Graph.Base])+len(n.Clusters[n.Side.Graph.Work]) == 0
}

// metadataParameter matches an action of a set's template that uses the labels or annotations of a cluster.
var metadataParameter = regexp.MustCompile(`\{\{[^}]*\bmetadata\b`)

// missesMetadata reports whether a set was made for clusters with a Secret, so that the local one cannot replace them.
func (n *Node) missesMetadata() bool {
	return n.KnowsNoSecret() && metadataParameter.MatchString(n.spec())
}

// losesCluster reports whether a set drops an app whose destination has no Secret any more. The controller then removes
// the finalizer, since it can no longer reach the objects.
func (p *Pair) losesCluster() bool {
	if !p.HasSetAsOwner() || p.Owner.After == nil {
		return false
	}
	g := p.Before.Side.Graph
	known := p.Owner.After.Clusters
	wasKnown := p.Before.Cluster() != "" && slices.ContainsFunc(known[g.Base], p.Before.deploysTo)
	return wasKnown && !slices.ContainsFunc(known[g.Work], p.Before.deploysTo)
}

// deploysTo reports whether a cluster is the destination of an app.
func (n *Node) deploysTo(c argocd.Cluster) bool {
	if name := kubefields.NestedString(n.Destination(), "name"); name != "" {
		return c.Name == name
	}
	return strings.TrimRight(c.Server, "/") == strings.TrimRight(kubefields.NestedString(n.Destination(), "server"), "/")
}

// SkippingSecret returns the name of the Secret that tells Argo CD to skip all apps of the node's cluster, or "". The node may be
// nil. A repo can hold several installations, so all Secrets of that cluster have to agree.
func (n *Node) SkippingSecret() (name string) {
	if n == nil || n.Destination() == nil {
		return ""
	}
	g := n.Side.Graph
	isSkipped := func(c argocd.Cluster) bool { return argocd.SkipsReconcile(c.Annotations[argocd.SkipReconcile]) }
	if !slices.ContainsFunc(g.ClustersInFiles()[n.Side], isSkipped) && !slices.ContainsFunc(g.Clusters, isSkipped) {
		return "" // This spares most repos the comparison of all Secrets, for each app.
	}
	for _, c := range group.Where(g.clustersOf(n)[n.Side], n.deploysTo) {
		if !isSkipped(c) {
			return ""
		}
		name = c.Secret
	}
	return name
}

// fateWithoutCluster returns the fate of the objects of an app that loses its cluster. If the change also edits the set
// or its files, the set can drop the app while the cluster is still there.
func (p *Pair) fateWithoutCluster(f Fate) Fate {
	set := p.Owner
	if set.SameSpec() && set.Before.reads != nil && set.Before.reads.Content() == set.After.reads.Content() {
		return Fate{Kept: "Argo CD no longer knows its cluster"}
	}
	f.condition = phrase.Join(", ", f.condition, "unless its cluster Secret is deleted first")
	return f
}

// ErrNoCluster is the error of a set that has no apps for the assumed clusters.
const ErrNoCluster ClustersError = "the ApplicationSet generates no app, possibly because its clusters are not defined in git"
