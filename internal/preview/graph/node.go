package graph

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
)

// A chart can render itself under ever new names, so the levels of owners and the apps of a side are limited.
const maxDepth, maxNodes = 10, 20_000

var errTooMany = limit.Errorf("Applications are nested over %d deep, or there are over %d", maxDepth, maxNodes)

// Side is the base or the work tree, with the nodes that were found in it.
type Side struct {
	*source.Side
	Graph *Graph
	// Loader is that of the graph, unless the change brings the work tree another Argo CD.
	Loader *render.Loader
	nodes  sync.Map // by nodeKey
	count  atomic.Int64

	kustomizations concurrent.Cache[struct{}, Kustomizations]
}

type nodeKey struct {
	*Declaration
	namespace string
}

// Node is an Application or an ApplicationSet on one side.
type Node struct {
	*Declaration
	Side *Side
	// namespace is that of the Application or set itself. It is empty for a root whose manifest has none.
	namespace string
	depth     int
	// finder is the first owner among whose objects the node was found, or nil.
	finder *Node

	loading, loadingSources sync.Once
	// The fields below are set by load.
	Inputs []*Input
	// Broken is why the node yields nothing at all. Only a set with Duplicates still has its other Children.
	Broken error
	// Duplicates holds the Applications of each name that a set generates twice. Their sources are loaded.
	Duplicates map[string][]*Node
	// Children holds the Applications and sets that the node owns. If Hidden is set, there can be more.
	Children []*Node
	Hidden   error
	// Unfinished holds the Applications that an assumed chart renders from a missing value. They are not among its Children.
	Unfinished []*Declaration
	// reads holds what a set has read, and scope what it may read if it cannot be generated.
	reads *source.Reader
	scope []string
	// hasOpenedRepo is true if a generator of the set has asked for a repo.
	hasOpenedRepo bool
	// scopeElsewhere holds what such a set may read of other repos.
	scopeElsewhere []source.Place
	// Clusters is nil unless the node is a set that has run a cluster generator.
	Clusters clusters
	// Assumptions holds what was taken for granted to load the node. They hold for all that it owns too.
	Assumptions []result.Assumption

	// lastRender is the latest result of renderedWith.
	lastRender atomic.Pointer[editedRender]
}

// Node returns the node of a declaration. The owner is nil for a root.
func (s *Side) Node(d *Declaration, owner *Node) *Node {
	n := &Node{Declaration: d, Side: s, finder: owner, namespace: kubefields.NestedString(d.Tree, "metadata", "namespace")}
	if owner != nil {
		n.depth = owner.depth + 1
	}
	if owner != nil && !owner.Guessed {
		n.namespace = cmp.Or(n.namespace, kubefields.NestedString(owner.Destination(), "namespace"))
	}
	known, isOld := s.nodes.LoadOrStore(nodeKey{d, n.namespace}, n)
	if !isOld {
		s.count.Add(1)
	}
	return known.(*Node)
}

// unknown returns a placeholder for a node on a side where its owner's objects are not known.
func (s *Side) unknown(n *Node, err error) *Node {
	placeholder := &Node{Declaration: n.Declaration, Side: s, namespace: n.namespace, Broken: err, Hidden: err}
	placeholder.LeaveEmpty()
	return placeholder
}

// LeaveEmpty makes a node that has not been loaded one without sources and objects.
func (n *Node) LeaveEmpty() {
	n.loading.Do(func() {})
	n.loadingSources.Do(func() {})
}

// ID identifies the Application or set in its cluster.
func (n *Node) ID() string {
	return fmt.Sprint(n.Tree["kind"], " ", cmp.Or(n.namespace, n.Side.Graph.ArgoNamespace, argocd.Namespace), "/", n.Name)
}

// Destination returns nil for a set or an error. The node may be nil.
func (n *Node) Destination() object {
	if n == nil || n.App == nil {
		return nil
	}
	return kubefields.NestedMap(n.Tree, "spec", "destination")
}

// Cluster identifies the destination cluster. It is empty for the one that Argo CD runs in.
func (n *Node) Cluster() string {
	if n.Destination() == nil || !n.App.Remote() {
		return ""
	}
	return kubefields.NestedString(n.Destination(), "server") + kubefields.NestedString(n.Destination(), "name")
}

// load reads the files of the node and finds its children, once.
func (n *Node) load(ctx context.Context) {
	n.loading.Do(func() {
		switch {
		case n.Err != nil:
			n.Broken = n.Err
		case n.isSet():
			n.loadSet(ctx)
		default:
			n.loadApp(ctx)
		}
		n.followLoops(ctx)
		n.Hidden = Worse(n.Hidden, n.Broken)
	})
}

// loadSources reads the files of an Application's sources.
func (n *Node) loadSources(ctx context.Context) {
	details := n.details()
	err := details.specErr
	if err != nil && n.depth == 0 && changeset.IsInKustomization(n.Side.Tree, n.File) {
		err = render.Unsupported("the Application is not complete, so it may be a Kustomize patch")
	}
	if err != nil {
		n.Broken = err
		return
	}
	for _, s := range details.sources {
		in := n.loadInput(ctx, s)
		in.Key = fmt.Sprintln(details.identity, s.RepoURL, s.Chart, s.Path, s.TargetRevision, in.Options, in.Reads.Content(), in.Err)
		if g := n.Side.Graph; g.Work.Loader != g.Base.Loader {
			in.Key += n.Side.Loader.ToolsOf(in.Source)
		}
		n.Inputs = append(n.Inputs, in)
		n.Assumptions = append(n.Assumptions, assumptionsOf(in.Source)...)
	}
}

func (n *Node) loadSourcesOnce(ctx context.Context) {
	n.loadingSources.Do(func() { n.loadSources(ctx) })
}

func (n *Node) loadApp(ctx context.Context) {
	n.loadSourcesOnce(ctx)
	if n.Broken != nil {
		return
	}
	if twin := n.twin(ctx); twin != nil {
		n.Hidden = twin.Hidden
		n.Unfinished = twin.Unfinished
		for i, in := range twin.Inputs {
			n.Inputs[i].Hidden = in.Hidden
		}
		n.adopt(twin.Children)
		return
	}
	n.findChildren(ctx)
}

func sameInputs(a, b *Node) bool {
	return slices.EqualFunc(a.Inputs, b.Inputs, func(x, y *Input) bool { return x.Key == y.Key })
}

// Objects returns the documents of the sources that render, and the error of a source that does not. An error on which
// Argo CD would fail too wins over one that only leaves the app not compared.
func (n *Node) Objects(ctx context.Context) ([]manifest.Text, error) {
	return n.ObjectsReusing(ctx, nil, nil)
}

// ObjectsReusing is like Objects, and saves work with the documents and the parsed templates of the other side.
func (n *Node) ObjectsReusing(ctx context.Context, known []manifest.Text, parsed *helmengine.Parsed) (texts []manifest.Text, first error) {
	first = n.Broken
	for _, in := range n.Inputs {
		more, err := in.ObjectsReusing(ctx, known, parsed)
		texts = append(texts, more...)
		first = Worse(first, err)
	}
	return texts, first
}

// Readers returns the records of all that the node has read. The node may be nil.
func (n *Node) Readers() (readers []*source.Reader) {
	if n == nil {
		return nil
	}
	if n.reads != nil {
		readers = append(readers, n.reads)
	}
	for _, in := range n.Inputs {
		readers = append(readers, in.Reads)
	}
	return readers
}

// assumptionsOf returns what was assumed to load a source.
func assumptionsOf(s *render.Source) (assumptions []result.Assumption) {
	if s.PluginRuns != "" {
		assumptions = append(assumptions, result.Assumption{Kind: result.AssumedPlugin, Detail: "the config management plugin only runs " + s.PluginRuns + ", with its default options"})
	}
	if s.Encrypted != nil {
		assumptions = append(assumptions, result.Assumption{Kind: result.AssumedEncrypted, Detail: "the encrypted values, which are never decrypted, do not affect the result"})
	}
	return assumptions
}

// AllInputs returns the inputs of a node, which may be nil.
func (n *Node) AllInputs() []*Input {
	if n == nil {
		return nil
	}
	return n.Inputs
}

// EncryptedFiles returns the encrypted files of all sources of a node, which may be nil.
func EncryptedFiles(n *Node) (files []render.EncryptedFile) {
	for _, in := range n.AllInputs() {
		files = append(files, in.Encrypted...)
	}
	return files
}

// doubtOfGuess returns the condition under which a root exists, if it is a guess.
func (d *Declaration) doubtOfGuess() string {
	switch {
	case !d.Guessed:
		return ""
	case d.Set != "":
		return "if the ApplicationSet " + d.Set + " generates this app with pruning enabled"
	}
	return "if an Application applies " + d.File + " and prunes"
}
