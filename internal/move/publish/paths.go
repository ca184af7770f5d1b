package publish

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// belongsTo reports whether the file holds the item's object, labeled with the item's release. A nil item gives false.
func (h *repoFile) belongsTo(i *artifact.Item) bool {
	return i != nil && h.contains(i.Object.ID) && h.owner == i.Owner
}

// choosePath chooses between an object's plain folder, <kind>, and its qualified folder, <kind>.<group>. The choice
// must not depend on which releases are written together, so an object keeps its existing file. If the layout now
// requires the qualified folder, the object moves and choosePath also returns the old path. The qualified folder is
// also used if an object of another group occupies the plain path.
func (p *planner) choosePath(i *artifact.Item, at layout.Object, file *repoFile) (layout.Object, *repoFile, string, error) {
	id := i.Object.ID
	places := id.Files()
	if len(places) == 1 || file.contains(id) {
		return at, file, "", nil
	}
	if own, ok := inventory.PlatformFile(id); ok {
		if kept, err := p.readFile(own, i.Object.Text); err != nil || kept.contains(id) {
			return own, kept, "", err
		}
	}
	other := places[0]
	if grouped := places[1]; at != grouped {
		other = grouped
	}
	before, err := p.readFile(other, i.Object.Text)
	switch {
	case err != nil:
		return at, nil, "", err
	case other == places[1] && (before.contains(id) || file.holdsOwnObject(at)):
		return other, before, "", nil
	case other == places[0] && before.contains(id) && (before.same || before.owner == i.Owner):
		p.gone[other.Path()] = true
		return at, file, other.Path(), nil
	}
	return at, file, "", nil
}

// holdsOwnObject reports whether the file holds an object that belongs at the given path.
func (h *repoFile) holdsOwnObject(at layout.Object) bool {
	return h != nil && h.object != nil && slices.Contains(h.object.ID.Files(), at)
}
