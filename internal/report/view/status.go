package view

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move/status"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/clusterguard"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Status reports each app's migration stage and, if the app needs action, the reason.
func (v View) Status(s *status.Report) *report.Report {
	waiting := slices.DeleteFunc(slices.Clone(s.Apps), func(a status.App) bool { return !a.Waits })
	var pull []finding.Advice
	if i := slices.IndexFunc(waiting, func(a status.App) bool { return a.NeedsPull }); i >= 0 {
		pull = []finding.Advice{waiting[i].Next}
	}
	findings := s.Waiting - len(waiting)
	waiting = slices.DeleteFunc(waiting, func(a status.App) bool { return a.NeedsPull })
	verdict := ""
	switch {
	case findings > 0 && len(waiting) == 0:
		verdict = "Action needed for " + finding.Count(findings, "platform finding") + ". "
	case findings > 0:
		verdict = "Action needed for " + finding.Count(len(waiting), "app") + " and " + finding.Count(findings, "platform finding") + ". "
	case len(waiting) > 0:
		verdict = "Action needed for " + finding.Count(len(waiting), "app") + ". "
	case pull == nil:
		verdict = "No action needed. "
	}
	if slices.ContainsFunc(s.Findings, func(f finding.Finding) bool { return f.Rule == clusterguard.RuleOther }) {
		verdict = "Action needed: " + clusterguard.OtherCluster + ". "
	}
	if pull != nil {
		verdict += "The clone is behind its remote: pull. "
	}
	held, waiting := heldBack(s, waiting)
	reasons := report.Group{}
	for _, same := range group.By(waiting, func(a status.App) string { return a.Why }) {
		reasons.Line("%s: %s", v.list(report.Distinct(same, func(a status.App) string { return a.App })), same[0].Why)
	}
	r := newReport(verdict+stageCounts(s.Apps), s.Findings, held, reasons, v.Stages(s.Apps))
	r.Outcome = controllerLine(s.Controller)
	r.Failed = s.Waiting > 0
	r.Next = slices.Concat(pull, v.nextSteps(waiting))
	if more := len(r.Next) - maxRows; more > 0 && !v.Wide {
		r.Next = append(r.Next[:maxRows], finding.Advicef("and %d more (-o wide lists them)", more))
	}
	if !slices.ContainsFunc(s.Apps, func(a status.App) bool { return a.Stage != status.Inline }) {
		r.Next = append(r.Next, "plan the move: "+finding.Command("kubectl apl migrate --help"))
	}
	if needsController(s) {
		r.Next = append(r.Next, finding.Command("kubectl apl controller manifests --image IMAGE")+" | "+
			finding.Command("kubectl apply -f -"))
	}
	return r
}

// stageCounts returns a sentence that says how far the migration of the apps has got.
func stageCounts(apps []status.App) string {
	wordsOf := func(a status.App) string { return stageWords(a.Stage) }
	switch {
	case len(apps) == 1:
		return "Migration status: " + wordsOf(apps[0]) + "."
	case len(group.By(apps, wordsOf)) == 1:
		return fmt.Sprintf("Migration status of all %d apps: %s.", len(apps), wordsOf(apps[0]))
	}
	return "Migration status of " + tally(apps, "app", wordsOf)
}

// stageWords returns the words that follow a count of the apps at a stage.
func stageWords(stage status.Stage) string {
	words := map[status.Stage]string{
		status.Inline:    "not migrated",
		status.Written:   "committed but not synced yet",
		status.Adopted:   "reading values from git",
		status.Leftover:  "with a leftover spec.source",
		status.HandedOff: "handed off to git",
		status.Reverted:  "reverted to inline values",
	}
	return cmp.Or(words[stage], string(stage))
}

// nextSteps returns each step once. Of several, each names its apps.
func (v View) nextSteps(waiting []status.App) (steps []finding.Advice) {
	waiting = slices.DeleteFunc(slices.Clone(waiting), func(a status.App) bool { return a.Next == "" })
	groups := group.By(waiting, func(a status.App) finding.Advice { return a.Next })
	for _, same := range groups {
		step, names := same[0].Next, []string{same[0].App, "app/" + same[0].App, same[0].Application}
		namesApp := slices.ContainsFunc(strings.Fields(step.String()), func(word string) bool { return slices.Contains(names, word) })
		if len(groups) > 1 && !namesApp {
			step = finding.Prose("for "+v.list(report.Distinct(same, func(a status.App) string { return a.App }))+": ") + step
		}
		steps = append(steps, step)
	}
	return steps
}

// Stages returns the table of apps in the Status report. --watch prints only this table.
func (v View) Stages(apps []status.App) report.Group {
	table := report.Table("", "APP", "STAGE", "KEYS", "DRIFT", "SYNC", "HEALTH")
	if v.Wide {
		table.Header = append(table.Header, "WHY", "NEXT")
	}
	count := func(n *int) string {
		if n == nil {
			return "-"
		}
		return strconv.Itoa(*n)
	}
	for _, a := range apps {
		row := []string{
			a.App, phrase.Join(" by ", string(a.Stage), a.RevertedBy), count(a.Managed) + "/" + count(a.Custom),
			count(a.Drift), orDash(a.Sync), orDash(a.Health), orDash(a.Why), orDash(a.Next.String()),
		}
		table.Row(row[:len(table.Header)]...)
		if v.Wide {
			table.RowAdvice = append(table.RowAdvice, cmp.Or(a.Next, "-"))
		}
	}
	return table
}
