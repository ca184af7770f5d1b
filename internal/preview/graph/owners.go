package graph

import (
	"context"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

// Pairing walks the trees of owners of both sides together.
type Pairing struct {
	*Graph
	pairs []*Pair
	// walked is the number of pairs whose children have been paired.
	walked int
	// seen holds the declarations that have a pair already, by side. Without it, an app that applies its own file would be
	// paired without end, and a file that two apps apply would be paired twice.
	seen map[*Side]map[*Declaration]bool
}

// PairOwners pairs every Application and set of both forests, whose roots must have been picked.
func (g *Graph) PairOwners(ctx context.Context, base, work *Forest) *Pairing {
	w := &Pairing{Graph: g, seen: map[*Side]map[*Declaration]bool{g.Base: {}, g.Work: {}}}
	for _, p := range match(slices.Concat(base.Given, base.operated), slices.Concat(work.Given, work.operated), (*Node).ID, fileAndID) {
		p.Doubt = p.Node().doubtOfGuess()
		w.add(ctx, p)
	}
	newRoots := w.pairRoots(ctx, base, work)
	w.walk(ctx)
	w.addNewRoots(ctx, newRoots, base, work)
	w.walk(ctx)
	for w.handOver(ctx) {
		w.walk(ctx)
	}
	w.followOrphans(ctx)
	w.walk(ctx)
	w.dropRepeatedByGiven()
	known := w.Current()
	g.readHere = sync.OnceValue(func() changeset.Paths { return readBy(known) })
	return w
}

// AddAssumed adds roots that are only assumed, and returns them with all that they own. It leaves out what an earlier pair has too.
func (w *Pairing) AddAssumed(ctx context.Context, roots []*Pair) []*Pair {
	first := len(w.pairs)
	for _, p := range roots {
		p.Doubt = p.After.doubtOfGuess()
		w.add(ctx, p)
	}
	w.walk(ctx)
	added := w.pairs[first:]
	dropRepeated(withoutReplaced(w.pairs[:first]), group.Where(added, func(p *Pair) bool { return p.Owner != nil }))
	return withoutReplaced(added)
}

// dropRepeatedByGiven hides the apps of a root of -f that a root in git has too. That happens if the live root differs
// a little from its file. An app that the root drops stays, since its fate depends on the root.
func (w *Pairing) dropRepeatedByGiven() {
	var inGit, given []*Pair
	for _, p := range w.Current() {
		switch {
		case !p.IsAtOrBelow(w.isOutsideGit):
			inGit = append(inGit, p)
		case p.Owner != nil && p.After != nil:
			given = append(given, p)
		}
	}
	dropRepeated(inGit, given)
}

// Current returns the pairs so far, each after its owner.
func (w *Pairing) Current() []*Pair { return withoutReplaced(w.pairs) }

func withoutReplaced(pairs []*Pair) []*Pair {
	return slices.DeleteFunc(slices.Clone(pairs), func(p *Pair) bool { return p.IsAtOrBelow(func(p *Pair) bool { return p.replaced }) })
}

// add records a pair. An app that apl-operator deletes is gone, whatever git declares.
func (w *Pairing) add(ctx context.Context, p *Pair) {
	for _, n := range []*Node{p.Before, p.After} {
		if n != nil {
			n.load(ctx)
			w.seen[n.Side][n.Declaration] = true
		}
	}
	if w.operatorDeletes(p.Node()) {
		p.Fate = Fate{condition: w.Operator.Deletes[p.Node().Name]}
		p.After = nil
	}
	if p.Before != nil || p.After != nil {
		w.pairs = append(w.pairs, p)
	}
}

// walk pairs the children of the pairs that are new, and theirs.
func (w *Pairing) walk(ctx context.Context) {
	for ; w.walked < len(w.pairs) && ctx.Err() == nil; w.walked++ {
		owner := w.pairs[w.walked]
		if owner.After == nil && owner.Fate.IsFinal() {
			continue
		}
		for _, p := range w.pairChildren(ctx, owner) {
			p.Owner = owner
			if w.settle(ctx, p) {
				w.add(ctx, p)
			}
		}
	}
}

// pairChildren pairs what an owner has on both sides. If the owner fails now, the cluster keeps its old children, and
// those go on syncing. If it cannot be rendered here, that is the best guess too.
func (w *Pairing) pairChildren(ctx context.Context, owner *Pair) []*Pair {
	var before, after []*Node
	if owner.Before != nil {
		before = owner.Before.Children
	}
	if owner.After != nil {
		after = owner.After.Children
	}
	if len(before)+len(after) == 0 {
		return nil
	}
	errBefore, errAfter := owner.hiddenBy(ctx, owner.Before), owner.hiddenBy(ctx, owner.After)
	if errAfter != nil && !IsSkipped(errAfter) {
		after = group.Where(after, func(child *Node) bool { return owner.After.spares(child.Name) })
	}
	pairs := match(before, after, func(n *Node) string { return n.ID() })
	if moves, _ := owner.MovesCluster(); moves {
		pairs = match(before, after)
	}
	for _, p := range pairs {
		isHiddenBefore := errBefore != nil && !owner.Before.spares(p.Node().Name)
		isHiddenAfter := errAfter != nil && !owner.After.spares(p.Node().Name)
		switch {
		case p.After == nil && isHiddenAfter:
			p.After = w.Work.Node(p.Before.Declaration, owner.Before)
		case p.Before == nil && isHiddenBefore:
			p.Before = w.Base.unknown(p.After, render.Unsupported("the objects that %s has in the base are unknown", owner.Node().Name))
		case p.Before != nil && p.After != nil && !isHiddenAfter:
			if f, isDeleted := owner.fateInPlace(p); isDeleted {
				pairs = append(pairs, &Pair{After: p.After})
				p.After = nil
				p.Fate = f
			}
		}
	}
	return pairs
}

// settle applies the rules of the owner to a child, and reports whether the child needs a pair.
func (w *Pairing) settle(ctx context.Context, p *Pair) bool {
	owner := p.Owner
	if p.After == nil {
		if p.Fate.detail == "" {
			p.Fate = owner.FateOf(ctx, p.Before.Tree)
		}
		return !owner.IsAtOrBelow(func(above *Pair) bool { return above.Before != nil && above.Before.Declaration == p.Before.Declaration })
	}
	setUpdatesNothing := owner.IsSet() && !setMay(owner.After, "update")
	if p.Before != nil && setUpdatesNothing && !p.SameSpec() {
		p.After = w.Work.Node(p.Before.Declaration, owner.After)
		p.Frozen = true
	}
	isNew := func(n *Node) bool { return n != nil && !w.seen[n.Side][n.Declaration] }
	return isNew(p.Before) || isNew(p.After)
}

// handOver handles the apps that one owner drops and another declares. It reports whether it has added a pair.
func (w *Pairing) handOver(ctx context.Context) bool {
	pairs := w.Current()
	added := map[string]*Pair{}
	for _, p := range pairs {
		if p.Before == nil {
			added[p.Place()] = p
		}
	}
	for _, p := range pairs {
		next := added[p.Place()]
		isFromSet := p.HasSetAsOwner()
		if p.After != nil || next == nil {
			continue
		}
		gainsFinalizer := !cascades(p.Before) && cascades(next.After)
		switch {
		case p.Owner != nil && next.Owner == p.Owner:
		case p.Fate.Kept != "" && isFromSet && p.Owner.After != nil && next.HasSetAsOwner(): // The old set still owns it.
			next.replaced = true
			p.Fate.Kept += ", so " + next.Owner.Name() + " cannot take it over"
		case p.Fate.Kept != "": // The app stays, and gets the new spec.
			w.join(ctx, p, next)
			return true
		case isFromSet && !next.HasSetAsOwner() && gainsFinalizer:
			p.Fate.detail = "its new owner adds the resources finalizer, and its old ApplicationSet then deletes the Application"
			p.Fate.race = "unless the ApplicationSet is refreshed first"
			p.Fate.finalized = true
		case !cascades(p.Before):
			w.join(ctx, p, next).Recreated = true
			return true
		case isFromSet: // An owner reference does not pass to another owner.
			p.Fate.detail = "its owner changes"
		default:
			p.Fate.detail = "its owner changes"
			p.Fate.race = "unless the new owner syncs first"
		}
	}
	return false
}

// join replaces a dropped and an added app, and all that they own, with one pair.
func (w *Pairing) join(ctx context.Context, dropped, added *Pair) *Pair {
	dropped.replaced = true
	added.replaced = true
	for _, p := range w.pairs {
		if p.IsAtOrBelow(func(above *Pair) bool { return above == dropped || above == added }) {
			delete(w.seen[p.Node().Side], p.Node().Declaration)
		}
	}
	joined := &Pair{Before: dropped.Before, After: added.After, Owner: added.Owner, Doubt: added.Doubt, unplaced: added.unplaced}
	w.add(ctx, joined)
	return joined
}

// followOrphans adds a pair for each app that stays although its owner drops it.
func (w *Pairing) followOrphans(ctx context.Context) {
	for _, p := range w.Current() {
		ownerStays := p.Owner != nil && p.Owner.After == nil && p.Owner.Fate.Kept != ""
		if p.After == nil && p.Fate.Kept != "" && !ownerStays {
			var owner *Node
			if p.Owner != nil {
				owner = p.Owner.Before
			}
			w.add(ctx, &Pair{Before: p.Before, After: w.Work.Node(p.Before.Declaration, owner), Orphan: true})
		}
	}
}

// dropRepeated hides the added pairs that have the same Application or set as a known one, on both sides.
func dropRepeated(known, added []*Pair) {
	if len(added) == 0 {
		return
	}
	key := func(p *Pair) (text string) {
		for _, n := range []*Node{p.Before, p.After} {
			if n != nil {
				text += n.Name + n.spec()
			}
			text += "\n"
		}
		return text
	}
	isKnown := map[string]bool{}
	for _, p := range known {
		isKnown[key(p)] = true
	}
	for _, p := range added {
		p.replaced = isKnown[key(p)]
	}
}
