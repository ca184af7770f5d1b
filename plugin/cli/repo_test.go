package cli

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// TestWriteOvertaken holds that a run which another overtook does not claim to have left files in the work tree.
func TestWriteOvertaken(t *testing.T) {
	overtaken := Outcome{Text: "Nothing to do: another run has just committed the same changes."}
	for _, tc := range []struct {
		noCommit bool
		err      error
		want     Outcome
	}{
		{false, nil, overtaken},
		{false, gitrepo.ErrNothingToCommit, overtaken},
		{true, nil, Outcome{Text: "Wrote 2 files to the work tree; nothing was committed.", Next: finding.Git("", "status")}},
	} {
		c := NewCommand(Streams{}, Env{}, nil)
		c.Repo.NoCommit = tc.noCommit
		if got := c.FilesOutcome(2, "", tc.err); got != tc.want {
			t.Errorf("%+v: got %+v", tc, got)
		}
	}
}
