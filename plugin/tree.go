package plugin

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

	"github.com/kubectl-apl/kubectl-apl/internal/platform/confignames"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/config"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxTreeFiles bounds how many files of a values repo are listed. The largest of platforms has some thousands below env/.
const maxTreeFiles = 200_000

// tree is a values repo that is only read, in git or not. Nothing outside of it is.
type tree struct {
	dir  string
	root *os.Root
	// links maps the links among the value files that files has seen to their targets.
	links map[string]string
}

// openTree opens the values repo in a folder, or in the nearest one upwards that holds env/ where dir is "".
func openTree(dir string) (*tree, error) {
	dir, err := findRepo(dir)
	if err != nil {
		return nil, err
	}
	if info, err := os.Lstat(filepath.Join(dir, "env")); err != nil || !info.IsDir() {
		return nil, fmt.Errorf("--repo %s: env/ not found; pass the root of a values repo", dir)
	}
	return openFolder(dir)
}

// openFolder opens any folder, to read its .apl.yaml.
func openFolder(dir string) (*tree, error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, fmt.Errorf("--repo %s: %w", dir, plainPathError(err))
	}
	return &tree{dir: dir, root: root, links: map[string]string{}}, nil
}

// close closes the folder; it was only read, so that nothing can be lost.
func (t *tree) close() { _ = t.root.Close() }

// files lists all files below env/, sorted. Among the value files, a link counts as what it leads to.
func (t *tree) files(ctx context.Context) ([]check.File, error) {
	var files []check.File
	var visit fs.WalkDirFunc
	visit = func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		target := t.follow(path, entry)
		switch {
		case target != nil && target.IsDir():
			return fs.WalkDir(t.root.FS(), path, visit)
		case entry.IsDir():
			return ctx.Err()
		case len(files) == maxTreeFiles:
			return fmt.Errorf("there are more than %d files", maxTreeFiles)
		}
		regular := entry.Type().IsRegular() || target != nil && target.Mode().IsRegular()
		files = append(files, check.File{Path: path, Irregular: !regular})
		return ctx.Err()
	}
	if err := fs.WalkDir(t.root.FS(), "env", visit); err != nil {
		return nil, fmt.Errorf("list the files of %s: %w", t.dir, err)
	}
	slices.SortFunc(files, func(a, b check.File) int { return strings.Compare(a.Path, b.Path) })
	return files, nil
}

// repo returns what the repo says of its apps.
func (t *tree) repo(ctx context.Context) (inventory.Repo, error) {
	files, err := t.files(ctx)
	if err != nil {
		return inventory.Repo{}, err
	}
	repo := inventory.Repo{Read: t.read}
	for _, f := range files {
		repo.Files = append(repo.Files, f.Path)
	}
	return repo, nil
}

// read returns the text of a file that was seen to be regular; nothing outside of the repo is read even where it is a link by now.
func (t *tree) read(path string) ([]byte, error) {
	f, err := t.root.Open(filepath.FromSlash(path))
	if err != nil {
		return nil, plainPathError(err)
	}
	defer f.Close() //nolint:errcheck // read only: nothing can be lost
	info, err := f.Stat()
	switch {
	case err != nil:
		return nil, plainPathError(err)
	case !info.Mode().IsRegular():
		return nil, errIrregular
	case info.Size() > values.MaxSize:
		return nil, fmt.Errorf("file has %d bytes; the limit is %d", info.Size(), values.MaxSize)
	}
	data := make([]byte, info.Size()+1) // one more, to see the end
	n, err := io.ReadFull(f, data)
	switch {
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
		return data[:n], nil
	case err != nil:
		return nil, plainPathError(err)
	}
	return nil, errors.New("file changed while it was read")
}

var errIrregular = errors.New("not a regular file")

func (t *tree) configText() ([]byte, error) {
	if info, err := t.root.Lstat(layout.ConfigFile); err != nil || !info.Mode().IsRegular() {
		return nil, cmp.Or(err, errIrregular)
	}
	return t.read(layout.ConfigFile)
}

// config reads .apl.yaml, which may be missing.
func (t *tree) config() (*config.Config, error) {
	data, err := t.configText()
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return &config.Config{}, confignames.MisnamedFile(func(name string) bool { _, err := t.root.Lstat(name); return err == nil })
	case err != nil:
		return nil, fmt.Errorf("read %s: %w", layout.ConfigFile, err)
	}
	return config.Parse(layout.ConfigFile, data)
}

// within returns the path in the repo of what a person names: from the working directory, or else from the repo's root. What is named
// has to be there.
func (t *tree) within(name string) (string, error) {
	info, err := os.Stat(name)
	if err != nil && filepath.IsLocal(name) {
		if _, rooted := t.root.Lstat(name); rooted == nil {
			return path.Clean(filepath.ToSlash(name)), nil
		}
	}
	if err != nil {
		return "", fmt.Errorf("%s: %w", name, plainPathError(err))
	}
	// The root can be known by another name than the path that leads through it, by a link: so folders are compared as such.
	home, err := t.root.Stat(".")
	if err != nil {
		return "", fmt.Errorf("%s: %w", t.dir, plainPathError(err))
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
			return "", fmt.Errorf("%s is not in the values repo %s", name, t.dir)
		}
		inside, at = filepath.Join(filepath.Base(at), inside), parent
		if info, err = os.Stat(at); err != nil {
			return "", fmt.Errorf("%s: %w", at, plainPathError(err))
		}
	}
}
