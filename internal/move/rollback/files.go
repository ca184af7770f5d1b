package rollback

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/move/backup"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// paths returns the app's files, in the order in which to remove them.
func (a *App) paths() []string {
	if a.Action == actionAbandoned { // Its Application reads the value files for as long as it exists.
		return []string{layout.ApplicationFile(a.id)}
	}
	return []string{layout.ApplicationFile(a.id), layout.ManagedFile(a.id), layout.CustomFile(a.id), settings.OverridesFile(a.id)}
}

func (a *App) valueFiles() []string {
	return []string{layout.ManagedFile(a.id), layout.CustomFile(a.id)}
}

// checkValueFiles refuses an app whose value files changed since the migration, because the backup's inline values lack
// those changes. It also checks apps that are already restored: their files are about to be deleted.
func (p *Plan) checkValueFiles(a *App) error {
	if p.in.Repo == nil || a.Action == Refused || p.withoutBackup() {
		return nil
	}
	var changed, unknown []string
	for _, path := range a.valueFiles() {
		data, found, err := p.in.Repo.HeadFile(path)
		if err != nil {
			return fmt.Errorf("read %s in HEAD: %w", path, err)
		}
		var was string
		if a.entry.Record != nil {
			was = a.entry.Record.Files[path]
		}
		switch {
		case !found:
		case was == "":
			unknown = append(unknown, path)
		case was != backup.Digest(path, data):
			changed = append(changed, path)
		}
	}
	p.refuseLoss(a, changed, RuleFiles, "changed in git since the migration: ",
		"copy the changes to the backup's inline values, or discard them with --force")
	p.refuseLoss(a, unknown, RuleFiles, "may have changed since the migration: ", "check "+finding.Command("git log")+
		", then pass --force")
	return nil
}

// planFileRemoval plans to delete the files of every app that is not refused.
func (p *Plan) planFileRemoval() error {
	if p.in.Repo == nil {
		return nil
	}
	for i := range p.Apps {
		a := &p.Apps[i]
		if a.Action == Refused {
			continue
		}
		for _, path := range a.paths() {
			exists, err := p.fileExists(path)
			if err != nil {
				return err
			}
			if exists {
				p.Files = append(p.Files, path)
				p.changes = append(p.changes, gitrepo.Change{Path: path, Delete: true})
			}
		}
	}
	return nil
}

// planGuardRemoval plans to delete the guard if no app stays in git.
func (p *Plan) planGuardRemoval(ctx context.Context) error {
	repo, isClone := p.in.Repo.(*gitrepo.Repo)
	if !isClone {
		return nil
	}
	files, err := repo.HeadFiles(ctx, "env")
	if p.options.WorkTree {
		files, err = repo.List("env")
	}
	if err != nil {
		return fmt.Errorf("list the files of the values repo: %w", err)
	}
	moved, _ := inventory.AppsWithValues(files)
	stays := func(id app.ID) bool { return !slices.Contains(p.Files, layout.ApplicationFile(id)) }
	if slices.Contains(files, layout.GuardFile) && !slices.ContainsFunc(moved, stays) && len(p.Apps) > 0 {
		p.Files = append(p.Files, layout.GuardFile)
		p.changes = append(p.changes, gitrepo.Change{Path: layout.GuardFile, Delete: true})
	}
	return nil
}

func (p *Plan) fileExists(path string) (bool, error) {
	_, found, err := p.in.Repo.ReadFile(path)
	if err != nil {
		return false, fmt.Errorf("read %s: %w", path, err)
	}
	if found || p.options.WorkTree {
		return found, nil
	}
	if _, found, err = p.in.Repo.HeadFile(path); err != nil {
		return false, fmt.Errorf("read %s in HEAD: %w", path, err)
	}
	return found, nil
}

// Check returns an error if the files cannot be removed from the repo. Carry calls it before the first write to the
// cluster, so that such a problem does not stop a rollback halfway.
func (p *Plan) Check(ctx context.Context) error {
	_, err := commit.Apply(ctx, p.in.Repo, commit.Plan{Changes: p.changes, DryRun: true, NoCommit: p.options.WorkTree})
	return err
}

const (
	restoredSubject = "Take %s back to inline values"
	restoredBody    = "\n\nWritten by kubectl apl rollback. The live Applications have their inline values again, and no longer read\nthese files.\n\n"
)

// commitMessage counts the apps that have changed files, inserts the count into the format, and appends their names.
func (p *Plan) commitMessage(format string, changes []gitrepo.Change) string {
	var apps []string
	for i := range p.Apps {
		paths := p.Apps[i].paths()
		if slices.ContainsFunc(changes, func(c gitrepo.Change) bool { return slices.Contains(paths, c.Path) }) {
			apps = append(apps, "* "+p.Apps[i].App+"\n")
		}
	}
	if len(apps) == 0 {
		return "Keep the folder of the root app [ci skip]\n\nWritten by kubectl apl rollback. Argo CD cannot read a commit without it.\n"
	}
	return fmt.Sprintf(format, finding.Count(len(apps), "app")) + strings.Join(apps, "")
}
