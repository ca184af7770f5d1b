package cli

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
)

// Flags declares the flags of a command and their completions. It ignores cobra's errors, which only report unknown
// flag names.
type Flags struct {
	*pflag.FlagSet
	*Command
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
	text = FormatAmong(c.allowed, text)
	if T(text) != c.fallback && !slices.Contains(c.allowed, text) {
		return fmt.Errorf("use one of %s", strings.Join(c.allowed, ", "))
	}
	*c.value = T(text)
	return nil
}

// FormatAmong returns the name that a command has for a format. Some call the one for people text, and others table.
func FormatAmong(allowed []string, name string) string {
	if synonym := map[string]string{"text": "table", "table": "text"}[name]; !slices.Contains(allowed, name) && slices.Contains(allowed, synonym) {
		return synonym
	}
	return name
}

// Choice adds a flag that takes one of the allowed values, and completes them.
func Choice[T ~string](f Flags, value *T, name string, fallback T, usage string, allowed ...string) *pflag.Flag {
	*value = fallback
	name, short, _ := strings.Cut(name, ",")
	flag := f.VarPF(choiceValue[T]{value, fallback, allowed}, name, short, usage+": "+strings.Join(allowed, ", "))
	f.Complete(name, cobra.FixedCompletions(allowed, cobra.ShellCompDirectiveNoFileComp))
	return flag
}

// Complete sets the function that completes the value of a flag.
func (f Flags) Complete(name string, offer cobra.CompletionFunc) {
	_ = f.Cmd.RegisterFlagCompletionFunc(name, offer)
}

// Mark gives an annotation, such as Rare, to some flags.
func (f Flags) Mark(key string, names ...string) {
	for _, name := range names {
		_ = f.SetAnnotation(name, key, nil)
	}
}

// Dir adds a flag that names a folder.
func (f Flags) Dir(value *string, name, usage string) {
	f.StringVar(value, name, "", usage)
	_ = f.Cmd.MarkFlagDirname(name)
}

// Output adds -o. The first format is the default.
func (f Flags) Output(formats ...string) {
	Choice(f, &f.Format, "output,o", Format(formats[0]), "format", formats...)
}

// AddDryRun adds --dry-run. Commands that write to the cluster pass "server" as an additional allowed value.
func (f Flags) AddDryRun(more ...string) {
	allowed := append([]string{"none", "client"}, more...)
	Choice(f, &f.DryRun, "dry-run", cluster.DryRunNone, "only show the plan", allowed...).NoOptDefVal = "client"
}

// LiveFiles adds -f, which names files that stand in for the cluster.
func (f Flags) LiveFiles(value *[]string) {
	f.StringSliceVarP(value, "filename", "f", nil, "read the live Applications from a recording, file, folder or -")
}

// Releases adds --releases.
func (f Flags) Releases(value *string) {
	f.StringVar(value, "releases", "", "output of helmfile list --output json")
	_ = f.Cmd.MarkFlagFilename("releases", "json")
	f.Mark(FromInputs, "releases")
}

// RootApp adds --root-app.
func (f Flags) RootApp(value *string) {
	f.StringVar(value, "root-app", argocd.RootApp, "Application that syncs the Application files")
}

// ErrNoRootApp is the error for an empty --root-app.
var ErrNoRootApp = errors.New("--root-app is empty; leave it out for " + argocd.RootApp)

// ValuesRepo adds the flags that say where Argo CD reads the values repo.
func (f Flags) ValuesRepo(url, revision *string) {
	f.StringVar(url, "values-repo-url", "", "URL of the values repo for Argo CD (default: the one in use)")
	f.StringVar(revision, "values-revision", "", "branch of the values repo for Argo CD (default: the one in use)")
	f.Mark(FromInputs, "values-repo-url", "values-revision")
}

// SchemaDir adds --schema-dir.
func (f Flags) SchemaDir(value *string) {
	f.Dir(value, "schema-dir", "local copies of remote $refs, as DIR/<host>/<path>; they are never fetched")
}

// allApps is the value of an --accept-* flag that is given without apps.
const allApps = "all"

// Accept adds a flag that accepts something for all apps, or for the apps in its value.
func (f Flags) Accept(value *[]string, name, usage string, apps appSource) {
	f.StringSliceVar(value, name, nil, usage+": for all apps, or =APP,APP")
	f.Lookup(name).NoOptDefVal = allApps
	f.Complete(name, CompleteApps(apps).List)
}

// Accepted splits the value of an --accept-* flag into whether it covers all apps, and the names of single ones.
func Accepted(value []string) (all bool, names []string) {
	if slices.Contains(value, allApps) {
		return true, nil
	}
	return false, value
}

// AppIDs returns the apps that a flag or an argument names. It asks the sources only if a name needs the list of apps.
func AppIDs(ctx context.Context, what string, names []string, sources ...appSource) ([]app.ID, error) {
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

// Has reports whether the command has the flag, with a value other than its default.
func (c *Command) Has(name string) bool {
	f := c.Cmd.Flags().Lookup(name)
	return f != nil && f.Value.String() != f.DefValue
}

// Excludes returns an error if the named flag is set together with any of the other flags.
func (c *Command) Excludes(name string, others ...string) error {
	if i := slices.IndexFunc(others, c.Has); i >= 0 && c.Has(name) {
		return fmt.Errorf("--%s cannot be used with --%s; leave one out", name, others[i])
	}
	return nil
}

// OnlyWith returns an error if any of the other flags is set without the named flag.
func (c *Command) OnlyWith(name string, others ...string) error {
	if i := slices.IndexFunc(others, c.Has); i >= 0 && !c.Has(name) {
		return fmt.Errorf("--%s needs --%s", others[i], name)
	}
	return nil
}
