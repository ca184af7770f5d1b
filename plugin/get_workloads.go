package plugin

import (
	"context"
	"fmt"
	"io"

	"k8s.io/cli-runtime/pkg/printers"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
)

// printWorkloads prints the list of --workloads. The template can be nil.
func (o *getOptions) printWorkloads(ctx context.Context, names []string, template printers.ResourcePrinter) error {
	if err := o.excludes("workloads", "overrides", "images"); err != nil {
		return err
	}
	list, err := o.readWorkloads(ctx, names)
	if err != nil {
		return err
	}
	var data any = list
	r := o.view().Containers(list)
	switch {
	case template != nil:
		data = printWith(template, data)
	case o.format == formatName:
		data = printWorkloadNames(list)
	case o.output.noHeaders:
		r = rowsOnly(o.view().ContainerTable(list))
	}
	if err := o.finish(r, data, false, outcome{}); err != nil {
		return err
	}
	var leftOut []output.App
	for _, a := range list.LeftOut {
		leftOut = append(leftOut, output.App{Name: a.App, Problem: a.Reason, Advice: a.Advice, Fails: a.Broken})
	}
	return reportLeftOut(&o.command, leftOut)
}

// readWorkloads renders the selected apps, and returns their containers.
func (o *getOptions) readWorkloads(ctx context.Context, names []string) (*objects.ContainerList, error) {
	tuneGCForSmallHeap(o.env)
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
func printWorkloadNames(list *objects.ContainerList) printFunc {
	return func(out io.Writer) error {
		for _, containers := range group.By(list.Items, objects.ListedContainer.WorkloadKey) {
			if _, err := fmt.Fprintln(out, containers[0].Workload); err != nil {
				return err
			}
		}
		return nil
	}
}
