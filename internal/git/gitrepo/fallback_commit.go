package gitrepo

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"sort"
	"strings"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/filemode"
	"github.com/go-git/go-git/v5/plumbing/object"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
)

// withGoGit commits without a git binary. go-git's own Commit would include all staged changes and ignore git's locks.
func (c *commit) withGoGit(ctx context.Context) error {
	w := &objectWriter{repo: c.Repo}
	w.syncs.SetLimit(16) // concurrent fsync calls share one journal flush
	blobs := listing{}
	for _, t := range c.targets {
		if !t.Delete && ctx.Err() == nil {
			blobs[t.Path] = entry{id: w.put(func(obj plumbing.EncodedObject) error {
				obj.SetType(plumbing.BlobObject)
				_, err := obj.(io.Writer).Write(t.Data)
				return err
			}).String()}
		}
	}
	if ctx.Err() != nil {
		return cmp.Or(ctx.Err(), w.syncs.Wait())
	}
	staged, planned := c.entries(blobs)
	created := object.Commit{
		Author: object.Signature(c.identity.Author), Committer: object.Signature(c.identity.Committer),
		Message: c.message, TreeHash: w.tree(c.committed.with(planned)),
	}
	if c.head.Commit != "" {
		created.ParentHashes = []plumbing.Hash{plumbing.NewHash(c.head.Commit)}
	}
	id := w.put(created.Encode).String()
	if err := cmp.Or(w.err, w.syncs.Wait(), c.step("stage")); err != nil {
		return fmt.Errorf("write objects: %w", err)
	}
	if err := cmp.Or(c.setIndex(ctx, c.git, staged), c.step("commit")); err != nil {
		return err
	}
	err := c.replaceLocked(ctx, c.refPath("", c.head.Branch), func() ([]byte, error) {
		if err := c.checkHead(); err != nil {
			return nil, err
		}
		return []byte(id + "\n"), c.appendReflogs(id)
	})
	if err == nil {
		c.id = id
	}
	return err
}

// objectWriter writes and fsyncs objects, so that a branch is still valid after a crash. It keeps its first error.
type objectWriter struct {
	repo  *Repo
	syncs concurrent.Group
	err   error
}

func (w *objectWriter) put(encode func(plumbing.EncodedObject) error) plumbing.Hash {
	obj, store := &plumbing.MemoryObject{}, w.repo.objects[0]
	if w.err = cmp.Or(w.err, encode(obj)); w.err == nil && store.HasEncodedObject(obj.Hash()) != nil {
		_, w.err = store.SetEncodedObject(obj)
		id := obj.Hash().String()
		w.syncs.Go(func() error { return syncFile(filepath.Join(w.repo.commonDir, "objects", id[:2], id[2:])) })
	}
	return obj.Hash()
}

func (w *objectWriter) tree(files listing) plumbing.Hash {
	var entries []object.TreeEntry
	below := map[string]listing{}
	for path, e := range files {
		if name, rest, nested := strings.Cut(path, "/"); !nested {
			entries = append(entries, object.TreeEntry{Name: name, Mode: e.mode, Hash: plumbing.NewHash(e.id)})
		} else if below[name] == nil {
			below[name] = listing{rest: e}
		} else {
			below[name][rest] = e
		}
	}
	for name, files := range below {
		entries = append(entries, object.TreeEntry{Name: name, Mode: filemode.Dir, Hash: w.tree(files)})
	}
	sort.Sort(object.TreeEntrySorter(entries))
	return w.put((&object.Tree{Entries: entries}).Encode)
}

// syncFile fsyncs a file. It skips Windows, where fsync needs write access and object files are read-only.
func syncFile(path string) error {
	if runtime.GOOS == "windows" {
		return nil
	}
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}

// refPath returns the file of a branch, or of HEAD if branch is empty. If dir is "logs", it returns the reflog file.
func (r *Repo) refPath(dir, branch string) string {
	if branch == "" {
		return filepath.Join(r.gitDir, dir, "HEAD")
	}
	return filepath.Join(r.commonDir, dir, branchPrefix, branch)
}

func (c *commit) appendReflogs(id string) error {
	from, action, who := c.head.Commit, "commit", c.identity.Committer
	if from == "" {
		from, action = plumbing.ZeroHash.String(), "commit (initial)"
	}
	subject, _, _ := strings.Cut(c.message, "\n")
	for _, log := range slices.Compact([]string{c.refPath("logs", ""), c.refPath("logs", c.head.Branch)}) {
		if !c.enabled("core.logallrefupdates") && !exists(log) {
			continue
		}
		_ = os.MkdirAll(filepath.Dir(log), 0o777) // OpenFile reports any failure
		f, err := os.OpenFile(log, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o666)
		if err != nil {
			return err
		}
		_, err = fmt.Fprintf(f, "%s %s %s <%s> %s\t%s: %s\n", from, id, who.Name, who.Email, who.date(), action, subject)
		if err = cmp.Or(err, f.Close()); err != nil {
			return err
		}
	}
	return nil
}

// replaceLocked replaces a file in .git using git's lock protocol: create file.lock, write it, rename it. If possible,
// the lock is hard-linked to a scratch file, so that Repo.recover can recognise a lock that a killed run left behind.
func (r *Repo) replaceLocked(ctx context.Context, file string, content func() ([]byte, error)) error {
	lock, own := file+lockSuffix, r.scratchPath("lock-"+rand.Text())
	if err := cmp.Or(os.MkdirAll(filepath.Dir(file), 0o777), os.WriteFile(own, nil, 0o666)); err != nil {
		return err
	}
	err := r.retryLocked(ctx, func() error {
		if os.Link(own, lock) == nil {
			return nil
		}
		f, err := os.OpenFile(lock, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
		if errors.Is(err, fs.ErrExist) {
			return lockedError(file)
		}
		return cmp.Or(err, f.Close())
	})
	if err != nil {
		return err
	}
	if isDir(file) {
		_ = os.Remove(file) // deleted branches can leave an empty folder; any other folder makes the rename fail
	}
	data, err := content()
	if err = cmp.Or(err, os.WriteFile(lock, data, 0o666), syncFile(lock), r.step("replace")); err == nil {
		err = os.Rename(lock, file)
	}
	if err != nil {
		return errors.Join(err, os.Remove(lock))
	}
	return nil
}
