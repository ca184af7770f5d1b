package schema

import (
	"errors"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// The sentinel errors that an Error wraps. Each means that the values were not validated.
var (
	// ErrInvalid means that the text is not JSON, or not a valid schema of its draft.
	ErrInvalid = errors.New("the schema does not compile")
	// ErrReference means that the schema refers to a document that has no usable local copy.
	ErrReference = errors.New("the schema refers to another document")
	// ErrRegexp means that a regular expression uses syntax that Go, and therefore Helm, does not support.
	ErrRegexp = errors.New("a regular expression of the schema does not compile")
	// ErrLoop means that the schema has an infinite reference loop.
	ErrLoop = errors.New("the schema has a reference loop")
	// ErrLimit means that the schema, or validating the values against it, exceeds a limit of this package.
	ErrLimit = errors.New("the schema exceeds a limit")
	// ErrTime means that the context was done before the work finished.
	ErrTime = errors.New("schema validation timed out")
)

// Error describes why a schema could not be used. Invalid values are reported as a Violation instead.
type Error struct {
	Name    string // the name that the caller gave the schema
	Place   string // a JSON pointer into the schema; "" for the whole schema
	Message string
	Next    finding.Advice // the suggested next step
	Err     error          // one of the Err variables above
}

// Error returns "name#place: message".
func (e *Error) Error() string {
	place := e.Name
	if e.Place != "" {
		place += "#" + e.Place
	}
	return place + ": " + e.Message
}

// Unwrap returns the sentinel error.
func (e *Error) Unwrap() error { return e.Err }

const reportToVendor = "report the faulty values.schema.json to the chart's maintainers, or validate without it"
