package cause

import (
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The weights of the signs that a key causes a problem. They only decide the order in which keys are tried. Each step
// that the ends of the two paths have in common adds one.
const (
	// isSwitch puts booleans last: turning a feature off also avoids a mistake in that feature's values.
	isSwitch  = -1
	sameValue = 100
	changed   = 20
)

// ranked returns the keys or list items below a path, the likeliest cause of a problem first.
func (s *search) ranked(problem int, parent values.Path) []values.Path {
	keys := children(s.keys, parent)
	scores := make(map[values.Step]int, len(keys))
	for _, key := range keys {
		_, scores[key[len(parent)]] = s.likeliest(s.problems[problem], key)
	}
	slices.SortStableFunc(keys, func(a, b values.Path) int { return scores[b[len(parent)]] - scores[a[len(parent)]] })
	return keys
}

// likeliest returns the leaf at or below a path that resembles the problem's field most. Of equals it takes the last,
// because the API server calls the later of two items the duplicate.
func (s *search) likeliest(p Problem, path values.Path) (leaf values.Path, score int) {
	below := children(s.keys, path)
	if len(below) == 0 {
		return path, s.resemblance(p, path)
	}
	for _, child := range below {
		candidate, n := s.likeliest(p, child)
		if leaf == nil || n >= score {
			leaf = candidate
			score = n
		}
	}
	return leaf, score
}

func (s *search) resemblance(p Problem, leaf values.Path) int {
	score := commonEnd(leaf, p.At)
	if p.Value() == nil && len(p.At) > 0 { // A missing field would be next to the leaf.
		score = max(score, commonEnd(leaf[:len(leaf)-1], p.At[:len(p.At)-1]))
	}
	v, _ := values.Lookup(s.keys, leaf)
	_, boolean := v.(bool)
	switch {
	case boolean && score == 0:
		score += isSwitch
	case v != nil && printsEqually(v, p.Value()):
		score += sameValue
	}
	if s.before != nil && values.Differs(s.before.custom(), s.after.custom(), leaf) {
		score += changed
	}
	return score
}

// printsEqually reports whether a leaf of the values looks like a field. It does not print a field that is a map or a
// list with items, since no leaf equals that, and it can be a megabyte.
func printsEqually(leaf, field any) bool {
	fields, _ := field.(map[string]any)
	items, _ := field.([]any)
	return len(fields)+len(items) == 0 && printed(leaf) == printed(field)
}

// printed returns the text of a scalar, without copying a string.
func printed(scalar any) string {
	if s, isString := scalar.(string); isString {
		return s
	}
	return fmt.Sprint(scalar)
}

// commonEnd counts the steps that two paths end with. Any index equals any other.
func commonEnd(a, b values.Path) int {
	n := 0
	for n < min(len(a), len(b)) && a[len(a)-1-n].Key == b[len(b)-1-n].Key {
		n++
	}
	return n
}

// children returns the paths of the keys or list items below a path of a tree.
func children(root map[string]any, parent values.Path) (out []values.Path) {
	v, _ := values.Lookup(root, parent)
	switch v := v.(type) {
	case map[string]any:
		for _, key := range values.Keys(v, nil) {
			out = append(out, parent.Key(key))
		}
	case []any:
		for i := range v {
			out = append(out, parent.Index(i))
		}
	}
	return out
}
