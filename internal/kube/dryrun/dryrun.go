// Package dryrun describes a dry run of an object, and its result. Package apicheck runs it without a cluster. The two
// are apart so that the rules, which the webhook shares, can ask for a dry run without linking the API server's code.
package dryrun

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Server tells what an API server would answer. It is safe for concurrent use, and does not modify the request.
type Server interface {
	DryRun(ctx context.Context, request Request) Result
}

// Request is one object that a sync applies.
type Request struct {
	// Object is the manifest, as decoded from JSON or YAML.
	Object map[string]any
	// Before is the manifest that was applied earlier. It is nil if the sync creates the object, or creates it again.
	Before map[string]any
	// ServerSide is true for server-side apply, which also refuses a list that has the same key twice.
	ServerSide bool
	// KubeVersion is the version of the cluster, such as 1.33.2. If it is empty, an API version is refused only if no
	// supported Kubernetes serves it.
	KubeVersion string
	// Definitions finds the CRDs of a custom resource. It may be nil.
	Definitions Definitions
}

// Result is the outcome of a dry run.
type Result struct {
	// Unchecked says why the object was not fully checked, in words that do not depend on the object, such as "no CRD".
	// It is empty if it was. An object that was not fully checked can still have problems.
	Unchecked string
	// Problems are sorted by path.
	Problems []Problem
}

// Refused reports whether the API server refuses the object.
func (r Result) Refused() bool {
	return slices.ContainsFunc(r.Problems, func(p Problem) bool { return p.Type != Dropped })
}

// Type tells what the API server does about a problem.
type Type int

const (
	// Invalid means that it refuses the object, whatever the cluster has.
	Invalid Type = iota
	// Immutable means that it would create the object, but refuses to update the earlier one.
	Immutable
	// Dropped means that it does not know the field. It drops the field, unless the client asks for strict validation,
	// as server-side apply does.
	Dropped
)

// Problem is one reason why an object is refused, or loses a field.
type Problem struct {
	Type Type
	// At is a field of the manifest. It is absent from there only if it is required, or if an update removes it. Its keys
	// are the user's text, so mask them before they are shown.
	At values.Path
	// Message is the API server's reason, without the values of the object. Next is advice, and may be empty.
	Message, Next string
}
