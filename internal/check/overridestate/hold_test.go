package overridestate_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// TestAConflictHoldsOnlyItsPlace starts from a list in which the user has set v of the item x, which was 1.
func TestAConflictHoldsOnlyItsPlace(t *testing.T) {
	list := func(v, host string, more ...string) string {
		items := append([]string{"{name: x, v: " + v + "}", "{name: h, v: " + host + "}"}, more...)
		return "[" + strings.Join(items, ", ") + "]"
	}
	choices := func(was string) string {
		return `choices: {version: 1, follow: {"a[name=x].v": {set: 5, was: ` + was + `}}}`
	}
	edited := []string{"managed: a: " + list("1", "old"), choices("1"), "custom: a: " + list("5", "old")}
	inConflict := slices.Concat(edited, []string{"reconcile: a: " + list("2", "new")})
	var otherCommits []string
	for i := range 50 {
		otherCommits = append(otherCommits, fmt.Sprintf("managed: {a: %s, b: %d}", list("2", "new"), i))
	}
	const appends = "choices: {version: 1, follow: {a: {add: [mine]}}}"
	const conflict, following = overridestate.Conflict, overridestate.Following
	for name, tc := range map[string]struct {
		start, steps []string
		want         string
		state        overridestate.State
	}{
		"the other change arrives":    {inConflict, nil, list("5", "new"), conflict},
		"and so does a later one":     {inConflict, []string{"reconcile: a: " + list("2", "third", "z")}, list("5", "third", "z"), conflict},
		"what arrived is no edit":     {inConflict, []string{"reconcile: a: " + list("1", "old")}, list("5", "old"), following},
		"an older release held it":    {edited, []string{"managed: a: " + list("2", "new"), "reconcile: a: " + list("2", "new")}, list("5", "new"), conflict},
		"an edit by hand stays":       {inConflict, []string{"custom: a: " + list("5", "new", "u"), "reconcile: a: " + list("2", "third")}, list("5", "third", "u"), conflict},
		"also one of an arrived item": {inConflict, []string{"custom: a: " + list("5", "u"), "reconcile: a: " + list("2", "new", "z")}, list("5", "u", "z"), conflict},
		"an edit by hand answers":     {inConflict, []string{"custom: a: " + list("6", "new"), "reconcile: a: " + list("2", "third")}, list("6", "third"), following},
		"an edit by hand conflicts": {nil, []string{"managed: a: " + list("1", "old"), "choices: {version: 1, follow: {a: {}}}", "custom: a: " + list("5", "old"),
			"reconcile: a: " + list("2", "new")}, list("5", "new"), conflict},
		"an answer ends it": {inConflict, []string{choices("2"), "reconcile: a: " + list("2", "third")}, list("5", "third"), following},
		"it begins again after an answer": {edited, []string{"reconcile: a: " + list("2", "old"), choices("2"), "reconcile: a: " + list("3", "old"),
			"reconcile: a: " + list("3", "new")}, list("5", "new"), conflict},
		"it outlasts the searched history": {slices.Concat(inConflict, otherCommits), []string{"reconcile: a: " + list("2", "third")}, list("5", "new"), conflict},
		"a squash lacks a new item": {nil, []string{"managed: a: [--h=old]", "git switch -qc mine", appends, "custom: a: [--h=old, mine]", "git switch -q main",
			"managed: a: [--h=old, z]", "git merge -q --squash mine", "git commit -qm Squash", "reconcile: a: [--h=new, z]"}, "[--h=new, mine]", conflict},
		"a change was taken back by hand": {nil, []string{"managed: a: [--h=old, --v=1]", appends, "custom: a: [--h=old, --v=1, mine]", "reconcile: a: [--h=old, --v=2]",
			"custom: a: [--h=old, --v=1, mine]", "reconcile: a: [--h=new, --v=2]"}, "[--h=new, --v=1, mine]", conflict},
		"a command line": {nil, []string{"managed: a: [--h, old]", "choices: {version: 1, follow: {a: {add: [-v], had: [--h, old]}}}", "custom: a: [--h, old, -v]",
			"reconcile: a: [--h, new]", "reconcile: a: [--h, third]"}, "[--h, third, -v]", conflict},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			repo := gittest.New(t)
			runSteps(t, repo, slices.Concat(tc.start, tc.steps))
			a := loadApp(repo)
			got := a.Overrides(t.Context(), secret.New())[0]
			if got.State != tc.state || !values.Equal(got.Value, fixture.Value(t, tc.want)) {
				t.Errorf("got %v, %s: %s; want %s, %s", got.Value, got.State, got.Why, tc.want, tc.state)
			}
			if updates, _ := a.Follow(t.Context(), a.Managed.Values); updates != nil {
				t.Errorf("a second run writes %v", updates)
			}
		})
	}
}

func TestAShallowCloneKeepsAConflict(t *testing.T) {
	repo := gittest.New(t)
	runSteps(t, repo, []string{"managed: a: [--v=1, --h=old]", "choices: {version: 1, follow: {a: {had: [--v, --h], change: [{index: 0, was: --v=1, set: --v=5}]}}}",
		"custom: a: [--v=5, --h=old]", "reconcile: a: [--v=2, --h=new]", "reconcile: a: [--v=2, --h=third]"})
	shallow := gittest.New(t)
	shallow.Git(t, "fetch", "-q", "--depth=2", "file://"+repo.Dir, "main")
	shallow.Git(t, "reset", "-q", "--hard", "FETCH_HEAD")
	if got := loadApp(shallow).Overrides(t.Context(), secret.New())[0]; got.State != overridestate.Conflict {
		t.Errorf("got %s: %s", got.State, got.Why)
	}
}
