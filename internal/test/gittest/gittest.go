// Package gittest runs the git binary in tests, to create repositories and to compare results with real git.
package gittest

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// T is the common subset of *testing.T and *rapid.T.
type T interface {
	Helper()
	Fatalf(format string, args ...any)
}

// Dirs is a T that can create temporary folders, such as *testing.T.
type Dirs interface {
	T
	TempDir() string
}

// Repo is a test repository, isolated from the machine's git config.
type Repo struct {
	Dir string
	Env map[string]string
}

// New returns an empty repository whose branch is main.
func New(t Dirs, initOptions ...string) Repo {
	t.Helper()
	r := inNewHome(t)
	Prepare(t, fmt.Sprintf("git init %q", initOptions), r.Dir, func() { r.create(t, initOptions) })
	return r
}

// NewWith returns a repository whose branch main has one commit, with the given files.
func NewWith(t Dirs, files map[string]string) Repo {
	t.Helper()
	return NewPrepared(t, fmt.Sprintf("git commit %q", files), func(r Repo) { r.Commit(t, files) })
}

// NewPrepared returns a new repository as fill has left it. Only the first call with a key runs fill; see Prepare.
// Whatever fill puts beside the repository in its HOME, such as a remote, is copied too.
func NewPrepared(t Dirs, key string, fill func(Repo)) Repo {
	t.Helper()
	r := inNewHome(t)
	Prepare(t, key, r.Env["HOME"], func() {
		r.create(t, nil)
		fill(r)
	})
	return r
}

// inNewHome returns a Repo whose folder does not exist yet. It lies below HOME, so git's user files are not in the work tree.
func inNewHome(t Dirs) Repo {
	home := t.TempDir()
	return Repo{Dir: filepath.Join(home, "repo"), Env: map[string]string{
		"HOME":                home,
		"PATH":                os.Getenv("PATH"),
		"GIT_CONFIG_NOSYSTEM": "1",
		"GIT_ATTR_NOSYSTEM":   "1",
		"GIT_AUTHOR_NAME":     "Ann Author",
		"GIT_AUTHOR_EMAIL":    "ann@example.com",
		"GIT_COMMITTER_NAME":  "Cid Committer",
		"GIT_COMMITTER_EMAIL": "cid@example.com",
	}}
}

// create runs git init. It removes the samples of hooks, which would be most of the files of each copy.
func (r Repo) create(t T, initOptions []string) {
	t.Helper()
	if err := os.Mkdir(r.Dir, 0o755); err != nil {
		t.Fatalf("make repo: %v", err)
	}
	r.Git(t, append([]string{"init", "-q", "-b", "main"}, initOptions...)...)
	samples, _ := filepath.Glob(filepath.Join(r.Dir, ".git", "hooks", "*.sample")) // After an error, the samples stay.
	for _, sample := range samples {
		if err := os.Remove(sample); err != nil {
			t.Fatalf("make repo: %v", err)
		}
	}
}

// Lookup is the repo's environment in the form of os.LookupEnv.
func (r Repo) Lookup(name string) (string, bool) {
	value, ok := r.Env[name]
	return value, ok
}

// Environ is the repo's environment in the form of os.Environ.
func (r Repo) Environ() []string {
	list := make([]string, 0, len(r.Env))
	for name, value := range r.Env {
		list = append(list, name+"="+value)
	}
	return list
}

// Git runs git and returns its stdout. It fails the test on an error.
func (r Repo) Git(t T, args ...string) string {
	t.Helper()
	out, err := r.Try(nil, args...)
	if err != nil {
		t.Fatalf("git %s: %v", strings.Join(args, " "), err)
	}
	return out
}

// Try runs git with input as stdin and returns its stdout.
func (r Repo) Try(input []byte, args ...string) (string, error) {
	cmd := exec.CommandContext(context.Background(), "git", args...)
	cmd.Dir = r.Dir
	cmd.Env = r.Environ()
	cmd.Stdin = bytes.NewReader(input)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return string(out), fmt.Errorf("%w: %s", err, &stderr)
	}
	return string(out), nil
}

// Write writes a file in the work tree, creating its parent folders.
func (r Repo) Write(t T, path, data string) {
	t.Helper()
	full := filepath.Join(r.Dir, filepath.FromSlash(path))
	if err := os.MkdirAll(filepath.Dir(full), 0o755); err != nil {
		t.Fatalf("write %s: %v", path, err)
	}
	if err := os.WriteFile(full, []byte(data), 0o644); err != nil {
		t.Fatalf("write %s: %v", path, err)
	}
}

// Read returns a file of the work tree, or "<none>" if it does not exist.
func (r Repo) Read(t T, path string) string {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(r.Dir, filepath.FromSlash(path)))
	if os.IsNotExist(err) {
		return "<none>"
	}
	if err != nil {
		t.Fatalf("read %s: %v", path, err)
	}
	return string(data)
}

// Commit writes files and commits everything.
func (r Repo) Commit(t T, files map[string]string) {
	t.Helper()
	for path, data := range files {
		r.Write(t, path, data)
	}
	r.Git(t, "add", "-A", "--force")
	r.Git(t, "-c", "maintenance.auto=false", "commit", "-q", "--allow-empty", "-m", "commit")
}
