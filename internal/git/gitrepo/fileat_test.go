package gitrepo

import (
	"errors"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
)

// TestFileAt reads a file of a commit that HEAD has left behind, by this package and by git.
func TestFileAt(t *testing.T) {
	for name, options := range map[string][]string{"Library": nil, "Foreign": {"--object-format=sha256"}} {
		t.Run(name, func(t *testing.T) {
			r := gittest.New(t, options...)
			r.Commit(t, map[string]string{"env/a": "1\n"})
			first := strings.TrimSpace(r.Git(t, "rev-parse", "HEAD"))
			r.Commit(t, map[string]string{"env/a": "2\n", "env/b": "2\n"})
			repo := openTest(t, r)
			data, found, err := repo.FileAt(t.Context(), first, "env/a")
			if err != nil || !found || string(data) != "1\n" {
				t.Errorf("got %q, %t, %v", data, found, err)
			}
			if data, _, err := repo.HeadFile("env/a"); err != nil || string(data) != "2\n" {
				t.Errorf("HEAD has another: %q, %v", data, err)
			}
			if _, found, err := repo.FileAt(t.Context(), first, "env/b"); err != nil || found {
				t.Errorf("the commit had no such file: %t, %v", found, err)
			}
			missing := strings.Repeat("ab", len(first)/2)
			for _, commit := range []string{missing, "HEAD", "main", "--help", ""} {
				if _, _, err := repo.FileAt(t.Context(), commit, "env/a"); !errors.Is(err, ErrNoCommit) {
					t.Errorf("%q is no commit that is here: %v", commit, err)
				}
			}
			if _, _, err := repo.FileAt(t.Context(), first, "../a"); !errors.Is(err, ErrUnsafePath) {
				t.Errorf("got %v", err)
			}
		})
	}
}
