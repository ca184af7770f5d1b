package apps

import (
	"context"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/releases"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// defaultReleases is the default of --limit.
const defaultReleases = 10

// listReleases lists the commits that changed the objects of an app. People get each commit as soon as it is known.
func (o *historyOptions) listReleases(ctx context.Context, args []string) error {
	switch {
	case len(args) == 0:
		return finding.Errorf("name an app; list them with %s", finding.Command("kubectl apl get"))
	case o.path != "":
		return finding.Errorf("--path is for the apps of App Platform; %s names the last commit of a field", finding.Command("kubectl apl why"))
	}
	names, err := o.appsOfObjects(ctx, args)
	if err != nil {
		return err
	}
	found, err := o.findApps(ctx, names...)
	if err != nil {
		return err
	}
	defer found.Close()
	app, err := found.One(names[0])
	if err != nil {
		return err
	}
	request := releases.Request{Limit: o.limit, Log: found.request.History(), Detector: found.request.Detector, Warn: o.Warn}
	if request.Log == nil {
		return fmt.Errorf("%s has no commit that can be read; commit the files of %s first", found.repo.Root, app.Name())
	}
	request.Found = func(soFar *releases.History) error {
		if !o.HumanReadable() {
			return nil
		}
		return o.Print(o.View().LatestRelease(soFar), false)
	}
	read, err := releases.Read(ctx, app, request)
	if err != nil {
		return err
	}
	if !o.HumanReadable() {
		return o.Finish(&report.Report{}, read, false, cli.Outcome{})
	}
	return o.Print(o.View().EndOfReleases(read, request.Limit), false)
}
