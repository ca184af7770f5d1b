package treediff

import (
	"slices"
	"strings"
)

// Items is the edit of a list. A field of an item with a unique identity has an Edit of its own.
type Items struct {
	Add []any
	// Change holds the items that are removed, and the changed ones that have no unique identity.
	Change []ItemChange
	// Had holds a label for each item of the list that was edited. It is nil if the edit only appends new identities.
	Had []string
	// Order lists the edited list's items by their index in Had, with None for the next item of Add. It is nil if the
	// items keep their order, and the new ones come last.
	Order []int
}

// ItemChange replaces an item by Value, or removes it if that is Absent.
type ItemChange struct {
	Index      int // It is an index in Items.Had.
	Value, Was any
}

func diffLists(before, after []any, at Path) (edits []Edit) {
	pairs := Pair(before, after)
	oldPlaces, newPlaces := indexByIdentity(before), indexByIdentity(after)
	items := &Items{}
	needsLabels := IsCommandLine(before) || IsCommandLine(after)
	for i, partner := range pairs {
		item, id := after[i], identity(after[i])
		isUnique := len(oldPlaces[id]) == 1 && len(newPlaces[id]) == 1
		switch {
		case partner == None:
			items.Add = append(items.Add, item)
			repeatsIdentity := len(oldPlaces[id]) > 0
			repeatsContent := id == "" && holds(before, item)
			needsLabels = needsLabels || repeatsIdentity || repeatsContent
		case isUnique && selectorOf(item) != nil:
			edits = append(edits, diff(before[partner], item, at.with(Step{Item: selectorOf(item)}))...)
		case !equal(before[partner], item):
			items.Change = append(items.Change, ItemChange{Index: partner, Value: item, Was: before[partner]})
		}
	}
	for i, partner := range pairs.inverse(len(before)) {
		if partner == None {
			items.Change = append(items.Change, ItemChange{Index: i, Value: Absent{}, Was: before[i]})
		}
	}
	kept := len(after) - len(items.Add)
	if !pairs.keepsOrder() || slices.Contains(pairs[:kept], None) {
		items.Order = pairs
	}
	if items.Add == nil && items.Change == nil && items.Order == nil {
		return edits
	}
	if needsLabels || items.Change != nil || items.Order != nil {
		items.Had = labelsOf(before)
	}
	return append(edits, Edit{Path: at, Items: items})
}

func holds(items []any, wanted any) bool {
	return slices.ContainsFunc(items, func(item any) bool { return equal(item, wanted) })
}

// IsCommandLine reports whether a list has a flag whose value is the next item. No item is the whole of such an option.
func IsCommandLine(items []any) bool {
	for i := 1; i < len(items); i++ {
		if isBareFlag(items[i-1]) && FlagName(items[i]) == "" {
			return true
		}
	}
	return false
}

// isBareFlag reports whether an item is a flag without a value, such as --level.
func isBareFlag(item any) bool { return FlagName(item) != "" && item == any(FlagName(item)) }

// listMerge makes the edit of a list on another version of that list.
type listMerge struct {
	*applier
	Edit
	now    []any
	labels []string
	// result has the items of now after the changes, with Absent for a removed one.
	result []any
	// fromHad has, for each label of Had, the index of its item in now. toHad is the inverse.
	fromHad, toHad Pairs
	// gaps holds the gap of each label of Had that no item of now has.
	gaps map[int]Gap
	// added has the items of Add, with Absent for each that result has already.
	added []any
	// ownGaps and editedTexts are those of the edit's Items.
	ownGaps     map[int]Gap
	editedTexts map[int]int
}

func (a *applier) applyItems(e Edit, value any) any {
	now, isList := value.([]any)
	if !isList && value != nil && !IsAbsent(value) {
		a.conflict(e.Path, BothChange)
		return value
	}
	m := &listMerge{
		applier: a, Edit: e, now: now, labels: labelsOf(now), result: slices.Clone(now),
		added: slices.Clone(e.Items.Add), ownGaps: e.Items.gaps(), editedTexts: e.Items.editedTexts(),
	}
	m.locate()
	for _, change := range e.Items.Change {
		m.change(change)
	}
	m.dropGainedAdditions()
	m.checkNarrowed()
	merged := m.arrange(m.added)
	bothChange := !slices.Equal(m.labels, e.Items.Had) && !equal(merged, now)
	hasSeparateValues := IsCommandLine(now) || IsCommandLine(merged)
	if bothChange && hasSeparateValues {
		a.conflict(e.Path, CommandLine)
	}
	if !isList && len(merged) == 0 {
		return value
	}
	return merged
}

// locate finds the items of Had. Like diff3, it takes items without an identity for changed if as many stand in their place.
func (m *listMerge) locate() {
	had := m.Items.Had
	m.toHad = Pair(asItems(had), asItems(m.labels))
	m.gaps = map[int]Gap{}
	for _, gap := range m.toHad.Gaps(len(had)) {
		for i, removed := range gap.Removed {
			m.gaps[removed] = gap
			if len(gap.Removed) == len(gap.Added) && isDigest(had[removed]) && isDigest(m.labels[gap.Added[i]]) {
				m.toHad[gap.Added[i]] = removed
			}
		}
	}
	m.fromHad = m.toHad.inverse(len(had))
}

func asItems(labels []string) []any {
	items := make([]any, len(labels))
	for i, label := range labels {
		items[i] = label
	}
	return items
}

func isDigest(label string) bool { return strings.HasPrefix(label, digestMark) }

func (m *listMerge) change(c ItemChange) {
	i := m.find(c)
	isRemoval := IsAbsent(c.Value)
	switch {
	case i == None && isRemoval:
		m.removeMissing(c)
	case i == None:
		m.conflict(m.Path, Removed)
	case isRemoval:
		if !equal(m.now[i], c.Was) {
			m.conflict(m.Path, Removed)
		}
		m.result[i] = Absent{}
	default:
		at := m.Path.with(Step{Index: i, IsIndex: true})
		m.result[i] = m.apply(diff(c.Was, c.Value, at), m.now[i], len(at))
		if m.needsSameItems && !equal(m.result[i], m.now[i]) && differsElsewhere(c.Was, c.Value, m.now[i]) {
			m.conflict(m.Path, Removed)
		}
	}
}

// differsElsewhere reports whether now differs from was in a field that the change from was to value leaves alone.
func differsElsewhere(was, value, now any) bool {
	if equal(was, value) {
		return !equal(was, now)
	}
	old, edited, areMaps := both[map[string]any](was, value)
	current, isMap := now.(map[string]any)
	return areMaps && isMap && slices.ContainsFunc(keys(old, current), func(key string) bool {
		return differsElsewhere(FieldOf(old, key), FieldOf(edited, key), FieldOf(current, key))
	})
}

// find returns the index of the item that a change is meant for, or None. If the item's label is gone, that is the
// item in its place which resembles it most.
func (m *listMerge) find(c ItemChange) int {
	byPlace := m.fromHad[c.Index]
	gap, isGone := m.gaps[c.Index]
	if !isGone {
		return byPlace
	}
	best, bestScore, isTied := None, 0.0, false
	for _, i := range gap.Added[:min(len(gap.Added), maxComparisons/len(gap.Removed))] {
		score := similarity(c.Was, m.now[i])
		if identity(c.Was) != identity(m.now[i]) || score == 0 || score < bestScore {
			continue
		}
		isTied = score == bestScore
		if !isTied || i == byPlace {
			best, bestScore = i, score
		}
	}
	standsOut := bestScore >= minSimilarity && !isTied && len(gap.Added) > len(gap.Removed)
	isCertain := bestScore == 1 || best == byPlace || standsOut
	if best == None || !isCertain {
		return None
	}
	if byPlace != None {
		m.toHad[byPlace] = None
	}
	if other := m.toHad[best]; other != None {
		m.fromHad[other] = None
	}
	m.fromHad[c.Index] = best
	m.toHad[best] = c.Index
	return best
}

// dropGainedAdditions drops each added item that the list has gained by itself.
func (m *listMerge) dropGainedAdditions() {
	gained := map[string][]int{}
	for i, item := range m.now {
		if m.toHad[i] == None {
			gained[encode(item)] = append(gained[encode(item)], i)
		}
	}
	places, ownPlaces := indexByIdentity(m.now), indexByIdentity(m.Items.Add)
	for n, item := range m.Items.Add {
		content, id := encode(item), identity(item)
		isUnique := len(places[id]) == 1 && len(ownPlaces[id]) == 1
		switch {
		case len(gained[content]) > 0:
			gained[content] = gained[content][1:]
			m.added[n] = Absent{}
		case isUnique && m.toHad[places[id][0]] == None:
			m.conflict(m.Path, BothChange)
			m.result[places[id][0]] = item
			m.added[n] = Absent{}
		}
	}
}

// checkNarrowed reports a new item in a list that may have been narrowed on purpose.
func (m *listMerge) checkNarrowed() {
	narrows := func(c ItemChange) bool {
		_, isEdited := m.editedTexts[c.Index]
		return IsAbsent(c.Value) && !isEdited
	}
	if !slices.ContainsFunc(m.Items.Change, narrows) {
		return
	}
	wanted := map[string]bool{}
	for _, item := range m.Items.Add {
		wanted[encode(item)] = true
	}
	if slices.ContainsFunc(m.gained(), func(item any) bool { return !wanted[encode(item)] }) {
		m.conflict(m.Path, Narrowed)
	}
}

// arrange puts each added item before the item that followed it or, if that is gone, after the nearest one before it.
func (m *listMerge) arrange(added []any) []any {
	before, after := map[int][]any{}, map[int][]any{} // The keys are indexes in now, or None for the top of the list.
	var waiting []any
	previous := None
	for _, inHad := range m.Items.Order {
		switch {
		case inHad == None:
			waiting = append(waiting, added[0])
			added = added[1:]
			continue
		case m.fromHad[inHad] == None:
			after[previous] = append(after[previous], waiting...)
		default:
			previous = m.fromHad[inHad]
			before[previous] = waiting
		}
		waiting = nil
	}
	merged := append([]any{}, after[None]...)
	for _, i := range m.sequence() {
		merged = append(merged, before[i]...)
		merged = append(merged, m.result[i])
		merged = append(merged, after[i]...)
	}
	merged = append(merged, waiting...)
	merged = append(merged, added...)
	return slices.DeleteFunc(merged, IsAbsent)
}

// sequence returns the indexes of now in the order of the result. If the edit moves an item, the new items below it move too.
func (m *listMerge) sequence() []int {
	moves := !Pairs(m.Items.Order).keepsOrder()
	if moves && !m.toHad.keepsOrder() {
		m.conflict(m.Path, BothChange)
	}
	rank := map[int]int{}
	for n, inHad := range m.Items.Order {
		if moves && inHad != None {
			rank[inHad] = n + 1
		}
	}
	indexes, ranks := make([]int, len(m.now)), make([]int, len(m.now))
	current := 0
	for i := range m.now {
		if own := rank[m.toHad[i]]; own > 0 {
			current = own
		}
		indexes[i] = i
		ranks[i] = current
	}
	slices.SortStableFunc(indexes, func(a, b int) int { return ranks[a] - ranks[b] })
	return indexes
}
