package relations

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/environment"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// sharedObjects finds the added and changed objects that another app applies too. Argo CD tracks neither hooks nor CRDs that way.
func (x *index) sharedObjects(ctx context.Context, p *graph.Pair) (problems []Problem) {
	edits := group.Where(x.edits(p), func(e syncrisk.Edit) bool {
		isTracked := e.After.Tree != nil && !e.After.Hook && e.ID.Kind != dryrun.DefinitionKind
		return isTracked && syncrules.Applied(e.After.Tree)
	})
	if p.After.Guessed || len(edits) == 0 {
		return nil
	}
	for _, other := range x.possibleAppliers(ctx, p, edits) {
		for _, e := range edits {
			if x.mayApply(ctx, other, e) {
				problems = append(problems, x.sharedWith(ctx, p, other, e)...)
			}
		}
	}
	return problems
}

// mayApply reports whether the objects of another app are worth parsing in search of an edited object.
func (x *index) mayApply(ctx context.Context, other *graph.Pair, e syncrisk.Edit) bool {
	if x.synced[other] != nil {
		return true
	}
	isAdded := e.Change == manifest.Added
	if !isAdded && !x.mentions(other, e.ID.Name) { // A change of one app does not render all apps of its namespace.
		return false
	}
	if !x.mayHave(other, e.ID.Namespace, e.ID.Name) || !x.mayDeployTo(other, e.ID.Namespace) {
		return false
	}
	// A change can add thousands of objects, and then parsing the other app once is faster than searching its text for each.
	return isAdded || x.rendersWords(ctx, other, e.ID.Kind, e.ID.Name)
}

// mayDeployTo reports whether an app can put an object into a namespace, which is "" for a cluster-scoped object. Any namespace
// but its destination has to be named in its files.
func (x *index) mayDeployTo(p *graph.Pair, namespace string) bool {
	if namespace == "" || kubefields.NestedString(p.Node().Destination(), "namespace") == namespace {
		return true
	}
	return x.namedNamespaces.Get(mention{p, namespace}, func() bool {
		return slices.ContainsFunc(inputsOf(p), func(in *graph.Input) bool { return x.Apps.Loader.MentionsName(in.Source, namespace) })
	})
}

// rendersWords reports whether a document of an app has a kind and a name in its text, on either side.
func (x *index) rendersWords(ctx context.Context, p *graph.Pair, kind, name string) bool {
	hasWords := func(text manifest.Text) bool {
		return strings.Contains(text.Content, name) && strings.Contains(text.Content, kind)
	}
	for _, n := range []*graph.Node{x.node(p, x.Apps.Work), x.node(p, x.Apps.Base)} {
		if n.Destination() == nil {
			continue
		}
		if texts, _ := n.Objects(ctx); slices.ContainsFunc(texts, hasWords) { // objectsOf decides what an error means.
			return true
		}
	}
	return false
}

// destination is one cluster of one Argo CD.
type destination struct{ group, cluster string }

// appliers tells which known apps of one destination can apply an object. It holds indexes of Change.Pairs.
type appliers struct {
	// byID holds the compared apps by the objects that they have on either side.
	byID map[manifest.ID][]int
	// notCompared holds the apps whose objects are not known yet.
	notCompared []int
}

// possibleAppliers returns the other known apps of an app's Argo CD and cluster, in their order. It leaves out each compared app
// that has none of the edited objects.
func (x *index) possibleAppliers(ctx context.Context, p *graph.Pair, edits []syncrisk.Edit) (others []*graph.Pair) {
	all := x.appliers.Get(x.destinationOf(p), func() appliers { return x.findAppliers(ctx, x.destinationOf(p)) })
	indexes := slices.Clone(all.notCompared)
	for _, e := range edits {
		indexes = append(indexes, all.byID[e.ID]...)
	}
	slices.Sort(indexes)
	for _, i := range slices.Compact(indexes) {
		if x.areNeighbours(p, x.Pairs[i]) {
			others = append(others, x.Pairs[i])
		}
	}
	return others
}

func (x *index) destinationOf(p *graph.Pair) destination {
	return destination{group: x.groups.of[p], cluster: p.Node().Cluster()}
}

func (x *index) findAppliers(ctx context.Context, at destination) appliers {
	found := appliers{byID: map[manifest.ID][]int{}}
	var compared []int
	for i, p := range x.Pairs {
		switch {
		case p.Node().Guessed, p.Node().Destination() == nil, x.destinationOf(p) != at:
		case x.synced[p] == nil:
			found.notCompared = append(found.notCompared, i)
		default:
			compared = append(compared, i)
		}
	}
	if len(compared) == 1 { // It is the app that asks, and parsing its objects would be in vain.
		return found
	}
	for _, i := range compared {
		for _, o := range slices.Concat(x.objectsOf(ctx, x.Pairs[i], x.Apps.Base), x.objectsOf(ctx, x.Pairs[i], x.Apps.Work)) {
			found.byID[o.ID] = append(found.byID[o.ID], i)
		}
	}
	return found
}

// sharedWith returns the problem of an edited object that another app applies too. If the object is not new in its app, that is
// only the other content, which the next sync of the other app puts back.
func (x *index) sharedWith(ctx context.Context, p, other *graph.Pair, e syncrisk.Edit) []Problem {
	o := e.Placed()
	copyOn := func(s *graph.Side) object {
		objects := x.objectsOf(ctx, other, s)
		if i := slices.IndexFunc(objects, func(copied manifest.Object) bool { return copied.ID == o.ID && !copied.Hook }); i >= 0 {
			return objects[i].In(o.ID.Namespace).Tree
		}
		return nil
	}
	before, after := copyOn(x.Apps.Base), copyOn(x.Apps.Work)
	isOwnApp := o.ID.Group == graph.ArgoGroup && o.ID.Kind == argocd.Kind && o.ID.Name == other.Node().Name
	isAdded, isEqual := e.Change == manifest.Added, values.Equal(after, o.In(o.ID.Namespace).Tree)
	switch {
	case before == nil && after == nil, isOwnApp, !isAdded && isEqual:
		return nil
	case isAdded && syncrules.PolicyOf(p.After.App).FailsOnShared:
		condition := ""
		if before == nil {
			condition = "if " + other.Name() + " syncs first"
		} else if after == nil {
			condition = "until " + other.Name() + " has pruned it"
		}
		reason := "the object already belongs to the app " + phrase.Quote(other.Name()) + ", and " + phrase.Named("the app", p.Name()) + " has the sync option " + syncrules.FailOnSharedOption
		risk := newRisk(syncrisk.Refused, metadataField("name"), reason, "", condition)
		return []Problem{{Pair: p, Object: o, Risk: risk, Blocks: "once no object is shared"}}
	case after == nil:
		return nil
	}
	message := nameOf(o.ID) + " is also applied by the app " + phrase.Quote(other.Name())
	const next = "manage it in only one app, because either app can overwrite or prune it"
	if syncrules.PolicyOf(other.After.App).FailsOnShared {
		return []Problem{newNote(p, RuleShared, finding.Warning, message+", and its syncs will fail on "+syncrules.FailOnSharedOption, next).about(o)}
	}
	if o.ID.Kind == "Namespace" || isEqual {
		return []Problem{newNote(p, RuleShared, finding.Info, message, next).about(o)}
	}
	if isAdded && !x.IsValidation && !areForOtherEnvironments(p, other) {
		reason := phrase.Named("the app", other.Name()) + " also applies this object, with different content"
		return []Problem{{Pair: p, Object: o, Risk: newRisk(syncrisk.Conflict, metadataField("name"), reason, next, "")}}
	}
	return []Problem{newNote(p, RuleShared, finding.Warning, message+", with different content", next).about(o)}
}

// areForOtherEnvironments reports whether the roots of two apps name other environments. Each may then have its own Argo CD.
func areForOtherEnvironments(p, other *graph.Pair) bool {
	a, b := p.Root().Node(), other.Root().Node()
	return !environment.NamesAll(a.Name+" "+a.File, b.Name+" "+b.File) || !environment.NamesAll(b.Name+" "+b.File, a.Name+" "+a.File)
}
