//go:build e2e

package e2e

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubectl-apl/kubectl-apl/internal/model/appspec"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

const (
	installedValues = `resources: {limits: {cpu: 500m, memory: 1Gi}}
config: {theme: dark, oidc: issuer}
logins: {mail: mail.example.test, chat: chat.example.test}
worker: {env: [{name: LEVEL, value: info}, {name: TRACING, value: "on"}]}
`
	// These are results of fieldsIn.
	asInstalled  = "limits: cpu memory; config: oidc theme; secret: chat generated mail; env: LEVEL TRACING"
	afterRemoval = "limits: memory; config: theme; secret: generated mail; env: LEVEL"
)

// TestInstalledByHelm removes fields from two apps that Helm has installed before Argo CD adopted them (case RF1). The app in
// shop gets its edits without the controller, and the one in blog with it.
func TestInstalledByHelm(t *testing.T) {
	inParallel(t)
	u := startInstalled(t, "shop", "blog")
	u.installWebhook()
	for _, stage := range []struct {
		name string
		run  func()
	}{
		{"Wait", u.removeWithWait},
		{"Push", u.removeWithPush},
		{"Controller", u.removeWithController},
		{"Restore", u.installAgain},
		{"Rollback", u.rollBackRemovals},
	} {
		u.stage(stage.name, func(*platform) { stage.run() })
	}
}

// startInstalled installs the chart testdata/installed into some namespaces as the platform does, and moves those apps.
func startInstalled(t *testing.T, namespaces ...string) *unattended {
	t.Helper()
	u := &unattended{
		git:    gitserver.Start(t, gitserver.Options{User: "otomi-admin", Password: gitPassword}),
		charts: gitserver.Start(t, gitserver.Options{}),
	}
	u.platform = newPlatform(t)
	defer u.logApplicationsIfFailed()
	u.patience = 90 * time.Second
	u.showVersion()
	u.run("rm -r values.git; ln -s " + u.git.Dir + " values.git")
	for _, name := range append([]string{"apl-secrets", "apl-operator", "otomi"}, namespaces...) {
		u.Namespace(t, name)
	}
	u.createSecret("apl-secrets", "apl-git-config", nil, u.git.Secret())
	u.registerRepo("values-repo")
	u.Install(t, []byte(operatorDeployment))
	u.check(os.CopyFS(filepath.Join(u.dir, "platform/charts/web"), os.DirFS("testdata/installed")))
	u.write("values/.apl.yaml", "inputs: {charts: ../platform}\n")
	u.commit()
	u.run("git -C platform push -q --tags " + u.charts.Dir + " main")

	u.operator.url = u.git.URL
	u.operator.roundEvery = 5 * time.Minute
	for _, namespace := range namespaces {
		release := u.installedRelease(namespace)
		u.operator.releases = append(u.operator.releases, release)
		u.helmInstall(release)
	}
	u.startOperator()
	u.waitUntilSynced()
	before := u.objects()
	u.run("cd values; kubectl-apl migrate --push --wait" + u.againstStall())
	u.unchanged(before)
	return u
}

// installedRelease returns the Application that the operator writes for the chart in a namespace.
func (u *unattended) installedRelease(namespace string) *unstructured.Unstructured {
	made := argocd.Made(app.ID{Namespace: namespace, Release: "web"}, u.charts.URL, "charts/web", "refs/tags/"+firstVersion).Object()
	release := &unstructured.Unstructured{}
	u.check(release.UnmarshalJSON([]byte(phrase.JSON(made))))
	u.set(release, installedValues, "spec", "source", "helm", "values")
	ignored := map[string]any{"group": "", "kind": "Secret", "jsonPointers": []any{"/data/generated"}}
	u.set(release, []any{ignored}, "spec", "ignoreDifferences")
	return release
}

// fieldsIn names the fields of an app's objects that the test removes, and their neighbours.
func (u *unattended) fieldsIn(namespace string) string {
	u.t.Helper()
	objects := u.objectsIn(namespace)
	container := func(name string) any {
		return kubefields.Nested[[]any](objects["Deployment "+name], "spec", "template", "spec", "containers")[0]
	}
	keys := func(tree any, path ...string) string {
		return strings.Join(slices.Sorted(maps.Keys(kubefields.NestedMap(tree, path...))), " ")
	}
	var variables []string
	for _, variable := range kubefields.Nested[[]any](container("worker"), "env") {
		variables = append(variables, kubefields.NestedString(variable, "name"))
	}
	return fmt.Sprintf("limits: %s; config: %s; secret: %s; env: %s", keys(container("web"), "resources", "limits"),
		keys(objects["ConfigMap web"], "data"), keys(objects["Secret web"], "data"), strings.Join(variables, " "))
}

// objectsIn returns the deployed objects of a namespace, by "Kind name".
func (u *unattended) objectsIn(namespace string) map[string]map[string]any {
	objects := map[string]map[string]any{}
	for _, object := range u.objects() {
		if object.GetNamespace() == namespace {
			objects[object.GetKind()+" "+object.GetName()] = object.Object
		}
	}
	return objects
}

func (u *unattended) fieldsAre(namespace, want string) {
	u.t.Helper()
	if got := u.fieldsIn(namespace); got != want {
		u.t.Fatalf("%s has\n%s, want\n%s", namespace, got, want)
	}
}

func (u *unattended) awaitFields(namespace, want string) {
	u.t.Helper()
	u.eventually(func() error { return contains(u.fieldsIn(namespace)+".", want+".") })
}

func (u *unattended) inClone(arguments string) string {
	u.t.Helper()
	return u.run("cd values; git pull -q; kubectl-apl " + arguments)
}

// removeWithWait expects each field to be gone as soon as its command ends.
func (u *unattended) removeWithWait() {
	u.check(contains(u.inClone("diff --manifests --server-side"), "the same"))
	u.inClone("values shop/web --remove resources.limits.cpu --remove config.oidc --push --wait")
	u.fieldsAre("shop", "limits: memory; config: theme; secret: chat generated mail; env: LEVEL TRACING")
	u.inClone("status")
	u.fieldsAre("blog", asInstalled)
	// Taking the worker over would restart it, if an upgrade had dropped one of its fields.
	u.check(contains(fmt.Sprint(u.objectsIn("shop")["Deployment worker"]["metadata"]), "manager:helm"))
}

// removeWithPush leaves two fields to the step that the push prints. The wait of another edit does not touch them, and the
// step keeps a generated password.
func (u *unattended) removeWithPush() {
	const step, variable = "kubectl apl reconcile --push --wait", "spec.template.spec.containers[name=main].env[name=TRACING]"
	generated := func() string { return kubefields.NestedString(u.objectsIn("blog")["Secret web"], "data", "generated") }
	u.check(contains(u.inClone("set env deployment/worker -n blog TRACING- --push"), step))
	u.check(contains(u.inClone("values blog/web --remove logins.chat --push"), step))
	u.inClone("values blog/web --set config.theme=light --push --wait")
	u.fieldsAre("blog", asInstalled)
	u.check(contains(u.inClone("diff blog/web --manifests --server-side || echo exit $?"), "git lacks "+variable))
	status := u.inClone("status || echo exit $?")
	u.check(errors.Join(contains(status, variable+" of Deployment.apps blog/worker"), contains(status, step), contains(status, "exit 1")))

	password := generated()
	u.inClone(strings.TrimPrefix(step, "kubectl apl "))
	if generated() != password {
		u.t.Error("the sync has replaced a field that Argo CD ignores")
	}
	u.fieldsAre("blog", "limits: cpu memory; config: oidc theme; secret: generated mail; env: LEVEL")
	u.inClone("status")
	u.inClone("diff --manifests --server-side")
}

// removeWithController lets the controller finish a removal that was pushed before it started, and one in a suspended app.
func (u *unattended) removeWithController() {
	u.inClone("values blog/web --remove resources.limits.cpu --push")
	u.installController()
	u.awaitFields("blog", "limits: memory; config: oidc theme; secret: generated mail; env: LEVEL")

	u.waitUntilSynced()
	u.inClone("suspend blog/web")
	suspended := u.lastSyncs()["blog-web"]
	u.inClone("values blog/web --remove config.oidc --push")
	u.inClone("values shop/web --remove logins.chat --remove 'worker.env[name=TRACING]' --push")
	u.awaitFields("shop", afterRemoval)
	if u.app("blog-web").Object["operation"] != nil || u.lastSyncs()["blog-web"] != suspended {
		u.t.Fatal("a suspended app has got a sync")
	}
	u.inClone("resume blog/web")
	u.awaitFields("blog", afterRemoval)

	u.awaitClosed()
	before := u.lastSyncs()
	u.check(u.controller.Kill())
	u.startController("--leader-elect=false")
	u.eventually(func() error { return contains("behind: "+u.metric("apps_behind")+".", "behind: 0.") })
	u.inClone("reconcile --push --wait")
	if diff := cmp.Diff(before, u.lastSyncs()); diff != "" {
		u.t.Errorf("a second round has started syncs:\n%s", diff)
	}
}

// awaitClosed waits until no sync runs, and no later sync would take over further objects.
func (u *unattended) awaitClosed() {
	u.t.Helper()
	u.waitUntilSynced()
	u.eventually(func() error {
		for _, a := range u.list() {
			if a.GetAnnotations()[appspec.MigrationManager] != "" {
				return errors.New(a.GetName() + " still has the annotation " + appspec.MigrationManager)
			}
		}
		return nil
	})
}

// lastSyncs returns when each app's last sync has started.
func (u *unattended) lastSyncs() map[string]string {
	times := map[string]string{}
	for _, release := range u.operator.releases {
		times[release.GetName()] = field(u.app(release.GetName()), "status", "operationState", "startedAt")
	}
	return times
}

// installAgain does to the apps what a restore does: the installer creates their objects, and the operator their Applications.
// Only the controller runs besides.
func (u *unattended) installAgain() {
	ctx := u.t.Context()
	u.operator.change(func() {
		for _, name := range []string{argocd.RootApp, "shop-web", "blog-web"} {
			_, err := u.apps.Patch(ctx, name, types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`), metav1.PatchOptions{})
			u.check(errors.Join(err, u.apps.Delete(ctx, name, metav1.DeleteOptions{})))
		}
		for _, release := range u.operator.releases {
			u.run("helm uninstall web --wait -n " + field(release, "spec", "destination", "namespace"))
			u.helmInstall(release)
		}
	})
	u.startController("--leader-elect=false")
	u.operator.change(func() { u.operator.lastRound = time.Time{} })
	u.waitForRound(time.Now())
	u.waitUntilSynced()
	u.awaitFields("shop", afterRemoval)
	u.awaitFields("blog", afterRemoval)
	u.eventually(func() error { return u.command("cd values; git pull -q; kubectl-apl status").Run() })
	u.awaitClosed()
	u.inClone("diff --manifests --server-side")
}

func (u *unattended) rollBackRemovals() {
	u.inClone("rollback --push --yes")
	u.awaitFields("shop", asInstalled)
	u.awaitFields("blog", asInstalled)
}
