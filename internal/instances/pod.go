package instances

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// Container is the name of the container that runs the command, both in our Jobs and in Argo Workflows.
const Container = "main"

// NoServiceAccount is the reason of an Operation that is Blocked because the service account of its pod does not exist.
const NoServiceAccount = "ServiceAccountNotFound"

// CommandState returns the state of a pod's command. It is empty until a kubelet has the pod.
func CommandState(pod *corev1.Pod) corev1.ContainerState {
	for _, status := range pod.Status.ContainerStatuses {
		if status.Name == Container {
			return status.State
		}
	}
	return corev1.ContainerState{}
}

// PodProblem returns the cluster's reason why a pod's command cannot start, or "" if it has started or is on its way.
func PodProblem(pod *corev1.Pod) string {
	if state := CommandState(pod); state.Running != nil || state.Terminated != nil {
		return ""
	}
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse {
			return c.Reason + ": " + c.Message
		}
	}
	for _, status := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		if waiting := status.State.Waiting; waiting != nil && waiting.Message != "" { // normal steps have no message
			return waiting.Reason + ": " + waiting.Message
		}
	}
	return ""
}
