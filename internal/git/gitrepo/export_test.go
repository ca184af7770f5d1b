package gitrepo

import (
	"context"
	"fmt"
	"time"
)

// WithRemotesEnviron sets the environment for git. The default is os.Environ.
func WithRemotesEnviron(environ []string) RemotesOption {
	return func(f *Remotes) { f.options = []Option{WithEnviron(environ)} }
}

// WithFetchLimit limits the download size of a fetch, in bytes. The default is 1 GiB.
func WithFetchLimit(limit int64) RemotesOption { return func(f *Remotes) { f.limit = limit } }

// WithLockWait sets how long to wait for a lock that another process holds. The default is ten seconds.
func WithLockWait(wait time.Duration) Option {
	return func(r *Repo) { r.wait = wait }
}

// Ready returns a *RefusedError if the changes cannot be committed. It does not check for uncommitted work; see Dirty.
func (r *Repo) Ready(ctx context.Context, changes []Change) error {
	v, err := r.review(ctx, changes)
	if err != nil {
		return err
	}
	return refused(v.refusals)
}

// Dirty returns the sorted paths at which the changes would overwrite uncommitted work. A path is dirty if its content
// in the work tree or the index matches neither HEAD nor the change. Deleted and untracked files are dirty; a change of
// line endings is not.
func (r *Repo) Dirty(ctx context.Context, changes []Change) ([]string, error) {
	s, err := r.readState(ctx, changes)
	if err != nil {
		return nil, fmt.Errorf("find uncommitted changes: %w", err)
	}
	return s.dirty(ctx), ctx.Err()
}
