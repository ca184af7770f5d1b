package gitrepo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/go-git/go-git/v5/plumbing/filemode"
)

// CheckoutStaged copies staged files into the empty folder dir. It copies the files at the root and below the given
// folders. If any of these files is a symbolic link, it copies all staged files. It returns the sorted paths of all
// staged files that differ from HEAD. If the since argument names a revision, they are compared with the merge base of
// that revision and HEAD instead. indexFile is a hook's GIT_INDEX_FILE, or "" for the default.
func (r *Repo) CheckoutStaged(ctx context.Context, indexFile, dir, since string, folders ...string) (changed []string, err error) {
	staged, err := r.staged(ctx, resolve(r.root, cmp.Or(indexFile, r.indexPath())))
	if err != nil {
		return nil, fmt.Errorf("read the index: %w", err)
	}
	base, err := r.Head()
	if since != "" {
		base.Commit, err = r.mergeBase(ctx, since)
	}
	before, errTree := r.tree(ctx, base.Commit)
	if err = cmp.Or(err, errTree); err != nil {
		return nil, err
	}
	files := maps.Clone(staged)
	maps.DeleteFunc(files, func(path string, _ entry) bool { return strings.Contains(path, "/") && !within(path, folders) })
	if slices.ContainsFunc(files.paths(), func(path string) bool { return files[path].mode == filemode.Symlink }) {
		files = staged
	}
	converted, err := r.conversions(ctx, files.paths(), staged)
	if err != nil {
		return nil, err
	}
	return before.diff(staged).paths(), writeFiles(ctx, files, dir, func(path string, e entry) ([]byte, error) {
		return r.readBlob(ctx, path, e.id, r.git.Found() && e.kind() == "file" && converted[path].filtered)
	})
}

// staged lists the files of an index. Like git commit, it omits paths added with git add --intent-to-add.
func (r *Repo) staged(ctx context.Context, indexFile string) (listing, error) {
	if r.git.Found() {
		tree, err := r.git.WithEnv("GIT_INDEX_FILE="+indexFile).Line(ctx, "write-tree")
		if err != nil {
			return nil, err
		}
		return r.tree(ctx, tree)
	}
	raw, err := readIndexFile(indexFile)
	files := listing{}
	for path, e := range raw {
		if e.Flags&flagStage != 0 {
			return nil, errors.New("it has unmerged files; resolve them, then run git add")
		} else if e.Extended&flagIntentToAdd == 0 {
			files[path] = entry{e.Mode, e.ID.String()}
		}
	}
	return files, err
}
