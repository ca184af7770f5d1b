//go:build unix

package gitcmd_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
)

// Output that comes late looks the same as output that a starved process has not read yet.
func TestOutputIsWhole(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct{ daemon, command, want string }{
		"a daemon keeps standard error":  {"sleep 20 >/dev/null &", "ls-files", "first\n"},
		"standard output ends late":      {"(sleep 5; echo last) 2>/dev/null &", "ls-files", "first\nlast\n"},
		"a pre-push hook keeps the pipe": {"(sleep 50; echo last) &", "push", "first\n"},
	} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "git"), []byte("#!/bin/sh\necho first\n"+tc.daemon+"\n"), 0o700); err != nil {
			t.Fatal(err)
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			out, err := gitcmd.Find(dir, os.Environ(), dir).Output(t.Context(), tc.command)
			if err != nil || out != tc.want {
				t.Errorf("got %q, %v; want %q", out, err, tc.want)
			}
		})
	}
}
