// Package shared finds the files that tests read outside their own package: those of this repository, and the recorded data in
// the folder "shared" beside it. It finds them from go.mod, so a test still runs after its package has moved.
package shared

import (
	"os"
	"path/filepath"
	"testing"
)

// Path returns the absolute path of a file or folder of the recorded data, such as Path(t, "corpus", "charts").
// It skips the test if there is no recorded data at all. If only this path is missing, it fails the test.
func Path(t testing.TB, names ...string) string {
	t.Helper()
	if !Exists(t) {
		t.Skip("the recorded data is not here: ", folder(t))
	}
	path := filepath.Join(folder(t), filepath.Join(names...))
	if _, err := os.Stat(path); err != nil {
		t.Fatal(err)
	}
	return path
}

// Corpus returns the path of the recording of a real platform, or of a file or folder in it, as Path does.
func Corpus(t testing.TB, names ...string) string {
	t.Helper()
	return Path(t, "corpus", filepath.Join(names...))
}

// Releases returns the tags of the platform's current releases, the oldest first. Release has the recording of each.
func Releases() []string { return []string{"v6.6.0", "v7.0.0-rc.2"} }

// Release returns the path of the recording of one of Releases, or of a file or folder in it, as Path does. It has no charts.
func Release(t testing.TB, tag string, names ...string) string {
	t.Helper()
	return Path(t, "corpus-v7", tag, filepath.Join(names...))
}

// Recordings returns a function for each recording of a platform, which returns the recording's folder.
// "Platform" is this repository's own recording, and "Corpus" is that of a real platform.
func Recordings() map[string]func(testing.TB) string {
	return map[string]func(testing.TB) string{
		"Platform": ownPlatform,
		"Corpus":   func(t testing.TB) string { return Corpus(t) },
	}
}

// Largest returns the recording of a real platform if that is here, and else this repository's own, smaller one.
func Largest(t testing.TB) string {
	t.Helper()
	if Exists(t) {
		return Corpus(t)
	}
	return ownPlatform(t)
}

func ownPlatform(t testing.TB) string {
	t.Helper()
	return InRepo(t, "testdata/platform")
}

// Exists reports whether the recorded data is here.
func Exists(t testing.TB) bool {
	t.Helper()
	_, err := os.Stat(filepath.Join(folder(t), "corpus"))
	return err == nil
}

// InRepo returns the absolute path of a file or folder of this repository, such as InRepo(t, "docs/guide/ci.md").
func InRepo(t testing.TB, path string) string {
	t.Helper()
	dir, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return filepath.Join(dir, filepath.FromSlash(path))
		}
	}
	t.Fatal("the working directory is outside the module")
	return ""
}

func folder(t testing.TB) string {
	t.Helper()
	return InRepo(t, "../shared")
}
