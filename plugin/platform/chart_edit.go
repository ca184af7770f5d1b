package platform

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/environments"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type chartPlanner func(*environments.Fleet) (*environments.Plan, error)

// syncBranchName returns the default branch for chart sync. The name is a hash of the edits, so a rerun reuses the branch.
func syncBranchName(plan *environments.Plan) string {
	digest := sha256.New()
	for _, c := range plan.Changes {
		digest.Write(slices.Concat(c.Before, c.After))
	}
	return fmt.Sprintf("chart-sync-%.4x", digest.Sum(nil))
}

// edit plans a change to the environments and commits it. With --check, it exits with code 1 instead of writing.
func (o *chartOptions) edit(ctx context.Context, check bool, makePlan chartPlanner) error {
	fleet, err := cli.ReadFleet(o.inputs)
	if err != nil {
		return err
	}
	commitsToCurrentBranch := !check && !o.Repo.NoCommit && o.branch == ""
	if commitsToCurrentBranch {
		fleet = o.resume(fleet, makePlan) // Pick up the files that a killed run wrote but did not commit.
	}
	plan, err := makePlan(fleet)
	if err != nil {
		return err
	}
	r := o.View().ChartPlan(plan)
	result := cli.Refused()
	failsCheck := check && len(plan.Changes) > 0
	switch {
	case plan.Refused(): // The outcome stays refused.
	case failsCheck:
		result.Next = "run the same command without --check"
	case o.Dry():
		d := o.Decide(plan.Brought())
		r = cli.WithCause(r, d)
		result = o.Foretell(o.commitPlan(ctx, plan, r), d)
	default:
		if goesOn, err := o.PermitPlan(ctx, plan.Brought(), r, plan); !goesOn {
			return err
		}
		result = o.commitPlan(ctx, plan, r)
	}
	// The Markdown becomes the text of a pull request, so the outcome and the advice go to stderr instead.
	if o.Format == cli.Markdown && result.Err == nil && !plan.Refused() {
		o.PrintStderr(&report.Report{Outcome: result.Text, Next: r.Next, Undo: r.Undo})
		result, r.Next, r.Undo = cli.Outcome{}, nil, nil
	}
	return o.Finish(r, plan, plan.Refused() || failsCheck, result)
}

func (o *chartOptions) newSet() *cobra.Command {
	var source chart.Source
	var unset bool
	run := func(ctx context.Context, args []string) error {
		fields := environments.Reference{
			environments.RepoURL: source.RepoURL, environments.Path: source.Path,
			environments.Chart: source.Chart, environments.Revision: source.Revision,
		}
		maps.DeleteFunc(fields, func(_, value string) bool { return value == "" })
		err := cmp.Or(o.Excludes("path", "chart"), o.Excludes("unset", "repo-url", "path", "chart", "revision"))
		switch {
		case err != nil:
			return err
		case len(fields) == 0 && !unset:
			return errors.New("nothing to set; pass --revision, --path, --chart, --repo-url or --unset")
		case source.RepoURL != argocd.RedactURL(source.RepoURL):
			return errors.New("--repo-url holds credentials; keep them in a repository Secret of Argo CD")
		}
		return o.edit(ctx, false, func(fleet *environments.Fleet) (*environments.Plan, error) {
			var live environments.Cluster
			app, _, _ := strings.Cut(args[0], "/")
			if source.RepoURL != "" || fleet.HasOwnRepo(app) {
				live, _ = o.readCluster(ctx)
			}
			plan, err := fleet.Set(args[0], fields, live)
			if err != nil {
				return nil, err
			}
			return plan, o.checkPlan(ctx, plan)
		})
	}
	f := o.Define(run, &cobra.Command{
		Use:   "set APP[/ENV] --revision VERSION | --unset",
		Short: "Override the chart of an app or environment",
		Long: `Commits a chart override to cicd.yaml. For a Flight environment, commits it to
the environment's request file instead. Exits 1 and writes nothing if the new
chart would fail to sync or would delete data.`,
		Example: `  # Pin one environment
  kubectl apl chart set shop/dev --revision v1.1.0

  # Remove the pin, so that the app's chart or the default applies again
  kubectl apl chart set shop/dev --unset`,
		Args:              cli.ExactArgs("APP[/ENV]"),
		ValidArgsFunction: cli.CompleteEnvironments(o.candidates).App,
	})
	f.StringVar(&source.Revision, "revision", "", "tag, branch, commit or chart version")
	f.StringVar(&source.RepoURL, "repo-url", "", "another repository; needs --revision, and --path or --chart")
	f.StringVar(&source.Path, "path", "", "the chart's folder in a git repository")
	f.StringVar(&source.Chart, "chart", "", "the chart's name in a Helm or OCI registry")
	f.BoolVar(&unset, "unset", false, "remove the override")
	return o.needsEnvironments(o.addRenderFlags(f))
}

// addRenderFlags adds the flags of a command that edits environments, and renders their charts.
func (o *chartOptions) addRenderFlags(f cli.Flags) *cobra.Command {
	o.target.AddTarget(f)
	f.SchemaDir(&o.schemaDir)
	o.charts.AddCache(f)
	cmd := o.addFlags(f, true)
	o.charts.AddNetwork(f, true)
	return cmd
}

// openRenderer returns the renderer that those flags describe.
func (o *chartOptions) openRenderer(ctx context.Context) (environments.Renderer, error) {
	store, err := o.charts.Store()
	if err := cmp.Or(err, o.target.Validate()); err != nil {
		return environments.Renderer{}, err
	}
	schemas, err := cli.SchemaCache(o.schemaDir)
	if err != nil {
		return environments.Renderer{}, err
	}
	cli.TuneGCForSmallHeap(o.Env)
	return o.renderer(ctx, &o.target, store, schemas), nil
}

// checkPlan renders the environments whose charts a plan changes.
func (o *chartOptions) checkPlan(ctx context.Context, plan *environments.Plan) error {
	if len(plan.Changes) == 0 {
		return nil
	}
	renderer, err := o.openRenderer(ctx)
	if err != nil {
		return err
	}
	defer o.Streams.During(ctx, "rendering")()
	return plan.Check(ctx, renderer)
}

func (o *chartOptions) newSync() *cobra.Command {
	var prune, check bool
	run := func(ctx context.Context, _ []string) error {
		if err := o.Excludes("no-commit", "check", "branch"); err != nil {
			return err
		}
		if o.inputs.Apps == "" || len(o.inputs.Tenants) == 0 {
			return errors.New("chart sync needs both --apps and --tenants")
		}
		return o.edit(ctx, check, func(fleet *environments.Fleet) (*environments.Plan, error) {
			live, _ := o.readCluster(ctx)
			plan, err := fleet.Sync(prune, live)
			if err != nil {
				return nil, err
			}
			if o.branch == "" && !o.Repo.NoCommit {
				o.branch = syncBranchName(plan)
			}
			if check {
				return plan, nil
			}
			return plan, o.checkPlan(ctx, plan)
		})
	}
	f := o.Define(run, &cobra.Command{
		Use:   "sync [--check] [--prune]",
		Short: "Copy chart versions from cicd.yaml to Flight environments",
		Long: `Updates the request files of Flight environments, in one commit on a new branch
of the tenants repository. Your checkout and identity.yaml are not changed.`,
		Example: `  # Create the branch, and save a description for its pull request
  kubectl apl chart sync -o markdown > pull-request.md

  # Also remove pins that cicd.yaml does not have
  kubectl apl chart sync --prune --branch drop-pins`,
		Args: cli.ExactArgs(),
	})
	f.BoolVar(&check, "check", false, "write nothing, and exit 1 if a request would change")
	f.BoolVar(&prune, "prune", false, "remove pins that are not in cicd.yaml")
	f.StringVar(&o.branch, "branch", "", "branch to create (default: chart-sync-<hash>)")
	return o.addRenderFlags(f)
}

func (o *chartOptions) newUpgrade() *cobra.Command {
	var upgrade environments.Upgrade
	run := func(ctx context.Context, _ []string) error {
		if upgrade.To == "" {
			return errors.New("missing --to, the new revision of the default chart")
		}
		if o.Cmd.Flags().Changed("canary") && len(upgrade.Canaries) == 0 { // an empty --canary "$VAR" must not mean all
			return errors.New("--canary is empty; name an environment as APP/ENV")
		}
		if err := o.Excludes("canary", "finish"); err != nil {
			return err
		}
		renderer, err := o.openRenderer(ctx)
		if err != nil {
			return err
		}
		upgrade.Settings, err = o.ReadInputs()
		if err != nil {
			return err
		}
		return o.edit(ctx, false, func(fleet *environments.Fleet) (*environments.Plan, error) {
			if len(upgrade.Canaries) == 0 {
				live, _ := o.readCluster(ctx)
				upgrade.Live = live.Applications
			}
			upgrade.Settings.Helm = renderer.Helm
			defer o.Streams.During(ctx, "rendering")()
			return fleet.Upgrade(ctx, renderer, upgrade)
		})
	}
	f := o.Define(run, &cobra.Command{
		Use:   "upgrade --to VERSION [--canary APP/ENV | --finish]",
		Short: "Preview and commit an upgrade of the default chart",
		Long: `Renders each environment with the old and the new default chart, shows the
differences, and commits the upgrade. Exits 1 and writes nothing if an
environment cannot be compared, would fail to sync, or would lose data.`,
		Example: `  # Show what would change
  kubectl apl chart upgrade --to v1.1.0 --dry-run

  # Upgrade one environment first, then upgrade the default and remove the pin
  kubectl apl chart upgrade --to v1.1.0 --canary shop/dev
  kubectl apl chart upgrade --to v1.1.0 --finish`,
		Args: cli.ExactArgs(),
	})
	f.StringVar(&upgrade.To, "to", "", "new revision of the default chart")
	f.StringSliceVar(&upgrade.Canaries, "canary", nil, "upgrade only these environments, by pinning them")
	f.Complete("canary", cli.CompleteEnvironments(o.candidates).List)
	f.BoolVar(&upgrade.Finish, "finish", false, "also remove the environments' pins to that revision")
	return o.needsEnvironments(o.addRenderFlags(f))
}
