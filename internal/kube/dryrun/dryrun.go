// Package dryrun judges whether an API server refuses an object or its update, and whether a change is the cause.
// Package apicheck has the server. The two are apart so that the rules, which the webhook shares, do not link the API
// server's code.
package dryrun

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// Server returns what an API server would answer. It is safe for concurrent use, and does not modify the request.
type Server interface {
	DryRun(ctx context.Context, request Request) Result
	// LimitViolations returns the sorted reasons for which some LimitRanges refuse the pods of an object.
	LimitViolations(ranges []manifest.Object, o manifest.Object) []string
}

// Request is one object that a sync applies.
type Request struct {
	// Object is the manifest, as decoded from JSON or YAML.
	Object map[string]any
	// Before is the manifest that was applied earlier. It is nil if the sync creates the object, or creates it again.
	Before map[string]any
	// ServerSide is true for server-side apply, which also refuses a list that has the same key twice.
	ServerSide bool
	// Replace is true if an update replaces the live object, and so clears the fields that only that one has.
	Replace bool
	// NoNamespace is true if nothing gives a namespace to an object without one.
	NoNamespace bool
	// MayLackKind is true if the sync expects that the object's CRD comes from elsewhere, and later.
	MayLackKind bool
	// KubeVersion is the version of the cluster, such as 1.33.2. If it is empty, an API version is refused only if no
	// supported Kubernetes serves it.
	KubeVersion string
	// IsArgoCDKnown is true if the version of Argo CD is not just assumed, so that it is certain which fields its kinds have.
	IsArgoCDKnown bool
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
	// Forced is true if Judge has left out the immutable fields of an update, because Force=true creates the object again.
	Forced bool
	// Rebound is true if Judge has left out the new roleRef of a binding, because Argo CD creates the binding again.
	Rebound bool
	// DiffFails is true if Argo CD cannot compare the object with the live one, and so starts no sync of its app.
	DiffFails bool
}

// These are some of the reasons in Result.Unchecked.
const (
	// NoDefinition is for a custom resource whose CRD is not known.
	NoDefinition = "no CRD"
	// NoValidation is for a built-in kind whose validation is not part of this program.
	NoValidation = "no rules for the kind"
	// OnlyMetadata is for a manifest that has no other field.
	OnlyMetadata = "only metadata"
)

// Refused reports whether the API server refuses the object.
func (r Result) Refused() bool {
	return slices.ContainsFunc(r.Problems, Problem.Refuses)
}

// Problem is one reason why an object is refused, or loses a field. Package apitypes finds some too, and defines it.
type Problem = apitypes.Problem

// The types of problems.
const (
	Invalid     = apitypes.Invalid
	Immutable   = apitypes.Immutable
	Dropped     = apitypes.Dropped
	Suspect     = apitypes.Suspect
	Conditional = apitypes.Conditional
)
