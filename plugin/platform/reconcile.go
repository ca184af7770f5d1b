package platform

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/reconcileeffect"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/reconcile"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type reconcileOptions struct {
	cli.Command
	options                         reconcile.Options
	platform                        cli.PlatformFlags
	objects                         cli.ObjectFlags
	charts                          cli.ChartFlags
	rootApp                         string
	filenames, accept, secrets      []string
	risks                           []string
	artifacts, skipArtifacts, check bool
	restore                         bool
}

// NewCmdReconcile returns the command kubectl apl reconcile.
func NewCmdReconcile(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &reconcileOptions{Command: cli.NewCommand(streams, env, nil)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "reconcile [--check | --push [--wait] | --restore]",
		Short: "Update managed values and chart versions in git",
		Long: `Commits the latest values from apl-operator, and updates the overrides that
follow the platform. Exits 1 if an app is blocked, or if --check finds a change.
A blocked app does not stop the other apps from being updated.`,
		Example: `  # After a change in the console, or an upgrade
  kubectl apl reconcile --repo values --push --wait

  # Without a cluster: run the platform's helmfile, and commit what changed
  kubectl apl reconcile --helmfile apl-core --repo values`,
		Args: cli.ExactArgs(),
	})
	f.LiveFiles(&o.filenames)
	f.Accept(&o.accept, "accept-new", "add files for newly enabled apps", cli.RegistryApps(&o.platform.Releases, false))
	f.StringSliceVar(&o.secrets, "accept-secrets", nil, "commit changed secrets of APP,APP at paths that have an exception in .apl.yaml")
	f.Complete("accept-secrets", cli.CompleteApps(cli.RepoApps(&o.Repo.Dir)).List)
	f.AcceptRisks(&o.risks, "update")
	f.StringVar(&o.options.Version, "revision", "", "with helmfile's values, the platform version (default: from "+layout.SettingsFile+")")
	f.StringVar(&o.options.ChartsURL, "charts-repo-url", "", "git URL of the platform's charts (default: the one in use)")
	f.BoolVar(&o.artifacts, "artifacts", false, "also add -artifacts releases that are not in git yet")
	f.BoolVar(&o.skipArtifacts, "skip-artifacts", false, "do not update the objects of -artifacts releases")
	f.BoolVar(&o.objects.Options.Prune, "prune", true, "remove the files of objects that are no longer rendered")
	f.BoolVar(&o.check, "check", false, "write nothing, and exit 1 if anything would change")
	f.BoolVar(&o.restore, "restore", false, "with helmfile, prepare for a new cluster that reads --values-repo-url")
	f.BoolVar(&o.options.KeepGoing, "keep-going", false, "update the apps that are not blocked (the default)")
	f.ValuesRepo(&o.options.ValuesURL, &o.options.ValuesRevision)
	o.platform.Add(f)
	o.objects.Add(f)
	o.charts.Add(f, true)
	f.AddPush()
	f.AddWait()
	f.RootApp(&o.rootApp)
	f.WritesRepo()
	f.AddDryRun()
	f.Output(cli.Formats()...)
	f.Mark(cli.Rare, "keep-going", "accept-risks", "charts-repo-url", "values-repo-url", "values-revision", "prune", "revision", "root-app")
	o.SetConnection(connection) // set last, so that the help for --kube-version shows the built-in default
	return o.Cmd
}

// complete checks the flags against each other, and fills in the options that follow from them. For example, --check
// implies a dry run, and --charts defaults to the folder of --helmfile.
func (o *reconcileOptions) complete(ctx context.Context) (err error) {
	o.options.AcceptSecrets, err = cli.AppIDs(ctx, "--accept-secrets", o.secrets, cli.RepoApps(&o.Repo.Dir))
	if err != nil {
		return err
	}
	err = cmp.Or(o.Excludes("check", "no-commit"), o.CheckHelmfileFlags("releases", "managed"),
		o.Excludes("restore", "filename", "wait", "keep-going", "skip-artifacts"),
		o.Excludes("artifacts", "skip-artifacts"), o.Excludes("push", "check", "no-commit", "allow-detached"), o.CheckWait())
	hasHelmfileInput := o.platform.Given() // any of --helmfile, --releases and --managed
	if !hasHelmfileInput && err == nil {   // Only the first error is reported.
		needHelmfile := helmfileOnly()
		if i := slices.IndexFunc(needHelmfile, o.Has); i >= 0 {
			err = fmt.Errorf("--%s needs --helmfile, or --releases and --managed: spec.source says which apps and charts there are",
				needHelmfile[i])
		}
	}
	if o.platform.Helmfile == "" {
		err = cmp.Or(err, o.Excludes("rendered", "charts"))
	}
	if !o.Cmd.Flags().Changed("keep-going") { // A new cluster needs all its apps.
		o.options.KeepGoing = !o.restore
	}
	if o.check {
		o.DryRun = cluster.DryRunClient
	}
	o.charts.Dir = cmp.Or(o.charts.Dir, o.platform.Helmfile)
	o.objects.Checkout = o.charts.Dir
	if err == nil && o.artifacts && !o.objects.Available() {
		return errors.New("--artifacts needs --charts or --rendered")
	}
	return err
}

// helmfileOnly returns the flags that need --helmfile, or --releases and --managed.
func helmfileOnly() []string { return []string{"revision", "accept-new", "charts-repo-url", "restore"} }

// run updates the managed values and chart versions in git, and prints the report. It exits 1 if an app is blocked, if
// --check finds a difference, or if an override would give a restored cluster an old setting.
func (o *reconcileOptions) run(ctx context.Context, _ []string) error {
	if err := o.complete(ctx); err != nil {
		return err
	}
	acceptRisks, err := o.AcceptedRisks(ctx, o.risks)
	if err != nil {
		return err
	}
	deps := o.PlatformDeps(ctx, o.filenames, &o.platform)
	deps.Charts = o.charts.Store
	if o.Connection == nil {
		deps.Cluster = func() (*cluster.Client, error) { return nil, o.RequirePlatform("releases", "managed") }
	}
	if o.Connection == nil || o.platform.Given() { // read the files of -f without checking -n
		deps.Snapshot = cli.Snapshot(o.filenames, o.ReadApplications)
	}
	acceptAll, accept := cli.Accepted(o.accept)
	o.options.AcceptAll = acceptAll
	result, err := move.Reconcile(ctx, deps, move.ReconcileRequest{
		Write: o.Write(), Options: o.options, Helm: o.Helm, RootApp: o.rootApp, Accept: accept,
		Objects: o.objects.Objects, AddArtifacts: o.artifacts, SkipArtifacts: o.skipArtifacts, AcceptRisks: acceptRisks, Restore: o.restore,
		AcceptLosses:      o.AcceptedLosses,
		ChartsLackHistory: o.charts.Dir != "" && o.Checkout(o.charts.Dir).Root == "",
	})
	if result.Plan == nil {
		return err
	}
	plan := result.Plan
	ending := o.GitOutcome(result.Written, err)
	if o.check && result.Status == move.Planned {
		ending.Next = "run the same command without --check"
	}
	if result.Status == move.Committed && !o.Push && !o.Repo.AllowDetached {
		ending.Next = o.pushStep(plan)
	}
	if o.restore && result.Pushed != nil && err == nil {
		ending.Next = "install the platform on the new cluster, with installation.mode=recovery"
	}
	if plan.Blocked() && result.Status == move.Unchanged && o.Push { // Without a push, finish says the same.
		ending.Text = strings.Replace(ending.Text, cli.NothingToDo().Text, "Nothing to write.", 1)
		ending.Next = cli.RunAgain
	}
	planned := reconcileeffect.Result{Plan: plan}
	if o.showsEffect(result) {
		options := source.Options{Charts: o.charts.Dir, Cache: o.charts.CacheDir(), Fetch: !o.charts.Offline}
		planned, err = reconcileeffect.Preview(ctx, deps, result, options)
		if err != nil {
			return err
		}
	}
	r := o.View().Reconcile(planned)
	// Answers has a command to suggest for each override that keeps an old setting.
	keepsOldSetting := len(result.Answers) > 0
	keepsOldGuard := len(result.InTheWay) > 0
	switch {
	case keepsOldGuard:
		const few = 3
		r.Verdict = "Not ready: because of " + phrase.List(result.InTheWay, few) + ", all apps run without their overrides. " + r.Verdict
	case keepsOldSetting:
		r.Verdict = "Not ready for the new cluster: an old setting stays in " + finding.Count(len(result.Answers), "override") + ". " + r.Verdict
	}
	isInGit := slices.Contains([]move.Status{move.Committed, move.Overtaken, move.Unchanged}, result.Status)
	if keepsOldGuard && result.Pushed != nil {
		ending.Next = cli.RunAgain
	}
	if keepsOldSetting && isInGit {
		ending.Text = strings.Replace(ending.Text, cli.NothingToDo().Text, "Nothing to write.", 1)
		ending.Next = result.Answers[0]
		r.Next = slices.Concat(result.Answers[1:], []finding.Advice{"then run the same command again"})
	}
	blocked := result.Status == move.Held || plan.Blocked() || keepsOldGuard
	differs := o.check && (plan.IsBehind() || result.OperatorStopped)
	return o.Finish(r, planned, blocked || differs || keepsOldSetting, ending)
}

// showsEffect reports whether the report opens with what the commit would do to the objects. --check only answers whether git is
// behind, so it does not spend that time.
func (o *reconcileOptions) showsEffect(result move.ReconcileResult) bool {
	return result.Status == move.Planned && result.Target != nil && !o.check
}

// pushStep returns the command that pushes the commit of this run. Unlike git push, it pauses an app whose chart and values
// change together. A run whose inputs are files does that only with --wait.
func (o *reconcileOptions) pushStep(plan *reconcile.Plan) finding.Advice {
	flags := "--push"
	readsFiles := len(o.filenames) > 0 || o.platform.Given()
	hasCluster := o.Connection != nil && !o.restore
	if readsFiles && hasCluster && slices.ContainsFunc(plan.Apps, reconcile.App.MayNeedPause) {
		flags += " --wait"
	}
	if command, canShow := o.TypedCommand(); canShow {
		return command.With(strings.Fields(flags)...)
	}
	return finding.Prose("run the same command with " + flags)
}
