package plugin

import (
	"context"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/appname"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/repotree"
)

// finder returns a Finder for the apps of a tree, and for the namespace of -n.
func (o *valuesOptions) finder(ctx context.Context, tree *repotree.Tree) (*overrides.Finder, error) {
	request, err := o.valuesRequest(tree)
	if err != nil {
		return nil, err
	}
	request.ChartOptional = false
	tuneGCForSmallHeap(o.env)
	finder, err := overrides.NewFinder(ctx, o.valuesDeps(), request)
	if err != nil {
		return nil, err
	}
	if flag := o.cmd.Flag("namespace"); flag != nil {
		finder.Namespace = flag.Value.String()
	}
	return finder, nil
}

// releaseNamespace is called once -n has named a workload's namespace. --wait must not take it for that of Argo CD.
func (c *command) releaseNamespace() {
	if c.connection != nil {
		*c.connection.flags.Namespace = ""
	}
}

// appsFor returns the names, with its app in place of each workload or pod. It leaves other unknown names to the caller, and
// asks for no chart, since such a name is mostly a typo.
func (o *valuesOptions) appsFor(ctx context.Context, tree *repotree.Tree, names []string) ([]string, error) {
	if len(names) == 0 || o.skipCharts {
		return names, nil
	}
	repo, err := tree.Repo(ctx)
	if err != nil {
		return nil, err
	}
	isUnknown := func(name string) bool { return len(appname.Matches(name, repo.Apps())) == 0 }
	if !slices.ContainsFunc(names, isUnknown) {
		return names, nil
	}
	silenceHelm()
	quiet := *o
	quiet.streams.ErrOut = io.Discard
	quiet.loaded, err = o.charts.withOffer()
	if err != nil {
		return nil, err
	}
	quiet.loaded.offered = true
	finder, err := quiet.finder(ctx, tree)
	if err != nil {
		return nil, err
	}
	names = slices.Clone(names)
	for i, name := range names {
		if !isUnknown(name) {
			continue
		}
		typed := workload.ParseName(name)
		find := finder.Likely
		if typed.HasBuiltInKind() {
			find = finder.Object
		}
		target, err := find(ctx, name)
		isLikePod := typed.Stem() != typed.Name && appname.Similar(name, repo.Apps()) == ""
		if errors.Is(err, overrides.ErrNoObject) && !typed.HasBuiltInKind() && !isLikePod {
			continue
		}
		if err != nil {
			return nil, err
		}
		names[i] = target.App().String()
		o.releaseNamespace()
	}
	return names, nil
}

// completeTargets offers the objects after KIND/, and otherwise the kinds of workloads beside what a completion of apps
// offers. That can be nil.
func (o *valuesOptions) completeTargets(apps cobra.CompletionFunc) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, word string) (names []string, directive cobra.ShellCompDirective) {
		directive = cobra.ShellCompDirectiveNoFileComp
		if apps != nil {
			names, directive = apps(cmd, args, word)
		}
		switch {
		case len(names) > 0:
			return names, directive
		case strings.Contains(word, "/"):
			return o.completeObjects(cmd, word), directive
		case word == "" && apps != nil:
			return nil, directive
		}
		if kinds := withPrefix([]string{"cronjob/", "daemonset/", "deployment/", "job/", "statefulset/"}, word); len(kinds) > 0 {
			return kinds, directive | cobra.ShellCompDirectiveNoSpace
		}
		return nil, directive
	}
}

// completeOneTarget is completeTargets for a command that takes one.
func (o *valuesOptions) completeOneTarget(apps cobra.CompletionFunc) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
		if len(args) > 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		return o.completeTargets(apps)(cmd, args, word)
	}
}

func (o *valuesOptions) completeObjects(cmd *cobra.Command, word string) []string {
	ctx, cancel := context.WithTimeout(cmd.Context(), completionTime)
	defer cancel()
	silenceHelm()
	if o.applyInputs() != nil {
		return nil
	}
	quiet := *o
	quiet.streams.ErrOut = io.Discard
	quiet.charts.offline = true
	tree, err := openTree(o.repo.dir)
	if err != nil {
		return nil
	}
	defer tree.Close()
	finder, err := quiet.finder(ctx, tree)
	if err != nil {
		return nil
	}
	return finder.Complete(ctx, word)
}
