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

const (
	none interest = iota
	// ifUnknown is for the owner of a selected app. If it fails or is not compared, the app's own result says too little.
	ifUnknown
	selected
)

// selectPairs sets the interest of each pair. It returns an error for an unknown name.
func (r *run) selectPairs(pairs []*pair) error {
	known := map[string]bool{}
	for _, p := range pairs {
		if len(r.Apps) == 0 || p.after == nil && p.owner != nil && p.owner.interest == selected {
			p.interest = selected
		}
		if len(r.Apps) == 0 {
			continue
		}
		for _, name := range append(p.before.names(), p.after.names()...) {
			known[name] = true
			if slices.Contains(r.Apps, name) {
				p.interest = selected
			}
		}
	}
	for _, p := range pairs {
		for above := p.owner; p.interest == selected && above != nil; above = above.owner {
			above.interest = max(above.interest, ifUnknown)
		}
	}
	for _, name := range r.Apps {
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

// entries returns the results that the report lists.
func entries(comparisons []*comparison) (apps []App) {
	hasApps := map[*pair]bool{}
	for _, c := range comparisons {
		hasApps[c.pair.owner] = true
	}
	for _, c := range comparisons {
		p := c.pair
		isKnown := c.Result != Failed && c.Reason == "" && c.Risks == nil
		shownByOthers := p.isSet() && (p.owner != nil || hasApps[p] && c.Result != Changed)
		if c.Assumptions != nil && !hasApps[p] { // The set may have apps that the assumption hides.
			shownByOthers = false
		}
		staysWithoutOwner := p.after == nil && p.fate.isFinal() && p.owner != nil && p.owner.after == nil
		isOrphan := p.isAtOrBelow(func(above *pair) bool { return above.orphan })
		switch {
		case isKnown && (p.interest == ifUnknown || shownByOthers), staysWithoutOwner:
		case isOrphan && (c.Result == Failed || c.Result == Same): // Its files usually go with its manifest.
		case p.recreated:
			dropped := entryOf(&pair{before: p.before})
			dropped.Result = Removed
			apps = append(apps, dropped, c.App)
		default:
			apps = append(apps, c.App)
		}
	}
	return apps
}
