package move

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/move/reconcile"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/clusterguard"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// This file plans the guard of package clusterguard, for migrate and reconcile.

// guardRecord is the paragraph of a move's commit message for the guard.
const guardRecord = "\nAdds " + layout.GuardFile + ", so that a reinstall does not get these values.\n"

// guardState compares the guard in git with the cluster that a run reads.
type guardState struct {
	// inGit and ofCluster are uids. Each is "" if it is not known.
	inGit, ofCluster string
	exists           bool
}

// readGuard reads the committed guard, so that a run commits one that an earlier run has left in the work tree.
func (r *run) readGuard(ofCluster string) (g guardState, err error) {
	read := r.repo.HeadFile
	if r.write.NoCommit {
		read = r.repo.ReadFile
	}
	g.ofCluster = ofCluster
	g.inGit, g.exists, err = clusterguard.Read(read)
	return g, err
}

// isMissing reports whether the run can add a guard. A file that someone has made no guard stays, as their choice.
func (g guardState) isMissing() bool { return !g.exists && g.ofCluster != "" }

func (g guardState) isOfOtherCluster() bool {
	return clusterguard.Differ(g.inGit, g.ofCluster)
}

func (g guardState) change() gitrepo.Change {
	return gitrepo.Change{Path: layout.GuardFile, Data: clusterguard.Text(g.ofCluster)}
}

// planGuard adds the guard to a move that writes files.
func (m *migration) planGuard(plan *migrate.Plan) error {
	guard, err := m.readGuard(m.clusterUID)
	switch {
	case err != nil:
		return err
	case guard.isOfOtherCluster():
		plan.Preflight = append(plan.Preflight, finding.Finding{Rule: clusterguard.RuleOther, Severity: finding.Error, File: layout.GuardFile,
			Message: clusterguard.OtherCluster + ", so the root app applies nothing",
			Next:    "check --context; after a reinstall, run " + finding.Command("kubectl apl reconcile --push") + " first"})
	case guard.isMissing() && plan.Summary.Files > 0:
		m.guardChanges = []gitrepo.Change{guard.change()}
		plan.Summary.Files++
	}
	return nil
}

// checkCluster refuses a cluster whose apps read git, although the guard names another one. It is then no reinstall, but the wrong
// context, or a cluster that has been replaced and still runs.
func (g guardState) checkCluster(apps []*argocd.Application) error {
	readsGit := func(a *argocd.Application) bool {
		_, isMoved := a.InNewForm()
		return isMoved
	}
	if !g.isOfOtherCluster() || !slices.ContainsFunc(apps, readsGit) {
		return nil
	}
	return finding.Errorf("%s, and the apps of this one read a values repo already; check --context, and run %s; "+
		"if this cluster has replaced the other, delete %s and commit that", clusterguard.OtherCluster, finding.Command("git pull"), layout.GuardFile)
}

// planGuard adds the change of the guard to a plan that is otherwise complete.
func (g guardState) planGuard(plan *reconcile.Plan, isRestore bool, hasFile func(app.ID) bool) {
	switch {
	case isRestore && g.exists && !hasErrors(plan):
		plan.SetGuard(reconcile.DeleteFile, gitrepo.Change{Path: layout.GuardFile, Delete: true})
	case isRestore:
	case g.isOfOtherCluster() && hasErrors(plan):
		// This is no error, because a person can answer those about overrides only once the new managed values are in git.
		plan.Findings = append(plan.Findings, finding.Finding{Rule: clusterguard.RuleOther, Severity: finding.Warning, File: layout.GuardFile,
			Message: clusterguard.OtherCluster + ", so the apps run without their overrides until every app has this cluster's values",
			Next:    "answer the errors, and run " + finding.Command("kubectl apl reconcile --push") + " again"})
	case g.isOfOtherCluster():
		plan.SetGuard(reconcile.UpdateFile, g.change())
	case g.isMissing() && keepsAnyApp(plan, hasFile):
		plan.SetGuard(reconcile.CreateFile, g.change())
	}
}

// hasErrors reports whether a plan leaves any app with an old setting. That includes the errors about overrides, which block no app.
func hasErrors(plan *reconcile.Plan) bool {
	return plan.Blocked() || slices.ContainsFunc(plan.Apps, func(a reconcile.App) bool { return finding.HasError(a.Findings) })
}

// inTheWay returns what keeps the guard of another cluster in git after a plan: the apps with an error, or else words for the other
// errors. It returns nil if the root app can sync.
func (g guardState) inTheWay(plan *reconcile.Plan) (names []string) {
	if !g.isOfOtherCluster() || plan.Guard != nil {
		return nil
	}
	for _, a := range plan.Apps {
		isErrorOfApp := func(f finding.Finding) bool { return f.App == a.App && f.Severity == finding.Error }
		if finding.HasError(a.Findings) || slices.ContainsFunc(plan.Findings, isErrorOfApp) {
			names = append(names, a.App)
		}
	}
	if names == nil {
		return []string{"the errors below"}
	}
	return names
}

// checkRootCanSync returns an error that wraps synced.ErrStuck if a commit has the guard of another cluster. A wait would be in vain.
func (r *run) checkRootCanSync(ctx context.Context, client *cluster.Client, commit string) error {
	var g guardState
	g.inGit, _, _ = clusterguard.Read(func(path string) ([]byte, bool, error) { return r.repo.FileAt(ctx, commit, path) }) // After an error, the wait tells.
	if g.inGit == "" {
		return nil
	}
	g.ofCluster, _ = client.NamespaceUID(ctx, clusterguard.Namespace) // The wait reports a cluster that does not answer.
	if !g.isOfOtherCluster() {
		return nil
	}
	return fmt.Errorf("%w: %s, so the root app applies nothing", synced.ErrStuck, clusterguard.OtherCluster)
}

// keepsAnyApp reports whether git has an Application file of an app after a plan.
func keepsAnyApp(plan *reconcile.Plan, hasFile func(app.ID) bool) bool {
	return slices.ContainsFunc(plan.Apps, func(a reconcile.App) bool {
		id, _ := app.Parse(a.App) // A plan has only valid IDs.
		return a.Action == reconcile.Add || (a.Action != reconcile.Remove && hasFile(id))
	})
}

// completePlan checks a plan for a new cluster, and then plans the guard. It returns the commands that answer the errors about overrides.
func (r *run) completePlan(ctx context.Context, in planInput, plan *reconcile.Plan, review *reviewer, isRestore bool) (answers []finding.Advice, err error) {
	if isRestore || in.guard.isOfOtherCluster() {
		answers, err = r.checkRestore(ctx, in, plan, review)
		if err != nil {
			return nil, err
		}
	}
	in.guard.planGuard(plan, isRestore, func(id app.ID) bool {
		_, found, _ := r.repo.HeadFile(layout.ApplicationFile(id)) // The plan reports a file that cannot be read.
		return found
	})
	return answers, nil
}
