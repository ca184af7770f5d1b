package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

// ErrTracking reports that Argo CD's resource tracking method cannot be determined.
var ErrTracking = errors.New("cannot determine Argo CD's resource tracking method")

// InstanceLabel returns the key of Argo CD's instance label from argocd-cm, or the default if it is not set. Unlike
// Client.ArgoCD, it fails if argocd-cm cannot be read, because the label determines what Argo CD prunes.
func (c *Client) InstanceLabel(ctx context.Context, namespace string) (string, error) {
	settings, err := c.settings(ctx, namespace)
	if err != nil {
		return "", err
	}
	return instanceLabel(settings), nil
}

// Tracking returns Argo CD's tracking settings. If argocd-cm sets no method, it uses the default of the running
// version. The error wraps ErrTracking if that version is unknown, and ErrForbidden or ErrNotFound if argocd-cm cannot
// be read.
func (c *Client) Tracking(ctx context.Context, namespace string) (argocd.Tracking, error) {
	t, err := c.DeclaredTracking(ctx, namespace)
	if err != nil || t.Method != "" {
		return t, err
	}
	const next = "set " + trackingMethod + " in argocd-cm to the method in use"
	var running ArgoCD
	if err := c.argoVersion(ctx, namespace, &running); err != nil {
		return argocd.Tracking{}, fmt.Errorf("%w: not set, and cannot read the Argo CD version: %w; %s", ErrTracking, err, next)
	}
	var known bool
	if t.Method, known = argocd.DefaultMethod(running.Version); !known {
		return argocd.Tracking{}, fmt.Errorf("%w: not set, and no Deployment in namespace %s shows the version; %s", ErrTracking, namespace, next)
	}
	return t, nil
}

const trackingMethod = "application.resourceTrackingMethod"

// DeclaredTracking returns the tracking settings in argocd-cm. Method is empty if it is not set. The error wraps
// ErrTracking for an unknown method, and ErrForbidden or ErrNotFound if argocd-cm cannot be read.
func (c *Client) DeclaredTracking(ctx context.Context, namespace string) (argocd.Tracking, error) {
	settings, err := c.settings(ctx, namespace)
	if err != nil {
		return argocd.Tracking{}, err
	}
	t := argocd.Tracking{LabelKey: instanceLabel(settings), InstallationID: settings["installationID"]}
	if method := settings[trackingMethod]; method != "" {
		if t.Method, err = argocd.ParseMethod(method); err != nil {
			return argocd.Tracking{}, fmt.Errorf("%w: %s in argocd-cm: %w", ErrTracking, trackingMethod, err)
		}
	}
	return t, nil
}

func instanceLabel(settings map[string]string) string {
	return cmp.Or(settings["application.instanceLabelKey"], argocd.DefaultInstanceLabel)
}

// settings returns the data of argocd-cm.
func (c *Client) settings(ctx context.Context, namespace string) (map[string]string, error) {
	what := call{verb: "get", resource: "configmaps", namespace: namespace, name: "argocd-cm"}
	ctx, cancel := c.request(ctx)
	defer cancel()
	config, err := c.kubernetes.CoreV1().ConfigMaps(namespace).Get(ctx, what.name, metav1.GetOptions{})
	if err != nil {
		return nil, c.explain(ctx, what, err)
	}
	return config.Data, nil
}
