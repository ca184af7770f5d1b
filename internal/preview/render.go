package preview

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/tools"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/assume"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/export"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
)

// Render renders the apps of the work tree, which it finds as Run does, and sorts them by name. It assumes no APIs. What
// cannot be rendered is part of the result, not an error.
func Render(ctx context.Context, repo *source.Repo, request Request, options export.Options) ([]export.App, error) {
	if err := repo.Configure(request.Helm, request.Cluster.BuildOptions); err != nil {
		return nil, err
	}
	request.argoCD = request.Cluster.ArgoVersion()
	workers := tools.New(request.Worker)
	defer workers.Close()
	apps := graph.New(repo, changeset.New(repo), request.loader(workers), request.options())
	base, work := apps.FindForests(ctx)
	assume.Roots(ctx, apps, base, work)
	pairs := slices.DeleteFunc(apps.PairOwners(ctx, base, work).Current(), func(p *graph.Pair) bool {
		return p.IsAtOrBelow(func(above *graph.Pair) bool { return above.After == nil || above.Orphan })
	})
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	if len(pairs) == 0 {
		return nil, fmt.Errorf("%s has no Argo CD Application or ApplicationSet; pass the clone that has them with --repo", repo.Root)
	}
	if err := graph.Select(pairs, request.Apps); err != nil {
		return nil, err
	}
	options.Detector = request.Detector
	rendered, err := export.Apps(ctx, pairs, options)
	slices.SortStableFunc(rendered, func(a, b export.App) int { return strings.Compare(a.Name, b.Name) })
	return rendered, err
}
