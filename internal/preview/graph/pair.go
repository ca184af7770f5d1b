package graph

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Pair is one Application or set on both sides, under one owner. A side on which the owner lacks it is nil.
type Pair struct {
	Before, After *Node
	Owner         *Pair // nil for a root
	// StandsFor is the set whose unknown apps an assumed root stands for, or nil. Variant tells the roots of one set apart.
	StandsFor *Pair
	Variant   string
	// Fate is what happens to the Application or set if After is nil.
	Fate Fate
	// Doubt is the condition under which a root exists at all, if there is a reason to think that it does not.
	Doubt string
	// Shown holds the changed files whose effect on a set shows in the roots that stand for its apps.
	Shown changeset.Paths
	// Orphan marks an app that has lost its owner but stays, so that it goes on syncing the files of the work tree.
	Orphan bool
	// Frozen marks an app whose new spec its set does not apply.
	Frozen bool
	// Recreated marks an Application that is deleted without its objects. Its successor of the same name inherits them.
	Recreated bool
	// unplaced marks a root that has moved to a folder which nothing is known to apply.
	unplaced bool
	// replaced marks a pair, and all that it owns, that another pair has taken the place of.
	replaced bool
	Interest interest
	// where tells the pair from the others of its name, or is "".
	where        string
	usesLongName bool

	prunings concurrent.Cache[struct{}, *syncrisk.Pruning]
}

// Node returns the node of the work tree, or else that of the base.
func (p *Pair) Node() *Node {
	if p.After != nil {
		return p.After
	}
	return p.Before
}

// Root returns the topmost owner of the pair, or the pair itself.
func (p *Pair) Root() *Pair {
	for p.Owner != nil {
		p = p.Owner
	}
	return p
}

// IsCurrent reports whether the work tree has the pair, and all its owners.
func (p *Pair) IsCurrent() bool {
	return !p.IsAtOrBelow(func(above *Pair) bool { return above.After == nil || above.Orphan })
}

// IsPassedOver reports whether the root of the pair is in git, but a known app leaves out its file.
func (p *Pair) IsPassedOver() bool { return p.Root().Doubt != "" && !p.Root().Node().Guessed }

// IsOnDemand reports whether the pair is no known app, and is only assumed because a question has led to it.
func (p *Pair) IsOnDemand() bool { return p.Root().Node().IsOnDemand }

// IsAddOn reports whether the pair is an add-on of App Platform, or is owned by one.
func (p *Pair) IsAddOn() bool {
	return p.IsAtOrBelow(func(above *Pair) bool { return inventory.IsAddOnFile(above.Node().File) })
}

// IsSet reports whether the pair is an ApplicationSet.
func (p *Pair) IsSet() bool { return p.Node().isSet() }

// HasSetAsOwner reports whether an ApplicationSet generates the pair.
func (p *Pair) HasSetAsOwner() bool { return p.Owner != nil && p.Owner.IsSet() }

// IsUnapplied reports whether the manifest of the pair is in a file of the work tree that no known app applies.
func (p *Pair) IsUnapplied() bool {
	if p.Owner != nil || p.After == nil {
		return false
	}
	written, _ := p.After.Written()
	return written != nil && !p.After.AppliesItself()
}

// KeepsNulls reports whether a null in the valuesObject of the work tree's Application is known to reach the cluster. Client-side
// apply takes a null for the removal of that key, and so does the patch with which an ApplicationSet updates its apps.
func (p *Pair) KeepsNulls() bool {
	if p.Owner == nil || p.Owner.After.Destination() == nil {
		return false
	}
	return !syncrules.OptionsOf(p.Owner.After.App).ClientSide(p.After.Tree)
}

// SameSpec reports whether the change leaves the manifest of the Application or set alone.
func (p *Pair) SameSpec() bool {
	a, b := p.Before, p.After
	if a == nil || b == nil {
		return false
	}
	return a.Declaration == b.Declaration || (a.Tree != nil && values.Equal(a.Tree, b.Tree))
}

// SameInput reports whether the change leaves the declaration and the files of an app alone.
func (p *Pair) SameInput() bool {
	a, b := p.Before, p.After
	if a == nil || b == nil || p.Recreated {
		return false
	}
	if fmt.Sprint(a.Broken) != fmt.Sprint(b.Broken) || !sameInputs(a, b) {
		return false
	}
	ranGenerators := a.reads != nil && b.reads != nil // Only a set has such a reader.
	switch {
	case ranGenerators && a.Broken != nil && a.Duplicates == nil:
		return p.SameSpec() && a.reads.Content() == b.reads.Content()
	case p.SameSpec():
		return true
	}
	areValidApps := a.App != nil && b.App != nil && a.Broken == nil
	return areValidApps && values.Equal(Settings(a), Settings(b))
}

// ReadPaths returns the files and folders of this repo that the pair reads, on either side.
func (p *Pair) ReadPaths() changeset.Paths {
	read := changeset.Paths{}
	for _, reader := range slices.Concat(p.Before.Readers(), p.After.Readers()) {
		read.Add(reader.Paths...)
	}
	return read
}

// UsedAmong returns those of some files that rendering the pair uses, on either side; see source.Reader.Uses.
func (p *Pair) UsedAmong(names []string) []string {
	read := p.ReadPaths()
	readers := slices.Concat(p.Before.Readers(), p.After.Readers())
	return group.Where(names, func(name string) bool {
		uses := func(r *source.Reader) bool { return r.Uses(name) }
		return read[name] || (read.Covers(name) && slices.ContainsFunc(readers, uses))
	})
}

// Uses is UsedAmong for one file.
func (p *Pair) Uses(name string) bool { return len(p.UsedAmong([]string{name})) > 0 }

// ReadsOperatorOutput reports whether the pair reads a file that apl-operator writes because of the change.
func (p *Pair) ReadsOperatorOutput() bool {
	return slices.ContainsFunc(p.Node().Side.Graph.Operator.Outputs, p.ReadPaths().Covers)
}

// SameOptions reports whether the sources of a pair that both sides have get the same options, also from .argocd-source.yaml.
func (p *Pair) SameOptions() bool {
	return slices.EqualFunc(p.Before.Inputs, p.After.Inputs, func(x, y *Input) bool { return x.Options == y.Options })
}

// SameSources reports whether the change leaves alone the fields of a manifest that decide its objects. A label or a sync policy of
// an Application is not among them.
func (p *Pair) SameSources() bool {
	if p.SameSpec() {
		return true
	}
	if p.Before == nil || p.After == nil || p.Before.App == nil || p.After.App == nil {
		return false
	}
	differs := func(field string) bool { return !values.Equal(p.Before.specField(field), p.After.specField(field)) }
	return !slices.ContainsFunc([]string{"source", "sources", "sourceHydrator", "destination"}, differs)
}

func (n *Node) specField(name string) any { return kubefields.NestedMap(n.Tree, "spec")[name] }

// MovesCluster reports whether the app gets another destination cluster. The move is unsure if one side names the
// cluster and the other gives its URL, because git does not show whether both mean one cluster.
func (p *Pair) MovesCluster() (moves, unsure bool) {
	if p.Before == nil || p.After == nil || p.Before.Cluster() == p.After.Cluster() {
		return false, false
	}
	byName := func(n *Node) bool { return kubefields.NestedString(n.Destination(), "name") != "" }
	unsure = p.Before.Cluster() != "" && p.After.Cluster() != "" && byName(p.Before) != byName(p.After)
	return !unsure, unsure
}

// IsAtOrBelow reports whether a function holds for the pair or for one of its owners.
func (p *Pair) IsAtOrBelow(holds func(*Pair) bool) bool {
	return p != nil && (holds(p) || p.Owner.IsAtOrBelow(holds))
}

// Place identifies an Application or set among all clusters.
func (p *Pair) Place() string {
	for above := p.Owner; above != nil; above = above.Owner {
		if !above.IsSet() {
			if p.After == nil {
				return above.Before.Cluster() + p.Node().ID()
			}
			return above.After.Cluster() + p.Node().ID()
		}
	}
	return p.Node().ID()
}

// hiddenBy returns the error for which the children of one of the pair's nodes are not all known.
func (p *Pair) hiddenBy(ctx context.Context, n *Node) error {
	if n == nil || p.SameInput() {
		return nil
	}
	_, err := n.Objects(ctx)
	return Worse(n.Hidden, err)
}

func fileAndID(n *Node) string { return n.File + "\n" + n.ID() }

// match pairs the nodes of both sides by the first of the keys that is equal.
func match(before, after []*Node, keys ...func(*Node) string) (pairs []*Pair) {
	before, after = slices.Clone(before), slices.Clone(after)
	for _, key := range keys {
		if len(before) == 0 || len(after) == 0 {
			break
		}
		open := map[string][]*Node{}
		for _, n := range before {
			id := key(n)
			open[id] = append(open[id], n)
		}
		taken := map[*Node]bool{}
		after = slices.DeleteFunc(after, func(n *Node) bool {
			id := key(n)
			same := open[id]
			if len(same) == 0 {
				return false
			}
			pairs = append(pairs, &Pair{Before: same[0], After: n})
			taken[same[0]] = true
			open[id] = same[1:]
			return true
		})
		before = slices.DeleteFunc(before, func(n *Node) bool { return taken[n] })
	}
	for _, n := range before {
		pairs = append(pairs, &Pair{Before: n})
	}
	for _, n := range after {
		pairs = append(pairs, &Pair{After: n})
	}
	return pairs
}
