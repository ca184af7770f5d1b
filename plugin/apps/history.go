package apps

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/applist"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/history"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type historyOptions struct {
	repoOptions
	path  string
	limit int
}

// NewCmdHistory returns the command kubectl apl history.
func NewCmdHistory(streams cli.Streams, env cli.Env) *cobra.Command {
	o := &historyOptions{Command: cli.NewCommand(streams, env, nil)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "history [APP] [--limit N] [--path KEY]",
		Short: "List the commits that changed an app, and the way back",
		Long: `Lists the commits that changed an app's objects, newest first, with its images.
On App Platform, it lists the changed values, and without APP those of all apps.`,
		Example: `  # Find the release before the last
  kubectl apl history wiki

  # Show the changes of one key of a platform app, for a script
  kubectl apl history wiki --path replicas -o json`,
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: o.completeOneTarget(o.completeApp(cli.CompleteApps(cli.RepoApps(&o.Repo.Dir)).App)),
	})
	f.IntVar(&o.limit, "limit", defaultReleases, "list at most `N` commits; on App Platform, only if given")
	f.StringVar(&o.path, "path", "", "on App Platform, show only `KEY`: a.b, env[0], a[\"b.c\"]")
	f.Complete("path", o.completePaths)
	f.ReadsRepo()
	o.charts.Add(f, false)
	o.argo.addPreview(f)
	f.Mark(cli.Rare, "charts", "fetch")
	f.Output(cli.Formats()...)
	return o.Cmd
}

func (o *historyOptions) completePaths(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
	inFiles := o.repoOptions
	inFiles.skipCharts = true
	return inFiles.completePaths(itempath.String, "", keysOnly)(cmd, args, word)
}

func (o *historyOptions) run(ctx context.Context, args []string) error {
	named, _ := itempath.Parse(o.path) // values.ParsePath below reports an invalid path.
	if itempath.HasSelector(named) {   // such as env[name=A]
		return fmt.Errorf("--path: use the list's key, %s; values --blame takes a path by identity", itempath.Key(named))
	}
	path, err := values.ParsePath(o.path)
	if err != nil {
		return fmt.Errorf("--path: %w", err)
	}
	if o.limit < 1 {
		return errors.New("--limit must be 1 or more")
	}
	o.Streams.Busy(ctx, "reading the history")
	if o.IsArgoRepo(ctx) {
		return o.listReleases(ctx, args)
	}
	tree, err := cli.OpenTree(o.Repo.Dir)
	if err != nil {
		return err
	}
	defer tree.Close()
	clone, err := history.Open(ctx, tree.Dir)
	if err != nil {
		return err
	}
	if len(args) == 0 {
		return o.listRecent(ctx, tree, clone)
	}
	if len(o.onlyAddOns(ctx, tree, args)) > 0 {
		return o.listReleases(ctx, args)
	}
	if err := o.RefuseArgoFlags("filename", "kube-version", "api-versions"); err != nil {
		return err
	}
	request, err := o.request(ctx, tree, clone, args[0])
	if err != nil {
		return err
	}
	uncommitted, err := clone.Uncommitted(ctx, request.Files()...)
	if err != nil {
		return err
	}
	for _, file := range uncommitted {
		o.Warn("%s has uncommitted changes, which are not listed", file)
	}
	cli.TuneGCForSmallHeap(o.Env)
	read, err := clone.Read(ctx, request)
	if err != nil {
		return err
	}
	result := read.Report(path, o.Repo.Dir)
	if o.Cmd.Flags().Changed("limit") {
		result.Entries = result.Entries[:min(o.limit, len(result.Entries))]
	}
	return o.Finish(o.View().History(result), result, false, cli.Outcome{})
}

// listRecent lists the latest commits of all apps.
func (o *historyOptions) listRecent(ctx context.Context, tree *repotree.Tree, clone *history.Repo) error {
	if o.path != "" {
		return errors.New("--path needs an app; name one")
	}
	repo, err := tree.Repo(ctx)
	if err != nil {
		return err
	}
	repo.Helm = o.OfflineHelm(ctx)
	limit := 20
	switch {
	case o.Cmd.Flags().Changed("limit"):
		limit = o.limit
	case o.Format != cli.Table:
		limit = 100
	}
	recent, err := clone.Recent(ctx, repo, limit)
	if err != nil {
		return err
	}
	return o.Finish(o.View().Recent(recent), recent, false, cli.Outcome{})
}

// request builds the history request for the named app. The name can also be that of a workload or a pod.
func (o *historyOptions) request(ctx context.Context, tree *repotree.Tree, clone *history.Repo, name string) (history.Request, error) {
	repo, err := tree.Repo(ctx)
	if err != nil {
		return history.Request{}, err
	}
	if len(inventory.AppsNamed(name, repo.Apps())) == 0 {
		// A rollback removes an app's files, so look for the app in earlier commits too.
		former, err := clone.FormerApps(ctx)
		if err != nil {
			return history.Request{}, err
		}
		for _, id := range former { // repo.Apps derives the apps from the file names, so this adds the app.
			repo.Files = append(repo.Files, layout.ManagedFile(id))
		}
	}
	names := []string{name}
	if len(inventory.AppsNamed(name, repo.Apps())) == 0 {
		// The name does not match an app, so try it as a workload or a pod.
		names, err = o.appsFor(ctx, tree, names)
		if err != nil {
			return history.Request{}, err
		}
	}
	ids, err := applist.Select(repo, names, "")
	if err != nil {
		return history.Request{}, err
	}
	if len(ids) > 1 {
		return history.Request{}, fmt.Errorf("%q fits %d apps; name one of %s", name, len(ids), phrase.List(phrase.Strings(ids), report.Few))
	}
	application, _ := applist.Application(repo, ids[0]) // Ignore a broken file: that is when users need the history most.
	return history.RequestFor(ids[0], application, o.OfflineHelm(ctx)), nil
}
