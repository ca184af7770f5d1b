package apps

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/applist"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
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
	since string
	// earliest is the time of --since, or zero.
	earliest time.Time
}

// NewCmdHistory returns the command kubectl apl history.
func NewCmdHistory(streams cli.Streams, env cli.Env) *cobra.Command {
	o := &historyOptions{Command: cli.NewCommand(streams, env, nil)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "history [APP] [--since DURATION] [--path KEY]",
		Short: "List the commits that changed an app, and how to revert them",
		Long: `Lists the commits that changed an app, newest first. Without APP, lists the
commits of all apps. Each entry shows when the commit was added to the branch,
and the old and new value of each changed field or key.`,
		Example: `  # See what has changed in all apps
  kubectl apl history --since 2h

  # Show the changes of one field or key, for a script
  kubectl apl history wiki --path replicas -o json`,
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: o.completeOneTarget(o.completeApp(cli.CompleteApps(cli.RepoApps(&o.Repo.Dir)).App)),
	})
	f.StringVar(&o.since, "since", "", "list only the commits added in the last `DURATION`, such as 2h or 3d")
	f.IntVar(&o.limit, "limit", defaultReleases, "list at most `N` commits; the default is higher on App Platform and with --since")
	f.StringVar(&o.path, "path", "", "show only the field or value `KEY`, such as replicas or a.b")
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
	if err := o.checkFlags(args); err != nil {
		return err
	}
	o.Streams.Busy(ctx, "reading the history")
	switch isArgoRepo := o.IsArgoRepo(ctx); {
	case isArgoRepo && len(args) == 0:
		return o.listRecent(ctx)
	case isArgoRepo:
		return o.listReleases(ctx, args)
	}
	tree, err := cli.OpenTree(o.Repo.Dir)
	if err != nil {
		return err
	}
	defer tree.Close()
	clone, err := valuehistory.Open(ctx, tree.Dir)
	if err != nil {
		return err
	}
	if len(args) == 0 {
		return o.listRecentOfPlatform(ctx, tree, clone)
	}
	if len(o.onlyAddOns(ctx, tree, args)) > 0 {
		return o.listReleases(ctx, args)
	}
	if err := o.RefuseArgoFlags("filename", "kube-version", "api-versions"); err != nil {
		return err
	}
	return o.listValues(ctx, tree, clone, args[0])
}

// checkFlags returns an error for a flag that cannot be meant, and sets o.earliest.
func (o *historyOptions) checkFlags(args []string) error {
	switch {
	case o.limit < 1:
		return errors.New("--limit must be 1 or more")
	case o.path != "" && len(args) == 0:
		return errors.New("--path needs an app; name one")
	case !o.Cmd.Flags().Changed("since"):
		return nil
	}
	duration, err := parseDuration(o.since)
	if err != nil || duration <= 0 {
		return fmt.Errorf("--since %q is not a duration; pass one such as 30m, 2h or 3d", o.since)
	}
	o.earliest = o.Env.Now().Add(-duration)
	return nil
}

// parseDuration is time.ParseDuration, and also takes a number of days, such as 3d.
func parseDuration(text string) (time.Duration, error) {
	const hoursOfDay = 24
	days, isInDays := strings.CutSuffix(text, "d")
	if !isInDays {
		return time.ParseDuration(text)
	}
	if _, err := strconv.ParseUint(days, 10, 16); err != nil {
		return 0, err
	}
	hours, err := time.ParseDuration(days + "h")
	return hours * hoursOfDay, err
}

// limitOr returns the value of --limit. Without that flag, it returns a default, or more for --since.
func (o *historyOptions) limitOr(byDefault int) int {
	const inPeriod = 100
	switch {
	case o.Cmd.Flags().Changed("limit"):
		return o.limit
	case o.since != "":
		return max(byDefault, inPeriod)
	}
	return byDefault
}

// listValues lists the commits that changed the values or the chart of one of App Platform's own apps.
func (o *historyOptions) listValues(ctx context.Context, tree *repotree.Tree, clone *valuehistory.Repo, name string) error {
	named, _ := itempath.Parse(o.path) // values.ParsePath below reports an invalid path.
	if itempath.HasSelector(named) {   // such as env[name=A]
		return fmt.Errorf("--path: use the list's key, %s; only values --blame accepts a path that selects a list item", itempath.Key(named))
	}
	path, err := values.ParsePath(o.path)
	if err != nil {
		return fmt.Errorf("--path: %w", err)
	}
	request, err := o.request(ctx, tree, clone, name)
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
	result.Behind = clone.Behind(ctx)
	result.KeepSince(o.earliest)
	result.Entries = result.Entries[:min(o.limitOr(len(result.Entries)), len(result.Entries))]
	return o.Finish(o.View().History(result, o.since), result, false, cli.Outcome{})
}

// request builds the history request for the named app. The name can also be that of a workload or a pod.
func (o *historyOptions) request(ctx context.Context, tree *repotree.Tree, clone *valuehistory.Repo, name string) (valuehistory.Request, error) {
	repo, err := tree.Repo(ctx)
	if err != nil {
		return valuehistory.Request{}, err
	}
	if len(inventory.AppsNamed(name, repo.Apps())) == 0 {
		// A rollback removes an app's files, so look for the app in earlier commits too.
		former, err := clone.FormerApps(ctx)
		if err != nil {
			return valuehistory.Request{}, err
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
			return valuehistory.Request{}, err
		}
	}
	ids, err := applist.Select(repo, names, "")
	if err != nil {
		return valuehistory.Request{}, err
	}
	if len(ids) > 1 {
		return valuehistory.Request{}, fmt.Errorf("%q matches %d apps; name one of %s", name, len(ids), phrase.List(phrase.Strings(ids), report.Few))
	}
	application, _ := applist.Application(repo, ids[0]) // Ignore a broken file: that is when users need the history most.
	return valuehistory.RequestFor(ids[0], application, o.OfflineHelm(ctx)), nil
}
