package graph

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/platform/appname"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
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

// Select sets the interest of each pair, from the names of apps. Without names, it selects all. It
// returns an error for an unknown name.
func Select(pairs []*Pair, apps []string) error {
	if slices.ContainsFunc(apps, func(name string) bool { return strings.Contains(name, "@") }) {
		UseLongNames(pairs)
	}
	known := map[string]bool{}
	for _, p := range pairs {
		goesWithOwner := p.After == nil && p.Owner != nil && p.Owner.Interest == Selected
		if len(apps) == 0 || goesWithOwner {
			p.Interest = Selected
		}
		if len(apps) == 0 {
			continue
		}
		for _, name := range slices.Concat(p.Before.Names(), p.After.Names(), []string{p.Name()}) {
			known[name] = true
			if slices.Contains(apps, name) {
				p.Interest = Selected
			}
		}
	}
	for _, p := range pairs {
		for above := p.Owner; p.Interest == Selected && above != nil; above = above.Owner {
			above.Interest = max(above.Interest, IfUnknown)
		}
	}
	for _, name := range apps {
		if !known[name] || name == "" {
			return fmt.Errorf("no Application is named %q%s", name, hint(name, pairs, known))
		}
	}
	return nil
}

// SelectAsNew selects the pairs that pass a test, and takes each for one that only the work tree has. It takes each other pair
// for one that does not change. The work tree must have all of them.
func SelectAsNew(pairs []*Pair, isNew func(*Pair) bool) {
	for _, p := range pairs {
		if isNew(p) {
			p.Before, p.Interest = nil, Selected
		} else {
			p.Before, p.Interest = p.After, Unselected
		}
		p.Recreated = false
	}
}

// hint returns the end of the message about an unknown name. The known names include those of sets.
func hint(name string, pairs []*Pair, known map[string]bool) string {
	var ids []app.ID
	for _, p := range pairs {
		application := p.Node().App
		if application == nil {
			continue
		}
		if id, err := application.ID(); err == nil {
			ids = append(ids, id)
		}
	}
	return cmp.Or(phrase.Suggest(name, slices.Sorted(maps.Keys(known))), appname.Hint(name, ids))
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
