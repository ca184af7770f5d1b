package preview

import (
	"context"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

// platform is what apl-operator does about a change to a values repo.
type platform struct {
	// base and work hold the Applications that the operator applies itself. Their File is shown as their place.
	base, work []*argocd.Application
	// deleted holds the names of the Applications that the operator deletes, whatever git declares.
	deleted map[string]bool
	// inputs holds the changed files that the operator reads.
	inputs map[string]bool
	// entries holds what the report lists beside the apps: files whose effect is unknown, and unknown apps that go.
	entries []App
	notes   []string
}

// followOperator fills r.platform. It runs before any app is read, so it can replace the trees of the sides.
func (r *run) followOperator(ctx context.Context) error {
	r.platform.inputs = map[string]bool{}
	for _, name := range r.changes.paths {
		for _, folder := range []string{"env/apps/", "env/settings/", "env/teams/"} {
			if strings.HasPrefix(name, folder) {
				r.platform.inputs[name] = true
				entry := App{Name: name, File: name, Result: NotCompared, Cause: CauseOperator, Reason: "apl-operator reads it"}
				r.platform.entries = append(r.platform.entries, entry)
			}
		}
	}
	return ctx.Err()
}
