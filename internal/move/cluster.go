package move

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/preflight"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/clusterguard"
)

// Reading reports progress: the number of Applications listed so far.
func (d Deps) Reading(done int) { d.Progress("reading Applications", done, 0) }

// Applications lists the Applications in Argo CD's namespace. Finding none is an error.
func (d Deps) Applications(ctx context.Context, client *cluster.Client) ([]*argocd.Application, error) {
	apps, err := client.Applications(ctx, cluster.ListOptions{Namespace: d.Namespace, Progress: d.Reading})
	if err != nil {
		return nil, err
	}
	if len(apps) == 0 {
		return nil, d.noApplications()
	}
	return apps, CheckNamespace(d.Namespace, apps)
}

func (d Deps) noApplications() error {
	return fmt.Errorf("no Application found in namespace %s; check -n (Argo CD's namespace) and --context", d.Namespace)
}

// ReadAll lists the Applications of all namespaces, and reads the preflight facts. If that listing is forbidden, it
// lists only Argo CD's namespace and notes this in the facts.
func (d Deps) ReadAll(ctx context.Context, client *cluster.Client) ([]*argocd.Application, *preflight.Facts, error) {
	apps, denied, err := client.Everywhere(ctx, d.Namespace, d.Reading)
	if err != nil {
		return nil, nil, err
	}
	if !AnyIn(d.Namespace, apps) {
		return nil, nil, d.noApplications()
	}
	read, err := d.ReadFacts(ctx, client)
	if denied != nil {
		unknown := fmt.Sprintf("Applications outside namespace %s: %v", d.Namespace, denied)
		read.ArgoCD.Unknown = append(read.ArgoCD.Unknown, unknown)
	}
	return apps, &read, err
}

// ReadFacts reads the input of the preflight checks. A missing permission is noted in the facts, and is not an error.
func (d Deps) ReadFacts(ctx context.Context, client *cluster.Client) (read preflight.Facts, err error) {
	read.ArgoCD, err = client.ArgoCD(ctx, d.Namespace)
	if err != nil {
		return read, err
	}
	read.Operator, err = client.Operator(ctx)
	if err != nil {
		return read, err
	}
	read.UID, err = client.NamespaceUID(ctx, clusterguard.Namespace)
	if err != nil {
		return read, err
	}
	read.Projects, err = client.Projects(ctx, d.Namespace)
	return read, err
}

// AnyIn reports whether any of the Applications is in a namespace.
func AnyIn(namespace string, apps []*argocd.Application) bool {
	return slices.ContainsFunc(apps, func(a *argocd.Application) bool { return a.Namespace() == namespace })
}

// CheckNamespace checks the value of -n. Platform apps are recognised only in argocd.Namespace. Any other namespace is
// accepted only if it holds none of the platform's Applications, and argocd.Namespace holds at least one.
func CheckNamespace(namespace string, apps []*argocd.Application) error {
	labelled := func(namespace string) bool {
		return slices.ContainsFunc(apps, func(a *argocd.Application) bool {
			return a.Namespace() == namespace && a.Label(argocd.OwnerLabel) == argocd.LabelManaged
		})
	}
	if namespace != argocd.Namespace && (labelled(namespace) || !labelled(argocd.Namespace)) {
		return fmt.Errorf("-n %s: this command supports only Applications in namespace %s, where the platform keeps them; "+
			"leave out -n", namespace, argocd.Namespace)
	}
	return nil
}
