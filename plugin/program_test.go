package plugin_test

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/plugin"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// runInProcess is like plugin.Main, but keeps the command from tuning the garbage collector. A command's memory limit is
// meant for one run. With the heap of many tests, it would make the collector run all the time.
// It is for a test that needs the command's context or streams. Other tests call runMain.
func runInProcess(ctx context.Context, args []string, streams cli.Streams, env cli.Env) int {
	const limitForAllTests = 2 << 30
	debug.SetMemoryLimit(limitForAllTests)
	lookup := env.Lookup
	env.Lookup = func(name string) (string, bool) {
		if name == "GOGC" || name == "GOMEMLIMIT" {
			return os.Getenv(name), true
		}
		return lookup(name)
	}
	return plugin.Main(ctx, args, streams, env)
}

// gitRepo makes a platform's values repo a git repository with one commit.
func gitRepo(t *testing.T, platform, repo string) {
	t.Helper()
	if err := os.CopyFS(repo, os.DirFS(filepath.Join(platform, "values-repo"))); err != nil {
		t.Fatal(err)
	}
	run(t, "git", "init", "-q", "-b", "main", "--template=", repo)
	run(t, "git", "-C", repo, "add", "-A")
	run(t, "git", "-C", repo, "commit", "-q", "-m", "before")
}

// run runs a program whose exit code is 0, or, for migrate, 1, with no other git configuration than an author.
func run(t *testing.T, name string, args ...string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), name, args...)
	cmd.Env = append(os.Environ(), "GIT_CONFIG_GLOBAL="+os.DevNull, "GIT_CONFIG_NOSYSTEM=1", "HOME="+t.TempDir(), "XDG_STATE_HOME=",
		"GIT_AUTHOR_NAME=Ada", "GIT_AUTHOR_EMAIL=ada@example.test", "GIT_COMMITTER_NAME=Ada", "GIT_COMMITTER_EMAIL=ada@example.test")
	if out, err := cmd.CombinedOutput(); err != nil && (name == "git" || cmd.ProcessState.ExitCode() != 1) {
		t.Fatalf("%s %s: %v\n%s", name, strings.Join(args, " "), err, out)
	}
}

// program is a link to this test binary by the name under which it is kubectl-apl.
func program(t *testing.T) string {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "kubectl-apl")
	if err := os.Symlink(self, path); err != nil {
		t.Fatal(err)
	}
	return path
}
