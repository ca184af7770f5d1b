package rollback

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// keepFile is a placeholder that keeps the folder of Application files in git. Without the folder, the root app cannot
// read the commit, and apl-operator deletes the root app.
const keepFile = layout.ApplicationsDir + "/.gitkeep"

// pushes reports whether the file removal is pushed before the cluster is changed.
func (p *Plan) pushes() bool { return p.in.Await != nil }

// applyGitFirst removes the Application files, waits until the root app has read that commit, and restores the apps. It
// removes the value files last, so that Argo CD can render every app even if the run is interrupted.
func (p *Plan) applyGitFirst(ctx context.Context, onStep func(a *App, s Step)) error {
	var applications, valueFiles []gitrepo.Change
	for _, change := range p.changes {
		if strings.HasPrefix(change.Path, layout.ApplicationsDir+"/") || change.Path == layout.GuardFile {
			applications = append(applications, change)
		} else {
			valueFiles = append(valueFiles, change)
		}
	}
	const first = "Take %s out of the root app [ci skip]\n\nWritten by kubectl apl rollback. The live Applications stay, and go back " +
		"to inline values\nonce the root app has read this commit.\n\n"
	if err := p.push(ctx, applications, first); err != nil {
		return err
	}
	p.rootHasRead = true
	for i := range p.Apps { // include restored apps: the root app may have reapplied their files after planning
		if p.Apps[i].Action == actionDisabled || p.Apps[i].Action == actionAbandoned {
			continue
		}
		if err := p.restore(ctx, &p.Apps[i], onStep); err != nil {
			return fmt.Errorf("roll back %s: %w", p.Apps[i].App, err)
		}
	}
	if len(valueFiles) == 0 {
		return nil
	}
	return p.push(ctx, valueFiles, restoredSubject+" [ci skip]"+restoredBody)
}

// push commits the changes, pushes the branch, and waits for the root app. It pushes even if nothing changed.
func (p *Plan) push(ctx context.Context, changes []gitrepo.Change, format string) error {
	plan := commit.Plan{Changes: changes, Message: p.commitMessage(format, changes), Push: true}
	for i := range p.Apps { // the push must fail if the remote changed these files
		plan.Inputs = append(plan.Inputs, p.Apps[i].paths()...)
	}
	r, err := commit.Apply(ctx, p.in.Repo, plan)
	if r.Commit != "" {
		p.Commit = r.Commit
	}
	if err = commit.Failure(err); err != nil {
		return err
	}
	return p.in.Await(ctx, p.RootApp, *r.Pushed)
}

// keepFolder adds keepFile to the plan if the root app's folder would otherwise be empty.
func (p *Plan) keepFolder(ctx context.Context) error {
	root, err := liveapps.Get(ctx, p.in.Cluster, p.in.Namespace, p.RootApp)
	if err != nil {
		return err
	}
	folder := path.Dir(layout.ApplicationsDir)
	if root != nil && !root.Syncs(folder) {
		folder = layout.ApplicationsDir
	}
	files, err := p.in.Repo.(*gitrepo.Repo).HeadFiles(ctx, folder)
	if err != nil {
		return fmt.Errorf("list the Application files in HEAD: %w", err)
	}
	stays := func(file string) bool { return !slices.Contains(p.Files, file) }
	if (root != nil || len(files) > 0) && !slices.ContainsFunc(files, stays) {
		p.changes = append(p.changes, gitrepo.Change{Path: keepFile})
	}
	return nil
}

// checkGitFirst checks the preconditions of a rollback that pushes first. The root app and apl-operator may keep
// running, because neither applies a deleted file.
func (p *Plan) checkGitFirst(a *App, root *argocd.Application, inGit bool) error {
	if p.rootHasRead {
		if inGit {
			a.refuse(RuleRootApp, "the root app "+p.RootApp+" still finds the Application in git", "run "+finding.Command("git pull")+
				", and look for a second file that defines it")
		}
		return nil
	}
	name := layout.ApplicationFile(a.id)
	text, found, err := p.in.Repo.HeadFile(name)
	if err != nil {
		return fmt.Errorf("read %s in HEAD: %w", name, err)
	}
	_, _, by := a.target.tracked(a.live, p.label)
	unprotected := by != "" && !a.live.Protected()
	object, _ := values.DecodeObject(name, text) // the root app does not apply an invalid file
	if file, err := argocd.New(object); found && err == nil && !file.Protected() {
		unprotected = true
	}
	if unprotected && root != nil && (inGit || found) {
		a.refuse(RuleRootApp, "the root app "+p.RootApp+" would delete the Application with its file: it is not protected",
			"set the annotation "+argocd.SyncOptionsAnnotation+": Prune=false,Delete=false in its file, push, and wait until it is applied")
	}
	return nil
}
