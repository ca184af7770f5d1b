package platform

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/backup"
	"github.com/kubectl-apl/kubectl-apl/internal/move/handover"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// The special values of --backup.
const (
	backupAuto = "auto"
	backupNone = "none"
)

type migrateOptions struct {
	cli.Command
	options    migrate.Options
	charts     cli.ChartFlags
	platform   cli.PlatformFlags
	objects    cli.ObjectFlags
	backupFile string
	backup     move.Backup
	filenames  []string
	selector   string
	accept     []string
	all        bool
	fixRootApp bool

	artifacts bool // hand over the objects of -artifacts Applications instead of migrating apps
	handover  handover.Options
}

// NewCmdMigrate returns the command kubectl apl migrate.
func NewCmdMigrate(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &migrateOptions{Command: cli.NewCommand(streams, env, connection)}
	f := o.Define(o.run, &cobra.Command{
		Use: `migrate [APP...] [--with-artifacts] [--dry-run | --push [--wait]]
  kubectl apl migrate --artifacts [APP...] [--hold]`,
		Short: "Move the values of live apps into values files in git",
		Long: `Splits each app's live values into a managed and a custom values file, verifies
that nothing changes, and makes one commit. Exits 1 if an app is blocked.`,
		Example: `  # Show the plan for the current cluster
  kubectl apl migrate --repo values --dry-run

  # Move two apps (namespace/releaseName), reading the Applications from a file
  kubectl apl migrate argocd/argocd harbor/harbor -f live.yaml --repo values`,
		ValidArgsFunction: cli.CompleteApps(o.candidates).Apps,
	})
	f.LiveFiles(&o.filenames)
	f.StringVarP(&o.selector, "selector", "l", "", "move only Applications with these labels")
	f.Accept(&o.accept, "accept-introduced", "accept keys that are managed but not live", o.candidates)
	f.BoolVar(&o.options.Exact, "exact", false, "add overrides for managed keys that are not live, so that nothing changes")
	f.BoolVar(&o.options.KeepGoing, "keep-going", false, "move the apps that are not blocked")
	f.BoolVar(&o.options.AcceptOperator, "accept-operator", false, "push artifacts even if apl-operator is running")
	cli.Choice(f, &o.options.Verify, "verify", migrate.VerifyValues, "what to compare", "values", "manifests", "none")
	f.StringVar(&o.backupFile, "backup", backupAuto, "backup file for rollback, outside the repository; can also be auto or none")
	f.BoolVar(&o.options.WithArtifacts, "with-artifacts", false, "also move the -artifacts releases, as apps")
	f.BoolVar(&o.all, "all", false, "also commit the settings, and one file for each object of the -artifacts releases")
	f.BoolVar(&o.artifacts, "artifacts", false, "hand the objects of -artifacts Applications over to git, in the cluster")
	f.Mark(cli.ExcludesCharts, "artifacts")
	f.BoolVar(&o.handover.HoldOnly, "hold", false, "with --artifacts, disable auto-sync before you push")
	f.DurationVar(&o.handover.Timeout, "timeout", adoptTime, "with --wait or --artifacts, how long to wait for Argo CD")
	f.ValuesRepo(&o.options.ValuesRepoURL, &o.options.ValuesRevision)
	f.RootApp(&o.options.RootApp)
	o.platform.Add(f)
	o.charts.Add(f, true)
	o.objects.Add(f)
	f.AddPush()
	f.AddWait()
	f.BoolVar(&o.fixRootApp, "fix-root-app", false, "with --push, configure an old Argo CD so that the root app does not stall; this restarts Argo CD")
	f.AddYes("move even if the root app will stall")
	f.WritesRepo()
	f.AddDryRun("server")
	f.Output(append(cli.Formats(), "html", "markdown")...)
	f.Mark(cli.Rare, "fix-root-app", "yes", "hold", "selector", "accept-operator", "timeout", "releases", "managed", "values-repo-url", "values-revision", "root-app", "offline")
	return o.Cmd
}

// complete checks the flags against each other, and fills in the options.
func (o *migrateOptions) complete(apps []string) error {
	selector, err := labels.Parse(o.selector)
	if err != nil {
		return fmt.Errorf("--selector %q: %w", o.selector, err)
	}
	if !selector.Empty() {
		o.options.Selected = func(set map[string]string) bool { return selector.Matches(labels.Set(set)) }
	}
	o.options.Apps = apps
	o.options.ListOverrides = o.Format == cli.FormatHTML || o.Format == cli.Markdown
	o.objects.Checkout = cmp.Or(o.charts.Dir, o.platform.Helmfile)
	o.options.AcceptAll, o.accept = cli.Accepted(o.accept)
	switch {
	case o.DryRun == cluster.DryRunServer:
		return errors.New("--dry-run=server needs --artifacts; use --dry-run")
	case o.Format == cli.FormatHTML && !o.Dry():
		return errors.New("-o html is the page for approving a plan; add --dry-run")
	case o.Cmd.Flags().Changed("timeout") && !o.Has("wait") && !o.fixRootApp:
		return errors.New("--timeout needs --wait or --artifacts; --request-timeout limits each request to the cluster")
	case o.options.Exact && o.options.AcceptAll:
		return errors.New("--exact cannot be used with --accept-introduced for all apps; use --accept-introduced=APP,APP")
	case o.all && o.options.WithArtifacts:
		return errors.New("--with-artifacts and --all are two ways to move the same objects; use --with-artifacts, which needs no pause")
	case o.all && (len(apps) > 0 || !selector.Empty()):
		return errors.New("--all moves the whole platform; use it without apps and without -l, or leave it out")
	case o.all && !o.objects.Available():
		return errors.New("--all needs --charts or --rendered, for the objects of -artifacts releases")
	}
	return cmp.Or(o.OnlyWith("artifacts", "hold"), o.objects.Validate(), o.CheckHelmfileFlags("releases", "managed"),
		o.Excludes("push", "no-commit", "allow-detached"), o.OnlyWith("all", "rendered", "crds", "protect"),
		o.checkFixRootApp(), o.completeBackup(), o.CheckWait())
}

// checkFixRootApp checks the flags that --fix-root-app needs. A dry run needs no push, and can read a recording.
func (o *migrateOptions) checkFixRootApp() error {
	if o.Dry() && !o.Push {
		return nil
	}
	return cmp.Or(o.OnlyWith("push", "fix-root-app"), o.Excludes("fix-root-app", "filename"))
}

// completeBackup parses --backup. An empty value disables the backup.
func (o *migrateOptions) completeBackup() (err error) {
	o.backup.Version = o.Env.Version
	switch o.backupFile {
	case "", backupNone: // neither a file nor a folder is set
	case "-":
		err = errors.New("it holds live values, and is not written to standard output; name a file")
	case backupAuto:
		o.backup.Folder, err = backup.Folder(o.Env.Lookup)
	default:
		o.backup.File = o.backupFile
	}
	if err != nil {
		return fmt.Errorf("--backup: %w", err)
	}
	return nil
}

// checkAcceptIntroduced catches a typo: "--accept-introduced APP" in place of "--accept-introduced=APP". With the space,
// APP becomes an argument, and the flag applies to every named app. That is an error if other apps are named too, and
// a warning otherwise.
func (o *migrateOptions) checkAcceptIntroduced(rawArgs, apps []string) error {
	for i := 1; i < len(rawArgs); i++ {
		name := rawArgs[i]
		if rawArgs[i-1] != "--accept-introduced" || strings.HasPrefix(name, "-") {
			continue
		}
		namesOtherApps := slices.ContainsFunc(apps, func(other string) bool { return other != name })
		if namesOtherApps {
			return fmt.Errorf("--accept-introduced %s would accept the keys of every named app; "+
				"write --accept-introduced=%[1]s, or --accept-introduced=all", name)
		}
		o.Warn("only %s is planned; to plan all apps, write --accept-introduced=%[1]s", name)
	}
	return nil
}

// run moves the apps to value files in git and prints the report. With --artifacts, it runs handOver instead.
func (o *migrateOptions) run(ctx context.Context, apps []string) error {
	if o.artifacts {
		return o.handOver(ctx, apps)
	}
	if err := o.complete(apps); err != nil {
		return err
	}
	if err := o.checkAcceptIntroduced(o.Env.Args, apps); err != nil {
		return err
	}
	if o.backupPlace() == "" {
		o.Warn("--backup=none: without a backup, rollback --push works only while apl-operator keeps the inline values")
	}
	deps := o.PlatformDeps(ctx, o.filenames, &o.platform)
	deps.Charts = o.charts.Store
	result, err := move.Migrate(ctx, deps, move.MigrateRequest{
		Write: o.Write(), Options: o.options, Helm: o.Helm, Backup: o.backup, All: o.all, Objects: o.objects.Objects,
		FixRootApp: o.rootAppFix(), Accept: o.accept, HasAgreed: o.Yes, Ask: o.Asker(),
	})
	if result.Plan == nil {
		return err
	}
	plan := result.Plan
	ending := o.describe(result, err)
	r := o.View().MigrateAfter(plan, view.Move{IsSynced: result.Synced > 0, RestartsArgoCD: result.RestartsArgoCD})
	r = cli.WithCause(r, result.Decision)
	printsApprovalPage := o.options.ListOverrides // set for -o html and -o markdown
	if printsApprovalPage {
		made := "Made on " + o.Env.Now().Format("2 January 2006, 15:04 UTC-07:00")
		if len(o.filenames) > 0 {
			made += ", from saved files of unknown age, not from the live cluster"
		}
		r = view.Approval(plan, o.clusterName(), made+".", o.rollbackCommand(plan), o.Dry(), err)
	}
	if plan.Commit != "" && !printsApprovalPage { // The cluster can have had errors that CI is going to find.
		r.Next = append(r.Next, finding.Command("kubectl apl validate"+o.chartsForValidate()))
	}
	r.Undo = o.undoSteps(plan, ending)
	return o.Finish(r, plan, plan.Blocked() || plan.Refused() || result.Status == move.Declined, ending)
}

// rootAppFix decides whether to apply the fix that keeps the root app syncing. It returns the value of --fix-root-app,
// or a function that asks the user.
func (o *migrateOptions) rootAppFix() move.FixRootApp {
	flagGiven := o.Cmd.Flags().Changed("fix-root-app") // --fix-root-app=false counts too
	isAnswered := flagGiven || o.Yes
	canAsk := o.Streams.Interactive() && o.HumanReadable()
	if isAnswered || !canAsk {
		return move.FixRootApp{Wanted: o.fixRootApp}
	}
	return move.FixRootApp{Ask: func(ctx context.Context, action string) (bool, error) {
		question := "The root app can stop syncing while its apps sync (root-app-stalls). Prevent that before the move? " +
			"This will " + action + ". [y/N]"
		err := o.Streams.Confirm(ctx, question, "y", "yes")
		if errors.Is(err, cli.ErrNotConfirmed) {
			return false, nil
		}
		return err == nil, err
	}}
}

// chartsForValidate returns the flag with which validate gets the charts. It returns "" if the advice gets one of this run.
func (o *migrateOptions) chartsForValidate() string {
	if o.charts.Dir != "" || o.Has("helmfile") || o.Has("offline") {
		return ""
	}
	return " --fetch"
}

// clusterName returns a name for the cluster, or "" if there is none. It prefers "NAME at DOMAIN" from the cluster file
// of the values repo, and falls back to the kubeconfig.
func (o *migrateOptions) clusterName() string {
	dir, _ := cli.FindRepo(o.Repo.Dir)                               // the plan has read the repo
	text, _ := os.ReadFile(filepath.Join(dir, settings.ClusterFile)) // the file is optional
	file, _ := values.DecodeObject("", text)                         // kubectl apl validate reports a bad file
	name := phrase.Join(" at ", kubefields.NestedString(file, "spec", "name"), kubefields.NestedString(file, "spec", "domainSuffix"))
	readsCluster := len(o.filenames) == 0
	f := o.Connection.Flags
	if name == "" && readsCluster && *f.APIServer == "" { // With -f or --server, the kubeconfig may name another cluster.
		config, _ := f.ToRawKubeConfigLoader().RawConfig() // the plan has used it
		name = cmp.Or(*f.ClusterName, *f.Context, config.CurrentContext)
	}
	return urlmask.Text(name)
}

// undoSteps lists the ways to undo the migration. It suggests git revert only if this run's commit is not pushed.
func (o *migrateOptions) undoSteps(plan *migrate.Plan, ending cli.Outcome) (steps []finding.Advice) {
	if ending.Undo != "" {
		steps = append(steps, ending.Undo)
	}
	switch {
	case plan.Backup != "":
		when := "after the push (a revert is not enough)"
		if plan.Pushed != nil {
			when = "a revert is not enough"
		}
		steps = append(steps, finding.Prose(when+": ")+o.rollbackCommand(plan),
			"without a running apl-operator: "+finding.Command("kubectl apl rollback -f", plan.Backup, "--push"),
			"keep that backup private: it holds live values")
	case o.Dry() && plan.Summary.Migrate > 0 && o.backupPlace() != "":
		steps = append(steps, "a real run: drop its commit or, once pushed, "+o.rollbackCommand(plan))
	}
	return steps
}

// rollbackCommand returns the command that takes back a pushed plan. For a plan of some apps, it leaves the others in git.
func (o *migrateOptions) rollbackCommand(plan *migrate.Plan) finding.Advice {
	command := finding.Command("kubectl apl rollback --push")
	if len(o.options.Apps) == 0 && o.selector == "" {
		return command
	}
	for _, a := range plan.Apps {
		if a.Action == migrate.Migrate || a.Action == migrate.Unchanged {
			command = command.With(view.Name(a))
		}
	}
	return command
}

// backupPlace returns the file or folder of the backup, or "" if the backup is disabled.
func (o *migrateOptions) backupPlace() string { return cmp.Or(o.backup.File, o.backup.Folder) }

// describe returns the closing text and advice of the migration report. It starts from what happened in git, and adds
// notes on the artifacts, the backup and the fix of the root app. err is the error of the migration.
func (o *migrateOptions) describe(result move.MigrateResult, err error) cli.Outcome {
	plan := result.Plan
	ending := o.GitOutcome(result.Written, err)
	if result.Status == move.Declined {
		ending = o.Stopped(result.Decision)
	} else {
		ending = o.Foretell(ending, result.Decision)
	}
	hasUnpushedArtifacts := result.Pushed == nil && plan.Commit != "" && plan.Artifacts != nil
	if hasUnpushedArtifacts {
		ending.Next = holdStep(&o.Command)
	}
	// The next step needs --fix-root-app if that would prevent a stall, and --push if the dry run had only the former.
	needsFixAndPush := result.OffersFix || (o.fixRootApp && !o.Push)
	if needsFixAndPush && plan.Artifacts == nil {
		ending.Next = cmp.Or(o.stepWithFix(result.Written), ending.Next)
	}
	if reasonsForGitBinary := plan.Git; len(reasonsForGitBinary) > 0 {
		ending.Text += " Note: " + strings.TrimSuffix(phrase.List(reasonsForGitBinary, 1), ".") + "."
	}
	wouldMoveApps := result.Status == move.Planned && plan.Summary.Migrate > 0
	printsApprovalPage := o.options.ListOverrides // set for -o html and -o markdown
	if wouldMoveApps && o.backupPlace() != "" && !printsApprovalPage {
		ending.Text += " The backup would go to " + o.backupPlace() + "."
	}
	switch {
	case result.WhyNoFix != "":
		ending.Text = phrase.Join(" ", ending.Text, "--fix-root-app has nothing to do: "+result.WhyNoFix+".")
	case result.RootAppFix == "": // there is no fix to mention
	case o.Dry():
		ending.Text += " " + result.RootAppFix
	case plan.Held(): // A failed check or a blocked app has kept the plan from being written.
		ending.Text = result.RootAppFix + " No app was moved."
	default:
		ending.Text = phrase.Join(" ", result.RootAppFix, ending.Text)
		ending.Idle = false // The fix counts as work, even if no app was moved.
	}
	return ending
}

// stepWithFix advises the user to run migrate again with --push, --wait and --fix-root-app. The reason is that a plain
// git push could stall the root app. It returns "" if the advice does not apply to this run.
func (o *migrateOptions) stepWithFix(written move.Written) finding.Advice {
	var missingFlags []string
	for _, name := range []string{"push", "wait", "fix-root-app"} {
		if !o.Has(name) {
			missingFlags = append(missingFlags, "--"+name)
		}
	}
	advice := "run the same command with " + strings.Join(missingFlags, " ")
	switch {
	case written.Status == move.Planned: // a dry run
		advice += " in place of --dry-run"
	case written.Status == move.Declined && len(o.filenames) == 0:
		return finding.Prose(advice)
	case written.Status == move.Committed && len(o.filenames) == 0: // committed from the live cluster, without -f
		dropCommit := finding.Command(fmt.Sprintf("%s reset --keep %.10s~", o.Repo.Git(), written.Commit))
		return "a plain push can stall the root app, so run " + dropCommit + ", and then " + finding.Prose(advice)
	default:
		return ""
	}
	if len(o.filenames) > 0 {
		advice += ", and without -f" // --fix-root-app cannot be used with -f.
	}
	return finding.Prose(advice)
}
