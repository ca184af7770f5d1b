package relations

import (
	"bytes"
	"context"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/imageupdater"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/references"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
)

// index finds the objects of any app on demand. It is safe for concurrent use.
type index struct {
	Change
	// synced holds the effects of the compared apps whose objects are known.
	synced map[*graph.Pair]*syncrisk.Assessment
	groups groups
	scopes *artifact.Scopes

	objects   concurrent.Cache[*graph.Node, []manifest.Object]
	offers    concurrent.Cache[*graph.Node, []references.Offer]
	mentioned concurrent.Cache[mention, bool]
	inFiles   concurrent.Cache[sideWord, []string]
	appliers  concurrent.Cache[destination, appliers]
	// namedNamespaces caches the searches of mayDeployTo.
	namedNamespaces concurrent.Cache[mention, bool]
	// addedCustom caches the results of addedResources.
	addedCustom concurrent.Cache[*graph.Pair, []references.Maker]

	imageUpdaters      func() []imageupdater.Resource
	losses             func() []loss
	relabelled         func() []changedNamespace
	changedRanges      func() []changedNamespace
	changedProjects    func() map[string]bool
	generatedApps      func() map[generatedName][]*graph.Pair
	changedDefinitions func() map[*graph.Pair][]artifact.GroupKind
}

type mention struct {
	pair *graph.Pair
	word string
}

type sideWord struct {
	side *graph.Side
	word string
}

func newIndex(c Change) *index {
	x := &index{Change: c, synced: map[*graph.Pair]*syncrisk.Assessment{}, groups: newGroups(c.Pairs), scopes: artifact.NewScopes(nil)}
	for i, compared := range c.Compared {
		if compared.HasObjects() {
			x.synced[compared.Pair] = &c.Effects[i]
		}
	}
	x.imageUpdaters = sync.OnceValue(x.findImageUpdaters)
	x.losses = sync.OnceValue(x.findLosses)
	x.relabelled = sync.OnceValue(x.findRelabelled)
	x.changedRanges = sync.OnceValue(x.findChangedRanges)
	x.changedProjects = sync.OnceValue(x.findChangedProjects)
	x.generatedApps = sync.OnceValue(x.findGeneratedApps)
	x.changedDefinitions = sync.OnceValue(x.findChangedDefinitions)
	return x
}

// node returns a pair's node on one side, or nil. An unchanged app is rendered once for both sides.
func (x *index) node(p *graph.Pair, s *graph.Side) *graph.Node {
	if s == x.Apps.Base && (x.synced[p] != nil || !p.SameInput()) {
		return p.Before
	}
	return p.After
}

// objectsOf returns what an app applies on one side, apart from CRDs, with the IDs that they get in the cluster. An app
// that fails has none. One with a source that cannot be rendered here has those of its other sources.
func (x *index) objectsOf(ctx context.Context, p *graph.Pair, s *graph.Side) []manifest.Object {
	n := x.node(p, s)
	if n.Destination() == nil {
		return nil
	}
	return x.objects.Get(n, func() []manifest.Object {
		texts, err := n.Objects(ctx)
		if err != nil && !graph.IsSkipped(err) {
			return nil
		}
		texts = slices.DeleteFunc(texts, func(t manifest.Text) bool { return syncrisk.OnlyCRDs(t.Content) })
		objects, _ := manifest.Objects(texts) // The comparison reports an invalid document.
		objects = slices.DeleteFunc(objects, func(o manifest.Object) bool { return !syncrules.Applied(o.Tree) })
		for i, o := range objects {
			objects[i].ID = rendered.Side{Node: n}.Place(o.ID)
		}
		return objects
	})
}

// edits returns the objects that the change adds to an app, alters or removes.
func (x *index) edits(p *graph.Pair) []syncrisk.Edit {
	if s := x.synced[p]; s != nil {
		return s.Edits
	}
	return nil
}

// added returns the objects that the change adds to an app. The tree of a CRD is nil.
func (x *index) added(p *graph.Pair) (objects []manifest.Object) {
	for _, e := range x.edits(p) {
		if e.Change == manifest.Added && (e.After.Tree == nil || syncrules.Applied(e.After.Tree)) {
			objects = append(objects, e.Placed())
		}
	}
	return objects
}

// mentions reports whether the files of an app have all the words, on either side.
func (x *index) mentions(p *graph.Pair, words ...string) bool {
	return !slices.ContainsFunc(words, func(word string) bool {
		return !x.mentioned.Get(mention{p, word}, func() bool {
			return slices.ContainsFunc(inputsOf(p), func(in *graph.Input) bool { return x.Apps.Loader.Mentions(in.Source, word) })
		})
	})
}

// inputsOf returns the sources of an app, and also those of its base if they differ.
func inputsOf(p *graph.Pair) []*graph.Input {
	if p.SameInput() {
		return p.After.AllInputs()
	}
	return slices.Concat(p.After.AllInputs(), p.Before.AllInputs())
}

// mayHave reports whether an app is worth rendering in search of something with this namespace and name.
func (x *index) mayHave(p *graph.Pair, namespace, name string) bool {
	switch {
	case x.synced[p] != nil:
		return true
	case namespace == "":
		return x.mentions(p, name)
	}
	return kubefields.NestedString(p.Node().Destination(), "namespace") == namespace || x.mentions(p, namespace, name)
}

// neighbours returns the other apps that may deploy to the same cluster as an app does.
func (x *index) neighbours(p *graph.Pair) []*graph.Pair {
	return slices.DeleteFunc(slices.Clone(x.Pairs), func(other *graph.Pair) bool { return !x.areNeighbours(p, other) })
}

func (x *index) areNeighbours(p, other *graph.Pair) bool {
	isOtherApp := other.Node().Destination() != nil && other.Node().ID() != p.Node().ID()
	return isOtherApp && other.Node().Cluster() == p.Node().Cluster() && x.groups.mayShareArgoCD(p, other)
}

// filesWith returns the YAML and JSON files of a side that have a word.
func (x *index) filesWith(s *graph.Side, word string) []string {
	return x.inFiles.Get(sideWord{s, word}, func() (names []string) {
		for _, name := range s.Tree.Paths() {
			if !changeset.IsData(name) || x.Apps.Ignores(name) {
				continue
			}
			if bytes.Contains(s.Tree.Peek(name), []byte(word)) {
				names = append(names, name)
			}
		}
		return names
	})
}

// objectsInFile returns the objects of a plain manifest. It returns none for a template or any other file.
func objectsInFile(s *graph.Side, name string) []manifest.Object {
	if changeset.TemplatesOf(s.Tree, name) != "" {
		return nil
	}
	text, _ := s.Tree.ReadFile(name)
	objects, _ := manifest.Objects([]manifest.Text{{Content: string(text)}})
	return objects
}
