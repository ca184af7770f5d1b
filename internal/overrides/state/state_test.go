package state_test

import (
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/state"
	"github.com/kubectl-apl/kubectl-apl/internal/platform"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
)

// TestStatesFromHistory runs steps in a repo. A step commits a file, as in "managed: a: [x]", or is a git command.
func TestStatesFromHistory(t *testing.T) {
	const follows = "choices: {version: 1, follow: {a: {add: [mine]}}}"
	files := map[string]string{"managed": layout.ManagedFile(web()), "custom": layout.CustomFile(web()), "choices": platform.OverridesFile(web())}
	for name, tc := range map[string]struct {
		steps []string
		want  string // the state of the key a, and a part of the reason
	}{
		"another key changes":        {[]string{"custom: a: [x, mine]", "managed: {a: [x], b: 1}"}, "ok"},
		"the list changes":           {[]string{"custom: a: [x, mine]", "managed: a: [x, z]"}, `stale adds "z"`},
		"and changes back":           {[]string{"custom: a: [x, mine]", "managed: a: [z]", "managed: a: [x]"}, "ok"},
		"the platform starts to set": {[]string{"managed: {}", "custom: a: [mine]", "managed: a: [z]"}, `stale adds "z"`},
		"it is written again":        {[]string{"custom: a: [x, mine]", "managed: a: [z]", "custom: a: [z, mine]"}, "ok"},
		"another key is written":     {[]string{"custom: a: [mine]", "managed: a: [z]", "custom: {a: [mine], b: 1}"}, "stale"},
		"a typo is repaired":         {[]string{"custom: a: [mine]", "managed: a: [z]", "custom: a: [mine", "custom: a: [mine]"}, "stale"},
		"the platform catches up":    {[]string{"custom: a: [mine]", "managed: a: [mine]"}, "redundant"},
		"a secret changes": {[]string{"managed: a: [{name: DB_PASSWORD, value: walnut-kettle-19}]", "custom: a: []",
			"managed: a: [{name: DB_PASSWORD, value: walnut-kettle-20}]"}, "stale a secret"},
		"it is written on a branch": {[]string{"git switch -qc mine", "custom: a: [mine]", "git switch -q main", "managed: a: [z]",
			"git merge -q --no-edit mine"}, "stale"},
		"it follows":            {[]string{follows, "custom: a: [x, mine]"}, "following"},
		"it is edited by hand":  {[]string{follows, "custom: a: [x, mine]", "custom: a: [x, other]"}, "following"},
		"reconcile has left it": {[]string{follows, "custom: a: [x, mine]", "managed: a: [z]"}, "conflict not made"},
		"the platform's change is undone by hand": {[]string{follows, "custom: a: [x, mine]", "managed: a: [z]", "custom: a: [z, mine]",
			"custom: a: [x, mine]"}, "following"},
		"its branch is squashed": {[]string{"git switch -qc mine", follows, "custom: a: [x, mine]", "git switch -q main", "managed: a: [z]",
			"git merge -q --squash mine", "git commit -qm Squash"}, "conflict not made"},
		"the override becomes null": {[]string{follows, "custom: a: null"}, "ok"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			repo := gittest.New(t)
			for _, step := range append([]string{"managed: a: [x]"}, tc.steps...) {
				if command, isGit := strings.CutPrefix(step, "git "); isGit {
					repo.Git(t, strings.Fields(command)...)
					continue
				}
				file, text, _ := strings.Cut(step, ": ")
				repo.Commit(t, map[string]string{files[file]: text + "\n"})
			}
			clone := must(gitrepo.Open(repo.Dir, time.Now, gitrepo.WithEnv(repo.Lookup)))(t)
			workTree := inventory.Repo{Read: func(file string) ([]byte, error) {
				text, _, err := clone.ReadFile(file)
				return text, err
			}}
			parsed, _ := workTree.App(web()) // It has no Application.
			a := must(state.Load(workTree, parsed, clone.FileLog()))(t)
			a.Chart = &state.Chart{Without: func() map[string]any { return nil }}
			got := a.Overrides(t.Context(), secret.New())[0]
			state, why, _ := strings.Cut(tc.want, " ")
			if string(got.State) != state || !strings.Contains(got.Why, why) || strings.Contains(got.Why, "walnut") {
				t.Errorf("got %s: %s; want %s", got.State, got.Why, tc.want)
			}
		})
	}
}
