package apitypes

import (
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Type says what the API server does about a problem.
type Type int

const (
	// Invalid means that it refuses the object, whatever the cluster has.
	Invalid Type = iota
	// Immutable means that it would create the object, but refuses to update the earlier one.
	Immutable
	// Dropped means that it does not know the field. It drops the field, unless the client asks for strict validation,
	// as server-side apply does.
	Dropped
	// Suspect means that it may well take the object, but that the result is probably not what the manifest means.
	Suspect
	// Conditional means that it refuses the object under a Condition that only the cluster knows.
	Conditional
)

// Code names a problem that other code has to recognize. Most problems have none.
type Code int

// The codes.
const (
	// NeedsQuotes is a number or a boolean in a field that takes a string.
	NeedsQuotes Code = iota + 1
	// RepeatedEntry is an entry that a list has twice, which server-side apply refuses.
	RepeatedEntry
	// TooLongToApply is an object that only client-side apply cannot send.
	TooLongToApply
)

// Problem is one reason why an object is refused, or loses a field.
type Problem struct {
	Type Type
	Code Code
	// At is a field of the manifest. It is absent from there only if it is required, or if an update removes it. Its keys
	// are the user's text, so mask them before they are shown.
	At values.Path
	// Message is the API server's reason, without the values of the object. Next is advice, and may be empty.
	Message string
	Next    finding.Advice
	// Condition is set for the type Conditional, as in "if the claim is bound".
	Condition string
	// CannotBeMeant is true for a Suspect value that is a slip for certain, such as the memory 512m.
	CannotBeMeant bool
	// HadDuplicate is true for a Suspect list that had an entry twice before the change.
	HadDuplicate bool
}

// Refuses reports whether the problem is certain to fail a sync.
func (p Problem) Refuses() bool { return p.Type == Invalid || p.Type == Immutable }

// Quote is the advice for a value of a file that has to be a string. Package schema gives the same.
const Quote = "put it in quotes"
