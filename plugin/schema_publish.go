package plugin

import (
	"cmp"
	"context"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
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
		Args: exactArgs(),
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
	deps := o.deps()
	deps.Charts, deps.Snapshot = o.charts.store, snapshot(o.filenames, o.readApplications)
	deps.Namespace = argocd.Namespace // in this command, -n names the webhook's namespace
	request := move.SchemasRequest{
		Namespace: cmp.Or(*o.connection.flags.Namespace, catalog.Namespace),
		Helm:      o.helm, Prune: o.prune, DryRun: o.dryRun, EncodeOnly: !o.humanReadable(),
	}
	if o.repo.dir != "" {
		request.Tree = func() (*repotree.Tree, error) { return openTree(o.repo.dir) }
	}
	result, err := move.PublishSchemas(ctx, deps, request)
	if result == nil {
		return err
	}
	o.findingsToStderr(result.Findings)
	objects := printFunc(func(w io.Writer) error { return printer.SchemaObjects(w, o.format, result.Objects) })
	failed := len(result.Rows) == 0 || finding.HasError(result.Findings)
	return o.finish(o.view().Catalog(result.Rows, result.Findings), objects, failed, o.describe(ctx, result, err))
}

func (o *schemaPublishOptions) describe(ctx context.Context, result *move.SchemasResult, err error) outcome {
	c := result.Changes
	switch {
	case len(result.Rows) == 0:
		return refused()
	case c == nil:
		return outcome{err: err}
	case len(c.Apply)+len(c.Delete) == 0:
		return outcome{text: fmt.Sprintf("Nothing to do: all %d ConfigMaps are up to date.", len(c.Same))}
	}
	did := o.clusterOutcome(ctx, err, true, "Published.")
	did.text += fmt.Sprintf(" ConfigMaps: %d new or changed, %d pruned, %d unchanged.", len(c.Apply), len(c.Delete), len(c.Same))
	return did
}
