// Package apicheck tells without a cluster whether an API server would take an object.
package apicheck

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
)

// Server implements dryrun.Server. The zero value is ready.
type Server struct{}

// DryRun implements dryrun.Server. It checks the names and types of fields.
func (s *Server) DryRun(_ context.Context, request dryrun.Request) dryrun.Result {
	result := dryrun.Result{Unchecked: "only names and types are checked"}
	for _, p := range apitypes.Object(request.Object) {
		result.Problems = append(result.Problems, dryrun.Problem{At: p.At, Message: p.Message, Next: p.Next})
	}
	return result
}
