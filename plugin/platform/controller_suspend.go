package platform

import (
	"context"
	"errors"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// suspendTime allows for a round that waits for a stalled git server, and for the root app to apply its commit.
const suspendTime = 2 * time.Minute

func newCmdControllerSuspend(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	c := cli.NewCommand(streams, env, connection)
	var timeout time.Duration
	run := func(ctx context.Context, _ []string) error {
		if timeout < 0 {
			return errors.New("--timeout must not be negative")
		}
		result, err := move.SuspendController(ctx, c.Deps(), timeout)
		if err != nil {
			return err
		}
		r := &report.Report{Verdict: "No apl-controller is installed."}
		if result.Namespace != "" {
			r.Verdict = "Suspended apl-controller in namespace " + result.Namespace + "."
			r.Undo = []finding.Advice{finding.Command("kubectl apl controller resume")}
		}
		r.Outcome = "No app is paused."
		if result.Released > 0 {
			r.Outcome = "Released " + finding.Count(result.Released, "paused app") + "."
		}
		return c.Print(r, true)
	}
	f := c.Define(run, &cobra.Command{
		Use:   "suspend [--timeout DURATION]",
		Short: "Stop the controller from committing, and unpause all apps",
		Long: `Stops apl-controller from committing, publishing schemas and collecting
submissions until you resume it. The command waits for the current
reconciliation to finish, and leaves no app paused.`,
		Example: `  # Before you repair the values repo, or uninstall the controller
  kubectl apl controller suspend

  # Wait at most 30 seconds
  kubectl apl controller suspend --timeout 30s`,
		Args: cli.ExactArgs(),
	})
	f.DurationVar(&timeout, "timeout", suspendTime, "how long to wait for the controller, and for apps to get their chart")
	return c.Cmd
}

func newCmdControllerResume(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	c := cli.NewCommand(streams, env, connection)
	run := func(ctx context.Context, _ []string) error {
		namespace, err := move.ResumeController(ctx, c.Deps())
		if err != nil {
			return err
		}
		verdict := "Resumed apl-controller in namespace " + namespace + "."
		return c.Print(&report.Report{Verdict: verdict, Next: []finding.Advice{cli.StatusCommand()}}, true)
	}
	c.Define(run, &cobra.Command{
		Use:   "resume",
		Short: "Let a suspended controller commit again",
		Long: `Resumes apl-controller. The controller then commits the values that apl-operator
computed during the suspension.`,
		Example: `  # After kubectl apl controller suspend
  kubectl apl controller resume

  # Resume the controller, and check whether the changes are deployed
  kubectl apl controller resume && kubectl apl status`,
		Args: cli.ExactArgs(),
	})
	return c.Cmd
}
