package applied

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Unattended makes the decisions that reconcile otherwise leaves to the person who runs it. An error ends the run.
type Unattended interface {
	// StaleCopies returns those leaves of an app's custom file that migrate copied from raw values which have since been
	// changed or removed.
	StaleCopies(ctx context.Context, id app.ID, leaves []values.Leaf) ([]values.Leaf, error)
}
