package commit_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
)

// repo records its calls. Its remote has always moved on.
type repo struct {
	commit.Repo // The tests call neither Delegates nor Write.

	calls      []string
	land, push error
}

func (r *repo) Check(context.Context, []gitrepo.Change, bool) error {
	r.calls = append(r.calls, "check")
	return nil
}

func (r *repo) Land(context.Context, []gitrepo.Change, string, bool) (string, error) {
	if r.calls = append(r.calls, "land"); r.land != nil {
		return "", r.land
	}
	return "ours", nil
}

func (r *repo) Push(_ context.Context, commit string, _ []string) (gitrepo.Pushed, error) {
	if r.calls = append(r.calls, "push:"+commit); r.push != nil {
		return gitrepo.Pushed{}, r.push
	}
	return gitrepo.Pushed{Commit: "rebased", Onto: "theirs"}, nil
}

func TestRunPushes(t *testing.T) {
	files, no, same := []gitrepo.Change{{Path: "a"}}, errors.New("no"), gitrepo.ErrNothingToCommit
	for reason, tc := range map[string]struct {
		plan          commit.Plan
		repo          repo
		calls, commit string
		err           error
	}{
		"the result names the rebased commit": {commit.Plan{Changes: files}, repo{}, "land push:ours", "rebased", nil},
		"without changes HEAD is pushed":      {commit.Plan{}, repo{}, "push:", "", nil},
		"a refusal stops everything":          {commit.Plan{Changes: files, Refusal: no}, repo{}, "", "", no},
		"also without changes":                {commit.Plan{Refusal: no}, repo{}, "", "", no},
		"a dry run only checks":               {commit.Plan{Changes: files, DryRun: true}, repo{}, "check", "", nil},
		"a failed commit is not pushed":       {commit.Plan{Changes: files}, repo{land: no}, "land", "", no},
		"another run's commit is pushed":      {commit.Plan{Changes: files}, repo{land: same}, "land push:", "", same},
		"which hides no failed push":          {commit.Plan{Changes: files}, repo{land: same, push: no}, "land push:", "", no},
		"a failed push keeps the commit":      {commit.Plan{Changes: files}, repo{push: no}, "land push:ours", "ours", no},
	} {
		tc.plan.Push = true
		got, err := commit.Apply(t.Context(), &tc.repo, tc.plan)
		if calls := strings.Join(tc.repo.calls, " "); calls != tc.calls || got.Commit != tc.commit || !errors.Is(err, tc.err) {
			t.Errorf("%s: calls %q, commit %q, error %v", reason, calls, got.Commit, err)
		}
	}
}
