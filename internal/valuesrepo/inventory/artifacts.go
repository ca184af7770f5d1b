package inventory

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/artifactapps"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// HasArtifactApps reports whether an -artifacts release has moved to the repo as an app, so that the others follow. The
// registry may lack a disabled release, which then counts by its name.
func HasArtifactApps(repo WorkTree, registry *release.Registry) (bool, error) {
	files, err := repo.List(layout.ValuesDir)
	if err != nil {
		return false, err
	}
	return slices.ContainsFunc(artifactapps.InGit(files), func(id app.ID) bool {
		r, known := registry.Get(id)
		return !known || r.Artifacts()
	}), nil
}
