package view

import (
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objecthistory"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// RecentEntries shows the commits of all apps from an index on. The first commit comes with the first lines of the output.
func (v View) RecentEntries(recent *objecthistory.Recent, from int) *report.Report {
	r := &report.Report{Continues: from > 0}
	if !r.Continues {
		r.Verdict = "The commits that changed any app, newest first."
		r.Summary = behindUpstream(recent.Behind)
	}
	for _, e := range recent.Entries[from:] {
		r.Add(v.recentEntry(e))
	}
	return r
}

func (v View) recentEntry(e objecthistory.RecentEntry) report.Group {
	g := report.Group{Title: commitTitle(e.Commit), Lines: []string{subjectLine(e.Commit), "Apps: " + v.list(e.Apps)}}
	prefixOf := func(app string) string {
		if len(e.Apps) == 1 {
			return ""
		}
		return app + ": "
	}
	for _, values := range e.Values {
		for _, line := range v.historyEntry(valuehistory.Entry{Commit: e.Commit, Chart: values.Chart, Changes: values.Changes}, v.Wide).Items {
			g.Items = append(g.Items, prefixOf(values.App)+line)
		}
	}
	for _, effect := range e.Effects {
		g.Items = append(g.Items, v.effectLines(prefixOf(effect.App), effect.Effect)...)
	}
	if e.Undo != "" {
		g.Undo = []finding.Advice{e.Undo}
	}
	return g
}

// EndOfRecent returns what follows the commits of all apps. since is the value of --since, or "".
func (v View) EndOfRecent(recent *objecthistory.Recent, limit int, since string) *report.Report {
	r := &report.Report{Continues: len(recent.Entries) > 0, Next: stepToPull(recent.Behind)}
	r.Add(precedingChange(recent.Preceding))
	switch {
	case recent.Undo != "":
		r.Next = append(r.Next, WayBack("restore the removed app: ", recent.Undo, recent.UndoNote)...)
	case r.Continues:
		r.Next = append(r.Next, "see the changes of one app, and how to revert them: "+finding.Command("kubectl apl history", recent.Entries[0].Apps[0]))
	case recent.More:
		r.Verdict = "None of the latest commits changes an app."
	default:
		r.Verdict = "No commit changed an app" + inTheLast(since) + "."
	}
	if !r.Continues {
		r.Summary = behindUpstream(recent.Behind)
	}
	if recent.More {
		r.Next = append(r.Next, stepToOlder(limit))
	}
	return r
}
