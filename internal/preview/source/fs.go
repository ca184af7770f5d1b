package source

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// folderTree returns the files of a plain folder.
func folderTree(dir string) (*Tree, error) {
	files := map[string]entry{}
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return fmt.Errorf("%s is %w: %w", dir, ErrUnavailable, err)
		case d.IsDir() && d.Name() == ".git":
			return fs.SkipDir
		case d.Type().IsRegular(), d.Type() == fs.ModeSymlink:
			files[name] = entry{kind: d.Type()}
		}
		return nil
	})
	return newTree(files, func(name string, e entry) ([]byte, error) {
		name = filepath.Join(dir, filepath.FromSlash(name)) // the Tree has resolved the links above it
		if e.kind == fs.ModeSymlink {
			target, err := os.Readlink(name)
			return []byte(filepath.ToSlash(target)), err
		}
		if info, err := os.Lstat(name); err == nil && info.Size() > maxFile {
			return nil, errTooLarge
		}
		return os.ReadFile(name)
	}), err
}

func (t *Tree) find(op, name string) (*file, error) {
	real, e, err := t.resolve(name)
	if !fs.ValidPath(name) {
		err = fs.ErrInvalid
	}
	if err != nil {
		return nil, &fs.PathError{Op: op, Path: name, Err: err}
	}
	return &file{tree: t, name: name, real: real, entry: e}, nil
}

// ReadFile returns the content of a file.
func (t *Tree) ReadFile(name string) ([]byte, error) {
	data, err := t.content(name)
	return bytes.Clone(data), err
}

// Peek returns the content of a file without copying it, for a search of many files. The caller must not modify it. Peek returns
// nil for a file that is missing, huge or behind a link out of the repo, which Argo CD does not read either.
func (t *Tree) Peek(name string) []byte {
	data, _ := t.content(name)
	return data
}

func (t *Tree) content(name string) ([]byte, error) {
	f, err := t.find("read", name)
	if err != nil {
		return nil, err
	}
	if f.IsDir() {
		return nil, &fs.PathError{Op: "read", Path: name, Err: errors.New("is a folder")}
	}
	data, err := t.read(f.real, f.entry)
	if err != nil {
		return nil, &fs.PathError{Op: "read", Path: name, Err: err}
	}
	return data, nil
}

// ReadDir returns the entries of a folder, sorted by name. A submodule is a folder that cannot be read.
func (t *Tree) ReadDir(name string) ([]fs.DirEntry, error) {
	f, err := t.find("list", name)
	switch {
	case err != nil:
		return nil, err
	case f.kind == submodule:
		return nil, &fs.PathError{Op: "list", Path: name, Err: errSubmodule}
	case !f.IsDir():
		return nil, &fs.PathError{Op: "list", Path: name, Err: errors.New("not a folder")}
	}
	var entries []fs.DirEntry
	for _, child := range t.folders[f.real] {
		e, _ := t.entry(child)
		entries = append(entries, fs.FileInfoToDirEntry(&file{tree: t, name: child, real: child, entry: e}))
	}
	slices.SortFunc(entries, func(a, b fs.DirEntry) int { return strings.Compare(a.Name(), b.Name()) })
	return entries, nil
}

// Stat describes a file or folder.
func (t *Tree) Stat(name string) (fs.FileInfo, error) {
	f, err := t.find("stat", name)
	if err != nil {
		return nil, err
	}
	return f, nil
}

// Lstat is like Stat, but describes a symbolic link itself.
func (t *Tree) Lstat(name string) (fs.FileInfo, error) {
	if e, ok := t.file(name); ok {
		return &file{tree: t, name: name, real: name, entry: e}, nil
	}
	return t.Stat(name)
}

// ReadLink returns the target of a symbolic link. The path must not lead through another link.
func (t *Tree) ReadLink(name string) (string, error) {
	e, _ := t.file(name)
	if e.kind != fs.ModeSymlink {
		return "", &fs.PathError{Op: "readlink", Path: name, Err: fs.ErrInvalid}
	}
	target, err := t.read(name, e)
	return string(target), err
}

// Open opens a file or folder.
func (t *Tree) Open(name string) (fs.File, error) {
	f, err := t.find("open", name)
	switch {
	case err != nil:
	case f.IsDir():
		f.entries, err = t.ReadDir(name)
	default:
		var data []byte
		data, err = t.ReadFile(name)
		f.Reset(data)
	}
	if err != nil {
		return nil, err
	}
	return f, nil
}

// file is an fs.ReadDirFile and its fs.FileInfo.
type file struct {
	entry
	bytes.Reader
	tree       *Tree
	name, real string
	entries    []fs.DirEntry // not yet returned
}

func (f *file) Name() string               { return path.Base(f.name) }
func (f *file) Mode() fs.FileMode          { return f.kind&^fs.ModeIrregular | 0o444 }
func (f *file) ModTime() time.Time         { return time.Time{} }
func (f *file) IsDir() bool                { return f.kind.IsDir() }
func (f *file) Sys() any                   { return nil }
func (f *file) Stat() (fs.FileInfo, error) { return f, nil }
func (f *file) Close() error               { return nil }

// Size reads the file, because git lists no sizes. It is 0 for a file that cannot be read.
func (f *file) Size() int64 {
	if f.IsDir() {
		return 0
	}
	data, _ := f.tree.read(f.real, f.entry)
	return int64(len(data))
}

func (f *file) ReadDir(n int) ([]fs.DirEntry, error) {
	if n > 0 && len(f.entries) == 0 {
		return nil, io.EOF
	}
	if n <= 0 || n > len(f.entries) {
		n = len(f.entries)
	}
	next := f.entries[:n:n]
	f.entries = f.entries[n:]
	return next, nil
}
