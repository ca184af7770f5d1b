package plugin_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"testing/fstest"
)

// preparedRepo holds a repo that several tests start from, so that only the first one migrates the platform.
type preparedRepo struct {
	mu    sync.Mutex
	files fstest.MapFS
}

var preparedCorpus preparedRepo

// copy returns a new folder with the repo. The first call gets the repo from the folder that prepare returns.
func (p *preparedRepo) copy(tb testing.TB, prepare func() string) string {
	tb.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.files == nil {
		p.files = readFolder(tb, os.DirFS(prepare()))
	}
	dir := filepath.Join(tb.TempDir(), "values")
	if err := os.CopyFS(dir, p.files); err != nil {
		tb.Fatal(err)
	}
	return dir
}

// readFolder keeps empty folders too, which git needs.
func readFolder(tb testing.TB, folder fs.FS) fstest.MapFS {
	tb.Helper()
	files := fstest.MapFS{}
	err := fs.WalkDir(folder, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		files[path] = &fstest.MapFile{Mode: entry.Type()}
		if !entry.IsDir() {
			files[path].Data, err = fs.ReadFile(folder, path)
		}
		return err
	})
	if err != nil {
		tb.Fatal(err)
	}
	return files
}
