package status

import (
	"context"
	"runtime"

	"golang.org/x/sync/errgroup"

	"github.com/kubectl-apl/kubectl-apl/internal/text/charset"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/compare"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// fromRepo is what the repo says of an app.
type fromRepo struct {
	inventory.App
	// problem says why it cannot be read.
	problem string
}

// read reads an app of the repo.
func (r *reporter) read(id app.ID) fromRepo {
	if r.in.Repo == nil {
		return fromRepo{}
	}
	a, err := r.in.Repo.App(id)
	if err != nil {
		return fromRepo{problem: r.shown(err.Error())}
	}
	return fromRepo{App: a}
}

// readAll reads apps of the repo, as many at a time as there are processors: reading YAML takes most of the time of a report.
func (r *reporter) readAll(ids []app.ID) []fromRepo {
	out := make([]fromRepo, len(ids))
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for i, id := range ids {
		group.Go(func() error {
			out[i] = r.read(id)
			return nil
		})
	}
	_ = group.Wait()
	return out
}

// keys counts what a value file sets.
func keys(doc *values.Document) *int {
	if doc == nil {
		return nil
	}
	n := 0
	if len(doc.Values) > 0 {
		n = len(values.Leaves(doc.Values, nil))
	}
	return &n
}

// drift tells at how many paths the repo differs from the cluster, or why that cannot be told.
func (r *reporter) drift(ctx context.Context, found fromRepo, live *argocd.Application) (n *int, why *finding.Finding, err error) {
	if r.in.Comparer == nil || live == nil || found.Managed == nil && found.Custom == nil {
		return nil, nil, nil
	}
	if same, err := r.deployed(ctx, found.ID, live); err != nil || same {
		return new(int), nil, err
	}
	differ, err := r.in.Comparer.Values(ctx, found.App, live)
	if err != nil {
		return nil, nil, err
	}
	for i := range differ.Findings {
		if differ.Findings[i].Severity == finding.Error {
			return nil, &differ.Findings[i], nil
		}
	}
	count := len(differ.Differences)
	return &count, nil, nil
}

// deployed tells that the cluster has the very files of the repo, which spares reading them a second time.
func (r *reporter) deployed(ctx context.Context, id app.ID, live *argocd.Application) (bool, error) {
	applied, ok := live.Deployed()
	if !ok || applied.Commit == "" || r.in.Comparer.Commits == nil {
		return false, nil
	}
	if _, moved := applied.Application.InNewForm(); !moved {
		return false, nil
	}
	for _, path := range []string{layout.ManagedFile(id), layout.CustomFile(id)} {
		there, found, err := r.in.Comparer.Commits.FileAt(ctx, applied.Commit, path)
		if err != nil || !found {
			return false, nil //nolint:nilerr // the comparer says what is wrong
		}
		if here, err := r.in.Repo.Read(path); err != nil || !charset.SameText(here, there) {
			return false, nil //nolint:nilerr // as above
		}
	}
	return true, ctx.Err()
}

// incomparable says why the drift of an app is not known, and what to do about it.
func (r *reporter) incomparable(a *App, f *finding.Finding) reason {
	switch {
	case f.Rule == compare.RuleUnsynced:
		return reason{f.Message, r.describe(a.Application), true}
	case f.Rule == compare.RuleCommit && r.in.Comparer.Commits != nil:
		return reason{f.Message, "git -C " + r.in.RepoDir + " fetch", true}
	}
	return reason{r.shown(f.Message), r.diff(a.App), true}
}

// diff is the command that shows the drift of an app.
func (r *reporter) diff(name string) string {
	return "kubectl apl diff " + name + r.in.RepoFlags + r.in.ClusterFlags
}
