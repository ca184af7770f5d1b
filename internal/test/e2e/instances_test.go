//go:build e2e && long

package e2e

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// startInstances runs apl-webhook --instances with the rights of its manifests, and returns the URL of a Helm repository.
func startInstances(t *testing.T) (*platform, string) {
	t.Helper()
	p := &platform{argoCD: startArgoCD(t)}
	p.apps = p.Dynamic.Resource(testcluster.Applications()).Namespace("argocd")
	p.check(os.CopyFS(p.dir+"/web", os.DirFS("testdata/web")))
	p.run(`for v in 1.0.0 1.1.0; do helm package web --version $v -d repo; done; helm repo index repo
		kubectl-apl webhook manifests --instances > manifests.yaml`)
	repo := httptest.NewServer(http.FileServer(http.Dir(p.dir + "/repo")))
	t.Cleanup(repo.Close)

	config, err := clientcmd.LoadFromFile(p.Kubeconfig(t))
	p.check(err)
	config.AuthInfos[config.Contexts[config.CurrentContext].AuthInfo].Impersonate = "system:serviceaccount:apl-webhook:apl-webhook"
	p.check(clientcmd.WriteToFile(*config, p.dir+"/webhook.kubeconfig"))
	port, health, manifests := p.freePort(), p.freePort(), p.read(p.dir+"/manifests.yaml")
	p.Install(t, manifests)
	p.Webhooks(t, manifests, "https://localhost:"+port, nil)
	p.serve("env KUBECONFIG=webhook.kubeconfig apl-webhook --instances --host localhost --webhook-bind-address 127.0.0.1 --trust-delay 1s --webhook-port " + port +
		" --namespace apl-webhook --health-address 127.0.0.1:" + health + " --metrics-address 127.0.0.1:" + p.freePort())
	p.serve(`kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 --controllers deployment-controller,replicaset-controller,job-controller`)
	p.Namespace(t, "ops")
	p.eventually(func() error {
		out, _ := p.command("kubectl-apl run nothing -n ops --image x --dry-run=server").CombinedOutput() // always refused
		return contains(string(out), "denied the request")
	})
	return p, repo.URL
}

// instance is the managed instance of docs/guide/instances.md, under a name of its own.
type instance struct {
	*platform
	api  dynamic.ResourceInterface
	name string
}

func newInstance(p *platform, url, name, values string) instance {
	return newInstanceIn(p, "ops", url, name, values)
}

func newInstanceIn(p *platform, namespace, url, name, values string) instance {
	manifest := regexp.MustCompile("(?s)```yaml\n(.*?)```").FindAllStringSubmatch(string(p.read("../../../docs/guide/instances.md")), -1)[1][1]
	p.Install(p.t, []byte(strings.NewReplacer("https://charts.example.test", url, "  name: web", "  name: "+name,
		"release: {name: web", "release: {name: "+name, "namespace: ops", "namespace: "+namespace, "{greeting: hello}", values).Replace(manifest)))
	kind := schema.GroupVersionResource{Group: "apps.vworkspace.io", Version: "v1alpha1", Resource: "applicationinstances"}
	return instance{p, p.Dynamic.Resource(kind).Namespace(namespace), name}
}

// becomes patches the spec, and waits for a condition about the result.
func (i instance) becomes(spec, reason, message string) {
	i.t.Helper()
	_, err := i.api.Patch(i.t.Context(), i.name, types.MergePatchType, []byte(`{"spec":`+spec+`}`), metav1.PatchOptions{})
	i.check(err)
	i.eventually(func() error {
		live, err := i.api.Get(i.t.Context(), i.name, metav1.GetOptions{})
		i.check(err)
		status := field(live, "status")
		return cmp.Or(contains(status, fmt.Sprintf("observedGeneration:%d reason:%s status:True", live.GetGeneration(), reason)), contains(status, message))
	})
}

func (i instance) delete() {
	i.t.Helper()
	i.check(i.api.Delete(i.t.Context(), i.name, metav1.DeleteOptions{}))
	i.eventually(func() error {
		_, err := i.api.Get(i.t.Context(), i.name, metav1.GetOptions{})
		return contains(fmt.Sprint(err), "not found")
	})
}

// TestManagedInstance runs instances on Argo CD.
func TestManagedInstance(t *testing.T) {
	inParallel(t)
	p, url := startInstances(t)
	// The first two end with no Application left.
	testExistingObjects(p, url)
	testInstanceLife(p, url)
	testWaysOut(t, p, url)
}

// testExistingObjects gives charts the names of objects that are not theirs.
func testExistingObjects(p *platform, url string) {
	const (
		secret  = `{"apiVersion":"v1","kind":"Secret","metadata":{"name":"db-login"}}`
		binding = `{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"RoleBinding","metadata":{"name":"%s"},` +
			`"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"ClusterRole","name":"view"}}`
		// Argo CD calls this one Synced, for its label.
		same   = `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"same","namespace":"ops","labels":{"app.kubernetes.io/instance":"shop"}}}`
		hook   = `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s","annotations":{"helm.sh/hook":"pre-install"}}}`
		kept   = `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"kept","annotations":{"helm.sh/resource-policy":"keep"}}}`
		theirs = "Secret ops/db-login, which this release does not own; delete"
	)
	ctx, get := p.t.Context(), metav1.GetOptions{}
	p.Install(p.t, []byte(same))
	p.Install(p.t, []byte(`apiVersion: v1
kind: Secret
metadata: {name: db-login, namespace: ops}
stringData: {user: mine}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: notes, namespace: ops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: admins, namespace: ops}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: admin}
`))
	versions := func() string {
		a, errA := p.Client.CoreV1().Secrets("ops").Get(ctx, "db-login", get)
		b, errB := p.Client.CoreV1().ConfigMaps("ops").Get(ctx, "same", get)
		c, errC := p.Client.CoreV1().ConfigMaps("ops").Get(ctx, "notes", get)
		d, errD := p.Client.RbacV1().RoleBindings("ops").Get(ctx, "admins", get)
		p.check(errors.Join(errA, errB, errC, errD))
		return fmt.Sprint([]string{a.ResourceVersion, b.ResourceVersion, c.ResourceVersion, d.ResourceVersion})
	}
	before := versions()
	values := func(objects ...string) string {
		return `{"greeting":"hello","extra":[` + strings.Join(objects, ",") + `]}`
	}
	spec := func(objects ...string) string { return `{"values":{"inline":` + values(objects...) + `}}` }

	i := newInstance(p, url, "shop", values(secret, same, fmt.Sprintf(binding, "admins"), fmt.Sprintf(hook, "notes")))
	i.becomes(`{}`, "ObjectExists", "ConfigMap ops/notes, ConfigMap ops/same, RoleBinding.rbac.authorization.k8s.io ops/admins")
	i.becomes(`{}`, "ObjectExists", theirs)
	if _, err := p.Client.AppsV1().Deployments("ops").Get(ctx, "shop", get); !apierrors.IsNotFound(err) {
		p.t.Errorf("a refused release was installed in part: %v", err)
	}

	// The check must not cost the first sync its hooks. Then a change of values adds the object.
	i.becomes(spec(kept, fmt.Sprintf(binding, "own"), fmt.Sprintf(hook, "setup")), "HelmReleaseReady", "")
	_, err := p.Client.CoreV1().ConfigMaps("ops").Get(ctx, "setup", get)
	p.check(err)
	i.becomes(spec(kept, secret), "ObjectExists", "overwrite "+theirs)
	i.delete()

	// What an earlier instance of the release has left is its own.
	i = newInstance(p, url, "shop", values(kept, secret))
	i.becomes(`{}`, "ObjectExists", "overwrite "+theirs)
	if after := versions(); after != before {
		p.t.Errorf("the objects were written: resource versions %s, then %s", before, after)
	}
	p.check(p.Client.CoreV1().Secrets("ops").Delete(ctx, "db-login", metav1.DeleteOptions{}))
	i.becomes(`{}`, "HelmReleaseReady", "")
	i.delete()
}

// testInstanceLife takes the instance of the guide from its creation to its deletion.
func testInstanceLife(p *platform, url string) {
	t, ctx, get := p.t, p.t.Context(), metav1.GetOptions{}
	operations := p.Dynamic.Resource(schema.GroupVersionResource{Group: "ops.vworkspace.io", Version: "v1alpha1", Resource: "operations"}).Namespace("ops")
	upgrade := func(name, parameters, phase string) {
		t.Helper()
		p.Install(t, fmt.Appendf(nil, `apiVersion: ops.vworkspace.io/v1alpha1
kind: Operation
metadata: {name: %s, namespace: ops}
spec: {type: Upgrade, engine: helm, parameters: %s, targetRef: {apiVersion: apps.vworkspace.io/v1alpha1, kind: ApplicationInstance, name: web}}
`, name, parameters))
		p.eventually(func() error {
			o, err := operations.Get(ctx, name, get)
			p.check(err)
			return contains(field(o, "status"), "phase:"+phase)
		})
	}
	runs := func(want string) {
		t.Helper()
		deployment, err := p.Client.AppsV1().Deployments("ops").Get(ctx, "web", get)
		p.check(err)
		p.check(contains(deployment.Annotations["runs"], want))
	}

	i := newInstance(p, url, "web", "{greeting: hello}")
	i.becomes(`{}`, "HelmReleaseReady", "")
	runs("1.0.0 hello")

	i.becomes(`{"values":{"inline":{"greeting":""}}}`, "HelmReleaseFailed", "greeting is missing")
	i.becomes(`{"values":{"inline":{"greeting":"again"}}}`, "HelmReleaseReady", "")
	runs("1.0.0 again")

	upgrade("nowhere", "{targetVersion: 9.9.9}", "Failed")
	i.becomes(`{}`, "ChartUnreachable", "")
	upgrade("next", "{targetVersion: 1.1.0, valuesPatch: {greeting: upgraded}}", "Succeeded")
	runs("1.1.0 upgraded")

	i.becomes(`{"values":{"inline":{"reach":"cluster"}}}`, "HelmReleaseFailed", "")
	i.becomes(`{"values":{"inline":{"reach":"neighbour"}}}`, "HelmReleaseFailed", "")
	p.check(contains(field(&p.list()[0], "status", "operationState"), "is not permitted in project"))
	_, errBinding := p.Client.RbacV1().ClusterRoleBindings().Get(ctx, "web", get)
	_, errNeighbour := p.Client.CoreV1().ConfigMaps("default").Get(ctx, "web", get)
	if !apierrors.IsNotFound(errBinding) || !apierrors.IsNotFound(errNeighbour) {
		t.Errorf("the chart has reached beyond its namespace: %v, %v", errBinding, errNeighbour)
	}
	i.becomes(`{"values":{"inline":{"reach":null}}}`, "HelmReleaseReady", "")

	project := field(&p.list()[0], "spec", "project")
	i.delete()
	_, errWorkload := p.Client.AppsV1().Deployments("ops").Get(ctx, "web", get)
	_, errProject := p.Dynamic.Resource(testcluster.Applications().GroupVersion().WithResource("appprojects")).Namespace("argocd").Get(ctx, project, get)
	if !apierrors.IsNotFound(errWorkload) || !apierrors.IsNotFound(errProject) || len(p.list()) > 0 {
		t.Errorf("something is left: %v, %v, %d Applications", errWorkload, errProject, len(p.list()))
	}
}
