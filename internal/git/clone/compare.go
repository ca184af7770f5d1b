package clone

import (
	"strings"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/object"
)

// SameAt reports whether two commits have the same file or folder at a path. It returns false if the clone lacks one.
func (c *Clone) SameAt(a, b, path string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.base.IsZero() {
		return false
	}
	var trees []plumbing.Hash
	for _, id := range []string{a, b} {
		commit, err := c.commits.get(c.store, plumbing.NewHash(id), object.GetCommit)
		if err != nil {
			return false
		}
		trees = append(trees, commit.TreeHash)
	}
	differ, err := c.differ(trees[0], trees[1], strings.Split(path, "/"))
	return err == nil && !differ
}
