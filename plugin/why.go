package plugin

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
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
	repo, err := o.openForSearch(ctx)
	if err != nil {
		return err
	}
	defer repo.Tree.Close()
	result, err := overrides.Why(ctx, repo, overrides.WhyRequest{Object: args[0], Namespace: o.objectNamespace(), Field: field})
	if err != nil {
		return err
	}
	isMissing := result.Value == nil && len(result.Keys) == 0
	return o.finish(o.view().FieldOrigin(result), result, isMissing, outcome{})
}
