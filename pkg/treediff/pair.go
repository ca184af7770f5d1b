package treediff

import (
	"slices"
)

// None is the partner of an item that the other list lacks.
const None = -1

// maxComparisons limits the search for similar items in one gap, whose time is quadratic.
const maxComparisons = 10_000

// Pairs holds, for each item of a new list, the index of the same item in the old list, or None.
type Pairs []int

// Pair finds the items of one list in another version of it. Equal items are paired first, and then those with the same
// identity, if that is unique. Items without an identity are paired by their place between paired items.
func Pair(before, after []any) Pairs {
	p := pairing{before: before, after: after, pairs: slices.Repeat(Pairs{None}, len(after)), taken: make([]bool, len(before))}
	p.pairEnds()
	p.pairEqual()
	p.pairByIdentity()
	for _, gap := range p.pairs.Gaps(len(before)) {
		p.pairByPlace(gap)
	}
	return p.pairs
}

// Gap holds the indexes of the items without a partner that follow one paired item, or that start the lists.
type Gap struct{ Removed, Added []int }

// Gaps returns the gaps that remove items from an old list of the given length.
func (p Pairs) Gaps(length int) (gaps []Gap) {
	added := map[int][]int{} // The key is the old index of the paired item before them.
	previous := None
	for i, partner := range p {
		if partner == None {
			added[previous] = append(added[previous], i)
			continue
		}
		previous = partner
	}
	inverse := p.inverse(length)
	for i, partner := range inverse {
		if partner != None {
			continue
		}
		if i == 0 || inverse[i-1] != None {
			gaps = append(gaps, Gap{Added: added[i-1]})
		}
		last := &gaps[len(gaps)-1]
		last.Removed = append(last.Removed, i)
	}
	return gaps
}

// inverse returns the partners of the items of the old list, which has the given length.
func (p Pairs) inverse(length int) Pairs {
	inverse := slices.Repeat(Pairs{None}, length)
	for i, partner := range p {
		if partner != None {
			inverse[partner] = i
		}
	}
	return inverse
}

// keepsOrder reports whether the paired items have the same order in both lists.
func (p Pairs) keepsOrder() bool {
	return slices.IsSorted(slices.DeleteFunc(slices.Clone(p), func(partner int) bool { return partner == None }))
}

type pairing struct {
	before, after []any
	pairs         Pairs
	taken         []bool // It has an entry for each item of before.
}

func (p *pairing) join(inBefore, inAfter int) {
	p.pairs[inAfter] = inBefore
	p.taken[inBefore] = true
}

// pairEnds pairs the items that both lists start or end with, so that an item which repeats keeps its place.
func (p *pairing) pairEnds() {
	shorter := min(len(p.before), len(p.after))
	start := 0
	for ; start < shorter && equal(p.before[start], p.after[start]); start++ {
		p.join(start, start)
	}
	for back := 1; back <= shorter-start; back++ {
		inBefore, inAfter := len(p.before)-back, len(p.after)-back
		if !equal(p.before[inBefore], p.after[inAfter]) {
			break
		}
		p.join(inBefore, inAfter)
	}
}

func (p *pairing) pairEqual() {
	before, after := p.unpairedBy(encode)
	for content, indexes := range after {
		for i := range min(len(indexes), len(before[content])) {
			p.join(before[content][i], indexes[i])
		}
	}
}

func (p *pairing) pairByIdentity() {
	before, after := p.unpairedBy(identity)
	for id, indexes := range after {
		isUnique := len(indexes) == 1 && len(before[id]) == 1
		if id != "" && isUnique {
			p.join(before[id][0], indexes[0])
		}
	}
}

// unpairedBy groups the indexes of the items that have no partner yet.
func (p *pairing) unpairedBy(key func(any) string) (before, after map[string][]int) {
	before, after = map[string][]int{}, map[string][]int{}
	for i, item := range p.before {
		if !p.taken[i] {
			name := key(item)
			before[name] = append(before[name], i)
		}
	}
	for i, item := range p.after {
		if p.pairs[i] == None {
			name := key(item)
			after[name] = append(after[name], i)
		}
	}
	return before, after
}

// pairByPlace pairs the items of a gap that no identity tells apart. If the gap changes its size, they must be similar.
func (p *pairing) pairByPlace(gap Gap) {
	mayBeSame := func(inBefore, inAfter int) bool { return identity(p.before[inBefore]) == identity(p.after[inAfter]) }
	if len(gap.Removed) == len(gap.Added) {
		for i, removed := range gap.Removed {
			if mayBeSame(removed, gap.Added[i]) {
				p.join(removed, gap.Added[i])
			}
		}
		return
	}
	if len(gap.Removed)*len(gap.Added) > maxComparisons {
		return
	}
	for _, removed := range gap.Removed {
		matches := slices.DeleteFunc(slices.Clone(gap.Added), func(added int) bool {
			return p.pairs[added] != None || !mayBeSame(removed, added) || similarity(p.before[removed], p.after[added]) < minSimilarity
		})
		if len(matches) == 1 {
			p.join(removed, matches[0])
		}
	}
}

// minSimilarity is the similarity from which an item counts as a version of another.
const minSimilarity = 0.5

// similarity returns the share of the first value's scalars that the second has in the same place.
func similarity(a, b any) float64 {
	same, all := countSame(a, b)
	return float64(same) / float64(max(all, 1))
}

func countSame(a, b any) (same, all int) {
	add := func(a, b any) {
		sameBelow, allBelow := countSame(a, b)
		same += sameBelow
		all += allBelow
	}
	switch a := a.(type) {
	case map[string]any:
		other, _ := b.(map[string]any)
		for key, value := range a {
			add(value, FieldOf(other, key))
		}
	case []any:
		other, _ := b.([]any)
		for i, item := range a {
			if i < len(other) {
				add(item, other[i])
			} else {
				add(item, Absent{})
			}
		}
	}
	switch {
	case all > 0:
		return same, all
	case equal(a, b):
		return 1, 1
	}
	return 0, 1
}
