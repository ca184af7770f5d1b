package treediff

import "slices"

// part is a few items of a list, or lines of a text, whose change arrives as a whole or not at all.
type part struct {
	has, wants []any
	// isOneItem is true if has and wants are two versions of one item, which can also take some of its changes.
	isOneItem bool
}

func (p part) changes() bool { return !slices.EqualFunc(p.has, p.wants, equal) }

// itemParts divides two versions of a list into parts, in the order of the new version.
func itemParts(old, now []any) []part {
	pairs := Pair(old, now)
	removed, added := map[int][]any{}, map[int][]any{} // The key is the old index of the paired item before them.
	for _, gap := range pairs.Gaps(len(old)) {
		removed[gap.Removed[0]-1] = itemsAt(old, gap.Removed)
	}
	previous := None
	for i, partner := range pairs {
		if partner == None {
			added[previous] = append(added[previous], now[i])
			continue
		}
		previous = partner
	}
	parts := gapParts(removed[None], added[None])
	for i, partner := range pairs {
		if partner == None {
			continue
		}
		isOneItem := identity(now[i]) != "" || similarity(old[partner], now[i]) > 0 // Its position alone can pair an unrelated item.
		parts = append(parts, part{has: old[partner : partner+1], wants: now[i : i+1], isOneItem: isOneItem})
		parts = append(parts, gapParts(removed[partner], added[partner])...)
	}
	return parts
}

// gapParts divides the items that a list loses and gains in one place. A scalar stays together with its replacement, so that a
// list cannot lose an old host without getting the new one.
func gapParts(removed, added []any) []part {
	startsItem := func(any) bool { return true }
	if slices.ContainsFunc(removed, isPlain) && slices.ContainsFunc(added, isPlain) {
		return replacementParts(removed, added, startsItem)
	}
	return slices.Concat(splitAt(removed, nil, startsItem), splitAt(nil, added, startsItem))
}

// lineParts divides two versions of a text into parts.
func lineParts(old, now []string) (parts []part) {
	startsItem := func(line any) bool {
		content, _ := line.(string)
		return namesItem(content)
	}
	unchanged := func(lines []string) part { return part{has: asItems(lines), wants: asItems(lines)} }
	done := 0
	for _, s := range spansBetween(old, now) {
		parts = append(parts, unchanged(old[done:s.start]))
		parts = append(parts, replacementParts(asItems(old[s.start:s.end]), asItems(s.lines), startsItem)...)
		done = s.end
	}
	return append(parts, unchanged(old[done:]))
}

// replacementParts gives each removed string a part with its new version. That is the added one at the same position if as
// many are added as removed, and otherwise the most similar one.
func replacementParts(removed, added []any, startsItem func(any) bool) (parts []part) {
	if len(removed)*len(added) > maxComparisons && len(removed) != len(added) {
		return []part{{has: removed, wants: added}}
	}
	doneRemoved, doneAdded := 0, 0
	for i, item := range removed {
		skipped := 0
		if len(removed) != len(added) {
			skipped = closest(item, added[doneAdded:])
		}
		if skipped == None {
			continue
		}
		partner := doneAdded + skipped
		parts = append(parts, splitAt(removed[doneRemoved:i], added[doneAdded:partner], startsItem)...)
		parts = append(parts, part{has: removed[i : i+1], wants: added[partner : partner+1], isOneItem: isText(item)})
		doneRemoved, doneAdded = i+1, partner+1
	}
	return append(parts, splitAt(removed[doneRemoved:], added[doneAdded:], startsItem)...)
}

// splitAt returns a part for each item that is only removed or only added. Items that replace others stay in one part.
func splitAt(removed, added []any, startsItem func(any) bool) (parts []part) {
	if len(removed) > 0 && len(added) > 0 {
		return []part{{has: removed, wants: added}}
	}
	for i, item := range slices.Concat(removed, added) {
		if i == 0 || startsItem(item) {
			parts = append(parts, part{})
		}
		last := &parts[len(parts)-1]
		if len(removed) > 0 {
			last.has = append(last.has, item)
		} else {
			last.wants = append(last.wants, item)
		}
	}
	return parts
}
