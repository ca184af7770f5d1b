package cluster

import (
	"context"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

// Comparing returns the diff settings in argocd-cm: the key of the instance label, and the fields that Argo CD ignores
// for all Applications. The error wraps ErrForbidden or ErrNotFound if argocd-cm cannot be read.
func (c *Client) Comparing(ctx context.Context, namespace string) (label string, ignored []argocd.Ignored, err error) {
	settings, err := c.settings(ctx, namespace)
	if err != nil {
		return "", nil, err
	}
	if ignored, err = argocd.IgnoredByAll(settings); err != nil {
		return "", nil, fmt.Errorf("read ConfigMap argocd-cm in namespace %s: %w", namespace, err)
	}
	return instanceLabel(settings), ignored, nil
}
