package controller

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/controller/state"
	"github.com/kubectl-apl/kubectl-apl/internal/git"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/migrate"
)

// moveNew migrates the apps that are still inline. It skips an app if a user removed its file, as a rollback does.
func (r *round) moveNew(ctx context.Context) error {
	if !r.MoveNew {
		return nil
	}
	options := migrate.Options{KeepGoing: true, RootApp: r.RootApp}
	for _, id := range r.inline {
		last, err := r.clone.LastChange(ctx, layout.ApplicationFile(id))
		if err != nil {
			return err
		}
		if last.ID == "" || last.Author == state.Name {
			options.Apps = append(options.Apps, id.String())
		}
	}
	if len(options.Apps) == 0 {
		return nil
	}
	request := workflow.MigrateRequest{Write: r.write(), Options: options, Helm: r.helm, SkipCI: true}
	result, err := workflow.Migrate(ctx, r.deps(), request)
	if result.Plan == nil {
		return err
	}
	for _, a := range result.Plan.Apps {
		switch {
		case a.Action == migrate.Blocked:
			r.hold(a.App, a.Findings)
		case a.Action == migrate.Migrate && result.Status == workflow.Refused:
			r.hold(a.App, result.Plan.Preflight)
		case a.Action == migrate.Migrate && result.Pushed != nil:
			r.refresher.names = append(r.refresher.names, a.Application)
		default:
			continue
		}
		r.notes = slices.DeleteFunc(r.notes, func(f finding.Finding) bool { return f.App == a.App })
	}
	r.logCommit(result.Written, git.SkipCI(result.Plan.Message()))
	return err
}
