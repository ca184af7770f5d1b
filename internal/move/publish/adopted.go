package publish

import (
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Adopted returns the -artifacts releases whose objects are already in the repo, according to the labels in its
// manifest files. Labels lack the release's namespace, so all releases with a matching name count as adopted.
func Adopted(files Files, registry *release.Registry) (map[app.ID]bool, error) {
	p := &planner{in: Input{Repo: files}}
	paths, err := files.List(layout.ManifestsDir)
	if err != nil {
		return nil, err
	}
	owners := map[string]bool{}
	for _, path := range paths {
		place, _ := layout.Parse(path)
		at, ok := place.(layout.Object)
		if !ok || app.IsTeam(at.Namespace) {
			continue
		}
		if file, err := p.readFile(at, nil); err == nil && file != nil && file.object != nil {
			owners[file.owner] = true // a file that cannot be read counts for no release
		}
	}
	adopted := map[app.ID]bool{}
	for r := range registry.All() {
		if r.Artifacts() && owners[r.ID.Release] && !app.IsTeam(r.ID.Namespace) {
			adopted[r.ID] = true
		}
	}
	return adopted, nil
}
