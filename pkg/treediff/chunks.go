package treediff

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// Chunk is a part of a text, as its base and two later versions have it.
type Chunk struct{ Base, Ours, Theirs []string }

// IsTheirs reports whether only their side changes the chunk.
func (c Chunk) IsTheirs() bool {
	return slices.Equal(c.Ours, c.Base) && !slices.Equal(c.Theirs, c.Base)
}

// IsConflict reports whether the sides change the chunk in different ways.
func (c Chunk) IsConflict() bool {
	return !slices.Equal(c.Ours, c.Base) && !slices.Equal(c.Theirs, c.Base) && !slices.Equal(c.Ours, c.Theirs)
}

// merged returns the lines of the side that changes the chunk, and ours in a conflict.
func (c Chunk) merged() []string {
	if c.IsTheirs() {
		return c.Theirs
	}
	return c.Ours
}

// Chunks divides three versions of some lines, as diff3 does. Unlike in git, changes of adjacent lines are no conflict.
func Chunks(base, ours, theirs []string) (chunks []Chunk) {
	spans := slices.Concat(spansOf(base, ours, true), spansOf(base, theirs, false))
	slices.SortStableFunc(spans, func(a, b span) int { return cmp.Or(a.start-b.start, a.end-b.end) })
	done := 0
	addUnchanged := func(end int) {
		if same := base[done:end]; len(same) > 0 {
			chunks = append(chunks, Chunk{Base: same, Ours: same, Theirs: same})
		}
	}
	for len(spans) > 0 {
		start, end, count := spans[0].start, spans[0].end, 1
		for ; count < len(spans); count++ {
			next := spans[count]
			bothInsert := start == end && next.end == end
			if next.start >= end && !bothInsert {
				break
			}
			end = max(end, next.end)
		}
		addUnchanged(start)
		whole := span{start: start, end: end}
		chunks = append(chunks, Chunk{Base: base[start:end], Ours: whole.side(base, spans[:count], true), Theirs: whole.side(base, spans[:count], false)})
		spans = spans[count:]
		done = end
	}
	addUnchanged(len(base))
	return chunks
}

// side returns the lines that one side has in place of a part of the base.
func (s span) side(base []string, spans []span, isOurs bool) (lines []string) {
	done := s.start
	for _, change := range spans {
		if change.isOurs == isOurs {
			lines = slices.Concat(lines, base[done:change.start], change.lines)
			done = change.end
		}
	}
	return append(lines, base[done:s.end]...)
}

// spansOf returns the changes of some lines. Where as many lines replace others, each is a change by itself.
func spansOf(base, other []string, isOurs bool) (spans []span) {
	for _, s := range spansBetween(base, other) {
		s.isOurs = isOurs
		if s.end-s.start != len(s.lines) {
			spans = append(spans, s)
			continue
		}
		for i := range s.lines {
			spans = append(spans, span{start: s.start + i, end: s.start + i + 1, lines: s.lines[i : i+1], isOurs: isOurs})
		}
	}
	return spans
}

// WithMarkers merges two versions of a text. It leaves each conflict between the markers of git, under the given names.
func WithMarkers(base, ours, theirs, ourName, theirName string) string {
	var lines []string
	for _, c := range Chunks(SplitLines(base), SplitLines(ours), SplitLines(theirs)) {
		if !c.IsConflict() {
			lines = append(lines, c.merged()...)
			continue
		}
		lines = slices.Concat(lines, []string{"<<<<<<< " + ourName}, c.Ours, []string{"======="}, c.Theirs, []string{">>>>>>> " + theirName})
	}
	return joinLike(lines, ours)
}

// PreferOurs merges two versions of a text. Where both change a line, it merges their words, and takes our line if those
// conflict too. If the texts are YAML, it reports whether the merged lines agree with the merge of their structures.
func PreferOurs(base, ours, theirs string) (merged string, ok bool) {
	var lines []string
	for _, c := range Chunks(SplitLines(base), SplitLines(ours), SplitLines(theirs)) {
		lines = append(lines, c.decided()...)
	}
	merged = joinLike(lines, ours)
	return merged, agreesInStructure(base, ours, theirs, merged)
}

// agreesInStructure allows any value in a field that both sides change, since its words may have been merged.
func agreesInStructure(base, ours, theirs, merged string) bool {
	var trees [4]any
	for i, content := range []string{base, ours, theirs, merged} {
		var isYAML bool
		trees[i], isYAML = structureOf(content)
		if !isYAML {
			return i < len(trees)-1
		}
	}
	want, conflicts := Apply(Diff(trees[0], trees[1]), trees[2])
	for _, c := range conflicts {
		if field, isString := At(trees[3], c.Path).(string); isString {
			want, _ = Apply([]Edit{{Path: c.Path, Value: field, Was: At(want, c.Path)}}, want)
		}
	}
	isOnlyOrder := func(c Change) bool {
		before, after, areLists := both[[]any](c.Before, c.After)
		return areLists && len(before) == len(after)
	}
	return !slices.ContainsFunc(Changes(want, trees[3]), func(c Change) bool { return !isOnlyOrder(c) })
}

func (c Chunk) decided() []string {
	if !c.IsConflict() {
		return c.merged()
	}
	if len(c.Base) == 0 {
		setsTheSame := len(c.Theirs) == 1 && Hunk{Add: c.Ours}.addsSettingOf(settingNames(c.Theirs))
		if setsTheSame {
			return c.Ours
		}
		return slices.Concat(c.Theirs, c.Ours)
	}
	var words []string
	for _, part := range Chunks(wordsOf(c.Base), wordsOf(c.Ours), wordsOf(c.Theirs)) {
		if part.IsConflict() {
			return c.Ours
		}
		words = append(words, part.merged()...)
	}
	return strings.Split(strings.ReplaceAll(strings.Join(words, ""), lineBreak, "\n"), "\n")
}

// word matches a name such as a host's, a run of spaces, or any other character.
var word = regexp.MustCompile(`[\pL\pN_.-]+| +|.`)

// lineBreak stands for a newline among words, which are compared as lines. No YAML file can hold it as it is.
const lineBreak = "\x00"

func wordsOf(lines []string) []string { return word.FindAllString(strings.Join(lines, lineBreak), -1) }
