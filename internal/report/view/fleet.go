package view

import (
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/status"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Fleet reports a row for each cluster. The next command is for the first cluster of the most urgent kind.
func (v View) Fleet(fleet *move.Fleet) *report.Report {
	table, notes := report.Table("", "CONTEXT", "STATE", "MOVED", "WAITING", "CONTROLLER", "WHY"), report.Group{}
	var waiting, unread, unchecked []move.ClusterStatus
	for _, c := range fleet.Clusters {
		s, word := c.Status, "ok"
		if s == nil {
			unread = append(unread, c)
			table.Row(c.Context, "not read", "-", "-", "-", c.Error)
			continue
		}
		moved := slices.DeleteFunc(slices.Clone(s.Apps), func(a status.App) bool { return !isMoved(a) })
		if len(moved) > 0 && !s.Controller.Is(controllerstatus.Running) {
			unchecked = append(unchecked, c)
		}
		apps := slices.DeleteFunc(slices.Clone(s.Apps), func(a status.App) bool { return !a.Waits })
		why := report.Distinct(apps, func(a status.App) string { return a.App })
		for _, f := range s.Findings {
			if f.Severity != finding.Info && s.Waiting > len(apps) {
				why = slices.Insert(why, 0, f.Rule)
			}
		}
		if s.Waiting > 0 {
			word, waiting = "action needed", append(waiting, c)
		}
		table.Row(c.Context, word, fmt.Sprintf("%d/%d", len(moved), len(s.Apps)), fmt.Sprint(len(apps)),
			string(s.Controller.Presence), orDash(v.list(why)))
	}
	notes.Line("No values repo was read: drift and unpushed commits are not checked.")
	if names := report.Distinct(unchecked, func(c move.ClusterStatus) string { return c.Context }); names != nil {
		notes.Line("Without a running controller, git may be behind apl-operator; check with --repo: %s", v.list(names))
	}
	r := newReport(tally(table.Rows, "cluster", func(row []string) string { return row[1] }), nil, table, notes)
	r.Failed = len(waiting)+len(unread) > 0
	r.Next = []finding.Advice{slices.Concat(waiting, unread, unchecked, fleet.Clusters)[0].Next}
	return r
}
