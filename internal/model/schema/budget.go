package schema

import "github.com/santhosh-tekuri/jsonschema/v5"

const (
	// maxSteps limits one validation. A step applies one subschema to one value. A release has under 1 MB of values, and a
	// normal schema visits each value a few times. A schema that branches at every level takes exponential time.
	maxSteps = 500_000

	// maxWork lowers the step limit for deep trees. The jsonschema library formats a location for each error, so the cost
	// of a step is quadratic in the depth.
	maxWork = 400_000_000
)

// stepsFor returns the step limit for a tree of the given depth. That many steps take a few seconds.
func stepsFor(depth int) int { return min(maxSteps, maxWork/max(1, depth*depth)) }

// stepsPerCheck is the number of steps between checks for cancellation.
const stepsPerCheck = 256

// budget counts the steps of one validation. The jsonschema library cannot be canceled, so a panic stops it.
type budget struct {
	left     int
	canceled func() bool // reports whether the context is done; may be nil
}

// overspent is the panic value of budget. Schema.run recovers it.
type overspent struct{}

// Compile attaches the budget to every subschema, whatever its keywords.
func (b *budget) Compile(jsonschema.CompilerContext, map[string]any) (jsonschema.ExtSchema, error) {
	return b, nil
}

// Validate counts one step.
func (b *budget) Validate(jsonschema.ValidationContext, any) error {
	if b.left--; b.left < 0 || b.left%stepsPerCheck == 0 && b.canceled != nil && b.canceled() {
		panic(overspent{}) //nolint:forbidigo // recovered in run; an error would not stop the library
	}
	return nil
}
