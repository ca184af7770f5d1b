package plugin

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/compare"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
)

// input reads what is compared: the apps of the repo that names stand for, and the live Applications.
func (o *diffOptions) input(ctx context.Context, tree *tree, names []string) (c *compare.Comparer, in compare.Input, err error) {
	c = &compare.Comparer{Detector: secret.New()}
	if in.Repo, err = tree.repo(ctx); err != nil {
		return nil, in, err
	}
	if in.Config, err = tree.config(); err != nil {
		return nil, in, err
	}
	if len(names) > 0 {
		if in.Apps, err = in.Repo.Select(names); err != nil {
			return nil, in, err
		}
	}
	if c.Charts, err = o.charts.store(); err != nil {
		return nil, in, err
	}
	clone, err := gitrepo.Open(tree.dir, o.env.Now, gitrepo.WithDetached(), gitrepo.WithEnv(o.env.Lookup))
	switch {
	case err == nil && clone.Prefix() == "":
		c.Commits = clone
	case err != nil && !errors.Is(err, gitrepo.ErrNotRepository):
		return nil, in, fmt.Errorf("open the clone of the values repo: %w", err)
	}
	in.Progress = func(done, total int) { o.streams.Progress("comparing", done, total) }
	if len(o.filenames) > 0 {
		in.Live, err = o.connection.recorded(ctx, o.streams, o.filenames)
		return c, in, err
	}
	client, err := o.connection.client()
	switch {
	case errors.Is(err, errNoCluster):
		return nil, in, fmt.Errorf("%w, or give the Applications by -f", err)
	case err != nil:
		return nil, in, err
	}
	c.Releases = client
	namespace := o.connection.namespace()
	in.Live, err = client.Applications(ctx, cluster.ListOptions{Namespace: namespace, Progress: func(done int) { o.streams.Progress("reading Applications", done, 0) }})
	if err == nil && len(in.Live) == 0 {
		err = noApplications(namespace)
	}
	if err == nil && o.objects {
		in.Manifests, err = o.manifests(ctx, c, client)
	}
	return c, in, err
}

// manifests asks the cluster what charts are rendered for, and how Argo CD marks objects.
func (o *diffOptions) manifests(ctx context.Context, c *compare.Comparer, client *cluster.Client) (m *compare.Manifests, err error) {
	m = &compare.Manifests{Comparer: c, Cluster: client, ServerSide: o.server}
	if m.Kinds, err = client.Kinds(ctx); err != nil {
		return nil, err
	}
	if m.Capabilities, err = client.Capabilities(ctx); err != nil {
		return nil, err
	}
	m.InstanceLabel, m.Ignored, err = client.Comparing(ctx, o.connection.namespace())
	if errors.Is(err, cluster.ErrForbidden) || errors.Is(err, cluster.ErrNotFound) {
		fmt.Fprintf(o.streams.ErrOut, "warning: %v; what it has Argo CD ignore is shown here\n", err) // as differences, which a person can judge
		m.InstanceLabel, err = argocd.DefaultInstanceLabel, nil
	}
	return m, err
}
