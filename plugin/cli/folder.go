package cli

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Folder is a directory that a flag names. Its methods never write outside it, even through symlinks.
type Folder struct {
	Flag, Dir string
	// IsPrivate is true if only the owner may read the files.
	IsPrivate bool
}

const (
	plainFile   = 0o644
	privateFile = 0o600
	plainFolder = 0o755
)

func (f Folder) mode() fs.FileMode {
	if f.IsPrivate {
		return privateFile
	}
	return plainFile
}

// tempName returns the temporary name for the i-th file of a run, in the same folder. It omits the file's own name,
// which may already have the maximum length.
func tempName(i int, file string) string {
	return path.Join(path.Dir(file), fmt.Sprintf(".kubectl-apl-%d.tmp", i))
}

// ReadFile returns the content of a file, and whether the file exists.
func (f Folder) ReadFile(name string) (data []byte, found bool, err error) {
	root, err := os.OpenRoot(f.Dir)
	if err == nil {
		defer root.Close() //nolint:errcheck // nothing was written
		data, err = readRegular(root, name)
	}
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, false, nil
	case err != nil:
		return nil, false, fmt.Errorf("%s %s: %w", f.Flag, f.Dir, err)
	}
	return data, true, nil
}

// Manifests lists the regular files below env/manifests. A missing folder is not an error.
func (f Folder) Manifests() ([]string, error) {
	var paths []string
	err := fs.WalkDir(os.DirFS(f.Dir), layout.ManifestsDir, func(name string, entry fs.DirEntry, err error) error {
		switch {
		case errors.Is(err, fs.ErrNotExist):
			return nil
		case err != nil:
			return fmt.Errorf("%s %s: %w", f.Flag, f.Dir, err)
		case entry.Type().IsRegular():
			paths = append(paths, name)
		}
		return nil
	})
	return paths, err
}

// readRegular reads a regular file and refuses any other type: opening a named pipe would block.
func readRegular(root *os.Root, name string) ([]byte, error) {
	info, err := root.Stat(name)
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() {
		return nil, errors.New("not a regular file; move it away")
	}
	return root.ReadFile(name)
}

// Write writes all files or none. It writes temporary files first, and then renames them. If a rename fails, it
// restores the files that it has already replaced.
func (f Folder) Write(changes []gitrepo.Change) (err error) {
	if err := os.MkdirAll(f.Dir, plainFolder); err != nil {
		return fmt.Errorf("%s: %w", f.Flag, err)
	}
	root, err := os.OpenRoot(f.Dir)
	if err != nil {
		return fmt.Errorf("%s: %w", f.Flag, err)
	}
	defer root.Close() //nolint:errcheck // each file was already synced and closed
	defer func() {
		for i, c := range changes {
			if e := root.Remove(tempName(i, c.Path)); e != nil && !errors.Is(e, fs.ErrNotExist) {
				err = errors.Join(err, e)
			}
		}
		if err != nil {
			err = fmt.Errorf("%s %s: %w; nothing was written", f.Flag, f.Dir, err)
		}
	}()
	for i, c := range changes {
		if err := root.MkdirAll(path.Dir(c.Path), plainFolder); err != nil {
			return err
		}
		if err := writeSynced(root, tempName(i, c.Path), c.Data, f.mode()); err != nil {
			return err
		}
	}
	var before []gitrepo.Change // the previous content of each replaced file
	for i, c := range changes {
		data, found, err := f.ReadFile(c.Path)
		if err == nil {
			err = root.Rename(tempName(i, c.Path), c.Path)
		}
		if err != nil {
			return errors.Join(err, restoreFiles(root, before))
		}
		before = append(before, gitrepo.Change{Path: c.Path, Data: data, Delete: !found})
	}
	return nil
}

func restoreFiles(root *os.Root, before []gitrepo.Change) error {
	var failed []error
	for _, c := range before {
		if c.Delete {
			failed = append(failed, root.Remove(c.Path))
		} else {
			failed = append(failed, root.WriteFile(c.Path, c.Data, plainFile))
		}
	}
	return errors.Join(failed...)
}

func writeSynced(root *os.Root, name string, data []byte, mode fs.FileMode) error {
	file, err := root.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, mode)
	if err != nil {
		return err
	}
	_, err = file.Write(data)
	if err == nil {
		err = file.Sync()
	}
	return errors.Join(err, file.Close())
}
