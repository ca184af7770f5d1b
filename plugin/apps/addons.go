package apps

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// This file adds the add-ons to the apps of a values repo. They are the Applications that administrators keep there.

// appsOfValuesRepo returns the apps of a values repo, which the caller closes. Finding the add-ons takes the map of the whole
// repo, so it leaves them out if the purpose has only whole names of the platform's apps, such as docs/wiki.
func (o *repoOptions) appsOfValuesRepo(ctx context.Context, tree *repotree.Tree, files inventory.Repo, p purpose) (appedit.Source, error) {
	names := slices.Concat(p.names, p.fetchFor, p.alsoReads, o.argo.apps)
	isOfPlatform := func(name string) bool {
		return slices.ContainsFunc(files.Apps(), func(id app.ID) bool { return id.String() == name })
	}
	namesOnlyPlatform := len(names) > 0 && len(group.Where(names, isOfPlatform)) == len(names)
	namesFile := o.argo.file != ""
	if !inventory.HasAddOns(files.Files) || (namesOnlyPlatform && !namesFile) {
		return appedit.NewPlatformSource(files), nil
	}
	quiet := o.withoutWarnings() // The caller has read the same facts of the cluster.
	quiet.Repo.Dir = tree.Dir
	index, err := quiet.openIndex(ctx, tree, p)
	switch {
	case err == nil:
		return appedit.NewSourceWithAddOns(files, index), nil
	case p.writes, namesFile, ctx.Err() != nil: // Without the add-ons, a name could mean another app.
		return nil, err
	}
	o.Warn("the add-ons are left out: %v", err)
	return appedit.NewPlatformSource(files), nil
}

// isNotOfPlatform is the preview.Request.MayDeclare of a search for add-ons. No chart of the platform renders one, and reading
// all those charts takes long.
func isNotOfPlatform(a *argocd.Application) bool {
	_, isMoved := a.InNewForm()
	return !isMoved
}

// refuseAddOnFlags returns an error if a values repo has no add-ons, and a flag is set that only an add-on would take.
func refuseAddOnFlags(c *cli.Command, files inventory.Repo) error {
	if inventory.HasAddOns(files.Files) {
		return nil
	}
	return c.RefuseArgoFlags("file", "repo-map")
}

// listedApps holds the apps of a values repo that some names select.
type listedApps struct {
	files  inventory.Repo
	ids    []app.ID
	addOns []argoapps.Listed
}

// listApps returns the apps that some names select, or all, in one namespace unless that is "". The name of a workload or a pod
// selects its app.
func (o *repoOptions) listApps(ctx context.Context, tree *repotree.Tree, names []string, namespace string) (listedApps, error) {
	files, err := tree.Repo(ctx)
	if err != nil {
		return listedApps{}, err
	}
	files.Helm = o.Helm
	names, err = o.appsFor(ctx, tree, names)
	if err != nil {
		return listedApps{}, err
	}
	apps, err := o.appsOfValuesRepo(ctx, tree, files, purpose{names: names})
	if err != nil {
		return listedApps{}, err
	}
	defer appedit.Repo{Source: apps}.CloseApps()
	refs, err := apps.List(names, namespace)
	if err != nil {
		return listedApps{}, err
	}
	return listedApps{files: files, ids: appedit.PlatformIDs(refs), addOns: argoapps.ListApps(appedit.AddOnsAmong(refs)).Items}, nil
}

// refuseFlagsForAddOns returns an error if one of some apps is an add-on, and a flag is set that needs a managed file.
func (o *repoOptions) refuseFlagsForAddOns(repo appedit.Repo, apps []string) error {
	flag, instead := o.platformFlag()
	if flag == "" || len(apps) == 0 {
		return nil
	}
	refs, _ := repo.List(apps, "") // The caller has found these apps.
	if addOns := appedit.AddOnsAmong(refs); len(addOns) > 0 {
		return errForAddOn(flag, addOns[0].Name, instead)
	}
	return nil
}

// onlyAddOns returns the add-ons that some names mean, or nil if they also fit an app of the platform.
func (o *repoOptions) onlyAddOns(ctx context.Context, tree *repotree.Tree, names []string) []string {
	listed, _ := o.withoutWarnings().listApps(ctx, tree, names, "") // The caller reports an unknown name.
	if len(listed.ids) > 0 {
		return nil
	}
	return report.Distinct(listed.addOns, func(addOn argoapps.Listed) string { return addOn.App })
}

func errForAddOn(feature, addOn string, instead finding.Advice) error {
	return finding.Errorf("%s is for the platform's own apps, and %s is an add-on; %s", feature, addOn, instead)
}
