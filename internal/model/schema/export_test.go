package schema

import "slices"

// CompareStrictly is Compare without its exception for keys that came.
func CompareStrictly(before, after *Schema) Comparison { return compare(before, after, nil, true) }

// Breaking reports whether the new schema may reject values that the old schema accepts.
func (c Comparison) Breaking() bool {
	return slices.ContainsFunc(c.Changes, func(c Change) bool { return c.Breaking })
}
