package preview

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/platform/artifactapps"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// changedValues returns the values that differ between two loads of a chart, each with the place that was edited.
func (c *description) changedValues(before, after *release) (out []Field) {
	id, _ := after.of.app.ID() // Without an ID, it is no -artifacts release.
	was, is := slices.Concat(before.defaults, before.layers), slices.Concat(after.defaults, after.layers)
	a, b := before.listed(), after.listed()
	for _, change := range artifactapps.Changes(id, a, b, maxValues) {
		f := c.mask.changedValue(change, a, b)
		i := origin(was, change.Before)
		j := origin(is, change.After)
		// If a lower layer decides the value now, the edit removed it from a higher one.
		if j >= 0 && (i < 0 || !sets(was, is[j], change.After)) {
			f.File, f.Line = is[j].file, is[j].line(change.After)
		} else if i >= 0 {
			f.File, f.Line = was[i].file, was[i].line(change.Before)
		}
		out = append(out, f)
	}
	return out
}

// sets reports whether one of the layers is from the same file as l, and has the same value at a path.
func sets(layers []layer, l layer, at values.Path) bool {
	want, _ := values.Lookup(l.values, at)
	return slices.ContainsFunc(layers, func(other layer) bool {
		got, ok := values.Lookup(other.values, at)
		return ok && other.file == l.file && values.Equal(got, want)
	})
}

func (c *description) changedSettings() (fields []Field) {
	a, b := settings(c.pair.before), settings(c.pair.after)
	found := c.mask.For(a, b)
	for _, at := range values.Differences(a, b, maxValues) {
		x, _ := values.Lookup(a, at)
		y, _ := values.Lookup(b, at)
		f := maskedField(manifest.Difference{Path: at, Before: x, After: y}, found)
		f.File = c.after.file
		f.Line = c.after.lineOf(at)
		fields = append(fields, f)
	}
	return fields
}
