package appedit

import (
	"context"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// goMap matches the start of a map as a template prints it without toYaml.
var goMap = regexp.MustCompile(`\bmap\[[^\]\s]+:`)

// newMaps checks the written values that create a map where the app had no map. It returns findings if a key with dots was
// split by mistake, or if a template prints the new map as map[...].
func (i *intent) newMaps(ctx context.Context) []finding.Finding {
	leaves := slices.DeleteFunc(slices.Clone(i.written), func(leaf values.Leaf) bool { return !addsMap(i.before.Values, leaf) })
	if len(leaves) == 0 { // Most edits end here, without the chart's defaults.
		return nil
	}
	effective, _ := i.app.Chart.Effective(i.before.Values) // The check of the schema reports this error.
	leaves = slices.DeleteFunc(leaves, func(leaf values.Leaf) bool { return !addsMap(effective, leaf) })
	if len(leaves) == 0 {
		return nil
	}
	if found := i.splitKeys(effective, leaves); found != nil {
		return found
	}
	return i.printedMaps(ctx, leaves[0].Path)
}

// splitKeys refuses a path that spells a key with dots as several keys: grafana.ini.server for "grafana.ini".server.
func (i *intent) splitKeys(effective map[string]any, leaves []values.Leaf) (found []finding.Finding) {
	for _, leaf := range leaves[:min(len(leaves), maxTried)] {
		meant := findDottedKey(effective, leaf.Path)
		// A path of the same length has joined no keys, so nothing was split.
		if meant == nil || len(meant) == len(leaf.Path) {
			continue
		}
		shown := overridestate.ShownKey(i.app.Detector, meant)
		found = append(found, FindingAt(i.app, leaf.Path, ruleDotted, finding.Error,
			"this makes a new map, although the app has a key with dots: "+shown.String(), finding.Prose("write the path as "+finding.ShellQuote(shown.Name()))))
	}
	return found
}

// printedMaps warns at a key if the edit makes a template print a map as Go does.
func (i *intent) printedMaps(ctx context.Context, key values.Path) []finding.Finding {
	printed := countGoMaps(ctx, i.after)
	if printed == 0 || printed <= countGoMaps(ctx, i.before) {
		return nil
	}
	return []finding.Finding{FindingAt(i.app, key, ruleGoMap, finding.Warning,
		"a template expects a plain value here, and prints the new map as map[...]", `if the key has dots, write each as \. in the path; otherwise set a plain value`)}
}

// addsMap reports whether setting leaf in root creates a map. That is so if the leaf's parent in root is not a map with
// keys, or if the leaf is a list with maps where root has no such list.
func addsMap(root map[string]any, leaf values.Leaf) bool {
	hasMaps := func(value any) bool {
		items, _ := value.([]any)
		return slices.ContainsFunc(items, func(item any) bool { return phrase.Type(item) == "a map" })
	}
	parent, _ := values.At(root, leaf.Path[:len(leaf.Path)-1]).(map[string]any)
	isInNewMap := len(leaf.Path) > 1 && len(parent) == 0
	addsMapsToList := hasMaps(leaf.Value) && !hasMaps(values.At(root, leaf.Path))
	return isInNewMap || addsMapsToList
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

func countGoMaps(ctx context.Context, a cause.App) (count int) {
	_, output, _ := a.TryPinned(ctx) // The effect reports a chart that does not render.
	for _, text := range output.Texts {
		if strings.Contains(text.Content, "map[") {
			count += len(goMap.FindAllStringIndex(text.Content, -1))
		}
	}
	return count
}
