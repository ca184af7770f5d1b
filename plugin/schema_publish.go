package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/steps"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/catalog"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/printer"
)

type schemaPublishOptions struct {
	command
	filenames []string
	charts    chartFlags
	prune     bool
}

// NewCmdSchemaPublish returns the command kubectl apl schema publish.
func NewCmdSchemaPublish(streams Streams, env Env, connection *connection) *cobra.Command {
	o := &schemaPublishOptions{command: newCommand(streams, env, connection)}
	f := o.define(o.run, &cobra.Command{
		Use:   "publish [--charts DIR] [--repo DIR] [-n NAMESPACE]",
		Short: "Publish the charts' schemas to the cluster, for apl-webhook",
		Long: `Stores each chart's schema and defaults in ConfigMaps of apl-webhook's
namespace (-n); run it after each upgrade. Exits 1 if something is left out.`,
		Example: `  # Show what would be published, offline
  kubectl apl schema publish -f applications.yaml --charts apl-core --dry-run

  # Print the ConfigMaps instead of applying them
  kubectl apl schema publish -f applications.yaml --charts apl-core \
    --repo values -o yaml`,
		Args: takes(),
	})
	f.dir(&o.repo.dir, "repo", "publish this repo's managed values, not the operator's, and its .apl.yaml")
	f.BoolVar(&o.prune, "prune", true, "delete what no Application uses any more")
	f.liveFiles(&o.filenames)
	o.charts.add(f, false)
	f.addDryRun("server")
	f.output(printer.Formats()...)
	return o.cmd
}

func (o *schemaPublishOptions) run(ctx context.Context, _ []string) error {
	client, apps, err := o.applications(ctx)
	if err == nil {
		err = o.askArgoCD(ctx, client, argocd.Namespace, o.filenames...)
	}
	if err != nil {
		return err
	}
	store, err := o.charts.store()
	if err != nil {
		return err
	}
	p := &publication{namespace: cmp.Or(*o.connection.flags.Namespace, catalog.Namespace)}
	progress := func(done, of int) { o.streams.Progress("reading charts", done, of) }
	if err = p.readCharts(ctx, &loadedCharts{store: store, helm: o.helm}, p.sourcesOf(apps), progress); err == nil {
		err = o.readManaged(ctx, client, p, apps)
	}
	if err != nil {
		return err
	}
	slices.SortFunc(p.objects, func(a, b *corev1.ConfigMap) int { return strings.Compare(a.Name, b.Name) })
	slices.SortStableFunc(p.findings, finding.Compare)
	var did outcome
	switch {
	case len(p.rows) == 0:
		did = refused()
	case o.forPeople():
		did = o.publish(ctx, client, p)
	}
	o.findingsAside(p.findings)
	objects := printFunc(func(w io.Writer) error { return printer.SchemaObjects(w, o.format, p.objects) })
	return o.finish(o.view().Catalog(p.rows, p.findings), objects, len(p.rows) == 0 || finding.HasError(p.findings), did)
}

// readManaged adds the managed values of --repo, or else those that apl-operator has applied. The latter never replace
// a publication from a repo, which has .apl.yaml too.
func (o *schemaPublishOptions) readManaged(ctx context.Context, client *cluster.Client, p *publication, apps []*argocd.Application) error {
	if o.repo.dir != "" {
		return p.readManaged(ctx, o.repo.dir)
	}
	if client != nil && o.forPeople() {
		live, err := client.ConfigMaps(ctx, p.namespace, catalog.Label)
		if err != nil || slices.ContainsFunc(live, fromRepo) {
			return err
		}
	}
	return p.readApplied(apps)
}

// applications reads the Applications. The client is nil where nothing needs the cluster.
func (o *schemaPublishOptions) applications(ctx context.Context) (client *cluster.Client, apps []*argocd.Application, err error) {
	if len(o.filenames) == 0 || o.forPeople() && o.dryRun != cluster.DryRunClient {
		if client, err = o.connection.client(); err != nil {
			return nil, nil, err
		}
	}
	if len(o.filenames) > 0 {
		apps, err = o.readApplications(ctx, o.filenames)
		return client, apps, err
	}
	apps, err = client.Applications(ctx, cluster.ListOptions{Namespace: argocd.Namespace, Progress: o.reading})
	if err == nil && len(apps) == 0 {
		err = fmt.Errorf("no Application found in namespace %s; check --context", argocd.Namespace)
	}
	return client, apps, err
}

func (o *schemaPublishOptions) publish(ctx context.Context, client *cluster.Client, p *publication) (did outcome) {
	var live []corev1.ConfigMap
	if client != nil {
		if live, did.err = client.ConfigMaps(ctx, p.namespace, catalog.Label); did.err != nil {
			return did
		}
	}
	c := catalog.Compare(live, p.objects, p.kept, p.managed)
	if !o.prune {
		c.Delete = nil
	}
	if len(c.Apply)+len(c.Delete) == 0 {
		return outcome{text: fmt.Sprintf("Nothing to do: all %d ConfigMaps are up to date.", len(c.Same))}
	}
	if o.dryRun != cluster.DryRunClient {
		did.err = o.apply(ctx, client, c)
	}
	did = o.changed(ctx, did.err, true, "Published.")
	did.text += fmt.Sprintf(" ConfigMaps: %d new or changed, %d pruned, %d unchanged.", len(c.Apply), len(c.Delete), len(c.Same))
	return did
}

// apply deletes last, so that the webhook never lacks a chart.
func (o *schemaPublishOptions) apply(ctx context.Context, client *cluster.Client, changes catalog.Changes) error {
	options := cluster.WriteOptions{Manager: steps.Manager, DryRun: o.dry()}
	for i, object := range changes.Apply {
		o.streams.Progress("applying ConfigMaps", i, len(changes.Apply))
		switch _, err := client.ServerSideApply(ctx, treeOf(object), options, true); {
		case errors.Is(err, cluster.ErrNotFound):
			return fmt.Errorf("namespace %s not found; install apl-webhook, or pass its namespace as -n", object.Namespace)
		case err != nil:
			return err
		}
	}
	for i := range changes.Delete {
		if err := client.DeleteConfigMap(ctx, &changes.Delete[i], options); err != nil && !errors.Is(err, cluster.ErrNotFound) {
			return err
		}
	}
	return nil
}

// treeOf returns a ConfigMap as server-side apply takes it.
func treeOf(object *corev1.ConfigMap) map[string]any {
	tree, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(object) // a built-in type always converts
	return tree
}
