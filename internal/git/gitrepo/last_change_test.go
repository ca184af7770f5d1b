package gitrepo

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
)

func TestLastChangeAgreesWithGit(t *testing.T) {
	r := gittest.NewWith(t, map[string]string{"env/first": "1\n", "env/edited": "1\n", "gone/file": "1\n"})
	r.Commit(t, map[string]string{"env/edited": "2\n"})
	r.Git(t, "rm", "-q", "gone/file")
	r.Git(t, "commit", "-q", "-m", "Remove")
	r.Commit(t, map[string]string{"other": "1\n"})
	for _, files := range [][]string{{"env/first"}, {"env/edited"}, {"gone/file"}, {"env/first", "env/edited"}, {"never"}, {"other/below"}} {
		want := strings.TrimSpace(r.Git(t, append([]string{"log", "-1", "--format=%H", "--"}, files...)...))
		if got, err := openTest(t, r).LastChange(t.Context(), files...); err != nil || got != want {
			t.Errorf("%v: got %q, %v; want %q", files, got, err, want)
		}
	}

	// Unlike git log, it goes by content alone.
	edited := strings.TrimSpace(r.Git(t, "log", "-1", "--format=%H", "--", "env/edited"))
	r.Git(t, "update-index", "--chmod=+x", "env/edited")
	r.Git(t, "commit", "-q", "-m", "Change a mode")
	if got, err := openTest(t, r).LastChange(t.Context(), "env/edited"); err != nil || got != edited {
		t.Errorf("after a new mode: got %q, %v; want %q", got, err, edited)
	}

	// Without its parent, the newest commit is the end of the history.
	repo := openTest(t, r)
	ids := strings.Fields(r.Git(t, "rev-parse", "HEAD", "HEAD^"))
	if err := os.Remove(filepath.Join(repo.gitDir, "objects", ids[1][:2], ids[1][2:])); err != nil {
		t.Fatal(err)
	}
	if got, err := repo.LastChange(t.Context(), "never"); err != nil || got != ids[0] {
		t.Errorf("got %q, %v; want %q", got, err, ids[0])
	}
}
