package platform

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
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type schemaPublishOptions struct {
	cli.Command
	filenames []string
	charts    cli.ChartFlags
	prune     bool
}

// NewCmdSchemaPublish returns the command kubectl apl schema publish.
func NewCmdSchemaPublish(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &schemaPublishOptions{Command: cli.NewCommand(streams, env, connection)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "publish [--charts DIR] [--repo DIR] [-n NAMESPACE]",
		Short: "Publish the charts' schemas to the cluster, for apl-webhook",
		Long: `Stores each chart's schema and default values in ConfigMaps in the namespace of
apl-webhook (-n). Run this command after each upgrade. Exits 1 if something
could not be published.`,
		Example: `  # Show what would be published, offline
  kubectl apl schema publish -f applications.yaml --charts apl-core --dry-run

  # Print the ConfigMaps instead of applying them
  kubectl apl schema publish -f applications.yaml --charts apl-core \
    --repo values -o yaml`,
		Args: cli.ExactArgs(),
	})
	f.Dir(&o.Repo.Dir, "repo", "publish .apl.yaml and the managed values from this repository, instead of apl-operator's values")
	f.BoolVar(&o.prune, "prune", true, "delete the schemas that no Application uses any more")
	f.LiveFiles(&o.filenames)
	o.charts.Add(f, false)
	f.AddDryRun("server")
	f.Output(cli.Formats()...)
	return o.Cmd
}

func (o *schemaPublishOptions) run(ctx context.Context, _ []string) error {
	deps := o.Deps()
	deps.Charts, deps.Snapshot = o.charts.Store, cli.Snapshot(o.filenames, o.ReadApplications)
	deps.Namespace = argocd.Namespace // in this command, -n names the webhook's namespace
	request := move.SchemasRequest{
		Namespace: cmp.Or(*o.Connection.Flags.Namespace, catalog.Namespace),
		Helm:      o.Helm, Prune: o.prune, DryRun: o.DryRun, EncodeOnly: !o.HumanReadable(),
	}
	if o.Repo.Dir != "" {
		request.Tree = func() (*repotree.Tree, error) { return cli.OpenTree(o.Repo.Dir) }
	}
	result, err := move.PublishSchemas(ctx, deps, request)
	if result == nil {
		return err
	}
	o.FindingsToStderr(result.Findings)
	objects := cli.PrintFunc(func(w io.Writer) error { return cli.PrintSchemaObjects(w, o.Format, result.Objects) })
	failed := len(result.Rows) == 0 || finding.HasError(result.Findings)
	return o.Finish(o.View().Catalog(result.Rows, result.Findings), objects, failed, o.describe(ctx, result, err))
}

func (o *schemaPublishOptions) describe(ctx context.Context, result *move.SchemasResult, err error) cli.Outcome {
	c := result.Changes
	switch {
	case len(result.Rows) == 0:
		return cli.Refused()
	case c == nil:
		return cli.Outcome{Err: err}
	case len(c.Apply)+len(c.Delete) == 0:
		return cli.Outcome{Text: fmt.Sprintf("Nothing to do: all %d ConfigMaps are up to date.", len(c.Same))}
	}
	did := o.ClusterOutcome(ctx, err, true, "Published.")
	did.Text += fmt.Sprintf(" ConfigMaps: %d new or changed, %d pruned, %d unchanged.", len(c.Apply), len(c.Delete), len(c.Same))
	return did
}
