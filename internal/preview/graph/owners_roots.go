package graph

import (
	"context"
	"path"
	"slices"
)

// pairRoots pairs the roots in files, and returns those that only the work tree has. The owner of a root is unknown,
// but is taken to apply one folder. Several clusters often share a name, so an equal destination or spec is preferred.
func (w *Pairing) pairRoots(ctx context.Context, base, work *Forest) (added []*Node) {
	inFolder := func(n *Node) string { return path.Dir(n.File) + "\n" + n.ID() }
	pairs := match(base.Roots, work.Roots,
		func(n *Node) string { return fileAndID(n) + n.spec("destination") },
		func(n *Node) string { return inFolder(n) + n.spec() },
		fileAndID, inFolder)
	broken := map[*Side]map[string]*Pair{w.Base: {}, w.Work: {}}
	for _, p := range pairs {
		if n := p.Node(); n.Tree == nil && (p.Before == nil || p.After == nil) {
			broken[n.Side][n.File] = p
		}
	}
	adopted, isNewlyApplied := map[string]*Node{}, map[string]bool{}
	for _, n := range work.inFiles {
		if work.applied[n.File] && !slices.Contains(work.Roots, n) {
			adopted[fileAndID(n)] = n
		}
		if work.applied[n.File] && !base.applied[n.File] {
			isNewlyApplied[n.ID()+n.spec("destination")] = true
		}
	}
	for _, p := range pairs {
		switch n := p.Node(); {
		case p.Before != nil && p.After != nil:
		case n.Tree == nil && p.Before == nil:
			p.After = w.brokenFile(n)
		case n.Tree == nil && len(w.Work.ParseFile(n.File).Declared) > 0:
			w.seen[w.Base][n.Declaration] = true
			continue
		case p.After == nil && broken[w.Work][n.File] != nil: // The cluster keeps what it has.
			p.Owner = broken[w.Work][n.File]
			p.After = w.Work.Node(n.Declaration, nil)
		case p.After == nil:
			p.Fate = fateOfRoot(n)
			p.After = adopted[fileAndID(n)]
			isEnabled := p.After != nil || isNewlyApplied[n.ID()+n.spec("destination")] // Its file can get another name for that.
			if isEnabled && base.doubt(n) != "" {
				w.seen[w.Base][n.Declaration] = true
				continue // It may not have existed, so it is shown as added.
			}
		case broken[w.Base][n.File] != nil:
			p.Before = w.Base.unknown(n, broken[w.Base][n.File].Before.Err)
		default:
			added = append(added, n)
			continue
		}
		if p.Before != nil && p.After != nil {
			p.Doubt = base.doubt(p.Before)
		}
		w.add(ctx, p)
	}
	return added
}

// brokenFile returns the node for a file that does not parse in the work tree. If the file was valid in the base, the
// node has the syntax error, even if the file looks like a template.
func (w *Pairing) brokenFile(n *Node) *Node {
	wasValid := slices.ContainsFunc(w.Base.ParseFile(n.File).Declared, func(d *Declaration) bool { return d.Tree != nil })
	if n.syntax == nil || !wasValid {
		return n
	}
	return w.Work.unknown(n, n.syntax)
}

// addNewRoots adds the roots that only the work tree has. It leaves a file unowned if there is a reason to think that
// nothing applies it: its known owner has dropped it or passes over it, or it has moved to a folder without roots.
func (w *Pairing) addNewRoots(ctx context.Context, roots []*Node, base, work *Forest) {
	dropped := map[string]*Pair{}
	for _, p := range w.pairs {
		if p.After == nil {
			dropped[p.Before.ID()] = p
		}
	}
	hasRoots := map[string]bool{}
	for _, n := range base.Roots {
		hasRoots[path.Dir(n.File)] = true
	}
	for _, n := range roots {
		switch old := dropped[n.ID()]; {
		case base.applied[n.File]:
		case hasRoots[path.Dir(n.File)] && work.doubt(n) != "":
			w.add(ctx, &Pair{After: n, Doubt: work.doubt(n)})
		case hasRoots[path.Dir(n.File)], old == nil && work.doubt(n) == "":
			w.add(ctx, &Pair{After: n})
		case old != nil && old.Owner == nil && !cascades(old.Before): // If it is applied there, it inherits the objects.
			w.add(ctx, &Pair{After: n, Doubt: "if something applies " + n.File, unplaced: true})
		}
	}
}
