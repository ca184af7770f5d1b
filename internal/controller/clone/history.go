package clone

import (
	"context"
	"errors"
	"strings"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/object"

	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
)

// Contains reports whether tip equals ancestor or descends from it. If the clone lacks tip, Contains fetches the branch
// without changing the work tree, and returns false if tip is still missing.
func (c *Clone) Contains(ctx context.Context, tip, ancestor string) (bool, error) {
	if tip == ancestor || !plumbing.IsHash(tip) {
		return tip == ancestor, nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.contains(ctx, tip, ancestor)
}

// contains is like Contains, for a caller that holds the lock.
func (c *Clone) contains(ctx context.Context, tip, ancestor string) (bool, error) {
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
func (c *Clone) LastChange(ctx context.Context, paths ...string) (commit.Commit, error) {
	return c.lastChange(ctx, paths, func(string) bool { return false })
}

// LastChangeExcept implements commit.History.
func (c *Clone) LastChangeExcept(ctx context.Context, subject string, paths ...string) (commit.Commit, error) {
	return c.lastChange(ctx, paths, func(other string) bool { return other == subject })
}

func (c *Clone) lastChange(ctx context.Context, paths []string, isSkipped func(subject string) bool) (commit.Commit, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	head, err := c.head()
	if err != nil {
		return commit.Commit{}, err
	}
	for from := []string{head.String()}; len(from) > 0; {
		found, err := c.log.LastChangeBelow(ctx, from[0], paths...)
		if err != nil || found.IsCut {
			return commit.Commit{}, err
		}
		subject, _, _ := strings.Cut(found.Message, "\n")
		if !isSkipped(subject) {
			return commit.Commit{ID: found.ID, Subject: subject, Author: found.Author, Time: found.Committed}, nil
		}
		from = found.Parents
	}
	return commit.Commit{}, nil
}

// SameAt reports whether two commits have the same file or folder at a path. It returns false if the clone lacks one.
func (c *Clone) SameAt(a, b, path string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return !c.base.IsZero() && c.log.SameAt(a, b, path)
}

// resetLog forgets all that is known of the history.
func (c *Clone) resetLog() {
	c.log = filelog.New("", func(id string, into object.Object) error {
		encoded, err := c.store.EncodedObject(into.Type(), plumbing.NewHash(id))
		if err != nil {
			return err
		}
		return into.Decode(encoded)
	})
	c.log.MaxKept = maxDecoded
}
