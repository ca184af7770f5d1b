package move

import (
	"cmp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/reconcile"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// findValuesRepo sets the repo that the Application files follow: the root app's, unless the git Secret or a flag
// names another. The operator changes both in a move, so one alone may be a mistake or only half of the move.
func (in *planInput) findValuesRepo(apps []*argocd.Application, request ReconcileRequest) {
	name := cmp.Or(request.RootApp, argocd.RootApp)
	root, found := syncedRepo(apps, name)
	if !found {
		return
	}
	warn := func(message string, next finding.Advice) {
		in.findings = append(in.findings, finding.Finding{Rule: argocd.RuleRepoDiffers, Severity: finding.Warning,
			Message: "the Application files keep their values repo: the root app " + name + " syncs " + root.String() + ", " + message, Next: next})
	}
	flags := argocd.ValuesRepo{URL: request.Options.ValuesURL, Revision: request.Options.ValuesRevision}
	switch {
	case !agrees(root, request.GitSecret):
		warn("but the git Secret names "+filled(request.GitSecret, root).String(),
			"wait for apl-operator to point the root app there, or correct the git Secret")
	case !agrees(root, flags):
		warn("but the flags or "+layout.ConfigFile+" name "+filled(flags, root).String(),
			"if the repo has moved, update --values-repo-url and --values-revision, or inputs: in "+layout.ConfigFile)
	case argocd.CheckRepoURL(root.URL) != nil || argocd.CheckRevision(root.Revision) != nil:
		warn("which is not a valid git URL and revision", "correct the root app's source")
	case argocd.RedactURL(root.URL) != root.URL:
		warn("and that URL has credentials", "move the credentials to an Argo CD repository Secret")
	default:
		in.ValuesRepo = root
	}
}

// excuseGitHost drops the advice to migrate an app that serves the values repo, because it should stay inline.
func (in *planInput) excuseGitHost(plan *reconcile.Plan) {
	advisesMove := func(f finding.Finding) bool { return f.Rule == "app-not-in-git" && f.File == "" }
	for i := range plan.Apps {
		a := &plan.Apps[i]
		id, _ := app.Parse(a.App) // A plan has only valid IDs.
		if slices.Contains(in.gitHost, id) && slices.ContainsFunc(a.Findings, advisesMove) {
			a.Reason = "git host: it serves the values repo"
			a.Findings = slices.DeleteFunc(a.Findings, advisesMove)
		}
	}
}

// syncedRepo returns the repo from which the named Application syncs the Application files.
func syncedRepo(apps []*argocd.Application, name string) (argocd.ValuesRepo, bool) {
	root, found := argocd.Find(apps, name)
	if !found {
		return argocd.ValuesRepo{}, false
	}
	branch := liveapps.RootBranch(root)
	return argocd.ValuesRepo{URL: branch.URL, Revision: branch.Revision}, branch.URL != ""
}

// agrees reports whether the fields that are set in named match the root app's repo.
func agrees(root, named argocd.ValuesRepo) bool {
	return !liveapps.Branch{URL: root.URL, Revision: root.Revision}.Differs(liveapps.Branch{URL: named.URL, Revision: named.Revision})
}

func filled(repo, defaults argocd.ValuesRepo) argocd.ValuesRepo {
	return argocd.ValuesRepo{URL: cmp.Or(repo.URL, defaults.URL), Revision: cmp.Or(repo.Revision, defaults.Revision)}
}
