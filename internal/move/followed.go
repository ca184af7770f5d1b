package move

import (
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// readOverrides returns the overrides of an app, with their choices and the history of the repo.
func readOverrides(repo *gitrepo.Repo, read readFile, id app.ID, major helmversion.Major) (overridestate.App, error) {
	files := inventory.Repo{Helm: major, Read: read.existing}
	a, err := files.App(id)
	if err != nil {
		return overridestate.App{}, err
	}
	return overridestate.Load(files, a, repo.FileLog())
}

// CheckEarlierCommits tells in advance whether the branch's unpushed commits block a push of the given changes.
// If so, it returns the same error as Commit.
func (d Deps) CheckEarlierCommits(ctx context.Context, repo *gitrepo.Repo, changes []gitrepo.Change) error {
	plan := commit.Plan{Changes: changes}
	if err := d.guardFollowed(ctx, repo, &plan); err != nil {
		return err
	}
	return plan.Refusal
}

// guardFollowed keeps a push from undoing a change of the platform.
//
// A followed key is an override that takes over the platform's changes. After a rebase, an unpushed commit may lack
// the latest of those changes. guardFollowed then sets plan.Refusal. It also extends plan.Inputs; see followGuard.check.
func (d Deps) guardFollowed(ctx context.Context, repo *gitrepo.Repo, plan *commit.Plan) error {
	head, err := repo.Head()
	if err != nil {
		return err
	}
	upstream, _, err := repo.Tracked(ctx)
	if err != nil {
		return err
	}
	if upstream == "" || upstream == head.Commit {
		return nil
	}
	config, err := ReadConfig(repo)
	if err != nil {
		return err
	}
	files, err := repo.HeadFiles(ctx, layout.ValuesDir)
	if err != nil {
		return err
	}
	chooseParser(ctx, repo, config, helmversion.OfArgoCD)
	guard := followGuard{repo: repo, helm: config.Helm, plan: plan}
	guard.upstream = func(path string) ([]byte, bool, error) { return repo.FileAt(ctx, upstream, path) }
	for _, file := range files {
		if id, hasChoices := settings.OverridesOf(file); hasChoices {
			guard.check(ctx, id)
		}
	}
	return ctx.Err()
}

type followGuard struct {
	repo     *gitrepo.Repo
	helm     helmversion.Major
	upstream readFile
	plan     *commit.Plan
}

// check refuses the plan if an unpushed commit would undo the platform's change to a followed key of one app.
// It compares three versions of the app's overrides: as pushed, as committed, and as the plan would leave them.
func (g followGuard) check(ctx context.Context, id app.ID) {
	head := readFile(g.repo.HeadFile)
	committed, errCommitted := readOverrides(g.repo, head, id, g.helm)
	planned, errPlanned := readOverrides(g.repo, head.after(g.plan.Changes), id, g.helm)
	if errCommitted != nil || errPlanned != nil { // Unreadable files have no followed keys, and validate reports the files.
		return
	}
	var pushed map[string]any
	if a, err := readOverrides(g.repo, g.upstream, id, g.helm); err == nil {
		pushed = a.Custom.Values
	}
	isPushed := func(key values.Path) bool {
		old, found := values.Lookup(pushed, key)
		return found && values.Equal(old, values.At(committed.Custom.Values, key))
	}
	unpushedKeys := slices.DeleteFunc(committed.Choices.Followed(), isPushed)
	if len(unpushedKeys) == 0 {
		return
	}
	// The push must not rebase over a new change of the managed file.
	g.plan.Inputs = append(g.plan.Inputs, layout.ManagedFile(id))

	detector := secret.New()
	planned.Past = committed.Past // Judge both versions by the same git history.
	staysInConflict := map[string]bool{}
	for _, o := range planned.Overrides(ctx, detector) {
		staysInConflict[o.Path.String()] = o.State == overridestate.Conflict
	}
	for _, o := range committed.Overrides(ctx, detector) {
		isUnpushed := slices.ContainsFunc(unpushedKeys, o.Path.HasPrefix)
		isUnresolved := o.State == overridestate.Conflict && staysInConflict[o.Path.String()]
		if isUnpushed && isUnresolved {
			const format = "an unpushed commit sets %s of %s without the platform's latest change, so nothing was written or pushed; first: %s"
			g.plan.Refusal = errors.Join(g.plan.Refusal, finding.Errorf(format, detector.MaskPath(o.Path), id, o.Next))
		}
	}
}
