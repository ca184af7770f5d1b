package gitrepo

import (
	"context"
	"fmt"
)

// Contains reports whether the tip commit equals the ancestor commit or descends from it. Both are full commit IDs. If
// the clone lacks the tip, Contains fetches the upstream branch without changing local branches. It returns false if
// the tip is still missing.
func (r *Repo) Contains(ctx context.Context, tip, ancestor string) (bool, error) {
	if tip == ancestor || !objectID.MatchString(tip) {
		return tip == ancestor, nil
	}
	if !r.hasCommit(ctx, tip) {
		err := r.withLock(ctx, func() error {
			_, err := r.fetchUpstream(ctx)
			return err
		})
		if err != nil || !r.hasCommit(ctx, tip) {
			return false, err
		}
	}
	return r.descends(ctx, tip, ancestor)
}

// descends is like Contains, for a tip that the clone has.
func (r *Repo) descends(ctx context.Context, tip, ancestor string) (bool, error) {
	if !r.git.Found() {
		_, base, err := r.mergeBaseWithGoGit(tip, ancestor)
		return base == ancestor, err
	}
	base, err := r.git.Line(ctx, "merge-base", tip, ancestor)
	return base == ancestor, err
}

// fetchUpstream fetches the upstream branch, and returns its commit.
func (r *Repo) fetchUpstream(ctx context.Context) (tip string, err error) {
	from, err := r.Upstream()
	if err != nil {
		return "", err
	}
	ctx, stop := context.WithTimeout(ctx, pushTime)
	defer stop()
	remote := from.remote
	if !r.git.Found() {
		remote = r.pushURLs(remote)[0]
	}
	if err := r.fetch(ctx, remote, 0, "+"+branchPrefix+from.Branch+":"+fetchedRef); err != nil {
		return "", fmt.Errorf("fetch %s: %w", from, r.masked(err))
	}
	tip, err = r.readRef(fetchedRef)
	_ = r.objects[0].RemoveReference(fetchedRef) // on failure, the next fetch overwrites the ref
	return tip, err
}
