package synced

import (
	"bytes"
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type commitPair struct {
	id            app.ID
	before, after string
}

// compareWithSync returns Arrived if a commit has the values of a sync, Unconfirmed if it has others, or Unreadable.
// The move itself causes no sync, so the last sync can still have inline values.
func (j *Judge) compareWithSync(ctx context.Context, id app.ID, sync argocd.Deployed, commit string) State {
	if sync.Commit != "" {
		return j.compareCommits(ctx, id, sync.Commit, commit)
	}
	files, found := j.readFiles(ctx, id, commit)
	if !found {
		return Unreadable
	}
	inline, known := InlineValues(ctx, id, sync.Application)
	if !known {
		return Unreadable
	}
	merged, valid := files.merge()
	return stateOf(valid && values.Equal(inline, merged))
}

// compareCommits is like compareWithSync, for two commits.
func (j *Judge) compareCommits(ctx context.Context, id app.ID, before, after string) State {
	if before == after {
		return Arrived
	}
	pair := commitPair{id, before, after}
	if same, known := j.same[pair]; known {
		return stateOf(same)
	}
	old, foundOld := j.readFiles(ctx, id, before)
	now, foundNow := j.readFiles(ctx, id, after)
	if !foundOld || !foundNow {
		return Unreadable
	}
	if j.same == nil {
		j.same = map[commitPair]bool{}
	}
	j.same[pair] = old.equal(now)
	return stateOf(j.same[pair])
}

func stateOf(sameValues bool) State {
	if sameValues {
		return Arrived
	}
	return Unconfirmed
}

// valueFiles holds the texts of an app's two value files.
type valueFiles struct{ managed, custom []byte }

func (j *Judge) readFiles(ctx context.Context, id app.ID, commit string) (valueFiles, bool) {
	if j.Repo == nil {
		return valueFiles{}, false
	}
	managed, found, err := j.Repo.FileAt(ctx, commit, layout.ManagedFile(id))
	if err != nil || !found {
		return valueFiles{}, false
	}
	custom, found, err := j.Repo.FileAt(ctx, commit, layout.CustomFile(id))
	return valueFiles{managed, custom}, found && err == nil
}

// merge returns the values that Helm gets, and reports whether both files parse.
func (f valueFiles) merge() (map[string]any, bool) {
	managed, errManaged := values.Parse("", f.managed)
	custom, errCustom := values.Parse("", f.custom)
	if errManaged != nil || errCustom != nil {
		return nil, false
	}
	return values.Merge(managed.Values, custom.Values), true
}

func (f valueFiles) equal(other valueFiles) bool {
	if bytes.Equal(f.managed, other.managed) && bytes.Equal(f.custom, other.custom) {
		return true
	}
	merged, valid := f.merge()
	otherMerged, otherValid := other.merge()
	return valid && otherValid && values.Equal(merged, otherMerged)
}

// InlineValues returns the values of an Application, and reports whether it holds them all itself.
func InlineValues(ctx context.Context, id app.ID, a *argocd.Application) (map[string]any, bool) {
	sources := a.LiveValues()
	switch {
	case len(sources.Files) > 0:
		return nil, false
	case sources.NoInline():
		return map[string]any{}, true
	}
	doc, err := live.Reader{Application: a, ID: id, Add: func(finding.Finding) {}}.Values(ctx)
	if err != nil || doc == nil {
		return nil, false
	}
	return doc.Values, true
}
