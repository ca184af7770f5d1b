package schema

import (
	"maps"
	"slices"
)

// maxApplicable limits the subschemas collected for one Place.
const maxApplicable = 1_000

// Place holds the subschemas that can apply at one path in the values. The zero Place has no subschemas.
type Place struct {
	schemas []*subschema
}

// Root returns the Place of the top-level values.
func (s *Schema) Root() Place { return applicable(s.compiled) }

// Join returns a Place with the subschemas of both p and other.
func (p Place) Join(other Place) Place {
	return Place{schemas: append(slices.Clip(p.schemas), other.schemas...)}
}

// Key returns the Place of a key in the map at p. It also reports whether the schema describes the key: by name, by
// pattern, or with a subschema for additional or unevaluated properties.
func (p Place) Key(key string) (Place, bool) {
	var found []*subschema
	for _, s := range p.schemas {
		if list := matching(s, key); len(list) > 0 {
			found = append(found, list...)
			continue
		}
		for _, rest := range []any{s.AdditionalProperties, s.UnevaluatedProperties} {
			if sub, ok := rest.(*subschema); ok && sub != nil && sub.Always == nil {
				found = append(found, sub)
			}
		}
	}
	return applicable(found...), len(found) > 0
}

// Names returns the property names that are declared at p, sorted.
func (p Place) Names() []string {
	return sortedSet(collect(p.schemas, func(s *subschema) []string { return slices.Collect(maps.Keys(s.Properties)) }))
}

// Free reports whether p has at least one subschema, and none of them declares or restricts the keys of a map.
func (p Place) Free() bool {
	for _, s := range p.schemas {
		open := s.AdditionalProperties == nil || s.AdditionalProperties == true
		if len(s.Properties) > 0 || len(s.PatternProperties) > 0 || !open || s.UnevaluatedProperties != nil {
			return false
		}
	}
	return len(p.schemas) > 0
}

// applicable returns the given subschemas, plus those that can apply to the same value via a reference or a branch.
func applicable(list ...*subschema) Place {
	seen := map[*subschema]bool{}
	var out []*subschema
	for len(list) > 0 && len(out) < maxApplicable {
		s := list[0]
		list = list[1:]
		if s == nil || seen[s] {
			continue
		}
		seen[s] = true
		out = append(out, s)
		list = append(list, s.Ref, s.RecursiveRef, s.DynamicRef, s.If, s.Then, s.Else)
		list = append(slices.Concat(list, s.AllOf, s.AnyOf, s.OneOf), slices.Collect(maps.Values(s.DependentSchemas))...)
		for _, dependency := range s.Dependencies {
			list = append(list, asList(dependency)...)
		}
	}
	return Place{schemas: out}
}
