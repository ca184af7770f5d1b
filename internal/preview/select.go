package preview

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/platform/appname"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// interest is how much of a pair the report shows.
type interest int

// The levels of interest.
const (
	none interest = iota
	// ifUnknown is for the owner of a selected app. If it fails or is not compared, the app's own result says too little.
	ifUnknown
	selected
)

// selectPairs sets the interest of each pair, from the names of apps. Without names, it selects all. It
// returns an error for an unknown name.
func selectPairs(pairs []*pair, apps []string) error {
	known := map[string]bool{}
	for _, p := range pairs {
		goesWithOwner := p.after == nil && p.owner != nil && p.owner.interest == selected
		if len(apps) == 0 || goesWithOwner {
			p.interest = selected
		}
		if len(apps) == 0 {
			continue
		}
		for _, name := range append(p.before.names(), p.after.names()...) {
			known[name] = true
			if slices.Contains(apps, name) {
				p.interest = selected
			}
		}
	}
	for _, p := range pairs {
		for above := p.owner; p.interest == selected && above != nil; above = above.owner {
			above.interest = max(above.interest, ifUnknown)
		}
	}
	for _, name := range apps {
		if !known[name] || name == "" {
			return fmt.Errorf("no Application is named %q%s", name, hint(name, pairs, known))
		}
	}
	return nil
}

// hint returns the end of the message about an unknown name. The known names include those of sets.
func hint(name string, pairs []*pair, known map[string]bool) string {
	var ids []app.ID
	for _, p := range pairs {
		application := p.node().app
		if application == nil {
			continue
		}
		if id, err := application.ID(); err == nil {
			ids = append(ids, id)
		}
	}
	return cmp.Or(phrase.Suggest(name, slices.Sorted(maps.Keys(known))), appname.Hint(name, ids))
}

// names returns the names by which a user can select the app. The node may be nil.
func (n *node) names() []string {
	switch {
	case n == nil:
		return nil
	case n.app == nil:
		return []string{n.name}
	}
	release := n.app.Release()
	return []string{n.name, n.set, n.namespace + "/" + n.name, release, n.app.DestinationNamespace() + "/" + release}
}
