package controller

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// moveNew migrates the apps that are still inline. It never undoes a rollback.
func (r *round) moveNew(ctx context.Context) error {
	if !r.MoveNew {
		return nil
	}
	apps, err := r.movable(ctx)
	if err != nil || len(apps) == 0 {
		return err
	}
	options := migrate.Options{Apps: apps, KeepGoing: true, RootApp: r.RootApp}
	request := move.MigrateRequest{Write: r.write(), Options: options, Helm: r.helm, SkipCI: true, Unattended: true}
	result, err := move.Migrate(ctx, r.deps(), request)
	if result.Plan == nil {
		return err
	}
	for _, a := range result.Plan.Apps {
		switch {
		case a.Action == migrate.Blocked:
			r.hold(a.App, withManualMove(a))
		case a.Action == migrate.Migrate && result.Status == move.Refused:
			r.hold(a.App, result.Plan.Preflight)
		case a.Action == migrate.Migrate && result.Status == move.Declined:
			r.hold(a.App, result.Decision.Causes)
		case a.Action == migrate.Migrate && result.Pushed != nil:
			r.refresher.names = append(r.refresher.names, a.Application)
		default:
			continue
		}
		r.notes = slices.DeleteFunc(r.notes, func(f finding.Finding) bool { return f.App == a.App })
	}
	r.logCommit(result.Written, commit.SkipCI(result.Plan.Message()))
	return err
}

// withManualMove returns the findings of a blocked app. For a secret, it says that an exception alone is not enough.
func withManualMove(a migrate.App) []finding.Finding {
	findings := slices.Clone(a.Findings)
	for i, f := range findings {
		if strings.HasPrefix(f.Rule, "secret-") {
			findings[i].Next = "use a reference; or accept the value in " + layout.ConfigFile + ", and move the app yourself: " +
				finding.Command("kubectl apl migrate", a.App, "--push")
		}
	}
	return findings
}

// movable returns the inline apps that no rollback has taken out of git. If a rollback has left no app in git, it
// returns none: the platform as a whole is rolled back, until someone runs migrate again.
func (r *round) movable(ctx context.Context) ([]string, error) {
	if len(r.inline) == 0 {
		return nil, nil
	}
	repo, err := r.clone.Open()
	if err != nil {
		return nil, err
	}
	files, err := repo.HeadFiles(ctx, "env")
	if err != nil {
		return nil, err
	}
	var names []string
	anyRolledBack := false
	for _, id := range r.inline {
		rolledBack, err := r.rolledBack(ctx, id, files)
		if err != nil {
			return nil, err
		}
		if rolledBack {
			anyRolledBack = true
			continue
		}
		names = append(names, id.String())
	}
	inGit, _ := inventory.AppsWithValues(files)
	if anyRolledBack && len(inGit) == 0 {
		return nil, nil
	}
	return names, nil
}

// rolledBack reports whether a person has taken an inline app out of git. The controller removes only the Application
// file of a disabled app, so it was also a person if that app's value files are no longer among the files.
func (r *round) rolledBack(ctx context.Context, id app.ID, files []string) (bool, error) {
	removal, err := r.clone.LastChange(ctx, layout.ApplicationFile(id))
	if err != nil || removal.ID == "" {
		return false, err
	}
	return removal.Author != controllerstatus.Name || !slices.Contains(files, layout.ManagedFile(id)), nil
}
