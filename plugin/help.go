package plugin

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
)

// rare is the annotation of a flag that is hidden from --help. kubectl apl options COMMAND still lists it.
const rare = "kubectl-apl/rare"

func marked(f *pflag.Flag, key string) bool {
	_, has := f.Annotations[key]
	return has
}

// flagSections matches the flag lists and the last line of cobra's usage template.
var flagSections = regexp.MustCompile(`(?s)\{\{if \.HasAvailable\w+Flags\}\}.*?\{\{end\}\}|\n\nUse ".*command\.`)

// flagList formats flags for a terminal of minWidth columns. It omits rare flags unless the all argument is true.
func flagList(set *pflag.FlagSet, all bool) string {
	const column = 28
	var b strings.Builder
	set.VisitAll(func(f *pflag.Flag) {
		if f.Name == "help" || f.Hidden || marked(f, rare) && !all {
			return
		}
		name, usage := "      --"+f.Name, f.Usage
		if f.Shorthand != "" {
			name = "  -" + f.Shorthand + ", --" + f.Name
		}
		switch {
		case marked(f, cobra.BashCompSubdirsInDir):
			name += " DIR"
		case slices.Contains(fileFlags(), f.Name):
			name += " FILE"
		case f.NoOptDefVal == "":
			name += " VALUE"
		}
		if !slices.Contains([]string{"", "false", "[]", "none"}, f.DefValue) && f.Name != "output" {
			usage += " (default " + f.DefValue + ")"
		}
		if len(name) >= column {
			name += "\n" + strings.Repeat(" ", column)
		}
		for _, line := range report.Wrap(usage, minWidth-column) {
			fmt.Fprintf(&b, "%-*s%s\n", column, name, line)
			name = ""
		}
	})
	return b.String()
}

// setUpHelp hides rare flags and connection flags from the help, and adds suggestions for mistyped flags.
func setUpHelp(root *cobra.Command) {
	template := strings.Replace(root.UsageTemplate(), "{{if .Runnable}}", "{{if not .HasAvailableSubCommands}}", 1)
	// "kubectl apl help" still works, but a line for it would make the list of commands longer than a screen.
	template = strings.ReplaceAll(template, `(or .IsAvailableCommand (eq .Name "help"))`, ".IsAvailableCommand")
	root.SetUsageTemplate(flagSections.ReplaceAllLiteralString(template, ""))
	usage := root.UsageFunc()
	root.SetUsageFunc(func(cmd *cobra.Command) error {
		err, out := usage(cmd), cmd.OutOrStderr()
		if list := flagList(cmd.LocalNonPersistentFlags(), false); list != "" {
			fmt.Fprintf(out, "\nFlags:\n%s", list)
		}
		if cmd.HasParent() { // The list of commands has just named options, and has no room to repeat that.
			fmt.Fprintf(out, "\nAll flags: kubectl apl options%s\n", strings.TrimPrefix(cmd.CommandPath(), "kubectl apl"))
		}
		return err
	})
	root.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error {
		if cmd.HasParent() && cmd.HasSubCommands() && cmd.Flags().NArg() > 0 { // the subcommand is mistyped, not the flag
			return onlySubcommands(cmd, cmd.Flags().Args())
		}
		next := ""
		if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok && unknown.GetSpecifiedShortnames() == "" {
			var known []string
			cmd.Flags().VisitAll(func(f *pflag.Flag) { known = append(known, "--"+f.Name) })
			next = phrase.Suggest("--"+unknown.GetSpecifiedName(), known)
		}
		return fmt.Errorf("%w%s", err, cmp.Or(next, "; see "+cmd.CommandPath()+" --help"))
	})
}

func addGroup(root *cobra.Command, title string, commands ...*cobra.Command) {
	root.AddGroup(&cobra.Group{ID: title, Title: title + ":"})
	for _, cmd := range commands {
		cmd.GroupID = title
	}
	root.AddCommand(commands...)
}

// onlySubcommands rejects unknown subcommands with a suggestion. cobra itself does that only for the root command.
func onlySubcommands(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	return fmt.Errorf("unknown command %q for %q%s", args[0], cmd.CommandPath(), phrase.Suggest(args[0], subcommands(cmd)))
}

func subcommands(cmd *cobra.Command) (names []string) {
	for _, sub := range cmd.Commands() {
		if !sub.Hidden {
			names = append(names, sub.Name())
		}
	}
	return names
}

func newCmdOptions() *cobra.Command {
	return &cobra.Command{
		Use:     "options [COMMAND]",
		Short:   "List all flags of a command, and those that choose a cluster",
		Example: "  # Every flag that migrate takes\n  kubectl apl options migrate",
		ValidArgsFunction: func(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
			named, _, _ := cmd.Root().Find(args) // Find returns the root if no subcommand matches
			return withPrefix(subcommands(named), word), cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			named, rest, _ := cmd.Root().Find(args) // Find returns unknown names as its second result
			if len(rest) > 0 {
				return onlySubcommands(named, rest)
			}
			if list := flagList(named.LocalNonPersistentFlags(), true); list != "" {
				fmt.Fprintf(cmd.OutOrStdout(), "Flags of %s:\n%s\n", named.CommandPath(), list)
			}
			fmt.Fprintf(cmd.OutOrStdout(), "Flags of every command:\n%s", flagList(cmd.InheritedFlags(), true))
			return nil
		},
	}
}
