package schema

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v5"
)

// subschema is a compiled schema: references are resolved, and keywords that its draft lacks are dropped.
type subschema = jsonschema.Schema

// node holds the subschemas that apply to one key.
type node struct {
	must  []*subschema // subschemas that always apply, with $ref and allOf flattened and empty ones dropped
	may   []*subschema // the subschemas in the must field, plus the branches of anyOf, oneOf and conditions
	never bool         // no value is allowed
}

func newNode(list ...*subschema) node {
	n := node{may: applicable(slices.Clone(list)...).schemas}
	seen := map[*subschema]bool{}
	var add func(list ...*subschema)
	add = func(list ...*subschema) {
		for _, s := range list {
			if s == nil || seen[s] {
				continue
			}
			seen[s] = true
			n.never = n.never || s.Always != nil && !*s.Always
			if !usesOnly(s, "Always", "Ref", "AllOf") {
				n.must = append(n.must, s)
			}
			add(s.Ref)
			add(s.AllOf...)
		}
	}
	add(list...)
	return n
}

// id returns a fingerprint of the node's constraints. It is comparable only between nodes of one schema.
func (n node) id() string {
	locations := collect(n.must, func(s *subschema) []string { return []string{s.Location} })
	return strings.Join(sortedSet(locations), " ")
}

func (n node) allowsAll() bool { return len(n.must) == 0 && !n.never }

func collect[T any](list []*subschema, pick func(*subschema) []T) (out []T) {
	for _, s := range list {
		out = append(out, pick(s)...)
	}
	return out
}

// below returns the node of a child value. The pick function selects the child's subschemas.
func (n node) below(pick func(*subschema) []*subschema) node {
	out := newNode(collect(n.must, pick)...)
	out.may = applicable(collect(n.may, pick)...).schemas
	return out
}

func (n node) key(key string) node {
	return n.below(func(s *subschema) []*subschema {
		if list := matching(s, key); len(list) > 0 {
			return list
		}
		return asList(s.AdditionalProperties)
	})
}

func (n node) item(i int) node {
	return n.below(func(s *subschema) []*subschema {
		first, rest := items(s)
		if i < len(first) {
			return first[i : i+1]
		}
		return rest
	})
}

// declares reports whether any branch has a name, a pattern or a constraint for the key. Setting additionalProperties
// to true or {} does not count, because it is the same as omitting the keyword.
func (n node) declares(key string) bool {
	return slices.ContainsFunc(n.may, func(s *subschema) bool {
		return len(matching(s, key)) > 0 || len(newNode(asList(s.AdditionalProperties)...).must) > 0
	})
}

// freeForm reports whether the node declares no keys, by name or by pattern.
func (n node) freeForm() bool {
	return !slices.ContainsFunc(n.may, func(s *subschema) bool { return len(s.Properties)+len(s.PatternProperties) > 0 })
}

// matching returns the subschemas of s that apply to a key through properties or patternProperties.
func matching(s *subschema, key string) []*subschema {
	list := asList(s.Properties[key])
	for pattern, sub := range s.PatternProperties {
		if pattern.MatchString(key) {
			list = append(list, sub)
		}
	}
	slices.SortFunc(list, func(a, b *subschema) int { return cmp.Compare(a.Location, b.Location) })
	return list
}

// items returns the subschemas for the leading items of a list and for the remaining items, in any draft.
func items(s *subschema) (first, rest []*subschema) {
	if tuple, ok := s.Items.([]*subschema); ok {
		return tuple, asList(s.AdditionalItems)
	}
	return s.PrefixItems, append(asList(s.Items), asList(s.Items2020)...)
}

// asList returns a keyword's value as a list. The library stores the value as nil, a boolean or a subschema.
func asList(keyword any) []*subschema {
	if always, ok := keyword.(bool); ok {
		return []*subschema{{Always: &always}}
	}
	if s, _ := keyword.(*subschema); s != nil {
		return []*subschema{s}
	}
	return nil
}

func byPattern(s *subschema) map[string]*subschema {
	out := map[string]*subschema{}
	for pattern, sub := range s.PatternProperties {
		out[pattern.String()] = sub
	}
	return out
}

// named returns the sorted property names of the subschemas, without the NUL-prefixed keys that refSiblings adds.
func named(list []*subschema) []string {
	return slices.DeleteFunc(Place{list}.Names(), func(key string) bool { return strings.HasPrefix(key, "\x00") })
}

func patterns(list []*subschema) []string {
	return sortedSet(collect(list, func(s *subschema) []string { return slices.Collect(maps.Keys(byPattern(s))) }))
}

func sortedSet(list []string) []string { return slices.Compact(slices.Sorted(slices.Values(list))) }
