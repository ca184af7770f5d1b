package rollback

import (
	"context"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// checkPreconditions refuses a rollback that would be reverted at once. That happens if the root app auto-syncs the
// app's files or is syncing now. It also happens if apl-operator would turn the root app's auto-sync back on.
//
// In every reconcile round, apl-operator applies the root app with auto-sync enabled. This matters only while the app's
// files are in git. Once they are gone, the operator may keep running: it applies the inline form that the rollback
// restores.
func (p *Plan) checkPreconditions(ctx context.Context, a *App) error {
	changesNoApplication := a.Action == actionDisabled || a.Action == actionAbandoned || (a.Action == Restored && !p.pushes())
	if a.Action == Refused || changesNoApplication {
		return nil
	}
	root, err := liveapps.Get(ctx, p.in.Cluster, p.in.Namespace, p.RootApp)
	if err != nil {
		return err
	}
	inGit, err := p.inGit(root, a)
	if err != nil {
		return err
	}
	if p.pushes() {
		return p.checkGitFirst(a, root, inGit)
	}
	if root != nil {
		p.checkRootApp(a, root, inGit)
	}
	if !inGit || !p.operatorManages(root) {
		return nil
	}
	o, err := liveapps.ReadOperator(ctx, p.in.Cluster, p.in.Namespace)
	message := o.Message("would restore auto-sync on " + p.RootApp + ", undoing the rollback")
	next := "pass --push, which needs no pause; or pause it until the file removal is pushed: " + o.Pause
	switch {
	case err != nil, !o.Active:
	case o.Running():
		a.refuse(RuleOperator, message, next)
	case p.options.AcceptOperator:
		a.add(finding.Finding{Rule: RuleOperator, Severity: finding.Warning, Message: message})
	default:
		a.refuse(RuleOperator, message, "rerun with permission to read its Deployment; "+next+"; or pass --accept-operator")
	}
	return err
}

// inGit reports whether the root app found the app's file in git at its last comparison. If there was no comparison
// yet, inGit checks HEAD of the values repo. Without a repo, it assumes that the file exists.
func (p *Plan) inGit(root *argocd.Application, a *App) (bool, error) {
	if root != nil {
		if c := root.Child(p.in.Namespace, a.Application); c.Listed || root.Compared() {
			return c.Listed && !c.Gone, nil
		}
	}
	if p.in.Repo == nil {
		return true, nil
	}
	path := layout.ApplicationFile(a.id)
	_, found, err := p.in.Repo.HeadFile(path)
	if err != nil {
		return false, fmt.Errorf("read %s in HEAD: %w", path, err)
	}
	return found, nil
}

func (p *Plan) checkRootApp(a *App, root *argocd.Application, inGit bool) {
	name := root.Name()
	switch {
	case root.Deleting():
		a.refuse(RuleRootApp, fmt.Sprintf("the root app %s is being deleted", name),
			"wait until it is gone; protected Applications stay")
	case root.Syncing():
		a.refuse(RuleRootApp, fmt.Sprintf("the root app %s is syncing", name), "wait for the sync to finish")
	case inGit && root.Automated():
		a.refuse(RuleRootApp, fmt.Sprintf("auto-sync of the root app %s would undo the rollback", name),
			finding.Advicef("pass --push, which removes the files from git first; or turn it off: %s", argocd.EndAutomation(p.in.Namespace, name)))
	}
}

// operatorManages reports whether apl-operator applies the root app in every round.
func (p *Plan) operatorManages(root *argocd.Application) bool {
	if root == nil {
		return strings.HasPrefix(p.RootApp, "gitops-ns-")
	}
	class, _ := root.Class()
	return class == argocd.GitOps
}
