package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"slices"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/git"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/applied"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/reconcile"
	"github.com/kubectl-apl/kubectl-apl/plugin/printer"
)

type reconcileOptions struct {
	command
	options                         reconcile.Options
	platform                        platformFlags
	objects                         objectReader
	rootApp                         string
	filenames, accept               []string
	artifacts, skipArtifacts, check bool
}

// NewCmdReconcile returns the command kubectl apl reconcile without a cluster: its inputs come from flags.
func NewCmdReconcile(streams Streams, env Env) *cobra.Command {
	return newCmdReconcile(streams, env, nil)
}

func newCmdReconcile(streams Streams, env Env, connection *connection) *cobra.Command {
	o := &reconcileOptions{command: newCommand(streams, env, nil)}
	f := o.define(o.run, &cobra.Command{
		Use:   "reconcile [--check | --push [--wait]]",
		Short: "Update managed values and chart versions in git",
		Long: `Commits what apl-operator has computed since; custom values are never touched.
Exits 1 if an app is blocked or --check finds a change.`,
		Example: `  # After a change in the console, or an upgrade
  kubectl apl reconcile --repo values --push --wait

  # Without a cluster: run the platform's helmfile, and commit what changed
  kubectl apl reconcile --helmfile apl-core --repo values`,
		Args: takes(),
	})
	f.liveFiles(&o.filenames)
	f.accept(&o.accept, "accept-new", "add files for newly enabled apps", registryApps(&o.platform.releases, false))
	f.StringVar(&o.options.Version, "revision", "", "with helmfile's values, the platform version (default: from "+layout.SettingsFile+")")
	f.StringVar(&o.options.ChartsURL, "charts-repo-url", "", "git URL of the platform's charts (default: the one in use)")
	f.BoolVar(&o.artifacts, "artifacts", false, "also add -artifacts releases that are not in git yet")
	f.BoolVar(&o.skipArtifacts, "skip-artifacts", false, "leave the objects of -artifacts releases alone")
	f.BoolVar(&o.objects.options.Prune, "prune", true, "remove the files of objects that are no longer rendered")
	f.BoolVar(&o.check, "check", false, "write nothing, and exit 1 if anything would change")
	f.BoolVar(&o.options.KeepGoing, "keep-going", false, "update the apps that are not blocked")
	f.valuesRepo(&o.options.ValuesURL, &o.options.ValuesRevision)
	o.platform.add(f)
	o.objects.add(f)
	o.objects.addCharts(f)
	o.pushFlag.add(f)
	f.addWait()
	f.rootApp(&o.rootApp)
	f.writesRepo()
	f.addDryRun()
	f.output(printer.Formats()...)
	f.mark(rare, "charts-repo-url", "values-repo-url", "values-revision", "prune", "revision", "root-app")
	o.connection = connection // only now: artifacts are rendered alike with and without a cluster, and their flags say so
	return o.cmd
}

func (o *reconcileOptions) complete() (err error) {
	o.options.AcceptAll, o.options.Accept, err = accepted("accept-new", o.accept)
	err = cmp.Or(err, o.excludes("check", "no-commit"), o.checkHelmfileFlags("releases", "managed"),
		o.excludes("artifacts", "skip-artifacts"), o.excludes("push", "check", "no-commit", "allow-detached"), o.checkWait())
	if !o.platform.given() && err == nil {
		if i := slices.IndexFunc(helmfileOnly(), o.has); i >= 0 {
			err = fmt.Errorf("--%s needs --helmfile, or --releases and --managed: spec.source says which apps and charts there are", helmfileOnly()[i])
		}
	}
	if o.platform.helmfile == "" {
		err = cmp.Or(err, o.excludes("rendered", "charts"))
	}
	if o.check {
		o.dryRun = cluster.DryRunClient
	}
	o.options.WorkTree, o.objects.charts = o.repo.noCommit, cmp.Or(o.objects.charts, o.platform.helmfile)
	if err == nil && o.artifacts && o.objects.rendered+o.objects.charts == "" {
		return errors.New("--artifacts needs --charts or --rendered")
	}
	return err
}

func helmfileOnly() []string { return []string{"revision", "accept-new", "charts-repo-url"} }

func (o *reconcileOptions) run(ctx context.Context, _ []string) error {
	if err := o.complete(); err != nil {
		return err
	}
	in, repo, err := o.input(ctx)
	if err != nil {
		return err
	}
	plan, err := reconcile.New(ctx, in, o.options)
	if err != nil {
		return err
	}
	if plan.Held() {
		return o.finish(o.view().Reconcile(plan), plan, true, held())
	}
	files := git.Plan{Changes: plan.Changes(), Message: plan.Message(), Explain: !o.dry()}
	if plan.Summary.Remove > 0 || o.platform.given() { // newer settings on the remote could give another plan
		files.Inputs = []string{path.Dir(layout.SettingsFile), layout.AppsDir}
	}
	result, did := o.commit(ctx, repo, files)
	if plan.Commit, plan.Git = result.Commit, result.Git; result.Pushed != nil {
		plan.Pushed = o.pushFlag.upstream.String()
	}
	did = o.await(ctx, did, repo, result.Pushed, o.rootApp, changedApplications(plan))
	if o.check && did.next == runForReal {
		did.next = "run the same command without --check"
	}
	platform, _ := in.Managed.(*applied.Platform)
	unchecked := platform != nil && platform.Stopped()
	return o.finish(o.view().Reconcile(plan), plan, plan.Blocked() || o.check && (plan.Summary.Files > 0 || unchecked), did)
}

// changedApplications names the Applications whose files a plan changes. Without any it names all that are in git, so
// that the same command again keeps waiting.
func changedApplications(plan *reconcile.Plan) (names []string) {
	for _, a := range plan.Apps {
		if id, err := app.Parse(a.App); err == nil && (len(a.Files) > 0 || plan.Summary.Files == 0 && a.Action == reconcile.Same) {
			names = append(names, id.Name())
		}
	}
	return names
}
