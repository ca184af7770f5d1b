package appedit

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// splitKeys refuses a path that spells a key with dots as several keys: grafana.ini.server for "grafana.ini".server.
func (i *intent) splitKeys() (found []finding.Finding) {
	leaves := slices.DeleteFunc(slices.Clone(i.written), func(leaf values.Leaf) bool { return !addsMap(i.before.Values, leaf) })
	if len(leaves) == 0 { // Most edits end here, without the chart's defaults.
		return nil
	}
	effective, _ := i.app.Chart.Effective(i.before.Values) // The check of the schema reports this error.
	leaves = slices.DeleteFunc(leaves, func(leaf values.Leaf) bool { return !addsMap(effective, leaf) })
	for _, leaf := range leaves[:min(len(leaves), maxTried)] {
		meant := findDottedKey(effective, leaf.Path)
		// A path of the same length has joined no keys, so nothing was split.
		if meant == nil || len(meant) == len(leaf.Path) {
			continue
		}
		shown := overridestate.ShownKey(i.app.Detector, meant)
		found = append(found, FindingAt(i.app, leaf.Path, ruleDotted, finding.Error,
			"this creates a nested map, although the app has a key with dots: "+shown.String(), finding.Prose("write the path as "+finding.ShellQuote(shown.Name()))))
	}
	return found
}

// addsMap reports whether setting leaf in root creates a map. That is so if the leaf's parent in root is not a map with keys.
func addsMap(root map[string]any, leaf values.Leaf) bool {
	parent, _ := values.At(root, leaf.Path[:len(leaf.Path)-1]).(map[string]any)
	return len(leaf.Path) > 1 && len(parent) == 0
}

// findDottedKey finds the existing key that the user probably meant by a path. For a.b.c, that can be "a.b".c, whose first key
// has a dot in its name. It returns nil if root has no such key.
func findDottedKey(root map[string]any, path values.Path) values.Path {
	var names []string
	for i, step := range path {
		names = append(names, step.Key)
		name := strings.Join(names, ".")
		value, isSet := root[name]
		inner, _ := value.(map[string]any)
		if isSet && i == len(path)-1 {
			return values.Path{}.Key(name)
		}
		if inner == nil {
			continue
		}
		if below := findDottedKey(inner, path[i+1:]); below != nil {
			return slices.Concat(values.Path{}.Key(name), below)
		}
	}
	return nil
}
