package gitrepo

import (
	"cmp"
	"context"
	"fmt"
	"strings"
)

// Outgoing is a commit that a push of HEAD would publish.
type Outgoing struct {
	ID string
	// Parents holds the commits that it is compared with. A root commit has the parent "".
	Parents []string
}

// Outgoing returns the commits of HEAD that no remote-tracking branch of the upstream's remote has, oldest first. If that remote has
// never been fetched, those of any remote count. It needs no network.
//
// Without a git binary, it returns HEAD as one commit on top of the remote-tracking branch.
func (r *Repo) Outgoing(ctx context.Context) (commits []Outgoing, _ error) {
	head, errHead := r.Head()
	tracked, err := r.tracked()
	if err = cmp.Or(errHead, err); err != nil || head.Commit == tracked {
		return nil, err
	}
	if !r.git.Found() {
		return []Outgoing{{ID: head.Commit, Parents: []string{tracked}}}, nil
	}
	up, _ := r.upstream() // The push reports a branch with nowhere to go.
	published := "--remotes"
	if refs, _ := r.git.Line(ctx, "for-each-ref", "--count=1", "refs/remotes/"+up.remote+"/"); refs != "" {
		published += "=" + up.remote
	}
	lines, err := r.git.Output(ctx, "rev-list", "--reverse", "--parents", head.Commit, "--not", published)
	if err != nil {
		return nil, fmt.Errorf("list the commits to push: %w", err)
	}
	for line := range strings.Lines(lines) {
		id, parents, _ := strings.Cut(strings.TrimSpace(line), " ")
		commits = append(commits, Outgoing{ID: id, Parents: strings.Split(parents, " ")})
	}
	return commits, nil
}

// ChangedFiles returns the sorted paths that differ between two commits. The commit "" has no files.
func (r *Repo) ChangedFiles(ctx context.Context, before, after string) ([]string, error) {
	old, errOld := r.tree(ctx, before)
	now, err := r.tree(ctx, after)
	return old.diff(now).paths(), cmp.Or(errOld, err)
}
