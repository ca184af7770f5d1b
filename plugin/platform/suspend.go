package platform

import (
	"context"
	"errors"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// NewCmdSuspend returns the command kubectl apl suspend.
func NewCmdSuspend(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	c := cli.NewCommand(streams, env, connection)
	var duration time.Duration
	var reason string
	run := func(ctx context.Context, args []string) error {
		if duration <= 0 {
			return errors.New("--for must be a positive duration, such as 30m or 4h")
		}
		until := c.Env.Now().Add(duration)
		id, err := move.SuspendApp(ctx, c.Deps(), args[0], pause.Suspension{Reason: reason, Until: until})
		if err != nil {
			return err
		}
		return c.Print(&report.Report{
			Verdict: "Suspended " + id.String() + ": Argo CD neither syncs nor heals it.",
			Outcome: "It stays so until you resume it, and counts as overdue after " + until.UTC().Format(time.RFC3339) + ".",
			Undo:    []finding.Advice{finding.Command("kubectl apl resume", id.String())},
		}, true)
	}
	f := c.Define(run, &cobra.Command{
		Use:   "suspend APP [--for DURATION] [-m REASON]",
		Short: "Stop Argo CD from syncing an app, for maintenance",
		Long: `Stops Argo CD from syncing an app, so that you can scale or change its objects
by hand. The app stays suspended until you run kubectl apl resume, even after a
commit, an upgrade, a restart or a rollback.`,
		Example: `  # Before you scale the app down to restore its database
  kubectl apl suspend harbor/harbor -m 'Restore the database'

  # Report the suspension as overdue only after four hours
  kubectl apl suspend harbor/harbor --for 4h`,
		Args:              cli.ExactArgs("APP"),
		ValidArgsFunction: cli.CompleteApps(cli.ClusterApps(connection)).App,
	})
	f.DurationVar(&duration, "for", time.Hour, "report the suspension as overdue after this long; the app is not resumed automatically")
	f.StringVarP(&reason, "message", "m", "", "reason for the suspension, shown by status")
	return c.Cmd
}

// NewCmdResume returns the command kubectl apl resume.
func NewCmdResume(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	c := cli.NewCommand(streams, env, connection)
	var request move.ResumeRequest
	run := func(ctx context.Context, args []string) error {
		switch {
		case request.Timeout < 0:
			return errors.New("--timeout must not be negative")
		case request.RootApp == "":
			return cli.ErrNoRootApp
		}
		request.App = args[0]
		deps := c.Deps()
		deps.Progress = c.Progress(cli.LogPause)
		result, err := move.ResumeApp(ctx, deps, request)
		if err != nil {
			return err
		}
		r := &report.Report{Verdict: "Resumed " + result.App.String() + ".", Next: []finding.Advice{cli.StatusCommand()}}
		switch {
		case !result.WasSuspended:
			r.Verdict = "Nothing to do: " + result.App.String() + " is not suspended."
		case result.AwaitedChart != "":
			r.Outcome = "apl-controller keeps it paused until it has chart " + result.AwaitedChart + "."
		}
		return c.Print(r, true)
	}
	f := c.Define(run, &cobra.Command{
		Use:   "resume APP",
		Short: "Let Argo CD sync a suspended app again",
		Long: `Resumes a suspended app. The command first waits until the root app has applied
the app's Application file, so that new values are not synced with an old chart.`,
		Example: `  # After the maintenance
  kubectl apl resume harbor/harbor

  # Wait at most 30 seconds for the root app
  kubectl apl resume harbor/harbor --timeout 30s`,
		Args:              cli.ExactArgs("APP"),
		ValidArgsFunction: cli.CompleteApps(cli.ClusterApps(connection)).App,
	})
	f.DurationVar(&request.Timeout, "timeout", suspendTime, "how long to wait for the root app")
	f.RootApp(&request.RootApp)
	f.Mark(cli.Rare, "root-app")
	return c.Cmd
}
