package platform

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/move/environments/appsets"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type adoptFlags struct {
	timeout      time.Duration
	acceptUnread bool
}

func (o *chartOptions) newAdopt() *cobra.Command {
	var given adoptFlags
	f := o.Define(func(ctx context.Context, args []string) error { return o.adopt(ctx, args, given) }, &cobra.Command{
		Use:   "adopt OLD NEW",
		Short: "Move Applications to another ApplicationSet without deleting them",
		Long: `Deletes the ApplicationSet OLD but keeps its Applications, so that NEW can adopt
them. NEW is a live ApplicationSet, or a .yaml file to apply. If objects would
change, the command shows them and prompts for confirmation. Exits 1 if the
adoption is not safe.`,
		Example: `  # Check that shop-ground generates every Application of shop-lower
  kubectl apl chart adopt shop-lower shop-ground --dry-run

  # Check an ApplicationSet from a file, with a server-side dry run
  kubectl apl chart adopt shop-lower shop-ground.yaml --dry-run=server`,
		Args:              cli.ExactArgs("OLD", "NEW"),
		ValidArgsFunction: o.completeSets,
	})
	f.DurationVar(&given.timeout, "timeout", 2*time.Minute, "how long to wait for each step")
	f.AddYes("do not prompt, even if objects change, are pruned or were not compared")
	f.AcceptDataLoss()
	f.BoolVar(&given.acceptUnread, "accept-unread-values", false, "continue even if NEW does not read a values file that OLD reads")
	f.SchemaDir(&o.schemaDir)
	o.charts.AddCache(f)
	o.charts.AddNetwork(f, true)
	f.AddDryRun("server")
	f.Output(cli.Formats()...)
	return o.Cmd
}

func (o *chartOptions) completeSets(cmd *cobra.Command, _ []string, word string) ([]string, cobra.ShellCompDirective) {
	return o.Connection.CompleteObjects(cmd, word, "argoproj.io", "ApplicationSet", o.Connection.Namespace())
}

func (o *chartOptions) adopt(ctx context.Context, args []string, given adoptFlags) (err error) {
	if given.timeout <= 0 {
		return errors.New("--timeout must be greater than 0")
	}
	in := appsets.Input{Namespace: o.Connection.Namespace(), Old: args[0], New: args[1], AcceptUnreadValues: given.acceptUnread, Worker: o.Env.Executable}
	if in.Manifest, err = o.readManifest(ctx, in.New); err != nil {
		return err
	}
	store, err := o.charts.Store()
	if err != nil {
		return err
	}
	schemas, err := cli.SchemaCache(o.schemaDir)
	if err != nil {
		return err
	}
	if in.Client, err = o.Connection.Client(); err != nil {
		return err
	}
	in.Renderer = o.renderer(ctx, &cli.ObjectFlags{}, store, schemas)
	stop := o.Streams.During(ctx, "rendering")
	plan, err := appsets.New(ctx, in)
	stop()
	if err != nil {
		return err
	}
	did, begun := cli.NothingToDo(), false
	switch {
	case finding.HasError(plan.Findings):
		did = cli.Refused()
	case len(plan.Steps) > 0:
		if o.DryRun != cluster.DryRunClient {
			err = plan.Check(ctx)
		}
		if err == nil && !o.Dry() {
			if goesOn, err := o.PermitPlan(ctx, plan.Findings, o.View().Adopt(plan), plan); !goesOn {
				return err
			}
			begun, err = true, plan.Apply(ctx, given.timeout, func(text string) { o.LogStep(text) })
		}
		if did = o.ClusterOutcome(ctx, err, begun, "Adopted. Each Application has kept its uid."); begun && err == nil {
			did.Undo = "with the old ApplicationSet's manifest: " + finding.Command("kubectl apl chart adopt", plan.New, "OLD.yaml")
		}
		if o.Dry() {
			d := o.Decide(plan.Findings)
			return o.Finish(cli.WithCause(o.View().Adopt(plan), d), plan, false, o.Foretell(did, d))
		}
	}
	return o.Finish(o.View().Adopt(plan), plan, finding.HasError(plan.Findings), did)
}

// readManifest reads the argument NEW if it is a file or "-". It returns nil if NEW is the name of an ApplicationSet.
func (o *chartOptions) readManifest(ctx context.Context, name string) (object map[string]any, err error) {
	if name != "-" && !strings.Contains(name, "/") && !slices.Contains([]string{".yaml", ".yml", ".json"}, strings.ToLower(filepath.Ext(name))) {
		return nil, nil
	}
	err = cli.EachStream(ctx, "NEW", []string{name}, o.Streams.In, func(name string, read *artifact.Stream) (err error) {
		for _, p := range read.Problems {
			return fmt.Errorf("%s:%d: %s", name, p.Line, p.Message)
		}
		if len(read.Objects) != 1 || object != nil {
			return fmt.Errorf("%s: expected one ApplicationSet, and nothing else", name)
		}
		object, err = values.DecodeObject(name, read.Objects[0].Text)
		return err
	})
	return object, err
}
