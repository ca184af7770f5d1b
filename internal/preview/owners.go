package preview

import (
	"context"
	"fmt"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// pair is one Application or set on both sides, under one owner. A side on which the owner lacks it is nil.
type pair struct {
	before, after *node
	owner         *pair // nil for a root
	// fate tells whether the Application or set is deleted, if after is nil.
	fate fate
	// doubt is the condition under which a root exists at all, if there is a reason to think that it does not.
	doubt string
	// orphan marks an app that has lost its owner but stays, so that it goes on syncing the files of the work tree.
	orphan bool
	// frozen marks an app whose new spec its set does not apply.
	frozen bool
	// replaced marks a pair, and all that it owns, for which another pair stands.
	replaced bool
	interest interest

	held heldBack
}

// node returns the node of the work tree, or else that of the base.
func (p *pair) node() *node {
	if p.after != nil {
		return p.after
	}
	return p.before
}

func (p *pair) isSet() bool { return p.node().isSet() }

// sameSpec reports whether the change leaves the manifest of the Application or set alone.
func (p *pair) sameSpec() bool {
	a, b := p.before, p.after
	return a != nil && b != nil && (a.declared == b.declared || a.tree != nil && values.Equal(a.tree, b.tree))
}

// sameInput reports whether the change leaves the declaration and the files of an app alone.
func (p *pair) sameInput() bool {
	a, b := p.before, p.after
	switch {
	case a == nil || b == nil, fmt.Sprint(a.broken) != fmt.Sprint(b.broken), !sameInputs(a, b):
		return false
	case a.isSet() && b.isSet() && a.broken != nil && a.reads != nil && b.reads != nil:
		return p.sameSpec() && a.reads.Content() == b.reads.Content()
	case p.sameSpec():
		return true
	}
	return a.app != nil && b.app != nil && a.broken == nil && values.Equal(settings(a), settings(b))
}

// isAtOrBelow reports whether a function holds for the pair or for one of its owners.
func (p *pair) isAtOrBelow(holds func(*pair) bool) bool {
	return p != nil && (holds(p) || p.owner.isAtOrBelow(holds))
}

// pairing walks the trees of owners of both sides together.
type pairing struct {
	*run
	pairs []*pair
	// walked is the number of pairs whose children have been paired.
	walked int
	// seen holds the declarations that a pair has, by side. An app can apply its own file, and two can apply one.
	seen map[*side]map[*declared]bool
}

// pairOwners returns every Application and set of both sides, each after its owner.
func (r *run) pairOwners(ctx context.Context) []*pair {
	base, work := r.findForests(ctx)
	w := &pairing{run: r, seen: map[*side]map[*declared]bool{r.base: {}, r.work: {}}}
	for _, p := range match(slices.Concat(base.given, base.operated), slices.Concat(work.given, work.operated), (*node).id, fileAndID) {
		w.add(ctx, p)
	}
	newRoots := w.pairRoots(ctx, base, work)
	w.walk(ctx)
	w.addNewRoots(ctx, newRoots, base)
	w.walk(ctx)
	for w.handOver(ctx) {
		w.walk(ctx)
	}
	w.followOrphans(ctx)
	w.walk(ctx)
	return w.current()
}

func (w *pairing) current() []*pair {
	return slices.DeleteFunc(slices.Clone(w.pairs), func(p *pair) bool { return p.isAtOrBelow(func(p *pair) bool { return p.replaced }) })
}

func fileAndID(n *node) string { return n.file + "\n" + n.id() }

// match pairs the nodes of both sides by the first of the keys that is equal.
func match(before, after []*node, keys ...func(*node) string) (pairs []*pair) {
	before, after = slices.Clone(before), slices.Clone(after)
	for _, key := range keys {
		if len(before) == 0 || len(after) == 0 {
			break
		}
		open := map[string][]*node{}
		for _, n := range before {
			open[key(n)] = append(open[key(n)], n)
		}
		taken := map[*node]bool{}
		after = slices.DeleteFunc(after, func(n *node) bool {
			same := open[key(n)]
			if len(same) == 0 {
				return false
			}
			pairs = append(pairs, &pair{before: same[0], after: n})
			taken[same[0]] = true
			open[key(n)] = same[1:]
			return true
		})
		before = slices.DeleteFunc(before, func(n *node) bool { return taken[n] })
	}
	for _, n := range before {
		pairs = append(pairs, &pair{before: n})
	}
	for _, n := range after {
		pairs = append(pairs, &pair{after: n})
	}
	return pairs
}

// add records a pair. An app that apl-operator deletes is gone, whatever git declares.
func (w *pairing) add(ctx context.Context, p *pair) {
	for _, n := range []*node{p.before, p.after} {
		if n != nil {
			n.load(ctx)
			w.seen[n.side][n.declared] = true
		}
	}
	if w.platform.deletes(p.node()) {
		p.fate = w.platform.deleted[p.node().name]
		p.after = nil
	}
	if p.before != nil || p.after != nil {
		w.pairs = append(w.pairs, p)
	}
}

// pairRoots pairs the roots in files, and returns those that only the work tree has. The owner of a root is unknown, but
// is taken to apply one folder. Several clusters often share a name, so an equal destination or spec is preferred.
func (w *pairing) pairRoots(ctx context.Context, base, work *forest) (added []*node) {
	inFolder := func(n *node) string { return path.Dir(n.file) + "\n" + n.id() }
	pairs := match(base.roots, work.roots,
		func(n *node) string { return fileAndID(n) + n.spec("destination") },
		func(n *node) string { return inFolder(n) + n.spec() },
		fileAndID, inFolder)
	broken := map[*side]map[string]*pair{w.base: {}, w.work: {}}
	for _, p := range pairs {
		if n := p.node(); n.tree == nil && (p.before == nil || p.after == nil) {
			broken[n.side][n.file] = p
		}
	}
	for _, p := range pairs {
		switch n := p.node(); {
		case p.before != nil && p.after != nil:
		case n.tree == nil && p.before == nil:
			p.after = w.brokenFile(n)
		case n.tree == nil && len(w.work.parseFile(n.file).declared) > 0:
			w.seen[w.base][n.declared] = true
			continue
		case p.after == nil && broken[w.work][n.file] != nil: // The cluster keeps what it has.
			p.owner = broken[w.work][n.file]
			p.after = w.work.node(n.declared, nil)
		case p.after == nil:
			p.fate = fateOfRoot(n)
			if i := slices.IndexFunc(work.inFiles, func(other *node) bool { return fileAndID(other) == fileAndID(n) }); i >= 0 && !slices.Contains(work.roots, work.inFiles[i]) {
				p.after = work.inFiles[i] // A known app now applies its folder.
			}
		case broken[w.base][n.file] != nil:
			p.before = w.base.unknown(n, broken[w.base][n.file].before.err)
		default:
			added = append(added, n)
			continue
		}
		if dir := path.Dir(p.node().file); p.after != nil && base.applied.covers(dir) && !base.applied[dir] { // such as apps/disabled
			p.doubt = "if something applies " + dir + "/"
		}
		w.add(ctx, p)
	}
	return added
}

// brokenFile returns the node for a file that no longer parses. If it did in the base, it is no template.
func (w *pairing) brokenFile(n *node) *node {
	wasValid := slices.ContainsFunc(w.base.parseFile(n.file).declared, func(d *declared) bool { return d.tree != nil })
	if n.syntax == nil || !wasValid {
		return n
	}
	return w.work.unknown(n, n.syntax)
}

// addNewRoots adds the roots that only the work tree has. It leaves out a file whose known owner is gone, and an app
// that has moved to a folder which nothing is known to apply.
func (w *pairing) addNewRoots(ctx context.Context, roots []*node, base *forest) {
	existed := map[string]bool{}
	for _, p := range w.pairs {
		if p.after == nil {
			existed[p.before.id()] = true
		}
	}
	hasRoots := map[string]bool{}
	for _, n := range base.roots {
		hasRoots[path.Dir(n.file)] = true
	}
	for _, n := range roots {
		if dir := path.Dir(n.file); !base.applied[dir] && (hasRoots[dir] || !existed[n.id()]) {
			w.add(ctx, &pair{after: n})
		}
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
	if owner.before != nil && owner.after != nil && owner.before.cluster() != owner.after.cluster() {
		pairs = match(before, after)
	}
	for _, p := range pairs {
		switch {
		case p.after == nil && errAfter != nil:
			p.after = w.work.node(p.before.declared, owner.before)
		case p.before == nil && errBefore != nil:
			p.before = w.base.unknown(p.after, render.Unsupported("the objects that %s has in the base are unknown", owner.node().name))
		}
	}
	return pairs
}

// hiddenBy returns the error for which the children of one of the pair's nodes are not all known.
func (p *pair) hiddenBy(ctx context.Context, n *node) error {
	if n == nil {
		return nil
	}
	if p.sameInput() {
		return nil
	}
	_, err := n.objects(ctx)
	return worse(n.hidden, err)
}

// settle applies the rules of the owner to a child, and reports whether the child needs a pair.
func (w *pairing) settle(ctx context.Context, p *pair) bool {
	owner := p.owner
	if p.after == nil {
		p.fate = owner.fateOf(ctx, p.before.tree)
		return !owner.isAtOrBelow(func(above *pair) bool { return above.before != nil && above.before.declared == p.before.declared })
	}
	if p.before != nil && owner.isSet() && !setMay(owner.after, "update") && !p.sameSpec() {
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
		switch {
		case p.after != nil || next == nil:
		case p.fate.kept != "": // The app stays, and gets the new spec.
			p.replaced = true
			next.replaced = true
			w.forget(p, next)
			w.add(ctx, &pair{before: p.before, after: next.after, owner: next.owner})
			return true
		case p.owner != nil && p.owner.isSet(): // An owner reference does not pass to another owner.
			p.fate.detail = "its owner changes"
		default:
			p.fate.detail = "its owner changes"
			p.fate.race = "unless the new owner syncs first"
		}
	}
	return false
}

// place identifies an Application or set among all clusters.
func (p *pair) place() string {
	for above := p.owner; above != nil; above = above.owner {
		if !above.isSet() {
			if p.after == nil {
				return above.before.cluster() + p.node().id()
			}
			return above.after.cluster() + p.node().id()
		}
	}
	return p.node().id()
}

// forget lets the nodes of two pairs, and all that those own, be paired again.
func (w *pairing) forget(a, b *pair) {
	for _, p := range w.pairs {
		if p.isAtOrBelow(func(above *pair) bool { return above == a || above == b }) {
			delete(w.seen[p.node().side], p.node().declared)
		}
	}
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
