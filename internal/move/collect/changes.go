package collect

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/hunks"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maskedChanges returns the changed keys of a custom file, such as "+ resources.limits.memory: 2Gi", with possible secrets
// masked. It also masks the secrets of the app's managed file. If no value changes, or a custom file does not parse, it
// returns the changed lines.
func maskedChanges(before, after, managed string, detector *secret.Detector) (lines []string) {
	old, errOld := values.Parse("", []byte(before))
	now, errNow := values.Parse("", []byte(after))
	if errOld != nil || errNow != nil {
		return maskedDiff(before, after, detector)
	}
	platform, _ := values.DecodeObject("", []byte(managed)) // An invalid file has no values.
	masker := mask.New(detector, old.Values, now.Values, platform)
	shownOld, shownNow := masker.Trees(nil, old.Values, now.Values)
	for _, change := range treediff.Changes(shownOld, shownNow) {
		lines = append(lines, changeLines(change)...)
	}
	if len(lines) == 0 {
		return maskedDiff(before, after, detector)
	}
	if len(lines) > maxDiff {
		lines = append(lines[:maxDiff], "…")
	}
	for i, line := range lines {
		lines[i] = finding.Visible(line)
	}
	return lines
}

// changeLines returns the old and the new value of a key. Of a text with several lines, it returns only the changed ones.
func changeLines(c treediff.Change) []string {
	old, _ := c.Before.(string)
	now, _ := c.After.(string)
	if !strings.Contains(old, "\n") || !strings.Contains(now, "\n") {
		return slices.Concat(valueLines("-", c.Path, c.Before), valueLines("+", c.Path, c.After))
	}
	lines := []string{"  " + itempath.String(c.Path) + ":"}
	noContext := func(string) bool { return false }
	for _, line := range hunks.Changed(hunks.Of(old, now, noContext)) {
		lines = append(lines, line[:1]+"   "+line[1:])
	}
	return lines
}

// valueLines returns a line with the whole path for each value in a map, and one line for any other value.
func valueLines(sign string, path treediff.Path, value any) (lines []string) {
	if treediff.IsAbsent(value) {
		return nil
	}
	fields, _ := value.(map[string]any)
	if len(fields) == 0 {
		return []string{sign + " " + itempath.String(path) + ": " + oneLine(value)}
	}
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		below := slices.Concat(path, treediff.Path{{Key: key}})
		lines = append(lines, valueLines(sign, below, fields[key])...)
	}
	return lines
}

// oneLine returns a scalar as YAML if that takes one line. It returns any other value as JSON.
func oneLine(value any) string {
	text, err := values.Marshal(value)
	_, isList := value.([]any)
	line := strings.TrimSuffix(string(text), "\n")
	if err != nil || isList || strings.Contains(line, "\n") {
		return phrase.JSON(value)
	}
	return line
}
