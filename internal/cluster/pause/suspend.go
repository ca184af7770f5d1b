package pause

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// Suspension is the value of the annotation argocd.Suspended: a pause that only a person begins and ends. A suspended
// Application has no Mark. So it is Foreign to all code that ends pauses, that of older releases included.
type Suspension struct {
	Reason string `json:"reason,omitempty"`
	// Until is when the suspension becomes overdue. It does not end then.
	Until time.Time `json:"until"`
}

// SuspensionOf returns an Application's suspension, and reports whether it is in effect. A damaged one is overdue.
func SuspensionOf(a *argocd.Application) (Suspension, bool) {
	text, found := annotations(a)[argocd.Suspended].(string)
	var suspension Suspension
	if !found || json.Unmarshal([]byte(text), &suspension) != nil {
		suspension = Suspension{}
	}
	return suspension, found && Skipped(a)
}

// ErrForeign means that someone else has set argocd.SkipReconcile on an Application.
var ErrForeign = errors.New("someone else has set the annotation " + argocd.SkipReconcile)

// Suspend suspends an Application, or updates its suspension. It replaces a pause, whose end would release the app.
func (p Apps) Suspend(ctx context.Context, name string, suspension Suspension) error {
	suspension.Until = suspension.Until.UTC().Truncate(time.Second)
	var refusal error
	_, err := p.each(ctx, "suspend", []string{name}, func(a *argocd.Application) []cluster.Operation {
		if _, isOurs := annotations(a)[argocd.Suspended]; Foreign(a) && !isOurs {
			refusal = ErrForeign
			return nil
		}
		return hold(a, argocd.Suspended, suspension)
	})
	return errors.Join(err, refusal)
}

// Resume ends an Application's suspension. If next is not nil, that pause takes its place in the same write.
func (p Apps) Resume(ctx context.Context, name string, next *Mark) error {
	_, err := p.each(ctx, "resume", []string{name}, func(a *argocd.Application) []cluster.Operation {
		if _, found := annotations(a)[argocd.Suspended]; !found {
			return nil
		}
		wanted := maps.Clone(annotations(a))
		delete(wanted, argocd.Suspended)
		if next == nil || next.Ended(a) || declaredSince(a) {
			return released(a, wanted)
		}
		wanted[argocd.Paused] = phrase.JSON(next)
		return replaceAnnotations(a, wanted)
	})
	return err
}
