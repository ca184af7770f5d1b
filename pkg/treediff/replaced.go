package treediff

import (
	"regexp"
	"slices"
	"strings"
)

// A scalar in a list is its own identity, so a change of it is stored as a removal and an addition. If both sides change one
// scalar, such as a script, the merged list must still have only one version of it.

// isText reports whether a value is a string of several lines.
func isText(value any) bool {
	content, _ := value.(string)
	return strings.Contains(content, "\n")
}

// isScript reports whether a value is a string of several words or lines, unlike a host or a file's name.
func isScript(value any) bool {
	content, _ := value.(string)
	return strings.ContainsAny(content, " \n")
}

// isPlain reports whether an item is a scalar that has no name of a flag to know it by.
func isPlain(item any) bool { return isText(item) || IsScalar(item) && FlagName(item) == "" }

// letters matches a word without punctuation, such as one label of a host.
var letters = regexp.MustCompile(`[\pL\pN]+`)

// resemblance returns the share of the words of the longer string that both strings have. It is 0 for other values.
func resemblance(a, b any) float64 {
	first, second, _ := both[string](a, b) // Another value has no words.
	firstWords, secondWords := letters.FindAllString(first, -1), letters.FindAllString(second, -1)
	unmatched := map[string]int{}
	for _, w := range firstWords {
		unmatched[w]++
	}
	common := 0
	for _, w := range secondWords {
		if unmatched[w] > 0 {
			unmatched[w]--
			common++
		}
	}
	return float64(common) / float64(max(len(firstWords), len(secondWords), 1))
}

// closest returns the index of the first candidate that resembles an item most, or None if none can be a version of it.
func closest(item any, candidates []any) int {
	best, bestScore := None, 0.0
	for i, candidate := range candidates {
		if score := resemblance(item, candidate); score >= minSimilarity && score > bestScore {
			best, bestScore = i, score
		}
	}
	return best
}

// successor returns the one of g.Added that is the new version of a removed string, or None. The string was at the index
// removed, and g.Added has indexes in items.
func (g Gap) successor(removed int, was any, items []any) int {
	candidates := g.Added
	switch position := slices.Index(g.Removed, removed); {
	case position < 0:
		return None
	case len(g.Removed) == len(g.Added):
		candidates = g.Added[position : position+1]
	case len(g.Removed) > 1: // Any candidate could be the new version of another item.
		return None
	}
	if best := closest(was, itemsAt(items, candidates)); best != None {
		return candidates[best]
	}
	return None
}

func itemsAt(items []any, indexes []int) (picked []any) {
	for _, i := range indexes {
		picked = append(picked, items[i])
	}
	return picked
}

// pairWithScripts is like Pair, but also pairs a changed script with its old version.
func pairWithScripts(before, after []any) Pairs {
	pairs := Pair(before, after)
	for _, gap := range pairs.Gaps(len(before)) {
		for _, removed := range gap.Removed {
			if added := gap.successor(removed, before[removed], after); added != None && isScript(before[removed]) {
				pairs[added] = removed
			}
		}
	}
	return pairs
}

// gaps returns the gap of each item that the edit removes, by its index in Had. Gap.Added has indexes in Add.
func (items *Items) gaps() map[int]Gap {
	order := items.Order
	if order == nil {
		isRemoved := map[int]bool{}
		for _, c := range items.Change {
			isRemoved[c.Index] = IsAbsent(c.Value)
		}
		for i := range items.Had {
			if !isRemoved[i] {
				order = append(order, i)
			}
		}
		order = append(order, slices.Repeat([]int{None}, len(items.Add))...)
	}
	inAdd := map[int]int{} // The key is an index in order.
	for i, inHad := range order {
		if inHad == None {
			inAdd[i] = len(inAdd)
		}
	}
	gaps := map[int]Gap{}
	for _, found := range Pairs(order).Gaps(len(items.Had)) {
		gap := Gap{Removed: found.Removed}
		for _, added := range found.Added {
			gap.Added = append(gap.Added, inAdd[added])
		}
		for _, removed := range gap.Removed {
			gaps[removed] = gap
		}
	}
	return gaps
}

// editedTexts finds the texts that the edit changes, although it stores each as a removal and an addition. It maps the
// index in Had to the index in Add.
func (items *Items) editedTexts() map[int]int {
	edited, gaps := map[int]int{}, items.gaps()
	for _, c := range items.Change {
		if !IsAbsent(c.Value) || !isText(c.Was) {
			continue
		}
		if added := gaps[c.Index].successor(c.Index, c.Was, items.Add); added != None {
			edited[c.Index] = added
		}
	}
	return edited
}

// removeMissing handles the removal of an item that the list no longer has. The other side may have replaced that item.
func (m *listMerge) removeMissing(c ItemChange) {
	if byPlace := m.fromHad[c.Index]; byPlace != None && holds(m.Items.Add, m.now[byPlace]) {
		m.toHad[byPlace] = None // Both sides have replaced the item alike, so the list has gained that addition.
		m.fromHad[c.Index] = None
		return
	}
	theirs := without(itemsAt(m.now, m.gaps[c.Index].Added), m.Items.Add)
	switch {
	case len(theirs) > 0 && m.mergeText(c):
	case m.bothReplace(c, theirs):
		m.conflict(m.Path, Replaced)
	case len(theirs) > 0:
		m.conflict(m.Path, Removed)
	}
}

// without returns the items that another list lacks.
func without(items, others []any) []any {
	return slices.DeleteFunc(slices.Clone(items), func(item any) bool { return holds(others, item) })
}

// mergeText makes the edit of a text's lines on the other side's version of that item. It reports whether it has found both.
func (m *listMerge) mergeText(c ItemChange) bool {
	ours, isEdited := m.editedTexts[c.Index]
	if !isEdited {
		return false
	}
	theirs := m.gaps[c.Index].successor(c.Index, c.Was, m.now)
	if theirs == None || holds(m.Items.Add, m.now[theirs]) {
		return false
	}
	at := m.Path.with(Step{Index: theirs, IsIndex: true})
	m.result[theirs] = m.apply(diff(c.Was, m.Items.Add[ours], at), m.now[theirs], len(at))
	m.added[ours] = Absent{}
	m.toHad[theirs] = c.Index
	m.fromHad[c.Index] = theirs
	return true
}

// bothReplace reports whether each side may have its own version of a removed scalar: another scalar in its place, or a
// similar script anywhere. theirs holds the other side's items in that place.
func (m *listMerge) bothReplace(c ItemChange, theirs []any) bool {
	if !isPlain(c.Was) {
		return false
	}
	ours := without(itemsAt(m.Items.Add, m.ownGaps[c.Index].Added), m.now)
	oursReplaces, theirsReplaces := slices.ContainsFunc(ours, isPlain), slices.ContainsFunc(theirs, isPlain)
	if isScript(c.Was) {
		oursReplaces = oursReplaces || closest(c.Was, without(m.Items.Add, m.now)) != None
		theirsReplaces = theirsReplaces || closest(c.Was, without(m.gained(), m.Items.Add)) != None
	}
	return oursReplaces && theirsReplaces
}

// gained returns the items of the list that were not there when it was edited.
func (m *listMerge) gained() (items []any) {
	for i, item := range m.now {
		if m.toHad[i] == None {
			items = append(items, item)
		}
	}
	return items
}
