// Package limitrange tells whether the LimitRanges of a namespace admit the pods of a workload. It runs the API server's own rules.
package limitrange

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"k8s.io/kubernetes/pkg/apis/core"
	v1 "k8s.io/kubernetes/pkg/apis/core/v1"
	"k8s.io/kubernetes/plugin/pkg/admission/limitranger"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/podsecurity"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// Kind is the kind of a LimitRange.
const Kind = "LimitRange"

// Is reports whether an object is a LimitRange.
func Is(id manifest.ID) bool { return id.Group == "" && id.Kind == Kind }

// ChangesResources reports whether the pods of a workload are new, or ask for other resources than before.
func ChangesResources(before, after manifest.Object) bool {
	is := resourcesOf(after)
	return is != nil && !reflect.DeepEqual(resourcesOf(before), is)
}

func resourcesOf(o manifest.Object) (resources []corev1.ResourceRequirements) {
	pod, _ := podsecurity.PodOf(o)
	for _, container := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		resources = append(resources, container.Resources)
	}
	return resources
}

// Violations returns the sorted reasons for which some LimitRanges refuse the pods of an object. It passes over an object that does
// not decode, since the API server refuses that by itself.
func Violations(ranges []manifest.Object, o manifest.Object) (reasons []string) {
	pod, hasPods := admitted(o)
	if !hasPods {
		return nil
	}
	typed := decode(ranges)
	for _, limits := range typed {
		withoutDefaults := exceededLimits(pod)
		_ = limitranger.PodMutateLimitFunc(limits, pod) // It only adds defaults.
		for _, reason := range exceededLimits(pod) {
			if !slices.Contains(withoutDefaults, reason) {
				reasons = append(reasons, "with the defaults of the LimitRange "+limits.Name+", "+reason)
			}
		}
	}
	for _, limits := range typed {
		if all, isRefused := errors.AsType[utilerrors.Aggregate](limitranger.PodValidateLimitFunc(limits, pod)); isRefused {
			for _, err := range all.Errors() {
				reasons = append(reasons, "in the LimitRange "+limits.Name+", the "+err.Error())
			}
		}
	}
	slices.Sort(reasons)
	return slices.Compact(reasons)
}

// admitted returns a pod of an object as admission gets it: a container without a request has got its limit as one.
func admitted(o manifest.Object) (*core.Pod, bool) {
	template, hasPods := podsecurity.PodOf(o)
	external, pod := &corev1.Pod{Spec: template.Spec}, &core.Pod{}
	v1.SetObjectDefaults_Pod(external)
	return pod, hasPods && v1.Convert_v1_Pod_To_core_Pod(external, pod, nil) == nil
}

func decode(ranges []manifest.Object) (typed []*corev1.LimitRange) {
	for _, o := range ranges {
		limits := &corev1.LimitRange{}
		if json.Unmarshal([]byte(phrase.JSON(o.Tree)), limits) == nil {
			v1.SetObjectDefaults_LimitRange(limits)
			typed = append(typed, limits)
		}
	}
	return typed
}

// exceededLimits describes each request of a container that is above its limit.
func exceededLimits(pod *core.Pod) (reasons []string) {
	for _, c := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		for name, request := range c.Resources.Requests {
			if limit, hasLimit := c.Resources.Limits[name]; hasLimit && request.Cmp(limit) > 0 {
				reasons = append(reasons, fmt.Sprintf("the container %s requests %s of %s, but its limit is %s", c.Name, &request, name, &limit))
			}
		}
	}
	return reasons
}
