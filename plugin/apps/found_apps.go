package apps

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objecthistory"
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
	if o.onlyAddOns {
		opened.request.MayDeclare = isNotOfPlatform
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

// pastApps holds the apps of the work tree, with the clone in which their earlier versions are read.
type pastApps struct {
	objecthistory.Request
	found foundApps
}

// Close ends the processes of the apps and of their repo.
func (p pastApps) Close() { p.found.Close() }

// openPast is like findApps, and opens the history too.
func (o *repoOptions) openPast(ctx context.Context, names ...string) (pastApps, error) {
	options := previewOptions(&o.Command, o.charts, o.argo)
	options.base.schemaDir = o.schemaDir
	options.onlyAddOns = o.ArgoRoot == ""
	found, err := options.findApps(ctx, names...)
	if err != nil {
		return pastApps{}, err
	}
	clone, err := gitlog.Open(ctx, found.repo.Root)
	if err == nil {
		_, err = clone.Head(ctx)
	}
	if err != nil {
		found.Close()
		return pastApps{}, err
	}
	return pastApps{Request: objecthistory.Request{Apps: found.Apps, Clone: clone, Detector: found.request.Detector, Warn: o.Warn}, found: found}, nil
}
