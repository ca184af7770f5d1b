package effect

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// awaitSync makes the effects of a sync depend on the next one, if only ignored fields would start it. It reports
// whether that is so.
func awaitSync(edited, rerun []Object) bool {
	compared := slices.DeleteFunc(slices.Clone(edited), func(o Object) bool { return o.onlyIgnored })
	if !startsSync(edited) || startsSync(compared) {
		return false
	}
	for _, o := range slices.Concat(edited, rerun) {
		if o.Change == manifest.Removed {
			continue
		}
		for i := range o.Risks {
			o.Risks[i].Condition = cmp.Or(o.Risks[i].Condition, graph.NextSync)
		}
	}
	return true
}

// awaitConfirmation gives a condition to the losses of changed objects, if their sync stops to have a prune confirmed.
// Only an earlier wave, or PruneLast, lets them happen before that.
func awaitConfirmation(ctx context.Context, p *graph.Pair, objects []Object) {
	const condition = "at the latest once the pruning is confirmed"
	for i := range objects {
		o := &objects[i]
		isDeleted := o.Recreated || slices.ContainsFunc(o.Risks, func(r Risk) bool { return r.Kind == result.DataLoss })
		if o.Change != manifest.Changed || !isDeleted {
			continue
		}
		if !graph.Prunes(p.After.App) || !p.HoldsBack(ctx).Confirm {
			return
		}
		isLoss := func(r Risk) bool { return r.Kind == result.DataLoss || r.Kind == result.Prune }
		if at := slices.IndexFunc(o.Risks, isLoss); at >= 0 {
			o.Risks[at].Condition = cmp.Or(o.Risks[at].Condition, condition)
		} else {
			o.Risks = append(o.Risks, newRisk(result.Prune, "it is created again", condition))
		}
	}
}

// awaitCorrection adds a condition to the risks of an app's objects, if they follow from a manifest of the app or of an
// owner that the API server refuses.
func awaitCorrection(p *graph.Pair, objects []Object, answers Answers) {
	for ; p != nil && !p.SameSpec(); p = p.Owner {
		if !answers[p].Refused() {
			continue
		}
		for _, o := range objects {
			o.await("once " + p.After.Name + " is valid")
		}
		return
	}
}

// await adds a condition to all risks of an object.
func (o Object) await(condition string) {
	for i := range o.Risks {
		o.Risks[i].await(condition)
	}
}

// noteTakeovers adds a condition to the loss of each object that passes to another app. If that app syncs first, the
// object is its own, and the old app leaves it alone. An app that is only assumed takes no part.
func noteTakeovers(apps []*rendered.Comparison, effects []Sync) {
	type place struct {
		cluster string
		id      manifest.ID
	}
	takers := map[place]*graph.Pair{}
	for i, c := range apps {
		for _, o := range effects[i].Objects {
			if o.Change == manifest.Added && !c.Pair.Node().Guessed {
				takers[place{c.After.Cluster(), o.ID}] = c.Pair
			}
		}
	}
	for i, c := range apps {
		for _, o := range effects[i].Objects {
			taker := takers[place{c.Before.Cluster(), o.ID}]
			if o.Change != manifest.Removed || taker == nil || c.Pair.Node().Guessed {
				continue
			}
			if taker.Node().ID() != c.Pair.Node().ID() { // An app of the same name is only created after the old one is gone.
				o.await("unless " + taker.Name() + " syncs first")
			}
		}
	}
}
