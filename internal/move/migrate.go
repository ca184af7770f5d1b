package move

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// MigrateRequest is the input of Migrate. Options.WorkTree, Options.Push and Options.Progress are set by Migrate.
type MigrateRequest struct {
	Write
	Options migrate.Options
	Helm    helmversion.Major
	Backup  Backup
	// Accept names more apps for Options.Accept, by any of their names.
	Accept []string
	// All adds artifacts and settings to the commit.
	All     bool
	Objects Objects
	SkipCI  bool // see git.SkipCI
	// Unattended ignores the exceptions for secrets. An exception covers a value that a person saw in git, but git has no
	// values of an app that is still inline. An unattended run also leaves .apl.yaml alone.
	Unattended bool

	FixRootApp FixRootApp
	// HasAgreed is true if a person has agreed in advance to the harm that the move can do.
	HasAgreed bool
	// Ask, if not nil, lets a person agree to that harm, and reports whether they did.
	Ask func(context.Context, decision.Decision) (bool, error)
}

// MigrateResult is the output of Migrate.
type MigrateResult struct {
	Written
	Plan *migrate.Plan
	// RootAppFix is a sentence about the remedy that the run has applied, or that a dry run would apply.
	RootAppFix string
	// RestartsArgoCD is true if that remedy restarts Argo CD.
	RestartsArgoCD bool
	// OffersFix is true if the root app can stall, and a run with FixRootApp would prevent that.
	OffersFix bool
	// WhyNoFix says why a wanted remedy is not needed, or is "".
	WhyNoFix string
	// Decision holds the warnings that need consent. Without consent, the status is Declined, except in a dry run.
	Decision decision.Decision
}

// Migrate moves live apps to value files in git. It plans the migration, writes the backup, commits, pushes and waits,
// in that order. If the push could stall the root app and the user wants to prevent that, Migrate first applies a
// remedy (a setting of Argo CD) and plans again.
func Migrate(ctx context.Context, deps Deps, request MigrateRequest) (MigrateResult, error) {
	m, plan, err := planMigration(ctx, deps, request)
	if err != nil {
		return MigrateResult{}, err
	}
	chosen, err := m.chooseRemedy(ctx, plan)
	switch {
	case err != nil:
		return MigrateResult{}, fmt.Errorf("%w; nothing was written", err)
	case chosen == nil: // There is no remedy to apply.
		result, err := m.finish(ctx, plan, "")
		result.OffersFix = m.isRemedyOffered
		result.WhyNoFix = m.whyNoRemedy(plan)
		return result, err
	case request.DryRun:
		// A real run would prevent the stall, so the warning does not apply.
		plan.Preflight = slices.DeleteFunc(plan.Preflight, isStallWarning)
		result, err := m.finish(ctx, plan, "A real run would first "+chosen.action()+".")
		result.RestartsArgoCD = chosen.restartsArgoCD()
		return result, err
	}
	if err := m.checkWritable(ctx, plan); err != nil {
		return MigrateResult{}, err
	}
	done, err := m.applyRemedy(ctx, chosen)
	if err != nil {
		return MigrateResult{}, fmt.Errorf("fix the root app: %w; no app was moved, so run the same command again", err)
	}
	// The remedy has changed the repo and the values of argocd/argocd.
	m, plan, err = planMigration(ctx, m.withSameHelmfile(deps), request)
	if err != nil {
		return MigrateResult{}, fmt.Errorf("plan again after the root app's fix: %w; no app was moved", err)
	}
	if chosen.restartsArgoCD() {
		excuseOwnSync(plan) // The remedy has started a sync of Argo CD's own app, which needs no warning.
	}
	result, err := m.finish(ctx, plan, done)
	result.RestartsArgoCD = chosen.restartsArgoCD()
	return result, err
}

// migration is one plan of Migrate, with its inputs.
type migration struct {
	objectPlanner
	request MigrateRequest
	input   migrate.Input
	// deployedArgoCD returns the version of Argo CD that comes with the platform's charts, or "".
	deployedArgoCD func() string
	// isRemedyOffered is set by chooseRemedy.
	isRemedyOffered bool
	// configChanges is set by planHelmSetting.
	configChanges []gitrepo.Change
	// clusterUID is "" if the input does not tell which cluster it is from. guardChanges is set by planGuard.
	clusterUID   string
	guardChanges []gitrepo.Change
}

// planMigration opens the repo, reads the inputs and plans the migration. It returns the state of the run and the plan.
func planMigration(ctx context.Context, deps Deps, request MigrateRequest) (*migration, *migrate.Plan, error) {
	r, err := deps.open(ctx, request.Write)
	if err != nil {
		return nil, nil, err
	}
	if err := request.Backup.check(r); err != nil {
		return nil, nil, err
	}
	if request.Push {
		if err := r.checkSettingsCommitted(ctx); err != nil {
			return nil, nil, err
		}
	}
	m := &migration{objectPlanner: objectPlanner{run: r, Objects: request.Objects}, request: request}
	m.input, err = m.read(ctx)
	if err != nil {
		return nil, nil, err
	}
	if request.Unattended {
		// Config.Secrets holds the exceptions from the secret check. They cover only values that a person has seen in git.
		withoutExceptions := *m.input.Config
		withoutExceptions.Secrets = nil
		m.input.Config = &withoutExceptions
	}
	accept, err := inventory.IDs(request.Accept, inventory.PlatformApps(m.input.Applications))
	if err != nil {
		return nil, nil, fmt.Errorf("--accept-introduced: %w", err)
	}
	options := request.Options
	options.Accept = append(accept, options.Accept...)
	options.WorkTree = request.NoCommit
	options.Push = request.Push
	options.Progress = deps.Progress
	plan, err := migrate.New(ctx, m.input, options)
	if err != nil {
		return nil, nil, err
	}
	if err := m.planHelmSetting(ctx, plan); err != nil {
		return nil, nil, err
	}
	return m, plan, m.planGuard(plan)
}

// withSameHelmfile returns a copy of deps whose Helmfile function returns the output that m has already read. Running
// helmfile again would be slow, and output that came from a pipe cannot be read twice.
func (m *migration) withSameHelmfile(deps Deps) Deps {
	if deps.Helmfile != nil {
		deps.Helmfile = func(context.Context) (*release.Registry, migrate.Managed, error) {
			return m.input.Registry, m.input.Managed, nil
		}
	}
	return deps
}

// finish writes the plan and returns the result. It writes nothing if the preflight has failed (Refused), or if a blocked
// app or part stops the plan (Held). rootAppFix is a sentence about the remedy, for the report.
func (m *migration) finish(ctx context.Context, plan *migrate.Plan, rootAppFix string) (MigrateResult, error) {
	result := MigrateResult{Plan: plan, RootAppFix: rootAppFix}
	switch {
	case plan.Refused():
		result.Status = Refused
		return result, nil
	case plan.Held():
		result.Status = Held
		return result, nil
	}
	var err error
	result.Decision, err = m.decide(ctx, plan)
	if err != nil {
		return result, err
	}
	if result.Decision.Answer != decision.GoOn && !m.write.DryRun {
		result.Status = Declined
		return result, nil
	}
	result.Written, err = m.apply(ctx, plan)
	return result, err
}

// decide returns what becomes of a plan without errors. It asks a person where that is needed and possible.
func (m *migration) decide(ctx context.Context, plan *migrate.Plan) (decision.Decision, error) {
	if plan.Summary.Migrate == 0 { // Such a run changes nothing that the preflight is about.
		return decision.Decision{}, nil
	}
	brought := slices.Clone(plan.Preflight)
	// The push of such a commit is a step of the handover, in which bootstrap replaces the root app with one that does not stall.
	awaitsHandover := plan.Artifacts != nil && !m.write.Push
	isAssumed := !m.input.Cluster.ShowsCompareOptions() // An assumption alone stops nothing.
	if awaitsHandover || isAssumed {
		brought = slices.DeleteFunc(brought, isStallWarning)
	}
	for _, a := range plan.Apps {
		if a.Action == migrate.Migrate {
			brought = append(brought, a.Findings...)
		}
	}
	d := decision.Decide(decision.Writer{HasAgreed: m.request.HasAgreed}, brought...)
	if d.Answer != decision.Ask || m.request.Ask == nil || m.write.DryRun {
		return d, nil
	}
	agreed, err := m.request.Ask(ctx, d)
	if agreed {
		return decision.Decision{}, nil
	}
	return d, err
}

// apply writes the backup and commits the plan. If the request asks for it, apply also pushes and waits for the apps.
// It records the commit in plan, and removes the backup again if nothing was written.
func (m *migration) apply(ctx context.Context, plan *migrate.Plan) (Written, error) {
	backup := m.request.Backup
	files := commit.Plan{Changes: slices.Concat(m.configChanges, m.guardChanges, plan.Changes()), Message: plan.Message(), Explain: true}
	if len(m.configChanges) > 0 {
		files.Message += helmRecord
	}
	if len(m.guardChanges) > 0 {
		files.Message += guardRecord
	}
	if m.request.SkipCI {
		files.Message = commit.SkipCI(files.Message)
	}
	files.Inputs = []string{layout.SettingsFile}
	if len(files.Changes) == 0 {
		// The result "nothing to do" must be true of the remote too, where someone may have rolled the apps back.
		for _, name := range appsToAwait(plan) {
			files.Inputs = append(files.Inputs, layout.Application{Name: name}.Path())
		}
	}
	files.Refusal = backup.checkUnused(plan)
	if files.Refusal == nil && !m.write.DryRun {
		files.Refusal = backup.write(plan, m.run)
	}
	written, err := m.commit(ctx, files)
	plan.Commit = written.Commit
	plan.Git = written.Git
	if written.Pushed != nil {
		plan.Pushed = migrate.NewPushed(*written.Pushed)
	}
	wroteWithoutCommit := m.write.NoCommit && err == nil
	switch {
	case plan.Commit == "" && !wroteWithoutCommit: // Nothing was written.
		err = errors.Join(err, removeBackup(plan))
	case plan.Commit != "":
		m.WarnIfUncommitted(m.repo, layout.ConfigFile)
	}
	if err != nil {
		return written, err
	}
	err = m.await(ctx, &written, plan.RootApp.Name, appsToAwait(plan))
	return written, err
}

// appsToAwait returns the names of the Applications that will read the pushed commit.
func appsToAwait(plan *migrate.Plan) []string {
	var names []string
	for _, a := range plan.Apps {
		// An app that reads a former values repo never gets this commit.
		readsOtherRepo := slices.ContainsFunc(a.Findings, func(f finding.Finding) bool { return f.Rule == "values-repo-other" })
		alreadyReadsThisRepo := a.Action == migrate.Unchanged && !readsOtherRepo
		if a.Action == migrate.Migrate || alreadyReadsThisRepo {
			names = append(names, a.Application)
		}
	}
	return names
}
