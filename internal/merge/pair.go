package merge

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"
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
			return p.pairs[added] != None || !mayBeSame(removed, added) || !similar(p.before[removed], p.after[added])
		})
		if len(matches) == 1 {
			p.join(removed, matches[0])
		}
	}
}

// similar reports whether two maps agree in at least half of the fields of the first.
func similar(a, b any) bool {
	first, _ := a.(map[string]any)
	second, _ := b.(map[string]any)
	same := 0
	for key, value := range first {
		if other, found := second[key]; found && equal(value, other) {
			same++
		}
	}
	return same > 0 && 2*same >= len(first)
}

// identity returns what stays the same when an item is edited, or "" if the item has nothing like that.
func identity(item any) string {
	switch item := item.(type) {
	case map[string]any:
		return identityOfMap(item)
	case []any:
		return ""
	case string:
		if flag, _, _ := strings.Cut(item, "="); strings.HasPrefix(flag, "-") {
			return encode(flag)
		}
	}
	return encode(item)
}

func identityOfMap(item map[string]any) string {
	metadata, hasMetadata := item["metadata"].(map[string]any)
	if !hasMetadata {
		metadata = item // A reference to an object, such as the subject of a RoleBinding, has the name beside the kind.
	}
	if item["kind"] != nil && metadata["name"] != nil {
		return encode([]any{item["kind"], metadata["namespace"], metadata["name"]})
	}
	// mountPath comes before name, because one volume can be mounted twice.
	for _, field := range []string{"mountPath", "name", "job_name", "alert", "secretKey"} {
		if item[field] != nil {
			return encode([]any{field, item[field]})
		}
	}
	return ""
}

func encode(value any) string {
	text, _ := json.Marshal(value) // Values have only the types of JSON.
	return string(text)
}

func equal(a, b any) bool { return reflect.DeepEqual(a, b) }
