package view

import (
	"path"
	"slices"
	"strconv"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// maxValue limits the characters of a value in a table.
const maxValue = 40

// Values reports where each value of an app comes from. If o has a change of the custom file, the report also shows the
// findings and the changed lines of that change.
func (v View) Values(o *origin.Report) *report.Report {
	if o.Change == nil {
		return v.ValuesWith(o, nil, 0)
	}
	r := v.ValuesWith(o, o.Change.Findings, 0)
	r.Add(report.Group{Title: o.Change.File, Diff: numbered(o.Change.Lines)})
	return r
}

// ValuesWith reports where each value of an app comes from. It starts with findings about the overrides. The width is
// that of the terminal, or 0.
func (v View) ValuesWith(o *origin.Report, findings []finding.Finding, width int) *report.Report {
	verdict := o.App + ": showing " + tally(o.Values, "value", layerName)
	groups := append(v.valueTables(o, width), v.keys("CUSTOM KEYS WITHOUT EFFECT", o.Removable), v.keys("CUSTOM KEYS THAT THE CHART DOES NOT HAVE", o.Unknown))
	return newReport(verdict, findings, groups...)
}

func layerName(l origin.Leaf) string {
	if isOfStack(l.Origin) {
		return "user-supplied"
	}
	return string(l.Origin.Layer)
}

// valueTables lists the values of a report and its removed keys, each with its origin. If one table is wider than the
// terminal, each file gets a table of its own.
func (v View) valueTables(o *origin.Report, width int) []report.Group {
	table := report.Table("", "PATH", "VALUE", "FROM").With(report.Key, report.Value)
	for _, l := range o.Values {
		v.valueRows(&table, l, "", v.history(l))
	}
	tables := []report.Group{table}
	if excess, _ := table.Excess(width); width > 0 && excess > 0 {
		tables = v.valuesByFile(o.Values)
	}
	removed := report.Table("REMOVED")
	for _, l := range o.Removed {
		removed.Line("%s: %s", l.Path, v.history(l))
	}
	return append(tables, removed)
}

// valuesByFile returns a table for each file that sets values, below the file's name. The user's own files come first.
func (v View) valuesByFile(leaves []origin.Leaf) (tables []report.Group) {
	titleOf := func(l origin.Leaf) string { return View{Wide: true}.originAt(l.Origin, 0) }
	files := group.By(leaves, titleOf)
	slices.SortStableFunc(files, func(a, b []origin.Leaf) int { return layerRank(a[0].Origin) - layerRank(b[0].Origin) })
	for _, inFile := range files {
		table := report.Table(titleOf(inFile[0]), "PATH", "VALUE", "LINE").With(report.Key, report.Value)
		for _, l := range inFile {
			note, line := "", "-"
			if len(l.Overrides) > 0 {
				note = "(overrides " + v.value(l.Overrides[0].Value) + ")"
			}
			if l.Origin.Line > 0 {
				line = ":" + strconv.Itoa(l.Origin.Line) // It completes the file's name above, and does not look like a value.
			}
			v.valueRows(&table, l, note, line)
		}
		tables = append(tables, table)
	}
	return tables
}

// layerRank orders the user's values before the platform's, and those before a chart's defaults.
func layerRank(o origin.Origin) int {
	switch {
	case o.Layer == origin.Custom || isOfStack(o):
		return 0
	case o.Layer == origin.Managed:
		return 1
	}
	return 2
}

// valueRows adds a row for a value to table. A long list also gets a row for each item. Only the first row has the
// note, which follows the value, and the origin.
func (v View) valueRows(table *report.Group, l origin.Leaf, note, from string) {
	items, _ := l.Value.([]any)
	if !isLong(items) {
		table.Row(l.Path, phrase.Join(" ", v.value(l.Value), note), from)
		return
	}
	table.Row(l.Path, phrase.Join(" ", "["+finding.Count(len(items), "item")+"]", note), from)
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
func (v View) Origin(o origin.Origin) string { return v.originAt(o, o.Line) }

// originAt is like Origin, but shows the given line. With 0, it names the whole file.
func (v View) originAt(o origin.Origin, line int) string {
	if isOfStack(o) {
		place := finding.Finding{File: o.File, Line: line}.Place()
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
	return phrase.Join(" ", layer, finding.Finding{File: file, Line: line}.Place())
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
