package graph

import (
	"errors"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// interest is how much of a pair the report shows.
type interest int

// The levels of interest.
const (
	Unselected interest = iota
	// IfUnknown is for the owner of a selected app. If it fails or is not compared, the app's own result says too little.
	IfUnknown
	Selected
)

// Select sets the interest of each pair, from the names of apps and from patterns. Without names, it selects all. It
// returns an error for an unknown name.
func Select(pairs []*Pair, apps []string) error {
	if slices.ContainsFunc(apps, func(name string) bool { return strings.Contains(name, "@") }) {
		UseLongNames(pairs)
	}
	isNamed := map[*Pair]bool{}
	for _, name := range apps {
		named := Named(pairs, name)
		if len(named) == 0 {
			return ErrNoneNamed(name, pairs)
		}
		for _, p := range named {
			isNamed[p] = true
		}
	}
	for _, p := range pairs {
		isNamedStandIn := isNamed[p] && p.StandsFor != nil
		if isNamedStandIn && p.After.App != nil && p.StandsFor.SameInput() { // It shows more than its set can.
			delete(isNamed, p.StandsFor)
		}
	}
	for _, p := range pairs {
		goesWithOwner := p.After == nil && p.Owner != nil && p.Owner.Interest == Selected
		if len(apps) == 0 || goesWithOwner || isNamed[p] {
			p.Interest = Selected
		}
	}
	for _, p := range pairs {
		for above := p.Owner; p.Interest == Selected && above != nil; above = above.Owner {
			above.Interest = max(above.Interest, IfUnknown)
		}
	}
	return nil
}

// Named returns the pairs that a name or a pattern fits. A pattern is tried only on the names that kubectl apl get lists,
// since apps of any name can share a release name or an ApplicationSet.
func Named(pairs []*Pair, name string) []*Pair {
	if inventory.IsPattern(name) {
		TellApart(pairs)
	}
	fits := inventory.Matcher(name)
	return group.Where(pairs, func(p *Pair) bool {
		names := slices.Concat(p.ListedNames(), p.SourceNames())
		if !inventory.IsPattern(name) && !p.IsOnDemand() {
			names = slices.Concat(names, p.Before.Names(), p.After.Names(), p.chartNames())
		}
		return fits(names...)
	})
}

// SelectAsNew selects the pairs that pass a test, and takes each for one that only the work tree has. It takes each other pair
// for one that does not change. The work tree must have all of them. A changed app that is assumed on demand keeps its base, since
// what was wrong with it before is more likely a fault of the assumption.
func SelectAsNew(pairs []*Pair, isNew func(*Pair) bool) {
	for _, p := range pairs {
		switch {
		case !isNew(p):
			p.Before, p.Interest = p.After, Unselected
		case p.IsOnDemand() && !p.SameInput():
			p.Interest = Selected
		default:
			p.Before, p.Interest = nil, Selected
		}
		p.Recreated = false
	}
}

// ErrNoApp begins the error of ErrNoneNamed.
var ErrNoApp = errors.New("no Application is named")

// ErrNoneNamed returns the error for a name that fits none of the pairs.
func ErrNoneNamed(name string, pairs []*Pair) error {
	return finding.Errorf("%w %q%s", ErrNoApp, name, hint(name, pairs))
}

// hint returns the end of the message about an unknown name.
func hint(name string, pairs []*Pair) finding.Advice {
	var known, listed []string
	var ofPlatform []app.ID
	for _, p := range pairs {
		known = append(known, slices.Concat(p.Before.Names(), p.After.Names(), []string{p.Name()})...)
		if id, isMoved := p.Node().movedID(); isMoved {
			ofPlatform = append(ofPlatform, id)
		}
		if p.Node().App != nil && !p.Node().Guessed {
			listed = append(listed, p.Name())
		}
	}
	slices.Sort(known)
	if similar := phrase.Suggest(name, slices.Compact(known)); similar != "" {
		return finding.Prose(similar)
	}
	if ofPlatform != nil {
		return finding.Prose(inventory.NameHint(name, ofPlatform))
	}
	if listed == nil {
		return "; list the apps with " + finding.Command("kubectl apl get")
	}
	const few = 8
	slices.Sort(listed)
	return finding.Prose("; the known apps are " + phrase.Names(slices.Compact(listed), few))
}

// Names returns the names by which a user can select the app. The node may be nil.
func (n *Node) Names() []string {
	switch {
	case n == nil:
		return nil
	case n.App == nil:
		return []string{n.Name}
	}
	release := n.App.Release()
	return []string{n.Name, n.Set, n.namespace + "/" + n.Name, release, n.App.DestinationNamespace() + "/" + release}
}
