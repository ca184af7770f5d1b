package keysearch

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// This file is for the maps and lists of which a template makes one text for each entry: an argument such as
// --NAME=VALUE, or a line of a file. A marker shows what the template writes around the entry.

// markedValue is the value of a marker's entry in a map. The name of the entry is the marker.
const markedValue = "markedvalue"

func (s shape) isOfTexts() bool { return s == asTextsOfList || s == asTextsOfMap }

// changedTexts returns the strings that the goal adds to or removes from a list, or the lines that it adds to or removes
// from a text. Each has a Before or an After, and no path. It returns nil for any other goal.
func (g *goal) changedTexts() (texts []treediff.Change) {
	before, wasText := g.Before.(string)
	after, isText := g.After.(string)
	if treediff.IsItem(g.Path) {
		if wasText {
			texts = append(texts, treediff.Change{Before: before, After: treediff.Absent{}})
		}
		if isText {
			texts = append(texts, treediff.Change{Before: treediff.Absent{}, After: after})
		}
		return texts
	}
	if !wasText || !isText {
		return nil
	}
	for _, line := range linesOnlyIn(before, after) {
		texts = append(texts, treediff.Change{Before: line, After: treediff.Absent{}})
	}
	removed := len(texts)
	for _, line := range linesOnlyIn(after, before) {
		texts = append(texts, treediff.Change{Before: treediff.Absent{}, After: line})
	}
	changesLines := removed > 0 && removed < len(texts) // Other routes find the keys that make up a line.
	if changesLines {
		return nil
	}
	return texts
}

// linesOnlyIn returns the lines of a text that are not blank, and that the other text lacks.
func linesOnlyIn(text, other string) []string {
	isInOther := map[string]bool{}
	for _, line := range treediff.SplitLines(other) {
		isInOther[line] = true
	}
	return group.Where(treediff.SplitLines(text), func(line string) bool { return strings.TrimSpace(line) != "" && !isInOther[line] })
}

// entryChange returns the change of the route's map or list that adds an entry. A list ignores the value.
func (r route) entryChange(name, value string) treediff.Change {
	if r.shape == asTextsOfMap {
		return treediff.Change{Path: treediff.Path{{Key: name}}, Before: treediff.Absent{}, After: value}
	}
	return treediff.Change{Path: treediff.Path{{IsIndex: true}}, Before: treediff.Absent{}, After: name}
}

// markedText returns the item or the line that the probe's marker has become in a version of the object, or "".
func (p *probe) markedText(object map[string]any) string {
	var texts []string
	switch field := treediff.At(object, p.goal.Path[:p.depth]).(type) {
	case string:
		texts = treediff.SplitLines(field)
	case []any:
		for _, item := range field {
			text, _ := item.(string)
			texts = append(texts, text)
		}
	}
	if i := slices.IndexFunc(texts, func(text string) bool { return p.Index(text) >= 0 }); i >= 0 {
		return texts[i]
	}
	return ""
}

// stepsForTexts returns the changes of the probe's key that give the wanted texts. It returns nil if one of those has
// another form than the marked text.
func (p *probe) stepsForTexts(marked string) (steps []step) {
	prefix, rest, _ := strings.Cut(marked, p.Text())
	separator, suffix, hasValue := strings.Cut(rest, markedValue)
	for _, c := range p.goal.changedTexts() {
		isRemoval := treediff.IsAbsent(c.After)
		text, _ := c.After.(string)
		if isRemoval {
			text, _ = c.Before.(string)
		}
		text, hasPrefix := strings.CutPrefix(text, prefix)
		name, hasSuffix := strings.CutSuffix(text, rest)
		value := ""
		if hasValue { // A text without the separator, such as --verbose, gets an entry with an empty value.
			text, hasSuffix = strings.CutSuffix(text, suffix)
			name, value, _ = strings.Cut(text, separator)
		}
		if !hasPrefix || !hasSuffix || name == "" {
			return nil
		}
		change := p.entryChange(name, value)
		if isRemoval {
			change.Before, change.After = change.After, change.Before
		}
		steps = append(steps, step{probe: p, change: change})
	}
	return steps
}
