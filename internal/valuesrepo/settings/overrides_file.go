package settings

import (
	"path"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

const overridesName = "overrides.yaml"

// OverridesFile returns the path of the file that says which of an app's overrides follow the platform. Argo CD does not
// read it.
func OverridesFile(id app.ID) string { return path.Dir(layout.CustomFile(id)) + "/" + overridesName }

// OverridesOf returns the app whose OverridesFile is at a path, and whether there is one.
func OverridesOf(file string) (app.ID, bool) {
	place, _ := layout.Parse(path.Dir(file) + "/" + path.Base(layout.CustomFile(app.ID{})))
	custom, isApp := place.(layout.Values)
	return custom.ID, isApp && path.Base(file) == overridesName
}
