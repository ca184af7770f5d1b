package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Rare is the annotation of a flag that is hidden from --help. kubectl apl options COMMAND still lists it.
const Rare = "kubectl-apl/rare"

func marked(f *pflag.Flag, key string) bool {
	_, has := f.Annotations[key]
	return has
}

// heading is the annotation that has the title under which the help lists a flag.
const heading = "kubectl-apl/heading"

// flagSections matches the flag lists and the last line of cobra's usage template.
var flagSections = regexp.MustCompile(`(?s)\{\{if \.HasAvailable\w+Flags\}\}.*?\{\{end\}\}|\n\nUse ".*command\.`)

// ungrouped matches the part of cobra's usage template that lists the commands without a group.
var ungrouped = regexp.MustCompile(`(?s)\{\{if not \.AllChildCommandsHaveGroup\}\}.*?(\{\{end\}\}){3}`)

// listed returns the flags that a help shows. It omits rare flags unless the all argument is true.
func listed(set *pflag.FlagSet, all bool) (list []*pflag.Flag) {
	set.VisitAll(func(f *pflag.Flag) {
		if f.Name != "help" && !f.Hidden && (all || !marked(f, Rare)) {
			list = append(list, f)
		}
	})
	return list
}

// synopsis returns a flag's names with a placeholder for its value. That is the word of its usage in backticks, as in pflag.
func synopsis(f *pflag.Flag) string {
	name := "      --" + f.Name
	if f.Shorthand != "" {
		name = "  -" + f.Shorthand + ", --" + f.Name
	}
	switch placeholder, _ := pflag.UnquoteUsage(f); {
	case strings.Contains(f.Usage, "`"):
		return name + " " + placeholder
	case marked(f, cobra.BashCompSubdirsInDir):
		return name + " DIR"
	case slices.Contains(fileFlags(), f.Name):
		return name + " FILE"
	case f.Name == "output":
		return name + " FORMAT"
	case f.NoOptDefVal == "":
		return name + " VALUE"
	}
	return name
}

// usageColumn returns where the descriptions of some flags start. Only a placeholder of their own moves it.
func usageColumn(list []*pflag.Flag) int {
	column := 28
	for _, f := range list {
		if strings.Contains(f.Usage, "`") {
			column = max(column, len(synopsis(f))+2)
		}
	}
	return column
}

// flagList formats flags for a terminal of minWidth columns.
func flagList(list []*pflag.Flag, column int) string {
	var b strings.Builder
	for _, f := range list {
		name := synopsis(f)
		_, usage := pflag.UnquoteUsage(f)
		if !slices.Contains([]string{"", "false", "[]", "none"}, f.DefValue) && f.Name != "output" {
			usage += " (default " + f.DefValue + ")"
		}
		if len(name) >= column {
			name += "\n" + strings.Repeat(" ", column)
		}
		for _, line := range report.Wrap(usage, MinWidth-column) {
			fmt.Fprintf(&b, "%-*s%s\n", column, name, line)
			name = ""
		}
	}
	return b.String()
}

// Under lists flags under a title of their own. The help has the titles in the order of these calls.
func (f Flags) Under(title string, names ...string) {
	for _, name := range names {
		_ = f.SetAnnotation(name, heading, []string{title})
	}
	if f.Cmd.Annotations == nil {
		f.Cmd.Annotations = map[string]string{}
	}
	f.Cmd.Annotations[heading] += title + "\n"
}

// writeFlags writes the flags of a command's help, by title.
func writeFlags(out io.Writer, cmd *cobra.Command) {
	all := listed(cmd.LocalNonPersistentFlags(), false)
	for title := range strings.SplitSeq(cmd.Annotations[heading], "\n") { // The last one is empty.
		isElsewhere := func(f *pflag.Flag) bool { return strings.Join(f.Annotations[heading], "") != title }
		if list := slices.DeleteFunc(slices.Clone(all), isElsewhere); len(list) > 0 {
			fmt.Fprintf(out, "\n%s:\n%s", cmp.Or(title, "Flags"), flagList(list, usageColumn(all)))
		}
	}
}

// writeOtherCommands names the commands that are in no group. With a line for each, the help would not fit a screen.
func writeOtherCommands(out io.Writer, root *cobra.Command) {
	var names []string
	for _, cmd := range root.Commands() {
		if cmd.GroupID == "" && cmd.IsAvailableCommand() {
			names = append(names, cmd.Name())
		}
	}
	fmt.Fprintln(out, "\nMore commands, each with --help:")
	for _, line := range report.Wrap(strings.Join(names, ", "), MinWidth-2) {
		fmt.Fprintln(out, "  "+line)
	}
}

// SetUpHelp hides rare flags and connection flags from the help, and adds suggestions for mistyped flags.
func SetUpHelp(root *cobra.Command) {
	template := strings.Replace(root.UsageTemplate(), "{{if .Runnable}}", "{{if not .HasAvailableSubCommands}}", 1)
	// "kubectl apl help" still works, but a line for it would make the list of commands longer than a screen.
	template = strings.ReplaceAll(template, `(or .IsAvailableCommand (eq .Name "help"))`, ".IsAvailableCommand")
	template = ungrouped.ReplaceAllLiteralString(template, "")
	root.SetUsageTemplate(flagSections.ReplaceAllLiteralString(template, ""))
	usage := root.UsageFunc()
	root.SetUsageFunc(func(cmd *cobra.Command) error {
		err, out := usage(cmd), cmd.OutOrStderr()
		if !cmd.HasParent() {
			writeOtherCommands(out, cmd)
			return err
		}
		writeFlags(out, cmd)
		fmt.Fprintf(out, "\nAll flags: kubectl apl options%s\n", strings.TrimPrefix(cmd.CommandPath(), "kubectl apl"))
		return err
	})
	root.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error {
		if cmd.HasParent() && cmd.HasSubCommands() && cmd.Flags().NArg() > 0 { // the subcommand is mistyped, not the flag
			return onlySubcommands(cmd, cmd.Flags().Args())
		}
		var next finding.Advice
		if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok && unknown.GetSpecifiedShortnames() == "" {
			var known []string
			cmd.Flags().VisitAll(func(f *pflag.Flag) { known = append(known, "--"+f.Name) })
			next = cmp.Or(flagElsewhere(cmd, unknown.GetSpecifiedName()), finding.Prose(phrase.Suggest("--"+unknown.GetSpecifiedName(), known)))
		}
		return finding.Errorf("%w%s", err, cmp.Or(next, "; see "+finding.Command(cmd.CommandPath(), "--help")))
	})
}

// AddGroup adds commands to the root, under one title in its help.
func AddGroup(root *cobra.Command, title string, commands ...*cobra.Command) {
	root.AddGroup(&cobra.Group{ID: title, Title: title + ":"})
	for _, cmd := range commands {
		cmd.GroupID = title
	}
	root.AddCommand(commands...)
}

// SuggestCommands answers the names that kubectl, helm and git have for a command.
func SuggestCommands(root *cobra.Command) {
	others := map[string][]string{
		"diff": {"preview", "plan"}, "render": {"template"}, "get": {"describe", "list"}, "history": {"log"},
		"validate": {"lint"}, "undo": {"revert"},
	}
	for _, cmd := range root.Commands() {
		cmd.SuggestFor = others[cmd.Name()]
	}
}

// onlySubcommands rejects unknown subcommands with a suggestion. cobra itself does that only for the root command.
func onlySubcommands(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	next := cmp.Or(phrase.Suggest(args[0], subcommands(cmd)), "; it has "+strings.Join(subcommands(cmd), ", "))
	return fmt.Errorf("unknown command %q for %q%s", args[0], cmd.CommandPath(), next)
}

func subcommands(cmd *cobra.Command) (names []string) {
	for _, sub := range cmd.Commands() {
		if !sub.Hidden {
			names = append(names, sub.Name())
		}
	}
	return names
}

// NewCmdOptions returns the command kubectl apl options.
func NewCmdOptions() *cobra.Command {
	return &cobra.Command{
		Use:     "options [COMMAND]",
		Short:   "List all flags of a command, including the connection flags",
		Example: "  # List all flags of migrate\n  kubectl apl options migrate",
		ValidArgsFunction: func(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
			named, _, _ := cmd.Root().Find(args) // Find returns the root if no subcommand matches
			return WithPrefix(subcommands(named), word), cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			named, rest, _ := cmd.Root().Find(args) // Find returns unknown names as its second result
			if len(rest) > 0 {
				return onlySubcommands(named, rest)
			}
			own, inherited := listed(named.LocalNonPersistentFlags(), true), listed(cmd.InheritedFlags(), true)
			if own != nil {
				fmt.Fprintf(cmd.OutOrStdout(), "Flags of %s:\n%s\n", named.CommandPath(), flagList(own, usageColumn(own)))
			}
			fmt.Fprintf(cmd.OutOrStdout(), "Flags of every command:\n%s", flagList(inherited, usageColumn(inherited)))
			return nil
		},
	}
}
