// Package filelog finds the commits that changed a file, and reads its versions. It needs no git binary. It applies no
// filters and follows no symbolic links.
package filelog

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/filemode"
	"github.com/go-git/go-git/v5/plumbing/object"
)

// maxFile limits the size of a version, in bytes.
const maxFile = 16 << 20

// Commit is a commit that changes a file.
type Commit struct {
	ID, Author, Message string
	// Date is that of the author, and Committed that of the committer.
	Date, Committed time.Time
	// Parents holds the parents that the clone has. IsCut is true if it lacks one, so that the change may be older.
	Parents []string
	IsCut   bool
}

// Log reads the history of a repository. It keeps the commits and trees that it has read, and its results. It is safe for
// concurrent use.
type Log struct {
	// Head is the ID of the newest commit, or "" if there is none.
	Head string
	// MaxKept is the number of commits, or of trees, at which the log drops them all. If it is zero, the log keeps all, so
	// use it for one run.
	MaxKept int

	mu      sync.Mutex
	decode  func(id string, into object.Object) error
	commits map[plumbing.Hash]*object.Commit
	trees   map[plumbing.Hash]map[string]object.TreeEntry
	last    map[search]Commit
}

// search is a question for the last change of some paths.
type search struct {
	from, paths  string
	firstParents bool
}

// isSame reports whether a path is unchanged. Only the search along all parents counts a new mode as a change.
func (s search) isSame(a, b object.TreeEntry) bool {
	return a.Hash == b.Hash && (s.firstParents || a.Mode == b.Mode)
}

// New returns the log of a repository whose objects the function decodes.
func New(head string, decode func(id string, into object.Object) error) *Log {
	return &Log{
		Head: head, decode: decode,
		commits: map[plumbing.Hash]*object.Commit{}, trees: map[plumbing.Hash]map[string]object.TreeEntry{}, last: map[search]Commit{},
	}
}

// LastChange returns the commit that gave a file the content that it has in another commit. Like git blame, it goes on
// from a merge to the first parent that has the same content.
func (l *Log) LastChange(ctx context.Context, from, file string) (Commit, error) {
	return l.walk(ctx, from, []string{file}, false)
}

// LastChangeBelow is like LastChange for several files or folders, but follows only first parents: a merged change is
// reported as its merge commit. It returns the zero Commit if no commit has ever had one of the paths.
func (l *Log) LastChangeBelow(ctx context.Context, from string, paths ...string) (Commit, error) {
	return l.walk(ctx, from, paths, true)
}

// walk goes back as long as a parent has the same content. It stops at a commit from which an earlier search started.
func (l *Log) walk(ctx context.Context, from string, paths []string, firstParents bool) (Commit, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	content, err := l.entries(from, paths)
	if err != nil {
		return Commit{}, err
	}
	question := search{from: from, paths: strings.Join(paths, "\x00"), firstParents: firstParents}
	for next := question; ctx.Err() == nil; {
		found, isKnown := l.last[next]
		if !isKnown {
			found, next.from, err = l.step(next, paths, content)
		}
		if err != nil {
			return Commit{}, err
		}
		if isKnown || next.from == "" {
			l.last[question] = found
			return found, nil
		}
	}
	return Commit{}, ctx.Err()
}

// step returns a parent that has the same content as the commit of a search, or else the result of the search.
func (l *Log) step(s search, paths []string, content []object.TreeEntry) (found Commit, parent string, err error) {
	commit, err := l.commit(s.from)
	if err != nil {
		return Commit{}, "", err
	}
	parents := commit.ParentHashes
	if s.firstParents {
		hasContent := slices.ContainsFunc(content, func(e object.TreeEntry) bool { return !e.Hash.IsZero() })
		if len(parents) == 0 && !hasContent {
			return Commit{}, "", nil
		}
		parents = parents[:min(len(parents), 1)]
	}
	found = Commit{ID: s.from, Author: commit.Author.Name, Message: commit.Message, Date: commit.Author.When.UTC(), Committed: commit.Committer.When}
	for _, id := range parents {
		switch earlier, err := l.entries(id.String(), paths); {
		case errors.Is(err, plumbing.ErrObjectNotFound):
			found.IsCut = true
		case err != nil:
			return Commit{}, "", err
		case slices.EqualFunc(earlier, content, s.isSame):
			return Commit{}, id.String(), nil
		default:
			found.Parents = append(found.Parents, id.String())
		}
	}
	return found, "", nil
}

// SameAt reports whether two commits have the same file or folder at a path. It returns false if the clone lacks one.
func (l *Log) SameAt(a, b, file string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	inA, errA := l.entry(a, file)
	inB, errB := l.entry(b, file)
	return errA == nil && errB == nil && inA.Hash == inB.Hash
}

// Version returns an ID of a file's content in a commit, or "" if the commit lacks the file.
func (l *Log) Version(commit, file string) (string, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	entry, err := l.entry(commit, file)
	switch {
	case err != nil, entry.Hash.IsZero():
		return "", err
	case entry.Mode != filemode.Regular && entry.Mode != filemode.Executable:
		return "", fmt.Errorf("%s is not a regular file", file)
	}
	return entry.Hash.String(), nil
}

// Read returns the content that has an ID from Version.
func (l *Log) Read(version string) ([]byte, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return Blob(version, maxFile, l.decode)
}

// Blob returns the content of a blob that the function decodes, unless it has more than limit bytes.
func Blob(id string, limit int64, decode func(id string, into object.Object) error) ([]byte, error) {
	var file object.File
	if err := decode(id, &file.Blob); err != nil {
		return nil, err
	}
	if file.Size > limit {
		return nil, fmt.Errorf("blob %s is larger than %d bytes", id, limit)
	}
	text, err := file.Contents()
	return []byte(text), err
}

func (l *Log) commit(id string) (*object.Commit, error) {
	return keep(l.commits, plumbing.NewHash(id), l.MaxKept, func() (*object.Commit, error) {
		commit := &object.Commit{}
		return commit, l.decode(id, commit)
	})
}

// tree returns the entries of a tree by their names.
func (l *Log) tree(id plumbing.Hash) (map[string]object.TreeEntry, error) {
	return keep(l.trees, id, l.MaxKept, func() (map[string]object.TreeEntry, error) {
		var tree object.Tree
		err := l.decode(id.String(), &tree)
		entries := make(map[string]object.TreeEntry, len(tree.Entries))
		for _, e := range tree.Entries {
			entries[e.Name] = e
		}
		return entries, err
	})
}

// keep calls read unless it has kept the object with an ID. A folder has an entry for each app, so decoding it once for
// each app would take quadratic time.
func keep[T any](kept map[plumbing.Hash]T, id plumbing.Hash, limit int, read func() (T, error)) (T, error) {
	if found, isKept := kept[id]; isKept {
		return found, nil
	}
	found, err := read()
	if err != nil {
		return found, err
	}
	if len(kept) == limit && limit > 0 {
		clear(kept)
	}
	kept[id] = found
	return found, nil
}

func (l *Log) entries(commit string, paths []string) (entries []object.TreeEntry, err error) {
	for _, file := range paths {
		entry, err := l.entry(commit, file)
		if err != nil {
			return nil, err
		}
		entries = append(entries, entry)
	}
	return entries, nil
}

// entry returns the zero entry for a missing file, and a link that is in the way for the file behind it.
func (l *Log) entry(id, file string) (object.TreeEntry, error) {
	commit, err := l.commit(id)
	if err != nil {
		return object.TreeEntry{}, err
	}
	at := object.TreeEntry{Mode: filemode.Dir, Hash: commit.TreeHash}
	for name := range strings.SplitSeq(path.Clean(file), "/") {
		switch {
		case name == ".", at.Mode == filemode.Symlink, at.Mode == filemode.Submodule:
			return at, nil
		case at.Mode != filemode.Dir:
			return object.TreeEntry{}, nil
		}
		entries, err := l.tree(at.Hash)
		if err != nil {
			return object.TreeEntry{}, err
		}
		at = entries[name]
	}
	return at, nil
}
