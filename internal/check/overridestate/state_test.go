package overridestate_test

import (
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// runSteps changes a repo. A step commits a file, as in "managed: a: [x]", or is a git command. The step "reconcile: a: [x]"
// commits the managed file together with what follows it.
func runSteps(t *testing.T, repo gittest.Repo, steps []string) {
	t.Helper()
	files := map[string]string{"managed": layout.ManagedFile(web()), "custom": layout.CustomFile(web()), "choices": settings.OverridesFile(web())}
	for _, step := range steps {
		if command, isGit := strings.CutPrefix(step, "git "); isGit {
			repo.Git(t, strings.Fields(command)...)
			continue
		}
		file, text, _ := strings.Cut(step, ": ")
		if file != "reconcile" {
			repo.Commit(t, map[string]string{files[file]: text + "\n"})
			continue
		}
		a := loadApp(repo)
		updates, choices := a.Follow(t.Context(), fixture.Must(values.Parse("managed", []byte(text))).Values)
		custom := fixture.Must(overridestate.Rewrite("custom", []byte(a.Custom.Text()), updates...))
		repo.Commit(t, map[string]string{files["managed"]: text + "\n", files["custom"]: string(custom), files["choices"]: string(fixture.Must(choices.Text()))})
	}
}

func loadApp(repo gittest.Repo) overridestate.App {
	clone := fixture.Must(gitrepo.Open(repo.Dir, time.Now, gitrepo.WithEnv(repo.Lookup)))
	workTree := inventory.Repo{Read: func(file string) ([]byte, error) {
		text, _, err := clone.ReadFile(file)
		return text, err
	}}
	parsed, _ := workTree.App(web()) // It has no Application.
	a := fixture.Must(overridestate.Load(workTree, parsed, clone.FileLog()))
	a.Chart = &overridestate.Chart{Without: func() map[string]any { return nil }}
	return a
}

func TestStatesFromHistory(t *testing.T) {
	const follows = "choices: {version: 1, follow: {a: {add: [mine]}}}"
	for name, tc := range map[string]struct {
		steps []string
		want  string // the state of the key a, and a part of the reason
	}{
		"another key changes":        {[]string{"custom: a: [x, mine]", "managed: {a: [x], b: 1}"}, "ok"},
		"the list changes":           {[]string{"custom: a: [x, mine]", "managed: a: [x, z]"}, `stale adds the value "z"`},
		"and changes back":           {[]string{"custom: a: [x, mine]", "managed: a: [z]", "managed: a: [x]"}, "ok"},
		"the platform starts to set": {[]string{"managed: {}", "custom: a: [mine]", "managed: a: [z]"}, `stale adds the value "z"`},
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
		"reconcile has left it": {[]string{follows, "custom: a: [x, mine]", "managed: a: [z]"}, "conflict does not contain that change yet"},
		"the platform's change is undone by hand": {[]string{follows, "custom: a: [x, mine]", "managed: a: [z]", "custom: a: [z, mine]",
			"custom: a: [x, mine]"}, "conflict reverts"},
		"an item of the platform is removed by hand": {[]string{follows, "custom: a: [x, mine]", "managed: a: [x, z]", "custom: a: [x, z, mine]",
			"custom: a: [x, mine]"}, "following"},
		"another item is edited":      {[]string{"custom: a: [x, mine]", "managed: a: [x, z]", "custom: a: [x, other]"}, `stale adds the value "z"`},
		"beside a field of both":      {[]string{"managed: a: [{name: x, v: 1}]", "custom: a: [{name: x, v: 5}]", "managed: a: [{name: x, v: 2}]", "custom: a: [{name: x, v: 5}, b]"}, "stale"},
		"that field is edited":        {[]string{"managed: a: [{name: x, v: 1}]", "custom: a: [{name: x, v: 5}]", "managed: a: [{name: x, v: 2}]", "custom: a: [{name: x, v: 6}]"}, "ok"},
		"the platform drops the list": {[]string{follows, "custom: a: [x, mine]", "managed: {}"}, "conflict no longer sets"},
		"a squash lacks a new item": {[]string{"git switch -qc mine", follows, "custom: a: [x, mine]", "git switch -q main", "managed: a: [x, z]",
			"git merge -q --squash mine", "git commit -qm Squash"}, "conflict reverts"},
		"a rebased commit lacks it": {[]string{"git switch -qc mine", follows, "custom: a: [x, mine]", "git commit -q --amend --no-edit --date=2001-01-01T00:00",
			"git switch -q main", "managed: a: [x, z]", "git rebase -q main mine"}, "conflict does not contain that change yet"},
		"a conflict shows both sides": {[]string{"managed: a: [{name: x, v: 1}]", `choices: {version: 1, follow: {"a[name=x].v": {set: 5, was: 1}}}`,
			"custom: a: [{name: x, v: 5}]", "managed: a: [{name: x, v: 2}, z]", "custom: a: [{name: x, v: 5}, mine]"},
			`conflict The platform changes a[name=x].v from 1 to 2. The override changes a[name=x].v from 1 to 5. Also held back: the platform adds the value "z"`},
		"its branch is squashed": {[]string{"git switch -qc mine", follows, "custom: a: [x, mine]", "git switch -q main", "managed: a: [z]",
			"git merge -q --squash mine", "git commit -qm Squash"}, "conflict does not contain that change yet"},
		"the override becomes null": {[]string{follows, "custom: a: null"}, "ok"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			repo := gittest.New(t)
			runSteps(t, repo, append([]string{"managed: a: [x]"}, tc.steps...))
			a := loadApp(repo)
			got := a.Overrides(t.Context(), secret.New())[0]
			state, why, _ := strings.Cut(tc.want, " ")
			if string(got.State) != state || !strings.Contains(got.Why, why) || strings.Contains(got.Why, "walnut") {
				t.Errorf("got %s: %s; want %s", got.State, got.Why, tc.want)
			}
		})
	}
}
