package platform

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/handover"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// adoptTime is the default of --timeout. By default, Argo CD polls for commits every three minutes.
const adoptTime = 10 * time.Minute

// holdStep returns the advice to run migrate --artifacts --hold before the push. That command stops the auto-sync of
// the -artifacts Applications.
func holdStep(c *cli.Command) finding.Advice {
	text := "before you push, pause apl-operator and run: " + finding.Command("kubectl apl migrate --artifacts --hold")
	for _, name := range []string{"releases", "helmfile"} {
		if f := c.Cmd.Flag(name); f.Changed {
			text = text.With("--" + name + "=" + f.Value.String())
		}
	}
	return text
}

// validateHandover checks the flags of migrate --artifacts. It refuses every flag of migrate that the handover does not
// use.
func (o *migrateOptions) validateHandover() error {
	allowed := []string{"artifacts", "hold", "timeout", "releases", "helmfile", "repo", "dry-run", "output"}
	var others []string
	o.Cmd.LocalNonPersistentFlags().VisitAll(func(f *pflag.Flag) {
		if f.Changed && !slices.Contains(allowed, f.Name) {
			others = append(others, "--"+f.Name)
		}
	})
	switch {
	case len(others) > 0:
		return fmt.Errorf("--artifacts works on the cluster and writes no file; leave out %s", strings.Join(others, ", "))
	case o.handover.Timeout <= 0:
		return errors.New("--timeout must be greater than 0")
	}
	return o.CheckHelmfileFlags("releases")
}

// handOver runs migrate --artifacts, which hands the objects of -artifacts Applications over to git, in the cluster.
// With --hold, it only stops the auto-sync of these Applications.
func (o *migrateOptions) handOver(ctx context.Context, apps []string) (err error) {
	if err := o.validateHandover(); err != nil {
		return err
	}
	deps := o.PlatformDeps(ctx, nil, &o.platform)
	deps.Cluster = o.Connection.Client
	o.handover.Apps = apps
	plan, err := move.Handover(ctx, deps, move.HandoverRequest{Options: o.handover, DryRun: o.DryRun,
		OnStep: func(a *handover.App, s handover.Step) { o.LogStep(a.App, string(s.Name), s.Text) }})
	if plan == nil {
		return err
	}
	appCount := 0
	for _, a := range plan.Apps {
		if len(a.Steps) > 0 {
			appCount++
		}
	}
	ending := o.ClusterOutcome(ctx, err, plan.Begun(), "Handed over "+finding.Count(appCount, "Application")+".")
	stopped := errors.Is(err, handover.ErrRefused) || errors.Is(err, handover.ErrNotAdopted)
	switch {
	case stopped && plan.Begun():
		ending = cli.Outcome{Text: fmt.Sprintf("Stopped: %v.", err), Next: cli.RunAgain}
	case stopped:
		ending = cli.Refused()
	case err == nil && appCount == 0:
		ending = cli.NothingToDo()
	case o.handover.HoldOnly && !o.Dry():
		ending.Text = "Held " + finding.Count(appCount, "Application") + "."
		ending.Next = finding.Command("git push") + ", " + finding.Command("kubectl apl bootstrap") + ", then this command without --hold"
	}
	return o.Finish(o.View().Handover(plan), plan, stopped, ending)
}
