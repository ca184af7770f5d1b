package plugin_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/internal/test/shared"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// TestCorpusWithoutInputs moves the recorded platform from its Applications alone. helmfile's output spells every app's
// values differently, but means something else only for the seven whose live values were edited.
func TestCorpusWithoutInputs(t *testing.T) {
	part.LeaveToGate(t)
	dir, repo := shared.Corpus(t), filepath.Join(t.TempDir(), "values")
	if err := os.CopyFS(repo, os.DirFS(filepath.Join(dir, "values-repo"))); err != nil {
		t.Fatal(err)
	}
	commitAll(t, repo)
	live := filepath.Join(dir, "live")
	for _, step := range []struct {
		args []string
		code int
		want string
	}{
		{[]string{"migrate", "-f", live, "--keep-going", "--backup=none"}, plugin.ExitFinding,
			"42 of 44 apps committed, 2 blocked. Nothing that runs changes (42 of 42 proven equal"},
		{[]string{"reconcile", "-f", live, "--check"}, plugin.ExitDone, "Nothing to do."},
		{[]string{"reconcile", "--releases", filepath.Join(dir, "releases.json"), "--managed", filepath.Join(dir, "managed"), "--dry-run"},
			plugin.ExitDone, "35 same, 7 to update"},
	} {
		code, out, errOut := runMain(t, append(step.args, "--repo", repo)...)
		if code != step.code || !strings.Contains(out, step.want) {
			t.Fatalf("%v: exit code %d, want %d and %q:\n%s%s", step.args, code, step.code, step.want, out, errOut)
		}
	}
}
