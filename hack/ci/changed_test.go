//go:build unix

package ci

import (
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
)

// The gate may leave a step out only if it has seen the step's inputs as they are. Here, the inputs are the folder chart.
func TestChangedInputs(t *testing.T) {
	const (
		push       = "git update-ref refs/remotes/origin/main HEAD;"
		pass       = "git update-ref refs/gate/passed HEAD;"
		editInput  = "echo 2 >>chart/values.yaml;"
		editOther  = "echo 2 >>README.md;"
		commitEdit = "git commit -qam Edit;"
	)
	script := fixture.Must(filepath.Abs("../changed.sh"))
	for name, tc := range map[string]struct {
		commands string
		want     bool
	}{
		"no remote, and no earlier run":         {"", true},
		"no repository":                         {"rm -r .git", true},
		"all is pushed":                         {push, false},
		"the gate has passed":                   {pass, false},
		"a new commit of another file":          {push + editOther + commitEdit, false},
		"an edit of another file":               {push + editOther, false},
		"an edit of an input":                   {pass + editInput, true},
		"an untracked input":                    {pass + "git config status.showUntrackedFiles no; touch chart/new.yaml", true},
		"a deleted input":                       {pass + "git rm -qr chart;" + commitEdit, true},
		"a new commit that is not the last":     {push + editInput + commitEdit + editOther + commitEdit, true},
		"a commit on which the gate has passed": {push + editInput + commitEdit + pass + editOther + commitEdit, false},
	} {
		t.Run(name, func(t *testing.T) {
			repo := gittest.NewWith(t, map[string]string{"chart/values.yaml": "1\n", "README.md": "1\n"})
			run := func(args ...string) error {
				cmd := exec.CommandContext(t.Context(), "sh", args...)
				cmd.Dir = repo.Dir
				cmd.Env = repo.Environ()
				return cmd.Run()
			}
			fixture.Check(t, run("-ec", tc.commands))
			fixture.Same(t, "whether the inputs have changed", run(script, "chart") == nil, tc.want)
		})
	}
}
