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
