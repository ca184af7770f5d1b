package hunks

import (
	"fmt"
	"slices"
	"strings"

	"github.com/aymanbagabas/go-udiff"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

func isMap(item any) bool {
	_, ok := item.(map[string]any)
	return ok
}

// ofItems compares two lists item by item, so that the lines of one item are never taken for those of its neighbour.
func ofItems(before, after []any) (out []string) {
	was, is := oneLineEach(before), oneLineEach(after)
	oldIndex, newIndex, offset := 0, 0, 0
	for _, edit := range udiff.Lines(was, is) {
		equal := strings.Count(was[offset:edit.Start], "\n")
		oldIndex += equal
		newIndex += equal
		removed, added := strings.Count(was[edit.Start:edit.End], "\n"), strings.Count(edit.New, "\n")
		out = append(out, ofRun(before[oldIndex:oldIndex+removed], after[newIndex:newIndex+added], oldIndex, newIndex)...)
		oldIndex += removed
		newIndex += added
		offset = edit.End
	}
	return out
}

func oneLineEach(items []any) string {
	var lines strings.Builder
	for _, item := range items {
		lines.WriteString(phrase.JSON(item) + "\n")
	}
	return lines.String()
}

// ofRun describes the items that take the place of others. The indexes are those of the first item on each side.
func ofRun(removed, added []any, oldIndex, newIndex int) (out []string) {
	const lookAhead = 20 // keeps the time from growing with the square of a long run
	next := 0            // the first removed item that is not described yet
	removeUpTo := func(end int) {
		for ; next < end; next++ {
			out = append(out, ofItem(removed[next], nil, label(removed[next], oldIndex+next)+" (removed)")...)
		}
	}
	for i, item := range added {
		candidates := removed[next:min(len(removed), next+lookAhead)]
		at := slices.IndexFunc(candidates, func(old any) bool { return isSameItem(old, item) })
		if at < 0 {
			out = append(out, ofItem(nil, item, label(item, newIndex+i)+" (added)")...)
			continue
		}
		removeUpTo(next + at)
		out = append(out, ofItem(removed[next], item, label(item, newIndex+i)+":")...)
		next++
	}
	removeUpTo(len(removed))
	return out
}

// isSameItem reports whether two items are versions of one: they have one name, or else most of their lines in common.
func isSameItem(before, after any) bool {
	was, is := kubefields.NestedString(before, "name"), kubefields.NestedString(after, "name")
	if was != "" || is != "" {
		return was == is
	}
	oldLines := map[string]bool{}
	for line := range strings.Lines(asText(before)) {
		oldLines[line] = true
	}
	shared, all := 0, 0
	for line := range strings.Lines(asText(after)) {
		all++
		if oldLines[line] {
			shared++
		}
	}
	return 2*shared >= max(all, len(oldLines))
}

// label names an item as the path of a field does.
func label(item any, index int) string {
	if name := kubefields.NestedString(item, "name"); name != "" {
		return "[name=" + phrase.Cut(phrase.Printable(name), maxParent) + "]"
	}
	return fmt.Sprintf("[%d]", index)
}

// ofItem describes one item below a heading. A nil item is absent.
func ofItem(before, after any, heading string) []string {
	asItem := func(item any) string {
		if item == nil {
			return ""
		}
		return asText([]any{item})
	}
	return append([]string{" " + heading}, text{}.diff(asItem(before), asItem(after))...)
}
