package gitrepo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/go-git/go-git/v5/plumbing/filemode"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Land commits the changes with Save and returns the commit ID. If keep is true, it only writes them to the work tree,
// using Check and Write. The ID is empty if keep is true or there are no changes.
func (r *Repo) Land(ctx context.Context, changes []Change, message string, keep bool) (hash string, err error) {
	if len(changes) == 0 {
		return "", nil
	}
	verb := "write"
	if !keep {
		verb = "commit"
		hash, err = r.Save(ctx, changes, message)
	} else if err = r.Check(ctx, changes, true); err == nil {
		err = r.Write(ctx, changes)
	}
	if err == nil || hash != "" { // An error after the commit says so itself.
		return hash, err
	}
	return "", fmt.Errorf("cannot %s %s: %w", verb, finding.Count(len(changes), "file"), err)
}

// Save writes the changes, commits only them on the current branch, and returns the commit ID. Other staged changes
// stay staged. If the commit fails, Save restores the files and their index entries. If it returns both an ID and an
// error, the commit was made. A killed run leaves the files uncommitted; repeating the call completes it.
//
// Before it writes, Save can return ErrUnsafePath, ErrNothingToCommit, or a *RefusedError.
func (r *Repo) Save(ctx context.Context, changes []Change, message string) (hash string, err error) {
	if message = strings.TrimSpace(message); message == "" {
		return "", errors.New("the message is empty")
	} else if strings.ContainsRune(message, 0) || !utf8.ValidString(message) {
		return "", errors.New("the message has a NUL byte or invalid UTF-8")
	}
	err = r.withLock(ctx, func() error {
		if err := r.waitForIndex(ctx); err != nil {
			return err
		}
		v, err := r.review(ctx, changes)
		if err != nil {
			return err
		}
		c := &commit{review: v, message: message + "\n"}
		err = r.withWriter(func(w *writer) error { return c.run(ctx, w) })
		hash = c.id
		return cmp.Or(err, c.warning)
	})
	return hash, err
}

type commit struct {
	*review
	message string
	id      string // set once the commit is made
	warning error  // an error that occurred although the commit was made
}

// run updates the work tree, the index and the branch in that order, so a kill leaves only the planned files changed.
func (c *commit) run(ctx context.Context, w *writer) error {
	if err := c.refusedOrDirty(ctx); err != nil {
		return err
	}
	c.targets = slices.DeleteFunc(c.targets, func(t target) bool { return c.matches(ctx, c.committed[t.Path], t.Change) })
	if len(c.targets) == 0 {
		return fmt.Errorf("%w: HEAD is up to date", ErrNothingToCommit)
	}
	err := w.write(ctx, c.targets)
	if err != nil {
		return err
	}
	always := context.WithoutCancel(ctx)
	assumed := c.paths(func(t target) bool { return c.index.assumed[t.Path] })
	if !c.git.Found() {
		err = c.withGoGit(ctx)
	} else if err = c.updateIndex(ctx, c.git, assumed, "--no-assume-unchanged", "--stdin"); err == nil {
		err = c.withGit(ctx, w)
	}
	if err != nil {
		err = errors.Join(err, c.unstage(always))
	}
	assumed = slices.DeleteFunc(assumed, func(path string) bool { return err == nil && !exists(c.root+"/"+path) })
	c.warning = errors.Join(c.warning, c.updateIndex(always, c.git, assumed, "--assume-unchanged", "--stdin"))
	return err
}

// unstage restores the index entries of the targets.
func (c *commit) unstage(ctx context.Context) error {
	now, err := c.readIndex(ctx)
	if err != nil {
		return err
	}
	before := listing{}
	for _, t := range c.targets {
		if now.files[t.Path] != c.index.files[t.Path] {
			before[t.Path] = c.staged(t.Path)
		}
	}
	return c.setIndex(ctx, c.git, before)
}

// entries returns the targets' new entries: first for the index, then for the commit. The first set keeps the file
// modes of the index, and the second set those of HEAD. So a user's mode change is neither staged nor committed.
func (c *commit) entries(blobs listing) (staged, planned listing) {
	staged, planned = listing{}, listing{}
	for _, t := range c.targets {
		mode := filemode.Regular
		if t.perm()&0o100 != 0 && c.enabled("core.filemode") {
			mode = filemode.Executable
		}
		staged[t.Path], planned[t.Path] = entry{}, entry{}
		if !t.Delete {
			mode = cmp.Or(c.index.files[t.Path].mode, mode)
			staged[t.Path] = entry{mode, blobs[t.Path].id}
			planned[t.Path] = entry{cmp.Or(c.committed[t.Path].mode, mode), blobs[t.Path].id}
		}
	}
	return staged, planned
}

var errHeadMoved = fmt.Errorf("%w: HEAD moved; run again", ErrChanged)

func (c *commit) checkHead() error {
	if now, err := c.Head(); now != c.head {
		return cmp.Or(err, errHeadMoved)
	}
	return nil
}
