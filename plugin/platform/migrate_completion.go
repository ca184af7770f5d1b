package platform

import (
	"context"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// candidates returns the apps that are not migrated yet or, with --artifacts, the -artifacts releases.
func (o *migrateOptions) candidates(ctx context.Context) ([]app.ID, bool) {
	if o.artifacts {
		return cli.RegistryApps(&o.platform.Releases, true)(ctx)
	}
	movable := func(a *argocd.Application) bool {
		_, moved := a.InNewForm()
		return !moved && (o.options.WithArtifacts || !strings.HasSuffix(a.Release(), "-artifacts"))
	}
	if ids, final := cli.FileApps(&o.filenames, movable)(ctx); final {
		return ids, true
	}
	return cli.ClusterApps(o.Connection, movable)(ctx)
}
