package schema

import "github.com/santhosh-tekuri/jsonschema/v5"

// maxCompared is the longest list whose items Helm compares pairwise. In longer lists it compares only items with equal
// hashes, as our version of jsonschema does, so a string never equals a number.
const maxCompared = 20

// unique enforces uniqueItems as Helm does: a number equals an earlier numeric string, as in ["1", 1].
type unique struct{ *budget }

// Validate counts one step and compares the items.
func (u unique) Validate(ctx jsonschema.ValidationContext, v any) error {
	if err := u.budget.Validate(ctx, v); err != nil {
		return err
	}
	list, _ := v.([]any)
	if len(list) > maxCompared {
		return nil
	}
	for i, item := range list {
		if !isNumber(item) {
			continue
		}
		for j, before := range list[:i] {
			s, _ := before.(string)
			if n, ok := numberOf(s); ok && sameNumber(item, n) {
				return ctx.Error("uniqueItems", "items at index %d and %d are equal", j, i)
			}
		}
	}
	return nil
}
