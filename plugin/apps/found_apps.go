package apps

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// foundApps holds the apps of the work tree, as the preview finds them.
type foundApps struct {
	*preview.Apps
	*openedPreview
}

// Close ends the processes of the apps and of their repo.
func (f foundApps) Close() {
	f.Apps.Close()
	f.repo.Close()
}

// findApps finds the apps of the work tree, which the caller must close. The names say what --fetch gets, and can end in a
// revision.
func (o *diffOptions) findApps(ctx context.Context, names ...string) (foundApps, error) {
	cli.SilenceHelm()
	opened, err := o.openPreview(ctx, source.OpenWorkTree)
	if err != nil {
		return foundApps{}, err
	}
	for _, name := range names {
		withoutRevision, _ := opened.repo.CutRevision(ctx, name)
		opened.request.FetchFor = append(opened.request.FetchFor, name, withoutRevision)
	}
	apps, err := preview.FindApps(ctx, opened.repo, opened.request)
	if err != nil {
		opened.repo.Close()
		return foundApps{}, err
	}
	return foundApps{Apps: apps, openedPreview: opened}, nil
}

// findApps is diffOptions.findApps with the flags of this command.
func (o *repoOptions) findApps(ctx context.Context, names ...string) (foundApps, error) {
	options := previewOptions(&o.Command, o.charts, o.argo)
	options.base.schemaDir = o.schemaDir
	return options.findApps(ctx, names...)
}
