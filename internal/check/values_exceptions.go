package check

import (
	"context"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/confignames"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// checkExceptions warns about entries in .apl.yaml that name an unknown app, or match nothing in the value files and
// manifests. It must run after all secret scans. Exceptions that leave a Secret out of git never count as unused.
func (r *run) checkExceptions(context.Context) error {
	searched := map[app.ID]bool{}
	var known []app.ID
	for _, u := range r.units {
		searched[u.id], known = u.searched, append(known, u.id)
	}
	for _, gate := range settings.Gates() {
		known = append(known, gate.ID)
	}
	if r.selected.touches(layout.ConfigFile) {
		r.found = append(r.found, confignames.UnknownApps(r.in.Config, r.in.Registry, known...)...)
	}
	r.found = append(r.found, r.scanner.Unused(func(e config.Exception) bool {
		if object, ok := objectOf(e.Path); ok {
			return r.searchedObjects[object]
		}
		return searched[e.App] && e.Rule != scan.RuleLeftOut
	})...)
	return nil
}

// objectOf returns the object in an exception path of the form "kind/namespace/name:path". It returns false if the path
// names a Helm value instead. The path of a Helm value can have a colon only inside a quoted key.
func objectOf(path string) (object string, ok bool) {
	object, _, found := strings.Cut(path, ":")
	return object, found && !strings.ContainsAny(object, `"[`)
}
