package cli

import (
	"context"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// completer is the program that kubectl looks up in PATH to complete `kubectl apl` (k8s.io/kubectl/pkg/cmd/plugin). A
// link to this binary, or a copy of it, can have that name.
const completer = "kubectl_complete-apl"

// Arguments converts os.Args to the arguments of Main by removing the program's name. If the program was started as
// kubectl_complete-apl, it prepends cobra's hidden completion command.
func Arguments(argv []string) []string {
	if strings.TrimSuffix(strings.ToLower(filepath.Base(argv[0])), ".exe") == completer {
		return append([]string{cobra.ShellCompRequestCmd}, argv[1:]...)
	}
	return argv[1:]
}

// LimitCompletion returns a context that ends after env.CompletionTime, if a shell asks for completions with env.Args.
func LimitCompletion(ctx context.Context, env Env) (context.Context, context.CancelFunc) {
	isCompletion := len(env.Args) > 0 && strings.HasPrefix(env.Args[0], cobra.ShellCompRequestCmd)
	if !isCompletion || env.CompletionTime == 0 {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, env.CompletionTime)
}

// completion completes the names of apps. It ignores errors, because a shell cannot show them.
type completion struct {
	sources []appSource
	// fullNames is true for environments, which have no short names.
	fullNames bool
}

// appSource returns apps for completion. If its second result is true, later sources are skipped even without apps.
type appSource func(ctx context.Context) (ids []app.ID, final bool)

// CompleteApps returns a completion that uses the first source that has apps:
//
//	ValidArgsFunction: completeApps(repoApps(&o.repo.dir), clusterApps(connection)).apps
//
// Sources take pointers because flags are parsed later.
func CompleteApps(sources ...appSource) *completion { return &completion{sources: sources} }

// CompleteEnvironments returns a completion of APP/ENV.
func CompleteEnvironments(source appSource) *completion {
	return &completion{sources: []appSource{source}, fullNames: true}
}

// Apps is the ValidArgsFunction of a command that takes several apps. It omits the apps that are already typed.
func (c *completion) Apps(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
	return c.Offer(cmd, args, "", word), cobra.ShellCompDirectiveNoFileComp
}

// App is the ValidArgsFunction of a command that takes one APP.
func (c *completion) App(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return c.Apps(cmd, args, word)
}

// List completes the value of a flag that takes APP,APP.
func (c *completion) List(cmd *cobra.Command, _ []string, word string) ([]string, cobra.ShellCompDirective) {
	last := strings.LastIndex(word, ",") + 1
	return c.Offer(cmd, strings.Split(word[:last], ","), word[:last], word[last:]), cobra.ShellCompDirectiveNoFileComp
}

// Offer returns the apps that start with the typed word and are not named yet. Each result gets the given prefix.
func (c *completion) Offer(cmd *cobra.Command, before []string, prefix, word string) []string {
	known := firstApps(cmd.Context(), c.sources)
	var named []app.ID
	for _, name := range before {
		named = append(named, inventory.AppsNamed(name, known)...)
	}
	var names []string
	for _, id := range known {
		name := inventory.CompleteName(word, id, known)
		if name == "" || slices.Contains(named, id) || c.fullNames && name != id.String() {
			continue
		}
		names = append(names, prefix+name)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// firstApps returns the apps of the first source that has some, or whose result is final.
func firstApps(ctx context.Context, sources []appSource) []app.ID {
	for _, source := range sources {
		if ids, final := source(ctx); len(ids) > 0 || final {
			return ids
		}
	}
	return nil
}
