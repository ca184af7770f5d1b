package bootstrap

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// ErrNotKept is wrapped in the error for an object that the API server stored differently than it was applied.
var ErrNotKept = errors.New("the result differs from what was applied")

// Carry applies the pending objects in order, and runs the callback after each one. It returns ErrRefused if the plan
// has errors, and does nothing for a dry run. It stops at the first error; Object.Done then shows which objects were
// applied, and a new run continues with the rest.
func (p *Plan) Carry(ctx context.Context, applied func(o *Object)) error {
	if p.Refused() {
		return ErrRefused
	}
	if p.DryRun != "" {
		return nil
	}
	for i := range p.Objects {
		o := &p.Objects[i]
		if !o.pending() {
			continue
		}
		got, err := p.in.Cluster.ServerSideApply(ctx, o.want, cluster.WriteOptions{Manager: Manager}, p.options.Force || o.takeOver)
		if err != nil {
			return fmt.Errorf("apply %s %s: %w", o.Kind, o.Name, err)
		}
		o.Done = true
		if left := differences(o.want, got); len(left) > 0 {
			return fmt.Errorf("apply %s %s: %w: %s; check mutating webhooks and policies",
				o.Kind, o.Name, ErrNotKept, strings.Join(left, ", "))
		}
		if o.Sync == SyncManual && automated(got) { // an apply cannot remove a field that another manager also owns
			return finding.Errorf("apply %s %s: %w: auto-sync is still on; turn it off: %s",
				o.Kind, o.Name, ErrNotKept, argocd.EndAutomation(o.Namespace, o.Name))
		}
		applied(o)
	}
	return nil
}

func automated(object map[string]any) bool {
	a, err := argocd.New(object)
	return err == nil && a.Automated()
}
