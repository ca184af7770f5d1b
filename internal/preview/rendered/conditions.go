package rendered

import (
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
)

// awaitCorrection adds a condition to the risks of an app's objects, if they follow from a manifest of the app or of an
// owner that the API server refuses.
func awaitCorrection(p *graph.Pair, objects []syncrisk.Object, answers Answers) {
	for ; p != nil && !p.SameSpec(); p = p.Owner {
		if !answers[p].Refused() {
			continue
		}
		for _, o := range objects {
			o.Await("once " + p.After.Name + " is valid")
		}
		return
	}
}

// noteTakeovers adds a condition to the loss of each object that passes to another app. If that app syncs first, the
// object is its own, and the old app leaves it alone. An app that is only assumed takes no part.
func noteTakeovers(apps []*Comparison, effects []syncrisk.Assessment) {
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
				o.Await("unless " + taker.LongName() + " syncs first")
			}
		}
	}
}
