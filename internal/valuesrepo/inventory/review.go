package inventory

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Reviewer checks an app against its chart, for the plans of reconcile and collect.
type Reviewer interface {
	// Review checks the changes to an app's files. A finding that is an error holds back all of them, and an error ends
	// the run.
	Review(ctx context.Context, id app.ID, changes []gitrepo.Change) ([]finding.Finding, error)
	// AppCharts returns an app's chart before and after some changes. Each is nil if it is not available.
	AppCharts(ctx context.Context, id app.ID, changes []gitrepo.Change) (before, after *chart.Chart)
}
