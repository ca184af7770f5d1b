package platform

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/backup"
	"github.com/kubectl-apl/kubectl-apl/internal/move/handoff"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type handoffOptions struct {
	cli.Command
	options handoff.Options
	timeout time.Duration
}

// NewCmdHandoff returns the command kubectl apl handoff.
func NewCmdHandoff(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &handoffOptions{Command: cli.NewCommand(streams, env, connection)}
	long := `Patches one field so that only git manages a component, and prints the patch
that reverts the change. Exits 1 if the change is not safe, or if apl-operator
would revert it. If the change would be reverted by another tool, such as Flux,
it warns and exits 0.

Components:`
	for _, c := range handoff.Components() {
		long += "\n  " + c.Name + "\n      " + strings.Join(report.Wrap(c.What, cli.MinWidth-6), "\n      ")
	}
	f := o.Define(o.run, &cobra.Command{
		Use:   "handoff COMPONENT",
		Short: "Hand a component over to git by changing one field",
		Long:  long,
		Example: `  # Turn on auto-sync of the root app
  kubectl apl handoff apps

  # Remove an app's inline source, now that git has replaced it
  kubectl apl handoff app/harbor/harbor`,
		Args:              cli.ExactArgs("COMPONENT"),
		ValidArgsFunction: o.completeComponent,
	})
	f.StringVar(&o.options.TalosCluster, "talos-cluster", "", "for cni, [NAMESPACE/]NAME of the TalosCluster")
	f.BoolVar(&o.options.AcceptOperator, "accept-operator", false, "continue even if apl-operator will revert it")
	f.DurationVar(&o.timeout, "timeout", 2*time.Minute, "for apps, how long to wait for the root app to read git")
	f.RootApp(&o.options.RootApp)
	f.AddDryRun("server")
	f.Output(cli.Formats()...)
	return o.Cmd
}

func (o *handoffOptions) completeComponent(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
	const noFiles = cobra.ShellCompDirectiveNoFileComp
	if len(args) > 0 {
		return nil, noFiles
	}
	if rest, ok := strings.CutPrefix(word, "app/"); ok {
		return cli.CompleteApps(cli.ClusterApps(o.Connection)).Offer(cmd, nil, "app/", rest), noFiles
	}
	return cli.WithPrefix([]string{"apps", "app/", "cni"}, word), noFiles | cobra.ShellCompDirectiveNoSpace
}

func (o *handoffOptions) run(ctx context.Context, args []string) error {
	if o.options.RootApp == "" {
		return cli.ErrNoRootApp
	}
	o.options.Component, o.options.Namespace = args[0], o.Connection.Namespace()
	deps := o.Deps()
	deps.Progress = o.Progress(cli.LogPause)
	plan, err := move.PlanHandoff(ctx, deps, move.HandoffRequest{Options: o.options, DryRun: o.Dry(), Timeout: o.timeout})
	if err != nil {
		return err
	}
	if err := o.saveUndo(plan); err != nil {
		return fmt.Errorf("%w; nothing was written", err)
	}
	if plan.Action == handoff.Patch && !o.Dry() { // log the undo command before anything changes
		o.PrintMessage(finding.Advicef("patching %s; to undo: %s", plan.Object.Name, plan.Inverse.Command).Map(finding.Visible))
	}
	err = plan.Carry(ctx, o.DryRun) // applies the patch
	const mayHaveWritten = true
	result := o.ClusterOutcome(ctx, err, mayHaveWritten, "Handed off.")
	switch {
	case errors.Is(err, handoff.ErrRefused):
		result = cli.Refused()
	case err == nil && plan.Action == handoff.Done:
		result = cli.NothingToDo()
	}
	result.Next = cmp.Or(result.Next, cli.StatusCommand())
	return o.Finish(o.View().Handoff(plan), plan, errors.Is(err, handoff.ErrRefused), result)
}

// saveUndo saves an undo patch that is too long or too secret to print, as a private file in the backup folder. A dry
// run only records the folder in the plan.
func (o *handoffOptions) saveUndo(plan *handoff.Plan) error {
	data := plan.Hidden() // the undo patch, or nil if there is none to save
	if data == nil {
		return nil
	}
	folder, err := backup.Folder(o.Env.Lookup)
	if err != nil { // replace the error: it suggests a flag that this command lacks
		return errors.New("no folder to save the undo patch in; set XDG_STATE_HOME or HOME")
	}
	if o.Dry() {
		plan.Inverse.File = folder // Without a saved file, the plan gets no undo command.
		return nil
	}
	name := backup.Name("handoff-"+plan.Object.Name, o.Env.Now(), data)
	file := filepath.Join(folder, strings.TrimSuffix(name, filepath.Ext(name))+".json")
	tree, err := backup.WorkTree(file)
	switch {
	case err != nil:
		return err
	case cli.IsValuesRepo(tree):
		return fmt.Errorf("the undo patch holds live values, and %s is inside the values repo; set XDG_STATE_HOME", folder)
	}
	if err := backup.Create(file, data); err != nil {
		return fmt.Errorf("save the undo patch: %w", err)
	}
	plan.Kept(file) // The undo command of the plan now reads this file.
	return nil
}
