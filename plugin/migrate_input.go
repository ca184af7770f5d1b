package plugin

import (
	"cmp"
	"context"
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/workflow/recording"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/migrate"
	"github.com/kubectl-apl/kubectl-apl/pkg/publish"
	"github.com/kubectl-apl/kubectl-apl/pkg/settings"
)

// input opens the repo, and reads all that a plan is made from.
func (o *migrateOptions) input(ctx context.Context) (in migrate.Input, repo *gitrepo.Repo, err error) {
	if repo, in.Config, err = o.openConfigured(); err != nil {
		return in, nil, o.withCloneLine(ctx, err, o.filenames)
	}
	in.Repo = repo
	if err := cmp.Or(o.pushFlag.prepare(ctx, repo), o.backup.find(&o.command, repo)); err != nil {
		return in, nil, err
	}
	if in.Registry, in.Managed, err = o.platform.read(ctx, o.streams); err != nil {
		return in, nil, err
	}
	if in.Charts, err = o.charts.store(); err != nil {
		return in, nil, err
	}
	if o.all {
		in.Parts = func(ctx context.Context, written map[string][]byte) (migrate.Parts, error) {
			return o.planParts(ctx, repo, in, written)
		}
	}
	read := o.readCluster
	if len(o.filenames) > 0 {
		read = o.readFiles
	}
	if err = read(ctx, &in); err == nil && !o.platform.given() {
		in.Registry, in.Managed, err = fromApplications(in.Applications, nil) // inline apps run spec.source, however old
	}
	o.followArgoCD(in.ArgoCD)
	in.Config.Helm = o.helm
	return in, repo, err
}

func (o *migrateOptions) readCluster(ctx context.Context, in *migrate.Input) error {
	client, err := o.clientOrFiles()
	if err != nil {
		return err
	}
	in.Releases, o.objects.client = client, client
	if in.Applications, in.Cluster, err = o.readPlatform(ctx, client); err != nil {
		return err
	}
	in.ArgoCD = in.Cluster.ArgoCD.Version
	if o.options.Verify == migrate.VerifyManifests {
		in.Capabilities, err = o.objects.capabilities(ctx)
	}
	return err
}

// readFiles reads -f. A recording also has the facts that a list of Applications lacks.
func (o *migrateOptions) readFiles(ctx context.Context, in *migrate.Input) error {
	recorded, err := recording.Read(o.filenames...)
	if err != nil {
		return err
	}
	objects, source := &o.objects, "flags"
	if recorded != nil {
		in.ArgoCD, objects.kinds = recorded.Facts.ArgoCD.Version, recorded.Kinds
		if !o.pushFlag.wanted { // a push must not rely on the operator having been paused back then
			in.Cluster = &recorded.Facts
		}
		if objects.kubeVersion == "" {
			objects.kubeVersion, source = recorded.Capabilities.KubeVersion, "the recording"
		}
		if len(objects.apiVersions) == 0 {
			objects.apiVersions = recorded.Capabilities.APIVersions
		}
	}
	if o.options.Verify == migrate.VerifyManifests {
		if objects.kubeVersion == "" {
			return migrate.ErrNoKubernetes
		}
		in.Capabilities = &migrate.Capabilities{KubeVersion: objects.kubeVersion, APIVersions: objects.apiVersions, Source: source}
	}
	in.Applications, err = o.recorded(ctx, o.filenames)
	return err
}

// planParts plans artifacts and settings for --all, as they are once the files of the apps are written.
func (o *migrateOptions) planParts(ctx context.Context, repo *gitrepo.Repo, in migrate.Input, written map[string][]byte) (out migrate.Parts, err error) {
	o.objects.live = in.Applications
	objects := publish.Input{Repo: repo, Config: in.Config, Registry: in.Registry}
	if out.Artifacts, err = o.objects.plan(ctx, objects, nil, in.Managed); err != nil {
		return out, err
	}
	input, err := o.settingsInput(repo, in.Config, in.Registry)
	if err != nil {
		return out, err
	}
	input.Read = func(path string) ([]byte, bool, error) {
		if data, ok := written[path]; ok {
			return data, true, nil
		}
		return repo.ReadFile(path)
	}
	plan, err := settings.NewPlan(input, settings.Options{})
	if errors.Is(err, settings.ErrNoApps) {
		return out, nil
	}
	if out.Settings = plan; err != nil || o.repo.noCommit {
		return out, err
	}
	return out, committed(ctx, repo, input.Files, plan)
}
