//go:build e2e

package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/restmapper"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// platform is testdata/platform, deployed by Argo CD. The scratch folder has its charts and exports in platform/, and
// a clone of the values repo in values/.
type platform struct {
	*argoCD
	apps     dynamic.ResourceInterface
	operator *operator
}

// newPlatform starts Argo CD and prepares the scratch folder. A test can change it, and the operator, before commit and deploy.
func newPlatform(t *testing.T) *platform {
	t.Helper()
	p := &platform{argoCD: startArgoCD(t)}
	p.apps = p.Dynamic.Resource(testcluster.Applications()).Namespace("argocd")
	p.check(os.CopyFS(filepath.Join(p.dir, "platform"), os.DirFS("../../../testdata/platform")))
	p.check(os.CopyFS(filepath.Join(p.dir, "platform/values-repo"), os.DirFS("testdata/values-repo")))
	p.run("mv platform/values-repo values; git init -q --bare -b main values.git")
	p.run("sed -i.old s/v6.2.0/" + firstVersion + "/ values/" + layout.SettingsFile + "; rm values/" + layout.SettingsFile + ".old")
	p.run("mkdir -p platform/charts/argocd/templates; echo '{name: argo-cd, version: 1.0.0, appVersion: " + p.version + "}' >platform/charts/argocd/Chart.yaml")
	p.Install(t, p.read("../../../testdata/platform/charts/edge-crds/crds/routes.yaml"))
	p.Install(t, p.read("testdata/externalsecrets.yaml"))
	repo := p.dir + "/values.git"
	p.operator = &operator{client: p.Client, apps: p.apps, repo: repo, url: "file://" + repo, roundEvery: 8 * time.Second}
	return p
}

// showVersion gives the cluster the Deployment from which the plugin reads the version of Argo CD.
func (p *platform) showVersion() {
	p.Install(p.t, []byte(`{apiVersion: apps/v1, kind: Deployment,
  metadata: {name: argocd-repo-server, namespace: argocd, labels: {app.kubernetes.io/name: argocd-repo-server}},
  spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: repo-server, image: "argocd:`+p.version+`"}]}}}}`))
}

// canStall reports whether this Argo CD needs the steps of the troubleshooting page against a stall of the root app.
func (p *platform) canStall() bool {
	return !argoversion.IsKnownToHave(p.version, argoversion.SyncLeavesStatus)
}

// againstStall returns the flag that the troubleshooting page adds to a move on this Argo CD, after a space, or "".
func (p *platform) againstStall() string {
	if p.canStall() {
		return " --fix-root-app"
	}
	return ""
}

// commit makes git repos of the charts and the values, and pushes the values.
func (p *platform) commit() {
	p.run(`for repo in platform values; do git init -q -b main $repo; git -C $repo add -A; git -C $repo commit -qm Start; done
		git -C platform tag ` + firstVersion + `
		git -C values remote add origin "$PWD/values.git"; git -C values push -qu origin main`)
}

// deploy starts the operator, and waits until Argo CD has synced its Applications, with the charts at chartsURL.
func (p *platform) deploy(chartsURL string) {
	t := p.t
	t.Helper()
	var list unstructured.UnstructuredList
	p.check(yaml.Unmarshal(p.read("../../../testdata/platform/live/applications.yaml"), &list))
	namespaces, byHand := map[string]bool{"otomi": true}, map[string]map[string]string{}
	for _, item := range list.Items {
		// One installs a webhook for all objects that no pod would serve; the other belongs to an ApplicationSet.
		if item.GetName() == "policy-gatehouse" || item.GetName() == "preview-preview-cache" {
			continue
		}
		app := &unstructured.Unstructured{Object: argocd.DeclaredForm(item.Object)}
		p.set(app, chartsURL, "spec", "source", "repoURL")
		p.set(app, true, "spec", "syncPolicy", "automated", "selfHeal")
		byHand[app.GetName()] = app.GetAnnotations() // the operator writes only one
		app.SetAnnotations(map[string]string{"argocd.argoproj.io/compare-options": "ServerSideDiff=true,IncludeMutationWebhook=true"})
		p.operator.releases = append(p.operator.releases, app)
		namespaces[field(app, "spec", "destination", "namespace")] = true
	}
	for name := range namespaces {
		p.Namespace(t, name)
	}
	for _, name := range []string{"edge-router-edge-router", "observe-telemetry"} { // They stand for the platform's core apps.
		p.helmInstall(p.operator.release(name), "helm install")
	}
	p.startOperator()
	for name, annotations := range byHand {
		if len(annotations) > 0 && !slices.Contains(p.operator.optional, name) {
			p.patch(name, `{"metadata":{"annotations":`+phrase.JSON(annotations)+`}}`)
		}
	}
	p.waitUntilSynced()
}

// helmInstall installs the release of an Application as the platform's installer does, before Argo CD knows it. Hooks are
// left out, since no pod runs. The command can have flags.
func (p *platform) helmInstall(app *unstructured.Unstructured, command string) {
	p.t.Helper()
	source := kubefields.NestedMap(app.Object, "spec", "source")
	p.check(os.WriteFile(filepath.Join(p.dir, "installed.yaml"), []byte(kubefields.NestedString(source, "helm", "values")), 0o600))
	p.run(fmt.Sprintf("%s %s platform/%s -n %s -f installed.yaml --disable-openapi-validation --no-hooks >/dev/null", command,
		kubefields.NestedString(source, "helm", "releaseName"), source["path"], field(app, "spec", "destination", "namespace")))
}

// operatorDeployment is what shows that apl-operator runs, on a platform without its chart.
const operatorDeployment = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: apl-operator, namespace: apl-operator},
  spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: operator, image: operator}]}}}}`

// startOperator runs the operator until the test ends, and waits for its first round.
func (p *platform) startOperator() {
	t := p.t
	t.Helper()
	since := time.Now()
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	running.Go(func() { p.operator.run(t.Context(), func(err error) { t.Errorf("apl-operator: %v", err) }) })
	p.waitForRound(since)
}

// stage runs a subtest on the platform, and ends the test if it fails: the next stage starts where this one ends.
func (p *platform) stage(name string, run func(*platform)) {
	parent := p.t
	passed := parent.Run(name, func(t *testing.T) {
		p.t = t
		defer p.logApplicationsIfFailed()
		run(p)
	})
	if p.t = parent; !passed {
		parent.FailNow()
	}
}

// waitForRound waits until the operator has ended a round after since, on the head of the values repo.
func (p *platform) waitForRound(since time.Time) {
	p.t.Helper()
	head, err := p.operator.git(p.t.Context(), "rev-parse", "main")
	p.check(err)
	p.eventually(func() error {
		p.operator.Lock()
		defer p.operator.Unlock()
		if p.operator.applied != head || p.operator.lastRound.Before(since) {
			return fmt.Errorf("the operator has made no round on %s", head)
		}
		return nil
	})
}

// console changes the values repo from another clone, as the platform's console does, and waits for the operator.
func (p *platform) console(change string) {
	p.t.Helper()
	p.run("rm -rf console; git clone -q values.git console; cd console\n" + change + "\ngit add -A; git commit -qm 'Change settings'; git push -q")
	p.waitForRound(time.Now())
}

// pauseOperator runs the two commands of the manual, between two rounds.
func (p *platform) pauseOperator() {
	p.t.Helper()
	p.operator.Lock()
	defer p.operator.Unlock()
	p.patch(argocd.OperatorApp, `{"spec":{"syncPolicy":{"automated":null}}}`)
	_, err := p.Client.AppsV1().Deployments("apl-operator").Patch(p.t.Context(), "apl-operator", types.MergePatchType,
		[]byte(`{"spec":{"replicas":0}}`), metav1.PatchOptions{})
	p.check(err)
}

// push pushes the values repo, and saves the time until Argo CD polls it.
func (p *platform) push() {
	p.t.Helper()
	p.run("git -C values push -q")
	for _, app := range p.list() {
		p.patch(app.GetName(), `{"metadata":{"annotations":{"argocd.argoproj.io/refresh":"normal"}}}`)
	}
}

// waitUntilSynced waits until Argo CD has compared every Application in its present form, and has nothing left to do.
// Synced can be older than the end of a sync that was running during a push. To see the result of such a push, wait for
// the object itself.
func (p *platform) waitUntilSynced() {
	p.t.Helper()
	p.eventually(func() error {
		for _, app := range slices.DeleteFunc(p.list(), isSuspended) {
			busy := app.Object["operation"] != nil || field(&app, "metadata", "annotations", "argocd.argoproj.io/refresh") != ""
			stale := (field(&app, "spec", "sources") == "") != (field(&app, "status", "sync", "comparedTo", "sources") == "")
			if status := field(&app, "status", "sync", "status"); busy || stale || status != "Synced" {
				return fmt.Errorf("%s is %s (busy: %t, stale: %t): %s %s", app.GetName(), status, busy, stale,
					field(&app, "status", "conditions"), field(&app, "status", "operationState", "message"))
			}
		}
		return nil
	})
}

func isSuspended(app unstructured.Unstructured) bool {
	return app.GetAnnotations()[argocd.Suspended] != ""
}

// awaitsSync reports whether the status of an Application lists an object as one that a sync still has to create, change or prune.
func awaitsSync(app *unstructured.Unstructured, kind, name string) bool {
	return slices.ContainsFunc(kubefields.Nested[[]any](app.Object, "status", "resources"), func(resource any) bool {
		isObject := kubefields.NestedString(resource, "kind") == kind && kubefields.NestedString(resource, "name") == name
		isOutOfSync := kubefields.NestedString(resource, "status") == "OutOfSync" || kubefields.Nested[bool](resource, "requiresPruning")
		return isObject && isOutOfSync
	})
}

// objects returns every object that an Application deploys, and the Applications, by "Kind namespace/name".
func (p *platform) objects() map[string]*unstructured.Unstructured {
	p.t.Helper()
	groups, err := restmapper.GetAPIGroupResources(p.Client.Discovery())
	p.check(err)
	mapper, out := restmapper.NewDiscoveryRESTMapper(groups), map[string]*unstructured.Unstructured{}
	for _, item := range p.list() {
		out["Application argocd/"+item.GetName()] = &item
		app, err := argocd.New(item.Object)
		p.check(err)
		for _, r := range app.Resources() {
			mapping, err := mapper.RESTMapping(schema.GroupKind{Group: r.Group, Kind: r.Kind})
			p.check(err)
			object, err := p.Dynamic.Resource(mapping.Resource).Namespace(r.Namespace).Get(p.t.Context(), r.Name, metav1.GetOptions{})
			if apierrors.IsNotFound(err) && awaitsSync(&item, r.Kind, r.Name) { // A sync has just pruned it, or is about to create it.
				continue
			}
			p.check(err)
			out[r.Kind+" "+r.Namespace+"/"+r.Name] = object
		}
	}
	return out
}

func (p *platform) list() []unstructured.Unstructured {
	list, err := p.apps.List(p.t.Context(), metav1.ListOptions{})
	p.check(err)
	return list.Items
}

func (p *platform) app(name string) *unstructured.Unstructured {
	app, err := p.apps.Get(p.t.Context(), name, metav1.GetOptions{})
	p.check(err)
	return app
}

func (p *platform) patch(name, patch string) {
	p.t.Helper()
	_, err := p.apps.Patch(p.t.Context(), name, types.MergePatchType, []byte(patch), metav1.PatchOptions{FieldManager: "kubectl-patch"})
	p.check(err)
}

func (p *platform) set(object *unstructured.Unstructured, value any, path ...string) {
	p.check(unstructured.SetNestedField(object.Object, value, path...))
}

// field prints a field of an object, "" if it is absent.
func field(object *unstructured.Unstructured, path ...string) string {
	if value, _, _ := unstructured.NestedFieldNoCopy(object.Object, path...); value != nil {
		return fmt.Sprint(value)
	}
	return ""
}
