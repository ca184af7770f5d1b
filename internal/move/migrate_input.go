package move

import (
	"context"
	"errors"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/move/publish"
	"github.com/kubectl-apl/kubectl-apl/internal/move/recording"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
)

// read gathers all inputs of the plan.
func (m *migration) read(ctx context.Context) (migrate.Input, error) {
	registry, managed, err := m.readHelmfile(ctx)
	if err != nil {
		return migrate.Input{}, err
	}
	charts, err := m.Charts()
	if err != nil {
		return migrate.Input{}, err
	}
	in := migrate.Input{Repo: m.repo, Config: m.config, Registry: registry, Managed: managed, Charts: charts, InGit: m.tokensInHead(ctx)}
	if m.request.All {
		in.Parts = func(ctx context.Context, written map[string][]byte) (migrate.Parts, error) {
			return m.planParts(ctx, in, written)
		}
	}
	m.deployedArgoCD = sync.OnceValue(func() string { return inventory.ArgoCDOf(in.Applications, ChartFiles(ctx, m.Charts)) })
	readApplications := m.readLive
	if m.Snapshot != nil {
		readApplications = m.readSnapshot
	}
	if err := readApplications(ctx, &in); err != nil {
		return migrate.Input{}, err
	}
	if m.Helmfile == nil {
		// The operator's state does not matter here: even a stale spec.source is what runs.
		in.Registry, in.Managed, err = fromApplications(in.Applications, nil)
		if err != nil {
			return migrate.Input{}, err
		}
	}
	if in.ArgoCD == "" {
		in.DeployedArgoCD = m.deployedArgoCD()
	}
	m.helm = HelmOf(m.request.Helm, KnownOr(in.ArgoCD, m.deployedArgoCD))
	in.Config.Helm = m.helm
	return in, nil
}

func (m *migration) readLive(ctx context.Context, in *migrate.Input) error {
	client, err := m.Cluster()
	if err != nil {
		return err
	}
	m.client = client
	in.Applications, in.Cluster, err = m.ReadAll(ctx, client)
	if err != nil {
		return err
	}
	if err := CheckNamespace(m.Namespace, in.Applications); err != nil {
		return err
	}
	in.Releases = client
	m.clusterUID = in.Cluster.UID
	in.ArgoCD = in.Cluster.ArgoCD.Version
	if m.request.Options.Verify != migrate.VerifyManifests {
		return nil
	}
	known, err := m.OrCluster(ctx, client, m.Namespace)
	in.Capabilities = &migrate.Capabilities{KubeVersion: known.KubeVersion, APIVersions: known.APIVersions, Source: "flags and the cluster"}
	switch hasVersion, hasAPIs := m.KubeVersion != "", len(m.APIVersions) > 0; {
	case hasVersion && hasAPIs:
		in.Capabilities.Source = "flags"
	case !hasVersion && !hasAPIs:
		in.Capabilities.Source = "the cluster"
	}
	return err
}

func (m *migration) readSnapshot(ctx context.Context, in *migrate.Input) error {
	snapshot, err := m.Snapshot(ctx)
	if err != nil {
		return err
	}
	in.Applications = snapshot.Applications
	source := "flags"
	if snapshot.Recording != nil {
		if m.KubeVersion == "" {
			source = "the recording"
		}
		if err := m.useRecording(ctx, in, snapshot.Recording); err != nil {
			return err
		}
	}
	if m.request.Options.Verify != migrate.VerifyManifests {
		return nil
	}
	if m.KubeVersion == "" {
		return migrate.ErrNoKubernetes
	}
	in.Capabilities = &migrate.Capabilities{KubeVersion: m.KubeVersion, APIVersions: m.APIVersions, Source: source}
	return nil
}

// useRecording takes from a recording what the flags have left open.
func (m *migration) useRecording(ctx context.Context, in *migrate.Input, recorded *recording.Cluster) error {
	in.ArgoCD = recorded.Facts.ArgoCD.Version
	m.kinds = recorded.Kinds
	m.clusterUID = recorded.Facts.UID
	known := m.Facts().Or(recorded.Known())
	m.KubeVersion, m.APIVersions = known.KubeVersion, known.APIVersions
	if !m.write.Push {
		in.Cluster = &recorded.Facts
		return nil
	}
	// A push ignores the recorded facts, because the operator may have resumed since. ResolveHelm then gives the warning
	// that the preflight would have given.
	_, err := m.ResolveHelm(ctx, m.request.Helm, recorded, nil, m.deployedArgoCD)
	return err
}

// planParts plans artifacts and settings for the repo as it will be once the files of the apps are written.
func (m *migration) planParts(ctx context.Context, in migrate.Input, written map[string][]byte) (migrate.Parts, error) {
	m.live = in.Applications
	artifacts, err := m.plan(ctx, publish.Input{Registry: in.Registry}, nil, in.Managed)
	if err != nil {
		return migrate.Parts{}, err
	}
	parts := migrate.Parts{Artifacts: artifacts}
	input, err := m.settingsInput(in.Registry)
	if err != nil {
		return parts, err
	}
	input.Read = func(path string) ([]byte, bool, error) {
		if data, ok := written[path]; ok {
			return data, true, nil
		}
		return m.repo.ReadFile(path)
	}
	plan, err := settings.NewPlan(input, settings.Options{})
	if errors.Is(err, settings.ErrNoApps) {
		return parts, nil
	}
	if err != nil {
		return parts, err
	}
	parts.Settings = plan
	if m.write.NoCommit {
		return parts, nil
	}
	return parts, checkCommitted(ctx, m.repo, input.Files, plan)
}
