package workflow

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/git"
	"github.com/kubectl-apl/kubectl-apl/internal/helm"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/migrate"
	"github.com/kubectl-apl/kubectl-apl/pkg/publish"
	"github.com/kubectl-apl/kubectl-apl/pkg/release"
	"github.com/kubectl-apl/kubectl-apl/pkg/settings"
)

// MigrateRequest is the input of Migrate. Options.WorkTree, Options.Push and Options.Progress are set by Migrate.
type MigrateRequest struct {
	Write
	Options migrate.Options
	Helm    helm.Major
	Backup  Backup
	// All adds artifacts and settings to the commit.
	All     bool
	Objects Objects
	SkipCI  bool // see git.SkipCI

	FixRootApp FixRootApp
}

// MigrateResult is the output of Migrate.
type MigrateResult struct {
	Written
	Plan *migrate.Plan
	// RootAppFix is a sentence about the remedy that the run has applied, or that a dry run would apply.
	RootAppFix string
}

// Migrate moves live apps to value files in git. It plans, applies the root app's remedy and plans again, writes the
// backup, commits, pushes and waits, in that order.
func Migrate(ctx context.Context, deps Deps, request MigrateRequest) (MigrateResult, error) {
	m, plan, err := planMigration(ctx, deps, request)
	if err != nil {
		return MigrateResult{}, err
	}
	chosen, err := m.chooseRemedy(ctx, plan)
	switch {
	case err != nil:
		return MigrateResult{}, fmt.Errorf("%w; nothing was written", err)
	case chosen == nil:
		return m.finish(ctx, plan, "")
	case request.DryRun:
		plan.Preflight = slices.DeleteFunc(plan.Preflight, isStallWarning)
		return m.finish(ctx, plan, "A real run would first "+chosen.action()+".")
	}
	if err := m.checkWritable(ctx, plan); err != nil {
		return MigrateResult{}, err
	}
	done, err := m.applyRemedy(ctx, chosen)
	if err == nil {
		// The remedy has changed the repo and the values of argocd/argocd.
		m, plan, err = planMigration(ctx, m.withSameHelmfile(deps), request)
	}
	if err != nil {
		return MigrateResult{}, fmt.Errorf("fix the root app: %w; no app was moved, so run the same command again", err)
	}
	return m.finish(ctx, plan, done)
}

// migration is one plan of Migrate, with its inputs.
type migration struct {
	objectPlanner
	request MigrateRequest
	input   migrate.Input
}

func planMigration(ctx context.Context, deps Deps, request MigrateRequest) (*migration, *migrate.Plan, error) {
	r, err := deps.open(ctx, request.Write)
	if err != nil {
		return nil, nil, err
	}
	if err := request.Backup.check(r); err != nil {
		return nil, nil, err
	}
	m := &migration{objectPlanner: objectPlanner{run: r, Objects: request.Objects}, request: request}
	m.input, err = m.read(ctx)
	if err != nil {
		return nil, nil, err
	}
	options := request.Options
	options.WorkTree = request.NoCommit
	options.Push = request.Push
	options.Progress = deps.Progress
	plan, err := migrate.New(ctx, m.input, options)
	return m, plan, err
}

// withSameHelmfile returns deps that repeat the output of helmfile, which is slow and may have come from a pipe.
func (m *migration) withSameHelmfile(deps Deps) Deps {
	if deps.Helmfile != nil {
		deps.Helmfile = func(context.Context) (*release.Registry, migrate.Managed, error) {
			return m.input.Registry, m.input.Managed, nil
		}
	}
	return deps
}

// finish writes the plan, unless it is refused or held.
func (m *migration) finish(ctx context.Context, plan *migrate.Plan, rootAppFix string) (MigrateResult, error) {
	result := MigrateResult{Plan: plan, RootAppFix: rootAppFix}
	var err error
	switch {
	case plan.Refused():
		result.Status = Refused
	case plan.Held():
		result.Status = Held
	default:
		result.Written, err = m.apply(ctx, plan)
	}
	return result, err
}

func (m *migration) apply(ctx context.Context, plan *migrate.Plan) (Written, error) {
	backup := m.request.Backup
	files := git.Plan{Changes: plan.Changes(), Message: plan.Message(), Explain: true}
	if m.request.SkipCI {
		files.Message = git.SkipCI(files.Message)
	}
	files.Inputs, files.Refusal = []string{layout.SettingsFile}, backup.checkUnused(plan)
	if files.Refusal == nil && !m.write.DryRun {
		files.Refusal = backup.write(plan, m.run)
	}
	written, err := m.commit(ctx, files)
	if plan.Commit, plan.Git = written.Commit, written.Git; written.Pushed != nil {
		plan.Pushed = migrate.NewPushed(*written.Pushed)
	}
	switch {
	case plan.Commit == "" && (err != nil || !m.write.NoCommit): // nothing was written
		err = errors.Join(err, removeBackup(plan))
	case plan.Commit != "":
		m.WarnIfUncommitted(m.repo, layout.ConfigFile)
	}
	if err != nil {
		return written, err
	}
	var names []string
	for _, a := range plan.Apps {
		// An app that reads a former values repo never gets this commit.
		readsOtherRepo := slices.ContainsFunc(a.Findings, func(f finding.Finding) bool { return f.Rule == "values-repo-other" })
		if a.Action == migrate.Migrate || a.Action == migrate.Unchanged && !readsOtherRepo {
			names = append(names, a.Application)
		}
	}
	err = m.await(ctx, &written, plan.RootApp.Name, names)
	return written, err
}

// read gathers all inputs of the plan.
func (m *migration) read(ctx context.Context) (in migrate.Input, err error) {
	in.Repo, in.Config = m.repo, m.config
	if in.Registry, in.Managed, err = m.readHelmfile(ctx); err != nil {
		return in, err
	}
	if in.Charts, err = m.Charts(); err != nil {
		return in, err
	}
	if m.request.All {
		in.Parts = func(ctx context.Context, written map[string][]byte) (migrate.Parts, error) {
			return m.planParts(ctx, in, written)
		}
	}
	read := m.readLive
	if m.Snapshot != nil {
		read = m.readSnapshot
	}
	if err = read(ctx, &in); err == nil && m.Helmfile == nil {
		in.Registry, in.Managed, err = fromApplications(in.Applications, nil) // even a stale spec.source is what runs
	}
	m.helm = helmOf(m.request.Helm, in.ArgoCD)
	in.Config.Helm = m.helm
	return in, err
}

func (m *migration) readLive(ctx context.Context, in *migrate.Input) (err error) {
	if m.client, err = m.Cluster(); err != nil {
		return err
	}
	in.Applications, in.Cluster, err = m.ReadAll(ctx, m.client)
	if err = cmp.Or(err, CheckNamespace(m.Namespace, in.Applications)); err != nil {
		return err
	}
	in.Releases, in.ArgoCD = m.client, in.Cluster.ArgoCD.Version
	if m.request.Options.Verify == migrate.VerifyManifests {
		in.Capabilities, err = m.Capabilities(ctx, m.client, m.Namespace)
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
	if recorded := snapshot.Recording; recorded != nil {
		in.ArgoCD, m.kinds = recorded.Facts.ArgoCD.Version, recorded.Kinds
		if !m.write.Push { // for a push, ignore the recorded facts: the operator may have resumed since
			in.Cluster = &recorded.Facts
		} else if _, err := m.ResolveHelm(ctx, m.request.Helm, recorded, nil); err != nil { // warns in place of the preflight
			return err
		}
		if m.KubeVersion == "" {
			m.KubeVersion, source = argo.KubeVersion(in.ArgoCD, recorded.Capabilities.KubeVersion), "the recording"
		}
		if len(m.APIVersions) == 0 {
			m.APIVersions = recorded.Capabilities.APIVersions
		}
	}
	if m.request.Options.Verify == migrate.VerifyManifests {
		if m.KubeVersion == "" {
			return migrate.ErrNoKubernetes
		}
		in.Capabilities = &migrate.Capabilities{KubeVersion: m.KubeVersion, APIVersions: m.APIVersions, Source: source}
	}
	return nil
}

// planParts plans artifacts and settings for the repo as it will be once the files of the apps are written.
func (m *migration) planParts(ctx context.Context, in migrate.Input, written map[string][]byte) (out migrate.Parts, err error) {
	m.live = in.Applications
	if out.Artifacts, err = m.plan(ctx, publish.Input{Registry: in.Registry}, nil, in.Managed); err != nil {
		return out, err
	}
	input, err := m.settingsInput(in.Registry)
	if err != nil {
		return out, err
	}
	input.Read = func(path string) ([]byte, bool, error) {
		if data, ok := written[path]; ok {
			return data, true, nil
		}
		return m.repo.ReadFile(path)
	}
	plan, err := settings.NewPlan(input, settings.Options{})
	if errors.Is(err, settings.ErrNoApps) {
		return out, nil
	}
	if out.Settings = plan; err != nil || m.write.NoCommit {
		return out, err
	}
	return out, checkCommitted(ctx, m.repo, input.Files, plan)
}
