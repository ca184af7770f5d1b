//go:build apiserver

package instances_test

import (
	"context"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"os"
	"regexp"
	"runtime/pprof"
	"strings"
	"sync"
	"testing"
	"time"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/webhook"
)

const (
	patience = time.Minute
	account  = "system:serviceaccount:apl-webhook:apl-webhook"

	engineCRDs = "../../../.cache/engines"
	fluxCRDs   = engineCRDs + "/flux"
)

type object = unstructured.Unstructured

// lines collects a log, or the warnings of the API server.
type lines struct {
	mu   sync.Mutex
	text []byte
}

func (l *lines) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.text = append(l.text, p...)
	return len(p), nil
}

func (l *lines) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return string(l.text)
}

func (l *lines) HandleWarningHeader(_ int, _, text string) { fmt.Fprintln(l, text) }

var (
	logged lines
	logger *slog.Logger
)

func TestMain(m *testing.M) {
	logger = webhook.NewLog(&logged)
	os.Exit(m.Run())
}

// world is a test with a namespace of its own on a shared API server. Objects and patches are written as YAML.
type world struct {
	testing.TB
	cluster   *testcluster.Cluster
	api       client.Client
	manifests []byte
	ns        string
}

// start returns an API server with Argo CD's CRDs, the manifests that ship, and the namespace of the guide.
func start(t testing.TB) world { return newWorld(t, testcluster.Start(t)) }

// newWorld installs the manifests that ship on an API server, and creates the namespace of the guide.
func newWorld(t testing.TB, cluster *testcluster.Cluster) world {
	w := world{TB: t, cluster: cluster, ns: "ops"}
	var err error
	w.manifests, err = config.Manifests(config.Options{Instances: true})
	w.check(err)
	w.installCRDs("../../../config/instances")
	w.cluster.Install(t, w.manifests)
	w.cluster.Namespace(t, w.ns)
	return w.as("", rest.NoWarnings{})
}

func (w world) installCRDs(paths ...string) {
	if _, err := envtest.InstallCRDs(w.cluster.Config, envtest.CRDInstallOptions{Paths: paths, ErrorIfPathMissing: true, MaxTime: patience}); err != nil {
		w.Fatalf("%v; make controlplane fetches the CRDs of the engines", err)
	}
}

func (w world) run(name string, test func(world)) {
	w.TB.(*testing.T).Run(name, func(t *testing.T) {
		w.TB, w.ns = t, fmt.Sprint("team", rand.Uint32())
		w.cluster.Namespace(t, w.ns)
		test(w)
	})
}

func (w world) config(user string) *rest.Config {
	config := rest.CopyConfig(w.cluster.Config)
	config.Impersonate.UserName = user
	return config
}

// as acts as a user; "" is the administrator.
func (w world) as(user string, warnings rest.WarningHandler) world {
	config := w.config(user)
	config.WarningHandler = warnings
	api, err := client.New(config, client.Options{})
	w.check(err)
	w.api = client.WithFieldValidation(api, metav1.FieldValidationStrict)
	return w
}

func (w world) freeAddress() string { return fmt.Sprint("localhost:", testcluster.FreePort(w)) }

// serve runs apl-webhook --instances with the rights of its ServiceAccount, until stop or the end of the test.
func (w world) serve(engine string, clusterReleases bool) (stop func()) {
	o := webhook.DefaultOptions()
	o.Instances, o.Engine, o.ClusterReleases = true, engine, clusterReleases
	o.Mode = webhook.ModeAudit // these webhooks enforce all the same
	o.Config, o.Now, o.Log, o.Hosts = w.config(account), time.Now, logger, []string{"localhost"}
	o.Port, o.HealthAddress, o.MetricsAddress, o.TrustDelay, o.ShutdownDelay = testcluster.FreePort(w), w.freeAddress(), "localhost:0", time.Second, 0
	ctx, cancel := context.WithCancel(w.Context())
	var running sync.WaitGroup
	running.Go(func() {
		if err := webhook.Run(ctx, o); err != nil {
			var stacks strings.Builder // If the shutdown has timed out, they show what did not stop.
			_ = pprof.Lookup("goroutine").WriteTo(&stacks, 1)
			w.Errorf("%v\n%s", err, &stacks)
		}
	})
	w.Cleanup(running.Wait)
	w.connect(o.Port, o.HealthAddress)
	return func() { cancel(); running.Wait() }
}

// connect returns once the server is ready, and the API server asks it.
func (w world) connect(port int, health string) {
	w.cluster.Webhooks(w, w.manifests, fmt.Sprint("https://localhost:", port), nil)
	w.await(func() error {
		response, err := http.Get("http://" + health + "/readyz") //nolint:noctx // the test's own server
		if err != nil {
			return err
		}
		defer response.Body.Close()
		return contains(response.Status, "200")
	})
	w.await(func() error { return w.try(w.placeholder(`metadata: {name: probe}`)) })
}

func (w world) check(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

func (w world) await(condition func() error) {
	w.Helper()
	await.NoError(w, "the controller", func() error {
		if err := condition(); err != nil {
			log := logged.String()
			return fmt.Errorf("%w; the log ends with\n%s", err, log[max(0, len(log)-2000):])
		}
		return nil
	})
}

func contains(got any, want string) error {
	if !strings.Contains(fmt.Sprint(got), want) {
		return fmt.Errorf("got %v, want %q", got, want)
	}
	return nil
}

// answers demands a refusal with these words, or none for "".
func (w world) answers(err error, want string) {
	w.Helper()
	if want != "" {
		err = contains(err, want)
	}
	if err != nil {
		w.Error(err)
	}
}

// json converts YAML, in which $NS is the test's namespace.
func (w world) json(text string) []byte {
	w.Helper()
	data, err := yaml.YAMLToJSON([]byte(strings.ReplaceAll(text, "$NS", w.ns)))
	w.check(err)
	return data
}

// object merges patches into an object that is called web.
func (w world) object(patches ...string) *object {
	w.Helper()
	data, o := w.json(`metadata: {name: web, namespace: $NS}`), &object{}
	for _, patch := range patches {
		var err error
		data, err = jsonpatch.MergePatch(data, w.json(patch))
		w.check(err)
	}
	w.check(o.UnmarshalJSON(data))
	return o
}

// guide returns the nth manifest of the guide.
func (w world) guide(n int) *object {
	page, err := os.ReadFile("../../../docs/guide/instances.md")
	w.check(err)
	return w.object(regexp.MustCompile("(?s)```yaml\n(.*?)```").FindAllStringSubmatch(string(page), -1)[n][1])
}

const (
	instance = `{apiVersion: apps.vworkspace.io/v1alpha1, kind: ApplicationInstance, spec: {appRef: {catalogId: web}}, metadata: {annotations: {
  ops.vworkspace.io/runcommand: job, ops.vworkspace.io/migration: helmHookJob, ops.vworkspace.io/runbook: workflow,
  ops.vworkspace.io/backup: velero, ops.vworkspace.io/restore: velero, ops.vworkspace.io/upgrade: helm}}}`
	toManaged = `spec: {mode: null, chart: {sourceType: helm, url: "https://charts.example.test", name: shop, version: 1.0.0},
  release: {name: web, namespace: $NS}, values: {source: inline, inline: {replicas: 1}}}`
	toPlaceholder = `spec: {mode: placeholder, chart: null, release: null, values: null}`
	fromOCI       = `spec: {chart: {sourceType: oci, url: "oci://registry.example.test/charts"}}`
	fromSecret    = `spec: {values: {source: secretRef, inline: null, secretRef: {name: web, key: v.yaml}}}`
	fromConfigMap = `spec: {values: {source: configMapRef, inline: null, configMapRef: {name: web, key: v.yaml}}}`
	needsApproval = `spec: {approvals: {required: true, claim: ticket-7}}`
	password      = "kT9x2mQ7vLp4Zr8w"
)

func (w world) placeholder(patches ...string) *object {
	return w.object(append([]string{instance, toPlaceholder}, patches...)...)
}

func (w world) managed(patches ...string) *object {
	return w.object(append([]string{instance, toManaged}, patches...)...)
}

func (w world) operation(kind, parameters string, patches ...string) *object {
	engine := w.placeholder().GetAnnotations()["ops.vworkspace.io/"+strings.ToLower(kind)]
	return w.object(append([]string{fmt.Sprintf(`{apiVersion: ops.vworkspace.io/v1alpha1, kind: Operation, metadata: {name: null, generateName: op-},
  spec: {targetRef: {apiVersion: apps.vworkspace.io/v1alpha1, kind: ApplicationInstance, name: web}, type: %s, engine: %s, parameters: {%s}}}`,
		kind, engine, parameters)}, patches...)...)
}

// ref names an object of an engine.
func (w world) ref(kind, namespace, name string) *object {
	const argo, velero, source = "argoproj.io/v1alpha1", "velero.io/v1", "source.toolkit.fluxcd.io/v1"
	version := map[string]string{
		"Job": "batch/v1", "Workflow": argo, "Application": argo, "AppProject": argo, "Backup": velero, "Restore": velero,
		"HelmRelease": "helm.toolkit.fluxcd.io/v2", "HelmRepository": source, "OCIRepository": source,
	}[kind]
	return w.object(fmt.Sprintf(`{apiVersion: %s, kind: %s, metadata: {namespace: %s, name: %q}}`, version, kind, namespace, name))
}

func (w world) list(kind string) []object {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(w.ref(kind, w.ns, "").GroupVersionKind())
	w.check(w.api.List(w.Context(), list, client.InNamespace(w.ns)))
	return list.Items
}

func (w world) try(o *object) error { return w.api.Create(w.Context(), o, client.DryRunAll) }

func (w world) tryPatch(o *object, patch string) error {
	return w.api.Patch(w.Context(), o.DeepCopy(), client.RawPatch(types.MergePatchType, w.json(patch)), client.DryRunAll)
}

func (w world) create(o *object) *object {
	w.Helper()
	w.check(w.api.Create(w.Context(), o))
	return o
}

func (w world) patch(o *object, patch string) *object {
	w.Helper()
	w.check(w.api.Patch(w.Context(), o, client.RawPatch(types.MergePatchType, w.json(patch))))
	return o
}

// poke has an object reconciled now, and not at the next poll.
func (w world) poke(o *object) *object {
	return w.patch(o, fmt.Sprintf(`metadata: {labels: {poke: "%d"}}`, rand.Int()))
}

// report writes a status, as an engine's controller would.
func (w world) report(o *object, status string) {
	w.Helper()
	patch := "status: {" + status + "}"
	if group := o.GroupVersionKind().Group; group == "argoproj.io" || group == "velero.io" { // they have no subresource
		w.patch(o, patch)
		return
	}
	w.check(w.api.Status().Patch(w.Context(), o, client.RawPatch(types.MergePatchType, w.json(patch))))
}

func (w world) delete(o *object) *object {
	w.Helper()
	w.check(w.api.Delete(w.Context(), o.DeepCopy(), client.PropagationPolicy(metav1.DeletePropagationBackground)))
	return o
}

func (w world) read(o *object) error { return w.api.Get(w.Context(), client.ObjectKeyFromObject(o), o) }

func (w world) gone(objects ...*object) {
	w.Helper()
	for _, o := range objects {
		w.await(func() error { return contains(w.read(o), "not found") })
	}
}

func at(o *object, path string) any {
	value, _, _ := unstructured.NestedFieldNoCopy(o.Object, strings.Split(path, ".")...)
	return value
}

func text(o *object, path string) string { return fmt.Sprint(at(o, path)) }

// has compares all that is stored at a path.
func (w world) has(o *object, path, want string) {
	w.Helper()
	w.check(w.read(o))
	if diff := cmp.Diff(string(w.json(want)), string(w.json(phrase.JSON(at(o, path))))); diff != "" {
		w.Errorf("%s of the %s (-want +got):\n%s", path, o.GetKind(), diff)
	}
}

// is compares the conditions that are true for the present spec, Accepted aside, with TYPE/REASON.
func (w world) is(o *object, want string) error {
	w.Helper()
	w.check(w.read(o))
	got := ""
	conditions, _ := at(o, "status.conditions").([]any)
	for _, item := range conditions {
		if c := item.(map[string]any); c["status"] == "True" && c["type"] != "Accepted" && c["observedGeneration"] == o.GetGeneration() {
			got += fmt.Sprint(c["type"], "/", c["reason"])
		}
	}
	if got != want {
		return fmt.Errorf("the %s is %q, want %s: %v", o.GetKind(), got, want, conditions)
	}
	return nil
}

func (w world) becomes(o *object, want string) *object {
	w.Helper()
	w.await(func() error { return w.is(o, want) })
	return o
}

// job waits until an Operation runs, and returns what it has made.
func (w world) job(o *object) *object {
	w.Helper()
	w.becomes(o, "Running/Running")
	job := w.ref(text(o, "status.logsRef.kind"), text(o, "status.logsRef.namespace"), text(o, "status.logsRef.name"))
	w.has(o, "status.outputs", strings.ToLower(job.GetKind())+"Name: "+job.GetName())
	w.check(w.read(job))
	return job
}
