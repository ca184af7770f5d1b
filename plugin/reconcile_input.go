package plugin

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/platform/appgate"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow/recording"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/publish"
	"github.com/kubectl-apl/kubectl-apl/pkg/reconcile"
	"github.com/kubectl-apl/kubectl-apl/pkg/settings"
)

// input reads all that a plan is made from, and opens the repo.
func (o *reconcileOptions) input(ctx context.Context) (in reconcile.Input, repo *gitrepo.Repo, err error) {
	if repo, in.Config, err = o.openConfigured(); err != nil {
		return in, nil, o.withCloneLine(ctx, err, o.filenames)
	}
	in.Repo = repo
	if err := o.pushFlag.prepare(ctx, repo); err != nil {
		return in, nil, err
	}
	read := o.readOperator
	if o.platform.given() {
		read = o.readHelmfile
	}
	apps, err := read(ctx, &in, repo)
	if err != nil {
		return in, nil, err
	}
	if in.Artifacts, err = o.readArtifacts(ctx, &in, repo, apps); err != nil || apps == nil {
		return in, repo, err
	}
	in.Live = map[app.ID]bool{}
	names := map[string]bool{}
	for _, a := range apps {
		names[a.Name()] = true
		if id, err := a.ID(); err == nil {
			in.Live[id] = true
		}
	}
	for r := range in.Registry.All() {
		if names[r.ID.Name()] {
			in.Live[r.ID] = true
		}
	}
	return in, repo, nil
}

// readHelmfile reads helmfile's output, and the Applications of -f if there are any. It needs no cluster.
func (o *reconcileOptions) readHelmfile(ctx context.Context, in *reconcile.Input, repo *gitrepo.Repo) (_ []*argocd.Application, err error) {
	if in.Registry, in.Managed, err = o.platform.read(ctx, o.streams); err != nil {
		return nil, err
	}
	gates, err := settings.Read(repo.ReadFile)
	if err != nil {
		return nil, err
	}
	if in.Gate = gates.Gate; len(o.filenames) == 0 {
		return nil, nil
	}
	return o.readApplications(ctx, o.filenames)
}

// readOperator reads what apl-operator has applied, from -f or the cluster.
func (o *reconcileOptions) readOperator(ctx context.Context, in *reconcile.Input, repo *gitrepo.Repo) ([]*argocd.Application, error) {
	read := repo.HeadFile // the operator never sees a setting that is not committed
	if o.repo.noCommit {
		read = repo.ReadFile
	}
	gates, err := appgate.Read(read)
	if err != nil {
		return nil, err
	}
	apps, deployment, err := o.applicationsAndOperator(ctx)
	if err != nil {
		return nil, err
	}
	in.Gate = gates.Gate
	in.Registry, in.Managed, err = fromApplications(apps, deployment)
	return apps, err
}

// applicationsAndOperator returns a nil operator for files that are no recording.
func (o *reconcileOptions) applicationsAndOperator(ctx context.Context) ([]*argocd.Application, *cluster.Operator, error) {
	if len(o.filenames) > 0 {
		recorded, err := recording.Read(o.filenames...)
		if err != nil {
			return nil, nil, err
		}
		read := o.readApplications
		if o.connection != nil {
			read = o.recorded // also checks -n
		}
		apps, err := read(ctx, o.filenames)
		if recorded == nil {
			return apps, nil, err
		}
		return apps, &recorded.Facts.Operator, err
	}
	if o.connection == nil {
		return nil, nil, o.needsPlatform("releases", "managed")
	}
	client, err := o.clientOrFiles()
	if err != nil {
		return nil, nil, err
	}
	apps, err := o.listApplications(ctx, client)
	if err != nil {
		return nil, nil, err
	}
	deployment, err := client.Operator(ctx)
	return apps, &deployment, err
}

// readArtifacts plans what becomes of the objects of -artifacts releases: of those that have files in the repo, or of all. It returns nil
// where there are none to look at, and notes those that cannot be looked at.
func (o *reconcileOptions) readArtifacts(ctx context.Context, in *reconcile.Input, repo *gitrepo.Repo, live []*argocd.Application) (*publish.Plan, error) {
	if o.skipArtifacts {
		return nil, nil //nolint:nilnil // nobody wants them looked at
	}
	adopted, err := publish.Adopted(repo, in.Registry)
	if err != nil {
		return nil, err
	}
	var names []string
	for id := range adopted {
		names = append(names, id.String())
	}
	slices.Sort(names)
	switch {
	case o.artifacts:
		names = nil
	case len(names) == 0:
		return nil, nil //nolint:nilnil // there is nothing to keep
	case o.objects.rendered+o.objects.charts == "":
		in.Unseen = names
		return nil, nil //nolint:nilnil // the plan says it
	}
	for _, a := range live {
		if id, err := a.ID(); err == nil && !adopted[id] { // what is in git already is meant to follow the platform
			o.objects.live = append(o.objects.live, a)
		}
	}
	return o.objects.plan(ctx, publish.Input{Repo: repo, Config: in.Config, Registry: in.Registry}, names, in.Managed)
}
