package controllerstatus

import (
	"context"
	"errors"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
)

// SuspendAnnotation suspends the controller while it is "true" on its ConfigMap. No chart owns that ConfigMap, so
// neither an upgrade nor Argo CD resumes the controller.
const SuspendAnnotation = "apl.io/suspend"

// IsSuspended reports whether the controller in a namespace has been told to suspend.
func IsSuspended(ctx context.Context, client *cluster.Client, namespace string) (bool, error) {
	object, err := client.ConfigMap(ctx, namespace, Name)
	if errors.Is(err, cluster.ErrNotFound) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	return suspends(object), nil
}

func suspends(object *corev1.ConfigMap) bool { return object.Annotations[SuspendAnnotation] == "true" }

// Suspend tells the controller in a namespace to suspend, or to resume if on is false.
func Suspend(ctx context.Context, client *cluster.Client, namespace string, on bool) error {
	value := "false"
	if on {
		value = "true"
	}
	object := &corev1.ConfigMap{
		APIVersion: "v1", Kind: "ConfigMap",
		Namespace: namespace, Name: Name, Annotations: map[string]string{SuspendAnnotation: value},
	}
	_, _, err := client.ApplyConfigMap(ctx, object, cluster.WriteOptions{Manager: "kubectl-apl"})
	return err
}
