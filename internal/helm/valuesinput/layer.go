package valuesinput

import "github.com/kubectl-apl/kubectl-apl/pkg/values"

// Layer is one source of a release's values, with its place: a value file, the inline values or the parameters of an Application.
type Layer struct {
	Values map[string]any
	File   string
	// Field is the field of the Application's Helm options that has the values. It is "" for a file of values.
	Field string
	// Line returns the line of File that sets a value, or 0.
	Line func(values.Path) int
}
