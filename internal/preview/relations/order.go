package relations

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/references"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file finds what an app provides too late.

// lateObjects finds the pods of a hook or of an early wave that need a new object of a later step. The sync waits for those pods,
// so it never gets to that step.
func (x *index) lateObjects(ctx context.Context, p *graph.Pair) (problems []Problem) {
	added := x.added(p)
	if x.IsValidation || len(added) == 0 || !x.ordersObjects(ctx, p) {
		return nil
	}
	objects := x.objectsOf(ctx, p, x.Apps.Work)
	for _, o := range objects {
		for _, r := range references.NeededToStart(o) {
			serves := func(provider manifest.Object) bool {
				return slices.ContainsFunc(references.Offers(provider), func(offer references.Offer) bool { return offer.Has(r) })
			}
			isInTime := func(provider manifest.Object) bool {
				return !syncrules.StepOf(provider.Tree).IsAfter(syncrules.StepOf(o.Tree))
			}
			if !slices.ContainsFunc(added, serves) || slices.ContainsFunc(group.Where(objects, serves), isInTime) {
				continue
			}
			if alike, isOld := x.resolves(ctx, p, x.Apps.Base, r); isOld || r.Holder(alike) != nil {
				continue
			}
			reason := "it needs the " + r.String() + ", which the sync creates only after it"
			next := "give the " + r.String() + " the same hook annotation, or an earlier sync wave"
			risk := newRisk(syncrisk.BrokenReference, r.At, reason, finding.Prose(next), "unless it already exists in the cluster")
			problems = append(problems, Problem{Pair: p, Object: o, Risk: risk})
		}
	}
	return onePerReason(problems)
}

// ordersObjects reports whether the sync of an app can have several steps. It saves parsing all objects of the others.
func (x *index) ordersObjects(ctx context.Context, p *graph.Pair) bool {
	texts, _ := p.After.Objects(ctx) // The comparison has the error.
	return slices.ContainsFunc(texts, func(t manifest.Text) bool {
		return strings.Contains(t.Content, "/hook") || strings.Contains(t.Content, syncrules.WaveAnnotation)
	})
}
