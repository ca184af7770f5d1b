package preview

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// awaitSync makes the effects of a sync depend on the next one, if only ignored fields would start it. It reports whether
// that is so.
func awaitSync(edited, rerun []objectEffect) bool {
	compared := slices.DeleteFunc(slices.Clone(edited), func(o objectEffect) bool { return o.onlyIgnored })
	if !startsSync(edited) || startsSync(compared) {
		return false
	}
	for _, o := range slices.Concat(edited, rerun) {
		if o.change == manifest.Removed {
			continue
		}
		for i := range o.risks {
			o.risks[i].Condition = cmp.Or(o.risks[i].Condition, nextSync)
		}
	}
	return true
}

// awaitConfirmation gives a condition to the losses of changed objects, if their sync stops to have a prune confirmed.
// Only an earlier wave, or PruneLast, lets them happen before that.
func awaitConfirmation(ctx context.Context, p *pair, objects []objectEffect) {
	const condition = "at the latest once the pruning is confirmed"
	for i := range objects {
		o := &objects[i]
		isDeleted := o.recreated || slices.ContainsFunc(o.risks, func(r risk) bool { return r.Kind == DataLoss })
		if o.change != manifest.Changed || !isDeleted {
			continue
		}
		if !prunes(p.after.app) || !p.holdsBack(ctx).confirm {
			return
		}
		isLoss := func(r risk) bool { return r.Kind == DataLoss || r.Kind == Prune }
		if at := slices.IndexFunc(o.risks, isLoss); at >= 0 {
			o.risks[at].Condition = cmp.Or(o.risks[at].Condition, condition)
		} else {
			o.risks = append(o.risks, newRisk(Prune, "it is created again", condition))
		}
	}
}

// awaitCorrection adds a condition to the risks of an app's objects, if they follow from a manifest of the app or of an
// owner that the API server refuses.
func awaitCorrection(p *pair, objects []objectEffect, answers declarationAnswers) {
	for ; p != nil && !p.sameSpec(); p = p.owner {
		if !answers[p].Refused() {
			continue
		}
		for _, o := range objects {
			o.await("once " + p.after.name + " is valid")
		}
		return
	}
}

// await adds a condition to all risks of an object.
func (o objectEffect) await(condition string) {
	for i := range o.risks {
		o.risks[i].await(condition)
	}
}

// noteTakeovers adds a condition to the loss of each object that passes to another app. If that app syncs first, the
// object is its own, and the old app leaves it alone. An app that is only assumed takes no part.
func noteTakeovers(apps []*comparison, effects []syncEffect) {
	type place struct {
		cluster string
		id      manifest.ID
	}
	takers := map[place]*pair{}
	for i, c := range apps {
		for _, o := range effects[i].objects {
			if o.change == manifest.Added && !c.pair.node().guessed {
				takers[place{c.after.cluster(), o.id}] = c.pair
			}
		}
	}
	for i, c := range apps {
		for _, o := range effects[i].objects {
			taker := takers[place{c.before.cluster(), o.id}]
			if o.change != manifest.Removed || taker == nil || c.pair.node().guessed {
				continue
			}
			if taker.node().id() != c.pair.node().id() { // An app of the same name is only created after the old one is gone.
				o.await("unless " + taker.name() + " syncs first")
			}
		}
	}
}
