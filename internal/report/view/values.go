package view

import (
	"fmt"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/state"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
)

// maxValue limits the characters of a value in a table.
const maxValue = 40

// Values reports where each value of an app comes from, and the lines that --set changes.
func (v View) Values(o *origin.Report) *report.Report { return v.ValuesWith(o, nil) }

// ValuesWith is like Values, and starts with findings about the overrides.
func (v View) ValuesWith(o *origin.Report, findings []finding.Finding) *report.Report {
	table := report.Table("", "PATH", "VALUE", "FROM").With(report.Key, report.Prose)
	removed := report.Table("REMOVED")
	for _, l := range o.Values {
		v.valueRows(&table, l)
	}
	for _, l := range o.Removed {
		removed.Line("%s: %s", l.Path, v.history(l))
	}
	verdict := o.App + ": showing " + tally(o.Values, "value", func(l origin.Leaf) string { return string(l.Origin.Layer) })
	var change, judged report.Group
	if c := o.Change; c != nil {
		findings = c.Findings
		change = changedLines(c)
		if c.Objects != nil {
			judged.Line("%s", objectCounts(c.Objects))
		}
		idle := slices.IndexFunc(findings, func(f finding.Finding) bool { return f.Rule == state.RuleIdle })
		switch {
		case c.Refused:
			verdict = o.App + ": the override is refused."
		case len(o.Unknown) > 0:
			verdict = o.App + ": the override is accepted, but the chart does not use " + o.Unknown[0].Path + "."
		case idle >= 0:
			verdict = o.App + ": the override is accepted, but " + findings[idle].Path + " reaches no object."
		case slices.ContainsFunc(findings, func(f finding.Finding) bool { return f.Rule == check.RuleSchemaMissing }):
			verdict = o.App + ": the override is accepted, with values that no schema checked."
		default:
			verdict = o.App + ": the override is valid."
		}
	}
	return newReport(verdict, findings, change, table, removed, judged,
		v.keys("CUSTOM KEYS WITHOUT EFFECT", o.Removable), v.keys("CUSTOM KEYS THAT THE CHART DOES NOT HAVE", o.Unknown))
}

// changedLines lists the lines that an edit changes in a custom file.
func changedLines(c *origin.Change) report.Group {
	g := report.Group{Title: c.File}
	for _, l := range c.Lines {
		mark := "+"
		if l.Gone {
			mark = "-"
		}
		g.Diff = append(g.Diff, fmt.Sprintf("%s %3d | %s", mark, l.Number, l.Text))
	}
	return g
}

// valueRows adds a row for a value, or for each item of a list. Only the first row names the origin.
func (v View) valueRows(table *report.Group, l origin.Leaf) {
	items, _ := l.Value.([]any)
	if !isLong(items) {
		table.Row(l.Path, v.value(l.Value), v.history(l))
		return
	}
	table.Row(l.Path, "["+finding.Count(len(items), "item")+"]", v.history(l))
	for i, step := range merge.Steps(items) {
		table.Row(l.Path+itempath.String(merge.Path{step}), v.value(items[i]), "")
	}
}

// isLong reports whether a list needs a row for each item: it has maps, or does not fit a cell.
func isLong(items []any) bool {
	hasMap := slices.ContainsFunc(items, func(item any) bool { return phrase.Type(item) == phrase.Type(map[string]any{}) })
	return hasMap || len(phrase.JSON(items)) > maxValue
}

func (v View) keys(title string, keys []origin.Key) report.Group {
	g := report.Table(title)
	for _, k := range keys {
		g.Line("%s: %s: %s", v.Origin(origin.Origin{File: k.File, Line: k.Line}), k.Path, k.Reason)
	}
	return g
}

// history describes where a value comes from, and which earlier value it overrides.
func (v View) history(l origin.Leaf) string {
	text := v.Origin(l.Origin)
	if len(l.Overrides) > 0 {
		text += ",\noverrides " + v.value(l.Overrides[0].Value) + " of " + v.Origin(l.Overrides[0].Origin)
	}
	return text
}

// Origin returns the layer and the position that a value comes from. It shows the file's full path only with v.Wide.
func (v View) Origin(o origin.Origin) string {
	layer, file := string(o.Layer), o.File
	if o.Chart != "" {
		layer = "chart " + o.Chart
	}
	if !v.Wide && file != "" {
		file = path.Base(file)
	}
	return phrase.Join(" ", layer, finding.Finding{File: file, Line: o.Line}.Place())
}

func (v View) value(value any) string {
	if v.Wide {
		return phrase.JSON(value)
	}
	return phrase.Cut(phrase.JSON(value), maxValue)
}
