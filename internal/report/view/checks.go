package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/drift"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Validate reports the findings of the validate command. The failed argument is true if they reach the --fail-on level.
// The excerpt function may be nil.
func Validate(run *finding.Report, failed bool, excerpt func(finding.Finding) (string, bool)) *report.Report {
	word := "PASSED  "
	if failed {
		word = "FAILED  "
	}
	problems, notes := report.Group{}, report.Group{Title: "NOTES", Folded: true, Brief: true}
	for _, f := range run.Findings {
		if f.Severity == finding.Info {
			notes.Findings = append(notes.Findings, f)
		} else {
			problems.Findings = append(problems.Findings, f)
		}
	}
	return &report.Report{
		Verdict: word + run.Summary.String() + ".", Failed: failed, Groups: report.NonEmpty(problems, notes),
		Doubtful: len(problems.Findings) > 0, Excerpt: excerpt, RuleURL: report.RuleURL,
	}
}

// SchemaDiff reports what a chart upgrade breaks, and then its other changes.
func (v View) SchemaDiff(d *drift.Report) *report.Report {
	breaking := report.Table("BREAKING CHANGES", "CHANGE", "KEY", "WHAT").With(report.Name, report.Name, report.Prose)
	others := report.Group{Title: "OTHER CHANGES", Header: breaking.Header, Columns: breaking.Columns, Folded: true}
	unknown := 0
	for _, c := range d.Changes {
		table := &others
		if c.Breaking {
			table = &breaking
		}
		kind := strings.NewReplacer("came", "added", "went", "removed").Replace(string(c.Kind))
		if table.Row(kind, c.Path, c.Text); c.Breaking && c.Unknown {
			unknown++
		}
	}
	findings, broken := slices.Clone(d.Findings), 0
	for _, a := range d.Apps {
		if findings = append(findings, withApp(a.App, a.Findings)...); finding.HasError(a.Findings) {
			broken++
		}
	}
	words := map[drift.Verdict]string{drift.Nothing: "nothing to compare", drift.Same: "no difference"}
	verdict := fmt.Sprintf("%s to %s: %s. %s, %d breaking", d.Old.Name, d.New.Name,
		cmp.Or(words[d.Verdict], string(d.Verdict)), finding.Count(len(d.Changes), "change"), len(breaking.Rows))
	if unknown > 0 {
		verdict += fmt.Sprintf(" (cannot tell for %d of them)", unknown)
	}
	r := newReport(verdict+".", findings, breaking)
	r.Add(others, v.compared(d))
	switch r.Failed = d.Broken(); {
	case !d.Repo:
		r.Outcome = "No value files were checked; --repo names a values repo."
	case len(d.Apps) == 0:
		r.Outcome = "No app of the values repo uses the chart."
	default:
		r.Outcome = fmt.Sprintf("Apps whose values break: %d of %d.", broken, len(d.Apps))
	}
	return r
}

// compared builds a section on how much was compared, so that an empty result is not mistaken for a proof.
func (v View) compared(d *drift.Report) (g report.Group) {
	for i, s := range []drift.Side{d.Old, d.New} {
		schemas := "no schema"
		if len(s.Schemas) > 0 {
			schemas = finding.Count(s.Keys, "key") + " in the schemas of " + v.list(s.Schemas)
		}
		g.Line("%s: %s (%s): %s, %s, %s in crds/, Kubernetes %s.", []string{"Old", "New"}[i], s.Name, s.Origin, schemas,
			finding.Count(s.Defaults, "default"), finding.Count(s.CRDs, "file"), cmp.Or(s.KubeVersion, "of any version"))
	}
	if len(d.Old.Schemas) == 0 || len(d.New.Schemas) == 0 {
		g.Line("A schema is missing, so the charts' default values were compared.")
	}
	if objects := sumObjects(d.Apps, func(a drift.AppReport) *finding.Objects { return a.Objects }); objects != nil {
		g.Lines = append(g.Lines, objectCounts(objects)...)
	}
	var unjudged []string
	for _, a := range d.Apps {
		if a.Objects == nil {
			unjudged = append(unjudged, a.App)
		}
	}
	if len(unjudged) > 0 {
		g.Line("No objects were checked for %s.", v.list(unjudged))
	}
	if d.Cut {
		g.Line("Not all changes are listed; breaking ones come first.")
	}
	return g
}
