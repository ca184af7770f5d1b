//go:build unix

package gitrepo

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

// The test binary is the other process too: with GITREPO_TEST_RUN set it does one thing in the repository that
// GITREPO_TEST_DIR names, and with GITREPO_TEST_STEP=N it is killed at its N-th step.
const (
	childRun  = "GITREPO_TEST_RUN"
	childDir  = "GITREPO_TEST_DIR"
	childStep = "GITREPO_TEST_STEP"
)

// killFiles are what a child writes; those of a pair are of different sizes, so that git sees each change.
func killFiles() []Change {
	list := changes(map[string]string{"a/old": "two", "a/b/c/new": "two", "d/new": "two", "same": "1", "top": "two", "again/x": "two"})
	return append(list, Change{Path: "bye/deep/x", Delete: true}, Change{Path: "bye/y", Delete: true}, Change{Path: "never", Delete: true})
}

// child is main of the other process. It ends with 0 when all was done, and 3 when there was nothing to do.
func child() int {
	at, _ := strconv.Atoi(os.Getenv(childStep)) // 0 when it is to live
	var steps atomic.Int64
	r, err := Open(os.Getenv(childDir), time.Now, WithLockWait(time.Minute), func(r *Repo) {
		r.step = func(string) error {
			if at > 0 && steps.Add(1) == int64(at) {
				_ = syscall.Kill(os.Getpid(), syscall.SIGKILL) // it cannot fail
				time.Sleep(time.Minute)
			}
			return nil
		}
		r.withoutGit = os.Getenv(childRun) == "go-git"
	})
	ctx := context.Background()
	if err == nil {
		switch os.Getenv(childRun) {
		case "write":
			err = r.Write(ctx, killFiles())
		default:
			_, err = r.Save(ctx, killFiles(), "m")
		}
	}
	switch {
	case errors.Is(err, ErrNothingToCommit):
		return 3
	case err != nil:
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	return 0
}

func startChild(t *testing.T, repo gittest.Repo, what string, step int) *exec.Cmd {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), os.Args[0])
	cmd.Env = append(repo.Environ(), childRun+"="+what, childDir+"="+repo.Dir, childStep+"="+strconv.Itoa(step))
	cmd.Stderr = os.Stderr
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	return cmd
}

// wasKilled waits for a child, and reports whether it was killed; else it must have done all.
func wasKilled(t *testing.T, cmd *exec.Cmd) bool {
	t.Helper()
	err := cmd.Wait()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.ProcessState.Sys().(syscall.WaitStatus).Signaled() {
		return true
	}
	if err != nil {
		t.Fatalf("the child failed: %v", err)
	}
	return false
}

func killSetup(t *testing.T, what string) gittest.Repo {
	t.Helper()
	repo := gittest.NewWith(t, map[string]string{"a/old": "1", "same": "1", "again/x": "1", "elsewhere": "1", "bye/deep/x": "1", "bye/y": "1"})
	repo.Write(t, "top", "two")
	repo.Write(t, "other", "o")
	repo.Git(t, "add", "other")
	repo.Write(t, "elsewhere", "edited")
	if what == "hooks" {
		hook("pre-commit", "exit 0")(t, repo)
	}
	return repo
}

// outcome is all that a run can change in a sound repository without locks.
func outcome(t *testing.T, repo gittest.Repo) []any {
	t.Helper()
	nothingLeft(t, repo, false)
	repo.Git(t, "fsck", "--strict", "--no-dangling")
	return []any{tree(t, repo.Dir), repo.Git(t, "log", "--format=%T"), repo.Git(t, "status", "--porcelain=2"), exists(repo.Dir + "/.git/kubectl-apl")}
}

// uninterrupted returns the outcome of a run that nothing disturbs.
func uninterrupted(t *testing.T, what string) []any {
	t.Helper()
	repo := killSetup(t, what)
	wasKilled(t, startChild(t, repo, what, 0))
	return outcome(t, repo)
}

// Wherever a run is killed, the same command completes it.
func TestKilledAtEveryStep(t *testing.T) {
	part.LeaveToGate(t)
	for _, what := range []string{"go-git", "write", "hooks"} {
		t.Run(what, func(t *testing.T) {
			t.Parallel()
			want, step := uninterrupted(t, what), 1
			for repo := killSetup(t, what); wasKilled(t, startChild(t, repo, what, step)); repo = killSetup(t, what) {
				wasKilled(t, startChild(t, repo, what, 0))
				diff(t, fmt.Sprint("killed at step ", step), want, outcome(t, repo))
				step++
			}
			if step < 10 {
				t.Errorf("only %d steps", step)
			}
		})
	}
}

// A run is killed while git commits, alone or together with git.
func TestKilledInHook(t *testing.T) {
	want := uninterrupted(t, "git")
	for _, name := range []string{"pre-commit", "post-commit"} {
		for _, also := range []string{"", "$PPID"} {
			repo := killSetup(t, "git")
			hook(name, `rm "$0"; kill -9 $(cat .git/`+lockFileName+`) `+also)(t, repo)
			if !wasKilled(t, startChild(t, repo, "git", 0)) {
				t.Fatal("it was not killed")
			}
			_ = startChild(t, repo, "git", 0).Wait() // there may be nothing left to do
			diff(t, "killed in "+name+" "+also, want, outcome(t, repo))
		}
	}
}

// A full disk or an interrupt at any step changes nothing, unless it comes too late to stop the commit.
func TestFailureAtEveryStep(t *testing.T) {
	part.LeaveToGate(t)
	bothWays(t, testFailureAtEveryStep)
}

func testFailureAtEveryStep(t *testing.T, way Option) {
	t.Parallel()
	for _, cause := range []error{syscall.ENOSPC, context.Canceled} {
		repo := killSetup(t, "git")
		before := outcome(t, repo)
		for step := 1; !t.Failed(); step++ {
			ctx, cancel := context.WithCancel(t.Context())
			r, at := openTest(t, repo, way), 0
			r.step = func(string) error {
				if at++; at == step && errors.Is(cause, context.Canceled) {
					cancel()
				} else if at == step {
					return cause
				}
				return nil
			}
			_, err := r.Save(ctx, killFiles(), "m")
			cancel()
			if err == nil && step > 10 {
				break
			}
			wantError(t, "the step fails", err, cause)
			diff(t, fmt.Sprint(cause, " at step ", step), before, outcome(t, repo))
		}
		diff(t, "the last run is complete", uninterrupted(t, "git"), outcome(t, repo))
	}
}

// Issue 3: twenty runs at once make one commit; the others find that there is nothing to do.
func TestTwentyRunsAtOnce(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel() // as above
	for _, what := range []string{"go-git", "hooks"} {
		t.Run(what, func(t *testing.T) {
			repo := killSetup(t, what)
			var all []*exec.Cmd
			for range 20 {
				all = append(all, startChild(t, repo, what, 0))
			}
			ends := map[int]int{}
			for _, cmd := range all {
				_ = cmd.Wait() // its code tells
				ends[cmd.ProcessState.ExitCode()]++
			}
			diff(t, "one commits, the others have nothing to do", map[int]int{0: 1, 3: 19}, ends)
			diff(t, "one commit", "2\n", repo.Git(t, "rev-list", "--count", "HEAD"))
			repo.Git(t, "fsck", "--strict", "--no-dangling")
			noLocks(t, repo)
		})
	}
}

// An edit to what a killed run left is uncommitted work.
func TestKilledThenEdited(t *testing.T) {
	repo := killSetup(t, "git")
	wasKilled(t, startChild(t, repo, "git", 3))
	diff(t, "the first file is written", "two", repo.Read(t, "a/b/c/new"))
	repo.Write(t, "a/b/c/new", "mine")
	_, err := openTest(t, repo).Save(t.Context(), killFiles(), "m")
	wantError(t, "the edit is in the way", err, ErrDirty)
	diff(t, "the edit stays", "mine", repo.Read(t, "a/b/c/new"))
}

// A lock of another git is never removed, whatever a run of ours has left.
func TestKilledThenGitLocks(t *testing.T) {
	repo := killSetup(t, "go-git")
	if !wasKilled(t, startChild(t, repo, "go-git", 12)) {
		t.Fatal("it was not killed")
	}
	if err := os.Remove(filepath.Join(repo.Dir, ".git/index.lock")); err != nil { // as git advises
		t.Fatal(err)
	}
	repo.Write(t, ".git/index.lock", "theirs")
	openTest(t, repo)
	diff(t, "the lock is theirs", "theirs", repo.Read(t, ".git/index.lock"))
}

func TestDamagedJournal(t *testing.T) {
	for name, text := range map[string]string{
		"NoJSON": "{", "Version": `{"version":2}`, "Outside": `{"version":1,"files":[{"path":"../x","new":""}]}`, "Git": `{"version":1,"folders":[".git"]}`,
	} {
		repo := gittest.New(t)
		repo.Write(t, ".git/kubectl-apl/journal", text)
		if _, err := tryOpen(repo, repo.Dir); err == nil || strings.Contains(err.Error(), "\n") {
			t.Errorf("%s: error %v", name, err)
		}
	}
}

// A read-only file or folder, and a link out of the repository: all as before.
func TestSaveReadOnly(t *testing.T) {
	for name, test := range map[string]struct {
		reason string
		setup  func(*testing.T, gittest.Repo)
		root   bool // holds for the superuser too
	}{
		"Folder": {reason: "a folder that may not be written to", setup: chmod("a", 0o555)},
		"Git":    {reason: "git's own folder", setup: chmod(".git", 0o555)},
		"Objs":   {reason: "objects", setup: chmod(".git/objects", 0o555)},
		"Link": {reason: "a link that leaves the repository", root: true, setup: func(t *testing.T, r gittest.Repo) {
			if err := os.Symlink(r.Env["HOME"], filepath.Join(r.Dir, "d")); err != nil {
				t.Fatal(err)
			}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			if !test.root && os.Getuid() == 0 {
				t.Skip("modes do not bind the superuser; run as another user")
			}
			repo := killSetup(t, "go-git")
			test.setup(t, repo)
			files, status := tree(t, repo.Dir), repo.Git(t, "status", "--porcelain")
			if _, err := openTest(t, repo).Save(context.Background(), killFiles(), "m"); err == nil {
				t.Errorf("%s: no error", test.reason)
			}
			diff(t, "as before", files, tree(t, repo.Dir))
			diff(t, "as before", status, repo.Git(t, "status", "--porcelain"))
		})
	}
	t.Run("File", func(t *testing.T) {
		repo := killSetup(t, "go-git")
		chmod("a/old", 0o444)(t, repo)
		save(t, openTest(t, repo), map[string]string{"a/old": "two"})
		info, err := os.Stat(filepath.Join(repo.Dir, "a/old"))
		if err != nil {
			t.Fatal(err)
		}
		diff(t, "a read-only file is replaced, as git does, and keeps its mode", os.FileMode(0o444), info.Mode())
	})
}

// A repository that several people use: the file that one of them has locked is another's to lock too.
func TestLockOfAnotherUser(t *testing.T) {
	if os.Getuid() == 0 {
		t.Skip("modes do not bind the superuser; run as another user")
	}
	repo := gittest.New(t)
	repo.Write(t, ".git/"+lockFileName, "1\n")
	chmod(".git/"+lockFileName, 0o444)(t, repo)
	one, two := openTest(t, repo), openTest(t, repo)
	release, err := one.Lock(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	_, err = two.Lock(context.Background())
	wantError(t, "it is locked", err, ErrLocked)
	if err := release(); err != nil {
		t.Fatal(err)
	}
	save(t, two, map[string]string{"a": "1"})
	chmod(".git/"+lockFileName, 0)(t, repo)
	_, err = two.Lock(context.Background())
	wantError(t, "one that may not be read", err, os.ErrPermission)
}

func chmod(path string, mode os.FileMode) func(*testing.T, gittest.Repo) {
	return func(t *testing.T, repo gittest.Repo) {
		t.Helper()
		full := filepath.Join(repo.Dir, path)
		if err := os.Chmod(full, mode); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = os.Chmod(full, 0o755) }) // so that the folder can be removed
	}
}

// The journal and the locks are those that the release left when it was killed in Save(killFiles()).
func TestKilledRelease(t *testing.T) { bothWays(t, testKilledRelease) }

func testKilledRelease(t *testing.T, way Option) {
	journal, err := os.ReadFile("../../../testdata/compat/journal.json")
	if err != nil {
		t.Fatal(err)
	}
	for _, killed := range []string{"writing", "committing", "committed"} {
		repo := killSetup(t, "git")
		want, index := outcome(t, repo), repo.Read(t, ".git/index")
		locks := map[string]string{"lock-index": "index"}
		switch killed {
		case "writing":
			repo.Write(t, "a/old", "two")
			repo.Write(t, "d/.kubectl-apl-ABCDEFGHIJKLMNOPQRSTUVWXY2.tmp", "t")
		case "committing":
			wasKilled(t, startChild(t, repo, "write", 0))
			locks["lock-head"], locks["lock-branch"] = "HEAD", "refs/heads/main"
		case "committed":
			wasKilled(t, startChild(t, repo, "git", 0))
			repo.Write(t, "a/old", "edited since")
			want = outcome(t, repo)
			repo.Write(t, ".git/index", index)
		}
		repo.Write(t, ".git/kubectl-apl/journal", string(journal))
		for own, file := range locks {
			repo.Write(t, ".git/kubectl-apl/"+own, "")
			run(t, repo.Dir+"/.git", "ln", "kubectl-apl/"+own, file+".lock")
		}
		openTest(t, repo, way)
		diff(t, "killed while "+killed, want, outcome(t, repo))
	}
}
