package graph

import (
	"context"
	"errors"
	"io/fs"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render/appset"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// loadSet generates the Applications of a set.
func (n *Node) loadSet(ctx context.Context) {
	g := n.Side.Graph
	n.reads = n.Side.Reader()
	if twin := n.setTwin(ctx); twin != nil {
		n.Clusters = twin.Clusters
		n.Assumptions = slices.Clone(twin.Assumptions)
		n.adopt(twin.Children)
		return
	}
	set := values.Merge(n.Tree, object{"metadata": object{"namespace": n.namespace}})
	openRepo := func(ctx context.Context, url, revision string) (fs.FS, error) {
		n.hasOpenedRepo = true
		return n.generatorFiles(n.reads)(ctx, url, revision)
	}
	apps, err := appset.GenerateForClusters(ctx, n.Side.Loader.ArgoCD, set, openRepo, n.readClusters)
	if (len(apps) > 0 || err != nil) && n.missesMetadata() {
		err = ClustersError("the ApplicationSet uses the labels or annotations of its clusters, and the repo has no cluster Secret")
	}
	duplicate, hasDuplicates := errors.AsType[*appset.DuplicateError](err)
	if hasDuplicates {
		apps, err = duplicate.Valid, nil
	}
	if err == nil && n.Side.count.Load()+int64(len(apps)) > maxNodes {
		err = errTooMany
	}
	if err != nil {
		n.Broken = err
		n.findScope(n.sourcesOfUnknownApps(ctx))
		return
	}
	for _, a := range apps {
		n.Children = append(n.Children, n.Side.Node(g.Generate(a.Object(), n.Declaration), n))
	}
	if hasDuplicates {
		n.failOnDuplicates(ctx, duplicate)
	}
}

// failOnDuplicates marks a set as broken for the names that it generates twice. An Application that had such a name before goes on
// syncing, so all that one of them would read is in the scope of the set.
func (n *Node) failOnDuplicates(ctx context.Context, duplicate *appset.DuplicateError) {
	n.Broken = duplicate
	n.Duplicates = map[string][]*Node{}
	for _, a := range duplicate.Duplicates {
		app := n.Side.Node(n.Side.Graph.Generate(a.Object(), n.Declaration), n)
		app.loadSourcesOnce(ctx)
		n.Duplicates[app.Name] = append(n.Duplicates[app.Name], app)
		for _, reader := range app.Readers() {
			n.scope = append(n.scope, reader.Paths...)
		}
	}
}

// FailsOn reports whether Argo CD fails on a set in a way that keeps it from making or updating the Application of a name.
func (n *Node) FailsOn(name string) bool { return n.Fails() && !n.spares(name) }

// spares reports whether the node is a set that fails only on other names than the given one.
func (n *Node) spares(name string) bool { return n.Duplicates != nil && n.Duplicates[name] == nil }

// setTwin returns the set of the base that generates the same as this one of the work tree, or nil. It has the same declaration
// and clusters, and reads no repo.
func (n *Node) setTwin(ctx context.Context) *Node {
	twin := n.inBase(ctx)
	if twin == nil || twin.Broken != nil || twin.hasOpenedRepo {
		return nil
	}
	if !slices.EqualFunc(twin.Clusters[twin.Side], twin.Clusters[n.Side], EqualClusters) {
		return nil
	}
	return twin
}

// generatorFiles returns the repos of a set's git generators, through a reader.
func (n *Node) generatorFiles(reader *source.Reader) appset.Files {
	return func(ctx context.Context, url, revision string) (fs.FS, error) {
		n.Side.trust(url)
		checkout, err := reader.Repo(ctx, url, revision)
		return checkout.Files, err
	}
}

// LacksApps reports whether the node is a set of which no app is known, although Argo CD may well generate some.
func (n *Node) LacksApps() bool {
	if n.Broken != nil {
		return n.isSet() && IsSkipped(n.Broken)
	}
	return n.AssumesClusters() && len(n.Children) == 0
}

// Fails reports whether the node is Broken, and Argo CD fails on it too.
func (n *Node) Fails() bool { return n.Broken != nil && !IsSkipped(n.Broken) }

// UnknownApps returns the manifests of the Applications that a loaded set can have besides its Children, with the words of
// appset.UnknownPart for what git does not show. It also returns what the generators have read. The node may be nil.
func (n *Node) UnknownApps(ctx context.Context) (apps []map[string]any, read []string) {
	if n == nil || !n.isSet() || (n.Broken == nil && !n.AssumesClusters()) {
		return nil, nil
	}
	reader := n.Side.Reader()
	apps = appset.GenerateUnknown(ctx, n.Side.Loader.ArgoCD, n.Tree, n.generatorFiles(reader))
	isKnown := func(app object) bool {
		hasItsName := func(child *Node) bool { return child.Name == kubefields.NestedString(app, "metadata", "name") }
		return slices.ContainsFunc(n.Children, hasItsName) && !appset.UnknownPart.MatchString(phrase.JSON(app))
	}
	return slices.DeleteFunc(apps, isKnown), reader.Paths
}

// setMay reports whether the applicationsSync policy of a set allows an action: update or delete.
func setMay(set *Node, action string) bool {
	policy := kubefields.NestedString(set.Tree, "spec", "syncPolicy", "applicationsSync")
	return !strings.HasPrefix(policy, "create-") || strings.HasSuffix(policy, action)
}
