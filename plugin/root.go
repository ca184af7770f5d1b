// Package plugin implements the commands of kubectl apl. A command parses its flags, calls a workflow or a package in
// pkg, and prints the report. The domain logic is in those packages.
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
)

// Exit codes. They follow kubectl diff.
const (
	ExitDone    = 0 // success, or nothing to do
	ExitFinding = 1 // findings of severity error, blocked apps, or differences
	ExitFailed  = 2 // the command failed
)

// Main runs the command with the given arguments, which exclude the program's name. It returns the exit code, and
// prints any error to streams.ErrOut. It also reconfigures the process's standard logger and garbage collector.
func Main(ctx context.Context, args []string, streams Streams, env Env) int {
	if slices.Equal(args, []string{runner.WorkerArgument}) {
		return runner.Serve(streams.In, streams.Out)
	}
	streams.ErrOut = newProgressWriter(streams.ErrOut, env)
	defer streams.Quiet()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	limitMemory(ctx, env)
	showHelmWarnings(streams.ErrOut)
	ctx = fetch.WithRun(ctx, &fetch.Run{Progress: streams.fetchProgress(ctx)})

	env.Args = args
	root := NewCmdRoot(streams, env)
	root.SetArgs(args)
	err := insteadOfCommand(ctx, args)
	if err == nil {
		err = root.ExecuteContext(ctx)
	}
	switch code, isJobCode := errors.AsType[exitCodeError](err); {
	case isJobCode:
		return int(code)
	case err == nil:
		return ExitDone
	case errors.Is(err, errFindings):
		return ExitFinding
	}
	if errors.Is(err, context.Canceled) && !errors.Is(err, gitrepo.ErrNotPushed) { // keep a "not pushed" error
		err = errors.New("interrupted")
	}
	fmt.Fprint(streams.ErrOut, fitMessage(streams.ErrOut, "error: "+finding.Visible(err.Error())))
	return ExitFailed
}

// NewCmdRoot returns the command kubectl apl.
func NewCmdRoot(streams Streams, env Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "kubectl-apl",
		Short: "Change the apps of Argo CD through git, and see each change before it syncs",
		Long:  "Change the apps of Argo CD through git, and see each change before it syncs.",
		Example: `  # See what more memory for a workload would change
  kubectl apl set resources deployment/telemetry --limits=memory=3Gi

  # Preview your changes, in any Argo CD repository
  kubectl apl diff --base origin/main

  # Plan the move of an Akamai App Platform to git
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
	setUpHelp(cmd)
	connection := newConnection(cmd)
	defer completeFlags(cmd, connection) // runs after all commands are added
	cmd.PersistentFlags().Bool("no-pager", false, "do not show long output in a pager")
	cmd.InitDefaultVersionFlag()
	if flag := cmd.Flags().Lookup("version"); flag != nil {
		flag.Annotations[rare] = nil // the help lists the version command
	}
	addGroup(cmd, "Change an app and check the change, in any Argo CD repository", newCmdGet(streams, env), newCmdValues(streams, env, connection),
		newCmdSet(streams, env, connection), newCmdWhy(streams, env), newCmdEdit(streams, env, connection),
		NewCmdDiff(streams, env, connection), newCmdRender(streams, env, connection), NewCmdValidate(streams, env),
		newCmdExplain(streams, env))
	addGroup(cmd, "Move Akamai App Platform to git, and operate it", NewCmdMigrate(streams, env, connection),
		NewCmdStatus(streams, env, connection), newCmdHistory(streams, env), newCmdUndo(streams, env, connection),
		NewCmdRollback(streams, env, connection), newCmdController(streams, env, connection), NewCmdWebhook(streams),
		newCmdReconcile(streams, env, connection), newCmdSuspend(streams, env, connection),
		newCmdResume(streams, env, connection), NewCmdRemove(streams, env, connection),
		NewCmdExport(streams, env, connection))
	cmd.AddCommand(NewCmdSubmit(streams, env, connection), NewCmdCollect(streams, env, connection),
		NewCmdSchema(streams, env, connection), newCmdRecord(streams, env, connection), NewCmdSettings(streams, env),
		NewCmdArtifacts(streams, env, connection), NewCmdBootstrap(streams, env, connection),
		NewCmdHandoff(streams, env, connection), newCmdChart(streams, env, connection), newCmdRun(streams, env, connection),
		newCmdOptions(), NewCmdVersion(streams, env))
	suggestCommands(cmd)
	return cmd
}
