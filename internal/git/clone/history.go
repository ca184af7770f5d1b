package clone

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/filemode"
	"github.com/go-git/go-git/v5/plumbing/object"

	"github.com/kubectl-apl/kubectl-apl/internal/git"
)

// Contains reports whether tip equals ancestor or descends from it. If the clone lacks tip, Contains fetches the branch
// without changing the work tree, and returns false if tip is still missing.
func (c *Clone) Contains(ctx context.Context, tip, ancestor string) (bool, error) {
	if tip == ancestor || !plumbing.IsHash(tip) {
		return tip == ancestor, nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.base.IsZero() {
		return false, errNotSynced
	}
	queue := []plumbing.Hash{plumbing.NewHash(tip)}
	if c.store.HasEncodedObject(queue[0]) != nil {
		s, err := c.remote.connect(ctx, false)
		if err != nil {
			return false, err
		}
		defer s.close()
		if err := c.fetch(ctx, s, c.base); err != nil {
			return false, err
		}
	}
	for seen := map[plumbing.Hash]bool{}; len(queue) > 0; queue = queue[1:] {
		if seen[queue[0]] {
			continue
		}
		seen[queue[0]] = true
		switch commit, err := object.GetCommit(c.store, queue[0]); {
		case errors.Is(err, plumbing.ErrObjectNotFound): // beyond the depth of the clone
		case err != nil, commit.Hash.String() == ancestor:
			return err == nil, err
		default:
			queue = append(queue, commit.ParentHashes...)
		}
	}
	return false, nil
}

// FileAt returns a file of a commit, like gitrepo.Repo.FileAt.
func (c *Clone) FileAt(ctx context.Context, commit, path string) (data []byte, found bool, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.reader == nil {
		if c.reader, err = c.open(); err != nil {
			return nil, false, err
		}
	}
	return c.reader.FileAt(ctx, commit, path)
}

// LastChange returns the newest commit in HEAD's history that changes a file at or below the given paths. It follows
// first parents, so a merged change is reported as its merge commit. It may miss a change over 1,000 commits old.
func (c *Clone) LastChange(ctx context.Context, paths ...string) (git.Commit, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	id, err := c.head()
	if err != nil {
		return git.Commit{}, err
	}
	key := strings.Join(paths, "\x00")
	found, err := c.search(ctx, id, paths, c.searches[key])
	if err == nil {
		c.searches[key] = search{id, found}
	}
	return found, err
}

// search caches a result of LastChange. The next search for the same paths stops when it reaches the cached head.
type search struct {
	head  plumbing.Hash
	found git.Commit
}

func (c *Clone) search(ctx context.Context, id plumbing.Hash, paths []string, earlier search) (git.Commit, error) {
	commit, err := object.GetCommit(c.store, id)
	for i := 1; i < depth && err == nil && !commit.Hash.IsZero(); i++ {
		if commit.Hash == earlier.head {
			return earlier.found, nil
		}
		parent := &object.Commit{}
		if commit.NumParents() > 0 {
			if parent, err = commit.Parent(0); errors.Is(err, plumbing.ErrObjectNotFound) {
				return git.Commit{}, nil // the clone ends here
			} else if err != nil {
				break
			}
		}
		for _, path := range paths {
			parts := strings.FieldsFunc(strings.TrimPrefix(path+"/", "./"), func(r rune) bool { return r == '/' })
			if changed, err := c.differ(commit.TreeHash, parent.TreeHash, parts); err != nil {
				return git.Commit{}, err
			} else if changed {
				subject, _, _ := strings.Cut(commit.Message, "\n")
				return git.Commit{ID: commit.Hash.String(), Subject: subject, Author: commit.Author.Name, Time: commit.Committer.When}, nil
			}
		}
		commit, err = parent, ctx.Err()
	}
	return git.Commit{}, err
}

// differ reports whether two trees differ at a path. It reads no subtree that both share. A zero tree is empty.
func (c *Clone) differ(a, b plumbing.Hash, path []string) (bool, error) {
	if a == b || len(path) == 0 {
		return a != b, nil
	}
	var below [2]plumbing.Hash
	for side, id := range []plumbing.Hash{a, b} {
		if id.IsZero() {
			continue
		}
		tree, err := c.trees.get(c.store, id, object.GetTree)
		if err != nil {
			return false, err
		}
		i := slices.IndexFunc(tree.Entries, func(e object.TreeEntry) bool { return e.Name == path[0] })
		if i >= 0 && (len(path) == 1 || tree.Entries[i].Mode == filemode.Dir) {
			below[side] = tree.Entries[i].Hash
		}
	}
	return c.differ(below[0], below[1], path[1:])
}
