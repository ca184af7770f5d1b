package repofiles

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
)

// Reviewer is a values repo that can check an app against its chart. The plans of reconcile and collect use it if their
// repo implements it.
type Reviewer interface {
	// Review checks the changes to an app's files. A finding that is an error holds back all of them, and an error ends
	// the run.
	Review(ctx context.Context, id app.ID, changes []gitrepo.Change) ([]finding.Finding, error)
}
