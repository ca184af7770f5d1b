package gitrepo

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
)

// journal is the undo log that a killed run of an older release can leave behind. This version only reads it.
type journal struct {
	Version int
	Branch  string
	Commit  bool     // the run intended to commit
	Folders []string // folders that the run intended to create
	Files   []struct {
		Path        string
		New         string // SHA-256 of the planned content
		Gone        bool   // the run intended to delete the file
		Same, There bool   // Same: the file already had the planned content; There: the file existed
		Old         []byte
		Mode        fs.FileMode
	}
}

// recoverAtOpen cleans up after a killed run. It waits for the lock only if there is a journal to replay.
func (r *Repo) recoverAtOpen(ctx context.Context) error {
	if exists(r.scratchPath("journal")) {
		return r.withLock(ctx, func() error { return nil })
	}
	if exists(r.scratchPath("")) {
		noWait := *r
		noWait.wait = 0
		_ = noWait.withLock(ctx, func() error { return nil }) // best effort: leftovers do not affect reads
	}
	return nil
}

// recover removes the locks and scratch files of a killed run. It may itself be killed at any point.
func (r *Repo) recover(ctx context.Context) error {
	leftovers, err := os.ReadDir(r.scratchPath(""))
	if err != nil {
		return ignoreMissing(err)
	}
	j, err := readJournal(r.scratchPath("journal"))
	if err != nil {
		return fmt.Errorf("%w; check git status and remove %s", err, r.scratchPath("journal"))
	}
	head, err := r.Head()
	for _, file := range []string{r.indexPath(), r.refPath("", ""), r.refPath("", cmp.Or(j.Branch, head.Branch))} {
		for _, own := range leftovers {
			if sameFile(r.scratchPath(own.Name()), file+lockSuffix) { // our lock is a hard link to a scratch file
				err = cmp.Or(err, os.Remove(file+lockSuffix))
			}
		}
	}
	if err == nil {
		err = r.withWriter(func(w *writer) error { return r.replay(ctx, w, j, head) })
	}
	if err != nil {
		return err
	}
	return os.RemoveAll(r.scratchPath(""))
}

func readJournal(path string) (j journal, err error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return j, ignoreMissing(err)
	}
	if err = json.Unmarshal(data, &j); err == nil && j.Version != 1 {
		err = fmt.Errorf("unknown journal version %d", j.Version)
	}
	for _, f := range j.Files {
		err = cmp.Or(err, checkPath(f.Path))
	}
	for _, dir := range j.Folders {
		err = cmp.Or(err, checkPath(dir))
	}
	return j, err
}

// replay completes or undoes a journal. It stages the files that were committed. It restores the other files, because
// their old content may exist only in the journal. It skips files that were edited after the killed run.
func (r *Repo) replay(ctx context.Context, w *writer, j journal, head Head) error {
	committed, errTree := r.tree(ctx, head.Commit)
	x, err := r.readIndex(ctx)
	if err = cmp.Or(errTree, err); err != nil {
		return err
	}
	// The first kubectl-apl release updated the branch, then the index, and only then removed the lock-index file.
	indexBehind := j.Commit && exists(r.scratchPath("lock-index"))
	stage, swept := listing{}, folders{}
	w.sync = true
	for _, f := range j.Files {
		planned := func(c Change) bool { return c.Delete == f.Gone && (f.Gone || c.digest() == f.New) }
		now, _, errRead := r.read(folders{}, f.Path)
		if errors.Is(errRead, ErrUnsafePath) {
			continue // the user replaced the file with a link or folder
		}
		w.removeTempFiles(swept, parent(f.Path))
		data, found, err := r.HeadFile(f.Path)
		switch err = cmp.Or(errRead, err); {
		case err != nil:
		case planned(Change{Data: data, Delete: !found}):
			if indexBehind && (now.Delete || !x.files[f.Path].hasContent(now.Data)) { // keep the user's staged edit
				stage[f.Path] = committed[f.Path]
			}
		case planned(now) && !f.Same:
			err = w.put(Change{Path: f.Path, Data: f.Old, Delete: !f.There}, f.Mode.Perm())
		}
		if err != nil {
			return fmt.Errorf("restore %q: %w", f.Path, err)
		}
	}
	for _, dir := range j.Folders {
		w.prune(dir)
	}
	return r.setIndex(ctx, r.git, stage)
}
