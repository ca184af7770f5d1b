package view

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move/environments"
	"github.com/kubectl-apl/kubectl-apl/internal/move/environments/appsets"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/render/proof"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// ChartList reports the chart of each environment. If live is true, it adds a column for the chart in the cluster.
func (v View) ChartList(l *environments.List, live bool) *report.Report {
	table, pending := report.Table("", "ENVIRONMENT", "TIER", "CHART", "VERSION", "FROM"), report.Table("PENDING")
	if live {
		table.Header = slices.Insert(table.Header, 4, "LIVE")
	}
	pinned := 0
	for _, e := range l.Environments {
		name, revision := e.Chart[environments.Path]+e.Chart[environments.Chart], e.Chart[environments.Revision]
		if url := e.Chart[environments.RepoURL]; v.Wide {
			name = url + " " + name
		} else if url != l.Default[environments.RepoURL] {
			name = path.Base(url) + " " + name
		}
		row := []string{e.ID(), e.Tier, name, revision, v.origins(e.Resolved)}
		if runs := orDash(e.Live[environments.Revision]); live {
			if runs == revision && !maps.Equal(e.Live, e.Chart) {
				runs = "another chart"
			}
			row = slices.Insert(row, 4, runs)
		}
		if table.Row(row...); len(e.Overrides()) > 0 {
			pinned++
		}
		if e.Pending != nil {
			pending.Row(e.ID(), e.Pending.Chart[environments.Revision], v.origins(*e.Pending))
		}
	}
	for _, e := range l.Requested {
		pending.Row(e.ID(), e.Chart[environments.Revision], "no identity.yaml in --tenants")
	}
	verdict := fmt.Sprintf("%s: %d on the default chart (%s), %d pinned. %d pending.", finding.Count(len(l.Environments), "environment"),
		len(l.Environments)-pinned, orDash(l.Default[environments.Revision]), pinned, len(pending.Rows))
	return newReport(verdict, l.Findings, table, pending)
}

// origins describes where the chart's version is set. It adds the position of each field that is overridden at another
// level or, with v.Wide, of every field.
func (v View) origins(r environments.Resolved) string {
	place := func(o environments.Origin) string { return fmt.Sprintf("%s %s:%d", o.Level, o.File, o.Line) }
	version := r.From[environments.Revision]
	text := place(version)
	for _, field := range environments.Fields() {
		o, set := r.From[field]
		if set && field != environments.Revision && (v.Wide || o.Level != version.Level && r.Overrides()[field] != "") {
			text += "; " + field + ": " + place(o)
		}
	}
	return text
}

// ChartPlan reports the edits of "chart set", "chart sync" or "chart upgrade", and the objects that an upgrade changes.
func (v View) ChartPlan(p *environments.Plan) *report.Report {
	edits, kept := report.Table("", "EDIT", "BEFORE", "AFTER", "FILE"), report.Table("PINNED ONLY IN THE REQUEST (--prune removes these)")
	for _, e := range p.Edits {
		edits.Row(e.Of, e.Before, e.After, e.File)
	}
	for _, e := range p.Kept {
		kept.Row(e.Of, e.After, e.File)
	}
	var changes []report.Group
	rest, random := report.Table("", "ENVIRONMENT", "RESULT"), 0
	for _, c := range p.Compared {
		if random += min(len(c.Random), 1); v.Wide {
			rest.Row(c.App+"/"+c.Environment, c.Result)
		} else {
			c.Random = nil
		}
		changes = append(changes, changedObjects(c.App+"/"+c.Environment, c.Differences, c.Random))
	}
	if random > 0 && !v.Wide {
		rest.Line("Fields that are random in each render were not compared in %s (-o wide).", finding.Count(random, "environment"))
	}
	if objects := sumObjects(p.Compared, func(c environments.Compared) *finding.Objects { return c.Objects }); objects != nil {
		rest.Lines = append(rest.Lines, objectCounts(objects)...)
	}
	verdict := p.Subject + ": " + finding.Count(len(p.Edits), "edit") + "."
	if p.Compared != nil {
		words := map[string]string{"differs": "with changes", "relabelled": "equal but for the chart label"}
		verdict = p.Subject + ". " + tally(p.Compared, "environment", func(c environments.Compared) string { return cmp.Or(words[c.Result], c.Result) })
	}
	return newReport(verdict, p.Findings, append(v.mergeAlike(changes), rest, edits, kept)...)
}

// sumObjects adds up the objects of a list, whose items may have none. It returns nil if there are none at all.
func sumObjects[T any](list []T, of func(T) *finding.Objects) *finding.Objects {
	var sum syncrisk.Counts
	for _, item := range list {
		if objects := of(item); objects != nil {
			sum.Add(syncrisk.Counts{Checked: objects.Checked, Unchecked: objects.Unchecked})
		}
	}
	return sum.Report()
}

func changedObjects(title string, differences []proof.Difference, random []string) report.Group {
	shown := migrate.Proof{Random: random}
	for _, d := range differences {
		shown.Differences = append(shown.Differences, migrate.ProofDifference(d))
	}
	return report.Group{Title: title, Lines: proofLines(&shown)}
}

// Adopt reports the move of Applications between two ApplicationSets, and the objects that it changes.
func (v View) Adopt(p *appsets.Plan) *report.Report {
	steps := report.Table(v.list(p.Applications))
	for i, s := range p.Steps {
		steps.Line("%d. %s%s", i+1, s.Text, done(s.Done, cluster.DryRunNone))
	}
	var changes []report.Group
	for _, c := range p.Compared {
		changes = append(changes, changedObjects(c.Application, c.Differences, c.Random))
	}
	words := map[string]string{appsets.SameSources: "with the same sources", appsets.Differs: "with changes", appsets.Unproven: "not compared"}
	results := counts(p.Compared, func(c appsets.Compared) string { return cmp.Or(words[c.Result], c.Result) })
	verdict := fmt.Sprintf("%s to move from %s to %s", finding.Count(len(p.Applications), "Application"), p.Old, p.New)
	return newReport(phrase.Join(": ", verdict, results)+".", p.Findings, append(v.mergeAlike(changes), steps)...)
}
