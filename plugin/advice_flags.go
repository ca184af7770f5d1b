package plugin

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	// usesCluster is the annotation of a command that reads kubectl's connection flags.
	usesCluster = "kubectl-apl/uses-cluster"
	// excludesRepo is the annotation of a flag that cannot be used with --repo.
	excludesRepo = "kubectl-apl/excludes-repo"
	// excludesCharts is the annotation of a flag that cannot be used with --charts, --fetch and the like.
	excludesCharts = "kubectl-apl/excludes-charts"
)

// advisor adds the flags of a run to its advice. It holds each flag as --name or --name=value, quoted for a shell.
type advisor struct {
	root *cobra.Command
	// typed holds the arguments of the run.
	typed []string
	repo  repoFlags

	environments, charts, cluster []string
	// identity holds the flags that say who the user is. Advice for another person does not get them.
	identity []string
	// roots holds the flags that find the apps outside a values repo.
	roots []string
}

// advisor collects the flags that the user typed, so that suggested commands can repeat them. Settings from .apl.yaml
// are left out, because the next command reads that file too.
func (c *command) advisor() advisor {
	a := advisor{root: c.cmd.Root(), repo: c.repo, typed: c.env.Args}
	a.environments = typedFlags(c.cmd.Flags(), "apps", "tenants", "defaults")
	a.charts = typedChartFlags(c.cmd)
	a.roots = c.rootFlags()
	a.cluster = typedFlags(a.root.PersistentFlags(), "context", "cluster", "server")
	a.identity = typedFlags(a.root.PersistentFlags(), "kubeconfig", "user", "as", "as-group", "as-uid", "as-user-extra")
	return a
}

// typedCommand returns the command line of this run, quoted for a shell and for findSuggestions. It reports false if the line has
// credentials or a line break, or if a flag cannot be appended to it.
func (c *command) typedCommand() (line string, canShow bool) {
	typed := c.advisor().typed
	subcommands := strings.Fields(strings.TrimPrefix(c.cmd.CommandPath(), c.cmd.Root().CommandPath()))
	words := []string{"kubectl", "apl"}
	for i, argument := range typed {
		word := finding.ShellQuote(argument)
		isSubcommand := i < len(subcommands) && argument == subcommands[i]
		isFlagValue := i > 0 && takesValue(c.cmd, typed[i-1])
		switch {
		case isSubcommand, isFlagValue:
		case word == "-f": // withTarget knows a flag only by its long name, and would add it again.
			word = "--filename"
		case !plainArgument.MatchString(word): // It would be read as prose.
			word = "'" + word + "'"
		}
		words = append(words, word)
	}
	line = strings.Join(words, " ")
	hasCredentials := urlmask.Text(line) != line || c.cmd.Flags().Changed("token") || c.cmd.Flags().Changed("password")
	startsWithSubcommands := len(typed) >= len(subcommands) && slices.Equal(typed[:len(subcommands)], subcommands)
	isAwkward := phrase.Printable(line) != line || slices.Contains(typed, "--")
	return line, startsWithSubcommands && !hasCredentials && !isAwkward
}

// typedFlags returns the named flags that the user has typed.
func typedFlags(set *pflag.FlagSet, names ...string) (typed []string) {
	for _, name := range names {
		if set.Changed(name) {
			typed = append(typed, spell(set.Lookup(name))...)
		}
	}
	return typed
}

// spell returns the command-line arguments that set flag to its current value, such as --context=prod. It removes
// credentials from the URL of --server, and repeats a list flag for each item.
func spell(flag *pflag.Flag) (words []string) {
	value := flag.Value.String()
	if flag.Value.Type() == "bool" && value == "true" {
		return []string{"--" + flag.Name}
	}
	if flag.Name == "server" {
		masked := urlmask.URL(value)
		value = strings.Replace(masked, urlmask.Mask+"@", "", 1) // Drop the mask too, so that the URL still works.
	}
	values := []string{value}
	if dirs, isList := flag.Value.(*dirList); isList && len(*dirs) > 0 {
		values = *dirs
	}
	if list, isList := flag.Value.(pflag.SliceValue); isList {
		values = list.GetSlice()
	}
	for _, one := range values {
		if flag.Name == "repo-map" {
			one = strings.Replace(urlmask.URL(one), urlmask.Mask+"@", "", 1)
		}
		words = append(words, "--"+flag.Name+"="+finding.ShellQuote(one))
	}
	return words
}

// typedChartFlags returns the flags with which another command finds the same charts.
func typedChartFlags(cmd *cobra.Command) []string {
	set := cmd.Flags()
	var typed []string
	if readsPlatformCharts(cmd) {
		typed = typedFlags(set, "charts", "charts-cache", "fetch", "offline")
	}
	if set.Changed("helmfile") && !set.Changed("charts") { // Both name a checkout of apl-core.
		checkout := set.Lookup("helmfile").Value.String()
		typed = slices.Insert(typed, 0, "--charts="+finding.ShellQuote(checkout))
	}
	return typed
}

// readsPlatformCharts reports whether cmd has a --charts flag that names a checkout of apl-core. The command "schema
// diff" also has a --charts flag, but that flag names a different kind of folder.
func readsPlatformCharts(cmd *cobra.Command) bool {
	flag := cmd.Flags().Lookup("charts")
	return flag != nil && marked(flag, fromInputs)
}

// missingFlags returns the flags of this run that the suggested command s accepts but does not set yet.
func (a advisor) missingFlags(s suggestion) []string {
	var wanted []string
	switch {
	case s.isGit, s.isMention, s.sets("--help"):
		return nil
	case s.cmd == nil: // a command of kubectl itself
		wanted = a.connectionFlags(s)
	default:
		wanted = a.pluginFlags(s)
	}
	return slices.DeleteFunc(wanted, s.sets)
}

// connectionFlags returns the flags of this run with which a suggested command reaches the same cluster.
func (a advisor) connectionFlags(s suggestion) []string {
	if s.isForOthers {
		return slices.Clone(a.cluster)
	}
	return slices.Concat(a.cluster, a.identity)
}

// pluginFlags returns the flags to pass on from this run to a suggested "kubectl apl" command.
func (a advisor) pluginFlags(s suggestion) (wanted []string) {
	if a.repo.dir != "" && !s.setsMarked(excludesRepo) {
		wanted = append(wanted, "--repo="+finding.ShellQuote(a.repo.dir))
	}
	wanted = slices.Concat(wanted, a.environments, a.roots)
	if readsPlatformCharts(s.cmd) && !s.setsMarked(excludesCharts) {
		// A command that fetches needs only to fill the same cache.
		isNeeded := func(word string) bool { return !s.sets("--fetch") || flagName(word) == "charts-cache" }
		wanted = append(wanted, group.Where(a.charts, isNeeded)...)
	}
	isUnknown := func(word string) bool { return s.cmd.Flags().Lookup(flagName(word)) == nil }
	wanted = slices.DeleteFunc(wanted, isUnknown)
	if s.cmd.Annotations[usesCluster] != "" {
		wanted = append(wanted, a.connectionFlags(s)...)
	}
	return wanted
}

// flagName returns "name" for --name and --name=value.
func flagName(word string) string {
	name, _, _ := strings.Cut(strings.TrimPrefix(word, "--"), "=")
	return name
}
