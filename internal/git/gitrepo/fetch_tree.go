package gitrepo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/go-git/go-git/v5/plumbing/filemode"
)

var errUnsafeTree = errors.New("the tree is not safe to check out")

// checkout writes a commit's files unconverted, as Argo CD sees them. git checkout would apply the user's filters.
func checkout(ctx context.Context, store objectStore, commit, dir string) error {
	files, err := store.list(commit, maxListed)
	if err != nil {
		return err
	}
	return writeFiles(ctx, files, dir, func(_ string, e entry) ([]byte, error) { return store.blob(e.id) })
}

// writeFiles writes the listed files into an empty folder. It skips submodules.
func writeFiles(ctx context.Context, files listing, dir string, read func(path string, e entry) ([]byte, error)) error {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer root.Close() //nolint:errcheck // its files are closed
	paths, size := files.paths(), 0
	dirs := foldersOf(paths)
	for _, name := range paths {
		e := files[name]
		if !fs.ValidPath(name) || dirs[name] || slices.ContainsFunc(strings.Split(name, "/"), isDotGit) {
			return fmt.Errorf("%w: %q", errUnsafeTree, name)
		} else if e.mode == filemode.Submodule {
			continue
		}
		data, err := read(name, e)
		size += len(data)
		switch err = cmp.Or(err, ctx.Err(), root.MkdirAll(parent(name), 0o700)); {
		case err != nil:
		case size > maxCheckout:
			return fmt.Errorf("the checkout is larger than %d MiB", maxCheckout>>20)
		case exists(filepath.Join(dir, name)): // a case-insensitive name collision
			err = fs.ErrExist
		case e.mode == filemode.Symlink:
			err = root.Symlink(filepath.FromSlash(string(data)), name)
		default:
			err = root.WriteFile(name, data, fs.FileMode(e.mode)&0o100|0o600)
		}
		if err != nil {
			return fmt.Errorf("write %q: %w", name, err)
		}
	}
	for _, name := range paths { // check links last, because one link can point through another
		if _, err := root.Stat(name); ignoreMissing(err) != nil {
			return fmt.Errorf("%w: symbolic link %q points outside the repo", errUnsafeTree, name)
		}
	}
	return nil
}
