package preview

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"text/template"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/engine"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/random"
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
	run   *run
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

// input is a source of an Application, with what it has read.
type input struct {
	*render.Source
	reads *source.Reader
	// key is equal for sources that render the same objects.
	key       string
	namespace string // the default of its objects

	rendering sync.Once
	output    random.Side
	failed    error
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

// unknown returns a stand-in for a node on a side where its owner's objects are not known.
func (s *side) unknown(n *node, err error) *node {
	standIn := &node{declared: n.declared, side: s, namespace: n.namespace, broken: err, hidden: err}
	standIn.loading.Do(func() {})
	return standIn
}

// id identifies the Application or set in its cluster.
func (n *node) id() string {
	return fmt.Sprint(n.tree["kind"], " ", cmp.Or(n.namespace, n.side.run.ArgoNamespace, argocd.Namespace), "/", n.name)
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
		in := &input{reads: n.side.Reader(), namespace: n.app.DestinationNamespace()}
		in.Source = n.side.run.loader.Load(ctx, in.reads, n.app, n.namespace, s)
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

// objects returns the documents that Argo CD applies, with their random parts pinned. It renders once.
func (in *input) objects(ctx context.Context) ([]manifest.Text, error) {
	return in.objectsWith(ctx, nil, nil)
}

// objectsWith is like objects, and saves work with the documents and the parsed templates of the other side.
func (in *input) objectsWith(ctx context.Context, known []manifest.Text, parsed *engine.Parsed) ([]manifest.Text, error) {
	in.rendering.Do(func() {
		in.output, in.failed = random.Pinned(ctx, func(ctx context.Context, functions template.FuncMap) ([]manifest.Text, error) {
			options := render.Options{Known: helmtemplate.AsKnown(slices.Concat(known, in.output.Texts)), Engine: engine.Options{Functions: functions, Parsed: parsed}}
			documents, err := in.Render(ctx, options)
			texts, _ := helmtemplate.Applied(documents, in.namespace)
			return texts, err
		})
	})
	return in.output.Texts, in.failed
}

// renderChart renders the chart of the source again, with other values or options.
func (in *input) renderChart(ctx context.Context, release *render.Release, user object) ([]manifest.Text, error) {
	texts, err := release.Render(ctx, user)
	for i := range texts {
		texts[i].Namespace = in.namespace // helm.namespace only changes what the templates see.
	}
	return texts, err
}

// objects returns the documents of the sources that render, and the error of another one. A failure comes first.
func (n *node) objects(ctx context.Context) (texts []manifest.Text, first error) {
	first = n.broken
	for _, in := range n.inputs {
		more, err := in.objects(ctx)
		texts = append(texts, more...)
		first = worse(first, err)
	}
	return texts, first
}

// worse returns the first error, unless only the second makes Argo CD fail.
func worse(first, second error) error {
	if first == nil || second != nil && skipped(first) && !skipped(second) {
		return second
	}
	return first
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
