// Package repotree reads the files of a values repo, which need not be a git clone. It never reads outside the repo.
package repotree

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/confignames"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxTreeFiles limits the files that are listed. The largest platforms have a few thousand below env/.
const maxTreeFiles = 200_000

// Tree is a folder that is open for reading. Paths are relative to it, with forward slashes.
type Tree struct {
	Dir string
	// Links maps the symbolic links among the value files to their targets. The Files method fills the map.
	Links map[string]string

	root *os.Root
	// files is what Files and Read look at.
	files fs.FS
}

// Open opens a folder. It does not check that the folder is a values repo.
func Open(dir string) (*Tree, error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, fmt.Errorf("--repo %s: %w", dir, WithoutPath(err))
	}
	return &Tree{Dir: dir, root: root, files: root.FS(), Links: map[string]string{}}, nil
}

// WithFiles returns a tree that lists and reads other files of the same repository, such as those of a commit. Do not close it.
func (t *Tree) WithFiles(files fs.FS) *Tree {
	return &Tree{Dir: t.Dir, root: t.root, files: files, Links: map[string]string{}}
}

// Close closes the folder. Nothing was written, so an error does not matter.
func (t *Tree) Close() { _ = t.root.Close() }

// Files lists all files below env/, sorted. It follows symbolic links among the value files.
func (t *Tree) Files(ctx context.Context) ([]check.File, error) {
	var files []check.File
	var visit fs.WalkDirFunc
	visit = func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		target := t.follow(path, entry)
		switch {
		case target != nil && target.IsDir():
			return fs.WalkDir(t.files, path, visit)
		case entry.IsDir():
			return ctx.Err()
		case len(files) == maxTreeFiles:
			return fmt.Errorf("there are more than %d files", maxTreeFiles)
		}
		regular := entry.Type().IsRegular() || target != nil && target.Mode().IsRegular()
		files = append(files, check.File{Path: path, Irregular: !regular})
		return ctx.Err()
	}
	if err := fs.WalkDir(t.files, "env", visit); err != nil {
		return nil, fmt.Errorf("list the files of %s: %w", t.Dir, err)
	}
	slices.SortFunc(files, func(a, b check.File) int { return strings.Compare(a.Path, b.Path) })
	return files, nil
}

// Repo returns the tree in the form that package inventory reads.
func (t *Tree) Repo(ctx context.Context) (inventory.Repo, error) {
	files, err := t.Files(ctx)
	if err != nil {
		return inventory.Repo{}, err
	}
	repo := inventory.Repo{Read: t.Read}
	for _, f := range files {
		repo.Files = append(repo.Files, f.Path)
	}
	return repo, nil
}

// Read returns the content of a regular file of at most values.MaxSize bytes. It follows links only inside the tree.
func (t *Tree) Read(path string) ([]byte, error) {
	f, err := t.open(path)
	if err != nil {
		return nil, WithoutPath(err)
	}
	defer f.Close()
	info, err := f.Stat()
	switch {
	case err != nil:
		return nil, WithoutPath(err)
	case !info.Mode().IsRegular():
		return nil, ErrIrregular
	case info.Size() > values.MaxSize:
		return nil, fmt.Errorf("file has %d bytes; the limit is %d", info.Size(), values.MaxSize)
	}
	data := make([]byte, info.Size()+1) // one extra byte, to detect the end of the file
	n, err := io.ReadFull(f, data)
	switch {
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
		return data[:n], nil
	case err != nil:
		return nil, WithoutPath(err)
	}
	return nil, errors.New("file changed while it was read")
}

// ErrIrregular is returned for a folder, pipe or device in place of a file.
var ErrIrregular = errors.New("not a regular file")

// ConfigText returns the content of .apl.yaml, which must not be a link.
func (t *Tree) ConfigText() ([]byte, error) {
	if info, err := t.root.Lstat(layout.ConfigFile); err != nil || !info.Mode().IsRegular() {
		return nil, cmp.Or(err, ErrIrregular)
	}
	return t.Read(layout.ConfigFile)
}

// open opens a file. Unlike an fs.FS, it takes a path that is not clean.
func (t *Tree) open(name string) (fs.File, error) {
	return t.files.Open(path.Clean(filepath.ToSlash(name)))
}

// Config reads .apl.yaml, which may be missing.
func (t *Tree) Config() (*config.Config, error) {
	data, err := t.ConfigText()
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return &config.Config{}, confignames.MisnamedFile(func(name string) bool { _, err := t.root.Lstat(name); return err == nil })
	case err != nil:
		return nil, fmt.Errorf("read %s: %w", layout.ConfigFile, err)
	}
	return config.Parse(layout.ConfigFile, data)
}

// Within converts a path that a user typed to a path in the tree. The name is relative to the working directory, or
// else to the root of the tree, and must exist.
func (t *Tree) Within(name string) (string, error) {
	info, err := os.Stat(name)
	if err != nil && filepath.IsLocal(name) {
		if _, rooted := t.root.Lstat(name); rooted == nil {
			return path.Clean(filepath.ToSlash(name)), nil
		}
	}
	if err != nil {
		return "", fmt.Errorf("%s: %w", name, WithoutPath(err))
	}
	// The root may be reached through a symbolic link, so compare the folders themselves and not their paths.
	home, err := t.root.Stat(".")
	if err != nil {
		return "", fmt.Errorf("%s: %w", t.Dir, WithoutPath(err))
	}
	at, err := filepath.Abs(name)
	if err != nil {
		return "", fmt.Errorf("%s: %w", name, err)
	}
	for inside := "."; ; {
		if os.SameFile(info, home) {
			return filepath.ToSlash(inside), nil
		}
		parent := filepath.Dir(at)
		if parent == at {
			return "", fmt.Errorf("the path %s is outside the values repo, which is in %s", phrase.Quote(name), phrase.Quote(t.Dir))
		}
		inside, at = filepath.Join(filepath.Base(at), inside), parent
		if info, err = os.Stat(at); err != nil {
			return "", fmt.Errorf("%s: %w", at, WithoutPath(err))
		}
	}
}
