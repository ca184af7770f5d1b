package gittest

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
)

// preparedFolders holds a *preparedFolder for each key of Prepare.
var preparedFolders sync.Map //nolint:gochecknoglobals // All tests of a program share it.

// preparedFolder is a folder as the first test has prepared it.
type preparedFolder struct {
	mu sync.Mutex
	// origin is the path of the first test's folder. It is empty until that folder is prepared.
	origin  string
	entries []preparedEntry
}

// preparedEntry is a file or a folder. Git needs some empty folders too.
type preparedEntry struct {
	path string
	mode fs.FileMode
	data []byte
}

// Prepare fills the folder dir with repositories, which git has to build only once in a test program. The first call
// with a key runs fill, and later calls copy what fill has left in its folder. The folder may have no symbolic links.
//
// A remote inside the folder becomes the remote inside the copy. Any other mention of the folder's path is copied as it is.
func Prepare(t T, key, dir string, fill func()) {
	t.Helper()
	stored, _ := preparedFolders.LoadOrStore(key, &preparedFolder{})
	folder := stored.(*preparedFolder)
	folder.mu.Lock()
	defer folder.mu.Unlock()
	if folder.origin != "" {
		if err := folder.copyTo(dir); err != nil {
			t.Fatalf("copy %s: %v", key, err)
		}
		return
	}
	fill()
	entries, err := readEntries(os.DirFS(dir))
	if err != nil {
		t.Fatalf("read %s: %v", key, err)
	}
	folder.origin, folder.entries = dir, entries
}

// readEntries lists each folder before its files.
func readEntries(folder fs.FS) (entries []preparedEntry, err error) {
	err = fs.WalkDir(folder, ".", func(path string, found fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := found.Info()
		if err != nil {
			return err
		}
		entry := preparedEntry{path: path, mode: info.Mode()}
		if !found.IsDir() {
			entry.data, err = fs.ReadFile(folder, path)
		}
		entries = append(entries, entry)
		return err
	})
	return entries, err
}

func (f *preparedFolder) copyTo(dir string) error {
	for _, entry := range f.entries {
		path := filepath.Join(dir, filepath.FromSlash(entry.path))
		if entry.mode.IsDir() {
			if err := os.MkdirAll(path, entry.mode.Perm()); err != nil {
				return err
			}
			continue
		}
		data := entry.data
		if filepath.Base(path) == "config" {
			data = bytes.ReplaceAll(data, []byte(f.origin), []byte(dir))
		}
		if err := os.WriteFile(path, data, entry.mode.Perm()); err != nil {
			return err
		}
	}
	return nil
}
