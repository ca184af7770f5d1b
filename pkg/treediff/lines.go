package treediff

import (
	"regexp"
	"slices"
	"strings"
)

// maxContext limits the lines that a hunk keeps of each side.
const maxContext = 8

// Lines is the edit of a text.
type Lines struct {
	Hunks []Hunk
	// FinalNewline is set if the edit adds or removes the newline at the end of the text.
	FinalNewline *bool
	// Structure is a digest of what the edit does to the YAML in the text, or "" if the text is not YAML.
	Structure string
}

// Hunk replaces adjacent lines.
type Hunk struct {
	Remove, Add []string
	// After and Before hold as many lines from above and below as it takes to find the place. Each is empty at that end
	// of the text, and both are if the text had the lines of Remove only once.
	After, Before []string
	// Repeats is true if the text already had a setting with the name of an added one.
	Repeats bool
}

// text is a text without its final newline, as lines.
type text struct {
	lines  []string
	places map[string][]int // by line
}

func newText(content string) text { return newLines(SplitLines(content)) }

func newLines(lines []string) text {
	t := text{lines: lines, places: map[string][]int{}}
	for i, line := range t.lines {
		t.places[line] = append(t.places[line], i)
	}
	return t
}

// SplitLines returns the lines of a text, without their newlines.
func SplitLines(content string) []string {
	return strings.Split(strings.TrimSuffix(content, "\n"), "\n")
}

// joinLike joins lines, with a final newline if another text has one.
func joinLike(lines []string, other string) string {
	if strings.HasSuffix(other, "\n") {
		return strings.Join(lines, "\n") + "\n"
	}
	return strings.Join(lines, "\n")
}

// find returns the lines at which a block starts. The block must not be empty.
func (t text) find(block []string) (starts []int) {
	rarest := 0
	for i, line := range block {
		if len(t.places[line]) < len(t.places[block[rarest]]) {
			rarest = i
		}
	}
	for _, place := range t.places[block[rarest]] {
		if start := place - rarest; t.has(block, start) {
			starts = append(starts, start)
		}
	}
	return starts
}

func (t text) has(block []string, start int) bool {
	return start >= 0 && start+len(block) <= len(t.lines) && slices.Equal(t.lines[start:start+len(block)], block)
}

// diffTexts returns nil unless the first string has lines, and the edit can find its places among them again.
func diffTexts(before, after string) *Lines {
	if !strings.Contains(before, "\n") {
		return nil
	}
	old := newText(before)
	lines := &Lines{Structure: structureDigest(before, after)}
	if hasNewline := strings.HasSuffix(after, "\n"); hasNewline != strings.HasSuffix(before, "\n") {
		lines.FinalNewline = &hasNewline
	}
	names := settingNames(old.lines)
	for _, found := range spansBetween(old.lines, SplitLines(after)) {
		hunk := old.hunk(found)
		hunk.Repeats = lines.Structure == "" && hunk.addsSettingOf(names)
		lines.Hunks = append(lines.Hunks, hunk)
	}
	if again, cause := lines.apply(before); cause != "" || again != after {
		return nil
	}
	return lines
}

func (t text) hunk(s span) (h Hunk) {
	h.Remove = append(h.Remove, t.lines[s.start:s.end]...)
	h.Add = s.lines
	if len(h.Remove) > 0 && len(t.find(h.Remove)) == 1 {
		return h
	}
	return t.withContext(h, s.start)
}

// withContext adds the lines around a hunk that starts at a line.
func (t text) withContext(h Hunk, start int) Hunk {
	end := start + len(h.Remove)
	for size := 1; size <= min(start, maxContext) && (size == 1 || len(t.find(h.After)) > 1); size++ {
		h.After = t.lines[start-size : start]
	}
	for size := 1; size <= min(len(t.lines)-end, maxContext) && (size == 1 || len(t.find(h.Before)) > 1); size++ {
		h.Before = t.lines[end : end+size]
	}
	return h
}

// setting matches a line such as "name = value" or "name: value".
var setting = regexp.MustCompile(`^\s*([\w.-]+)\s*[=:]`)

func settingNames(lines []string) map[string]bool {
	names := map[string]bool{}
	for _, line := range lines {
		if match := setting.FindStringSubmatch(line); match != nil {
			names[match[1]] = true
		}
	}
	return names
}

// addsSettingOf reports whether the hunk adds a setting that has one of the names, and does not replace it.
func (h Hunk) addsSettingOf(names map[string]bool) bool {
	replaced := settingNames(h.Remove)
	for name := range settingNames(h.Add) {
		if names[name] && !replaced[name] {
			return true
		}
	}
	return false
}

func (a *applier) applyLines(e Edit, value any) any {
	content, isText := value.(string)
	if !isText {
		a.conflict(e.Path, SameLines)
		return value
	}
	result, cause := e.Lines.apply(content)
	if cause != "" {
		a.conflict(e.Path, cause)
		return value
	}
	return result
}

// apply returns the edited text, or the cause of a conflict. Where both sides insert lines, only YAML shows which order is
// right. The edit's lines come last if that gives them their meaning.
func (l *Lines) apply(content string) (result string, cause Cause) {
	for _, comesLast := range []bool{true, false} {
		result, fits := l.splice(content, comesLast)
		if !fits {
			return "", SameLines
		}
		if l.Structure == "" || result == content || structureDigest(content, result) == l.Structure {
			return result, ""
		}
	}
	return "", Structure
}

func (l *Lines) splice(content string, comesLast bool) (result string, fits bool) {
	t := newText(content)
	names := settingNames(t.lines)
	var lines []string
	done := 0
	for _, h := range l.Hunks {
		first, last := t.placesOf(h)
		if t.hasResultOf(h, first, last) {
			continue
		}
		isGuessed := first != last || !h.Repeats && h.addsSettingOf(names)
		start := first
		if comesLast {
			start = last
		}
		hasPlace := first != None && first <= last && start >= done
		isUncheckedGuess := isGuessed && l.Structure == ""
		if !hasPlace || isUncheckedGuess {
			return "", false
		}
		lines = append(lines, t.lines[done:start]...)
		lines = append(lines, h.Add...)
		done = start + len(h.Remove)
	}
	result = strings.Join(append(lines, t.lines[done:]...), "\n")
	hasNewline := strings.HasSuffix(content, "\n")
	if l.FinalNewline != nil {
		hasNewline = *l.FinalNewline
	}
	if hasNewline {
		result += "\n"
	}
	return result, true
}

// placesOf returns the first and the last line at which a hunk can start, or None. They differ if the text has gained
// lines where the hunk inserts some.
func (t text) placesOf(h Hunk) (first, last int) {
	only := func(block []string, offset int) int {
		if starts := t.find(block); len(starts) == 1 {
			return starts[0] + offset
		}
		return None
	}
	if len(h.Remove) > 0 && len(h.After)+len(h.Before) == 0 {
		first = only(h.Remove, 0)
		return first, first
	}
	first = 0
	if len(h.After) > 0 {
		first = only(h.After, len(h.After))
	}
	last = len(t.lines) - len(h.Remove)
	if len(h.Before) > 0 {
		last = only(h.Before, -len(h.Remove))
	}
	if !t.has(h.Remove, first) {
		first = last
	}
	if !t.has(h.Remove, last) {
		last = first
	}
	if !t.has(h.Remove, first) || len(h.Remove) > 0 && first != last {
		return None, None
	}
	return first, last
}

// hasResultOf reports whether the text has made the hunk's change by itself.
func (t text) hasResultOf(h Hunk, first, last int) bool {
	switch {
	case len(h.Add) == 0:
		return t.lacks(h)
	case len(h.Remove) > 0:
		return len(t.find(h.Remove)) == 0 && len(t.find(h.Add)) == 1
	}
	return slices.ContainsFunc(t.find(h.Add), func(start int) bool { return first <= start && start+len(h.Add) <= last })
}

// lacks reports whether the lines around a removal now stand next to each other.
func (t text) lacks(h Hunk) bool {
	around := slices.Concat(h.After, h.Before)
	switch {
	case len(around) == 0, len(t.find(slices.Concat(h.After, h.Remove, h.Before))) > 0:
		return false
	case len(h.After) == 0:
		return t.has(around, 0)
	case len(h.Before) == 0:
		return t.has(around, len(t.lines)-len(around))
	}
	return len(t.find(around)) == 1
}
