package plugin

import (
	"context"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// candidates returns the apps that are not migrated yet or, with --artifacts, the -artifacts releases.
func (o *migrateOptions) candidates(ctx context.Context) ([]app.ID, bool) {
	if o.artifacts {
		return registryApps(&o.platform.releases, true)(ctx)
	}
	movable := func(a *argocd.Application) bool {
		_, moved := a.InNewForm()
		return !moved && (o.options.WithArtifacts || !strings.HasSuffix(a.Release(), "-artifacts"))
	}
	if ids, final := fileApps(&o.filenames, movable)(ctx); final {
		return ids, true
	}
	return clusterApps(o.connection, movable)(ctx)
}
