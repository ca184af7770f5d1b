package apps

import (
	"context"
	"fmt"
	"io"

	"k8s.io/cli-runtime/pkg/printers"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// printSources lists the apps of an Argo CD repository that is no values repo. The template can be nil.
func (o *getOptions) printSources(ctx context.Context, names []string, template printers.ResourcePrinter) error {
	if o.overrides {
		return cli.ErrForPlatform("--overrides", finding.Command("kubectl apl values APP")+" lists each value with its file")
	}
	list, err := o.readSources(ctx, names)
	if err != nil {
		return err
	}
	return o.printSourceList(list, template)
}

// printSourceList prints apps that are none of App Platform's own. The template can be nil.
func (o *getOptions) printSourceList(list *argoapps.List, template printers.ResourcePrinter) error {
	var data any = list.ForScripts()
	r := o.View().Sources(list, o.Renderer(o.Streams.Out).Width)
	switch {
	case template != nil:
		data = printWith(template, data)
	case o.Format == formatName:
		data = printSourceNames(list.ForScripts())
	case o.output.noHeaders:
		r = rowsOnly(o.View().SourceTable(list.Items))
	}
	return o.Finish(r, data, argoapps.HasBroken(list.Items), cli.Outcome{})
}

// readSources returns the apps that the names and -n select.
func (o *getOptions) readSources(ctx context.Context, names []string) (*argoapps.List, error) {
	repo, apps, err := o.open(ctx, purpose{names: names})
	if err != nil {
		return nil, err
	}
	defer repo.Close()
	return appedit.ListSources(repo, apps, o.namespace)
}

// printSourceNames returns a function that prints each app in the form that --app takes.
func printSourceNames(list *argoapps.List) cli.PrintFunc {
	return func(out io.Writer) error {
		for _, a := range list.Items {
			if _, err := fmt.Fprintln(out, a.App); err != nil {
				return err
			}
		}
		return nil
	}
}
