package instances

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/instances"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/apps"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/ops"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const veleroNamespace = "velero"

// jobRef returns a reference to the object that runs an Operation, or nil for an Upgrade.
func jobRef(o *ops.Operation) *object {
	name := uniqueName(o.Name, string(o.UID))
	switch o.Spec.Type {
	case ops.Upgrade:
		return nil
	case ops.Runbook:
		return named("argoproj.io/v1alpha1", "Workflow", o.Namespace, name)
	case ops.Backup, ops.Restore:
		return named("velero.io/v1", o.Spec.Type, veleroNamespace, uniqueName(o.Namespace+"-"+o.Name, string(o.UID)))
	}
	return named("batch/v1", "Job", o.Namespace, name)
}

func (r operationReconciler) buildJob(ctx context.Context, o *ops.Operation, target *apps.ApplicationInstance, p instances.Parameters) (*object, error) {
	job := jobRef(o)
	if installed, err := r.serves(job); !installed {
		return nil, cmp.Or(err, blocked("DependencyMissing", "%s %s is not installed in this cluster", job.GetAPIVersion(), job.GetKind()))
	}
	// Exclude Operations: a restored one has no status, and would run again.
	velero := tree{
		"includedNamespaces": []string{o.Namespace}, "includedResources": p.IncludedResources,
		"excludedResources": append(p.ExcludedResources, "operations."+ops.Group),
	}
	switch o.Spec.Type {
	case ops.Runbook:
		return withSpec(job, workflowSpec(p, target)), nil
	case ops.Backup:
		velero["ttl"] = p.Retention
		velero["storageLocation"] = p.StorageLocation // Without one, Velero takes its default, which can have any name.
		velero["snapshotVolumes"] = p.SnapshotVolumes
		return withSpec(job, velero), r.setSnapshotClass(ctx, job, p.SnapshotClassName)
	case ops.Restore:
		backup, err := r.finishedBackup(ctx, o.Namespace, p.BackupName)
		velero["backupName"], velero["restorePVs"], velero["existingResourcePolicy"] = backup, p.RestorePVs, p.ExistingResourcePolicy
		return withSpec(job, velero), err
	case ops.Migration:
		job.SetLabels(map[string]string{ops.Group + "/hook-name": p.HookName})
	}
	spec, err := r.jobSpec(ctx, o, p)
	return withSpec(job, spec), err
}

// templateAnnotation, set to "true" on an instance, leaves the account and the pods' labels of its Runbooks to their
// templates. Under templateReferencing, Argo Workflows refuses a Workflow that sets either.
const templateAnnotation = "kubectl-apl/template-account"

func workflowSpec(p instances.Parameters, target *apps.ApplicationInstance) tree {
	parameters := []tree{}
	for _, name := range slices.Sorted(maps.Keys(p.WorkflowTemplateParameters)) {
		value, isString := p.WorkflowTemplateParameters[name].(string)
		if !isString {
			value = phrase.JSON(p.WorkflowTemplateParameters[name])
		}
		parameters = append(parameters, tree{"name": name, "value": value})
	}
	spec := tree{"workflowTemplateRef": tree{"name": p.WorkflowTemplate}, "arguments": tree{"parameters": parameters}}
	if target.Annotations[templateAnnotation] != "true" || p.ServiceAccountName != instances.DefaultServiceAccount {
		spec["serviceAccountName"], spec["podMetadata"] = p.ServiceAccountName, tree{"labels": noBackup()}
	}
	return spec
}

// setSnapshotClass sets the Backup annotation from which Velero reads the snapshot class for a CSI driver.
func (r operationReconciler) setSnapshotClass(ctx context.Context, backup *object, name string) error {
	if name == "" {
		return nil
	}
	class, err := r.find(ctx, named("snapshot.storage.k8s.io/v1", "VolumeSnapshotClass", "", name))
	if class == nil {
		return cmp.Or(err, blocked("DependencyMissing", "VolumeSnapshotClass %s not found", name))
	}
	backup.SetAnnotations(map[string]string{"velero.io/csi-volumesnapshot-class_" + strings.ToLower(field[string](class, "driver")): name})
	return nil
}

// observeJob derives progress from the conditions of a Job, or from the phase of a Workflow, Backup or Restore.
func observeJob(job *object) progress {
	phase := field[string](job, "status", "phase")
	message := cmp.Or(field[string](job, "status", "message"), field[string](job, "status", "failureReason"))
	if job.GetKind() == "Job" {
		for _, kind := range []string{"Complete", "Failed"} {
			if c := condition(job, kind); c.Status == metav1.ConditionTrue {
				phase, message = kind, c.Message
			}
		}
	}
	for _, item := range field[[]any](job, "status", "validationErrors") {
		message = phrase.Join("; ", message, fmt.Sprint(item))
	}
	if strings.Contains(message, "templateReferencing restriction") {
		message += "; have the instance's owner annotate it with " + templateAnnotation + "=true, and name no service account"
	}
	message = phrase.Join(": ", job.GetKind()+" "+job.GetName(), phase, phrase.Join("; ", message, veleroWarnings(job)))
	switch phase {
	case "Complete", "Completed", "Succeeded":
		return progress{ops.Succeeded, ops.Succeeded, message}
	case "Failed", "Error", "PartiallyFailed", "FailedValidation":
		return progress{ops.Failed, phase, message}
	}
	return progress{ops.Running, ops.Running, ""}
}

// veleroWarnings counts the warnings of a Backup or a Restore, and says where to read them. It returns "" if there are none.
func veleroWarnings(job *object) string {
	count := int(field[int64](job, "status", "warnings"))
	if count == 0 {
		return ""
	}
	text := finding.Count(count, "warning")
	if job.GetKind() == ops.Restore {
		text += " (an object or a volume that exists already may not be restored)"
	}
	return fmt.Sprintf("%s; read them with velero %s describe %s", text, strings.ToLower(job.GetKind()), job.GetName())
}
