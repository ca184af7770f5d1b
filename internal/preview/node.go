package preview

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// A chart can render itself under ever new names, so the levels of owners and the apps of a side are limited.
const maxDepth, maxNodes = 10, 20_000

var errTooMany = limit.Errorf("Applications are nested over %d deep, or there are over %d", maxDepth, maxNodes)

// side is the base or the work tree, with the nodes that were found in it.
type side struct {
	*source.Side
	graph *graph
	nodes sync.Map // by nodeKey
	count atomic.Int64
}

type nodeKey struct {
	*declared
	namespace string
}

// node is an Application or an ApplicationSet on one side.
type node struct {
	*declared
	side *side
	// namespace is that of the Application or set itself. It is empty for a root whose manifest has none.
	namespace string
	depth     int

	loading sync.Once
	// The fields below are set by load.
	inputs []*input
	// broken is why the node yields nothing at all.
	broken error
	// children holds the Applications and sets that the node owns. If hidden is set, there can be more.
	children []*node
	hidden   error
	// reads holds what a set has read, and scope what it may read if it cannot be generated.
	reads *source.Reader
	scope []string
	// clusters is nil unless the node is a set that has run a cluster generator.
	clusters clusters
	// assumptions holds what was taken for granted to load the node. They hold for all that it owns too.
	assumptions []Assumption
}

// node returns the node of a declaration. The owner is nil for a root.
func (s *side) node(d *declared, owner *node) *node {
	n := &node{declared: d, side: s, namespace: kube.NestedString(d.tree, "metadata", "namespace")}
	if owner != nil {
		n.depth = owner.depth + 1
	}
	if owner != nil && !owner.guessed {
		n.namespace = cmp.Or(n.namespace, kube.NestedString(owner.destination(), "namespace"))
	}
	known, isOld := s.nodes.LoadOrStore(nodeKey{d, n.namespace}, n)
	if !isOld {
		s.count.Add(1)
	}
	return known.(*node)
}

// unknown returns a placeholder for a node on a side where its owner's objects are not known.
func (s *side) unknown(n *node, err error) *node {
	placeholder := &node{declared: n.declared, side: s, namespace: n.namespace, broken: err, hidden: err}
	placeholder.leaveEmpty()
	return placeholder
}

// leaveEmpty makes a node that has not been loaded one without sources and objects.
func (n *node) leaveEmpty() { n.loading.Do(func() {}) }

// id identifies the Application or set in its cluster.
func (n *node) id() string {
	return fmt.Sprint(n.tree["kind"], " ", cmp.Or(n.namespace, n.side.graph.ArgoNamespace, argocd.Namespace), "/", n.name)
}

// destination returns nil for a set or an error. The node may be nil.
func (n *node) destination() object {
	if n == nil || n.app == nil {
		return nil
	}
	return kube.NestedMap(n.tree, "spec", "destination")
}

// cluster identifies the destination cluster. It is empty for the one that Argo CD runs in.
func (n *node) cluster() string {
	if n.destination() == nil || !n.app.Remote() {
		return ""
	}
	return kube.NestedString(n.destination(), "server") + kube.NestedString(n.destination(), "name")
}

// load reads the files of the node and finds its children, once.
func (n *node) load(ctx context.Context) {
	n.loading.Do(func() {
		switch {
		case n.err != nil:
			n.broken = n.err
		case n.isSet():
			n.loadSet(ctx)
		default:
			n.loadApp(ctx)
		}
		n.hidden = worse(n.hidden, n.broken)
	})
}

func (n *node) loadApp(ctx context.Context) {
	sources, err := render.Sources(n.app)
	if err != nil && n.depth == 0 && isInKustomization(n.side.Tree, n.file) {
		err = render.Unsupported("the Application is not complete, so it may be a Kustomize patch")
	}
	if err != nil {
		n.broken = err
		return
	}
	identity := n.identity()
	for _, s := range sources {
		in := &input{reads: n.side.Reader(), namespace: n.app.DestinationNamespace(), first: &firstRender{}}
		in.Source = n.side.graph.loader.Load(ctx, in.reads, n.app, n.namespace, s)
		in.key = fmt.Sprintln(identity, s.RepoURL, s.Chart, s.Path, s.TargetRevision, in.Options, in.reads.Content(), in.Err)
		n.inputs = append(n.inputs, in)
		n.assumptions = append(n.assumptions, assumptionsOf(in.Source)...)
	}
	if twin := n.twin(ctx); twin != nil {
		n.hidden = twin.hidden
		for _, child := range twin.children {
			n.children = append(n.children, n.side.node(child.declared, n))
		}
		return
	}
	n.findChildren(ctx)
}

// identity returns what the sources of an app depend on, apart from their own fields and files.
func (n *node) identity() string {
	identity := []any{n.name, n.destination()}
	sources, _, _ := n.app.Sources() // The caller has checked them.
	for _, s := range sources {
		if s.Ref != "" {
			identity = append(identity, s.Ref, s.RepoURL, s.TargetRevision)
		}
	}
	return phrase.JSON(identity)
}

func sameInputs(a, b *node) bool {
	return slices.EqualFunc(a.inputs, b.inputs, func(x, y *input) bool { return x.key == y.key })
}

// objects returns the documents of the sources that render, and the error of a source that does not. An error on which
// Argo CD would fail too wins over one that only leaves the app not compared.
func (n *node) objects(ctx context.Context) (texts []manifest.Text, first error) {
	first = n.broken
	for _, in := range n.inputs {
		more, err := in.objects(ctx)
		texts = append(texts, more...)
		first = worse(first, err)
	}
	return texts, first
}

// readers returns the records of all that the node has read. The node may be nil.
func (n *node) readers() (readers []*source.Reader) {
	if n == nil {
		return nil
	}
	if n.reads != nil {
		readers = append(readers, n.reads)
	}
	for _, in := range n.inputs {
		readers = append(readers, in.reads)
	}
	return readers
}

// assumptionsOf returns what was assumed to load a source.
func assumptionsOf(s *render.Source) (assumptions []Assumption) {
	if s.PluginRuns != "" {
		assumptions = append(assumptions, Assumption{Kind: AssumedPlugin, Detail: "the plugin only runs " + s.PluginRuns + ", with its default options"})
	}
	if s.Encrypted != nil {
		assumptions = append(assumptions, Assumption{Kind: AssumedEncrypted, Detail: "the encrypted values are opaque, since nothing is decrypted"})
	}
	return assumptions
}

// encryptedFiles returns the encrypted files of all sources of a node, which may be nil.
func encryptedFiles(n *node) (files []render.EncryptedFile) {
	if n == nil {
		return nil
	}
	for _, in := range n.inputs {
		files = append(files, in.Encrypted...)
	}
	return files
}

// doubtOfGuess returns the condition under which a root exists, if it is a guess.
func (d *declared) doubtOfGuess() string {
	if !d.guessed {
		return ""
	}
	return "if an Application applies " + d.file + " and prunes"
}
