package facts

import (
	"context"
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

// Flags is what the user has said of a cluster. Each field may be empty.
type Flags struct {
	KubeVersion string
	APIVersions []string
	// ArgoCD is the version of Argo CD, and ArgoNamespace is where it runs.
	ArgoCD, ArgoNamespace string
}

// Facts returns what the flags alone tell.
func (f Flags) Facts() Cluster {
	return Cluster{KubeVersion: f.KubeVersion, APIVersions: f.APIVersions, ArgoCD: f.ArgoCD, Namespace: f.ArgoNamespace}
}

// OrCluster returns what the flags tell, completed by a cluster with Argo CD in a namespace. It reads nothing if the
// client is nil, or if the flags name both the version and the APIs. After an error, it returns the facts of the flags.
func (f Flags) OrCluster(ctx context.Context, client *cluster.Client, namespace string) (Cluster, error) {
	given := f.Facts()
	isComplete := f.KubeVersion != "" && len(f.APIVersions) > 0
	if client == nil || isComplete {
		return given, nil
	}
	served, err := client.Capabilities(ctx)
	if err != nil {
		return given, err
	}
	argoCD, err := ReadArgoVersion(ctx, client, namespace)
	if err != nil {
		return given, err
	}
	return given.Or(FromCapabilities(served, argoCD)), nil
}

// FromCapabilities returns the facts of a cluster that runs a version of Argo CD, which is "" if it is not known.
func FromCapabilities(served cluster.Capabilities, argoCD string) Cluster {
	return Cluster{KubeVersion: argocd.KubeVersion(argoCD, served.KubeVersion), APIVersions: served.APIVersions, Served: served.APIVersions, ArgoCD: argoCD}
}

// ReadArgoVersion returns the version of Argo CD, or "" if its Deployments do not show it or may not be listed.
func ReadArgoVersion(ctx context.Context, client *cluster.Client, namespace string) (string, error) {
	version, err := client.ArgoCDVersion(ctx, namespace)
	if errors.Is(err, cluster.ErrForbidden) || errors.Is(err, cluster.ErrNotFound) {
		return "", nil
	}
	return version, err
}
