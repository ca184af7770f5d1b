package preview

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/secrets"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/artifactapps"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// changedValues returns the values that differ between two loads of a chart, each with the place that was edited.
func (c *description) changedValues(before, after *rendered.Release) (out []result.Field) {
	id, _ := after.Of.App.ID() // Without an ID, it is no -artifacts release.
	was, is := slices.Concat(before.Defaults, before.Layers), slices.Concat(after.Defaults, after.Layers)
	a, b := before.Listed(), after.Listed()
	for _, change := range artifactapps.Changes(id, a, b, rendered.MaxValues) {
		f := c.mask.ChangedValue(change, a, b)
		i := rendered.Origin(was, change.Before)
		j := rendered.Origin(is, change.After)
		// If a lower layer decides the value now, the edit removed it from a higher one.
		if j >= 0 && (i < 0 || !sets(was, is[j], change.After)) {
			f.File, f.Line = is[j].File, is[j].Line(change.After)
		} else if i >= 0 {
			f.File, f.Line = was[i].File, was[i].Line(change.Before)
		}
		out = append(out, f)
	}
	return out
}

// sets reports whether one of the layers is from the same file as l, and has the same value at a path.
func sets(layers []rendered.Layer, l rendered.Layer, at values.Path) bool {
	want, _ := values.Lookup(l.Values, at)
	return slices.ContainsFunc(layers, func(other rendered.Layer) bool {
		got, ok := values.Lookup(other.Values, at)
		return ok && other.File == l.File && values.Equal(got, want)
	})
}

func (c *description) changedSettings() (fields []result.Field) {
	a, b := graph.Settings(c.Pair.Before), graph.Settings(c.Pair.After)
	found := c.mask.For(a, b)
	for _, at := range values.Differences(a, b, rendered.MaxValues) {
		x, _ := values.Lookup(a, at)
		y, _ := values.Lookup(b, at)
		f := secrets.MaskField(manifest.Difference{Path: at, Before: x, After: y}, found)
		f.File = c.After.File
		f.Line = c.After.LineOf(at)
		fields = append(fields, f)
	}
	return fields
}
