package gitrepo

import (
	"context"
	"path"
	"slices"
	"strings"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/filemode"
	"github.com/go-git/go-git/v5/plumbing/object"

	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
)

// LastChange returns the ID of the newest commit of HEAD that adds, changes or deletes one of the files, or "" if no
// commit has ever had one. It follows first parents. Where the clone's history ends early, as in a shallow clone, it
// returns the oldest commit that it can read.
func (r *Repo) LastChange(ctx context.Context, files ...string) (commit string, err error) {
	head, err := r.Head()
	if err != nil || head.Commit == "" {
		return "", err
	}
	commit = head.Commit
	ids, parent, readable := r.objects.filesIn(commit, files)
	for readable && parent != "" {
		if err := ctx.Err(); err != nil {
			return "", err
		}
		before, grandparent, readable := r.objects.filesIn(parent, files)
		if !readable || !slices.Equal(ids, before) {
			return commit, nil
		}
		commit = parent
		parent = grandparent
	}
	if readable && !slices.ContainsFunc(ids, func(id plumbing.Hash) bool { return !id.IsZero() }) {
		return "", nil
	}
	return commit, nil
}

// filesIn returns the object ID of each file in a commit, which is zero for a missing file, and the first parent.
func (s objectStore) filesIn(id string, files []string) (ids []plumbing.Hash, parent string, readable bool) {
	var commit object.Commit
	if s.decode(id, &commit) != nil {
		return nil, "", false
	}
	for _, file := range files {
		at := object.TreeEntry{Mode: filemode.Dir, Hash: commit.TreeHash}
		for name := range strings.SplitSeq(path.Clean(file), "/") {
			var tree object.Tree
			if at.Mode == filemode.Dir && s.decode(at.Hash.String(), &tree) != nil {
				return nil, "", false
			}
			at = object.TreeEntry{}
			if i := slices.IndexFunc(tree.Entries, func(e object.TreeEntry) bool { return e.Name == name }); i >= 0 {
				at = tree.Entries[i]
			}
		}
		ids = append(ids, at.Hash)
	}
	if commit.NumParents() > 0 {
		parent = commit.ParentHashes[0].String()
	}
	return ids, parent, true
}

// FileLog returns a reader of the history of HEAD, or nil if r is nil or HEAD cannot be read.
func (r *Repo) FileLog() *filelog.Log {
	if r == nil {
		return nil
	}
	head, err := r.Head()
	if err != nil {
		return nil
	}
	return filelog.New(head.Commit, r.objects.decode)
}
