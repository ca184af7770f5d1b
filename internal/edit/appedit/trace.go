package appedit

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxTraced is the largest custom file, in bytes, for which an edit traces the origin of every value.
const maxTraced = 128 << 10

// Origins reports all values of an app with their files and lines, and returns the hider that has masked them.
func (a App) Origins(ctx context.Context) (*origin.Report, Hider, error) {
	hidden := hiderForAll(ctx, a)
	report, err := trace(a, hidden, UnreadKeys(ctx, a, UndefinedKeys(a)))
	return report, hidden, err
}

// trace returns a report of an app's values, each with its file and line. unknown holds the findings about keys that the
// chart does not know, which the report lists too.
func trace(a App, hidden Hider, unknown []finding.Finding) (*origin.Report, error) {
	in := origin.Input{App: a.split(), Chart: a.Chart, Detector: a.Detector, Hidden: hidden.texts, Unknown: KeysOf(a.Locate(unknown)), Stack: a.originLayers()}
	if a.Chart != nil {
		in.Folder = cmp.Or(a.Source.Path, a.Chart.Name())
	}
	report, err := origin.New(in)
	if err != nil {
		return nil, err
	}
	report.App = a.Name
	if in.Stack != nil {
		dropRepeatedOrigins(report.Values)
	}
	report.Removed = append(report.Removed, removedLeaves(a, hidden.texts)...)
	return report, nil
}

// originLayers returns the layers that package origin cannot locate by their documents.
func (a App) originLayers() (layers []origin.Source) {
	for _, layer := range a.Layers {
		if layer.Position == nil {
			continue
		}
		lineOf := func(key values.Path) int {
			line, _ := layer.Position(key)
			return line
		}
		layers = append(layers, origin.Source{Values: layer.Values, File: layer.File, Field: layer.Field, Line: lineOf})
	}
	return layers
}

// dropRepeatedOrigins keeps a value from overriding itself. Helm passes a wrapper chart's value for a nested subchart down twice.
func dropRepeatedOrigins(leaves []origin.Leaf) {
	for i, leaf := range leaves {
		isRepeated := func(o origin.Overridden) bool {
			return o.File == leaf.Origin.File && o.Line == leaf.Origin.Line && o.Layer == leaf.Origin.Layer
		}
		leaves[i].Overrides = slices.DeleteFunc(leaf.Overrides, isRepeated)
	}
}

// traceAt is like trace, but reports only the values at or below some keys.
func traceAt(a App, hidden Hider, keys []values.Path, unknown []finding.Finding) (*origin.Report, error) {
	if len(a.last().Text) > maxTraced && a.holdsPositions() {
		return traceLarge(a, hidden, keys, unknown)
	}
	report, err := trace(a, hidden, unknown)
	if err != nil {
		return nil, err
	}
	report.Below(keys...)
	return report, nil
}

// traceLarge reports the values at or below some keys, for an app with a large file of overrides. To save memory, it
// traces a copy of the file that has only the values that can affect those keys.
func traceLarge(a App, hidden Hider, keys []values.Path, unknown []finding.Finding) (*origin.Report, error) {
	prunedApp := prunedTo(a, withSubchartSwitches(a, keys))
	// The report keeps the pruned document alive. Emptying the document frees its large table of line numbers.
	defer func() { *prunedApp.Custom() = values.Document{} }()

	// Look for secrets in the whole app, because a dropped key can mark its sibling as secret.
	secrets := mask.Find(a.Detector, a.Supplied())
	secretTexts := a.Detector.Texts(a.Custom().Values)

	report, err := trace(prunedApp, hidden.with(secretTexts), unknown)
	if err != nil {
		return nil, err
	}
	report.Below(keys...)
	report.Removable = nil // Only the whole file can show that a key is removable.
	maskSecretValues(report, secrets)
	return report, nil
}

// withSubchartSwitches returns the given keys, and the keys that turn the app's subcharts on and off.
func withSubchartSwitches(a App, keys []values.Path) []values.Path {
	if a.Chart == nil {
		return keys
	}
	return slices.Concat(keys, a.Chart.Switches())
}

// maskSecretValues masks each value of a report that is at the path of a secret, and drops the values that it overrides.
func maskSecretValues(report *origin.Report, secrets mask.Secrets) {
	for i, leaf := range report.Values {
		if secrets.Hides(leaf.Shown, nil) {
			report.Values[i].Value = urlmask.Mask
			report.Values[i].Overrides = nil
		}
	}
}

// prunedTo returns the app with a copy of the user's values that has only those at or below some keys.
func prunedTo(a App, keys []values.Path) App {
	part := *a.Custom()
	part.Values = pruned(part.Values, keys)
	return a.withValues(&part)
}

// pruned returns the parts of a tree at or below the given paths. It also keeps the key "global" of each parent map.
func pruned(tree map[string]any, paths []values.Path) map[string]any {
	// below maps each key to the paths to keep inside it. An empty path keeps the whole value.
	below := map[string][]values.Path{"global": {nil}}
	for _, path := range paths {
		if len(path) == 0 {
			return tree
		}
		below[path[0].Key] = append(below[path[0].Key], path[1:])
	}
	out := map[string]any{}
	for key, rest := range below {
		value, isSet := tree[key]
		if inner, isMap := value.(map[string]any); isMap {
			out[key] = pruned(inner, rest)
		} else if isSet {
			out[key] = value
		}
	}
	return out
}
