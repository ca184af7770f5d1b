package check

import (
	"context"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/platform/confignames"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/config"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/scan"
	"github.com/kubectl-apl/kubectl-apl/pkg/settings"
)

// checkExceptions warns of entries of .apl.yaml that accept nothing any more in the value files of apps, or in objects that git has. It has to
// come last. What leaves a Secret out of git accepts nothing there.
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

// objectOf returns the object (kind/namespace/name) that a path names, before a colon and a place within it. Paths in values quote keys with
// colons.
func objectOf(path string) (object string, ok bool) {
	object, _, found := strings.Cut(path, ":")
	return object, found && !strings.ContainsAny(object, `"[`)
}
