package gitrepo

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
)

// tempName matches the files that writer.put has not renamed yet.
var tempName = regexp.MustCompile(`^\.kubectl-apl-[A-Z2-7]{26}\.tmp$`)

// Write writes each file atomically, and restores all of them after an error. It skips files that are up to date, and
// keeps the mode of replaced files. A killed run leaves some files written; repeating the call completes it.
//
// It returns ErrUnsafePath before writing anything, and ErrChanged if a file is modified concurrently. It overwrites
// uncommitted changes; see Dirty.
func (r *Repo) Write(ctx context.Context, changes []Change) error {
	return r.withLock(ctx, func() error {
		targets, err := r.readTargets(ctx, changes)
		if err != nil {
			return err
		}
		return r.withWriter(func(w *writer) error {
			w.sync = true
			return w.write(ctx, targets)
		})
	})
}

// writer changes files of the work tree and remembers how to restore them.
type writer struct {
	repo    *Repo
	root    *os.Root
	mutex   sync.Mutex
	written []target
	sync    bool // fsync before replacing a file, because no commit will hold a copy
	hooked  bool // git hooks have run, so restore even the files that were modified after the write
}

// withWriter calls do(writer), and restores the written files if that call fails.
func (r *Repo) withWriter(do func(*writer) error) error {
	root, err := os.OpenRoot(r.root)
	if err != nil {
		return err
	}
	defer root.Close() //nolint:errcheck // its files are closed
	w := &writer{repo: r, root: root}
	if err = do(w); err == nil {
		for _, t := range w.written {
			delete(r.seen, t.Path)
		}
		return nil
	}
	if failed := w.restore(); failed != nil {
		return errors.Join(err, failed)
	}
	return err
}

// restore gives the written files their old content, and then removes the new files. A full disk can keep a file from being restored.
// The new files then stay, because that file can name them, as a kustomization names a patch. That is the state after a killed run.
func (w *writer) restore() (err error) {
	isNew := func(t target) bool { return t.old.Delete }
	for _, t := range slices.Backward(w.written) {
		if !isNew(t) {
			err = errors.Join(err, w.restoreFile(t))
		}
	}
	if err != nil && !errors.Is(err, ErrChanged) {
		return fmt.Errorf("%w; fix the cause, and run the same command again to complete it", err)
	}
	for _, t := range slices.Backward(w.written) {
		if isNew(t) {
			err = errors.Join(err, w.restoreFile(t))
		}
	}
	return err
}

func (w *writer) restoreFile(t target) error {
	now, _, err := w.repo.read(folders{}, t.Path)
	if err == nil && !w.hooked && !now.equal(t.Change) {
		err = fmt.Errorf("%w by another process", ErrChanged)
	} else if err == nil {
		err = w.put(t.old, t.perm())
	}
	if err != nil {
		return fmt.Errorf("restore %q: %w", t.Path, err)
	}
	return nil
}

func (t target) perm() fs.FileMode {
	if t.info == nil {
		return 0
	}
	return t.info.Mode().Perm()
}

func (w *writer) write(ctx context.Context, targets []target) error {
	var stale []Refusal
	var writes, removals []target
	swept := folders{}
	for _, t := range targets {
		w.removeTempFiles(swept, parent(t.Path))
		switch was, seen := w.repo.seen[t.Path]; {
		case t.equal(t.old):
			delete(w.repo.seen, t.Path)
		case seen && was != t.old.digest():
			stale = append(stale, Refusal{ErrChanged, t.Path, "modified since it was read", "run again"})
		case t.Delete:
			removals = append(removals, t)
		default:
			writes = append(writes, t)
		}
	}
	if err := refused(stale); err != nil {
		return err
	}
	var group concurrent.Group
	group.SetLimit(4) // write in parallel, because creating files is as slow as committing them
	for batch := range slices.Chunk(writes, 500) {
		group.Go(func() error { return w.applyBatch(ctx, batch) })
	}
	if err := group.Wait(); err != nil {
		return err
	}
	return w.applyBatch(ctx, removals) // last, because removals prune empty folders
}

func (w *writer) applyBatch(ctx context.Context, targets []target) error {
	for _, t := range targets {
		if err := cmp.Or(w.repo.step("place "+t.Path), ctx.Err()); err != nil {
			return err
		}
		if now, _ := os.Lstat(filepath.Join(w.repo.root, t.Path)); !unchanged(t.info, now) { // a failed Lstat gives nil
			return fmt.Errorf("%w: %q", ErrChanged, t.Path)
		}
		if err := w.put(t.Change, t.perm()); err != nil {
			w.prune(parent(t.Path))
			return fmt.Errorf("write %s: %w", t.Path, err)
		}
		w.mutex.Lock()
		w.written = append(w.written, t)
		w.mutex.Unlock()
	}
	return nil
}

func unchanged(before, now fs.FileInfo) bool {
	if before == nil || now == nil {
		return before == nil && now == nil
	}
	return os.SameFile(before, now) && before.Size() == now.Size() && before.ModTime().Equal(now.ModTime())
}

// put replaces or removes one file. A zero perm selects the default mode for new files.
func (w *writer) put(c Change, perm fs.FileMode) error {
	if c.Delete {
		defer w.prune(parent(c.Path))
		return ignoreMissing(w.root.Remove(c.Path))
	}
	dir, err := w.root.OpenRoot(parent(c.Path))
	if errors.Is(err, fs.ErrNotExist) {
		w.mutex.Lock() // parallel batches may create the same parent folder
		if err = w.root.MkdirAll(parent(c.Path), 0o755); err == nil {
			dir, err = w.root.OpenRoot(parent(c.Path))
		}
		w.mutex.Unlock()
	}
	if err != nil {
		return err
	}
	defer dir.Close() //nolint:errcheck // its file is closed
	temp := ".kubectl-apl-" + rand.Text() + ".tmp"
	f, err := dir.OpenFile(temp, os.O_WRONLY|os.O_CREATE|os.O_EXCL, cmp.Or(perm, 0o644))
	if err != nil {
		return err
	}
	if _, err = f.Write(c.Data); perm != 0 {
		err = cmp.Or(err, f.Chmod(perm)) // override the umask
		if w.sync {
			err = cmp.Or(err, f.Sync())
		}
	}
	if err = cmp.Or(err, f.Close(), w.repo.step("rename "+c.Path)); err == nil {
		err = dir.Rename(temp, path.Base(c.Path))
	}
	if err != nil {
		return errors.Join(err, dir.Remove(temp))
	}
	return nil
}

// prune removes dir and its parents while they are empty, as git does.
func (w *writer) prune(dir string) {
	for ; dir != "."; dir = parent(dir) {
		if info, err := w.root.Lstat(dir); err == nil && (!info.IsDir() || w.root.Remove(dir) != nil) {
			return
		}
	}
}

// removeTempFiles deletes a killed run's temporary files from dir, so that git add -A does not commit them.
func (w *writer) removeTempFiles(done folders, dir string) {
	if done[dir] {
		return
	}
	done[dir] = true
	entries, _ := os.ReadDir(filepath.Join(w.repo.root, dir)) // dir may not exist yet
	for _, e := range entries {
		if e.Type().IsRegular() && tempName.MatchString(e.Name()) {
			_ = w.root.Remove(path.Join(dir, e.Name())) // the next write to the folder reports any failure
		}
	}
}
