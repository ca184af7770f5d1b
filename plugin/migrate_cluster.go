package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/recording"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/migrate"
	"github.com/kubectl-apl/kubectl-apl/pkg/preflight"
)

// readCluster reads what a plan needs of the live cluster.
func (o *migrateOptions) readCluster(ctx context.Context, in *migrate.Input) error {
	client, err := o.connection.client()
	if errors.Is(err, errNoCluster) {
		return fmt.Errorf("%w, or give the Applications by -f", err)
	}
	if err != nil {
		return err
	}
	in.Releases = client
	if in.Applications, in.Cluster, err = readPlatform(ctx, o.streams, client, o.connection.namespace()); err != nil {
		return err
	}
	in.ArgoCD = in.Cluster.ArgoCD.Version
	in.Capabilities, err = o.proof.capabilities(ctx, client)
	return err
}

// readFiles reads the same from -f. A recording also has the facts that a list of Applications lacks.
func (o *migrateOptions) readFiles(ctx context.Context, in *migrate.Input) (err error) {
	recorded, err := recording.Read(o.filenames...)
	if err != nil {
		return err
	}
	fromRecording := recorded != nil && o.proof.kubeVersion == ""
	if recorded != nil {
		in.ArgoCD, o.all.kinds = recorded.Facts.ArgoCD.Version, recorded.Kinds
		if !o.push.push { // a push must not rely on the operator having been paused back then
			in.Cluster = &recorded.Facts
		}
		o.proof.kubeVersion = cmp.Or(o.proof.kubeVersion, recorded.Capabilities.KubeVersion)
		if len(o.proof.apiVersions) == 0 {
			o.proof.apiVersions = recorded.Capabilities.APIVersions
		}
	}
	if in.Capabilities, err = o.proof.capabilities(ctx, nil); err != nil {
		return err
	}
	if in.Capabilities != nil && fromRecording {
		in.Capabilities.Source = "the recording"
	}
	in.Applications, err = o.connection.recorded(ctx, o.streams, o.filenames)
	return err
}

// readPlatform reads the Applications of all namespaces or, without that permission, of Argo CD's own, where the
// platform's are. The facts say what could not be read.
func readPlatform(ctx context.Context, streams Streams, client *cluster.Client, namespace string) ([]*argocd.Application, *preflight.Facts, error) {
	apps, denied, err := client.Everywhere(ctx, namespace, func(done int) { streams.Progress("reading Applications", done, 0) })
	if err != nil {
		return nil, nil, err
	}
	if !anyIn(namespace, apps) {
		return nil, nil, noApplications(namespace)
	}
	facts, err := readFacts(ctx, client, namespace)
	if err == nil && denied != nil {
		facts.ArgoCD.Unknown = append(facts.ArgoCD.Unknown, fmt.Sprintf("Applications outside namespace %s: %v", namespace, denied))
	}
	return apps, facts, err
}

// noApplications says that a namespace holds nothing to plan for.
func noApplications(namespace string) error {
	return fmt.Errorf("namespace %s of the cluster holds no Application; name Argo CD's namespace by -n, or another cluster by --context", namespace)
}
