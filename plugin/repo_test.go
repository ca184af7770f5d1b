package plugin

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
)

// TestWriteOvertaken holds that a run which another overtook does not claim to have left files in the work tree.
func TestWriteOvertaken(t *testing.T) {
	overtaken := outcome{text: "Nothing to do: another run has just committed the same changes."}
	for _, tc := range []struct {
		noCommit bool
		err      error
		want     outcome
	}{
		{false, nil, overtaken},
		{false, gitrepo.ErrNothingToCommit, overtaken},
		{true, nil, outcome{text: "Wrote 2 files to the work tree; nothing was committed.", next: "git status"}},
	} {
		c := newCommand(Streams{}, Env{}, nil)
		c.repo.noCommit = tc.noCommit
		if got := c.filesOutcome(2, "", tc.err); got != tc.want {
			t.Errorf("%+v: got %+v", tc, got)
		}
	}
}
