package instances

import (
	"cmp"
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/apps"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/ops"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// finishedBackup returns the name of the Velero Backup that a Restore names, or a blockedError if it cannot be restored
// yet. Velero itself does not look at a Backup's phase. A missing Backup gets the same error as another tenant's, so
// that names do not leak.
func (r operationReconciler) finishedBackup(ctx context.Context, namespace, name string) (string, error) {
	ours := func(backup *object) bool {
		return backup != nil && values.Equal(field[[]any](backup, "spec", "includedNamespaces"), []any{namespace})
	}
	backup, err := r.find(ctx, named("velero.io/v1", ops.Backup, veleroNamespace, name))
	if err == nil && !ours(backup) {
		backup, err = r.backupOf(ctx, client.ObjectKey{Namespace: namespace, Name: name})
	}
	if !ours(backup) {
		return "", cmp.Or(err, blocked("BackupNotFound", "there is no Backup %s of only namespace %s; name a Backup Operation", name, namespace))
	}
	switch phase := field[string](backup, "status", "phase"); phase {
	case "Completed", "PartiallyFailed":
		return backup.GetName(), nil
	case "Failed", "FailedValidation", "Deleting":
		return "", blocked("BackupFailed", "the Backup %s is in phase %s; name another", name, phase)
	}
	return "", blocked("BackupNotFinished", "waiting for the Backup %s", name)
}

// backupOf returns the Backup that an Operation has created, or nil. The Operation need not exist any more: a rebuilt
// cluster has only the Backups.
func (r operationReconciler) backupOf(ctx context.Context, key client.ObjectKey) (found *object, _ error) {
	o := &ops.Operation{}
	switch err := r.Get(ctx, key, o); {
	case client.IgnoreNotFound(err) != nil:
		return nil, err
	case o.Spec.Type == ops.Backup && !o.Finished():
		return nil, blocked("BackupNotFinished", "waiting for the Backup %s", key.Name)
	case o.Spec.Type == ops.Backup && o.Status.Phase != ops.Cancelled:
		return r.job(ctx, o)
	}
	list := &unstructured.UnstructuredList{Object: named("velero.io/v1", "BackupList", "", "").Object}
	err := r.List(ctx, list, client.InNamespace(veleroNamespace), client.HasLabels{apps.OwnerLabel})
	for _, backup := range list.Items {
		if backup.GetAnnotations()[ownerAnnotation] != key.String() {
			continue
		}
		if found != nil {
			return nil, blocked("BackupAmbiguous", "several Operations named %s have made Backups, among them %s and %s; name one of these",
				key.Name, found.GetName(), backup.GetName())
		}
		found = &backup
	}
	return found, err
}
