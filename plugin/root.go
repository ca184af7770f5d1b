// Package plugin is the root command of kubectl apl. Its subcommands are in the packages apps and platform. A command parses its
// flags, makes one call into internal/, and prints the report.
package plugin

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/internal/render/runner"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/apps"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
	"github.com/kubectl-apl/kubectl-apl/plugin/platform"
)

// Exit codes. They follow kubectl diff.
const (
	ExitDone    = 0 // success, or nothing to do
	ExitFinding = 1 // findings of severity error, blocked apps, or differences
	ExitFailed  = 2 // the command failed
)

// Main runs the command with the given arguments, which exclude the program's name. It returns the exit code, and
// prints any error to streams.ErrOut. It also reconfigures the process's standard logger and garbage collector.
func Main(ctx context.Context, args []string, streams cli.Streams, env cli.Env) int {
	if slices.Equal(args, []string{runner.WorkerArgument}) {
		return runner.Serve(streams.In, streams.Out)
	}
	streams.ErrOut = cli.NewProgressWriter(streams.ErrOut, env)
	defer streams.Quiet()
	env.Args = args
	ctx, cancel := cli.LimitCompletion(ctx, env)
	defer cancel()
	cli.LimitMemory(ctx, env)
	cli.ShowHelmWarnings(streams.ErrOut)
	ctx = fetch.WithRun(ctx, &fetch.Run{Progress: streams.FetchProgress(ctx)})

	root := NewCmdRoot(streams, env)
	root.SetArgs(args)
	err := cli.InsteadOfCommand(ctx, args)
	if err == nil {
		err = root.ExecuteContext(ctx)
	}
	switch code, isJobCode := errors.AsType[platform.ExitCodeError](err); {
	case isJobCode:
		return int(code)
	case err == nil:
		return ExitDone
	case errors.Is(err, cli.ErrFindings):
		return ExitFinding
	}
	if errors.Is(err, context.Canceled) && !errors.Is(err, gitrepo.ErrNotPushed) { // keep a "not pushed" error
		err = errors.New("interrupted")
	}
	prefix, code := "error: ", ExitFailed
	if _, isRefusal := errors.AsType[cli.RefusalError](err); isRefusal {
		prefix, code = "refused: ", ExitFinding
	}
	fmt.Fprint(streams.ErrOut, cli.FitMessage(streams.ErrOut, prefix+finding.Visible(err.Error())))
	return code
}

// NewCmdRoot returns the command kubectl apl.
func NewCmdRoot(streams cli.Streams, env cli.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "kubectl-apl",
		Short: "Change Argo CD apps through git, and preview each change before it syncs",
		Long:  "Change Argo CD apps through git, and preview each change before it syncs.",
		Example: `  # Preview the effect of raising a workload's memory limit
  kubectl apl set resources deployment/telemetry --limits=memory=3Gi

  # Preview your changes, in any Argo CD repository
  kubectl apl diff --base origin/main

  # Plan the move of an Akamai App Platform cluster to git
  kubectl apl migrate --with-artifacts --dry-run`,
		Annotations:   map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl apl"},
		Version:       env.Version,
		SilenceErrors: true,
		SilenceUsage:  true,
		RunE:          func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.SetIn(streams.In)
	cmd.SetOut(streams.Out)
	cmd.SetErr(streams.ErrOut)
	cli.SetUpHelp(cmd)
	connection := cli.NewConnection(cmd)
	defer cli.CompleteFlags(cmd, connection) // runs after all commands are added
	cmd.PersistentFlags().Bool("no-pager", false, "do not show long output in a pager")
	cmd.InitDefaultVersionFlag()
	if flag := cmd.Flags().Lookup("version"); flag != nil {
		flag.Annotations[cli.Rare] = nil // the help lists the version command
	}
	cli.AddGroup(cmd, "Change an app and check the change, in any Argo CD repository", apps.NewCmdGet(streams, env), apps.NewCmdValues(streams, env, connection),
		apps.NewCmdSet(streams, env, connection), apps.NewCmdWhy(streams, env), apps.NewCmdEdit(streams, env, connection), apps.NewCmdPatch(streams, env, connection),
		apps.NewCmdApply(streams, env, connection), apps.NewCmdDiff(streams, env, connection), apps.NewCmdRender(streams, env, connection), apps.NewCmdValidate(streams, env),
		apps.NewCmdHistory(streams, env), apps.NewCmdUndo(streams, env, connection), apps.NewCmdExplain(streams, env))
	cli.AddGroup(cmd, "Move Akamai App Platform to git, and operate it", platform.NewCmdMigrate(streams, env, connection),
		platform.NewCmdStatus(streams, env, connection),
		platform.NewCmdRollback(streams, env, connection), platform.NewCmdController(streams, env, connection), platform.NewCmdWebhook(streams),
		platform.NewCmdReconcile(streams, env, connection), platform.NewCmdSuspend(streams, env, connection),
		platform.NewCmdResume(streams, env, connection), platform.NewCmdRemove(streams, env, connection),
		platform.NewCmdExport(streams, env, connection))
	cmd.AddCommand(platform.NewCmdSubmit(streams, env, connection), platform.NewCmdCollect(streams, env, connection),
		platform.NewCmdSchema(streams, env, connection), platform.NewCmdRecord(streams, env, connection), platform.NewCmdSettings(streams, env),
		platform.NewCmdArtifacts(streams, env, connection), platform.NewCmdBootstrap(streams, env, connection),
		platform.NewCmdHandoff(streams, env, connection), platform.NewCmdChart(streams, env, connection), platform.NewCmdRun(streams, env, connection),
		cli.NewCmdOptions(), platform.NewCmdVersion(streams, env))
	cli.SuggestCommands(cmd)
	return cmd
}
