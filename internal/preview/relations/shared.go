package relations

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/environment"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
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
			// A change of one app does not render all apps of its namespace.
			isWorthRender := e.Change == manifest.Added || x.synced[other] != nil || x.mentions(other, e.ID.Name)
			if isWorthRender && x.mayHave(other, e.ID.Namespace, e.ID.Name) {
				problems = append(problems, x.sharedWith(ctx, p, other, e)...)
			}
		}
	}
	return problems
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
		reason := "the app " + other.Name() + " applies it too, and this one has " + syncrules.FailOnSharedOption
		risk := newRisk(syncrisk.Refused, metadataField("name"), reason, "", condition)
		return []Problem{{Pair: p, Object: o, Risk: risk, Blocks: "once no object is shared"}}
	case after == nil:
		return nil
	}
	message := nameOf(o.ID) + ": the app " + other.Name() + " applies it too"
	const next = "leave it to one app; either can overwrite or prune it"
	if syncrules.PolicyOf(other.After.App).FailsOnShared {
		return []Problem{newNote(p, RuleShared, finding.Warning, message+", and its syncs will fail on "+syncrules.FailOnSharedOption, next).about(o)}
	}
	if o.ID.Kind == "Namespace" || isEqual {
		return []Problem{newNote(p, RuleShared, finding.Info, message, next).about(o)}
	}
	if isAdded && !x.IsValidation && !areForOtherEnvironments(p, other) {
		reason := "the app " + other.Name() + " applies it too, with other content"
		return []Problem{{Pair: p, Object: o, Risk: newRisk(syncrisk.Conflict, metadataField("name"), reason, next, "")}}
	}
	return []Problem{newNote(p, RuleShared, finding.Warning, message+", with other content", next).about(o)}
}

// areForOtherEnvironments reports whether the roots of two apps name other environments. Each may then have its own Argo CD.
func areForOtherEnvironments(p, other *graph.Pair) bool {
	a, b := p.Root().Node(), other.Root().Node()
	return !environment.NamesAll(a.Name+" "+a.File, b.Name+" "+b.File) || !environment.NamesAll(b.Name+" "+b.File, a.Name+" "+a.File)
}
