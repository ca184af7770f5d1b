//go:build unix

package gitcmd_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
)

// A pipe that stays open after git has ended looks the same as one that a starved process has not read yet.
func TestOutputIsWholeOrAnError(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		daemon, command string
		isWhole         bool
	}{
		"a daemon keeps standard error":  {"sleep 20 >/dev/null &", "ls-files", true},
		"standard output has not ended":  {"sleep 20 2>/dev/null &", "ls-files", false},
		"a pre-push hook keeps the pipe": {"sleep 20 &", "push", true},
	} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "git"), []byte("#!/bin/sh\necho first\n"+tc.daemon+"\n"), 0o700); err != nil {
			t.Fatal(err)
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			out, err := gitcmd.Find(dir, os.Environ(), dir).Output(t.Context(), tc.command)
			if (err == nil) != tc.isWhole || (out == "first\n") != tc.isWhole {
				t.Errorf("got %q, %v; want the output only if it is known to be whole", out, err)
			}
		})
	}
}
