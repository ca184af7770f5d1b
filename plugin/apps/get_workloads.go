package apps

import (
	"context"
	"fmt"
	"io"

	"k8s.io/cli-runtime/pkg/printers"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// printWorkloads prints the list of --workloads. The template can be nil.
func (o *getOptions) printWorkloads(ctx context.Context, names []string, template printers.ResourcePrinter) error {
	if err := o.Excludes("workloads", "overrides", "images"); err != nil {
		return err
	}
	list, err := o.readWorkloads(ctx, names)
	if err != nil {
		return err
	}
	var data any = list
	r := o.View().Containers(list)
	switch {
	case template != nil:
		data = printWith(template, data)
	case o.Format == formatName:
		data = printWorkloadNames(list)
	case o.output.noHeaders:
		r = rowsOnly(o.View().ContainerTable(list))
	}
	if err := o.Finish(r, data, false, cli.Outcome{}); err != nil {
		return err
	}
	var leftOut []output.App
	for _, a := range list.LeftOut {
		leftOut = append(leftOut, output.App{Name: a.App, Problem: a.Reason, SharedProblem: a.SharedReason, Advice: a.Advice, Fails: a.Broken})
	}
	return reportLeftOut(&o.Command, leftOut)
}

// readWorkloads renders the selected apps, and returns their containers.
func (o *getOptions) readWorkloads(ctx context.Context, names []string) (*objects.ContainerList, error) {
	cli.TuneGCForSmallHeap(o.Env)
	repo, apps, err := o.open(ctx, purpose{names: names})
	if err != nil {
		return nil, err
	}
	defer repo.Close()
	refs, err := repo.List(apps, o.namespace)
	if err != nil {
		return nil, err
	}
	return objects.ListWorkloads(ctx, repo, refs)
}

// printWorkloadNames returns a function that prints each workload once as KIND/NAME, the form that set takes as a target.
func printWorkloadNames(list *objects.ContainerList) cli.PrintFunc {
	return func(out io.Writer) error {
		for _, containers := range group.By(list.Items, objects.ListedContainer.WorkloadKey) {
			if _, err := fmt.Fprintln(out, containers[0].Workload); err != nil {
				return err
			}
		}
		return nil
	}
}
