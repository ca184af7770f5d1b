package apps

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// objectArgs is like exactArgs, but the first argument can also be two words, a kind and a name, as in kubectl.
func objectArgs(names ...string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		hasOneMore := len(args) == len(names)+1
		if hasOneMore && !strings.Contains(args[0]+args[1], "/") {
			return nil
		}
		return cli.ExactArgs(names...)(cmd, args)
	}
}

// objectNamespace returns the value of -n, which limits the objects that a name can mean. It is "" without the flag.
func (o *repoOptions) objectNamespace() string {
	if flag := o.Cmd.Flag("namespace"); flag != nil {
		return flag.Value.String()
	}
	return ""
}

// appsFor replaces each name of a workload or pod with the name of its app in a values repo. Other names stay as they are,
// so the caller reports the unknown ones.
func (o *repoOptions) appsFor(ctx context.Context, tree *repotree.Tree, names []string) ([]string, error) {
	if len(names) == 0 || o.skipCharts {
		return names, nil
	}
	files, err := tree.Repo(ctx)
	if err != nil {
		return nil, err
	}
	isUnknown := func(name string) bool { return len(inventory.AppsMatching(name, files.Apps())) == 0 }
	if !slices.ContainsFunc(names, isUnknown) {
		return names, nil
	}
	cli.SilenceHelm()
	cli.TuneGCForSmallHeap(o.Env)
	quiet := o.withoutWarnings()
	quiet.loaded, err = o.charts.WithOffer() // a source of charts that offers to fetch a missing one
	if err != nil {
		return nil, err
	}
	quiet.loaded.Offered = true // Skip that offer, as if it had been made: an unknown name is usually a typo.
	repo, err := quiet.valuesRepo(ctx, tree, files, purpose{names: names})
	if err != nil {
		return nil, err
	}
	defer repo.CloseApps()
	apps, err := objects.AppsOf(ctx, repo, o.objectNamespace(), names)
	if err != nil {
		return nil, err
	}
	foundWorkload := !slices.Equal(apps, names)
	if foundWorkload { // Clear -n: it meant the namespace of the workload, not that of Argo CD.
		o.ReleaseNamespace()
	}
	return apps, nil
}

// appsOfObjects replaces each KIND/NAME of a built-in kind with the name of its app, for a command that selects apps by itself.
// A name stays if no app has such an object, since it can also be a path, or NAMESPACE/RELEASE.
func (o *repoOptions) appsOfObjects(ctx context.Context, names []string) ([]string, error) {
	names = slices.Clone(names)
	for i, name := range names {
		if !workload.ParseName(name).HasBuiltInKind() {
			continue
		}
		repo, apps, err := o.withoutWarnings().open(ctx, purpose{names: []string{name}, onlyLists: true})
		if errors.As(err, new(objects.SeveralAppsError)) {
			return nil, err
		}
		if err == nil {
			repo.Close()
			names[i] = apps[0]
		}
	}
	return names, nil
}

// orMissingCharts returns the error of a command that has taken its names from appsOfObjects. If a name fits no app, and a missing
// chart may have an object of that name, it returns the error that says so.
func (o *repoOptions) orMissingCharts(ctx context.Context, names []string, err error) error {
	i := slices.IndexFunc(names, func(name string) bool { return workload.ParseName(name).HasBuiltInKind() })
	if i < 0 || !errors.Is(err, graph.ErrNoApp) {
		return err
	}
	repo, _, errSearch := o.withoutWarnings().open(ctx, purpose{names: names[i : i+1], onlyLists: true})
	switch {
	case errSearch == nil:
		repo.Close()
	case errors.Is(errSearch, chart.ErrOffline):
		return errSearch
	}
	return err
}

// completeTargets returns the shell completion for an app or a KIND/NAME. Matching apps come first. Without one, it
// completes the kind, and then the name. completeApp is nil for a command that takes no app.
func (o *repoOptions) completeTargets(completeApp cobra.CompletionFunc) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, word string) (names []string, directive cobra.ShellCompDirective) {
		directive = cobra.ShellCompDirectiveNoFileComp
		if beginsWithKind(cmd, args, completeApp) {
			return o.completeNames(cmd, args[0], word), directive
		}
		if completeApp != nil {
			names, directive = completeApp(cmd, args, word)
		}
		switch {
		case len(names) > 0:
			return names, directive
		case strings.Contains(word, "/"):
			return o.completeObjects(cmd, word), directive
		case word == "" && completeApp != nil:
			return nil, directive
		}
		kinds := cli.WithPrefix([]string{"cronjob/", "daemonset/", "deployment/", "job/", "statefulset/"}, word)
		if len(kinds) > 0 {
			return kinds, directive | cobra.ShellCompDirectiveNoSpace
		}
		return nil, directive
	}
}

// completeOneTarget is like completeTargets, but completes only one target.
func (o *repoOptions) completeOneTarget(apps cobra.CompletionFunc) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
		lacksName := len(args) == 1 && beginsWithKind(cmd, args, apps)
		if len(args) > 0 && !lacksName {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		return o.completeTargets(apps)(cmd, args, word)
	}
}

// beginsWithKind reports whether the first argument is a kind of Kubernetes, and not the name of an app.
func beginsWithKind(cmd *cobra.Command, args []string, completeApp cobra.CompletionFunc) bool {
	if len(args) == 0 || strings.Contains(args[0], "/") {
		return false
	}
	isKind := workload.ParseName(args[0] + "/").HasBuiltInKind()
	if !isKind || completeApp == nil {
		return isKind
	}
	apps, _ := completeApp(cmd, nil, args[0])
	return !slices.Contains(apps, args[0])
}

// completeNames returns the completions of a name that follows its kind as a word of its own.
func (o *repoOptions) completeNames(cmd *cobra.Command, kind, word string) (names []string) {
	for _, object := range o.completeObjects(cmd, kind+"/"+word) {
		names = append(names, strings.TrimPrefix(object, kind+"/"))
	}
	return names
}

// completeObjects returns the KIND/NAME completions of word. It returns nil if the values repo cannot be opened.
func (o *repoOptions) completeObjects(cmd *cobra.Command, word string) []string {
	ctx := cmd.Context()
	repo, err := o.openForCompletion(ctx)
	if err != nil {
		return nil
	}
	defer repo.Close()
	cli.TuneGCForSmallHeap(o.Env)
	return objects.CompleteObjects(ctx, repo, o.objectNamespace(), word)
}
