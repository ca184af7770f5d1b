package instances

import (
	"cmp"
	"context"
	"fmt"

	jsonpatch "github.com/evanphx/json-patch/v5"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/instances"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/apps"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/ops"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// upgrade applies an Upgrade operation to an instance's spec. CheckTarget must have passed. It is idempotent.
func upgrade(i *apps.ApplicationInstance, params instances.Parameters) (err error) {
	i.Spec.Chart.Version = cmp.Or(params.TargetVersion, i.Spec.Chart.Version)
	if params.ValuesPatch != nil {
		i.Spec.Values.Inline.Raw, err = jsonpatch.MergePatch(i.Spec.Values.Inline.Raw, params.ValuesPatch.Raw)
	}
	return err
}

func isUpgraded(i *apps.ApplicationInstance, params instances.Parameters) bool {
	if i.Spec.Chart == nil || params.ValuesPatch != nil && instances.Inline(i.Spec.Values) == nil {
		return false
	}
	again := i.DeepCopy()
	return upgrade(again, params) == nil && *again.Spec.Chart == *i.Spec.Chart &&
		values.Equal(instances.Inline(again.Spec.Values), instances.Inline(i.Spec.Values))
}

func (r operationReconciler) observeUpgrade(ctx context.Context, o *ops.Operation) (progress, error) {
	params, _ := instances.CheckOperation(o) // problems were reported before the Operation started
	i, err := r.target(ctx, o)
	switch {
	case err != nil:
		return progress{}, err
	case i == nil || i.DeletionTimestamp != nil:
		return progress{ops.Failed, "TargetNotFound", "the instance was deleted"}, nil
	case !isUpgraded(i, params):
		return progress{ops.Failed, "Superseded", "something else has changed the instance back; if git manages it, upgrade it there"}, nil
	}
	for _, c := range i.Status.Conditions {
		phase := map[string]string{ready: ops.Succeeded, degraded: ops.Failed, isBlocked: ops.Failed}[c.Type]
		if phase != "" && c.Status == metav1.ConditionTrue && c.ObservedGeneration == i.Generation {
			return progress{phase, c.Reason, c.Message}, nil
		}
	}
	// Argo CD has no timeout: it waits forever for a StatefulSet whose pods never start.
	if limit := *cmp.Or(params.ActiveDeadlineSeconds, new(int64(3600))); int64(r.Now().Sub(o.Status.StartedAt.Time).Seconds()) >= limit {
		message := fmt.Sprintf("the instance is not Ready after %d seconds, and keeps its new spec; see kubectl describe appinst %s", limit, i.Name)
		return progress{ops.Failed, "DeadlineExceeded", message}, nil
	}
	return progress{ops.Running, ops.Running, ""}, nil
}
