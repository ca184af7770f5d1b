package apicheck

import (
	"encoding/json"
	"errors"
	"fmt"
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

// LimitViolations implements dryrun.Server. It passes over an object that does not decode, since the API server refuses that by itself.
func (*Server) LimitViolations(ranges []manifest.Object, o manifest.Object) (reasons []string) {
	pod, hasPods := admittedPod(o)
	if !hasPods {
		return nil
	}
	typed := decodeRanges(ranges)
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

// admittedPod returns a pod of an object as admission gets it: a container without a request has got its limit as one.
func admittedPod(o manifest.Object) (*core.Pod, bool) {
	template, hasPods := podsecurity.PodOf(o)
	external, pod := &corev1.Pod{Spec: template.Spec}, &core.Pod{}
	v1.SetObjectDefaults_Pod(external)
	return pod, hasPods && v1.Convert_v1_Pod_To_core_Pod(external, pod, nil) == nil
}

func decodeRanges(ranges []manifest.Object) (typed []*corev1.LimitRange) {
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
