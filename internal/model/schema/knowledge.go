package schema

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Knowledge is the result of Schema.Knows.
type Knowledge int

// The values of Knowledge.
const (
	// Silent means that the schema does not describe the contents of some map or list on the path.
	Silent Knowledge = iota
	// Known means that the schema declares the path by name, by pattern or with a subschema.
	Known
	// Unknown means that a key on the path is forbidden, or is missing from a map that declares other keys.
	Unknown
)

// Knows looks up path in all branches of the schema. It does not validate the value at path.
func (s *Schema) Knows(path values.Path) Knowledge {
	here := newNode(s.compiled)
	for _, step := range path {
		if step.IsIndex {
			here = here.item(step.Index)
			if !slices.ContainsFunc(here.may, func(s *subschema) bool { return s.Always == nil }) {
				return Silent
			}
			continue
		}
		next := here.key(step.Key)
		switch {
		case next.never:
			return Unknown
		case slices.ContainsFunc(next.may, func(s *subschema) bool { return s.Always == nil || *s.Always }):
			here = next
		case here.freeForm():
			return Silent
		default:
			return Unknown
		}
	}
	return Known
}
