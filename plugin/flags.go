package plugin

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/plugin/printer"
)

// flags declares the flags of a command and their completions. It ignores cobra's errors, which only report unknown
// flag names.
type flags struct {
	*pflag.FlagSet
	*command
}

// choiceValue is a string flag with a fixed set of values.
type choiceValue[T ~string] struct {
	value    *T
	fallback T
	allowed  []string
}

func (c choiceValue[T]) Type() string   { return "string" }
func (c choiceValue[T]) String() string { return string(*c.value) }

func (c choiceValue[T]) Set(text string) error {
	text = formatAmong(c.allowed, text)
	if T(text) != c.fallback && !slices.Contains(c.allowed, text) {
		return fmt.Errorf("use one of %s", strings.Join(c.allowed, ", "))
	}
	*c.value = T(text)
	return nil
}

// formatAmong returns the name that a command has for a format. Some call the one for people text, and others table.
func formatAmong(allowed []string, name string) string {
	if synonym := map[string]string{"text": "table", "table": "text"}[name]; !slices.Contains(allowed, name) && slices.Contains(allowed, synonym) {
		return synonym
	}
	return name
}

func choice[T ~string](f flags, value *T, name string, fallback T, usage string, allowed ...string) *pflag.Flag {
	*value = fallback
	name, short, _ := strings.Cut(name, ",")
	flag := f.VarPF(choiceValue[T]{value, fallback, allowed}, name, short, usage+": "+strings.Join(allowed, ", "))
	f.complete(name, cobra.FixedCompletions(allowed, cobra.ShellCompDirectiveNoFileComp))
	return flag
}

func (f flags) complete(name string, offer cobra.CompletionFunc) {
	_ = f.cmd.RegisterFlagCompletionFunc(name, offer)
}

func (f flags) mark(key string, names ...string) {
	for _, name := range names {
		_ = f.SetAnnotation(name, key, nil)
	}
}

func (f flags) dir(value *string, name, usage string) {
	f.StringVar(value, name, "", usage)
	_ = f.cmd.MarkFlagDirname(name)
}

// output adds -o. The first format is the default.
func (f flags) output(formats ...string) {
	choice(f, &f.format, "output,o", printer.Format(formats[0]), "format", formats...)
}

// addDryRun adds --dry-run. Commands that write to the cluster pass "server" as an additional allowed value.
func (f flags) addDryRun(more ...string) {
	allowed := append([]string{"none", "client"}, more...)
	choice(f, &f.dryRun, "dry-run", cluster.DryRunNone, "only show the plan", allowed...).NoOptDefVal = "client"
}

func (f flags) liveFiles(value *[]string) {
	f.StringSliceVarP(value, "filename", "f", nil, "read the live Applications from a recording, file, folder or -")
}

func (f flags) releases(value *string) {
	f.StringVar(value, "releases", "", "output of helmfile list --output json")
	_ = f.cmd.MarkFlagFilename("releases", "json")
	f.mark(fromInputs, "releases")
}

func (f flags) rootApp(value *string) {
	f.StringVar(value, "root-app", argocd.RootApp, "Application that syncs the Application files")
}

var errNoRootApp = errors.New("--root-app is empty; leave it out for " + argocd.RootApp)

func (f flags) valuesRepo(url, revision *string) {
	f.StringVar(url, "values-repo-url", "", "URL of the values repo for Argo CD (default: the one in use)")
	f.StringVar(revision, "values-revision", "", "branch of the values repo for Argo CD (default: the one in use)")
	f.mark(fromInputs, "values-repo-url", "values-revision")
}

func (f flags) schemaDir(value *string) {
	f.dir(value, "schema-dir", "local copies of remote $refs, as DIR/<host>/<path>; they are never fetched")
}

// allApps is the value of an --accept-* flag that is given without apps.
const allApps = "all"

func (f flags) accept(value *[]string, name, usage string, apps appSource) {
	f.StringSliceVar(value, name, nil, usage+": for all apps, or =APP,APP")
	f.Lookup(name).NoOptDefVal = allApps
	f.complete(name, completeApps(apps).list)
}

// accepted splits the value of an --accept-* flag into whether it covers all apps, and the names of single ones.
func accepted(value []string) (all bool, names []string) {
	if slices.Contains(value, allApps) {
		return true, nil
	}
	return false, value
}

// appIDs returns the apps that a flag or an argument names. It asks the sources only if a name needs the list of apps.
func appIDs(ctx context.Context, what string, names []string, sources ...appSource) ([]app.ID, error) {
	var known []app.ID
	if slices.ContainsFunc(names, inventory.NeedsList) {
		known = firstApps(ctx, sources)
	}
	ids, err := inventory.IDs(names, known)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", what, err)
	}
	return ids, nil
}

// has reports whether the command has the flag, with a value other than its default.
func (c *command) has(name string) bool {
	f := c.cmd.Flags().Lookup(name)
	return f != nil && f.Value.String() != f.DefValue
}

// excludes returns an error if the named flag is set together with any of the other flags.
func (c *command) excludes(name string, others ...string) error {
	if i := slices.IndexFunc(others, c.has); i >= 0 && c.has(name) {
		return fmt.Errorf("--%s cannot be used with --%s; leave one out", name, others[i])
	}
	return nil
}

// onlyWith returns an error if any of the other flags is set without the named flag.
func (c *command) onlyWith(name string, others ...string) error {
	if i := slices.IndexFunc(others, c.has); i >= 0 && !c.has(name) {
		return fmt.Errorf("--%s needs --%s", others[i], name)
	}
	return nil
}
