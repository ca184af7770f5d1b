package gitrepo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
)

// ErrBehind means that the remote branch points to a commit that this clone does not have.
var ErrBehind = errors.New("the clone is behind its upstream")

// Unpushed returns the sorted files below dir that differ between HEAD and the upstream. It queries the remote, but
// fetches nothing. It returns the errors of Upstream, or ErrBehind if the clone lacks the remote's commit.
func (r *Repo) Unpushed(ctx context.Context, dir string) (paths []string, to Upstream, err error) {
	head, errHead := r.Head()
	to, err = r.upstream()
	if err = cmp.Or(checkPath(dir), errHead, err); err != nil {
		return nil, to, err
	}
	ctx, stop := context.WithTimeout(ctx, pushTime)
	defer stop()
	remote := to.remote
	if !r.git.Found() {
		remote = r.pushURLs(remote)[0]
	}
	refs, err := r.listRemote(ctx, remote)
	if err != nil {
		return nil, to, fmt.Errorf("query %s: %w; check that it is reachable", to, r.masked(err))
	}
	tip := refs[branchPrefix+to.Branch]
	if tip != "" && !r.hasCommit(ctx, tip) {
		return nil, to, fmt.Errorf("%w: %s is at commit %.10s; run git pull and review the changes", ErrBehind, to, tip)
	}
	ours, errOurs := r.filesBelow(ctx, head.Commit, dir)
	theirs, err := r.filesBelow(ctx, tip, dir)
	return ours.diff(theirs).paths(), to, cmp.Or(errOurs, err)
}

// TrackedFiles is like HeadFiles, but lists the remote-tracking branch. The bool is false if there is no such branch.
func (r *Repo) TrackedFiles(ctx context.Context, dir string) (files []string, known bool, err error) {
	commit, errRef := r.tracked()
	found, err := r.filesBelow(ctx, commit, dir)
	return found.paths(), commit != "" && err == nil, cmp.Or(errRef, err)
}

// Tracked returns the commit of the remote-tracking branch, and whether HEAD contains it. The commit is empty if there
// is no such branch. Without a git binary, it is also empty if the branch differs from HEAD.
func (r *Repo) Tracked(ctx context.Context) (commit string, merged bool, err error) {
	head, errHead := r.Head()
	commit, err = r.tracked()
	switch err = cmp.Or(errHead, err); {
	case commit != "" && commit == head.Commit:
		return commit, true, nil
	case commit == "" || err != nil || !r.git.Found():
		return "", false, err
	}
	base, err := r.git.Line(ctx, "merge-base", commit, head.Commit)
	return commit, base == commit, err
}

// Ahead returns the number of commits in HEAD that the remote-tracking branch lacks, or 0 if that is unknown.
func (r *Repo) Ahead(ctx context.Context) (int, error) {
	theirs, err := r.tracked()
	if err != nil || theirs == "" || !r.git.Found() {
		return 0, err
	}
	count, err := r.git.Line(ctx, "rev-list", "--count", theirs+"..HEAD")
	if err != nil {
		return 0, fmt.Errorf("count the commits to push: %w", err)
	}
	return strconv.Atoi(count)
}

// tracked returns the commit of the remote-tracking branch, or "" if there is none, as for a remote given by URL.
func (r *Repo) tracked() (string, error) {
	up, err := r.upstream()
	if errors.Is(err, ErrNoUpstream) || errors.Is(err, ErrDetachedHead) {
		return "", nil
	}
	if name := "refs/remotes/" + up.remote + "/" + up.Branch; err == nil && isRef(name) {
		return r.readRef(name)
	}
	return "", err
}
