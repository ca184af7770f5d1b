package clone

import (
	"context"
	"errors"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/object"

	"github.com/kubectl-apl/kubectl-apl/internal/git"
)

// LastChangeExcept implements git.History.
func (c *Clone) LastChangeExcept(ctx context.Context, subject string, paths ...string) (git.Commit, error) {
	found, err := c.LastChange(ctx, paths...)
	c.mu.Lock()
	defer c.mu.Unlock()
	for err == nil && found.Subject == subject {
		var skipped *object.Commit
		skipped, err = object.GetCommit(c.store, plumbing.NewHash(found.ID))
		if err != nil || skipped.NumParents() == 0 {
			return git.Commit{}, err
		}
		found, err = c.search(ctx, skipped.ParentHashes[0], paths, search{})
	}
	if errors.Is(err, plumbing.ErrObjectNotFound) {
		return git.Commit{}, nil // the clone ends here
	}
	return found, err
}
