package gitrepo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

const (
	maxFile   = 256 << 20 // size limit, because files are held in memory
	maxListed = 200_000
)

// target is a change together with the current file at its path in the work tree.
type target struct {
	Change
	old  Change
	info fs.FileInfo // describes the old file; nil if it does not exist
}

// folders is a set of folder paths. When used as a cache, the value false records that a folder does not exist.
type folders map[string]bool

// readTargets validates the changes and reads the current files at their paths. The result is sorted by path.
func (r *Repo) readTargets(ctx context.Context, changes []Change) ([]target, error) {
	list, err := sortChanges(changes)
	targets, known := make([]target, len(list)), folders{}
	for i, c := range list {
		old, info, err := r.read(known, c.Path)
		if err = cmp.Or(ctx.Err(), err); err != nil {
			return nil, err
		}
		targets[i] = target{c, old, info}
	}
	return targets, err
}

// read returns the Change that would restore a file to its current state. It does not follow symbolic links.
func (r *Repo) read(known folders, path string) (Change, fs.FileInfo, error) {
	missing := Change{Path: path, Delete: true}
	if there, err := r.folderExists(known, parent(path)); !there {
		return missing, nil, err
	}
	info, err := r.lstat(path, "file", fs.FileMode.IsRegular)
	if info == nil {
		return missing, nil, err
	}
	if info.Size() > maxFile {
		return missing, nil, fmt.Errorf("read file %q: larger than %d bytes", path, maxFile)
	}
	if r.leftOutAbove > 0 && info.Size() > r.leftOutAbove {
		return missing, nil, r.leftOut(path)
	}
	f, err := os.OpenInRoot(r.root, path)
	if err != nil {
		return missing, nil, fmt.Errorf("read file: %w", err)
	}
	data, err := io.ReadAll(f)
	return Change{Path: path, Data: data}, info, errors.Join(err, f.Close())
}

func (r *Repo) leftOut(path string) error {
	return fmt.Errorf("read file %q: apl-controller reads no file of more than %d bytes; make it smaller", path, r.leftOutAbove)
}

func (r *Repo) folderExists(known folders, dir string) (bool, error) {
	if there, ok := known[dir]; ok || dir == "." {
		return there || dir == ".", nil
	}
	if there, err := r.folderExists(known, parent(dir)); !there {
		return false, err
	}
	info, err := r.lstat(dir, "folder", fs.FileMode.IsDir)
	if info != nil && exists(filepath.Join(r.root, dir, dotGit)) {
		return false, fmt.Errorf("%w: %q is a nested repository; keep its files in the values repo", ErrUnsafePath, dir)
	}
	known[dir] = info != nil
	return info != nil, err
}

// lstat returns nil if the path does not exist, and ErrUnsafePath if it is not of the expected kind.
func (r *Repo) lstat(path, kind string, isKind func(fs.FileMode) bool) (fs.FileInfo, error) {
	info, err := os.Lstat(filepath.Join(r.root, path))
	switch {
	case err != nil:
		return nil, ignoreMissing(err)
	case info.Mode()&fs.ModeSymlink != 0:
		return nil, fmt.Errorf("%w: %q is a symbolic link; replace it with a %s", ErrUnsafePath, path, kind)
	case !isKind(info.Mode()) && info.IsDir():
		return nil, fmt.Errorf("%w: %q is a folder; move it away", ErrUnsafePath, path)
	case !isKind(info.Mode()):
		return nil, fmt.Errorf("%w: %q is not a %s; move it away", ErrUnsafePath, path, kind)
	}
	return info, nil
}

// ReadFile returns a file of the work tree. It returns ErrUnsafePath if the path is malformed, is not a regular file,
// or has a symbolic link. Save, Commit and Write refuse to replace a file that changed after ReadFile read it.
func (r *Repo) ReadFile(path string) (data []byte, found bool, err error) {
	if err := checkPath(path); err != nil {
		return nil, false, err
	}
	file, _, err := r.read(folders{}, path)
	if err == nil {
		r.seen[path] = file.digest()
	}
	return file.Data, !file.Delete, err
}

// List returns the sorted files of the work tree below folder, recursively, or nil if the folder does not exist. It
// includes symbolic links, although ReadFile rejects them. It returns ErrUnsafePath for a malformed path.
func (r *Repo) List(folder string) (paths []string, err error) {
	if err := checkPath(folder); err != nil {
		return nil, err
	}
	root, err := os.OpenRoot(r.root)
	if err != nil {
		return nil, err
	}
	defer root.Close() //nolint:errcheck // read only
	err = fs.WalkDir(root.FS(), folder, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			if paths = append(paths, path); len(paths) > maxListed {
				return fmt.Errorf("more than %d files", maxListed)
			}
		}
		return ignoreMissing(err)
	})
	if err != nil {
		return nil, fmt.Errorf("list %s: %w", folder, err)
	}
	return paths, nil
}
