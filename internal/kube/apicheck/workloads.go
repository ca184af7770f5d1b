package apicheck

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation/field"
	podutil "k8s.io/kubernetes/pkg/api/pod"
	"k8s.io/kubernetes/pkg/apis/apps"
	appsvalidation "k8s.io/kubernetes/pkg/apis/apps/validation"
	"k8s.io/kubernetes/pkg/apis/batch"
	batchvalidation "k8s.io/kubernetes/pkg/apis/batch/validation"
	"k8s.io/kubernetes/pkg/apis/core"
	corevalidation "k8s.io/kubernetes/pkg/apis/core/validation"
)

// prepareTemplate drops the fields of disabled features from a pod template, and returns the options to validate it
// with. The old template is nil for a creation.
func prepareTemplate(template, old *core.PodTemplateSpec) corevalidation.PodValidationOptions {
	if old != nil {
		podutil.DropDisabledTemplateFields(old, nil)
	}
	podutil.DropDisabledTemplateFields(template, old)
	return podutil.GetValidationOptionsFromPodTemplate(template, old)
}

func validatePod(pod, old *core.Pod) field.ErrorList {
	podutil.DropDisabledPodFields(pod, nil)
	options := podutil.GetValidationOptionsFromPodSpecAndMeta(&pod.Spec, nil, &pod.ObjectMeta, nil)
	options.ResourceIsPod = true
	if old == nil {
		return corevalidation.ValidatePodCreate(pod, options)
	}
	podutil.DropDisabledPodFields(old, nil)
	return corevalidation.ValidatePodUpdate(pod, old, options)
}

func validateDeployment(deployment, old *apps.Deployment) field.ErrorList {
	if old == nil {
		return appsvalidation.ValidateDeployment(deployment, prepareTemplate(&deployment.Spec.Template, nil))
	}
	return appsvalidation.ValidateDeploymentUpdate(deployment, old, prepareTemplate(&deployment.Spec.Template, &old.Spec.Template))
}

func validateReplicaSet(set, old *apps.ReplicaSet) field.ErrorList {
	if old == nil {
		return appsvalidation.ValidateReplicaSet(set, prepareTemplate(&set.Spec.Template, nil))
	}
	return appsvalidation.ValidateReplicaSetUpdate(set, old, prepareTemplate(&set.Spec.Template, &old.Spec.Template))
}

func validateStatefulSet(set, old *apps.StatefulSet) field.ErrorList {
	// The gate MaxUnavailableStatefulSet decides whether the API server keeps this field.
	if set.Spec.UpdateStrategy.RollingUpdate != nil {
		set.Spec.UpdateStrategy.RollingUpdate.MaxUnavailable = nil
	}
	if old == nil {
		return appsvalidation.ValidateStatefulSet(set, prepareTemplate(&set.Spec.Template, nil))
	}
	return appsvalidation.ValidateStatefulSetUpdate(set, old, prepareTemplate(&set.Spec.Template, &old.Spec.Template))
}

func validateDaemonSet(set, old *apps.DaemonSet) field.ErrorList {
	set.Spec.TemplateGeneration = 1
	if old == nil {
		return appsvalidation.ValidateDaemonSet(set, prepareTemplate(&set.Spec.Template, nil))
	}
	options := prepareTemplate(&set.Spec.Template, &old.Spec.Template)
	// The API server counts the changes of the template, which is never immutable.
	old.Spec.Template = set.Spec.Template
	old.Spec.TemplateGeneration = 1
	return appsvalidation.ValidateDaemonSetUpdate(set, old, options)
}

func validateCronJob(job, old *batch.CronJob) field.ErrorList {
	template := &job.Spec.JobTemplate.Spec.Template
	if old == nil {
		return batchvalidation.ValidateCronJobCreate(job, prepareTemplate(template, nil))
	}
	return batchvalidation.ValidateCronJobUpdate(job, old, prepareTemplate(template, &old.Spec.JobTemplate.Spec.Template))
}

func validateJob(job, old *batch.Job) field.ErrorList {
	options := batchvalidation.JobValidationOptions{RequirePrefixedLabels: true}
	if old == nil {
		if !isTrue(job.Spec.ManualSelector) {
			generateSelector(job)
		}
		options.PodValidationOptions = prepareTemplate(&job.Spec.Template, nil)
		return batchvalidation.ValidateJob(job, options)
	}
	// An apply keeps the selector and the labels that the API server has generated.
	options.RequirePrefixedLabels = !isTrue(old.Spec.ManualSelector)
	if options.RequirePrefixedLabels {
		generateSelector(old)
		generateSelector(job)
	}
	options.PodValidationOptions = prepareTemplate(&job.Spec.Template, &old.Spec.Template)
	options.AllowMutableSchedulingDirectives = isTrue(old.Spec.Suspend)
	options.AllowMutablePodResources = isTrue(old.Spec.Suspend)
	return append(batchvalidation.ValidateJob(job, options), batchvalidation.ValidateJobUpdate(job, old, options)...)
}

// generateSelector ties a Job to its pods. Labels that the manifest has win.
func generateSelector(job *batch.Job) {
	uid := string(job.UID)
	generated := labels.Set{
		batch.JobNameLabel:             job.Name,
		batch.LegacyJobNameLabel:       job.Name,
		batch.ControllerUidLabel:       uid,
		batch.LegacyControllerUidLabel: uid,
	}
	job.Spec.Template.Labels = labels.Merge(generated, job.Spec.Template.Labels)
	if job.Spec.Selector == nil {
		job.Spec.Selector = &metav1.LabelSelector{}
	}
	job.Spec.Selector.MatchLabels = labels.Merge(labels.Set{batch.ControllerUidLabel: uid}, job.Spec.Selector.MatchLabels)
}

func isTrue(flag *bool) bool { return flag != nil && *flag }
