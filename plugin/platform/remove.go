package platform

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/internal/move/remove"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type removeOptions struct {
	cli.Command
	options  remove.Options
	releases string
	timeout  time.Duration
}

// NewCmdRemove returns the command kubectl apl remove.
func NewCmdRemove(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &removeOptions{Command: cli.NewCommand(streams, env, connection)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "remove APP [--orphan] [--yes]",
		Short: "Delete a disabled app and its resources",
		Long: `Deletes an Application and its resources after its file was removed from git.
The command prompts for confirmation first. Exits 1 if git, the platform
settings or apl-operator would create the Application again.`,
		Example: `  # Show what would be deleted
  kubectl apl remove harbor/harbor --repo values --dry-run

  # Delete only the Application, and keep its resources
  kubectl apl remove monitoring/loki --repo values --orphan --yes`,
		Args:              cli.ExactArgs("APP"),
		ValidArgsFunction: cli.CompleteApps(cli.WithoutFile(&o.Repo.Dir, cli.ClusterApps(connection))).App,
	})
	f.BoolVar(&o.options.Orphan, "orphan", false, "keep the app's resources")
	f.AddYes("do not prompt, unless data would be deleted")
	f.AcceptDataLoss()
	f.BoolVar(&o.options.AcceptOperator, "accept-operator", false, "continue even if apl-operator may recreate the app")
	f.DurationVar(&o.timeout, "timeout", 5*time.Minute, "how long to wait for the deletion; 0 means do not wait")
	f.Releases(&o.releases)
	f.RootApp(&o.options.RootApp)
	f.ReadsRepo()
	f.AddDryRun("server")
	f.Output(cli.Formats()...)
	return o.Cmd
}

func (o *removeOptions) run(ctx context.Context, args []string) error {
	switch {
	case o.timeout < 0:
		return errors.New("--timeout must not be negative")
	case o.options.RootApp == "":
		return cli.ErrNoRootApp
	}
	in, enabled, err := o.readRepo()
	if err != nil {
		return o.WithCloneLine(ctx, err, nil)
	}
	client, err := o.Connection.Client()
	if err != nil {
		return err
	}
	in.Cluster = client
	in.Namespace = o.Connection.Namespace()
	round := liveapps.ReadOperatorRound(ctx, client)
	apps, _ := client.Applications(ctx, cluster.ListOptions{Namespace: in.Namespace}) // After an error, the gate is unknown.
	if platform, err := applied.Read(apps, nil); err == nil && o.releases == "" {
		platform.Round = round
		platform.Enabled = enabled
		in.Abandoned = platform.Gate(applied.Deleted, applied.LeftBehind, applied.Dropped)
		in.Gates = append(in.Gates, platform.Gate(applied.Unwritten))
	}
	o.options.App, err = o.fullName(ctx, args[0], apps)
	if err != nil {
		return err
	}
	plan, err := o.plan(ctx, in)
	if err != nil {
		return err
	}
	d := o.Decide(plan.Losses())
	hasConsent := o.Yes && d.Answer == decision.GoOn
	asks := plan.Writes() && !o.Dry() && !hasConsent
	if asks {
		if err := o.confirm(ctx, plan, d, client.Host()); err != nil {
			return fmt.Errorf("%w; nothing was removed", err)
		}
	}
	shown := slices.Clone(plan.Findings)
	stop := o.Streams.During(ctx, "removing "+plan.App)
	err = plan.Carry(ctx, o.DryRun, o.timeout, func(s remove.Step) { o.LogStep(plan.App, string(s.Name), s.Text) })
	stop()
	r := o.View().Remove(plan)
	changed := slices.ContainsFunc(plan.Findings, func(f finding.Finding) bool { return !slices.Contains(shown, f) })
	if asks && err == nil && len(plan.Left) == 0 && !changed {
		r = &report.Report{} // the plan was printed before the prompt
	}
	ending := o.outcome(ctx, plan, err)
	if err == nil && plan.Writes() && !o.Dry() && plan.LeftoverFolder() != "" {
		ending.Next = "delete its value files, and commit that: " + o.Repo.Git("rm", "-r", plan.LeftoverFolder())
	}
	if o.Dry() && err == nil {
		ending = o.Foretell(ending, d)
	}
	return o.Finish(r, plan, errors.Is(err, remove.ErrRefused), ending)
}

// rootAppTime limits the wait for the root app. The platform's Argo CD reads git every 15 seconds.
const rootAppTime = time.Minute

// plan plans the removal. Right after the push that removes the Application file, it waits until the root app has read that commit.
func (o *removeOptions) plan(ctx context.Context, in remove.Input) (*remove.Plan, error) {
	plan, err := remove.New(ctx, in, o.options)
	if err != nil || !plan.AwaitsRootApp() {
		return plan, err
	}
	defer o.Streams.During(ctx, "waiting for the root app to read the push")()
	_, err = cluster.Wait(ctx, min(o.timeout, rootAppTime), func() (done bool, err error) {
		plan, err = remove.New(ctx, in, o.options)
		return err == nil && !plan.AwaitsRootApp(), err
	})
	return plan, err
}

// readRepo opens the values repo, and reads the gates: the settings that determine whether an app is enabled. It also returns the gate
// of the committed settings, which are those that apl-operator can have seen.
func (o *removeOptions) readRepo() (in remove.Input, enabled remove.Gate, err error) {
	repo, err := o.OpenRepo()
	if err != nil {
		return in, nil, err
	}
	gates, err := settings.ReadEnabledFlags(repo.ReadFile)
	if err != nil {
		return in, nil, err
	}
	committed, err := settings.ReadEnabledFlags(repo.HeadFile)
	if err != nil {
		return in, nil, fmt.Errorf("read HEAD: %w", err)
	}
	in.Repo, in.Gates = repo, append(in.Gates, gates.Gate, remove.Committed(gates.Gate, committed.Gate))
	in.AlwaysInstalled = gates.AlwaysInstalled
	registry, err := cli.ReadRegistry(o.releases)
	if registry != nil {
		in.Gates = append(in.Gates, remove.FromRegistry(registry, o.releases))
	}
	return in, committed.Gate, err
}

// confirm shows the plan and prompts for confirmation. If data would be deleted, the user must type the app's name.
func (o *removeOptions) confirm(ctx context.Context, plan *remove.Plan, d decision.Decision, host string) error {
	consent := o.Consent(d)
	if !o.Yes {
		consent = phrase.Join(" ", "--yes", consent)
	}
	if !o.HumanReadable() {
		return cli.RefusalError{Cause: fmt.Errorf("-o %s cannot ask before deleting; confirm with %s", o.Format, consent)}
	}
	if err := o.Print(o.View().Remove(plan), false); err != nil {
		return err
	}
	switch {
	case !o.Streams.Interactive():
		return cli.RefusalError{Cause: errors.New("standard input is not a terminal; confirm with " + consent)}
	case d.Answer != decision.GoOn:
		return o.Streams.Confirm(ctx, fmt.Sprintf("Type %s to delete it and its data from %s:", plan.App, host), plan.App)
	}
	question := fmt.Sprintf("Delete the Application of %s from %s? [y/N]", plan.App, host)
	return o.Streams.Confirm(ctx, question, "y", "yes", plan.App)
}

func (o *removeOptions) outcome(ctx context.Context, plan *remove.Plan, err error) cli.Outcome {
	text := "Removed."
	switch {
	case errors.Is(err, remove.ErrRefused):
		return cli.Refused()
	case err != nil && ctx.Err() == nil: // err already includes a next step
		return cli.Outcome{Err: err, Partial: true}
	case err == nil && plan.Action == remove.Gone:
		return cli.NothingToDo()
	case o.timeout == 0:
		text = "Deleted, without waiting until it is gone."
	case plan.Action == remove.Orphan:
		text = "Removed. Its resources keep running, unmanaged."
	}
	return o.ClusterOutcome(ctx, err, true, text)
}

// fullName expands a short name. A removed app keeps its value files, so the name means the same app in a second run.
func (o *removeOptions) fullName(ctx context.Context, name string, live []*argocd.Application) (string, error) {
	if len(live) == 0 { // If they cannot be listed, the name could be that of another Application.
		return name, nil
	}
	inGit, _ := cli.RepoApps(&o.Repo.Dir)(ctx)
	names, err := inventory.ExpandLiveNames([]string{name}, live, inGit...)
	if err != nil {
		return "", err
	}
	return names[0], nil
}
