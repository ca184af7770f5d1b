package plugin

import (
	"context"
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/helm"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/helmdiff"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow/recording"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
)

// addHelm adds --helm. Its default comes from .apl.yaml.
func (f flags) addHelm() {
	allowed := []string{"auto", "3", "4"}
	if f.cmd.Name() == "validate" {
		allowed = append(allowed, string(helm.Both))
	} else {
		defer f.mark(rare, "helm")
	}
	choice(f, &f.helm, "helm", autoHelm, "Helm version; auto is Argo CD's, or 3 offline", allowed...)
}

// autoHelm is the value of --helm until a version is chosen. It acts as Helm 3.
const autoHelm helm.Major = "auto"

// followArgoCD resolves --helm=auto by the version of Argo CD, which can be unknown.
func (c *command) followArgoCD(version string) {
	if c.helm == autoHelm {
		c.helm = helm.V3
		if is, _ := argocd.AtLeast(version, 3, 5); is {
			c.helm = helm.V4
		}
	}
}

// askArgoCD is followArgoCD with the version of a recording among files, or else of the cluster. client can be nil.
func (c *command) askArgoCD(ctx context.Context, client *cluster.Client, namespace string, files ...string) error {
	if c.helm != autoHelm {
		return nil
	}
	version := ""
	recorded, err := recording.Read(files...)
	if recorded != nil {
		version = recorded.Facts.ArgoCD.Version
	} else if err == nil && client != nil {
		version, err = client.ArgoCDVersion(ctx, namespace)
	}
	if errors.Is(err, cluster.ErrForbidden) || errors.Is(err, cluster.ErrNotFound) {
		c.warn("cannot read the version of Argo CD, so Helm 3 is assumed; set --helm")
		err = nil
	}
	c.followArgoCD(version)
	return err
}

// withEachHelm runs validate once, or for --helm=both twice. A finding that only one Helm gives then says so.
func withEachHelm(major helm.Major, validate func(helm.Major) (*check.Result, error)) (*check.Result, error) {
	result, err := validate(major)
	if err != nil || major != helm.Both {
		return result, err
	}
	old, err := validate(helm.V3)
	if err != nil {
		return nil, err
	}
	result.Findings = helmdiff.Union(old.Findings, result.Findings)
	return result, nil
}
