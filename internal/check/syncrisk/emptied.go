package syncrisk

import (
	"encoding/base64"
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// RuleEmptied is the rule for a template that writes an empty value, because a change takes its key out of the values.
const RuleEmptied = "value-emptied"

// emptySetting matches a name without a value: --limit= or "limit": "" at the end of a line, or --limit= within a command. One
// of its two groups captures the name with its separator.
var emptySetting = regexp.MustCompile(`(?m)(\S+[:=]) *(?:""|''|null|<nil>)?,?$|(\S+=)(?:""|'')?[ \t]`)

// emptiedField is a field of an object that has lost a value.
type emptiedField struct {
	at values.Path
	// had is the text that is gone: the whole field, or the rest of a line after the name of a setting.
	had string
}

// newEmptyValues notes an object with a field that has lost its value, if a key that the change takes away had that value.
func (s *syncing) newEmptyValues(e Edit) []Note {
	if e.Change != manifest.Changed || len(s.After.Releases) == 0 {
		return nil
	}
	for _, field := range emptiedFields(nil, e.Before.Tree, e.After.Tree) {
		isCause := func(lost string) bool {
			return strings.Contains(field.had, lost) || field.had == base64.StdEncoding.EncodeToString([]byte(lost))
		}
		leavesToAutoscaler := field.at.String() == "spec.replicas"
		if !leavesToAutoscaler && slices.ContainsFunc(s.lostValues(), isCause) {
			note := e.note(RuleEmptied, finding.Warning, "this field becomes empty, because the change removes the Helm key that fills it", "set the key to a value instead of removing it")
			note.At = field.at
			return []Note{note}
		}
	}
	return nil
}

// emptiedFields compares two versions of the value at a path. It returns the fields that become null or "", and the texts that
// gain a setting without a value. A field that is left out does not count.
func emptiedFields(at values.Path, before, after any) (found []emptiedField) {
	switch old := before.(type) {
	case nil:
		return nil
	case object:
		now, _ := after.(object)
		for _, key := range slices.Sorted(maps.Keys(old)) {
			if value, isKept := now[key]; isKept && !values.Equal(old[key], value) {
				found = append(found, emptiedFields(at.Key(key), old[key], value)...)
			}
		}
		return found
	case []any:
		now, _ := after.([]any)
		return emptiedItems(at, old, now)
	}
	if after == nil || after == "" {
		return []emptiedField{{at, fmt.Sprint(before)}}
	}
	text, _ := after.(string)
	return emptiedSettings(at, fmt.Sprint(before), text)
}

// emptiedItems is like emptiedFields for two lists. It pairs their items by name, or by position if the lengths are equal.
// Otherwise it compares their strings as the lines of one text.
func emptiedItems(at values.Path, before, after []any) (found []emptiedField) {
	named := map[string]any{}
	for _, item := range before {
		named[kubefields.NestedString(item, "name")] = item
	}
	for i, item := range after {
		switch name := kubefields.NestedString(item, "name"); {
		case name != "":
			found = append(found, emptiedFields(at.Index(i), named[name], item)...)
		case len(before) == len(after):
			found = append(found, emptiedFields(at.Index(i), before[i], item)...)
		}
	}
	if len(before) == len(after) {
		return found
	}
	asText := func(items []any) string { return strings.Join(kubefields.NestedStrings(items), "\n") }
	return append(found, emptiedSettings(at, asText(before), asText(after))...)
}

// emptiedSettings returns a field for each setting that has a value in the earlier text, and none in the later one.
func emptiedSettings(at values.Path, before, after string) (found []emptiedField) {
	const most = 20 // Each name costs a search of the earlier text.
	isSeen := map[string]bool{}
	for _, match := range emptySetting.FindAllStringSubmatch(before, -1) {
		isSeen[match[1]+match[2]] = true
	}
	searched := 0
	for _, match := range emptySetting.FindAllStringSubmatch(after, -1) {
		name := match[1] + match[2]
		if isSeen[name] || searched == most {
			continue
		}
		isSeen[name] = true
		searched++
		for line := range strings.Lines(before) {
			if _, value, hasName := strings.Cut(line, name); hasName {
				found = append(found, emptiedField{at, value})
			}
		}
	}
	return found
}

// findLostValues returns the texts of the values that the charts get before a change, and whose keys are absent or null after it.
func findLostValues(c Change) (texts []string) {
	for i := range min(len(c.Before.Releases), len(c.After.Releases)) {
		texts = append(texts, lostValuesOf(c.Before.Releases[i], c.After.Releases[i])...)
	}
	return slices.DeleteFunc(texts, func(text string) bool { return text == "" })
}

// lostValuesOf does the work of findLostValues for one chart. A key that only a new version of the chart drops does not count.
func lostValuesOf(before, after helmtemplate.Input) (texts []string) {
	edited := values.Differences(before.Values, after.Values, math.MaxInt)
	if len(edited) == 0 {
		return nil
	}
	was, _ := before.Chart.Effective(before.Values) // Both sides have rendered with these values.
	is, _ := after.Chart.Effective(after.Values)
	for _, key := range edited {
		old, _ := values.Lookup(was, key)
		for _, leaf := range values.Leaves(old, key) {
			if now, _ := values.Lookup(is, leaf.Path); now == nil {
				texts = append(texts, scalarsOf(leaf.Value)...)
			}
		}
	}
	return texts
}

// scalarsOf returns a value as a template prints it, or the items of a list.
func scalarsOf(value any) (texts []string) {
	switch v := value.(type) {
	case nil, object:
		return nil
	case []any:
		for _, item := range v {
			texts = append(texts, scalarsOf(item)...)
		}
		return texts
	}
	return []string{fmt.Sprint(value)}
}
