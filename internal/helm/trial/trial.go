// Package trial renders a chart with keys removed, to find the key that makes it fail and the keys without effect.
package trial

import (
	"context"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/schema"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// App is a chart with the values and options of one release.
type App struct {
	Chart *chart.Chart
	chart.Rendering
	Schemas *schema.Cache // has the local copies of referenced schemas; may be nil
	// Below holds the lower layers of Values. A removed key falls back to its value there. It may be nil.
	Below map[string]any
}

// Render renders the app as Prepare advises, without the given keys.
func (a App) Render(ctx context.Context, without ...values.Path) ([]chart.Document, error) {
	for _, key := range without {
		a.Values = remove(a.Values, a.Below, key)
	}
	r, _, err := a.Prepare()
	if err != nil {
		return nil, err
	}
	return a.Chart.Render(ctx, r)
}

// remove returns a copy of tree in which path has its value from below, or none. It drops the maps that this empties.
func remove(tree, below map[string]any, path values.Path) map[string]any {
	key := path[0].Key
	tree = maps.Clone(tree)
	lower, inLower := below[key]
	if len(path) > 1 {
		child, isMap := tree[key].(map[string]any)
		if !isMap {
			return tree
		}
		lowerMap, _ := lower.(map[string]any)
		if child = remove(child, lowerMap, path[1:]); len(child) > 0 {
			tree[key] = child
			return tree
		}
	}
	delete(tree, key)
	if inLower {
		tree[key] = lower
	}
	return tree
}

// removable returns the keys that the values have. It skips paths into lists, which Helm replaces whole.
func (a App) removable(keys []values.Path) []values.Path {
	return slices.DeleteFunc(slices.Clone(keys), func(key values.Path) bool {
		_, has := values.Lookup(a.Values, key)
		return !has || len(key) == 0 || slices.ContainsFunc(key, func(s values.Step) bool { return s.IsIndex })
	})
}
