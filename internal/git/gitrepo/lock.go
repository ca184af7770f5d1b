package gitrepo

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	lockSuffix   = ".lock"
	lockFileName = "kubectl-apl" + lockSuffix
)

// scratchPath returns a path in the scratch folder. The folder exists while the lock is held; a killed run leaves it.
func (r *Repo) scratchPath(name string) string { return filepath.Join(r.gitDir, "kubectl-apl", name) }

// Lock locks the work tree against other kubectl-apl processes until release is called or the process exits. It returns
// ErrLocked after the WithLockWait timeout. Write, Save and Push take the lock themselves; call Lock to also cover the
// reads that precede them.
func (r *Repo) Lock(ctx context.Context) (release func() error, err error) {
	if r.locked {
		return nil, fmt.Errorf("%w: by this process", ErrLocked)
	}
	path := filepath.Join(r.gitDir, lockFileName)
	var held *heldLock
	err = r.retryLocked(ctx, func() (err error) {
		var holder string
		if held, holder, err = tryLock(path); held == nil && err == nil {
			const format = "%w: kubectl-apl process %s has held the lock for more than %s; " + staleLockAdvice
			return fmt.Errorf(format, ErrLocked, holder, r.wait, path)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	if err := r.recover(ctx); err != nil {
		return nil, errors.Join(fmt.Errorf("recover from an interrupted run: %w", err), held.release())
	}
	if err := os.Mkdir(r.scratchPath(""), 0o700); err != nil {
		return nil, errors.Join(err, held.release())
	}
	r.locked, r.git.Lock = true, held.file
	return func() error {
		r.locked, r.git.Lock = false, nil
		return errors.Join(os.RemoveAll(r.scratchPath("")), held.release())
	}, nil
}

type heldLock struct {
	file    *os.File // inherited by git; nil on systems without flock
	release func() error
}

// withLock calls do() while holding the lock. It takes the lock unless this Repo already holds it.
func (r *Repo) withLock(ctx context.Context, do func() error) error {
	if r.locked {
		return do()
	}
	release, err := r.Lock(ctx)
	if err != nil {
		return err
	}
	return errors.Join(do(), release())
}

// retryLocked calls try() again after each ErrLocked, until the lock timeout expires.
func (r *Repo) retryLocked(ctx context.Context, try func() error) error {
	for timeout := time.After(r.wait); ctx.Err() == nil; {
		err := try()
		if !errors.Is(err, ErrLocked) {
			return err
		}
		select {
		case <-timeout:
			return err
		case <-time.After(25 * time.Millisecond):
		}
	}
	return ctx.Err()
}

func (r *Repo) waitForIndex(ctx context.Context) error {
	return r.retryLocked(ctx, func() error {
		if exists(r.indexPath() + lockSuffix) {
			return lockedError(r.indexPath())
		}
		return nil
	})
}

func lockedError(file string) error {
	return finding.WithNext(fmt.Errorf("%w: %s exists", ErrLocked, file+lockSuffix), "remove the file if no git process is running")
}
