package preview

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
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

	// repo and request are what the apps were found with. They are set only by FindApps.
	repo    *source.Repo
	request Request
	// borrowsWorkers is true if Workers belongs to the caller, who closes it.
	borrowsWorkers bool
}

// FindApps finds the apps of the work tree as Run does. The caller must call Close.
func FindApps(ctx context.Context, repo *source.Repo, request Request) (*Apps, error) {
	if err := repo.Configure(request.Cluster.BuildOptions); err != nil {
		return nil, err
	}
	request.Parsed = cmp.Or(request.Parsed, &graph.ParsedFiles{})
	found := findApps(ctx, repo, request, runner.New(request.Worker))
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

// findApps is the part of FindApps that an earlier commit needs too.
func findApps(ctx context.Context, repo *source.Repo, request Request, workers *runner.Tools) *Apps {
	request.argoCD = request.Cluster.ArgoVersion()
	empty := graph.New(repo, changeset.New(repo), request.loader(repo, workers), request.options())
	apps, base, work := request.findForests(ctx, empty, func(*graph.Pair) bool { return false })
	if !request.argoCD.IsKnown() {
		if version := request.deployedArgoCD(ctx, apps.Work, knownInputs(work)); version != "" {
			return findApps(ctx, repo, request.WithArgoCD(version), workers)
		}
	}
	found := &Apps{Workers: workers, ArgoCD: request.Cluster.ArgoCD, Map: assume.NewMap(ctx, apps, base, work), repo: repo, request: request}
	found.Pairs = found.Map.Deployed()
	if request.LongNames {
		found.Map.UseLongNames(found.Pairs)
	}
	return found
}

// Close ends the processes that run Kustomize and Jsonnet, unless they came with the request.
func (a *Apps) Close() {
	if !a.borrowsWorkers {
		a.Workers.Close()
	}
}

// ErrNoApps means that a repo has nothing to preview.
var ErrNoApps = errors.New("has no Argo CD Application or ApplicationSet")

func errNoApps(repo *source.Repo) error {
	return fmt.Errorf("%s %w; pass the clone that has them with --repo", repo.Root, ErrNoApps)
}

// Render renders the named apps, or all, and sorts them by name. It assumes no APIs. What cannot be rendered is part of the result,
// not an error.
func (a *Apps) Render(ctx context.Context, names []string, options output.Options) ([]output.App, error) {
	a.useLongNames()
	a.Pairs = group.Once(slices.Concat(a.Pairs, a.Map.Load(namedOthers(a.Map, a.Pairs, names))))
	if len(a.Pairs) == 0 && len(names) == 0 {
		return nil, errNoApps(a.repo)
	}
	if err := graph.Select(a.Pairs, names); err != nil {
		return nil, err
	}
	options.Detector = a.request.Detector
	options.Progress = a.request.Progress
	rendered, err := output.Apps(ctx, a.Pairs, options)
	slices.SortStableFunc(rendered, func(a, b output.App) int { return strings.Compare(a.Name, b.Name) })
	return rendered, err
}
