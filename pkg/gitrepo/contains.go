package gitrepo

import (
	"context"
	"fmt"
)

// Contains reports whether the commit tip is ancestor or descends from it. Both are full ids. If the clone lacks tip, it
// fetches the upstream branch first, and changes no local branch; a tip that the upstream lacks too contains nothing.
func (r *Repo) Contains(ctx context.Context, tip, ancestor string) (bool, error) {
	if tip == ancestor || !objectID.MatchString(tip) {
		return tip == ancestor, nil
	}
	if !r.hasCommit(ctx, tip) {
		if err := r.exclusive(ctx, func() error { return r.fetchUpstream(ctx) }); err != nil || !r.hasCommit(ctx, tip) {
			return false, err
		}
	}
	if !r.git.Found() {
		_, base, err := r.mergeBaseWithGoGit(tip, ancestor)
		return base == ancestor, err
	}
	base, err := r.git.Line(ctx, "merge-base", tip, ancestor)
	return base == ancestor, err
}

// fetchUpstream fetches the objects of the upstream branch.
func (r *Repo) fetchUpstream(ctx context.Context) error {
	from, err := r.Upstream()
	if err != nil {
		return err
	}
	ctx, stop := context.WithTimeout(ctx, pushTime)
	defer stop()
	remote := from.remote
	if !r.git.Found() {
		remote = r.pushURLs(remote)[0]
	}
	if err := r.fetch(ctx, remote, 0, "+"+branchPrefix+from.Branch+":"+fetchedRef); err != nil {
		return fmt.Errorf("fetch %s: %w", from, r.masked(err))
	}
	_ = r.objects[0].RemoveReference(fetchedRef) // the next fetch overwrites it
	return nil
}
