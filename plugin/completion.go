package plugin

import (
	"context"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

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

// completionTime limits how long a shell waits for completions.
const completionTime = 2 * time.Second

// completion completes app names (namespace/releaseName). It ignores errors, because a shell cannot show them.
type completion struct {
	sources []appSource
}

// appSource returns apps for completion. If its second result is true, later sources are skipped even without apps.
type appSource func(ctx context.Context) (ids []app.ID, final bool)

// completeApps returns a completion that uses the first source that has apps:
//
//	ValidArgsFunction: completeApps(repoApps(&o.repo.dir), clusterApps(connection)).apps
//
// Sources take pointers because flags are parsed later.
func completeApps(sources ...appSource) *completion { return &completion{sources} }

// apps is the ValidArgsFunction of a command that takes several apps. It omits the apps that are already typed.
func (c *completion) apps(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
	return c.offer(cmd, args, "", word), cobra.ShellCompDirectiveNoFileComp
}

// app is the ValidArgsFunction of a command that takes one APP.
func (c *completion) app(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return c.apps(cmd, args, word)
}

// list completes the value of a flag that takes APP,APP.
func (c *completion) list(cmd *cobra.Command, _ []string, word string) ([]string, cobra.ShellCompDirective) {
	last := strings.LastIndex(word, ",") + 1
	return c.offer(cmd, strings.Split(word[:last], ","), word[:last], word[last:]), cobra.ShellCompDirectiveNoFileComp
}

// offer returns the apps that start with the typed word and are not named yet. Each result gets the given prefix.
func (c *completion) offer(cmd *cobra.Command, before []string, prefix, word string) []string {
	ctx, cancel := context.WithTimeout(cmd.Context(), completionTime)
	defer cancel()
	for _, source := range c.sources {
		ids, final := source(ctx)
		if len(ids) == 0 && !final {
			continue
		}
		var names []string
		for _, id := range ids {
			if name := id.String(); !slices.Contains(before, name) {
				names = append(names, name)
			}
		}
		names = slices.Compact(withPrefix(names, word))
		for i := range names {
			names[i] = prefix + names[i]
		}
		return names
	}
	return nil
}
