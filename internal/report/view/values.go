package view

import (
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/treediff"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
)

// maxValue limits the characters of a value in a table.
const maxValue = 40

// Values reports where each value of an app comes from. If o has a change of the custom file, the report also shows the
// findings and the changed lines of that change.
func (v View) Values(o *origin.Report) *report.Report {
	if o.Change == nil {
		return v.ValuesWith(o, nil)
	}
	r := v.ValuesWith(o, o.Change.Findings)
	r.Add(report.Group{Title: o.Change.File, Diff: numbered(o.Change.Lines)})
	return r
}

// ValuesWith reports where each value of an app comes from. It starts with findings about the overrides.
func (v View) ValuesWith(o *origin.Report, findings []finding.Finding) *report.Report {
	verdict := o.App + ": showing " + tally(o.Values, "value", layerName)
	groups := append(v.valueTables(o), v.keys("CUSTOM KEYS WITHOUT EFFECT", o.Removable), v.keys("CUSTOM KEYS THAT THE CHART DOES NOT HAVE", o.Unknown))
	return newReport(verdict, findings, groups...)
}

func layerName(l origin.Leaf) string {
	if isOfStack(l.Origin) {
		return "user-supplied"
	}
	return string(l.Origin.Layer)
}

// valueTables lists the values of a report and its removed keys, each with its origin.
func (v View) valueTables(o *origin.Report) []report.Group {
	table := report.Table("", "PATH", "VALUE", "FROM").With(report.Key, report.Prose)
	for _, l := range o.Values {
		v.valueRows(&table, l)
	}
	removed := report.Table("REMOVED")
	for _, l := range o.Removed {
		removed.Line("%s: %s", l.Path, v.history(l))
	}
	return []report.Group{table, removed}
}

// valueRows adds a row for a value to table. A long list also gets a row for each item. Only the first row names the
// origin.
func (v View) valueRows(table *report.Group, l origin.Leaf) {
	items, _ := l.Value.([]any)
	if !isLong(items) {
		table.Row(l.Path, v.value(l.Value), v.history(l))
		return
	}
	table.Row(l.Path, "["+finding.Count(len(items), "item")+"]", v.history(l))
	for i, step := range treediff.Steps(items) {
		table.Row(l.Path+itempath.String(treediff.Path{step}), v.value(items[i]), "")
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
		text += ", overrides " + v.value(l.Overrides[0].Value) + " of " + v.Origin(l.Overrides[0].Origin)
	}
	return text
}

// Origin returns the layer and the position that a value comes from. It shows the file's full path only with v.Wide,
// unless the layer is not the platform's: many files of another repository are called values.yaml.
func (v View) Origin(o origin.Origin) string {
	if isOfStack(o) {
		place := finding.Finding{File: o.File, Line: o.Line}.Place()
		switch {
		case o.Layer == fileLayer:
			return place
		case o.Line == 0:
			return render.FieldName(string(o.Layer)) + " of an Application that is generated from " + o.File
		}
		return render.FieldName(string(o.Layer)) + " in " + place
	}
	layer, file := string(o.Layer), o.File
	if o.Chart != "" {
		layer = "chart " + o.Chart
	}
	if !v.Wide && file != "" {
		file = path.Base(file)
	}
	return phrase.Join(" ", layer, finding.Finding{File: file, Line: o.Line}.Place())
}

// fileLayer is the layer of a value file outside a values repo. The other layers there are named after the Application's fields.
const fileLayer = origin.Layer("file")

// isOfStack reports whether a value is user-supplied, and comes from a repository that is no values repo.
func isOfStack(o origin.Origin) bool {
	return !slices.Contains([]origin.Layer{"", origin.Helm, origin.Default, origin.Managed, origin.Custom}, o.Layer)
}

func (v View) value(value any) string {
	if v.Wide {
		return phrase.JSON(value)
	}
	return phrase.Cut(phrase.JSON(value), maxValue)
}
