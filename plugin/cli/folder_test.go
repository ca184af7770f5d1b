package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
)

// TestFolder holds that a folder gets all files or none, and nothing outside of it is touched.
func TestFolder(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "new")
	f := Folder{Flag: "--dir", Dir: dir}
	if _, found, err := f.ReadFile("a/b.yaml"); found || err != nil {
		t.Fatal(found, err)
	}
	if err := f.Write([]gitrepo.Change{{Path: "a/b.yaml", Data: []byte("1")}, {Path: strings.Repeat("c", 250) + ".yaml", Data: []byte("1")}}); err != nil {
		t.Fatal(err)
	}
	if err := os.Mkdir(filepath.Join(dir, "taken.yaml"), 0o755); err != nil {
		t.Fatal(err)
	}
	outside := filepath.Join(t.TempDir(), "outside")
	if err := os.WriteFile(outside, []byte("1"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink(filepath.Dir(outside), filepath.Join(dir, "link")); err != nil {
		t.Fatal(err)
	}
	want := files(t, dir)
	for name, last := range map[string]string{"a folder stands there": "taken.yaml", "a link leads out": "link/outside"} {
		err := f.Write([]gitrepo.Change{{Path: "a/b.yaml", Data: []byte("2")}, {Path: "new.yaml", Data: []byte("2")}, {Path: last, Data: []byte("2")}})
		if err == nil {
			t.Errorf("%s: no error", name)
		}
		if diff := cmp.Diff(want, files(t, dir)); diff != "" {
			t.Errorf("%s (-before +after)\n%s", name, diff)
		}
	}
	if data, err := os.ReadFile(outside); err != nil || string(data) != "1" {
		t.Errorf("%s, %v", data, err)
	}
}

// files returns what the files of a folder hold, by their paths.
func files(t *testing.T, dir string) map[string]string {
	t.Helper()
	out := map[string]string{}
	err := filepath.WalkDir(dir, func(path string, entry os.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		data, err := os.ReadFile(path)
		out[path] = string(data)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return out
}
