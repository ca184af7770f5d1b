package cli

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
	// ExcludesRepo is the annotation of a flag that cannot be used with --repo.
	ExcludesRepo = "kubectl-apl/excludes-repo"
	// ExcludesCharts is the annotation of a flag that cannot be used with --charts, --fetch and the like.
	ExcludesCharts = "kubectl-apl/excludes-charts"
)

// Advisor adds the flags of a run to its advice. It holds each flag as --name or --name=value, quoted for a shell.
type Advisor struct {
	root *cobra.Command
	repo RepoFlags

	environments, charts, Cluster []string
	// identity holds the flags that say who the user is. Advice for another person does not get them.
	identity []string
	// roots holds the flags that find the apps outside a values repo.
	roots []string
}

// Advisor collects the flags that the user typed, so that suggested commands can repeat them. Settings from .apl.yaml
// are left out, because the next command reads that file too.
func (c *Command) Advisor() Advisor {
	a := Advisor{root: c.Cmd.Root(), repo: c.Repo}
	a.environments = typedFlags(c.Cmd.Flags(), "apps", "tenants", "defaults")
	a.charts = typedChartFlags(c.Cmd)
	a.roots = c.rootFlags()
	a.Cluster = typedFlags(a.root.PersistentFlags(), "context", "cluster", "server")
	a.identity = typedFlags(a.root.PersistentFlags(), "kubeconfig", "user", "as", "as-group", "as-uid", "as-user-extra")
	return a
}

// TypedCommand returns the command line of this run. It reports false if the line has credentials or a line break, or if a
// flag cannot be appended to it.
func (c *Command) TypedCommand() (command finding.Advice, canShow bool) {
	command = finding.Command("kubectl apl", c.Env.Args...)
	line := command.String()
	hasCredentials := urlmask.Text(line) != line || c.Cmd.Flags().Changed("token") || c.Cmd.Flags().Changed("password")
	isAwkward := phrase.Printable(line) != line || slices.Contains(c.Env.Args, "--")
	return command, !hasCredentials && !isAwkward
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
	return flag != nil && marked(flag, FromInputs)
}

// missingFlags returns the flags of this run that the command of a step accepts, but does not set yet.
func (a Advisor) missingFlags(s finding.Step) []string {
	if len(s.Command) < 2 || s.Command[0] != "kubectl" {
		return nil
	}
	wanted := slices.Clone(a.Cluster)
	if !s.ForOthers {
		wanted = append(wanted, a.identity...)
	}
	cmd := a.root // It has the connection flags of kubectl's own commands.
	if s.Command[1] == "apl" {
		cmd, _, _ = a.root.Find(s.Command[2:]) // An unknown command gives the root.
		if cmd.Annotations[usesCluster] == "" {
			wanted = nil
		}
		wanted = append(a.inputFlags(cmd, flagsIn(cmd, s)), wanted...)
	}
	given := flagsIn(cmd, s)
	return slices.DeleteFunc(wanted, func(word string) bool { return given[flagName(word)] || given["help"] })
}

// inputFlags returns the flags of this run with which a command that has the given flags finds the same files.
func (a Advisor) inputFlags(cmd *cobra.Command, given map[string]bool) (wanted []string) {
	takesRepo, takesCharts := a.repo.Dir != "", readsPlatformCharts(cmd)
	for name := range given {
		if flag := cmd.Flags().Lookup(name); flag != nil {
			takesRepo = takesRepo && !marked(flag, ExcludesRepo)
			takesCharts = takesCharts && !marked(flag, ExcludesCharts)
		}
	}
	if takesRepo {
		wanted = append(wanted, "--repo="+finding.ShellQuote(a.repo.Dir))
	}
	wanted = slices.Concat(wanted, a.environments, a.roots)
	if takesCharts { // A command that fetches needs only to fill the same cache.
		wanted = append(wanted, group.Where(a.charts, func(word string) bool { return !given["fetch"] || flagName(word) == "charts-cache" })...)
	}
	return slices.DeleteFunc(wanted, func(word string) bool { return cmd.Flags().Lookup(flagName(word)) == nil })
}

// flagsIn returns the long names of the flags that the command of a step sets.
func flagsIn(cmd *cobra.Command, s finding.Step) map[string]bool {
	given := map[string]bool{}
	for _, word := range s.Command {
		if strings.HasPrefix(word, "--") {
			given[flagName(word)] = true
		} else if len(word) > 1 && word[0] == '-' && cmd.Flags().ShorthandLookup(word[1:2]) != nil {
			given[cmd.Flags().ShorthandLookup(word[1:2]).Name] = true
		}
	}
	return given
}

// flagName returns "name" for --name and --name=value.
func flagName(word string) string {
	name, _, _ := strings.Cut(strings.TrimPrefix(word, "--"), "=")
	return name
}

// rootFlags returns the typed flags with which the next command finds the same apps. In a values repo, they mean something else.
func (c *Command) rootFlags() []string {
	if c.ArgoRoot == "" {
		return typedFlags(c.Cmd.Flags(), ArgoVersionFlag)
	}
	var applications []string
	for _, word := range typedFlags(c.Cmd.Flags(), c.FlagOfApplications()) {
		applications = append(applications, strings.Replace(word, c.FlagOfApplications(), "filename", 1))
	}
	return append(applications, typedFlags(c.Cmd.Flags(), "repo-map", "kube-version", "api-versions", ArgoVersionFlag)...)
}
