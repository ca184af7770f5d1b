package overridestate

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// answers returns advice for the user: the commands that resolve the conflicts that m has at key.
func (j *judge) answers(key values.Path, m Merged) finding.Advice {
	_, isDecidable := m.Decided()
	edit := finding.Command("kubectl apl edit", j.ID.String(), "--path", key.String())
	switch {
	case m.Has(treediff.Dropped):
		return j.command("--keep", key) + " to keep the last value, or --unset for the chart's default"
	case m.Has(treediff.Undone):
		return j.command("--follow", key) + " to accept the platform's change; to keep your own change, redo it with --set, --append or --remove"
	case !isDecidable:
		return edit + " to merge both by hand"
	case !treediff.AreDecidable(m.Conflicts):
		return j.command("--follow", key) + " to merge both and prefer your text, or " + edit
	}
	return j.command("--follow", key) + " to prefer your edits, or --keep to stop following"
}

// sides holds the changes of the platform and of the user that are in conflict, as phrases without secrets.
type sides struct {
	platform, user []string
}

// describeConflicts returns a message about the conflicts in m. It says where they are, what the platform and the override
// each change there, and which other changes of the platform the override still lacks, as before reconcile has run.
func (j *judge) describeConflicts(leaf values.Leaf, m Merged) string {
	var causes []string
	for _, c := range m.Conflicts {
		causes = append(causes, DescribeConflict(leaf.Path, c, j.masker().Path))
	}
	text := joinFirst(slices.Compact(causes))
	if m.Has(treediff.Dropped) {
		return text
	}
	s := j.sidesOf(leaf, m)
	isShown := func(change string) bool { return slices.Contains(s.platform, change) }
	heldBack := slices.DeleteFunc(j.missingChanges(leaf, m.held()), isShown)
	for _, part := range []struct {
		intro   string
		phrases []string
	}{{"The platform ", s.platform}, {"The override ", s.user}, {"Also held back: the platform ", heldBack}} {
		if len(part.phrases) > 0 {
			text += ". " + part.intro + joinFirst(part.phrases)
		}
	}
	return text
}

// sidesOf describes what the platform and the user have each changed in a merge with conflicts. Secrets are masked.
func (j *judge) sidesOf(leaf values.Leaf, m Merged) sides {
	if m.Has(treediff.Undone) {
		return sides{platform: j.missingChanges(leaf, m.Value)}
	}
	masked, masker := j.masked(leaf.Path, m.Base, m.Last, m.Managed)
	versions := maskedMerge{
		base: masked[0], user: masked[1], platform: masked[2],
		shownKey: func() values.Path { return j.shownKey(leaf) }, masker: masker,
	}
	return versions.describe(m.Conflicts)
}

// missingChanges describes the changes of the platform that a merged value has, and the override lacks. Secrets are masked.
func (j *judge) missingChanges(leaf values.Leaf, value any) []string {
	if same(leaf.Value, value) {
		return nil
	}
	masked, masker := j.masked(leaf.Path, leaf.Value, value)
	override, merged := masked[0], masked[1]
	return changePhrases(j.shownKey(leaf), nil, override, merged, masker)
}

// maskedMerge holds the three values of a three-way merge, with their secrets masked.
type maskedMerge struct {
	base, user, platform any
	shownKey             func() values.Path // It can be slow.
	masker               *mask.Masker
}

// describe lists what each side has changed at the conflicts.
func (m maskedMerge) describe(conflicts []treediff.Conflict) (s sides) {
	for _, conflict := range conflicts {
		byPlatform, byUser := m.changesAt(conflict.Path)
		s.platform = appendNew(s.platform, byPlatform)
		s.user = appendNew(s.user, byUser)
	}
	return s
}

// changesAt describes what each side has changed at a path. In a multi-line text, it prefers the lines that both have changed.
func (m maskedMerge) changesAt(path treediff.Path) (byPlatform, byUser []string) {
	byPlatform, byUser = linesInConflict(treediff.At(m.base, path), treediff.At(m.user, path), treediff.At(m.platform, path))
	if byPlatform != nil {
		return byPlatform, byUser
	}
	return m.changesFromBase(m.platform, path), m.changesFromBase(m.user, path)
}

// changesFromBase describes how one side of the merge differs from the base at a path.
func (m maskedMerge) changesFromBase(side any, path treediff.Path) []string {
	return changePhrases(m.shownKey(), path, treediff.At(m.base, path), treediff.At(side, path), m.masker)
}

// appendNew appends the items of more that texts does not have yet. It modifies more.
func appendNew(texts, more []string) []string {
	return append(texts, slices.DeleteFunc(more, func(text string) bool { return slices.Contains(texts, text) })...)
}

// linesInConflict describes what each side does to the lines of base that both sides change. It returns nil unless all three
// values are multi-line texts.
func linesInConflict(base, ours, theirs any) (theirPhrases, ourPhrases []string) {
	var lines [3][]string
	for i, value := range []any{base, ours, theirs} {
		content, isText := value.(string)
		if !isText || !IsMergeable(content) {
			return nil, nil
		}
		lines[i] = treediff.SplitLines(content)
	}
	for _, c := range treediff.Chunks(lines[0], lines[1], lines[2]) {
		if c.IsConflict() {
			theirPhrases = append(theirPhrases, linePhrase(c.Base, c.Theirs))
			ourPhrases = append(ourPhrases, linePhrase(c.Base, c.Ours))
		}
	}
	return theirPhrases, ourPhrases
}

// changePhrases returns a phrase for each difference between two values, such as `changes env[name=A].value from 1 to 2`.
// Both values are at the given path below the key. A multi-line text gets a phrase for each changed group of lines.
func changePhrases(key values.Path, at treediff.Path, before, after any, masker *mask.Masker) (phrases []string) {
	for _, c := range treediff.Changes(before, after) {
		c.Path = slices.Concat(at, c.Path)
		old, wasText := c.Before.(string)
		now, isText := c.After.(string)
		switch {
		case wasText && isText && IsMergeable(old):
			// A three-way merge in which our side is unchanged is a plain diff.
			oldLines, newLines := treediff.SplitLines(old), treediff.SplitLines(now)
			for _, chunk := range treediff.Chunks(oldLines, oldLines, newLines) {
				if chunk.IsTheirs() {
					phrases = append(phrases, linePhrase(chunk.Base, chunk.Theirs))
				}
			}
		case treediff.IsAbsent(c.Before), treediff.IsAbsent(c.After):
			phrases = append(phrases, describeChange(key, c, masker))
		default:
			from, to := mask.Shorten(c.Before, c.After)
			place := itempath.String(itempath.Mask(pathBelow(key, c.Path), masker.Path))
			phrases = append(phrases, "changes "+place+" from "+from+" to "+to)
		}
	}
	return phrases
}

// linePhrase describes the replacement of some lines. It quotes them with backticks, since they often have quotes.
func linePhrase(before, after []string) string {
	quote := func(lines []string) string {
		trimmed := make([]string, len(lines))
		for i, line := range lines {
			trimmed[i] = strings.TrimSpace(line)
		}
		return "`" + phrase.Cut(strings.Join(trimmed, " ⏎ "), maxQuoted) + "`"
	}
	switch {
	case len(before) == 0:
		return "adds " + quote(after)
	case len(after) == 0:
		return "removes " + quote(before)
	}
	return "changes " + quote(before) + " to " + quote(after)
}

// maxQuoted limits the characters of the lines that a message quotes at once.
const maxQuoted = 160
