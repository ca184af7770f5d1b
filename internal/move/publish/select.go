package publish

import (
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Select returns the -artifacts releases with the given names, sorted. Without names, it returns all of them. Team
// releases are returned as skipped. Releases that are not installed are selected too, because they may have files to
// remove. Select returns an error if a name is not an -artifacts release of the platform. It also fails if a selected
// release shares its app name with another release, since both would read the same input file.
func Select(registry *release.Registry, names []string) (selected []release.Release, skipped []Skipped, err error) {
	var known []app.ID
	for r := range registry.All() {
		if r.Artifacts() && !app.IsTeam(r.ID.Namespace) {
			known = append(known, r.ID)
		}
	}
	ids, err := inventory.IDs(names, known)
	if err != nil {
		return nil, nil, err
	}
	wanted := map[app.ID]bool{}
	for _, id := range ids {
		r, ok := registry.Get(id)
		switch {
		case !ok:
			return nil, nil, fmt.Errorf("release %s is not in the registry%s", id, inventory.NameHint(id.String(), known))
		case !r.Artifacts():
			return nil, nil, finding.Errorf("release %s is not an -artifacts release; use %s", id, finding.Command("kubectl apl migrate", id.String()))
		case app.IsTeam(id.Namespace):
			return nil, nil, fmt.Errorf("release %s belongs to a team and is not supported", id)
		}
		wanted[id] = true
	}
	var present []app.ID
	for r := range registry.All() {
		if r.Present() {
			present = append(present, r.ID)
		}
		switch {
		case !r.Artifacts(), len(names) > 0 && !wanted[r.ID]:
		case app.IsTeam(r.ID.Namespace):
			skipped = append(skipped, Skipped{r.ID, "team release"})
		default:
			selected = append(selected, r)
		}
	}
	for _, shared := range layout.SharedApplications(present) {
		if slices.ContainsFunc(selected, func(r release.Release) bool { return slices.Contains(shared, r.ID) }) {
			return nil, nil, fmt.Errorf("releases %s and %s have the same app name, %s", shared[0], shared[1], shared[0].Name())
		}
	}
	return selected, skipped, nil
}
