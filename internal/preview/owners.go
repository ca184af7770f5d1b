package preview

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
)

// pairing walks the trees of owners of both sides together.
type pairing struct {
	*graph
	pairs []*pair
	// walked is the number of pairs whose children have been paired.
	walked int
	// seen holds the declarations that have a pair already, by side. Without it, an app that applies its own file would be
	// paired without end, and a file that two apps apply would be paired twice.
	seen map[*side]map[*declared]bool
}

// pairOwners pairs every Application and set of both forests, whose roots must have been picked.
func (g *graph) pairOwners(ctx context.Context, base, work *forest) *pairing {
	w := &pairing{graph: g, seen: map[*side]map[*declared]bool{g.base: {}, g.work: {}}}
	for _, p := range match(slices.Concat(base.given, base.operated), slices.Concat(work.given, work.operated), (*node).id, fileAndID) {
		p.doubt = p.node().doubtOfGuess()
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
	return w
}

// addAssumed adds roots that are only assumed, and all that they own. It leaves out what a known pair has too.
func (w *pairing) addAssumed(ctx context.Context, roots []*pair) {
	known := w.current()
	first := len(w.pairs)
	for _, p := range roots {
		p.doubt = p.after.doubtOfGuess()
		w.add(ctx, p)
	}
	w.walk(ctx)
	dropRepeated(known, w.pairs[first:])
}

// dropRepeatedByGiven hides the apps of a root of -f that a root in git has too. That happens if the live root differs a
// little from its file. An app that the root drops stays, since its fate depends on the root.
func (w *pairing) dropRepeatedByGiven() {
	isGiven := func(p *pair) bool { return p.owner == nil && w.Outside[p.node().file] != nil }
	var inGit, given []*pair
	for _, p := range w.current() {
		switch {
		case !p.isAtOrBelow(isGiven):
			inGit = append(inGit, p)
		case p.owner != nil && p.after != nil:
			given = append(given, p)
		}
	}
	dropRepeated(inGit, given)
}

// current returns the pairs so far, each after its owner.
func (w *pairing) current() []*pair {
	return slices.DeleteFunc(slices.Clone(w.pairs), func(p *pair) bool { return p.isAtOrBelow(func(p *pair) bool { return p.replaced }) })
}

// add records a pair. An app that apl-operator deletes is gone, whatever git declares.
func (w *pairing) add(ctx context.Context, p *pair) {
	for _, n := range []*node{p.before, p.after} {
		if n != nil {
			n.load(ctx)
			w.seen[n.side][n.declared] = true
		}
	}
	if w.operatorDeletes(p.node()) {
		p.fate = fate{condition: w.Operator.Deletes[p.node().name]}
		p.after = nil
	}
	if p.before != nil || p.after != nil {
		w.pairs = append(w.pairs, p)
	}
}

// walk pairs the children of the pairs that are new, and theirs.
func (w *pairing) walk(ctx context.Context) {
	for ; w.walked < len(w.pairs) && ctx.Err() == nil; w.walked++ {
		owner := w.pairs[w.walked]
		if owner.after == nil && owner.fate.isFinal() {
			continue
		}
		for _, p := range w.pairChildren(ctx, owner) {
			p.owner = owner
			if w.settle(ctx, p) {
				w.add(ctx, p)
			}
		}
	}
}

// pairChildren pairs what an owner has on both sides. If the owner fails now, the cluster keeps its old children, and
// those go on syncing. If it cannot be rendered here, that is the best guess too.
func (w *pairing) pairChildren(ctx context.Context, owner *pair) []*pair {
	var before, after []*node
	if owner.before != nil {
		before = owner.before.children
	}
	if owner.after != nil {
		after = owner.after.children
	}
	if len(before)+len(after) == 0 {
		return nil
	}
	errBefore, errAfter := owner.hiddenBy(ctx, owner.before), owner.hiddenBy(ctx, owner.after)
	if errAfter != nil && !skipped(errAfter) {
		after = nil
	}
	pairs := match(before, after, func(n *node) string { return n.id() })
	if moves, _ := owner.movesCluster(); moves {
		pairs = match(before, after)
	}
	for _, p := range pairs {
		switch {
		case p.after == nil && errAfter != nil:
			p.after = w.work.node(p.before.declared, owner.before)
		case p.before == nil && errBefore != nil:
			p.before = w.base.unknown(p.after, render.Unsupported("the objects that %s has in the base are unknown", owner.node().name))
		case p.before != nil && p.after != nil && errAfter == nil:
			if f, isDeleted := owner.fateInPlace(p); isDeleted {
				pairs = append(pairs, &pair{after: p.after})
				p.after = nil
				p.fate = f
			}
		}
	}
	return pairs
}

// settle applies the rules of the owner to a child, and reports whether the child needs a pair.
func (w *pairing) settle(ctx context.Context, p *pair) bool {
	owner := p.owner
	if p.after == nil {
		if p.fate.detail == "" {
			p.fate = owner.fateOf(ctx, p.before.tree)
		}
		return !owner.isAtOrBelow(func(above *pair) bool { return above.before != nil && above.before.declared == p.before.declared })
	}
	setUpdatesNothing := owner.isSet() && !setMay(owner.after, "update")
	if p.before != nil && setUpdatesNothing && !p.sameSpec() {
		p.after = w.work.node(p.before.declared, owner.after)
		p.frozen = true
	}
	isNew := func(n *node) bool { return n != nil && !w.seen[n.side][n.declared] }
	return isNew(p.before) || isNew(p.after)
}

// handOver handles the apps that one owner drops and another declares. It reports whether it has added a pair.
func (w *pairing) handOver(ctx context.Context) bool {
	pairs := w.current()
	added := map[string]*pair{}
	for _, p := range pairs {
		if p.before == nil {
			added[p.place()] = p
		}
	}
	for _, p := range pairs {
		next := added[p.place()]
		isFromSet := p.hasSetAsOwner()
		if p.after != nil || next == nil {
			continue
		}
		gainsFinalizer := !cascades(p.before) && cascades(next.after)
		switch {
		case p.owner != nil && next.owner == p.owner:
		case p.fate.kept != "": // The app stays, and gets the new spec.
			w.join(ctx, p, next)
			return true
		case isFromSet && !next.hasSetAsOwner() && gainsFinalizer:
			p.fate.detail = "its new owner adds the resources finalizer, and its set then deletes it"
			p.fate.race = "unless the set is refreshed first"
			p.fate.finalized = true
		case !cascades(p.before):
			w.join(ctx, p, next).recreated = true
			return true
		case isFromSet: // An owner reference does not pass to another owner.
			p.fate.detail = "its owner changes"
		default:
			p.fate.detail = "its owner changes"
			p.fate.race = "unless the new owner syncs first"
		}
	}
	return false
}

// join replaces a dropped and an added app, and all that they own, with one pair.
func (w *pairing) join(ctx context.Context, dropped, added *pair) *pair {
	dropped.replaced = true
	added.replaced = true
	for _, p := range w.pairs {
		if p.isAtOrBelow(func(above *pair) bool { return above == dropped || above == added }) {
			delete(w.seen[p.node().side], p.node().declared)
		}
	}
	joined := &pair{before: dropped.before, after: added.after, owner: added.owner, doubt: added.doubt, unplaced: added.unplaced}
	w.add(ctx, joined)
	return joined
}

// followOrphans adds a pair for each app that stays although its owner drops it.
func (w *pairing) followOrphans(ctx context.Context) {
	for _, p := range w.current() {
		ownerStays := p.owner != nil && p.owner.after == nil && p.owner.fate.kept != ""
		if p.after == nil && p.fate.kept != "" && !ownerStays {
			var owner *node
			if p.owner != nil {
				owner = p.owner.before
			}
			w.add(ctx, &pair{before: p.before, after: w.work.node(p.before.declared, owner), orphan: true})
		}
	}
}

// dropRepeated hides the added pairs that have the same Application or set as a known one, on both sides.
func dropRepeated(known, added []*pair) {
	if len(added) == 0 {
		return
	}
	key := func(p *pair) (text string) {
		for _, n := range []*node{p.before, p.after} {
			if n != nil {
				text += n.name + n.spec()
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
