package preview

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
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
	// recreated marks an Application that is deleted without its objects. Its successor of the same name inherits them.
	recreated bool
	// unplaced marks a root that has moved to a folder which nothing is known to apply.
	unplaced bool
	// replaced marks a pair, and all that it owns, that another pair has taken the place of.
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

// name returns the name that a report gives the pair: that of the Application or set, or namespace/release for an app of
// the platform.
func (p *pair) name() string {
	n := p.node()
	if n.app != nil && !n.guessed {
		if form, moved := n.app.InNewForm(); moved {
			return form.ID.String()
		}
	}
	return n.name
}

// isSet reports whether the pair is an ApplicationSet.
func (p *pair) isSet() bool { return p.node().isSet() }

// hasSetAsOwner reports whether an ApplicationSet generates the pair.
func (p *pair) hasSetAsOwner() bool { return p.owner != nil && p.owner.isSet() }

// sameSpec reports whether the change leaves the manifest of the Application or set alone.
func (p *pair) sameSpec() bool {
	a, b := p.before, p.after
	if a == nil || b == nil {
		return false
	}
	return a.declared == b.declared || (a.tree != nil && values.Equal(a.tree, b.tree))
}

// sameInput reports whether the change leaves the declaration and the files of an app alone.
func (p *pair) sameInput() bool {
	a, b := p.before, p.after
	if a == nil || b == nil || p.recreated {
		return false
	}
	if fmt.Sprint(a.broken) != fmt.Sprint(b.broken) || !sameInputs(a, b) {
		return false
	}
	ranGenerators := a.reads != nil && b.reads != nil // Only a set has such a reader.
	switch {
	case ranGenerators && a.broken != nil:
		return p.sameSpec() && a.reads.Content() == b.reads.Content()
	case p.sameSpec():
		return true
	}
	areValidApps := a.app != nil && b.app != nil && a.broken == nil
	return areValidApps && values.Equal(settings(a), settings(b))
}

// movesCluster reports whether the app gets another destination cluster. The move is unsure if one side names the
// cluster and the other gives its URL, because git does not tell whether those are the same.
func (p *pair) movesCluster() (moves, unsure bool) {
	if p.before == nil || p.after == nil || p.before.cluster() == p.after.cluster() {
		return false, false
	}
	byName := func(n *node) bool { return kube.NestedString(n.destination(), "name") != "" }
	unsure = p.before.cluster() != "" && p.after.cluster() != "" && byName(p.before) != byName(p.after)
	return !unsure, unsure
}

// isAtOrBelow reports whether a function holds for the pair or for one of its owners.
func (p *pair) isAtOrBelow(holds func(*pair) bool) bool {
	return p != nil && (holds(p) || p.owner.isAtOrBelow(holds))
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

// hiddenBy returns the error for which the children of one of the pair's nodes are not all known.
func (p *pair) hiddenBy(ctx context.Context, n *node) error {
	if n == nil || p.sameInput() {
		return nil
	}
	_, err := n.objects(ctx)
	return worse(n.hidden, err)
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
