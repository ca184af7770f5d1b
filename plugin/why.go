package plugin

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/history"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/applist"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/repotree"
	"github.com/kubectl-apl/kubectl-apl/plugin/printer"
)

type whyOptions struct{ valuesOptions }

func newCmdWhy(streams Streams, env Env) *cobra.Command {
	o := &whyOptions{valuesOptions{command: newCommand(streams, env, nil)}}
	f := o.define(o.run, &cobra.Command{
		Use:   "why KIND/NAME FIELD",
		Short: "Show the key that sets a field of an object",
		Long: `Prints each key that reaches the field, with its file, its last commit and the
command that changes it. Exits 1 if the field is missing and no key adds it.`,
		Example: `  # Find the key of a field
  kubectl apl why deployment/wiki spec.replicas

  # Name a container by its name or its index
  kubectl apl why deploy/wiki 'spec.template.spec.containers[0].image' -o json`,
		Args:              exactArgs("KIND/NAME", "FIELD"),
		ValidArgsFunction: o.completeOneTarget(nil),
	})
	f.StringP("namespace", "n", "", "namespace of the object")
	o.charts.add(f, false)
	f.readsRepo()
	f.output(printer.Formats()...)
	return o.cmd
}

func (o *whyOptions) run(ctx context.Context, args []string) error {
	field, err := itempath.Parse(strings.TrimPrefix(strings.Trim(args[1], "{}"), ".")) // People also type a JSONPath.
	if err != nil {
		return fmt.Errorf("FIELD: %w", err)
	}
	if len(field) == 0 {
		return errors.New("FIELD is empty; name one such as spec.replicas")
	}
	silenceHelm()
	o.streams.busy(ctx, "finding the keys")
	tree, err := openTree(o.repo.dir)
	if err != nil {
		return err
	}
	defer tree.Close()
	if err := o.loadFacts(ctx, tree); err != nil {
		return err
	}
	finder, err := o.finder(ctx, tree)
	if err != nil {
		return err
	}
	target, err := finder.Object(ctx, args[0])
	if err != nil {
		return err
	}
	past, err := o.readHistory(ctx, tree, target)
	if err != nil && ctx.Err() == nil {
		o.warn("the last changes are unknown: %v", err)
	}
	result, err := target.Why(ctx, field, past)
	if err != nil {
		return err
	}
	return o.finish(o.view().FieldOrigin(result), result, result.Value == nil && len(result.Keys) == 0, outcome{})
}

func (o *whyOptions) readHistory(ctx context.Context, tree *repotree.Tree, target overrides.Target) (*history.History, error) {
	clone, err := history.Open(ctx, tree.Dir)
	if err != nil {
		return nil, err
	}
	repo, err := tree.Repo(ctx)
	if err != nil {
		return nil, err
	}
	application, _ := applist.Application(repo, target.App()) // The app has been rendered with it.
	return clone.Read(ctx, o.historyRequest(target.App(), application))
}
