package plugin

import (
	"context"
	"io"
	"log"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/editor"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

type schemaEditorOptions struct {
	command
	charts chartFlags
}

func newCmdSchemaEditor(streams Streams, env Env) *cobra.Command {
	o := &schemaEditorOptions{command: newCommand(streams, env, nil)}
	f := o.define(o.run, &cobra.Command{
		Use:   "editor [APP...] [--charts DIR] [--repo DIR]",
		Short: "Write schemas of the custom files, for your editor",
		Long: `Writes a JSON schema for each custom file and .apl.yaml to .apl-editor/, which
git ignores, and prints the setting for yaml-language-server.`,
		Example: `  # Write all schemas
  kubectl apl schema editor --repo values --charts apl-core

  # Update one, and print only the setting
  kubectl apl schema editor docs/wiki --repo values --charts apl-core -o json`,
		ValidArgsFunction: completeApps(repoApps(&o.repo.dir)).apps,
	})
	o.charts.add(f, false)
	f.readsRepo()
	f.output("text", "wide", "json")
	return o.cmd
}

func (o *schemaEditorOptions) run(ctx context.Context, names []string) error {
	log.SetOutput(io.Discard) // Helm would warn about values that are never installed
	tree, err := openTree(o.repo.dir)
	if err != nil {
		return err
	}
	defer tree.Close()
	store, err := o.charts.store()
	if err != nil {
		return err
	}
	result, err := editor.Write(ctx, tree, &workflow.ChartCache{Store: store, Helm: o.helm}, names)
	if err != nil {
		return err
	}
	o.findingsToStderr(result.Findings)
	return o.finish(o.view().Editor(result), result, finding.HasError(result.Findings), outcome{})
}
