// Package cli holds what all commands share: their streams and flags, help, completion, advice, and the printing of results.
package cli

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Command holds the state that all commands share. Each options struct embeds it.
type Command struct {
	Streams    Streams
	Env        Env
	Connection *Connection // nil for a command that works offline

	Cmd    *cobra.Command
	Format Format
	DryRun cluster.DryRun
	Repo   RepoFlags
	Helm   helmversion.Major
	// IsHelmAssumed is true if helm is only the default.
	IsHelmAssumed bool
	// ArgoCDSetting is the version of Argo CD in .apl.yaml, or "".
	ArgoCDSetting string
	Push          bool
	// Yes is true if the user has agreed in advance to what the command would ask.
	Yes bool
	// AcceptedLosses names the objects whose data the command may delete.
	AcceptedLosses []string
	// Retry is the command that goes on after a failed push or wait, if that is not the same command.
	Retry finding.Advice
	// ArgoRoot is the top of the work tree once a command has found that it runs outside a values repo, and otherwise "".
	ArgoRoot string

	// openCharts opens the store that the command's flags describe. It is nil for a command without --charts.
	openCharts func() (*chart.Store, error)

	StagedDir string                    // the folder with a copy of the git index, if --staged is set
	checkouts map[string]*chartCheckout // by folder
	// printing is held while a message is completed and printed. Workers warn concurrently, and even reading cobra's commands changes them.
	printing *sync.Mutex
}

// NewCommand returns the state of a command that has not been defined yet. The connection is nil for one that works offline.
func NewCommand(streams Streams, env Env, connection *Connection) Command {
	return Command{
		Streams: streams, Env: env, Connection: connection, DryRun: cluster.DryRunNone,
		checkouts: map[string]*chartCheckout{}, printing: &sync.Mutex{},
	}
}

// Define sets up cmd to fill in unset flags from .apl.yaml and then call run(ctx, args). It returns cmd's flags.
func (c *Command) Define(run func(ctx context.Context, args []string) error, cmd *cobra.Command) Flags {
	c.Cmd, cmd.DisableFlagsInUseLine = cmd, true
	c.SetConnection(c.Connection)
	if cmd.ValidArgsFunction == nil {
		cmd.ValidArgsFunction = cobra.NoFileCompletions
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := c.Excludes("fetch", "offline"); err != nil {
			return err
		}
		if err := c.ApplyInputs(); err != nil {
			return err
		}
		// Check -n here for commands that get Applications by name or watch them. Other commands check it when they list.
		if cmd.Name() == "rollback" || cmd.Name() == "collect" || c.Has("watch") {
			if err := move.CheckNamespace(c.Connection.Namespace(), nil); err != nil {
				return err
			}
		}
		if err := c.checkPush(cmd.Context()); err != nil {
			return c.Advisor().completeError(err)
		}
		err := c.explainMissingRepo(cmd.Context(), run(cmd.Context(), args))
		return c.Advisor().completeError(err)
	}
	return Flags{cmd.Flags(), c}
}

// SetConnection stores the cluster connection, which may be nil. Call it after c.cmd is set.
func (c *Command) SetConnection(connection *Connection) {
	c.Connection = connection
	if connection == nil {
		return
	}
	if c.Cmd.Annotations == nil {
		c.Cmd.Annotations = map[string]string{}
	}
	c.Cmd.Annotations[usesCluster] = "true" // Advice that suggests this command then gets flags such as --context.
}

// NewParentCmd returns a command that only groups subcommands.
func NewParentCmd(use, short string, children ...*cobra.Command) *cobra.Command {
	cmd := &cobra.Command{
		Use: use, Short: short, Example: children[0].Example, Args: onlySubcommands,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(children...)
	return cmd
}

// ExactArgs requires exactly the named arguments.
func ExactArgs(names ...string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) == len(names) {
			return nil
		}
		want := cmp.Or(strings.Join(names, " "), "no arguments")
		got := cmp.Or(strings.Join(report.Distinct(args, argocd.RedactURL), " "), "none")
		return fmt.Errorf("expected %s, but got %s; see %s --help", want, got, cmd.CommandPath())
	}
}

// Dry reports whether the run is a dry run, on the client or on the server.
func (c *Command) Dry() bool { return c.DryRun != cluster.DryRunNone }

// View returns the view that builds reports for the chosen format.
func (c *Command) View() view.View {
	return view.View{Wide: c.Format == Wide || c.Format == FormatHTML, Page: c.Format == Markdown || c.Format == FormatHTML}
}

// Warn prints a warning to standard error. It is safe for concurrent use.
func (c *Command) Warn(format string, args ...any) {
	c.PrintMessage("warning: " + finding.Advicef(format, args...).Map(escaped))
}

// note prints something that is normal, but may explain a result.
func (c *Command) note(format string, args ...any) {
	c.PrintMessage("note: " + finding.Advicef(format, args...).Map(escaped))
}

// LogStep prints a change to the cluster immediately, so that the log of a killed run shows its progress.
func (c *Command) LogStep(parts ...string) {
	c.PrintMessage(finding.Prose(finding.Visible(strings.Join(parts, ": "))))
}

// PrintMessage prints to standard error, with the flags of this run added to the commands. It is safe for concurrent use.
func (c *Command) PrintMessage(message finding.Advice) {
	c.printing.Lock()
	defer c.printing.Unlock()
	text := c.Advisor().completeMessage(message)
	fmt.Fprint(c.Streams.ErrOut, FitMessage(c.Streams.ErrOut, text))
}
