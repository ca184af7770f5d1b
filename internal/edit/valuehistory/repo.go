package valuehistory

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Repo is the clone of a values repo.
type Repo struct{ *gitlog.Repo }

// Open opens the clone that has its root at dir.
func Open(ctx context.Context, dir string) (*Repo, error) {
	clone, err := gitlog.Open(ctx, dir)
	if err != nil {
		return nil, err
	}
	return &Repo{clone}, nil
}

// commit is a commit of a values repo, whose message tells its cause.
type commit struct{ gitlog.Commit }

// log returns the commits of HEAD that change the paths, newest first. The options are those of git log.
func (r *Repo) log(ctx context.Context, paths []string, options ...string) ([]*commit, error) {
	logged, err := r.Log(ctx, "HEAD", paths, options...)
	return commitsOf(logged), err
}

func commitsOf(logged []gitlog.Commit) (commits []*commit) {
	for _, c := range logged {
		commits = append(commits, &commit{c})
	}
	return commits
}

// FormerApps returns the apps whose value files a commit has deleted.
func (r *Repo) FormerApps(ctx context.Context) ([]app.ID, error) {
	commits, err := r.log(ctx, []string{layout.ValuesDir}, "--diff-filter=D")
	if err != nil {
		return nil, err
	}
	var deleted inventory.Repo
	for _, c := range commits {
		for _, file := range c.Files {
			deleted.Files = append(deleted.Files, file.Path)
		}
	}
	return deleted.Apps(), nil
}

// noteArrivals gives some commits their times of arrival.
func noteArrivals(commits []*commit, arrivals gitlog.Arrivals) {
	for _, c := range commits {
		c.Arrived = arrivals[c.ID]
	}
}
