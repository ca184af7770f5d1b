package preview

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/assume"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render/runner"
)

// Apps holds the apps of a work tree. They render on demand.
type Apps struct {
	// Pairs holds the known Applications and sets, each after its owner, and the other apps that a question has led to.
	Pairs   []*graph.Pair
	Map     *assume.Map
	Workers *runner.Tools
	// ArgoCD is the version that the apps were loaded for, or "". Pass it to Request.WithArgoCD, since git may have shown it.
	ArgoCD string
}

// FindApps finds the apps of the work tree as Run does. The caller must call Close.
func FindApps(ctx context.Context, repo *source.Repo, request Request) (*Apps, error) {
	if err := repo.Configure(request.Helm, request.Cluster.BuildOptions); err != nil {
		return nil, err
	}
	request.Parsed = cmp.Or(request.Parsed, &graph.ParsedFiles{})
	request.argoCD = request.Cluster.ArgoVersion()
	found := &Apps{Workers: runner.New(request.Worker)}
	empty := graph.New(repo, changeset.New(repo), request.loader(repo, found.Workers), request.options())
	apps, base, work := request.findForests(ctx, empty, func(*graph.Pair) bool { return false })
	if version := request.deployedArgoCD(base); version != "" {
		found.Close()
		return FindApps(ctx, repo, request.WithArgoCD(version))
	}
	found.ArgoCD = request.Cluster.ArgoCD
	found.Map = assume.NewMap(ctx, apps, base, work)
	found.Pairs = found.Map.Deployed()
	if request.LongNames {
		found.Map.UseLongNames(found.Pairs)
	}
	err := ctx.Err()
	if err == nil && len(found.Pairs) == 0 && len(found.Map.Others()) == 0 {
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
func Render(ctx context.Context, repo *source.Repo, request Request, options output.Options) ([]output.App, error) {
	request.FetchFor = request.Apps
	found, err := FindApps(ctx, repo, request)
	if err != nil {
		return nil, err
	}
	defer found.Close()
	found.Pairs = slices.Concat(found.Pairs, found.Map.Load(namedOthers(found.Map, found.Pairs, request.Apps)))
	if len(found.Pairs) == 0 && len(request.Apps) == 0 {
		return nil, errNoApps(repo)
	}
	if err := graph.Select(found.Pairs, request.Apps); err != nil {
		return nil, err
	}
	options.Detector = request.Detector
	options.Progress = request.Progress
	rendered, err := output.Apps(ctx, found.Pairs, options)
	slices.SortStableFunc(rendered, func(a, b output.App) int { return strings.Compare(a.Name, b.Name) })
	return rendered, err
}
