package preview

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/tools"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/export"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
)

// Apps holds the Applications and sets of a work tree, each after its owner. They render on demand.
type Apps struct {
	Pairs   []*graph.Pair
	Workers *tools.Tools
}

// FindApps finds the apps of the work tree as Run does. The caller must call Close.
func FindApps(ctx context.Context, repo *source.Repo, request Request) (*Apps, error) {
	if err := repo.Configure(request.Helm, request.Cluster.BuildOptions); err != nil {
		return nil, err
	}
	request.argoCD = request.Cluster.ArgoVersion()
	found := &Apps{Workers: tools.New(request.Worker)}
	empty := graph.New(repo, changeset.New(repo), request.loader(repo, found.Workers), request.options())
	apps, base, work := request.findForests(ctx, empty, func(*graph.Pair) bool { return false })
	found.Pairs = currentPairs(ctx, apps, base, work)
	err := ctx.Err()
	if err == nil && len(found.Pairs) == 0 {
		err = errNoApps(repo)
	}
	if err != nil {
		found.Close()
		return nil, err
	}
	return found, nil
}

// Close ends the processes that run Kustomize and Jsonnet.
func (a *Apps) Close() { a.Workers.Close() }

func errNoApps(repo *source.Repo) error {
	return fmt.Errorf("%s has no Argo CD Application or ApplicationSet; pass the clone that has them with --repo", repo.Root)
}

// Render renders the apps of the work tree, and sorts them by name. It assumes no APIs. What cannot be rendered is part of
// the result, not an error.
func Render(ctx context.Context, repo *source.Repo, request Request, options export.Options) ([]export.App, error) {
	request.FetchFor = request.Apps
	found, err := FindApps(ctx, repo, request)
	if err != nil {
		return nil, err
	}
	defer found.Close()
	if err := graph.Select(found.Pairs, request.Apps); err != nil {
		return nil, err
	}
	options.Detector = request.Detector
	rendered, err := export.Apps(ctx, found.Pairs, options)
	slices.SortStableFunc(rendered, func(a, b export.App) int { return strings.Compare(a.Name, b.Name) })
	return rendered, err
}
