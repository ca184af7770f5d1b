package status

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/check/compare"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// repoApp is an app as read from the repo.
type repoApp struct {
	inventory.App
	// problem explains why the app cannot be read.
	problem string
}

func (r *reporter) read(id app.ID) repoApp {
	if r.in.Repo == nil {
		return repoApp{}
	}
	a, err := r.in.Repo.App(id)
	if err != nil {
		return repoApp{problem: r.masked(err.Error())}
	}
	return repoApp{App: a}
}

// readAll reads apps from the repo in parallel, because parsing YAML takes most of a report's time.
func (r *reporter) readAll(ctx context.Context, ids []app.ID) ([]repoApp, error) {
	out := make([]repoApp, len(ids))
	err := concurrent.Each(ctx, ids, func(i int, id app.ID) { out[i] = r.read(id) })
	return out, err
}

// countKeys returns the number of leaf values in a value file, or nil if there is no file.
func countKeys(doc *values.Document) *int {
	if doc == nil {
		return nil
	}
	n := 0
	if len(doc.Values) > 0 {
		n = len(values.Leaves(doc.Values, nil))
	}
	return &n
}

// drift returns the number of paths at which the repo and the cluster differ, or a finding that explains why they
// cannot be compared.
func (r *reporter) drift(ctx context.Context, found repoApp, live *argocd.Application) (n *int, why *finding.Finding, err error) {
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

// deployed reports whether the synced commit and the work tree have the same value files, which rules out drift.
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
			return false, nil //nolint:nilerr // the comparer reports the error
		}
		if here, err := r.in.Repo.Read(path); err != nil || !yamltext.SameText(here, there) {
			return false, nil //nolint:nilerr // the comparer reports the error
		}
	}
	return true, ctx.Err()
}

// incomparable explains why the drift of an app is unknown, and suggests the next command.
func (r *reporter) incomparable(a *App, f *finding.Finding) reason {
	switch {
	case f.Rule == compare.RuleUnsynced:
		return reason{codeDriftUnknown, f.Message, r.describeCommand(a.Application), true}
	case f.Rule == compare.RuleCommit && r.in.Comparer.Commits != nil:
		return reason{codeDriftUnknown, f.Message, r.fetchCommand(), true}
	}
	return reason{codeDriftUnknown, r.masked(f.Message), r.diffCommand(a.App), true}
}

func (r *reporter) diffCommand(name string) finding.Advice {
	return finding.Command("kubectl apl diff", name)
}
