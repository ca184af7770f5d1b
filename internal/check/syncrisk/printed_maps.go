package syncrisk

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// RuleGoMap is the rule for a map of the values that a template prints as map[level:debug].
const RuleGoMap = "override-go-map"

// goMap matches the start of a map as a template prints it without toYaml, and captures its first key.
var goMap = regexp.MustCompile(`\bmap\[([^\]\s:]+):`)

// newPrintedMaps notes an object that gains a text in which a map of the app's values has the form that Go gives it.
func (s *syncing) newPrintedMaps(e Edit) []Note {
	if e.Change == "" || !strings.Contains(e.texts[1], "map[") {
		return nil
	}
	before, after := phrase.JSON(e.Before.Tree), phrase.JSON(e.After.Tree)
	if len(goMap.FindAllStringIndex(after, -1)) <= len(goMap.FindAllStringIndex(before, -1)) {
		return nil
	}
	keys := map[string]bool{}
	for _, release := range s.After.Releases {
		addKeys(keys, release.Values)
		addKeys(keys, s.editedDefaults(release))
	}
	isFromValues := func(match []string) bool { return keys[match[1]] }
	if !slices.ContainsFunc(goMap.FindAllStringSubmatch(after, -1), isFromValues) {
		return nil
	}
	const message = "a template expects a plain value, but gets a map, which it prints as map[...]"
	return []Note{e.note(RuleGoMap, finding.Warning, message, `set a plain value; if a key has dots, quote it in a file, or write each dot as \. in --set`)}
}

// editedDefaults returns the defaults of a chart if the change touches a values.yaml, and otherwise nil. The user cannot
// correct the defaults of somebody else's chart.
func (s *syncing) editedDefaults(release helmtemplate.Input) object {
	if !slices.ContainsFunc(s.Files, func(file string) bool { return path.Base(file) == "values.yaml" }) {
		return nil
	}
	defaults, _, _ := release.Chart.Defaults() // The chart has rendered with them.
	return defaults
}

// addKeys adds the keys of all maps in a value to a set.
func addKeys(keys map[string]bool, value any) {
	switch v := value.(type) {
	case object:
		for key, item := range v {
			keys[key] = true
			addKeys(keys, item)
		}
	case []any:
		for _, item := range v {
			addKeys(keys, item)
		}
	}
}
