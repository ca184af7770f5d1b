package instances

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubectl-apl/kubectl-apl/internal/instances"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/apps"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/ops"
)

// operationReconciler runs each Operation at most once, even across restarts. First it adds a finalizer to the
// Operation, which claims the target. Then it creates the Job, named after the Operation's UID, and writes the status.
// The Job has a finalizer too, so it cannot disappear before its result is in the status.
type operationReconciler struct{ *apiClient }

type progress struct{ phase, reason, message string }

// Reconcile implements reconcile.Reconciler.
func (r operationReconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	o := &ops.Operation{}
	if err := r.cache.Get(ctx, request.NamespacedName, o); err != nil || o.Finished() && !controllerutil.ContainsFinalizer(o, ops.Finalizer) {
		return result(false, err)
	}
	o = &ops.Operation{}
	if err := r.Get(ctx, request.NamespacedName, o); err != nil { // a cached copy could start the Operation twice
		return result(false, err)
	}
	if !o.Finished() {
		p, err := r.advance(ctx, o)
		if wait, waits := errors.AsType[*blockedError](err); waits {
			p = progress{ops.Pending, wait.reason, wait.message}
		} else if err != nil {
			return result(false, err)
		}
		if err := r.record(ctx, o, p); err != nil || !o.Finished() {
			return result(true, err) // a deadline has no event, and a new watch misses what is already deleted
		}
	}
	job, err := r.job(ctx, o)
	if job != nil && err == nil {
		err = client.IgnoreNotFound(r.setFinalizer(ctx, job, ops.Finalizer, false))
	}
	if err != nil {
		return result(false, err)
	}
	return result(false, r.setFinalizer(ctx, o, ops.Finalizer, false))
}

// job returns the Job, Workflow, Backup or Restore that an Operation has created, or nil.
func (r operationReconciler) job(ctx context.Context, o *ops.Operation) (*object, error) {
	if ref := jobRef(o); ref != nil {
		return r.owned(ctx, o, ref)
	}
	return nil, nil
}

func (r operationReconciler) advance(ctx context.Context, o *ops.Operation) (progress, error) {
	job, err := r.job(ctx, o)
	switch {
	case err != nil:
		return progress{}, err
	case job != nil && observeJob(job).phase != ops.Running:
		return r.observePods(ctx, job, observeJob(job))
	case o.DeletionTimestamp != nil:
		return progress{ops.Cancelled, ops.Cancelled, "the Operation was deleted"}, r.remove(ctx, job)
	case job != nil && job.GetDeletionTimestamp() == nil:
		return r.observePods(ctx, job, observeJob(job))
	case job == nil && o.Status.StartedAt == nil && o.Labels["velero.io/restore-name"] != "": // Velero drops the status
		return progress{ops.Cancelled, "Restored", "restored from a backup, and may have run before; create a new Operation"}, nil
	case job == nil && o.Status.StartedAt == nil:
		return r.begin(ctx, o)
	case o.Spec.Type == ops.Upgrade:
		return r.observeUpgrade(ctx, o)
	}
	return progress{ops.Failed, "Deleted", "its " + jobRef(o).GetKind() + " was deleted before it finished; create a new Operation"}, nil
}

// begin starts an Operation if nothing blocks it.
func (r operationReconciler) begin(ctx context.Context, o *ops.Operation) (progress, error) {
	params, target, err := r.admit(ctx, o)
	var job *object
	if err == nil && o.Spec.Type != ops.Upgrade {
		job, err = r.buildJob(ctx, o, target, params)
	}
	if _, waits := errors.AsType[*blockedError](err); waits || err == nil { // a blocked Operation releases its claim
		err = cmp.Or(r.setFinalizer(ctx, o, ops.Finalizer, !waits), err)
	}
	if err != nil {
		return progress{}, err
	}
	if job != nil {
		if o.Spec.Type != ops.Backup { // Velero copies a Backup's finalizers to every cluster that shares the bucket
			job.SetFinalizers([]string{ops.Finalizer})
		}
		_, err = r.ensure(ctx, o, job)
	} else if !isUpgraded(target, params) {
		if err = upgrade(target, params); err == nil {
			err = r.Update(ctx, target)
		}
	}
	if isRefusal(err) {
		return progress{ops.Failed, notStarted, err.Error()}, nil
	}
	return progress{ops.Running, ops.Running, ""}, err
}

const notStarted = "WriteRefused"

// admit repeats the admission checks, because the target may have changed. It returns a blockedError if the Operation
// must wait.
func (r operationReconciler) admit(ctx context.Context, o *ops.Operation) (instances.Parameters, *apps.ApplicationInstance, error) {
	params, problems := instances.CheckOperation(o)
	if invalid := problems.Errors(); invalid != "" {
		return params, nil, blocked("InvalidSpec", "%s", invalid)
	}
	target, err := r.target(ctx, o)
	switch denied := instances.CheckTarget(o, target).Errors(); {
	case err != nil:
	case target == nil:
		err = blocked("TargetNotFound", "%s", denied)
	case denied != "":
		err = blocked("CapabilityMissing", "%s", denied)
	case o.Spec.Approvals.Required && o.Spec.Approvals.ApprovedBy == "":
		err = blocked("AwaitingApproval", "an approver has to set spec.approvals.approvedBy to their user name")
	case instances.Exclusive(o):
		var list ops.OperationList
		err = r.List(ctx, &list, client.InNamespace(o.Namespace))
		for _, other := range list.Items {
			if other.UID != o.UID && instances.Conflict(o, &other) && other.Started() && !other.Finished() {
				err = blocked("ConflictingOperation", "waiting until the %s %s ends or is deleted", other.Spec.Type, other.Name)
			}
		}
	}
	return params, target, err
}

// target returns the instance that an Operation targets, or nil if it does not exist.
func (k *apiClient) target(ctx context.Context, o *ops.Operation) (*apps.ApplicationInstance, error) {
	i := &apps.ApplicationInstance{}
	if err := k.Get(ctx, client.ObjectKey{Namespace: o.Namespace, Name: o.Spec.TargetRef.Name}, i); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return i, nil
}

func (r operationReconciler) record(ctx context.Context, o *ops.Operation, p progress) error {
	const accepted = "Accepted"
	before, now, active := o.DeepCopy(), new(metav1.NewTime(r.Now())), []string{accepted, p.phase}
	switch o.Status.Phase = p.phase; {
	case p.phase == ops.Pending:
		active = []string{isBlocked}
	case o.Status.StartedAt == nil && p.phase != ops.Cancelled && p.reason != notStarted:
		o.Status.StartedAt = now
		if job := jobRef(o); job != nil {
			o.Status.Outputs = map[string]string{strings.ToLower(job.GetKind()) + "Name": job.GetName()}
			o.Status.LogsRef = &ops.LogsRef{Kind: job.GetKind(), Name: job.GetName(), Namespace: job.GetNamespace()}
		}
	}
	if o.Finished() {
		o.Status.FinishedAt = now
	}
	r.setConditions(&o.Status.Conditions, o.Generation, []string{accepted, ops.Running, ops.Succeeded, ops.Failed, isBlocked}, p.reason, p.message, active...)
	return r.saveStatus(ctx, before, o)
}

// waitingFor returns the unfinished Operations that may be unblocked by a change to an instance or another Operation.
func (r operationReconciler) waitingFor(ctx context.Context, changed client.Object) (requests []reconcile.Request) {
	other, isOperation := changed.(*ops.Operation)
	if isOperation && (!instances.Exclusive(other) || !other.Finished()) {
		return nil
	}
	var list ops.OperationList
	_ = r.cache.List(ctx, &list, client.InNamespace(changed.GetNamespace()), client.UnsafeDisableDeepCopy) // fails only at shutdown
	slices.SortFunc(list.Items, func(a, b ops.Operation) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	for _, o := range list.Items {
		if !o.Finished() && (isOperation && instances.Conflict(&o, other) || !isOperation && o.Spec.TargetRef.Name == changed.GetName()) {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&o)})
		}
	}
	return requests
}
