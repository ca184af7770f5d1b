package platform

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/ideschema"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type schemaEditorOptions struct {
	cli.Command
	charts cli.ChartFlags
	vscode bool
}

func newCmdSchemaEditor(streams cli.Streams, env cli.Env) *cobra.Command {
	o := &schemaEditorOptions{Command: cli.NewCommand(streams, env, nil)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "editor [APP...] [--vscode]",
		Short: "Write schemas of the custom values files, for your editor",
		Long: `Writes JSON schemas for .apl.yaml and each custom values file to .apl-editor/,
which git ignores. Also prints or writes the setting for yaml-language-server.`,
		Example: `  # Write all schemas; add --vscode to configure VS Code as well
  kubectl apl schema editor --repo values --charts apl-core

  # Update the schema of one app, and print only the setting
  kubectl apl schema editor docs/wiki --repo values --charts apl-core -o json`,
		ValidArgsFunction: cli.CompleteApps(cli.RepoApps(&o.Repo.Dir)).Apps,
	})
	f.BoolVar(&o.vscode, "vscode", false, "add the setting to "+ideschema.VSCodeSettings)
	o.charts.Add(f, false)
	f.ReadsRepo()
	f.Output("text", "wide", "json")
	return o.Cmd
}

func (o *schemaEditorOptions) run(ctx context.Context, names []string) error {
	o.Streams.Busy(ctx, "reading the charts")
	cli.SilenceHelm()
	tree, err := cli.OpenTree(o.Repo.Dir)
	if err != nil {
		return err
	}
	defer tree.Close()
	o.Helm = o.OfflineHelm(ctx)
	charts, err := o.charts.WithOffer()
	if err != nil {
		return err
	}
	result, err := ideschema.Write(ctx, tree, ideschema.Request{Apps: names, Charts: charts, Helm: o.Helm, VSCode: o.vscode})
	if err != nil {
		return err
	}
	o.FindingsToStderr(result.Findings)
	return o.Finish(o.View().Editor(result), result, finding.HasError(result.Findings), cli.Outcome{})
}
