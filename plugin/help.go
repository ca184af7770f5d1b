package plugin

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/kubectl-apl/kubectl-apl/internal/suggest"
)

// globalFlags is the part of cobra's usage template that lists the connection flags.
var globalFlags = regexp.MustCompile(`(?s)\{\{if \.HasAvailableInheritedFlags\}\}.*?\{\{end\}\}`)

// setUpHelp keeps the connection flags out of every help text, as kubectl does, and has typos in flags answered.
func setUpHelp(root *cobra.Command) {
	usage := globalFlags.ReplaceAllLiteralString(root.UsageTemplate(), "")
	usage = strings.Replace(usage, ".LocalFlags.FlagUsages", ".LocalNonPersistentFlags.FlagUsages", 1)
	root.SetUsageTemplate(usage + "\nUse \"kubectl apl options\" for the flags that choose a cluster.\n")
	root.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error {
		if cmd.HasParent() && cmd.HasSubCommands() && cmd.Flags().NArg() > 0 { // the flag is that of a mistyped subcommand
			return onlySubcommands(cmd, cmd.Flags().Args())
		}
		next := ""
		if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok && unknown.GetSpecifiedShortnames() == "" {
			var known []string
			cmd.Flags().VisitAll(func(f *pflag.Flag) { known = append(known, "--"+f.Name) })
			next = suggest.Word("--"+unknown.GetSpecifiedName(), known)
		}
		return fmt.Errorf("%w%s", err, cmp.Or(next, "; see "+cmd.CommandPath()+" --help"))
	})
}

// addGroup adds commands under a heading of the root's help.
func addGroup(root *cobra.Command, title string, commands ...*cobra.Command) {
	root.AddGroup(&cobra.Group{ID: title, Title: title + ":"})
	for _, cmd := range commands {
		cmd.GroupID = title
	}
	root.AddCommand(commands...)
}

// onlySubcommands is the Args of a command that groups others. cobra suggests commands only at the root.
func onlySubcommands(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	var known []string
	for _, sub := range cmd.Commands() {
		known = append(known, sub.Name())
	}
	return fmt.Errorf("unknown command %q for %q%s", args[0], cmd.CommandPath(), suggest.Word(args[0], known))
}

func newCmdOptions() *cobra.Command {
	return &cobra.Command{
		Use:               "options",
		Short:             "List the flags that choose a cluster",
		Example:           "  # These flags go with any command\n  kubectl apl options",
		Args:              cobra.NoArgs,
		ValidArgsFunction: cobra.NoFileCompletions,
		Run: func(cmd *cobra.Command, _ []string) {
			fmt.Fprintf(cmd.OutOrStdout(), "These flags go with any command:\n\n%s", cmd.InheritedFlags().FlagUsages())
		},
	}
}
