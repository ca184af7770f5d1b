//go:build e2e

package e2e

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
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

// TestInstalledByHelm removes fields and objects from two apps that Helm has installed before Argo CD adopted them (cases RF1,
// RG1, RG3 and UG1 to UG3). Helm 4 has installed the app in shop, and Helm 3 the one in blog.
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
		{"Window", u.removeInWindow},
		{"Controller", u.removeWithController},
		{"Restore", u.installAgain},
		{"Rollback", u.rollBackRemovals},
	} {
		u.stage(stage.name, func(*platform) {
			stage.run()
			u.keepsOldFields("shop", "blog")
		})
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
		u.installWithOldFields(release)
	}
	u.startOperator()
	u.waitUntilSynced()
	before := u.objects()
	u.run("cd values; kubectl-apl migrate --push --wait" + u.againstStall())
	u.unchanged(before)
	return u
}

// installWithOldFields installs a release with replicas and an annotation that the platform has dropped since.
func (u *unattended) installWithOldFields(release *unstructured.Unstructured) {
	helm := "older-helm"
	if field(release, "spec", "destination", "namespace") == "shop" {
		helm4, err := exec.LookPath("helm") // Argo CD's own comes first on the PATH of u.run.
		u.check(err)
		u.check(contains(u.run(finding.ShellQuote(helm4)+" version"), `"v4.`))
		helm = finding.ShellQuote(helm4)
	}
	u.helmInstall(release, helm+" install --set replicas=3,podAnnotations.scrape=old")
}

// keepsOldFields checks that no removal has taken those fields along.
func (u *unattended) keepsOldFields(namespaces ...string) {
	u.t.Helper()
	for _, namespace := range namespaces {
		objects := u.objectsIn(namespace)
		for _, name := range []string{"Deployment web", "Deployment worker"} {
			spec := fmt.Sprint(objects[name]["spec"])
			u.check(errors.Join(contains(spec, "replicas:3"), contains(spec, "scrape:old")))
		}
	}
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

// metadataOf returns a number in the metadata of a deployed object.
func (u *unattended) metadataOf(namespace, object, key string) int {
	number, err := strconv.Atoi(fmt.Sprint(kubefields.NestedMap(u.objectsIn(namespace)[object], "metadata")[key]))
	u.check(err)
	return number
}

// isGone returns nil once a request has found no object.
func isGone[T any](_ T, err error) error {
	if apierrors.IsNotFound(err) {
		return nil
	}
	return cmp.Or(err, errors.New("the object still exists"))
}

// removeWithWait expects each removal to be done as soon as its command ends. Argo CD has never synced the app before.
func (u *unattended) removeWithWait() {
	u.check(contains(u.inClone("diff --manifests --server-side || true"), "git lacks spec.template.metadata.annotations.scrape"))
	u.inClone("values shop/web --set guests=false --push --wait")
	u.check(isGone(u.Client.RbacV1().RoleBindings("shop").Get(u.t.Context(), "guests", metav1.GetOptions{})))

	web, worker := u.metadataOf("shop", "Deployment web", "generation"), u.metadataOf("shop", "Deployment worker", "generation")
	u.inClone("values shop/web --remove resources.limits.cpu --remove config.oidc --push --wait")
	u.fieldsAre("shop", "limits: memory; config: theme; secret: chat generated mail; env: LEVEL TRACING")
	if u.metadataOf("shop", "Deployment web", "generation") != web+1 || u.metadataOf("shop", "Deployment worker", "generation") != worker {
		u.t.Error("web has not rolled exactly once, or worker has rolled")
	}
	// All kinds share one etcd, whose revision is the resourceVersion.
	if u.metadataOf("shop", "ConfigMap web", "resourceVersion") > u.metadataOf("shop", "Deployment web", "resourceVersion") {
		u.t.Error("the pods have rolled before the key left the ConfigMap")
	}
	u.inClone("status")
	u.fieldsAre("blog", asInstalled)
}

// removeWithPush leaves some fields to the step that the push prints. The wait of another edit does not touch them.
func (u *unattended) removeWithPush() {
	const variable = "spec.template.spec.containers[name=main].env[name=TRACING]"
	u.check(contains(u.inClone("set env deployment/worker -n blog TRACING- --push"), move.HandOverCommand().String()))
	u.check(contains(u.inClone("values blog/web --remove logins.chat --push"), move.HandOverCommand().String()))
	u.inClone("values blog/web --set config.theme=light --push --wait")
	u.fieldsAre("blog", asInstalled)
	status := u.inClone("status || echo exit $?")
	u.check(errors.Join(contains(status, variable+" of Deployment.apps blog/worker"), contains(status, move.HandOverCommand().String()), contains(status, "exit 1")))

	u.inClone("set env deployment/worker -n blog --from-secret LEVEL=web/mail --push")
	u.eventually(func() error {
		return contains(field(u.app("blog-web"), "status", "conditions")+u.apl("status"), "may not be specified when `value` is not empty")
	})
	u.inClone(strings.TrimPrefix(move.HandOverCommand().String(), "kubectl apl "))
	u.fieldsAre("blog", "limits: cpu memory; config: oidc theme; secret: generated mail; env: LEVEL")
	u.check(contains(fmt.Sprint(u.objectsIn("blog")["Deployment worker"]["spec"]), "secretKeyRef"))
	u.inClone("status")
}

// removeInWindow removes a field while a sync window is closed.
func (u *unattended) removeInWindow() {
	setWindows := func(windows string) {
		projects := u.Dynamic.Resource(testcluster.Applications().GroupVersion().WithResource("appprojects")).Namespace("argocd")
		_, err := projects.Patch(u.t.Context(), "default", types.MergePatchType, []byte(`{"spec":{"syncWindows":`+windows+`}}`), metav1.PatchOptions{})
		u.check(err)
	}
	setWindows(`[{"kind":"deny","schedule":"* * * * *","duration":"1h","manualSync":true,"applications":["blog-web"]}]`)
	u.eventually(func() error {
		return contains(u.inClone("values blog/web --remove resources.limits.cpu --push --wait --timeout 10s || true"), "sync window")
	})
	if status := u.inClone("status || true"); u.app("blog-web").Object["operation"] != nil || strings.Contains(status, "kubectl patch") {
		u.t.Error("a sync has started during the window, or status advises a patch")
	}
	u.fieldsAre("blog", "limits: cpu memory; config: oidc theme; secret: generated mail; env: LEVEL")
	setWindows("null")
	u.inClone("reconcile --push --wait")
	u.fieldsAre("blog", "limits: memory; config: oidc theme; secret: generated mail; env: LEVEL")
}

// removeWithController lets the controller finish a removal that was pushed before it started. It may not read a Secret.
func (u *unattended) removeWithController() {
	worker := u.metadataOf("blog", "Deployment worker", "generation")
	u.inClone("values blog/web --remove config.oidc --push")
	u.patch("blog-web", `{"metadata":{"annotations":{"`+argocd.TakenOver+`":"{\"open\":true}"}}}`)
	u.installController()
	u.awaitFields("blog", afterRemoval)
	if u.metadataOf("blog", "Deployment worker", "generation") != worker || u.app("blog-web").GetAnnotations()[argocd.TakenOver] != "" {
		u.t.Error("worker has rolled, or the record of a takeover has stayed")
	}

	u.inClone("values shop/web --remove logins.chat --remove 'worker.env[name=TRACING]' --set banner=false --push")
	u.awaitFields("shop", "limits: memory; config: theme; secret: chat generated mail; env: LEVEL")
	u.finishSecrets()

	u.waitUntilSynced()
	before := u.lastSyncs()
	u.check(u.controller.Kill())
	u.startController("")
	u.eventually(func() error { return contains("behind: "+u.metric("apps_behind")+".", "behind: 0.") })
	u.inClone("reconcile --push --wait")
	if after := u.lastSyncs(); !maps.Equal(before, after) {
		u.t.Errorf("a second round has started syncs: %v, then %v", before, after)
	}
}

// finishSecrets waits for the controller to have an object pruned, and then types the step of status for a key of a Secret.
func (u *unattended) finishSecrets() {
	u.eventually(func() error {
		return isGone(u.Client.CoreV1().ConfigMaps("shop").Get(u.t.Context(), "banner", metav1.GetOptions{}))
	})
	u.aplSays("status", 1, "data.chat of Secret shop/web", move.HandOverCommand().String())
	u.inClone(strings.TrimPrefix(move.HandOverCommand().String(), "kubectl apl "))
	u.fieldsAre("shop", afterRemoval)
	u.fieldsAre("blog", afterRemoval)
	u.aplSays("status", 0)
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
// The controller removes all that it may.
func (u *unattended) installAgain() {
	ctx := u.t.Context()
	u.operator.change(func() {
		for _, name := range []string{argocd.RootApp, "shop-web", "blog-web"} {
			_, err := u.apps.Patch(ctx, name, types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`), metav1.PatchOptions{})
			u.check(errors.Join(err, u.apps.Delete(ctx, name, metav1.DeleteOptions{})))
		}
		for _, release := range u.operator.releases {
			u.run("helm uninstall web --wait -n " + field(release, "spec", "destination", "namespace"))
			u.installWithOldFields(release)
		}
	})
	u.startController("")
	u.operator.change(func() { u.operator.lastRound = time.Time{} })
	u.waitForRound(time.Now())
	u.waitUntilSynced()
	for _, namespace := range []string{"shop", "blog"} {
		u.awaitFields(namespace, "limits: memory; config: theme; secret: chat generated mail; env: LEVEL")
	}
	u.check(contains(fmt.Sprint(u.objectsIn("blog")["Deployment worker"]["spec"]), "secretKeyRef"))
	u.finishSecrets()
	u.check(isGone(u.Client.RbacV1().RoleBindings("shop").Get(ctx, "guests", metav1.GetOptions{})))
}

func (u *unattended) rollBackRemovals() {
	u.inClone("rollback --push --yes")
	u.awaitFields("shop", asInstalled)
	u.awaitFields("blog", asInstalled)
}
