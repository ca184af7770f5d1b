package apps

import (
	"context"
	"errors"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// runOrAdvise runs get. If the first name is no app, but a kind as kubectl get takes it, the error has the command that lists those.
// The apps are looked at first, because a root app is often named "apps".
func (o *getOptions) runOrAdvise(ctx context.Context, names []string) error {
	err := o.run(ctx, names)
	isUnknown := errors.Is(err, inventory.ErrNoApp) || errors.Is(err, argoapps.ErrNoApp) || errors.Is(err, graph.ErrNoApp)
	if !isUnknown || len(names) == 0 {
		return err
	}
	command := finding.Command("kubectl apl get")
	switch strings.TrimSuffix(strings.ToLower(names[0]), "s") {
	case "app", "application", "all":
		command = command.With(names[1:]...)
		for _, name := range []string{"overrides", "images", "workloads"} {
			if o.Has(name) {
				command = command.With("--" + name)
			}
		}
	case "workload", "deployment", "deploy", "statefulset", "pod":
		command = command.With("--workloads")
	case "image":
		command = command.With("--images")
	default:
		return err
	}
	for _, name := range []string{"namespace", "output"} {
		if flag := o.Cmd.Flags().Lookup(name); flag.Changed {
			command = command.With("--" + name + "=" + flag.Value.String())
		}
	}
	return finding.Errorf("no app is named %q, and unlike kubectl get, this command takes no resource type; run %s", names[0], command)
}
