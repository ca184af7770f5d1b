package instances

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubectl-apl/kubectl-apl/internal/instances"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/apps"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/ops"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

const (
	nonRootUser  = 65532
	sidecarGrace = 30 * time.Second // lets a sidecar finish by itself after the command
	podRefused   = "PodRefused"
)

// jobSpec returns the Job of a command. Its pod is restricted only if the namespace demands it, because many images
// need root. A dry run finds that out: the demand can also come from the cluster's defaults or a policy engine.
func (r operationReconciler) jobSpec(ctx context.Context, o *ops.Operation, p instances.Parameters) (batchv1.JobSpec, error) {
	container := corev1.Container{Name: instances.Container, Image: p.Image, Command: p.Command, Args: p.Args}
	for _, name := range slices.Sorted(maps.Keys(p.Env)) {
		container.Env = append(container.Env, corev1.EnvVar{Name: name, Value: p.Env[name]})
	}
	pod := corev1.PodTemplateSpec{
		ObjectMeta: metav1.ObjectMeta{ // the watch finds the Operation by these
			Labels:      labels.Merge(noBackup(), labels.Set{apps.OwnerLabel: string(o.UID)}),
			Annotations: map[string]string{ownerAnnotation: client.ObjectKeyFromObject(o).String()},
		},
		Spec: corev1.PodSpec{
			RestartPolicy: corev1.RestartPolicyNever, ServiceAccountName: p.ServiceAccountName,
			SecurityContext: &corev1.PodSecurityContext{RunAsUser: p.RunAsUser}, Containers: []corev1.Container{container},
		},
	}
	// Other refusals do not hold the Job back: a policy may accept the pod from the Job controller.
	switch err := r.tryPod(ctx, jobRef(o), pod); {
	case err == nil:
	case !isRefusal(err):
		return batchv1.JobSpec{}, blocked(podRefused, "%v", err)
	case strings.Contains(err.Error(), "error looking up service account"): // checked before Pod Security
		return batchv1.JobSpec{}, blocked(instances.NoServiceAccount, "%v; run kubectl create serviceaccount %s -n %s", err, p.ServiceAccountName, o.Namespace)
	case strings.Contains(err.Error(), "violates PodSecurity"), r.tryPod(ctx, jobRef(o), restricted(pod)) == nil:
		pod = restricted(pod)
	}
	return batchv1.JobSpec{
		BackoffLimit:            &p.BackoffLimit, // 0 by default: a command may not be safe to repeat
		ActiveDeadlineSeconds:   p.ActiveDeadlineSeconds,
		TTLSecondsAfterFinished: cmp.Or(p.TTLSecondsAfterFinished, new(int32(86400))),
		Template:                pod,
	}, nil
}

// restricted returns a copy that meets the Pod Security level restricted. It sets a user, because the kubelet would
// refuse an image whose user is root or a name.
func restricted(pod corev1.PodTemplateSpec) corev1.PodTemplateSpec {
	pod = *pod.DeepCopy()
	pod.Spec.SecurityContext = &corev1.PodSecurityContext{
		RunAsNonRoot: new(true), RunAsUser: cmp.Or(pod.Spec.SecurityContext.RunAsUser, new(int64(nonRootUser))),
		SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
	}
	pod.Spec.Containers[0].SecurityContext = &corev1.SecurityContext{
		AllowPrivilegeEscalation: new(false), Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
	}
	return pod
}

// tryPod creates a Job's pod as a dry run.
func (r operationReconciler) tryPod(ctx context.Context, job *object, template corev1.PodTemplateSpec) error {
	template = *template.DeepCopy()
	template.Namespace, template.Name = job.GetNamespace(), job.GetName()
	return r.Create(ctx, &corev1.Pod{ObjectMeta: template.ObjectMeta, Spec: template.Spec}, client.DryRunAll)
}

// observePods adds to a Job's progress what only its pods show: why none starts, why one failed, and that the command
// has ended while a sidecar keeps running. For other kinds it returns p.
func (r operationReconciler) observePods(ctx context.Context, live *object, p progress) (progress, error) {
	if live.GetKind() != "Job" || p.phase == ops.Succeeded {
		return p, nil
	}
	job, pods := &batchv1.Job{}, &corev1.PodList{}
	err := r.List(ctx, pods, client.InNamespace(live.GetNamespace()), client.MatchingLabels{batchv1.ControllerUidLabel: string(live.GetUID())})
	if apierrors.IsForbidden(err) { // the ClusterRole is older than the image
		return p, nil
	}
	err = cmp.Or(err, r.watch(corev1.SchemeGroupVersion.WithKind("Pod")), runtime.DefaultUnstructuredConverter.FromUnstructured(live.Object, job))
	if err != nil {
		return p, err
	}
	if len(pods.Items) == 0 {
		return p, r.checkNextPod(ctx, live, job, p)
	}
	pod := new(slices.MaxFunc(pods.Items, func(a, b corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) }))
	ended := instances.CommandState(pod).Terminated
	stopped := pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
	// A pod that stopSidecars has stopped counts too, in case the result was not recorded in time.
	if ended != nil && len(pod.Spec.Containers) > 1 && pod.DeletionTimestamp == nil && (!stopped || pod.Annotations[commandEnded] != "") {
		if err := r.stopSidecars(ctx, job, pod, ended.ExitCode == 0); err != nil && !isRefusal(err) {
			return p, err
		}
		if ended.ExitCode == 0 {
			return progress{ops.Succeeded, ops.Succeeded, "Job " + job.Name + ": the command has completed"}, nil
		} else if !stopped && job.Status.Failed >= *job.Spec.BackoffLimit {
			p = progress{ops.Failed, ops.Failed, "Job " + job.Name + ": the command has failed"}
		}
	}
	switch problem := instances.PodProblem(pod); {
	case p.phase == ops.Failed:
		p.message = phrase.Join("; ", p.message, pod.Status.Message, problem, describeExit(ended))
	case stopped && (ended == nil || ended.ExitCode != 0) && len(pods.Items) <= int(*job.Spec.BackoffLimit):
		return p, r.checkNextPod(ctx, live, job, p)
	case !stopped && problem != "":
		return p, blocked("PodCannotStart", "%s", problem)
	}
	return p, nil
}

// checkNextPod returns a blockedError if the API server would refuse the pod that a running Job is about to create.
func (r operationReconciler) checkNextPod(ctx context.Context, live *object, job *batchv1.Job, p progress) error {
	if p.phase != ops.Running {
		return nil
	}
	if err := r.tryPod(ctx, live, job.Spec.Template); err != nil {
		return blocked(podRefused, "%v", err)
	}
	return nil
}

// describeExit quotes the message only of a container that never ran. Otherwise the command wrote it, perhaps with a secret.
func describeExit(ended *corev1.ContainerStateTerminated) string {
	if ended == nil {
		return ""
	}
	text := fmt.Sprintf("exit code %d (%s)", ended.ExitCode, ended.Reason)
	if ended.Reason == "StartError" || ended.Reason == "ContainerCannotRun" {
		return text + ": " + ended.Message
	}
	return text
}

// commandEnded is the annotation of a pod that got its deadline from stopSidecars.
const commandEnded = "kubectl-apl/command-ended"

// stopSidecars gives the pod a deadline, which keeps its log, unlike a deletion. The Job then counts the pod as failed,
// so it first loses its retries if the command has succeeded.
func (r operationReconciler) stopSidecars(ctx context.Context, job *batchv1.Job, pod *corev1.Pod, succeeded bool) error {
	if pod.Annotations[commandEnded] != "" || pod.Status.StartTime == nil {
		return nil
	}
	if succeeded {
		if err := r.Patch(ctx, job, client.RawPatch(types.MergePatchType, []byte(`{"spec": {"backoffLimit": 0}}`))); err != nil {
			return err
		}
	}
	patch := client.MergeFrom(pod.DeepCopy())
	metav1.SetMetaDataAnnotation(&pod.ObjectMeta, commandEnded, "true")
	pod.Spec.ActiveDeadlineSeconds = new(int64((max(r.Now().Sub(pod.Status.StartTime.Time), 0) + sidecarGrace).Seconds()))
	return r.Patch(ctx, pod, patch)
}
