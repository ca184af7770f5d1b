package plugin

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
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/printer"
)

// command holds the state that all commands share. Each options struct embeds it.
type command struct {
	streams    Streams
	env        Env
	connection *connection // nil for a command that works offline

	cmd    *cobra.Command
	format printer.Format
	dryRun cluster.DryRun
	repo   repoFlags
	helm   helmversion.Major
	// isHelmAssumed is true if helm is only the default.
	isHelmAssumed bool
	// argoCDSetting is the version of Argo CD in .apl.yaml, or "".
	argoCDSetting string
	push          bool
	// yes is true if the user has agreed in advance to what the command would ask.
	yes bool
	// retry is the command that goes on after a failed push or wait, if that is not the same command.
	retry finding.Advice
	// argoRoot is the top of the work tree once a command has found that it runs outside a values repo, and otherwise "".
	argoRoot string

	stagedDir string                    // the folder with a copy of the git index, if --staged is set
	checkouts map[string]*chartCheckout // by folder
	// printing is held while a message is completed and printed. Workers warn concurrently, and even reading cobra's commands changes them.
	printing *sync.Mutex
}

func newCommand(streams Streams, env Env, connection *connection) command {
	return command{
		streams: streams, env: env, connection: connection, dryRun: cluster.DryRunNone,
		checkouts: map[string]*chartCheckout{}, printing: &sync.Mutex{},
	}
}

// define sets up cmd to fill in unset flags from .apl.yaml and then call run(ctx, args). It returns cmd's flags.
func (c *command) define(run func(ctx context.Context, args []string) error, cmd *cobra.Command) flags {
	c.cmd, cmd.DisableFlagsInUseLine = cmd, true
	c.setConnection(c.connection)
	if cmd.ValidArgsFunction == nil {
		cmd.ValidArgsFunction = cobra.NoFileCompletions
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := c.excludes("fetch", "offline"); err != nil {
			return err
		}
		if err := c.applyInputs(); err != nil {
			return err
		}
		// Check -n here for commands that get Applications by name or watch them. Other commands check it when they list.
		if cmd.Name() == "rollback" || cmd.Name() == "collect" || c.has("watch") {
			if err := move.CheckNamespace(c.connection.namespace(), nil); err != nil {
				return err
			}
		}
		if err := c.checkPushTarget(); err != nil {
			return err
		}
		err := c.explainMissingRepo(cmd.Context(), run(cmd.Context(), args))
		return c.advisor().completeError(err)
	}
	return flags{cmd.Flags(), c}
}

// setConnection stores the cluster connection, which may be nil. Call it after c.cmd is set.
func (c *command) setConnection(connection *connection) {
	c.connection = connection
	if connection == nil {
		return
	}
	if c.cmd.Annotations == nil {
		c.cmd.Annotations = map[string]string{}
	}
	c.cmd.Annotations[usesCluster] = "true" // Advice that suggests this command then gets flags such as --context.
}

// newParentCmd returns a command that only groups subcommands.
func newParentCmd(use, short string, children ...*cobra.Command) *cobra.Command {
	cmd := &cobra.Command{
		Use: use, Short: short, Example: children[0].Example, Args: onlySubcommands,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(children...)
	return cmd
}

// exactArgs requires exactly the named arguments.
func exactArgs(names ...string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) == len(names) {
			return nil
		}
		want := cmp.Or(strings.Join(names, " "), "no arguments")
		got := cmp.Or(strings.Join(report.Distinct(args, argocd.RedactURL), " "), "none")
		return fmt.Errorf("expected %s, but got %s; see %s --help", want, got, cmd.CommandPath())
	}
}

func (c *command) dry() bool { return c.dryRun != cluster.DryRunNone }

func (c *command) view() view.View {
	return view.View{Wide: c.format == printer.Wide || c.format == formatHTML, Page: c.format == printer.Markdown || c.format == formatHTML}
}

func (c *command) warn(format string, args ...any) {
	c.printMessage("warning: " + finding.Advicef(format, args...).Map(escaped))
}

// note prints something that is normal, but may explain a result.
func (c *command) note(format string, args ...any) {
	c.printMessage("note: " + finding.Advicef(format, args...).Map(escaped))
}

// logStep prints a change to the cluster immediately, so that the log of a killed run shows its progress.
func (c *command) logStep(parts ...string) {
	c.printMessage(finding.Prose(finding.Visible(strings.Join(parts, ": "))))
}

func (c *command) printMessage(message finding.Advice) {
	c.printing.Lock()
	defer c.printing.Unlock()
	text := c.advisor().completeMessage(message)
	fmt.Fprint(c.streams.ErrOut, fitMessage(c.streams.ErrOut, text))
}
