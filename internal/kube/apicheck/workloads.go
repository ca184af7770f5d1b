package apicheck

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation/field"
	jobutil "k8s.io/kubernetes/pkg/api/job"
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
	return asOlderClusters(podutil.GetValidationOptionsFromPodTemplate(template, old))
}

// asOlderClusters refuses what needs a feature gate before Kubernetes 1.37, so that it counts as not checked.
func asOlderClusters(options corevalidation.PodValidationOptions) corevalidation.PodValidationOptions {
	options.AllowOnlyRecursiveSELinuxChangePolicy = true
	return options
}

func validatePod(pod, old *core.Pod) field.ErrorList {
	podutil.DropDisabledPodFields(pod, nil)
	podutil.DefaultPodLevelResources(pod)
	options := asOlderClusters(podutil.GetValidationOptionsFromPodSpecAndMeta(&pod.Spec, nil, &pod.ObjectMeta, nil))
	options.ResourceIsPod = true
	if old == nil {
		return corevalidation.ValidatePodCreate(pod, options)
	}
	podutil.DropDisabledPodFields(old, nil)
	podutil.DefaultPodLevelResources(old)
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
	// The strategy Recreate stays refused. It is a common mistake, and only an alpha gate of 1.37 allows it.
	var options appsvalidation.StatefulSetValidationOptions
	if old == nil {
		return appsvalidation.ValidateStatefulSet(set, options, prepareTemplate(&set.Spec.Template, nil))
	}
	// These fields are immutable, so an update tolerates what an older API server has accepted.
	options.AllowInvalidServiceName = true
	options.SkipValidateVolumeClaimTemplates = true
	return appsvalidation.ValidateStatefulSetUpdate(set, old, options, prepareTemplate(&set.Spec.Template, &old.Spec.Template))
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
	jobutil.DropDisabledFields(&job.Spec.JobTemplate.Spec, nil)
	template := &job.Spec.JobTemplate.Spec.Template
	if old == nil {
		return batchvalidation.ValidateCronJobCreate(job, prepareTemplate(template, nil))
	}
	return batchvalidation.ValidateCronJobUpdate(job, old, prepareTemplate(template, &old.Spec.JobTemplate.Spec.Template))
}

func validateJob(job, old *batch.Job) field.ErrorList {
	jobutil.DropDisabledFields(&job.Spec, nil)
	options := batchvalidation.JobValidationOptions{RequirePrefixedLabels: true}
	if old == nil {
		if !isTrue(job.Spec.ManualSelector) {
			generateSelector(job)
		}
		options.PodValidationOptions = prepareTemplate(&job.Spec.Template, nil)
		return batchvalidation.ValidateJobCreate(job, options)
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
	return batchvalidation.ValidateJobUpdate(job, old, options)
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
