package clone

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
)

const password = "otter/p@ss word"

type files = map[string]string

type fixture struct {
	*Clone
	t      *testing.T
	server *gitserver.Server
	access Access
}

func start(t *testing.T, o gitserver.Options) *fixture {
	t.Helper()
	t.Parallel()
	f := &fixture{Clone: New(filepath.Join(t.TempDir(), "clone"), time.Now), t: t, server: gitserver.Start(t, o)}
	f.server.Commit(t, "Start", files{"env/a.yaml": "a: 1\n", "apps/x/values.yaml": "x: 1\n"})
	var err error
	f.access, err = FromSecret(f.server.Secret())
	f.check(err)
	return f
}

func (f *fixture) check(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

// git runs real git in the clone.
func (f *fixture) git(args ...string) string {
	f.t.Helper()
	out, err := exec.CommandContext(f.t.Context(), "git", append([]string{"-C", f.dir}, args...)...).CombinedOutput()
	if err != nil {
		f.t.Fatalf("git %v: %v: %s", args, err, out)
	}
	return strings.TrimSpace(string(out))
}

// mustSync syncs, and has git confirm that the clone is the server's head and nothing else.
func (f *fixture) mustSync() {
	f.t.Helper()
	commit, err := f.Sync(f.t.Context(), f.access)
	f.check(err)
	if want := f.server.Head(f.t); commit != want || f.git("rev-parse", "HEAD") != want {
		f.t.Fatalf("synced to %s, want %s", commit, want)
	}
	if status := f.git("--no-optional-locks", "status", "--porcelain", "--ignored"); status != "" {
		f.t.Fatalf("git status:\n%s", status)
	}
}

func (f *fixture) commit(path, data string) string {
	f.t.Helper()
	repo, err := f.Open()
	f.check(err)
	id, err := repo.Save(f.t.Context(), []gitrepo.Change{{Path: path, Data: []byte(data)}}, "Update "+path)
	f.check(err)
	return id
}

// roundTrip syncs, commits and pushes.
func (f *fixture) roundTrip(path, data string) {
	f.t.Helper()
	f.mustSync()
	id := f.commit(path, data)
	pushed, err := f.Push(f.t.Context(), "", nil)
	f.check(err)
	if pushed.Commit != id || pushed.Already || f.server.Head(f.t) != id || f.server.File(f.t, path) != data {
		f.t.Fatalf("pushed %+v, want %s; the server has %s", pushed, id, f.server.Head(f.t))
	}
}

func (f *fixture) write(path, data string) {
	f.t.Helper()
	path = filepath.Join(f.dir, path)
	f.check(errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.RemoveAll(path), os.WriteFile(path, []byte(data), 0o600)))
}

func (f *fixture) wantRequests(want ...string) {
	f.t.Helper()
	if got := f.server.Requests(); !slices.Equal(got, want) {
		f.t.Errorf("requests: got %v, want %v", got, want)
	}
}

func TestRounds(t *testing.T) {
	f := start(t, gitserver.Options{User: "admin", Password: password, Branch: "release/1"})
	if tip, err := f.Tip(t.Context(), f.access); err != nil || tip != f.server.Head(t) {
		t.Fatalf("tip: %s, %v", tip, err)
	}
	f.wantRequests("refs")
	f.roundTrip("apps/x/values.yaml", "x: 2\n")
	f.wantRequests("refs", "fetch", "refs", "push")
	if got := f.server.Git(t, "log", "-1", "--format=%an %ae %cn"); got != "apl-controller pipeline@cluster.local apl-controller" {
		t.Errorf("committed as %s", got)
	}

	before, err := os.Stat(filepath.Join(f.dir, "env/a.yaml"))
	f.check(err)
	f.mustSync()
	pushed, err := f.Push(t.Context(), "", nil)
	f.check(err)
	f.wantRequests("refs")
	repo, err := f.Open()
	f.check(err)
	if upstream, err := repo.Upstream(); err != nil || !pushed.Already || upstream.String() != pushed.String() {
		t.Errorf("pushed %+v, upstream %v, %v", pushed, upstream, err)
	}

	f.server.Commit(t, "Other", files{"apps/x/values.yaml": gitserver.Delete, "apps/y/values.yaml": "y: 1\n"})
	f.mustSync()
	f.commit("apps/y/values.yaml", "y: 2\n")
	_, err = f.Push(t.Context(), f.commit("apps/z/values.yaml", "z: 1\n"), nil)
	f.check(err)
	if got := f.server.Files(t); len(got) != 3 || got["apps/y/values.yaml"] != "y: 2\n" || len(f.server.Log(t)) != 5 {
		t.Errorf("after a push of two commits: %v, %v", got, f.server.Log(t))
	}
	if after, err := os.Stat(filepath.Join(f.dir, "env/a.yaml")); err != nil || !after.ModTime().Equal(before.ModTime()) {
		t.Errorf("an unchanged file was written again: %v", err)
	}
	f.git("fsck", "--strict")
}
