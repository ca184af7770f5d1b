// Package filelog finds the commits that changed a file, and reads its versions. It needs no git binary. It applies no
// filters and follows no symbolic links.
package filelog

import (
	"context"
	"errors"
	"fmt"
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
	Date                time.Time
	// Parents holds the parents that the clone has. IsCut is true if it lacks one, so that the change may be older.
	Parents []string
	IsCut   bool
}

// Log reads the history of a repository. It keeps all commits and trees that it has read, so use it for one run. It is
// safe for concurrent use.
type Log struct {
	// Head is the ID of the newest commit, or "" if there is none.
	Head string

	mu      sync.Mutex
	decode  func(id string, into object.Object) error
	commits map[plumbing.Hash]*object.Commit // nil for one that cannot be read
	trees   map[plumbing.Hash]map[string]object.TreeEntry
	last    map[[2]string]Commit // by commit and file
}

// New returns the log of a repository whose objects the function decodes.
func New(head string, decode func(id string, into object.Object) error) *Log {
	return &Log{
		Head: head, decode: decode,
		commits: map[plumbing.Hash]*object.Commit{}, trees: map[plumbing.Hash]map[string]object.TreeEntry{}, last: map[[2]string]Commit{},
	}
}

// LastChange returns the commit that gave a file the content that it has in another commit. Like git blame, it goes on
// from a merge to the first parent that has the same content.
func (l *Log) LastChange(ctx context.Context, from, file string) (Commit, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if known, found := l.last[[2]string{from, file}]; found {
		return known, nil
	}
	path := strings.Split(file, "/")
	commit := l.commit(plumbing.NewHash(from))
	content, err := l.entry(commit, path)
	if err != nil {
		return Commit{}, err
	}
	hasContent := func(id plumbing.Hash) bool {
		other, err := l.entry(l.commit(id), path)
		return err == nil && other == content
	}
	for ctx.Err() == nil {
		same := slices.IndexFunc(commit.ParentHashes, hasContent)
		if same < 0 {
			l.last[[2]string{from, file}] = l.describe(commit)
			return l.describe(commit), nil
		}
		commit = l.commit(commit.ParentHashes[same])
	}
	return Commit{}, ctx.Err()
}

func (l *Log) describe(commit *object.Commit) Commit {
	c := Commit{ID: commit.Hash.String(), Author: commit.Author.Name, Message: commit.Message, Date: commit.Author.When.UTC()}
	for _, parent := range commit.ParentHashes {
		if l.commit(parent) == nil {
			c.IsCut = true
			continue
		}
		c.Parents = append(c.Parents, parent.String())
	}
	return c
}

// Version returns an ID of a file's content in a commit, or "" if the commit lacks the file.
func (l *Log) Version(commit, file string) (string, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	entry, err := l.entry(l.commit(plumbing.NewHash(commit)), strings.Split(file, "/"))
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

func (l *Log) commit(id plumbing.Hash) *object.Commit {
	commit, known := l.commits[id]
	if !known {
		commit = &object.Commit{}
		if l.decode(id.String(), commit) != nil {
			commit = nil
		}
		l.commits[id] = commit
	}
	return commit
}

// entry returns the zero entry for a missing file, and a link that is in the way for the file behind it.
func (l *Log) entry(commit *object.Commit, path []string) (object.TreeEntry, error) {
	if commit == nil {
		return object.TreeEntry{}, errors.New("the clone lacks a commit")
	}
	at := object.TreeEntry{Mode: filemode.Dir, Hash: commit.TreeHash}
	for _, name := range path {
		if at.Mode != filemode.Dir {
			return at, nil
		}
		entries, known := l.trees[at.Hash]
		if !known {
			var tree object.Tree
			if err := l.decode(at.Hash.String(), &tree); err != nil {
				return object.TreeEntry{}, err
			}
			entries = make(map[string]object.TreeEntry, len(tree.Entries))
			for _, e := range tree.Entries {
				entries[e.Name] = e
			}
			l.trees[at.Hash] = entries
		}
		at = entries[name]
	}
	return at, nil
}
