package controller

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/controller/clone"
	"github.com/kubectl-apl/kubectl-apl/internal/controller/manifests"
)

// access reads the git Secret. It is read before each use, because its password can change.
func (c *controller) access(ctx context.Context) (clone.Access, error) {
	var secret corev1.Secret
	err := c.api.Get(ctx, c.GitSecret, &secret)
	// Without the namespace, the Role that grants access is missing too.
	if c.usesPlatformSecret() && (apierrors.IsNotFound(err) || apierrors.IsForbidden(err)) {
		return clone.Access{}, fmt.Errorf("read the git credentials: %w; App Platform has this Secret from v6 on, "+
			"so upgrade the platform, or name a Secret of your own with --git-secret", err)
	}
	if err != nil {
		return clone.Access{}, fmt.Errorf("read the git credentials: %w; check --git-secret", err)
	}
	access, err := clone.FromSecret(secret.Data, c.GitURL)
	if err != nil {
		return clone.Access{}, fmt.Errorf("read Secret %s: %w", c.GitSecret, err)
	}
	return access, nil
}

func (c *controller) usesPlatformSecret() bool {
	return c.GitSecret.String() == manifests.DefaultGitSecret
}

// branchOf returns the branch that Argo CD has to read. Only the platform's Secret has the URL that the operator gives
// to Argo CD. Another Secret, or --git-url, may reach the same repo at another address.
func (c *controller) branchOf(access clone.Access) liveapps.Branch {
	if c.usesPlatformSecret() && c.GitURL == "" {
		return liveapps.Branch{URL: access.URL, Revision: access.Branch}
	}
	return liveapps.Branch{Revision: access.Branch}
}
