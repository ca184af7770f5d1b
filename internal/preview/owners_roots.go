package preview

import (
	"context"
	"path"
	"slices"
)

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
	adopted := map[string]*node{}
	for _, n := range work.inFiles {
		if work.applied[n.file] && !slices.Contains(work.roots, n) {
			adopted[fileAndID(n)] = n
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
			p.after = adopted[fileAndID(n)]
			if p.after != nil && base.doubt(n) != "" {
				w.seen[w.base][n.declared] = true
				continue // It may not have existed, so it is shown as added.
			}
		case broken[w.base][n.file] != nil:
			p.before = w.base.unknown(n, broken[w.base][n.file].before.err)
		default:
			added = append(added, n)
			continue
		}
		if p.before != nil && p.after != nil {
			p.doubt = base.doubt(p.before)
		}
		w.add(ctx, p)
	}
	return added
}

// brokenFile returns the node for a file that does not parse in the work tree. If the file was valid in the base, the
// node has the syntax error, even if the file looks like a template.
func (w *pairing) brokenFile(n *node) *node {
	wasValid := slices.ContainsFunc(w.base.parseFile(n.file).declared, func(d *declared) bool { return d.tree != nil })
	if n.syntax == nil || !wasValid {
		return n
	}
	return w.work.unknown(n, n.syntax)
}

// addNewRoots adds the roots that only the work tree has. It leaves a file unowned if there is a reason to think that
// nothing applies it: its known owner has dropped it or passes over it, or it has moved to a folder without roots.
func (w *pairing) addNewRoots(ctx context.Context, roots []*node, base, work *forest) {
	dropped := map[string]*pair{}
	for _, p := range w.pairs {
		if p.after == nil {
			dropped[p.before.id()] = p
		}
	}
	hasRoots := map[string]bool{}
	for _, n := range base.roots {
		hasRoots[path.Dir(n.file)] = true
	}
	for _, n := range roots {
		switch old := dropped[n.id()]; {
		case base.applied[n.file]:
		case hasRoots[path.Dir(n.file)], old == nil && work.doubt(n) == "":
			w.add(ctx, &pair{after: n})
		case old != nil && old.owner == nil && !cascades(old.before): // If it is applied there, it inherits the objects.
			w.add(ctx, &pair{after: n, doubt: "if something applies " + n.file, unplaced: true})
		}
	}
}
