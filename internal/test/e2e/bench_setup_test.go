//go:build apiserver

package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/dynamic/dynamicinformer"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/controller/manifests"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

const benchOperator = `apiVersion: apps/v1
kind: Deployment
metadata: {name: apl-operator, namespace: apl-operator}
spec:
  selector: {matchLabels: {app: operator}}
  template: {metadata: {labels: {app: operator}}, spec: {containers: [{name: operator, image: operator}]}}
`

// bench is a moved platform with a running controller.
type bench struct {
	*testing.B
	cluster     *testcluster.Cluster
	apps        dynamic.ResourceInterface
	git, charts *gitserver.Server
	kubeconfig  string

	changes int
	metrics string // the controller's URL
	stop    func() // stops the controller
	pushed  atomic.Pointer[time.Time]
}

// startBench returns once the controller is idle. With webhook, it has the rights to publish schemas and to collect.
func startBench(b *testing.B, apps int, webhook bool, flags ...string) *bench {
	f := &bench{B: b, cluster: testcluster.Start(b), charts: gitserver.Start(b, gitserver.Options{})}
	f.git = gitserver.Start(b, gitserver.Options{User: "otomi-admin", Password: "unused"})
	f.apps, f.kubeconfig = f.cluster.Dynamic.Resource(testcluster.Applications()).Namespace(argocd.Namespace), f.cluster.Kubeconfig(b)
	for _, name := range []string{"apl-operator", "apl-secrets", "apl-submissions", "apl-webhook", "otomi"} {
		f.cluster.Namespace(b, name)
	}
	f.cluster.Install(b, []byte(benchOperator))
	secret := &corev1.Secret{Name: "apl-git-config", Data: f.git.Secret()}
	_, err := f.cluster.Client.CoreV1().Secrets("apl-secrets").Create(b.Context(), secret, metav1.CreateOptions{})
	f.check(err)
	f.charts.Commit(b, "Add the chart", map[string]string{"web/Chart.yaml": "{apiVersion: v2, name: web, version: 1.0.0}\n", "web/values.yaml": benchValues(4)})
	f.charts.Git(b, "tag", "v1.0.0", "main")
	f.git.Commit(b, "Start", map[string]string{layout.SettingsFile: "spec: {version: v1.0.0}\n"})
	f.each(apps, f.operate)
	f.move(apps)
	f.git.AfterPush(func() { f.pushed.Store(new(time.Now())) })
	f.answerRefreshes()
	f.startController(webhook, flags)
	return f
}

// benchValues returns values of about the given size.
func benchValues(kilobytes int) string {
	var text strings.Builder
	for i := 0; text.Len() < kilobytes*1000; i++ {
		fmt.Fprintf(&text, `component%d:
    enabled: true
    image: {repository: images.example.test/web/component%[1]d, tag: "1.%[1]d"}
    args: [--log.level=info, "--web.listen=:9090"]
    resources:
        limits: {cpu: 500m, memory: 512Mi}
        requests: {cpu: 50m, memory: 128Mi}
`, i)
	}
	return text.String()
}

// operate applies an Application as apl-operator does. Its values have 1 to 30 KB, and 7 KB on average, as on a
// recorded platform.
func (f *bench) operate(i int) error {
	sizes := []int{1, 1, 1, 2, 2, 4, 7, 9, 13, 30}
	return f.apply("apl-operator", fmt.Sprintf(`{apiVersion: argoproj.io/v1alpha1, kind: Application,
metadata: {name: shop%d-web%[1]d, labels: {otomi.io/app: managed}, finalizers: [resources-finalizer.argocd.argoproj.io]},
spec: {project: default, destination: {server: "https://kubernetes.default.svc", namespace: shop%[1]d},
  syncPolicy: {automated: {prune: true, selfHeal: true}, syncOptions: [ServerSideApply=true]},
  source: {repoURL: %q, path: web, targetRevision: v1.0.0, helm: {releaseName: web%[1]d, values: %[3]q}}}}`,
		i, f.charts.URL, fmt.Sprintf("%sreplicas: %d\n", benchValues(sizes[i%len(sizes)]), f.changes)))
}

// move migrates the apps, and applies their files as the root app would.
func (f *bench) move(apps int) {
	root, _ := json.Marshal(argocd.FolderApp{Name: argocd.RootApp, Namespace: argocd.Namespace, Destination: argocd.Namespace,
		RepoURL: f.git.URL, Revision: "main", Path: filepath.Dir(layout.ApplicationsDir), Automated: true}.Object())
	f.check(f.apply("apl-operator", string(root)))
	program, err := filepath.Abs("../../../bin/kubectl-apl")
	f.check(err)
	cmd := exec.CommandContext(f.Context(), "sh", "-ec", `git clone -q "$1" values; cd values
		git config user.name bench; git config user.email bench@example.test; "$2" migrate --push`, "sh", f.git.Dir, program)
	cmd.Dir = f.TempDir()
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + cmd.Dir, "KUBECONFIG=" + f.kubeconfig}
	if out, err := cmd.CombinedOutput(); err != nil {
		f.Fatalf("migrate: %v\n%s", err, out)
	}
	files, head := f.git.Files(f), f.git.Head(f)
	f.each(apps, func(i int) error {
		name := fmt.Sprintf("shop%d-web%[1]d", i)
		if err := f.apply("argocd-controller", files[layout.ApplicationsDir+"/"+name+".yaml"]); err != nil {
			return err
		}
		app, err := f.apps.Get(f.Context(), name, metav1.GetOptions{})
		if err != nil {
			return err
		}
		return f.synced(app, head)
	})
}

// answerRefreshes stands in for Argo CD: a refreshed Application is Synced at once, at the head of the values repo.
// It needs an informer, because the API server ends a plain watch that falls behind.
func (f *bench) answerRefreshes() {
	answer := func(object any) {
		app := object.(*unstructured.Unstructured)
		if app.GetAnnotations()["argocd.argoproj.io/refresh"] == "" {
			return
		}
		if err := f.synced(app, f.git.Head(f)); err != nil && f.Context().Err() == nil {
			f.Error(err)
		}
	}
	informer := dynamicinformer.NewFilteredDynamicInformer(f.cluster.Dynamic, testcluster.Applications(), argocd.Namespace, 0, nil, nil).Informer()
	_, err := informer.AddEventHandler(cache.ResourceEventHandlerFuncs{AddFunc: answer, UpdateFunc: func(_, now any) { answer(now) }})
	f.check(err)
	var running sync.WaitGroup
	f.Cleanup(running.Wait)
	running.Go(func() { informer.RunWithContext(f.Context()) })
}

// synced writes the status of an Application with 20 resources.
func (f *bench) synced(app *unstructured.Unstructured, commit string) error {
	spec := app.Object["spec"].(map[string]any)
	var resources []any
	for i := range 20 {
		resources = append(resources, map[string]any{"version": "v1", "kind": "ConfigMap", "name": fmt.Sprint("component", i), "status": "Synced"})
	}
	patch, _ := json.Marshal(map[string]any{
		"metadata": map[string]any{"annotations": map[string]any{"argocd.argoproj.io/refresh": nil}},
		"status": map[string]any{"resources": resources, "sync": map[string]any{
			"status": "Synced", "revision": commit, "revisions": []string{commit, commit},
			"comparedTo": map[string]any{"destination": spec["destination"], "sources": spec["sources"]},
		}},
	})
	_, err := f.apps.Patch(f.Context(), app.GetName(), types.MergePatchType, patch, metav1.PatchOptions{FieldManager: "argocd-application-controller"})
	return err
}

func (f *bench) startController(webhook bool, flags []string) {
	objects, err := manifests.Render(manifests.Options{Image: "unused", GitSecret: manifests.DefaultGitSecret, Webhook: webhook})
	f.check(err)
	f.cluster.Install(f, objects)
	config, err := clientcmd.LoadFromFile(f.kubeconfig)
	f.check(err)
	config.AuthInfos[config.Contexts[config.CurrentContext].AuthInfo].Impersonate = "system:serviceaccount:apl-controller:apl-controller"
	f.check(clientcmd.WriteToFile(*config, f.kubeconfig))
	dir, address := f.TempDir(), "127.0.0.1:"+strconv.Itoa(testcluster.FreePort(f))
	log, err := os.Create(filepath.Join(dir, "log"))
	f.check(err)
	ctx, cancel := context.WithCancel(f.Context())
	cmd := exec.CommandContext(ctx, "../../../bin/apl-controller",
		append(flags, "--work-dir="+dir, "--metrics-address="+address, "--health-address=0")...)
	cmd.Env, cmd.Stderr = []string{"KUBECONFIG=" + f.kubeconfig, "TMPDIR=" + dir}, log
	f.check(cmd.Start())
	f.metrics, f.stop = "http://"+address+"/metrics", cancel
	f.Cleanup(func() {
		ended := errors.Join(cmd.Wait(), log.Close())
		if text, _ := os.ReadFile(log.Name()); f.Failed() || strings.Contains(string(text), `"level":"ERROR"`) {
			f.Errorf("apl-controller: %v\n%s", ended, text[max(len(text)-3000, 0):])
		}
	})
	f.awaitState("")
	f.settle()
}

// change has the operator change a value of the first apps, and waits for the end of the controller's round. It returns
// the time of the push.
func (f *bench) change(apps int) time.Time {
	f.changes++
	before := f.git.Head(f)
	f.pushed.Store(nil)
	f.each(apps, f.operate)
	f.await("a push", 10*time.Millisecond, func() bool { return f.pushed.Load() != nil })
	if files := f.git.Git(f, "diff", "--name-only", before, "main"); len(strings.Fields(files)) != apps {
		f.Fatalf("want one commit of %d files, got:\n%s", apps, files)
	}
	f.awaitState(f.git.Head(f))
	return *f.pushed.Load()
}

// awaitState waits until the controller's ConfigMap, which a round writes last, exists and has a text.
func (f *bench) awaitState(text string) {
	f.await("the end of a round", 20*time.Millisecond, func() bool {
		state, err := f.cluster.Client.CoreV1().ConfigMaps("apl-controller").Get(f.Context(), "apl-controller", metav1.GetOptions{})
		return err == nil && strings.Contains(fmt.Sprint(state.Data), text)
	})
}

// settle waits until the controller is idle, so that its background work counts too.
func (f *bench) settle() {
	last := -1.0
	f.await("an idle controller", 3*time.Second, func() bool {
		before := last
		last = f.metric("process_cpu_seconds_total")
		return last-before < 0.05
	})
}

// awaitCollection waits for a garbage collection of the idle controller, which Go starts within two minutes.
func (f *bench) awaitCollection() {
	before := f.metric("go_gc_cycles_total_gc_cycles_total")
	f.await("a garbage collection", 5*time.Second, func() bool { return f.metric("go_gc_cycles_total_gc_cycles_total") > before })
	f.settle()
}

func (f *bench) await(what string, every time.Duration, done func() bool) {
	for deadline := time.Now().Add(5 * time.Minute); !done(); time.Sleep(every) {
		if time.Now().After(deadline) {
			f.Fatal("timed out waiting for " + what)
		}
	}
}

func (f *bench) metric(name string) (value float64) {
	text, err := get(f.Context(), f.metrics)
	f.check(err)
	_, rest, _ := strings.Cut(text, "\n"+name+" ")
	if _, err := fmt.Sscan(rest, &value); err != nil {
		f.Fatalf("read metric %s: %v", name, err)
	}
	return value
}

func (f *bench) residentMB() float64 { return f.metric("process_resident_memory_bytes") / 1e6 }

func (f *bench) apply(manager, text string) error {
	app := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(text), app); err != nil {
		return err
	}
	_, err := f.apps.Apply(f.Context(), app.GetName(), app, metav1.ApplyOptions{FieldManager: manager, Force: true})
	return err
}

func (f *bench) each(count int, do func(int) error) {
	var group errgroup.Group
	group.SetLimit(8)
	for i := range count {
		group.Go(func() error { return do(i) })
	}
	f.check(group.Wait())
}

func (f *bench) check(err error) {
	f.Helper()
	if err != nil {
		f.Fatal(err)
	}
}

func report(b *testing.B, figures map[string]float64) {
	b.ReportMetric(0, "ns/op")
	for unit, value := range figures {
		b.ReportMetric(value, unit)
	}
}
