package status

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/preflight"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/artifactapps"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// reasonOf returns the explanation and next command for the app's stage.
func (r *reporter) reasonOf(a *App, e evidence) reason {
	switch a.Stage {
	case Inline:
		if strings.HasSuffix(a.App, "-artifacts") {
			return inlineArtifacts(e.live)
		}
		if e.live != nil {
			if owner, owned := e.live.Owner(); owned {
				return reason{codeNotMoved, "ApplicationSet " + owner + " generates it; migrate its template instead", "", false}
			}
		}
		if a.Application == argocd.OperatorApp {
			return reason{codeNotMoved, "upgrades itself; migrate skips it unless named", finding.Command("kubectl apl migrate --help"), false}
		}
		if e.live != nil && e.live.HasSources() {
			return reason{codeNotMoved, "has several sources and no value files from the values repo", finding.Command("kubectl apl migrate --help"), false}
		}
		return reason{codeNotMoved, "not migrated yet", finding.Command("kubectl apl migrate --help"), false}
	case Written, Adopted:
		return r.notSynced(a.Application, e)
	case Leftover:
		return r.dropSource(a, codeLeftoverSource, "unused spec.source remains in addition to spec.sources")
	case Reverted:
		if e.live.HasSources() {
			return r.dropSource(a, codeReverted, a.RevertedBy+" restored spec.source: "+preflight.WriterOf(argocd.Manager{Name: a.RevertedBy}).Means)
		}
		who := "something reverted"
		if a.RevertedBy != "" {
			who = a.RevertedBy + " reverted"
		}
		return reason{codeReverted, who + " the Application to inline values", r.refreshCommand(r.in.RootApp), true}
	}
	return reason{}
}

// inlineArtifacts explains why an -artifacts release is inline. Its Application can be nil.
func inlineArtifacts(live *argocd.Application) reason {
	if live != nil && artifactapps.StaysInline([]byte(live.LiveValues().Text)) != "" {
		return reason{codeNotMoved, "contains a Secret with data, so its values stay inline", "", false}
	}
	return reason{codeNotMoved, "not migrated yet; it needs --with-artifacts", finding.Command("kubectl apl migrate --help"), false}
}

// dropSource returns a reason whose next command removes a leftover spec.source.
func (r *reporter) dropSource(a *App, code controllerstatus.Reason, why string) reason {
	return reason{code, why, r.handoffCommand("app/" + a.App), true}
}

// notSynced explains why the root app does not apply an app's Application file.
func (r *reporter) notSynced(name string, e evidence) reason {
	root := r.in.RootApp
	held := r.notPushed(name)
	noRoot := "not synced from git, because the root app " + root + " is missing from the cluster"
	switch {
	case e.root == nil && e.file && held.waits && (r.pushed != nil || r.committed != nil && !r.committed[name]):
		return reason{held.code, "its Application file " + held.why, held.next, true}
	case e.root == nil && root == argocd.RootApp && r.in.Operator.Running():
		return reason{codeNoRootApp, "waiting for apl-operator to create the root app " + root, finding.Command("kubectl apl status --watch"), true}
	case e.root == nil && r.in.Repo == nil:
		return reason{codeNoRootApp, noRoot, finding.Command("kubectl apl bootstrap --help"), true}
	case e.root == nil:
		return reason{codeNoRootApp, noRoot, r.withRoot(finding.Command("kubectl apl bootstrap")), true}
	case e.root.Reported().Sync == "" && !r.trouble(e.root).waits:
		return reason{controllerstatus.NotApplied, "waiting for Argo CD to refresh the root app " + root,
			finding.Command("kubectl get pods -n", r.in.Namespace), true}
	case !e.root.Compared():
		return r.rootFailing(e.root)
	case !e.inGit && e.file && held.waits:
		return reason{held.code, "the root app " + root + " cannot find the Application file: it " + held.why, held.next, true}
	case e.live != nil && !e.inGit:
		return reason{controllerstatus.FilesMissing, "the root app " + root + " cannot find the Application file in git", r.refreshCommand(root), true}
	case !e.root.Automated():
		return reason{CodeAutoSyncOff, "the root app " + root + " has auto-sync off", r.handoffCommand("apps"), true}
	case e.live == nil && !e.file:
		return reason{codeNoApplication, "has value files, but no Application in the repo or the cluster",
			finding.Command("kubectl apl validate"), true}
	}
	return reason{controllerstatus.NotApplied, "the root app " + root + " has not applied its Application file" + r.detail(e.root), r.syncCommand(e.root), true}
}

// notPushed explains why the remote lacks an Application file. It returns the zero reason if the file is pushed.
func (r *reporter) notPushed(name string) reason {
	switch {
	case r.committed != nil && !r.committed[name]:
		return reason{codeNotCommitted, "is not committed", r.git("status"), true}
	case r.pushed[name]:
		return reason{}
	}
	return reason{controllerstatus.NotPushed, "is not pushed", r.git("push"), true}
}

// rootFailing explains why the root app has no comparison. Argo CD names the object and the cause at the end of a long message.
func (r *reporter) rootFailing(root *argocd.Application) reason {
	subject := "the root app " + root.Name()
	if r.rootFailure.IsStall() {
		return reason{codeRootAppFailing, subject + " has stalled", r.rootFailure.Step(), true}
	}
	detail := r.detail(root)
	if refusal, isFailing := synced.Failing(root); isFailing {
		detail = ": " + refusal.String()
	}
	return reason{codeRootAppFailing, subject + " cannot compare the cluster with git" + detail, r.describeCommand(root.Name()), true}
}

// withRoot adds --root-app to a command, unless the root app is the default one.
func (r *reporter) withRoot(command finding.Advice) finding.Advice {
	if r.in.RootApp == argocd.RootApp {
		return command
	}
	return command.With("--root-app=" + r.in.RootApp)
}

// git returns a git command for the repo.
func (r *reporter) git(args ...string) finding.Advice { return finding.Git(r.in.RepoDir, args...) }

// describeCommand returns the command that shows the status of an Application.
func (r *reporter) describeCommand(name string) finding.Advice {
	return finding.Command("kubectl describe applications.argoproj.io", name, "-n", r.in.Namespace)
}

// refreshCommand returns the command that makes Argo CD compare an Application with git.
func (r *reporter) refreshCommand(name string) finding.Advice {
	return finding.Command("kubectl annotate applications.argoproj.io", name, "-n", r.in.Namespace, "argocd.argoproj.io/refresh=normal", "--overwrite")
}
