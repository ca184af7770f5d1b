//go:build e2e

package e2e

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

const (
	newApp      = "build-pipelines"
	disabledApp = "mail-mailer-cache"
	appPassword = "warm-kettle-19"
)

// owner has the rights that docs/guide/submit.md grants.
const owner = `apiVersion: v1
kind: ServiceAccount
metadata: {name: owner, namespace: docs}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: owner, namespace: apl-submissions}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: apl-submitter}
subjects: [{kind: ServiceAccount, name: owner, namespace: docs}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: owner, namespace: argocd}
rules: [{apiGroups: [argoproj.io], resources: [applications], resourceNames: [docs-wiki], verbs: [patch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: owner, namespace: argocd}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: owner}
subjects: [{kind: ServiceAccount, name: owner, namespace: docs}]
`

// TestController changes a moved platform only through its console and its operator. It refreshes no Application, and
// the commands that write are the owner's submit, those of tellHistory, and those that take the artifacts back and hand
// them over.
func TestController(t *testing.T) {
	t.Parallel()
	u := startUnattended(t)
	u.patience = 90 * time.Second
	u.Install(t, []byte(owner))
	lives := map[string]func() []watch.Event{}
	for _, name := range []string{disabledApp, disabledApp + "-artifacts"} {
		lives[name] = u.record(u.apps, metav1.ListOptions{FieldSelector: "metadata.name=" + name})
	}
	for _, stage := range []struct {
		name string
		run  func()
	}{
		{"ConsoleChange", u.consoleChange},
		{"RawValue", u.rawValue},
		{"ArtifactsChange", u.changeArtifacts},
		{"Upgrade", u.upgrade},
		{"ValuesRepoMoves", u.moveValuesRepo},
		{"DisabledApp", u.disableApp},
		{"NewApp", u.enableApp},
		{"Submission", u.submit},
		{"Password", u.holdPassword},
		{"SyncPolicy", u.changeSyncPolicy},
		{"ArtifactsRollback", u.rollBackArtifacts},
		{"DeletedApplication", u.deleteApplication},
		{"History", u.tellHistory},
	} {
		u.stage(stage.name, func(*platform) {
			defer u.logControllerIfFailed()
			stage.run()
		})
		if stage.name == "Upgrade" { // A process that a stage starts would end with that stage.
			u.webhook.start()
		}
	}

	for name, events := range lives {
		if err := hasLife(events(), watch.Added, watch.Deleted); err != nil {
			t.Errorf("%s must be deleted once, and stay gone: %v", name, err)
		}
	}
	u.waitUntilSynced()
	u.eventually(func() error { return contains("behind: "+u.metric("apps_behind")+".", "behind: 0.") })
	u.run("cd values; git pull -q; kubectl-apl status; kubectl-apl reconcile --check; kubectl-apl validate --charts ../platform")
	for _, unwanted := range []string{`"level":"ERROR"`, "forbidden", "not published"} {
		if strings.Contains(u.log(), unwanted) {
			t.Errorf("the controller's log has %s", unwanted)
		}
	}
	u.stage("UpgradeWithoutPause", func(*platform) { u.upgradeWithoutPause() })
	u.stage("ArtifactsHandover", func(*platform) { u.handOverArtifacts() })
}

func (u *unattended) consoleChange() {
	settings := u.setApp("wiki", "resources: {limits: {cpu: 750m}}")
	u.reaches("docs", "wiki", "cpu:750m")
	commit := u.onlyCommit(settings, "Update wiki: resources.limits.cpu")
	u.check(contains(commit.Body, settings[:7]))
}

// rawValue changes a value that migrate has copied to the custom file, where it would hide the change.
func (u *unattended) rawValue() {
	u.check(contains(u.git.File(u.t, "env/values/edge-router/edge-router/values.custom.yaml"), "worker-processes: two"))
	settings := u.setApp("edge-router", "_rawValues: {config: {worker-processes: four}}")
	u.routerRuns("four")
	u.onlyCommit(settings, "Update edge-router: config.worker-processes")
}

// moveValuesRepo does what the console does: it pushes the repo to another server, and changes the git Secret. The
// operator then points the root app there.
//
// The old server goes away once no app reads it, as the manual says. Argo CD ignores an unreachable repo for three
// minutes, which is longer than a stage waits, and writes no status for an app that it still compares with that repo.
func (u *unattended) moveValuesRepo() {
	old := u.git
	u.git = u.nextGit
	u.git.Git(u.t, "fetch", "--quiet", old.Dir, "main:main")
	u.registerRepo("moved-values-repo")
	secret := &corev1.Secret{Name: "apl-git-config", Data: u.git.Secret()}
	_, err := u.Client.CoreV1().Secrets("apl-secrets").Update(u.t.Context(), secret, metav1.UpdateOptions{})
	u.check(err)
	u.operator.change(func() {
		u.operator.repo = u.git.Dir
		u.operator.url = u.git.URL
		u.operator.lastRound = time.Time{}
	})
	u.run("rm values.git; ln -s " + u.git.Dir + " values.git")
	u.eventually(func() error { return contains(u.git.File(u.t, applicationFile("docs-wiki")), u.git.URL) })
	u.eventually(func() error {
		for _, app := range u.list() {
			if lastRepo(&app, "status", "sync", "comparedTo") == old.URL {
				return errors.New("an app still reads the old repo: " + describeApplication(&app))
			}
		}
		return nil
	})
	old.Down()

	settings := u.setApp("wiki", "resources: {limits: {cpu: 800m}}")
	u.reaches("docs", "wiki", "cpu:800m")
	u.onlyCommit(settings, "Update wiki: resources.limits.cpu")
	u.eventually(func() error { return contains("behind: "+u.metric("apps_behind")+".", "behind: 0.") })
}

// disableApp gives the controller the least time that the real operator does: its poll comes at once.
func (u *unattended) disableApp() {
	u.operator.change(func() { u.operator.helmfile = 15 * time.Second })
	defer u.operator.change(func() { u.operator.helmfile = 0 })
	settings := u.setApp("mailer-cache", "enabled: false")
	u.eventually(func() error {
		_, errApp := u.apps.Get(u.t.Context(), disabledApp, metav1.GetOptions{})
		_, errWorkload := u.Client.AppsV1().StatefulSets("mail").Get(u.t.Context(), "mailer-cache", metav1.GetOptions{})
		_, errArtifact := u.Client.CoreV1().ConfigMaps("mail").Get(u.t.Context(), "cache-rules", metav1.GetOptions{})
		if !apierrors.IsNotFound(errApp) || !apierrors.IsNotFound(errWorkload) || !apierrors.IsNotFound(errArtifact) {
			return errors.Join(errors.New("the disabled app is still there"), errApp, errWorkload, errArtifact)
		}
		return nil
	})
	commit := u.onlyCommit(settings, "Remove mailer-cache, mailer-cache-artifacts")
	want := "D\t" + applicationFile(disabledApp+"-artifacts") + "\nD\t" + applicationFile(disabledApp)
	if got := u.git.Git(u.t, "show", "--format=", "--name-status", commit.ID); got != want {
		u.t.Errorf("the commit has %q, want only %q", got, want)
	}
}

func (u *unattended) enableApp() {
	settings := u.setApp("pipelines", "enabled: true")
	for _, name := range []string{newApp, newApp + "-artifacts"} {
		u.eventually(func() error {
			app, err := u.apps.Get(u.t.Context(), name, metav1.GetOptions{})
			if err != nil {
				return err
			}
			return contains(field(app, "status", "sync", "comparedTo", "sources"), "values.custom.yaml")
		})
	}
	u.waitUntilSynced()
	u.onlyCommit(settings, "Move")
	u.check(contains(u.git.File(u.t, applicationFile(newApp)), "v7.0.0"))
}

func (u *unattended) submit() {
	const path = "env/values/docs/wiki/values.custom.yaml"
	before, custom := u.git.Head(u.t), u.git.File(u.t, path)
	asOwner := "KUBECONFIG=" + u.AccountKubeconfig(u.t, "docs", "owner") + " kubectl-apl "
	read := u.run(asOwner + "submit docs/wiki --current")
	_, text, _ := strings.Cut(read, "\n") // The first line names the version.
	if diff := cmp.Diff(custom, text); diff != "" {
		u.t.Fatalf("the owner reads another file than git has:\n%s", diff)
	}
	u.write("wiki.yaml", read+"search: {enabled: true}\n")
	out := u.run(asOwner + "submit docs/wiki -f wiki.yaml --wait")
	u.check(contains(out, u.onlyCommit(before, "wiki").ID[:7]))
	u.reaches("docs", "wiki", "--search=true")
}

// holdPassword has one round of the operator change two apps, and the next one remove the password.
func (u *unattended) holdPassword() {
	helm := kubefields.NestedMap(u.operator.release("observe-telemetry").Object, "spec", "source", "helm")
	recorded := kubefields.NestedString(helm, "values")
	u.operator.change(func() { helm["values"] = recorded + "admin: {password: " + appPassword + "}\n" })
	settings := u.setApp("wiki", "resources: {limits: {cpu: 900m}}")
	u.reaches("docs", "wiki", "cpu:900m")
	u.onlyCommit(settings, "Update wiki: resources.limits.cpu")

	var events *corev1.EventList
	var status []byte
	u.eventually(func() (err error) {
		events, err = u.Client.CoreV1().Events("argocd").List(u.t.Context(), metav1.ListOptions{FieldSelector: "reason=Held,involvedObject.name=observe-telemetry"})
		u.check(err)
		status, _ = u.command("kubectl-apl status").CombinedOutput()
		return errors.Join(contains(fmt.Sprint(events.Items), "admin.password"), contains(string(status), "admin.password"),
			contains("blocked: "+u.metric("apps_blocked")+".", "blocked: 1."))
	})
	u.t.Logf("$ kubectl-apl status\n%s", status)
	metrics, err := get(u.t.Context(), "http://"+u.metrics+"/metrics")
	u.check(err)
	for place, text := range map[string]string{
		"git": u.git.Git(u.t, "log", "--patch"), "an Event": fmt.Sprint(events.Items), "status": string(status), "the log": u.log(), "a metric": metrics,
	} {
		if strings.Contains(text, appPassword) || strings.Contains(text, gitPassword) {
			u.t.Errorf("a password is in %s", place)
		}
	}

	u.operator.change(func() { helm["values"], u.operator.lastRound = recorded, time.Time{} })
	u.eventually(func() error { return contains("blocked: "+u.metric("apps_blocked")+".", "blocked: 0.") })
}

// changeSyncPolicy changes a field that git has too, so the root app may revert it before the controller's round.
func (u *unattended) changeSyncPolicy() {
	const name, option = "edge-router-edge-router", "PruneLast=true"
	u.waitUntilSynced()
	u.check(contains(field(u.app(argocd.RootApp), "spec", "syncPolicy", "automated"), "selfHeal:true"))
	before := u.git.Head(u.t)
	policy := kubefields.NestedMap(u.operator.release(name).Object, "spec", "syncPolicy")
	u.operator.change(func() {
		policy["syncOptions"] = append(kubefields.Nested[[]any](policy, "syncOptions"), option)
		u.operator.lastRound = time.Time{}
	})
	u.eventually(func() error { return contains(u.git.File(u.t, applicationFile(name)), option) })
	u.eventually(func() error { return u.keepsSyncOption(name, option) })
	u.waitUntilSynced()
	u.onlyCommit(before, "syncPolicy")
}

// keepsSyncOption returns nil if an Application has a sync option, and no sync of an older commit can revert it any more.
//
// The root app's sync status cannot tell that. Argo CD compares a new commit while it still syncs an older one, and
// shows that result for a moment after the sync has reverted the option.
func (u *unattended) keepsSyncOption(name, option string) error {
	root := u.app(argocd.RootApp)
	hasHead := strings.Contains(field(root, "status", "sync", "revisions"), u.git.Head(u.t))
	if !hasHead || root.Object["operation"] != nil {
		return errors.New("the root app may still sync an older commit: " + describeApplication(root))
	}
	// The Application is read last, since a revert could otherwise come between the two reads.
	return contains(field(u.app(name), "spec", "syncPolicy", "syncOptions"), option)
}

// deleteApplication shows that the controller takes a missing Application for no sign that the app is disabled.
func (u *unattended) deleteApplication() {
	const name = "edge-router-edge-router" // it has no claim, whose finalizer nothing here would remove
	before, deleted := u.git.Head(u.t), u.app(name).GetUID()
	u.check(u.apps.Delete(u.t.Context(), name, metav1.DeleteOptions{}))
	u.eventually(func() error {
		if app, err := u.apps.Get(u.t.Context(), name, metav1.GetOptions{}); err != nil || app.GetUID() == deleted {
			return errors.Join(errors.New("the Application is not back"), err)
		}
		return nil
	})
	u.routerRuns("four")

	settings := u.setApp("edge-router", "_rawValues: {config: {worker-processes: six}}")
	u.routerRuns("six")
	u.onlyCommit(settings, "Update edge-router: config.worker-processes")
	u.check(contains(u.git.Git(u.t, "rev-parse", settings+"^"), before))
}

func (u *unattended) routerRuns(workers string) {
	u.t.Helper()
	u.eventually(func() error {
		config, err := u.Client.CoreV1().ConfigMaps("edge-router").Get(u.t.Context(), "edge-router", metav1.GetOptions{})
		if err != nil {
			return err
		}
		return contains(config.Data["worker-processes"], workers)
	})
}

// setApp saves an app's settings as the console does, and returns the commit.
func (u *unattended) setApp(name, spec string) string {
	return u.consoleCommit(layout.AppsDir+"/"+name+".yaml", appSettings(name, spec))
}

func (u *unattended) consoleCommit(path, text string) string {
	return u.git.Commit(u.t, "Change settings", map[string]string{path: text})
}

// reaches waits until the pod template of a Deployment has a text.
func (u *unattended) reaches(namespace, name, want string) {
	u.t.Helper()
	u.eventually(func() error {
		deployment, err := u.Dynamic.Resource(appsv1.SchemeGroupVersion.WithResource("deployments")).
			Namespace(namespace).Get(u.t.Context(), name, metav1.GetOptions{})
		if err != nil {
			return err
		}
		return contains(field(deployment, "spec", "template"), want)
	})
}

// onlyCommit checks that the controller has made exactly one commit after another one, and returns it.
func (u *unattended) onlyCommit(after, subject string) gitserver.Commit {
	u.t.Helper()
	log := u.git.Log(u.t)
	if log[1].ID != after || log[0].Author != "apl-controller" {
		u.t.Fatalf("want one commit of the controller after %s, got:\n%s", after, u.git.Git(u.t, "log", "--stat", after+"..main"))
	}
	message := log[0].Subject + "\n\n" + log[0].Body
	u.t.Log(message)
	u.check(errors.Join(contains(log[0].Subject, subject), contains(message, "[ci skip]")))
	return log[0]
}

func applicationFile(name string) string { return layout.ApplicationsDir + "/" + name + ".yaml" }
