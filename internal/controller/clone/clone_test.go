package clone

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

const password = "otter/p@ss word"

type files = map[string]string

type fixture struct {
	*Clone
	t      testing.TB
	server *gitserver.Server
	access Access
}

func start(t *testing.T, o gitserver.Options) *fixture {
	t.Helper()
	t.Parallel()
	return startAlone(t, o)
}

// startAlone is like start, but no other test runs meanwhile.
func startAlone(t *testing.T, o gitserver.Options) *fixture {
	t.Helper()
	f := &fixture{Clone: New(filepath.Join(t.TempDir(), "clone"), time.Now), t: t, server: gitserver.Start(t, o)}
	f.server.Commit(t, "Start", files{"env/a.yaml": "a: 1\n", "apps/x/values.yaml": "x: 1\n"})
	var err error
	f.access, err = FromSecret(f.server.Secret(), "")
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

func (f *fixture) wantError(err error, text string) {
	f.t.Helper()
	if err == nil || !strings.Contains(err.Error(), text) || strings.Contains(err.Error(), "otter") {
		f.t.Errorf("got %v, want an error with %q and no password", err, text)
	}
}

func TestSyncDropsLocalWork(t *testing.T) {
	f := start(t, gitserver.Options{})
	f.mustSync()
	f.commit("apps/new/values.yaml", "not: pushed\n")
	f.write("env/a.yaml", "a: 2\n")
	f.write("apps/x", "a file for a folder")
	f.write("untracked/file", "")
	f.server.Requests()
	f.mustSync()
	f.wantRequests("refs")
	if _, err := os.Stat(filepath.Join(f.dir, "apps/new")); err == nil {
		t.Error("an empty folder is left")
	}
}

func TestSyncRepairsDamage(t *testing.T) {
	f := start(t, gitserver.Options{})
	f.mustSync()
	for _, path := range []string{".", ".git", ".git/objects", ".git/objects/pack/*.pack", ".git/objects/pack/*.idx",
		".git/HEAD", ".git/index", ".git/config", ".git/refs/heads/main"} {
		for _, garble := range []bool{false, true} {
			matches, _ := filepath.Glob(filepath.Join(f.dir, path))
			if f.check(os.RemoveAll(matches[0])); garble && path != "." {
				f.check(os.WriteFile(matches[0], []byte("garbage"), 0o600))
			}
			f.mustSync()
		}
	}
	f.write(".git/index.lock", "left by a killed process")
	f.Clone = New(f.dir, time.Now)
	f.roundTrip("count", "restarted")
}

func TestSyncKeepsOtherFiles(t *testing.T) {
	f := start(t, gitserver.Options{})
	f.write("notes.txt", "mine")
	_, err := f.Sync(t.Context(), f.access)
	f.wantError(err, "pass another --work-dir")
	_, err = os.Stat(filepath.Join(f.dir, "notes.txt"))
	f.check(err)
}

func TestSyncFollowsTheRemote(t *testing.T) {
	f := start(t, gitserver.Options{})
	first := f.server.Head(t)
	f.roundTrip("a", "1")

	f.server.Git(t, "update-ref", "refs/heads/main", first)
	f.commit("a", "2")
	_, err := f.Push(t.Context(), "", nil)
	f.wantError(err, "has new commits") // the push would bring back the commit that someone has removed
	f.roundTrip("b", "after a reset")

	f.server.Git(t, "update-ref", "-d", "refs/heads/main")
	_, err = f.Sync(t.Context(), f.access)
	f.wantError(err, "branch main does not exist")
	f.server.Commit(t, "Start again", files{"env": "now a file"})
	f.server.Git(t, "prune")
	f.roundTrip("c", "after a new history")

	f.server.Branch, f.access.Branch = "next", "next"
	_, err = f.Tip(t.Context(), f.access)
	f.wantError(err, "branch next does not exist")
	f.server.Commit(t, "Start next", files{"next": ""})
	f.roundTrip("d", "on another branch")

	f.server = gitserver.Start(t, gitserver.Options{Branch: "next"})
	f.server.Commit(t, "Start elsewhere", files{"elsewhere": ""})
	f.access.URL = f.server.URL
	f.roundTrip("e", "on another server")
}

func TestPushFails(t *testing.T) {
	f := start(t, gitserver.Options{})
	other := func() { f.server.Commit(t, "Other", files{"other": f.server.Head(t)}) }
	fails := func(text string, fault, undo func()) {
		t.Helper()
		f.mustSync()
		commit := f.commit("mine", text)
		fault()
		_, err := f.Push(t.Context(), commit, nil)
		if f.wantError(err, text); !errors.Is(err, gitrepo.ErrNotPushed) {
			t.Errorf("%v is not ErrNotPushed", err)
		}
		undo()
	}
	fails("has new commits", other, func() {})
	fails("refs/heads/main", func() { f.server.BeforePush(other) }, func() { f.server.BeforePush(nil) })
	fails("connection refused", f.server.Down, func() { f.server.Up(t) })
	if log := f.server.Log(t); len(log) != 3 || log[0].Subject != "Other" {
		t.Errorf("log: %v", log)
	}
	hangUp := func() { panic(http.ErrAbortHandler) }
	fails("not pushed", func() { f.server.BeforePush(hangUp) }, func() { f.server.BeforePush(nil) })
	for name, afterPush := range map[string]func(){"the head": hangUp, "below the head": func() { other(); hangUp() }} {
		f.mustSync()
		f.server.AfterPush(afterPush)
		if _, err := f.Push(t.Context(), f.commit("mine", name), nil); err != nil {
			t.Errorf("the answer is lost, and the commit is %s: %v", name, err)
		}
	}
	lockOut := func() { f.server.SetPassword("another"); hangUp() }
	fails("the remote may have commit", func() { f.server.AfterPush(lockOut) }, func() { f.server.AfterPush(nil) })
	f.server.SetPassword("")
	f.roundTrip("mine", "at last")
}

func TestOrdinaryRepo(t *testing.T) {
	f := start(t, gitserver.Options{})
	f.server.Commit(t, "Add what other tools leave", files{
		".gitattributes": "* text=auto\n*.yaml eol=crlf ident\n*.enc filter=git-crypt\nsecrets.*.yaml diff=sopsdiffer\n",
		".gitignore":     "*.dec\n", "crlf.yaml": "a: 1\r\n", "link.yaml": gitserver.Symlink + "env/a.yaml",
		"dangling": gitserver.Symlink + "nowhere", "ünï cödé.md": "",
	})
	f.roundTrip("crlf.yaml", "a: 2\r\n")
	f.roundTrip("apps/x/values.yaml", "x: $Id$\n")
	if data, _, err := f.FileAt(t.Context(), f.server.Head(t), "link.yaml"); err != nil || string(data) != "a: 1\n" {
		t.Errorf("through the link: %q, %v", data, err)
	}

	f.git("update-index", "--chmod=+x", "crlf.yaml")
	f.git("update-index", "--add", "--cacheinfo", "160000,"+f.server.Head(t)+",module")
	f.git("-c", "user.name=Ann", "-c", "user.email=ann@example.com", "commit", "--message=Add a submodule and a mode")
	f.git("push", "origin", "main")
	f.roundTrip("crlf.yaml", "a: 3\n")
	if got := f.server.Git(t, "ls-tree", "--format=%(objectmode)", "main", "crlf.yaml", "link.yaml", "module"); got != "100755\n120000\n160000" {
		t.Errorf("modes: %q", got)
	}

	repo, err := f.Open()
	f.check(err)
	for path, want := range map[string]error{"a.enc": gitrepo.ErrFilterMissing, "a.dec": gitrepo.ErrIgnored, "link.yaml": gitrepo.ErrUnsafePath} {
		if _, err := repo.Save(t.Context(), []gitrepo.Change{{Path: path}}, "Write"); !errors.Is(err, want) {
			t.Errorf("%s: got %v, want %v", path, err, want)
		}
	}
}

func TestObjectsAreBounded(t *testing.T) {
	f := start(t, gitserver.Options{})
	f.roundTrip("mine", "pushed")
	f.server.Commit(t, "Other", files{"other": ""})
	f.mustSync()
	f.updates += maxUpdates - 4 // the clone, the push and the fetch are three
	f.commit("mine", "dropped")
	f.mustSync()
	if got := f.git("count-objects", "-v"); !strings.HasPrefix(got, "count: 0\n") || !strings.Contains(got, "\npacks: 1\n") {
		t.Errorf("after %d updates:\n%s", maxUpdates, got)
	}
	f.roundTrip("mine", "pushed again")
}

func TestRefusalIsQuoted(t *testing.T) {
	const hook = `#!/bin/sh
printf '\033[31mpolicy:\033[0m name a ticket\a\n\n  such as OPS-12\n' >&2
echo 'you are ` + password + `'
seq 3000
echo 'ask the platform team'
exit 1
`
	eachProtocol(t, func(f *fixture, _ *gitserver.Link) {
		f.check(os.WriteFile(filepath.Join(f.server.Dir, "hooks", "pre-receive"), []byte(hook), 0o755))
		if strings.HasPrefix(f.access.URL, "ssh:") {
			f.remote.secrets = []string{password} // an SSH server never gets the password that this hook prints
		}
		f.commit("a", "1")
		err := f.tryPush(f.t.Context())
		f.wantError(err, "pre-receive hook declined; remote: policy: name a ticket such as OPS-12 you are *** 1 2 3 ")
		f.wantError(err, " 3000 ask the platform team")
		if text := err.Error(); len(text) > 900 || strings.ContainsFunc(text, unicode.IsControl) {
			f.t.Errorf("not one short line: %q", text)
		}
	})
}

func TestForbiddenIsQuoted(t *testing.T) {
	f := start(t, gitserver.Options{User: "admin", Password: password})
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.Contains(r.URL.RequestURI(), "git-receive-pack") {
			http.Error(w, "This repository is archived.\nLogin: "+password, http.StatusForbidden)
			return
		}
		f.server.ServeHTTP(w, r)
	}))
	defer front.Close()
	f.access.URL = front.URL + "/values.git"
	f.mustSync()
	f.commit("a", "1")
	f.wantError(f.tryPush(t.Context()), "This repository is archived. Login: ***")
}
