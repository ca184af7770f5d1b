package plugin

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/ideschema"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

type schemaEditorOptions struct {
	command
	charts chartFlags
	vscode bool
}

func newCmdSchemaEditor(streams Streams, env Env) *cobra.Command {
	o := &schemaEditorOptions{command: newCommand(streams, env, nil)}
	f := o.define(o.run, &cobra.Command{
		Use:   "editor [APP...] [--vscode]",
		Short: "Write schemas of the custom files, for your editor",
		Long: `Writes a JSON schema for each custom file and .apl.yaml to .apl-editor/, which
git ignores, and prints or writes the setting for yaml-language-server.`,
		Example: `  # Write all schemas; with --vscode, also the setting of VS Code
  kubectl apl schema editor --repo values --charts apl-core

  # Update one, and print only the setting
  kubectl apl schema editor docs/wiki --repo values --charts apl-core -o json`,
		ValidArgsFunction: completeApps(repoApps(&o.repo.dir)).apps,
	})
	f.BoolVar(&o.vscode, "vscode", false, "add the setting to "+ideschema.VSCodeSettings)
	o.charts.add(f, false)
	f.readsRepo()
	f.output("text", "wide", "json")
	return o.cmd
}

func (o *schemaEditorOptions) run(ctx context.Context, names []string) error {
	o.streams.busy(ctx, "reading the charts")
	silenceHelm()
	tree, err := openTree(o.repo.dir)
	if err != nil {
		return err
	}
	defer tree.Close()
	charts, err := o.charts.withOffer()
	if err != nil {
		return err
	}
	result, err := ideschema.Write(ctx, tree, ideschema.Request{Apps: names, Charts: charts, Helm: o.helm, VSCode: o.vscode})
	if err != nil {
		return err
	}
	o.findingsToStderr(result.Findings)
	return o.finish(o.view().Editor(result), result, finding.HasError(result.Findings), outcome{})
}
