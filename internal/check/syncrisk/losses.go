package syncrisk

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/references"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// Loss is something that an app no longer provides once it has synced, such as a ConfigMap or one of its keys.
type Loss struct {
	references.Offer
	// Condition is what the deletion of the object waits for, or "".
	Condition string
	// IsRehashed is true for a generated object that gets another hash. Kustomize renames it in all references, but for those
	// that spell out the hash.
	IsRehashed bool
}

// losses returns what some edits take away.
func (s *syncing) losses(edits []Edit) (losses []Loss) {
	for _, e := range edits {
		var loss Loss
		var later []references.Offer
		earlier := e.PlacedBefore()
		if e.replaces.Tree != nil {
			earlier = manifest.Object{ID: s.Before.Place(e.replaces.ID), Tree: e.replaces.Tree}
			loss.IsRehashed = true
		}
		switch {
		case earlier.Tree == nil, e.Change == "":
			continue
		case e.Change == manifest.Changed:
			later = references.Offers(e.Placed())
		default:
			removal := s.removed(earlier.ID, earlier)
			if len(removal.Risks) == 0 { // The object stays.
				continue
			}
			loss.Condition = removal.Risks[0].Condition
		}
		for _, offer := range references.Offers(earlier) {
			if !slices.ContainsFunc(later, func(other references.Offer) bool { return other.Covers(offer) }) {
				loss.Offer = offer
				losses = append(losses, loss)
			}
		}
	}
	return losses
}
