package instances

import (
	"context"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/apps"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/ops"
)

// releaseOrphans removes the finalizer from each job that no Operation waits for, until ctx ends. Such a job is a Backup
// that Velero has created again from its bucket, or one whose Operation was removed by force.
func (r operationReconciler) releaseOrphans(ctx context.Context) error {
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		for _, kind := range []string{ops.Backup, ops.Restore, ops.RunCommand, ops.Runbook} {
			if err := r.releaseOrphansOf(ctx, jobRef(&ops.Operation{Spec: ops.Spec{Type: kind}})); err != nil && !meta.IsNoMatchError(err) {
				log.FromContext(ctx).Error(err, "cannot remove leftover finalizers", "type", kind)
			}
		}
	}, recheck)
	return nil
}

func (r operationReconciler) releaseOrphansOf(ctx context.Context, kind *object) error {
	ctx, cancel := context.WithTimeout(ctx, recheck)
	defer cancel()
	list := &metav1.PartialObjectMetadataList{APIVersion: kind.GetAPIVersion(), Kind: kind.GetKind() + "List"}
	if err := r.cache.List(ctx, list); err != nil {
		return err
	}
	for _, job := range list.Items {
		namespace, name, _ := strings.Cut(job.Annotations[ownerAnnotation], "/")
		o := &ops.Operation{}
		err := client.IgnoreNotFound(r.cache.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, o))
		if err == nil && (string(o.UID) != job.Labels[apps.OwnerLabel] || o.Finished() && !controllerutil.ContainsFinalizer(o, ops.Finalizer)) {
			err = client.IgnoreNotFound(r.setFinalizer(ctx, &job, ops.Finalizer, false))
		}
		if err != nil {
			return err
		}
	}
	return nil
}
