package apps

import (
	"context"
	"errors"

	"k8s.io/cli-runtime/pkg/printers"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/applist"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// printImages prints the list of --images. The template can be nil.
func (o *getOptions) printImages(ctx context.Context, names []string, template printers.ResourcePrinter) error {
	if err := o.Excludes("images", "overrides"); err != nil {
		return err
	}
	if o.Format == formatName {
		return errors.New("-o name lists apps; for images, use -o custom-columns=IMAGE:.image")
	}
	apps, err := o.readImages(ctx, names)
	if err != nil {
		return err
	}
	list := output.ListImages(apps)
	var data any = list
	r := o.View().Images(list)
	view.CountLeftOut(r, len(group.Where(apps, func(a output.App) bool { return a.Problem != "" })))
	switch {
	case template != nil:
		data = printWith(template, data)
	case o.output.noHeaders:
		r = rowsOnly(o.View().ImageTable(list))
	}
	if err := o.Finish(r, data, false, cli.Outcome{}); err != nil {
		return err
	}
	return reportLeftOut(&o.Command, apps)
}

// readImages renders the selected apps: in a values repo those that have an Application, and elsewhere as render does.
func (o *getOptions) readImages(ctx context.Context, names []string) ([]output.App, error) {
	renderer := previewOptions(&o.Command, o.charts, o.argo)
	if dir, err := cli.FindRepo(o.Repo.Dir); err != nil || !cli.HasPlatformFiles(dir) {
		return renderer.export(ctx, names, output.Options{Form: output.Images, Namespace: o.namespace})
	}
	tree, err := cli.OpenTree(o.Repo.Dir)
	if err != nil {
		return nil, err
	}
	defer tree.Close()
	listed, err := o.listApps(ctx, tree, names, o.namespace)
	if err != nil {
		return nil, err
	}
	var deployed []string
	for _, id := range listed.ids {
		application, err := applist.Application(listed.files, id)
		if err != nil {
			return nil, err
		}
		if application != nil {
			deployed = append(deployed, id.String())
		}
	}
	for _, addOn := range listed.addOns {
		deployed = append(deployed, addOn.App)
	}
	if deployed == nil {
		return nil, nil
	}
	renderer.Repo.Dir = tree.Dir
	return renderer.export(ctx, deployed, output.Options{Form: output.Images})
}
