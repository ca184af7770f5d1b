package undo

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objecthistory"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestNextStep(t *testing.T) {
	type outcomes = []objecthistory.Outcome
	var (
		restored = objecthistory.Outcome{}
		done     = objecthistory.Outcome{WasDone: true}
		left     = objecthistory.Outcome{IsLeft: true}
		pinned   = objecthistory.Outcome{HasConflict: true}
		newValue = objecthistory.Outcome{HasNewValue: true}
		broken   = objecthistory.Outcome{AppChange: objecthistory.AppChange{Obstacle: "it does not render"}}

		own        = files{reverted: make([]gitlog.RevertedFile, 1)}
		onlyShared = files{shared: []string{"common.yaml"}}
		both       = files{reverted: own.reverted, shared: onlyShared.shared}
	)
	for name, tc := range map[string]struct {
		outcomes outcomes
		files    files
		isNamed  bool
		want     step
	}{
		"the own files restore the app":                   {outcomes{restored}, own, true, stepRevert},
		"a shared file that the app overrides":            {outcomes{restored}, both, true, stepRevert},
		"a shared file needs an override":                 {outcomes{left}, onlyShared, true, stepSearch},
		"the own files come before the override":          {outcomes{left}, both, true, stepSearch},
		"half a revert changes another field":             {outcomes{{IsLeft: true, HasSideEffect: true}}, both, true, stepOnlySearch},
		"a whole revert may render with later values":     {outcomes{{HasSideEffect: true}}, own, true, stepRevert},
		"a removed override shows a later value":          {outcomes{newValue}, own, true, stepOnlySearch},
		"a named app has its earlier objects":             {outcomes{done}, own, true, stepNothing},
		"a named app has a later value":                   {outcomes{restored, pinned}, own, true, stepConflict},
		"a shared file has broken the app":                {outcomes{broken}, onlyShared, true, stepSearch},
		"an own file has broken the app":                  {outcomes{broken}, own, true, stepRevert},
		"the shared line goes back below overrides":       {outcomes{done, done}, own, false, stepRevert},
		"one of all apps has a later value":               {outcomes{restored, pinned}, own, false, stepRevert},
		"all apps have a later value":                     {outcomes{pinned, pinned}, own, false, stepConflict},
		"an app has copied the commit's value":            {outcomes{restored, left}, own, false, stepIneffective},
		"without names, nothing is searched":              {outcomes{newValue}, own, false, stepRevert},
		"the commit is reverted, and nothing is compared": {outcomes{broken}, files{}, false, stepNothing},
	} {
		got, _ := nextStep(tc.outcomes, tc.files, tc.isNamed)
		fixture.Same(t, name, got, tc.want)
	}
}

func TestMessageOf(t *testing.T) {
	const mark = "Undo 1a2b3c4d5e"
	for name, tc := range map[string]struct{ typed, subject, reason, lastLine string }{
		"the mark is the reason":      {subject: "Release 2", reason: mark},
		"the user's reason":           {typed: "It crashes", subject: "fix: release 2", reason: "It crashes", lastLine: mark},
		"a conventional form follows": {subject: "fix: release 2", reason: "revert: fix: release 2", lastLine: mark},
	} {
		reason, lastLine := messageOf(tc.typed, tc.subject, mark)
		fixture.Same(t, name, []string{reason, lastLine}, []string{tc.reason, tc.lastLine})
	}
}
