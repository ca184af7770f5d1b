package apps

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type whyOptions struct{ repoOptions }

// NewCmdWhy returns the command kubectl apl why.
func NewCmdWhy(streams cli.Streams, env cli.Env) *cobra.Command {
	o := &whyOptions{repoOptions{Command: cli.NewCommand(streams, env, nil)}}
	f := o.Define(o.run, &cobra.Command{
		Use:   "why KIND/NAME FIELD",
		Short: "Show which key sets a field of an object",
		Long: `Prints each key that affects a field, with its file, its last commit and the
command to change it. FIELD is a path in the object or its pod template, the end
of a path, or the name of an environment variable. Exits 1 if the field does not
exist and no key can set it.`,
		Example: `  # Find the key that sets a field
  kubectl apl why deployment/wiki spec.replicas

  # Use a kubectl short name, and a field path relative to the pod
  kubectl apl why deploy wiki 'spec.containers[0].image' -o json`,
		Args:              objectArgs("KIND/NAME", "FIELD"),
		ValidArgsFunction: o.completeOneTarget(nil),
	})
	f.StringP("namespace", "n", "", "namespace of the object")
	o.charts.Add(f, false)
	f.ReadsRepo()
	o.addArgoFlags(f)
	f.Output(cli.Formats()...)
	return o.Cmd
}

func (o *whyOptions) run(ctx context.Context, args []string) error {
	last := len(args) - 1
	object := strings.Join(args[:last], "/")
	field, err := itempath.Parse(strings.TrimPrefix(strings.Trim(args[last], "{}"), ".")) // People also type a JSONPath.
	if err != nil {
		return fmt.Errorf("FIELD: %w", err)
	}
	if len(field) == 0 {
		return errors.New("FIELD is empty; name one such as spec.replicas")
	}
	o.Streams.Busy(ctx, "finding the keys")
	repo, err := o.openToRender(ctx, purpose{})
	if err != nil {
		return err
	}
	defer repo.Close()
	result, err := objects.Why(ctx, repo, objects.WhyRequest{Object: object, Namespace: o.objectNamespace(), Field: field})
	if err != nil {
		return err
	}
	isMissing := result.Value == nil && len(result.Keys) == 0
	return o.Finish(o.View().FieldOrigin(result), result, isMissing, cli.Outcome{})
}
